//! The leader's write path: batches queued requests into log entries, with a few entries in flight at a time.
//!
//! The next entry fills up while the previous one is in flight. After an entry with several requests, it also waits a
//! moment for their callers' next ones. A task that queues a request at an idle proposer builds the entry itself, so a
//! lone request waits neither for a timer nor for another task.

use std::collections::{BTreeMap, VecDeque};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use booking::command::{ENTRY_WEIGHT_MAX, ReportDateMismatch};
use booking::{Command, Request, rules_version};
use bytes::Bytes;
use openraft::errors::ClientWriteError;
use openraft::raft::{ClientWriteResponse, ClientWriteResult};
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, timeout_at};

use crate::command_result::{CommandResult, ProposalOutcome};
use crate::encoding::codec;
use crate::encoding::types::{CallbackResponder, Raft, Types};
use crate::peers::Outbox;
use crate::requests::overload::{Admission, AdmissionClass};
use crate::runtime::sync::lock;
use crate::state::replica::Replica;
use crate::time::clock::ClusterTime;

/// Maximum number of entries in flight. Measured on the prototype: 2 to 4 keep the disk busy and the entries full.
pub const IN_FLIGHT_MAX: usize = 4;
/// Maximum number of requests in an entry.
pub const REQUESTS_MAX: usize = 256;
/// While entries are in flight, another one starts only when this many requests are queued. Each entry costs three
/// nodes about 0.1 ms of CPU, however few requests it holds. With 64 clients and two cores shared by all nodes, filling
/// entries gave 1.1 to 1.4 times as many holds as sending them at once, with no worse latency.
pub const PIPELINE_THRESHOLD: usize = 128;
/// After an entry with at least this many requests, the next one waits for more.
const GATHER_AFTER: usize = 3;
/// It waits until this percentage of their number has come again. With 16 to 256 clients, more was no faster.
const GATHER_PERCENT: usize = 50;
const GATHER_TIMEOUT: Duration = Duration::from_millis(1);
/// Maximum size of the requests in an entry, unless a single request is larger.
const ENTRY_BYTES_MAX: usize = 64 << 10;
/// Maximum length of one tenant's queue. Requests of the class `New` may fill only half of it, which leaves room for
/// those of the class `InProgress`.
pub const TENANT_QUEUE_MAX: usize = 4_096;
/// Maximum number of queued requests of all tenants together. Further requests get `Busy`.
const WAITING_MAX: usize = 65_536;
/// Once a request has waited longer than this, its tenant's queue rejects new requests until the wait drops or the
/// queue is empty. So however slow the machine is, an accepted request gets its result long before the client gives up.
/// The value equals the quarter of a second's burst that `admission` allows.
pub const WAIT_MAX_MS: u64 = 250;

pub struct QueuedRequest {
    pub tenant: u128,
    pub weight: u16,
    pub class: AdmissionClass,
    pub bytes: Bytes,
    pub reply: ReplyTo,
}

/// Where to send a request's outcome.
pub enum ReplyTo {
    /// To a caller on this node.
    Local(oneshot::Sender<ProposalOutcome>),
    /// To the peer that forwarded the request, under the request's id.
    Peer(Arc<Outbox>, u64),
}

impl ReplyTo {
    pub(crate) fn send(self, outcome: ProposalOutcome) {
        match self {
            // The caller may have stopped waiting.
            Self::Local(sender) => drop(sender.send(outcome)),
            Self::Peer(outbox, id) => crate::peers::push_outcome(&outbox, id, &outcome),
        }
    }
}

/// The queued requests of one organization.
#[derive(Default)]
pub struct TenantQueue {
    /// Oldest first, each with its arrival time in ms on the boot clock.
    requests: VecDeque<(u64, QueuedRequest)>,
    /// Whether the last dequeued request had waited longer than `WAIT_MAX_MS`.
    late: bool,
}

