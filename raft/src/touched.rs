//! Which records have changed since the copy in sled last looked. Deliberately not here: writing them (`write_behind`).

use booking::RecordKey;

/// Keys that are kept, repeats included. More would be over what the copy writes at a time, so it is rebuilt instead.
const KEYS_MAX: usize = 60_000;

/// See the module.
#[derive(Default)]
pub(crate) struct Touched {
    /// Empty once everything has to be copied: a busy node then only counts.
    pub(crate) keys: Vec<RecordKey>,
    /// Whether everything has to be copied.
    pub(crate) all: bool,
    /// Changes since this was last reset, whether their keys were kept or not.
    pub(crate) count: usize,
}

impl Touched {
    pub(crate) fn note(&mut self, keys: &[RecordKey]) {
        self.count += keys.len();
        if self.keys.len() + keys.len() > KEYS_MAX {
            self.give_up();
        }
        if !self.all {
            // That one changes with every entry, and is always written.
            self.keys.extend(keys.iter().filter(|key| **key != RecordKey::Meta));
        }
    }

    /// Everything has to be copied.
    pub(crate) fn give_up(&mut self) {
        (self.keys, self.all) = (Vec::new(), true);
    }
}

#[cfg(test)]
mod tests {
    use booking::ids::HoldId;

    use super::*;

    #[test]
    fn too_many_keys_are_only_counted() {
        let mut touched = Touched::default();
        let mut note = |n: usize| {
            touched.note(&[RecordKey::Meta, RecordKey::Hold(HoldId(n as u128))]);
            (touched.keys.len(), touched.all, touched.count)
        };
        assert_eq!(note(0), (1, false, 2));
        assert_eq!((1..2 * KEYS_MAX).map(&mut note).last(), Some((0, true, 4 * KEYS_MAX)));
        assert_eq!(touched.keys.capacity(), 0);
    }
}
