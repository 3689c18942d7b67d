//! `/api/v1/showtimes/{showtime}/guest-list`: who has been given tickets, and why.

use std::collections::HashSet;

use axum::extract::State as AxumState;
use booking::command::{AddGuests, Guest, Payload as _};
use booking::ids::{OrderId, ShowtimeId};
use booking::selling::orders::{BookingReference, Order, Ticket};
use booking::{Position, Proposal, Rejection, Request, State, limits};
use documents::showtime_view::ShowtimeView;
use search::names;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::authorize_door;
use crate::app::App;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Guest)]
pub(crate) struct GuestJson<'a> {
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    name: &'a str,
    reason: &'a str,
    /// The label of each free place.
    places: Vec<String>,
    /// How many of these tickets have been admitted.
    came: usize,
}

fn comps(order: &Order, showtime: ShowtimeId) -> impl Iterator<Item = &Ticket> {
    let is_here =
        move |ticket: &Ticket| order.parts.get(usize::from(ticket.part)).is_some_and(|p| p.showtime == showtime);
    order.tickets.iter().filter(move |ticket| ticket.is_valid() && is_here(ticket) && order.is_comp(ticket))
}

fn guest<'a>(state: &State, order: &'a Order, showtime: ShowtimeId) -> GuestJson<'a> {
    let view = ShowtimeView::current(state, showtime);
    GuestJson {
        order: order.id,
        booking_reference: order.booking_reference(),
        name: &order.buyer.name,
        reason: order.waiver.as_ref().map_or("", |waiver| &waiver.reason),
        places: comps(order, showtime).filter_map(|ticket| Some(view.as_ref()?.label(ticket.place))).collect(),
        came: comps(order, showtime).filter(|ticket| ticket.admission.is_some()).count(),
    }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/guest-list", tag = "At the door",
    summary = "List the orders with complimentary tickets", params(SortParam),
    responses((status = 200, description = "A page of guests", body = Page<GuestJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (query, SortParam { sort }) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    authorize_door(&app, &request.caller, id).await?;
    let state = app.cluster.state();
    let orders = query.sorted(sort, state.orders_of_showtime(id), |order| order.id)?;
    let orders = orders.filter(|order| comps(order, id).next().is_some());
    let guests = page(orders, query.limit()?, |order| order.id, |order| guest(&state, order, id));
    Ok(ApiResponse::ok(&guests)?.at_index(state.index()).with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewGuests)]
pub(crate) struct GuestsBody {
    /// Up to 500 lines, each with a name and the number of tickets: `Ada Lovelace, 2`. Without a number it is one
    /// ticket, and `Ada +1` is two.
    text: String,
    /// Why the tickets are free, such as `Band`.
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    reason: Box<str>,
    /// The ID of a standing area. By default the first area that has room, or else the best seats.
    area: Option<String>,
    /// Adds nobody.
    #[serde(default)]
    preview: bool,
}

/// `listed`: somebody of this name is on the list already, or on an earlier line. `unreadable`: the line has no name,
/// or not 1 to 100 tickets. Only those who are `added` get tickets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = GuestOutcome)]
enum OutcomeJson {
    Added,
    Listed,
    NoRoom,
    Unreadable,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GuestLine)]
struct LineJson {
    /// From 1.
    line: usize,
    name: String,
    tickets: u32,
    outcome: OutcomeJson,
    /// The label of each place.
    places: Vec<String>,
    #[serde(skip)]
    order: OrderId,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AddedGuests)]
struct AddedJson {
    /// Without the empty ones.
    lines: Vec<LineJson>,
}

/// The name and the number of tickets. The number may come first or last.
fn read_line(line: &str) -> (String, u32) {
    let is_separator = |c: char| c.is_whitespace() || ",;:()\"".contains(c);
    let number = |word: &str| word.trim_matches(['x', 'X', '×']).parse::<u32>().ok();
    // A list may have bullets, or be numbered.
    let is_numbering = |(first, _): &(&str, &str)| first.trim().parse::<u32>().is_ok();
    let line = line.split_once(". ").filter(is_numbering).map_or(line, |(_, rest)| rest);
    let line = line.trim_start_matches([' ', '-', '–', '*', '•']).trim_matches(is_separator);
    let with_others = line
        .rsplit_once('+')
        .or_else(|| line.rsplit_once(" plus "))
        .and_then(|(name, others)| Some((name, number(others.trim())?.saturating_add(1))));
    let last = || line.rsplit_once(is_separator).and_then(|(name, last)| Some((name, number(last)?)));
    let first = || line.split_once(is_separator).and_then(|(first, name)| Some((name, number(first)?)));
    let (name, tickets) = with_others.or_else(last).or_else(first).unwrap_or((line, 1));
    (names::tidy(name.trim_matches(is_separator)), tickets)
}

