//! What is probably not meant in a change to a showtime, although the rules allow it.

use std::collections::{BTreeMap, BTreeSet};

use super::Row;
use crate::catalogue::plans::Plan;
use crate::catalogue::prices::vat;
use crate::catalogue::showtimes::CheckedUpdate;
use crate::catalogue::{Showtime, ShowtimeDetails};
use crate::ids::ShowtimeId;
use crate::selling::inventory::{Inventory, PlaceState};
use crate::selling::orders::TicketPlace;
use crate::state::State;
use crate::store::digest;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Warning {
    /// Its prices differ from the others', and would be overwritten.
    OwnPrices,
    /// It would overlap with this showtime, which starts then, in the same venue.
    Clash(ShowtimeId, u64),
    /// It would lose this many places.
    FewerPlaces(u32),
    /// This many sold or held seats would get another label, position, kind or view.
    MovedSeats(u32),
    /// This many places would have no price, which is more than before.
    UnpricedPlaces(u32),
    OtherVenue,
    InThePast,
}

/// The places of a plan whose category is wanted.
fn count_places(plan: &Plan, is_wanted: impl Fn(u16) -> bool) -> u32 {
    let areas = plan.areas.iter().filter(|area| area.category.is_some_and(&is_wanted));
    plan.seats.iter().filter(|seat| is_wanted(seat.category)).count() as u32
        + areas.map(|area| area.capacity).sum::<u32>()
}

pub fn place_count(plan: &Plan) -> u32 {
    count_places(plan, |_| true)
}

/// A seat that keeps its place on the page, or its place relative to the stage, has not moved.
fn has_moved(inventory: &Inventory, plan: &Plan, (from, to): (u32, u32), changed: &BTreeSet<TicketPlace>) -> bool {
    let positions = |plan: &Plan, seat: u32| {
        let (at, stage) = (plan.seats.get(seat as usize).map_or_default(|seat| seat.at), plan.focal_point);
        (at, (at.x_milli.wrapping_sub(stage.x_milli), at.y_milli.wrapping_sub(stage.y_milli)))
    };
    let (old, new) = (positions(inventory.plan(), from), positions(plan, to));
    inventory.seat(from).is_some_and(|cell| cell.state() != PlaceState::Blocked)
        && ((old.0 != new.0 && old.1 != new.1)
            || inventory.plan().label(from) != plan.label(to)
            || changed.contains(&TicketPlace::Seat(from)))
}

/// The warnings that do not depend on other showtimes.
pub(super) fn of(
    state: &State,
    before: &Showtime,
    after: &ShowtimeDetails,
    (checked, changed_places): (&CheckedUpdate, &BTreeSet<TicketPlace>),
    now_ms: u64,
) -> Vec<Warning> {
    let is_backdated = after.starts_at_ms < now_ms && now_ms <= before.details.starts_at_ms;
    let mut found = Vec::from_iter(is_backdated.then_some(Warning::InThePast));
    let Some(inventory) = state.inventory(before.id) else { return found };
    let (old, new) = (inventory.plan(), &checked.plan);
    if let Some(migration) = &checked.migration {
        let lost = place_count(old).saturating_sub(place_count(new));
        let moved =
            migration.seats.iter().filter(|seat| has_moved(inventory, new, **seat, changed_places)).count() as u32;
        found.extend((old.venue != new.venue).then_some(Warning::OtherVenue));
        found.extend((lost > 0).then_some(Warning::FewerPlaces(lost)));
        found.extend((moved > 0).then_some(Warning::MovedSeats(moved)));
    }
    if checked.migration.is_some() || before.tier_of_category != checked.tier_of_category {
        let unpriced = |plan, tiers: &[Option<u16>]| count_places(plan, |at| tiers.get(usize::from(at)) == Some(&None));
        let count = unpriced(new, &checked.tier_of_category);
        found.extend((count > unpriced(old, &before.tier_of_category)).then_some(Warning::UnpricedPlaces(count)));
    }
    found
}

/// Leaves out which seats belong to a tier, because that follows the plan.
fn prices_hash(details: &ShowtimeDetails) -> u128 {
    let tiers: Vec<_> = details.prices.tiers.iter().map(|tier| (&tier.name, tier.fees, &tier.types)).collect();
    digest::hash((details.currency, tiers, &details.prices.fees, vat::with_kinds(&details.prices.taxes)))
}

pub(super) fn mark_own_prices(rows: &mut [Row], model: Option<&ShowtimeDetails>) {
    let hashes: Vec<u128> = rows.iter().map(|row| prices_hash(&row.before.details)).collect();
    let mut counts = BTreeMap::new();
    for hash in &hashes {
        *counts.entry(*hash).or_insert(0_usize) += 1;
    }
    let usual = model.map(prices_hash).or_else(|| hashes.iter().copied().rev().max_by_key(|hash| counts.get(hash)));
    for (row, own) in rows.iter_mut().zip(hashes) {
        let has_prices = row.before.tier_of_category.iter().any(Option::is_some);
        if has_prices && Some(own) != usual && prices_hash(&row.after) != own {
            row.warn(Warning::OwnPrices);
        }
    }
}
