//! Which records have changed since the copy in sled last looked. Deliberately not here: writing them (`write_behind`).

use booking::RecordKey;

/// Keys that are kept, repeats included. More would be over what the copy writes at a time, so it is rebuilt instead.
pub const KEYS_MAX: usize = 60_000;

/// See the module.
#[derive(Default)]
pub struct Touched {
    /// Empty once everything has to be copied: a busy node then only counts.
    pub keys: Vec<RecordKey>,
    /// Whether everything has to be copied.
    pub all: bool,
    /// Changes since this was last reset, whether their keys were kept or not.
    pub count: usize,
}

impl Touched {
    pub fn note(&mut self, keys: &[RecordKey]) {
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
