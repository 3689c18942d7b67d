//! Orders paid through a payment provider: who may do what, and the effect of the provider's webhooks. The provider is
//! mocked.

use std::sync::Arc;

use api::payments::{Payments, ProviderEvent, RawWebhook, WebhookError};
use booking::Command;
use booking::command::{PaymentEvent, ReportPayment};
use booking::finance::money::Money;
use booking::ids::{OrderId, OrganizationId};
use raft::{ManualClock, SystemClock};
use serde_json::{Value, json};

use crate::http::people;
use crate::support::{Fixture, Node, id};

/// Parses this file's mock webhooks, each of which has a fixed string as its signature and concerns one order.
fn parse_webhook(call: &RawWebhook<'_>) -> Result<ProviderEvent, WebhookError> {
    if (call.header)("x-signed").as_deref() != Some("by the provider") {
        return Err(WebhookError::Signature("it is not signed"));
    }
    let payload: Value =
        serde_json::from_slice(call.body).map_err(|error| WebhookError::Malformed(error.to_string()))?;
    let text = |name: &str| payload[name].as_str().unwrap_or_default();
    let organization: OrganizationId = text("organization").parse().unwrap();
    let order: OrderId = text("order").parse().unwrap();
    let amount = Money { amount: payload["amount"].as_i64().unwrap_or(0), currency: "EUR".parse().unwrap() };
    let fact = match text("fact") {
        "created" => PaymentEvent::Created { page: Some("https://pay.example/1".into()) },
        "declined" => PaymentEvent::Declined { reason: "no money".into(), page: None },
        "authorised" => PaymentEvent::Authorised { amount },
        "captured" => PaymentEvent::Captured { amount },
        "cancelled" => PaymentEvent::Cancelled { reason: "the capture was declined".into() },
        _ => return Ok(ProviderEvent::Ignored),
    };
    let report = ReportPayment { organization, order, intent: Some("pi_1".into()), event: fact };
    Ok(ProviderEvent::Command(organization, Box::new(Command::ReportPayment(Box::new(report)))))
}

pub(crate) fn mock_provider() -> Payments {
    let minimum_amounts = vec![Money { amount: 50, currency: "EUR".parse().unwrap() }];
    Payments {
        method: "mock".into(),
        parse_webhook: Arc::new(parse_webhook),
        minimum_amounts,
        is_test: false,
        orders_per_second: None,
    }
}

pub(crate) async fn send_webhook(node: &Node, order: &Value, fact: &str) -> crate::support::TestResponse {
    let body = json!({"organization": order["organization"], "order": id(order), "fact": fact,
        "amount": order["total"]["amount"]});
    node.request("POST", WEBHOOK, &[("x-signed", "by the provider")], &body).await
}

pub(crate) struct Shop {
    pub(crate) node: Node,
    pub(crate) fixture: Fixture,
}

impl Shop {
    pub(crate) async fn start(clock: Arc<dyn raft::Clock>) -> Self {
        let node = Node::start_with_payments(clock, Some(mock_provider())).await;
        let fixture = Fixture::build(&node).await;
        Self { node, fixture }
    }

    /// Places an order and reports its payment intent as created. Returns the hold's token and the order.
    pub(crate) async fn order(&self, places: &Value) -> (String, Value) {
        let hold = self.node.buyer("POST", &self.fixture.holds_path(), &json!({"places": places})).await.expect(201);
        let token = hold["token"].as_str().unwrap().to_owned();
        let order =
            self.node.with_token(&token, "POST", "/api/v1/orders", &provider_order_body(&hold)).await.expect(201);
        self.send_webhook(&order, "created").await.expect(200);
        let path = format!("/api/v1/orders/{}", id(&order));
        (token.clone(), self.node.with_token(&token, "GET", &path, &Value::Null).await.expect(200))
    }

    pub(crate) async fn send_webhook(&self, order: &Value, fact: &str) -> crate::support::TestResponse {
        send_webhook(&self.node, order, fact).await
    }

