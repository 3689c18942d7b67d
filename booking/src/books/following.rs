//! Keeps the ledger in step with orders. After every command, each order that it changed is compared with its postings
//! and what is missing is posted, so no rule that sells or refunds can forget to. Orders that are older than the ledger
//! are posted in the same way, a few with each tick, under the times of their own history.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::books::ledger::{Matter, Posting, post};
use crate::books::tenders::{Method, Tender};
use crate::books::{invoices, shop};
use crate::change::Change;
use crate::command::{Actor, Command};
use crate::ids::{OrderId, TillId};
use crate::orders::{Order, OrderStep, Payment};
use crate::payments::Online;
use crate::refunds::{Refund, RefundState};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// How far the orders from before the ledger have been posted. A cluster that had none has no such record.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Opening {
    /// Orders up to this one are posted.
    pub upto: OrderId,
    /// The log index at which all of them were.
    pub done_at: Option<u64>,
}

/// The rules with the books have just come into force.
pub(crate) fn open(state: &mut State, cx: &mut Context) {
    if state.orders_len() > 0 {
        state.books.opening.insert(&mut cx.journal, (), Arc::new(Opening { upto: OrderId(0), done_at: None }));
    }
}

/// Whether older orders are still to be posted.
pub(crate) fn is_opening(state: &State) -> bool {
    state.books.opening.get(&()).is_some_and(|opening| opening.done_at.is_none())
}

/// Posts the next of the older orders.
pub(crate) fn go_on(state: &mut State, cx: &mut Context) {
    let Some(opening) = state.books.opening.get(&()).filter(|opening| opening.done_at.is_none()) else { return };
    let rest = state.order_ids_from(opening.upto);
    let next: Vec<OrderId> = rest.take(limits::POSTED_PER_TICK_MAX).collect();
    for id in &next {
        order(state, cx, *id, None);
    }
    let done_at = (next.len() < limits::POSTED_PER_TICK_MAX).then_some(cx.at.index);
    let upto = next.last().copied().unwrap_or_default();
    state.books.opening.insert(&mut cx.journal, (), Arc::new(Opening { upto, done_at }));
}

/// Posts what the command did to orders.
pub(crate) fn changes(state: &mut State, cx: &mut Context, actor: Actor, command: &Command) {
    if !state.follows(rules_version::BOOKS) {
        return;
    }
    let changed = |change: &Change| if let Change::OrderChanged(id) = change { Some(*id) } else { None };
    let mut seen = BTreeSet::new();
    let orders: Vec<OrderId> = cx.changes.iter().filter_map(changed).filter(|id| seen.insert(*id)).collect();
    // Nobody takes money for the sales that an example comes with.
    let clerk = (!matches!(command, Command::MakeExample(_))).then_some(actor);
    for id in orders {
        order(state, cx, id, clerk);
    }
}

/// Posts whatever has happened to an order's money and is not in the ledger yet. What the clerk did just now counts
/// in the clerk's till.
pub(crate) fn order(state: &mut State, cx: &mut Context, id: OrderId, clerk: Option<Actor>) {
    let has_money = |order: &&Arc<Order>| order.was_paid() || order.received() != 0;
    let Some(order) = state.order(id).filter(has_money).cloned() else { return };
    let posted: Vec<Matter> = state.postings_of(id).map(|(_, posting)| posting.matter).collect();
    let times = |matter: Matter| posted.iter().filter(|known| **known == matter).count();
    let till = clerk.filter(|_| order.payment.is_at_desk());
    let till =
        till.and_then(|clerk| state.till_for(order.organization, clerk, order.total.currency)).map(|till| till.id);
    if posted.is_empty() {
        receipt(state, cx, &order, till);
    }
    for refund in &order.refunds {
        // If nothing was issued, the money has been owed since it arrived.
        if order.was_paid() && times(Matter::Refund(id, refund.id)) == 0 {
            taken_back(state, cx, &order, refund, till);
        }
        let was_paid = times(Matter::Payout(id, refund.id)) > times(Matter::PayoutFailed(id, refund.id));
        if was_paid != (refund.state == RefundState::Done) && state.in_money(id, refund) != 0 {
            payout(state, cx, &order, refund, posted.is_empty());
        }
    }
}

/// Posts the refund that an order has just got, and the part of it that goes to gift vouchers.
pub(crate) fn credit(state: &mut State, cx: &mut Context, by: Actor, id: OrderId, tenders: Vec<Tender>) {
    let Some(order) = state.order(id).cloned() else { return };
    let Some(refund) = order.refunds.last() else { return };
    taken_back(state, cx, &order, refund, None);
    let owed = tenders.iter().map(|tender| tender.amount).sum();
    let posting = Posting::of(Matter::Credited(id, refund.id), by, order.total.currency);
    post(state, cx, order.organization, cx.now_ms, Posting { tenders: tenders.into(), owed, ..posting });
}

