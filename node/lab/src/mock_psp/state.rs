//! The provider's in-memory state. It is the result of applying the journal's entries, and changes in no other way.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use super::entry::{Entry, RecordedResult, ShortHash};
use super::error::ProviderError;
use super::event::{Event, Object};
use super::intent::{Intent, Status};
use super::refund::{Refund, RefundStatus};

/// The maximum number of intents, and also of refunds.
const OBJECTS_MAX: usize = 2_000_000;
const IDEMPOTENCY_RECORDS_MAX: usize = 10_000_000;
/// Idempotency records are kept for 25 hours, which leaves a margin for clients that rely on one day.
const IDEMPOTENCY_TTL_MS: u64 = 25 * 3_600_000;
/// The metadata field by which lists of intents can be filtered.
const ORDER_FIELD: &str = "order";

/// The result of a request: an object, or an error that may come with an object.
#[derive(Debug, Clone)]
pub(super) struct RequestResult {
    pub(super) object: Option<Object>,
    pub(super) error: Option<ProviderError>,
}

/// The result recorded for an idempotency key, with the hash of its request.
#[derive(Debug, Clone)]
pub(super) struct IdempotencyRecord {
    pub(super) request: ShortHash,
    pub(super) result: RequestResult,
}

/// The totals of one currency, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Totals {
    pub(super) intents: u64,
    /// Authorised, but neither captured nor released.
    pub(super) capturable: u128,
    pub(super) captured: u128,
    /// The sum of the refunds that succeeded.
    pub(super) refunded: u128,
    pub(super) refund_pending: u128,
}

#[derive(Debug, Clone, Default)]
pub(super) struct IntentFilter {
    /// Unix time in seconds.
    pub(super) created_gte: Option<u64>,
    /// An intent matches if it has any of these statuses. If the list is empty, every intent matches.
    pub(super) status: Vec<Status>,
    pub(super) order: Option<String>,
}

/// One page of a list, and whether more items follow.
pub(super) type Page<T> = (Vec<T>, bool);

#[derive(Debug, Default)]
pub(super) struct ProviderState {
    /// A random id that distinguishes this provider's data from any other's.
    pub(super) instance_id: String,
    /// In order of creation.
    intents: Vec<Arc<Intent>>,
    intent_indexes: BTreeMap<String, usize>,
    intents_by_order: BTreeMap<String, Vec<usize>>,
    refunds: Vec<Arc<Refund>>,
    refund_indexes: BTreeMap<String, usize>,
    refunds_by_intent: BTreeMap<String, Vec<usize>>,
    events: Vec<Event>,
    /// The numbers of events whose webhooks have not been delivered yet.
    unsent: BTreeSet<u64>,
    /// Pending refunds, ordered by the Unix time in ms at which they settle.
    pending_refunds: BTreeSet<(u64, String)>,
    idempotency_records: BTreeMap<ShortHash, IdempotencyRecord>,
    keys_by_age: VecDeque<(u64, ShortHash)>,
    totals: BTreeMap<String, Totals>,
}

impl ProviderState {
    /// Applies a journal entry. This is the only way the state changes.
    pub(super) fn apply(&mut self, entry: &Entry) {
        for change in &entry.changes {
            let object = self.put(&change.object);
            if let Some(kind) = change.event {
                let number = self.events.len() as u64 + 1;
                self.events.push(Event { number, kind, at_ms: entry.at_ms, object });
                self.unsent.insert(number);
            }
        }
        for number in &entry.delivered {
            self.unsent.remove(number);
        }
        if let Some(recorded) = &entry.answered {
            self.record_result(recorded, entry.at_ms);
        }
    }

    fn put(&mut self, object: &Object) -> Object {
        match object {
            Object::Intent(intent) => Object::Intent(self.put_intent(intent)),
            Object::Refund(refund) => {
                self.put_refund(refund);
                object.clone()
            }
        }
    }

