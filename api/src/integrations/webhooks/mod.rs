//! `/api/v1/webhooks`: URLs that an organization's change events are pushed to. The `node` crate does the sending.
//!
//! - `deliveries`: the log of what was sent
//! - `secrets`: the signing secrets
//! - `target`: which URLs are allowed

pub(crate) mod deliveries;
pub(crate) mod secrets;
pub(crate) mod target;

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{ChangeWebhook, WebhookChange};
use booking::identity::api_keys::Scope;
use booking::ids::{OrganizationId, WebhookId};
use booking::integrations::webhooks::deliveries::DeliveryState;
use booking::integrations::webhooks::{OffReason, Settings, Webhook};
use raft::CommandResult;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::outcome::CommandResultExt;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::patch;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::integrations::change_feed::check_pattern;
use crate::json::time::Time;
pub use target::WebhookTarget;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct WebhookBody {
    /// Must be `https://` and public, unless the operator allows its network.
    #[schema(max_length = 2000)]
    url: String,
    #[serde(default)]
    #[schema(max_length = 200)]
    description: String,
    /// Types of changes to send, such as `order.paid`, `ticket.*` or `*`.
    #[schema(min_items = 1, max_items = 64)]
    types: Vec<String>,
    /// Switches the webhook on or off. Changes made while it is off appear only in the feed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    enabled: Option<bool>,
}

impl WebhookBody {
    fn from_settings(Settings { url, description, types }: &Settings) -> Self {
        let types = types.iter().map(ToString::to_string).collect();
        Self { url: url.to_string(), description: description.to_string(), types, enabled: None }
    }

    /// Validates the body and converts it. `current_url` may stay even if it would no longer be allowed.
    fn to_settings(&self, app: &App, current_url: Option<&str>) -> Result<Settings, Problem> {
        let url = self.url.trim();
        if current_url != Some(url) {
            let checked = WebhookTarget::parse(url).and_then(|target| target.check(&app.config.webhook_networks));
            checked.map_err(|error| Problem::malformed("body", "/url", &error.to_string()))?;
        }
        for (index, pattern) in self.types.iter().enumerate() {
            check_pattern("body", &format!("/types/{index}"), pattern)?;
        }
        let types = self.types.iter().map(|pattern| pattern.as_str().into()).collect();
        Ok(Settings { url: url.into(), description: self.description.as_str().into(), types })
    }
}

/// Why a webhook is off: staff switched it off, its server responded with 410, it accepted nothing for three days, or
/// too many deliveries were waiting.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WebhookDisabledReason)]
enum DisabledReasonJson {
    Staff,
    Gone,
    Failing,
    Behind,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Webhook)]
pub(crate) struct WebhookJson {
    #[schema(value_type = String)]
    id: WebhookId,
    url: String,
    description: String,
    types: Vec<String>,
    enabled: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    disabled_reason: Option<DisabledReasonJson>,
    /// The secret for verifying signatures. Only returned when it is generated.
    #[serde(skip_serializing_if = "Option::is_none")]
    secret: Option<String>,
    /// The number of deliveries that have not arrived yet.
    waiting: u32,
    /// The number of deliveries that failed and are no longer retried.
    failed: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_delivered_at: Option<Time>,
    created_at: Time,
}

fn view(state: &State, webhook: &Webhook) -> WebhookJson {
    let WebhookBody { url, description, types, .. } = WebhookBody::from_settings(&webhook.settings);
    WebhookJson {
        id: webhook.id,
        url,
        description,
        types,
        enabled: webhook.off.is_none(),
        disabled_reason: webhook.off.map(|off| match off {
            OffReason::ByStaff => DisabledReasonJson::Staff,
            OffReason::Gone => DisabledReasonJson::Gone,
            OffReason::Failing => DisabledReasonJson::Failing,
            OffReason::Backlogged => DisabledReasonJson::Behind,
        }),
        secret: None,
        waiting: state.deliveries_count(webhook.id, DeliveryState::Waiting),
        failed: state.deliveries_count(webhook.id, DeliveryState::Failed),
        last_delivered_at: webhook.delivered_at_ms.map(Time),
        created_at: Time(webhook.created_at_ms),
    }
}

/// The caller's organization. Webhooks receive orders, so the caller needs a scope that can read orders in addition to
/// the route's scope.
fn organization(caller: &Caller) -> Result<OrganizationId, Problem> {
    Ok(caller.staff_with_any(&[Scope::Read, Scope::Sell])?.organization)
}

async fn find(app: &App, organization: OrganizationId, id: WebhookId) -> Result<Arc<Webhook>, Problem> {
    app.must_find(|state| state.webhook(id).filter(|webhook| webhook.organization == organization).cloned()).await
}

