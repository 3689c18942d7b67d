//! The audit log: who did what to what, when, from where. One row of deeds for each organization and one for the cluster
//! itself, each deed with the hash of the one before it, so that one that is missing or was changed shows.
//!
//! [`State::apply`](crate::State::apply) writes it, for every command alike: the command table says what to log,
//! and no rule knows of it. Not logged: what buyers do, what a desk holds for itself, scans (a ticket has its own
//! history), secrets, and people's names and addresses (ids are resolved when the log is read, while the account
//! exists).

use std::fmt::Write as _;
use std::net::IpAddr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::command::{Actor, ReportAction, Request};
use crate::ids::{OrganizationId, VenueId};
use crate::rejection::{Rejection, Violation};
use crate::reply::Reply;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{limits, text};

mod action;
pub(crate) mod drafts;

pub use action::Action;
use drafts::Draft;

/// From where somebody acted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Origin {
    /// The caller's address, as the node saw it.
    pub address: Option<IpAddr>,
    /// The request's id, by which the node's own log has it.
    pub request: Box<str>,
}

/// Which audit log an entry is in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "OrganizationId", into = "OrganizationId")]
pub enum AuditLog {
    /// What operators do to the cluster itself.
    Cluster,
    Organization(OrganizationId),
}

/// Released keys, hash chains and API answers name the cluster's log by this id, which no organization has.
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

/// Where a deed stands: in whose row, and as which.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct DeedId {
    pub log: AuditLog,
    /// Counted up by one, from 1.
    pub number: u64,
}

/// Something that somebody did.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Deed {
    /// Where it stands.
    pub id: DeedId,
    /// Done at, in ms.
    pub at_ms: u64,
    /// Who.
    pub actor: Actor,
    /// What.
    pub action: Action,
    /// To what, by its id.
    pub object: Box<str>,
    /// What that was called, or what it became.
    pub name: Box<str>,
    /// How many, where it is about a number of things.
    pub count: u32,
    /// From where.
    pub origin: Option<Box<Origin>>,
    /// Hash of the deed before it; zeros for the first.
    pub previous: [u8; 32],
}

impl Deed {
    /// SHA-256 of its lines, which the next deed has: previous hash, organization, number, time in ms, actor, action,
    /// object, count, address, request, name. None but the last can have an end of a line in it.
    pub fn hash(&self) -> [u8; 32] {
        let Self { id: DeedId { log, number }, at_ms, actor, action, object, name, count, origin, previous } = self;
        let organization = OrganizationId::from(*log);
        let mut lines = String::with_capacity(384);
        let digits = previous.iter().flat_map(|byte| [byte >> 4, byte & 15]);
        lines.extend(digits.filter_map(|digit| char::from_digit(digit.into(), 16)));
        // Writing to a text cannot fail.
        let _ = write!(lines, "\n{organization}\n{number}\n{at_ms}\n{actor}\n{}\n{object}\n{count}\n", action.name());
        if let Some(address) = origin.as_ref().and_then(|origin| origin.address) {
            let _ = write!(lines, "{address}");
        }
        lines.extend(["\n", origin.as_ref().map_or("", |origin| &origin.request), "\n", name]);
        Sha256::digest(lines).into()
    }
}

