//! Reservations: holds that are kept under a buyer's name until they are collected at the box office. They are ordered,
//! released and expired like any other hold. The name is deleted when the hold ends, unless the showtime is cancelled:
//! it then stays on the call list (see `calls`).

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::reply::Reserved;
use crate::command::{Actor, Reserve, text};
use crate::customers::linking::{self, ByCustomer, EnteredBy};
use crate::ids::{CustomerId, HoldId, OrganizationId, ShowtimeId};
use crate::messages::showtime::{ScheduleChange, schedule_change};
use crate::messages::{self, MessageKind};
use crate::selling::calls::places::FormerPlace;
use crate::selling::calls::{self, Party};
use crate::selling::holds::{self, Hold, HoldState};
use crate::selling::memberships::benefits;
use crate::selling::orders::new_lines::SoldBy;
use crate::selling::orders::{Buyer, OrderPart, Quote, Waiver, placing};
use crate::selling::promo_codes::redemption;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, rules_version};

/// When a reservation ends. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ReservationEnd {
    /// A fixed time, in ms since the Unix epoch.
    Time(u64),
    /// This many minutes before the showtime starts. The deadline moves with the showtime.
    BeforeStart(u32),
}

impl ReservationEnd {
    pub(crate) fn resolve_ms(self, showtime: &Showtime) -> u64 {
        match self {
            Self::Time(at_ms) => at_ms,
            Self::BeforeStart(minutes) => showtime.details.starts_at_ms.saturating_sub(u64::from(minutes) * 60_000),
        }
    }
}

/// The buyer and the deadline of a reserved hold.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reservation {
    pub hold: HoldId,
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub buyer: Buyer,
    /// Shown only to staff.
    pub note: Box<str>,
    pub until: ReservationEnd,
    pub by: Actor,
    pub created_at_ms: u64,
    /// When the reminder is due. `None` once it is sent, or if there is too little time for one.
    pub remind_at_ms: Option<u64>,
    pub customer: Added<CustomerId, 10>,
    /// Present if staff have given a waiver, which is in the terms of the hold.
    pub waiver_reason: Added<Box<str>, 11>,
    /// The same for reservations that were made together. The hold with this id may have ended.
    pub sale: Added<HoldId, 11>,
}

impl Reservation {
    /// Its customer, unless the buyer has another e-mail address.
    pub(crate) fn customer_for(&self, buyer: &Buyer) -> Option<CustomerId> {
        self.customer.filter(|_| buyer.email.is_empty() || text::is_same_address(&buyer.email, &self.buyer.email))
    }
}

/// The kind of e-mail about a reservation. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ReservationMessageKind {
    /// Confirms the reserved seats and their deadline.
    Confirmed,
    /// The reservation expires soon.
    Ending,
    /// The showtime is cancelled, and the reservation with it.
    Cancelled,
    /// The showtime has a new start time. The value is the previous one, in ms.
    Moved(u64),
    /// The showtime is postponed and has no new date yet.
    Postponed,
    /// Its places or its price have changed.
    Changed,
    /// It was given up before its deadline.
    Released,
}

/// An e-mail about a reservation, with the data needed to render it after the reservation has been removed.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ReservationMessage {
    pub hold: HoldId,
    pub showtime: ShowtimeId,
    pub language: Option<Box<str>>,
    pub kind: ReservationMessageKind,
    /// The places before a change.
    pub former: Added<Vec<FormerPlace>, 13>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Reservations {
    all: Table<Reservation, ReservationIndex>,
}

owner!(Reservations { all: Reservation });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ReservationIndex {
    by_organization: ChunkMap<(OrganizationId, HoldId), ()>,
    by_showtime: ChunkMap<(ShowtimeId, HoldId), ()>,
    reminders: ChunkMap<(u64, HoldId), ()>,
    by_sale: ChunkMap<(HoldId, HoldId), ()>,
    by_customer: ByCustomer<HoldId>,
    counts: ChunkMap<OrganizationId, u32>,
}

impl Index<Reservation> for ReservationIndex {
    type Entry = (HoldId, OrganizationId, ShowtimeId, Option<u64>, Option<CustomerId>, Option<HoldId>);

    fn entry(id: HoldId, reservation: &Arc<Reservation>) -> Self::Entry {
        let customer = linking::index_key(*reservation.customer, &reservation.buyer);
        (id, reservation.organization, reservation.showtime, reservation.remind_at_ms, customer, *reservation.sale)
    }

