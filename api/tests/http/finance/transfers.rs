//! Bank transfers and gift vouchers over HTTP: responses and e-mails to buyers, statement imports, and access control.

use axum::body::Body;
use axum::http::Request;
use booking::ids::OrderId;
use composer::Email;
use serde_json::{Value, json};

use crate::support::{Fixture, Node, TestResponse, id};

const TICKET_PRICE: i64 = 4_650;

struct Shop {
    node: Node,
    fixture: Fixture,
}

fn account(iban: &str) -> Value {
    json!({ "offered": true, "holder": "Bühne e. V.", "iban": iban, "bic": "", "currency": "EUR", "days": 7,
        "grace_days": 3, "share": 25 })
}

fn buyer() -> Value {
    json!({ "name": "Ada", "email": "ada@example.org" })
}

impl Shop {
    async fn open() -> Self {
        let node = Node::start().await;
        let fixture = Fixture::build(&node).await;
        let saved = node.staff("PUT", "/api/v1/bank-account", &account("de02 1001 0010 0006 8201 01")).await;
        assert_eq!(saved.expect(200)["iban"], "DE02 1001 0010 0006 8201 01");
        Self { node, fixture }
    }

    async fn get(&self, path: &str) -> Value {
        self.node.staff("GET", &format!("/api/v1{path}"), &Value::Null).await.expect(200)
    }

    async fn post(&self, path: &str, body: Value) -> TestResponse {
        self.node.staff("POST", &format!("/api/v1{path}"), &body).await
    }

    /// Holds a place and returns the hold's id and token.
    async fn hold(&self, place: &str) -> (String, String) {
        let hold = self.node.buyer("POST", &self.fixture.holds_path(), &json!({ "places": [place] })).await.expect(201);
        (id(&hold), hold["token"].as_str().unwrap().to_owned())
    }

    async fn order(&self, (hold, token): &(String, String), payment: Value) -> TestResponse {
        let body = json!({ "holds": [hold], "buyer": buyer(), "payment": payment });
        self.node.with_token(token, "POST", "/api/v1/orders", &body).await
    }

    async fn import(&self, key: &str, file: impl Into<Body>) -> TestResponse {
        let request =
            Request::post("/api/v1/bank-statements?outgoing=none").header("authorization", format!("Bearer {key}"));
        self.node.send(request.header("content-type", "application/octet-stream").body(file.into()).unwrap()).await
    }

    /// Imports a CSV statement in which one credit carries the order's reference.
    async fn transfer(&self, order: &Value, amount: &str) -> Value {
        self.import(&self.node.key, statement_csv(order, amount)).await.expect(200)
    }

    fn last_email(&self, order: &Value) -> Email {
        let order: OrderId = id(order).parse().unwrap();
        let message = self.node.cluster.state().messages_of_order(order).next_back().unwrap().clone();
        self.node.email(&message).unwrap()
    }
}

fn statement_csv(order: &Value, amount: &str) -> String {
    let reference = order["transfer"]["reference"].as_str().unwrap().to_lowercase();
    format!(
        "Buchungstag;Auftraggeber;Verwendungszweck;Betrag;Währung\n21.12.2026;Ada;Karten {reference};{amount};EUR\n\
         21.12.2026;Stadt;Zuschuss;1.000,00;EUR\n22.12.2026;Druckerei;Plakate;-80,00;EUR\n"
    )
}

