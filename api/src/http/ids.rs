//! Mints the ids of new records.

use std::sync::atomic::{AtomicU64, Ordering};

use crate::app::random_u128;

/// The bits of an id that hold its sequence number within a millisecond on one node. 64 random bits follow.
const SEQUENCE_BITS: u32 = 16;

/// Holds the timestamp of the last minted id, with its sequence number within that millisecond in the low bits.
#[derive(Default)]
pub(crate) struct IdMinter(AtomicU64);

impl IdMinter {
    /// A node's ids ascend even within a millisecond, so lists keep the order of creation. They follow
    /// cluster time when it is set back, because orders are found by the date in their ids.
    pub(crate) fn mint<Id>(&self, now_ms: u64, make_id: fn(u64, u128) -> Id) -> Id {
        let next = |last: u64| {
            let was_set_back = last >> SEQUENCE_BITS > now_ms + raft::TIME_ERROR_MAX_MS;
            if was_set_back { now_ms << SEQUENCE_BITS } else { (now_ms << SEQUENCE_BITS).max(last + 1) }
        };
        let last = self.0.update(Ordering::Relaxed, Ordering::Relaxed, next);
        let minted = next(last);
        let sequence = u128::from(minted & ((1 << SEQUENCE_BITS) - 1));
        make_id(minted >> SEQUENCE_BITS, (sequence << 64) | (random_u128() >> 64))
    }
}
