//! Divides a refund among the payments of its order, by the order's balance.

use super::{Refund, RefundRoute};
use crate::finance::books::chargebacks;
use crate::finance::gift_vouchers::credit;
use crate::finance::payments::list::ProviderPayment;
use crate::ids::OrderId;
use crate::rules_version;
use crate::selling::orders::Order;
use crate::state::State;

/// In minor units, and in the order in which the amounts are taken.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RefundSplit {
    pub charged_back: i64,
    /// Taken off the unpaid invoice.
    pub set_off: i64,
    pub to_gifts: i64,
    /// By the order or exchange order that has the payment.
    pub by_provider: Vec<(OrderId, i64)>,
    pub to_pay_out: i64,
}

/// How much more the provider can refund of one of the order's payments.
fn refundable(state: &State, order: &Order, paid: ProviderPayment<'_>) -> i64 {
    let earlier = order.refunds.iter().filter(|refund| order.refunded_payment(refund) == Some(paid.order.id));
    let refunded: i64 = earlier.map(|refund| state.refund_money_amount(order.id, refund)).sum();
    paid.online.captured() - chargebacks::lost_amount(state, paid.order) - refunded
}

impl RefundSplit {
    pub(crate) fn new(state: &State, order: &Order, amount: i64, as_credit: bool) -> Self {
        let mut left = amount;
        let mut take = |max: i64| {
            let part = left.min(max).max(0);
            left -= part;
            part
        };
        let (balance, has_balance) = (state.balance(order), state.follows(rules_version::BALANCES));
        let charged_back = take(balance.open_chargeback);
        let mut set_off = take(if has_balance { balance.unpaid } else { 0 });
        let paid_by_gifts = credit::refundable_to_gifts(state, order).into_iter().map(|(_, amount)| amount).sum();
        let to_gifts = take(if as_credit { amount } else { paid_by_gifts });
        // Rules 10 repaid gift vouchers while the invoice was still unpaid.
        set_off += take(balance.unpaid - set_off);
        let is_limited = has_balance || !order.exchanges().is_empty();
        let mut by_provider: Vec<(OrderId, i64)> = state
            .provider_payments(order)
            .map(|paid| (paid.order.id, take(if is_limited { refundable(state, order, paid) } else { amount })))
            .collect();
        by_provider.retain(|(_, part)| *part > 0);
        Self { charged_back, set_off, to_gifts, by_provider, to_pay_out: left }
    }

    pub fn total(&self) -> i64 {
        let by_provider: i64 = self.by_provider.iter().map(|(_, amount)| amount).sum();
        self.charged_back + self.set_off + self.to_gifts + by_provider + self.to_pay_out
    }

    /// The amounts that need a refund record each, with [`Refund::route`].
    pub(super) fn routes(&self, order: &Order) -> Vec<(Option<RefundRoute>, i64)> {
        let route = |paid: OrderId| (paid != order.id).then_some(RefundRoute::ExchangeOrder(paid));
        let by_staff = (order.online().map(|_| RefundRoute::Desk), self.set_off + self.to_pay_out);
        let all = self.by_provider.iter().map(|(paid, amount)| (route(*paid), *amount)).chain([by_staff]);
        all.filter(|(_, amount)| *amount > 0).collect()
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
