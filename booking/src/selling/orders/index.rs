//! The table of orders and its index. Parts of the index are in `buyers`, `takings`, `pending` and the attendance
//! module of `door`. When an order changes, each part compares the old and new entries and is only written if they
//! differ.

use std::collections::BTreeSet;
use std::ops::{Bound, Range, RangeInclusive};
use std::sync::Arc;

use itertools::Itertools as _;

use crate::catalogue::Showtime;
use crate::catalogue::prices::quotas::TypeCounts;
use crate::command::rejection::{Rejection, Resource};
use crate::customers::linking::{self, ByCustomer};
use crate::finance::refunds::resale::Returns;
use crate::ids::{CustomerId, OrderId, OrganizationId, PlanId, ShowtimeId, TicketId, time_of};
use crate::limits::DAY_MS;
use crate::operations::archive::ArchiveKey;
use crate::operations::archive::reading::{merged, within};
use crate::selling::door::Attendances;
use crate::selling::extras::stock::ExtraCounts;
use crate::selling::memberships::uses::UseCounts;
use crate::selling::orders::buyers::BuyerIndex;
use crate::selling::orders::pending::PendingIndex;
use crate::selling::orders::takings::Takings;
use crate::selling::orders::{BookingReference, Order, Ticket};
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::deadlines::{Deadlines, Due};
use crate::store::table::{Index, Table, owner};

#[derive(Debug, Clone, Default)]
pub(crate) struct Orders {
    pub(super) all: Table<Order, OrderIndex>,
}

owner!(Orders { all: Order });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct OrderIndex {
    by_organization: ChunkMap<(OrganizationId, OrderId), ()>,
    /// The orders that [`order_ids_around`] misses, because the time was set while their request was under way.
    misdated: ChunkMap<(OrganizationId, OrderId), ()>,
    by_reference: ChunkMap<(BookingReference, OrderId), ()>,
    /// References that several orders have, because they were placed before the rules checked references.
    pub(super) duplicate_references: ChunkMap<BookingReference, ()>,
    by_showtime: ChunkMap<(ShowtimeId, OrderId), ()>,
    by_ticket: ChunkMap<TicketId, OrderId>,
    /// How many order parts refer to each plan, including those of ended orders.
    by_plan: ChunkMap<PlanId, u32>,
    /// The payment deadlines of pending orders, one entry for each showtime in the order.
    deadlines: Deadlines<OrderId>,
    pub(super) buyers: BuyerIndex,
    pub(super) takings: Takings,
    pub(super) pending: PendingIndex,
    attendances: Attendances,
    by_type: TypeCounts,
    by_customer: ByCustomer<OrderId>,
    /// By the exchanged order, and the time at which they were placed.
    exchange_orders: ChunkMap<(OrderId, u64, OrderId), ()>,
    returns: Returns,
    extras: ExtraCounts,
    uses: UseCounts,
    /// By the order that they add extras to.
    additions: ChunkMap<(OrderId, OrderId), ()>,
}

impl Index<Order> for OrderIndex {
    type Entry = Arc<Order>;

    fn entry(_: OrderId, order: &Arc<Order>) -> Arc<Order> {
        order.clone()
    }

    fn set(&mut self, order: &Arc<Order>, present: bool) {
        if present { self.update(None, Some(order)) } else { self.update(Some(order), None) }
    }

    fn change(&mut self, before: &Arc<Order>, after: &Arc<Order>) {
        self.update(Some(before), Some(after));
    }
}

