//! `/api/v1/organizations/{organization}/ticket-keys`: the keys that sign ticket codes. The public keys are open to
//! everybody, so that doors can check codes offline.

use axum::extract::State as Shared;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::command::RotateTicketKey;
use booking::ids::OrganizationId;
use serde::Serialize;
use utoipa::ToSchema;

use super::code::public_keys;
use crate::action::Action;
use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

/// A public key as a JSON Web Key (RFC 8037).
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TicketKey)]
struct KeyJson {
    /// `OKP`.
    kty: &'static str,
    /// `Ed25519`.
    crv: &'static str,
    /// `sig`.
    r#use: &'static str,
    /// Number of the key, as used in codes.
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
    let keys = public_keys(&app.tokens, id, newest).into_iter().map(|(name, key)| {
        let x = URL_SAFE_NO_PAD.encode(key);
        KeyJson { kty: "OKP", crv: "Ed25519", r#use: "sig", kid: name.to_string(), x }
    });
    Some((KeysJson { keys: keys.collect() }, index))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/ticket-keys", tag = "At the door",
    summary = "List the public keys of ticket codes",
    description = "With these keys, anyone can tell genuine codes from forged ones offline.",
    responses((status = 200, description = "The newest 16 keys", body = KeysJson)))]
pub(crate) async fn list(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    app.must_find(|state| state.organization(id).map(|_| ())).await?;
    let (json, index) = keys(&app, id).ok_or_else(|| Kind::Internal.problem())?;
    Ok(Reply::ok(&json)?.at(index).hashed())
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/ticket-keys", tag = "At the door",
    summary = "Create a new key for ticket codes",
    description = "Codes signed with the previous 15 keys stay valid. Tickets opened from now on show a code signed \
        with the new key.", responses((status = 201, description = "The newest 16 keys", body = KeysJson)))]
pub(crate) async fn create(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(id)?;
    let command = RotateTicketKey { organization: id };
    let answer = app.propose(&action, id, command).await?;
    if let Err(rejection) = &answer.outcome {
        return Err(Problem::rejected(rejection, None).answered(&answer));
    }
    app.cluster.wait_applied(answer.index, crate::app::BEHIND).await?;
    let (json, _) = keys(&app, id).ok_or_else(|| Kind::Internal.problem())?;
    Ok(Reply::created(&json)?.answered(&answer))
}
