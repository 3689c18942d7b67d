//! `/api/v1/showtimes/{showtime}/queue/tickets`: joining a queue. A person is identified by a browser secret, or by an
//! e-mail address verified through an account or a link. Joining again returns the same number, so extra tabs and
//! retries gain nothing.

use axum::extract::State as AxumState;
use axum::response::{IntoResponse, Response};
use booking::Rejection;
use booking::catalogue::Showtime;
use booking::command::Joiner;
use booking::command::rejection::Conflict;
use booking::ids::{CustomerId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::presales;
use booking::selling::queues::{JoinOutcome, Line, Number, PositionStatus, Proof, Queue};
use serde::Deserialize;
use utoipa::ToSchema;

use super::proofs::ProofRequirement;
use super::tickets::{self, Ticket};
use super::{TicketHolder, batches, close_if_busy, public_queue, queue_status};
use crate::app::App;
use crate::http::metrics::Class;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::tokens::constant_time_eq;
use crate::http::write_request::WriteRequest;
use crate::json::names;
use crate::selling::memberships::proof::{MemberHeader, Named};

const VISITOR_CHARS: std::ops::RangeInclusive<usize> = 16..=64;

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = JoinQueue)]
pub(crate) struct JoinBody {
    /// A random secret that the browser keeps, such as a UUID. Not needed when signed in.
    #[schema(min_length = 16, max_length = 64)]
    pub(super) visitor: Option<String>,
    /// The `pass` parameter of the link in the e-mail.
    pub(super) pass: Option<String>,
    /// The members' code, or that of a voucher with a presale. Either gives access to the members' line.
    pub(super) code: Option<String>,
}

struct Person {
    pseudonym: u64,
    /// Whether the person has proved ownership of an e-mail address, which replaces the proof of work.
    has_verified_email: bool,
}

fn identify_person(
    app: &App,
    request: &WriteRequest,
    id: ShowtimeId,
    body: &JoinBody,
    ticket: Option<Ticket>,
) -> Result<Person, Problem> {
    if let Some(pass) = &body.pass {
        let invalid_link = || Kind::TokenInvalid.detail("this link is incomplete, or is for another showtime");
        return Ok(Person {
            pseudonym: tickets::verify_pass(app, id, pass).ok_or_else(invalid_link)?,
            has_verified_email: true,
        });
    }
    if body.visitor.as_ref().is_some_and(|visitor| !VISITOR_CHARS.contains(&visitor.chars().count())) {
        return Err(Problem::malformed("body", "/visitor", "expected 16 to 64 random characters"));
    }
    let account = request.caller.proved().map(|proved| tickets::email_pseudonym(&app.tokens, id, &proved.user.email));
    let browser = || Some(tickets::pseudonym(&app.tokens, id, &format!("browser {}", body.visitor.as_ref()?)));
    let pseudonym = ticket.map(|ticket| ticket.pseudonym).or(account).or_else(browser);
    let pseudonym = pseudonym.ok_or_else(|| Problem::malformed("body", "/visitor", "missing field `visitor`"))?;
    Ok(Person { pseudonym, has_verified_email: Some(pseudonym) == account })
}

/// When the presale of a code opens; `None` for the members' code. Wrong codes are rate-limited.
fn check_code(
    app: &App,
    request: &WriteRequest,
    showtime: &Showtime,
    queue: &Queue,
    code: &str,
) -> Result<Option<u64>, Problem> {
    let attempt_key = queue.serial.to_string();
    app.selling.waiting_room.code_attempts.admit(&attempt_key, request.client_ip())?;
    let voucher = app.cluster.state().voucher_at(showtime, code, app.now_ms()).ok().map(|(voucher, _)| voucher.id);
    let presale_ms = voucher.and_then(|id| presales::for_code(showtime.details.presales(), id));
    if presale_ms.is_none() && !constant_time_eq(code.as_bytes(), queue.settings.members_code.as_bytes()) {
        return Err(Kind::RuleViolated.detail("that is not the members' code").with("pointer", "/code"));
    }
    app.selling.waiting_room.code_attempts.record_success(&attempt_key, request.client_ip());
    Ok(presale_ms)
}

/// The members' line is for those with the members' code or a presale. While it moves, it takes only those who could
/// buy now. Also returns the customer who has a place in it as a member or a subscriber.
fn choose_line(
    app: &App,
    request: &WriteRequest,
    (showtime, queue): (&Showtime, &Queue),
    code: Option<&str>,
) -> Result<(Line, Option<CustomerId>), Problem> {
    let (details, now_ms) = (&showtime.details, app.now_ms());
    let code = code.map(names::normalize_code).filter(|code| !code.is_empty());
    let by_code = code.map(|code| check_code(app, request, showtime, queue, &code)).transpose()?;
    let general_ms = details.on_sale_from_ms.unwrap_or(0);
    let Some(first_ms) = details.first_presale_ms().map(|first_ms| first_ms.min(general_ms)) else {
        return Ok((by_code.map_or(Line::Public, |_| Line::Members), None));
    };
    let (named, sale) = (Named { customer: None, joining: None }, (showtime.organization, details.presales()));
    let who = named.beneficiary(app, (&request.caller, request.headers()), sale, Beneficiary::default())?;
    let is_due = |from_ms: u64| from_ms.min(general_ms) <= now_ms.max(first_ms);
    if presales::for_beneficiary(&app.cluster.state(), details.presales(), who, now_ms).is_some_and(is_due) {
        return Ok((Line::Members, who.customer));
    }
    match by_code.map(|presale_ms| presale_ms.unwrap_or(general_ms)) {
        None => Ok((Line::Public, None)),
        Some(from_ms) if is_due(from_ms) => Ok((Line::Members, None)),
        Some(from_ms) => Err(Problem::rejected(&Rejection::NotOnSale { from_ms: Some(from_ms) }, None)),
    }
}

