//! Invariants of packages: their holds end together, a season ticket has one ticket for each date that it was sold
//! with, no two season tickets claim one seat on one date, and no two rights claim one seat.

use std::collections::BTreeSet;

use itertools::Itertools as _;

use crate::catalogue::blocks::Block;
use crate::selling::holds::{Hold, HoldState};
use crate::selling::orders::{Order, OrderState};
use crate::selling::packages::renewal::{RightState, SeatRight};
use crate::selling::packages::{SeasonTicket, SeasonTicketState};
use crate::state::State;
use crate::store::table::Stored;

fn is_torn(state: &State, hold: &Hold) -> bool {
    let is_alike = |other: &Hold| (other.state, other.expires_at_ms) == (hold.state, hold.expires_at_ms);
    let link = hold.package.as_ref().filter(|_| hold.state == HoldState::Active);
    link.is_some_and(|link| {
        state.package(link.package).is_none() || link.holds().any(|id| state.hold(id).is_none_or(|one| !is_alike(one)))
    })
}

fn fault(state: &State, order: &Order) -> Option<&'static str> {
    let is_over = matches!(order.state, OrderState::Cancelled | OrderState::Failed);
    let agrees = |found: &SeasonTicket| {
        (found.order, found.customer) == (order.id, *order.customer)
            && (found.state == SeasonTicketState::Pending) == (order.state == OrderState::Pending)
    };
    let entries = order
        .first_parts()
        .iter()
        .flat_map(|part| part.places.shares().map(|(_, share, _)| (share.season_ticket, part.showtime)));
    let entries: Vec<_> = entries.collect();
    if order
        .season_seats()
        .iter()
        .any(|seat| state.season_ticket(seat.id).is_some_and(|found| agrees(found)) == is_over)
    {
        Some("its season tickets do not agree with it")
    } else if order.exchange_order.is_none() && entries.iter().any(|(id, _)| order.season_seat(*id).is_none()) {
        Some("a share names no season ticket of it")
    } else {
        let is_twice = order.exchange_order.is_none() && !entries.iter().all_unique();
        is_twice.then_some("a season ticket has two tickets for one date")
    }
}

fn check_rights(state: &State, broken: &mut Vec<String>) {
    for (id, block) in Block::scan(state) {
        let right = block.right.map(|right| state.seat_right(right));
        if right.is_some_and(|right| right.is_none_or(|right| !right.state.is_undecided())) {
            broken.push(format!("{id} keeps places for a right that is decided"));
        }
    }
    let mut claims = BTreeSet::new();
    for (id, right) in SeatRight::scan(state) {
        if state.package(right.package).is_none() || right.customer.is_some_and(|id| state.customer(id).is_none()) {
            broken.push(format!("{id} has lost its package or its customer"));
        }
        let is_seated = right.state.is_undecided() && right.state != RightState::Placing;
        let mut seats = right.seats.iter().filter(|seat| is_seated && !seat.is_area);
        if !seats.all(|seat| claims.insert((right.package, seat.venue, &seat.place))) {
            broken.push(format!("{id} and another right claim one seat"));
        }
    }
}

pub(super) fn check(state: &State) -> Vec<String> {
    let torn = Hold::scan(state).filter(|(_, hold)| is_torn(state, hold));
    let mut broken: Vec<_> = torn.map(|(id, _)| format!("{id} differs from the other dates of its package")).collect();
    broken.extend(Order::scan(state).filter_map(|(id, order)| Some(format!("{id}: {}", fault(state, order)?))));
    check_rights(state, &mut broken);
    let mut claims = BTreeSet::new();
    for (id, record) in SeasonTicket::scan(state) {
        if state.package(record.seat.package).is_none() {
            broken.push(format!("{id} has no package"));
        }
        let order = state.order_in_memory(record.order).filter(|_| record.state != SeasonTicketState::Ended);
        let Some(order) = order else { continue };
        for evening in order.evenings(id) {
            let Some(part) = order.part_of(evening.first) else { continue };
            let plan = state.plan(part.places.plan).filter(|plan| plan.venue == record.seat.venue);
            let is_own = plan
                .and_then(|plan| plan.seat_at(evening.first.place))
                .is_some_and(|seat| seat.id == record.seat.place);
            if is_own && !claims.insert((part.showtime, &record.seat.place)) {
                broken.push(format!("{id} and another season ticket claim {} at {}", record.seat.label, part.showtime));
            }
        }
    }
    broken
}
