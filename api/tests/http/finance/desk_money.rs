//! Changes to gift vouchers, receipts, a till's list of postings, and the desk without cash.

use booking::finance::books::tenders::Method;
use serde_json::{Value, json};

use crate::identity::accounts::invite_member;
use crate::support::{Fixture, Node, TestResponse, id, money};

async fn get(node: &Node, path: &str) -> Value {
    node.staff("GET", &format!("/api/v1{path}"), &Value::Null).await.expect(200)
}

async fn post(node: &Node, path: &str, body: Value) -> TestResponse {
    node.staff("POST", &format!("/api/v1{path}"), &body).await
}

async fn sell(node: &Node, fixture: &Fixture, place: &str, tenders: Value) -> TestResponse {
    let hold = node.staff("POST", &fixture.holds_path(), &json!({ "places": [place] })).await.expect(201);
    let payment = json!({ "method": "box_office", "tenders": tenders });
    post(node, "/orders", json!({ "holds": [id(&hold)], "payment": payment })).await
}

/// Sells a gift voucher for 25.00 in cash, and returns its path.
async fn sell_gift(node: &Node, code: &str) -> String {
    format!("/gift-vouchers/{}", node.sell_gift_without_order(code, money(2_500, "EUR"), Method::Cash).await)
}

fn column(list: &Value, name: &str) -> Value {
    list.as_array().unwrap().iter().map(|item| item[name].clone()).collect()
}

#[tokio::test]
async fn gift_voucher_is_found_however_it_is_typed_and_says_when_it_cannot_be_spent() {
    let node = Node::start().await;
    let organization = id(&get(&node, "/organizations").await["items"][0]);
    let balance = async |code: &str| {
        let body = json!({ "organization": organization, "code": code });
        let found = node.buyer("POST", "/api/v1/gift-balance", &body).await.expect(200);
        json!([found["balance"]["amount"], found["state"]])
    };
    let old = sell_gift(&node, "WINTER-4821-KD").await;
    for typed in ["WINTER4821KD", " winter 4821 kd "] {
        assert_eq!(balance(typed).await, json!([2_500, "active"]));
    }
    assert_eq!(get(&node, "/gift-vouchers?code=winter4821kd").await["items"][0]["code"], "WINTER-4821-KD");

    post(&node, &format!("{old}/block"), json!({})).await.problem(422, "rule-violated");
    post(&node, &format!("{old}/block"), json!({ "reason": "Stolen" })).await.expect(200);
    assert_eq!(balance("WINTER4821KD").await, json!([0, "blocked"]));
    post(&node, &format!("{old}/unblock"), json!({})).await.expect(200);
    let new =
        post(&node, &format!("{old}/replace"), json!({ "reason": "Lost", "code": "spring 77" })).await.expect(200);
    assert_eq!((&new["code"], &new["balance"]), (&json!("SPRING-77"), &json!(2_500)));
    assert_eq!(balance("WINTER4821KD").await, json!([0, "replaced"]));
    assert_eq!(column(&get(&node, &old).await["history"], "action"), json!(["blocked", "unblocked", "replaced"]));

    let new = format!("/gift-vouchers/{}", id(&new));
    let voiding = json!({ "pay_out": true, "sale": [{ "method": "cash", "amount": 2_500 }] });
    assert_eq!(get(&node, &new).await["voiding"], voiding);
    post(&node, &format!("{new}/void"), json!({ "reason": "Typo" })).await.expect(200);
    assert_eq!(balance("SPRING77").await, json!([0, "voided"]));
    assert_eq!(column(&get(&node, &new).await["uses"], "kind"), json!(["moved", "voided"]));
    assert_eq!(get(&node, "/audit?action=gift_voided").await["items"][0]["name"], "Typo");
}

