//! People who want to join the same queue through this node are numbered by one command. The first goes at once, and
//! whoever comes meanwhile waits for the next, half a second later.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use booking::command::{Actor, JoinQueue, Joiner, Request};
use booking::ids::{OrganizationId, ShowtimeId};
use booking::limits::JOINERS_MAX;
use booking::queues::Joined;
use raft::Tasks;
use tokio::sync::oneshot;
use tokio::time::Instant;

use crate::app::{App, BEHIND};
use crate::idempotency;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};

const EVERY: Duration = Duration::from_millis(500);
/// People who wait to be numbered, for each queue.
const WAITING_MAX: usize = 10 * JOINERS_MAX;

/// A queue: whose it is, its showtime, and its serial number.
pub(super) type Key = (OrganizationId, ShowtimeId, u64);
type Waiting = Vec<(Joiner, oneshot::Sender<Result<Joined, Problem>>)>;

#[derive(Default)]
pub(super) struct Batches {
    /// A queue is here as long as a task works for it.
    waiting: Mutex<HashMap<Key, Waiting>>,
    tasks: Tasks,
}

impl Batches {
    fn lock(&self) -> MutexGuard<'_, HashMap<Key, Waiting>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The next batch. None ends the task.
    fn next(&self, key: Key) -> Option<Waiting> {
        let mut all = self.lock();
        let waiting = all.get_mut(&key)?;
        if waiting.is_empty() {
            all.remove(&key);
            return None;
        }
        Some(waiting.drain(..waiting.len().min(JOINERS_MAX)).collect())
    }
}

/// Has somebody numbered, and waits until this node's state shows it.
pub(super) async fn join(app: &App, key: Key, joiner: Joiner) -> Result<Joined, Problem> {
    let (tell, told) = oneshot::channel();
    let is_first = {
        let mut all = app.lobby.batches.lock();
        let is_first = !all.contains_key(&key);
        let waiting = all.entry(key).or_default();
        if waiting.len() >= WAITING_MAX {
            return Err(Kind::RateLimited.detail("too many people are joining at once: try again in a moment"));
        }
        waiting.push((joiner, tell));
        is_first
    };
    if is_first {
        // A task of its own, so that a caller who hangs up does not take the others along.
        app.lobby.batches.tasks.spawn(work(app.clone(), key));
    }
    told.await.unwrap_or_else(|_| Err(Kind::OutcomeUnknown.problem()))
}

async fn work(app: App, key: Key) {
    while let Some(batch) = app.lobby.batches.next(key) {
        let (began, is_full) = (Instant::now(), batch.len() == JOINERS_MAX);
        let (people, listeners): (Vec<_>, Vec<_>) = batch.into_iter().unzip();
        let outcomes = number(&app, key, people).await;
        for (nth, listener) in listeners.into_iter().enumerate() {
            let outcome = outcomes.as_ref().map_err(Problem::clone).map(|all| all.get(nth).copied());
            drop(listener.send(outcome.and_then(|one| one.ok_or_else(|| Kind::Internal.problem()))));
        }
        if !is_full {
            tokio::time::sleep_until(began + EVERY).await;
        }
    }
}

async fn number(app: &App, (organization, showtime, serial): Key, people: Vec<Joiner>) -> Result<Vec<Joined>, Problem> {
    let command = JoinQueue { showtime, serial, people };
    let request = Request { actor: Actor::Buyer, idempotency: Some(idempotency::minted()), command, origin: None };
    let answer = app.cluster.propose(organization, request).await?;
    let outcomes = answer.reply()?.to_vec();
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    Ok(outcomes)
}
