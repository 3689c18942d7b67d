//! The background tasks of a node that has joined a cluster: tracking the leader, proposing ticks, closing dead
//! streams, compacting the log and recovering from a torn log tail.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use booking::{Command, Reply, Request};
use openraft::ServerState;
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::time::Duration;

use storage::Log;

use crate::encoding::codec;
use crate::encoding::types::{Payload, Raft};
use crate::node::{Core, Leadership, Node, commit_check, increment, rules, wiping};
use crate::peers::{ControlRequest, ControlResponse as Answer, share_secret};
use crate::time::timekeeper;
use crate::{archive, files};

/// Above this snapshot size, the amount of log between two snapshots grows in proportion. With the default options,
/// that amount then equals the size of the last snapshot.
const LARGE_SNAPSHOT_BYTES: u64 = 64 << 20;
/// The leader logs a tick at least this often, which keeps every node's cluster time fresh.
const TICK_INTERVAL_MS: u64 = 10_000;
/// Minimum pause between ticks, unless the last tick left work that is due.
const TICK_PAUSE_MS: u64 = 20;
/// How often to check whether the log needs compacting.
const COMPACT_INTERVAL: Duration = Duration::from_secs(1);
/// `LogAge` searches this many entries after the snapshot for one with a time stamp.
const STAMP_SEARCH_ENTRIES: u64 = 16;
/// How often a node with a torn log tail checks for a leader.
const TORN_TAIL_POLL_INTERVAL: Duration = Duration::from_millis(100);
/// After this many checks without a leader, the node asks the other voters where their logs end.
const LEADERLESS_POLLS_MAX: u32 = 10;

pub(crate) fn start(node: &Arc<Node>, raft: &Raft) {
    let tasks = &node.tasks;
    tasks.spawn(Arc::clone(&node.proposer).run());
    tasks.spawn(track_leadership(Arc::clone(node), raft.clone()));
    tasks.spawn(track_own_majority(Arc::clone(node)));
    tasks.spawn(commit_check::run(Arc::clone(node), raft.clone()));
    tasks.spawn(tick(Arc::clone(node)));
    tasks.spawn(Arc::clone(node).update_own_addresses());
    tasks.spawn(rules::raise(Arc::clone(node)));
    tasks.spawn(timekeeper::run(Arc::clone(node)));
    tasks.spawn(files::run_file_sync(Arc::clone(node)));
    tasks.spawn(files::run_scrub(Arc::clone(node)));
    tasks.spawn(archive::run(Arc::clone(node), archive::ArchiveJob::Streams));
    tasks.spawn(archive::run(Arc::clone(node), archive::ArchiveJob::Orders));
    tasks.spawn(close_dead_streams(Arc::clone(node)));
    tasks.spawn(compact(Arc::clone(node), raft.clone()));
    tasks.spawn(wiping::run(Arc::clone(node), raft.clone()));
    if !node.secrets.is_shared() {
        tasks.spawn(share_secret(Arc::clone(node)));
    }
    if node.has_torn_tail() {
        tasks.spawn(recover_torn_tail(Arc::clone(node), raft.clone()));
    }
}

async fn track_leadership(node: Arc<Node>, raft: Raft) {
    let mut metrics = raft.server_metrics();
    let (mut last_led_term, mut seen) = (None, None);
    loop {
        let (me, role) = {
            let m = metrics.borrow_watched();
            let leadership = Leadership { leader: m.current_leader, term: m.vote.leader_id.term };
            (m.id, (leadership, m.state == ServerState::Leader, Arc::clone(&m.membership_config)))
        };
        // On a follower, the metrics change with every message from the leader.
        if seen.as_ref() != Some(&role) {
            let (now, leads, membership) = &*seen.insert(role);
            node.was_member.fetch_or(membership.get_node(&me).is_some(), Ordering::Relaxed);
            node.proposer.set_role(if *leads { now.term } else { 0 }, membership.voter_ids().collect());
            // Losing a leader and finding the next is one change, and the first leader after a start is none.
            if now.leader.is_some() && last_led_term.replace(now.term).is_some_and(|term| term != now.term) {
                increment(&node.counters.leader_changes);
            }
            node.leadership.send_if_modified(|before| std::mem::replace(before, *now) != *now);
        }
        if metrics.changed().await.is_err() {
            if !node.stopping.load(Ordering::Acquire) && node.damaged.get().is_none() {
                let why = raft.metrics().borrow_watched().running_state.clone().err();
                node.fatal(&why.map_or_else(
                    || "Raft has stopped unexpectedly".to_owned(),
                    |why| format!("Raft has stopped: {why}"),
                ));
            }
            return;
        }
    }
}

