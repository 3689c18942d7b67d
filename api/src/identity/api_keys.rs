//! `/api/v1/keys`: API keys of the caller's organization. A secret is shown once and not stored. The last use of a key
//! is recorded at most once an hour, after the request that used it was accepted.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{CreateApiKey, RevokeApiKey};
use booking::identity::api_keys::{ApiKey, Scope};
use booking::ids::{KeyId, OrganizationId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::has_key_expired;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::tokens::{RederivedSecret, secret_hash};
use crate::http::write_request::WriteRequest;
use crate::identity::accounts::confirmation;
use crate::identity::given_access::MakerJson;
use crate::json::time::Time;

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
    pub(crate) fn to_scope(self) -> Scope {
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

    pub(crate) fn from_scope(scope: Scope) -> Self {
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
    /// Whether the key no longer works: `expires_at` has passed, or the cluster secret that it came from was replaced.
    #[schema(required = false)]
    expired: bool,
    /// Send it as `Authorization: Bearer …`. Only returned when the key is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) secret: Option<String>,
    /// Start of the secret, to recognize the key. Only `usk_` once the cluster secret that it came from is removed.
    prefix: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    created_at: Option<Time>,
    /// Accurate to the hour; null if the key has never been used.
    last_used_at: Option<Time>,
    /// Absent if the key is older than version 0.8.0, or was made with the cluster secret or by such a key.
    #[serde(skip_serializing_if = "Option::is_none")]
    made_by: Option<MakerJson>,
}

/// The number of leading characters of a secret that stay visible: the `usk_` prefix and 4 more, which reveal 24 of its
/// 256 bits.
const PREFIX_CHARS: usize = 8;

fn prefix(secret: &str) -> String {
    secret.chars().take(PREFIX_CHARS).collect()
}

/// Derives a key's secret again. `None` if it came from a cluster secret that this node does not have.
fn derive_secret(app: &App, key: &ApiKey) -> Option<RederivedSecret> {
    app.tokens.rederive(&key.hash, |keys| keys.api_key(key.id))
}

/// The secret of a key created at log index `index`, possibly through another node or by an earlier attempt of the
/// request. Fails if the key has been revoked since that attempt.
pub(crate) async fn created_secret(app: &App, id: KeyId, index: u64) -> Result<String, Problem> {
    app.catch_up(index).await?;
    let key = app.cluster.state().api_key(id).cloned();
    let secret = key.and_then(|key| derive_secret(app, &key)).map(|derived| derived.text);
    secret.ok_or_else(|| Kind::Conflict.detail("this request has created a key before, which no longer works"))
}

pub(crate) fn key_json(app: &App, state: &State, key: &ApiKey) -> KeyJson {
    let (secret, ends_ms) = derive_secret(app, key).map_or(("usk_".to_owned(), None), |d| (d.text, d.until_ms));
    KeyJson {
        id: key.id,
        organization: key.organization,
        name: key.name.clone(),
        scopes: key.scopes.iter().copied().map(ScopeJson::from_scope).collect(),
        expires_at: key.expires_at_ms.into_iter().chain(ends_ms).min().map(Time),
        expired: has_key_expired(app, key),
        secret: None,
        prefix: prefix(&secret),
        created_at: Some(Time(key.created_at_ms)),
        last_used_at: key.used_at_ms.map(Time),
        made_by: MakerJson::new(state, *key.maker),
    }
}

/// Builds the command that creates a key. Any node can derive the key's secret from its id.
pub(crate) fn create_command(app: &App, organization: OrganizationId, name: &str, scopes: Vec<Scope>) -> CreateApiKey {
    let id = app.mint(KeyId::mint);
    let hash = secret_hash(&app.tokens.api_key(id));
    CreateApiKey { id, organization, name: name.into(), scopes, hash, expires_at_ms: None }
}

#[utoipa::path(post, path = "/api/v1/keys", tag = "Organization", summary = "Create an API key", request_body = KeyBody,
    responses((status = 201, description = "The API key with its secret", body = KeyJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let caller = request.caller.authorized()?;
    let (organization, own_scopes) = (caller.organization, caller.scopes.clone());
    let body: KeyBody = request.json()?;
    if let Some(scope) = body.scopes.iter().find(|s| !own_scopes.contains(&s.to_scope())) {
        // Callers cannot grant scopes that they do not have.
        request.caller.staff(scope.to_scope())?;
    }
    confirmation::require(&app, &request.caller, request.headers())?;
    let mut scopes = body.scopes;
    scopes.sort_by_key(|s| s.to_scope());
    scopes.dedup();
    let mut command = create_command(&app, organization, &body.name, scopes.iter().map(|s| s.to_scope()).collect());
    command.expires_at_ms = body.expires_at.map(|t| t.0);
    let written = app.commit(&request, organization, command).await?;
    let id = &written.reply;
    let secret = created_secret(&app, *id, written.index).await?;
    let made_by = {
        let state = app.cluster.state();
        MakerJson::new(&state, state.api_key(*id).and_then(|key| *key.maker))
    };
    let json = KeyJson {
        id: *id,
        organization,
        name: body.name,
        scopes,
        expires_at: body.expires_at,
        expired: body.expires_at.is_some_and(|end| end.0 <= app.now_ms()),
        prefix: prefix(&secret),
        secret: Some(secret),
        created_at: None,
        last_used_at: None,
        made_by,
    };
    written.created(&json)
}

#[utoipa::path(get, path = "/api/v1/keys", tag = "Organization", summary = "List API keys",
    params(SortParam),
    responses((status = 200, description = "A page of API keys, without their secrets", body = Page<KeyJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, SortParam { sort }) = request.list()?;
    let limit = query.limit()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let keys = query.sorted(sort, state.api_keys(organization), |k| k.id)?;
    Ok(state.ok(&page(keys, limit, |k| k.id, |k| key_json(&app, &state, k)))?.with_body_etag())
}

#[utoipa::path(delete, path = "/api/v1/keys/{key}", tag = "Organization", summary = "Revoke an API key",
    description = "To revoke a key with the scope `cluster`, you need that scope too.",
    responses((status = 204, description = "Revoked")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<KeyId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let key = app.find(|state| state.api_key(id).filter(|key| key.organization == organization).cloned()).await?;
    check_cluster_scope(&request, key.as_ref().map_or(&[], |key| &key.scopes))?;
    Ok(app.commit(&request, organization, RevokeApiKey { organization, id }).await?.no_content())
}

/// Fails if a key or client has the scope `cluster` and the caller does not. An owner who could revoke it could lock
/// the operators out.
pub(crate) fn check_cluster_scope(request: &WriteRequest, scopes: &[Scope]) -> Result<(), Problem> {
    if scopes.contains(&Scope::Cluster) { request.caller.must_have_scope(&[Scope::Cluster]) } else { Ok(()) }
}
