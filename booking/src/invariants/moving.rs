//! Imported orders: each has its old codes, one for each ticket, and nothing else has any.

use crate::orders::Payment;
use crate::state::State;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let mut imported = 0;
    for (id, order) in state.sales.orders.iter().filter(|(_, order)| matches!(order.payment, Payment::Imported(_))) {
        imported += 1;
        if state.old_codes(*id).len() != order.tickets.len() {
            broken.push(format!("{id} was imported and does not have an old code for each ticket"));
        }
    }
    if imported != state.sales.imports.iter().count() {
        broken.push("there are old codes of orders that were not imported, or are not there".to_owned());
    }
    broken
}
