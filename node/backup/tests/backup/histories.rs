//! Clusters that were restored or rolled back write beside the history that they came from, never into it.

use std::sync::Arc;

use backup::restore::{WaitingMessages, commands};
use booking::Command;
use booking::command::OpenSales;
use raft::network::MemNetwork;
use storage::{Disk, MemDisk, OsDisk};

use crate::harness::{FAST, Node, Site, files_in, wait_for};

pub(crate) async fn restore(site: &Site, to_ms: u64) -> Node {
    let (backup, disk) = (site.rebuild(Some(to_ms)).await.unwrap().state, Arc::new(MemDisk::new()) as Arc<dyn Disk>);
    let commands = commands(backup.state(), to_ms, WaitingMessages::Unsent);
    backup.restore(commands, &disk, "127.0.0.1:7000", "http://node").unwrap();
    let node = site.start_node(&MemNetwork::default(), 0, disk, 64 << 20).await;
    node.ship(site, FAST);
    node.must(Command::Tick).await;
    node
}

async fn open_sales(node: &Node) {
    assert_eq!(node.progress(), None, "nothing is shipped while sales are closed");
    node.must(Command::OpenSales(OpenSales)).await;
    node.wait_until_shipped().await;
}

#[tokio::test]
async fn a_moment_is_restored_by_cluster_time_after_that_was_set() {
    const HOUR_MS: i64 = 3_600_000;
    for by_ms in [HOUR_MS, -HOUR_MS] {
        let site = Site::new().await;
        let old = site.shipping_node().await;
        let set_time = old.cluster.state().set_time_command(by_ms);
        old.must(Command::SetTime(set_time)).await;
        site.clock.advance(2 * HOUR_MS.unsigned_abs());
        let early_ms = old.sell(0..2).await;
        old.sell(2..5).await;
        old.wait_until_shipped().await;
        old.stop().await;

        let new = restore(&site, early_ms).await;
        let state = new.cluster.state();
        assert_eq!((state.orders_len(), state.last_restore().unwrap().as_of_ms), (2, early_ms));
    }
}

#[tokio::test]
async fn a_restored_cluster_has_its_own_history_and_the_old_one_is_pruned_in_time() {
    let site = Site::new().await;
    let old = site.shipping_node().await;
    let (early_ms, late_ms) = (old.sell(0..2).await, old.sell(2..5).await);
    old.wait_until_shipped().await;
    old.stop().await;

    let new = restore(&site, early_ms).await;
    open_sales(&new).await;
    new.sell(5..6).await;
    new.wait_until_shipped().await;
    assert_eq!((site.orders_at(None).await, site.orders_at(Some(late_ms)).await), (3, 5));
    assert_eq!(site.verify().await.problems, [""; 0]);

    let own = site.repository.choose_history(None, None).await.unwrap().id;
    for (histories, keep_days) in [(2, 2), (1, 1)] {
        new.next_day(&site).await;
        backup::prune(&site.repository, &own, keep_days, new.cluster.now_ms(), &[]).await.unwrap();
        assert_eq!(site.repository.histories().await.unwrap().len(), histories);
    }
    let is_kept = |file: &std::path::PathBuf| file.to_str().unwrap().contains(&own);
    assert!(["log", "parts", "secrets"].iter().flat_map(|kind| site.files(kind)).all(|file| is_kept(&file)));
}

#[tokio::test]
async fn a_trial_that_writes_beside_the_real_cluster_is_never_chosen_by_itself() {
    let site = Site::new().await;
    let real = site.shipping_node().await;
    let at_ms = real.sell(0..2).await;
    real.wait_until_shipped().await;
    let real_history = site.repository.choose_history(None, None).await.unwrap().id;
    let trial = restore(&site, at_ms).await;
    open_sales(&trial).await;
    for (node, seats) in [(&real, 2..4), (&trial, 4..6)] {
        node.sell(seats).await;
        node.wait_until_shipped().await;
    }
    let refusal = site.rebuild(None).await.err().unwrap().to_string();
    assert!(refusal.contains("--history") && refusal.contains(&real_history), "{refusal}");
    site.repository.choose_history(Some(&real_history), None).await.unwrap();
    assert_eq!(site.orders_at(Some(at_ms)).await, 2);
}

#[tokio::test]
async fn a_cluster_whose_disks_were_rolled_back_begins_a_new_history() {
    let site = Site::new().await;
    let folder = |name: &str| site.home.path().join(name);
    let disk = |name: &str| Arc::new(OsDisk::open(&folder(name)).unwrap());
    site.found(&MemNetwork::default(), disk("image"), 64 << 20).await.stop().await;
    let mut sold_at_ms = Vec::new();
    // The last run has more entries than the one before it, so only their content tells them apart.
    for (run, sales_before_shipping, seats) in [("first", 0, 0..6), ("second", 0, 10..11), ("third", 9, 20..30)] {
        for file in files_in(&folder("image")) {
            let copy = folder(run).join(file.strip_prefix(folder("image")).unwrap());
            std::fs::create_dir_all(copy.parent().unwrap()).unwrap();
            std::fs::copy(file, copy).unwrap();
        }
        let node = site.start_node(&MemNetwork::default(), 0, disk(run), 64 << 20).await;
        wait_for("the node leads", async || node.cluster.linearizable().await.ok()).await;
        node.sell(seats.start..seats.start + sales_before_shipping).await;
        node.ship(&site, FAST);
        node.wait_until_shipped().await;
        sold_at_ms.push(node.sell(seats.start + sales_before_shipping..seats.end).await);
        node.wait_until_shipped().await;
        node.stop().await;
    }
    assert_eq!(site.repository.histories().await.unwrap().len(), 3);
    for (at_ms, orders) in sold_at_ms.into_iter().zip([6, 1, 10]) {
        assert_eq!(site.orders_at(Some(at_ms)).await, orders);
    }
}

#[tokio::test]
async fn a_moment_after_the_time_was_set_back_is_found_behind_the_wrong_hours() {
    let site = Site::new().await;
    let old = site.shipping_node().await;
    let mut at_ms = 0;
    for (by_ms, seats) in [(7_200_000, 0..1), (-7_200_000, 1..3)] {
        let set_time = old.cluster.state().set_time_command(by_ms);
        old.must(Command::SetTime(set_time)).await;
        old.wait_until_shipped().await;
        at_ms = old.sell(seats).await;
    }
    old.sell(3..5).await;
    old.wait_until_shipped().await;
    assert_eq!(site.orders_at(Some(at_ms)).await, 3);
}
