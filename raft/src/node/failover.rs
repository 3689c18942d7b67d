//! Starts an election at once when the leader's process has ended, instead of waiting for its lease to run out.
//!
//! Safety does not depend on this. Reads never rely on the lease, and the election begins with a pre-vote, which fails
//! unless a majority has given the leader up. A machine that falls silent is still noticed only by the timeouts.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::raft::TransferLeaderRequest;
use tokio::time::{sleep, timeout};

use crate::node::Node;

/// The system closes the sockets of a killed process one by one, so its port may be open for a moment longer.
const PROBE_DELAY: Duration = Duration::from_millis(10);

/// Runs when the stream of log entries from `peer` has ended.
pub(crate) async fn check_leader(node: Arc<Node>, peer: u64) {
    // A node that has not yet read its own admission in the log may know only a former address of the leader.
    let me = node.own_ids().node_id;
    let (Ok(core), Some(_), Some(member)) = (node.core(), node.peer(me), node.peer(peer)) else { return };
    let current_vote = || core.raft.server_metrics().borrow_watched().vote;
    let (vote, timings) = (current_vote(), node.options.timings);
    if vote.leader_id.node_id != peer {
        return;
    }
    sleep(PROBE_DELAY).await;
    let probe = timeout(Duration::from_millis(timings.election_max_ms), node.deps.network.connect(&member.address));
    if !matches!(probe.await, Ok(Err(error)) if error.kind() == io::ErrorKind::ConnectionRefused) {
        return;
    }
    // In openraft, a transfer to any node but this one only ends this node's lease for that vote.
    // Heartbeats do not renew it, so a refusal by a firewall can cause a needless election, though it loses no data.
    drop(core.raft.handle_transfer_leader(TransferLeaderRequest::new(vote, peer, None)).await);
    // The voters take turns, so that they do not unseat each other.
    let turn = node.members().iter().filter(|other| other.voter && other.id != peer && other.id < me).count() as u64;
    sleep(Duration::from_millis(timings.heartbeat_ms / 2 + 2 * turn * timings.heartbeat_ms)).await;
    // The trigger ignores the switch that keeps a node with a torn log tail from campaigning.
    if current_vote() == vote && !node.has_torn_tail() {
        tracing::info!(leader = peer, "the leader has stopped: this node stands for election");
        drop(core.raft.trigger().elect(true).await);
    }
}
