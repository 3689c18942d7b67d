//! Creating and changing a customer.

use super::{Customer, CustomerDetails, consent, find, former_emails, household, mailed_links, merging, refusals};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{ChangeCustomer, CreateCustomer, CustomerChange, text};
use crate::finance::refunds;
use crate::identity::audit::Action;
use crate::identity::audit::drafts::{Draft, entry};
use crate::ids::{CustomerId, OrganizationId};
use crate::limits;
use crate::selling::orders;
use crate::state::{Context, State};

pub(super) fn check_details(
    state: &State,
    organization: OrganizationId,
    own: Option<CustomerId>,
    details: &CustomerDetails,
) -> Result<(), Rejection> {
    details.check()?;
    household::check(state, organization, own, details)?;
    let numbered = details.profile.number.as_deref().and_then(|number| state.customer_by_number(organization, number));
    if numbered.is_some_and(|other| Some(other.id) != own) {
        return Err(Conflict::CustomerNumberTaken.into());
    }
    if own.is_none() && state.customer_count(organization) >= limits::CUSTOMERS_MAX {
        return Err(text::too_many("customers", limits::CUSTOMERS_MAX));
    }
    state.organization(organization).map(drop).ok_or(Rejection::NotFound(Resource::Organization))
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateCustomer) -> Result<CustomerId, Rejection> {
    check_details(state, c.organization, None, &c.details)?;
    let id = super::create(state, cx, c.organization, CustomerDetails::default());
    household::store(state, cx, id, &c.details);
    refusals::recall(state, cx, id);
    Ok(id)
}

/// An address that a customer loses is taken from its merged records too, because somebody else may get it next.
pub(super) fn set_details(state: &mut State, cx: &mut Context, id: CustomerId, details: &CustomerDetails) {
    let Some(before) = state.customer_record(id).cloned() else { return };
    let refused = refusals::of_customer(state, id);
    let remaining: Vec<_> = details.keys().chain(household::keys_of_others(state, &before)).collect();
    let lost = before.details.keys().filter(|key| !remaining.contains(key));
    refusals::keep(state, cx, before.organization, lost, &refused);
    former_emails::note(state, cx, id, details);
    household::store(state, cx, id, details);
    refusals::recall(state, cx, id);
    let merged: Vec<_> = state.records_of_customer(id).into_iter().skip(1).map(|record| record.id).collect();
    for id in merged {
        super::update(state, cx, id, |record| {
            for own in record.maintenance.merged.iter_mut().map(|merge| &mut merge.added).chain([&mut record.details]) {
                own.retain_emails(|email| details.has_email(email));
            }
        });
    }
}

pub(super) fn edit(
    state: &mut State,
    cx: &mut Context,
    customer: &Customer,
    expected: u64,
    details: &CustomerDetails,
) -> Result<(), Rejection> {
    if customer.version != expected {
        return Err(Rejection::VersionConflict { version: customer.version });
    }
    check_details(state, customer.organization, Some(customer.id), details)?;
    set_details(state, cx, customer.id, details);
    mailed_links::follow_addresses(state, cx, customer, details);
    Ok(())
}

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeCustomer) -> Result<(), Rejection> {
    let customer = find(state, c.organization, c.id)?.clone();
    match &c.change {
        CustomerChange::Edit { expected, details } => edit(state, cx, &customer, *expected, details)?,
        CustomerChange::Merge(other) => merging::merge(state, cx, &customer, *other)?,
        CustomerChange::Unmerge(other) => merging::undo(state, cx, &customer, *other)?,
        CustomerChange::NotDuplicate(other) => {
            find(state, c.organization, *other)?;
            text::count(
                "not_duplicates",
                customer.maintenance.not_duplicates.len() + 1,
                0,
                limits::NOT_DUPLICATES_MAX,
            )?;
            if !customer.maintenance.not_duplicates.contains(other) {
                super::update(state, cx, c.id, |customer| {
                    customer.maintenance.not_duplicates =
                        [&customer.maintenance.not_duplicates[..], &[*other]].concat().into();
                });
            }
        }
        CustomerChange::TakeOrder(order) => {
            cx.customers_left.extend(*refunds::find(state, *order, Some(c.organization))?.customer);
            orders::change(state, cx, *order, |order, _| *order.customer = Some(c.id));
        }
        CustomerChange::Consent(answer) => consent::answer(state, cx, c.id, answer)?,
        CustomerChange::ConfirmConsent(request) => consent::confirm(state, cx, c.id, *request)?,
    }
    Ok(())
}

/// The entry has no name, because the log outlasts an erasure. Consents have their own history.
pub(crate) fn audit(c: &ChangeCustomer) -> Option<Draft> {
    let action = match c.change {
        CustomerChange::Edit { .. } | CustomerChange::NotDuplicate(_) => Action::CustomerChanged,
        CustomerChange::Merge(_) => Action::CustomersMerged,
        CustomerChange::Unmerge(_) => Action::CustomersUnmerged,
        CustomerChange::TakeOrder(order) => return Some(entry(c.organization, Action::OrderChanged, order)),
        CustomerChange::Consent(_) | CustomerChange::ConfirmConsent(_) => return None,
    };
    Some(entry(c.organization, action, c.id))
}
