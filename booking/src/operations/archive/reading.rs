//! Reads archived orders for the queries of the state.
//!
//! Invariant: `apply` reads nothing. A rule sees only memory, and a command that needed an archived order is rejected
//! with the keys that it missed, so that its proposer can recall them and propose it again.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::{Range, RangeInclusive};
use std::sync::{Arc, OnceLock};

use elsa::sync::{FrozenMap, FrozenVec};
use itertools::Either;

use super::ArchiveSegment;
use super::keys::{ArchiveKey, ArchivedOrder};
use crate::command::rejection::Rejection;
use crate::finance::books::ledger::PostingId;
use crate::ids::{OrderId, OrganizationId, time_of};
use crate::limits::{self, DAY_MS};
use crate::selling::orders::{BookingReference, Order};
use crate::state::State;

/// Blocks and lookups, which take about 15 MB.
const CACHED_READS_MAX: usize = 1_000;

/// Where a few archived orders are stored together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BlockAddress {
    pub segment: u64,
    pub offset: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a file of the archive cannot be read")]
pub struct Unreadable;

/// The files of the archive and their index.
pub trait ArchiveStore: Send + Sync {
    /// Adds at least those blocks of the state's segments that have orders with this key. If it fails, it
    /// has added those that it could find.
    fn locate(&self, state: &State, key: ArchiveKey, blocks: &mut BTreeSet<BlockAddress>) -> Result<(), Unreadable>;
    /// The offsets of all blocks of a segment.
    fn blocks(&self, segment: &ArchiveSegment) -> Result<BTreeSet<u32>, Unreadable>;
    fn read(&self, segment: &ArchiveSegment, offset: u32) -> Result<Vec<ArchivedOrder>, Unreadable>;
    /// A query has left out orders that it could not read, so its result must not be used.
    fn report_incomplete_query(&self);
}

/// Owns what queries have read, so that they can return references as they do into memory.
#[derive(Default)]
struct Cache {
    by_key: FrozenMap<ArchiveKey, Vec<Arc<ArchivedOrder>>>,
    blocks: FrozenMap<BlockAddress, Vec<Arc<ArchivedOrder>>>,
    orders: FrozenMap<OrderId, Arc<ArchivedOrder>>,
    postings: FrozenMap<PostingId, Arc<ArchivedOrder>>,
}

/// The part of a state that is not replicated. A clone starts with an empty cache.
#[derive(Default)]
pub(crate) struct ArchiveReader {
    store: Option<Arc<dyn ArchiveStore>>,
    cache: OnceLock<Box<Cache>>,
    /// The order at which [`State::visit_archived`] is.
    visited: Option<ArchivedOrder>,
    /// Present during `apply`.
    missed: Option<FrozenVec<Box<ArchiveKey>>>,
}

impl Clone for ArchiveReader {
    fn clone(&self) -> Self {
        Self {
            store: self.store.clone(),
            cache: OnceLock::new(),
            visited: None,
            missed: self.missed.as_ref().map(|_| FrozenVec::new()),
        }
    }
}

impl fmt::Debug for ArchiveReader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ArchiveReader").finish_non_exhaustive()
    }
}

impl ArchiveReader {
    pub(crate) fn set_applying(&mut self, is_applying: bool) {
        self.missed = is_applying.then(FrozenVec::new);
    }

    /// The rejection for a command that has missed archived orders.
    pub(crate) fn rejection(&self) -> Option<Rejection> {
        let keys: BTreeSet<ArchiveKey> = self.missed.as_ref()?.iter().copied().collect();
        (!keys.is_empty()).then(|| Rejection::Archived(keys.into_iter().take(limits::RECALLED_KEYS_MAX).collect()))
    }

    pub(super) fn clear(&mut self) {
        self.cache.take();
    }

    fn cache(&self) -> Option<&Cache> {
        self.cache.get().filter(|_| self.missed.is_none()).map(Box::as_ref)
    }
}

