//! Promise 5: money and seats agree even if the leader and the payment provider are killed mid-sale, and the provider
//! fails, drops webhooks or sends them twice. The orders are reconciled with the provider's records by Usher's own
//! command line.

use std::net::SocketAddr;

use serde_json::json;
use tests::fixture::text;
use tests::harness::{Cluster, Setup};
use tests::http::Call;
use tests::payers::{FINAL_WITHIN, OnlineSale};
use tests::provider::Provider;
use tests::waiting::until;
use tokio::task::JoinSet;

/// The default number of orders. `USHER_ORDERS` overrides it.
const ORDERS: usize = 60;
/// The number of concurrent buyers.
const BUYERS: usize = 8;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn despite_leader_loss_and_provider_faults() {
    let order_count = std::env::var("USHER_ORDERS").ok().map_or(ORDERS, |n| n.parse().unwrap());
    let mut provider = Provider::prepare();
    let mut cluster = Cluster::start(provider.configure(Setup::nodes(3))).await;
    let nodes: Vec<SocketAddr> = cluster.nodes.iter().map(|node| node.http).collect();
    provider.start(&nodes).await;
    let sale = OnlineSale::open(&mut cluster, order_count).await;
    provider.set_faults(true).await;

    let rounds = order_count.div_ceil(BUYERS);
    let mut placed = Vec::new();
    for round in 0..rounds {
        let mut buyers = JoinSet::new();
        for nth in round * BUYERS..order_count.min((round + 1) * BUYERS) {
            let sale = sale.clone();
            buyers.spawn(async move { sale.buy(nth).await.expect("each has a place of its own") });
        }
        // While orders are in flight, kill first the leader, which runs the payment tasks, and later the provider.
        if round == rounds / 3 {
            let leader = cluster.leader().await;
            cluster.node(leader).kill();
            cluster.leader().await;
            cluster.restart(leader).await;
        } else if round == 2 * rounds / 3 {
            provider.kill();
            provider.restart().await;
            provider.set_faults(true).await;
        }
        placed.extend(buyers.join_all().await);
    }
    // Refund some paid orders while the provider is still misbehaving.
    let paid = until("some orders are paid", FINAL_WITHIN, async || {
        let page = cluster.call_as_staff(Call::get("/api/v1/orders?state=paid&limit=3")).await.expect(200);
        page["items"].as_array().filter(|items| items.len() == 3).cloned()
    })
    .await;
    for order in &paid {
        let refund = Call::post(&format!("/api/v1/orders/{}/refunds", text(order, "id")), &json!({}));
        cluster.call_as_staff(refund).await.expect(201);
    }
    let final_states = sale.reconcile(&mut cluster, &provider, placed.clone()).await;
    for state in ["paid", "failed", "refunded"] {
        assert!(final_states.contains_key(state), "no order ended as {state}");
    }
    sale.cancel_and_refund(&mut cluster).await;
    let final_states = sale.reconcile(&mut cluster, &provider, placed).await;
    assert!(!final_states.contains_key("paid"), "everybody has the money back: {final_states:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_exchange_that_was_paid_by_card_is_compared_with_its_order() {
    let mut provider = Provider::prepare();
    let mut cluster = Cluster::start(provider.configure(Setup::nodes(1))).await;
    let nodes: Vec<SocketAddr> = cluster.nodes.iter().map(|node| node.http).collect();
    provider.start(&nodes).await;
    let sale = OnlineSale::open(&mut cluster, 20).await;
    let placed = vec![sale.buy(2).await.unwrap()];
    sale.reconcile(&mut cluster, &provider, placed.clone()).await;

    let path = format!("/api/v1/orders/{}", placed[0]);
    let order = cluster.call_as_staff(Call::get(&path)).await.expect(200);
    let hold =
        Call::post(&format!("/api/v1/showtimes/{}/holds", sale.showtime), &json!({ "places": [sale.places[5]] }));
    let hold = cluster.call_as_staff(hold).await.expect(201);
    let exchange = json!({ "tickets": [order["tickets"][0]["id"]], "holds": [hold["id"]], "fee": 1_500,
        "payment": { "method": "mock", "token": "tok_4242424242424242" } });
    cluster.call_as_staff(Call::post(&format!("{path}/exchanges"), &exchange)).await.expect(201);
    sale.reconcile(&mut cluster, &provider, placed.clone()).await;
    cluster.call_as_staff(Call::post(&format!("{path}/refunds"), &json!({}))).await.expect(201);
    sale.reconcile(&mut cluster, &provider, placed).await;
    let order = cluster.call_as_staff(Call::get(&path)).await.expect(200);
    assert_eq!(order["payments"][1]["refunded"]["amount"], 1_500, "{order}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_payment_whose_webhook_is_lost_is_found_before_its_seats_are_released() {
    let mut provider = Provider::prepare();
    let mut cluster = Cluster::start(provider.configure(Setup::nodes(1))).await;
    let nodes: Vec<SocketAddr> = cluster.nodes.iter().map(|node| node.http).collect();
    provider.start(&nodes).await;
    provider.control(&json!({ "webhook_drop_percent": 100 })).await;
    let sale = OnlineSale::open(&mut cluster, 20).await;
    // The deadline comes before the first regular poll.
    let showtime = format!("/api/v1/showtimes/{}", sale.showtime);
    cluster.call_as_staff(Call::patch(&showtime, &json!({ "payment_time_seconds": 14 }))).await.expect(200);
    let hold = Call::post(&format!("{showtime}/holds"), &json!({ "places": [sale.places[0]] }));
    let hold = cluster.call_as_staff(hold).await.expect(201);
    let order = json!({ "holds": [hold["id"]], "buyer": { "name": "Ada", "email": "ada@example.org" },
        "payment": { "method": "mock" } });
    let order = cluster.call_as_staff(Call::post("/api/v1/orders", &order)).await.expect(201);
    let path = format!("/api/v1/orders/{}", text(&order, "id"));
    let page = until("the provider's page", FINAL_WITHIN, async || {
        cluster.call_as_staff(Call::get(&path)).await.expect(200)["payments"][0]["page"].as_str().map(str::to_owned)
    })
    .await;
    provider.pay(&page).await;
    let history = until("the order is paid", FINAL_WITHIN, async || {
        let order = cluster.call_as_staff(Call::get(&path)).await.expect(200);
        (order["state"] == "paid").then(|| order["history"].to_string())
    })
    .await;
    assert!(!history.contains("lapsed"), "{history}");
}
