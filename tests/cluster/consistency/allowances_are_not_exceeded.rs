//! A member's allowance holds on every node.

use std::sync::Arc;

use serde_json::{Value, json};
use tokio::sync::Barrier;
use tokio::task::JoinSet;

use tests::buyers::send_with_retries;
use tests::fixture::{FixtureSpec, SalesFixture, text};
use tests::harness::{Cluster, Setup, unique_key};
use tests::http::Call;

/// Each request wants a seat of its own with the member's link, through all nodes, while the leader is killed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn fifty_holds_race_for_a_members_last_use() {
    const HOLDS: usize = 50;
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 5, seats_per_row: 20, ..FixtureSpec::default() }).await;
    let mut create = async |path: &str, body: Value| {
        text(&cluster.call_as_staff(Call::post(&format!("/api/v1/{path}"), &body)).await.expect(201), "id")
    };
    let friends = json!({ "name": "Friends", "discount": { "basis_points": 2000 }, "tickets_per_performance": 2 });
    let scheme = create("membership-schemes", friends).await;
    let customer = create("customers", json!({ "name": "Ada", "emails": ["ada@example.org"] })).await;
    let membership = create("memberships", json!({ "scheme": scheme, "customer": customer })).await;
    let holds = format!("showtimes/{}/holds", stage.showtimes[0]);
    create(&holds, json!({ "places": [stage.places[HOLDS]], "customer": customer })).await;
    cluster.settle().await;
    let mails = cluster.call_as_staff(Call::get("/api/v1/mails")).await.expect(200);
    let card = text(&mails["items"][0], "text");
    let token = card.split_once("/member#").unwrap().1.split_whitespace().next().unwrap();

    let leader = cluster.leader().await;
    let addresses: Vec<_> = cluster.nodes.iter().map(|node| node.http).collect();
    let (barrier, mut tasks) = (Arc::new(Barrier::new(HOLDS + 1)), JoinSet::new());
    for (nth, place) in stage.places.iter().take(HOLDS).enumerate() {
        let (addresses, barrier) = (addresses.clone(), barrier.clone());
        let call = Call::post(&format!("/api/v1/{holds}"), &json!({ "places": [place] }));
        let call = call.header("x-member-token", token).idempotency_key(&unique_key());
        tasks.spawn(async move {
            barrier.wait().await;
            send_with_retries(addresses, nth, call).await.expect(201)
        });
    }
    barrier.wait().await;
    cluster.node(leader).kill();
    let held = tasks.join_all().await;
    assert_eq!(held.iter().filter(|hold| hold["receipt"]["discount"]["amount"] != 0).count(), 1);

    cluster.restart(leader).await;
    cluster.settle().await;
    let membership = cluster.call_as_staff(Call::get(&format!("/api/v1/memberships/{membership}"))).await.expect(200);
    assert_eq!(membership["uses"][0]["tickets"], 2);
}
