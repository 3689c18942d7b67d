//! A cancellation, a postponement or a new date waits before it takes effect. Meanwhile the showtime is merely closed,
//! so undoing has nothing to repair: no e-mail, refund or wallet update has left, and no reservation has ended. The
//! change is stored with its showtime, and a tick carries it out.

use serde::{Deserialize, Serialize};

use super::Row;
use crate::catalogue::showtimes::{apply_update, check_update, set_choice};
use crate::catalogue::{Showtime, ShowtimeDetails, ShowtimeState, blocks};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CancellationRefunds, DecideShowtimeChange, RefundShowtime};
use crate::finance::refunds;
use crate::ids::ShowtimeId;
use crate::messages::showtime::ScheduleChange;
use crate::selling::inventory::PlaceState;
use crate::state::{Context, State};
use crate::{limits, time};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PendingChange {
    /// The log index of the command. All its showtimes have the same deadline, so all of them are undone or none.
    pub change: u64,
    pub due_ms: u64,
    pub by: Actor,
    /// The state that undoing goes back to.
    pub was: ShowtimeState,
    pub state: ShowtimeState,
    /// `None` if they stay as they are.
    pub times: Option<Times>,
    pub reason: Box<str>,
    pub refunds: CancellationRefunds,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Times {
    pub starts_at_ms: u64,
    pub ends_at_ms: Option<u64>,
    pub on_sale_from_ms: Option<u64>,
    pub on_sale_until_ms: Option<u64>,
}

impl Times {
    fn of(details: &ShowtimeDetails) -> Self {
        let ShowtimeDetails { starts_at_ms, ends_at_ms, on_sale_from_ms, on_sale_until_ms, .. } = *details;
        Self { starts_at_ms, ends_at_ms, on_sale_from_ms, on_sale_until_ms }
    }
}

fn rescheduled(details: &ShowtimeDetails, state: ShowtimeState, times: Times, reason: &str) -> ShowtimeDetails {
    let Times { starts_at_ms, ends_at_ms, on_sale_from_ms, on_sale_until_ms } = times;
    ShowtimeDetails {
        starts_at_ms,
        ends_at_ms,
        on_sale_from_ms,
        on_sale_until_ms,
        state,
        reason: reason.into(),
        ..details.clone()
    }
}

impl PendingChange {
    pub fn applied_to(&self, details: &ShowtimeDetails) -> ShowtimeDetails {
        rescheduled(details, self.state, self.times.unwrap_or_else(|| Times::of(details)), &self.reason)
    }
}

/// A new date that concerns nobody takes effect at once, and so does the return of a cancelled showtime.
pub(super) fn is_delayed(state: &State, before: &Showtime, notice: Option<ScheduleChange>) -> bool {
    let counts = state.inventory(before.id).map_or_default(|inventory| inventory.total());
    match notice.filter(|_| before.details.state != ShowtimeState::Cancelled) {
        Some(ScheduleChange::Cancelled | ScheduleChange::Postponed) => true,
        Some(ScheduleChange::Moved(_)) => counts.get(PlaceState::Sold) + counts.get(PlaceState::Held) > 0,
        None => false,
    }
}

/// New dates that concern nobody wait with the others, so that undoing takes the whole change back.
pub(super) fn delay_together(rows: &mut [Row]) {
    if !rows.iter().any(|row| row.is_included && row.is_delayed) {
        return;
    }
    for Row { before, after, notice, is_delayed, .. } in rows {
        let may_fail = before.details.state == ShowtimeState::Cancelled
            || (after.state == ShowtimeState::Draft && !before.is_private());
        *is_delayed |= notice.is_some() && !may_fail && check(before, after, true).is_ok();
    }
}

/// Only the schedule can wait, because nothing that happens meanwhile can make it invalid.
pub(super) fn check(before: &Showtime, after: &ShowtimeDetails, is_delayed: bool) -> Result<(), Rejection> {
    if before.pending.is_some() {
        return Err(Conflict::ChangePending.into());
    } else if is_delayed && rescheduled(&before.details, after.state, Times::of(after), &after.reason) != *after {
        return Err(Conflict::ScheduleChangeMixed.into());
    }
    Ok(())
}

/// Updates the showtime, and replaces its pending change.
fn update(
    state: &mut State,
    cx: &mut Context,
    showtime: &Showtime,
    details: &ShowtimeDetails,
    pending: Option<PendingChange>,
) {
    let checked = check_update(state, showtime, details, false);
    debug_assert!(checked.is_ok(), "only the schedule differs, which has been checked");
    if let Ok(checked) = checked {
        apply_update(state, cx, showtime, details, checked);
    }
    state
        .catalogue
        .showtimes
        .update(&mut cx.journal, showtime.id, |showtime| *showtime.pending = pending.map(Box::new));
    blocks::release::follow_showtime(state, cx, showtime.id);
}

pub(super) fn begin(state: &mut State, cx: &mut Context, by: Actor, row: &Row, refunds: CancellationRefunds) {
    let (old, new) = (&row.before.details, &row.after);
    let pending = PendingChange {
        change: cx.at.index,
        due_ms: cx.now_ms + limits::UNDO_MS,
        by,
        was: old.state,
        state: new.state,
        times: Some(Times::of(new)).filter(|times| *times != Times::of(old)),
        reason: new.reason.clone(),
        refunds,
    };
    let meanwhile = if old.state == ShowtimeState::OnSale { ShowtimeState::Closed } else { old.state };
    update(state, cx, &row.before, &ShowtimeDetails { state: meanwhile, ..old.clone() }, Some(pending));
}

impl State {
    /// A restored cluster does not know whether the change was undone later, so it waits until its sales are opened.
    pub fn can_undo(&self, pending: &PendingChange, now_ms: u64) -> bool {
        now_ms < pending.due_ms || self.are_sales_closed()
    }
}

pub(crate) fn decide(state: &mut State, cx: &mut Context, c: &DecideShowtimeChange) -> Result<(), Rejection> {
    let waiting = state.pending_changes().filter(|(showtime, pending)| {
        showtime.organization == c.organization && pending.change == c.change && state.can_undo(pending, cx.now_ms)
    });
    let waiting: Vec<_> = waiting.map(|(showtime, pending)| (showtime.clone(), pending.was)).collect();
    if waiting.is_empty() {
        return Err(Conflict::UndoTooLate.into());
    }
    let now_ms = cx.now_ms;
    for (showtime, was) in waiting {
        if c.is_undone {
            update(state, cx, &showtime, &ShowtimeDetails { state: was, ..showtime.details.clone() }, None);
        } else {
            set_deadline(state, cx, showtime.id, |due_ms| *due_ms = now_ms);
        }
    }
    Ok(())
}

fn set_deadline(state: &mut State, cx: &mut Context, id: ShowtimeId, change: impl FnOnce(&mut u64)) {
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| {
        if let Some(pending) = showtime.pending.as_mut() {
            change(&mut pending.due_ms);
        }
    });
}

