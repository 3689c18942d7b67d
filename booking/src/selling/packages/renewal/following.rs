//! Keeps a party's offer in line with the season tickets that they have and what they have bought since. It runs after
//! every command that has changed one of these, so no rule has to remember it.

use std::collections::BTreeSet;
use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::{News, Origin, RightState, SeatRight, answers, rollover, waitlist};
use crate::ids::{OrderId, RightId, SeasonTicketId};
use crate::rules_version;
use crate::selling::packages::{SeasonSeat, SeasonTicket, SeasonTicketState, season_tickets};
use crate::state::{Context, State};
use crate::store::record::RecordKey;

/// What a right stands for. Only a change of it changes the right, so other seats that staff have offered stay.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Basis {
    /// Those of the season before that had not ended when the right was last brought into line.
    pub season_tickets: Vec<SeasonTicketId>,
    /// Whether the right has ended with the last of them, and so comes back with them.
    pub has_ended_right: bool,
}

impl Basis {
    pub(super) fn of(running: &[Arc<SeasonTicket>]) -> Self {
        Self { season_tickets: running.iter().map(|one| one.seat.id).collect(), has_ended_right: false }
    }
}

/// What a party is offered now.
enum Offer {
    /// These season tickets of the new season take its place.
    Bought(Vec<Arc<SeasonTicket>>),
    Seats(Vec<SeasonSeat>),
    Nothing,
}

fn is_same_seat(a: &SeasonSeat, b: &SeasonSeat) -> bool {
    !a.is_area && ((a.venue, &a.place) == (b.venue, &b.place) || a.label == b.label)
}

impl SeatRight {
    /// Its season tickets of the season before: those that go on, and those that have ended.
    fn party(&self, state: &State) -> (Vec<Arc<SeasonTicket>>, Vec<Arc<SeasonTicket>>) {
        let Origin::Season(first) = self.origin else { return Default::default() };
        let party = state.season_ticket(first).map_or_default(|first| state.party_of(first));
        party.into_iter().cloned().partition(|one| one.state == SeasonTicketState::Active)
    }

    /// The order of the season before.
    pub fn former_order(&self, state: &State) -> Option<OrderId> {
        let Origin::Season(first) = self.origin else { return None };
        Some(state.season_ticket(first)?.order)
    }

    /// What is still to pay of the invoice for the season before, in minor units.
    pub fn arrears(&self, state: &State) -> i64 {
        self.former_order(state).map_or(0, |order| state.unpaid(self.organization, order))
    }

