//! What staff know about a customer, and how two sets of details are combined and separated again.

use std::sync::LazyLock;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Rejection, Violation};
use crate::command::text;
use crate::ids::CustomerId;
use crate::selling::orders::Buyer;
use crate::store::sparse::{SharedDefault, Sparse};
use crate::{Added, limits};

/// Code that needs every field destructures this and the profile without `..`, so that a new field cannot be forgotten.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CustomerDetails {
    pub name: Box<str>,
    pub is_institution: bool,
    /// The main address first.
    pub emails: Box<[Box<str>]>,
    pub phone: Box<str>,
    pub profile: Sparse<CustomerProfile>,
}

/// The details that do not come from an order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CustomerProfile {
    pub postal_address: Box<str>,
    pub access_needs: Box<str>,
    pub tags: Box<[Box<str>]>,
    pub notes: Box<str>,
    /// From an earlier system. It is unique in the organization, whatever its case and leading zeros.
    pub number: Added<Box<str>, 12>,
    pub salutation: Added<Box<str>, 12>,
    pub title: Added<Box<str>, 12>,
    /// In a command, any customer of the household. In a record, the one whom all its customers name.
    pub household: Added<CustomerId, 12>,
}

impl SharedDefault for CustomerProfile {
    fn shared_default() -> &'static Self {
        static DEFAULT: LazyLock<CustomerProfile> = LazyLock::new(CustomerProfile::default);
        &DEFAULT
    }
}

fn fill(own: &mut Box<str>, other: &str) -> Box<str> {
    if !own.is_empty() {
        return Box::default();
    }
    *own = other.into();
    own.clone()
}

fn fill_added<T: Clone>(own: &mut Added<T, 12>, other: &Added<T, 12>) -> Added<T, 12> {
    if own.is_some() {
        return Added(None);
    }
    own.clone_from(other);
    other.clone()
}

fn append_lines(own: &mut Box<str>, other: &str) -> Box<str> {
    let new: Vec<&str> = other.lines().filter(|line| !line.is_empty() && own.lines().all(|old| old != *line)).collect();
    let added = new.join("\n");
    if !added.is_empty() {
        *own = own.lines().chain(new).collect::<Vec<_>>().join("\n").into();
    }
    added.into()
}

fn extend(own: &mut Box<[Box<str>]>, other: &[Box<str>]) -> Box<[Box<str>]> {
    let new: Box<[_]> =
        other.iter().filter(|item| !own.iter().any(|old| old.eq_ignore_ascii_case(item))).cloned().collect();
    *own = own.iter().chain(&new).cloned().collect();
    new
}

impl CustomerDetails {
    pub(super) fn of_buyer(buyer: &Buyer) -> Self {
        let email = Some(buyer.email.trim_ascii()).filter(|email| !email.is_empty());
        let (emails, phone) = (email.map(Box::from).into_iter().collect(), buyer.phone.clone().unwrap_or_default());
        Self { name: buyer.name.clone(), emails, phone, ..Self::default() }
    }

    /// Whether [`Self::absorb`] would add any of the buyer's details.
    pub(super) fn would_absorb(&self, buyer: &Buyer) -> bool {
        let email = buyer.email.trim_ascii();
        (self.name.is_empty() && !buyer.name.is_empty())
            || (self.phone.is_empty() && buyer.phone.as_ref().is_some_and(|phone| !phone.is_empty()))
            || (!email.is_empty() && !self.emails.iter().any(|own| own.eq_ignore_ascii_case(email)))
    }

    /// The name with its title, as in a postal address.
    pub fn titled_name(&self) -> String {
        self.profile.title.as_ref().map_or_else(|| self.name.to_string(), |title| format!("{title} {}", self.name))
    }

    pub fn has_email(&self, email: &str) -> bool {
        self.emails.iter().any(|own| text::is_same_address(own, email))
    }

    pub(super) fn retain_emails(&mut self, is_kept: impl Fn(&str) -> bool) {
        self.emails = std::mem::take(&mut self.emails).into_iter().filter(|email| is_kept(email)).collect();
    }

