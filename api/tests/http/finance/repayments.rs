//! What orders, customers, lists and e-mails say when money goes back: disputes, credit, merges and exchanges.

use std::sync::Arc;

use booking::command::ReportDispute;
use booking::finance::merchants::disputes::{Dispute, DisputeState};
use booking::finance::money::{Currency, Money};
use booking::{Payload, Request};
use raft::SystemClock;
use serde_json::{Value, json};

use crate::finance::payments::Shop;
use crate::identity::owners::notices;
use crate::messages::mailings::sell;
use crate::selling::exchanges::{friday, get, paid_order};
use crate::support::{Fixture, Node, id};

/// What one ticket of the fixture costs, in cents.
const PRICE: i64 = 4_650;

async fn dispute(node: &Node, order: &Value, state: DisputeState) {
    let (reference, reason, as_of_ms) = ("du_1".into(), "fraudulent".into(), node.cluster.applied());
    let amount = Money { amount: PRICE, currency: Currency::EUR };
    let dispute = Dispute { reference, state, amount, reason, opened_at_ms: 1, respond_by_ms: None, as_of_ms };
    let organization = order["organization"].as_str().unwrap().parse().unwrap();
    let report = ReportDispute { organization, order: id(order).parse().unwrap(), dispute };
    node.cluster.propose(None, Request::from_node(report.into_command())).await.unwrap();
}

/// Refunds a whole order as credit, and returns the code.
async fn refund_as_credit(node: &Node, order: &Value) -> Value {
    let (path, body) = (format!("/api/v1/orders/{}/refunds", id(order)), json!({"to_gift_voucher": true}));
    let preview = node.staff("POST", &format!("{path}/preview"), &body).await.expect(200);
    assert_eq!(preview["returned"]["to_gift_vouchers"]["amount"], PRICE);
    node.staff("POST", &path, &body).await.expect(201)["credit"][0]["code"].clone()
}

async fn hold(node: &Node, showtime: &str, place: &str) -> Value {
    node.staff("POST", &format!("/api/v1/showtimes/{showtime}/holds"), &json!({"places": [place]})).await.expect(201)
}

fn paying(tender: &Value) -> Value {
    json!({"method": "box_office", "tenders": [tender]})
}

fn kinds(history: &Value, name: &str) -> Value {
    history.as_array().unwrap().iter().map(|entry| entry[name].clone()).collect()
}

#[tokio::test]
async fn a_lost_dispute_takes_withheld_credit_back_and_an_appeal_returns_it() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (node, (token, path, order)) = (&shop.node, paid_order(&shop).await);
    let customer = format!("/api/v1/customers/{}", order["customer"].as_str().unwrap());
    let lookup = json!({"organization": order["organization"], "code": refund_as_credit(node, &order).await});
    dispute(node, &order, DisputeState::NeedsResponse).await;
    let voucher = node.buyer("POST", "/api/v1/gift-balance", &lookup).await.expect(200);
    assert_eq!([&voucher["balance"]["amount"], &voucher["withheld"]["amount"]], [0, PRICE]);
    let own = node.with_token(&token, "GET", &path, &Value::Null).await.expect(200);
    assert_eq!(json!([own["credit"], own["credit_withheld"]["amount"], own["balance"]]), json!([null, PRICE, null]));
    assert_eq!(get(node, &customer).await["totals"]["credit_withheld"][0]["amount"], PRICE);

    dispute(node, &order, DisputeState::Lost).await;
    let lost = get(node, &path).await;
    let sums = ["credited", "charged_back", "owed_by_buyer"].map(|name| &lost["balance"][name]["amount"]);
    assert_eq!((sums, &lost["refunds"][0]["credited"]), ([&json!(0), &json!(PRICE), &json!(0)], &Value::Null));
    let text = &notices(node, "Your refund has changed").await[0].1;
    assert!(text.contains("already returned €46.50") && !text.contains("gift voucher"), "{text}");

    dispute(node, &order, DisputeState::Won).await;
    let profile = get(node, &customer).await;
    assert_eq!(profile["totals"]["credit"][0]["amount"], PRICE);
    assert_eq!(kinds(&profile["credit_history"], "kind"), json!(["refund", "charged_back", "refund"]));
}

