//! `/api/v1/orders/{order}/tickets`, `/api/v1/tickets/{ticket}`: tickets as JSON, as a QR code and as a PDF.
//!
//! - `code`: the content and signature of a ticket code
//! - `keys`: the keys that sign the codes
//! - `calendar`: an order's showtimes as a calendar
//! - `csv`: the export of tickets
//!
//! The `documents` crate renders the files. Scanning is in `door`.

pub(crate) mod calendar;
pub(crate) mod code;
pub(crate) mod csv;
pub(crate) mod keys;
pub(crate) mod options;
pub(crate) mod resale;

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::ids::{EventId, OrderId, OrganizationId, SeasonTicketId, ShowtimeId, TicketId};
use booking::selling::door::{Direction, Holder};
use booking::selling::orders::{Order, Ticket, TicketNumber, TicketPlace, TicketState};
use documents::qr::QrMatrix;
use documents::showtime_view::{ShowtimeView, order_showtimes};
use documents::ticket::{Printable, PrintedTicket};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::finance::lost_sales;
use crate::http::caller::Caller;
use crate::http::idempotency::hash_parts;
use crate::http::pagination::Page;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::tokens::Tokens;
use crate::json::time::Time;
use crate::selling::imports::codes;
use crate::selling::orders;

/// A ticket for one place at one showtime.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Ticket)]
pub(crate) struct TicketJson<'a> {
    #[schema(value_type = String)]
    id: TicketId,
    /// The number printed on the ticket: the order's booking reference and three more characters. It changes when
    /// the ticket is reissued or taken back from a holder.
    #[schema(value_type = String, example = "K7TM-4QXP-H3D")]
    number: TicketNumber,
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
    /// The current seat's price tier, if staff moved the ticket to a seat in another tier. The ticket's price did not
    /// change.
    #[serde(skip_serializing_if = "Option::is_none")]
    place_tier: Option<&'a str>,
    /// `valid`, or `void` if it was refunded, exchanged or returned for resale.
    state: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    exchanged: Option<bool>,
    /// The ticket that this one was exchanged for. The holder's token opens that one too.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    replaced_by: Option<TicketId>,
    /// For a returned ticket: `offered`, `wanted_back` or `sold`.
    #[serde(skip_serializing_if = "Option::is_none")]
    resale: Option<&'static str>,
    /// When the ticket was scanned in; absent if its holder is not inside.
    #[serde(skip_serializing_if = "Option::is_none")]
    inside_since: Option<Time>,
    /// When the ticket was scanned out; absent unless its holder has come and left.
    #[serde(skip_serializing_if = "Option::is_none")]
    left_at: Option<Time>,
    /// How many times the ticket was transferred or reissued. Only the latest code is valid.
    generation: u16,
    /// The name on the ticket, if the event asks for one and it was given. A holder's takes its place.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    /// The person that the ticket was transferred to.
    #[serde(skip_serializing_if = "Option::is_none")]
    holder: Option<HolderJson<'a>>,
    /// The season ticket that it is an evening of.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    season_ticket: Option<SeasonTicketId>,
    /// The content of the ticket's QR code. Only shown to its holder and to staff with the scope `sell`, and never in
    /// the JSON of an order.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TicketSeat)]
struct SeatJson<'a> {
    section: &'a str,
    row: &'a str,
    number: &'a str,
    /// `wheelchair`, `companion`, `restricted_view` or `aisle`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attributes: Vec<&'static str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Holder)]
pub(crate) struct HolderJson<'a> {
    name: &'a str,
    email: &'a str,
}

impl<'a> HolderJson<'a> {
    pub(crate) fn new(holder: &'a Holder) -> Self {
        Self { name: &holder.name, email: &holder.email }
    }
}

