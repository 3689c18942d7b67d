//! Finds orders for staff, page by page, in a copy of the state.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;

use booking::State;
use booking::ids::{CustomerId, EventId, OrderId, OrganizationId, ShowtimeId};
use booking::selling::orders::{BookingReference, Order, OrderState, TicketPlace, order_ids_around};
use search::names::NameQuery;
use search::orders::{OrderQuery, old_number};
use serde::Deserialize;

use super::index::{BACKLOG_MAX, SharedOrderIndex};
use super::view::state_name;
use crate::http::pagination::Sort;
use crate::http::problem::Problem;
use crate::json::time::Time;
use crate::json::{people, places};

/// The most orders scanned for one page, which bounds the cost of a request. At the limit, the page ends early with a
/// cursor.
const SCAN_MAX: usize = 5_000;

/// The query parameters that the list of orders supports.
#[derive(Debug, Deserialize)]
pub(crate) struct OrderParams {
    customer: Option<CustomerId>,
    booking_reference: Option<String>,
    showtime: Option<ShowtimeId>,
    pub(crate) place: Option<String>,
    event: Option<EventId>,
    state: Option<String>,
    buyer: Option<String>,
    email: Option<String>,
    note: Option<String>,
    placed_from: Option<Time>,
    placed_until: Option<Time>,
    changed_since: Option<Time>,
    sort: Option<Sort>,
}

const STATES: [OrderState; 6] = [
    OrderState::Pending,
    OrderState::Paid,
    OrderState::PartlyRefunded,
    OrderState::Refunded,
    OrderState::Cancelled,
    OrderState::Failed,
];

type Orders<'a> = Box<dyn Iterator<Item = &'a Arc<Order>> + 'a>;

pub(super) struct OrderPage {
    pub(super) orders: Vec<Arc<Order>>,
    /// The ID after which to continue. `None` at the end of the list.
    pub(super) next: Option<OrderId>,
}

/// The parsed filters and sort order of an order search.
#[derive(Debug)]
pub(crate) struct OrderFilter {
    /// The orders with the requested booking reference or customer, oldest first.
    referenced: Option<Vec<OrderId>>,
    showtime: Option<ShowtimeId>,
    /// The serial number of the order part that owns the requested seat.
    owner: Option<u64>,
    /// The showtimes of the requested event.
    event_showtimes: Option<BTreeSet<ShowtimeId>>,
    state: Option<OrderState>,
    buyer: Option<NameQuery>,
    note: Option<NameQuery>,
    /// The requested e-mail address, both normalized and as typed.
    email: Option<[Box<str>; 2]>,
    /// The range of placement times. The end is exclusive.
    placed_ms: (u64, u64),
    changed_since_ms: Option<u64>,
    sort: Sort,
}

fn parse_state(name: &str) -> Result<OrderState, Problem> {
    let found = STATES.into_iter().find(|state| state_name(*state) == name);
    found.ok_or_else(|| {
        let names = STATES.map(state_name).join(", ");
        Problem::malformed("query", "state", &format!("expected one of {names}"))
    })
}

/// The serial number of the hold or order part that currently owns a seat.
fn owner(
    state: &State,
    organization: OrganizationId,
    showtime: Option<ShowtimeId>,
    place: &str,
) -> Result<u64, Problem> {
    let id =
        showtime.ok_or_else(|| Problem::malformed("query", "place", "to search by seat, name its showtime too"))?;
    let is_own = state.showtime(id).is_some_and(|showtime| showtime.organization == organization);
    // Another organization's showtime matches no orders, and reveals nothing about its seats.
    let Some(inventory) = state.inventory(id).filter(|_| is_own) else { return Ok(0) };
    let (cell, seat) = (places::cell(inventory, place)?, inventory.plan().seat_number(place).map(TicketPlace::Seat));
    let serial = |order: &Arc<Order>| {
        Some(order.part_of(order.valid_tickets_at(id).find(|ticket| Some(ticket.place) == seat)?)?.serial)
    };
    // The seat of an archived order does not name its owner.
    Ok(if cell.owner() == 0 { state.orders_of_showtime(id).find_map(serial).unwrap_or(0) } else { cell.owner() })
}

