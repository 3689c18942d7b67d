//! A table owns the records of one kind and their index, with one function each to insert, update and remove a record.
//! Loading uses the same functions.
//!
//! Invariant: nothing else changes a record or an index, and every change goes through the journal, which maintains the
//! digest and lists the changed keys. So neither the digest, the copy on disk nor an index can miss a change.

use std::hash::Hash;
use std::marker::PhantomData;
use std::ops::RangeBounds;
use std::sync::Arc;

use smallvec::SmallVec;

use containers::CowMap;

use crate::catalogue::prices::places::PricedPlaces;
use crate::ids::HoldId;
use crate::limits;
use crate::selling::holds::HoldState;
use crate::state::State;
use crate::store::buckets::BucketMap;
use crate::store::chunks::{ChunkMap, SharedEntries};
use crate::store::digest::Digest;
use crate::store::legacy::records::{self as legacy, DigestOffset};
use crate::store::loader::Loading;
use crate::store::record::{Record, RecordKey};
use crate::store::shared::Shared;

/// Tracks the changes that one proposal makes to records.
#[derive(Debug, Clone, Default)]
pub(crate) struct Journal {
    /// Digest of all records.
    pub(crate) digest: Digest,
    /// The correction from `digest` to the digest of the records' legacy form. `None` once records are no longer stored
    /// in that form.
    pub(crate) legacy_offset: Option<DigestOffset>,
    /// The keys of the changed records, in order; a key may repeat.
    pub(crate) touched: Vec<RecordKey>,
    /// The value before each change, for the kinds of records that the change feed reports.
    pub(crate) replaced: SmallVec<(RecordKey, Option<Record>), 2>,
    /// The places of each active hold before each change.
    pub(crate) former_places: SmallVec<(HoldId, Shared<PricedPlaces>), 2>,
}

/// A saved copy of a journal's digest, for [`Journal::roll_back`].
#[derive(Clone, Copy)]
pub(crate) struct Checkpoint(Digest, Option<DigestOffset>);

impl Journal {
    pub(crate) fn checkpoint(&self) -> Checkpoint {
        Checkpoint(self.digest, self.legacy_offset)
    }

    /// Restores the digest. The calling rule must itself restore the state to what it was at the checkpoint.
    pub(crate) fn roll_back(&mut self, checkpoint: Checkpoint) {
        Checkpoint(self.digest, self.legacy_offset) = checkpoint;
    }

    fn touch<V: Stored>(&mut self, key: V::Key, before: Option<&Arc<V>>) {
        let key = V::record_key(key);
        self.touched.push(key);
        if matches!(
            key,
            RecordKey::Order(_)
                | RecordKey::Event(_)
                | RecordKey::Showtime(_)
                | RecordKey::Entry(_)
                | RecordKey::Customer(_)
        ) {
            let mut before = before.cloned().map(V::record);
            if let Some(before) = before.as_mut().filter(|_| self.legacy_offset.is_some()) {
                legacy::split(before);
            }
            self.replaced.push((key, before));
        } else if let RecordKey::Hold(id) = key
            && let Some(Record::Hold(hold)) = before.cloned().map(V::record)
            && hold.state == HoldState::Active
        {
            self.former_places.push((id, hold.places.clone()));
        }
    }

    /// Adds a record to the digest if `present` is true, and removes it otherwise.
    fn update_digest<V: Stored>(&mut self, key: V::Key, value: &Arc<V>, present: bool) {
        let key = V::record_key(key);
        if present {
            self.digest.add((key, &**value));
        } else {
            self.digest.remove((key, &**value));
        }
        if let Some(offset) = &mut self.legacy_offset {
            offset.track(key, &V::record(value.clone()), present, &mut self.touched);
        }
    }
}

/// A kind of record. The `records!` macro in the `record` module implements this for every kind.
pub(crate) trait Stored: Clone + Hash + 'static {
    type Key: Ord + Copy + Hash;
    fn record_key(key: Self::Key) -> RecordKey;
    fn record(value: Arc<Self>) -> Record;
    /// All records of this kind, read-only: for code that looks across modules, such as invariants and snapshots.
    fn scan(state: &State) -> impl Iterator<Item = (Self::Key, &Arc<Self>)>;
}

