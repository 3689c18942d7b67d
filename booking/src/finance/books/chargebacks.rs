//! Chargebacks: a lost dispute takes the payment out of the provider's balance. The sale stays in the books, and the
//! amount counts as a loss, until a refund is set off against it. So the customer is not paid twice:
//!
//! - while a dispute is open, the order's credit is withheld and nothing is paid out;
//! - when it is lost, unpaid refunds and unspent credit are set off, and so are later refunds;
//! - the customer can repay the rest, apart from donations, which nobody owes;
//! - when it is won on appeal, what was set off goes back after all.

use std::collections::BTreeSet;

use crate::command::Actor;
use crate::finance::books::items::ItemKind;
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::order_postings;
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::gift_vouchers::credit::{self, GiftFlows};
use crate::finance::gift_vouchers::shop;
use crate::finance::merchants::disputes::{Dispute, DisputeState, Disputes};
use crate::finance::payments::OnlinePayment;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{RefundState, paying_back, reports};
use crate::ids::{GiftId, OrderId, RefundId};
use crate::messages::{self, MessageKind};
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::store::table::Stored;
use crate::{Added, rules_version};

/// The sum of some disputes about the payment that the provider knows by `paid`, in minor units of its currency.
fn sum_of_disputes(state: &State, paid: &Order, counts: fn(DisputeState) -> bool) -> i64 {
    let disputes = state.disputes_of(paid.organization, paid.id).iter();
    let counted = disputes.filter(|dispute| counts(dispute.state)).map(|dispute| dispute.amount);
    // The cardholder's bank may convert the amount, so a dispute can exceed the payment or have another currency.
    let captured = paid.online().map_or(0, OnlinePayment::captured);
    let amounts = counted.map(|one| if one.currency == paid.total.currency { one.amount.max(0) } else { captured });
    amounts.fold(0, i64::saturating_add).min(captured)
}

pub(crate) fn lost_amount(state: &State, paid: &Order) -> i64 {
    sum_of_disputes(state, paid, |dispute| dispute == DisputeState::Lost)
}

pub(crate) fn disputed_amount(state: &State, paid: &Order) -> i64 {
    sum_of_disputes(state, paid, DisputeState::is_open)
}

/// Posts a chargeback. A negative amount takes one back, for a dispute that was won on appeal.
pub(crate) fn post_chargeback(state: &mut State, cx: &mut Context, order: &Order, amount: i64, reference: &str) {
    let id = order.paid_order();
    let is_chargeback = |posting: &&Posting| posting.kind == PostingKind::Chargeback(id);
    let earlier = state.postings_of(id).map(|(_, posting)| posting).filter(is_chargeback);
    let amount = amount.max(earlier.map(|posting| posting.by_method(Method::Online)).sum());
    let is_voided = state.order(id).is_some_and(|order| order.voided_test.is_some());
    if amount == 0 || is_voided || !state.follows(rules_version::CORRECTIONS) {
        return;
    }
    // An order from before the ledger existed has to be posted first.
    order_postings::post_order(state, cx, id, None);
    let tenders = [Tender { method: Method::Online, amount: -amount, reference: reference.into(), gift: None }].into();
    let posting = Posting::new(PostingKind::Chargeback(id), Actor::Node, order.total.currency);
    let reduces_donations = Added(state.follows(rules_version::DONATION_CHARGEBACKS).then_some(()));
    post(state, cx, order.organization, cx.now_ms, Posting { tenders, reduces_donations, ..posting });
}

/// Posts the disputes that were lost before chargebacks were posted. Staff had to record those as refunds that went
/// through, so such refunds are deducted.
pub(crate) fn backfill(state: &mut State, cx: &mut Context) {
    let orders: Vec<_> = Disputes::scan(state).filter_map(|((_, id), _)| state.order(id).cloned()).collect();
    for order in orders {
        let done = order.refunds.iter().filter(|refund| refund.state == RefundState::Done);
        let refunded: i64 = done.map(|refund| state.refund_money_amount(order.id, refund)).sum();
        let kept = order.online().map_or(0, OnlinePayment::captured) - refunded;
        post_chargeback(state, cx, &order, lost_amount(state, &order).min(kept).max(0), "");
        settle_failed_refunds(state, cx, order.id);
    }
}

/// A negative amount undoes a set-off.
pub(crate) fn set_off(state: &mut State, cx: &mut Context, by: Actor, order: &Order, refund: RefundId, amount: i64) {
    let posting = Posting::new(PostingKind::ChargebackSetOff(order.id, refund), by, order.total.currency);
    post(state, cx, order.organization, cx.now_ms, Posting { owed: -amount, ..posting });
}

