//! What a right would cost and bring now, for pages, e-mails and letters.

use itertools::Itertools as _;

use super::seating::Seating;
use super::wishes::Target;
use super::{SeatRight, Wish};
use crate::ids::ShowtimeId;
use crate::selling::orders::TicketPlace;
use crate::selling::packages::seats::Date;
use crate::selling::packages::{Package, SeasonSeat};
use crate::state::State;

#[derive(Debug)]
pub struct RightOffer {
    /// For each seat: its place in the home plan, and its price in minor units.
    pub seats: Vec<(TicketPlace, i64)>,
    /// What the same seats cost as single tickets.
    pub single_price: i64,
    /// The dates on which the party sits elsewhere, with those places in the date's own plan.
    pub substitutes: Vec<(ShowtimeId, Vec<TicketPlace>)>,
}

impl RightOffer {
    pub fn price(&self) -> i64 {
        self.seats.iter().map(|(_, price)| price).sum()
    }
}

/// Answers for any number of rights in one package.
pub struct Offers<'a>(Seating<'a>);

impl std::fmt::Debug for Offers<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Offers").field(&self.0.dates.package.id).finish()
    }
}

impl<'a> Offers<'a> {
    /// `None` if the package has no date left, or its prices no longer fit.
    pub fn new(state: &'a State, package: &'a Package, now_ms: u64) -> Option<Self> {
        Seating::new(state, package, now_ms).ok().map(Self)
    }

    /// A seat of any season in the home plan.
    pub fn locate(&self, seat: &SeasonSeat) -> Option<TicketPlace> {
        self.0.locate(seat)
    }

    /// `None` if the right has no seats in the home plan, or they have no price.
    pub fn of(&self, right: &SeatRight) -> Option<RightOffer> {
        let Self(seating) = self;
        let party = seating.party(&seating.members(right).ok()?).ok().filter(|party| !party.is_empty())?;
        let elsewhere = |date: &Date<'_>| {
            let places = seating.places_of_party(right, date, &party)?;
            let own = party.iter().map(|one| seating.seats.counterpart(date, one.place));
            (!places.iter().copied().map(Some).eq(own)).then_some((date.showtime.id, places))
        };
        let costs = party.iter().map(|one| (one.place, one.price.costs(&seating.dates))).collect_vec();
        Some(RightOffer {
            seats: costs.iter().map(|(place, (price, _))| (*place, *price)).collect(),
            single_price: costs.iter().map(|(_, (_, singly))| singly).sum(),
            substitutes: seating.seats.dates.iter().filter_map(elsewhere).collect(),
        })
    }

    /// The right's party in other places of the home plan, each member with their price.
    pub fn moved(&self, right: &SeatRight, places: &[TicketPlace]) -> Option<Vec<(SeasonSeat, i64)>> {
        let Self(seating) = self;
        let party = seating.party(&seating.members_at(right, places)).ok()?;
        let members = party.iter().zip(seating.season_seats(&party));
        Some(members.map(|(one, seat)| (seat, one.price.costs(&seating.dates).0)).collect())
    }

    /// What the party would pay with a wish met, in minor units. `None` if that depends on the seats.
    pub fn price_with(&self, right: &SeatRight, wish: &Wish) -> Option<i64> {
        let (Self(seating), plan) = (self, self.0.seats.plan());
        let price_at = |places: &[TicketPlace]| seating.price(&seating.members_at(right, places)).ok();
        match seating.target(right, wish).ok()? {
            Target::Seats(seats) => price_at(&seats.into_iter().map(TicketPlace::Seat).collect_vec()),
            Target::Within(tier, section) => {
                let is_meant = |seat: &u32| seating.is_within(&[*seat], tier.as_deref(), section);
                let places = (0..plan.seats.len() as u32).filter(is_meant).map(TicketPlace::Seat);
                let kinds = places.unique_by(|place| plan.category_of(*place));
                kinds.filter_map(|place| price_at(&vec![place; right.seats.len()])).all_equal_value().ok()
            }
        }
    }
}

impl State {
    /// Whether the seats that a right has or had can be its own now.
    pub fn can_seat(&self, right: &SeatRight, now_ms: u64) -> bool {
        Seating::of(self, right, now_ms).is_ok_and(|mut seating| {
            seating.set_aside(right);
            seating.members(right).and_then(|members| seating.seat(&members)).is_ok()
        })
    }
}
