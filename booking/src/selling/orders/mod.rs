//! Orders turn holds into sold places and tickets: immediately at the box office, otherwise once the payment is
//! captured.
//!
//! - `mod`: the order record
//! - `index`: the table of orders and its index
//! - `mutations`: inserting, changing and removing an order
//! - `placing`, `quote`, `draft`: creating an order from holds, pricing it, and setting up its payment
//! - `lines`, `new_lines`: extras, donations and gift vouchers, and pricing those of a new order
//! - `ownership`: holding, selling, releasing and retaking an order's places
//! - `status`: where an order stands for its buyer
//! - `terms`: reading the terms of places and tickets, and pricing them again
//! - `waiver`: free places and waived fees
//! - `tickets`: issuing tickets
//! - `booking_reference`: the short names of orders and tickets that people see
//! - `editing`: later edits, and erasing personal data
//! - `link`: ending the link in the e-mails about an order
//! - `buyers`: finding and counting the orders of one buyer
//! - `answers`: buyers' answers to the questions of events
//! - `reseating`: moving tickets to other places
//! - `reissuing`: new codes for lost tickets
//! - `pickup`, `campaign`: tickets that wait at the box office; the link that led to an order
//! - `takings`: the amount paid for the tickets of each showtime
//! - `pending`: what orders are waiting for, reserved gift voucher amounts, and purging unpaid orders
//!
//! Money is handled in `payments` and `refunds`.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::catalogue::prices::places::PricedPlaces;
use crate::command::Actor;
use crate::finance::books::tenders::DeskPayment;
use crate::finance::money::Money;
use crate::finance::payments::OnlinePayment;
use crate::finance::payments::remote::{Remainder, RemotePayment};
use crate::finance::refunds::Refund;
use crate::ids::{CustomerId, ExchangeId, HoldId, OrderId, OrganizationId, RefundId, ShowtimeId, TicketId, UserId};
use crate::selling::exchanges::{Exchange, ExchangeOrder};
use crate::selling::holds::FromBlock;
use crate::selling::inventory::PlaceState;
use crate::selling::orders::lines::OrderLine;
use crate::selling::packages::SeasonSeat;
use crate::store::shared::Shared;

pub mod answers;
pub(crate) mod booking_reference;
mod buyers;
mod campaign;
pub(crate) mod draft;
pub(crate) mod editing;
mod index;
pub mod lines;
pub mod link;
mod mutations;
pub(crate) mod new_lines;
pub(crate) mod ownership;
pub(crate) mod pending;
pub mod pickup;
pub(crate) mod placing;
mod quote;
pub(crate) mod reissuing;
pub(crate) mod reseating;
mod status;
pub mod takings;
pub(crate) mod terms;
pub mod tickets;
mod waiver;

pub use answers::OrderQuestion;
pub use booking_reference::{BookingReference, ParseReferenceError, TicketNumber};
pub use campaign::Campaign;
pub(crate) use index::Orders;
pub use index::{DeadlineCursor, OrderChunk, order_ids_around, order_ids_minted};
pub(crate) use mutations::{add_step, backfill_customer, change, insert, remove, set_archived};
pub use quote::Quote;
pub use status::OrderStatus;
pub use tickets::{Ticket, TicketPlace, TicketState};
pub use waiver::Waiver;

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub struct Buyer {
    pub name: Box<str>,
    /// E-mail address; may be empty at the box office.
    pub email: Box<str>,
    pub phone: Option<Box<str>>,
    /// BCP 47 language tag.
    pub language: Option<Box<str>>,
    /// Present if the buyer is not somebody of another name who has this address, but a further person in their
    /// household.
    pub is_by_name: Added<(), 12>,
}

/// How an order is paid. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Payment {
    /// Cash at the box office, in full.
    Cash,
    /// Complimentary: the tickets were given away.
    Comp,
    /// There was nothing to pay.
    Free,
    /// Through the payment provider.
    Online(Box<OnlinePayment>),
    /// Paid in another ticket system, where the order had this number.
    Imported(Box<str>),
    /// At the box office, with these tenders.
    Desk(Box<DeskPayment>),
    /// Online, by bank transfer or with gift vouchers. Also used for orders from the gift voucher shop.
    Remote(Box<RemotePayment>),
}

