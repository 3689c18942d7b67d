//! Records: the pieces that the state is stored in (snapshots, the copy in sled, backups). One row for each kind says what names one
//! of them, who owns them all in the [`State`], and what one is.
//! Append-only: the order of the rows is part of what is stored. Deliberately not here: the bytes (see `raft/codec`).

#![expect(unused_parens, reason = "a key of one part stands in them like one of several")]

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::ids::{
    BlockId, ClientId, CreditId, EntryId, EventId, GiftId, GrantId, HoldId, ImageId, KeyId, LinkId, MailId, NoticeId,
    OrderId, OrganizationId, PlanId, RoundId, SessionId, ShowtimeId, SigningKeyId, TaskId, TillId, UserId, VenueId,
    VoucherId, WebhookId,
};
use crate::legacy::records as legacy;
use crate::state::{Meta, State};
use crate::store::digest::Digest;
use crate::store::loader::Loading;
use crate::store::table::{Owner, Stored};
use crate::{
    accounts, alerts, audit, bank, blocks, books, catalogue, contacts, example, holds, idempotency, images, inventory,
    issuer, keys, letters, merchants, moving, notices, orders, organizations, plan, prices, privacy, queues,
    reservations, rounds, sites, tasks, vouchers, waitlist, wallets, webhooks,
};

