//! `/api/v1/sign-in-links`: one e-mailed link, after which a device is known by its address.

use axum::extract::State as AxumState;
use axum::response::{IntoResponse, Response};
use booking::command::{AskSignInLink, EndSessions, FollowSignInLink};
use booking::identity::accounts::LinkPurpose;
use booking::identity::accounts::known_devices::SignInMessage;
use booking::ids::{LinkId, OrganizationId, ShowtimeId};
use booking::limits;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::sessions;
use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{cookies, idempotency};
use crate::json::people;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SignInLinkRequest)]
pub(crate) struct AskBody {
    #[schema(format = "email", max_length = 200)]
    email: String,
    /// In whose name the e-mail is sent.
    #[schema(value_type = Option<String>)]
    organization: Option<OrganizationId>,
    /// A BCP 47 language tag.
    #[schema(value_type = Option<String>, max_length = 64)]
    language: Option<Box<str>>,
    /// Where the link is to lead on to.
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
}

#[utoipa::path(post, path = "/api/v1/sign-in-links", tag = "Accounts", summary = "Ask for a sign-in link",
    description = "The link works once, within half an hour. An address can have three unused ones. The response does \
        not reveal whether the address is known.", request_body = AskBody,
    responses((status = 202, description = "The e-mail will be sent shortly")))]
pub(crate) async fn ask(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let AskBody { email, organization, language, showtime } = request.json()?;
    let email = people::parse_email("/email", &email)?;
    app.http.email_attempts.admit(&email, request.client_ip())?;
    request.limit_message_rate(&app)?;
    let message = SignInMessage { link: app.mint(LinkId::mint), organization, language, showtime };
    Ok(app.commit(&request, None, AskSignInLink { email, message }).await?.accepted())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SignInLink)]
pub(crate) struct FollowBody {
    /// The token from the link: `usl_…`.
    token: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = KnownDevice)]
struct KnownJson {
    email: String,
}

#[utoipa::path(post, path = "/api/v1/sign-in-links/follow", tag = "Accounts", summary = "Use a sign-in link",
    description = "Sets the session cookie until the device signs out, for up to 400 days. It opens the address's \
        orders, cards and credit, but no account and no role. A session for another address ends.",
    request_body = FollowBody, responses((status = 200, description = "The address", body = KnownJson)))]
pub(crate) async fn follow(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    let gone = || Kind::NotFound.detail("the link has already been used, has expired, or was not copied completely");
    let link = app.tokens.verify_link(&request.json::<FollowBody>()?.token).ok_or_else(gone)?;
    let found = app.find(|state| state.link(link).cloned()).await?.filter(|link| link.purpose == LinkPurpose::SignIn);
    // Somebody who is signed in to their account keeps it.
    if let Some((link, user)) = found.zip(request.caller.signed_in().map(|signed_in| &signed_in.user))
        && user.has_email(&link.email)
    {
        return Ok(ApiResponse::ok(&KnownJson { email: user.email.to_string() })?.into_response());
    }
    let (session, device) = sessions::new_session(&app, &request);
    let result = app.propose_secret(&request, None, FollowSignInLink { link, session, device }).await?;
    let session = *result.reply_or(|_| gone())?;
    app.catch_up(result.index).await?;
    let email = app.cluster.state().session(session).and_then(|session| session.email.0.clone()).ok_or_else(gone)?;
    app.http.email_attempts.record_success(&email, request.client_ip());
    if let Some(earlier) = request.caller.proved().filter(|earlier| earlier.session != session) {
        let end = EndSessions { user: earlier.user.id, id: Some(earlier.session), except: None };
        // If this fails, the session is left without a cookie until it expires.
        drop(app.cluster.propose(None, request.command_request(idempotency::minted(), end)).await);
    }
    let mut response = ApiResponse::ok(&KnownJson { email: email.into() })?.with_result(&result).into_response();
    cookies::set_cookie(&app, response.headers_mut(), &app.tokens.session(session), limits::KNOWN_DEVICE_MS / 1_000);
    Ok(response)
}
