//! Makes rights from the subscribers of the season before. A right's id follows from where it came from, so a second
//! rollover adds only those who are missing, and tries again for those who were impossible.

use std::sync::Arc;

use itertools::Itertools as _;

use super::rights::Origin;
use super::seating::{Seated, Seating, best_seats};
use super::{Basis, Obstacle, Rank, Renewal, RightState, SeatRight};
use crate::ids::{PackageId, RightId, SeasonTicketId};
use crate::selling::orders::TicketPlace;
use crate::selling::packages::{SeasonTicket, SeasonTicketState, season_tickets};
use crate::state::{Context, State};
use crate::store::digest;
use crate::{Added, rules_version};

/// Blocks the right's own places where they are free, and leaves anything else to `settle`.
pub(super) fn secure(state: &mut State, cx: &mut Context, mut right: SeatRight, seated: Option<Seated>) {
    let is_whole = |seated: &Seated| seated.places.iter().all(|(_, places)| places.len() == seated.seats.len());
    let new = if seated.as_ref().is_some_and(is_whole) { RightState::Draft } else { RightState::Placing };
    if let Some(seated) = seated {
        right.occupy(state, cx, seated);
    }
    right.enter(state, cx, new);
}

/// The season tickets of the new package that a party has already: from a renewal that was restored, or from a purchase
/// that takes the place of one.
fn already_bought(state: &State, right: &SeatRight) -> Option<Vec<Arc<SeasonTicket>>> {
    match state.season_ticket_of_right(right.id) {
        Some(renewed) => Some(state.party_of(renewed).into_iter().cloned().collect()),
        None => right.replaced_by(state, SeasonTicketState::Active),
    }
}

/// Stores a right as one that these season tickets have renewed.
pub(super) fn keep(state: &mut State, cx: &mut Context, mut right: SeatRight, party: &[Arc<SeasonTicket>]) {
    let Some(order) = party.first().map(|first| first.order) else { return };
    let has = |wanted| party.iter().any(|one| one.state == wanted);
    let new = match (has(SeasonTicketState::Pending), has(SeasonTicketState::Active)) {
        (true, _) => RightState::Ordered(order),
        (false, true) => RightState::Kept(order),
        (false, false) => RightState::Cancelled(order),
    };
    let price = |one: &Arc<SeasonTicket>| Some(state.order_in_memory(order)?.price_of(one.seat.id));
    right.quoted = party.iter().filter_map(|one| price(one).or(*one.price)).sum();
    right.take_seats(party.iter().map(|one| &one.seat));
    for one in party {
        season_tickets::link(state, cx, one.seat.id, &right);
    }
    right.enter(state, cx, new);
}

/// Whether the party was moved in with its claim to the new package, as well as with the season before.
fn is_imported(state: &State, right: &SeatRight) -> bool {
    let theirs = right.customer.into_iter().flat_map(|id| state.rights_of_customer(id));
    let mut imported = theirs.filter(|other| (other.package, other.origin) == (right.package, Origin::Import));
    imported.any(|other| other.seats.len() >= right.seats.len() || other.seats.iter().any(|seat| right.has_seat(seat)))
}

fn add(state: &mut State, cx: &mut Context, right: SeatRight) {
    if state.seat_right(right.id).is_some_and(|known| !matches!(known.state, RightState::Impossible(_))) {
        return;
    }
    if let Some(party) = already_bought(state, &right).filter(|_| state.follows(rules_version::RENEWED_ONCE)) {
        return keep(state, cx, right, &party);
    } else if is_imported(state, &right) && state.follows(rules_version::MOVING_IN) {
        return;
    }
    let seating = Seating::of(state, &right, cx.now_ms).ok();
    let seated = seating.and_then(|seating| seating.seat_partly(&seating.members(&right).ok()?).ok());
    secure(state, cx, right, seated);
}

