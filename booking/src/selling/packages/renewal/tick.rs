//! The work on rights that is done in batches, and what happens at their deadlines. A batch is bounded by the number of
//! dates that it touches, so that other sales go on between two of them.

use super::{
    FIRST, News, Renewal, RenewalTerms, RightState, SeatRight, Work, keeping, restoring, rollover, seating, waitlist,
};
use crate::command::Actor;
use crate::ids::PackageId;
use crate::operations::backups::lost_changes::{self, Parent};
use crate::selling::packages::{SeasonTicketState, holding};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// A search of the whole hall, or an order, takes about as long as blocking this many rights.
const HEAVY: usize = 10;

fn next_renewal(state: &State) -> Option<(u64, PackageId)> {
    let mut due = state.renewals.all.index().due.iter().map(|(key, ())| *key);
    due.find(|(_, id)| !state.are_sales_closed() || state.is_renewal_working(*id))
}

/// While sales are closed after a restore, rights may have been kept without this cluster knowing it yet.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    let right = state.renewals.rights.index().due.first().map(|((due_ms, _), ())| *due_ms);
    let right = right.filter(|_| !state.are_sales_closed());
    next_renewal(state).map(|(due_ms, _)| due_ms).into_iter().chain(right).min().map(|ms| ms.max(state.now_ms()))
}

/// Returns how heavy it was.
fn review(state: &mut State, cx: &mut Context, renewal: &Renewal, mut right: SeatRight) -> usize {
    match (&right.state, renewal.terms) {
        (RightState::Placing, _) => {
            let id = right.id;
            rollover::settle(state, cx, right);
            let settled = state.seat_right(id).map(|right| SeatRight::clone(right));
            return HEAVY + settled.map_or(0, |right| review(state, cx, renewal, right));
        }
        (RightState::Draft | RightState::Open | RightState::Moving(_), _) if right.is_paid_elsewhere.is_some() => {
            keeping::order_as_paid(state, cx, right);
            return HEAVY;
        }
        (RightState::Draft, Some(_)) => right.offer(state, cx, News::Invited),
        (RightState::Open, Some(terms)) if right.knows_later_deadline(terms) => right.offer(state, cx, News::Invited),
        (RightState::Open, Some(terms)) => {
            right.schedule(terms, cx.now_ms);
            right.enter(state, cx, RightState::Open);
        }
        (RightState::Moving(_), _) if renewal.has_closed_swaps => right.offer(state, cx, News::Stayed),
        _ => {}
    }
    1
}

/// Does one step of a renewal's work. Returns what is left, and how heavy the step was.
fn step(state: &mut State, cx: &mut Context, renewal: &Renewal, work: Work) -> (Option<Work>, usize) {
    match work {
        Work::RollOver(from) => {
            let next = rollover::next_party(state, cx, renewal, from);
            (Some(next.map_or(Work::RollOverRights(FIRST), Work::RollOver)), 1)
        }
        Work::RollOverRights(from) => {
            let next = rollover::next_right(state, cx, renewal, from);
            (Some(next.map_or(Work::Review(FIRST), Work::RollOverRights)), 1)
        }
        Work::Review(from) => {
            let next = state.rights_in_from(renewal.package, from).next().map(|one| SeatRight::clone(one));
            let parent = Parent::Renewal(renewal.package);
            match next {
                Some(right) => (Some(Work::Review(rollover::after(right.rank()))), review(state, cx, renewal, right)),
                // Lost answers and swaps can be repeated once everybody has their offer, and need a review themselves.
                None if renewal.is_running() && lost_changes::repeat_next(state, cx, parent) => {
                    let is_last = lost_changes::next_waiting(state, parent).is_none();
                    (Some(if is_last { Work::Review(FIRST) } else { work }), HEAVY)
                }
                None => (renewal.has_closed_swaps.then_some(Work::Offer(FIRST)), 1),
            }
        }
        Work::Offer(from) => {
            let Some(right) = state.waiting_from(renewal.package, from).next().cloned() else { return (None, 1) };
            waitlist::offer_any_seats(state, cx, SeatRight::clone(&right));
            (Some(Work::Offer(rollover::after(right.rank()))), HEAVY)
        }
        Work::Discard => {
            let Some(right) = state.rights_in(renewal.package).next().cloned() else { return (None, 1) };
            right.remove(state, cx);
            (Some(Work::Discard), 1)
        }
    }
}

fn dates_of(state: &State, package: PackageId) -> usize {
    state.package(package).map_or(1, |package| package.details.showtimes.len()).max(10)
}

