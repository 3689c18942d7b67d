//! `/api/v1/showtimes/{showtime}/door-list`: the valid tickets, for scanning offline. On request the list is signed
//! with the key for ticket codes, so that a door can store it anywhere and still know which organization, showtime and
//! time it is for. Deliberately not here: the scans made offline (see `uploads`).

use axum::extract::State as Shared;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::State;
use booking::admission::Way;
use booking::ids::{OrderId, OrganizationId, ShowtimeId, TicketId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::of_door;
use crate::app::App;
use crate::places::House;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::tickets::code;
use crate::time::Time;

/// Tickets of one page: all of most houses.
const LIST_MAX: usize = 20_000;
/// A signed list: a JWS (RFC 7515) in its compact form.
pub(crate) const JOSE: &str = "application/jose";
/// Says what was signed, so that nothing else of the key's is taken for it.
const TYPE: &str = "door-list+jose";

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DoorTicket)]
struct DoorTicketJson {
    #[schema(value_type = String)]
    ticket: TicketId,
    /// Section, row and number, or the name of the area.
    label: String,
    generation: u16,
    inside: bool,
    /// Of a ticket that was sold in another ticket system: the first 16 bytes of SHA-256 over the organization's id, the end of a line and
    /// the old code (without blanks, in small letters, a number without zeros before it), in hexadecimal digits.
    #[serde(skip_serializing_if = "Option::is_none")]
    old_code: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DoorList)]
struct DoorListJson {
    tickets: Vec<DoorTicketJson>,
    /// Get the next page with `?cursor=`; null on the last page.
    next_cursor: Option<String>,
}

/// What is signed: the list, and what it is a list of.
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
}

fn page(state: &State, showtime: ShowtimeId, after: Option<OrderId>) -> DoorListJson {
    let (mut tickets, mut last, mut house) = (Vec::new(), None, None);
    for order in state.orders_of_showtime(showtime).filter(|order| after.is_none_or(|after| order.id > after)) {
        if tickets.len() >= LIST_MAX {
            break;
        }
        last = Some(order.id);
        let old_codes = state.old_codes(order.id);
        for (nth, ticket) in order.tickets.iter().enumerate().filter(|(_, ticket)| ticket.is_valid()) {
            let Some(part) = order.parts.get(usize::from(ticket.part)).filter(|part| part.showtime == showtime) else {
                continue;
            };
            // Nearly all orders are of one plan and one set of prices.
            if house.as_ref().is_none_or(|house: &House| !house.suits(&part.places)) {
                house = House::of_places(state, showtime, &part.places);
            }
            tickets.push(DoorTicketJson {
                ticket: ticket.id,
                label: house.as_ref().map_or_else(String::new, |house| house.label(ticket.place)),
                generation: ticket.generation,
                inside: ticket.admission.as_ref().is_some_and(|admission| admission.way == Way::In),
                old_code: old_codes.get(nth).filter(|_| ticket.generation == 0).map(|code| format!("{code:032x}")),
            });
        }
    }
    let next_cursor = last.filter(|_| tickets.len() >= LIST_MAX).map(|id| id.to_string());
    DoorListJson { tickets, next_cursor }
}

/// Signs a list with the organization's newest key for ticket codes. What is signed begins otherwise than any code does.
fn sign(app: &App, key: u16, list: &SignedJson<'_>) -> Option<String> {
    #[derive(Serialize)]
    struct Header {
        alg: &'static str,
        kid: String,
        typ: &'static str,
    }
    let signer = code::Signer::new(&app.tokens, list.organization, key)?;
    let header = Header { alg: "EdDSA", kid: signer.name.to_string(), typ: TYPE };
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
        the page.", params(("cursor" = Option<String>, Query)),
    responses((status = 200, description = "A page of tickets",
            content((DoorListJson = "application/json"), (String = "application/jose")))))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = of_door(&app, &reading.caller, id).await?;
    let query: DoorListQuery = reading.query()?;
    crate::reading::fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let after = query.cursor.as_deref().map(str::parse::<OrderId>).transpose();
    let after = after.map_err(|_| Problem::malformed("query", "cursor", "not a cursor of this list"))?;
    let (list, key, index, at) = {
        let state = app.cluster.state();
        let key = state.organization(organization).map(|of| of.ticket_key);
        (page(&state, id, after), key, state.index(), Time(state.now_ms()))
    };
    if !reading.prefers(JOSE) {
        return Ok(Reply::ok(&list)?.at(index).hashed());
    }
    let cursor = query.cursor.as_deref();
    let list = SignedJson { organization, showtime: id, index, at, cursor, list: &list };
    let signed = key.and_then(|key| sign(&app, key, &list)).ok_or_else(|| Kind::Internal.problem())?;
    Ok(Reply::bytes(JOSE, signed.into()).at(index))
}
