//! The copy-on-write maps and values of which the state is made, so that a clone of it is cheap. They know nothing of
//! tickets, and are a crate of their own so that their unit tests do not compile `booking` a second time.

pub mod buckets;
pub mod chunks;
pub mod shared;
pub mod sparse;

/// An ordered map whose clone is cheap.
#[expect(clippy::len_without_is_empty, reason = "tables need only the length")]
pub trait CowMap<K, V>: Default {
    fn len(&self) -> usize;
    fn get(&self, key: &K) -> Option<&V>;
    fn get_mut(&mut self, key: &K) -> Option<&mut V>;
    /// Inserts a value, and returns the previous one.
    fn insert(&mut self, key: K, value: V) -> Option<V>;
    fn remove(&mut self, key: &K) -> Option<V>;
    /// All entries in the order of their keys.
    fn iter<'a>(&'a self) -> impl DoubleEndedIterator<Item = (&'a K, &'a V)>
    where
        K: 'a,
        V: 'a;
}
