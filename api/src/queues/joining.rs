//! `/api/v1/showtimes/{showtime}/queue/tickets`: joining a queue. A person is a browser, or an e-mail address that was
//! proved by an account or a link. Asking again gives the same number, so tabs and retries gain nothing.

use axum::extract::State as Shared;
use axum::response::{IntoResponse, Response};
use booking::Rejection;
use booking::catalogue::Showtime;
use booking::command::Joiner;
use booking::ids::ShowtimeId;
use booking::limits::DAY_MS;
use booking::queues::{Joined, Line, Number, Proof, Queue, Standing};
use booking::rejection::Conflict;
use serde::Deserialize;
use utoipa::ToSchema;

use super::proofs::Demand;
use super::tickets::{self, Ticket};
use super::{Holder, batches, look, public, spare_connections};
use crate::action::Action;
use crate::app::App;
use crate::metrics::Class;
use crate::names;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::tokens::same;

const VISITOR_CHARS: std::ops::RangeInclusive<usize> = 16..=64;

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = JoinQueue)]
pub(crate) struct JoinBody {
    /// A random secret that the browser keeps, such as a UUID. Not needed when signed in.
    #[schema(min_length = 16, max_length = 64)]
    pub(super) visitor: Option<String>,
    /// From the link in the e-mail.
    pub(super) pass: Option<String>,
    /// The members' code.
    pub(super) code: Option<String>,
}

/// Who wants to join.
struct Person {
    who: u64,
    /// Whether they have shown that they read the mail of an address, which replaces the proof of work.
    has_mailbox: bool,
}

fn person(
    app: &App,
    action: &Action,
    id: ShowtimeId,
    body: &JoinBody,
    ticket: Option<Ticket>,
) -> Result<Person, Problem> {
    if let Some(pass) = &body.pass {
        let wrong = || Kind::TokenInvalid.detail("this link is incomplete, or is for another showtime");
        return Ok(Person { who: tickets::read_pass(app, id, pass).ok_or_else(wrong)?, has_mailbox: true });
    }
    if body.visitor.as_ref().is_some_and(|visitor| !VISITOR_CHARS.contains(&visitor.chars().count())) {
        return Err(Problem::malformed("body", "/visitor", "expected 16 to 64 random characters"));
    }
    let account = action.caller.signed_in().map(|signed_in| tickets::reader(app, id, &signed_in.user.email));
    let browser = || Some(tickets::pseudonym(app, id, &format!("browser {}", body.visitor.as_ref()?)));
    let who = ticket.map(|ticket| ticket.who).or(account).or_else(browser);
    let who = who.ok_or_else(|| Problem::malformed("body", "/visitor", "missing field `visitor`"))?;
    Ok(Person { who, has_mailbox: Some(who) == account })
}

/// The line that a code leads to.
fn line(app: &App, action: &Action, queue: &Queue, code: Option<&str>) -> Result<Line, Problem> {
    let Some(code) = code.map(names::code).filter(|code| !code.is_empty()) else { return Ok(Line::Public) };
    let what = queue.serial.to_string();
    app.lobby.codes.admit(&what, action.peer())?;
    if !same(code.as_bytes(), queue.settings.members_code.as_bytes()) {
        return Err(Kind::RuleViolated.detail("that is not the members' code").with("pointer", "/code"));
    }
    app.lobby.codes.forgive(&what, action.peer());
    Ok(Line::Members)
}

/// What the limit of an address is counted by. People with a mailbox are counted apart, so that scripts behind a mobile
/// network's address cannot shut them out. From a day after the draw, each day starts afresh.
fn site_of(app: &App, action: &Action, (id, queue): (ShowtimeId, &Queue), has_mailbox: bool) -> u64 {
    let day = queue.drawn_at_ms.map_or(0, |at_ms| app.now_ms().saturating_sub(at_ms) / DAY_MS);
    action.site().map_or(0, |site| tickets::pseudonym(app, id, &format!("site {site} {has_mailbox} {day}")))
}

