//! `Cluster`, the public handle through which other crates use consensus. Its methods delegate to the other modules.

use booking::ids::OrganizationId;
use booking::{Payload, Rejection, ReplyType, Request};
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bytes::Bytes;
use openraft::ServerState;
use openraft::async_runtime::Instant as _;
use openraft::async_runtime::watch::WatchReceiver as _;

use storage::FileHash;

use crate::command_result::CommandResult;
use crate::error::Error;
use crate::node::start;
use crate::node::{Core, Leadership, Node};
use crate::options::{Dependencies, Options};
use crate::peers::setup::SetupRequest;
use crate::peers::{Change, ControlRequest, ControlResponse, PROTOCOL};
use crate::requests::timeline::{self, EntryTimes, ProposalTiming};
use crate::runtime::blocking::run_blocking;
use crate::state::feed::FeedReceiver;
use crate::state::replica::StateGuard;
use crate::status::{Member, Metrics, Role, Status};

/// How long [`Cluster::digest`] waits for an index that has not been applied yet.
const DIGEST_TIMEOUT: Duration = Duration::from_secs(2);
/// [`Cluster::query_app`] returns `None` if the other node has not responded by then.
const APP_QUERY_TIMEOUT: Duration = Duration::from_secs(1);
const STANDBY_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// If more set-up requests are waiting, the caller's stream is closed.
const SETUP_REQUESTS_MAX: usize = 16;

/// A handle to this node and, through it, to the cluster. Cheap to clone.
#[derive(Clone)]
pub struct Cluster(Arc<Node>);

impl Cluster {
    pub(crate) fn new(node: Arc<Node>) -> Self {
        Self(node)
    }

    /// The underlying node, which `internals` exposes to tests.
    pub(crate) fn node(&self) -> &Arc<Node> {
        &self.0
    }

    /// Starts the node: listens for peers, opens the stored data, and takes part in its cluster if it has joined one. A
    /// node with a damaged log also starts, but stays out of the cluster and reports this in [`Cluster::status`].
    pub async fn start(options: Options, deps: Dependencies) -> Result<Self, Error> {
        // Boxed, so that this large, one-off future does not enlarge the caller's.
        Box::pin(start::start(options, deps)).await
    }

    /// Creates a cluster with this node as its only member, and returns the cluster's id. Fails with
    /// [`Error::AlreadyJoined`] if the node already belongs to a cluster.
    pub async fn initialize(&self) -> Result<u128, Error> {
        self.0.initialize().await
    }

    /// Proposes a request through the current leader, and returns its result once it is durable on a majority and
    /// applied. Tenants are served round-robin; requests without an organization share one queue.
    ///
    /// Returns within the request deadline. Fails with [`Error::NoLeader`] if nothing was logged, [`Error::Unknown`] if
    /// the request may have been logged, [`Error::Busy`] under overload, and [`Error::TooLarge`] above 8 MiB.
    pub fn propose<C: Payload>(
        &self,
        tenant: impl Into<Option<OrganizationId>>,
        request: Request<C>,
    ) -> impl Future<Output = Result<CommandResult<C::Reply>, Error>> {
        self.propose_for_reply(tenant.into(), request.untyped())
    }

    /// Separate from `propose`, so that this future is compiled once for each type of reply and not for each command.
    async fn propose_for_reply<R: ReplyType>(
        &self,
        tenant: Option<OrganizationId>,
        request: Request,
    ) -> Result<CommandResult<R>, Error> {
        self.propose_untyped(tenant, &request).await?.typed()
    }

    /// As [`Self::propose`], for a caller that keeps the request outside its future.
    pub async fn propose_untyped(
        &self,
        tenant: Option<OrganizationId>,
        request: &Request,
    ) -> Result<CommandResult, Error> {
        crate::archive::checked::ensure_complete()?;
        if request.command.sells() && *self.0.standby.borrow() {
            Box::pin(self.wait_to_sell()).await?;
        }
        let began = self.0.timeline.now();
        let proposed = match self.0.propose(tenant, request).await {
            Ok(result) if matches!(result.outcome, Err(Rejection::Archived(_))) => {
                Box::pin(self.0.propose_with_recall(tenant, request, result)).await
            }
            proposed => proposed,
        };
        if let Some(took) = began.zip(self.0.timeline.now()) {
            let index = proposed.as_ref().ok().map(|result| result.index);
            timeline::record_proposal(|| ProposalTiming { took, index, leader: self.0.leadership.borrow().leader });
        }
        proposed
    }

    /// A node stands by while another cluster has, or may have, replaced this one. Its sales wait meanwhile, and
    /// nothing is sent from its outbox.
    pub fn set_standby(&self, wanted: bool) {
        self.0.standby.send_if_modified(|current| std::mem::replace(current, wanted) != wanted);
    }

