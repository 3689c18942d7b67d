//! `/api/v1/organizations/{organization}/imports`: turns tickets that were sold in another ticket system into orders. A
//! dry run reports the errors by line. The import itself is all or nothing.
//!
//! - this file: the routes and their requests
//! - `builder`: groups lines into orders and records the findings for each line
//! - `earlier`: recognises the tickets that were imported before
//! - `debts`: what the orders still owe
//! - `report`: what an import does or would do
//! - `seats`: matches the various spellings of a seat to the plan
//! - `codes`, `amounts`: hashes of the old barcodes; parsing prices
//!
//! Other systems' files are parsed in the staff UI, and the rules (`booking::selling::imports`) decide whether a ticket
//! can be imported.

pub(crate) mod amounts;
mod builder;
pub(crate) mod codes;
mod debts;
mod earlier;
mod report;
pub(crate) mod seats;

use std::collections::BTreeSet;
use std::num::NonZeroU32;

use axum::extract::State as AxumState;
use booking::catalogue::{EventState, ShowtimeState};
use booking::command::SendImported;
use booking::ids::{OrderId, OrganizationId, ShowtimeId};
use booking::limits::IMPORTED_TICKETS_MAX;
use booking::selling::imports::Finding;
use booking::{Rejection, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::builder::{Import, LineIssue};
use self::report::ImportJson;
use crate::app::App;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::rows;
use crate::http::write_request::{LargeWriteRequest, WriteRequest};

const _: () = assert!(IMPORTED_TICKETS_MAX <= rows::ROWS_MAX, "lines would be left out silently");

/// A ticket sold in another ticket system. Only its showtime and its seat or area are required.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = OldTicket)]
pub(crate) struct LineBody {
    /// The ticket's line number in the source file, which findings refer to.
    line: u32,
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
    /// The old order number. Without one, tickets are grouped into orders by e-mail address, or else by name.
    order: String,
    /// The buyer's name.
    name: String,
    email: String,
    phone: String,
    language: String,
    /// The seat's id or full label.
    place: String,
    section: String,
    row: String,
    seat: String,
    /// Name of a ticket type. If it is empty or unknown, the tier's default type is used.
    ticket_type: String,
    /// The number of tickets that the line stands for; 1 if absent. Only an area can have more than one.
    quantity: Option<u32>,
    /// The price paid, including fees: `45.00`, `1.234,50 €`. If empty, the showtime's price, and the ticket is counted
    /// in `list_priced`.
    price: String,
    /// The number of tickets that `price` was paid for; 1 if absent. It is shared evenly, to the cent, among that many
    /// tickets of the order, which may be on several lines.
    #[schema(value_type = Option<u32>, minimum = 1)]
    price_covers: Option<NonZeroU32>,
    /// The ISO 4217 code of the price's currency. If given, it must be the showtime's.
    currency: Option<String>,
    /// The content of the old ticket's barcode. It belongs to the first ticket of the line.
    code: String,
    /// Whether all of the price is still owed. The tickets are valid, as after a sale on invoice.
    unpaid: bool,
    /// The part of the price that is still owed, written like `price`.
    owes: String,
    /// Whether `owes` is the amount of the whole order, on all of its lines or on one.
    owes_is_for_order: bool,
    /// The answer to the finding `maybe_known`. It is ignored on other lines.
    is_new: Option<bool>,
    /// If `is_new` is false, the `says` of the findings that it answers. Without it, the most likely ticket is taken.
    #[serde(deserialize_with = "rows::inner")]
    same_as: Vec<String>,
}

impl LineBody {
    fn quantity(&self) -> u32 {
        self.quantity.unwrap_or(1)
    }

    fn place_text(&self) -> String {
        let fields = [&self.place, &self.section, &self.row, &self.seat].map(|text| text.trim());
        fields.into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>().join(" ")
    }

    fn has_price(&self) -> bool {
        !self.price.trim().is_empty()
    }
}

/// Tickets to import.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImportBody)]
pub(crate) struct ImportBody {
    /// Only check the tickets.
    #[serde(default)]
    preview: bool,
    /// Skip lines with errors, except `maybe_known`. Otherwise one error stops the whole import.
    #[serde(default)]
    leave_out: bool,
    /// Where the tickets come from, such as a file name.
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    source: Box<str>,
    #[schema(max_items = 20_000)]
    #[serde(deserialize_with = "rows::deserialize")]
    tickets: Vec<LineBody>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Imports)]