#[tokio::test]
async fn credit_that_was_spent_before_a_chargeback_is_a_debt_to_do_until_it_is_written_off() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (Shop { node, fixture }, (_, path, order)) = (&shop, paid_order(&shop).await);
    let payment = paying(&json!({"method": "gift", "reference": refund_as_credit(node, &order).await}));
    let sale = json!({"holds": [id(&hold(node, &fixture.showtime, "1-2").await)], "payment": payment});
    node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
    dispute(node, &order, DisputeState::Lost).await;
    let (to_do, write_off) = ("/api/v1/disputes?state=to_do", format!("{path}/write-off"));
    assert_eq!(get(node, to_do).await["items"][0]["repaid_twice"]["amount"], PRICE);
    let profile = get(node, &format!("/api/v1/customers/{}", order["customer"].as_str().unwrap())).await;
    assert_eq!(
        json!([profile["totals"]["unpaid"][0]["amount"], profile["credit_history"][0]["by_other"]]),
        json!([PRICE, true])
    );
    let erasures = format!("/api/v1/organizations/{}/erasures", order["organization"].as_str().unwrap());
    let erasure = json!({"customer": order["customer"], "preview": true});
    assert_eq!(node.staff("POST", &erasures, &erasure).await.expect(200)["unpaid"][0]["amount"], PRICE);

    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    node.with_token(other["key"].as_str().unwrap(), "PUT", &write_off, &Value::Null).await.expect(404);
    assert_eq!(node.staff("PUT", &write_off, &Value::Null).await.expect(200)["balance"]["written_off"], true);
    assert_eq!(get(node, to_do).await["items"], json!([]));
    node.staff("DELETE", &write_off, &Value::Null).await.expect(200);
    assert_eq!(get(node, to_do).await["items"][0]["order"], order["id"]);
}

#[tokio::test]
async fn a_refund_onto_credit_that_a_chargeback_takes_at_once_promises_nothing_to_spend() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (Shop { node, fixture }, (_, _, order)) = (&shop, paid_order(&shop).await);
    let payment = paying(&json!({"method": "gift", "reference": refund_as_credit(node, &order).await}));
    let sale = json!({"holds": [id(&hold(node, &fixture.showtime, "1-2").await)], "payment": payment,
        "buyer": {"name": "Bea", "email": "bea@example.org"}});
    let second = node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
    dispute(node, &order, DisputeState::Lost).await;
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&second)), &json!({})).await.expect(201);
    let mails = notices(node, "Your refund").await;
    let (_, text) = mails.iter().find(|(to, _)| to.contains("bea@example.org")).unwrap();
    assert!(text.contains("taken €46.50 off it") && !text.contains("You can spend it"), "{text}");
}

#[tokio::test]
async fn a_buyer_is_told_of_their_debt_when_credit_goes_back_to_its_owner() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let beas = sell(&node, &fixture, &["1-1"], "bea").await;
    let (bea, code) = (beas["customer"].as_str().unwrap(), refund_as_credit(&node, &beas).await);
    let buyer = json!({"name": "Al", "email": "al@example.org"});
    let al = json!({"name": "Al", "emails": ["al@example.org"]});
    let al = id(&node.staff("POST", "/api/v1/customers", &al).await.expect(201));
    let merge = format!("/api/v1/customers/{al}/merges/{bea}");
    node.staff("PUT", &merge, &Value::Null).await.expect(200);
    let sale = json!({"holds": [id(&hold(&node, &fixture.showtime, "1-2").await)], "customer": al, "buyer": buyer,
        "payment": paying(&json!({"method": "gift", "reference": code}))});
    node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
    node.staff("POST", &format!("{merge}/undo"), &json!({"restore_credit": true})).await.expect(200);
    let (to, text) = &notices(&node, "Your order still needs paying").await[0];
    assert!(to.contains("al@example.org") && text.contains("Please pay €46.50"), "{to}: {text}");
}

#[tokio::test]
async fn undoing_a_merge_shows_what_was_booked_and_spent_and_puts_it_right() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let beas = sell(&node, &fixture, &["1-1"], "bea").await;
    let (bea, code) = (beas["customer"].as_str().unwrap(), refund_as_credit(&node, &beas).await);
    let al = id(&node.staff("POST", "/api/v1/customers", &json!({"name": "Al"})).await.expect(201));
    let merge = format!("/api/v1/customers/{al}/merges/{bea}");
    node.staff("PUT", &merge, &Value::Null).await.expect(200);
    let sale = json!({"holds": [id(&hold(&node, &fixture.showtime, "1-2").await)], "customer": al,
        "buyer": {"name": "Al", "email": "bea@example.org"}, "payment": paying(&json!({"method": "gift", "reference": code}))});
    let order = node.staff("POST", "/api/v1/orders", &sale).await.expect(201);

    let (undo, body) = (format!("{merge}/undo"), json!({"correct_contacts": true, "restore_credit": true}));
    let preview = node.staff("POST", &format!("{undo}/preview"), &body).await.expect(200);
    let (booking, credit) = (&preview["bookings"][0], &preview["credit"][0]);
    assert_eq!(
        json!([booking["id"], booking["owner"], booking["wrong_contact"]]),
        json!([order["id"], "customer", true])
    );
    assert_eq!(json!([credit["amount"]["amount"], credit["owner"]]), json!([PRICE, "other"]));
    let moved = node.staff("POST", &format!("{undo}/preview"), &json!({"move": [order["id"]]})).await.expect(200);
    assert_eq!(json!([moved["bookings"][0]["owner"], moved["credit"]]), json!(["other", []]));
    node.staff("POST", &undo, &json!({"move": ["nonsense"]})).await.expect(400);

    assert_eq!(node.staff("POST", &undo, &body).await.expect(200)["totals"]["unpaid"][0]["amount"], PRICE);
    let profile = get(&node, &format!("/api/v1/customers/{bea}")).await;
    assert_eq!(kinds(&profile["credit_history"], "kind"), json!(["restored", "spent", "refund"]));
    assert_eq!(kinds(&profile["merge_history"], "action"), json!(["separated", "merged"]));
    assert_eq!(get(&node, &format!("/api/v1/orders/{}", id(&order))).await["buyer"]["email"], "");
}

