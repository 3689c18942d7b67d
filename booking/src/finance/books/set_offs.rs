//! An order never has an unpaid invoice and a refund to pay out at the same time. Whenever both arise, the
//! refund is set off against the invoice, so only money that was received can be paid out.

use std::collections::BTreeMap;

use crate::command::Actor;
use crate::finance::books::ledger::{Posting, PostingId, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::books::{chargebacks, write_offs};
use crate::finance::refunds::RefundState;
use crate::ids::{OrderId, OrganizationId, RefundId, ShowtimeId, TillId};
use crate::selling::orders::{OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Sets an order's due refunds off against its unpaid invoice, oldest first. A refund that the clerk has just made
/// counts in `till`, and a set-off that follows from a correction counts in the till of that correction.
pub(crate) fn set_off(state: &mut State, cx: &mut Context, id: OrderId, by: Actor, till: Option<TillId>) {
    let Some(order) = state.order(id).filter(|_| state.follows(rules_version::CORRECTIONS)).cloned() else { return };
    chargebacks::withdraw_unpaid_bill(state, cx, by, &order);
    for refund in order.refunds.iter().filter(|refund| refund.state == RefundState::Due) {
        write_offs::reverse(state, cx, by, &order);
        let unpaid = state.unpaid(order.organization, id);
        if unpaid <= 0 {
            return;
        }
        let is_new = |posting: &PostingId| (posting.index, posting.nth.0) == (cx.at.index, cx.at.offset);
        let correction = state.postings_of(id).find(|(id, posting)| is_new(id) && posting.correction.is_some());
        let till = correction.map_or(till.filter(|_| refund.requested_at_ms == cx.now_ms), |(_, posting)| posting.till);
        let due = state.refund_money_amount(id, refund);
        let amount = due.min(unpaid);
        let posting = Posting {
            till,
            tenders: Tender::only(Method::Invoice, -amount),
            owed: -amount,
            ..Posting::new(PostingKind::SetOff(id, refund.id), by, order.total.currency)
        };
        post(state, cx, order.organization, cx.now_ms, posting);
        change(state, cx, id, |order, now_ms| {
            if let Some(settled) = order.refunds.iter_mut().find(|other| other.id == refund.id && amount == due) {
                settled.state = RefundState::Done;
                add_step(order, now_ms, by, OrderStep::Refunded(refund.id));
            }
        });
    }
}

/// Whether any order from before this rule still has both an unpaid invoice and a refund to pay out.
pub(crate) fn is_due(state: &State) -> bool {
    state.follows(rules_version::CORRECTIONS) && state.orders_to_set_off().next().is_some()
}

/// Settles the next batch of such orders.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let orders: Vec<OrderId> = state.orders_to_set_off().take(limits::POSTED_PER_TICK_MAX).collect();
    for id in orders {
        set_off(state, cx, id, Actor::Node, None);
    }
}

impl State {
    /// The unpaid invoice amounts for valid tickets, by showtime, in minor units. If an order has several showtimes,
    /// its debt is attributed to them in the order of its parts.
    pub fn unpaid_by_showtime(&self, organization: OrganizationId) -> BTreeMap<ShowtimeId, i64> {
        let mut sums = BTreeMap::new();
        for order in self.unpaid_orders(organization, OrderId(0)).filter_map(|id| self.order(id)) {
            let mut left = self.still_to_pay(order);
            for sold in order.sold() {
                let part = left.min(sold.paid);
                *sums.entry(sold.showtime).or_default() += part;
                left -= part;
            }
        }
        sums
    }

    /// The part of a refund that reduced the order's unpaid invoice instead of being paid out, in minor units.
    pub fn refund_set_off(&self, order: OrderId, refund: RefundId) -> i64 {
        let postings =
            self.postings_of(order).filter(|(_, posting)| posting.kind == PostingKind::SetOff(order, refund));
        postings.map(|(_, posting)| -posting.owed).sum()
    }
}
