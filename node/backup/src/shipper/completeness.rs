//! Checks that the repository has the snapshot and the log that a restore of the present needs. It goes by their names,
//! which is cheap enough to repeat every minute. From a folder, where reading costs no money, it also reads one part of
//! the snapshot. The weekly verification reads everything.

use crate::names::{self, Snapshot};
use crate::store::Listing;
use crate::{Error, Repository, blocking};

/// Fails with [`Error::Damaged`] unless the snapshot is whole, and the log unbroken from there to the index `shipped`.
/// Returns the number of segments since the snapshot.
pub(super) async fn check(
    repository: &Repository,
    history: &str,
    snapshot: Snapshot,
    shipped: u64,
) -> Result<usize, Error> {
    let manifest = repository.manifest(history, snapshot).await?;
    let after = names::at_index(names::PARTS, history, snapshot.index);
    let parts = repository.store.list(Listing { after, ..names::all(names::PARTS, history) }).await?;
    let mut wanted = (0..manifest.parts).map(|number| snapshot.part(history, &manifest.upload, number));
    if let Some(part) = wanted.find(|part| parts.binary_search(part).is_err()) {
        return Err(Error::Damaged(format!("{part} is missing")));
    }
    if !repository.store.is_bucket() {
        let number = u32::from_le_bytes(blocking::random()?) % manifest.parts.max(1);
        repository.get(&snapshot.part(history, &manifest.upload, number)).await?;
    }
    let segments = repository.log_segments_after(history, snapshot.index).await?;
    let reached = segments.iter().fold(snapshot.index, |at, next| if next.first <= at + 1 { next.last } else { at });
    if reached < shipped {
        let until = segments.iter().find(|next| next.last > reached).map_or(shipped, |next| next.first - 1);
        return Err(Error::Damaged(format!("log entries {} to {until} are missing", reached + 1)));
    }
    Ok(segments.len())
}
