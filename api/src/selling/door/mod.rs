//! Scanning at the door (`/api/v1/showtimes/{showtime}/scans`) and ticket transfers. Two scanning devices on two nodes
//! cannot both admit the same ticket, because each scan is a command in the Raft log.
//!
//! `attendance` counts admissions, `history` lists a ticket's scans, and `list` and `uploads` support offline scanning.
//! `slots` lets one door serve a day of timed entry, `cards` reads season tickets, and `guests` is the guest list.
//! `attendees` lists everybody who has a ticket.

use axum::extract::State as AxumState;
use booking::Added;
use booking::command::{ScanTicket, TransferHeldTicket, TransferTicket, UndoAdmission, UndoTransfer};
use booking::ids::{OrganizationId, ShowtimeId, TicketId};
use booking::selling::door::{Direction, Holder, Scanned, Verdict};
use booking::selling::orders::{Order, Payment, TicketNumber};
use documents::showtime_view::order_showtimes;
use raft::CommandResult;
use serde::{Deserialize, Deserializer, Serialize, de};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people;
use crate::json::time::Time;
use crate::selling::orders;
use crate::selling::orders::view::{OrderJson, OrderViewer, view as order_view};
use crate::selling::tickets::{self, ScannedCode, TicketJson, code};

pub(crate) mod attendance;
pub(crate) mod attendees;
mod cards;
pub(crate) mod guests;
pub(crate) mod history;
pub(crate) mod list;
mod slots;
pub(crate) mod uploads;

/// Direction of a scan.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Way)]
pub(crate) enum DirectionJson {
    #[default]
    In,
    /// Leaving: the ticket can then be used to enter again.
    Out,
}

/// A ticket as door staff type it in. Tickets from older versions have their ID printed on them instead of a number.
#[derive(Debug)]
pub(super) enum TypedTicket {
    Id(TicketId),
    Number(TicketNumber),
}

impl<'de> Deserialize<'de> for TypedTicket {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let typed = text.parse().ok().map(Self::Id).or_else(|| TicketNumber::parse(&text).map(Self::Number));
        typed.ok_or_else(|| de::Error::custom("expected a ticket number such as K7TM-4QXP-H3D, or a ticket's id"))
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ScanBody {
    /// The content of the QR code, instead of `ticket`.
    #[schema(value_type = Option<String>, max_length = 300)]
    code: Option<Box<str>>,
    /// The ticket's number or ID, if it was typed in.
    #[schema(value_type = Option<String>)]
    ticket: Option<TypedTicket>,
    /// How many times the ticket was transferred or reissued; only with `ticket`. By default 0, but its present
    /// number finds a reissued ticket unless that was transferred.
    #[schema(nullable = false)]
    generation: Option<u16>,
    slots: Option<slots::Slots>,
    #[serde(default)]
    way: DirectionJson,
    #[serde(default)]
    #[schema(value_type = String, max_length = 64)]
    gate: Box<str>,
}

impl ScanBody {
    pub(super) fn of_ticket(code: Option<Box<str>>, ticket: Option<TypedTicket>) -> Self {
        Self { code, ticket, generation: None, slots: None, way: DirectionJson::default(), gate: Box::default() }
    }
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = Scanned)]
struct ScannedJson<'a> {
    /// `admitted`, `left`, `already_inside`, `not_inside`, `wrong_showtime`, `void`, `replaced` (the ticket was
    /// transferred or reissued) or `unknown`. For codes also `unreadable` (not a ticket code) or `forged` (not signed
    /// by the organization, or with a very old key), and `issued_after_backup` (genuine, but the cluster was restored
    /// from a backup that is older than the code). With `slots`, also `too_early` and `too_late`.
    verdict: &'static str,
    /// Whether to let the person through.
    ok: bool,
    /// For `already_inside`: when the ticket was admitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    since: Option<Time>,
    /// For `already_inside`: the gate at which the ticket was admitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    gate: Option<&'a str>,
    /// For `wrong_showtime`: the showtime that the ticket is for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket: Option<TicketJson<'a>>,
    /// The name of the ticket's type, such as Child, or of its tier if that has no types.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type_name: Option<&'a str>,
    /// The name of the pass or the subscription that the ticket belongs to.
    #[serde(skip_serializing_if = "Option::is_none")]
    package_name: Option<Box<str>>,
    /// True if the code is the card of a season ticket. `replaced` then means that the card was replaced or, with
    /// `ticket`, that this evening was passed on.
    #[serde(skip_serializing_if = "Option::is_none")]
    card: Option<bool>,
    /// Whom the ticket is for: its holder, or else the person who was named, or else its buyer.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'a str>,
    /// The buyer's name, if the ticket was sold in another ticket system. Door staff can compare it with the old
    /// ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    buyer: Option<&'a str>,
    /// True if the ticket was imported, and its buyer's season ticket has replaced it.
    #[serde(skip_serializing_if = "Option::is_none")]
    subscriber: Option<bool>,
    /// The names of the buyer's membership schemes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    memberships: Vec<String>,
}

