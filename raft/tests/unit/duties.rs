//! When snapshots are made.

use raft::internals::duties::log_between;

#[test]
fn snapshots_take_no_more_work_for_a_sale_as_the_state_grows() {
    const MIB: u64 = 1 << 20;
    assert_eq!([0, 64 * MIB, 640 * MIB].map(|bytes| log_between(64 * MIB, bytes) / MIB), [64, 64, 640]);
    assert_eq!(log_between(u64::MAX, u64::MAX), u64::MAX);
}
