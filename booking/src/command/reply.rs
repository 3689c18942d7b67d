//! What commands return: the enum in which replies are recorded and sent between nodes, and the types that rules
//! return and handlers receive.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::blocks::Block;
use crate::catalogue::images::Image;
use crate::catalogue::{Event, Showtime, Venue};
use crate::customers::importing::RowOutcome;
use crate::finance::bank_transfers::credits::{Credit, CreditImportTotals};
use crate::finance::books::invoices::Invoice;
use crate::finance::books::tills::Till;
use crate::finance::donations::Fund;
use crate::finance::gift_vouchers::Gift;
use crate::finance::gift_vouchers::importing::GiftOutcome;
use crate::finance::tasks::Task;
use crate::identity::openid::Client;
use crate::ids::{
    CustomerId, GrantId, KeyId, LinkId, MailingId, OrderId, OrganizationId, PlanId, SessionId, ShowtimeId,
    SigningKeyId, UserId, VoucherId,
};
use crate::integrations::webhooks::Webhook;
use crate::selling::door::Scanned;
use crate::selling::extras::Extra;
use crate::selling::holds::Hold;
use crate::selling::memberships::schemes::Scheme;
use crate::selling::orders::Order;
use crate::selling::packages::Package;
use crate::selling::promo_codes::Voucher;
use crate::selling::queues::JoinOutcome;
use crate::selling::reservations::Reservation;
use crate::selling::waitlist::{Entry, Waitlist};

/// The reply to a successful command. It is stored in idempotency records, so this enum is append-only. Records in a
/// reply are copies taken after the command was applied.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Reply {
    /// The command has nothing to return.
    Done,
    /// Cluster time advanced.
    Ticked {
        /// Whether more work is due, so that another tick should follow immediately.
        more: bool,
    },
    /// The organization was created or changed.
    Organization(OrganizationId),
    /// The API key was created or revoked.
    ApiKey(KeyId),
    Venue(Arc<Venue>),
    /// The plan was imported.
    Plan(PlanId),
    Event(Arc<Event>),
    Showtime(Arc<Showtime>),
    Block(Arc<Block>),
    Hold(Arc<Hold>),
    Order(Arc<Order>),
    Image(Arc<Image>),
    Voucher(Arc<Voucher>),
    /// Vouchers were created with consecutive ids.
    Vouchers {
        first: VoucherId,
        count: u32,
    },
    /// The showtimes that were created, sorted by id.
    Showtimes(Box<[ShowtimeId]>),
    Task(Arc<Task>),
    Scanned(Box<Scanned>),
    /// The user was created or changed.
    User(UserId),
    /// The session began.
    Session(SessionId),
    /// A link was requested, whether or not it was sent; or it was followed, and its change of address is not finished
    /// yet.
    Link(LinkId),
    /// The signing key is published.
    SigningKey(SigningKeyId),
    Client(Arc<Client>),
    /// The grant was created or refreshed.
    Grant {
        id: GrantId,
        /// The number of the refresh token that is now valid.
        generation: u32,
    },
    /// The grant ended, because its code or refresh token was used twice or too late.
    GrantEnded,
    Entry(Arc<Entry>),
    Waitlist(Arc<Waitlist>),
    /// An announcement was started or stopped.
    Mailing(MailingId),
    /// Personal data was erased.
    Erased {
        /// The last order that was searched; repeat the command for the rest. `None` if all were searched.
        upto: Option<OrderId>,
    },
    /// The numbers of orders and tickets that an import created. Those that were imported before do not count.
    Imported {
        orders: u32,
        tickets: u32,
    },
    /// Buyers of imported orders were sent their new tickets.
    ImportedSent {
        sent: u32,
        /// Orders that have not been processed yet; repeat the command for them.
        left: u32,
    },
    Reservation(Arc<Reservation>, Arc<Hold>),
    Till(Arc<Till>),
    /// The gift voucher that was sold.
    Gift(Arc<Gift>),
    /// The invoice that was issued.
    Invoice(Arc<Invoice>),
    /// The result of importing a bank statement.
    Credits(CreditImportTotals),
    Credit(Arc<Credit>),
    /// The outcome for each person who tried to join a queue.
    Joined(Box<[JoinOutcome]>),
    Webhook(Arc<Webhook>),
    Customer(CustomerId),
    ImportedCustomers(Box<[RowOutcome]>),
    Package(Arc<Package>),
    Extra(Arc<Extra>),
    Fund(Arc<Fund>),
    /// Order lines, as orders and positions.
    Lines(Box<[(OrderId, u16)]>),
    Scheme(Arc<Scheme>),
    Membership(crate::ids::MembershipId),
    Termination(crate::ids::TerminationId),
    ImportedGifts(Box<[GiftOutcome]>),
}

/// A type that a rule returns. It maps to one or more variants of [`Reply`].
pub trait ReplyType: Sized {
    fn into_reply(self) -> Reply;
    /// Extracts the value from a reply; `None` if the reply is of another type.
    fn from_reply(reply: Reply) -> Option<Self>;
}

