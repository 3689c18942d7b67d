//! `/api/v1/organizations/{organization}/imports`: turns tickets that were sold in another ticket system into orders. A
//! dry run reports the errors by line. The import itself is all or nothing.
//!
//! - this file: the routes and their responses
//! - `builder`: groups lines into orders and records the findings for each line
//! - `seats`: matches the various spellings of a seat to the plan
//! - `codes`, `amounts`: hashes of the old barcodes; parsing prices
//!
//! Other systems' files are parsed in the staff UI, and the rules (`booking::selling::imports`) decide whether a ticket
//! can be imported.

pub(crate) mod amounts;
mod builder;
pub(crate) mod codes;
pub(crate) mod seats;

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

use axum::extract::State as AxumState;
use booking::catalogue::{EventState, ShowtimeState};
use booking::command::{ImportOrders, SendImported};
use booking::ids::{OrderId, OrganizationId, ShowtimeId};
use booking::limits::IMPORTED_TICKETS_MAX;
use booking::selling::imports::Finding;
use booking::selling::orders::TicketPlace;
use booking::{Rejection, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::builder::{Import, LineIssue};
use crate::app::App;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::rows;
use crate::http::write_request::{LargeWriteRequest, WriteRequest};
use crate::json::money::MoneyJson;

/// The most findings listed in a response. Further errors are only counted.
const FINDINGS_MAX: usize = 1_000;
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
}

impl LineBody {
    fn quantity(&self) -> u32 {
        self.quantity.unwrap_or(1)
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
    /// Skip lines with errors. Otherwise one error stops the whole import.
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

/// An error or warning about a line.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImportFinding)]
struct FindingJson {
    line: u32,
    /// `showtime` or `place` (not found), `taken` (not free, or in an earlier line), `code_twice`, `code_cut` (rounded
    /// by a spreadsheet), `price` (unreadable), `no_price` (the seat has no price here), `cancelled` (the showtime),
    /// `buyer` (invalid name, number or total), `quantity` (zero), `one_seat` (several tickets for one seat),
    /// `currency` (not the showtime's), `address` (no usable e-mail address) or `one_code` (several tickets with one
    /// code).
    why: &'static str,
    /// The value in the line that the finding is about.
    says: String,
    /// True for a warning: the ticket can still be imported.
    fits: bool,
}

/// The imported tickets of one showtime.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImportShowtime)]
struct ShowtimeJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    tickets: usize,
    /// The imported seats, by their numbers in the seating plan.
    seats: Vec<u32>,
}

/// The result of an import or its preview.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Import)]
struct ImportJson {
    /// False for a preview.
    done: bool,
    orders: usize,
    tickets: usize,
    /// The number of tickets that were skipped because they had been imported earlier.
    known: usize,
    /// The number of lines with errors.
    wrong: usize,
    /// What was paid for the tickets, by currency.
    paid: Vec<MoneyJson>,
    /// The number of tickets without a price, for which `paid` has the showtime's price.
    list_priced: usize,
    /// The first 1,000 lines with such tickets.
    list_priced_lines: Vec<u32>,
    /// Up to 1,000 errors and warnings, by line. If there are more, warnings are left out first.
    findings: Vec<FindingJson>,
    showtimes: Vec<ShowtimeJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Imports)]
