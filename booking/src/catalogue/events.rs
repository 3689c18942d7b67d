//! Rules of events.

use std::sync::Arc;

use crate::catalogue::completeness::{self, Gap};
use crate::catalogue::{Event, EventDetails, EventState, questions};
use crate::change::Change;
use crate::command::{CreateEvent, DeleteEvent, UpdateEvent};
use crate::ids::{EventId, OrganizationId, ShowtimeId};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::waitlist::joining;
use crate::{alerts, images, limits, text};

fn check(details: &EventDetails) -> Result<(), Rejection> {
    text::name("title", &details.title)?;
    text::at_most("summary", &details.summary, limits::NAME_CHARS_MAX * 2)?;
    text::at_most("description", &details.description, limits::TEXT_CHARS_MAX)?;
    text::at_most("category", &details.category, limits::LABEL_CHARS_MAX)?;
    for (member, values) in [("tags", &details.tags), ("languages", &details.languages)] {
        text::count(member, values.len(), 0, 50)?;
        for value in values {
            text::name(member, value)?;
            text::at_most(member, value, limits::LABEL_CHARS_MAX)?;
        }
    }
    text::at_most("accessibility", &details.accessibility, limits::NAME_CHARS_MAX * 10)?;
    text::between("age_limit", details.age_limit.unwrap_or(0), 0, 99)?;
    questions::check(&details.questions)
}

fn check_intervals(count: Option<u8>) -> Result<(), Rejection> {
    text::between("intervals", count.unwrap_or(0), 0, limits::INTERVALS_MAX)
}

fn find(state: &State, id: EventId, organization: OrganizationId) -> Result<&Arc<Event>, Rejection> {
    state.catalogue.events.get(&id).filter(|e| e.organization == organization).ok_or(Rejection::NotFound(Thing::Event))
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateEvent) -> Result<Arc<Event>, Rejection> {
    check_intervals(*c.intervals)?;
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    check(&c.details)?;
    images::check(state, c.organization, &c.details.images)?;
    if state.catalogue.events.contains(&c.id) {
        return Err(Conflict::EventIdTaken.into());
    }
    state.catalogue.events.index().room_for::<Event>(c.organization, 1)?;
    let event = Arc::new(Event {
        id: c.id,
        organization: c.organization,
        details: c.details.clone(),
        version: cx.at.index,
        created_at_ms: cx.now_ms,
        changed_at_ms: cx.now_ms,
        intervals: c.intervals,
    });
    images::shown(state, cx, &[], &c.details.images);
    state.catalogue.events.insert(&mut cx.journal, c.id, event.clone());
    cx.changes.push(Change::EventChanged(c.id));
    Ok(event)
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateEvent) -> Result<Arc<Event>, Rejection> {
    check_intervals(c.intervals.flatten())?;
    let event = find(state, c.id, c.organization)?;
    let (version, was, shown) = (event.version, event.details.state, event.details.images.clone());
    if version != c.expected {
        return Err(Rejection::VersionConflict { version });
    }
    check(&c.details)?;
    images::check(state, c.organization, &c.details.images)?;
    if was != EventState::Draft && c.details.state == EventState::Draft {
        return Err(Conflict::EventPublished.into());
    }
    if was != EventState::Published && c.details.state == EventState::Published {
        let mut gaps = completeness::gaps(state, c.id, &c.details, cx.now_ms);
        gaps.retain(Gap::blocks);
        if !gaps.is_empty() {
            return Err(Rejection::EventIncomplete(gaps));
        }
    }
    images::shown(state, cx, &shown, &c.details.images);
    state.catalogue.events.update(&mut cx.journal, c.id, |event| {
        event.details = c.details.clone();
        if let Some(intervals) = *c.intervals {
            *event.intervals = intervals;
        }
        event.version = cx.at.index;
        event.changed_at_ms = cx.now_ms;
    });
    cx.changes.push(Change::EventChanged(c.id));
    if was != c.details.state {
        let showtimes: Vec<ShowtimeId> = state.showtimes_of(c.id).map(|showtime| showtime.id).collect();
        for showtime in showtimes {
            joining::follow(state, cx, showtime);
            alerts::follow(state, showtime);
        }
    }
    find(state, c.id, c.organization).cloned()
}

pub(crate) fn delete(state: &mut State, cx: &mut Context, c: &DeleteEvent) -> Result<(), Rejection> {
    let shown = find(state, c.id, c.organization)?.details.images.clone();
    if state.showtimes_of(c.id).next().is_some() {
        return Err(Conflict::EventHasShowtimes.into());
    }
    images::shown(state, cx, &shown, &[]);

    state.catalogue.events.remove(&mut cx.journal, c.id);
    cx.changes.push(Change::EventChanged(c.id));
    Ok(())
}

impl State {
    /// An event.
    pub fn event(&self, id: EventId) -> Option<&Arc<Event>> {
        self.catalogue.events.get(&id)
    }

    /// All events, the oldest first.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Arc<Event>> {
        self.catalogue.events.iter().map(|(_, e)| e)
    }
}
