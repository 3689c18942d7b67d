//! `/api/v1/cluster`: what operators can see and change about the cluster. Deliberately not here: starting and stopping
//! processes (see `node`).

use std::sync::atomic::Ordering;

use axum::extract::State as Shared;
use booking::command::{Actor, Idempotency};
use booking::ids::OrganizationId;
use booking::keys::Scope;
use booking::{Command, Request, audit as deeds};
use futures_util::future::join_all;
use raft::Member;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::idempotency::Marked;
use crate::metrics::{Figures, Traffic};
use crate::problem::{Kind, Problem};
use crate::reading::{Id, Reading};
use crate::reply::Reply;
use crate::tokens::same;
use crate::traces::spans;
use crate::{audit, organizations};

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
    /// How many log entries it is behind the leader; null if unknown.
    lag: Option<u64>,
    /// The status it reports; null if it does not answer within a second.
    #[schema(value_type = Option<ThisNodeJson>)]
    says: Option<Value>,
}

/// What a node reports about itself.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ThisNode)]
pub(crate) struct ThisNodeJson {
    id: String,
    role: &'static str,
    /// Why it does not take part in the cluster, if so.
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
    /// Size of its copy of the state on disk.
    state_bytes: u64,
    /// Rules version in use. It is raised automatically when all members support a newer one.
    rules_version: u32,
    /// Latest rules version that it supports.
    rules_known: u32,
    /// Version of the protocol between nodes.
    protocol: u16,
    version: &'static str,
    /// Whether it should get no more traffic, because it is stopping or was taken out of service.
    draining: bool,
    sockets: u64,
    /// Requests answered since the node started.
    requests: u64,
    /// Missing if the node runs an older version.
    #[schema(required = false)]
    traffic: Traffic,
}

/// What one node asks another for an operator.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum Question {
    /// What it says of itself.
    Look,
    /// The same, once it is out of service, or back in it.
    Drain(bool),
    /// When it synced and applied these log entries.
    Times(Vec<u64>),
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DrainingBody {
    draining: bool,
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

/// Digest of the state at a log index: the same on all nodes.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Digest)]
pub(crate) struct DigestJson {
    index: u64,
    digest: String,
}

/// The query of a digest.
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

fn node(member: Member, leader: Option<u64>, says: Option<Value>) -> NodeJson {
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
        says,
    }
}

fn of_this_node(app: &App) -> ThisNodeJson {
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
        rules_version: status.rules_version,
        rules_known: status.rules_known,
        protocol: status.protocol,
        version: status.version,
        draining: app.is_draining(),
        sockets: app.hub.sockets() as u64,
        requests: app.metrics.answered(),
        traffic: app.metrics.traffic(),
    }
}

/// Answers another node, which answers for who asked it.
pub(crate) fn answer(app: &App, question: &[u8]) -> Vec<u8> {
    match serde_json::from_slice(question) {
        Ok(Question::Look) => {}
        Ok(Question::Drain(draining)) => app.out_of_service.store(draining, Ordering::Relaxed),
        Ok(Question::Times(indexes)) => return serde_json::to_vec(&spans::times(app, &indexes)).unwrap_or_default(),
        // A newer program's.
        Err(_) => return Vec::new(),
    }
    serde_json::to_vec(&of_this_node(app)).unwrap_or_default()
}

pub(crate) async fn ask(app: &App, node: u64, question: Question) -> Option<Value> {
    let question = serde_json::to_vec(&question).unwrap_or_default();
    let answer = app.cluster.ask_program(node, question).await?;
    serde_json::from_slice(&answer).ok()
}

/// The other members as this node knows them, and whether each answers it.
pub(crate) async fn peers(app: &App) -> Vec<(Member, bool)> {
    let status = app.cluster.status();
    let others = status.members.into_iter().filter(|member| member.id != status.id);
    join_all(others.map(|member| async move {
        let answers = ask(app, member.id, Question::Look).await.is_some();
        (member, answers)
    }))
    .await
}

