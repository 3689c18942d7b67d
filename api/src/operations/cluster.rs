//! `/api/v1/cluster`: routes with which operators found and inspect the cluster.

use std::sync::atomic::Ordering;

use axum::extract::State as AxumState;
use booking::command::{Actor, Idempotency};
use booking::identity::api_keys::Scope;
use booking::identity::audit::{Action, AuditLog};
use booking::ids::OrganizationId;
use booking::{Command, Request};
use futures_util::future::join_all;
use raft::Member;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::ReadRequest;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::organizations;
use crate::json::time::Time;
use crate::operations::conditions::source::{observe, own_facts};
use crate::operations::conditions::view::{ConditionJson, conditions_json};
use crate::operations::continuous_backup::status as backup_status;
use crate::operations::metrics::{self, Figures, Traffic};
use crate::operations::time::{self, TimeJson};
use crate::operations::{keys, spans};

/// A member of the cluster. Node IDs are strings because they exceed what some languages can store in a number.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ClusterNode)]
struct NodeJson {
    id: String,
    /// `leader`, `follower` or `learner`.
    role: &'static str,
    /// Host and port for other nodes.
    address: String,
    /// Base URL for clients.
    public_url: String,
    voter: bool,
    /// Last log index that matches the leader's log; null if unknown.
    matched: Option<u64>,
    /// How many log entries the node is behind the leader; null if unknown.
    lag: Option<u64>,
    /// The node's own status report; null if it does not respond within a second.
    #[schema(value_type = Option<ThisNodeJson>)]
    says: Option<Value>,
    /// Why the node cannot take part in the cluster, if it refuses other nodes for that reason.
    #[serde(skip_serializing_if = "Option::is_none")]
    damaged: Option<String>,
}

/// What a node reports about itself.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ThisNode)]
pub(crate) struct ThisNodeJson {
    id: String,
    role: &'static str,
    /// Why the node cannot take part in the cluster; absent if it can.
    #[serde(skip_serializing_if = "Option::is_none")]
    damaged: Option<String>,
    applied: u64,
    committed: u64,
    last_log: u64,
    /// Log index of its latest snapshot; 0 if there is none.
    snapshot: u64,
    /// Log entries up to this index were deleted; 0 for none.
    purged: u64,
    log_bytes: u64,
    /// Size in bytes of the node's copy of the state on disk.
    state_bytes: u64,
    /// Space left on the disk of the node's data folder, in bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    disk_free_bytes: Option<u64>,
    /// Rules version in use. It is raised automatically when all members support a newer one.
    rules_version: u32,
    /// Latest rules version that the node supports.
    rules_known: u32,
    /// Version of the protocol between nodes.
    protocol: u16,
    version: &'static str,
    /// Whether the node should get no more traffic, because it is stopping or was taken out of service.
    draining: bool,
    sockets: u64,
    /// Requests answered since the node started.
    requests: u64,
    /// The node's request counters.
    traffic: Traffic,
    /// The time by the machine's own clock.
    clock: Time,
}

/// A query that one node sends to another on behalf of an operator. Serialised as JSON.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum NodeQuery {
    /// Asks for the node's status.
    Look,
    /// Takes the node out of service (`true`) or back into service, and returns its status.
    Drain(bool),
    /// Asks when the node synced and applied these log entries.
    Times(Vec<u64>),
    /// Asks for what the node knows of its own health, and for the alerts that have been sent.
    Facts,
    /// Asks how the node is doing at shipping the backup.
    Backup,
    /// Asks for a snapshot of this cluster time or later in the backup, and returns the node's status.
    Snapshot(u64),
    /// Asks for nothing, to see how quickly the node answers.
    Ping,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Cluster)]
pub(crate) struct ClusterJson {
    id: String,
    term: u64,
    /// ID of the leader, as far as this node knows.
    leader: Option<String>,
    /// Log index of this node's state.
    applied: u64,
    /// Last log index that this node knows to be committed.
    committed: u64,
    epoch: u64,
    nodes: Vec<NodeJson>,
    this_node: ThisNodeJson,
    figures: Figures,
    /// Missing while there is no leader.
    #[serde(skip_serializing_if = "Option::is_none")]
    time: Option<TimeJson>,
    /// The active health conditions.
    conditions: Vec<ConditionJson>,
}

