//! A backup that has been changed or has lost objects is noticed, and what is intact can still be restored.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use backup::{Error, Intervals, Repository};
use booking::Command;
use booking::limits::DAY_MS;
use raft::network::MemNetwork;
use storage::MemDisk;

use crate::harness::{FAST, Site, store, wait_for};

fn flip_a_bit(file: &Path) {
    let mut bytes = std::fs::read(file).unwrap();
    *bytes.last_mut().unwrap() ^= 1;
    std::fs::write(file, bytes).unwrap();
}

#[tokio::test]
async fn a_changed_swapped_or_missing_segment_is_found_and_the_time_before_it_is_offered() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    let mut counts = Vec::new();
    for seat in 0..3 {
        node.sell(seat..seat + 1).await;
        node.wait_until_shipped().await;
        counts.push(site.files("log").len());
    }
    node.stop().await;
    let segments = site.files("log");
    let (middle, intact) = (&segments[counts[0]], std::fs::read(&segments[counts[0]]).unwrap());
    let damages: [&dyn Fn(); 3] =
        [&|| flip_a_bit(middle), &|| std::fs::write(middle, std::fs::read(&segments[0]).unwrap()).unwrap(), &|| {
            std::fs::remove_file(middle).unwrap();
        }];
    for damage in damages {
        damage();
        assert_eq!(site.verify().await.problems.len(), 1);
        let Err(Error::Damaged(why)) = site.rebuild(None).await else { panic!("restored in spite of the damage") };
        let reached_ms = site.verify().await.to_ms;
        assert!(why.ends_with(&format!("--to {}", client::timestamp(reached_ms))), "{why}");
        assert_eq!(site.orders_at(Some(reached_ms)).await, 1);
        std::fs::write(middle, &intact).unwrap();
    }
    assert_eq!(site.orders_at(None).await, 3);
}

#[tokio::test]
async fn a_damaged_snapshot_is_replaced_by_the_one_before_and_the_log() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    node.sell(0..2).await;
    node.next_day(&site).await;
    node.sell(2..4).await;
    node.wait_until_shipped().await;
    node.stop().await;
    flip_a_bit(site.files("parts").last().unwrap());
    let rebuilt = site.rebuild(None).await.unwrap();
    assert_eq!((rebuilt.state.state().orders_len(), rebuilt.warnings.len()), (4, 1));
    assert_eq!(site.verify().await.problems.len(), 1);
}

#[tokio::test]
async fn the_cluster_verifies_its_backup_every_week_and_starts_afresh_after_damage() {
    let site = Site::new().await;
    let node = site.found(&MemNetwork::default(), Arc::new(MemDisk::new()), 64 << 20).await;
    node.ship(&site, Intervals { verify_first: Duration::from_hours(1), snapshot: Duration::MAX, ..FAST });
    let verified_after = async |ms: u64| {
        node.wait_until_shipped().await;
        let before = node.cluster.state().backup().unwrap().verification.clone();
        site.clock.advance(ms);
        node.must(Command::Tick).await;
        let verification = || node.cluster.state().backup()?.verification.clone();
        wait_for("a verification", async || verification().filter(|now| Some(now) != before.as_ref())).await
    };
    node.wait_until_shipped().await;
    // These segments end at the first snapshot, so no restore needs them and no verification reads them.
    let before_snapshot = site.files("log").len();
    node.sell(0..2).await;
    assert_eq!(verified_after(3_600_000).await.problem, None);

    flip_a_bit(&site.files("log")[before_snapshot]);
    assert!(verified_after(7 * DAY_MS).await.problem.unwrap().contains("has been changed"));
    wait_for("a new snapshot", async || (site.files("snapshots").len() > 1).then_some(())).await;
    assert_eq!(site.orders_at(None).await, 2);
}

#[tokio::test]
async fn an_emptied_snapshot_in_a_folder_is_replaced_without_waiting_for_the_verification() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    node.sell(0..2).await;
    node.wait_until_shipped().await;
    std::fs::write(site.files("parts").last().unwrap(), b"").unwrap();
    wait_for("a report", async || node.cluster.state().backup()?.verification.clone()?.problem).await;
    assert_eq!(site.orders_at(None).await, 2);
}