fn read_lines(app: &App, showtime: ShowtimeId, text: &str) -> Vec<LineJson> {
    let state = app.cluster.state();
    let guests = state.orders_of_showtime(showtime).filter(|order| comps(order, showtime).next().is_some());
    let mut listed: HashSet<String> = guests.map(|order| names::key(&order.buyer.name)).collect();
    let read = |(line, text): (usize, &str)| {
        let (name, tickets) = read_line(text);
        let is_name = name.contains(char::is_alphabetic) && name.chars().count() <= limits::NAME_CHARS_MAX;
        let outcome = if !is_name || !(1..=limits::TICKETS_PER_GUEST_MAX).contains(&tickets) {
            OutcomeJson::Unreadable
        } else if listed.insert(names::key(&name)) {
            OutcomeJson::Added
        } else {
            OutcomeJson::Listed
        };
        LineJson { line, name, tickets, outcome, places: Vec::new(), order: app.mint(OrderId::mint) }
    };
    let lines = (1..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty());
    lines.take(limits::GUESTS_AT_ONCE_MAX + 1).map(read).collect()
}

fn with_places(state: &State, showtime: ShowtimeId, mut lines: Vec<LineJson>) -> AddedJson {
    for line in lines.iter_mut().filter(|line| line.outcome == OutcomeJson::Added) {
        match state.order_in_memory(line.order) {
            Some(order) => line.places = guest(state, order, showtime).places,
            None => line.outcome = OutcomeJson::NoRoom,
        }
    }
    AddedJson { lines }
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/guest-list", tag = "At the door", summary = "Add guests",
    description = "Each guest gets a complimentary order, also before and after the sale. Repeating the request adds \
        nobody twice. To take somebody off the list, cancel their order.", request_body = GuestsBody,
    responses((status = 200, description = "What has become of each line", body = AddedJson)))]
pub(crate) async fn add(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_door(&app, &request.caller, showtime).await?;
    let GuestsBody { text, reason, area, preview } = request.json()?;
    app.must_have_memory()?;
    app.cluster.linearizable().await?;
    let lines = read_lines(&app, showtime, &text);
    if lines.len() > limits::GUESTS_AT_ONCE_MAX {
        return Err(Problem::malformed(
            "body",
            "/text",
            &format!("expected up to {} lines", limits::GUESTS_AT_ONCE_MAX),
        ));
    }
    let area = area.map(|id| {
        let found = app.cluster.state().inventory(showtime).and_then(|inventory| inventory.plan().area_index(&id));
        found.ok_or_else(|| Problem::malformed("body", "/area", "the showtime has no such area"))
    });
    let new = lines.iter().filter(|line| line.outcome == OutcomeJson::Added);
    let guests: Vec<_> =
        new.map(|line| Guest { order: line.order, name: line.name.as_str().into(), tickets: line.tickets }).collect();
    let command = AddGuests { organization, showtime, area: area.transpose()?, reason, guests };
    if command.guests.is_empty() {
        return ApiResponse::ok(&AddedJson { lines });
    } else if !preview {
        let written = app.write(&request, organization, command).await?;
        return written.ok(&with_places(&app.cluster.state(), showtime, lines));
    }
    let (copy, now_ms, actor) = (app.cluster.detach(), app.now_ms(), request.caller.actor());
    let outcome = app.selling.order_pool.run(move || {
        let mut state = State::clone(copy.state());
        let request = Request { actor, ..Request::from_node(command.into_command()) };
        let proposal = Proposal { at_ms: state.stamp_at(now_ms), request };
        let reply = state.apply(Position { index: copy.index() + 1, offset: 0 }, &proposal).reply;
        match reply {
            Ok(_) | Err(Rejection::NotEnoughPlaces { .. }) => Ok(with_places(&state, showtime, lines)),
            Err(refusal) => Err(Problem::rejected(&refusal, None)),
        }
    });
    ApiResponse::ok(&Box::pin(outcome).await??)
}