/// Merges orders from memory with archived ones. Both are sorted by id, and so is the result.
pub(crate) fn merged<'a>(
    in_memory: impl DoubleEndedIterator<Item = &'a Arc<Order>>,
    archived: &'a [Arc<ArchivedOrder>],
) -> impl DoubleEndedIterator<Item = &'a Arc<Order>> {
    if archived.is_empty() {
        return Either::Left(in_memory);
    }
    let mut all: Vec<_> = in_memory.chain(archived.iter().map(|one| &one.order)).collect();
    all.sort_by_key(|order| order.id);
    Either::Right(all.into_iter())
}

/// The part of a sorted list whose ids are in a range.
pub(crate) fn within<'a>(all: &'a [Arc<ArchivedOrder>], ids: &RangeInclusive<OrderId>) -> &'a [Arc<ArchivedOrder>] {
    let first = all.partition_point(|one| one.order.id < *ids.start());
    all.get(first..all.partition_point(|one| one.order.id <= *ids.end())).unwrap_or_default()
}

impl State {
    /// Without a store, queries see only the orders in memory.
    pub fn set_archive_store(&mut self, store: Option<Arc<dyn ArchiveStore>>) {
        self.archive.reader = ArchiveReader { store, ..ArchiveReader::default() };
    }

    pub fn archive_store(&self) -> Option<Arc<dyn ArchiveStore>> {
        self.archive.reader.store.clone()
    }

    pub fn is_archive_cache_full(&self) -> bool {
        self.archive.reader.cache().is_some_and(|cache| cache.blocks.len() + cache.by_key.len() > CACHED_READS_MAX)
    }

    /// A long scan calls this between its steps, so that it does not end up with the whole archive in memory.
    pub fn trim_archive_cache(&mut self) {
        if self.is_archive_cache_full() {
            self.archive.reader.clear();
        }
    }

    /// The number of an organization's orders, with the archived ones.
    pub fn order_count(&self, organization: OrganizationId) -> u64 {
        let days = self.archive.days.range((organization, 0)..=(organization, u64::MAX));
        let archived: i64 = days.map(|(_, day)| day.orders).sum();
        archived.unsigned_abs() + self.order_ids_after(organization, OrderId(0)).count() as u64
    }

    /// False if the summaries show that the key selects no archived order.
    pub fn may_be_archived(&self, key: ArchiveKey) -> bool {
        let has_any = self.archived_orders_len() > 0 || !self.archive.gaps.is_empty();
        let Some(progress) = self.order_archive().filter(|_| has_any) else { return false };
        let day = |organization, day| self.archive.days.get(&(organization, day));
        match key {
            ArchiveKey::Order(id) => {
                time_of(id.0) <= progress.newest_id_ms && self.has_archived_fingerprint(BookingReference::derive(id, 0))
            }
            ArchiveKey::Reference(reference) => self.has_archived_fingerprint(reference),
            ArchiveKey::Ticket(id) => time_of(id.0) <= progress.newest_id_ms,
            ArchiveKey::Till(id) => self.till(id).is_some_and(|till| till.closing.is_some()),
            ArchiveKey::Showtime(id) => self.archived_showtime(id).is_some_and(|one| *one.given_up != Some(one.orders)),
            ArchiveKey::Customer(id) => self.customer_record(id).is_some_and(|one| !one.archived_visits.is_empty()),
            ArchiveKey::Posting(id) => self.may_be_archived(ArchiveKey::PostingDay(id.organization, id.at_ms / DAY_MS)),
            ArchiveKey::OrderDay(owner, nth) => day(owner, nth).is_some_and(|day| day.orders > 0),
            ArchiveKey::PostingDay(owner, nth) => day(owner, nth).is_some_and(|day| !day.totals.is_empty()),
            ArchiveKey::Buyer(_) | ArchiveKey::Holder(_) | ArchiveKey::TransferCode(..) => true,
        }
    }

