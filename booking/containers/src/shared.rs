//! Lets versions of a record share their unchanged parts. Idempotency records and the change feed keep earlier versions
//! of holds and orders, which are mostly identical to the next version.

use std::fmt;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A value that clones share until one of them is borrowed mutably. It is stored, hashed and compared as the value
/// itself.
#[derive(PartialEq, Eq, Hash)]
pub struct Shared<T: ?Sized>(Arc<T>);

impl<T: ?Sized + PartialEq> Shared<T> {
    /// Replaces this value with a reference to `other` if the two are equal, which saves memory.
    pub fn share_with(&mut self, other: &Self) {
        if self == other {
            *self = other.clone();
        }
    }
}

impl<T: Clone> Shared<[T]> {
    /// Appends an item by copying the whole list, so use it only for short lists.
    pub fn push(&mut self, item: T) {
        *self = self.iter().cloned().chain([item]).collect();
    }
}

impl<T: ?Sized> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T: ?Sized> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Clone> DerefMut for Shared<T> {
    fn deref_mut(&mut self) -> &mut T {
        Arc::make_mut(&mut self.0)
    }
}

impl<T: Clone> DerefMut for Shared<[T]> {
    fn deref_mut(&mut self) -> &mut [T] {
        Arc::make_mut(&mut self.0)
    }
}

impl<T> From<T> for Shared<T> {
    fn from(value: T) -> Self {
        Self(Arc::new(value))
    }
}

impl<T, const N: usize> From<[T; N]> for Shared<[T]> {
    fn from(items: [T; N]) -> Self {
        Self(items.into())
    }
}

impl<T> FromIterator<T> for Shared<[T]> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        Self(items.into_iter().collect())
    }
}

impl<T> Default for Shared<[T]> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<'a, T> IntoIterator for &'a Shared<[T]> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<T: ?Sized + fmt::Debug> fmt::Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<T: ?Sized + Serialize> Serialize for Shared<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

impl<'de, T: ?Sized> Deserialize<'de> for Shared<T>
where
    Arc<T>: Deserialize<'de>,
{
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Arc::deserialize(deserializer).map(Self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_do_not_affect_clones() {
        let first: Shared<[u8]> = [1, 2].into();
        let (mut changed, mut longer) = (first.clone(), first.clone());
        assert!(std::ptr::eq(&raw const *first, &raw const *changed));
        changed.reverse();
        longer.push(3);
        assert_eq!([&*first, &*changed, &*longer], [&[1, 2][..], &[2, 1], &[1, 2, 3]]);

        longer.share_with(&first);
        assert_eq!(*longer, [1, 2, 3], "only what is equal is shared");
        changed.reverse();
        changed.share_with(&first);
        assert!(std::ptr::eq(&raw const *first, &raw const *changed));
    }
}