/// Moves part of a chargeback from the loss to the order's invoice, so that the customer's repayment is an invoice
/// payment like any other. A negative amount moves it back.
pub(crate) fn bill(state: &mut State, cx: &mut Context, by: Actor, order: &Order, amount: i64) {
    let posting = Posting::new(PostingKind::Chargeback(order.id), by, order.total.currency);
    post(
        state,
        cx,
        order.organization,
        cx.now_ms,
        Posting { tenders: Tender::only(Method::Invoice, amount), ..posting },
    );
}

/// Reopens the chargeback after its repayment is reversed, so that it can be written off or won on appeal.
pub(crate) fn withdraw_unpaid_bill(state: &mut State, cx: &mut Context, by: Actor, order: &Order) {
    let unpaid = state.unpaid(order.organization, order.id);
    if unpaid > 0 {
        let billed: i64 = state.postings_of(order.id).map(|(_, posting)| posting.billed_chargeback()).sum();
        if billed > 0 {
            bill(state, cx, by, order, -billed.min(unpaid));
        }
    }
}

/// Takes credit back from a gift voucher, and sets its refund off instead. A negative amount undoes that.
pub(crate) fn take_back_credit(
    state: &mut State,
    cx: &mut Context,
    order: &Order,
    refund: RefundId,
    gift: GiftId,
    amount: i64,
) {
    let tenders = vec![shop::tender(state, gift, amount)];
    order_postings::post_gift_credit(state, cx, Actor::Node, order, refund, tenders);
    set_off(state, cx, Actor::Node, order, refund, amount);
}

/// Brings an order's refunds into line with its chargebacks, and tells the buyer of each that changes.
pub(crate) fn settle(state: &mut State, cx: &mut Context, id: OrderId) {
    if !state.follows(rules_version::BALANCES) {
        return settle_failed_refunds(state, cx, id);
    }
    let uncovered = state.uncovered_chargeback(id);
    if uncovered == 0 {
        return;
    }
    // A refund that fails after it was paid is owed again, which has to be posted before the set-off.
    order_postings::post_order(state, cx, id, None);
    let Some(order) = state.order(id).cloned() else { return };
    let changed = if uncovered > 0 { cover(state, cx, &order) } else { uncover(state, cx, &order) };
    for refund in changed.into_iter().map(|id| order.whole_refund(id)).collect::<BTreeSet<_>>() {
        let step = if uncovered > 0 { OrderStep::ChargedBack(refund) } else { OrderStep::AppealWon(refund) };
        change(state, cx, id, |order, now_ms| add_step(order, now_ms, Actor::Node, step));
        messages::orders::notify_buyer(state, cx, id, MessageKind::DisputeDecided(id, refund));
    }
    order_postings::post_order(state, cx, id, None);
}

/// Settles an order that a command has changed, and those whose credit it may have given back or stopped reserving.
pub(crate) fn settle_related(state: &mut State, cx: &mut Context, id: OrderId) {
    let Some(order) = state.order_in_memory(id) else { return };
    if !state.follows(rules_version::BALANCES) || !state.has_disputes(order.organization) {
        return;
    }
    let tenders = state.postings_of(id).flat_map(|(_, posting)| &posting.tenders).chain(order.gifts());
    let gifts: BTreeSet<GiftId> = tenders.filter_map(|tender| tender.gift).collect();
    let sources = gifts.into_iter().flat_map(|gift| credit::crediting_orders(state, gift));
    for id in sources.chain([id]).collect::<BTreeSet<_>>() {
        settle(state, cx, id);
    }
}

/// The orders that [`settle_all`] may have to change although they look settled: those that an appeal may have won.
pub(crate) fn keys_to_settle(state: &State) -> impl Iterator<Item = ArchiveKey> {
    let won = Disputes::scan(state).filter(|(_, found)| found.all.iter().any(|one| one.state == DisputeState::Won));
    won.map(|((_, id), _)| ArchiveKey::Order(id))
}

/// Settles the orders whose disputes were decided under older rules.
pub(crate) fn settle_all(state: &mut State, cx: &mut Context) {
    let paid = Disputes::scan(state).filter_map(|((_, id), _)| state.order_in_memory(id));
    for id in paid.map(|paid| paid.paid_order()).collect::<BTreeSet<_>>() {
        settle(state, cx, id);
    }
}

/// Sets off what has not been paid yet, and then unspent credit. Returns the refunds that it changed. A refund that is
/// with the provider waits for the answer, which for a disputed payment is a refusal.
fn cover(state: &mut State, cx: &mut Context, order: &Order) -> Vec<RefundId> {
    let mut changed = Vec::new();
    for refund in order.refunds.iter().filter(|one| matches!(one.state, RefundState::Failed | RefundState::Due)) {
        let due = state.refund_money_amount(order.id, refund);
        let amount = due.min(state.owed_chargeback(order));
        if amount <= 0 {
            continue;
        }
        set_off(state, cx, Actor::Node, order, refund.id, amount);
        changed.push(refund.id);
        if amount == due {
            reports::mark_as_done(state, cx, order.id, refund.id);
        }
    }
    if state.balance(order).is_written_off {
        return changed;
    }
    for made in GiftFlows::of(state, order).credit.into_iter().rev() {
        let amount = made.standing.min(state.unreserved_gift_balance(made.gift)).min(state.owed_chargeback(order));
        if amount > 0 {
            take_back_credit(state, cx, order, made.refund, made.gift, amount);
            changed.push(made.refund);
        }
    }
    changed
}

