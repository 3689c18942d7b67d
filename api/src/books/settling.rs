//! Debts that are settled at the desk: refunds to pay out, and orders on invoice.

use axum::extract::State as Shared;
use booking::State;
use booking::command::{PayInvoice, PayOut};
use booking::ids::{OrderId, OrganizationId, RefundId};
use booking::money::Currency;
use serde::Deserialize;
use utoipa::ToSchema;

use super::tenders::{TenderBody, tendering};
use super::{gifts, lister};
use crate::action::Action;
use crate::app::App;
use crate::lists::{Page, page};
use crate::orders::changed;
use crate::orders::view::{For, OrderJson, houses, view};
use crate::problem::{Kind, Problem};
use crate::reading::{Id, Reading};
use crate::reply::Reply;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PayoutBody {
    #[schema(value_type = String)]
    refund: RefundId,
    tenders: Vec<TenderBody>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InvoicePaymentBody {
    tenders: Vec<TenderBody>,
}

/// The caller's organization, and the currency of its order.
async fn find(app: &App, action: &Action, id: OrderId) -> Result<(OrganizationId, Currency), Problem> {
    let organization = action.caller.authorized()?.organization;
    let currency =
        |state: &State| state.order(id).filter(|of| of.organization == organization).map(|of| of.total.currency);
    Ok((organization, app.must_find(currency).await?))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/payouts", tag = "Desk and books", summary = "Pay out a refund",
    description = "For a refund with `to_pay_out`. `gift` without a code issues a new voucher; `invoice` reduces what is unpaid.",
    request_body = PayoutBody, responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn pay_out(
    Shared(app): Shared<App>,
    Id(order): Id<OrderId>,
    action: Action,
) -> Result<Reply, Problem> {
    let (organization, currency) = find(&app, &action, order).await?;
    let PayoutBody { refund, tenders } = action.json()?;
    let (tendering, gift) = (tendering(tenders, Some(currency)), gifts::new(&app, None));
    let command = PayOut { organization, order, refund, tendering, gift };
    let answer = app.propose(&action, organization, command).await?;
    changed(&app, &action, &answer, For::Staff, |order| Reply::created(order)).await
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/payments", tag = "Desk and books",
    summary = "Take payment for an order on invoice", description = "Pays `unpaid`, in whole or in part.",
    request_body = InvoicePaymentBody, responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn pay(Shared(app): Shared<App>, Id(order): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let (organization, currency) = find(&app, &action, order).await?;
    let tendering = tendering(action.json::<InvoicePaymentBody>()?.tenders, Some(currency));
    let command = PayInvoice { organization, order, tendering };
    let answer = app.propose(&action, organization, command).await?;
    changed(&app, &action, &answer, For::Staff, |order| Reply::created(order)).await
}

/// A page of the orders that `ids` finds from one on; it is asked for so many.
pub(crate) async fn list(
    app: &App,
    reading: &Reading,
    ids: impl Fn(&State, OrganizationId, OrderId, usize) -> Vec<OrderId>,
) -> Result<Reply, Problem> {
    let (organization, query) = lister(app, reading, &[]).await?;
    let from = query.after::<OrderId>()?.map_or(OrderId(0), |after| OrderId(after.0.saturating_add(1)));
    let limit = query.limit()?;
    let (found, index) = {
        let state = app.cluster.state();
        let orders = ids(&state, organization, from, limit + 1).into_iter().filter_map(|id| state.order(id));
        let found = orders.map(|order| Some((order.clone(), houses(&state, order)?)));
        (found.collect::<Option<Vec<_>>>().ok_or_else(|| Kind::Internal.problem())?, state.index())
    };
    let page = page(found.iter(), limit, |(order, _)| order.id, |(order, houses)| view(app, order, houses, For::Staff));
    Ok(Reply::ok(&page)?.at(index).hashed())
}

#[utoipa::path(get, path = "/api/v1/payouts", tag = "Desk and books", summary = "List orders with refunds to pay out",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn payouts(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    list(&app, &reading, |state, of, from, most| state.orders_to_pay_out(of, from).take(most).collect()).await
}

#[utoipa::path(get, path = "/api/v1/unpaid-orders", tag = "Desk and books", summary = "List unpaid orders on invoice",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn unpaid(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    list(&app, &reading, |state, of, from, most| state.unpaid_orders(of, from).take(most).collect()).await
}
