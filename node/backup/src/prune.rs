//! Deletes what is not needed to restore any moment of the last days. Pruning that is interrupted leaves every kept
//! moment restorable, and the next pruning finishes it.

use std::collections::BTreeSet;
use std::ops::Range;

use booking::limits::DAY_MS;
use futures_util::{StreamExt as _, TryStreamExt as _};
use raft::FileHash;

use crate::names::{self, LogSegment};
use crate::store::Listing;
use crate::{Error, History, Repository};

const DELETIONS_AT_ONCE: usize = 4;

/// Prunes the history `own`, and deletes other histories that ended before the kept days. `in_use` are the files of
/// the current state.
pub async fn prune(
    repository: &Repository,
    own: &str,
    keep_days: u16,
    now_ms: u64,
    in_use: &[FileHash],
) -> Result<(), Error> {
    let histories = repository.histories().await?;
    // Days count only if they have a snapshot. So a clock that leaps ahead, or a long outage, costs one day at most.
    let times = histories.iter().flat_map(|history| &history.snapshots).map(|snapshot| snapshot.at_ms);
    let days: BTreeSet<u64> = times.filter(|at_ms| !is_future(*at_ms, now_ms)).map(|at_ms| at_ms / DAY_MS).collect();
    let Some(oldest_day) = days.iter().rev().nth(usize::from(keep_days).saturating_sub(1)) else { return Ok(()) };
    let cutoff_ms = now_ms.saturating_sub(u64::from(keep_days) * DAY_MS).min(oldest_day * DAY_MS);
    if histories.iter().all(|history| history.id != own) {
        return Ok(());
    }
    for history in &histories {
        if history.id == own {
            prune_own(repository, history, cutoff_ms..now_ms, in_use).await?;
        } else if history.until_ms < cutoff_ms {
            // The snapshots go last, because only they make the history known.
            for kind in [names::LOG, names::FILES, names::PARTS, names::SECRETS, names::SNAPSHOTS] {
                delete(repository, repository.store.list(names::all(kind, &history.id)).await?).await?;
            }
        }
    }
    Ok(())
}

/// Whether the time was wrong when something was shipped. Its age then follows from what came after it.
const fn is_future(at_ms: u64, now_ms: u64) -> bool {
    at_ms > now_ms + DAY_MS
}

async fn prune_own(
    repository: &Repository,
    history: &History,
    Range { start: cutoff_ms, end: now_ms }: Range<u64>,
    in_use: &[FileHash],
) -> Result<(), Error> {
    let id = &history.id;
    // Counted from the oldest, so that a cluster time that was set back does not make new snapshots look old.
    let dated = history.snapshots.iter().filter(|snapshot| !is_future(snapshot.at_ms, now_ms));
    let Some(base) = dated.take_while(|snapshot| snapshot.at_ms <= cutoff_ms).last() else { return Ok(()) };
    for (kind, before) in [
        (names::SNAPSHOTS, names::at_index(names::SNAPSHOTS, id, base.index)),
        (names::PARTS, names::at_index(names::PARTS, id, base.index)),
        (names::LOG, LogSegment::bound(id, base.index + 1)),
    ] {
        delete(repository, repository.store.list(Listing { before: Some(before), ..names::all(kind, id) }).await?)
            .await?;
    }
    let mut kept: BTreeSet<String> = in_use.iter().map(|hash| repository.file_tag(hash)).collect();
    let mut keeps_future = false;
    for snapshot in history.snapshots.iter().filter(|snapshot| *snapshot >= base) {
        keeps_future |= is_future(snapshot.at_ms, now_ms);
        kept.extend(repository.manifest(id, *snapshot).await?.pictures);
    }
    let pictures = repository.files(id).await?.into_values();
    let is_old = |at_ms: u64| at_ms < base.at_ms || (is_future(at_ms, now_ms) && !keeps_future);
    let unused = pictures.filter(|file| is_old(file.shipped_at_ms) && !kept.contains(&file.tag));
    delete(repository, unused.map(|file| file.name(id)).collect()).await
}

async fn delete(repository: &Repository, names: Vec<String>) -> Result<(), Error> {
    let deletions = futures_util::stream::iter(names).map(|name| async move { repository.store.delete(&name).await });
    deletions.buffer_unordered(DELETIONS_AT_ONCE).try_collect().await
}
