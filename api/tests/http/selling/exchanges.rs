//! Exchanges, resale and the choice after a cancellation: who may ask, and what orders, e-mails and files then say.

use std::sync::Arc;

use raft::SystemClock;
use serde_json::{Value, json};

use crate::finance::payments::Shop;
use crate::identity::owners::notices;
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, id, showtime};

pub(crate) async fn friday(node: &Node, fixture: &Fixture, price: i64) -> String {
    let mut body = showtime(&fixture.plan);
    body["starts_at"] = json!("2099-01-02T19:00:00Z");
    body["price_tiers"][0]["price"]["amount"] = json!(price);
    id(&node.staff("POST", &format!("/api/v1/events/{}/showtimes", fixture.event), &body).await.expect(201))
}

pub(crate) async fn get(node: &Node, path: &str) -> Value {
    node.staff("GET", path, &Value::Null).await.expect(200)
}

pub(crate) async fn paid_order(shop: &Shop) -> (String, String, Value) {
    let (token, order) = shop.order(&json!(["1-1"])).await;
    shop.send_webhook(&order, "captured").await.expect(200);
    let path = format!("/api/v1/orders/{}", id(&order));
    let order = get(&shop.node, &path).await;
    (token, path, order)
}

#[tokio::test]
async fn a_buyer_takes_the_proposed_seat_and_pays_the_difference() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (Shop { node, fixture }, (token, path, order)) = (&shop, paid_order(&shop).await);
    let (friday, proposals) = (friday(node, fixture, 5_300).await, format!("{path}/exchanges/proposals"));
    assert_eq!(
        node.with_token(&token, "GET", &proposals, &Value::Null).await.expect(422)["reason"],
        "not-exchangeable"
    );
    let rule = json!({"exchanges": {"until_minutes_before_start": 60, "fee": 200}});
    node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &rule).await.expect(200);
    let dates = &node.with_token(&token, "GET", &proposals, &Value::Null).await.expect(200)["items"];
    assert_eq!(json!([dates[0]["availability"], dates[1]["availability"]]), json!(["other_seats", "same_seats"]));
    assert_eq!(dates[1]["difference"]["amount"], 1_000);

    let hold = node.buyer("POST", &format!("/api/v1/showtimes/{friday}/holds"), &dates[1]["hold"]).await.expect(201);
    let mut body =
        json!({"tickets": [order["tickets"][0]["id"]], "holds": [hold["id"]], "payment": {"method": "mock"}});
    let (exchanges, hold_token) = (format!("{path}/exchanges"), hold["token"].as_str().unwrap());
    for only in [&*token, hold_token] {
        node.with_token(only, "POST", &exchanges, &body).await.expect(404);
    }
    let both = [("x-hold-token", &*format!("{token}, {hold_token}"))];
    body["fee"] = json!(0);
    assert_eq!(node.request("POST", &exchanges, &both, &body).await.expect(422)["reason"], "exchange-needs-staff");
    body["fee"] = Value::Null;
    let pending = node.request("POST", &exchanges, &both, &body).await.expect(201);
    assert_eq!((&pending["tickets"], &pending["exchange_payment"]["state"]), (&order["tickets"], &json!("pending")));
    assert_eq!(get(node, &format!("/api/v1/orders?showtime={friday}")).await["items"], json!([]));

    let exchange = id(&pending["exchange_payment"]);
    let exchange_order = json!({"id": exchange.replace("exc_", "ord_"), "organization": order["organization"], "total": {"amount": 1_000}});
    shop.send_webhook(&exchange_order, "captured").await.expect(200);
    let after = get(node, &path).await;
    assert_eq!((&after["booking_reference"], &after["exchange_payment"]), (&order["booking_reference"], &Value::Null));
    assert_eq!(after["tickets"][0]["replaced_by"], after["tickets"][1]["id"]);
    let amounts =
        [&after["total"], &after["receipt"]["total"], &after["payments"][0]["amount"], &after["payments"][1]["amount"]];
    assert_eq!(amounts.map(|money| &money["amount"]), [5_650, 5_650, 4_650, 1_000]);
    node.with_token(&token, "DELETE", &format!("{exchanges}/{exchange}"), &Value::Null).await.expect(409);
    let text = &notices(node, "Your new tickets").await[0].1;
    assert!(
        ["2 January 2099", "difference of €10.00", "Exchange fee"].iter().all(|part| text.contains(part)),
        "{text}"
    );
    assert!(get(node, "/api/v1/changes").await.to_string().contains("order.exchanged"));
}

