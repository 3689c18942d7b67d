//! `/api/v1/stripe`: an organization's own Stripe accounts, as its owner sets them up. Keys go in and never come out.

use axum::extract::State as Shared;
use booking::command::{ChangeMerchant, MerchantChange};
use booking::ids::OrganizationId;
use booking::merchants::{Account, Mode};
use raft::Answer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::gateway::{self, KeyFault};
use super::sealing;
use crate::accounts::secret_request;
use crate::action::Action;
use crate::app::{App, BEHIND};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Reading};
use crate::reply::Reply;
use crate::time::Time;

/// Most characters of a key or a webhook secret.
const SECRET_CHARS_MAX: usize = 255;
/// Fewest characters of a webhook secret after `whsec_`.
const WEBHOOK_CHARS_MIN: usize = 16;

#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = StripeMode)]
enum ModeJson {
    Test,
    Live,
}

impl From<Mode> for ModeJson {
    fn from(mode: Mode) -> Self {
        match mode {
            Mode::Test => Self::Test,
            Mode::Live => Self::Live,
        }
    }
}

impl From<ModeJson> for Mode {
    fn from(mode: ModeJson) -> Self {
        match mode {
            ModeJson::Test => Self::Test,
            ModeJson::Live => Self::Live,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = StripeAccount)]
struct AccountJson {
    /// Stripe's ID of the account.
    account: String,
    mode: ModeJson,
    /// False if it only serves the orders that it already has.
    current: bool,
    saved_at: Time,
    /// When the first webhook with the saved secret arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    webhook_seen_at: Option<Time>,
    /// False if the cluster's secret has changed and the keys must be saved again.
    readable: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = StripeSettings)]
pub(crate) struct SettingsJson {
    /// Whether the operator lets organizations have their own accounts.
    available: bool,
    /// The mode of new orders. Without it they go to the cluster's provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    mode: Option<ModeJson>,
    /// The name of the cluster's provider, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    fallback: Option<String>,
    accounts: Vec<AccountJson>,
    webhook_url: String,
    webhook_events: Vec<&'static str>,
    webhook_api_version: &'static str,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = StripeKeys)]
pub(crate) struct KeysBody {
    mode: ModeJson,
    #[schema(max_length = 255)]
    secret_key: Option<String>,
    #[schema(max_length = 255)]
    webhook_secret: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = StripeModeChoice)]
pub(crate) struct ModeBody {
    /// Null sends new orders to the cluster's provider.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true)]
    mode: Option<ModeJson>,
}

fn view(app: &App, organization: OrganizationId) -> Result<Reply, Problem> {
    let (merchant, index) = {
        let state = app.cluster.state();
        (state.merchant(organization).cloned().unwrap_or_default(), state.index())
    };
    let account = |account: &Account| AccountJson {
        account: account.reference.to_string(),
        mode: account.mode.into(),
        current: account.is_current,
        saved_at: Time(account.saved_at_ms),
        webhook_seen_at: account.heard_at_ms.map(Time),
        readable: sealing::open(app, organization, account).is_some(),
    };
    let (stripe, base) = (app.config.stripe.as_deref(), app.config.public_urls.first().map_or("", String::as_str));
    let json = SettingsJson {
        available: stripe.is_some(),
        mode: merchant.selling.map(ModeJson::from),
        fallback: app.config.payments.as_ref().map(|payments| payments.method.to_string()),
        accounts: merchant.accounts.iter().map(account).collect(),
        webhook_url: format!("{base}/api/v1/payments/webhook/{organization}"),
        webhook_events: stripe.map(|stripe| stripe.events().to_vec()).unwrap_or_default(),
        webhook_api_version: stripe.map_or("", |stripe| stripe.api_version()),
    };
    Ok(Reply::ok(&json)?.at(index))
}

async fn changed(app: &App, organization: OrganizationId, answer: &Answer<()>) -> Result<Reply, Problem> {
    answer.accepted()?;
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    Ok(view(app, organization)?.answered(answer))
}

fn command(organization: OrganizationId, change: MerchantChange) -> ChangeMerchant {
    ChangeMerchant { organization, change }
}

fn wrong(pointer: &str, why: impl Into<String>) -> Problem {
    Kind::RuleViolated.detail(why.into()).with("pointer", pointer)
}

/// A secret without the blanks that come with pasting.
fn pasted<'a>(pointer: &str, text: Option<&'a str>) -> Result<Option<&'a str>, Problem> {
    let text = text.map(str::trim).filter(|text| !text.is_empty());
    if text.is_some_and(|text| text.len() > SECRET_CHARS_MAX || !text.bytes().all(|b| b.is_ascii_graphic())) {
        return Err(wrong(pointer, "this is not a secret from Stripe: copy it again"));
    }
    Ok(text)
}

#[utoipa::path(get, path = "/api/v1/stripe", tag = "Organization", summary = "Get your Stripe settings",
    responses((status = 200, description = "The settings, without any key", body = SettingsJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    reading.fresh(&app, Consistency::Linearizable).await?;
    view(&app, organization)
}

#[utoipa::path(post, path = "/api/v1/stripe/keys", tag = "Organization", summary = "Save Stripe keys for a mode",
    description = "Stripe is asked whose key it is. For a known account, a secret that is left out is kept. A new \
        account needs both, and takes the new orders of its mode; earlier orders stay with their account.",
    request_body = KeysBody, responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn save_keys(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let body: KeysBody = action.json()?;
    let (stripe, mode) = (gateway::of(&app)?, Mode::from(body.mode));
    let key = pasted("/secret_key", body.secret_key.as_deref())?;
    let secret = pasted("/webhook_secret", body.webhook_secret.as_deref())?;
    if secret.is_some_and(|text| text.strip_prefix("whsec_").is_none_or(|rest| rest.len() < WEBHOOK_CHARS_MIN)) {
        return Err(wrong("/webhook_secret", "expected the signing secret of a webhook endpoint (whsec_…)"));
    }
    let reference = if let Some(key) = key {
        stripe.identify(mode, key).await.map_err(|fault| match fault {
            KeyFault::Refused(why) => wrong("/secret_key", why),
            KeyFault::Unreachable(why) => Kind::ProviderUnreachable.detail(format!("the key was not saved: {why}")),
        })?
    } else {
        app.cluster.linearizable().await?;
        let merchant = app.cluster.state().merchant(organization).cloned().unwrap_or_default();
        let current = merchant.current(mode).filter(|_| secret.is_some());
        current.ok_or_else(|| wrong("/secret_key", "enter the secret key"))?.1.reference.clone()
    };
    let [key_slot, secret_slot] = sealing::slots(organization, mode, &reference);
    let key = key.map(|key| key_slot.seal(&app.tokens, key)).transpose()?;
    let webhook_secret = secret.map(|secret| secret_slot.seal(&app.tokens, secret)).transpose()?;
    let command = command(organization, MerchantChange::SaveKeys { mode, reference, key, webhook_secret });
    let answer = secret_request(&app, &action, command)?.propose(&app, Some(organization)).await?;
    changed(&app, organization, &answer).await
}

#[utoipa::path(put, path = "/api/v1/stripe/mode", tag = "Organization", summary = "Switch between test and live",
    description = "Applies to new orders. Earlier orders are captured and refunded where they were paid.",
    request_body = ModeBody, responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn set_mode(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let ModeBody { mode } = action.json()?;
    if mode.is_some() {
        gateway::of(&app)?;
    }
    let command = command(organization, MerchantChange::Sell(mode.map(Mode::from)));
    changed(&app, organization, &app.propose(&action, organization, command).await?).await
}
