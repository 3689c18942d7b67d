//! Imports customers from another system. A row completes the customer that it is recognised as and overwrites nothing,
//! so a file can be imported twice.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::consent::{self, Channel, ConsentAnswer, ConsentState};
use super::editing::check_details;
use super::{Customer, CustomerDetails, create, household, matching, refusals};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::{ImportCustomers, text};
use crate::ids::{CustomerId, OrganizationId};
use crate::state::{Context, Position, State};
use crate::{Added, Command, Proposal, Reply, Request, limits, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedCustomer {
    pub details: CustomerDetails,
    pub consents: Vec<ConsentAnswer>,
    /// Set if `details` are only what could be read of the row. It is then refused, but its refusals count.
    pub is_partial: Added<bool, 11>,
    /// Present if somebody of another name at a known address is a further person in that household.
    pub is_by_name: Added<(), 12>,
}

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RowOutcome {
    Created(CustomerId),
    Completed(CustomerId),
    Unchanged(CustomerId),
    Refused(Rejection),
    /// Like `Created`, in the household of somebody who has the same e-mail address.
    Housemate(CustomerId),
}

impl RowOutcome {
    /// The outcome of a row that has created something for the customer whose outcome this is.
    pub(crate) fn created(self, customer: CustomerId) -> Self {
        if let Self::Housemate(_) = self { self } else { Self::Created(customer) }
    }
}

impl CustomerDetails {
    /// Whether there is nothing to recognise the customer by.
    pub(crate) fn has_only_name(&self) -> bool {
        self.keys().next().is_none()
    }
}

impl ImportedCustomer {
    /// The customer of a row that is about something else.
    pub fn of_row(details: &CustomerDetails, is_by_name: Added<(), 12>) -> Self {
        Self { details: details.clone(), consents: Vec::new(), is_partial: Added(None), is_by_name }
    }

    /// Somebody who has one of the row's addresses, and is another person by their number or name.
    fn housemate(&self, state: &State, organization: OrganizationId, own: Option<CustomerId>) -> Option<CustomerId> {
        let is_other = |other: &CustomerDetails| {
            other.has_other_number(&self.details)
                || (self.is_by_name.is_some() && !other.may_have_name(&self.details.name))
        };
        let mut all = self.details.emails.iter().flat_map(|email| state.customers_by_email(organization, email));
        all.find(|other| Some(other.id) != own && is_other(&other.details)).map(|other| other.id)
    }
}

/// Whether a row has a customer's number, but another name and other addresses.
fn has_only_number_of(row: &CustomerDetails, known: &CustomerDetails) -> bool {
    let has_address = !row.emails.is_empty() || !row.profile.postal_address.is_empty();
    let shares_address = row.emails.iter().any(|email| known.has_email(email)) || row.has_postal_address_of(known);
    row.number_key().is_some_and(|key| Some(key) == known.number_key())
        && !known.may_have_name(&row.name)
        && (has_address && !shares_address)
}

/// A refusal always counts. A consent counts only for somebody who has neither answered nor unsubscribed.
fn is_news(state: &State, id: CustomerId, answer: &ConsentAnswer) -> bool {
    let current = state.own_consent(id, answer.channel).map_or(ConsentState::Unconfirmed, |consent| consent.state);
    let has_unsubscribed = state.customer_record(id).is_some_and(|customer| {
        let mut emails = customer.details.emails.iter();
        answer.channel == Channel::Email && emails.any(|email| !state.may_send_optional(customer.organization, email))
    });
    if answer.is_granted {
        current == ConsentState::Unconfirmed && !has_unsubscribed
    } else {
        current != ConsentState::Refused
    }
}

/// A corrected file may add the e-mail address. A customer who has another one may be a stranger who typed the name.
fn known_customer<'s>(
    state: &'s State,
    organization: OrganizationId,
    row: &ImportedCustomer,
) -> Option<&'s Arc<Customer>> {
    let details = &row.details;
    state.recognise(organization, details, row.is_by_name.is_some()).or_else(|| {
        let mut namesakes = state.customers_by_contact(organization, details).into_iter();
        namesakes.find(|found| found.details.emails.is_empty() && state.follows(rules_version::CONTACT_MATCHING))
    })
}

/// Who a row of an import is.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Recognised {
    pub(crate) known: Option<CustomerId>,
    /// Whether something else, such as a membership number or a seat, will recognise them in the next import.
    has_other_identity: bool,
}

pub(crate) fn recognise(state: &State, organization: OrganizationId, row: &ImportedCustomer) -> Recognised {
    Recognised { known: known_customer(state, organization, row).map(|known| known.id), has_other_identity: false }
}

/// Recognises a row that has such an identity. `holders` are those who have it, and count if they have the row's name
/// and either side has nothing but that.
pub(crate) fn recognise_holder(
    state: &State,
    organization: OrganizationId,
    row: &ImportedCustomer,
    holders: impl Iterator<Item = CustomerId>,
) -> Recognised {
    let has_other_identity = state.follows(rules_version::WHOLE_IMPORTS) && !row.details.name.is_empty();
    let is_holder = |holder: &CustomerDetails| {
        (row.details.has_only_name() || holder.has_only_name()) && holder.has_name(&row.details.name)
    };
    let holders = holders.take_while(|_| has_other_identity).filter_map(|id| state.customer(id));
    let known = known_customer(state, organization, row)
        .into_iter()
        .chain(holders.filter(|one| is_holder(&one.details)))
        .next();
    Recognised { known: known.map(|known| known.id), has_other_identity }
}

