//! Which seats of a package's home plan can be had for all its dates.
//!
//! A seat that is held or sold on one date cannot be had. One that is *out of use* on a date (blocked, without a price
//! or not in that date's plan) is replaced there by a substitute, unless it is out of use on most dates in its venue.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::PackageDates;
use super::shares::matching_tier;
use crate::catalogue::Showtime;
use crate::catalogue::plan_migration::SeatMatcher;
use crate::catalogue::plans::Plan;
use crate::ids::{PackageId, PlanId, RightId, ShowtimeId};
use crate::selling::inventory::{Cell, Inventory, PlaceState};
use crate::selling::orders::TicketPlace;
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SeatOutlook {
    Free,
    /// It needs a substitute on some date in its own venue.
    Substituted,
    /// With the first date that is in the way.
    Unavailable(PlaceState, ShowtimeId),
    /// It needs a substitute on this date, and nothing like it is left there.
    NoSubstitute(ShowtimeId),
}

/// An included date.
#[derive(Debug)]
pub(super) struct Date<'a> {
    /// Its position among all dates of the package.
    pub(super) nth: usize,
    pub(super) showtime: &'a Showtime,
    pub(super) inventory: Cow<'a, Inventory>,
    is_in_home_venue: bool,
    /// For each tier of the home date, whether this date has a free place that could stand in for one of it.
    has_room: OnceCell<Vec<bool>>,
    has_wheelchair_space: OnceCell<bool>,
}

#[derive(Debug)]
pub struct PackageSeats<'a> {
    state: &'a State,
    pub home: &'a Arc<Showtime>,
    home_inventory: &'a Inventory,
    pub(super) dates: Vec<Date<'a>>,
    matchers: BTreeMap<PlanId, SeatMatcher<'a>>,
    /// The packages whose season tickets may have a seat on one of these dates, each with the first such date.
    sharing: BTreeMap<PackageId, ShowtimeId>,
    /// The rights whose claims do not count.
    pub(super) exempt: BTreeSet<RightId>,
}

impl<'a> PackageSeats<'a> {
    /// `None` if no date is left.
    pub fn new(all: &PackageDates<'a>) -> Option<Self> {
        let (state, home) = (all.state, all.home()?);
        let home_inventory: &Inventory = state.inventory(home.id)?;
        let (mut dates, mut matchers, mut sharing) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
        for (nth, showtime) in all.included() {
            let inventory: &Inventory = state.inventory(showtime.id)?;
            let (from, to) = (home_inventory.plan(), inventory.plan());
            let is_in_home_venue = from.venue == to.venue;
            if is_in_home_venue {
                matchers.entry(to.id).or_insert_with(|| SeatMatcher::new(from, to));
                for package in state.packages_with(showtime.id) {
                    sharing.entry(package).or_insert(showtime.id);
                }
            }
            let (has_room, has_wheelchair_space) = Default::default();
            dates.push(Date {
                nth,
                showtime,
                inventory: Cow::Borrowed(inventory),
                is_in_home_venue,
                has_room,
                has_wheelchair_space,
            });
        }
        Some(Self { state, home, home_inventory, dates, matchers, sharing, exempt: BTreeSet::new() })
    }

