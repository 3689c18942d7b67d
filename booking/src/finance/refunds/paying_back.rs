//! Sends a refund's money on its way: to gift vouchers at once, and otherwise with one record for each payment.

use super::split::{Part, RefundSplit};
use super::{Refund, RefundCause, RefundRoute, RefundState};
use crate::command::{Actor, NewGift};
use crate::finance::books::{chargebacks, order_postings};
use crate::finance::gift_vouchers::credit;
use crate::finance::lost_sales::paid_parts::PaidParts;
use crate::finance::tasks::{self, Operation};
use crate::ids::RefundId;
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::{Added, rules_version};

/// Where the number of a part goes in its refund's id. The ids follow from each other, so that the provider recognises
/// the parts of a refund that is booked again after a restore.
const PART_ID_SHIFT: u32 = 72;

/// Stores a refund together with `edit`, and sends its money on its way.
pub(crate) fn pay_back(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: &Order,
    mut refund: Refund,
    as_gift: Option<&NewGift>,
    edit: impl FnOnce(&mut Order, &Refund),
) -> RefundSplit {
    let has_balance = state.follows(rules_version::BALANCES);
    if has_balance && state.postings_of(order.id).next().is_none() {
        // The sale was made by this command, or before the ledger existed.
        order_postings::post_order(state, cx, order.id, None);
    }
    let (id, already_paid) = (refund.id, PaidParts::select(state, order, Some(refund.id), refund.amount));
    let lines = refund.lines.as_deref().unwrap_or_default();
    let split = RefundSplit::after(state, order, refund.amount, lines, as_gift.is_some(), already_paid);
    // Credit that a chargeback covers is issued and taken back, so that an appeal returns it as credit, not as money.
    let covered_credit = if has_balance && as_gift.is_some() { split.charged_back } else { 0 };
    let mut credits = credit::refund_tenders(state, cx, order, split.to_gifts, covered_credit, as_gift);
    credits.extend(split.already_paid.credit_tenders(state, cx, order));
    if !credits.is_empty() {
        // An order from before the ledger existed has to be posted to the ledger first.
        order_postings::post_order(state, cx, order.id, None);
    }
    let parts = route(state, cx, order, &mut refund, &split, true);
    change(state, cx, order.id, |order, now_ms| {
        edit(order, &refund);
        for part in [refund].into_iter().chain(parts) {
            add_part(order, now_ms, actor, part);
        }
    });
    if !credits.is_empty() || split.charged_back > 0 {
        order_postings::post_newest_refund(state, cx, order.id);
    }
    if !credits.is_empty() {
        order_postings::post_gift_credit(state, cx, actor, order, id, credits);
    }
    if let Some(gift) = as_gift.filter(|_| covered_credit > 0) {
        chargebacks::take_back_credit(state, cx, order, id, gift.id, covered_credit);
    } else if split.charged_back > 0 {
        chargebacks::set_off(state, cx, actor, order, id, split.charged_back);
    }
    split.already_paid.record(state, cx, order.id);
    split
}

/// Sends an amount of an earlier refund that a chargeback no longer covers. The ledger must still have it set off.
pub(crate) fn pay_back_after_all(state: &mut State, cx: &mut Context, order: &Order, earlier: &Refund, amount: i64) {
    let lines = earlier.lines.as_deref().unwrap_or_default();
    let split = RefundSplit::after(state, order, amount, lines, false, PaidParts::default());
    let credits = credit::refund_tenders(state, cx, order, split.to_gifts, 0, None);
    let is_unused = state.refund_money_amount(order.id, earlier) == 0 && earlier.task.is_none();
    let mut refund = earlier.clone();
    let parts = route(state, cx, order, &mut refund, &split, is_unused);
    if refund.state != earlier.state {
        // The provider may have recorded a failure under the old idempotency key.
        refund.attempt = refund.attempt.saturating_add(1);
    }
    change(state, cx, order.id, |order, now_ms| {
        if let Some(stored) = order.refunds.iter_mut().find(|stored| stored.id == refund.id) {
            *stored = refund;
        }
        for part in parts {
            add_part(order, now_ms, Actor::Node, part);
        }
    });
    chargebacks::set_off(state, cx, Actor::Node, order, earlier.id, -amount);
    if !credits.is_empty() {
        order_postings::post_gift_credit(state, cx, Actor::Node, order, earlier.id, credits);
    }
}

/// Moves an amount of an unpaid refund into a new part, which is left for staff to pay out.
pub(crate) fn split_off(state: &mut State, cx: &mut Context, order: &Order, from: RefundId, id: RefundId, amount: i64) {
    let (cause, route) =
        (Added(Some(RefundCause::PartOf(order.whole_refund(from)))), Added(order.online().map(|_| RefundRoute::Desk)));
    let part = Refund { cause, route, state: RefundState::Due, ..Refund::new(id, amount, cx.now_ms) };
    change(state, cx, order.id, |order, now_ms| {
        order.refunds.iter_mut().filter(|refund| refund.id == from).for_each(|refund| refund.amount -= amount);
        add_part(order, now_ms, Actor::Node, part);
    });
}

/// Gives each way that the money takes a record, and returns the new ones. If `is_unused`, `refund` takes the first.
fn route(
    state: &mut State,
    cx: &mut Context,
    order: &Order,
    refund: &mut Refund,
    split: &RefundSplit,
    is_unused: bool,
) -> Vec<Refund> {
    let (whole, mut parts) = (order.whole_refund(refund.id), Vec::new());
    let ways = split.parts(order);
    let own_id = |lost: Option<RefundId>| lost.filter(|_| split.already_paid.are_own);
    let numbers = (order.refund_parts(whole).count().max(1) as u128)..;
    let ids =
        is_unused.then_some(refund.id).into_iter().chain(numbers.map(|nth| RefundId(whole.0 ^ (nth << PART_ID_SHIFT))));
    let mut unused_ids = ids.filter(|id| ways.iter().all(|way| way.lost != Some(*id)));
    for &Part { route, amount, lost } in &ways {
        let Some(id) = own_id(lost).or_else(|| unused_ids.next()) else { break };
        if id != refund.id {
            refund.amount -= amount;
            let (cause, reason) = (Added(Some(RefundCause::PartOf(whole))), refund.reason.clone());
            parts.push(Refund { reason, cause, ..Refund::new(id, amount, cx.now_ms) });
        }
        let part = parts.last_mut().filter(|part| part.id == id).unwrap_or(&mut *refund);
        lost.filter(|lost| *lost != id).into_iter().for_each(|lost| part.stand_for(lost));
        *part.route = route;
        if let Some(paid) = order.refunded_payment(part) {
            part.task = Some(tasks::add(state, cx, order.organization, paid, Operation::Refund(part.id)));
            part.state = RefundState::Pending;
        } else if state.follows(rules_version::BOOKS) {
            part.state = RefundState::Due;
        }
    }
    parts
}

fn add_part(order: &mut Order, now_ms: u64, actor: Actor, part: Refund) {
    add_step(order, now_ms, actor, OrderStep::Refunding(part.id));
    if part.state == RefundState::Done {
        add_step(order, now_ms, actor, OrderStep::Refunded(part.id));
    }
    order.refunds.push(part);
}
