//! `/api/v1/showtimes/{showtime}/plan`: moves a showtime to another version of its seating plan, or says what that
//! would do to places that are held, sold or blocked. Deliberately not here: finding the places in the new plan (see
//! `booking::catalogue::moving`).

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::State;
use booking::catalogue::moving::Moving;
use booking::catalogue::{Showtime, ShowtimeDetails};
use booking::command::UpdateShowtime;
use booking::ids::{PlanId, ShowtimeId};
use booking::inventory::{Inventory, PlaceState};
use booking::plan::Plan;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ShowtimeJson, view};
use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::{conditional, names};

/// Places of each kind that a trial names; all are counted.
const NAMED_MAX: usize = 1_000;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MoveBody {
    #[schema(value_type = String)]
    plan: PlanId,
    /// Only show what would change.
    #[serde(default)]
    dry_run: bool,
}

/// A held, sold or blocked place, and where it would move.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UsedPlace)]
pub(crate) struct UsedJson {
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
pub(crate) struct MoveJson {
    /// Whether the showtime can be moved.
    possible: bool,
    /// Held, sold and blocked seats whose ID and label stay the same.
    unchanged: usize,
    /// Places with a new ID or label.
    moved_count: usize,
    moved: Vec<UsedJson>,
    lost_count: usize,
    /// Places that are missing in the new plan.
    lost: Vec<UsedJson>,
    repriced_count: usize,
    /// Places that would be in another price tier.
    repriced: Vec<UsedJson>,
    /// Areas that are missing, too small or in another price tier in the new plan.
    areas: Vec<UsedAreaJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = PlanMoved)]
#[expect(dead_code, reason = "it describes the answers, which are written one by one")]
pub(crate) enum MovedJson {
    Done(Box<ShowtimeJson>),
    Told(MoveJson),
}

fn used(inventory: &Inventory, seat: u32, to: Option<(&Plan, u32)>) -> UsedJson {
    let name = |plan: &Plan, n: u32| plan.seats.get(n as usize).map_or_else(String::new, |s| s.id.to_string());
    UsedJson {
        id: name(inventory.plan(), seat),
        label: inventory.plan().label(seat),
        state: match inventory.seat(seat).map(booking::inventory::Cell::state) {
            Some(PlaceState::Held) => "held",
            Some(PlaceState::Sold) => "sold",
            Some(PlaceState::Blocked) => "blocked",
            Some(PlaceState::Free) | None => "free",
        },
        to: to.map(|(plan, n)| name(plan, n)),
        to_label: to.map(|(plan, n)| plan.label(n)),
    }
}

fn tell(inventory: &Inventory, plan: &Plan, moving: &Moving) -> MoveJson {
    let same = |(from, to): &(u32, u32)| {
        let ids = (inventory.plan().seats.get(*from as usize), plan.seats.get(*to as usize));
        let same_id = matches!(ids, (Some(a), Some(b)) if a.id == b.id);
        same_id && inventory.plan().label(*from) == plan.label(*to)
    };
    let moved: Vec<_> = moving.seats.iter().filter(|pair| !same(pair)).collect();
    let named = |seats: &[u32]| seats.iter().take(NAMED_MAX).map(|s| used(inventory, *s, None)).collect();
    let area = |index: &u16| {
        let area = inventory.plan().areas.get(usize::from(*index))?;
        let free = inventory.area(*index)?.free;
        Some(UsedAreaJson { id: area.id.to_string(), label: area.name.to_string(), used: area.capacity - free })
    };
    MoveJson {
        possible: moving.is_whole(),
        unchanged: moving.seats.len() - moved.len(),
        moved_count: moved.len(),
        moved: moved.iter().take(NAMED_MAX).map(|(from, to)| used(inventory, *from, Some((plan, *to)))).collect(),
        lost_count: moving.lost.len(),
        lost: named(&moving.lost),
        repriced_count: moving.repriced.len(),
        repriced: named(&moving.repriced),
        areas: moving.lost_areas.iter().filter_map(area).collect(),
    }
}

/// The showtime's details on the other plan: tiers name categories as it does, and let go of those that it does not have. And
/// what was written otherwise.
fn details(state: &State, showtime: &Showtime, id: PlanId) -> Result<(ShowtimeDetails, Vec<String>), Problem> {
    let plan = state.plan(id).filter(|p| p.organization == showtime.organization);
    let plan = plan.ok_or_else(|| Kind::NotFound.detail("there is no such seating plan").with("pointer", "/plan"))?;
    let mut details = showtime.details.clone();
    details.plan = id;
    let warnings = names::settle(&mut details, plan);
    for tier in &mut Arc::make_mut(&mut details.prices).tiers {
        tier.categories.retain(|name| plan.categories.iter().any(|c| c.name == *name));
    }
    Ok((details, warnings))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/plan", tag = "Seating",
    summary = "Move a showtime to another version of its seating plan",
    description = "Matches held, sold and blocked seats by ID, or by section, row and number if the ID no longer \
        exists; areas by ID or name. All or nothing: 409 `conflict` if any of them would disappear or change its \
        price tier. `lost`, `repriced` and `areas` then name the first hundred. Clients of the live feed are told to \
        load the plan again. With `dry_run`, nothing is changed.", request_body = MoveBody,
    responses((status = 200, description = "The showtime; with `dry_run`, what would change", body = MovedJson)))]
pub(crate) async fn change(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let body: MoveBody = action.json()?;
    app.cluster.linearizable().await?;
    let mine = |s: &State| s.showtime(id).filter(|s| s.organization == organization).cloned();
    let showtime = app.must_find(mine).await?;
    let ((details, warnings), plan, told, index) = {
        let state = app.cluster.state();
        let (details, warnings) = details(&state, &showtime, body.plan)?;
        let told = if body.dry_run {
            let missing = || Kind::NotFound.problem();
            let inventory = state.inventory(id).cloned().ok_or_else(missing)?;
            let plan = state.plan(body.plan).cloned().ok_or_else(missing)?;
            let moving = Moving::trial(&state, id, &details).map_err(|r| Problem::rejected(&r, None))?;
            Some((inventory, plan, moving))
        } else {
            None
        };
        ((details, warnings), state.plan(showtime.details.plan).cloned(), told, state.index())
    };
    if let Some((inventory, plan, moving)) = told {
        return Ok(Reply::ok(&tell(&inventory, &plan, &moving))?.at(index));
    }
    let named = conditional::expected(action.headers())?;
    let expected = named.unwrap_or(showtime.version);
    let command = UpdateShowtime { organization, id, expected, details };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted_or(|rejection| Problem::rejected(rejection, plan.as_deref()).unless_named(named))?;
    let showtime = answer.reply()?;
    let now_ms = app.now_ms();
    let told = app.after(answer.index, |state| Some(view(state, showtime, true, now_ms))).await?;
    let told = ShowtimeJson { warnings, ..told };
    Ok(Reply::ok(&told)?.answered(&answer).version(showtime.version))
}