#[tokio::test]
async fn the_desk_pays_out_a_lower_price_once_and_the_old_code_is_void() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (order, friday) = (sell(&node, &fixture, &["1-1"], "ada").await, friday(&node, &fixture, 4_000).await);
    let ticket = get(&node, &format!("/api/v1/tickets/{}", id(&order["tickets"][0]))).await;
    let hold =
        node.staff("POST", &format!("/api/v1/showtimes/{friday}/holds"), &json!({"places": ["1-1"]})).await.expect(201);
    let body =
        json!({"tickets": [ticket["id"]], "holds": [hold["id"]], "payment": {"method": "box_office", "kind": "cash"}});
    let path = format!("/api/v1/orders/{}/exchanges", id(&order));
    let preview = node.staff("POST", &format!("{path}/preview"), &body).await.expect(200);
    assert_eq!([&preview["difference"]["amount"], &preview["returned"]["to_pay_out"]["amount"]], [-500, 500]);
    let headers =
        [("authorization", &*format!("Bearer {}", node.key)), ("idempotency-key", "an-exchange-that-is-retried")];
    let after = node.request("POST", &path, &headers, &body).await.expect(201);
    assert_eq!(node.request("POST", &path, &headers, &body).await.expect(201), after);
    assert_eq!(after["refunds"][0]["paid_out"], json!([{"method": "cash", "amount": 500}]));
    assert_eq!(node.staff("POST", &path, &body).await.expect(409)["reason"], "ticket-exchanged");
    let scans = format!("/api/v1/showtimes/{}/scans", fixture.showtime);
    assert_eq!(node.staff("POST", &scans, &json!({"code": ticket["code"]})).await.expect(200)["verdict"], "void");
}

#[tokio::test]
async fn the_holder_of_a_transferred_ticket_is_told_that_it_was_exchanged() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (order, friday) = (sell(&node, &fixture, &["1-1"], "ada").await, friday(&node, &fixture, 4_500).await);
    let (ticket, holder) = (id(&order["tickets"][0]), json!({"name": "Bea", "email": "bea@example.org"}));
    node.staff("POST", &format!("/api/v1/tickets/{ticket}/transfer"), &holder).await.expect(200);
    let hold =
        node.staff("POST", &format!("/api/v1/showtimes/{friday}/holds"), &json!({"places": ["1-1"]})).await.expect(201);
    let body = json!({"tickets": [ticket], "holds": [hold["id"]], "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", &format!("/api/v1/orders/{}/exchanges", id(&order)), &body).await.expect(201);
    let text = &notices(&node, "Your ticket has changed").await[0].1;
    assert!(["Bea", "has exchanged your ticket", "2 January 2099"].iter().all(|part| text.contains(part)), "{text}");
}

#[tokio::test]
async fn a_returned_ticket_is_repaid_when_its_seat_sells() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (Shop { node, fixture }, (token, path, order)) = (&shop, paid_order(&shop).await);
    let resale = format!("/api/v1/tickets/{}/return", id(&order["tickets"][0]));
    assert_eq!(
        node.with_token(&token, "POST", &resale, &Value::Null).await.expect(422)["reason"],
        "resale-not-offered"
    );
    assert_eq!(node.staff("POST", &resale, &Value::Null).await.expect(200)["tickets"][0]["resale"], "offered");
    assert_eq!(notices(node, "Returned for resale").await.len(), 1);
    assert_eq!(node.with_token(&token, "DELETE", &resale, &Value::Null).await.expect(200)["tickets"], order["tickets"]);
    node.staff("POST", &resale, &Value::Null).await.expect(200);
    let undo = format!("/api/v1/orders/{}/refunds/preview", id(&sell(node, fixture, &["1-1"], "ben").await));
    assert_eq!(node.staff("POST", &undo, &json!({})).await.expect(200)["repaid_to_sellers"]["amount"], 4_500);
    assert_eq!(get(node, &path).await["tickets"][0]["resale"], "sold");
    assert!(notices(node, "Your refund").await[0].1.contains("refunding €45.00"));
}

