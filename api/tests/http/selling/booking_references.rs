//! Booking references and ticket numbers: where they appear, how staff find them, and that they open nothing.

use std::fmt::Write as _;

use serde_json::{Value, json};

use crate::finance::books::{file, get, hold, post, sell};
use crate::support::{Fixture, Node, id};

/// A node with one order of two tickets, that order and its booking reference.
async fn start() -> (Node, Fixture, Value, String) {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &hold(&node, &fixture, &["1-1", "1-2"]).await, json!([{ "method": "card" }])).await;
    let reference = order["booking_reference"].as_str().unwrap().to_owned();
    (node, fixture, order, reference)
}

fn percent_encoded(text: &str) -> String {
    text.bytes().fold(String::new(), |mut encoded, byte| {
        write!(encoded, "%{byte:02X}").unwrap();
        encoded
    })
}

async fn found(node: &Node, key: &str, query: &str) -> Vec<String> {
    let page = node.with_token(key, "GET", &format!("/api/v1/orders?{query}"), &Value::Null).await.expect(200);
    assert_eq!(page["next_cursor"], Value::Null, "{query}");
    page["items"].as_array().unwrap().iter().map(id).collect()
}

#[tokio::test]
async fn staff_find_an_order_however_its_reference_is_typed() {
    let (node, fixture, order, reference) = start().await;
    sell(&node, &hold(&node, &fixture, &["2-1"]).await, json!([{ "method": "card" }])).await;
    let other = post(&node, "/organizations", json!({ "name": "Other" })).await.expect(201);
    let full_width = reference.chars().filter_map(|c| char::from_u32(u32::from(c) + 0xfee0)).collect();
    let spellings: [String; 5] = [
        reference.clone(),
        reference.to_lowercase().replace('-', ""),
        format!(" {} ", reference.replace('-', " – ")),
        full_width,
        order["tickets"][1]["number"].as_str().unwrap().to_owned(),
    ];
    for typed in spellings {
        for filter in ["booking_reference", "buyer"] {
            let query = format!("{filter}={}", percent_encoded(&typed));
            assert_eq!(found(&node, &node.key, &query).await, [id(&order)], "{filter} {typed}");
            assert!(found(&node, other["key"].as_str().unwrap(), &query).await.is_empty(), "{filter} {typed}");
        }
    }
    let query = format!("booking_reference={reference}");
    for (more, count) in [("state=paid&sort=newest&limit=1", 1), ("state=failed", 0), ("buyer=nobody", 0)] {
        assert_eq!(found(&node, &node.key, &format!("{query}&{more}")).await.len(), count, "{more}");
    }
    for typed in ["", "K7TM", "2222-2222", "nonsense"] {
        assert!(found(&node, &node.key, &format!("booking_reference={typed}")).await.is_empty(), "{typed}");
    }
    assert_eq!(file(&node, &format!("/orders.csv?{query}")).await.lines().count(), 2);
    node.staff("GET", &format!("/api/v1/venues?{query}"), &Value::Null).await.problem(400, "malformed-request");
}

#[tokio::test]
async fn a_reference_opens_nothing() {
    let (node, fixture, order, reference) = start().await;
    let number = order["tickets"][0]["number"].as_str().unwrap();
    let search = format!("/api/v1/orders?booking_reference={reference}");
    node.buyer("GET", &search, &Value::Null).await.problem(401, "token-missing");
    let stranger = node.buyer("POST", &fixture.holds_path(), &json!({ "places": ["2-1"] })).await.expect(201);
    let token = stranger["token"].as_str().unwrap();
    node.with_token(token, "GET", &search, &Value::Null).await.problem(403, "role-required");
    for path in [format!("/api/v1/orders/{reference}"), format!("/api/v1/tickets/{number}")] {
        assert!(node.buyer("GET", &path, &Value::Null).await.status.is_client_error(), "{path}");
    }
    let path = format!("/api/v1/orders/{}", id(&order));
    assert!(node.with_token(&reference, "GET", &path, &Value::Null).await.status.is_client_error());

    let scans = format!("/showtimes/{}/scans", fixture.showtime);
    for code in [reference.as_str(), number] {
        assert_eq!(post(&node, &scans, json!({ "code": code })).await.expect(200)["verdict"], "unreadable");
    }
    post(&node, &scans, json!({ "ticket": reference })).await.problem(400, "malformed-request");
}

#[tokio::test]
async fn door_staff_can_type_a_ticket_number_also_after_the_ticket_is_reissued() {
    let (node, fixture, order, _) = start().await;
    let scans = format!("/showtimes/{}/scans", fixture.showtime);
    let scan = async |number: &str| post(&node, &scans, json!({ "ticket": number })).await.expect(200);
    let [first, second] = [0, 1].map(|nth| order["tickets"][nth]["number"].as_str().unwrap());
    let admitted = scan(&first.to_lowercase().replace('-', " ")).await;
    assert_eq!(json!([admitted["verdict"], admitted["ticket"]["number"]]), json!(["admitted", first]));
    assert_eq!(scan("2222-2222-222").await["verdict"], "unknown");

    let lost = json!({ "tickets": [order["tickets"][1]["id"]] });
    let reissued = post(&node, &format!("/orders/{}/reissue", id(&order)), lost).await.expect(200);
    assert_eq!(scan(second).await["verdict"], "replaced");
    assert_eq!(scan(reissued["tickets"][1]["number"].as_str().unwrap()).await["verdict"], "admitted");

    let audit = get(&node, &format!("/audit?object={}", id(&order))).await;
    assert_eq!(audit["items"][0]["object_name"], order["booking_reference"]);
}

#[tokio::test]
async fn receipts_and_the_change_feed_have_the_reference() {
    let (node, _, order, reference) = start().await;
    let receipts = get(&node, &format!("/orders/{}/receipts", id(&order))).await;
    assert_eq!(receipts["items"][0]["booking_reference"], reference);
    let changes = get(&node, "/changes").await;
    let mut changes = changes["items"].as_array().unwrap().iter();
    let recorded = &changes.find(|change| change["object"] == order["id"]).unwrap()["data"]["order"];
    assert_eq!(recorded["booking_reference"], reference);
    assert_eq!(recorded["tickets"][0]["number"], order["tickets"][0]["number"]);
}
