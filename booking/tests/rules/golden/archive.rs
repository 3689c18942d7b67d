//! Golden samples for the archive.

use booking::archive::{ArchiveSegment, SegmentId, Stream};
use booking::command::ArchiveRecords;
use booking::{Payload, Record, RecordKey};

use super::{ORG, Pinned, VENUE};

pub(super) fn pin(pinned: &mut Pinned) {
    let command = ArchiveRecords { stream: Stream::Changes(ORG), count: 1, digest: 2, file: [3; 32], bytes: 4 };
    pinned.pin_command(&command.into_command());
    let id = SegmentId { stream: Stream::Audit(ORG.into()), last: 2 };
    let segment = ArchiveSegment { id, first: 1, file: [3; 32], bytes: 4, time_ms: 5..=6, venues: [(VENUE, 7)].into() };
    pinned.pin("RecordKey", &RecordKey::ArchiveSegment(id));
    pinned.pin("Record", &Record::ArchiveSegment(segment.into()));
}
