//! The state of the box office, and `apply`, the only way to change it. `apply` does no I/O, reads no clock and cannot
//! fail. The rules themselves are in the modules that own the records.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::{self, blocks, example, images};
use crate::command::change::{Applied, Change};
use crate::command::idempotency::{IdempotencyRecord, IdempotencyRecords};
use crate::command::rejection::Rejection;
use crate::command::reply::Reply;
use crate::command::{Actor, Command, Proposal, Request};
use crate::finance::bank_transfers::Bank;
use crate::finance::books::{Books, chargebacks, order_postings};
use crate::finance::merchants::Merchants;
use crate::finance::refunds::resale::{self, PlaceMove};
use crate::finance::{gift_vouchers, lost_sales, tasks};
use crate::identity::accounts::{self, links, sessions};
use crate::identity::{api_keys, audit, openid, organizations, privacy};
use crate::ids::{CustomerId, HoldId, OrderId, ShowtimeId};
use crate::integrations::change_feed::{self, ChangeFeed};
use crate::integrations::webhooks::Webhooks;
use crate::messages::{self, contacts, mailings, sale_alerts};
use crate::operations::archive;
use crate::operations::backups::{Backups, lost_changes, restore};
use crate::operations::certificates::Certificates;
use crate::rules_version::{self, FIRST_RULES_VERSION};
use crate::selling::exchanges::exchange_order;
use crate::selling::holds::{self, HoldState};
use crate::selling::orders::{self, pending};
use crate::selling::queues::Queues;
use crate::selling::waitlist::Waitlists;
use crate::selling::waitlist::allocation::{self, FreedPlaces};
use crate::selling::waitlist::extra_dates::ExtraDates;
use crate::selling::wallets::{self, Wallets};
use crate::selling::{calls, extras, imports, inventory, packages, promo_codes, reservations, widget};
use crate::store::digest::Digest;
use crate::store::legacy::records::{self as legacy, DigestOffset, SideTables};
use crate::store::record::RecordKey;
use crate::store::table::Journal;
use crate::{customers, limits, time};

pub mod invariants;
mod queries;

/// The position of a proposal in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// Log index of the entry.
    pub index: u64,
    /// Index of the proposal within the entry; less than 4,096.
    pub offset: u32,
}

/// The values that belong to the state as a whole rather than to any table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Meta {
    /// Cluster time of the last proposal, in ms.
    pub now_ms: u64,
    pub rules_version: u32,
    /// Distinguishes a restored backup from the cluster that it was taken from.
    pub epoch: u64,
    /// The last serial number that was given out. Serial numbers identify the owners of places.
    pub serial: u64,
}

impl Default for Meta {
    fn default() -> Self {
        Self { now_ms: 0, rules_version: FIRST_RULES_VERSION, epoch: 1, serial: 0 }
    }
}

/// The per-proposal data that a rule gets in addition to the state.
#[derive(Clone)]
pub(crate) struct Context {
    pub(crate) now_ms: u64,
    pub(crate) at: Position,
    pub(crate) actor: Actor,
    pub(crate) idempotency_key: Option<u128>,
    pub(crate) changes: Vec<Change>,
    pub(crate) journal: Journal,
    /// How many tasks this proposal has created so far. Used to derive unique ids.
    pub(crate) tasks_created: usize,
    /// How many refunds this proposal has created so far, not counting those whose id came with the command.
    pub(crate) refunds_created: usize,
    pub(crate) messages_created: usize,
    pub(crate) tickets_created: usize,
    /// How many waitlist offers this proposal has created so far.
    pub(crate) offers_created: usize,
    pub(crate) postings_created: u32,
    pub(crate) customers_created: usize,
    /// Customers that have lost an order or a reservation, and may no longer be needed.
    pub(crate) customers_left: Vec<CustomerId>,
    /// Showtimes whose waitlists have to be offered places before the proposal ends, each with the places that the
    /// proposal has freed.
    pub(crate) to_allocate: BTreeMap<ShowtimeId, FreedPlaces>,
    pub(crate) resale_moves: Vec<PlaceMove>,
    /// The reservations whose holders this proposal has given all their details, and those that it has ended.
    pub(crate) confirmed_reservations: Vec<HoldId>,
    pub(crate) ended_reservations: Vec<Arc<reservations::Reservation>>,
    /// The order whose buyer gets the acknowledgement of a notice instead of a message about each of its effects.
    pub(crate) acknowledged_order: Option<OrderId>,
    /// The lost sales that want a place which this proposal has vacated.
    pub(crate) lost_sales_to_block: BTreeSet<OrderId>,
    /// When a change that is being repeated after a restore was first made.
    pub(crate) original_ms: Option<u64>,
    /// The id for a customer whom a restore has lost, and who is about to be created again. Their links depend on it.
    pub(crate) lost_customer: Option<CustomerId>,
}

