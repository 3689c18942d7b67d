//! Merges two customers, and undoes that. A merge only points one record at the other and copies the details that the
//! other lacks. No order, and so no money, is touched.

use std::sync::Arc;

use super::consent::{self, Channel, ConsentState};
use super::{
    Customer, CustomerDetails, Merge, UndoneMerge, bookings, find, former_emails, household, maintain, update,
};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::text;
use crate::ids::CustomerId;
use crate::selling::memberships::periods::{self, Cause};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

impl State {
    /// The record of a customer that brought an e-mail address.
    pub fn record_of_address(&self, id: CustomerId, email: &str) -> Option<&Arc<Customer>> {
        // In a household, the record that was kept may have had the address too.
        let has_brought =
            |record: &&Arc<Customer>| record.maintenance.merged.iter().any(|merge| merge.added.has_email(email));
        let merged = self
            .merged_into(id)
            .filter(has_brought)
            .filter_map(|record| self.record_of_address(record.id, email))
            .last();
        merged.or_else(|| self.customer_record(id).filter(|record| record.details.has_email(email)))
    }

    /// What the owner of an address may see. A merge can be a mistake, so nothing that it brought is included.
    /// Either of two people who share the address may be reading, so each then has no more than their name.
    pub fn own_details(&self, id: CustomerId, email: &str) -> Option<CustomerDetails> {
        let record = self.record_of_address(id, email)?;
        let mut details = record.details.clone();
        (details.profile.tags, details.profile.notes) = (Box::default(), Box::default());
        for merge in self.merged_into(record.id).filter_map(|other| other.maintenance.merged.as_ref()) {
            details.subtract(&merge.added);
        }
        if self.is_shared_address(record.organization, email) {
            details.retain_emails(|own| text::is_same_address(own, email));
            details.phone = Box::default();
            details.profile.postal_address = Box::default();
            details.profile.access_needs = Box::default();
        }
        Some(details)
    }

    /// The details that a customer has after the merge, and the part of them that comes from the other.
    pub fn merged_details(&self, kept: &Customer, other: CustomerId) -> Result<[CustomerDetails; 2], Rejection> {
        let other = find(self, kept.organization, other)?;
        if other.id == kept.id {
            return Err(Conflict::SameCustomer.into());
        } else if kept.household().zip(other.household()).is_some_and(|(own, others)| own != others) {
            return Err(Conflict::OtherHousehold.into());
        }
        let records = self.records_of_customer(kept.id).len() + self.records_of_customer(other.id).len();
        text::count("merged records", records, 0, limits::MERGED_RECORDS_MAX)?;
        let mut details = kept.details.clone();
        let added = details.absorb(&other.details);
        details.check()?;
        Ok([details, added])
    }
}

pub(super) fn merge(state: &mut State, cx: &mut Context, kept: &Customer, other: CustomerId) -> Result<(), Rejection> {
    let [details, added] = state.merged_details(kept, other)?;
    let merge = Merge { into: kept.id, at_ms: cx.now_ms, index: cx.at.index, added, has_updated_bookings: Added(None) };
    update(state, cx, other, |record| record.maintenance.merged = Some(merge.into()));
    let household = *details.profile.household;
    maintain(state, cx, kept.id, |customer| customer.details = details);
    if let Some(household) = household {
        household::settle(state, cx, kept.organization, household);
    }
    periods::settle(state, cx, kept.id, Cause::Merge);
    Ok(())
}

pub(super) fn find_merge<'a>(state: &'a State, kept: &Customer, other: CustomerId) -> Result<&'a Merge, Rejection> {
    let merge = state.customer_record(other).and_then(|record| record.maintenance.merged.as_deref());
    merge.filter(|merge| merge.into == kept.id).ok_or(Rejection::NotFound(Resource::Customer))
}

/// An address that has left with one record may also be that of another, which then counts as having brought it.
fn keep_shared_emails(state: &mut State, cx: &mut Context, kept: CustomerId) {
    for record in state.merged_into(kept).cloned().collect::<Vec<_>>() {
        let mut lost = CustomerDetails { emails: record.details.emails.clone(), ..CustomerDetails::default() };
        lost.retain_emails(|email| state.customer_record(kept).is_some_and(|kept| !kept.details.has_email(email)));
        if !lost.emails.is_empty() {
            update(state, cx, kept, |kept| drop(kept.details.absorb(&lost)));
            update(state, cx, record.id, |record| {
                drop(record.maintenance.merged.as_mut().map(|merge| merge.added.absorb(&lost)));
            });
        }
    }
}

pub(super) fn undo(state: &mut State, cx: &mut Context, kept: &Customer, other: CustomerId) -> Result<(), Rejection> {
    let merge = find_merge(state, kept, other)?.clone();
    // Nobody can tell which of the two has refused while they were one.
    let current = Channel::ALL.into_iter().filter_map(|channel| state.own_consent(kept.id, channel));
    let refusals: Vec<_> =
        current.filter(|c| c.state == ConsentState::Refused && c.index >= merge.index).cloned().collect();
    let others_number = state.customer_record(other).and_then(|record| record.details.number_key());
    maintain(state, cx, kept.id, |customer| {
        customer.details.subtract(&merge.added);
        if customer.details.number_key() == others_number {
            *customer.details.profile.number = None;
        }
    });
    maintain(state, cx, other, |record| {
        record.maintenance.merged = None;
        for refusal in refusals {
            consent::push(record, refusal);
        }
    });
    keep_shared_emails(state, cx, kept.id);
    former_emails::give_back(state, cx, kept.id, other, merge.index);
    household::separate(state, cx, [kept.id, other], merge.added.profile.household.is_some());
    for id in [kept.id, other] {
        periods::settle(state, cx, id, Cause::UndoneMerge);
    }
    if merge.has_updated_bookings.is_some() {
        bookings::separate(state, cx, [kept.id, other], merge.at_ms);
    }
    if state.follows(rules_version::NAMED_CREDIT) {
        for (id, other) in [(kept.id, other), (other, kept.id)] {
            let undone = UndoneMerge { other, merged_at_ms: merge.at_ms, undone_at_ms: cx.now_ms };
            update(state, cx, id, |record| {
                let all = record.maintenance.undone_merges.get_or_insert_default();
                all.push(undone);
                all.drain(..all.len().saturating_sub(limits::MERGED_RECORDS_MAX));
            });
        }
    }
    Ok(())
}
