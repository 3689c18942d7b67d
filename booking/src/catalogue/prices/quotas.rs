//! Limits on the tickets of one type at a showtime, such as 50 for students. The indexes of holds and orders count the
//! tickets, so one that expires or is refunded can be sold again without any rule giving it back.

use std::collections::BTreeMap;

use crate::catalogue::Showtime;
use crate::catalogue::prices::places::{Line, PricedPlaces};
use crate::catalogue::prices::{Prices, TicketType};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::ids::ShowtimeId;
use crate::selling::orders::{Order, Ticket};
use crate::state::State;
use crate::store::chunks::ChunkMap;

/// A showtime, a version of its prices, the indexes of a tier and a ticket type in that version, and a list price.
pub(super) type TypeKey = (ShowtimeId, u32, u16, u16, i64);

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct TypeCounts(ChunkMap<TypeKey, u32>);

fn key(showtime: ShowtimeId, places: &PricedPlaces, line: &Line) -> TypeKey {
    // The dates of a package belong to no step, whatever their list price.
    let price = if places.has_shares() { i64::MAX } else { line.price };
    (showtime, places.prices, line.tier, line.ticket_type, price)
}

pub(super) fn of_places(showtime: ShowtimeId, places: &PricedPlaces) -> impl Iterator<Item = (TypeKey, u32)> {
    places.lines().map(move |line| (key(showtime, places, line), line.quantity))
}

fn of_ticket(order: &Order, ticket: &Ticket) -> Option<(TypeKey, u32)> {
    let part = order.part_of(ticket)?;
    Some((key(part.showtime, &part.places, ticket.line(order)?), 1))
}

/// The places of an order that awaits payment, or else its tickets. A returned ticket may be taken back, so it counts.
pub(crate) fn of_order(order: Option<&Order>) -> impl Iterator<Item = (TypeKey, u32)> {
    order.into_iter().flat_map(|order| {
        let sold =
            order.tickets.iter().filter(|ticket| ticket.is_paid_for()).filter_map(|ticket| of_ticket(order, ticket));
        order.held_parts().flat_map(|part| of_places(part.showtime, &part.places)).chain(sold)
    })
}

impl TypeCounts {
    fn count(&mut self, entries: impl Iterator<Item = (TypeKey, u32)>, is_added: bool) {
        for (key, quantity) in entries {
            let old = self.0.get(&key).copied().unwrap_or(0);
            let new = if is_added { old.saturating_add(quantity) } else { old.saturating_sub(quantity) };
            self.0.set(key, new, new > 0);
        }
    }

    pub(crate) fn count_places(&mut self, showtime: ShowtimeId, places: &PricedPlaces, is_added: bool) {
        self.count(of_places(showtime, places), is_added);
    }

    pub(crate) fn update(&mut self, before: Option<&Order>, after: Option<&Order>) {
        if of_order(before).ne(of_order(after)) {
            self.count(of_order(before), false);
            self.count(of_order(after), true);
        }
    }

    pub(super) fn at(&self, showtime: ShowtimeId) -> impl Iterator<Item = (TypeKey, u32)> {
        let keys = (showtime, 0, 0, 0, 0)..=(showtime, u32::MAX, u16::MAX, u16::MAX, i64::MAX);
        self.0.range(keys).map(|(key, count)| (*key, *count))
    }
}

impl Prices {
    pub fn types_with_quota(&self) -> impl Iterator<Item = &TicketType> {
        self.tiers.iter().flat_map(|tier| &tier.types).filter(|ticket_type| ticket_type.quota.is_some())
    }

    /// Whether any ticket type or early price has a limited number of tickets.
    pub(crate) fn has_quotas(&self) -> bool {
        self.types_with_quota().next().is_some() || self.has_steps()
    }
}

impl State {
    /// Indexes differ between versions of the prices, but ids do not.
    fn sum_of_type(&self, id: &str, counts: impl Iterator<Item = (TypeKey, u32)>) -> u32 {
        let is_of_type = |&((showtime, version, tier, index, _), _): &(TypeKey, u32)| {
            let prices = self.prices_of(showtime, version);
            prices.is_some_and(|prices| prices.ticket_type(tier, index).is_some_and(|found| *found.id == *id))
        };
        counts.filter(is_of_type).map(|(_, count)| count).sum()
    }

