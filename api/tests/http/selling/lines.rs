//! Extras, donations and gift vouchers in one order: what buyers, the bar and the accountant see.

use std::sync::Arc;

use raft::SystemClock;
use serde_json::{Value, json};

use super::packages::{call, get};
use crate::finance::payments::{Shop, provider_order_body};
use crate::identity::owners::notices;
use crate::support::{Node, id};

struct Bar {
    shop: Shop,
    wine: String,
    fund: String,
}

impl Bar {
    async fn start() -> Self {
        let shop = Shop::start(Arc::new(SystemClock)).await;
        let price = json!({"amount": 595, "currency": "EUR"});
        let wine =
            json!({"name": "Wine", "price": price, "stock": 3, "events": [shop.fixture.event], "vat_rate": 1900});
        let wine = id(&call(&shop.node, "POST", "extras", &wine).await.expect(201));
        let fund = id(&call(&shop.node, "POST", "funds", &json!({"name": "Roof"})).await.expect(201));
        Self { shop, wine, fund }
    }

    /// Places an order as a buyer, and pays for it.
    async fn pay(&self, token: Option<&str>, body: &Value) -> (Value, Value) {
        let node = &self.shop.node;
        let placed = match token {
            Some(token) => node.with_token(token, "POST", "/api/v1/orders", body).await,
            None => node.buyer("POST", "/api/v1/donation-orders", body).await,
        };
        let placed = placed.expect(201);
        self.shop.send_webhook(&placed, "captured").await.expect(200);
        (get(node, &format!("orders/{}", id(&placed))).await, placed["token"].clone())
    }

    /// A ticket of 46.50, two glasses of wine and a donation of 5.00. Returns the order and its token.
    async fn buy(&self) -> (Value, String) {
        let wanted = json!({"places": ["1-2"], "extras": [{"id": self.wine, "quantity": 2}]});
        let hold = self.shop.node.buyer("POST", &self.shop.fixture.holds_path(), &wanted).await.expect(201);
        assert_eq!(json!([hold["total"]["amount"], hold["extras"][0]["name"]]), json!([5_840, "Wine"]));
        let (mut body, token) = (provider_order_body(&hold), hold["token"].as_str().unwrap().to_owned());
        body["donations"] = json!([{"fund": self.fund, "amount": 500}]);
        (self.pay(Some(&token), &body).await.0, token)
    }
}

async fn mail(node: &Node, subject: &str) -> String {
    notices(node, subject).await.pop().unwrap_or_else(|| panic!("no e-mail about {subject}")).1
}

fn has_heading(node: &Node, heading: &str) -> bool {
    let messages: Vec<_> = node.cluster.state().messages_before(None).cloned().collect();
    let heading = format!(">{heading}</h1>");
    messages.iter().filter_map(|message| node.email(message)).any(|email| email.html.contains(&heading))
}

#[tokio::test]
async fn a_basket_is_priced_sold_confirmed_and_reported() {
    let bar = Bar::start().await;
    let (node, (order, _)) = (&bar.shop.node, bar.buy().await);
    let kinds: Vec<_> = order["lines"].as_array().unwrap().iter().map(|line| line["kind"].clone()).collect();
    assert_eq!(
        json!([order["total"]["amount"], order["receipt"]["total"]["amount"], kinds]),
        json!([6_340, 6_340, ["extra", "donation"]])
    );
    let text = mail(node, "Play").await;
    assert!(["2 × Wine", "Donation: Roof", "VAT 19", "€63.40"].iter().all(|words| text.contains(words)), "{text}");

    let offered = format!("/api/v1/showtimes/{}/extras", bar.shop.fixture.showtime);
    assert_eq!(node.buyer("GET", &offered, &Value::Null).await.expect(200)["items"][0]["left"], 1);
    let wanted = json!({"places": ["1-5"], "extras": [{"id": bar.wine, "quantity": 2}]});
    assert_eq!(
        node.buyer("POST", &bar.shop.fixture.holds_path(), &wanted).await.problem(409, "conflict")["reason"],
        "extra-sold-out"
    );

    let total = get(node, "reports?by=event").await["sections"][0]["total"].take();
    assert_eq!(json!([total["takings"], total["extras"], total["donations"]]), json!([5_840, 1_190, 500]));
    let customer = get(node, &format!("customers/{}", order["customer"].as_str().unwrap())).await;
    let totals = &customer["totals"];
    assert_eq!(
        json!([totals["spent"][0]["amount"], totals["donated"][0]["amount"]]),
        json!([5_840, 500]),
        "{customer}"
    );

    let refund = json!({"lines": [{"line": 0, "quantity": 1}]});
    call(node, "POST", &format!("orders/{}/refunds", id(&order)), &refund).await.expect(201);
    let table = String::from_utf8(node.staff("GET", "/api/v1/orders.csv?each=line", &Value::Null).await.body).unwrap();
    let columns = |row: &str| [6, 7, 8, 10, 11, 13, 14, 15].map(|nth| row.split(',').nth(nth).unwrap()).join("|");
    assert_eq!(
        table.lines().map(columns).collect::<Vec<_>>(),
        [
            "Kind|Item|Event|Qty|Quantity refunded|Price|Total|Refunded",
            "Extras|Wine|Play|2|1|5.95|11.90|5.95",
            "Donations|Roof||1|0|5.00|5.00|0.00"
        ]
    );
}

