//! A fast path for the request that a full waiting room makes thousands of times a second: a status poll. It bypasses
//! the handler, and serialises the part that is the same for everyone only once per log entry. Anything unusual
//! falls through to the normal route, which gives the same response.

use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, PoisonError};

use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::ids::ShowtimeId;
use booking::selling::queues::Queue;

use super::tickets::{self, Ticket};
use super::{QueueSnapshot, TicketHolder, close_if_busy, draw, pacing, public_queue, queue_view, ticket_view};
use crate::app::App;
use crate::http::caller::has_credentials;
use crate::http::response::ApiResponse;

/// The common part includes the current time, so it expires after this many ms even without a new log entry.
const CACHE_TTL_MS: u64 = 50;
/// The number of cache slots. A queue's slot is its showtime's id modulo this number, so queues that share a slot evict
/// each other.
const SLOTS: usize = 64;
/// The buffer capacity to reserve for a ticket's JSON.
const TICKET_BYTES: usize = 256;

/// The part of the response that is the same for everyone in a queue at one log index.
struct CommonPart {
    showtime: ShowtimeId,
    index: u64,
    queue: Arc<Queue>,
    snapshot: QueueSnapshot,
    /// The JSON up to the value of `refresh_seconds`. Only `ticket` follows that field.
    json_prefix: Vec<u8>,
}

impl CommonPart {
    fn build(app: &App, state: &State, index: u64, id: ShowtimeId) -> Option<Self> {
        let (showtime, queue) = public_queue(state, id)?;
        let snapshot = QueueSnapshot::new(app, state, id, &queue);
        let mut json_prefix = serde_json::to_vec(&queue_view(state, &showtime, &queue, snapshot, None)).ok()?;
        json_prefix.truncate(json_prefix.iter().rposition(|byte| *byte == b':')? + 1);
        Some(Self { showtime: id, index, queue, snapshot, json_prefix })
    }
}

/// Caches the latest common part of each busy queue.
pub(super) struct ResponseCache([Mutex<Option<Arc<CommonPart>>>; SLOTS]);

impl Default for ResponseCache {
    fn default() -> Self {
        Self(std::array::from_fn(|_| Mutex::default()))
    }
}

impl ResponseCache {
    fn get_or_build(&self, app: &App, state: &State, index: u64, id: ShowtimeId) -> Option<Arc<CommonPart>> {
        let now_ms = app.now_ms();
        let mut slot = self.0.get(id.0 as usize % SLOTS)?.lock().unwrap_or_else(PoisonError::into_inner);
        let is_current = |common: &Arc<CommonPart>| {
            common.showtime == id && common.index == index && now_ms.abs_diff(common.snapshot.now_ms) < CACHE_TTL_MS
        };
        if !slot.as_ref().is_some_and(is_current) {
            *slot = Some(Arc::new(CommonPart::build(app, state, index, id)?));
        }
        slot.clone()
    }
}

/// Responds to `GET /api/v1/showtimes/{showtime}/queue`, or returns `None` if the request needs the normal route.
pub(crate) fn try_respond(app: &App, request: &Parts) -> Option<Response> {
    // A request with a query or credentials takes the normal route, which parses the query, verifies the credentials
    // and applies the caller's rate limits.
    if request.uri.query().is_some() || has_credentials(app, &request.headers) {
        return None;
    }
    let id = request.uri.path().strip_prefix("/api/v1/showtimes/")?.strip_suffix("/queue")?.parse().ok()?;
    let ticket_token = tickets::ticket_header(&request.headers)?;
    let state = app.cluster.state();
    let common = app.selling.waiting_room.response_cache.get_or_build(app, &state, state.index(), id)?;
    let queue = &common.queue;
    let ticket =
        Ticket::decode_current(app, queue, ticket_token).filter(|ticket| ticket.latest(&state, queue) == *ticket)?;
    let position = draw::cached_position(app, queue, ticket.number, common.snapshot.now_ms).ok()?;
    let ticket =
        ticket_view(&state, queue, common.snapshot, &TicketHolder { ticket, position }, ticket_token.to_owned());
    drop(state);
    let mut body = Vec::with_capacity(common.json_prefix.len() + TICKET_BYTES);
    body.extend_from_slice(&common.json_prefix);
    let refresh_seconds = pacing::refresh_seconds(&queue.settings, common.snapshot.highest_rate, ticket.ahead);
    serde_json::to_writer(&mut body, &refresh_seconds).ok()?;
    body.extend_from_slice(b",\"ticket\":");
    serde_json::to_writer(&mut body, &ticket).ok()?;
    body.push(b'}');
    app.metrics.queue_shortcuts.fetch_add(1, Ordering::Relaxed);
    Some(close_if_busy(app, ApiResponse::bytes("application/json", body.into()).into_response()))
}
