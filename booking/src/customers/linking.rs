//! Links orders and reservations to their customers. The command that stores them does it, so two nodes cannot create
//! the same customer twice. Those from before there were customers are linked a few with each tick.

use std::sync::Arc;

use super::{Customer, CustomerDetails, HousemateMessage, create, household, matching, refusals, update};
use crate::command::rejection::{Rejection, Resource};
use crate::command::text;
use crate::ids::{CustomerId, HoldId, OrderId, OrganizationId};
use crate::messages::{self, MessageKind};
use crate::selling::orders::{self, Buyer, Order};
use crate::selling::reservations;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::{limits, rules_version};

/// Who gave a buyer's details.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EnteredBy {
    /// Anybody can type any address, so a guest changes nothing of a customer that exists.
    Guest,
    Staff,
}

/// Finds orders or reservations by their customer. Those that still need one are under [`UNLINKED`].
pub(crate) type ByCustomer<Id> = ChunkMap<(CustomerId, Id), ()>;
pub(crate) const UNLINKED: CustomerId = CustomerId(0);

/// A sale at the desk with no more than a name stays anonymous.
pub(crate) fn is_identifiable(buyer: &Buyer) -> bool {
    let has_phone = buyer.phone.as_ref().is_some_and(|phone| phone.contains(|c: char| c.is_ascii_digit()));
    !buyer.email.trim_ascii().is_empty() || (has_phone && !buyer.name.is_empty())
}

/// Somebody who has yet to pay for joining a household is not linked by a tick.
pub(crate) fn index_key(customer: Option<CustomerId>, buyer: &Buyer) -> Option<CustomerId> {
    customer.or_else(|| (is_identifiable(buyer) && buyer.is_by_name.is_none()).then_some(UNLINKED))
}

/// Only staff may name the customer.
pub(crate) fn check_named(
    state: &State,
    staff: Option<OrganizationId>,
    id: Option<CustomerId>,
) -> Result<(), Rejection> {
    let is_own = |id| state.customer_record(id).is_some_and(|customer| Some(customer.organization) == staff);
    if id.is_none_or(is_own) { Ok(()) } else { Err(Rejection::NotFound(Resource::Customer)) }
}

/// The customer that [`link`] would find.
pub(crate) fn known(state: &State, organization: OrganizationId, buyer: &Buyer) -> Option<CustomerId> {
    state.recognise(organization, &CustomerDetails::of_buyer(buyer), buyer.is_by_name.is_some()).map(|found| found.id)
}

/// The customer whose household [`link`] would add the buyer to.
fn housemate<'s>(state: &'s State, organization: OrganizationId, buyer: &Buyer) -> Option<&'s Arc<Customer>> {
    let is_new = buyer.is_by_name.is_some() && known(state, organization, buyer).is_none();
    is_new.then(|| state.customer_by_email(organization, &buyer.email)).flatten()
}

/// Checks that [`link`] can add the buyer to a household, if it has to.
pub(crate) fn check_room(state: &State, organization: OrganizationId, buyer: &Buyer) -> Result<(), Rejection> {
    housemate(state, organization, buyer).map_or(Ok(()), |other| household::check_room(state, other))
}

/// Whether the buyer's order stays without a customer until it is paid, because anybody can type a household's address.
pub(crate) fn awaits_payment(state: &State, cx: &Context, organization: OrganizationId, buyer: &Buyer) -> bool {
    housemate(state, organization, buyer).is_some()
        && state.follows(rules_version::OWN_RECORDS)
        && !state.works_for(cx.actor, organization)
}

pub(crate) fn has_paid(order: &Order) -> bool {
    order.was_paid() && order.total.amount > 0
}

