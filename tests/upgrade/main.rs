//! Upgrades a cluster of a released version node by node while it sells. `USHER_OLD` must name that version's binary,
//! which is why these tests are separate from the other cluster tests.
//!
//! The test in this file adds leader changes, crashes and snapshots. It compares the data in `records` on all nodes,
//! using the mock in `stripe`. `no_request_fails` follows the upgrade manual, behind a proxy and with `visitors`.
//! `archived_orders` moves the clocks, so it has a cluster without buyers. `one_node` starts from a crash and
//! from an import.

mod archived_orders;
mod no_request_fails;
mod one_node;
mod records;
mod stripe;
mod visitors;

use std::path::PathBuf;

use serde_json::json;

use tests::buyers::{Buyers, Workload};
use tests::fixture::{FixtureSpec, SalesFixture, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::Call;
use tests::needs::lacks;
use tests::released::ReleaseFixture;
use tests::waiting::until;

use crate::records::Records;
use crate::stripe::Stripe;

/// The number of holds that must be acknowledged between any two steps.
const HOLDS_PER_STEP: usize = 50;

/// The path of the released binary, from `USHER_OLD`. Panics if the variable is unset or the file is missing.
fn old_binary() -> PathBuf {
    let named =
        std::env::var_os("USHER_OLD").expect("USHER_OLD names the program of a released version to upgrade from");
    let binary = PathBuf::from(named);
    assert!(binary.exists(), "USHER_OLD: there is no {}", binary.display());
    binary
}

/// Stops a node and restarts it with the binary under test.
async fn replace_binary(cluster: &mut Cluster, number: usize) {
    cluster.node(number).terminate();
    let status = cluster.node(number).exited(WAIT_TIMEOUT).await;
    assert!(status.success(), "{status}: {}", cluster.node(number).last_lines(20));
    cluster.node(number).binary_override = None;
    cluster.restart(number).await;
}

/// Replaces a node's binary and waits for further sales.
async fn upgrade(cluster: &mut Cluster, buyers: &mut Buyers, number: usize) {
    replace_binary(cluster, number).await;
    buyers.wait_for_holds(HOLDS_PER_STEP, WAIT_TIMEOUT).await;
}

/// Waits until the newest rules that node 1 supports are in effect, and returns their version.
async fn wait_for_newest_rules(cluster: &Cluster) -> u64 {
    until("the newest rules are in effect", WAIT_TIMEOUT, async || {
        let node = &cluster.status(1).await?["this_node"];
        node["rules_version"].as_u64().filter(|_| node["rules_version"] == node["rules_known"])
    })
    .await
}

/// Makes each of these nodes the leader in turn, while sales continue.
async fn rotate_leader(cluster: &mut Cluster, buyers: &mut Buyers, each: &[usize]) {
    for number in each {
        cluster.transfer_leadership(*number).await;
        buyers.wait_for_holds(HOLDS_PER_STEP, WAIT_TIMEOUT).await;
    }
}

/// Keeps a node down until it can only catch up with a snapshot from `leader`, then restarts it.
async fn force_snapshot_catch_up(cluster: &mut Cluster, buyers: &mut Buyers, number: usize, leader: usize) {
    cluster.transfer_leadership(leader).await;
    cluster.node(number).kill();
    cluster.wait_for_purge(leader).await;
    cluster.restart(number).await;
    cluster.wait_for_snapshot(number).await;
    buyers.wait_for_holds(HOLDS_PER_STEP, WAIT_TIMEOUT).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_by_node_while_sales_go_on() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    let old = old_binary();
    // Start from the released version's backup, restored by the old binary.
    let released = ReleaseFixture::open(&ReleaseFixture::commits()[0]).restored();
    let stripe = Stripe::start().await;
    let setup = stripe.configure(released.configure(Setup::nodes(3).small_snapshots().binary(&old).exclusive(), 3));
    let mut cluster = Cluster::start_from_data(setup, &released.operator_key, |node| released.restore_to(node)).await;
    cluster.cli_ok(1, &["backup", "open-sales"]).await;
    let old_rules = wait_for_newest_rules(&cluster).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec { showtimes: 4, ..FixtureSpec::default() }).await;
    // Most holds are released, so that the seats last until the end.
    let habits = Workload { sell_percent: 20, ..Workload::default() };
    let nodes: Vec<_> = cluster.nodes.iter().map(|node| node.http).collect();
    let mut buyers = Buyers::start_with(&nodes, &cluster.key, &stage, 16, &habits);
    buyers.wait_for_holds(HOLDS_PER_STEP, WAIT_TIMEOUT).await;
    let mut records = Records::create(&mut cluster).await;

    // Records are written through an old and a new node, under an old and a new leader.
    rotate_leader(&mut cluster, &mut buyers, &[3]).await;
    upgrade(&mut cluster, &mut buyers, 1).await;
    records.assert_unchanged(&cluster).await;
    records.write(&cluster, 1).await;
    records.clear(&cluster, 2).await;
    rotate_leader(&mut cluster, &mut buyers, &[1]).await;
    records.write(&cluster, 2).await;
    rotate_leader(&mut cluster, &mut buyers, &[2]).await;
    force_snapshot_catch_up(&mut cluster, &mut buyers, 1, 2).await;
    upgrade(&mut cluster, &mut buyers, 2).await;
    rotate_leader(&mut cluster, &mut buyers, &[2, 3, 1]).await;
    records.clear(&cluster, 2).await;
    records.write(&cluster, 1).await;
    force_snapshot_catch_up(&mut cluster, &mut buyers, 3, 1).await;
    records.assert_unchanged(&cluster).await;
    for number in 1..=3 {
        released.assert_resources_match(&cluster, number).await;
    }
    assert_tickets_scan_across_versions(&cluster, &stage.showtimes[0]).await;
    assert_rejections_match_across_versions(&cluster, &stage.showtimes[0]).await;
    assert_eq!(cluster.await_status(1).await["this_node"]["rules_version"], old_rules, "node 3 is still old");
    rotate_leader(&mut cluster, &mut buyers, &[3]).await;

    upgrade(&mut cluster, &mut buyers, 3).await;
    println!("rules {old_rules} have become rules {}", wait_for_newest_rules(&cluster).await);
    records.assert_unchanged(&cluster).await;
    for number in 1..=3 {
        released.assert_resources_match(&cluster, number).await;
    }
    records.clear(&cluster, 3).await;
    records.write(&cluster, 2).await;
    // The new rules have added a field to audit entries, and the chain of their hashes must continue across the change.
    cluster.cli_ok(1, &["audit", "verify"]).await;
    // Records in the new rules' format survive a snapshot.
    force_snapshot_catch_up(&mut cluster, &mut buyers, 2, 1).await;
    records.assert_unchanged(&cluster).await;
    rotate_leader(&mut cluster, &mut buyers, &[1, 2, 3]).await;
    // Compare the acknowledged responses with every node's state, and the nodes' digests with each other.
    buyers.stop().await.check(&mut cluster).await;
    released.assert_can_sell(&cluster, 1).await;
}

