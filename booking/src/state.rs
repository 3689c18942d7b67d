//! The state of the box office and the only way it changes: `apply`.
//! Deliberately not here: rules (one file each), reading (`state/reading`), I/O, clocks, threads. Apply cannot fail.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::accounts::{links, sessions};
use crate::bank::Bank;
use crate::books::{Books, following};
use crate::change::{Applied, Change};
use crate::command::{Command, Proposal};
use crate::holds::{self, HoldState};
use crate::idempotency::{Answer, Answers};
use crate::ids::ShowtimeId;
use crate::legacy::records::{self as legacy, DigestOffset, SideTables};
use crate::merchants::Merchants;
use crate::notices::{self, Notices};
use crate::orders::awaits;
use crate::queues::Queues;
use crate::rejection::Rejection;
use crate::reply::Reply;
use crate::rules_version::FIRST_RULES_VERSION;
use crate::store::digest::Digest;
use crate::store::record::RecordKey;
use crate::store::table::Journal;
use crate::waitlist::Waitlists;
use crate::waitlist::extra::ExtraDates;
use crate::waitlist::sharing::{self, CameBack};
use crate::wallets::{self, Wallets};
use crate::webhooks::Webhooks;
use crate::{
    accounts, alerts, audit, blocks, catalogue, contacts, example, images, inventory, issuer, keys, letters, limits,
    moving, orders, organizations, privacy, reservations, rounds, rules_version, sites, tasks, vouchers,
};

mod reading;

/// Where a proposal stands in the log: the entry and its place in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// Log index of the entry.
    pub index: u64,
    /// Number of the proposal in the entry, below 4,096.
    pub offset: u32,
}

/// Time, versions and counters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Meta {
    /// Cluster time of the last proposal, in ms.
    pub now_ms: u64,
    /// Rules version in force.
    pub rules_version: u32,
    /// Distinguishes a restored backup from the cluster it was taken of.
    pub epoch: u64,
    /// Serial number of the newest owner of places.
    pub serial: u64,
}

impl Default for Meta {
    fn default() -> Self {
        Self { now_ms: 0, rules_version: FIRST_RULES_VERSION, epoch: 1, serial: 0 }
    }
}

/// What a rule works with besides the state.
pub(crate) struct Context {
    pub(crate) now_ms: u64,
    pub(crate) at: Position,
    pub(crate) answer_key: Option<u128>,
    pub(crate) changes: Vec<Change>,
    pub(crate) journal: Journal,
    /// Tasks that this proposal put into the outbox so far.
    pub(crate) tasks_made: usize,
    /// Refunds that it made by itself so far.
    pub(crate) refunds_made: usize,
    /// Letters that it wrote so far.
    pub(crate) mails_made: usize,
    /// Tickets that it issued so far.
    pub(crate) tickets_made: usize,
    /// Offers to those on waitlists that it made so far.
    pub(crate) offers_made: usize,
    /// Postings that it made so far.
    pub(crate) postings_made: u32,
    /// Showtimes whose free places are to be shared out before it ends, with those that it freed.
    pub(crate) to_share: BTreeMap<ShowtimeId, CameBack>,
}

/// All records, grouped by the module that owns them. Each module keeps its tables private and offers functions to
/// read and change them. A clone is cheap (copy on write in chunks), which is how snapshots are taken.
#[derive(Debug, Clone, Default)]
pub struct State {
    pub(crate) meta: Meta,
    /// Digest of all records in memory but `meta`.
    digest: Digest,
    legacy_offset: DigestOffset,
    pub(crate) side_tables: SideTables,
    pub(crate) organizations: organizations::Organizations,
    pub(crate) api_keys: keys::ApiKeys,
    pub(crate) privacy: privacy::Privacy,
    pub(crate) examples: example::Examples,
    pub(crate) sites: sites::WidgetSites,
    pub(crate) catalogue: catalogue::Catalogue,
    pub(crate) images: images::Images,
    pub(crate) inventories: inventory::Inventories,
    pub(crate) blocks: blocks::Blocks,
    pub(crate) holds: holds::Holds,
    pub(crate) reservations: reservations::Reservations,
    pub(crate) orders: orders::Orders,
    pub(crate) vouchers: vouchers::Vouchers,
    pub(crate) imports: moving::Imports,
    pub(crate) books: Books,
    pub(crate) bank: Bank,
    pub(crate) answers: Answers,
    pub(crate) tasks: tasks::Tasks,
    pub(crate) accounts: accounts::Accounts,
    pub(crate) issuer: issuer::Issuer,
    pub(crate) audit: audit::AuditLogs,
    pub(crate) letters: letters::Letters,
    pub(crate) contacts: contacts::Contacts,
    pub(crate) alerts: alerts::Alerts,
    pub(crate) rounds: rounds::Rounds,
    pub(crate) waitlists: Waitlists,
    pub(crate) extra_dates: ExtraDates,
    pub(crate) merchants: Merchants,
    pub(crate) queues: Queues,
    pub(crate) notices: Notices,
    pub(crate) webhooks: Webhooks,
    pub(crate) wallets: Wallets,
}

