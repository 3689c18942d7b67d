//! Waitlists through the real router: joining, confirming by e-mail, offers of returned seats, buying, and the staff's
//! view.

use std::sync::Arc;

use booking::command::DelayOffer;
use booking::ids::MessageId;
use booking::messages::MessageKind;
use booking::{Command, Request};
use raft::ManualClock;
use serde_json::{Value, json};

use crate::support::{Fixture, Node, id};

/// Sells two seats and takes everything else off sale; returns the order.
pub(crate) async fn sell_out(node: &Node, fixture: &Fixture) -> Value {
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1", "1-2"]})).await.expect(201);
    let cash = json!({"method": "box_office", "kind": "cash"});
    let order = json!({"holds": [id(&hold)], "buyer": {}, "payment": cash});
    let order = node.staff("POST", "/api/v1/orders", &order).await.expect(201);
    let seats: Vec<String> = (3..=10).map(|n| format!("1-{n}")).chain((1..=10).map(|n| format!("2-{n}"))).collect();
    let block = json!({"places": seats, "areas": [{"area": "GA", "quantity": 50}], "reason": "all gone"});
    fixture.block(node, block).await;
    order
}

pub(crate) fn waitlist_path(fixture: &Fixture) -> String {
    format!("/api/v1/showtimes/{}/waitlist", fixture.showtime)
}

pub(crate) fn join_body(name: &str, quantity: u32) -> Value {
    json!({"quantity": quantity, "buyer": {"name": name, "email": format!("{name}@example.org"), "language": "en"}})
}

async fn refund(node: &Node, order: &Value) {
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(order)), &json!({})).await.expect(201);
}

/// The subject of the newest e-mail to an address, and the token in its link.
pub(crate) fn newest_email(node: &Node, to: &str) -> (String, String) {
    let message = node.cluster.state().messages_from(MessageId(0)).rfind(|message| *message.to == *to).unwrap().clone();
    let email = node.email(&message).unwrap();
    let token = email.text.split('#').nth(1).unwrap_or_default().split_whitespace().next().unwrap_or_default();
    (email.subject.clone(), token.to_owned())
}

#[tokio::test]
async fn buyer_joins_gets_an_offer_and_buys() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    node.buyer("POST", &waitlist_path(&fixture), &join_body("ada", 2)).await.problem(409, "seats-available");
    let order = sell_out(&node, &fixture).await;

    let entry = node.buyer("POST", &waitlist_path(&fixture), &join_body("ada", 2)).await.expect(201);
    assert_eq!((&entry["state"], entry.get("position")), (&json!("unconfirmed"), None));
    let (entry_path, response_token) = (format!("/api/v1/waitlist/{}", id(&entry)), entry["token"].as_str().unwrap());
    let confirmation = format!("{entry_path}/confirmation");
    node.with_token(response_token, "POST", &confirmation, &Value::Null).await.problem(403, "role-required");
    let (subject, emailed_token) = newest_email(&node, "ada@example.org");
    assert_eq!(subject, "Confirm your place on the waitlist: Play");
    let waiting = node.with_token(&emailed_token, "POST", &confirmation, &Value::Null).await.expect(200);
    assert_eq!((&waiting["state"], &waiting["position"]), (&json!("waiting"), &json!(1)));
    let again = node.with_token(&emailed_token, "POST", &confirmation, &Value::Null).await.expect(200);
    assert_eq!(again["position"], 1);
    let counted = node.buyer("GET", &format!("/api/v1/showtimes/{}", fixture.showtime), &Value::Null).await.expect(200);
    assert_eq!(counted["waitlist"], json!({"open": true, "sold_out": true, "waiting": 1}));

    refund(&node, &order).await;
    let offered = node.with_token(response_token, "GET", &entry_path, &Value::Null).await.expect(200);
    assert_eq!(offered["state"], "offered");
    assert_eq!(newest_email(&node, "ada@example.org").0, "Seats for you: Play");
    let (hold, token) = (&offered["offer"]["hold"], offered["offer"]["token"].as_str().unwrap());
    let hold = node.with_token(token, "GET", &format!("/api/v1/holds/{}", hold.as_str().unwrap()), &Value::Null).await;
    let hold = hold.expect(200);
    assert_eq!((&hold["state"], &hold["total"]["amount"]), (&json!("active"), &json!(9_300)));
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.problem(409, "seats-taken");
    let cash = json!({"method": "box_office", "kind": "cash"});
    let bought = json!({"holds": [id(&hold)], "buyer": {}, "payment": cash});
    let bought = node.staff("POST", "/api/v1/orders", &bought).await.expect(201);
    let claimed = node.with_token(response_token, "GET", &entry_path, &Value::Null).await.expect(200);
    assert_eq!((&claimed["state"], &claimed["order"]), (&json!("claimed"), &bought["id"]));
    let order = format!("/api/v1/orders/{}", id(&bought));
    node.with_token(claimed["order_token"].as_str().unwrap(), "GET", &order, &Value::Null).await.expect(200);
}

