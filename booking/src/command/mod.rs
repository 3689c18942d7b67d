//! Requests and commands: everything that reaches the log.
//!
//! - `table`, `payloads/`, `text`: a row for each command, what it takes, and validating that
//! - `reply`, `rejection/`, `change`: what a command returns, and what it reports to subscribers
//! - `idempotency`: the recorded replies with which repeated requests are answered
//!
//! The encoding of a released type never changes (`tests/rules/golden/` pins the bytes): an enum only gains variants at
//! its end, and a struct only gains [`Added`] fields.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::images::ImageFile;
use crate::catalogue::plans::Plan;
use crate::identity::audit::Origin;
use crate::ids::{
    BlockId, ClientId, EntryId, HoldId, ImageId, KeyId, OrderId, OrganizationId, PlanId, ShowtimeId, TicketId, UserId,
};
use crate::messages::templates::TemplateId;
use crate::selling::queues::QueuePosition;
use crate::{Added, Reply, ReplyType};

pub mod change;
mod define;
pub mod idempotency;
mod payloads;
pub mod rejection;
pub mod reply;
mod table;
pub(crate) mod text;

pub use crate::catalogue::briefings::SetBriefing;
pub use payloads::accounts::{
    AddPasskey, AskLink, AskSignInLink, BeginSession, DeleteUser, EndSessions, FollowLink, FollowSignInLink, Invite,
    RemovePasskey, RemoveSecondFactor, ReportAction, RevokeInvitation, SetOperator, SetPassword, SetRole,
    SetSecondFactor, TakeOverAccess, TransferOwnership, UpdateUser,
};
pub use payloads::archive::{ArchiveOrders, ArchiveRecords, GiveUpSegment, RecallOrders};
pub use payloads::backups::{
    AddLostChange, AddLostSale, BackupChange, ChangeBackup, ChangeLostSalesSearch, ChangeSuccession, DecideLostChange,
    DecideLostSale, LostChangeDecision, LostSaleDecision, MarkRestored, OpenSales, RepeatLost, SearchChange,
    SendSetAside, SuccessionChange,
};
pub use payloads::balance::{BalanceEntry, BalanceEntryKind, ImportBalance};
pub use payloads::bank::{
    Answer, AnswerCredit, CorrectCredit, CreditCorrection, DecideCredit, Decision, ImportCredits, ImportStatement,
    RecordCredit, RecordStatementEnd, SetBankAccount, SetColumnMapping, StatementCredit, StatementLine, Verdict,
};
pub use payloads::books::{
    CloseTill, DeskPaymentInput, FoundCash, IssueInvoice, MoveCash, NewGift, OpenTill, OrderGift, Overrides,
    PayInvoice, PayOut, ReissueTickets, Reserve, SellGift, SendWithdrawalLinks, SetGiftShop, SetInvoicing,
    SetReportSchedule, TenderInput, WithdrawOrder,
};
pub use payloads::catalogue::{
    CancellationRefunds, ChangeBlocks, ChangeShowtimes, CreateEvent, CreateShowtime, CreateShowtimes, CreateVenue,
    DecideShowtimeChange, DeleteEvent, DeletePlan, DeleteShowtime, DeleteVenue, SetPriceDefaults, SetPromoterLink,
    SetVenueNotes, SetVenueViews, ShowtimeTimes, UpdateEvent, UpdateShowtime, UpdateVenue,
};
pub use payloads::certificates::{CertificateChange, ChangeCertificate};
pub use payloads::contacts::{ChangeContact, ContactChange};
pub use payloads::corrections::{ChangeMethod, ReversePosting};
pub use payloads::customers::{
    ChangeCustomer, CreateCustomer, CustomerChange, EditCustomerAndBookings, EraseCustomer, ImportCustomers, LinksOf,
    ReplaceLinks, ReportExport, SetCustomerSettings, UndoMerge,
};
pub use payloads::desk::{ChangeGift, GiftChange, SetDeskSettings};
pub use payloads::example::{ExampleEvent, ExampleSale, MakeExample, RemoveExample};
pub use payloads::exchanges::{ExchangeTickets, OfferChoice, SetResale, StaffTerms};
pub use payloads::front_of_house::{SetPickup, SetRung};
pub use payloads::images::SetImageStyle;
pub use payloads::imports::{
    ImportCompletion, ImportGift, ImportGifts, ImportOrder, ImportOrders, ImportShowtime, ImportTicket, SendImported,
};
pub use payloads::issuer::{
    AddSigningKey, Authorize, CreateClient, DeleteClient, EndGrant, RedeemCode, RefreshGrant, UpdateClient,
};
pub use payloads::lines::{CollectExtras, ExtraQuantity, LineQuantity, NewDonation, NewLines, SetExtra, SetFund};
pub use payloads::mail_server::{ChangeMailServer, MailServerChange};
pub use payloads::mailings::{SendAnnouncement, SetMessages, StopAnnouncement};
pub use payloads::memberships::{
    ActivateMembership, ChangeMembership, GrantMembership, ImportMembers, MembershipChange, NewMembership,
    SendMemberLink, SetScheme, SetUtcOffset,
};
pub use payloads::merchants::{ChangeMerchant, MerchantChange, ReportDispute, WriteOffChargeback};
pub use payloads::messages::{
    AskAlert, FindOrders, PostLetters, ReportMessage, ReportPause, ReportTemplate, RetryMessage, SaveTemplate,
    SendTickets, SetQuietHours, Subscribe, TryTemplate, UseTemplate,
};
pub use payloads::months::{CloseMonth, SetAccounting};
pub use payloads::orders::{
    AddGuests, CancelOrder, GivenAnswer, Guest, Pay, PayRest, PaymentEvent, PlaceOrder, RefundEvent, RefundOrder,
    RefundShowtime, ReportPayment, ReportRefund, ReportTaskError, Reseat, ResolveTask, RetryTask, ScanTicket,
    TransferHeldTicket, TransferTicket, UndoAdmission, UndoTransfer, UpdateOrder,
};
pub use payloads::organizations::{
    CreateApiKey, CreateOrganization, RevokeApiKey, RotateTicketKey, SetSites, UpdateOrganization,
};
pub use payloads::packages::{
    CancelSubscription, CreatePackage, DeletePackage, HoldPackage, ReplaceCard, SetSeasonTicket, UpdatePackage,
};
pub use payloads::privacy::{EraseBuyer, SetRetention};
pub use payloads::queues::{AskQueueLink, JoinQueue, Joiner, MoveQueue, SetQueue};
pub use payloads::renewal::{
    AnswerRight, ChangeRenewal, HoldRight, ImportSubscribers, MoveRights, RenewalChange, WaitForPackage,
};
pub use payloads::terminations::{ChangeTermination, DeclareTermination, TerminationChange};
pub use payloads::time::{ReportDateMismatch, SetTime};
pub use payloads::vouchers::{CreateVouchers, DeleteVoucher, UpdateVoucher};
pub use payloads::waitlist::{
    ChangeEntry, DelayOffer, InviteWaiting, JoinWaitlist, LeaveWaitlist, OfferSeats, SetWaitlist,
};
pub use payloads::wallets::{ChangePass, ChangeWallet, PassChange, WalletChange};
pub use payloads::webhooks::{ChangeWebhook, ReportDelivery, WebhookChange};
pub use table::Command;

