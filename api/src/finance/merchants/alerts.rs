//! `/api/v1/payment-alerts`: what keeps an organization from taking or returning money online.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::State;
use booking::ids::{OrderId, OrganizationId, TaskId};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

/// How many orders with waiting refunds are named.
const ORDERS_MAX: usize = 5;

/// The payments that the provider has refused to start since it last started one. Their orders have failed.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaymentRefusals)]
struct RefusalsJson {
    count: u32,
    first_at: Time,
    last_at: Time,
    /// The provider's reason for the latest refusal.
    reason: Box<str>,
}

/// Why the account cannot charge.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaymentAccountProblem)]
struct AccountProblemJson {
    since: Time,
    reason: Box<str>,
}

/// Refunds that Stripe holds back until the account's balance covers them.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RefundsAwaitingBalance)]
struct WaitingRefundsJson {
    count: u32,
    since: Time,
    /// One sum for each currency.
    amounts: Vec<MoneyJson>,
    /// The orders of the five oldest.
    #[schema(value_type = Vec<String>)]
    orders: Vec<OrderId>,
    /// Whether any of them is at the cluster's account, which only the operator can top up.
    at_cluster_account: bool,
}

/// Each alert is absent unless it applies.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaymentAlerts)]
pub(crate) struct AlertsJson {
    /// Whether new orders are paid to the organization's own Stripe account, and not to the cluster's provider.
    own_account: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    refusals: Option<RefusalsJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    account_problem: Option<AccountProblemJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    refunds_awaiting_balance: Option<WaitingRefundsJson>,
    /// Stripe's names of the payment methods that it refuses, such as `paypal`. The others are still offered.
    #[serde(skip_serializing_if = "Option::is_none")]
    refused_methods: Option<Vec<Box<str>>>,
}

fn waiting_refunds(state: &State, organization: OrganizationId) -> Option<WaitingRefundsJson> {
    let (mut count, mut since_ms, mut at_cluster_account) = (0, u64::MAX, false);
    let (mut sums, mut orders) = (BTreeMap::<_, i64>::new(), Vec::new());
    for task in state.tasks(TaskId(0)).filter(|task| task.organization == organization) {
        let Some(task_since_ms) = task.lacks_balance_since_ms() else { continue };
        let Some(order) = state.paid_order(task.order) else { continue };
        let Some(refund) = order.refunds.iter().find(|refund| refund.task == Some(task.id)) else { continue };
        (count, since_ms) = (count + 1, since_ms.min(task_since_ms));
        at_cluster_account |= state.payee(task.order).is_none();
        *sums.entry(order.total.currency).or_default() += state.refund_money_amount(order.id, refund);
        if orders.len() < ORDERS_MAX && !orders.contains(&order.id) {
            orders.push(order.id);
        }
    }
    let amounts = sums.into_iter().map(|(currency, amount)| MoneyJson::new(amount, currency)).collect();
    (count > 0).then_some(WaitingRefundsJson { count, since: Time(since_ms), amounts, orders, at_cluster_account })
}

#[utoipa::path(get, path = "/api/v1/payment-alerts", tag = "Holds and orders",
    summary = "Get what stops online payments and refunds",
    responses((status = 200, description = "Your organization's alerts", body = AlertsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let merchant = state.merchant(organization).cloned().unwrap_or_default();
    let json = AlertsJson {
        own_account: merchant.selling_number().is_some(),
        refusals: merchant.refusals.as_ref().map(|refusals| RefusalsJson {
            count: refusals.count,
            first_at: Time(refusals.first_at_ms),
            last_at: Time(refusals.last_at_ms),
            reason: refusals.reason.clone(),
        }),
        account_problem: merchant
            .account_problem
            .as_ref()
            .map(|problem| AccountProblemJson { since: Time(problem.since_ms), reason: problem.reason.clone() }),
        refused_methods: merchant.refused_methods.0.clone(),
        refunds_awaiting_balance: waiting_refunds(&state, organization),
    };
    Ok(state.ok(&json)?.with_body_etag())
}
