//! Records: the units in which the state is stored in snapshots, sled and backups. Each row of the table below gives
//! one kind's key, the field of [`State`] that owns it, and its value type. The `raft` crate encodes them.
//!
//! Append-only: the order of the rows is part of the stored format.

#![expect(unused_parens, reason = "the macro puts keys of one part in parentheses too")]

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::{self, blocks, example, images, plans, prices};
use crate::command::idempotency;
use crate::finance::gift_vouchers::{self, shop};
use crate::finance::{bank_transfers, books, lost_sales, merchants, tasks};
use crate::identity::{accounts, api_keys, audit, openid, organizations, privacy};
use crate::ids::{
    BlockId, ChangeEventId, ClientId, CreditId, CustomerId, EntryId, EventId, ExtraId, FundId, GiftId, GrantId, HoldId,
    ImageId, KeyId, LinkId, MailingId, MembershipId, MessageId, OrderId, OrganizationId, PackageId, PlanId, RightId,
    SchemeId, SeasonTicketId, SessionId, ShowtimeId, SigningKeyId, TaskId, TillId, UserId, VenueId, VoucherId,
    WebhookId,
};
use crate::integrations::{change_feed, webhooks};
use crate::messages::{self, contacts, mailings, sale_alerts};
use crate::operations::{archive, backups, certificates};
use crate::selling::{
    holds, imports, inventory, orders, packages, promo_codes, queues, reservations, waitlist, wallets, widget,
};
use crate::state::{Meta, State};
use crate::store::digest::Digest;
use crate::store::legacy::records as legacy;
use crate::store::loader::{LoadError, Loading};
use crate::store::table::{Owner, Stored};
use crate::{customers, time};