/// A leader hears no other leader. Without this task, its whole term would count as time without one once it steps
/// down, and it would refuse requests instead of waiting for its successor.
async fn track_own_majority(node: Arc<Node>) {
    let (me, mut leadership) = (node.own_ids().node_id, node.leadership.subscribe());
    while leadership.wait_for(|now| now.leader == Some(me)).await.is_ok() {
        if node.leaderless_for().is_zero() {
            node.reset_leaderless_time();
        }
        tokio::time::sleep(Duration::from_millis(node.options.timings.election_max_ms / 2)).await;
    }
}

/// Proposes ticks, so that time advances even without requests: when a deadline is due, and at least every 10 s.
async fn tick(node: Arc<Node>) {
    let mut leadership = node.leadership.subscribe();
    let mut ticked_term = 0;
    loop {
        let me = node.own_ids().node_id;
        let Ok(term) = leadership.wait_for(|now| now.leader == Some(me)).await.map(|now| now.term) else { return };
        let (due_ms, last_ms) = {
            let state = node.replica.read();
            (if state.has_purge_backlog() { Some(0) } else { state.next_due_ms() }, state.now_ms())
        };
        let now_ms = node.time.now_ms();
        let next_ms = due_ms.unwrap_or(u64::MAX).min(last_ms + TICK_INTERVAL_MS);
        // A new leader ticks at once, because many deadlines may have passed while the cluster was down.
        if next_ms > now_ms && term == ticked_term {
            let wait_ms = (next_ms - now_ms).clamp(TICK_PAUSE_MS, TICK_INTERVAL_MS);
            tokio::time::sleep(Duration::from_millis(wait_ms)).await;
            continue;
        }
        let request = Request::from_node(Command::Tick);
        let result = node.propose(None, &request).await;
        if result.is_ok() {
            ticked_term = term;
        }
        let more = (result.is_ok() && node.replica.read().has_purge_backlog())
            || matches!(result, Ok(result) if matches!(result.outcome, Ok(Reply::Ticked { more: true })));
        if !more {
            tokio::time::sleep(Duration::from_millis(TICK_PAUSE_MS)).await;
        }
    }
}

async fn close_dead_streams(node: Arc<Node>) {
    loop {
        tokio::time::sleep(Duration::from_secs(1)).await;
        node.drop_silent_links();
        node.drop_non_members();
    }
}

/// Triggers a snapshot when the log is long or old enough, and purges the log below the snapshot.
async fn compact(node: Arc<Node>, raft: Raft) {
    let (mut age, mut size) = (LogAge::default(), SnapshotSize::default());
    loop {
        tokio::time::sleep(COMPACT_INTERVAL).await;
        let Some(log) = node.core.get().and_then(Core::log) else { return };
        let snapshot = raft.metrics().borrow_watched().snapshot.map(|id| id.index);
        let applied = node.replica.applied();
        let covered = snapshot.map_or(0, |index| log.bytes_up_to(index));
        let uncovered = log.bytes_up_to(applied).saturating_sub(covered);
        let configured = node.options.snapshot_log_bytes;
        let is_long = uncovered >= configured
            && uncovered >= log_bytes_between_snapshots(configured, size.bytes(&raft, snapshot).await);
        let mut is_old = || {
            let new = node.replica.last_activity_index() > snapshot.unwrap_or(0);
            new && age.since_ms(&log, snapshot).is_some_and(|since_ms| {
                let age = Duration::from_millis(node.time.estimated_stamp_ms().saturating_sub(since_ms));
                age >= node.options.snapshot_every
            })
        };
        let is_wanted = snapshot.unwrap_or(0) < node.counters.cache.snapshot_wanted.load(Ordering::Relaxed);
        if snapshot.is_none_or(|index| index < applied)
            && (is_long || is_wanted || is_old())
            && raft.trigger().snapshot().await.is_err()
        {
            return;
        }
        let (Some(snapshot), Some(first)) = (snapshot, log.first_index()) else { continue };
        if let Some(upto) = purge_point(&log, first, snapshot, node.options.keep_log_bytes)
            && raft.trigger().purge_log(upto).await.is_err()
        {
            return;
        }
    }
}

/// The bytes of log after which the next snapshot is taken. The amount grows with the snapshot's size, so that the cost
/// of snapshots per request stays constant as the state grows.
pub fn log_bytes_between_snapshots(configured: u64, snapshot_bytes: u64) -> u64 {
    let scaled = u128::from(configured) * u128::from(snapshot_bytes) / u128::from(LARGE_SNAPSHOT_BYTES);
    u64::try_from(scaled).unwrap_or(u64::MAX).max(configured)
}

/// Caches the size of the newest snapshot, so that its file is not opened at every check.
#[derive(Default)]
struct SnapshotSize {
    index: Option<u64>,
    bytes: u64,
}

impl SnapshotSize {
    async fn bytes(&mut self, raft: &Raft, snapshot: Option<u64>) -> u64 {
        if self.index != snapshot
            && let Ok(newest) = raft.get_snapshot().await
        {
            *self = Self { index: snapshot, bytes: newest.map_or(0, |newest| newest.snapshot.0.len()) };
        }
        self.bytes
    }
}

