//! What subscribers decide, or the desk for them.

use serde::{Deserialize, Serialize};

use super::rights::{self, Origin};
use super::seating::{Demand, Seating};
use super::telling::Telling;
use super::{News, RenewalTerms, RightState, SeatMove, SeatRight, Wish, keeping, moving, rollover, waitlist, wishes};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, AnswerRight};
use crate::rules_version;
use crate::selling::packages::holding;
use crate::state::{Context, State};

/// Keeping the seats and paying at once is a hold instead. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// Keeps the seats in a continuing package, on invoice.
    Continue,
    /// Asks for other seats in the swap round. The best wish comes first.
    Move(Vec<Wish>),
    Pause,
    /// Also leaves the waitlist.
    End,
    /// Takes an answer back.
    Undo,
    /// Staff have told the subscriber of the offer, for example by phone.
    Told,
}

impl Answer {
    pub(crate) fn since(&self) -> u32 {
        if *self == Self::Told { rules_version::TOLD_SUBSCRIBERS } else { rules_version::PACKAGES }
    }
}

/// What can be done with a right. Seats that it has given up may have gone nevertheless.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the choices are independent of each other")]
pub struct Choices {
    pub hold: bool,
    pub keep_on_invoice: bool,
    pub wish: bool,
    pub pause: bool,
    pub end: bool,
    pub undo: bool,
    pub bring_back: bool,
}

impl State {
    pub fn choices(&self, right: &SeatRight, is_staff: bool, now_ms: u64) -> Choices {
        use RightState::{Cancelled, Ended, Kept, Lapsed, Moving, Open, Ordered, Paused};
        let terms = self.renewal(right.package).and_then(|renewal| renewal.terms);
        let (is_open, has_seats) = (matches!(right.state, Open | Moving(_)), !right.seats.is_empty());
        let takes_wishes = |terms: RenewalTerms| {
            terms.answer_by_ms < terms.swaps_until_ms
                && now_ms < if is_staff { terms.swaps_until_ms } else { terms.answer_by_ms }
        };
        let is_in_time = terms.is_some_and(|terms| now_ms < right.deadline_ms(terms));
        // The claim to the next season has gone with the season that was refunded.
        let has_claim = is_staff
            || !self.follows(rules_version::SEASON_CONDITIONS)
            || !matches!(right.origin, Origin::Season(first) if right.state == Ended && self.is_party_refunded(first));
        Choices {
            hold: is_open,
            keep_on_invoice: is_open && self.package(right.package).is_some_and(|one| one.details.is_continuing),
            wish: is_open && terms.is_some_and(takes_wishes) && right.seats.iter().all(|seat| !seat.is_area),
            pause: is_open && (is_staff || !matches!(right.origin, Origin::Pause | Origin::Waitlist)),
            end: !matches!(right.state, Ordered(_) | Kept(_) | Ended | Lapsed | Cancelled(_)),
            undo: matches!(right.state, Moving(_))
                || (matches!(right.state, Paused | Ended) && has_seats && is_in_time && has_claim),
            bring_back: is_staff && has_seats && right.state.is_given_up(),
        }
    }
}

pub(super) fn give_up(state: &mut State, cx: &mut Context, right: &SeatRight) {
    let is_acknowledged = cx.acknowledged_order.is_some() && cx.acknowledged_order == right.former_order(state);
    if matches!(right.state, RightState::Open | RightState::Moving(_) | RightState::Paused) && !is_acknowledged {
        right.notify(state, cx, News::Ended);
    }
    right.clone().enter(state, cx, RightState::Ended);
    waitlist::offer_seats_of(state, cx, right);
    // A pause may have been carried over already.
    let is_pause = right.state == RightState::Paused && state.follows(rules_version::FOLLOWING_RIGHTS);
    let customer = right.customer.filter(|_| is_pause).and_then(|id| state.customer(id));
    let own = customer.into_iter().flat_map(|customer| state.rights_of_customer(customer.id));
    let later = own.filter(|later| later.id == rollover::id_after(right, later.package));
    for later in later.filter(|later| state.choices(later, true, cx.now_ms).end).cloned().collect::<Vec<_>>() {
        give_up(state, cx, &SeatRight { is_continuing: false, ..SeatRight::clone(&later) });
    }
}

fn undo(state: &mut State, cx: &mut Context, mut right: SeatRight, terms: RenewalTerms) -> Result<(), Rejection> {
    if !matches!(right.state, RightState::Moving(_)) {
        holding::expire_due(state, cx, right.package);
        let own = SeatMove::new(&right, Vec::new());
        right = moving::reseat(state, cx, right.package, &[own], Demand::MostlyFree)?
            .pop()
            .ok_or(Conflict::RightNotOpen)?;
        right.notify(state, cx, News::Invited);
    } else if right.deadline_ms(terms) <= cx.now_ms {
        right.offer(state, cx, News::Offered);
        return Ok(());
    }
    right.schedule(terms, cx.now_ms);
    right.enter(state, cx, RightState::Open);
    Ok(())
}

pub(crate) fn answer(state: &mut State, cx: &mut Context, actor: Actor, c: &AnswerRight) -> Result<(), Rejection> {
    let mut right = rights::find(state, c.right, c.organization)?;
    if cx.original_ms.is_none() && right.awaits_restore(state) {
        return Err(Conflict::RightInLostSale.into());
    }
    let can = state.choices(&right, c.organization.is_some(), cx.decided_ms());
    // Whoever answers knows of the offer.
    right.mark_told(state, cx.now_ms, Telling::Other);
    match (&c.answer, state.renewal(right.package).and_then(|renewal| renewal.terms)) {
        (Answer::Continue, _) if can.keep_on_invoice => keeping::order_on_invoice(state, cx, actor, &right)?,
        (Answer::Move(wishes), _) if can.wish => {
            wishes::check_wishes(&Seating::of(state, &right, cx.now_ms)?, &right, wishes)?;
            right.end_hold(state, cx);
            if right.state == RightState::Open && state.follows(rules_version::TOLD_SUBSCRIBERS) {
                right.notify(state, cx, News::Wished);
            }
            right.enter(state, cx, RightState::Moving(wishes.as_slice().into()));
        }
        (Answer::Pause, _) if can.pause => {
            right.notify(state, cx, News::Paused);
            right.enter(state, cx, RightState::Paused);
        }
        (Answer::End, _) if can.end => give_up(state, cx, &right),
        (Answer::Undo, Some(terms)) if can.undo => undo(state, cx, right, terms)?,
        (Answer::Told, _) if c.organization.is_some() && right.state == RightState::Open => {
            right.store_quietly(state, cx);
        }
        (Answer::Move(_), _) if can.hold => return Err(Conflict::WishesTooLate.into()),
        (Answer::Pause, _) if can.hold => return Err(Conflict::PauseNotAllowed.into()),
        _ => return Err(Conflict::RightNotOpen.into()),
    }
    Ok(())
}
