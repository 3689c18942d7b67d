//! The change feed: what happened to an organization's orders, events and waitlists, kept for API clients to read.
//!
//! After every command, each record that the command replaced is compared with its new value, so the code that applies
//! a command cannot forget to report a change. A change event keeps a snapshot of the object without personal data.
//! Readers get the personal data from the current object, so erasing a buyer does not have to touch the feed.
//!
//! - `mod`: creating, expiring and reading change events
//! - `kind`: the types of change events
//! - `diff`: deriving change events from a changed record
//! - `personal`: removing personal data from an object, and filling in the current data

use std::collections::BTreeSet;
use std::ops::Bound;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::{Event, Showtime};
use crate::finance::refunds::Refund;
use crate::ids::{
    self, ChangeEventId, CustomerId, EntryId, EventId, OrderId, OrganizationId, PlanId, ShowtimeId, WebhookId,
};
use crate::integrations::webhooks::deliveries;
use crate::operations::archive::{self, Stream};
use crate::selling::door::Scan;
use crate::selling::orders::{Order, Ticket};
use crate::selling::waitlist::Entry;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, rules_version};

mod diff;
mod kind;
pub(crate) mod personal;

pub use kind::Kind;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct FeedPosition {
    /// The index of the Raft log entry that caused the change event.
    pub index: u64,
    /// The number of the change event within that log entry, from 1.
    pub nth: u32,
}

const NTH_BITS: u32 = 24;
const INDEX_BITS: u32 = 56;

impl FeedPosition {
    /// The position after all change events of a log entry.
    pub const fn end_of(index: u64) -> Self {
        Self { index, nth: (1 << NTH_BITS) - 1 }
    }

    /// The position as one number, for the archive.
    pub fn offset(self) -> u128 {
        u128::from(self.index) << u32::BITS | u128::from(self.nth)
    }

    pub const fn from_offset(offset: u128) -> Self {
        Self { index: (offset >> u32::BITS) as u64, nth: offset as u32 }
    }
}

impl ChangeEventId {
    /// The time in these ids never decreases along the log, so they sort like their positions. The time distinguishes
    /// an event from one that had the same position before a backup was restored.
    fn from_position(at_ms: u64, position: FeedPosition) -> Self {
        Self::mint(at_ms, u128::from(position.index) << NTH_BITS | u128::from(position.nth))
    }

    pub const fn position(self) -> FeedPosition {
        let index = (self.0 >> NTH_BITS) as u64 & ((1 << INDEX_BITS) - 1);
        FeedPosition { index, nth: self.0 as u32 & ((1 << NTH_BITS) - 1) }
    }

    pub const fn at_ms(self) -> u64 {
        ids::time_of(self.0)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ChangeEvent {
    pub organization: OrganizationId,
    pub kind: Kind,
    pub object: Object,
    /// When the change happened, if that is before the time in the event's id. See [`ChangeEvent::happened_at_ms`].
    pub at_ms: Added<u64, 9>,
}

impl ChangeEvent {
    pub const fn new(organization: OrganizationId, kind: Kind, object: Object) -> Self {
        Self { organization, kind, object, at_ms: Added(None) }
    }

    /// When the change happened. After cluster time was set back, ids keep the later time so that they stay in order.
    pub fn happened_at_ms(&self, id: ChangeEventId) -> u64 {
        self.at_ms.unwrap_or_else(|| id.at_ms())
    }
}

/// The object that changed, as it was after the change. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Object {
    Order(Arc<Order>),
    Ticket(Box<TicketSnapshot>),
    Scan(Box<(TicketSnapshot, Scan)>),
    Refund(Box<(OrderId, Refund)>),
    Event(Arc<Event>),
    Showtime(Arc<Showtime>),
    Entry(Arc<Entry>),
    DeletedOrder(OrderId),
    DeletedEvent(EventId),
    DeletedShowtime(Box<(EventId, ShowtimeId)>),
    DeletedEntry(EntryId),
    /// Only in test events, which are sent to one webhook and are not part of the feed.
    Webhook(WebhookId),
    /// All of a customer is personal data, so readers get the current record.
    Customer(CustomerId),
}

/// A ticket without the rest of its order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TicketSnapshot {
    pub order: OrderId,
    /// The plan that the ticket's place number refers to.
    pub plan: PlanId,
    pub ticket: Ticket,
}

impl Object {
    /// The id of the order, event or waitlist entry that the object belongs to. Webhook deliveries with the same
    /// subject are sent in order.
    pub fn subject(&self) -> u128 {
        match self {
            Self::Order(order) => order.id.0,
            Self::Ticket(snapshot) => snapshot.order.0,
            Self::Scan(scan) => scan.0.order.0,
            Self::Refund(refund) => refund.0.0,
            Self::Event(event) => event.id.0,
            Self::Showtime(showtime) => showtime.event.0,
            Self::Entry(entry) => entry.id.0,
            Self::DeletedOrder(id) => id.0,
            Self::DeletedEvent(id) => id.0,
            Self::DeletedShowtime(ids) => ids.0.0,
            Self::DeletedEntry(id) => id.0,
            Self::Webhook(id) => id.0,
            Self::Customer(id) => id.0,
        }
    }
}

/// An organization's feed is complete after this position; earlier events were purged or predate the feed. Without a
/// horizon, the feed is complete from the start.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Horizon(pub FeedPosition);

#[derive(Debug, Clone, Default)]
pub(crate) struct ChangeFeed {
    all: Table<ChangeEvent, ChangeEventIndex>,
    horizons: Table<Horizon>,
}

owner!(ChangeFeed { all: ChangeEvent, horizons: Horizon });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ChangeEventIndex {
    feeds: ChunkMap<(OrganizationId, FeedPosition), ChangeEventId>,
}

