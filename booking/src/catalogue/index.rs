//! The table of showtimes, with its index and lookups.

use std::ops::Bound;
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::catalogue::changes::pending::PendingChange;
use crate::catalogue::prices::Prices;
use crate::command::rejection::Rejection;
use crate::command::text;
use crate::ids::{EventId, OrganizationId, PlanId, ShowtimeId};
use crate::messages::mailings::timetable::ShowtimeStart;
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::quota::QuotaCounter;
use crate::store::table::{Index, Table};
use crate::{limits, rules_version};

/// Enough for a week with different prices for matinées and weekends.
const PRICES_COMPARED_MAX: usize = 16;

pub(crate) type Showtimes = Table<Showtime, ShowtimeIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ShowtimeIndex {
    pub(crate) quota: QuotaCounter,
    by_event: ChunkMap<(EventId, ShowtimeId), ()>,
    by_event_and_start: ChunkMap<(EventId, u64, ShowtimeId), ()>,
    by_plan: ChunkMap<(PlanId, ShowtimeId), ()>,
    /// Sorted by start time, in ms. Each showtime appears twice: under its organization and under `None`.
    by_start: ChunkMap<(Option<OrganizationId>, u64, ShowtimeId), ()>,
    /// Showtimes whose tickets are being refunded.
    refunding: ChunkMap<ShowtimeId, ()>,
    /// Showtimes whose ticket holders are being notified of a change.
    notifying: ChunkMap<ShowtimeId, ()>,
    /// Showtimes with a pending change, by the time at which it takes effect.
    pending: ChunkMap<(u64, ShowtimeId), ()>,
    /// Showtimes whose buyers can choose, by their deadline.
    choices: ChunkMap<(u64, ShowtimeId), ()>,
}

/// The fields of a showtime that the index depends on.
#[derive(PartialEq)]
pub(crate) struct ShowtimeEntry {
    id: ShowtimeId,
    organization: OrganizationId,
    event: EventId,
    plan: PlanId,
    starts_at_ms: u64,
    is_refunding: bool,
    is_notifying: bool,
    change_due_ms: Option<u64>,
    choice_until_ms: Option<u64>,
}

impl Index<Showtime> for ShowtimeIndex {
    type Entry = ShowtimeEntry;

    fn entry(id: ShowtimeId, showtime: &Arc<Showtime>) -> ShowtimeEntry {
        ShowtimeEntry {
            id,
            organization: showtime.organization,
            event: showtime.event,
            plan: showtime.details.plan,
            starts_at_ms: showtime.details.starts_at_ms,
            is_refunding: showtime.refunding.as_ref().is_some_and(|refunding| refunding.done_at_ms.is_none()),
            is_notifying: showtime.notifying.is_some(),
            change_due_ms: showtime.pending.as_ref().map(|pending| pending.due_ms),
            choice_until_ms: showtime.choice.as_ref().map(|choice| choice.until_ms),
        }
    }

    fn set(&mut self, entry: &ShowtimeEntry, is_present: bool) {
        self.quota.adjust(entry.organization, is_present);
        self.by_event.set((entry.event, entry.id), (), is_present);
        self.by_event_and_start.set((entry.event, entry.starts_at_ms, entry.id), (), is_present);
        self.by_plan.set((entry.plan, entry.id), (), is_present);
        for organization in [None, Some(entry.organization)] {
            self.by_start.set((organization, entry.starts_at_ms, entry.id), (), is_present);
        }
        self.refunding.set(entry.id, (), is_present && entry.is_refunding);
        self.notifying.set(entry.id, (), is_present && entry.is_notifying);
        if let Some(until_ms) = entry.choice_until_ms {
            self.choices.set((until_ms, entry.id), (), is_present);
        }
        if let Some(due_ms) = entry.change_due_ms {
            self.pending.set((due_ms, entry.id), (), is_present);
        }
    }
}

impl State {
    pub(crate) fn check_room_for_showtimes(&self, organization: OrganizationId, more: usize) -> Result<(), Rejection> {
        let ShowtimeIndex { quota, by_start, .. } = self.catalogue.showtimes.index();
        let with_past_ones = quota.check_room::<Showtime>(organization, more);
        if with_past_ones.is_ok() || !self.follows(rules_version::ARCHIVE) {
            return with_past_ones;
        }
        let [now, end] = [self.now_ms(), u64::MAX].map(|at_ms| (Some(organization), at_ms, ShowtimeId(0)));
        if by_start.range(now..end).take(limits::SHOWTIMES_MAX).count() + more > limits::SHOWTIMES_MAX {
            return with_past_ones;
        } else if quota.count(organization) + more > limits::ALL_SHOWTIMES_MAX {
            return Err(text::too_many("past and future showtimes", limits::ALL_SHOWTIMES_MAX));
        }
        Ok(())
    }

