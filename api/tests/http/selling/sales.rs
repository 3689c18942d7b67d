//! The daily sales figures: local days, refunds, filters and invalid periods.

use std::sync::Arc;

use raft::ManualClock;
use serde_json::{Value, json};

use crate::support::{Fixture, Node, id};

/// 2026-10-24 at 21:30 UTC. That is 23:30 in Berlin, where the next day has 25 hours.
const SATURDAY_NIGHT_MS: u64 = 1_792_877_400_000;
const HOUR_MS: u64 = 3_600_000;
const WEEKEND: &str = "/api/v1/sales?from=2026-10-24&until=2026-10-26";

async fn sell(node: &Node, fixture: &Fixture, quantity: u32) -> Value {
    let hold = json!({"areas": [{"area": "GA", "quantity": quantity}]});
    let hold = node.staff("POST", &fixture.holds_path(), &hold).await.expect(201);
    let order = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &order).await.expect(201)
}

/// The number of orders and tickets on each day of `WEEKEND`.
async fn counts(node: &Node, key: &str, filter: &str) -> Value {
    let sales = node.with_token(key, "GET", &format!("{WEEKEND}{filter}"), &Value::Null).await.expect(200);
    sales["days"].as_array().unwrap().iter().map(|day| json!([day["orders"], day["tickets"]])).collect()
}

#[tokio::test]
async fn valid_tickets_count_on_the_local_day_of_their_order() {
    let clock = Arc::new(ManualClock::new(SATURDAY_NIGHT_MS));
    let node = Node::start_at(clock.clone()).await;
    let (play, concert) = (Fixture::build(&node).await, Fixture::build(&node).await);
    let order = sell(&node, &play, 3).await;
    clock.advance(HOUR_MS);
    sell(&node, &play, 1).await;
    clock.advance(24 * HOUR_MS);
    sell(&node, &concert, 4).await;
    let refund = json!({"tickets": [id(&order["tickets"][0])]});
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&order)), &refund).await.expect(201);

    let sales = node.staff("GET", WEEKEND, &Value::Null).await.expect(200);
    let days = json!([
        {"day": "2026-10-24", "orders": 1, "tickets": 2, "takings": [{"amount": 9_300, "currency": "EUR"}]},
        {"day": "2026-10-25", "orders": 2, "tickets": 5, "takings": [{"amount": 23_250, "currency": "EUR"}]},
        {"day": "2026-10-26", "orders": 0, "tickets": 0, "takings": []},
    ]);
    assert_eq!(sales, json!({"time_zone": "Europe/Berlin", "days": days}));
    assert_eq!(counts(&node, &node.key, "&time_zone=UTC").await, json!([[2, 3], [1, 4], [0, 0]]));
    let (play_filter, concert_filter) = (format!("&event={}", play.event), format!("&showtime={}", concert.showtime));
    assert_eq!(counts(&node, &node.key, &play_filter).await, json!([[1, 2], [1, 1], [0, 0]]));
    assert_eq!(counts(&node, &node.key, &concert_filter).await, json!([[0, 0], [1, 4], [0, 0]]));
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    assert_eq!(counts(&node, other["key"].as_str().unwrap(), &play_filter).await, json!([[0, 0], [0, 0], [0, 0]]));
}

#[tokio::test]
async fn many_orders_are_each_counted_once() {
    let node = Node::start_at(Arc::new(ManualClock::new(SATURDAY_NIGHT_MS))).await;
    let organization = id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0]);
    let mut tickets = Vec::new();
    for nth in 0..6 {
        let showtime = Fixture::build(&node).await.showtime;
        let names = (0..50).map(|n| format!("{nth}x{n}"));
        tickets
            .extend(names.map(|name| json!({"showtime": showtime, "section": "Floor", "order": name, "code": name})));
    }
    let imports = format!("/api/v1/organizations/{organization}/imports");
    node.staff("POST", &imports, &json!({"tickets": tickets})).await.expect(200);
    assert_eq!(counts(&node, &node.key, "").await, json!([[300, 300], [0, 0], [0, 0]]));
}

#[tokio::test]
async fn invalid_periods_are_rejected() {
    let node = Node::start().await;
    for (query, status, code) in [
        ("from=2026-10-24", 400, "malformed-request"),
        ("from=2026-02-30&until=2026-03-01", 400, "malformed-request"),
        ("from=2026-10-24&until=2026-10-24&time_zone=Mars/Olympus", 400, "malformed-request"),
        ("from=2026-10-24&until=2026-10-23", 422, "rule-violated"),
        ("from=0001-01-01&until=9999-12-31", 422, "rule-violated"),
    ] {
        node.staff("GET", &format!("/api/v1/sales?{query}"), &Value::Null).await.problem(status, code);
    }
}
