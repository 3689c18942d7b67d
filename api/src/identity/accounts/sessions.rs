//! `/api/v1/sessions`: signing in and out. The session is a cookie that scripts cannot read.

use axum::extract::State as AxumState;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use booking::command::{BeginSession, EndSessions, SetPassword};
use booking::identity::accounts::{Proof, Session, User};
use booking::ids::SessionId;
use booking::{Request, State, limits};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::passwords::{self, PasswordCheck};
use super::{AccountJson, account_json, second_factor};
use crate::app::{App, random_u128};
use crate::http::caller::SignedIn;
use crate::http::cookies::{clear_cookie, set_cookie};
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::audit;
use crate::json::people;
use crate::json::time::Time;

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
    /// Whether the device has signed in by an e-mailed link, and not to the account.
    by_link: bool,
}

impl SessionJson {
    fn new(session: &Session, caller: &SignedIn) -> Self {
        Self {
            id: session.id,
            device: session.device.clone(),
            began_at: Time(session.began_at_ms),
            ends_at: Time(session.ends_at_ms),
            current: session.id == caller.session,
            by_link: session.email.is_some(),
        }
    }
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
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    let mut body: SignInBody = request.json()?;
    body.email = people::account_email(&app, &body.email).unwrap_or_else(|| people::email_for_lookup(&body.email));
    if let Err(problem) = app.identity.sign_in_attempts.admit(&body.email, request.client_ip()) {
        if app.identity.sign_in_attempts.has_recent_attempts(&body.email, request.client_ip()) {
            audit::record_guessing(&app, &request, &body.email, booking::identity::audit::Action::PasswordGuessed);
        }
        return Err(problem);
    }
    // A password that was just set through another node must be accepted.
    app.cluster.linearizable().await?;
    let found = app.cluster.state().user_by_address(&body.email).cloned();
    let hash = found.as_ref().map(|user| (*user.password).into());
    let check = passwords::verify(&app, body.password, hash).await?;
    let (Some(user), false) = (found, check == PasswordCheck::Wrong) else {
        return Err(Kind::SignInFailed.problem());
    };
    app.identity.sign_in_attempts.record_success(&body.email, request.client_ip());
    if let PasswordCheck::Rehashed(password) = check {
        let command = SetPassword {
            user: user.id,
            password_index: user.password_index,
            password,
            is_rehash: true,
            session: None,
        };
        // Best effort: if storing the new hash fails, the next sign-in tries again.
        drop(app.cluster.propose(None, request.command_request(idempotency::minted(), command)).await);
    }
    let proof = second_factor::verify_if_enabled(&app, &request, &user, body.code.as_deref()).await?;
    let json = account_json(&app, &app.cluster.state(), &user);
    let mut response = ApiResponse::created(&json)?.into_response();
    start_session(&app, &request, &user, proof, &mut response).await?;
    Ok(response)
}

/// The id and the description of the device for a new session.
pub(super) fn new_session(app: &App, request: &WriteRequest) -> (SessionId, Box<str>) {
    // The id uses wall-clock time, because OAuth clients compare the sign-in time with their own clocks.
    let id = SessionId::mint(app.wall_ms(), random_u128());
    let agent = request.headers().get(header::USER_AGENT).and_then(|v| v.to_str().ok()).unwrap_or_default();
    (id, agent.chars().filter(|c| !c.is_control()).take(limits::NAME_CHARS_MAX).collect())
}

/// Starts a session and sets its cookie on the response. A retry starts a second session, which is harmless.
pub(super) async fn start_session(
    app: &App,
    request: &WriteRequest,
    user: &User,
    proof: Option<Proof>,
    response: &mut Response,
) -> Result<(), Problem> {
    let (id, device) = new_session(app, request);
    let command = BeginSession { id, user: user.id, password_index: user.password_index, device, proof };
    let proposal = request.command_request(idempotency::minted(), command);
    // The caller is still anonymous, so `command_request` leaves out the IP address and request id. They are added here
    // for the audit log.
    let proposal = Request { origin: user.is_audited().then(|| Box::new(request.origin())), ..proposal };
    let result = app.cluster.propose(None, proposal).await?;
    // Rejected if, during verification, the password was changed, the code was used up or the user was deleted.
    result.accepted_or(|_| Kind::SignInFailed.problem())?;
    set_cookie(app, response.headers_mut(), &app.tokens.session(*result.reply()?), limits::SESSION_MS / 1_000);
    response.headers_mut().insert(crate::http::headers::LOG_INDEX, result.index.into());
    Ok(())
}