    pub async fn wait_for_standby(&self, wanted: bool) {
        if self.0.standby.subscribe().wait_for(|current| *current == wanted).await.is_err() {
            std::future::pending::<()>().await;
        }
    }

    /// Waits until the node no longer stands by, or until the rules would refuse a sale anyway.
    async fn wait_to_sell(&self) -> Result<(), Error> {
        self.linearizable().await?;
        let decided = async {
            while !self.state().are_sales_closed()
                && tokio::time::timeout(STANDBY_POLL_INTERVAL, self.wait_for_standby(false)).await.is_err()
            {
            }
        };
        tokio::time::timeout(self.0.options.request_deadline, decided).await.map_err(|_| Error::NoLeader)
    }

    /// Starts recording the timings that traces are built from.
    pub fn enable_timeline(&self) {
        self.0.timeline.enable();
    }

    /// When this node synced and applied the entry at `index`. `None` unless the timeline is enabled and the entry is
    /// recent.
    pub fn entry_times(&self, index: u64) -> Option<EntryTimes> {
        self.0.timeline.entry_times(index)
    }

    /// Fails with [`Error::Busy`] if the leader has just rejected requests because of overload and would reject a new
    /// one too. Call this before spending work on preparing a request.
    pub fn check_capacity(&self) -> Result<(), Error> {
        self.0.check_capacity()
    }

