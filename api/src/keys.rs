//! `/api/v1/keys`: API keys of the caller's organization. A secret is shown once and not stored. The last use of a key
//! is recorded at most once an hour, after the request that used it was accepted.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::{Mutex, PoisonError};

use axum::extract::State as Shared;
use booking::command::{CreateApiKey, MarkKeysUsed, RevokeApiKey};
use booking::ids::{KeyId, OrganizationId};
use booking::keys::{ApiKey, Scope};
use booking::limits;
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, BEHIND, own_request};
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;
use crate::tokens::secret_hash;

/// What an API key is allowed to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Scope)]
pub(crate) enum ScopeJson {
    /// See what staff can see.
    Read,
    /// Change venues, plans, events, showtimes and blocks.
    Catalogue,
    /// Manage holds and orders, and sell at the box office.
    Sell,
    /// Create and revoke API keys.
    Keys,
    /// Manage the cluster.
    Cluster,
    /// Scan tickets and see attendance.
    Scan,
    /// Invite, change and remove members.
    Members,
    /// Read the audit log.
    Audit,
}

impl ScopeJson {
    pub(crate) fn scope(self) -> Scope {
        match self {
            Self::Read => Scope::Read,
            Self::Catalogue => Scope::Catalogue,
            Self::Sell => Scope::Sell,
            Self::Keys => Scope::Keys,
            Self::Cluster => Scope::Cluster,
            Self::Scan => Scope::Scan,
            Self::Members => Scope::Members,
            Self::Audit => Scope::Audit,
        }
    }