    async fn get_order(&self, order: &Value) -> Value {
        self.node.staff("GET", &format!("/api/v1/orders/{}", id(order)), &Value::Null).await.expect(200)
    }
}

const WEBHOOK: &str = "/api/v1/payments/webhook";

pub(crate) fn provider_order_body(hold: &Value) -> Value {
    json!({"holds": [id(hold)], "buyer": {"name": "Ada", "email": "ada@example.com"},
        "payment": {"method": "mock", "return_url": "http://localhost/done"}})
}

#[tokio::test]
async fn an_order_is_pending_and_keeps_its_places_until_captured() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (token, order) = shop.order(&json!(["1-1", "1-2"])).await;
    let payment = &order["payments"][0];
    assert_eq!((order["state"].as_str(), payment["state"].as_str()), (Some("pending"), Some("awaiting_buyer")));
    assert_eq!(payment["page"], "https://pay.example/1");
    assert!(payment["pays_until"].is_string() && order["tickets"].as_array().unwrap().is_empty(), "{order}");
    let refused = shop.node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": ["1-1"]})).await;
    refused.problem(409, "seats-taken");

    shop.send_webhook(&order, "declined").await.expect(200);
    assert_eq!(shop.get_order(&order).await["payments"][0]["declined"], "no money");
    shop.send_webhook(&order, "authorised").await.expect(200);
    let cancel = format!("/api/v1/orders/{}/cancel", id(&order));
    shop.node.with_token(&token, "POST", &cancel, &Value::Null).await.problem(409, "conflict");
    assert_eq!(shop.send_webhook(&order, "captured").await.expect(200)["known"], true);
    let paid = shop.get_order(&order).await;
    assert_eq!((paid["state"].as_str(), paid["tickets"].as_array().unwrap().len()), (Some("paid"), 2));
    // Late, duplicate and out-of-order webhooks have no effect.
    for fact in ["captured", "created", "authorised", "declined", "captured"] {
        shop.send_webhook(&order, fact).await.expect(200);
    }
    let steps = |order: &Value| {
        let steps = order["history"].as_array().unwrap().iter().map(|s| s["step"].as_str().unwrap().to_owned());
        steps.collect::<Vec<_>>().join(" ")
    };
    let now = shop.get_order(&order).await;
    assert_eq!(steps(&now), "placed declined authorised paid");
    assert_eq!(now["tickets"], paid["tickets"]);
}

#[tokio::test]
async fn the_token_in_the_return_url_shows_only_the_state_and_a_masked_address() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let node = &shop.node;
    for (place, last_event, outcome) in [("1-1", "captured", "paid"), ("1-2", "cancelled", "failed")] {
        let hold = node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": [place]})).await.expect(201);
        let hold_token = hold["token"].as_str().unwrap();
        let mut body = provider_order_body(&hold);
        body["payment"]["return_url"] = json!("http://localhost/done?payment={PAYMENT_STATUS_TOKEN}");
        let order = node.with_token(hold_token, "POST", "/api/v1/orders", &body).await.expect(201);
        let stored = node.cluster.state().order(id(&order).parse().unwrap()).cloned().unwrap();
        let return_url = stored.online().unwrap().request().unwrap().return_url.unwrap();
        let token = return_url.strip_prefix("http://localhost/done?payment=").unwrap();
        let path = format!("/api/v1/payment-status?token={token}");

        shop.send_webhook(&order, "created").await.expect(200);
        shop.send_webhook(&order, "authorised").await.expect(200);
        let status = node.buyer("GET", &path, &Value::Null).await.expect(200);
        assert_eq!(status, json!({"state": "pending", "status": "confirming", "email": "a•••@example.com"}));
        shop.send_webhook(&order, last_event).await.expect(200);
        assert_eq!(node.buyer("GET", &path, &Value::Null).await.expect(200)["state"], outcome);

        let unsigned = format!("{}{}", token.split_at(31).0, "A".repeat(43));
        for wrong in [unsigned.as_str(), hold_token, ""] {
            let path = format!("/api/v1/payment-status?token={wrong}");
            node.buyer("GET", &path, &Value::Null).await.problem(404, "not-found");
        }
        let order_path = format!("/api/v1/orders/{}", id(&order));
        assert_ne!(node.with_token(token, "GET", &order_path, &Value::Null).await.status, 200);
    }
}

