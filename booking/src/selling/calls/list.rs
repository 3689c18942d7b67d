//! Who had places when a showtime's schedule last changed, and what has become of their tickets since. Whoever's places
//! have changed is listed too.

use std::collections::BTreeMap;

use super::{Party, Rung};
use crate::catalogue::Showtime;
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::Method;
use crate::finance::refunds::Refund;
use crate::ids::{CustomerId, HoldId, ShowtimeId, time_of};
use crate::selling::orders::{Buyer, Order, Ticket, TicketPlace};
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// The buyer still has the ticket.
    Undecided,
    Exchanged,
    Credit,
    Refunded,
    Donated,
    /// Refunded or credited with the whole showtime, without the buyer having chosen.
    Automatic,
}

/// An order or a reservation on the call list.
#[derive(Debug)]
pub struct Callee<'a> {
    pub showtime: ShowtimeId,
    pub party: Party,
    pub order: Option<&'a Order>,
    pub buyer: &'a Buyer,
    pub customer: Option<CustomerId>,
    pub note: &'a str,
    pub places: u32,
    /// The number of tickets with each outcome. Empty for a reservation.
    pub outcomes: BTreeMap<Outcome, u32>,
    pub rung: Option<Rung>,
    /// All their places, if any has changed.
    pub new_places: Vec<TicketPlace>,
}

impl Callee<'_> {
    /// Somebody who has decided about all their tickets knows of the change.
    pub fn has_chosen(&self) -> bool {
        let is_unaware = |outcome: &Outcome| matches!(outcome, Outcome::Undecided | Outcome::Automatic);
        self.order.is_some() && self.new_places.is_empty() && !self.outcomes.keys().any(is_unaware)
    }
}

impl Showtime {
    /// When it was last cancelled, postponed, moved or brought back. Rules 10 did not store that, so it is estimated.
    pub fn schedule_changed_at_ms(&self) -> Option<u64> {
        let refunds_began_ms = self.refunding.as_ref().map_or(u64::MAX, |refunding| refunding.since_ms);
        let called_off_ms = self.is_called_off().then_some(self.changed_at_ms.min(refunds_began_ms));
        self.rescheduled_at_ms.or(called_off_ms).or(self.moved.map(|moved| moved.at_ms))
    }
}

impl State {
    fn outcome_of_refund(&self, showtime: &Showtime, order: &Order, refund: &Refund) -> Outcome {
        let went_to_gift = |kind: PostingKind| {
            self.postings_of(order.id).any(|(_, one)| one.kind == kind && one.by_method(Method::Gift) < 0)
        };
        let has_money = order.refund_parts(refund.id).any(|part| self.refund_money_amount(order.id, part) > 0);
        if showtime.refunding.as_ref().is_some_and(|all| all.since_ms <= refund.requested_at_ms) {
            Outcome::Automatic
        } else if order.donation_of(refund).is_some() {
            Outcome::Donated
        } else if (went_to_gift(PostingKind::Credited(order.id, refund.id)) && !has_money)
            || went_to_gift(PostingKind::Payout(order.id, refund.id))
        {
            Outcome::Credit
        } else {
            Outcome::Refunded
        }
    }

    /// `None` for a ticket that the buyer did not have at `since_ms`.
    fn outcome(&self, showtime: &Showtime, order: &Order, ticket: &Ticket, since_ms: u64) -> Option<Outcome> {
        if order.issued_at_ms(ticket) > since_ms {
            return None;
        } else if ticket.is_paid_for() {
            return Some(Outcome::Undecided);
        } else if let Some(exchange) = order.exchanges().iter().find(|one| one.tickets.contains(&ticket.id)) {
            return (exchange.at_ms >= since_ms).then_some(Outcome::Exchanged);
        }
        let refund = order.refunds.iter().find(|refund| refund.tickets.contains(&ticket.id))?;
        (refund.requested_at_ms >= since_ms).then(|| self.outcome_of_refund(showtime, order, refund))
    }

    /// What has become of the tickets that an order had when the showtime's schedule last changed.
    pub fn outcomes(&self, showtime: &Showtime, order: &Order) -> BTreeMap<Outcome, u32> {
        let mut counts = BTreeMap::new();
        let Some(since_ms) = showtime.schedule_changed_at_ms() else { return counts };
        let tickets = order.tickets_at(showtime.id);
        for outcome in tickets.filter_map(|ticket| self.outcome(showtime, order, ticket, since_ms)) {
            *counts.entry(outcome).or_default() += 1;
        }
        counts
    }

    /// When the places of any order or reservation for the showtime last changed.
    pub fn places_changed_at_ms(&self, showtime: ShowtimeId) -> Option<u64> {
        self.calls_at(showtime).filter_map(|(_, call)| Some(call.places.as_ref()?.at_ms)).max()
    }

    /// Empty if neither the showtime's schedule nor anybody's places have changed.
    pub fn call_list<'a>(&'a self, showtime: &Showtime) -> Vec<Callee<'a>> {
        let since_ms = showtime.schedule_changed_at_ms();
        let has_new_places =
            |party| self.calls.all.get(&(showtime.id, party)).is_some_and(|call| call.places.is_some());
        let callee = |party, buyer: &'a Buyer, customer: Option<CustomerId>, note: &'a str, places| Callee {
            showtime: showtime.id,
            party,
            order: None,
            buyer,
            customer: customer.and_then(|id| Some(self.customer(id)?.id)),
            note,
            places,
            outcomes: BTreeMap::new(),
            rung: self.calls.all.get(&(showtime.id, party)).and_then(|call| call.rung),
            new_places: Vec::new(),
        };
        let cancelled = self.calls_at(showtime.id).filter_map(|(party, call)| {
            let one = call.reservation.as_ref()?;
            Some(callee(party, &one.buyer, one.customer, &one.note, one.places))
        });
        // A reservation that has moved here keeps its first date, so the hold's age decides.
        let reserved = self.reservations_at(showtime.id, HoldId(0));
        let reserved = reserved.filter(|one| {
            let is_older = since_ms.is_some_and(|since_ms| time_of(one.hold.0) <= since_ms);
            showtime.is_called_off() || is_older || has_new_places(Party::Reservation(one.hold))
        });
        let reserved = reserved.filter_map(|one| {
            let (party, places) = (Party::Reservation(one.hold), &self.hold(one.hold)?.places);
            let new_places = places.units().map(|unit| unit.place).filter(|_| has_new_places(party)).collect();
            Some(Callee { new_places, ..callee(party, &one.buyer, *one.customer, &one.note, places.count()) })
        });
        let ordered = self.orders_of_showtime(showtime.id).filter_map(|order| {
            let (party, outcomes) = (Party::Order(order.id), self.outcomes(showtime, order));
            let valid = order.valid_tickets_at(showtime.id).filter(|_| has_new_places(party));
            let new_places: Vec<_> = valid.map(|ticket| ticket.place).collect();
            let places = Some((new_places.len() as u32).max(outcomes.values().sum())).filter(|places| *places > 0)?;
            let listed = callee(party, &order.buyer, *order.customer, &order.note, places);
            Some(Callee { order: Some(order), outcomes, new_places, ..listed })
        });
        cancelled.chain(reserved).chain(ordered).collect()
    }
}
