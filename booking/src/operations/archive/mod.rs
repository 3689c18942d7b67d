//! The archive: records that no rule reads any more leave memory for immutable files, called *segments*. The state
//! keeps a short description of each. The `raft` crate writes, replicates and reads the files.
//!
//! Invariant: the segments of an audit log or a change feed have its oldest records, and memory has all later ones.
//! Only a segment that has been given up leaves a gap.
//!
//! - `mod`: the table of segments, and their expiry
//! - `moving`: archiving audit entries and change events
//! - `settled`, `orders`: choosing orders, and the commands that archive and recall them
//! - `keys`, `reading`: finding and reading archived orders
//! - `summaries`, `gifts`: what stays in memory of them
//! - `gaps`: giving up a segment that is lost

use std::collections::BTreeSet;
use std::ops::{Bound, Range, RangeInclusive};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::identity::audit::AuditLog;
use crate::ids::{OrderId, OrganizationId, VenueId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::files::FileSet;
use crate::store::table::{Index, Table, owner};

pub(crate) mod gaps;
mod gifts;
mod keys;
pub(crate) mod moving;
pub(crate) mod orders;
pub(crate) mod reading;
mod settled;
mod summaries;

pub use gaps::{ArchiveGap, describe_segments};
pub use gifts::{ArchivedGift, GiftEntry};
pub use keys::{ArchiveKey, ArchivedOrder};
pub use moving::{ArchivePolicy, StreamRecord};
pub use orders::OrderArchive;
pub use reading::{ArchiveStore, BlockAddress, Unreadable};
pub(crate) use summaries::set_in_sorted;
pub use summaries::{ArchivedDay, ArchivedReferences, ArchivedShowtime, ArchivedUses, Sums};

/// A sequence of segments. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Stream {
    /// Its offsets are the numbers of the entries.
    Audit(AuditLog),
    /// Its offsets come from [`FeedPosition::offset`](crate::integrations::change_feed::FeedPosition::offset).
    Changes(OrganizationId),
    /// Its offsets are the numbers of the segments.
    Orders,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SegmentId {
    pub stream: Stream,
    /// The offset of the last record.
    pub last: u128,
}

impl SegmentId {
    const fn of_orders(number: u64) -> Self {
        Self { stream: Stream::Orders, last: number as u128 }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchiveSegment {
    pub id: SegmentId,
    /// The offset of the first record.
    pub first: u128,
    /// The SHA-256 of the file.
    pub file: [u8; 32],
    pub bytes: u32,
    /// The earliest and the latest time of its records.
    pub time_ms: RangeInclusive<u64>,
    /// When its audit entries last changed each venue.
    pub venues: Box<[(VenueId, u64)]>,
    /// How many of its orders have not been recalled.
    pub orders: u32,
    /// The orders whose copy in the file no longer counts.
    pub recalled: BTreeSet<OrderId>,
}

impl ArchiveSegment {
    /// The number of a segment of orders.
    pub const fn number(&self) -> u64 {
        self.id.last as u64
    }

    /// Whether an order from the file still counts.
    pub fn has(&self, archived: &ArchivedOrder) -> bool {
        !self.recalled.contains(&archived.order.id)
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Archive {
    segments: Table<ArchiveSegment, SegmentIndex>,
    orders: Table<OrderArchive>,
    showtimes: Table<ArchivedShowtime, summaries::ShowtimeIndex>,
    days: Table<ArchivedDay>,
    uses: Table<ArchivedUses>,
    references: Table<ArchivedReferences>,
    gifts: Table<ArchivedGift, gifts::PurchaseIndex>,
    gaps: Table<ArchiveGap>,
    pub(crate) reader: reading::ArchiveReader,
}

owner!(Archive {
    segments: ArchiveSegment,
    orders: OrderArchive,
    showtimes: ArchivedShowtime,
    days: ArchivedDay,
    uses: ArchivedUses,
    references: ArchivedReferences,
    gifts: ArchivedGift,
    gaps: ArchiveGap
});

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct SegmentIndex {
    files: FileSet,
    bytes: u64,
    orders: usize,
    with_recalled: ChunkMap<SegmentId, ()>,
    /// The segments of all change feeds, by the time of their latest event.
    changes_by_age: ChunkMap<(u64, SegmentId), ()>,
    /// When a venue was changed, by the offset at which the segment ends.
    venues: ChunkMap<(VenueId, u128), u64>,
}

impl Index<ArchiveSegment> for SegmentIndex {
    type Entry = Arc<ArchiveSegment>;

    fn entry(_: SegmentId, segment: &Arc<ArchiveSegment>) -> Self::Entry {
        segment.clone()
    }

    fn set(&mut self, segment: &Self::Entry, is_present: bool) {
        self.files.set(&segment.file, is_present);
        let bytes = u64::from(segment.bytes);
        self.bytes = if is_present { self.bytes + bytes } else { self.bytes - bytes };
        let orders = segment.orders as usize;
        self.orders = if is_present { self.orders + orders } else { self.orders - orders };
        self.with_recalled.set(segment.id, (), is_present && !segment.recalled.is_empty());
        if let Stream::Changes(_) = segment.id.stream {
            self.changes_by_age.set((*segment.time_ms.end(), segment.id), (), is_present);
        }
        for (venue, at_ms) in &segment.venues {
            self.venues.set((*venue, segment.id.last), *at_ms, is_present);
        }
    }
}

/// Removes a segment whose records have expired. The nodes then delete its file.
pub(crate) fn remove(state: &mut State, cx: &mut Context, id: SegmentId) {
    state.archive.segments.remove(&mut cx.journal, id);
}

impl State {
    pub fn archive_segments(&self) -> impl Iterator<Item = &Arc<ArchiveSegment>> {
        self.archive.segments.iter().map(|(_, segment)| segment)
    }

    /// The segments of a stream that have records after an offset, oldest first. No record has offset 0.
    pub fn segments_after(
        &self,
        stream: Stream,
        offset: u128,
    ) -> impl DoubleEndedIterator<Item = &Arc<ArchiveSegment>> {
        let [after, last] = [offset, u128::MAX].map(|last| SegmentId { stream, last });
        self.archive.segments.range((Bound::Excluded(after), Bound::Included(last))).map(|(_, segment)| segment)
    }

    pub fn order_segment(&self, number: u64) -> Option<&Arc<ArchiveSegment>> {
        self.archive.segments.get(&SegmentId::of_orders(number))
    }

    pub fn order_segments(&self, numbers: Range<u64>) -> impl Iterator<Item = &Arc<ArchiveSegment>> {
        let ids = SegmentId::of_orders(numbers.start)..SegmentId::of_orders(numbers.end.max(numbers.start));
        self.archive.segments.range(ids).map(|(_, segment)| segment)
    }

    /// The segments whose files have copies of recalled orders, perhaps with personal data that has been erased since.
    pub fn segments_to_rewrite(&self) -> impl Iterator<Item = &Arc<ArchiveSegment>> {
        self.archive.segments.index().with_recalled.iter().filter_map(|(id, ())| self.archive.segments.get(id))
    }

    pub fn archived_orders_len(&self) -> usize {
        self.archive.segments.index().orders
    }

    pub fn archive_files(&self) -> &FileSet {
        &self.archive.segments.index().files
    }

    pub fn archive_bytes(&self) -> u64 {
        self.archive.segments.index().bytes
    }

    /// The change feed segment that expires first, with the time of its latest event.
    pub(crate) fn oldest_change_segment(&self) -> Option<(u64, SegmentId)> {
        self.archive.segments.index().changes_by_age.first().map(|(key, ())| *key)
    }

    pub(crate) fn archived_venue_change_ms(&self, venue: VenueId) -> Option<u64> {
        let mut changes = self.archive.segments.index().venues.range((venue, 0)..=(venue, u128::MAX));
        changes.next_back().map(|(_, at_ms)| *at_ms)
    }
}
