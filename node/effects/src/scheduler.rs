//! A fair scheduler for outbox jobs. Tenants (usually organizations) take turns, and failed jobs are retried after a
//! back-off. Only running calls count towards the concurrency limits; jobs that wait for a retry do not.
//!
//! Each job has a destination. A slow or busy destination delays only its own jobs. There are minimum intervals between
//! calls: overall, per tenant and per destination.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::stream::AbortHandle;
use tokio::time::Instant;

use crate::RetryPolicy;

/// A destination is paused after this many busy responses in a row. One is not enough: it may be a single full mailbox.
const BUSY_STREAK_MAX: u32 = 3;
/// How many destinations without jobs are remembered before they are evicted.
const IDLE_DESTINATIONS_MAX: usize = 1_000;

/// What to do with a job after an attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NextStep {
    /// The job succeeded or was given up.
    Done,
    Retry(Duration),
    /// Retry after this delay, and count the destination as busy.
    RetryBusy(Duration),
}

/// When a tenant's next job may start, and whether it goes after those of other tenants.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Turn {
    pub(crate) not_before: Instant,
    pub(crate) is_bulk: bool,
}

/// Gives a tenant's [`Turn`] while this many calls are running in all, or `None` if one of them must end first.
pub(crate) type Turns<'a, L> = &'a dyn Fn(L, usize) -> Option<Turn>;

/// The next call of one tenant to one destination.
struct Candidate<'a, I, L, P> {
    turn: Turn,
    queue: &'a TenantQueue<I, P>,
    tenant: L,
    destination: P,
}

/// A scheduled or running job.
pub(crate) struct Job<L, P> {
    tenant: L,
    destination: P,
    pub(crate) since: Instant,
    pub(crate) attempts: u32,
    /// When the next attempt is due; `None` while one is running.
    due: Option<Instant>,
    /// The running attempt, with a sequence number that distinguishes it from earlier ones.
    running: Option<(u64, AbortHandle)>,
}

/// The jobs of one tenant.
struct TenantQueue<I, P> {
    waiting: BTreeMap<P, BTreeSet<(Instant, I)>>,
    calls: usize,
    /// The sequence number of this tenant's latest attempt.
    last_served: u64,
    /// The earliest time for this tenant's next call.
    next_call_at: Instant,
}

/// The load and back-off of one destination.
struct DestinationState {
    /// The number of scheduled and running jobs.
    jobs: usize,
    calls: usize,
    /// The earliest time for the next call to this destination.
    next_call_at: Instant,
    /// The number of busy responses in a row.
    busy_streak: u32,
}

/// All jobs of one kind, by id (`I`), tenant (`L`) and destination (`P`).
pub(crate) struct Scheduler<I, L, P> {
    jobs: BTreeMap<I, Job<L, P>>,
    queues: BTreeMap<L, TenantQueue<I, P>>,
    destinations: BTreeMap<P, DestinationState>,
    calls: usize,
    sequence: u64,
    /// The earliest time for the next call of any tenant.
    next_call_at: Option<Instant>,
}

impl<I, L, P> Default for Scheduler<I, L, P> {
    fn default() -> Self {
        let (jobs, queues, destinations) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        Self { jobs, queues, destinations, calls: 0, sequence: 0, next_call_at: None }
    }
}

/// The earliest time for the next call, after a call at `now`. It is counted from the planned time `next`, so that late
/// calls do not lower the rate, but at most one interval of lateness is made up.
fn next_call_time(next: Instant, interval: Duration, now: Instant) -> Instant {
    next.max(now.checked_sub(interval).unwrap_or(now)) + interval
}

impl DestinationState {
    fn has_room(&self, policy: &RetryPolicy) -> bool {
        // A paused destination gets a single call, which shows whether it has recovered.
        let max = if self.busy_streak < BUSY_STREAK_MAX { policy.calls_per_destination_max } else { 1 };
        self.calls < max
    }
}

