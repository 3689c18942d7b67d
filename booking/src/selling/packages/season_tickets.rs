//! Season tickets: a customer's seat in a package, and its card. The record follows its order, and stays
//! in memory when that is archived. Changing an evening never changes the seat.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::PackageDates;
use super::renewal::{SeatRight, keeping, rights};
use crate::catalogue::ShowtimeState;
use crate::catalogue::plans::{Plan, attribute};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{ReplaceCard, SetSeasonTicket};
use crate::finance::refunds::{self, RefundCause};
use crate::ids::{CustomerId, OrderId, OrganizationId, PackageId, RightId, SeasonTicketId, ShowtimeId, VenueId};
use crate::selling::orders::{Order, OrderState, Ticket, TicketPlace};
use crate::selling::wallets;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::store::table::Index;
use crate::{Added, limits, rules_version};

/// The place that a season ticket is for. It has ids and names instead of numbers, because plans and prices change.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SeasonSeat {
    pub id: SeasonTicketId,
    pub package: PackageId,
    pub venue: VenueId,
    /// The id of the seat or the area.
    pub place: Box<str>,
    pub is_area: bool,
    pub label: Box<str>,
    /// Bits of [`attribute`].
    pub attributes: u8,
    /// The id and the name.
    pub tier: (Box<str>, Box<str>),
    pub ticket_type: (Box<str>, Box<str>),
    /// The right that it renews.
    pub right: Option<RightId>,
    /// Whether the buyer agreed to have it renewed on invoice.
    pub is_continuing: bool,
}

impl SeasonSeat {
    pub const fn is_wheelchair_space(&self) -> bool {
        self.attributes & attribute::WHEELCHAIR != 0
    }

