//! `POST /oauth/token`: exchanges a code, a refresh token or a client's secret for an access token.

use std::sync::Arc;

use axum::Json;
use axum::extract::State as Shared;
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::accounts::{Role, User};
use booking::command::{Actor, RedeemCode, RefreshGrant};
use booking::issuer::{Client, Grant, Granted, Stage};
use booking::reply::GrantStatus;
use booking::{Payload, Request, limits};
use serde::Serialize;
use sha2::{Digest, Sha256};
use utoipa::ToSchema;

use super::access::{self, Subject};
use super::form::{Form, Parameters, Refusal, RefusalJson, unkept};
use super::{credentials, identity};
use crate::app::App;
use crate::idempotency;

/// Tokens as in RFC 6749, section 5.1.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Tokens)]
pub(crate) struct TokensJson {
    access_token: String,
    token_type: &'static str,
    /// In seconds.
    expires_in: u64,
    scope: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    refresh_token: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    id_token: Option<String>,
}

#[derive(Debug, ToSchema)]
#[expect(dead_code, reason = "describes the form, which is read name by name")]
pub(crate) struct TokenForm {
    /// `authorization_code`, `refresh_token` or `client_credentials`.
    grant_type: String,
    code: Option<String>,
    redirect_uri: Option<String>,
    code_verifier: Option<String>,
    refresh_token: Option<String>,
    /// To get fewer scopes than were granted.
    scope: Option<String>,
    /// Unless sent as `Authorization: Basic`.
    client_id: Option<String>,
    client_secret: Option<String>,
}

