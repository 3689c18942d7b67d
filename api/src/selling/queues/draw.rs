//! The lottery draw, which maps each queue number to a position. `docs/api/queue.md` documents the algorithm so that
//! anyone can reproduce it, so it must never change. Each node calculates a draw once and caches it, at four bytes per
//! person.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use booking::selling::queues::{Line, Number, Queue};
use sha2::{Digest, Sha256};
use tokio::sync::OnceCell;

use crate::app::App;
use crate::http::blocking_pool::BlockingPool;
use crate::http::problem::Problem;

/// The most draws that may be waiting to be calculated. Requests that need a further draw fail with 429.
const WAITING_MAX: usize = 200;
/// How long a draw stays cached after the last request for it.
pub const CACHE_TTL_MS: u64 = 600_000;

/// The commitment to a seed, which is published before the draw.
pub fn seed_hash(seed: &str) -> String {
    hex::encode(Sha256::digest(seed))
}

/// The positions of the queue numbers from 1 to `people`, in the order of the numbers.
///
/// The number of participants is part of each hash that is sorted, so even someone who knows the seed cannot tell in
/// advance which number will come first.
pub fn positions(seed: &str, line: &str, people: u32) -> Vec<u32> {
    let common = Sha256::new().chain_update(format!("{seed}:{line}:{people}:"));
    let lot = |number: u32| -> [u8; 32] { common.clone().chain_update(number.to_string()).finalize().into() };
    let mut lots: Vec<([u8; 32], u32)> = (1..=people).map(|number| (lot(number), number)).collect();
    lots.sort_unstable();
    let mut by_number = vec![0; lots.len()];
    for (position, (_, number)) in (1..).zip(lots) {
        if let Some(slot) = by_number.get_mut(number as usize - 1) {
            *slot = position;
        }
    }
    by_number
}

type PositionsCell = Arc<OnceCell<Vec<u32>>>;

#[derive(Default)]
struct CachedDraw {
    positions: PositionsCell,
    last_used_ms: u64,
}

/// A cache of the draws that this node has been asked for.
pub struct DrawCache {
    entries: Mutex<HashMap<([u8; 32], Line), CachedDraw>>,
    workers: BlockingPool,
}

impl Default for DrawCache {
    fn default() -> Self {
        Self { entries: Mutex::default(), workers: BlockingPool::new("draws", WAITING_MAX) }
    }
}

impl DrawCache {
    /// The cache cell for a line's draw. It is empty until the draw has been calculated.
    pub fn cell(&self, seed: [u8; 32], line: Line, now_ms: u64) -> PositionsCell {
        let mut all = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        let entry = all.entry((seed, line)).or_default();
        entry.last_used_ms = now_ms;
        entry.positions.clone()
    }

    /// Evicts draws that have not been requested recently. Eviction depends on the last request rather than on the
    /// queue's state, because people still poll a queue that has just been turned off.
    pub fn sweep(&self, now_ms: u64) {
        let mut all = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, entry| now_ms < entry.last_used_ms + CACHE_TTL_MS);
    }
}

fn position_among(by_number: &[u32], nth: u32) -> Option<u32> {
    by_number.get(nth.saturating_sub(1) as usize).copied()
}

/// The position of a queue number, or `None` before the draw. If the draw has taken place but this node has not
/// calculated it yet, the error is its empty cache cell.
pub(super) fn cached_position(
    app: &App,
    queue: &Queue,
    number: Number,
    now_ms: u64,
) -> Result<Option<u32>, PositionsCell> {
    let Number { line, nth } = number;
    if !queue.is_drawn(line) || nth > queue.line(line).drawn {
        return Ok(queue.is_drawn(line).then_some(nth));
    }
    let draw = app.selling.waiting_room.draws.cell(queue.seed, line, now_ms);
    draw.get().map(|by_number| position_among(by_number, nth)).ok_or(draw)
}

/// Like [`cached_position`], but calculates the draw if necessary.
pub(super) async fn position(app: &App, queue: &Queue, number: Number) -> Result<Option<u32>, Problem> {
    let draw = match cached_position(app, queue, number, app.now_ms()) {
        Ok(position) => return Ok(position),
        Err(draw) => draw,
    };
    let (seed, line, people) = (queue.seed, number.line.name(), queue.line(number.line).drawn);
    let work = || app.selling.waiting_room.draws.workers.run(move || positions(&hex::encode(seed), line, people));
    Ok(position_among(draw.get_or_try_init(work).await?, number.nth))
}
