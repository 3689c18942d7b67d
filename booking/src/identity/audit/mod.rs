//! The audit log: who did what to which object, when and from where. Each organization has its own log, and so has the
//! cluster. Every entry contains the hash of the previous one, so a missing or altered entry can be detected.
//!
//! [`State::apply`](crate::State::apply) writes the log in the same way for every command: the command table says what
//! to log, so the functions that apply commands contain no audit code. Not logged: actions of buyers, holds that a desk
//! places for itself, scans (a ticket has its own history), secrets, and people's names and addresses (ids are resolved
//! when the log is read, as long as the account exists).

use std::fmt::{self, Write as _};
use std::net::IpAddr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use smallvec::SmallVec;

use crate::command::rejection::{Rejection, Violation};
use crate::command::reply::Reply;
use crate::command::{Actor, Command, ReportAction, Request, text};
use crate::ids::{OrganizationId, VenueId};
use crate::operations::archive::{self, ArchiveSegment, Stream};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, rules_version};

mod action;
pub mod changes;
mod comparing;
pub(crate) mod drafts;

pub use action::Action;
use changes::FieldChange;
pub use comparing::showtime as compare_showtimes;
use drafts::Draft;

/// Where a request came from.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Origin {
    /// The client's IP address, as the node saw it.
    pub address: Option<IpAddr>,
    /// The request id, for finding the request in the node's own log.
    pub request_id: Box<str>,
}

/// Which audit log an entry is in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "OrganizationId", into = "OrganizationId")]
pub enum AuditLog {
    /// Operators' actions on the cluster itself.
    Cluster,
    Organization(OrganizationId),
}

/// Stored keys, hash chains and API responses identify the cluster's log by this id, so it must not change. No
/// organization has this id.
const CLUSTER_LOG_ID: OrganizationId = OrganizationId(0);

impl From<OrganizationId> for AuditLog {
    fn from(id: OrganizationId) -> Self {
        if id == CLUSTER_LOG_ID { Self::Cluster } else { Self::Organization(id) }
    }
}

impl From<AuditLog> for OrganizationId {
    fn from(log: AuditLog) -> Self {
        match log {
            AuditLog::Cluster => CLUSTER_LOG_ID,
            AuditLog::Organization(id) => id,
        }
    }
}

