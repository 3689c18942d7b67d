//! The call list of a showtime whose schedule or places have changed. It follows from the showtime's orders and
//! reservations (see `list`). Only three things are stored: who has been rung, whose places have changed (see
//! `places`), and the reservations that a cancellation has ended, because nothing else would remember those people.

pub mod list;
pub mod places;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::command::rejection::{Rejection, Resource};
use crate::command::{Actor, SetRung, text};
use crate::ids::{CustomerId, HoldId, OrderId, OrganizationId, ShowtimeId};
use crate::selling::orders::Buyer;
use crate::selling::reservations::Reservation;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, rules_version};

/// People who have booked together. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Party {
    Order(OrderId),
    Reservation(HoldId),
}

impl Party {
    const FIRST: Self = Self::Order(OrderId(0));
    const LAST: Self = Self::Reservation(HoldId(u128::MAX));
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CancelledReservation {
    pub buyer: Buyer,
    pub note: Box<str>,
    pub customer: Option<CustomerId>,
    pub places: u32,
    pub cancelled_at_ms: u64,
    pub kept_until_ms: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Rung {
    pub at_ms: u64,
    pub by: Actor,
}

/// Stored only while it has any field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Call {
    /// Since the showtime's schedule or the party's places last changed.
    pub rung: Option<Rung>,
    pub reservation: Option<CancelledReservation>,
    pub places: Added<Box<places::PlaceChange>, 13>,
}

type CallKey = (ShowtimeId, Party);

#[derive(Debug, Clone, Default)]
pub(crate) struct Calls {
    all: Table<Call, CallIndex>,
}

owner!(Calls { all: Call });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct CallIndex {
    by_expiry: ChunkMap<(u64, CallKey), ()>,
    by_customer: ChunkMap<(CustomerId, CallKey), ()>,
    /// By the time at which the message is due.
    untold: ChunkMap<(u64, CallKey), ()>,
}

#[derive(PartialEq)]
pub(crate) struct CallEntry {
    key: CallKey,
    kept_until_ms: Option<u64>,
    customer: Option<CustomerId>,
    due_ms: Option<u64>,
}

impl Index<Call> for CallIndex {
    type Entry = CallEntry;

    fn entry(key: CallKey, call: &Arc<Call>) -> CallEntry {
        let (reservation, change) = (call.reservation.as_ref(), call.places.as_deref());
        CallEntry {
            key,
            kept_until_ms: reservation.map(|one| one.kept_until_ms).or(change.map(|one| one.kept_until_ms)),
            customer: reservation.and_then(|one| one.customer),
            due_ms: change.and_then(|one| Some(one.untold.as_ref()?.due_ms)),
        }
    }

