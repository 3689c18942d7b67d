//! What an order has paid beside its tickets: fees per order, exchange fees, kept differences and ended savings. These
//! *charges* go back with the last ticket. A ticket whose showtime is called off takes its own share back at once.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::Refund;
use crate::catalogue::prices::calculation::split_discount;
use crate::catalogue::prices::places::Line;
use crate::ids::TicketId;
use crate::selling::orders::{Order, Ticket};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum OrderCharge {
    /// The fees per order of the part with this index.
    OrderFees(u16),
    /// Of the exchange with this index.
    ExchangeFee(u16),
    KeptDifference(u16),
    /// What the ticket with this index has saved through a subscription that was cancelled. The cancellation's refund
    /// charges it, by returning a negative amount.
    EndedSaving(u16),
}

impl OrderCharge {
    /// Whether a refund that lists it with this amount charges it, instead of returning it.
    pub(crate) const fn is_charged_with(self, amount: i64) -> bool {
        matches!(self, Self::EndedSaving(_)) && amount < 0
    }
}

/// What a refund returns beyond what follows from its tickets and `keeps_fees`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Returned {
    /// With taxes, in minor units.
    pub charges: BTreeMap<OrderCharge, i64>,
    /// The tickets whose fees go back, although the refund keeps those of the others.
    pub ticket_fees: Box<[TicketId]>,
}

impl Refund {
    /// What it keeps because the tickets that stay have lost their subscription's saving, in minor units.
    pub fn ended_saving(&self) -> i64 {
        let listed = self.returned.iter().flat_map(|returned| &returned.charges);
        listed.filter(|(charge, amount)| charge.is_charged_with(**amount)).map(|(_, amount)| -amount).sum()
    }
}

impl Order {
    pub(crate) fn charges(&self) -> impl Iterator<Item = (OrderCharge, i64)> {
        let fees =
            (0..).zip(&self.parts).map(|(nth, part)| (OrderCharge::OrderFees(nth), part.places.order_fees_total()));
        let exchanges = (0..).zip(self.exchanges()).flat_map(|(nth, one)| {
            [(OrderCharge::ExchangeFee(nth), one.amounts.fee), (OrderCharge::KeptDifference(nth), one.amounts.kept)]
        });
        let listed = self.refunds.iter().filter_map(|refund| refund.returned.as_ref()).flat_map(|one| &one.charges);
        let charged = listed.filter(|(charge, amount)| charge.is_charged_with(**amount));
        fees.chain(exchanges)
            .chain(charged.map(|(charge, amount)| (*charge, -amount)))
            .filter(|(_, amount)| *amount != 0)
    }

    /// How much of a charge the first `refunds` refunds have returned.
    pub(crate) fn returned_of(&self, charge: OrderCharge, refunds: usize) -> i64 {
        let listed = self.refunds.iter().take(refunds).filter_map(|one| one.returned.as_ref()?.charges.get(&charge));
        listed.filter(|amount| !charge.is_charged_with(**amount)).sum()
    }

    pub(super) fn remaining_charges(&self) -> BTreeMap<OrderCharge, i64> {
        let all =
            self.charges().map(|(charge, amount)| (charge, amount - self.returned_of(charge, self.refunds.len())));
        all.filter(|(_, amount)| *amount != 0).collect()
    }

    /// The shares of the charges that were paid for these tickets, and for those that they have replaced.
    pub(crate) fn charges_for(&self, tickets: &[TicketId]) -> BTreeMap<OrderCharge, i64> {
        let mut wanted: BTreeSet<TicketId> = tickets.iter().copied().collect();
        for exchange in self.exchanges().iter().rev() {
            for (new, old) in exchange.new_tickets(self).zip(&exchange.replaces) {
                wanted.extend(old.filter(|_| wanted.contains(&new.id)));
            }
        }
        let share = |(charge, amount)| {
            let (ids, mut weights): (Vec<_>, Vec<_>) = self.weights(charge).into_iter().unzip();
            if weights.iter().all(|weight| *weight == 0) {
                weights.fill(1);
            }
            let shares = ids.iter().zip(split_discount(amount, &weights)).filter(|(id, _)| wanted.contains(id));
            (charge, shares.map(|(_, share)| share).sum())
        };
        self.charges().map(share).filter(|(_, amount)| *amount != 0).collect()
    }

    /// The tickets that a charge was paid for. Fees go by their price, and a kept difference by how much each has lost.
    fn weights(&self, charge: OrderCharge) -> Vec<(TicketId, i64)> {
        let price = |ticket: &Ticket| (ticket.id, ticket.line(self).map_or(0, |line| line.price - line.discount));
        let total = |ticket: Option<&Ticket>| ticket.and_then(|ticket| ticket.line(self)).map_or(0, Line::unit_total);
        let pairs = |nth: u16| {
            self.exchanges().get(usize::from(nth)).into_iter().flat_map(|one| one.new_tickets(self).zip(&one.replaces))
        };
        match charge {
            OrderCharge::OrderFees(part) => self.tickets.iter().filter(|one| one.part == part).map(price).collect(),
            OrderCharge::EndedSaving(nth) => self.tickets.get(usize::from(nth)).map(price).into_iter().collect(),
            OrderCharge::ExchangeFee(nth) => pairs(nth).map(|(new, _)| price(new)).collect(),
            OrderCharge::KeptDifference(nth) => pairs(nth)
                .map(|(new, old)| (new.id, (total(old.and_then(|id| self.ticket(id))) - total(Some(new))).max(0)))
                .collect(),
        }
    }
}