#[utoipa::path(get, path = "/api/v1/cluster", tag = "Cluster", summary = "Get the cluster's status",
    description = "Includes what each node reports about itself.",
    responses((status = 200, description = "The cluster", body = ClusterJson)))]
pub(crate) async fn read(Shared(app): Shared<App>) -> Result<Reply, Problem> {
    let members = app.cluster.members().await;
    let said = join_all(members.iter().map(|member| ask(&app, member.id, Question::Look))).await;
    let figures = app.metrics.figures(&app).await;
    let status = app.cluster.status();
    // Let go of before the next look: a value made within the literal would be kept until its end.
    let epoch = app.cluster.state().meta().epoch;
    let body = ClusterJson {
        id: format!("{:032x}", status.cluster_id),
        term: status.term,
        leader: status.leader.map(|id| id.to_string()),
        applied: status.applied,
        committed: status.committed,
        epoch,
        nodes: members.into_iter().zip(said).map(|(member, says)| node(member, status.leader, says)).collect(),
        this_node: of_this_node(&app),
        figures,
    };
    Ok(Reply::ok(&body)?.at(body.applied))
}

#[utoipa::path(put, path = "/api/v1/cluster/nodes/{node}/draining", tag = "Cluster",
    summary = "Take a node out of service, or back into service",
    description = "`readyz` then returns 503, so that load balancers stop sending requests. The node accepts no new \
        live connections and hands over leadership, but keeps its copy of the data up to date and still answers \
        requests. Lasts until it is undone or the node restarts.", request_body = DrainingBody,
    responses((status = 200, description = "The node's status", body = ThisNodeJson)))]
pub(crate) async fn drain(Shared(app): Shared<App>, Id(node): Id<u64>, action: Action) -> Result<Reply, Problem> {
    let DrainingBody { draining } = action.json()?;
    known(&app, node).await?;
    let said = ask(&app, node, Question::Drain(draining)).await;
    let said = said.ok_or_else(|| Kind::Conflict.detail("the node does not answer"))?;
    if draining && app.cluster.status().leader == Some(node) {
        // In a cluster of one there is nobody to hand it to.
        drop(app.cluster.transfer_leader(None).await);
    }
    let deed = if draining { deeds::Action::NodeDrained } else { deeds::Action::NodeResumed };
    audit::report(&app, &action, deed, node.to_string()).await;
    Reply::ok(&said)
}

#[utoipa::path(post, path = "/api/v1/cluster/nodes", tag = "Cluster", summary = "Add a node",
    description = "The node joins as a learner. It must be running and not belong to a cluster.",
    request_body = AddBody, responses((status = 201, description = "The node's ID", body = NodeIdJson)))]
pub(crate) async fn add(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let body: AddBody = action.json()?;
    let id = app.cluster.add_learner(&body.address).await?;
    audit::report(&app, &action, deeds::Action::NodeAdded, id.to_string()).await;
    Reply::created(&NodeIdJson { id: id.to_string() })
}

#[utoipa::path(delete, path = "/api/v1/cluster/nodes/{node}", tag = "Cluster", summary = "Remove a node",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn remove(Shared(app): Shared<App>, Id(node): Id<u64>, action: Action) -> Result<Reply, Problem> {
    action.no_body()?;
    known(&app, node).await?;
    app.cluster.remove(node).await?;
    audit::report(&app, &action, deeds::Action::NodeRemoved, node.to_string()).await;
    Ok(Reply::none())
}

#[utoipa::path(post, path = "/api/v1/cluster/nodes/{node}/promote", tag = "Cluster",
    summary = "Make a node a voting member", description = "409 `conflict` until the node has caught up.",
    responses((status = 200, description = "The node's ID", body = NodeIdJson)))]
pub(crate) async fn promote(Shared(app): Shared<App>, Id(node): Id<u64>, action: Action) -> Result<Reply, Problem> {
    action.no_body()?;
    known(&app, node).await?;
    app.cluster.promote(node).await?;
    audit::report(&app, &action, deeds::Action::NodePromoted, node.to_string()).await;
    Reply::ok(&NodeIdJson { id: node.to_string() })
}