impl Context {
    /// When the command was given, which is earlier than now if it is repeated after a restore.
    pub(crate) fn decided_ms(&self) -> u64 {
        self.original_ms.unwrap_or(self.now_ms)
    }
}

/// All records, grouped by the module that owns them. Each module keeps its tables private and offers functions to
/// read and change them. A clone is cheap (copy on write in chunks), which is how snapshots are taken.
#[derive(Debug, Clone, Default)]
pub struct State {
    pub(crate) meta: Meta,
    /// Digest of all records in memory except `meta`.
    digest: Digest,
    legacy_offset: DigestOffset,
    pub(crate) side_tables: SideTables,
    pub(crate) organizations: organizations::Organizations,
    pub(crate) api_keys: api_keys::ApiKeys,
    pub(crate) privacy: privacy::Privacy,
    pub(crate) examples: example::Examples,
    pub(crate) sites: widget::WidgetSites,
    pub(crate) catalogue: catalogue::Catalogue,
    pub(crate) images: images::Images,
    pub(crate) inventories: inventory::Inventories,
    pub(crate) blocks: blocks::Blocks,
    pub(crate) holds: holds::Holds,
    pub(crate) reservations: reservations::Reservations,
    pub(crate) calls: calls::Calls,
    pub(crate) orders: orders::Orders,
    pub(crate) packages: packages::Packages,
    pub(crate) renewals: packages::renewal::Renewals,
    pub(crate) extras: extras::Extras,
    pub(crate) funds: crate::finance::donations::Funds,
    pub(crate) memberships: crate::selling::memberships::Memberships,
    pub(crate) terminations: crate::finance::terminations::Terminations,
    pub(crate) customers: customers::Customers,
    pub(crate) vouchers: promo_codes::Vouchers,
    pub(crate) imports: imports::Imports,
    pub(crate) books: Books,
    pub(crate) gift_vouchers: gift_vouchers::GiftVouchers,
    pub(crate) lost_sales: lost_sales::LostSales,
    pub(crate) bank: Bank,
    pub(crate) idempotency_records: IdempotencyRecords,
    pub(crate) tasks: tasks::Tasks,
    pub(crate) accounts: accounts::Accounts,
    pub(crate) issuer: openid::Issuer,
    pub(crate) audit: audit::AuditLogs,
    pub(crate) messages: messages::Messages,
    pub(crate) contacts: contacts::Contacts,
    pub(crate) alerts: sale_alerts::Alerts,
    pub(crate) mailings: mailings::Mailings,
    pub(crate) waitlists: Waitlists,
    pub(crate) extra_dates: ExtraDates,
    pub(crate) merchants: Merchants,
    pub(crate) queues: Queues,
    pub(crate) change_feed: ChangeFeed,
    pub(crate) webhooks: Webhooks,
    pub(crate) wallets: Wallets,
    pub(crate) time: time::Time,
    pub(crate) backups: Backups,
    pub(crate) certificates: Certificates,
    pub(crate) archive: archive::Archive,
}

impl State {
    /// Applies one proposal; this is the only way to change the state. A rejected command changes only its idempotency
    /// record, apart from work that was due anyway, such as expiring holds.
    pub fn apply(&mut self, at: Position, proposal: &Proposal) -> Applied {
        self.apply_reusing(at, proposal, Vec::new(), Vec::new())
    }

