//! Keeps the ledger in step with orders. After every command, each changed order is compared with its postings and any
//! missing ones are added, so the code that sells or refunds cannot forget to post. Orders older than the ledger are
//! backfilled in the same way, a few per tick, with the times from their own history.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use crate::command::change::Change;
use crate::command::{Actor, Command};
use crate::finance::bank_transfers::booking_day;
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::tenders::{Desk, Method, Tender};
use crate::finance::books::{chargebacks, invoices, set_offs};
use crate::finance::gift_vouchers::{gift_changes, shop};
use crate::finance::payments::OnlinePayment;
use crate::finance::refunds::{Refund, RefundState};
use crate::ids::{OrderId, RefundId, TillId};
use crate::selling::orders::{Order, OrderStep, Payment};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// The progress of posting the orders that are older than the ledger. A cluster without such orders has no such record.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LedgerBackfill {
    /// Orders up to this id have been posted.
    pub up_to: OrderId,
    /// The log index at which the backfill finished.
    pub done_at: Option<u64>,
}

/// Starts the backfill. Called when the rules version that introduced the ledger takes effect.
pub(crate) fn start_backfill(state: &mut State, cx: &mut Context) {
    if state.orders_len() > 0 {
        state.books.backfill.insert(&mut cx.journal, (), Arc::new(LedgerBackfill { up_to: OrderId(0), done_at: None }));
    }
}

/// Whether older orders are still to be posted.
pub(crate) fn is_backfilling(state: &State) -> bool {
    state.books.backfill.get(&()).is_some_and(|backfill| backfill.done_at.is_none())
}

/// Posts the next batch of older orders.
pub(crate) fn continue_backfill(state: &mut State, cx: &mut Context) {
    let Some(backfill) = state.books.backfill.get(&()).filter(|backfill| backfill.done_at.is_none()) else { return };
    let rest = state.order_ids_from(backfill.up_to);
    let next: Vec<OrderId> = rest.take(limits::POSTED_PER_TICK_MAX).collect();
    for id in &next {
        post_order(state, cx, *id, None);
    }
    let done_at = (next.len() < limits::POSTED_PER_TICK_MAX).then_some(cx.at.index);
    let up_to = next.last().copied().unwrap_or_default();
    state.books.backfill.insert(&mut cx.journal, (), Arc::new(LedgerBackfill { up_to, done_at }));
}

/// Posts the effects of a command on the orders that it changed.
pub(crate) fn post_changes(state: &mut State, cx: &mut Context, actor: Actor, command: &Command) {
    if !state.follows(rules_version::BOOKS) {
        return;
    }
    let changed = |change: &Change| if let Change::OrderChanged(id) = change { Some(*id) } else { None };
    let mut orders: SmallVec<OrderId, 2> = cx.changes.iter().filter_map(changed).collect();
    orders.dedup();
    if orders.len() > 1 {
        let mut seen = BTreeSet::new();
        orders.retain(|id| seen.insert(*id));
    }
    // No real money is taken for the sales in example data, so they count in no till.
    let clerk = (!matches!(command, Command::MakeExample(_))).then_some(actor);
    for id in &orders {
        post_order(state, cx, *id, clerk);
    }
    for id in orders {
        chargebacks::settle_related(state, cx, id);
    }
}

/// Adds the postings that an order is missing. A sale or refund that `clerk` has just made counts in the clerk's till.
pub(crate) fn post_order(state: &mut State, cx: &mut Context, id: OrderId, clerk: Option<Actor>) {
    let has_money = |order: &&Arc<Order>| {
        order.paid_order() == id && (order.was_paid() || order.received() != 0) && order.voided_test.is_none()
    };
    let Some(order) = state.order(id).filter(has_money).cloned() else { return };
    let posted: Vec<PostingKind> = state.postings_of(id).map(|(_, posting)| posting.kind).collect();
    let reversals = state.postings_of(id).filter(|(_, posting)| posting.correction.is_some());
    let reversed: Vec<PostingKind> = reversals.map(|(_, posting)| posting.kind).collect();
    // A reversal has the kind of its original, and neither of the two counts.
    let count_of = |kind: PostingKind| {
        let [all, reversals] = [&posted, &reversed].map(|kinds| kinds.iter().filter(|other| **other == kind).count());
        all.saturating_sub(2 * reversals)
    };
    let till = clerk.filter(|_| order.payment.is_at_desk());
    let till =
        till.and_then(|clerk| state.till_for(order.organization, clerk, order.total.currency)).map(|till| till.id);
    if posted.is_empty() {
        post_receipt(state, cx, &order, till);
    }
    for refund in &order.refunds {
        // If no tickets were issued, the money was already posted as owed when it arrived.
        if order.was_paid() && count_of(PostingKind::Refund(id, refund.id)) == 0 {
            post_refund(state, cx, &order, refund, till);
        }
        let was_paid =
            count_of(PostingKind::Payout(id, refund.id)) > count_of(PostingKind::PayoutFailed(id, refund.id));
        if was_paid != (refund.state == RefundState::Done)
            && !refund.is_replacement()
            && state.refund_money_amount(id, refund) != 0
        {
            post_payout(state, cx, &order, refund, posted.is_empty());
        }
    }
    set_offs::set_off(state, cx, id, clerk.unwrap_or(Actor::Node), till);
}

