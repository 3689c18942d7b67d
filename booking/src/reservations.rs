//! Reservations: a hold that is kept under a name until it is collected at the desk. It is ordered, released and expires
//! like any other hold, and the name is forgotten when it ends.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::{Showtime, ShowtimeState};
use crate::change::Change;
use crate::command::{Actor, Reserve};
use crate::holds::{self, HoldState};
use crate::ids::{HoldId, OrganizationId, ShowtimeId};
use crate::letters::{self, Letter};
use crate::orders::{Buyer, placing};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::reply::Reserved;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{limits, text};

/// Until when seats are kept. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Until {
    /// A time, in ms.
    Time(u64),
    /// So many minutes before the showtime starts, also if it is moved.
    BeforeStart(u32),
}

impl Until {
    fn at(self, showtime: &Showtime) -> u64 {
        match self {
            Self::Time(at_ms) => at_ms,
            Self::BeforeStart(minutes) => showtime.details.starts_at_ms.saturating_sub(u64::from(minutes) * 60_000),
        }
    }
}

/// Whom a hold is kept for.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reservation {
    pub hold: HoldId,
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub buyer: Buyer,
    /// For staff.
    pub note: Box<str>,
    pub until: Until,
    pub by: Actor,
    pub made_at_ms: u64,
    /// When its reminder is due, in ms; none once it is sent, and if there is to be none.
    pub remind_at_ms: Option<u64>,
}

/// What an e-mail about a reservation says. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Told {
    /// These seats are kept until then.
    Kept,
    /// They are released soon.
    Ending,
    /// The showtime is cancelled, and the reservation with it.
    Cancelled,
}

/// An e-mail about a reservation, with what it needs once that is gone.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Message {
    pub hold: HoldId,
    pub showtime: ShowtimeId,
    pub language: Option<Box<str>>,
    pub told: Told,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Reservations {
    all: Table<Reservation, ReservationIndex>,
}

owner!(Reservations { all: Reservation });

/// What reservations are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ReservationIndex {
    by_organization: ChunkMap<(OrganizationId, HoldId), ()>,
    by_showtime: ChunkMap<(ShowtimeId, HoldId), ()>,
    reminders: ChunkMap<(u64, HoldId), ()>,
    counts: ChunkMap<OrganizationId, u32>,
}

impl Index<Reservation> for ReservationIndex {
    type Entry = (HoldId, OrganizationId, ShowtimeId, Option<u64>);

    fn entry(id: HoldId, of: &Arc<Reservation>) -> Self::Entry {
        (id, of.organization, of.showtime, of.remind_at_ms)
    }

    fn set(&mut self, &(id, organization, showtime, remind_at_ms): &Self::Entry, is_there: bool) {
        self.by_organization.set((organization, id), (), is_there);
        self.by_showtime.set((showtime, id), (), is_there);
        self.counts.count(organization, is_there);
        if let Some(at_ms) = remind_at_ms {
            self.reminders.set((at_ms, id), (), is_there);
        }
    }
}