    /// Like [`Self::apply`], with the memory of an earlier result's `changes` and `touched`.
    pub fn apply_reusing(
        &mut self,
        at: Position,
        proposal: &Proposal,
        mut changes: Vec<Change>,
        touched: Vec<RecordKey>,
    ) -> Applied {
        changes.clear();
        changes.reserve(8);
        let request = &proposal.request;
        // Invariant: cluster time never decreases along the log, whatever a leader stamped, except by `SetTime`.
        self.meta.now_ms = self.meta.now_ms.max(self.time_of_stamp(proposal.at_ms));
        // Idempotency records expire by the stamps, so that setting the time cannot make a retry happen twice.
        let stamp_ms = self.stamp_at(self.meta.now_ms);
        self.archive.reader.set_applying(true);
        let mut cx = Context {
            now_ms: self.meta.now_ms,
            at,
            actor: request.actor,
            idempotency_key: request.idempotency.map(|idempotency| idempotency.key),
            changes,
            journal: self.journal_reusing(touched),
            tasks_created: 0,
            refunds_created: 0,
            messages_created: 0,
            tickets_created: 0,
            offers_created: 0,
            postings_created: 0,
            customers_created: 0,
            customers_left: Vec::new(),
            to_allocate: BTreeMap::new(),
            resale_moves: Vec::new(),
            confirmed_reservations: Vec::new(),
            ended_reservations: Vec::new(),
            acknowledged_order: None,
            lost_sales_to_block: BTreeSet::new(),
            original_ms: None,
            lost_customer: None,
        };
        self.idempotency_records.evict(&mut cx.journal, stamp_ms);
        self.purge(&mut cx);
        if let Some(recorded) =
            request.idempotency.and_then(|idempotency| self.idempotency_records.lookup(idempotency, stamp_ms))
        {
            let (reply, replayed) = recorded.map_or_else(|r| (Err(r), false), |record| (record.reply.clone(), true));
            return self.finish_proposal(cx, reply, replayed);
        }
        let drafts = audit::drafts(self, &request.command);
        let reply = restore::check_open(self, request)
            .and_then(|()| request.command.run(self, &mut cx, request.actor))
            .map_err(|rejection| self.archive.reader.rejection().unwrap_or(rejection));
        let reply = self.for_rules_in_force(reply);
        self.run_consequences(&mut cx, request);
        while lost_sales::catching_up::follow_changes(self, &mut cx) || lost_changes::follow_orders(self, &mut cx) {
            self.run_consequences(&mut cx, request);
        }
        calls::places::follow_changes(self, &mut cx, &request.command);
        if let Err(Rejection::Archived(_)) = reply {
            return self.finish_proposal(cx, reply, false);
        }
        if request.command.erases() && reply.is_ok() {
            privacy::erase_replies(self, &mut cx);
        }
        for draft in drafts {
            audit::write(self, &mut cx, request, draft, &reply);
        }
        if let Some(idempotency) = request.idempotency
            && !matches!(reply, Err(Rejection::PlanChanged))
        {
            let (until_ms, lasting) = if idempotency.minted {
                (cx.now_ms + limits::IDEMPOTENCY_GENERATED_MS, false)
            } else {
                idempotency_expiry(&request.command, &reply, cx.now_ms)
            };
            let (fingerprint, until_ms) = (idempotency.fingerprint, self.stamp_at(until_ms));
            let record =
                IdempotencyRecord { fingerprint, until_ms, long_lived: lasting, index: at.index, reply: reply.clone() };
            self.idempotency_records.record(&mut cx.journal, idempotency.key, record);
        }
        self.finish_proposal(cx, reply, false)
    }

    /// Does what follows from the places and orders that a command has changed.
    fn run_consequences(&mut self, cx: &mut Context, request: &Request) {
        // An exchange that fails frees its places, so it comes before everybody who has a claim to free places.
        exchange_order::fail_outdated(self, cx);
        // So does a right that gives up seats.
        packages::renewal::following::follow_changes(self, cx);
        // They go first to a lost sale, then to a seller who wants them back, and only then to the waitlist.
        lost_sales::block_vacated(self, cx);
        resale::settle(self, cx);
        allocation::run_scheduled(self, cx);
        // The waitlist may itself have freed places.
        resale::settle(self, cx);
        lost_sales::block_vacated(self, cx);
        // Extras follow the tickets that are left after all this.
        extras::following::follow_orders(self, cx);
        // Any of the steps may have moved money, so the ledger comes last.
        order_postings::post_changes(self, cx, request.actor, &request.command);
    }

    pub(crate) fn new_journal(&self) -> Journal {
        self.journal_reusing(Vec::new())
    }

    fn journal_reusing(&self, mut touched: Vec<RecordKey>) -> Journal {
        touched.clear();
        // Sized for a typical sale, to avoid reallocations.
        touched.reserve(16);
        touched.push(RecordKey::Meta);
        Journal { digest: self.digest, legacy_offset: self.legacy_offset(), touched, ..Journal::default() }
    }

    /// Removes a few records that are no longer needed.
    fn purge(&mut self, cx: &mut Context) {
        holds::purge_ended(self, cx);
        time::without_leap(self, cx, |state, cx| {
            pending::purge_unpaid(state, cx);
            images::purge_unused(state, cx);
        });
        sessions::purge_expired(self, cx);
        links::purge_expired(self, cx);
        time::without_leap(self, cx, |state, cx| {
            messages::purge_old(state, cx);
            change_feed::purge_expired(state, cx);
            wallets::purge_expired(state, cx);
        });
    }

