//! `/api/v1/organizations/{organization}/ticket-keys`: the keys that sign ticket codes. Anyone can fetch the public
//! keys, so that doors can verify codes offline.

use axum::extract::State as AxumState;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::command::RotateTicketKey;
use booking::ids::OrganizationId;
use serde::Serialize;
use utoipa::ToSchema;

use super::code::public_keys;
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

/// A public key as a JSON Web Key (RFC 8037).
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TicketKey)]
struct KeyJson {
    /// Always `OKP`.
    kty: &'static str,
    /// Always `Ed25519`.
    crv: &'static str,
    /// Always `sig`.
    r#use: &'static str,
    /// The key id, as it appears in ticket codes.
    kid: String,
    /// The key in base64url.
    x: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TicketKeys)]
struct KeysJson {
    /// Newest first. New codes are signed with the first.
    keys: Vec<KeyJson>,
}

fn keys(app: &App, id: OrganizationId) -> Option<(KeysJson, u64)> {
    let (newest, index) = {
        let state = app.cluster.state();
        (state.organization(id)?.ticket_key, state.index())
    };
    let keys = public_keys(&app.tokens, id, newest).into_iter().map(|(key_id, key)| {
        let x = URL_SAFE_NO_PAD.encode(key);
        KeyJson { kty: "OKP", crv: "Ed25519", r#use: "sig", kid: key_id.to_string(), x }
    });
    Some((KeysJson { keys: keys.collect() }, index))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/ticket-keys", tag = "At the door",
    summary = "List the public keys of ticket codes",
    description = "With these keys, anyone can tell genuine codes from forged ones offline.",
    responses((status = 200, description = "The newest 16 keys", body = KeysJson)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    app.must_find(|state| state.organization(id).map(|_| ())).await?;
    let (json, index) = keys(&app, id).ok_or_else(|| Kind::Internal.problem())?;
    Ok(ApiResponse::ok(&json)?.at_index(index).with_body_etag())
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/ticket-keys", tag = "At the door",
    summary = "Create a new key for ticket codes",
    description = "Codes signed with the previous 15 keys stay valid. Tickets opened from now on show a code signed \
        with the new key.", responses((status = 201, description = "The newest 16 keys", body = KeysJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    let written = app.write(&request, id, RotateTicketKey { organization: id }).await?;
    let (json, _) = keys(&app, id).ok_or_else(|| Kind::Internal.problem())?;
    written.created(&json)
}
