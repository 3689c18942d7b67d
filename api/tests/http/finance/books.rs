//! The box office and accounting: tills, reports, exports, and who may see them.

use std::sync::Arc;

use raft::ManualClock;
use serde_json::{Value, json};

use crate::identity::accounts::invite_member;
use crate::messages::mailings::tick;
use crate::support::{Fixture, Node, TestResponse, id};

/// The price of one fixture ticket including fees, in cents.
pub(crate) const TICKET_PRICE: i64 = 4_650;

pub(crate) async fn get(node: &Node, path: &str) -> Value {
    node.staff("GET", &format!("/api/v1{path}"), &Value::Null).await.expect(200)
}

pub(crate) async fn post(node: &Node, path: &str, body: Value) -> TestResponse {
    node.staff("POST", &format!("/api/v1{path}"), &body).await
}

pub(crate) async fn hold(node: &Node, fixture: &Fixture, places: &[&str]) -> Value {
    node.staff("POST", &fixture.holds_path(), &json!({ "places": places })).await.expect(201)
}

pub(crate) async fn sell(node: &Node, hold: &Value, tenders: Value) -> Value {
    let payment = json!({ "method": "box_office", "tenders": tenders });
    post(node, "/orders", json!({ "holds": [id(hold)], "payment": payment })).await.expect(201)
}

pub(crate) async fn file(node: &Node, path: &str) -> String {
    let response = node.staff("GET", &format!("/api/v1{path}"), &Value::Null).await;
    assert_eq!(response.status, 200, "{}", String::from_utf8_lossy(&response.body));
    String::from_utf8(response.body).unwrap()
}

/// Sells a gift voucher for cash, and returns it.
async fn sell_gift(node: &Node, gift: Value) -> Value {
    let order = json!({ "gift": gift, "payment": { "method": "box_office", "kind": "cash" } });
    post(node, "/orders", order).await.expect(201);
    get(node, "/gift-vouchers").await["items"][0].take()
}

