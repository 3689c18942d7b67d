//! Invariants of customers: an address leads to one household and a number to one customer, links stay within an
//! organization, and no record is kept without a reason.

use crate::customers::Customer;
use crate::selling::memberships::{Membership, MembershipState};
use crate::selling::orders::Order;
use crate::selling::reservations::Reservation;
use crate::state::State;
use crate::store::table::Stored;

fn fault(state: &State, record: &Customer) -> Option<&'static str> {
    let Some(customer) =
        state.customer(record.id).filter(|c| c.maintenance.merged.is_none() && c.organization == record.organization)
    else {
        return Some("is merged into nobody");
    };
    let household: Vec<_> = state.housemates(customer).map(|other| other.id).chain([customer.id]).collect();
    let mut owners =
        record.details.emails.iter().flat_map(|email| state.customers_by_email(record.organization, email));
    if !record.details.emails.iter().all(|email| customer.details.has_email(email))
        || owners.any(|owner| !household.contains(&owner.id))
    {
        return Some("has an e-mail address that leads to somebody else");
    } else if customer.household().is_some_and(|named| household.len() < 2 || !household.contains(&named)) {
        return Some("is in a household that has ended");
    }
    let number = record.details.profile.number.as_deref();
    if number.is_some_and(|number| state.customer_by_number(record.organization, number) != Some(customer)) {
        return Some("has a number that leads to somebody else");
    }
    let is_kept = customer.maintenance.maintained_at_ms.is_some()
        || state.customer_has_orders(customer.id)
        || state.rights_keep_customer(customer.id)
        || state.memberships_keep_customer(customer.id)
        || state.cancelled_reservations_of(customer.id).next().is_some()
        || state.reservations_of_customer(customer.id).next().is_some();
    (!is_kept).then_some("should have been removed")
}

/// Periods from before rules 12 may overlap until their customer's memberships change.
fn overlap(state: &State, membership: &Membership) -> Option<String> {
    let counts =
        |one: &Membership| one.state == MembershipState::Active && one.period.is_some() && one.visits.is_none();
    let mut own = state.memberships_of_customer(membership.customer.filter(|_| counts(membership))?);
    let other = own.find(|other| {
        (other.scheme == membership.scheme && other.id != membership.id && counts(other))
            && (other.starts_at_ms..other.ends_at_ms).contains(&membership.starts_at_ms)
    })?;
    Some(format!("{} begins during {}", membership.id, other.id))
}

pub(super) fn check(state: &State) -> Vec<String> {
    let orders = Order::scan(state).map(|(_, order)| (order.organization, *order.customer));
    let links = orders.chain(Reservation::scan(state).map(|(_, one)| (one.organization, *one.customer)));
    let dangling = links.filter_map(|(organization, id)| {
        let id = id.filter(|id| state.customer_record(*id).is_none_or(|found| found.organization != organization))?;
        Some(format!("an order or reservation of {organization} has the unknown customer {id}"))
    });
    Customer::scan(state)
        .filter_map(|(id, record)| Some(format!("{id} {}", fault(state, record)?)))
        .chain(dangling)
        .chain(Membership::scan(state).filter_map(|(_, one)| overlap(state, one)))
        .collect()
}
