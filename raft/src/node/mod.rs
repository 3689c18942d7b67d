//! `Node`, the state that all of a node's tasks share. The public interface is in `cluster`.
//!
//! - `start`, `maintenance`: start-up, and the background tasks
//! - `wiping`: removes old data from the data folder, so that an erasure reaches the disk
//! - `rollback`: detects a data folder that was rolled back to an earlier state
//! - `failover`: an early election when the leader's process has ended
//! - `commit_check`: whether the leader can commit a write, which decides whether the node is ready
//! - `membership`, `rules`: adding, promoting and removing nodes, and raising the rules version

mod commit_check;
pub(crate) mod failover;
pub(crate) mod maintenance;
pub(crate) mod membership;
pub(crate) mod rollback;
pub(crate) mod rules;
pub(crate) mod start;
mod wiping;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use futures_util::future::BoxFuture;
use openraft::ServerState;
use storage::{FileHash, Files, Identity, Log, Snapshots};
use tokio::time::Instant;

use crate::archive::store::OrderStore;
use crate::encoding::types::{LogId, Peer, Raft, Vote, from_storage};
use crate::error::Error;
use crate::files::FileCheck;
use crate::node::rollback::RollbackCheck;
use crate::options::{Dependencies, Options};
use crate::peers::file_stream::FileStream;
use crate::peers::refusals::Refusals;
use crate::peers::setup::SetupRequest;
use crate::peers::{Link, NodeIds, Purpose, Secrets, Tls};
use crate::requests::overload::{Admission, OverloadBackoff};
use crate::requests::proposer::Proposer;
use crate::requests::reads::ReadRounds;
use crate::requests::timeline::Timeline;
use crate::runtime::histogram::Histogram;
use crate::runtime::sync::lock;
use crate::runtime::{ScopedTask, Tasks, watched};
use crate::state::replica::Replica;
use crate::state::write_behind::{CacheProgress, WriteBehind};
use crate::time::clock::{ClockReading, ClusterTime};
use crate::unused_files::FileUses;

/// The current leader and term, as far as this node knows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Leadership {
    pub(crate) leader: Option<u64>,
    pub(crate) term: u64,
}

/// The components that exist once the node has joined a cluster.
pub(crate) struct Core {
    pub(crate) raft: Raft,
    pub(crate) snapshots: Snapshots,
    pub(crate) files: Files,
    /// Dropped when the node stops, because the writer runs until the last handle is gone.
    log: Mutex<Option<Log>>,
    /// Resolves when the log writer has stopped, to `true` if it stopped cleanly.
    writer: Mutex<Option<BoxFuture<'static, bool>>>,
    /// The writer of the sled cache, if the cache is enabled.
    cache: Mutex<Option<WriteBehind>>,
}

impl Core {
    pub(crate) fn new(
        raft: Raft,
        snapshots: Snapshots,
        files: Files,
        log: Log,
        writer: BoxFuture<'static, bool>,
        cache: Option<WriteBehind>,
    ) -> Self {
        Self {
            raft,
            snapshots,
            files,
            log: Mutex::new(Some(log)),
            writer: Mutex::new(Some(writer)),
            cache: Mutex::new(cache),
        }
    }

    /// Takes the writer of the sled cache, so that the caller can flush and stop it. Later calls return `None`.
    pub(crate) fn take_cache(&self) -> Option<WriteBehind> {
        lock(&self.cache).take()
    }

    /// The log, unless the node has stopped.
    pub(crate) fn log(&self) -> Option<Log> {
        lock(&self.log).clone()
    }

    /// Drops the log handle, and returns the future that resolves when the log writer has stopped.
    pub(crate) fn take_writer(&self) -> Option<BoxFuture<'static, bool>> {
        drop(lock(&self.log).take());
        lock(&self.writer).take()
    }
}

