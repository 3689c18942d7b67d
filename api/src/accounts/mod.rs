//! `/api/v1/account`, `/api/v1/sessions`, members: who people are.
//!
//! One way leads to an account and back to it: `POST /account/links` sends a link to an address, and whoever follows it
//! (`POST /account/links/follow`) sets a password. A session is a cookie that no script can read; `passwords` hashes,
//! `attempts` slows down who guesses. Deliberately not here: what a role may do (`booking::accounts::roles`), who calls
//! (`caller`).

use axum::extract::State as Shared;
use axum::response::{IntoResponse, Response};
use booking::Payload;
use booking::accounts::{Purpose, Role, User};
use booking::command::{AskLink, DeleteUser, FollowLink, SetPassword, UpdateUser};
use booking::ids::{LinkId, OrganizationId, UserId};
use booking::reply::LinkOutcome;
use raft::Answer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::caller::lacks_factor;
use crate::idempotency::{self, Marked};
use crate::outcome::Outcome;
use crate::people;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Reading};
use crate::reply::Reply;
use crate::time::Time;
use factor::SecondFactorJson;
use passkeys::PasskeyJson;

pub(crate) mod attempts;
pub(crate) mod data;
pub(crate) mod factor;
pub(crate) mod members;
pub(crate) mod operators;
pub(crate) mod orders;
pub(crate) mod passkeys;
pub(crate) mod passwords;
pub(crate) mod sessions;

/// A member's role in an organization.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Role)]
pub(crate) enum RoleJson {
    /// Scans tickets at the door.
    Scanner,
    /// Manages the catalogue and sells tickets.
    Staff,
    /// Also manages members and API keys.
    Owner,
}

impl RoleJson {
    pub(crate) fn role(self) -> Role {
        match self {
            Self::Scanner => Role::Scanner,
            Self::Staff => Role::Staff,
            Self::Owner => Role::Owner,
        }
    }

