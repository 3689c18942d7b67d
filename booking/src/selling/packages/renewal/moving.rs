//! Gives rights other seats or ticket types, or their own seats back.

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::seating::{Demand, Member, Seating};
use super::{News, RightState, SeatRight};
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{MoveRights, text};
use crate::ids::{PackageId, RightId};
use crate::limits;
use crate::selling::orders::TicketPlace;
use crate::selling::packages;
use crate::state::{Context, State};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatMove {
    pub right: RightId,
    /// The version that the move is based on.
    pub version: u64,
    /// In the home plan. Empty for the seats that the right has or had.
    pub places: Vec<TicketPlace>,
    /// The ids of other ticket types, for some of `places`.
    pub ticket_types: Vec<(TicketPlace, Box<str>)>,
}

impl SeatMove {
    pub const fn new(right: &SeatRight, places: Vec<TicketPlace>) -> Self {
        Self { right: right.id, version: right.version, places, ticket_types: Vec::new() }
    }
}

fn to_move(state: &State, package: PackageId, one: &SeatMove) -> Result<SeatRight, Rejection> {
    let right = state.seat_right(one.right).filter(|right| right.package == package);
    let right = right.ok_or(Rejection::NotFound(Resource::SeatRight))?;
    let size = if one.places.is_empty() { right.seats.len() } else { one.places.len() };
    text::count("places", size, 1, limits::SEASON_TICKETS_PER_HOLD_MAX as usize)?;
    if right.version != one.version {
        Err(Rejection::VersionConflict { version: right.version })
    } else if matches!(right.state, RightState::Ordered(_) | RightState::Kept(_)) || right.active_hold(state).is_some()
    {
        Err(Conflict::RightNotOpen.into())
    } else {
        Ok(SeatRight::clone(right))
    }
}

fn members<'r>(seating: &Seating<'_>, right: &'r SeatRight, one: &'r SeatMove) -> Result<Vec<Member<'r>>, Rejection> {
    if !one.places.iter().all(|place| seating.seats.plan().category_of(*place).is_some()) {
        return Err(Rejection::NotFound(Resource::Place));
    }
    text::count("ticket_types", one.ticket_types.len(), 0, one.places.len())?;
    let mut members =
        if one.places.is_empty() { seating.members(right)? } else { seating.members_at(right, &one.places) };
    let mut changes = one.ticket_types.iter().collect_vec();
    for (place, ticket_type) in &mut members {
        let Some(nth) = changes.iter().position(|(at, _)| at == place) else { continue };
        let (_, id) = changes.swap_remove(nth);
        if !seating.prices_at(*place).any(|price| price.ticket_type.id == *id) {
            return Err(Violation::RightTypeUnknown { name: id.clone() }.into());
        }
        *ticket_type = id;
    }
    Ok(members)
}

/// Gives all the rights their new seats, or none of them. The caller stores the rights.
pub(super) fn reseat(
    state: &mut State,
    cx: &mut Context,
    package: PackageId,
    moves: &[SeatMove],
    demand: Demand,
) -> Result<Vec<SeatRight>, Rejection> {
    let mut rights: Vec<_> = moves.iter().map(|one| to_move(state, package, one)).try_collect()?;
    let package = state.package(package).ok_or(Rejection::NotFound(Resource::Package))?;
    let mut seating = Seating { demand, ..Seating::new(state, package, cx.now_ms)? };
    for right in &rights {
        seating.set_aside(right);
    }
    let parties: Vec<_> = rights.iter().zip(moves).map(|(right, one)| members(&seating, right, one)).try_collect()?;
    let seats = parties.iter().flatten().filter(|(place, _)| matches!(place, TicketPlace::Seat(_)));
    if !seats.map(|(place, _)| place).all_unique() {
        return Err(Violation::DuplicatePlace.into());
    }
    // Everybody gets their own seats before anybody gets a substitute.
    let mut own = Vec::with_capacity(parties.len());
    for party in &parties {
        let places = seating.seat_partly(party)?.places;
        seating.take(&places);
        own.push(places);
    }
    let mut seated = Vec::with_capacity(parties.len());
    for (party, own) in parties.iter().zip(&own) {
        seating.give_back(own);
        let one = seating.seat(party)?;
        seating.take(&one.places);
        seated.push(one);
    }
    for right in &rights {
        right.release(state, cx);
    }
    for (right, seated) in rights.iter_mut().zip(seated) {
        right.occupy(state, cx, seated);
    }
    Ok(rights)
}

pub(crate) fn move_rights(state: &mut State, cx: &mut Context, c: &MoveRights) -> Result<(), Rejection> {
    text::count("moves", c.moves.len(), 1, limits::SEAT_MOVES_MAX)?;
    let package = packages::find(state, c.package, c.organization)?;
    packages::holding::expire_due(state, cx, c.package);
    if !c.moves.iter().map(|one| one.right).all_unique() {
        return Err(Violation::DuplicatePlace.into());
    } else if Seating::new(state, &package, cx.now_ms)?.seats.plan().id != c.plan {
        return Err(Rejection::PlanChanged);
    }
    for mut right in reseat(state, cx, c.package, &c.moves, Demand::MostlyFree)? {
        // Somebody who has ended their contract must agree to a new one.
        right.is_continuing &= !matches!(right.state, RightState::Ended | RightState::Cancelled(_));
        let is_first = matches!(right.state, RightState::Placing | RightState::Draft | RightState::Impossible(_));
        let later = if matches!(right.state, RightState::Moving(_)) { News::Moved } else { News::Offered };
        let news = if is_first { News::Invited } else { later };
        right.offer(state, cx, news);
    }
    Ok(())
}