impl OrderIndex {
    fn update(&mut self, before: Option<&Order>, after: Option<&Order>) {
        self.by_organization.replace_entries(organization_entries(before), organization_entries(after));
        self.misdated.replace_entries(misdated_entries(before), misdated_entries(after));
        // Computing a reference costs a hash, and hardly any change affects it.
        if before.map(|order| *order.reference_attempt) != after.map(|order| *order.reference_attempt) {
            for (order, present) in [(before, false), (after, true)] {
                let Some(order) = order.filter(|order| order.exchange_order.is_none()) else { continue };
                let reference = order.booking_reference();
                self.by_reference.set((reference, order.id), (), present);
                let is_duplicate = self.with_reference(reference).nth(1).is_some();
                self.duplicate_references.set(reference, (), is_duplicate);
            }
        }
        self.by_showtime.replace_entries(showtime_entries(before), showtime_entries(after));
        self.by_ticket.replace_entries(ticket_entries(before), ticket_entries(after));
        if plans(before).ne(plans(after)) {
            plans(before).for_each(|plan| self.by_plan.adjust_count(plan, false));
            plans(after).for_each(|plan| self.by_plan.adjust_count(plan, true));
        }
        self.deadlines.replace_entries(deadlines(before), deadlines(after));
        self.buyers.update(before, after);
        self.takings.update(before, after);
        self.pending.update(before, after);
        self.attendances.update(before, after);
        self.by_customer.replace_entries(customer_entries(before), customer_entries(after));
        self.by_type.update(before, after);
        self.exchange_orders.replace_entries(exchange_order_entries(before), exchange_order_entries(after));
        self.returns.update(before, after);
        self.extras.update(before, after);
        self.uses.update(before, after);
        self.additions.replace_entries(addition_entries(before), addition_entries(after));
    }

    /// The orders of any organization that have this reference, oldest first.
    pub(super) fn with_reference(&self, reference: BookingReference) -> impl DoubleEndedIterator<Item = OrderId> {
        self.by_reference.range((reference, OrderId(0))..=(reference, OrderId(u128::MAX))).map(|((_, id), ())| *id)
    }
}

fn organization_entries(order: Option<&Order>) -> impl Iterator<Item = ((OrganizationId, OrderId), ())> + Clone {
    order.filter(|order| order.exchange_order.is_none()).map(|order| ((order.organization, order.id), ())).into_iter()
}

/// The usual limit of the difference between the time in an order's id, which is minted when the request arrives, and
/// the time at which it is placed.
const ID_SKEW_MAX_MS: u64 = 3_600_000;
/// The largest time that fits in an id.
const ID_MS_MAX: u64 = (1 << 48) - 1;

pub type OrderChunk = Vec<(OrderId, Arc<Order>)>;

/// Includes the ids of all orders placed in a period, except for [`State::misdated_orders`].
pub fn order_ids_around(placed_ms: &Range<u64>) -> RangeInclusive<OrderId> {
    let first = OrderId::mint(placed_ms.start.saturating_sub(ID_SKEW_MAX_MS).min(ID_MS_MAX), 0);
    first..=OrderId::mint(placed_ms.end.saturating_add(ID_SKEW_MAX_MS).min(ID_MS_MAX), u128::MAX)
}

/// The ids with a time in this period, which must not be empty.
pub fn order_ids_minted(time_ms: &Range<u64>) -> RangeInclusive<OrderId> {
    OrderId::mint(time_ms.start, 0)..=OrderId::mint(time_ms.end.saturating_sub(1).min(ID_MS_MAX), u128::MAX)
}

fn misdated_entries(order: Option<&Order>) -> impl Iterator<Item = ((OrganizationId, OrderId), ())> + Clone {
    organization_entries(order.filter(|order| order.is_misdated()))
}

impl Order {
    pub(crate) fn is_misdated(&self) -> bool {
        time_of(self.id.0).abs_diff(self.placed_at_ms) >= ID_SKEW_MAX_MS
    }
}

fn exchange_order_entries(order: Option<&Order>) -> impl Iterator<Item = ((OrderId, u64, OrderId), ())> + Clone {
    order.and_then(|order| Some(((order.exchange_order.as_ref()?.order, order.placed_at_ms, order.id), ()))).into_iter()
}

fn addition_entries(order: Option<&Order>) -> impl Iterator<Item = ((OrderId, OrderId), ())> + Clone {
    order.and_then(|order| Some((((*order.adds_to)?, order.id), ()))).into_iter()
}

