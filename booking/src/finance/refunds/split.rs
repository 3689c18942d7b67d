//! Divides a refund among the payments of its order, by the order's balance.

use super::lines::LineRefund;
use super::{Refund, RefundRoute};
use crate::finance::books::chargebacks;
use crate::finance::gift_vouchers::credit;
use crate::finance::lost_sales::paid_parts::PaidParts;
use crate::finance::payments::list::ProviderPayment;
use crate::ids::{OrderId, RefundId};
use crate::rules_version;
use crate::selling::orders::Order;
use crate::state::State;

/// In minor units, and in the order in which the amounts are taken.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RefundSplit {
    /// By refunds that a restore has lost.
    pub already_paid: PaidParts,
    pub charged_back: i64,
    /// Taken off the unpaid invoice.
    pub set_off: i64,
    pub to_gifts: i64,
    /// By the order or exchange order that has the payment.
    pub by_provider: Vec<(OrderId, i64)>,
    pub to_pay_out: i64,
}

/// One way that the money takes. Each needs a refund record.
pub(super) struct Part {
    pub(super) route: Option<RefundRoute>,
    pub(super) amount: i64,
    /// The lost refund that has paid it.
    pub(super) lost: Option<RefundId>,
}

/// What the refunds have left of one of the order's payments; 0 if it has no such payment.
pub(crate) fn unrefunded(state: &State, order: &Order, payment: OrderId) -> i64 {
    let earlier = order.refunds.iter().filter(|refund| order.refunded_payment(refund) == Some(payment));
    let refunded: i64 = earlier.map(|refund| state.refund_money_amount(order.id, refund)).sum();
    state
        .provider_payments(order)
        .find(|paid| paid.order.id == payment)
        .map_or(0, |paid| paid.online.captured() - refunded)
}

impl RefundSplit {
    /// For a refund that has no id yet, and returns no gift voucher.
    pub(crate) fn new(state: &State, order: &Order, amount: i64, as_credit: bool) -> Self {
        Self::after(state, order, amount, &[], as_credit, PaidParts::select(state, order, None, amount))
    }

    /// Divides what `already_paid` leaves of the amount, which includes that of the `lines`.
    pub(super) fn after(
        state: &State,
        order: &Order,
        amount: i64,
        lines: &[LineRefund],
        as_credit: bool,
        already_paid: PaidParts,
    ) -> Self {
        let refundable = |paid: ProviderPayment<'_>| {
            unrefunded(state, order, paid.order.id)
                - already_paid.by_provider(order, paid.order.id)
                - chargebacks::lost_amount(state, paid.order)
        };
        let mut left = amount - already_paid.total();
        let mut take = |max: i64| {
            let part = left.min(max).max(0);
            left -= part;
            part
        };
        let (balance, has_balance) = (state.balance(order), state.follows(rules_version::BALANCES));
        let charged_back = take(state.owed_chargeback_after(order, lines));
        // What was written off was never paid, so it is not paid back either.
        let unpaid = balance.unpaid + balance.unpaid_written_off;
        let mut set_off = take(if has_balance { unpaid } else { 0 });
        let paid_by_gifts: i64 = credit::refundable_to_gifts(state, order).into_iter().map(|(_, amount)| amount).sum();
        // No gift voucher can have paid for another, so none gets that price back.
        let gift_line = order.gift_line().filter(|_| state.follows(rules_version::GIFT_REFUNDS_AS_MONEY));
        let gift_price = gift_line.and_then(|(nth, _)| lines.iter().find(|one| one.line == nth));
        let owed_to_gifts = gift_price.map_or(paid_by_gifts, |line| paid_by_gifts.min(amount - line.amount));
        let to_gifts = take(if as_credit { amount } else { owed_to_gifts - already_paid.credited() });
        // Rules 10 repaid gift vouchers while the invoice was still unpaid.
        set_off += take(unpaid - set_off);
        let is_limited = has_balance || !order.exchanges().is_empty();
        let mut by_provider: Vec<(OrderId, i64)> = state
            .provider_payments(order)
            .map(|paid| (paid.order.id, take(if is_limited { refundable(paid) } else { amount })))
            .collect();
        by_provider.retain(|(_, part)| *part > 0);
        Self { already_paid, charged_back, set_off, to_gifts, by_provider, to_pay_out: left }
    }

    pub fn total(&self) -> i64 {
        let by_provider: i64 = self.by_provider.iter().map(|(_, amount)| amount).sum();
        self.already_paid.total() + self.charged_back + self.set_off + self.to_gifts + by_provider + self.to_pay_out
    }

    pub(super) fn parts(&self, order: &Order) -> Vec<Part> {
        let route = |payment: Option<OrderId>| match payment {
            Some(paid) => (paid != order.id).then_some(RefundRoute::ExchangeOrder(paid)),
            None => order.online().map(|_| RefundRoute::Desk),
        };
        let (mut set_off, mut all) = (self.set_off, Vec::new());
        for lost in self.already_paid.parts.iter().filter(|lost| lost.amount > 0) {
            // A payout is what the set-off against an invoice has left of the same record.
            let more = if lost.source(order).is_none() { std::mem::take(&mut set_off) } else { 0 };
            all.push(Part { route: route(lost.source(order)), amount: lost.amount + more, lost: Some(lost.id) });
        }
        let by_provider = self.by_provider.iter().map(|(paid, amount)| (Some(*paid), *amount));
        let rest = by_provider.chain([(None, set_off + self.to_pay_out)]).filter(|(_, amount)| *amount > 0);
        all.extend(rest.map(|(payment, amount)| Part { route: route(payment), amount, lost: None }));
        all
    }
}

impl Order {
    /// The order or exchange order whose payment the provider refunds; `None` if staff pay the refund out.
    pub fn refunded_payment(&self, refund: &Refund) -> Option<OrderId> {
        match *refund.route {
            None => self.online().map(|_| self.id),
            Some(RefundRoute::ExchangeOrder(id)) => Some(id),
            Some(RefundRoute::Desk) => None,
        }
    }
}
