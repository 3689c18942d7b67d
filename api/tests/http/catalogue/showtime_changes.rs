//! Previewing, applying and undoing changes to showtimes.

use serde_json::{Value, json};

use super::runs::read;
use crate::identity::owners::notices;
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, id};

const CHANGES: &str = "/api/v1/showtime-changes";

/// The preview, and the body that applies it.
async fn preview(node: &Node, fixture: &Fixture, patch: Value) -> (Value, Value) {
    let mut body = json!({"showtimes": [{"id": fixture.showtime, "patch": patch}]});
    let preview = node.staff("POST", &format!("{CHANGES}/preview"), &body).await.expect(200);
    body["fingerprint"] = preview["fingerprint"].clone();
    (preview, body)
}

#[tokio::test]
async fn the_preview_has_the_real_email_and_the_change_waits() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1", "1-2"], "ada").await;
    let patch = json!({"starts_at": "2099-03-19T18:30:00Z", "reason": "Illness"});
    let (shown, body) = preview(&node, &fixture, patch.clone()).await;
    let (row, text) = (&shown["showtimes"][0], shown["email"]["text"].as_str().unwrap().replace('\n', " "));
    assert_eq!(json!([row["sold"], row["delayed"], row["changes"][0]["field"]]), json!([2, true, "starts_at"]));
    assert!(["1 January 2099", "19 March 2099", "Illness"].iter().all(|part| text.contains(part)), "{text}");
    assert!(!shown.to_string().contains("uht_") && shown["customers"]["by_email"] == 1);
    assert_eq!(shown["has_mail_server"], false);
    assert_eq!(shown["customers"]["to_phone"][0]["email"], "ada@example.org");

    let headers =
        [("authorization", &*format!("Bearer {}", node.key)), ("idempotency-key", "a-change-that-is-retried")];
    let applied = node.request("POST", CHANGES, &headers, &body).await.expect(200);
    assert_eq!(node.request("POST", CHANGES, &headers, &body).await.expect(200), applied);
    assert_eq!(node.staff("GET", CHANGES, &Value::Null).await.expect(200)["changes"], json!([applied["pending"]]));
    let undo = format!("{CHANGES}/{}/undo", id(&applied["pending"]));
    let foreign = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let foreign = foreign["key"].as_str().unwrap();
    node.with_token(foreign, "POST", &undo, &Value::Null).await.expect(409);
    node.with_token(foreign, "POST", &format!("{CHANGES}/preview"), &body).await.expect(404);
    assert_eq!(node.with_token(foreign, "GET", CHANGES, &Value::Null).await.expect(200)["changes"], json!([]));
    node.staff("POST", &undo, &Value::Null).await.expect(204);
    assert_eq!(node.staff("POST", CHANGES, &body).await.expect(409)["reason"], "preview-outdated");
    assert_eq!(notices(&node, "New date").await, []);

    let applied = node.staff("POST", CHANGES, &preview(&node, &fixture, patch).await.1).await.expect(200);
    let completed = node.staff("POST", &format!("{CHANGES}/{}/complete", id(&applied["pending"])), &Value::Null).await;
    assert!(completed.status.is_success());
    tick(&node).await;
    let sent = notices(&node, shown["email"]["subject"].as_str().unwrap()).await;
    assert_eq!(sent[0].1.split("http").next(), text.split("http").next());
}

#[tokio::test]
async fn a_cancelled_showtime_goes_ahead_and_a_catalogue_key_learns_nothing_of_buyers() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"], "ada").await;
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    assert_eq!(node.staff("PATCH", &path, &json!({"state": "cancelled"})).await.expect(200)["state"], "cancelled");
    let (shown, mut body) = preview(&node, &fixture, json!({"state": "on_sale"})).await;
    assert_eq!(shown["email"]["subject"], "Going ahead after all: Play");

    let key =
        node.staff("POST", "/api/v1/keys", &json!({"name": "Website", "scopes": ["catalogue"]})).await.expect(201);
    let key = key["secret"].as_str().unwrap();
    let hidden = node.with_token(key, "POST", &format!("{CHANGES}/preview"), &body).await.expect(200);
    assert!(hidden["email"].is_null() && hidden["customers"].is_null());
    assert_eq!(node.with_token(key, "POST", CHANGES, &body).await.expect(200), json!({"pending": null}));
    sell(&node, &fixture, &["1-2"], "ben").await;
    body["refunds"] = json!("full");
    node.with_token(key, "POST", CHANGES, &body).await.expect(403);
}

/// Imports the usual plan for a venue, with row 1 numbered from the right and a restricted view from its first seat.
async fn renumbered_plan(node: &Node, venue: &str) -> String {
    let mut plan = crate::support::plan();
    let seats = plan["zones"][0]["rows"][0]["seats"].as_array_mut().unwrap();
    (0..).zip(seats.iter_mut()).for_each(|(nth, seat)| seat["seat_number"] = json!((10 - nth).to_string()));
    seats[0]["attributes"] = json!(["restricted_view"]);
    id(&node.staff("POST", &format!("/api/v1/venues/{venue}/plans"), &plan).await.expect(201))
}

