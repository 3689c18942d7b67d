//! `/api/v1/plans/{plan}/capacity`: a plan never changes, so a showtime gets another capacity by moving to a version
//! that has it.

use axum::extract::State as AxumState;
use booking::ids::PlanId;
use booking::limits;
use plan_import::ParsedPlan;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{PlanJson, import_or_preview, view};
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::holds::{AreaBody, resolve};

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CapacityBody {
    /// The new number of places in each of these areas.
    areas: Vec<AreaBody>,
}

#[utoipa::path(post, path = "/api/v1/plans/{plan}/capacity", tag = "Seating",
    summary = "Get a version of a plan with other capacities",
    description = "Changes no showtime: give them the returned plan. It has `capacity_of`, and is not offered for new \
        showtimes.", request_body = CapacityBody,
    responses((status = 201, description = "A new version", body = PlanJson),
        (status = 200, description = "A version that the venue already has", body = PlanJson)))]
pub(crate) async fn change(
    AxumState(app): AxumState<App>,
    Id(id): Id<PlanId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: CapacityBody = request.json()?;
    let plan = app.must_find(|state| state.plan(id).filter(|plan| plan.organization == organization).cloned()).await?;
    let (venue, max) = (plan.venue, limits::PLAN_PLACES_MAX);
    let areas = resolve(&plan, std::iter::empty(), body.areas.iter().map(|area| (&*area.area, area.quantity)))?.areas;
    let is_sold = |area: u16| plan.areas.get(usize::from(area)).is_some_and(|area| area.capacity > 0);
    if let Some(nth) = areas.iter().position(|wanted| !(1..=max).contains(&wanted.quantity) || !is_sold(wanted.area)) {
        let detail = format!("expected 1 to {max} places, in an area that already has some");
        return Err(Kind::RuleViolated.detail(detail).with("pointer", format!("/areas/{nth}")));
    }
    let original = plan.capacity_of.unwrap_or(id);
    let changed = app.catalogue.plan_pool.run(move || ParsedPlan::with_capacities(&plan, &areas, original)).await??;
    let same = app.cluster.state().plans().find(|plan| plan.venue == venue && plan.hash == changed.hash()).cloned();
    match same {
        Some(plan) => ApiResponse::ok(&view(&plan, Some(plan.id), None)),
        None => import_or_preview(&app, &request, venue, None, move || Ok((changed, Vec::new()))).await,
    }
}