/// Finds or creates the buyer's customer.
pub(crate) fn link(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    buyer: &Buyer,
    by: EnteredBy,
) -> Option<CustomerId> {
    if !state.follows(rules_version::CUSTOMERS) || !is_identifiable(buyer) {
        return None;
    }
    let typed = || CustomerDetails::of_buyer(buyer);
    // A customer whom a restore has lost was none of those who have the address now, but may be their housemate.
    let lost = cx.lost_customer.filter(|id| state.customer_record(*id).is_none());
    let lost = lost.map(|_| Buyer { is_by_name: crate::Added(Some(())), ..buyer.clone() });
    let buyer = lost.as_ref().unwrap_or(buyer);
    let is_by_name = buyer.is_by_name.is_some() && check_room(state, organization, buyer).is_ok();
    let known = match buyer.email.trim_ascii() {
        "" => state.recognise(organization, &typed(), false),
        email => matching::choose(state.customers_by_email(organization, email), &buyer.name, is_by_name),
    };
    let Some(known) = known.cloned() else {
        let other = is_by_name.then(|| state.customer_by_email(organization, &buyer.email).cloned()).flatten();
        let mut details = typed();
        if let Some(other) = other.as_ref().filter(|_| by == EnteredBy::Staff) {
            details.profile.postal_address.clone_from(&other.details.profile.postal_address);
        }
        let id = create(state, cx, organization, details);
        household::set(state, cx, id, other.as_ref().map(|other| other.id));
        if other.is_some() && by == EnteredBy::Guest && lost.is_none() && state.follows(rules_version::OWN_RECORDS) {
            let joined = HousemateMessage { organization, customer: id, language: buyer.language.clone() };
            messages::enqueue(state, cx, &buyer.email, MessageKind::Housemate(joined.into()));
        }
        return Some(id);
    };
    let is_own = || known.details.is_described_by(&buyer.name) || !state.follows(rules_version::OWN_RECORDS);
    if by == EnteredBy::Staff && known.details.would_absorb(buyer) && is_own() {
        update(state, cx, known.id, |customer| drop(customer.details.absorb(&typed())));
        refusals::recall(state, cx, known.id);
    }
    // The record that brought the address gets the order, and so takes it along if a merge is undone.
    Some(state.record_of_address(known.id, &buyer.email).map_or(known.id, |record| record.id))
}

/// The customer of an order whose buyer is being corrected.
pub(crate) fn relink(state: &mut State, cx: &mut Context, order: &Order, buyer: &Buyer) -> Option<CustomerId> {
    let is_same = order.buyer.email.is_empty() || text::is_same_address(&order.buyer.email, &buyer.email);
    let Some(known) = order.customer.and_then(|id| state.customer_record(id)).filter(|_| is_same).cloned() else {
        let waits = !has_paid(order) && awaits_payment(state, cx, order.organization, buyer);
        return if waits { None } else { link(state, cx, order.organization, buyer, EnteredBy::Guest) };
    };
    let is_copy = known.maintenance.merged.is_none() && known.maintenance.maintained_at_ms.is_none();
    let is_only_source = known.archived_visits.is_empty()
        && state.orders_of_record(known.id).nth(1).is_none()
        && state.reservations_of_record(known.id).next().is_none()
        && state.cancelled_reservations_of(known.id).next().is_none();
    if is_copy && is_only_source && known.details == CustomerDetails::of_buyer(&order.buyer) {
        let owner = matching::choose(state.customers_by_email(order.organization, &buyer.email), &buyer.name, false);
        if let Some(other) = owner.filter(|owner| owner.id != known.id) {
            return Some(other.id);
        }
        update(state, cx, known.id, |customer| customer.details = CustomerDetails::of_buyer(buyer));
        refusals::recall(state, cx, known.id);
    }
    Some(known.id)
}

impl State {
    /// Whether older orders or reservations still have to be linked.
    pub fn is_linking_customers(&self) -> bool {
        self.follows(rules_version::CUSTOMERS)
            && (self.orders_of_record(UNLINKED).next().is_some()
                || self.reservations_of_record(UNLINKED).next().is_some())
    }
}

/// Takes the newest first, so that a customer gets the latest name and phone number.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    if !state.is_linking_customers() {
        return;
    }
    let (reported, max) = (cx.journal.replaced.len(), limits::LINKED_PER_TICK_MAX);
    let holds: Vec<HoldId> = state.reservations_of_record(UNLINKED).take(max).map(|one| one.hold).collect();
    let ids: Vec<OrderId> = state.orders_of_record(UNLINKED).rev().take(max - holds.len()).map(|one| one.id).collect();
    for hold in holds {
        let Some(reservation) = state.reservation(hold).cloned() else { continue };
        let customer = link(state, cx, reservation.organization, &reservation.buyer, EnteredBy::Staff);
        reservations::set_customer(state, cx, hold, customer);
    }
    for id in ids {
        let Some(order) = state.order(id).cloned() else { continue };
        let customer = link(state, cx, order.organization, &order.buyer, EnteredBy::Staff);
        orders::backfill_customer(state, cx, id, customer);
    }
    // Years of customers would flood webhooks, and push real changes out of the feed.
    cx.journal.replaced.truncate(reported);
}
