//! The distinct texts of orders, folded and stored side by side. People come back, so there are far fewer of them than
//! orders, and reading them all takes milliseconds.

use std::collections::HashMap;
use std::hash::BuildHasher as _;

use booking::ids::OrganizationId;
use booking::selling::orders::{Order, OrderState};
use memchr::memmem::Finder;

use super::{OrderQuery, old_number};
use crate::names::{NameQuery, folded_spellings};

#[derive(Default)]
struct OwnTexts {
    folded: Vec<u8>,
    /// The length and the number of each text.
    entries: Vec<(u32, u32)>,
}

#[derive(Default)]
pub(super) struct Texts {
    by_organization: HashMap<OrganizationId, OwnTexts>,
    /// By a keyed hash of the organization, the order's state and the text.
    numbers: HashMap<[u8; 8], u32>,
    /// For each number. Nearly all orders are paid, so few texts are stored a second time for another state.
    states: Vec<OrderState>,
}

impl Texts {
    pub(super) fn len(&self) -> usize {
        self.numbers.len()
    }

    /// Returns the number of the order's text: its buyer's name and address, its old number, its note, and the other
    /// people on its tickets.
    pub(super) fn intern(&mut self, order: &Order) -> u32 {
        let fields = [&*order.buyer.name, &order.buyer.email, old_number(order).unwrap_or_default(), &order.note];
        let others: Vec<&str> = order.other_people().collect();
        let hash = self.numbers.hasher().hash_one((order.organization, order.state, fields, &others));
        let number = self.len() as u32;
        *self.numbers.entry(hash.to_le_bytes()).or_insert_with(|| {
            let own = self.by_organization.entry(order.organization).or_default();
            let text = fields.into_iter().chain(others).flat_map(folded_spellings).collect::<Vec<_>>().join("\n");
            own.folded.extend_from_slice(text.as_bytes());
            own.entries.push((text.len() as u32, number));
            self.states.push(order.state);
            number
        })
    }

    /// For each number, whether its orders may match.
    pub(super) fn matching(&self, query: &OrderQuery<'_>) -> Vec<bool> {
        let mut matching = self.with_words(query.organization, query.any_of);
        if let Some(wanted) = query.state {
            matching.iter_mut().zip(&self.states).for_each(|(is_match, state)| *is_match &= *state == wanted);
        }
        matching
    }

    /// For each number, whether its text is the organization's and has all words of one of the queries, if any.
    fn with_words(&self, organization: OrganizationId, queries: &[NameQuery]) -> Vec<bool> {
        let mut is_match = vec![false; self.len()];
        let Some(own) = self.by_organization.get(&organization) else { return is_match };
        let mut mark = |number: u32| {
            if let Some(is_match) = is_match.get_mut(number as usize) {
                *is_match = true;
            }
        };
        if queries.is_empty() {
            own.entries.iter().for_each(|(_, number)| mark(*number));
        }
        for query in queries {
            let mut words: Vec<Vec<_>> =
                query.words.iter().map(|word| word.iter().map(Finder::new).collect()).collect();
            // The longest word is likely to be the rarest.
            words.sort_by_key(|spellings| spellings.first().map(|finder| finder.needle().len()));
            for longest in words.pop().unwrap_or_default() {
                own.find(&longest, |text, number| {
                    if words.iter().all(|spellings| spellings.iter().any(|word| word.find(text).is_some())) {
                        mark(number);
                    }
                });
            }
        }
        is_match
    }
}

impl OwnTexts {
    /// Calls `found` with each text in which the word begins.
    fn find(&self, word: &Finder<'_>, mut found: impl FnMut(&[u8], u32)) {
        let (mut start, mut next) = (0, word.find(&self.folded));
        for &(len, number) in &self.entries {
            let (Some(at), end) = (next, start + len as usize) else { return };
            if at < end {
                found(self.folded.get(start..end).unwrap_or_default(), number);
                next = word.find(self.folded.get(end..).unwrap_or_default()).map(|at| end + at);
            }
            start = end;
        }
    }
}
