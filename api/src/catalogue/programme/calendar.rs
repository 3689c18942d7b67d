//! `/api/v1/organizations/{organization}/events.ics`: an organization's showtimes as a calendar to subscribe to (RFC
//! 5545).

use axum::extract::State as AxumState;
use booking::ids::OrganizationId;
use documents::calendar::{Entry, build_calendar};

use super::{PublicEvent, PublicShowtime, base_url, listed_events};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;

/// The most events in a calendar. The newest are kept.
const EVENTS_MAX: usize = 500;
const SHOWTIMES_MAX: usize = 2_000;

fn entry<'a>(public_event: &'a PublicEvent, showing: &'a PublicShowtime, base: &str, epoch: u64) -> Entry<'a> {
    let (showtime, event) = (&showing.showtime, &public_event.event.details);
    Entry {
        uid: format!("{}@usher", showtime.id),
        changed_at_ms: showing.changed_at_ms.max(public_event.event.changed_at_ms),
        epoch,
        showtime: &showtime.details,
        venue: &showing.venue.details,
        title: &event.title,
        description: vec![event.summary.to_string(), showtime.details.reason.to_string()],
        category: &event.category,
        is_cancelled: false,
        url: format!("{base}{}", public_event.path),
    }
}

fn organization_calendar(name: &str, events: &[PublicEvent], base: &str, epoch: u64) -> String {
    let mut showings: Vec<_> =
        events.iter().flat_map(|public_event| public_event.showtimes.iter().map(move |s| (public_event, s))).collect();
    showings.sort_by_key(|(_, s)| std::cmp::Reverse(s.showtime.details.starts_at_ms));
    showings.truncate(SHOWTIMES_MAX);
    let entries = showings.into_iter().rev().map(|(public_event, showing)| entry(public_event, showing, base, epoch));
    build_calendar("Programme", Some(name), entries)
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/events.ics", tag = "Programme",
    summary = "Get an organization's showtimes as a calendar",
    description = "Public showtimes of its listed events, in UTC. An entry keeps its UID when the showtime is moved.",
    responses((status = 200, description = "An iCalendar file", body = String, content_type = "text/calendar")))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (name, events, index, epoch) = {
        let state = app.read(request.consistency(Consistency::Local)?).await?;
        let (name, events) = listed_events(&app, &state, id, EVENTS_MAX)?;
        (name, events, state.index(), state.meta().epoch)
    };
    let text = organization_calendar(&name, &events, base_url(&app), epoch);
    Ok(ApiResponse::bytes("text/calendar; charset=utf-8", text.into()).at_index(index).cache_publicly())
}
