//! The seats that a subscriber would rather have.

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::SeatRight;
use super::seating::Seating;
use crate::catalogue::plans::Plan;
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::text;
use crate::limits;
use crate::selling::orders::TicketPlace;

/// It has ids instead of numbers, because the plan may change before the round. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Wish {
    /// One for each member of the party, side by side.
    Seats(Box<[Box<str>]>),
    /// Any seats side by side in a price tier, in a section, or in both.
    Within { tier: Option<Box<str>>, section: Option<Box<str>> },
}

/// A wish in the numbers of the home plan.
pub(super) enum Target {
    Seats(Vec<u32>),
    Within(Option<Box<str>>, Option<u16>),
}

fn are_side_by_side(plan: &Plan, seats: &[u32]) -> bool {
    let is_next = |(left, right): (&u32, &u32)| left + 1 == *right && plan.run_of(*left) == plan.run_of(*right);
    seats.iter().sorted().tuple_windows().all(is_next)
}

pub(super) fn places(seats: &[u32]) -> Vec<TicketPlace> {
    seats.iter().copied().map(TicketPlace::Seat).collect()
}

impl Seating<'_> {
    pub(super) fn own_seats(&self, right: &SeatRight) -> Vec<u32> {
        let members = self.members(right).unwrap_or_default();
        members.into_iter().flat_map(|(place, _)| place.seats_and_areas().seats).sorted().collect()
    }

    /// Whether the party stays together in these seats, has its wheelchair spaces there, and has a price.
    pub(super) fn suit(&self, right: &SeatRight, seats: &[u32]) -> bool {
        let (plan, places) = (self.seats.plan(), places(seats));
        let spaces = places.iter().filter(|place| plan.is_wheelchair_space(**place)).count();
        (seats.len() as u32, spaces as u32) == right.size()
            && are_side_by_side(plan, seats)
            && self.party(&self.members_at(right, &places)).is_ok()
    }

    pub(super) fn is_within(&self, seats: &[u32], tier: Option<&str>, section: Option<u16>) -> bool {
        let plan = self.seats.plan();
        seats.iter().filter_map(|seat| plan.seats.get(*seat as usize)).all(|seat| {
            let own = self.seats.home.tier_of(seat.category).map(|(_, tier)| &*tier.id);
            tier.is_none_or(|tier| own == Some(tier)) && section.is_none_or(|section| plan.section_of(seat) == section)
        })
    }

    pub(super) fn target(&self, right: &SeatRight, wish: &Wish) -> Result<Target, Rejection> {
        let (plan, own) = (self.seats.plan(), self.own_seats(right));
        match wish {
            Wish::Seats(ids) => {
                text::count("wish", ids.len(), right.seats.len(), right.seats.len())?;
                let seats = ids.iter().map(|id| plan.seat_number(id)).sorted().collect::<Option<Vec<_>>>();
                let seats = seats.ok_or(Rejection::NotFound(Resource::Place))?;
                if !self.suit(right, &seats) {
                    return Err(Violation::WishUnsuitable.into());
                }
                if seats == own { Err(Violation::WishAlreadyMet.into()) } else { Ok(Target::Seats(seats)) }
            }
            Wish::Within { tier, section } => {
                let tier = tier.as_ref().map(|id| self.home_tier((id, id)).ok_or(Rejection::NotFound(Resource::Tier)));
                let section = section.as_ref().map(|id| {
                    let found = (0..).zip(&plan.sections).find(|(_, section)| section.id == *id);
                    found.map(|(number, _)| number).ok_or(Rejection::NotFound(Resource::Section))
                });
                let (tier, section) = (tier.transpose()?, section.transpose()?);
                let is_met = (tier.is_none() && section.is_none())
                    || (!own.is_empty() && self.is_within(&own, tier.as_deref(), section));
                if is_met { Err(Violation::WishAlreadyMet.into()) } else { Ok(Target::Within(tier, section)) }
            }
        }
    }
}

pub(super) fn check_wishes(seating: &Seating<'_>, right: &SeatRight, wishes: &[Wish]) -> Result<(), Rejection> {
    text::count("wishes", wishes.len(), 1, limits::WISHES_MAX)?;
    wishes.iter().try_for_each(|wish| seating.target(right, wish).map(drop))
}
