//! Keeps a subscriber's seats when a renewal takes an unusual course: a cancelled date goes ahead after all, the desk
//! undoes the sale, or a bank transfer comes late.

use itertools::Itertools as _;

use super::seating::{Demand, Places, Seating, places_of, seats_and_areas};
use super::{News, RightState, SeatMove, SeatRight, following, moving};
use crate::catalogue::Showtime;
use crate::command::{Actor, AreaQuantity};
use crate::ids::{RightId, ShowtimeId};
use crate::selling::orders::{Order, TicketPlace};
use crate::selling::packages::seats::Date;
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// The places that a right could have on the dates for which it has neither a block nor tickets.
fn missing_places(state: &State, right: &SeatRight, allows_substitutes: bool, now_ms: u64) -> Option<Places> {
    let is_missing = |id: &ShowtimeId| {
        if let RightState::Kept(_) = right.state {
            right.missing_dates.as_ref().is_some_and(|dates| dates.contains(id))
        } else {
            right.state.is_undecided() && state.block(right.block_id(*id)).is_none()
        }
    };
    // Most rights lack nothing, and need no search.
    state.package(right.package)?.details.showtimes.iter().copied().find(is_missing)?;
    let seating = Seating::of(state, right, now_ms).ok()?;
    let party = seating.party(&seating.members(right).ok()?).ok()?;
    let places_on = |date: &Date<'_>| {
        let own: Option<Vec<_>> = party.iter().map(|one| seating.seats.own_place(date, one.place)).collect();
        let places =
            own.or_else(|| allows_substitutes.then(|| seating.seats.places_on(date, &party).ok()).flatten())?;
        let has_room = |one: &AreaQuantity| date.inventory.area(one.area).is_some_and(|area| area.free >= one.quantity);
        seats_and_areas(&places).1.iter().all(has_room).then_some((date.showtime.id, places))
    };
    Some(seating.seats.dates.iter().filter(|date| is_missing(&date.showtime.id)).filter_map(places_on).collect())
}

/// Keeps seats for rights on dates that were cancelled when they were made or renewed, and now take place. Everybody
/// gets their own seats before anybody gets a substitute.
pub(super) fn block_missing_dates(state: &mut State, cx: &mut Context, rights: &[RightId]) {
    if !state.follows(rules_version::KEPT_SEATS) {
        return;
    }
    for (allows_substitutes, id) in [false, true].into_iter().cartesian_product(rights) {
        let Some(right) = state.seat_right(*id).cloned() else { continue };
        for (date, places) in missing_places(state, &right, allows_substitutes, cx.now_ms).unwrap_or_default() {
            right.block(state, cx, (date, places), right.state.is_undecided());
            state.renewals.rights.update(&mut cx.journal, *id, |right| {
                right.missing_dates.iter_mut().for_each(|dates| dates.retain(|other| *other != date));
            });
        }
    }
}

/// The dates of a right's package that its order lacks.
pub(super) fn dates_without(state: &State, right: &SeatRight, order: &Order) -> Option<Vec<ShowtimeId>> {
    let package = state.package(right.package).filter(|_| state.follows(rules_version::KEPT_SEATS))?;
    let dates = package.details.showtimes.iter().filter(|id| order.parts.iter().all(|part| part.showtime != **id));
    Some(dates.copied().collect_vec()).filter(|dates| !dates.is_empty())
}

/// Runs when a showtime has changed.
pub(crate) fn follow_showtime(state: &mut State, cx: &mut Context, before: &Showtime) {
    let has_new_state = state.showtime(before.id).is_some_and(|now| now.details.state != before.details.state);
    if before.is_called_off() && has_new_state {
        let rights = state.packages_with(before.id).flat_map(|package| state.rights_in(package));
        let rights = rights.map(|right| right.id).collect_vec();
        block_missing_dates(state, cx, &rights);
    }
}

fn rights_of<'s>(state: &'s State, order: &'s Order) -> impl Iterator<Item = &'s SeatRight> {
    let ids = order.season_seats().iter().filter_map(|seat| seat.right).dedup();
    let ids = ids.filter(|_| state.follows(rules_version::KEPT_SEATS));
    ids.filter_map(|id| state.seat_right(id)).map(|right| &**right)
}

/// Runs when staff have refunded tickets. Taking back a renewal that they have just sold is no cancellation.
pub(crate) fn follow_refund(state: &mut State, cx: &mut Context, order: &Order, refunded_at_ms: u64) {
    let is_by_staff = order.history.first().is_some_and(|(_, actor, _)| !matches!(actor, Actor::Node | Actor::Buyer));
    if !is_by_staff || !order.payment.is_at_desk() || order.placed_at_ms + limits::RENEWAL_UNDO_MS <= refunded_at_ms {
        return;
    }
    let undone = rights_of(state, order).filter(|right| right.state == RightState::Cancelled(order.id));
    for (package, own) in undone.map(|right| (right.package, SeatMove::new(right, Vec::new()))).collect_vec() {
        // If its seats cannot be had any more, it stays cancelled.
        let demand = Demand::of_offer(state, rules_version::FOLLOWING_RIGHTS);
        for right in moving::reseat(state, cx, package, &[own], demand).unwrap_or_default() {
            right.offer(state, cx, News::Invited);
        }
    }
    let bought = order.season_seats().iter().filter(|seat| seat.right.is_none());
    let replaced = bought.filter_map(|seat| state.seat_right(state.season_ticket(seat.id)?.seat.right?));
    let replaced = replaced.filter(|right| right.state == RightState::Cancelled(order.id));
    let replaced = replaced.filter(|_| state.follows(rules_version::FOLLOWING_RIGHTS));
    for right in replaced.unique_by(|right| right.id).map(|right| SeatRight::clone(right)).collect_vec() {
        following::reopen(state, cx, right);
    }
}

/// The open rights that a lapsed order would renew if its bank transfer came now.
fn awaiting<'s>(state: &'s State, order: &'s Order) -> impl Iterator<Item = &'s SeatRight> {
    rights_of(state, order)
        .filter(|right| order.transfer().is_some() && matches!(right.state, RightState::Open | RightState::Moving(_)))
}

/// The seats and areas at a showtime that a late transfer may take from its own rights.
pub(crate) fn kept_for(state: &State, order: &Order, showtime: ShowtimeId) -> (Box<[u32]>, Box<[AreaQuantity]>) {
    let mut places = Vec::new();
    for right in awaiting(state, order) {
        places.extend(right.blocked_on(state, showtime));
        let link = right.active_hold(state).and_then(|hold| hold.package.as_ref());
        let holds = link.into_iter().flat_map(|link| link.holds()).filter_map(|id| state.hold(id));
        for hold in holds.filter(|hold| hold.showtime == showtime) {
            places.extend(hold.places.units().map(|unit| unit.place));
        }
    }
    seats_and_areas(&places)
}

/// Frees the places of [`kept_for`], which the order then takes and pays for in the same command.
pub(crate) fn release_for(state: &mut State, cx: &mut Context, order: &Order) {
    for right in awaiting(state, order).cloned().collect_vec() {
        right.release(state, cx);
    }
}

impl SeatRight {
    /// What is blocked for it at a showtime. Once it is kept, that is a date which it was renewed without.
    pub fn blocked_on(&self, state: &State, showtime: ShowtimeId) -> Vec<TicketPlace> {
        state.block(self.block_id(showtime)).map_or_default(|block| places_of(block))
    }
}