    /// Notes that the running command needs the key's orders. Returns whether some may not be in memory.
    fn misses(&self, key: ArchiveKey) -> bool {
        let Some(missed) = &self.archive.reader.missed else { return false };
        let is_missed = self.may_be_archived(key)
            && self.order_archive().is_some_and(|progress| !progress.recalled_keys.contains(&key.own_hash()));
        if is_missed {
            missed.push(Box::new(key));
        }
        is_missed
    }

    /// A rule calls this before it changes anything, unless it would be rejected for want of these orders anyway.
    pub(crate) fn require_in_memory(&self, keys: impl IntoIterator<Item = ArchiveKey>) -> Result<(), Rejection> {
        let missed: Vec<_> = keys.into_iter().filter(|key| !self.is_in_memory(*key) && self.misses(*key)).collect();
        if missed.is_empty() { Ok(()) } else { Err(Rejection::Archived(missed)) }
    }

    /// Whether the key selects a single order, which memory has.
    fn is_in_memory(&self, key: ArchiveKey) -> bool {
        matches!(key, ArchiveKey::Order(id) if self.order_in_memory(id).is_some())
    }

    /// The archived orders that the key selects, sorted by id.
    pub(super) fn try_archived(&self, key: ArchiveKey) -> Result<&[Arc<ArchivedOrder>], Unreadable> {
        let reader = &self.archive.reader;
        if reader.missed.is_some() || !self.may_be_archived(key) {
            return Ok(&[]);
        }
        let (store, cache) = (reader.store.as_ref().ok_or(Unreadable)?, reader.cache.get_or_init(Box::default));
        if let Some(found) = cache.by_key.get(&key) {
            return Ok(found);
        }
        let (mut found, mut addresses) = (Vec::new(), BTreeSet::new());
        let located = store.locate(self, key, &mut addresses);
        for address in addresses {
            let Some(segment) = self.order_segment(address.segment) else { continue };
            let block = if let Some(block) = cache.blocks.get(&address) {
                block
            } else {
                let kept = store.read(segment, address.offset)?.into_iter().filter(|one| segment.has(one));
                cache.blocks.insert(address, kept.map(Arc::new).collect())
            };
            found.extend(block.iter().filter(|one| one.has_key(key)).cloned());
        }
        if located.is_err() && !self.is_all(key, &found) {
            return Err(Unreadable);
        }
        for one in &found {
            cache.orders.insert(one.order.id, one.clone());
            for (id, _) in &one.postings {
                cache.postings.insert(*id, one.clone());
            }
        }
        found.sort_by_key(|one| one.order.id);
        Ok(cache.by_key.insert(key, found))
    }

    /// Whether the summaries show that the key has no further orders. One lost segment then does not hide the others.
    fn is_all(&self, key: ArchiveKey, found: &[Arc<ArchivedOrder>]) -> bool {
        let are_all = |expected: i64| usize::try_from(expected) == Ok(found.len());
        match key {
            ArchiveKey::Order(_)
            | ArchiveKey::Reference(_)
            | ArchiveKey::Ticket(_)
            | ArchiveKey::Posting(_)
            | ArchiveKey::TransferCode(..) => are_all(1),
            ArchiveKey::Showtime(id) => self.archived_showtime(id).is_some_and(|summary| are_all(summary.orders)),
            ArchiveKey::OrderDay(owner, day) => {
                self.archive.days.get(&(owner, day)).is_some_and(|day| are_all(day.orders))
            }
            ArchiveKey::PostingDay(owner, day) => {
                let postings = found.iter().flat_map(|one| one.postings()).filter(|(id, _)| id.at_ms / DAY_MS == day);
                let counts = self.archive.days.get(&(owner, day)).into_iter().flat_map(|day| day.postings.counts());
                counts.map(|(_, count)| count as usize).sum::<usize>() == postings.count()
            }
            ArchiveKey::Customer(id) => {
                let visits: usize = found.iter().map(|one| one.order.showtimes().len().max(1)).sum();
                self.customer_record(id).is_some_and(|customer| customer.archived_visits.len() == visits)
            }
            ArchiveKey::Buyer(_) | ArchiveKey::Holder(_) | ArchiveKey::Till(_) => false,
        }
    }

