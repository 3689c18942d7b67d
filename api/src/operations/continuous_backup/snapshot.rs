//! Asking for a snapshot in the continuous backup before one is due.

use axum::extract::State as AxumState;
use booking::command::{BackupChange, ChangeBackup};
use booking::operations::backups::Verification;
use booking::{Command, Request};
use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::status::{self, BackupCondition};
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use crate::operations::cluster::{NodeQuery, query_node};

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RequestedSnapshot)]
struct RequestedJson {
    requested_at: Time,
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SnapshotBody {
    /// Damage that you have found in the backup. It is reported like that of the cluster's own verification.
    #[schema(value_type = Option<String>)]
    problem: Option<Box<str>>,
}

#[utoipa::path(post, path = "/api/v1/cluster/backup/snapshot", tag = "Cluster", summary = "Ship a snapshot now",
    description = "It has been shipped when the backup's status has a `snapshot_at` of `requested_at` or later.",
    request_body = Option<SnapshotBody>,
    responses((status = 202, description = "The leader ships a snapshot", body = RequestedJson)))]
pub(crate) async fn request(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let SnapshotBody { problem } = if request.body.is_empty() { SnapshotBody::default() } else { request.json()? };
    if problem.is_some() {
        let found = BackupChange::Verified(Verification { at_ms: app.now_ms(), problem });
        app.cluster.propose(None, Request::from_node(ChangeBackup(found))).await?;
    }
    // This advances the state's time, which names the snapshot.
    let tick = app.cluster.propose(None, Request::from_node(Command::Tick)).await?;
    app.catch_up(tick.index).await?;
    let refusal = match status::current(&app).await.condition {
        BackupCondition::Off => Some("no continuous backup is set up"),
        BackupCondition::Paused => Some("nothing is backed up until sales are opened"),
        BackupCondition::Unknown => Some("the leader does not answer, or has backup.send turned off"),
        BackupCondition::Failing | BackupCondition::Starting | BackupCondition::Behind | BackupCondition::Ok => None,
    };
    if let Some(why) = refusal {
        return Err(Kind::Conflict.detail(why));
    }
    let at_ms = app.cluster.state().now_ms();
    let status = app.cluster.status();
    // Every node is asked, so that the request outlasts a change of leader.
    let responses = join_all(status.members.iter().map(|m| query_node(&app, m.id, NodeQuery::Snapshot(at_ms)))).await;
    if !status.members.iter().zip(responses).any(|(m, response)| Some(m.id) == status.leader && response.is_some()) {
        return Err(Kind::Conflict.detail("the leader does not answer"));
    }
    ApiResponse::json(axum::http::StatusCode::ACCEPTED, &RequestedJson { requested_at: Time(at_ms) })
}
