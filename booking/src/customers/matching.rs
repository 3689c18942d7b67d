//! Recognises a customer by their number, by an e-mail address, or by the name together with a phone number or the
//! postal address. A name alone is never enough, but it chooses among those who share an address.

use std::sync::Arc;

use itertools::Itertools as _;

use super::{Customer, CustomerDetails};
use crate::command::text;
use crate::ids::OrganizationId;
use crate::rules_version;
use crate::state::State;
use crate::store::digest;

/// A country code or an area code changes none of this many last digits.
const ENDING_DIGITS: usize = 7;
/// A number is not divided before it has this many digits, because a slash or a space often follows the area code.
const WHOLE_DIGITS_MIN: usize = 8;
/// Latin, Greek and Cyrillic end here. Their lower case is the same in every version of Unicode, so nodes that were
/// built with different compilers agree on it.
const STABLE_CASE_END: char = '\u{530}';

fn digits(text: &str) -> String {
    text.chars().filter(char::is_ascii_digit).collect()
}

/// The digits of each phone number in a field, without the leading zeros that depend on where it is dialled from.
pub fn phone_numbers(field: &str) -> Vec<String> {
    let (field, mut numbers) = (field.replace("(0)", ""), Vec::new());
    for run in field.split(|c: char| c.is_ascii_alphabetic() || ",;|:&".contains(c)) {
        let (mut number, mut left) = (String::new(), digits(run).len());
        for piece in run.split('/') {
            for (nth, group) in piece.split_whitespace().enumerate() {
                let may_begin = nth == 0 || group.starts_with(['+', '0', '(']);
                if may_begin && number.len() >= WHOLE_DIGITS_MIN && left >= ENDING_DIGITS {
                    numbers.push(std::mem::take(&mut number));
                }
                let group = digits(group);
                left -= group.len();
                number.push_str(if number.is_empty() { group.trim_start_matches('0') } else { &group });
            }
        }
        numbers.push(number);
    }
    // A short number beside a whole one is an extension.
    let has_whole = numbers.iter().any(|number| number.len() >= ENDING_DIGITS);
    numbers.retain(|number| number.len() >= if has_whole { ENDING_DIGITS - 1 } else { 1 });
    numbers
}

fn ending(number: &str) -> &str {
    number.get(number.len().saturating_sub(ENDING_DIGITS)..).unwrap_or(number)
}

/// A text without its case, spaces and ASCII punctuation.
fn folded(text: &str) -> String {
    let mut all = String::with_capacity(text.len());
    for c in text.chars().filter(|c| !c.is_ascii_whitespace() && !c.is_ascii_punctuation()) {
        match c {
            'İ' | 'ı' => all.push('i'),
            'ß' | 'ẞ' => all.push_str("ss"),
            'ς' => all.push('σ'),
            '’' => {}
            _ if c < STABLE_CASE_END => all.extend(c.to_lowercase()),
            _ => all.push(c),
        }
    }
    all
}

/// Whether two names have the same words, in any order. "Schäfer, Käthe" is "Käthe Schäfer", but "K. Schäfer" may be
/// Karl.
pub fn is_same_name(one: &str, other: &str) -> bool {
    name_words(one) == name_words(other)
}

pub(crate) fn name_words(name: &str) -> Vec<String> {
    name.split([' ', ',', '-']).map(folded).filter(|word| !word.is_empty()).sorted_unstable().collect()
}

/// Spreadsheets drop leading zeros.
pub(super) fn number_key(number: &str) -> u128 {
    digest::hash(("number", number.trim_ascii().trim_start_matches('0').to_ascii_lowercase()))
}

/// Chooses among the customers with one address. If none has the name, it is the oldest, unless the name must match.
pub(super) fn choose<'s>(
    mut customers: impl Iterator<Item = &'s Arc<Customer>>,
    name: &str,
    must_match: bool,
) -> Option<&'s Arc<Customer>> {
    let first = customers.next()?;
    if first.household().is_none() && !must_match {
        return Some(first);
    }
    let all: Vec<_> = std::iter::once(first).chain(customers).collect();
    let named = all.iter().find(|one| one.details.has_name(name));
    named.or_else(|| all.iter().find(|one| !must_match || one.details.may_have_name(name))).copied()
}

impl CustomerDetails {
    /// With or without the title and the salutation.
    pub fn has_name(&self, name: &str) -> bool {
        is_same_name(&self.name, name) || self.longer_names().any(|own| is_same_name(&own, name))
    }

    /// The name with its title, and with its salutation too.
    pub(crate) fn longer_names(&self) -> impl Iterator<Item = String> {
        let titled = self.titled_name();
        let greeted = self.profile.salutation.as_ref().map(|salutation| format!("{salutation} {titled}"));
        greeted.into_iter().chain([titled])
    }

    /// Whether what a buyer of this name gives belongs on the record. Without a name, it may be a housemate's.
    pub(super) fn is_described_by(&self, name: &str) -> bool {
        self.is_institution || self.name.is_empty() || self.has_name(name)
    }