struct ImportsJson {
    /// The number of buyers who have not been sent their new tickets yet.
    untold: usize,
    /// The number of tickets that have been imported as sold, without archived ones and those of subscribers.
    tickets: usize,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImportedSent)]
struct SentJson {
    sent: u32,
}

const fn why(finding: Finding) -> Option<LineIssue> {
    Some(match finding {
        Finding::New | Finding::AlreadyImported => return None,
        Finding::DuplicateCode => LineIssue::DuplicateCode,
        Finding::PlaceTaken => LineIssue::Taken,
        Finding::NoPrice => LineIssue::NoPrice,
        Finding::Cancelled => LineIssue::Cancelled,
        Finding::Invalid => LineIssue::Buyer,
    })
}

/// Checks each ticket against the rules, records the findings, and keeps only the new tickets. Returns the number of
/// tickets that were imported earlier.
fn check_tickets(state: &State, import: &mut Import, lines: &[LineBody]) -> Result<usize, Rejection> {
    if import.command.orders.is_empty() {
        return Ok(0);
    }
    earlier::recognise(state, import, lines);
    debts::check(import, lines);
    let findings = state.validate_import(&import.command)?;
    let known = import.tickets().zip(&findings).filter(|(_, finding)| **finding == Finding::AlreadyImported);
    // Counts distinct codes, because a file may contain the same ticket twice.
    let known = known.map(|((_, ticket, _), _)| ticket.code).collect::<BTreeSet<_>>().len();
    let issues = import.sources.iter().flatten().zip(&findings);
    import.findings.extend(issues.filter_map(|(source, finding)| Some((source.line, why(*finding)?))));
    // A line with several tickets is imported whole or not at all.
    let errors = import.findings.iter().filter(|(_, issue)| !issue.is_warning());
    let wrong: BTreeSet<usize> = errors.map(|(line, _)| *line).collect();
    for (source, finding) in import.sources.iter_mut().flatten().zip(findings) {
        source.is_new = finding == Finding::New && !wrong.contains(&source.line);
    }
    debts::assign(state, import, lines);
    for (order, sources) in import.command.orders.iter_mut().zip(&mut import.sources) {
        let mut is_new = sources.iter().map(|source| source.is_new);
        order.tickets.retain(|_| is_new.next() == Some(true));
        sources.retain(|source| source.is_new);
    }
    import.command.orders.retain(|order| !order.tickets.is_empty());
    import.sources.retain(|sources| !sources.is_empty());
    Ok(known)
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/imports", tag = "Holds and orders",
    summary = "Import tickets sold in another system",
    description = "Up to 20,000 at once, all or none. Tickets that were imported earlier are skipped, so you can \
        send a newer or corrected export of the same list. Those without a code are known by their place and buyer. No e-mails are sent. Old codes work at the door until a ticket is transferred. \
        If lines have errors, the answer is 409 `conflict`, and `wrong` says how many.",
    request_body = ImportBody, responses((status = 200, description = "The result", body = ImportJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    request.must_be_json()?;
    app.cluster.linearizable().await?;
    let (inner, body, first) = (app.clone(), request.body.clone(), app.mint(OrderId::mint));
    let prepare = move || {
        let body: ImportBody = crate::http::write_request::parse(&body)?;
        let tickets: u64 = body.tickets.iter().map(|line| u64::from(line.quantity().max(1))).sum();
        if tickets > IMPORTED_TICKETS_MAX as u64 {
            let detail = format!("at most {IMPORTED_TICKETS_MAX} tickets at once: send the rest afterwards");
            return Err(Problem::malformed("body", "/tickets", &detail));
        }
        let copy = inner.cluster.detach();
        let mut import = Import::from_body(copy.state(), organization, first, inner.now_ms(), &body);
        let known = check_tickets(copy.state(), &mut import, &body.tickets);
        let known = known.map_err(|rejection| Problem::rejected(&rejection, None))?;
        let report = ImportJson::new(copy.state(), &import, &body.tickets, known, !body.preview);
        Ok::<_, Problem>((import.command, report, body.leave_out))
    };
    let (command, mut report, leaves_out) = app.catalogue.plan_pool.run(prepare).await??;
    if !report.done {
        return Ok(ApiResponse::ok(&report)?.at_index(app.cluster.applied()));
    }
    // A line that may be a sold ticket is never left out without an answer.
    if report.unclear > 0 || (report.wrong > 0 && !leaves_out) {
        let detail = format!("nothing was imported, because {} of the lines cannot be used", report.wrong);
        return Err(Kind::Conflict.detail(detail).with("wrong", report.wrong));
    }
    if command.orders.is_empty() && command.completions.is_none() {
        return Ok(ApiResponse::ok(&report)?.at_index(app.cluster.applied()));
    }
    let written = app.commit(&request, organization, command).await?;
    // A repeated request gets the totals of the first one.
    report.orders = written.reply.orders as usize;
    report.tickets = written.reply.tickets as usize;
    written.ok(&report)
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/imports", tag = "Holds and orders",
    summary = "Count imported tickets, and buyers without new ones",
    responses((status = 200, description = "The numbers", body = ImportsJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&ImportsJson {
        untold: state.unnotified_buyers(organization),
        tickets: state.imported_tickets(organization),
    })
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/imports/tickets", tag = "Holds and orders",
    summary = "Send buyers of imported orders their new tickets",
    description = "Once to each buyer with tickets for a future showtime. The old tickets stay valid.",
    responses((status = 200, description = "The number of e-mails", body = SentJson)))]
pub(crate) async fn send(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    request.no_body()?;
    app.cluster.linearizable().await?;
    if let Some(draft) = draft_with_orders(&app.cluster.state(), organization, app.now_ms()) {
        let detail = "publish the events and showtimes first: buyers cannot open an order for a draft";
        return Err(Kind::Conflict.detail(detail).with("showtime", draft.to_string()));
    }
    let send = |is_continuation| SendImported { organization, is_continuation };
    let mut result = app.propose(&request, organization, send(false)).await?;
    let mut total_sent = 0;
    // Each command sends a limited batch, so repeat it until no buyers are left.
    loop {
        let progress = result.reply()?;
        total_sent += progress.sent;
        if progress.left == 0 {
            return Ok(ApiResponse::ok(&SentJson { sent: total_sent })?.with_result(&result));
        }
        let follow_up = request.command_request(idempotency::minted(), send(true));
        result = app.cluster.propose(organization, follow_up).await?;
    }
}

/// A future showtime that has orders, although it or its event is still a draft.
fn draft_with_orders(state: &State, organization: OrganizationId, now_ms: u64) -> Option<ShowtimeId> {
    let upcoming = state.showtimes_by_start(Some(organization), (now_ms, ShowtimeId(0)), u64::MAX);
    let drafts = upcoming.filter(|showtime| {
        showtime.details.state == ShowtimeState::Draft
            || state.event(showtime.event).is_some_and(|event| event.details.state == EventState::Draft)
    });
    drafts
        .map(|showtime| showtime.id)
        .find(|id| state.orders_of_showtime(*id).any(|order| order.sold().next().is_some()))
}