#[tokio::test]
async fn a_cancellation_can_offer_a_choice_by_link() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (Shop { node, fixture }, (token, path, _)) = (&shop, paid_order(&shop).await);
    let until = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(48);
    let mut body = json!({"showtimes": [{"id": fixture.showtime, "patch": {"state": "cancelled"}}],
        "choice": {"until": until.to_string(), "default": "credit"}});
    let preview = node.staff("POST", "/api/v1/showtime-changes/preview", &body).await.expect(200);
    let text = preview["email"]["text"].as_str().unwrap().replace('\n', " ");
    assert!(
        text.contains("choose another date") && text.contains("we’ll send you credit") && text.contains("/o/"),
        "{text}"
    );
    body["fingerprint"] = preview["fingerprint"].clone();
    let pending = id(&node.staff("POST", "/api/v1/showtime-changes", &body).await.expect(200)["pending"]);
    let completed = node.staff("POST", &format!("/api/v1/showtime-changes/{pending}/complete"), &Value::Null).await;
    assert!(completed.status.is_success());
    tick(node).await;
    let options =
        &node.with_token(&token, "GET", &format!("{path}/options"), &Value::Null).await.expect(200)["tickets"][0];
    assert_eq!(json!([options["choice"]["default"], options["exchange"]["fee"]["amount"]]), json!(["credit", 0]));
    let credited = node.with_token(&token, "POST", &format!("{path}/refunds"), &json!({"to_gift_voucher": true})).await;
    assert_eq!(credited.expect(201)["refunds"][0]["credited"][0]["amount"]["amount"], 4_650);
}

#[tokio::test]
async fn buyers_are_told_when_a_promised_refund_is_withdrawn() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (Shop { node, fixture }, _) = (&shop, paid_order(&shop).await);
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    node.staff("PATCH", &path, &json!({"state": "postponed"})).await.expect(200);
    let until = (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(48)).to_string();
    for (default, is_told) in [("keep", false), ("refund", true)] {
        node.staff("PUT", &format!("{path}/choice"), &json!({"until": until, "default": default})).await.expect(200);
        for patch in [json!({"state": "on_sale"}), json!({"state": "on_sale", "starts_at": "2099-06-01T19:00:00Z"})] {
            let body = json!({"showtimes": [{"id": fixture.showtime, "patch": patch}]});
            let preview = node.staff("POST", "/api/v1/showtime-changes/preview", &body).await.expect(200);
            let text = preview["email"]["text"].as_str().unwrap().replace('\n', " ");
            assert_eq!(text.contains("no longer get a refund"), is_told, "{text}");
        }
    }
}

/// Sells a ticket at half price. Returns the order's path, and the body that exchanges it for a dearer date for
/// nothing.
async fn half_price_exchange(node: &Node) -> (String, Value) {
    let (fixture, cash) = (&Fixture::build(node).await, json!({"method": "box_office", "kind": "cash"}));
    node.staff("POST", "/api/v1/vouchers", &json!({"code": "HALF", "discount": {"basis_points": 5_000}}))
        .await
        .expect(201);
    let hold =
        node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"], "voucher": "HALF"})).await.expect(201);
    let sale = json!({"holds": [hold["id"]], "buyer": {"name": "Ada", "email": "ada@example.org"}, "payment": cash});
    let order = node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
    let (path, friday) = (format!("/api/v1/orders/{}", id(&order)), friday(node, fixture, 6_000).await);
    let hold =
        node.buyer("POST", &format!("/api/v1/showtimes/{friday}/holds"), &json!({"places": ["1-1"]})).await.expect(201);
    let body = json!({"tickets": [order["tickets"][0]["id"]], "holds": [hold["id"]], "waive_difference": true});
    (path, body)
}

