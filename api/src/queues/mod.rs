//! `/api/v1/showtimes/{showtime}/queue`: the waiting room of a busy on-sale. Everybody who waits asks here every few
//! seconds, so an answer comes from this node's state alone: no leader, no log entry, no log line.
//!
//! | file | what |
//! |---|---|
//! | `mod` | how the queue stands, and somebody's ticket in it |
//! | `shortcut` | the same answer at less cost, for those who are far back in the line |
//! | `tickets` `draw` | the signed values that people show; their places, from the seed |
//! | `joining` `batches` `links` | who may join as whom; numbering them together; joining by e-mail |
//! | `proofs` | proofs of work |
//! | `gate` | what a hold needs while there is a queue |
//! | `pacing` | the leader moves the queues on |
//! | `settings` | what staff see and decide |
//! | `plain` `words` | the page without JavaScript |
//!
//! Deliberately not here: who is admitted when (`booking::queues`).

mod batches;
pub(crate) mod draw;
pub(crate) mod gate;
pub(crate) mod joining;
pub(crate) mod links;
pub(crate) mod pacing;
pub(crate) mod plain;
pub(crate) mod proofs;
pub(crate) mod settings;
pub(crate) mod shortcut;
mod tickets;
mod words;

use std::sync::Arc;
use std::sync::atomic::Ordering;

use axum::extract::State as Shared;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::catalogue::Showtime;
use booking::ids::ShowtimeId;
use booking::inventory::PlaceState;
use booking::queues::{Line, Phase, Queue, Standing};
use serde::Serialize;
use utoipa::ToSchema;

use crate::accounts::attempts::Attempts;
use crate::app::App;
use crate::availability;
use crate::hex::hex;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::time::Time;
use crate::visibility;
use tickets::Ticket;

/// How often people ask, and how often when their turn is near, in seconds.
const REFRESH_S: u32 = 10;
const REFRESH_NEAR_S: u32 = 2;

/// What a node keeps about queues besides the state.
#[derive(Default)]
pub(crate) struct Lobby {
    draws: draw::Draws,
    recent: shortcut::Recent,
    batches: batches::Batches,
    proofs: proofs::Proofs,
    /// Members' codes that were tried.
    codes: Attempts,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = QueueState)]
enum StateJson {
    Off,
    Early,
    Gathering,
    Moving,
    Paused,
    AllHeld,
    SoldOut,
    Closed,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = QueueTier)]
struct TierJson {
    name: String,
    free: u32,
    held: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = QueueDraw)]
struct DrawJson {
    /// SHA-256 of the seed's text.
    seed_hash: String,
    /// After the draw.
    #[serde(skip_serializing_if = "Option::is_none")]
    seed: Option<String>,
    /// How many were drawn in each line.
    public: u32,
    members: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = QueueTicketState)]
enum TicketStateJson {
    Gathering,
    Waiting,
    Admitted,
    Lapsed,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = QueueTicket)]
struct TicketJson {
    /// For `X-Queue-Ticket`.
    token: String,
    state: TicketStateJson,
    /// `public` or `members`.
    line: &'static str,
    /// In the order of joining.
    number: u32,
    /// In the order of admission.
    #[serde(skip_serializing_if = "Option::is_none")]
    place: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ahead: Option<u32>,
    /// The wait at the current speed, if it can be estimated.
    #[serde(skip_serializing_if = "Option::is_none")]
    minutes: Option<u32>,
    /// Whether the people ahead are likely to take all seats.
    unlikely: bool,
    /// The end of its turn.
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Queue)]
pub(crate) struct QueueJson {
    state: StateJson,
    now: Time,
    /// When people can join.
    #[serde(skip_serializing_if = "Option::is_none")]
    gathers_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    opens_at: Option<Time>,
    waiting: u32,
    /// Whether there is a members' line.
    takes_code: bool,
    tiers: Vec<TierJson>,
    draw: DrawJson,
    /// When to ask again.
    refresh_seconds: u32,
    /// If a valid one was sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket: Option<TicketJson>,
}

/// The header with a queue ticket, in the OpenAPI document.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "it only describes what `tickets::shown` reads")]
pub(crate) struct TicketHeader {
    /// The `token` of a queue ticket
    #[param(rename = "X-Queue-Ticket", nullable = false)]
    ticket: Option<String>,
}

/// The header with a proof of work, in the OpenAPI document.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "it only describes what `proofs` reads")]
pub(crate) struct ProofHeader {
    /// The solved challenge of a `proof-required` refusal
    #[param(rename = "X-Altcha", nullable = false)]
    proof: Option<String>,
}

/// Somebody in a queue, as this node knows them now.
struct Holder {
    ticket: Ticket,
    /// None before the draw.
    place: Option<u32>,
}

impl Holder {
    async fn of(app: &App, queue: &Queue, ticket: Ticket) -> Result<Self, Problem> {
        let ticket = ticket.latest(&app.cluster.state(), queue);
        Ok(Self { place: draw::place(app, queue, ticket.number).await?, ticket })
    }

    fn standing(&self, state: &State, queue: &Queue, now_ms: u64) -> Option<Standing> {
        self.place.map(|place| state.standing(queue, self.ticket.number.line, place, now_ms))
    }
}

/// A queue and its showtime, if everybody may see them.
fn public(state: &State, id: ShowtimeId) -> Option<(Arc<Showtime>, Arc<Queue>)> {
    let showtime = state.showtime(id).filter(|showtime| visibility::showtime_is_public(state, showtime))?;
    Some((showtime.clone(), state.queue(id)?.clone()))
}

