//! `/healthz`, `/readyz` and `/metrics`, for supervisors, load balancers and monitoring. They need no token.

use axum::extract::State as Shared;
use axum::http::StatusCode;
use raft::{Role, Status};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::problem::Problem;
use crate::reply::Reply;

/// Entries that a node may be behind and still take traffic.
const BEHIND_MAX: u64 = 4_096;

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Health {
    status: &'static str,
}

/// Whether the node is ready for traffic.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Readiness {
    ready: bool,
    /// Why it is not ready: `draining`, `not-joined`, `damaged`, `no-leader`, `behind`, `stopped`.
    reasons: Vec<&'static str>,
    /// Names of the cluster secrets this node knows, newest first. They reveal nothing about the secrets.
    secrets: Vec<String>,
}

#[utoipa::path(get, path = "/healthz", tag = "Operation", summary = "Check whether the process is running",
    responses((status = 200, description = "It is running", body = Health)))]
pub(crate) async fn healthz() -> Result<Reply, Problem> {
    Reply::ok(&Health { status: "alive" })
}

#[utoipa::path(get, path = "/readyz", tag = "Operation", summary = "Check whether the node is ready for traffic",
    responses((status = 200, description = "Ready", body = Readiness),
        (status = 503, description = "Not ready", body = Readiness)))]
pub(crate) async fn readyz(Shared(app): Shared<App>) -> Result<Reply, Problem> {
    let status = app.cluster.status();
    let reasons = why_not_ready(&app, &status);
    let ready = reasons.is_empty();
    let code = if ready { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    Ok(Reply::json(code, &Readiness { ready, reasons, secrets: app.tokens.names() })?.at(status.applied))
}

/// Empty if the node is ready for traffic.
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
            if status.committed > status.applied + BEHIND_MAX {
                reasons.push("behind");
            }
        }
    }
    reasons
}

#[utoipa::path(get, path = "/metrics", tag = "Operation", summary = "Get metrics for Prometheus",
    responses((status = 200, description = "Metrics in the Prometheus text format", body = String,
            content_type = "text/plain")))]
pub(crate) async fn metrics(Shared(app): Shared<App>) -> Reply {
    Reply::bytes("text/plain; version=0.0.4; charset=utf-8", app.metrics.write(&app).await.into())
}
