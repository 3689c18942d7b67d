//! `/api/v1/events/{event}/jsonld`: an event as schema.org data, with one `Event` for each showtime. The event's page
//! has a shorter form.

use axum::extract::State as AxumState;
use booking::catalogue::{EventDetails, ShowtimeState};
use booking::ids::EventId;
use documents::money::format_decimal;
use documents::time::format_local;
use serde_json::{Map, Value, json};

use super::sale::SaleStatus;
use super::{PublicEvent, PublicShowtime, base_url, find_public_event};
use crate::app::App;
use crate::catalogue::events::description;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;

/// The most showtimes in a page. Search engines show only the next few.
const PAGE_SHOWTIMES_MAX: usize = 36;
/// A page repeats the description for each showtime, so it has only the beginning.
const PAGE_DESCRIPTION_CHARS_MAX: usize = 500;

/// The schema.org event type that best matches the event's category.
fn schema_type(details: &EventDetails) -> &'static str {
    let category_has = |words: &[&str]| words.iter().any(|w| details.category.contains(w));
    if category_has(&["theat", "opera", "musical", "schauspiel"]) {
        "TheaterEvent"
    } else if category_has(&["concert", "music", "konzert"]) {
        "MusicEvent"
    } else if category_has(&["comedy", "kabarett"]) {
        "ComedyEvent"
    } else if category_has(&["danc", "ballet", "tanz", "danse"]) {
        "DanceEvent"
    } else if category_has(&["film", "cinema", "kino"]) {
        "ScreeningEvent"
    } else if category_has(&["sport"]) {
        "SportsEvent"
    } else if category_has(&["family", "child", "kinder", "famil"]) {
        "ChildrensEvent"
    } else if category_has(&["exhibition", "ausstellung"]) {
        "ExhibitionEvent"
    } else {
        "Event"
    }
}

fn common_fields(public_event: &PublicEvent, base: &str, description_chars_max: usize) -> Map<String, Value> {
    let details = &public_event.event.details;
    let mut fields = Map::new();
    let mut put = |name: &str, value: Value| fields.insert(name.to_owned(), value);
    put("@type", schema_type(details).into());
    put("name", (*details.title).into());
    let mut text = description::plain_text(&details.description);
    if let Some((end, _)) = text.char_indices().nth(description_chars_max) {
        text.truncate(text.split_at(end).0.rfind(char::is_whitespace).unwrap_or(end));
        text.push('…');
    }
    let text = if text.is_empty() { &*details.summary } else { &text };
    if !text.is_empty() {
        put("description", text.into());
    }
    if !public_event.pictures.is_empty() {
        put("image", public_event.pictures.iter().map(|(path, _)| format!("{base}{path}")).collect());
    }
    if !details.languages.is_empty() {
        put("inLanguage", details.languages.iter().map(|l| &**l).collect());
    }
    if let Some(age) = details.age_limit {
        put("typicalAgeRange", format!("{age}-").into());
    }
    if !details.tags.is_empty() {
        put("keywords", details.tags.join(", ").into());
    }
    put("url", format!("{base}{}", public_event.path).into());
    put("eventAttendanceMode", "https://schema.org/OfflineEventAttendanceMode".into());
    put("organizer", json!({ "@type": "Organization", "name": &*public_event.organizer }));
    fields
}

/// Builds a JSON-LD object with the given `@type` and fields.
fn object<'a>(kind: &str, fields: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
    let kind = ("@type".to_owned(), kind.into());
    let fields = fields.into_iter().map(|(name, value)| (name.to_owned(), value));
    Value::Object(std::iter::once(kind).chain(fields).collect())
}

fn venue_json(showing: &PublicShowtime) -> Value {
    let details = &showing.venue.details;
    let parts = [
        ("streetAddress", &*details.address),
        ("addressLocality", &details.city),
        ("postalCode", details.postcode.as_deref().unwrap_or_default()),
        ("addressCountry", &details.country),
    ];
    let address_fields =
        parts.into_iter().filter(|(_, v)| !v.is_empty()).map(|(name, value)| (name, Value::from(value)));
    let geo = details.geo.map(|(latitude, longitude)| {
        let degrees = |millionths: i32| Value::from(f64::from(millionths) / 1_000_000.0);
        ("geo", object("GeoCoordinates", [("latitude", degrees(latitude)), ("longitude", degrees(longitude))]))
    });
    let fields = [("name", Value::from(&*details.name)), ("address", object("PostalAddress", address_fields))];
    object("Place", fields.into_iter().chain(geo))
}