    pub(crate) fn of(role: Role) -> Self {
        match role {
            Role::Scanner => Self::Scanner,
            Role::Staff => Self::Staff,
            Role::Owner => Self::Owner,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Membership)]
pub(crate) struct MembershipJson {
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    name: Box<str>,
    role: RoleJson,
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
    organizations: Vec<MembershipJson>,
    created_at: Time,
    /// The second factor used at sign-in.
    second_factor: Option<SecondFactorJson>,
    /// Whether the user must set up a second factor before doing anything else.
    second_factor_needed: bool,
    /// Devices that can sign in without a password.
    passkeys: Vec<PasskeyJson>,
}

pub(crate) fn view(app: &App, state: &booking::State, user: &User) -> AccountJson {
    let organizations = user.roles.iter().filter_map(|(id, role)| {
        let name = state.organization(*id)?.name.clone();
        Some(MembershipJson { organization: *id, name, role: RoleJson::of(*role) })
    });
    AccountJson {
        id: user.id,
        email: user.email.clone(),
        name: user.name.clone(),
        operator: user.is_operator,
        organizations: organizations.collect(),
        created_at: Time(user.created_at_ms),
        second_factor: user.second_factor.as_deref().map(SecondFactorJson::of),
        second_factor_needed: lacks_factor(app, user),
        passkeys: user.passkeys.iter().map(PasskeyJson::of).collect(),
    }
}

/// The account as it is at an answer.
async fn account<R>(app: &App, answer: &Answer<R>, user: UserId) -> Result<(Reply, u64), Problem> {
    let (view, version) =
        app.after(answer.index, |state| state.user(user).map(|user| (view(app, state, user), user.version))).await?;
    Ok((Reply::ok(&view)?.answered(answer).version(version), version))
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
pub(crate) async fn ask(Shared(app): Shared<App>, action: Action) -> Result<Response, Problem> {
    let body: LinkBody = action.json()?;
    let email = people::known(&app, &body.email).map_or_else(|| people::address("/email", &body.email), Ok)?;
    // Nobody sends letters to very many through this house.
    app.lookups.admit(&email, action.peer())?;
    action.sends_letter(&app)?;
    let of = action.caller.signed_in().map(|who| who.user.id);
    if let Some(user) = of {
        let needed = || Kind::RuleViolated.detail("password is required to change the account's address");
        passwords::prove(&app, &action, user, ("password", body.password.ok_or_else(needed)?)).await?;
    }
    let id = app.mint(LinkId::mint);
    let command = AskLink { id, email, of };
    let answer = secret_request(&app, &action, command)?.propose(&app, None).await?;
    answer.accepted()?;
    Ok(Reply::accepted().answered(&answer).into_response())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct FollowBody {
    /// `usl_…`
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
pub(crate) async fn follow(Shared(app): Shared<App>, action: Action) -> Result<Response, Problem> {
    let body: FollowBody = action.json()?;
    let gone = || Kind::NotFound.detail("the link has already been used, has expired, or was not copied completely");
    let link = app.tokens.read_link(&body.token).ok_or_else(gone)?;
    let found = app.find(|state| state.link(link).cloned()).await?.filter(|link| link.ends_at_ms > app.now_ms());
    // A letter may have come to somebody else's address: whoever reads it must not give away what was bought with it.
    if let Some(Purpose::Address(of)) = found.as_ref().map(|link| link.purpose)
        && action.caller.signed_in().is_none_or(|who| who.user.id != of)
    {
        let whose = "sign in to the account whose address you are changing, then follow the link again";
        return Err(Kind::TokenMissing.detail(whose));
    }
    let password = match (&body.password, &found) {
        (Some(password), Some(link)) => {
            app.lookups.admit(&link.email, action.peer())?;
            Some(passwords::hash(&app, "/password", password.clone()).await?)
        }
        // Of a link that leads nowhere only a repeat is answered, for which nothing is worth hashing.
        (None, _) | (_, None) => None,
    };
    let user = app.mint(UserId::mint);
    let name = body.name.as_deref().map(|name| people::name("/name", name)).transpose()?;
    let follow = |password| FollowLink { link, user, name: name.clone(), password };
    let mut marked = secret_request(&app, &action, follow(password))?;
    // Whoever follows it is nobody before, and may be a member after.
    marked.request.origin = Some(Box::new(action.origin()));
    let mut answer = marked.propose(&app, None).await?;
    let refuse = |rejection: &booking::Rejection| {
        let is_gone = matches!(rejection, booking::Rejection::NotFound(booking::Thing::Link));
        if is_gone { gone() } else { Problem::rejected(rejection, None) }
    };
    // Many orders get the new address bit by bit.
    let user = loop {
        if let LinkOutcome::Followed(user) = answer.reply_or(refuse)? {
            break *user;
        }
        answer = app.cluster.propose(None, action.request(idempotency::minted(), follow(None))).await?;
    };
    if let Some(link) = found {
        app.lookups.forgive(&link.email, action.peer());
    }
    let (reply, _) = account(&app, &answer, user).await?;
    let mut response = reply.into_response();
    // Not every link sets a password: whoever named the account's is signed in, after a repeat too. A link is no way around
    // the second factor: who has one signs in with it.
    let found = app.after(answer.index, |state| state.user(user).cloned()).await?;
    if let Some(password) = body.password.filter(|_| found.second_factor.is_none())
        && passwords::compare(&app, password, Some((*found.password).into())).await? != passwords::Compared::Wrong
    {
        sessions::begin(&app, &action, (&found, None), &mut response).await?;
    }
    Ok(response)
}

/// A request whose body has a secret in it: what stands in the log for it gives no hint at it.
pub(crate) fn secret_request<C: Payload>(app: &App, action: &Action, command: C) -> Result<Marked<C::Reply>, Problem> {
    action.marked(app, command, |body| action.mark_of(&app.tokens.request(body)))
}

#[utoipa::path(get, path = "/api/v1/account", tag = "Accounts", summary = "Get your account",
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let who = reading.caller.must_be_signed_in()?.user.id;
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    let user = state.user(who).ok_or_else(|| Kind::TokenInvalid.problem())?;
    Ok(Reply::ok(&view(&app, &state, user))?.at(state.index()).version(user.version))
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
pub(crate) async fn update(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let user = action.caller.must_be_signed_in()?.user.id;
    let body: AccountPatch = action.json()?;
    let name = people::name("/name", &body.name)?;
    let now = app.must_find(|s| s.user(user).map(|user| user.version)).await?;
    let expected = crate::conditional::expected(action.headers())?.unwrap_or(now);
    let answer = app.propose(&action, None, UpdateUser { user, expected, name }).await?;
    changed(&app, &answer, user).await
}

async fn changed(app: &App, answer: &Answer<UserId>, user: UserId) -> Result<Reply, Problem> {
    answer.accepted()?;
    Ok(account(app, answer, user).await?.0)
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
pub(crate) async fn password(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let who = action.caller.must_be_signed_in()?.clone();
    let body: PasswordBody = action.json()?;
    let found = passwords::prove(&app, &action, who.user.id, ("current", body.current)).await?;
    let password = passwords::hash(&app, "/new", body.new).await?;
    let session = Some(who.session);
    let command = SetPassword { user: who.user.id, password_at: found.password_at, password, renewed: false, session };
    let answer = secret_request(&app, &action, command)?.propose(&app, None).await?;
    changed(&app, &answer, who.user.id).await
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DeleteBody {
    password: String,
}

#[utoipa::path(post, path = "/api/v1/account/delete", tag = "Accounts", summary = "Delete your account",
    description = "Deletes all personal data. Organizations keep your orders for their accounts, without name, \
        addresses and answers. Your tickets stay valid and open through their links.", request_body = DeleteBody,
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(Shared(app): Shared<App>, action: Action) -> Result<Response, Problem> {
    let who = action.caller.must_be_signed_in()?.clone();
    let body: DeleteBody = action.json()?;
    passwords::prove(&app, &action, who.user.id, ("this", body.password)).await?;
    let delete = || DeleteUser { user: who.user.id };
    let mut answer = secret_request(&app, &action, delete())?.propose(&app, None).await?;
    // Many orders are gone through bit by bit.
    while let Ok(Some(_)) = &answer.outcome {
        answer = app.cluster.propose(None, action.request(idempotency::minted(), delete())).await?;
    }
    answer.accepted()?;
    let mut response = Reply::none().answered(&answer).into_response();
    sessions::forget(&app, response.headers_mut());
    Ok(response)
}
