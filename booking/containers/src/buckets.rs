//! An ordered map for keys that are hashes, split into copy-on-write buckets by the keys' top bits. The next bits give
//! the slot within the bucket, so a lookup, insertion or removal touches only a few cache lines at any size. Unevenly
//! distributed keys work too, but slowly.
//!
//! Hand-written instead of a persistent map such as `imbl`'s: its ordered map would walk a tree for every request's
//! idempotency key, and its hash map has no key order, which deterministic scans need.

use std::sync::Arc;

use crate::CowMap;

/// How many top bits of a key select its bucket. When short-lived and long-lived idempotency records have both reached
/// their limit, a bucket has about 490 entries. The first write after a clone copies one bucket.
const BITS: u32 = 12;

/// An ordered map from hashes to values that is cheap to clone.
#[derive(Debug, Clone)]
pub struct BucketMap<V> {
    /// Empty until the first insertion.
    buckets: Vec<Bucket<V>>,
    len: usize,
}

impl<V> Default for BucketMap<V> {
    fn default() -> Self {
        Self { buckets: Vec::new(), len: 0 }
    }
}

#[inline]
const fn bucket_of(key: u128) -> usize {
    (key >> (u128::BITS - BITS)) as usize
}

/// A hash table with linear probing whose entries are sorted by key.
/// Invariant: an entry is in its home slot or after it, with no empty slot in between.
#[derive(Debug, Clone)]
struct Bucket<V> {
    slots: Arc<[Option<(u128, V)>]>,
    /// How many of the slots can be home slots. The remaining slots at the end take the overflow.
    homes: usize,
    len: usize,
}

/// The home slot of a key, where probing starts. A larger key never has an earlier home slot.
#[inline]
const fn home_of(key: u128, homes: usize) -> usize {
    let fraction = (key << BITS) >> 64;
    ((fraction * homes as u128) >> 64) as usize
}

impl<V: Clone> Bucket<V> {
    /// `Ok` with the slot that has the key, or `Err` with the slot where it would be inserted.
    fn find(&self, key: u128) -> Result<usize, usize> {
        let mut at = home_of(key, self.homes);
        loop {
            match self.slots.get(at) {
                Some(Some((existing, _))) if *existing < key => at += 1,
                Some(Some((existing, _))) if *existing == key => return Ok(at),
                _ => return Err(at),
            }
        }
    }

    fn value_mut(&mut self, at: usize) -> Option<&mut V> {
        Arc::make_mut(&mut self.slots).get_mut(at)?.as_mut().map(|(_, value)| value)
    }

    /// Inserts a new key at the slot that [`Self::find`] returned.
    fn insert(&mut self, at: usize, key: u128, value: V) {
        let rest = Arc::make_mut(&mut self.slots).get_mut(at..).unwrap_or_default();
        let run = rest.iter().position(Option::is_none).and_then(|empty| rest.get_mut(..=empty));
        match run {
            Some(run) if 4 * self.len < 3 * self.homes => {
                let mut moving = Some((key, value));
                for slot in run {
                    std::mem::swap(slot, &mut moving);
                }
                self.len += 1;
            }
            _ => {
                let mut entries = self.take_all();
                entries.insert(entries.partition_point(|(existing, _)| *existing < key), (key, value));
                *self = Self::half_full(entries);
            }
        }
    }

    fn remove(&mut self, at: usize) -> Option<V> {
        let slots = Arc::make_mut(&mut self.slots);
        let (_, value) = slots.get_mut(at)?.take()?;
        let mut empty = at;
        while let Some(Some((next, _))) = slots.get(empty + 1)
            && home_of(*next, self.homes) <= empty
        {
            slots.swap(empty, empty + 1);
            empty += 1;
        }
        self.len -= 1;
        if 8 * (self.len + 1) < self.homes {
            *self = Self::half_full(self.take_all());
        }
        Some(value)
    }

    fn take_all(&mut self) -> Vec<(u128, V)> {
        // One more, for the entry that did not fit.
        let mut entries = Vec::with_capacity(self.len + 1);
        entries.extend(Arc::make_mut(&mut self.slots).iter_mut().filter_map(Option::take));
        entries
    }

    /// Builds a half-full bucket from sorted entries.
    fn half_full(entries: Vec<(u128, V)>) -> Self {
        let (len, homes) = (entries.len(), 2 * entries.len());
        let mut slots = Vec::with_capacity(homes + len + len.div_ceil(16));
        for (key, value) in entries {
            slots.resize(slots.len().max(home_of(key, homes)), None);
            slots.push(Some((key, value)));
        }
        slots.resize(slots.len().max(homes) + len.div_ceil(16), None);
        Self { slots: slots.into(), homes, len }
    }
}

impl<V: Clone> CowMap<u128, V> for BucketMap<V> {
    fn len(&self) -> usize {
        self.len
    }

    fn get(&self, key: &u128) -> Option<&V> {
        let bucket = self.buckets.get(bucket_of(*key))?;
        bucket.slots.get(bucket.find(*key).ok()?)?.as_ref().map(|(_, value)| value)
    }