#[tokio::test]
async fn renamed_seats_are_shown_in_the_preview_and_told_with_the_old_and_the_new() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"], "ada").await;
    sell(&node, &fixture, &["2-5"], "ben").await;
    let plan = renumbered_plan(&node, &fixture.venue).await;
    let mut body = json!({"showtimes": [{"id": fixture.showtime, "patch": {"plan": plan}, "include": true}]});
    let shown = node.staff("POST", &format!("{CHANGES}/preview"), &body).await.expect(200);
    assert_eq!(json!([shown["customers"]["by_email"], shown["email"]["to"]]), json!([1, "ada@example.org"]));
    body["fingerprint"] = shown["fingerprint"].clone();
    node.staff("POST", CHANGES, &body).await.expect(200);

    let [(to, text)] = <[_; 1]>::try_from(notices(&node, "Your seats have changed").await).unwrap();
    let (new, old) = text.split_once("Before this change").unwrap();
    assert_eq!(to, "ada@example.org");
    assert!(new.contains("changed our seating plan") && new.contains("Seat 10 (restricted view)"), "{text}");
    assert!(old.starts_with(" Hall, Row 1, Seat 1 "), "{text}");
    let calls = read(&node, &fixture, "/calls").await;
    assert_eq!(calls["items"][0]["new_places"], json!(["Hall, Row 1, Seat 10 (restricted view)"]));
    assert_eq!(json!([calls["counts"]["to_ring"], calls["items"].as_array().unwrap().len()]), json!([1, 1]));
}

#[tokio::test]
async fn a_showtime_moves_to_another_venue_and_everybody_is_told() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["2-5"], "ben").await;
    let venue = node.staff("POST", "/api/v1/venues", &json!({"name": "Barn", "zone": "Europe/Berlin"})).await;
    let plan = renumbered_plan(&node, &id(&venue.expect(201))).await;
    let path = format!("/api/v1/showtimes/{}/plan", fixture.showtime);
    node.staff("POST", &path, &json!({"plan": plan})).await.expect(200);
    let told = notices(&node, "New venue: Play").await;
    assert!(told.len() == 1 && told[0].1.contains("Play has moved from House to Barn"), "{told:?}");
}

#[tokio::test]
async fn a_new_time_is_not_called_a_new_date() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"], "ada").await;
    let (shown, _) = preview(&node, &fixture, json!({"starts_at": "2099-01-01T19:30:00Z"})).await;
    let text = shown["email"]["text"].as_str().unwrap().replace('\n', " ");
    assert_eq!(shown["email"]["subject"], "New time: Play");
    assert!(text.contains("20:00 and now starts at 20:30") && !text.contains("new date"), "{text}");
}

#[tokio::test]
async fn a_page_that_was_opened_earlier_does_not_overwrite_a_colleagues_price() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let opened = read(&node, &fixture, "").await;
    let with_price = |amount: u32| {
        let mut tiers = opened["price_tiers"].clone();
        tiers[0]["price"]["amount"] = json!(amount);
        json!({"price_tiers": tiers, "max_places_per_buyer": 4})
    };
    let seen = json!({"price_tiers": opened["price_tiers"], "max_places_per_buyer": null});
    let body = json!({"showtimes": [{"id": fixture.showtime, "patch": with_price(5_000), "seen": seen}]});
    let path = format!("{CHANGES}/preview");
    node.staff("POST", &path, &body).await.expect(200);
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &with_price(6_000)).await.expect(200);
    assert_eq!(node.staff("POST", &path, &body).await.expect(409)["reason"], "changed-meanwhile");
}

#[tokio::test]
async fn a_cancelled_draft_is_not_published() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    for state in ["draft", "cancelled"] {
        node.staff("PATCH", &path, &json!({"state": state})).await.expect(200);
    }
    node.buyer("GET", &path, &Value::Null).await.expect(404);
    let list = node.buyer("GET", &format!("/api/v1/events/{}/showtimes", fixture.event), &Value::Null).await;
    assert_eq!(list.expect(200)["items"], json!([]));
    assert_eq!(read(&node, &fixture, "").await["was_draft"], true);
}

#[tokio::test]
async fn one_nights_capacity_names_the_plan_that_it_differs_from() {
    let node = Node::start().await;
    let mut plan = Fixture::build(&node).await.plan;
    let original = json!(plan);
    for quantity in [30, 20] {
        let body = json!({"areas": [{"area": "GA", "quantity": quantity}]});
        let copy = node.staff("POST", &format!("/api/v1/plans/{plan}/capacity"), &body).await.expect(201);
        assert_eq!(copy["capacity_of"], original);
        plan = id(&copy);
    }
}

#[tokio::test]
async fn a_first_ticket_type_keeps_the_price_promise() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1"], "ada").await;
    let with_price = |id, amount| json!({"id": id, "name": id, "price": {"amount": amount, "currency": "EUR"}});
    let types = [with_price("full", 6_000), with_price("child", 2_000)];
    let tiers = json!({"price_tiers": [{"id": "t1", "name": "All", "categories": ["All"], "ticket_types": types}]});
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &tiers).await.expect(200);
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-2"]})).await.expect(201);
    let body = json!({"tickets": [order["tickets"][0]["id"]], "holds": [hold["id"]]});
    let quote = node.staff("POST", &format!("/api/v1/orders/{}/exchanges/preview", id(&order)), &body).await;
    assert_eq!(quote.expect(200)["difference"]["amount"], 0);
}
