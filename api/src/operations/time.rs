//! `/api/v1/cluster/time`: comparing cluster time with the nodes' clocks, and setting it to their time.

use axum::extract::State as AxumState;
use booking::State;
use booking::time::Preview;
use futures_util::future::join_all;
use raft::{Member, TimeCondition, clock_offset_ms};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use crate::operations::cluster::{NodeQuery, query_node};

/// How cluster time compares with the clocks of the voting nodes.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ClusterTimeCheck)]
pub(crate) struct TimeJson {
    cluster_time: Time,
    /// `right`; `behind` (it catches up by itself); `leap` (days behind, so the clocks are not taken on trust);
    /// `ahead`; or `undecided` (no majority of the clocks agrees).
    condition: &'static str,
    /// The condition in a sentence.
    summary: String,
    /// What to do; null if nothing is wrong.
    remedy: Option<&'static str>,
    /// How far cluster time has to move to agree with the clocks; negative is back. Null if `right` or `undecided`.
    change_ms: Option<i64>,
    clocks: Vec<ClockJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = NodeClock)]
struct ClockJson {
    node: String,
    public_url: String,
    /// How far the node's clock is ahead of cluster time. Null if the node does not answer.
    offset_ms: Option<i64>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ClusterTimePreview)]
pub(crate) struct PreviewJson {
    time: TimeJson,
    /// What setting the time would do; null if there is nothing to set.
    effects: Option<EffectsJson>,
}

/// Counted over all organizations.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ClusterTimeEffects)]
struct EffectsJson {
    /// Holds and card payments that keep the time they have left.
    deadlines_moved: usize,
    /// Showtimes whose sales end.
    sales_ending: usize,
    /// Reservations that end for good.
    reservations_ending: usize,
    /// Orders whose time to pay by bank transfer ends.
    transfers_lapsing: usize,
    /// People on the waitlists of showtimes whose sales end.
    waitlist_entries_ending: usize,
    /// On-sale alerts that are sent or dropped.
    alerts_due: usize,
    /// Ledger entries that keep a date in the future.
    postings_ahead: usize,
    /// Invoices and credit notes that keep a date in the future.
    invoices_ahead: usize,
    /// Closed months that are not over yet. They stay closed, and new entries count in the first open month.
    closed_months_ahead: usize,
}

impl From<Preview> for EffectsJson {
    fn from(preview: Preview) -> Self {
        Self {
            deadlines_moved: preview.deadlines_moved,
            sales_ending: preview.sales_ending,
            reservations_ending: preview.reservations_ending,
            transfers_lapsing: preview.transfers_lapsing,
            waitlist_entries_ending: preview.waitlist_entries_ending,
            alerts_due: preview.alerts_due,
            postings_ahead: preview.postings_ahead,
            invoices_ahead: preview.invoices_ahead,
            closed_months_ahead: preview.closed_months_ahead,
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SetTimeBody {
    /// The `change_ms` of the preview.
    change_ms: i64,
}

/// A member's own status report, and how far its clock is ahead of cluster time.
pub(crate) struct NodeReport {
    pub(crate) status: Option<Value>,
    clock_offset_ms: Option<i64>,
}

/// Asks all members for their status.
pub(crate) async fn ask_members(app: &App, members: &[Member]) -> Vec<NodeReport> {
    join_all(members.iter().map(|member| async move {
        let status = query_node(app, member.id, NodeQuery::Look).await;
        let clock = status.as_ref().and_then(|status| Time::deserialize(status.get("clock")?).ok());
        // Compared as each answer arrives, because a node that is down delays the whole list.
        NodeReport { clock_offset_ms: clock.map(|clock| clock_offset_ms(clock.0, app.now_ms())), status }
    }))
    .await
}

/// Compares cluster time with the clocks in `reports`, which are in the order of `members`.
pub(crate) fn compare(app: &App, members: &[Member], reports: &[NodeReport]) -> TimeJson {
    let voters = members.iter().zip(reports).filter(|(member, _)| member.voter);
    let clocks: Vec<ClockJson> = voters
        .map(|(member, report)| ClockJson {
            node: member.id.to_string(),
            public_url: member.public_url.clone(),
            offset_ms: report.clock_offset_ms,
        })
        .collect();
    let condition = TimeCondition::of(clocks.iter().filter_map(|clock| clock.offset_ms), clocks.len());
    TimeJson {
        cluster_time: Time(app.now_ms()),
        condition: condition.name(),
        summary: condition.to_string(),
        remedy: condition.remedy(),
        change_ms: condition.correction_ms(),
        clocks,
    }
}

async fn measure(app: &App) -> TimeJson {
    let members = app.cluster.status().members;
    compare(app, &members, &ask_members(app, &members).await)
}

#[utoipa::path(get, path = "/api/v1/cluster/time", tag = "Cluster", summary = "Compare cluster time with the clocks",
    description = "Also shows what setting cluster time to the time of the clocks would do.",
    responses((status = 200, description = "The comparison", body = PreviewJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>) -> Result<ApiResponse, Problem> {
    let index = app.cluster.linearizable().await?;
    let time = measure(&app).await;
    let mut effects = None;
    if let Some(change_ms) = time.change_ms {
        let (state, to_ms) = (State::clone(&app.cluster.state()), time.cluster_time.0.saturating_add_signed(change_ms));
        effects = Some(app.finance.report_pool.run(move || state.preview_time(to_ms)).await?.into());
    }
    Ok(ApiResponse::ok(&PreviewJson { time, effects })?.at_index(index))
}

#[utoipa::path(put, path = "/api/v1/cluster/time", tag = "Cluster", summary = "Set cluster time to the clocks' time",
    description = "Sets it forward or back to the time on which a majority of the clocks agrees. Does nothing if it is \
        right already. 409 `conflict` if no majority agrees, or if the change differs from `change_ms` by more than 5 s.",
    request_body = SetTimeBody, responses((status = 200, description = "The comparison afterwards", body = TimeJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body: SetTimeBody = request.json()?;
    let index = app.cluster.linearizable().await?;
    // Taken before the clocks are read, so that the command is rejected if the time is set in between.
    let mut command = app.cluster.state().set_time_command(0);
    let time = measure(&app).await;
    if time.condition == TimeCondition::Right.name() {
        return Ok(ApiResponse::ok(&time)?.at_index(index));
    }
    let Some(change_ms) = time.change_ms else { return Err(Kind::Conflict.detail(time.summary)) };
    if change_ms.abs_diff(body.change_ms) > raft::TIME_ERROR_MAX_MS {
        return Err(Kind::Conflict.detail(format!("{}, which is not what the preview showed", time.summary)));
    }
    command.by_ms = change_ms;
    let written = app.write(&request, None, command).await?;
    tracing::warn!(change_ms, "an operator has set cluster time");
    written.ok(&measure(&app).await)
}