    /// Whether a place of some plan is this one.
    pub fn is_at(&self, plan: &Plan, place: TicketPlace) -> bool {
        let is_same = match place {
            TicketPlace::Seat(number) => {
                plan.seat_at(place).is_some_and(|seat| seat.id == self.place) || *plan.label(number) == *self.label
            }
            TicketPlace::Area(area) => plan.areas.get(usize::from(area)).is_some_and(|area| area.id == self.place),
        };
        is_same && plan.venue == self.venue && self.is_area == matches!(place, TicketPlace::Area(_))
    }
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum SeasonTicketState {
    /// Its order is not paid yet.
    Pending,
    Active,
    /// The seat can be sold to another subscriber. Tickets that were not refunded stay valid, and so does the card.
    Ended,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SeasonTicket {
    pub seat: SeasonSeat,
    pub organization: OrganizationId,
    pub order: OrderId,
    /// Copied from the order. Look it up with `State::customer`, because it may have been merged since.
    pub customer: Option<CustomerId>,
    pub state: SeasonTicketState,
    /// How often the card was replaced. Only the newest admits.
    pub card_generation: u16,
    /// Since when its holder has been a subscriber.
    pub since_ms: u64,
    /// Copied from the order, because that may be in the archive by the time the season ticket is renewed.
    pub language: Option<Box<str>>,
    /// The orders that have got places in one of its presales, with their showtimes. Only for a continuing one.
    pub presale_orders: Added<Vec<(OrderId, ShowtimeId)>, 12>,
    /// What the whole season cost when it was sold, in minor units.
    pub price: Added<i64, 12>,
    /// Whether it takes the place of its customer's offer in the package. If empty, the number of seats decides.
    pub replaces_offer: Added<bool, 13>,
    /// Present if it was cancelled at once, so that the evenings that stay are only single tickets.
    pub has_ended_early: Added<(), 13>,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct SeasonTicketIndex {
    by_package: ChunkMap<(PackageId, SeasonTicketId), ()>,
    by_organization: ChunkMap<(OrganizationId, SeasonTicketId), ()>,
    by_customer: ChunkMap<(CustomerId, SeasonTicketId), ()>,
    by_right: ChunkMap<(RightId, SeasonTicketId), ()>,
    /// Those for a seat that have not ended, by the key of that seat.
    claims: ChunkMap<(PackageId, u128, SeasonTicketId), ()>,
}

pub(super) fn seat_key(venue: VenueId, place: &str) -> u128 {
    digest::hash((venue, place))
}

impl Index<SeasonTicket> for SeasonTicketIndex {
    type Entry = Arc<SeasonTicket>;

    fn entry(_: SeasonTicketId, record: &Arc<SeasonTicket>) -> Self::Entry {
        record.clone()
    }

    fn set(&mut self, record: &Self::Entry, present: bool) {
        let seat @ &SeasonSeat { id, package, .. } = &record.seat;
        self.by_package.set((package, id), (), present);
        self.by_organization.set((record.organization, id), (), present);
        if let Some(customer) = record.customer {
            self.by_customer.set((customer, id), (), present);
        }
        if let Some(right) = seat.right {
            self.by_right.set((right, id), (), present);
        }
        if !seat.is_area && record.state != SeasonTicketState::Ended {
            self.claims.set((package, seat_key(seat.venue, &seat.place), id), (), present);
        }
    }
}

/// The season tickets of an order for which the organization still has the price of an evening.
fn with_evenings(order: &Order) -> BTreeSet<SeasonTicketId> {
    order.tickets.iter().filter(|ticket| ticket.is_paid_for()).filter_map(|one| order.season_ticket_of(one)).collect()
}

/// Whether one of its evenings was refunded although it takes place. Nobody loses their seat to a cancelled season.
fn was_given_up(state: &State, order: &Order, id: SeasonTicketId) -> bool {
    let takes_place = |ticket: &Ticket| state.showtime_of(order, ticket).is_ok_and(|one| !one.is_called_off());
    let refunded = order.refunds.iter().filter(|refund| *refund.cause != Some(RefundCause::Resale));
    let refunded: BTreeSet<_> = refunded.flat_map(|refund| &refund.tickets).collect();
    order.tickets_of(id).any(|ticket| refunded.contains(&ticket.id) && takes_place(ticket))
}

/// What a season ticket was sold for, plus the shares of the dates that were over or called off by then.
fn season_price(state: &State, order: &Order, seat: &SeasonSeat) -> i64 {
    let others = || {
        let dates = PackageDates::new(state, state.package(seat.package)?, order.placed_at_ms);
        let prices = dates.prices().ok()?;
        let price =
            prices.iter().find(|one| (&one.tier.id, &one.ticket_type.id) == (&seat.tier.0, &seat.ticket_type.0))?;
        Some(price.cost_on(&dates, |date| order.first_parts().iter().all(|part| part.showtime != date.id)))
    };
    order.price_of(seat.id) + others().unwrap_or(0)
}

/// Brings the season tickets of an order into line with it.
pub(crate) fn follow_order(state: &mut State, cx: &mut Context, order: &Order) {
    keeping::follow_order(state, cx, order);
    if matches!(order.state, OrderState::Cancelled | OrderState::Failed) {
        return remove_with(state, cx, order);
    }
    let running = with_evenings(order);
    for seat in order.season_seats() {
        let old = state.season_ticket(seat.id).cloned();
        let was = old.as_ref().map(|old| old.state);
        let is_erased =
            if was.is_none_or(|was| was == SeasonTicketState::Pending) && state.follows(rules_version::NAMED_LOSSES) {
                order.is_buyer_erased()
            } else {
                order.customer.is_none() && old.as_ref().is_some_and(|old| old.customer.is_some())
            };
        let is_given_up = !running.contains(&seat.id) && was_given_up(state, order, seat.id);
        let now = if order.state == OrderState::Pending {
            SeasonTicketState::Pending
        } else if was == Some(SeasonTicketState::Ended) || is_given_up || is_erased {
            SeasonTicketState::Ended
        } else {
            SeasonTicketState::Active
        };
        if old.as_ref().is_none_or(|old| (old.state, old.customer) != (now, *order.customer)) {
            let is_priced = state.follows(rules_version::TOLD_SUBSCRIBERS);
            let price =
                old.as_ref().and_then(|old| *old.price).or_else(|| is_priced.then(|| season_price(state, order, seat)));
            let record = SeasonTicket {
                seat: old.as_ref().map_or(seat, |old| &old.seat).clone(),
                organization: order.organization,
                order: order.id,
                customer: *order.customer,
                state: now,
                card_generation: old.as_ref().map_or(0, |old| old.card_generation),
                presale_orders: old.as_ref().map_or_default(|old| old.presale_orders.clone()),
                replaces_offer: old.as_ref().map_or_default(|old| old.replaces_offer),
                has_ended_early: old.as_ref().map_or_default(|old| old.has_ended_early),
                since_ms: old.map_or_else(|| state.subscriber_since_ms(seat, order), |old| old.since_ms),
                language: order.buyer.language.clone(),
                price: Added(price),
            };
            state.packages.season_tickets.insert(&mut cx.journal, seat.id, Arc::new(record));
            rights::follow_customer(state, cx, seat.id);
            if is_given_up && was != Some(SeasonTicketState::Ended) {
                rights::follow_party(state, cx, seat.id);
            }
        }
        wallets::follow_card(state, cx, seat.id);
    }
}

pub(crate) fn remove_with(state: &mut State, cx: &mut Context, order: &Order) {
    for seat in order.season_seats() {
        state.packages.season_tickets.remove(&mut cx.journal, seat.id);
    }
}

/// Finds a season ticket that has been paid for. `organization` is `None` for a caller with the order's token.
pub(super) fn find(
    state: &State,
    id: SeasonTicketId,
    organization: Option<OrganizationId>,
) -> Result<Arc<SeasonTicket>, Rejection> {
    let found = state.season_ticket(id).filter(|found| organization.is_none_or(|own| own == found.organization));
    let found = found.ok_or(Rejection::NotFound(Resource::SeasonTicket))?;
    if found.state == SeasonTicketState::Pending { Err(Conflict::SeasonTicketUnpaid.into()) } else { Ok(found.clone()) }
}

pub(super) fn set_state(state: &mut State, cx: &mut Context, id: SeasonTicketId, new: SeasonTicketState) {
    state.packages.season_tickets.update(&mut cx.journal, id, |record| {
        record.state = new;
        record.has_ended_early.take_if(|()| new != SeasonTicketState::Ended);
    });
    rights::follow_party(state, cx, id);
}

pub(super) fn note_early_end(state: &mut State, cx: &mut Context, id: SeasonTicketId) {
    state.packages.season_tickets.update(&mut cx.journal, id, |record| *record.has_ended_early = Some(()));
}

/// Makes a season ticket the renewal of a right that was made after it.
pub(super) fn link(state: &mut State, cx: &mut Context, id: SeasonTicketId, right: &SeatRight) {
    state.packages.season_tickets.update(&mut cx.journal, id, |record| {
        (record.seat.right, record.since_ms) = (Some(right.id), right.since_ms);
    });
}

pub(crate) fn set_replaces_offer(state: &mut State, cx: &mut Context, id: SeasonTicketId, replaces: bool) {
    state.packages.season_tickets.update(&mut cx.journal, id, |record| *record.replaces_offer = Some(replaces));
}

pub(crate) fn note_presale(state: &mut State, cx: &mut Context, id: SeasonTicketId, bought: (OrderId, ShowtimeId)) {
    state.packages.season_tickets.update(&mut cx.journal, id, |record| {
        let orders = record.presale_orders.get_or_insert_default();
        orders.extend((!orders.contains(&bought)).then_some(bought));
    });
}

pub(crate) fn replace_card(state: &mut State, cx: &mut Context, c: &ReplaceCard) -> Result<(), Rejection> {
    if find(state, c.id, c.organization)?.card_generation >= limits::CARDS_PER_SEASON_TICKET_MAX {
        return Err(Conflict::TooManyCards.into());
    }
    state.packages.season_tickets.update(&mut cx.journal, c.id, |record| record.card_generation += 1);
    wallets::follow_card(state, cx, c.id);
    Ok(())
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetSeasonTicket) -> Result<(), Rejection> {
    let record = find(state, c.id, Some(c.organization))?;
    if !c.is_ended && record.state == SeasonTicketState::Ended {
        let SeasonSeat { package, venue, place, .. } = &record.seat;
        let showtimes = state.package(*package).into_iter().flat_map(|package| &package.details.showtimes);
        let mut sharing = showtimes.flat_map(|showtime| state.packages_with(*showtime));
        let order = refunds::find(state, record.order, None)?;
        if !with_evenings(&order).contains(&c.id) {
            return Err(Conflict::SeasonTicketRefunded.into());
        } else if order.is_buyer_erased() && state.follows(rules_version::FOLLOWING_RIGHTS) {
            return Err(Conflict::SubscriberErased.into());
        } else if sharing.any(|other| state.is_claimed(other, *venue, place, &BTreeSet::new())) {
            return Err(Conflict::SeasonSeatTaken.into());
        }
    }
    let now = if c.is_ended { SeasonTicketState::Ended } else { SeasonTicketState::Active };
    set_state(state, cx, c.id, now);
    Ok(())
}

impl State {
    pub fn season_ticket(&self, id: SeasonTicketId) -> Option<&Arc<SeasonTicket>> {
        self.packages.season_tickets.get(&id)
    }

    fn season_tickets_under<'s, K: Ord + Copy>(
        &'s self,
        index: &'s ChunkMap<(K, SeasonTicketId), ()>,
        key: K,
        from: SeasonTicketId,
    ) -> impl Iterator<Item = &'s Arc<SeasonTicket>> {
        index.range((key, from)..=(key, SeasonTicketId(u128::MAX))).filter_map(|((_, id), ())| self.season_ticket(*id))
    }

    pub fn season_tickets_in(&self, package: PackageId) -> impl Iterator<Item = &Arc<SeasonTicket>> {
        self.season_tickets_in_from(package, SeasonTicketId(0))
    }

    /// Oldest first, starting at `from`.
    pub fn season_tickets_in_from(
        &self,
        package: PackageId,
        from: SeasonTicketId,
    ) -> impl Iterator<Item = &Arc<SeasonTicket>> {
        self.season_tickets_under(&self.packages.season_tickets.index().by_package, package, from)
    }

    /// Oldest first, starting at `from`.
    pub fn season_tickets_of(
        &self,
        organization: OrganizationId,
        from: SeasonTicketId,
    ) -> impl Iterator<Item = &Arc<SeasonTicket>> {
        self.season_tickets_under(&self.packages.season_tickets.index().by_organization, organization, from)
    }

    /// The season tickets that were bought together with this one for the same package, and this one.
    pub fn party_of(&self, record: &SeasonTicket) -> Vec<&Arc<SeasonTicket>> {
        // The ids of the season tickets from one hold differ only in their lowest bits.
        let mask = u128::from(limits::SEASON_TICKETS_PER_HOLD_MAX.next_power_of_two() - 1);
        let near = self.season_tickets_in_from(record.seat.package, SeasonTicketId(record.seat.id.0 & !mask));
        near.take_while(|one| one.seat.id.0 <= record.seat.id.0 | mask)
            .filter(|one| one.order == record.order)
            .collect()
    }

    /// Whether its holder counts as a subscriber. One who has left without giving up the remaining dates does so until
    /// the season is over.
    pub fn counts_as_subscriber(&self, record: &SeasonTicket, now_ms: u64) -> bool {
        let may_stay = self.follows(rules_version::FOLLOWING_RIGHTS) && record.has_ended_early.is_none();
        if record.state != SeasonTicketState::Ended || !may_stay {
            return record.state == SeasonTicketState::Active;
        }
        let Some(order) = self.order_in_memory(record.order) else { return false };
        let is_ahead = |ticket: &&Ticket| {
            let date = self.showtime_of(order, ticket);
            date.is_ok_and(|date| date.details.state != ShowtimeState::Cancelled && date.details.starts_at_ms > now_ms)
        };
        let has_given_up = was_given_up(self, order, record.seat.id);
        let mut ahead = order.tickets_of(record.seat.id).filter(is_ahead);
        ahead.any(|ticket| !has_given_up || (ticket.is_paid_for() && ticket.holder.is_none()))
    }

    /// Whether every evening of a season ticket's party has been given up for a refund.
    pub(crate) fn is_party_refunded(&self, id: SeasonTicketId) -> bool {
        let found = self.season_ticket(id).and_then(|record| Some((record, self.order_in_memory(record.order)?)));
        found.is_some_and(|(record, order)| {
            let running = with_evenings(order);
            self.party_of(record)
                .iter()
                .all(|one| !running.contains(&one.seat.id) && was_given_up(self, order, one.seat.id))
        })
    }

    /// With those of the records that were merged into the customer.
    pub fn season_tickets_of_customer(&self, id: CustomerId) -> impl Iterator<Item = &Arc<SeasonTicket>> {
        let index = &self.packages.season_tickets.index().by_customer;
        let records = self.records_of_customer(id).into_iter();
        records.flat_map(move |record| self.season_tickets_under(index, record.id, SeasonTicketId(0)))
    }

    /// One of the season tickets that renew a right. After a cancellation, there may be those of several orders.
    pub(super) fn season_ticket_of_right(&self, right: RightId) -> Option<&Arc<SeasonTicket>> {
        let keys = (right, SeasonTicketId(0))..=(right, SeasonTicketId(u128::MAX));
        let ids = self.packages.season_tickets.index().by_right.range(keys);
        ids.filter_map(|((_, id), ())| self.season_ticket(*id)).min_by_key(|one| one.state == SeasonTicketState::Ended)
    }

    /// Whether a season ticket or a right in the package claims a seat.
    pub(super) fn is_claimed(
        &self,
        package: PackageId,
        venue: VenueId,
        place: &str,
        exempt: &BTreeSet<RightId>,
    ) -> bool {
        let key = seat_key(venue, place);
        let all = (package, key, SeasonTicketId(0))..=(package, key, SeasonTicketId(u128::MAX));
        self.packages.season_tickets.index().claims.range(all).next().is_some()
            || self.rights_to(package, venue, place).any(|id| !exempt.contains(&id))
    }
}
