//! `/api/v1/orders/{order}/tickets`, `/api/v1/tickets/{ticket}`: tickets as JSON, as a code to show, and on paper.
//! `code`: what a code says; `keys`: those that sign them; `qr` `paper` `pdf` `fonts` `words`: how it looks; `calendar`: the order's
//! dates; `csv`: all of them as a table. Deliberately not here: scans (see `door`).

pub(crate) mod calendar;
pub(crate) mod code;
pub(crate) mod csv;
pub(crate) mod fonts;
pub(crate) mod keys;
pub(crate) mod paper;
pub(crate) mod pdf;
pub(crate) mod qr;
pub(crate) mod words;

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::State;
use booking::admission::Way;
use booking::ids::{EventId, OrderId, OrganizationId, ShowtimeId, TicketId};
use booking::orders::{Order, Ticket, TicketPlace, TicketState};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::caller::Caller;
use crate::idempotency::hash_of;
use crate::lists::Page;
use crate::moving::codes;
use crate::orders;
use crate::orders::view::houses;
use crate::places::House;
use crate::problem::{Kind, Problem};
use crate::programme::base;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::time::Time;
pub(crate) use pdf::CURTAIN;

/// A ticket for one place at one showtime.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Ticket)]
pub(crate) struct TicketJson<'a> {
    #[schema(value_type = String)]
    id: TicketId,
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    event: EventId,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    starts_at: Time,
    /// ID of the seat; absent in areas.
    #[serde(skip_serializing_if = "Option::is_none")]
    place: Option<&'a str>,
    /// ID of the area; absent for numbered seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    area: Option<&'a str>,
    /// Section, row and number, or the name of the area.
    label: String,
    /// The seat as shown on signs; absent in areas.
    #[serde(skip_serializing_if = "Option::is_none")]
    seat: Option<SeatJson<'a>>,
    /// The entrance to use, if the seating plan names one.
    #[serde(skip_serializing_if = "Option::is_none")]
    entrance: Option<String>,
    tier: &'a str,
    /// ID of the ticket type; absent if the tier has only one.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type: Option<&'a str>,
    /// The current seat's price tier, if staff moved the ticket to another one. The price did not change.
    #[serde(skip_serializing_if = "Option::is_none")]
    place_tier: Option<&'a str>,
    /// `valid`, or `void` if it was refunded.
    state: &'static str,
    /// When the person who is inside with it went in; absent if nobody is.
    #[serde(skip_serializing_if = "Option::is_none")]
    inside_since: Option<Time>,
    /// How many times it was transferred. Only the latest code is valid.
    generation: u16,
    /// The person it was transferred to.
    #[serde(skip_serializing_if = "Option::is_none")]
    holder: Option<HolderJson<'a>>,
    /// The content of its QR code. Only for its holder and staff who sell, and not within an order.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TicketSeat)]
struct SeatJson<'a> {
    section: &'a str,
    row: &'a str,
    number: &'a str,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Holder)]
struct HolderJson<'a> {
    name: &'a str,
    email: &'a str,
}

/// A ticket of an order in the words of its showtime.
pub(crate) fn view<'a>(order: &Order, houses: &'a [House], ticket: &'a Ticket) -> Option<TicketJson<'a>> {
    let (house, line) = (houses.get(usize::from(ticket.part))?, ticket.line(order)?);
    let (place, area) = match ticket.place {
        TicketPlace::Seat(seat) => (Some(house.seat(seat)), None),
        TicketPlace::Area(index) => (None, Some(house.area(index).0)),
    };
    let tier = house.tier(line.tier);
    Some(TicketJson {
        id: ticket.id,
        order: order.id,
        event: house.showtime.event,
        showtime: house.showtime.id,
        starts_at: Time(house.showtime.details.starts_at_ms),
        place,
        area,
        label: house.label(ticket.place),
        seat: house.signs(ticket.place).map(|[section, row, number]| SeatJson { section, row, number }),
        entrance: house.entrance(ticket.place),
        tier,
        ticket_type: house.ticket_type(line.tier, line.ticket_type),
        place_tier: house.tier_of(ticket.place).filter(|of_place| ticket.is_valid() && *of_place != tier),
        state: match ticket.state {
            TicketState::Valid => "valid",
            TicketState::Void => "void",
        },
        inside_since: ticket.admission.as_deref().filter(|last| last.way == Way::In).map(|last| Time(last.at_ms)),
        generation: ticket.generation,
        holder: ticket.holder.as_ref().map(|holder| HolderJson { name: &holder.name, email: &holder.email }),
        code: None,
    })
}

/// What a ticket is written as.
pub(crate) const SVG: &str = "image/svg+xml";
pub(crate) const PDF: &str = "application/pdf";

/// What earlier holders of a ticket are told.
const TRANSFERRED: &str = "the ticket has been transferred to somebody else";

