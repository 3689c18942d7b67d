//! What is shipped can be restored: to any moment, through leader changes and outages, and after pruning.

use std::sync::Arc;
use std::time::Duration;

use backup::Intervals;
use backup::later::{self, Known, Later, recall_differences};
use backup::restore::{WaitingMessages, commands, copy_files};
use booking::Command;
use booking::catalogue::images::ImageFile;
use booking::command::{AddImage, RefundOrder, ReportMessage};
use booking::ids::{ImageId, MessageId, OrderId, RefundId};
use booking::limits::DAY_MS;
use booking::operations::backups::restore::SET_ASIDE;
use raft::network::MemNetwork;
use storage::{Files, MemDisk};

use crate::fixture::SHOP;
use crate::harness::{FAST, Node, Site, wait_for};

async fn add_picture(node: &Node, site: &Site, bytes: &'static [u8]) -> [u8; 32] {
    let before = site.files("pictures").len();
    let hash = node.cluster.store_file(bytes.into()).await.unwrap();
    let files = vec![ImageFile { hash, width: 320, height: 200, bytes: bytes.len() as u32 }];
    node.must(Command::AddImage(AddImage {
        id: ImageId(hash[0].into()),
        organization: SHOP,
        files,
        color: [0; 3],
        transparent: booking::Added(None),
    }))
    .await;
    wait_for("the picture is shipped", async || (site.files("pictures").len() > before).then_some(())).await;
    hash
}

async fn read_after(site: &Site, at_ms: u64) -> Later {
    let history = site.repository.choose_history(None, None).await.unwrap();
    Box::pin(later::read(&site.repository, &history, Known::TimeMs(at_ms), site.home.path(), &|_| {})).await.unwrap()
}

#[tokio::test]
async fn any_moment_is_restored_with_its_pictures_and_later_sales_are_listed() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    let hash = add_picture(&node, &site, b"a poster").await;
    let early_ms = node.sell(0..3).await;
    let sent = node.cluster.state().messages_from(MessageId(0)).next().unwrap().id;
    node.must(Command::ReportMessage(ReportMessage { id: sent, error: None })).await;
    node.sell(3..5).await;
    node.wait_until_shipped().await;

    let (early, last) = (site.rebuild(Some(early_ms)).await.unwrap().state, site.rebuild(None).await.unwrap().state);
    let (early, last) = (early.state(), last.state());
    assert_eq!((early.orders_len(), last.orders_len()), (3, 5));
    let later: Vec<OrderId> =
        read_after(&site, early_ms).await.orders(early).iter().map(|later| later.order.id).collect();
    assert_eq!(later, [OrderId(4), OrderId(5)]);

    let reports = |waiting| {
        let all = commands(early, 0, waiting).into_iter();
        all.filter_map(|command| if let Command::ReportMessage(report) = command { Some(report) } else { None })
    };
    assert_eq!(reports(WaitingMessages::AsIn(last)).collect::<Vec<_>>(), [ReportMessage { id: sent, error: None }]);
    assert_eq!(
        reports(WaitingMessages::Unknown).filter(|report| report.error.as_deref() == Some(SET_ASIDE)).count(),
        3
    );
    assert_eq!(reports(WaitingMessages::Unsent).count(), 0);

    let history = site.repository.choose_history(None, None).await.unwrap();
    let files = Files::open(Arc::new(MemDisk::new())).unwrap();
    assert_eq!(copy_files(&site.repository, last, &files, &|_| {}).await.unwrap().len(), 0);
    assert_eq!(files.get(&hash).unwrap().unwrap(), b"a poster");
    assert!(site.rebuild(Some(history.from_ms - 1)).await.err().unwrap().to_string().contains("does not reach back"));
    let report = site.verify().await;
    assert_eq!((report.orders_paid, report.problems, report.gaps), (5, vec![], vec![]));
}

