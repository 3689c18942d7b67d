//! Sells at a till while the leader is killed repeatedly. Every request is retried with its idempotency key, the till's
//! closing is exact to the cent, and every node returns the same report for the same log index. A bank statement that
//! is imported again under each new leader pays its order once.

use serde_json::{Value, json};
use tests::fixture::{FixtureSpec, SalesFixture, hold, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key};
use tests::http::Call;
use tests::waiting::until;

const FLOAT: i64 = 50_000;

/// Sends the request to the running nodes in turn until the status is below 500. Asserts success and returns the body.
async fn send_with_retries(cluster: &mut Cluster, call: &Call) -> Value {
    let (nodes, mut attempt) = (cluster.running(), 0);
    let response = until(&call.path, WAIT_TIMEOUT, async || {
        attempt += 1;
        cluster.call(nodes[attempt % nodes.len()], call).await.ok().filter(|response| response.status < 500)
    });
    let response = response.await;
    assert!(response.status < 300, "{}", response.summary());
    response.json()
}

/// Orders the last seat by bank transfer. Returns the request that uploads the matching bank statement, and the total
/// in cents.
async fn order_by_transfer(cluster: &mut Cluster, stage: &SalesFixture) -> (Call, i64) {
    let key = cluster.key.clone();
    let account = json!({ "offered": true, "holder": "House", "iban": "DE02100100100006820101", "bic": "",
        "currency": "EUR", "days": 7, "grace_days": 3, "share": 25 });
    send_with_retries(cluster, &Call::new("PUT", "/api/v1/bank-account").json(&account).bearer(&key)).await;
    let held =
        send_with_retries(cluster, &hold(&stage.showtimes[0], &[stage.places.last().unwrap()], &unique_key())).await;
    let order = json!({ "holds": [held["id"]], "buyer": { "name": "Ada", "email": "ada@example.org" },
        "payment": { "method": "transfer" } });
    let order =
        send_with_retries(cluster, &Call::post("/api/v1/orders", &order).bearer(&key).idempotency_key(&unique_key()))
            .await;
    let (cents, reference) = (order["total"]["amount"].as_i64().unwrap(), text(&order["transfer"], "reference"));
    let file = format!("Date,Name,Reference,Amount\n2026-12-21,Ada,{reference},{}.{:02}\n", cents / 100, cents % 100);
    (Call { body: Some(file.into()), ..Call::new("POST", "/api/v1/bank-statements?outgoing=none") }.bearer(&key), cents)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_till_is_right_to_the_cent_and_reports_are_the_same_everywhere() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 2, seats_per_row: 20, ..FixtureSpec::default() }).await;
    let key = cluster.key.clone();
    let post = |path: &str, body: Value| {
        Call::post(&format!("/api/v1{path}"), &body).bearer(&key).idempotency_key(&unique_key())
    };
    let cash = json!([{ "method": "cash" }]);
    let till =
        send_with_retries(&mut cluster, &post("/tills", json!({ "desk": "Foyer", "currency": "EUR", "float": FLOAT })))
            .await;
    let (mut takings, mut reports) = (0, Vec::new());
    let (statement, by_transfer) = order_by_transfer(&mut cluster, &stage).await;

    for (round, places) in stage.places.chunks(2).take(3).enumerate() {
        let held =
            send_with_retries(&mut cluster, &hold(&stage.showtimes[0], &[&places[0], &places[1]], &unique_key())).await;
        let sale =
            post("/orders", json!({ "holds": [held["id"]], "payment": { "method": "box_office", "tenders": cash } }));
        let order = send_with_retries(&mut cluster, &sale).await;
        let path = format!("/orders/{}", text(&order, "id"));
        let refund = post(&format!("{path}/refunds"), json!({ "tickets": [order["tickets"][0]["id"]] }));
        let refunded = send_with_retries(&mut cluster, &refund).await["refunds"][0].clone();
        let payout = post(&format!("{path}/payouts"), json!({ "refund": refunded["id"], "tenders": cash }));
        // In the last round, the payout is first requested after the leader has been killed.
        if round < 2 {
            send_with_retries(&mut cluster, &payout).await;
        }
        let leader = cluster.leader().await;
        cluster.node(leader).kill();
        assert_eq!(send_with_retries(&mut cluster, &statement).await["credits"], 1);
        for again in [&sale, &refund, &payout] {
            send_with_retries(&mut cluster, again).await;
        }
        takings += order["total"]["amount"].as_i64().unwrap() - refunded["amount"]["amount"].as_i64().unwrap();
        let report = send_with_retries(&mut cluster, &Call::get("/api/v1/reports?by=tier").bearer(&key)).await;
        assert_eq!(report["sections"][0]["total"]["takings"], takings + by_transfer);
        assert_eq!(report["sections"][0]["money"]["owed"]["refunds_due"], 0);
        reports.push(report);
        cluster.restart(leader).await;
    }

    let counted = json!([{ "value": FLOAT + takings, "count": 1 }]);
    let closed = send_with_retries(
        &mut cluster,
        &post(&format!("/tills/{}/close", text(&till, "id")), json!({ "counted": counted })),
    )
    .await;
    assert_eq!(
        json!([closed["closing"]["difference"], closed["tickets_sold"], closed["tickets_refunded"]]),
        json!([0, 6, 3])
    );
    cluster.settle().await;
    for (node, report) in (1..=3).flat_map(|node| reports.iter().map(move |report| (node, report))) {
        let again = Call::get(&format!("/api/v1/reports?by=tier&index={}", report["index"])).bearer(&key);
        let again =
            until("a report", WAIT_TIMEOUT, async || cluster.call(node, &again).await.ok().filter(|a| a.status < 500));
        assert_eq!(&again.await.expect(200), report, "node {node}");
    }
}