fn showtime_json(
    mut event: Map<String, Value>,
    public_event: &PublicEvent,
    showing: &PublicShowtime,
    base: &str,
) -> Map<String, Value> {
    let details = &showing.showtime.details;
    let mut put = |name: &str, value: Value| event.insert(name.to_owned(), value);
    // An identifier must stay the same when the title changes.
    put("@id", format!("{base}/events/{}#{}", public_event.event.id, showing.showtime.id).into());
    put("startDate", format_local(details.starts_at_ms, &details.zone).into());
    if let Some(end) = details.ends_at_ms {
        put("endDate", format_local(end, &details.zone).into());
    }
    let status = match (details.state, showing.showtime.moved) {
        (ShowtimeState::Cancelled, _) => "EventCancelled",
        (ShowtimeState::Postponed, _) => "EventPostponed",
        (_, Some(moved)) => {
            put("previousStartDate", format_local(moved.from_ms, &details.zone).into());
            "EventRescheduled"
        }
        (ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed, None) => "EventScheduled",
    };
    put("eventStatus", format!("https://schema.org/{status}").into());
    put("location", venue_json(showing));
    if let Some(offer) = offer_json(showing, &format!("{base}{}", public_event.path)) {
        put("offers", offer);
    }
    event
}

fn offer_json(showing: &PublicShowtime, url: &str) -> Option<Value> {
    let details = &showing.showtime.details;
    let availability = match showing.sale.status {
        SaleStatus::Open | SaleStatus::Few => Some("InStock"),
        SaleStatus::BoxOffice => Some("InStoreOnly"),
        SaleStatus::SoldOut => Some("SoldOut"),
        // No value says "not yet", so `validFrom` alone does.
        SaleStatus::Presale | SaleStatus::NotYet | SaleStatus::Paused => None,
        SaleStatus::MembersOnly
        | SaleStatus::HoldersOnly
        | SaleStatus::CodeOnly
        | SaleStatus::Closed
        | SaleStatus::Postponed
        | SaleStatus::Cancelled
        | SaleStatus::Over => return None,
    };
    let (low, high, currency) = showing.prices?;
    let low = showing.tickets.price_from.map_or(low, |price| price.amount);
    let local = |ms| format_local(ms, &details.zone);
    let fields = [
        ("lowPrice", Some(format_decimal(low, currency))),
        ("highPrice", Some(format_decimal(high, currency))),
        ("priceCurrency", Some(currency.to_string())),
        ("availability", availability.map(|name| format!("https://schema.org/{name}"))),
        ("url", Some(url.to_owned())),
        ("validFrom", details.on_sale_from_ms.map(local)),
        ("validThrough", showing.sale.closes_at.map(|at| local(at.0))),
    ];
    Some(object("AggregateOffer", fields.into_iter().filter_map(|(name, value)| Some((name, value?.into())))))
}

fn graph(events: impl Iterator<Item = Map<String, Value>>) -> Value {
    json!({ "@context": "https://schema.org", "@graph": events.collect::<Vec<_>>() })
}

/// Slots are opening hours rather than events, so they are one `Event` from the first day to the last.
fn slots_json(common: Map<String, Value>, public_event: &PublicEvent, base: &str) -> Option<Map<String, Value>> {
    let open = || public_event.showtimes.iter().filter(|slot| !slot.showtime.is_called_off());
    let offered = open().min_by_key(|slot| slot.sale.advertising_rank(slot.tickets));
    let day = |slot: &PublicShowtime| {
        let local = format_local(slot.showtime.details.starts_at_ms, &slot.showtime.details.zone);
        Value::from(local.split('T').next().unwrap_or_default())
    };
    let mut event = showtime_json(common, public_event, offered?, base);
    event.remove("previousStartDate");
    event.extend([
        ("@id".to_owned(), format!("{base}/events/{}", public_event.event.id).into()),
        ("startDate".to_owned(), day(open().next()?)),
        ("endDate".to_owned(), day(open().next_back()?)),
        ("eventStatus".to_owned(), "https://schema.org/EventScheduled".into()),
    ]);
    Some(event)
}

/// The JSON-LD for an event's page, from its coming showtimes.
pub(crate) fn page_graph(public_event: &PublicEvent, base: &str) -> Value {
    let common = common_fields(public_event, base, PAGE_DESCRIPTION_CHARS_MAX);
    if public_event.event.details.timed_entry.is_some() {
        return graph(slots_json(common, public_event, base).into_iter());
    }
    let next = public_event.showtimes.iter().take(PAGE_SHOWTIMES_MAX);
    graph(next.map(|showing| showtime_json(common.clone(), public_event, showing, base)))
}

#[utoipa::path(get, path = "/api/v1/events/{event}/jsonld", tag = "Programme",
    summary = "Get an event as schema.org data",
    description = "One `Event` for each public showtime, starting with the next.",
    responses((status = 200, description = "JSON-LD", body = Object, content_type = "application/ld+json")))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (public_event, index) = {
        let state = app.read(request.consistency(Consistency::Local)?).await?;
        (find_public_event(&app, &state, id)?, state.index())
    };
    let base = base_url(&app);
    let common = common_fields(&public_event, base, usize::MAX);
    let events =
        public_event.showtimes.iter().map(|showing| showtime_json(common.clone(), &public_event, showing, base));
    let bytes = serde_json::to_vec(&graph(events)).map_err(|_| Kind::Internal.problem())?;
    Ok(ApiResponse::bytes("application/ld+json", bytes.into()).at_index(index).cache_publicly())
}