fn customer_entries(order: Option<&Order>) -> impl Iterator<Item = ((CustomerId, OrderId), ())> + Clone {
    order.and_then(|order| Some(((linking::index_key(*order.customer, &order.buyer)?, order.id), ()))).into_iter()
}

fn showtime_entries(order: Option<&Order>) -> impl Iterator<Item = ((ShowtimeId, OrderId), ())> + Clone {
    order.into_iter().flat_map(|order| order.each_showtime().map(|showtime| ((showtime, order.id), ())))
}

fn plans(order: Option<&Order>) -> impl Iterator<Item = PlanId> {
    order.into_iter().flat_map(|order| order.parts.iter().map(|part| part.places.plan))
}

fn ticket_entries(order: Option<&Order>) -> impl Iterator<Item = (TicketId, OrderId)> + Clone {
    order.into_iter().flat_map(|order| order.tickets.iter().map(|ticket: &Ticket| (ticket.id, order.id)))
}

fn deadlines(order: Option<&Order>) -> impl Iterator<Item = Due<OrderId>> + Clone {
    let timed = order.and_then(|order| Some((order.lapses_at_ms()?, order)));
    timed.into_iter().flat_map(|(at_ms, order)| {
        // An order without places is filed under showtime 0.
        let showtimes =
            order.parts.iter().map(|part| part.showtime).chain(order.parts.is_empty().then_some(ShowtimeId(0)));
        showtimes.map(move |showtime| (at_ms, showtime, order.id))
    })
}

/// A cursor into the sorted payment deadlines, for resuming a scan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DeadlineCursor(Due<OrderId>);

impl State {
    pub fn order(&self, id: OrderId) -> Option<&Arc<Order>> {
        self.order_in_memory(id).or_else(|| self.archived_order(id)?.orders().find(|order| order.id == id))
    }

    /// Never reads the archive, so it finds every order but the settled ones of past showtimes.
    pub fn order_in_memory(&self, id: OrderId) -> Option<&Arc<Order>> {
        self.orders.all.get(&id)
    }

    pub fn showtime_of(&self, order: &Order, ticket: &Ticket) -> Result<&Arc<Showtime>, Rejection> {
        order
            .part_of(ticket)
            .and_then(|part| self.showtime(part.showtime))
            .ok_or(Rejection::NotFound(Resource::Showtime))
    }

    /// The exchange orders for an order's exchanges, including those that failed, newest first.
    pub fn exchange_orders_of(&self, order: OrderId) -> impl Iterator<Item = &Arc<Order>> {
        let ids = self
            .orders
            .all
            .index()
            .exchange_orders
            .range((order, 0, OrderId(0))..=(order, u64::MAX, OrderId(u128::MAX)));
        let is_elsewhere = self.archived_orders_len() > 0 && self.order_in_memory(order).is_none();
        let archived = is_elsewhere.then(|| self.archived_order(order)).flatten().filter(|one| one.order.id == order);
        let archived = archived.into_iter().flat_map(|one| one.exchange_orders.iter().flatten());
        ids.rev().filter_map(|((.., id), ())| self.orders.all.get(id)).chain(archived)
    }

