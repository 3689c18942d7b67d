//! Nodes that join by themselves: the leader adds those in `cluster.nodes` and gives them a vote, as `usher cluster join` would.
//! They prove the cluster secret like any other peer. Deliberately not here: founding a cluster and removing a node. A node with
//! an empty folder cannot know whether a cluster exists, and the leader cannot know whether a disk is lost for good.

use std::collections::BTreeMap;
use std::time::Duration;

use booking::audit::Action;
use booking::command::ReportAction;
use booking::{Command, Request};
use raft::{Cluster, Error};

use crate::config::ClusterSection;

/// Shortest pause between two looks at the members.
const PAUSE_MIN_MS: u64 = 1_000;

/// Runs until the node stops.
pub(super) async fn work(cluster: Cluster, config: ClusterSection) {
    // A node that was removed refuses to join again, but only once it has missed its leader for two elections. So an address is
    // tried only if it was already missing one pause ago.
    let pause = Duration::from_millis(PAUSE_MIN_MS.max(4 * config.election_max_ms));
    // The addresses that are not members, each with the last reason that was logged.
    let mut missing: BTreeMap<&str, Option<Error>> = BTreeMap::new();
    loop {
        tokio::time::sleep(pause).await;
        for address in &config.nodes {
            if !cluster.leads() {
                missing.clear();
                break;
            }
            if let Some(member) = cluster.status().members.iter().find(|member| member.address == *address) {
                missing.remove(address.as_str());
                // It is refused until the node has caught up.
                if !member.voter && cluster.promote(member.id).await.is_ok() {
                    tracing::info!(address, node = member.id, "a node of cluster.nodes is now a voter");
                    report(&cluster, Action::NodePromoted, member.id).await;
                }
            } else if let Some(logged) = missing.get_mut(address.as_str()) {
                match cluster.add_learner(address).await {
                    Ok(node) => {
                        missing.remove(address.as_str());
                        tracing::info!(address, node, "a node of cluster.nodes has joined");
                        report(&cluster, Action::NodeAdded, node).await;
                    }
                    Err(why) if logged.as_ref() == Some(&why) => {}
                    Err(why) => {
                        tracing::info!(address, %why, "a node of cluster.nodes has not joined");
                        *logged = Some(why);
                    }
                }
            } else {
                missing.insert(address, None);
            }
        }
    }
}

/// Writes it to the audit log, like the same change by an operator.
async fn report(cluster: &Cluster, action: Action, node: u64) {
    let command = Command::ReportAction(ReportAction { action, object: node.to_string().into(), user: None });
    let request = Request::of_node(command);
    if let Err(error) = cluster.propose(None, request).await {
        tracing::error!(action = action.name(), %error, "an action could not be written to the audit log");
    }
}
