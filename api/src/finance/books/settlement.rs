//! Routes for debts that are settled at the box office: refunds to pay out, and orders on invoice.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{PayInvoice, PayOut};
use booking::finance::money::Currency;
use booking::ids::{OrderId, OrganizationId, RefundId};
use documents::showtime_view::order_showtimes;
use serde::Deserialize;
use utoipa::ToSchema;

use super::authorize_list;
use super::tenders::{TenderBody, check_role, tendering};
use crate::app::App;
use crate::finance::gift_vouchers;
use crate::finance::refunds::unusual;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::orders::respond_with_order;
use crate::selling::orders::view::{OrderJson, OrderViewer, view};

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PayoutBody {
    #[schema(value_type = String)]
    refund: RefundId,
    tenders: Vec<TenderBody>,
    /// Why it goes back in another way than it was paid. Only the pages must give one. Buyers do not see it.
    #[serde(default)]
    #[schema(max_length = 500)]
    reason: String,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InvoicePaymentBody {
    tenders: Vec<TenderBody>,
}

/// The caller's organization and the order's currency. Fails with 404 if the order belongs to another organization.
async fn find_order_currency(
    app: &App,
    request: &WriteRequest,
    id: OrderId,
) -> Result<(OrganizationId, Currency), Problem> {
    let organization = request.caller.authorized()?.organization;
    let currency = |state: &State| {
        state.order(id).filter(|order| order.organization == organization).map(|order| order.total.currency)
    };
    Ok((organization, app.must_find(currency).await?))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/payouts", tag = "Desk and books", summary = "Pay out a refund",
    description = "For a refund with `to_pay_out`. The tenders add up to its `amount` less `credited`, `deducted` and \
        `charged_back`. `gift` without a code issues a new voucher. Refused while a payment of the order is disputed.",
    request_body = PayoutBody, responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn pay_out(
    AxumState(app): AxumState<App>,
    Id(order): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, currency) = find_order_currency(&app, &request, order).await?;
    let PayoutBody { refund, tenders, reason } = request.json()?;
    let (tendering, gift) = (tendering(tenders, Some(currency)), gift_vouchers::new_gift(&app, None));
    check_role(&request.caller, tendering.tenders.iter().map(|tender| tender.method))?;
    let reason = unusual::payout_reason(&reason);
    let command = PayOut { organization, order, refund, payment: tendering, gift, reason };
    unusual::check_payout(&app, &request, &command).await?;
    let result = app.propose(&request, organization, command).await?;
    respond_with_order(&app, &request, &result, OrderViewer::Staff, |order| ApiResponse::created(order)).await
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/payments", tag = "Desk and books",
    summary = "Take payment for an order on invoice",
    description = "Pays `unpaid`, in whole or in part. Without it, this repays a chargeback: `balance.owed_by_buyer`. \
        A `transfer` gets the reason `transfer-already-counted` if the order got a bank credit of that amount in the \
        last 14 days. If it really is another transfer, record it with `POST /api/v1/bank-credits`.",
    request_body = InvoicePaymentBody, responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn pay(
    AxumState(app): AxumState<App>,
    Id(order): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, currency) = find_order_currency(&app, &request, order).await?;
    let tendering = tendering(request.json::<InvoicePaymentBody>()?.tenders, Some(currency));
    check_role(&request.caller, tendering.tenders.iter().map(|tender| tender.method))?;
    let command = PayInvoice { organization, order, payment: tendering };
    let result = app.propose(&request, organization, command).await?;
    respond_with_order(&app, &request, &result, OrderViewer::Staff, |order| ApiResponse::created(order)).await
}

/// Responds with a page of orders. `ids` returns up to the given number of order ids, starting at the given id.
pub(crate) async fn list_orders(
    app: &App,
    request: &ReadRequest,
    ids: impl Fn(&State, OrganizationId, OrderId, usize) -> Vec<OrderId>,
) -> Result<ApiResponse, Problem> {
    let (organization, query, NoFilter {}) = authorize_list(app, request).await?;
    let from = query.after::<OrderId>()?.map_or(OrderId(0), |after| OrderId(after.0.saturating_add(1)));
    let limit = query.limit()?;
    let (with_showtimes, index) = {
        let state = app.cluster.state();
        let orders = ids(&state, organization, from, limit + 1).into_iter().filter_map(|id| state.order(id));
        let with_showtimes = orders.map(|order| Some((order.clone(), order_showtimes(&state, order)?)));
        (with_showtimes.collect::<Option<Vec<_>>>().ok_or_else(|| Kind::Internal.problem())?, state.index())
    };
    let page = page(
        with_showtimes.iter(),
        limit,
        |(order, _)| order.id,
        |(order, showtimes)| view(app, order, showtimes, OrderViewer::Staff),
    );
    Ok(ApiResponse::ok(&page)?.at_index(index).with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/payouts", tag = "Desk and books", summary = "List orders with refunds to pay out",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn payouts(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    list_orders(&app, &request, |state, organization, from, limit| {
        state.orders_to_pay_out(organization, from).take(limit).collect()
    })
    .await
}

#[utoipa::path(get, path = "/api/v1/unpaid-orders", tag = "Desk and books", summary = "List unpaid orders on invoice",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn unpaid(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    list_orders(&app, &request, |state, organization, from, limit| {
        state.unpaid_orders(organization, from).take(limit).collect()
    })
    .await
}

#[utoipa::path(get, path = "/api/v1/orders-to-invoice", tag = "Desk and books",
    summary = "List orders whose invoice has to be issued again",
    description = "An exchange has cancelled their invoice, and the new one would lack what `invoice_missing` names.",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn to_invoice(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    list_orders(&app, &request, |state, organization, from, limit| {
        state.orders_to_invoice(organization, from).take(limit).collect()
    })
    .await
}
