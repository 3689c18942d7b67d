//! Queries about the state as a whole. Queries about records stand in the module that owns them.

use super::{Meta, State};
use crate::bank::{credits, reminders};
use crate::books::{following, schedule};
use crate::store::record::RecordKey;
use crate::{alerts, example, holds, privacy, queues, refunds, reservations};

/// Reading.
impl State {
    /// Cluster time of the last proposal, in ms.
    pub fn now_ms(&self) -> u64 {
        self.meta.now_ms
    }
    /// Time, versions and counters.
    pub fn meta(&self) -> Meta {
        self.meta
    }
    /// A hash of everything: equal on all nodes at the same index.
    pub fn digest(&self) -> u128 {
        let mut digest = self.stored_digest();
        digest.add((RecordKey::Meta, self.meta));
        digest.0
    }
    /// When a tick is due, in ms: the earliest deadline of a hold, or of an order that is to be paid, anywhere; at once if
    /// refunds of a cancelled showtime, letters to a showtime's buyers, or invitations to an extra date are to go on; or when
    /// somebody on a waitlist has their turn, is told that a sale opens, or is to hear of a show that they have tickets for; or
    /// when buyers or a queue's people are to be forgotten, an example is to be removed, older orders are to be posted, or a reminder of a
    /// reservation or a report is to be sent.
    pub fn next_due_ms(&self) -> Option<u64> {
        if refunds::showtime::is_due(self)
            || self.next_showtime_to_tell().is_some()
            || self.extra_dates.next().is_some()
            || following::is_opening(self)
            || queues::forgetting::is_due(self)
        {
            return Some(self.meta.now_ms);
        }
        let list = self.waitlists.next_list().map(|(due_ms, _)| due_ms);
        let entry = self.waitlists.next_entry().map(|(due_ms, _)| due_ms);
        let deadline = holds::next_due(self).map(|(deadline_ms, ..)| deadline_ms);
        let (alert, round, buyers) = (alerts::next_ms(self), self.rounds_due_ms(), privacy::next_ms(self));
        deadline
            .into_iter()
            .chain(list)
            .chain(entry)
            .chain(alert)
            .chain(round)
            .chain(buyers)
            .chain(example::removing::next_ms(self))
            .chain(reservations::next_ms(self))
            .chain(schedule::next_ms(self))
            .chain(reminders::next_ms(self))
            .chain(credits::next_ms(self))
            .min()
    }
}
