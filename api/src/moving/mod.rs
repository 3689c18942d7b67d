//! `/api/v1/organizations/{organization}/imports`: tickets that were sold in another ticket system become orders here. A dry run says
//! what does not fit, by line; then all of it is imported, or nothing.
//!
//! | file | what |
//! |---|---|
//! | `mod` | the routes, and what they answer |
//! | `reading` | lines as orders, each with what was found of it |
//! | `seats` | which seat a line means, however its house writes it |
//! | `codes` `amounts` | old codes, as hashes; prices as people write them |
//!
//! Deliberately not here: files of others, which the pages for staff take apart (`ui/src/admin/moving`); whether a ticket fits, which
//! the rules say (`booking::moving`).

pub(crate) mod amounts;
pub(crate) mod codes;
mod reading;
pub(crate) mod seats;

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State as Shared;
use booking::catalogue::{EventState, ShowtimeState};
use booking::command::{ImportOrders, SendImported};
use booking::ids::{OrderId, OrganizationId, ShowtimeId};
use booking::limits::IMPORTED_TICKETS_MAX;
use booking::moving::Finding;
use booking::orders::TicketPlace;
use booking::{Rejection, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::reading::{Import, Why};
use crate::action::{Action, LargeAction};
use crate::app::App;
use crate::idempotency;
use crate::money::MoneyJson;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

/// Findings that are listed; the rest are only counted.
const TOLD_MAX: usize = 1_000;

/// A ticket sold in another ticket system. Only its showtime and its seat or area are required.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = OldTicket)]
pub(crate) struct LineBody {
    /// Its line in the file, for findings.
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
    /// Name of a ticket type; the standard one if it is empty or unknown.
    ticket_type: String,
    /// The price paid, including fees: `45.00`, `1.234,50 €`. If empty, the showtime's price.
    price: String,
    /// The content of the old ticket's barcode.
    code: String,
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
    tickets: Vec<LineBody>,
}

/// An error or warning about a line.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImportFinding)]
struct FindingJson {
    line: u32,
    /// `showtime` or `place` (not found), `taken` (not free, or in an earlier line), `code_twice`,
    /// `code_cut` (rounded by a spreadsheet), `price` (unreadable), `no_price` (the seat has no price here), `cancelled` (the
    /// showtime), `buyer` (invalid name, number or total) or `address` (no usable e-mail address).
    why: &'static str,
    /// The value in question.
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
    /// Its seats by number in the plan's order.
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
    /// Tickets that were imported earlier.
    known: usize,
    /// Lines with errors.
    wrong: usize,
    /// What was paid for the tickets, by currency.
    paid: Vec<MoneyJson>,
    /// The first 1,000.
    findings: Vec<FindingJson>,
    showtimes: Vec<ShowtimeJson>,
}

/// Buyers of imported orders.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Imports)]
struct ImportsJson {
    /// How many have not been sent their new tickets yet.
    untold: usize,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImportedSent)]
struct SentJson {
    sent: u32,
}

const fn why(of: Finding) -> Option<Why> {
    Some(match of {
        Finding::New | Finding::Known => return None,
        Finding::CodeTwice => Why::CodeTwice,
        Finding::Taken => Why::Taken,
        Finding::NoPrice => Why::NoPrice,
        Finding::Cancelled => Why::Cancelled,
        Finding::Wrong => Why::Buyer,
    })
}

/// Asks the rules about each ticket; only those that are new stay.
fn look_through(app: &App, import: &mut Import) -> Result<usize, Rejection> {
    if import.command.orders.is_empty() {
        return Ok(0);
    }
    let findings = app.cluster.state().look_through(&import.command)?;
    let codes = import.command.orders.iter().flat_map(|order| &order.tickets).map(|ticket| ticket.code);
    let known = codes.zip(&findings).filter(|(_, finding)| **finding == Finding::Known).map(|(code, _)| code);
    // A file may have the same ticket twice.
    let known = known.collect::<BTreeSet<_>>().len();
    for (finding, line) in findings.iter().zip(&import.lines) {
        if let Some(why) = why(*finding) {
            import.findings.push((*line, why));
        }
    }
    let mut findings = findings.into_iter();
    import.lines.clear();
    for order in &mut import.command.orders {
        order.tickets.retain(|_| findings.next() == Some(Finding::New));
    }
    import.command.orders.retain(|order| !order.tickets.is_empty());
    Ok(known)
}

