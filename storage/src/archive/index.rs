//! The index of the archive in sled. It has the entries of consecutive segments merged into a *run*, which is written
//! once and divided into buckets by hash. Millions of keys thus take thousands of values, and none is ever updated.
//!
//! sled may lose or mix data in a crash, so every bucket is stored even if it is empty, and has a checksum that covers
//! its key. After any error, delete the index: the segments have all that it takes to make it again.

use std::fs;
use std::ops::Range;
use std::path::Path;

use super::segment::{IndexEntry, SEGMENT_BITS};
use crate::error::Error;
use crate::fields::FieldReader;
use crate::state::{cache_error, catch_sled_panic, discard, open_db};

/// This many runs of one length are merged into a longer one.
const MERGE_FACTOR: u64 = 8;
const RUN_SEGMENTS_MAX: u64 = 1 << SEGMENT_BITS;
/// sled reads about ten buckets at a time, so they are small.
const BUCKET_ENTRIES: usize = 128;
const CACHE_BYTES: u64 = 4 << 20;
/// sled counts a page against its cache only after 64 accesses to the page's shard, and has 256 shards. Pages that are
/// read once would thus stay in memory by the thousand. Reading each several times fills those queues with fewer pages.
const READS_PER_LOOKUP: usize = 8;
const HEAD_TAG: u8 = 0;
const BUCKET_TAG: u8 = 1;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Run {
    /// Chosen by the caller. Runs with the same id must have the same entries.
    id: u128,
    buckets: u32,
}

impl Run {
    fn bucket_of(self, hash: u64) -> u32 {
        (((hash >> 32) * u64::from(self.buckets)) >> 32) as u32
    }
}

/// Divides segment numbers from 1 to `last` into few ranges, of which only the last ones change when `last` grows.
pub fn run_ranges(last: u64) -> impl Iterator<Item = Range<u64>> {
    let (mut start, mut len) = (1, RUN_SEGMENTS_MAX);
    std::iter::from_fn(move || {
        while start + len > last + 1 {
            len /= MERGE_FACTOR;
        }
        start += len;
        (len > 0).then(|| start - len..start)
    })
}

fn key(tag: u8, id: u128, bucket: u32) -> Vec<u8> {
    [&id.to_le_bytes()[..], &[tag], &bucket.to_be_bytes()].concat()
}

fn checksum(key: &[u8], value: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(key);
    hasher.update(value);
    hasher.finalize()
}

/// All calls block.
pub struct ArchiveIndex(Option<sled::Db>);

impl Drop for ArchiveIndex {
    fn drop(&mut self) {
        discard(self.0.take());
    }
}

impl ArchiveIndex {
    pub fn open(folder: &Path) -> Result<Self, Error> {
        catch_sled_panic(|| open_db(folder, CACHE_BYTES)).map(|db| Self(Some(db)))
    }

    /// Replaces whatever the folder has with an empty index.
    pub fn create(folder: &Path) -> Result<Self, Error> {
        if folder.exists() {
            fs::remove_dir_all(folder)?;
        }
        Self::open(folder)
    }

    fn with_db<T>(&self, act: impl FnOnce(&sled::Db) -> sled::Result<T>) -> Result<T, Error> {
        let db = self.0.as_ref().ok_or_else(|| cache_error("the index is closed"))?;
        catch_sled_panic(|| act(db).map_err(cache_error))
    }

    fn put(&self, key: &[u8], value: &[u8]) -> Result<(), Error> {
        self.with_db(|db| db.insert(key, [&checksum(key, value).to_le_bytes(), value].concat())).map(drop)
    }

    fn get<T>(&self, key: &[u8], parse: impl FnOnce(&[u8]) -> T) -> Result<Option<T>, Error> {
        let stored = self.with_db(|db| (0..READS_PER_LOOKUP).try_fold(None, |_, _| db.get(key)))?;
        let Some(stored) = stored else { return Ok(None) };
        let mut fields = FieldReader(&stored);
        if fields.u32() == Some(checksum(key, fields.0)) {
            Ok(Some(parse(fields.0)))
        } else {
            Err(cache_error("a checksum in the index is wrong"))
        }
    }

