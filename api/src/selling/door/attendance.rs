//! `/api/v1/showtimes/{showtime}/attendance`: how many people came, by price tier and by gate. The counts are kept up
//! to date as people come, so a display can poll every second. If nothing has changed, `If-None-Match` gets 304.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State as AxumState;
use booking::State;
use booking::ids::ShowtimeId;
use booking::selling::door::Attendance;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::authorize_door;
use super::slots::{self, Slots};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;

/// The maximum number of gates listed. A venue has only a few, but a scanning device that sends a new gate name with
/// each scan must not inflate the response.
const GATES_MAX: usize = 100;

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = Attendance)]
struct AttendanceJson<'a> {
    tickets: u32,
    /// Tickets that were admitted at least once.
    came: u32,
    /// Tickets whose holders are inside now.
    inside: u32,
    tiers: Vec<TierJson<'a>>,
    /// By gate, busiest first, up to 100.
    gates: Vec<GateJson>,
}

/// Attendance by price tier.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TierAttendance)]
struct TierJson<'a> {
    tier: &'a str,
    name: &'a str,
    tickets: u32,
    came: u32,
    inside: u32,
}

/// People who came in at a gate. Those who left and came back are counted at their latest gate.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GateAttendance)]
struct GateJson {
    /// Name of the gate; empty if the scans did not name one.
    gate: String,
    came: u32,
    inside: u32,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct AttendanceQuery {
    consistency: Option<Consistency>,
    slots: Option<Slots>,
}

fn attendance<'a>(state: &'a State, showtimes: &BTreeSet<ShowtimeId>) -> AttendanceJson<'a> {
    let (mut json, mut gates) = (AttendanceJson::default(), BTreeMap::new());
    for showtime in showtimes.iter().filter_map(|id| state.showtime(*id)) {
        let all = state.attendance(showtime.id);
        json.tickets += all.tickets;
        json.came += all.attended;
        json.inside += all.inside;
        for (index, Attendance { tickets, attended: came, inside }) in state.attendance_by_tier(showtime.id) {
            let Some(tier) = showtime.details.prices.tier(index) else { continue };
            if let Some(sum) = json.tiers.iter_mut().find(|sum| *sum.tier == *tier.id) {
                sum.tickets += tickets;
                sum.came += came;
                sum.inside += inside;
            } else {
                json.tiers.push(TierJson { tier: &tier.id, name: &tier.name, tickets, came, inside });
            }
        }
        for counts in state.gates(showtime.id) {
            let sum =
                gates.entry(counts.name.clone()).or_insert(GateJson { gate: counts.name.into(), came: 0, inside: 0 });
            sum.came += counts.attended;
            sum.inside += counts.inside;
        }
    }
    json.gates = gates.into_values().collect();
    json.gates.sort_unstable_by(|a, b| b.came.cmp(&a.came).then(a.gate.cmp(&b.gate)));
    json.gates.truncate(GATES_MAX);
    json
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/attendance", tag = "At the door",
    summary = "Get a showtime's attendance",
    description = "To follow it, poll every second or two with `If-None-Match`: the response is 304 until somebody \
        enters or leaves.",
    params(("slots" = Option<String>, Query, description = "`day` for all showtimes of the event on the same day")),
    responses((status = 200, description = "Exact counts at this log index", body = AttendanceJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let query: AttendanceQuery = request.query()?;
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    authorize_door(&app, &request.caller, id).await?;
    let state = app.cluster.state();
    let json = attendance(&state, &slots::served(&state, id, query.slots));
    Ok(ApiResponse::ok(&json)?.at_index(state.index()).with_body_etag())
}