#[tokio::test]
async fn unsigned_and_malformed_webhooks_are_rejected() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (_, order) = shop.order(&json!(["1-1"])).await;
    let body = json!({"organization": order["organization"], "order": id(&order), "fact": "captured", "amount": 4650});
    shop.node.request("POST", WEBHOOK, &[], &body).await.problem(401, "token-invalid");
    shop.node.staff("POST", WEBHOOK, &body).await.problem(401, "token-invalid");
    assert_eq!(shop.get_order(&order).await["state"], "pending");
    let signed = [("x-signed", "by the provider")];
    shop.node.request("POST", WEBHOOK, &signed, &Value::Null).await.problem(400, "malformed-request");
    let other = json!({"organization": order["organization"], "order": OrderId(7).to_string(), "fact": "captured"});
    assert_eq!(shop.node.request("POST", WEBHOOK, &signed, &other).await.expect(200)["known"], false);
    let other = json!({"organization": order["organization"], "order": id(&order), "fact": "something new"});
    assert_eq!(shop.node.request("POST", WEBHOOK, &signed, &other).await.expect(200)["known"], false);

    let no_provider = Node::start().await;
    no_provider.request("POST", WEBHOOK, &signed, &body).await.problem(404, "not-found");
}

#[tokio::test]
async fn only_the_token_holder_can_order_cancel_and_refund() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let node = &shop.node;
    let hold = node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": ["2-1"]})).await.expect(201);
    let stranger = node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": ["2-2"]})).await.expect(201);
    let stranger = stranger["token"].as_str().unwrap();
    node.buyer("POST", "/api/v1/orders", &provider_order_body(&hold)).await.problem(401, "token-missing");
    node.with_token(stranger, "POST", "/api/v1/orders", &provider_order_body(&hold)).await.problem(404, "not-found");
    let token = hold["token"].as_str().unwrap();
    let mut elsewhere = provider_order_body(&hold);
    elsewhere["payment"]["return_url"] = json!("http://localhost.evil.example/");
    let refused = node.with_token(token, "POST", "/api/v1/orders", &elsewhere).await.problem(422, "rule-violated");
    assert_eq!(refused["pointer"], "/payment/return_url");
    let mut nameless = provider_order_body(&hold);
    nameless["buyer"] = json!({"email": "ada@example.com"});
    node.with_token(token, "POST", "/api/v1/orders", &nameless).await.problem(422, "rule-violated");
    let mut other = provider_order_body(&hold);
    other["payment"] = json!({"method": "cheque"});
    node.with_token(token, "POST", "/api/v1/orders", &other).await.problem(422, "rule-violated");

    let (token, order) = shop.order(&json!(["1-3"])).await;
    let path = |action: &str| format!("/api/v1/orders/{}/{action}", id(&order));
    for action in ["cancel", "refunds"] {
        node.buyer("POST", &path(action), &json!({})).await.problem(401, "token-missing");
        node.with_token(stranger, "POST", &path(action), &json!({})).await.problem(404, "not-found");
    }
    let gone = node.with_token(&token, "POST", &path("cancel"), &Value::Null).await.expect(200);
    assert_eq!((gone["state"].as_str(), gone["payments"][0]["state"].as_str()), (Some("cancelled"), Some("voiding")));
    node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": ["1-3"]})).await.expect(201);
    node.with_token(&token, "POST", &path("refunds"), &json!({})).await.problem(409, "conflict");
}

