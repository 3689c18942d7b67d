//! Decides which showtimes get a frame on a tick. A node sends only so many frames a second, and the showtimes that are
//! changing share them equally, so a crowd at one showtime does not delay the few who watch another.

use std::collections::BTreeMap;
use std::time::Duration;

use booking::ids::ShowtimeId;
use tokio::time::Instant;

/// Shortest time between two frames of a showtime.
pub const TICK: Duration = Duration::from_millis(50);
/// Longest time between two frames of a showtime that has changes. It takes precedence over the limit below.
const FRAME_INTERVAL_MAX: Duration = Duration::from_secs(2);
/// Without a limit, viewers slow down sales, and slow sales keep more viewers on the map.
const FRAMES_PER_S_PER_THREAD: u32 = 4_000;
/// Beyond this many frames a second a showtime's viewers get fewer, because writing them can cost as much as selling.
const FRAMES_PER_S_PER_SHOWTIME: u32 = 1_000;
/// The longest pause for that reason. Nobody chooses a seat more quickly.
const UNNOTICED_PAUSE: Duration = Duration::from_millis(250);

/// Remembers which showtimes have had their share of frames for now.
pub struct FramePacer {
    threads: usize,
    paused_until: BTreeMap<ShowtimeId, Instant>,
}

impl FramePacer {
    /// `threads` is the number of threads that write to the sockets.
    pub fn new(threads: usize) -> Self {
        Self { threads: threads.max(1), paused_until: BTreeMap::new() }
    }

    /// Takes the showtimes that have changes, each with its number of viewers, and returns those that get a frame now.
    pub fn select(&mut self, now: Instant, changed: impl Iterator<Item = (ShowtimeId, usize)>) -> Vec<ShowtimeId> {
        self.paused_until.retain(|_, until| now < *until);
        let due: Vec<_> = changed.filter(|(showtime, _)| !self.paused_until.contains_key(showtime)).collect();
        let sharing = self.paused_until.len() + due.iter().filter(|(_, viewers)| *viewers > 0).count();
        for (showtime, viewers) in due.iter().filter(|(_, viewers)| *viewers > 0) {
            let time_for =
                |frames: usize, per_s| Duration::from_secs(1) / per_s * frames.try_into().unwrap_or(u32::MAX);
            let shared = time_for(viewers.saturating_mul(sharing).div_ceil(self.threads), FRAMES_PER_S_PER_THREAD);
            let own = time_for(*viewers, FRAMES_PER_S_PER_SHOWTIME).min(UNNOTICED_PAUSE);
            self.paused_until.insert(*showtime, now + shared.clamp(own, FRAME_INTERVAL_MAX));
        }
        due.into_iter().map(|(showtime, _)| showtime).collect()
    }

    /// Makes the next `select` return every showtime that has changes.
    pub fn end_pauses(&mut self) {
        self.paused_until.clear();
    }
}
