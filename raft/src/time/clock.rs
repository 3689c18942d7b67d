//! The `Clock` trait, and the cluster time with which the leader stamps log entries.
//!
//! A stamp is the last stamp plus the time that has passed since then on the monotonic boot clock. It is slewed towards
//! the wall clocks of a majority by at most 500 ppm, so that a jump of a wall clock cannot expire or prolong a hold.
//! Larger errors are corrected by a command (see `timekeeper`), which changes the offset between the stamps and cluster
//! time. The stamps themselves never go back, and jump forward only after the whole cluster was down.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use booking::limits::{DATE_MISMATCH_MS, LEAP_MS};

use crate::runtime::sync::lock;

/// A source of time that tests can replace.
pub trait Clock: Send + Sync + 'static {
    /// Wall time in ms since 1970; may jump.
    fn wall_ms(&self) -> u64;
    /// Monotonic time in ms since an arbitrary point. Never jumps, and keeps running while the machine is suspended.
    fn boot_ms(&self) -> u64;
}

/// The machine's clocks.
#[derive(Debug, Clone, Copy, Default)]
pub struct SystemClock;

impl Clock for SystemClock {
    /// Goes through the C library instead of a direct system call, so that tests can change it with libfaketime.
    #[expect(clippy::disallowed_methods, reason = "the one place that may call it")]
    fn wall_ms(&self) -> u64 {
        let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
        u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
    }
    fn boot_ms(&self) -> u64 {
        u64::try_from(platform::boot_time().as_millis()).unwrap_or(0)
    }
}

/// A clock that tests advance manually.
#[derive(Debug)]
pub struct ManualClock {
    wall_ms: AtomicU64,
    boot_ms: AtomicU64,
}

impl ManualClock {
    /// Creates a clock that is stopped at `wall_ms`.
    pub fn new(wall_ms: u64) -> Self {
        Self { wall_ms: AtomicU64::new(wall_ms), boot_ms: AtomicU64::new(1_000) }
    }
    /// Advances both the wall clock and the boot clock.
    pub fn advance(&self, ms: u64) {
        self.wall_ms.fetch_add(ms, Ordering::SeqCst);
        self.boot_ms.fetch_add(ms, Ordering::SeqCst);
    }
    /// Sets the wall clock and leaves the boot clock unchanged.
    pub fn set_wall_ms(&self, wall_ms: u64) {
        self.wall_ms.store(wall_ms, Ordering::SeqCst);
    }
}

impl Clock for ManualClock {
    fn wall_ms(&self) -> u64 {
        self.wall_ms.load(Ordering::SeqCst)
    }
    fn boot_ms(&self) -> u64 {
        self.boot_ms.load(Ordering::SeqCst)
    }
}

/// The clock readings that a node includes in its frames to peers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, serde::Serialize, serde::Deserialize)]
pub struct ClockReading {
    pub wall_ms: u64,
    /// The sender's estimate of the current stamp; 0 if the sender has had no cluster time since it started.
    pub cluster_ms: u64,
}

/// A sample of a peer's clock that is older than this is not used for stamps.
const SAMPLE_AGE_MAX_MS: u64 = 60_000;
/// A sample that is older than this does not count as a vote for setting the time.
const VOTE_AGE_MAX_MS: u64 = 3_000;
/// Slewing corrects cluster time by at most the elapsed time divided by this, which is 500 ppm.
const SLEW_DIVISOR: u64 = 2_000;

/// The most elapsed time that can be saved up for slewing, which limits a single correction to 30 ms.
const CREDIT_MAX_US: u64 = 60_000_000;

/// How far a wall clock is ahead of cluster time.
pub const fn clock_offset_ms(wall_ms: u64, cluster_ms: u64) -> i64 {
    wall_ms.wrapping_sub(cluster_ms).cast_signed()
}

/// This node's estimate of cluster time.
pub struct ClusterTime {
    clock: Arc<dyn Clock>,
    /// Cluster time minus the stamp. The replica keeps it up to date.
    offset_ms: Arc<AtomicI64>,
    inner: Mutex<TimeEstimate>,
}

struct TimeEstimate {
    /// The stamp in µs at `at_boot_ms`.
    time_us: u64,
    at_boot_ms: u64,
    /// Whether the estimate comes from a leader that was active during this process's lifetime.
    synchronised: bool,
    last_stamp_ms: u64,
    /// Elapsed time that has not been used for slewing yet.
    credit_us: u64,
    samples: BTreeMap<u64, Sample>,
}

