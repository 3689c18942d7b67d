//! The names in a plan, each in its first spelling. Deliberately not here: which spellings mean the same name
//! (`search::names`).

use std::collections::HashMap;

use search::names::key;

/// Names of one kind, numbered as they come.
#[derive(Debug, Default)]
pub struct Names {
    /// As they were written: nearly always as before.
    written: HashMap<Box<str>, usize>,
    by_key: HashMap<String, usize>,
    first: Vec<Box<str>>,
}

/// What a name is.
#[derive(Debug, PartialEq, Eq)]
pub enum Taken {
    /// One that was not there before.
    New(usize),
    /// One that is written as before.
    Known(usize),
    /// One that is written otherwise for the first time.
    Respelled(usize),
}

impl Taken {
    pub(super) const fn number(&self) -> usize {
        match self {
            Self::New(number) | Self::Known(number) | Self::Respelled(number) => *number,
        }
    }
}

impl Names {
    /// The number of a name, which it gets if it is new.
    pub fn take(&mut self, name: &str) -> Taken {
        if let Some(known) = self.written.get(name) {
            return Taken::Known(*known);
        }
        let next = self.first.len();
        let number = *self.by_key.entry(key(name)).or_insert(next);
        self.written.insert(name.into(), number);
        if number < next {
            return Taken::Respelled(number);
        }
        self.first.push(name.into());
        Taken::New(number)
    }

    /// How it was written first.
    pub fn first(&self, number: usize) -> &str {
        self.first.get(number).map_or("", |name| name)
    }
}
