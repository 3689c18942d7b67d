//! Ships pictures and the archive, and replaces the copy on either side from that on the other.

use std::collections::BTreeSet;
use std::convert::Infallible;

use booking::{FileSet, State};
use raft::{Cluster, FileHash};
use tokio::time::sleep;

use super::Shipper;
use crate::names::ShippedFile;
use crate::{Error, FileReader, Repository, blocking};

fn new_name(cluster: &Cluster, repository: &Repository, history: &str, hash: &FileHash) -> String {
    ShippedFile { tag: repository.file_tag(hash), shipped_at_ms: cluster.now_ms() }.name(history)
}

pub(super) async fn ship_missing(
    cluster: &Cluster,
    repository: &Repository,
    history: &str,
    files: &FileSet,
) -> Result<(), Error> {
    let shipped = repository.files_of(history).await?;
    for hash in files.hashes().collect::<BTreeSet<_>>() {
        // A file that no node has is not a failure of shipping. The check for completeness reports it.
        if shipped.names(&hash).is_empty()
            && let Some(bytes) = cluster.file(hash).await?
        {
            repository.put(&new_name(cluster, repository, history, &hash), bytes.into()).await?;
        }
    }
    Ok(())
}

/// Unless it reads all files, it reads one from a folder, and none from a bucket, where reading costs money.
pub(super) async fn find_damaged(
    repository: &Repository,
    shipped: &FileReader<'_>,
    state: &State,
    reads_all: bool,
) -> Result<Vec<FileHash>, Error> {
    let mut present: Vec<FileHash> = state.files().filter(|hash| !shipped.names(hash).is_empty()).collect();
    if !reads_all {
        let nth = u32::from_le_bytes(blocking::random()?) as usize % present.len().max(1);
        present = present.get(nth).filter(|_| !repository.store.is_bucket()).into_iter().copied().collect();
    }
    shipped.unreadable(present, |_| {}).await
}

/// Ships a file over its damaged copy, and reads it back. Returns false if no node has sent it.
pub(super) async fn ship_again(
    cluster: &Cluster,
    repository: &Repository,
    history: &str,
    shipped: &FileReader<'_>,
    hash: FileHash,
) -> Result<bool, Error> {
    let Some(bytes) = cluster.file(hash).await? else { return Ok(false) };
    let name = shipped.names(&hash).last().cloned().unwrap_or_else(|| new_name(cluster, repository, history, &hash));
    repository.put(&name, bytes.into()).await?;
    repository.get(&name).await.map(|_| true)
}

/// While this node leads, it brings back the segments that no node has, if the backup has them.
pub(super) async fn recover_lost_segments(shipper: &Shipper) -> Infallible {
    let Shipper { cluster, intervals, .. } = shipper;
    loop {
        sleep(intervals.ship).await;
        cluster.wait_for_leadership(true).await;
        if !cluster.lost_segments().is_empty() {
            if let Err(error) = Box::pin(recover(shipper)).await {
                tracing::warn!(%error, "cannot bring back the lost files of the archive from the backup; will retry");
            }
            sleep(intervals.check).await;
        }
    }
}

async fn recover(shipper: &Shipper) -> Result<(), Error> {
    let Some(backup) = shipper.cluster.state().backup().cloned() else { return Ok(()) };
    let repository = shipper.open(&backup.settings).await?;
    let shipped = repository.files_of_all_histories().await?;
    for segment in shipper.cluster.lost_segments() {
        if let Some(bytes) = shipped.read(segment.file).await? {
            shipper.cluster.store_file(bytes.into()).await?;
            tracing::info!(orders = segment.orders, "brought a lost file of the archive back from the backup");
        }
    }
    Ok(())
}
