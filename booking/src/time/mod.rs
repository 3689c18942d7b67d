//! Setting cluster time, after it has started from wrong clocks. What happens as time passes is in `tick`.
//!
//! The leader's stamps never jump back. Cluster time is the stamp plus an offset that only `SetTime` changes, so
//! entries that were stamped before that command but logged after it cannot undo it.
//!
//! What runs for a duration (a hold, a payment, a turn in a queue) moves with the time and keeps what it has left. What
//! ends on a date (a sale, a reservation, a promo code) does not move. What is recorded (orders, postings, invoices,
//! audit entries) keeps its date. `preview` says what a change would do, and `repair` cleans up after a step back.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection};
use crate::command::{SetTime, text};
use crate::ids::OrderId;
use crate::selling::extras::following;
use crate::selling::waitlist::allocation;
use crate::selling::{holds, orders, queues};
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{Added, limits};

mod preview;
pub(crate) mod repair;
pub(crate) mod tick;

pub use preview::Preview;
pub use repair::Repair;

/// The sum of all changes of cluster time. The audit log lists them one by one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TimeChanges {
    pub count: u32,
    /// The log index of the last change.
    pub index: u64,
    /// Cluster time minus the leader's stamp.
    pub offset_ms: i64,
    /// The latest time that was ever set back from; 0 if none was. Records may be dated up to this time.
    pub set_back_from_ms: u64,
    pub leap: Option<Leap>,
    /// Where the repair after a step back continues; `None` if it is complete.
    pub repair: Option<Repair>,
    /// Since when the clocks deny the date, which closes sales. Setting the time ends that.
    pub date_mismatch_since_ms: Added<u64, 13>,
}

/// A step forward of more than [`limits::LEAP_MS`]. It may have been a mistake, so nothing is erased because of it
/// until it has stood for [`limits::LEAP_TRIAL_MS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Leap {
    pub by_ms: u64,
    pub on_trial_until_ms: u64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Time {
    changes: Table<TimeChanges>,
}

owner!(Time { changes: TimeChanges });

/// Moves a time by a signed number of ms.
pub(crate) const fn shift(at_ms: &mut u64, by_ms: i64) {
    *at_ms = at_ms.saturating_add_signed(by_ms);
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetTime) -> Result<(), Rejection> {
    let before = state.time_changes().cloned().unwrap_or_default();
    if c.changes_seen != before.count {
        return Err(Conflict::TimeChanged.into());
    }
    let from_ms = cx.now_ms;
    let to_ms = from_ms.checked_add_signed(c.by_ms).filter(|to_ms| (1..=limits::TIME_MAX_MS).contains(to_ms));
    let to_ms = to_ms.ok_or(Conflict::TimeOutOfRange)?;
    let holds: Vec<_> = holds::running(state, to_ms).take(limits::DEADLINES_MOVED_MAX + 1).collect();
    let payments: BTreeSet<OrderId> = running_payments(state).take(limits::DEADLINES_MOVED_MAX + 1).collect();
    if holds.len() + payments.len() > limits::DEADLINES_MOVED_MAX {
        return Err(text::too_many("running holds and payments", limits::DEADLINES_MOVED_MAX));
    }

    (state.meta.now_ms, cx.now_ms) = (to_ms, to_ms);
    for id in holds {
        holds::shift_deadline(state, cx, id, c.by_ms);
    }
    change_payment_deadlines(state, cx, |at_ms| at_ms.saturating_add_signed(c.by_ms));
    queues::admitting::shift_times(state, cx, c.by_ms);
    crate::catalogue::changes::pending::shift_deadlines(state, cx, c.by_ms);

    let (count, offset_ms) = (before.count.saturating_add(1), before.offset_ms.saturating_add(c.by_ms));
    let mut after = TimeChanges { count, index: cx.at.index, offset_ms, ..before };
    let by_ms = c.by_ms.unsigned_abs();
    if c.by_ms < 0 {
        after.set_back_from_ms = after.set_back_from_ms.max(from_ms);
        after.leap = after.leap.filter(|leap| leap.on_trial_until_ms > from_ms).and_then(|leap| leap.undone(by_ms));
        after.repair = Some(repair::begin(state, cx, by_ms));
    } else if by_ms > limits::LEAP_MS {
        let earlier_ms = state.leap_on_trial(from_ms).map_or(0, |leap| leap.by_ms);
        after.leap = Some(Leap { by_ms: earlier_ms + by_ms, on_trial_until_ms: to_ms + limits::LEAP_TRIAL_MS });
    }
    state.time.changes.insert(&mut cx.journal, (), Arc::new(after));
    set_date_mismatch(state, cx, false);
    Ok(())
}

