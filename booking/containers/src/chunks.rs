//! An ordered map in copy-on-write chunks. A clone costs one reference count increment per chunk, and the first write
//! after that copies one chunk, never the whole map.
//!
//! Hand-written instead of a persistent map such as `imbl`'s: entries lie side by side in large chunks, so a map with
//! millions of them needs few allocations and scans stay in the cache. The chunk size was tuned by profiling; no
//! comparison with `imbl` has been measured.

use std::cmp::Ordering;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

use crate::CowMap;

/// The maximum size of a chunk, not counting data that its entries point to. The first write after a clone copies this
/// much.
const CHUNK_BYTES: usize = 16 * 1024;

pub type SharedEntries<K, V> = Arc<Vec<(K, V)>>;

/// A non-empty run of consecutive entries.
#[derive(Debug, Clone)]
struct Chunk<K, V> {
    first: K,
    /// The position after the last insertion. Most keys contain a time, so the next insertion and most lookups are near
    /// this position. It only affects speed: any value gives the same results.
    hint: usize,
    entries: SharedEntries<K, V>,
}

/// The positions that are tried before a binary search.
#[inline]
fn probes(hint: usize) -> impl Iterator<Item = usize> {
    [0, 1, 4, 16, 64].into_iter().filter_map(move |back| hint.checked_sub(back))
}

impl<K: Ord + Copy, V: Clone> Chunk<K, V> {
    fn with_entry(key: K, value: V, capacity: usize) -> Self {
        let mut entries = Vec::with_capacity(capacity);
        entries.push((key, value));
        Self { first: key, hint: 1, entries: Arc::new(entries) }
    }

    /// `Ok` with the key's position, or `Err` with the position where it would be inserted. Starts at the hint, because
    /// that memory is likely to be in the CPU cache.
    fn find(&self, key: &K) -> Result<usize, usize> {
        let (mut low, mut high) = (0, self.entries.len());
        for at in probes(self.hint) {
            match self.entries.get(at).map(|(existing, _)| existing.cmp(key)) {
                Some(Ordering::Equal) => return Ok(at),
                Some(Ordering::Less) => {
                    low = at + 1;
                    break;
                }
                Some(Ordering::Greater) => high = at,
                None => {}
            }
        }
        let found = self.entries.get(low..high).unwrap_or_default().binary_search_by(|(existing, _)| existing.cmp(key));
        found.map(|at| low + at).map_err(|at| low + at)
    }

    fn insert(&mut self, at: usize, key: K, value: V) {
        let entries = Arc::make_mut(&mut self.entries);
        if entries.len() == entries.capacity() {
            // Doubling would reserve more than a chunk can ever hold.
            entries
                .reserve_exact((entries.len() / 4 + 8).min(ChunkMap::<K, V>::CAPACITY.saturating_sub(entries.len())));
        }
        entries.insert(at, (key, value));
        self.first = self.first.min(key);
        self.hint = at + 1;
    }

    /// Moves the entries from position `at` onwards into a new chunk.
    fn split_off(&mut self, at: usize) -> Option<Self> {
        let own = Arc::make_mut(&mut self.entries);
        let entries = own.split_off(at);
        own.shrink_to_fit();
        Some(Self { first: entries.first()?.0, hint: 0, entries: Arc::new(entries) })
    }
}

/// An ordered map that is cheap to clone.
#[derive(Debug, Clone)]
pub struct ChunkMap<K, V> {
    /// Sorted by first key; no chunk is empty.
    chunks: Vec<Chunk<K, V>>,
    len: usize,
}

impl<K, V> Default for ChunkMap<K, V> {
    fn default() -> Self {
        Self { chunks: Vec::new(), len: 0 }
    }
}

impl<K: Ord + Copy, V: Clone + PartialEq> PartialEq for ChunkMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

/// Sorts the keys first, because an insertion at a random position moves half a chunk.
impl<K: Ord + Copy> FromIterator<K> for ChunkMap<K, ()> {
    fn from_iter<I: IntoIterator<Item = K>>(keys: I) -> Self {
        let (mut keys, mut map) = (Vec::from_iter(keys), Self::default());
        keys.sort_unstable();
        for key in keys {
            map.insert(key, ());
        }
        map
    }
}