/// Converts a ticket to JSON without its code, with labels from its showtime and plan.
pub(crate) fn view<'a>(
    order: &Order,
    showtime_views: &'a [ShowtimeView],
    ticket: &'a Ticket,
) -> Option<TicketJson<'a>> {
    let (showtime_view, line) = (showtime_views.get(usize::from(ticket.part))?, ticket.line(order)?);
    let (place, area) = match ticket.place {
        TicketPlace::Seat(seat) => (Some(showtime_view.seat(seat)), None),
        TicketPlace::Area(index) => (None, Some(showtime_view.area(index).0)),
    };
    let tier = showtime_view.tier(line.tier);
    let last_scan = |way| ticket.admission.as_ref().filter(|last| last.direction == way).map(|last| Time(last.at_ms));
    let is_exchanged = order.was_exchanged(ticket);
    Some(TicketJson {
        id: ticket.id,
        number: order.ticket_number(ticket.id),
        order: order.id,
        event: showtime_view.showtime.event,
        showtime: showtime_view.showtime.id,
        starts_at: Time(showtime_view.showtime.details.starts_at_ms),
        place,
        area,
        label: showtime_view.label(ticket.place),
        seat: showtime_view.seat_label_parts(ticket.place).map(|[section, row, number]| SeatJson {
            section,
            row,
            number,
            attributes: showtime_view.attribute_names(ticket.place),
        }),
        entrance: showtime_view.entrance(ticket.place),
        tier,
        ticket_type: showtime_view.ticket_type(line.tier, line.ticket_type),
        place_tier: showtime_view.tier_of(ticket.place).filter(|place_tier| ticket.is_valid() && *place_tier != tier),
        state: match ticket.state {
            TicketState::Valid => "valid",
            TicketState::Void => "void",
        },
        exchanged: is_exchanged.then_some(true),
        replaced_by: is_exchanged.then(|| Some(order.replacement(ticket.id)?.id)).flatten(),
        resale: resale::state_name(order, ticket),
        inside_since: last_scan(Direction::In),
        left_at: last_scan(Direction::Out),
        generation: ticket.generation,
        name: order.given_name(ticket).map(|_| order.name_on(ticket).to_owned()),
        holder: ticket.holder.as_deref().map(HolderJson::new),
        season_ticket: order.season_ticket_of(ticket),
        code: None,
    })
}

/// The media type in which a ticket's QR code can be requested.
pub(crate) const SVG: &str = "image/svg+xml";
pub(crate) const PDF: &str = "application/pdf";

/// The error message for a ticket's previous holders.
const TRANSFERRED_DETAIL: &str = "the ticket has been transferred to somebody else";

/// A ticket that has been looked up, with its order and the log index of the read.
struct TicketLookup {
    order: Arc<Order>,
    showtime_views: Vec<ShowtimeView>,
    id: TicketId,
    index: u64,
}

impl TicketLookup {
    fn ticket(&self) -> Option<&Ticket> {
        self.order.ticket(self.id)
    }
}

/// Looks up a ticket, provided that the caller may see its order or the ticket was transferred to the caller.
fn find(app: &App, caller: &Caller, id: TicketId) -> Result<TicketLookup, Problem> {
    let state = app.cluster.state();
    let order = state.order_of_ticket(id).cloned().ok_or_else(|| Kind::NotFound.problem())?;
    let is_holder = order.ticket(id).is_some_and(|ticket| caller.has_ticket(app, &order, ticket));
    if !is_holder && !orders::may_see(app, caller, &order) {
        return Err(if caller.ticket_generation(app, &order, id).is_none() {
            Kind::NotFound.problem()
        } else if order.ticket(id).is_some_and(|ticket| ticket.holder.is_none()) {
            Kind::Conflict.detail("the buyer has taken the ticket back").with_reason("ticket-taken-back")
        } else {
            Kind::Conflict.detail(TRANSFERRED_DETAIL)
        });
    }
    let showtime_views = order_showtimes(&state, &order).ok_or_else(|| Kind::Internal.problem())?;
    Ok(TicketLookup { order, showtime_views, id, index: state.index() })
}