impl Payment {
    /// Whether staff took the money, or gave the tickets away.
    pub fn is_at_desk(&self) -> bool {
        matches!(self, Self::Cash | Self::Comp | Self::Desk(_))
    }
}

/// The state of an order. Append-only.
///
/// ```text
///            ┌──► Failed (a late payment may still revive the order)
/// Pending ───┼──► Cancelled
///            └──► Paid ──► PartlyRefunded ──► Refunded
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum OrderState {
    /// The places are held while the buyer pays.
    Pending,
    Paid,
    /// Some of the tickets or lines were refunded.
    PartlyRefunded,
    /// All tickets and lines were refunded.
    Refunded,
    /// The buyer or staff cancelled the order before it was paid.
    Cancelled,
    /// The order was not paid in time, or the payment failed.
    Failed,
}

/// The serial number of a part that has never owned its places: that of a lost order while it is being booked.
pub(crate) const NO_SERIAL: u64 = 0;

/// The part of an order that came from one hold.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OrderPart {
    pub hold: HoldId,
    pub showtime: ShowtimeId,
    /// Identifies this part as the owner of its seats in the inventory. This is the hold's serial number, or a new one
    /// if the places were released and then retaken after a late payment.
    pub serial: u64,
    /// The places, at the prices of the hold.
    pub places: Shared<PricedPlaces>,
    /// The places that came from a block. They return to it if they are not sold, or when their tickets are refunded.
    pub from_block: Option<Box<FromBlock>>,
}