/// Keeps the time that is left when cluster time is set.
pub(crate) fn shift_deadlines(state: &mut State, cx: &mut Context, by_ms: i64) {
    for id in state.pending_changes().map(|(showtime, _)| showtime.id).collect::<Vec<_>>() {
        set_deadline(state, cx, id, |due_ms| time::shift(due_ms, by_ms));
    }
}

pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.pending_changes().next().filter(|_| !state.are_sales_closed()).map(|(_, pending)| pending.due_ms)
}

/// Lets one showtime's change take effect.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.pending_changes().next().filter(|(_, pending)| !state.can_undo(pending, cx.now_ms));
    let Some((showtime, pending)) = due.map(|(showtime, pending)| (showtime.clone(), pending.clone())) else { return };
    update(state, cx, &showtime, &pending.applied_to(&showtime.details), None);
    if let CancellationRefunds::Choice(choice) = pending.refunds {
        set_choice(state, cx, showtime.id, Some(choice));
    } else if pending.state == ShowtimeState::Cancelled && pending.refunds != CancellationRefunds::Later {
        let (organization, keeps_fees) = (showtime.organization, pending.refunds == CancellationRefunds::WithoutFees);
        let refund = RefundShowtime { organization, showtime: showtime.id, keeps_fees, reason: pending.reason };
        let begun = refunds::showtime::begin(state, cx, pending.by, &refund);
        debug_assert!(begun.is_ok(), "it has only just been cancelled");
    }
}