#[tokio::test]
async fn extras_that_were_bought_later_are_listed_by_seat_and_handed_out_once() {
    let bar = Bar::start().await;
    let (node, (order, token)) = (&bar.shop.node, bar.buy().await);
    let later =
        json!({"adds_to": id(&order), "extras": [{"id": bar.wine, "quantity": 1}], "payment": {"method": "mock"}});
    let other = node.buyer("POST", &bar.shop.fixture.holds_path(), &json!({"places": ["2-1"]})).await.expect(201);
    node.with_token(other["token"].as_str().unwrap(), "POST", "/api/v1/orders", &later).await.problem(404, "not-found");
    let (addition, own_token) = bar.pay(Some(&token), &later).await;
    assert_eq!(json!([addition["adds_to"], addition["buyer"]]), json!([order["id"], order["buyer"]]));
    let first =
        node.with_token(&token, "GET", &format!("/api/v1/orders/{}", id(&order)), &Value::Null).await.expect(200);
    assert_eq!(first["additions"][0]["token"], own_token);
    assert!(mail(node, "Your order: Play").await.contains("1 × Wine"));

    let showtime = &bar.shop.fixture.showtime;
    let list = get(node, &format!("showtimes/{showtime}/ordered-extras")).await;
    assert_eq!(list["totals"], json!([{"name": "Wine", "quantity": 3, "collected": 0}]));
    assert_eq!(list["items"][0]["places"], json!([order["items"][0]["places"][0]["label"]]));
    let ticket = get(node, &format!("tickets/{}", id(&order["tickets"][0]))).await;
    for (more, verdict, lines) in [
        ("preview", "ready", 2),
        ("", "collected", 2),
        ("", "already_collected", 0),
        ("undo", "undone", 2),
        ("", "collected", 2),
    ] {
        let body = json!({"code": ticket["code"], "preview": more == "preview", "undo": more == "undo"});
        let answer = call(node, "POST", &format!("showtimes/{showtime}/collections"), &body).await.expect(200);
        assert_eq!(json!([answer["verdict"], answer["lines"].as_array().unwrap().len()]), json!([verdict, lines]));
    }
}