/// Counters for the metrics page.
#[derive(Default)]
pub(crate) struct Counters {
    pub(crate) proposals: AtomicU64,
    pub(crate) busy: AtomicU64,
    pub(crate) forwarded: AtomicU64,
    pub(crate) retried: AtomicU64,
    pub(crate) unknown: AtomicU64,
    pub(crate) reads: AtomicU64,
    pub(crate) read_rounds: AtomicU64,
    pub(crate) leader_changes: AtomicU64,
    pub(crate) snapshots_made: AtomicU64,
    pub(crate) snapshots_received: AtomicU64,
    pub(crate) segments_missing: AtomicU64,
    pub(crate) callers_refused: AtomicU64,
    pub(crate) cache: Arc<CacheProgress>,
    pub(crate) sync_us: Arc<Histogram>,
}

pub(crate) fn increment(counter: &AtomicU64) {
    counter.fetch_add(1, Ordering::Relaxed);
}

/// Streams to one peer.
struct Links {
    control: Arc<Link>,
    forward: Arc<Link>,
}

/// Handles an application-level query from another node.
pub(crate) type AppHandler = dyn Fn(&[u8]) -> Vec<u8> + Send + Sync;

pub(crate) struct Node {
    pub(crate) options: Options,
    pub(crate) deps: Dependencies,
    pub(crate) tasks: Tasks,
    pub(crate) tls: Option<Tls>,
    pub(crate) secrets: Secrets,
    pub(crate) time: Arc<ClusterTime>,
    pub(crate) replica: Arc<Replica>,
    pub(crate) proposer: Arc<Proposer>,
    pub(crate) overload: OverloadBackoff,
    pub(crate) read_rounds: ReadRounds,
    pub(crate) counters: Counters,
    pub(crate) timeline: Arc<Timeline>,
    pub(crate) leadership: watched::Sender<Leadership>,
    /// The result of the last check in `commit_check`, if it failed. It says nothing about a later leader.
    leadership_that_cannot_commit: Mutex<Option<Leadership>>,
    /// See [`crate::Cluster::set_standby`].
    pub(crate) standby: watched::Sender<bool>,
    /// The boot-clock time at which a leader was last heard.
    leader_heard_ms: AtomicU64,
    /// Time without a leader is counted from this boot-clock time at the earliest: when Raft started on this node, or
    /// when this node last led a majority.
    leaderless_from_ms: AtomicU64,
    pub(crate) identity: OnceLock<Identity>,
    pub(crate) core: OnceLock<Core>,
    /// Set, with the reason, if this node has lost durable data and stays out of the cluster.
    pub(crate) damaged: OnceLock<String>,
    pub(crate) stopping: AtomicBool,
    pub(crate) app_handler: OnceLock<Box<AppHandler>>,
    pub(crate) setup_requests: OnceLock<tokio::sync::mpsc::Sender<SetupRequest>>,
    /// Serialises membership changes through this node.
    pub(crate) membership_lock: tokio::sync::Mutex<()>,
    /// Serialises joining and initializing.
    pub(crate) join_lock: tokio::sync::Mutex<()>,
    /// Ensures that only one snapshot is received at a time.
    pub(crate) snapshot_lock: tokio::sync::Mutex<()>,
    /// The address on which this node listens for peers.
    pub(crate) address: OnceLock<std::net::SocketAddr>,
    /// The tasks that serve inbound streams, by peer id and purpose. Removing an entry closes its stream.
    pub(crate) inbound: Mutex<BTreeMap<(u64, Purpose), ScopedTask>>,
    links: Mutex<BTreeMap<u64, Links>>,
    /// One stream for file transfers per peer, used for one transfer at a time.
    pub(crate) file_streams: Mutex<BTreeMap<u64, Arc<tokio::sync::Mutex<Option<FileStream>>>>>,
    pub(crate) file_uses: FileUses,
    /// Whether a file has been found missing or damaged since the files were last reconciled.
    pub(crate) lacks_file: AtomicBool,
    /// The files that this node lacks, and that all others have said they lack too.
    pub(crate) lost_files: Mutex<BTreeSet<FileHash>>,
    /// Those of them that the continuous backup lacked too, when this node last looked.
    pub(crate) files_not_in_backup: Mutex<BTreeSet<FileHash>>,
    pub(crate) file_check: Mutex<FileCheck>,
    pub(crate) file_check_wanted: tokio::sync::Notify,
    pub(crate) order_store: OnceLock<Arc<OrderStore>>,
    /// The node that last sent a file when asked.
    pub(crate) file_source: AtomicU64,
    /// The other nodes' replication progress, and whether this node has passed its own rollback check.
    pub(crate) rollback_check: RollbackCheck,
    pub(crate) refusals: Refusals,
    /// Whether this process has seen itself among the members.
    pub(crate) was_member: AtomicBool,
    /// Unreachable peers by id. The value is `true` if the log already says that the peer rejects this node.
    unreachable: Mutex<BTreeMap<u64, bool>>,
}

