//! The worker loop for one kind of outbox job. It follows the feed, starts attempts in the order that the scheduler
//! decides, and retries them with exponential back-off.

use std::time::Duration;

use booking::{Change, State};
use futures_util::stream::{AbortHandle, Abortable, FuturesUnordered};
use futures_util::{FutureExt, StreamExt};
use raft::Cluster;
use tokio::time::Instant;

use crate::scheduler::{NextStep, Scheduler, Turn};
use crate::{RetryPolicy, wait_until_live};

/// Jobs read per lock of the state. Limited because no log entry can be applied while the lock is held.
pub(crate) const READ_BATCH_SIZE: usize = 1_000;

/// How long and how often a job has been tried.
#[derive(Clone, Copy)]
pub(crate) struct Progress {
    pub(crate) first_due: Instant,
    /// When the current attempt was started.
    pub(crate) began_at: Instant,
    /// The number of the current attempt, starting at 1.
    pub(crate) attempt: u32,
}

/// The bounds of an exponential back-off.
#[derive(Clone, Copy)]
pub(crate) struct Backoff {
    pub(crate) initial: Duration,
    pub(crate) max: Duration,
}

/// A kind of job with an external effect, such as sending a message.
pub(crate) trait JobKind {
    type Id: Copy + Ord;
    /// The key for fair queuing, usually the organization.
    type Tenant: Copy + Ord;
    /// The key for per-destination limits.
    type Destination: Copy + Ord;

    /// The job that this change creates or modifies, if any.
    fn changed(change: &Change) -> Option<Self::Id>;
    /// The jobs that a change to another record affects.
    fn affected(_cluster: &Cluster, _change: &Change) -> Vec<Self::Id> {
        Vec::new()
    }
    /// The ids of all jobs after `last`, in ascending order.
    fn ids_after(state: &State, last: Option<Self::Id>) -> impl Iterator<Item = Self::Id>;
    /// The job's tenant and destination, or `None` if the job is finished or belongs to another worker.
    fn scheduling_keys(&self, state: &State, id: Self::Id) -> Option<(Self::Tenant, Self::Destination)>;
    /// How long to wait before the first attempt.
    fn initial_delay(&self, _state: &State, _id: Self::Id) -> Duration {
        Duration::ZERO
    }
    /// When the tenant's next attempt may start while `running` others are under way, or `None` if one of them must
    /// end first.
    fn turn(&self, _tenant: Self::Tenant, _running: usize, now: Instant) -> Option<Turn> {
        Some(Turn { not_before: now, is_bulk: false })
    }
    /// Called when an attempt is started, before the next [`Self::turn`].
    fn attempt_started(&self, _now: Instant) {}
    /// Makes one attempt and returns what to do next.
    fn attempt(&self, id: Self::Id, progress: Progress) -> impl Future<Output = NextStep> + Send;
}

/// Runs all current and future jobs, until the future is dropped. On a restored cluster, none starts before an operator
/// has confirmed that it is the real one.
pub(crate) async fn run_jobs<K: JobKind>(cluster: &Cluster, kind: &K, policy: &RetryPolicy) {
    wait_until_live(cluster).await;
    let mut scheduler = Scheduler::default();
    let mut running = FuturesUnordered::new();
    let mut feed = cluster.subscribe();
    reload_all(cluster, kind, &mut scheduler);
    loop {
        let now = Instant::now();
        let turns = move |tenant, running| kind.turn(tenant, running, now);
        while let Some((id, sequence)) = scheduler.take(policy, &turns, now) {
            kind.attempt_started(now);
            let (handle, registration) = AbortHandle::new_pair();
            let Some(job) = scheduler.start(id, sequence, handle) else { continue };
            let progress = Progress { first_due: job.since, began_at: now, attempt: job.attempts };
            let attempt = Abortable::new(kind.attempt(id, progress), registration);
            running.push(attempt.map(move |next_step| (id, sequence, next_step)));
        }
        let due = scheduler.next_due(policy, &turns);
        let next_is_due = async {
            match due {
                Some(due) => tokio::time::sleep_until(due).await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            biased;
            item = feed.recv() => match item {
                Ok(item) => {
                    for change in &item.changes {
                        for id in K::changed(change).into_iter().chain(K::affected(cluster, change)) {
                            reschedule(cluster, kind, &mut scheduler, id);
                        }
                    }
                }
                // Some changes were missed, so reload all jobs.
                Err(_) => reload_all(cluster, kind, &mut scheduler),
            },
            Some((id, sequence, next_step)) = running.next(), if !running.is_empty() => {
                // An aborted job has already been removed or rescheduled.
                if let Ok(next_step) = next_step {
                    scheduler.finish(id, sequence, next_step, policy, Instant::now());
                }
            }
            () = next_is_due => {}
        }
    }
}

/// Reschedules or removes a job that has changed. This resets its back-off, since staff may have asked for an immediate
/// retry.
fn reschedule<K: JobKind>(
    cluster: &Cluster,
    kind: &K,
    scheduler: &mut Scheduler<K::Id, K::Tenant, K::Destination>,
    id: K::Id,
) {
    let state = cluster.state();
    match kind.scheduling_keys(&state, id) {
        Some((tenant, destination)) => {
            scheduler.schedule(id, tenant, destination, Instant::now() + kind.initial_delay(&state, id));
        }
        None => scheduler.remove(id),
    }
}

/// Replaces all scheduled jobs with those in the state.
fn reload_all<K: JobKind>(cluster: &Cluster, kind: &K, scheduler: &mut Scheduler<K::Id, K::Tenant, K::Destination>) {
    scheduler.clear();
    let mut last = None;
    loop {
        let state = cluster.state();
        let page: Vec<K::Id> = K::ids_after(&state, last).take(READ_BATCH_SIZE).collect();
        for id in &page {
            if let Some((tenant, destination)) = kind.scheduling_keys(&state, *id) {
                scheduler.schedule(*id, tenant, destination, Instant::now() + kind.initial_delay(&state, *id));
            }
        }
        match page.last() {
            Some(id) if page.len() == READ_BATCH_SIZE => last = Some(*id),
            _ => return,
        }
    }
}

impl Backoff {
    /// The back-off after the given attempt. It doubles each time, with a jitter between 50% and 100%, so that jobs
    /// that failed together are not retried together.
    pub(crate) fn delay(self, id: u128, attempt: u32) -> Duration {
        let delay = self.initial.saturating_mul(1 << attempt.saturating_sub(1).min(20)).min(self.max);
        // The jitter need not be unpredictable, so a hash of the id is enough.
        let mixed = ((id as u64) ^ ((id >> 64) as u64) ^ u64::from(attempt)).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 54;
        delay / 2 + delay / 2_048 * (mixed as u32)
    }
}

impl RetryPolicy {
    pub(crate) fn backoff(&self) -> Backoff {
        Backoff { initial: self.backoff_initial, max: self.backoff_max }
    }
}