/// A step in an order's history. Append-only. Rare steps are boxed, because every step takes the room of the largest.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum OrderStep {
    Placed,
    /// The order was paid and its tickets were issued.
    Paid,
    /// A payment attempt was declined, for this reason.
    Declined(Box<str>),
    /// The payment was authorised, so the places are kept until it is captured.
    Authorised,
    /// The payment deadline passed and the places were released.
    Lapsed,
    /// The payment came late, but the places were still free and were retaken.
    PlacesRetaken,
    /// The payment came late and the places were gone, so the money is returned.
    PlacesGone,
    /// The payment failed permanently, for this reason.
    Failed(Box<str>),
    /// The order was cancelled before it was paid.
    Cancelled,
    /// A refund was started, for some tickets or for the whole payment.
    Refunding(RefundId),
    /// A refund was completed.
    Refunded(RefundId),
    /// The provider could not make a refund, for this reason.
    RefundFailed(Box<(RefundId, Box<str>)>),
    /// A ticket was transferred to another person.
    Transferred(TicketId),
    /// A refund was paid twice, the second time under this provider id. Staff have to recover the money.
    RefundedTwice(Box<(RefundId, Box<str>)>),
    /// Staff resolved a failing payment task by hand. Has whether the task's operation did take place, and their note.
    Resolved(bool, Box<str>),
    BuyerChanged,
    NoteChanged,
    AnswersChanged,
    /// A ticket was moved, with the labels of the old and the new place.
    Reseated(Box<(TicketId, Box<str>, Box<str>)>),
    /// Personal data was erased from the order.
    BuyerErased,
    /// A ticket got a new code.
    Reissued(TicketId),
    /// A payment for the invoice was received.
    InvoicePaid,
    /// A payment for the invoice was reversed.
    PaymentReversed,
    /// The payout of a refund was reversed, so the refund is due again.
    PayoutReversed(RefundId),
    /// The payment method of the sale, a payment or a payout was changed.
    MethodChanged,
    /// The buyer withdrew from the purchase of a gift voucher.
    Withdrawn,
    /// The order was booked again, after a restore had lost it.
    Restored,
    Exchanged(ExchangeId),
    /// The difference of an exchange was not paid, or its old tickets changed meanwhile.
    ExchangeFailed,
    /// A ticket was returned for resale.
    Returned(TicketId),
    TakenBack(TicketId),
    /// A chargeback was set off against a refund that had not been paid, or whose credit had not been spent.
    ChargedBack(RefundId),
    /// A dispute was won on appeal, so a refund that had been set off goes back after all.
    AppealWon(RefundId),
    /// Staff wrote a chargeback off, or with false undid that.
    WrittenOff(bool),
    /// Credit that had paid for the order went back to its owner.
    CreditRestored,
    /// The places of this hold were taken off the unpaid order, because their showtime was cancelled.
    Reduced(HoldId),
    /// The last exchange was booked again, after a restore had lost it.
    ExchangeRestored,
    PickupChanged(Option<pickup::Pickup>),
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Order {
    pub id: OrderId,
    pub organization: OrganizationId,
    pub state: OrderState,
    pub buyer: Buyer,
    /// One part for each hold.
    pub parts: Box<[OrderPart]>,
    /// Everything that was charged, including the differences of exchanges.
    pub total: Money,
    pub payment: Payment,
    /// In the order of the places. Empty until the order is paid.
    pub tickets: Shared<[Ticket]>,
    /// Oldest first.
    pub refunds: Vec<Refund>,
    pub placed_at_ms: u64,
    /// Each step with its time in ms and its actor; at most [`crate::limits::ORDER_STEPS_MAX`].
    pub history: Shared<[(u64, Actor, OrderStep)]>,
    /// Log index of the last change.
    pub version: u64,
    /// A note by staff. Never shown to the buyer.
    pub note: Box<str>,
    /// The questions that the buyer was asked, with the answers.
    pub questions: Box<[OrderQuestion]>,
    /// The buyer's account. `None` for guests and for sales by staff.
    pub account: Option<UserId>,
    /// The number of the organization's Stripe account that the order is paid to; `None` for the cluster's provider.
    pub payee: Added<u8, 9>,
    /// The time of the last change, stored only if it is later than the last history step and the last scan. Use
    /// [`State::updated_at_ms`] to read it.
    ///
    /// [`State::updated_at_ms`]: crate::State::updated_at_ms
    pub updated_at_ms: Added<u64, 9>,
    /// The attempt that gave the order its booking reference, stored only if the first one gave a reference that
    /// another order had. Use [`Order::booking_reference`] to read the reference.
    pub reference_attempt: Added<u8, 10>,
    pub waiver: Added<Box<Waiver>, 10>,
    /// This may be a record that has been merged into another.
    pub customer: Added<CustomerId, 10>,
    pub exchanges: Added<Shared<[Exchange]>, 10>,
    /// Present if this order only pays the difference of another order's exchange.
    pub exchange_order: Added<Box<ExchangeOrder>, 10>,
    /// The season tickets that the order buys.
    pub season_seats: Added<Shared<[SeasonSeat]>, 11>,
    /// Use [`Order::lines()`] to read them.
    pub lines: Added<Shared<[OrderLine]>, 11>,
    /// The order with the tickets that this one's extras were bought for.
    pub adds_to: Added<OrderId, 11>,
    pub pickup: Added<pickup::Pickup, 11>,
    pub campaign: Added<Box<Campaign>, 11>,
    /// The e-mails about an order without this have the token of its hold.
    pub link: Added<link::OrderLink, 12>,
    /// Present if it was bought in test mode, and has been voided and taken out of the ledger.
    pub voided_test: Added<(), 13>,
    /// What the buyer still owed when the order was imported, in minor units.
    pub imported_debt: Added<i64, 13>,
}

impl Order {
    /// The state of the places that the order owns; `None` if it no longer owns any. A paid order does not own the
    /// places of its void tickets.
    pub fn place_state(&self) -> Option<PlaceState> {
        match self.state {
            OrderState::Pending => Some(PlaceState::Held),
            OrderState::PartlyRefunded if self.lines.is_some() && !self.tickets.iter().any(Ticket::is_paid_for) => None,
            OrderState::Paid | OrderState::PartlyRefunded => Some(PlaceState::Sold),
            OrderState::Refunded | OrderState::Cancelled | OrderState::Failed => None,
        }
    }