    pub fn plan(&self) -> &'a Arc<Plan> {
        self.home_inventory.plan()
    }

    pub(super) fn in_home_venue(&self) -> impl Iterator<Item = &Date<'a>> {
        self.dates.iter().filter(|date| date.is_in_home_venue)
    }

    /// A place of the home plan in a date's plan, whoever has it. `None` if it is not sold there as what it is.
    pub(super) fn counterpart(&self, date: &Date<'_>, place: TicketPlace) -> Option<TicketPlace> {
        let (home, plan) = (self.plan(), date.inventory.plan());
        let found = match place {
            _ if plan.id == home.id => place,
            TicketPlace::Seat(seat) => TicketPlace::Seat(self.matchers.get(&plan.id)?.find(seat)?),
            TicketPlace::Area(area) => {
                let id = &home.areas.get(usize::from(area))?.id;
                TicketPlace::Area(plan.area_index(id).filter(|_| date.is_in_home_venue)?)
            }
        };
        date.showtime.tier_of(plan.category_of(found)?)?;
        (plan.is_wheelchair_space(found) == home.is_wheelchair_space(place)).then_some(found)
    }

    /// A seat that is out of use counts as blocked.
    pub(super) fn state_on(&self, date: &Date<'_>, seat: u32) -> PlaceState {
        let Some(TicketPlace::Seat(found)) = self.counterpart(date, TicketPlace::Seat(seat)) else {
            return PlaceState::Blocked;
        };
        date.inventory.seat(found).map_or(PlaceState::Blocked, Cell::state)
    }

    fn has_substitute(&self, date: &Date<'_>, place: TicketPlace) -> bool {
        let (inventory, plan) = (&date.inventory, date.inventory.plan());
        if self.plan().is_wheelchair_space(place) && !plan.seats.is_empty() {
            return *date.has_wheelchair_space.get_or_init(|| inventory.free_wheelchair_spaces() > 0);
        }
        let has_room = |tier| {
            let matching = matching_tier(date.showtime, tier).map(|(index, _)| index);
            let is_in_tier = |category: &u16| date.showtime.tier_of(*category).map(|(index, _)| index) == matching;
            (0..plan.categories.len() as u16).filter(is_in_tier).any(|one| inventory.has_free_general_place(one))
        };
        let all = date.has_room.get_or_init(|| self.home.details.prices.tiers.iter().map(has_room).collect());
        let tier = self.plan().category_of(place).and_then(|category| self.home.tier_of(category));
        tier.is_none_or(|(index, _)| all.get(usize::from(index)) == Some(&true))
    }

    /// The first date on which a place is out of use, and has no substitute.
    fn without_substitute(&self, place: TicketPlace) -> Option<ShowtimeId> {
        let is_out_of_use = |date: &&Date<'_>| match place {
            TicketPlace::Seat(seat) => self.state_on(date, seat) == PlaceState::Blocked,
            TicketPlace::Area(_) => self.counterpart(date, place).is_none(),
        };
        let mut dates = self.dates.iter().filter(|date| !self.has_substitute(date, place));
        dates.find(is_out_of_use).map(|date| date.showtime.id)
    }

    /// A date on which the seat is a subscriber's. The evenings that they give up are sold singly, but it stays theirs.
    pub(super) fn claim_to(&self, seat: u32) -> Option<ShowtimeId> {
        let (venue, id) = (self.plan().venue, &self.plan().seats.get(seat as usize)?.id);
        let mut claimed =
            self.sharing.iter().filter(|(package, _)| self.state.is_claimed(**package, venue, id, &self.exempt));
        claimed.next().map(|(_, date)| *date)
    }

    pub fn outlook(&self, seat: u32) -> SeatOutlook {
        let (mut dates, mut out_of_use, mut first) = (0, 0, None);
        for date in self.in_home_venue() {
            dates += 1;
            match self.state_on(date, seat) {
                PlaceState::Free => {}
                PlaceState::Blocked => (out_of_use, first) = (out_of_use + 1, first.or(Some(date.showtime.id))),
                taken @ (PlaceState::Held | PlaceState::Sold) => {
                    return SeatOutlook::Unavailable(taken, date.showtime.id);
                }
            }
        }
        match (self.claim_to(seat), first) {
            (Some(date), _) => SeatOutlook::Unavailable(PlaceState::Sold, date),
            (None, Some(date)) if out_of_use * 2 > dates => SeatOutlook::Unavailable(PlaceState::Blocked, date),
            (None, first) => {
                let usual = first.map_or(SeatOutlook::Free, |_| SeatOutlook::Substituted);
                self.without_substitute(TicketPlace::Seat(seat)).map_or(usual, SeatOutlook::NoSubstitute)
            }
        }
    }

    /// The fewest free places that an area has on any date, with that date.
    pub fn free_in_area(&self, area: u16) -> Option<(u32, ShowtimeId)> {
        let free = |date: &Date<'_>| {
            let TicketPlace::Area(found) = self.counterpart(date, TicketPlace::Area(area))? else { return None };
            Some((date.inventory.area(found)?.free, date.showtime.id))
        };
        let full = self.without_substitute(TicketPlace::Area(area)).map(|date| (0, date));
        self.in_home_venue().filter_map(free).chain(full).min_by_key(|(free, _)| *free)
    }

    /// A scratch copy of the home date's inventory, in which each of `seats` is free if it can be had for all dates.
    pub fn inventory(&self, seats: impl Iterator<Item = u32>) -> Inventory {
        let (taken, free): (Vec<u32>, Vec<u32>) =
            seats.partition(|seat| !matches!(self.outlook(*seat), SeatOutlook::Free | SeatOutlook::Substituted));
        let mut inventory = self.home_inventory.with_free(&free, &[]);
        inventory.mark_taken(&taken, &[]);
        inventory
    }

    pub(super) fn rules(&self) -> u32 {
        self.state.meta().rules_version
    }

    pub(super) fn has_orphan_rule(&self) -> bool {
        self.home_inventory.orphan_rule_applies(self.home)
    }
}
