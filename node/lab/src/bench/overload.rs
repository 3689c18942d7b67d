//! `usher bench --overload`: requests far more holds than the cluster accepts. Accepted requests must stay fast, the
//! rest must be rejected early, memory must stay bounded, and the cluster must recover soon afterwards.
//!
//! The load is open-loop: buyers arrive on schedule whether or not earlier ones got a response, and latency is measured
//! from the scheduled time.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::time::Duration;

use client::{NegativeResult, Output, table};
use hdrhistogram::Histogram;
use serde_json::{Value, json};
use tokio::sync::Notify;
use tokio::time::Instant;

use super::load::{Buyer, Workload};
use super::machine::resident_bytes;
use super::setup::Target;
use super::{Latency, histogram, ratio, us};

/// The total number of connections to all nodes.
const CONNECTIONS: usize = 1_024;
/// The number of connections if the cluster has no write limit: nearly as many as the nodes accept from one IP address.
/// With fewer, the connections themselves would limit the load.
const CONNECTIONS_WITHOUT_LIMIT: usize = 5_700;
/// The most buyers that may wait for a connection. Any more are dropped and count as failed.
const WAITING_MAX: usize = 50_000;
const WARMUP: Duration = Duration::from_secs(5);
/// The length of the normal-load phases before and after the overload.
const NORMAL_PHASE_LENGTH: Duration = Duration::from_secs(20);
/// Normal load as a percentage of the write limit. Each buyer makes two writes: the hold, and its purchase or release.
const NORMAL_LOAD_PERCENT: u64 = 80;
/// Under overload, accepted requests may be this many times slower than normal.
const SLOWDOWN_MAX: f64 = 3.0;
/// Without a write limit, the machines are saturated and all requests queue. This bound on the p99 latency is well
/// below the 5 s after which nodes give up on a request.
const UNLIMITED_P99_MAX_US: u64 = 2_000_000;
/// A node's memory may grow by this much for each accepted hold (measured: 2 KiB for a hold that becomes a sale).
/// Rejected requests must leave nothing in memory.
const BYTES_PER_HOLD_MAX: u64 = 4 << 10;
const IN_FLIGHT_BYTES_MAX: u64 = 64 << 20;
/// The time after the overload within which the cluster must be back to normal.
const RECOVERY_S_MAX: u64 = 5;

/// The load to apply, and the cluster's write limit.
#[derive(Debug, Clone, Copy)]
pub(super) struct Load {
    /// The writes per second that the cluster accepts. If it has no limit, this is only used to calculate the normal
    /// load.
    pub(super) limit_per_s: u64,
    pub(super) limited: bool,
    /// Holds requested per second during the overload.
    pub(super) offered_per_s: u64,
    pub(super) length: Duration,
}

struct PhaseStats {
    name: &'static str,
    began: Instant,
    seconds: f64,
    offered: u64,
    accepted: Histogram<u64>,
    refused: Histogram<u64>,
    failed: u64,
    first_failure: Option<String>,
    resident_bytes_max: u64,
    /// For each second of the schedule: the latencies of accepted requests in µs, and the number of rejected or failed
    /// ones.
    by_second: BTreeMap<u64, (Vec<u64>, u64)>,
}

impl PhaseStats {
    fn new(name: &'static str) -> anyhow::Result<Self> {
        Ok(Self {
            name,
            began: Instant::now(),
            seconds: 0.0,
            offered: 0,
            accepted: histogram()?,
            refused: histogram()?,
            failed: 0,
            first_failure: None,
            resident_bytes_max: 0,
            by_second: BTreeMap::new(),
        })
    }

    /// The entry for the second in which a request was scheduled.
    fn bucket(&mut self, due: Instant) -> &mut (Vec<u64>, u64) {
        self.by_second.entry(due.saturating_duration_since(self.began).as_secs()).or_default()
    }

    fn record_accepted(&mut self, due: Instant) {
        let latency_us = us(due.elapsed());
        self.accepted.saturating_record(latency_us);
        self.bucket(due).0.push(latency_us);
    }