#[utoipa::path(get, path = "/api/v1/sessions", tag = "Accounts", summary = "List your sessions",
    responses((status = 200, description = "Your sessions, oldest first", body = SessionsJson)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let signed_in = request.caller.must_be_signed_in()?;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    state.ok(&SessionsJson { items: sessions_json(&state, signed_in) })
}

/// All sessions of the user and of the devices that are known by their address, oldest first.
pub(super) fn sessions_json(state: &State, signed_in: &SignedIn) -> Vec<SessionJson> {
    let devices = state.known_devices(&signed_in.user.email).filter(|device| device.user != signed_in.user.id);
    let mut all: Vec<_> = state.sessions_of(signed_in.user.id).chain(devices).collect();
    all.sort_by_key(|session| session.id);
    all.into_iter().map(|session| SessionJson::new(session, signed_in)).collect()
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SessionStatus)]
struct StatusJson {
    /// Whether the caller is signed in to an account.
    signed_in: bool,
    /// The address that the caller has proved, by an account or by a sign-in link.
    #[serde(skip_serializing_if = "Option::is_none")]
    email: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/sessions/status", tag = "Accounts", summary = "Ask whether you are signed in",
    description = "For pages, whose scripts cannot read the session cookie. Guests get an answer too.",
    responses((status = 200, description = "Whether the request has a valid session", body = StatusJson)))]
pub(crate) async fn status(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    let email = request.caller.proved().map(|proved| proved.user.email.to_string());
    let json = StatusJson { signed_in: request.caller.signed_in().is_some(), email };
    Ok(ApiResponse::ok(&json)?.at_index(app.cluster.applied()))
}

#[utoipa::path(delete, path = "/api/v1/sessions/{session}", tag = "Accounts", summary = "End one of your sessions",
    responses((status = 204, description = "Ended")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<SessionId>,
    request: WriteRequest,
) -> Result<Response, Problem> {
    let signed_in = request.caller.must_be_signed_in()?.clone();
    request.no_body()?;
    end_sessions(
        &app,
        &request,
        EndSessions { user: signed_in.user.id, id: Some(id), except: None },
        id == signed_in.session,
    )
    .await
}

#[utoipa::path(post, path = "/api/v1/sessions/sign-out", tag = "Accounts", summary = "Sign out",
    responses((status = 204, description = "Signed out")))]
pub(crate) async fn sign_out(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    request.no_body()?;
    // Without a session there is nothing to end, but a stale cookie is still cleared.
    let Some(signed_in) = request.caller.proved().cloned() else {
        let mut response = ApiResponse::no_content().into_response();
        clear_cookie(&app, response.headers_mut());
        return Ok(response);
    };
    end_sessions(
        &app,
        &request,
        EndSessions { user: signed_in.user.id, id: Some(signed_in.session), except: None },
        true,
    )
    .await
}

#[utoipa::path(delete, path = "/api/v1/sessions", tag = "Accounts", summary = "End all your other sessions",
    description = "Also signs out the devices that are known by a sign-in link. Such a device can call this too, but \
        ends no session of an account.",
    responses((status = 204, description = "Ended")))]
pub(crate) async fn delete_others(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    let signed_in = request.caller.must_have_proved()?.clone();
    request.no_body()?;
    end_sessions(
        &app,
        &request,
        EndSessions { user: signed_in.user.id, id: None, except: Some(signed_in.session) },
        false,
    )
    .await
}

async fn end_sessions(
    app: &App,
    request: &WriteRequest,
    command: EndSessions,
    is_current: bool,
) -> Result<Response, Problem> {
    let written = app.commit(request, None, command).await?;
    let mut response = written.no_content().into_response();
    if is_current {
        clear_cookie(app, response.headers_mut());
    }
    Ok(response)
}