#[tokio::test]
async fn the_refund_policy_binds_buyers_but_not_staff() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (token, order) = shop.order(&json!(["1-1", "1-2", "1-3"])).await;
    shop.send_webhook(&order, "captured").await.expect(200);
    let refunds = format!("/api/v1/orders/{}/refunds", id(&order));
    let refused = shop.node.with_token(&token, "POST", &refunds, &json!({})).await.problem(422, "rule-violated");
    assert!(refused["detail"].as_str().unwrap().contains("not refundable"), "{refused}");
    let tickets = shop.get_order(&order).await["tickets"].clone();
    let one = json!({"tickets": [tickets[1]["id"]], "keep_fees": true, "reason": "ill"});
    let preview = format!("{refunds}/preview");
    shop.node.with_token(&token, "POST", &preview, &json!({})).await.problem(422, "rule-violated");
    let previewed = shop.node.staff("POST", &preview, &one).await.expect(200);
    let partly = shop.node.staff("POST", &refunds, &one).await.expect(201);
    assert_eq!(
        (partly["state"].as_str(), partly["refunds"][0]["state"].as_str()),
        (Some("partly_refunded"), Some("pending"))
    );
    assert_eq!(partly["refunds"][0]["amount"]["amount"], 4_500);
    assert_eq!(previewed["amount"], partly["refunds"][0]["amount"]);
    assert_eq!(partly["tickets"][1]["state"], "void");
    for path in [&refunds, &preview] {
        shop.node.staff("POST", path, &one).await.problem(409, "conflict");
    }
    shop.node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": ["1-2"]})).await.expect(201);

    let event = format!("/api/v1/events/{}", shop.fixture.event);
    let rule = json!({"refunds": {"until_minutes_before_start": 60}});
    assert_eq!(shop.node.staff("PATCH", &event, &rule).await.expect(200)["refunds"]["keep_fees"], false);
    let all = shop.node.with_token(&token, "POST", &refunds, &json!({})).await.expect(201);
    assert_eq!(
        (all["state"].as_str(), all["refunds"][1]["amount"]["amount"].as_i64()),
        (Some("refunded"), Some(2 * 4_650))
    );
}

#[tokio::test]
async fn staff_see_payment_tasks_of_their_own_organization_only() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (_, order) = shop.order(&json!(["1-1"])).await;
    shop.send_webhook(&order, "authorised").await.expect(200);
    let node = &shop.node;
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let other_key = created["key"].as_str().unwrap();
    let tasks = node.staff("GET", "/api/v1/tasks", &Value::Null).await.expect(200);
    let task = &tasks["items"][0];
    assert_eq!((task["duty"].as_str(), &task["order"]), (Some("capture"), &order["id"]));
    assert!(node.staff("GET", "/api/v1/tasks?state=trouble", &Value::Null).await.expect(200)["items"][0].is_null());
    assert!(node.with_token(other_key, "GET", "/api/v1/tasks", &Value::Null).await.expect(200)["items"][0].is_null());
    node.buyer("GET", "/api/v1/tasks", &Value::Null).await.problem(401, "token-missing");
    let path = |action: &str| format!("/api/v1/tasks/{}/{action}", id(task));
    let resolve = json!({"done": true, "note": "seen at the provider"});
    node.with_token(other_key, "POST", &path("retry"), &Value::Null).await.problem(404, "not-found");
    node.with_token(other_key, "POST", &path("resolve"), &resolve).await.problem(404, "not-found");
    node.staff("POST", &path("retry"), &Value::Null).await.expect(200);
    node.staff("POST", &path("resolve"), &resolve).await.problem(409, "conflict");
}

#[tokio::test]
async fn an_unpaid_order_lapses_and_a_late_payment_revives_it() {
    const WALL_MS: u64 = 1_800_000_000_000;
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let shop = Shop::start(clock.clone()).await;
    let (_, order) = shop.order(&json!(["1-1"])).await;
    clock.advance(600_000);
    shop.node.until(async || (shop.get_order(&order).await["state"] == "failed").then_some(())).await;
    let now = shop.get_order(&order).await;
    assert_eq!(now["payments"][0]["state"], "lapsing");
    assert!(now["payments"][0]["page"].is_null(), "there is nothing to pay any more");
    // A late payment is accepted because the place is still free.
    shop.send_webhook(&order, "authorised").await.expect(200);
    shop.send_webhook(&order, "captured").await.expect(200);
    assert_eq!(shop.get_order(&order).await["state"], "paid");
}