/// Digest of the state at a log index: the same on all nodes.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Digest)]
pub(crate) struct DigestJson {
    index: u64,
    digest: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DigestQuery {
    index: Option<u64>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InitBody {
    /// Name of the first organization.
    #[schema(min_length = 1, max_length = 200)]
    organization: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FoundedCluster)]
pub(crate) struct FoundedJson {
    cluster: String,
    /// ID of the first organization.
    #[schema(value_type = String)]
    organization: OrganizationId,
    /// Secret of the first API key, which has all scopes. Only returned here.
    key: String,
}

fn node_json(app: &App, member: Member, leader: Option<u64>, report: Option<Value>) -> NodeJson {
    let role = match member {
        Member { voter: false, .. } => "learner",
        Member { id, .. } if Some(id) == leader => "leader",
        Member { .. } => "follower",
    };
    NodeJson {
        id: member.id.to_string(),
        role,
        address: member.address,
        public_url: member.public_url,
        voter: member.voter,
        matched: member.matched,
        lag: member.lag,
        damaged: app.cluster.damage_of(member.id).filter(|_| report.is_none()),
        says: report,
    }
}

fn this_node_json(app: &App) -> ThisNodeJson {
    let status = app.cluster.status();
    ThisNodeJson {
        id: status.id.to_string(),
        role: status.role.name(),
        damaged: status.damaged,
        applied: status.applied,
        committed: status.committed,
        last_log: status.last_log,
        snapshot: status.snapshot,
        purged: status.purged,
        log_bytes: status.log_bytes,
        state_bytes: status.state_bytes,
        disk_free_bytes: app.config.process.disk().map(|disk| disk.free_bytes),
        rules_version: status.rules_version,
        rules_known: status.rules_known,
        protocol: status.protocol,
        version: status.version,
        draining: app.is_draining(),
        sockets: app.selling.hub.sockets() as u64,
        requests: app.metrics.request_count(),
        traffic: Traffic::from_metrics(&app.metrics),
        clock: Time(app.wall_ms()),
    }
}

/// Handles a query from another node. An empty response means that the query is unknown.
pub(crate) fn handle_node_query(app: &App, node_query: &[u8]) -> Vec<u8> {
    match serde_json::from_slice(node_query) {
        Ok(NodeQuery::Look) => {}
        Ok(NodeQuery::Drain(draining)) => app.operations.out_of_service.store(draining, Ordering::Relaxed),
        Ok(NodeQuery::Times(indexes)) => {
            return serde_json::to_vec(&spans::entry_timings(app, &indexes)).unwrap_or_default();
        }
        Ok(NodeQuery::Facts) => return serde_json::to_vec(&own_facts(app)).unwrap_or_default(),
        Ok(NodeQuery::Backup) => return serde_json::to_vec(&backup_status::own_progress(app)).unwrap_or_default(),
        Ok(NodeQuery::Snapshot(at_ms)) => app.config.backup.iter().for_each(|backup| backup.request_snapshot(at_ms)),
        // An unknown query is presumably from a node that runs a newer version.
        Ok(NodeQuery::Ping) | Err(_) => return Vec::new(),
    }
    serde_json::to_vec(&this_node_json(app)).unwrap_or_default()
}

pub(crate) async fn query_node(app: &App, node: u64, node_query: NodeQuery) -> Option<Value> {
    let node_query = serde_json::to_vec(&node_query).unwrap_or_default();
    let response = app.cluster.query_app(node, node_query).await?;
    serde_json::from_slice(&response).ok()
}

/// Whether a node answers within a second.
pub(crate) async fn ping_node(app: &App, node: u64) -> bool {
    app.cluster.query_app(node, serde_json::to_vec(&NodeQuery::Ping).unwrap_or_default()).await.is_some()
}

/// The other members known to this node, and whether each is reachable.
pub(crate) async fn probe_peers(app: &App) -> Vec<(Member, bool)> {
    let status = app.cluster.status();
    let others = status.members.into_iter().filter(|member| member.id != status.id);
    join_all(others.map(|member| async move {
        let is_reachable = query_node(app, member.id, NodeQuery::Look).await.is_some();
        (member, is_reachable)
    }))
    .await
}

#[utoipa::path(get, path = "/api/v1/cluster", tag = "Cluster", summary = "Get the cluster's status",
    description = "Includes what each node reports about itself.",
    responses((status = 200, description = "The cluster", body = ClusterJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>) -> Result<ApiResponse, Problem> {
    let members = app.cluster.members().await;
    let (reported, observation) = tokio::join!(time::ask_members(&app, &members), Box::pin(observe(&app)));
    let figures = metrics::figures(&app).await;
    let status = app.cluster.status();
    // A separate statement releases the state lock at once. Inside the struct literal, the guard would still be held
    // when `this_node_json` runs.
    let epoch = app.cluster.state().meta().epoch;
    let body = ClusterJson {
        id: format!("{:032x}", status.cluster_id),
        term: status.term,
        leader: status.leader.map(|id| id.to_string()),
        applied: status.applied,
        committed: status.committed,
        epoch,
        time: status.leader.map(|_| time::compare(&app, &members, &reported)),
        nodes: members
            .into_iter()
            .zip(reported)
            .map(|(member, report)| node_json(&app, member, status.leader, report.status))
            .collect(),
        this_node: this_node_json(&app),
        figures,
        conditions: conditions_json(&app, &observation),
    };
    Ok(ApiResponse::ok(&body)?.at_index(body.applied))
}

#[utoipa::path(get, path = "/api/v1/cluster/digest", tag = "Cluster", summary = "Get a digest of the state",
    description = "Nodes with the same log index have the same digest. Available for the current index, and for the \
        last 256 that are multiples of 1,024. Waits up to 2 s for an index that is not applied yet.",
    params(("index" = Option<u64>, Query, description = "Log index; by default the current one")),
    responses((status = 200, description = "The digest", body = DigestJson)))]
