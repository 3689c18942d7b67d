//! The change feed: what happened to an organization's orders, events and waitlists, kept for other programs to read.
//! One change in it is a *notice*.
//!
//! No rule knows of it. After every command, each record that the command replaced is compared with what is there now,
//! so no rule can forget to report a change. A notice keeps the object as it was, but without personal data: readers get
//! that from the object as it is now, so erasing a buyer does not have to touch the feed.
//!
//! | file | what |
//! |---|---|
//! | `mod` | what a notice is; writing, forgetting and reading them |
//! | `kind` | their types |
//! | `comparing` | which notices a changed record leads to |
//! | `personal` | taking personal data out of an object, and putting today's back in |

use std::collections::BTreeSet;
use std::ops::Bound;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::admission::Scan;
use crate::catalogue::{Event, Showtime};
use crate::ids::{self, EntryId, EventId, NoticeId, OrderId, OrganizationId, PlanId, ShowtimeId, WebhookId};
use crate::orders::{Order, Ticket};
use crate::refunds::Refund;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::waitlist::Entry;
use crate::webhooks::deliveries;
use crate::{limits, rules_version};

mod comparing;
mod kind;
pub(crate) mod personal;

pub use kind::Kind;

/// A point in the feed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct Point {
    /// The log index.
    pub index: u64,
    /// Counts the notices of that log entry, from 1.
    pub nth: u32,
}

const NTH_BITS: u32 = 24;
const INDEX_BITS: u32 = 56;

impl Point {
    /// Behind everything that a log entry changed.
    pub const fn end_of(index: u64) -> Self {
        Self { index, nth: (1 << NTH_BITS) - 1 }
    }
}

impl NoticeId {
    /// Cluster time never decreases along the log, so these ids sort like their points. The time tells a notice from
    /// the one that had its point before a backup was restored.
    fn at(at_ms: u64, point: Point) -> Self {
        Self::mint(at_ms, u128::from(point.index) << NTH_BITS | u128::from(point.nth))
    }

    /// Where it stands in the feed.
    pub const fn point(self) -> Point {
        let index = (self.0 >> NTH_BITS) as u64 & ((1 << INDEX_BITS) - 1);
        Point { index, nth: self.0 as u32 & ((1 << NTH_BITS) - 1) }
    }

    /// When it happened, in ms.
    pub const fn at_ms(self) -> u64 {
        ids::time_of(self.0)
    }
}

/// One change.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Notice {
    pub organization: OrganizationId,
    pub kind: Kind,
    pub object: Object,
}

/// What changed, as it was afterwards. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Object {
    Order(Arc<Order>),
    Ticket(Box<TicketOf>),
    Scan(Box<(TicketOf, Scan)>),
    Refund(Box<(OrderId, Refund)>),
    Event(Arc<Event>),
    Showtime(Arc<Showtime>),
    Entry(Arc<Entry>),
    DeletedOrder(OrderId),
    DeletedEvent(EventId),
    DeletedShowtime(Box<(EventId, ShowtimeId)>),
    DeletedEntry(EntryId),
    /// Nothing changed: staff are testing this webhook. It is not part of the feed.
    Webhook(WebhookId),
}

/// A ticket without the rest of its order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TicketOf {
    pub order: OrderId,
    /// The plan that its place is numbered by.
    pub plan: PlanId,
    pub ticket: Ticket,
}

impl Object {
    /// The id of the order, event or waitlist entry that it belongs to. Webhooks keep the sequence of each.
    pub fn subject(&self) -> u128 {
        match self {
            Self::Order(order) => order.id.0,
            Self::Ticket(of) => of.order.0,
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
        }
    }
}

/// An organization's feed is complete after this point. Without a horizon it is complete from the start.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Horizon(pub Point);

/// The owners of the feed's records.
#[derive(Debug, Clone, Default)]
pub(crate) struct Notices {
    all: Table<Notice, NoticeIndex>,
    horizons: Table<Horizon>,
}

owner!(Notices { all: Notice, horizons: Horizon });

/// The feed of each organization.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct NoticeIndex {
    feeds: ChunkMap<(OrganizationId, Point), NoticeId>,
}