impl std::hash::Hash for AuditLog {
    fn hash<H: std::hash::Hasher>(&self, hasher: &mut H) {
        OrganizationId::from(*self).hash(hasher);
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AuditEntryId {
    pub log: AuditLog,
    /// Consecutive, starting at 1.
    pub number: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AuditEntry {
    pub id: AuditEntryId,
    pub at_ms: u64,
    pub actor: Actor,
    pub action: Action,
    /// The id of the affected object.
    pub object: Box<str>,
    /// The object's name at the time, or its new value.
    pub name: Box<str>,
    /// The number of affected items, such as tickets; 0 if the action has no count.
    pub count: u32,
    pub origin: Option<Box<Origin>>,
    /// The hash of the previous entry; all zeros for the first.
    pub previous: [u8; 32],
    pub changes: Added<Box<[FieldChange]>, 10>,
    /// Present if the hash covers `changes`. Entries from older rules keep the hash that their successor has stored.
    pub hashes_changes: Added<(), 14>,
}

impl AuditEntry {
    pub(crate) fn changed_venue(&self) -> Option<VenueId> {
        if self.action == Action::VenueChanged { self.object.parse().ok() } else { None }
    }

    /// The SHA-256 that the next entry stores as `previous`. The hashed text has one line each for: previous hash,
    /// organization, number, time in ms, actor, action, object, count, address, request id and name. Only the name can
    /// contain a line break, and it comes last, so the text is unambiguous. With `hashes_changes`, the text is preceded
    /// by the 32 bytes of [`changes::hash`].
    pub fn hash(&self) -> [u8; 32] {
        let Self {
            id: AuditEntryId { log, number }, at_ms, actor, action, object, name, count, origin, previous, ..
        } = self;
        let organization = OrganizationId::from(*log);
        let mut lines = Lines::default();
        if self.hashes_changes.is_some() {
            lines.0.extend(changes::hash(self.changes.as_deref().unwrap_or_default()));
        }
        let digits = previous.iter().flat_map(|byte| [byte >> 4, byte & 15]);
        lines.0.extend(digits.map(|digit| if digit < 10 { b'0' + digit } else { b'a' + digit - 10 }));
        // Writing to memory cannot fail.
        let _ = write!(lines, "\n{organization}\n{number}\n{at_ms}\n{actor}\n{}\n{object}\n{count}\n", action.name());
        if let Some(address) = origin.as_ref().and_then(|origin| origin.address) {
            let _ = write!(lines, "{address}");
        }
        let _ = write!(lines, "\n{}\n{name}", origin.as_ref().map_or("", |origin| &origin.request_id));
        Sha256::digest(lines.0).into()
    }
}

/// The text of an entry that is hashed. It is usually short enough for the stack.
#[derive(Default)]
struct Lines(SmallVec<u8, 512>);

impl fmt::Write for Lines {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.0.extend(text.as_bytes());
        Ok(())
    }
}

/// The entries that a command will get if it succeeds.
pub(crate) fn drafts(state: &State, command: &Command) -> SmallVec<Draft, 1> {
    if let Command::ChangeShowtimes(c) = command {
        return drafts::showtimes_changed(state, c).into();
    } else if let Command::DecideShowtimeChange(c) = command {
        return drafts::change_decided(state, c).into();
    } else if let Command::ChangeBlocks(c) = command {
        return drafts::blocks_changed(state, c).into();
    }
    let Some(mut draft) = command.audit_draft(state) else { return SmallVec::new() };
    if state.follows(rules_version::AUDIT_CHANGES) {
        draft.changes = comparing::changes(state, command).unwrap_or_default();
    }
    [draft].into()
}

/// Runs a command on behalf of the current one, and writes the audit entries that it would have had on its own.
pub(crate) fn run_audited(state: &mut State, cx: &mut Context, command: Command) -> Result<(), Rejection> {
    let request = Request { actor: cx.actor, ..Request::from_node(command) };
    let drafts = drafts(state, &request.command);
    let reply = request.command.run(state, cx, request.actor);
    for draft in drafts {
        write(state, cx, &request, draft, &reply);
    }
    reply.map(drop)
}

/// Appends the draft to its logs if the command succeeded.
pub(crate) fn write(
    state: &mut State,
    cx: &mut Context,
    request: &Request,
    draft: Draft,
    reply: &Result<Reply, Rejection>,
) {
    // A command that detects token reuse is not rejected but replies `GrantEnded`, so only that reply is logged.
    let happened =
        if draft.action == Action::TokenReused { matches!(reply, Ok(Reply::GrantEnded)) } else { reply.is_ok() };
    if !happened {
        return;
    }
    let Draft { logs, actor, action, object, name, count, changes } = draft;
    // The last log gets the texts themselves instead of copies.
    let texts = std::iter::repeat_n((object, name), logs.len());
    for (log, (object, name)) in logs.into_iter().zip(texts) {
        let last = state.audit_entries(log).next_back();
        let (number, previous) = last.map_or((1, [0; 32]), |last| (last.id.number + 1, last.hash()));
        let id = AuditEntryId { log, number };
        let audit_entry = AuditEntry {
            id,
            at_ms: cx.now_ms,
            actor: actor.unwrap_or(request.actor),
            action,
            object,
            name,
            count,
            origin: request.origin.clone(),
            previous,
            changes: Added((!changes.is_empty()).then(|| changes.clone().into())),
            hashes_changes: Added(state.follows(rules_version::HASHED_AUDIT_CHANGES).then_some(())),
        };
        state.audit.entries.insert(&mut cx.journal, id, Arc::new(audit_entry));
        if state.oldest_of(log).is_some_and(|(oldest, _)| number - oldest >= limits::AUDIT_ENTRIES_MAX) {
            remove_oldest(state, cx, log);
        }
    }
}

/// Removes a log's oldest archive segment, or its oldest entry if it has no segment.
fn remove_oldest(state: &mut State, cx: &mut Context, log: AuditLog) {
    let segment = state.segments_after(Stream::Audit(log), 0).next().map(|segment| segment.id);
    let entry = state.audit_entries(log).next().map(|entry| entry.id);
    if let Some(id) = segment {
        archive::remove(state, cx, id);
    } else if let Some(id) = entry {
        state.audit.entries.remove(&mut cx.journal, id);
    }
}

pub(crate) fn remove_archived(state: &mut State, cx: &mut Context, id: AuditEntryId) {
    state.audit.entries.remove(&mut cx.journal, id);
}

#[derive(Debug, Clone, Default)]
pub(crate) struct AuditLogs {
    entries: Table<AuditEntry, AuditIndex>,
}

owner!(AuditLogs { entries: AuditEntry });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct AuditIndex {
    /// The newest entry that changed each venue.
    venues: ChunkMap<VenueId, AuditEntryId>,
}

impl Index<AuditEntry> for AuditIndex {
    type Entry = Option<(VenueId, AuditEntryId)>;

    fn entry(id: AuditEntryId, audit_entry: &Arc<AuditEntry>) -> Self::Entry {
        Some((audit_entry.changed_venue()?, id))
    }

    /// Audit entries may be loaded in any order, so an insertion keeps the newer id. They are purged oldest first, so
    /// once a venue's newest entry is removed, there is no older one to fall back on.
    fn set(&mut self, entry: &Self::Entry, is_present: bool) {
        let Some((venue, id)) = *entry else { return };
        let newest = self.venues.get(&venue).copied();
        if is_present {
            self.venues.insert(venue, newest.map_or(id, |newest| newest.max(id)));
        } else if newest == Some(id) {
            self.venues.remove(&venue);
        }
    }
}

/// Validates a reported action. The audit entry is the command's only effect.
pub(crate) fn report(c: &ReportAction) -> Result<(), Rejection> {
    text::at_most("object", &c.object, limits::LABEL_CHARS_MAX)?;
    if c.object.chars().any(char::is_control) {
        return Err(Violation::ObjectNotAnId.into());
    }
    Ok(())
}

/// Removes entries older than `until_ms`, oldest first within each log, a bounded number per call.
pub(crate) fn purge(state: &mut State, cx: &mut Context, until_ms: u64) {
    for _ in 0..limits::AUDIT_ENTRIES_EVICTED_MAX {
        let Some(id) = state.audit_entry_before(until_ms) else { break };
        remove_oldest(state, cx, id.log);
    }
}

impl State {
    /// The entries of an audit log that are in memory, oldest first. They are numbered without a gap.
    pub fn audit_entries(&self, log: impl Into<AuditLog>) -> impl DoubleEndedIterator<Item = &Arc<AuditEntry>> {
        self.audit_entries_until(log.into(), u64::MAX)
    }

    /// Like [`State::audit_entries`], up to and including number `last`.
    pub fn audit_entries_until(&self, log: AuditLog, last: u64) -> impl DoubleEndedIterator<Item = &Arc<AuditEntry>> {
        let range = AuditEntryId { log, number: 0 }..=AuditEntryId { log, number: last };
        self.audit.entries.range(range).map(|(_, audit_entry)| audit_entry)
    }

    /// The archive segment that has an entry or, if that has been given up, the one before it.
    pub fn audit_segment(&self, log: AuditLog, number: u64) -> Option<&Arc<ArchiveSegment>> {
        let next = self.segments_after(Stream::Audit(log), number.checked_sub(1)?.into()).next();
        let is_archived = self.audit_entries(log).next().is_some_and(|oldest| number < oldest.id.number);
        let earlier = self.segments_after(Stream::Audit(log), 0);
        let before = || earlier.take_while(|segment| is_archived && segment.first <= number.into()).last();
        next.filter(|segment| segment.first <= number.into()).or_else(before)
    }

    /// The last number and the latest time of what [`remove_oldest`] would remove.
    fn oldest_of(&self, log: AuditLog) -> Option<(u64, u64)> {
        match self.segments_after(Stream::Audit(log), 0).next() {
            Some(segment) => Some((segment.id.last as u64, *segment.time_ms.end())),
            None => self.audit_entries(log).next().map(|entry| (entry.id.number, entry.at_ms)),
        }
    }

    /// When a venue was last changed; `None` if it never was, or if that entry has been purged.
    pub fn venue_changed_at_ms(&self, venue: VenueId) -> Option<u64> {
        self.audit
            .entries
            .index()
            .venues
            .get(&venue)
            .and_then(|id| self.audit.entries.get(id))
            .map(|audit_entry| audit_entry.at_ms)
            .or_else(|| self.archived_venue_change_ms(venue))
    }

    /// The next entry to purge because it is older than `until_ms`. An archive segment is purged with its last entry.
    pub fn audit_entry_before(&self, until_ms: u64) -> Option<AuditEntryId> {
        let mut from = AuditEntryId { log: AuditLog::Cluster, number: 0 };
        loop {
            let log = self.audit.entries.range(from..).next()?.0.log;
            let (number, at_ms) = self.oldest_of(log)?;
            if at_ms < until_ms {
                return Some(AuditEntryId { log, number });
            }
            from = AuditEntryId { log, number: u64::MAX };
        }
    }
}
