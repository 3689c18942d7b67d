//! `/api/v1/showtimes/{showtime}/queue`: the waiting room for a busy on-sale. Everyone in it polls this route every few
//! seconds, so responses come from this node's state alone: a poll does not involve the leader, and writes nothing to
//! the Raft log or the request log.
//!
//! - this file: the status of a queue and of a ticket in it
//! - `shortcut`: a faster path to the same response, for people far back in the line
//! - `tickets`: signed queue tickets and e-mail passes
//! - `draw`: the lottery that turns numbers into positions
//! - `joining`: identifying people and issuing their tickets
//! - `batches`: assigning numbers to many people with one command
//! - `links`: joining by e-mail
//! - `proofs`: proofs of work
//! - `gate`: what a hold requires while there is a queue
//! - `pacing`: the leader's task that advances the queues, and how often people ask
//! - `rates`: how many people a minute each queue admits
//! - `settings`: the staff's settings and statistics
//! - `plain`: the page without JavaScript
//!
//! `booking::selling::queues` decides who is admitted when.

mod batches;
pub(crate) mod draw;
pub(crate) mod gate;
pub(crate) mod joining;
pub(crate) mod links;
pub(crate) mod pacing;
pub(crate) mod plain;
pub(crate) mod proofs;
pub(crate) mod rates;
pub(crate) mod settings;
pub(crate) mod shortcut;
pub(crate) mod tickets;

use std::sync::Arc;
use std::sync::atomic::Ordering;

use axum::extract::State as AxumState;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::catalogue::Showtime;
use booking::ids::ShowtimeId;
use booking::selling::inventory::PlaceState;
use booking::selling::presales::PresaleGroup;
use booking::selling::queues::{Line, Phase, PositionStatus, Queue};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::visibility;
use crate::http::problem::{Kind, Problem};
use crate::http::rate_limits::attempts::AttemptLimiter;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;
use crate::selling::availability;
use tickets::Ticket;

/// A node's local queue data, which is not part of the replicated state.
#[derive(Default)]
pub(crate) struct WaitingRoom {
    draws: draw::DrawCache,
    response_cache: shortcut::ResponseCache,
    batches: batches::Batches,
    proofs: proofs::Proofs,
    /// Limits attempts to guess a members' code.
    code_attempts: AttemptLimiter,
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
    /// Revealed after the draw.
    #[serde(skip_serializing_if = "Option::is_none")]
    seed: Option<String>,
    /// The number of people who took part in the draw of the public line.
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
    /// The value to send in `X-Queue-Ticket`.
    token: String,
    state: TicketStateJson,
    /// `public` or `members`.
    line: &'static str,
    /// The ticket's number, in order of joining.
    number: u32,
    /// The ticket's position, in order of admission.
    #[serde(skip_serializing_if = "Option::is_none")]
    place: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ahead: Option<u32>,
    /// The estimated wait in minutes at the current speed; absent if it cannot be estimated.
    #[serde(skip_serializing_if = "Option::is_none")]
    minutes: Option<u32>,
    /// Whether the people ahead are likely to take all seats.
    unlikely: bool,
    /// When the ticket's admission expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Queue)]
pub(crate) struct QueueJson {
    state: StateJson,
    now: Time,
    /// The time from which people can join.
    #[serde(skip_serializing_if = "Option::is_none")]
    gathers_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    opens_at: Option<Time>,
    /// Only with presales: `state` and `opens_at` for the members' line, which opens with the first.
    #[serde(skip_serializing_if = "Option::is_none")]
    members_state: Option<StateJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    members_open_at: Option<Time>,
    waiting: u32,
    /// Whether there is a members' code, or a presale for a voucher.
    takes_code: bool,
    tiers: Vec<TierJson>,
    draw: DrawJson,
    /// Seconds to wait before polling again.
    refresh_seconds: u32,
    /// Present if the request had a valid ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket: Option<TicketJson>,
}

/// The header with a queue ticket, in the OpenAPI document.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "it only documents the header that `tickets::ticket_header` reads")]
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
    /// The solved challenge from a `proof-required` problem
    #[param(rename = "X-Altcha", nullable = false)]
    proof: Option<String>,
}

/// A person's latest queue ticket and position, according to this node's state.
struct TicketHolder {
    ticket: Ticket,
    /// `None` before the draw.
    position: Option<u32>,
}

impl TicketHolder {
    async fn resolve(app: &App, queue: &Queue, ticket: Ticket) -> Result<Self, Problem> {
        let ticket = ticket.latest(&app.cluster.state(), queue);
        Ok(Self { position: draw::position(app, queue, ticket.number).await?, ticket })
    }

    fn status(&self, state: &State, queue: &Queue, now_ms: u64) -> Option<PositionStatus> {
        self.position.map(|position| state.position_status(queue, self.ticket.number.line, position, now_ms))
    }
}

/// A showtime and its queue, if the showtime is public.
fn public_queue(state: &State, id: ShowtimeId) -> Option<(Arc<Showtime>, Arc<Queue>)> {
    let showtime = state.showtime(id).filter(|showtime| visibility::showtime_is_public(state, showtime))?;
    Some((showtime.clone(), state.queue(id)?.clone()))
}

/// The parts of a queue's status at one moment that are the same for everyone in it.
#[derive(Clone, Copy)]
struct QueueSnapshot {
    now_ms: u64,
    phase: Phase,
    members_phase: Phase,
    /// How many more people are likely to get seats.
    enough_for: u32,
    provider: Option<rates::ProviderLimit>,
    highest_rate: u32,
}