    pub(crate) fn of(scope: Scope) -> Self {
        match scope {
            Scope::Read => Self::Read,
            Scope::Catalogue => Self::Catalogue,
            Scope::Sell => Self::Sell,
            Scope::Keys => Self::Keys,
            Scope::Cluster => Self::Cluster,
            Scope::Scan => Self::Scan,
            Scope::Members => Self::Members,
            Scope::Audit => Self::Audit,
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct KeyBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
    /// You can only give scopes that you have.
    #[schema(min_items = 1)]
    scopes: Vec<ScopeJson>,
    expires_at: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ApiKey)]
pub(crate) struct KeyJson {
    #[schema(value_type = String)]
    id: KeyId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    name: Box<str>,
    scopes: Vec<ScopeJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expires_at: Option<Time>,
    /// Send it as `Authorization: Bearer …`. Only returned when the key is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    secret: Option<String>,
    /// Start of the secret, to recognize the key.
    prefix: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    created_at: Option<Time>,
    /// Accurate to the hour; null if the key has never been used.
    last_used_at: Option<Time>,
}

/// Characters of a secret that are shown for good, 4 after its kind: 24 bits of 256.
const PREFIX_CHARS: usize = 8;

fn prefix(secret: &str) -> String {
    secret.chars().take(PREFIX_CHARS).collect()
}

/// The secret of a key again, and when it ends with the cluster's secret that it was made with.
fn again(app: &App, key: &ApiKey) -> (String, Option<u64>) {
    let again = app.tokens.again(&key.hash, |from| from.api_key(key.id));
    again.map_or_else(|| (app.tokens.api_key(key.id), None), |again| (again.text, again.until_ms))
}

/// The secret of a key that was just made, perhaps through another node or a while ago.
pub(crate) async fn made(app: &App, id: KeyId, index: u64) -> Result<String, Problem> {
    app.cluster.wait_applied(index, BEHIND).await?;
    let key = app.cluster.state().api_key(id).cloned();
    // One that was ended since has no hash any more.
    Ok(key.map_or_else(|| app.tokens.api_key(id), |key| again(app, &key).0))
}

fn view(app: &App, key: &ApiKey) -> KeyJson {
    let (secret, ends_ms) = again(app, key);
    KeyJson {
        id: key.id,
        organization: key.organization,
        name: key.name.clone(),
        scopes: key.scopes.iter().copied().map(ScopeJson::of).collect(),
        expires_at: key.expires_at_ms.into_iter().chain(ends_ms).min().map(Time),
        secret: None,
        prefix: prefix(&secret),
        created_at: Some(Time(key.created_at_ms)),
        last_used_at: key.used_at_ms.map(Time),
    }
}

/// The command that makes a key whose secret any node can derive again.
pub(crate) fn make(app: &App, organization: OrganizationId, name: &str, scopes: Vec<Scope>) -> CreateApiKey {
    let id = app.mint(KeyId::mint);
    let hash = secret_hash(&app.tokens.api_key(id));
    CreateApiKey { id, organization, name: name.into(), scopes, hash, expires_at_ms: None }
}

#[utoipa::path(post, path = "/api/v1/keys", tag = "Organization", summary = "Create an API key", request_body = KeyBody,
    responses((status = 201, description = "The API key with its secret", body = KeyJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let caller = action.caller.authorized()?;
    let (organization, own) = (caller.organization, caller.scopes.clone());
    let body: KeyBody = action.json()?;
    if let Some(scope) = body.scopes.iter().find(|s| !own.contains(&s.scope())) {
        // Nobody gives away what they do not have.
        action.caller.staff(scope.scope())?;
    }
    let mut scopes = body.scopes;
    scopes.sort_by_key(|s| s.scope());
    scopes.dedup();
    let mut command = make(&app, organization, &body.name, scopes.iter().map(|s| s.scope()).collect());
    command.expires_at_ms = body.expires_at.map(|t| t.0);
    let answer = app.propose(&action, organization, command).await?;
    let id = answer.reply()?;
    let secret = made(&app, *id, answer.index).await?;
    let view = KeyJson {
        id: *id,
        organization,
        name: body.name,
        scopes,
        expires_at: body.expires_at,
        prefix: prefix(&secret),
        secret: Some(secret),
        created_at: None,
        last_used_at: None,
    };
    Ok(Reply::created(&view)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/keys", tag = "Organization", summary = "List API keys",
    params(Sorted),
    responses((status = 200, description = "A page of API keys, without their secrets", body = Page<KeyJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    query.only(&["sort"])?;
    let state = app.cluster.state();
    let keys = query.sorted(state.api_keys(organization), |k| k.id)?;
    Ok(Reply::ok(&page(keys, limit, |k| k.id, |k| view(&app, k)))?.at(state.index()).hashed())
}

#[utoipa::path(delete, path = "/api/v1/keys/{key}", tag = "Organization", summary = "Revoke an API key",
    responses((status = 204, description = "Revoked")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<KeyId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let command = RevokeApiKey { organization, id };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::none().answered(&answer))
}

/// Keys that were used through this node.
#[derive(Default)]
pub(crate) struct Used {
    /// When each was noted last, in ms.
    noted: Mutex<BTreeMap<KeyId, u64>>,
    some: Notify,
}

impl Used {
    /// Notes that a key was used, if that is worth telling.
    pub(crate) fn note(&self, key: &ApiKey, now_ms: u64) {
        if !key.is_use_news(now_ms) {
            return;
        }
        let mut noted = self.noted.lock().unwrap_or_else(PoisonError::into_inner);
        let is_told = noted.get(&key.id).is_some_and(|at_ms| at_ms.saturating_add(limits::KEY_USED_EACH_MS) > now_ms);
        if !is_told {
            noted.insert(key.id, now_ms);
            self.some.notify_one();
        }
    }
}

/// Tells the cluster which keys were used.
pub(crate) async fn tell_used(app: &App) -> Infallible {
    loop {
        app.used.some.notified().await;
        let now_ms = app.now_ms();
        let keys: Vec<KeyId> = {
            let state = app.cluster.state();
            let mut noted = app.used.noted.lock().unwrap_or_else(PoisonError::into_inner);
            noted.retain(|_, at_ms| at_ms.saturating_add(limits::KEY_USED_EACH_MS) > now_ms);
            let news = |id: &&KeyId| state.api_key(**id).is_some_and(|key| key.is_use_news(now_ms));
            noted.keys().filter(news).copied().collect()
        };
        if keys.is_empty() {
            continue;
        }
        let request = own_request(MarkKeysUsed(keys));
        // What could not be told now is told with the next key, or within the hour.
        drop(app.cluster.propose(None, request).await);
    }
}
