//! Finds the places of a right on each date, and blocks them.
//!
//! A subscriber is treated more kindly than a new buyer: a seat that is sold on a few dates stays theirs, and they get
//! substitutes there.

use std::borrow::Cow;

use itertools::Itertools as _;

use super::{Obstacle, SeatRight};
use crate::catalogue::blocks::{self, Block};
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{AreaQuantity, BestAvailable};
use crate::ids::{SeasonTicketId, ShowtimeId};
use crate::selling::best_available;
use crate::selling::inventory::{Inventory, PlaceState};
use crate::selling::orders::TicketPlace;
use crate::selling::packages::holding::season_seat;
use crate::selling::packages::seats::Date;
use crate::selling::packages::substitutes::Chosen;
use crate::selling::packages::{Package, PackageDates, PackageSeats, ResolvedPrice, SeasonSeat};
use crate::state::{Context, State};
use crate::{Added, rules_version};

/// The places of a party on each included date.
pub(super) type Places = Vec<(ShowtimeId, Vec<TicketPlace>)>;

/// A party with seats of the home plan.
pub(super) struct Seated {
    pub(super) seats: Box<[SeasonSeat]>,
    pub(super) places: Places,
}

/// A place of the home plan, with the id of the ticket type that its holder would like to keep.
pub(super) type Member<'t> = (TicketPlace, &'t str);

/// What a seat must be like for a party to have it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Demand {
    /// Free on at least half of the dates.
    MostlyFree,
    /// No other subscriber's. An offer stands however many substitutes it has come to need.
    Unclaimed,
}

impl Demand {
    /// For seats that have been offered already, under rules that have had this since `version`.
    pub(super) fn of_offer(state: &State, version: u32) -> Self {
        if state.follows(version) { Self::Unclaimed } else { Self::MostlyFree }
    }
}

pub(super) struct Seating<'a> {
    pub(super) dates: PackageDates<'a>,
    pub(super) seats: PackageSeats<'a>,
    pub(super) prices: Vec<ResolvedPrice<'a>>,
    pub(super) demand: Demand,
}

impl From<Obstacle> for Rejection {
    fn from(obstacle: Obstacle) -> Self {
        match obstacle {
            Obstacle::OutOfUse => Conflict::RightSeatOutOfUse,
            Obstacle::Taken => Conflict::RightSeatTaken,
            Obstacle::NoPrice => Conflict::RightWithoutPrice,
            Obstacle::NoSubstitute(_) => Conflict::RightWithoutSubstitute,
        }
        .into()
    }
}

pub(crate) fn seats_and_areas(places: &[TicketPlace]) -> (Box<[u32]>, Box<[AreaQuantity]>) {
    let (seats, areas): (Vec<u32>, Vec<u16>) = places.iter().partition_map(|place| match *place {
        TicketPlace::Seat(seat) => itertools::Either::Left(seat),
        TicketPlace::Area(area) => itertools::Either::Right(area),
    });
    let areas = areas.into_iter().sorted().dedup_with_count();
    (seats.into(), areas.map(|(count, area)| AreaQuantity { area, quantity: count as u32 }).collect())
}

pub(super) fn places_of(block: &Block) -> Vec<TicketPlace> {
    let areas = block.areas.iter().flat_map(|one| vec![TicketPlace::Area(one.area); one.quantity as usize]);
    block.seats.iter().copied().map(TicketPlace::Seat).chain(areas).collect()
}

impl<'a> Seating<'a> {
    pub(super) fn new(state: &'a State, package: &'a Package, now_ms: u64) -> Result<Self, Rejection> {
        let dates = PackageDates::for_renewal(state, package, now_ms);
        let seats = PackageSeats::new(&dates).ok_or(Rejection::NotOnSale { from_ms: None })?;
        Ok(Self { prices: dates.prices()?, dates, seats, demand: Demand::MostlyFree })
    }

    pub(super) fn of(state: &'a State, right: &SeatRight, now_ms: u64) -> Result<Self, Rejection> {
        Self::new(state, state.package(right.package).ok_or(Rejection::NotOnSale { from_ms: None })?, now_ms)
    }

