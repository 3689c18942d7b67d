//! The places that a party gets on one date of a package: their own, or substitutes in the same price tier.

use std::collections::BTreeMap;

use super::ResolvedPrice;
use super::seats::{Date, PackageSeats};
use crate::command::{AreaQuantity, BestAvailable};
use crate::selling::best_available;
use crate::selling::inventory::{Inventory, PlaceState};
use crate::selling::orders::TicketPlace;

/// A place of the home plan that a buyer has chosen.
pub(super) struct Chosen<'a> {
    pub(super) place: TicketPlace,
    pub(super) price: &'a ResolvedPrice<'a>,
}

fn mark_taken(inventory: &mut Inventory, place: TicketPlace) {
    match place {
        TicketPlace::Seat(seat) => inventory.mark_taken(&[seat], &[]),
        TicketPlace::Area(area) => inventory.mark_taken(&[], &[AreaQuantity { area, quantity: 1 }]),
    }
}

/// Places for `quantity` people, with those of the `spaces` wheelchair users first. Any tier will do without `tier`.
fn find(
    free: &Inventory,
    date: &Date<'_>,
    tier: Option<&str>,
    (quantity, spaces): (u32, u32),
    rules: u32,
) -> Option<Vec<TicketPlace>> {
    let plan = free.plan();
    let (pick, types) = Default::default();
    let criteria = BestAvailable {
        quantity,
        tier: tier.map(Box::from),
        section: None,
        accessible: spaces,
        spread: 0,
        pick,
        types,
    };
    let picked = best_available::pick(free, date.showtime, &criteria, &[], rules);
    let mut seats: Vec<_> = picked.into_iter().map(TicketPlace::Seat).collect();
    seats.sort_by_key(|seat| !plan.is_wheelchair_space(*seat));
    let found_spaces = seats.iter().filter(|seat| plan.is_wheelchair_space(**seat)).count();
    if (seats.len(), found_spaces) == (quantity as usize, spaces as usize) {
        return Some(seats);
    }
    let has_room = |area: &u16| {
        let sold_as = plan.category_of(TicketPlace::Area(*area)).and_then(|category| date.showtime.tier_of(category));
        sold_as.is_some_and(|(_, found)| tier.is_none_or(|id| *found.id == *id))
            && free.area(*area).is_some_and(|counts| counts.free >= quantity)
    };
    // Only a hall without numbered seats has its wheelchair spaces in an area.
    let area = (0..plan.areas.len() as u16).find(has_room).filter(|_| spaces == 0 || plan.seats.is_empty())?;
    Some(vec![TicketPlace::Area(area); quantity as usize])
}

impl PackageSeats<'_> {
    pub(super) fn own_place(&self, date: &Date<'_>, place: TicketPlace) -> Option<TicketPlace> {
        let is_in_use = |seat| self.state_on(date, seat) == PlaceState::Free;
        self.counterpart(date, place).filter(|_| !matches!(place, TicketPlace::Seat(seat) if !is_in_use(seat)))
    }

    /// Finds substitutes for the members of the party at the positions `moving`.
    fn substitute(
        &self,
        date: &Date<'_>,
        party: &[Chosen<'_>],
        places: &[Option<TicketPlace>],
        moving: &[usize],
        tier: Option<&str>,
    ) -> Option<Vec<(usize, TicketPlace)>> {
        let mut free = Inventory::clone(&date.inventory);
        for place in places.iter().enumerate().filter_map(|(nth, place)| place.filter(|_| !moving.contains(&nth))) {
            mark_taken(&mut free, place);
        }
        let is_space = |nth: &usize| party.get(*nth).is_some_and(|one| self.plan().is_wheelchair_space(one.place));
        let (spaces, others): (Vec<usize>, Vec<usize>) = moving.iter().copied().partition(is_space);
        let find_in = |tier| find(&free, date, tier, (moving.len() as u32, spaces.len() as u32), self.rules());
        // A wheelchair space matters more than the price tier.
        let found = find_in(tier).or_else(|| find_in(None).filter(|_| !spaces.is_empty()))?;
        Some(spaces.into_iter().chain(others).zip(found).collect())
    }

    /// The place of each member of the party on a date, or else the chosen places that have no substitute there.
    pub(super) fn places_on(
        &self,
        date: &Date<'_>,
        party: &[Chosen<'_>],
    ) -> Result<Vec<TicketPlace>, Vec<TicketPlace>> {
        let mut places: Vec<_> = party.iter().map(|one| self.own_place(date, one.place)).collect();
        let mut by_tier: BTreeMap<Option<&str>, Vec<usize>> = BTreeMap::new();
        for (nth, one) in party.iter().enumerate() {
            by_tier.entry(one.price.tier_at(date.showtime).map(|(_, tier)| &*tier.id)).or_default().push(nth);
        }
        for (tier, together) in by_tier {
            let missing: Vec<usize> = together.iter().copied().filter(|nth| places.get(*nth) == Some(&None)).collect();
            if missing.is_empty() {
                continue;
            }
            // People who sit together move together, if there is room.
            let found = [&together, &missing]
                .into_iter()
                .find_map(|moving| self.substitute(date, party, &places, moving, tier));
            let Some(found) = found else {
                return Err(missing.iter().filter_map(|nth| Some(party.get(*nth)?.place)).collect());
            };
            for (nth, place) in found {
                if let Some(slot) = places.get_mut(nth) {
                    *slot = Some(place);
                }
            }
        }
        Ok(places.into_iter().flatten().collect())
    }
}
