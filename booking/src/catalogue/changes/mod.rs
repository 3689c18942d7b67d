//! Changes to several showtimes, or to one that reaches customers. The preview and the command run the same checks, and
//! the command is refused unless they give the result that staff have seen.
//!
//! - `warnings`, `clashes`: why a showtime is left out unless somebody decides otherwise
//! - `customers`: whom a change reaches, what they get back, and what they will read
//! - `pending`: a change of the schedule waits, so that it can be undone

mod clashes;
pub mod customers;
pub mod pending;
pub mod warnings;

use std::collections::BTreeSet;
use std::sync::Arc;

use super::showtimes::{CheckedUpdate, apply_update, check_update, find};
use super::{Showtime, ShowtimeDetails};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CancellationRefunds, ChangeShowtimes, text};
use crate::ids::{OrganizationId, ShowtimeId};
use crate::messages::showtime::{ScheduleChange, schedule_change};
use crate::selling::orders::TicketPlace;
use crate::state::{Context, State};
use crate::store::digest;
use crate::{limits, rules_version};
use warnings::Warning;

/// What staff ask of one showtime.
#[derive(Debug, Clone)]
pub struct ShowtimeEdit {
    pub id: ShowtimeId,
    pub details: ShowtimeDetails,
    /// Without a decision, it is included unless it has a warning.
    pub include: Option<bool>,
}

#[derive(Debug, Clone)]
pub struct PreviewRequest {
    pub organization: OrganizationId,
    pub edits: Vec<ShowtimeEdit>,
    pub refunds: CancellationRefunds,
    /// The showtime whose prices staff were editing. By default, the prices that most of the showtimes share.
    pub prices_of: Option<ShowtimeId>,
}

pub struct Row {
    pub before: Arc<Showtime>,
    pub after: ShowtimeDetails,
    pub warnings: Vec<Warning>,
    pub is_included: bool,
    /// What its customers are told.
    pub notice: Option<ScheduleChange>,
    /// The places in use that would read differently, by their numbers before the change.
    pub changed_places: BTreeSet<TicketPlace>,
    /// Whether it takes effect only after the time for undoing it.
    pub is_delayed: bool,
    is_decided: bool,
    checked: Result<CheckedUpdate, Rejection>,
}

pub struct Preview {
    pub organization: OrganizationId,
    pub rows: Vec<Row>,
    pub refunds: CancellationRefunds,
}

fn changed_places(state: &State, before: &Showtime, checked: &CheckedUpdate) -> BTreeSet<TicketPlace> {
    let migration = checked.migration.as_ref().filter(|_| state.follows(rules_version::CHANGE_NOTICES));
    let Some((migration, old)) = migration.zip(state.plan(before.details.plan)) else { return BTreeSet::new() };
    let seats = migration.seats.iter().map(|(from, to)| (TicketPlace::Seat(*from), TicketPlace::Seat(*to)));
    let areas = migration.areas.iter().map(|(from, to)| (TicketPlace::Area(*from), TicketPlace::Area(*to)));
    seats.chain(areas).filter(|(from, to)| old.facts(*from) != checked.plan.facts(*to)).map(|(from, _)| from).collect()
}

impl Row {
    fn new(state: &State, organization: OrganizationId, edit: ShowtimeEdit, now_ms: u64) -> Result<Self, Rejection> {
        let (before, after) = (find(state, edit.id, organization)?.clone(), edit.details);
        let notice = schedule_change(&before, &after, now_ms);
        let is_delayed = pending::is_delayed(state, &before, notice);
        let checked =
            pending::check(&before, &after, is_delayed).and_then(|()| check_update(state, &before, &after, true));
        let changed_places = checked.as_ref().map_or_default(|ok| changed_places(state, &before, ok));
        let warnings = checked.as_ref().map(|ok| warnings::of(state, &before, &after, (ok, &changed_places), now_ms));
        let warnings = warnings.unwrap_or_default();
        let is_included = checked.is_ok() && before.details != after && edit.include.unwrap_or(warnings.is_empty());
        Ok(Self {
            before,
            after,
            warnings,
            is_included,
            notice,
            changed_places,
            is_delayed,
            is_decided: edit.include.is_some(),
            checked,
        })
    }