    /// The orders in memory that add extras to an order, oldest first.
    pub fn additions_of(&self, order: OrderId) -> impl Iterator<Item = &Arc<Order>> {
        let ids = self.orders.all.index().additions.range((order, OrderId(0))..=(order, OrderId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.orders.all.get(id))
    }

    pub(crate) fn orders_with_additions(&self) -> impl Iterator<Item = &Arc<Order>> {
        let ids = self.orders.all.index().additions.iter().map(|((id, _), ())| *id);
        ids.dedup().filter_map(|id| self.orders.all.get(&id))
    }

    pub(crate) fn ordered_extras(&self) -> &ExtraCounts {
        &self.orders.all.index().extras
    }

    pub(crate) fn ordered_uses(&self) -> &UseCounts {
        &self.orders.all.index().uses
    }

    pub(crate) fn returns(&self) -> &Returns {
        &self.orders.all.index().returns
    }

    /// Without exchange orders.
    pub fn orders_len(&self) -> usize {
        self.orders.all.len() - self.orders.all.index().exchange_orders.len() + self.archived_orders_len()
    }

    /// An organization's orders within a range of ids, oldest first.
    pub fn orders_of(
        &self,
        organization: OrganizationId,
        ids: RangeInclusive<OrderId>,
    ) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let (first, last) = ids.into_inner();
        self.scan_steps(organization, time_of(first.0)..time_of(last.0) + 1).flat_map(move |step| {
            let minted = order_ids_minted(&step);
            let ids = first.max(*minted.start())..=last.min(*minted.end());
            let archived = within(self.archived(ArchiveKey::OrderDay(organization, step.start / DAY_MS)), &ids);
            merged(self.orders_in_memory_of(organization, ids), archived)
        })
    }

