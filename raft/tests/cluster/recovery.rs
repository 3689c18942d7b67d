//! Recovery from disk: power cuts, snapshots, backups, and damaged or torn logs.

use std::sync::Arc;
use std::time::Duration;

use booking::ids::OrganizationId;
use booking::{Command, Request};
use raft::{Cluster, Dependencies, Error, Role};
use storage::{Keep, MemDisk, OsDisk};

use crate::harness::{Harness, make_organization, restore, secret, stable_leader, wait_for};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_power_cut_of_all_nodes_loses_nothing_acknowledged() {
    let mut h = Harness::cluster(3).await;
    let mut next = 0_u128;
    for round in 0..3 {
        for _ in 0..20 {
            next += 1;
            h.make_organization(usize::try_from(next % 3).unwrap(), next).await.unwrap();
        }
        for i in 0..3 {
            h.crash(i, Keep::Random(round * 3 + i as u64)).await;
        }
        for i in 0..3 {
            h.start(i).await;
        }
        h.wait_until_serving(0).await;
        assert_eq!(h.node(0).state().organizations().count() as u128, next);
        h.wait_until_settled().await;
    }
    h.shutdown().await;
}

fn small_snapshots(options: &mut raft::Options) {
    options.snapshot_log_bytes = 20_000;
    options.keep_log_bytes = 5_000;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_fell_behind_the_log_gets_a_snapshot() {
    let mut h = Harness::with_options(3, |options| {
        small_snapshots(options);
        stable_leader(options);
    })
    .await;
    h.make_organization(0, 1).await.unwrap();
    h.wait_until_settled().await;
    h.stop(2).await;
    let mut feed = h.node(1).subscribe();
    for n in 2..=600 {
        h.make_organization(0, n).await.unwrap();
    }
    let mut last = feed.recv().await.unwrap().index;
    while last < h.node(1).applied() {
        let item = feed.recv().await.unwrap();
        assert_eq!(item.index, last + 1, "the feed has no gap");
        last = item.index;
    }
    wait_for("a snapshot", || (h.node(0).status().snapshot > 300).then_some(())).await;
    wait_for("the log to be purged", || (h.node(0).status().log_bytes < 30_000).then_some(())).await;
    h.start(2).await;
    h.wait_until_settled().await;
    assert_eq!(h.node(2).metrics().snapshots_received, 1);
    assert_eq!(h.node(2).state().organizations().count(), 600);
    // The node can also restart from the snapshot that it received.
    h.crash(2, Keep::Nothing).await;
    h.start(2).await;
    h.make_organization(2, 601).await.unwrap();
    h.wait_until_settled().await;
    h.shutdown().await;
}

/// Most clusters never write enough log to trigger a snapshot by size, so they rely on the daily one.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn snapshot_is_made_at_intervals_if_there_was_activity() {
    let an_interval_passes = |h: &Harness| h.clocks.iter().for_each(|clock| clock.advance(8 * 3_600_000));
    // The test ends before the first wipe, which makes a snapshot even without activity.
    let h = Harness::with_options(3, |options| options.snapshot_every = Duration::from_hours(8)).await;
    h.make_organization(0, 1).await.unwrap();
    let first = h.wait_until_settled().await.0;
    assert!(h.running().all(|(_, node)| node.status().snapshot == 0), "the interval has just begun");
    an_interval_passes(&h);
    wait_for("all have one", || h.running().all(|(_, node)| node.status().snapshot >= first).then_some(())).await;
    // Ticks alone do not cause a new snapshot.
    let made = |h: &Harness| h.running().map(|(_, node)| node.metrics().snapshots_made).sum::<u64>();
    assert_eq!(made(&h), 3);
    an_interval_passes(&h);
    let tick = Request::from_node(Command::Tick);
    h.node(0).propose(None, tick).await.unwrap();
    let another = wait_for("another", || (made(&h) > 3).then_some(()));
    assert!(tokio::time::timeout(Duration::from_secs(3), another).await.is_err());
    let second = h.make_organization(0, 2).await.unwrap().index;
    an_interval_passes(&h);
    wait_for("all have a new one", || h.running().all(|(_, node)| node.status().snapshot >= second).then_some(()))
        .await;
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn last_surviving_node_is_recovered_into_a_new_cluster() {
    let folder = tempfile::tempdir().unwrap();
    let mut h = Harness::with_options(3, small_snapshots).await;
    for n in 1..=300 {
        h.make_organization(0, n).await.unwrap();
    }
    wait_for("a snapshot, so that not all is in the log", || (h.node(2).status().purged > 0).then_some(())).await;
    // Write one more entry, which shows that the entries before it are committed.
    h.wait_until_settled().await;
    let index = h.make_organization(0, 301).await.unwrap().index;
    h.wait_until_settled().await;
    for i in 0..3 {
        h.crash(i, Keep::Everything).await;
    }
    let surviving_disk: Arc<dyn storage::Disk> = Arc::new(h.disks[2].clone());
    let file = |name: &str| folder.path().join(name);
    let committed = raft::recover(&surviving_disk, None, &file("certain"), &secret(), false).unwrap();
    assert!(committed.index + committed.unconfirmed >= index && committed.index + 2 >= index, "{committed:?}, {index}");
    let all = raft::recover(&surviving_disk, None, &file("all"), &secret(), true).unwrap();
    assert_eq!((all.index, all.damaged), (committed.index + committed.unconfirmed, None));
    assert!(matches!(
        raft::recover(&(Arc::new(MemDisk::new()) as _), None, &file("none"), &secret(), true),
        Err(Error::NotJoined)
    ));

    let disk: Arc<dyn storage::Disk> = Arc::new(MemDisk::new());
    restore(&disk, &file("all")).unwrap();
    let node = Cluster::start(h.options(0), Dependencies { disk, ..h.dependencies(0) }).await.unwrap();
    for n in 1..=301 {
        assert!(node.propose(OrganizationId(n), make_organization(n)).await.unwrap().replayed, "{n} was acknowledged");
    }
    node.shutdown().await;

    // If the log is lost, recovery falls back to the newest snapshot.
    let log = storage::Disk::list(&h.disks[2], "log").unwrap();
    for name in log.iter().filter(|name| !name.starts_with("spare")) {
        storage::Disk::remove(&h.disks[2], &format!("log/{name}")).unwrap();
    }
    let rest = raft::recover(&surviving_disk, None, &file("rest"), &secret(), true).unwrap();
    assert!(rest.damaged.is_some() && rest.index > 0 && rest.index < index, "{rest:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn digests_are_remembered_and_equal() {
    let h = Harness::cluster(3).await;
    for n in 1..=1_030 {
        h.make_organization(0, n).await.unwrap();
    }
    h.wait_until_settled().await;
    let mut digests = Vec::new();
    for (_, node) in h.running() {
        digests.push(node.digest(Some(1_024)).await.unwrap().unwrap());
    }
    assert!(digests.windows(2).all(|w| w[0] == w[1]) && digests[0].0 == 1_024);
    assert_eq!(h.node(0).digest(Some(7)).await.unwrap(), None);
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_with_a_damaged_log_does_not_participate() {
    let mut h = Harness::cluster(3).await;
    for n in 1..=50 {
        h.make_organization(0, n).await.unwrap();
        if n % 10 == 0 {
            // Keep the early entries out of the last write batch, where a bad record would count as a torn tail.
            h.wait_until_settled().await;
        }
    }
    h.stop(2).await;
    let log = storage::Disk::list(&h.disks[2], "log").unwrap();
    let file = format!("log/{}", log.iter().find(|name| !name.starts_with("spare")).unwrap());
    let text = h.disks[2].contents(&file).unwrap();
    let needle = b"Organization 3";
    let at = text.windows(needle.len()).position(|w| w == needle).unwrap();
    assert!(h.disks[2].flip_bit(&file, at as u64, 0));
    h.start(2).await;
    assert_eq!(h.node(2).status().role, Role::Damaged);
    h.make_organization(1, 51).await.unwrap();
    h.stop(1).await;
    // With one healthy node of three, nothing is committed, because the damaged node neither votes nor accepts entries.
    let alone = tokio::time::timeout(Duration::from_secs(1), h.make_organization(0, 52)).await;
    assert!(!matches!(alone, Ok(Ok(_))));
    h.shutdown().await;
}

/// Flips a bit in the first file of node `i`'s log, at the offset that `find` returns.
fn corrupt_log(h: &Harness, i: usize, find: impl Fn(&[u8]) -> usize) {
    let log = storage::Disk::list(&h.disks[i], "log").unwrap();
    let file = format!("log/{}", log.iter().find(|name| !name.starts_with("spare")).unwrap());
    let at = find(&h.disks[i].contents(&file).unwrap());
    assert!(h.disks[i].flip_bit(&file, at as u64, 0));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn majority_with_torn_tails_elects_the_longest_log() {
    let mut h = Harness::cluster(3).await;
    for n in 1..=5 {
        h.make_organization(0, n).await.unwrap();
    }
    h.wait_until_settled().await;
    // Node 2 falls behind, but its log stays intact.
    h.stop(2).await;
    for n in 6..=10 {
        h.make_organization(0, n).await.unwrap();
    }
    let last = h.wait_until_settled().await.0;
    h.crash(0, Keep::Nothing).await;
    h.crash(1, Keep::Nothing).await;
    // Node 0 loses the last acknowledged entry. Node 1 loses only a write that it had not finished.
    corrupt_log(&h, 0, |log| log.windows(15).rposition(|w| w == b"Organization 10").unwrap());
    corrupt_log(&h, 1, |log| (log.iter().rposition(|byte| *byte != 0).unwrap() / 8 + 1) * 8 + 4);
    h.start(0).await;
    h.start(2).await;
    let behind = tokio::time::timeout(Duration::from_secs(3), h.node(2).linearizable()).await;
    assert!(!matches!(behind, Ok(Ok(_))), "without the second an acknowledged entry would be lost");
    h.start(1).await;
    wait_for("what the second had synced is there", || (h.node(1).status().last_log >= last).then_some(())).await;
    h.wait_until_serving(1).await;
    h.make_organization(1, 11).await.unwrap();
    h.wait_until_settled().await;
    for n in 1..=11 {
        assert!(h.make_organization(2, n).await.unwrap().replayed, "{n} was acknowledged");
    }
    // Both nodes with a torn tail may lead again.
    h.wait_until_tails_recovered().await;
    h.stop(1).await;
    h.make_organization(0, 12).await.unwrap();
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn operator_lets_a_torn_node_lead_after_a_voter_is_lost() {
    let mut h = Harness::cluster(3).await;
    for n in 1..=5 {
        h.make_organization(0, n).await.unwrap();
    }
    h.wait_until_settled().await;
    let lost = h.id(2);
    // Make the two surviving logs end at different entries.
    h.crash(0, Keep::Nothing).await;
    h.make_organization(1, 6).await.unwrap();
    for i in 1..3 {
        h.crash(i, Keep::Nothing).await;
    }
    for i in 0..2 {
        corrupt_log(&h, i, |log| (log.iter().rposition(|byte| *byte != 0).unwrap() / 8 + 1) * 8 + 4);
        h.start(i).await;
    }
    let alone = tokio::time::timeout(Duration::from_secs(3), h.node(0).linearizable()).await;
    assert!(!matches!(alone, Ok(Ok(_))), "the third may have what the other two lost");
    // As the operator's manual says, only the node with the longest log can win the other's vote.
    assert!(h.node(1).status().last_log > h.node(0).status().last_log);
    h.stop(1).await;
    let mut options = h.options(1);
    options.trust_cut_tail = true;
    h.nodes[1] = Some(Cluster::start(options, h.dependencies(1)).await.unwrap());
    h.leader(&[1]).await;
    for n in 1..=6 {
        assert!(h.make_organization(0, n).await.unwrap().replayed, "{n} was acknowledged");
    }
    h.node(1).remove(lost).await.unwrap();
    h.make_organization(0, 7).await.unwrap();
    h.shutdown().await;
}

/// Runs on one thread, so that the restarted node cannot elect itself and apply more entries before its digest is read.
#[tokio::test]
async fn node_starts_from_its_cache_and_from_a_backup() {
    let folder = tempfile::tempdir().unwrap();
    let mut h = Harness::unjoined(1, |_| {}).await;
    h.stop(0).await;
    let mut options = h.options(0);
    options.data = folder.path().to_owned();
    // A node's tasks release the disk's lock shortly after it has stopped.
    let open = || wait_for("the disk's lock", || OsDisk::open(folder.path()).ok());
    let node = {
        let disk = Arc::new(open().await);
        Cluster::start(options.clone(), Dependencies { disk, use_cache: true, ..h.dependencies(0) }).await.unwrap()
    };
    node.initialize().await.unwrap();
    for n in 1..=40 {
        let made = node.propose(None, make_organization(n)).await;
        assert!(made.is_ok(), "{made:?} {:?} {:?}", node.status(), node.metrics());
    }
    let digest = node.digest(None).await.unwrap().unwrap();
    let backup = folder.path().join("backup");
    assert!(Box::pin(node.backup(&backup)).await.unwrap().0 >= 40);
    wait_for("the copy", || (node.metrics().copied == node.applied()).then_some(())).await;
    node.shutdown().await;
    drop(node);
    let node = {
        let disk = Arc::new(open().await);
        Cluster::start(options.clone(), Dependencies { disk, use_cache: true, ..h.dependencies(0) }).await.unwrap()
    };
    assert_eq!(node.digest(Some(digest.0)).await.unwrap(), Some(digest), "from the copy, before anything is replayed");
    node.linearizable().await.unwrap();
    node.shutdown().await;
    drop(node);

    let epoch = 1;
    let disk = MemDisk::new();
    let shared: Arc<dyn storage::Disk> = Arc::new(disk.clone());
    let restored = restore(&shared, &backup).unwrap();
    assert_eq!(restored.epoch, epoch + 1);
    assert!(restore(&shared, &backup).is_err(), "the disk belongs to a cluster now");
    let node = Cluster::start(h.options(0), Dependencies { disk: shared, ..h.dependencies(0) }).await.unwrap();
    node.propose(None, make_organization(41)).await.unwrap();
    assert_eq!(node.state().organizations().count(), 41);
    assert_eq!(node.state().meta().epoch, epoch + 1);
    assert_eq!(node.status().cluster_id, restored.cluster_id);
    node.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_with_a_torn_tail_campaigns_only_after_catching_up() {
    let mut h = Harness::cluster(3).await;
    for n in 1..=10 {
        h.make_organization(0, n).await.unwrap();
    }
    h.wait_until_settled().await;
    h.stop(2).await;
    corrupt_last_record(&h.disks[2]);
    // The node may not campaign until a leader has brought it up to date.
    h.start(2).await;
    h.make_organization(2, 11).await.unwrap();
    h.wait_until_settled().await;
    h.wait_until_tails_recovered().await;
    h.stop(0).await;
    h.stop(1).await;
    h.start(1).await;
    h.make_organization(2, 12).await.unwrap();
    // If all tails are torn, as after a power cut of the whole cluster, the nodes continue with what is left.
    h.stop(1).await;
    h.stop(2).await;
    h.start(0).await;
    h.stop(0).await;
    for i in 0..3 {
        corrupt_last_record(&h.disks[i]);
        h.start(i).await;
    }
    h.wait_until_serving(0).await;
    h.make_organization(0, 13).await.unwrap();
    h.shutdown().await;
}

/// Flips a bit in the last written byte of the log.
fn corrupt_last_record(disk: &MemDisk) {
    let mut files = storage::Disk::list(disk, "log").unwrap();
    files.retain(|name| !name.starts_with("spare"));
    files.sort();
    let file = format!("log/{}", files.last().unwrap());
    let bytes = disk.contents(&file).unwrap();
    let last = bytes.iter().rposition(|b| *b != 0).unwrap();
    assert!(disk.flip_bit(&file, last as u64, 3));
}
