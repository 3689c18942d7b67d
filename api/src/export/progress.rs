//! How far this node's exports have come. A streamed file has no length, so clients ask here.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use axum::extract::State as AxumState;
use booking::ids::OrganizationId;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;

/// Each export takes a thread, and keeps a copy of the state alive.
const RUNNING_MAX: usize = 4;

#[derive(Default)]
pub(super) struct Progress {
    pub(super) done: AtomicU64,
    pub(super) total: AtomicU64,
    pub(super) failure: OnceLock<String>,
    has_ended: AtomicBool,
}

impl Progress {
    fn is_running(&self) -> bool {
        !self.has_ended.load(Ordering::Acquire)
    }
}

/// The export counts as running until this is dropped.
pub(super) struct Running(pub(super) Arc<Progress>);

impl Drop for Running {
    fn drop(&mut self) {
        self.0.has_ended.store(true, Ordering::Release);
    }
}

/// The latest export of each organization.
#[derive(Default)]
pub(crate) struct Exports(Mutex<BTreeMap<OrganizationId, Arc<Progress>>>);

impl Exports {
    pub(super) fn begin(&self, organization: OrganizationId) -> Result<Running, Problem> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let running: Vec<_> = all.iter().filter(|(_, one)| one.is_running()).collect();
        if running.len() >= RUNNING_MAX || running.iter().any(|(of, _)| **of == organization) {
            let detail = "another export is running; try again when it has finished";
            return Err(Kind::Conflict.detail(detail).with_reason("export-running"));
        }
        let progress = Arc::<Progress>::default();
        all.insert(organization, progress.clone());
        Ok(Running(progress))
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExportProgress)]
struct ProgressJson {
    running: bool,
    /// Steps of about equal length, out of `total`.
    done: u64,
    total: u64,
    /// Why the export broke off.
    #[serde(skip_serializing_if = "Option::is_none")]
    failure: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/export/progress", tag = "Organization",
    summary = "Get the progress of an export", description = "Of the latest one on the node that answers.",
    responses((status = 200, description = "The progress", body = ProgressJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    let latest = app.exports.0.lock().unwrap_or_else(PoisonError::into_inner).get(&organization).cloned();
    let running = latest.as_ref().is_some_and(|one| one.is_running());
    let latest = latest.unwrap_or_default();
    let [done, total] = [&latest.done, &latest.total].map(|steps| steps.load(Ordering::Relaxed));
    let json = ProgressJson { running, done, total, failure: latest.failure.get().cloned() };
    ApiResponse::ok(&json)
}