#[tokio::test]
async fn transfer_is_imported_once_and_only_for_its_own_organization() {
    let shop = Shop::open().await;
    let mistyped = shop.node.staff("PUT", "/api/v1/bank-account", &account("DE02100100100006820102")).await;
    assert_eq!(mistyped.problem(422, "rule-violated")["pointer"], "/iban");
    let hold = shop.hold("1-1").await;
    let options = json!({ "holds": [hold.0] });
    shop.node.buyer("POST", "/api/v1/payment-options", &options).await.expect(401);
    let options = shop.node.with_token(&hold.1, "POST", "/api/v1/payment-options", &options).await.expect(200);
    assert!(options["transfer"]["pay_by"].is_string() && options["takes_gifts"] == false, "{options}");

    let order = shop.order(&hold, json!({ "method": "transfer" })).await.expect(201);
    assert_eq!(json!([order["state"], order["payments"][0]["state"]]), json!(["pending", "awaiting_transfer"]));
    let reference = order["transfer"]["reference"].as_str().unwrap();
    let qr =
        format!("BCD\n002\n1\nSCT\n\nBühne e. V.\nDE02100100100006820101\nEUR46.50\n\n{}", reference.replace(' ', ""));
    assert_eq!(order["transfer"]["qr"], qr);
    let email = shop.last_email(&order);
    assert!(email.text.contains(reference) && email.html.contains(composer::QR_ID), "{}", email.text);
    assert!(email.qr.unwrap().starts_with(b"\x89PNG"));
    assert_eq!(shop.get("/awaited-transfers").await["items"][0]["id"], order["id"]);

    let theirs = shop.post("/organizations", json!({ "name": "Rival" })).await.expect(201);
    let theirs = theirs["key"].as_str().unwrap();
    assert_eq!(shop.import(theirs, statement_csv(&order, "46,50")).await.expect(200)["unmatched"], 2);
    let counts =
        |summary: Value| json!(["credits", "known", "paid", "short", "unmatched", "debits"].map(|name| &summary[name]));
    assert_eq!(counts(shop.transfer(&order, "40,00").await), json!([2, 0, 0, 1, 1, 1]));
    assert!(shop.last_email(&order).text.contains("remaining €6.50"));
    assert_eq!(counts(shop.transfer(&order, "40,00").await), json!([2, 2, 0, 0, 0, 1]));
    assert_eq!(shop.transfer(&order, "10,00").await["to_return"], 1);
    let paid =
        shop.node.with_token(&hold.1, "GET", &format!("/api/v1/orders/{}", id(&order)), &Value::Null).await.expect(200);
    assert_eq!(json!([paid["state"], paid["to_return"]["amount"], paid["transfer"]]), json!(["paid", 350, null]));

    let open = shop.get("/bank-credits?state=open").await;
    let overpaid = open["items"].as_array().unwrap().iter().find(|credit| credit["state"] == "to_return").unwrap();
    assert_eq!(
        json!([overpaid["booked"], overpaid["payer"], overpaid["why"]]),
        json!(["2026-12-21", "Ada", "too_much"])
    );
    let (decision, returned) = (format!("/bank-credits/{}/decision", id(overpaid)), json!({ "returned": true }));
    shop.node.with_token(theirs, "POST", &format!("/api/v1{decision}"), &returned).await.problem(404, "not-found");
    assert_eq!(shop.post(&decision, returned).await.expect(200)["state"], "returned");
    let money = &shop.get("/reports").await["sections"][0]["money"];
    let flow = json!(["method", "received", "paid_out"].map(|name| &money["methods"][0][name]));
    assert_eq!(flow, json!(["transfer", 5_000, 350]));

    let problem = shop.import(&shop.node.key, "%PDF-1.7").await.problem(422, "rule-violated");
    assert!(problem["detail"].as_str().unwrap().contains("PDF"), "{problem}");
}

#[tokio::test]
async fn unpaid_buyers_and_reservations_are_told_of_a_new_date() {
    let shop = Shop::open().await;
    let order = shop.order(&shop.hold("1-1").await, json!({ "method": "transfer" })).await.expect(201);
    let reservation = json!({ "hold": shop.hold("1-2").await.0, "name": "Zoë", "email": "zoe@example.org" });
    shop.post("/reservations", reservation).await.expect(201);
    let showtime = format!("/api/v1/showtimes/{}", shop.fixture.showtime);
    shop.node
        .staff("PATCH", &showtime, &json!({ "starts_at": "2099-01-02T19:00:00Z", "reason": "Illness" }))
        .await
        .expect(200);
    for (to, advice) in
        [("ada", order["transfer"]["reference"].as_str().unwrap()), ("zoe", "reserved for the new date")]
    {
        // The messages are queued by a later `Tick` command.
        let newest = async || shop.get(&format!("/mails?to={to}&sort=newest")).await["items"][0].clone();
        let mail =
            shop.node.until(async || Some(newest().await).filter(|mail| mail["subject"] == "New date: Play")).await;
        let text = mail["text"].as_str().unwrap();
        for part in ["Thursday, 1 January 2099, 20:00", "Friday, 2 January 2099, 20:00", "Illness", advice] {
            assert!(text.contains(part), "{part} is not in {text}");
        }
    }
}

