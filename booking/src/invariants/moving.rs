//! Imported orders: each has its old codes, one for each ticket, and nothing else has any.

use crate::moving::Imported;
use crate::orders::{Order, Payment};
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let mut imported = 0;
    for (id, order) in Order::scan(state).filter(|(_, order)| matches!(order.payment, Payment::Imported(_))) {
        imported += 1;
        if state.old_codes(id).len() != order.tickets.len() {
            broken.push(format!("{id} was imported and does not have an old code for each ticket"));
        }
    }
    if imported != Imported::scan(state).count() {
        broken.push("there are old codes of orders that were not imported, or are not there".to_owned());
    }
    broken
}
