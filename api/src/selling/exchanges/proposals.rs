//! `GET /api/v1/orders/{order}/exchanges/proposals`: the dates that tickets could be exchanged for.

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::Showtime;
use booking::catalogue::prices::places::PricedPlaces;
use booking::command::Replaced;
use booking::ids::{EventId, OrderId, ShowtimeId, TicketId};
use booking::selling::exchanges::{ExchangeSearch, ProposedPlaces};
use booking::selling::orders::{Order, TicketPlace};
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::visibility;
use crate::http::pagination::{Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::holds::ReplacedJson;
use crate::selling::orders;

const PAGE_DEFAULT: usize = 20;
/// Each proposal may need a search for seats.
const PAGE_MAX: usize = 50;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ProposalQuery {
    tickets: Option<String>,
    event: Option<EventId>,
    from: Option<Time>,
    limit: Option<usize>,
    cursor: Option<ShowtimeId>,
    consistency: Option<Consistency>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ProposedSeat)]
struct SeatJson {
    id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type: Option<String>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ProposedArea)]
struct AreaJson {
    area: String,
    quantity: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type: Option<String>,
}

/// The body with which to hold the places.
#[derive(Serialize, ToSchema)]
#[schema(as = ProposedHold)]
struct HoldJson {
    places: Vec<SeatJson>,
    areas: Vec<AreaJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    replaces: Option<ReplacedJson>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = ExchangeProposal)]
struct ProposalJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    starts_at: Time,
    zone: String,
    /// Whether the tickets are for this showtime now.
    current: bool,
    /// `same_seats`, `other_seats`, `choose` (places are free, but none like the old), `sold_out` or `not_on_sale`.
    availability: &'static str,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    labels: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    hold: Option<HoldJson>,
    /// Negative if money goes back.
    #[serde(skip_serializing_if = "Option::is_none")]
    difference: Option<MoneyJson>,
    /// The free wheelchair spaces at any price; absent unless one of the tickets is for such a space.
    #[serde(skip_serializing_if = "Option::is_none")]
    wheelchair_spaces: Option<usize>,
}

fn hold(view: &ShowtimeView, places: &PricedPlaces, old: Option<Replaced>) -> HoldJson {
    let type_of = |line| places.line(line).and_then(|l| view.ticket_type(l.tier, l.ticket_type)).map(str::to_owned);
    let seats = places.seats.iter().map(|s| SeatJson { id: view.seat(s.seat).into(), ticket_type: type_of(s.line) });
    let areas = places.areas.iter().map(|a| AreaJson {
        area: view.area(a.area).0.into(),
        quantity: a.quantity,
        ticket_type: type_of(a.line),
    });
    let replaces = old.map(|Replaced { order, tickets }| ReplacedJson { order, tickets });
    HoldJson { places: seats.collect(), areas: areas.collect(), replaces }
}

fn proposal(state: &State, search: &ExchangeSearch<'_>, showtime: &Showtime) -> ProposalJson {
    let proposed = search.propose(showtime);
    let mut json = ProposalJson {
        showtime: showtime.id,
        starts_at: Time(showtime.details.starts_at_ms),
        zone: showtime.details.zone.to_string(),
        current: search.is_current(showtime),
        availability: match proposed {
            ProposedPlaces::NotOnSale => "not_on_sale",
            ProposedPlaces::SoldOut => "sold_out",
            ProposedPlaces::NoMatch => "choose",
            ProposedPlaces::Found { are_same: true, .. } => "same_seats",
            ProposedPlaces::Found { are_same: false, .. } => "other_seats",
        },
        labels: Vec::new(),
        hold: None,
        difference: None,
        wheelchair_spaces: search.wheelchair_spaces(showtime),
    };
    if let ProposedPlaces::Found { places, difference, .. } = proposed
        && let Some(view) = ShowtimeView::current(state, showtime.id)
    {
        let seats = places.seats.iter().map(|seat| TicketPlace::Seat(seat.seat));
        let areas = places.areas.iter().map(|area| TicketPlace::Area(area.area));
        json.labels = seats.chain(areas).map(|place| view.label(place)).collect();
        json.labels.dedup();
        json.hold = Some(hold(&view, &places, search.replaced()));
        json.difference = Some(MoneyJson::new(difference, places.currency));
    }
    json
}

fn proposals(
    state: &State,
    order: &Order,
    query: &ProposalQuery,
    by_staff: bool,
    now_ms: u64,
) -> Result<Page<ProposalJson>, Problem> {
    let limit = Some(query.limit.unwrap_or(PAGE_DEFAULT)).filter(|limit| (1..=PAGE_MAX).contains(limit));
    let limit = limit.ok_or_else(|| Problem::malformed("query", "limit", &format!("expected 1 to {PAGE_MAX}")))?;
    let tickets: Result<Vec<TicketId>, _> = match &query.tickets {
        Some(list) => list.split(',').map(str::parse).collect(),
        None => Ok(order.tickets.iter().filter(|ticket| ticket.is_valid()).map(|ticket| ticket.id).collect()),
    };
    let tickets = tickets.map_err(|_| Problem::malformed("query", "tickets", "expected ticket ids, with commas"))?;
    let rejected = |rejection| Problem::rejected(&rejection, None);
    let search = ExchangeSearch::new(state, order, &tickets, by_staff, now_ms).map_err(rejected)?;
    let event = state.event(search.target(query.event).map_err(rejected)?);
    let event =
        event.filter(|event| event.organization == order.organization).ok_or_else(|| Kind::NotFound.problem())?;

    let key = |showtime: &Showtime| (showtime.details.starts_at_ms, showtime.id);
    let last = query.cursor.map(|id| state.showtime(id).ok_or_else(|| Kind::NotFound.detail("the cursor is outdated")));
    let after = last.transpose()?.map_or((query.from.map_or(0, |from| from.0), ShowtimeId(0)), |last| key(last));
    let is_listed = |showtime: &Showtime| {
        showtime.details.starts_at_ms.max(showtime.sales_end_ms()) > now_ms
            && !showtime.is_called_off()
            && visibility::showtime_is_public(state, showtime)
    };
    let all = state.showtimes_of_by_start(event.id, after, u64::MAX).filter(|one| key(one) > after && is_listed(one));
    Ok(page(all, limit, |showtime| showtime.id, |showtime| proposal(state, &search, showtime)))
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/exchanges/proposals", tag = "Holds and orders",
    summary = "List dates to exchange tickets for",
    description = "By date, each with the same places if they are free, or else the best in the same price tiers. \
        Nothing is held. A page has 20 dates by default, and at most 50.",
    params(("tickets" = Option<String>, Query, description = "Ticket IDs with commas; by default all valid ones"),
        ("event" = Option<String>, Query, description = "By default that of the first ticket"),
        ("from" = Option<Time>, Query, description = "Starting at this time or later")),
    responses((status = 200, description = "A page of dates", body = Page<ProposalJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let query: ProposalQuery = request.query()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (order, _, index) = orders::find(&app, &request.caller, |state| state.order(id).cloned())?;
    let (by_staff, now_ms) = (request.caller.can_sell(order.organization), app.now_ms());
    // The searches run on a copy, so that sales do not wait for them.
    let state = State::clone(&app.cluster.state());
    Ok(ApiResponse::ok(&proposals(&state, &order, &query, by_staff, now_ms)?)?.at_index(index).with_body_etag())
}
