//! `GET /api/v1/events/{event}/occupancy`: how full each showtime is, and which are behind the others.

use axum::extract::State as AxumState;
use booking::ids::EventId;
use booking::selling::occupancy::{EventOccupancy, Occupancy};
use serde::Serialize;
use utoipa::ToSchema;

use super::{NightJson, respond};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;

/// `sold`, `reserved`, `held`, `kept`, `blocked` and `free` add up to `capacity`.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ShowtimeOccupancy)]
struct RowJson {
    #[serde(flatten)]
    night: NightJson,
    capacity: u32,
    sold: u32,
    /// The part of `sold` that is in packages.
    subscribers: u32,
    /// The part of `sold` that was given away.
    comps: u32,
    /// The part of `sold` from the last seven days.
    last_week: u32,
    reserved: u32,
    /// In baskets and in unpaid orders.
    held: u32,
    /// For subscribers who have yet to renew.
    kept: u32,
    blocked: u32,
    free: u32,
    /// `sold` and `reserved`, in thousandths of the places that are neither blocked nor kept.
    permille: u32,
    /// Whether it is on general sale and has not begun. Only these are compared.
    selling: bool,
    /// If it is ten percentage points or more below the median: the places that it lacks to reach that.
    behind_by: Option<u32>,
}

impl RowJson {
    fn new(one: &Occupancy) -> Self {
        let Occupancy { capacity, sold, subscribers, comps, last_week, reserved, held, kept, blocked, free, .. } = *one;
        Self {
            night: NightJson::new(&one.showtime),
            capacity,
            sold,
            subscribers,
            comps,
            last_week,
            reserved,
            held,
            kept,
            blocked,
            free,
            permille: one.permille(),
            selling: one.is_selling,
            behind_by: one.behind_by,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = EventOccupancy)]
struct OccupancyJson {
    /// Of the showtimes that are selling, if there are at least two.
    median_permille: Option<u32>,
    /// By start time.
    showtimes: Vec<RowJson>,
}

#[utoipa::path(get, path = "/api/v1/events/{event}/occupancy", tag = "Desk and books",
    summary = "Compare how full an event's showtimes are",
    responses((status = 200, description = "The showtimes", body = OccupancyJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(event): Id<EventId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    respond(&app, &request, event, move |state, now_ms| {
        let EventOccupancy { showtimes, median_permille } = state.occupancy(event, now_ms);
        OccupancyJson { median_permille, showtimes: showtimes.iter().map(RowJson::new).collect() }
    })
    .await
}
