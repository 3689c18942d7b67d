//! `POST /api/v1/orders/{order}/refunds`: refunds tickets, or previews the amount.

use axum::extract::State as AxumState;
use booking::Added;
use booking::command::RefundOrder;
use booking::ids::{OrderId, OrganizationId, RefundId, TicketId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::finance::gift_vouchers;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::selling::orders::balance::ReturnedJson;
use crate::selling::orders::view::{OrderJson, OrderViewer};
use crate::selling::orders::{authorize_change, respond_with_order};

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct RefundBody {
    /// IDs of the tickets; by default all valid ones.
    #[schema(value_type = Vec<String>)]
    tickets: Vec<TicketId>,
    /// Whether the organization keeps the fees. Ignored for buyers, for whom the event's refund rule decides.
    keep_fees: bool,
    /// Refund to a gift voucher instead of in money: vouchers get back what they paid, and the rest becomes the
    /// customer's own credit.
    to_gift_voucher: bool,
    #[schema(value_type = String, max_length = 500)]
    reason: Box<str>,
}

fn command(app: &App, order: OrderId, organization: Option<OrganizationId>, body: RefundBody) -> RefundOrder {
    let RefundBody { tickets, keep_fees, reason, to_gift_voucher } = body;
    RefundOrder {
        id: app.mint(RefundId::mint),
        order,
        organization,
        tickets,
        keeps_fees: keep_fees,
        reason,
        gift: Added(to_gift_voucher.then(|| gift_vouchers::new_gift(app, None))),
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
    let result = app.propose(&request, tenant, refund).await?;
    respond_with_order(&app, &request, &result, OrderViewer::from_organization(organization), |order| {
        ApiResponse::created(order)
    })
    .await
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RefundPreview)]
pub(crate) struct PreviewJson {
    amount: MoneyJson,
    returned: ReturnedJson,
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
    let state = app.cluster.state();
    let currency = state.order(id).ok_or_else(|| Kind::NotFound.problem())?.total.currency;
    let split = state.preview_refund_split(&refund).map_err(|rejection| Problem::rejected(&rejection, None))?;
    let (amount, returned) = (MoneyJson::new(split.total(), currency), ReturnedJson::new(&split, currency));
    Ok(ApiResponse::ok(&PreviewJson { amount, returned })?.at_index(state.index()))
}
