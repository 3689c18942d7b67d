//! What would end with a member's role, and taking it over: their API keys, webhooks, apps, invitations and report
//! links. The rules are in `booking::identity::given_access`.

use std::collections::HashMap;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::TakeOverAccess;
use booking::identity::accounts::User;
use booking::identity::api_keys::Scope;
use booking::identity::given_access::{AccessId, GivenAccess};
use booking::ids::{OrganizationId, UserId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::accounts::{RoleJson, confirmation};
use crate::identity::api_keys::check_cluster_scope;
use crate::json::time::Time;

/// The member who answers for something. It ends when that member loses the right to make it.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Maker)]
pub(crate) struct MakerJson {
    #[schema(value_type = String)]
    id: UserId,
    name: String,
}

impl MakerJson {
    pub(crate) fn new(state: &State, maker: Option<UserId>) -> Option<Self> {
        let user = state.user(maker?)?;
        Some(Self { id: user.id, name: user.name.to_string() })
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = GivenAccessKind)]
enum KindJson {
    ApiKey,
    Webhook,
    App,
    Invitation,
    ReportLink,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GivenAccess)]
struct GivenAccessJson {
    kind: KindJson,
    /// For a report link, the ID of its event.
    id: String,
    /// The name of a key or an app, a webhook's URL, the invited address, or the event's title.
    name: String,
    /// Only known for keys and webhooks.
    #[serde(skip_serializing_if = "Option::is_none")]
    last_used_at: Option<Time>,
    /// True if the member is its maker, so that it ends with the change. False if its maker is unknown: it stays unless
    /// you delete it.
    ends: bool,
    /// Whether the caller is another owner who has all its scopes.
    can_take_over: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GivenAccessList)]
struct ListJson {
    items: Vec<GivenAccessJson>,
}

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
struct ListQuery {
    /// The member's next role. Leave it out if the member is to be removed.
    #[param(inline, nullable = false)]
    role: Option<RoleJson>,
    #[param(ignore)]
    consistency: Option<Consistency>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AccessTakeover)]
struct TakeoverBody {
    /// From the list of a member's given access.
    #[schema(min_items = 1, max_items = 1000)]
    ids: Vec<String>,
}

fn kind_and_id(id: AccessId) -> (KindJson, String) {
    match id {
        AccessId::ApiKey(id) => (KindJson::ApiKey, id.to_string()),
        AccessId::Webhook(id) => (KindJson::Webhook, id.to_string()),
        AccessId::App(id) => (KindJson::App, id.to_string()),
        AccessId::Invitation(id) => (KindJson::Invitation, id.to_string()),
        AccessId::PromoterLink(event) => (KindJson::ReportLink, event.to_string()),
    }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/members/{user}/given-access", tag = "Organization",
    summary = "List what would end with a member's role",
    description = "The API keys, webhooks, apps, invitations and report links that end if the member is removed or gets \
        this role. Those whose maker is unknown are listed too, if the member could have made them. Needs the scope \
        `members`, unless you are that member.",
    params(ListQuery), responses((status = 200, description = "The list", body = ListJson)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id((organization, user)): Id<(OrganizationId, UserId)>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let caller = request.caller.signed_in().map(|signed_in| &*signed_in.user);
    if caller.is_none_or(|caller| caller.id != user) {
        request.caller.staff(Scope::Members)?.must_work_for(organization)?;
    }
    let query: ListQuery = request.query()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let member = state.user(user).filter(|member| member.role(organization).is_some());
    let member = member.ok_or_else(|| Kind::NotFound.problem())?;
    let mut changed_member = User::clone(member);
    changed_member.set_role(organization, query.role.map(RoleJson::to_role));

    let is_affected = |access: &GivenAccess<'_>| match access.maker {
        Some(maker) => maker == user && !access.may_have_maker(&changed_member),
        None => access.is_of_kind_made_by(member) && !access.is_of_kind_made_by(&changed_member),
    };
    let successor = caller.filter(|caller| caller.id != user);
    let to_json = |access: GivenAccess<'_>| {
        let (kind, id) = kind_and_id(access.id);
        GivenAccessJson {
            kind,
            id,
            name: access.name.to_owned(),
            last_used_at: access.used_at_ms.map(Time),
            ends: access.maker.is_some(),
            can_take_over: successor.is_some_and(|successor| access.may_have_maker(successor)),
        }
    };
    state.ok(&ListJson { items: state.given_access(organization).filter(is_affected).map(to_json).collect() })
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/access-takeovers", tag = "Organization",
    summary = "Take over API keys, webhooks, apps, invitations and report links",
    description = "You become their maker, so that they outlast their former maker's role. Their secrets stay the same. \
        Only an owner who is signed in can do this.",
    request_body = TakeoverBody, responses((status = 204, description = "Taken over")))]
pub(crate) async fn take_over(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    let body: TakeoverBody = request.json()?;
    let not_an_owner =
        || Kind::Conflict.detail("only an owner who is signed in can take over").with_reason("not-an-owner");
    let owner = request.caller.signed_in().ok_or_else(not_an_owner)?.user.id;
    confirmation::require(&app, &request.caller, request.headers())?;
    let ids = {
        let state = app.read(Consistency::Linearizable).await?;
        let by_id: HashMap<String, GivenAccess<'_>> =
            state.given_access(organization).map(|access| (kind_and_id(access.id).1, access)).collect();
        let find = |id: &String| {
            let access = by_id.get(id).ok_or_else(|| Kind::NotFound.detail("one of these no longer exists"))?;
            check_cluster_scope(&request, access.scopes).map(|()| access.id)
        };
        body.ids.iter().map(find).collect::<Result<_, _>>()?
    };
    Ok(app.write(&request, organization, TakeOverAccess { organization, owner, ids }).await?.no_content())
}