    pub fn orders_in_memory_of(
        &self,
        organization: OrganizationId,
        ids: RangeInclusive<OrderId>,
    ) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let range = (organization, *ids.start())..=(organization, *ids.end());
        self.orders.all.index().by_organization.range(range).filter_map(|((_, id), ())| self.orders.all.get(id))
    }

    /// An organization's orders with this booking reference, oldest first. There is at most one once the rules check
    /// references and the duplicates among older orders have been replaced.
    pub fn orders_by_reference(
        &self,
        organization: OrganizationId,
        reference: BookingReference,
    ) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let orders = self.orders.all.index().with_reference(reference).filter_map(|id| self.orders.all.get(&id));
        let is_in_memory = self.orders.all.index().with_reference(reference).next().is_some();
        let archived = if is_in_memory { &[] } else { self.archived(ArchiveKey::Reference(reference)) };
        merged(orders, archived).filter(move |order| order.organization == organization)
    }

    /// The booking reference of an order that another record refers to; `None` if the order has been deleted.
    pub fn booking_reference(&self, order: OrderId) -> Option<BookingReference> {
        self.order(order).map(|order| order.booking_reference())
    }

    /// The orders with places or extras at a showtime, oldest first.
    pub fn orders_of_showtime(&self, showtime: ShowtimeId) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        self.orders_of_showtime_within(showtime, OrderId::ALL)
    }

    /// The orders with places or extras at a showtime, within a range of ids, oldest first.
    pub fn orders_of_showtime_within(
        &self,
        showtime: ShowtimeId,
        ids: RangeInclusive<OrderId>,
    ) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let is_reached = self.archived_showtime(showtime).is_some_and(|summary| summary.first_order <= *ids.end());
        let archived = if is_reached { within(self.archived(ArchiveKey::Showtime(showtime)), &ids) } else { &[] };
        merged(self.order_ids_in_memory(showtime, ids).filter_map(|id| self.orders.all.get(&id)), archived)
    }

    /// Visits each order of these showtimes that has one of the ids, with a state that has it at hand.
    pub(crate) fn visit_orders_of_showtimes(
        &self,
        showtimes: &BTreeSet<ShowtimeId>,
        ids: &RangeInclusive<OrderId>,
        mut visit: impl FnMut(&Self, &Order),
    ) {
        let first_showtime = |order: &Order| order.each_showtime().find_map(|id| showtimes.get(&id));
        for showtime in showtimes {
            let orders = self.order_ids_in_memory(*showtime, ids.clone()).filter_map(|id| self.order_in_memory(id));
            orders.filter(|order| first_showtime(order) == Some(showtime)).for_each(|order| visit(self, order));
        }
        let is_reached = |id: &ShowtimeId| self.archived_showtime(*id).is_some_and(|one| one.first_order <= *ids.end());
        self.visit_archived(showtimes.iter().copied().filter(is_reached).map(ArchiveKey::Showtime), |state, one| {
            if ids.contains(&one.order.id) && first_showtime(&one.order).is_some() {
                visit(state, &one.order);
            }
        });
    }

    /// The orders in memory, sorted by id. A chunk that a `Weak` points to never changes: a write moves it.
    pub fn order_chunks(&self) -> impl Iterator<Item = &Arc<OrderChunk>> {
        self.orders.all.chunks()
    }

    pub(crate) fn count_orders(&self, showtime: ShowtimeId) -> usize {
        let archived = self.archived_showtime(showtime).and_then(|summary| usize::try_from(summary.orders).ok());
        self.order_ids_in_memory(showtime, OrderId::ALL).count() + archived.unwrap_or(0)
    }

    pub(crate) fn order_ids_in_memory(
        &self,
        showtime: ShowtimeId,
        ids: RangeInclusive<OrderId>,
    ) -> impl DoubleEndedIterator<Item = OrderId> {
        let range = (showtime, *ids.start())..=(showtime, *ids.end());
        self.orders.all.index().by_showtime.range(range).map(|((_, id), ())| *id)
    }

    /// The orders whose id does not tell when they were placed.
    pub fn misdated_orders(&self, organization: OrganizationId) -> impl Iterator<Item = OrderId> {
        let range = (organization, OrderId(0))..=(organization, OrderId(u128::MAX));
        self.orders.all.index().misdated.range(range).map(|((_, id), ())| *id)
    }

    /// The orders in memory of one of a customer's records, oldest first.
    pub(crate) fn orders_of_record(&self, id: CustomerId) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let ids = self.orders.all.index().by_customer.range((id, OrderId(0))..=(id, OrderId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.orders.all.get(id))
    }

    pub fn order_of_ticket(&self, id: TicketId) -> Option<&Arc<Order>> {
        let in_memory = self.orders.all.index().by_ticket.get(&id).and_then(|order| self.orders.all.get(order));
        in_memory.or_else(|| Some(&self.archived_one(ArchiveKey::Ticket(id))?.order))
    }

    /// The orders that await payment, sorted by deadline and starting after the cursor, if one is given. An order
    /// appears once for each of its showtimes.
    pub fn orders_to_be_paid(
        &self,
        after: Option<DeadlineCursor>,
    ) -> impl Iterator<Item = (DeadlineCursor, &Arc<Order>)> {
        let from = after.map_or(Bound::Unbounded, |after| Bound::Excluded(after.0));
        let due = self.orders.all.index().deadlines.all().range((from, Bound::Unbounded));
        due.filter_map(|(due, ())| Some((DeadlineCursor(*due), self.orders.all.get(&due.2)?)))
    }

    /// Whether any order's place numbers refer to this plan.
    pub(crate) fn has_orders_on(&self, plan: PlanId) -> bool {
        self.orders.all.index().by_plan.contains(&plan) || self.has_archived_orders_on(plan)
    }

    /// The ids of an organization's orders in memory that are greater than `after`.
    pub(crate) fn order_ids_after(
        &self,
        organization: OrganizationId,
        after: OrderId,
    ) -> impl Iterator<Item = OrderId> {
        let range = (Bound::Excluded((organization, after)), Bound::Included((organization, OrderId(u128::MAX))));
        self.orders.all.index().by_organization.range(range).map(|((_, id), ())| *id)
    }

    /// The ids of all organizations' orders, starting at `from`.
    pub(crate) fn order_ids_from(&self, from: OrderId) -> impl Iterator<Item = OrderId> {
        self.orders.all.range(from..).map(|(id, _)| *id)
    }

    pub(crate) fn payment_deadlines(&self) -> &Deadlines<OrderId> {
        &self.orders.all.index().deadlines
    }

    pub(crate) fn ordered_by_type(&self) -> &TypeCounts {
        &self.orders.all.index().by_type
    }

    pub(crate) fn attendances(&self) -> &Attendances {
        &self.orders.all.index().attendances
    }
}
