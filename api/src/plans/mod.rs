//! `/api/v1/venues/{venue}/plans` and `/api/v1/plans/{plan}`: seating plans.
//!
//! | file | what |
//! |---|---|
//! | `encoding` `json` `csv/` `generate` | bytes as text; the open plan form, a table and a simple hall, each as a `form` |
//! | `form` `import` | the open plan form; the plan that is made of it |
//! | `names` `numbers` `order` `labels` `runs` | how names and numbers are written; seats in their order; what they are called; neighbours |
//! | `told` | what is wrong or odd, by its place in the file |
//! | `geometry` `export` | what a map needs; the form again |
//!
//! A few at a time are read, by `readers`.

pub(crate) mod csv;
pub(crate) mod encoding;
pub(crate) mod export;
mod form;
pub(crate) mod generate;
pub(crate) mod geometry;
pub(crate) mod import;
pub(crate) mod json;
pub(crate) mod labels;
pub(crate) mod names;
pub(crate) mod numbers;
pub(crate) mod order;
mod runs;
mod told;

#[cfg(feature = "fuzz")]
pub(crate) mod fuzz;

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State as Shared;
use booking::command::{DeletePlan, ImportPlan};
use booking::ids::{OrganizationId, PlanId, VenueId};
use booking::plan::{Plan, attribute};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::{Action, LargeAction};
use crate::app::App;
use crate::hex::hex;
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::outcome::Outcome;
use crate::plans::import::ParsedPlan;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;
use crate::visibility;

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct SectionSummary {
    #[schema(value_type = String)]
    id: Box<str>,
    #[schema(value_type = String)]
    name: Box<str>,
    /// Number of seats plus the capacity of its areas.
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
}

impl PreviewJson {
    fn of(plan: &Plan) -> Self {
        let mut places = vec![0_u32; plan.categories.len()];
        let of_seats = plan.seats.iter().map(|s| (Some(s.category), 1));
        for (category, n) in of_seats.chain(plan.areas.iter().map(|a| (a.category, a.capacity))) {
            if let Some(count) = category.and_then(|c| places.get_mut(usize::from(c))) {
                *count += n;
            }
        }
        let with = |bit: u8| plan.seats.iter().filter(|s| s.attributes & bit != 0).count() as u32;
        let attributes = attribute::NAMES.iter().map(|(bit, name)| (*name, with(*bit))).filter(|(_, n)| *n > 0);
        let categories = plan.categories.iter().zip(places);
        Self {
            categories: categories.map(|(c, places)| CategorySummary { name: c.name.clone(), places }).collect(),
            attributes: attributes.collect(),
            runs: plan.runs.iter().map(|r| (r.first, r.len)).collect(),
        }
    }
}

/// The query of an import.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ImportQuery {
    #[serde(default)]
    preview: bool,
    /// What a plan from CSV is called.
    name: Option<String>,
}

fn view(plan: &Plan, id: Option<PlanId>, warnings: Option<Vec<String>>) -> PlanJson {
    let mut places = vec![0_u32; plan.sections.len()];
    let of_rows = plan.rows.iter().map(|r| (r.section, r.len));
    for (section, n) in of_rows.chain(plan.areas.iter().map(|a| (a.section, a.capacity))) {
        if let Some(count) = places.get_mut(usize::from(section)) {
            *count += n;
        }
    }
    PlanJson {
        id,
        organization: plan.organization,
        venue: plan.venue,
        name: plan.name.clone(),
        hash: hex(&plan.hash),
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
        // The import's answer is made before the plan's time is known, and is the same on every repeat.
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
        UTF-16, or the encoding given as `charset`.\n\nA plan has up to 16 MiB and 100,000 places, and no two places \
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
    Shared(app): Shared<App>,
    Id(venue): Id<VenueId>,
    LargeAction(action): LargeAction,
) -> Result<Reply, Problem> {
    let query: ImportQuery = action.query()?;
    let csv = action.media_type().eq_ignore_ascii_case("text/csv");
    if !csv {
        action.must_be_json()?;
    }
    let (body, charset) = (action.body.clone(), action.charset().map(str::to_owned));
    let name = query.name.unwrap_or_else(|| "Seating plan".to_owned());
    let read = move || {
        let text = encoding::decode(&body, charset.as_deref())?;
        if csv { csv::read(&text, &name) } else { json::read(&text) }
    };
    take(&app, &action, venue, query.preview, read).await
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
    Shared(app): Shared<App>,
    Id(venue): Id<VenueId>,
    action: Action,
) -> Result<Reply, Problem> {
    let query: ImportQuery = action.query()?;
    let hall: generate::HallBody = action.json()?;
    take(&app, &action, venue, query.preview, move || generate::read(&hall)).await
}

/// Has a plan read, then proposes it, or only tells of it.
async fn take(
    app: &App,
    action: &Action,
    venue: VenueId,
    preview: bool,
    read: impl FnOnce() -> Result<(ParsedPlan, Vec<String>), Problem> + Send + 'static,
) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.must_have_room()?;
    let id = app.mint(PlanId::mint);
    let read = move || {
        let (plan, warnings) = read()?;
        let plan = plan.assign(id, organization, venue);
        match plan.defect() {
            Some(defect) => Err(Kind::InvalidPlan.detail(defect.to_string()).with("pointer", "")),
            None => Ok((plan, warnings)),
        }
    };
    if preview {
        app.must_find(|s| s.venue(venue).filter(|v| v.organization == organization).map(|_| ())).await?;
        let (plan, warnings) = app.readers.read(read).await??;
        let told = PlanJson { preview: Some(PreviewJson::of(&plan)), ..view(&plan, None, Some(warnings)) };
        return Reply::ok(&told);
    }
    let (plan, warnings) = app.readers.read(read).await??;
    let plan = Arc::new(plan);
    let answer = app.propose(action, organization, ImportPlan(plan.clone())).await?;
    let id = answer.reply()?;
    Ok(Reply::created(&view(&plan, Some(*id), Some(warnings)))?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/venues/{venue}/plans", tag = "Seating", summary = "List a venue's seating plans",
    params(Sorted),
    responses((status = 200, description = "A page of plans", body = Page<PlanJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, Id(venue): Id<VenueId>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    query.only(&["sort"])?;
    let state = app.cluster.state();
    visibility::venue(&state, &reading.caller, venue).ok_or_else(|| Kind::NotFound.problem())?;
    let seen = query.sorted(state.plans(), |p| p.id)?.filter(|p| {
        p.venue == venue && (reading.caller.sees(p.organization) || visibility::plan_is_public(&state, p.id))
    });
    Ok(Reply::ok(&page(seen, limit, |p| p.id, |p| view(p, Some(p.id), None)))?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/plans/{plan}", tag = "Seating", summary = "Get a seating plan",
    responses((status = 200, description = "The plan", body = PlanJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<PlanId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let (plan, index) = {
        let state = app.cluster.state();
        let plan = visibility::plan(&state, &reading.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
        (plan.clone(), state.index())
    };
    let warnings = app.oddities.of(&plan);
    let warnings = (!warnings.is_empty()).then(|| warnings.to_vec());
    Ok(Reply::ok(&PlanJson { warnings, ..view(&plan, Some(plan.id), None) })?.at(index).hashed())
}

#[utoipa::path(delete, path = "/api/v1/plans/{plan}", tag = "Seating", summary = "Delete a seating plan",
    description = "Works only if no showtime uses it and no earlier order needs it to name its seats.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<PlanId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let answer = app.propose(&action, organization, DeletePlan { organization, id }).await?;
    answer.accepted()?;
    Ok(Reply::none().answered(&answer))
}
