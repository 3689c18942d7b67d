//! `POST /api/v1/orders/{order}/refunds`: refunds tickets and lines, or previews the amount.

use axum::extract::State as AxumState;
use booking::Added;
use booking::command::{LineQuantity, RefundOrder};
use booking::ids::{FundId, OrderId, OrganizationId, RefundId, TicketId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::unusual::{self, UnusualJson};
use crate::app::App;
use crate::finance::gift_vouchers;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::selling::orders::balance::ReturnedJson;
use crate::selling::orders::lines::RefundedLineJson;
use crate::selling::orders::view::{OrderJson, OrderViewer};
use crate::selling::orders::{authorize_change, respond_with_order};

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = LineToRefund)]
struct LineBody {
    line: u16,
    /// By default all that is left.
    quantity: Option<u32>,
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct RefundBody {
    /// IDs of the tickets; by default all valid ones, unless `lines` names any. With the last ticket for a showtime,
    /// the extras for it that have not been collected are refunded too.
    #[schema(value_type = Vec<String>)]
    tickets: Vec<TicketId>,
    /// Staff only. A donation or a gift voucher is refunded only if it is named, or if the order never had tickets.
    lines: Vec<LineBody>,
    /// A fund that gets the money instead of the buyer.
    #[schema(value_type = Option<String>)]
    donate_to: Option<FundId>,
    /// Whether the organization keeps the fees. Ignored for buyers, for whom the event's refund rule decides.
    keep_fees: bool,
    /// Refund to a gift voucher instead of in money: vouchers get back what they paid, and the rest becomes the
    /// customer's own credit.
    to_gift_voucher: bool,
    #[schema(value_type = String, max_length = 500)]
    reason: Box<str>,
}

fn command(app: &App, order: OrderId, organization: Option<OrganizationId>, body: RefundBody) -> RefundOrder {
    let RefundBody { tickets, keep_fees, reason, to_gift_voucher, lines, donate_to } = body;
    let lines: Box<[_]> = lines.iter().map(|one| LineQuantity { line: one.line, quantity: one.quantity }).collect();
    RefundOrder {
        id: app.mint(RefundId::mint),
        order,
        organization,
        tickets,
        keeps_fees: keep_fees,
        reason,
        gift: Added(to_gift_voucher.then(|| gift_vouchers::new_gift(app, None))),
        lines: Added((!lines.is_empty()).then_some(lines)),
        donate_to: Added(donate_to),
    }
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/refunds", tag = "Holds and orders", summary = "Refund tickets",
    description = "Releases the seats at once. The money follows, see `refunds` in the response. For staff with the \
        scope `sell`, and for buyers if the event allows it.", request_body = RefundBody,
    responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize_change(&app, &request, id).await?;
    let refund = command(&app, id, organization, request.json()?);
    unusual::check_refund(&app, &refund).await?;
    let result = app.propose(&request, tenant, refund).await?;
    respond_with_order(&app, &request, &result, OrderViewer::from_organization(organization), |order| {
        ApiResponse::created(order)
    })
    .await
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RefundPreview)]
pub(crate) struct PreviewJson {
    /// With `donate_to`, what would be donated.
    amount: MoneyJson,
    returned: ReturnedJson,
    /// The lines that are in `amount`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lines: Vec<RefundedLineJson>,
    /// For staff. Such a refund needs a `reason`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unusual: Vec<UnusualJson>,
    /// For staff: what those who had returned these places were repaid when they were sold. They keep it.
    #[serde(skip_serializing_if = "Option::is_none")]
    repaid_to_sellers: Option<MoneyJson>,
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/refunds/preview", tag = "Holds and orders",
    summary = "Calculate a refund", description = "Changes nothing. Refused if the refund would be.",
    request_body = RefundBody, responses((status = 200, description = "The amount", body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, _) = authorize_change(&app, &request, id).await?;
    let refund = command(&app, id, organization, request.json()?);
    let now_ms = app.now_ms();
    let state = app.cluster.state();
    let currency = state.order(id).ok_or_else(|| Kind::NotFound.problem())?.total.currency;
    let to_problem = |rejection| Problem::rejected(&rejection, None);
    let split = state.preview_refund_split(&refund).map_err(to_problem)?;
    let (amount, lines) = state.preview_refund_lines(&refund).map_err(to_problem)?;
    let (amount, returned) = (MoneyJson::new(amount, currency), ReturnedJson::new(&split, currency));
    let unusual = UnusualJson::all(&state.unusual_in_refund(&refund, now_ms));
    let repaid = organization.map(|_| state.repaid_to_sellers(&refund)).filter(|amount| *amount > 0);
    let repaid_to_sellers = repaid.map(|amount| MoneyJson::new(amount, currency));
    let lines = RefundedLineJson::all(&lines, currency);
    Ok(ApiResponse::ok(&PreviewJson { amount, returned, lines, unusual, repaid_to_sellers })?.at_index(state.index()))
}