/// The pseudonym under which the per-IP limit is counted. People with a verified e-mail address are counted separately,
/// so that bots behind a mobile network's shared IP cannot lock them out. From a day after the draw, the count restarts
/// daily.
fn site_pseudonym(app: &App, request: &WriteRequest, id: ShowtimeId, queue: &Queue, has_verified_email: bool) -> u64 {
    let day = queue.drawn_at_ms.map_or(0, |at_ms| app.now_ms().saturating_sub(at_ms) / DAY_MS);
    request
        .site()
        .map_or(0, |site| tickets::pseudonym(&app.tokens, id, &format!("site {site} {has_verified_email} {day}")))
}

/// Whether a person keeps their current number. They get a new one once their admission has expired, or if they switch
/// to the members' line before being admitted.
async fn keeps_number(app: &App, queue: &Queue, ticket: Ticket, line: Line) -> Result<bool, Problem> {
    let holder = TicketHolder::resolve(app, queue, ticket).await?;
    Ok(match holder.status(&app.cluster.state(), queue, app.now_ms()) {
        Some(PositionStatus::Lapsed) => false,
        Some(PositionStatus::Admitted { .. }) => true,
        Some(PositionStatus::Waiting { .. }) | None => line == Line::Public || ticket.number.line == Line::Members,
    })
}

/// Issues a queue ticket, or returns the one that the person already has.
pub(super) async fn enter(
    app: &App,
    request: &WriteRequest,
    showtime: &Showtime,
    queue: &Queue,
    body: &JoinBody,
    ticket_token: Option<&str>,
) -> Result<String, Problem> {
    let id = showtime.id;
    if let Some(client) = request.client_address() {
        app.http.rate_limiter.check_buyer(client, Class::PlaceHold)?;
    }
    let ticket = ticket_token.and_then(|text| Ticket::decode(app, queue, text));
    let Person { pseudonym, has_verified_email } = identify_person(app, request, id, body, ticket)?;
    let (line, member) = choose_line(app, request, (showtime, queue), body.code.as_deref())?;
    // A member has one position, whatever the number of their browsers.
    let pseudonym =
        member.map_or(pseudonym, |customer| tickets::pseudonym(&app.tokens, id, &format!("customer {customer}")));
    let has_verified_email = has_verified_email || member.is_some();
    let site = site_pseudonym(app, request, id, queue, has_verified_email);
    let (current_number, joins_from_site, phase) = {
        let state = app.cluster.state();
        let joins_from_site = if site == 0 { 0 } else { state.joined_from(queue, site) };
        (state.number_of(queue, pseudonym), joins_from_site, state.line_phase(id, line, app.now_ms()))
    };
    let encode_ticket = |number: Number| Ticket { pseudonym, number }.encode(app, queue);
    if let Some(number) = current_number
        && keeps_number(app, queue, Ticket { pseudonym, number }, line).await?
    {
        return Ok(encode_ticket(number));
    }
    if !phase.is_joinable() {
        return Err(Problem::rejected(&Rejection::from(Conflict::QueueNotOpen), None));
    }
    let site_full = || {
        app.selling.waiting_room.proofs.record_failure(app.now_ms());
        Kind::AddressLimit.problem()
    };
    if joins_from_site >= queue.settings.per_address {
        return Err(site_full());
    }
    let replaced = current_number.map_or_else(String::new, |number| format!("{} {}", number.line.name(), number.nth));
    let purpose = format!("queue {} {pseudonym:x} {replaced}", queue.serial);
    let requirement = ProofRequirement { level: queue.settings.proof, purpose: purpose.trim_end(), joins_from_site };
    let mut effort = None;
    if requirement.level != Proof::Off && !has_verified_email {
        let Some(solved) = requirement.verify(app, request) else {
            return Err(requirement.challenge_problem(app, request).await);
        };
        effort = Some(solved.effort);
    }
    let joiner = Joiner { person_hash: pseudonym, address_hash: site, line, replaces: current_number, effort };
    match batches::join(app, (showtime.organization, id, queue.serial), joiner).await? {
        JoinOutcome::Numbered(number) => Ok(encode_ticket(number)),
        JoinOutcome::AddressFull => Err(site_full()),
        JoinOutcome::ProofTooWeak => {
            let joins_from_site = app.cluster.state().joined_from(queue, site);
            Err(ProofRequirement { joins_from_site, ..requirement }.challenge_problem(app, request).await)
        }
        JoinOutcome::QueueFull => Err(Kind::Conflict.detail("the queue is full")),
    }
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/queue/tickets", tag = "Queue", summary = "Join the queue",
    description = "The same person gets the same number until their turn is over. May be refused with \
        `proof-required` or `address-limit`.", request_body = JoinBody,
    params(super::TicketHeader, super::ProofHeader, MemberHeader),
    responses((status = 200, description = "The queue, with the ticket", body = super::QueueJson)))]
pub(crate) async fn join(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<Response, Problem> {
    let body: JoinBody = request.json_on_hot_path()?;
    let (showtime, queue) = app.must_find(|state| public_queue(state, id)).await?;
    let ticket = enter(&app, &request, &showtime, &queue, &body, tickets::ticket_header(request.headers())).await?;
    Ok(close_if_busy(&app, ApiResponse::ok(&queue_status(&app, id, Some(&ticket)).await?)?.into_response()))
}
