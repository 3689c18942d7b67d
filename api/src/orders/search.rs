//! Finds orders for staff, page by page. Deliberately not here: finding events (`crate::search`); orders are searched
//! in the state itself.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;

use booking::ids::{EventId, OrderId, OrganizationId, ShowtimeId};
use booking::orders::{Order, OrderState, Payment};
use search::names::Part;

use super::view::state_name;
use crate::app::App;
use crate::lists::{ListQuery, Sort};
use crate::problem::Problem;
use crate::{people, places};

/// Orders looked at for one page: bounds what it costs.
const LOOKED_AT_MAX: usize = 5_000;
/// Orders taken out of the state at once: bounds the time that it is held.
const AT_ONCE_MAX: usize = 250;
/// An order's id is minted when it is asked for, which is not quite when it is placed: never further apart than this.
const MINTED_WITHIN_MS: u64 = 3_600_000;
/// The last moment that an id can tell, in ms.
const ID_MS_MAX: u64 = (1 << 48) - 1;

/// Filters that a list of orders has.
pub(super) const FILTERS: [&str; 11] = [
    "showtime",
    "place",
    "event",
    "state",
    "buyer",
    "email",
    "note",
    "placed_from",
    "placed_until",
    "changed_since",
    "sort",
];

/// All states that an order can be in.
const STATES: [OrderState; 6] = [
    OrderState::Pending,
    OrderState::Paid,
    OrderState::PartlyRefunded,
    OrderState::Refunded,
    OrderState::Cancelled,
    OrderState::Failed,
];

/// A page of them.
pub(super) struct Found {
    pub(super) orders: Vec<Arc<Order>>,
    /// After which to look on; none at the end.
    pub(super) next: Option<OrderId>,
    /// All that was applied until then is in it.
    pub(super) index: u64,
}

/// Which orders are wanted.
#[derive(Debug)]
pub(crate) struct Wanted {
    showtime: Option<ShowtimeId>,
    /// Who has the seat that was asked for, by serial number.
    owner: Option<u64>,
    /// Showtimes of the event that was asked for.
    of_event: Option<BTreeSet<ShowtimeId>>,
    state: Option<OrderState>,
    buyer: Option<Part>,
    note: Option<Part>,
    /// The address of a buyer who is looked for by it, and as it was typed.
    email: Option<[Box<str>; 2]>,
    /// In ms: from, and before.
    placed: (u64, u64),
    /// In ms.
    changed_since: Option<u64>,
    sort: Sort,
}

/// A state by its name.
fn state(name: &str) -> Result<OrderState, Problem> {
    let found = STATES.into_iter().find(|state| state_name(*state) == name);
    found.ok_or_else(|| {
        let names = STATES.map(state_name).join(", ");
        Problem::malformed("query", "state", &format!("expected one of {names}"))
    })
}

/// The number that an order had in another ticket system: its buyer may know no other.
fn old_number(order: &Order) -> Option<&str> {
    if let Payment::Imported(number) = &order.payment { Some(number) } else { None }
}

/// Who has a seat of the organization's showtime.
fn owner(
    app: &App,
    organization: OrganizationId,
    (showtime, place): (Option<ShowtimeId>, &str),
) -> Result<u64, Problem> {
    let id =
        showtime.ok_or_else(|| Problem::malformed("query", "place", "to search by seat, name its showtime too"))?;
    let state = app.cluster.state();
    let ours = state.showtime(id).is_some_and(|showtime| showtime.organization == organization);
    let inventory = state.inventory(id).filter(|_| ours);
    // Another's showtime has no seats, as it has no orders.
    inventory.map_or(Ok(0), |inventory| Ok(places::cell(inventory, place)?.owner()))
}

impl Wanted {
    pub(super) fn of(app: &App, organization: OrganizationId, query: &ListQuery) -> Result<Self, Problem> {
        query.only(&FILTERS)?;
        let showtime = ListQuery::filter("showtime", query.showtime.as_ref())?;
        // Domains are kept as mail servers know them.
        let buyer =
            query.buyer.as_deref().map(|typed| if typed.contains('@') { people::meant(typed) } else { typed.into() });
        let event: Option<EventId> = ListQuery::filter("event", query.event.as_ref())?;
        Ok(Self {
            showtime,
            owner: query.place.as_deref().map(|place| owner(app, organization, (showtime, place))).transpose()?,
            of_event: event.map(|id| app.cluster.state().showtimes_of(id).map(|showtime| showtime.id).collect()),
            state: query.state.as_deref().map(state).transpose()?,
            buyer: buyer.as_deref().map(Part::of),
            note: query.note.as_deref().map(Part::of),
            email: query.email.as_deref().map(|typed| [people::meant(typed), typed.trim().into()]),
            placed: (query.placed_from.map_or(0, |at| at.0), query.placed_until.map_or(u64::MAX, |at| at.0)),
            changed_since: query.changed_since.map(|at| at.0),
            sort: query.sort.unwrap_or_default(),
        })
    }

