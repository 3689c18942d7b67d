//! An *exchange order* is an order that only pays the difference of an exchange, so that deadlines, webhooks and
//! disputes work as for any payment through the provider. It has no buyer and is in no list.
//!
//! It owns the new places while the buyer pays. The command that learns of the capture hands them to the exchanged
//! order, which also gets all postings and refunds. The exchange order then remains as the record of the payment.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::completing::{self, NewParts};
use super::{Exchange, ExchangeQuote};
use crate::Added;
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, Pay};
use crate::finance::books::tenders::{DeskPayment, Method, Tender};
use crate::finance::money::Money;
use crate::finance::payments::{PaymentInput, reports};
use crate::ids::OrderId;
use crate::messages::{self, MessageKind};
use crate::selling::orders::draft::OrderDraft;
use crate::selling::orders::{
    BookingReference, Order, OrderPart, OrderState, OrderStep, add_step, change, editing, placing,
};
use crate::state::{Context, State};
use crate::store::digest;

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExchangeOrder {
    /// The exchanged order.
    pub order: OrderId,
    pub reference: BookingReference,
    pub exchange: Exchange,
    /// The new parts for places that the exchanged order already owns.
    pub retyped: Box<[OrderPart]>,
    /// Of the old tickets, when the exchange was priced.
    pub fingerprint: u128,
}

/// Changes if an old ticket is used, transferred, reissued, moved, returned or refunded.
fn fingerprint(order: &Order, exchange: &Exchange) -> u128 {
    let old = order.tickets.iter().filter(|ticket| exchange.tickets.contains(&ticket.id)).map(|ticket| {
        let plan = order.part_of(ticket).map(|part| part.places.plan);
        (ticket.state, ticket.generation, ticket.admission.is_some(), ticket.place, plan)
    });
    digest::hash(old.collect::<Vec<_>>())
}

impl ExchangeOrder {
    pub(crate) fn is_current(&self, state: &State) -> bool {
        state.order(self.order).is_some_and(|order| fingerprint(order, &self.exchange) == self.fingerprint)
    }
}

impl Order {
    /// The order that has the postings and refunds of this order's payment: itself, unless it is a completed exchange
    /// order.
    pub fn paid_order(&self) -> OrderId {
        self.exchange_order
            .as_ref()
            .filter(|_| self.state == OrderState::Paid)
            .map_or(self.id, |exchange_order| exchange_order.order)
    }
}

impl State {
    /// Looks up [`Order::paid_order`] for the id that the provider knows a payment by.
    pub fn paid_order(&self, id: OrderId) -> Option<&Arc<Order>> {
        self.order(self.order(id)?.paid_order())
    }

    pub fn pending_exchange_order(&self, order: OrderId) -> Option<&Arc<Order>> {
        self.order_in_memory(order)?;
        self.exchange_orders_of(order).find(|exchange_order| exchange_order.state == OrderState::Pending)
    }
}

/// The pending exchange order that a new exchange replaces.
pub(crate) fn replaceable(state: &State, order: OrderId) -> Result<Option<OrderId>, Rejection> {
    match state.pending_exchange_order(order) {
        Some(pending) if pending.lapses_at_ms().is_none() => Err(Conflict::OrderBeingPaid.into()),
        pending => Ok(pending.map(|pending| pending.id)),
    }
}

pub(crate) fn abandon(state: &mut State, cx: &mut Context, actor: Actor, id: OrderId) {
    reports::apply_input(state, cx, actor, id, PaymentInput::Abandoned, None);
}

pub(super) fn begin(state: &mut State, cx: &mut Context, quote: &ExchangeQuote, pay: &Pay) -> Result<(), Rejection> {
    let ExchangeQuote { order, exchange, .. } = quote;
    let (id, total) = (OrderId(exchange.id.0), Money { amount: exchange.amounts.difference(), ..order.total });
    let (organization, parts) = (order.organization, quote.held.clone().into());
    let draft = OrderDraft { id, organization, buyer: &order.buyer, total, parts };
    let payment = draft.payment(state, cx, pay, exchange.by)?;
    let exchange_order = ExchangeOrder {
        order: order.id,
        reference: order.booking_reference(),
        exchange: Exchange { exchange_order: Some(id), ..exchange.clone() },
        retyped: quote.retyped.clone().into(),
        fingerprint: fingerprint(order, exchange),
    };
    let (buyer, exchange_order) = (editing::anonymous_buyer(&order.buyer), Added(Some(exchange_order.into())));
    let new = Order { buyer, exchange_order, ..draft.into_order(cx, exchange.by, payment) };
    placing::store_new(state, cx, new);
    Ok(())
}

/// Completes the exchange of an exchange order whose payment has been captured. `edit` records that capture.
pub(crate) fn complete(state: &mut State, cx: &mut Context, paid: &Order, edit: impl FnOnce(&mut Order, u64)) {
    let Some(exchange_order) = paid.exchange_order.as_deref() else { return };
    let Some(order) = state.order(exchange_order.order).cloned() else { return };
    debug_assert!(
        exchange_order.is_current(state),
        "the command that changes an old ticket also fails the exchange order"
    );
    change(state, cx, paid.id, |paid, now_ms| {
        (paid.state, paid.parts) = (OrderState::Paid, Box::default());
        edit(paid, now_ms);
    });
    let tenders = [&*Tender::only(Method::Online, paid.due().amount), paid.gifts()].concat().into();
    let exchange = Exchange { paid: DeskPayment { tenders, rounding: 0 }, ..exchange_order.exchange.clone() };
    completing::complete(
        state,
        cx,
        &order,
        &exchange,
        NewParts { retyped: &exchange_order.retyped, held: &paid.parts, issued: &[] },
        None,
    );
}

/// Tells the buyer that the old tickets stay.
pub(crate) fn report_failure(state: &mut State, cx: &mut Context, order: OrderId) {
    change(state, cx, order, |order, now_ms| add_step(order, now_ms, Actor::Node, OrderStep::ExchangeFailed));
    messages::orders::notify_buyer(state, cx, order, MessageKind::ExchangeFailed(order));
}

/// Fails the exchange orders whose old tickets the command has changed. It runs after every command, so no rule can
/// forget it.
pub(crate) fn fail_outdated(state: &mut State, cx: &mut Context) {
    let changed = cx.changes.iter().filter_map(|one| if let Change::OrderChanged(id) = one { Some(*id) } else { None });
    let pending = changed.filter_map(|id| state.pending_exchange_order(id));
    let outdated = pending
        .filter(|order| order.exchange_order.as_ref().is_some_and(|exchange_order| !exchange_order.is_current(state)));
    for id in outdated.map(|order| order.id).collect::<Vec<_>>() {
        reports::apply_input(state, cx, Actor::Node, id, PaymentInput::Outdated, None);
    }
}
