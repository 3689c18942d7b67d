//! Migrating a showtime to another plan version while places are held, sold or blocked. Every such place must have a
//! counterpart in the new plan, or the change is rejected.
//!
//! Seats are matched by id. An id that the import generated for a duplicate (it contains `~`) is not stable between
//! versions. Such a seat, or one whose id is gone, is matched by section, row and number, provided that these are
//! unique in both plans. Areas are matched by id, or likewise by name. Two places are never mapped to the same one.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::catalogue::plans::{Plan, Seat};
use crate::catalogue::prices::check::check as check_prices;
use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::{ShowtimeDetails, blocks, showtimes};
use crate::command::AreaQuantity;
use crate::command::rejection::{Rejection, Resource};
use crate::ids::{OrderId, PlanId, ShowtimeId};
use crate::selling::holds;
use crate::selling::inventory::{Inventory, PlaceState};
use crate::selling::orders::{self, TicketPlace};
use crate::state::{Context, State};

/// A rejection lists at most this many lost seats, repriced seats and lost areas each; the rest are omitted.
const LISTED_MAX: usize = 100;
/// A seat number that is valid in no plan, given to refunded tickets whose seat is not in the new plan.
const NO_SEAT: u32 = u32::MAX;
const NO_AREA: u16 = u16::MAX;

/// The price tier of each category, in the old plan and in the new one.
#[derive(Debug, Clone, Copy)]
pub struct CategoryTiers<'a> {
    pub old: &'a [Option<u16>],
    pub new: &'a [Option<u16>],
}

/// The mapping of a showtime's held, sold and blocked places to a new plan.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PlanMigration {
    /// Pairs of old and new seat number, sorted by the old one.
    pub seats: Vec<(u32, u32)>,
    /// Seats in use that have no counterpart in the new plan.
    pub lost: Vec<u32>,
    /// Seats in use whose price tier would change.
    pub repriced: Vec<u32>,
    /// Pairs of old and new area index, sorted by the old one.
    pub areas: Vec<(u16, u16)>,
    /// Areas of the old plan that are missing from the new one, are too small there, or would change their price tier.
    pub lost_areas: Vec<u16>,
}

/// A seat's section, row and number.
type Label<'a> = (&'a str, &'a str, &'a str);

fn label<'a>(plan: &'a Plan, seat: &'a Seat) -> Label<'a> {
    let row = plan.row_of(seat);
    let section = row.and_then(|r| plan.sections.get(usize::from(r.section))).map_or("", |s| &s.name);
    (section, row.map_or("", |r| &r.label), &seat.number)
}

/// The number of the seat in `plan` that has the same id as `seat`, which is from another version.
fn by_id(plan: &Plan, seat: &Seat) -> Option<u32> {
    if seat.id.contains('~') { None } else { plan.seat_number(&seat.id) }
}

/// Collects values by key. A key that occurs more than once maps to `None`.
fn unique_by_key<K: Ord, V>(named: impl Iterator<Item = (K, V)>) -> BTreeMap<K, Option<V>> {
    let mut all = BTreeMap::new();
    for (name, value) in named {
        all.entry(name).and_modify(|slot| *slot = None).or_insert(Some(value));
    }
    all
}

/// The seats of `plan` that have no match by id in `other`, keyed by label. An ambiguous label maps to `None`.
fn by_label<'a>(plan: &'a Plan, other: &Plan) -> ByLabel<'a> {
    unique_by_key((0..).zip(&plan.seats).filter(|(_, s)| by_id(other, s).is_none()).map(|(n, s)| (label(plan, s), n)))
}

type ByLabel<'a> = BTreeMap<Label<'a>, Option<u32>>;

/// Finds the seats of one plan in another plan of the same venue: by id, or else by label.
#[derive(Debug)]
pub(crate) struct SeatMatcher<'a> {
    from: &'a Plan,
    to: &'a Plan,
    labels: OnceCell<(ByLabel<'a>, ByLabel<'a>)>,
}