    /// Why the change is not possible.
    pub fn refusal(&self) -> Option<&Rejection> {
        self.checked.as_ref().err()
    }

    fn warn(&mut self, warning: Warning) {
        self.warnings.push(warning);
        self.is_included &= self.is_decided;
    }
}

impl Preview {
    pub fn new(state: &State, request: PreviewRequest, now_ms: u64) -> Result<Self, Rejection> {
        let PreviewRequest { organization, edits, refunds, prices_of } = request;
        text::count("showtimes", edits.len(), 1, limits::CHANGED_SHOWTIMES_MAX)?;
        if edits.iter().map(|edit| edit.id).collect::<BTreeSet<_>>().len() < edits.len() {
            return Err(Conflict::ShowtimeListedTwice.into());
        }
        let moved = edits.iter().filter(|e| state.showtime(e.id).is_some_and(|old| old.details.plan != e.details.plan));
        let seats = moved.filter_map(|edit| state.plan(edit.details.plan)).map(|plan| plan.seats.len()).sum();
        text::count("seats of all new plans", seats, 0, limits::CHANGED_SEATS_MAX)?;
        let model = prices_of.map(|id| find(state, id, organization)).transpose()?;
        let rows = edits.into_iter().map(|edit| Row::new(state, organization, edit, now_ms));
        let mut rows = rows.collect::<Result<Vec<_>, _>>()?;
        warnings::mark_own_prices(&mut rows, model.map(|showtime| &showtime.details));
        clashes::mark(state, organization, &mut rows);
        if state.follows(rules_version::CHANGE_NOTICES) {
            pending::delay_together(&mut rows);
        }
        if let CancellationRefunds::Choice(choice) = refunds {
            rows.iter().filter(|row| row.is_included).try_for_each(|row| {
                if row.is_delayed {
                    choice.check(row.after.state, now_ms)
                } else {
                    Err(Conflict::ChoiceNotPossible.into())
                }
            })?;
        }
        Ok(Self { organization, rows, refunds })
    }

    pub fn included(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.is_included)
    }

    /// Covers the included showtimes as they are and will be, with their warnings. It leaves out how many tickets have
    /// been sold, or a showtime that is selling fast could never be stopped.
    pub fn fingerprint(&self) -> u128 {
        let rows = self.included().map(|row| {
            // Whether prices are a showtime's own depends on the rows that were left out. Its version covers them.
            let warnings: Vec<_> = row.warnings.iter().filter(|warning| **warning != Warning::OwnPrices).collect();
            digest::hash((row.before.id, row.before.version, &row.after, row.is_delayed, warnings))
        });
        // Every request brings another secret.
        let refunds = if let CancellationRefunds::Choice(choice) = self.refunds {
            digest::hash((choice.until_ms, choice.default))
        } else {
            digest::hash(self.refunds)
        };
        rows.fold(refunds, u128::wrapping_add)
    }

    pub fn command(&self) -> ChangeShowtimes {
        let showtimes = self.included().map(|row| (row.before.id, row.after.clone())).collect();
        ChangeShowtimes {
            organization: self.organization,
            showtimes,
            refunds: self.refunds,
            fingerprint: self.fingerprint(),
        }
    }
}

pub(crate) fn apply(state: &mut State, cx: &mut Context, actor: Actor, c: &ChangeShowtimes) -> Result<(), Rejection> {
    let edits = c.showtimes.iter().cloned().map(|(id, details)| ShowtimeEdit { id, details, include: Some(true) });
    let request =
        PreviewRequest { organization: c.organization, edits: edits.collect(), refunds: c.refunds, prices_of: None };
    let preview = Preview::new(state, request, cx.now_ms)?;
    if preview.fingerprint() != c.fingerprint || preview.included().count() < c.showtimes.len() {
        return Err(Conflict::PreviewOutdated.into());
    }
    let (delayed, immediate): (Vec<Row>, Vec<Row>) = preview.rows.into_iter().partition(|row| row.is_delayed);
    // Whatever could end an order is delayed, so applying one row does not outdate the checks of another.
    for Row { before, after, checked, .. } in immediate {
        apply_update(state, cx, &before, &after, checked?);
    }
    for row in delayed {
        pending::begin(state, cx, actor, &row, c.refunds);
    }
    Ok(())
}