/// Asserts that each version admits tickets whose codes the other version issued.
async fn assert_tickets_scan_across_versions(cluster: &Cluster, showtime: &str) {
    let send =
        async |number: usize, call: Call| cluster.call(number, &call.bearer(&cluster.key)).await.unwrap().expect(200);
    let orders = send(3, Call::get(&format!("/api/v1/orders?showtime={showtime}&state=paid&limit=2"))).await;
    let orders = orders["items"].as_array().unwrap();
    assert_eq!(orders.len(), 2, "some were sold");
    for (order, (issuing_node, scanning_node)) in orders.iter().zip([(3, 1), (1, 3)]) {
        let ticket = format!("/api/v1/tickets/{}", text(&order["tickets"][0], "id"));
        let shown = send(issuing_node, Call::get(&ticket)).await;
        let scan = json!({ "code": text(&shown, "code"), "gate": "A" });
        let scanned = send(scanning_node, Call::post(&format!("/api/v1/showtimes/{showtime}/scans"), &scan)).await;
        assert_eq!(
            scanned["verdict"], "admitted",
            "node {scanning_node} on a ticket of node {issuing_node}: {scanned}"
        );
    }
}

/// Asserts that an old node understands a rejection from an upgraded leader. Both versions store the rejection under
/// its idempotency key, so the final digest comparison covers it too.
async fn assert_rejections_match_across_versions(cluster: &Cluster, showtime: &str) {
    let refund = Call::post(&format!("/api/v1/showtimes/{showtime}/refunds"), &json!({ "reason": "Flood" }));
    let refund = refund.bearer(&cluster.key).idempotency_key("a-refusal-between-versions");
    let from_old = cluster.call(3, &refund).await.unwrap().expect(409);
    let from_new = cluster.call(2, &refund).await.unwrap().expect(409);
    assert_eq!(text(&from_old, "reason"), text(&from_new, "reason"), "{from_old} {from_new}");
}