#[utoipa::path(post, path = "/oauth/token", tag = "Tokens", summary = "Get tokens",
    description = "As in RFC 6749: for an authorization code with its PKCE verifier, for a refresh token, or for the \
        client itself. Each refresh token can be used once. In case the response was lost, using it again within a \
        minute returns the same tokens. Using an older one revokes all tokens from that sign-in.",
    request_body(content = TokenForm, content_type = "application/x-www-form-urlencoded"),
    responses((status = 200, description = "The tokens", body = TokensJson),
        (status = 400, description = "Refused (RFC 6749, section 5.2)", body = RefusalJson),
        (status = 401, description = "Unknown client", body = RefusalJson),
        (status = 503, description = "The cluster is not available", body = RefusalJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, form: Form) -> Result<Response, Refusal> {
    let grant_type = form.parameters.must("grant_type")?.to_owned();
    let client = credentials::client(&app, &form).await?;
    let tokens = match grant_type.as_str() {
        "authorization_code" => redeem(&app, &client, &form).await?,
        "refresh_token" => refresh(&app, &client, &form).await?,
        "client_credentials" => own(&app, &client, &form.parameters)?,
        other => {
            return Err(Refusal::new("unsupported_grant_type", format!("the grant type {other} is not supported")));
        }
    };
    let mut response = Json(tokens).into_response();
    unkept(response.headers_mut());
    Ok(response)
}

/// SHA-256 of a text.
pub(super) fn sha256(text: &str) -> [u8; 32] {
    Sha256::digest(text).into()
}

/// The hash that a code challenge is (S256).
pub(super) fn challenge(text: &str) -> Option<[u8; 32]> {
    URL_SAFE_NO_PAD.decode(text).ok()?.try_into().ok()
}

fn used() -> Refusal {
    Refusal::new("invalid_grant", "it is not valid, has already been used, or has expired")
}

/// Whether it may be a verifier (RFC 7636 section 4.1).
fn is_verifier(text: &str) -> bool {
    (43..=128).contains(&text.len())
        && text.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.' | b'_' | b'~'))
}

async fn redeem(app: &App, client: &Client, form: &Form) -> Result<TokensJson, Refusal> {
    let parameters = &form.parameters;
    let id = app.tokens.read_code(parameters.must("code")?).ok_or_else(used)?;
    let verifier = parameters.must("code_verifier")?;
    if !is_verifier(verifier) {
        return Err(Refusal::new(
            "invalid_request",
            "code_verifier must have 43 to 128 characters from A-Z a-z 0-9 - . _ ~",
        ));
    }
    let redirect = sha256(parameters.must("redirect_uri")?);
    // The nonce is known until the code is redeemed only.
    let grant = app.find(|state| state.grant(id).cloned()).await?.ok_or_else(used)?;
    let nonce = match &grant.stage {
        Stage::Code { terms, .. } => terms.nonce.clone(),
        Stage::Live { .. } => None,
    };
    let command = RedeemCode { id, client: client.id, challenge: sha256(verifier), redirect };
    give(app, (client, form), (command, nonce.as_deref()), None).await
}

async fn refresh(app: &App, client: &Client, form: &Form) -> Result<TokensJson, Refusal> {
    let parameters = &form.parameters;
    let (id, generation) = app.tokens.read_refresh(parameters.must("refresh_token")?).ok_or_else(used)?;
    let command = RefreshGrant { id, client: client.id, generation };
    give(app, (client, form), (command, None), parameters.get("scope").map(access::read)).await
}

/// Has a grant begin or go on, and gives what came of it.
async fn give(
    app: &App,
    (client, form): (&Client, &Form),
    (command, nonce): (impl Payload<Reply = GrantStatus>, Option<&str>),
    fewer: Option<Vec<Granted>>,
) -> Result<TokensJson, Refusal> {
    // No token can be made without it: nothing is used up before there is one.
    app.ring.must_sign(app)?;
    let (actor, origin) = (Actor::Client(client.id), Some(form.origin.clone()));
    let request = Request { actor, idempotency: Some(idempotency::minted()), command, origin };
    let answer = app.cluster.propose(client.organization, request).await?;
    let (id, generation) = match &answer.outcome {
        Ok(GrantStatus::Live { id, generation }) => (*id, *generation),
        Ok(GrantStatus::Ended) | Err(booking::Rejection::NotFound(_)) => return Err(used()),
        Err(rejection) => return Err(rejection.into()),
    };
    app.cluster.wait_applied(answer.index, crate::app::BEHIND).await?;
    let found = {
        let state = app.cluster.state();
        state.grant(id).and_then(|grant| {
            state.session(grant.session)?;
            Some((grant.clone(), state.user(grant.user)?.clone()))
        })
    };
    // It may have ended since.
    let (grant, user) = found.ok_or_else(used)?;
    let granted: Vec<Granted> =
        grant.granted.iter().copied().filter(|one| fewer.as_ref().is_none_or(|fewer| fewer.contains(one))).collect();
    let sign_in = identity::SignIn { user: &user, session: grant.session };
    let id_token = grant.granted.contains(&Granted::Identity);
    let id_token = id_token.then(|| identity::make(app, client.id, &sign_in, (&grant.granted, nonce))).transpose()?;
    Ok(TokensJson {
        access_token: access::make(app, of_user(client, &grant, &user), &granted)?,
        token_type: "Bearer",
        expires_in: limits::ACCESS_TOKEN_MS / 1_000,
        scope: access::names(&granted),
        refresh_token: Some(app.tokens.refresh(id, generation)),
        id_token,
    })
}

fn of_user(client: &Client, grant: &Grant, user: &Arc<User>) -> Subject {
    let role = user.role(client.organization);
    let name = |role: Role| Role::NAMES.iter().find(|(one, _)| *one == role).map_or("", |(_, name)| name).to_owned();
    Subject {
        sub: user.id.to_string(),
        client: client.id,
        organization: client.organization,
        roles: role.map(name).into_iter().collect(),
        grant: Some(grant.id),
    }
}

/// A token for the program itself, which must have a secret.
fn own(app: &App, client: &Client, parameters: &Parameters) -> Result<TokensJson, Refusal> {
    if client.secret.is_none() {
        return Err(Refusal::new("unauthorized_client", "a client without a secret cannot get tokens for itself"));
    }
    let may: Vec<Granted> = client.details.scopes.iter().copied().map(Granted::Scope).collect();
    let granted = match parameters.get("scope") {
        None => may,
        Some(names) => {
            let asked = access::read(names);
            if let Some(beyond) = names.split(' ').find(|name| Granted::named(name).is_none_or(|g| !may.contains(&g))) {
                return Err(Refusal::new("invalid_scope", format!("this client is not allowed to request {beyond}")));
            }
            asked
        }
    };
    let subject = Subject {
        sub: client.id.to_string(),
        client: client.id,
        organization: client.organization,
        roles: Vec::new(),
        grant: None,
    };
    Ok(TokensJson {
        access_token: access::make(app, subject, &granted)?,
        token_type: "Bearer",
        expires_in: limits::ACCESS_TOKEN_MS / 1_000,
        scope: access::names(&granted),
        refresh_token: None,
        id_token: None,
    })
}
