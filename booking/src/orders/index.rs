//! All orders, with what they are found and counted by. Parts of it are described where they are used: `buyers`, `takings`, `awaits`, and
//! `attendance` of admission. What an order's change does not concern costs a comparison.

use std::ops::{Bound, RangeInclusive};
use std::sync::Arc;

use crate::admission::Attendances;
use crate::ids::{OrderId, OrganizationId, PlanId, ShowtimeId, TicketId};
use crate::orders::awaits::Awaited;
use crate::orders::buyers::Buyers;
use crate::orders::takings::Takings;
use crate::orders::{Order, Ticket};
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::deadlines::{Deadlines, Due};
use crate::store::table::{Index, Table, owner};

#[derive(Debug, Clone, Default)]
pub(crate) struct Orders {
    pub(super) all: Table<Order, OrderIndex>,
}

owner!(Orders { all: Order });

/// What orders are found and counted by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct OrderIndex {
    by_organization: ChunkMap<(OrganizationId, OrderId), ()>,
    by_showtime: ChunkMap<(ShowtimeId, OrderId), ()>,
    by_ticket: ChunkMap<TicketId, OrderId>,
    /// How many parts, also of orders that are over, number their places by a plan.
    by_plan: ChunkMap<PlanId, u32>,
    /// Of those that are to be paid, once for each showtime.
    deadlines: Deadlines<OrderId>,
    pub(super) buyers: Buyers,
    pub(super) takings: Takings,
    pub(super) awaited: Awaited,
    attendances: Attendances,
}

impl Index<Order> for OrderIndex {
    type Entry = Arc<Order>;

    fn entry(_: OrderId, order: &Arc<Order>) -> Arc<Order> {
        order.clone()
    }

    fn set(&mut self, order: &Arc<Order>, is_there: bool) {
        if is_there { self.turn(None, Some(order)) } else { self.turn(Some(order), None) }
    }

    fn change(&mut self, before: &Arc<Order>, after: &Arc<Order>) {
        self.turn(Some(before), Some(after));
    }
}

impl OrderIndex {
    fn turn(&mut self, before: Option<&Order>, after: Option<&Order>) {
        self.by_organization.turn(owner(before), owner(after));
        self.by_showtime.turn(showtimes(before), showtimes(after));
        self.by_ticket.turn(tickets(before), tickets(after));
        if plans(before).ne(plans(after)) {
            plans(before).for_each(|plan| self.by_plan.count(plan, false));
            plans(after).for_each(|plan| self.by_plan.count(plan, true));
        }
        self.deadlines.turn(deadlines(before), deadlines(after));
        self.buyers.turn(before, after);
        self.takings.turn(before, after);
        self.awaited.turn(before, after);
        self.attendances.turn(before, after);
    }
}

fn owner(order: Option<&Order>) -> impl Iterator<Item = ((OrganizationId, OrderId), ())> + Clone {
    order.map(|order| ((order.organization, order.id), ())).into_iter()
}

fn showtimes(order: Option<&Order>) -> impl Iterator<Item = ((ShowtimeId, OrderId), ())> + Clone {
    order.into_iter().flat_map(|order| order.parts.iter().map(|part| ((part.showtime, order.id), ())))
}

fn plans(order: Option<&Order>) -> impl Iterator<Item = PlanId> {
    order.into_iter().flat_map(|order| order.parts.iter().map(|part| part.places.plan))
}

fn tickets(order: Option<&Order>) -> impl Iterator<Item = (TicketId, OrderId)> + Clone {
    order.into_iter().flat_map(|order| order.tickets.iter().map(|ticket: &Ticket| (ticket.id, order.id)))
}

fn deadlines(order: Option<&Order>) -> impl Iterator<Item = Due<OrderId>> + Clone {
    let timed = order.and_then(|order| Some((order.lapses_at_ms()?, order)));
    timed.into_iter().flat_map(|(at_ms, order)| {
        // An order for a gift voucher is for no showtime.
        let showtimes = order.parts.iter().map(|part| part.showtime).chain(order.buys().map(|_| ShowtimeId(0)));
        showtimes.map(move |showtime| (at_ms, showtime, order.id))
    })
}

/// Where a deadline stands among all: to go on from there.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Deadline(Due<OrderId>);

/// Reading.
impl State {
    /// An order.
    pub fn order(&self, id: OrderId) -> Option<&Arc<Order>> {
        self.orders.all.get(&id)
    }

    /// How many orders there are.
    pub fn orders_len(&self) -> usize {
        self.orders.all.len()
    }

    /// The orders of an organization with ids from one to another, the oldest first.
    pub fn orders_of(
        &self,
        organization: OrganizationId,
        ids: RangeInclusive<OrderId>,
    ) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let range = (organization, *ids.start())..=(organization, *ids.end());
        self.orders.all.index().by_organization.range(range).filter_map(|((_, id), ())| self.orders.all.get(id))
    }

    /// The orders with places of a showtime, the oldest first.
    pub fn orders_of_showtime(&self, showtime: ShowtimeId) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        self.orders_of_showtime_within(showtime, OrderId::ALL)
    }

    /// The same, with ids from one to another.
    pub fn orders_of_showtime_within(
        &self,
        showtime: ShowtimeId,
        ids: RangeInclusive<OrderId>,
    ) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let range = (showtime, *ids.start())..=(showtime, *ids.end());
        self.orders.all.index().by_showtime.range(range).filter_map(|((_, id), ())| self.orders.all.get(id))
    }

    /// The order that a ticket is of.
    pub fn order_of_ticket(&self, id: TicketId) -> Option<&Arc<Order>> {
        self.orders.all.index().by_ticket.get(&id).and_then(|order| self.orders.all.get(order))
    }

    /// The orders that are to be paid, each once for each showtime of it, in the order of their deadlines, with those.
    /// After one deadline, if it is given.
    pub fn orders_to_be_paid(&self, after: Option<Deadline>) -> impl Iterator<Item = (Deadline, &Arc<Order>)> {
        let from = after.map_or(Bound::Unbounded, |after| Bound::Excluded(after.0));
        let due = self.orders.all.index().deadlines.all().range((from, Bound::Unbounded));
        due.filter_map(|(due, ())| Some((Deadline(*due), self.orders.all.get(&due.2)?)))
    }

    /// Whether an order needs this plan to say which places it had.
    pub(crate) fn has_orders_on(&self, plan: PlanId) -> bool {
        self.orders.all.index().by_plan.contains(&plan)
    }

    /// The ids of an organization's orders after one.
    pub(crate) fn order_ids_after(
        &self,
        organization: OrganizationId,
        after: OrderId,
    ) -> impl Iterator<Item = OrderId> {
        let range = (Bound::Excluded((organization, after)), Bound::Included((organization, OrderId(u128::MAX))));
        self.orders.all.index().by_organization.range(range).map(|((_, id), ())| *id)
    }

    /// The ids of all organizations' orders, starting from one.
    pub(crate) fn order_ids_from(&self, from: OrderId) -> impl Iterator<Item = OrderId> {
        self.orders.all.range(from..).map(|(id, _)| *id)
    }

    pub(crate) fn payment_deadlines(&self) -> &Deadlines<OrderId> {
        &self.orders.all.index().deadlines
    }

    pub(crate) fn attendances(&self) -> &Attendances {
        &self.orders.all.index().attendances
    }
}
