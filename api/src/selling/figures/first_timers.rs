//! `GET /api/v1/events/{event}/first-timers`: who came for the first time, and whether they came back.

use axum::extract::State as AxumState;
use booking::State;
use booking::customers::first_timers::{ShowtimeVisitors, Visitors};
use booking::ids::{EventId, ShowtimeId};
use serde::Serialize;
use utoipa::ToSchema;

use super::{NightJson, respond};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;

/// Numbers of customers. Each counts once, at their first showtime of the event. Somebody who was not admitted does not
/// count, unless no ticket was scanned at that showtime.
#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = Visitors)]
struct VisitorsJson {
    /// They had not been to any showtime of yours before.
    first_timers: u32,
    /// First-timers who have been to a later showtime, of any event.
    came_back: u32,
    /// First-timers who have not, but have tickets for one.
    booked_again: u32,
    returning: u32,
    /// Tickets without a customer: sold without contact details, or anonymised since.
    unknown_tickets: u32,
}

impl VisitorsJson {
    fn sum<'a>(rows: impl IntoIterator<Item = &'a ShowtimeVisitors>) -> Self {
        rows.into_iter().fold(Self::default(), |sum, row| {
            let Visitors { first_timers, came_back, booked_again, returning, unknown_tickets } = row.visitors;
            Self {
                first_timers: sum.first_timers + first_timers,
                came_back: sum.came_back + came_back,
                booked_again: sum.booked_again + booked_again,
                returning: sum.returning + returning,
                unknown_tickets: sum.unknown_tickets + unknown_tickets,
            }
        })
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ShowtimeVisitors)]
struct RowJson {
    #[serde(flatten)]
    night: NightJson,
    upcoming: bool,
    visitors: VisitorsJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FirstTimers)]
struct FirstTimersJson {
    /// Your first showtime with tickets in Usher. Visits before that are not known.
    known_since: Option<Time>,
    /// At the showtimes that are over.
    came: VisitorsJson,
    /// For those to come.
    booked: VisitorsJson,
    /// By start time.
    showtimes: Vec<RowJson>,
}

fn known_since(state: &State, event: EventId) -> Option<Time> {
    let mut all = state.showtimes_by_start(Some(state.event(event)?.organization), (0, ShowtimeId(0)), u64::MAX);
    all.find(|one| one.is_in_run() && state.attendance(one.id).tickets > 0).map(|one| Time(one.details.starts_at_ms))
}

#[utoipa::path(get, path = "/api/v1/events/{event}/first-timers", tag = "Desk and books",
    summary = "Count an event's first-timers, and those who came back",
    responses((status = 200, description = "The counts", body = FirstTimersJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(event): Id<EventId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    respond(&app, &request, event, move |state, now_ms| {
        let rows = state.first_timers(event, now_ms);
        let json = |row: &ShowtimeVisitors| RowJson {
            night: NightJson::new(&row.showtime),
            upcoming: row.is_upcoming,
            visitors: VisitorsJson::sum([row]),
        };
        FirstTimersJson {
            known_since: known_since(state, event),
            came: VisitorsJson::sum(rows.iter().filter(|row| !row.is_upcoming)),
            booked: VisitorsJson::sum(rows.iter().filter(|row| row.is_upcoming)),
            showtimes: rows.iter().map(json).collect(),
        }
    })
    .await
}
