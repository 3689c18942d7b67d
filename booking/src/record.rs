//! Records: the pieces that the state is stored in (snapshots, the copy in sled, backups). One row for each kind says what names one
//! of them, who owns them all in the [`State`], and what one is.
//! Append-only: the order of the rows is part of what is stored. Deliberately not here: the bytes (see `raft/codec`).

#![expect(unused_parens, reason = "a key of one part stands in them like one of several")]

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::digest::Digest;
use crate::ids::{
    BlockId, ClientId, CreditId, EntryId, EventId, GiftId, GrantId, HoldId, ImageId, KeyId, LinkId, MailId, NoticeId,
    OrderId, OrganizationId, PlanId, RoundId, SessionId, ShowtimeId, SigningKeyId, TaskId, TillId, UserId, VenueId,
    VoucherId, WebhookId,
};
use crate::state::{Meta, State};
use crate::stored::Loading;
use crate::table::{Owner, Stored};
use crate::{
    accounts, alerts, audit, bank, blocks, books, catalogue, contacts, example, holds, idempotency, images, inventory,
    issuer, keys, letters, merchants, moving, notices, orders, organizations, plan, prices, privacy, queues,
    reservations, rounds, sites, tasks, vouchers, waitlist, wallets, webhooks,
};

macro_rules! records {
    ($(
        $(#[$doc:meta])*
        $name:ident($($part:ident: $key:ty),+) => $($owner:ident).+: $value:ty,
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
            /// The record under a key as it is now; none if there is none (any more).
            pub fn record(&self, key: &RecordKey) -> Option<Record> {
                Some(match *key {
                    RecordKey::Meta => Record::Meta(self.meta),
                    $(RecordKey::$name($($part),+) => {
                        Record::$name(Owner::<$value>::find(&self.$($owner).+, ($($part),+))?.clone())
                    })*
                })
            }

            /// Hands out every record, kind by kind, in the order of their keys.
            pub fn records(&self, each: &mut dyn FnMut(RecordKey, Record)) {
                each(RecordKey::Meta, Record::Meta(self.meta));
                $(Owner::<$value>::each(&self.$($owner).+, &mut |key, value| {
                    each(<$value as Stored>::record_key(key), Record::$name(value.clone()));
                });)*
            }

            /// Takes a stored record in. Refuses one that is not of its key's kind.
            pub(crate) fn load(&mut self, loading: &mut Loading, key: RecordKey, record: Record) -> Result<(), String> {
                match (key, record) {
                    (RecordKey::Meta, Record::Meta(meta)) => self.meta = meta,
                    $((RecordKey::$name($($part),+), Record::$name(value)) => {
                        Owner::<$value>::load(&mut self.$($owner).+, loading, ($($part),+), value);
                    })*
                    (key, _) => return Err(format!("the record under {key:?} is of another kind")),
                }
                Ok(())
            }

            /// The kinds whose records are found or counted by something else than they say.
            pub(crate) fn misfiled(&self) -> Vec<&'static str> {
                let kinds = [$((stringify!($name), Owner::<$value>::agrees(&self.$($owner).+)),)*];
                kinds.into_iter().filter(|(_, agrees)| !agrees).map(|(name, _)| name).collect()
            }
        }
    };
}

