//! `/oauth/logout`: a program has the user signed out here (OpenID Connect RP-Initiated Logout 1.0). Only with an ID token
//! of the very session: otherwise anybody's page could sign users out, and the user is asked on the account's page instead.
//!
//! Invariant: nobody is told to be signed out, or sent on as if so, while the browser's session lives.

use axum::extract::State as Shared;
use axum::http::{HeaderMap, Uri};
use axum::response::Response;
use booking::Request;
use booking::command::{Actor, EndSessions};
use booking::ids::ClientId;
use utoipa::ToSchema;

use super::authorize::go;
use super::form::{Form, Parameters, Refusal, with_query};
use super::targets::is_registered;
use super::{identity, page};
use crate::accounts::sessions;
use crate::app::{App, BEHIND};
use crate::caller::Caller;
use crate::idempotency;

#[utoipa::path(get, path = "/oauth/logout", tag = "Tokens", summary = "Sign the user out",
    params(("id_token_hint" = Option<String>, Query), ("client_id" = Option<String>, Query),
        ("post_logout_redirect_uri" = Option<String>, Query), ("state" = Option<String>, Query)),
    responses((status = 200, description = "A confirmation page", body = String, content_type = "text/html"),
        (status = 303, description = "Back to the client, or to the account page to sign out there"),
        (status = 400, description = "An error page", body = String, content_type = "text/html")))]
pub(crate) async fn read(Shared(app): Shared<App>, uri: Uri, headers: HeaderMap) -> Response {
    match Parameters::read(uri.query().unwrap_or_default()) {
        Ok(parameters) => out(&app, &parameters, &headers).await,
        Err(refusal) => page::wrong(&refusal.why),
    }
}

#[derive(Debug, ToSchema)]
#[schema(as = LogoutForm)]
#[expect(dead_code, reason = "describes the form, which is read name by name")]
pub(crate) struct LogoutForm {
    id_token_hint: Option<String>,
    client_id: Option<String>,
    post_logout_redirect_uri: Option<String>,
    state: Option<String>,
}

#[utoipa::path(post, path = "/oauth/logout", tag = "Tokens", summary = "Sign the user out with a form",
    request_body(content = LogoutForm, content_type = "application/x-www-form-urlencoded"),
    responses((status = 200, description = "A confirmation page", body = String, content_type = "text/html"),
        (status = 303, description = "Back to the client, or to the account page to sign out there"),
        (status = 400, description = "An error page", body = String, content_type = "text/html")))]
pub(crate) async fn create(Shared(app): Shared<App>, form: Result<Form, Refusal>) -> Response {
    match form {
        // A browser sends no cookie with another site's form, but it does when it goes on from there.
        Ok(form) if sessions::shown(&app, &form.headers).is_none() => {
            go(&format!("/oauth/logout?{}", form.parameters.changed(&[])))
        }
        Ok(form) => out(&app, &form.parameters, &form.headers).await,
        Err(refusal) => page::wrong(&refusal.why),
    }
}

/// For whom an ID token is; it is checked after that.
fn audience(token: &str) -> Option<ClientId> {
    #[derive(serde::Deserialize)]
    struct For {
        aud: ClientId,
    }
    let claims: For = jsonwebtoken::dangerous::insecure_decode_claims(token).ok()?;
    Some(claims.aud)
}

/// An ID token that a program shows of whom it wants signed out.
struct Hint {
    client: ClientId,
    claims: identity::Claims,
    /// Whether one of our keys signed it. It may be older than all of them.
    proved: bool,
}

impl Hint {
    fn read(app: &App, token: &str) -> Option<Self> {
        let client = audience(token)?;
        let proved = identity::read(app, token, client).map(|claims| Self { client, claims, proved: true });
        let claimed = || identity::unproved(app, token, client).map(|claims| Self { client, claims, proved: false });
        proved.or_else(claimed)
    }
}

fn undecided() -> Response {
    page::wrong("We could not sign you out: please try again in a few seconds")
}

async fn out(app: &App, parameters: &Parameters, headers: &HeaderMap) -> Response {
    let hint = parameters.get("id_token_hint").and_then(|token| Hint::read(app, token));
    let named: Option<ClientId> = parameters.get("client_id").and_then(|id| id.parse().ok());
    if let (Some(hint), Some(named)) = (&hint, named)
        && hint.client != named
    {
        return page::wrong("It names two different apps");
    }
    let client = hint.as_ref().map(|hint| hint.client).or(named);
    let target = match parameters.get("post_logout_redirect_uri") {
        None => None,
        Some(uri) => {
            let known = client.and_then(|id| app.cluster.state().client(id).cloned());
            if !known.is_some_and(|client| is_registered(&client.details.logout_uris, uri)) {
                return page::wrong("It would send you to an address that the app has not registered");
            }
            let state: Vec<_> = parameters.get("state").map(|state| ("state", state)).into_iter().collect();
            Some(if state.is_empty() { uri.to_owned() } else { with_query(uri, &state) })
        }
    };
    let Ok(caller) = Caller::of_session(app, headers).await else { return undecided() };
    let shown = caller.signed_in().map(|who| who.session);
    // The name of a session is known to the user and to the programs that she or he let in: with the session itself it is proof
    // enough.
    let is_proof = |hint: &Hint| hint.proved || shown == Some(hint.claims.sid);
    let lives = |hint: &Hint| app.cluster.state().session(hint.claims.sid).is_some();
    if hint.as_ref().is_some_and(|hint| !is_proof(hint) && lives(hint)) {
        return go("/account");
    }
    let meant = hint.filter(is_proof).map(|hint| hint.claims);
    if shown.is_some_and(|shown| meant.as_ref().is_none_or(|claims| claims.sid != shown)) {
        // Whoever is signed in says so alone.
        return go("/account");
    }
    if let Some(claims) = meant
        && !end(app, &claims).await
    {
        return undecided();
    }
    let mut response = target.map_or_else(page::signed_out, |target| go(&target));
    sessions::forget(app, response.headers_mut());
    response
}

/// Ends a session; returns whether it has ended, then or before.
async fn end(app: &App, claims: &identity::Claims) -> bool {
    let Ok(user) = claims.sub.parse() else { return false };
    let command = EndSessions { user, id: Some(claims.sid), but: None };
    let request = Request { actor: Actor::User(user), idempotency: Some(idempotency::minted()), command, origin: None };
    let Ok(answer) = app.cluster.propose(None, request).await else { return false };
    app.cluster.wait_applied(answer.index, BEHIND).await.is_ok() && app.cluster.state().session(claims.sid).is_none()
}