/// Checks that the caller may see a ticket's code. Only its current holder and staff with the `sell` scope may.
fn check_code_access(app: &App, caller: &Caller, order: &Order, ticket: &Ticket) -> Result<(), Problem> {
    if let Some(reason) = order.void_reason(ticket) {
        return Err(Problem::rejected(&reason.into(), None));
    } else if !ticket.is_valid() {
        return Err(Kind::Conflict
            .detail("the ticket has been refunded and no longer has a code")
            .with_reason("ticket-refunded"));
    }
    if caller.can_sell(order.organization) || caller.has_ticket(app, order, ticket) {
        return Ok(());
    }
    if ticket.holder.is_some() {
        return Err(Kind::Conflict
            .detail("the ticket has been transferred: only its new holder can see the code")
            .with_reason("ticket-transferred"));
    }
    if caller.is_buyer_of(app, order) {
        return Ok(());
    }
    Err(Kind::RoleRequired.detail("to see a ticket's code you need the sell scope").with("scope", "sell"))
}

/// The ticket's organization and generation, provided that the caller may see its code.
pub(crate) fn held_by(app: &App, caller: &Caller, id: TicketId) -> Result<(OrganizationId, u16), Problem> {
    let lookup = find(app, caller, id)?;
    let ticket = lookup.ticket().ok_or_else(|| Kind::NotFound.problem())?;
    check_code_access(app, caller, &lookup.order, ticket)?;
    Ok((lookup.order.organization, ticket.generation))
}

/// A ticket's code, signed with the organization's newest key.
fn code_of(tokens: &Tokens, state: &State, order: &Order, ticket: &Ticket) -> Option<String> {
    sign(tokens, signing_key(state, order)?, order, Printable::Ticket(ticket.id))
}

/// The number of the key that signs an order's tickets.
pub(crate) fn signing_key(state: &State, order: &Order) -> Option<u16> {
    Some(state.organization(order.organization)?.ticket_key)
}

/// Builds a ticket's or a card's code with the given key. It does not read the state, so that callers can release the
/// state's lock before signing many codes.
pub(crate) fn sign(tokens: &Tokens, key: u16, order: &Order, printable: Printable) -> Option<String> {
    let (subject, generation) = match printable {
        Printable::Ticket(id) => {
            let ticket = order.ticket(id)?;
            (code::Subject::Ticket(id, order.part_of(ticket)?.showtime), ticket.generation)
        }
        Printable::Card(id, generation) => (code::Subject::Card(id, order.season_seat(id)?.package), generation),
    };
    code::encode(tokens, order.organization, &code::CodeClaims { key, subject, generation })
}

pub(crate) enum ScannedCode {
    /// A genuine code: the ticket and its generation.
    Ticket(TicketId, u16),
    /// A genuine card: the season ticket and the card's generation.
    Card(SeasonTicketId, u16),
    /// A genuine code for this showtime, which was issued after the backup that the cluster was restored from.
    IssuedAfterBackup(ShowtimeId),
    /// Not a ticket code.
    Unreadable,
    /// Not signed by the organization, or signed with a key that is too old.
    Forged,
}

/// A code from another ticket system stands for its ticket's generation 0.
async fn imported_ticket(app: &App, organization: OrganizationId, text: &str) -> Result<Option<ScannedCode>, Problem> {
    let Some(old) = codes::hash_code(organization, text) else { return Ok(None) };
    let ticket = app.find(|state| state.ticket_of_old_code(organization, old)).await?;
    Ok(ticket.map(|ticket| ScannedCode::Ticket(ticket, 0)))
}

