//! Pairs the new places of an exchange with its old tickets.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::catalogue::prices::{PriceTier, Prices, TicketType};
use crate::ids::{EventId, ShowtimeId, TicketId};
use crate::rules_version;
use crate::selling::orders::{Order, OrderPart, Ticket, TicketPlace};
use crate::state::State;

/// A ticket or a new place, by the ids that mean the same at every showtime.
#[derive(Debug, Clone, Default)]
pub(super) struct PlaceIds {
    pub(super) event: EventId,
    pub(super) showtime: ShowtimeId,
    pub(super) place: Box<str>,
    pub(super) tier: Box<str>,
    pub(super) ticket_type: Box<str>,
}

impl PlaceIds {
    fn new(state: &State, part: &OrderPart, place: TicketPlace, line: u16) -> Self {
        let (prices, line) = (prices_of(state, part), part.places.line(line).copied().unwrap_or_default());
        let place = state.plan(part.places.plan).and_then(|plan| match place {
            TicketPlace::Seat(seat) => Some(plan.seats.get(seat as usize)?.id.clone()),
            TicketPlace::Area(area) => Some(plan.areas.get(usize::from(area))?.id.clone()),
        });
        let showtime = state.showtime(part.showtime);
        let tier = prices.tier(line.tier).map_or_default(|tier| tier.id.clone());
        let own_type = prices.ticket_type(line.tier, line.ticket_type).filter(|found| !found.id.is_empty());
        // The only price of a tier has no id, and has become its default type if it has got others since.
        let first_type = || {
            let tiers = &showtime.filter(|_| state.follows(rules_version::FIRST_TYPES))?.details.prices.tiers;
            Some(tiers.iter().find(|now| now.id == tier)?.default_type()?.1)
        };
        Self {
            event: showtime.map_or_default(|showtime| showtime.event),
            showtime: part.showtime,
            place: place.unwrap_or_default(),
            ticket_type: own_type.or_else(first_type).map_or_default(|found| found.id.clone()),
            tier,
        }
    }

    pub(super) fn of_type(showtime: &Showtime, tier: &PriceTier, ticket_type: &TicketType) -> Self {
        let (tier, ticket_type) = (tier.id.clone(), ticket_type.id.clone());
        Self { event: showtime.event, showtime: showtime.id, place: Box::default(), tier, ticket_type }
    }

    pub(super) fn of_ticket(state: &State, order: &Order, ticket: &Ticket) -> Self {
        order.part_of(ticket).map_or_default(|part| Self::new(state, part, ticket.place, ticket.line))
    }

    /// In the order in which the parts' tickets are issued.
    pub(super) fn of_parts(state: &State, parts: &[OrderPart]) -> Vec<Self> {
        let units = parts.iter().flat_map(|part| part.places.units().map(move |unit| (part, unit)));
        units.map(|(part, unit)| Self::new(state, part, unit.place, unit.line)).collect()
    }

    pub(super) fn kind(&self) -> (EventId, &str, &str) {
        (self.event, &self.tier, &self.ticket_type)
    }
}

pub(super) fn prices_of(state: &State, part: &OrderPart) -> Arc<Prices> {
    state.prices_of(part.showtime, part.places.prices).unwrap_or_default()
}

/// For each new place, the old ticket that is most like it. `by_place` pairs the tickets of an area in their order,
/// whatever their types.
pub(super) fn pair<'a>(
    state: &State,
    order: &Order,
    old: &'a [Ticket],
    parts: &[OrderPart],
    by_place: bool,
) -> Vec<Option<&'a Ticket>> {
    type Key = for<'i> fn(&'i PlaceIds) -> (u128, &'i str, &'i str);
    let keys: [Key; 6] = [
        if by_place {
            |ids| (ids.showtime.0, &ids.place, "")
        } else {
            |ids| (ids.showtime.0, &ids.tier, &ids.ticket_type)
        },
        |ids| (ids.event.0, &ids.place, &ids.ticket_type),
        |ids| (ids.event.0, &ids.tier, &ids.ticket_type),
        |ids| (ids.event.0, "", &ids.ticket_type),
        |ids| (ids.event.0, "", ""),
        |_| (0, "", ""),
    ];
    let described: Vec<_> = old.iter().map(|ticket| (ticket, PlaceIds::of_ticket(state, order, ticket))).collect();
    let (mut unpaired, new): (Vec<_>, _) = (described.iter().collect(), PlaceIds::of_parts(state, parts));
    let mut pairs = vec![None; new.len()];
    for key in keys {
        let mut groups: BTreeMap<_, VecDeque<_>> = BTreeMap::new();
        for entry in unpaired {
            groups.entry(key(&entry.1)).or_default().push_back(entry);
        }
        for (pair, ids) in pairs.iter_mut().zip(&new).filter(|(pair, _)| pair.is_none()) {
            *pair = groups.get_mut(&key(ids)).and_then(VecDeque::pop_front).map(|(ticket, _)| *ticket);
        }
        unpaired = groups.into_values().flatten().collect();
    }
    pairs
}

pub(super) fn ticket_ids(pairs: Vec<Option<&Ticket>>) -> impl Iterator<Item = Option<TicketId>> {
    pairs.into_iter().map(|ticket| Some(ticket?.id))
}
