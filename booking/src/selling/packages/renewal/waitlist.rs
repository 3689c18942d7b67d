//! People who wait for seats in a package. Each is a right without seats, which is offered like any other once it has
//! some.

use itertools::Itertools as _;

use super::rights::Origin;
use super::seating::{Seated, Seating, best_seats};
use super::{FIRST, News, Renewal, RightState, SeatRight, Work};
use crate::catalogue::Showtime;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{WaitForPackage, text};
use crate::ids::{CustomerId, PackageId, RightId};
use crate::limits;
use crate::selling::inventory::Inventory;
use crate::selling::orders::TicketPlace;
use crate::selling::packages;
use crate::state::{Context, State};
use crate::store::digest;

pub(crate) fn join(state: &mut State, cx: &mut Context, c: &WaitForPackage) -> Result<(), Rejection> {
    let package = packages::find(state, c.package, c.organization)?;
    let customer = state.customer(c.customer).filter(|found| found.organization == c.organization);
    let customer = customer.ok_or(Rejection::NotFound(Resource::Customer))?.id;
    let (seating, wanted) = (Seating::new(state, &package, cx.now_ms)?, &c.wanted);
    text::between("quantity", wanted.quantity, 1, limits::SEASON_TICKETS_PER_HOLD_MAX)?;
    text::between("accessible", wanted.spaces, 0, wanted.quantity)?;
    text::at_most("language", c.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    if let Some(tier) = wanted.tier.as_ref().filter(|tier| seating.home_tier((tier, tier)).is_none()) {
        return Err(Violation::PackageTierUnknown { tier: tier.clone() }.into());
    } else if state.is_waiting_for(c.package, customer) {
        return Err(Conflict::AlreadyWaitingForPackage.into());
    } else if state.waiting_from(c.package, FIRST).count() >= limits::PACKAGE_WAITLIST_MAX {
        return Err(text::too_many("waitlist", limits::PACKAGE_WAITLIST_MAX));
    }
    let id = RightId(digest::hash((c.package, customer, cx.at.index, cx.at.offset)));
    let new = SeatRight::new(id, (c.organization, c.package), Origin::Waitlist, cx.now_ms);
    let right = SeatRight { customer: Some(customer), language: c.language.clone(), ..new };
    right.enter(state, cx, RightState::Waiting(wanted.clone()));
    wake(state, cx, c.package);
    Ok(())
}

/// Has the next ticks offer free seats to the waitlist, once the swap round is over.
pub(super) fn wake(state: &mut State, cx: &mut Context, package: PackageId) {
    let renewal = state.renewal(package).filter(|renewal| renewal.has_closed_swaps);
    // Any other work ends with a round of offers.
    let idle = renewal.filter(|renewal| matches!(renewal.work, None | Some(Work::Offer(_))));
    if let Some(renewal) = idle.filter(|_| state.waiting_from(package, FIRST).next().is_some()) {
        Renewal { work: Some(Work::Offer(FIRST)), ..Renewal::clone(renewal) }.store(state, cx);
    }
}

impl State {
    pub(super) fn is_waiting_for(&self, package: PackageId, customer: CustomerId) -> bool {
        let mut own = self.rights_of_customer(customer);
        own.any(|right| right.package == package && matches!(right.state, RightState::Waiting(_)))
    }
}

fn seats_for(seating: &Seating<'_>, on_offer: (&Inventory, &Showtime), right: &SeatRight) -> Option<Seated> {
    let RightState::Waiting(wanted) = &right.state else { return None };
    let tier = match &wanted.tier {
        Some(tier) => Some(seating.home_tier((tier, tier))?),
        None => None,
    };
    let seats = best_seats(seating, on_offer, (wanted.quantity, wanted.spaces), (tier, None))?;
    seating.seat(&seating.members_at(right, &seats.into_iter().map(TicketPlace::Seat).collect_vec())).ok()
}

fn offer(state: &mut State, cx: &mut Context, mut right: SeatRight, seated: Seated) {
    right.occupy(state, cx, seated);
    right.offer(state, cx, News::Offered);
}

/// Offers the best free seats to somebody who is waiting.
pub(super) fn offer_any_seats(state: &mut State, cx: &mut Context, right: SeatRight) {
    let seated = Seating::of(state, &right, cx.now_ms).ok().and_then(|seating| {
        let (free, showtime) = seating.on_offer();
        seats_for(&seating, (&free, &showtime), &right)
    });
    if let Some(seated) = seated {
        offer(state, cx, right, seated);
    }
}

fn next_offer(state: &State, old: &SeatRight, now_ms: u64) -> Option<(SeatRight, Seated)> {
    let fits = |right: &SeatRight| matches!(&right.state, RightState::Waiting(wanted) if wanted.quantity as usize <= old.seats.len());
    let mut waiting = state.waiting_from(old.package, FIRST).filter(|right| fits(right)).peekable();
    waiting.peek()?;
    let seating = Seating::of(state, old, now_ms).ok()?;
    let seats = seating.members(old).ok()?.into_iter().flat_map(|(place, _)| place.seats_and_areas().seats);
    let mut free = seating.seats.inventory(seats.clone());
    free.mark_taken(
        &(0..free.plan().seats.len() as u32).filter(|seat| !seats.clone().contains(seat)).collect_vec(),
        &[],
    );
    let showtime = seating.dates.as_showtime(seating.seats.home, &seating.prices);
    // People who want the same get the same answer, so only the first of them is tried.
    let mut different = waiting.unique_by(|right| &right.state);
    different.find_map(|right| Some((SeatRight::clone(right), seats_for(&seating, (&free, &showtime), right)?)))
}

/// Offers the seats that a right has given up to those who have waited longest and whom they suit. Until the deadline
/// the subscriber can change their mind, and after it those who want to move come first.
pub(super) fn offer_seats_of(state: &mut State, cx: &mut Context, old: &SeatRight) {
    let terms = state.renewal(old.package).and_then(|renewal| renewal.terms);
    if terms.is_none_or(|terms| cx.now_ms < terms.answer_by_ms) || state.movers_in(old.package).next().is_some() {
        return;
    }
    while let Some((right, seated)) = next_offer(state, old, cx.now_ms) {
        offer(state, cx, right, seated);
    }
}
