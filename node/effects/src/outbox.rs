//! What is to be done outside, of one kind: followed by the feed, tried by turns, again after a growing pause.
//! Deliberately not here: how it is done (`tasks`, `letters`, `webhooks`), whose turn it is (`turns`).

use std::time::Duration;

use booking::{Change, State};
use futures_util::stream::{AbortHandle, Abortable, FuturesUnordered};
use futures_util::{FutureExt, StreamExt};
use raft::Cluster;
use tokio::time::Instant;

use crate::Pace;
use crate::turns::{Left, Turns};

/// Things read from the state at one time: it cannot be written meanwhile.
const READ_AT_ONCE: usize = 1_000;

/// A kind of thing that is to be done outside.
pub(crate) trait Kind {
    /// Its name.
    type Id: Copy + Ord;
    /// Whose turn it takes.
    type Lane: Copy + Ord;
    /// Where it goes.
    type Place: Copy + Ord;

    /// What of this kind is different, or new.
    fn changed(change: &Change) -> Option<Self::Id>;
    /// Those that a change to something else concerns.
    fn affected(_cluster: &Cluster, _change: &Change) -> Vec<Self::Id> {
        Vec::new()
    }
    /// All there are after one, in their order.
    fn after(state: &State, last: Option<Self::Id>) -> impl Iterator<Item = Self::Id>;
    /// Whose turn it takes, and where it goes; none if there is nothing to do, or not any more.
    fn lane(&self, state: &State, id: Self::Id) -> Option<(Self::Lane, Self::Place)>;
    /// How long it is not to be tried at all.
    fn rests(&self, _state: &State, _id: Self::Id) -> Duration {
        Duration::ZERO
    }
    /// Tries it once, known since then, for the so many-th time; returns what is left to be done.
    fn attempt(&self, id: Self::Id, nth: (Instant, u32)) -> impl Future<Output = Left> + Send;
}

/// Does all there is and comes, until dropped.
pub(crate) async fn work<K: Kind>(cluster: &Cluster, kind: &K, pace: &Pace) {
    let mut turns = Turns::default();
    let mut running = FuturesUnordered::new();
    let mut feed = cluster.subscribe();
    read_all(cluster, kind, &mut turns);
    loop {
        while let Some((id, nth)) = turns.take(pace, Instant::now()) {
            let (handle, registration) = AbortHandle::new_pair();
            let Some(known) = turns.start((id, nth), handle) else { continue };
            let attempt = Abortable::new(kind.attempt(id, (known.since, known.attempts)), registration);
            running.push(attempt.map(move |left| ((id, nth), left)));
        }
        let due = turns.next_due(pace);
        let next_is_due = async {
            match due {
                Some(due) => tokio::time::sleep_until(due).await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            biased;
            item = feed.recv() => match item {
                Ok(item) => {
                    for change in &item.changes {
                        for id in K::changed(change).into_iter().chain(K::affected(cluster, change)) {
                            look(cluster, kind, &mut turns, id);
                        }
                    }
                }
                // Some changes were missed.
                Err(_) => read_all(cluster, kind, &mut turns),
            },
            Some((of, left)) = running.next(), if !running.is_empty() => {
                // What was aborted is known no more, or anew.
                if let Ok(left) = left {
                    turns.over(of, left, pace, Instant::now());
                }
            }
            () = next_is_due => {}
        }
    }
}

/// Perhaps staff want it tried at once: it begins anew, without the pause.
fn look<K: Kind>(cluster: &Cluster, kind: &K, turns: &mut Turns<K::Id, K::Lane, K::Place>, id: K::Id) {
    let state = cluster.state();
    match kind.lane(&state, id) {
        Some(lane) => turns.put(id, lane, Instant::now() + kind.rests(&state, id)),
        None => turns.forget(id),
    }
}

/// Begins anew with what is in the state.
fn read_all<K: Kind>(cluster: &Cluster, kind: &K, turns: &mut Turns<K::Id, K::Lane, K::Place>) {
    turns.forget_all();
    let mut last = None;
    loop {
        let state = cluster.state();
        let page: Vec<K::Id> = K::after(&state, last).take(READ_AT_ONCE).collect();
        for id in &page {
            if let Some(lane) = kind.lane(&state, *id) {
                turns.put(*id, lane, Instant::now() + kind.rests(&state, *id));
            }
        }
        match page.last() {
            Some(id) if page.len() == READ_AT_ONCE => last = Some(*id),
            _ => return,
        }
    }
}

/// The pause after the so many-th attempt: doubled each time, and between a half and the whole of that, so that those that
/// failed together do not come back together.
pub(crate) fn pause((first, last): (Duration, Duration), id: u128, nth: u32) -> Duration {
    let pause = first.saturating_mul(1 << nth.saturating_sub(1).min(20)).min(last);
    // Spread enough by what tells ids apart; no secret, so no random source is needed.
    let mixed = ((id as u64) ^ ((id >> 64) as u64) ^ u64::from(nth)).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 54;
    pause / 2 + pause / 2_048 * (mixed as u32)
}