#[tokio::test]
async fn till_totals_add_up_and_do_not_change_after_closing() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    assert_eq!(get(&node, "/tills/current").await["cash_steps"]["CHF"], 5);
    let till = json!({ "desk": "Foyer", "currency": "EUR", "float": 10_000, "cash_step": 100 });
    let till = format!("/tills/{}", id(&post(&node, "/tills", till).await.expect(201)));

    let held = hold(&node, &fixture, &["1-1", "1-2"]).await;
    let order =
        sell(&node, &held, json!([{ "method": "card", "amount": 5_030, "reference": "T-17" }, { "method": "cash" }]))
            .await;
    let paid = |order: &Value, nth: usize| json!(["kind", "reference"].map(|name| &order["payments"][nth][name]));
    assert_eq!(
        (paid(&order, 0), &order["payments"][1]["captured"]["amount"]),
        (json!(["card", "T-17"]), &json!(4_300))
    );
    assert_eq!((&order["rounding"]["amount"], &order["items"][0]["title"]), (&json!(30), &json!("Play")));
    let path = format!("/orders/{}", id(&order));
    let buyer_view = node
        .with_token(held["token"].as_str().unwrap(), "GET", &format!("/api/v1{path}"), &Value::Null)
        .await
        .expect(200);
    assert_eq!(paid(&buyer_view, 0), json!(["card", null]), "references are for staff");
    let before = get(&node, "/reports?by=showtime").await;

    let refunded =
        post(&node, &format!("{path}/refunds"), json!({ "tickets": [order["tickets"][0]["id"]], "reason": "=ill" }))
            .await;
    let refund = &refunded.expect(201)["refunds"][0];
    assert_eq!((&refund["state"], &refund["to_pay_out"]), (&json!("pending"), &json!(true)));
    assert_eq!(get(&node, "/payouts").await["items"][0]["id"], order["id"]);
    let payout = json!({ "refund": refund["id"], "tenders": [{ "method": "cash" }], "reason": "No card" });
    let refund = &post(&node, &format!("{path}/payouts"), payout).await.expect(201)["refunds"][0];
    assert_eq!(
        (&refund["state"], &refund["paid_out"]),
        (&json!("done"), &json!([{ "method": "cash", "amount": 4_700 }]))
    );
    assert_eq!(get(&node, "/payouts").await["items"], json!([]));

    let moved =
        post(&node, &format!("{till}/movements"), json!({ "amount": -600, "reason": "Stamps" })).await.expect(201);
    assert_eq!(moved["expected_cash"], 9_000);
    let counted = json!([{ "value": 500, "count": 17 }]);
    let refused = post(&node, &format!("{till}/close"), json!({ "counted": counted })).await;
    assert_eq!(refused.problem(422, "rule-violated")["reason"], "difference-needs-reason");
    let closed =
        post(&node, &format!("{till}/close"), json!({ "counted": counted, "reason": "Miscounted" })).await.expect(200);
    assert_eq!(json!(["number", "cash", "difference"].map(|name| &closed["closing"][name])), json!([1, 8_500, -500]));
    assert_eq!(closed["closing"]["stays"], 8_500.min(closed["float"].as_i64().unwrap()), "the float stays");
    sell(&node, &hold(&node, &fixture, &["1-3"]).await, json!([{ "method": "cash" }])).await;
    assert_eq!(get(&node, &till).await, closed);
    assert_eq!(get(&node, "/tills?state=closed").await["items"], json!([closed]));

    let again = get(&node, &format!("/reports?by=showtime&index={}", before["index"])).await;
    assert_eq!(
        (&again["sections"][0]["total"], &again["sections"][0]["money"]),
        (&before["sections"][0]["total"], &before["sections"][0]["money"])
    );
    let now = &get(&node, "/reports?by=method").await["sections"][0];
    assert_eq!(
        (&before["sections"][0]["total"]["takings"], &now["total"]["refunded"]),
        (&json!(2 * TICKET_PRICE), &json!(TICKET_PRICE))
    );
    assert_eq!(
        json!(["rounding", "movements", "differences"].map(|name| &now["money"][name])),
        json!([-20, -600, -500])
    );
    let table = file(&node, "/reports?by=reason&format=csv&language=de").await;
    assert!(
        table.starts_with("\u{feff}Grund der Erstattung;Währung;")
            && table.contains("\r\n'=ill;EUR;0;0;1;0,00;46,50;-46,50;"),
        "{table}"
    );
    let journal = file(&node, "/ledger").await;
    assert!(journal.contains(",Cash in or out,,Cash,Stamps,,EUR,,6.00,,,Foyer,first key,,,,,1,,,,,\r\n"), "{journal}");
}

#[tokio::test]
async fn reports_cover_days_in_a_zone_and_are_sent_in_the_morning() {
    let clock = Arc::new(ManualClock::new(api::parse_rfc3339_ms("2027-01-08T22:30:00Z").unwrap()));
    let node = Node::start_at(clock.clone()).await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &hold(&node, &fixture, &["1-1"]).await, json!([{ "method": "cash" }])).await;
    clock.advance(3_600_000);
    sell(&node, &hold(&node, &fixture, &["1-2", "1-3"]).await, json!([{ "method": "card" }])).await;
    let rows = async |query: &str| {
        let report = get(&node, &format!("/reports?{query}")).await;
        let rows = report["sections"][0]["rows"].as_array().cloned().unwrap_or_default();
        json!(rows.iter().map(|row| json!([row["key"], row["figures"]["tickets"]])).collect::<Vec<_>>())
    };
    assert_eq!(rows("by=day&time_zone=UTC").await, json!([["2027-01-08", 3]]));
    assert_eq!(rows("by=day").await, json!([["2027-01-08", 1], ["2027-01-09", 2]]));
    assert_eq!(rows("by=method&from=2027-01-09&time_zone=Europe/Berlin").await, json!([["card", 2]]));
    assert_eq!(rows("by=channel&basis=played&from=2099-01-01&until=2099-01-01").await, json!([["desk", 3]]));
    assert_eq!(rows("basis=played&until=2098-12-31").await, json!([]));
    for (query, status) in [("by=colour", 400), ("from=soon", 400), ("time_zone=Mars", 400), ("index=999999", 422)] {
        assert_eq!(
            node.staff("GET", &format!("/api/v1/reports?{query}"), &Value::Null).await.status,
            status,
            "{query}"
        );
    }

    let schedule = json!({ "to": ["kim@example.org"], "every": "day", "time_zone": "Europe/Berlin", "language": "en" });
    assert_eq!(node.staff("PUT", "/api/v1/report-schedule", &schedule).await.expect(200), schedule);
    clock.advance(6 * 3_600_000);
    tick(&node).await;
    let mail = &get(&node, "/mails?to=kim").await["items"][0];
    assert_eq!(mail["subject"], "Takings: 2027-01-08");
    let text = mail["text"].as_str().unwrap();
    assert!(
        text.contains("Play: EUR 46.50 (Tickets: 1)")
            && text.contains("/admin/reports?from=2027-01-08&until=2027-01-08&"),
        "{text}"
    );
}

