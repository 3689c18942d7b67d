//! `/api/v1/organizations`: listing organizations, and their creation by operators. Members are managed in `accounts`.

use axum::extract::State as AxumState;
use booking::Request;
use booking::command::{CreateOrganization, Idempotency};
use booking::identity::api_keys::Scope;
use booking::ids::OrganizationId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::accounts::confirmation;
use crate::identity::api_keys;
use crate::json::time::Time;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OrganizationBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    pub(crate) name: Box<str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Organization)]
pub(crate) struct OrganizationJson {
    #[schema(value_type = String)]
    id: OrganizationId,
    #[schema(value_type = String)]
    name: Box<str>,
    /// Secret of its first API key. Only returned when the organization is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    created_at: Option<Time>,
}

/// Creates an organization and its first API key. The second command's idempotency key is derived from the
/// organization's ID, so a retry creates neither the organization nor the API key twice.
pub(crate) async fn create_with_first_key(
    app: &App,
    request: Request<CreateOrganization>,
    scopes: Vec<Scope>,
) -> Result<(raft::CommandResult<OrganizationId>, OrganizationId, String), Problem> {
    let actor = request.actor;
    let origin = request.origin.clone();
    let result = app.cluster.propose(None, request).await?;
    let id = *result.reply()?;
    let command = api_keys::create_command(app, id, "first key", scopes);
    let key = id.0 ^ 0x6669_7273_7420_6b65_7920_6f66_2061_6e20;
    let idempotency = Idempotency { key, fingerprint: key, minted: false };
    let key_result =
        app.cluster.propose(None, Request { actor, idempotency: Some(idempotency), command, origin }).await?;
    let key = key_result.reply()?;
    Ok((result, id, api_keys::created_secret(app, *key, key_result.index).await?))
}

pub(crate) fn create_command(app: &App, name: &str) -> CreateOrganization {
    let id = app.mint(OrganizationId::mint);
    CreateOrganization { id, name: name.into() }
}

#[utoipa::path(post, path = "/api/v1/organizations", tag = "Organization", summary = "Create an organization",
    description = "The response has the organization's first API key, with all scopes except `cluster`.",
    request_body = OrganizationBody,
    responses((status = 201, description = "The organization with its first API key", body = OrganizationJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    confirmation::require(&app, &request.caller, request.headers())?;
    let body: OrganizationBody = request.json()?;
    let command = create_command(&app, &body.name);
    let keyed = request.command_request(request.idempotency()?, command);
    let scopes =
        vec![Scope::Read, Scope::Catalogue, Scope::Sell, Scope::Keys, Scope::Scan, Scope::Members, Scope::Audit];
    let (result, id, key) = create_with_first_key(&app, keyed, scopes).await?;
    let view = OrganizationJson { id, name: body.name, key: Some(key), created_at: None };
    Ok(ApiResponse::created(&view)?.with_result(&result))
}

#[utoipa::path(get, path = "/api/v1/organizations", tag = "Organization", summary = "List organizations",
    description = "Your own, or all with the scope `cluster`.",
    responses((status = 200, description = "A page of organizations", body = Page<OrganizationJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (all, own) = (request.caller.must_have_scope(&[Scope::Cluster]).is_ok(), request.caller.organization());
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<OrganizationId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let visible = state.organizations().filter(|o| after.is_none_or(|a| o.id > a) && (all || Some(o.id) == own));
    let view = |o: &std::sync::Arc<booking::identity::organizations::Organization>| OrganizationJson {
        id: o.id,
        name: o.name.clone(),
        key: None,
        created_at: Some(Time(o.created_at_ms)),
    };
    Ok(state.ok(&page(visible, limit, |o| o.id, view))?.with_body_etag())
}