/// Who makes a request, as recorded in histories and the audit log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Actor {
    /// A node of the cluster, doing its own background work.
    Node,
    /// A buyer without an account.
    Buyer,
    /// The bearer of an API key.
    Key(KeyId),
    /// A signed-in user, or a client that acts for that user.
    User(UserId),
    /// An OAuth client that acts for the organization that registered it.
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

/// A request's idempotency key, which makes the request take effect only once however often it is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Idempotency {
    /// 128 bits of SHA-256 over the key's scope (caller, method, path) and the key.
    pub key: u128,
    /// 128 bits of SHA-256 over method, path and body. A retry must have the same fingerprint.
    pub fingerprint: u128,
    /// Whether the node generated the key for its own retries. Such a key is kept for only a minute.
    pub minted: bool,
}

/// A request as it is forwarded to the leader and stored in the log.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Request<C = Command> {
    pub actor: Actor,
    pub idempotency: Option<Idempotency>,
    pub command: C,
    /// Where the request came from, for the audit log; `None` for buyers.
    pub origin: Option<Box<Origin>>,
}

impl<C> Request<C> {
    /// A node's own request, without an idempotency key: its command must be safe to apply twice.
    pub fn from_node(command: C) -> Self {
        Self { actor: Actor::Node, idempotency: None, command, origin: None }
    }
}

impl<C: Payload> Request<C> {
    /// Wraps the payload in a [`Command`], which is the form that the log stores.
    pub fn untyped(self) -> Request {
        let Self { actor, idempotency, command, origin } = self;
        Request { actor, idempotency, command: command.into_command(), origin }
    }
}