impl<K: Ord + Copy> ChunkMap<K, u32> {
    /// Increments or decrements the count under a key. A count of zero removes the entry.
    pub fn adjust_count(&mut self, key: K, increment: bool) {
        let count = self.get(&key).copied().unwrap_or(0);
        let count = if increment { count.saturating_add(1) } else { count.saturating_sub(1) };
        self.set(key, count, count > 0);
    }
}

impl<K: Ord + Copy, V: Clone> CowMap<K, V> for ChunkMap<K, V> {
    fn len(&self) -> usize {
        self.len()
    }
    fn get(&self, key: &K) -> Option<&V> {
        self.get(key)
    }
    fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.get_mut(key)
    }
    fn insert(&mut self, key: K, value: V) -> Option<V> {
        self.insert(key, value)
    }
    fn remove(&mut self, key: &K) -> Option<V> {
        self.remove(key)
    }
    fn iter<'a>(&'a self) -> impl DoubleEndedIterator<Item = (&'a K, &'a V)>
    where
        K: 'a,
        V: 'a,
    {
        self.iter()
    }
}

impl<K: Ord + Copy, V: Clone> ChunkMap<K, V> {
    /// The number of entries in a full chunk: between 8 and 1,024.
    const CAPACITY: usize = {
        let n = CHUNK_BYTES / (size_of::<(K, V)>() + 1);
        if n < 8 {
            8
        } else if n > 1_024 {
            1_024
        } else {
            n
        }
    };

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The only chunk that can contain the key: the last one whose first key is not greater.
    fn chunk_of(&self, key: &K) -> Option<usize> {
        let (last, others) = self.chunks.split_last()?;
        if last.first <= *key {
            return Some(others.len());
        }
        others.partition_point(|chunk| chunk.first <= *key).checked_sub(1)
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        let chunk = self.chunks.get(self.chunk_of(key)?)?;
        chunk.entries.get(chunk.find(key).ok()?).map(|(_, value)| value)
    }

    pub fn contains(&self, key: &K) -> bool {
        self.get(key).is_some()
    }

