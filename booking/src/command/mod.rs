//! Requests and commands: everything that reaches the log. `table` has a row for each command; the other files have
//! their payloads.
//!
//! Released bytes never change (`tests/rules/golden.rs` pins them): an enum gains variants at its end, and a struct
//! gains [`Added`] fields.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::audit::Origin;
use crate::ids::{BlockId, ClientId, EntryId, HoldId, ImageId, KeyId, OrganizationId, PlanId, ShowtimeId, UserId};
use crate::images::ImageFile;
use crate::letters::templates::TemplateId;
use crate::plan::Plan;
use crate::queues::Entrance;
use crate::{Added, Reply, ReplyType};

mod accounts;
mod bank;
mod books;
mod catalogue;
mod contacts;
mod define;
mod example;
mod images;
mod issuer;
mod letters;
mod merchants;
mod moving;
mod orders;
mod organizations;
mod privacy;
mod queues;
mod rounds;
mod table;
mod vouchers;
mod waitlist;
mod wallets;
mod webhooks;

pub use crate::catalogue::briefings::SetBriefing;
pub use accounts::{
    AddPasskey, AskLink, BeginSession, DeleteUser, EndSessions, FollowLink, Invite, RemovePasskey, RemoveSecondFactor,
    ReportAction, RevokeInvitation, SetOperator, SetPassword, SetRole, SetSecondFactor, TransferOwnership, UpdateUser,
};
pub use bank::{Booked, DecideCredit, Decision, ImportCredits, RecordCredit, SetBankAccount};
pub use books::{
    CloseTill, IssueInvoice, MoveCash, NewGift, Offered, OpenTill, OrderGift, Overrides, PayInvoice, PayOut,
    ReissueTickets, Reserve, SellGift, SetGiftShop, SetInvoicing, SetReportSchedule, Tendering,
};
pub use catalogue::{
    CreateEvent, CreateShowtime, CreateShowtimes, CreateVenue, DeleteEvent, DeletePlan, DeleteShowtime, DeleteVenue,
    SetVenueNotes, SetVenueViews, ShowtimeTimes, UpdateEvent, UpdateShowtime, UpdateVenue,
};
pub use contacts::{ChangeContact, ContactChange};
pub use example::{ExampleEvent, ExampleSale, MakeExample, RemoveExample};
pub use images::SetImageLook;
pub use issuer::{
    AddSigningKey, Authorize, CreateClient, DeleteClient, EndGrant, RedeemCode, RefreshGrant, UpdateClient,
};
pub use letters::{
    AskAlert, FindOrders, ReportLetter, ReportTemplate, RetryLetter, SaveTemplate, SendTickets, SetQuietHours,
    Subscribe, TryTemplate, UseTemplate,
};
pub use merchants::{ChangeMerchant, MerchantChange, ReportDispute};
pub use moving::{ImportOrders, OldOrder, OldShowtime, OldTicket, SendImported};
pub use orders::{
    CancelOrder, Fact, GivenAnswer, Pay, PayRest, PlaceOrder, RefundFact, RefundOrder, RefundShowtime, ReportPayment,
    ReportRefund, ReportTrouble, Reseat, ResolveTask, RetryTask, ScanTicket, TransferHeldTicket, TransferTicket,
    UpdateOrder,
};
pub use organizations::{
    CreateApiKey, CreateOrganization, RevokeApiKey, RotateTicketKey, SetSites, UpdateOrganization,
};
pub use privacy::{EraseBuyer, SetRetention};
pub use queues::{AskQueueLink, JoinQueue, Joiner, MoveQueue, SetQueue};
pub use rounds::{SendMessage, SetMessages, StopMessage};
pub use table::Command;
pub use vouchers::{CreateVouchers, DeleteVoucher, UpdateVoucher};
pub use waitlist::{ChangeEntry, DelayOffer, InviteWaiting, JoinWaitlist, LeaveWaitlist, OfferSeats, SetWaitlist};
pub use wallets::{ChangePass, ChangeWallet, PassChange, WalletChange};
pub use webhooks::{ChangeWebhook, ReportDelivery, WebhookChange};

