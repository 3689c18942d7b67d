//! `/api/v1/showtimes/{showtime}/plan`: migrates a showtime to another version of its seating plan, or previews the
//! effect on held, sold and blocked places. The `booking` crate matches the places to those of the new plan.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::plan_migration::PlanMigration;
use booking::catalogue::plans::Plan;
use booking::catalogue::{Showtime, ShowtimeDetails};
use booking::command::UpdateShowtime;
use booking::ids::{PlanId, ShowtimeId};
use booking::selling::inventory::{Inventory, PlaceState};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ShowtimeJson, view};
use crate::app::App;
use crate::http::conditional;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::names;

/// The most places in each list of a dry run. The counts in the response also include the places that are not listed.
const LISTED_PLACES_MAX: usize = 1_000;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MoveBody)]
pub(crate) struct MigrationBody {
    #[schema(value_type = String)]
    plan: PlanId,
    /// Only show what would change.
    #[serde(default)]
    dry_run: bool,
}

/// A held, sold or blocked place, and where it would move.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UsedPlace)]
pub(crate) struct UsedPlaceJson {
    /// ID in the current plan.
    id: String,
    label: String,
    /// `held`, `sold` or `blocked`.
    state: &'static str,
    /// ID in the new plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<String>,
    /// Label in the new plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    to_label: Option<String>,
}

/// An area whose held, sold or blocked places cannot be moved.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UsedArea)]
pub(crate) struct UsedAreaJson {
    id: String,
    label: String,
    /// Number of held, sold or blocked places.
    used: u32,
}

/// The effects of moving a showtime to another plan. Lists have up to a thousand places; the numbers are exact.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PlanMove)]
pub(crate) struct MigrationPreviewJson {
    /// Whether the showtime can be moved.
    possible: bool,
    /// Number of held, sold and blocked seats whose ID and label stay the same.
    unchanged: usize,
    /// Number of places with a new ID or label.
    moved_count: usize,
    moved: Vec<UsedPlaceJson>,
    lost_count: usize,
    /// Places that are missing in the new plan.
    lost: Vec<UsedPlaceJson>,
    repriced_count: usize,
    /// Places that would be in another price tier.
    repriced: Vec<UsedPlaceJson>,
    /// Areas that are missing, too small or in another price tier in the new plan.
    areas: Vec<UsedAreaJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = PlanMoved)]
#[expect(dead_code, reason = "only documents the responses, which are serialised by hand")]
pub(crate) enum MigrationResponseJson {
    Done(Box<ShowtimeJson>),
    Preview(MigrationPreviewJson),
}

fn used(inventory: &Inventory, seat: u32, to: Option<(&Plan, u32)>) -> UsedPlaceJson {
    let name = |plan: &Plan, n: u32| plan.seats.get(n as usize).map_or_else(String::new, |s| s.id.to_string());
    UsedPlaceJson {
        id: name(inventory.plan(), seat),
        label: inventory.plan().label(seat),
        state: match inventory.seat(seat).map(booking::selling::inventory::Cell::state) {
            Some(PlaceState::Held) => "held",
            Some(PlaceState::Sold) => "sold",
            Some(PlaceState::Blocked) => "blocked",
            Some(PlaceState::Free) | None => "free",
        },
        to: to.map(|(plan, n)| name(plan, n)),
        to_label: to.map(|(plan, n)| plan.label(n)),
    }
}

