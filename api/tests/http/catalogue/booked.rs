//! Whoever has a ticket can read its showtime, event and venue after the event has been unpublished.

use serde_json::{Value, json};

use crate::identity::accounts::{latest_link, register};
use crate::support::{Fixture, Node, id};

/// Sells a seat to this address, and returns the order.
async fn sell(node: &Node, fixture: &Fixture, email: &str) -> Value {
    let hold = node.staff("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let order = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": email},
        "payment": {"method": "box_office", "kind": "cash"}});
    let mut order = node.staff("POST", "/api/v1/orders", &order).await.expect(201);
    order["token"] = hold["token"].clone();
    order
}

async fn unpublish(node: &Node, fixture: &Fixture) {
    node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &json!({"state": "archived"})).await.expect(200);
}

/// The statuses of reading the fixture's showtime, event and venue.
async fn statuses(node: &Node, fixture: &Fixture, headers: &[(&str, &str)]) -> Vec<u16> {
    let mut statuses = Vec::new();
    for (kind, id) in [("showtimes", &fixture.showtime), ("events", &fixture.event), ("venues", &fixture.venue)] {
        let response = node.request("GET", &format!("/api/v1/{kind}/{id}"), headers, &Value::Null).await;
        assert!(!response.header("cache-control").contains("public"), "{kind}");
        statuses.push(response.status.as_u16());
    }
    statuses
}

#[tokio::test]
async fn only_the_buyer_and_the_holder_see_an_unpublished_event() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let other_fixture = Fixture::build(&node).await;
    let signed_in = register(&node, "ada@example.org").await;
    let order = sell(&node, &fixture, "ada@example.org").await;
    let other_order = sell(&node, &other_fixture, "ben@example.org").await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-2"]})).await.expect(201);
    let ticket = id(&order["tickets"][0]);
    let holder = json!({"name": "Cy", "email": "cy@example.org"});
    node.staff("POST", &format!("/api/v1/tickets/{ticket}/transfer"), &holder).await.expect(200);
    let holder_token = latest_link(&node, "cy@example.org").await.0;
    unpublish(&node, &fixture).await;
    unpublish(&node, &other_fixture).await;

    let bearer = |order: &Value| format!("Bearer {}", order["token"].as_str().unwrap());
    let order_id = id(&order);
    let as_buyer = [("authorization", &*bearer(&order)), ("x-booking", &order_id)];
    let as_holder = [("authorization", &*format!("Bearer {holder_token}")), ("x-booking", &ticket)];
    let with_basket = [("authorization", &*bearer(&hold)), ("x-booking", &id(&hold))];
    for headers in [as_buyer, as_holder, with_basket, [("cookie", signed_in.cookie()), ("x-booking", &order_id)]] {
        assert_eq!(statuses(&node, &fixture, &headers).await, [200; 3], "{headers:?}");
        assert_eq!(statuses(&node, &other_fixture, &headers).await, [404; 3], "{headers:?}");
    }
    assert_eq!(statuses(&node, &fixture, &[("x-booking", &order_id)]).await, [404; 3]);
    let with_other_token = [("authorization", &*bearer(&other_order)), ("x-booking", &order_id)];
    assert_eq!(statuses(&node, &fixture, &with_other_token).await, [404; 3]);
}
