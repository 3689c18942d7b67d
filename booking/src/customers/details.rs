//! What staff know about a customer, and how two sets of details are combined and separated again.

use serde::{Deserialize, Serialize};

use crate::orders::Buyer;
use crate::rejection::{Rejection, Violation};
use crate::store::digest;
use crate::{limits, text};

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CustomerDetails {
    pub name: Box<str>,
    pub is_institution: bool,
    /// The main address first.
    pub emails: Vec<Box<str>>,
    pub phone: Box<str>,
    pub postal_address: Box<str>,
    pub access_needs: Box<str>,
    pub tags: Box<[Box<str>]>,
    pub notes: Box<str>,
}

fn fill(own: &mut Box<str>, other: &str) -> Box<str> {
    if !own.is_empty() {
        return Box::default();
    }
    *own = other.into();
    own.clone()
}

fn append_lines(own: &mut Box<str>, other: &str) -> Box<str> {
    let new: Vec<&str> = other.lines().filter(|line| !line.is_empty() && own.lines().all(|old| old != *line)).collect();
    let added = new.join("\n");
    if !added.is_empty() {
        *own = own.lines().chain(new).collect::<Vec<_>>().join("\n").into();
    }
    added.into()
}

fn extend(own: &mut Vec<Box<str>>, other: &[Box<str>]) -> Vec<Box<str>> {
    let new: Vec<_> =
        other.iter().filter(|item| !own.iter().any(|old| old.eq_ignore_ascii_case(item))).cloned().collect();
    own.extend_from_slice(&new);
    new
}

impl CustomerDetails {
    pub(super) fn of_buyer(buyer: &Buyer) -> Self {
        let email = Some(buyer.email.trim_ascii()).filter(|email| !email.is_empty());
        let (emails, phone) = (email.map(Box::from).into_iter().collect(), buyer.phone.clone().unwrap_or_default());
        Self { name: buyer.name.clone(), emails, phone, ..Self::default() }
    }

    pub fn has_email(&self, email: &str) -> bool {
        self.emails.iter().any(|own| text::is_same_address(own, email))
    }

    /// Recognises somebody without an e-mail address, by the name with the phone number or else the postal address.
    pub(super) fn contact_key(&self) -> Option<u128> {
        let digits: String = self.phone.chars().filter(char::is_ascii_digit).collect();
        let contact = if digits.is_empty() { self.postal_address.to_ascii_lowercase() } else { digits };
        (!contact.is_empty()).then(|| digest::hash((self.name.to_ascii_lowercase(), contact)))
    }

    pub(super) fn check(&self) -> Result<(), Rejection> {
        text::at_most("name", &self.name, limits::NAME_CHARS_MAX)?;
        if self.emails.is_empty() {
            text::name("name", &self.name)?;
        }
        text::count("emails", self.emails.len(), 0, limits::CUSTOMER_EMAILS_MAX)?;
        for email in &self.emails {
            text::at_most("emails", email, limits::NAME_CHARS_MAX)?;
            if !email.contains('@') {
                return Err(Violation::NotAnEmailAddress { member: "emails".into() }.into());
            }
        }
        text::count("tags", self.tags.len(), 0, limits::CUSTOMER_TAGS_MAX)?;
        self.tags.iter().try_for_each(|tag| text::at_most("tags", tag, limits::LABEL_CHARS_MAX))?;
        text::at_most("phone", &self.phone, limits::LABEL_CHARS_MAX)?;
        text::at_most("postal_address", &self.postal_address, limits::ADDRESS_CHARS_MAX)?;
        text::at_most("access_needs", &self.access_needs, limits::CUSTOMER_TEXT_CHARS_MAX)?;
        text::at_most("notes", &self.notes, limits::CUSTOMER_TEXT_CHARS_MAX)
    }

    /// Adds what is missing and overwrites nothing. Returns what was added.
    pub(super) fn absorb(&mut self, other: &Self) -> Self {
        let is_institution = other.is_institution && !self.is_institution;
        self.is_institution |= is_institution;
        let mut tags = self.tags.to_vec();
        let new_tags = extend(&mut tags, &other.tags);
        self.tags = tags.into();
        Self {
            name: fill(&mut self.name, &other.name),
            is_institution,
            emails: extend(&mut self.emails, &other.emails),
            phone: fill(&mut self.phone, &other.phone),
            postal_address: fill(&mut self.postal_address, &other.postal_address),
            access_needs: append_lines(&mut self.access_needs, &other.access_needs),
            tags: new_tags.into(),
            notes: append_lines(&mut self.notes, &other.notes),
        }
    }

    /// Removes what `absorb` added, unless it has been edited since.
    pub(super) fn subtract(&mut self, added: &Self) {
        let Self { name, is_institution, emails, phone, postal_address, access_needs, tags, notes } = self;
        *is_institution &= !added.is_institution;
        emails.retain(|email| !added.has_email(email));
        *tags = tags.iter().filter(|tag| !added.tags.contains(tag)).cloned().collect();
        for (own, added) in [(name, &added.name), (phone, &added.phone), (postal_address, &added.postal_address)] {
            if own == added {
                *own = Box::default();
            }
        }
        for (own, added) in [(access_needs, &added.access_needs), (notes, &added.notes)] {
            let kept: Vec<&str> = own.lines().filter(|line| added.lines().all(|other| other != *line)).collect();
            *own = kept.join("\n").into();
        }
    }
}
