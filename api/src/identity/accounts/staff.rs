//! `/api/v1/organizations/{organization}/members` and `…/invitations`: the members of an organization and their roles.

use axum::extract::State as AxumState;
use booking::command::{Invite, RevokeInvitation, SetRole, TransferOwnership};
use booking::identity::accounts::{Link, User, invited_as};
use booking::identity::api_keys::Scope;
use booking::ids::{LinkId, OrganizationId, UserId};
use booking::messages::contacts::Channel;
use booking::{Added, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::RoleJson;
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::http::caller::Caller;
use crate::http::outcome::Written;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people;
use crate::json::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Member)]
pub(crate) struct StaffMemberJson {
    #[schema(value_type = String)]
    id: UserId,
    #[schema(value_type = String)]
    name: Box<str>,
    #[schema(value_type = String)]
    email: Box<str>,
    role: RoleJson,
}

pub(crate) fn member(user: &User, organization: OrganizationId) -> Option<StaffMemberJson> {
    let role = RoleJson::from_role(user.role(organization)?);
    Some(StaffMemberJson { id: user.id, name: user.name.clone(), email: user.email.clone(), role })
}

/// An invitation that has not been accepted yet.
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
    /// Whether whoever accepts it also becomes an operator.
    #[schema(required = false)]
    operator: bool,
    /// False if the cluster has no mail server.
    #[schema(required = false)]
    by_email: bool,
    /// The link to pass on, if there is no mail server. Where it is absent, an operator finds it in the outbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    link: Option<String>,
}

fn invitation(app: &App, state: &State, caller: &Caller, link: &Link) -> InvitationJson {
    let by_email = app.config.sends(state, Channel::Email) && state.is_live();
    // Anyone with the link can open an account for the address, and so see its orders with every organization.
    let is_harmless = state.organizations().nth(1).is_none()
        && caller.can_read_orders(caller.organization().unwrap_or_default())
        && link.as_operator.is_none()
        && state.user_by_address(&link.email).is_none();
    let shows_link = !by_email && (is_harmless || caller.must_have_scope(&[Scope::Cluster]).is_ok());
    let site = base_url(app);
    InvitationJson {
        id: link.id,
        email: link.email.clone(),
        role: invited_as(link).map(|(_, role)| RoleJson::from_role(role)),
        sent_at: Time(link.sent_at_ms),
        ends_at: Time(link.ends_at_ms),
        operator: link.as_operator.is_some(),
        by_email,
        link: shows_link.then(|| format!("{site}/account?for=invitation#{}", app.tokens.link(link.id))),
    }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/members", tag = "Organization",
    summary = "List an organization's members",
    responses((status = 200, description = "A page of members", body = Page<StaffMemberJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<UserId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let members = state.staff_of(id).filter(|user| after.is_none_or(|a| user.id > a));
    Ok(state.ok(&page(members, limit, |user| user.id, |user| member(user, id)))?.with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MemberPatch {
    role: RoleJson,
}

#[utoipa::path(patch, path = "/api/v1/organizations/{organization}/members/{user}", tag = "Organization",
    summary = "Change a member's role", 
    description = "Takes effect at once. The last owner cannot get another role. The member's API keys and other \
        `given-access` end if the new role could not have made them.",
    request_body = MemberPatch, responses((status = 200, description = "The member", body = StaffMemberJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id((organization, user)): Id<(OrganizationId, UserId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    let body: MemberPatch = request.json()?;
    let command = SetRole { organization, user, role: Some(body.role.to_role()) };
    let written = app.write(&request, organization, command).await?;
    member_response(&app, &written, organization, user)
}

fn member_response(
    app: &App,
    written: &Written<UserId>,
    organization: OrganizationId,
    user: UserId,
) -> Result<ApiResponse, Problem> {
    let lookup = |state: &State| state.user(user).and_then(|user| member(user, organization));
    written.ok(&app.find_written(lookup)?)
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/members/{user}/ownership", tag = "Organization",
    summary = "Transfer your ownership to another member",
    description = "The member becomes an owner, and you become staff. Your API keys, webhooks, apps and invitations \
        end.",
    responses((status = 200, description = "The new owner", body = StaffMemberJson)))]
pub(crate) async fn transfer(
    AxumState(app): AxumState<App>,
    Id((organization, to)): Id<(OrganizationId, UserId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    request.no_body()?;
    let not_owner =
        || Kind::Conflict.detail("only an owner who is signed in can transfer ownership").with_reason("not-an-owner");
    let from = request.caller.signed_in().ok_or_else(not_owner)?.user.id;
    let written = app.write(&request, organization, TransferOwnership { organization, from, to }).await?;
    member_response(&app, &written, organization, to)
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/members/{user}", tag = "Organization",
    summary = "Remove a member",
    description = "Takes effect at once. The last owner cannot be removed. Members can remove themselves. The \
        member's API keys and other `given-access` end, unless another owner has taken them over.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id((organization, user)): Id<(OrganizationId, UserId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    if request.caller.signed_in().is_none_or(|signed_in| signed_in.user.id != user) {
        request.caller.staff(Scope::Members)?.must_work_for(organization)?;
    }
    request.no_body()?;
    Ok(app.commit(&request, organization, SetRole { organization, user, role: None }).await?.no_content())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InvitationBody {
    #[schema(value_type = String, max_length = 200)]
    email: Box<str>,
    role: RoleJson,
    /// Also make them an operator. Needs the scope `cluster`.
    operator: Option<bool>,
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/invitations", tag = "Organization",
    summary = "Invite somebody to an organization",
    description = "Sends a link that is valid for a week. Whoever opens it becomes a member, and gets an account if \
        they have none.", request_body = InvitationBody,
    responses((status = 201, description = "The invitation", body = InvitationJson)))]
pub(crate) async fn invite(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    let body: InvitationBody = request.json()?;
    let email =
        people::account_email(&app, &body.email).map_or_else(|| people::parse_email("/email", &body.email), Ok)?;
    let as_operator = Added((body.operator == Some(true)).then_some(()));
    if as_operator.is_some() {
        request.caller.staff(Scope::Cluster)?;
    }
    request.limit_message_rate(&app)?;
    let id = app.mint(LinkId::mint);
    let command = Invite { id, organization, email, role: body.role.to_role(), as_operator };
    let written = app.write(&request, organization, command).await?;
    let id = &written.reply;
    let link = app.find_written(|state| state.link(*id).map(|link| invitation(&app, state, &request.caller, link)))?;
    written.created(&link)
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/invitations", tag = "Organization",
    summary = "List open invitations",
    responses((status = 200, description = "A page of invitations", body = Page<InvitationJson>)))]
pub(crate) async fn invitations(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    let (query, NoFilter {}) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<LinkId>()?);
    let (state, now_ms) = (app.cluster.state(), app.now_ms());
    let open = state.invitations_of(id).filter(|l| l.ends_at_ms > now_ms && after.is_none_or(|a| l.id > a));
    Ok(ApiResponse::ok(&page(open, limit, |link| link.id, |link| invitation(&app, &state, &request.caller, link)))?
        .at_index(state.index())
        .with_body_etag())
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/invitations/{link}", tag = "Organization",
    summary = "Revoke an invitation", responses((status = 204, description = "Revoked")))]
pub(crate) async fn revoke(
    AxumState(app): AxumState<App>,
    Id((organization, id)): Id<(OrganizationId, LinkId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    request.no_body()?;
    Ok(app.commit(&request, organization, RevokeInvitation { organization, id }).await?.no_content())
}