#[tokio::test]
async fn till_lists_its_postings_in_pages_and_each_sale_has_a_receipt() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let till = json!({ "desk": "Foyer", "currency": "EUR", "float": 0, "cash_step": 100 });
    let till = format!("/tills/{}", id(&post(&node, "/tills", till).await.expect(201)));
    let gift = sell_gift(&node, "WINTER-4821-KD").await;
    let tenders = json!([{ "method": "gift", "amount": 2_500, "reference": "winter4821kd" }, { "method": "cash" }]);
    let order = id(&sell(&node, &fixture, "1-1", tenders).await.expect(201));
    post(&node, &format!("{till}/movements"), json!({ "amount": -700, "reason": "Milk" })).await.expect(201);
    post(&node, &format!("{till}/close"), json!({ "counted": [{ "value": 1_000, "count": 4 }] })).await.expect(200);

    // Newest first: the cash that went to the safe, the movement, and the sale.
    let first = get(&node, &format!("{till}/postings?limit=3")).await;
    assert_eq!(column(&first["items"], "order"), json!([null, null, order]));
    let cursor = first["next_cursor"].as_str().unwrap();
    let rest = get(&node, &format!("{till}/postings?limit=2&cursor={cursor}")).await;
    assert_eq!(
        (column(&rest["items"], "gift"), &rest["next_cursor"]),
        (json!([id(&get(&node, &gift).await)]), &Value::Null)
    );
    assert_eq!(node.staff("GET", &format!("/api/v1{till}/postings?cursor=x"), &Value::Null).await.status, 400);

    let receipts = format!("/orders/{order}/receipts");
    let receipt = &get(&node, &receipts).await["items"][0];
    let figures = json!(["kind", "desk", "total", "rounding"].map(|name| &receipt[name]));
    assert_eq!((figures, &receipt["lines"][0]["title"]), (json!(["sale", "Foyer", 4_650, 50]), &json!("Play")));
    assert_eq!(column(&receipt["tenders"], "reference"), json!(["…1-KD", ""]));
    assert_eq!(get(&node, &format!("{gift}/receipts")).await["items"][0]["kind"], "gift_voucher_sale");

    let other = post(&node, "/organizations", json!({ "name": "Other" })).await.expect(201);
    let reads = [receipts, format!("{gift}/receipts"), format!("{till}/postings")];
    let writes = ["block", "unblock", "replace", "void"].map(|action| format!("{gift}/{action}"));
    let reads = reads.map(|path| ("GET", path, Value::Null));
    for (method, path, body) in reads.into_iter().chain(writes.map(|path| ("POST", path, json!({ "reason": "r" })))) {
        let response = node.with_token(other["key"].as_str().unwrap(), method, &format!("/api/v1{path}"), &body).await;
        assert_eq!(response.status, 404, "{path}");
    }
}

#[tokio::test]
async fn other_register_is_proposed_for_austria_and_replaces_cash() {
    let node = Node::start().await;
    let venue = |country, zone| json!({ "name": "Hall", "country": country, "zone": zone });
    post(&node, "/venues", venue("CH", "Europe/Berlin")).await.expect(201);
    assert_eq!(
        get(&node, "/desk-settings").await,
        json!({ "other_register": false, "other_register_proposed": false })
    );
    post(&node, "/venues", venue("AT", "UTC")).await.expect(201);
    let settings = node.staff("PUT", "/api/v1/desk-settings", &json!({ "other_register": true })).await.expect(200);
    assert_eq!(settings, json!({ "other_register": true, "other_register_proposed": true }));
    assert_eq!(get(&node, "/audit?action=other_register_on").await["items"].as_array().unwrap().len(), 1);

    let fixture = Fixture::build(&node).await;
    let refused = sell(&node, &fixture, "1-1", json!([{ "method": "cash" }])).await.problem(409, "conflict");
    assert_eq!(refused["reason"], "other-register-in-use");
    let order = sell(&node, &fixture, "2-1", json!([{ "method": "register", "reference": "R-17" }])).await.expect(201);
    assert_eq!(json!(["kind", "reference"].map(|name| &order["payments"][0][name])), json!(["register", "R-17"]));
    assert_eq!(get(&node, "/reports?by=method").await["sections"][0]["rows"][0]["key"], "register");
}

#[tokio::test]
async fn a_cached_account_does_not_hide_the_other_register() {
    let node = Node::start().await;
    let organization = id(&get(&node, "/organizations").await["items"][0]);
    let clerk = invite_member(&node, &node.key, &organization, "clerk@example.org", "staff").await;
    let cached = clerk.request(&node, "GET", "/api/v1/account", &Value::Null).await;
    let headers = [("cookie", clerk.cookie()), ("if-none-match", cached.header("etag"))];
    assert_eq!(node.request("GET", "/api/v1/account", &headers, &Value::Null).await.status, 304);

    node.staff("PUT", "/api/v1/desk-settings", &json!({ "other_register": true })).await.expect(200);
    let account = node.request("GET", "/api/v1/account", &headers, &Value::Null).await.expect(200);
    assert_eq!(account["organizations"][0]["other_register"], true);
    assert_eq!(account["organizations"][0]["time_zone"], Value::Null);

    node.staff("POST", "/api/v1/venues", &json!({"name": "House", "zone": "Pacific/Auckland"})).await.expect(201);
    let account = node.request("GET", "/api/v1/account", &headers, &Value::Null).await.expect(200);
    assert_eq!(account["organizations"][0]["time_zone"], "Pacific/Auckland");
}

#[tokio::test]
async fn cash_is_rounded_in_either_form_of_the_payment() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let till = json!({ "desk": "Foyer", "currency": "EUR", "float": 0, "cash_step": 100 });
    let till = format!("/tills/{}", id(&post(&node, "/tills", till).await.expect(201)));
    sell(&node, &fixture, "1-1", json!([{ "method": "cash" }])).await.expect(201);
    let hold = node.staff("POST", &fixture.holds_path(), &json!({ "places": ["1-2"] })).await.expect(201);
    let payment = json!({ "method": "box_office", "kind": "cash" });
    post(&node, "/orders", json!({ "holds": [id(&hold)], "payment": payment })).await.expect(201);
    // Twice 46.50, each rounded to 47.00. A count that differs would need a reason.
    post(&node, &format!("{till}/close"), json!({ "counted": [{ "value": 200, "count": 47 }] })).await.expect(200);
}