impl Index<ChangeEvent> for ChangeEventIndex {
    type Entry = Option<(OrganizationId, ChangeEventId)>;

    fn entry(id: ChangeEventId, change_event: &Arc<ChangeEvent>) -> Self::Entry {
        (change_event.kind != Kind::Test).then_some((change_event.organization, id))
    }

    fn set(&mut self, entry: &Self::Entry, present: bool) {
        if let Some((organization, id)) = *entry {
            self.feeds.set((organization, id.position()), id, present);
        }
    }
}

/// Starts the feed when its rules version comes into force. Organizations that already have data get a horizon, because
/// the feed lacks their earlier changes.
pub(crate) fn open(state: &mut State, cx: &mut Context) {
    let has_orders = |id: &OrganizationId| state.orders_of(*id, OrderId::ALL).next().is_some();
    let selling = state.organizations().map(|organization| organization.id).filter(has_orders);
    let with_history: BTreeSet<_> = state.events().map(|event| event.organization).chain(selling).collect();
    for organization in with_history {
        state.change_feed.horizons.insert(
            &mut cx.journal,
            organization,
            Arc::new(Horizon(FeedPosition::end_of(cx.at.index))),
        );
    }
}

/// Adds the change events for all records that a command changed.
pub(crate) fn record_changes(state: &mut State, cx: &mut Context) {
    let replaced = std::mem::take(&mut cx.journal.replaced);
    if replaced.is_empty() || !state.follows(rules_version::CHANGE_FEED) {
        return;
    }
    let (is_single, mut seen) = (replaced.len() == 1, BTreeSet::new());
    for (key, before) in replaced.into_iter().filter(|(key, _)| is_single || seen.insert(*key)) {
        let after = state.record(&key);

        for change_event in diff::change_events(before.as_ref(), after.as_ref(), state.meta.rules_version) {
            add(state, cx, change_event);
        }
    }
}

/// Adds a change event, and a delivery for each webhook that subscribes to its kind.
pub(crate) fn add(state: &mut State, cx: &mut Context, mut change_event: ChangeEvent) {
    let last = state.change_feed.all.iter().next_back().map(|(id, _)| *id);
    let id_ms = last.map_or(0, ChangeEventId::at_ms).max(cx.now_ms);
    *change_event.at_ms = (id_ms > cx.now_ms).then_some(cx.now_ms);
    let last = last.map(ChangeEventId::position);
    let nth = last.filter(|last| last.index == cx.at.index).map_or(0, |last| last.nth) + 1;
    let id = ChangeEventId::from_position(id_ms, FeedPosition { index: cx.at.index, nth });
    deliveries::add(state, cx, id, &change_event);
    state.change_feed.all.insert(&mut cx.journal, id, Arc::new(change_event));
}

/// An event that a webhook's delivery refers to stays in memory as well, until it expires.
pub(crate) fn remove_archived(state: &mut State, cx: &mut Context, id: ChangeEventId) {
    if deliveries::of_event(state, id).next().is_none() {
        state.change_feed.all.remove(&mut cx.journal, id);
    }
}

fn raise_horizon(state: &mut State, cx: &mut Context, organization: OrganizationId, to: FeedPosition) {
    let horizon = Horizon(to.max(state.horizon(organization)));
    state.change_feed.horizons.insert(&mut cx.journal, organization, Arc::new(horizon));
}

/// Purges a bounded number of change events that have expired or exceed [`limits::CHANGE_EVENTS_MAX`], oldest first.
pub(crate) fn purge_expired(state: &mut State, cx: &mut Context) {
    if let Some((at_ms, id)) = state.oldest_change_segment()
        && at_ms + limits::CHANGE_EVENT_KEPT_MS <= cx.now_ms
        && let Stream::Changes(organization) = id.stream
    {
        archive::remove(state, cx, id);
        raise_horizon(state, cx, organization, FeedPosition::from_offset(id.last));
    }
    for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
        let Some(id) = state.change_feed.all.iter().next().map(|(id, _)| *id) else { return };
        if id.at_ms() + limits::CHANGE_EVENT_KEPT_MS > cx.now_ms
            && state.change_feed.all.len() <= limits::CHANGE_EVENTS_MAX
        {
            return;
        }
        deliveries::remove_for_event(state, cx, id);
        let change_event = state.change_feed.all.remove(&mut cx.journal, id);
        if let Some(organization) = change_event
            .filter(|change_event| change_event.kind != Kind::Test)
            .map(|change_event| change_event.organization)
        {
            raise_horizon(state, cx, organization, id.position());
        }
    }
}

impl State {
    pub fn change_event(&self, id: ChangeEventId) -> Option<&Arc<ChangeEvent>> {
        self.change_feed.all.get(&id)
    }

    /// An organization's change events in memory after a position, oldest first. Read its archive segments first.
    pub fn change_events(
        &self,
        organization: OrganizationId,
        after: FeedPosition,
    ) -> impl Iterator<Item = (ChangeEventId, &Arc<ChangeEvent>)> {
        let last = FeedPosition { index: u64::MAX, nth: u32::MAX };
        let range = (Bound::Excluded((organization, after)), Bound::Included((organization, last)));
        self.change_feed.all.index().feeds.range(range).filter_map(|(_, id)| Some((*id, self.change_event(*id)?)))
    }

    /// The position after which an organization's feed is complete.
    pub fn horizon(&self, organization: OrganizationId) -> FeedPosition {
        self.change_feed.horizons.get(&organization).map_or_else(FeedPosition::default, |horizon| horizon.0)
    }

    pub(crate) fn last_change_event(&self) -> Option<&Arc<ChangeEvent>> {
        self.change_feed.all.iter().next_back().map(|(_, change_event)| change_event)
    }
}