#[derive(Default)]
pub struct Queue {
    pub tenants: BTreeMap<u128, TenantQueue>,
    /// The tenants with queued requests, in the order in which they are served.
    pub rotation: VecDeque<u128>,
    pub waiting: usize,
    pub in_flight: usize,
    /// The number of requests that the next entry waits for, until `GATHER_TIMEOUT`.
    pub expected: usize,
}

impl Queue {
    pub fn push(&mut self, now_ms: u64, request: QueuedRequest) -> Result<(), QueuedRequest> {
        if self.waiting >= WAITING_MAX {
            return Err(request);
        }
        let tenant_queue = self.tenants.entry(request.tenant).or_default();
        let is_new = request.class == AdmissionClass::New;
        let length_max = if is_new { TENANT_QUEUE_MAX / 2 } else { TENANT_QUEUE_MAX };
        if tenant_queue.requests.len() >= length_max || (tenant_queue.late && is_new) {
            return Err(request);
        }
        if tenant_queue.requests.is_empty() {
            self.rotation.push_back(request.tenant);
        }
        tenant_queue.requests.push_back((now_ms, request));
        self.waiting += 1;
        Ok(())
    }

    /// Whether to start an entry now: if none is in flight, once the expected requests are queued.
    pub fn should_start_entry(&self) -> bool {
        let threshold = if self.in_flight == 0 { self.expected.max(1) } else { PIPELINE_THRESHOLD };
        self.waiting >= threshold && self.in_flight < IN_FLIGHT_MAX
    }

    /// Records that an entry with this many requests is done. Without the wait, callers settle into two groups that
    /// take turns, and need more entries.
    pub fn complete_entry(&mut self, requests: usize) {
        self.in_flight = self.in_flight.saturating_sub(1);
        if self.in_flight == 0 && requests >= GATHER_AFTER {
            self.expected = (self.waiting + requests * GATHER_PERCENT / 100).min(PIPELINE_THRESHOLD);
        }
    }

    /// Dequeues the requests for the next entry, round-robin across tenants.
    pub fn pack(&mut self, now_ms: u64) -> Vec<QueuedRequest> {
        let mut packed: Vec<QueuedRequest> = Vec::with_capacity(self.waiting.min(REQUESTS_MAX));
        let (mut bytes, mut weight) = (0_usize, 0_u32);
        while packed.len() < REQUESTS_MAX {
            let Some(tenant) = self.rotation.pop_front() else { break };
            let Some(tenant_queue) = self.tenants.get_mut(&tenant) else { continue };
            let Some((arrived_ms, next)) = tenant_queue.requests.front() else { continue };
            let waited_ms = now_ms.saturating_sub(*arrived_ms);
            let full = bytes + next.bytes.len() > ENTRY_BYTES_MAX
                || weight + u32::from(next.weight) > u32::from(ENTRY_WEIGHT_MAX);
            if full && !packed.is_empty() {
                self.rotation.push_front(tenant);
                break;
            }
            bytes += next.bytes.len();
            weight += u32::from(next.weight);
            tenant_queue.late = waited_ms > WAIT_MAX_MS;
            packed.extend(tenant_queue.requests.pop_front().map(|(_, next)| next));
            if tenant_queue.requests.is_empty() {
                self.tenants.remove(&tenant);
            } else {
                self.rotation.push_back(tenant);
            }
        }
        self.waiting -= packed.len();
        self.expected = 0;
        packed
    }
}

pub(crate) struct Proposer {
    me: OnceLock<u64>,
    raft: OnceLock<Raft>,
    time: Arc<ClusterTime>,
    replica: Arc<Replica>,
    admission: Admission,
    queue: Mutex<Queue>,
    /// The term in which this node is the leader; 0 while it is not.
    leader_term: AtomicU64,
    /// The latest term in which this node has applied an entry that it created itself.
    applied_term: AtomicU64,
    voters: Mutex<Vec<u64>>,
    wake: Notify,
    pub(crate) entries: AtomicU64,
    pub(crate) packed: AtomicU64,
}

