//! Creating, updating and deleting events.

use std::sync::Arc;

use crate::catalogue::completeness::{self, Gap};
use crate::catalogue::{Event, EventDetails, EventState, images, questions};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{CreateEvent, DeleteEvent, SetPromoterLink, UpdateEvent, text};
use crate::identity::given_access::AccessId;
use crate::ids::{EventId, OrganizationId, ShowtimeId, UserId};
use crate::messages::sale_alerts;
use crate::selling::exchanges::ExchangeRule;
use crate::selling::waitlist::joining;
use crate::state::{Context, State};
use crate::{Added, limits};

fn check(details: &EventDetails) -> Result<(), Rejection> {
    details.exchanges.iter().try_for_each(ExchangeRule::check)?;
    text::name("title", &details.title)?;
    text::at_most("summary", &details.summary, limits::NAME_CHARS_MAX * 2)?;
    text::at_most("description", &details.description, limits::TEXT_CHARS_MAX)?;
    for (field, translations, max) in [
        ("descriptions", details.descriptions.as_ref(), limits::TEXT_CHARS_MAX),
        ("summaries", details.summaries.as_ref(), limits::NAME_CHARS_MAX * 2),
    ] {
        let Some(translations) = translations else { continue };
        text::count(field, translations.len(), 1, limits::LANGUAGES_MAX)?;
        for (language, translation) in translations {
            text::at_most(field, language, limits::LABEL_CHARS_MAX)?;
            text::at_most(field, translation, max)?;
        }
    }
    text::at_most("category", &details.category, limits::LABEL_CHARS_MAX)?;
    for (field, values) in [("tags", &details.tags), ("languages", &details.languages)] {
        text::count(field, values.len(), 0, 50)?;
        for value in values {
            text::name(field, value)?;
            text::at_most(field, value, limits::LABEL_CHARS_MAX)?;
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
    state
        .catalogue
        .events
        .get(&id)
        .filter(|e| e.organization == organization)
        .ok_or(Rejection::NotFound(Resource::Event))
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateEvent) -> Result<Arc<Event>, Rejection> {
    check_intervals(*c.intervals)?;
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    check(&c.details)?;
    images::check(state, c.organization, &c.details.images)?;
    if state.catalogue.events.contains(&c.id) {
        return Err(Conflict::EventIdTaken.into());
    }
    state.catalogue.events.index().check_room::<Event>(c.organization, 1)?;
    let event = Arc::new(Event {
        id: c.id,
        organization: c.organization,
        details: c.details.clone(),
        version: cx.at.index,
        created_at_ms: cx.now_ms,
        changed_at_ms: cx.now_ms,
        intervals: c.intervals,
        promoter_link: Added(None),
        promoter_link_maker: Added(None),
    });
    images::update_uses(state, cx, &[], &c.details.images);
    state.catalogue.events.insert(&mut cx.journal, c.id, event.clone());
    cx.changes.push(Change::EventChanged(c.id));
    Ok(event)
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateEvent) -> Result<Arc<Event>, Rejection> {
    check_intervals(c.intervals.flatten())?;
    let event = find(state, c.id, c.organization)?;
    let (version, was, old_images) = (event.version, event.details.state, event.details.images.clone());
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
        gaps.retain(Gap::blocks_publication);
        if !gaps.is_empty() {
            return Err(Rejection::EventIncomplete(gaps));
        }
    }
    images::update_uses(state, cx, &old_images, &c.details.images);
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
            joining::showtime_changed(state, cx, showtime);
            sale_alerts::reschedule(state, showtime);
        }
    }
    find(state, c.id, c.organization).cloned()
}

pub(crate) fn delete(state: &mut State, cx: &mut Context, c: &DeleteEvent) -> Result<(), Rejection> {
    let old_images = find(state, c.id, c.organization)?.details.images.clone();
    if state.showtimes_of(c.id).next().is_some() {
        return Err(Conflict::EventHasShowtimes.into());
    }
    images::update_uses(state, cx, &old_images, &[]);

    state.catalogue.events.remove(&mut cx.journal, c.id);
    cx.changes.push(Change::EventChanged(c.id));
    Ok(())
}

impl State {
    pub fn event(&self, id: EventId) -> Option<&Arc<Event>> {
        self.catalogue.events.get(&id)
    }

    /// All events, oldest first.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Arc<Event>> {
        self.catalogue.events.iter().map(|(_, e)| e)
    }
}

/// A link that exists stays as it is. One that is created after a revocation is a different link.
pub(crate) fn set_promoter_link(state: &mut State, cx: &mut Context, c: &SetPromoterLink) -> Result<(), Rejection> {
    if find(state, c.event, c.organization)?.promoter_link.is_some() != c.is_on {
        let link = c.is_on.then_some(cx.at.index);
        let maker = if c.is_on {
            state.maker_of_new(AccessId::PromoterLink(c.event), c.organization, cx.actor)?
        } else {
            Added(None)
        };
        state.catalogue.events.update(&mut cx.journal, c.event, |event| {
            *event.promoter_link = link;
            event.promoter_link_maker = maker;
        });
    }
    Ok(())
}

pub(crate) fn set_promoter_link_maker(state: &mut State, cx: &mut Context, id: EventId, maker: UserId) {
    state.catalogue.events.update(&mut cx.journal, id, |event| *event.promoter_link_maker = Some(maker));
}
