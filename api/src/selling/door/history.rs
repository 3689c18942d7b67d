//! `/api/v1/tickets/{ticket}/scans`: a ticket's scans, for staff.

use axum::extract::State as AxumState;
use booking::command::Actor;
use booking::ids::{ShowtimeId, TicketId};
use booking::selling::door::{Direction, Scan};
use serde::Serialize;
use utoipa::ToSchema;

use super::{DirectionJson, describe_verdict};
use crate::app::App;
use crate::http::pagination::{NoFilter, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RecordedScan)]
pub(crate) struct RecordedScanJson<'a> {
    /// When the scan was made.
    at: Time,
    /// When it was recorded: later than `at` if the door was offline.
    recorded_at: Time,
    /// The showtime the door was scanning for.
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    gate: &'a str,
    way: DirectionJson,
    /// The result that the scanning device was given, such as `admitted`, or `undone` if staff have taken it back.
    verdict: &'static str,
    ok: bool,
    /// ID of the API key, user or OAuth client that scanned the ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    by: Option<String>,
}

pub(crate) fn scan_json(scan: &Scan) -> RecordedScanJson<'_> {
    let (name, ok, _) = describe_verdict(&scan.verdict);
    RecordedScanJson {
        at: Time(scan.at_ms),
        recorded_at: Time(scan.recorded_at_ms),
        showtime: scan.showtime,
        gate: &scan.gate,
        way: match scan.direction {
            Direction::In => DirectionJson::In,
            Direction::Out => DirectionJson::Out,
        },
        verdict: name,
        ok,
        by: by(scan.by),
    }
}

/// The id of the API key, user or OAuth client that scanned a ticket.
fn by(actor: Actor) -> Option<String> {
    match actor {
        Actor::Key(id) => Some(id.to_string()),
        Actor::User(id) => Some(id.to_string()),
        Actor::Client(id) => Some(id.to_string()),
        Actor::Node | Actor::Buyer => None,
    }
}

#[utoipa::path(get, path = "/api/v1/tickets/{ticket}/scans", tag = "At the door", summary = "List a ticket's scans",
    description = "In the order they were made. A ticket keeps 32 scans; beyond that, the oldest that admitted nobody \
        are dropped first. Without `limit`, all are returned.", responses((status = 200, description = "The scans", body = Page<RecordedScanJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<TicketId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, NoFilter {}) = request.list()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let order = state.order_of_ticket(id).filter(|order| order.organization == organization);
    let order = order.ok_or_else(|| Kind::NotFound.problem())?;
    let ticket = order.ticket(id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&query.short_page(ticket.scans.iter().map(scan_json))?)?.with_body_etag())
}
