//! Vouchers through the real router: management, redemption, usage limits, and protection against guessing.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::support::{Fixture, Node, id};

fn eur(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

async fn create_voucher(node: &Node, body: &Value) -> Value {
    node.staff("POST", "/api/v1/vouchers", body).await.expect(201)
}

async fn uses(node: &Node, voucher: &Value) -> Value {
    node.staff("GET", &format!("/api/v1/vouchers/{}", id(voucher)), &Value::Null).await.expect(200)["uses"].clone()
}

fn cash_order(hold: &Value, more: &Value) -> Value {
    let mut body = json!({"holds": [id(hold)], "buyer": {"email": "ada@example.org"},
        "payment": {"method": "box_office", "kind": "cash"}});
    body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    body
}

#[tokio::test]
async fn voucher_is_created_read_updated_and_deleted() {
    let node = Node::start().await;
    let body = json!({"code": "Summer-26", "note": "poster", "discount": {"basis_points": 1000}, "max_uses": 50});
    let created = node.staff("POST", "/api/v1/vouchers", &body).await;
    let voucher = created.expect(201);
    assert_eq!(
        (&voucher["code"], &voucher["uses"]),
        (&json!("SUMMER-26"), &json!({"held": 0, "ordered": 0, "left": 50}))
    );
    let path = format!("/api/v1/vouchers/{}", id(&voucher));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200), voucher);
    let found = node.staff("GET", "/api/v1/vouchers?code=summer-26", &Value::Null).await.expect(200);
    assert_eq!(found["items"], json!([voucher]));
    assert_eq!(node.staff("GET", "/api/v1/vouchers?code=winter", &Value::Null).await.expect(200)["items"], json!([]));

    node.staff("POST", "/api/v1/vouchers", &body).await.problem(409, "conflict");
    let changed = json!({"max_uses": null, "discount": {"basis_points": null, "amount": eur(500), "per": "order"}});
    let changed = node.staff("PATCH", &path, &changed).await.expect(200);
    assert_eq!(changed["discount"], json!({"amount": eur(500), "per": "order"}));
    assert_eq!((changed.get("max_uses"), changed["uses"].get("left")), (None, None));
    let authorization = format!("Bearer {}", node.key);
    let headers = [("authorization", authorization.as_str()), ("if-match", created.header("etag"))];
    node.request("PATCH", &path, &headers, &json!({"note": ""})).await.problem(412, "precondition-failed");
    node.staff("PATCH", &path, &json!({"code": "OTHER"})).await.problem(422, "rule-violated");
    for (body, status, code) in [
        (json!({"code": "X"}), 422, "rule-violated"),
        (json!({"discount": {}}), 422, "rule-violated"),
        (json!({"discount": {"basis_points": 1, "amount": eur(1)}}), 422, "rule-violated"),
        (json!({"discount": {"amount": eur(0)}}), 422, "rule-violated"),
        (json!({"discount": {"basis_points": 1}, "max_uses": 0}), 422, "rule-violated"),
        (json!({"discount": {"basis_points": 1}, "uses": 5}), 400, "malformed-request"),
        (json!({"discount": {"basis_points": 1}, "events": ["evt_00000000000000000000000001"]}), 404, "not-found"),
        (json!({"block": "blk_00000000000000000000000001"}), 404, "not-found"),
    ] {
        node.staff("POST", "/api/v1/vouchers", &body).await.problem(status, code);
    }
    node.staff("DELETE", &path, &Value::Null).await.expect(204);
    node.staff("GET", &path, &Value::Null).await.problem(404, "not-found");
    node.buyer("POST", "/api/v1/vouchers", &body).await.problem(401, "token-missing");
    node.buyer("GET", "/api/v1/vouchers", &Value::Null).await.problem(401, "token-missing");
}