/// Whether somebody keeps the number that they have. They get a new one after their turn, or to become a member before it.
async fn keeps(app: &App, queue: &Queue, ticket: Ticket, line: Line) -> Result<bool, Problem> {
    let holder = Holder::of(app, queue, ticket).await?;
    Ok(match holder.standing(&app.cluster.state(), queue, app.now_ms()) {
        Some(Standing::Lapsed) => false,
        Some(Standing::Admitted { .. }) => true,
        Some(Standing::Waiting { .. }) | None => line == Line::Public || ticket.number.line == Line::Members,
    })
}

/// Gives somebody a ticket, or the one that they have.
pub(super) async fn enter(
    app: &App,
    action: &Action,
    (showtime, queue): (&Showtime, &Queue),
    (body, shown): (&JoinBody, Option<&str>),
) -> Result<String, Problem> {
    let id = showtime.id;
    if let Some(peer) = action.sender() {
        app.rates.of_buyer(peer, Class::PlaceHold)?;
    }
    let ticket = shown.and_then(|text| Ticket::read(app, queue, text));
    let Person { who, has_mailbox } = person(app, action, id, body, ticket)?;
    let line = line(app, action, queue, body.code.as_deref())?;
    let site = site_of(app, action, (id, queue), has_mailbox);
    let (has, seen, phase) = {
        let state = app.cluster.state();
        let seen = if site == 0 { 0 } else { state.joined_from(queue, site) };
        (state.number_of(queue, who), seen, state.queue_phase(id, app.now_ms()))
    };
    let write = |number: Number| Ticket { who, number }.write(app, queue);
    if let Some(number) = has
        && keeps(app, queue, Ticket { who, number }, line).await?
    {
        return Ok(write(number));
    }
    if !phase.takes_people() {
        return Err(Problem::rejected(&Rejection::from(Conflict::QueueNotOpen), None));
    }
    let site_full = || {
        app.lobby.proofs.note_refusal(app.now_ms());
        Kind::AddressLimit.problem()
    };
    if seen >= queue.settings.per_site {
        return Err(site_full());
    }
    let replaced = has.map_or_else(String::new, |number| format!("{} {}", number.line.name(), number.nth));
    let purpose = format!("queue {} {who:x} {replaced}", queue.serial);
    let demand = Demand { level: queue.settings.proof, purpose: purpose.trim_end(), seen };
    let mut effort = None;
    if demand.level != Proof::Off && !has_mailbox {
        let Some(solved) = demand.solved(app, action) else { return Err(demand.refusal(app, action).await) };
        effort = Some(solved.effort);
    }
    let joiner = Joiner { who, site, line, replaces: has, effort };
    match batches::join(app, (showtime.organization, id, queue.serial), joiner).await? {
        Joined::As(number) => Ok(write(number)),
        Joined::SiteFull => Err(site_full()),
        Joined::TooLittleEffort => {
            let seen = app.cluster.state().joined_from(queue, site);
            Err(Demand { seen, ..demand }.refusal(app, action).await)
        }
        Joined::QueueFull => Err(Kind::Conflict.detail("the queue is full")),
    }
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/queue/tickets", tag = "Queue", summary = "Join the queue",
    description = "The same person gets the same number until their turn is over. May be refused with \
        `proof-required` or `address-limit`.", request_body = JoinBody,
    params(super::TicketHeader, super::ProofHeader),
    responses((status = 200, description = "The queue, with the ticket", body = super::QueueJson)))]
pub(crate) async fn join(
    Shared(app): Shared<App>,
    Id(id): Id<ShowtimeId>,
    action: Action,
) -> Result<Response, Problem> {
    let body: JoinBody = action.json()?;
    let (showtime, queue) = app.must_find(|state| public(state, id)).await?;
    let ticket = enter(&app, &action, (&showtime, &queue), (&body, tickets::shown(action.headers()))).await?;
    Ok(spare_connections(&app, Reply::ok(&look(&app, id, Some(&ticket)).await?)?.into_response()))
}
