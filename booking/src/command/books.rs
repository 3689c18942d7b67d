//! Commands of the desk and the books. Amounts are in minor units, and `organization` is always the caller's.

use serde::{Deserialize, Serialize};

use crate::books::invoices::{Invoicing, Party};
use crate::books::schedule::ReportSchedule;
use crate::books::shop::GiftShop;
use crate::books::tenders::Method;
use crate::books::tills::Counted;
use crate::command::PayRest;
use crate::ids::{GiftId, HoldId, OrderId, OrganizationId, RefundId, TicketId, TillId};
use crate::money::Money;
use crate::orders::Buyer;
use crate::payments::remote::Ordered;
use crate::reservations::Until;

/// A way to pay, as staff enter it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offered {
    pub method: Method,
    /// Before cash rounding; none for the rest.
    pub amount: Option<i64>,
    /// For a gift voucher, its code.
    pub reference: Box<str>,
}

/// How something is to be paid at the desk.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tendering {
    pub offered: Vec<Offered>,
    /// What cash is rounded to if the caller has no open till.
    pub cash_step: i64,
}

/// The id and code to give a gift voucher.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct NewGift {
    pub id: GiftId,
    pub code: Box<str>,
}

/// Rules of a hold that staff may set aside.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overrides {
    /// Sales have not opened yet.
    pub before_sale: bool,
    /// Sales have ended or were closed.
    pub after_sale: bool,
    /// The limits of an order and its ticket types.
    pub group: bool,
}

/// See [`super::Command::Reserve`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reserve {
    pub organization: OrganizationId,
    pub hold: HoldId,
    pub buyer: Buyer,
    pub note: Box<str>,
    pub until: Until,
}

/// See [`super::Command::PayOut`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayOut {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub refund: RefundId,
    pub tendering: Tendering,
    /// Used if money goes to a new gift voucher.
    pub gift: NewGift,
}

/// See [`super::Command::PayInvoice`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayInvoice {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub tendering: Tendering,
}

/// See [`super::Command::ReissueTickets`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReissueTickets {
    pub organization: OrganizationId,
    pub order: OrderId,
    /// None for all valid ones.
    pub tickets: Vec<TicketId>,
}

/// See [`super::Command::OpenTill`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenTill {
    pub id: TillId,
    pub organization: OrganizationId,
    pub desk: Box<str>,
    pub float: Money,
    pub cash_step: i64,
}

/// See [`super::Command::MoveCash`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveCash {
    pub organization: OrganizationId,
    pub till: TillId,
    /// Negative to take it out.
    pub amount: i64,
    pub reason: Box<str>,
}

/// See [`super::Command::CloseTill`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloseTill {
    pub organization: OrganizationId,
    pub till: TillId,
    pub counted: Vec<Counted>,
    /// The expected cash that the caller saw, if it says so.
    pub expected: Option<i64>,
    pub terminal: Option<i64>,
    pub reason: Box<str>,
    pub stays: i64,
}

/// See [`super::Command::SellGift`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SellGift {
    pub organization: OrganizationId,
    pub gift: NewGift,
    pub value: Money,
    pub note: Box<str>,
    pub tendering: Tendering,
}

/// See [`super::Command::SetInvoicing`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetInvoicing {
    pub organization: OrganizationId,
    pub settings: Invoicing,
}

/// See [`super::Command::IssueInvoice`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssueInvoice {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub buyer: Party,
    /// BCP 47; none for the language of the order.
    pub language: Option<Box<str>>,
}

/// See [`super::Command::SetReportSchedule`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetReportSchedule {
    pub organization: OrganizationId,
    pub schedule: ReportSchedule,
}

/// See [`super::Command::SetGiftShop`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetGiftShop {
    pub organization: OrganizationId,
    pub shop: GiftShop,
}

/// See [`super::Command::OrderGift`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderGift {
    pub id: OrderId,
    /// Whose voucher it is.
    pub organization: OrganizationId,
    /// In the currency of its shop.
    pub amount: i64,
    pub ordered: Ordered,
    pub buyer: Buyer,
    pub pay: PayRest,
}
