//! `/api/v1/stripe/test-payment`: makes test payments with an organization's test key and reports which steps worked.
//! No order is involved.

use axum::extract::State as AxumState;
use booking::finance::merchants::Mode;
use booking::finance::money::Money;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::gateway::{self, TestStep};
use super::secrets;
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;

/// The most test payments that one node runs concurrently. Further requests fail with 429.
pub(crate) const CONCURRENT_MAX: usize = 4;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TestPaymentRequest)]
pub(crate) struct TestPaymentBody {
    amount: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TestPaymentStep)]
struct StepJson {
    /// `page`, `release`, `decline`, `refund` or `methods`.
    step: &'static str,
    /// Why the step failed; absent if it succeeded.
    #[serde(skip_serializing_if = "Option::is_none")]
    failure: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TestPayment)]
pub(crate) struct TestPaymentJson {
    /// The steps up to and including the first that failed.
    steps: Vec<StepJson>,
}

#[utoipa::path(post, path = "/api/v1/stripe/test-payment", tag = "Organization", summary = "Make a test payment",
    description = "Creates, cancels, captures and refunds payments with your test key. No money moves.",
    request_body = TestPaymentBody, responses((status = 200, description = "What worked", body = TestPaymentJson)))]
pub(crate) async fn run(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let TestPaymentBody { amount: MoneyJson { amount, currency } } = request.json()?;
    let stripe = gateway::require(&app)?;
    if amount <= 0 {
        return Err(Kind::RuleViolated.detail("the amount must be more than zero").with("pointer", "/amount"));
    }
    app.cluster.linearizable().await?;
    let merchant = app.cluster.state().merchant(organization).cloned().unwrap_or_default();
    let keys = merchant.current(Mode::Test).and_then(|(_, account)| secrets::open(&app.tokens, organization, account));
    let keys = keys.ok_or_else(|| {
        Kind::Conflict.detail("save your keys for test mode first").with_reason("payment-keys-missing")
    })?;
    let busy = |_| Kind::RateLimited.detail("other test payments are under way: try again in a minute");
    let _permit = app.finance.test_payment_permits.try_acquire().map_err(busy)?;
    let results = stripe.run_test_payment(&keys.key, Money { amount, currency }).await;
    let steps = results.into_iter().map(|TestStep { step, failure }| StepJson { step, failure }).collect();
    ApiResponse::ok(&TestPaymentJson { steps })
}