/// The ticket's new holder.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TransferBody {
    #[schema(value_type = String, max_length = 200)]
    name: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    email: Box<str>,
    /// For the buyer and staff: takes the ticket from its present holder, who is told. Without this, a ticket that has
    /// a holder is refused with `ticket-transferred`.
    #[serde(default)]
    replace_holder: bool,
}

/// The order, with the transferred ticket's new token.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PassedOn)]
struct TransferredOrderJson<'a> {
    #[serde(flatten)]
    order: OrderJson<'a>,
    /// The ticket's new token, to give to the new holder.
    token: String,
}

/// Returned to holders who transfer a ticket but cannot see its order.
#[derive(Debug, Serialize, ToSchema)]
// Otherwise an order with a token would match both schemas of `TransferredJson`, which `oneOf` forbids.
#[serde(deny_unknown_fields)]
#[schema(as = PassedOnAgain)]
struct TransferTokenJson {
    /// The ticket's new token, to give to the new holder.
    token: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = Transferred)]
enum TransferredJson<'a> {
    /// For the buyer and staff.
    Order(Box<TransferredOrderJson<'a>>),
    /// For the recipient of an earlier transfer.
    Ticket(TransferTokenJson),
}

const fn to_direction(direction: DirectionJson) -> Direction {
    match direction {
        DirectionJson::In => Direction::In,
        DirectionJson::Out => Direction::Out,
    }
}

fn describe_verdict(verdict: &Verdict) -> (&'static str, bool, Option<(u64, &str)>) {
    match verdict {
        Verdict::Admitted => ("admitted", true, None),
        Verdict::Left => ("left", true, None),
        Verdict::AlreadyInside { at_ms, gate } => ("already_inside", false, Some((*at_ms, gate))),
        Verdict::NotInside => ("not_inside", false, None),
        Verdict::WrongShowtime(_) => ("wrong_showtime", false, None),
        Verdict::Void => ("void", false, None),
        Verdict::Replaced => ("replaced", false, None),
        Verdict::Unknown => ("unknown", false, None),
        Verdict::Undone => ("undone", false, None),
        Verdict::LetInSince { at_ms, gate } => ("let_in_since", false, Some((*at_ms, gate))),
    }
}