/// Writes down what was done, if it was.
pub(crate) fn write(
    state: &mut State,
    cx: &mut Context,
    request: &Request,
    draft: Draft,
    reply: &Result<Reply, Rejection>,
) {
    // Whoever shows a token twice is answered, and it is the answer that matters.
    let happened =
        if draft.action == Action::TokenReused { matches!(reply, Ok(Reply::GrantEnded)) } else { reply.is_ok() };
    if !happened {
        return;
    }
    let Draft { logs, actor, action, object, name, count } = draft;
    for log in logs {
        let last = state.deeds(log).next_back();
        let (number, previous) = last.map_or((1, [0; 32]), |last| (last.id.number + 1, last.hash()));
        let id = DeedId { log, number };
        let deed = Deed {
            id,
            at_ms: cx.now_ms,
            actor: actor.unwrap_or(request.actor),
            action,
            object: object.clone(),
            name: name.clone(),
            count,
            origin: request.origin.clone(),
            previous,
        };
        state.audit.entries.insert(&mut cx.journal, id, Arc::new(deed));
        let first = state.deeds(log).next().map_or(number, |first| first.id.number);
        if number - first >= limits::DEEDS_MAX {
            state.audit.entries.remove(&mut cx.journal, DeedId { log, number: first });
        }
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct AuditLogs {
    entries: Table<Deed, DeedIndex>,
}

owner!(AuditLogs { entries: Deed });

/// What is known by deeds.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct DeedIndex {
    /// The newest that changed a venue.
    venues: ChunkMap<VenueId, DeedId>,
}

impl Index<Deed> for DeedIndex {
    type Entry = Option<(VenueId, DeedId)>;

    fn entry(id: DeedId, deed: &Arc<Deed>) -> Self::Entry {
        let changed = Some(deed).filter(|deed| deed.action == Action::VenueChanged)?;
        Some((changed.object.parse().ok()?, id))
    }

    /// Deeds of one venue come in any order when they are loaded; the oldest are forgotten first.
    fn set(&mut self, entry: &Self::Entry, is_there: bool) {
        let Some((venue, id)) = *entry else { return };
        let newest = self.venues.get(&venue).copied();
        if is_there {
            self.venues.insert(venue, newest.map_or(id, |newest| newest.max(id)));
        } else if newest == Some(id) {
            self.venues.remove(&venue);
        }
    }
}

/// Writing it down is all that is done.
pub(crate) fn report(c: &ReportAction) -> Result<(), Rejection> {
    text::at_most("object", &c.object, limits::LABEL_CHARS_MAX)?;
    if c.object.chars().any(char::is_control) {
        return Err(Violation::ObjectNotAnId.into());
    }
    Ok(())
}

/// Forgets deeds of before a time, the oldest first, a bounded number at a time.
pub(crate) fn forget(state: &mut State, cx: &mut Context, until_ms: u64) {
    for _ in 0..limits::DEEDS_FORGOTTEN_MAX {
        let Some(id) = state.deed_before(until_ms) else { break };
        state.audit.entries.remove(&mut cx.journal, id);
    }
}

/// Reading.
impl State {
    /// The entries of an audit log, oldest first. They are numbered without a gap.
    pub fn deeds(&self, log: impl Into<AuditLog>) -> impl DoubleEndedIterator<Item = &Arc<Deed>> {
        self.deeds_until(log.into(), u64::MAX)
    }

    /// The same, up to a number.
    pub fn deeds_until(&self, log: AuditLog, last: u64) -> impl DoubleEndedIterator<Item = &Arc<Deed>> {
        let range = DeedId { log, number: 0 }..=DeedId { log, number: last };
        self.audit.entries.range(range).map(|(_, deed)| deed)
    }

    /// When a venue was changed last, in ms; none if it never was, or so long ago that the audit log has forgotten it.
    pub fn venue_changed_at_ms(&self, venue: VenueId) -> Option<u64> {
        self.audit.entries.index().venues.get(&venue).and_then(|id| self.audit.entries.get(id)).map(|deed| deed.at_ms)
    }

    /// A deed that is older than a time, in ms, and the first of its row.
    pub fn deed_before(&self, until_ms: u64) -> Option<DeedId> {
        let mut from = DeedId { log: AuditLog::Cluster, number: 0 };
        loop {
            let (id, first) = self.audit.entries.range(from..).next()?;
            if first.at_ms < until_ms {
                return Some(*id);
            }
            from = DeedId { log: id.log, number: u64::MAX };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::KeyId;

    /// Stored chains depend on it. The expected values are from another program, given the lines that the manual lists.
    #[test]
    fn a_deed_keeps_its_hash() {
        let first_half = |origin: Option<Origin>| {
            let deed = Deed {
                id: DeedId { log: OrganizationId(7).into(), number: 2 },
                at_ms: 1_000,
                actor: Actor::Key(KeyId(5)),
                action: Action::OrderSold,
                object: "ord".into(),
                name: "Zoë".into(),
                count: 3,
                origin: origin.map(Box::new),
                previous: std::array::from_fn(|n| 8 * n as u8),
            };
            u128::from_be_bytes(*deed.hash().first_chunk().unwrap())
        };
        let origin = Origin { address: Some([192, 0, 2, 1].into()), request: "abc".into() };
        assert_eq!(first_half(Some(origin)), 0xface_5e2b_33da_9cad_8c3d_add6_b94a_2be8);
        assert_eq!(first_half(None), 0x486d_0b39_142c_ec34_96e4_e5dd_be61_f8aa);
    }
}
