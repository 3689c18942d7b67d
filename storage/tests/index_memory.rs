//! Has a process of its own, because it measures that process's memory.
#![cfg(test)]

use storage::archive::{ArchiveIndex, IndexEntry};

const ENTRIES: u64 = 8_000_000;
const LOOKUPS: u64 = 10_000;

fn resident_mib() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find_map(|line| line.strip_prefix("RssAnon:")).unwrap();
    line.split_whitespace().next().unwrap().parse::<u64>().unwrap() >> 10
}

#[test]
fn scattered_lookups_leave_little_of_the_archive_index_in_memory() {
    let folder = tempfile::tempdir().unwrap();
    let index = ArchiveIndex::open(folder.path()).unwrap();
    let entry = |nth: u64| IndexEntry(nth % ENTRIES * (u64::MAX / ENTRIES));
    let run = index.write_run(1, (0..ENTRIES).map(entry).collect()).unwrap();
    let before = resident_mib();
    for wanted in (0..LOOKUPS).map(|nth| entry(nth * 4_944_271)) {
        assert_eq!(index.find(run, wanted.0).unwrap(), [wanted]);
    }
    let added = resident_mib().saturating_sub(before);
    assert!(added < 20, "{added} MiB");
}