/// The owner of one kind of record: a [`Table`], or a struct that contains one.
pub(crate) trait Owner<V: Stored> {
    fn find(&self, key: V::Key) -> Option<&Arc<V>>;
    /// Every record, in key order.
    fn scan(&self) -> impl Iterator<Item = (V::Key, &Arc<V>)>;
    /// Inserts a record that was read from storage.
    fn load(&mut self, loading: &mut Loading, key: V::Key, value: Arc<V>);
    /// Whether the index matches the records. Used by the invariants.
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

/// A secondary index. It is derived from the records alone, and their table keeps it up to date.
pub(crate) trait Index<V: Stored>: Default + PartialEq {
    /// The parts of a record that the index depends on.
    type Entry: PartialEq;
    fn entry(key: V::Key, record: &Arc<V>) -> Self::Entry;
    /// Adds the entry to the index if `present` is true, and removes it otherwise.
    fn set(&mut self, entry: &Self::Entry, present: bool);
    /// Updates the index after a record has changed.
    fn change(&mut self, before: &Self::Entry, after: &Self::Entry) {
        if before != after {
            self.set(before, false);
            self.set(after, true);
        }
    }
}

/// No index: records are found only by their key.
impl<V: Stored> Index<V> for () {
    type Entry = ();
    fn entry(_: V::Key, _: &Arc<V>) {}
    fn set(&mut self, (): &(), _: bool) {}
}

/// All records of a kind, in the order of their keys, in copy-on-write chunks.
#[derive(Debug, Clone)]
pub(crate) struct Table<V: Stored, I = (), M = ChunkMap<<V as Stored>::Key, Arc<V>>> {
    map: M,
    index: I,
    marker: PhantomData<V>,
}

/// A table whose keys are evenly distributed hashes, which a [`BucketMap`] finds faster than a [`ChunkMap`].
pub(crate) type HashedTable<V, I> = Table<V, I, BucketMap<Arc<V>>>;

impl<V: Stored, I: Default, M: Default> Default for Table<V, I, M> {
    fn default() -> Self {
        Self { map: M::default(), index: I::default(), marker: PhantomData }
    }
}

impl<V: Stored> Table<V> {
    /// Adds an index that is built from all records at once.
    pub(crate) fn indexed<I: Index<V> + for<'a> FromIterator<&'a V>>(self) -> Table<V, I> {
        let index = self.iter().map(|(_, record)| &**record).collect();
        Table { map: self.map, index, marker: PhantomData }
    }
}

impl<V: Stored, I> Table<V, I> {
    pub(crate) fn chunks(&self) -> impl Iterator<Item = &SharedEntries<V::Key, Arc<V>>> {
        self.map.chunks()
    }

    /// The records whose keys lie in the range, in order.
    pub(crate) fn range(&self, range: impl RangeBounds<V::Key>) -> impl DoubleEndedIterator<Item = (&V::Key, &Arc<V>)> {
        self.map.range(range)
    }
}

impl<V: Stored + PartialEq, I: Index<V>> Table<V, I> {
    /// Edits all records, and stores those that changed. Only for small tables.
    pub(crate) fn edit_all(&mut self, journal: &mut Journal, edit: impl Fn(&mut V)) {
        let keys: Vec<V::Key> = self.iter().map(|(key, _)| *key).collect();
        self.edit_each(journal, keys, edit);
    }

    /// Edits one batch of records, and stores those that changed. Returns the key at which to continue.
    pub(crate) fn edit_batch(&mut self, journal: &mut Journal, from: V::Key, edit: impl Fn(&mut V)) -> Option<V::Key> {
        let mut rest = self.range(from..).map(|(key, _)| *key);
        let keys: Vec<V::Key> = rest.by_ref().take(limits::REPAIRED_PER_TICK_MAX).collect();
        let next = rest.next();
        drop(rest);
        self.edit_each(journal, keys, edit);
        next
    }

    fn edit_each(&mut self, journal: &mut Journal, keys: Vec<V::Key>, edit: impl Fn(&mut V)) {
        for key in keys {
            let Some(before) = self.get(&key) else { continue };
            let mut after = V::clone(before);
            edit(&mut after);
            if after != **before {
                self.insert(journal, key, Arc::new(after));
            }
        }
    }
}

impl<V: Stored, I: Index<V>, M: CowMap<V::Key, Arc<V>>> Table<V, I, M> {
    pub(crate) fn get(&self, key: &V::Key) -> Option<&Arc<V>> {
        self.map.get(key)
    }

    pub(crate) fn contains(&self, key: &V::Key) -> bool {
        self.map.get(key).is_some()
    }

    pub(crate) fn len(&self) -> usize {
        self.map.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// All records in the order of their keys.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = (&V::Key, &Arc<V>)> {
        self.map.iter()
    }

    pub(crate) fn index(&self) -> &I {
        &self.index
    }

    /// Inserts a record, replacing any that has the same key.
    pub(crate) fn insert(&mut self, journal: &mut Journal, key: V::Key, value: Arc<V>) {
        journal.update_digest(key, &value, true);
        let entry = I::entry(key, &value);
        let old = self.map.insert(key, value);
        journal.touch(key, old.as_ref());
        if let Some(old) = old {
            journal.update_digest(key, &old, false);
            self.index.change(&I::entry(key, &old), &entry);
        } else {
            self.index.set(&entry, true);
        }
    }

    /// Updates a record and returns the closure's result; `None` if the key does not exist.
    pub(crate) fn update<R>(
        &mut self,
        journal: &mut Journal,
        key: V::Key,
        change: impl FnOnce(&mut V) -> R,
    ) -> Option<R> {
        let slot = self.map.get_mut(&key)?;
        journal.touch(key, Some(&*slot));
        journal.update_digest(key, slot, false);
        let before = I::entry(key, slot);
        let result = change(Arc::make_mut(slot));
        journal.update_digest(key, slot, true);
        self.index.change(&before, &I::entry(key, slot));
        Some(result)
    }

    pub(crate) fn remove(&mut self, journal: &mut Journal, key: V::Key) -> Option<Arc<V>> {
        let old = self.map.remove(&key)?;
        journal.touch(key, Some(&old));
        journal.update_digest(key, &old, false);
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