    /// Whether a part of a wanted order is for the showtime or event that was asked for.
    pub(crate) fn wants_showtime(&self, id: ShowtimeId) -> bool {
        self.showtime.is_none_or(|wanted| wanted == id) && self.of_event.as_ref().is_none_or(|of| of.contains(&id))
    }

    fn wants(&self, app: &App, order: &Order) -> bool {
        let buyer = &order.buyer;
        let has = |email: &str| buyer.email.trim().to_lowercase() == email.to_lowercase();
        (self.placed.0..self.placed.1).contains(&order.placed_at_ms)
            && self.state.is_none_or(|state| state == order.state)
            && self.showtime.is_none_or(|id| order.parts.iter().any(|part| part.showtime == id))
            && self.owner.is_none_or(|serial| order.parts.iter().any(|part| part.serial == serial))
            && self.email.as_ref().is_none_or(|typed| typed.iter().any(|email| has(email)))
            && self.buyer.as_ref().is_none_or(|part| {
                part.is_in(&buyer.name)
                    || part.is_in(&buyer.email)
                    || old_number(order).is_some_and(|of| part.is_in(of))
            })
            && self.note.as_ref().is_none_or(|part| part.is_in(&order.note))
            && self.of_event.as_ref().is_none_or(|of| order.parts.iter().any(|part| of.contains(&part.showtime)))
            && self.changed_since.is_none_or(|since_ms| app.cluster.state().updated_at_ms(order) >= since_ms)
    }

    /// Those wanted of an organization after an order, as many as asked for.
    pub(super) fn find(
        &self,
        app: &App,
        organization: OrganizationId,
        (after, limit): (Option<OrderId>, usize),
    ) -> Found {
        let earliest = OrderId::mint(self.placed.0.saturating_sub(MINTED_WITHIN_MS).min(ID_MS_MAX), 0);
        let latest = OrderId::mint(self.placed.1.saturating_add(MINTED_WITHIN_MS).min(ID_MS_MAX), u128::MAX);
        let mut rest = after.map_or(earliest..=latest, |id| self.beyond(id, &(earliest..=latest)));
        let mut page = Found { orders: Vec::new(), next: None, index: app.cluster.state().index() };
        for _ in 0..LOOKED_AT_MAX / AT_ONCE_MAX {
            let some = self.some(app, organization, &rest);
            let all = some.len() < AT_ONCE_MAX;
            for order in some {
                let id = order.id;
                if page.orders.len() >= limit {
                    return page;
                }
                page.next = Some(id);
                if self.wants(app, &order) {
                    page.orders.push(order);
                }
                rest = self.beyond(id, &rest);
            }
            if all {
                page.next = None;
                return page;
            }
        }
        page
    }

    /// The next few that might be wanted. Nothing is applied while they are taken out: so none is looked at here.
    fn some(&self, app: &App, organization: OrganizationId, rest: &RangeInclusive<OrderId>) -> Vec<Arc<Order>> {
        if rest.is_empty() {
            return Vec::new();
        }
        let state = app.cluster.state();
        match self.showtime {
            Some(id) if state.showtime(id).is_none_or(|showtime| showtime.organization != organization) => Vec::new(),
            Some(id) => self.first(state.orders_of_showtime_within(id, rest.clone())),
            None => self.first(state.orders_of(organization, rest.clone())),
        }
    }

    fn first<'a>(&self, orders: impl DoubleEndedIterator<Item = &'a Arc<Order>>) -> Vec<Arc<Order>> {
        match self.sort {
            Sort::Oldest => orders.take(AT_ONCE_MAX).cloned().collect(),
            Sort::Newest => orders.rev().take(AT_ONCE_MAX).cloned().collect(),
        }
    }

    /// What is left of some ids after one.
    fn beyond(&self, id: OrderId, of: &RangeInclusive<OrderId>) -> RangeInclusive<OrderId> {
        match self.sort {
            Sort::Oldest => OrderId(id.0.saturating_add(1)).max(*of.start())..=*of.end(),
            Sort::Newest => *of.start()..=OrderId(id.0.saturating_sub(1)).min(*of.end()),
        }
    }
}
