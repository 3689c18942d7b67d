//! Online orders that are not simply paid in full through the provider: those paid by bank transfer or with gift
//! vouchers.
//!
//! A gift voucher is charged when the order is paid. Until then its share is only reserved (see `orders::pending`), so
//! an order that is never paid leaves no trace in the ledger.

use serde::{Deserialize, Serialize};

use crate::command::NewGift;
use crate::finance::bank_transfers::transfers::Transfer;
use crate::finance::books::tenders::Tender;
use crate::finance::money::Money;
use crate::finance::payments::OnlinePayment;
use crate::ids::HoldId;
use crate::selling::orders::OrderStep;
use crate::selling::orders::{Order, OrderState, Payment};

/// The payment of an order that involves gift vouchers or a bank transfer.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RemotePayment {
    /// The amounts that are paid with gift vouchers.
    pub gifts: Box<[Tender]>,
    pub remainder: Remainder,
    /// The gift voucher that an order from before rules 11 buys. Since then it is a line.
    pub gift_purchase: Option<GiftPurchase>,
}

/// How the amount that gift vouchers do not cover is paid. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Remainder {
    /// The gift vouchers cover the whole total.
    Nothing,
    Online(OnlinePayment),
    Transfer(Transfer),
}

/// A gift voucher that is issued once its order is paid.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GiftPurchase {
    pub gift: NewGift,
    /// The buyer's greeting to the recipient.
    pub message: Box<str>,
}

impl Order {
    pub(crate) fn remote(&self) -> Option<&RemotePayment> {
        if let Payment::Remote(remote) = &self.payment { Some(remote) } else { None }
    }

    pub(crate) fn remote_mut(&mut self) -> Option<&mut RemotePayment> {
        if let Payment::Remote(remote) = &mut self.payment { Some(remote) } else { None }
    }

    /// The gift vouchers that the buyer pays with online.
    pub fn gifts(&self) -> &[Tender] {
        self.remote().map_or(&[], |remote| &remote.gifts)
    }

    pub fn transfer(&self) -> Option<&Transfer> {
        if let Remainder::Transfer(transfer) = &self.remote()?.remainder { Some(transfer) } else { None }
    }

    /// Whether the order's places are reserved until a bank transfer arrives.
    pub fn awaits_transfer(&self) -> bool {
        self.state == OrderState::Pending && self.transfer().is_some()
    }

    /// The amount to be paid through the provider or the bank: the total minus what gift vouchers cover.
    pub fn due(&self) -> Money {
        let covered: i64 = self.gifts().iter().map(|tender| tender.amount).sum();
        Money { amount: self.first_total() - covered, ..self.total }
    }

    /// Whether the buyer got what was ordered, even if it has been refunded since.
    pub fn was_paid(&self) -> bool {
        let is_issued = matches!(self.state, OrderState::Paid | OrderState::PartlyRefunded | OrderState::Refunded);
        !self.tickets.is_empty() || (is_issued && self.has_lines())
    }

    /// The holds whose tokens give access to the order. An order of lines alone has no hold, so its own id is
    /// used instead.
    pub fn access_holds(&self) -> impl Iterator<Item = HoldId> {
        let former = self
            .history
            .iter()
            .filter_map(|(.., step)| if let OrderStep::Reduced(id) = step { Some(*id) } else { None });
        let own = (self.parts.is_empty() && self.has_lines()).then_some(HoldId(self.id.0));
        self.parts.iter().map(|part| part.hold).chain(former).chain(own)
    }
}
