//! Commands of the desk and the books. Amounts are in minor units, and `organization` is always the caller's.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::command::PayRest;
use crate::finance::books::invoices::{InvoiceSettings, Party};
use crate::finance::books::schedule::ReportSchedule;
use crate::finance::books::tenders::Method;
use crate::finance::books::tills::DenominationCount;
use crate::finance::gift_vouchers::shop::GiftShop;
use crate::finance::money::Money;
use crate::finance::payments::remote::GiftPurchase;
use crate::ids::{CustomerId, GiftId, HoldId, OrderId, OrganizationId, RefundId, TicketId, TillId};
use crate::selling::orders::{Buyer, Waiver};
use crate::selling::reservations::ReservationEnd;

/// A tender as staff enter it, before validation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TenderInput {
    pub method: Method,
    /// The amount before cash rounding; `None` to take the remainder.
    pub amount: Option<i64>,
    /// For a gift voucher, its code.
    pub reference: Box<str>,
}

/// A payment at the desk as staff enter it, before validation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskPaymentInput {
    pub tenders: Vec<TenderInput>,
    /// The unit that cash is rounded to if the caller has no open till.
    pub cash_step: i64,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct NewGift {
    pub id: GiftId,
    pub code: Box<str>,
}

/// The rules for holds that staff may override.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overrides {
    /// Allows a hold before sales open.
    pub before_sale: bool,
    /// Allows a hold after sales have ended or were closed.
    pub after_sale: bool,
    /// Lifts the quantity limits per order and per ticket type.
    pub group: bool,
    /// Allows the places of one block.
    pub blocked: Added<(), 10>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reserve {
    pub organization: OrganizationId,
    pub hold: HoldId,
    pub buyer: Buyer,
    pub note: Box<str>,
    pub until: ReservationEnd,
    /// By default, the customer is found by the buyer's details.
    pub customer: Added<CustomerId, 10>,
    /// Further holds of the same sale. Each becomes a reservation, and they are collected together.
    pub more_holds: Added<Vec<HoldId>, 11>,
    /// For all the holds together. By default, a reservation keeps the waiver that it has.
    pub waiver: Added<Waiver, 11>,
    /// A reservation that ends, and hands its promo code and its waiver on to `hold`.
    pub moves: Added<HoldId, 11>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayOut {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub refund: RefundId,
    pub payment: DeskPaymentInput,
    /// The id and code to use if part of the refund goes to a new gift voucher.
    pub gift: NewGift,
    pub reason: Added<Box<str>, 11>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayInvoice {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub payment: DeskPaymentInput,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReissueTickets {
    pub organization: OrganizationId,
    pub order: OrderId,
    /// Empty for all valid tickets.
    pub tickets: Vec<TicketId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenTill {
    pub id: TillId,
    pub organization: OrganizationId,
    pub desk: Box<str>,
    pub float: Money,
    pub cash_step: i64,
    /// Present if the clerk has counted the drawer before adding or removing cash.
    pub found: Added<FoundCash, 13>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundCash {
    /// In minor units.
    pub amount: i64,
    /// Why it is not what the last closing left.
    pub reason: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveCash {
    pub organization: OrganizationId,
    pub till: TillId,
    /// Negative to take cash out.
    pub amount: i64,
    pub reason: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloseTill {
    pub organization: OrganizationId,
    pub till: TillId,
    pub counted: Vec<DenominationCount>,
    /// The expected cash that the caller saw. If set, the command is rejected when the till now expects a different
    /// amount.
    pub expected: Option<i64>,
    /// Like `expected`, for the card payments less their payouts.
    pub expected_cards: Added<i64, 13>,
    pub terminal: Option<i64>,
    pub reason: Box<str>,
    /// Why the terminal's total differs from the card payments.
    pub card_reason: Added<Box<str>, 9>,
    pub next_float: i64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SellGift {
    pub organization: OrganizationId,
    pub gift: NewGift,
    pub value: Money,
    pub note: Box<str>,
    pub payment: DeskPaymentInput,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetInvoicing {
    pub organization: OrganizationId,
    pub settings: InvoiceSettings,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssueInvoice {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub buyer: Party,
    /// A BCP 47 language tag; `None` for the language of the order.
    pub language: Option<Box<str>>,
    /// The buyer's own order number.
    pub purchase_order: Added<Box<str>, 9>,
    /// Why no VAT is charged, if the reason in the settings does not apply.
    pub exemption_reason: Added<Box<str>, 9>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetReportSchedule {
    pub organization: OrganizationId,
    pub schedule: ReportSchedule,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetGiftShop {
    pub organization: OrganizationId,
    pub shop: GiftShop,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderGift {
    pub id: OrderId,
    /// The organization that issues the voucher.
    pub organization: OrganizationId,
    /// In the currency of the organization's gift shop.
    pub amount: i64,
    pub ordered: GiftPurchase,
    pub buyer: Buyer,
    pub pay: PayRest,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithdrawOrder {
    pub order: OrderId,
    /// `None` for the buyer, whose token `api` has checked.
    pub organization: Option<OrganizationId>,
    /// The id for the refund, if the order was paid.
    pub refund: RefundId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendWithdrawalLinks {
    pub email: Box<str>,
}