impl State {
    /// Carries out one proposal: the only way the state changes. A rejection changes nothing but its recorded answer
    /// (and what time alone had already decided: holds that are due expire first).
    pub fn apply(&mut self, at: Position, proposal: &Proposal) -> Applied {
        let request = &proposal.request;
        // Invariant: cluster time never decreases along the log, whatever a leader stamped.
        self.meta.now_ms = self.meta.now_ms.max(proposal.at_ms);
        // Room for what a sale needs, so that the lists do not grow step by step.
        let mut touched = Vec::with_capacity(16);
        touched.push(RecordKey::Meta);
        let mut cx = Context {
            now_ms: self.meta.now_ms,
            at,
            answer_key: request.idempotency.map(|mark| mark.key),
            changes: Vec::with_capacity(8),
            journal: Journal {
                digest: self.digest,
                legacy_offset: self.legacy_offset(),
                touched,
                replaced: Vec::new(),
            },
            tasks_made: 0,
            refunds_made: 0,
            mails_made: 0,
            tickets_made: 0,
            offers_made: 0,
            postings_made: 0,
            to_share: BTreeMap::new(),
        };
        self.answers.clear(&mut cx.journal, cx.now_ms);
        holds::forget_ended(self, &mut cx);
        awaits::forget_unpaid(self, &mut cx);
        images::forget_unused(self, &mut cx);
        sessions::forget_ended(self, &mut cx);
        links::forget_ended(self, &mut cx);
        letters::forget_old(self, &mut cx);
        notices::forget_old(self, &mut cx);
        wallets::forget_old(self, &mut cx);
        if let Some(found) = request.idempotency.and_then(|mark| self.answers.answer_to(mark, cx.now_ms)) {
            let (reply, replayed) = found.map_or_else(|r| (Err(r), false), |answer| (answer.reply.clone(), true));
            return self.applied(cx, reply, replayed);
        }
        let draft = request.command.audit_draft(self);
        let reply = request.command.run(self, &mut cx, request.actor);
        let reply = self.for_rules_in_force(reply);
        sharing::settle(self, &mut cx);
        following::changes(self, &mut cx, request.actor, &request.command);
        if let Some(draft) = draft {
            audit::write(self, &mut cx, request, draft, &reply);
        }
        if let Some(mark) = request.idempotency
            && !matches!(reply, Err(Rejection::PlanChanged))
        {
            let (until_ms, lasting) = if mark.minted {
                (cx.now_ms + limits::IDEMPOTENCY_MINTED_MS, false)
            } else {
                answer_kept(&request.command, &reply, cx.now_ms)
            };
            let fingerprint = mark.fingerprint;
            let answer = Answer { fingerprint, until_ms, lasting, index: at.index, reply: reply.clone() };
            self.answers.record(&mut cx.journal, mark.key, answer);
        }
        self.applied(cx, reply, false)
    }

    fn applied(&mut self, mut cx: Context, reply: Result<Reply, Rejection>, replayed: bool) -> Applied {
        notices::write(self, &mut cx);
        self.keep_digest(&cx.journal);
        let touched_all = cx.journal.legacy_offset.is_some() && self.legacy_offset().is_none();
        Applied { reply, replayed, changes: cx.changes, touched: cx.journal.touched, touched_all }
    }

    /// A reply is recorded and sent to other nodes, so it must have a form that all of them know.
    fn for_rules_in_force(&self, mut reply: Result<Reply, Rejection>) -> Result<Reply, Rejection> {
        if let Ok(reply) = &mut reply
            && self.legacy_offset().is_some()
        {
            legacy::strip_reply(reply);
        }
        if self.follows(rules_version::REASONS) { reply } else { reply.map_err(Rejection::for_older_rules) }
    }

    /// Present as long as records are stored in their old form.
    pub(crate) fn legacy_offset(&self) -> Option<DigestOffset> {
        (!self.follows(rules_version::ADDED_FIELDS)).then_some(self.legacy_offset)
    }

    pub(crate) fn keep_digest(&mut self, journal: &Journal) {
        self.digest = journal.digest;
        self.legacy_offset = journal.legacy_offset.unwrap_or_default();
    }

    /// Digest of all records but `meta`, as they are stored.
    pub(crate) fn stored_digest(&self) -> Digest {
        self.legacy_offset().unwrap_or_default().apply_to(self.digest)
    }

    pub(crate) fn raise_rules_version(&mut self, cx: &mut Context, version: u32) {
        if version >= rules_version::BOOKS && !self.follows(rules_version::BOOKS) {
            following::open(self, cx);
        }
        if version >= rules_version::CHANGE_FEED && !self.follows(rules_version::CHANGE_FEED) {
            notices::open(self, cx);
        }
        // A node that does not know the version stops before it gets here (`raft::machine`).
        self.meta.rules_version = self.meta.rules_version.max(version);
    }

    /// Whether rules that came with a version are in force.
    pub(crate) fn follows(&self, version: u32) -> bool {
        self.meta.rules_version >= version
    }

    pub(crate) fn next_serial(&mut self) -> u64 {
        self.meta.serial += 1;
        self.meta.serial
    }
}

/// Until when (ms) the answer to a command is kept, for a key that the caller chose, and whether that is for a day.
fn answer_kept(command: &Command, reply: &Result<Reply, Rejection>, now_ms: u64) -> (u64, bool) {
    let is_hold = matches!(command, Command::PlaceHold(_) | Command::ExtendHold(_) | Command::ReleaseHold(_));
    if !is_hold {
        return (now_ms + limits::IDEMPOTENCY_MS, true);
    }
    let ends_at_ms = match reply {
        Ok(Reply::Hold(hold)) if hold.state == HoldState::Active => hold.expires_at_ms,
        Ok(_) | Err(_) => now_ms,
    };
    (ends_at_ms + limits::IDEMPOTENCY_HOLD_MS, false)
}
