//! What commands return: the enum in which replies are recorded and sent between nodes, and the types that rules
//! return and handlers receive.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::admission::Scanned;
use crate::bank::credits::{Credit, Tally};
use crate::blocks::Block;
use crate::books::gifts::Gift;
use crate::books::invoices::Invoice;
use crate::books::tills::Till;
use crate::catalogue::{Event, Showtime, Venue};
use crate::holds::Hold;
use crate::ids::{
    GrantId, KeyId, LinkId, OrderId, OrganizationId, PlanId, RoundId, SessionId, ShowtimeId, SigningKeyId, UserId,
    VoucherId,
};
use crate::images::Image;
use crate::issuer::Client;
use crate::orders::Order;
use crate::queues::Joined;
use crate::reservations::Reservation;
use crate::tasks::Task;
use crate::vouchers::Voucher;
use crate::waitlist::{Entry, Waitlist};
use crate::webhooks::Webhook;

/// The answer to a command that was carried out. Part of idempotency records: append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Reply {
    /// Done; nothing more to say.
    Done,
    /// Time moved on.
    Ticked {
        /// Whether more holds are due: tick again at once.
        more: bool,
    },
    /// The organization was made or changed.
    Organization(OrganizationId),
    /// The key was made or ended.
    ApiKey(KeyId),
    /// The venue as it is now.
    Venue(Arc<Venue>),
    /// The plan was taken in.
    Plan(PlanId),
    /// The event as it is now.
    Event(Arc<Event>),
    /// The showtime as it is now.
    Showtime(Arc<Showtime>),
    /// The block as it is now.
    Block(Arc<Block>),
    /// The hold as it is now.
    Hold(Arc<Hold>),
    /// The order as it is now.
    Order(Arc<Order>),
    /// The picture was taken in.
    Image(Arc<Image>),
    /// The voucher as it is now.
    Voucher(Arc<Voucher>),
    /// Vouchers were made under consecutive ids.
    Vouchers {
        /// The first id.
        first: VoucherId,
        /// How many.
        count: u32,
    },
    /// Showtimes that were made, in the order of their ids.
    Showtimes(Box<[ShowtimeId]>),
    /// The task as it is now.
    Task(Arc<Task>),
    /// What a scan found.
    Scanned(Box<Scanned>),
    /// The user was made or changed.
    User(UserId),
    /// The session began.
    Session(SessionId),
    /// The link was sent.
    Link(LinkId),
    /// The signing key is published.
    SigningKey(SigningKeyId),
    /// The client as it is now.
    Client(Arc<Client>),
    /// The grant was given or goes on.
    Grant {
        /// Which.
        id: GrantId,
        /// Number of the refresh token that is good now.
        generation: u32,
    },
    /// The grant ended, because something of it was shown twice, or too late.
    GrantEnded,
    /// The entry on a waitlist as it is now.
    Entry(Arc<Entry>),
    /// The waitlist as it is now.
    Waitlist(Arc<Waitlist>),
    /// The message goes out, or does no more.
    Message(RoundId),
    /// What is personal was erased.
    Erased {
        /// In orders up to this one; ask again for the rest. None: in all.
        upto: Option<OrderId>,
    },
    /// Orders of another ticket system were taken in; what was known before does not count.
    Imported {
        /// Orders that were made.
        orders: u32,
        /// Their tickets.
        tickets: u32,
    },
    /// Buyers of such orders were sent their new tickets.
    ImportedSent {
        /// So many.
        sent: u32,
        /// Orders that did not have their turn yet; ask again.
        left: u32,
    },
    /// The reservation as it is now, with its hold.
    Reservation(Arc<Reservation>, Arc<Hold>),
    /// The till as it is now.
    Till(Arc<Till>),
    /// The gift voucher that was sold.
    Gift(Arc<Gift>),
    /// The invoice that was issued.
    Invoice(Arc<Invoice>),
    /// What became of the credits of a bank statement.
    Credits(Tally),
    /// The credit as it is now.
    Credit(Arc<Credit>),
    /// What became of each person who wanted to join a queue.
    Joined(Box<[Joined]>),
    /// The webhook as it is now.
    Webhook(Arc<Webhook>),
}

/// A type that a rule returns. It has one or more variants of [`Reply`] to itself.
pub trait ReplyType: Sized {
    fn into_reply(self) -> Reply;
    /// `None` if the reply is of another type.
    fn from_reply(reply: Reply) -> Option<Self>;
}

/// For callers that handle several kinds of commands and do not look into the reply.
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
    RoundId: [value] = [Message(value)];
    Box<[ShowtimeId]>: [value] = [Showtimes(value)];
    Box<Scanned>: [value] = [Scanned(value)];
    Box<[Joined]>: [value] = [Joined(value)];
    Tally: [value] = [Credits(value)];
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
    /// Whether more is due, so that another tick should follow at once.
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
    /// They have consecutive ids.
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
    /// The user has too many orders for one command, so it has to be repeated.
    Unfinished(LinkId),
}
