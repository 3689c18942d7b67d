//! `/api/v1/search`: finds events by words, filters and current availability, and makes suggestions while the user
//! types. The index is in the `search` crate; this module handles visibility, consistency and the JSON.
//!
//! Invariant: results are filtered by what the caller may see in the current state, however far the index lags.

mod follow;

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::Showtime;
use booking::ids::{EventId, OrganizationId, ShowtimeId, VenueId};
use search::{
    BadParameter, FacetCount, Hit, IndexedShowtime, NameKind, NotReady, Query, ResultPage, SuggestQuery, Suggestion,
    TextFragment,
};
use serde::Serialize;
use tokio::time::Instant;
use utoipa::ToSchema;

use crate::app::{App, CATCH_UP_TIMEOUT};
use crate::catalogue::images::EventImageBody;
use crate::catalogue::programme::address::event_path;
use crate::catalogue::programme::sale::Sale;
use crate::catalogue::programme::tickets::{EventTickets, TicketsLeft};
use crate::catalogue::showtimes::ShowtimeStateJson;
use crate::catalogue::visibility;
use crate::http::caller::Caller;
use crate::http::problem::{Kind as ProblemKind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

pub(crate) use follow::start;

/// How often to check whether the index has caught up.
const POLL_INTERVAL: std::time::Duration = std::time::Duration::from_millis(10);

/// Maximum number of showtimes listed for one event.
const SHOWTIMES_LISTED_MAX: usize = 10;

/// Part of a title or snippet, as plain text. Escape it before you put it on a page.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TextPiece)]
struct PieceJson {
    text: String,
    /// Whether this part matches the search words.
    found: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FoundShowtime)]
pub(crate) struct ShowtimeJson {
    #[schema(value_type = String)]
    pub(crate) id: ShowtimeId,
    starts_at: Time,
    /// The end, if it runs for several days. An evening that is over by six the next morning does not.
    #[serde(skip_serializing_if = "Option::is_none")]
    runs_until: Option<Time>,
    /// IANA time zone.
    #[schema(value_type = String)]
    zone: Box<str>,
    state: ShowtimeStateJson,
    #[schema(value_type = String)]
    venue: VenueId,
    #[schema(value_type = String)]
    venue_name: Box<str>,
    #[schema(value_type = String)]
    city: Box<str>,
    /// Lowest price of any ticket type, including fees, as the filters compare it. Advertise that of `tickets`.
    #[serde(skip_serializing_if = "Option::is_none")]
    price_from: Option<MoneyJson>,
    tickets: TicketsLeft,
    pub(crate) sale: Sale,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FoundEvent)]
pub(crate) struct HitJson {
    #[schema(value_type = String)]
    pub(crate) id: EventId,
    /// The path of the event's page.
    pub(crate) path: String,
    #[schema(value_type = String)]
    organization: OrganizationId,
    title: Vec<PieceJson>,
    /// The matching part of the summary or description, or its beginning.
    snippet: Vec<PieceJson>,
    /// The translations of the summary, by language; absent if `snippet` has a match.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BTreeMap<String, String>>)]
    summaries: Option<BTreeMap<Box<str>, Box<str>>>,
    /// Whether the showtimes are entry slots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) timed_entry: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    image: Option<EventImageBody>,
    #[schema(value_type = String)]
    category: Box<str>,
    #[schema(value_type = Vec<String>)]
    tags: Vec<Box<str>>,
    #[schema(value_type = Vec<String>)]
    pub(crate) languages: Vec<Box<str>>,
    /// Matching showtimes, earliest first, up to ten.
    showtimes: Vec<ShowtimeJson>,
    /// Number of matching showtimes, including those not listed in `showtimes`.
    pub(crate) showtimes_total: usize,
    /// The matching showtime to advertise: the earliest that can be booked, or else the one that comes closest to that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) next_showtime: Option<ShowtimeJson>,
    /// What is left over all matching showtimes that are or will be on sale; absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) tickets: Option<TicketsLeft>,
    /// Lowest price of any ticket type of the matching showtimes, including fees. Advertise that of `tickets`.
    #[serde(skip_serializing_if = "Option::is_none")]
    price_from: Option<MoneyJson>,
    /// Metres from `near` to the nearest showtime.
    #[serde(skip_serializing_if = "Option::is_none")]
    distance_m: Option<u32>,
}

