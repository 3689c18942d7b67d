//! `/api/v1/cluster/keys`: the way back in for an operator who has the cluster secret, but no API key or account.

use axum::extract::State as AxumState;
use booking::Request;
use booking::command::Actor;
use booking::identity::api_keys::Scope;
use booking::ids::OrganizationId;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::tokens::constant_time_eq;
use crate::http::write_request::WriteRequest;
use crate::identity::api_keys::{self, KeyJson};

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClusterKeyBody {
    #[schema(min_length = 1, max_length = 200)]
    name: String,
    /// The organization that the key acts for; by default the first.
    #[schema(value_type = Option<String>)]
    organization: Option<OrganizationId>,
}

/// Fails unless the request has the newest cluster secret. A former one may have been replaced because it leaked.
pub(super) fn check_secret(app: &App, request: &WriteRequest) -> Result<(), Problem> {
    let presented = request.headers().get("x-cluster-secret").ok_or_else(|| Kind::TokenMissing.problem())?;
    if constant_time_eq(presented.as_bytes(), &app.config.secret) { Ok(()) } else { Err(Kind::TokenInvalid.problem()) }
}

#[utoipa::path(post, path = "/api/v1/cluster/keys", tag = "Cluster",
    summary = "Create an API key with the cluster's secret",
    description = "For operators who have no other key. The key has all scopes. Send the request to a node itself: it \
        is refused if it comes through a proxy.",
    params(("X-Cluster-Secret" = String, Header, description = "The cluster's secret")), request_body = ClusterKeyBody,
    responses((status = 201, description = "The API key with its secret", body = KeyJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    // Behind a proxy, a leaked secret must not be enough to take over the cluster from the internet.
    let proxy_headers = ["x-forwarded-for", "forwarded", app.config.proxy_header.as_str()];
    if proxy_headers.into_iter().any(|name| request.headers().contains_key(name)) {
        return Err(Kind::TokenInvalid.detail("the cluster's secret is not accepted through a proxy"));
    }
    check_secret(&app, &request)?;
    let body: ClusterKeyBody = request.json()?;
    let organization =
        app.must_find(|state| body.organization.or_else(|| state.organizations().next().map(|first| first.id))).await?;
    let scopes = Scope::NAMES.map(|(scope, _)| scope).to_vec();
    let command = api_keys::create_command(&app, organization, &body.name, scopes);
    let (idempotency, origin) = (Some(request.idempotency()?), Some(Box::new(request.origin())));
    let result = app.cluster.propose(None, Request { actor: Actor::Node, idempotency, command, origin }).await?;
    let id = *result.reply()?;
    let secret = api_keys::created_secret(&app, id, result.index).await?;
    let mut json = app.must_find(|state| state.api_key(id).map(|key| api_keys::key_json(&app, state, key))).await?;
    json.secret = Some(secret);
    tracing::warn!(key = %id, "an API key with all scopes was created with the cluster secret");
    Ok(ApiResponse::created(&json)?.with_result(&result))
}
