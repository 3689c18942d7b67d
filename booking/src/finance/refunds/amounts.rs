//! What a refund returns: the amounts in its tickets' price lines, the order's charges that go back with them, and its
//! order lines.

use std::collections::BTreeSet;

use super::charges::{OrderCharge, Returned};
use super::lines::{self, LineRefund};
use super::{NewRefund, Refund};
use crate::ids::TicketId;
use crate::selling::orders::{Order, Ticket};
use crate::state::State;
use crate::{Added, rules_version};

pub(super) fn are_last(order: &Order, tickets: &[Ticket]) -> bool {
    !tickets.is_empty() && order.tickets.iter().filter(|ticket| ticket.is_paid_for()).count() == tickets.len()
}

/// What becomes of the fees of refunded tickets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fees {
    Returned,
    /// For the preview of a cancellation, whose showtimes are not called off yet.
    ReturnedAsCalledOff,
    Kept,
    /// The event's rule keeps them, but not for a showtime that is called off.
    KeptByRule,
}

impl Fees {
    pub(crate) const fn kept_if(are_kept: bool) -> Self {
        if are_kept { Self::Kept } else { Self::Returned }
    }

    const fn are_kept(self) -> bool {
        matches!(self, Self::Kept | Self::KeptByRule)
    }
}

/// What a refund returns beside its tickets, if that has to be stored.
fn returned(state: &State, order: &Order, tickets: &[Ticket], fees: Fees) -> Option<Returned> {
    if fees == Fees::Kept || !state.follows(rules_version::CALLED_OFF_CHARGES) {
        return None;
    } else if !fees.are_kept() && are_last(order, tickets) {
        let is_stored = order.lines.is_some() || order.refunds.iter().any(|refund| refund.returned.is_some());
        return is_stored.then(|| Returned { charges: order.remaining_charges(), ..Returned::default() });
    }
    let is_called_off = |ticket: &&Ticket| {
        fees == Fees::ReturnedAsCalledOff
            || state.showtime_of(order, ticket).is_ok_and(|showtime| {
                showtime.is_called_off() || showtime.date_changed_since(order.issued_at_ms(ticket), state.now_ms())
            })
    };
    let called_off: Box<[TicketId]> = tickets.iter().filter(is_called_off).map(|ticket| ticket.id).collect();
    let (mut charges, remaining) =
        ((!called_off.is_empty()).then(|| order.charges_for(&called_off))?, order.remaining_charges());
    // A lost refund may have returned all of them, if it was the last and an earlier one cannot be found.
    charges.retain(|charge, amount| {
        *amount = remaining.get(charge).map_or(0, |left| *left.min(amount));
        *amount != 0
    });
    let ticket_fees = if fees.are_kept() { called_off } else { Box::default() };
    Some(Returned { charges, ticket_fees }).filter(|returned| *returned != Returned::default())
}

/// The amount to refund for some tickets and the extras that go with them, in minor units.
pub(crate) fn refund_amount(state: &State, order: &Order, tickets: &[Ticket], fees: Fees) -> i64 {
    amount_with_lines(state, order, tickets, fees, &lines::with_tickets(state, order, tickets, fees))
}

pub(crate) fn amount_with_lines(
    state: &State,
    order: &Order,
    tickets: &[Ticket],
    fees: Fees,
    lines: &[LineRefund],
) -> i64 {
    let mut returned = returned(state, order, tickets, fees).unwrap_or_default();
    if !fees.are_kept() && are_last(order, tickets) {
        returned.charges = order.remaining_charges();
    }
    amount_with(state, order, tickets, fees, &returned, lines)
}

pub(super) fn price_without_fees(state: &State, order: &Order, ticket: &Ticket) -> Option<i64> {
    let (part, line) = order.part_of(ticket).zip(ticket.line(order))?;
    Some(state.prices_of(part.showtime, part.places.prices)?.without_fees(line.price - line.discount))
}

fn amount_with(
    state: &State,
    order: &Order,
    tickets: &[Ticket],
    fees: Fees,
    returned: &Returned,
    lines: &[LineRefund],
) -> i64 {
    let Returned { charges, ticket_fees } = returned;
    let ticket_fees: BTreeSet<_> = ticket_fees.iter().collect();
    let mut sum: i64 = lines.iter().map(|line| line.amount).sum();
    for ticket in tickets {
        let Some((part, line)) = order.parts.get(usize::from(ticket.part)).zip(ticket.line(order)) else { continue };
        let keeps_fees = fees.are_kept() && !ticket_fees.contains(&ticket.id);
        let each = if keeps_fees { price_without_fees(state, order, ticket).unwrap_or(0) } else { line.unit_total() };
        sum = sum.saturating_add(if part.places.complimentary { 0 } else { each });
    }
    sum += charges.values().sum::<i64>();
    // Never refund more than remains of the payment, however the parts were rounded.
    sum.min(order.received() - order.refunded_amount())
}

/// The record of a refund, before its money is sent on its way.
pub(crate) fn new_record(state: &State, order: &Order, tickets: &[Ticket], new: NewRefund<'_>) -> Refund {
    let lines = new.lines.map_or_else(|| lines::with_tickets(state, order, tickets, new.fees), <[_]>::to_vec);
    let amount = amount_with_lines(state, order, tickets, new.fees, &lines);
    Refund {
        lines: Added((order.lines.is_some() && !lines.is_empty()).then(|| lines.into())),
        tickets: tickets.iter().map(|ticket| ticket.id).collect(),
        keeps_fees: new.fees.are_kept(),
        reason: new.reason.into(),
        returned: Added(returned(state, order, tickets, new.fees).map(Box::new)),
        ..Refund::new(new.id, amount, state.now_ms())
    }
}

/// The record of a refund whose amount was fixed when the order was in another state. `None` unless the tickets come to
/// that amount, together with `returned` or else with all remaining charges.
pub(crate) fn with_amount(
    state: &State,
    order: &Order,
    tickets: &[Ticket],
    new: NewRefund<'_>,
    returned: Option<Returned>,
    amount: i64,
) -> Option<Refund> {
    let usual = new_record(state, order, tickets, new);
    if usual.amount == amount {
        return Some(usual);
    } else if !new.fees.are_kept() && are_last(order, tickets) {
        // No later refund could return the rest.
        return None;
    }
    let remaining = order.remaining_charges();
    let is_possible = |(charge, part): (&OrderCharge, &i64)| {
        if let (OrderCharge::EndedSaving(nth), ..0) = (*charge, *part) {
            let is_new = order.charges().all(|(other, _)| other != *charge);
            return is_new && usize::from(nth) < order.tickets.len() && *part >= -usual.amount;
        }
        remaining.get(charge).is_some_and(|left| (1..=*left).contains(part))
    };
    let fits = |returned: &Returned| {
        returned.charges.iter().all(is_possible)
            && returned.ticket_fees.iter().all(|id| new.fees.are_kept() && usual.tickets.contains(id))
            && amount_with(state, order, tickets, new.fees, returned, usual.lines.as_deref().unwrap_or_default())
                == amount
    };
    let all = Returned { charges: remaining.clone(), ..Returned::default() };
    let returned = [returned.unwrap_or_default(), all].into_iter().find(fits)?;
    let returned = Added(Some(returned).filter(|some| *some != Returned::default()).map(Box::new));
    Some(Refund { amount, returned, ..usual })
}