async fn known(app: &App, node: u64) -> Result<(), Problem> {
    // The leader's word counts: this node may not have heard yet of one that has just joined.
    let known = app.cluster.members().await.iter().any(|m| m.id == node);
    if known { Ok(()) } else { Err(Kind::NotFound.detail("the cluster has no such node")) }
}

#[utoipa::path(post, path = "/api/v1/cluster/leader", tag = "Cluster", summary = "Transfer leadership to another node",
    request_body(content = Option<LeaderBody>),
    responses((status = 200, description = "The new leader", body = LeaderJson)))]
pub(crate) async fn transfer(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let body: LeaderBody = if action.body.is_empty() { LeaderBody::default() } else { action.json()? };
    let wrong = |_| Problem::malformed("body", "/node", "expected a node id");
    let to = body.node.map(|n| n.parse::<u64>().map_err(wrong)).transpose()?;
    let leader = app.cluster.transfer_leader(to).await?;
    audit::report(&app, &action, deeds::Action::LeaderMoved, leader.to_string()).await;
    Reply::ok(&LeaderJson { leader: leader.to_string() })
}

#[utoipa::path(get, path = "/api/v1/cluster/digest", tag = "Cluster", summary = "Get a digest of the state",
    description = "Nodes with the same log index have the same digest. Available for the current index, and for the \
        last 256 that are multiples of 1,024. Waits up to 2 s for an index that is not applied yet.",
    params(("index" = Option<u64>, Query, description = "Log index; by default the current one")),
    responses((status = 200, description = "The digest", body = DigestJson)))]
pub(crate) async fn digest(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let query: DigestQuery = reading.query()?;
    let found = app.cluster.digest(query.index).await?;
    let (index, digest) = found.ok_or_else(|| Kind::NotFound.detail("the digest at this index is not available"))?;
    Ok(Reply::ok(&DigestJson { index, digest: format!("{digest:032x}") })?.at(index))
}

#[utoipa::path(post, path = "/api/v1/cluster/init", tag = "Cluster", summary = "Create a cluster",
    description = "Makes this node a cluster, once, and creates the first organization with its API key. If the \
        request fails, repeat it until you get the key.",
    params(("X-Cluster-Secret" = String, Header, description = "The cluster's secret")), request_body = InitBody,
    responses((status = 201, description = "The cluster", body = FoundedJson)))]
pub(crate) async fn init(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let Some(shown) = action.headers().get("x-cluster-secret") else {
        return Err(Kind::TokenMissing.problem());
    };
    if !same(shown.as_bytes(), &app.config.secret) {
        return Err(Kind::TokenInvalid.problem());
    }
    let body: InitBody = action.json()?;
    let name = body.organization.trim();
    if name.is_empty() || name.chars().count() > booking::limits::NAME_CHARS_MAX {
        return Err(Problem::malformed("body", "/organization", "expected 1 to 200 characters"));
    }
    match app.cluster.initialize().await {
        Ok(_) => {}
        Err(raft::Error::AlreadyJoined) => {
            app.cluster.linearizable().await?;
            let state = app.cluster.state();
            let founded = state.organizations().any(|o| state.api_keys(o.id).next().is_some());
            drop(state);
            if founded {
                return Err(Kind::Conflict.detail("the cluster has already been founded"));
            }
        }
        Err(error) => return Err(error.into()),
    }
    // Ids carry the time, which begins with the first entry.
    app.cluster.propose(None, Request::of_node(Command::Tick)).await?;
    // One mark for all attempts: two at the same time found one organization.
    let mark = Idempotency { key: 0x666f_756e_6465_6400, fingerprint: 0, minted: false };
    let command = organizations::command(&app, name);
    let request = Request { actor: Actor::Node, idempotency: Some(mark), command, origin: None };
    let scopes = Scope::NAMES.map(|(scope, _)| scope).to_vec();
    let (answer, organization, key) = organizations::found(&app, Marked::new(request, None), scopes).await?;
    let cluster = format!("{:032x}", app.cluster.status().cluster_id);
    Ok(Reply::created(&FoundedJson { cluster, organization, key })?.answered(&answer))
}
