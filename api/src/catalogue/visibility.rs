//! Who can see what in the catalogue: staff see everything of their organization, and everybody else sees what is
//! public. `booked` has the one exception, for the holders of tickets.
//!
//! Invariant: a resource that the caller may not see is treated as if it did not exist.

use std::collections::BTreeSet;
use std::sync::Arc;

use booking::State;
use booking::catalogue::plans::Plan;
use booking::catalogue::{Event, EventState, Showtime, Venue, Visibility};
use booking::ids::{EventId, PlanId, ShowtimeId, VenueId};

use crate::http::caller::Caller;

/// Whether everybody may see the event, listed or not.
pub(crate) fn event_is_public(event: &Event) -> bool {
    event.details.state == EventState::Published
}

/// Whether everybody may see the showtime.
pub(crate) fn showtime_is_public(state: &State, showtime: &Showtime) -> bool {
    state.event(showtime.event).is_some_and(|event| is_public(event, showtime))
}

/// As [`showtime_is_public`]. `event` must be the showtime's event.
pub(crate) fn is_public(event: &Event, showtime: &Showtime) -> bool {
    !showtime.is_private() && event_is_public(event)
}

/// Whether everybody may see the plan, which is the case if a public showtime uses it.
pub(crate) fn plan_is_public(state: &State, plan: PlanId) -> bool {
    state.showtimes_on(plan).any(|s| showtime_is_public(state, s))
}

/// The event, if the caller may see it.
pub(crate) fn event<'a>(state: &'a State, caller: &Caller, id: EventId) -> Option<&'a Arc<Event>> {
    state.event(id).filter(|e| sees_event(caller, e))
}

/// Whether the caller may see the event.
pub(crate) fn sees_event(caller: &Caller, event: &Event) -> bool {
    event_is_public(event) || caller.can_see_unpublished(event.organization)
}

/// Whether the event appears in lists for this caller.
pub(crate) fn lists_event(caller: &Caller, event: &Event) -> bool {
    event_is_listed(event) || caller.can_see_unpublished(event.organization)
}

/// Whether the showtime appears in lists for this caller. `event` must be the showtime's event.
pub(crate) fn lists_showtime(caller: &Caller, event: &Event, showtime: &Showtime) -> bool {
    let is_listed = event_is_listed(event) && !showtime.is_private();
    is_listed || caller.can_see_unpublished(showtime.organization)
}

/// Whether the event appears in public lists and feeds.
pub(crate) fn event_is_listed(event: &Event) -> bool {
    event_is_public(event) && event.details.visibility == Visibility::Public
}

/// The showtime, if the caller may see it.
pub(crate) fn showtime<'a>(state: &'a State, caller: &Caller, id: ShowtimeId) -> Option<&'a Arc<Showtime>> {
    state.showtime(id).filter(|s| caller.can_see_unpublished(s.organization) || showtime_is_public(state, s))
}

/// The plan, if the caller may see it.
pub(crate) fn plan<'a>(state: &'a State, caller: &Caller, id: PlanId) -> Option<&'a Arc<Plan>> {
    state.plan(id).filter(|p| caller.can_see_unpublished(p.organization) || plan_is_public(state, p.id))
}

/// The venue, if the caller may see it.
pub(crate) fn venue<'a>(state: &'a State, caller: &Caller, id: VenueId) -> Option<&'a Arc<Venue>> {
    let has_public_showtime = || state.plans().any(|plan| plan.venue == id && plan_is_public(state, plan.id));
    state.venue(id).filter(|v| caller.can_see_unpublished(v.organization) || has_public_showtime())
}

/// The venues that appear in public lists: those with a public showtime of a listed event.
pub(crate) fn public_venues(state: &State) -> BTreeSet<VenueId> {
    let listed = |s: &Showtime| state.event(s.event).is_some_and(|event| event_is_listed(event));
    let public =
        state.plans().filter(|plan| state.showtimes_on(plan.id).any(|s| showtime_is_public(state, s) && listed(s)));
    public.map(|plan| plan.venue).collect()
}
