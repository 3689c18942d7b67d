//! The draw: which place each number gets. `deploy/queue.md` describes it so that anybody can repeat it, so it must never
//! change. Each node works it out once and keeps four bytes a person.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, Mutex, PoisonError};

use booking::State;
use booking::queues::{Line, Number, Queue};
use sha2::{Digest, Sha256};
use tokio::sync::OnceCell;

use crate::app::App;
use crate::hex::hex;
use crate::problem::Problem;
use crate::readers::Readers;

/// Draws that wait to be worked out.
const WAITING_MAX: usize = 200;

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

/// The draws that somebody has asked this node about.
pub(super) struct Draws {
    known: Mutex<HashMap<([u8; 32], Line), Places>>,
    workers: Readers,
}

impl Default for Draws {
    fn default() -> Self {
        Self { known: Mutex::default(), workers: Readers::of("draws", WAITING_MAX) }
    }
}

impl Draws {
    /// Forgets those of queues that are off or gone.
    pub(super) fn sweep(&self, state: &State) {
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        if !known.is_empty() {
            let on = state.queues().filter(|(_, queue)| queue.settings.is_on);
            let seeds: HashSet<[u8; 32]> = on.map(|(_, queue)| queue.seed).collect();
            known.retain(|(seed, _), _| seeds.contains(seed));
        }
    }
}

/// The place of a number; none before the draw.
pub(super) async fn place(app: &App, queue: &Queue, Number { line, nth }: Number) -> Result<Option<u32>, Problem> {
    let people = queue.line(line).drawn;
    if queue.drawn_at_ms.is_none() || nth > people {
        return Ok(queue.drawn_at_ms.map(|_| nth));
    }
    let (draws, seed) = (&app.lobby.draws, queue.seed);
    let known = draws.known.lock().unwrap_or_else(PoisonError::into_inner).entry((seed, line)).or_default().clone();
    let all = known.get_or_try_init(|| draws.workers.read(move || places(&hex(&seed), line.name(), people))).await?;
    Ok(all.get(nth.saturating_sub(1) as usize).copied())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_in_the_manual_holds() {
        let manual = include_str!("../../../deploy/queue.md");
        let seed = "ab".repeat(32);
        let drawn: Vec<String> = places(&seed, "public", 5).iter().map(u32::to_string).collect();
        assert!(manual.contains(&seed_hash(&seed)) && manual.contains(&drawn.join(", ")), "{drawn:?}");
    }

    #[test]
    fn every_place_is_given_once_and_coming_early_gains_nothing() {
        let people = 10_000;
        let drawn = places("seed", "public", people);
        let mut sorted = drawn.clone();
        sorted.sort_unstable();
        assert!(sorted.into_iter().eq(1..=people));
        // Spearman's rank correlation.
        let squares: f64 = (1..).zip(&drawn).map(|(number, place)| f64::from(place.abs_diff(number)).powi(2)).sum();
        let correlation = 1.0 - 6.0 * squares / (f64::from(people).powi(3) - f64::from(people));
        assert!(correlation.abs() < 0.05, "{correlation}");
    }
}
