//! Invariants of exchanges and resale: a buyer has the old tickets or the new ones, the amounts add up, no payment
//! gives back more than it took, and no seller waits for a seat that has been sold.

use crate::catalogue::prices::places::Line;
use crate::finance::payments::OnlinePayment;
use crate::ids::RefundId;
use crate::selling::exchanges::{Exchange, ExchangeOrder};
use crate::selling::inventory::PlaceState;
use crate::selling::orders::{Order, OrderState, Ticket, TicketPlace};
use crate::state::State;

fn adds_up(order: &Order, exchange: &Exchange) -> bool {
    let price = |ticket: &Ticket| ticket.line(order).map_or(0, Line::unit_total);
    let old: i64 = exchange.tickets.iter().filter_map(|id| order.ticket(*id)).map(price).sum();
    let new: i64 = order.tickets.iter().filter(|ticket| exchange.parts.contains(&ticket.part)).map(price).sum();
    let (amounts, returned) = (exchange.amounts, order.refund_total(RefundId(exchange.id.0)));
    (old, new) == (amounts.old_value, amounts.new_value)
        && exchange.new_tickets(order).next().is_some()
        && old + exchange.paid.amount() == new + amounts.fee + amounts.kept + returned
}

fn exchange_order_agrees(state: &State, paid: &Order, exchange_order: &ExchangeOrder) -> bool {
    let Some(order) = state.order(exchange_order.order) else { return false };
    let is_completed = order.exchanges().iter().any(|exchange| exchange.exchange_order == Some(paid.id));
    match paid.state {
        OrderState::Pending => {
            !is_completed
                && exchange_order.is_current(state)
                && usize::from(exchange_order.exchange.first_ticket) == order.tickets.len()
                && state.pending_exchange_order(order.id).is_some_and(|only| only.id == paid.id)
        }
        OrderState::Paid => is_completed && paid.parts.is_empty() && paid.received() == paid.due().amount,
        OrderState::Cancelled | OrderState::Failed => !is_completed && paid.received() == paid.refunded_amount(),
        OrderState::PartlyRefunded | OrderState::Refunded => false,
    }
}

fn is_overrefunded(state: &State, paid: &Order) -> bool {
    state.paid_order(paid.id).filter(|order| !order.exchanges().is_empty()).is_some_and(|order| {
        let refunds = order.refunds.iter().filter(|refund| order.refunded_payment(refund) == Some(paid.id));
        let refunded: i64 = refunds.map(|refund| state.refund_money_amount(order.id, refund)).sum();
        refunded > paid.online().map_or(0, OnlinePayment::captured)
    })
}

fn waits_in_vain(state: &State, order: &Order, ticket: &Ticket) -> bool {
    let (Some(resale), TicketPlace::Seat(seat)) = (ticket.resale.as_ref(), ticket.place) else { return false };
    let open = order.part_of(ticket).filter(|part| !state.have_returns_lapsed(part.showtime));
    let cell = open.and_then(|part| Some(state.inventory(part.showtime)?.seat(seat)?.state()));
    cell == Some(PlaceState::Sold) || (resale.is_wanted_back && cell == Some(PlaceState::Free))
}

pub(super) fn fault(state: &State, order: &Order) -> Option<&'static str> {
    if !order.exchanges().iter().all(|exchange| adds_up(order, exchange)) {
        Some("an exchange does not add up")
    } else if order
        .exchange_order
        .as_ref()
        .is_some_and(|exchange_order| !exchange_order_agrees(state, order, exchange_order))
    {
        Some("the exchange order does not agree with the exchanged order")
    } else if is_overrefunded(state, order) {
        Some("the provider refunds more than it captured")
    } else {
        let is_stuck = order.tickets.iter().any(|ticket| waits_in_vain(state, order, ticket));
        is_stuck.then_some("a returned ticket should have been repaid or given back")
    }
}
