//! Removes customers with all their merged records: on request, or when neither orders nor staff keep them.

use super::{Customer, CustomerDetails, editing, find, former_emails, household, refusals, update};
use crate::command::change::Change;
use crate::command::rejection::Rejection;
use crate::command::reply::Erased;
use crate::command::{Actor, EraseCustomer, text};
use crate::finance::gift_vouchers::credit;
use crate::identity::accounts::User;
use crate::identity::privacy;
use crate::ids::{CustomerId, OrganizationId};
use crate::limits;
use crate::operations::archive::ArchiveKey;
use crate::operations::backups::lost_changes;
use crate::selling::holds::{self, HoldState};
use crate::selling::orders::editing::{EraseHolders, erase_personal_data};
use crate::selling::packages::renewal::rights;
use crate::selling::packages::season_tickets::SeasonTicketState;
use crate::selling::{calls, memberships};
use crate::state::{Context, State};

/// Runs at the end of a command, because a reservation ends before the order that collects it is stored.
pub(crate) fn remove_unused(state: &mut State, cx: &mut Context) {
    for id in std::mem::take(&mut cx.customers_left) {
        let Some(customer) = state.customer(id).filter(|found| found.maintenance.maintained_at_ms.is_none()) else {
            continue;
        };
        let customer = customer.clone();
        let (id, organization) = (customer.id, customer.organization);
        if !state.customer_has_orders(id)
            && state.reservations_of_customer(id).next().is_none()
            && state.cancelled_reservations_of(id).next().is_none()
            && !state.rights_keep_customer(id)
            && !state.memberships_keep_customer(id)
        {
            rights::forget_customer(state, cx, id);
            memberships::forget_customer(state, cx, id);
            let (refused, shared) = (refusals::of_customer(state, id), household::keys_of_others(state, &customer));
            household::keeping_refusals(state, cx, &customer, |state, cx| {
                for record in state.records_of_customer(id).into_iter().cloned().collect::<Vec<_>>() {
                    let own = record.details.keys().filter(|key| !shared.contains(key));
                    refusals::keep(state, cx, organization, own, &refused);
                    credit::forget_customer(state, cx, record.id);
                    state.customers.all.remove(&mut cx.journal, record.id);
                }
            });
            if let Some(household) = customer.household() {
                household::settle(state, cx, organization, household);
            }
        }
    }
}

/// From now on, the customer lasts only as long as its orders, reservations, seat rights and memberships.
pub(crate) fn clear_maintenance(state: &mut State, cx: &mut Context, id: CustomerId) {
    update(state, cx, id, |customer| customer.maintenance.maintained_at_ms = None);
    cx.customers_left.push(id);
}

/// Erases a bounded number of the customer's orders. `upto` is set if some are left.
fn erase_orders(state: &mut State, cx: &mut Context, actor: Actor, id: CustomerId) -> Erased {
    let records: Vec<_> = state.records_of_customer(id).into_iter().map(|record| Some(record.id)).collect();
    lost_changes::erase(state, cx, |_, person| records.contains(&person.customer));
    calls::erase_customer(state, cx, id);
    rights::forget_customer(state, cx, id);
    memberships::forget_customer(state, cx, id);
    if state.season_tickets_of_customer(id).next().is_some() {
        memberships::notices::remove_messages(state, cx, id);
    }
    let batch: Vec<_> = state.orders_of_customer(id).take(limits::ORDERS_REWRITTEN_MAX).cloned().collect();
    for order in &batch {
        erase_personal_data(state, cx, actor, order, true, EraseHolders::Keep);
    }
    clear_maintenance(state, cx, id);
    Erased { upto: state.orders_of_customer(id).next().map(|order| order.id) }
}

fn end_reservations(state: &mut State, cx: &mut Context, id: CustomerId) {
    for hold in state.reservations_of_customer(id).map(|reservation| reservation.hold).collect::<Vec<_>>() {
        holds::end(state, cx, hold, HoldState::Released);
        cx.changes.push(Change::HoldReleased(hold));
    }
}

