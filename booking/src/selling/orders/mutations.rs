//! The only functions that insert, change or remove an order.

use std::sync::Arc;

use crate::command::Actor;
use crate::command::change::Change;
use crate::customers::linking::{self, EnteredBy};
use crate::finance::gift_vouchers::credit;
use crate::finance::merchants;
use crate::ids::{CustomerId, OrderId};
use crate::messages::contacts::{self, ContactId};
use crate::selling::imports;
use crate::selling::memberships::buying;
use crate::selling::orders::link::OrderLink;
use crate::selling::orders::{Order, OrderStep, Payment, booking_reference};
use crate::selling::packages::season_tickets;
use crate::state::{Context, State};
use crate::store::table::Journal;
use crate::{limits, rules_version};

pub(crate) fn insert(state: &mut State, cx: &mut Context, mut order: Order) -> Arc<Order> {
    *order.reference_attempt = booking_reference::unused_attempt(state, order.id);
    // An order that a restore had lost may name a customer that was lost with it.
    let is_unlinked = order.customer.is_none_or(|id| state.customer_record(id).is_none());
    if is_unlinked && !order.was_paid() && linking::awaits_payment(state, cx, order.organization, &order.buyer) {
        *order.customer = None;
    } else if is_unlinked {
        let by_staff = order.payment.is_at_desk() || matches!(order.payment, Payment::Imported(_));
        let by = if by_staff { EnteredBy::Staff } else { EnteredBy::Guest };
        cx.lost_customer = order.customer.filter(|_| state.follows(rules_version::NAMED_LOSSES));
        *order.customer = linking::link(state, cx, order.organization, &order.buyer, by);
        cx.lost_customer = None;
    }
    if order.link.is_none() && order.exchange_order.is_none() && state.follows(rules_version::ONE_LINK) {
        *order.link = Some(OrderLink::FIRST);
    }
    let order = Arc::new(order);
    state.orders.all.insert(&mut cx.journal, order.id, order.clone());
    update_followers(state, cx, order.id, None);
    cx.changes.push(Change::OrderChanged(order.id));
    order
}

/// Updates the season tickets and the memberships of an order, which may have had a `former` customer.
fn update_followers(state: &mut State, cx: &mut Context, id: OrderId, former: Option<CustomerId>) {
    let order = state.order_in_memory(id).filter(|order| order.season_seats.is_some() || order.lines.is_some());
    if let Some(order) = order.cloned() {
        if order.season_seats.is_some() {
            season_tickets::follow_order(state, cx, &order);
        }
        buying::follow_order(state, cx, &order, former);
    }
}

/// Adds a step to an order's history, unless the history is full. Repeatable steps, such as declines and reseats, may
/// fill only half of it, which leaves room for the important ones.
pub(crate) fn add_step(order: &mut Order, now_ms: u64, actor: Actor, step: OrderStep) {
    let is_repeatable = matches!(
        step,
        OrderStep::Declined(_)
            | OrderStep::Reseated(..)
            | OrderStep::Reissued(_)
            | OrderStep::ExchangeFailed
            | OrderStep::Returned(_)
            | OrderStep::TakenBack(_)
            | OrderStep::PickupChanged(_)
    );
    let max_steps = if is_repeatable { limits::ORDER_STEPS_MAX / 2 } else { limits::ORDER_STEPS_MAX };
    if order.history.len() < max_steps {
        order.history.push((now_ms, actor, step));
    }
}

/// Applies `edit` to an order, sets its version and time of change, and records a `Change::OrderChanged`.
pub(crate) fn change(state: &mut State, cx: &mut Context, id: OrderId, edit: impl FnOnce(&mut Order, u64)) {
    let (now_ms, index) = (cx.now_ms, cx.at.index);
    let keeps_time = state.follows(rules_version::CHANGE_FEED);
    let mut former_customer = None;
    let mut joining = None;
    state.orders.all.update(&mut cx.journal, id, |order| {
        let customer = *order.customer;
        let is_awaited = customer.is_none() && order.buyer.is_by_name.is_some() && !order.was_paid();
        edit(order, now_ms);
        joining = (is_awaited && linking::has_paid(order)).then(|| (order.organization, order.buyer.clone()));
        former_customer = (*order.customer != customer).then_some(customer);
        order.version = index;
        *order.updated_at_ms = (keeps_time && last_step_or_scan_ms(order) < now_ms).then_some(now_ms);
    });
    if let Some((organization, buyer)) = joining {
        let customer = linking::link(state, cx, organization, &buyer, EnteredBy::Guest);
        state.orders.all.update(&mut cx.journal, id, |order| *order.customer = customer);
        former_customer = customer.map(|_| None);
    }
    if let Some(before) = former_customer {
        credit::follow_order(state, cx, id, before);
    }
    update_followers(state, cx, id, former_customer.flatten());
    cx.changes.push(Change::OrderChanged(id));
}

/// Removes an order, and the records that other modules keep under its id.
pub(crate) fn remove(state: &mut State, cx: &mut Context, id: OrderId) {
    contacts::updates::remove(state, cx, ContactId::Order(id));
    merchants::remove_disputes(state, cx, id);
    imports::remove_codes(state, cx, id);
    let removed = state.orders.all.remove(&mut cx.journal, id);
    if let Some(order) = &removed {
        season_tickets::remove_with(state, cx, order);
    }
    cx.customers_left.extend(removed.and_then(|order| *order.customer));
}

pub(crate) fn set_archived(state: &mut State, journal: &mut Journal, order: &Arc<Order>, is_archived: bool) {
    if is_archived {
        state.orders.all.remove(journal, order.id);
    } else {
        state.orders.all.insert(journal, order.id, order.clone());
    }
}

/// Keeps the order's version and time of change, or programs that ask for changed orders would fetch them all again.
pub(crate) fn backfill_customer(state: &mut State, cx: &mut Context, id: OrderId, customer: Option<CustomerId>) {
    state.orders.all.update(&mut cx.journal, id, |order| *order.customer = customer);
    credit::follow_order(state, cx, id, None);
    update_followers(state, cx, id, None);
}

fn last_step_or_scan_ms(order: &Order) -> u64 {
    let scans = order.tickets.iter().flat_map(|ticket| &ticket.scans).map(|scan| scan.recorded_at_ms);
    order.history.last().map(|(at_ms, ..)| *at_ms).into_iter().chain(scans).fold(order.placed_at_ms, u64::max)
}

impl State {
    /// When the order last changed, as of the version that is passed in, which may be an older copy.
    pub fn updated_at_ms(&self, order: &Order) -> u64 {
        // Copies of the order in replies and change events from before rules version 9 lack the field.
        let current =
            || *self.order_in_memory(order.id).filter(|current| current.version == order.version)?.updated_at_ms;
        order.updated_at_ms.or_else(current).unwrap_or_else(|| last_step_or_scan_ms(order))
    }
}