#[tokio::test]
async fn whatever_is_deleted_the_present_becomes_restorable_again_and_the_loss_is_reported() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    let verification = || node.cluster.state().backup().unwrap().verification.clone();
    let losses: [&[&str]; 4] = [&["log"], &["parts"], &["snapshots"], &["secrets", "log", "parts", "snapshots"]];
    for (seat, kinds) in (0..).zip(losses) {
        node.sell(seat..seat + 1).await;
        node.wait_until_shipped().await;
        let before = verification();
        for file in kinds.iter().flat_map(|kind| site.files(kind)).collect::<Vec<_>>() {
            // A temporary file may have been renamed meanwhile.
            std::fs::remove_file(file).ok();
        }
        let found = wait_for("a report", async || verification().filter(|now| Some(now) != before.as_ref())).await;
        assert!(found.problem.unwrap().contains("missing"), "{kinds:?}");
        assert_eq!(site.orders_at(None).await, seat as usize + 1, "{kinds:?}");
    }
    wait_for("the secret is back", async || site.verify().await.problems.is_empty().then_some(())).await;

    std::fs::remove_file(site.folder().join("usher-backup.json")).unwrap();
    wait_for("it is unusable", async || node.progress().filter(|now| now.is_unusable)).await;
    Repository::create(store(&site.folder()), site.key.clone()).await.unwrap();
    node.wait_until_shipped().await;
}

#[tokio::test]
async fn a_gap_in_the_log_is_bridged_and_verification_says_from_when_all_is_sound() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    let mut last_segments = Vec::new();
    for seat in 0..3 {
        node.sell(seat..seat + 1).await;
        node.wait_until_shipped().await;
        last_segments.extend(site.files("log").pop());
    }
    std::fs::remove_file(&last_segments[1]).unwrap();
    let found = wait_for("a report", async || node.cluster.state().backup()?.verification.clone()).await;
    let report = site.verify().await;
    assert_eq!((site.orders_at(None).await, report.problems.len(), report.sound_from_ms), (3, 1, Some(found.at_ms)));
}

#[tokio::test]
async fn a_damaged_archive_is_found_by_verification_and_shipped_again() {
    let site = Site::new().await;
    let mut node = site.shipping_node().await;
    node.archive_two_orders(&site).await;
    std::mem::take(&mut node.shipping).abort_all();
    site.files("pictures").iter().for_each(|file| flip_a_bit(file));
    let problems = site.verify().await.problems.concat();
    assert!(problems.contains("of the archive, with 2 orders from"), "{problems}");
    node.ship(&site, FAST);
    wait_for("all of it is sound again", async || site.verify().await.problems.is_empty().then_some(())).await;
    node.wait_until_shipped().await;
}

#[tokio::test]
async fn a_file_that_no_node_has_comes_back_from_the_backup_or_else_the_backup_says_so() {
    let (site, disk) = (Site::new().await, Arc::new(MemDisk::new()));
    let mut node = site.found(&MemNetwork::default(), disk.clone(), 64 << 20).await;
    node.ship(&site, FAST);
    node.archive_two_orders(&site).await;
    wait_for("the archive is shipped", async || site.verify().await.problems.is_empty().then_some(())).await;
    let file = node.cluster.state().order_segment(1).unwrap().file;
    let path = format!("files/{}", storage::file_name(&file));
    let sound = disk.contents(&path);
    assert!(disk.flip_bit(&path, 20, 0));
    assert!(node.cluster.may_be_in_backup(&file));
    node.cluster.check_files();
    wait_for("the file is back", async || (disk.contents(&path) == sound).then_some(())).await;

    std::mem::take(&mut node.shipping).abort_all();
    assert!(disk.flip_bit(&path, 20, 0));
    site.files("pictures").iter().for_each(|file| flip_a_bit(file));
    node.ship(&site, FAST);
    let is_final = |why: &String| why.contains("2 orders") && why.contains("no node has sent");
    wait_for("a report", async || node.progress().filter(|now| now.is_unusable)?.error.filter(is_final)).await;
    assert_eq!(node.cluster.lost_segments().len(), 1);
    wait_for("it can be given up", async || (!node.cluster.may_be_in_backup(&file)).then_some(())).await;
}