/// The orders whose booking reference or ticket number was typed. Any other text matches no order.
fn referenced_orders(state: &State, organization: OrganizationId, typed: &str) -> Vec<OrderId> {
    let Ok(reference) = typed.parse::<BookingReference>() else { return Vec::new() };
    state.orders_by_reference(organization, reference).map(|order| order.id).collect()
}

fn orders_of_customer(state: &State, organization: OrganizationId, id: CustomerId) -> BTreeSet<OrderId> {
    let own = crate::customers::own(state, organization, id);
    own.into_iter().flat_map(|customer| state.orders_of_customer(customer.id)).map(|order| order.id).collect()
}

impl OrderFilter {
    pub(super) fn from_query(
        state: &State,
        organization: OrganizationId,
        query: &OrderParams,
    ) -> Result<Self, Problem> {
        let OrderParams { showtime, event, .. } = *query;
        let lookup = |typed: &str| referenced_orders(state, organization, typed);
        let by_reference = query.booking_reference.as_deref().map(lookup);
        // Staff have one search field, so `buyer` may hold a booking reference instead of a name.
        let by_buyer =
            query.buyer.as_deref().filter(|_| by_reference.is_none()).map(lookup).filter(|ids| !ids.is_empty());
        // Stored addresses have their domain in Punycode, so normalize the search term too.
        let buyer = query
            .buyer
            .as_deref()
            .filter(|_| by_buyer.is_none())
            .map(|typed| if typed.contains('@') { people::email_for_lookup(typed) } else { typed.into() });
        let mut referenced = by_reference.or(by_buyer);
        if let Some(customer) = query.customer {
            let is_wanted = |id: &OrderId| referenced.as_ref().is_none_or(|ids| ids.contains(id));
            referenced =
                Some(orders_of_customer(state, organization, customer).into_iter().filter(is_wanted).collect());
        }
        Ok(Self {
            referenced,
            showtime,
            owner: query.place.as_deref().map(|place| owner(state, organization, showtime, place)).transpose()?,
            event_showtimes: event.map(|id| state.showtimes_of(id).map(|showtime| showtime.id).collect()),
            state: query.state.as_deref().map(parse_state).transpose()?,
            buyer: buyer.as_deref().map(NameQuery::new),
            note: query.note.as_deref().map(NameQuery::new),
            email: query.email.as_deref().map(|typed| [people::email_for_lookup(typed), typed.trim().into()]),
            placed_ms: (query.placed_from.map_or(0, |at| at.0), query.placed_until.map_or(u64::MAX, |at| at.0)),
            changed_since_ms: query.changed_since.map(|at| at.0),
            sort: query.sort.unwrap_or_default(),
        })
    }

    /// Whether a showtime passes the showtime and event filters.
    pub(crate) fn matches_showtime(&self, id: ShowtimeId) -> bool {
        self.showtime.is_none_or(|wanted| wanted == id)
            && self.event_showtimes.as_ref().is_none_or(|showtimes| showtimes.contains(&id))
    }

    fn matches(&self, state: &State, order: &Order) -> bool {
        let buyer = &order.buyer;
        let has_email = |email: &str| buyer.email.trim().to_lowercase() == email.to_lowercase();
        order.exchange_order.is_none()
            && (self.placed_ms.0..self.placed_ms.1).contains(&order.placed_at_ms)
            && self.state.is_none_or(|state| state == order.state)
            && self.showtime.is_none_or(|id| order.parts.iter().any(|part| part.showtime == id))
            && self.owner.is_none_or(|serial| order.parts.iter().any(|part| part.serial == serial))
            && self.email.as_ref().is_none_or(|typed| typed.iter().any(|email| has_email(email)))
            && self.buyer.as_ref().is_none_or(|part| {
                part.matches(&buyer.name)
                    || part.matches(&buyer.email)
                    || order.other_people().any(|other| part.matches(other))
                    || old_number(order).is_some_and(|value| part.matches(value))
            })
            && self.note.as_ref().is_none_or(|part| part.matches(&order.note))
            && self
                .event_showtimes
                .as_ref()
                .is_none_or(|value| order.parts.iter().any(|part| value.contains(&part.showtime)))
            && self.changed_since_ms.is_none_or(|since_ms| state.updated_at_ms(order) >= since_ms)
    }

