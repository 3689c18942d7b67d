//! Settling debts at the desk: paying out a refund, and taking a payment for an invoice or a chargeback.

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, PayInvoice, PayOut, text};
use crate::finance::bank_transfers::questions;
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::tenders::{Desk, DeskPayment, Method, Tender, TenderPurpose};
use crate::finance::books::{chargebacks, order_postings};
use crate::finance::money::Money;
use crate::finance::refunds::{RefundState, find};
use crate::finance::{gift_vouchers, tasks};
use crate::ids::{OrderId, RefundId};
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};
use std::sync::Arc;

pub(crate) fn pay_out(state: &mut State, cx: &mut Context, actor: Actor, c: &PayOut) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    let refund =
        order.refunds.iter().find(|refund| refund.id == c.refund).ok_or(Rejection::NotFound(Resource::Refund))?;
    let has_failed = refund.state == RefundState::Failed && state.follows(rules_version::FAILED_REFUND_PAYOUTS);
    if refund.state != RefundState::Due && !has_failed {
        return Err(Conflict::NothingToPayOut.into());
    }
    check_undisputed(state, &order)?;
    check_reason(&c.reason)?;
    let (desk, due) = (
        Desk { organization: c.organization, clerk: actor },
        Money { amount: state.refund_money_amount(c.order, refund), ..order.total },
    );
    let mut paid = desk.accept(state, &c.payment, due, TenderPurpose::Payout)?;
    let invoice_tenders = paid.tenders.iter().filter(|tender| tender.method == Method::Invoice);
    let credited: i64 = invoice_tenders.map(|tender| -tender.amount).sum();
    if credited > state.unpaid(c.organization, c.order) {
        return Err(Conflict::MoreThanUnpaid.into());
    }
    // An order from before refunds were set off may be paid out just before the tick that settles it.
    if state.follows(rules_version::CORRECTIONS) && credited < state.unpaid(c.organization, c.order).min(due.amount) {
        return Err(Conflict::RefundReducesInvoice.into());
    }
    if let Some(tender) = paid.tenders.iter_mut().find(|tender| tender.method == Method::Gift && tender.gift.is_none())
    {
        let value = Money { amount: -tender.amount, ..due };
        *tender = gift_vouchers::issue(state, cx, c.organization, &c.gift, value, "")?;
        gift_vouchers::credit::set_customer(state, cx, c.gift.id, *order.customer);
    }
    // An order from before the ledger has to be posted first.
    if state.postings_of(c.order).next().is_none() {
        order_postings::post_order(state, cx, c.order, None);
    }
    let posting = Posting::new(PostingKind::Payout(c.order, c.refund), actor, due.currency);
    let posting = Posting { till: desk.till(state, due.currency), owed: -due.amount, ..posting };
    if let Some(task) = refund.task {
        tasks::end(state, cx, task);
    }
    record_payout(state, cx, &order, c.refund, paid.into_posting(None, posting));
    if refund.payout_reason != c.reason {
        change(state, cx, c.order, |order, _| {
            if let Some(refund) = order.refunds.iter_mut().find(|refund| refund.id == c.refund) {
                refund.payout_reason = c.reason.clone();
            }
        });
    }
    find(state, c.order, None)
}

pub(crate) fn check_reason(reason: &Added<Box<str>, 11>) -> Result<(), Rejection> {
    text::at_most("reason", reason.as_deref().unwrap_or_default(), limits::REASON_CHARS_MAX)
}

pub(crate) fn check_undisputed(state: &State, order: &Order) -> Result<(), Rejection> {
    let is_disputed = state.follows(rules_version::BALANCES) && state.balance(order).disputed > 0;
    if is_disputed { Err(Conflict::PaymentDisputed.into()) } else { Ok(()) }
}

pub(crate) fn record_payout(state: &mut State, cx: &mut Context, order: &Order, id: RefundId, posting: Posting) {
    let actor = posting.by;
    post(state, cx, order.organization, cx.now_ms, posting);
    change(state, cx, order.id, |order, now_ms| {
        if let Some(refund) = order.refunds.iter_mut().find(|refund| refund.id == id) {
            (refund.state, refund.task) = (RefundState::Done, None);
        }
        add_step(order, now_ms, actor, OrderStep::Refunded(id));
    });
}

pub(crate) fn pay_invoice(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &PayInvoice,
) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    let due = Money { amount: payable(state, &order), ..order.total };
    if due.amount == 0 {
        return Err(Conflict::NothingUnpaid.into());
    }
    let desk = Desk { organization: c.organization, clerk: actor };
    let paid = desk.accept(state, &c.payment, due, TenderPurpose::Invoice)?;
    questions::check_payment(state, c.order, &paid, cx.now_ms)?;
    let is_payment =
        |posting: &Posting| posting.kind == PostingKind::InvoicePaid(c.order) && posting.correction.is_none();
    let earlier = state.postings_of(c.order).filter(|(_, posting)| is_payment(posting)).count();
    if paid.amount() < due.amount && earlier >= limits::INSTALMENTS_MAX {
        return Err(Conflict::TooManyInstalments.into());
    }
    record_invoice_payment(state, cx, actor, &order, paid);
    find(state, c.order, None)
}

/// What the buyer can pay at the desk now: the invoice, and once that is paid a chargeback.
pub(crate) fn payable(state: &State, order: &Order) -> i64 {
    let unpaid = state.unpaid(order.organization, order.id);
    if unpaid == 0 && state.follows(rules_version::BALANCES) { state.owed_chargeback(order) } else { unpaid }
}

pub(crate) fn record_invoice_payment(state: &mut State, cx: &mut Context, by: Actor, order: &Order, paid: DeskPayment) {
    let (organization, currency) = (order.organization, order.total.currency);
    if state.unpaid(organization, order.id) == 0 {
        chargebacks::bill(state, cx, by, order, paid.amount());
    }
    let settled = Tender::only(Method::Invoice, -paid.amount());
    let posting = Posting::new(PostingKind::InvoicePaid(order.id), by, currency);
    let posting = Posting { till: Desk { organization, clerk: by }.till(state, currency), ..posting };
    post(state, cx, organization, cx.now_ms, paid.into_posting(settled, posting));
    change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, by, OrderStep::InvoicePaid));
}

impl State {
    /// What the desk has taken for an order's invoice or chargeback and not reversed, oldest first.
    pub fn invoice_payments_at_desk(&self, order: OrderId) -> Vec<DeskPayment> {
        let payments = self.postings_of(order).filter(|(_, posting)| posting.kind == PostingKind::InvoicePaid(order));
        let by_hand = payments.filter_map(|(id, _)| self.manual_posting(id)).filter(|manual| !manual.is_reversed);
        by_hand.map(|manual| manual.payment).collect()
    }
}