#[tokio::test]
async fn the_link_of_a_transferred_ticket_follows_its_exchanges_until_it_is_transferred_again() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (order, friday) = (sell(&node, &fixture, &["1-1"], "ada").await, friday(&node, &fixture, 4_500).await);
    let mut ticket = format!("/api/v1/tickets/{}", id(&order["tickets"][0]));
    let transferred = node.staff("POST", &format!("{ticket}/transfer"), &json!({"name": "Ben"})).await.expect(200);
    let token = transferred["token"].as_str().unwrap();
    for place in ["1-1", "1-2"] {
        let body =
            json!({"tickets": [get(&node, &ticket).await["id"]], "holds": [hold(&node, &friday, place).await["id"]]});
        node.staff("POST", &format!("/api/v1/orders/{}/exchanges", id(&order)), &body).await.expect(201);
        let old = node.with_token(token, "GET", &ticket, &Value::Null).await.expect(200);
        ticket = format!("/api/v1/tickets/{}", old["replaced_by"].as_str().unwrap());
        let new = node.with_token(token, "GET", &ticket, &Value::Null).await.expect(200);
        assert_eq!((&new["place"], &new["code"]), (&json!(place), &get(&node, &ticket).await["code"]));
    }
    node.with_token(token, "POST", &format!("{ticket}/transfer"), &json!({"name": "Cleo"})).await.expect(200);
    node.with_token(token, "GET", &ticket, &Value::Null).await.expect(409);
}

#[tokio::test]
async fn several_tickets_are_returned_together_and_only_through_their_own_order() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (order, other) =
        (sell(&node, &fixture, &["1-1", "1-2"], "ada").await, sell(&node, &fixture, &["1-3"], "ben").await);
    let returns = format!("/api/v1/orders/{}/returns", id(&order));
    let [first, second, foreign] = [&order["tickets"][0], &order["tickets"][1], &other["tickets"][0]].map(id);
    for (tickets, status) in
        [(json!([]), 400), (json!([foreign]), 404), (json!([first, foreign]), 404), (json!([first, first]), 422)]
    {
        node.staff("POST", &returns, &json!({"tickets": tickets})).await.expect(status);
    }
    let returned = node.staff("POST", &returns, &json!({"tickets": [first, second]})).await.expect(200);
    assert_eq!(kinds(&returned["tickets"], "resale"), json!(["offered", "offered"]));
}

#[tokio::test]
async fn an_invoice_that_an_exchange_leaves_incomplete_is_listed() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let seller = json!({"name": "House", "address": "Ring 1", "tax_id": "DE123456789"});
    let settings = json!({"seller": seller, "prefix": "", "footer": "VAT exempt", "due_days": 14});
    node.staff("PUT", "/api/v1/invoice-settings", &settings).await.expect(200);
    let (order, friday) = (sell(&node, &fixture, &["1-1"], "ada").await, friday(&node, &fixture, 40_000).await);
    let path = format!("/api/v1/orders/{}", id(&order));
    node.staff("POST", &format!("{path}/invoices"), &json!({"buyer": {"name": "Firm"}})).await.expect(201);
    let body = json!({"tickets": [order["tickets"][0]["id"]], "holds": [hold(&node, &friday, "1-1").await["id"]],
        "payment": paying(&json!({"method": "card"}))});
    node.staff("POST", &format!("{path}/exchanges"), &body).await.expect(201);
    assert_eq!(get(&node, "/api/v1/orders-to-invoice").await["items"][0]["invoice_missing"], json!(["buyer.address"]));
}