#[tokio::test]
async fn a_new_leader_continues_where_the_last_one_stopped() {
    let (site, network) = (Site::new().await, MemNetwork::default());
    let mut nodes = vec![site.found(&network, Arc::new(MemDisk::new()), 64 << 20).await];
    for nth in 1..3 {
        nodes.push(site.start_node(&network, nth, Arc::new(MemDisk::new()), 64 << 20).await);
        let id = nodes[0].cluster.add_learner(&format!("127.0.0.1:{}", 7_000 + nth)).await.unwrap();
        wait_for("the node is promoted", async || nodes[0].cluster.promote(id).await.ok()).await;
    }
    for node in &nodes {
        node.ship(&site, FAST);
    }
    nodes[0].wait_until_shipped().await;
    for round in 0..4 {
        nodes[0].sell(5 * round..5 * round + 5).await;
        let next = &nodes[(round as usize + 1) % 3].cluster;
        wait_for("leadership moves", async || next.transfer_leader(Some(next.status().id)).await.ok()).await;
    }
    nodes[1].wait_until_shipped().await;
    let report = site.verify().await;
    assert_eq!((report.snapshots, report.orders_paid, report.problems, report.gaps), (1, 20, vec![], vec![]));
}

/// As when a deposed leader has not noticed yet.
#[tokio::test]
async fn two_writers_at_once_do_no_harm() {
    let site = Site::new().await;
    let node = site.found(&MemNetwork::default(), Arc::new(MemDisk::new()), 64 << 20).await;
    node.ship(&site, FAST);
    node.ship(&site, Intervals { ship: Duration::from_millis(65), ..FAST });
    node.wait_until_shipped().await;
    for seat in 0..30 {
        node.sell(seat..seat + 1).await;
    }
    node.wait_until_shipped().await;
    assert_eq!(site.orders_at(None).await, 30);
    assert_eq!(site.verify().await.problems, [""; 0]);
}

#[tokio::test]
async fn a_target_that_is_away_holds_back_neither_sales_nor_the_log() {
    let site = Site::new().await;
    let node = site.found(&MemNetwork::default(), Arc::new(MemDisk::new()), 2_000).await;
    node.ship(&site, FAST);
    node.wait_until_shipped().await;
    let (shipped, away) = (node.cluster.applied(), site.home.path().join("away"));
    // An empty folder is what a share that is not mounted leaves.
    std::fs::rename(site.folder(), &away).unwrap();
    std::fs::create_dir(site.folder()).unwrap();
    let mut sold = 0;
    wait_for("entries that were never shipped are purged", async || {
        node.sell(sold..sold + 1).await;
        sold += 1;
        (node.cluster.status().purged > shipped + 5).then_some(())
    })
    .await;
    let error = wait_for("the failure is reported", async || node.progress()?.error).await;
    assert!(error.contains("mounted"), "{error}");

    std::fs::rename(&away, site.folder()).expect("nothing was written to the empty folder");
    node.wait_until_shipped().await;
    assert_eq!(site.orders_at(None).await, sold as usize);
    let report = site.verify().await;
    assert!(report.problems.is_empty() && !report.gaps.is_empty(), "{report:?}");
}

#[tokio::test]
async fn pruning_keeps_every_moment_of_the_last_days_whatever_the_clock_says() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    add_picture(&node, &site, b"a poster that nothing shows, and that is purged").await;
    let mut sold_at_ms = Vec::new();
    for day in 0..6 {
        sold_at_ms.push(node.sell(day..day + 1).await);
        node.next_day(&site).await;
    }
    node.wait_until_shipped().await;
    node.stop().await;
    let (history, now_ms) = (site.repository.choose_history(None, None).await.unwrap(), node.cluster.now_ms());
    let segments = site.files("log").len();
    for now_ms in [now_ms, now_ms + 400 * DAY_MS] {
        backup::prune(&site.repository, &history.id, 2, now_ms, &[]).await.unwrap();
        assert_eq!([site.files("snapshots").len(), site.files("parts").len(), site.files("pictures").len()], [3, 3, 0]);
        assert_eq!(site.orders_at(Some(sold_at_ms[4])).await, 5);
    }
    assert!(site.files("log").len() < segments && site.rebuild(Some(sold_at_ms[2])).await.is_err());
    assert_eq!(site.verify().await.problems, [""; 0]);
}

#[tokio::test]
async fn a_picture_that_a_former_leader_prunes_is_shipped_again_before_the_next_snapshot() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    add_picture(&node, &site, b"a poster").await;
    std::fs::remove_file(&site.files("pictures")[0]).unwrap();
    wait_for("the picture is back", async || (site.files("pictures").len() == 1).then_some(())).await;
    assert_eq!(site.files("snapshots").len(), 1);
}

