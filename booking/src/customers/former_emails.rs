//! The e-mail addresses that a customer has had. Bookings, transferred tickets and messages may still have them, so a
//! later change and an erasure have to know them.

use serde::{Deserialize, Serialize};

use super::{Customer, CustomerDetails, update};
use crate::command::text;
use crate::ids::{CustomerId, OrganizationId};
use crate::state::{Context, State};
use crate::{limits, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FormerEmail {
    pub email: Box<str>,
    /// The log index at which it was taken off the record.
    pub index: u64,
}

fn of_record(record: &Customer) -> &[FormerEmail] {
    record.maintenance.former_emails.as_deref().unwrap_or_default()
}

pub(super) fn all(record: &Customer) -> impl Iterator<Item = &str> {
    of_record(record).iter().map(|former| &*former.email)
}

pub(super) fn has(record: &Customer, email: &str) -> bool {
    all(record).any(|former| text::is_same_address(former, email))
}

fn set(record: &mut Customer, mut all: Vec<FormerEmail>) {
    all.drain(..all.len().saturating_sub(limits::CUSTOMER_EMAILS_MAX));
    if all != of_record(record) {
        *record.maintenance.former_emails = (!all.is_empty()).then_some(all);
    }
}

fn remove(record: &mut Customer, is_removed: impl Fn(&str) -> bool) {
    set(record, of_record(record).iter().filter(|former| !is_removed(&former.email)).cloned().collect());
}

impl State {
    /// With those of merged records, but without those that any customer has now.
    pub fn former_emails(&self, id: CustomerId) -> Vec<&str> {
        let mut all: Vec<&str> = Vec::new();
        for record in self.records_of_customer(id) {
            for FormerEmail { email, .. } in of_record(record) {
                let is_listed = all.iter().any(|other| text::is_same_address(other, email));
                if !is_listed && self.customer_by_email(record.organization, email).is_none() {
                    all.push(email);
                }
            }
        }
        all
    }
}

/// Notes what a customer's records are about to lose, when it gets these details.
pub(super) fn note(state: &mut State, cx: &mut Context, id: CustomerId, details: &CustomerDetails) {
    if !state.follows(rules_version::UPDATED_BOOKINGS) {
        return;
    }
    let index = cx.at.index;
    for id in state.records_of_customer(id).into_iter().map(|record| record.id).collect::<Vec<_>>() {
        update(state, cx, id, |record| {
            let earlier = of_record(record).iter().filter(|former| !details.has_email(&former.email)).cloned();
            let lost = record.details.emails.iter().filter(|email| !details.has_email(email));
            set(record, earlier.chain(lost.map(|email| FormerEmail { email: email.clone(), index })).collect());
        });
    }
}

/// Runs when an address is erased.
pub(super) fn forget(state: &mut State, cx: &mut Context, organization: OrganizationId, email: &str) {
    let is_erased = |former: &str| text::is_same_address(former, email);
    let all = state.customers_changed_from(organization, 0);
    let with_it = all.filter(|record| has(record, email));
    for id in with_it.map(|record| record.id).collect::<Vec<_>>() {
        update(state, cx, id, |record| remove(record, is_erased));
    }
}

/// Gives a record that is no longer merged the addresses that it has lost since the merge, at the log index `since`.
pub(super) fn give_back(state: &mut State, cx: &mut Context, kept: CustomerId, other: CustomerId, since: u64) {
    let Some(record) = state.customer_record(other).filter(|record| !of_record(record).is_empty()).cloned() else {
        return;
    };
    let lost: Vec<_> =
        of_record(&record).iter().filter(|former| former.index > since).map(|former| &former.email).collect();
    let free = lost.iter().filter(|email| state.customer_by_email(record.organization, email).is_none());
    let details =
        CustomerDetails { emails: free.map(|email| (*email).clone()).collect(), ..CustomerDetails::default() };
    update(state, cx, kept, |kept| remove(kept, |email| lost.iter().any(|one| text::is_same_address(one, email))));
    update(state, cx, other, |other| {
        other.details.absorb(&details);
        remove(other, |email| details.has_email(email));
    });
}