#[tokio::test]
async fn previews_receipts_and_emails_name_the_voucher_after_an_exchange() {
    let node = &Node::start().await;
    let (path, body) = half_price_exchange(node).await;
    let euros = |amount: i64| json!({"amount": amount, "currency": "EUR"});
    let expected = json!([
        {"reason": "voucher", "code": "HALF", "amount": euros(3_000)},
        {"reason": "waived_difference", "amount": euros(750)},
    ]);
    for (route, status) in [("exchanges/preview", 200), ("exchanges", 201)] {
        let answer = node.staff("POST", &format!("{path}/{route}"), &body).await.expect(status);
        assert_eq!(answer["receipt"]["reductions"], expected);
    }
    assert_eq!(get(node, &format!("{path}/receipts")).await["items"][1]["reductions"], expected);
    let text = &notices(node, "Your new tickets").await[0].1;
    assert!(text.contains("Promo code HALF") && text.contains("Higher price waived"), "{text}");
}

#[tokio::test]
async fn the_preview_refuses_a_difference_that_is_too_small_to_pay_online() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (Shop { node, fixture }, (token, path, order)) = (&shop, paid_order(&shop).await);
    let rule = json!({"exchanges": {"until_minutes_before_start": 60}});
    node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &rule).await.expect(200);
    let holds = format!("/api/v1/showtimes/{}/holds", friday(node, fixture, 4_530).await);
    let hold = node.buyer("POST", &holds, &json!({"places": ["1-1"]})).await.expect(201);
    let (preview, body) =
        (format!("{path}/exchanges/preview"), json!({"tickets": [order["tickets"][0]["id"]], "holds": [hold["id"]]}));
    let both = [("x-hold-token", &*format!("{token}, {}", hold["token"].as_str().unwrap()))];
    let refused = node.request("POST", &preview, &both, &body).await.problem(422, "amount-too-small");
    assert!(refused["detail"].as_str().unwrap().contains("ask the box office"), "{refused}");
    assert_eq!(node.staff("POST", &preview, &body).await.expect(200)["difference"]["amount"], 30);
}

#[tokio::test]
async fn a_reservation_for_two_dates_moves_with_its_waiver() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let Shop { node, fixture } = &shop;
    let hold_at = async |price| {
        let holds = format!("/api/v1/showtimes/{}/holds", friday(node, fixture, price).await);
        id(&node.buyer("POST", &holds, &json!({"places": ["1-1", "1-2"]})).await.expect(201))
    };
    let (first, second, matinee) = (hold_at(3_000).await, hold_at(2_000).await, hold_at(800).await);
    let waiver = json!({"reason": "School", "free_places": 1, "fees": true});
    let sale = json!({"hold": first, "more_holds": [second], "name": "Ada", "waiver": waiver});
    let moved = json!({"hold": matinee, "moves": first, "name": "Ada"});
    for (body, total) in [(sale, 7_000), (moved, 800)] {
        let preview = node.staff("POST", "/api/v1/reservations/preview", &body).await.expect(200);
        assert_eq!(preview["receipt"]["total"]["amount"], total);
        let reserved = node.staff("POST", "/api/v1/reservations", &body).await.expect(201);
        assert_eq!((&reserved["waiver"], &reserved["together"]), (&waiver, &json!([second])));
    }
    let bill = node.staff("POST", "/api/v1/payment-options", &json!({"holds": [matinee, second]})).await.expect(200);
    assert_eq!(
        json!([bill["total"]["amount"], bill["waiver"], bill["receipt"]["fees_waived"]]),
        json!([4_800, waiver, true])
    );
}
