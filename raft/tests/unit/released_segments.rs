//! Archive segments are never converted, and nodes of the previous release must read the new ones. So the segments of
//! a release must decode, encode to the same records, and be found by the same keys.

use std::path::Path;

use raft::internals::codec;
use storage::archive::{read_block, read_entries, read_segment};
use storage::{Disk, MemDisk};

/// The commits of the releases that have an archive.
const RELEASES: [&str; 4] = ["cece8745", "1e59bf3f", "fe45ef17", "9ec0d69f"];

/// The paths of the files with these names in every release.
fn paths(names: &[&str]) -> Vec<String> {
    RELEASES.iter().flat_map(|commit| names.iter().map(move |name| format!("{commit}/segments/{name}"))).collect()
}

/// The file of a segment, and its encoded records.
fn segment(name: &str) -> (Vec<u8>, Vec<Vec<u8>>) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released");
    let bytes = std::fs::read(folder.join(name)).unwrap();
    let records = read_segment(&bytes, |record| Some(record.to_vec())).unwrap();
    assert!(!records.is_empty(), "{name}");
    (bytes, records)
}

#[test]
fn orders_keep_their_bytes_and_their_keys() {
    for name in &paths(&["orders-1", "orders-2", "orders-3"]) {
        let (bytes, records) = segment(name);
        let file = MemDisk::new().open("segment", true).unwrap();
        file.write_at(0, &bytes).unwrap();
        let entries = read_entries(&*file).unwrap();
        for (order, record) in raft::decode_orders(&bytes).unwrap().iter().zip(&records) {
            assert_eq!(&codec::encode(order), record, "{name}");
            let has_order = |offset| read_block(&*file, offset, |other| Some(other == record)).unwrap().contains(&true);
            for hash in order.index_hashes() {
                let is_found = entries.iter().any(|entry| entry.matches(hash) && has_order(entry.offset()));
                assert!(is_found, "{name} lacks a key by which {} is looked up", order.order.id);
            }
        }
    }
}

#[test]
fn audit_entries_and_change_events_keep_their_bytes() {
    for name in &paths(&["stream-1", "stream-2"]) {
        for bytes in segment(name).1 {
            let (key, record) = codec::decode_record(&bytes).unwrap();
            assert_eq!(codec::encode_record(&mut Vec::new(), &key, &record), bytes, "{key:?}");
        }
    }
}
