//! `/api/v1/showtimes/{showtime}/door-list`: the valid tickets, for scanning offline. On request the list is signed
//! with the key for ticket codes, so that a door can store it anywhere and still verify its organization, showtime and
//! time. `uploads` receives the scans made offline.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::ids::{OrderId, OrganizationId, SeasonTicketId, ShowtimeId, TicketId};
use booking::selling::door::Direction;
use booking::selling::orders::{Order, Ticket, TicketNumber};
use booking::{State, limits};
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::authorize_door;
use super::slots::{self, Slots};
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;
use crate::selling::memberships::view::door_badges;
use crate::selling::tickets::code;

/// A page ends with the order that brings it to this many tickets. One page is enough for most venues.
const PAGE_TICKETS_MAX: usize = 20_000;
/// The media type of a signed list: a JWS (RFC 7515) in compact form.
pub(crate) const JOSE: &str = "application/jose";
/// The `typ` of the JWS, so that nothing else signed with the ticket key can be mistaken for a door list.
const JWS_TYPE: &str = "door-list+jose";

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DoorTicket)]
struct DoorTicketJson {
    #[schema(value_type = String)]
    ticket: TicketId,
    /// The number printed on the ticket.
    #[schema(value_type = String)]
    number: TicketNumber,
    /// Section, row and number, or the name of the area.
    label: String,
    /// `wheelchair`, `companion`, `restricted_view` or `aisle`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attributes: Vec<&'static str>,
    ticket_type_name: String,
    /// The name of the pass or the subscription that the ticket belongs to.
    #[serde(skip_serializing_if = "Option::is_none")]
    package_name: Option<Box<str>>,
    /// With `names`: the ticket's holder, or else the person who was named, or else its buyer.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<Box<str>>,
    /// With `names`: the buyer, if they have named somebody else.
    #[serde(skip_serializing_if = "Option::is_none")]
    buyer: Option<Box<str>>,
    /// With `names`: whether the ticket was passed on to that person.
    #[serde(skip_serializing_if = "Option::is_none")]
    transferred: Option<bool>,
    /// With `slots`: the ticket's own showtime.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
    generation: u16,
    inside: bool,
    /// Whether the ticket has been admitted, even if its holder has left since.
    #[schema(required = false)]
    came: bool,
    /// For a ticket sold in another ticket system: the first 16 bytes, in hexadecimal, of the SHA-256 hash of the
    /// organization's ID, a newline and the old code (without spaces, in lower case, and without leading zeros if it is
    /// a number).
    #[serde(skip_serializing_if = "Option::is_none")]
    old_code: Option<String>,
    /// The card that stands for this ticket, and shares its admission.
    #[serde(skip_serializing_if = "Option::is_none")]
    card: Option<DoorCardJson>,
    /// With `names`: the names of the buyer's membership schemes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    memberships: Vec<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DoorCard)]
struct DoorCardJson {
    #[schema(value_type = String)]
    season_ticket: SeasonTicketId,
    generation: u16,
}

fn card(state: &State, order: &Order, ticket: &Ticket, showtime: ShowtimeId) -> Option<DoorCardJson> {
    let id = order.season_ticket_of(ticket).filter(|_| ticket.is_with_subscriber())?;
    order.card_ticket_at(id, showtime).filter(|own| own.id == ticket.id)?;
    Some(DoorCardJson { season_ticket: id, generation: state.season_ticket(id)?.card_generation })
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DoorList)]
struct DoorListJson {
    tickets: Vec<DoorTicketJson>,
    /// Get the next page with `?cursor=`; null on the last page.
    next_cursor: Option<String>,
}

/// The payload of the JWS: a page of the list, with the organization, showtime and time that it is valid for.
#[derive(Debug, Serialize)]
struct SignedJson<'a> {
    organization: OrganizationId,
    showtime: ShowtimeId,
    /// The log index that the list reflects.
    index: u64,
    /// Cluster time at that index.
    at: Time,
    /// The cursor with which this page was requested.
    cursor: Option<&'a str>,
    #[serde(flatten)]
    list: &'a DoorListJson,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DoorListQuery {
    cursor: Option<String>,
    consistency: Option<Consistency>,
    slots: Option<Slots>,
    #[serde(default)]
    names: bool,
}

/// Door staff need names only until the show is over.
fn is_over(state: &State, showtime: ShowtimeId) -> bool {
    let end_ms = state.showtime(showtime).map_or(0, |s| s.over_at_ms());
    end_ms + limits::SHOWTIME_OVER_AFTER_MS < state.now_ms()
}

