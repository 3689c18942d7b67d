//! Queries about the state as a whole. Queries about particular records are in the module that owns those records.

use super::{Meta, State};
use crate::catalogue::{blocks, example};
use crate::finance::bank_transfers::{credits, reminders};
use crate::finance::books::{order_postings, schedule, set_offs};
use crate::finance::refunds;
use crate::identity::privacy;
use crate::messages::sale_alerts;
use crate::selling::orders::booking_reference;
use crate::selling::packages::renewal;
use crate::selling::{calls, holds, memberships, queues, reservations, wallets};
use crate::store::record::RecordKey;
use crate::time;

impl State {
    /// Cluster time of the last proposal, in ms.
    pub fn now_ms(&self) -> u64 {
        self.meta.now_ms
    }
    pub fn meta(&self) -> Meta {
        self.meta
    }
    /// A hash of the whole state. It is equal on all nodes at the same log index.
    pub fn digest(&self) -> u128 {
        let mut digest = self.stored_digest();
        digest.add((RecordKey::Meta, self.meta));
        digest.0
    }
    /// When the next tick is due; `None` if nothing is scheduled.
    ///
    /// A tick is due immediately while batched work is unfinished: refunding a cancelled showtime, notifying a
    /// showtime's buyers, inviting a waitlist to an extra date, posting older orders, or purging a queue. Otherwise it
    /// is due at the earliest deadline of any hold, payment, waitlist, on-sale alert, mailing, retention period,
    /// removal of sample data, reminder or scheduled report.
    pub fn next_due_ms(&self) -> Option<u64> {
        if refunds::showtime::is_due(self)
            || self.next_showtime_to_notify().is_some()
            || self.extra_dates.next_in_progress().is_some()
            || order_postings::is_backfilling(self)
            || booking_reference::next_duplicate(self).is_some()
            || self.is_linking_customers()
            || set_offs::is_due(self)
            || queues::purging::is_due(self)
            || time::repair::is_due(self)
        {
            return Some(self.meta.now_ms);
        }
        let list = self.waitlists.next_list().map(|(due_ms, _)| due_ms);
        let entry = self.waitlists.next_entry().map(|(due_ms, _)| due_ms);
        let deadline = holds::next_due(self).map(|(deadline_ms, ..)| deadline_ms);
        let (alert, mailing) = (sale_alerts::next_ms(self), self.mailings_due_ms());
        let paused_until_ms = self.leap_on_trial(self.meta.now_ms).map_or(0, |leap| leap.on_trial_until_ms);
        // These cannot be undone, so they wait while the clock may be wrong.
        let irreversible = privacy::next_due_ms(self)
            .into_iter()
            .chain(credits::next_ms(self))
            .chain(memberships::notices::next_ms(self))
            .chain(calls::next_ms(self))
            .chain(crate::finance::terminations::next_ms(self))
            .chain(blocks::release::next_ms(self));
        deadline
            .into_iter()
            .chain(list)
            .chain(entry)
            .chain(alert)
            .chain(mailing)
            .chain(irreversible.map(|due_ms| due_ms.max(paused_until_ms)))
            .chain(example::removal::next_ms(self))
            .chain(crate::finance::merchants::test_sales::next_ms(self))
            .chain(reservations::next_due_ms(self))
            .chain(calls::places::next_ms(self))
            .chain(wallets::next_due_ms(self))
            .chain(renewal::tick::next_ms(self))
            .chain(schedule::next_ms(self))
            .chain(reminders::next_ms(self))
            .chain(crate::catalogue::changes::pending::next_ms(self))
            .chain(refunds::choice::next_ms(self))
            .min()
    }
}
