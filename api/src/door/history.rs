//! `/api/v1/tickets/{ticket}/scans`: a ticket's scans, for staff.

use axum::extract::State as Shared;
use booking::admission::{Scan, Way};
use booking::command::Actor;
use booking::ids::{ShowtimeId, TicketId};
use serde::Serialize;
use utoipa::ToSchema;

use super::{WayJson, verdict};
use crate::app::App;
use crate::lists::{ListQuery, Page};
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RecordedScan)]
pub(crate) struct RecordedJson<'a> {
    /// When it was made.
    at: Time,
    /// When it was recorded: later than `at` if the door was offline.
    recorded_at: Time,
    /// The showtime the door was scanning for.
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    gate: &'a str,
    way: WayJson,
    /// The result that the door got.
    verdict: &'static str,
    ok: bool,
    /// ID of the API key that scanned the ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    by: Option<String>,
}

pub(crate) fn view(scan: &Scan) -> RecordedJson<'_> {
    let (name, ok, _) = verdict(&scan.verdict);
    RecordedJson {
        at: Time(scan.at_ms),
        recorded_at: Time(scan.recorded_at_ms),
        showtime: scan.showtime,
        gate: &scan.gate,
        way: match scan.way {
            Way::In => WayJson::In,
            Way::Out => WayJson::Out,
        },
        verdict: name,
        ok,
        by: by(scan.by),
    }
}

/// The key, or the member of staff, by whom a ticket was scanned.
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
        are dropped first. Without `limit`, all are returned.", responses((status = 200, description = "The scans", body = Page<RecordedJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, Id(id): Id<TicketId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let state = app.cluster.state();
    let order = state.order_of_ticket(id).filter(|order| order.organization == organization);
    let order = order.ok_or_else(|| Kind::NotFound.problem())?;
    let ticket = order.ticket(id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&query.of_short(ticket.scans.iter().map(view))?)?.at(state.index()).hashed())
}