#[tokio::test]
async fn a_reservation_is_found_by_name_and_collected_with_a_gift_voucher_and_an_invoice() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let held = hold(&node, &fixture, &["1-1", "1-2"]).await;
    let reservation = json!({ "hold": id(&held), "name": "Zoë Sedge", "email": "zoe@example.org" });
    let created = post(&node, "/reservations", reservation).await.expect(201);
    assert!(created["hold"]["expires_at"].as_str().unwrap().starts_with("2099-01-01T18:00:00"), "{created}");
    assert_eq!(
        get(&node, &format!("/reservations?buyer=zoe+s&showtime={}", fixture.showtime)).await["items"],
        json!([created])
    );
    assert_eq!(get(&node, "/reservations?buyer=tansy").await["items"], json!([]));
    let mail = &get(&node, "/mails?to=zoe").await["items"][0];
    assert_eq!(mail["subject"], "Your reservation: Play");
    assert!(mail["text"].as_str().unwrap().contains("by Thursday, 1 January 2099, 19:00"), "{mail}");

    let gift = sell_gift(&node, json!({ "amount": 5_000 })).await;
    let typed = format!(" {} ", gift["code"].as_str().unwrap().to_lowercase());
    let order =
        sell(&node, &held, json!([{ "method": "gift", "amount": 3_000, "reference": typed }, { "method": "invoice" }]))
            .await;
    assert_eq!(get(&node, "/reservations").await["items"], json!([]));
    let gift = get(&node, &format!("/gift-vouchers/{}", id(&gift))).await;
    assert_eq!(
        json!([gift["balance"], gift["uses"][1]["amount"], gift["uses"][1]["order"]]),
        json!([2_000, -3_000, order["id"]])
    );
    assert_eq!(get(&node, "/unpaid-orders").await["items"][0]["unpaid"]["amount"], 2 * TICKET_PRICE - 3_000);

    let path = format!("/orders/{}", id(&order));
    let mut settings = get(&node, "/invoice-settings").await;
    settings["seller"] = json!({ "name": "House Ltd", "address": "Ring 1", "tax_id": "ATU12345678" });
    node.staff("PUT", "/api/v1/invoice-settings", &settings).await.expect(200);
    let refused = post(&node, &format!("{path}/invoices"), json!({ "buyer": { "name": "School" } })).await;
    assert_eq!(refused.problem(409, "conflict")["missing"], json!(["exemption_reason"]));
    settings["exemption_reason"] = json!("Exempt");
    node.staff("PUT", "/api/v1/invoice-settings", &settings).await.expect(200);
    let invoice = post(&node, &format!("{path}/invoices"), json!({ "buyer": { "name": "School" } })).await.expect(201);
    assert_eq!(
        json!([invoice["number"], invoice["total"], invoice["lines"][1]["text"]]),
        json!(["00001", 2 * TICKET_PRICE, "Play · All · Fees"])
    );
    let paid =
        post(&node, &format!("{path}/payments"), json!({ "tenders": [{ "method": "transfer" }] })).await.expect(201);
    assert_eq!(
        json!([paid["unpaid"], paid["invoice_payments"]]),
        json!([null, [{ "method": "transfer", "amount": 6_300 }]])
    );
    let listed = &get(&node, &format!("{path}/invoices")).await["items"][0];
    assert_eq!([&listed["lines"], &listed["state"]], [&invoice["lines"], &json!("paid")]);
}