    /// Its customer's season tickets in its package that renew no right.
    fn other_purchases<'s>(&self, state: &'s State) -> impl Iterator<Item = &'s Arc<SeasonTicket>> {
        // The right may name a record that has been merged into another since.
        let customer = self.customer.and_then(|id| state.customer(id));
        let bought = customer.into_iter().flat_map(|customer| state.season_tickets_of_customer(customer.id));
        bought.filter(|one| one.seat.package == self.package && one.seat.right.is_none())
    }

    /// The season tickets that its customer has bought in its place. Unless the desk has said otherwise, fewer and
    /// other seats than the party's own are an addition, such as one for a friend, and so are seats from the waitlist.
    pub(super) fn replaced_by(&self, state: &State, wanted: SeasonTicketState) -> Option<Vec<Arc<SeasonTicket>>> {
        self.other_purchases(state).filter(|one| one.state == wanted).find_map(|one| {
            let party = state.party_of(one);
            let is_alike = party.len() >= self.seats.len() || party.iter().any(|one| self.has_seat(&one.seat));
            let replaces = one.replaces_offer.unwrap_or(is_alike && self.origin != Origin::Waitlist);
            replaces.then(|| party.into_iter().cloned().collect())
        })
    }

    /// Its seats without one for each season ticket that has ended. A party that has moved loses the most similar.
    fn seats_without(&self, ended: &[&Arc<SeasonTicket>], running: usize) -> Vec<SeasonSeat> {
        let mut seats = self.seats.to_vec();
        let has_moved = |gone: &SeasonSeat| !self.seats.iter().any(|seat| is_same_seat(seat, gone));
        for gone in ended.iter().map(|one| &one.seat).sorted_by_key(|gone| has_moved(gone)) {
            let likeness = |seat: &SeasonSeat| {
                let is_same_kind = seat.is_wheelchair_space() == gone.is_wheelchair_space();
                (is_same_seat(seat, gone), is_same_kind, seat.ticket_type.0 == gone.ticket_type.0)
            };
            let most_similar = seats.iter().position_max_by_key(likeness);
            if let Some(nth) = most_similar.filter(|_| !has_moved(gone) || seats.len() > running) {
                seats.remove(nth);
            }
        }
        seats
    }

    /// `None` if nothing that the offer depends on has changed.
    fn offer_now(&self, state: &State, now_ms: u64) -> Option<Offer> {
        use RightState::{Draft, Impossible, Kept, Moving, Open, Ordered, Paused, Placing};
        if matches!(self.state, Placing | Draft | Open | Moving(_) | Paused | Impossible(_))
            && self.is_paid_elsewhere.is_none()
            && let Some(party) = self.replaced_by(state, SeasonTicketState::Active)
        {
            return Some(Offer::Bought(party));
        }
        // An order stands by itself. If it fails, the right is open again, and follows then.
        let basis = self.basis.as_ref().filter(|_| !matches!(self.state, Ordered(_) | Kept(_)))?;
        let (running, ended) = self.party(state);
        let was_running = |one: &&Arc<SeasonTicket>| basis.season_tickets.contains(&one.seat.id);
        if Basis::of(&running).season_tickets == basis.season_tickets {
            return None;
        } else if running.is_empty() {
            return Some(Offer::Nothing);
        }
        let mut seats = self.seats_without(&ended.iter().filter(was_running).collect_vec(), running.len());
        if seats.is_empty() || basis.season_tickets.is_empty() {
            seats = running.iter().map(|one| one.seat.clone()).collect();
        }
        for back in running.iter().filter(|one| !was_running(one)) {
            let more = Self { seats: seats.iter().chain([&back.seat]).cloned().collect(), ..self.clone() };
            let is_missing = seats.len() < running.len() && !seats.iter().any(|seat| is_same_seat(seat, &back.seat));
            if is_missing && state.can_seat(&more, now_ms) {
                seats = more.seats.into();
            }
        }
        Some(Offer::Seats(seats))
    }
}

/// Notes that what a right's customer has bought so far does not take its place.
pub(super) fn mark_additions(state: &mut State, cx: &mut Context, right: &SeatRight) {
    let bought = right.other_purchases(state).filter(|one| one.state == SeasonTicketState::Active);
    let additions = bought.filter(|_| state.follows(rules_version::FOLLOWING_RIGHTS));
    for id in additions.map(|one| one.seat.id).collect_vec() {
        season_tickets::set_replaces_offer(state, cx, id, false);
    }
}

fn end(state: &mut State, cx: &mut Context, mut right: SeatRight) {
    let has_ended_right = state.choices(&right, true, cx.now_ms).end;
    *right.basis = Some(Basis { season_tickets: Vec::new(), has_ended_right });
    right.is_continuing = false;
    if has_ended_right {
        answers::give_up(state, cx, &right);
    } else {
        right.store_quietly(state, cx);
    }
}

fn change_seats(state: &mut State, cx: &mut Context, mut right: SeatRight, seats: Vec<SeasonSeat>) {
    let (running, ended) = right.party(state);
    let before = right.basis.replace(Basis::of(&running));
    let has_ended = right.state == RightState::Ended && before.is_some_and(|basis| basis.has_ended_right);
    if (seats[..] == right.seats[..] && !has_ended) || matches!(right.state, RightState::Cancelled(_)) {
        return right.store_quietly(state, cx);
    }
    // Seats that were bought beside the larger party do not take the place of the smaller one.
    mark_additions(state, cx, &right);
    let is_given_up = |label: &str| ended.iter().any(|one| *one.seat.label == *label);
    right.former = right.former.iter().filter(|label| !has_ended && !is_given_up(label)).cloned().collect();
    right.seats = seats.into();
    *right.agreed = None;
    let comes_back = has_ended && state.can_seat(&right, cx.now_ms);
    right.is_continuing |= comes_back && running.iter().all(|one| one.seat.is_continuing);
    if !comes_back && !matches!(right.state, RightState::Draft | RightState::Open | RightState::Moving(_)) {
        right.note_agreed_price(state);
        let unchanged = right.state.clone();
        return right.enter(state, cx, unchanged);
    }
    let package = right.package;
    offer_seats(state, cx, right);
    waitlist::wake(state, cx, package);
}