#[tokio::test]
async fn bulk_creation_is_idempotent() {
    let node = Node::start().await;
    let authorization = format!("Bearer {}", node.key);
    let headers = [("authorization", authorization.as_str()), ("idempotency-key", "bulk-1")];
    let body =
        json!({"count": 1000, "prefix": "press", "voucher": {"discount": {"fixed_price": eur(0)}, "max_uses": 1}});
    let created = node.request("POST", "/api/v1/vouchers/bulk", &headers, &body).await;
    let items = created.expect(201)["items"].as_array().unwrap().clone();
    let codes: BTreeSet<&str> = items.iter().map(|v| v["code"].as_str().unwrap()).collect();
    assert_eq!(codes.len(), 1_000);
    assert!(codes.iter().all(|code| code.starts_with("PRESS-") && code.len() == 18), "{codes:?}");
    let again = node.request("POST", "/api/v1/vouchers/bulk", &headers, &body).await;
    assert_eq!((again.body, again.headers["idempotency-replayed"].to_str().unwrap()), (created.body, "true"));

    let (mut seen, mut cursor) = (BTreeSet::new(), String::new());
    loop {
        let path = format!("/api/v1/vouchers?limit=100{cursor}");
        let page = node.staff("GET", &path, &Value::Null).await.expect(200);
        seen.extend(page["items"].as_array().unwrap().iter().map(|v| v["code"].as_str().unwrap().to_owned()));
        let Some(next) = page["next_cursor"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(seen.len(), 1_000);
    for (pointer, body) in [
        ("/count", json!({"count": 1001, "voucher": {"discount": {"basis_points": 1}}})),
        ("/count", json!({"count": 0, "voucher": {"discount": {"basis_points": 1}}})),
        ("/prefix", json!({"count": 1, "prefix": "x".repeat(20), "voucher": {"discount": {"basis_points": 1}}})),
        ("/voucher/code", json!({"count": 1, "voucher": {"code": "ABC", "discount": {"basis_points": 1}}})),
    ] {
        let rejected = node.staff("POST", "/api/v1/vouchers/bulk", &body).await.problem(422, "rule-violated");
        assert_eq!(rejected["pointer"], pointer);
    }
}

/// 200 concurrent buyers compete for 50 uses and get exactly 50 holds. A released hold frees its use.
#[tokio::test]
async fn concurrent_buyers_never_exceed_max_uses() {
    let node = Arc::new(Node::start().await);
    let fixture = Fixture::build(&node).await;
    let mut plan = crate::support::plan();
    plan["zones"][0]["areas"][0]["capacity"] = json!(500);
    let plan = node.staff("POST", &format!("/api/v1/venues/{}/plans", fixture.venue), &plan).await.expect(201);
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    node.staff("PATCH", &path, &json!({"plan": id(&plan)})).await.expect(200);
    let voucher =
        create_voucher(&node, &json!({"code": "FIFTY", "discount": {"basis_points": 5000}, "max_uses": 50})).await;

    let mut buyers = JoinSet::new();
    for _ in 0..200 {
        let (node, path) = (Arc::clone(&node), fixture.holds_path());
        buyers.spawn(async move {
            let body = json!({"areas": [{"area": "GA", "quantity": 1}], "voucher": "fifty"});
            node.buyer("POST", &path, &body).await
        });
    }
    let responses = buyers.join_all().await;
    let held: Vec<Value> = responses.iter().filter(|a| a.status == 201).map(|a| a.expect(201)).collect();
    assert_eq!(held.len(), 50);
    assert!(held.iter().all(|hold| hold["total"] == eur(2250 + 150) && hold["voucher"] == "FIFTY"));
    for rejected in responses.iter().filter(|a| a.status != 201) {
        rejected.problem(409, "voucher-used-up");
    }
    assert_eq!(uses(&node, &voucher).await, json!({"held": 50, "ordered": 0, "left": 0}));
    let counts = node.buyer("GET", &format!("{path}/availability"), &Value::Null).await.expect(200);
    assert_eq!(counts["places"]["held"], 50, "a refused hold holds nothing");

    for hold in held.iter().take(10) {
        let path = format!("/api/v1/holds/{}", id(hold));
        node.with_token(hold["token"].as_str().unwrap(), "DELETE", &path, &Value::Null).await.expect(200);
    }
    for hold in held.iter().skip(10).take(30) {
        node.staff("POST", "/api/v1/orders", &cash_order(hold, &json!({}))).await.expect(201);
    }
    assert_eq!(uses(&node, &voucher).await, json!({"held": 10, "ordered": 30, "left": 10}));
    let body = json!({"areas": [{"area": "GA", "quantity": 1}], "voucher": "FIFTY"});
    for _ in 0..10 {
        node.buyer("POST", &fixture.holds_path(), &body).await.expect(201);
    }
    node.buyer("POST", &fixture.holds_path(), &body).await.problem(409, "voucher-used-up");
}

/// Every kind of invalid code gets the same response, so guessing reveals nothing.
#[tokio::test]
async fn invalid_codes_get_the_same_response() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = other["key"].as_str().unwrap();
    let discount = json!({"basis_points": 1000});
    let foreign = json!({"code": "FOREIGN", "discount": discount});
    node.with_token(theirs, "POST", "/api/v1/vouchers", &foreign).await.expect(201);
    create_voucher(&node, &json!({"code": "EXPIRED", "discount": discount, "valid_until": "2020-01-01T00:00:00Z"}))
        .await;
    create_voucher(&node, &json!({"code": "COMING", "discount": discount, "valid_from": "2098-01-01T00:00:00Z"})).await;
    create_voucher(&node, &json!({"code": "CHILDREN", "discount": discount, "ticket_types": ["child"]})).await;
    create_voucher(&node, &json!({"code": "DOLLARS", "discount": {"amount": {"amount": 1, "currency": "USD"}}})).await;
    let ended = create_voucher(&node, &json!({"code": "ENDED", "discount": discount})).await;
    node.staff("DELETE", &format!("/api/v1/vouchers/{}", id(&ended)), &Value::Null).await.expect(204);
    let plain = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["2-1"]})).await.expect(201);
    let mut distinct_bodies = BTreeSet::new();
    let long = "X".repeat(5_000);
    for code in ["UNKNOWN", "FOREIGN", "EXPIRED", "COMING", "CHILDREN", "DOLLARS", "ENDED", "", "ÄÖÜ", &long] {
        let hold = json!({"places": ["1-1"], "voucher": code});
        let order = cash_order(&plain, &json!({"voucher": code}));
        for mut rejected in [
            node.buyer("POST", &fixture.holds_path(), &hold).await.problem(422, "voucher-invalid"),
            node.staff("POST", "/api/v1/orders", &order).await.problem(422, "voucher-invalid"),
        ] {
            rejected.as_object_mut().unwrap().remove("request_id");
            distinct_bodies.insert(rejected.to_string());
        }
    }
    assert_eq!(distinct_bodies.len(), 1, "{distinct_bodies:?}");
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
}

