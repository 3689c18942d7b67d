//! The keys that the copy in sled still lacks.

use booking::RecordKey;
use booking::ids::HoldId;
use raft::internals::touched::{KEYS_MAX, Touched};

#[test]
fn too_many_keys_are_only_counted() {
    let mut touched = Touched::default();
    let mut note = |n: usize| {
        touched.note(&[RecordKey::Meta, RecordKey::Hold(HoldId(n as u128))]);
        (touched.keys.len(), touched.all, touched.count)
    };
    assert_eq!(note(0), (1, false, 2));
    assert_eq!((1..2 * KEYS_MAX).map(&mut note).last(), Some((0, true, 4 * KEYS_MAX)));
    assert_eq!(touched.keys.capacity(), 0);
}