/// Verifies a code that was scanned at an organization's door.
pub(crate) async fn verify_code(app: &App, organization: OrganizationId, text: &str) -> Result<ScannedCode, Problem> {
    let Some(signed) = code::parse(text) else {
        return Ok(imported_ticket(app, organization, text).await?.unwrap_or(ScannedCode::Unreadable));
    };
    let newest = |state: &State| state.organization(organization).map(|record| record.ticket_key);
    // The key may have just been created through another node.
    let matching_newest =
        app.find(|state| newest(state).filter(|newest| signed.has_accepted_key_id(&app.tokens, *newest))).await?;
    let newest = matching_newest.or_else(|| newest(&app.cluster.state()));
    // After a restore, a genuine code may be signed with a key that was created after the backup.
    let was_restored = app.cluster.state().last_restore().is_some();
    let later = newest.filter(|_| was_restored).map(|newest| newest.saturating_add(code::ACCEPTED_KEYS / 2));
    if !newest.into_iter().chain(later).any(|newest| signed.is_signed_by(&app.tokens, organization, newest)) {
        // The ticket may have been imported from another Usher.
        return Ok(imported_ticket(app, organization, text).await?.unwrap_or(ScannedCode::Forged));
    }
    let generation = signed.claims.generation;
    let (ticket, showtime) = match signed.claims.subject {
        code::Subject::Ticket(ticket, showtime) => (ticket, showtime),
        code::Subject::Card(id, _) => return Ok(ScannedCode::Card(id, generation)),
    };
    let known = |state: &State| (!state.was_issued_after_backup(ticket, generation)).then_some(());
    Ok(app
        .find(known)
        .await?
        .map_or(ScannedCode::IssuedAfterBackup(showtime), |()| ScannedCode::Ticket(ticket, generation)))
}

/// The URL of the ticket's page for its current holder. The buyer's link has no token, as the buyer's browser already
/// has access to the order.
fn page_url(app: &App, order: &Order, ticket: Option<&Ticket>) -> String {
    let base = base_url(app);
    let Some(ticket) = ticket.filter(|ticket| ticket.holder.is_some()) else { return format!("{base}/o/{}", order.id) };
    format!("{base}/t/{}#{}", ticket.id, app.tokens.ticket(ticket.id, ticket.generation))
}

/// Renders tickets or cards of an order as a PDF, on the blocking pool.
pub(crate) async fn pdf_response(
    app: &App,
    order: &Arc<Order>,
    showtime_views: &[ShowtimeView],
    ids: &[Printable],
) -> Result<ApiResponse, Problem> {
    let collect = |state: &State| {
        let print =
            |id: &Printable| Some((*id, id.page(state, order, showtime_views, |one| page_url(app, order, one))?));
        signing_key(state, order).zip(ids.iter().map(print).collect::<Option<Vec<_>>>())
    };
    let (key, printed_tickets) = collect(&app.cluster.state()).ok_or_else(|| Kind::Internal.problem())?;
    let (fonts, tokens, order) = (Arc::clone(&app.selling.fonts), Arc::clone(&app.tokens), Arc::clone(order));
    let render = move || {
        let with_code = |(id, printed): (Printable, PrintedTicket)| {
            Some((printed, QrMatrix::encode(&sign(&tokens, key, &order, id)?)?))
        };
        let pages = printed_tickets.into_iter().map(with_code).collect::<Option<Vec<_>>>()?;
        Some(documents::ticket::render(&fonts, pages))
    };
    let file = app.selling.print_pool.run(render).await?.ok_or_else(|| Kind::Internal.problem())?;
    let file = file.map_err(|error| {
        tracing::error!(?error, "cannot write tickets as a PDF");
        Kind::Internal.problem()
    })?;
    Ok(ApiResponse::bytes(PDF, file.into()))
}

/// Narrows an order's tickets or its calendar to one showtime.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ShowtimeQuery {
    showtime: Option<ShowtimeId>,
    consistency: Option<Consistency>,
}

impl ShowtimeQuery {
    fn selects(&self, id: ShowtimeId) -> bool {
        self.showtime.is_none_or(|only| only == id)
    }