    fn finish_proposal(&mut self, mut cx: Context, reply: Result<Reply, Rejection>, replayed: bool) -> Applied {
        customers::erasure::remove_unused(self, &mut cx);
        change_feed::record_changes(self, &mut cx);
        self.commit_digest(&cx.journal);
        self.archive.reader.set_applying(false);
        let touched_all = cx.journal.legacy_offset.is_some() && self.legacy_offset().is_none();
        Applied { reply, replayed, changes: cx.changes, touched: cx.journal.touched, touched_all }
    }

    /// Converts a reply to the form that the rules version in force uses, because the reply is stored and sent to nodes
    /// that may run an older binary.
    fn for_rules_in_force(&self, mut reply: Result<Reply, Rejection>) -> Result<Reply, Rejection> {
        if let Ok(reply) = &mut reply
            && self.legacy_offset().is_some()
        {
            legacy::strip_reply(reply);
        }
        if self.follows(rules_version::REASONS) { reply } else { reply.map_err(Rejection::for_older_rules) }
    }

    /// The correction from the in-memory digest to the digest of the records' legacy form. `None` once records are no
    /// longer stored in that form.
    pub(crate) fn legacy_offset(&self) -> Option<DigestOffset> {
        (!self.follows(rules_version::ADDED_FIELDS)).then_some(self.legacy_offset)
    }

    pub(crate) fn commit_digest(&mut self, journal: &Journal) {
        self.digest = journal.digest;
        self.legacy_offset = journal.legacy_offset.unwrap_or_default();
    }

    /// Digest of all records except `meta`, in their stored form.
    pub(crate) fn stored_digest(&self) -> Digest {
        self.legacy_offset().unwrap_or_default().apply_to(self.digest)
    }

    pub(crate) fn raise_rules_version(&mut self, cx: &mut Context, version: u32) -> Result<(), Rejection> {
        let starts_balances = version >= rules_version::BALANCES && !self.follows(rules_version::BALANCES);
        if starts_balances {
            self.require_in_memory(chargebacks::keys_to_settle(self))?;
        }
        if version >= rules_version::BOOKS && !self.follows(rules_version::BOOKS) {
            order_postings::start_backfill(self, cx);
        }
        if version >= rules_version::CHANGE_FEED && !self.follows(rules_version::CHANGE_FEED) {
            change_feed::open(self, cx);
        }
        if version >= rules_version::VOIDED_TEST_SALES && !self.follows(rules_version::VOIDED_TEST_SALES) {
            crate::finance::merchants::test_sales::start_for_all(self, cx);
        }
        if version >= rules_version::FOLLOWING_RIGHTS && !self.follows(rules_version::FOLLOWING_RIGHTS) {
            packages::renewal::following::start(self, cx);
        }
        let starts_corrections = version >= rules_version::CORRECTIONS && !self.follows(rules_version::CORRECTIONS);
        // A node that does not support the version stops before it gets here (see the state machine in `raft`).
        self.meta.rules_version = self.meta.rules_version.max(version);
        if starts_corrections {
            chargebacks::backfill(self, cx);
        }
        if starts_balances {
            gift_vouchers::credit::name_customers(self, cx);
            chargebacks::settle_all(self, cx);
        }
        Ok(())
    }

    /// Whether the rules of a version are in force.
    pub fn follows(&self, version: u32) -> bool {
        self.meta.rules_version >= version
    }

    pub(crate) fn next_serial(&mut self) -> u64 {
        self.meta.serial += 1;
        self.meta.serial
    }
}

/// When the idempotency record for a caller's key expires, in ms, and whether the record is long-lived. Records of hold
/// commands are short-lived; all others are kept for a day.
fn idempotency_expiry(command: &Command, reply: &Result<Reply, Rejection>, now_ms: u64) -> (u64, bool) {
    let is_hold = matches!(
        command,
        Command::PlaceHold(_)
            | Command::HoldPackage(_)
            | Command::ChangeHold(_)
            | Command::ReplaceOrder(_)
            | Command::ExtendHold(_)
            | Command::ReleaseHold(_)
    );
    if !is_hold {
        return (now_ms + limits::IDEMPOTENCY_MS, true);
    }
    let ends_at_ms = match reply {
        Ok(Reply::Hold(hold)) if hold.state == HoldState::Active => hold.expires_at_ms,
        Ok(_) | Err(_) => now_ms,
    };
    (ends_at_ms + limits::IDEMPOTENCY_HOLD_MS, false)
}
