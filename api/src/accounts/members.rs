//! `/api/v1/organizations/{organization}/members` and `…/invitations`: the members of an organization and their roles.

use axum::extract::State as Shared;
use booking::accounts::{Link, User, invited_as};
use booking::command::{Invite, RevokeInvitation, SetRole, TransferOwnership};
use booking::ids::{LinkId, OrganizationId, UserId};
use booking::keys::Scope;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::RoleJson;
use crate::action::Action;
use crate::app::App;
use crate::lists::{ListQuery, Page, page};
use crate::outcome::Outcome;
use crate::people;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Member)]
pub(crate) struct MemberJson {
    #[schema(value_type = String)]
    id: UserId,
    #[schema(value_type = String)]
    name: Box<str>,
    #[schema(value_type = String)]
    email: Box<str>,
    role: RoleJson,
}

fn member(user: &User, organization: OrganizationId) -> Option<MemberJson> {
    let role = RoleJson::of(user.role(organization)?);
    Some(MemberJson { id: user.id, name: user.name.clone(), email: user.email.clone(), role })
}

/// An invitation that was not accepted yet.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Invitation)]
pub(crate) struct InvitationJson {
    #[schema(value_type = String)]
    id: LinkId,
    #[schema(value_type = String)]
    email: Box<str>,
    role: Option<RoleJson>,
    sent_at: Time,
    ends_at: Time,
}

fn invitation(link: &Link) -> InvitationJson {
    InvitationJson {
        id: link.id,
        email: link.email.clone(),
        role: invited_as(link).map(|(_, role)| RoleJson::of(role)),
        sent_at: Time(link.sent_at_ms),
        ends_at: Time(link.ends_at_ms),
    }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/members", tag = "Organization",
    summary = "List an organization's members",
    responses((status = 200, description = "A page of members", body = Page<MemberJson>)))]
pub(crate) async fn list(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(id)?;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<UserId>()?);
    query.only(&[])?;
    let state = app.cluster.state();
    let members = state.members_of(id).filter(|user| after.is_none_or(|a| user.id > a));
    Ok(Reply::ok(&page(members, limit, |user| user.id, |user| member(user, id)))?.at(state.index()).hashed())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MemberPatch {
    role: RoleJson,
}

#[utoipa::path(patch, path = "/api/v1/organizations/{organization}/members/{user}", tag = "Organization",
    summary = "Change a member's role", description = "Takes effect at once. The last owner cannot get another role.",
    request_body = MemberPatch, responses((status = 200, description = "The member", body = MemberJson)))]
pub(crate) async fn update(
    Shared(app): Shared<App>,
    Id((organization, user)): Id<(OrganizationId, UserId)>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    let body: MemberPatch = action.json()?;
    let command = SetRole { organization, user, role: Some(body.role.role()) };
    let answer = app.propose(&action, organization, command).await?;
    shown(&app, &answer, (organization, user)).await
}

/// The member as he or she is at an answer.
async fn shown(
    app: &App,
    answer: &raft::Answer<UserId>,
    (organization, user): (OrganizationId, UserId),
) -> Result<Reply, Problem> {
    answer.accepted()?;
    let look = |state: &booking::State| state.user(user).and_then(|user| member(user, organization));
    Ok(Reply::ok(&app.after(answer.index, look).await?)?.answered(answer))
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/members/{user}/ownership", tag = "Organization",
    summary = "Transfer your ownership to another member",
    description = "The member becomes an owner, and you become staff.",
    responses((status = 200, description = "The new owner", body = MemberJson)))]
pub(crate) async fn transfer(
    Shared(app): Shared<App>,
    Id((organization, to)): Id<(OrganizationId, UserId)>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    action.no_body()?;
    let owner = || Kind::Conflict.detail("only an owner who is signed in can transfer ownership");
    let from = action.caller.signed_in().ok_or_else(owner)?.user.id;
    let command = TransferOwnership { organization, from, to };
    let answer = app.propose(&action, organization, command).await?;
    shown(&app, &answer, (organization, to)).await
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/members/{user}", tag = "Organization",
    summary = "Remove a member",
    description = "Takes effect at once. The last owner cannot be removed. Members can remove themselves.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(
    Shared(app): Shared<App>,
    Id((organization, user)): Id<(OrganizationId, UserId)>,
    action: Action,
) -> Result<Reply, Problem> {
    if action.caller.signed_in().is_none_or(|who| who.user.id != user) {
        action.caller.staff(Scope::Members)?.must_work_for(organization)?;
    }
    action.no_body()?;
    let command = SetRole { organization, user, role: None };
    done(&app.propose(&action, organization, command).await?)
}

fn done<R>(answer: &raft::Answer<R>) -> Result<Reply, Problem> {
    answer.accepted()?;
    Ok(Reply::none().answered(answer))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InvitationBody {
    #[schema(value_type = String, max_length = 200)]
    email: Box<str>,
    role: RoleJson,
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/invitations", tag = "Organization",
    summary = "Invite somebody to an organization",
    description = "Sends a link that is valid for a week. Whoever opens it becomes a member, and gets an account if \
        they have none.", request_body = InvitationBody,
    responses((status = 201, description = "The invitation", body = InvitationJson)))]
pub(crate) async fn invite(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    let body: InvitationBody = action.json()?;
    let email = people::known(&app, &body.email).map_or_else(|| people::address("/email", &body.email), Ok)?;
    action.sends_letter(&app)?;
    let id = app.mint(LinkId::mint);
    let command = Invite { id, organization, email, role: body.role.role() };
    let answer = app.propose(&action, organization, command).await?;
    let id = answer.reply()?;
    let link = app.after(answer.index, |state| state.link(*id).map(|link| invitation(link))).await?;
    Ok(Reply::created(&link)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/invitations", tag = "Organization",
    summary = "List open invitations",
    responses((status = 200, description = "A page of invitations", body = Page<InvitationJson>)))]
pub(crate) async fn invitations(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(id)?;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<LinkId>()?);
    query.only(&[])?;
    let (state, now_ms) = (app.cluster.state(), app.now_ms());
    let open = state.invitations_of(id).filter(|l| l.ends_at_ms > now_ms && after.is_none_or(|a| l.id > a));
    Ok(Reply::ok(&page(open, limit, |link| link.id, |link| invitation(link)))?.at(state.index()).hashed())
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/invitations/{link}", tag = "Organization",
    summary = "Revoke an invitation", responses((status = 204, description = "Revoked")))]
pub(crate) async fn revoke(
    Shared(app): Shared<App>,
    Id((organization, id)): Id<(OrganizationId, LinkId)>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    action.no_body()?;
    let command = RevokeInvitation { organization, id };
    done(&app.propose(&action, organization, command).await?)
}
