//! `/api/v1/disputes`: payments that cardholders have asked their banks to take back.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::WriteOffChargeback;
use booking::finance::merchants::disputes::{Dispute, DisputeState};
use booking::ids::OrderId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{Page, Sort, SortParam, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::orders::respond_with_order;
use crate::selling::orders::view::{OrderJson, OrderViewer};

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Dispute)]
pub(crate) struct DisputeJson {
    /// Stripe's ID of the dispute.
    reference: String,
    /// `needs_response`, `under_review`, `won`, `lost`, or `closed` (without a chargeback).
    state: &'static str,
    amount: MoneyJson,
    /// Stripe's code for the reason, such as `fraudulent`. With `dashboard_refund` it is no dispute, but a refund that
    /// staff made in Stripe's Dashboard: `lost`, or `won` if it has failed.
    reason: String,
    opened_at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    respond_by: Option<Time>,
}

impl DisputeJson {
    pub(crate) fn from_dispute(dispute: &Dispute) -> Self {
        Self {
            reference: dispute.reference.to_string(),
            state: match dispute.state {
                DisputeState::NeedsResponse => "needs_response",
                DisputeState::UnderReview => "under_review",
                DisputeState::Closed => "closed",
                DisputeState::Lost => "lost",
                DisputeState::Won => "won",
            },
            amount: dispute.amount.into(),
            reason: dispute.reason.to_string(),
            opened_at: Time(dispute.opened_at_ms),
            respond_by: dispute.respond_by_ms.map(Time),
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DisputedOrder)]
struct DisputedJson {
    #[schema(value_type = String)]
    order: OrderId,
    disputes: Vec<DisputeJson>,
    /// What has gone back both by a chargeback and in another way.
    #[serde(skip_serializing_if = "Option::is_none")]
    repaid_twice: Option<MoneyJson>,
}

/// Whether the buyer has kept something for a payment that was taken back: tickets or extras that can still be used, a
/// membership, a gift voucher, or a second repayment.
fn has_chargeback_to_do(state: &State, id: OrderId) -> bool {
    let Some(order) = state.paid_order(id).filter(|order| state.owed_chargeback(order) > 0) else { return false };
    let valid = order.tickets.iter().filter(|ticket| ticket.is_valid());
    let mut showtimes = valid.filter_map(|ticket| state.showtime_of(order, ticket).ok());
    let has_tickets = showtimes.any(|showtime| showtime.details.starts_at_ms > state.now_ms());
    let is_ahead = |id| state.showtime(id).is_some_and(|showtime| showtime.details.starts_at_ms > state.now_ms());
    let extras = order.extras().filter(|(_, _, extra)| extra.collected.is_none() && is_ahead(extra.showtime));
    let mut lines = extras.map(|(nth, ..)| nth).chain(order.memberships().map(|(nth, _)| nth));
    let has_lines = lines.any(|nth| order.left_of_line(nth) > 0);
    let bought = order.gift_purchase().map(|purchase| state.current_gift(purchase.gift.id));
    let (has_voucher, balance) =
        (bought.is_some_and(|gift| state.gift(gift).is_some_and(|gift| gift.balance > 0)), state.balance(order));
    // Until it is refunded here too, the books have it as a loss, and its VAT has not been taken back.
    let was_refunded = state.disputes_of_order(order).any(Dispute::is_dashboard_refund);
    !balance.is_written_off && (has_tickets || has_lines || has_voucher || was_refunded || balance.repaid_twice() > 0)
}

fn repaid_twice(state: &State, id: OrderId) -> Option<MoneyJson> {
    let order = state.paid_order(id)?;
    let amount = state.balance(order).repaid_twice();
    (amount > 0).then(|| MoneyJson::new(amount, order.total.currency))
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/disputes", tag = "Holds and orders", summary = "List orders with disputes",
    params(SortParam,
        ("state" = Option<String>, Query, description = "`open`: with an undecided dispute. `to_do`: also those with a \
            chargeback that is not written off, and with a `dashboard_refund`, `repaid_twice`, valid tickets or extras for a later showtime, a \
            membership, or a gift voucher that can be spent")),
    responses((status = 200, description = "A page of orders", body = Page<DisputedJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { state: wanted_state, sort }) = request.list()?;
    let limit = query.limit()?;
    let only_open = match wanted_state.as_deref() {
        None => false,
        Some("open" | "to_do") => true,
        Some(_) => return Err(Problem::malformed("query", "state", "expected open or to_do")),
    };
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let orders: Vec<_> = state.disputed_orders(organization, OrderId(0)).collect();
    let orders = query.sorted(sort, orders.into_iter(), |(order, _)| *order)?;
    let with_lost = wanted_state.as_deref() == Some("to_do");
    let orders = orders.filter(|(order, all)| {
        !only_open
            || all.iter().any(|dispute| dispute.state.is_open())
            || (with_lost && has_chargeback_to_do(&state, *order))
    });
    let view = |(order, all): (_, &[Dispute])| DisputedJson {
        order: state.paid_order(order).map_or(order, |paid| paid.id),
        repaid_twice: repaid_twice(&state, order),
        disputes: all.iter().map(DisputeJson::from_dispute).collect(),
    };
    Ok(state.ok(&page(orders, limit, |(order, _)| *order, view))?.with_body_etag())
}

async fn set_written_off(
    app: &App,
    request: &WriteRequest,
    order: OrderId,
    is_written_off: bool,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let result = app.propose(request, organization, WriteOffChargeback { organization, order, is_written_off }).await?;
    respond_with_order(app, request, &result, OrderViewer::Staff, |order| ApiResponse::ok(order)).await
}

#[utoipa::path(put, path = "/api/v1/orders/{order}/write-off", tag = "Holds and orders", summary = "Write off what the buyer owes",
    description = "The rest of an invoice lowers the takings and their VAT; a refund or a later transfer reverses that. \
        A chargeback leaves the list `to_do`, and no more credit is taken back for it. The books already count it as a \
        loss, and later refunds are still set off against it.",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn write_off(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    set_written_off(&app, &request, id, true).await
}

#[utoipa::path(delete, path = "/api/v1/orders/{order}/write-off", tag = "Holds and orders", summary = "Undo a write-off",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn undo_write_off(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    set_written_off(&app, &request, id, false).await
}
