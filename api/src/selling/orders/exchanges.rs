//! The parts of an order's JSON about its exchanges.

use booking::State;
use booking::ids::{ExchangeId, TicketId};
use booking::selling::exchanges::Exchange;
use booking::selling::orders::Order;
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use super::payments::{PaymentJson, online_payment, provider_name};
use super::view::{ItemJson, item, state_name};
use crate::app::App;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::exchanges::AmountsJson;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Exchange)]
pub(super) struct ExchangeJson<'a> {
    #[schema(value_type = String)]
    id: ExchangeId,
    at: Time,
    /// The old tickets. There are none if tickets were only added.
    #[schema(value_type = Vec<String>)]
    tickets: &'a [TicketId],
    #[schema(value_type = Vec<String>)]
    new_tickets: Vec<TicketId>,
    #[serde(flatten)]
    amounts: AmountsJson,
}

impl<'a> ExchangeJson<'a> {
    pub(super) fn new(order: &Order, exchange: &'a Exchange) -> Self {
        Self {
            id: exchange.id,
            at: Time(exchange.at_ms),
            tickets: &exchange.tickets,
            new_tickets: exchange.new_tickets(order).map(|ticket| ticket.id).collect(),
            amounts: AmountsJson::new(exchange.amounts, order.total.currency),
        }
    }
}

/// The latest exchange, if its difference is paid through the provider and it has not been completed.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExchangePayment)]
pub(super) struct ExchangePaymentJson<'a> {
    #[schema(value_type = String)]
    id: ExchangeId,
    /// `pending`, `failed` or `cancelled`.
    state: &'static str,
    /// The old tickets, which are not affected yet.
    #[schema(value_type = Vec<String>)]
    tickets: &'a [TicketId],
    items: Vec<ItemJson<'a>>,
    payment: PaymentJson<'a>,
    /// Money that was captured although the exchange failed, and is being returned.
    #[serde(skip_serializing_if = "Option::is_none")]
    refunded: Option<MoneyJson>,
}

/// An [`ExchangePaymentJson`]. It borrows from the state, so it is serialized at once.
pub(super) fn payment(app: &App, state: &State, order: &Order) -> Option<serde_json::Value> {
    let paid = state.pending_exchange_order(order.id).or_else(|| state.exchange_orders_of(order.id).next())?;
    let is_latest =
        |first_ticket: u16| usize::from(first_ticket) == order.tickets.len() && paid.paid_order() == paid.id;
    let exchange_order =
        paid.exchange_order.as_ref().filter(|exchange_order| is_latest(exchange_order.exchange.first_ticket))?;
    let parts = || exchange_order.retyped.iter().chain(&paid.parts);
    let views: Vec<_> =
        parts().map(|part| ShowtimeView::for_places(state, part.showtime, &part.places)).collect::<Option<_>>()?;
    let json = ExchangePaymentJson {
        id: exchange_order.exchange.id,
        state: state_name(paid.state),
        tickets: &exchange_order.exchange.tickets,
        items: parts().zip(&views).map(|(part, view)| item(order, part, view)).collect(),
        payment: online_payment(paid, paid.online()?, provider_name(app, paid)),
        refunded: (!paid.refunds.is_empty()).then(|| MoneyJson::new(paid.refunded_amount(), paid.total.currency)),
    };
    serde_json::to_value(json).ok()
}