#[tokio::test]
async fn withdrawal_needs_the_link_from_the_buyers_email_and_is_acknowledged() {
    let shop = Shop::open().await;
    let organization = shop.get(&format!("/events/{}", shop.fixture.event)).await["organization"].clone();
    let settings = json!({ "offered": true, "currency": "EUR", "amounts": [], "min": 1_000, "max": 20_000 });
    shop.node.staff("PUT", "/api/v1/gift-shop", &settings).await.expect(200);
    let body =
        json!({ "organization": organization, "amount": 6_000, "buyer": buyer(), "payment": { "method": "transfer" } });
    let order = shop.node.buyer("POST", "/api/v1/gift-orders", &body).await.expect(201)["order"].clone();
    shop.transfer(&order, "60,00").await;
    let link = format!("/withdraw?order={}#", id(&order));
    let text = shop.last_email(&order).text;
    let token = text.split_once(&link).unwrap().1.split_whitespace().next().unwrap();
    let path = format!("/api/v1/orders/{}/withdrawal", id(&order));
    shop.node.buyer("POST", &path, &Value::Null).await.problem(401, "token-missing");
    let (_, other_token) = shop.hold("1-1").await;
    assert!(shop.node.with_token(&other_token, "POST", &path, &Value::Null).await.status.is_client_error());

    let done = shop.node.with_token(token, "POST", &path, &Value::Null).await.expect(200);
    assert_eq!(json!([done["state"], done["gift"]["withdrawal"]["state"]]), json!(["refunded", "withdrawn"]));
    let messages: Vec<_> = shop.node.cluster.state().messages_of_order(id(&order).parse().unwrap()).cloned().collect();
    let emails = messages.iter().filter_map(|message| shop.node.email(message));
    let texts: Vec<String> = emails.map(|email| email.text).collect();
    assert!(texts.iter().any(|text| text.contains("I hereby withdraw")), "{texts:?}");
}

#[tokio::test]
async fn a_voucher_is_bought_spent_and_refunded_to_and_its_code_cannot_be_guessed() {
    let shop = Shop::open().await;
    let organization = shop.get(&format!("/events/{}", shop.fixture.event)).await["organization"].clone();
    let offer = format!("/api/v1/organizations/{}/gift-shop", organization.as_str().unwrap());
    shop.node.buyer("GET", &offer, &Value::Null).await.problem(404, "not-found");
    let settings = json!({ "offered": true, "currency": "EUR", "amounts": [6_000], "min": 1_000, "max": 20_000 });
    shop.node.staff("PUT", "/api/v1/gift-shop", &settings).await.expect(200);
    assert_eq!(shop.node.buyer("GET", &offer, &Value::Null).await.expect(200)["amounts"], json!([6_000]));

    let gift_order = json!({ "organization": organization, "amount": 6_000, "message": "<b>Enjoy", "buyer": buyer(),
        "payment": { "method": "transfer" } });
    let placed = shop.node.buyer("POST", "/api/v1/gift-orders", &gift_order).await.expect(201);
    assert!(placed["order"]["gift"]["code"].is_null(), "{placed}");
    shop.transfer(&placed["order"], "60,00").await;
    let path = format!("/api/v1/orders/{}", id(&placed["order"]));
    let bought = shop.node.with_token(placed["token"].as_str().unwrap(), "GET", &path, &Value::Null).await.expect(200);
    let code = bought["gift"]["code"].as_str().unwrap();
    let email = shop.last_email(&bought);
    assert!(email.text.contains(code) && email.html.contains("&lt;b&gt;Enjoy"), "{}", email.html);
    // Order lists and exports still work for a gift voucher order, which has no items.
    for path in ["/orders", "/orders.csv", "/orders.csv?language=en", "/mails", "/ledger?format=csv"] {
        assert_eq!(shop.node.staff("GET", &format!("/api/v1{path}"), &Value::Null).await.status, 200, "{path}");
    }

    let hold = shop.hold("1-1").await;
    let typed = format!(" {} ", code.to_lowercase());
    let order = shop.order(&hold, json!({ "method": "free", "gift_vouchers": [typed] })).await.expect(201);
    assert_eq!(json!([order["state"], order["payments"][0]["kind"]]), json!(["paid", "gift"]));
    let second = shop.hold("1-2").await;
    shop.order(&second, json!({ "method": "free", "gift_vouchers": [code] })).await.problem(422, "rule-violated");
    let rest = shop.order(&second, json!({ "method": "transfer", "gift_vouchers": [code] })).await.expect(201);
    assert_eq!(rest["transfer"]["amount"]["amount"], 2 * TICKET_PRICE - 6_000);
    shop.transfer(&rest, "33,00").await;
    let text = shop.last_email(&rest).text;
    assert!(text.contains(": €13.50\nPaid by bank transfer: €33.00\nLeft on gift voucher …"), "{text}");
    let refunded = shop.post(&format!("/orders/{}/refunds", id(&rest)), json!({ "to_gift_voucher": true })).await;
    // The voucher gets back what it paid, and what the buyer transferred becomes their own credit.
    let refunded = refunded.expect(201);
    let own = refunded["credit"][0]["code"].as_str().unwrap();
    let credited = |code, amount| json!({ "code": code, "amount": { "amount": amount, "currency": "EUR" } });
    assert_eq!(refunded["refunds"][0]["credited"], json!([credited(code, 1_350), credited(own, 3_300)]));
    let text = shop.last_email(&rest).text;
    assert!(text.contains(&format!("€13.50 on the gift voucher {code}")), "{text}");
    assert!(text.contains(&format!("€33.00 to your credit {own}")), "{text}");

    let balance = async |code: &str| {
        shop.node.buyer("POST", "/api/v1/gift-balance", &json!({ "organization": organization, "code": code })).await
    };
    assert_eq!(balance(code).await.expect(200)["balance"]["amount"], 1_350);
    for guess in 0..10 {
        balance(&format!("GUESS{guess}")).await.problem(404, "not-found");
    }
    balance(code).await.problem(429, "rate-limited");
    let third = shop.hold("1-3").await;
    shop.order(&third, json!({ "method": "free", "gift_vouchers": ["GUESS"] })).await.problem(429, "rate-limited");
}

