//! Idempotency records: a repeated request gets the stored reply and takes effect only once. `api` hashes the keys and
//! fingerprints.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::Idempotency;
use crate::command::rejection::Rejection;
use crate::command::reply::Reply;
use crate::limits;
use crate::store::chunks::ChunkMap;
use crate::store::record::{Record, RecordKey};
use crate::store::table::{HashedTable, Index, Journal, owner};

const BACKLOG_MIN: usize = 16 * limits::PURGED_PER_PROPOSAL_MAX;
const OVERDUE_MS: u64 = 3_600_000;

/// The stored reply to a request with an idempotency key.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct IdempotencyRecord {
    /// The fingerprint of the original request. A retry with a different one is rejected.
    pub fingerprint: u128,
    /// When the record expires, as a stamp: see [`crate::State::stamp_at`].
    pub until_ms: u64,
    /// Whether the record is kept for a day. Such records have their own size limit, so that a busy day's orders cannot
    /// evict the records of holds.
    pub long_lived: bool,
    /// The log index at which the original request was applied.
    pub index: u64,
    pub reply: Result<Reply, Rejection>,
}

/// All idempotency records: at most [`limits::IDEMPOTENCY_MAX`] short-lived ones, and as many long-lived ones.
#[derive(Debug, Clone, Default)]
pub(crate) struct IdempotencyRecords {
    all: HashedTable<IdempotencyRecord, IdempotencyIndex>,
}

owner!(IdempotencyRecords { all: IdempotencyRecord });

/// Idempotency keys, sorted by expiry time in ms.
type ByExpiry = ChunkMap<(u64, u128), ()>;

/// The eviction order, separately for short-lived and long-lived records.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct IdempotencyIndex {
    short_lived: ByExpiry,
    long_lived: ByExpiry,
}

impl Index<IdempotencyRecord> for IdempotencyIndex {
    type Entry = (bool, u64, u128);

    fn entry(key: u128, record: &Arc<IdempotencyRecord>) -> Self::Entry {
        (record.long_lived, record.until_ms, key)
    }

    fn set(&mut self, &(long_lived, until_ms, key): &Self::Entry, is_present: bool) {
        let by_expiry = if long_lived { &mut self.long_lived } else { &mut self.short_lived };
        by_expiry.set((until_ms, key), (), is_present);
    }
}

impl IdempotencyRecords {
    /// The unexpired record for this key, if any. Returns a rejection if the key was used for a different request.
    pub(crate) fn lookup(
        &self,
        idempotency: Idempotency,
        now_ms: u64,
    ) -> Option<Result<&Arc<IdempotencyRecord>, Rejection>> {
        let record = self.all.get(&idempotency.key).filter(|a| a.until_ms > now_ms)?;
        Some(if record.fingerprint == idempotency.fingerprint {
            Ok(record)
        } else {
            Err(Rejection::IdempotencyKeyReused)
        })
    }

    pub(crate) fn record(&mut self, journal: &mut Journal, key: u128, record: IdempotencyRecord) {
        self.all.insert(journal, key, Arc::new(record));
    }

    /// Keeps a record at least until `until_ms`.
    pub(crate) fn extend_until(&mut self, journal: &mut Journal, key: u128, until_ms: u64) {
        if self.all.get(&key).is_some_and(|record| record.until_ms < until_ms) {
            self.all.update(journal, key, |record| record.until_ms = until_ms);
        }
    }

    pub(crate) fn set_reply(&mut self, journal: &mut Journal, key: u128, reply: Reply) {
        self.all.update(journal, key, |record| record.reply = Ok(reply));
    }

    /// Evicts records that have expired or exceed the size limit, earliest expiry first, a bounded number per call.
    pub(crate) fn evict(&mut self, journal: &mut Journal, now_ms: u64) {
        for long_lived in [false, true] {
            for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
                let by_expiry = if long_lived { &self.all.index().long_lived } else { &self.all.index().short_lived };
                let Some((until_ms, key)) = by_expiry.first().map(|(key, ())| *key) else { break };
                if until_ms > now_ms && by_expiry.len() <= limits::IDEMPOTENCY_MAX {
                    break;
                }
                self.all.remove(journal, key);
            }
        }
    }
}

impl crate::State {
    /// Visits the same records as [`Self::records`], but visits the idempotency records last and in order of expiry.
    /// That order roughly matches the memory layout of the records and of the holds and orders in their replies, so it
    /// causes fewer cache misses than key order.
    pub fn records_by_age(&self, each: &mut dyn FnMut(RecordKey, Record)) {
        let mut without_idempotency = self.clone();
        without_idempotency.idempotency_records = IdempotencyRecords::default();
        without_idempotency.records(each);
        let IdempotencyIndex { short_lived, long_lived } = self.idempotency_records.all.index();
        for (&(_, key), ()) in short_lived.iter().chain(long_lived.iter()) {
            if let Some(record) = self.idempotency_records.all.get(&key) {
                each(RecordKey::IdempotencyRecord(key), Record::IdempotencyRecord(record.clone()));
            }
        }
    }

    /// Whether a request with this idempotency key would be answered from a record.
    pub fn has_idempotency_record(&self, idempotency: Idempotency) -> bool {
        self.idempotency_records.lookup(idempotency, self.stamp_at(self.now_ms())).is_some()
    }

    /// Whether a rush or a long stop has left expired records behind. Each proposal removes only a few, so it takes
    /// extra ticks.
    pub fn has_purge_backlog(&self) -> bool {
        let IdempotencyIndex { short_lived, long_lived } = self.idempotency_records.all.index();
        let stamp_ms = self.stamp_at(self.now_ms());
        let has_expired = |all: &ByExpiry, nth, for_ms: u64| {
            all.iter().nth(nth).is_some_and(|((until_ms, _), ())| until_ms.saturating_add(for_ms) <= stamp_ms)
        };
        [short_lived, long_lived].iter().any(|all| has_expired(all, BACKLOG_MIN, 0) || has_expired(all, 0, OVERDUE_MS))
    }

    pub fn idempotency_records_len(&self) -> usize {
        self.idempotency_records.all.len()
    }
}
