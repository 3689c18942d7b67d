//! Waitlists over the real router: joined, confirmed by e-mail, offered what comes back, bought; and what staff see of it.

use std::sync::Arc;

use booking::command::DelayOffer;
use booking::ids::MailId;
use booking::letters::Letter;
use booking::{Command, Request};
use raft::ManualClock;
use serde_json::{Value, json};

use crate::support::{House, Node, id};

/// Sells two seats and takes everything else off sale; returns the order.
pub(crate) async fn sell_out(node: &Node, house: &House) -> Value {
    let hold = node.buyer("POST", &house.holds(), &json!({"places": ["1-1", "1-2"]})).await.expect(201);
    let cash = json!({"method": "box_office", "kind": "cash"});
    let order = json!({"holds": [id(&hold)], "buyer": {}, "payment": cash});
    let order = node.staff("POST", "/api/v1/orders", &order).await.expect(201);
    let seats: Vec<String> = (3..=10).map(|n| format!("1-{n}")).chain((1..=10).map(|n| format!("2-{n}"))).collect();
    let block = json!({"places": seats, "areas": [{"area": "GA", "quantity": 50}], "reason": "all gone"});
    node.staff("POST", &format!("/api/v1/showtimes/{}/blocks", house.showtime), &block).await.expect(201);
    order
}

pub(crate) fn path(house: &House) -> String {
    format!("/api/v1/showtimes/{}/waitlist", house.showtime)
}

pub(crate) fn asks(name: &str, quantity: u32) -> Value {
    json!({"quantity": quantity, "buyer": {"name": name, "email": format!("{name}@example.org"), "language": "en"}})
}

async fn refund(node: &Node, order: &Value) {
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(order)), &json!({})).await.expect(201);
}

/// The newest e-mail to somebody: its subject, and the token behind its link.
pub(crate) fn newest(node: &Node, to: &str) -> (String, String) {
    let mail = node.cluster.state().mails(MailId(0)).rfind(|mail| *mail.to == *to).unwrap().clone();
    let written = node.api.letter(&mail).unwrap();
    let token = written.text.split('#').nth(1).unwrap_or_default().split_whitespace().next().unwrap_or_default();
    (written.subject.clone(), token.to_owned())
}

#[tokio::test]
async fn somebody_waits_is_offered_seats_and_buys_them() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    node.buyer("POST", &path(&house), &asks("ada", 2)).await.problem(409, "seats-available");
    let order = sell_out(&node, &house).await;

    let entry = node.buyer("POST", &path(&house), &asks("ada", 2)).await.expect(201);
    assert_eq!((&entry["state"], entry.get("position")), (&json!("unconfirmed"), None));
    let (here, shown) = (format!("/api/v1/waitlist/{}", id(&entry)), entry["token"].as_str().unwrap());
    let confirmation = format!("{here}/confirmation");
    node.with(shown, "POST", &confirmation, &Value::Null).await.problem(403, "role-required");
    let (subject, mailed) = newest(&node, "ada@example.org");
    assert_eq!(subject, "Confirm your place on the waitlist: Play");
    let waiting = node.with(&mailed, "POST", &confirmation, &Value::Null).await.expect(200);
    assert_eq!((&waiting["state"], &waiting["position"]), (&json!("waiting"), &json!(1)));
    let again = node.with(&mailed, "POST", &confirmation, &Value::Null).await.expect(200);
    assert_eq!(again["position"], 1);
    let counted = node.buyer("GET", &format!("/api/v1/showtimes/{}", house.showtime), &Value::Null).await.expect(200);
    assert_eq!(counted["waitlist"], json!({"open": true, "sold_out": true, "waiting": 1}));

    refund(&node, &order).await;
    let offered = node.with(shown, "GET", &here, &Value::Null).await.expect(200);
    assert_eq!(offered["state"], "offered");
    assert_eq!(newest(&node, "ada@example.org").0, "Seats for you: Play");
    let (hold, token) = (&offered["offer"]["hold"], offered["offer"]["token"].as_str().unwrap());
    let hold = node.with(token, "GET", &format!("/api/v1/holds/{}", hold.as_str().unwrap()), &Value::Null).await;
    let hold = hold.expect(200);
    assert_eq!((&hold["state"], &hold["total"]["amount"]), (&json!("active"), &json!(9_300)));
    node.buyer("POST", &house.holds(), &json!({"places": ["1-1"]})).await.problem(409, "seats-taken");
    let cash = json!({"method": "box_office", "kind": "cash"});
    let bought = json!({"holds": [id(&hold)], "buyer": {}, "payment": cash});
    let bought = node.staff("POST", "/api/v1/orders", &bought).await.expect(201);
    let claimed = node.with(shown, "GET", &here, &Value::Null).await.expect(200);
    assert_eq!((&claimed["state"], &claimed["order"]), (&json!("claimed"), &bought["id"]));
    let order = format!("/api/v1/orders/{}", id(&bought));
    node.with(claimed["order_token"].as_str().unwrap(), "GET", &order, &Value::Null).await.expect(200);
}

