//! `/api/v1/webhooks`: addresses that an organization's changes are pushed to. `deliveries`: what was sent there;
//! `secrets`: what it is signed with; `target`: which addresses are allowed. Deliberately not here: sending (`node`).

pub(crate) mod deliveries;
pub(crate) mod secrets;
pub(crate) mod target;

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::State;
use booking::command::{ChangeWebhook, WebhookChange};
use booking::ids::{OrganizationId, WebhookId};
use booking::keys::Scope;
use booking::webhooks::deliveries::DeliveryState;
use booking::webhooks::{Off, Settings, Webhook};
use raft::Answer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, BEHIND};
use crate::caller::Caller;
use crate::changes::check_pattern;
use crate::lists::{ListQuery, Page, page};
use crate::outcome::Outcome;
use crate::patch;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;
pub use target::Target;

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
    /// Switches it on or off. Changes made while it is off are only in the feed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    enabled: Option<bool>,
}

impl WebhookBody {
    fn of(Settings { url, description, types }: &Settings) -> Self {
        let types = types.iter().map(ToString::to_string).collect();
        Self { url: url.to_string(), description: description.to_string(), types, enabled: None }
    }

    /// `known`: the URL that it has, which may stay even if it is no longer allowed.
    fn settings(&self, app: &App, known: Option<&str>) -> Result<Settings, Problem> {
        let url = self.url.trim();
        if known != Some(url) {
            let checked = Target::of(url).and_then(|target| target.check(&app.config.webhook_networks));
            checked.map_err(|why| Problem::malformed("body", "/url", why))?;
        }
        for (nth, pattern) in self.types.iter().enumerate() {
            check_pattern("body", &format!("/types/{nth}"), pattern)?;
        }
        let types = self.types.iter().map(|pattern| pattern.as_str().into()).collect();
        Ok(Settings { url: url.into(), description: self.description.as_str().into(), types })
    }
}

/// Why a webhook is off: staff switched it off, its server answered 410, it accepted nothing for three days, or too
/// many deliveries were waiting.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WebhookDisabledReason)]
enum OffJson {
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
    disabled_reason: Option<OffJson>,
    /// Checks signatures. Only returned when it is made.
    #[serde(skip_serializing_if = "Option::is_none")]
    secret: Option<String>,
    /// Deliveries that have not arrived yet.
    waiting: u32,
    /// Deliveries that were given up.
    failed: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_delivered_at: Option<Time>,
    created_at: Time,
}

fn view(state: &State, webhook: &Webhook) -> WebhookJson {
    let WebhookBody { url, description, types, .. } = WebhookBody::of(&webhook.settings);
    WebhookJson {
        id: webhook.id,
        url,
        description,
        types,
        enabled: webhook.off.is_none(),
        disabled_reason: webhook.off.map(|off| match off {
            Off::ByStaff => OffJson::Staff,
            Off::Gone => OffJson::Gone,
            Off::Failing => OffJson::Failing,
            Off::Behind => OffJson::Behind,
        }),
        secret: None,
        waiting: state.deliveries_count(webhook.id, DeliveryState::Waiting),
        failed: state.deliveries_count(webhook.id, DeliveryState::Failed),
        last_delivered_at: webhook.delivered_at_ms.map(Time),
        created_at: Time(webhook.created_at_ms),
    }
}

/// The caller's organization. A webhook is sent orders, so besides the route's scope the caller needs one that reads
/// them.
fn organization(caller: &Caller) -> Result<OrganizationId, Problem> {
    Ok(caller.staff_of(&[Scope::Read, Scope::Sell])?.organization)
}

async fn find(app: &App, organization: OrganizationId, id: WebhookId) -> Result<Arc<Webhook>, Problem> {
    app.must_find(|state| state.webhook(id).filter(|webhook| webhook.organization == organization).cloned()).await
}

async fn change(
    app: &App,
    action: &Action,
    id: WebhookId,
    change: WebhookChange,
) -> Result<Answer<Option<Arc<Webhook>>>, Problem> {
    let organization = organization(&action.caller)?;
    let command = ChangeWebhook { organization, id, change };
    let answer = app.propose(action, organization, command).await?;
    answer.accepted()?;
    Ok(answer)
}