    fn block_of(&self, right: &SeatRight, date: &Date<'_>) -> Option<&'a Block> {
        self.dates.state.block(right.block_id(date.showtime.id)).map(|block| &**block)
    }

    /// From now on, treats the right's places as free.
    pub(super) fn set_aside(&mut self, right: &SeatRight) {
        self.seats.exempt.insert(right.id);
        for date in &mut self.seats.dates {
            if let Some(block) = self.dates.state.block(right.block_id(date.showtime.id)) {
                date.inventory = Cow::Owned(date.inventory.with_free(&block.seats, &block.areas));
            }
        }
    }

    /// From now on, treats the places as taken.
    pub(super) fn take(&mut self, places: &Places) {
        for (date, (_, places)) in self.seats.dates.iter_mut().zip(places) {
            let (seats, areas) = seats_and_areas(places);
            date.inventory.to_mut().mark_taken(&seats, &areas);
        }
    }

    /// Undoes `take`.
    pub(super) fn give_back(&mut self, places: &Places) {
        for (date, (_, places)) in self.seats.dates.iter_mut().zip(places) {
            let (seats, areas) = seats_and_areas(places);
            date.inventory = Cow::Owned(date.inventory.with_free(&seats, &areas));
        }
    }

    /// A seat of any plan in the home plan: by its id, or else by its label.
    pub(super) fn locate(&self, seat: &SeasonSeat) -> Option<TicketPlace> {
        let plan = Some(self.seats.plan()).filter(|plan| plan.venue == seat.venue)?;
        let by_label = || {
            let mut alike = (0..).zip(&plan.seats).filter(|(_, other)| seat.label.ends_with(&*other.number));
            alike.find_map(|(number, _)| (*plan.label(number) == *seat.label).then_some(number))
        };
        let place = if seat.is_area {
            TicketPlace::Area(plan.area_index(&seat.place)?)
        } else {
            TicketPlace::Seat(plan.seat_number(&seat.place).or_else(by_label)?)
        };
        (plan.is_wheelchair_space(place) == seat.is_wheelchair_space()).then_some(place)
    }

    pub(super) fn members<'r>(&self, right: &'r SeatRight) -> Result<Vec<Member<'r>>, Obstacle> {
        let member = |seat: &'r SeasonSeat| Some((self.locate(seat)?, &*seat.ticket_type.0));
        right.seats.iter().map(member).collect::<Option<_>>().ok_or(Obstacle::OutOfUse)
    }

    /// The party in other places. Wheelchair users get the spaces, and everybody keeps their ticket type.
    pub(super) fn members_at<'r>(&self, right: &'r SeatRight, places: &[TicketPlace]) -> Vec<Member<'r>> {
        let places = places.iter().copied().sorted_by_key(|place| !self.seats.plan().is_wheelchair_space(*place));
        let mut members = right.seats.iter().sorted_by_key(|seat| !seat.is_wheelchair_space()).collect_vec();
        // Those who stay where they are come first, or dropping one seat would shift the types of the others.
        let mut staying =
            |place| members.iter().position(|seat| self.locate(seat) == Some(place)).map(|nth| members.remove(nth));
        let places = places.map(|place| (place, staying(place))).collect_vec();
        let mut moving = members.into_iter();
        let type_of = |seat: Option<&'r SeasonSeat>| seat.map_or("", |seat| &*seat.ticket_type.0);
        places.into_iter().map(|(place, own)| (place, type_of(own.or_else(|| moving.next())))).collect()
    }

    /// The prices of the tier that a place is in, with that of its usual ticket type first.
    pub(super) fn prices_at(&self, place: TicketPlace) -> impl Iterator<Item = &ResolvedPrice<'a>> {
        let home = self.seats.home;
        let tier = self.seats.plan().category_of(place).and_then(|category| home.tier_of(category));
        let is_in_tier = |price: &&ResolvedPrice<'_>| price.tier_at(home).zip(tier).is_some_and(|(a, b)| a.0 == b.0);
        let usual = tier.and_then(|(_, tier)| tier.default_type()).map(|(_, usual)| &usual.id);
        let rank =
            |price: &&ResolvedPrice<'_>| (Some(&price.ticket_type.id) != usual, std::cmp::Reverse(price.entered.price));
        self.prices.iter().filter(is_in_tier).sorted_by_key(rank)
    }

    /// A ticket type that the tier lacks gives way to its usual one.
    pub(super) fn party(&self, members: &[Member<'_>]) -> Result<Vec<Chosen<'_>>, Obstacle> {
        let chosen = |&(place, ticket_type): &Member<'_>| {
            let same = self.prices_at(place).find(|price| *price.ticket_type.id == *ticket_type);
            Some(Chosen { place, price: same.or_else(|| self.prices_at(place).next())? })
        };
        members.iter().map(chosen).collect::<Option<_>>().ok_or(Obstacle::NoPrice)
    }

    /// What the party pays for the included dates, in minor units.
    pub(super) fn price(&self, members: &[Member<'_>]) -> Result<i64, Obstacle> {
        Ok(self.party(members)?.iter().map(|one| one.price.costs(&self.dates).0).sum())
    }

    pub(super) fn check_free(&self, members: &[Member<'_>]) -> Result<(), Obstacle> {
        let (seats, areas) = seats_and_areas(&members.iter().map(|(place, _)| *place).collect_vec());
        let dates = || self.seats.in_home_venue();
        for seat in seats {
            let states = dates().map(|date| self.seats.state_on(date, seat)).filter(|one| *one != PlaceState::Free);
            let states = states.collect_vec();
            if self.seats.claim_to(seat).is_some() {
                return Err(Obstacle::Taken);
            } else if states.len() * 2 > dates().count() && self.demand == Demand::MostlyFree {
                let is_blocked = states.iter().all(|state| *state == PlaceState::Blocked);
                return Err(if is_blocked { Obstacle::OutOfUse } else { Obstacle::Taken });
            }
        }
        let has_room =
            |one: &AreaQuantity| self.seats.free_in_area(one.area).is_some_and(|(free, _)| free >= one.quantity);
        if areas.iter().all(has_room) { Ok(()) } else { Err(Obstacle::Taken) }
    }

    pub(super) fn season_seats(&self, party: &[Chosen<'_>]) -> Box<[SeasonSeat]> {
        party.iter().map(|one| season_seat(&self.seats, self.dates.package, SeasonTicketId(0), one)).collect()
    }

    /// Seats a party in its own places only, on the dates where they are free.
    pub(super) fn seat_partly(&self, members: &[Member<'_>]) -> Result<Seated, Obstacle> {
        let party = self.party(members)?;
        self.check_free(members)?;
        let own = |date: &Date<'_>| party.iter().filter_map(|one| self.seats.own_place(date, one.place)).collect();
        let places = self.seats.dates.iter().map(|date| (date.showtime.id, own(date))).collect();
        Ok(Seated { seats: self.season_seats(&party), places })
    }

    /// Seats a party on every date, with substitutes where it needs them.
    pub(super) fn seat(&self, members: &[Member<'_>]) -> Result<Seated, Obstacle> {
        let party = self.party(members)?;
        self.check_free(members)?;
        let on = |date: &Date<'_>| {
            let places = self.seats.places_on(date, &party).map_err(|_| Obstacle::NoSubstitute(date.showtime.id))?;
            Ok((date.showtime.id, places))
        };
        Ok(Seated { seats: self.season_seats(&party), places: self.seats.dates.iter().map(on).try_collect()? })
    }

    /// The home plan with the seats that a new subscriber could have, and the home date with the package's prices.
    pub(super) fn on_offer(&self) -> (Inventory, Showtime) {
        let inventory = self.seats.inventory(0..self.seats.plan().seats.len() as u32);
        (inventory, self.dates.as_showtime(self.seats.home, &self.prices))
    }

    /// The home date's id of a tier that has this id or name.
    pub(super) fn home_tier(&self, (id, name): (&str, &str)) -> Option<Box<str>> {
        let price = self.prices.iter().find(|price| *price.tier.id == *id || *price.tier.name == *name)?;
        Some(price.tier_at(self.seats.home)?.1.id.clone())
    }

    /// The places that a right has on a date, in the order of its party. `None` unless everybody has one.
    pub(super) fn places_of_party(
        &self,
        right: &SeatRight,
        date: &Date<'_>,
        party: &[Chosen<'_>],
    ) -> Option<Vec<TicketPlace>> {
        let mut left = Some(places_of(self.block_of(right, date)?)).filter(|all| all.len() == party.len())?;
        let mut take =
            |matches: &dyn Fn(TicketPlace) -> bool| Some(left.remove(left.iter().position(|one| matches(*one))?));
        let own = |one: &Chosen<'_>| take(&|place| Some(place) == self.seats.counterpart(date, one.place));
        let own = party.iter().map(own).collect_vec();
        let is_alike = |one: &Chosen<'_>, place| {
            date.inventory.plan().is_wheelchair_space(place) == self.seats.plan().is_wheelchair_space(one.place)
        };
        own.into_iter().zip(party).map(|(own, one)| own.or_else(|| take(&|place| is_alike(one, place)))).collect()
    }
}

/// The best seats side by side. `None` unless exactly `spaces` of them are wheelchair spaces.
pub(super) fn best_seats(
    seating: &Seating<'_>,
    (free, showtime): (&Inventory, &Showtime),
    (quantity, spaces): (u32, u32),
    (tier, section): (Option<Box<str>>, Option<u16>),
) -> Option<Vec<u32>> {
    let (pick, types) = Default::default();
    let criteria = BestAvailable { quantity, tier, section, accessible: spaces, spread: 0, pick, types };
    let seats = best_available::pick(free, showtime, &criteria, &[], seating.seats.rules());
    let found = seats.iter().filter(|seat| free.plan().is_wheelchair_space(TicketPlace::Seat(**seat))).count();
    ((seats.len(), found) == (quantity as usize, spaces as usize)).then_some(seats)
}

impl SeatRight {
    /// The number of its seats, and of the wheelchair spaces among them.
    pub(super) fn size(&self) -> (u32, u32) {
        (self.seats.len() as u32, self.seats.iter().filter(|seat| seat.is_wheelchair_space()).count() as u32)
    }

    /// Under older rules, a postponed date is not included. It may be given a new day and go on sale before the
    /// subscriber has answered.
    fn places_when_postponed(&self, state: &State) -> Places {
        let own = |id: &ShowtimeId| {
            state.showtime(*id).filter(|date| date.details.state == ShowtimeState::Postponed)?;
            let (inventory, plan) = state.inventory(*id).map(|inventory| (inventory, inventory.plan()))?;
            let seats = self.seats.iter().filter(|seat| seat.venue == plan.venue && !seat.is_area);
            let free = seats.filter_map(|seat| plan.seat_number(&seat.place)).filter(|seat| inventory.is_free(*seat));
            Some((*id, free.map(TicketPlace::Seat).collect()))
        };
        state.package(self.package).into_iter().flat_map(|package| &package.details.showtimes).filter_map(own).collect()
    }

    /// Gives it the seats, and blocks their places, which must be free. The caller stores the right.
    pub(super) fn occupy(&mut self, state: &mut State, cx: &mut Context, Seated { seats, places }: Seated) {
        let is_own = |new: &SeasonSeat| {
            self.seats.iter().any(|old| old.label == new.label || (old.venue, &old.place) == (new.venue, &new.place))
        };
        // Seats that the subscriber was never told of were not theirs.
        let is_untold = !self.former.is_empty() && !state.is_invited(self) && cx.original_ms.is_none();
        if !is_untold && (seats.len() != self.seats.len() || !seats.iter().all(is_own)) {
            self.former = self.seats.iter().map(|seat| seat.label.clone()).collect();
        }
        self.seats = seats;
        let postponed =
            if state.follows(rules_version::KEPT_SEATS) { Vec::new() } else { self.places_when_postponed(state) };
        for on_date in places.into_iter().chain(postponed) {
            self.block(state, cx, on_date, true);
        }
    }

    /// Blocks free places on a date. Staff can sell and release them unless the right is undecided.
    pub(super) fn block(
        &self,
        state: &mut State,
        cx: &mut Context,
        on_date: (ShowtimeId, Vec<TicketPlace>),
        is_undecided: bool,
    ) {
        let (showtime, places) = on_date;
        let Some(plan) = state.showtime(showtime).map(|date| date.details.plan).filter(|_| !places.is_empty()) else {
            return;
        };
        let (seats, areas) = seats_and_areas(&places);
        let block = Block {
            id: self.block_id(showtime),
            organization: self.organization,
            showtime,
            serial: state.next_serial(),
            plan,
            seats,
            areas,
            reason: if is_undecided { "" } else { state.package_name(self.package) }.into(),
            created_at_ms: cx.now_ms,
            right: Added(is_undecided.then_some(self.id)),
            release: Added(None),
        };
        blocks::insert(state, cx, block);
    }
}

/// What keeping a right costs now, and for all dates of the season, even those that are over or cancelled. Both are in
/// minor units. `None` if it cannot be kept.
pub(super) fn prices_of(state: &State, right: &SeatRight, now_ms: u64) -> Option<(i64, i64)> {
    let seating = Seating::of(state, right, now_ms).ok()?;
    let members = seating.members(right).ok()?;
    let whole = seating.party(&members).ok()?.iter().map(|one| one.price.cost_on(&seating.dates, |_| true)).sum();
    Some((seating.price(&members).ok()?, whole))
}
