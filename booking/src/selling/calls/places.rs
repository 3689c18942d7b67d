//! Tells the holders of tickets and reservations when their places read differently. The records before and after each
//! command are compared here, so no rule has to remember the message.
//!
//! A change is noted in the party's call until they are told. That spreads a new plan's messages over several ticks,
//! and gives one message for several changes.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{CallKey, Party, edit};
use crate::catalogue::ShowtimeState;
use crate::catalogue::plans::PlaceFacts;
use crate::catalogue::prices::places::PricedPlaces;
use crate::command::Command;
use crate::ids::{HoldId, OrderId, PlanId, ShowtimeId, TicketId};
use crate::messages::{self, MessageKind};
use crate::selling::holds::HoldState;
use crate::selling::orders::tickets::{command_of, derive_id};
use crate::selling::orders::{Order, Ticket, TicketPlace};
use crate::selling::reservations::{self, Reservation, ReservationMessageKind};
use crate::state::{Context, State};
use crate::store::record::Record;
use crate::{limits, rules_version};

/// A place as its holder last heard of it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FormerPlace {
    /// `None` in a reservation.
    pub ticket: Option<TicketId>,
    pub plan: PlanId,
    pub place: TicketPlace,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PlaceChange {
    pub at_ms: u64,
    pub kept_until_ms: u64,
    /// `None` once the message is queued.
    pub untold: Option<Untold>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Untold {
    pub due_ms: u64,
    /// The tickets that have changed, or all places of a reservation.
    pub former: Vec<FormerPlace>,
    /// A reservation's price, in minor units.
    pub total: Option<i64>,
}

/// The content of a message about changed places, for one recipient.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PlacesMessage {
    pub order: OrderId,
    /// The transferred ticket whose holder is the recipient; `None` if the recipient is the buyer.
    pub ticket: Option<TicketId>,
    pub former: Vec<FormerPlace>,
}

impl FormerPlace {
    fn of_ticket(order: &Order, ticket: &Ticket) -> Option<Self> {
        let plan = order.part_of(ticket).filter(|_| ticket.is_valid())?.places.plan;
        Some(Self { ticket: Some(ticket.id), plan, place: ticket.place })
    }

    fn of_hold(places: &PricedPlaces) -> Vec<Self> {
        places.units().map(|unit| Self { ticket: None, plan: places.plan, place: unit.place }).collect()
    }

    fn facts(self, state: &State) -> Option<PlaceFacts<'_>> {
        state.plan(self.plan)?.facts(self.place)
    }

    /// Whether the ticket is valid, and no longer reads like this.
    fn is_outdated(self, state: &State, order: &Order, ticket: &Ticket) -> bool {
        Self::of_ticket(order, ticket).is_some_and(|now| now != self && now.facts(state) != self.facts(state))
    }
}

impl Untold {
    fn differs_from(&self, state: &State, places: &PricedPlaces) -> bool {
        let read = |all: &[FormerPlace]| {
            let mut facts: Vec<_> = all.iter().map(|one| one.facts(state)).collect();
            facts.sort_unstable();
            facts
        };
        self.total != Some(places.total()) || read(&self.former) != read(&FormerPlace::of_hold(places))
    }
}

/// Nobody needs to hear of the places at a showtime that is cancelled or over.
pub(crate) fn matters(state: &State, showtime: ShowtimeId, now_ms: u64) -> bool {
    let found = state.showtime(showtime).filter(|found| found.details.state != ShowtimeState::Cancelled);
    found.is_some_and(|found| !found.was_over_at(now_ms))
}

/// Runs after every command.
pub(crate) fn follow_changes(state: &mut State, cx: &mut Context, command: &Command) {
    let (holds, ended) = (std::mem::take(&mut cx.journal.former_places), std::mem::take(&mut cx.ended_reservations));
    if !state.follows(rules_version::CHANGE_NOTICES) {
        return;
    }
    let mut orders = BTreeMap::new();
    for (_, before) in &cx.journal.replaced {
        if let Some(Record::Order(order)) = before
            && !order.tickets.is_empty()
        {
            orders.entry(order.id).or_insert_with(|| Arc::clone(order));
        }
    }
    let mut has_noted = false;
    for before in orders.values() {
        has_noted |= follow_order(state, cx, before);
    }
    for (hold, before) in holds {
        follow_reservation(state, cx, hold, &before);
    }
    // Erasure must leave no message behind, and only erasure releases a reservation in a tick.
    for reservation in ended.iter().filter(|_| !command.erases() && !command.is_tick()) {
        follow_ending(state, cx, reservation);
    }
    if has_noted {
        tick(state, cx);
    }
}

/// Returns whether any ticket has changed.
fn follow_order(state: &mut State, cx: &mut Context, before: &Order) -> bool {
    let Some(order) = state.order(before.id).cloned() else { return false };
    let mut changed: BTreeMap<ShowtimeId, Vec<FormerPlace>> = BTreeMap::new();
    for (old, ticket) in before.tickets.iter().zip(&order.tickets) {
        let former = FormerPlace::of_ticket(before, old).filter(|former| former.is_outdated(state, &order, ticket));
        if let Some((former, part)) = former.zip(order.part_of(ticket)) {
            changed.entry(part.showtime).or_default().push(former);
        }
    }
    changed.retain(|showtime, _| matters(state, *showtime, cx.now_ms) && !has_sent_tickets(state, cx, order.id));
    let has_changed = !changed.is_empty();
    for (showtime, former) in changed {
        note(state, cx, (showtime, Party::Order(order.id)), Untold { due_ms: 0, former, total: None });
    }
    has_changed
}

