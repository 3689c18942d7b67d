//! `/api/v1/stripe`: an owner sets up the organization's own Stripe accounts. Keys are write-only.

use axum::extract::State as AxumState;
use booking::command::{ChangeMerchant, MerchantChange};
use booking::finance::merchants::{Account, Mode};
use booking::ids::{OrderId, OrganizationId};
use booking::{Command, Request};
use raft::CommandResult;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::gateway::{self, AccountStatus, Gateway, ServiceError};
use super::secrets;
use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::accounts::confirmation;
use crate::json::time::Time;

/// The maximum length of a key or a webhook secret.
const SECRET_CHARS_MAX: usize = 255;
/// The minimum length of a webhook secret after `whsec_`.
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
    /// False if the account was replaced, and is only used for the orders that it already has.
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
    /// The mode of new orders. If absent, new orders go to the cluster's provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    mode: Option<ModeJson>,
    /// The name of the cluster's provider, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    fallback: Option<String>,
    accounts: Vec<AccountJson>,
    /// In test mode, how many paid orders leaving it would void.
    test_sales: usize,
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

fn view(app: &App, organization: OrganizationId) -> Result<ApiResponse, Problem> {
    let state = app.cluster.state();
    let merchant = state.merchant(organization).cloned().unwrap_or_default();
    let orders = state.orders_in_memory_of(organization, OrderId::ALL);
    let orders = orders.take_while(|_| merchant.selling_mode == Some(Mode::Test));
    let test_sales = orders.filter(|order| order.place_state().is_some() && state.is_test_sale(order)).count();
    let account = |account: &Account| AccountJson {
        account: account.reference.to_string(),
        mode: account.mode.into(),
        current: account.is_current,
        saved_at: Time(account.saved_at_ms),
        webhook_seen_at: account.first_webhook_at_ms.map(Time),
        readable: secrets::open(&app.tokens, organization, account).is_some(),
    };
    let (stripe, base) = (app.config.stripe.as_deref(), app.config.public_urls.first().map_or("", String::as_str));
    let json = SettingsJson {
        available: stripe.is_some(),
        mode: merchant.selling_mode.map(ModeJson::from),
        fallback: app.config.payments.as_ref().map(|payments| payments.method.to_string()),
        accounts: merchant.accounts.iter().map(account).collect(),
        test_sales,
        webhook_url: format!("{base}/api/v1/payments/webhook/{organization}"),
        webhook_events: stripe.map_or_default(|stripe| stripe.events().to_vec()),
        webhook_api_version: stripe.map_or("", |stripe| stripe.api_version()),
    };
    Ok(ApiResponse::ok(&json)?.at_index(state.index()))
}

async fn respond_to_change(
    app: &App,
    organization: OrganizationId,
    result: &CommandResult<()>,
) -> Result<ApiResponse, Problem> {
    result.accepted()?;
    app.catch_up(result.index).await?;
    Ok(view(app, organization)?.with_result(result))
}

fn command(organization: OrganizationId, change: MerchantChange) -> ChangeMerchant {
    ChangeMerchant { organization, change }
}

fn invalid_field(pointer: &str, why: impl Into<String>) -> Problem {
    Kind::RuleViolated.detail(why.into()).with("pointer", pointer)
}

/// Trims and validates a pasted secret. `None` if it is absent or blank.
fn clean_secret<'a>(pointer: &str, text: Option<&'a str>) -> Result<Option<&'a str>, Problem> {
    let text = text.map(str::trim).filter(|text| !text.is_empty());
    if text.is_some_and(|text| text.len() > SECRET_CHARS_MAX || !text.bytes().all(|b| b.is_ascii_graphic())) {
        return Err(invalid_field(pointer, "this is not a secret from Stripe: copy it again"));
    }
    Ok(text)
}

/// Stripe's id of a key's account. A live key must also pass the check, except that the key of a known account can be
/// replaced while it cannot charge: its refunds still need one.
async fn identify_and_check(
    app: &App,
    stripe: &dyn Gateway,
    organization: OrganizationId,
    mode: Mode,
    key: &str,
) -> Result<Box<str>, ServiceError> {
    let reference = stripe.identify(mode, key).await?;
    if mode == Mode::Test {
        return Ok(reference);
    }
    let merchant = app.cluster.state().merchant(organization).cloned().unwrap_or_default();
    let is_known = merchant.accounts.iter().any(|account| account.mode == mode && account.reference == reference);
    match stripe.check(key).await? {
        AccountStatus::CannotCharge(why) if !is_known => Err(ServiceError::Refused(why)),
        AccountStatus::Ready | AccountStatus::CannotCharge(_) => Ok(reference),
    }
}

