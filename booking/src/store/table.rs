//! Tables own the records of a kind: with what they are found and counted by, and one function each that inserts, changes and
//! removes. Loading uses the same functions.
//! Invariant: nothing else changes a record or an index, and every change goes through the journal, which keeps the digest and says
//! what was touched: so neither the digest, the copy on disk nor an index can miss one.

use std::hash::Hash;
use std::marker::PhantomData;
use std::ops::RangeBounds;
use std::sync::Arc;

use crate::legacy::records::{self as legacy, DigestOffset};
use crate::state::State;
use crate::store::buckets::BucketMap;
use crate::store::chunks::ChunkMap;
use crate::store::digest::Digest;
use crate::store::loader::Loading;
use crate::store::record::{Record, RecordKey};

/// What the changes of one proposal did to the records.
#[derive(Debug, Default)]
pub(crate) struct Journal {
    /// Digest of all records.
    pub(crate) digest: Digest,
    /// Present as long as records are stored in their old form.
    pub(crate) legacy_offset: Option<DigestOffset>,
    /// Records changed, in order; may repeat a key.
    pub(crate) touched: Vec<RecordKey>,
    /// What was stored before each change, for the records that the change feed follows.
    pub(crate) replaced: Vec<(RecordKey, Option<Record>)>,
}

/// A journal's digest at one moment.
#[derive(Clone, Copy)]
pub(crate) struct Checkpoint(Digest, Option<DigestOffset>);

impl Journal {
    pub(crate) fn checkpoint(&self) -> Checkpoint {
        Checkpoint(self.digest, self.legacy_offset)
    }

    /// For a rule that has put the state back to what it was at the checkpoint.
    pub(crate) fn roll_back(&mut self, checkpoint: Checkpoint) {
        Checkpoint(self.digest, self.legacy_offset) = checkpoint;
    }

    fn touch<V: Stored>(&mut self, key: V::Key, before: Option<&Arc<V>>) {
        let key = V::record_key(key);
        self.touched.push(key);
        if matches!(key, RecordKey::Order(_) | RecordKey::Event(_) | RecordKey::Showtime(_) | RecordKey::Entry(_)) {
            let mut before = before.cloned().map(V::record);
            if let Some(before) = before.as_mut().filter(|_| self.legacy_offset.is_some()) {
                legacy::split(before);
            }
            self.replaced.push((key, before));
        }
    }

    /// Adds a record to the digest, or takes it out.
    fn hash<V: Stored>(&mut self, key: V::Key, value: &Arc<V>, is_there: bool) {
        let key = V::record_key(key);
        if is_there {
            self.digest.add((key, &**value));
        } else {
            self.digest.remove((key, &**value));
        }
        if let Some(offset) = &mut self.legacy_offset {
            offset.follow(key, &V::record(value.clone()), is_there, &mut self.touched);
        }
    }
}

/// A kind of record: `record` has all of them.
pub(crate) trait Stored: Clone + Hash + 'static {
    /// What names one of them.
    type Key: Ord + Copy + Hash;
    /// Its name among all records.
    fn record_key(key: Self::Key) -> RecordKey;
    /// One of them among all records.
    fn record(value: Arc<Self>) -> Record;
    /// All records of this kind, read-only: for code that looks across modules, such as invariants and snapshots.
    fn scan(state: &State) -> impl Iterator<Item = (Self::Key, &Arc<Self>)>;
}

/// Who owns the records of a kind: a [`Table`], or what has them in it.
pub(crate) trait Owner<V: Stored> {
    /// The record under the key.
    fn find(&self, key: V::Key) -> Option<&Arc<V>>;
    /// Every record, in key order.
    fn scan(&self) -> impl Iterator<Item = (V::Key, &Arc<V>)>;
    /// Takes a stored record in.
    fn load(&mut self, loading: &mut Loading, key: V::Key, value: Arc<V>);
    /// Whether what is derived of the records says what they say. For the invariants.
    fn agrees(&self) -> bool;
}

/// Implements [`Owner`] for a module's struct of tables, so that they can be stored and loaded while the fields stay
/// private to the module.
macro_rules! owner {
    ($owner:ty { $($table:ident: $value:ty),+ $(,)? }) => {
        const _: () = {
            use $crate::store::loader::Loading;
            use $crate::store::table::{Owner, Stored};

            $(impl Owner<$value> for $owner {
                fn find(&self, key: <$value as Stored>::Key) -> Option<&std::sync::Arc<$value>> {
                    self.$table.find(key)
                }

                fn scan(&self) -> impl Iterator<Item = (<$value as Stored>::Key, &std::sync::Arc<$value>)> {
                    self.$table.scan()
                }

                fn load(&mut self, loading: &mut Loading, key: <$value as Stored>::Key, value: std::sync::Arc<$value>) {
                    self.$table.load(loading, key, value);
                }

                fn agrees(&self) -> bool {
                    self.$table.agrees()
                }
            })+
        };
    };
}
pub(crate) use owner;