#[tokio::test]
async fn an_invoice_is_sent_with_its_pdf_and_paid_by_its_reference() {
    let shop = Shop::open().await;
    let party = |name| json!({ "name": name, "address": "Hill 1", "tax_id": "DE123456789" });
    let settings = json!({ "seller": party("House"), "prefix": "R/", "footer": "VAT exempt", "due_days": 14 });
    shop.node.staff("PUT", "/api/v1/invoice-settings", &settings).await.expect(200);
    let payment = json!({ "method": "box_office", "tenders": [{ "method": "invoice" }] });
    let sale = json!({ "holds": [shop.hold("1-1").await.0], "buyer": buyer(), "payment": payment });
    let order = shop.post("/orders", sale).await.expect(201);
    let path = format!("/orders/{}", id(&order));
    shop.post(&format!("{path}/invoices"), json!({ "buyer": party("School") })).await.expect(201);
    let email = shop.last_email(&order);
    let (name, pdf) = email.invoice.unwrap();
    assert_eq!((&*email.subject, &*name), ("Your invoice R/00001", "R-00001.pdf"));
    assert!(pdf.starts_with(b"%PDF") && email.qr.is_some());
    let due = email.text.split_once("Please pay €46.50 by ").unwrap().1.split('.').next().unwrap();
    assert!(due.contains(|c: char| c.is_ascii_digit()), "{}", email.text);
    assert_eq!(shop.transfer(&order, "46,50").await["paid"], 1);
    let paid = shop.get(&path).await;
    assert_eq!(
        json!([paid["unpaid"], paid["invoice_payments"]]),
        json!([null, [{ "method": "transfer", "amount": TICKET_PRICE }]])
    );
}

#[tokio::test]
async fn a_buyer_who_cancels_is_told_not_to_transfer() {
    let shop = Shop::open().await;
    let hold = shop.hold("1-1").await;
    let order = shop.order(&hold, json!({ "method": "transfer" })).await.expect(201);
    shop.node
        .with_token(&hold.1, "POST", &format!("/api/v1/orders/{}/cancel", id(&order)), &Value::Null)
        .await
        .expect(200);
    assert!(shop.last_email(&order).text.contains("please don’t pay for it"));
}