/// The verdict on a code that names no known ticket.
pub(super) struct NoTicket(pub(super) &'static str);

/// Builds the command for a scan. `at` is when it was made, if the door was offline.
pub(super) async fn scan_command(
    app: &App,
    organization: OrganizationId,
    showtime: ShowtimeId,
    body: ScanBody,
    at: Option<Time>,
) -> Result<Result<ScanTicket, NoTicket>, Problem> {
    let served = slots::served(&app.cluster.state(), showtime, body.slots);
    let (ticket, generation) = match (body.code, body.ticket) {
        (Some(code), None) => match tickets::verify_code(app, organization, &code).await? {
            ScannedCode::Ticket(ticket, generation) => (ticket, generation),
            ScannedCode::Card(id, generation) => {
                // The card may just have been replaced, or its evening exchanged, through another node.
                app.cluster.linearizable().await?;
                match cards::resolve(&app.cluster.state(), organization, &served, (id, generation)) {
                    Ok(found) => found,
                    Err(verdict) => return Ok(Err(verdict)),
                }
            }
            ScannedCode::IssuedAfterBackup(other) if !served.contains(&other) => {
                return Ok(Err(NoTicket("wrong_showtime")));
            }
            ScannedCode::IssuedAfterBackup(_) => return Ok(Err(NoTicket("issued_after_backup"))),
            ScannedCode::Unreadable => return Ok(Err(NoTicket("unreadable"))),
            ScannedCode::Forged => return Ok(Err(NoTicket("forged"))),
        },
        (None, Some(TypedTicket::Id(ticket))) => (ticket, body.generation.unwrap_or(0)),
        (None, Some(TypedTicket::Number(number))) => {
            // The ticket may just have been reissued through another node.
            app.cluster.linearizable().await?;
            let state = app.cluster.state();
            let order =
                state.ticket_by_number(organization, number).and_then(|id| Some((state.order_of_ticket(id)?, id)));
            let Some((order, ticket)) = order.and_then(|(order, id)| Some((order, order.ticket(id)?))) else {
                return Ok(Err(NoTicket("unknown")));
            };
            // The previous holder of a transferred ticket still knows its number.
            let generation = body.generation.unwrap_or(if ticket.holder.is_none() { ticket.generation } else { 0 });
            // A ticket with a new number is never in generation 0, so its old number gets the verdict `replaced`.
            (ticket.id, if order.ticket_number(ticket.id) == number { generation } else { 0 })
        }
        (Some(_), Some(_)) | (None, None) => {
            return Err(Problem::malformed("body", "/code", "expected either a code or a ticket id"));
        }
    };
    let own = if body.slots.is_some() { app.find(|state| slots::showtime_of(state, ticket)).await? } else { None };
    let (showtime, at_ms) = (own.filter(|own| served.contains(own)).unwrap_or(showtime), at.map(|at| at.0));
    Ok(Ok(ScanTicket {
        organization,
        showtime,
        ticket,
        generation,
        direction: to_direction(body.way),
        gate: body.gate,
        at_ms,
    }))
}

fn is_imported(order: &Order) -> bool {
    matches!(order.payment, Payment::Imported(_)) && !order.buyer.name.is_empty()
}

/// Completes a verdict with what the door shows of the ticket.
fn with_ticket(app: &App, id: Option<TicketId>, verdict: ScannedJson<'_>) -> Result<ApiResponse, Problem> {
    let order = id.and_then(|id| app.cluster.state().order_of_ticket(id).cloned());
    let Some((order, ticket)) = order.as_ref().and_then(|order| Some((order, order.ticket(id?)?))) else {
        return ApiResponse::ok(&verdict);
    };
    let showtimes = order_showtimes(&app.cluster.state(), order).unwrap_or_default();
    let priced = showtimes.get(usize::from(ticket.part)).zip(ticket.line(order));
    let mut json = verdict;
    json.ticket = tickets::view(order, &showtimes, ticket);
    json.ticket_type_name = priced.map(|(view, line)| view.ticket_type_name(line.tier, line.ticket_type));
    json.package_name = app.cluster.state().package_of(order, ticket).map(|package| package.details.name.clone());
    let is_replaced = order.refunds.iter().any(|refund| refund.is_replacement() && refund.tickets.contains(&ticket.id));
    json.subscriber = is_replaced.then_some(true);
    json.name = Some(order.name_on(ticket)).filter(|name| !name.is_empty());
    json.buyer = is_imported(order).then_some(&*order.buyer.name);
    json.memberships = crate::selling::memberships::view::door_badges(&app.cluster.state(), order, ticket);
    ApiResponse::ok(&json)
}

fn scan_response(
    app: &App,
    scanned: &Scanned,
    card: Option<bool>,
    result: &CommandResult<Box<Scanned>>,
) -> Result<ApiResponse, Problem> {
    let (verdict, ok, inside) = describe_verdict(&scanned.verdict);
    let showtime = if let Verdict::WrongShowtime(id) = scanned.verdict { Some(id) } else { None };
    let (since, gate) = inside.map(|(at_ms, gate)| (Time(at_ms), gate)).unzip();
    let json = ScannedJson { verdict, ok, since, gate, showtime, card, ..ScannedJson::default() };
    Ok(with_ticket(app, scanned.order.map(|_| scanned.ticket), json)?.with_result(result))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/scans", tag = "At the door", summary = "Scan a ticket",
    description = "If the ticket is not valid, the response is still 200 and says why. If the request fails, repeat \
        it with the same idempotency key: the ticket is admitted only once.", request_body = ScanBody,
    responses((status = 200, description = "The result of the scan", body = ScannedJson)))]