struct ImportsJson {
    /// The number of buyers who have not been sent their new tickets yet.
    untold: usize,
    /// The number of tickets that have been imported as sold.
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
fn check_tickets(app: &App, import: &mut Import) -> Result<usize, Rejection> {
    if import.command.orders.is_empty() {
        return Ok(0);
    }
    let findings = app.cluster.detach().state().validate_import(&import.command)?;
    let codes = import.command.orders.iter().flat_map(|order| &order.tickets).map(|ticket| ticket.code);
    let known = codes.zip(&findings).filter(|(_, finding)| **finding == Finding::AlreadyImported).map(|(code, _)| code);
    // Counts distinct codes, because a file may contain the same ticket twice.
    let known = known.collect::<BTreeSet<_>>().len();
    for (finding, line) in findings.iter().zip(&import.lines) {
        if let Some(issue) = why(*finding) {
            import.findings.push((*line, issue));
        }
    }
    // A line with several tickets is imported whole or not at all.
    let errors = import.findings.iter().filter(|(_, issue)| !issue.is_warning());
    let wrong: BTreeSet<usize> = errors.map(|(line, _)| *line).collect();
    let mut tickets = findings.into_iter().zip(std::mem::take(&mut import.lines));
    for order in &mut import.command.orders {
        order.tickets.retain(|_| {
            let kept = tickets.next().filter(|(finding, line)| *finding == Finding::New && !wrong.contains(line));
            import.lines.extend(kept.map(|(_, line)| line));
            kept.is_some()
        });
    }
    import.command.orders.retain(|order| !order.tickets.is_empty());
    Ok(known)
}

fn build_report(import: &mut Import, lines: &[LineBody], known: usize, done: bool) -> ImportJson {
    let ImportOrders { showtimes, orders, .. } = &import.command;
    let mut by_showtime: BTreeMap<u16, ShowtimeJson> = BTreeMap::new();
    let mut paid: Vec<MoneyJson> = Vec::new();
    for ticket in orders.iter().flat_map(|order| &order.tickets) {
        let Some((at, currency)) =
            showtimes.get(usize::from(ticket.showtime)).zip(import.currencies.get(usize::from(ticket.showtime)))
        else {
            continue;
        };
        let empty_summary = || ShowtimeJson { showtime: at.showtime, tickets: 0, seats: Vec::new() };
        let summary = by_showtime.entry(ticket.showtime).or_insert_with(empty_summary);
        summary.tickets += 1;
        if let TicketPlace::Seat(seat) = ticket.place {
            summary.seats.push(seat);
        }
        match paid.iter_mut().find(|sum| sum.currency == *currency) {
            Some(sum) => sum.amount += ticket.price,
            None => paid.push(MoneyJson::new(ticket.price, *currency)),
        }
    }
    import.findings.sort_unstable_by_key(|(nth, issue)| (issue.is_warning(), *nth, *issue));
    import.findings.dedup_by_key(|(nth, issue)| (*nth, issue.is_warning().then_some(*issue)));
    let mut listed: Vec<_> = import.findings.iter().copied().take(FINDINGS_MAX).collect();
    listed.sort_unstable();
    let list_priced = import.lines.iter().filter_map(|nth| lines.get(*nth)).filter(|line| !line.has_price());
    let list_priced_lines: BTreeSet<u32> = list_priced.clone().map(|line| line.line).collect();
    let finding = |(nth, issue): &(usize, LineIssue)| {
        let line = lines.get(*nth)?;
        Some(FindingJson {
            line: line.line,
            why: issue.name(),
            says: issue.offending_value(line),
            fits: issue.is_warning(),
        })
    };
    ImportJson {
        done,
        orders: orders.len(),
        tickets: orders.iter().map(|order| order.tickets.len()).sum(),
        known,
        wrong: import.findings.iter().filter(|(_, issue)| !issue.is_warning()).count(),
        paid,
        list_priced: list_priced.count(),
        list_priced_lines: list_priced_lines.into_iter().take(FINDINGS_MAX).collect(),
        findings: listed.iter().filter_map(finding).collect(),
        showtimes: by_showtime.into_values().collect(),
    }
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/imports", tag = "Holds and orders",
    summary = "Import tickets sold in another system",
    description = "Up to 20,000 at once, all or none. Tickets whose codes were imported earlier are skipped, so you can \
        send a newer export of the same list. No e-mails are sent. Old codes work at the door until a ticket is transferred. \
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
        let mut import = Import::from_body(&inner, organization, first, &body);
        let known = check_tickets(&inner, &mut import).map_err(|rejection| Problem::rejected(&rejection, None))?;
        let report = build_report(&mut import, &body.tickets, known, !body.preview);
        Ok::<_, Problem>((import.command, report, body.leave_out))
    };
    let (command, report, leaves_out) = app.catalogue.plan_pool.run(prepare).await??;
    if !report.done {
        return Ok(ApiResponse::ok(&report)?.at_index(app.cluster.applied()));
    }
    if report.wrong > 0 && !leaves_out {
        let detail = format!("nothing was imported, because {} of the lines cannot be used", report.wrong);
        return Err(Kind::Conflict.detail(detail).with("wrong", report.wrong));
    }
    if command.orders.is_empty() {
        return Ok(ApiResponse::ok(&report)?.at_index(app.cluster.applied()));
    }
    let written = app.commit(&request, organization, command).await?;
    // A repeated request gets the totals of the first one.
    let totals = &written.reply;
    let (orders, tickets) = (totals.orders as usize, totals.tickets as usize);
    written.ok(&ImportJson { orders, tickets, ..report })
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
