//! `/api/v1/sessions`: signing in and out. The session is a cookie that scripts cannot read.

use axum::extract::State as Shared;
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use booking::accounts::{Proof, Session, User};
use booking::command::{BeginSession, EndSessions, SetPassword};
use booking::ids::SessionId;
use booking::{Request, State, limits};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::passwords::{self, Compared};
use super::{AccountJson, factor, view};
use crate::action::Action;
use crate::app::{App, draw};
use crate::caller::SignedIn;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::time::Time;
use crate::{audit, idempotency, people};

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SignInBody {
    #[schema(value_type = String)]
    email: Box<str>,
    password: String,
    /// Code from the authenticator app or a recovery code, if the account has a second factor.
    code: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Session)]
pub(crate) struct SessionJson {
    #[schema(value_type = String)]
    id: SessionId,
    #[schema(value_type = String)]
    device: Box<str>,
    began_at: Time,
    ends_at: Time,
    /// Whether it is the session of this request.
    current: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Sessions)]
pub(crate) struct SessionsJson {
    items: Vec<SessionJson>,
}

#[utoipa::path(post, path = "/api/v1/sessions", tag = "Accounts", summary = "Sign in",
    description = "Sets the session cookie, which is valid for 30 days. The response does not reveal whether an \
        address has an account. If the account has a second factor, a correct password returns 401 `code-missing`: \
        send the request again with the `code`. A user can have 20 sessions; signing in again ends the oldest.",
    request_body = SignInBody, responses((status = 201, description = "The account", body = AccountJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Response, Problem> {
    let mut body: SignInBody = action.json()?;
    body.email = people::known(&app, &body.email).unwrap_or_else(|| people::meant(&body.email));
    if let Err(refused) = app.attempts.admit(&body.email, action.peer()) {
        if app.attempts.has_tried(&body.email, action.peer()) {
            audit::guessed(&app, &action, &body.email, booking::audit::Action::PasswordGuessed);
        }
        return Err(refused);
    }
    // A password that was set a moment ago through another node counts.
    app.cluster.linearizable().await?;
    let found = app.cluster.state().user_by_address(&body.email).cloned();
    let hash = found.as_ref().map(|user| (*user.password).into());
    let compared = passwords::compare(&app, body.password, hash).await?;
    let (Some(user), false) = (found, compared == Compared::Wrong) else {
        return Err(Kind::SignInFailed.problem());
    };
    app.attempts.forgive(&body.email, action.peer());
    if let Compared::Renewed(password) = compared {
        let command =
            SetPassword { user: user.id, password_at: user.password_at, password, renewed: true, session: None };
        // Another time, if it cannot be done now: signing in does not depend on it.
        drop(app.cluster.propose(None, action.request(idempotency::minted(), command)).await);
    }
    let proof = factor::prove_if_set(&app, &action, &user, body.code.as_deref()).await?;
    let json = view(&app, &app.cluster.state(), &user);
    let mut response = Reply::created(&json)?.into_response();
    begin(&app, &action, (&user, proof), &mut response).await?;
    Ok(response)
}

/// Begins a session, whose cookie goes with the response. A repeat begins another one: nothing is lost by it.
pub(super) async fn begin(
    app: &App,
    action: &Action,
    (user, proof): (&User, Option<Proof>),
    response: &mut Response,
) -> Result<(), Problem> {
    // Programs are told when it began: by their clocks.
    let id = SessionId::mint(app.wall_ms(), draw());
    let agent = action.headers().get(header::USER_AGENT).and_then(|v| v.to_str().ok()).unwrap_or_default();
    let device = agent.chars().filter(|c| !c.is_control()).take(limits::NAME_CHARS_MAX).collect();
    let command = BeginSession { id, user: user.id, password_at: user.password_at, device, proof };
    let request = action.request(idempotency::minted(), command);
    // Nobody was signed in when this was asked.
    let request = Request { origin: user.is_audited().then(|| Box::new(action.origin())), ..request };
    let answer = app.cluster.propose(None, request).await?;
    // Refused if the password was changed, the code taken, or the user deleted, while it was compared.
    answer.accepted_or(|_| Kind::SignInFailed.problem())?;
    set(app, response.headers_mut(), &app.tokens.session(*answer.reply()?), limits::SESSION_MS / 1_000);
    response.headers_mut().insert(crate::edge::LOG_INDEX, answer.index.into());
    Ok(())
}

/// Whether buyers reach this cluster by TLS, which the cookie then insists on.
pub(crate) fn is_secure(app: &App) -> bool {
    app.config.public_urls.iter().any(|url| url.starts_with("https://"))
}

/// The cookie's name. `__Host-`: a browser takes it from this host only, with TLS, for all paths.
fn name(app: &App) -> &'static str {
    if is_secure(app) { "__Host-usher_session" } else { "usher_session" }
}

fn set(app: &App, headers: &mut HeaderMap, value: &str, seconds: u64) {
    let secure = if is_secure(app) { "; Secure" } else { "" };
    let name = name(app);
    let cookie = format!("{name}={value}; Path=/; HttpOnly; SameSite=Lax; Max-Age={seconds}{secure}");
    if let Ok(mut cookie) = HeaderValue::try_from(cookie) {
        cookie.set_sensitive(true);
        headers.append(header::SET_COOKIE, cookie);
    }
}

/// Has the browser forget the session.
pub(crate) fn forget(app: &App, headers: &mut HeaderMap) {
    set(app, headers, "", 0);
}

/// What the session's cookie says.
pub(crate) fn shown<'a>(app: &App, headers: &'a HeaderMap) -> Option<&'a str> {
    cookie(headers, name(app))
}