/// When and by whom the last such step was taken, if the history still had room for it.
fn step(order: &Order, wanted: &OrderStep) -> Option<(u64, Actor)> {
    order.history.iter().rfind(|(.., step)| step == wanted).map(|(at_ms, by, _)| (*at_ms, *by))
}

/// How an order was paid, unless it has tenders of its own.
fn method(payment: &Payment) -> Method {
    match payment {
        Payment::Online(_) | Payment::Remote(_) => Method::Online,
        Payment::Imported(_) => Method::Elsewhere,
        Payment::Cash | Payment::Comp | Payment::Free | Payment::Desk(_) => Method::Cash,
    }
}

fn receipt(state: &mut State, cx: &mut Context, order: &Order, till: Option<TillId>) {
    let (currency, received) = (order.total.currency, order.received());
    let (tenders, rounding) = match &order.payment {
        Payment::Desk(paid) => (paid.tenders.clone(), paid.rounding),
        Payment::Comp | Payment::Free => (Box::default(), 0),
        Payment::Cash | Payment::Online(_) | Payment::Imported(_) => {
            (Tender::only(method(&order.payment), received), 0)
        }
        Payment::Remote(remote) => (remote_tenders(state, order, &remote.gifts), 0),
    };
    // Whoever placed the order sold it, even if the provider reported the payment.
    let (placed_at_ms, by) = step(order, &OrderStep::Placed).unwrap_or((order.placed_at_ms, Actor::Node));
    if !order.was_paid() {
        let at_ms = order.refunds.first().map_or(cx.now_ms, |refund| refund.asked_at_ms);
        let posting = Posting { tenders, owed: received, ..Posting::of(Matter::Surplus(order.id), by, currency) };
        return post(state, cx, order.organization, at_ms, posting);
    }
    let at_ms = step(order, &OrderStep::Paid).map_or(placed_at_ms, |(at_ms, _)| at_ms);
    let till = till.filter(|_| at_ms == cx.now_ms);
    let matter = if order.buys().is_some() { Matter::GiftOrdered(order.id) } else { Matter::Sale(order.id) };
    // A transfer was posted when it arrived, and has been owed to its payer until now.
    let owed = order.transfer().map_or(0, |_| -order.due().amount);
    post(
        state,
        cx,
        order.organization,
        at_ms,
        Posting { till, tenders, rounding, owed, ..Posting::of(matter, by, currency) },
    );
}

/// What the provider captured; and if the order was paid, the vouchers that paid it or the one that it bought.
fn remote_tenders(state: &State, order: &Order, gifts: &[Tender]) -> Box<[Tender]> {
    let captured = Tender::only(Method::Online, order.online().map_or(0, Online::captured));
    let bought = order.buys().map(|ordered| shop::tender(state, ordered.gift.id, -order.total.amount));
    captured.into_iter().chain(gifts.iter().cloned().chain(bought).filter(|_| order.was_paid())).collect()
}

fn taken_back(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, till: Option<TillId>) {
    let by = step(order, &OrderStep::Refunding(refund.id)).map_or(Actor::Node, |(_, by)| by);
    let posting = Posting::of(Matter::Refund(order.id, refund.id), by, order.total.currency);
    // A refund counts in the till that pays it out. One that is worth nothing is never paid out.
    let till = till.filter(|_| refund.amount == 0 && refund.asked_at_ms == cx.now_ms);
    // A voucher that is given back is emptied.
    let tenders = order.buys().map(|ordered| shop::tender(state, ordered.gift.id, refund.amount)).into_iter().collect();
    post(state, cx, order.organization, refund.asked_at_ms, Posting { till, tenders, owed: refund.amount, ..posting });
    invoices::credit(state, cx, order, refund);
}

/// The provider has paid a refund, or has taken its word back. Before the ledger, refunds at the desk counted as paid
/// at once; since then `settling` posts them.
fn payout(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, is_old: bool) {
    let amount = state.in_money(order.id, refund);
    let (matter, owed) = if refund.state == RefundState::Done {
        (Matter::Payout(order.id, refund.id), -amount)
    } else {
        (Matter::PayoutFailed(order.id, refund.id), amount)
    };
    let (at_ms, by) = step(order, &OrderStep::Refunded(refund.id)).unwrap_or((refund.asked_at_ms, Actor::Node));
    let tenders = Tender::only(method(&order.payment), owed);
    let posting = Posting { tenders, owed, ..Posting::of(matter, by, order.total.currency) };
    post(state, cx, order.organization, if is_old { at_ms } else { cx.now_ms }, posting);
}

impl State {
    /// The first log index at which the ledger has all orders; none while older ones are still being posted.
    pub fn books_since(&self) -> Option<u64> {
        self.books
            .opening
            .get(&())
            .map_or(Some(0), |opening| opening.done_at)
            .filter(|_| self.follows(rules_version::BOOKS))
    }
}