fn view(import: &mut Import, lines: &[LineBody], (known, done): (usize, bool)) -> ImportJson {
    let ImportOrders { showtimes, orders, .. } = &import.command;
    let mut by_showtime: BTreeMap<u16, ShowtimeJson> = BTreeMap::new();
    let mut paid: Vec<MoneyJson> = Vec::new();
    for ticket in orders.iter().flat_map(|order| &order.tickets) {
        let Some((at, currency)) =
            showtimes.get(usize::from(ticket.showtime)).zip(import.currencies.get(usize::from(ticket.showtime)))
        else {
            continue;
        };
        let none = || ShowtimeJson { showtime: at.showtime, tickets: 0, seats: Vec::new() };
        let of = by_showtime.entry(ticket.showtime).or_insert_with(none);
        of.tickets += 1;
        if let TicketPlace::Seat(seat) = ticket.place {
            of.seats.push(seat);
        }
        match paid.iter_mut().find(|sum| sum.currency == *currency) {
            Some(sum) => sum.amount += ticket.price,
            None => paid.push(MoneyJson::new(ticket.price, *currency)),
        }
    }
    import.findings.sort_unstable();
    let finding = |(nth, why): &(usize, Why)| {
        let line = lines.get(*nth)?;
        Some(FindingJson { line: line.line, why: why.name(), says: why.says(line), fits: why.fits() })
    };
    ImportJson {
        done,
        orders: orders.len(),
        tickets: orders.iter().map(|order| order.tickets.len()).sum(),
        known,
        wrong: import.findings.iter().filter(|(_, why)| !why.fits()).count(),
        paid,
        findings: import.findings.iter().filter_map(finding).take(TOLD_MAX).collect(),
        showtimes: by_showtime.into_values().collect(),
    }
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/imports", tag = "Holds and orders",
    summary = "Import tickets sold in another system",
    description = "Up to 20,000 at once, all or none. Tickets whose codes were imported earlier are skipped, so you can \
        send a newer export of the same list. No e-mails are sent. Old codes work at the door until a ticket is transferred.",
    request_body = ImportBody, responses((status = 200, description = "The result", body = ImportJson),
        (status = 409, description = "`conflict`: some lines have errors; `wrong` says how many")))]
pub(crate) async fn create(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    LargeAction(action): LargeAction,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    action.must_be_json()?;
    app.cluster.linearizable().await?;
    let (inner, body, first) = (app.clone(), action.body.clone(), app.mint(OrderId::mint));
    let read = move || {
        let body: ImportBody = crate::action::parse(&body)?;
        if body.tickets.len() > IMPORTED_TICKETS_MAX {
            let detail = format!("at most {IMPORTED_TICKETS_MAX} tickets at once: send the rest afterwards");
            return Err(Problem::malformed("body", "/tickets", &detail));
        }
        let mut import = Import::of(&inner, (organization, first), &body);
        let known = look_through(&inner, &mut import).map_err(|rejection| Problem::rejected(&rejection, None))?;
        let told = view(&mut import, &body.tickets, (known, !body.preview));
        Ok::<_, Problem>((import.command, told, body.leave_out))
    };
    let (command, told, leaves_out) = app.readers.read(read).await??;
    if !told.done {
        return Ok(Reply::ok(&told)?.at(app.cluster.applied()));
    }
    if told.wrong > 0 && !leaves_out {
        let detail = format!("nothing was imported, because {} of the lines cannot be used", told.wrong);
        return Err(Kind::Conflict.detail(detail).with("wrong", told.wrong));
    }
    if command.orders.is_empty() {
        return Ok(Reply::ok(&told)?.at(app.cluster.applied()));
    }
    let answer = app.propose(&action, organization, command).await?;
    // A repeated request gets the totals of the first one.
    let totals = answer.reply()?;
    let (orders, tickets) = (totals.orders as usize, totals.tickets as usize);
    Ok(Reply::ok(&ImportJson { orders, tickets, ..told })?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/imports", tag = "Holds and orders",
    summary = "Count imported buyers without new tickets",
    responses((status = 200, description = "The number of buyers", body = ImportsJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(organization)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&ImportsJson { untold: state.untold_buyers(organization) })?.at(state.index()))
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/imports/tickets", tag = "Holds and orders",
    summary = "Send buyers of imported orders their new tickets",
    description = "Once to each buyer with tickets for a future showtime. The old tickets stay valid.",
    responses((status = 200, description = "The number of e-mails", body = SentJson)))]
pub(crate) async fn send(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    action.no_body()?;
    app.cluster.linearizable().await?;
    if let Some(draft) = draft_with_orders(&app.cluster.state(), organization, app.now_ms()) {
        let detail = "publish the events and showtimes first: buyers cannot open an order for a draft";
        return Err(Kind::Conflict.detail(detail).with("showtime", draft.to_string()));
    }
    let send = |goes_on| SendImported { organization, goes_on };
    let mut answer = app.propose(&action, organization, send(false)).await?;
    let mut all = 0;
    // Many are gone through bit by bit.
    loop {
        let progress = answer.reply()?;
        all += progress.sent;
        if progress.left == 0 {
            return Ok(Reply::ok(&SentJson { sent: all })?.answered(&answer));
        }
        let request = action.request(idempotency::minted(), send(true));
        answer = app.cluster.propose(organization, request).await?;
    }
}

/// A future showtime that has orders but is still a draft, or belongs to one.
fn draft_with_orders(state: &State, organization: OrganizationId, now_ms: u64) -> Option<ShowtimeId> {
    let coming = state.showtimes_by_start(Some(organization), (now_ms, ShowtimeId(0)), u64::MAX);
    let drafts = coming.filter(|showtime| {
        showtime.details.state == ShowtimeState::Draft
            || state.event(showtime.event).is_some_and(|event| event.details.state == EventState::Draft)
    });
    drafts
        .map(|showtime| showtime.id)
        .find(|id| state.orders_of_showtime(*id).any(|order| order.sold().next().is_some()))
}