#[derive(Clone, Copy)]
struct Sample {
    reading: ClockReading,
    at_boot_ms: u64,
}

impl TimeEstimate {
    fn advance(&mut self, boot_ms: u64) {
        let elapsed_us = boot_ms.saturating_sub(self.at_boot_ms) * 1_000;
        self.time_us += elapsed_us;
        self.at_boot_ms = self.at_boot_ms.max(boot_ms);
        self.credit_us = (self.credit_us + elapsed_us).min(CREDIT_MAX_US);
    }

    /// Moves the estimate towards a wall time, as far as the slew rate allows.
    fn slew(&mut self, wall_us: u64) {
        let step_max_us = self.credit_us / SLEW_DIVISOR;
        self.credit_us %= SLEW_DIVISOR;
        self.time_us = wall_us.clamp(self.time_us.saturating_sub(step_max_us), self.time_us + step_max_us);
    }

    /// The voters' wall clocks that were read within `age_max_ms`, as they stand now, by node id.
    fn wall_clocks(&self, voters: &[u64], me: u64, now: (u64, u64), age_max_ms: u64) -> Vec<(u64, u64)> {
        let (wall_ms, boot_ms) = now;
        let read = |voter: &u64| {
            if *voter == me {
                return Some((me, wall_ms));
            }
            let sample = self.samples.get(voter)?;
            let age_ms = boot_ms.saturating_sub(sample.at_boot_ms);
            (age_ms <= age_max_ms).then_some((*voter, sample.reading.wall_ms + age_ms))
        };
        voters.iter().filter_map(read).collect()
    }

    /// The stamp to continue from after the whole cluster was down, when only the wall clocks can tell for how long.
    /// `sorted_ms` has their times. Starting too early is safe, because the timekeeper catches up.
    fn after_cold_start_ms(&self, sorted_ms: &[u64]) -> u64 {
        let last_ms = self.last_stamp_ms;
        if last_ms == 0 {
            return sorted_ms.get(sorted_ms.len().saturating_sub(1) / 2).copied().unwrap_or(0);
        }
        // A clock that is days before the last entry has lost its battery, and has no say.
        let earliest_ms = sorted_ms.iter().copied().find(|wall_ms| wall_ms + LEAP_MS >= last_ms);
        earliest_ms.filter(|wall_ms| *wall_ms <= last_ms + LEAP_MS).unwrap_or(last_ms)
    }
}

impl ClusterTime {
    pub fn new(clock: Arc<dyn Clock>, offset_ms: Arc<AtomicI64>) -> Self {
        let at_boot_ms = clock.boot_ms();
        let inner = TimeEstimate {
            time_us: 0,
            at_boot_ms,
            synchronised: false,
            last_stamp_ms: 0,
            credit_us: 0,
            samples: BTreeMap::new(),
        };
        Self { clock, offset_ms, inner: Mutex::new(inner) }
    }

    fn offset_ms(&self) -> i64 {
        self.offset_ms.load(Ordering::Acquire)
    }

    pub(crate) fn boot_ms(&self) -> u64 {
        self.clock.boot_ms()
    }

    /// The clock readings to send to peers.
    pub(crate) fn reading(&self) -> ClockReading {
        let mut estimate = lock(&self.inner);
        estimate.advance(self.clock.boot_ms());
        let cluster_ms = if estimate.synchronised { estimate.time_us / 1_000 } else { 0 };
        ClockReading { wall_ms: self.clock.wall_ms(), cluster_ms }
    }

    /// Replaces this node's estimate with the leader's, unless the leader has none yet.
    pub fn adopt_leader_time(&self, reading: ClockReading) {
        if reading.cluster_ms == 0 {
            return;
        }
        let mut estimate = lock(&self.inner);
        estimate.advance(self.clock.boot_ms());
        estimate.time_us = reading.cluster_ms * 1_000;
        estimate.synchronised = true;
    }

    /// Records the clock readings in a peer's response to this leader.
    pub fn record_peer_time(&self, peer: u64, reading: ClockReading) {
        let at_boot_ms = self.clock.boot_ms();
        lock(&self.inner).samples.insert(peer, Sample { reading, at_boot_ms });
    }

    /// Records the stamp of an applied entry, which is a lower bound for cluster time.
    pub fn record_applied(&self, stamp_ms: u64) {
        let mut estimate = lock(&self.inner);
        estimate.last_stamp_ms = estimate.last_stamp_ms.max(stamp_ms);
        if stamp_ms * 1_000 > estimate.time_us {
            estimate.advance(self.clock.boot_ms());
            estimate.time_us = estimate.time_us.max(stamp_ms * 1_000);
        }
    }

