//! A companion's ticket comes from a ticket type or from a membership. One of the type needs a wheelchair space at the
//! same showtime. A member's needs a paid ticket there that no other companion goes with. Staff can sell more, and a
//! buyer who was sold more can keep them.

use std::collections::BTreeMap;

use crate::catalogue::ShowtimeState;
use crate::catalogue::prices::places::{Line, PricedPlaces, Unit};
use crate::catalogue::prices::terms::{Benefit, Terms};
use crate::catalogue::prices::{PriceTier, Prices};
use crate::command::rejection::{Rejection, Violation};
use crate::ids::{ShowtimeId, TicketId};
use crate::rules_version;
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

/// What a ticket is to a member's companion, apart from that companion's own ticket.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Company {
    /// It has a ticket type for companions.
    Companion,
    Paid,
    /// Its type or its promo code makes it free.
    Free,
}

impl Company {
    fn new(prices: &Prices, tier: u16, ticket_type: u16, price_with_code: i64) -> Self {
        if prices.ticket_type(tier, ticket_type).is_some_and(|found| found.companion.is_some()) {
            Self::Companion
        } else if price_with_code > 0 {
            Self::Paid
        } else {
            Self::Free
        }
    }

    pub(crate) fn of(unit: &Unit, prices: &Prices) -> Self {
        Self::new(prices, unit.tier, unit.ticket_type, unit.price - unit.terms.code_amount())
    }

    /// How many further companions the ticket makes possible.
    pub(crate) const fn room(self) -> i32 {
        match self {
            Self::Companion => -1,
            Self::Paid => 1,
            Self::Free => 0,
        }
    }
}

/// Some tickets for one showtime.
#[derive(Clone, Copy, Default)]
struct Count {
    /// Those of a type for companions, less the other tickets on wheelchair spaces.
    without_space: i32,
    /// Those that are free for a member's companion.
    of_members: i32,
    others: i32,
    /// The sum of the others' [`Company::room`].
    room: i32,
}

impl Count {
    fn of_members_alone(self, state: &State) -> i32 {
        let room = if state.follows(rules_version::BENEFIT_CONDITIONS) { self.room.max(0) } else { self.others };
        self.of_members - room
    }
}

#[derive(Clone, Default)]
pub(crate) struct Companions(BTreeMap<ShowtimeId, Count>);

/// Whether the buyer has a ticket. A companion's that they want back counts, because it can come back at any moment.
fn is_counted(state: &State, order: &Order, ticket: &Ticket) -> bool {
    let is_wanted_back = ticket.resale.as_ref().is_some_and(|resale| resale.is_wanted_back);
    ticket.is_valid()
        || (is_wanted_back && state.follows(rules_version::BENEFIT_CONDITIONS) && is_companion(state, order, ticket))
}

fn is_companion(state: &State, order: &Order, ticket: &Ticket) -> bool {
    let alone = Companions::default().with_tickets(state, order, [ticket], 1);
    alone.0.values().any(|count| count.of_members > 0 || count.without_space > 0)
}

impl Companions {
    pub(crate) fn of_order(state: &State, order: &Order) -> Self {
        let counted = order.tickets.iter().filter(|ticket| is_counted(state, order, ticket));
        Self::default().with_tickets(state, order, counted, 1)
    }

    fn count(
        &mut self,
        state: &State,
        showtime: ShowtimeId,
        places: &PricedPlaces,
        ticket: (TicketPlace, u16),
        sign: i32,
    ) {
        let (place, line) = ticket;
        let Some(&Line { tier, ticket_type, price, .. }) = places.line(line) else { return };
        let prices = state.prices_of(showtime, places.prices).unwrap_or_default();
        let by_code = places.stored_terms(line).map_or(0, Terms::code_amount);
        let company = Company::new(&prices, tier, ticket_type, price - by_code);
        let count = self.0.entry(showtime).or_default();
        if company == Company::Companion {
            count.without_space += sign;
        } else if state.plan(places.plan).is_some_and(|plan| plan.is_wheelchair_space(place)) {
            count.without_space -= sign;
        }
        let is_free_anyway = company == Company::Free && state.follows(rules_version::BENEFIT_CONDITIONS);
        if places.member_terms_of(line).and_then(|terms| terms.used()) == Some(Benefit::Companion) && !is_free_anyway {
            count.of_members += sign;
        } else {
            count.others += sign;
            count.room += sign * company.room();
        }
    }