macro_rules! records {
    ($(
        $(#[$doc:meta])*
        $name:ident($($part:ident: $key:ty),+) => $owner:ident: $value:ty,
    )*) => {
        /// The name of a record. Append-only.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum RecordKey {
            /// Time, versions, counters: one record.
            Meta,
            $($(#[$doc])* $name($($key),+),)*
        }

        /// A record. Append-only; in the order of [`RecordKey`].
        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        pub enum Record {
            /// See [`RecordKey::Meta`].
            Meta(Meta),
            $(#[doc = concat!("See [`RecordKey::", stringify!($name), "`].")] $name(Arc<$value>),)*
        }

        $(impl Stored for $value {
            type Key = ($($key),+);

            fn record_key(($($part),+): Self::Key) -> RecordKey {
                RecordKey::$name($($part),+)
            }

            fn record(value: Arc<Self>) -> Record {
                Record::$name(value)
            }

            fn scan(state: &State) -> impl Iterator<Item = (Self::Key, &Arc<Self>)> {
                Owner::<Self>::scan(&state.$owner)
            }
        })*

        impl Record {
            /// Takes the record into a digest.
            pub(crate) fn add_to(&self, digest: &mut Digest, key: RecordKey) {
                match self {
                    Self::Meta(meta) => digest.add((key, meta)),
                    $(Self::$name(value) => digest.add((key, &**value)),)*
                }
            }
        }

        impl State {
            /// The record under a key, as the rules see it.
            pub(crate) fn record_in_memory(&self, key: &RecordKey) -> Option<Record> {
                Some(match *key {
                    RecordKey::Meta => Record::Meta(self.meta),
                    $(RecordKey::$name($($part),+) => {
                        Record::$name(Owner::<$value>::find(&self.$owner, ($($part),+))?.clone())
                    })*
                })
            }

            fn records_in_memory(&self, each: &mut dyn FnMut(RecordKey, Record)) {
                each(RecordKey::Meta, Record::Meta(self.meta));
                $(for (key, value) in <$value>::scan(self) {
                    each(<$value>::record_key(key), Record::$name(value.clone()));
                })*
            }

            /// Takes a stored record in. Refuses one that is not of its key's kind.
            pub(crate) fn load(&mut self, loading: &mut Loading, key: RecordKey, record: Record) -> Result<(), String> {
                match (key, record) {
                    (RecordKey::Meta, Record::Meta(meta)) => self.meta = meta,
                    $((RecordKey::$name($($part),+), Record::$name(value)) => {
                        Owner::<$value>::load(&mut self.$owner, loading, ($($part),+), value);
                    })*
                    (key, _) => return Err(format!("the record under {key:?} is of another kind")),
                }
                Ok(())
            }

            /// The kinds whose records are found or counted by something else than they say.
            pub(crate) fn misfiled(&self) -> Vec<&'static str> {
                let kinds = [$((stringify!($name), Owner::<$value>::agrees(&self.$owner)),)*];
                kinds.into_iter().filter(|(_, agrees)| !agrees).map(|(name, _)| name).collect()
            }
        }
    };
}

/// Records in the form in which they are stored under the rules in force.
impl State {
    /// The record under a key; `None` if there is none (any more).
    pub fn record(&self, key: &RecordKey) -> Option<Record> {
        if self.legacy_offset().is_some() { legacy::find(self, *key) } else { self.record_in_memory(key) }
    }

    /// Hands out every record, kind by kind, in the order of their keys. A side record follows its owner.
    pub fn records(&self, each: &mut dyn FnMut(RecordKey, Record)) {
        if self.legacy_offset().is_none() {
            return self.records_in_memory(each);
        }
        self.records_in_memory(&mut |key, mut record| {
            let sides = legacy::split(&mut record);
            each(key, record);
            for (key, side) in sides {
                each(key, side);
            }
        });
    }
}

records! {
    /// An organization.
    Organization(id: OrganizationId) => organizations: organizations::Organization,
    /// An API key.
    ApiKey(id: KeyId) => api_keys: keys::ApiKey,
    /// A venue.
    Venue(id: VenueId) => catalogue: catalogue::Venue,
    /// A plan.
    Plan(id: PlanId) => catalogue: plan::Plan,
    /// An event.
    Event(id: EventId) => catalogue: catalogue::Event,
    /// A showtime, without its places.
    Showtime(id: ShowtimeId) => catalogue: catalogue::Showtime,
    /// A stretch of a showtime's seats: `CELLS_PER_RECORD` from the so many-th on.
    Cells(showtime: ShowtimeId, chunk: u32) => inventories: Vec<u64>,
    /// The counts of a showtime's areas.
    Areas(showtime: ShowtimeId) => inventories: Vec<inventory::AreaCounts>,
    /// A block.
    Block(id: BlockId) => blocks: blocks::Block,
    /// A hold.
    Hold(id: HoldId) => holds: holds::Hold,
    /// An order with its tickets.
    Order(id: OrderId) => orders: orders::Order,
    /// A recorded answer.
    Answer(key: u128) => answers: idempotency::Answer,
    /// A picture, without its bytes.
    Image(id: ImageId) => images: images::Image,
    /// Prices that were in force once.
    Prices(id: prices::PricesId) => catalogue: prices::Prices,
    /// A voucher.
    Voucher(id: VoucherId) => vouchers: vouchers::Voucher,
    /// A task.
    Task(id: TaskId) => tasks: tasks::Task,
    /// A user.
    User(id: UserId) => accounts: accounts::User,
    /// A session.
    Session(id: SessionId) => accounts: accounts::Session,
    /// A link.
    Link(id: LinkId) => accounts: accounts::Link,
    /// A letter.
    Mail(id: MailId) => letters: letters::Mail,
    /// A signing key.
    SigningKey(id: SigningKeyId) => issuer: issuer::SigningKey,
    /// A client.
    Client(id: ClientId) => issuer: issuer::Client,
    /// A grant.
    Grant(id: GrantId) => issuer: issuer::Grant,
    /// Something that somebody did.
    Deed(id: audit::DeedId) => audit: audit::Deed,
    /// A showtime's waitlist, without its entries.
    Waitlist(id: waitlist::WaitlistId) => waitlists: waitlist::Waitlist,
    /// An entry on a waitlist.
    Entry(id: EntryId) => waitlists: waitlist::Entry,
    /// An organization's own words for an e-mail.
    Template(id: letters::templates::TemplateId) => letters: letters::templates::Template,
    /// Somebody is told when a sale opens.
    Alert(id: alerts::AlertId) => alerts: alerts::Alert,
    /// Somebody has unsubscribed.
    Unsubscribed(id: letters::consent::SubscriptionId) => letters: letters::consent::Unsubscribed,
    /// The quiet hours of an organization.
    QuietHours(id: letters::quiet::QuietHoursId) => letters: letters::quiet::QuietHours,
    /// How somebody is reached besides by e-mail.
    Contact(id: contacts::ContactId) => contacts: contacts::Contact,
    /// The old form of `Image::look`.
    ImageLook(id: ImageId) => side_tables: legacy::ImageLook,
    /// An extra date for those who wait for another.
    ExtraDate(id: waitlist::extra::ExtraDateId) => extra_dates: waitlist::extra::ExtraDate,
    /// Somebody's turn at an extra date.
    Invited(id: waitlist::extra::InvitedId) => extra_dates: waitlist::extra::Invited,
    /// The old form of `Venue::notes`.
    VenueNotes(id: VenueId) => side_tables: legacy::VenueNotes,
    /// What an organization says by itself, and how far that is.
    Schedule(id: rounds::ScheduleId) => rounds: rounds::Schedule,
    /// A message to people with tickets for a showtime, without its e-mails.
    Round(id: RoundId) => rounds: rounds::Round,
    /// The old form of `Venue::views`.
    VenueViews(id: VenueId) => side_tables: legacy::VenueViews,
    /// How long an organization keeps personal data of buyers.
    Retention(id: privacy::RetentionId) => privacy: privacy::Retention,
    /// What an order has that was sold in another ticket system.
    Imported(id: OrderId) => imports: moving::Imported,
    /// What an organization was filled with to try it out.
    Example(id: example::ExampleId) => examples: example::Example,
    /// The old form of `Showtime::briefing`.
    Briefing(id: ShowtimeId) => side_tables: legacy::Briefing,
    /// The old form of `Event::intervals`.
    Intervals(id: EventId) => side_tables: legacy::Intervals,
    /// Whom a hold is kept for.
    Reservation(id: HoldId) => reservations: reservations::Reservation,
    /// Something that happened to money.
    Posting(id: books::ledger::PostingId) => books: books::ledger::Posting,
    /// How far orders from before the ledger are posted: one record at most.
    Opening(only: ()) => books: books::Opening,
    /// A session at a till.
    Till(id: TillId) => books: books::tills::Till,
    /// A gift voucher.
    Gift(id: GiftId) => books: books::gifts::Gift,
    /// An invoice or a credit note.
    Invoice(id: books::invoices::InvoiceId) => books: books::invoices::Invoice,
    /// What an organization puts on its invoices.
    Invoicing(id: OrganizationId) => books: books::invoices::Invoicing,
    /// Who is sent an organization's report.
    ReportSchedule(id: OrganizationId) => books: books::schedule::ReportSchedule,
    /// Where an organization takes bank transfers.
    BankAccount(id: OrganizationId) => bank: bank::BankAccount,
    /// Money that arrived in a bank account.
    Credit(id: CreditId) => bank: bank::credits::Credit,
    /// When the buyer of an order is reminded to pay.
    PaymentReminder(at_ms: u64, order: OrderId) => bank: bank::Reminder,
    /// Which gift vouchers an organization sells online.
    GiftShop(id: OrganizationId) => books: books::shop::GiftShop,
    /// An organization's own Stripe accounts.
    Merchant(id: OrganizationId) => merchants: merchants::Merchant,
    /// The old form of `Order::payee`.
    Payee(id: OrderId) => side_tables: legacy::Payee,
    /// The disputes of an order.
    Disputes(organization: OrganizationId, order: OrderId) => merchants: merchants::disputes::Disputes,
    /// The queue of a showtime, without its people.
    Queue(id: ShowtimeId) => queues: queues::Queue,
    /// People who joined a queue together.
    Arrivals(serial: u64, before: u32) => queues: queues::Arrivals,
    /// People who were admitted together.
    Wave(serial: u64, line: queues::Line, first: u32) => queues: queues::Wave,
    /// What a hold counts against while a queue is on.
    Claim(id: HoldId) => queues: queues::Claim,
    /// A queue whose people are being forgotten.
    Retired(serial: u64) => queues: queues::Retired,
    /// A change in the change feed.
    Notice(id: NoticeId) => notices: notices::Notice,
    /// From where on an organization's feed is complete.
    Horizon(id: OrganizationId) => notices: notices::Horizon,
    /// The old form of `Order::updated_at_ms`.
    Updated(id: OrderId) => side_tables: legacy::Updated,
    /// A webhook.
    Webhook(id: WebhookId) => webhooks: webhooks::Webhook,
    /// A notice on its way to a webhook.
    Delivery(id: webhooks::deliveries::DeliveryId) => webhooks: webhooks::deliveries::Delivery,
    /// The websites that may embed an organization's widget.
    Sites(id: OrganizationId) => sites: sites::Sites,
    /// An organization's credentials for Apple Wallet or Google Wallet.
    Wallet(id: wallets::WalletId) => wallets: wallets::Wallet,
    /// A pass that is kept up to date.
    Pass(id: wallets::PassId) => wallets: wallets::Pass,
}