#[tokio::test]
async fn reissuing_voids_the_old_code_and_only_staff_override_hold_rules() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let class = json!({ "areas": [{ "area": "GA", "quantity": 40 }] });
    node.staff("POST", &fixture.holds_path(), &class).await.problem(422, "too-many-places");
    let class = json!({ "areas": class["areas"], "overrides": ["group"] });
    assert_eq!(node.buyer("POST", &fixture.holds_path(), &class).await.status, 401);
    let order = sell(
        &node,
        &node.staff("POST", &fixture.holds_path(), &class).await.expect(201),
        json!([{ "method": "invoice" }]),
    )
    .await;
    assert_eq!(get(&node, "/audit?action=hold_overridden").await["items"][0]["name"], "group");

    let ticket = format!("/tickets/{}", id(&order["tickets"][0]));
    let old = get(&node, &ticket).await["code"].clone();
    post(&node, &format!("/orders/{}/reissue", id(&order)), json!({ "tickets": [order["tickets"][0]["id"]] }))
        .await
        .expect(200);
    for (code, verdict) in [(old, "replaced"), (get(&node, &ticket).await["code"].clone(), "admitted")] {
        let scan = post(&node, &format!("/showtimes/{}/scans", fixture.showtime), json!({ "code": code })).await;
        assert_eq!(scan.expect(200)["verdict"], verdict);
    }
}

#[tokio::test]
async fn no_organization_sees_or_touches_the_books_of_another() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let till = id(&post(&node, "/tills", json!({ "desk": "A", "currency": "EUR", "float": 0 })).await.expect(201));
    let cash = json!([{ "method": "cash" }]);
    let gift = id(&sell_gift(&node, json!({ "amount": 9_000, "code": "OURS" })).await);
    let order = id(&sell(&node, &hold(&node, &fixture, &["1-1"]).await, json!([{ "method": "invoice" }])).await);
    let seller = json!({ "name": "We", "address": "Ring 1", "tax_id": "ATU12345678" });
    let settings = json!({ "seller": seller, "prefix": "", "footer": "Exempt from VAT", "due_days": 1 });
    node.staff("PUT", "/api/v1/invoice-settings", &settings).await.expect(200);
    post(&node, &format!("/orders/{order}/invoices"), json!({ "buyer": { "name": "B" } })).await.expect(201);
    let refund =
        post(&node, &format!("/orders/{order}/refunds"), json!({})).await.expect(201)["refunds"][0]["id"].clone();
    let reservation = json!({ "hold": id(&hold(&node, &fixture, &["1-2"]).await), "name": "N" });
    post(&node, "/reservations", reservation.clone()).await.expect(201);

    let other = post(&node, "/organizations", json!({ "name": "Other" })).await.expect(201);
    let key = other["key"].as_str().unwrap();
    let theirs = Fixture::build_with(&node, key).await;
    let held = node.with_token(key, "POST", &theirs.holds_path(), &json!({ "places": ["1-1"] })).await.expect(201);
    let payment = json!({ "method": "box_office", "tenders": [{ "method": "gift", "reference": "OURS" }] });
    for (path, body) in [
        (format!("/tills/{till}"), Value::Null),
        (format!("/tills/{till}/movements"), json!({ "amount": 1, "reason": "r" })),
        (format!("/tills/{till}/close"), json!({ "counted": [], "reason": "r" })),
        (format!("/gift-vouchers/{gift}"), Value::Null),
        ("/invoices/1".to_owned(), Value::Null),
        (format!("/orders/{order}/invoices"), Value::Null),
        (format!("/orders/{order}/invoices"), json!({ "buyer": { "name": "B" } })),
        (format!("/orders/{order}/invoices/preview"), json!({ "buyer": { "name": "B" } })),
        (format!("/orders/{order}/payments"), json!({ "tenders": cash })),
        (format!("/orders/{order}/payouts"), json!({ "refund": refund, "tenders": cash })),
        (format!("/orders/{order}/reissue"), json!({})),
        ("/reservations".to_owned(), reservation),
        (format!("/showtimes/{}/holds", fixture.showtime), json!({ "places": ["1-5"], "overrides": ["group"] })),
        ("/orders".to_owned(), json!({ "holds": [id(&held)], "payment": payment })),
    ] {
        let method = if body.is_null() { "GET" } else { "POST" };
        assert_eq!(node.with_token(key, method, &format!("/api/v1{path}"), &body).await.status, 404, "{method} {path}");
    }
    let showtime_reservations = format!("reservations?showtime={}", fixture.showtime);
    for list in [
        "tills",
        "gift-vouchers",
        "gift-vouchers?code=OURS",
        "invoices",
        "payouts",
        "unpaid-orders",
        "reservations",
        &showtime_reservations,
    ] {
        assert_eq!(
            node.with_token(key, "GET", &format!("/api/v1/{list}"), &Value::Null).await.expect(200)["items"],
            json!([]),
            "{list}"
        );
    }
    let report =
        node.with_token(key, "GET", &format!("/api/v1/reports?showtime={}", fixture.showtime), &Value::Null).await;
    assert_eq!(report.expect(200)["sections"], json!([]));
}

