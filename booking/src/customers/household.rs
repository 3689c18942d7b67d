//! Households: customers who may share their e-mail and postal addresses. Each keeps their own orders, memberships and
//! seats. A household has no record: its customers all name the same one of them, and it ends when one is left.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::consent::{self, Channel, Consent, ConsentState};
use super::{Customer, CustomerDetails, former_emails, maintain, update};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::ids::{CustomerId, OrganizationId};
use crate::limits;
use crate::state::{Context, State};
use crate::store::digest;

/// The e-mail that tells an address of somebody who has joined its household in the shop.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct HousemateMessage {
    pub organization: OrganizationId,
    pub customer: CustomerId,
    pub language: Option<Box<str>>,
}

pub(super) fn key(household: CustomerId) -> u128 {
    digest::hash(("household", household))
}

impl Customer {
    pub fn household(&self) -> Option<CustomerId> {
        *self.details.profile.household
    }

    pub fn household_or_self(&self) -> CustomerId {
        self.household().unwrap_or(self.id)
    }

    pub fn shares_email_with(&self, other: &Self) -> bool {
        self.details.emails.iter().any(|email| other.details.has_email(email))
    }
}

impl State {
    /// The others in a customer's household, oldest first.
    pub fn housemates<'s>(&'s self, customer: &Customer) -> impl Iterator<Item = &'s Arc<Customer>> + use<'s> {
        let Customer { id, organization, .. } = *customer;
        let household = customer.household().filter(|_| customer.maintenance.merged.is_none());
        let all = household.into_iter().flat_map(move |household| self.customers_by_key(organization, key(household)));
        all.filter(move |other| other.id != id)
    }

    pub fn is_shared_address(&self, organization: OrganizationId, email: &str) -> bool {
        self.customers_by_email(organization, email).nth(1).is_some()
    }

    /// Whether bookings with this address may be those of somebody else in the household.
    pub fn is_or_was_housemates(&self, customer: &Customer, email: &str) -> bool {
        self.housemates(customer).any(|other| other.details.has_email(email) || former_emails::has(other, email))
    }

    fn shares_an_address(&self, customer: &Customer) -> bool {
        customer.details.emails.iter().any(|email| self.is_shared_address(customer.organization, email))
    }
}

pub(super) fn check_room(state: &State, member: &Customer) -> Result<(), Rejection> {
    let has_room = state.housemates(member).count() + 1 < limits::HOUSEHOLD_MAX;
    if has_room { Ok(()) } else { Err(Conflict::HouseholdFull { max: limits::HOUSEHOLD_MAX }.into()) }
}

/// Checks that everybody else with one of these e-mail addresses is in the household that the details name.
pub(super) fn check(
    state: &State,
    organization: OrganizationId,
    own: Option<CustomerId>,
    details: &CustomerDetails,
) -> Result<(), Rejection> {
    let find = |id| state.customer(id).filter(|found| found.organization == organization);
    let named =
        details.profile.household.map(|id| find(id).ok_or(Rejection::NotFound(Resource::Customer))).transpose()?;
    let household = named.map(|named| named.household_or_self());
    let mut others = details.emails.iter().flat_map(|email| state.customers_by_email(organization, email));
    if others.any(|other| Some(other.id) != own && Some(other.household_or_self()) != household) {
        return Err(Conflict::EmailOfOtherCustomer.into());
    }
    let is_joining = own.and_then(find).map(|own| own.household_or_self()) != household;
    named.filter(|_| is_joining).map_or(Ok(()), |named| check_room(state, named))
}

fn name(state: &mut State, cx: &mut Context, id: CustomerId, household: Option<CustomerId>) {
    if state.customer_record(id).is_some_and(|record| record.household() != household) {
        update(state, cx, id, |record| *record.details.profile.household = household);
    }
}

/// Runs when a household may have lost a customer.
pub(super) fn settle(state: &mut State, cx: &mut Context, organization: OrganizationId, household: CustomerId) {
    let all: Vec<_> = state.customers_by_key(organization, key(household)).map(|one| one.id).collect();
    let named = if all.contains(&household) { Some(household) } else { all.first().copied() };
    for id in &all {
        name(state, cx, *id, named.filter(|_| all.len() > 1));
    }
}

/// Puts a customer into the household of another, or takes them out of theirs.
pub(super) fn set(state: &mut State, cx: &mut Context, id: CustomerId, with: Option<CustomerId>) {
    let Some(before) = state.customer_record(id).cloned() else { return };
    let household = with.and_then(|other| Some(state.customer(other)?.household_or_self()));
    name(state, cx, id, household);
    if let Some(household) = household {
        name(state, cx, household, Some(household));
    }
    for household in [before.household(), household].into_iter().flatten() {
        settle(state, cx, before.organization, household);
    }
}

/// Gives a customer details that have passed [`check`].
pub(super) fn store(state: &mut State, cx: &mut Context, id: CustomerId, details: &CustomerDetails) {
    maintain(state, cx, id, |customer| {
        let household = customer.household();
        customer.details = details.clone();
        if customer.household() != household {
            *customer.details.profile.household = household;
        }
    });
    set(state, cx, id, *details.profile.household);
}

/// Runs when the merge of `other` into `kept` has been undone. `has_brought` is whether `kept` got its household by it.
pub(super) fn separate(state: &mut State, cx: &mut Context, [kept, other]: [CustomerId; 2], has_brought: bool) {
    let was_in_one = |record: &Arc<Customer>| record.household().is_some() || state.shares_an_address(record);
    if state.customer_record(other).is_some_and(was_in_one) {
        // The household may have changed since, and `kept` has followed it.
        name(state, cx, other, None);
        set(state, cx, other, Some(kept));
    }
    if has_brought && state.customer_record(kept).is_some_and(|record| !state.shares_an_address(record)) {
        set(state, cx, kept, None);
    }
}

/// A refusal that was kept under one of these would return to somebody who has not made it.
pub(super) fn keys_of_others(state: &State, customer: &Customer) -> Vec<u128> {
    state.housemates(customer).flat_map(|other| other.details.keys()).collect()
}

/// Removes a customer, after which the others in the household are still bound by that customer's refusals.
pub(super) fn keeping_refusals(
    state: &mut State,
    cx: &mut Context,
    customer: &Customer,
    change: impl FnOnce(&mut State, &mut Context),
) {
    let others = state.housemates(customer).flat_map(|other| Channel::ALL.map(|channel| (other.id, channel)));
    let bound: Vec<_> =
        others.filter_map(|(id, channel)| Some((id, state.refusal_by_other(id, channel)?.1.clone()))).collect();
    change(state, cx);
    for (id, refusal) in bound {
        if state.consent(id, refusal.channel).is_none_or(|now| now.state != ConsentState::Refused) {
            // Staff may have put a name into the wording.
            let refusal = Consent { wording: Box::default(), index: cx.at.index, ..refusal };
            update(state, cx, id, |other| consent::push(other, refusal));
        }
    }
}
