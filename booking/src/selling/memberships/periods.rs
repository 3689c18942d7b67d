//! When memberships give their benefits. A customer's periods in a scheme follow each other without gap or overlap,
//! and each keeps its length when it moves. Visit cards run side by side.
//!
//! Periods are in *house time*, which is what the clock at the house shows, counted like Unix time. The rules cannot
//! look up a time zone, because nodes of different versions may disagree about it. So the leader records the offset.

use std::sync::Arc;

use itertools::Itertools as _;
use jiff::{Span, Timestamp, tz::Offset};
use serde::{Deserialize, Serialize};

use super::notices::{self, MemberNews};
use super::{Membership, MembershipState, NextStep};
use crate::ids::{CustomerId, OrganizationId};
use crate::limits::DAY_MS;
use crate::rules_version;
use crate::state::{Context, State};

/// What is needed to move a period.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Period {
    /// From the first midnight, if somebody has named the last day. Otherwise it lasts for the membership's months.
    pub fixed_length_ms: Option<u64>,
    /// Where it had begun before a merge moved it, for undoing that.
    pub start_before_merge_ms: Option<u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    Upcoming,
    Running,
    Lapsed,
}

/// Why periods are worked out again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cause {
    Change,
    Merge,
    UndoneMerge,
}

pub const fn start_of_day(at_ms: u64) -> u64 {
    at_ms - at_ms % DAY_MS
}

/// Returns the time some months later, and whether that month is too short to have the same day.
fn add_months(at_ms: u64, months: i32) -> Option<(u64, bool)> {
    let day = Offset::UTC.to_datetime(Timestamp::from_millisecond(i64::try_from(at_ms).ok()?).ok()?);
    let later = day.checked_add(Span::new().try_months(months).ok()?).ok()?;
    let later_ms = u64::try_from(Offset::UTC.to_timestamp(later).ok()?.as_millisecond()).ok()?;
    Some((later_ms, later.day() != day.day()))
}

/// The first midnight that is at least `months` later, or earlier if they are negative.
pub(super) fn months_after(at_ms: u64, months: i32) -> u64 {
    add_months(at_ms, months).map_or(at_ms, |(later_ms, _)| later_ms).next_multiple_of(DAY_MS)
}

/// The midnight at which a period ends. The rest of its first day is free, and it runs to the end of a short month.
pub fn end_after_months(starts_at_ms: u64, months: u16) -> u64 {
    let first_ms = starts_at_ms.next_multiple_of(DAY_MS);
    add_months(first_ms, months.into()).map_or(first_ms, |(end_ms, is_short)| end_ms + u64::from(is_short) * DAY_MS)
}

impl Membership {
    const fn length_ms(&self) -> u64 {
        self.ends_at_ms.saturating_sub(self.starts_at_ms.next_multiple_of(DAY_MS))
    }

    /// The start of its first and of its last day; `None` until it has been started.
    pub fn days_ms(&self) -> Option<[u64; 2]> {
        Some([self.starts_at_ms, self.ends_at_ms.checked_sub(1)?].map(start_of_day))
    }

    pub(super) fn end_at(&mut self, ends_at_ms: u64) {
        self.ends_at_ms = ends_at_ms;
        let length_ms = self.length_ms();
        if let Some(period) = self.period.as_mut() {
            period.fixed_length_ms = Some(length_ms);
        }
    }

    fn move_to(&mut self, starts_at_ms: u64, house_ms: u64) {
        // A period from before rules 12 keeps its number of days.
        let released = Period { fixed_length_ms: Some(self.length_ms()), ..Period::default() };
        let period = *self.period.get_or_insert(released);
        self.starts_at_ms = starts_at_ms;
        self.ends_at_ms = match period.fixed_length_ms {
            Some(length_ms) => {
                (starts_at_ms.next_multiple_of(DAY_MS) + length_ms).max(start_of_day(starts_at_ms) + DAY_MS)
            }
            None => end_after_months(starts_at_ms, self.months),
        };
        let is_to_remind = self.next_step == Some(NextStep::Reminder) || house_ms < self.reminder_ms();
        self.next_step = Some(if is_to_remind { NextStep::Reminder } else { NextStep::Release });
    }
}

impl State {
    /// A time as the clock at the house shows it at this time of the year.
    pub fn house_ms(&self, organization: OrganizationId, at_ms: u64) -> u64 {
        let offset_s = self.organization(organization).and_then(|found| *found.utc_offset_s).unwrap_or(0);
        at_ms.saturating_add_signed(i64::from(offset_s) * 1_000)
    }

