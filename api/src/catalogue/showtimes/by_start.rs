//! `GET /api/v1/showtimes`: the showtimes of many events by start time, with their sales.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::{Event, Showtime, Venue};
use booking::ids::{EventId, OrganizationId, ShowtimeId, VenueId};
use booking::limits::{DAY_MS, SHOWTIMES_MAX};
use serde::de::IntoDeserializer;
use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ShowtimeJson, ShowtimeStateJson, view};
use crate::app::App;
use crate::catalogue::events::EventStateJson;
use crate::catalogue::visibility;
use crate::http::caller::Caller;
use crate::http::pagination::Page;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::scan::{ScanBounds, ScanPage, scan_page};
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::availability::CountsJson;

/// How long before `from` a showtime that is still running is looked for.
const RUNNING_MAX_MS: u64 = 31 * DAY_MS;

/// A showtime with its event, venue and sales.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ListedShowtime)]
pub(crate) struct ListedShowtimeJson {
    #[serde(flatten)]
    showtime: ShowtimeJson,
    /// `true` if somebody's places have changed, so that its list of calls may have people to ring.
    #[serde(skip_serializing_if = "Option::is_none")]
    places_changed: Option<bool>,
    /// When it used to start, newest first; staff only.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    earlier_starts: Vec<Time>,
    #[schema(value_type = String, examples("Hamlet"))]
    title: Box<str>,
    event_state: EventStateJson,
    #[schema(value_type = String, examples("Playhouse"))]
    venue_name: Box<str>,
    places: CountsJson,
    /// The held places that are in reservations. Absent if there are none, or you cannot read the showtime's orders.
    #[serde(skip_serializing_if = "Option::is_none")]
    reserved: Option<u32>,
    /// Revenue from valid tickets, including fees and taxes. Excludes refunded tickets and any fees kept. Null if you
    /// cannot read the showtime's orders.
    takings: Option<MoneyJson>,
    /// The part of `takings` that is still to be paid on invoice, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    unpaid: Option<MoneyJson>,
}

/// A position in the list: a showtime's start in ms, and its id. The cursor carries both, so that nothing is skipped or
/// repeated if that showtime is rescheduled before the next page is read.
#[derive(Debug, Clone, Copy)]
struct ListCursor(u64, ShowtimeId);

impl fmt::Display for ListCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.0, self.1)
    }
}

impl FromStr for ListCursor {
    type Err = ();
    fn from_str(text: &str) -> Result<Self, ()> {
        let (start, id) = text.split_once('-').ok_or(())?;
        Ok(Self(start.parse().map_err(|_| ())?, id.parse().map_err(|_| ())?))
    }
}

/// A showtime with its event and venue, for filtering and display.
struct ListedShowtime {
    showtime: Arc<Showtime>,
    event: Arc<Event>,
    venue: Arc<Venue>,
}

/// The unpaid amounts of each organization's showtimes, which are calculated once for a page.
type Unpaid = BTreeMap<OrganizationId, BTreeMap<ShowtimeId, i64>>;

impl ListedShowtime {
    fn load(state: &State, showtime: &Arc<Showtime>) -> Option<(ListCursor, Self)> {
        let event = state.event(showtime.event)?.clone();
        let venue = state.venue(state.plan(showtime.details.plan)?.venue)?.clone();
        Some((
            ListCursor(showtime.details.starts_at_ms, showtime.id),
            Self { showtime: showtime.clone(), event, venue },
        ))
    }

    fn into_json(
        self,
        app: &App,
        state: &State,
        caller: &Caller,
        now_ms: u64,
        unpaid: &mut Unpaid,
    ) -> ListedShowtimeJson {
        let Self { showtime, event, venue } = self;
        let (id, organization) = (showtime.id, showtime.organization);
        let takings = || MoneyJson::new(state.takings(id), showtime.details.currency);
        let unpaid = caller
            .can_read_orders(organization)
            .then(|| unpaid.entry(organization).or_insert_with(|| state.unpaid_by_showtime(organization)))
            .and_then(|sums| sums.get(&id).copied().filter(|amount| *amount > 0));
        let counts = state.inventory(id).map_or_default(|inventory| inventory.total());
        let is_staff = caller.can_see_unpublished(organization);
        ListedShowtimeJson {
            showtime: view(app, state, &showtime, is_staff, now_ms),
            places_changed: (caller.can_read_orders(organization) && state.places_changed_at_ms(id).is_some())
                .then_some(true),
            earlier_starts: if is_staff {
                showtime.earlier_starts_ms().into_iter().map(Time).collect()
            } else {
                Vec::new()
            },
            title: event.details.title.clone(),
            event_state: EventStateJson::from_state(event.details.state),
            venue_name: venue.details.name.clone(),
            places: CountsJson::new(&counts),
            reserved: caller.can_read_orders(organization).then(|| state.reserved_places(id)).filter(|n| *n > 0),
            takings: caller.can_read_orders(organization).then(takings),
            unpaid: unpaid.map(|amount| MoneyJson::new(amount, showtime.details.currency)),
        }
    }
}