    fn get_mut(&mut self, key: &u128) -> Option<&mut V> {
        let bucket = self.buckets.get_mut(bucket_of(*key))?;
        bucket.value_mut(bucket.find(*key).ok()?)
    }

    fn insert(&mut self, key: u128, value: V) -> Option<V> {
        if self.buckets.is_empty() {
            self.buckets = vec![Bucket::half_full(Vec::new()); 1 << BITS];
        }
        let bucket = self.buckets.get_mut(bucket_of(key))?;
        match bucket.find(key) {
            Ok(at) => bucket.value_mut(at).map(|existing| std::mem::replace(existing, value)),
            Err(at) => {
                bucket.insert(at, key, value);
                self.len += 1;
                None
            }
        }
    }

    fn remove(&mut self, key: &u128) -> Option<V> {
        let bucket = self.buckets.get_mut(bucket_of(*key))?;
        let value = bucket.remove(bucket.find(*key).ok()?)?;
        self.len -= 1;
        Some(value)
    }

    fn iter<'a>(&'a self) -> impl DoubleEndedIterator<Item = (&'a u128, &'a V)>
    where
        V: 'a,
    {
        self.buckets.iter().flat_map(|bucket| bucket.slots.iter().flatten().map(|(k, v)| (k, v)))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    /// Turns a number into a key that is distributed like a hash.
    fn key(n: u64) -> u128 {
        let mixed = |n: u64| u128::from(n.wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29));
        mixed(n) << 64 | mixed(n.wrapping_add(7))
    }

    #[test]
    fn behaves_like_an_ordered_map_and_clones_are_unaffected() {
        let (mut map, mut model) = (BucketMap::default(), BTreeMap::new());
        assert_eq!(map.remove(&1), None);
        let mut clones = Vec::new();
        for step in 0..60_000_u64 {
            let k = key(step.wrapping_mul(6_364_136_223_846_793_005) >> 50);
            match step % 5 {
                0 | 1 => assert_eq!(map.insert(k, step), model.insert(k, step)),
                2 => assert_eq!(map.remove(&k), model.remove(&k)),
                3 => assert_eq!(map.get_mut(&k), model.get_mut(&k)),
                _ => assert_eq!(map.get(&k), model.get(&k)),
            }
            assert_eq!(map.len(), model.len());
            if step % 20_000 == 0 {
                clones.push((map.clone(), model.clone()));
            }
        }
        clones.push((map, model));
        for (map, model) in clones {
            assert!(map.iter().eq(model.iter()));
            assert!(map.iter().rev().eq(model.iter().rev()));
        }
    }

    /// The keys all fall into one bucket, so that the bucket grows, overflows and shrinks.
    #[test]
    fn keys_need_not_be_spread_evenly() {
        let layouts: [fn(u64) -> u128; 4] =
            [|n| key(n) >> BITS, u128::from, |n| u128::MAX - u128::from(n), |n| key(n % 5) >> BITS ^ u128::from(n)];
        for layout in layouts {
            let (mut map, mut model) = (BucketMap::default(), BTreeMap::new());
            for step in 0..4_000_u64 {
                let k = layout(step * 7_919 % 1_000);
                if step < 1_000 || (step < 3_000 && step % 3 == 0) {
                    assert_eq!(map.insert(k, step), model.insert(k, step));
                } else {
                    assert_eq!(map.remove(&k), model.remove(&k));
                }
                if step % 50 == 0 {
                    assert!(map.iter().eq(model.iter()) && model.iter().all(|(k, v)| map.get(k) == Some(v)));
                }
            }
            assert!(map.buckets.iter().all(|bucket| bucket.len == 0 && bucket.slots.len() <= 16));
        }
    }

    #[test]
    fn an_entry_is_close_to_its_home_at_any_size() {
        for len in [10_000, 1_000_000] {
            let mut map = BucketMap::default();
            for n in 0..len {
                map.insert(key(n as u64), ());
            }
            let displacement = |bucket: &Bucket<()>| -> usize {
                let entries = bucket.slots.iter().enumerate();
                entries.filter_map(|(at, slot)| Some(at - home_of(slot.as_ref()?.0, bucket.homes))).sum()
            };
            assert!(map.buckets.iter().map(displacement).sum::<usize>() < 2 * len);
            assert!(map.buckets.iter().map(|bucket| bucket.slots.len()).sum::<usize>() < 3 * len);
        }
    }

    #[test]
    fn a_write_after_a_clone_copies_one_bucket() {
        let mut map = BucketMap::default();
        for n in 0..100_000 {
            map.insert(key(n), n);
        }
        let clone = map.clone();
        map.insert(key(5), 6);
        let copied = map.buckets.iter().zip(&clone.buckets).filter(|(a, b)| !Arc::ptr_eq(&a.slots, &b.slots)).count();
        assert_eq!(copied, 1);
    }
}