    /// An institution's orders have the names of its people.
    pub(super) fn may_have_name(&self, name: &str) -> bool {
        name.is_empty() || self.is_described_by(name)
    }

    pub(super) fn number_key(&self) -> Option<u128> {
        self.profile.number.as_deref().map(number_key)
    }

    pub(super) fn has_other_number(&self, other: &Self) -> bool {
        self.number_key().zip(other.number_key()).is_some_and(|(own, other)| own != other)
    }

    /// The keys under which the index has those who have refused marketing at one of these phone numbers.
    pub(super) fn refused_phone_keys(&self) -> impl Iterator<Item = u128> + use<> {
        let whole = phone_numbers(&self.phone).into_iter().filter(|number| number.len() >= ENDING_DIGITS);
        whole.map(|number| digest::hash(("refused phone", ending(&number)))).sorted_unstable().dedup()
    }

    pub fn has_postal_address_of(&self, other: &Self) -> bool {
        let (own, others) = (&self.profile.postal_address, &other.profile.postal_address);
        !own.is_empty() && folded(own) == folded(others)
    }

    /// Hashes of the name with each phone number and with the postal address.
    pub(super) fn contact_keys(&self) -> Vec<u128> {
        let (all_digits, address) = (digits(&self.phone), &self.profile.postal_address);
        if all_digits.is_empty() && address.is_empty() {
            return Vec::new();
        }
        let name = folded(&self.name);
        // The ending of the whole field finds everybody who has the same `exact_contact`.
        let numbers = phone_numbers(&self.phone).into_iter().chain((!all_digits.is_empty()).then_some(all_digits));
        let mut keys: Vec<u128> = numbers.map(|number| digest::hash((&name, "phone", ending(&number)))).collect();
        keys.extend((!address.is_empty()).then(|| digest::hash((&name, "post", folded(address)))));
        keys.sort_unstable();
        keys.dedup();
        keys
    }

    /// The hashes of everything by which this customer can be recognised.
    pub(super) fn keys(&self) -> impl Iterator<Item = u128> {
        self.emails
            .iter()
            .filter_map(|email| text::address_key(email))
            .chain(self.contact_keys())
            .chain(self.number_key())
    }

    /// What had to be equal before [`rules_version::CONTACT_MATCHING`].
    fn exact_contact(&self) -> (String, String) {
        let digits = digits(&self.phone);
        let contact = if digits.is_empty() { self.profile.postal_address.to_ascii_lowercase() } else { digits };
        (self.name.to_ascii_lowercase(), contact)
    }

    /// Namesakes with different numbers stay apart, because a list may give no more than the town as their address.
    pub(super) fn has_other_phone(&self, other: &Self) -> bool {
        let (own, others) = (phone_numbers(&self.phone), phone_numbers(&other.phone));
        let is_shared = |one: &String| others.iter().any(|other| one.ends_with(other) || other.ends_with(one));
        !own.is_empty() && !others.is_empty() && !own.iter().any(is_shared)
    }
}

impl State {
    /// The customers who have the same name, and the same phone number or postal address. Oldest first.
    pub(super) fn customers_by_contact(
        &self,
        organization: OrganizationId,
        details: &CustomerDetails,
    ) -> Vec<&Arc<Customer>> {
        let is_exact = !self.follows(rules_version::CONTACT_MATCHING);
        let is_same = |found: &&Arc<Customer>| {
            found.details.exact_contact() == details.exact_contact()
                || (!is_exact && !found.details.has_other_phone(details))
        };
        let all = details.contact_keys().into_iter().flat_map(|key| self.customers_by_key(organization, key));
        let mut all: Vec<_> = all.filter(is_same).filter(|found| !found.details.has_other_number(details)).collect();
        all.sort_by_key(|found| found.id);
        all.dedup_by_key(|found| found.id);
        all
    }

    /// The customer that these details describe. With `is_by_name`, an address is not enough if the name differs.
    pub(super) fn recognise(
        &self,
        organization: OrganizationId,
        details: &CustomerDetails,
        is_by_name: bool,
    ) -> Option<&Arc<Customer>> {
        if let Some(found) =
            details.profile.number.as_deref().and_then(|number| self.customer_by_number(organization, number))
        {
            return Some(found);
        } else if details.emails.is_empty() {
            return self.customers_by_contact(organization, details).into_iter().next();
        }
        details.emails.iter().find_map(|email| {
            let all = self.customers_by_email(organization, email);
            choose(all.filter(|found| !found.details.has_other_number(details)), &details.name, is_by_name)
        })
    }

    /// Whether the address is known, but only under other names.
    pub fn name_differs(&self, organization: OrganizationId, email: &str, name: &str) -> bool {
        self.customer_by_email(organization, email).is_some()
            && choose(self.customers_by_email(organization, email), name, true).is_none()
    }
}