    /// `None` unless the run was written to its end.
    pub fn run(&self, id: u128) -> Result<Option<Run>, Error> {
        let buckets = self.get(&key(HEAD_TAG, id, 0), |head| FieldReader(head).u32())?;
        Ok(buckets.flatten().map(|buckets| Run { id, buckets }))
    }

    pub fn write_run(&self, id: u128, mut entries: Vec<IndexEntry>) -> Result<Run, Error> {
        entries.sort_unstable();
        let (run, mut rest) = (Run { id, buckets: (entries.len() / BUCKET_ENTRIES) as u32 + 1 }, &entries[..]);
        for bucket in 0..run.buckets {
            let (own, later) = rest.split_at(rest.partition_point(|entry| run.bucket_of(entry.0) == bucket));
            self.put(&key(BUCKET_TAG, id, bucket), &IndexEntry::encode_all(own))?;
            rest = later;
        }
        self.put(&key(HEAD_TAG, id, 0), &run.buckets.to_le_bytes())?;
        Ok(run)
    }

    pub fn find(&self, run: Run, hash: u64) -> Result<Vec<IndexEntry>, Error> {
        let matching = |bucket: &[u8]| IndexEntry::decode_all(bucket).filter(|entry| entry.matches(hash)).collect();
        let found = self.get(&key(BUCKET_TAG, run.id, run.bucket_of(hash)), matching)?;
        found.ok_or_else(|| cache_error("a part of the index is missing"))
    }

    /// Deletes all other runs, including unfinished ones.
    pub fn retain(&self, kept: &[Run]) -> Result<(), Error> {
        self.with_db(|db| {
            let mut after = Vec::new();
            while let Some(id) = db.get_gt(&after)?.and_then(|(first, _)| FieldReader(&first).u128()) {
                if kept.iter().all(|run| run.id != id) {
                    db.scan_prefix(id.to_le_bytes()).keys().try_for_each(|key| db.remove(key?).map(drop))?;
                }
                after = key(u8::MAX, id, u32::MAX);
            }
            Ok(())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entries() -> Vec<IndexEntry> {
        (1..=2_000_u64).map(|nth| IndexEntry(nth.wrapping_mul(0x9e37_79b9_7f4a_7c15))).collect()
    }

    #[test]
    fn every_entry_is_found_after_reopening_and_other_runs_are_gone() {
        let folder = tempfile::tempdir().unwrap();
        let index = ArchiveIndex::open(folder.path()).unwrap();
        let [old, kept] = [1, 2].map(|id| index.write_run(id, entries()).unwrap());
        index.retain(&[kept]).unwrap();
        drop(index);
        let index = ArchiveIndex::open(folder.path()).unwrap();
        assert_eq!([1, 2].map(|id| index.run(id).unwrap()), [None, Some(kept)]);
        assert!(entries().into_iter().all(|entry| index.find(kept, entry.0).unwrap() == [entry]));
        assert_eq!(index.find(kept, 0).unwrap(), []);
        assert!(index.find(old, 0).is_err());
    }

    #[test]
    fn a_bucket_under_the_wrong_key_is_an_error() {
        let folder = tempfile::tempdir().unwrap();
        let index = ArchiveIndex::open(folder.path()).unwrap();
        let run = index.write_run(1, entries()).unwrap();
        index.with_db(|db| db.insert(key(BUCKET_TAG, 1, 0), db.get(key(BUCKET_TAG, 1, 1))?.unwrap())).unwrap();
        assert!(index.find(run, 0).is_err());
    }

    #[test]
    fn few_ranges_cover_every_number_once() {
        for last in (0..1_200).chain([10_239]) {
            assert!(run_ranges(last).flatten().eq(1..=last));
            assert!(run_ranges(last).count() as u64 <= last / RUN_SEGMENTS_MAX + 3 * (MERGE_FACTOR - 1));
        }
    }
}
