//! `/api/v1/venues/{venue}/plans` and `/api/v1/plans/{plan}`: seating plans. The `plan_import` crate parses them, on
//! the blocking pool and a few at a time.
//!
//! - `capacity`: a version of a plan with larger or smaller areas
//! - `geometry`, `export`: the data for a seat map, and the export to the open format
//! - `problems`: converting import errors to API error responses
//! - `warnings`: the cached warnings about stored plans

pub(crate) mod capacity;
pub(crate) mod export;
pub(crate) mod geometry;
mod problems;
pub(crate) mod warnings;

#[cfg(feature = "fuzz")]
pub(crate) mod fuzz;

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::catalogue::plans::{Plan, attribute};
use booking::command::{DeletePlan, ImportPlan};
use booking::ids::{OrganizationId, PlanId, VenueId};
use plan_import::{ParsedPlan, csv, generate, json};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::visibility;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::{LargeWriteRequest, WriteRequest};
use crate::json::time::Time;

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct SectionSummary {
    #[schema(value_type = String)]
    id: Box<str>,
    #[schema(value_type = String)]
    name: Box<str>,
    /// Number of seats in the section plus the capacity of its areas.
    places: u32,
}

/// A summary of a seating plan. Its seats are in the geometry.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Plan)]
pub(crate) struct PlanJson {
    /// Absent in a preview.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    id: Option<PlanId>,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    venue: VenueId,
    #[schema(value_type = String)]
    name: Box<str>,
    /// The plan of which this is a copy with other capacities. It is for some showtimes only, and no new version.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    capacity_of: Option<PlanId>,
    /// Identifies the content of the plan.
    hash: String,
    /// Number of seats plus the capacity of all areas.
    places: u32,
    seats: usize,
    areas: usize,
    #[schema(value_type = Vec<String>)]
    categories: Vec<Box<str>>,
    sections: Vec<SectionSummary>,
    /// After an import: what was changed or unclear in the file. Otherwise: problems in the plan, such as two seats
    /// with the same label in plans from older versions. Absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    warnings: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    preview: Option<PreviewJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    created_at: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct CategorySummary {
    #[schema(value_type = String)]
    name: Box<str>,
    places: u32,
}

/// Additional details in a preview.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PlanPreview)]
pub(crate) struct PreviewJson {
    /// Number of places by category.
    categories: Vec<CategorySummary>,
    /// Number of seats by attribute.
    attributes: BTreeMap<&'static str, u32>,
    /// Groups of adjacent seats as `[first, length]`, in ascending order.
    #[schema(value_type = Vec<Vec<u32>>)]
    runs: Vec<(u32, u32)>,
    /// Only for a generated plan: what a seat map needs to draw it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<plan_import::geometry::GeometryJson>)]
    geometry: Option<serde_json::Value>,
}

impl PreviewJson {
    fn with_geometry(plan: &Plan) -> Self {
        let geometry = plan_import::geometry::serialize(plan, None).ok();
        Self { geometry: geometry.and_then(|bytes| serde_json::from_slice(&bytes).ok()), ..Self::from_plan(plan) }
    }

