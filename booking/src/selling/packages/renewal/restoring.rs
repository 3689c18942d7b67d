//! Renewals after a restore from a backup, which may have lost answers, swaps and orders.

use itertools::Itertools as _;

use super::seating::{Demand, Seating};
use super::wishes::{self, Target};
use super::{FIRST, News, Obstacle, Renewal, RightState, SeatMove, SeatRight, Work, moving};
use crate::command::rejection::Rejection;
use crate::finance::lost_sales::LostSale;
use crate::ids::PackageId;
use crate::operations::backups::lost_changes::{self, Parent};
use crate::selling::packages::SeasonSeat;
use crate::state::{Context, State};
use crate::{Added, rules_version};

/// Stops the clock of every renewal in which somebody is undecided, because their answer may be lost.
pub(crate) fn pause_all(state: &mut State, cx: &mut Context) {
    let all = state.renewals.all.iter().map(|(_, renewal)| renewal);
    let open = all.filter(|renewal| renewal.terms.is_some() && state.follows(rules_version::NAMED_LOSSES));
    let running = open.filter(|renewal| state.rights_in(renewal.package).any(|right| right.state.is_undecided()));
    for renewal in running.cloned().collect_vec() {
        Renewal { is_paused: Added(Some(())), ..Renewal::clone(&renewal) }.store(state, cx);
    }
}

/// The season tickets of the lost sales that staff have not dealt with yet.
fn lost_seats(state: &State) -> impl Iterator<Item = &SeasonSeat> {
    state.open_lost_sales().flat_map(|sale| LostSale::season_seats(sale))
}

pub(super) fn has_lost_sales(state: &State, package: PackageId) -> bool {
    state.follows(rules_version::NAMED_LOSSES) && lost_seats(state).any(|seat| seat.package == package)
}

pub(super) fn is_kept_by_lost_sale(state: &State, right: &SeatRight) -> bool {
    lost_seats(state).any(|seat| seat.right == Some(right.id))
}

/// Whether a right has to wait for staff, because it is not known yet what has become of it or of its seats.
pub(super) fn is_in_doubt(state: &State, right: &SeatRight) -> bool {
    let is_own = |lost: &SeasonSeat| lost.package == right.package && !lost.is_area && right.has_seat(lost);
    state.renewal(right.package).is_some_and(|renewal| renewal.is_paused.is_some())
        || is_kept_by_lost_sale(state, right)
        || (state.follows(rules_version::NAMED_LOSSES) && lost_seats(state).any(is_own))
}

/// Has the next ticks find seats for a right that has no blocks, and offer them.
pub(super) fn place_again(state: &mut State, cx: &mut Context, right: SeatRight) {
    if let Some(renewal) = state.renewal(right.package).filter(|renewal| renewal.check_idle().is_ok()) {
        Renewal { work: Some(Work::Review(FIRST)), ..Renewal::clone(renewal) }.store(state, cx);
    }
    right.enter(state, cx, RightState::Placing);
}

/// Gives a right whose seats have gone the seats that it has asked for, as the lost swap round probably did. Otherwise
/// staff have to choose others.
fn displace(state: &mut State, cx: &mut Context, right: SeatRight) {
    let wished = if let RightState::Moving(wishes) = &right.state { wishes.clone() } else { Box::default() };
    for wish in &wished {
        let target = Seating::of(state, &right, cx.now_ms).and_then(|seating| seating.target(&right, wish));
        let Ok(Target::Seats(seats)) = target else { continue };
        let moves = [SeatMove::new(&right, wishes::places(&seats))];
        if let Some(moved) =
            moving::reseat(state, cx, right.package, &moves, Demand::MostlyFree).ok().and_then(|mut all| all.pop())
        {
            return moved.offer(state, cx, News::Moved);
        }
    }
    right.enter(state, cx, RightState::Impossible(Obstacle::Taken));
}

/// Runs when staff have decided about a lost sale, which had taken these seats from the rights that claim them.
pub(crate) fn follow_lost_sale(state: &mut State, cx: &mut Context, seats: &[SeasonSeat]) {
    if !state.follows(rules_version::NAMED_LOSSES) {
        return;
    }
    let claims = seats.iter().flat_map(|seat| state.rights_to(seat.package, seat.venue, &seat.place).chain(seat.right));
    for id in claims.unique().collect_vec() {
        let Some(right) = state.seat_right(id).map(|right| SeatRight::clone(right)) else { continue };
        let awaits_answer = matches!(right.state, RightState::Draft | RightState::Open | RightState::Moving(_));
        if !awaits_answer || is_kept_by_lost_sale(state, &right) {
            continue;
        }
        match moving::reseat(state, cx, right.package, &[SeatMove::new(&right, Vec::new())], Demand::MostlyFree) {
            Ok(own) => own.into_iter().for_each(|own| own.store_quietly(state, cx)),
            Err(rejection) if rejection == Rejection::from(Obstacle::Taken) => displace(state, cx, right),
            Err(_) => {}
        }
    }
}

impl Work {
    /// Staff put a renewal back before they open sales. Until then, no seats are offered to the waiting list.
    pub(super) fn can_run(self, state: &State) -> bool {
        !state.are_sales_closed() || (state.allows_reentry() && !matches!(self, Self::Offer(_)))
    }
}

impl SeatRight {
    /// Whether its holder has renewed with a lost sale, about which staff have not decided yet.
    pub fn awaits_restore(&self, state: &State) -> bool {
        state.follows(rules_version::NAMED_LOSSES) && self.state.is_undecided() && is_kept_by_lost_sale(state, self)
    }

    /// Whether the next ticks will repeat lost answers and swaps, which may change what its holder is told.
    pub fn awaits_lost_changes(&self, state: &State) -> bool {
        state.is_renewal_working(self.package)
            && state.renewal(self.package).is_some_and(|renewal| renewal.is_running())
            && lost_changes::next_waiting(state, Parent::Renewal(self.package)).is_some()
    }
}