    pub(super) fn check(&self) -> Result<(), Rejection> {
        let Self { name, is_institution: _, emails, phone, profile } = self;
        let CustomerProfile { postal_address, access_needs, tags, notes, number, salutation, title, household: _ } =
            &**profile;
        text::at_most("name", name, limits::NAME_CHARS_MAX)?;
        if emails.is_empty() {
            text::name("name", name)?;
        }
        text::count("emails", emails.len(), 0, limits::CUSTOMER_EMAILS_MAX)?;
        for email in emails {
            text::at_most("emails", email, limits::NAME_CHARS_MAX)?;
            if !email.contains('@') {
                return Err(Violation::NotAnEmailAddress { member: "emails".into() }.into());
            }
        }
        text::count("tags", tags.len(), 0, limits::CUSTOMER_TAGS_MAX)?;
        tags.iter().try_for_each(|tag| text::at_most("tags", tag, limits::LABEL_CHARS_MAX))?;
        text::at_most("phone", phone, limits::LABEL_CHARS_MAX)?;
        for (field, value) in [("number", number), ("salutation", salutation), ("title", title)] {
            text::at_most(field, value.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
        }
        text::at_most("postal_address", postal_address, limits::ADDRESS_CHARS_MAX)?;
        text::at_most("access_needs", access_needs, limits::CUSTOMER_TEXT_CHARS_MAX)?;
        text::at_most("notes", notes, limits::CUSTOMER_TEXT_CHARS_MAX)
    }

    /// Adds what is missing and overwrites nothing. Returns what was added.
    pub(super) fn absorb(&mut self, other: &Self) -> Self {
        let is_institution = other.is_institution && !self.is_institution;
        self.is_institution |= is_institution;
        let mut profile = CustomerProfile::clone(&self.profile);
        let added = CustomerProfile {
            postal_address: fill(&mut profile.postal_address, &other.profile.postal_address),
            access_needs: append_lines(&mut profile.access_needs, &other.profile.access_needs),
            tags: extend(&mut profile.tags, &other.profile.tags),
            notes: append_lines(&mut profile.notes, &other.profile.notes),
            number: fill_added(&mut profile.number, &other.profile.number),
            salutation: fill_added(&mut profile.salutation, &other.profile.salutation),
            title: fill_added(&mut profile.title, &other.profile.title),
            household: fill_added(&mut profile.household, &other.profile.household),
        };
        self.profile = profile.into();
        Self {
            name: fill(&mut self.name, &other.name),
            is_institution,
            emails: extend(&mut self.emails, &other.emails),
            phone: fill(&mut self.phone, &other.phone),
            profile: added.into(),
        }
    }

    /// Removes what `absorb` added, unless it has been edited since. The household is left to `household::separate`.
    pub(super) fn subtract(&mut self, added: &Self) {
        self.retain_emails(|email| !added.has_email(email));
        let Self { name, is_institution, emails: _, phone, profile } = self;
        let CustomerProfile { postal_address, access_needs, tags, notes, number, salutation, title, household: _ } =
            &mut **profile;
        for (own, added) in
            [(number, &added.profile.number), (salutation, &added.profile.salutation), (title, &added.profile.title)]
        {
            own.take_if(|own| Some(&*own) == added.as_ref());
        }
        *is_institution &= !added.is_institution;
        *tags = tags.iter().filter(|tag| !added.profile.tags.contains(tag)).cloned().collect();
        for (own, added) in
            [(name, &added.name), (phone, &added.phone), (postal_address, &added.profile.postal_address)]
        {
            if own == added {
                *own = Box::default();
            }
        }
        for (own, added) in [(access_needs, &added.profile.access_needs), (notes, &added.profile.notes)] {
            let kept: Vec<&str> = own.lines().filter(|line| added.lines().all(|other| other != *line)).collect();
            *own = kept.join("\n").into();
        }
    }
}