impl Proposer {
    pub(crate) fn new(time: Arc<ClusterTime>, replica: Arc<Replica>, admission: Admission) -> Self {
        Self {
            me: OnceLock::new(),
            raft: OnceLock::new(),
            time,
            replica,
            admission,
            queue: Mutex::default(),
            leader_term: AtomicU64::new(0),
            applied_term: AtomicU64::new(0),
            voters: Mutex::default(),
            wake: Notify::new(),
            entries: AtomicU64::new(0),
            packed: AtomicU64::new(0),
        }
    }

    /// Called once the node has joined a cluster and can become leader.
    pub(crate) fn start(&self, me: u64, raft: Raft) {
        self.me.set(me).ok();
        self.raft.set(raft).ok();
    }

    pub(crate) fn waiting(&self) -> u64 {
        lock(&self.queue).waiting as u64
    }

    /// Records the voters, and the term in which this node is the leader (0 if it is not).
    pub(crate) fn set_role(&self, term: u64, voters: Vec<u64>) {
        *lock(&self.voters) = voters;
        let before = self.leader_term.swap(term, Ordering::SeqCst);
        if term == 0 {
            self.reject_all();
        } else if before != term {
            self.time.clear_samples();
        }
        self.wake.notify_one();
    }

    /// Records that an entry which this node created in `term` has been applied.
    pub(crate) fn set_applied(&self, term: u64) {
        if self.applied_term.fetch_max(term, Ordering::SeqCst) < term {
            self.wake.notify_one();
        }
    }

    /// Wakes the proposer if requests are queued but no entry is in flight. Called when a peer's clock reading arrives,
    /// because the leader cannot stamp an entry without enough readings.
    pub(crate) fn wake_if_waiting(&self) {
        let stuck = {
            let queue = lock(&self.queue);
            queue.waiting > 0 && queue.in_flight == 0
        };
        if stuck {
            self.wake.notify_one();
        }
    }

    fn reject_all(&self) {
        let rejected = {
            let mut queue = lock(&self.queue);
            queue.rotation.clear();
            queue.waiting = 0;
            std::mem::take(&mut queue.tenants)
        };
        for (_, request) in rejected.into_values().flat_map(|tenant_queue| tenant_queue.requests) {
            request.reply.send(ProposalOutcome::NotLogged);
        }
    }

    /// Queues a request. If this node is not the leader or is overloaded, sends the failure to the request's `reply` at
    /// once.
    pub(crate) fn push(&self, request: QueuedRequest) {
        if self.leader_term.load(Ordering::SeqCst) == 0 {
            request.reply.send(ProposalOutcome::NotLogged);
            return;
        }
        if !self.admission.admit(request.class) {
            request.reply.send(ProposalOutcome::RateLimited);
            return;
        }
        let rejected = lock(&self.queue).push(self.time.boot_ms(), request);
        if let Err(rejected) = rejected {
            rejected.reply.send(ProposalOutcome::Busy);
        } else if self.leader_term.load(Ordering::SeqCst) == 0 {
            // This node was deposed between the two checks, and nothing else would empty the queue.
            self.reject_all();
        }
    }

    /// Proposes as many queued requests as the limits allow.
    pub(crate) async fn pump(self: &Arc<Self>) {
        let (Some(me), Some(raft)) = (self.me.get(), self.raft.get()) else { return };
        loop {
            let leader_term = self.leader_term.load(Ordering::SeqCst);
            if leader_term == 0 || self.applied_term.load(Ordering::SeqCst) < leader_term {
                return;
            }
            let (requests, at_ms) = {
                let mut queue = lock(&self.queue);
                if !queue.should_start_entry() {
                    return;
                }
                // There is no stamp until enough voters' clocks are known. The next heartbeat response wakes the
                // proposer.
                let voters = lock(&self.voters);
                let Some(at_ms) = self.time.stamp(&voters, *me) else { return };
                let Some(is_mismatch) = self.time.is_date_mismatch(at_ms, &voters, *me) else { return };
                let requests = match self.date_report(is_mismatch) {
                    None => queue.pack(self.time.boot_ms()),
                    // The report goes ahead of whatever waits. An entry in flight may be that report, or set the time.
                    Some(_) if queue.in_flight > 0 => return,
                    Some(report) => vec![report],
                };
                queue.in_flight += 1;
                (requests, at_ms)
            };
            self.entries.fetch_add(1, Ordering::Relaxed);
            self.packed.fetch_add(requests.len() as u64, Ordering::Relaxed);
            let batch = codec::pack(at_ms, requests.iter().map(|r| &r.bytes));
            let replies: Vec<ReplyTo> = requests.into_iter().map(|r| r.reply).collect();
            let proposer = Arc::clone(self);
            let finish = CallbackResponder::new(move |result| proposer.complete_entry(replies, result));
            // Fails only after openraft has stopped. `finish` is then dropped, which notifies all callers.
            drop(Box::pin(raft.client_write_ff(batch, Some(finish))).await);
        }
    }