/// How a queue stands at one moment, for everybody in it.
#[derive(Clone, Copy)]
struct Outlook {
    now_ms: u64,
    phase: Phase,
    /// How many more people are likely to get seats.
    enough_for: u32,
}

impl Outlook {
    fn of(app: &App, state: &State, id: ShowtimeId, queue: &Queue) -> Self {
        let now_ms = app.now_ms();
        Self { now_ms, phase: state.queue_phase(id, now_ms), enough_for: state.enough_for(id, queue) }
    }
}

fn ticket_view(state: &State, queue: &Queue, outlook: Outlook, holder: &Holder, token: String) -> TicketJson {
    let Outlook { now_ms, phase, enough_for } = outlook;
    let number = holder.ticket.number;
    let (shown, ahead, until) = match holder.standing(state, queue, now_ms) {
        None => (TicketStateJson::Gathering, None, None),
        Some(Standing::Waiting { ahead }) => (TicketStateJson::Waiting, Some(ahead), None),
        Some(Standing::Admitted { until_ms }) => (TicketStateJson::Admitted, None, Some(Time(until_ms))),
        Some(Standing::Lapsed) => (TicketStateJson::Lapsed, None, None),
    };
    let unlikely = ahead.is_some_and(|ahead| ahead >= enough_for);
    let speed = queue.speed(number.line, now_ms);
    let can_tell = !unlikely && speed > 0 && phase == Phase::Moving;
    TicketJson {
        token,
        state: shown,
        line: number.line.name(),
        number: number.nth,
        place: holder.place,
        ahead,
        minutes: ahead.filter(|_| can_tell).map(|ahead| (ahead + 1).div_ceil(speed)),
        unlikely,
        until,
    }
}

/// Whether somebody could be let in before their next request, and so should ask more often.
fn is_near(queue: &Queue, ticket: &TicketJson) -> bool {
    ticket.ahead.is_some_and(|ahead| ahead <= queue.pace() * REFRESH_S / 60)
}

fn view(
    state: &State,
    (showtime, queue): (&Showtime, &Queue),
    outlook: Outlook,
    ticket: Option<TicketJson>,
) -> QueueJson {
    let tiers = state.inventory(showtime.id).into_iter().flat_map(|inventory| {
        (0_u16..).zip(&showtime.details.prices.tiers).map(move |(index, tier)| {
            let counts = availability::of_tier(showtime, inventory, index);
            let (free, held) = (counts.of(PlaceState::Free), counts.of(PlaceState::Held));
            TierJson { name: tier.name.to_string(), free, held }
        })
    });
    let is_near = ticket.as_ref().is_some_and(|ticket| is_near(queue, ticket));
    let opens_ms = showtime.details.on_sale_from_ms;
    QueueJson {
        state: match outlook.phase {
            Phase::Off => StateJson::Off,
            Phase::Early => StateJson::Early,
            Phase::Gathering => StateJson::Gathering,
            Phase::Moving => StateJson::Moving,
            Phase::Paused => StateJson::Paused,
            Phase::AllHeld => StateJson::AllHeld,
            Phase::SoldOut => StateJson::SoldOut,
            Phase::Closed => StateJson::Closed,
        },
        now: Time(outlook.now_ms),
        gathers_at: opens_ms.map(|opens_ms| Time(opens_ms.saturating_sub(queue.settings.gather_ms))),
        opens_at: opens_ms.map(Time),
        waiting: queue.waiting(),
        takes_code: !queue.settings.members_code.is_empty(),
        tiers: tiers.collect(),
        draw: DrawJson {
            seed_hash: draw::seed_hash(&hex(&queue.seed)),
            seed: queue.drawn_at_ms.map(|_| hex(&queue.seed)),
            public: queue.line(Line::Public).drawn,
            members: queue.line(Line::Members).drawn,
        },
        refresh_seconds: if is_near { REFRESH_NEAR_S } else { REFRESH_S },
        ticket,
    }
}

/// How a queue stands for whoever shows this ticket. One that is not valid counts as none.
async fn look(app: &App, id: ShowtimeId, shown: Option<&str>) -> Result<QueueJson, Problem> {
    let found = public(&app.cluster.state(), id);
    let (showtime, queue) = found.ok_or_else(|| Kind::NotFound.detail("the showtime has no queue"))?;
    let holder = match shown.and_then(|text| Ticket::read(app, &queue, text)) {
        Some(ticket) => Some(Holder::of(app, &queue, ticket).await?),
        None => None,
    };
    let state = app.cluster.state();
    let outlook = Outlook::of(app, &state, id, &queue);
    let ticket = holder.map(|holder| ticket_view(&state, &queue, outlook, &holder, holder.ticket.write(app, &queue)));
    Ok(view(&state, (&showtime, &queue), outlook, ticket))
}

/// People who wait must not use up the connections that buyers need.
fn spare_connections(app: &App, mut response: Response) -> Response {
    if app.metrics.connections.load(Ordering::Relaxed) as usize > app.config.connections_max / 2 {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    response
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/queue", tag = "Queue", summary = "See how the queue stands",
    description = "With `X-Queue-Ticket`, also how that ticket stands.", params(TicketHeader),
    responses((status = 200, description = "The queue", body = QueueJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<ShowtimeId>,
    reading: Reading,
) -> Result<Response, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let queue = look(&app, id, tickets::shown(&reading.headers)).await?;
    Ok(spare_connections(&app, Reply::ok(&queue)?.into_response()))
}