    /// Up to `limit` of the organization's matching orders after the order `after`. Blocks.
    pub(super) fn find(
        &self,
        index: &Arc<SharedOrderIndex>,
        state: &State,
        organization: OrganizationId,
        after: Option<OrderId>,
        limit: usize,
    ) -> OrderPage {
        let any_of: Vec<NameQuery> = match &self.email {
            Some(spellings) => spellings.iter().map(|email| NameQuery::new(email)).collect(),
            None => self.buyer.iter().chain(&self.note).take(1).cloned().collect(),
        };
        let is_rare = !any_of.is_empty() || self.state.is_some_and(|state| state != OrderState::Paid);
        let uses_index = is_rare && self.referenced.is_none() && self.showtime.is_none();
        let ids = self.ids_after(after);
        let Some(mut index) = uses_index.then(|| index.get(state, BACKLOG_MAX)).flatten() else {
            return self.page(state, self.candidates(state, organization, ids).cloned(), limit);
        };
        let is_newest_first = matches!(self.sort, Sort::Newest);
        let query = OrderQuery { organization, any_of: &any_of, state: self.state, ids, is_newest_first };
        self.page(state, index.candidates(state, query), limit)
    }

    fn ids_after(&self, after: Option<OrderId>) -> RangeInclusive<OrderId> {
        let ids = order_ids_around(&(self.placed_ms.0..self.placed_ms.1));
        after.map_or_else(|| ids.clone(), |id| self.range_after(id, &ids))
    }

    fn page(&self, state: &State, candidates: impl Iterator<Item = Arc<Order>>, limit: usize) -> OrderPage {
        let mut page = OrderPage { orders: Vec::new(), next: None };
        for (scanned, order) in candidates.enumerate() {
            if page.orders.len() >= limit || scanned == SCAN_MAX {
                return page;
            }
            page.next = Some(order.id);
            page.orders.extend(self.matches(state, &order).then_some(order));
        }
        OrderPage { next: None, ..page }
    }

    fn candidates<'a>(
        &'a self,
        state: &'a State,
        organization: OrganizationId,
        ids: RangeInclusive<OrderId>,
    ) -> Orders<'a> {
        let is_foreign = |id| state.showtime(id).is_none_or(|showtime| showtime.organization != organization);
        match (&self.referenced, self.showtime) {
            _ if ids.is_empty() || self.showtime.is_some_and(is_foreign) => Box::new(std::iter::empty()),
            (Some(all), _) => {
                self.sorted(all.iter().filter(move |id| ids.contains(*id)).filter_map(|id| state.order(*id)))
            }
            (None, Some(id)) => self.sorted(state.orders_of_showtime_within(id, ids)),
            (None, None) => self.sorted(state.orders_of(organization, ids)),
        }
    }

    fn sorted<'a>(&self, orders: impl DoubleEndedIterator<Item = &'a Arc<Order>> + 'a) -> Orders<'a> {
        match self.sort {
            Sort::Oldest => Box::new(orders),
            Sort::Newest => Box::new(orders.rev()),
        }
    }

    /// The part of `range` that comes after `id` in the sort order.
    fn range_after(&self, id: OrderId, range: &RangeInclusive<OrderId>) -> RangeInclusive<OrderId> {
        match self.sort {
            Sort::Oldest => OrderId(id.0.saturating_add(1)).max(*range.start())..=*range.end(),
            Sort::Newest => *range.start()..=OrderId(id.0.saturating_sub(1)).min(*range.end()),
        }
    }
}