/// Adds a corrected row's contact details to somebody who was imported with only a name. Returns the row's outcome.
pub(crate) fn complete_holder(
    state: &mut State,
    cx: &mut Context,
    row: &ImportedCustomer,
    holder: CustomerId,
) -> Result<RowOutcome, Rejection> {
    let lacks_contact = |known: &&Arc<Customer>| known.details.has_only_name();
    let known = state.customer(holder).filter(lacks_contact).filter(|_| state.follows(rules_version::WHOLE_IMPORTS));
    let Some(organization) = known.map(|known| known.organization) else { return Ok(RowOutcome::Unchanged(holder)) };
    let recognised = Recognised { known: Some(holder), has_other_identity: true };
    Ok(complete(state, cx, organization, row, recognised)?.1)
}

/// Creates or completes the customer that a row describes.
pub(crate) fn complete(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    row: &ImportedCustomer,
    recognised: Recognised,
) -> Result<(CustomerId, RowOutcome), Rejection> {
    row.details.check()?;
    text::count("consents", row.consents.len(), 0, Channel::ALL.len())?;
    row.consents.iter().try_for_each(ConsentAnswer::check)?;
    if *row.is_partial == Some(true) || (row.details.has_only_name() && !recognised.has_other_identity) {
        return Err(Violation::CustomerWithoutContact.into());
    }
    let known = recognised.known.and_then(|id| state.customer(id));
    if known.is_some_and(|known| has_only_number_of(&row.details, &known.details)) {
        return Err(Conflict::CustomerNumberTaken.into());
    }
    let known = known.map(|known| (known.id, known.details.clone()));
    let (known, mut details) = known.map_or_else(Default::default, |(id, details)| (Some(id), details));
    let mut is_changed = details.absorb(&row.details) != CustomerDetails::default();
    let housemate = row.housemate(state, organization, known);
    if details.profile.household.is_none() && housemate.is_some() {
        *details.profile.household = housemate;
    }
    check_details(state, organization, known, &details)?;
    let id = known.unwrap_or_else(|| create(state, cx, organization, CustomerDetails::default()));
    if is_changed {
        household::store(state, cx, id, &details);
        refusals::recall(state, cx, id);
    }
    for answer in &row.consents {
        if is_news(state, id, answer) {
            consent::record(state, cx, id, answer);
            is_changed = true;
        }
    }
    Ok((
        id,
        match known {
            None if housemate.is_some() => RowOutcome::Housemate(id),
            None => RowOutcome::Created(id),
            Some(_) if is_changed => RowOutcome::Completed(id),
            Some(_) => RowOutcome::Unchanged(id),
        },
    ))
}

/// Gives a row's refusals to every customer that it describes, even if the row itself was refused. They are then kept
/// too, because a later row or file may bring the same person with a consent.
fn spread_refusals(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    row: &ImportedCustomer,
    is_refused: bool,
) {
    let answers = row.consents.iter().take(Channel::ALL.len()).filter(|answer| !answer.is_granted);
    let answers: Vec<_> = answers.map(|answer| ConsentAnswer { wording: Box::default(), ..answer.clone() }).collect();
    if answers.is_empty() || !state.follows(rules_version::KEPT_REFUSALS) {
        return;
    }
    let mut details = row.details.clone();
    details.emails = details.emails.into_iter().take(limits::CUSTOMER_EMAILS_MAX).collect();
    details.phone = details.phone.chars().take(limits::LABEL_CHARS_MAX).collect();
    let owners = details.emails.iter().map(|email| state.customers_by_email(organization, email));
    let by_email = owners.filter_map(|owners| matching::choose(owners, &details.name, false));
    let by_number = details.profile.number.as_deref().and_then(|number| state.customer_by_number(organization, number));
    let by_number = by_number.filter(|known| !has_only_number_of(&details, &known.details));
    let ids: Vec<_> =
        by_email.chain(by_number).chain(state.customers_by_contact(organization, &details)).map(|one| one.id).collect();
    for id in ids {
        for answer in &answers {
            if is_news(state, id, answer) {
                consent::record(state, cx, id, answer);
            }
        }
    }
    if is_refused {
        let refused: Vec<_> = answers.iter().map(|answer| answer.recorded(cx)).collect();
        refusals::keep(state, cx, organization, details.keys(), &refused);
    }
}

pub(crate) fn import(state: &mut State, cx: &mut Context, c: &ImportCustomers) -> Result<Box<[RowOutcome]>, Rejection> {
    text::count("customers", c.rows.len(), 0, limits::IMPORTED_CUSTOMERS_MAX)?;
    let import = |row| {
        let recognised = recognise(state, c.organization, row);
        let outcome = complete(state, cx, c.organization, row, recognised).map(|(_, outcome)| outcome);
        spread_refusals(state, cx, c.organization, row, outcome.is_err());
        outcome.unwrap_or_else(RowOutcome::Refused)
    };
    Ok(c.rows.iter().map(import).collect())
}

/// Runs an import of any size on a copy of the state, which is at this log index.
pub fn preview(copy: &mut State, index: u64, c: &ImportCustomers) -> Vec<RowOutcome> {
    let batch =
        |rows: &[_]| Command::ImportCustomers(ImportCustomers { organization: c.organization, rows: rows.to_vec() });
    preview_commands(copy, index, c.rows.chunks(limits::IMPORTED_CUSTOMERS_MAX).map(batch))
}

/// The same for any commands that reply with the outcomes of rows.
pub fn preview_commands(copy: &mut State, index: u64, commands: impl Iterator<Item = Command>) -> Vec<RowOutcome> {
    let mut outcomes = Vec::new();
    for (index, command) in (index + 1..).zip(commands) {
        let proposal = Proposal { at_ms: 0, request: Request::from_node(command) };
        if let Ok(Reply::ImportedCustomers(batch)) = copy.apply(Position { index, offset: 0 }, &proposal).reply {
            outcomes.extend(batch);
        }
    }
    outcomes
}
