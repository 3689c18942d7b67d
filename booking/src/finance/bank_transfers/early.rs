//! A transfer that the bank booked before a refund reduced its invoice, but that was imported afterwards. It is too
//! much today, but was not on its own day. For the days between, the books must show neither unpaid invoice nor debt.

use std::collections::BTreeMap;

use crate::command::Actor;
use crate::finance::bank_transfers::booking_day;
use crate::finance::bank_transfers::credits::Credit;
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::ids::{CreditId, OrderId};
use crate::rules_version;
use crate::state::{Context, State};

fn post_part(state: &mut State, cx: &mut Context, by: Actor, credit: &Credit, order: OrderId, at_ms: u64, owed: i64) {
    let posting = Posting::new(PostingKind::EarlyTransfer(order, credit.id), by, credit.amount.currency);
    let posting = Posting { tenders: Tender::only(Method::Invoice, owed), owed, ..posting };
    post(state, cx, credit.organization, at_ms, posting);
}

/// Lets the remainder of a credit pay what was set off against the order's invoice after its booking day.
pub(super) fn book(state: &mut State, cx: &mut Context, by: Actor, id: CreditId, order: OrderId) {
    let credit = state.credit(id).filter(|credit| credit.remainder > 0).cloned();
    let Some(credit) = credit.filter(|_| state.follows(rules_version::EARLY_TRANSFERS)) else { return };
    let paid_ms =
        booking_day::invoice_payment_ms(state, order, cx.now_ms).max(state.closed_until_ms(credit.organization));
    let mut set_off: BTreeMap<u64, i64> = BTreeMap::new();
    for (id, posting) in state.postings_of(order).filter(|(id, _)| id.at_ms > paid_ms) {
        if matches!(posting.kind, PostingKind::SetOff(..)) {
            *set_off.entry(id.at_ms).or_default() -= posting.owed;
        } else if matches!(posting.kind, PostingKind::EarlyTransfer(..)) {
            set_off.entry(id.at_ms).and_modify(|amount| *amount -= posting.owed);
        }
    }
    let mut left = credit.remainder;
    for (at_ms, amount) in set_off {
        let amount = amount.min(left);
        if amount > 0 {
            post_part(state, cx, by, &credit, order, paid_ms, -amount);
            post_part(state, cx, by, &credit, order, at_ms, amount);
            left -= amount;
        }
    }
}

/// Undoes [`book`] for a credit that leaves the ledger at `from_ms`.
pub(super) fn take_back(state: &mut State, cx: &mut Context, by: Actor, credit: &Credit, from_ms: u64) {
    for order in &credit.orders {
        let mut sums: BTreeMap<u64, i64> = BTreeMap::new();
        let kind = PostingKind::EarlyTransfer(*order, credit.id);
        for (id, posting) in state.postings_of(*order).filter(|(_, posting)| posting.kind == kind) {
            *sums.entry(id.at_ms.max(from_ms)).or_default() += posting.owed;
        }
        for (at_ms, owed) in sums.into_iter().filter(|(_, owed)| *owed != 0) {
            post_part(state, cx, by, credit, *order, at_ms, -owed);
        }
    }
}
