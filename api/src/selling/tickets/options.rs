//! `GET /api/v1/orders/{order}/options`: whether each ticket can be exchanged, refunded or returned for resale now.

use axum::extract::State as AxumState;
use booking::finance::refunds::RefundTerms;
use booking::ids::{OrderId, TicketId};
use booking::selling::orders::{Order, Ticket};
use booking::{Rejection, State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::showtimes::choice::ChoiceJson;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::reasons;
use crate::http::response::ApiResponse;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::exchanges::rule::LowerPriceJson;
use crate::selling::orders;

/// For staff, `fee` and `lower_price` are what the event's rule would ask of the buyer.
#[derive(Serialize, ToSchema)]
#[schema(as = ExchangeOption)]
struct ExchangeJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
    fee: MoneyJson,
    any_event: bool,
    lower_price: LowerPriceJson,
}

#[derive(Serialize, ToSchema)]
#[schema(as = RefundOption)]
struct RefundJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
    keep_fees: bool,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ResaleOption)]
struct ResaleJson {
    /// The amount refunded if the place is resold.
    amount: MoneyJson,
}

/// Options that are not available are omitted.
#[derive(Serialize, ToSchema)]
#[schema(as = TicketOptions)]
struct TicketOptionsJson {
    #[schema(value_type = String)]
    id: TicketId,
    #[serde(skip_serializing_if = "Option::is_none")]
    exchange: Option<ExchangeJson>,
    /// The `reason` with which an exchange would be refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    exchange_refused: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    refund: Option<RefundJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    resale: Option<ResaleJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    choice: Option<ChoiceJson>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = OrderOptions)]
struct OptionsJson {
    /// The valid ones.
    tickets: Vec<TicketOptionsJson>,
}

fn reason(refusal: &Rejection) -> Option<String> {
    if let Rejection::Conflicting(why) = refusal {
        Some(reasons::code(why.name()))
    } else if let Rejection::Violating(why) = refusal {
        Some(reasons::code(why.name()))
    } else {
        None
    }
}

fn options(state: &State, order: &Order, ticket: &Ticket, by_staff: bool, now_ms: u64) -> TicketOptionsJson {
    let money = |amount| MoneyJson::new(amount, order.total.currency);
    let exchange = state.exchange_terms(order, ticket, by_staff, now_ms);
    let refund = if by_staff {
        Some(RefundTerms::UNLIMITED)
    } else {
        state.refund_terms(order, ticket, now_ms).filter(|terms| terms.is_open(now_ms) && ticket.admission.is_none())
    };
    TicketOptionsJson {
        id: ticket.id,
        exchange_refused: exchange.as_ref().err().and_then(reason),
        exchange: exchange.ok().map(|terms| ExchangeJson {
            until: terms.until_ms.map(Time),
            fee: money(terms.fee),
            any_event: terms.allows_any_event,
            lower_price: terms.lower_price.into(),
        }),
        refund: refund.map(|terms| RefundJson { until: terms.until_ms.map(Time), keep_fees: terms.keeps_fees }),
        resale: state.resale_amount(order, ticket, by_staff, now_ms).ok().map(|sum| ResaleJson { amount: money(sum) }),
        choice: state.showtime_of(order, ticket).ok().and_then(|one| one.open_choice(now_ms)).map(ChoiceJson::new),
    }
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/options", tag = "Holds and orders",
    summary = "Ask what can be done with an order's tickets",
    responses((status = 200, description = "What the caller may do now", body = OptionsJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let (order, _, index) = orders::find(&app, &request.caller, |state| state.order(id).cloned())?;
    let (by_staff, now_ms) = (request.caller.can_sell(order.organization), app.now_ms());
    let valid = order.tickets.iter().filter(|ticket| ticket.is_valid());
    let tickets = valid.map(|ticket| options(&app.cluster.state(), &order, ticket, by_staff, now_ms)).collect();
    Ok(ApiResponse::ok(&OptionsJson { tickets })?.at_index(index).with_body_etag())
}