/// Keeps a hold under a name, or changes its reservation.
pub(crate) fn reserve(state: &mut State, cx: &mut Context, actor: Actor, c: &Reserve) -> Result<Reserved, Rejection> {
    let showtime = holds::find(state, c.hold, Some(c.organization))?.showtime;
    holds::expire_due(state, cx, showtime);
    holds::find(state, c.hold, None)?.must_be_active()?;
    text::name("name", &c.buyer.name)?;
    placing::check_buyer(&c.buyer)?;
    text::at_most("note", &c.note, limits::REASON_CHARS_MAX)?;
    let showtime = state.showtime(showtime).cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    if showtime.details.state == ShowtimeState::Cancelled {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    if state.waitlists.of_hold(c.hold).is_some() {
        return Err(Conflict::HoldIsOffer.into());
    }
    let ends_at_ms = c.until.at(&showtime);
    if ends_at_ms <= cx.now_ms {
        return Err(Violation::DeadlinePassed.into());
    }
    if ends_at_ms > showtime.details.starts_at_ms.saturating_add(limits::OVER_AFTER_MS) {
        return Err(Violation::DeadlineAfterShow.into());
    }
    let before = state.reservation(c.hold).cloned();
    let count = state.reservations.all.index().counts.get(&c.organization).copied().unwrap_or(0);
    if before.is_none() && count as usize >= limits::RESERVATIONS_MAX {
        return Err(text::too_many("reservations", limits::RESERVATIONS_MAX));
    }
    let reservation = Reservation {
        hold: c.hold,
        organization: c.organization,
        showtime: showtime.id,
        buyer: c.buyer.clone(),
        note: c.note.clone(),
        until: c.until,
        by: before.as_ref().map_or(actor, |before| before.by),
        made_at_ms: before.as_ref().map_or(cx.now_ms, |before| before.made_at_ms),
        remind_at_ms: before.as_ref().and_then(|before| before.remind_at_ms),
    };
    let is_news = before.is_none_or(|before| before.until != c.until || before.buyer.email != c.buyer.email);
    state.reservations.all.insert(&mut cx.journal, c.hold, Arc::new(reservation));
    if is_news {
        keep(state, cx, c.hold, ends_at_ms);
    }
    let (reservation, hold) = (state.reservation(c.hold).cloned(), state.hold(c.hold).cloned());
    reservation
        .zip(hold)
        .map(|(reservation, hold)| Reserved { reservation, hold })
        .ok_or(Rejection::NotFound(Thing::Hold))
}

/// Sets the deadline and the reminder, and tells the buyer.
fn keep(state: &mut State, cx: &mut Context, id: HoldId, ends_at_ms: u64) {
    let Some(hold) = state.hold(id).cloned() else { return };
    holds::fix_deadline(state, cx, &hold, ends_at_ms);
    // A day before the end, or halfway there if that is later.
    let notice_ms = ((ends_at_ms - cx.now_ms) / 2).min(limits::RESERVATION_NOTICE_MS);
    let remind_at_ms = (notice_ms >= limits::RESERVATION_NOTICE_MIN_MS).then(|| ends_at_ms - notice_ms);
    state.reservations.all.update(&mut cx.journal, id, |of| of.remind_at_ms = remind_at_ms);
    tell(state, cx, id, Told::Kept);
}

fn tell(state: &mut State, cx: &mut Context, hold: HoldId, told: Told) {
    let Some(of) = state.reservation(hold).cloned() else { return };
    let message = Message { hold, showtime: of.showtime, language: of.buyer.language.clone(), told };
    letters::write(state, cx, &of.buyer.email, Letter::Reservation(Box::new(message)));
}

/// A showtime was changed. Its reservations end if it is cancelled, and move with it.
pub(crate) fn follow(state: &mut State, cx: &mut Context, before: &Showtime) {
    let Some(showtime) = state.showtime(before.id).cloned() else { return };
    let is_cancelled = showtime.details.state == ShowtimeState::Cancelled;
    if !is_cancelled && showtime.details.starts_at_ms == before.details.starts_at_ms {
        return;
    }
    let all: Vec<Arc<Reservation>> = state.reservations_at(showtime.id, HoldId(0)).cloned().collect();
    for of in all {
        if is_cancelled {
            tell(state, cx, of.hold, Told::Cancelled);
            holds::end(state, cx, of.hold, HoldState::Released);
            cx.changes.push(Change::HoldReleased(of.hold));
        } else {
            let last_ms = showtime.details.starts_at_ms.saturating_add(limits::OVER_AFTER_MS);
            keep(state, cx, of.hold, of.until.at(&showtime).min(last_ms).max(cx.now_ms + limits::HOLD_TTL_MS));
        }
    }
}

pub(crate) fn hold_ended(state: &mut State, cx: &mut Context, hold: HoldId) {
    state.reservations.all.remove(&mut cx.journal, hold);
}

/// Somebody is erased: their reservations end.
pub(crate) fn erase(state: &mut State, cx: &mut Context, organization: OrganizationId, email: &str) {
    let all = state.reservations_of(organization, HoldId(0));
    let theirs: Vec<HoldId> =
        all.filter(|of| text::is_same_address(&of.buyer.email, email)).map(|of| of.hold).collect();
    for hold in theirs {
        holds::end(state, cx, hold, HoldState::Released);
        cx.changes.push(Change::HoldReleased(hold));
    }
}

/// When the next reminder is due, in ms.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.reservations.all.index().reminders.first().map(|((at_ms, _), ())| *at_ms)
}

/// Writes the reminders that are due, a bounded number at a time.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.reservations.all.index().reminders.range(..=(cx.now_ms, HoldId(u128::MAX)));
    let due: Vec<HoldId> = due.take(limits::TOLD_PER_TICK_MAX).map(|((_, id), ())| *id).collect();
    for id in due {
        state.reservations.all.update(&mut cx.journal, id, |of| of.remind_at_ms = None);
        tell(state, cx, id, Told::Ending);
    }
}

/// Reading.
impl State {
    /// Whom a hold is kept for.
    pub fn reservation(&self, hold: HoldId) -> Option<&Arc<Reservation>> {
        self.reservations.all.get(&hold)
    }

    /// The reservations of an organization from one on, oldest first.
    pub fn reservations_of(&self, of: OrganizationId, from: HoldId) -> impl Iterator<Item = &Arc<Reservation>> {
        let ids = self.reservations.all.index().by_organization.range((of, from)..=(of, HoldId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.reservation(*id))
    }

    /// The same for a showtime.
    pub fn reservations_at(&self, at: ShowtimeId, from: HoldId) -> impl Iterator<Item = &Arc<Reservation>> {
        let ids = self.reservations.all.index().by_showtime.range((at, from)..=(at, HoldId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.reservation(*id))
    }
}
