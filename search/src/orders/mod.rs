//! Narrows a search for any part of a name, an address or a note down to the orders that may match, in memory and in
//! the archive. The caller checks each of them.
//!
//! The index has the number of each order's text, for each segment of the archive and each chunk of the orders in
//! memory. Neither ever changes, so catching up means adding the new ones and dropping those that are gone. Like the
//! index of customers it is only in memory, so that no file keeps a name after an erasure.

mod candidates;
mod texts;

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;
use std::sync::{Arc, Weak};

use booking::State;
use booking::archive::{ArchiveSegment, Unreadable};
use booking::ids::time_of;
use booking::orders::{Order, OrderChunk, Payment};

pub use candidates::OrderQuery;
use texts::Texts;

/// The index is rebuilt when it has twice as many texts as there are orders, and this many more.
const OUTDATED_MAX: usize = 1_000;

struct IndexedBlock {
    offset: u32,
    orders: u32,
    /// The times in its orders' ids.
    time_ms: Range<u64>,
}

struct IndexedSegment {
    blocks: Vec<IndexedBlock>,
    texts: Box<[u32]>,
}

struct IndexedChunk {
    /// Keeps the chunk from changing in place, and its address from being used again.
    _chunk: Weak<OrderChunk>,
    texts: Box<[u32]>,
}

#[derive(Default)]
pub struct OrderIndex {
    texts: Texts,
    segments: BTreeMap<u64, IndexedSegment>,
    chunks: HashMap<usize, IndexedChunk>,
}

/// An imported order's number in the old ticket system, which may be the only order number that the buyer knows.
pub fn old_number(order: &Order) -> Option<&str> {
    if let Payment::Imported(number) = &order.payment { Some(number) } else { None }
}

fn address(chunk: &Arc<OrderChunk>) -> usize {
    Arc::as_ptr(chunk).addr()
}

impl OrderIndex {
    /// How many archived orders [`Self::catch_up`] would have to read.
    pub fn backlog(&self, state: &State) -> usize {
        let new = state.order_segments(0..u64::MAX).filter(|segment| !self.segments.contains_key(&segment.number()));
        new.map(|segment| segment.orders as usize).sum()
    }

    /// Makes the index fit the state, but for segments that cannot be read. Blocks.
    pub fn catch_up(&mut self, state: &State) {
        if self.texts.len() > 2 * state.orders_len() + OUTDATED_MAX {
            *self = Self::default();
        }
        let mut old = std::mem::take(&mut self.chunks);
        for chunk in state.order_chunks() {
            let indexed = old.remove(&address(chunk)).unwrap_or_else(|| IndexedChunk {
                _chunk: Arc::downgrade(chunk),
                texts: chunk.iter().map(|(_, order)| self.texts.intern(order)).collect(),
            });
            self.chunks.insert(address(chunk), indexed);
        }
        let mut kept = 0;
        for segment in state.order_segments(0..u64::MAX) {
            if !self.segments.contains_key(&segment.number()) {
                let Ok(indexed) = self.index_segment(state, segment) else { continue };
                self.segments.insert(segment.number(), indexed);
            }
            kept += 1;
        }
        if self.segments.len() > kept {
            self.segments.retain(|number, _| state.order_segment(*number).is_some());
        }
    }

    fn index_segment(&mut self, state: &State, segment: &ArchiveSegment) -> Result<IndexedSegment, Unreadable> {
        let store = state.archive_store().ok_or(Unreadable)?;
        let offsets = store.blocks(segment)?;
        let (mut blocks, mut texts) = (Vec::with_capacity(offsets.len()), Vec::new());
        for offset in offsets {
            let orders = store.read(segment, offset)?;
            texts.extend(orders.iter().map(|one| self.texts.intern(&one.order)));
            let times = orders.iter().map(|one| time_of(one.order.id.0));
            let time_ms = times.clone().min().unwrap_or(0)..times.max().unwrap_or(0) + 1;
            blocks.push(IndexedBlock { offset, orders: orders.len() as u32, time_ms });
        }
        Ok(IndexedSegment { blocks, texts: texts.into() })
    }
}
