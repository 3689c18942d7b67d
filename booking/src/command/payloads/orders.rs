//! Commands about orders, payments, refunds and tickets, including reports from the payment provider.

use serde::{Deserialize, Serialize};

use crate::command::{DeskPaymentInput, LineQuantity, NewGift, NewLines};
use crate::finance::money::Money;
use crate::ids::{
    CustomerId, EventId, FundId, HoldId, OrderId, OrganizationId, PaymentId, PlanId, RefundId, ShowtimeId, TaskId,
    TicketId,
};
use crate::selling::door::{Direction, Holder};
use crate::selling::orders::{Buyer, Campaign, TicketPlace, Waiver};
use crate::{Added, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Pay {
    /// Cash at the box office, in full.
    Cash,
    /// A complimentary ticket: nothing is paid.
    Comp,
    /// Through the payment provider, which is not involved if the total is 0.
    Online {
        /// The id for the new payment.
        id: PaymentId,
        /// Where the provider sends the buyer afterwards.
        return_url: Option<Box<str>>,
        /// A payment token that the buyer's browser obtained from the provider.
        token: Option<Box<str>>,
    },
    /// The buyer expects a total of 0. Rejected if there is anything to pay.
    Free,
    /// At the box office, with one or more payment methods.
    Desk(Box<DeskPaymentInput>),
    /// Remotely, with gift vouchers or by bank transfer. Neither is used if the total is 0.
    Remote {
        /// The codes of gift vouchers. They are used in this order, each as far as its balance goes.
        gifts: Vec<Box<str>>,
        rest: PayRest,
    },
}

/// How to pay the amount that gift vouchers do not cover.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PayRest {
    /// The buyer expects the vouchers to cover everything. Rejected if they do not.
    Nothing,
    /// As [`Pay::Online`].
    Online { id: PaymentId, return_url: Option<Box<str>>, token: Option<Box<str>> },
    /// By bank transfer.
    Transfer,
}

impl Pay {
    /// The rules version that introduced this payment method.
    pub(crate) fn since(&self) -> u32 {
        match self {
            Self::Cash | Self::Comp | Self::Online { .. } => rules_version::FIRST_RULES_VERSION,
            Self::Free => rules_version::FREE_ORDERS,
            Self::Desk(_) => rules_version::BOOKS,
            Self::Remote { .. } => rules_version::REMOTE_PAYMENTS,
        }
    }

