//! Promise 8, second half: a node that returns catches up by itself, even when the log it lacks is gone.

use std::sync::Arc;

use tests::buyers::Buyers;
use tests::faults::SmallDisk;
use tests::harness::{Cluster, PATIENCE, Setup};
use tests::network::Switch;
use tests::stage::{Stage, Wanted};
use tests::waiting::until;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_log_was_purged_past_it_while_sales_go_on() {
    let mut cluster = Cluster::start(Setup::nodes(3).small_snapshots()).await;
    let stage = Stage::set(&mut cluster, Wanted { showtimes: 2, ..Wanted::default() }).await;
    let away = cluster.leader().await % 3 + 1;
    let mut buyers = Buyers::start(&cluster, &stage, 24);
    buyers.acknowledge(50, PATIENCE).await;
    cluster.node(away).kill();
    let leader = cluster.leader().await;
    cluster.purged(leader).await;
    cluster.restart(away).await;
    buyers.acknowledge(100, PATIENCE).await;
    cluster.received_snapshot(away).await;
    buyers.stop().await.check(&mut cluster).await;
    // It is a full member again: the cluster goes on without one of the others.
    let other = (1..=3).find(|n| *n != away && *n != leader).unwrap();
    cluster.node(other).kill();
    let mut buyers = Buyers::start(&cluster, &stage, 4);
    buyers.acknowledge(20, PATIENCE).await;
    buyers.stop().await;
    cluster.restart(other).await;
    cluster.settle().await;
}

/// There is no room for the snapshot: the node says so in its log, for nobody else knows, and takes it once there is.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_disk_keeps_it_away_and_it_says_so() {
    let disk = Arc::new(SmallDisk::new(400));
    let setup = Setup::nodes(3).on(Switch::new(3)).small_snapshots().disk(2, &disk);
    // It makes no snapshot of its own: failing to write one would stop it.
    let mut cluster = Cluster::start(setup.env(2, "USHER_STORAGE__SNAPSHOT_LOG_BYTES", (1 << 30).to_string())).await;
    let stage = Stage::set(&mut cluster, Wanted { showtimes: 2, ..Wanted::default() }).await;
    let others: Vec<_> = [0, 2].map(|n| cluster.nodes[n].http).into();
    let mut buyers = Buyers::at(&others, &cluster.key, &stage, 24);
    buyers.acknowledge(50, PATIENCE).await;
    // It runs all the time: on a full disk it would not even start.
    cluster.switch.as_ref().unwrap().cut(2);
    let leader = until("another leads", PATIENCE, async || cluster.leader_now().await.filter(|n| *n != 2)).await;
    cluster.purged(leader).await;
    disk.fill();
    cluster.switch.as_ref().unwrap().heal(2);
    until("it says that there is no room", PATIENCE, async || {
        let node = cluster.node(2);
        assert!(node.is_running(), "it ended: {}", node.last_lines(20));
        node.log_text().contains("not enough space on the disk").then_some(())
    })
    .await;
    // `/readyz` goes by the gap between these two.
    until("it knows that it is behind", PATIENCE, async || {
        let committed = cluster.metric(2, "log_committed_index").await;
        (committed > cluster.metric(2, "log_applied_index").await).then_some(())
    })
    .await;
    disk.free();
    cluster.node(2).answers("/readyz", PATIENCE).await;
    buyers.acknowledge(50, PATIENCE).await;
    buyers.stop().await.check(&mut cluster).await;
}
