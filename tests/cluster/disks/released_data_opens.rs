//! This version can open the data folder and the backup of every released version. The API returns the same responses
//! as before, and sales continue.

use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::Call;
use tests::needs::lacks;
use tests::released::ReleaseFixture;
use tests::waiting::until;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_data_folder() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    for commit in ReleaseFixture::commits() {
        let released = ReleaseFixture::open(&commit);
        let setup = released.configure(Setup::nodes(1), 1);
        let mut cluster =
            Cluster::start_from_data(setup, &released.operator_key, |node| released.move_data_to(node)).await;
        released.assert_responses_match(&cluster, 1).await;
        // Without its state cache, the node rebuilds the state from the log, under the rules version that each entry
        // was written with.
        cluster.node(1).terminate();
        assert!(cluster.node(1).exited(WAIT_TIMEOUT).await.success(), "{}", cluster.node(1).last_lines(20));
        std::fs::remove_dir_all(cluster.node(1).data.join("state")).unwrap();
        cluster.restart(1).await;
        released.assert_responses_match(&cluster, 1).await;
        released.assert_can_sell(&cluster, 1).await;
        released.assert_ledger_matches_orders(&cluster, 1).await;
        released.assert_orders_are_found_by_reference(&cluster, 1).await;
        released.assert_orders_gain_customers(&cluster, 1).await;
        assert_archive_gives_the_same_answers(&released, &cluster).await;
    }
}

async fn assert_archive_gives_the_same_answers(released: &ReleaseFixture, cluster: &Cluster) {
    let read = async |path, field| {
        let page = cluster.call(1, &Call::get(path).bearer(&released.key)).await.unwrap().expect(200);
        page["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(|item| item[field].as_str().unwrap().to_owned())
            .collect::<Vec<_>>()
    };
    let (audit, changes) = ("/api/v1/audit?limit=100", "/api/v1/changes?limit=500");
    let (hashes, ids) = (read(audit, "hash").await, read(changes, "id").await);
    let bytes = cluster.metric(1, "usher_archive_bytes").await;
    released.set_clock_days(2);
    crate::consistency::a_cold_start_with_wrong_clocks::set_time(cluster).await;
    let has_grown = async || (cluster.metric(1, "usher_archive_bytes").await > bytes).then_some(());
    until("records are archived", WAIT_TIMEOUT, has_grown).await;
    assert_eq!(read(audit, "hash").await, hashes);
    assert!(read(changes, "id").await.starts_with(&ids));
}

/// An upgrade may happen long after the data was written. Orders must still be readable, even though they have been
/// archived and other records have expired.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ten_years_later() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    for commit in ReleaseFixture::commits() {
        let released = ReleaseFixture::open(&commit).years_later(10);
        let setup = released.configure(Setup::nodes(1), 1);
        let cluster = Cluster::start_from_data(setup, &released.operator_key, |node| released.move_data_to(node)).await;
        let archived_before = cluster.metric(1, "usher_archive_orders").await;
        // The operator confirms the leap. Then the week passes in which nothing is erased.
        for days in [0, 2, 4, 6, 8] {
            released.set_clock_days(10 * 365 + days);
            crate::consistency::a_cold_start_with_wrong_clocks::set_time(&cluster).await;
        }
        // The leader looks for settled orders once an hour, and its first look may come while ticks still work on them.
        let mut hours = (10 * 365 + 8) * 24;
        let is_archived = async || {
            hours += 1;
            released.set_clock_hours(hours);
            crate::consistency::a_cold_start_with_wrong_clocks::set_time(&cluster).await;
            (cluster.metric(1, "usher_archive_orders").await > archived_before).then_some(())
        };
        until("orders are archived", WAIT_TIMEOUT, is_archived).await;
        released.assert_responses_match(&cluster, 1).await;
        released.assert_ledger_matches_orders(&cluster, 1).await;
        released.assert_orders_are_found_by_reference(&cluster, 1).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_backup() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    for commit in ReleaseFixture::commits() {
        let released = ReleaseFixture::open(&commit).restored();
        let setup = released.configure(Setup::nodes(1), 1);
        let cluster = Cluster::start_from_data(setup, &released.operator_key, |node| released.restore_to(node)).await;
        cluster.cli_ok(1, &["backup", "open-sales"]).await;
        released.assert_responses_match(&cluster, 1).await;
        released.assert_can_sell(&cluster, 1).await;
        released.assert_ledger_matches_orders(&cluster, 1).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_continuous_backup() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    let mut releases: Vec<_> = ReleaseFixture::commits().iter().map(|commit| ReleaseFixture::open(commit)).collect();
    releases.retain(ReleaseFixture::has_continuous_backup);
    assert!(!releases.is_empty());
    for released in releases.into_iter().map(ReleaseFixture::restored) {
        let setup = released.configure(Setup::nodes(1), 1);
        let cluster =
            Cluster::start_from_data(setup, &released.operator_key, |node| released.restore_continuous_backup_to(node))
                .await;
        cluster.cli_ok(1, &["backup", "open-sales"]).await;
        released.assert_responses_match(&cluster, 1).await;
        released.assert_can_sell(&cluster, 1).await;
        released.assert_ledger_matches_orders(&cluster, 1).await;
    }
}
