//! In a cluster of two versions, each version recalls and reads the orders that the other has archived.

use serde_json::{Value, json};

use tests::buyers::send_with_retries;
use tests::fixture::text;
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key};
use tests::http::Call;
use tests::needs::lacks;
use tests::released::{ReleaseFixture, compare};
use tests::waiting::until;

use crate::records::assert_equal_digests;
use crate::{old_binary, replace_binary, wait_for_newest_rules};

/// The orders of a showtime that is archived in the release's data.
const ORDERS: &str = "/api/v1/orders?showtime=sht_01magzh0rq000erxyarhnaafq4&limit=100&consistency=linearizable";

/// Edits an archived order through one node, waits until the leader has archived it again, and compares all nodes.
async fn edit_and_archive(cluster: &Cluster, released: &ReleaseFixture, through: usize, day: i64) {
    let send = async |number: usize, call: Call| {
        send_with_retries(vec![cluster.nodes[number - 1].http], 0, call.bearer(&released.key)).await.expect(200)
    };
    let archived = async || cluster.metric(through, "usher_archive_orders").await;
    let orders: Value = send(through, Call::get(ORDERS)).await["items"].take();
    let (before, count) = (archived().await, f64::from(orders.as_array().unwrap().len() as u32));
    let note = format!("Day {day}");
    let edit = Call::patch(&format!("/api/v1/orders/{}", text(&orders[0], "id")), &json!({ "note": note }));
    send(through, edit.idempotency_key(&unique_key())).await;
    until("the segment is recalled", WAIT_TIMEOUT, async || (archived().await <= before - count).then_some(())).await;
    // Node 3 is upgraded last, so its response has no field that another node lacks.
    let in_memory = send(3, Call::get(ORDERS)).await;
    assert_eq!(in_memory["items"][0]["note"], note);

    // A segment that is not full is written only once a day.
    released.set_clock_days(day);
    cluster.set_time().await;
    until("the orders are archived again", WAIT_TIMEOUT, async || (archived().await >= before).then_some(())).await;
    let mut differences = Vec::new();
    for number in 1..=3 {
        compare(&format!("node {number}"), &in_memory, &send(number, Call::get(ORDERS)).await, &mut differences);
    }
    assert!(differences.is_empty(), "on day {day}:\n{}", differences.join("\n"));
    assert_equal_digests(cluster, cluster.await_status(1).await["committed"].as_u64().unwrap()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn are_edited_and_archived_again_by_either_version() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    let (old, released) = (old_binary(), ReleaseFixture::open(&ReleaseFixture::commits()[0]));
    let setup = released.configure(Setup::nodes(3).slow_elections().binary(&old), 3);
    let mut cluster = Cluster::start_from_data(setup, &released.operator_key, |node| released.restore_to(node)).await;
    replace_binary(&mut cluster, 1).await;
    for (leader, day) in [(1, 2), (2, 4)] {
        cluster.transfer_leadership(leader).await;
        edit_and_archive(&cluster, &released, leader, day).await;
    }
    for number in [2, 3] {
        replace_binary(&mut cluster, number).await;
    }
    wait_for_newest_rules(&cluster).await;
    edit_and_archive(&cluster, &released, 3, 6).await;
}