#[tokio::test]
async fn the_email_about_a_declined_capture_does_not_blame_the_time() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (_, order) = shop.order(&json!(["1-1"])).await;
    shop.send_webhook(&order, "authorised").await.expect(200);
    shop.send_webhook(&order, "cancelled").await.expect(200);
    let mails = shop.node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200);
    let text = mails["items"][0]["text"].as_str().unwrap();
    assert!(text.contains("Your payment didn’t go through") && !text.contains("in time"), "{text}");
}

#[tokio::test]
async fn a_cancelled_showtime_is_refunded_as_a_whole() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let mut orders = Vec::new();
    for place in ["1-1", "1-2", "1-3"] {
        let (_, order) = shop.order(&json!([place])).await;
        shop.send_webhook(&order, "captured").await.expect(200);
        orders.push(order);
    }
    let node = &shop.node;
    let path = format!("/api/v1/showtimes/{}/refunds", shop.fixture.showtime);
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let other_key = created["key"].as_str().unwrap();
    node.staff("GET", &path, &Value::Null).await.problem(404, "not-found");
    node.staff("POST", &path, &json!({})).await.problem(409, "conflict");
    let cancelled = json!({"state": "cancelled", "reason": "fire"});
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", shop.fixture.showtime), &cancelled).await.expect(200);
    node.with_token(other_key, "POST", &path, &json!({})).await.problem(404, "not-found");
    node.buyer("POST", &path, &json!({})).await.problem(401, "token-missing");
    node.staff("POST", &path, &json!({"reason": "fire"})).await.expect(201);
    node.with_token(other_key, "GET", &path, &Value::Null).await.problem(404, "not-found");
    let progress = async || node.staff("GET", &path, &Value::Null).await.expect(200);
    let done = node.until(async || Some(progress().await).filter(|now| now["state"] == "done")).await;
    assert_eq!(
        (&done["orders"], &done["tickets"], &done["money"]["pending"]),
        (&json!(3), &json!(3), &json!(3)),
        "{done}"
    );
    for order in &orders {
        assert_eq!(shop.get_order(order).await["state"], "refunded");
    }
}

#[tokio::test]
async fn free_orders_need_no_provider() {
    let node = Node::start().await;
    let order = |hold: &str, method: &str| json!({"holds": [hold], "buyer": {"name": "Ada", "email": "ada@example.org"}, "payment": {"method": method}});
    let fixture = people::free_showtime(&node).await;
    let (hold, token) = people::hold(&node, &fixture, &["1-1"]).await;
    let bought = node.with_token(&token, "POST", "/api/v1/orders", &order(&hold, "free")).await.expect(201);
    assert_eq!((&bought["state"], &bought["payments"][0]["method"]), (&json!("paid"), &json!("free")));
    assert_eq!(bought["tickets"].as_array().unwrap().len(), 1);

    let fixture = people::showtime_at_price(&node, 500).await;
    let (hold, token) = people::hold(&node, &fixture, &["1-1"]).await;
    for method in ["free", "mock"] {
        let refused = node.with_token(&token, "POST", "/api/v1/orders", &order(&hold, method)).await;
        assert_eq!(refused.problem(422, "rule-violated")["pointer"], "/payment/method");
    }
    // A voucher can make the order free.
    let voucher = json!({"code": "GIFT", "discount": {"basis_points": 10_000}});
    node.staff("POST", "/api/v1/vouchers", &voucher).await.expect(201);
    let mut order = order(&hold, "free");
    order["voucher"] = json!("gift");
    assert_eq!(node.with_token(&token, "POST", "/api/v1/orders", &order).await.expect(201)["state"], "paid");
}