#[tokio::test]
async fn a_voucher_unlocks_a_type_opens_a_block_and_counts_its_buyers() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    let types = json!([{"id": "adult", "name": "Adults", "price": eur(4000)},
        {"id": "press", "name": "Press", "price": eur(500), "hidden": true}]);
    let tiers = json!({"price_tiers": [{"id": "t1", "name": "All", "categories": ["All"], "ticket_types": types}]});
    node.staff("PATCH", &path, &tiers).await.expect(200);
    let block = fixture.block(&node, json!({"places": ["2-1", "2-2"]})).await;
    let body = json!({"code": "PRESS", "unlocks_hidden": true, "ticket_types": ["press"], "block": id(&block),
        "max_uses_per_buyer": 1});
    let voucher = create_voucher(&node, &body).await;
    let lookup_path = format!("{path}/voucher");
    let unlocked = node.buyer("POST", &lookup_path, &json!({"code": " press "})).await.expect(200);
    assert_eq!((&unlocked["places"], &unlocked["areas"]), (&json!(["2-1", "2-2"]), &json!([])));
    assert_eq!(unlocked["price_tiers"][0]["ticket_types"][1]["id"], "press");
    assert_eq!(unlocked["prices"][0]["ticket_types"][1]["total"], eur(500));
    node.buyer("POST", &lookup_path, &json!({"code": "PRESSED"})).await.problem(422, "voucher-invalid");
    let seen = node.buyer("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(seen["price_tiers"][0]["ticket_types"].as_array().unwrap().len(), 1);
    let places =
        |types: [&str; 2]| json!([{"id": "2-1", "ticket_type": types[0]}, {"id": "2-2", "ticket_type": types[1]}]);
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["2-1"]})).await.problem(409, "seats-taken");
    let hold_body = json!({"places": places(["press", "press"]), "voucher": "press"});
    let hold = node.buyer("POST", &fixture.holds_path(), &hold_body).await.expect(201);
    assert_eq!(hold["total"], eur(1000));
    let blocks = node.staff("GET", &format!("{path}/blocks"), &Value::Null).await.expect(200);
    assert_eq!(blocks["items"][0]["places"], json!([]));
    let token = hold["token"].as_str().unwrap();
    node.with_token(token, "DELETE", &format!("/api/v1/holds/{}", id(&hold)), &Value::Null).await.expect(200);
    let counts = node.buyer("GET", &format!("{path}/availability"), &Value::Null).await.expect(200);
    assert_eq!(counts["places"]["blocked"], 2);

    let hold = node.buyer("POST", &fixture.holds_path(), &hold_body).await.expect(201);
    let order = node.staff("POST", "/api/v1/orders", &cash_order(&hold, &json!({}))).await.expect(201);
    assert_eq!((&order["items"][0]["voucher"], &order["total"]), (&json!("PRESS"), &eur(1000)));
    assert_eq!(uses(&node, &voucher).await, json!({"held": 0, "ordered": 1}));
    let more = json!({"places": [{"id": "1-1", "ticket_type": "press"}], "voucher": "PRESS"});
    let more = node.buyer("POST", &fixture.holds_path(), &more).await.expect(201);
    let again = json!({"buyer": {"email": " ADA@example.org"}});
    node.staff("POST", "/api/v1/orders", &cash_order(&more, &again)).await.problem(409, "voucher-used-up");
    node.staff("POST", "/api/v1/orders", &cash_order(&more, &json!({"buyer": {}}))).await.problem(422, "rule-violated");

    // A voucher that is deleted after use stays readable, and its holds and orders are unchanged.
    node.staff("DELETE", &format!("/api/v1/vouchers/{}", id(&voucher)), &Value::Null).await.expect(204);
    let ended = node.staff("GET", &format!("/api/v1/vouchers/{}", id(&voucher)), &Value::Null).await.expect(200);
    assert_eq!((&ended["ended"], &ended["uses"]["held"]), (&json!(true), &json!(1)));
    let bob = json!({"buyer": {"email": "bob@example.org"}});
    let sold = node.staff("POST", "/api/v1/orders", &cash_order(&more, &bob)).await.expect(201);
    assert_eq!((&sold["total"], &sold["items"][0]["voucher"]), (&more["total"], &json!("PRESS")));
    let read = node.staff("GET", &format!("/api/v1/orders/{}", id(&order)), &Value::Null).await.expect(200);
    assert_eq!(read, order);
}

#[tokio::test]
async fn an_order_takes_a_voucher_and_costs_less_than_was_shown() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let voucher =
        create_voucher(&node, &json!({"code": "TEN", "discount": {"amount": eur(1000), "per": "order"}})).await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1", "1-2"]})).await.expect(201);
    let order = node.staff("POST", "/api/v1/orders", &cash_order(&hold, &json!({"voucher": "ten"}))).await.expect(201);
    let shown = hold["total"]["amount"].as_i64().unwrap();
    assert_eq!((&order["total"], &order["receipt"]["discount"]), (&eur(shown - 1000), &eur(1000)));
    assert_eq!(order["items"][0]["places"][0]["discount"], eur(500));
    assert_eq!(uses(&node, &voucher).await, json!({"held": 0, "ordered": 1}));
}
