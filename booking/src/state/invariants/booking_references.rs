//! Invariants of booking references and ticket numbers.

use std::collections::BTreeSet;

use crate::selling::orders::Order;
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    for (id, order) in Order::scan(state).filter(|(_, order)| order.exchange_order.is_none()) {
        let reference = order.booking_reference();
        let sharing: Vec<_> = state.orders_by_reference(order.organization, reference).map(|other| other.id).collect();
        if !sharing.contains(&id) {
            broken.push(format!("{id} is not found by its booking reference"));
        }
        // Orders that were placed under older rules were not checked, so they may share a reference.
        if order.reference_attempt.is_some() && sharing.len() > 1 {
            broken.push(format!("{id} was given the booking reference of another order"));
        }
        let numbers: BTreeSet<_> = order.tickets.iter().map(|ticket| order.number_with(reference, ticket)).collect();
        if numbers.len() != order.tickets.len() {
            broken.push(format!("two tickets of {id} have the same number"));
        }
    }
    broken
}
