//! Chooses the seeds of a test, and prints the seed of a failed run, so that the run can be repeated.

use std::collections::BTreeSet;

use super::env_number;

/// The first `count` seeds and those that have found a fault, unless the environment asks for others.
pub(super) fn seeds(count: u64, known: &[u64]) -> BTreeSet<u64> {
    match env_number("BOOKING_SEED") {
        Some(seed) => BTreeSet::from([seed]),
        None => (1..=env_number("BOOKING_SEEDS").unwrap_or(count)).chain(known.iter().copied()).collect(),
    }
}

/// Prints the seed when dropped during a panic.
pub(super) struct SeedGuard(pub(super) u64);

impl Drop for SeedGuard {
    #[expect(clippy::print_stderr, reason = "says how to replay a failure")]
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("replay with BOOKING_SEED={}", self.0);
        }
    }
}
