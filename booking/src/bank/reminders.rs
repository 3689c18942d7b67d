//! Reminders to pay: before a transfer is due, and when an invoice is. Whether one is still needed is decided when its
//! time comes, so nothing that pays or ends an order has to think of it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::bank::transfers::{self, Told};
use crate::ids::OrderId;
use crate::letters::{self, Letter};
use crate::limits;
use crate::state::{Context, State};

/// An order is looked at. Its key says which, and when.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reminder;

pub(crate) fn set(state: &mut State, cx: &mut Context, at_ms: u64, order: OrderId) {
    state.bank.reminders.insert(&mut cx.journal, (at_ms, order), Arc::new(Reminder));
}

/// When the next one is due, in ms.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.bank.reminders.iter().next().map(|((at_ms, _), _)| *at_ms)
}

/// Writes those that are due, a bounded number at a time.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.bank.reminders.range(..=(cx.now_ms, OrderId(u128::MAX)));
    let due: Vec<(u64, OrderId)> = due.take(limits::TOLD_PER_TICK_MAX).map(|(key, _)| *key).collect();
    for (at_ms, id) in due {
        state.bank.reminders.remove(&mut cx.journal, (at_ms, id));
        let Some(order) = state.order(id).cloned() else { continue };
        // A corrected invoice has a day of its own.
        let invoice = state.current_invoice(id);
        let invoice = invoice.filter(|invoice| invoice.remind_at_ms() == Some(at_ms)).map(|invoice| invoice.id);
        if order.awaits_transfer() {
            transfers::write(state, cx, id, Told::DueSoon);
        } else if let Some(invoice) = invoice.filter(|_| state.still_to_pay(&order) > 0) {
            letters::orders::tell(state, cx, id, Letter::InvoiceDue(id, invoice.sequence));
        }
    }
}
