//! Seats and the stock of extras are sold together or not at all.

use std::sync::Arc;

use serde_json::json;
use tokio::sync::Barrier;
use tokio::task::JoinSet;

use tests::buyers::send_with_retries;
use tests::fixture::{FixtureSpec, SalesFixture, text};
use tests::harness::{Cluster, Setup, unique_key};
use tests::http::Call;

/// Each buyer wants a seat of their own with it, through all nodes, while the leader is killed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hundred_buyers_of_the_last_parking_space() {
    const BUYERS: usize = 100;
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 5, seats_per_row: 20, ..FixtureSpec::default() }).await;
    let price = json!({ "amount": 800, "currency": "EUR" });
    let parking = json!({ "name": "Parking", "price": price, "vat_rate": 0, "stock": 1, "events": [stage.event] });
    let parking = text(&cluster.call_as_staff(Call::post("/api/v1/extras", &parking)).await.expect(201), "id");
    let (leader, path) = (cluster.leader().await, format!("/api/v1/showtimes/{}", stage.showtimes[0]));
    let addresses: Vec<_> = cluster.nodes.iter().map(|node| node.http).collect();
    let (barrier, mut tasks) = (Arc::new(Barrier::new(BUYERS + 1)), JoinSet::new());
    for (buyer, place) in stage.places.iter().take(BUYERS).enumerate() {
        let (addresses, barrier) = (addresses.clone(), barrier.clone());
        let wanted = json!({ "places": [place], "extras": [{ "id": parking, "quantity": 1 }] });
        let call = Call::post(&format!("{path}/holds"), &wanted).idempotency_key(&unique_key());
        tasks.spawn(async move {
            barrier.wait().await;
            send_with_retries(addresses, buyer, call).await
        });
    }
    barrier.wait().await;
    cluster.node(leader).kill();
    let (won, lost): (Vec<_>, Vec<_>) = tasks.join_all().await.into_iter().partition(|response| response.status == 201);
    assert_eq!((won.len(), lost.len()), (1, BUYERS - 1));
    for response in lost {
        assert_eq!(response.json()["reason"], "extra-sold-out", "{}", response.summary());
    }

    cluster.restart(leader).await;
    let index = cluster.settle().await;
    for number in 1..=3 {
        let read = async |what: &str| {
            let call = Call::get(&format!("{path}/{what}")).header("x-min-log-index", index);
            cluster.call(number, &call).await.unwrap().expect(200)
        };
        assert_eq!(read("availability").await["places"]["held"], 1, "only the winner has a seat");
        assert_eq!(read("extras").await["items"][0]["left"], 0);
    }
}