/// The payload of a command, with the type of that command's reply. The command table generates the implementations.
pub trait Payload {
    type Reply: ReplyType;

    fn into_command(self) -> Command;
}

/// For callers that handle several kinds of command and do not inspect the reply.
impl Payload for Command {
    type Reply = Reply;

    fn into_command(self) -> Command {
        self
    }
}

/// Defines newtypes for the payloads that are a single value.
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
    PurgeAuditEntries(u64),
    ConfirmEntry(EntryId),
    ResetTemplate(TemplateId),
}

/// The maximum total weight of the commands in one log entry, chosen so that applying an entry takes at most about 2
/// ms. A hold takes a few µs and weighs 1. A command whose work grows with the size of a seating plan has the maximum
/// weight, and so gets an entry to itself.
pub const ENTRY_WEIGHT_MAX: u16 = 256;

/// Which commands a busy cluster accepts first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Priority {
    /// Only advances the cluster time.
    Tick,
    /// Continues a purchase or visit that is under way: paying, extending, releasing, scanning, refunding.
    InProgress,
    /// Starts something new, and is the first to be rejected under load.
    New,
}

impl Command {
    /// Whether the command may go through many thousands of records.
    pub fn may_take_long(&self, state: &crate::State) -> bool {
        if let Self::UpdateShowtime(update) = self {
            return state.showtime(update.id).is_some_and(|showtime| showtime.details.plan != update.details.plan);
        } else if let Self::RepeatLost(lost) = self {
            return lost.command.may_take_long(state);
        }
        self.erases()
            || matches!(
                self,
                Self::ImportOrders(_)
                    | Self::ImportGifts(_)
                    | Self::ChangeShowtimes(_)
                    | Self::EditCustomerAndBookings(_)
            )
    }

    /// Whether it erases a person on request.
    pub(crate) fn erases(&self) -> bool {
        if let Self::RepeatLost(lost) = self {
            return lost.command.erases();
        } else if let Self::AddLostChange(lost) = self {
            return lost.change.steps.0.iter().any(Self::erases);
        } else if let Self::DecideLostChange(lost) = self {
            // Only the state knows what it repeats.
            return lost.decision == LostChangeDecision::Repeat;
        }
        matches!(self, Self::DeleteUser(_) | Self::EraseBuyer(_) | Self::EraseCustomer(_))
    }

    pub fn is_tick(&self) -> bool {
        self.priority() == Priority::Tick
    }
}