    /// A mutable reference to a value. Copies its chunk first if a clone shares it.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let at = self.chunk_of(key)?;
        let chunk = self.chunks.get_mut(at)?;
        let offset = chunk.find(key).ok()?;
        Arc::make_mut(&mut chunk.entries).get_mut(offset).map(|(_, value)| value)
    }

    /// Inserts a value, and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        // A key below all others goes to the front of the first chunk.
        let at = self.chunk_of(&key).unwrap_or(0);
        match self.chunks.get_mut(at).map(|chunk| (chunk.find(&key), chunk)) {
            Some((Ok(offset), chunk)) => {
                let (_, slot) = Arc::make_mut(&mut chunk.entries).get_mut(offset)?;
                return Some(std::mem::replace(slot, value));
            }
            Some((Err(offset), chunk)) if chunk.entries.len() < Self::CAPACITY => chunk.insert(offset, key, value),
            Some((Err(offset), _)) => self.insert_into_full(at, offset, key, value),
            None => self.chunks.push(Chunk::with_entry(key, value, Self::CAPACITY.min(16))),
        }
        self.len += 1;
        None
    }

    /// Inserts into a full chunk. For ascending keys the chunk is cut at the insertion point, so that full chunks are
    /// left behind. This also works in the middle of the map, as when one organization's orders sort before another's.
    /// A key before the chunk's first starts a new chunk, and any other key splits the chunk in half.
    #[cold]
    fn insert_into_full(&mut self, at: usize, offset: usize, key: K, value: V) {
        let is_last = at + 1 == self.chunks.len();
        let Some(chunk) = self.chunks.get_mut(at) else { return };
        let half = Self::CAPACITY / 2;
        let keeps_growing = std::mem::take(&mut chunk.hint) == offset && offset >= half;
        if offset == 0 {
            return self.chunks.insert(at, Chunk::with_entry(key, value, Self::CAPACITY.min(16)));
        }
        if offset == Self::CAPACITY && (keeps_growing || is_last) {
            return self.chunks.insert(at + 1, Chunk::with_entry(key, value, Self::CAPACITY));
        }
        let cut = if keeps_growing { offset } else { half };
        let Some(mut upper) = chunk.split_off(cut) else { return };
        if offset > cut {
            upper.insert(offset - cut, key, value);
        } else {
            chunk.insert(offset, key, value);
        }
        self.chunks.insert(at + 1, upper);
    }

    /// Inserts the entry if `present` is true, and removes the key otherwise.
    pub fn set(&mut self, key: K, value: V, present: bool) {
        if present {
            self.insert(key, value);
        } else {
            self.remove(&key);
        }
    }

    /// Removes the entries in `before` and inserts those in `after`, unless the two are equal.
    pub fn replace_entries(
        &mut self,
        before: impl Iterator<Item = (K, V)> + Clone,
        after: impl Iterator<Item = (K, V)> + Clone,
    ) where
        V: PartialEq,
    {
        if before.clone().ne(after.clone()) {
            before.for_each(|(key, value)| self.set(key, value, false));
            after.for_each(|(key, value)| self.set(key, value, true));
        }
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        let at = self.chunk_of(key)?;
        let chunk = self.chunks.get_mut(at)?;
        let offset = chunk.find(key).ok()?;
        chunk.hint -= usize::from(offset < chunk.hint);
        let entries = Arc::make_mut(&mut chunk.entries);
        let (_, value) = entries.remove(offset);
        self.len -= 1;
        match entries.first() {
            None => {
                self.chunks.remove(at);
            }
            Some((k, _)) => {
                chunk.first = *k;
                if entries.len() < Self::CAPACITY / 4 {
                    self.merge_with_next(at);
                    // Archiving removes keys in ascending order, so the next chunk is still full.
                    self.merge_with_next(at.saturating_sub(1));
                }
            }
        }
        Some(value)
    }

    /// Merges a small chunk with the next one if both fit in half a chunk, which keeps the number of chunks
    /// proportional to the number of entries.
    fn merge_with_next(&mut self, at: usize) {
        let chunk_len = |i: usize| self.chunks.get(i).map_or(usize::MAX, |chunk| chunk.entries.len());
        if chunk_len(at).saturating_add(chunk_len(at + 1)) > Self::CAPACITY / 2 {
            return;
        }
        let mut next = self.chunks.remove(at + 1);
        if let Some(chunk) = self.chunks.get_mut(at) {
            Arc::make_mut(&mut chunk.entries).append(Arc::make_mut(&mut next.entries));
        }
    }

    pub fn chunks(&self) -> impl Iterator<Item = &SharedEntries<K, V>> {
        self.chunks.iter().map(|chunk| &chunk.entries)
    }

    /// The entry with the smallest key.
    pub fn first(&self) -> Option<(&K, &V)> {
        self.chunks.first().and_then(|chunk| chunk.entries.first()).map(|(k, v)| (k, v))
    }

    /// All entries in the order of their keys.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        Entries::new(&[], &self.chunks, &[])
    }

    /// The entries whose keys lie in the range, in order.
    pub fn range(&self, range: impl RangeBounds<K>) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        self.between(range.start_bound(), range.end_bound())
    }

    fn between(&self, start: Bound<&K>, end: Bound<&K>) -> Entries<'_, K, V> {
        let (first, low) = match start {
            Bound::Included(key) => self.position(key, false),
            Bound::Excluded(key) => self.position(key, true),
            Bound::Unbounded => (0, 0),
        };
        let (last, high) = match end {
            Bound::Included(key) => self.position(key, true),
            Bound::Excluded(key) => self.position(key, false),
            Bound::Unbounded => (self.chunks.len(), 0),
        };
        let entries = |chunk: usize| self.chunks.get(chunk).map_or(&[][..], |chunk| chunk.entries.as_slice());
        match first.cmp(&last) {
            Ordering::Less => Entries::new(
                entries(first).split_at(low).1,
                self.chunks.get(first + 1..last).unwrap_or_default(),
                entries(last).split_at(high).0,
            ),
            Ordering::Equal => Entries::new(entries(first).get(low..high).unwrap_or_default(), &[], &[]),
            Ordering::Greater => Entries::new(&[], &[], &[]),
        }
    }

    /// The chunk and the offset in it just before the key, or just behind it. The key need not exist.
    fn position(&self, key: &K, is_behind: bool) -> (usize, usize) {
        let at = self.chunk_of(key).unwrap_or(0);
        let Some(chunk) = self.chunks.get(at) else { return (0, 0) };
        match chunk.find(key) {
            Ok(offset) => (at, offset + usize::from(is_behind)),
            Err(offset) => (at, offset),
        }
    }
}

