//! `/api/v1/cluster/nodes` and `/api/v1/cluster/leader`: adding, promoting, draining and removing nodes, and moving the
//! leadership. A request that would stop sales is refused, and the refusal names the nodes that are missing.

use axum::extract::State as AxumState;
use booking::Command;
use booking::identity::audit::Action;
use itertools::Itertools as _;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::audit;
use crate::operations::cluster::{NodeQuery, ThisNodeJson, query_node};
use crate::operations::conditions::observation::{NodeState, Observation, ObservedNode};
use crate::operations::conditions::source::observe;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DrainingBody {
    draining: bool,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AddBody {
    /// Host and port where the node listens for other nodes.
    #[schema(examples("10.0.0.4:7001"))]
    address: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct NodeIdJson {
    id: String,
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LeaderBody {
    /// ID of a voting member; by default the one with the most recent log.
    node: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct LeaderJson {
    leader: String,
}

#[utoipa::path(put, path = "/api/v1/cluster/nodes/{node}/draining", tag = "Cluster",
    summary = "Take a node out of service, or back into service",
    description = "`readyz` then returns 503, so that load balancers stop sending requests. The node accepts no new \
        live connections and hands over leadership, but keeps its copy of the data up to date and still answers \
        requests. Lasts until it is undone or the node restarts. 409 `conflict` if other nodes are down or drained, \
        and the cluster could not do without this one.", request_body = DrainingBody,
    responses((status = 200, description = "The node's status", body = ThisNodeJson)))]
pub(crate) async fn drain(
    AxumState(app): AxumState<App>,
    Id(node): Id<u64>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let DrainingBody { draining } = request.json()?;
    must_be_member(&app, node).await?;
    if draining {
        check_draining(&Box::pin(observe(&app)).await, node)?;
    }
    let reported = query_node(&app, node, NodeQuery::Drain(draining)).await;
    let reported = reported.ok_or_else(|| Kind::Conflict.detail("the node does not answer"))?;
    if draining && app.cluster.status().leader == Some(node) {
        // The transfer fails in a single-node cluster, where the drained node has to stay the leader.
        drop(app.cluster.transfer_leader(None).await);
    }
    let audit_action = if draining { Action::NodeDrained } else { Action::NodeResumed };
    audit::record(&app, &request, audit_action, node.to_string()).await;
    ApiResponse::ok(&reported)
}

/// A node is drained in order to be stopped, so the other voters must be able to sell without it. A cluster of one or
/// two nodes never is, and its operator knows that. So only a node that is unexpectedly missing is a reason to refuse.
fn check_draining(observation: &Observation, node: u64) -> Result<(), Problem> {
    let is_in_service = |member: &ObservedNode| member.state() == NodeState::Up;
    if !observation.voters().any(|voter| voter.id == node && is_in_service(voter)) {
        return Ok(());
    }
    let (in_service, missing): (Vec<_>, Vec<_>) =
        observation.voters().filter(|voter| voter.id != node).partition(|voter| is_in_service(voter));
    if missing.is_empty() || in_service.len() > observation.voters().count() / 2 {
        return Ok(());
    }
    let missing = missing.iter().map(|voter| &voter.url).join(", ");
    let detail =
        format!("sales would stop without this node. Down or out of service: {missing}. Bring that back first");
    Err(Kind::Conflict.detail(detail))
}

/// The leader checks that a majority keeps running. Only the nodes themselves know whether they take visitors.
fn check_removal(observation: &Observation, node: u64) -> Result<(), Problem> {
    let others = || observation.nodes.iter().filter(|member| member.id != node);
    let drained = others().filter(|member| member.state() == NodeState::Drained).map(|member| &member.url).join(", ");
    if drained.is_empty() || others().any(|member| member.state() == NodeState::Up) {
        return Ok(());
    }
    let detail = format!("no node would be left to take visitors. Out of service: {drained}. Bring that back first");
    Err(Kind::Conflict.detail(detail))
}

#[utoipa::path(post, path = "/api/v1/cluster/nodes", tag = "Cluster", summary = "Add a node",
    description = "The node joins as a learner. It must be running and not belong to a cluster.",
    request_body = AddBody, responses((status = 201, description = "The node's ID", body = NodeIdJson)))]
pub(crate) async fn add(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body: AddBody = request.json()?;
    let id = app.cluster.add_learner(&body.address).await?;
    audit::record(&app, &request, Action::NodeAdded, id.to_string()).await;
    ApiResponse::created(&NodeIdJson { id: id.to_string() })
}

#[utoipa::path(delete, path = "/api/v1/cluster/nodes/{node}", tag = "Cluster", summary = "Remove a node",
    description = "409 `conflict` if too few of the other nodes are running to go on selling. After a 504, repeat the \
        request with the same `Idempotency-Key`.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn remove(
    AxumState(app): AxumState<App>,
    Id(node): Id<u64>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    // The first attempt of a repeated request may have removed the node, which must not turn its success into a 404.
    if !request.is_retry(&app.cluster.state()) {
        must_be_member(&app, node).await?;
        check_removal(&Box::pin(observe(&app)).await, node)?;
        record_attempt(&app, &request).await?;
    }
    app.cluster.remove(node).await?;
    audit::record(&app, &request, Action::NodeRemoved, node.to_string()).await;
    Ok(ApiResponse::no_content())
}

/// Records the request's idempotency key, which a change of members cannot do itself because it is no command.
async fn record_attempt(app: &App, request: &WriteRequest) -> Result<(), Problem> {
    match app.cluster.propose(None, request.command_request(request.idempotency()?, Command::Tick)).await {
        Ok(result) => app.catch_up(result.index).await,
        // The node that is to be removed may be the one that holds up the upgrade.
        Err(raft::Error::UpgradeInProgress) => Ok(()),
        Err(error) => Err(error.into()),
    }
}

#[utoipa::path(post, path = "/api/v1/cluster/nodes/{node}/promote", tag = "Cluster",
    summary = "Make a node a voting member", description = "409 `conflict` until the node has caught up.",
    responses((status = 200, description = "The node's ID", body = NodeIdJson)))]
pub(crate) async fn promote(
    AxumState(app): AxumState<App>,
    Id(node): Id<u64>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    must_be_member(&app, node).await?;
    app.cluster.promote(node).await?;
    audit::record(&app, &request, Action::NodePromoted, node.to_string()).await;
    ApiResponse::ok(&NodeIdJson { id: node.to_string() })
}

async fn must_be_member(app: &App, node: u64) -> Result<(), Problem> {
    // Uses the leader's member list, because this node may not know yet about a node that has just joined.
    let is_member = app.cluster.members().await.iter().any(|m| m.id == node);
    if is_member { Ok(()) } else { Err(Kind::NotFound.detail("the cluster has no such node")) }
}

#[utoipa::path(post, path = "/api/v1/cluster/leader", tag = "Cluster", summary = "Transfer leadership to another node",
    request_body(content = Option<LeaderBody>),
    responses((status = 200, description = "The new leader", body = LeaderJson)))]
pub(crate) async fn transfer(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body: LeaderBody = if request.body.is_empty() { LeaderBody::default() } else { request.json()? };
    let malformed = |_| Problem::malformed("body", "/node", "expected a node id");
    let to = body.node.map(|n| n.parse::<u64>().map_err(malformed)).transpose()?;
    let leader = app.cluster.transfer_leader(to).await?;
    audit::record(&app, &request, Action::LeaderMoved, leader.to_string()).await;
    ApiResponse::ok(&LeaderJson { leader: leader.to_string() })
}