/// The value of a cookie, unless it is empty.
pub(crate) fn cookie<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let cookies = headers.get_all(header::COOKIE).iter().filter_map(|value| value.to_str().ok());
    let mut pairs = cookies.flat_map(|text| text.split(';')).filter_map(|pair| pair.trim().split_once('='));
    pairs.find(|(key, value)| *key == name && !value.is_empty()).map(|(_, value)| value)
}

#[utoipa::path(get, path = "/api/v1/sessions", tag = "Accounts", summary = "List your sessions",
    responses((status = 200, description = "Your sessions, oldest first", body = SessionsJson)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let who = reading.caller.must_be_signed_in()?;
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&SessionsJson { items: of(&state, who) })?.at(state.index()))
}

/// All sessions of whoever is signed in, the oldest first.
pub(super) fn of(state: &State, who: &SignedIn) -> Vec<SessionJson> {
    let view = |session: &std::sync::Arc<Session>| SessionJson {
        id: session.id,
        device: session.device.clone(),
        began_at: Time(session.began_at_ms),
        ends_at: Time(session.ends_at_ms),
        current: session.id == who.session,
    };
    state.sessions_of(who.user.id).map(view).collect()
}

#[utoipa::path(delete, path = "/api/v1/sessions/{session}", tag = "Accounts", summary = "End one of your sessions",
    responses((status = 204, description = "Ended")))]
pub(crate) async fn delete(
    Shared(app): Shared<App>,
    Id(id): Id<SessionId>,
    action: Action,
) -> Result<Response, Problem> {
    let who = action.caller.must_be_signed_in()?.clone();
    action.no_body()?;
    end(&app, &action, EndSessions { user: who.user.id, id: Some(id), but: None }, id == who.session).await
}

#[utoipa::path(post, path = "/api/v1/sessions/sign-out", tag = "Accounts", summary = "Sign out",
    responses((status = 204, description = "Signed out")))]
pub(crate) async fn sign_out(Shared(app): Shared<App>, action: Action) -> Result<Response, Problem> {
    action.no_body()?;
    // Whoever is signed in nowhere has nothing to end, and a cookie that is no use.
    let Some(who) = action.caller.signed_in().cloned() else {
        let mut response = Reply::none().into_response();
        forget(&app, response.headers_mut());
        return Ok(response);
    };
    end(&app, &action, EndSessions { user: who.user.id, id: Some(who.session), but: None }, true).await
}

#[utoipa::path(delete, path = "/api/v1/sessions", tag = "Accounts", summary = "End all your other sessions",
    responses((status = 204, description = "Ended")))]
pub(crate) async fn delete_others(Shared(app): Shared<App>, action: Action) -> Result<Response, Problem> {
    let who = action.caller.must_be_signed_in()?.clone();
    action.no_body()?;
    end(&app, &action, EndSessions { user: who.user.id, id: None, but: Some(who.session) }, false).await
}

async fn end(app: &App, action: &Action, command: EndSessions, own: bool) -> Result<Response, Problem> {
    let answer = app.propose(action, None, command).await?;
    answer.accepted()?;
    let mut response = Reply::none().answered(&answer).into_response();
    if own {
        forget(app, response.headers_mut());
    }
    Ok(response)
}
