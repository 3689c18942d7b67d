//! A node's status and metrics. `cluster` gathers these values, and the `api` crate presents them.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// Does not belong to a cluster yet.
    Unjoined,
    /// Receives the log, but does not vote.
    Learner,
    Follower,
    Candidate,
    Leader,
    /// Has lost durable data, and stays out of the cluster.
    Damaged,
    /// Is stopping or has stopped.
    Stopped,
}

impl Role {
    /// The role's name in the API.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unjoined => "unjoined",
            Self::Learner => "learner",
            Self::Follower => "follower",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
            Self::Damaged => "damaged",
            Self::Stopped => "stopped",
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Member {
    pub id: u64,
    /// Host and port for peers.
    pub address: String,
    /// Base URL for clients.
    pub public_url: String,
    pub voter: bool,
    /// The last index at which the member's log is known to match the leader's. Known only to the leader.
    pub matched: Option<u64>,
    /// The number of entries from `matched` to the leader's last entry. Known only to the leader.
    pub lag: Option<u64>,
}

/// A node's status and its view of the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Status {
    /// This node's id; 0 before it has joined a cluster.
    pub id: u64,
    /// The cluster's id; 0 before this node has joined.
    pub cluster_id: u128,
    pub role: Role,
    /// Why the node stays out of the cluster, if it has lost durable data.
    pub damaged: Option<String>,
    /// The leader's id, if a write can be committed: the leader was heard within twice the election timeout, it has
    /// heard a majority in that time, and its log entries do not stay uncommitted.
    pub leader: Option<u64>,
    pub term: u64,
    /// The members of the newest membership that the node knows.
    pub members: Vec<Member>,
    /// The index of the last applied entry.
    pub applied: u64,
    /// The highest index that the node knows to be committed.
    pub committed: u64,
    /// The index of the last log entry.
    pub last_log: u64,
    /// The last index that is synced to the node's own disk. It can be behind `applied`, because a majority need not
    /// include this node.
    pub synced: u64,
    /// The index of the newest snapshot; 0 if there is none.
    pub snapshot: u64,
    /// The log begins after this index; 0 if nothing has been purged.
    pub purged: u64,
    /// The size of the log entries that have not been purged.
    pub log_bytes: u64,
    /// The size of the sled cache on disk.
    pub state_bytes: u64,
    /// The rules version that the cluster currently applies.
    pub rules_version: u32,
    /// The newest rules version that the binary supports.
    pub rules_known: u32,
    /// The version of the peer protocol.
    pub protocol: u16,
    pub version: &'static str,
}

/// Counters and gauges for the metrics page.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Metrics {
    /// Requests proposed through this node, whether or not it was the leader.
    pub proposals: u64,
    /// Requests rejected because of overload.
    pub busy: u64,
    /// Requests forwarded to the leader.
    pub forwarded: u64,
    /// Retries of proposals by this node, because there was no leader or the leader changed.
    pub retried: u64,
    /// Requests whose outcome stayed unknown.
    pub unknown: u64,
    /// Log entries proposed by this node as leader.
    pub entries: u64,
    /// Requests in the log entries that this node proposed as leader.
    pub packed: u64,
    /// Requests now queued in this node's proposer; 0 unless this node is the leader.
    pub waiting: u64,
    pub applied_entries: u64,
    pub applied_requests: u64,
    /// Linearizable reads requested on this node.
    pub reads: u64,
    /// Rounds in which the leader confirmed a read index. Concurrent reads share a round.
    pub read_rounds: u64,
    /// Elections whose winner this node has seen, except for the leader that it found when it started.
    pub leader_changes: u64,
    /// A histogram of the time until a log append is durable: upper bounds in µs, and counts.
    pub sync_us: Vec<(u64, u64)>,
    /// The sum of the times in `sync_us`, in µs.
    pub sync_us_sum: u64,
    /// Items that the slowest feed subscriber has not taken yet.
    pub feed_lag: u64,
    pub snapshots_made: u64,
    pub snapshots_received: u64,
    /// Archive segments that this node lacks and could not fetch.
    pub segments_missing: u64,
    /// Connections to the peer port that failed to authenticate or were not admitted.
    pub callers_refused: u64,
    /// The index that the sled cache reflects.
    pub copied: u64,
    /// Bytes cut from the log's tail since a leader last caught this node up. While this is not 0, the node normally
    /// does not campaign.
    pub torn_bytes: u64,
}
