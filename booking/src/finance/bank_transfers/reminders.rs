//! Payment reminders, sent shortly before a transfer is due and when an invoice is overdue. Whether a reminder is still
//! needed is decided at its scheduled time, so the code that pays or ends an order does not have to cancel the
//! reminder.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::finance::bank_transfers::transfers::{self, TransferMessage};
use crate::ids::OrderId;
use crate::limits::{self, DAY_MS};
use crate::messages::{self, MessageKind};
use crate::rules_version;
use crate::selling::orders::{Order, OrderStep};
use crate::state::{Context, State};

const DAYS_AFTER_REVERSAL: [u64; 2] = [1, 8];

/// A scheduled check of whether an order needs a reminder. The key holds the time and the order id.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reminder;

pub(crate) fn schedule(state: &mut State, cx: &mut Context, at_ms: u64, order: OrderId) {
    state.bank.reminders.insert(&mut cx.journal, (at_ms, order), Arc::new(Reminder));
}

/// Schedules the reminders for an order whose transfer was taken back. The first leaves staff a day to assign the right
/// one.
pub(super) fn after_reversal(state: &mut State, cx: &mut Context, order: OrderId) {
    if state.follows(rules_version::RECONCILIATION) {
        for days in DAYS_AFTER_REVERSAL {
            schedule(state, cx, cx.now_ms + days * DAY_MS, order);
        }
    }
}

/// Whether it is time to remind of a payment that was taken back. A reminder of the invoice goes instead, if one is
/// still to come or has just been sent.
fn is_owed_again(state: &State, order: &Order, now_ms: u64) -> bool {
    let invoice_reminder_ms = state.current_invoice(order.id).and_then(|invoice| invoice.remind_at_ms());
    let reversed = order.history.iter().rfind(|(.., step)| *step == OrderStep::PaymentReversed);
    state.follows(rules_version::RECONCILIATION)
        && state.still_to_pay(order) > 0
        && reversed.is_some_and(|(at_ms, ..)| DAYS_AFTER_REVERSAL.iter().any(|days| at_ms + days * DAY_MS == now_ms))
        && invoice_reminder_ms.is_none_or(|at_ms| at_ms + DAY_MS < now_ms)
}

/// When the next reminder is due.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.bank.reminders.iter().next().map(|((at_ms, _), _)| *at_ms)
}

/// Sends the reminders that are due, a bounded number per call.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.bank.reminders.range(..=(cx.now_ms, OrderId(u128::MAX)));
    let due: Vec<(u64, OrderId)> = due.take(limits::MESSAGES_PER_TICK_MAX).map(|(key, _)| *key).collect();
    for (at_ms, id) in due {
        state.bank.reminders.remove(&mut cx.journal, (at_ms, id));
        let Some(order) = state.order(id).cloned() else { continue };
        // A corrected invoice has its own reminder, so ignore one that was scheduled for an earlier invoice.
        let invoice = state.current_invoice(id).filter(|_| state.missing_for_invoice(&order).is_none());
        let invoice = invoice.filter(|invoice| invoice.remind_at_ms() == Some(at_ms)).map(|invoice| invoice.id);
        if order.awaits_transfer() {
            transfers::notify(state, cx, id, TransferMessage::DueSoon);
        } else if let Some(invoice) = invoice.filter(|_| state.still_to_pay(&order) > 0) {
            messages::orders::notify_buyer(state, cx, id, MessageKind::InvoiceDue(id, invoice.sequence));
        } else if is_owed_again(state, &order, at_ms) {
            transfers::notify(state, cx, id, TransferMessage::Outstanding);
        }
    }
}
