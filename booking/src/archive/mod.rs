//! The archive: records that no rule reads any more leave memory for immutable files, called *segments*. The state
//! keeps a short description of each. The `raft` crate writes, replicates and reads the files.
//!
//! Invariant: a stream's segments have its oldest records without a gap, and memory has all later ones.
//!
//! - `mod`: the table of segments, and their expiry
//! - `moving`: choosing the records for a new segment, and the command that removes them from memory

use std::ops::{Bound, RangeInclusive};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::audit::AuditLog;
use crate::ids::{OrganizationId, VenueId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::files::FileSet;
use crate::store::table::{Index, Table, owner};

pub(crate) mod moving;

pub use moving::{ArchivePolicy, StreamRecord};

/// A sequence of records that never change. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Stream {
    /// Its offsets are the numbers of the entries.
    Audit(AuditLog),
    /// Its offsets come from [`FeedPosition::offset`](crate::change_feed::FeedPosition::offset).
    Changes(OrganizationId),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SegmentId {
    pub stream: Stream,
    /// The offset of the last record.
    pub last: u128,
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
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Archive {
    segments: Table<ArchiveSegment, SegmentIndex>,
}

owner!(Archive { segments: ArchiveSegment });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct SegmentIndex {
    files: FileSet,
    bytes: u64,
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