/// Caches the time of the first entry that no snapshot covers. That time is read from the log, so it survives a restart
/// and does not depend on a wall clock.
#[derive(Default)]
pub(super) struct LogAge(Option<(Option<u64>, u64)>);

impl LogAge {
    pub(super) fn since_ms(&mut self, log: &Log, snapshot: Option<u64>) -> Option<u64> {
        if let Some((cached_for, since_ms)) = self.0
            && cached_for == snapshot
        {
            return Some(since_ms);
        }
        let first = snapshot.map_or_else(|| log.first_index(), |index| Some(index + 1))?;
        // The first entries of a term or of a cluster have no time stamp.
        let entries = log.read(first..first + STAMP_SEARCH_ENTRIES, u64::MAX).ok()?;
        let since_ms = entries.iter().find_map(|entry| {
            let Ok(Payload::Normal(batch)) = codec::payload(&entry.body) else { return None };
            codec::unpack(&batch).ok().map(|(at_ms, _)| at_ms)
        })?;
        self.0 = Some((snapshot, since_ms));
        Some(since_ms)
    }
}

/// The last index that can be purged while leaving `keep` bytes of log below the snapshot, or `None` if purging is not
/// worthwhile.
fn purge_point(log: &Log, first: u64, snapshot: u64, keep: u64) -> Option<u64> {
    let covered = log.bytes_up_to(snapshot);
    // Only whole files are freed, so purging a little at a time would free nothing.
    if covered < keep + keep / 4 || first > snapshot {
        return None;
    }
    let (mut keep_from, mut low) = (snapshot + 1, first);
    // Binary search for the first index with fewer than `keep` bytes between it and the snapshot. Everything before
    // that index can be purged.
    while low < keep_from {
        let middle = low + (keep_from - low) / 2;
        if covered - log.bytes_up_to(middle).min(covered) < keep {
            keep_from = middle;
        } else {
            low = middle + 1;
        }
    }
    keep_from.checked_sub(1).filter(|upto| *upto >= first)
}

/// Lets a node with a torn log tail campaign again: once a leader has caught it up, or once all voters respond and none
/// has a longer log.
///
/// If the disk corrupted the tail, the lost entries may have been acknowledged. Other nodes then have them, but perhaps
/// not the majority that would elect this node. We assume that only one disk corrupts its tail at a time, so some voter
/// still has the entries, and so does the longest log. The second condition is needed after a power cut on all nodes:
/// most tails are then torn and the only intact log may be behind, so no node could otherwise become leader.
async fn recover_torn_tail(node: Arc<Node>, raft: Raft) {
    let mut leaderless_polls = 0_u32;
    let mut last_logged = None;
    loop {
        tokio::time::sleep(TORN_TAIL_POLL_INTERVAL).await;
        if node.has_leader() {
            leaderless_polls = 0;
            // Everything that the leader had committed is now applied here, so no acknowledged entry is missing.
            if node.linearizable().await.is_ok() {
                let Some(log) = node.core.get().and_then(Core::log) else { return };
                log.mark_caught_up(Box::new(|_| {}));
                raft.runtime_config().elect(true);
                tracing::info!("a leader has brought this node up to date: it can stand for election again");
                return;
            }
        } else {
            leaderless_polls += 1;
            if leaderless_polls >= LEADERLESS_POLLS_MAX {
                leaderless_polls = 0;
                let blocker = campaign_blocker(&node).await;
                if blocker.is_none() {
                    tracing::warn!(
                        "the end of the log was cut off, but no voter has a longer one: this node can stand \
                        for election"
                    );
                    raft.runtime_config().elect(true);
                }
                if let Some(why) = blocker.as_ref().filter(|why| last_logged.as_ref() != Some(*why)) {
                    tracing::warn!(
                        why,
                        "there is no leader, and the end of this node's log was cut off: it does not stand for \
                            election yet"
                    );
                }
                last_logged = blocker;
            }
        }
    }
}

/// Why a node with a torn log tail must not campaign: a voter does not respond, or has a longer log. `None` if the node
/// may campaign.
async fn campaign_blocker(node: &Arc<Node>) -> Option<String> {
    let me = node.own_ids().node_id;
    for member in node.members().into_iter().filter(|m| m.voter && m.id != me) {
        let link = node.control_link(member.id);
        let response = tokio::time::timeout(Duration::from_secs(1), link.call(node, &ControlRequest::LastLog)).await;
        match response {
            Ok(Ok(Answer::LastLog(theirs))) if theirs.map(Into::into) <= node.last_log() => {}
            Ok(Ok(Answer::LastLog(_))) => return Some(format!("voter {} has a longer log", member.id)),
            _ => {
                return Some(format!(
                    "voter {} does not respond; start it, or see --trust-cut-tail if it is lost for good",
                    member.id
                ));
            }
        }
    }
    None
}
