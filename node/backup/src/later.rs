//! Reads what a history has after the moment that was restored, and turns it into commands for the restored cluster.

use std::path::Path;

use booking::ids::OrderId;
use booking::operations::backups::lost_changes::collecting::LostLog;
use booking::selling::orders::Order;
use booking::{Command, State};
use raft::DetachedState;

use crate::names::Snapshot;
use crate::replay::{Replay, Until};
use crate::{Error, History, OnProgress, Repository};

const END: Until = Until { index: u64::MAX, at_ms: u64::MAX };

/// The last that the restored cluster knows of a history.
#[derive(Debug, Clone, Copy)]
pub enum Known {
    Index(u64),
    TimeMs(u64),
}

impl Known {
    fn includes(self, snapshot: &Snapshot) -> bool {
        match self {
            Self::Index(index) => snapshot.index <= index,
            Self::TimeMs(at_ms) => snapshot.at_ms <= at_ms,
        }
    }

    const fn until(self) -> Until {
        match self {
            Self::Index(index) => Until { index, ..END },
            Self::TimeMs(at_ms) => Until { at_ms, ..END },
        }
    }
}

/// The end of a history, and its commands since what is known.
pub struct Later {
    pub state: DetachedState,
    pub lost: LostLog,
}

/// `Ok(None)` if the result says that the backup is damaged.
fn unless_damaged<T>(result: Result<T, Error>) -> Result<Option<T>, Error> {
    if matches!(result, Err(Error::Damaged(_))) { Ok(None) } else { result.map(Some) }
}

/// Where the log is damaged, it goes on from the next snapshot. `scratch` needs room for one. Blocks.
pub async fn read(
    repository: &Repository,
    history: &History,
    known: Known,
    scratch: &Path,
    progress: OnProgress<'_>,
) -> Result<Later, Error> {
    let mut lost = LostLog::new(&history.id);
    let first = history.snapshots.iter().rposition(|snapshot| known.includes(snapshot)).unwrap_or(0);
    let mut reached: Option<DetachedState> = None;
    for snapshot in history.snapshots.iter().skip(first) {
        if reached.as_ref().is_some_and(|state| state.index() >= snapshot.index) {
            continue;
        }
        lost.has_gap |= !known.includes(snapshot);
        // Each state takes as much memory as a node.
        drop(reached.take());
        let loaded = repository.load_snapshot(&history.id, *snapshot, scratch, progress).await;
        let Some(state) = unless_damaged(loaded)?.map(|state| reached.insert(state)) else { continue };
        let segments = repository.log_segments_after(&history.id, snapshot.index).await?;
        let replay = Replay { repository, history: &history.id, segments: &segments, progress };
        if known.includes(snapshot) {
            unless_damaged(replay.run(state, known.until(), None, |_, _| {}).await)?;
        }
        unless_damaged(replay.run(state, END, Some(&mut lost), |_, _| {}).await)?;
        lost.has_gap |= segments.last().is_some_and(|last| last.last > state.index());
    }
    let state = reached.ok_or_else(|| Error::Damaged("its later snapshots cannot be used".to_owned()))?;
    Ok(Later { state, lost })
}

/// Recalls the orders of the segments that `other` does not have in the same form, so that every order in which the two
/// can differ is in memory. Returns false if a file was missing. Blocks.
pub async fn recall_differences(
    repository: &Repository,
    state: &mut DetachedState,
    other: &State,
) -> Result<bool, Error> {
    let all = state.state().order_segments(0..u64::MAX);
    let differing = all.filter(|one| other.order_segment(one.number()) != Some(one));
    let differing: Vec<_> = differing.filter(|one| other.archive_gaps().all(|gap| gap.id != one.id)).cloned().collect();
    if differing.is_empty() {
        return Ok(true);
    }
    let (shipped, mut has_all) = (repository.files_of_all_histories().await?, true);
    for segment in differing {
        match shipped.read(segment.file).await? {
            Some(file) => state.recall_segment(&segment, &file).map_err(|error| Error::Damaged(error.to_string()))?,
            None => has_all = false,
        }
    }
    Ok(has_all)
}

/// An order that was paid, exchanged or refunded after the moment that is restored.
pub struct LaterOrder<'a> {
    pub order: &'a Order,
    /// What the restored cluster does not know of. Amounts are in minor units.
    pub paid: i64,
    pub refunded: i64,
    pub exchanges: usize,
}

impl Later {
    /// The commands that bring this to the restored cluster.
    pub fn commands(&self, restored: &State) -> Vec<Command> {
        self.lost.commands(restored, self.state.state(), self.state.index())
    }

    /// Oldest first in each organization.
    pub fn orders(&self, restored: &State) -> Vec<LaterOrder<'_>> {
        let later = self.state.state();
        let all = later.organizations().flat_map(|owner| later.orders_in_memory_of(owner.id, OrderId::ALL));
        all.filter(|order| order.was_paid())
            .filter_map(|order| {
                let known = restored.order(order.id).filter(|known| known.was_paid());
                let paid = order.received() - known.map_or(0, |known| known.received());
                let refunded = order.refunded_amount() - known.map_or(0, |known| known.refunded_amount());
                let exchanges =
                    order.exchanges().len().saturating_sub(known.map_or(0, |known| known.exchanges().len()));
                let is_different =
                    exchanges > 0 || known.is_none_or(|known| known.refunds.len() != order.refunds.len());
                is_different.then_some(LaterOrder { order, paid, refunded, exchanges })
            })
            .collect()
    }
}