impl HitJson {
    pub(crate) fn snippet_text(&self, language: &str) -> String {
        let translated = self.summaries.as_ref().and_then(|all| all.get(language)).map(ToString::to_string);
        translated.unwrap_or_else(|| self.snippet.iter().map(|piece| piece.text.as_str()).collect())
    }
}

/// A value, and how many of the matching events have it.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FacetValue)]
struct FacetValueJson {
    value: String,
    events: u32,
}

/// Values of the matching events: up to 20 of each kind, most frequent first; for months (`2026-12`, in the showtime's
/// time zone) the 24 earliest.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Facets)]
struct FacetsJson {
    category: Vec<FacetValueJson>,
    city: Vec<FacetValueJson>,
    tag: Vec<FacetValueJson>,
    language: Vec<FacetValueJson>,
    month: Vec<FacetValueJson>,
}

/// A page of search results.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SearchResult)]
pub(crate) struct SearchResultJson {
    pub(crate) items: Vec<HitJson>,
    next_cursor: Option<String>,
    /// Number of matching events on all pages.
    total: usize,
    /// `true` if no event matches all the words, so that the results match only some of them.
    partial: bool,
    facets: FacetsJson,
}

/// What the suggestion refers to.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = SuggestionKind)]
enum SuggestionKindJson {
    Title,
    Venue,
    City,
    Category,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Suggestion)]
struct SuggestionJson {
    kind: SuggestionKindJson,
    text: String,
    /// Number of events that the suggestion matches.
    events: u32,
    /// ID of the event, if the suggestion is a title.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    event: Option<EventId>,
}

/// Search suggestions, best match first.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Suggestions)]
pub(crate) struct SuggestionsJson {
    items: Vec<SuggestionJson>,
}

impl From<NotReady> for Problem {
    fn from(_: NotReady) -> Self {
        ProblemKind::NodeBehind.detail("this node is still building its search index")
    }
}

fn pieces(pieces: &[TextFragment]) -> Vec<PieceJson> {
    pieces.iter().map(|piece| PieceJson { text: piece.text.clone(), found: piece.matched }).collect()
}

fn values(values: &[FacetCount]) -> Vec<FacetValueJson> {
    values.iter().map(|value| FacetValueJson { value: value.text.clone(), events: value.events }).collect()
}

fn lowest_cost(state: &State, showtime: &Showtime, now_ms: u64) -> Option<MoneyJson> {
    Some(MoneyJson::new(state.lowest_cost(showtime, now_ms)?, showtime.details.currency))
}

fn showtime_json(app: &App, state: &State, showing: &IndexedShowtime, now_ms: u64) -> Option<ShowtimeJson> {
    let (showtime, venue) = (&showing.showtime, &showing.venue);
    let current = state.showtime(showtime.id)?;
    let tickets = TicketsLeft::of_showtime(state, current, now_ms);
    Some(ShowtimeJson {
        id: showtime.id,
        starts_at: Time(showtime.details.starts_at_ms),
        runs_until: documents::time::runs_until_ms(&showtime.details).map(Time),
        zone: showtime.details.zone.clone(),
        state: ShowtimeStateJson::from_state(showtime.details.state),
        venue: venue.id,
        venue_name: venue.details.name.clone(),
        city: venue.details.city.clone(),
        price_from: lowest_cost(state, current, now_ms),
        tickets,
        sale: Sale::public(app, state, current, tickets, now_ms),
    })
}