pub(crate) async fn scan(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_door(&app, &request.caller, id).await?;
    let body: ScanBody = request.json()?;
    let (minds_time, now_ms) = (body.slots == Some(slots::Slots::Current), app.now_ms());
    let claims = body.code.as_deref().and_then(code::parse).map(|signed| signed.claims);
    let card = claims.filter(|claims| matches!(claims.subject, code::Subject::Card(..))).map(|_| true);
    let unrecorded = |verdict, ticket| {
        let response = with_ticket(&app, ticket, ScannedJson { verdict, card, ..ScannedJson::default() })?;
        Ok(response.at_index(app.cluster.applied()))
    };
    let command = match scan_command(&app, organization, id, body, None).await? {
        Ok(command) => command,
        Err(NoTicket(verdict)) => return unrecorded(verdict, None),
    };
    let out_of_time = minds_time.then(|| slots::out_of_time(&app.cluster.state(), &command, now_ms)).flatten();
    if let Some(verdict) = out_of_time {
        return unrecorded(verdict, Some(command.ticket));
    }
    let result = app.propose(&request, organization, command).await?;
    let scanned = result.reply()?;
    // The verdict is in the reply, and the door must get it even from a node that cannot catch up.
    app.catch_up(result.index).await.ok();
    scan_response(&app, scanned, card, &result)
}

#[utoipa::path(delete, path = "/api/v1/tickets/{ticket}/admission", tag = "At the door", summary = "Undo an admission",
    description = "Takes the ticket's last entry back, with the exit that may have followed it. Its scans then have the \
        verdict `undone`, and count nowhere.", responses((status = 204, description = "Undone")))]
pub(crate) async fn undo_admission(
    AxumState(app): AxumState<App>,
    Id(ticket): Id<TicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    Ok(app.commit(&request, organization, UndoAdmission { organization, ticket }).await?.no_content())
}

/// The caller's organization. Fails with 404 unless the showtime belongs to it.
pub(super) async fn authorize_door(app: &App, caller: &Caller, id: ShowtimeId) -> Result<OrganizationId, Problem> {
    let organization = caller.authorized()?.organization;
    app.must_find(|s| s.showtime(id).filter(|showtime| showtime.organization == organization).map(|_| ())).await?;
    Ok(organization)
}

enum Transferrer {
    /// The order's buyer (`None`), or staff of the given organization.
    Owner(Option<OrganizationId>),
    /// The recipient of an earlier transfer, with the ticket generation in their token.
    Holder(u16),
}

