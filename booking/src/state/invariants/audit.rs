//! Invariants of the audit logs: entries are numbered without gaps, ordered by time unless it was set back,
//! and chained by their hashes.

use crate::identity::audit::{AuditEntry, AuditLog};
use crate::limits;
use crate::operations::archive::Stream;
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let entries = || AuditEntry::scan(state).map(|(_, entry)| entry);
    for (previous, next) in entries().zip(entries().skip(1)).filter(|(a, b)| a.id.log == b.id.log) {
        let is_in_order = previous.at_ms <= next.at_ms || previous.at_ms <= state.time_set_back_from_ms();
        if previous.id.number + 1 != next.id.number || previous.hash() != next.previous || !is_in_order {
            broken.push(format!("audit entry {} of {:?} does not follow", next.id.number, next.id.log));
        }
    }
    for log in state.organizations().map(|organization| organization.id.into()).chain([AuditLog::Cluster]) {
        let gaps = state.archive_gaps().filter(|gap| gap.id.stream == Stream::Audit(log));
        let gaps: Vec<u128> = gaps.map(|gap| gap.first).collect();
        let in_memory = state.audit_entries(log).next().map_or(0, |entry| entry.id.number.into());
        let is_continued = |next: u128| {
            next == in_memory
                || state.audit_segment(log, next as u64).is_some_and(|one| one.first == next)
                || gaps.contains(&next)
        };
        if !state.segments_after(Stream::Audit(log), 0).all(|segment| is_continued(segment.id.last + 1)) {
            broken.push(format!("the archive of {log:?} has a gap"));
        }
        let count = state.audit_entries(log).count() as u64;
        if count > limits::AUDIT_ENTRIES_MAX {
            broken.push(format!("{count} audit entries in {log:?}"));
        }
    }
    broken
}