/// Undoes the set-offs that exceed the chargebacks. Returns the refunds that it changed.
fn uncover(state: &mut State, cx: &mut Context, order: &Order) -> Vec<RefundId> {
    let (mut changed, id) = (Vec::new(), order.id);
    let excess = |state: &State, refund| state.refund_charged_back(id, refund).min(-state.uncovered_chargeback(id));
    for made in GiftFlows::of(state, order).credit {
        let amount = made.taken_back.min(excess(state, made.refund));
        if amount > 0 {
            take_back_credit(state, cx, order, made.refund, made.gift, -amount);
            changed.push(made.refund);
        }
    }
    for refund in order.refunds.iter().rev() {
        let amount = excess(state, refund.id);
        // Each refund must see what the ones before it have taken from the payments.
        if let Some(latest) = state.order(id).filter(|_| amount > 0).cloned() {
            paying_back::pay_back_after_all(state, cx, &latest, refund, amount);
            changed.push(refund.id);
        }
    }
    changed
}

/// What rules 9 and 10 did instead of [`settle`]: they completed the failed refunds that a chargeback covers in full.
fn settle_failed_refunds(state: &mut State, cx: &mut Context, id: OrderId) {
    let Some(order) = state.order(id).cloned() else { return };
    for refund in order.refunds.iter().filter(|refund| refund.state == RefundState::Failed) {
        let amount = state.refund_money_amount(id, refund);
        if amount > 0 && amount <= state.open_chargeback(id) {
            order_postings::post_order(state, cx, id, None);
            set_off(state, cx, Actor::Node, &order, refund.id, amount);
            reports::resolve(state, cx, Actor::Node, id, refund.id, true, "");
        }
    }
}

impl Posting {
    /// What it adds to the part of its order's chargebacks that has been neither set off nor repaid.
    pub(crate) fn uncovered_chargeback(&self) -> i64 {
        let counts = matches!(self.kind, PostingKind::Chargeback(_) | PostingKind::ChargebackSetOff(..));
        if counts { -self.own_account_amount() } else { 0 }
    }

    /// The amount of a posting that [`bill`] has made, or 0.
    pub(super) fn billed_chargeback(&self) -> i64 {
        if matches!(self.kind, PostingKind::Chargeback(_)) { self.by_method(Method::Invoice) } else { 0 }
    }
}

impl State {
    /// The part of an order's chargebacks that has been neither set off nor repaid, in minor units.
    pub fn open_chargeback(&self, order: OrderId) -> i64 {
        self.uncovered_chargeback(order).max(0)
    }

    /// The part of the open chargeback that the buyer owes.
    pub fn owed_chargeback(&self, order: &Order) -> i64 {
        self.owed_chargeback_after(order, &[])
    }

    /// Like [`Self::owed_chargeback`], once these lines have been refunded.
    pub(crate) fn owed_chargeback_after(&self, order: &Order, lines: &[LineRefund]) -> i64 {
        let open = self.open_chargeback(order.id);
        // Staff say what a refund at the provider was for by refunding the same here.
        let is_refund = || self.disputes_of_order(order).any(Dispute::is_dashboard_refund);
        if open == 0 || !self.follows(rules_version::UNOWED_DONATIONS) || is_refund() {
            return open;
        }
        let kind_of = |one: &LineRefund| order.stored_lines().get(usize::from(one.line)).map(OrderLine::kind);
        let refunded = lines.iter().filter(|one| kind_of(one) == Some(ItemKind::Donation)).map(|one| one.amount);
        let donations = order.kept_for(ItemKind::Donation) - refunded.sum::<i64>();
        (open - donations.max(0)).max(0)
    }

    /// Like [`Self::open_chargeback`], but negative if an appeal has won back what was set off.
    pub(super) fn uncovered_chargeback(&self, order: OrderId) -> i64 {
        self.postings_of(order).map(|(_, posting)| posting.uncovered_chargeback()).sum()
    }

    /// The part of a refund that a chargeback had already returned, in minor units.
    pub fn refund_charged_back(&self, order: OrderId, refund: RefundId) -> i64 {
        let postings = self.postings_of(order).map(|(_, posting)| posting);
        postings
            .filter(|posting| posting.kind == PostingKind::ChargebackSetOff(order, refund))
            .map(|posting| -posting.owed)
            .sum()
    }
}