impl QueueSnapshot {
    fn new(app: &App, state: &State, id: ShowtimeId, queue: &Queue) -> Self {
        let now_ms = app.now_ms();
        let [phase, members_phase] = Line::ALL.map(|line| state.line_phase(id, line, now_ms));
        let provider = pacing::provider_limit(app, state, id);
        let highest_rate = pacing::highest_rate(&queue.settings, queue.admission_rate(), provider);
        Self { now_ms, phase, members_phase, enough_for: state.people_servable(id, queue), provider, highest_rate }
    }
}

fn ticket_view(
    state: &State,
    queue: &Queue,
    snapshot: QueueSnapshot,
    holder: &TicketHolder,
    token: String,
) -> TicketJson {
    let QueueSnapshot { now_ms, phase, members_phase, enough_for, .. } = snapshot;
    let number = holder.ticket.number;
    let phase = if number.line == Line::Members { members_phase } else { phase };
    let (ticket_state, ahead, until) = match holder.status(state, queue, now_ms) {
        None => (TicketStateJson::Gathering, None, None),
        Some(PositionStatus::Waiting { ahead }) => (TicketStateJson::Waiting, Some(ahead), None),
        Some(PositionStatus::Admitted { until_ms }) => (TicketStateJson::Admitted, None, Some(Time(until_ms))),
        Some(PositionStatus::Lapsed) => (TicketStateJson::Lapsed, None, None),
    };
    let unlikely = ahead.is_some_and(|ahead| ahead >= enough_for);
    let speed = queue.speed(number.line, now_ms);
    let can_estimate = !unlikely && speed > 0 && phase == Phase::Moving;
    TicketJson {
        token,
        state: ticket_state,
        line: number.line.name(),
        number: number.nth,
        place: holder.position,
        ahead,
        minutes: ahead.filter(|_| can_estimate).map(|ahead| (ahead + 1).div_ceil(speed)),
        unlikely,
        until,
    }
}

impl From<Phase> for StateJson {
    fn from(phase: Phase) -> Self {
        match phase {
            Phase::Off => Self::Off,
            Phase::Early => Self::Early,
            Phase::Gathering => Self::Gathering,
            Phase::Moving => Self::Moving,
            Phase::Paused => Self::Paused,
            Phase::AllHeld => Self::AllHeld,
            Phase::SoldOut => Self::SoldOut,
            Phase::Closed => Self::Closed,
        }
    }
}

fn queue_view(
    state: &State,
    showtime: &Showtime,
    queue: &Queue,
    snapshot: QueueSnapshot,
    ticket: Option<TicketJson>,
) -> QueueJson {
    let tiers = state.inventory(showtime.id).into_iter().flat_map(|inventory| {
        (0_u16..).zip(&showtime.details.prices.tiers).map(move |(index, tier)| {
            let counts = availability::tier_counts(showtime, inventory, index);
            let (free, held) = (counts.get(PlaceState::Free), counts.get(PlaceState::Held));
            TierJson { name: tier.name.to_string(), free, held }
        })
    });
    let opens_ms = showtime.details.on_sale_from_ms;
    let presales = showtime.details.presales();
    let presale_ms = showtime.details.first_presale_ms().filter(|ms| Some(*ms) < opens_ms);
    let ahead = ticket.as_ref().and_then(|ticket| ticket.ahead);
    QueueJson {
        state: snapshot.phase.into(),
        members_state: presale_ms.map(|_| snapshot.members_phase.into()),
        members_open_at: presale_ms.map(Time),
        now: Time(snapshot.now_ms),
        gathers_at: opens_ms.map(|opens_ms| Time(opens_ms.saturating_sub(queue.settings.gather_ms))),
        opens_at: opens_ms.map(Time),
        waiting: queue.waiting(),
        takes_code: !queue.settings.members_code.is_empty()
            || presales.iter().any(|presale| matches!(presale.group, PresaleGroup::Voucher(_))),
        tiers: tiers.collect(),
        draw: DrawJson {
            seed_hash: draw::seed_hash(&hex::encode(queue.seed)),
            seed: queue.drawn_at_ms.map(|_| hex::encode(queue.seed)),
            public: queue.line(Line::Public).drawn,
            members: queue.line(Line::Members).drawn,
        },
        refresh_seconds: pacing::refresh_seconds(&queue.settings, snapshot.highest_rate, ahead),
        ticket,
    }
}

/// The status of a queue and of the given ticket in it. An invalid ticket is ignored.
async fn queue_status(app: &App, id: ShowtimeId, ticket_token: Option<&str>) -> Result<QueueJson, Problem> {
    let found = public_queue(&app.cluster.state(), id);
    let (showtime, queue) = found.ok_or_else(|| Kind::NotFound.detail("the showtime has no queue"))?;
    let holder = match ticket_token.and_then(|text| Ticket::decode(app, &queue, text)) {
        Some(ticket) => Some(TicketHolder::resolve(app, &queue, ticket).await?),
        None => None,
    };
    let state = app.cluster.state();
    let snapshot = QueueSnapshot::new(app, &state, id, &queue);
    let ticket = holder.map(|holder| ticket_view(&state, &queue, snapshot, &holder, holder.ticket.encode(app, &queue)));
    Ok(queue_view(&state, &showtime, &queue, snapshot, ticket))
}

/// Sets `Connection: close` once half of the node's connections are in use, so that waiting people leave enough for
/// buyers.
fn close_if_busy(app: &App, mut response: Response) -> Response {
    if app.metrics.connections.load(Ordering::Relaxed) as usize > app.config.connections_max / 2 {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    response
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/queue", tag = "Queue", summary = "See how the queue stands",
    description = "With `X-Queue-Ticket`, also how that ticket stands.", params(TicketHeader),
    responses((status = 200, description = "The queue", body = QueueJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<Response, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    let queue = queue_status(&app, id, tickets::ticket_header(&request.headers)).await?;
    Ok(close_if_busy(&app, ApiResponse::ok(&queue)?.into_response()))
}
