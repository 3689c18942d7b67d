//! The source of randomness: the operating system, or a seeded generator in simulation. The seed belongs to the thread
//! instead of a node, because openraft does not say which node needs a random number.

use std::cell::RefCell;
use std::io;

use rand::rngs::{StdRng, ThreadRng};
use rand::{Rng, SeedableRng, TryRng};

thread_local! {
    static SEEDED: RefCell<Option<StdRng>> = const { RefCell::new(None) };
}

/// Makes all nodes on this thread use a seeded generator. For simulation only, because ids and nonces become
/// predictable.
pub fn seed_thread(seed: u64) {
    SEEDED.set(Some(StdRng::seed_from_u64(seed)));
}

/// Calls `generate` with this thread's seeded generator, if there is one.
fn with_seeded_rng<T>(generate: impl FnOnce(&mut StdRng) -> T) -> Option<T> {
    SEEDED.with_borrow_mut(|seeded| seeded.as_mut().map(generate))
}

/// Fills `bytes` with cryptographically secure random bytes.
pub(crate) fn fill(bytes: &mut [u8]) -> io::Result<()> {
    if with_seeded_rng(|rng| rng.fill_bytes(bytes)).is_some() {
        return Ok(());
    }
    getrandom::fill(bytes).map_err(|error| io::Error::other(format!("the system provides no random numbers: {error}")))
}

/// Random numbers for openraft's election timeouts.
#[derive(Default)]
pub struct Random(ThreadRng);

impl TryRng for Random {
    type Error = !;
    fn try_next_u32(&mut self) -> Result<u32, !> {
        Ok(with_seeded_rng(StdRng::next_u32).unwrap_or_else(|| self.0.next_u32()))
    }
    fn try_next_u64(&mut self) -> Result<u64, !> {
        Ok(with_seeded_rng(StdRng::next_u64).unwrap_or_else(|| self.0.next_u64()))
    }
    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), !> {
        if with_seeded_rng(|rng| rng.fill_bytes(bytes)).is_none() {
            self.0.fill_bytes(bytes);
        }
        Ok(())
    }
}