impl<I: Copy + Ord, L: Copy + Ord, P: Copy + Ord> Scheduler<I, L, P> {
    /// Schedules a job for `due`. If the job already exists, its running attempt is aborted and its attempt count is
    /// reset.
    pub(crate) fn schedule(&mut self, id: I, tenant: L, destination_key: P, due: Instant) {
        self.remove(id);
        let job = Job { tenant, destination: destination_key, since: due, attempts: 0, due: Some(due), running: None };
        self.jobs.insert(id, job);
        // Not `due`: this job's delay must not hold back others for the same tenant or destination.
        let next_call_at = due.min(Instant::now());
        let queue = self.queues.entry(tenant);
        let queue =
            queue.or_insert_with(|| TenantQueue { waiting: BTreeMap::new(), calls: 0, last_served: 0, next_call_at });
        queue.waiting.entry(destination_key).or_default().insert((due, id));
        if self.destinations.len() > self.jobs.len() + IDLE_DESTINATIONS_MAX {
            self.destinations.retain(|_, destination| destination.jobs > 0);
        }
        let destination = self.destinations.entry(destination_key);
        let destination =
            destination.or_insert_with(|| DestinationState { jobs: 0, calls: 0, next_call_at, busy_streak: 0 });
        destination.jobs += 1;
    }

    pub(crate) fn remove(&mut self, id: I) {
        let Some(job) = self.jobs.remove(&id) else { return };
        let was_running = job.running.is_some();
        if let Some((_, handle)) = job.running {
            handle.abort();
            self.calls -= 1;
        }
        if let Some(destination) = self.destinations.get_mut(&job.destination) {
            destination.jobs -= 1;
            destination.calls -= usize::from(was_running);
        }
        if let Some(queue) = self.queues.get_mut(&job.tenant) {
            if let Some(due) = job.due {
                queue.remove_waiting(job.destination, (due, id));
            }
            queue.calls -= usize::from(was_running);
            if queue.calls == 0 && queue.waiting.is_empty() {
                self.queues.remove(&job.tenant);
            }
        }
    }

    pub(crate) fn clear(&mut self) {
        while let Some(id) = self.jobs.first_key_value().map(|(id, _)| *id) {
            self.remove(id);
        }
    }