/// A ticket that is read, with its order.
struct Found {
    order: Arc<Order>,
    houses: Vec<House>,
    id: TicketId,
    index: u64,
}

impl Found {
    fn ticket(&self) -> Option<&Ticket> {
        self.order.ticket(self.id)
    }
}

/// A ticket, if the caller may see its order, or it was transferred to the caller.
fn find(app: &App, caller: &Caller, id: TicketId) -> Result<Found, Problem> {
    let state = app.cluster.state();
    let order = state.order_of_ticket(id).cloned().ok_or_else(|| Kind::NotFound.problem())?;
    let theirs = order.ticket(id).is_some_and(|ticket| caller.has_ticket(app, ticket));
    if !theirs && !orders::may_see(app, caller, &order) {
        let was_theirs = caller.held_ticket(app, id).is_some();
        return Err(if was_theirs { Kind::Conflict.detail(TRANSFERRED) } else { Kind::NotFound.problem() });
    }
    let houses = houses(&state, &order).ok_or_else(|| Kind::Internal.problem())?;
    Ok(Found { order, houses, id, index: state.index() })
}

/// Whether the caller may have a ticket's code: whoever goes in with it, or staff who sell.
fn may_enter(app: &App, caller: &Caller, order: &Order, ticket: &Ticket) -> Result<(), Problem> {
    if !ticket.is_valid() {
        return Err(Kind::Conflict.detail("the ticket has been refunded and no longer has a code"));
    }
    if caller.sells(order.organization) || caller.has_ticket(app, ticket) {
        return Ok(());
    }
    if ticket.holder.is_some() {
        return Err(Kind::Conflict.detail("the ticket has been transferred: only its new holder can see the code"));
    }
    if orders::bears(app, caller, order) {
        return Ok(());
    }
    Err(Kind::RoleRequired.detail("to see a ticket's code you need the sell scope").with("scope", "sell"))
}

/// The organization and generation of a ticket whose code the caller may have.
pub(crate) fn held_by(app: &App, caller: &Caller, id: TicketId) -> Result<(OrganizationId, u16), Problem> {
    let found = find(app, caller, id)?;
    let ticket = found.ticket().ok_or_else(|| Kind::NotFound.problem())?;
    may_enter(app, caller, &found.order, ticket)?;
    Ok((found.order.organization, ticket.generation))
}

/// A ticket's code, signed with the organization's newest key.
pub(crate) fn code_of(app: &App, state: &State, order: &Order, ticket: &Ticket) -> Option<String> {
    sign(app, signing_key(state, order)?, order, ticket)
}

/// The number of the key that signs an order's tickets.
fn signing_key(state: &State, order: &Order) -> Option<u16> {
    Some(state.organization(order.organization)?.ticket_key)
}

/// A ticket's code, signed with this key. It needs no state, which must not be held while many codes are signed.
fn sign(app: &App, key: u16, order: &Order, ticket: &Ticket) -> Option<String> {
    let showtime = order.parts.get(usize::from(ticket.part))?.showtime;
    let claim = code::Claim { key, ticket: ticket.id, showtime, generation: ticket.generation };
    code::write(&app.tokens, order.organization, &claim)
}

/// What a scanned code turned out to be.
pub(crate) enum Shown {
    /// A ticket, as often as it had been passed on.
    Ticket(TicketId, u16),
    /// No code of a ticket.
    Unreadable,
    /// Not signed by the organization, or with a key that is too old.
    Forged,
}

/// Reads a code that was shown at an organization's door.
pub(crate) async fn shown(app: &App, organization: OrganizationId, text: &str) -> Result<Shown, Problem> {
    let Some(signed) = code::read(text) else {
        // Perhaps the code on a ticket from another ticket system, which stands for the ticket as it was when it came.
        let Some(old) = codes::of(organization, text) else { return Ok(Shown::Unreadable) };
        let found = app.find(|state| state.ticket_of_old_code(organization, old)).await?;
        return Ok(found.map_or(Shown::Unreadable, |ticket| Shown::Ticket(ticket, 0)));
    };
    let newest = |state: &State| state.organization(organization).map(|of| of.ticket_key);
    // The key may have been made a moment ago through another node.
    let known = app.find(|state| newest(state).filter(|newest| signed.names_key(&app.tokens, *newest))).await?;
    let newest = known.or_else(|| newest(&app.cluster.state()));
    if newest.is_some_and(|newest| signed.is_of(&app.tokens, organization, newest)) {
        Ok(Shown::Ticket(signed.claim.ticket, signed.claim.generation))
    } else {
        Ok(Shown::Forged)
    }
}

/// Where whoever goes in with a ticket finds it on the web: its buyer's browser knows the order.
fn page_of(app: &App, order: &Order, ticket: &Ticket) -> String {
    let base = base(app);
    if ticket.holder.is_none() {
        return format!("{base}/o/{}", order.id);
    }
    format!("{base}/t/{}#{}", ticket.id, app.tokens.ticket(ticket.id, ticket.generation))
}

