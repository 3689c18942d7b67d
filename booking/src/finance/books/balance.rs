//! The balance of an order: what was paid, what went back, and what either side still owes. It is not stored.
//!
//! Invariant: paid − went back − rounding = what the order costs now + owed to the buyer − owed by the buyer − what is
//! neither paid nor owed.

use std::collections::BTreeMap;

use crate::finance::books::chargebacks;
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::Method;
use crate::finance::refunds::RefundState;
use crate::selling::orders::Order;
use crate::state::State;

/// Amounts are in minor units of the order's currency.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Balance {
    /// An invoice counts once it is paid, with the method of that payment.
    pub paid: BTreeMap<Method, i64>,
    /// The gain from cash rounding, which `paid` and `paid_out` include.
    pub rounding: i64,
    /// Through the provider.
    pub refunded: i64,
    /// To gift vouchers.
    pub credited: i64,
    /// By staff.
    pub paid_out: i64,
    /// By the cardholder's bank.
    pub charged_back: i64,
    /// What the bank may still take in open disputes.
    pub disputed: i64,
    /// The refunds that have not reached the buyer yet.
    pub owed_to_buyer: i64,
    /// On invoice.
    pub unpaid: i64,
    /// The rest of the invoice that staff have given up.
    pub unpaid_written_off: i64,
    /// The part of `charged_back` that has been neither set off nor repaid, without `lost_donations`.
    pub open_chargeback: i64,
    /// The donations that were charged back. They are neither given nor owed.
    pub lost_donations: i64,
    /// The part of `charged_back` that the buyer has paid again. `paid` includes it.
    pub repaid: i64,
    /// Whether staff have given up getting `open_chargeback` back.
    pub is_written_off: bool,
}

impl Balance {
    pub fn total_paid(&self) -> i64 {
        self.paid.values().sum()
    }

    pub const fn went_back(&self) -> i64 {
        self.refunded + self.credited + self.paid_out + self.charged_back
    }

    pub const fn owed_by_buyer(&self) -> i64 {
        self.unpaid + self.open_chargeback
    }

    /// The part of the order's price that is neither paid nor owed.
    pub const fn not_owed(&self) -> i64 {
        self.unpaid_written_off + self.lost_donations
    }

    /// The part of a chargeback that had already gone back in another way, and could not be taken back.
    pub fn repaid_twice(&self) -> i64 {
        let made_credit = self.credited - self.paid.get(&Method::Gift).copied().unwrap_or(0);
        self.open_chargeback.min(self.refunded + self.paid_out + made_credit.max(0) - self.repaid).max(0)
    }

    /// How much of the order's credit may have to be taken back.
    pub(crate) const fn at_risk(&self) -> i64 {
        self.disputed + if self.is_written_off { 0 } else { self.open_chargeback }
    }
}

/// What is open between the house and the buyer of an order, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Debts {
    /// Refunds, and transfers that are to be sent back.
    pub to_buyer: i64,
    /// An invoice, an awaited transfer, and chargebacks that have not been written off.
    pub by_buyer: i64,
}

impl State {
    pub fn debts(&self, order: &Order) -> Debts {
        if order.awaits_transfer() {
            return Debts { to_buyer: 0, by_buyer: self.awaited_amount(order) };
        }
        let balance = self.balance(order);
        Debts {
            to_buyer: balance.owed_to_buyer + self.unused_credit_amount(order.id),
            by_buyer: if balance.is_written_off { balance.unpaid } else { balance.owed_by_buyer() },
        }
    }

    pub fn balance(&self, order: &Order) -> Balance {
        let uncovered = self.uncovered_chargeback(order.id);
        let open_chargeback = self.owed_chargeback(order);
        let mut balance = Balance {
            // An appeal leaves money owed without a refund under older rules, or if the buyer had repaid it.
            owed_to_buyer: self.owed_to_buyer(order) + (-uncovered).max(0),
            unpaid: self.unpaid(order.organization, order.id),
            unpaid_written_off: self.unpaid_written_off(order.id),
            open_chargeback,
            lost_donations: uncovered.max(0) - open_chargeback,
            ..Balance::default()
        };
        for payment in self.payments_of(order).into_iter().filter(|one| one.tender.method != Method::Invoice) {
            *balance.paid.entry(payment.tender.method).or_default() += payment.tender.amount;
            if let Some(paid) = payment.provider {
                balance.disputed += chargebacks::disputed_amount(self, paid.order);
                balance.is_written_off |= self.is_written_off(paid.order);
            }
        }
        for refund in order.refunds.iter().filter(|refund| refund.is_replacement()) {
            *balance.paid.entry(Method::Elsewhere).or_default() -= refund.amount;
        }
        balance.paid.retain(|_, amount| *amount != 0);
        for (id, posting) in self.postings_of(order.id) {
            balance.rounding += posting.rounding;
            let is_repayment = matches!(
                posting.kind,
                PostingKind::Payout(..) | PostingKind::PayoutFailed(..) | PostingKind::Credited(..)
            );
            if posting.kind == PostingKind::Chargeback(order.id) {
                balance.charged_back -= posting.by_method(Method::Online);
                balance.repaid += posting.billed_chargeback();
            } else if is_repayment && posting.correction.is_none() {
                for tender in self.with_corrections(id).flat_map(|(_, posting)| &posting.tenders) {
                    match tender.method {
                        Method::Online => balance.refunded -= tender.amount,
                        Method::Gift => balance.credited -= tender.amount,
                        Method::Cash | Method::Card | Method::Transfer | Method::Elsewhere | Method::Register => {
                            balance.paid_out -= tender.amount;
                        }
                        Method::Invoice => {}
                    }
                }
            }
        }
        balance
    }

    /// The refunds that have not reached the buyer yet, in minor units.
    pub fn owed_to_buyer(&self, order: &Order) -> i64 {
        let open = order.refunds.iter().filter(|refund| refund.state != RefundState::Done);
        open.map(|refund| self.refund_money_amount(order.id, refund)).sum()
    }
}
