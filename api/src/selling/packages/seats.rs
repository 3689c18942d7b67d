//! `/api/v1/packages/{package}/seats`: the seats that can be had for all dates. Working them out reads every seat of
//! every date, so it runs on a copy of the state, and viewers share the result.

use axum::body::Bytes;
use axum::extract::State as AxumState;
use booking::State;
use booking::ids::{PackageId, PlanId, ShowtimeId};
use booking::selling::packages::{PackageDates, PackageSeats, SeatOutlook};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::selling::seats::{Snapshot, required_index};

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PackageSeats)]
struct SeatsJson {
    /// The log index that `states` reflects.
    index: u64,
    /// Increases when a backup is restored.
    epoch: u64,
    /// The package's `home`.
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    plan: PlanId,
    /// One digit for each seat, in the order of the plan: 0 can be had for all dates, 1 is held on one of them, 2 is
    /// sold on one, belongs to a subscriber or needs a substitute where none is left, 3 is out of use on most.
    states: String,
    /// The fewest free places that each area has on any date.
    areas: Vec<u32>,
    /// The numbers of the free seats that get a substitute on some date in this venue.
    substituted: Vec<u32>,
}

fn seats_json(state: &State, id: PackageId, index: u64, now_ms: u64) -> Option<SeatsJson> {
    let seats = PackageSeats::new(&PackageDates::new(state, state.package(id)?, now_ms))?;
    let (plan, mut substituted) = (seats.plan(), Vec::new());
    let digit = |seat: u32| match seats.outlook(seat) {
        SeatOutlook::Free => '0',
        SeatOutlook::Substituted => {
            substituted.push(seat);
            '0'
        }
        SeatOutlook::NoSubstitute(_) => '2',
        SeatOutlook::Unavailable(state, _) => char::from(b'0' + state as u8),
    };
    let states = (0..plan.seats.len() as u32).map(digit).collect();
    let areas = (0..plan.areas.len() as u16).map(|area| seats.free_in_area(area).map_or(0, |(free, _)| free)).collect();
    Some(SeatsJson {
        index,
        epoch: state.meta().epoch,
        showtime: seats.home.id,
        plan: plan.id,
        states,
        areas,
        substituted,
    })
}

#[utoipa::path(get, path = "/api/v1/packages/{package}/seats", tag = "Packages",
    summary = "Get the seats that are free on every date",
    description = "On the plan of the package's `home`. To keep them current, subscribe to its showtimes on the live \
        feed, and ask again after a frame. The response may be up to 250 ms old, but never older than \
        `X-Min-Log-Index`. 409 `not-on-sale` if no date is left.",
    responses((status = 200, description = "The states", body = SeatsJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let min_index = required_index(&app, &request).await?;
    super::visible(&app.cluster.state(), &request.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    let own = app.clone();
    let build = move || {
        // Another request may have made it while this one waited.
        let cache = &own.selling.package_snapshots;
        cache.get(id, min_index).or_else(|| {
            let copy = own.cluster.detach();
            let json = serde_json::to_vec(&seats_json(copy.state(), id, copy.index(), own.now_ms())?).ok()?;
            let snapshot = Snapshot::new(copy.index(), Bytes::from(json));
            cache.insert(id, &snapshot);
            Some(snapshot)
        })
    };
    let snapshot = match app.selling.package_snapshots.get(id, min_index) {
        Some(cached) => Some(cached),
        None => app.selling.package_pool.run(build).await?,
    };
    let snapshot = snapshot
        .ok_or_else(|| Kind::NotOnSale.detail("no date of this package is left").with_reason("no-dates-left"))?;
    Ok(ApiResponse::bytes("application/json", snapshot.body).at_index(snapshot.index).with_body_etag())
}
