//! `GET /api/v1/showtimes/{showtime}/holds`: the holds in buyers' baskets right now, for staff.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::ids::{HoldId, ShowtimeId};
use booking::selling::holds::{Hold, HoldState};
use booking::selling::inventory::PlaceState;
use documents::showtime_view::ShowtimeView;
use serde::Deserialize;

use super::{HoldJson, display_time_ms, hold_json};
use crate::app::App;
use crate::http::pagination::{Page, Sort, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::places;

/// Holds read per batch. This bounds how long the state is locked, during which no log entry can be applied.
const BATCH_SIZE: usize = 250;

#[derive(Debug, Deserialize)]
struct ListFilter {
    place: Option<String>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/holds", tag = "Holds and orders",
    summary = "List active holds", description = "Holds without an order.",
    params(SortParam,
        ("place" = Option<String>, Query, description = "Only the hold of the place with this ID")),
    responses((status = 200, description = "A page of holds", body = Page<HoldJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { place, sort }) = request.list()?;
    let limit = query.limit()?;
    let (inventory, active, log_time_ms, index) = {
        let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
        let is_own = state.showtime(showtime).is_some_and(|showtime| showtime.organization == organization);
        let inventory = state.inventory(showtime).filter(|_| is_own).ok_or_else(|| Kind::NotFound.problem())?;
        let active = state.active_holds(showtime);
        (inventory.clone(), active.collect::<Vec<HoldId>>(), state.now_ms(), state.index())
    };
    let seat = place.as_deref().map(|place| places::cell(&inventory, place)).transpose()?;
    let mut ids = active;
    if seat.is_some_and(|cell| cell.state() != PlaceState::Held) {
        ids.clear();
    }
    ids.sort_unstable();
    let ids: Vec<HoldId> = query.sorted(sort, ids.into_iter(), |id| *id)?.collect();
    let mut found: Vec<(ShowtimeView, Arc<Hold>)> = Vec::new();
    for batch in ids.chunks(BATCH_SIZE) {
        let state = app.cluster.state();
        let is_active = |hold: &&Arc<Hold>| hold.state == HoldState::Active && hold.expires_at_ms > log_time_ms;
        let holds = batch.iter().filter_map(|id| state.hold(*id)).filter(is_active);
        let matching = holds.filter(|hold| seat.is_none_or(|cell| hold.serial == cell.owner()));
        found.extend(
            matching.filter_map(|hold| Some((ShowtimeView::for_places(&state, showtime, &hold.places)?, hold.clone()))),
        );
        // Stop at one hold beyond the limit, which shows that there is another page, or at the first match for a seat,
        // which can be in only one hold.
        if found.len() > limit || (seat.is_some() && !found.is_empty()) {
            break;
        }
    }
    let page = page(
        found.iter(),
        limit,
        |(_, hold)| hold.id,
        |(showtime_view, hold)| hold_json(showtime_view, hold, Some(display_time_ms(&app, log_time_ms, hold)), None),
    );
    Ok(ApiResponse::ok(&page)?.at_index(index))
}
