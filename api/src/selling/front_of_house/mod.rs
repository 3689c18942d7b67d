//! `/api/v1/showtimes/{showtime}/front-of-house`: one sheet with what staff need to know on the evening.
//!
//! - `party`: an order or a reservation as a line of the sheet
//! - `pickup`: tickets that wait at the box office
//! - `calls`: whom to ring when the evening does not take place as planned

pub(crate) mod calls;
mod party;
pub(crate) mod pickup;

use axum::extract::State as AxumState;
use booking::State;
use booking::ids::{HoldId, ShowtimeId};
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::blocks::{BlockJson, block_json};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::people;
use crate::selling::availability::CountsJson;
use crate::selling::door::authorize_door;
use crate::selling::extras::collecting::{self, interval_list};
use party::{Parties, PartyJson};

/// A party may be in several lists. `access` is in the order of the seating plan, and the others are by surname.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FrontOfHouse)]
struct SheetJson {
    briefing: String,
    places: CountsJson,
    /// The held places that are in reservations.
    reserved: u32,
    /// The tickets that have been admitted.
    came: u32,
    /// Parties with a wheelchair space or a member's free companion, and customers with access needs.
    access: Vec<PartyJson>,
    /// Institutions, and parties of ten or more.
    groups: Vec<PartyJson>,
    comps: Vec<PartyJson>,
    reservations: Vec<PartyJson>,
    /// Orders whose tickets wait at the box office, or have been collected there.
    pickups: Vec<PartyJson>,
    /// The interval orders, and other extras to hand out.
    extras: collecting::ListJson,
    /// House seats, and other places that are off sale.
    blocks: Vec<BlockJson>,
}

fn sheet(state: &State, id: ShowtimeId, shows_details: bool) -> Option<SheetJson> {
    let view = ShowtimeView::current(state, id)?;
    let parties = Parties { state, view: &view, shows_details };
    let ordered = state.orders_of_showtime(id).filter_map(|order| parties.of_order(order));
    let reserved = state.reservations_at(id, HoldId(0)).filter_map(|reservation| parties.of_reservation(reservation));
    let mut all: Vec<PartyJson> = ordered.chain(reserved).filter(PartyJson::is_listed).collect();
    people::sort_by_surname(state, view.showtime.organization, &mut all, |party| &party.name);
    let those =
        |is_listed: fn(&PartyJson) -> bool| all.iter().filter(|one| is_listed(one)).cloned().collect::<Vec<_>>();
    let mut access = those(PartyJson::needs_access);
    access.sort_by_key(|party| party.first_place);
    let blocks = state.blocks_of(id).filter(|block| block.count() > 0);
    Some(SheetJson {
        briefing: state.briefing(id).unwrap_or_default().to_owned(),
        places: CountsJson::new(&state.inventory(id)?.total()),
        reserved: state.reserved_places(id),
        came: state.attendance(id).attended,
        access,
        groups: those(PartyJson::is_group),
        comps: those(|party| party.comps > 0),
        reservations: those(|party| party.reservation.is_some()),
        pickups: those(|party| party.pickup.is_some()),
        extras: interval_list(state, id),
        blocks: blocks.filter(|_| shows_details).map(|block| block_json(block, &view)).collect(),
    })
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/front-of-house", tag = "At the door",
    summary = "Get the sheet for front of house",
    description = "With only the scope `scan`, it has no phone numbers, customers, notes, reasons, amounts or blocks.",
    responses((status = 200, description = "The sheet", body = SheetJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let shows_details = request.caller.can_read_orders(authorize_door(&app, &request.caller, id).await?);
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let copy = app.cluster.detach();
    let index = copy.index();
    let sheet = Box::pin(app.selling.order_pool.run(move || sheet(copy.state(), id, shows_details))).await?;
    Ok(ApiResponse::ok(&sheet.ok_or_else(|| Kind::NotFound.problem())?)?.at_index(index).with_body_etag())
}
