//! `/healthz`, `/readyz` and `/metrics`, for supervisors, load balancers and monitoring.

use axum::extract::State as AxumState;
use axum::http::StatusCode;
use axum::http::request::Parts;
use booking::identity::api_keys::Scope;
use raft::{Role, Status};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::problem::Problem;
use crate::http::request_context::RequestContext;
use crate::http::response::ApiResponse;
use crate::json::time::Time;

/// How many committed log entries a node may have left to apply and still be ready.
const APPLY_LAG_MAX: u64 = 4_096;

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Health {
    status: &'static str,
}

/// Whether the node is ready for traffic.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Readiness {
    ready: bool,
    /// Why it is not ready: `draining`, `not-joined`, `damaged`, `no-leader`, `removed`, `behind`,
    /// `stopped`. `no-leader` also means a leader that cannot commit a write.
    reasons: Vec<&'static str>,
    /// IDs of the cluster secrets that are valid on this node, newest first. They reveal nothing about the secrets.
    secrets: Vec<String>,
    /// The time by which sales open and holds end. Missing while the node has no leader.
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster_time: Option<Time>,
}

#[utoipa::path(get, path = "/healthz", tag = "Operation", summary = "Check whether the process is running",
    responses((status = 200, description = "It is running", body = Health)))]
pub(crate) async fn healthz() -> Result<ApiResponse, Problem> {
    ApiResponse::ok(&Health { status: "alive" })
}

#[utoipa::path(get, path = "/readyz", tag = "Operation", summary = "Check whether the node is ready for traffic",
    responses((status = 200, description = "Ready", body = Readiness),
        (status = 503, description = "Not ready", body = Readiness)))]
pub(crate) async fn readyz(AxumState(app): AxumState<App>) -> Result<ApiResponse, Problem> {
    let status = app.cluster.status();
    let reasons = why_not_ready(&app, &status);
    let ready = reasons.is_empty();
    let code = if ready { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    let cluster_time = status.leader.map(|_| Time(app.now_ms()));
    Ok(ApiResponse::json(code, &Readiness { ready, reasons, secrets: app.tokens.key_ids(), cluster_time })?
        .at_index(status.applied))
}

/// The reasons why the node is not ready for traffic. Empty if it is ready.
pub(crate) fn why_not_ready(app: &App, status: &Status) -> Vec<&'static str> {
    let mut reasons = Vec::new();
    if app.is_draining() {
        reasons.push("draining");
    }
    match status.role {
        Role::Unjoined => reasons.push("not-joined"),
        Role::Damaged => reasons.push("damaged"),
        Role::Stopped => reasons.push("stopped"),
        Role::Learner | Role::Follower | Role::Candidate | Role::Leader => {
            if status.leader.is_none() {
                reasons.push("no-leader");
            }
            if app.cluster.is_removed() {
                reasons.push("removed");
            }
            if status.committed > status.applied + APPLY_LAG_MAX {
                reasons.push("behind");
            }
        }
    }
    reasons
}

#[utoipa::path(get, path = "/metrics", tag = "Operation", summary = "Get metrics for Prometheus",
    description = "From another machine or through a proxy, this needs a key with the scope `cluster`.",
    responses((status = 200, description = "Metrics in the Prometheus text format", body = String,
            content_type = "text/plain")))]
pub(crate) async fn metrics(AxumState(app): AxumState<App>, mut parts: Parts) -> Result<ApiResponse, Problem> {
    let client = RequestContext::from_parts(&parts).and_then(|context| context.client);
    let is_remote = client.is_some_and(|client| !client.address.to_canonical().is_loopback());
    // A proxy on this machine that is not listed as trusted makes all its clients look local.
    if is_remote || parts.headers.contains_key(app.config.proxy_header.as_str()) {
        Caller::identify(&app, &mut parts).await?.must_have_scope(&[Scope::Cluster])?;
    }
    Ok(ApiResponse::bytes("text/plain; version=0.0.4; charset=utf-8", super::metrics::render(&app).await.into()))
}