/// For callers that handle several kinds of commands and do not inspect the reply.
impl ReplyType for Reply {
    fn into_reply(self) -> Reply {
        self
    }

    fn from_reply(reply: Reply) -> Option<Self> {
        Some(reply)
    }
}

/// Implements [`ReplyType`]. Each pair is read as a pattern in one direction and as an expression in the other.
macro_rules! reply_types {
    ($($type:ty: $([$($value:tt)+] = [$($reply:tt)+]),+;)*) => {$(
        impl ReplyType for $type {
            fn into_reply(self) -> Reply {
                match self {
                    $($($value)+ => Reply::$($reply)+,)+
                }
            }

            fn from_reply(reply: Reply) -> Option<Self> {
                $(if let Reply::$($reply)+ = reply {
                    return Some($($value)+);
                })+
                None
            }
        }
    )*};
}

reply_types! {
    (): [()] = [Done];
    OrganizationId: [value] = [Organization(value)];
    KeyId: [value] = [ApiKey(value)];
    PlanId: [value] = [Plan(value)];
    UserId: [value] = [User(value)];
    SessionId: [value] = [Session(value)];
    LinkId: [value] = [Link(value)];
    SigningKeyId: [value] = [SigningKey(value)];
    CustomerId: [value] = [Customer(value)];
    Box<[RowOutcome]>: [value] = [ImportedCustomers(value)];
    Box<[GiftOutcome]>: [value] = [ImportedGifts(value)];
    MailingId: [value] = [Mailing(value)];
    Box<[ShowtimeId]>: [value] = [Showtimes(value)];
    Box<Scanned>: [value] = [Scanned(value)];
    Box<[JoinOutcome]>: [value] = [Joined(value)];
    CreditImportTotals: [value] = [Credits(value)];
    Arc<Package>: [value] = [Package(value)];
    Arc<Extra>: [value] = [Extra(value)];
    crate::ids::MembershipId: [value] = [Membership(value)];
    crate::ids::TerminationId: [value] = [Termination(value)];
    Arc<Fund>: [value] = [Fund(value)];
    Arc<Scheme>: [value] = [Scheme(value)];
    Box<[(OrderId, u16)]>: [value] = [Lines(value)];
    Arc<Venue>: [value] = [Venue(value)];
    Arc<Event>: [value] = [Event(value)];
    Arc<Showtime>: [value] = [Showtime(value)];
    Arc<Block>: [value] = [Block(value)];
    Arc<Hold>: [value] = [Hold(value)];
    Arc<Order>: [value] = [Order(value)];
    Arc<Image>: [value] = [Image(value)];
    Arc<Voucher>: [value] = [Voucher(value)];
    Arc<Task>: [value] = [Task(value)];
    Arc<Client>: [value] = [Client(value)];
    Arc<Entry>: [value] = [Entry(value)];
    Arc<Waitlist>: [value] = [Waitlist(value)];
    Arc<Till>: [value] = [Till(value)];
    Arc<Gift>: [value] = [Gift(value)];
    Arc<Invoice>: [value] = [Invoice(value)];
    Arc<Credit>: [value] = [Credit(value)];
    Option<UserId>: [Some(user)] = [User(user)], [None] = [Done];
    Option<Arc<Webhook>>: [Some(webhook)] = [Webhook(webhook)], [None] = [Done];
    Ticked: [Self { more }] = [Ticked { more }];
    Erased: [Self { upto }] = [Erased { upto }];
    ImportTotals: [Self { orders, tickets }] = [Imported { orders, tickets }];
    SendProgress: [Self { sent, left }] = [ImportedSent { sent, left }];
    Reserved: [Self { reservation, hold }] = [Reservation(reservation, hold)];
    NewVouchers: [Self::One(one)] = [Voucher(one)], [Self::Many { first, count }] = [Vouchers { first, count }];
    GrantStatus: [Self::Live { id, generation }] = [Grant { id, generation }], [Self::Ended] = [GrantEnded];
    LinkOutcome: [Self::Followed(user)] = [User(user)], [Self::Unfinished(link)] = [Link(link)];
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ticked {
    /// Whether more work is due, so that another tick should follow immediately.
    pub more: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Erased {
    /// The last order that was searched, if the command has to be repeated for the rest.
    pub upto: Option<OrderId>,
}

/// Orders and tickets that an import created. Those that were imported before do not count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ImportTotals {
    pub orders: u32,
    pub tickets: u32,
}

/// How many buyers of imported orders were sent their tickets, and how many orders are left for the next command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SendProgress {
    pub sent: u32,
    pub left: u32,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reserved {
    pub reservation: Arc<Reservation>,
    pub hold: Arc<Hold>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NewVouchers {
    One(Arc<Voucher>),
    /// The vouchers have consecutive ids.
    Many {
        first: VoucherId,
        count: u32,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GrantStatus {
    /// `generation` is the number of the refresh token that is valid now.
    Live { id: GrantId, generation: u32 },
    /// A code or refresh token was used twice or too late, which ends the grant.
    Ended,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkOutcome {
    Followed(UserId),
    /// The user has too many orders for one command, so the command has to be repeated.
    Unfinished(LinkId),
}