    /// The choice that ends first, with its deadline.
    pub(crate) fn next_choice(&self) -> Option<(u64, ShowtimeId)> {
        self.catalogue.showtimes.index().choices.first().map(|(key, ())| *key)
    }

    pub fn showtime(&self, id: ShowtimeId) -> Option<&Arc<Showtime>> {
        self.catalogue.showtimes.get(&id)
    }

    /// All showtimes, oldest first.
    pub fn showtimes(&self) -> impl DoubleEndedIterator<Item = &Arc<Showtime>> {
        self.catalogue.showtimes.iter().map(|(_, s)| s)
    }

    /// Saves memory if one of the newest showtimes has equal prices, as most showtimes of a season do.
    pub(crate) fn share_prices(&self, prices: &mut Arc<Prices>) {
        let mut newest = self.showtimes().rev().take(PRICES_COMPARED_MAX).map(|showtime| &showtime.details.prices);
        if let Some(equal) = newest.find(|other| *other == prices) {
            *prices = equal.clone();
        }
    }

    /// The showtimes of an event, oldest first.
    pub fn showtimes_of(&self, event: EventId) -> impl DoubleEndedIterator<Item = &Arc<Showtime>> {
        let range = (event, ShowtimeId(0))..=(event, ShowtimeId(u128::MAX));
        self.catalogue
            .showtimes
            .index()
            .by_event
            .range(range)
            .filter_map(|((_, id), ())| self.catalogue.showtimes.get(id))
    }

    /// As [`Self::showtimes_by_start`], for one event.
    pub fn showtimes_of_by_start(
        &self,
        event: EventId,
        (from_ms, from): (u64, ShowtimeId),
        until_ms: u64,
    ) -> impl DoubleEndedIterator<Item = &Arc<Showtime>> {
        let range = (event, from_ms, from)..(event, until_ms, ShowtimeId(0));
        self.catalogue.showtimes.index().by_event_and_start.range(range).filter_map(|((.., id), ())| self.showtime(*id))
    }

    /// The showtimes that use a plan, newest first.
    pub fn showtimes_on(&self, plan: PlanId) -> impl Iterator<Item = &Arc<Showtime>> {
        let ids = self.catalogue.showtimes.index().by_plan.range((plan, ShowtimeId(0))..=(plan, ShowtimeId(u128::MAX)));
        ids.rev().filter_map(|((_, id), ())| self.showtime(*id))
    }

    /// The showtimes of one organization, or of all if `None`, sorted by start time and then by id. The range starts at
    /// the key `(from_ms, from)` and ends before `until_ms`.
    pub fn showtimes_by_start(
        &self,
        organization: Option<OrganizationId>,
        (from_ms, from): (u64, ShowtimeId),
        until_ms: u64,
    ) -> impl Iterator<Item = &Arc<Showtime>> {
        let range = (organization, from_ms, from)..(organization, until_ms, ShowtimeId(0));
        self.catalogue
            .showtimes
            .index()
            .by_start
            .range(range)
            .filter_map(|((.., id), ())| self.catalogue.showtimes.get(id))
    }

    /// The start time and id of the organization's first showtime after the given one.
    pub(crate) fn next_start(
        &self,
        organization: OrganizationId,
        (after_ms, after): ShowtimeStart,
    ) -> Option<ShowtimeStart> {
        let owner = Some(organization);
        let rest =
            (Bound::Excluded((owner, after_ms, after)), Bound::Included((owner, u64::MAX, ShowtimeId(u128::MAX))));
        self.catalogue
            .showtimes
            .index()
            .by_start
            .range(rest)
            .next()
            .map(|((_, starts_at_ms, id), ())| (*starts_at_ms, *id))
    }

    /// The showtimes of all organizations that have a pending change, the earliest first.
    pub fn pending_changes(&self) -> impl Iterator<Item = (&Arc<Showtime>, &PendingChange)> {
        let showtimes = self.catalogue.showtimes.index().pending.iter().filter_map(|((_, id), ())| self.showtime(*id));
        showtimes.filter_map(|showtime| Some((showtime, showtime.pending.as_deref()?)))
    }

    pub(crate) fn showtimes_being_refunded(&self) -> impl Iterator<Item = ShowtimeId> {
        self.catalogue.showtimes.index().refunding.iter().map(|(id, ())| *id)
    }

    /// The first showtime whose ticket holders are being notified of a change.
    pub(crate) fn next_showtime_to_notify(&self) -> Option<ShowtimeId> {
        self.catalogue.showtimes.index().notifying.first().map(|(id, ())| *id)
    }
}