pub(crate) fn post_newest_refund(state: &mut State, cx: &mut Context, id: OrderId) {
    let Some(order) = state.order(id).cloned() else { return };
    if let Some(refund) = order.newest_refund() {
        post_refund(state, cx, &order, refund, None);
    }
}

/// Posts the part of a refund that is credited to gift vouchers, or with positive tenders taken back from them.
pub(crate) fn post_gift_credit(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    order: &Order,
    refund: RefundId,
    tenders: Vec<Tender>,
) {
    // The refunds of a whole showtime are made later, by ticks, in the name of whoever started them.
    let is_at_desk = by == cx.actor && state.follows(rules_version::CREDIT_IN_TILLS);
    let till = Desk { organization: order.organization, clerk: by }.till(state, order.total.currency);
    let (till, owed) = (till.filter(|_| is_at_desk), tenders.iter().map(|tender| tender.amount).sum());
    let posting = Posting::new(PostingKind::Credited(order.id, refund), by, order.total.currency);
    post(state, cx, order.organization, cx.now_ms, Posting { till, tenders: tenders.into(), owed, ..posting });
}

/// The time and actor of the last `wanted` step in the order's history; `None` if the step never happened, or was not
/// recorded because the history was full.
fn last_step(order: &Order, wanted: &OrderStep) -> Option<(u64, Actor)> {
    order.history.iter().rfind(|(.., step)| step == wanted).map(|(at_ms, by, _)| (*at_ms, *by))
}

/// The payment method for an order that has no tenders of its own.
fn method(payment: &Payment) -> Method {
    match payment {
        Payment::Online(_) | Payment::Remote(_) => Method::Online,
        Payment::Imported(_) => Method::Elsewhere,
        Payment::Cash | Payment::Comp | Payment::Free | Payment::Desk(_) => Method::Cash,
    }
}

fn post_receipt(state: &mut State, cx: &mut Context, order: &Order, till: Option<TillId>) {
    let (currency, received) = (order.total.currency, order.received());
    let (tenders, rounding) = match &order.payment {
        Payment::Desk(paid) => (paid.tenders.clone(), paid.rounding),
        Payment::Comp | Payment::Free => (Box::default(), 0),
        Payment::Cash | Payment::Online(_) => (Tender::only(method(&order.payment), received), 0),
        Payment::Imported(_) => (order.imported_tenders(), 0),
        Payment::Remote(remote) => (remote_tenders(order, &remote.gifts), 0),
    };
    // The sale is attributed to the actor who placed the order, even if the provider reported the payment.
    let (placed_at_ms, by) = last_step(order, &OrderStep::Placed).unwrap_or((order.placed_at_ms, Actor::Node));
    if !order.was_paid() {
        let at_ms = order.refunds.first().map_or(cx.now_ms, |refund| refund.requested_at_ms);
        let posting = Posting { tenders, owed: received, ..Posting::new(PostingKind::Surplus(order.id), by, currency) };
        return post(state, cx, order.organization, at_ms, posting);
    }
    let at_ms = last_step(order, &OrderStep::Paid).map_or(placed_at_ms, |(at_ms, _)| at_ms);
    let at_ms = order.transfer().map_or(at_ms, |_| booking_day::sale_ms(state, order, at_ms));
    let till = till.filter(|_| at_ms == cx.now_ms);
    let is_from_shop = order.is_only_gift() && !order.payment.is_at_desk();
    let kind = if is_from_shop { PostingKind::GiftOrdered(order.id) } else { PostingKind::Sale(order.id) };
    let bought = order.gift_purchase().zip(order.gift_line());
    let bought = bought.map(|(purchase, (_, value))| shop::tender(state, purchase.gift.id, -value));
    let tenders = tenders.into_iter().chain(bought).collect();
    // A transfer was posted when it arrived, and has been owed to its payer until now.
    let owed = order.transfer().map_or(0, |_| -order.due().amount);
    post(
        state,
        cx,
        order.organization,
        at_ms,
        Posting { till, tenders, rounding, owed, ..Posting::new(kind, by, currency) },
    );
}

