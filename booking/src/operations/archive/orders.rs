//! The commands that move orders, with their postings and seats, into the archive and back.
//!
//! Invariant: an order is either in memory, or in exactly one segment that does not list it as recalled.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::keys::{ArchiveKey, ArchivedOrder};
use super::reading::Unreadable;
use super::{ArchiveSegment, SegmentId, gaps, gifts, summaries};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{ArchiveOrders, RecallOrders, text};
use crate::finance::books::ledger;
use crate::ids::{OrderId, time_of};
use crate::selling::orders;
use crate::state::{Context, State};
use crate::store::digest;
use crate::store::table::Journal;
use crate::{Added, limits};

/// Enough for all the keys of a few of the largest commands.
const RECALLED_KEYS_KEPT: usize = 8 * limits::RECALLED_KEYS_MAX;

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OrderArchive {
    /// Also the number of the newest segment. No number is used twice.
    pub segments_made: u64,
    pub segments_removed: u64,
    /// When the newest segment was made.
    pub archived_at_ms: u64,
    /// The latest time in the id of an archived order or ticket.
    pub newest_id_ms: u64,
    /// Hashes of keys whose orders have all been recalled since the newest segment was made.
    pub recalled_keys: BTreeSet<u64>,
    /// When orders were last recalled by their keys.
    pub recalled_at_ms: u64,
}

impl ArchiveOrders {
    /// The command for a file that has exactly these orders.
    pub fn new(orders: &[ArchivedOrder], file: [u8; 32], bytes: u32) -> Self {
        Self { orders: orders.iter().map(|one| one.order.id).collect(), digest: digest::hash(orders), file, bytes }
    }
}

impl RecallOrders {
    /// The command that empties a segment, whose file has these orders.
    pub fn of_segment(segment: &ArchiveSegment, mut orders: Vec<ArchivedOrder>) -> Self {
        orders.retain(|one| segment.has(one));
        Self { orders, keys: Vec::new(), complete_up_to: None }
    }
}

pub(super) fn update_progress(state: &mut State, journal: &mut Journal, change: impl FnOnce(&mut OrderArchive)) {
    let mut progress = state.order_archive().cloned().unwrap_or_default();
    change(&mut progress);
    state.archive.orders.insert(journal, (), Arc::new(progress));
}

fn set_archived(state: &mut State, journal: &mut Journal, all: &[ArchivedOrder], is_archived: bool) {
    let reported = journal.replaced.len();
    for one in all {
        one.orders().for_each(|order| orders::set_archived(state, journal, order, is_archived));
        ledger::set_archived(state, journal, &one.postings, is_archived);
        summaries::set(state, journal, one, is_archived);
        gifts::set(state, journal, one, is_archived);
    }
    state.inventories.set_archived(journal, all.iter().map(|one| &*one.order), is_archived);
    state.archive.reader.clear();
    // For the change feed, nothing has changed.
    journal.replaced.truncate(reported);
}

pub(crate) fn archive(state: &mut State, cx: &mut Context, c: &ArchiveOrders) -> Result<(), Rejection> {
    text::count("orders", c.orders.len(), 1, limits::SEGMENT_ORDERS_MAX)?;
    let all = state.for_next_segment(&c.orders);
    // Since the file was written, an order may have changed, or another leader may have made a segment.
    let Some(number) = all.first().filter(|_| digest::hash(&all) == c.digest).map(|first| first.segment) else {
        return Err(Conflict::SegmentOutdated.into());
    };
    set_archived(state, &mut cx.journal, &all, true);
    let ids = all
        .iter()
        .flat_map(|one| one.order.tickets.iter().map(|ticket| ticket.id.0).chain(one.orders().map(|order| order.id.0)));
    let (from_ms, until_ms) = ids.map(time_of).fold((u64::MAX, 0), |(from, until), at| (from.min(at), until.max(at)));
    let segment = ArchiveSegment {
        id: SegmentId::of_orders(number),
        first: number.into(),
        file: c.file,
        bytes: c.bytes,
        time_ms: from_ms..=until_ms,
        venues: Box::default(),
        orders: all.len() as u32,
        recalled: BTreeSet::new(),
    };
    state.archive.segments.insert(&mut cx.journal, segment.id, Arc::new(segment));
    update_progress(state, &mut cx.journal, |progress| {
        (progress.segments_made, progress.archived_at_ms) = (number, cx.now_ms);
        progress.newest_id_ms = progress.newest_id_ms.max(until_ms);
        progress.recalled_keys.clear();
    });
    Ok(())
}

