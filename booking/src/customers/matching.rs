//! Recognises a customer by an e-mail address, or by the name together with a phone number or the postal address. A
//! name alone is never enough.

use std::sync::Arc;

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

impl CustomerDetails {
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
        self.emails.iter().filter_map(|email| text::address_key(email)).chain(self.contact_keys())
    }

    /// What had to be equal before [`rules_version::CONTACT_MATCHING`].
    fn exact_contact(&self) -> (String, String) {
        let digits = digits(&self.phone);
        let contact = if digits.is_empty() { self.profile.postal_address.to_ascii_lowercase() } else { digits };
        (self.name.to_ascii_lowercase(), contact)
    }

    /// Namesakes with different numbers stay apart, because a list may give no more than the town as their address.
    fn has_other_phone(&self, other: &Self) -> bool {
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
        let mut all: Vec<_> = all.filter(is_same).collect();
        all.sort_by_key(|found| found.id);
        all.dedup_by_key(|found| found.id);
        all
    }

    /// The customer that these details describe.
    pub(super) fn recognise(&self, organization: OrganizationId, details: &CustomerDetails) -> Option<&Arc<Customer>> {
        if details.emails.is_empty() {
            return self.customers_by_contact(organization, details).into_iter().next();
        }
        details.emails.iter().find_map(|email| self.customer_by_email(organization, email))
    }
}