#[tokio::test]
async fn a_snapshot_after_idle_time_is_no_interruption() {
    let site = Site::new().await;
    let node = site.found(&MemNetwork::default(), Arc::new(MemDisk::new()), 64 << 20).await;
    node.ship(&site, Intervals { ship_idle: Duration::from_hours(1), ..FAST });
    node.wait_until_shipped().await;
    node.next_day(&site).await;
    let report = site.verify().await;
    assert_eq!((report.snapshots, report.gaps), (2, vec![]));
}

#[tokio::test]
async fn a_snapshot_from_a_wrong_time_does_not_stop_pruning() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    let leap = i64::try_from(400 * DAY_MS).unwrap();
    for by_ms in [leap, -leap] {
        let set_time = node.cluster.state().set_time_command(by_ms);
        let before = site.files("snapshots");
        node.must(Command::SetTime(set_time)).await;
        wait_for("a snapshot", async || (site.files("snapshots").last() != before.last()).then_some(())).await;
    }
    for _ in 0..6 {
        node.next_day(&site).await;
    }
    node.stop().await;
    let history = site.repository.choose_history(None, None).await.unwrap();
    backup::prune(&site.repository, &history.id, 2, node.cluster.now_ms(), &[]).await.unwrap();
    assert_eq!((site.files("snapshots").len(), site.verify().await.problems), (3, vec![]));
}

#[tokio::test]
async fn the_archive_is_shipped_once_and_restored_and_its_loss_is_found() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    node.sell(0..3).await;
    node.next_day(&site).await;
    node.next_day(&site).await;
    node.cluster.archive_now().await.unwrap();
    node.wait_until_shipped().await;
    let shipped = site.files("pictures");
    assert!(shipped.len() >= 2 && shipped.len() == node.cluster.state().archive_segments().count());
    node.next_day(&site).await;
    node.stop().await;
    assert_eq!(site.files("pictures"), shipped);

    let last = site.rebuild(None).await.unwrap().state;
    let files = Files::open(Arc::new(MemDisk::new())).unwrap();
    assert_eq!(copy_files(&site.repository, last.state(), &files, &|_| {}).await.unwrap().len(), 0);
    assert_eq!(files.list().unwrap().len(), shipped.len());
    assert_eq!(site.verify().await.problems, [""; 0]);
    std::fs::remove_file(&shipped[0]).unwrap();
    assert!(site.verify().await.problems.concat().contains("it lacks 1 file of the archive"));
    for (files, missing) in [(files, 0), (Files::open(Arc::new(MemDisk::new())).unwrap(), 1)] {
        assert_eq!(copy_files(&site.repository, last.state(), &files, &|_| {}).await.unwrap().len(), missing);
    }
}

#[tokio::test]
async fn a_later_refund_of_an_archived_order_is_listed_and_its_neighbours_are_not() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    let orders = node.archive_two_orders(&site).await;
    let archived_ms = node.sell(0..0).await;
    let (id, order, organization) = (RefundId(1), orders[0], Some(SHOP));
    let (tickets, keeps_fees, reason, gift) = Default::default();
    node.must(Command::RefundOrder(
        RefundOrder {
            id,
            order,
            organization,
            tickets,
            keeps_fees,
            reason,
            gift,
            lines: booking::Added(None),
            donate_to: booking::Added(None),
        }
        .into(),
    ))
    .await;
    node.wait_until_shipped().await;

    let (mut early, mut last) =
        (site.rebuild(Some(archived_ms)).await.unwrap().state, read_after(&site, archived_ms).await);
    assert_eq!(early.state().archived_orders_len(), 2);
    assert!(recall_differences(&site.repository, &mut last.state, early.state()).await.unwrap());
    assert!(recall_differences(&site.repository, &mut early, last.state.state()).await.unwrap());
    let later = last.orders(early.state());
    assert_eq!(later.iter().map(|later| (later.order.id, later.paid)).collect::<Vec<_>>(), [(order, 0)]);
    assert_eq!(site.verify().await.problems, [""; 0]);
}