/// A request stamped with the leader's time; the input of `State::apply`.
#[derive(Debug, Clone, PartialEq)]
pub struct Proposal {
    /// Cluster time, in ms since 1970.
    pub at_ms: u64,
    pub request: Request,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddImage {
    pub id: ImageId,
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The image in several widths, narrowest first.
    pub files: Vec<ImageFile>,
    /// The image's average colour (RGB).
    pub color: [u8; 3],
    pub transparent: Added<ImageFile, 11>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AreaQuantity {
    /// Index of the area in the plan.
    pub area: u16,
    /// At least 1.
    pub quantity: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockPlaces {
    pub id: BlockId,
    /// The caller's organization.
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    /// The plan that the seat and area numbers refer to.
    pub plan: PlanId,
    /// Seat numbers. All the seats must be free.
    pub seats: Vec<u32>,
    /// Places in areas. Each area must have enough free ones.
    pub areas: Vec<AreaQuantity>,
    pub reason: Box<str>,
    pub release_minutes_before: Added<u32, 11>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnblockPlaces {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub id: BlockId,
}

/// The criteria for a best-available search.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BestAvailable {
    /// How many seats, at least 1.
    pub quantity: u32,
    /// Restricts the search to the tier with this id.
    pub tier: Option<Box<str>>,
    /// Restricts the search to the section with this index in the plan.
    pub section: Option<u16>,
    /// Exactly this many of the seats must be wheelchair seats.
    pub accessible: u32,
    /// Selects among nearly equal choices, so that concurrent buyers get different seats. 0 selects the very best.
    pub spread: u32,
    /// The seats that the proposing node picked. They are used if all are still free when the command is applied;
    /// otherwise the search runs again.
    pub pick: Vec<u32>,
    /// The ticket types, assigned to the seats in order of seat number. If empty, the tier's default type applies.
    pub types: Vec<TypeQuantity>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TypeQuantity {
    pub ticket_type: Box<str>,
    /// At least 1.
    pub quantity: u32,
}

/// The ticket type for an explicitly chosen seat, if it is not the tier's default.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SeatType {
    /// The seat's number in the plan.
    pub seat: u32,
    pub ticket_type: Box<str>,
}

/// A number of places in one area, sold as one ticket type.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AreaTickets {
    /// Index of the area in the plan.
    pub area: u16,
    /// At least 1.
    pub quantity: u32,
    /// The id of the ticket type; the tier's default if `None`.
    pub ticket_type: Option<Box<str>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceHold {
    pub id: HoldId,
    pub showtime: ShowtimeId,
    /// The plan that the seat and area numbers refer to.
    pub plan: PlanId,
    /// The numbers of explicitly chosen seats.
    pub seats: Vec<u32>,
    /// Criteria for further seats, which the best-available search chooses.
    pub best: Option<BestAvailable>,
    /// Places in areas. An area may appear once per ticket type.
    pub areas: Vec<AreaTickets>,
    /// The ticket types for those of `seats` that do not use the default.
    pub types: Vec<SeatType>,
    /// Code of a voucher to use.
    pub voucher: Option<Box<str>>,
    /// `None` for an ordinary sale.
    pub access: Added<Box<Access>, 9>,
    pub replaces: Added<Box<Replaced>, 11>,
    /// In a change, `None` keeps the extras that the hold has.
    pub extras: Added<Box<[ExtraQuantity]>, 11>,
    /// In a change, `None` keeps the one that the hold has.
    pub beneficiary: Added<Box<crate::selling::memberships::benefits::Beneficiary>, 11>,
}

/// The tickets that a hold is to replace in an exchange. It may have their hidden types and their part of a quota.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Replaced {
    pub order: OrderId,
    pub tickets: Vec<TicketId>,
}

/// How the buyer has come to a hold, which decides the limits that it has. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Access {
    /// Staff of this organization override the sale period or the quantity limits.
    Staff { organization: OrganizationId, overrides: Overrides },
    /// The buyer has been admitted from the queue.
    Queue(QueuePosition),
    /// Anybody else from the internet.
    Visitor(crate::selling::holds::networks::Network),
}

/// Checks a command that creates a record or replaces the `expected` version of it. `stored` has the record's
/// organization and version.
pub(crate) fn is_new(
    stored: Option<(OrganizationId, u64)>,
    (organization, expected): (OrganizationId, Option<u64>),
    resource: rejection::Resource,
) -> Result<bool, rejection::Rejection> {
    match (stored, expected) {
        (None, None) => Ok(true),
        (Some((owner, version)), Some(expected)) if owner == organization => {
            if version == expected {
                Ok(false)
            } else {
                Err(rejection::Rejection::VersionConflict { version })
            }
        }
        _ => Err(rejection::Rejection::NotFound(resource)),
    }
}

impl PlaceHold {
    #[must_use]
    pub fn with_access(self, access: Access) -> Self {
        Self { access: Added(Some(Box::new(access))), ..self }
    }

    /// A buyer admitted from the queue has already waited, so a busy cluster does not reject their hold first.
    fn priority(&self) -> Priority {
        if matches!(self.access.as_deref(), Some(Access::Queue(_))) { Priority::InProgress } else { Priority::New }
    }

    fn weight(&self) -> u16 {
        match self.access.as_deref() {
            Some(Access::Staff { .. }) => 16,
            // Best seats are searched again if the pick was taken meanwhile, and a voucher may open a large block.
            _ if self.best.is_some() || self.voucher.is_some() || self.extras.is_some() => 4,
            Some(Access::Queue(_)) => 4,
            Some(Access::Visitor(_)) | None => 1,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeHold {
    /// The organization of a staff caller; `None` if the caller has the hold's token.
    pub organization: Option<OrganizationId>,
    /// All places that the hold `wanted.id` is to have. Without a voucher code the hold keeps its voucher, and an empty
    /// code removes it.
    pub wanted: PlaceHold,
}

/// The caller has the order's token, or sells for its organization.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplaceOrder {
    pub order: OrderId,
    /// For one of the order's showtimes.
    pub hold: PlaceHold,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtendHold {
    pub id: HoldId,
    /// The organization of a staff caller; `None` if the caller has the hold's token.
    pub organization: Option<OrganizationId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseHold {
    pub id: HoldId,
    /// The organization of a staff caller; `None` if the caller has the hold's token.
    pub organization: Option<OrganizationId>,
}
