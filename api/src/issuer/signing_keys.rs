//! `/api/v1/cluster/signing-keys`: the keys that sign tokens, for operators.

use axum::extract::State as Shared;
use axum::http::StatusCode;
use booking::ids::SigningKeyId;
use booking::issuer::SigningKey;
use serde::Serialize;
use utoipa::ToSchema;

use super::ring;
use crate::action::Action;
use crate::app::App;
use crate::problem::Problem;
use crate::reading::{Consistency, Reading};
use crate::reply::Reply;
use crate::time::Time;

/// The public part of a key.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SigningKey)]
pub(crate) struct SigningKeyJson {
    /// The `kid`.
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

fn all(app: &App) -> (SigningKeysJson, u64) {
    let state = app.cluster.state();
    let signing = state.signing_key_at(app.now_ms()).map(|key| key.id);
    let view = |key: &std::sync::Arc<SigningKey>| SigningKeyJson {
        id: key.id,
        published_at: Time(key.made_at_ms),
        signs_from: Time(key.signs_from_ms),
        ends_at: key.ends_at_ms.map(Time),
        signs: signing == Some(key.id),
    };
    (SigningKeysJson { items: state.signing_keys().map(view).collect() }, state.index())
}

#[utoipa::path(get, path = "/api/v1/cluster/signing-keys", tag = "Cluster", summary = "List the keys that sign tokens",
    responses((status = 200, description = "The keys, oldest first", body = SigningKeysJson)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let (keys, index) = all(&app);
    Ok(Reply::ok(&keys)?.at(index))
}

#[utoipa::path(post, path = "/api/v1/cluster/signing-keys", tag = "Cluster",
    summary = "Create a new key for signing tokens",
    description = "It is published at once and used after 15 minutes. Existing tokens stay valid. 409 if the previous \
        new key is not in use yet.",
    responses((status = 201, description = "The keys, oldest first", body = SigningKeysJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    action.no_body()?;
    let id = ring::rotate(&app, action.caller.actor()).await?;
    app.must_find(|state| state.signing_key(id).map(|_| ())).await?;
    let (keys, index) = all(&app);
    Ok(Reply::json(StatusCode::CREATED, &keys)?.at(index))
}