/// Rolls over the party that begins with the season ticket `from` or the next. Returns where to go on.
pub(super) fn next_party(
    state: &mut State,
    cx: &mut Context,
    renewal: &Renewal,
    from: SeasonTicketId,
) -> Option<SeasonTicketId> {
    let is_first =
        |one: &&Arc<SeasonTicket>| state.party_of(one).first().is_some_and(|first| first.seat.id == one.seat.id);
    let first = state.season_tickets_in_from(renewal.follows?, from).find(is_first)?.clone();
    let running = state.party_of(&first).into_iter().filter(|one| one.state == SeasonTicketState::Active);
    let running = running.cloned().collect_vec();
    let seats: Box<[_]> = running.iter().map(|one| one.seat.clone()).collect();
    if !seats.is_empty() {
        let id = RightId(digest::hash((renewal.package, first.seat.id)));
        let new =
            SeatRight::new(id, (renewal.organization, renewal.package), Origin::Season(first.seat.id), first.since_ms);
        let (customer, language, is_continuing) = (first.customer, first.language.clone(), first.seat.is_continuing);
        let basis = Added(state.follows(rules_version::FOLLOWING_RIGHTS).then(|| Basis::of(&running)));
        add(state, cx, SeatRight { customer, language, seats, is_continuing, basis, ..new });
    }
    Some(SeasonTicketId(first.seat.id.0.checked_add(1)?))
}

/// The same for those who have no season tickets to stand for them, because they paused or are still waiting.
pub(super) fn next_right(state: &mut State, cx: &mut Context, renewal: &Renewal, from: Rank) -> Option<Rank> {
    let goes_on = |old: &&Arc<SeatRight>| matches!(old.state, RightState::Paused | RightState::Waiting(_));
    let old = state.rights_in_from(renewal.follows?, from).find(goes_on)?.clone();
    let id = id_after(&old, renewal.package);
    let new = SeatRight::new(id, (renewal.organization, renewal.package), Origin::Pause, old.since_ms);
    let new = SeatRight { customer: old.customer, language: old.language.clone(), ..new };
    if old.state == RightState::Paused {
        let (seats, agreed) = (old.seats.clone(), Added(*old.agreed));
        add(state, cx, SeatRight { seats, is_continuing: old.is_continuing, agreed, ..new });
    } else if state.seat_right(id).is_none()
        && old.customer.is_some_and(|id| !state.is_waiting_for(renewal.package, id))
    {
        SeatRight { origin: Origin::Waitlist, ..new }.enter(state, cx, old.state.clone());
    }
    Some(after(old.rank()))
}

/// The id of the right that a pause or a place on the waitlist becomes in a later package.
pub(super) fn id_after(old: &SeatRight, package: PackageId) -> RightId {
    RightId(digest::hash((package, old.id)))
}

pub(super) const fn after((since_ms, id): Rank) -> Rank {
    (since_ms, RightId(id.0.saturating_add(1)))
}

/// The party's own seats with substitutes, or else the best others in its price tier.
fn find_seats(seating: &Seating<'_>, right: &SeatRight) -> Result<Seated, Obstacle> {
    let obstacle = match seating.members(right).and_then(|members| seating.seat(&members)) {
        Err(obstacle @ (Obstacle::OutOfUse | Obstacle::Taken)) => obstacle,
        result => return result,
    };
    let tier = right.seats.first().and_then(|seat| seating.home_tier((&seat.tier.0, &seat.tier.1)));
    let ((free, showtime), tier) = (seating.on_offer(), tier.ok_or(Obstacle::NoPrice)?);
    let best = |tier| best_seats(seating, (&free, &showtime), right.size(), (tier, None));
    // A wheelchair space matters more than the price tier.
    let seats = best(Some(tier)).or_else(|| best(None).filter(|_| right.size().1 > 0)).ok_or(obstacle)?;
    seating.seat(&seating.members_at(right, &seats.into_iter().map(TicketPlace::Seat).collect_vec()))
}

/// Finds what a right that is `Placing` still needs.
pub(super) fn settle(state: &mut State, cx: &mut Context, mut right: SeatRight) {
    let seated = Seating::of(state, &right, cx.now_ms).map_err(|_| Obstacle::NoPrice).and_then(|mut seating| {
        seating.set_aside(&right);
        find_seats(&seating, &right)
    });
    right.release(state, cx);
    let new = seated.map_or_else(RightState::Impossible, |seated| {
        right.occupy(state, cx, seated);
        RightState::Draft
    });
    right.enter(state, cx, new);
}
