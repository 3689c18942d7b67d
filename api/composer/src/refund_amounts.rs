//! What became of a refund's amount, for the e-mail about it.
//!
//! Payments can be corrected while an e-mail waits, so it is written from the ledger as it is when it is sent. The
//! outbox writes a sent e-mail again to show it, and must then leave out everything that was posted later.

use booking::State;
use booking::finance::books::ledger::{Posting, PostingKind};
use booking::finance::books::tenders::Method;
use booking::ids::{OrderId, RefundId};
use booking::messages::{DeliveryStatus, Message, MessageKind};

/// All amounts are in minor units.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RefundAmounts {
    pub(crate) total: i64,
    /// Taken off the unpaid invoice.
    pub(crate) set_off: i64,
    pub(crate) charged_back: i64,
    /// What goes back as money, whether or not it has been paid out.
    pub(crate) in_money: i64,
    pub(crate) paid_out: i64,
    /// What the buyer still owes for the order.
    pub(crate) unpaid: i64,
}

/// The time as of which a message describes the ledger.
pub(crate) fn written_at_ms(message: &Message) -> u64 {
    if let DeliveryStatus::Sent { at_ms } = message.delivery { at_ms } else { u64::MAX }
}

impl RefundAmounts {
    pub(crate) fn for_message(state: &State, message: &Message, order: OrderId, id: RefundId) -> Option<Self> {
        let total = state.order(order)?.refunds.iter().find(|refund| refund.id == id)?.amount;
        let until_ms = written_at_ms(message);
        let postings: Vec<&Posting> =
            state.postings_of(order).filter(|(id, _)| id.at_ms <= until_ms).map(|(_, posting)| posting).collect();
        let settled_by = |kind: PostingKind| -> i64 {
            postings.iter().filter(|posting| posting.kind == kind).map(|posting| -posting.owed).sum()
        };
        let set_off = settled_by(PostingKind::SetOff(order, id));
        let charged_back = settled_by(PostingKind::ChargebackSetOff(order, id));
        Some(Self {
            total,
            set_off,
            charged_back,
            in_money: total - set_off - charged_back - settled_by(PostingKind::Credited(order, id)),
            paid_out: settled_by(PostingKind::Payout(order, id)),
            unpaid: postings.iter().map(|posting| posting.by_method(Method::Invoice)).sum(),
        })
    }

    /// Whether the organization gives nothing back, neither as money nor on a gift voucher.
    pub(crate) fn returns_nothing(self) -> bool {
        self.total > 0 && self.set_off + self.charged_back == self.total
    }
}

/// Whether a message is about a refund for which nothing goes back, so that it only tells of cancelled tickets.
pub fn is_cancellation(state: &State, message: &Message) -> bool {
    let (MessageKind::Refund(order, id) | MessageKind::RefundByGiftOrBank(order, id)) = message.kind else {
        return false;
    };
    RefundAmounts::for_message(state, message, order, id).is_some_and(RefundAmounts::returns_nothing)
}
