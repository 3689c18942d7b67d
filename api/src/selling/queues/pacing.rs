//! Once a second, the leader advances every queue that is due. The latency of those commands measures the cluster's
//! load: the admission rate is halved when they are slow, and otherwise recovers by ten percentage points a second.
//! Those who wait are told how often to ask for their position.

use std::convert::Infallible;
use std::time::Duration;

use booking::command::MoveQueue;
use booking::ids::ShowtimeId;
use booking::limits::ADMISSION_RATE_MAX;
use booking::selling::queues::Settings;
use futures_util::future::join_all;
use tokio::time::{Instant, MissedTickBehavior, interval};

use crate::app::{App, idempotent_node_request};

const TICK_INTERVAL: Duration = Duration::from_secs(1);
/// If a tick's commands take longer than this, the admission rate is halved, because buyers would notice the delay.
const SLOW_THRESHOLD: Duration = Duration::from_millis(250);
const HEALTH_MIN: u8 = 10;
const REFRESH_S: u32 = 10;
const REFRESH_MIN_S: u32 = 2;
const REFRESH_MAX_S: u32 = 60;

/// The seconds until somebody should ask again. `ahead` is `None` unless they are waiting with a position.
pub fn refresh_seconds(settings: &Settings, ahead: Option<u32>) -> u32 {
    let Some(ahead) = ahead else { return REFRESH_S };
    let shortest_wait_s = |rate_per_minute: u32| ahead.saturating_mul(60) / rate_per_minute.max(1);
    // People far back ask less often, because polls take CPU time away from sales. Staff may change the settings
    // meanwhile, so the pause must end before the turn could come at any pace.
    let longest = shortest_wait_s(ADMISSION_RATE_MAX).clamp(REFRESH_S, REFRESH_MAX_S);
    (shortest_wait_s(settings.rate_per_minute) / 2).clamp(REFRESH_MIN_S, longest)
}

pub fn health_after(before: u8, was_quick: bool) -> u8 {
    if was_quick { (before + 10).min(100) } else { (before / 2).max(HEALTH_MIN) }
}

pub(crate) async fn run(app: &App) -> Infallible {
    let (mut ticker, mut health) = (interval(TICK_INTERVAL), 100);
    ticker.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        ticker.tick().await;
        let due: Vec<ShowtimeId> = {
            let (is_leader, now_ms) = (app.cluster.is_leader(), app.now_ms());
            app.selling.waiting_room.draws.sweep(now_ms);
            let state = app.cluster.state();
            state.queues().map(|(id, _)| id).filter(|id| is_leader && state.queue_is_due(*id, now_ms)).collect()
        };
        let started = Instant::now();
        let moved = join_all(due.into_iter().map(|showtime| {
            let command = MoveQueue { showtime, health, seed: rand::random() };
            app.cluster.propose(None, idempotent_node_request(command))
        }));
        // A failed command needs no retry: its queue is still due at the next tick.
        let all_moved = moved.await.iter().all(Result::is_ok);
        health = health_after(health, all_moved && started.elapsed() < SLOW_THRESHOLD);
    }
}
