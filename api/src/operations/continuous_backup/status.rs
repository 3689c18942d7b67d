//! The continuous backup's condition, from the state and from the leader.

use axum::extract::State as AxumState;
use serde::Serialize;
use utoipa::ToSchema;

use super::BackupProgress;
use super::settings::BackupTargetJson;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::response::ApiResponse;
use crate::json::time::Time;
use crate::operations::cluster::{NodeQuery, query_node};

/// What the manual promises.
pub const BEHIND_MAX_MS: u64 = 10_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum BackupCondition {
    /// No backup is set up.
    Off,
    /// Nothing is shipped until sales are opened after a restore.
    Paused,
    /// The leader does not answer, or has `backup.send` turned off.
    Unknown,
    /// See `error`.
    Failing,
    /// The leader is connecting, or shipping the first snapshot.
    Starting,
    /// More than 10 s behind.
    Behind,
    Ok,
}

impl BackupCondition {
    pub(crate) const NAMES: [(Self, &'static str); 7] = [
        (Self::Off, "off"),
        (Self::Paused, "paused"),
        (Self::Unknown, "unknown"),
        (Self::Failing, "failing"),
        (Self::Starting, "starting"),
        (Self::Behind, "behind"),
        (Self::Ok, "ok"),
    ];

    fn of(progress: Option<&BackupProgress>) -> Self {
        match progress {
            None => Self::Unknown,
            Some(progress) if progress.error.is_some() => Self::Failing,
            Some(progress) if !progress.has_snapshot => Self::Starting,
            Some(progress) if progress.behind_ms > BEHIND_MAX_MS => Self::Behind,
            Some(_) => Self::Ok,
        }
    }
}

#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = BackupVerification)]
pub(crate) struct VerificationJson {
    pub(crate) at: Time,
    /// The first thing that is wrong; null if the backup is sound.
    pub(crate) problem: Option<String>,
}

#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = LastRestore)]
pub(crate) struct RestoreJson {
    at: Time,
    /// The moment that was restored. Whatever happened between this and `at` is missing.
    as_of: Time,
    /// While they are closed, no money moves and nothing is sent.
    pub(crate) sales_closed: bool,
    /// Whether sales were opened as a trial or a copy, which never moves money or sends anything.
    copy: bool,
    /// Part of every invoice number since.
    invoice_series: String,
    /// Messages that waited in the backup, and are not sent because they may have been sent already.
    messages_set_aside: usize,
    /// Whether another cluster has written to the backup since.
    other_cluster_seen: bool,
}

/// The cluster that sells instead of this one.
#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = Successor)]
pub(crate) struct SuccessorJson {
    since: Time,
    nodes: Vec<String>,
}

#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = BackupStatus)]
pub(crate) struct StatusJson {
    pub(crate) condition: BackupCondition,
    target: Option<BackupTargetJson>,
    keep_days: Option<u16>,
    /// Everything older than this can be restored. Null while the backup cannot be restored.
    pub(crate) behind_seconds: Option<u64>,
    /// The time of the newest snapshot.
    pub(crate) snapshot_at: Option<Time>,
    /// The cluster's history, as `usher backup list` names it.
    history: Option<String>,
    /// The last log index that has been shipped.
    shipped_index: Option<u64>,
    /// Whether the folder is on the same file system as the data of the leader, so that both can be lost at once.
    on_data_disk: bool,
    /// Why shipping or pruning fails now.
    error: Option<String>,
    /// The cluster's latest check of its own backup.
    pub(crate) verification: Option<VerificationJson>,
    /// Null unless the cluster's data was restored from a backup.
    pub(crate) restore: Option<RestoreJson>,
    /// Null unless a restored cluster has replaced this one, which then has stopped its sales, messages and payments.
    pub(crate) replaced: Option<SuccessorJson>,
    /// How many lost sales of all organizations wait for a decision.
    pub(crate) lost_sales: u64,
    /// Those of them whose places Usher cannot block, because it does not know them or their seating plan.
    lost_sales_unblocked: usize,
}

/// This node's answer to [`NodeQuery::Backup`].
pub(crate) fn own_progress(app: &App) -> Option<BackupProgress> {
    app.config.backup.as_ref()?.progress()
}

async fn leader_progress(app: &App) -> Option<BackupProgress> {
    serde_json::from_value(query_node(app, app.cluster.status().leader?, NodeQuery::Backup).await?).ok()
}

/// Takes up to a second if the leader does not answer.
pub(crate) async fn current(app: &App) -> StatusJson {
    let (backup, restore, replaced, lost_sales, lost_sales_unblocked) = {
        let state = app.cluster.state();
        let restore = state.last_restore().map(|restore| RestoreJson {
            at: Time(restore.restored_at_ms),
            as_of: Time(restore.as_of_ms),
            sales_closed: restore.sales_closed,
            copy: state.is_copy(),
            invoice_series: restore.invoice_series().into(),
            messages_set_aside: state.messages_set_aside().count(),
            other_cluster_seen: state.lost_sales_search().is_some_and(|search| search.has_seen_other_cluster),
        });
        let replaced = state.replaced_by().map(|by| SuccessorJson {
            since: Time(by.since_ms),
            nodes: by.nodes.iter().map(ToString::to_string).collect(),
        });
        let unblocked = state.open_lost_sales().filter(|sale| state.has_unknown_places(sale)).count();
        (state.backup().cloned(), restore, replaced, state.open_lost_sales().count() as u64, unblocked)
    };
    let (condition, progress) = match &backup {
        None => (BackupCondition::Off, None),
        Some(_) if restore.as_ref().is_some_and(|restore| restore.sales_closed) => (BackupCondition::Paused, None),
        Some(backup) => {
            let progress = leader_progress(app).await;
            let is_new = progress.is_none() && app.now_ms().abs_diff(backup.since_ms) < BEHIND_MAX_MS;
            (if is_new { BackupCondition::Starting } else { BackupCondition::of(progress.as_ref()) }, progress)
        }
    };
    let verification = backup.as_ref().and_then(|backup| backup.verification.as_ref());
    let (history, shipped_index) = progress.as_ref().and_then(|progress| progress.shipped.clone()).unzip();
    StatusJson {
        condition,
        history,
        shipped_index,
        target: backup.as_ref().map(|backup| BackupTargetJson::new(&backup.settings.target)),
        keep_days: backup.as_ref().map(|backup| backup.settings.keep_days),
        behind_seconds: progress.as_ref().filter(|now| !now.is_unusable).map(|now| now.behind_ms.div_ceil(1_000)),
        snapshot_at: progress.as_ref().and_then(|progress| progress.snapshot_at_ms).map(Time),
        on_data_disk: progress.as_ref().is_some_and(|progress| progress.is_on_data_disk),
        error: progress.and_then(|progress| progress.error),
        verification: verification
            .map(|last| VerificationJson { at: Time(last.at_ms), problem: last.problem.as_deref().map(str::to_owned) }),
        restore,
        replaced,
        lost_sales,
        lost_sales_unblocked,
    }
}

#[utoipa::path(get, path = "/api/v1/cluster/backup/status", tag = "Cluster",
    summary = "Get the status of the continuous backup",
    responses((status = 200, description = "The status", body = StatusJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>) -> Result<ApiResponse, Problem> {
    // Best effort: the status matters most when the cluster has no majority.
    app.cluster.linearizable().await.ok();
    Ok(ApiResponse::ok(&current(&app).await)?.at_index(app.cluster.applied()))
}