    fn refused(&mut self, due: Instant) {
        self.refused.saturating_record(us(due.elapsed()));
        self.bucket(due).1 += 1;
    }

    fn failed(&mut self, due: Instant, reason: String) {
        self.failed += 1;
        self.first_failure.get_or_insert(reason);
        self.bucket(due).1 += 1;
    }

    /// Counts the seconds in which more than 1% of requests were too slow, or any was rejected or failed. Such seconds
    /// also occur without overload, so the count is reported for every phase for comparison.
    fn bad_seconds(&self, normal_p99_us: u64) -> usize {
        let seconds = self.by_second.values();
        seconds
            .filter(|(accepted, refused)| *refused > 0 || count_slow(accepted, normal_p99_us) > accepted.len() / 100)
            .count()
    }

    fn to_json(&self) -> Value {
        let per_s = |n: u64| (ratio(n, 1) / self.seconds).round();
        json!({
            "phase": self.name,
            "offered_per_s": per_s(self.offered),
            "taken_per_s": per_s(self.accepted.len()),
            "refused_per_s": per_s(self.refused.len()),
            "failed": self.failed,
            "first_failure": self.first_failure,
            "taken": Latency::from_histogram(&self.accepted),
            "refused": Latency::from_histogram(&self.refused),
            "resident_mib_max": self.resident_bytes_max >> 20,
        })
    }
}

/// The buyers that are due and waiting for a connection. Everything runs in one thread.
struct ArrivalQueue {
    due: RefCell<VecDeque<Instant>>,
    arrived: Notify,
    stats: RefCell<PhaseStats>,
    stopping: Cell<bool>,
}

impl ArrivalQueue {
    async fn next(&self) -> Option<Instant> {
        loop {
            if self.stopping.get() {
                return None;
            }
            if let Some(due) = self.due.borrow_mut().pop_front() {
                return Some(due);
            }
            self.arrived.notified().await;
        }
    }

    /// Serves waiting buyers on one connection.
    async fn serve(self: Rc<Self>, mut buyer: Buyer) {
        while let Some(due) = self.next().await {
            let Some(choice) = buyer.choose() else { return };
            match buyer.try_hold(&choice).await {
                Ok(response) if response.status == 201 => {
                    self.stats.borrow_mut().record_accepted(due);
                    buyer.finish(&choice, &response).await;
                }
                // Another buyer has taken the seats. That is a normal response, so it counts as accepted.
                Ok(response) if response.status == 409 => self.stats.borrow_mut().record_accepted(due),
                Ok(response) if matches!(response.status, 429 | 503) => self.stats.borrow_mut().refused(due),
                Ok(response) => {
                    let error_text = format!("{} {}", response.status, String::from_utf8_lossy(&response.body));
                    self.stats.borrow_mut().failed(due, error_text);
                }
                Err(failure) => self.stats.borrow_mut().failed(due, failure.to_string()),
            }
        }
    }