    /// For each tenant and destination with waiting jobs, the earliest time for the next call. Skips tenants and
    /// destinations that are at their concurrency limit.
    fn ready<'a>(
        &'a self,
        policy: &'a RetryPolicy,
        turns: Turns<'a, L>,
    ) -> impl Iterator<Item = Candidate<'a, I, L, P>> {
        let queues = self.queues.iter().filter(move |(_, queue)| queue.calls < policy.calls_per_organization_max);
        let queues = queues.filter_map(move |(tenant, queue)| Some((*tenant, queue, turns(*tenant, self.calls)?)));
        queues.flat_map(move |(tenant, queue, turn)| {
            queue.waiting.iter().filter_map(move |(destination_key, waiting)| {
                let destination =
                    self.destinations.get(destination_key).filter(|destination| destination.has_room(policy))?;
                let (due, _) = waiting.first()?;
                let not_before = turn.not_before.max(*due).max(queue.next_call_at).max(destination.next_call_at);
                Some(Candidate { turn: Turn { not_before, ..turn }, queue, tenant, destination: *destination_key })
            })
        })
    }

    /// Takes the next due job and returns it with the attempt's sequence number. Bulk jobs go last. Otherwise prefers
    /// the tenant with the fewest running calls, then the one that was served least recently.
    pub(crate) fn take(&mut self, policy: &RetryPolicy, turns: Turns<'_, L>, now: Instant) -> Option<(I, u64)> {
        if self.calls >= policy.calls_max || self.next_call_at.is_some_and(|next| next > now) {
            return None;
        }
        let due = self.ready(policy, turns).filter(|candidate| candidate.turn.not_before <= now);
        let first = |queue: &TenantQueue<I, P>, destination_key| {
            queue.waiting.get(&destination_key).and_then(|waiting| waiting.first().copied())
        };
        let Candidate { tenant, destination: to, .. } =
            due.min_by_key(|Candidate { turn, queue, destination, .. }| {
                (turn.is_bulk, queue.calls, queue.last_served, first(queue, *destination))
            })?;
        let queue = self.queues.get_mut(&tenant)?;
        let (due, id) = first(queue, to)?;
        queue.remove_waiting(to, (due, id));
        self.sequence += 1;
        self.calls += 1;
        self.next_call_at = Some(next_call_time(self.next_call_at.unwrap_or(now), policy.interval, now));
        queue.calls += 1;
        queue.last_served = self.sequence;
        queue.next_call_at = next_call_time(queue.next_call_at, policy.organization_interval, now);
        if let Some(destination) = self.destinations.get_mut(&to) {
            destination.calls += 1;
            destination.next_call_at = next_call_time(destination.next_call_at, policy.destination_interval, now);
        }
        if let Some(job) = self.jobs.get_mut(&id) {
            job.due = None;
            job.attempts = job.attempts.saturating_add(1);
        }
        Some((id, self.sequence))
    }

    /// Records the abort handle of an attempt that `take` returned.
    pub(crate) fn start(&mut self, id: I, sequence: u64, handle: AbortHandle) -> Option<&Job<L, P>> {
        let job = self.jobs.get_mut(&id)?;
        job.running = Some((sequence, handle));
        Some(job)
    }

    /// When the next job can start, or `None` if there is none or all are blocked by concurrency limits.
    pub(crate) fn next_due(&self, policy: &RetryPolicy, turns: Turns<'_, L>) -> Option<Instant> {
        if self.calls >= policy.calls_max {
            return None;
        }
        let due = self.ready(policy, turns).map(|candidate| candidate.turn.not_before).min()?;
        Some(self.next_call_at.map_or(due, |next| due.max(next)))
    }

    /// Ends an attempt: removes the job or schedules its retry. Ignores attempts that have been superseded.
    pub(crate) fn finish(&mut self, id: I, sequence: u64, next_step: NextStep, policy: &RetryPolicy, now: Instant) {
        let Some(job) = self.jobs.get_mut(&id).filter(|k| k.running.as_ref().is_some_and(|(n, _)| *n == sequence))
        else {
            return;
        };
        let destination = self.destinations.get_mut(&job.destination);
        let delay = match next_step {
            NextStep::Done => {
                if let Some(destination) = destination {
                    destination.busy_streak = 0;
                }
                return self.remove(id);
            }
            NextStep::Retry(delay) => delay,
            NextStep::RetryBusy(delay) => {
                if let Some(destination) = destination {
                    destination.busy_streak = destination.busy_streak.saturating_add(1);
                    if let Some(nth) = destination.busy_streak.checked_sub(BUSY_STREAK_MAX) {
                        let destination_delay = policy.backoff().delay(u128::from(self.sequence), nth + 1);
                        destination.next_call_at = destination.next_call_at.max(now + destination_delay);
                    }
                }
                delay
            }
        };
        let due = now + delay;
        (job.due, job.running) = (Some(due), None);
        let (tenant, destination_key) = (job.tenant, job.destination);
        if let Some(destination) = self.destinations.get_mut(&destination_key) {
            destination.calls -= 1;
        }
        if let Some(queue) = self.queues.get_mut(&tenant) {
            queue.waiting.entry(destination_key).or_default().insert((due, id));
            queue.calls -= 1;
        }
        self.calls -= 1;
    }
}

