//! User accounts, sessions and memberships: `/api/v1/account`, `/api/v1/sessions` and related routes.
//!
//! Sign-up and password reset share one flow: `POST /account/links` e-mails a link, and the recipient follows it (`POST
//! /account/links/follow`) to set a password. A session is a cookie that scripts cannot read. `passwords` hashes
//! passwords and `http::rate_limits::attempts` throttles guessing. The permissions of each role are defined in
//! `booking`.

use axum::extract::State as AxumState;
use axum::response::{IntoResponse, Response};
use booking::command::reply::LinkOutcome;
use booking::command::{AskLink, DeleteUser, FollowLink, SetPassword, UpdateUser};
use booking::identity::accounts::{LinkPurpose, Role, User};
use booking::ids::{LinkId, OrganizationId, UserId};
use raft::CommandResult;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::lacks_factor;
use crate::http::cookies;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people;
use crate::json::time::Time;
use passkeys::PasskeyJson;
use second_factor::SecondFactorJson;

pub(crate) mod confirmation;
pub(crate) mod data;
pub(crate) mod known_devices;
pub(crate) mod operators;
pub(crate) mod orders;
pub(crate) mod passkeys;
pub(crate) mod passwords;
pub(crate) mod second_factor;
pub(crate) mod sessions;
pub(crate) mod staff;

/// A member's role in an organization.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Role)]
pub(crate) enum RoleJson {
    /// Scans tickets at the door.
    Scanner,
    /// Manages the catalogue and sells tickets. Pages call this role Manager.
    Staff,
    /// Also manages members and API keys.
    Owner,
    /// Sells, reserves, refunds single orders, keeps a till of their own, and scans.
    BoxOffice,
    /// Reads everything about money, and closes months.
    Accountant,
}

impl RoleJson {
    pub(crate) fn to_role(self) -> Role {
        match self {
            Self::Scanner => Role::Scanner,
            Self::Staff => Role::Staff,
            Self::Owner => Role::Owner,
            Self::BoxOffice => Role::BoxOffice,
            Self::Accountant => Role::Accountant,
        }
    }

    pub(crate) fn from_role(role: Role) -> Self {
        match role {
            Role::Scanner => Self::Scanner,
            Role::Staff => Self::Staff,
            Role::Owner => Self::Owner,
            Role::BoxOffice => Self::BoxOffice,
            Role::Accountant => Self::Accountant,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Membership)]
pub(crate) struct StaffRoleJson {
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    name: Box<str>,
    role: RoleJson,
    /// `true` if the organization takes payments on site at another cash register; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    other_register: Option<bool>,
    /// The zone in which the organization counts days. Absent until it has a venue.
    #[serde(skip_serializing_if = "Option::is_none")]
    time_zone: Option<String>,
    /// The language in whose alphabet it sorts people, such as `de`.
    language: String,
    uses: UsesJson,
}

/// What an organization has any of, so that its menu can leave out the rest.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Uses)]
struct UsesJson {
    /// Passes do not count.
    subscriptions: bool,
    memberships: bool,
    letters: bool,
}

/// The account of the user who is signed in.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Account)]
pub(crate) struct AccountJson {
    #[schema(value_type = String)]
    id: UserId,
    #[schema(value_type = String)]
    email: Box<str>,
    #[schema(value_type = String)]
    name: Box<str>,
    /// Whether the user is an operator of the cluster.
    operator: bool,
    organizations: Vec<StaffRoleJson>,
    created_at: Time,
    /// The second factor used at sign-in.
    second_factor: Option<SecondFactorJson>,
    /// Whether the user must set up a second factor before doing anything else.
    second_factor_needed: bool,
    /// Devices that can sign in without a password.
    passkeys: Vec<PasskeyJson>,
}

pub(crate) fn account_json(app: &App, state: &booking::State, user: &User) -> AccountJson {
    let organizations = user.roles.iter().filter_map(|(id, role)| {
        let name = state.organization(*id)?.name.clone();
        let other_register = state.uses_other_register(*id).then_some(true);
        let time_zone = crate::finance::books::accounting::zone_name(state, *id).map(str::to_owned);
        let features = UsesJson {
            subscriptions: state.packages_of(*id).any(|package| package.details.is_pass.is_none()),
            memberships: state.schemes_of(*id).next().is_some(),
            letters: state.letters_of(*id).next().is_some(),
        };
        Some(StaffRoleJson {
            organization: *id,
            name,
            role: RoleJson::from_role(*role),
            other_register,
            time_zone,
            language: people::sorting_language(state, *id),
            uses: features,
        })
    });
    AccountJson {
        id: user.id,
        email: user.email.clone(),
        name: user.name.clone(),
        operator: user.is_operator,
        organizations: organizations.collect(),
        created_at: Time(user.created_at_ms),
        second_factor: user.second_factor.as_deref().map(SecondFactorJson::new),
        second_factor_needed: lacks_factor(app, user),
        passkeys: user.passkeys.iter().map(PasskeyJson::new).collect(),
    }
}

/// Builds the response with the account as of the command's result. Also returns the account's version.
async fn account_response<R>(
    app: &App,
    result: &CommandResult<R>,
    user: UserId,
) -> Result<(ApiResponse, u64), Problem> {
    let (view, version) = app
        .find_after(result.index, |state| state.user(user).map(|user| (account_json(app, state, user), user.version)))
        .await?;
    Ok((ApiResponse::ok(&view)?.with_result(result).version_and_body(version), version))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LinkBody {
    #[schema(value_type = String, format = "email", max_length = 200)]
    email: Box<str>,
    /// Your current password, to change your e-mail address.
    password: Option<String>,
}

#[utoipa::path(post, path = "/api/v1/account/links", tag = "Accounts",
    summary = "Request a link to an account by e-mail",
    description = "To create an account or reset a password: the link is valid for half an hour. To change your own \
        e-mail address, send the new address with your password while signed in. The response does not reveal whether \
        there is an account. An address can have three unused links of each kind.", request_body = LinkBody,
    responses((status = 202, description = "The e-mail will be sent shortly")))]