pub(crate) async fn digest(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let query: DigestQuery = request.query()?;
    let found = app.cluster.digest(query.index).await?;
    let (index, digest) = found.ok_or_else(|| Kind::NotFound.detail("the digest at this index is not available"))?;
    Ok(ApiResponse::ok(&DigestJson { index, digest: format!("{digest:032x}") })?.at_index(index))
}

#[utoipa::path(post, path = "/api/v1/cluster/init", tag = "Cluster", summary = "Create a cluster",
    description = "Makes this node a cluster, once, and creates the first organization with its API key. If the \
        request fails, repeat it until you get the key.",
    params(("X-Cluster-Secret" = String, Header, description = "The cluster's secret")), request_body = InitBody,
    responses((status = 201, description = "The cluster", body = FoundedJson)))]
pub(crate) async fn init(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    keys::check_secret(&app, &request)?;
    let body: InitBody = request.json()?;
    let name = body.organization.trim();
    if name.is_empty() || name.chars().count() > booking::limits::NAME_CHARS_MAX {
        return Err(Problem::malformed("body", "/organization", "expected 1 to 200 characters"));
    }
    match app.cluster.initialize().await {
        Ok(_) => {}
        Err(raft::Error::AlreadyJoined) => {
            app.cluster.linearizable().await?;
            if is_founded(&app.cluster.state()) {
                let detail = "the cluster has already been founded; `usher cluster new-key` creates another API key";
                return Err(Kind::Conflict.detail(detail));
            }
        }
        Err(error) => return Err(error.into()),
    }
    // Ids contain the cluster time, which only starts with the first log entry.
    app.cluster.propose(None, Request::from_node(Command::Tick)).await?;
    // All attempts share one idempotency key, so that concurrent ones create only one organization.
    let idempotency = Idempotency { key: 0x666f_756e_6465_6400, fingerprint: 0, minted: false };
    let command = organizations::create_command(&app, name);
    let proposal = Request { actor: Actor::Node, idempotency: Some(idempotency), command, origin: None };
    let scopes = Scope::NAMES.map(|(scope, _)| scope).to_vec();
    let (result, organization, key) = organizations::create_with_first_key(&app, proposal, scopes).await?;
    let cluster = format!("{:032x}", app.cluster.status().cluster_id);
    Ok(ApiResponse::created(&FoundedJson { cluster, organization, key })?.with_result(&result))
}

/// Whether `init` has run to its end. Keys can be revoked, so the audit log tells whether there ever was one. If it no
/// longer has the organization's creation either, the cluster is old.
fn is_founded(state: &booking::State) -> bool {
    let is_recent = state.audit_entries(AuditLog::Cluster).any(|entry| entry.action == Action::OrganizationCreated);
    state.organizations().any(|organization| !is_recent || state.audit_entries(organization.id).next().is_some())
}
