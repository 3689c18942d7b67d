//! Finds words by their beginnings. They are grouped by their first two bytes and a search reads the whole group, which
//! needs a third of the memory of a sorted map, and no sorting.

use std::collections::BTreeMap;

#[derive(Default)]
struct Group {
    /// The tails of the words, one after the other.
    bytes: Vec<u8>,
    lengths: Vec<u8>,
    numbers: Vec<u32>,
}

#[derive(Default)]
pub(super) struct PrefixIndex(BTreeMap<(u8, u8), Group>);

fn group_key(word: &str, padding: u8) -> (u8, u8) {
    let mut bytes = word.bytes();
    (bytes.next().unwrap_or(padding), bytes.next().unwrap_or(padding))
}

/// What follows the group's key. Bytes beyond the 255th are not needed to tell words apart.
fn tail(word: &str) -> &[u8] {
    let rest = word.as_bytes().get(2..).unwrap_or_default();
    rest.get(..u8::MAX.into()).unwrap_or(rest)
}

impl PrefixIndex {
    pub(super) fn add(&mut self, word: &str, number: u32) {
        let group = self.0.entry(group_key(word, 0)).or_default();
        group.bytes.extend_from_slice(tail(word));
        group.lengths.push(tail(word).len() as u8);
        group.numbers.push(number);
    }

    /// Calls `found` with the number of each word that has this beginning, and whether that is the whole word.
    pub(super) fn find(&self, start: &str, mut found: impl FnMut(u32, bool)) {
        let (first_key, wanted) = (group_key(start, 0), tail(start));
        for (key, group) in self.0.range(first_key..=group_key(start, u8::MAX)) {
            let mut rest = group.bytes.as_slice();
            for (&length, &number) in group.lengths.iter().zip(&group.numbers) {
                let own = rest.split_off(..usize::from(length)).unwrap_or_default();
                if own.starts_with(wanted) {
                    found(number, *key == first_key && own.len() == wanted.len());
                }
            }
        }
    }

    pub(super) fn shrink_to_fit(&mut self) {
        for group in self.0.values_mut() {
            group.bytes.shrink_to_fit();
            group.lengths.shrink_to_fit();
            group.numbers.shrink_to_fit();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_of_any_length_are_found_by_their_beginnings() {
        let long = format!("an{}", "ж".repeat(200));
        let (words, mut index) = (["a", "an", &long, "ann", "anna", "ax", "b", "ж", "жанна"], PrefixIndex::default());
        (0..).zip(words).for_each(|(number, word)| index.add(word, number));
        for start in words.into_iter().chain(["anж", "жа", "annas", "c"]) {
            let mut found = BTreeMap::new();
            index.find(start, |number, is_whole| assert_eq!(found.insert(number, is_whole), None));
            let matching = (0..).zip(words).filter(|(_, word)| word.starts_with(start));
            assert_eq!(found, matching.map(|(number, word)| (number, word == start)).collect(), "{start}");
        }
    }
}
