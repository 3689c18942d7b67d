//! At the door: `/api/v1/showtimes/{showtime}/scans`, and transferred tickets. Two doors that use two nodes cannot
//! admit the same ticket twice, because each scan is a command like any other. `attendance`: how many people came;
//! `history`: the scans of a ticket; `list` `uploads`: scanning offline.

use axum::extract::State as Shared;
use booking::admission::{Holder, Scanned, Verdict, Way};
use booking::command::{ScanTicket, TransferHeldTicket, TransferTicket};
use booking::ids::{OrganizationId, ShowtimeId, TicketId};
use booking::orders::{Order, Payment};
use booking::rules_version;
use raft::Answer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::caller::Caller;
use crate::orders::view::{For, OrderJson, houses, view as order_view};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::tickets::{self, Shown, TicketJson};
use crate::time::Time;
use crate::{orders, people};

pub(crate) mod attendance;
pub(crate) mod history;
pub(crate) mod list;
pub(crate) mod uploads;

/// Direction of a scan.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Way)]
pub(crate) enum WayJson {
    #[default]
    In,
    /// Out: the ticket can then be used to enter again.
    Out,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ScanBody {
    /// The content of the QR code, instead of `ticket`.
    #[schema(value_type = Option<String>, max_length = 300)]
    code: Option<Box<str>>,
    /// The ticket's ID, if it was typed in.
    #[schema(value_type = Option<String>)]
    ticket: Option<TicketId>,
    /// How many times the ticket was transferred; only with `ticket`.
    #[serde(default)]
    generation: u16,
    #[serde(default)]
    way: WayJson,
    #[serde(default)]
    #[schema(value_type = String, max_length = 64)]
    gate: Box<str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Scanned)]
struct ScannedJson<'a> {
    /// `admitted`, `left`, `already_inside`, `not_inside`, `wrong_showtime`, `void`, `replaced` (the ticket was
    /// transferred and has a new code) or `unknown`. For codes also `unreadable` (not a ticket code) or `forged` (not
    /// signed by the organization, or with a very old key).
    verdict: &'static str,
    /// Whether to let the person through.
    ok: bool,
    /// When the person who is inside with this ticket went in.
    #[serde(skip_serializing_if = "Option::is_none")]
    since: Option<Time>,
    /// Where the holder went in.
    #[serde(skip_serializing_if = "Option::is_none")]
    gate: Option<&'a str>,
    /// The showtime the ticket is for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket: Option<TicketJson<'a>>,
    /// Who bought it, if that was in another ticket system: the door may compare it with the old ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    buyer: Option<&'a str>,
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
}

/// The order, with the transferred ticket's new token.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PassedOn)]
struct PassedJson<'a> {
    #[serde(flatten)]
    order: OrderJson<'a>,
    /// For the new holder.
    token: String,
}

/// Returned to holders who transfer a ticket but cannot see its order.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PassedOnAgain)]
struct PassedAgainJson {
    /// For the new holder.
    token: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = Transferred)]
enum TransferredJson<'a> {
    /// For the buyer and staff.
    Order(Box<PassedJson<'a>>),
    /// For a holder it was transferred to before.
    Ticket(PassedAgainJson),
}

const fn way(way: WayJson) -> Way {
    match way {
        WayJson::In => Way::In,
        WayJson::Out => Way::Out,
    }
}

fn verdict(of: &Verdict) -> (&'static str, bool, Option<(u64, &str)>) {
    match of {
        Verdict::Admitted => ("admitted", true, None),
        Verdict::Left => ("left", true, None),
        Verdict::AlreadyInside { at_ms, gate } => ("already_inside", false, Some((*at_ms, gate))),
        Verdict::NotInside => ("not_inside", false, None),
        Verdict::WrongShowtime(_) => ("wrong_showtime", false, None),
        Verdict::Void => ("void", false, None),
        Verdict::Replaced => ("replaced", false, None),
        Verdict::Unknown => ("unknown", false, None),
        Verdict::LetInSince { at_ms, gate } => ("let_in_since", false, Some((*at_ms, gate))),
    }
}

/// The scan of a ticket; `at`: when it was, if the door was offline. What else was shown is its verdict already.
async fn command(
    app: &App,
    (organization, showtime): (OrganizationId, ShowtimeId),
    body: ScanBody,
    at: Option<Time>,
) -> Result<Result<ScanTicket, &'static str>, Problem> {
    let (ticket, generation) = match (body.code, body.ticket) {
        (Some(code), None) => match tickets::shown(app, organization, &code).await? {
            Shown::Ticket(ticket, generation) => (ticket, generation),
            Shown::Unreadable => return Ok(Err("unreadable")),
            Shown::Forged => return Ok(Err("forged")),
        },
        (None, Some(ticket)) => (ticket, body.generation),
        (Some(_), Some(_)) | (None, None) => {
            return Err(Problem::malformed("body", "/code", "expected either a code or a ticket id"));
        }
    };
    let at_ms = at.map(|at| at.0);
    Ok(Ok(ScanTicket { organization, showtime, ticket, generation, way: way(body.way), gate: body.gate, at_ms }))
}

fn is_imported(order: &Order) -> bool {
    matches!(order.payment, Payment::Imported(_)) && !order.buyer.name.is_empty()
}

