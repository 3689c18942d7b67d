//! Exchanges: some tickets of an order become void and new ones are added to the same order, in one command. Staff can
//! also add tickets without taking any back.
//!
//! - `mod`: the record of an exchange
//! - `rule`: what buyers may do themselves
//! - `quote`: checking a request
//! - `old_tickets`, `pairing`: the tickets that are given up, and which new place replaces each
//! - `handover`, `pricing`: handing their terms on, and the difference
//! - `without_terms`: the same under rules 10
//! - `completing`: the command, and the step that swaps the tickets
//! - `exchange_order`: paying the difference through the provider
//! - `proposals`: places to suggest at another showtime

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::command::Actor;
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::DeskPayment;
use crate::finance::refunds::RefundTerms;
use crate::ids::{ExchangeId, OrderId, TicketId};
use crate::selling::orders::{Order, OrderPart, Ticket};

pub(crate) mod completing;
pub(crate) mod exchange_order;
mod handover;
mod old_tickets;
mod pairing;
mod pricing;
mod proposals;
mod quote;
mod rule;
mod without_terms;

pub use exchange_order::ExchangeOrder;
pub(crate) use old_tickets::OldTickets;
pub use proposals::{ExchangeSearch, ProposedPlaces};
pub use quote::ExchangeQuote;
pub use rule::{ExchangeRule, ExchangeTerms, LowerPrice};

/// In minor units, with all taxes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExchangeAmounts {
    /// What the old tickets cost. Fees per order are neither returned nor charged again.
    pub old_value: i64,
    pub new_value: i64,
    pub fee: i64,
    /// The part of a lower price that the organization keeps.
    pub kept: i64,
}

impl ExchangeAmounts {
    /// Positive if the buyer pays.
    pub const fn difference(&self) -> i64 {
        self.new_value + self.fee + self.kept - self.old_value
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Exchange {
    pub id: ExchangeId,
    pub at_ms: u64,
    pub by: Actor,
    pub is_at_desk: bool,
    /// Whether it is one of the number that the event's rule allows.
    pub counts_for_rule: bool,
    /// The old tickets.
    pub tickets: Box<[TicketId]>,
    /// The indexes of the new parts in the order.
    pub parts: Range<u16>,
    /// The position of the first new ticket in the order.
    pub first_ticket: u16,
    /// For each new ticket, the old one whose terms, holder, answers and wallet passes it takes over.
    pub replaces: Box<[Option<TicketId>]>,
    pub amounts: ExchangeAmounts,
    /// The tenders that paid the difference.
    pub paid: DeskPayment,
    pub exchange_order: Option<OrderId>,
    /// The strictest terms of the old tickets, which also bind the new ones. `None` if one was not refundable.
    pub refund_terms: Option<RefundTerms>,
}

impl Exchange {
    pub fn new_tickets<'a>(&self, order: &'a Order) -> impl Iterator<Item = &'a Ticket> + use<'a> {
        order.tickets.iter().skip(self.first_ticket.into()).take(self.replaces.len())
    }
}

impl Order {
    /// Oldest first.
    pub fn exchanges(&self) -> &[Exchange] {
        self.exchanges.as_deref().unwrap_or_default()
    }

    pub fn exchange_behind(&self, posting: PostingKind) -> Option<&Exchange> {
        if let PostingKind::Exchange(_, nth) = posting { self.exchanges().get(usize::from(nth)) } else { None }
    }

    /// The parts that the order was placed with.
    pub fn first_parts(&self) -> &[OrderPart] {
        self.exchanges().first().and_then(|first| self.parts.get(..first.parts.start.into())).unwrap_or(&self.parts)
    }

    /// The total that the order was placed with, in minor units.
    pub fn first_total(&self) -> i64 {
        self.total.amount - self.exchanges().iter().map(|exchange| exchange.paid.amount()).sum::<i64>()
    }

    pub fn was_exchanged(&self, ticket: &Ticket) -> bool {
        !ticket.is_valid() && self.exchanges().iter().any(|exchange| exchange.tickets.contains(&ticket.id))
    }

    /// The exchange that issued a ticket.
    pub fn exchange_of(&self, ticket: &Ticket) -> Option<&Exchange> {
        self.exchanges().iter().find(|exchange| exchange.parts.contains(&ticket.part))
    }

    pub fn issued_at_ms(&self, ticket: &Ticket) -> u64 {
        self.exchange_of(ticket).map_or(self.placed_at_ms, |exchange| exchange.at_ms)
    }

    /// The ticket that this one was exchanged for.
    pub fn replacement(&self, id: TicketId) -> Option<&Ticket> {
        self.exchanges().iter().find_map(|exchange| {
            exchange.new_tickets(self).nth(exchange.replaces.iter().position(|old| *old == Some(id))?)
        })
    }

    /// A ticket, and then those that it was exchanged from, newest first.
    pub fn with_predecessors(&self, id: TicketId) -> impl Iterator<Item = &Ticket> {
        std::iter::successors(self.ticket(id), |ticket| {
            let exchange = self.exchange_of(ticket)?;
            let nth = exchange.new_tickets(self).position(|new| new.id == ticket.id)?;
            self.ticket((*exchange.replaces.get(nth)?)?)
        })
    }

    /// The ticket itself, or the last in its chain of exchanges.
    pub fn current_ticket(&self, id: TicketId) -> Option<&Ticket> {
        std::iter::successors(self.ticket(id), |ticket| self.replacement(ticket.id)).last()
    }
}
