//! Suggests duplicates, merges them, and undoes that.

use std::collections::HashSet;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::CustomerChange;
use booking::ids::CustomerId;
use search::customers::DuplicateReason;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::consents::ConsentJson;
use super::view::{CustomerJson, DetailsJson, ProfileJson};
use super::{change, find, indexes};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::memberships::view::MembershipJson;

const PAIRS_MAX: usize = 100;

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = DuplicateReason)]
enum ReasonJson {
    Phone,
    NameAndPostalAddress,
    NameAndSimilarEmail,
    Name,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Duplicate)]
struct DuplicateJson {
    customer: CustomerJson,
    other: CustomerJson,
    reason: ReasonJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Duplicates)]
struct DuplicatesJson {
    /// At most 100.
    pairs: Vec<DuplicateJson>,
    /// Whether others follow once these have been merged or dismissed.
    more: bool,
}

fn open_pairs(
    state: &State,
    found: impl Iterator<Item = ([CustomerId; 2], DuplicateReason)>,
    now_ms: u64,
) -> DuplicatesJson {
    let mut seen = HashSet::new();
    let mut open = found.filter_map(|([a, b], reason)| {
        let (a, b) = (state.customer(a)?, state.customer(b)?);
        let is_settled = a.id == b.id
            || (a.household().is_some() && a.household() == b.household() && !a.details.has_name(&b.details.name))
            || a.maintenance.not_duplicates.contains(&b.id)
            || b.maintenance.not_duplicates.contains(&a.id);
        (!is_settled && seen.insert((a.id.min(b.id), a.id.max(b.id)))).then(|| DuplicateJson {
            customer: CustomerJson::new(state, a, now_ms),
            other: CustomerJson::new(state, b, now_ms),
            reason: match reason {
                DuplicateReason::Phone => ReasonJson::Phone,
                DuplicateReason::NameAndPostalAddress => ReasonJson::NameAndPostalAddress,
                DuplicateReason::NameAndSimilarEmail => ReasonJson::NameAndSimilarEmail,
                DuplicateReason::Name => ReasonJson::Name,
            },
        })
    });
    DuplicatesJson { pairs: open.by_ref().take(PAIRS_MAX).collect(), more: open.next().is_some() }
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    customer: Option<CustomerId>,
}

#[utoipa::path(get, path = "/api/v1/customer-duplicates", tag = "Customers", summary = "Get possible duplicates",
    params(("customer" = Option<String>, Query, description = "Only those of this customer")),
    responses((status = 200, description = "Pairs of customers, with what they have in common", body = DuplicatesJson)))]
pub(crate) async fn duplicates(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { customer }) = request.list()?;
    query.reject_pagination()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (only, now_ms, at) = (customer, app.now_ms(), app.cluster.applied());
    let json = indexes::query(&app, organization, move |state, index| match only {
        Some(id) => open_pairs(state, index.duplicates_of(id), now_ms),
        None => open_pairs(state, index.duplicates(), now_ms),
    });
    Ok(ApiResponse::ok(&json.await?)?.at_index(at).with_body_etag())
}

#[utoipa::path(delete, path = "/api/v1/customers/{customer}/duplicates/{other}", tag = "Customers",
    summary = "Stop suggesting two customers as duplicates", description = "They can still be merged.",
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn dismiss(
    AxumState(app): AxumState<App>,
    Id((id, other)): Id<(CustomerId, CustomerId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    change(&app, &request, id, CustomerChange::NotDuplicate(other)).await
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MergePreview)]
struct PreviewJson {
    details: DetailsJson,
    consents: Vec<ConsentJson>,
    /// The memberships that move so that periods do not overlap, with their new dates.
    moved_memberships: Vec<MembershipJson>,
}

#[utoipa::path(get, path = "/api/v1/customers/{customer}/merges/{other}/preview", tag = "Customers",
    summary = "Preview a merge", responses((status = 200, description = "The customer after the merge", body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id((id, other)): Id<(CustomerId, CustomerId)>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    let kept = find(&app, &request.caller, id).await?;
    let (now_ms, state) = (app.now_ms(), app.cluster.state());
    let [details, _] = state.merged_details(&kept, other).map_err(|rejection| Problem::rejected(&rejection, None))?;
    let moved = state.periods_moved_by_merge(kept.id, other, now_ms);
    let json = PreviewJson {
        details: DetailsJson::new(&details),
        consents: ConsentJson::current(&state, &[kept.id, other]),
        moved_memberships: moved.iter().map(|one| MembershipJson::new(&state, one, now_ms)).collect(),
    };
    Ok(ApiResponse::ok(&json)?.at_index(state.index()))
}

#[utoipa::path(put, path = "/api/v1/customers/{customer}/merges/{other}", tag = "Customers",
    summary = "Merge another customer into this one",
    description = "It gains the other's orders, and the details that it lacks. A refusal of marketing by either counts.",
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn merge(
    AxumState(app): AxumState<App>,
    Id((id, other)): Id<(CustomerId, CustomerId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    change(&app, &request, id, CustomerChange::Merge(other)).await
}

#[utoipa::path(delete, path = "/api/v1/customers/{customer}/merges/{other}", tag = "Customers", summary = "Undo a merge",
    description = "The other gets back its details and orders, and those placed with its e-mail addresses since. \
        Nothing else is corrected: for that, use `…/undo`.",
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn undo(
    AxumState(app): AxumState<App>,
    Id((id, other)): Id<(CustomerId, CustomerId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    change(&app, &request, id, CustomerChange::Unmerge(other)).await
}