fn preview_json(inventory: &Inventory, plan: &Plan, migration: &PlanMigration) -> MigrationPreviewJson {
    let same = |(from, to): &(u32, u32)| {
        let ids = (inventory.plan().seats.get(*from as usize), plan.seats.get(*to as usize));
        let same_id = matches!(ids, (Some(a), Some(b)) if a.id == b.id);
        same_id && inventory.plan().label(*from) == plan.label(*to)
    };
    let moved: Vec<_> = migration.seats.iter().filter(|pair| !same(pair)).collect();
    let list_places = |seats: &[u32]| seats.iter().take(LISTED_PLACES_MAX).map(|s| used(inventory, *s, None)).collect();
    let area = |index: &u16| {
        let area = inventory.plan().areas.get(usize::from(*index))?;
        let free = inventory.area(*index)?.free;
        Some(UsedAreaJson { id: area.id.to_string(), label: area.name.to_string(), used: area.capacity - free })
    };
    MigrationPreviewJson {
        possible: migration.is_complete(),
        unchanged: migration.seats.len() - moved.len(),
        moved_count: moved.len(),
        moved: moved
            .iter()
            .take(LISTED_PLACES_MAX)
            .map(|(from, to)| used(inventory, *from, Some((plan, *to))))
            .collect(),
        lost_count: migration.lost.len(),
        lost: list_places(&migration.lost),
        repriced_count: migration.repriced.len(),
        repriced: list_places(&migration.repriced),
        areas: migration.lost_areas.iter().filter_map(area).collect(),
    }
}

/// The showtime's details for the new plan, with a warning for each respelt category. The price tiers take the new
/// plan's spelling of categories, and lose the categories that the new plan does not have.
pub(super) fn details_for_plan(
    state: &State,
    showtime: &Showtime,
    id: PlanId,
) -> Result<(ShowtimeDetails, Vec<String>), Problem> {
    let plan = state.plan(id).filter(|p| p.organization == showtime.organization);
    let plan = plan.ok_or_else(|| Kind::NotFound.detail("there is no such seating plan").with("pointer", "/plan"))?;
    let mut details = showtime.details.clone();
    details.plan = id;
    let warnings = names::normalize_categories(&mut details, plan);
    for tier in &mut Arc::make_mut(&mut details.prices).tiers {
        tier.categories.retain(|name| plan.categories.iter().any(|c| c.name == *name));
    }
    Ok((details, warnings))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/plan", tag = "Seating",
    summary = "Move a showtime to another seating plan or venue",
    description = "Matches held, sold and blocked seats by ID, or by section, row and number if the ID no longer \
        exists; areas by ID or name. All or nothing: 409 `conflict` if any of them would disappear or change its \
        price tier. `lost`, `repriced` and `areas` then name the first hundred. Clients of the live feed are told to \
        load the plan again, and whoever's ticket or reservation reads differently gets a message. With \
        `dry_run`, nothing is changed.", request_body = MigrationBody,
    responses((status = 200, description = "The showtime; with `dry_run`, what would change", body = MigrationResponseJson)))]
pub(crate) async fn change(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: MigrationBody = request.json()?;
    app.cluster.linearizable().await?;
    let find_owned = |s: &State| s.showtime(id).filter(|s| s.organization == organization).cloned();
    let showtime = app.must_find(find_owned).await?;
    let ((details, warnings), plan, outcome, index) = {
        let state = app.cluster.state();
        let (details, warnings) = details_for_plan(&state, &showtime, body.plan)?;
        let outcome = if body.dry_run {
            let missing = || Kind::NotFound.problem();
            let inventory = state.inventory(id).cloned().ok_or_else(missing)?;
            let plan = state.plan(body.plan).cloned().ok_or_else(missing)?;
            let migration = PlanMigration::dry_run(&state, id, &details).map_err(|r| Problem::rejected(&r, None))?;
            Some((inventory, plan, migration))
        } else {
            None
        };
        ((details, warnings), state.plan(showtime.details.plan).cloned(), outcome, state.index())
    };
    if let Some((inventory, plan, migration)) = outcome {
        return Ok(ApiResponse::ok(&preview_json(&inventory, &plan, &migration))?.at_index(index));
    }
    let if_match = conditional::expected_version(request.headers())?;
    let expected = if_match.unwrap_or(showtime.version);
    let command = UpdateShowtime { organization, id, expected, details };
    let result = app.propose(&request, organization, command).await?;
    result
        .accepted_or(|rejection| Problem::rejected(rejection, plan.as_deref()).conflict_unless_conditional(if_match))?;
    let showtime = result.reply()?;
    let now_ms = app.now_ms();
    let outcome = app.find_after(result.index, |state| Some(view(&app, state, showtime, true, now_ms))).await?;
    let outcome = ShowtimeJson { warnings, ..outcome };
    Ok(ApiResponse::ok(&outcome)?.with_result(&result).version(showtime.version))
}
