//! `/api/v1/stripe/test-payment`: tries an organization's test key, and says what worked. No order is involved.

use axum::extract::State as Shared;
use booking::merchants::Mode;
use booking::money::Money;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::gateway::{self, Tried};
use super::sealing;
use crate::action::Action;
use crate::app::App;
use crate::money::MoneyJson;
use crate::problem::{Kind, Problem};
use crate::reply::Reply;

/// Test payments that one node makes at a time.
pub(crate) const AT_ONCE_MAX: usize = 4;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TestPaymentRequest)]
pub(crate) struct TrialBody {
    amount: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TestPaymentStep)]
struct StepJson {
    /// `page`, `release`, `decline` or `refund`.
    step: &'static str,
    /// Why it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    failure: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TestPayment)]
pub(crate) struct TrialJson {
    /// Up to the first that failed.
    steps: Vec<StepJson>,
}

#[utoipa::path(post, path = "/api/v1/stripe/test-payment", tag = "Organization", summary = "Make a test payment",
    description = "Creates, cancels, captures and refunds payments with your test key. No money moves.",
    request_body = TrialBody, responses((status = 200, description = "What worked", body = TrialJson)))]
pub(crate) async fn run(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let TrialBody { amount: MoneyJson { amount, currency } } = action.json()?;
    let stripe = gateway::of(&app)?;
    if amount <= 0 {
        return Err(Kind::RuleViolated.detail("the amount must be more than zero").with("pointer", "/amount"));
    }
    app.cluster.linearizable().await?;
    let merchant = app.cluster.state().merchant(organization).cloned().unwrap_or_default();
    let keys = merchant.current(Mode::Test).and_then(|(_, account)| sealing::open(&app, organization, account));
    let keys = keys.ok_or_else(|| Kind::Conflict.detail("save your keys for test mode first"))?;
    let busy = |_| Kind::RateLimited.detail("other test payments are under way: try again in a minute");
    let _turn = app.trials.try_acquire().map_err(busy)?;
    let tried = stripe.try_out(&keys.key, Money { amount, currency }).await;
    let steps = tried.into_iter().map(|Tried { step, outcome }| StepJson { step, failure: outcome.err() }).collect();
    Reply::ok(&TrialJson { steps })
}