impl Node {
    pub(crate) fn new(options: Options, deps: Dependencies, tls: Option<Tls>) -> Self {
        let replica = Arc::new(Replica::new(deps.use_cache));
        let time = Arc::new(ClusterTime::new(Arc::clone(&deps.clock), Arc::clone(&replica.time_offset_ms)));
        let admission = Admission::new(options.writes_per_s, Arc::clone(&deps.clock));
        Self {
            proposer: Arc::new(Proposer::new(Arc::clone(&time), Arc::clone(&replica), admission)),
            replica,
            overload: OverloadBackoff::default(),
            secrets: Secrets::new(&options, Arc::clone(&deps.clock)),
            options,
            deps,
            tasks: Tasks::default(),
            tls,
            time,
            read_rounds: ReadRounds::default(),
            counters: Counters::default(),
            timeline: Arc::default(),
            leadership: watched::Sender::new(Leadership::default()),
            leadership_that_cannot_commit: Mutex::default(),
            standby: watched::Sender::new(false),
            leader_heard_ms: AtomicU64::new(0),
            leaderless_from_ms: AtomicU64::new(0),
            identity: OnceLock::new(),
            core: OnceLock::new(),
            damaged: OnceLock::new(),
            stopping: AtomicBool::new(false),
            app_handler: OnceLock::new(),
            setup_requests: OnceLock::new(),
            membership_lock: tokio::sync::Mutex::new(()),
            join_lock: tokio::sync::Mutex::new(()),
            snapshot_lock: tokio::sync::Mutex::new(()),
            address: OnceLock::new(),
            inbound: Mutex::default(),
            links: Mutex::default(),
            file_streams: Mutex::default(),
            file_uses: FileUses::default(),
            file_source: AtomicU64::default(),
            lacks_file: AtomicBool::default(),
            lost_files: Mutex::default(),
            files_not_in_backup: Mutex::default(),
            file_check: Mutex::default(),
            file_check_wanted: tokio::sync::Notify::new(),
            order_store: OnceLock::new(),
            rollback_check: RollbackCheck::default(),
            refusals: Refusals::default(),
            was_member: AtomicBool::new(false),
            unreachable: Mutex::default(),
        }
    }

    /// The ids that this node presents to its peers; all 0 before it has joined.
    pub(crate) fn own_ids(&self) -> NodeIds {
        self.identity.get().map_or_else(NodeIds::default, |identity| NodeIds {
            cluster_id: identity.cluster_id,
            node_id: identity.node_id,
            disk_id: identity.disk_id,
        })
    }

    pub(crate) fn core(&self) -> Result<&Core, Error> {
        if let Some(why) = self.damaged.get() {
            return Err(Error::Damaged(why.clone()));
        }
        if self.stopping.load(Ordering::Acquire) {
            return Err(Error::Stopped);
        }
        self.core.get().ok_or(Error::NotJoined)
    }

    pub(crate) fn fatal(&self, why: &str) {
        (self.options.on_fatal)(why);
    }