    fn check(&self, order: &Order) -> Result<(), Problem> {
        if self.showtime.is_some() && !order.parts.iter().any(|part| self.selects(part.showtime)) {
            return Err(Kind::NotFound.detail("the order has no tickets for this showtime"));
        }
        Ok(())
    }
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/tickets", tag = "Holds and orders",
    summary = "List an order's tickets",
    description = "As JSON, or with `Accept: application/pdf` as a PDF of the valid tickets, one on each page; 409 \
        `conflict` if there are none. Valid tickets have their `code` for their holder and for staff with the scope \
        `sell`. A node renders two PDFs at a time, and answers 429 if 200 orders are waiting.",
    params(("showtime" = Option<String>, Query, description = "Only those for this showtime")),
    responses((status = 200, description = "The tickets",
            content((Page<TicketJson> = "application/json"),
        (String = "application/pdf")))))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let query: ShowtimeQuery = request.query()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (order, showtime_views, index) = orders::find(&app, &request.caller, |s| s.order(id).cloned())?;
    query.check(&order)?;
    let is_selected = |ticket: &&Ticket| order.part_of(ticket).is_some_and(|part| query.selects(part.showtime));
    if request.prefers(PDF) {
        let (mut printable, mut last_problem) = (
            Vec::new(),
            Kind::Conflict.detail("the order has no tickets yet: it has not been paid").with_reason("order-unpaid"),
        );
        for ticket in order.tickets.iter().filter(is_selected) {
            match check_code_access(&app, &request.caller, &order, ticket) {
                Ok(()) => printable.push(Printable::Ticket(ticket.id)),
                Err(problem) => last_problem = problem,
            }
        }
        if printable.is_empty() {
            return Err(last_problem);
        }
        return Ok(pdf_response(&app, &order, &showtime_views, &printable).await?.at_index(index).with_body_etag());
    }
    let key = signing_key(&app.cluster.state(), &order);
    let with_code = |ticket| {
        let key = key.filter(|_| check_code_access(&app, &request.caller, &order, ticket).is_ok());
        Some(TicketJson {
            code: key.and_then(|key| sign(&app.tokens, key, &order, Printable::Ticket(ticket.id))),
            ..view(&order, &showtime_views, ticket)?
        })
    };
    let items: Vec<TicketJson> = order.tickets.iter().filter(is_selected).filter_map(with_code).collect();
    // The order's version covers neither the caller's access to the codes nor the signing key, so hash the codes into
    // the `ETag`.
    let codes: Vec<&[u8]> = items.iter().filter_map(|ticket| ticket.code.as_deref()).map(str::as_bytes).collect();
    let variant = format!("{:x}", hash_parts(&codes));
    Ok(ApiResponse::ok(&Page { items, next_cursor: None })?.at_index(index).variant(order.version, &variant))
}

#[utoipa::path(get, path = "/api/v1/tickets/{ticket}", tag = "Holds and orders", summary = "Get a ticket",
    description = "As JSON, with `Accept: application/pdf` as a PDF, or with `Accept: image/svg+xml` as a QR code. \
        For the buyer, the person it was transferred to, and staff. Only the current holder and staff with the scope \
        `sell` can see the code. 409 `conflict` if the ticket was refunded or transferred to somebody else.",
    responses((status = 200, description = "The ticket",
            content((TicketJson = "application/json"),
        (String = "image/svg+xml"), (String = "application/pdf")))))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<TicketId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let lookup = find(&app, &request.caller, id)
        .map_err(|problem| lost_sales::explain_missing_ticket(&app.cluster.state(), id).unwrap_or(problem))?;
    let ticket = lookup.ticket().ok_or_else(|| Kind::NotFound.problem())?;
    let allowed = check_code_access(&app, &request.caller, &lookup.order, ticket);
    if request.prefers(PDF) {
        allowed?;
        return Ok(pdf_response(&app, &lookup.order, &lookup.showtime_views, &[Printable::Ticket(id)])
            .await?
            .at_index(lookup.index)
            .with_body_etag());
    }
    let code = allowed.map(|()| code_of(&app.tokens, &app.cluster.state(), &lookup.order, ticket));
    if request.prefers(SVG) {
        let svg = code?.as_deref().and_then(QrMatrix::encode).ok_or_else(|| Kind::Internal.problem())?.svg();
        return Ok(ApiResponse::bytes(SVG, svg.into()).at_index(lookup.index).with_body_etag());
    }
    let mut json = view(&lookup.order, &lookup.showtime_views, ticket).ok_or_else(|| Kind::Internal.problem())?;
    json.code = code.unwrap_or_default();
    // The order's version does not cover the caller's access to the code, so hash the body instead.
    Ok(ApiResponse::ok(&json)?.at_index(lookup.index).with_body_etag())
}
