//! `/api/v1/clients`: the OAuth clients of the caller's organization. A secret is shown once and not stored.

use axum::extract::State as AxumState;
use booking::command::{CreateClient, DeleteClient, UpdateClient};
use booking::identity::openid::{Client, ClientDetails};
use booking::ids::{ClientId, OrganizationId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::tokens::{RederivedSecret, secret_hash};
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::identity::accounts::confirmation;
use crate::identity::api_keys::{ScopeJson, check_cluster_scope};
use crate::json::time::Time;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClientBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
    /// Where users can be redirected after authorisation. Must match exactly; https, http to localhost, or an app's own
    /// URL scheme.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    redirect_uris: Vec<Box<str>>,
    /// Where users can be redirected after signing out. Must match exactly.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    logout_uris: Vec<Box<str>>,
    /// What the client may do for itself, or for users who have these scopes. You can only give scopes that you have.
    #[serde(default)]
    scopes: Vec<ScopeJson>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewClientBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    redirect_uris: Vec<Box<str>>,
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    logout_uris: Vec<Box<str>>,
    #[serde(default)]
    scopes: Vec<ScopeJson>,
    /// Whether the client can keep a secret: true for applications on a server, false for browsers and phones.
    confidential: bool,
}

/// An OAuth client: an application that acts for users or for itself.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Client)]
pub(crate) struct ClientJson {
    #[schema(value_type = String)]
    id: ClientId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[serde(flatten)]
    body: ClientBody,
    confidential: bool,
    created_at: Time,
    /// The `client_secret`. Only returned when the client is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    secret: Option<String>,
    /// When the secret expires because the cluster secret was rotated. Register the client again before then.
    #[serde(skip_serializing_if = "Option::is_none")]
    secret_expires_at: Option<Time>,
    /// Whether the secret no longer works, because the cluster secret was rotated.
    #[schema(required = false)]
    secret_expired: bool,
}

impl ClientBody {
    fn new(details: &ClientDetails) -> Self {
        Self {
            name: details.name.clone(),
            redirect_uris: details.redirect_uris.clone(),
            logout_uris: details.logout_uris.clone(),
            scopes: details.scopes.iter().copied().map(ScopeJson::from_scope).collect(),
        }
    }

    /// Converts to the domain type. Fails if the caller lacks one of the scopes, which prevents privilege escalation.
    fn into_details(self, request: &WriteRequest) -> Result<ClientDetails, Problem> {
        for scope in &self.scopes {
            request.caller.staff(scope.to_scope())?;
        }
        let scopes = self.scopes.into_iter().map(ScopeJson::to_scope).collect();
        let Self { name, redirect_uris, logout_uris, .. } = self;
        Ok(ClientDetails { name, redirect_uris, logout_uris, scopes })
    }
}

/// Derives the client's secret again. `None` for a public client, or if the secret came from a cluster secret that this
/// node does not have.
fn derive_secret(app: &App, client: &Client) -> Option<RederivedSecret> {
    app.tokens.rederive(client.secret.as_ref()?, |keys| keys.client(client.id))
}

fn client_json(app: &App, client: &Client) -> ClientJson {
    ClientJson {
        id: client.id,
        organization: client.organization,
        body: ClientBody::new(&client.details),
        confidential: client.secret.is_some(),
        created_at: Time(client.created_at_ms),
        secret: None,
        secret_expires_at: derive_secret(app, client).and_then(|derived| derived.until_ms).map(Time),
        secret_expired: client.secret.is_some_and(|hash| app.tokens.has_expired(&hash, |keys| keys.client(client.id))),
    }
}

#[utoipa::path(post, path = "/api/v1/clients", tag = "Organization", summary = "Register a client",
    description = "A client is another program that acts for users or for itself.", request_body = NewClientBody,
    responses((status = 201, description = "The client with its secret", body = ClientJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    confirmation::require(&app, &request.caller, request.headers())?;
    let NewClientBody { name, redirect_uris, logout_uris, scopes, confidential } = request.json()?;
    let details = ClientBody { name, redirect_uris, logout_uris, scopes }.into_details(&request)?;
    let id = app.mint(ClientId::mint);
    let secret = confidential.then(|| secret_hash(&app.tokens.client(id)));
    let written = app.commit(&request, organization, CreateClient { id, organization, secret, details }).await?;
    let client = &written.reply;
    let secret = derive_secret(&app, client).map(|derived| derived.text);
    let json = ClientJson { secret, ..client_json(&app, client) };
    Ok(written.created(&json)?.version(client.version))
}

#[utoipa::path(get, path = "/api/v1/clients", tag = "Organization", summary = "List clients",
    responses((status = 200, description = "A page of clients, without their secrets", body = Page<ClientJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<ClientId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let clients = state.clients_of(organization).filter(|client| after.is_none_or(|a| client.id > a));
    Ok(state.ok(&page(clients, limit, |client| client.id, |client| client_json(&app, client)))?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/clients/{client}", tag = "Organization", summary = "Get a client",
    responses((status = 200, description = "The client", body = ClientJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ClientId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Local)?).await?;
    let client = app.must_find(|s| s.client(id).filter(|client| client.organization == organization).cloned()).await?;
    Ok(ApiResponse::ok(&client_json(&app, &client))?.version(client.version))
}

#[utoipa::path(patch, path = "/api/v1/clients/{client}", tag = "Organization", summary = "Update a client",
    request_body = ClientBody, responses((status = 200, description = "The client", body = ClientJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<ClientId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let if_match = conditional::expected_version(request.headers())?;
    let current = app.must_find(|s| s.client(id).filter(|client| client.organization == organization).cloned()).await?;
    check_cluster_scope(&request, &current.details.scopes)?;
    confirmation::require(&app, &request.caller, request.headers())?;
    let body: ClientBody = patch::merge(&request, &ClientBody::new(&current.details))?;
    let expected = if_match.unwrap_or(current.version);
    let details = body.into_details(&request)?;
    let written = app.commit(&request, organization, UpdateClient { organization, id, expected, details }).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    let client = &written.reply;
    Ok(written.ok(&client_json(&app, client))?.version(client.version))
}

#[utoipa::path(delete, path = "/api/v1/clients/{client}", tag = "Organization", summary = "Delete a client",
    description = "Revokes its tokens and everything users allowed it to do.",
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<ClientId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let client = app.find(|s| s.client(id).filter(|client| client.organization == organization).cloned()).await?;
    check_cluster_scope(&request, client.as_ref().map_or(&[], |client| &client.details.scopes))?;
    Ok(app.commit(&request, organization, DeleteClient { organization, id }).await?.no_content())
}