    /// Looks up a member in the newest membership that this node knows.
    pub(crate) fn peer(&self, id: u64) -> Option<Peer> {
        use openraft::async_runtime::watch::WatchReceiver as _;
        let metrics = self.core.get()?.raft.metrics();
        let metrics = metrics.borrow_watched();
        metrics.membership_config.get_node(&id).cloned()
    }

    /// This node's latest vote.
    pub(crate) fn vote(&self) -> Option<Vote> {
        use openraft::async_runtime::watch::WatchReceiver as _;
        let metrics = self.core.get()?.raft.metrics();
        let metrics = metrics.borrow_watched();
        Some(metrics.vote)
    }

    /// The last entry that this node knows to be committed.
    pub(crate) fn committed(&self) -> Option<LogId> {
        use openraft::async_runtime::watch::WatchReceiver as _;
        let metrics = self.core.get()?.raft.metrics();
        let metrics = metrics.borrow_watched();
        metrics.local_committed
    }

    fn link(&self, to: u64, select: impl FnOnce(&Links) -> &Arc<Link>) -> Arc<Link> {
        let mut links = lock(&self.links);
        let links = links.entry(to).or_insert_with(|| Links { control: Link::control(to), forward: Link::forward(to) });
        Arc::clone(select(links))
    }

    pub(crate) fn control_link(&self, to: u64) -> Arc<Link> {
        self.link(to, |links| &links.control)
    }

    /// The stream for forwarding requests to a peer.
    pub(crate) fn forward_link(&self, to: u64) -> Arc<Link> {
        self.link(to, |links| &links.forward)
    }

    /// Closes streams that have a pending request but have received nothing for too long.
    pub(crate) fn drop_silent_links(&self) {
        let links: Vec<_> =
            lock(&self.links).values().flat_map(|l| [Arc::clone(&l.control), Arc::clone(&l.forward)]).collect();
        for link in links {
            link.drop_if_silent();
        }
    }

    /// Closes inbound streams from nodes that are no longer members, provided that this node's membership is current.
    pub(crate) fn drop_non_members(&self) {
        if self.knows_current_membership() {
            lock(&self.inbound).retain(|(id, _), _| self.peer(*id).is_some());
        }
    }

    /// Logs once when a peer becomes unreachable, and once when it is reachable again.
    pub(crate) fn log_dial_result(&self, to: u64, error: Option<&io::Error>) {
        let mut unreachable = lock(&self.unreachable);
        let Some(error) = error else {
            if unreachable.remove(&to).is_some() {
                tracing::info!(peer = to, "a node can be reached again");
            }
            return;
        };
        // A machine that is down alternates between refusing connections and timing out, which is not worth logging
        // again. Log again only if the peer is now up but rejects this node.
        let rejected = error.kind() == io::ErrorKind::PermissionDenied;
        let logged = unreachable.get(&to).copied();
        if logged.is_none_or(|logged| rejected && !logged) {
            tracing::warn!(peer = to, why = %error, "a node cannot be reached");
            unreachable.insert(to, rejected);
        }
    }

    /// Records a frame from a leader and adopts its time, unless this node knows that the leader has been deposed.
    pub(crate) fn record_leader_contact(&self, vote: &Vote, reading: ClockReading) {
        if self.vote().is_some_and(|mine| mine > *vote) {
            return;
        }
        self.time.adopt_leader_time(reading);
        self.leader_heard_ms.store(self.deps.clock.boot_ms(), Ordering::Relaxed);
        self.refusals.record_leader_contact();
    }

    /// The time since a leader was last heard, or since the machine booted if none was.
    pub(crate) fn leader_heard_ms_ago(&self) -> u64 {
        self.deps.clock.boot_ms().saturating_sub(self.leader_heard_ms.load(Ordering::Relaxed))
    }

    /// Whether a leader was heard within `silence_max_ms`. The stored vote cannot show this, because it still names a
    /// leader that has failed.
    pub(crate) fn hears_leader(&self) -> bool {
        self.leader_heard_ms_ago() < self.options.timings.silence_max_ms()
    }