/// Never refuses, because the leader logs nothing else until this has taken effect.
pub(crate) fn set_date_mismatch(state: &mut State, cx: &mut Context, is_mismatch: bool) {
    if state.has_date_mismatch() == is_mismatch {
        return;
    }
    let date_mismatch_since_ms = Added(is_mismatch.then_some(cx.now_ms));
    let changes = TimeChanges { date_mismatch_since_ms, ..state.time_changes().cloned().unwrap_or_default() };
    state.time.changes.insert(&mut cx.journal, (), Arc::new(changes));
    if !state.are_sales_closed() {
        following::resume(state, cx);
        allocation::resume_all(state, cx);
    }
}

pub(crate) fn check_date(state: &State) -> Result<(), Rejection> {
    if state.has_date_mismatch() { Err(Conflict::DateMismatch.into()) } else { Ok(()) }
}

impl Leap {
    /// What is left of the leap after a step back.
    fn undone(self, back_ms: u64) -> Option<Self> {
        let by_ms = self.by_ms.checked_sub(back_ms).filter(|by_ms| *by_ms > limits::LEAP_MS)?;
        Some(Self { by_ms, on_trial_until_ms: self.on_trial_until_ms.saturating_sub(back_ms) })
    }
}

/// The orders whose buyers are at the payment provider. An order with several showtimes is listed for each.
fn running_payments(state: &State) -> impl Iterator<Item = OrderId> {
    let pending = state.payment_deadlines().all().iter().map(|((.., id), ())| *id);
    pending.filter(|id| state.order(*id).is_some_and(|order| order.online().is_some()))
}

pub(crate) fn change_payment_deadlines(state: &mut State, cx: &mut Context, change: impl Fn(u64) -> u64) {
    for id in running_payments(state).collect::<BTreeSet<_>>() {
        orders::change(state, cx, id, |order, _| {
            if let Some(online) = order.online_mut() {
                online.pays_until_ms = change(online.pays_until_ms);
            }
        });
    }
}

/// Runs `purge` at the time that it would be without a leap that is on trial.
pub(crate) fn without_leap(state: &mut State, cx: &mut Context, purge: impl FnOnce(&mut State, &mut Context)) {
    let now_ms = cx.now_ms;
    cx.now_ms = state.erasure_time_ms(now_ms);
    purge(state, cx);
    cx.now_ms = now_ms;
}

impl State {
    /// `None` if the time has never been set or denied.
    pub fn time_changes(&self) -> Option<&TimeChanges> {
        self.time.changes.get(&()).map(|changes| &**changes)
    }

    pub fn has_date_mismatch(&self) -> bool {
        self.time_changes().is_some_and(|changes| changes.date_mismatch_since_ms.is_some())
    }

    /// Cluster time minus the leader's stamp.
    pub fn time_offset_ms(&self) -> i64 {
        self.time_changes().map_or(0, |changes| changes.offset_ms)
    }

    /// The stamp that an entry needs in order to be applied at the cluster time `at_ms`.
    pub fn stamp_at(&self, at_ms: u64) -> u64 {
        at_ms.saturating_add_signed(self.time_offset_ms().saturating_neg())
    }

    /// The cluster time at which an entry with this stamp is applied.
    pub fn time_of_stamp(&self, stamp_ms: u64) -> u64 {
        stamp_ms.saturating_add_signed(self.time_offset_ms())
    }

    /// The latest time that was ever set back from; 0 if none was. Up to that time, dates are not in the log's order.
    pub fn time_set_back_from_ms(&self) -> u64 {
        self.time_changes().map_or(0, |changes| changes.set_back_from_ms)
    }

    pub fn leap_on_trial(&self, now_ms: u64) -> Option<Leap> {
        self.time_changes()?.leap.filter(|leap| now_ms < leap.on_trial_until_ms)
    }

    /// The time that retention periods are compared with: `now_ms` without a leap that is on trial.
    pub fn erasure_time_ms(&self, now_ms: u64) -> u64 {
        now_ms.saturating_sub(self.leap_on_trial(now_ms).map_or(0, |leap| leap.by_ms))
    }

    /// A command that moves the time by `by_ms`, unless somebody else sets it first.
    pub fn set_time_command(&self, by_ms: i64) -> SetTime {
        SetTime { by_ms, changes_seen: self.time_changes().map_or(0, |changes| changes.count) }
    }
}

/// A duration in ms that is written in its two largest units, such as `40 d 3 h` or `75 s`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Span(pub u64);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const UNITS: [(u64, &str); 4] = [(86_400, "d"), (3_600, "h"), (60, "min"), (1, "s")];
        let seconds = self.0.saturating_add(500) / 1_000;
        let mut pairs = UNITS.into_iter().zip(UNITS.into_iter().skip(1));
        let Some(((large, large_name), (small, small_name))) = pairs.find(|((large, _), _)| seconds >= 2 * large)
        else {
            return write!(f, "{seconds} s");
        };
        let rounded = (seconds + small / 2) / small * small;
        write!(f, "{} {large_name}", rounded / large)?;
        match rounded % large / small {
            0 => Ok(()),
            rest => write!(f, " {rest} {small_name}"),
        }
    }
}
