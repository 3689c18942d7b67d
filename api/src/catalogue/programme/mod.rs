//! The programme for other sites and clients: schema.org data, an organization's calendars and feeds, the sitemap, the
//! addresses of events, the tickets that are left and whether they can be booked. All responses are public and do not
//! depend on the caller.

pub(crate) mod address;
pub(crate) mod atom;
pub(crate) mod calendar;
pub(crate) mod jsonld;
pub(crate) mod sale;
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
use sale::Sale;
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
    pub(crate) sale: Sale,
    pub(crate) has_queue: bool,
    /// The lowest price for everybody and the highest of any type, including all fees and taxes, in minor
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

fn prices(state: &State, showtime: &Showtime, now_ms: u64) -> Option<(i64, i64, Currency)> {
    let details = &showtime.details;
    let ranges =
        showtime.tier_of_category.iter().flatten().filter_map(|tier| state.cost_range(showtime, *tier, now_ms));
    let high = ranges.map(|(_, high)| high).max()?;
    Some((tickets::lowest_price(state, showtime, now_ms)?, high, details.currency))
}

/// The cluster's first public URL, without a trailing slash.
pub(crate) fn base_url(app: &App) -> &str {
    app.config.public_urls.first().map_or("", |url| url.trim_end_matches('/'))
}

fn public_showtime(app: &App, state: &State, showtime: &Arc<Showtime>) -> Option<PublicShowtime> {
    let venue = state.venue(state.inventory(showtime.id)?.plan().venue)?.clone();
    let now_ms = app.now_ms();
    let tickets = TicketsLeft::of_showtime(state, showtime, now_ms);
    Some(PublicShowtime {
        showtime: showtime.clone(),
        changed_at_ms: showtime.changed_at_ms.max(state.venue_changed_at_ms(venue.id).unwrap_or_default()),
        venue,
        tickets,
        sale: Sale::public(app, state, showtime, tickets, now_ms),
        has_queue: state.has_queue(showtime.id),
        prices: prices(state, showtime, now_ms),
    })
}

fn with_all_showtimes(app: &App, state: &State, event: &Arc<Event>) -> PublicEvent {
    let mut public: Vec<_> = state.showtimes_of(event.id).filter(|one| visibility::is_public(event, one)).collect();
    public.sort_by_key(|showtime| (showtime.was_over_at(state.now_ms()), showtime.details.starts_at_ms));
    build_public_event(app, state, event, public.into_iter().take(SHOWTIMES_MAX))
}

/// An event with the showtimes that its page shows, in a time that does not depend on the number of past ones.
pub(crate) fn with_coming_showtimes(app: &App, state: &State, event: &Arc<Event>) -> PublicEvent {
    let (now_ms, has_slots) = (app.now_ms(), event.details.timed_entry.is_some());
    let public = |from_ms, until_ms| {
        let all = state.showtimes_of_by_start(event.id, (from_ms, ShowtimeId(0)), until_ms);
        all.filter(|showtime| visibility::is_public(event, showtime))
    };
    let is_shown =
        |one: &&Arc<Showtime>| if has_slots { now_ms < one.sales_end_ms() } else { !one.was_over_at(now_ms) };
    let begun: Vec<_> = public(0, now_ms).rev().take(BEGUN_MAX).filter(is_shown).collect();
    let mut coming = begun.into_iter().rev().chain(public(now_ms, u64::MAX));
    if has_slots {
        // The last slot says until when the event runs.
        let last = coming.next_back();
        return build_public_event(app, state, event, coming.take(SLOTS_MAX).chain(last));
    }
    build_public_event(app, state, event, coming.take(SHOWTIMES_MAX))
}

fn build_public_event<'a>(
    app: &App,
    state: &State,
    event: &Arc<Event>,
    showtimes: impl Iterator<Item = &'a Arc<Showtime>>,
) -> PublicEvent {
    let showings = showtimes.filter_map(|showtime| public_showtime(app, state, showtime)).collect();
    let organizer = state.organization(event.organization).map_or_else(Box::default, |o| o.name.clone());
    let event_images = event.details.images.iter();
    let pictures = event_images.filter_map(|i| Some((images::widest_url(i, state)?, i.alt.clone()))).collect();
    PublicEvent { event: event.clone(), path: address::event_path(event), organizer, pictures, showtimes: showings }
}

/// Looks up a public event, whether listed or unlisted.
pub(crate) fn find_public_event(app: &App, state: &State, id: EventId) -> Result<PublicEvent, Problem> {
    let event = state.event(id).filter(|e| visibility::event_is_public(e)).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(with_all_showtimes(app, state, event))
}

/// An organization's name and its listed events, the newest first.
pub(crate) fn listed_events(
    app: &App,
    state: &State,
    id: OrganizationId,
    max: usize,
) -> Result<(Box<str>, Vec<PublicEvent>), Problem> {
    let organization = state.organization(id).ok_or_else(|| Kind::NotFound.problem())?;
    let listed = state.events().rev().filter(|e| e.organization == id && visibility::event_is_listed(e));
    Ok((organization.name.clone(), listed.take(max).map(|e| with_all_showtimes(app, state, e)).collect()))
}
