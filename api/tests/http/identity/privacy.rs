//! Buyers' personal data: previewing an erasure, erasing, and the retention period.

use std::sync::Arc;

use raft::SystemClock;
use serde_json::{Value, json};

use crate::messages::mailings::{sell, start_node, tick};
use crate::support::{Fixture, id, without_ids};

#[tokio::test]
async fn an_erasure_is_previewed_and_then_applied() {
    let node = start_node(Arc::new(SystemClock), false).await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1", "1-2"], "ada").await;
    sell(&node, &fixture, &["1-3"], "ben").await;
    let path_to = |path: &str| format!("/api/v1/organizations/{}/{path}", order["organization"].as_str().unwrap());
    let expected_preview = json!({
        "orders": 1, "tickets_to_come": 2, "owed": [], "unpaid": [], "erased": false,
        "invoices_kept": 0, "transfers_kept": 0, "customer": order["customer"], "emails": ["ADA@example.org"],
    });
    let request = json!({"email": "ADA@example.org", "preview": true});
    assert_eq!(node.staff("POST", &path_to("erasures"), &request).await.expect(200), expected_preview);
    let path = format!("/api/v1/orders/{}", id(&order));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200)["buyer"]["name"], "ada");

    let request = json!({"email": "ada@example.org"});
    node.buyer("POST", &path_to("erasures"), &request).await.problem(401, "token-missing");
    assert_eq!(node.staff("POST", &path_to("erasures"), &request).await.expect(200)["erased"], true);
    let erased = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert!(!without_ids(&erased).contains("ada"), "{erased}");
    assert_eq!((&erased["total"], &erased["state"]), (&order["total"], &order["state"]));
    // The audit log records the erasure, but not whose data was erased.
    let log = node.staff("GET", "/api/v1/audit?action=buyer_erased", &Value::Null).await.expect(200);
    assert_eq!(log["items"].as_array().unwrap().len(), 1);
    assert!(!log.to_string().contains("ada@"), "{log}");
    node.staff("POST", &path_to("erasures"), &json!({"email": " "})).await.problem(422, "rule-violated");
    let other = path_to("erasures").replace(order["organization"].as_str().unwrap(), "org_00000000000000000000000009");
    node.staff("POST", &other, &request).await.problem(404, "not-found");
}

#[tokio::test]
async fn an_address_with_an_international_domain_is_erased_as_it_is_typed() {
    let node = start_node(Arc::new(SystemClock), false).await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1"], "ada").await;
    let path = format!("/api/v1/orders/{}", id(&order));
    node.staff("PATCH", &path, &json!({"buyer": {"email": "ada@bücher.example"}})).await.expect(200);
    let erasures = format!("/api/v1/organizations/{}/erasures", order["organization"].as_str().unwrap());
    let result = node.staff("POST", &erasures, &json!({"email": "ada@bücher.example"})).await.expect(200);
    assert_eq!(result["orders"], 1);
    assert!(!without_ids(&node.staff("GET", &path, &Value::Null).await.expect(200)).contains("ada"));
}

#[tokio::test]
async fn an_organization_sets_its_retention_period() {
    let node = start_node(Arc::new(SystemClock), false).await;
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let path = format!("/api/v1/organizations/{}/retention", id(&organization["items"][0]));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200), json!({"months": null}));
    assert_eq!(node.staff("PUT", &path, &json!({"months": 12})).await.expect(200), json!({"months": 12}));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200), json!({"months": 12}));
    node.staff("PUT", &path, &json!({"months": 121})).await.problem(422, "rule-violated");
    node.staff("PUT", &path, &json!({"years": 1})).await.problem(400, "malformed-request");
}

#[tokio::test]
async fn the_preview_says_what_the_buyer_is_still_owed() {
    let node = start_node(Arc::new(SystemClock), false).await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1", "1-2"], "ada").await;
    let showtime = format!("/api/v1/showtimes/{}", fixture.showtime);
    node.staff("PATCH", &showtime, &json!({"state": "cancelled"})).await.expect(200);
    let refunded = node.staff("POST", &format!("{showtime}/refunds"), &json!({})).await;
    assert!(refunded.status.is_success());
    tick(&node).await;
    let erasures = format!("/api/v1/organizations/{}/erasures", order["organization"].as_str().unwrap());
    let preview = node.staff("POST", &erasures, &json!({"email": "ada@example.org", "preview": true})).await;
    assert_eq!(preview.expect(200)["owed"], json!([order["total"]]));
}

#[tokio::test]
async fn an_erasure_reaches_a_ticket_that_was_transferred_to_a_former_address() {
    let node = start_node(Arc::new(SystemClock), false).await;
    let fixture = Fixture::build(&node).await;
    let (own, given) = (sell(&node, &fixture, &["1-1"], "wexmoor").await, sell(&node, &fixture, &["1-2"], "ben").await);
    let transfer = format!("/api/v1/tickets/{}/transfer", id(&given["tickets"][0]));
    assert!(
        node.staff("POST", &transfer, &json!({"name": "wexmoor", "email": "wexmoor@example.org"}))
            .await
            .status
            .is_success()
    );
    let customer = format!("/api/v1/customers/{}?update_bookings=true", own["customer"].as_str().unwrap());
    node.staff("PATCH", &customer, &json!({"emails": ["wexmoor@example.com"]})).await.expect(200);
    let erasures = format!("/api/v1/organizations/{}/erasures", own["organization"].as_str().unwrap());
    let erased = node.staff("POST", &erasures, &json!({"email": "wexmoor@example.com"})).await.expect(200);
    assert_eq!(erased["emails"], json!(["wexmoor@example.org", "wexmoor@example.com"]));
    node.cluster.state().records(&mut |key, record| assert!(!format!("{record:?}").contains("wexmoor"), "{key:?}"));
}