/// Tickets of an order on paper, off the threads that serve.
async fn printed(app: &App, order: &Arc<Order>, houses: &[House], ids: &[TicketId]) -> Result<Reply, Problem> {
    let papers: Option<Vec<paper::Paper>> = {
        let state = app.cluster.state();
        let tickets = ids.iter().map(|id| order.ticket(*id));
        tickets
            .map(|ticket| {
                let ticket = ticket?;
                let house = houses.get(usize::from(ticket.part))?;
                let (code, page) = (code_of(app, &state, order, ticket)?, page_of(app, order, ticket));
                paper::Paper::of(&state, (order, house, ticket), (&code, &page))
            })
            .collect()
    };
    let papers = papers.ok_or_else(|| Kind::Internal.problem())?;
    let fonts = Arc::clone(&app.fonts);
    let file = app.printers.read(move || pdf::write(&fonts, papers)).await?;
    Ok(Reply::bytes(PDF, file.ok_or_else(|| Kind::Internal.problem())?.into()))
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/tickets", tag = "Holds and orders",
    summary = "List an order's tickets",
    description = "As JSON, or with `Accept: application/pdf` as a PDF of the valid tickets, one on each page; 409 \
        `conflict` if there are none. Valid tickets have their `code` for their holder and for staff with the scope `sell`.",
    responses((status = 200, description = "The tickets",
            content((Page<TicketJson> = "application/json"),
        (String = "application/pdf")))))]
pub(crate) async fn list(Shared(app): Shared<App>, Id(id): Id<OrderId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Linearizable).await?;
    let (order, houses, index) = orders::find(&app, &reading.caller, |s| s.order(id).cloned())?;
    if reading.prefers(PDF) {
        let (mut mine, mut refused) =
            (Vec::new(), Kind::Conflict.detail("the order has no tickets yet: it has not been paid"));
        for ticket in &order.tickets {
            match may_enter(&app, &reading.caller, &order, ticket) {
                Ok(()) => mine.push(ticket.id),
                Err(problem) => refused = problem,
            }
        }
        if mine.is_empty() {
            return Err(refused);
        }
        return Ok(printed(&app, &order, &houses, &mine).await?.at(index).hashed());
    }
    let key = signing_key(&app.cluster.state(), &order);
    let with_code = |ticket| {
        let key = key.filter(|_| may_enter(&app, &reading.caller, &order, ticket).is_ok());
        Some(TicketJson { code: key.and_then(|key| sign(&app, key, &order, ticket)), ..view(&order, &houses, ticket)? })
    };
    let items: Vec<TicketJson> = order.tickets.iter().filter_map(with_code).collect();
    // Neither who may have the codes nor the key that signs them is part of the order's version.
    let codes: Vec<&[u8]> = items.iter().filter_map(|ticket| ticket.code.as_deref()).map(str::as_bytes).collect();
    let variant = format!("{:x}", hash_of(&codes));
    Ok(Reply::ok(&Page { items, next_cursor: None })?.at(index).variant(order.version, &variant))
}

#[utoipa::path(get, path = "/api/v1/tickets/{ticket}", tag = "Holds and orders", summary = "Get a ticket",
    description = "As JSON, with `Accept: application/pdf` as a PDF, or with `Accept: image/svg+xml` as a QR code. \
        For the buyer, the person it was transferred to, and staff. Only the current holder and staff with the scope \
        `sell` can see the code. 409 `conflict` if the ticket was refunded or transferred to somebody else.",
    responses((status = 200, description = "The ticket",
            content((TicketJson = "application/json"),
        (String = "image/svg+xml"), (String = "application/pdf")))))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<TicketId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Linearizable).await?;
    let found = find(&app, &reading.caller, id)?;
    let ticket = found.ticket().ok_or_else(|| Kind::NotFound.problem())?;
    let allowed = may_enter(&app, &reading.caller, &found.order, ticket);
    if reading.prefers(PDF) {
        allowed?;
        return Ok(printed(&app, &found.order, &found.houses, &[id]).await?.at(found.index).hashed());
    }
    let code = allowed.map(|()| code_of(&app, &app.cluster.state(), &found.order, ticket));
    if reading.prefers(SVG) {
        let svg = code?.as_deref().and_then(qr::Squares::of).ok_or_else(|| Kind::Internal.problem())?.svg();
        return Ok(Reply::bytes(SVG, svg.into()).at(found.index).hashed());
    }
    let mut json = view(&found.order, &found.houses, ticket).ok_or_else(|| Kind::Internal.problem())?;
    json.code = code.unwrap_or_default();
    // Who may have the code is no part of the order's version.
    Ok(Reply::ok(&json)?.at(found.index).hashed())
}
