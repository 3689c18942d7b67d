//! When the money of a bank credit counts in the ledger: on the day that the bank booked it, however late the statement
//! is imported. No posting is dated before one that it builds on, and `ledger::post` keeps it out of closed months.

use crate::finance::bank_transfers::credits::Credit;
use crate::finance::books::ledger::{Posting, PostingId, PostingKind};
use crate::finance::books::tenders::Method;
use crate::ids::{CreditId, OrderId};
use crate::limits::DAY_MS;
use crate::rules_version;
use crate::selling::orders::Order;
use crate::state::State;

impl Credit {
    /// A time within the booking day in the organization's time zone. Older imports did not record one, and noon in UTC
    /// is on the same day almost everywhere.
    pub fn local_booked_ms(&self) -> u64 {
        self.source().and_then(|source| *source.day_end_ms).unwrap_or(self.booked_ms() + DAY_MS / 2)
    }
}

fn last_posting_ms(state: &State, id: CreditId) -> Option<u64> {
    state.postings_of_credit(id).last().map(|(id, _)| id.at_ms)
}

fn latest(state: &State, times_ms: impl Iterator<Item = u64>, now_ms: u64) -> u64 {
    let latest_ms = times_ms.max().filter(|_| state.follows(rules_version::RECONCILIATION));
    latest_ms.map_or(now_ms, |at_ms| at_ms.min(now_ms))
}

/// When a credit enters the ledger.
pub(super) fn arrival_ms(state: &State, credit: &Credit, now_ms: u64) -> u64 {
    let booked_ms = credit.source().map_or(now_ms, |_| credit.local_booked_ms());
    latest(state, last_posting_ms(state, credit.id).into_iter().chain([booked_ms]), now_ms)
}

/// When an order's unused credits pay its invoice.
pub(super) fn invoice_payment_ms(state: &State, order: OrderId, now_ms: u64) -> u64 {
    let arrivals = state.unused_credits(order).map(|credit| last_posting_ms(state, credit.id).unwrap_or(now_ms));
    // A payment that was taken back cancels out, so the sale is the debt that this one builds on.
    let is_debt = |posting: &Posting| {
        let is_payment = matches!(posting.kind, PostingKind::InvoicePaid(_) | PostingKind::EarlyTransfer(..));
        posting.by_method(Method::Invoice) > 0 && !is_payment
    };
    let debts =
        state.postings_of(order).take(1).chain(state.postings_of(order).filter(|(_, posting)| is_debt(posting)));
    latest(state, arrivals.chain(debts.map(|(id, _)| id.at_ms)), now_ms)
}

/// When an order counts as sold that credits paid for at `paid_at_ms`.
pub(crate) fn sale_ms(state: &State, order: &Order, paid_at_ms: u64) -> u64 {
    let used = state.credits_of(order.id).filter(|credit| credit.remainder < credit.amount.amount);
    let arrivals = used.map(|credit| last_posting_ms(state, credit.id).unwrap_or(paid_at_ms));
    let gifts = order.gifts().iter().filter_map(|tender| state.gift_entries(tender.gift?).next_back());
    latest(state, arrivals.chain(gifts.map(|entry| entry.id.at_ms)).chain([order.placed_at_ms]), paid_at_ms)
}

/// When a credit is taken back that entered the ledger with the posting `received`. No money moves, so the correction
/// belongs to the month of the mistake.
pub(super) fn reversal_ms(state: &State, credit: &Credit, received: Option<PostingId>, now_ms: u64) -> u64 {
    let Some(received) = received else { return now_ms };
    let payments = credit.orders.iter().flat_map(|order| state.credit_payments(*order)).map(|(id, _)| id);
    let postings = state.with_corrections(received).map(|(id, _)| id).chain(payments);
    latest(state, postings.map(|id| id.at_ms).chain(last_posting_ms(state, credit.id)), now_ms)
}