/// The webhook as a command left it.
async fn changed(app: &App, answer: &Answer<Option<Arc<Webhook>>>, with_secret: bool) -> Result<WebhookJson, Problem> {
    // Only deleting a webhook returns none.
    let webhook = answer.reply()?.as_ref().ok_or_else(|| Kind::Internal.problem())?;
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    let secret = with_secret.then(|| secrets::open(app, webhook).into_iter().next()).flatten();
    Ok(WebhookJson { secret, ..view(&app.cluster.state(), webhook) })
}

#[utoipa::path(post, path = "/api/v1/webhooks", tag = "Changes and webhooks", summary = "Add a webhook",
    description = "From now on, each change of these types is posted to the URL as a `Change`, signed as Standard Webhooks \
        describes. Besides `keys` you need the scope `read` or `sell`.",
    request_body = WebhookBody, responses((status = 201, description = "The webhook with its secret", body = WebhookJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let secret = secrets::make(&app, organization(&action.caller)?)?;
    let body: WebhookBody = action.json()?;
    if body.enabled == Some(false) {
        return Err(Problem::malformed("body", "/enabled", "a new webhook is on; you can switch it off afterwards"));
    }
    let create = WebhookChange::Create { settings: body.settings(&app, None)?, secret };
    let answer = change(&app, &action, app.mint(WebhookId::mint), create).await?;
    Ok(Reply::created(&changed(&app, &answer, true).await?)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/webhooks", tag = "Changes and webhooks", summary = "List webhooks",
    responses((status = 200, description = "A page of webhooks, without their secrets", body = Page<WebhookJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = organization(&reading.caller)?;
    let query: ListQuery = reading.query()?;
    query.only(&[])?;
    let (limit, after) = (query.limit()?, query.after::<WebhookId>()?);
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let state = app.cluster.state();
    let webhooks = state.webhooks_of(organization).filter(|webhook| after.is_none_or(|after| webhook.id > after));
    Ok(Reply::ok(&page(webhooks, limit, |one| one.id, |one| view(&state, one)))?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/webhooks/{webhook}", tag = "Changes and webhooks", summary = "Get a webhook",
    responses((status = 200, description = "The webhook", body = WebhookJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<WebhookId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = organization(&reading.caller)?;
    reading.fresh(&app, Consistency::Local).await?;
    let webhook = find(&app, organization, id).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&view(&state, &webhook))?.at(state.index()).hashed())
}

#[utoipa::path(patch, path = "/api/v1/webhooks/{webhook}", tag = "Changes and webhooks", summary = "Change a webhook",
    description = "Whatever is waiting for it is tried again at once.",
    request_body = WebhookBody, responses((status = 200, description = "The webhook", body = WebhookJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<WebhookId>, action: Action) -> Result<Reply, Problem> {
    let organization = organization(&action.caller)?;
    fresh(&app, Consistency::Linearizable).await?;
    let known = &find(&app, organization, id).await?.settings;
    let body = patch::merge(&action, &WebhookBody::of(known))?;
    let update = WebhookChange::Update { settings: body.settings(&app, Some(&known.url))?, is_on: body.enabled };
    let answer = change(&app, &action, id, update).await?;
    Ok(Reply::ok(&changed(&app, &answer, false).await?)?.answered(&answer))
}

#[utoipa::path(delete, path = "/api/v1/webhooks/{webhook}", tag = "Changes and webhooks", summary = "Delete a webhook",
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<WebhookId>, action: Action) -> Result<Reply, Problem> {
    action.no_body()?;
    Ok(Reply::none().answered(&change(&app, &action, id, WebhookChange::Delete).await?))
}

#[utoipa::path(post, path = "/api/v1/webhooks/{webhook}/secret", tag = "Changes and webhooks", summary = "Give a webhook a new secret",
    description = "For 24 hours requests carry two signatures, one for each secret.",
    responses((status = 200, description = "The webhook with its new secret", body = WebhookJson)))]
pub(crate) async fn new_secret(
    Shared(app): Shared<App>,
    Id(id): Id<WebhookId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.no_body()?;
    let secret = secrets::make(&app, organization(&action.caller)?)?;
    let answer = change(&app, &action, id, WebhookChange::NewSecret(secret)).await?;
    Ok(Reply::ok(&changed(&app, &answer, true).await?)?.answered(&answer))
}