impl<I: Copy + Ord, P: Copy + Ord> TenantQueue<I, P> {
    fn remove_waiting(&mut self, destination_key: P, entry: (Instant, I)) {
        if let Some(waiting) = self.waiting.get_mut(&destination_key) {
            waiting.remove(&entry);
            if waiting.is_empty() {
                self.waiting.remove(&destination_key);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const POLICY: RetryPolicy = RetryPolicy { calls_max: 5, calls_per_organization_max: 3, ..RetryPolicy::DEFAULT };

    /// Holds no tenant back.
    fn always(now: Instant) -> impl Fn(u32, usize) -> Option<Turn> {
        move |_, _| Some(Turn { not_before: now, is_bulk: false })
    }

    /// Starts all jobs that may start now, and returns their ids.
    fn start_due_jobs<P: Copy + Ord>(
        scheduler: &mut Scheduler<u32, u32, P>,
        policy: &RetryPolicy,
        now: Instant,
    ) -> Vec<u32> {
        let mut all = Vec::new();
        while let Some((id, nth)) = scheduler.take(policy, &always(now), now) {
            scheduler.start(id, nth, AbortHandle::new_pair().0).unwrap();
            all.push(id);
        }
        all
    }

    #[test]
    fn tenants_take_turns_and_waiting_jobs_use_no_slot() {
        let mut scheduler = Scheduler::default();
        let now = Instant::now();
        let minute = Duration::from_mins(1);
        let later = now + minute;
        (1..=10).for_each(|id| scheduler.schedule(id, 1, (), now));
        (11..=12).for_each(|id| scheduler.schedule(id, 2, (), now));
        assert_eq!(
            start_due_jobs(&mut scheduler, &POLICY, now),
            [1, 11, 2, 12, 3],
            "by turns, three of one at most, five of all"
        );
        // One job fails and waits for its retry, which frees a slot for the next.
        scheduler.finish(1, 1, NextStep::Retry(minute), &POLICY, now);
        assert_eq!(start_due_jobs(&mut scheduler, &POLICY, now), [4]);
        assert_eq!(scheduler.next_due(&POLICY, &always(now)), None, "all calls are taken");
        // Two jobs finish; the feed removes one of them before its attempt returns.
        scheduler.remove(2);
        scheduler.finish(2, 3, NextStep::Done, &POLICY, now);
        scheduler.finish(3, 5, NextStep::Done, &POLICY, now);
        assert_eq!(start_due_jobs(&mut scheduler, &POLICY, now), [5, 6]);
        // A job changes: its running attempt is aborted and it is rescheduled.
        scheduler.schedule(5, 1, (), now + Duration::from_millis(1));
        scheduler.finish(5, 7, NextStep::Done, &POLICY, now);
        assert_eq!(start_due_jobs(&mut scheduler, &POLICY, now), [7]);
        // A job is cancelled.
        scheduler.remove(7);
        assert_eq!(start_due_jobs(&mut scheduler, &POLICY, later), [8], "the oldest first");
        for id in [4, 6, 8, 11, 12] {
            scheduler.remove(id);
        }
        assert_eq!(start_due_jobs(&mut scheduler, &POLICY, later), [9, 10, 5]);
        scheduler.clear();
        assert_eq!((scheduler.queues.is_empty(), scheduler.calls, scheduler.jobs.len()), (true, 0, 0));
        assert!(scheduler.destinations.values().all(|destination| (destination.jobs, destination.calls) == (0, 0)));
    }

    #[test]
    fn bulk_jobs_go_last_and_a_tenant_waits_for_its_turn() {
        let mut scheduler = Scheduler::default();
        let now = Instant::now();
        let later = now + Duration::from_mins(1);
        let (bulk, urgent, held) = (1, 2, 3);
        for (id, tenant) in [(1, bulk), (2, held), (3, urgent), (4, urgent)] {
            scheduler.schedule(id, tenant, (), now);
        }
        let turns =
            |tenant, _| Some(Turn { not_before: if tenant == held { later } else { now }, is_bulk: tenant == bulk });
        let taken: Vec<u32> = std::iter::from_fn(|| scheduler.take(&POLICY, &turns, now)).map(|(id, _)| id).collect();
        assert_eq!((taken, scheduler.next_due(&POLICY, &turns)), (vec![3, 4, 1], Some(later)));
    }

    #[test]
    fn a_job_that_is_due_later_delays_no_other() {
        let mut scheduler = Scheduler::default();
        scheduler.schedule(1, 1, "example.org", Instant::now() + Duration::from_hours(8));
        let now = Instant::now();
        scheduler.schedule(2, 1, "example.net", now);
        scheduler.schedule(3, 2, "example.org", now);
        let mut started = start_due_jobs(&mut scheduler, &POLICY, now);
        started.sort_unstable();
        assert_eq!(started, [2, 3], "neither the same tenant nor the same destination waits");
    }

    #[test]
    fn ten_thousand_jobs_of_one_tenant_delay_no_other() {
        let one_at_a_time = RetryPolicy { calls_max: 1, ..POLICY };
        let (mut scheduler, now) = (Scheduler::default(), Instant::now());
        (0..10_000).for_each(|id| scheduler.schedule(id, 1, (), now));
        (10_000..10_003).for_each(|id| scheduler.schedule(id, 2, (), now));
        scheduler.schedule(10_003, 3, (), now);
        let mut order = Vec::new();
        for _ in 0..8 {
            let (id, nth) = scheduler.take(&one_at_a_time, &always(now), now).unwrap();
            scheduler.start(id, nth, AbortHandle::new_pair().0).unwrap();
            scheduler.finish(id, nth, NextStep::Done, &one_at_a_time, now);
            order.push(id);
        }
        assert_eq!(order, [0, 10_000, 10_003, 1, 10_001, 2, 10_002, 3]);
    }

    /// Advances time from call to call, finishing each at once, until job `id` has run. Returns how long that took.
    fn time_until_run(
        scheduler: &mut Scheduler<u32, u32, u32>,
        policy: &RetryPolicy,
        id: u32,
        mut now: Instant,
    ) -> Duration {
        let began = now;
        loop {
            while let Some((next, nth)) = scheduler.take(policy, &always(now), now) {
                scheduler.start(next, nth, AbortHandle::new_pair().0).unwrap();
                scheduler.finish(next, nth, NextStep::Done, policy, now);
                if next == id {
                    return now - began;
                }
            }
            now = scheduler.next_due(policy, &always(now)).unwrap();
        }
    }

    #[test]
    fn an_orders_tickets_do_not_wait_for_twenty_thousand_reminders() {
        let (tenth, fifth) = (Duration::from_millis(100), Duration::from_millis(200));
        let policy = RetryPolicy { interval: tenth, destination_interval: fifth, ..RetryPolicy::MESSAGES };
        let (mut scheduler, now) = (Scheduler::default(), Instant::now());
        let (reminders, tickets, same, other) = (1, 2, 7, 8);
        (0..20_000).for_each(|id| scheduler.schedule(id, reminders, same, now));
        assert_eq!(time_until_run(&mut scheduler, &policy, 9, now), fifth * 9, "five a second");
        let now = now + fifth * 9;
        scheduler.schedule(20_000, tickets, same, now);
        assert!(time_until_run(&mut scheduler, &policy, 20_000, now) <= fifth * 2);
        let now = now + fifth * 2;
        scheduler.schedule(20_001, tickets, other, now);
        assert!(time_until_run(&mut scheduler, &policy, 20_001, now) <= tenth * 2);
    }

    #[test]
    fn a_slow_destination_holds_up_nothing_else() {
        let policy = RetryPolicy { calls_per_destination_max: 2, ..POLICY };
        let (mut scheduler, now) = (Scheduler::default(), Instant::now());
        (0..10).for_each(|id| scheduler.schedule(id, 1, 'a', now));
        (10..12).for_each(|id| scheduler.schedule(id, 1, 'b', now));
        scheduler.schedule(12, 2, 'a', now);
        scheduler.schedule(13, 2, 'c', now);
        assert_eq!(start_due_jobs(&mut scheduler, &policy, now), [0, 12, 10, 13, 11], "two to one destination at most");
    }

    #[test]
    fn a_busy_destination_is_paused() {
        let policy =
            RetryPolicy { backoff_initial: Duration::from_secs(2), backoff_max: Duration::from_mins(5), ..POLICY };
        let (mut scheduler, now) = (Scheduler::default(), Instant::now());
        let hour = Duration::from_hours(1);
        let refuse = |scheduler: &mut Scheduler<u32, u32, char>, now| {
            let (id, nth) = scheduler.take(&policy, &always(now), now).unwrap();
            scheduler.start(id, nth, AbortHandle::new_pair().0).unwrap();
            scheduler.finish(id, nth, NextStep::RetryBusy(hour), &policy, now);
        };
        (0..10).for_each(|id| scheduler.schedule(id, 1, 'a', now));
        (0..BUSY_STREAK_MAX).for_each(|_| refuse(&mut scheduler, now));
        assert_eq!(scheduler.take(&policy, &always(now), now), None);
        scheduler.schedule(10, 1, 'b', now);
        assert_eq!(start_due_jobs(&mut scheduler, &policy, now), [10], "others are served");
        // Each pause is longer, and a single call probes the destination after it.
        let mut delays = Vec::new();
        let mut at = now;
        for _ in 0..3 {
            let due = scheduler.next_due(&policy, &always(now)).unwrap();
            delays.push(due - at);
            at = due;
            refuse(&mut scheduler, at);
        }
        assert!(
            delays.is_sorted() && delays[0] >= Duration::from_secs(1) && delays[2] >= Duration::from_secs(4),
            "{delays:?}"
        );
        let at = scheduler.next_due(&policy, &always(now)).unwrap();
        let (id, nth) = scheduler.take(&policy, &always(at), at).unwrap();
        scheduler.start(id, nth, AbortHandle::new_pair().0).unwrap();
        assert_eq!(scheduler.take(&policy, &always(at), at), None);
        scheduler.finish(id, nth, NextStep::Done, &policy, at);
        assert_eq!(
            start_due_jobs(&mut scheduler, &policy, at).len(),
            2,
            "it takes something again: as many as ever, beside the one under way"
        );
    }
}
