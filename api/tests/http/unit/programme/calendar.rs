//! Unit tests of `programme::calendar`.

use api::internals::programme::calendar::{moment, sequence};

#[test]
fn moments_are_written_without_marks() {
    assert_eq!(moment(1_798_135_199_999), "20261224T175959Z");
}

#[test]
fn sequences_rise_after_a_backup_was_restored() {
    let day = 86_400_000;
    let [made, lost] = [1_798_135_199_999, 1_798_135_199_999 + 30 * day];
    assert!(sequence(made, 1) < sequence(lost, 1));
    assert!(sequence(made, 2) > sequence(lost, 1), "what the backup took back");
    assert!(
        sequence(lost + day, 1) > sequence(lost, 1),
        "a change after it, though the same backup was restored twice"
    );
    // An integer of iCalendar has 31 bits.
    assert!(sequence(made + 20 * 365 * day, 20) < sequence(u64::MAX, u64::MAX));
    assert_eq!(sequence(u64::MAX, u64::MAX), 2_147_483_647);
}