    fn from_plan(plan: &Plan) -> Self {
        let mut places = vec![0_u32; plan.categories.len()];
        let seat_categories = plan.seats.iter().map(|s| (Some(s.category), 1));
        for (category, n) in seat_categories.chain(plan.areas.iter().map(|a| (a.category, a.capacity))) {
            if let Some(count) = category.and_then(|c| places.get_mut(usize::from(c))) {
                *count += n;
            }
        }
        let count_with = |bit: u8| plan.seats.iter().filter(|s| s.attributes & bit != 0).count() as u32;
        let attributes = attribute::NAMES.iter().map(|(bit, name)| (*name, count_with(*bit))).filter(|(_, n)| *n > 0);
        let categories = plan.categories.iter().zip(places);
        Self {
            categories: categories.map(|(c, places)| CategorySummary { name: c.name.clone(), places }).collect(),
            attributes: attributes.collect(),
            runs: plan.runs.iter().map(|r| (r.first, r.len)).collect(),
            geometry: None,
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ImportQuery {
    #[serde(default)]
    preview: bool,
    /// The name for a plan imported from CSV.
    name: Option<String>,
}

pub(crate) fn view(plan: &Plan, id: Option<PlanId>, warnings: Option<Vec<String>>) -> PlanJson {
    let mut places = vec![0_u32; plan.sections.len()];
    let row_counts = plan.rows.iter().map(|r| (r.section, r.len));
    for (section, n) in row_counts.chain(plan.areas.iter().map(|a| (a.section, a.capacity))) {
        if let Some(count) = places.get_mut(usize::from(section)) {
            *count += n;
        }
    }
    PlanJson {
        id,
        organization: plan.organization,
        venue: plan.venue,
        name: plan.name.clone(),
        capacity_of: *plan.capacity_of,
        hash: hex::encode(plan.hash),
        places: plan.places(),
        seats: plan.seats.len(),
        areas: plan.areas.len(),
        categories: plan.categories.iter().map(|c| c.name.clone()).collect(),
        sections: plan
            .sections
            .iter()
            .zip(places)
            .map(|(s, places)| SectionSummary { id: s.id.clone(), name: s.name.clone(), places })
            .collect(),
        // Only imports pass `warnings`. Their response leaves out the creation time, which this copy of the plan does
        // not have, so that the response is the same on every retry.
        created_at: warnings.is_none().then_some(Time(plan.created_at_ms)),
        warnings,
        preview: None,
    }
}

#[utoipa::path(post, path = "/api/v1/venues/{venue}/plans", tag = "Seating", summary = "Import a seating plan",
    description = "Accepts the open JSON format for seating plans, with these additions: `attributes` of seats \
        (`wheelchair`, `companion`, `restricted_view`, `aisle`), `capacity`, `area_id` and `category` of areas, and \
        `focal_point` of the plan. Unknown members are kept.\n\nAlso accepts CSV (`Content-Type: text/csv`) with \
        commas, semicolons or tabs. The first line names the columns: `section`, `row`, `seat`, `x`, `y`, `category`, \
        `attributes`, `area`, `capacity`, `id`. Each further line is a seat or an area. Files can be in UTF-8, \
        UTF-16 with its mark, or the `charset` in `Content-Type`.\n\nA plan has up to 16 MiB and 100,000 places, and no two places \
        with the same label. Names that differ only in case, spaces or Unicode form are treated as one. Seats are \
        ordered by position, or by number if they have none. `warnings` lists everything that was changed. If a plan \
        is refused, `pointer` (in CSV: `line` and `column`) says where it is wrong. A node reads two plans at a time \
        and answers 429 if too many are waiting.",
    params(("preview" = Option<bool>, Query, description = "Check the plan without saving it"),
        ("name" = Option<String>, Query, description = "Name of a plan imported from CSV")),
    request_body(content((Object = "application/json"), (String = "text/csv")), description = "A seating plan"),
    responses((status = 201, description = "The plan", body = PlanJson),
        (status = 200, description = "With `preview=true`: the plan that would be created", body = PlanJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(venue): Id<VenueId>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let query: ImportQuery = request.query()?;
    let csv = request.media_type().eq_ignore_ascii_case("text/csv");
    if !csv {
        request.must_be_json()?;
    }
    let (body, charset) = (request.body.clone(), request.charset().map(str::to_owned));
    let name = query.name.unwrap_or_else(|| "Seating plan".to_owned());
    let parse = move || {
        let text = plan_import::decode(&body, charset.as_deref())?;
        if csv { csv::parse(&text, &name) } else { json::parse(&text) }
    };
    import_or_preview(&app, &request, venue, query.preview.then_some(PreviewJson::from_plan), parse).await
}

#[utoipa::path(post, path = "/api/v1/venues/{venue}/plans/generate", tag = "Seating",
    summary = "Generate a seating plan",
    description = "Blocks of straight or curved rows with aisles, numbering schemes and a category for each row; \
        areas without numbered seats.",
    params(("preview" = Option<bool>, Query, description = "Check the plan without saving it")),
    request_body = generate::HallBody,
    responses((status = 201, description = "The plan", body = PlanJson),
        (status = 200, description = "With `preview=true`: the plan that would be created", body = PlanJson)))]
pub(crate) async fn generate(
    AxumState(app): AxumState<App>,
    Id(venue): Id<VenueId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let query: ImportQuery = request.query()?;
    let hall: generate::HallBody = request.json()?;
    import_or_preview(&app, &request, venue, query.preview.then_some(PreviewJson::with_geometry), move || {
        generate::build(&hall)
    })
    .await
}

/// Runs `parse` on the blocking pool, then proposes the plan or only returns a preview.
async fn import_or_preview(
    app: &App,
    request: &WriteRequest,
    venue: VenueId,
    preview: Option<fn(&Plan) -> PreviewJson>,
    parse: impl FnOnce() -> Result<(ParsedPlan, Vec<String>), plan_import::Error> + Send + 'static,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let id = app.mint(PlanId::mint);
    let parse = move || {
        let (plan, warnings) = parse()?;
        let plan = plan.assign(id, organization, venue);
        match plan.defect() {
            Some(defect) => Err(Kind::InvalidPlan.detail(defect.to_string()).with("pointer", "")),
            None => Ok((plan, warnings)),
        }
    };
    if let Some(preview) = preview {
        app.must_find(|s| s.venue(venue).filter(|v| v.organization == organization).map(|_| ())).await?;
        let respond = move || {
            let (plan, warnings) = parse()?;
            ApiResponse::ok(&PlanJson { preview: Some(preview(&plan)), ..view(&plan, None, Some(warnings)) })
        };
        return app.catalogue.plan_pool.run(respond).await?;
    }
    let (plan, warnings) = app.catalogue.plan_pool.run(parse).await??;
    let plan = Arc::new(plan);
    let written = app.commit(request, organization, ImportPlan(plan.clone())).await?;
    written.created(&view(&plan, Some(written.reply), Some(warnings)))
}

#[utoipa::path(get, path = "/api/v1/venues/{venue}/plans", tag = "Seating", summary = "List a venue's seating plans",
    params(SortParam),
    responses((status = 200, description = "A page of plans", body = Page<PlanJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(venue): Id<VenueId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (query, SortParam { sort }) = request.list()?;
    let limit = query.limit()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    visibility::venue(&state, &request.caller, venue).ok_or_else(|| Kind::NotFound.problem())?;
    let visible = query.sorted(sort, state.plans(), |p| p.id)?.filter(|p| {
        p.venue == venue
            && (request.caller.can_see_unpublished(p.organization) || visibility::plan_is_public(&state, p.id))
    });
    Ok(state.ok(&page(visible, limit, |p| p.id, |p| view(p, Some(p.id), None)))?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/plans/{plan}", tag = "Seating", summary = "Get a seating plan",
    responses((status = 200, description = "The plan", body = PlanJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<PlanId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (plan, index) = {
        let state = app.read(request.consistency(Consistency::Local)?).await?;
        let plan = visibility::plan(&state, &request.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
        (plan.clone(), state.index())
    };
    let warnings = app.catalogue.plan_warnings.get_or_check(&plan);
    let warnings = (!warnings.is_empty()).then(|| warnings.to_vec());
    Ok(ApiResponse::ok(&PlanJson { warnings, ..view(&plan, Some(plan.id), None) })?.at_index(index).with_body_etag())
}

#[utoipa::path(delete, path = "/api/v1/plans/{plan}", tag = "Seating", summary = "Delete a seating plan",
    description = "Works only if no showtime uses it and no earlier order needs it to name its seats.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<PlanId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    Ok(app.commit(&request, organization, DeletePlan { organization, id }).await?.no_content())
}