#[tokio::test]
async fn entry_is_private_and_its_owner_can_update_or_leave() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell_out(&node, &fixture).await;
    let joined = async |name: &str| node.staff("POST", &waitlist_path(&fixture), &join_body(name, 1)).await.expect(201);
    let (ada, bob) = (joined("ada").await, joined("bob").await);
    assert_eq!((&ada["state"], &bob["position"]), (&json!("waiting"), &json!(2)));
    node.buyer("POST", &waitlist_path(&fixture), &join_body("ada", 1)).await.problem(409, "already-waiting");
    let (entry_path, token) = (format!("/api/v1/waitlist/{}", id(&ada)), ada["token"].as_str().unwrap());
    node.buyer("GET", &entry_path, &Value::Null).await.problem(401, "token-missing");
    node.with_token(bob["token"].as_str().unwrap(), "GET", &entry_path, &Value::Null).await.problem(404, "not-found");
    let changed = node
        .with_token(token, "PATCH", &entry_path, &json!({"quantity": 2, "tiers": ["ALL"], "sections": ["h"]}))
        .await;
    let changed = changed.expect(200);
    assert_eq!((&changed["tiers"], &changed["sections"]), (&json!(["t1"]), &json!(["Hall"])));
    for (body, status, code) in [
        (json!({"quantity": null}), 400, "malformed-request"),
        (json!({"quantity": 0}), 422, "rule-violated"),
        (json!({"quantity": 11}), 422, "too-many-places"),
        (json!({"tiers": ["Circle"]}), 404, "not-found"),
        (json!({"highest_price": 100}), 422, "rule-violated"),
        (json!({"until": "2020-01-01T00:00:00Z"}), 422, "rule-violated"),
    ] {
        node.with_token(token, "PATCH", &entry_path, &body).await.problem(status, code);
    }
    node.with_token(token, "DELETE", &entry_path, &Value::Null).await.expect(200);
    assert_eq!(node.with_token(token, "DELETE", &entry_path, &Value::Null).await.expect(200)["state"], "left");
    refund(&node, &order).await;
    let bobs_path = format!("/api/v1/waitlist/{}", id(&bob));
    assert_eq!(node.staff("GET", &bobs_path, &Value::Null).await.expect(200)["state"], "offered");
    // Staff see the offer but not its token, so they cannot use it to buy in the customer's name.
    assert!(node.staff("GET", &bobs_path, &Value::Null).await.expect(200)["offer"].get("token").is_none());
}

