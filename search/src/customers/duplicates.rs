//! Suggests customers that may be the same person.

use std::hash::{DefaultHasher, Hash, Hasher};

use booking::customers::{CustomerDetails, phone_numbers};
use booking::ids::CustomerId;

use super::phone::Digits;
use super::{CustomerIndex, Entry, words};
use crate::names::folded_spellings;

/// In the list of all duplicates, a customer is compared with this many others that share a value. Without a limit,
/// the box office's own number on a thousand sales would make half a million pairs.
const COMPARED_MAX: usize = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DuplicateReason {
    Phone,
    NameAndPostalAddress,
    /// The e-mail addresses are equal before the @, apart from dots and anything after a plus sign.
    NameAndSimilarEmail,
    /// Nothing tells them apart: they do not both have an e-mail address, a phone number or a postal address.
    Name,
}

/// Hashes of what is compared, each 0 if it is unknown. The addresses need only tell people of the same name apart.
#[repr(Rust, packed(4))]
pub(super) struct Fingerprint {
    phone: u32,
    name: u64,
    postal_address: u32,
    mailbox: u32,
}

fn hash_words(text: &str) -> u64 {
    let folded = folded_spellings(text).pop().unwrap_or_default();
    let (mut words, mut hasher) = (words(&folded), DefaultHasher::new());
    words.sort_unstable();
    words.hash(&mut hasher);
    if words.is_empty() { 0 } else { hasher.finish() }
}

impl Fingerprint {
    pub(super) fn new(details: &CustomerDetails) -> Self {
        let mailbox = details.emails.first().and_then(|email| email.split(['+', '@']).next()).unwrap_or_default();
        Self {
            phone: phone_numbers(&details.phone).first().and_then(|first| Digits::new(first).ending()).unwrap_or(0),
            name: hash_words(&details.name),
            postal_address: hash_words(&details.profile.postal_address) as u32,
            mailbox: hash_words(&mailbox.replace('.', "")) as u32,
        }
    }

    fn compare(&self, other: &Self) -> Option<DuplicateReason> {
        let same =
            |value: fn(&Self) -> u64| (value(self) != 0 && value(other) != 0).then(|| value(self) == value(other));
        match (
            same(|f| f.phone.into()),
            same(|f| f.name),
            same(|f| f.postal_address.into()),
            same(|f| f.mailbox.into()),
        ) {
            (Some(true), ..) => Some(DuplicateReason::Phone),
            (_, Some(true), Some(true), _) => Some(DuplicateReason::NameAndPostalAddress),
            (_, Some(true), _, Some(true)) => Some(DuplicateReason::NameAndSimilarEmail),
            (None, Some(true), None, None) => Some(DuplicateReason::Name),
            _ => None,
        }
    }
}

fn pair(a: &Entry, b: &Entry) -> Option<([CustomerId; 2], DuplicateReason)> {
    a.fingerprint.compare(&b.fingerprint).map(|reason| ([a.id, b.id], reason))
}

impl CustomerIndex {
    pub fn duplicates_of(&self, id: CustomerId) -> impl Iterator<Item = ([CustomerId; 2], DuplicateReason)> {
        let own = self.position(id).ok().and_then(|at| self.entries.get(*self.by_id.get(at)? as usize));
        self.entries
            .iter()
            .filter(move |other| other.is_current && other.id != id)
            .filter_map(move |other| pair(own?, other))
    }

    /// A pair may be listed more than once.
    pub fn duplicates(&self) -> impl Iterator<Item = ([CustomerId; 2], DuplicateReason)> {
        type SortKey = fn(&Fingerprint) -> (u64, u64);
        let keys: [SortKey; 3] =
            [|f| (f.phone.into(), f.name), |f| (f.name, f.postal_address.into()), |f| (f.name, f.mailbox.into())];
        keys.into_iter().flat_map(|key| {
            let mut sorted: Vec<&Entry> =
                self.entries.iter().filter(|e| e.is_current && key(&e.fingerprint).0 != 0).collect();
            sorted.sort_by_cached_key(|entry| key(&entry.fingerprint));
            let neighbours = (0..sorted.len()).flat_map(|at| (1..=COMPARED_MAX).map(move |step| (at, at + step)));
            neighbours.filter_map(move |(a, b)| pair(sorted.get(a)?, sorted.get(b)?))
        })
    }
}