    pub(crate) fn archived(&self, key: ArchiveKey) -> &[Arc<ArchivedOrder>] {
        let found = self.try_archived(key);
        if let (Err(Unreadable), Some(store)) = (found, &self.archive.reader.store) {
            store.report_incomplete_query();
        }
        found.unwrap_or_default()
    }

    /// The order for a key that selects only one, which is not in memory.
    pub(crate) fn archived_one(&self, key: ArchiveKey) -> Option<&ArchivedOrder> {
        self.misses(key);
        self.archived(key).last().map(Arc::as_ref)
    }

    pub(crate) fn archived_order(&self, id: OrderId) -> Option<&ArchivedOrder> {
        let reader = &self.archive.reader;
        let visited = reader.visited.as_ref().filter(|one| one.orders().any(|order| order.id == id));
        let cached = visited.or_else(|| reader.cache()?.orders.get(&id));
        cached.or_else(|| self.archived_one(ArchiveKey::Order(id)))
    }

    pub(crate) fn archived_with_posting(&self, id: PostingId) -> Option<&ArchivedOrder> {
        let reader = &self.archive.reader;
        let visited = reader.visited.as_ref().filter(|one| one.postings().any(|(own, _)| own == id));
        let cached = visited.or_else(|| reader.cache()?.postings.get(&id));
        cached.or_else(|| self.archived_one(ArchiveKey::Posting(id)))
    }

    /// Visits the keys' orders and their neighbours in the files, once each and in no useful order. Each comes with a
    /// copy of the state that has it at hand. Nothing is kept, which is about twice as fast as filling the cache.
    pub(crate) fn visit_archived(
        &self,
        keys: impl Iterator<Item = ArchiveKey>,
        mut visit: impl FnMut(&Self, &ArchivedOrder),
    ) {
        let (reader, mut keys) = (&self.archive.reader, keys.filter(|key| self.may_be_archived(*key)).peekable());
        let (Some(store), None, Some(_)) = (&reader.store, &reader.missed, keys.peek()) else { return };
        let (mut addresses, mut copy) = (BTreeSet::new(), self.clone());
        for key in keys {
            if store.locate(self, key, &mut addresses).is_err() {
                // The summaries may show that nothing is missing. The blocks that prove it are visited too.
                if copy.try_archived(key).is_err() {
                    return store.report_incomplete_query();
                }
                let read = copy.archive.reader.cache.take().map(|cache| cache.blocks.keys_cloned());
                addresses.extend(read.into_iter().flatten());
            }
        }
        for address in addresses {
            let Some(segment) = self.order_segment(address.segment) else { continue };
            let Ok(block) = store.read(segment, address.offset) else { return store.report_incomplete_query() };
            for one in block.into_iter().filter(|one| segment.has(one)) {
                copy.archive.reader.visited = Some(one);
                if let Some(one) = &copy.archive.reader.visited {
                    visit(&copy, one);
                }
            }
            copy.trim_archive_cache();
        }
    }

    /// Splits a period into steps for a scan. A step lies within one day, or has nothing in the archive.
    pub fn scan_steps(
        &self,
        organization: OrganizationId,
        time_ms: Range<u64>,
    ) -> impl DoubleEndedIterator<Item = Range<u64>> {
        let Range { start, end } = time_ms;
        let next_ms =
            move |from_ms| self.archived_days(organization, from_ms, end).next().map_or(end, |(day, _)| day * DAY_MS);
        let days = self.archived_days(organization, start, end).flat_map(move |(day, _)| {
            let midnight_ms = (day + 1) * DAY_MS;
            [day * DAY_MS..midnight_ms, midnight_ms..next_ms(midnight_ms)]
        });
        let steps = std::iter::once(start..next_ms(start)).chain(days);
        steps.map(move |step| step.start.max(start)..step.end.min(end)).filter(|step| !step.is_empty())
    }
}
