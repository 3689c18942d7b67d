//! Asks for the password again before a change that decides where money goes, before personal data is erased or
//! exported, and before a program is given access, with which it could do all that. A browser that was left signed in
//! is then not enough.

use axum::extract::State as AxumState;
use axum::http::HeaderMap;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::passwords;
use crate::app::App;
use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

const VALID_MS: u64 = 5 * 60_000;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConfirmationBody {
    password: String,
}

#[derive(Serialize, ToSchema)]
#[schema(as = Confirmation)]
struct ConfirmationJson {
    /// For the header `X-Confirmation`. Valid in this session for five minutes.
    token: String,
}

#[utoipa::path(post, path = "/api/v1/account/confirmation", tag = "Accounts", summary = "Confirm your password",
    description = "For a request that was refused with the reason `password-required`: changing the bank account, \
        the Stripe keys or mode, or retention, exporting customers or the organization, and creating an API key or \
        saving an app. Every session is asked; API keys and apps have no password.",
    request_body = ConfirmationBody, responses((status = 200, description = "The token", body = ConfirmationJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let signed_in = request.caller.must_be_signed_in()?;
    let ConfirmationBody { password } = request.json()?;
    let user = passwords::reauthenticate(&app, &request, signed_in.user.id, "this", password).await?;
    app.identity.sign_in_attempts.record_success(&user.email, request.client_ip());
    let token = app.tokens.confirmation(signed_in.session, app.now_ms() + VALID_MS);
    ApiResponse::ok(&ConfirmationJson { token })
}

/// Fails if the caller is signed in and has not just entered their password.
pub(crate) fn require(app: &App, caller: &Caller, headers: &HeaderMap) -> Result<(), Problem> {
    let Some(session) = caller.signed_in().map(|signed_in| signed_in.session) else { return Ok(()) };
    let now_ms = app.now_ms();
    let token = headers.get("x-confirmation").and_then(|value| value.to_str().ok()).unwrap_or_default();
    let until_ms = token.split('_').nth(1).and_then(|time| time.parse().ok()).unwrap_or(0);
    let is_confirmed = now_ms < until_ms && app.tokens.is_genuine(token, |keys| keys.confirmation(session, until_ms));
    if is_confirmed {
        return Ok(());
    }
    Err(Kind::RoleRequired.detail("enter your password again to do this").with_reason("password-required"))
}