    /// The stamp for an entry that this leader proposes now, or `None` until the leader has heard from enough voters to
    /// know the time. Must only be called once all entries of earlier terms are applied.
    pub fn stamp(&self, voters: &[u64], me: u64) -> Option<u64> {
        let (wall_ms, boot_ms) = (self.clock.wall_ms(), self.clock.boot_ms());
        let mut estimate = lock(&self.inner);
        estimate.advance(boot_ms);
        let clocks = estimate.wall_clocks(voters, me, (wall_ms, boot_ms), SAMPLE_AGE_MAX_MS);
        let to_stamp = |(_, wall_ms): (u64, u64)| wall_ms.saturating_add_signed(self.offset_ms().saturating_neg());
        let mut sorted_ms: Vec<u64> = clocks.into_iter().map(to_stamp).collect();
        sorted_ms.sort_unstable();
        // A majority's clocks are at or after the first of these times, and at or before the second.
        let majority = voters.len() / 2 + 1;
        let bounds = sorted_ms.iter().nth_back(majority - 1).zip(sorted_ms.get(majority - 1));
        if estimate.synchronised {
            if let Some((low_ms, high_ms)) = bounds {
                let target_us = estimate.time_us.max(low_ms * 1_000).min(high_ms * 1_000);
                estimate.slew(target_us);
            }
        } else {
            bounds?;
            // If no node in the majority has heard from a leader since it started, the whole cluster was down.
            let peers_ms = estimate.samples.values().map(|s| s.reading.cluster_ms).max().filter(|ms| *ms > 0);
            let known_ms = peers_ms.unwrap_or_else(|| estimate.after_cold_start_ms(&sorted_ms));
            estimate.time_us = estimate.time_us.max(known_ms * 1_000);
            estimate.synchronised = true;
        }
        estimate.last_stamp_ms = estimate.last_stamp_ms.max(estimate.time_us / 1_000);
        Some(estimate.last_stamp_ms)
    }

    /// Whether every known clock denies the date of an entry with this stamp. One clock is enough to confirm it, but it
    /// takes a majority to deny it: `None` until this leader has heard one or the other.
    pub fn is_date_mismatch(&self, stamp_ms: u64, voters: &[u64], me: u64) -> Option<bool> {
        let at_ms = stamp_ms.saturating_add_signed(self.offset_ms());
        let confirms = |wall_ms: u64| wall_ms.abs_diff(at_ms) <= DATE_MISMATCH_MS;
        let wall_ms = self.clock.wall_ms();
        if confirms(wall_ms) {
            return Some(false);
        }
        let clocks = lock(&self.inner).wall_clocks(voters, me, (wall_ms, self.clock.boot_ms()), SAMPLE_AGE_MAX_MS);
        if clocks.iter().any(|(_, wall_ms)| confirms(*wall_ms)) {
            return Some(false);
        }
        (clocks.len() > voters.len() / 2).then_some(true)
    }

    /// The estimated cluster time. Use it only to schedule work: the booking rules use the stamps in the log.
    pub(crate) fn now_ms(&self) -> u64 {
        self.estimated_stamp_ms().saturating_add_signed(self.offset_ms())
    }

    /// How far each voter's wall clock is ahead of cluster time, by node id, or `None` until this node knows the
    /// cluster time. Only the leader hears the other voters.
    pub(crate) fn clock_offsets(&self, voters: &[u64], me: u64) -> Option<Vec<(u64, i64)>> {
        let (now_ms, now) = (self.now_ms(), (self.clock.wall_ms(), self.clock.boot_ms()));
        let estimate = lock(&self.inner);
        let clocks = estimate.wall_clocks(voters, me, now, VOTE_AGE_MAX_MS).into_iter();
        estimate.synchronised.then(|| clocks.map(|(id, wall_ms)| (id, clock_offset_ms(wall_ms, now_ms))).collect())
    }

    /// The stamp that an entry would get now.
    pub(crate) fn estimated_stamp_ms(&self) -> u64 {
        let mut estimate = lock(&self.inner);
        estimate.advance(self.clock.boot_ms());
        (estimate.time_us / 1_000).max(estimate.last_stamp_ms)
    }

    /// Discards the samples of peers' clocks. Called when this node becomes leader, so that it collects fresh ones.
    pub(crate) fn clear_samples(&self) {
        lock(&self.inner).samples.clear();
    }
}