fn follow_reservation(state: &mut State, cx: &mut Context, id: HoldId, before: &PricedPlaces) {
    let Some(hold) = state.reservation(id).and_then(|_| state.hold(id)).cloned() else { return };
    let key = (hold.showtime, Party::Reservation(id));
    // Staff change a reservation seat by seat, so the message waits until they have finished.
    let due_ms = cx.now_ms + limits::RESERVATION_SETTLED_MS;
    let untold = Untold { due_ms, former: FormerPlace::of_hold(before), total: Some(before.total()) };
    if cx.confirmed_reservations.contains(&id) {
        edit(state, cx, key, |call| *call.places = None);
    } else if untold.differs_from(state, &hold.places) && matters(state, hold.showtime, cx.now_ms) {
        note(state, cx, key, untold);
    }
}

fn follow_ending(state: &mut State, cx: &mut Context, reservation: &Reservation) {
    let is_released = state.hold(reservation.hold).is_some_and(|hold| hold.state == HoldState::Released);
    // One that has moved gets its new confirmation instead.
    if is_released && cx.confirmed_reservations.is_empty() && matters(state, reservation.showtime, cx.now_ms) {
        reservations::notify_holder(state, cx, reservation, ReservationMessageKind::Released, None);
    }
}

/// An order that is restored gets its places and its tickets in the same command.
fn has_sent_tickets(state: &State, cx: &Context, order: OrderId) -> bool {
    let this_command = command_of(derive_id(cx.now_ms, cx.at, 0));
    let mut own = state.messages_of_order(order).rev().take_while(|message| command_of(message.id.0) == this_command);
    own.any(|message| message.kind == MessageKind::Tickets(order))
}

/// What the party has not been told of yet stays, because that is what they last heard.
fn note(state: &mut State, cx: &mut Context, key: CallKey, mut untold: Untold) {
    let over_at_ms = state.showtime(key.0).map_or(0, |showtime| showtime.over_at_ms());
    let (at_ms, kept_until_ms) = (cx.now_ms, over_at_ms.max(cx.now_ms) + limits::CANCELLED_RESERVATION_KEPT_MS);
    edit(state, cx, key, |call| {
        if let Some(earlier) = call.places.take().and_then(|change| change.untold) {
            let is_known = |new: &FormerPlace| earlier.former.iter().any(|old| old.ticket == new.ticket);
            untold.former.retain(|new| !is_known(new));
            untold.former.extend(&earlier.former);
            untold.total = earlier.total;
        }
        call.rung = None;
        *call.places = Some(Box::new(PlaceChange { at_ms, kept_until_ms, untold: Some(untold) }));
    });
}

fn take_untold(state: &mut State, cx: &mut Context, key: CallKey) -> Option<Untold> {
    let untold = state.calls.all.get(&key)?.places.as_ref()?.untold.clone()?;
    edit(state, cx, key, |call| call.places.iter_mut().for_each(|change| change.untold = None));
    Some(untold)
}

/// A subscriber gets one message for all their dates.
fn tell_order(state: &mut State, cx: &mut Context, (showtime, id): (ShowtimeId, OrderId)) {
    let mut former = take_untold(state, cx, (showtime, Party::Order(id))).map_or_else(Vec::new, |own| own.former);
    let Some(order) = state.order(id).cloned() else { return };
    for showtime in order.showtimes() {
        former.extend(take_untold(state, cx, (showtime, Party::Order(id))).into_iter().flat_map(|other| other.former));
    }
    let ticket_of = |one: &FormerPlace| order.ticket(one.ticket?);
    former.retain(|one| ticket_of(one).is_some_and(|ticket| one.is_outdated(state, &order, ticket)));
    let mut send = |to: &str, ticket, former| {
        messages::enqueue(
            state,
            cx,
            to,
            MessageKind::PlacesChanged(Box::new(PlacesMessage { order: id, ticket, former })),
        );
    };
    if !former.is_empty() {
        send(&order.buyer.email, None, former.clone());
    }
    for one in former {
        if let Some(holder) = ticket_of(&one).and_then(|ticket| ticket.holder.as_ref()) {
            send(&holder.email, one.ticket, vec![one]);
        }
    }
}

fn tell_reservation(state: &mut State, cx: &mut Context, (showtime, id): (ShowtimeId, HoldId)) {
    let key = (showtime, Party::Reservation(id));
    let Some(untold) = take_untold(state, cx, key) else { return };
    let Some((reservation, hold)) = state.reservation(id).cloned().zip(state.hold(id)) else { return };
    if untold.differs_from(state, &hold.places) {
        reservations::notify_holder(state, cx, &reservation, ReservationMessageKind::Changed, Some(untold.former));
    }
}

/// The time may have been set back since a message became due, so none waits for longer than it was meant to.
fn next_due(state: &State, now_ms: u64) -> Option<(u64, CallKey)> {
    let mut all = state.calls.all.index().untold.iter().map(|(due, ())| *due);
    let first = all.next()?;
    let (last_ms, last) = all.next_back().unwrap_or(first);
    Some(if last_ms > now_ms + limits::RESERVATION_SETTLED_MS { (now_ms, last) } else { first })
}

pub(crate) fn next_ms(state: &State) -> Option<u64> {
    next_due(state, state.now_ms()).map(|(due_ms, _)| due_ms)
}

/// Queues the next batch of messages.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::MESSAGES_PER_TICK_MAX {
        match next_due(state, cx.now_ms).filter(|(due_ms, _)| *due_ms <= cx.now_ms) {
            Some((_, (showtime, Party::Order(id)))) => tell_order(state, cx, (showtime, id)),
            Some((_, (showtime, Party::Reservation(id)))) => tell_reservation(state, cx, (showtime, id)),
            None => return,
        }
    }
}