/// Checks a saved account with its own key.
async fn check_account(app: &App, organization: OrganizationId, account: &Account) -> Result<(), Problem> {
    let keys = secrets::open(&app.tokens, organization, account);
    let keys = keys.ok_or_else(|| Kind::Conflict.detail("the keys can no longer be decrypted: save both again"))?;
    match gateway::require(app)?.check(&keys.key).await {
        Ok(AccountStatus::Ready) => Ok(()),
        Ok(AccountStatus::CannotCharge(why)) | Err(ServiceError::Refused(why)) => Err(Kind::Conflict.detail(why)),
        Err(ServiceError::Unreachable(why)) => {
            Err(Kind::ProviderUnreachable.detail(format!("the account was not checked: {why}")))
        }
    }
}

#[utoipa::path(get, path = "/api/v1/stripe", tag = "Organization", summary = "Get your Stripe settings",
    responses((status = 200, description = "The settings, without any key", body = SettingsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    view(&app, organization)
}

#[utoipa::path(post, path = "/api/v1/stripe/keys", tag = "Organization", summary = "Save Stripe keys for a mode",
    description = "Stripe is asked whose key it is. For a known account, a secret that is left out is kept. A new \
        account needs both, and takes the new orders of its mode; earlier orders stay with their account. \
        A live key is saved only if it passes the check of `POST /api/v1/stripe/check`.",
    request_body = KeysBody, responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn save_keys(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: KeysBody = request.json()?;
    confirmation::require(&app, &request.caller, request.headers())?;
    let (stripe, mode) = (gateway::require(&app)?, Mode::from(body.mode));
    let key = clean_secret("/secret_key", body.secret_key.as_deref())?;
    let secret = clean_secret("/webhook_secret", body.webhook_secret.as_deref())?;
    if secret.is_some_and(|text| text.strip_prefix("whsec_").is_none_or(|rest| rest.len() < WEBHOOK_CHARS_MIN)) {
        return Err(invalid_field("/webhook_secret", "expected the signing secret of a webhook endpoint (whsec_…)"));
    }
    let reference = if let Some(key) = key {
        identify_and_check(&app, stripe, organization, mode, key).await.map_err(|error| match error {
            ServiceError::Refused(why) => invalid_field("/secret_key", why),
            ServiceError::Unreachable(why) => Kind::ProviderUnreachable.detail(format!("the key was not saved: {why}")),
        })?
    } else {
        app.cluster.linearizable().await?;
        let merchant = app.cluster.state().merchant(organization).cloned().unwrap_or_default();
        let current = merchant.current(mode).filter(|_| secret.is_some());
        current.ok_or_else(|| invalid_field("/secret_key", "enter the secret key"))?.1.reference.clone()
    };
    let [key_slot, secret_slot] = secrets::slots(organization, mode, &reference);
    let key = key.map(|key| key_slot.seal(&app.tokens, key)).transpose()?;
    let webhook_secret = secret.map(|secret| secret_slot.seal(&app.tokens, secret)).transpose()?;
    let command = command(organization, MerchantChange::SaveKeys { mode, reference, key, webhook_secret });
    let result = app.propose_secret(&request, organization, command).await?;
    respond_to_change(&app, organization, &result).await
}

#[utoipa::path(put, path = "/api/v1/stripe/mode", tag = "Organization", summary = "Switch between test and live",
    description = "Applies to new orders. Earlier orders are captured and refunded where they were paid, but \
        leaving test mode voids what was bought in it and takes it out of the books. \
        Going live fails with 409 unless the account passes the check of `POST /api/v1/stripe/check`.",
    request_body = ModeBody, responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn set_mode(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let ModeBody { mode } = request.json()?;
    confirmation::require(&app, &request.caller, request.headers())?;
    if mode.is_some() {
        gateway::require(&app)?;
    }
    if matches!(mode, Some(ModeJson::Live)) {
        app.cluster.linearizable().await?;
        let merchant = app.cluster.state().merchant(organization).cloned().unwrap_or_default();
        if let Some((_, account)) = merchant.current(Mode::Live).filter(|_| merchant.selling_mode != Some(Mode::Live)) {
            check_account(&app, organization, account).await?;
        }
    }
    let command = command(organization, MerchantChange::SetMode(mode.map(Mode::from)));
    respond_to_change(&app, organization, &app.propose(&request, organization, command).await?).await
}

#[utoipa::path(post, path = "/api/v1/stripe/check", tag = "Organization", summary = "Check the account in use",
    description = "Asks Stripe whether the account can charge, and creates and expires one Checkout Session. No money \
        moves. Success ends the alerts about refused payments and about the account; otherwise 409 says why.",
    responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn check(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let selling = app.cluster.state().selling_account(organization).map(|(id, account)| (id.number, account.clone()));
    let (number, account) = selling.ok_or_else(|| Kind::Conflict.detail("your own Stripe account is not in use"))?;
    check_account(&app, organization, &account).await?;
    if app.cluster.state().merchants_with_alerts().any(|(id, _)| id == organization) {
        let accepted = command(organization, MerchantChange::SessionAccepted { account: number });
        let proposal = Request::from_node(Command::ChangeMerchant(Box::new(accepted)));
        app.cluster.propose(organization, proposal).await?;
    }
    view(&app, organization)
}
