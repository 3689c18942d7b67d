//! Withdrawing from the online purchase of a gift voucher.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::WithdrawOrder;
use booking::finance::gift_vouchers::withdrawal::WithdrawalStatus;
use booking::ids::{OrderId, RefundId};
use booking::selling::orders::Order;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::orders::view::{OrderJson, OrderViewer};
use crate::selling::orders::{authorize_change, respond_with_order};

/// The buyer's right to withdraw from the purchase of a gift voucher.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Withdrawal)]
pub(crate) struct WithdrawalJson {
    /// `open` or `withdrawn`; or why it is not possible: `expired`, `spent`, `reserved` (by an unpaid order),
    /// `being_paid` or `closed` (the order has ended).
    state: &'static str,
    /// The midnight UTC at which the period ends. Absent until the order is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    ends_at: Option<Time>,
    /// While `open`: what would be refunded.
    #[serde(skip_serializing_if = "Option::is_none")]
    refund: Option<MoneyJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    withdrawn_at: Option<Time>,
}

impl WithdrawalJson {
    pub(crate) fn for_order(state: &State, order: &Order) -> Option<Self> {
        let (name, refund) = match state.withdrawal_status(order, state.now_ms())? {
            WithdrawalStatus::Open { refund } => ("open", Some(refund)),
            WithdrawalStatus::Withdrawn { .. } => ("withdrawn", None),
            WithdrawalStatus::Closed => ("closed", None),
            WithdrawalStatus::Expired => ("expired", None),
            WithdrawalStatus::BeingPaid => ("being_paid", None),
            WithdrawalStatus::Reserved => ("reserved", None),
            WithdrawalStatus::Spent => ("spent", None),
        };
        Some(Self {
            state: name,
            ends_at: order.withdrawal_ends_at_ms().map(Time),
            refund: refund.map(|amount| MoneyJson::new(amount, order.total.currency)),
            withdrawn_at: order.withdrawn_at_ms().map(Time),
        })
    }
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/withdrawal", tag = "Holds and orders",
    summary = "Withdraw from the purchase of a gift voucher",
    description = "Within 14 days of payment; see `gift.withdrawal` of the order. Voids the voucher and refunds what is \
        left of it, or cancels an unpaid order. The buyer gets an acknowledgement by e-mail. Withdrawing twice has no \
        effect.",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn withdraw(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize_change(&app, &request, id).await?;
    let command = WithdrawOrder { order: id, organization, refund: app.mint(RefundId::mint) };
    let result = app.propose(&request, tenant, command).await?;
    respond_with_order(&app, &request, &result, OrderViewer::from_organization(organization), |order| {
        ApiResponse::ok(order)
    })
    .await
}