    /// Whether staff take the money, or give the tickets away.
    pub fn is_at_desk(&self) -> bool {
        matches!(self, Self::Cash | Self::Comp | Self::Desk(_))
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GivenAnswer {
    /// The event that asks the question.
    pub event: EventId,
    /// The question's id.
    pub question: Box<str>,
    /// The ticket's index in the order, from 0; `None` for a question that is asked once per order.
    pub ticket: Option<u16>,
    /// Empty means no answer.
    pub answer: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceOrder {
    pub id: OrderId,
    /// The organization of a staff caller; `None` if the caller has the tokens of all the holds.
    pub organization: Option<OrganizationId>,
    /// The holds to take over, all or none.
    pub holds: Vec<HoldId>,
    pub buyer: Buyer,
    pub pay: Pay,
    /// The code of a voucher for those holds that have none.
    pub voucher: Option<Box<str>>,
    pub answers: Vec<GivenAnswer>,
    /// Whether to allow more places than the limits per buyer and per order. Only staff may set this.
    pub beyond_limit: bool,
    pub waiver: Added<Box<Waiver>, 10>,
    /// By default, the customer is found by the buyer's details.
    pub customer: Added<CustomerId, 10>,
    /// The wording of the box for marketing e-mails, if the buyer has ticked it.
    pub consent: Added<Box<str>, 10>,
    /// With these, there may be no holds.
    pub lines: Added<Box<NewLines>, 11>,
    pub campaign: Added<Box<Campaign>, 11>,
    /// Whether its season tickets take the place of the customer's offer in their package.
    pub replaces_offer: Added<bool, 13>,
    /// Its tickets for this showtime are admitted at once. Only at the desk.
    pub let_in: Added<ShowtimeId, 13>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelOrder {
    pub order: OrderId,
    /// The organization of a staff caller; `None` if the caller has the order's token.
    pub organization: Option<OrganizationId>,
    /// The id for the refund, if the order was paid.
    pub refund: RefundId,
    pub reason: Box<str>,
}

/// Fields that are `None` are left unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateOrder {
    pub order: OrderId,
    /// The organization of a staff caller; `None` if the caller has the order's token. A caller with the token cannot
    /// change `email` or `note`.
    pub organization: Option<OrganizationId>,
    /// The version that the update is based on; `None` skips the check.
    pub expected: Option<u64>,
    pub name: Option<Box<str>>,
    pub email: Option<Box<str>>,
    /// The buyer's phone number. An empty string removes it.
    pub phone: Option<Box<str>>,
    /// `phone` in international form, for an order that gets text messages. An empty string stops them.
    pub sms_phone: Added<Box<str>, 10>,
    /// The buyer's language. An empty string removes it.
    pub language: Option<Box<str>>,
    /// An internal note for staff.
    pub note: Option<Box<str>>,
    /// Answers that replace earlier ones.
    pub answers: Vec<GivenAnswer>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundOrder {
    pub id: RefundId,
    pub order: OrderId,
    /// The organization of a staff caller; `None` if the caller has the order's token.
    pub organization: Option<OrganizationId>,
    /// The tickets to refund. If neither tickets nor `lines` are named, all valid tickets are refunded, or all lines
    /// of an order that never had tickets.
    pub tickets: Vec<TicketId>,
    /// Whether the organization keeps the fees. For a caller with the order's token, the event's refund rule decides
    /// instead.
    pub keeps_fees: bool,
    pub reason: Box<str>,
    /// If set, the refund goes to a gift voucher instead of being paid as money: to the voucher that paid for the order
    /// or, if none did, to this new one.
    pub gift: Added<NewGift, 9>,
    /// Only staff may name lines.
    pub lines: Added<Box<[LineQuantity]>, 11>,
    /// If set, the money is donated instead of being paid back.
    pub donate_to: Added<FundId, 11>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundShowtime {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub keeps_fees: bool,
    /// Shown on receipts.
    pub reason: Box<str>,
}

/// The provider's report about a payment. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PaymentEvent {
    /// The payment intent was created.
    Created {
        /// The URL of the page where the buyer pays.
        page: Option<Box<str>>,
    },
    /// The provider refused to create an intent.
    Refused { reason: Box<str> },
    /// An attempt to pay was declined.
    Declined {
        reason: Box<str>,
        /// The URL of the page where the buyer can try again.
        page: Option<Box<str>>,
    },
    /// This amount was authorized.
    Authorised { amount: Money },
    /// This amount was captured.
    Captured { amount: Money },
    /// The intent was cancelled and can no longer be paid.
    Cancelled { reason: Box<str> },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportPayment {
    pub organization: OrganizationId,
    /// The order id that was passed to the provider.
    pub order: OrderId,
    /// The provider's id for the intent; `None` if it created none.
    pub intent: Option<Box<str>>,
    pub event: PaymentEvent,
}

/// The provider's report about a refund. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RefundEvent {
    /// The provider has accepted the refund and is processing it.
    Sent,
    /// The refund has been paid.
    Done,
    /// The refund cannot be paid.
    Failed { reason: Box<str> },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportRefund {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub refund: RefundId,
    /// The number of the attempt that this report is about.
    pub attempt: u16,
    /// The provider's id for the refund.
    pub reference: Option<Box<str>>,
    pub event: RefundEvent,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportTaskError {
    pub id: TaskId,
    pub reason: Box<str>,
    /// Whether retrying is pointless.
    pub is_permanent: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetryTask {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub id: TaskId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResolveTask {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub id: TaskId,
    /// Whether the task's operation did take place.
    pub done: bool,
    /// The explanation that staff entered.
    pub note: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScanTicket {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The showtime that the door is admitting to.
    pub showtime: ShowtimeId,
    pub ticket: TicketId,
    /// The generation in the scanned code.
    pub generation: u16,
    pub direction: Direction,
    /// The venue's name for the door.
    pub gate: Box<str>,
    /// The time of the scan, if the door was offline.
    pub at_ms: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferTicket {
    /// The organization of a staff caller; `None` if the caller has the order's token.
    pub organization: Option<OrganizationId>,
    pub ticket: TicketId,
    /// The new holder.
    pub holder: Holder,
    /// Refuses the transfer if the ticket has a holder already.
    pub unless_transferred: Added<(), 11>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferHeldTicket {
    pub ticket: TicketId,
    /// The ticket's generation when the caller received it. The command is rejected if the generation has changed
    /// since.
    pub generation: u16,
    /// The new holder.
    pub holder: Holder,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndoTransfer {
    /// The organization of a staff caller; `None` if the caller has the order's token.
    pub organization: Option<OrganizationId>,
    pub ticket: TicketId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reseat {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    /// The plan that the place numbers refer to.
    pub plan: PlanId,
    /// Tickets, each with its new place.
    pub moves: Vec<(TicketId, TicketPlace)>,
    /// Whether blocked seats may be used. Set for callers who could also unblock them.
    pub allow_blocked: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndoAdmission {
    pub organization: OrganizationId,
    pub ticket: TicketId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guest {
    /// The id for their order.
    pub order: OrderId,
    pub name: Box<str>,
    pub tickets: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddGuests {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    /// By default, the first area that has room, or else the best seats.
    pub area: Option<u16>,
    /// Why the tickets are free, such as "Band".
    pub reason: Box<str>,
    pub guests: Vec<Guest>,
}
