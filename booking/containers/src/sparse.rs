//! A group of fields that most records leave empty.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub trait SharedDefault: Default + PartialEq + 'static {
    /// Equal to [`Default::default`].
    fn shared_default() -> &'static Self;
}

/// Takes one word and no allocation while it has the default value. It is compared, hashed and stored like that value,
/// so replicas agree whether or not they have allocated it.
#[derive(Debug, Clone, Default)]
pub struct Sparse<T>(Option<Box<T>>);

impl<T: SharedDefault> From<T> for Sparse<T> {
    fn from(value: T) -> Self {
        Self((value != *T::shared_default()).then(|| Box::new(value)))
    }
}

impl<T: SharedDefault> Deref for Sparse<T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.0.as_deref().unwrap_or_else(|| T::shared_default())
    }
}

impl<T: SharedDefault> DerefMut for Sparse<T> {
    fn deref_mut(&mut self) -> &mut T {
        self.0.get_or_insert_default()
    }
}

impl<T: SharedDefault> PartialEq for Sparse<T> {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl<T: SharedDefault + Eq> Eq for Sparse<T> {}

impl<T: SharedDefault + Hash> Hash for Sparse<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (**self).hash(state);
    }
}

impl<T: SharedDefault + Serialize> Serialize for Sparse<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        (**self).serialize(serializer)
    }
}

impl<'de, T: SharedDefault + Deserialize<'de>> Deserialize<'de> for Sparse<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        T::deserialize(deserializer).map(Self::from)
    }
}

#[cfg(test)]
mod tests {
    use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

    use super::*;

    impl SharedDefault for u64 {
        fn shared_default() -> &'static Self {
            &0
        }
    }

    #[test]
    fn a_value_that_was_reset_cannot_be_told_from_one_that_was_never_set() {
        let (never_set, mut reset) = (Sparse::from(0_u64), Sparse::from(7_u64));
        assert_ne!(never_set, reset);
        *reset = 0;
        assert!(never_set.0.is_none() && reset.0.is_some());
        assert_eq!(never_set, reset);
        let hasher = BuildHasherDefault::<DefaultHasher>::default();
        assert_eq!([hasher.hash_one(&never_set), hasher.hash_one(&reset)], [hasher.hash_one(0_u64); 2]);
    }
}