#[tokio::test]
async fn orders_below_the_providers_minimum_are_rejected() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let fixture = people::showtime_at_price(&shop.node, 30).await;
    let place = async |places: &[&str]| {
        let hold = shop.node.buyer("POST", &fixture.holds_path(), &json!({"places": places})).await.expect(201);
        let response = shop
            .node
            .with_token(hold["token"].as_str().unwrap(), "POST", "/api/v1/orders", &provider_order_body(&hold))
            .await;
        (hold, response)
    };
    let (hold, refused) = place(&["1-1"]).await;
    let refused = refused.problem(422, "amount-too-small");
    assert_eq!(refused["least"], json!({"amount": 50, "currency": "EUR"}));
    assert!(refused["detail"].as_str().unwrap().contains("EUR 0.30"), "{refused}");
    let path = format!("/api/v1/holds/{}", id(&hold));
    let kept = shop.node.with_token(hold["token"].as_str().unwrap(), "GET", &path, &Value::Null).await.expect(200);
    assert_eq!(kept["state"], "active");
    assert_eq!(place(&["1-2", "1-3"]).await.1.expect(201)["state"], "pending");
}

#[tokio::test]
async fn a_buyer_is_told_when_their_email_is_held_up() {
    let clock = Arc::new(ManualClock::new(1_800_000_000_000));
    let shop = Shop::start(clock.clone()).await;
    let buy = async |place: &str| {
        let hold = shop.node.buyer("POST", &shop.fixture.holds_path(), &json!({"places": [place]})).await.expect(201);
        let token = hold["token"].as_str().unwrap().to_owned();
        let order =
            shop.node.with_token(&token, "POST", "/api/v1/orders", &provider_order_body(&hold)).await.expect(201);
        shop.send_webhook(&order, "captured").await.expect(200);
        (token, format!("/api/v1/orders/{}", id(&order)))
    };
    let is_delayed = async |(token, path): &(String, String)| {
        shop.node.with_token(token, "GET", path, &Value::Null).await.expect(200)["email_delayed"] == true
    };
    let first = buy("1-1").await;
    assert!(!is_delayed(&first).await);
    clock.advance(61_000);
    assert!(is_delayed(&first).await);
    assert!(!is_delayed(&buy("1-2").await).await, "one late e-mail is no backlog");
    buy("1-3").await;
    clock.advance(61_000);
    let behind = buy("1-4").await;
    assert!(is_delayed(&behind).await);

    let waiting: Vec<_> = shop.node.cluster.state().messages_before(None).map(|message| message.id).collect();
    for id in waiting {
        let sent = Command::ReportMessage(booking::command::ReportMessage { id, error: None });
        shop.node.cluster.propose(None, booking::Request::from_node(sent)).await.unwrap();
    }
    assert!(!is_delayed(&behind).await);
}

#[tokio::test]
async fn only_its_buyer_replaces_an_unpaid_order_with_other_seats() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (token, order) = shop.order(&json!(["1-1", "1-2"])).await;
    let (other_token, _) = shop.order(&json!(["2-1"])).await;
    shop.send_webhook(&order, "declined").await.expect(200);
    let path = shop.fixture.holds_path();
    let body = |places| json!({"places": places, "replaces_order": id(&order)});
    shop.node.buyer("POST", &path, &body(["1-2", "1-3"])).await.expect(404);
    shop.node.with_token(&other_token, "POST", &path, &body(["1-2", "1-3"])).await.expect(404);
    shop.node.with_token(&token, "POST", &path, &body(["2-1", "2-2"])).await.expect(409);
    let unpaid = shop.get_order(&order).await;
    assert_eq!(json!([unpaid["status"], unpaid["next"]["actions"]]), json!(["declined", ["pay", "cancel", "rebook"]]));

    shop.node.with_token(&token, "POST", &path, &body(["1-2", "1-3"])).await.expect(201);
    assert_eq!(shop.get_order(&order).await["status"], "cancelled");
}