/// What the records of a kind are found and counted by: made of the records alone, and kept by their table.
pub(crate) trait Index<V: Stored>: Default + PartialEq {
    /// What of a record it goes by.
    type Entry: PartialEq;
    /// That of one record.
    fn entry(key: V::Key, record: &Arc<V>) -> Self::Entry;
    /// Takes it in, or out.
    fn set(&mut self, entry: &Self::Entry, is_there: bool);
    /// A record has changed.
    fn change(&mut self, before: &Self::Entry, after: &Self::Entry) {
        if before != after {
            self.set(before, false);
            self.set(after, true);
        }
    }
}

/// Found by their keys only.
impl<V: Stored> Index<V> for () {
    type Entry = ();
    fn entry(_: V::Key, _: &Arc<V>) {}
    fn set(&mut self, (): &(), _: bool) {}
}

/// An ordered map whose clone is cheap.
pub(crate) trait CowMap<K, V>: Default {
    /// How many entries there are.
    fn len(&self) -> usize;
    /// The value under the key.
    fn get(&self, key: &K) -> Option<&V>;
    /// The value under the key, to change.
    fn get_mut(&mut self, key: &K) -> Option<&mut V>;
    /// Puts a value under the key; returns what was there.
    fn insert(&mut self, key: K, value: V) -> Option<V>;
    /// Takes the key out; returns what was there.
    fn remove(&mut self, key: &K) -> Option<V>;
    /// All entries in the order of their keys.
    fn iter<'a>(&'a self) -> impl DoubleEndedIterator<Item = (&'a K, &'a V)>
    where
        K: 'a,
        V: 'a;
}

/// All records of a kind, in the order of their keys, in copy-on-write chunks.
#[derive(Debug, Clone)]
pub(crate) struct Table<V: Stored, I = (), M = ChunkMap<<V as Stored>::Key, Arc<V>>> {
    map: M,
    index: I,
    of: PhantomData<V>,
}

/// A table whose keys are hashes.
pub(crate) type HashedTable<V, I> = Table<V, I, BucketMap<Arc<V>>>;

impl<V: Stored, I: Default, M: Default> Default for Table<V, I, M> {
    fn default() -> Self {
        Self { map: M::default(), index: I::default(), of: PhantomData }
    }
}

impl<V: Stored, I> Table<V, I> {
    /// The records whose keys lie in the range, in order.
    pub(crate) fn range(
        &self,
        range: impl RangeBounds<V::Key> + Clone,
    ) -> impl DoubleEndedIterator<Item = (&V::Key, &Arc<V>)> {
        self.map.range(range)
    }
}

impl<V: Stored, I: Index<V>, M: CowMap<V::Key, Arc<V>>> Table<V, I, M> {
    /// The record under the key.
    pub(crate) fn get(&self, key: &V::Key) -> Option<&Arc<V>> {
        self.map.get(key)
    }

    /// Whether the key is there.
    pub(crate) fn contains(&self, key: &V::Key) -> bool {
        self.map.get(key).is_some()
    }

    /// How many records there are.
    pub(crate) fn len(&self) -> usize {
        self.map.len()
    }

    /// Whether there is none.
    pub(crate) fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// All records in the order of their keys.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = (&V::Key, &Arc<V>)> {
        self.map.iter()
    }

    /// What they are found and counted by.
    pub(crate) fn index(&self) -> &I {
        &self.index
    }

    /// Puts a record under the key, in place of what was there.
    pub(crate) fn insert(&mut self, journal: &mut Journal, key: V::Key, value: Arc<V>) {
        journal.hash(key, &value, true);
        let entry = I::entry(key, &value);
        let old = self.map.insert(key, value);
        journal.touch(key, old.as_ref());
        if let Some(old) = old {
            journal.hash(key, &old, false);
            self.index.change(&I::entry(key, &old), &entry);
        } else {
            self.index.set(&entry, true);
        }
    }

    /// Changes the record under the key, if it is there; returns what the change returns.
    pub(crate) fn update<R>(
        &mut self,
        journal: &mut Journal,
        key: V::Key,
        change: impl FnOnce(&mut V) -> R,
    ) -> Option<R> {
        let slot = self.map.get_mut(&key)?;
        journal.touch(key, Some(&*slot));
        journal.hash(key, slot, false);
        let before = I::entry(key, slot);
        let result = change(Arc::make_mut(slot));
        journal.hash(key, slot, true);
        self.index.change(&before, &I::entry(key, slot));
        Some(result)
    }

    /// Takes the record out.
    pub(crate) fn remove(&mut self, journal: &mut Journal, key: V::Key) -> Option<Arc<V>> {
        let old = self.map.remove(&key)?;
        journal.touch(key, Some(&old));
        journal.hash(key, &old, false);
        self.index.set(&I::entry(key, &old), false);
        Some(old)
    }
}

impl<V: Stored, I: Index<V>, M: CowMap<V::Key, Arc<V>>> Owner<V> for Table<V, I, M> {
    fn find(&self, key: V::Key) -> Option<&Arc<V>> {
        self.get(&key)
    }

    fn scan(&self) -> impl Iterator<Item = (V::Key, &Arc<V>)> {
        self.iter().map(|(key, value)| (*key, value))
    }

    fn load(&mut self, loading: &mut Loading, key: V::Key, value: Arc<V>) {
        self.insert(&mut loading.journal, key, value);
    }

    fn agrees(&self) -> bool {
        let mut fresh = I::default();
        self.iter().for_each(|(key, value)| fresh.set(&I::entry(*key, value), true));
        fresh == self.index
    }
}