#[tokio::test]
async fn the_next_clerk_sees_what_was_left_and_takes_cash_only_in_a_till() {
    let node = &Node::start().await;
    let fixture = Fixture::build(node).await;
    let organization = id(&get(node, "/organizations").await["items"][0]);
    let clerk = invite_member(node, &node.key, &organization, "clerk@example.org", "box_office").await;
    let sell_by = async |place, method| {
        let payment = json!({ "method": "box_office", "tenders": [{ "method": method }] });
        let body = json!({ "holds": [id(&hold(node, &fixture, &[place]).await)], "payment": payment });
        clerk.request(node, "POST", "/api/v1/orders", &body).await
    };
    sell_by("1-1", "cash").await.expect(201);
    let till =
        id(&post(node, "/tills", json!({ "desk": "Foyer", "currency": "EUR", "float": 15_000 })).await.expect(201));
    post(node, &format!("/tills/{till}/close"), json!({ "counted": [{ "value": 5_000, "count": 3 }] }))
        .await
        .expect(200);
    assert_eq!(sell_by("1-2", "cash").await.expect(409)["reason"], "till-required");
    let by_card = id(&sell_by("1-3", "card").await.expect(201));
    let posting = id(&get(node, &format!("/orders/{by_card}/payments")).await["items"][0]);
    let to_cash = json!({ "reason": "It was cash", "tenders": [{ "method": "cash" }] });
    let manager = invite_member(node, &node.key, &organization, "manager@example.org", "staff").await;
    let changed = manager.request(node, "POST", &format!("/api/v1/postings/{posting}/method-changes"), &to_cash).await;
    assert_eq!(changed.expect(409)["reason"], "sale-without-till");

    let current = clerk.request(node, "GET", "/api/v1/tills/current", &Value::Null).await.expect(200);
    let drawer = &current["drawers"][0];
    assert_eq!(json!([current["required"], drawer["desk"], drawer["left"]]), json!([true, "Foyer", 15_000]));
    let mut opening = json!({ "desk": "foyer", "currency": "EUR", "float": 20_000, "found": 13_000 });
    let refused = clerk.request(node, "POST", "/api/v1/tills", &opening).await;
    assert_eq!(refused.expect(422)["reason"], "difference-needs-reason");
    opening["reason"] = json!("A note is missing");
    assert_eq!(clerk.request(node, "POST", "/api/v1/tills", &opening).await.expect(201)["expected_cash"], 20_000);
    assert_eq!(get(node, "/reports?by=method").await["sections"][0]["money"]["differences"], -2_000);
    sell_by("1-4", "cash").await.expect(201);
}