#[tokio::test]
async fn staff_see_demand_and_make_offers_manually() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell_out(&node, &fixture).await;
    let settings =
        node.staff("PATCH", &waitlist_path(&fixture), &json!({"paused": true, "offer_minutes": 30})).await.expect(200);
    assert_eq!((&settings["paused"], &settings["waiting"]), (&json!(true), &json!(0)));
    for (name, quantity) in [("=ada", 1), ("bob", 2), ("cy", 2)] {
        node.staff("POST", &waitlist_path(&fixture), &join_body(name, quantity)).await.expect(201);
    }
    let list = node.staff("GET", &waitlist_path(&fixture), &Value::Null).await.expect(200);
    assert_eq!((&list["waiting"], &list["tickets"]), (&json!(3), &json!(5)));
    assert_eq!(list["parties"], json!([{"quantity": 1, "entries": 1}, {"quantity": 2, "entries": 2}]));
    assert_eq!(list["tiers"], json!([{"id": "t1", "name": "All", "tickets": 5}]));
    let table = node.staff("GET", &format!("{}.csv", waitlist_path(&fixture)), &Value::Null).await;
    let table = String::from_utf8(table.body).unwrap();
    assert_eq!(table.lines().count(), 4);
    assert!(
        table.starts_with("\u{feff}entry,") && table.contains(",\"'=ada\",") && table.contains(",waiting,3,"),
        "{table}"
    );

    refund(&node, &order).await;
    let entries = format!("{}/entries", waitlist_path(&fixture));
    let entries = node.staff("GET", &entries, &Value::Null).await.expect(200)["items"].clone();
    assert!(entries.as_array().unwrap().iter().all(|entry| entry["state"] == "waiting"), "{entries}");
    let offer = async |nth: usize| {
        node.staff("POST", &format!("/api/v1/waitlist/{}/offer", id(&entries[nth])), &Value::Null).await
    };
    assert_eq!(offer(2).await.expect(200)["state"], "offered");
    offer(1).await.problem(409, "not-enough-places");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    node.with_token(key, "GET", &waitlist_path(&fixture), &Value::Null).await.problem(404, "not-found");
    node.with_token(key, "PATCH", &waitlist_path(&fixture), &json!({"open": false})).await.problem(404, "not-found");
    node.buyer("GET", &waitlist_path(&fixture), &Value::Null).await.problem(401, "token-missing");
    node.staff("PATCH", &waitlist_path(&fixture), &json!({"open": false})).await.expect(200);
    node.buyer("POST", &waitlist_path(&fixture), &join_body("dee", 1)).await.problem(409, "conflict");
}

#[tokio::test]
async fn offer_made_in_quiet_hours_runs_from_the_morning() {
    let clock = Arc::new(ManualClock::new(api::parse_rfc3339_ms("2026-12-21T22:30:00Z").unwrap()));
    let node = Node::start_at(clock.clone()).await;
    let fixture = Fixture::build(&node).await;
    let order = sell_out(&node, &fixture).await;
    let entry = node.staff("POST", &waitlist_path(&fixture), &join_body("ada", 2)).await.expect(201);
    let (entry_path, token) = (format!("/api/v1/waitlist/{}", id(&entry)), entry["token"].as_str().unwrap());
    refund(&node, &order).await;
    let offer = async || node.with_token(token, "GET", &entry_path, &Value::Null).await.expect(200);
    assert_eq!(offer().await["offer"]["expires_at"], "2026-12-22T00:30:00.000Z");

    // Act as the leader does: postpone the e-mail until the quiet hours end, and extend the offer accordingly.
    let message = node
        .cluster
        .state()
        .messages_from(MessageId(0))
        .rfind(|message| *message.to == *"ada@example.org")
        .unwrap()
        .clone();
    let held_until = composer::held_until(&node.cluster.state(), &message, node.cluster.now_ms()).unwrap();
    assert_eq!(Some(held_until), api::parse_rfc3339_ms("2026-12-22T07:00:00Z"));
    let MessageKind::Waitlist(entry, _) = message.kind else { panic!("{message:?}") };
    let command = Command::DelayOffer(DelayOffer { entry, notified_at_ms: held_until });
    let request = Request::from_node(command);
    node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
    assert_eq!(offer().await["offer"]["expires_at"], "2026-12-22T09:00:00.000Z");
    clock.advance(9 * 3_600_000);
    assert_eq!(composer::held_until(&node.cluster.state(), &message, node.cluster.now_ms()), None);
    assert_eq!(offer().await["state"], "offered");
    assert!(node.email(&message).unwrap().text.contains("until Tuesday, 22 December 2026, 10:00"));
}
