//! A cluster of a released version is upgraded node by node while it sells. `USHER_OLD` names that version's program;
//! without it this fails. Apart from the other cluster tests, which need no program but today's.
//! The test here adds changes of leader, crashes and snapshots; `no_request_fails` follows the manual, with `proxy` and `visitors`.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "parts of tests are tests")]
#![expect(clippy::print_stdout, clippy::print_stderr, reason = "what a run did is told with its result")]

mod no_request_fails;
mod proxy;
mod visitors;

use std::path::PathBuf;

use serde_json::json;

use tests::buyers::Buyers;
use tests::harness::{Cluster, PATIENCE, Setup};
use tests::http::Call;
use tests::released::Released;
use tests::stage::{Stage, Wanted, text};
use tests::waiting::until;

/// The version that `USHER_OLD` is of.
const FROM: &str = "f0b5a46";
/// Holds that are acknowledged between any two steps.
const BETWEEN: usize = 50;

/// The released program.
fn old() -> PathBuf {
    let named =
        std::env::var_os("USHER_OLD").expect("USHER_OLD names the program of a released version to upgrade from");
    let program = PathBuf::from(named);
    assert!(program.exists(), "USHER_OLD: there is no {}", program.display());
    program
}

/// Stops a node and starts it again as the program under test.
async fn replace_program(cluster: &mut Cluster, number: usize) {
    cluster.node(number).ask_to_stop();
    let status = cluster.node(number).ended(PATIENCE).await;
    assert!(status.success(), "{status}: {}", cluster.node(number).last_lines(20));
    cluster.node(number).other_program = None;
    cluster.restart(number).await;
}

/// The same, and sales go on.
async fn upgrade(cluster: &mut Cluster, buyers: &mut Buyers, number: usize) {
    replace_program(cluster, number).await;
    buyers.acknowledge(BETWEEN, PATIENCE).await;
}

/// Has each of these nodes lead while sales go on.
async fn lead(cluster: &mut Cluster, buyers: &mut Buyers, each: &[usize]) {
    for number in each {
        cluster.hand_over(*number).await;
        buyers.acknowledge(BETWEEN, PATIENCE).await;
    }
}

/// Takes a node away for so long that only a snapshot of the leader brings it back.
async fn send_away(cluster: &mut Cluster, buyers: &mut Buyers, number: usize, leader: usize) {
    cluster.hand_over(leader).await;
    cluster.node(number).kill();
    cluster.purged(leader).await;
    cluster.restart(number).await;
    cluster.received_snapshot(number).await;
    buyers.acknowledge(BETWEEN, PATIENCE).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_by_node_while_sales_go_on() {
    let old = old();
    // It begins with what that version stored, restored by the old program.
    let released = Released::open(FROM);
    let setup = released.told(Setup::nodes(3).small_snapshots().program(&old).alone(), 3);
    let mut cluster = Cluster::revive(setup, &released.key, |node| released.restore_to(node)).await;
    let stage = Stage::set(&mut cluster, Wanted { showtimes: 2, ..Wanted::default() }).await;
    let mut buyers = Buyers::start(&cluster, &stage, 16);
    buyers.acknowledge(BETWEEN, PATIENCE).await;

    lead(&mut cluster, &mut buyers, &[3]).await;
    upgrade(&mut cluster, &mut buyers, 1).await;
    lead(&mut cluster, &mut buyers, &[1, 2]).await;
    send_away(&mut cluster, &mut buyers, 1, 2).await;
    upgrade(&mut cluster, &mut buyers, 2).await;
    lead(&mut cluster, &mut buyers, &[2, 3, 1]).await;
    send_away(&mut cluster, &mut buyers, 3, 1).await;
    for number in 1..=3 {
        released.things_alike(&cluster, number).await;
    }
    doors_agree(&cluster, &stage.showtimes[0]).await;
    refusals_agree(&cluster, &stage.showtimes[0]).await;
    lead(&mut cluster, &mut buyers, &[3]).await;

    upgrade(&mut cluster, &mut buyers, 3).await;
    until("the newest rules are in force", PATIENCE, async || {
        let node = &cluster.status(1).await?["this_node"];
        (node["rules_version"] == node["rules_known"]).then_some(())
    })
    .await;
    lead(&mut cluster, &mut buyers, &[1, 2, 3]).await;
    // What everybody was told, what every node says now, and digests.
    buyers.stop().await.check(&mut cluster).await;
    released.sells_on(&cluster, 1).await;
}

/// Tickets whose codes one version wrote are let in by the other.
async fn doors_agree(cluster: &Cluster, showtime: &str) {
    let ask =
        async |number: usize, call: Call| cluster.call(number, &call.bearer(&cluster.key)).await.unwrap().expect(200);
    let orders = ask(3, Call::get(&format!("/api/v1/orders?showtime={showtime}&state=paid&limit=2"))).await;
    let orders = orders["items"].as_array().unwrap();
    assert_eq!(orders.len(), 2, "some were sold");
    for (order, (writes, reads)) in orders.iter().zip([(3, 1), (1, 3)]) {
        let ticket = format!("/api/v1/tickets/{}", text(&order["tickets"][0], "id"));
        let shown = ask(writes, Call::get(&ticket)).await;
        let scan = json!({ "code": text(&shown, "code"), "gate": "A" });
        let scanned = ask(reads, Call::post(&format!("/api/v1/showtimes/{showtime}/scans"), &scan)).await;
        assert_eq!(scanned["verdict"], "admitted", "node {reads} on a ticket of node {writes}: {scanned}");
    }
}

/// A refusal by an upgraded leader reaches a node of the old version in that version's words. Both record it, so the digests
/// at the end compare it too.
async fn refusals_agree(cluster: &Cluster, showtime: &str) {
    let refund = Call::post(&format!("/api/v1/showtimes/{showtime}/refunds"), &json!({ "reason": "Flood" }));
    let refund = refund.bearer(&cluster.key).once("a-refusal-between-versions");
    for number in [3, 2] {
        let refused = cluster.call(number, &refund).await.unwrap().expect(409);
        assert!(text(&refused, "detail").starts_with("only a cancelled showtime is refunded as a whole"), "{refused}");
    }
}