    fn set(&mut self, &(id, organization, showtime, remind_at_ms, customer, sale): &Self::Entry, present: bool) {
        if let Some(sale) = sale {
            self.by_sale.set((sale, id), (), present);
        }
        if let Some(customer) = customer {
            self.by_customer.set((customer, id), (), present);
        }
        self.by_organization.set((organization, id), (), present);
        self.by_showtime.set((showtime, id), (), present);
        self.counts.adjust_count(organization, present);
        if let Some(at_ms) = remind_at_ms {
            self.reminders.set((at_ms, id), (), present);
        }
    }
}

impl Reserve {
    fn holds(&self) -> Result<Vec<HoldId>, Rejection> {
        let more = self.more_holds.as_deref().unwrap_or_default();
        if more.len() >= limits::HOLDS_PER_ORDER_MAX {
            return Err(Violation::WrongNumberOfHolds { max: limits::HOLDS_PER_ORDER_MAX }.into());
        }
        Ok([&[self.hold], more].concat())
    }
}

/// Checks that a hold can be reserved, and returns its deadline.
fn deadline_ms(state: &State, c: &Reserve, hold: &Hold, now_ms: u64) -> Result<u64, Rejection> {
    hold.check_usable_for(None)?;
    hold.check_single()?;
    hold.check_without_lines()?;
    let showtime = state.showtime(hold.showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
    if showtime.details.state == ShowtimeState::Cancelled {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    if state.waitlists.of_hold(hold.id).is_some() {
        return Err(Conflict::HoldIsOffer.into());
    }
    let ends_at_ms = c.until.resolve_ms(showtime);
    if ends_at_ms <= now_ms {
        return Err(Violation::DeadlinePassed.into());
    }
    if ends_at_ms > showtime.details.starts_at_ms.saturating_add(limits::SHOWTIME_OVER_AFTER_MS) {
        return Err(Violation::DeadlineAfterShow.into());
    }
    Ok(ends_at_ms)
}

/// A request that has been checked. The lists have an entry for each hold.
struct Checked {
    holds: Vec<Arc<Hold>>,
    deadlines_ms: Vec<u64>,
    parts: Vec<OrderPart>,
    waiver: Option<Waiver>,
    moved: Option<Arc<Reservation>>,
}

fn check(state: &State, c: &Reserve, now_ms: u64) -> Result<Checked, Rejection> {
    let ids = c.holds()?;
    let mut holds = placing::check_holds(state, &[&ids, c.moves.as_slice()].concat(), Some(c.organization))?;
    let old = c.moves.and_then(|_| holds.pop());
    let moved =
        c.moves.map(|id| state.reservation(id).cloned().ok_or(Rejection::NotFound(Resource::Hold))).transpose()?;
    text::name("name", &c.buyer.name)?;
    placing::check_buyer(&c.buyer)?;
    text::at_most("note", &c.note, limits::REASON_CHARS_MAX)?;
    let deadlines_ms = holds.iter().map(|hold| deadline_ms(state, c, hold, now_ms)).collect::<Result<_, _>>()?;
    let count = state.reservations.all.index().counts.get(&c.organization).copied().unwrap_or(0) as usize;
    let added = ids.iter().filter(|id| state.reservation(**id).is_none()).count();
    if count + added > limits::RESERVATIONS_MAX + usize::from(moved.is_some()) {
        return Err(text::too_many("reservations", limits::RESERVATIONS_MAX));
    } else if !holds.iter().map(|hold| hold.places.currency).all_equal() {
        return Err(Violation::MixedCurrencies.into());
    }
    linking::check_named(state, Some(c.organization), *c.customer)?;
    if c.customer.is_none() && state.follows(rules_version::OWN_RECORDS) {
        linking::check_room(state, c.organization, &c.buyer)?;
    }

    let mut parts: Vec<OrderPart> = holds.iter().map(|hold| placing::part_from_hold(hold)).collect();
    if let Some(((old, new), first)) = old.zip(holds.first()).zip(parts.get_mut(..1)) {
        redemption::carry_over(state, &old.places, first);
        benefits::carry_over(state, &old, new, first)?;
    }
    let places = parts.iter().map(|part| part.places.count()).sum();
    let waiver = c.waiver.0.clone().or_else(|| Some(Waiver::of_reservations(state, *c.moves)?.for_at_most(places)));
    waiver.as_ref().map_or(Ok(()), |waiver| waiver.apply(state, &mut parts))?;
    Ok(Checked { holds, deadlines_ms, parts, waiver, moved })
}

/// Turns holds into reservations, or changes existing ones. Replies with the first.
pub(crate) fn reserve(state: &mut State, cx: &mut Context, actor: Actor, c: &Reserve) -> Result<Reserved, Rejection> {
    for id in c.holds()?.into_iter().chain(*c.moves) {
        let showtime = holds::find(state, id, Some(c.organization))?.showtime;
        holds::expire_due(state, cx, showtime);
    }
    let checked = check(state, c, cx.now_ms)?;
    let moved_for = c.moves.and_then(|id| state.hold(id)).map_or_default(|old| old.beneficiary.clone());
    for ((hold, part), ends_at_ms) in checked.holds.iter().zip(&checked.parts).zip(&checked.deadlines_ms) {
        if part.places != hold.places {
            holds::change::set_places(state, cx, hold, part.places.clone(), |hold| {
                hold.beneficiary =
                    if hold.beneficiary.is_some() { hold.beneficiary.clone() } else { moved_for.clone() };
            });
        }
        if store(state, cx, actor, c, &checked, hold) {
            set_deadline(state, cx, hold.id, *ends_at_ms);
            notify(state, cx, hold.id, ReservationMessageKind::Confirmed);
        }
    }
    if let Some(old) = *c.moves {
        holds::end(state, cx, old, HoldState::Released);
        cx.changes.push(Change::HoldReleased(old));
    }
    let (reservation, hold) =
        state.reservation(c.hold).zip(state.hold(c.hold)).ok_or(Rejection::NotFound(Resource::Hold))?;
    Ok(Reserved { reservation: reservation.clone(), hold: hold.clone() })
}

/// Stores the reservation of one hold. Returns whether it needs a deadline and a confirmation.
fn store(state: &mut State, cx: &mut Context, actor: Actor, c: &Reserve, checked: &Checked, hold: &Hold) -> bool {
    let own = state.reservation(hold.id).cloned();
    let before = own.as_ref().or(checked.moved.as_ref());
    let all = checked.holds.iter().filter_map(|hold| state.reservation(hold.id)).chain(&checked.moved);
    let sale = all.filter_map(|one| *one.sale).min().or((checked.holds.len() > 1).then_some(c.hold));
    let waiver_reason = match &checked.waiver {
        Some(waiver) => (*waiver != Waiver::default()).then(|| waiver.reason.clone()),
        None => own.as_ref().and_then(|own| own.waiver_reason.0.clone()),
    };
    cx.customers_left.extend(before.and_then(|before| *before.customer));
    let known = c.customer.or_else(|| before.filter(|old| old.buyer.name == c.buyer.name)?.customer_for(&c.buyer));
    let reservation = Reservation {
        customer: Added(known.or_else(|| linking::link(state, cx, c.organization, &c.buyer, EnteredBy::Staff))),
        hold: hold.id,
        organization: c.organization,
        showtime: hold.showtime,
        waiver_reason: Added(waiver_reason),
        sale: Added(sale),
        buyer: c.buyer.clone(),
        note: c.note.clone(),
        until: c.until,
        by: before.map_or(actor, |before| before.by),
        created_at_ms: before.map_or(cx.now_ms, |before| before.created_at_ms),
        remind_at_ms: before.and_then(|before| before.remind_at_ms),
    };
    state.reservations.all.insert(&mut cx.journal, hold.id, Arc::new(reservation));
    own.is_none_or(|own| own.until != c.until || own.buyer.email != c.buyer.email)
}

/// Sets the deadline and the reminder.
fn set_deadline(state: &mut State, cx: &mut Context, id: HoldId, ends_at_ms: u64) {
    let Some(hold) = state.hold(id).cloned() else { return };
    holds::fix_deadline(state, cx, &hold, ends_at_ms);
    // Remind a day before the deadline, or halfway between now and the deadline if that is later.
    let lead_ms = ((ends_at_ms - cx.now_ms) / 2).min(limits::RESERVATION_REMINDER_MS);
    let remind_at_ms = (lead_ms >= limits::RESERVATION_REMINDER_MIN_MS).then(|| ends_at_ms - lead_ms);
    state.reservations.all.update(&mut cx.journal, id, |reservation| reservation.remind_at_ms = remind_at_ms);
}

fn notify(state: &mut State, cx: &mut Context, hold: HoldId, kind: ReservationMessageKind) {
    let Some(reservation) = state.reservation(hold).cloned() else { return };
    cx.confirmed_reservations.extend((kind == ReservationMessageKind::Confirmed).then_some(hold));
    notify_holder(state, cx, &reservation, kind, None);
}

pub(super) fn notify_holder(
    state: &mut State,
    cx: &mut Context,
    reservation: &Reservation,
    kind: ReservationMessageKind,
    former: Option<Vec<FormerPlace>>,
) {
    let Reservation { hold, showtime, .. } = *reservation;
    let language = reservation.buyer.language.clone();
    let message = ReservationMessage { hold, showtime, language, kind, former: Added(former) };
    messages::enqueue(state, cx, &reservation.buyer.email, MessageKind::Reservation(Box::new(message)));
}

/// Updates a showtime's reservations after it has changed, and e-mails their buyers: ends them if it is cancelled, and
/// recalculates their deadlines if it was moved.
pub(crate) fn showtime_changed(state: &mut State, cx: &mut Context, before: &Showtime) {
    let Some(showtime) = state.showtime(before.id).cloned() else { return };
    let is_cancelled = showtime.details.state == ShowtimeState::Cancelled;
    let has_new_start = showtime.details.starts_at_ms != before.details.starts_at_ms;
    let change = schedule_change(before, &showtime.details, cx.now_ms);
    let kind = match change.filter(|_| state.follows(rules_version::SCHEDULE_NOTICES)) {
        _ if is_cancelled => ReservationMessageKind::Cancelled,
        Some(ScheduleChange::Moved(from_ms)) => ReservationMessageKind::Moved(from_ms),
        Some(ScheduleChange::Postponed) => ReservationMessageKind::Postponed,
        Some(ScheduleChange::Cancelled) | None if has_new_start => ReservationMessageKind::Confirmed,
        Some(ScheduleChange::Cancelled) | None => return,
    };
    let all: Vec<Arc<Reservation>> = state.reservations_at(showtime.id, HoldId(0)).cloned().collect();
    for reservation in all {
        if has_new_start && !is_cancelled {
            let last_ms = showtime.details.starts_at_ms.saturating_add(limits::SHOWTIME_OVER_AFTER_MS);
            let ends_at_ms = reservation.until.resolve_ms(&showtime).min(last_ms).max(cx.now_ms + limits::HOLD_TTL_MS);
            set_deadline(state, cx, reservation.hold, ends_at_ms);
        }
        notify(state, cx, reservation.hold, kind);
        if is_cancelled {
            let places = state.hold(reservation.hold).map_or(0, |hold| hold.places.count());
            holds::end(state, cx, reservation.hold, HoldState::Released);
            calls::keep(state, cx, &showtime, &reservation, places);
            cx.changes.push(Change::HoldReleased(reservation.hold));
        }
    }
}

pub(crate) fn hold_ended(state: &mut State, cx: &mut Context, hold: HoldId) {
    let Some(removed) = state.reservations.all.remove(&mut cx.journal, hold) else { return };
    cx.customers_left.extend(*removed.customer);
    calls::remove(state, cx, (removed.showtime, Party::Reservation(hold)));
    cx.ended_reservations.push(removed);
}

pub(crate) fn set_customer(state: &mut State, cx: &mut Context, hold: HoldId, customer: Option<CustomerId>) {
    state.reservations.all.update(&mut cx.journal, hold, |reservation| *reservation.customer = customer);
}

/// Gives a reservation another customer, other contact details, or both.
pub(crate) fn reassign(
    state: &mut State,
    cx: &mut Context,
    hold: HoldId,
    customer: Option<CustomerId>,
    buyer: Option<Buyer>,
) {
    state.reservations.all.update(&mut cx.journal, hold, |reservation| {
        *reservation.customer = customer.or(*reservation.customer);
        if let Some(buyer) = buyer {
            reservation.buyer = buyer;
        }
    });
}

/// Ends the reservations of a buyer who is being erased.
pub(crate) fn erase(state: &mut State, cx: &mut Context, organization: OrganizationId, email: &str) {
    calls::erase_address(state, cx, organization, email);
    let all = state.reservations_of(organization, HoldId(0));
    let matching: Vec<HoldId> = all
        .filter(|reservation| text::is_same_address(&reservation.buyer.email, email))
        .map(|reservation| reservation.hold)
        .collect();
    for hold in matching {
        holds::end(state, cx, hold, HoldState::Released);
        cx.changes.push(Change::HoldReleased(hold));
    }
}

/// When the next reminder is due.
pub(crate) fn next_due_ms(state: &State) -> Option<u64> {
    state.reservations.all.index().reminders.first().map(|((at_ms, _), ())| *at_ms)
}

/// Sends the reminders that are due, at most `MESSAGES_PER_TICK_MAX` per call.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.reservations.all.index().reminders.range(..=(cx.now_ms, HoldId(u128::MAX)));
    let due: Vec<HoldId> = due.take(limits::MESSAGES_PER_TICK_MAX).map(|((_, id), ())| *id).collect();
    for id in due {
        state.reservations.all.update(&mut cx.journal, id, |reservation| reservation.remind_at_ms = None);
        notify(state, cx, id, ReservationMessageKind::Ending);
    }
}

impl State {
    /// What the holds of a request would cost when they are collected together, or why it would be refused.
    pub fn quote_reservation(&self, c: &Reserve, now_ms: u64) -> Result<Quote, Rejection> {
        let Checked { holds, mut parts, waiver, .. } = check(self, c, now_ms)?;
        redemption::for_order(self, None, c.organization, &holds, now_ms, &mut parts)?;
        let seller = SoldBy::of(holds.first().ok_or(Rejection::NotFound(Resource::Hold))?);
        let mut quote = Quote::new(seller, parts.into());
        quote.waive(self, None)?;
        let quote = quote.finish(self)?;
        Ok(Quote { waiver: waiver.or(quote.waiver), ..quote })
    }

    /// Whether a hold is reserved under the buyer's name and address, so that its customer is settled.
    pub fn is_reserved_for(&self, hold: HoldId, buyer: &Buyer) -> bool {
        self.reservation(hold).is_some_and(|one| one.buyer.name == buyer.name && one.customer_for(buyer).is_some())
    }

    pub fn waiver_of_reservation(&self, hold: HoldId) -> Option<Waiver> {
        Waiver::of_reservations(self, [hold])
    }

    /// The holds of the other reservations that were made in the same sale.
    pub fn reserved_with(&self, reservation: &Reservation) -> impl Iterator<Item = HoldId> {
        let of_sale = |sale: &HoldId| {
            self.reservations.all.index().by_sale.range((*sale, HoldId(0))..=(*sale, HoldId(u128::MAX)))
        };
        reservation.sale.iter().flat_map(of_sale).map(|((_, id), ())| *id).filter(|id| *id != reservation.hold)
    }

    pub fn reservation(&self, hold: HoldId) -> Option<&Arc<Reservation>> {
        self.reservations.all.get(&hold)
    }

    /// The reservations of an organization, starting at `from`, oldest first.
    pub fn reservations_of(
        &self,
        organization: OrganizationId,
        from: HoldId,
    ) -> impl Iterator<Item = &Arc<Reservation>> {
        let ids = self
            .reservations
            .all
            .index()
            .by_organization
            .range((organization, from)..=(organization, HoldId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.reservation(*id))
    }

    pub(crate) fn reservations_of_record(&self, id: CustomerId) -> impl Iterator<Item = &Arc<Reservation>> {
        let ids = self.reservations.all.index().by_customer.range((id, HoldId(0))..=(id, HoldId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.reservation(*id))
    }

    /// The number of places in a showtime's reservations.
    pub fn reserved_places(&self, showtime: ShowtimeId) -> u32 {
        let holds = self.reservations_at(showtime, HoldId(0)).filter_map(|reservation| self.hold(reservation.hold));
        holds.map(|hold| hold.places.count()).sum()
    }

    /// The reservations at a showtime, starting at `from`, oldest first.
    pub fn reservations_at(&self, showtime: ShowtimeId, from: HoldId) -> impl Iterator<Item = &Arc<Reservation>> {
        let ids = self.reservations.all.index().by_showtime.range((showtime, from)..=(showtime, HoldId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.reservation(*id))
    }
}