    /// How many more tickets of a type can be held; `None` if it has no quota.
    pub fn quota_left(&self, showtime: &Showtime, id: &str) -> Option<u32> {
        let quota = (*showtime.details.prices.types_with_quota().find(|limited| *limited.id == *id)?.quota)?;
        Some(quota.saturating_sub(self.quota_used(showtime, id)))
    }

    fn quota_used(&self, showtime: &Showtime, id: &str) -> u32 {
        let counts = self.held_by_type().at(showtime.id).chain(self.ordered_by_type().at(showtime.id));
        let archived = self.archived_showtime(showtime.id).into_iter().flat_map(|summary| summary.types.counts());
        let archived = archived.map(|(&(prices, tier, kind), count)| ((showtime.id, prices, tier, kind, 0), count));
        self.sum_of_type(id, counts.chain(archived))
    }
}

/// Checks that the `wanted` places fit into the quotas. What is `replaced` can be kept, even if a quota was lowered.
pub(crate) fn check(
    state: &State,
    showtime: &Showtime,
    wanted: &[&PricedPlaces],
    replaced: Option<&PricedPlaces>,
) -> Result<(), Rejection> {
    for TicketType { id, name, .. } in showtime.details.prices.types_with_quota() {
        let count = |places: &PricedPlaces| state.sum_of_type(id, of_places(showtime.id, places));
        let (wanted, own): (u32, _) = (wanted.iter().copied().map(count).sum(), replaced.map_or(0, count));
        if wanted > own
            && let Some(left) = state.quota_left(showtime, id).filter(|left| wanted - own > *left)
        {
            return Err(Conflict::QuotaExceeded { name: name.clone(), left: left + own }.into());
        }
    }
    Ok(())
}

/// Checks that the `wanted` places fit into the quotas once the tickets `given` are void. The places that are `held`
/// count already, and are among the wanted ones or replaced by them.
pub(crate) fn check_exchange(
    state: &State,
    showtime: &Showtime,
    wanted: &[&PricedPlaces],
    held: &[&PricedPlaces],
    (order, given): (&Order, &[Ticket]),
) -> Result<(), Rejection> {
    for TicketType { id, name, quota, .. } in showtime.details.prices.types_with_quota() {
        let [wanted, held] =
            [wanted, held].map(|all| state.sum_of_type(id, all.iter().flat_map(|one| of_places(showtime.id, one))));
        let given = given.iter().filter_map(|ticket| of_ticket(order, ticket)).filter(|(key, _)| key.0 == showtime.id);
        let by_others = state.quota_used(showtime, id).saturating_sub(held);
        let left = quota.unwrap_or(0).saturating_sub(by_others) + state.sum_of_type(id, given);
        if wanted > left {
            return Err(Conflict::QuotaExceeded { name: name.clone(), left }.into());
        }
    }
    Ok(())
}

pub(crate) fn types_of<'a>(prices: &'a Prices, places: &PricedPlaces) -> impl Iterator<Item = (&'a TicketType, u32)> {
    places.lines().filter_map(|line| Some((prices.ticket_type(line.tier, line.ticket_type)?, line.quantity)))
}

/// Ticket types with one id share their maximum per order across the tiers. If the tiers differ, the highest applies.
pub(crate) fn check_shared_maximum<'a>(counts: impl Iterator<Item = (&'a TicketType, u32)>) -> Result<(), Rejection> {
    let mut sums: BTreeMap<&str, (u32, u32)> = BTreeMap::new();
    for (ticket_type, count) in counts.filter(|(ticket_type, _)| !ticket_type.id.is_empty()) {
        let (max, wanted) = sums.entry(&ticket_type.id).or_default();
        (*max, *wanted) = (ticket_type.max_per_order.max(*max), *wanted + count);
    }
    match sums.into_iter().find(|(_, (max, wanted))| wanted > max) {
        Some((id, (max, wanted))) => Err(Violation::TicketTypeQuantity { id: id.into(), min: 1, max, wanted }.into()),
        None => Ok(()),
    }
}
