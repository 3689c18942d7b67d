//! The programme for other sites and clients: schema.org data, an organization's calendars and feeds, the sitemap, the
//! addresses of events and the tickets that are left. All responses are public and do not depend on the caller.

pub(crate) mod address;
pub(crate) mod atom;
pub(crate) mod calendar;
pub(crate) mod jsonld;
pub(crate) mod sitemap;
pub(crate) mod tickets;

use std::sync::Arc;

use booking::State;
use booking::catalogue::{Event, Showtime, Venue};
use booking::finance::money::Currency;
use booking::ids::{EventId, OrganizationId, ShowtimeId};

use crate::app::App;
use crate::catalogue::{images, visibility};
use crate::http::problem::{Kind, Problem};
use tickets::TicketsLeft;

/// The most showtimes of one event to include. Upcoming ones are kept first.
const SHOWTIMES_MAX: usize = 1_000;
/// The most slots that an event's page is made from. Its scripts load the others day by day.
const SLOTS_MAX: usize = 100;
/// How many of the showtimes that have begun are searched for one that is still running.
const BEGUN_MAX: usize = 50;

/// A public showtime with its venue, availability and price range.
pub(crate) struct PublicShowtime {
    pub(crate) showtime: Arc<Showtime>,
    pub(crate) venue: Arc<Venue>,
    /// When the showtime or its venue last changed.
    pub(crate) changed_at_ms: u64,
    pub(crate) tickets: TicketsLeft,
    pub(crate) has_queue: bool,
    /// The lowest price of a default ticket type and the highest of any type, including all fees and taxes, in minor
    /// units, whether or not such places are left.
    pub(crate) prices: Option<(i64, i64, Currency)>,
}

/// A public event with its showtimes: upcoming ones first, in order, and then past ones.
pub(crate) struct PublicEvent {
    pub(crate) event: Arc<Event>,
    /// The path of the event's page.
    pub(crate) path: String,
    /// The organization's name.
    pub(crate) organizer: Box<str>,
    /// The URL path and alt text of each picture.
    pub(crate) pictures: Vec<(String, Box<str>)>,
    pub(crate) showtimes: Vec<PublicShowtime>,
}

impl PublicEvent {
    /// When the event, or any of its showtimes or venues, last changed.
    pub(crate) fn changed_at_ms(&self) -> u64 {
        let showings = self.showtimes.iter().map(|s| s.changed_at_ms);
        showings.fold(self.event.changed_at_ms, u64::max)
    }
}

fn prices(showtime: &Showtime, now_ms: u64) -> Option<(i64, i64, Currency)> {
    let details = &showtime.details;
    let ranges = showtime.tier_of_category.iter().flatten().filter_map(|tier| details.prices.cost_range(*tier, now_ms));
    let high = ranges.map(|(_, high)| high).max()?;
    Some((tickets::lowest_default_price(showtime, now_ms)?, high, details.currency))
}

/// The cluster's first public URL, without a trailing slash.
pub(crate) fn base_url(app: &App) -> &str {
    app.config.public_urls.first().map_or("", |url| url.trim_end_matches('/'))
}

fn public_showtime(state: &State, showtime: &Arc<Showtime>) -> Option<PublicShowtime> {
    let venue = state.venue(state.inventory(showtime.id)?.plan().venue)?.clone();
    Some(PublicShowtime {
        showtime: showtime.clone(),
        changed_at_ms: showtime.changed_at_ms.max(state.venue_changed_at_ms(venue.id).unwrap_or_default()),
        venue,
        tickets: TicketsLeft::of_showtime(state, showtime, state.now_ms()),
        has_queue: state.has_queue(showtime.id),
        prices: prices(showtime, state.now_ms()),
    })
}

fn is_over(showtime: &Showtime, now_ms: u64) -> bool {
    showtime.details.ends_at_ms.unwrap_or(showtime.details.starts_at_ms) < now_ms
}

fn with_all_showtimes(state: &State, event: &Arc<Event>) -> PublicEvent {
    let mut public: Vec<_> = state.showtimes_of(event.id).filter(|one| visibility::is_public(event, one)).collect();
    public.sort_by_key(|showtime| (is_over(showtime, state.now_ms()), showtime.details.starts_at_ms));
    build_public_event(state, event, public.into_iter().take(SHOWTIMES_MAX))
}

/// An event with the showtimes that its page shows, in a time that does not depend on the number of past ones.
pub(crate) fn with_coming_showtimes(state: &State, event: &Arc<Event>, now_ms: u64) -> PublicEvent {
    let public = |from_ms, until_ms| {
        let all = state.showtimes_of_by_start(event.id, (from_ms, ShowtimeId(0)), until_ms);
        all.filter(|showtime| visibility::is_public(event, showtime))
    };
    if event.details.timed_entry.is_some() {
        // The last slot says until when the event runs.
        let mut coming = public(now_ms, u64::MAX);
        let last = coming.next_back();
        return build_public_event(state, event, coming.take(SLOTS_MAX).chain(last));
    }
    let running: Vec<_> = public(0, now_ms).rev().take(BEGUN_MAX).filter(|one| !is_over(one, now_ms)).collect();
    build_public_event(state, event, running.into_iter().rev().chain(public(now_ms, u64::MAX)).take(SHOWTIMES_MAX))
}

fn build_public_event<'a>(
    state: &State,
    event: &Arc<Event>,
    showtimes: impl Iterator<Item = &'a Arc<Showtime>>,
) -> PublicEvent {
    let showings = showtimes.filter_map(|showtime| public_showtime(state, showtime)).collect();
    let organizer = state.organization(event.organization).map_or_else(Box::default, |o| o.name.clone());
    let event_images = event.details.images.iter();
    let pictures = event_images.filter_map(|i| Some((images::widest_url(i, state)?, i.alt.clone()))).collect();
    PublicEvent { event: event.clone(), path: address::event_path(event), organizer, pictures, showtimes: showings }
}

/// Looks up a public event, whether listed or unlisted.
pub(crate) fn find_public_event(state: &State, id: EventId) -> Result<PublicEvent, Problem> {
    let event = state.event(id).filter(|e| visibility::event_is_public(e)).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(with_all_showtimes(state, event))
}

/// An organization's name and its listed events, the newest first.
pub(crate) fn listed_events(
    state: &State,
    id: OrganizationId,
    max: usize,
) -> Result<(Box<str>, Vec<PublicEvent>), Problem> {
    let organization = state.organization(id).ok_or_else(|| Kind::NotFound.problem())?;
    let listed = state.events().rev().filter(|e| e.organization == id && visibility::event_is_listed(e));
    Ok((organization.name.clone(), listed.take(max).map(|e| with_all_showtimes(state, e)).collect()))
}
