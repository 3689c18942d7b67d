//! `/api/v1/seat-rights`: reading them, as staff or with a right's code.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::identity::api_keys::Scope;
use booking::ids::{CustomerId, PackageId, RightId};
use booking::selling::packages::renewal::{Rank, SeatRight};
use serde::Deserialize;

use super::view::{RightJson, RightViews, StateJson};
use crate::app::App;
use crate::http::caller::Caller;
use crate::http::pagination::{self, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;

/// The right that the caller has the code of, or may read as staff.
pub(super) fn visible<'s>(state: &'s State, caller: &Caller, id: RightId) -> Option<&'s Arc<SeatRight>> {
    let has_code = caller.seat_right() == Some(id);
    state.seat_right(id).filter(|one| caller.can_read_orders(one.organization) || (has_code && state.is_invited(one)))
}

pub(super) fn json(app: &App, caller: &Caller, id: RightId) -> Result<RightJson, Problem> {
    let copy = app.cluster.detach();
    let right = visible(copy.state(), caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    let views = RightViews::new(copy.state(), right.package, app.now_ms()).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(views.for_caller(app, caller, right, true))
}

/// It has the whole rank, because the right that it names may be gone by the next page.
fn cursor((since_ms, id): Rank) -> String {
    format!("{since_ms}.{id}")
}

fn parse_cursor(text: &str) -> Result<Rank, Problem> {
    let rank = text.split_once('.').and_then(|(since_ms, id)| Some((since_ms.parse().ok()?, id.parse().ok()?)));
    rank.ok_or_else(|| Problem::malformed("query", "cursor", "this is not a cursor of this list"))
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    package: Option<PackageId>,
    customer: Option<CustomerId>,
    state: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/seat-rights", tag = "Packages", summary = "List seat rights",
    description = "With a right's code as `Authorization: Bearer urt_CODE`, that right. Staff get their \
        organization's, the most senior first.",
    params(("package" = Option<String>, Query, description = "Only in this package"),
        ("customer" = Option<String>, Query, description = "Only of this customer"),
        ("state" = Option<String>, Query, description = "Only in this state")),
    responses((status = 200, description = "A page of seat rights", body = Page<RightJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, ListFilter { package, customer, state: wanted_state }) = request.list()?;
    let caller = &request.caller;
    let wanted = wanted_state.as_deref().map(|name| serde_json::from_value::<StateJson>(name.into())).transpose();
    let wanted = wanted.map_err(|error| Problem::malformed("query", "state", &error.to_string()))?;
    let (limit, after) = (query.limit()?, query.after::<String>()?.as_deref().map(parse_cursor).transpose()?);
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    if let Some(id) = caller.seat_right().filter(|_| package.is_none() && customer.is_none()) {
        return ApiResponse::ok(&Page { items: vec![json(&app, caller, id)?], next_cursor: None });
    }
    let (organization, copy) = (caller.staff_with_any(&[Scope::Read, Scope::Sell])?.organization, app.cluster.detach());
    let (state, now_ms) = (copy.state(), app.now_ms());
    let all: Box<dyn Iterator<Item = &Arc<SeatRight>>> = match (customer, package) {
        (Some(customer), _) => {
            let customer = crate::customers::own(state, organization, customer).into_iter();
            let mut own: Vec<_> = customer.flat_map(|customer| state.rights_of_customer(customer.id)).collect();
            own.sort_by_key(|right| right.rank());
            Box::new(own.into_iter())
        }
        (None, Some(package)) => Box::new(state.rights_in_from(package, after.unwrap_or_default())),
        (None, None) => {
            let mut own: Vec<_> = state.packages_of(organization).flat_map(|one| state.rights_in(one.id)).collect();
            own.sort_by_key(|right| right.rank());
            Box::new(own.into_iter())
        }
    };
    let all = all.filter(|right| {
        right.organization == organization
            && after.is_none_or(|after| right.rank() > after)
            && package.is_none_or(|package| right.package == package)
            && wanted.is_none_or(|wanted| StateJson::new(&right.state) == wanted)
    });
    let Page { items, next_cursor } = pagination::page(all, limit, |right| cursor(right.rank()), |right| right);
    let items = items.chunk_by(|a, b| a.package == b.package).flat_map(|together| {
        let views = together.first().and_then(|first| RightViews::new(state, first.package, now_ms));
        let json = |right: &&Arc<SeatRight>| Some(views.as_ref()?.for_caller(&app, caller, right, customer.is_some()));
        together.iter().filter_map(json).collect::<Vec<_>>()
    });
    Ok(ApiResponse::ok(&Page { items: items.collect(), next_cursor })?.at_index(copy.index()).with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/seat-rights/{right}", tag = "Packages", summary = "Get a seat right",
    description = "With its code, or as staff.",
    responses((status = 200, description = "The seat right", body = RightJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<RightId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    Ok(ApiResponse::ok(&json(&app, &request.caller, id)?)?.with_body_etag())
}