    /// The state at this node's applied index. The guard blocks applying, so keep it only for microseconds and never
    /// across an await.
    pub fn state(&self) -> StateGuard<'_> {
        self.0.replica.read()
    }

    /// Waits until this node's state includes every write that any node acknowledged before the call, and returns the
    /// index. Fails with [`Error::NoLeader`] or [`Error::Behind`] after the request deadline.
    pub async fn linearizable(&self) -> Result<u64, Error> {
        // Boxed, like other waits that most requests never reach, so that it does not enlarge every request's future.
        Box::pin(self.0.linearizable()).await
    }

    /// Waits until an index is applied here, or fails with [`Error::Behind`].
    pub async fn wait_applied(&self, index: u64, timeout: Duration) -> Result<(), Error> {
        self.0.replica.wait(index, timeout).await
    }

    /// The index of the last log entry that this node has applied.
    pub fn applied(&self) -> u64 {
        self.0.replica.applied()
    }

    /// This node's estimate of cluster time, in ms since 1970. Use it for display, not for decisions.
    pub fn now_ms(&self) -> u64 {
        self.0.time.now_ms()
    }

    /// Whether this node believes that it is the leader. The belief may be stale, so call [`Cluster::linearizable`]
    /// before relying on it.
    pub fn is_leader(&self) -> bool {
        let me = self.0.own_ids().node_id;
        me != 0 && self.0.leadership.borrow().leader == Some(me)
    }

    /// Waits until `is_leader` equals `wanted`. Unlike checking first and then waiting for a change, this cannot miss a
    /// change in between.
    pub async fn wait_for_leadership(&self, wanted: bool) {
        let mut leadership = self.0.leadership.subscribe();
        let leads = |now: &Leadership| {
            // Read the id each time, because a node that joins during the wait had none before.
            let me = self.0.own_ids().node_id;
            me != 0 && now.leader == Some(me)
        };
        let reached = leadership.wait_for(|now| leads(now) == wanted);
        if reached.await.is_err() {
            std::future::pending::<()>().await;
        }
    }

    /// Subscribes to the changes of every entry applied from now on. Subscribe first, then read the state.
    pub fn subscribe(&self) -> FeedReceiver {
        self.0.replica.feed.subscribe()
    }

    /// This node's status and its view of the cluster.
    pub fn status(&self) -> Status {
        let node = &self.0;
        let ids = node.own_ids();
        let mut status = Status {
            id: ids.node_id,
            cluster_id: ids.cluster_id,
            role: Role::Unjoined,
            damaged: node.damaged.get().cloned(),
            leader: None,
            term: 0,
            members: node.members(),
            applied: node.replica.applied(),
            committed: 0,
            last_log: 0,
            synced: node.core.get().and_then(Core::log).map_or(0, |log| log.durable_index()),
            snapshot: 0,
            purged: 0,
            log_bytes: 0,
            state_bytes: 0,
            rules_version: node.replica.read().meta().rules_version,
            rules_known: node.options.rules_version,
            protocol: PROTOCOL,
            version: env!("CARGO_PKG_VERSION"),
        };
        if status.damaged.is_some() {
            status.role = Role::Damaged;
        }
        let Some(core) = node.core.get() else { return status };
        let can_commit = !node.is_leader_unable_to_commit();
        let metrics = core.raft.metrics();
        let metrics = metrics.borrow_watched();
        status.role = match metrics.state {
            _ if node.stopping.load(Ordering::Acquire) => Role::Stopped,
            _ if status.damaged.is_some() => Role::Damaged,
            ServerState::Learner => Role::Learner,
            ServerState::Follower => Role::Follower,
            ServerState::Candidate => Role::Candidate,
            ServerState::Leader => Role::Leader,
            ServerState::Shutdown => Role::Stopped,
        };
        let alone = metrics.membership_config.voter_ids().count() == 1;
        let current = match metrics.state {
            ServerState::Leader if alone => true,
            ServerState::Leader => {
                let silence_max = Duration::from_millis(node.options.timings.silence_max_ms());
                metrics.last_quorum_acked.is_some_and(|at| at.elapsed() < silence_max)
            }
            ServerState::Learner | ServerState::Follower | ServerState::Candidate | ServerState::Shutdown => {
                node.hears_leader()
            }
        };
        status.leader = metrics.current_leader.filter(|_| current && can_commit);
        status.term = metrics.current_term;
        // Includes the commit index reported by the leader, which shows whether this node is behind.
        status.committed = metrics.local_committed.max(metrics.cluster_committed).map_or(0, |id| id.index);
        status.last_log = metrics.last_log_index.unwrap_or(0);
        status.snapshot = metrics.snapshot.map_or(0, |id| id.index);
        status.purged = metrics.purged.map_or(0, |id| id.index);
        status.state_bytes = node.counters.cache.bytes.load(Ordering::Relaxed);
        status.log_bytes = core.log().map_or(0, |log| log.bytes());
        status
    }

    /// The members with their replication progress as the leader sees it. The progress is missing if the leader does
    /// not respond within a second.
    pub async fn members(&self) -> Vec<Member> {
        self.0.members_from_leader().await
    }

    /// Whether this node has been removed from the cluster, as its own log or another node says.
    pub fn is_removed(&self) -> bool {
        let node = &self.0;
        let has_left = node.was_member.load(Ordering::Relaxed) && node.peer(node.own_ids().node_id).is_none();
        (has_left || node.refusals.is_disowned()) && !node.knows_current_membership()
    }

    /// Why another node is damaged, if it said so when this node last tried to connect to it.
    pub fn damage_of(&self, id: u64) -> Option<String> {
        self.0.refusals.damage_of(id)
    }

    /// Sets the handler for application-level queries from other nodes. Only the first call has an effect. The handler
    /// must be quick and must not block.
    pub fn set_app_handler(&self, handler: impl Fn(&[u8]) -> Vec<u8> + Send + Sync + 'static) {
        drop(self.0.app_handler.set(Box::new(handler)));
    }

    /// The requests of new machines that have a [`crate::JoinToken`]. Only the first call gets any.
    pub fn setup_requests(&self) -> tokio::sync::mpsc::Receiver<SetupRequest> {
        let (sender, receiver) = tokio::sync::mpsc::channel(SETUP_REQUESTS_MAX);
        drop(self.0.setup_requests.set(sender));
        receiver
    }

    /// Sends an application-level query to a node, which may be this one. Returns `None` if there is no response within
    /// a second.
    pub async fn query_app(&self, id: u64, query: Vec<u8>) -> Option<Vec<u8>> {
        let node = &self.0;
        if id == node.own_ids().node_id {
            return node.app_handler.get().map(|answer| answer(&query));
        }
        node.peer(id)?;
        let (link, request) = (node.control_link(id), ControlRequest::App(query));
        match tokio::time::timeout(APP_QUERY_TIMEOUT, link.call(node, &request)).await {
            Ok(Ok(ControlResponse::App(answer))) => Some(answer),
            _ => None,
        }
    }

    /// A flag that is set once every member knows this node's newest secret. From then on, new values are derived from
    /// that secret.
    pub fn secret_is_shared(&self) -> Arc<AtomicBool> {
        self.0.secrets.shared()
    }

    /// The current values of this node's consensus counters and gauges, for the metrics page.
    pub fn metrics(&self) -> Metrics {
        let node = &self.0;
        let c = &node.counters;
        let get = |counter: &std::sync::atomic::AtomicU64| counter.load(Ordering::Relaxed);
        let (sync_us, sync_us_sum) = c.sync_us.read();
        Metrics {
            proposals: get(&c.proposals),
            busy: get(&c.busy),
            forwarded: get(&c.forwarded),
            retried: get(&c.retried),
            unknown: get(&c.unknown),
            entries: get(&node.proposer.entries),
            packed: get(&node.proposer.packed),
            waiting: node.proposer.waiting(),
            applied_entries: get(&node.replica.entries),
            applied_requests: get(&node.replica.requests),
            reads: get(&c.reads),
            read_rounds: get(&c.read_rounds),
            leader_changes: get(&c.leader_changes),
            sync_us,
            sync_us_sum,
            feed_lag: node.replica.feed.lag() as u64,
            snapshots_made: get(&c.snapshots_made),
            snapshots_received: get(&c.snapshots_received),
            segments_missing: get(&c.segments_missing),
            callers_refused: get(&c.callers_refused),
            copied: get(&c.cache.index),
            torn_bytes: node.core.get().and_then(Core::log).map_or(0, |log| log.torn_bytes()),
        }
    }

    /// An index and the state's digest at it. Without `index`, uses the applied index. Otherwise `index` must be the
    /// applied index or one of the last 256 multiples of 1,024. Waits up to 2 s for an index that is not applied yet,
    /// and returns `None` if the digest is not known.
    pub async fn digest(&self, index: Option<u64>) -> Result<Option<(u64, u128)>, Error> {
        if let Some(index) = index
            && index > self.applied()
            && self.wait_applied(index, DIGEST_TIMEOUT).await.is_err()
        {
            return Ok(None);
        }
        Ok(self.0.replica.digest(index))
    }

    /// Has the leader add the node at a peer address as a learner, and returns its id. The node must be running and
    /// must not belong to a cluster.
    pub async fn add_learner(&self, address: &str) -> Result<u64, Error> {
        self.0.change_membership(Change::Add { address: address.to_owned() }).await
    }

    /// Promotes a learner to a voter. Fails unless the learner has caught up with the leader's log.
    pub async fn promote(&self, node: u64) -> Result<(), Error> {
        self.0.change_membership(Change::Promote { node }).await.map(drop)
    }

    /// Removes a voter or a learner from the cluster, unless it has left already. Refuses to leave the cluster without
    /// a running majority.
    pub async fn remove(&self, node: u64) -> Result<(), Error> {
        self.0.change_membership(Change::Remove { node }).await.map(drop)
    }

    /// Transfers leadership to a voter, by default the most up-to-date one, and returns the new leader.
    pub async fn transfer_leader(&self, to: Option<u64>) -> Result<u64, Error> {
        self.0.transfer_leader(to).await
    }

    /// Stores a file of at most [`crate::FILE_BYTES_MAX`] bytes on a majority of the voters, or fails with
    /// [`Error::TooFewStored`]. Returns the file's hash. The file may be deleted unless a command references it within
    /// an hour.
    pub async fn store_file(&self, bytes: Bytes) -> Result<FileHash, Error> {
        self.0.store_file(bytes).await
    }

    /// Reads a file that the state references, from this node or another. Returns `None` if the file is not referenced
    /// or no reachable node has it.
    pub async fn file(&self, hash: FileHash) -> Result<Option<Bytes>, Error> {
        self.0.file(hash).await
    }

    /// Like [`Self::file`], for a file of an earlier copy of the state, which may no longer be referenced.
    pub async fn file_of_copy(&self, hash: FileHash) -> Result<Option<Bytes>, Error> {
        self.0.read_file(hash).await
    }

    /// Where this node listens for peers.
    pub fn peer_address(&self) -> Option<SocketAddr> {
        self.0.address.get().copied()
    }

    /// Stops gracefully: transfers leadership (waiting at most 2 s), shuts down Raft and finishes pending disk writes.
    pub async fn shutdown(&self) {
        let voters = self.0.members().iter().filter(|m| m.voter).count();
        if self.is_leader()
            && voters > 1
            && let Err(error) = self.0.transfer(None).await
        {
            tracing::warn!(%error, "could not hand over leadership");
        }
        self.halt().await;
    }

    /// Stops without handing leadership over.
    pub async fn halt(&self) {
        let node = &self.0;
        if node.stopping.swap(true, Ordering::AcqRel) {
            return;
        }
        if let Some(core) = node.core.get() {
            if let Err(error) = core.raft.shutdown().await {
                tracing::error!(%error, "Raft did not shut down cleanly");
            }
            if let Some(cache) = core.take_cache() {
                run_blocking(&node.deps.executor, "copy-end", move || cache.finish()).await;
            }
            if let Some(writer_done) = core.take_writer()
                && !writer_done.await
            {
                tracing::error!("the log writer did not shut down cleanly");
            }
        }
        node.tasks.abort_all();
        if let Some(store) = node.order_store.get() {
            store.close_index();
        }
    }
}