    pub(crate) fn with_places(mut self, state: &State, showtime: ShowtimeId, places: &PricedPlaces) -> Self {
        places.units().for_each(|unit| self.count(state, showtime, places, (unit.place, unit.line), 1));
        self
    }

    pub(crate) fn with_parts(self, state: &State, parts: &[OrderPart]) -> Self {
        parts.iter().fold(self, |all, part| all.with_places(state, part.showtime, &part.places))
    }

    fn with_tickets<'a>(
        mut self,
        state: &State,
        order: &Order,
        tickets: impl IntoIterator<Item = &'a Ticket>,
        sign: i32,
    ) -> Self {
        for (ticket, part) in tickets.into_iter().filter_map(|ticket| Some((ticket, order.part_of(ticket)?))) {
            self.count(state, part.showtime, &part.places, (ticket.place, ticket.line), sign);
        }
        self
    }

    /// Takes away those of the order's tickets that were counted.
    pub(crate) fn without<'a>(self, state: &State, order: &Order, tickets: impl Iterator<Item = &'a Ticket>) -> Self {
        self.with_tickets(state, order, tickets.filter(|ticket| is_counted(state, order, ticket)), -1)
    }

    /// How many further companions the tickets for a showtime make possible.
    pub(crate) fn room_at(&self, showtime: ShowtimeId) -> i32 {
        self.0.get(&showtime).map_or(0, |count| count.room - count.of_members)
    }

    /// Refuses a change that leaves more companions alone than there were `before`.
    pub(crate) fn check(&self, state: &State, before: &Self) -> Result<(), Rejection> {
        let is_cancelled = |id| state.showtime(id).is_some_and(|one| one.details.state == ShowtimeState::Cancelled);
        for (showtime, count) in self.0.iter().filter(|(showtime, _)| !is_cancelled(**showtime)) {
            let had = before.0.get(showtime).copied().unwrap_or_default();
            if count.without_space > had.without_space.max(0) {
                return Err(Violation::CompanionWithoutSpace.into());
            } else if count.of_members_alone(state) > had.of_members_alone(state).max(0) {
                return Err(Violation::CompanionAlone.into());
            }
        }
        Ok(())
    }
}

/// Checks a buyer's exchange, which gives up the `old` tickets for the `new` parts and ends any unpaid exchange.
pub(crate) fn check_exchange(state: &State, order: &Order, old: &[Ticket], new: &[OrderPart]) -> Result<(), Rejection> {
    let before = Companions::of_order(state, order);
    before.clone().without(state, order, old.iter()).with_parts(state, new).check(state, &before)
}

/// What a buyer does with some tickets of their order.
#[derive(Clone, Copy)]
pub(crate) enum Step<'a> {
    Refund,
    Return,
    /// Only the tickets whose places are free come back at once.
    TakeBack {
        is_free: &'a dyn Fn(&Ticket) -> bool,
    },
}

/// Checks what a buyer has after a step, and what they will have once they have paid for an exchange.
pub(crate) fn check_step(state: &State, order: &Order, tickets: &[&Ticket], step: Step<'_>) -> Result<(), Rejection> {
    let has_conditions = state.follows(rules_version::BENEFIT_CONDITIONS);
    let (before, changed) = (Companions::of_order(state, order), tickets.iter().copied());
    let after = if let Step::TakeBack { is_free } = step {
        let comes_back =
            |one: &Ticket| !is_counted(state, order, one) && (is_free(one) || is_companion(state, order, one));
        before.clone().with_tickets(state, order, changed.filter(|one| !has_conditions || comes_back(one)), 1)
    } else {
        before.clone().without(state, order, changed)
    };
    after.check(state, &before)?;

    let unpaid = state.pending_exchange_order(order.id).filter(|_| has_conditions || matches!(step, Step::Refund));
    let Some((unpaid, pending)) = unpaid.and_then(|unpaid| Some((unpaid, unpaid.exchange_order.as_ref()?))) else {
        return Ok(());
    };
    // Giving up one of its old tickets ends the exchange.
    let is_changed = |id: &TicketId| tickets.iter().any(|ticket| ticket.id == *id);
    if pending.exchange.tickets.iter().any(is_changed) {
        return Ok(());
    }
    let old = pending.exchange.tickets.iter().filter_map(|id| order.ticket(*id));
    let paid = after.without(state, order, old).with_parts(state, &pending.retyped).with_parts(state, &unpaid.parts);
    paid.check(state, &before)
}
