//! The draw: which place each number gets. `deploy/queue.md` describes it so that anybody can repeat it, so it must never
//! change. Each node works it out once and keeps four bytes a person.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use booking::queues::{Line, Number, Queue};
use sha2::{Digest, Sha256};
use tokio::sync::OnceCell;

use crate::app::App;
use crate::hex::hex;
use crate::problem::Problem;
use crate::readers::Readers;

/// Draws that wait to be worked out.
const WAITING_MAX: usize = 200;
/// How long a draw is kept after the last request for it, in ms.
pub const KEPT_MS: u64 = 600_000;

/// What is published of a seed before the draw.
pub fn seed_hash(seed: &str) -> String {
    hex(&Sha256::digest(seed))
}

/// The places of the numbers from 1 to `people`, in the order of the numbers.
///
/// How many take part goes into each lot, so knowing the seed does not tell anybody which number is a good one to have.
pub fn places(seed: &str, line: &str, people: u32) -> Vec<u32> {
    let common = Sha256::new().chain_update(format!("{seed}:{line}:{people}:"));
    let lot = |number: u32| -> [u8; 32] { common.clone().chain_update(number.to_string()).finalize().into() };
    let mut lots: Vec<([u8; 32], u32)> = (1..=people).map(|number| (lot(number), number)).collect();
    lots.sort_unstable();
    let mut places = vec![0; lots.len()];
    for (place, (_, number)) in (1..).zip(lots) {
        if let Some(slot) = places.get_mut(number as usize - 1) {
            *slot = place;
        }
    }
    places
}

type Places = Arc<OnceCell<Vec<u32>>>;

#[derive(Default)]
struct Known {
    places: Places,
    asked_at_ms: u64,
}

/// The draws that somebody has asked this node about.
pub struct Draws {
    known: Mutex<HashMap<([u8; 32], Line), Known>>,
    workers: Readers,
}

impl Default for Draws {
    fn default() -> Self {
        Self { known: Mutex::default(), workers: Readers::of("draws", WAITING_MAX) }
    }
}

impl Draws {
    /// The draw of a line; empty until somebody has worked it out.
    pub fn of(&self, seed: [u8; 32], line: Line, now_ms: u64) -> Places {
        let mut all = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        let known = all.entry((seed, line)).or_default();
        known.asked_at_ms = now_ms;
        known.places.clone()
    }

    /// Forgets those that nobody needs any more. People also ask about a queue that has just been turned off.
    pub fn sweep(&self, now_ms: u64) {
        let mut all = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, known| now_ms < known.asked_at_ms + KEPT_MS);
    }
}

fn place_among(places: &[u32], nth: u32) -> Option<u32> {
    places.get(nth.saturating_sub(1) as usize).copied()
}

/// The place of a number; none before the draw. If the draw has not been worked out yet, the error is its empty cell.
pub(super) fn known_place(app: &App, queue: &Queue, number: Number, now_ms: u64) -> Result<Option<u32>, Places> {
    let Number { line, nth } = number;
    if queue.drawn_at_ms.is_none() || nth > queue.line(line).drawn {
        return Ok(queue.drawn_at_ms.map(|_| nth));
    }
    let draw = app.lobby.draws.of(queue.seed, line, now_ms);
    draw.get().map(|places| place_among(places, nth)).ok_or(draw)
}

/// Like [`known_place`], but works out the draw if necessary.
pub(super) async fn place(app: &App, queue: &Queue, number: Number) -> Result<Option<u32>, Problem> {
    let draw = match known_place(app, queue, number, app.now_ms()) {
        Ok(place) => return Ok(place),
        Err(draw) => draw,
    };
    let (seed, line, people) = (queue.seed, number.line.name(), queue.line(number.line).drawn);
    let work = || app.lobby.draws.workers.read(move || places(&hex(&seed), line, people));
    Ok(place_among(draw.get_or_try_init(work).await?, number.nth))
}
