//! Seeded random numbers. The seed is printed, and can be set with `USHER_SEED`.

use std::sync::atomic::{AtomicU64, Ordering};

use seeded::Rng;

static SEED: AtomicU64 = AtomicU64::new(0);

/// Sets the process's seed. Call this before creating any generator.
pub fn set_seed(seed: u64) {
    SEED.store(seed, Ordering::SeqCst);
}

/// The process's seed: the one that was set, else `USHER_SEED`, else one taken from the clock.
pub fn seed() -> u64 {
    if SEED.load(Ordering::SeqCst) == 0 {
        let given = std::env::var("USHER_SEED").ok().and_then(|s| s.parse().ok());
        let seed = given.unwrap_or_else(|| {
            u64::try_from(rustix::time::clock_gettime(rustix::time::ClockId::Monotonic).tv_nsec).unwrap_or(0) | 1
        });
        if SEED.compare_exchange(0, seed, Ordering::SeqCst, Ordering::SeqCst).is_ok() {
            eprintln!("USHER_SEED={seed}");
        }
    }
    SEED.load(Ordering::SeqCst)
}

/// A generator from the process's seed. Each `salt` gives a different sequence.
pub fn rng(salt: u64) -> Rng {
    Rng(seed() ^ salt.wrapping_mul(0x9E37_79B9_7F4A_7C15))
}