/// Determines who is transferring the ticket, and the organization under which the command is queued.
async fn transferrer(
    app: &App,
    request: &WriteRequest,
    id: TicketId,
    replace_holder: bool,
) -> Result<(OrganizationId, Transferrer), Problem> {
    let order = app.must_find(|s| s.order_of_ticket(id).cloned()).await?;
    let generation = request.caller.ticket_generation(app, &order, id);
    match (orders::authorize_change(app, request, order.id).await, generation) {
        // The rules decide whether the caller still holds the ticket, so that a retry gets the original result.
        (Err(_), Some(generation)) => Ok((order.organization, Transferrer::Holder(generation))),
        // A buyer who also holds the ticket is not taking it from anybody.
        (Ok((None, _)), Some(generation)) if !replace_holder => {
            Ok((order.organization, Transferrer::Holder(generation)))
        }
        (Ok((organization, tenant)), _) => Ok((tenant, Transferrer::Owner(organization))),
        (Err(problem), _) => Err(problem),
    }
}

#[utoipa::path(post, path = "/api/v1/tickets/{ticket}/transfer", tag = "Holds and orders",
    summary = "Transfer a ticket",
    description = "The ticket gets a new code, and the old one stops working. For the buyer, for the ticket's \
        holder (whose response only has `token`), and for staff with the scope `sell`. Give the `token` to the new \
        holder, for example as a link to `/t/TICKET#TOKEN`. Sent as `Authorization: Bearer`, it gives access to the \
        ticket and its code until the ticket is transferred again.", request_body = TransferBody,
    responses((status = 200, description = "The new holder's token, and the order", body = TransferredJson)))]
pub(crate) async fn transfer(
    AxumState(app): AxumState<App>,
    Id(id): Id<TicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: TransferBody = request.json()?;
    let holder = Holder {
        name: people::parse_name("/name", &body.name)?,
        email: people::parse_optional_email("/email", &body.email)?,
    };
    let sends_email = !holder.email.is_empty();
    let (tenant, by) = transferrer(&app, &request, id, body.replace_holder).await?;
    let staff = if let Transferrer::Owner(staff) = by { staff } else { None };
    if staff.is_none() && sends_email {
        request.limit_message_rate(&app)?;
    }
    let result = match by {
        Transferrer::Owner(organization) => {
            let unless_transferred = Added((!body.replace_holder).then_some(()));
            app.propose(&request, tenant, TransferTicket { organization, ticket: id, holder, unless_transferred })
                .await?
        }
        Transferrer::Holder(generation) => {
            app.propose(&request, tenant, TransferHeldTicket { ticket: id, generation, holder }).await?
        }
    };
    let order = result.reply()?;
    let token = app.tokens.ticket(id, order.ticket(id).map_or(0, |ticket| ticket.generation));
    if let Transferrer::Holder(_) = by {
        return Ok(ApiResponse::ok(&TransferredJson::Ticket(TransferTokenJson { token }))?.with_result(&result));
    }
    app.catch_up(result.index).await?;
    let showtimes = order_showtimes(&app.cluster.state(), order).ok_or_else(|| Kind::Internal.problem())?;
    let order = order_view(&app, order, &showtimes, OrderViewer::from_organization(staff));
    Ok(ApiResponse::ok(&TransferredJson::Order(Box::new(TransferredOrderJson { order, token })))?.with_result(&result))
}

#[utoipa::path(delete, path = "/api/v1/tickets/{ticket}/transfer", tag = "Holds and orders",
    summary = "Take a transferred ticket back",
    description = "For the buyer, and for staff with the scope `sell`, until the ticket has been used. It gets a new \
        code, and the holder's code and token stop working. A holder with an address gets an e-mail.",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn undo_transfer(
    AxumState(app): AxumState<App>,
    Id(ticket): Id<TicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let order = app.must_find(|state| Some(state.order_of_ticket(ticket)?.id)).await?;
    let (organization, tenant) = orders::authorize_change(&app, &request, order).await?;
    request.no_body()?;
    let result = app.propose(&request, tenant, UndoTransfer { organization, ticket }).await?;
    let viewer = OrderViewer::from_organization(organization);
    orders::respond_with_order(&app, &request, &result, viewer, |order| ApiResponse::ok(order)).await
}