impl<'a> SeatMatcher<'a> {
    pub(crate) const fn new(from: &'a Plan, to: &'a Plan) -> Self {
        Self { from, to, labels: OnceCell::new() }
    }

    pub(crate) fn find(&self, number: u32) -> Option<u32> {
        let Self { from, to, .. } = *self;
        let seat = from.seats.get(number as usize)?;
        by_id(to, seat).or_else(|| {
            let (old, new) = self.labels.get_or_init(|| (by_label(from, to), by_label(to, from)));
            let name = label(from, seat);
            old.get(&name).copied().flatten().and(new.get(&name).copied().flatten())
        })
    }
}

impl PlanMigration {
    /// Matches every place in use to the new plan.
    pub fn new(inventory: &Inventory, plan: &Plan, tiers: CategoryTiers<'_>) -> Self {
        let before = inventory.plan();
        let mut migration = Self::default();
        let matcher = SeatMatcher::new(before, plan);
        let used = (0..).zip(inventory.seats()).filter(|(_, cell)| cell.state() != PlaceState::Free);
        for (number, _) in used {
            let Some(seat) = before.seats.get(number as usize) else { continue };
            let Some(found) = matcher.find(number) else {
                migration.lost.push(number);
                continue;
            };
            migration.seats.push((number, found));
            let category = plan.seats.get(found as usize).map_or(u16::MAX, |s| s.category);
            if tier(tiers.old, Some(seat.category)) != tier(tiers.new, Some(category)) {
                migration.repriced.push(number);
            }
        }
        migration.match_areas(inventory, plan, tiers);
        migration
    }

    fn match_areas(&mut self, inventory: &Inventory, plan: &Plan, CategoryTiers { old, new }: CategoryTiers<'_>) {
        let before = inventory.plan();
        let by_name = |source: &Plan, other: &Plan| -> BTreeMap<Box<str>, Option<u16>> {
            let unmatched = source.areas.iter().enumerate().filter(|(_, a)| other.area_index(&a.id).is_none());
            unique_by_key(unmatched.map(|(n, a)| (a.name.clone(), n as u16)))
        };
        let (old_by_name, new_by_name) = (by_name(before, plan), by_name(plan, before));
        for ((index, area), counts) in (0_u16..).zip(&before.areas).zip(inventory.areas()) {
            let used = area.capacity.saturating_sub(counts.free);
            if used == 0 {
                continue;
            }
            let same_name =
                || old_by_name.get(&area.name).copied().flatten().and(new_by_name.get(&area.name).copied().flatten());
            let found = plan.area_index(&area.id).or_else(same_name);
            let fits = found.and_then(|f| plan.areas.get(usize::from(f))).is_some_and(|new_area| {
                new_area.capacity >= used && tier(old, area.category) == tier(new, new_area.category)
            });
            match found.filter(|_| fits) {
                Some(found) => self.areas.push((index, found)),
                None => self.lost_areas.push(index),
            }
        }
    }

