//! Blocks that release themselves some time before their showtime begins, as house seats do.

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::command::rejection::Rejection;
use crate::command::text;
use crate::ids::{BlockId, ShowtimeId};
use crate::limits;
use crate::selling::holds::expire_due;
use crate::state::{Context, State};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Release {
    pub minutes_before: u32,
    /// Follows the showtime. `None` while that is called off, or is about to change.
    pub at_ms: Option<u64>,
}

impl Release {
    pub(super) fn new(showtime: &Showtime, minutes_before: u32) -> Self {
        let at_ms = showtime.details.starts_at_ms.saturating_sub(u64::from(minutes_before) * 60_000);
        Self { minutes_before, at_ms: (!showtime.is_called_off() && showtime.pending.is_none()).then_some(at_ms) }
    }

    pub(super) fn is_due(self, now_ms: u64) -> bool {
        self.at_ms.is_some_and(|at_ms| at_ms <= now_ms)
    }
}

pub(super) fn check(minutes_before: Option<u32>) -> Result<(), Rejection> {
    text::between("release_minutes_before", minutes_before.unwrap_or(0), 0, limits::BLOCK_RELEASE_MINUTES_MAX)
}

/// Runs after a showtime has changed.
pub(crate) fn follow_showtime(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let Some(showtime) = state.showtime(id) else { return };
    let changed = state.blocks_of(id).filter_map(|block| {
        let release = Release::new(showtime, block.release.as_ref()?.minutes_before);
        (*block.release != Some(release)).then_some((block.id, release))
    });
    for (block, release) in changed.collect::<Vec<_>>() {
        state.blocks.all.update(&mut cx.journal, block, |block| *block.release = Some(release));
    }
}

fn next(state: &State) -> Option<(u64, BlockId)> {
    state.blocks.all.index().releases.first().map(|(key, ())| *key)
}

pub(crate) fn next_ms(state: &State) -> Option<u64> {
    next(state).map(|(at_ms, _)| at_ms)
}

/// Releases one block that is due, since a block can have thousands of places.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = next(state).filter(|(at_ms, _)| *at_ms <= cx.now_ms).and_then(|(_, id)| state.block(id));
    if let Some((id, showtime)) = due.map(|block| (block.id, block.showtime)) {
        expire_due(state, cx, showtime);
        super::remove(state, cx, id);
    }
}
