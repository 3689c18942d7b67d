//! How rules 10 booked refunds that were paid after the backup. They knew of no exchanges, parts or failures.

use super::catching_up::{can_credit, command_for};
use super::{LostRefund, LostSale, RefundPaid};
use crate::command::{Actor, RefundEvent, ReportRefund};
use crate::finance::books::ledger::{Posting, PostingKind};
use crate::finance::books::{order_postings, settlement};
use crate::finance::refunds::{self, Fees, NewRefund, Refund, RefundState};
use crate::ids::{OrderId, RefundId};
use crate::rules_version;
use crate::selling::orders::{self, Order};
use crate::state::{Context, State};

/// Books those of a sale's refunds whose tickets are known and valid. The others stay on the list.
pub(super) fn take_over(state: &mut State, cx: &mut Context, sale: &mut LostSale) {
    sale.refunds.retain(|lost| {
        let Some(order) = state.order(sale.id).cloned() else { return true };
        let Some(command) = command_for(state, &order, lost) else { return !settle_repeat(state, cx, &order, lost) };
        let Ok(tickets) = refunds::tickets(&order, &command.tickets) else { return true };
        let lines = refunds::lines::all(state, &order);
        let new = NewRefund { id: lost.id, fees: Fees::kept_if(command.keeps_fees), reason: "", lines: Some(&lines) };
        let gift = if let RefundPaid::WithoutMoney(gift) = &lost.paid { gift.as_ref() } else { None };
        let gift = gift.filter(|gift| can_credit(state, &order, gift));
        refunds::record_refund(state, cx, Actor::Node, &order, &tickets, new, gift);
        !mark_as_paid(state, cx, &order, lost)
    });
}

/// If staff have refunded the same tickets again and not yet paid them out, the lost payout pays that refund.
fn settle_repeat(state: &mut State, cx: &mut Context, order: &Order, lost: &LostRefund) -> bool {
    let is_repeat = |refund: &&Refund| refund.state == RefundState::Due && order.positions_of(refund) == lost.tickets;
    let Some(repeat) = order.refunds.iter().find(is_repeat) else { return false };
    let is_paid = record_payout(state, cx, order, repeat, lost);
    if is_paid {
        orders::change(state, cx, order.id, |order, _| {
            for refund in order.refunds.iter_mut().filter(|refund| refund.id == repeat.id) {
                refund.superseded_references.push(lost.id.to_string().into());
            }
        });
    }
    is_paid
}

/// Returns false unless the lost refund was paid at the desk, with exactly the money that is due.
fn record_payout(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, lost: &LostRefund) -> bool {
    let (RefundPaid::Desk(paid), due) = (&lost.paid, state.refund_money_amount(order.id, refund)) else { return false };
    if paid.amount() != -due || !paid.tenders.iter().all(|tender| tender.method.is_money()) {
        return false;
    }
    let posting = Posting::new(PostingKind::Payout(order.id, refund.id), Actor::Node, order.total.currency);
    let posting = paid.clone().into_posting(None, Posting { owed: -due, ..posting });
    settlement::record_payout(state, cx, order, refund.id, posting);
    true
}

/// Records the payment of a refund that has just been booked. Returns false if staff have to do that.
pub(super) fn mark_as_paid(state: &mut State, cx: &mut Context, order: &Order, lost: &LostRefund) -> bool {
    order_postings::post_order(state, cx, order.id, None);
    let Some(refund) = state.order(order.id).and_then(|order| order.newest_refund().cloned()) else { return false };
    let due = state.refund_money_amount(order.id, &refund);
    match (&lost.paid, refund.state) {
        (RefundPaid::Provider { reference, is_done }, RefundState::Pending) => {
            let (organization, reference) = (order.organization, reference.clone());
            let event = if *is_done { RefundEvent::Done } else { RefundEvent::Sent };
            let paid = order.refunded_payment(&refund).unwrap_or(order.id);
            let report = ReportRefund { organization, order: paid, refund: lost.id, attempt: 0, reference, event };
            refunds::reports::report(state, cx, Actor::Node, &report).is_ok() && due == lost.amount
        }
        (RefundPaid::Desk(_), RefundState::Due) => record_payout(state, cx, order, &refund, lost),
        _ => lost.amount == 0,
    }
}

/// The listed refund of this amount that is not booked yet. Staff name its tickets by refunding them.
pub(crate) fn listed_with_amount(state: &State, order: &Order, amount: i64) -> Option<RefundId> {
    (!state.follows(rules_version::LOST_CHANGES)).then_some(())?;
    let is_booked = |lost: &LostRefund| order.refunds.iter().any(|booked| booked.id == lost.id);
    let sale = state.lost_sale(order.id).filter(|sale| !sale.is_dismissed)?;
    sale.refunds.iter().find(|lost| lost.amount == amount && !is_booked(lost)).map(|lost| lost.id)
}

/// Takes a refund off the list that has just been booked under its id.
pub(crate) fn settle(state: &mut State, cx: &mut Context, order: OrderId, id: RefundId) {
    let (Some(sale), Some(order)) = (state.lost_sale(order), state.order(order).cloned()) else { return };
    let mut sale = LostSale::clone(sale);
    sale.refunds.retain(|lost| lost.id != id || !mark_as_paid(state, cx, &order, lost));
    super::store(state, cx, sale);
}