/// Converts a search hit to JSON. Returns `None` if the caller may no longer see the event.
fn hit_json(app: &App, state: &State, caller: &Caller, hit: &Hit, now_ms: u64) -> Option<HitJson> {
    let event = &hit.entry.event;
    let path = event_path(visibility::event(state, caller, event.id)?);
    let matching = hit.showtime_indexes.iter().filter_map(|index| hit.entry.showtimes.get(*index));
    let visible = matching.filter_map(|showing| {
        let current: &Showtime = visibility::showtime(state, caller, showing.showtime.id)?;
        Some((showing, current))
    });
    let tickets = EventTickets::new(app, state, visible.clone().map(|(_, current)| current), now_ms);
    let next = tickets.next.and_then(|next| visible.clone().find(|(_, current)| current.id == next.id));
    let costs = visible.clone().filter_map(|(_, current)| lowest_cost(state, current, now_ms));
    let is_lower = |one: &MoneyJson, low: &MoneyJson| one.currency == low.currency && one.amount < low.amount;
    let price_from = costs.reduce(|low, one| if is_lower(&one, &low) { one } else { low });
    let listed = visible.take(SHOWTIMES_LISTED_MAX);
    let snippet = pieces(&hit.snippet);
    Some(HitJson {
        id: event.id,
        path,
        organization: event.organization,
        title: pieces(&hit.title),
        summaries: event.details.summaries.0.clone().filter(|_| !snippet.iter().any(|piece| piece.found)),
        snippet,
        timed_entry: event.details.timed_entry.map(|()| true),
        image: event.details.images.first().map(|i| EventImageBody::with_details(i, state)),
        category: event.details.category.clone(),
        tags: event.details.tags.clone(),
        languages: event.details.languages.clone(),
        showtimes: listed.filter_map(|(showing, _)| showtime_json(app, state, showing, now_ms)).collect(),
        showtimes_total: hit.showtime_indexes.len(),
        next_showtime: next.and_then(|(showing, _)| showtime_json(app, state, showing, now_ms)),
        tickets: tickets.left,
        price_from,
        distance_m: hit.distance_m,
    })
}

fn found(app: &App, state: &State, caller: &Caller, results: &ResultPage, now_ms: u64) -> SearchResultJson {
    let [category, city, tag, language] = &results.facets;
    SearchResultJson {
        items: results.hits.iter().filter_map(|h| hit_json(app, state, caller, h, now_ms)).collect(),
        next_cursor: results.next_cursor.clone(),
        total: results.total,
        partial: results.partial,
        facets: FacetsJson {
            category: values(category),
            city: values(city),
            tag: values(tag),
            language: values(language),
            month: values(&results.months),
        },
    }
}

fn suggestion_json(s: &Suggestion) -> Option<SuggestionJson> {
    let kind = match s.kind {
        None => SuggestionKindJson::Title,
        Some(NameKind::Venue) => SuggestionKindJson::Venue,
        Some(NameKind::City) => SuggestionKindJson::City,
        Some(NameKind::Category) => SuggestionKindJson::Category,
        // Tags and languages are filters only, and are not suggested.
        Some(NameKind::Tag | NameKind::Language) => return None,
    };
    Some(SuggestionJson { kind, text: s.text.clone(), events: s.events, event: s.event })
}