    fn set(&mut self, &CallEntry { key, kept_until_ms, customer, due_ms }: &CallEntry, is_present: bool) {
        if let Some(until_ms) = kept_until_ms {
            self.by_expiry.set((until_ms, key), (), is_present);
        }
        if let Some(customer) = customer {
            self.by_customer.set((customer, key), (), is_present);
        }
        if let Some(due_ms) = due_ms {
            self.untold.set((due_ms, key), (), is_present);
        }
    }
}

fn edit(state: &mut State, cx: &mut Context, key: CallKey, change: impl FnOnce(&mut Call)) {
    let mut call = state.calls.all.get(&key).map_or_default(|call| Call::clone(call));
    change(&mut call);
    if call == Call::default() {
        remove(state, cx, key);
    } else {
        state.calls.all.insert(&mut cx.journal, key, Arc::new(call));
    }
}

pub(super) fn remove(state: &mut State, cx: &mut Context, key: CallKey) {
    let removed = state.calls.all.remove(&mut cx.journal, key);
    cx.customers_left.extend(removed.and_then(|call| call.reservation.as_ref()?.customer));
}

fn keys_at(state: &State, showtime: ShowtimeId) -> Vec<CallKey> {
    state.calls_at(showtime).map(|(party, _)| (showtime, party)).collect()
}

pub(crate) fn set_rung(state: &mut State, cx: &mut Context, by: Actor, c: &SetRung) -> Result<(), Rejection> {
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    showtime.ok_or(Rejection::NotFound(Resource::Showtime))?;
    let key = (c.showtime, c.party);
    match c.party {
        _ if state.calls.all.contains(&key) => {}
        Party::Order(id) => {
            let order = state.order(id).filter(|order| order.tickets_at(c.showtime).next().is_some());
            order.ok_or(Rejection::NotFound(Resource::Order))?;
        }
        Party::Reservation(id) => {
            let reservation = state.reservation(id).filter(|reservation| reservation.showtime == c.showtime);
            reservation.ok_or(Rejection::NotFound(Resource::Hold))?;
        }
    }
    let rung = Rung { at_ms: cx.now_ms, by };
    edit(state, cx, key, |call| call.rung = c.is_rung.then_some(call.rung.unwrap_or(rung)));
    Ok(())
}

/// Clears the ticks, because everybody has to be told about the new change.
pub(crate) fn begin_again(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    for key in keys_at(state, showtime) {
        edit(state, cx, key, |call| call.rung = None);
    }
}

/// Keeps a reservation that the cancellation of its showtime has just ended.
pub(super) fn keep(state: &mut State, cx: &mut Context, showtime: &Showtime, ended: &Reservation, places: u32) {
    if !state.follows(rules_version::FRONT_OF_HOUSE) {
        return;
    }
    let reservation = CancelledReservation {
        buyer: ended.buyer.clone(),
        note: ended.note.clone(),
        customer: *ended.customer,
        places,
        cancelled_at_ms: cx.now_ms,
        kept_until_ms: showtime.details.starts_at_ms.max(cx.now_ms) + limits::CANCELLED_RESERVATION_KEPT_MS,
    };
    edit(state, cx, (showtime.id, Party::Reservation(ended.hold)), |call| call.reservation = Some(reservation));
}

pub(crate) fn on_showtime_deleted(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    for key in keys_at(state, showtime) {
        remove(state, cx, key);
    }
}

pub(crate) fn erase_customer(state: &mut State, cx: &mut Context, id: CustomerId) {
    for key in state.call_keys_of(id).collect::<Vec<_>>() {
        remove(state, cx, key);
    }
}

pub(super) fn erase_address(state: &mut State, cx: &mut Context, organization: OrganizationId, email: &str) {
    let own = state.cancelled_reservations(organization);
    let matching = own.filter(|(.., reservation)| text::is_same_address(&reservation.buyer.email, email));
    for key in matching.map(|(showtime, party, _)| (showtime, party)).collect::<Vec<_>>() {
        remove(state, cx, key);
    }
}

/// When the next cancelled reservation or change of places is forgotten.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.calls.all.index().by_expiry.first().map(|((until_ms, _), ())| *until_ms)
}

pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.calls.all.index().by_expiry.iter().take_while(|((until_ms, _), ())| *until_ms <= cx.now_ms);
    for key in due.take(limits::CALLS_PURGED_PER_TICK_MAX).map(|((_, key), ())| *key).collect::<Vec<_>>() {
        remove(state, cx, key);
    }
}

impl State {
    pub fn calls_at(&self, showtime: ShowtimeId) -> impl Iterator<Item = (Party, &Call)> {
        let all = self.calls.all.range((showtime, Party::FIRST)..=(showtime, Party::LAST));
        all.map(|((_, party), call)| (*party, &**call))
    }

    fn call_keys_of(&self, id: CustomerId) -> impl Iterator<Item = CallKey> {
        let (first, last) = ((ShowtimeId(0), Party::FIRST), (ShowtimeId(u128::MAX), Party::LAST));
        let records = self.records_of_customer(id).into_iter();
        let index = &self.calls.all.index().by_customer;
        records.flat_map(move |one| index.range((one.id, first)..=(one.id, last))).map(|((_, key), ())| *key)
    }

    fn cancelled_reservation(&self, key: CallKey) -> Option<(ShowtimeId, Party, &CancelledReservation)> {
        Some((key.0, key.1, self.calls.all.get(&key)?.reservation.as_ref()?))
    }

    /// Includes those of merged records.
    pub fn cancelled_reservations_of(
        &self,
        customer: CustomerId,
    ) -> impl Iterator<Item = (ShowtimeId, Party, &CancelledReservation)> {
        self.call_keys_of(customer).filter_map(|key| self.cancelled_reservation(key))
    }

    /// Scans those of all organizations, which are few because they expire.
    pub fn cancelled_reservations(
        &self,
        organization: OrganizationId,
    ) -> impl Iterator<Item = (ShowtimeId, Party, &CancelledReservation)> {
        let all = self.calls.all.index().by_expiry.iter().filter_map(|((_, key), ())| self.cancelled_reservation(*key));
        all.filter(move |(id, ..)| self.showtime(*id).is_some_and(|showtime| showtime.organization == organization))
    }
}