/// An iterator over consecutive entries. It is not made with `flat_map`, whose many helper functions would be compiled
/// again for every loop over a table.
struct Entries<'a, K, V> {
    front: &'a [(K, V)],
    middle: &'a [Chunk<K, V>],
    back: &'a [(K, V)],
}

impl<'a, K, V> Entries<'a, K, V> {
    fn new(front: &'a [(K, V)], middle: &'a [Chunk<K, V>], back: &'a [(K, V)]) -> Self {
        Self { front, middle, back }
    }
}

impl<'a, K, V> Iterator for Entries<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let [(key, value), rest @ ..] = self.front {
                self.front = rest;
                return Some((key, value));
            }
            std::hint::cold_path();
            match self.middle {
                [chunk, rest @ ..] => (self.front, self.middle) = (&chunk.entries, rest),
                [] if self.back.is_empty() => return None,
                [] => (self.front, self.back) = (self.back, &[]),
            }
        }
    }

    fn count(self) -> usize {
        self.front.len() + self.middle.iter().map(|chunk| chunk.entries.len()).sum::<usize>() + self.back.len()
    }
}

impl<K, V> DoubleEndedIterator for Entries<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        loop {
            if let [rest @ .., (key, value)] = self.back {
                self.back = rest;
                return Some((key, value));
            }
            std::hint::cold_path();
            match self.middle {
                [rest @ .., chunk] => (self.middle, self.back) = (rest, &chunk.entries),
                [] if self.front.is_empty() => return None,
                [] => (self.front, self.back) = (&[], self.front),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;
    use std::collections::BTreeMap;

    use super::*;

    /// Compares random operations with a `BTreeMap`. Clones taken along the way must never change.
    #[test]
    fn behaves_like_an_ordered_map() {
        let mut rng = seeded::Rng(42);
        let mut map: ChunkMap<u64, u64> = ChunkMap::default();
        let mut model = BTreeMap::new();
        let mut clones = Vec::new();
        for step in 0..60_000_u64 {
            let key = if step % 3 == 0 { step } else { rng.below(20_000) };
            let growing = (step / 15_000) % 2 == 0;
            match rng.below(4) {
                0 if growing => assert_eq!(map.remove(&key), model.remove(&key)),
                0..=2 if !growing => assert_eq!(map.remove(&key), model.remove(&key)),
                1 => {
                    if let Some(value) = map.get_mut(&key) {
                        *value += 1;
                        model.entry(key).and_modify(|v| *v += 1);
                    }
                }
                _ => assert_eq!(map.insert(key, step), model.insert(key, step)),
            }
            assert_eq!(map.len(), model.len());
            if step % 10_000 == 0 {
                clones.push((map.clone(), model.clone()));
            }
        }
        clones.push((map, model));
        for (map, model) in clones {
            assert!(map.iter().eq(model.iter()));
            assert_eq!(map.first(), model.first_key_value());
            for (low, high) in [(0, 0), (5, 19_000), (7_000, 7_003), (19_999, 60_000)] {
                assert!(map.range(low..high).eq(model.range(low..high)), "{low}..{high}");
                assert!(map.range(low..=high).rev().eq(model.range(low..=high).rev()), "{low}..={high}");
            }
            assert!(map.range(100..).eq(model.range(100..)));
        }
    }

    #[test]
    fn every_range_can_be_read_from_both_ends() {
        for len in [0, 1, 8, 27] {
            // Eight of these values fill a chunk.
            let mut map = ChunkMap::<u8, [u8; 4_096]>::default();
            let keys = || (0..len).map(|n| 2 * n + 1);
            keys().for_each(|key| map.set(key, [0; 4_096], true));
            let bounds = (0..=2 * len).flat_map(|key| [Bound::Included(key), Bound::Excluded(key)]);
            let bounds: Vec<_> = bounds.chain([Bound::Unbounded]).collect();
            for (&start, &end, pattern) in itertools::iproduct!(&bounds, &bounds, [0, u32::MAX, 0x5555_5555, 1, !1]) {
                let range = (start, end);
                let mut expected = keys().filter(|key| range.contains(key));
                assert_eq!(map.range(range).count(), expected.clone().count(), "{range:?}");
                let mut found = map.range(range).map(|(key, _)| *key);
                for step in 0..=len {
                    if pattern >> step & 1 == 0 {
                        assert_eq!(found.next(), expected.next(), "{range:?}");
                    } else {
                        assert_eq!(found.next_back(), expected.next_back(), "{range:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_range_is_found_without_walking_through_its_chunk() {
        /// A key that counts its comparisons.
        #[derive(Clone, Copy, PartialEq, Eq)]
        struct Counted(u64);
        thread_local!(static COMPARED: Cell<u32> = const { Cell::new(0) });
        impl Ord for Counted {
            fn cmp(&self, other: &Self) -> Ordering {
                COMPARED.set(COMPARED.get() + 1);
                self.0.cmp(&other.0)
            }
        }
        impl PartialOrd for Counted {
            fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
                Some(self.cmp(other))
            }
        }
        let mut map: ChunkMap<Counted, u64> = ChunkMap::default();
        for key in 0..10_000 {
            map.insert(Counted(key), key);
        }
        COMPARED.set(0);
        assert_eq!(map.range(Counted(1)..=Counted(2)).next_back().map(|(_, value)| *value), Some(2));
        assert!(COMPARED.get() < 50, "{} comparisons", COMPARED.get());
    }

    #[test]
    fn growing_keys_fill_their_chunks() {
        let mut map: ChunkMap<u64, u64> = ChunkMap::default();
        for key in 0..100_000 {
            map.insert(key, key);
        }
        assert_eq!(map.chunks.len(), 100_000_usize.div_ceil(ChunkMap::<u64, u64>::CAPACITY));
    }

    /// Inserts sequences of keys in front of other keys, as happens with the orders of several organizations.
    #[test]
    fn no_order_of_keys_leaves_chunks_mostly_empty() {
        const KEYS: u64 = 60_000;
        type Run = fn(u64) -> u64;
        let runs: [(&str, Run, usize); 5] = [
            ("growing", |n| n, 90),
            ("nearly growing", |n| n ^ 3, 45),
            ("falling", |n| KEYS - n, 45),
            ("falling in pairs", |n| (KEYS - n) ^ 1, 45),
            ("scattered", |n| n * 7_919 % KEYS, 45),
        ];
        for (name, run, least_percent) in runs {
            let mut map: ChunkMap<(u64, u64), ()> = ChunkMap::default();
            for n in 0..KEYS {
                for owner in 0..3 {
                    assert_eq!(map.insert((owner, run(n)), ()), None);
                }
            }
            assert!(map.iter().is_sorted() && map.iter().count() == 3 * KEYS as usize, "{name}");
            assert!((0..KEYS).all(|n| map.contains(&(1, run(n)))), "{name}");
            let percent = 100 * map.len() / (map.chunks.len() * ChunkMap::<(u64, u64), ()>::CAPACITY);
            assert!(percent >= least_percent, "{name}: {percent} % full");
            let reserved: usize = map.chunks().map(|entries| entries.capacity()).sum();
            assert!(reserved < map.len() * 13 / 10, "{name}: room for {reserved} entries");
        }
    }

    #[test]
    fn a_write_after_a_clone_copies_one_chunk() {
        let mut map: ChunkMap<u64, u64> = ChunkMap::default();
        for key in 0..100_000 {
            map.insert(key, key);
        }
        let clone = map.clone();
        map.insert(50_000, 1);
        let copied = map.chunks.iter().zip(&clone.chunks).filter(|(a, b)| !Arc::ptr_eq(&a.entries, &b.entries)).count();
        assert_eq!(copied, 1);
    }

    #[test]
    fn the_entries_that_an_ascending_removal_leaves_share_chunks() {
        let mut map = ChunkMap::<u64, u64>::default();
        (0..100_000).for_each(|key| map.set(key, key, true));
        (0..100_000).filter(|key| key % 100 != 0).for_each(|key| map.set(key, key, false));
        assert!(map.len() == 1_000 && map.chunks.len() <= 5, "{}", map.chunks.len());
    }
}
