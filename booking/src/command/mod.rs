//! What is asked of the state: requests, and the commands in them. Everything here reaches the log.
//! Invariant: enums and structs are append-only; their bytes are pinned by tests/rules/golden.rs.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::audit::Origin;
use crate::ids::{BlockId, ClientId, EntryId, HoldId, ImageId, KeyId, OrganizationId, PlanId, ShowtimeId, UserId};
use crate::images::ImageFile;
use crate::letters::templates::TemplateId;
use crate::plan::Plan;

mod accounts;
mod bank;
mod books;
mod catalogue;
mod contacts;
mod example;
mod handling;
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
mod since;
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
    PlaceStaffHold, RefundToGift, ReissueTickets, Reserve, SellGift, SetGiftShop, SetInvoicing, SetReportSchedule,
    Tendering,
};
pub use catalogue::{
    CreateEvent, CreateShowtime, CreateShowtimes, CreateVenue, DeleteEvent, DeletePlan, DeleteShowtime, DeleteVenue,
    SetVenueNotes, SetVenueViews, ShowtimeTimes, UpdateEvent, UpdateShowtime, UpdateVenue,
};
pub use contacts::{ChangeContact, ContactChange};
pub use example::{ExampleEvent, ExampleSale, MakeExample, RemoveExample};
pub use handling::ENTRY_WEIGHT_MAX;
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
pub use queues::{AskQueueLink, JoinQueue, Joiner, MoveQueue, PlaceQueuedHold, SetQueue};
pub use rounds::{SendMessage, SetMessages, StopMessage};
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
pub struct Request {
    /// Who asks.
    pub actor: Actor,
    /// Once-only mark.
    pub idempotency: Option<Idempotency>,
    /// What is asked.
    pub command: Command,
    /// From where, for the audit log; none for buyers.
    pub origin: Option<Box<Origin>>,
}