    /// Schedules `per_s` buyers per second for `length`, and returns the measurements.
    async fn run_phase(
        &self,
        target: &Target,
        name: &'static str,
        per_s: u64,
        length: Duration,
    ) -> anyhow::Result<PhaseStats> {
        *self.stats.borrow_mut() = PhaseStats::new(name)?;
        let began = Instant::now();
        let (mut offered, mut sampled) = (0_u64, 0);
        while began.elapsed() < length {
            let goal = u64::try_from(began.elapsed().as_micros() * u128::from(per_s) / 1_000_000)?;
            while offered < goal {
                let due = began + Duration::from_micros(offered * 1_000_000 / per_s);
                offered += 1;
                if self.due.borrow().len() < WAITING_MAX {
                    self.due.borrow_mut().push_back(due);
                    self.arrived.notify_one();
                } else {
                    self.stats.borrow_mut().failed(due, "no connection was free".to_owned());
                }
            }
            if began.elapsed().as_secs() > sampled {
                sampled = began.elapsed().as_secs();
                let largest = target.pids.iter().map(|pid| resident_bytes(*pid)).max().unwrap_or(0);
                let mut stats = self.stats.borrow_mut();
                stats.resident_bytes_max = stats.resident_bytes_max.max(largest);
            }
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        let mut stats = self.stats.replace(PhaseStats::new("between")?);
        (stats.offered, stats.seconds) = (offered, began.elapsed().as_secs_f64());
        Ok(stats)
    }
}

/// Runs the phases, and fails unless the cluster stays within all bounds.
pub(super) async fn run(target: &Target, load: Load, output: Output) -> anyhow::Result<()> {
    // `prepare` assumes a far higher hold rate than the cluster accepts here, so an eighth of the run's length gives
    // enough showtimes.
    let workload = Workload::prepare(target, (load.length + WARMUP + 2 * NORMAL_PHASE_LENGTH) / 8).await?;
    let queue = Rc::new(ArrivalQueue {
        due: RefCell::default(),
        arrived: Notify::new(),
        stats: RefCell::new(PhaseStats::new("before")?),
        stopping: Cell::new(false),
    });
    let local = tokio::task::LocalSet::new();
    let connections = if load.limited { CONNECTIONS } else { CONNECTIONS_WITHOUT_LIMIT };
    for i in 0..connections {
        let buyer = Buyer::new(Rc::clone(&workload), i, i % target.nodes.len());
        local.spawn_local(Rc::clone(&queue).serve(buyer));
    }
    let normal = load.limit_per_s * NORMAL_LOAD_PERCENT / 100 / 2;
    let phases = local
        .run_until(async {
            queue.run_phase(target, "warm-up", normal, WARMUP).await?;
            let before = queue.run_phase(target, "usual", normal, NORMAL_PHASE_LENGTH).await?;
            output.print_line(format!("{} holds/s for {} s", load.offered_per_s, load.length.as_secs()));
            let over = queue.run_phase(target, "overload", load.offered_per_s, load.length).await?;
            let after = queue.run_phase(target, "after", normal, NORMAL_PHASE_LENGTH).await?;
            anyhow::Ok([before, over, after])
        })
        .await?;
    queue.stopping.set(true);
    queue.arrived.notify_waiters();
    local.await;
    let checked = workload.check().await?;
    let (retries, lost_holds) = workload.error_counts();
    let [normal, over, after] = &phases;
    let p99 = |stats: &PhaseStats| stats.accepted.value_at_quantile(0.99);
    let slowdown = ratio(p99(over), p99(normal));
    let recovered_after_s = recovery_second(after, p99(normal));
    let grown = over.resident_bytes_max.saturating_sub(normal.resident_bytes_max);
    let growth_max = over.accepted.len() * BYTES_PER_HOLD_MAX + IN_FLIGHT_BYTES_MAX;
    let value = json!({
        "limit_per_s": load.limit_per_s,
        "phases": phases.iter().map(PhaseStats::to_json).collect::<Vec<_>>(),
        "bad_seconds": phases.iter().map(|stats| stats.bad_seconds(p99(normal))).collect::<Vec<_>>(),
        "p99_times_usual": (slowdown * 100.0).round() / 100.0,
        "recovered_after_s": recovered_after_s,
        "grown_mib": grown >> 20,
        "may_grow_mib": growth_max >> 20,
        "ends_of_holds_repeated": retries,
        "holds_lost": lost_holds,
        "sound": checked.is_sound(),
        "checked": checked,
    });
    output.result(&value, || format_results(&phases, &value));
    let fast = if load.limited { slowdown <= SLOWDOWN_MAX } else { p99(over) <= UNLIMITED_P99_MAX_US };
    let good = fast
        && recovered_after_s.is_some_and(|s| s <= RECOVERY_S_MAX)
        && over.failed + lost_holds == 0
        && grown <= growth_max
        && checked.is_sound();
    if good {
        Ok(())
    } else {
        Err(NegativeResult("the cluster did not keep its promises under overload".to_owned()).into())
    }
}

/// Counts the latencies that exceed `SLOWDOWN_MAX` times the normal p99.
fn count_slow(latencies_us: &[u64], normal_p99_us: u64) -> usize {
    latencies_us.iter().filter(|latency_us| ratio(**latency_us, normal_p99_us) > SLOWDOWN_MAX).count()
}

/// The first second from which no request was rejected or failed, and at most 1% of all remaining requests were too
/// slow.
fn recovery_second(after: &PhaseStats, normal_p99_us: u64) -> Option<u64> {
    let (mut from, mut accepted, mut late) = (None, 0, 0);
    for (second, (latencies_us, refused)) in after.by_second.iter().rev() {
        if *refused > 0 {
            break;
        }
        (accepted, late) = (accepted + latencies_us.len(), late + count_slow(latencies_us, normal_p99_us));
        if late <= accepted / 100 {
            from = Some(*second);
        }
    }
    from
}

fn format_results(phases: &[PhaseStats], value: &Value) -> String {
    let head =
        ["phase", "offered/s", "taken/s", "refused/s", "failed", "p50 ms", "p99 ms", "refused p99 ms", "node MiB"];
    let rows: Vec<Vec<String>> = phases
        .iter()
        .map(|stats| {
            let (v, accepted, refused) =
                (stats.to_json(), Latency::from_histogram(&stats.accepted), Latency::from_histogram(&stats.refused));
            let n = |name: &str| v.get(name).map_or_default(ToString::to_string);
            vec![
                stats.name.to_owned(),
                n("offered_per_s"),
                n("taken_per_s"),
                n("refused_per_s"),
                n("failed"),
                format!("{:.2}", accepted.p50_ms),
                format!("{:.2}", accepted.p99_ms),
                format!("{:.2}", refused.p99_ms),
                n("resident_mib_max"),
            ]
        })
        .collect();
    let summary = [
        "p99_times_usual",
        "recovered_after_s",
        "bad_seconds",
        "grown_mib",
        "may_grow_mib",
        "ends_of_holds_repeated",
        "holds_lost",
        "sound",
    ];
    let summary = summary.map(|name| format!("{name} {}", value.get(name).cloned().unwrap_or_default()));
    format!("{}\n{}", table(&head, &rows), summary.join("; "))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a phase from the numbers of fast, slow and rejected requests in each second.
    fn phase_stats(seconds: &[(usize, usize, u64)]) -> PhaseStats {
        let mut stats = PhaseStats::new("after").unwrap();
        for (second, (fast, slow, refused)) in (0..).zip(seconds) {
            let latencies_us = [vec![1_000; *fast], vec![9_000; *slow]].concat();
            stats.by_second.insert(second, (latencies_us, *refused));
        }
        stats
    }

    #[test]
    fn recovery_begins_after_the_last_rejection_and_the_slow_seconds() {
        assert_eq!(recovery_second(&phase_stats(&[(800, 0, 0); 20]), 1_000), Some(0));
        assert_eq!(
            recovery_second(&phase_stats(&[(0, 800, 9), (400, 400, 1), (800, 0, 0), (800, 0, 0)]), 1_000),
            Some(2)
        );
        let slow_for_nine = [[(0, 800, 0); 9].as_slice(), &[(800, 0, 0); 11]].concat();
        assert_eq!(recovery_second(&phase_stats(&slow_for_nine), 1_000), Some(9));
        // A pause of a few milliseconds, which also happens without overload.
        let paused_once = [[(800, 0, 0); 15].as_slice(), &[(772, 28, 0)], &[(800, 0, 0); 4]].concat();
        assert_eq!(recovery_second(&phase_stats(&paused_once), 1_000), Some(0));
        assert_eq!(recovery_second(&phase_stats(&[(800, 0, 0), (790, 10, 0)]), 1_000), Some(0));
        assert_eq!(recovery_second(&phase_stats(&[(800, 0, 0), (0, 800, 0)]), 1_000), None);
    }
}
