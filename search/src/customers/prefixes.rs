//! Finds words by their beginnings. They are grouped by their first two bytes and a search reads the whole group, which
//! needs a third of the memory of a sorted map, and no sorting.

use std::collections::BTreeMap;

#[derive(Default)]
struct Group {
    /// The words, one after the other.
    bytes: Vec<u8>,
    /// Where each word ends, and its number.
    ends: Vec<(u32, u32)>,
}

#[derive(Default)]
pub(super) struct PrefixIndex(BTreeMap<(u8, u8), Group>);

fn group_key(word: &str, padding: u8) -> (u8, u8) {
    let mut bytes = word.bytes();
    (bytes.next().unwrap_or(padding), bytes.next().unwrap_or(padding))
}

impl PrefixIndex {
    pub(super) fn add(&mut self, word: &str, number: u32) {
        let group = self.0.entry(group_key(word, 0)).or_default();
        group.bytes.extend_from_slice(word.as_bytes());
        group.ends.push((group.bytes.len() as u32, number));
    }

    /// Calls `found` with the number of each word that has this beginning, and whether that is the whole word.
    pub(super) fn find(&self, start: &str, mut found: impl FnMut(u32, bool)) {
        for (_, group) in self.0.range(group_key(start, 0)..=group_key(start, u8::MAX)) {
            let mut from = 0;
            for &(end, number) in &group.ends {
                let word = group.bytes.get(from..end as usize).unwrap_or_default();
                if word.starts_with(start.as_bytes()) {
                    found(number, word.len() == start.len());
                }
                from = end as usize;
            }
        }
    }

    pub(super) fn shrink_to_fit(&mut self) {
        for group in self.0.values_mut() {
            group.bytes.shrink_to_fit();
            group.ends.shrink_to_fit();
        }
    }
}