/// Skips the orders that have already left their segment, so it can be repeated.
pub(crate) fn recall(state: &mut State, journal: &mut Journal, c: &RecallOrders) {
    let mut by_segment: BTreeMap<u64, BTreeMap<OrderId, ArchivedOrder>> = BTreeMap::new();
    for one in c.orders.iter().filter(|one| state.order_segment(one.segment).is_some_and(|segment| segment.has(one))) {
        by_segment.entry(one.segment).or_default().insert(one.order.id, one.clone());
    }
    let mut removed = 0;
    for (number, orders) in by_segment {
        let id = SegmentId::of_orders(number);
        let left = state.archive.segments.update(journal, id, |segment| {
            segment.recalled.extend(orders.keys());
            segment.orders = segment.orders.saturating_sub(orders.len() as u32);
            segment.orders
        });
        if left == Some(0) {
            state.archive.segments.remove(journal, id);
            removed += 1;
        }
        set_archived(state, journal, &orders.into_values().collect::<Vec<_>>(), false);
    }
    let is_complete = state.order_archive().is_some_and(|progress| c.complete_up_to == Some(progress.segments_made));
    if is_complete && state.given_up_orders_len() > 0 {
        c.keys.iter().for_each(|key| gaps::note_lost(state, journal, *key));
    }
    let now_ms = state.now_ms();
    update_progress(state, journal, |progress| {
        progress.segments_removed += removed;
        if !c.keys.is_empty() {
            progress.recalled_at_ms = now_ms;
        }
        if c.complete_up_to == Some(progress.segments_made) {
            if progress.recalled_keys.len() > RECALLED_KEYS_KEPT {
                progress.recalled_keys.clear();
            }
            progress.recalled_keys.extend(c.keys.iter().take(limits::RECALLED_KEYS_MAX).map(|key| key.own_hash()));
        }
    });
}

impl State {
    pub fn order_archive(&self) -> Option<&OrderArchive> {
        self.archive.orders.get(&()).map(Arc::as_ref)
    }

    /// Those of the orders that are settled, sorted by id, as the next segment would have them.
    pub fn for_next_segment(&self, ids: &[OrderId]) -> Vec<ArchivedOrder> {
        let segment = self.order_archive().map_or(0, |progress| progress.segments_made) + 1;
        let orders = BTreeSet::from_iter(ids).into_iter().filter_map(|id| self.order_in_memory(*id));
        let settled = orders.filter(|order| self.is_settled(order)).map(|order| {
            let postings = self.postings_in_memory_of(order.id).map(|(id, posting)| (id, posting.clone())).collect();
            let paid: Vec<_> = self.exchange_orders_of(order.id).cloned().collect();
            ArchivedOrder {
                segment,
                order: order.clone(),
                postings,
                exchange_orders: Added((!paid.is_empty()).then_some(paid)),
            }
        });
        settled.collect()
    }

    /// Reads the keys' orders, as many as one command can carry.
    pub fn next_recall(&self, keys: &[ArchiveKey]) -> Result<RecallOrders, Unreadable> {
        let mut recall = RecallOrders { orders: Vec::new(), keys: keys.to_vec(), complete_up_to: None };
        let (mut tickets, mut seen) = (0, BTreeSet::new());
        for key in keys {
            for one in self.try_archived(*key)?.iter().filter(|one| seen.insert(one.order.id)) {
                if recall.orders.len() == limits::SEGMENT_ORDERS_MAX || tickets >= limits::RECALLED_TICKETS_MAX {
                    return Ok(recall);
                }
                tickets += one.order.tickets.len();
                recall.orders.push(ArchivedOrder::clone(one));
            }
        }
        Ok(RecallOrders { complete_up_to: Some(self.order_archive().map_or(0, |own| own.segments_made)), ..recall })
    }

    /// The command that lets a rule go on without those orders of the keys that are not in memory.
    pub fn recall_of_nothing(&self, keys: &[ArchiveKey]) -> RecallOrders {
        let complete_up_to = Some(self.order_archive().map_or(0, |own| own.segments_made));
        RecallOrders { orders: Vec::new(), keys: keys.to_vec(), complete_up_to }
    }

    /// Applies a recall outside the log, to a copy that no other node shares.
    pub fn apply_recall_to_copy(&mut self, command: &RecallOrders) {
        let mut journal = self.new_journal();
        recall(self, &mut journal, command);
        self.commit_digest(&journal);
    }

    /// Recalls the keys' orders outside the log, as for a preview.
    pub fn recall_in_copy(&mut self, keys: &[ArchiveKey]) -> Result<(), Unreadable> {
        while keys.iter().any(|key| self.may_be_archived(*key)) {
            let command = self.next_recall(keys)?;
            self.apply_recall_to_copy(&command);
            if command.complete_up_to.is_some() {
                break;
            }
        }
        Ok(())
    }
}
