//! `/api/v1/cluster/health`: the conditions, and the facts that they are found in.

use axum::extract::State as AxumState;
use serde::Serialize;
use utoipa::ToSchema;

use super::kinds::Description;
use super::observation::{NodeState, Observation, ObservedNode};
use super::source::{observe, published, recipients};
use super::{Condition, ConditionKind};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::response::ApiResponse;
use crate::json::time::Time;

/// Something that is wrong with the cluster now.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = HealthCondition)]
pub(crate) struct ConditionJson {
    kind: ConditionKind,
    /// The URL of the node that it is about; null if it is about the whole cluster.
    node: Option<String>,
    /// Whether sales or data are at risk now, and not only soon.
    urgent: bool,
    since: Time,
    title: &'static str,
    /// What was seen, such as a figure or a server's reply.
    detail: String,
    consequence: &'static str,
    remedy: String,
}

pub(crate) fn conditions_json(app: &App, observation: &Observation) -> Vec<ConditionJson> {
    let earlier = published(app);
    let json = |condition: Condition| {
        let first = earlier.conditions.iter().find(|earlier| earlier.key() == condition.key());
        let since = Time(first.unwrap_or(&condition).since_ms);
        let Condition { kind, node, detail, remedy, .. } = condition;
        let Description { is_urgent: urgent, title, consequence, .. } = kind.describe();
        ConditionJson { kind, node, urgent, since, title, detail, consequence, remedy }
    };
    observation.conditions().into_iter().map(json).collect()
}

/// A node's figures are null if it does not respond.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = NodeHealth)]
struct NodeHealthJson {
    id: String,
    public_url: String,
    responds: bool,
    state: NodeState,
    /// `leader`, `follower` or `learner`.
    role: &'static str,
    version: Option<String>,
    /// How far its clock is ahead of cluster time. Also null while there is no majority.
    clock_offset_ms: Option<i64>,
    disk_free_bytes: Option<u64>,
    disk_size_bytes: Option<u64>,
    /// When the first of its certificates expires. Also null if it has none.
    certificate_expires_at: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ClusterHealth)]
pub(crate) struct HealthJson {
    /// The most urgent first. Empty if all is well.
    conditions: Vec<ConditionJson>,
    nodes: Vec<NodeHealthJson>,
    /// The addresses that conditions are e-mailed to.
    alert_recipients: Vec<String>,
    /// Whether a mail server is configured. Without one, nobody is told.
    has_mail_server: bool,
}

fn node_json(observation: &Observation, node: &ObservedNode) -> NodeHealthJson {
    let facts = node.facts.as_ref();
    let (disk_free_bytes, disk_size_bytes) = facts.and_then(|facts| facts.disk_bytes).unzip();
    let voter = if observation.leader() == Some(node.id) { "leader" } else { "follower" };
    NodeHealthJson {
        id: node.id.to_string(),
        public_url: node.url.clone(),
        responds: node.responds,
        state: node.state(),
        role: if node.is_voter { voter } else { "learner" },
        version: facts.map(|facts| facts.version.clone()),
        clock_offset_ms: node.clock_offset_ms.filter(|_| observation.has_majority()),
        disk_free_bytes,
        disk_size_bytes,
        certificate_expires_at: facts.and_then(|facts| Some(Time(facts.certificate.as_ref()?.1))),
    }
}

#[utoipa::path(get, path = "/api/v1/cluster/health", tag = "Cluster", summary = "Get what is wrong with the cluster",
    description = "As this node sees it now. Conditions that last are e-mailed to the operators.",
    responses((status = 200, description = "The cluster's health", body = HealthJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>) -> Result<ApiResponse, Problem> {
    let observation = observe(&app).await;
    let mut nodes: Vec<_> = observation.nodes.iter().map(|node| node_json(&observation, node)).collect();
    nodes.sort_by(|a, b| a.public_url.cmp(&b.public_url));
    let body = HealthJson {
        conditions: conditions_json(&app, &observation),
        nodes,
        alert_recipients: recipients(&app),
        has_mail_server: observation.has_mail_server,
    };
    Ok(ApiResponse::ok(&body)?.at_index(app.cluster.applied()))
}
