//! The answer to the request that a full waiting room makes thousands of times a second: somebody far back in the line
//! asks how things stand. It skips the handler, and writes what is the same for everybody only once for each log entry.
//! Anything unusual is left to the route, which gives the same answer.

use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, PoisonError};

use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::ids::ShowtimeId;
use booking::queues::Queue;

use super::tickets::{self, Ticket};
use super::{Holder, Outlook, draw, is_near, public, spare_connections, ticket_view, view};
use crate::app::App;
use crate::caller::has_credentials;
use crate::reply::Reply;

/// The common part includes the current time, so it expires after this many ms even without a new log entry.
const FRESH_MS: u64 = 50;
/// Queues that can be busy at once without pushing each other out.
const SLOTS: usize = 64;
/// Room for a ticket's JSON.
const TICKET_BYTES: usize = 256;

/// What everybody in a queue is told at one log index.
struct Common {
    showtime: ShowtimeId,
    index: u64,
    queue: Arc<Queue>,
    outlook: Outlook,
    /// The JSON up to the value of `ticket`, which is its last member.
    start: Vec<u8>,
}

impl Common {
    fn of(app: &App, (state, index): (&State, u64), id: ShowtimeId) -> Option<Self> {
        let (showtime, queue) = public(state, id)?;
        let outlook = Outlook::of(app, state, id, &queue);
        let mut start = serde_json::to_vec(&view(state, (&showtime, &queue), outlook, None)).ok()?;
        start.pop();
        start.extend_from_slice(b",\"ticket\":");
        Some(Self { showtime: id, index, queue, outlook, start })
    }
}

/// The last common part of each busy queue.
pub(super) struct Recent([Mutex<Option<Arc<Common>>>; SLOTS]);

impl Default for Recent {
    fn default() -> Self {
        Self(std::array::from_fn(|_| Mutex::default()))
    }
}

impl Recent {
    fn of(&self, app: &App, (state, index): (&State, u64), id: ShowtimeId) -> Option<Arc<Common>> {
        let now_ms = app.now_ms();
        let mut slot = self.0.get(id.0 as usize % SLOTS)?.lock().unwrap_or_else(PoisonError::into_inner);
        let is_current = |common: &Arc<Common>| {
            common.showtime == id && common.index == index && now_ms.abs_diff(common.outlook.now_ms) < FRESH_MS
        };
        if !slot.as_ref().is_some_and(is_current) {
            *slot = Some(Arc::new(Common::of(app, (state, index), id)?));
        }
        slot.clone()
    }
}

/// The answer to `GET /api/v1/showtimes/{showtime}/queue`, if it is the usual case.
pub(crate) fn answer(app: &App, request: &Parts) -> Option<Response> {
    // Credentials have to be checked, and count against limits of their own.
    if request.uri.query().is_some() || has_credentials(app, &request.headers) {
        return None;
    }
    let id = request.uri.path().strip_prefix("/api/v1/showtimes/")?.strip_suffix("/queue")?.parse().ok()?;
    let shown = tickets::shown(&request.headers)?;
    let state = app.cluster.state();
    let common = app.lobby.recent.of(app, (&state, state.index()), id)?;
    let queue = &common.queue;
    let ticket = Ticket::read_current(app, queue, shown).filter(|ticket| ticket.latest(&state, queue) == *ticket)?;
    let place = draw::known_place(app, queue, ticket.number, common.outlook.now_ms).ok()?;
    let ticket = ticket_view(&state, queue, common.outlook, &Holder { ticket, place }, shown.to_owned());
    drop(state);
    if is_near(queue, &ticket) {
        return None;
    }
    let mut body = Vec::with_capacity(common.start.len() + TICKET_BYTES);
    body.extend_from_slice(&common.start);
    serde_json::to_writer(&mut body, &ticket).ok()?;
    body.push(b'}');
    app.metrics.queue_shortcuts.fetch_add(1, Ordering::Relaxed);
    Some(spare_connections(app, Reply::bytes("application/json", body.into()).into_response()))
}
