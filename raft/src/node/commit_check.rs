//! Finds out whether the leader that this node hears can commit a write.
//!
//! Heartbeats do not show that. A leader that has lost its majority goes on sending them to the nodes that it still
//! reaches, and so does a leader whose followers answer but cannot store anything. Only the node's status depends on
//! this check, and with it `/readyz`, the alerts and the metrics.

use std::sync::Arc;

use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::time::{Duration, Instant, sleep, timeout};

use crate::encoding::types::Raft;
use crate::node::Node;
use crate::runtime::sync::lock;

/// Notices when the log has entries that stay uncommitted.
struct CommitProgress {
    committed: Option<u64>,
    /// When the commit index last advanced, or no entry was waiting.
    advanced_at: Instant,
}

impl CommitProgress {
    /// How long entries have been waiting without any of them being committed.
    fn stalled_for(&mut self, raft: &Raft) -> Duration {
        let metrics = raft.metrics();
        let metrics = metrics.borrow_watched();
        let committed = metrics.local_committed.max(metrics.cluster_committed).map(|log_id| log_id.index);
        if committed != self.committed || committed >= metrics.last_log_index {
            *self = Self { committed, advanced_at: Instant::now() };
        }
        self.advanced_at.elapsed()
    }
}

pub(super) async fn run(node: Arc<Node>, raft: Raft) {
    let timings = node.options.timings;
    let mut progress = CommitProgress { committed: None, advanced_at: Instant::now() };
    loop {
        let leadership = *node.leadership.borrow();
        // The leader counts the answers to its heartbeats itself. A follower has to ask, and the leader gives a read
        // index only after a majority has confirmed its leadership.
        let lacks_majority = !node.is_leader() && node.hears_leader() && {
            let confirmed = timeout(Duration::from_millis(timings.silence_max_ms()), node.read_index()).await;
            !matches!(confirmed, Ok(Ok(_)))
        };
        let is_failing = lacks_majority || progress.stalled_for(&raft) >= node.options.request_deadline;
        *lock(&node.leadership_that_cannot_commit) = is_failing.then_some(leadership);
        sleep(Duration::from_millis(if is_failing { timings.heartbeat_ms } else { timings.election_max_ms })).await;
    }
}

impl Node {
    /// Whether the last check has found that the present leader cannot commit.
    pub(crate) fn is_leader_unable_to_commit(&self) -> bool {
        let leadership = *self.leadership.borrow();
        *lock(&self.leadership_that_cannot_commit) == Some(leadership)
    }
}
