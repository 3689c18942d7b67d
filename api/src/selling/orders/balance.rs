//! An order's balance as JSON, and where a refund would go by it.

use booking::State;
use booking::finance::money::Currency;
use booking::finance::refunds::split::RefundSplit;
use booking::selling::orders::Order;
use serde::Serialize;
use utoipa::ToSchema;

use crate::finance::books::tenders::MethodJson;
use crate::json::money::MoneyJson;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderPaid)]
struct PaidJson {
    method: MethodJson,
    amount: MoneyJson,
}

/// What was paid for an order and its exchanges, what went back, and what either side still owes.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderBalance)]
pub(super) struct BalanceJson {
    /// An invoice counts once it is paid, with the method of that payment.
    paid: Vec<PaidJson>,
    /// Through the payment provider.
    refunded: MoneyJson,
    /// To gift vouchers and credit.
    credited: MoneyJson,
    /// By staff.
    paid_out: MoneyJson,
    /// In lost disputes.
    charged_back: MoneyJson,
    /// In open disputes.
    disputed: MoneyJson,
    /// Refunds that have not reached the buyer yet. It also has a chargeback that the buyer repaid before it was won on
    /// appeal: reverse that payment to give it back.
    owed_to_buyer: MoneyJson,
    /// The unpaid invoice, and chargebacks that have been neither repaid nor set off against a refund. A donation is
    /// never owed.
    owed_by_buyer: MoneyJson,
    /// The part of those chargebacks that had already gone back in another way, and could not be taken back.
    repaid_twice: MoneyJson,
    /// Whether staff have given up those chargebacks.
    written_off: bool,
    /// The rest of the invoice that staff have given up.
    unpaid_written_off: MoneyJson,
    /// The donations in `charged_back`. They no longer count as given.
    lost_donations: MoneyJson,
}

impl BalanceJson {
    pub(super) fn new(state: &State, order: &Order) -> Option<Self> {
        let balance = (order.received() != 0 && order.voided_test.is_none()).then(|| state.balance(order))?;
        let money = |amount| MoneyJson::new(amount, order.total.currency);
        let paid = balance.paid.iter().map(|(&method, &sum)| PaidJson { method: method.into(), amount: money(sum) });
        Some(Self {
            paid: paid.collect(),
            refunded: money(balance.refunded),
            credited: money(balance.credited),
            paid_out: money(balance.paid_out),
            charged_back: money(balance.charged_back),
            disputed: money(balance.disputed),
            owed_to_buyer: money(balance.owed_to_buyer),
            owed_by_buyer: money(balance.owed_by_buyer()),
            repaid_twice: money(balance.repaid_twice()),
            written_off: balance.is_written_off,
            unpaid_written_off: money(balance.unpaid_written_off),
            lost_donations: money(balance.lost_donations),
        })
    }
}

/// Where a refund or the lower price of an exchange goes.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExchangeReturn)]
pub(crate) struct ReturnedJson {
    to_card: MoneyJson,
    to_gift_vouchers: MoneyJson,
    /// Set off against an unpaid invoice or a chargeback.
    deducted: MoneyJson,
    to_pay_out: MoneyJson,
    /// What a refund that a restore has lost had already paid. It is not paid again.
    already_paid: MoneyJson,
}

impl ReturnedJson {
    pub(crate) fn new(split: &RefundSplit, currency: Currency) -> Self {
        let money = |amount| MoneyJson::new(amount, currency);
        Self {
            to_card: money(split.by_provider.iter().map(|(_, amount)| amount).sum()),
            to_gift_vouchers: money(split.to_gifts),
            deducted: money(split.set_off + split.charged_back),
            to_pay_out: money(split.to_pay_out),
            already_paid: money(split.already_paid.total()),
        }
    }
}
