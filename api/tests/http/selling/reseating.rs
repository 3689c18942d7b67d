//! Moving and swapping tickets, and the effect on codes, orders, e-mails and seat states.

use serde_json::{Value, json};

use crate::identity::accounts::latest_link;
use crate::support::{Fixture, Node, id, plan, showtime};

async fn sell(node: &Node, fixture: &Fixture, places: &[&str]) -> Value {
    let hold = id(&node.buyer("POST", &fixture.holds_path(), &json!({"places": places})).await.expect(201));
    let buyer = json!({"name": "Ada", "email": format!("{}@example.org", places[0])});
    let sale = json!({"holds": [hold], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &sale).await.expect(201)
}

#[tokio::test]
async fn tickets_are_swapped_and_their_codes_stay_valid() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (ada, ben) = (sell(&node, &fixture, &["1-1", "1-2"]).await, sell(&node, &fixture, &["2-1"]).await);
    let ticket = |order: &Value, n: usize| id(&order["tickets"][n]);
    let code = format!("/api/v1/tickets/{}", ticket(&ada, 0));
    let before = node.staff("GET", &code, &Value::Null).await.expect(200);

    let path = format!("/api/v1/showtimes/{}/reseat", fixture.showtime);
    let moves = json!({"moves": [
        {"ticket": ticket(&ada, 0), "place": "2-1"},
        {"ticket": ticket(&ben, 0), "place": "1-1"},
        {"ticket": ticket(&ada, 1), "area": "GA"},
    ]});
    let reseated = node.staff("POST", &path, &moves).await.expect(200);
    let labels: Vec<&str> =
        reseated["tickets"].as_array().unwrap().iter().map(|t| t["label"].as_str().unwrap()).collect();
    assert_eq!(labels, ["Hall 2-1", "Hall 1-1", "Floor"]);
    let after = node.staff("GET", &code, &Value::Null).await.expect(200);
    assert_eq!((&after["code"], &after["place"]), (&before["code"], &json!("2-1")));
    let scans = format!("/api/v1/showtimes/{}/scans", fixture.showtime);
    let scan = node.staff("POST", &scans, &json!({"code": before["code"]})).await.expect(200);
    assert_eq!((&scan["verdict"], &scan["ticket"]["label"]), (&json!("admitted"), &json!("Hall 2-1")));

    let order = node.staff("GET", &format!("/api/v1/orders/{}", id(&ada)), &Value::Null).await.expect(200);
    assert_eq!(order["total"], ada["total"]);
    let step = &order["history"][2];
    assert_eq!(
        (&step["step"], &step["from"], &step["to"]),
        (&json!("reseated"), &json!("Hall 1-1"), &json!("Hall 2-1"))
    );
    let once_more = json!({"moves": [{"ticket": ticket(&ada, 1), "place": "1-2"}]});
    node.staff("POST", &path, &once_more).await.expect(200);
    let messages = node.staff("GET", &format!("/api/v1/orders/{}/letters", id(&ada)), &Value::Null).await.expect(200);
    let about: Vec<&str> = messages["items"].as_array().unwrap().iter().map(|l| l["about"].as_str().unwrap()).collect();
    assert_eq!(about, ["tickets", "reseated", "reseated"]);
    let text = latest_link(&node, "1-1@example.org").await.1["text"].to_string();
    assert!(
        text.contains("Hall, Row 2, Seat 1 (restricted view)\\nHall, Row 1, Seat 2\\n\\nBefore this change\\nFloor"),
        "{text}"
    );
    node.staff("POST", &path, &json!({"moves": [{"ticket": ticket(&ada, 1), "area": "GA"}]})).await.expect(200);

    let seats = format!("/api/v1/showtimes/{}/seats", fixture.showtime);
    let seats = node.staff("GET", &seats, &Value::Null).await.expect(200);
    assert_eq!(seats["states"], "20000000002000000000");

    // A later refund returns the price that was paid and releases the ticket's current place.
    let refunds = format!("/api/v1/orders/{}/refunds", id(&ada));
    let refunded =
        node.staff("POST", &refunds, &json!({"tickets": [ticket(&ada, 0)], "reason": "Ill"})).await.expect(201);
    assert_eq!(refunded["refunds"][0]["amount"]["amount"], 4_650);

    for (moves, status, code) in [
        (json!([{"ticket": ticket(&ben, 0), "place": "9-9"}]), 404, "not-found"),
        (json!([{"ticket": ticket(&ben, 0)}]), 400, "malformed-request"),
        (json!([{"ticket": ticket(&ada, 0), "place": "1-5"}]), 409, "conflict"),
        (json!([]), 422, "rule-violated"),
    ] {
        node.staff("POST", &path, &json!({"moves": moves})).await.problem(status, code);
    }
}

#[tokio::test]
async fn a_different_tier_is_shown_and_blocked_seats_need_the_right_to_unblock() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    // The same hall, with the second row in its own price tier.
    let mut hall = plan();
    hall["categories"].as_array_mut().unwrap().push(json!({"name": "Back", "color": "#445566"}));
    for seat in hall["zones"][0]["rows"][1]["seats"].as_array_mut().unwrap() {
        seat["category"] = "Back".into();
    }
    let plans = format!("/api/v1/venues/{}/plans", fixture.venue);
    let mut body = showtime(&id(&node.staff("POST", &plans, &hall).await.expect(201)));
    let mut back = body["price_tiers"][0].clone();
    (back["id"], back["categories"]) = ("back".into(), json!(["Back"]));
    body["price_tiers"].as_array_mut().unwrap().push(back);
    let path = format!("/api/v1/events/{}/showtimes", fixture.event);
    let fixture = Fixture { showtime: id(&node.staff("POST", &path, &body).await.expect(201)), ..fixture };
    let order = sell(&node, &fixture, &["1-1"]).await;
    let blocks = format!("/api/v1/showtimes/{}/blocks", fixture.showtime);
    fixture.block(&node, json!({"places": ["2-5"], "reason": "house seats"})).await;
    let seller = json!({"name": "desk", "scopes": ["sell"]});
    let seller = node.staff("POST", "/api/v1/keys", &seller).await.expect(201);
    let seller = seller["secret"].as_str().unwrap();
    let path = format!("/api/v1/showtimes/{}/reseat", fixture.showtime);
    let moves = json!({"moves": [{"ticket": id(&order["tickets"][0]), "place": "2-5"}]});
    let refused = node.with_token(seller, "POST", &path, &moves).await.problem(409, "seats-taken");
    assert_eq!(refused["seats"][0]["id"], "2-5");
    let reseated = node.staff("POST", &path, &moves).await.expect(200);
    let ticket = &reseated["tickets"][0];
    assert_eq!(
        (&ticket["place"], &ticket["tier"], &ticket["place_tier"]),
        (&json!("2-5"), &json!("t1"), &json!("back"))
    );
    let left = node.staff("GET", &blocks, &Value::Null).await.expect(200);
    assert_eq!(left["items"][0]["places"], json!([]));
}