/// Who asks, for the history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Actor {
    /// A node of the cluster, for its own duties.
    Node,
    /// A buyer without an account.
    Buyer,
    /// The bearer of an API key.
    Key(KeyId),
    /// Somebody who is signed in, or lets a program act.
    User(UserId),
    /// A program, for the organization that registered it.
    Client(ClientId),
}

impl std::fmt::Display for Actor {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Node => f.write_str("node"),
            Self::Buyer => f.write_str("buyer"),
            Self::Key(id) => id.fmt(f),
            Self::User(id) => id.fmt(f),
            Self::Client(id) => id.fmt(f),
        }
    }
}

/// Marks a request so that it happens once, however often it is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Idempotency {
    /// 128 bits of SHA-256 over the key's scope (caller, method, path) and the key.
    pub key: u128,
    /// 128 bits of SHA-256 over method, path and body: a repeat has the same.
    pub fingerprint: u128,
    /// Whether the node minted the key for its own retries: kept for a minute only.
    pub minted: bool,
}

/// One request as it is forwarded to the leader and stands in the log.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Request<C = Command> {
    /// Who asks.
    pub actor: Actor,
    /// Once-only mark.
    pub idempotency: Option<Idempotency>,
    /// What is asked.
    pub command: C,
    /// From where, for the audit log; none for buyers.
    pub origin: Option<Box<Origin>>,
}

impl<C> Request<C> {
    /// A node's own request, without an idempotency key: its command must be safe to apply twice.
    pub fn of_node(command: C) -> Self {
        Self { actor: Actor::Node, idempotency: None, command, origin: None }
    }
}

impl<C: Payload> Request<C> {
    /// The request as it is logged.
    pub fn untyped(self) -> Request {
        let Self { actor, idempotency, command, origin } = self;
        Request { actor, idempotency, command: command.into_command(), origin }
    }
}

/// The payload of a command, which knows the type of its reply. The command table implements it.
pub trait Payload {
    type Reply: ReplyType;

    fn into_command(self) -> Command;
}

/// For callers that handle several kinds of commands and do not look into the reply.
impl Payload for Command {
    type Reply = Reply;

    fn into_command(self) -> Command {
        self
    }
}

/// Gives a name to payloads that are a single value.
macro_rules! single_values {
    ($($name:ident($value:ty),)*) => {$(
        #[doc = concat!("See [`Command::", stringify!($name), "`].")]
        #[derive(Debug, Clone, PartialEq)]
        pub struct $name(pub $value);

        impl From<$name> for $value {
            fn from(payload: $name) -> Self {
                payload.0
            }
        }
    )*};
}

single_values! {
    RaiseRulesVersion(u32),
    ImportPlan(Arc<Plan>),
    TrySecondFactor(UserId),
    MarkKeysUsed(Vec<KeyId>),
    ForgetDeeds(u64),
    ConfirmEntry(EntryId),
    ResetTemplate(TemplateId),
}

/// The most that the commands of one log entry may weigh together. An entry may take 2 ms to apply and a hold takes
/// some µs, so a hold weighs 1, and a command whose work grows with a seating plan has an entry to itself.
pub const ENTRY_WEIGHT_MAX: u16 = 256;

/// Which commands a busy cluster accepts first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Priority {
    /// Only moves time on.
    Tick,
    /// Continues what somebody already holds or owns: paying, extending, releasing, scanning, refunding.
    InProgress,
    /// Starts something new, and is the first to be refused.
    New,
}

impl Command {
    pub fn is_time(&self) -> bool {
        self.priority() == Priority::Tick
    }
}

/// A request with the leader's time: what `State::apply` takes.
#[derive(Debug, Clone, PartialEq)]
pub struct Proposal {
    /// Cluster time, in ms since 1970.
    pub at_ms: u64,
    /// The request.
    pub request: Request,
}

/// See [`Command::AddImage`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddImage {
    /// Id to give it.
    pub id: ImageId,
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The same picture, the narrowest first.
    pub files: Vec<ImageFile>,
    /// Its mean colour, red, green and blue.
    pub color: [u8; 3],
}

/// A number of an area's places.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AreaQuantity {
    /// Index of the area in the plan.
    pub area: u16,
    /// How many, at least 1.
    pub quantity: u32,
}