    /// Calculates the migration that changing a showtime to these details would need, without applying it. Fails if the
    /// showtime or the plan does not exist, or if the tiers do not fit the plan.
    pub fn dry_run(state: &State, showtime: ShowtimeId, details: &ShowtimeDetails) -> Result<Self, Rejection> {
        let current = state.catalogue.showtimes.get(&showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
        let inventory = state.inventory(showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
        let plan = showtimes::plan_of(state, details, current.organization)?;
        let tiers = check_prices(&details.prices, &plan)?;
        Ok(Self::new(inventory, &plan, CategoryTiers { old: &current.tier_of_category, new: &tiers }))
    }

    /// Whether every place has a counterpart in the same price tier.
    pub fn is_complete(&self) -> bool {
        self.lost.is_empty() && self.repriced.is_empty() && self.lost_areas.is_empty()
    }

    /// The rejection for an incomplete migration, which lists up to [`LISTED_MAX`] places of each kind.
    pub(crate) fn rejection(&self) -> Rejection {
        let first = |all: &[u32]| all.iter().copied().take(LISTED_MAX).collect();
        let areas = self.lost_areas.iter().copied().take(LISTED_MAX).collect();
        Rejection::PlacesInUse { lost: first(&self.lost), repriced: first(&self.repriced), areas }
    }

    fn mapped_seat(&self, old: u32) -> Option<u32> {
        let at = self.seats.binary_search_by_key(&old, |(from, _)| *from).ok();
        at.and_then(|at| self.seats.get(at)).map(|(_, to)| *to)
    }

    fn mapped_area(&self, old: u16) -> Option<u16> {
        let at = self.areas.binary_search_by_key(&old, |(from, _)| *from).ok();
        at.and_then(|at| self.areas.get(at)).map(|(_, to)| *to)
    }
}

/// Translates seat and area numbers from the old plan to the new one.
pub(crate) struct Renumbering<'a> {
    migration: &'a PlanMigration,
    old: Arc<Plan>,
    new: Arc<Plan>,
}

impl Renumbering<'_> {
    /// A seat that is no longer in use, such as that of a refunded ticket, is matched by id only.
    fn seat(&self, old: u32) -> u32 {
        let match_by_id = || by_id(&self.new, self.old.seats.get(old as usize)?);
        self.migration.mapped_seat(old).or_else(match_by_id).unwrap_or(NO_SEAT)
    }

    fn area(&self, old: u16) -> u16 {
        let match_by_id = || self.new.area_index(&self.old.areas.get(usize::from(old))?.id);
        self.migration.mapped_area(old).or_else(match_by_id).unwrap_or(NO_AREA)
    }

    pub(crate) fn plan(&self) -> PlanId {
        self.new.id
    }

    pub(crate) fn seats_and_areas(&self, seats: &mut [u32], areas: &mut [AreaQuantity]) {
        for seat in seats.iter_mut() {
            *seat = self.seat(*seat);
        }
        for AreaQuantity { area, .. } in areas.iter_mut() {
            *area = self.area(*area);
        }
    }

    pub(crate) fn places(&self, places: &mut PricedPlaces) {
        places.plan = self.new.id;
        places.seats.iter_mut().for_each(|s| s.seat = self.seat(s.seat));
        places.areas.iter_mut().for_each(|a| a.area = self.area(a.area));
    }
}

fn tier(tier_of_category: &[Option<u16>], category: Option<u16>) -> Option<u16> {
    tier_of_category.get(usize::from(category?)).copied().flatten()
}

/// Applies a complete migration to the inventory and to all owners of places. Ended holds and orders keep their old
/// plan.
pub(crate) fn apply(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    migration: &PlanMigration,
    fresh: Inventory,
) {
    let Some(inventory) = state.inventory(showtime) else { return };
    let to = Renumbering { migration, old: inventory.plan().clone(), new: fresh.plan().clone() };
    state.inventories.change_plan(cx, showtime, fresh, migration);
    holds::renumber(state, cx, showtime, &to);
    blocks::renumber(state, cx, showtime, &to);
    let plan = to.new.id;
    state.waitlists.change_list(&mut cx.journal, showtime, |list| {
        list.plan = plan;
        to.seats_and_areas(&mut list.seats, &mut list.areas);
    });
    let owning = state.orders_of_showtime(showtime).filter(|order| order.place_state().is_some());
    let orders: Vec<OrderId> = owning.map(|order| order.id).collect();
    for id in orders {
        orders::change(state, cx, id, |order, _| {
            for (index, part) in (0_u16..).zip(order.parts.iter_mut()).filter(|(_, p)| p.showtime == showtime) {
                to.places(&mut part.places);
                if let Some(from) = &mut part.from_block {
                    to.seats_and_areas(&mut from.seats, &mut from.areas);
                }
                for ticket in order.tickets.iter_mut().filter(|t| t.part == index) {
                    match &mut ticket.place {
                        TicketPlace::Seat(seat) => *seat = to.seat(*seat),
                        TicketPlace::Area(area) => *area = to.area(*area),
                    }
                }
            }
        });
    }
}
