//! Memberships. This file has `/api/v1/memberships`, where staff find, grant and change them. Buying one is a line of
//! an order.
//!
//! - `schemes`, `imports`: what can be joined, and members from another system
//! - `proof`, `own`: who a request is for, and what members do by themselves
//! - `view`: memberships as JSON
//! - `house_time`: when it is midnight at the house

pub(crate) mod house_time;
pub(crate) mod imports;
pub(crate) mod own;
pub(crate) mod proof;
pub(crate) mod schemes;
pub(crate) mod view;

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::{ChangeMembership, GrantMembership, MembershipChange};
use booking::ids::{CustomerId, MembershipId, SchemeId};
use booking::selling::memberships::Membership;
use itertools::Itertools as _;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{self, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use view::{MembershipJson, end_of_day};

fn json(app: &App, id: MembershipId) -> Result<MembershipJson, Problem> {
    app.find_written(|state| Some(MembershipJson::new(state, state.membership(id)?, app.now_ms())))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewMembership)]
pub(crate) struct GrantBody {
    #[schema(value_type = String)]
    scheme: SchemeId,
    #[schema(value_type = String)]
    customer: CustomerId,
    /// Its last day. By default it lasts for the scheme's `months`.
    #[schema(format = Date)]
    valid_until: Option<String>,
    /// Of its e-mails, as a BCP 47 language tag.
    #[schema(value_type = Option<String>)]
    language: Option<Box<str>>,
}

#[utoipa::path(post, path = "/api/v1/memberships", tag = "Memberships", summary = "Grant a membership",
    description = "Without payment. It starts now, or when the customer's present one in the scheme ends. The card is \
        e-mailed.", request_body = GrantBody, responses((status = 201, description = "The membership", body = MembershipJson)))]
pub(crate) async fn grant(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let GrantBody { scheme, customer, valid_until, language } = request.json()?;
    let (id, ends_at_ms) = (app.mint(MembershipId::mint), valid_until.as_deref().map(end_of_day).transpose()?);
    let command = GrantMembership { id, organization, scheme, customer, ends_at_ms, language };
    let written = app.write(&request, organization, command).await?;
    written.created(&json(&app, written.reply)?)
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    scheme: Option<SchemeId>,
    customer: Option<CustomerId>,
    code: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/memberships", tag = "Memberships", summary = "List memberships",
    description = "Oldest first. Each renewal is a membership of its own.",
    params(("scheme" = Option<String>, Query, description = "Only in this scheme"),
        ("customer" = Option<String>, Query, description = "Only of this customer"),
        ("code" = Option<String>, Query, description = "Only with this number on the card")),
    responses((status = 200, description = "A page of memberships", body = Page<MembershipJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { scheme, customer, code }) = request.list()?;
    let (limit, after, now_ms) = (query.limit()?, query.after::<MembershipId>()?, app.now_ms());
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let numbered = code.as_ref().map(|code| state.memberships_numbered(organization, code).collect::<Vec<_>>());
    let own = customer.map(|id| state.memberships_of_customer(id).collect::<Vec<_>>());
    let mut few: Option<Vec<_>> = match (own, numbered) {
        (Some(own), Some(numbered)) => Some(own.into_iter().filter(|one| numbered.contains(one)).collect()),
        (own, numbered) => own.or(numbered),
    };
    if let Some(few) = &mut few {
        few.sort_by_key(|one| one.id);
    }
    let every = few.is_none().then(|| state.memberships_of(organization, after.unwrap_or_default()));
    let all = few.into_iter().flatten().chain(every.into_iter().flatten()).filter(|one| {
        one.organization == organization
            && scheme.is_none_or(|id| id == one.scheme)
            && after.is_none_or(|id| one.id > id)
    });
    let page =
        pagination::page(all, limit, |one| one.id, |one: &Arc<Membership>| MembershipJson::new(&state, one, now_ms));
    Ok(state.ok(&page)?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/memberships/{membership}", tag = "Memberships", summary = "Get a membership",
    responses((status = 200, description = "The membership", body = MembershipJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<MembershipId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let found = state.membership(id).filter(|one| one.organization == organization);
    let json = MembershipJson::new(&state, found.ok_or_else(|| Kind::NotFound.problem())?, app.now_ms());
    Ok(state.ok(&json.with_qr_svg())?.with_body_etag())
}

/// Exactly one of these.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MembershipChange)]
pub(crate) struct ChangeBody {
    /// True ends it without a refund, and false undoes that.
    ended: Option<bool>,
    /// True records that the member has cancelled: their last period runs to its end, and they are not asked to renew.
    /// False undoes that.
    cancelled: Option<bool>,
    /// Another last day. The customer's later periods in the scheme move with it.
    #[schema(format = Date)]
    valid_until: Option<String>,
    /// Activates a gift for this customer, or moves the membership to them.
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
}

async fn change(
    app: &App,
    request: &WriteRequest,
    id: MembershipId,
    change: MembershipChange,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.write(request, organization, ChangeMembership { organization, id, change }).await?.ok(&json(app, id)?)
}

#[utoipa::path(patch, path = "/api/v1/memberships/{membership}", tag = "Memberships", summary = "Change a membership",
    description = "To give its price back, refund its line of the order, which also ends it.", request_body = ChangeBody,
    responses((status = 200, description = "The membership", body = MembershipJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<MembershipId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let ChangeBody { ended, cancelled, valid_until, customer } = request.json()?;
    let changes = [
        ended.map(|ended| if ended { MembershipChange::End } else { MembershipChange::Reinstate }),
        cancelled.map(MembershipChange::SetCancelled),
        valid_until.as_deref().map(end_of_day).transpose()?.map(MembershipChange::EndAt),
        customer.map(MembershipChange::GiveTo),
    ];
    let wrong =
        |_| Problem::malformed("body", "", "expected exactly one of ended, cancelled, valid_until and customer");
    let wanted = changes.into_iter().flatten().exactly_one().map_err(wrong)?;
    change(&app, &request, id, wanted).await
}

#[utoipa::path(post, path = "/api/v1/memberships/{membership}/emails", tag = "Memberships", summary = "E-mail a member's card",
    responses((status = 200, description = "The membership", body = MembershipJson)))]
pub(crate) async fn send_card(
    AxumState(app): AxumState<App>,
    Id(id): Id<MembershipId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    change(&app, &request, id, MembershipChange::SendCard).await
}