async fn change(
    app: &App,
    request: &WriteRequest,
    id: WebhookId,
    change: WebhookChange,
) -> Result<CommandResult<Option<Arc<Webhook>>>, Problem> {
    let organization = organization(&request.caller)?;
    let command = ChangeWebhook { organization, id, change };
    let result = app.propose(request, organization, command).await?;
    result.accepted()?;
    Ok(result)
}

/// The webhook in a command's reply as JSON, once this node has applied the command.
async fn webhook_from_result(
    app: &App,
    result: &CommandResult<Option<Arc<Webhook>>>,
    with_secret: bool,
) -> Result<WebhookJson, Problem> {
    // The reply is `None` only after a deletion, and the handler for deletions does not call this function.
    let webhook = result.reply()?.as_ref().ok_or_else(|| Kind::Internal.problem())?;
    app.catch_up(result.index).await?;
    let secret = with_secret.then(|| secrets::open(app, webhook).into_iter().next()).flatten();
    Ok(WebhookJson { secret, ..view(&app.cluster.state(), webhook) })
}

#[utoipa::path(post, path = "/api/v1/webhooks", tag = "Changes and webhooks", summary = "Add a webhook",
    description = "From now on, each change of these types is posted to the URL as a `Change`, signed as Standard Webhooks \
        describes. Besides `keys` you need the scope `read` or `sell`.",
    request_body = WebhookBody, responses((status = 201, description = "The webhook with its secret", body = WebhookJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let secret = secrets::generate(&app, organization(&request.caller)?)?;
    let body: WebhookBody = request.json()?;
    if body.enabled == Some(false) {
        return Err(Problem::malformed("body", "/enabled", "a new webhook is on; you can switch it off afterwards"));
    }
    let create = WebhookChange::Create { settings: body.to_settings(&app, None)?, secret };
    let result = change(&app, &request, app.mint(WebhookId::mint), create).await?;
    Ok(ApiResponse::created(&webhook_from_result(&app, &result, true).await?)?.with_result(&result))
}

#[utoipa::path(get, path = "/api/v1/webhooks", tag = "Changes and webhooks", summary = "List webhooks",
    responses((status = 200, description = "A page of webhooks, without their secrets", body = Page<WebhookJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = organization(&request.caller)?;
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<WebhookId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let webhooks = state.webhooks_of(organization).filter(|webhook| after.is_none_or(|after| webhook.id > after));
    Ok(state.ok(&page(webhooks, limit, |item| item.id, |item| view(&state, item)))?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/webhooks/{webhook}", tag = "Changes and webhooks", summary = "Get a webhook",
    responses((status = 200, description = "The webhook", body = WebhookJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<WebhookId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = organization(&request.caller)?;
    app.read(request.consistency(Consistency::Local)?).await?;
    let webhook = find(&app, organization, id).await?;
    let state = app.cluster.state();
    Ok(ApiResponse::ok(&view(&state, &webhook))?.at_index(state.index()).with_body_etag())
}

#[utoipa::path(patch, path = "/api/v1/webhooks/{webhook}", tag = "Changes and webhooks", summary = "Change a webhook",
    description = "Whatever is waiting for it is tried again at once.",
    request_body = WebhookBody, responses((status = 200, description = "The webhook", body = WebhookJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<WebhookId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = organization(&request.caller)?;
    app.read(Consistency::Linearizable).await?;
    let current = &find(&app, organization, id).await?.settings;
    let body = patch::merge(&request, &WebhookBody::from_settings(current))?;
    let update = WebhookChange::Update { settings: body.to_settings(&app, Some(&current.url))?, is_on: body.enabled };
    let result = change(&app, &request, id, update).await?;
    Ok(ApiResponse::ok(&webhook_from_result(&app, &result, false).await?)?.with_result(&result))
}

#[utoipa::path(delete, path = "/api/v1/webhooks/{webhook}", tag = "Changes and webhooks", summary = "Delete a webhook",
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<WebhookId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    Ok(ApiResponse::no_content().with_result(&change(&app, &request, id, WebhookChange::Delete).await?))
}

#[utoipa::path(post, path = "/api/v1/webhooks/{webhook}/secret", tag = "Changes and webhooks", summary = "Give a webhook a new secret",
    description = "For 24 hours requests carry two signatures, one for each secret.",
    responses((status = 200, description = "The webhook with its new secret", body = WebhookJson)))]
pub(crate) async fn new_secret(
    AxumState(app): AxumState<App>,
    Id(id): Id<WebhookId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    let secret = secrets::generate(&app, organization(&request.caller)?)?;
    let result = change(&app, &request, id, WebhookChange::NewSecret(secret)).await?;
    Ok(ApiResponse::ok(&webhook_from_result(&app, &result, true).await?)?.with_result(&result))
}