/// Returns the decoded query parameters without `consistency`, after waiting until the index satisfies both that
/// parameter and `X-Min-Log-Index`.
async fn parameters(app: &App, request: &ReadRequest) -> Result<Vec<(String, String)>, Problem> {
    let mut query_pairs: Vec<(String, String)> = request.query()?;
    let mut min_index = request.headers.get("x-min-log-index").and_then(|v| v.to_str().ok()?.parse::<u64>().ok());
    let mut consistency = None;
    for (_, value) in query_pairs.extract_if(.., |(name, _)| name == "consistency") {
        let parsed = match value.as_str() {
            "local" => Consistency::Local,
            "linearizable" => Consistency::Linearizable,
            _ => return Err(Problem::malformed("query", "consistency", "expected local or linearizable")),
        };
        if consistency.replace(parsed).is_some() {
            return Err(Problem::malformed("query", "consistency", "expected once"));
        }
    }
    if consistency == Some(Consistency::Linearizable) {
        app.read(Consistency::Linearizable).await?;
        min_index = min_index.max(Some(app.cluster.applied()));
    }
    let deadline = Instant::now() + CATCH_UP_TIMEOUT;
    while !app.catalogue.search.has_started()
        || min_index.is_some_and(|min_index| app.catalogue.search.index() < min_index)
    {
        if Instant::now() >= deadline {
            return Err(ProblemKind::NodeBehind.detail("the search index of this node has not caught up yet"));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Ok(query_pairs)
}

fn pairs(query_pairs: &[(String, String)]) -> impl Iterator<Item = (&str, &str)> {
    query_pairs.iter().map(|(name, value)| (name.as_str(), value.as_str()))
}

impl From<BadParameter> for Problem {
    fn from(bad: BadParameter) -> Self {
        Self::malformed("query", &bad.parameter, &bad.why)
    }
}

#[utoipa::path(get, path = "/api/v1/search", tag = "Catalogue", summary = "Search events",
    description = "Finds words in any order and inflection (English, German, French), ignores case and accents, \
        tolerates typos, and completes the last word. All filters must match the same showtime. Past showtimes are \
        only included if `from` is in the past. Availability is current; everything else is as of `X-Log-Index`. \
        Highlights are plain text.",
    params(("q" = Option<String>, Query, description = "Search words: up to 200 characters and 16 words",
            max_length = 200), ("organization" = Option<String>, Query, description = "Only of this organization"),
        ("city" = Option<String>, Query, description = "Only in this city"),
        ("category" = Option<String>, Query, description = "Only in this category"),
        ("tag" = Option<String>, Query, description = "Only with this tag"),
        ("language" = Option<String>, Query, description = "Only in this language; `de` includes `de-AT`"),
        ("near" = Option<String>, Query, description = "Latitude and longitude in degrees, such as `48.4,9.98`"),
        ("within_km" = Option<u32>, Query, description = "Maximum distance from `near`", minimum = 1, maximum = 20037),
        ("from" = Option<String>, Query, description = "Starts at this time or later, or is on sale until \
            later; by default now"),
        ("until" = Option<String>, Query, description = "Starts before this time"),
        ("currency" = Option<String>, Query, description = "Only sold in this currency"),
        ("price_min" = Option<i64>, Query,
            description = "Has a ticket at this price or more, including fees, in minor units of `currency`",
            minimum = 0),
        ("price_max" = Option<i64>, Query, description = "Has a ticket at this price or less", minimum = 0),
        ("accessible" = Option<bool>, Query, description = "Has wheelchair spaces; with `places`, has a free one"),
        ("places" = Option<u32>, Query, description = "Has this many free places together, side by side or in one area",
            minimum = 1, maximum = 100),
        ("sort" = Option<String>, Query,
            description = "`relevance` (the default; by date if there are no words), `date`, `distance` (needs \
            `near`) or `price` (needs `currency`)"),
        ("limit" = Option<u32>, Query, description = "Maximum number of items", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; all other parameters but `limit` must be the same")),
    responses((status = 200, description = "A page of events", body = SearchResultJson)))]
pub(crate) async fn search(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (body, index) = run(&app, &request).await?;
    Ok(ApiResponse::ok(&body)?.at_index(index).with_body_etag())
}

/// Runs the request's search, and also returns the log index that the results reflect.
pub(crate) async fn run(app: &App, request: &ReadRequest) -> Result<(SearchResultJson, u64), Problem> {
    let query_pairs = parameters(app, request).await?;
    let query = Query::parse(pairs(&query_pairs))?;
    let staff_organization = request.caller.catalogue_organization();
    let now_ms = app.now_ms();
    let (results, index) = app.catalogue.search.find(&query, staff_organization, now_ms)?;
    let body = found(app, &app.cluster.state(), &request.caller, &results, now_ms);
    Ok((body, index))
}

#[utoipa::path(get, path = "/api/v1/search/suggestions", tag = "Catalogue", summary = "Get search suggestions",
    description = "Titles, venues, cities and categories of public events, by the beginnings of words. Tolerates \
        typos.",
    params(("q" = Option<String>, Query, description = "What was typed: up to 200 characters and 16 words",
            max_length = 200),
        ("limit" = Option<u32>, Query, description = "Maximum number of suggestions", minimum = 1, maximum = 20)),
    responses((status = 200, description = "The suggestions", body = SuggestionsJson)))]
pub(crate) async fn suggestions(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let query_pairs = parameters(&app, &request).await?;
    let typed = SuggestQuery::parse(pairs(&query_pairs))?;
    let index = app.catalogue.search.index();
    let candidates = app.catalogue.search.suggest(&typed, app.now_ms())?;
    let anonymous = Caller::default();
    let state = app.cluster.state();
    let is_visible = |s: &&Suggestion| s.event.is_none_or(|id| visibility::event(&state, &anonymous, id).is_some());
    let items = candidates.iter().filter(is_visible).filter_map(suggestion_json).collect();
    Ok(ApiResponse::ok(&SuggestionsJson { items })?.at_index(index).with_body_etag())
}
