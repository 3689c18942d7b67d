//! Ticket types for the companion of a wheelchair user. A buyer can have one such ticket for each wheelchair space that
//! they have at the same showtime. A member's free companion likewise needs another ticket. Staff can sell more, and a
//! buyer who was sold more can keep them.

use std::collections::BTreeMap;

use crate::catalogue::ShowtimeState;
use crate::catalogue::prices::places::{Line, PricedPlaces};
use crate::catalogue::prices::terms::Benefit;
use crate::catalogue::prices::{PriceTier, Prices};
use crate::command::rejection::{Rejection, Violation};
use crate::ids::{ShowtimeId, TicketId};
use crate::selling::orders::{Order, OrderPart, Ticket, TicketPlace};
use crate::state::State;

impl Prices {
    pub fn has_companion_types(&self) -> bool {
        self.tiers.iter().flat_map(|tier| &tier.types).any(|ticket_type| ticket_type.companion.is_some())
    }

    /// Whether any tier has a type for companions with this id.
    pub(crate) fn is_companion_type(&self, id: &str) -> bool {
        let has = |tier: &PriceTier| tier.type_by_id(id).is_some_and(|(_, found)| found.companion.is_some());
        self.tiers.iter().any(has)
    }
}

/// What a companion's ticket goes with.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Company {
    WheelchairSpace,
    Member,
}

/// For each showtime, the tickets for companions less those that they go with.
#[derive(Clone, Default)]
pub(crate) struct Companions(BTreeMap<(ShowtimeId, Company), i32>);

/// 1 for a companion's ticket, -1 for any other ticket on a wheelchair space, and otherwise 0.
fn weight(state: &State, showtime: ShowtimeId, places: &PricedPlaces, place: TicketPlace, line: (u16, u16)) -> i32 {
    let is_companion = |prices: &Prices| prices.ticket_type(line.0, line.1).is_some_and(|one| one.companion.is_some());
    if state.prices_of(showtime, places.prices).is_some_and(|prices| is_companion(&prices)) {
        return 1;
    }
    -i32::from(state.plan(places.plan).is_some_and(|plan| plan.is_wheelchair_space(place)))
}

impl Companions {
    /// Counts an order's valid tickets.
    pub(crate) fn of_order(state: &State, order: &Order) -> Self {
        Self::default().with_tickets(state, order, order.tickets.iter().filter(|ticket| ticket.is_valid()), 1)
    }

    fn count(
        &mut self,
        state: &State,
        (showtime, places): (ShowtimeId, &PricedPlaces),
        (place, line): (TicketPlace, u16),
        sign: i32,
    ) {
        let Some(&Line { tier, ticket_type, .. }) = places.line(line) else { return };
        let is_free = places.member_terms_of(line).and_then(|terms| terms.used()) == Some(Benefit::Companion);
        *self.0.entry((showtime, Company::Member)).or_default() += if is_free { sign } else { -sign };
        *self.0.entry((showtime, Company::WheelchairSpace)).or_default() +=
            sign * weight(state, showtime, places, place, (tier, ticket_type));
    }

    pub(crate) fn with_places(mut self, state: &State, showtime: ShowtimeId, places: &PricedPlaces) -> Self {
        places.units().for_each(|unit| self.count(state, (showtime, places), (unit.place, unit.line), 1));
        self
    }

    fn with_parts(self, state: &State, parts: &[OrderPart]) -> Self {
        parts.iter().fold(self, |all, part| all.with_places(state, part.showtime, &part.places))
    }

    fn with_tickets<'a>(
        mut self,
        state: &State,
        order: &Order,
        tickets: impl Iterator<Item = &'a Ticket>,
        sign: i32,
    ) -> Self {
        for (ticket, part) in tickets.filter_map(|ticket| Some((ticket, order.part_of(ticket)?))) {
            self.count(state, (part.showtime, &part.places), (ticket.place, ticket.line), sign);
        }
        self
    }

    /// Takes away those of the order's tickets that were counted.
    pub(crate) fn without<'a>(self, state: &State, order: &Order, tickets: impl Iterator<Item = &'a Ticket>) -> Self {
        self.with_tickets(state, order, tickets.filter(|ticket| ticket.is_valid()), -1)
    }

    /// Refuses a change that leaves more companions alone than there were `before`.
    pub(crate) fn check(&self, state: &State, before: &Self) -> Result<(), Rejection> {
        let is_cancelled = |id| state.showtime(id).is_some_and(|one| one.details.state == ShowtimeState::Cancelled);
        let allowed = |key| before.0.get(key).copied().unwrap_or(0).max(0);
        match self.0.iter().find(|(key, count)| **count > allowed(*key) && !is_cancelled(key.0)) {
            Some(((_, Company::WheelchairSpace), _)) => Err(Violation::CompanionWithoutSpace.into()),
            Some(((_, Company::Member), _)) => Err(Violation::CompanionAlone.into()),
            None => Ok(()),
        }
    }
}

/// Checks a buyer's exchange or return, which gives up the `old` tickets for the `new` parts.
pub(crate) fn check_giving_up<'a>(
    state: &State,
    order: &Order,
    old: impl Iterator<Item = &'a Ticket>,
    new: &[OrderPart],
) -> Result<(), Rejection> {
    let before = Companions::of_order(state, order);
    before.clone().without(state, order, old).with_parts(state, new).check(state, &before)
}

/// Checks a buyer's refund, also against the tickets that an exchange will give them once it is paid.
pub(crate) fn check_refund(state: &State, order: &Order, tickets: &[Ticket]) -> Result<(), Rejection> {
    check_giving_up(state, order, tickets.iter(), &[])?;
    let Some(paid) = state.pending_exchange_order(order.id) else { return Ok(()) };
    let is_refunded = |id: &TicketId| tickets.iter().any(|ticket| ticket.id == *id);
    // Refunding one of its old tickets ends the exchange.
    let Some(pending) = paid.exchange_order.as_ref().filter(|one| !one.exchange.tickets.iter().any(is_refunded)) else {
        return Ok(());
    };
    let old = pending.exchange.tickets.iter().filter_map(|id| order.ticket(*id)).chain(tickets);
    check_giving_up(state, order, old, &[&*pending.retyped, &*paid.parts].concat())
}

/// Checks that a buyer who takes returned tickets back does not get a companion's without its wheelchair space.
pub(crate) fn check_taking_back<'a>(
    state: &State,
    order: &Order,
    returned: impl Iterator<Item = &'a Ticket>,
) -> Result<(), Rejection> {
    let before = Companions::of_order(state, order);
    before.clone().with_tickets(state, order, returned, 1).check(state, &before)
}