    fn put_intent(&mut self, intent: &Arc<Intent>) -> Arc<Intent> {
        let totals = self.totals.entry(intent.terms.currency.clone()).or_default();
        let Some(&index) = self.intent_indexes.get(&intent.terms.id) else {
            let index = self.intents.len();
            totals.intents += 1;
            totals.add(intent);
            self.intent_indexes.insert(intent.terms.id.clone(), index);
            if let Some(order) = intent.terms.metadata.get(ORDER_FIELD) {
                self.intents_by_order.entry(order.clone()).or_default().push(index);
            }
            self.intents.push(Arc::clone(intent));
            return Arc::clone(intent);
        };
        let Some(stored) = self.intents.get_mut(index) else { return Arc::clone(intent) };
        totals.remove(stored);
        totals.add(intent);
        // Share the immutable terms between versions, even if they were read from the journal several times.
        *stored = if Arc::ptr_eq(&stored.terms, &intent.terms) {
            Arc::clone(intent)
        } else {
            Arc::new(Intent { terms: Arc::clone(&stored.terms), ..Intent::clone(intent) })
        };
        Arc::clone(stored)
    }

    fn put_refund(&mut self, refund: &Arc<Refund>) {
        let before = self.refund_indexes.get(&refund.id).copied();
        if let Some(stored) = before.and_then(|index| self.refunds.get_mut(index)) {
            if let Some((at, _)) = stored.ends {
                self.pending_refunds.remove(&(at, stored.id.clone()));
            }
            *stored = Arc::clone(refund);
        } else {
            let index = self.refunds.len();
            self.refund_indexes.insert(refund.id.clone(), index);
            self.refunds_by_intent.entry(refund.payment_intent.clone()).or_default().push(index);
            self.refunds.push(Arc::clone(refund));
        }
        if let Some((at, _)) = refund.ends.filter(|_| refund.status == RefundStatus::Pending) {
            self.pending_refunds.insert((at, refund.id.clone()));
        }
    }

    fn record_result(&mut self, recorded: &RecordedResult, at_ms: u64) {
        while let Some((recorded_at_ms, key)) = self.keys_by_age.front().copied()
            && recorded_at_ms.saturating_add(IDEMPOTENCY_TTL_MS) < at_ms
        {
            self.keys_by_age.pop_front();
            self.idempotency_records.remove(&key);
        }
        let object = recorded.about.as_deref().and_then(|id| self.object(id));
        let result = RequestResult { object, error: recorded.refusal.clone() };
        self.idempotency_records.insert(recorded.key, IdempotencyRecord { request: recorded.request, result });
        self.keys_by_age.push_back((at_ms, recorded.key));
    }

    pub(super) fn idempotency_record(&self, key: ShortHash) -> Option<&IdempotencyRecord> {
        self.idempotency_records.get(&key)
    }

    /// Fails if the limit on objects or idempotency records has been reached.
    pub(super) fn check_capacity(&self) -> Result<(), ProviderError> {
        if self.intents.len() >= OBJECTS_MAX || self.refunds.len() >= OBJECTS_MAX {
            return Err(ProviderError::store_full("intents or refunds"));
        }
        if self.idempotency_records.len() >= IDEMPOTENCY_RECORDS_MAX {
            return Err(ProviderError::store_full("idempotency keys"));
        }
        Ok(())
    }

    pub(super) fn intent(&self, id: &str) -> Option<&Arc<Intent>> {
        self.intents.get(*self.intent_indexes.get(id)?)
    }

    pub(super) fn refund(&self, id: &str) -> Option<&Arc<Refund>> {
        self.refunds.get(*self.refund_indexes.get(id)?)
    }

    fn object(&self, id: &str) -> Option<Object> {
        let intent = self.intent(id).cloned().map(Object::Intent);
        intent.or_else(|| self.refund(id).cloned().map(Object::Refund))
    }

