//! The changes that can still be undone.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::command::{CancellationRefunds, DecideShowtimeChange};
use booking::ids::{EventId, OrganizationId, ShowtimeId};
use booking::{Command, Request};
use serde::Serialize;
use utoipa::ToSchema;

use super::RefundsJson;
use crate::app::App;
use crate::catalogue::showtimes::ShowtimeStateJson;
use crate::catalogue::showtimes::choice::ChoiceJson;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

#[derive(Serialize, ToSchema)]
#[schema(as = PendingChange)]
pub(super) struct PendingJson {
    id: String,
    /// When it takes effect.
    due_at: Time,
    /// False once it has begun to take effect.
    undoable: bool,
    by_name: Option<String>,
    refunds: RefundsJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    choice: Option<ChoiceJson>,
    showtimes: Vec<PendingShowtimeJson>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = PendingShowtime)]
struct PendingShowtimeJson {
    #[schema(value_type = String)]
    id: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    title: String,
    starts_at: Time,
    zone: String,
    new_state: ShowtimeStateJson,
    new_starts_at: Time,
}

#[derive(Serialize, ToSchema)]
#[schema(as = PendingChanges)]
struct ListJson {
    /// Cluster time, for a countdown.
    now: Time,
    changes: Vec<PendingJson>,
}

pub(super) fn of_organization(app: &App, organization: OrganizationId) -> BTreeMap<u64, PendingJson> {
    let (now_ms, state, mut changes) = (app.now_ms(), app.cluster.state(), BTreeMap::new());
    for (showtime, pending) in state.pending_changes().filter(|(showtime, _)| showtime.organization == organization) {
        let change = changes.entry(pending.change).or_insert_with(|| PendingJson {
            id: pending.change.to_string(),
            due_at: Time(pending.due_ms),
            undoable: state.can_undo(pending, now_ms),
            by_name: state.actor_name(pending.by).map(str::to_owned),
            refunds: match pending.refunds {
                CancellationRefunds::Later | CancellationRefunds::Choice(_) => RefundsJson::Later,
                CancellationRefunds::Full => RefundsJson::Full,
                CancellationRefunds::WithoutFees => RefundsJson::WithoutFees,
            },
            choice: if let CancellationRefunds::Choice(choice) = &pending.refunds {
                Some(ChoiceJson::new(choice))
            } else {
                None
            },
            showtimes: Vec::new(),
        });
        change.showtimes.push(PendingShowtimeJson {
            id: showtime.id,
            event: showtime.event,
            title: state.event(showtime.event).map_or_default(|event| event.details.title.to_string()),
            starts_at: Time(showtime.details.starts_at_ms),
            zone: showtime.details.zone.to_string(),
            new_state: ShowtimeStateJson::from_state(pending.state),
            new_starts_at: Time(pending.applied_to(&showtime.details).starts_at_ms),
        });
    }
    changes
}

#[utoipa::path(get, path = "/api/v1/showtime-changes", tag = "Catalogue", summary = "Get the changes that are waiting",
    responses((status = 200, description = "The changes, oldest first", body = ListJson)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Local)?).await?;
    let (index, changes) = (app.cluster.applied(), of_organization(&app, organization).into_values().collect());
    Ok(ApiResponse::ok(&ListJson { now: Time(app.now_ms()), changes })?.at_index(index))
}

async fn decide(app: &App, request: &WriteRequest, change: u64, is_undone: bool) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let written = app.commit(request, organization, DecideShowtimeChange { organization, change, is_undone }).await?;
    if !is_undone {
        // The leader may sleep for some seconds before its next tick, which does the same if this one is lost.
        app.cluster.propose(None, Request::from_node(Command::Tick)).await.ok();
    }
    Ok(written.no_content())
}

#[utoipa::path(post, path = "/api/v1/showtime-changes/{pending}/undo", tag = "Catalogue", summary = "Undo a change",
    description = "Its showtimes are as before, and no customer hears of it. 409 with the reason `undo-too-late` once \
        it is due.", responses((status = 204, description = "Undone")))]
pub(crate) async fn undo(
    AxumState(app): AxumState<App>,
    Id(change): Id<u64>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    decide(&app, &request, change, true).await
}

#[utoipa::path(post, path = "/api/v1/showtime-changes/{pending}/complete", tag = "Catalogue",
    summary = "Let a change take effect now", responses((status = 204, description = "It takes effect in a moment")))]
pub(crate) async fn complete(
    AxumState(app): AxumState<App>,
    Id(change): Id<u64>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    decide(&app, &request, change, false).await
}
