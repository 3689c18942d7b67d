//! `GET /api/v1/showtimes/{showtime}/holds`: what is in buyers' baskets now, for staff.

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::holds::{Hold, HoldState};
use booking::ids::{HoldId, ShowtimeId};
use booking::inventory::PlaceState;

use super::{HoldJson, shown_at, view};
use crate::app::App;
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::places::{self, House};
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;

/// Holds looked at while the state is held: nothing is applied meanwhile.
const AT_ONCE_MAX: usize = 250;

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/holds", tag = "Holds and orders",
    summary = "List active holds", description = "Holds without an order.",
    params(Sorted,
        ("place" = Option<String>, Query, description = "Only the hold of the place with this ID")),
    responses((status = 200, description = "A page of holds", body = Page<HoldJson>)))]
pub(crate) async fn list(
    Shared(app): Shared<App>,
    Id(showtime): Id<ShowtimeId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    query.only(&["place", "sort"])?;
    let limit = query.limit()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (inventory, active, logged_ms, index) = {
        let state = app.cluster.state();
        let ours = state.showtime(showtime).is_some_and(|showtime| showtime.organization == organization);
        let inventory = state.inventory(showtime).filter(|_| ours).ok_or_else(|| Kind::NotFound.problem())?;
        let active = state.active_holds(showtime);
        (inventory.clone(), active.collect::<Vec<HoldId>>(), state.now_ms(), state.index())
    };
    let seat = query.place.as_deref().map(|place| places::cell(&inventory, place)).transpose()?;
    let mut ids = active;
    if seat.is_some_and(|cell| cell.state() != PlaceState::Held) {
        ids.clear();
    }
    ids.sort_unstable();
    let ids: Vec<HoldId> = query.sorted(ids.into_iter(), |id| *id)?.collect();
    let mut found: Vec<(House, Arc<Hold>)> = Vec::new();
    for some in ids.chunks(AT_ONCE_MAX) {
        let state = app.cluster.state();
        let is_active = |hold: &&Arc<Hold>| hold.state == HoldState::Active && hold.expires_at_ms > logged_ms;
        let holds = some.iter().filter_map(|id| state.hold(*id)).filter(is_active);
        let wanted = holds.filter(|hold| seat.is_none_or(|cell| hold.serial == cell.owner()));
        found.extend(wanted.filter_map(|hold| Some((House::of_places(&state, showtime, &hold.places)?, hold.clone()))));
        // One more than asked for tells that there is another page; a seat has one hold.
        if found.len() > limit || (seat.is_some() && !found.is_empty()) {
            break;
        }
    }
    let page = page(
        found.iter(),
        limit,
        |(_, hold)| hold.id,
        |(house, hold)| view(house, hold, Some(shown_at(&app, logged_ms, hold)), None),
    );
    Ok(Reply::ok(&page)?.at(index))
}
