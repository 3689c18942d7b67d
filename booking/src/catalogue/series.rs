//! Many showtimes of an event in one command, all or none. Deliberately not here: from which rule their times come; that
//! needs time zones, and is done in `api`.

use std::collections::BTreeSet;

use crate::catalogue::Showtime;
use crate::catalogue::showtimes::{Making, check_times, insert};
use crate::command::CreateShowtimes;
use crate::ids::ShowtimeId;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::{limits, text};

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateShowtimes) -> Result<Box<[ShowtimeId]>, Rejection> {
    let event = state.catalogue.events.get(&c.event).filter(|e| e.organization == c.organization);
    event.ok_or(Rejection::NotFound(Thing::Event))?;
    text::count("showtimes", c.times.len(), 1, limits::SERIES_MAX)?;
    let making = Making::of(state, &c.details, c.organization, c.plan.as_ref())?;
    let mut ids = BTreeSet::new();
    for times in &c.times {
        if state.catalogue.showtimes.contains(&times.id) || !ids.insert(times.id) {
            return Err(Conflict::ShowtimeIdTaken.into());
        }
        check_times(times)?;
    }
    state.catalogue.showtimes.index().census.room_for::<Showtime>(c.organization, c.times.len())?;
    making.take_plan_in(state, cx);
    for times in &c.times {
        insert(state, cx, (times.id, c.organization, c.event), making.at(times));
    }
    Ok(ids.into_iter().collect())
}