fn follow(state: &mut State, cx: &mut Context, id: RightId) {
    let Some(right) = state.seat_right(id).cloned() else { return };
    match right.offer_now(state, cx.now_ms) {
        Some(Offer::Bought(party)) => {
            rollover::keep(state, cx, SeatRight::clone(&right), &party);
            waitlist::wake(state, cx, right.package);
        }
        Some(Offer::Seats(seats)) => change_seats(state, cx, SeatRight::clone(&right), seats),
        Some(Offer::Nothing) => end(state, cx, SeatRight::clone(&right)),
        // Somebody has brought it back by hand, so whatever ends it next is their decision.
        None if right.state != RightState::Ended && right.basis.as_ref().is_some_and(|one| one.has_ended_right) => {
            state.renewals.rights.update(&mut cx.journal, id, |right| *right.basis = Some(Basis::of(&[])));
        }
        None => {}
    }
}

/// Runs after every command.
pub(crate) fn follow_changes(state: &mut State, cx: &mut Context) {
    if state.renewals.rights.is_empty() || !state.follows(rules_version::FOLLOWING_RIGHTS) {
        return;
    }
    let mut concerned = BTreeSet::new();
    for key in &cx.journal.touched {
        let mut customer = None;
        if let RecordKey::SeatRight(id) = *key {
            concerned.insert(id);
        } else if let RecordKey::Customer(id) = *key {
            customer = state.customer(id).map(|merged| merged.id);
        } else if let RecordKey::SeasonTicket(id) = *key
            && let Some(record) = state.season_ticket(id)
        {
            concerned.extend(state.rights_after(record).map(|right| right.id));
            customer = record.customer;
        }
        concerned.extend(customer.into_iter().flat_map(|id| state.rights_of_customer(id)).map(|right| right.id));
    }
    for id in concerned {
        follow(state, cx, id);
    }
}

/// Gives the rights of older rules their basis. One that still has the seat of an ended season ticket then loses it.
pub(crate) fn start(state: &mut State, cx: &mut Context) {
    let all = state.renewals.rights.iter().map(|(_, right)| right);
    for right in all.filter(|right| matches!(right.origin, Origin::Season(_))).cloned().collect_vec() {
        let (mut counted, ended) = right.party(state);
        // Older rules did end a right with its whole party, so staff or the subscriber have brought this one back.
        let was_carried_over = |one: &Arc<SeasonTicket>| {
            right.seats.iter().any(|seat| is_same_seat(seat, &one.seat)) || right.former.contains(&one.seat.label)
        };
        if !counted.is_empty() {
            counted.extend(ended.into_iter().filter(was_carried_over));
        }
        state.renewals.rights.update(&mut cx.journal, right.id, |right| *right.basis = Some(Basis::of(&counted)));
    }
}

/// Offers a party their own seats again, after the desk has taken back the sale that had replaced them.
pub(super) fn reopen(state: &mut State, cx: &mut Context, mut right: SeatRight) {
    let (running, _) = right.party(state);
    if right.basis.is_some() {
        *right.basis = Some(Basis::of(&running));
        right.seats = running.iter().map(|one| one.seat.clone()).collect();
        right.former = Box::default();
    }
    if !right.seats.is_empty() && state.can_seat(&right, cx.now_ms) {
        offer_seats(state, cx, right);
    }
}

fn offer_seats(state: &mut State, cx: &mut Context, right: SeatRight) {
    let id = right.id;
    rollover::settle(state, cx, right);
    if let Some(seated) = state.seat_right(id).filter(|right| right.state == RightState::Draft) {
        SeatRight::clone(seated).offer(state, cx, News::Invited);
    }
}
