//! Suggests places for an exchange: the tickets' own if they are free, or else the best in the same price tiers.

use std::collections::BTreeMap;

use super::pairing::PlaceIds;
use super::pricing::Pricing;
use super::{ExchangeTerms, OldTickets, quote};
use crate::catalogue::Showtime;
use crate::catalogue::prices::places::PricedPlaces;
use crate::command::rejection::{Rejection, Violation};
use crate::command::{AreaTickets, BestAvailable, PlaceHold, Replaced, SeatType, StaffTerms};
use crate::ids::{EventId, HoldId, TicketId};
use crate::selling::inventory::{Inventory, PlaceState};
use crate::selling::orders::{Order, OrderPart, Ticket, TicketPlace};
use crate::selling::{best_available, holds};
use crate::state::State;
use crate::{Added, rules_version};

#[derive(Debug, Clone)]
pub enum ProposedPlaces {
    NotOnSale,
    SoldOut,
    /// There are enough free places, but none like the old ones.
    NoMatch,
    Found {
        places: PricedPlaces,
        are_same: bool,
        difference: i64,
    },
}

/// The old tickets of an exchange, ready to be compared with many showtimes.
#[derive(Debug)]
pub struct ExchangeSearch<'a> {
    state: &'a State,
    order: &'a Order,
    old: OldTickets<'a>,
    ids: Vec<PlaceIds>,
    terms: ExchangeTerms,
    by_staff: bool,
    now_ms: u64,
}

impl<'a> ExchangeSearch<'a> {
    pub fn new(
        state: &'a State,
        order: &'a Order,
        tickets: &[TicketId],
        by_staff: bool,
        now_ms: u64,
    ) -> Result<Self, Rejection> {
        let old = OldTickets::new(state, order, tickets)?;
        let terms = quote::terms(state, order, &old.tickets, by_staff.then(StaffTerms::default), now_ms)?;
        let ids = old.tickets.iter().map(|ticket| PlaceIds::of_ticket(state, order, ticket)).collect();
        Ok(Self { state, order, old, ids, terms, by_staff, now_ms })
    }

    /// Checks that the tickets may be exchanged for the event, which by default is their own.
    pub fn target(&self, event: Option<EventId>) -> Result<EventId, Rejection> {
        let event = event.or_else(|| Some(self.ids.first()?.event)).unwrap_or_default();
        let is_allowed = self.terms.allows_any_event || self.ids.iter().all(|ids| ids.event == event);
        if is_allowed { Ok(event) } else { Err(Violation::ExchangeTarget.into()) }
    }

    pub fn is_current(&self, showtime: &Showtime) -> bool {
        self.ids.iter().all(|ids| ids.showtime == showtime.id)
    }

    pub fn propose(&self, showtime: &Showtime) -> ProposedPlaces {
        let is_on_sale = holds::check_on_sale(self.state, showtime, self.now_ms).is_ok()
            && showtime.details.currency == self.order.total.currency;
        let Some(inventory) = self.state.inventory(showtime.id).filter(|_| is_on_sale) else {
            return ProposedPlaces::NotOnSale;
        };
        if (inventory.total().get(PlaceState::Free) as usize) < self.old.tickets.len() {
            return ProposedPlaces::SoldOut;
        }
        let same = self.priced(showtime, inventory, &self.same_places(inventory));
        let are_same = same.is_some();
        let Some(places) = same.or_else(|| self.priced(showtime, inventory, &self.other_places(showtime, inventory)))
        else {
            return ProposedPlaces::NoMatch;
        };
        let (hold, shared) = (HoldId::default(), places.clone().into());
        let part = OrderPart { hold, showtime: showtime.id, serial: 0, places: shared, from_block: None };
        let Self { terms, by_staff, now_ms, .. } = *self;
        match (Pricing { old: &self.old, terms, by_staff, waives_difference: false, now_ms }).price(&[part], 0) {
            Ok(priced) => ProposedPlaces::Found { places, are_same, difference: priced.amounts.difference() },
            Err(_) => ProposedPlaces::NoMatch,
        }
    }

    /// The free wheelchair spaces at any price; `None` if none of the tickets is for one.
    pub fn wheelchair_spaces(&self, showtime: &Showtime) -> Option<usize> {
        let is_needed = self.old.tickets.iter().any(|ticket| self.is_wheelchair_space(ticket));
        self.state.inventory(showtime.id).filter(|_| is_needed).map(|inventory| inventory.free_wheelchair_spaces())
    }

    /// What a hold of the proposed places must name, if the rules in force take that.
    pub fn replaced(&self) -> Option<Replaced> {
        let tickets = self.old.by_id.keys().copied().collect();
        self.state.follows(rules_version::TERMS).then_some(Replaced { order: self.order.id, tickets })
    }