impl Request {
    /// A node's own request, without an idempotency key: its command must be safe to apply twice.
    pub fn of_node(command: Command) -> Self {
        Self { actor: Actor::Node, idempotency: None, command, origin: None }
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

/// What is asked. Append-only.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Command {
    /// Moves time on: expires what is due in showtimes that nobody touches.
    Tick,
    /// Raises the rules version, once every node supports it.
    RaiseRulesVersion(u32),
    /// Makes an organization.
    CreateOrganization(CreateOrganization),
    /// Makes an API key.
    CreateApiKey(CreateApiKey),
    /// Ends an API key.
    RevokeApiKey(RevokeApiKey),
    /// Makes a venue.
    CreateVenue(CreateVenue),
    /// Changes a venue.
    UpdateVenue(UpdateVenue),
    /// Removes a venue without plans.
    DeleteVenue(DeleteVenue),
    /// Takes a seating plan in.
    ImportPlan(Arc<Plan>),
    /// Makes an event.
    CreateEvent(CreateEvent),
    /// Changes an event.
    UpdateEvent(UpdateEvent),
    /// Removes an event without showtimes.
    DeleteEvent(DeleteEvent),
    /// Makes a showtime.
    CreateShowtime(Box<CreateShowtime>),
    /// Changes a showtime.
    UpdateShowtime(Box<UpdateShowtime>),
    /// Takes places off sale.
    BlockPlaces(BlockPlaces),
    /// Gives places of a block back.
    UnblockPlaces(UnblockPlaces),
    /// Holds places.
    PlaceHold(PlaceHold),
    /// Prolongs a hold.
    ExtendHold(ExtendHold),
    /// Gives a hold's places back.
    ReleaseHold(ReleaseHold),
    /// Makes an order from holds.
    PlaceOrder(Box<PlaceOrder>),
    /// Takes a picture in, whose files a majority of the nodes has.
    AddImage(AddImage),
    /// Makes vouchers that differ in their codes only, all or none.
    CreateVouchers(Box<CreateVouchers>),
    /// Changes a voucher.
    UpdateVoucher(Box<UpdateVoucher>),
    /// Ends a voucher.
    DeleteVoucher(DeleteVoucher),
    /// Makes several showtimes, all or none.
    CreateShowtimes(Box<CreateShowtimes>),
    /// Gives an order up.
    CancelOrder(CancelOrder),
    /// Gives tickets of an order back.
    RefundOrder(Box<RefundOrder>),
    /// Tells what the provider says of a payment.
    ReportPayment(Box<ReportPayment>),
    /// Tells what the provider says of a refund.
    ReportRefund(Box<ReportRefund>),
    /// Tells why a task is not done yet.
    ReportTrouble(ReportTrouble),
    /// Has a task tried again at once.
    RetryTask(RetryTask),
    /// Ends a task that is in trouble, by what staff found out.
    ResolveTask(ResolveTask),
    /// Gives all tickets of a cancelled showtime back, bit by bit.
    RefundShowtime(RefundShowtime),
    /// Scans a ticket at a door.
    ScanTicket(ScanTicket),
    /// Passes a ticket on to somebody else.
    TransferTicket(Box<TransferTicket>),
    /// Has new ticket codes signed with another key.
    RotateTicketKey(RotateTicketKey),
    /// Changes who buys, or what staff note of an order.
    UpdateOrder(Box<UpdateOrder>),
    /// Sends a link to an account to whoever has an address.
    AskLink(AskLink),
    /// Sends somebody a link that makes a member.
    Invite(Invite),
    /// Takes an invitation back.
    RevokeInvitation(RevokeInvitation),
    /// Does what a link is for.
    FollowLink(Box<FollowLink>),
    /// Signs a user in.
    BeginSession(BeginSession),
    /// Signs a user out.
    EndSessions(EndSessions),
    /// Sets a user's password.
    SetPassword(SetPassword),
    /// Changes what a user is called.
    UpdateUser(UpdateUser),
    /// Removes a user.
    DeleteUser(DeleteUser),
    /// Changes what a user is in an organization.
    SetRole(SetRole),
    /// Makes a user one who runs the cluster, or no longer.
    SetOperator(SetOperator),
    /// Publishes a key that tokens will be signed with.
    AddSigningKey(Box<AddSigningKey>),
    /// Registers a program.
    CreateClient(Box<CreateClient>),
    /// Changes what is known of a program.
    UpdateClient(Box<UpdateClient>),
    /// Removes a program, with all that users let it do.
    DeleteClient(DeleteClient),
    /// Lets a program act for a user: gives it a code.
    Authorize(Box<Authorize>),
    /// Makes a code into tokens.
    RedeemCode(RedeemCode),
    /// Makes a refresh token into the next.
    RefreshGrant(RefreshGrant),
    /// Ends what a user let a program do.
    EndGrant(EndGrant),
    /// Changes what an organization is called and how it looks.
    UpdateOrganization(Box<UpdateOrganization>),
    /// Moves tickets to other places of their showtime, all or none.
    Reseat(Box<Reseat>),
    /// Tells what came of sending a letter.
    ReportLetter(ReportLetter),
    /// Has a letter sent that was not.
    RetryLetter(RetryLetter),
    /// Has the tickets of an order sent to its buyer anew.
    SendTickets(SendTickets),
    /// Sends whoever reads an address the way to what was bought with it.
    FindOrders(FindOrders),
    /// Counts a try to prove a user's second factor.
    TrySecondFactor(UserId),
    /// Sets a second factor up.
    SetSecondFactor(SetSecondFactor),
    /// Turns a second factor off.
    RemoveSecondFactor(RemoveSecondFactor),
    /// Makes a member owner in place of another.
    TransferOwnership(TransferOwnership),
    /// Tells that API keys were used.
    MarkKeysUsed(Vec<KeyId>),
    /// Tells what was done outside the rules, for the audit log.
    ReportAction(ReportAction),
    /// Forgets what was done before a time, in ms.
    ForgetDeeds(u64),
    /// Adds a passkey.
    AddPasskey(Box<AddPasskey>),
    /// Removes a passkey.
    RemovePasskey(RemovePasskey),
    /// Puts somebody on a waitlist.
    JoinWaitlist(Box<JoinWaitlist>),
    /// Takes note that the address of an entry is its owner's.
    ConfirmEntry(EntryId),
    /// Changes what somebody waits for.
    ChangeEntry(Box<ChangeEntry>),
    /// Takes somebody off a waitlist.
    LeaveWaitlist(LeaveWaitlist),
    /// Changes how a waitlist works.
    SetWaitlist(SetWaitlist),
    /// Offers somebody seats before it is their turn.
    OfferSeats(OfferSeats),
    /// Transfers a ticket to somebody else, by whoever it was transferred to. Logged from [`crate::rules_version::HOLDER_TRANSFERS`] on.
    TransferHeldTicket(Box<TransferHeldTicket>),
    /// Keeps a draft of an organization's own words for an e-mail.
    SaveTemplate(Box<SaveTemplate>),
    /// Has such a draft sent from now on.
    UseTemplate(UseTemplate),
    /// Goes back to the product's own words.
    ResetTemplate(TemplateId),
    /// Tells that such words could not be sent.
    ReportTemplate(ReportTemplate),
    /// Sends such words to whoever writes them.
    TryTemplate(TryTemplate),
    /// Has somebody told when tickets go on sale.
    AskAlert(Box<AskAlert>),
    /// Unsubscribes somebody, or subscribes them again.
    Subscribe(Subscribe),
    /// Changes when no e-mails go out that can wait.
    SetQuietHours(SetQuietHours),
    /// Gives somebody as long for an offer whose e-mail goes out later.
    DelayOffer(DelayOffer),
    /// Changes how somebody is reached besides by e-mail.
    ChangeContact(Box<ChangeContact>),
    /// Says how pages show a picture.
    SetImageLook(SetImageLook),
    /// Invites everybody on a waitlist to an extra date, bit by bit.
    InviteWaiting(InviteWaiting),
    /// Says what visitors should know of a venue.
    SetVenueNotes(Box<SetVenueNotes>),
    /// Writes to people with tickets for a showtime.
    SendMessage(Box<SendMessage>),
    /// Sends no more of a message.
    StopMessage(StopMessage),
    /// Changes what an organization says by itself.
    SetMessages(SetMessages),
    /// Shows what one sees from the sections of a venue.
    SetVenueViews(Box<SetVenueViews>),
    /// Erases what an organization knows of somebody, bit by bit.
    EraseBuyer(EraseBuyer),
    /// Says how long an organization keeps personal data of buyers.
    SetRetention(SetRetention),
    /// Takes orders in that were sold in another ticket system, all or none.
    ImportOrders(Box<ImportOrders>),
    /// Sends buyers of such orders their new tickets, bit by bit.
    SendImported(SendImported),
    /// Removes a showtime that nobody has anything to do with.
    DeleteShowtime(DeleteShowtime),
    /// Removes a seating plan that nothing is on.
    DeletePlan(DeletePlan),
    /// Fills an organization with an example, all or nothing.
    MakeExample(Box<MakeExample>),
    /// Removes the example with whatever was done with it, bit by bit.
    RemoveExample(RemoveExample),
    /// Replaces what the doors of a showtime need to know.
    SetBriefing(SetBriefing),
    /// Creates an event and says how many intervals it has.
    CreateEventWithIntervals(Box<CreateEvent>, u8),
    /// Changes an event and its number of intervals.
    UpdateEventWithIntervals(Box<UpdateEvent>, Option<u8>),
    /// Holds places for staff, with some rules set aside.
    PlaceStaffHold(Box<PlaceStaffHold>),
    /// Keeps a hold under a name, or changes its reservation.
    Reserve(Box<Reserve>),
    /// Hands the money of a refund over at the desk.
    PayOut(Box<PayOut>),
    /// Takes money for an order on invoice.
    PayInvoice(Box<PayInvoice>),
    /// Gives tickets new codes; the old ones no longer work.
    ReissueTickets(ReissueTickets),
    /// Opens the caller's till.
    OpenTill(Box<OpenTill>),
    /// Puts cash into a till, or takes it out.
    MoveCash(MoveCash),
    /// Closes a till for good.
    CloseTill(Box<CloseTill>),
    /// Sells a gift voucher.
    SellGift(Box<SellGift>),
    /// Changes what an organization puts on its invoices.
    SetInvoicing(Box<SetInvoicing>),
    /// Issues an invoice for an order, or corrects it.
    IssueInvoice(Box<IssueInvoice>),
    /// Changes who is sent an organization's report.
    SetReportSchedule(Box<SetReportSchedule>),
    /// Changes where an organization takes bank transfers, and on which terms.
    SetBankAccount(Box<SetBankAccount>),
    /// Takes in credits of a bank statement, and pays the orders that they name.
    ImportCredits(ImportCredits),
    /// Takes in a transfer that staff have seen in the account.
    RecordCredit(Box<RecordCredit>),
    /// Says what a credit is for, or that it was sent back.
    DecideCredit(Box<DecideCredit>),
    /// Changes which gift vouchers an organization sells online.
    SetGiftShop(Box<SetGiftShop>),
    /// Places an order for a gift voucher.
    OrderGift(Box<OrderGift>),
    /// Gives tickets back for a gift voucher instead of money.
    RefundToGift(Box<RefundToGift>),
    /// Changes an organization's own Stripe accounts.
    ChangeMerchant(Box<ChangeMerchant>),
    /// Records what the provider says about a dispute.
    ReportDispute(Box<ReportDispute>),
    /// Sets up or steers the queue of a showtime.
    SetQueue(Box<SetQueue>),
    /// Gives people numbers in a queue.
    JoinQueue(JoinQueue),
    /// Makes the draw of a queue when it is due, and admits as many as can be.
    MoveQueue(MoveQueue),
    /// Holds places for somebody whose turn it is.
    PlaceQueuedHold(Box<PlaceQueuedHold>),
    /// Sends somebody a link to join a queue with.
    AskQueueLink(Box<AskQueueLink>),
    /// Creates, changes, tests or deletes a webhook.
    ChangeWebhook(Box<ChangeWebhook>),
    /// Records what came of a request to a webhook.
    ReportDelivery(ReportDelivery),
    /// Lists the websites that may embed an organization's widget.
    SetSites(SetSites),
    /// Saves or removes an organization's credentials for Apple Wallet or Google Wallet.
    ChangeWallet(Box<ChangeWallet>),
    /// Adds or removes a pass, or records what came of updating it.
    ChangePass(Box<ChangePass>),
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
