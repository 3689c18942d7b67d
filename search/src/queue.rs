//! A bounded set of the ids of changed records that are not indexed yet. The feed's subscriber fills it without
//! waiting, and the indexer empties it. On overflow, the indexer does a full resync with the state instead.

use std::collections::BTreeSet;
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use booking::Change;
use booking::ids::{EventId, ShowtimeId, VenueId};

/// Beyond this many queued ids, a full resync is done instead.
pub(crate) const QUEUED_IDS_MAX: usize = 50_000;

/// The records that need reindexing.
#[derive(Debug, Default)]
pub(crate) struct PendingChanges {
    pub(crate) events: BTreeSet<EventId>,
    pub(crate) showtimes: BTreeSet<ShowtimeId>,
    pub(crate) venues: BTreeSet<VenueId>,
    /// Whether a full resync is needed, because changes were missed.
    pub(crate) full_resync: bool,
    /// All changes up to this log index are in this set, or were already taken by the indexer.
    pub(crate) index: u64,
}

impl PendingChanges {
    pub(crate) fn is_empty(&self) -> bool {
        !self.full_resync && self.len() == 0
    }

    pub(crate) fn len(&self) -> usize {
        self.events.len() + self.showtimes.len() + self.venues.len()
    }

    fn record(&mut self, change: &Change) {
        match change {
            Change::EventChanged(id) => drop(self.events.insert(*id)),
            Change::ShowtimeChanged(id) => drop(self.showtimes.insert(*id)),
            Change::VenueChanged(id) => drop(self.venues.insert(*id)),
            // Availability is read at query time, and plans are reached through their showtimes. Any other change to a
            // showtime comes with `ShowtimeChanged`.
            Change::SeatsChanged { .. }
            | Change::AreaChanged { .. }
            | Change::HoldPlaced(_)
            | Change::HoldChanged(_)
| Change::HoldExtended(_)
            | Change::HoldReleased(_)
            | Change::HoldExpired(_)
            | Change::OrderPaid(_)
            | Change::OrderChanged(_)
            | Change::AttendanceChanged(_)
            | Change::TaskAdded(_)
            | Change::TaskChanged(_)
            | Change::TaskEnded(_)
            | Change::PlanImported(_)
            | Change::ApiKeyChanged(_)
            | Change::UserChanged(_)
            | Change::SessionChanged(_)
            | Change::MessageQueued(_)
            | Change::MessageChanged(_)
            | Change::SigningKeysChanged
            | Change::ClientChanged(_)
            | Change::GrantChanged(_)
            | Change::EntryChanged(_)
            | Change::OrganizationChanged(_)
            | Change::ImageAdded(_)
            | Change::ImagePurged(_)
            | Change::VoucherChanged(_)
            | Change::PlanChanged(_)
            | Change::ShowtimeCancelled(_)
            | Change::ShowtimePostponed(_)
            | Change::ShowtimeMoved { .. }
            // Deleting a showtime also changes its event.
            | Change::ShowtimeDeleted(_)
            | Change::PlanDeleted(_)
            | Change::WebhookChanged(_)
            | Change::DeliveryDue(_) | Change::PassesChanged(_) | Change::PassDue(_) => {}
        }
    }

    fn require_full_resync(&mut self) {
        *self = Self { full_resync: true, index: self.index, ..Self::default() };
    }
}

#[derive(Debug, Default)]
struct QueueState {
    changed: PendingChanges,
    /// Whether the indexer has taken changes that it has not published yet.
    busy: bool,
    stopping: bool,
}

/// How far the indexer is behind the feed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Backlog {
    pub(crate) queued_ids: usize,
    /// The last log index that the queue has seen.
    pub(crate) index: u64,
    pub(crate) is_empty: bool,
    /// Whether nothing is queued and everything that was taken has been published.
    pub(crate) is_done: bool,
}

/// Why the indexer's wait ended.
pub(crate) enum Wakeup {
    Changed(PendingChanges),
    /// The timeout passed without a change.
    Idle,
    Stop,
}

#[derive(Debug, Default)]
pub(crate) struct Queue {
    state: Mutex<QueueState>,
    wake: Condvar,
}

impl Queue {
    fn state(&self) -> MutexGuard<'_, QueueState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Queues the changes of a log entry.
    pub(crate) fn record(&self, index: u64, changes: &[Change]) {
        let mut state = self.state();
        let was_empty = state.changed.is_empty();
        state.changed.index = state.changed.index.max(index);
        if !state.changed.full_resync {
            for change in changes {
                state.changed.record(change);
            }
            if state.changed.len() > QUEUED_IDS_MAX {
                state.changed.require_full_resync();
            }
        }
        if was_empty && !state.changed.is_empty() {
            self.wake.notify_all();
        }
    }

    /// Requests a full resync, because changes were missed.
    pub(crate) fn request_resync(&self) {
        self.state().changed.require_full_resync();
        self.wake.notify_all();
    }

    /// Stops the indexer.
    pub(crate) fn stop(&self) {
        self.state().stopping = true;
        self.wake.notify_all();
    }

    pub(crate) fn backlog(&self) -> Backlog {
        let state = self.state();
        let is_empty = state.changed.is_empty();
        Backlog {
            queued_ids: state.changed.len(),
            index: state.changed.index,
            is_empty,
            is_done: is_empty && !state.busy,
        }
    }

    /// Records that everything that was taken has been published.
    pub(crate) fn mark_published(&self) {
        self.state().busy = false;
    }

    /// Waits up to `timeout` for changes, and takes them.
    pub(crate) fn take(&self, timeout: Duration) -> Wakeup {
        let idle = |state: &mut QueueState| !state.stopping && state.changed.is_empty();
        let waited = self.wake.wait_timeout_while(self.state(), timeout, idle);
        let (mut state, _) = waited.unwrap_or_else(PoisonError::into_inner);
        if state.stopping {
            return Wakeup::Stop;
        }
        if state.changed.is_empty() {
            return Wakeup::Idle;
        }
        let index = state.changed.index;
        state.busy = true;
        Wakeup::Changed(std::mem::replace(&mut state.changed, PendingChanges { index, ..PendingChanges::default() }))
    }

    /// Sleeps, but returns early if the node is stopping.
    pub(crate) fn pause(&self, time: Duration) {
        drop(self.wake.wait_timeout_while(self.state(), time, |state| !state.stopping));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overflow_triggers_a_full_resync() {
        let queue = Queue::default();
        let changes: Vec<Change> = (0..=QUEUED_IDS_MAX as u128).map(|n| Change::EventChanged(EventId(n))).collect();
        queue.record(7, &changes);
        let Wakeup::Changed(taken) = queue.take(Duration::ZERO) else { panic!("there is something to do") };
        assert!(taken.full_resync && taken.events.is_empty() && taken.index == 7);
        assert!(matches!(queue.take(Duration::ZERO), Wakeup::Idle));
        queue.record(8, &[Change::HoldPlaced(booking::ids::HoldId(1))]);
        assert!(matches!(queue.take(Duration::ZERO), Wakeup::Idle), "a sale is no work");
        let expected = Backlog { queued_ids: 0, index: 8, is_empty: true, is_done: false };
        assert_eq!(queue.backlog(), expected);
        queue.mark_published();
        assert_eq!(queue.backlog(), Backlog { is_done: true, ..expected });
    }
}