impl Index<Notice> for NoticeIndex {
    type Entry = Option<(OrganizationId, NoticeId)>;

    fn entry(id: NoticeId, notice: &Arc<Notice>) -> Self::Entry {
        (notice.kind != Kind::Test).then_some((notice.organization, id))
    }

    fn set(&mut self, entry: &Self::Entry, is_there: bool) {
        if let Some((organization, id)) = *entry {
            self.feeds.set((organization, id.point()), id, is_there);
        }
    }
}

/// The rules with the feed have just come into force: it lacks whatever happened before.
pub(crate) fn open(state: &mut State, cx: &mut Context) {
    let has_orders = |id: &OrganizationId| state.orders_of(*id, OrderId::ALL).next().is_some();
    let selling = state.organizations().map(|organization| organization.id).filter(has_orders);
    let with_a_past: BTreeSet<_> = state.events().map(|event| event.organization).chain(selling).collect();
    for organization in with_a_past {
        state.notices.horizons.insert(&mut cx.journal, organization, Arc::new(Horizon(Point::end_of(cx.at.index))));
    }
}

/// Writes the notices of a command.
pub(crate) fn write(state: &mut State, cx: &mut Context) {
    let replaced = std::mem::take(&mut cx.journal.replaced);
    if replaced.is_empty() || !state.follows(rules_version::CHANGE_FEED) {
        return;
    }
    let mut seen = BTreeSet::new();
    for (key, before) in replaced.into_iter().filter(|(key, _)| seen.insert(*key)) {
        let after = state.record(&key);

        for notice in comparing::notices(before.as_ref(), after.as_ref()) {
            add(state, cx, notice);
        }
    }
}

/// Adds a notice, and its deliveries to the webhooks that want it.
pub(crate) fn add(state: &mut State, cx: &mut Context, notice: Notice) {
    let last = state.notices.all.iter().next_back().map(|(id, _)| id.point());
    let nth = last.filter(|last| last.index == cx.at.index).map_or(0, |last| last.nth) + 1;
    let id = NoticeId::at(cx.now_ms, Point { index: cx.at.index, nth });
    deliveries::add(state, cx, id, &notice);
    state.notices.all.insert(&mut cx.journal, id, Arc::new(notice));
}

/// Forgets notices whose time is over, and the oldest of too many: a bounded number.
pub(crate) fn forget_old(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let Some(id) = state.notices.all.iter().next().map(|(id, _)| *id) else { return };
        if id.at_ms() + limits::NOTICE_KEPT_MS > cx.now_ms && state.notices.all.len() <= limits::NOTICES_MAX {
            return;
        }
        deliveries::forget(state, cx, id);
        let notice = state.notices.all.remove(&mut cx.journal, id);
        if let Some(organization) = notice.filter(|notice| notice.kind != Kind::Test).map(|notice| notice.organization)
        {
            let horizon = Horizon(id.point().max(state.horizon(organization)));
            state.notices.horizons.insert(&mut cx.journal, organization, Arc::new(horizon));
        }
    }
}

/// Reading.
impl State {
    /// A notice.
    pub fn notice(&self, id: NoticeId) -> Option<&Arc<Notice>> {
        self.notices.all.get(&id)
    }

    /// An organization's feed after a point.
    pub fn notices(
        &self,
        organization: OrganizationId,
        after: Point,
    ) -> impl Iterator<Item = (NoticeId, &Arc<Notice>)> {
        let last = Point { index: u64::MAX, nth: u32::MAX };
        let range = (Bound::Excluded((organization, after)), Bound::Included((organization, last)));
        self.notices.all.index().feeds.range(range).filter_map(|(_, id)| Some((*id, self.notice(*id)?)))
    }

    /// The point after which an organization's feed is complete.
    pub fn horizon(&self, organization: OrganizationId) -> Point {
        self.notices.horizons.get(&organization).map_or_else(Point::default, |horizon| horizon.0)
    }

    pub(crate) fn last_notice(&self) -> Option<&Arc<Notice>> {
        self.notices.all.iter().next_back().map(|(_, notice)| notice)
    }
}