#[tokio::test]
async fn an_entry_is_its_owners_and_can_be_changed_and_left() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let order = sell_out(&node, &house).await;
    let joined = async |name: &str| node.staff("POST", &path(&house), &asks(name, 1)).await.expect(201);
    let (ada, bob) = (joined("ada").await, joined("bob").await);
    assert_eq!((&ada["state"], &bob["position"]), (&json!("waiting"), &json!(2)));
    node.buyer("POST", &path(&house), &asks("ada", 1)).await.problem(409, "already-waiting");
    let (here, token) = (format!("/api/v1/waitlist/{}", id(&ada)), ada["token"].as_str().unwrap());
    node.buyer("GET", &here, &Value::Null).await.problem(401, "token-missing");
    node.with(bob["token"].as_str().unwrap(), "GET", &here, &Value::Null).await.problem(404, "not-found");
    let changed = node.with(token, "PATCH", &here, &json!({"quantity": 2, "tiers": ["ALL"], "sections": ["h"]})).await;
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
        node.with(token, "PATCH", &here, &body).await.problem(status, code);
    }
    node.with(token, "DELETE", &here, &Value::Null).await.expect(200);
    assert_eq!(node.with(token, "DELETE", &here, &Value::Null).await.expect(200)["state"], "left");
    refund(&node, &order).await;
    let there = format!("/api/v1/waitlist/{}", id(&bob));
    assert_eq!(node.staff("GET", &there, &Value::Null).await.expect(200)["state"], "offered");
    // Staff see that, and cannot buy in somebody's name by it.
    assert!(node.staff("GET", &there, &Value::Null).await.expect(200)["offer"].get("token").is_none());
}

#[tokio::test]
async fn staff_see_the_demand_and_decide() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let order = sell_out(&node, &house).await;
    let settings = node.staff("PATCH", &path(&house), &json!({"paused": true, "offer_minutes": 30})).await.expect(200);
    assert_eq!((&settings["paused"], &settings["waiting"]), (&json!(true), &json!(0)));
    for (name, quantity) in [("=ada", 1), ("bob", 2), ("cy", 2)] {
        node.staff("POST", &path(&house), &asks(name, quantity)).await.expect(201);
    }
    let list = node.staff("GET", &path(&house), &Value::Null).await.expect(200);
    assert_eq!((&list["waiting"], &list["tickets"]), (&json!(3), &json!(5)));
    assert_eq!(list["parties"], json!([{"quantity": 1, "entries": 1}, {"quantity": 2, "entries": 2}]));
    assert_eq!(list["tiers"], json!([{"id": "t1", "name": "All", "tickets": 5}]));
    let table = node.staff("GET", &format!("{}.csv", path(&house)), &Value::Null).await;
    let table = String::from_utf8(table.body).unwrap();
    assert_eq!(table.lines().count(), 4);
    assert!(
        table.starts_with("\u{feff}entry,") && table.contains(",\"'=ada\",") && table.contains(",waiting,3,"),
        "{table}"
    );

    refund(&node, &order).await;
    let entries = format!("{}/entries", path(&house));
    let entries = node.staff("GET", &entries, &Value::Null).await.expect(200)["items"].clone();
    assert!(entries.as_array().unwrap().iter().all(|entry| entry["state"] == "waiting"), "{entries}");
    let offer = async |nth: usize| {
        node.staff("POST", &format!("/api/v1/waitlist/{}/offer", id(&entries[nth])), &Value::Null).await
    };
    assert_eq!(offer(2).await.expect(200)["state"], "offered");
    offer(1).await.problem(409, "not-enough-places");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    node.with(key, "GET", &path(&house), &Value::Null).await.problem(404, "not-found");
    node.with(key, "PATCH", &path(&house), &json!({"open": false})).await.problem(404, "not-found");
    node.buyer("GET", &path(&house), &Value::Null).await.problem(401, "token-missing");
    node.staff("PATCH", &path(&house), &json!({"open": false})).await.expect(200);
    node.buyer("POST", &path(&house), &asks("dee", 1)).await.problem(409, "conflict");
}

#[tokio::test]
async fn an_offer_made_at_night_lasts_from_the_morning_on() {
    let clock = Arc::new(ManualClock::new(api::moment_ms("2026-12-21T22:30:00Z").unwrap()));
    let node = Node::start_at(clock.clone()).await;
    let house = House::build(&node).await;
    let order = sell_out(&node, &house).await;
    let entry = node.staff("POST", &path(&house), &asks("ada", 2)).await.expect(201);
    let (here, token) = (format!("/api/v1/waitlist/{}", id(&entry)), entry["token"].as_str().unwrap());
    refund(&node, &order).await;
    let offer = async || node.with(token, "GET", &here, &Value::Null).await.expect(200);
    assert_eq!(offer().await["offer"]["expires_at"], "2026-12-22T00:30:00.000Z");

    // What the leader does with the e-mail.
    let mail = node.cluster.state().mails(MailId(0)).rfind(|mail| *mail.to == *"ada@example.org").unwrap().clone();
    let held_until = api::held_until(&node.cluster.state(), &mail, node.cluster.now_ms()).unwrap();
    assert_eq!(Some(held_until), api::moment_ms("2026-12-22T07:00:00Z"));
    let Letter::Waitlist(entry, _) = mail.letter else { panic!("{mail:?}") };
    let command = Command::DelayOffer(DelayOffer { entry, told_at_ms: held_until });
    let request = Request::of_node(command);
    node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
    assert_eq!(offer().await["offer"]["expires_at"], "2026-12-22T09:00:00.000Z");
    clock.pass(9 * 3_600_000);
    assert_eq!(api::held_until(&node.cluster.state(), &mail, node.cluster.now_ms()), None);
    assert_eq!(offer().await["state"], "offered");
    assert!(node.api.letter(&mail).unwrap().text.contains("until Tuesday, 22 December 2026, 10:00"));
}
