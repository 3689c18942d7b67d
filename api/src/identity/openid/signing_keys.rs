//! `/api/v1/cluster/signing-keys`: the keys that sign tokens, for operators.

use axum::extract::State as AxumState;
use axum::http::StatusCode;
use booking::identity::openid::SigningKey;
use booking::ids::SigningKeyId;
use serde::Serialize;
use utoipa::ToSchema;

use super::keyring;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

/// The public part of a key.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SigningKey)]
pub(crate) struct SigningKeyJson {
    /// The key id: `kid` in the headers of the tokens that it signs.
    #[schema(value_type = String)]
    id: SigningKeyId,
    published_at: Time,
    signs_from: Time,
    /// When it is deleted, if there is a newer key.
    #[serde(skip_serializing_if = "Option::is_none")]
    ends_at: Option<Time>,
    /// Whether new tokens are signed with it.
    signs: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SigningKeys)]
pub(crate) struct SigningKeysJson {
    items: Vec<SigningKeyJson>,
}

fn keys_json(app: &App) -> (SigningKeysJson, u64) {
    let state = app.cluster.state();
    let signing = state.signing_key_at(app.now_ms()).map(|key| key.id);
    let view = |key: &std::sync::Arc<SigningKey>| SigningKeyJson {
        id: key.id,
        published_at: Time(key.created_at_ms),
        signs_from: Time(key.signs_from_ms),
        ends_at: key.ends_at_ms.map(Time),
        signs: signing == Some(key.id),
    };
    (SigningKeysJson { items: state.signing_keys().map(view).collect() }, state.index())
}

#[utoipa::path(get, path = "/api/v1/cluster/signing-keys", tag = "Cluster", summary = "List the keys that sign tokens",
    responses((status = 200, description = "The keys, oldest first", body = SigningKeysJson)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    let (keys, index) = keys_json(&app);
    Ok(ApiResponse::ok(&keys)?.at_index(index))
}

#[utoipa::path(post, path = "/api/v1/cluster/signing-keys", tag = "Cluster",
    summary = "Create a new key for signing tokens",
    description = "It is published at once and used after 15 minutes. Existing tokens stay valid. 409 if the previous \
        new key is not in use yet.",
    responses((status = 201, description = "The keys, oldest first", body = SigningKeysJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    let id = keyring::rotate(&app, request.caller.actor()).await?;
    app.must_find(|state| state.signing_key(id).map(|_| ())).await?;
    let (keys, index) = keys_json(&app);
    Ok(ApiResponse::json(StatusCode::CREATED, &keys)?.at_index(index))
}
