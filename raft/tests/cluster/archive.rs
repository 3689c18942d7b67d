//! The archive's files: replicated, repaired, copied before a node may vote, and part of a backup.

use std::sync::Arc;
use std::time::Duration;

use booking::Record;
use booking::operations::archive::{ArchivePolicy, ArchiveSegment};
use raft::{Cluster, Dependencies, Error, Options};
use storage::{Disk, MemDisk};

use crate::files::{path, wait_until_replicated};
use crate::harness::{Harness, address, restore, stable_leader, wait_for};

fn eager(options: &mut Options) {
    stable_leader(options);
    options.archive = ArchivePolicy { age_ms: 0, records_max: 3, ..options.archive };
    (options.archive_every, options.scrub_every) = (Duration::from_millis(20), Duration::from_millis(100));
}

async fn fill_segment(h: &Harness) -> Arc<ArchiveSegment> {
    for n in 1..=4 {
        h.make_organization(0, n).await.unwrap();
    }
    wait_for("a segment", || h.node(0).state().archive_segments().next().cloned()).await
}

async fn numbers(node: &Cluster, segment: &ArchiveSegment) -> Result<Vec<u64>, Error> {
    let number = |(_, record)| if let Record::AuditEntry(entry) = record { entry.id.number } else { 0 };
    Ok(node.read_segment(segment).await?.into_iter().map(number).collect())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn damage_is_repaired_before_anyone_reads_the_segment() {
    let h = Harness::with_options(3, eager).await;
    let segment = fill_segment(&h).await;
    wait_until_replicated(&h, &segment.file).await;
    assert!(h.disks[0].flip_bit(&path(&segment.file), 20, 1));
    h.disks[1].remove(&path(&segment.file)).unwrap();
    wait_until_replicated(&h, &segment.file).await;
    assert_eq!(numbers(h.node(1), &segment).await, Ok(vec![1, 2, 3]));
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_votes_only_once_it_has_the_archive() {
    let h = Harness::unjoined(2, eager).await;
    h.node(0).initialize().await.unwrap();
    let segment = fill_segment(&h).await;
    h.disks[1].set_capacity(Some(storage::FREE_BYTES_MIN));
    let id = h.node(0).add_learner(&address(1).to_string()).await.unwrap();
    wait_for("a failed copy", || (h.node(1).metrics().segments_missing == 1).then_some(())).await;
    assert!(h.node(0).promote(id).await.unwrap_err().to_string().contains("copying files"));
    h.disks[1].set_capacity(None);
    h.promote(id).await;
    assert!(h.disks[1].contents(&path(&segment.file)).is_some());
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_has_the_archive_and_a_lost_segment_is_reported() {
    let (h, folder) = (Harness::unjoined(2, eager).await, tempfile::tempdir().unwrap());
    h.node(0).initialize().await.unwrap();
    let segment = fill_segment(&h).await;
    let missing_from_backup = async |name| {
        let file = folder.path().join(name);
        Box::pin(h.node(0).backup(&file)).await.unwrap().1.segments
    };
    assert_eq!(Box::pin(missing_from_backup("whole")).await, 0);
    assert!(h.disks[0].flip_bit(&path(&segment.file), 20, 1));
    assert_eq!(numbers(h.node(0), &segment).await, Err(Error::SegmentMissing));
    assert_eq!(Box::pin(missing_from_backup("incomplete")).await, 1);
    wait_for("a report", || (h.node(0).metrics().segments_missing == 1).then_some(())).await;
    h.join(1).await;

    let disk: Arc<dyn Disk> = Arc::new(MemDisk::new());
    restore(&disk, &folder.path().join("whole")).unwrap();
    let (options, dependencies) = (h.options(0), Dependencies { disk, ..h.dependencies(0) });
    h.shutdown().await;
    let restored = Cluster::start(options, dependencies).await.unwrap();
    assert_eq!(numbers(&restored, &segment).await, Ok(vec![1, 2, 3]));
    restored.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_segment_that_only_the_leader_lacks_is_not_taken_for_lost() {
    let h = Harness::unjoined(3, eager).await;
    h.node(0).initialize().await.unwrap();
    h.join(1).await;
    let segment = fill_segment(&h).await;
    for full in [0, 2] {
        h.disks[full].set_capacity(Some(storage::FREE_BYTES_MIN));
    }
    h.disks[0].remove(&path(&segment.file)).unwrap();
    let id = h.node(0).add_learner(&address(2).to_string()).await.unwrap();
    wait_for("a failed copy", || (h.node(2).metrics().segments_missing == 1).then_some(())).await;
    assert!(h.node(0).promote(id).await.unwrap_err().to_string().contains("copying files"));
    h.shutdown().await;
}
