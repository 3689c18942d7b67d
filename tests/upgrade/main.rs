//! A cluster of a released version is upgraded node by node while it sells. `USHER_OLD` names that version's program;
//! without it this fails. Apart from the other cluster tests, which need no program but today's.
//! The test here adds changes of leader, crashes and snapshots, and compares `records` (with `stripe`) on all nodes;
//! `no_request_fails` follows the manual, with `proxy` and `visitors`.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "parts of tests are tests")]
#![expect(clippy::print_stdout, clippy::print_stderr, reason = "what a run did is told with its result")]

mod no_request_fails;
mod proxy;
mod records;
mod stripe;
mod visitors;

use std::path::PathBuf;

use serde_json::json;

use tests::buyers::{Buyers, Habits};
use tests::harness::{Cluster, PATIENCE, Setup};
use tests::http::Call;
use tests::released::Released;
use tests::stage::{Stage, Wanted, text};
use tests::waiting::until;

use crate::records::Records;
use crate::stripe::Stripe;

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

/// Waits until the newest rules that node 1 knows are in effect, and returns their version.
async fn newest_rules(cluster: &Cluster) -> u64 {
    until("the newest rules are in effect", PATIENCE, async || {
        let node = &cluster.status(1).await?["this_node"];
        node["rules_version"].as_u64().filter(|_| node["rules_version"] == node["rules_known"])
    })
    .await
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
    let released = Released::open(&Released::commits()[0]);
    let stripe = Stripe::start().await;
    let setup = stripe.configure(released.told(Setup::nodes(3).small_snapshots().program(&old).alone(), 3));
    let mut cluster = Cluster::revive(setup, &released.key, |node| released.restore_to(node)).await;
    let old_rules = newest_rules(&cluster).await;
    let stage = Stage::set(&mut cluster, Wanted { showtimes: 4, ..Wanted::default() }).await;
    // Most holds are given back, so that the seats last to the end.
    let habits = Habits { sell: 20, ..Habits::default() };
    let nodes: Vec<_> = cluster.nodes.iter().map(|node| node.http).collect();
    let mut buyers = Buyers::with(&nodes, &cluster.key, &stage, 16, &habits);
    buyers.acknowledge(BETWEEN, PATIENCE).await;
    let mut records = Records::create(&mut cluster).await;

    // Records are written through an old and a new node, under an old and a new leader.
    lead(&mut cluster, &mut buyers, &[3]).await;
    upgrade(&mut cluster, &mut buyers, 1).await;
    records.assert_unchanged(&cluster).await;
    records.write(&cluster, 1).await;
    records.clear(&cluster, 2).await;
    lead(&mut cluster, &mut buyers, &[1]).await;
    records.write(&cluster, 2).await;
    lead(&mut cluster, &mut buyers, &[2]).await;
    send_away(&mut cluster, &mut buyers, 1, 2).await;
    upgrade(&mut cluster, &mut buyers, 2).await;
    lead(&mut cluster, &mut buyers, &[2, 3, 1]).await;
    records.clear(&cluster, 2).await;
    records.write(&cluster, 1).await;
    assert_eq!(records.set_postcode(&cluster, 2).await.expect(409)["reason"], "upgrade-in-progress");
    send_away(&mut cluster, &mut buyers, 3, 1).await;
    records.assert_unchanged(&cluster).await;
    for number in 1..=3 {
        released.things_alike(&cluster, number).await;
    }
    doors_agree(&cluster, &stage.showtimes[0]).await;
    refusals_agree(&cluster, &stage.showtimes[0]).await;
    assert_eq!(cluster.await_status(1).await["this_node"]["rules_version"], old_rules, "node 3 is still old");
    lead(&mut cluster, &mut buyers, &[3]).await;

    upgrade(&mut cluster, &mut buyers, 3).await;
    println!("rules {old_rules} have become rules {}", newest_rules(&cluster).await);
    records.assert_unchanged(&cluster).await;
    for number in 1..=3 {
        released.things_alike(&cluster, number).await;
    }
    records.clear(&cluster, 3).await;
    records.write(&cluster, 2).await;
    assert_eq!(records.set_postcode(&cluster, 2).await.expect(200)["postcode"], "SE1 9PX");
    // The new rules' form of the records survives a snapshot.
    send_away(&mut cluster, &mut buyers, 2, 1).await;
    records.assert_unchanged(&cluster).await;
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

/// A node of the old version understands a refusal by an upgraded leader. Both record it, so the digests at the end
/// compare it too.
async fn refusals_agree(cluster: &Cluster, showtime: &str) {
    let refund = Call::post(&format!("/api/v1/showtimes/{showtime}/refunds"), &json!({ "reason": "Flood" }));
    let refund = refund.bearer(&cluster.key).once("a-refusal-between-versions");
    let of_old = cluster.call(3, &refund).await.unwrap().expect(409);
    let of_new = cluster.call(2, &refund).await.unwrap().expect(409);
    assert_eq!(text(&of_old, "reason"), text(&of_new, "reason"), "{of_old} {of_new}");
}
