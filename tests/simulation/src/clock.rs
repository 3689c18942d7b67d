//! A machine's clocks on simulated time. Both drift, the wall clock can jump, and the boot clock restarts after a power
//! cut.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};

use raft::Clock;
use tokio::time::Instant;

/// The wall time at the start of a run, in ms since 1970.
pub(crate) const START_WALL_MS: i64 = 1_800_000_000_000;
const PPM: u64 = 1_000_000;

/// One machine's wall clock and boot clock.
pub(crate) struct SimClock {
    began: Instant,
    /// The clock's speed in parts per million of true time.
    rate_ppm: u64,
    /// How far the wall clock is ahead, in ms.
    ahead_ms: AtomicI64,
    booted_ms: AtomicU64,
}

impl SimClock {
    /// Creates a clock that runs fast by `fast_ppm`, or slow if that is negative.
    pub(crate) fn new(fast_ppm: i64, ahead_ms: i64) -> Self {
        let rate_ppm = PPM.saturating_add_signed(fast_ppm);
        let (ahead_ms, booted_ms) = (AtomicI64::new(ahead_ms), AtomicU64::new(0));
        Self { began: Instant::now(), rate_ppm, ahead_ms, booted_ms }
    }

    fn elapsed_ms(&self) -> u64 {
        let true_us = u64::try_from(self.began.elapsed().as_micros()).unwrap_or(u64::MAX);
        true_us / 1_000 * self.rate_ppm / PPM
    }

    /// Converts a duration on this clock to true time, in ms.
    pub(crate) fn true_duration_ms(&self, ms: u64) -> u64 {
        ms * PPM / self.rate_ppm
    }

    /// Sets how far the wall clock is ahead of true time. A negative value puts it behind.
    pub(crate) fn jump(&self, ahead_ms: i64) {
        self.ahead_ms.store(ahead_ms, Ordering::Relaxed);
    }

    /// Resets the boot clock, as after a power cut.
    pub(crate) fn reboot(&self) {
        self.booted_ms.store(self.elapsed_ms(), Ordering::Relaxed);
    }

    pub(crate) fn for_new_process(self: &Arc<Self>) -> ProcessClock {
        ProcessClock { machine: Arc::clone(self), booted_ms: self.booted_ms.load(Ordering::Relaxed) }
    }
}

/// The clocks as one process sees them. Its tasks can run once more after a power cut, and must not see the boot clock
/// go back.
pub(crate) struct ProcessClock {
    machine: Arc<SimClock>,
    booted_ms: u64,
}

impl Clock for ProcessClock {
    fn wall_ms(&self) -> u64 {
        let true_ms = u64::try_from(START_WALL_MS + self.machine.ahead_ms.load(Ordering::Relaxed)).unwrap_or(0);
        true_ms + self.machine.elapsed_ms()
    }

    fn boot_ms(&self) -> u64 {
        1_000 + self.machine.elapsed_ms() - self.booted_ms
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_a_later_process_sees_the_boot_clock_restart() {
        let machine = Arc::new(SimClock::new(0, 0));
        let earlier = machine.for_new_process();
        tokio::time::advance(Duration::from_secs(5)).await;
        machine.reboot();
        assert_eq!([earlier.boot_ms(), machine.for_new_process().boot_ms()], [6_000, 1_000]);
    }
}