    fn same_places(&self, inventory: &Inventory) -> Vec<Option<TicketPlace>> {
        let plan = inventory.plan();
        let same = |(ticket, ids): (&Ticket, &PlaceIds)| match ticket.place {
            TicketPlace::Seat(_) => {
                // Every hall has a seat A1.
                let old_plan = self.state.plan(self.order.part_of(ticket)?.places.plan)?;
                let place = TicketPlace::Seat(plan.seat_number(&ids.place).filter(|_| old_plan.venue == plan.venue)?);
                // Another plan of the same hall may have an ordinary seat there.
                Some(place).filter(|place| plan.is_wheelchair_space(*place) || !self.is_wheelchair_space(ticket))
            }
            TicketPlace::Area(_) => plan.area_index(&ids.place).map(TicketPlace::Area),
        };
        self.old.tickets.iter().zip(&self.ids).map(same).collect()
    }

    fn is_wheelchair_space(&self, ticket: &Ticket) -> bool {
        let plan = self.order.part_of(ticket).and_then(|part| self.state.plan(part.places.plan));
        plan.is_some_and(|plan| plan.is_wheelchair_space(ticket.place))
    }

    fn other_places(&self, showtime: &Showtime, inventory: &Inventory) -> Vec<Option<TicketPlace>> {
        let (mut places, mut taken) = (self.same_places(inventory), Vec::new());
        let mut by_tier: BTreeMap<Option<&str>, (u32, Vec<&mut Option<TicketPlace>>)> = BTreeMap::new();
        for ((ticket, ids), place) in self.old.tickets.iter().zip(&self.ids).zip(&mut places) {
            if !matches!(place, Some(TicketPlace::Area(_))) {
                let has_tier = showtime.details.prices.tiers.iter().any(|tier| tier.id == ids.tier);
                let (accessible, group) = by_tier.entry(has_tier.then_some(&ids.tier)).or_default();
                // The wheelchair spaces come first, here and among the picked seats.
                let is_space = self.is_wheelchair_space(ticket);
                group.insert(if is_space { *accessible as usize } else { group.len() }, place);
                *accessible += u32::from(is_space);
            }
        }
        for (tier, (accessible, group)) in by_tier {
            let (quantity, tier) = (group.len() as u32, tier.map(Box::from));
            let (pick, types) = Default::default();
            let criteria = BestAvailable { quantity, tier, section: None, accessible, spread: 0, pick, types };
            let mut picked =
                best_available::pick(inventory, showtime, &criteria, &taken, self.state.meta().rules_version);
            picked.sort_by_key(|seat| !inventory.plan().is_wheelchair_space(TicketPlace::Seat(*seat)));
            for (nth, place) in group.into_iter().enumerate() {
                *place = picked.get(nth).copied().map(TicketPlace::Seat);
            }
            taken.extend(picked);
        }
        places
    }

    /// Prices the places as a hold would, each with its old ticket's type if the caller can have that there.
    fn priced(
        &self,
        showtime: &Showtime,
        inventory: &Inventory,
        places: &[Option<TicketPlace>],
    ) -> Option<PricedPlaces> {
        let with = |keeps_companions| self.priced_with(showtime, inventory, places, keeps_companions);
        // A companion who changes date alone pays like everybody else.
        with(true).or_else(|| showtime.details.prices.has_companion_types().then(|| with(false))?)
    }

    fn priced_with(
        &self,
        showtime: &Showtime,
        inventory: &Inventory,
        places: &[Option<TicketPlace>],
        keeps_companions: bool,
    ) -> Option<PricedPlaces> {
        let (mut seats, mut types, mut areas) = (Vec::new(), Vec::new(), BTreeMap::<_, u32>::new());
        let replaced = self.replaced();
        for ((place, ids), ticket) in places.iter().zip(&self.ids).zip(&self.old.tickets) {
            let (_, tier) = showtime.tier_of(inventory.plan().category_of((*place)?)?)?;
            let old = self.old.by_id.get(&ticket.id).filter(|_| replaced.is_some());
            let is_kept =
                |found| old.is_some_and(|old| old.may_have_type(self.state, &PlaceIds::of_type(showtime, tier, found)));
            let same_type =
                tier.type_by_id(&ids.ticket_type).filter(|(_, found)| self.by_staff || !found.hidden || is_kept(found));
            let same_type = same_type.filter(|(_, found)| keeps_companions || found.companion.is_none());
            let ticket_type = same_type.map(|_| ids.ticket_type.clone());
            match (*place)? {
                TicketPlace::Seat(seat) => {
                    seats.push(seat);
                    types.extend(ticket_type.map(|ticket_type| SeatType { seat, ticket_type }));
                }
                TicketPlace::Area(area) => *areas.entry((area, ticket_type)).or_default() += 1,
            }
        }
        let areas =
            areas.into_iter().map(|((area, ticket_type), quantity)| AreaTickets { area, quantity, ticket_type });
        let wanted = PlaceHold {
            id: HoldId::default(),
            showtime: showtime.id,
            plan: showtime.details.plan,
            seats,
            best: None,
            areas: areas.collect(),
            types,
            voucher: None,
            replaces: Added(replaced.map(Box::new)),
            access: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        };
        holds::price_as_hold(self.state, showtime, &wanted, self.by_staff, self.now_ms).ok()
    }
}
