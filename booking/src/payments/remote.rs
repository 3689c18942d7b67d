//! What buyers do from home besides paying the provider in full: they pay by bank transfer, pay with gift vouchers, or
//! buy one.
//!
//! A voucher is charged when the order is paid. Until then its part is reserved (`orders::awaits`), so an order that is
//! never paid leaves no trace in the books.

use serde::{Deserialize, Serialize};

use crate::bank::transfers::Transfer;
use crate::books::tenders::Tender;
use crate::command::NewGift;
use crate::ids::HoldId;
use crate::money::Money;
use crate::orders::{Order, OrderState, Payment};
use crate::payments::Online;

/// How such an order is paid.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Remote {
    /// The parts that gift vouchers pay.
    pub gifts: Box<[Tender]>,
    pub rest: Rest,
    /// What the order is for, if it is not for tickets.
    pub buys: Option<Ordered>,
}

/// How the part that vouchers do not cover is paid. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Rest {
    /// There is none.
    Nothing,
    Online(Online),
    Transfer(Transfer),
}

/// A gift voucher that is issued once its order is paid. It is worth the order's total.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Ordered {
    pub gift: NewGift,
    /// From the buyer to whoever is given it.
    pub message: Box<str>,
}

impl Order {
    pub(crate) fn remote(&self) -> Option<&Remote> {
        if let Payment::Remote(remote) = &self.payment { Some(remote) } else { None }
    }

    pub(crate) fn remote_mut(&mut self) -> Option<&mut Remote> {
        if let Payment::Remote(remote) = &mut self.payment { Some(remote) } else { None }
    }

    /// The gift vouchers that its buyer pays with from home.
    pub fn gifts(&self) -> &[Tender] {
        self.remote().map_or(&[], |remote| &remote.gifts)
    }

    /// The gift voucher that it is for. Such an order has no parts and no tickets.
    pub fn buys(&self) -> Option<&Ordered> {
        self.remote()?.buys.as_ref()
    }

    /// The bank transfer, if it is paid by one.
    pub fn transfer(&self) -> Option<&Transfer> {
        if let Rest::Transfer(transfer) = &self.remote()?.rest { Some(transfer) } else { None }
    }

    /// Whether its places are reserved until a transfer arrives.
    pub fn awaits_transfer(&self) -> bool {
        self.state == OrderState::Pending && self.transfer().is_some()
    }

    /// What the provider or the bank is to bring: the total, less what gift vouchers pay.
    pub fn due(&self) -> Money {
        let covered: i64 = self.gifts().iter().map(|tender| tender.amount).sum();
        Money { amount: self.total.amount - covered, ..self.total }
    }

    /// Whether the buyer got what was ordered, even if it has been given back since.
    pub fn was_paid(&self) -> bool {
        let is_issued = matches!(self.state, OrderState::Paid | OrderState::Refunded);
        !self.tickets.is_empty() || (self.buys().is_some() && is_issued)
    }

    /// The holds whose tokens open it. An order for a gift voucher has none, so its own id stands in for one.
    pub fn keys(&self) -> impl Iterator<Item = HoldId> {
        self.parts.iter().map(|part| part.hold).chain(self.buys().map(|_| HoldId(self.id.0)))
    }
}
