//! How an event is selling, for those who plan a season. Each route reads only the orders of the events that it is
//! asked about, archived ones too, and leaves out drafts and cancelled showtimes.
//!
//! - `pace`: sales by days before the opening, beside earlier events
//! - `occupancy`: how full each showtime is, and which are behind
//! - `first_timers`: who came for the first time, and who came back
//!
//! What a campaign sold is a report: see `finance::books::reports`.

pub(crate) mod first_timers;
pub(crate) mod occupancy;
pub(crate) mod pace;

use booking::State;
use booking::catalogue::Showtime;
use booking::ids::{EventId, OrganizationId, ShowtimeId};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ShowtimeOfRun)]
struct NightJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    starts_at: Time,
    zone: String,
}

impl NightJson {
    fn new(showtime: &Showtime) -> Self {
        let details = &showtime.details;
        Self { showtime: showtime.id, starts_at: Time(details.starts_at_ms), zone: details.zone.to_string() }
    }
}

fn is_own(state: &State, organization: OrganizationId, event: EventId) -> bool {
    state.event(event).is_some_and(|event| event.organization == organization)
}

/// Calculates the figures of one of the caller's events on a copy of the state. `calculate` also gets the time.
async fn respond<T: Serialize + Send + 'static>(
    app: &App,
    request: &ReadRequest,
    event: EventId,
    calculate: impl FnOnce(&State, u64) -> T + Send + 'static,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let (now_ms, copy) = (app.now_ms(), app.cluster.detach());
    if !is_own(copy.state(), organization, event) {
        return Err(Kind::NotFound.problem());
    }
    let index = copy.index();
    let figures = Box::pin(app.finance.report_pool.run(move || calculate(copy.state(), now_ms))).await?;
    Ok(ApiResponse::ok(&figures)?.at_index(index).with_body_etag())
}
