//! Once a second, the leader moves on each queue that can move. How long that takes shows how busy the cluster is: the
//! pace halves when it is slow, and recovers by a tenth each second.

use std::convert::Infallible;
use std::time::Duration;

use booking::command::MoveQueue;
use booking::ids::ShowtimeId;
use futures_util::future::join_all;
use tokio::time::{Instant, MissedTickBehavior, interval};

use crate::app::{App, own_request};

const EVERY: Duration = Duration::from_secs(1);
/// Buyers notice when a command takes longer than this.
const SLOW: Duration = Duration::from_millis(250);
const HEALTH_MIN: u8 = 10;

pub fn health_after(before: u8, was_quick: bool) -> u8 {
    if was_quick { (before + 10).min(100) } else { (before / 2).max(HEALTH_MIN) }
}

pub(crate) async fn keep(app: &App) -> Infallible {
    let (mut each, mut health) = (interval(EVERY), 100);
    each.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        each.tick().await;
        let due: Vec<ShowtimeId> = {
            let (leads, now_ms) = (app.cluster.leads(), app.now_ms());
            app.lobby.draws.sweep(now_ms);
            let state = app.cluster.state();
            state.queues().map(|(id, _)| id).filter(|id| leads && state.queue_is_due(*id, now_ms)).collect()
        };
        let began = Instant::now();
        let moved = join_all(due.into_iter().map(|showtime| {
            let command = MoveQueue { showtime, health, seed: rand::random() };
            app.cluster.propose(None, own_request(command))
        }));
        // What failed is still due in a second.
        let all_moved = moved.await.iter().all(Result::is_ok);
        health = health_after(health, all_moved && began.elapsed() < SLOW);
    }
}