fn work_on(state: &mut State, cx: &mut Context, mut renewal: Renewal) {
    if renewal.work.is_none() {
        (renewal.work, renewal.has_closed_swaps) = (Some(Work::Review(FIRST)), true);
    }
    let is_discarded = renewal.work == Some(Work::Discard);
    let mut budget = limits::RIGHT_DATES_PER_TICK_MAX / dates_of(state, renewal.package);
    while let Some(work) = renewal.work.filter(|work| budget > 0 && work.can_run(state)) {
        let (left, weight) = step(state, cx, &renewal, work);
        (renewal.work, budget) = (left, budget.saturating_sub(weight));
    }
    if is_discarded && renewal.work.is_none() {
        super::remove(state, cx, renewal.package);
    } else {
        renewal.store(state, cx);
    }
}

/// Returns how heavy it was.
fn fall_due(state: &mut State, cx: &mut Context, mut right: SeatRight, terms: RenewalTerms) -> usize {
    holding::expire_due(state, cx, right.package);
    let awaits_payment = state.follows(rules_version::FOLLOWING_RIGHTS)
        && right.replaced_by(state, SeasonTicketState::Pending).is_some();
    if awaits_payment || restoring::is_in_doubt(state, &right) || right.has_open_cancellation(state) {
        right.due_ms = Some(cx.now_ms + limits::DAY_MS);
        right.enter(state, cx, RightState::Open);
        return HEAVY;
    }
    if right.told.is_none() && state.follows(rules_version::TOLD_SUBSCRIBERS) {
        // Older rules did not note whether the invitation went out, so the reminder has to.
        right.await_telling(state, cx.now_ms);
        right.is_reminded = true;
        right.notify(state, cx, News::Reminder);
    }
    if right.is_untold() {
        right.due_ms = None;
        right.store_quietly(state, cx);
        return 1;
    }
    if !right.is_reminded {
        // Nobody loses their seats without having had a day to read the reminder.
        (right.is_reminded, right.offered_until_ms) = (true, right.offered_until_ms.max(cx.now_ms + limits::DAY_MS));
        right.notify(state, cx, News::Reminder);
    }
    let held_until_ms = right.active_hold(state).map_or(0, |hold| hold.expires_at_ms);
    let changing_until_ms = keeping::change_ends_ms(state, &right).map_or(0, |ms| ms.max(cx.now_ms) + 1_000);
    let due_ms = right.deadline_ms(terms).max(held_until_ms).max(changing_until_ms);
    if cx.now_ms < due_ms {
        right.due_ms = Some(due_ms);
        right.enter(state, cx, RightState::Open);
        return 1;
    }
    let weight = if right.continues(state) { HEAVY } else { 2 };
    if right.continues(state) && seating::prices_of(state, &right, cx.now_ms).unwrap_or_default().0 > right.quoted {
        right.offer(state, cx, News::Offered);
    } else if right.continues(state) {
        // It stays open if it cannot be ordered, and staff see that it is overdue.
        right.due_ms = None;
        right.clone().enter(state, cx, RightState::Open);
        keeping::order_on_invoice(state, cx, Actor::Node, &right).ok();
    } else {
        right.notify(state, cx, News::Lapsed);
        right.clone().enter(state, cx, RightState::Lapsed);
        waitlist::offer_seats_of(state, cx, &right);
    }
    weight
}

pub(crate) fn run(state: &mut State, cx: &mut Context) {
    let renewal = next_renewal(state).filter(|(due_ms, _)| *due_ms <= cx.now_ms);
    if let Some(renewal) = renewal.and_then(|(_, id)| state.renewal(id)).map(|renewal| Renewal::clone(renewal)) {
        return work_on(state, cx, renewal);
    }
    let mut budget = limits::RIGHT_DATES_PER_TICK_MAX;
    while budget > 0
        && !state.are_sales_closed()
        && let Some(((_, id), ())) =
            state.renewals.rights.index().due.first().filter(|((due_ms, _), ())| *due_ms <= cx.now_ms)
        && let Some(right) = state.seat_right(*id).map(|right| SeatRight::clone(right))
    {
        let (dates, terms) = (dates_of(state, right.package), state.renewal(right.package).and_then(|one| one.terms));
        let weight = if let (RightState::Open, Some(terms)) = (&right.state, terms) {
            fall_due(state, cx, right, terms)
        } else {
            right.remove(state, cx);
            1
        };
        budget = budget.saturating_sub(dates * weight);
    }
}