    /// A page of the intents that follow `after`, oldest first. Returns `None` if `after` is an unknown id.
    pub(super) fn intents(
        &self,
        after: Option<&str>,
        filter: &IntentFilter,
        limit: usize,
    ) -> Option<Page<Arc<Intent>>> {
        let from = match after {
            Some(id) => self.intent_indexes.get(id)? + 1,
            None => 0,
        };
        let matches_filter = |intent: &&Arc<Intent>| {
            filter.created_gte.is_none_or(|at| intent.terms.created_s >= at)
                && (filter.status.is_empty() || filter.status.contains(&intent.status))
        };
        let Some(order) = &filter.order else {
            return Some(page(self.intents.iter().skip(from).filter(matches_filter), limit));
        };
        let indexes = self.intents_by_order.get(order).map_or_default(Vec::as_slice);
        let items = indexes.iter().filter(|index| **index >= from).filter_map(|index| self.intents.get(*index));
        Some(page(items.filter(matches_filter), limit))
    }

    /// A page of the refunds that follow `after`, oldest first, optionally for one intent only. Returns `None` if
    /// `after` is an unknown id.
    pub(super) fn refunds(&self, after: Option<&str>, intent: Option<&str>, limit: usize) -> Option<Page<Arc<Refund>>> {
        let from = match after {
            Some(id) => self.refund_indexes.get(id)? + 1,
            None => 0,
        };
        let Some(intent) = intent else {
            return Some(page(self.refunds.iter().skip(from), limit));
        };
        let indexes = self.refunds_by_intent.get(intent).map_or_default(Vec::as_slice);
        let items = indexes.iter().filter(|index| **index >= from).filter_map(|index| self.refunds.get(*index));
        Some(page(items, limit))
    }

    /// A page of the events with numbers above `after`.
    pub(super) fn events(&self, after: u64, limit: usize) -> Page<Event> {
        let from = usize::try_from(after).unwrap_or(usize::MAX);
        map_page(self.events.iter().skip(from), limit, Event::clone)
    }

    pub(super) fn event(&self, number: u64) -> Option<&Event> {
        self.events.get(usize::try_from(number).ok()?.checked_sub(1)?)
    }

    /// The number of the first unsent event above `after`.
    pub(super) fn next_unsent(&self, after: u64) -> Option<u64> {
        self.unsent.range(after + 1..).next().copied()
    }

    pub(super) fn is_unsent(&self, number: u64) -> bool {
        self.unsent.contains(&number)
    }

    /// The earliest pending refund, if it is due to settle.
    pub(super) fn next_due_refund(&self, now_ms: u64) -> Option<&Arc<Refund>> {
        let (at, id) = self.pending_refunds.first()?;
        if *at <= now_ms { self.refund(id) } else { None }
    }

    pub(super) fn totals(&self) -> &BTreeMap<String, Totals> {
        &self.totals
    }
}

impl Totals {
    fn add(&mut self, intent: &Intent) {
        self.capturable += u128::from(intent.capturable());
        self.captured += u128::from(intent.captured);
        self.refunded += u128::from(intent.refunded);
        self.refund_pending += u128::from(intent.refund_pending);
    }

    fn remove(&mut self, intent: &Intent) {
        self.capturable -= u128::from(intent.capturable());
        self.captured -= u128::from(intent.captured);
        self.refunded -= u128::from(intent.refunded);
        self.refund_pending -= u128::from(intent.refund_pending);
    }
}

fn page<'a, T: 'a>(items: impl Iterator<Item = &'a Arc<T>>, limit: usize) -> Page<Arc<T>> {
    map_page(items, limit, Arc::clone)
}

fn map_page<'a, T: 'a, U>(items: impl Iterator<Item = &'a T>, limit: usize, convert: impl Fn(&T) -> U) -> Page<U> {
    let mut items = items;
    let data: Vec<U> = items.by_ref().take(limit).map(convert).collect();
    let has_more = data.len() == limit && items.next().is_some();
    (data, has_more)
}