/// See [`Command::BlockPlaces`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockPlaces {
    /// Id to give the block.
    pub id: BlockId,
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Where.
    pub showtime: ShowtimeId,
    /// The plan that the seat numbers are of.
    pub plan: PlanId,
    /// Seats by number; all must be free.
    pub seats: Vec<u32>,
    /// Area places; enough must be free.
    pub areas: Vec<AreaQuantity>,
    /// Why.
    pub reason: Box<str>,
}

/// See [`Command::UnblockPlaces`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnblockPlaces {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Where.
    pub showtime: ShowtimeId,
    /// Which.
    pub id: BlockId,
}

/// What best available looks for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BestAvailable {
    /// How many seats, at least 1.
    pub quantity: u32,
    /// Only this tier (by its id).
    pub tier: Option<Box<str>>,
    /// Only this section (by its index in the plan).
    pub section: Option<u16>,
    /// How many of the seats must be for wheelchairs; all others are not.
    pub accessible: u32,
    /// Tells buyers apart who ask at the same moment: choices as good as equal are given out by it. 0: the very best.
    pub spread: u32,
    /// What the receiving node picked; apply takes it if all is still free, else searches itself.
    pub pick: Vec<u32>,
    /// What its seats are sold as, one after the other in the order of their numbers; the tier's usual type if empty.
    pub types: Vec<TypeQuantity>,
}

/// A number of tickets of one type.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TypeQuantity {
    /// Id of the ticket type.
    pub ticket_type: Box<str>,
    /// How many, at least 1.
    pub quantity: u32,
}

/// What a seat that a hold names is sold as, if not as the tier's usual type.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SeatType {
    /// The seat by number.
    pub seat: u32,
    /// Id of the ticket type.
    pub ticket_type: Box<str>,
}

/// A number of an area's places as tickets of one type.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AreaTickets {
    /// Index of the area in the plan.
    pub area: u16,
    /// How many, at least 1.
    pub quantity: u32,
    /// Id of the ticket type; the tier's usual type if none.
    pub ticket_type: Option<Box<str>>,
}

/// See [`Command::PlaceHold`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceHold {
    /// Id to give it.
    pub id: HoldId,
    /// Where.
    pub showtime: ShowtimeId,
    /// The plan that the numbers below are of.
    pub plan: PlanId,
    /// Seats by number.
    pub seats: Vec<u32>,
    /// Seats that the rules choose.
    pub best: Option<BestAvailable>,
    /// Area places; an area once for each type.
    pub areas: Vec<AreaTickets>,
    /// Ticket types of `seats`, where they are not the usual ones.
    pub types: Vec<SeatType>,
    /// Code of a voucher to use.
    pub voucher: Option<Box<str>>,
    /// Missing for an ordinary sale.
    pub access: Added<Box<Access>, 9>,
}

/// Why a hold may be placed although the showtime is not open to everybody.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Access {
    /// Staff of this organization set some rules aside.
    Staff { organization: OrganizationId, overrides: Overrides },
    /// It is the buyer's turn in the queue.
    Queue(Entrance),
}

impl PlaceHold {
    #[must_use]
    pub fn with_access(self, access: Access) -> Self {
        Self { access: Added(Some(Box::new(access))), ..self }
    }

    /// A buyer admitted from the queue has already waited, so a busy cluster does not refuse their hold first.
    fn priority(&self) -> Priority {
        if matches!(self.access.as_deref(), Some(Access::Queue(_))) { Priority::InProgress } else { Priority::New }
    }

    fn weight(&self) -> u16 {
        match self.access.as_deref() {
            Some(Access::Staff { .. }) => 16,
            // Best seats are searched again if the pick was taken meanwhile, and a voucher may open a large block.
            access if access.is_some() || self.best.is_some() || self.voucher.is_some() => 4,
            _ => 1,
        }
    }
}

/// See [`Command::ExtendHold`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtendHold {
    /// Which.
    pub id: HoldId,
    /// The staff caller's organization; none for the bearer of its token.
    pub organization: Option<OrganizationId>,
}

/// See [`Command::ReleaseHold`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseHold {
    /// Which.
    pub id: HoldId,
    /// The staff caller's organization; none for the bearer of its token.
    pub organization: Option<OrganizationId>,
}
