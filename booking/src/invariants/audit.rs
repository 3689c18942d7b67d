//! The audit log: each row is without a gap, in the order of time, and each deed has the hash of the one before it.

use crate::audit::{AuditLog, Deed};
use crate::limits;
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let deeds = || Deed::scan(state).map(|(_, deed)| deed);
    for (one, next) in deeds().zip(deeds().skip(1)).filter(|(a, b)| a.id.log == b.id.log) {
        if one.id.number + 1 != next.id.number || one.hash() != next.previous || one.at_ms > next.at_ms {
            broken.push(format!("audit entry {} of {:?} does not follow", next.id.number, next.id.log));
        }
    }
    for log in state.organizations().map(|organization| organization.id.into()).chain([AuditLog::Cluster]) {
        let count = state.deeds(log).count() as u64;
        if count > limits::DEEDS_MAX {
            broken.push(format!("{count} audit entries in {log:?}"));
        }
    }
    broken
}