fn page(state: &State, door: ShowtimeId, query: &DoorListQuery, after: Option<OrderId>) -> DoorListJson {
    let (mut tickets, mut last, mut showtime_view) = (Vec::new(), None, None);
    let (served, has_names) = (slots::served(state, door, query.slots), query.names && !is_over(state, door));
    let orders = served.iter().flat_map(|id| state.orders_of_showtime(*id));
    let orders = orders.filter(|order| after.is_none_or(|after| order.id > after)).map(|order| (order.id, order));
    for order in orders.collect::<BTreeMap<_, _>>().into_values() {
        if tickets.len() >= PAGE_TICKETS_MAX {
            break;
        }
        last = Some(order.id);
        let (old_codes, reference) = (state.old_codes(order.id), order.booking_reference());
        for (nth, ticket) in order.tickets.iter().enumerate().filter(|(_, ticket)| ticket.is_valid()) {
            let Some(part) = order.parts.get(usize::from(ticket.part)).filter(|part| served.contains(&part.showtime))
            else {
                continue;
            };
            // Nearly all orders share one plan and one set of prices, so the view is reused.
            if showtime_view
                .as_ref()
                .is_none_or(|view: &ShowtimeView| view.showtime.id != part.showtime || !view.matches(&part.places))
            {
                showtime_view = ShowtimeView::for_places(state, part.showtime, &part.places);
            }
            let priced = showtime_view.as_ref().zip(ticket.line(order));
            let name = order.name_on(ticket);
            let is_for_other = has_names && ticket.holder.is_none() && name != &*order.buyer.name;
            tickets.push(DoorTicketJson {
                ticket: ticket.id,
                number: order.number_with(reference, ticket),
                label: showtime_view
                    .as_ref()
                    .map_or_else(String::new, |showtime_view| showtime_view.label(ticket.place)),
                attributes: showtime_view.as_ref().map_or_default(|view| view.attribute_names(ticket.place)),
                ticket_type_name: priced
                    .map_or("", |(view, l)| view.ticket_type_name(l.tier, l.ticket_type))
                    .to_owned(),
                package_name: state.package_of(order, ticket).map(|package| package.details.name.clone()),
                name: (has_names && !name.is_empty()).then(|| name.into()),
                buyer: (is_for_other && !order.buyer.name.is_empty()).then(|| order.buyer.name.clone()),
                memberships: if has_names { door_badges(state, order, ticket) } else { Vec::new() },
                transferred: (has_names && ticket.holder.is_some()).then_some(true),
                showtime: query.slots.map(|_| part.showtime),
                generation: ticket.generation,
                inside: ticket.admission.as_ref().is_some_and(|admission| admission.direction == Direction::In),
                came: ticket.admission.is_some(),
                old_code: old_codes.get(nth).filter(|_| ticket.generation == 0).map(|code| format!("{code:032x}")),
                card: card(state, order, ticket, part.showtime),
            });
        }
    }
    let next_cursor = last.filter(|_| tickets.len() >= PAGE_TICKETS_MAX).map(|id| id.to_string());
    DoorListJson { tickets, next_cursor }
}

/// Signs a list with the organization's newest key for ticket codes. The signed text starts differently from every
/// ticket code, so the two cannot be confused.
fn sign(app: &App, key: u16, list: &SignedJson<'_>) -> Option<String> {
    #[derive(Serialize)]
    struct Header {
        alg: &'static str,
        kid: String,
        typ: &'static str,
    }
    let signer = code::Signer::new(&app.tokens, list.organization, key)?;
    let header = Header { alg: "EdDSA", kid: signer.key_id.to_string(), typ: JWS_TYPE };
    let mut text = URL_SAFE_NO_PAD.encode(serde_json::to_vec(&header).ok()?);
    text.push('.');
    URL_SAFE_NO_PAD.encode_string(serde_json::to_vec(list).ok()?, &mut text);
    let signature = signer.sign(text.as_bytes())?;
    text.push('.');
    URL_SAFE_NO_PAD.encode_string(signature, &mut text);
    Some(text)
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/door-list", tag = "At the door",
    summary = "Download the valid tickets for offline doors",
    description = "A door uses this list to scan without a network, and uploads its scans later. With `Accept: \
        application/jose`, the list is signed (JWS with `typ` `door-list+jose`) by the organization's newest ticket \
        key, and also has `organization`, `showtime`, the log `index` and time `at` of the list, and the `cursor` of \
        the page. Check that it is tonight's list, that it is recent enough, and that each `cursor` is the previous \
        page's `next_cursor`. Of two lists, use the one with the greater `index`.",
    params(("cursor" = Option<String>, Query),
        ("slots" = Option<String>, Query, description = "`day` for all showtimes of the event on the same day"),
        ("names" = Option<bool>, Query, description = "With names, until a day after the showtime")),
    responses((status = 200, description = "A page of tickets",
            content((DoorListJson = "application/json"), (String = "application/jose")))))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_door(&app, &request.caller, id).await?;
    let query: DoorListQuery = request.query()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let after = query.cursor.as_deref().map(str::parse::<OrderId>).transpose();
    let after = after.map_err(|_| Problem::malformed("query", "cursor", "not a cursor of this list"))?;
    let (list, key, index, at) = {
        let state = app.cluster.state();
        let key = state.organization(organization).map(|found| found.ticket_key);
        (page(&state, id, &query, after), key, state.index(), Time(state.now_ms()))
    };
    if !request.prefers(JOSE) {
        return Ok(ApiResponse::ok(&list)?.at_index(index).with_body_etag());
    }
    let cursor = query.cursor.as_deref();
    let list = SignedJson { organization, showtime: id, index, at, cursor, list: &list };
    let signed = key.and_then(|key| sign(&app, key, &list)).ok_or_else(|| Kind::Internal.problem())?;
    Ok(ApiResponse::bytes(JOSE, signed.into()).at_index(index))
}
