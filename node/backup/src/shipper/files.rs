//! Ships pictures and the archive, and replaces the copy on either side from that on the other.

use std::collections::BTreeSet;

use booking::{FileSet, State};
use raft::{Cluster, FileHash};
use tokio::time::{Instant, sleep};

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
            && let Some(bytes) = cluster.file_of_copy(hash).await?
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

/// Brings back the segments that no node has, if the backup has them. Every node does so, because a file can be given
/// up on any of them, and only after it has looked.
pub(super) async fn recover_lost_segments(shipper: &Shipper) -> ! {
    let Shipper { cluster, intervals, .. } = shipper;
    let (mut tried, mut due_at) = (BTreeSet::new(), Instant::now());
    loop {
        sleep(intervals.ship).await;
        let lost: BTreeSet<FileHash> = cluster.lost_segments().iter().map(|segment| segment.file).collect();
        if lost == tried && Instant::now() < due_at {
            continue;
        }
        let lacking = Box::pin(recover(shipper, &lost)).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "cannot bring back the lost files of the archive from the backup; will retry");
            BTreeSet::new()
        });
        cluster.set_files_not_in_backup(lacking);
        (tried, due_at) = (lost, Instant::now() + intervals.check);
    }
}

/// Returns those of the files that the backup lacks.
async fn recover(shipper: &Shipper, lost: &BTreeSet<FileHash>) -> Result<BTreeSet<FileHash>, Error> {
    let mut lacking = BTreeSet::new();
    let Some(backup) = shipper.cluster.state().backup().cloned().filter(|_| !lost.is_empty()) else {
        return Ok(lacking);
    };
    let repository = shipper.open(&backup.settings).await?;
    let copies = repository.files_of_all_histories().await?;
    for file in lost {
        if let Some(bytes) = copies.read(*file).await? {
            shipper.cluster.store_file(bytes.into()).await?;
            tracing::info!("brought a lost file of the archive back from the backup");
        } else {
            lacking.insert(*file);
        }
    }
    Ok(lacking)
}