macro_rules! records {
    ($(
        $(#[$doc:meta])*
        $name:ident($($part:ident: $key:ty),+) => $owner:ident: $value:ty,
    )*) => {
        /// The key of a record. Append-only.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum RecordKey {
            /// The single record with the time, versions and counters.
            Meta,
            $($(#[$doc])* $name($($key),+),)*
        }

        /// The value of a record. Append-only; the variants are in the same order as those of [`RecordKey`].
        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        pub enum Record {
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

        impl RecordKey {
            /// The names of all kinds of record.
            pub const KINDS: &'static [&'static str] = &["Meta", $(stringify!($name)),*];
        }

        impl Record {
            pub(crate) fn add_to(&self, digest: &mut Digest, key: RecordKey) {
                match self {
                    Self::Meta(meta) => digest.add((key, meta)),
                    $(Self::$name(value) => digest.add((key, &**value)),)*
                }
            }
        }

        impl State {
            /// The record under a key, in its in-memory form.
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

            /// Loads a stored record. Fails if its kind does not match its key.
            pub(crate) fn load(
                &mut self,
                loading: &mut Loading,
                key: RecordKey,
                record: Record,
            ) -> Result<(), LoadError> {
                match (key, record) {
                    (RecordKey::Meta, Record::Meta(meta)) => self.meta = meta,
                    $((RecordKey::$name($($part),+), Record::$name(value)) => {
                        Owner::<$value>::load(&mut self.$owner, loading, ($($part),+), value);
                    })*
                    (key, _) => return Err(LoadError::WrongKind(key)),
                }
                Ok(())
            }

            /// The kinds of records whose index does not match the records.
            pub(crate) fn misfiled(&self) -> Vec<&'static str> {
                let kinds = [$((stringify!($name), Owner::<$value>::agrees(&self.$owner)),)*];
                kinds.into_iter().filter(|(_, agrees)| !agrees).map(|(name, _)| name).collect()
            }
        }
    };
}

/// These methods return records in the form in which they are stored under the rules version in force.
impl State {
    /// The record under a key; `None` if it does not exist.
    pub fn record(&self, key: &RecordKey) -> Option<Record> {
        if self.legacy_offset().is_some() { legacy::find(self, *key) } else { self.record_in_memory(key) }
    }

    /// Calls `each` with every record, kind by kind, in key order. A legacy side record follows the record that it
    /// belongs to.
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
    Organization(id: OrganizationId) => organizations: organizations::Organization,
    ApiKey(id: KeyId) => api_keys: api_keys::ApiKey,
    Venue(id: VenueId) => catalogue: catalogue::Venue,
    Plan(id: PlanId) => catalogue: plans::Plan,
    Event(id: EventId) => catalogue: catalogue::Event,
    /// A showtime, without its places.
    Showtime(id: ShowtimeId) => catalogue: catalogue::Showtime,
    /// One chunk of a showtime's seats, with up to `CELLS_PER_RECORD` cells.
    Cells(showtime: ShowtimeId, chunk: u32) => inventories: Vec<u64>,
    /// The counts of a showtime's areas.
    Areas(showtime: ShowtimeId) => inventories: Vec<inventory::AreaCounts>,
    Block(id: BlockId) => blocks: blocks::Block,
    Hold(id: HoldId) => holds: holds::Hold,
    /// An order with its tickets.
    Order(id: OrderId) => orders: orders::Order,
    IdempotencyRecord(key: u128) => idempotency_records: idempotency::IdempotencyRecord,
    /// A picture, without its bytes.
    Image(id: ImageId) => images: images::Image,
    /// An earlier version of a showtime's prices. The current version is part of the showtime.
    Prices(id: prices::PricesId) => catalogue: prices::Prices,
    Voucher(id: VoucherId) => vouchers: promo_codes::Voucher,
    Task(id: TaskId) => tasks: tasks::Task,
    User(id: UserId) => accounts: accounts::User,
    Session(id: SessionId) => accounts: accounts::Session,
    Link(id: LinkId) => accounts: accounts::Link,
    /// An outgoing e-mail, text message or push notification.
    Message(id: MessageId) => messages: messages::Message,
    SigningKey(id: SigningKeyId) => issuer: openid::SigningKey,
    Client(id: ClientId) => issuer: openid::Client,
    Grant(id: GrantId) => issuer: openid::Grant,
    AuditEntry(id: audit::AuditEntryId) => audit: audit::AuditEntry,
    /// A showtime's waitlist, without its entries.
    Waitlist(id: waitlist::WaitlistId) => waitlists: waitlist::Waitlist,
    /// An entry on a waitlist.
    Entry(id: EntryId) => waitlists: waitlist::Entry,
    /// An organization's own text for an e-mail.
    Template(id: messages::templates::TemplateId) => messages: messages::templates::Template,
    /// A subscription to an e-mail when a sale opens.
    Alert(id: sale_alerts::AlertId) => alerts: sale_alerts::Alert,
    /// An e-mail address that has unsubscribed from an organization's messages.
    Unsubscribed(id: messages::consent::SubscriptionId) => messages: messages::consent::Unsubscribed,
    QuietHours(id: messages::quiet::QuietHoursId) => messages: messages::quiet::QuietHours,
    /// The phone numbers and push subscriptions of an order or a waitlist entry.
    Contact(id: contacts::ContactId) => contacts: contacts::Contact,
    /// The legacy form of an image's colours.
    ImageLook(id: ImageId) => side_tables: legacy::ImageLook,
    /// An extra date to which another showtime's waitlist is invited.
    ExtraDate(id: waitlist::extra_dates::ExtraDateId) => extra_dates: waitlist::extra_dates::ExtraDate,
    /// One waitlist entry's invitation to an extra date.
    Invited(id: waitlist::extra_dates::InvitedId) => extra_dates: waitlist::extra_dates::Invited,
    /// The legacy form of `Venue::notes`.
    VenueNotes(id: VenueId) => side_tables: legacy::VenueNotes,
    /// An organization's settings for automatic mailings, and their progress.
    Schedule(id: mailings::ScheduleId) => mailings: mailings::Schedule,
    /// A mailing to the ticket holders of a showtime, without its messages.
    Mailing(id: MailingId) => mailings: mailings::Mailing,
    /// The legacy form of `Venue::views`.
    VenueViews(id: VenueId) => side_tables: legacy::VenueViews,
    /// How long an organization keeps personal data of buyers.
    Retention(id: privacy::RetentionId) => privacy: privacy::Retention,
    /// The old ticket codes of an order that was imported from another ticket system.
    Imported(id: OrderId) => imports: imports::Imported,
    /// An organization's sample data.
    Example(id: example::ExampleId) => examples: example::Example,
    /// The legacy form of `Showtime::briefing`.
    Briefing(id: ShowtimeId) => side_tables: legacy::Briefing,
    /// The legacy form of `Event::intervals`.
    Intervals(id: EventId) => side_tables: legacy::Intervals,
    /// The buyer and the deadline of a reserved hold.
    Reservation(id: HoldId) => reservations: reservations::Reservation,
    /// An entry in the ledger.
    Posting(id: books::ledger::PostingId) => books: books::ledger::Posting,
    /// The progress of posting orders from before the ledger existed. There is at most one such record.
    Opening(only: ()) => books: books::LedgerBackfill,
    /// A session at a till.
    Till(id: TillId) => books: books::tills::Till,
    Gift(id: GiftId) => gift_vouchers: gift_vouchers::Gift,
    /// An invoice or a credit note.
    Invoice(id: books::invoices::InvoiceId) => books: books::invoices::Invoice,
    /// An organization's invoice settings.
    Invoicing(id: OrganizationId) => books: books::invoices::InvoiceSettings,
    /// The schedule and recipients of an organization's report.
    ReportSchedule(id: OrganizationId) => books: books::schedule::ReportSchedule,
    /// The bank account in which an organization receives transfers.
    BankAccount(id: OrganizationId) => bank: bank_transfers::BankAccount,
    /// Money that arrived in a bank account.
    Credit(id: CreditId) => bank: bank_transfers::credits::Credit,
    /// When the buyer of an order is reminded to pay.
    PaymentReminder(at_ms: u64, order: OrderId) => bank: bank_transfers::Reminder,
    /// Which gift vouchers an organization sells online.
    GiftShop(id: OrganizationId) => gift_vouchers: shop::GiftShop,
    /// An organization's own Stripe accounts.
    Merchant(id: OrganizationId) => merchants: merchants::Merchant,
    /// The legacy form of `Order::payee`.
    Payee(id: OrderId) => side_tables: legacy::Payee,
    Disputes(organization: OrganizationId, order: OrderId) => merchants: merchants::disputes::Disputes,
    /// The queue of a showtime, without its people.
    Queue(id: ShowtimeId) => queues: queues::Queue,
    /// People who joined a queue together.
    Arrivals(serial: u64, before: u32) => queues: queues::Arrivals,
    /// People who were admitted together.
    AdmissionBatch(serial: u64, line: queues::Line, first: u32) => queues: queues::AdmissionBatch,
    /// The queue allowance that a hold counts against.
    Claim(id: HoldId) => queues: queues::Claim,
    /// A queue whose records are being purged.
    Retired(serial: u64) => queues: queues::Retired,
    ChangeEvent(id: ChangeEventId) => change_feed: change_feed::ChangeEvent,
    /// The low-water mark of an organization's change feed: all later events are still stored.
    Horizon(id: OrganizationId) => change_feed: change_feed::Horizon,
    /// The legacy form of `Order::updated_at_ms`.
    Updated(id: OrderId) => side_tables: legacy::Updated,
    Webhook(id: WebhookId) => webhooks: webhooks::Webhook,
    /// The delivery of a change event to a webhook.
    Delivery(id: webhooks::deliveries::DeliveryId) => webhooks: webhooks::deliveries::Delivery,
    /// The websites that may embed an organization's widget.
    Sites(id: OrganizationId) => sites: widget::Sites,
    /// An organization's credentials for Apple Wallet or Google Wallet.
    Wallet(id: wallets::WalletId) => wallets: wallets::Wallet,
    /// A wallet pass that is kept up to date.
    Pass(id: wallets::PassId) => wallets: wallets::Pass,
    ProviderPayout(id: books::ledger::PostingId) => merchants: merchants::balance::ProviderPayout,
    BalanceCursor(id: merchants::AccountId) => merchants: merchants::balance::BalanceCursor,
    /// An organization's accounting settings.
    Accounting(id: OrganizationId) => books: books::accounting::AccountingSettings,
    ClosedMonth(organization: OrganizationId, month: books::months::Month) => books: books::months::ClosedMonth,
    /// What the columns of a bank's CSV files mean.
    ColumnMapping(organization: OrganizationId, fingerprint: u64) => bank: bank_transfers::statements::ColumnMapping,
    /// Whether sending is paused on a channel, and how often it has been.
    Pauses(channel: contacts::Channel) => messages: messages::pauses::Pauses,
    /// How cluster time has been set. There is at most one such record.
    TimeChanges(only: ()) => time: time::TimeChanges,
    /// The continuous backup. There is at most one such record.
    Backup(only: ()) => backups: backups::Backup,
    /// The latest restore. There is at most one such record.
    Restore(only: ()) => backups: backups::restore::Restore,
    /// The TLS certificates from ACME. There is at most one such record.
    Certificates(only: ()) => certificates: certificates::DomainCertificates,
    /// The saved mail server. There is at most one such record.
    MailSettings(only: ()) => messages: messages::mail_server::MailSettings,
    StatementEnd(id: OrganizationId) => bank: bank_transfers::periods::StatementEnd,
    BalanceChange(account: merchants::AccountId, at_ms: u64) => merchants: merchants::balance::BalanceChange,
    /// Whether the cluster has replaced others, or has been replaced. There is at most one such record.
    Succession(only: ()) => backups: backups::succession::Succession,
    LostSale(id: OrderId) => lost_sales: lost_sales::LostSale,
    /// There is at most one such record.
    LostSalesSearch(only: ()) => lost_sales: lost_sales::search::LostSalesSearch,
    Customer(id: CustomerId) => customers: customers::Customer,
    CustomerSettings(id: OrganizationId) => customers: customers::settings::CustomerSettings,
    /// An archive segment, without its records.
    ArchiveSegment(id: archive::SegmentId) => archive: archive::ArchiveSegment,
    /// There is at most one such record.
    OrderArchive(only: ()) => archive: archive::OrderArchive,
    ArchivedShowtime(id: ShowtimeId) => archive: archive::ArchivedShowtime,
    ArchivedDay(organization: OrganizationId, day: u64) => archive: archive::ArchivedDay,
    ArchivedUses(voucher: VoucherId, buyer: u128) => archive: archive::ArchivedUses,
    ArchivedReferences(bucket: u16) => archive: archive::ArchivedReferences,
    ArchivedGift(id: GiftId) => archive: archive::ArchivedGift,
    ArchiveGap(id: archive::SegmentId) => archive: archive::ArchiveGap,
    KeptRefusals(organization: OrganizationId, key: u128) => customers: customers::refusals::KeptRefusals,
    Package(id: PackageId) => packages: packages::Package,
    SeasonTicket(id: SeasonTicketId) => packages: packages::SeasonTicket,
    Renewal(id: PackageId) => renewals: packages::renewal::Renewal,
    SeatRight(id: RightId) => renewals: packages::renewal::SeatRight,
    Extra(id: ExtraId) => extras: crate::selling::extras::Extra,
    Fund(id: FundId) => funds: crate::finance::donations::Fund,
    Scheme(id: SchemeId) => memberships: crate::selling::memberships::schemes::Scheme,
    Membership(id: MembershipId) => memberships: crate::selling::memberships::Membership,
    Call(showtime: ShowtimeId, party: crate::selling::calls::Party) => calls: crate::selling::calls::Call,
    Termination(id: crate::ids::TerminationId) => terminations: crate::finance::terminations::Termination,
    Letter(id: MessageId) => messages: messages::letters::Letter,
    LostChange(id: crate::ids::LostChangeId) => backups: backups::lost_changes::LostChange,
}