/// The tenders of an order paid remotely: the amount that the provider captured and, if the order was paid, the gift
/// vouchers that were spent.
fn remote_tenders(order: &Order, gifts: &[Tender]) -> Box<[Tender]> {
    let captured = Tender::only(Method::Online, order.online().map_or(0, OnlinePayment::captured));
    captured.into_iter().chain(gifts.iter().filter(|_| order.was_paid()).cloned()).collect()
}

fn post_refund(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, till: Option<TillId>) {
    if !refund.has_own_posting() {
        return;
    }
    let by = last_step(order, &OrderStep::Refunding(refund.id)).map_or(Actor::Node, |(_, by)| by);
    let posting = Posting::new(PostingKind::Refund(order.id, refund.id), by, order.total.currency);
    if refund.is_replacement() {
        let tenders = Tender::only(Method::Elsewhere, -refund.amount);
        return post(state, cx, order.organization, refund.requested_at_ms, Posting { tenders, ..posting });
    }
    // A refund normally counts in a till when it is paid out. A refund of zero is never paid out, so it counts now.
    let till = till.filter(|_| refund.amount == 0 && refund.requested_at_ms == cx.now_ms);
    // Refunding the purchase of a gift voucher empties the voucher.
    let gift =
        order.gift_purchase().map(|ordered| state.current_gift(ordered.gift.id)).zip(order.refunded_gift(refund));
    let owed = order.refund_total(refund.id);
    let tenders = gift.map(|(gift, amount)| shop::tender(state, gift, amount)).into_iter().collect();
    post(state, cx, order.organization, refund.requested_at_ms, Posting { till, tenders, owed, ..posting });
    if let Some((gift, _)) = gift {
        gift_changes::purchase_refunded(state, cx, gift, by, &refund.reason);
    }
    invoices::issue_credit_note(state, cx, order, refund);
}

/// Posts that the provider has paid out a refund, or that a completed refund has failed after all. Desk refunds older
/// than the ledger count as paid out at once; newer desk refunds are posted by `settlement`.
fn post_payout(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, is_backfill: bool) {
    let amount = state.refund_money_amount(order.id, refund);
    let (kind, owed) = if refund.state == RefundState::Done {
        (PostingKind::Payout(order.id, refund.id), -amount)
    } else {
        (PostingKind::PayoutFailed(order.id, refund.id), amount)
    };
    let (at_ms, by) =
        last_step(order, &OrderStep::Refunded(refund.id)).unwrap_or((refund.requested_at_ms, Actor::Node));
    let method = order.refunded_payment(refund).map_or_else(|| method(&order.payment), |_| Method::Online);
    let tenders = Tender::only(method, owed);
    let posting = Posting { tenders, owed, ..Posting::new(kind, by, order.total.currency) };
    post(state, cx, order.organization, if is_backfill { at_ms } else { cx.now_ms }, posting);
}

impl State {
    /// Whether a posting is an exchange without old tickets, which staff know as a sale.
    pub fn only_adds_tickets(&self, kind: PostingKind) -> bool {
        let exchange = kind.order().and_then(|id| self.order(id)?.exchange_behind(kind));
        exchange.is_some_and(|exchange| exchange.tickets.is_empty()) && self.follows(rules_version::ADDED_TICKETS)
    }

    /// The first log index at which the ledger covers all orders; `None` until the backfill has finished.
    pub fn ledger_complete_since(&self) -> Option<u64> {
        self.books
            .backfill
            .get(&())
            .map_or(Some(0), |backfill| backfill.done_at)
            .filter(|_| self.follows(rules_version::BOOKS))
    }
}