    /// Counts the time without a leader from now on.
    pub(crate) fn reset_leaderless_time(&self) {
        self.leaderless_from_ms.store(self.deps.clock.boot_ms(), Ordering::Relaxed);
    }

    /// How long this node has been without a working leader: it hears no leader, or is the leader and hears no
    /// majority.
    pub(crate) fn leaderless_for(&self) -> Duration {
        use openraft::async_runtime::Instant as _;
        use openraft::async_runtime::watch::WatchReceiver as _;
        let Some(core) = self.core.get() else { return Duration::ZERO };
        let silence_max = Duration::from_millis(self.options.timings.silence_max_ms());
        {
            let metrics = core.raft.metrics();
            let metrics = metrics.borrow_watched();
            if metrics.state == ServerState::Leader {
                match metrics.last_quorum_acked.map(|at| at.elapsed()) {
                    Some(silence) if silence < silence_max => return Duration::ZERO,
                    _ if metrics.membership_config.voter_ids().count() == 1 => return Duration::ZERO,
                    Some(silence) => return silence,
                    // Just elected.
                    None => {}
                }
            }
        }
        let longest_ms = self.deps.clock.boot_ms().saturating_sub(self.leaderless_from_ms.load(Ordering::Relaxed));
        Duration::from_millis(self.leader_heard_ms_ago().min(longest_ms))
    }

    /// Whether the leader seems alive. A request to a silent leader would wait until its deadline and end with an
    /// unknown outcome.
    pub(crate) fn leader_seems_alive(&self) -> bool {
        self.leaderless_for() < Duration::from_millis(self.options.timings.silence_max_ms())
    }

    /// How much longer a request may wait for a leader. Fails with `NoLeader` once there has been none for
    /// `leaderless_max`. `since` is when the caller first found no leader that would accept its request.
    pub(crate) fn leader_wait_remaining(&self, since: Instant) -> Result<Duration, Error> {
        let waited = self.leaderless_for().max(since.elapsed());
        self.options.leaderless_max.checked_sub(waited).filter(|left| !left.is_zero()).ok_or(Error::NoLeader)
    }

    /// Whether this node's view of the membership is up to date, so that it knows every member that may contact it.
    /// That holds if it hears a leader that is a member, or is itself the leader and hears a majority.
    pub(crate) fn knows_current_membership(&self) -> bool {
        use openraft::async_runtime::Instant as _;
        use openraft::async_runtime::watch::WatchReceiver as _;
        let Some(core) = self.core.get() else { return false };
        let metrics = core.raft.metrics();
        let metrics = metrics.borrow_watched();
        let members = &metrics.membership_config;
        match metrics.current_leader {
            Some(leader) if members.get_node(&leader).is_none() => false,
            Some(leader) if leader == metrics.id => {
                let silence_max = Duration::from_millis(self.options.timings.silence_max_ms());
                let alone = members.voter_ids().count() == 1;
                alone || metrics.last_quorum_acked.is_some_and(|at| at.elapsed() < silence_max)
            }
            Some(_) => self.hears_leader(),
            None => false,
        }
    }

    /// Whether this node is the leader or has recently heard one.
    pub(crate) fn has_leader(&self) -> bool {
        let me = self.own_ids().node_id;
        let leader = self.leadership.borrow().leader;
        leader.is_some_and(|leader| leader == me || self.hears_leader())
    }

    /// The id of the last entry in this node's log.
    pub(crate) fn last_log(&self) -> Option<LogId> {
        self.core.get().and_then(Core::log)?.last_id().map(from_storage)
    }

    /// Whether bytes were cut from the log's tail and no leader has caught this node up since.
    pub(crate) fn has_torn_tail(&self) -> bool {
        self.core.get().and_then(Core::log).is_some_and(|log| log.torn_bytes() > 0)
    }
}