records! {
    /// An organization.
    Organization(id: OrganizationId) => tenants.organizations: organizations::Organization,
    /// An API key.
    ApiKey(id: KeyId) => tenants.api_keys: keys::ApiKey,
    /// A venue.
    Venue(id: VenueId) => catalogue.venues: catalogue::Venue,
    /// A plan.
    Plan(id: PlanId) => catalogue.plans: plan::Plan,
    /// An event.
    Event(id: EventId) => catalogue.events: catalogue::Event,
    /// A showtime, without its places.
    Showtime(id: ShowtimeId) => catalogue.showtimes: catalogue::Showtime,
    /// A stretch of a showtime's seats: `CELLS_PER_RECORD` from the so many-th on.
    Cells(showtime: ShowtimeId, chunk: u32) => seating.inventories: Vec<u64>,
    /// The counts of a showtime's areas.
    Areas(showtime: ShowtimeId) => seating.inventories: Vec<inventory::AreaCounts>,
    /// A block.
    Block(id: BlockId) => seating.blocks: blocks::Block,
    /// A hold.
    Hold(id: HoldId) => seating.holds: holds::Hold,
    /// An order with its tickets.
    Order(id: OrderId) => sales.orders: orders::Order,
    /// A recorded answer.
    Answer(key: u128) => answers: idempotency::Answer,
    /// A picture, without its bytes.
    Image(id: ImageId) => catalogue.images: images::Image,
    /// Prices that were in force once.
    Prices(id: prices::PricesId) => catalogue.old_prices: prices::Prices,
    /// A voucher.
    Voucher(id: VoucherId) => sales.vouchers: vouchers::Voucher,
    /// A task.
    Task(id: TaskId) => tasks: tasks::Task,
    /// A user.
    User(id: UserId) => accounts.users: accounts::User,
    /// A session.
    Session(id: SessionId) => accounts.sessions: accounts::Session,
    /// A link.
    Link(id: LinkId) => accounts.links: accounts::Link,
    /// A letter.
    Mail(id: MailId) => messages.mails: letters::Mail,
    /// A signing key.
    SigningKey(id: SigningKeyId) => issuer.signing_keys: issuer::SigningKey,
    /// A client.
    Client(id: ClientId) => issuer.clients: issuer::Client,
    /// A grant.
    Grant(id: GrantId) => issuer.grants: issuer::Grant,
    /// Something that somebody did.
    Deed(id: audit::DeedId) => deeds: audit::Deed,
    /// A showtime's waitlist, without its entries.
    Waitlist(id: waitlist::WaitlistId) => waitlists.lists: waitlist::Waitlist,
    /// An entry on a waitlist.
    Entry(id: EntryId) => waitlists.entries: waitlist::Entry,
    /// An organization's own words for an e-mail.
    Template(id: letters::templates::TemplateId) => messages.templates: letters::templates::Template,
    /// Somebody is told when a sale opens.
    Alert(id: alerts::AlertId) => messages.alerts: alerts::Alert,
    /// Somebody has unsubscribed.
    Unsubscribed(id: letters::consent::SubscriptionId) => messages.unsubscribed: letters::consent::Unsubscribed,
    /// The quiet hours of an organization.
    QuietHours(id: letters::quiet::QuietHoursId) => messages.quiet_hours: letters::quiet::QuietHours,
    /// How somebody is reached besides by e-mail.
    Contact(id: contacts::ContactId) => messages.contacts: contacts::Contact,
    /// How pages show a picture.
    ImageLook(id: images::LookId) => catalogue.image_looks: images::ImageLook,
    /// An extra date for those who wait for another.
    ExtraDate(id: waitlist::extra::ExtraDateId) => extra_dates.dates: waitlist::extra::ExtraDate,
    /// Somebody's turn at an extra date.
    Invited(id: waitlist::extra::InvitedId) => extra_dates.invited: waitlist::extra::Invited,
    /// What visitors should know of a venue.
    VenueNotes(id: catalogue::notes::VenueNotesId) => catalogue.venue_notes: catalogue::notes::VenueNotes,
    /// What an organization says by itself, and how far that is.
    Schedule(id: rounds::ScheduleId) => messages.rounds.schedules: rounds::Schedule,
    /// A message to people with tickets for a showtime, without its e-mails.
    Round(id: RoundId) => messages.rounds.all: rounds::Round,
    /// The views from a venue's sections.
    VenueViews(id: catalogue::views::VenueViewsId) => catalogue.venue_views: catalogue::views::VenueViews,
    /// How long an organization keeps personal data of buyers.
    Retention(id: privacy::RetentionId) => tenants.retentions: privacy::Retention,
    /// What an order has that was sold in another ticket system.
    Imported(id: OrderId) => sales.imports: moving::Imported,
    /// What an organization was filled with to try it out.
    Example(id: example::ExampleId) => tenants.examples: example::Example,
    /// What the doors of a showtime need to know.
    Briefing(id: ShowtimeId) => catalogue.briefings: catalogue::briefings::Briefing,
    /// How many intervals an event has.
    Intervals(id: EventId) => catalogue.intervals: catalogue::intervals::Intervals,
    /// Whom a hold is kept for.
    Reservation(id: HoldId) => seating.reservations: reservations::Reservation,
    /// Something that happened to money.
    Posting(id: books::ledger::PostingId) => books.ledger: books::ledger::Posting,
    /// How far orders from before the ledger are posted: one record at most.
    Opening(only: ()) => books.opening: books::Opening,
    /// A session at a till.
    Till(id: TillId) => books.tills: books::tills::Till,
    /// A gift voucher.
    Gift(id: GiftId) => books.gifts: books::gifts::Gift,
    /// An invoice or a credit note.
    Invoice(id: books::invoices::InvoiceId) => books.invoices: books::invoices::Invoice,
    /// What an organization puts on its invoices.
    Invoicing(id: OrganizationId) => books.invoicing: books::invoices::Invoicing,
    /// Who is sent an organization's report.
    ReportSchedule(id: OrganizationId) => books.schedules: books::schedule::ReportSchedule,
    /// Where an organization takes bank transfers.
    BankAccount(id: OrganizationId) => bank.accounts: bank::BankAccount,
    /// Money that arrived in a bank account.
    Credit(id: CreditId) => bank.credits: bank::credits::Credit,
    /// When the buyer of an order is reminded to pay.
    PaymentReminder(at_ms: u64, order: OrderId) => bank.reminders: bank::Reminder,
    /// Which gift vouchers an organization sells online.
    GiftShop(id: OrganizationId) => books.shops: books::shop::GiftShop,
    /// An organization's own Stripe accounts.
    Merchant(id: OrganizationId) => merchants.all: merchants::Merchant,
    /// The account that an order is paid to.
    Payee(id: OrderId) => merchants.payees: merchants::Payee,
    /// The disputes of an order.
    Disputes(organization: OrganizationId, order: OrderId) => merchants.disputes: merchants::disputes::Disputes,
    /// The queue of a showtime, without its people.
    Queue(id: ShowtimeId) => queues.all: queues::Queue,
    /// People who joined a queue together.
    Arrivals(serial: u64, before: u32) => queues.arrivals: queues::Arrivals,
    /// People who were admitted together.
    Wave(serial: u64, line: queues::Line, first: u32) => queues.waves: queues::Wave,
    /// What a hold counts against while a queue is on.
    Claim(id: HoldId) => queues.claims: queues::Claim,
    /// A queue whose people are being forgotten.
    Retired(serial: u64) => queues.retired: queues::Retired,
    /// A change in the change feed.
    Notice(id: NoticeId) => notices.all: notices::Notice,
    /// From where on an organization's feed is complete.
    Horizon(id: OrganizationId) => notices.horizons: notices::Horizon,
    /// When an order last changed.
    Updated(id: OrderId) => notices.updated: notices::updated::Updated,
    /// A webhook.
    Webhook(id: WebhookId) => webhooks.all: webhooks::Webhook,
    /// A notice on its way to a webhook.
    Delivery(id: webhooks::deliveries::DeliveryId) => webhooks.deliveries: webhooks::deliveries::Delivery,
    /// The websites that may embed an organization's widget.
    Sites(id: OrganizationId) => tenants.sites: sites::Sites,
    /// An organization's credentials for Apple Wallet or Google Wallet.
    Wallet(id: wallets::WalletId) => wallets.all: wallets::Wallet,
    /// A pass that is kept up to date.
    Pass(id: wallets::PassId) => wallets.passes: wallets::Pass,
}