pub(crate) async fn ask(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    let body: LinkBody = request.json()?;
    let email =
        people::account_email(&app, &body.email).map_or_else(|| people::parse_email("/email", &body.email), Ok)?;
    // Keeps this route from being used to send bulk e-mail.
    app.http.email_attempts.admit(&email, request.client_ip())?;
    request.limit_message_rate(&app)?;
    let user_id = request.caller.signed_in().map(|signed_in| signed_in.user.id);
    if let Some(user) = user_id {
        let password_required = || Kind::RuleViolated.detail("password is required to change the account's address");
        passwords::reauthenticate(&app, &request, user, "password", body.password.ok_or_else(password_required)?)
            .await?;
    }
    let id = app.mint(LinkId::mint);
    let command = AskLink { id, email, user: user_id };
    let result = app.propose_secret(&request, None, command).await?;
    result.accepted()?;
    Ok(ApiResponse::accepted().with_result(&result).into_response())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct FollowBody {
    /// The token from the link: `usl_…`.
    token: String,
    /// The user's name, for a new account.
    #[schema(value_type = Option<String>, max_length = 200)]
    name: Option<Box<str>>,
    /// For a new account, or to replace the password. At least 10 characters.
    #[schema(min_length = 10, max_length = 256)]
    password: Option<String>,
}

#[utoipa::path(post, path = "/api/v1/account/links/follow", tag = "Accounts", summary = "Use a link from an e-mail",
    description = "Each link works once. It creates an account, sets a new password (which ends all sessions and \
        removes all passkeys), changes the e-mail address, or accepts an invitation. To change the address, you must \
        be signed in to the account (otherwise 401 `token-missing`). If you send the account's password and it has no \
        second factor, you are also signed in.", request_body = FollowBody,
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn follow(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    let body: FollowBody = request.json()?;
    let gone = || Kind::NotFound.detail("the link has already been used, has expired, or was not copied completely");
    let link = app.tokens.verify_link(&body.token).ok_or_else(gone)?;
    let found = app.find(|state| state.link(link).cloned()).await?.filter(|link| link.ends_at_ms > app.now_ms());
    // A user can ask to change their address to someone else's. If that person follows the link while not signed in to
    // the user's account, their address and orders must not be attached to the account.
    if let Some(LinkPurpose::Address(owner)) = found.as_ref().map(|link| link.purpose)
        && request.caller.signed_in().is_none_or(|signed_in| signed_in.user.id != owner)
    {
        let detail = "sign in to the account whose address you are changing, then follow the link again";
        return Err(Kind::TokenMissing.detail(detail));
    }
    let password = match (&body.password, &found) {
        (Some(password), Some(link)) => {
            app.http.email_attempts.admit(&link.email, request.client_ip())?;
            Some(passwords::hash(&app, "/password", password.clone()).await?)
        }
        // If the link is no longer valid, only the retry of an earlier request can succeed, and a retry needs no
        // password hash.
        (None, _) | (_, None) => None,
    };
    let user = app.mint(UserId::mint);
    let name = body.name.as_deref().map(|name| people::parse_name("/name", name)).transpose()?;
    let follow = |password| FollowLink { link, user, name: name.clone(), password };
    let mut keyed = request.command_request(request.secret_idempotency(&app)?, follow(password));
    // Always record the origin: the caller may be anonymous now, but a member once the link is followed.
    keyed.origin = Some(Box::new(request.origin()));
    let mut result = app.cluster.propose(None, keyed).await?;
    let to_problem = |rejection: &booking::Rejection| {
        let is_gone = matches!(rejection, booking::Rejection::NotFound(booking::Resource::Link));
        if is_gone { gone() } else { Problem::rejected(rejection, None) }
    };
    // Changing the e-mail address on many orders takes several commands, each of which handles one batch.
    let user = loop {
        if let LinkOutcome::Followed(user) = result.reply_or(to_problem)? {
            break *user;
        }
        result = app.cluster.propose(None, request.command_request(idempotency::minted(), follow(None))).await?;
    };
    if let Some(link) = found {
        app.http.email_attempts.record_success(&link.email, request.client_ip());
    }
    let (reply, _) = account_response(&app, &result, user).await?;
    let mut response = reply.into_response();
    // Not every link sets a password, so sign the caller in only if they sent the account's password (also on a retry).
    // A link does not bypass the second factor: a user who has one must sign in separately.
    let found = app.find_after(result.index, |state| state.user(user).cloned()).await?;
    if let Some(password) = body.password.filter(|_| found.second_factor.is_none())
        && passwords::verify(&app, password, Some((*found.password).into())).await? != passwords::PasswordCheck::Wrong
    {
        sessions::start_session(&app, &request, &found, None, &mut response).await?;
    }
    Ok(response)
}

#[utoipa::path(get, path = "/api/v1/account", tag = "Accounts", summary = "Get your account",
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let user_id = request.caller.must_be_signed_in()?.user.id;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let user = state.user(user_id).ok_or_else(|| Kind::TokenInvalid.problem())?;
    Ok(state.ok(&account_json(&app, &state, user))?.version_and_body(user.version))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AccountPatch {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
}

#[utoipa::path(patch, path = "/api/v1/account", tag = "Accounts", summary = "Change your name",
    description = "To change your e-mail address, request a link with `POST /api/v1/account/links`.",
    request_body = AccountPatch, responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn update(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let user = request.caller.must_be_signed_in()?.user.id;
    let body: AccountPatch = request.json()?;
    let name = people::parse_name("/name", &body.name)?;
    let current_version = app.must_find(|s| s.user(user).map(|user| user.version)).await?;
    let expected = crate::http::conditional::expected_version(request.headers())?.unwrap_or(current_version);
    let result = app.propose(&request, None, UpdateUser { user, expected, name }).await?;
    updated_account_response(&app, &result, user).await
}

async fn updated_account_response(
    app: &App,
    result: &CommandResult<UserId>,
    user: UserId,
) -> Result<ApiResponse, Problem> {
    result.accepted()?;
    Ok(account_response(app, result, user).await?.0)
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PasswordBody {
    /// The current password.
    current: String,
    /// The new password: at least 10 characters.
    #[schema(min_length = 10, max_length = 256)]
    new: String,
}

#[utoipa::path(put, path = "/api/v1/account/password", tag = "Accounts", summary = "Change your password",
    description = "Ends all your other sessions.", request_body = PasswordBody,
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn password(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let signed_in = request.caller.must_be_signed_in()?.clone();
    let body: PasswordBody = request.json()?;
    let verified_user = passwords::reauthenticate(&app, &request, signed_in.user.id, "current", body.current).await?;
    let password = passwords::hash(&app, "/new", body.new).await?;
    let session = Some(signed_in.session);
    let command = SetPassword {
        user: signed_in.user.id,
        password_index: verified_user.password_index,
        password,
        is_rehash: false,
        session,
    };
    let result = app.propose_secret(&request, None, command).await?;
    updated_account_response(&app, &result, signed_in.user.id).await
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DeleteBody {
    password: String,
    /// Confirms that memberships and subscriptions end without a refund. Without this, an account that has one is
    /// refused with the reason `contract-running`.
    #[serde(default)]
    end_contracts: bool,
}

#[utoipa::path(post, path = "/api/v1/account/delete", tag = "Accounts", summary = "Delete your account",
    description = "Deletes all personal data. Organizations keep your orders for their accounts, without name, \
        addresses and answers. Your tickets stay valid and open through their links.", request_body = DeleteBody,
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    let signed_in = request.caller.must_be_signed_in()?.clone();
    let body: DeleteBody = request.json()?;
    passwords::reauthenticate(&app, &request, signed_in.user.id, "this", body.password).await?;
    app.cluster.linearizable().await?;
    if !body.end_contracts && app.cluster.state().deleting_ends_contract(&signed_in.user) {
        let detail = "a membership or subscription would end without a refund: confirm that with end_contracts";
        return Err(Kind::Conflict.detail(detail).with_reason("contract-running"));
    }
    let delete = || DeleteUser { user: signed_in.user.id };
    let mut result = app.propose_secret(&request, None, delete()).await?;
    // Removing the personal data from many orders takes several commands, each of which handles one batch.
    while let Ok(Some(_)) = &result.outcome {
        result = app.cluster.propose(None, request.command_request(idempotency::minted(), delete())).await?;
    }
    result.accepted()?;
    let mut response = ApiResponse::no_content().with_result(&result).into_response();
    cookies::clear_cookie(&app, response.headers_mut());
    Ok(response)
}