/// The addresses of a customer that others in the household have or had, and that are therefore not erased.
fn shared_addresses<'c>(state: &State, customer: &'c Customer) -> Vec<&'c str> {
    let own = customer.details.emails.iter().map(|email| &**email).chain(former_emails::all(customer));
    own.filter(|email| state.is_or_was_housemates(customer, email)).collect()
}

/// Erases the tickets and waitlist entries that have the customer's name and a shared address.
fn erase_by_name(state: &mut State, cx: &mut Context, actor: Actor, customer: &Customer) -> Result<(), Rejection> {
    for email in shared_addresses(state, customer) {
        for id in state.tickets_transferred_to(email).map(|(order, _)| order.id).collect::<Vec<_>>() {
            let Some(order) = state.order(id).cloned() else { continue };
            erase_personal_data(state, cx, actor, &order, false, EraseHolders::Person(&customer.details, email));
        }
        privacy::erase_entries(state, cx, customer.organization, "", |buyer| {
            text::is_same_address(&buyer.email, email) && customer.details.has_name(&buyer.name)
        })?;
    }
    Ok(())
}

pub(crate) fn erase(state: &mut State, cx: &mut Context, actor: Actor, c: &EraseCustomer) -> Result<Erased, Rejection> {
    let customer = find(state, c.organization, c.id)?.clone();
    let transferred =
        shared_addresses(state, &customer).into_iter().filter_map(text::address_key).map(ArchiveKey::Holder);
    state.require_in_memory(state.archive_keys_of_customer(c.id).chain(transferred))?;
    erase_by_name(state, cx, actor, &customer)?;
    end_reservations(state, cx, c.id);
    Ok(erase_orders(state, cx, actor, c.id))
}

/// The keys of the orders that [`erase_address`] may change.
pub(crate) fn archive_keys(state: &State, organization: OrganizationId, email: &str) -> Vec<ArchiveKey> {
    let people = state.customers_by_email(organization, email).filter(|customer| !customer.details.is_institution);
    people.flat_map(|customer| state.archive_keys_of_customer(customer.id)).collect()
}

/// The customer who has an address, and their details without it.
fn without_address(
    state: &State,
    organization: OrganizationId,
    email: &str,
    name: &str,
) -> Option<(CustomerId, CustomerDetails)> {
    let is_shared = state.is_shared_address(organization, email);
    let customer =
        state.customers_by_email(organization, email).find(|one| !is_shared || one.details.has_name(name))?;
    let mut details = customer.details.clone();
    details.retain_emails(|own| !text::is_same_address(own, email));
    Some((customer.id, details))
}

fn is_gone(details: &CustomerDetails) -> bool {
    details.emails.is_empty() && !details.is_institution
}

impl State {
    /// Whether deleting an account ends a membership, a subscription or the right to renew one, at any organization.
    pub fn deleting_ends_contract(&self, user: &User) -> bool {
        let customers = self.organizations().filter_map(|one| without_address(self, one.id, &user.email, &user.name));
        customers.filter(|(_, details)| is_gone(details)).any(|(id, _)| {
            self.running_memberships(id, self.now_ms()).next().is_some()
                || self.season_tickets_of_customer(id).any(|ticket| ticket.state == SeasonTicketState::Active)
                || self.rights_keep_customer(id)
        })
    }
}

/// Takes an e-mail address from its customer. A person who has no other address is erased, except for reservations.
/// Of several who share it, that is only the one with this name. Returns whether it is finished.
pub(crate) fn erase_address(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    organization: OrganizationId,
    (email, name): (&str, &str),
) -> bool {
    let mut is_finished = true;
    if let Some((customer, details)) = without_address(state, organization, email, name) {
        if is_gone(&details) {
            is_finished = erase_orders(state, cx, actor, customer).upto.is_none();
        } else {
            editing::set_details(state, cx, customer, &details);
        }
    }
    former_emails::forget(state, cx, organization, email);
    is_finished
}
