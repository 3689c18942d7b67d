//! `POST /api/v1/orders/{order}/refunds`: refunds tickets; and a preview of the amount.

use axum::extract::State as Shared;
use booking::Added;
use booking::command::RefundOrder;
use booking::ids::{OrderId, OrganizationId, RefundId, TicketId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::{For, OrderJson};
use super::{acting, changed};
use crate::action::Action;
use crate::app::App;
use crate::books::gifts;
use crate::money::MoneyJson;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct RefundBody {
    /// IDs of the tickets; by default all valid ones.
    #[schema(value_type = Vec<String>)]
    tickets: Vec<TicketId>,
    /// Whether the organization keeps the fees. For buyers, the event decides.
    keep_fees: bool,
    /// Refund to a gift voucher instead of money: the one that paid, or a new one.
    to_gift_voucher: bool,
    #[schema(value_type = String, max_length = 500)]
    reason: Box<str>,
}

fn command(app: &App, order: OrderId, organization: Option<OrganizationId>, body: RefundBody) -> RefundOrder {
    let RefundBody { tickets, keep_fees, reason, to_gift_voucher: _ } = body;
    RefundOrder {
        id: app.mint(RefundId::mint),
        order,
        organization,
        tickets,
        keeps_fees: keep_fees,
        reason,
        gift: Added(None),
    }
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/refunds", tag = "Holds and orders", summary = "Refund tickets",
    description = "Releases the seats at once. The money follows, see `refunds` in the response. For staff with the \
        scope `sell`, and for buyers if the event allows it.", request_body = RefundBody,
    responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, Id(id): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let (organization, lane) = acting(&app, &action, id).await?;
    let body: RefundBody = action.json()?;
    let gift = body.to_gift_voucher.then(|| gifts::new(&app, None));
    let refund = RefundOrder { gift: Added(gift), ..command(&app, id, organization, body) };
    let answer = app.propose(&action, lane, refund).await?;
    changed(&app, &action, &answer, For::acting(organization), |order| Reply::created(order)).await
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RefundPreview)]
pub(crate) struct PreviewJson {
    amount: MoneyJson,
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/refunds/preview", tag = "Holds and orders",
    summary = "Calculate a refund", description = "Changes nothing. Refused if the refund would be.",
    request_body = RefundBody, responses((status = 200, description = "The amount", body = PreviewJson)))]
pub(crate) async fn preview(Shared(app): Shared<App>, Id(id): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let (organization, _) = acting(&app, &action, id).await?;
    let refund = command(&app, id, organization, action.json()?);
    let state = app.cluster.state();
    let currency = state.order(id).ok_or_else(|| Kind::NotFound.problem())?.total.currency;
    let amount = state.refund_worth(&refund).map_err(|rejection| Problem::rejected(&rejection, None))?;
    Ok(Reply::ok(&PreviewJson { amount: MoneyJson::new(amount, currency) })?.at(state.index()))
}