#[tokio::test]
async fn a_donation_by_itself_or_instead_of_a_refund_gets_a_receipt() {
    let bar = Bar::start().await;
    let (node, buyer) = (&bar.shop.node, json!({"name": "Ben", "email": "ben@example.org"}));
    let body =
        json!({"donations": [{"fund": bar.fund, "amount": 2_500}], "buyer": buyer, "payment": {"method": "mock"}});
    let (order, token) = bar.pay(None, &body).await;
    node.with_token(token.as_str().unwrap(), "GET", &format!("/api/v1/orders/{}", id(&order)), &Value::Null)
        .await
        .expect(200);
    assert!(mail(node, "donation of €25.00").await.contains("Donation: Roof"));
    assert!(has_heading(node, "Donation: Roof"));
    let placed =
        order["placed_at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap().in_tz("Europe/Berlin").unwrap();
    let table = String::from_utf8(node.staff("GET", "/api/v1/orders.csv?each=line", &Value::Null).await.body).unwrap();
    assert!(table.contains(&placed.strftime("%H:%M").to_string()), "{placed} is not in {table}");

    let (order, _) = bar.buy().await;
    let (path, donate) = (format!("orders/{}/refunds", id(&order)), json!({"donate_to": bar.fund}));
    let preview = call(node, "POST", &format!("{path}/preview"), &donate).await.expect(200);
    assert_eq!(json!([preview["amount"]["amount"], preview["lines"][0]["quantity"]]), json!([5_840, 2]));
    let refund = call(node, "POST", &path, &donate).await.expect(201)["refunds"][0].take();
    assert_eq!(json!([refund["amount"]["amount"], refund["donated"]["amount"]]), json!([0, 5_840]));
    assert!(mail(node, "donation: Play").await.contains("giving your refund of €58.40"));

    let closed = call(node, "PATCH", &format!("funds/{}", bar.fund), &json!({"offered": false})).await.expect(200);
    let public = format!("/api/v1/funds?organization={}", closed["organization"].as_str().unwrap());
    assert_eq!(node.buyer("GET", &public, &Value::Null).await.expect(200)["items"], json!([]));
    node.buyer("POST", "/api/v1/donation-orders", &body).await.problem(409, "conflict");
}

#[tokio::test]
async fn the_desk_sells_a_gift_voucher_together_with_tickets() {
    let bar = Bar::start().await;
    let node = &bar.shop.node;
    let hold = node.buyer("POST", &bar.shop.fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let mut body = json!({"holds": [id(&hold)], "gift": {"amount": 2_000}});
    assert_eq!(call(node, "POST", "payment-options", &body).await.expect(200)["total"]["amount"], 6_650);
    (body["payment"], body["buyer"]) =
        (json!({"method": "box_office", "kind": "cash"}), json!({"email": "a@example.org"}));
    let order = call(node, "POST", "orders", &body).await.expect(201);
    let gift = &order["lines"][0]["gift"];
    assert_eq!(json!([gift["balance"]["amount"], gift["withdrawal"], order["gift"]]), json!([2_000, null, null]));
    assert!(mail(node, "gift voucher for €20.00").await.contains(gift["code"].as_str().unwrap()));
    assert!(has_heading(node, "Gift voucher"));
    let receipt = get(node, &format!("orders/{}/receipts", id(&order))).await["items"][0].take();
    assert_eq!(json!([receipt["total"], receipt["other_lines"][0]["gross"]]), json!([6_650, 2_000]));
    let customer = get(node, &format!("customers/{}", order["customer"].as_str().unwrap())).await;
    assert_eq!(customer["totals"]["spent"][0]["amount"], 4_650, "the voucher counts when it is spent");
}

#[tokio::test]
async fn only_staff_sell_a_gift_voucher_with_a_printed_code() {
    let bar = Bar::start().await;
    let node = &bar.shop.node;
    let hold = node.buyer("POST", &bar.shop.fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let gift = json!({"amount": 2_000, "code": "card 1234 abcd"});
    let asked = json!({"holds": [id(&hold)], "gift": gift});
    let refused = node.with_token(hold["token"].as_str().unwrap(), "POST", "/api/v1/payment-options", &asked).await;
    assert!(matches!(refused.status.as_u16(), 401 | 403), "{}", refused.status);
    let body = json!({"gift": gift, "payment": {"method": "box_office", "kind": "cash"}});
    let order = call(node, "POST", "orders", &body).await.expect(201);
    assert_eq!(order["lines"][0]["gift"]["code"], "CARD-1234-ABCD");
    call(node, "POST", "orders", &body).await.expect(409);
}

#[tokio::test]
async fn only_staff_see_the_extras_of_an_archived_event() {
    let Bar { shop: Shop { node, fixture, .. }, .. } = &Bar::start().await;
    let offered = format!("/api/v1/showtimes/{}/extras", fixture.showtime);
    node.buyer("GET", &offered, &Value::Null).await.expect(200);
    node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &json!({"state": "archived"})).await.expect(200);
    node.buyer("GET", &offered, &Value::Null).await.expect(404);
    node.staff("GET", &offered, &Value::Null).await.expect(200);
}