fn found(app: &App, scanned: &Scanned, answer: &Answer<Box<Scanned>>) -> Result<Reply, Problem> {
    let order = scanned.order.and_then(|id| app.cluster.state().order(id).cloned());
    let houses = order.as_ref().and_then(|order| houses(&app.cluster.state(), order)).unwrap_or_default();
    let ticket = order.as_ref().and_then(|order| tickets::view(order, &houses, order.ticket(scanned.ticket)?));
    let (name, ok, inside) = verdict(&scanned.verdict);
    let showtime = if let Verdict::WrongShowtime(id) = scanned.verdict { Some(id) } else { None };
    let json = ScannedJson {
        verdict: name,
        ok,
        since: inside.map(|(at_ms, _)| Time(at_ms)),
        gate: inside.map(|(_, gate)| gate),
        showtime,
        ticket,
        buyer: order.as_ref().filter(|order| is_imported(order)).map(|order| &*order.buyer.name),
    };
    Ok(Reply::ok(&json)?.answered(answer))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/scans", tag = "At the door", summary = "Scan a ticket",
    description = "If the ticket is not valid, the response is still 200 and says why. If the request fails, repeat \
        it with the same idempotency key: the ticket is admitted only once.", request_body = ScanBody,
    responses((status = 200, description = "The result of the scan", body = ScannedJson)))]
pub(crate) async fn scan(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = of_door(&app, &action.caller, id).await?;
    let body: ScanBody = action.json()?;
    let command = match command(&app, (organization, id), body, None).await? {
        Ok(command) => command,
        Err(verdict) => {
            let json =
                ScannedJson { verdict, ok: false, since: None, gate: None, showtime: None, ticket: None, buyer: None };
            return Ok(Reply::ok(&json)?.at(app.cluster.applied()));
        }
    };
    let answer = app.propose(&action, organization, command).await?;
    let scanned = answer.reply()?;
    found(&app, scanned, &answer)
}

/// The organization, if it is the showtime's and the caller may scan for it.
async fn of_door(app: &App, caller: &Caller, id: ShowtimeId) -> Result<OrganizationId, Problem> {
    let organization = caller.authorized()?.organization;
    app.must_find(|s| s.showtime(id).filter(|showtime| showtime.organization == organization).map(|_| ())).await?;
    Ok(organization)
}

/// Who is transferring a ticket.
enum Transferrer {
    /// The order's buyer, or staff of this organization.
    Owner(Option<OrganizationId>),
    /// The recipient of an earlier transfer, with the ticket generation in their token.
    Holder(u16),
}

/// Who transfers a ticket, and the organization whose turn the command takes.
async fn transferrer(app: &App, action: &Action, id: TicketId) -> Result<(OrganizationId, Transferrer), Problem> {
    let order = app.must_find(|s| s.order_of_ticket(id).cloned()).await?;
    let is_in_force = app.cluster.state().meta().rules_version >= rules_version::HOLDER_TRANSFERS;
    match (orders::acting(app, action, order.id).await, action.caller.held_ticket(app, id)) {
        (Ok((organization, lane)), _) => Ok((lane, Transferrer::Owner(organization))),
        // Whether it is theirs still is for the rules to say: a repeat gets the answer that was lost.
        (Err(_), Some(generation)) if is_in_force => Ok((order.organization, Transferrer::Holder(generation))),
        (Err(problem), _) => Err(problem),
    }
}

#[utoipa::path(post, path = "/api/v1/tickets/{ticket}/transfer", tag = "Holds and orders",
    summary = "Transfer a ticket",
    description = "The ticket gets a new code, and the old one stops working. For the buyer, the current holder \
        (whose response only has `token`), and staff with the scope `sell`. Give the `token` to the new holder, for \
        example as a link to `/t/TICKET#TOKEN`. Sent as `Authorization: Bearer`, it gives access to the ticket and \
        its code until the ticket is transferred again.", request_body = TransferBody,
    responses((status = 200, description = "The new holder's token, and the order", body = TransferredJson)))]
pub(crate) async fn transfer(Shared(app): Shared<App>, Id(id): Id<TicketId>, action: Action) -> Result<Reply, Problem> {
    let body: TransferBody = action.json()?;
    let holder =
        Holder { name: people::name("/name", &body.name)?, email: people::address_if_any("/email", &body.email)? };
    let writes = !holder.email.is_empty();
    let (lane, by) = transferrer(&app, &action, id).await?;
    let staff = if let Transferrer::Owner(staff) = by { staff } else { None };
    if staff.is_none() && writes {
        action.sends_letter(&app)?;
    }
    let answer = match by {
        Transferrer::Owner(organization) => {
            app.propose(&action, lane, TransferTicket { organization, ticket: id, holder }).await?
        }
        Transferrer::Holder(generation) => {
            app.propose(&action, lane, TransferHeldTicket { ticket: id, generation, holder }).await?
        }
    };
    let order = answer.reply()?;
    let token = app.tokens.ticket(id, order.ticket(id).map_or(0, |ticket| ticket.generation));
    if let Transferrer::Holder(_) = by {
        return Ok(Reply::ok(&TransferredJson::Ticket(PassedAgainJson { token }))?.answered(&answer));
    }
    let houses = houses(&app.cluster.state(), order).ok_or_else(|| Kind::Internal.problem())?;
    let order = order_view(&app, order, &houses, For::acting(staff));
    Ok(Reply::ok(&TransferredJson::Order(Box::new(PassedJson { order, token })))?.answered(&answer))
}