    /// How many places the order owns at a showtime.
    pub fn places_at(&self, showtime: ShowtimeId) -> u32 {
        let is_at_showtime = |part: &&OrderPart| part.showtime == showtime;
        if self.place_state() == Some(PlaceState::Held) {
            return self.parts.iter().filter(is_at_showtime).map(|part| part.places.count()).sum();
        }
        self.valid_tickets_at(showtime).count() as u32
    }

    pub fn showtimes(&self) -> BTreeSet<ShowtimeId> {
        self.each_showtime().collect()
    }

    /// The showtimes of the places and of the extras. One may repeat.
    pub fn each_showtime(&self) -> impl Iterator<Item = ShowtimeId> + Clone {
        let of_extras = self.extras().flat_map(|(_, _, extra)| [extra.sold_for, extra.showtime]);
        self.parts.iter().map(|part| part.showtime).chain(of_extras)
    }

    /// Counts a ticket that waits to be sold again.
    pub fn has_paid_ticket_at(&self, showtime: ShowtimeId) -> bool {
        self.tickets_at(showtime).any(Ticket::is_paid_for)
    }

    pub fn valid_tickets_at(&self, showtime: ShowtimeId) -> impl Iterator<Item = &Ticket> {
        self.tickets_at(showtime).filter(|ticket| ticket.is_valid())
    }

    pub(crate) fn tickets_at(&self, showtime: ShowtimeId) -> impl Iterator<Item = &Ticket> {
        self.tickets.iter().filter(move |ticket| self.part_of(ticket).is_some_and(|part| part.showtime == showtime))
    }

    /// The payment through the provider, if the order has one.
    pub fn online(&self) -> Option<&OnlinePayment> {
        match &self.payment {
            Payment::Online(online) => Some(online),
            Payment::Remote(remote) => {
                if let Remainder::Online(online) = &remote.remainder {
                    Some(online)
                } else {
                    None
                }
            }
            Payment::Cash | Payment::Comp | Payment::Free | Payment::Imported(_) | Payment::Desk(_) => None,
        }
    }

    pub(crate) fn online_mut(&mut self) -> Option<&mut OnlinePayment> {
        match &mut self.payment {
            Payment::Online(online) => Some(online),
            Payment::Remote(remote) => {
                if let Remainder::Online(online) = &mut remote.remainder {
                    Some(online)
                } else {
                    None
                }
            }
            Payment::Cash | Payment::Comp | Payment::Free | Payment::Imported(_) | Payment::Desk(_) => None,
        }
    }

    /// The amount received, in minor units. An order on invoice counts as paid; the ledger has the outstanding amount.
    pub fn received(&self) -> i64 {
        if self.was_paid() { self.total.amount } else { self.online().map_or(0, OnlinePayment::captured) }
    }

    /// The sum of all refunds, including unfinished ones, in minor units.
    pub fn refunded_amount(&self) -> i64 {
        self.refunds.iter().map(|refund| refund.amount).sum()
    }

    /// Whether a restore had lost the order, and it was booked again.
    pub fn was_restored(&self) -> bool {
        self.history.iter().any(|(.., step)| *step == OrderStep::Restored)
    }

    pub(crate) fn is_buyer_erased(&self) -> bool {
        self.customer.is_none() && self.history.iter().any(|(.., step)| *step == OrderStep::BuyerErased)
    }

    /// Whether staff made the refund instead of restoring the order.
    pub fn is_refund_of_lost_sale(&self, refund: &Refund) -> bool {
        self.history.iter().any(|(at_ms, _, step)| *step == OrderStep::Restored && *at_ms == refund.requested_at_ms)
    }

    pub fn part_of(&self, ticket: &Ticket) -> Option<&OrderPart> {
        self.parts.get(usize::from(ticket.part))
    }

    pub fn ticket(&self, id: TicketId) -> Option<&Ticket> {
        self.tickets.iter().find(|ticket| ticket.id == id)
    }

    /// When the order loses its places unless it is paid. `None` if no deadline is running.
    pub fn lapses_at_ms(&self) -> Option<u64> {
        let online = self.online().filter(|online| online.state().may_lapse()).map(|online| online.pays_until_ms);
        online.or_else(|| self.transfer().filter(|_| self.awaits_transfer()).map(|transfer| transfer.kept_until_ms))
    }
}