    pub fn phase(&self, membership: &Membership, now_ms: u64) -> Phase {
        let house_ms = self.house_ms(membership.organization, now_ms);
        let (has_begun, has_ended) = if membership.period.is_some() {
            (start_of_day(membership.starts_at_ms) <= house_ms, membership.ends_at_ms <= house_ms)
        } else {
            // Before rules 12 periods were in UTC, and they must not get shorter.
            (membership.starts_at_ms <= house_ms.max(now_ms), membership.ends_at_ms <= house_ms.min(now_ms))
        };
        match (has_begun, has_ended) {
            (false, _) => Phase::Upcoming,
            (true, false) => Phase::Running,
            (true, true) => Phase::Lapsed,
        }
    }

    pub fn is_running(&self, membership: &Membership, now_ms: u64) -> bool {
        membership.state == MembershipState::Active && self.phase(membership, now_ms) == Phase::Running
    }

    /// The memberships of one person that have to change. Each starts when the one before it ends, or now if that is
    /// over. One that has begun never moves to an earlier day, unless it returns to where it was before a merge.
    fn moved_periods(&self, records: &[CustomerId], cause: Cause, now_ms: u64) -> Vec<Membership> {
        let before_merge = |one: &Membership| (*one.period)?.start_before_merge_ms;
        let restored = |one: &Membership| before_merge(one).filter(|_| cause == Cause::UndoneMerge);
        let own = records.iter().flat_map(|id| self.memberships_of_customer(*id));
        let active = own.filter(|one| one.state == MembershipState::Active && self.follows(rules_version::PERIODS));
        let active = active.filter(|one| one.visits.is_none());
        let (mut moved, mut last) = (Vec::new(), None);
        for old in active.sorted_by_key(|one| (one.scheme, restored(one).unwrap_or(one.starts_at_ms), one.id)) {
            let (mut new, house_ms) = (Membership::clone(old), self.house_ms(old.organization, now_ms));
            let has_begun = self.phase(old, now_ms) != Phase::Upcoming;
            let earliest_ms = restored(old).unwrap_or(if has_begun { old.starts_at_ms } else { house_ms });
            let previous_end_ms = last.filter(|(scheme, _)| *scheme == old.scheme).map_or(0, |(_, end_ms)| end_ms);
            let starts_at_ms = earliest_ms.max(previous_end_ms);
            if starts_at_ms != old.starts_at_ms {
                new.move_to(starts_at_ms, house_ms);
                let displaced = (cause == Cause::Merge && has_begun).then_some(old.starts_at_ms);
                let remembered = before_merge(old).or(displaced).filter(|start_ms| *start_ms < starts_at_ms);
                new.period.get_or_insert_default().start_before_merge_ms = remembered;
            }
            last = Some((new.scheme, new.ends_at_ms));
            moved.extend((new != **old).then_some(new));
        }
        moved
    }

    /// The memberships that a merge would move, as they would be afterwards.
    pub fn periods_moved_by_merge(&self, kept: CustomerId, other: CustomerId, now_ms: u64) -> Vec<Membership> {
        self.moved_periods(&[kept, other], Cause::Merge, now_ms)
    }

    /// Whether the number on the card was somebody else's first.
    fn has_borrowed_number(&self, membership: &Membership) -> bool {
        let owner = |one: &Membership| Some(self.customer(one.customer?)?.id);
        let is_older = |other: &Membership| (other.starts_at_ms, other.id) < (membership.starts_at_ms, membership.id);
        let mut same = self.memberships_numbered(membership.organization, &membership.number);
        same.any(|other| is_older(other) && owner(other) != owner(membership))
    }
}

/// Gives a card of their own to somebody who joined while they were merged with a member.
fn renumber(state: &mut State, cx: &mut Context, customer: CustomerId) {
    let own = state.memberships_of_customer(customer).filter(|one| !one.number.is_empty());
    let (borrowed, mut kept): (Vec<_>, Vec<_>) = own.cloned().partition(|one| state.has_borrowed_number(one));
    for old in borrowed {
        let same_scheme = kept.iter().find(|one| one.scheme == old.scheme);
        let number = same_scheme.map_or_else(|| old.unused_number(state), |one| one.number.clone());
        let new = Membership { number, ..Membership::clone(&old) };
        if new.number != old.number
            && new.state == MembershipState::Active
            && state.phase(&new, cx.now_ms) != Phase::Lapsed
        {
            notices::notify(state, cx, &new, "", MemberNews::Card);
        }
        kept.push(Arc::new(new.clone()));
        new.put(state, cx);
    }
}

/// Works out a customer's periods again. Everything that changes them, or whose they are, ends with this.
pub(crate) fn settle(state: &mut State, cx: &mut Context, customer: CustomerId, cause: Cause) {
    if state.follows(rules_version::PERIODS) {
        renumber(state, cx, customer);
    }
    for moved in state.moved_periods(&[customer], cause, cx.now_ms) {
        moved.put(state, cx);
    }
}
