//! `/api/v1/clients`: the clients of the caller's organization. A secret is shown once and not stored.

use axum::extract::State as Shared;
use booking::command::{CreateClient, DeleteClient, UpdateClient};
use booking::ids::{ClientId, OrganizationId};
use booking::issuer::{Client, ClientDetails};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::keys::ScopeJson;
use crate::lists::{ListQuery, Page, page};
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;
use crate::tokens::{Again, secret_hash};
use crate::{conditional, patch};

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClientBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
    /// Where users can be sent back. Must match exactly; https, http to localhost, or an app's own URL scheme.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    redirect_uris: Vec<Box<str>>,
    /// Where users can be sent after signing out. Must match exactly.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    logout_uris: Vec<Box<str>>,
    /// What it may do for itself, or for users who have these scopes. You can only give scopes that you have.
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
    /// Whether it can keep a secret: true for programs on a server, false for browsers and phones.
    confidential: bool,
}

/// A program that acts for users or for itself.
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
    /// When the secret expires because the cluster has a new one. Register the client again before then.
    #[serde(skip_serializing_if = "Option::is_none")]
    secret_expires_at: Option<Time>,
}

impl ClientBody {
    fn of(details: &ClientDetails) -> Self {
        Self {
            name: details.name.clone(),
            redirect_uris: details.redirect_uris.clone(),
            logout_uris: details.logout_uris.clone(),
            scopes: details.scopes.iter().copied().map(ScopeJson::of).collect(),
        }
    }

    /// Nobody gives away what they do not have.
    fn details(self, action: &Action) -> Result<ClientDetails, Problem> {
        for scope in &self.scopes {
            action.caller.staff(scope.scope())?;
        }
        let scopes = self.scopes.into_iter().map(ScopeJson::scope).collect();
        let Self { name, redirect_uris, logout_uris, .. } = self;
        Ok(ClientDetails { name, redirect_uris, logout_uris, scopes })
    }
}

/// The secret of a program again; none if it has none.
fn again(app: &App, client: &Client) -> Option<Again> {
    app.tokens.again(client.secret.as_ref()?, |from| from.client(client.id))
}

fn view(app: &App, client: &Client) -> ClientJson {
    ClientJson {
        id: client.id,
        organization: client.organization,
        body: ClientBody::of(&client.details),
        confidential: client.secret.is_some(),
        created_at: Time(client.created_at_ms),
        secret: None,
        secret_expires_at: again(app, client).and_then(|again| again.until_ms).map(Time),
    }
}

#[utoipa::path(post, path = "/api/v1/clients", tag = "Organization", summary = "Register a client",
    description = "A client is another program that acts for users or for itself.", request_body = NewClientBody,
    responses((status = 201, description = "The client with its secret", body = ClientJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let NewClientBody { name, redirect_uris, logout_uris, scopes, confidential } = action.json()?;
    let details = ClientBody { name, redirect_uris, logout_uris, scopes }.details(&action)?;
    let id = app.mint(ClientId::mint);
    let secret = confidential.then(|| secret_hash(&app.tokens.client(id)));
    let command = CreateClient { id, organization, secret, details };
    let answer = app.propose(&action, organization, command).await?;
    let client = answer.reply()?;
    let secret = again(&app, client).map(|again| again.text);
    let json = ClientJson { secret, ..view(&app, client) };
    Ok(Reply::created(&json)?.version(client.version).answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/clients", tag = "Organization", summary = "List clients",
    responses((status = 200, description = "A page of clients, without their secrets", body = Page<ClientJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<ClientId>()?);
    query.only(&[])?;
    let state = app.cluster.state();
    let clients = state.clients_of(organization).filter(|client| after.is_none_or(|a| client.id > a));
    Ok(Reply::ok(&page(clients, limit, |client| client.id, |client| view(&app, client)))?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/clients/{client}", tag = "Organization", summary = "Get a client",
    responses((status = 200, description = "The client", body = ClientJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<ClientId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    reading.fresh(&app, Consistency::Local).await?;
    let client = app.must_find(|s| s.client(id).filter(|client| client.organization == organization).cloned()).await?;
    Ok(Reply::ok(&view(&app, &client))?.version(client.version))
}

#[utoipa::path(patch, path = "/api/v1/clients/{client}", tag = "Organization", summary = "Update a client",
    request_body = ClientBody, responses((status = 200, description = "The client", body = ClientJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<ClientId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let named = conditional::expected(action.headers())?;
    let current = app.must_find(|s| s.client(id).filter(|client| client.organization == organization).cloned()).await?;
    let body: ClientBody = patch::merge(&action, &ClientBody::of(&current.details))?;
    let expected = named.unwrap_or(current.version);
    let details = body.details(&action)?;
    let command = UpdateClient { organization, id, expected, details };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted_or(|rejection| Problem::rejected(rejection, None).unless_named(named))?;
    let client = answer.reply()?;
    Ok(Reply::ok(&view(&app, client))?.version(client.version).answered(&answer))
}

#[utoipa::path(delete, path = "/api/v1/clients/{client}", tag = "Organization", summary = "Delete a client",
    description = "Revokes its tokens and everything users allowed it to do.",
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<ClientId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let command = DeleteClient { organization, id };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::none().answered(&answer))
}
