//! Finds an organization's customers as staff type, by the beginnings of words or by part of a phone number.
//!
//! It does not use tantivy: a customer must be found the moment that it was saved, without waiting for a commit, and
//! personal data must not stay in index files after an erasure. The index catches up with the state before each query.
//! It does not learn of removed customers, so callers look up every id in the state.

mod duplicates;
mod phone;
mod prefixes;

use booking::State;
use booking::customers::{Customer, phone_numbers};
use booking::ids::{CustomerId, OrganizationId};

use crate::names::folded_spellings;
pub use duplicates::DuplicateReason;
use duplicates::Fingerprint;
use phone::{Digits, PhoneQuery};
use prefixes::PrefixIndex;

/// Further words of a query are not needed to tell people apart.
const WORDS_MAX: usize = 16;
/// The index is rebuilt when outdated entries outnumber the customers by this much.
const OUTDATED_MAX: usize = 1_000;

struct Entry {
    id: CustomerId,
    /// False once the customer has a newer entry.
    is_current: bool,
    fingerprint: Fingerprint,
}

#[derive(Default)]
pub struct CustomerIndex {
    /// The first log index whose changes are missing.
    next_index: u64,
    /// The number of entries after the last rebuild, which may include many merged records.
    built_len: usize,
    entries: Vec<Entry>,
    phones: Vec<Digits>,
    /// Further phone numbers, also from the notes, each with the number of its entry.
    noted_phones: Vec<(Digits, u32)>,
    /// The numbers of the current entries, sorted by id. A hash map would take ten times the memory.
    by_id: Vec<u32>,
    names: PrefixIndex,
    emails: PrefixIndex,
}

/// Splits at ASCII punctuation, spaces and dashes, and between letters and digits.
fn words(text: &str) -> Vec<&str> {
    let is_separator = |c: char| c.is_whitespace() || c.is_ascii_punctuation() || ('‐'..='―').contains(&c);
    let runs = text
        .split(is_separator)
        .flat_map(|word| word.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()));
    runs.filter_map(|run| std::str::from_utf8(run).ok()).collect()
}

fn add_words(index: &mut PrefixIndex, text: &str, number: u32) {
    for spelling in folded_spellings(text) {
        for word in words(&spelling) {
            index.add(word, number);
        }
    }
}

/// Raises the score of the entries that have a word with this beginning, and by one more for the whole word.
fn mark(index: &PrefixIndex, start: &str, score: u8, scores: &mut [u8]) {
    index.find(start, |number, is_whole| {
        if let Some(best) = scores.get_mut(number as usize) {
            *best = (score + u8::from(is_whole)).max(*best);
        }
    });
}

impl CustomerIndex {
    /// Adds the changes since the last call, which must have been for the same organization.
    pub fn catch_up(&mut self, state: &State, organization: OrganizationId) {
        if self.entries.len() > 2 * state.customer_count(organization).max(self.built_len) + OUTDATED_MAX {
            *self = Self::default();
        }
        let is_new = self.entries.is_empty();
        let (mut added, mut unsorted_from) = (Vec::new(), self.by_id.len());
        for customer in state.customers_changed_from(organization, self.next_index) {
            let number = self.add(customer);
            match self.position(customer.id) {
                Ok(at) => self.supersede(at, number),
                Err(at) => {
                    added.push(number);
                    unsorted_from = unsorted_from.min(at);
                }
            }
            self.next_index = customer.version + 1;
        }
        added.extend(self.by_id.drain(unsorted_from..));
        added.sort_unstable_by_key(|number| self.id_of(*number));
        self.by_id.extend(added);
        if is_new {
            self.built_len = self.entries.len();
            self.names.shrink_to_fit();
            self.emails.shrink_to_fit();
        }
    }

    fn id_of(&self, number: u32) -> Option<CustomerId> {
        self.entries.get(number as usize).map(|entry| entry.id)
    }

    /// Where the customer is in `by_id`, or where it belongs.
    fn position(&self, id: CustomerId) -> Result<usize, usize> {
        self.by_id.binary_search_by_key(&Some(id), |number| self.id_of(*number))
    }

    fn supersede(&mut self, position: usize, number: u32) {
        let old = self.by_id.get_mut(position).map(|current| std::mem::replace(current, number));
        if let Some(old) = old.and_then(|old| self.entries.get_mut(old as usize)) {
            old.is_current = false;
        }
    }

    /// Returns the number of the new entry.
    fn add(&mut self, customer: &Customer) -> u32 {
        let (number, details) = (self.entries.len() as u32, &customer.details);
        add_words(&mut self.names, &details.name, number);
        // Folding joins O'Brien into one word, but people also type only "Brien".
        if details.name.contains(['\'', '’']) {
            add_words(&mut self.names, &details.name.replace(['\'', '’'], " "), number);
        }
        details.emails.iter().for_each(|email| add_words(&mut self.emails, email, number));
        let mut phones = phone_numbers(&details.phone).into_iter().map(|phone| Digits::new(&phone));
        self.phones.push(phones.next().unwrap_or_else(|| Digits::new("")));
        self.noted_phones.extend(phones.map(|phone| (phone, number)));
        self.noted_phones.extend(Digits::all_in(&details.profile.notes).map(|phone| (phone, number)));
        self.entries.push(Entry { id: customer.id, is_current: true, fingerprint: Fingerprint::new(details) });
        number
    }

    /// A score for each entry, which is 0 unless it has all the words.
    fn scores(&self, text: &str) -> Vec<u8> {
        let spellings = folded_spellings(text);
        let spellings: Vec<Vec<&str>> = spellings.iter().map(|spelling| words(spelling)).collect();
        let count = spellings.first().map_or(0, Vec::len).min(WORDS_MAX);
        let mut totals = vec![u8::from(count > 0); self.entries.len()];
        for nth in 0..count {
            let mut scores = vec![0; totals.len()];
            for word in spellings.iter().filter_map(|words| words.get(nth)) {
                mark(&self.emails, word, 1, &mut scores);
                mark(&self.names, word, 3, &mut scores);
            }
            for (total, score) in totals.iter_mut().zip(scores) {
                *total = if *total == 0 || score == 0 { 0 } else { *total + score };
            }
        }
        totals
    }

    /// The best matches first, and of equal ones the most recently changed. Merged records are found too.
    pub fn find(&self, text: &str) -> impl Iterator<Item = CustomerId> + use<'_> {
        let mut scores = self.scores(text);
        if let Some(query) = PhoneQuery::parse(text) {
            for (_, number) in self.noted_phones.iter().filter(|(phone, _)| query.matches(*phone)) {
                if let Some(score) = scores.get_mut(*number as usize) {
                    *score = u8::MAX - 1;
                }
            }
            for (score, _) in scores.iter_mut().zip(&self.phones).filter(|(_, phone)| query.matches(**phone)) {
                *score = u8::MAX;
            }
        }
        let mut by_score = vec![Vec::new(); usize::from(u8::MAX) + 1];
        for (entry, score) in self.entries.iter().zip(scores).filter(|(_, score)| *score > 0) {
            if let Some(equal) = by_score.get_mut(usize::from(score)) {
                equal.push(entry);
            }
        }
        by_score.into_iter().flatten().rev().filter(|entry| entry.is_current).map(|entry| entry.id)
    }
}
