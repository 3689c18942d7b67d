//! `POST /oauth/revoke`: a client revokes its tokens (RFC 7009), and with them everything from the same sign-in.

use axum::extract::State as Shared;
use axum::http::StatusCode;
use booking::Request;
use booking::command::{Actor, EndGrant};

use super::form::{Form, Refusal, RefusalJson};
use super::introspect::OneTokenForm;
use super::{access, credentials};
use crate::app::App;
use crate::idempotency;

#[utoipa::path(post, path = "/oauth/revoke", tag = "Tokens", summary = "Revoke a token",
    description = "For a user's refresh token or access token, revokes all tokens from the same sign-in. Tokens that \
        a client got for itself cannot be revoked; they expire within ten minutes.",
    request_body(content = OneTokenForm, content_type = "application/x-www-form-urlencoded"),
    responses((status = 200, description = "The token is not valid, or never was"),
        (status = 400, description = "Refused", body = RefusalJson),
        (status = 401, description = "Unknown client", body = RefusalJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, form: Form) -> Result<StatusCode, Refusal> {
    let client = credentials::client(&app, &form).await?;
    let token = form.parameters.must("token")?;
    let grant = match app.tokens.read_refresh(token) {
        Some((id, _)) => Some(id),
        None => match access::verify(&app, token) {
            Ok(claims) if claims.client_id == client.id && claims.grant.is_none() => {
                return Err(Refusal::new("unsupported_token_type", "this token expires by itself within ten minutes"));
            }
            Ok(claims) => claims.grant,
            Err(_) => None,
        },
    };
    if let Some(id) = grant {
        let command = EndGrant { id, client: Some(client.id), user: None };
        let request = Request {
            actor: Actor::Client(client.id),
            idempotency: Some(idempotency::minted()),
            command,
            origin: None,
        };
        // One that is not there, or another client's, is none that can be given up: the answer is the same.
        drop(app.cluster.propose(client.organization, request).await?);
    }
    Ok(StatusCode::OK)
}