struct ShowtimeFilter {
    organization: Option<OrganizationId>,
    event: Option<EventId>,
    venue: Option<VenueId>,
    states: Option<Vec<ShowtimeStateJson>>,
    /// The range of start times in ms. The end is exclusive.
    start_range_ms: (u64, u64),
}

fn states(names: &str) -> Result<Vec<ShowtimeStateJson>, Problem> {
    let read = |name: &str| {
        let name: StrDeserializer<'_, Error> = name.trim().into_deserializer();
        ShowtimeStateJson::deserialize(name).map_err(|error| Problem::malformed("query", "state", &error.to_string()))
    };
    names.split(',').map(read).collect()
}

#[derive(Debug, Deserialize)]
struct ShowtimeQuery {
    organization: Option<OrganizationId>,
    event: Option<EventId>,
    venue: Option<VenueId>,
    state: Option<String>,
    from: Option<Time>,
    until: Option<Time>,
    #[serde(default)]
    running: bool,
}

impl ShowtimeFilter {
    fn from_query(query: &ShowtimeQuery) -> Result<Self, Problem> {
        Ok(Self {
            organization: query.organization,
            event: query.event,
            venue: query.venue,
            states: query.state.as_deref().map(states).transpose()?,
            start_range_ms: (query.from.map_or(0, |at| at.0), query.until.map_or(u64::MAX, |at| at.0)),
        })
    }

    /// The organization whose showtimes have to be scanned, or `None` to scan all.
    fn owner(&self, state: &State) -> Option<OrganizationId> {
        let of_venue = || Some(state.venue(self.venue?)?.organization);
        self.organization.or_else(of_venue)
    }

    fn matches(&self, ListedShowtime { showtime, event, venue }: &ListedShowtime) -> bool {
        let state = ShowtimeStateJson::from_state(showtime.details.state);
        self.organization.is_none_or(|id| event.organization == id)
            && self.venue.is_none_or(|id| venue.id == id)
            && self.states.as_ref().is_none_or(|states| states.contains(&state))
    }
}

#[utoipa::path(get, path = "/api/v1/showtimes", tag = "Catalogue", summary = "List showtimes by date",
    description = "Showtimes of all events you can list, earliest first. A page may have fewer items than `limit`; \
        the list ends when `next_cursor` is null.",
    params(("organization" = Option<String>, Query, description = "Only of this organization"),
        ("event" = Option<String>, Query, description = "Only of this event, which may be unlisted"),
        ("venue" = Option<String>, Query, description = "Only at this venue"),
        ("state" = Option<String>, Query, description = "Only in this state, or in one of several separated by commas",
            example = "on_sale,closed"),
        ("from" = Option<Time>, Query, description = "Only starting at this time or later"),
        ("running" = Option<bool>, Query,
            description = "Also those that started up to 31 days before `from`, if they or their sales have not ended"),
        ("until" = Option<Time>, Query, description = "Only starting before this time")),
    responses((status = 200, description = "A page of showtimes", body = Page<ListedShowtimeJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, asked) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<ListCursor>()?);
    let filter = ShowtimeFilter::from_query(&asked)?;
    let (from_ms, until_ms) = filter.start_range_ms;
    let (owner, now_ms) = (filter.owner(&app.cluster.state()), app.now_ms());
    let first_ms = if asked.running { from_ms.saturating_sub(RUNNING_MAX_MS) } else { from_ms };
    let next = |state: &State, after: Option<ListCursor>, most: usize| {
        let after = after.filter(|after| after.0 >= first_ms);
        let from = after
            .map_or((first_ms, ShowtimeId(0)), |ListCursor(at_ms, id)| (at_ms, ShowtimeId(id.0.saturating_add(1))));
        let is_due = |one: &&Arc<Showtime>| one.details.starts_at_ms >= from_ms || one.over_at_ms() > now_ms;
        let load = |showtime| ListedShowtime::load(state, showtime);
        match filter.event {
            Some(event) => {
                state.showtimes_of_by_start(event, from, until_ms).filter(is_due).take(most).filter_map(load).collect()
            }
            None => {
                state.showtimes_by_start(owner, from, until_ms).filter(is_due).take(most).filter_map(load).collect()
            }
        }
    };
    let caller = &request.caller;
    let is_listed = |listed: &ListedShowtime| {
        // A caller with an unlisted event's id can already list its showtimes.
        let is_named = filter.event.is_some() && visibility::is_public(&listed.event, &listed.showtime);
        filter.matches(listed) && (is_named || visibility::lists_showtime(caller, &listed.event, &listed.showtime))
    };
    // Scan up to an organization's quota of showtimes, so that in a list of its future ones only the last page has
    // fewer than `limit` items.
    let ScanPage { items: matching, next, index } =
        scan_page(&app, ScanBounds { after, limit, scan_max: SHOWTIMES_MAX }, next, is_listed).await;
    let items = {
        let (state, mut unpaid) = (app.cluster.state(), Unpaid::new());
        matching.into_iter().map(|listed| listed.into_json(&app, &state, caller, now_ms, &mut unpaid)).collect()
    };
    Ok(ApiResponse::ok(&Page { items, next_cursor: next.map(|cursor| cursor.to_string()) })?
        .at_index(index)
        .with_body_etag())
}