    /// The request that tells the rules what the clocks say about the date, unless they know it.
    fn date_report(&self, is_mismatch: bool) -> Option<QueuedRequest> {
        if (*lock(&self.replica.has_date_mismatch))? == is_mismatch {
            return None;
        }
        let request = Request::from_node(Command::ReportDateMismatch(ReportDateMismatch(is_mismatch)));
        Some(QueuedRequest {
            tenant: 0,
            weight: request.command.weight(),
            class: AdmissionClass::from_request(&request),
            bytes: codec::encode_request_under(&request, rules_version::DATE_MISMATCH)?,
            reply: ReplyTo::Local(oneshot::channel().0),
        })
    }

    fn complete_entry(&self, replies: Vec<ReplyTo>, result: Option<ClientWriteResult<Types>>) {
        let more = {
            let mut queue = lock(&self.queue);
            queue.complete_entry(replies.len());
            queue.waiting > 0 || queue.expected > 0
        };
        if more {
            self.wake.notify_one();
        }
        match result {
            Some(Ok(response)) => send_results(replies, response),
            Some(Err(ClientWriteError::ForwardToLeader(_))) => send_to_all(replies, &ProposalOutcome::NotLogged),
            Some(Err(
                ClientWriteError::LogEntryDiscarded(_)
                | ClientWriteError::ChangeMembershipError(_)
                | ClientWriteError::PreconditionFailed(_),
            ))
            | None => send_to_all(replies, &ProposalOutcome::Unknown),
        }
    }

    /// Proposes queued requests whenever an entry completes or this node becomes ready to lead.
    pub(crate) async fn run(self: Arc<Self>) {
        // The number of entries before the one that is gathering requests, and when it stops.
        let mut gathering: Option<(u64, Instant)> = None;
        loop {
            match gathering {
                None => self.wake.notified().await,
                Some((_, until)) => drop(timeout_at(until, self.wake.notified()).await),
            }
            gathering = {
                let mut queue = lock(&self.queue);
                let entries = self.entries.load(Ordering::Relaxed);
                let begun = gathering.filter(|(before, _)| *before == entries);
                if begun.is_some_and(|(_, until)| until <= Instant::now()) {
                    queue.expected = 0;
                }
                (queue.expected > 0).then(|| begun.unwrap_or_else(|| (entries, Instant::now() + GATHER_TIMEOUT)))
            };
            self.pump().await;
        }
    }
}

fn send_to_all(replies: Vec<ReplyTo>, outcome: &ProposalOutcome) {
    for reply in replies {
        reply.send(outcome.clone());
    }
}

fn send_results(replies: Vec<ReplyTo>, response: ClientWriteResponse<Types>) {
    let (index, term) = (response.log_id.index, response.log_id.leader_id.term);
    let at_ms = response.data.at_ms;
    for (reply, outcome) in replies.into_iter().zip(response.data.list) {
        let result = CommandResult { index, term, at_ms, replayed: outcome.replayed, outcome: outcome.reply };
        reply.send(ProposalOutcome::Applied(result));
    }
}
