//! Organizations with their own Stripe accounts: keys, modes, and which account's webhooks may change an order. Stripe
//! is mocked.

use std::sync::Arc;

use api::payments::{
    AccountStatus, Gateway, Keys, Lookup, Payments, ProviderEvent, ProviderFuture, RawWebhook, ServiceError, TestStep,
    WebhookError,
};
use booking::Command;
use booking::command::{
    BalanceEntry, BalanceEntryKind, ChangeMerchant, ImportBalance, MerchantChange, PaymentEvent, ReportDispute,
    ReportPayment,
};
use booking::finance::merchants::disputes::{Dispute, DisputeState};
use booking::finance::merchants::{AccountId, Mode};
use booking::finance::money::{Currency, Money};
use raft::{FormerSecret, Secret, SystemClock};
use serde_json::{Value, json};

use crate::finance::bank_credits::{counts, csv, upload};
use crate::support::{Fixture, Node, SECRET, TestResponse, id};

const SHARED_SECRET: &str = "the cluster's";
const SHARED_WEBHOOK: &str = "/api/v1/payments/webhook";

/// Accepts keys of the form `sk_MODE_ACCOUNT_anything`, and treats the webhook secret itself as the signature.
#[derive(Debug)]
struct MockStripe;

fn parse_webhook(secret: &str, call: &RawWebhook<'_>) -> Result<ProviderEvent, WebhookError> {
    if (call.header)("x-signed").as_deref() != Some(secret) {
        return Err(WebhookError::Signature("the signature is wrong"));
    }
    let payload: Value = serde_json::from_slice(call.body).unwrap();
    let text = |name: &str| payload[name].as_str().unwrap();
    let (organization, order) = (text("organization").parse().unwrap(), text("order").parse().unwrap());
    let amount = Money { amount: 4_650, currency: "EUR".parse().unwrap() };
    let (as_of_ms, state) = match text("fact") {
        "disputed" => (1_000, DisputeState::NeedsResponse),
        "won" => (2_000, DisputeState::Won),
        "lost" => (2_000, DisputeState::Lost),
        "unreachable" => {
            return Ok(ProviderEvent::Lookup(Lookup(Box::pin(async {
                Err(ServiceError::Unreachable("no answer".to_owned()))
            }))));
        }
        _ => {
            let report = ReportPayment {
                organization,
                order,
                intent: Some("cs_1".into()),
                event: PaymentEvent::Captured { amount },
            };
            return Ok(ProviderEvent::Command(organization, Box::new(Command::ReportPayment(Box::new(report)))));
        }
    };
    let (reference, reason) = ("du_1".into(), "fraudulent".into());
    let dispute = Dispute { reference, state, amount, reason, opened_at_ms: 1_000, respond_by_ms: None, as_of_ms };
    let report = Box::new(Command::ReportDispute(Box::new(ReportDispute { organization, order, dispute })));
    Ok(ProviderEvent::Lookup(Lookup(Box::pin(async move { Ok(Some((organization, report))) }))))
}

impl Gateway for MockStripe {
    fn identify(&self, mode: Mode, key: &str) -> ProviderFuture<Result<Box<str>, ServiceError>> {
        let found = match key.split('_').collect::<Vec<_>>()[..] {
            [_, _, "down", _] => Err(ServiceError::Unreachable("no answer".to_owned())),
            ["sk", key_mode, account, _] if key_mode == mode.name() => Ok(format!("acct_{account}").into()),
            _ => Err(ServiceError::Refused("not a key".to_owned())),
        };
        Box::pin(std::future::ready(found))
    }

    fn check(&self, key: &str) -> ProviderFuture<Result<AccountStatus, ServiceError>> {
        Box::pin(std::future::ready(match key.rsplit('_').next() {
            Some("inactive") => Ok(AccountStatus::CannotCharge("not activated".to_owned())),
            Some("restricted") => Err(ServiceError::Refused("no permission for sessions".to_owned())),
            _ => Ok(AccountStatus::Ready),
        }))
    }

    fn parse_webhook(&self, keys: &Keys, call: &RawWebhook<'_>) -> Result<ProviderEvent, WebhookError> {
        parse_webhook(&keys.webhook_secret, call)
    }

    fn run_test_payment(&self, key: &str, _: Money) -> ProviderFuture<Vec<TestStep>> {
        assert!(key.starts_with("sk_test_"));
        let failed = TestStep { step: "release", failure: Some("cards are off".to_owned()) };
        Box::pin(std::future::ready(vec![TestStep { step: "page", failure: None }, failed]))
    }

    fn events(&self) -> &'static [&'static str] {
        &["checkout.session.completed"]
    }

    fn api_version(&self) -> &'static str {
        "1"
    }

    fn minimum_amounts(&self) -> &[Money] {
        &[]
    }

    fn orders_per_second(&self, _: Mode) -> u32 {
        24
    }
}

async fn start() -> Node {
    Node::start_with_config(Arc::new(SystemClock), |config| {
        let listen = Arc::new(|call: &RawWebhook<'_>| parse_webhook(SHARED_SECRET, call));
        config.payments = Some(Payments {
            method: "mock".into(),
            parse_webhook: listen,
            minimum_amounts: Vec::new(),
            is_test: false,
            orders_per_second: None,
        });
        config.stripe = Some(Arc::new(MockStripe));
    })
    .await
}

struct Shop<'a> {
    node: &'a Node,
    organization: String,
    key: String,
    fixture: Fixture,
}

fn webhook_secret(mode: &str, account: &str) -> String {
    format!("whsec_{mode}_{account}_0123456789abcdef")
}

impl<'a> Shop<'a> {
    async fn new(node: &'a Node) -> Self {
        let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Shop"})).await.expect(201);
        let key = created["key"].as_str().unwrap().to_owned();
        Self { node, organization: id(&created), fixture: Fixture::build_with(node, &key).await, key }
    }

    async fn request(&self, method: &str, path: &str, body: &Value) -> TestResponse {
        self.node.with_token(&self.key, method, &format!("/api/v1/{path}"), body).await
    }

    async fn get(&self, path: &str) -> Value {
        self.request("GET", path, &Value::Null).await.expect(200)
    }

    /// Saves an account's keys and switches the organization to that mode.
    async fn use_account(&self, mode: &str, account: &str) -> Value {
        let keys = json!({"mode": mode, "secret_key": format!(" sk_{mode}_{account}_hush\n"),
            "webhook_secret": webhook_secret(mode, account)});
        self.request("POST", "stripe/keys", &keys).await.expect(200);
        self.request("PUT", "stripe/mode", &json!({"mode": mode})).await.expect(200)
    }

    async fn order(&self, place: &str, method: &str) -> TestResponse {
        self.order_with_token(place, method).await.1
    }

    async fn order_with_token(&self, place: &str, method: &str) -> (String, TestResponse) {
        let hold = self.node.buyer("POST", &self.fixture.holds_path(), &json!({"places": [place]})).await.expect(201);
        let body = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": "ada@example.com"},
            "payment": {"method": method}});
        let token = hold["token"].as_str().unwrap();
        (token.to_owned(), self.node.with_token(token, "POST", "/api/v1/orders", &body).await)
    }

    async fn get_order(&self, order: &Value) -> Value {
        self.get(&format!("orders/{}", id(order))).await
    }

    fn webhook_path(&self) -> String {
        format!("{SHARED_WEBHOOK}/{}", self.organization)
    }
}

async fn send_webhook(node: &Node, hook: &str, secret: &str, order: &Value, event: &str) -> TestResponse {
    let body = json!({"organization": order["organization"], "order": id(order), "fact": event});
    node.request("POST", hook, &[("x-signed", secret)], &body).await
}

#[tokio::test]
async fn stripe_keys_are_validated_and_never_revealed() {
    let node = start().await;
    let shop = Shop::new(&node).await;
    let amount = json!({"amount": {"amount": 1_000, "currency": "EUR"}});
    shop.request("POST", "stripe/test-payment", &amount).await.problem(409, "conflict");
    shop.request("PUT", "stripe/mode", &json!({"mode": "live"})).await.problem(409, "conflict");
    shop.request("PUT", "stripe/mode", &json!({})).await.problem(400, "malformed-request");
    let secret = webhook_secret("test", "a");
    for (key, secret, status) in [
        ("sk_live_a_hush", &*secret, 422),
        ("sk_test_a_hush", "hush", 422),
        ("", &secret, 422),
        ("sk_test_a_hush", "", 409),
        ("sk_test_down_hush", &secret, 502),
    ] {
        let body = json!({"mode": "test", "secret_key": key, "webhook_secret": secret});
        assert!(!shop.request("POST", "stripe/keys", &body).await.expect(status).to_string().contains("hush"));
    }
    let settings = shop.use_account("test", "a").await;
    assert_eq!(settings["webhook_url"], format!("http://localhost{}", shop.webhook_path()));
    assert_eq!((&settings["mode"], &settings["accounts"][0]["account"]), (&json!("test"), &json!("acct_a")));
    let tried = shop.request("POST", "stripe/test-payment", &amount).await.expect(200);
    assert_eq!(tried["steps"], json!([{"step": "page"}, {"step": "release", "failure": "cards are off"}]));

    let audit = shop.get("audit?limit=100").await.to_string();
    assert!(audit.contains("payment_keys_saved") && audit.contains("payment_mode_changed"), "{audit}");
    let backup = node.staff("POST", "/api/v1/cluster/backup", &Value::Null).await;
    assert_eq!(backup.status, 200);
    for text in [audit, settings.to_string(), String::from_utf8_lossy(&backup.body).into_owned()] {
        assert!(!text.contains("hush") && !text.contains("whsec_"));
    }
    let account = AccountId { organization: shop.organization.parse().unwrap(), number: 0 };
    assert_eq!(stripe_keys(&node, account).unwrap().key, "sk_test_a_hush");
    assert_eq!(node.staff("GET", "/api/v1/stripe", &Value::Null).await.expect(200)["accounts"], json!([]));
}

#[tokio::test]
async fn only_the_account_that_an_order_is_paid_to_can_report_on_it() {
    let node = start().await;
    let (ours, theirs) = (Shop::new(&node).await, Shop::new(&node).await);
    ours.order("2-5", "stripe").await.problem(422, "rule-violated");
    let shared = ours.order("1-1", "mock").await.expect(201);
    ours.use_account("test", "a").await;
    let method = format!("/api/v1/organizations/{}/payment-method", ours.organization);
    assert_eq!(
        node.buyer("GET", &method, &Value::Null).await.expect(200),
        json!({"method": "stripe", "test": true, "transfer": false, "sales_closed": false})
    );
    let test = ours.order("1-2", "stripe").await.expect(201);
    ours.use_account("live", "a").await;
    let live = ours.order("1-3", "mock").await.expect(201);
    ours.use_account("live", "b").await;
    theirs.use_account("live", "c").await;
    let shown = |order: &Value| json!([order["payments"][0]["method"], order["test"], order["stripe_account"]]);
    assert_eq!(shown(&test), json!(["stripe", true, null]));
    assert_eq!(shown(&ours.get_order(&live).await), json!(["stripe", null, "acct_a"]));
    assert_eq!(shown(&ours.get_order(&shared).await), json!(["mock", null, null]));

    let senders = [
        (SHARED_WEBHOOK.to_owned(), SHARED_SECRET.to_owned()),
        (ours.webhook_path(), webhook_secret("test", "a")),
        (ours.webhook_path(), webhook_secret("live", "a")),
        (ours.webhook_path(), webhook_secret("live", "b")),
        (theirs.webhook_path(), webhook_secret("live", "c")),
    ];
    for (right, order) in [shared, test, live].iter().enumerate() {
        for (_, (hook, secret)) in senders.iter().enumerate().filter(|(nth, _)| *nth != right) {
            assert_eq!(send_webhook(&node, hook, secret, order, "captured").await.expect(200)["known"], false);
        }
        send_webhook(&node, &ours.webhook_path(), &senders[4].1, order, "captured").await.problem(401, "token-invalid");
        assert_eq!(ours.get_order(order).await["state"], "pending");
        send_webhook(&node, &senders[right].0, &senders[right].1, order, "captured").await.expect(200);
        assert_eq!(ours.get_order(order).await["state"], "paid");
    }
    assert!(ours.get("stripe").await["accounts"][0]["webhook_seen_at"].is_string());
}

#[tokio::test]
async fn staff_see_disputes_and_buyers_do_not() {
    let node = start().await;
    let (ours, theirs) = (Shop::new(&node).await, Shop::new(&node).await);
    ours.use_account("live", "a").await;
    theirs.use_account("live", "c").await;
    let (token, order) = ours.order_with_token("1-1", "stripe").await;
    let order = order.expect(201);
    let (hook, secret) = (ours.webhook_path(), webhook_secret("live", "a"));
    send_webhook(&node, &hook, &secret, &order, "captured").await.expect(200);
    send_webhook(&node, &hook, &secret, &order, "unreachable").await.problem(502, "provider-unreachable");
    send_webhook(&node, &theirs.webhook_path(), &webhook_secret("live", "c"), &order, "disputed").await.expect(200);
    assert_eq!(ours.get("disputes").await["items"], json!([]));
    send_webhook(&node, &hook, &secret, &order, "disputed").await.expect(200);
    assert_eq!(ours.get("disputes?state=open").await["items"][0]["order"], order["id"]);
    assert_eq!(theirs.get("disputes").await["items"], json!([]));
    for event in ["won", "disputed"] {
        send_webhook(&node, &hook, &secret, &order, event).await.expect(200);
    }
    assert_eq!(ours.get("disputes?state=open").await["items"], json!([]));
    assert_eq!(ours.get_order(&order).await["disputes"][0]["state"], "won");
    let seen =
        node.with_token(&token, "GET", &format!("/api/v1/orders/{}", id(&order)), &Value::Null).await.expect(200);
    assert!(seen.get("disputes").is_none(), "{seen}");
}

#[tokio::test]
async fn a_membership_that_was_charged_back_is_to_do_until_it_is_refunded() {
    let node = start().await;
    let shop = Shop::new(&node).await;
    shop.use_account("live", "a").await;
    let scheme = json!({"name": "Friends", "price": {"amount": 4_650, "currency": "EUR"}, "vat_rate": 0});
    let scheme = id(&shop.request("POST", "membership-schemes", &scheme).await.expect(201));
    let joining = json!({"memberships": [{"scheme": scheme}], "buyer": {"name": "Ada", "email": "ada@example.com"},
        "payment": {"method": "stripe"}});
    let order = node.buyer("POST", "/api/v1/membership-orders", &joining).await.expect(201);
    for event in ["captured", "lost"] {
        send_webhook(&node, &shop.webhook_path(), &webhook_secret("live", "a"), &order, event).await.expect(200);
    }
    assert_eq!(shop.get("disputes?state=to_do").await["items"][0]["order"], order["id"]);
    let refunded = shop.request("POST", &format!("orders/{}/refunds", id(&order)), &json!({})).await.expect(201);
    assert_eq!(refunded["refunds"][0]["charged_back"]["amount"], 4_650);
    assert_eq!(shop.get("memberships").await["items"][0]["state"], "refunded");
    assert_eq!(shop.get("disputes?state=to_do").await["items"], json!([]));
}

#[tokio::test]
async fn keys_are_resealed_when_the_cluster_secret_is_rotated() {
    const NEW: &[u8] = b"the next secret of this cluster";
    let node = start().await;
    let shop = Shop::new(&node).await;
    shop.use_account("live", "a").await;
    let account = AccountId { organization: shop.organization.parse().unwrap(), number: 0 };
    let rotated = node.reconfigured(|config| config.secret = NEW.to_vec());
    assert!(stripe_keys(&rotated, account).is_none());
    let rotating = node.reconfigured(|config| {
        config.secret = NEW.to_vec();
        config.former_secrets =
            vec![FormerSecret { secret: Secret::new(SECRET.as_bytes()).unwrap(), until_ms: u64::MAX }];
    });
    let _serving = rotating.serve().await;
    let keys = node.until(async || stripe_keys(&rotated, account)).await;
    assert_eq!(keys.webhook_secret, webhook_secret("live", "a"));
}

#[tokio::test]
async fn nothing_is_saved_unless_the_operator_allows_it() {
    let node = Node::start().await;
    assert_eq!(node.staff("GET", "/api/v1/stripe", &Value::Null).await.expect(200)["available"], false);
    let keys = json!({"mode": "test", "secret_key": "sk_test_a_hush", "webhook_secret": webhook_secret("test", "a")});
    node.staff("POST", "/api/v1/stripe/keys", &keys).await.problem(409, "conflict");
}

fn stripe_keys(node: &Node, account: AccountId) -> Option<Keys> {
    api::stripe_keys(&node.cluster.state(), &node.api.tokens(), account)
}

#[tokio::test]
async fn going_live_needs_an_account_that_passes_the_check() {
    let node = start().await;
    let shop = Shop::new(&node).await;
    let keys = |key: &str| json!({"mode": "live", "secret_key": key, "webhook_secret": webhook_secret("live", "a")});
    for (key, status) in [
        ("sk_live_a_inactive", 422),
        ("sk_live_a_hush", 200),
        ("sk_live_a_restricted", 422),
        // The account is known by now, and its refunds need a key.
        ("sk_live_a_inactive", 200),
    ] {
        shop.request("POST", "stripe/keys", &keys(key)).await.expect(status);
    }
    let refused = shop.request("PUT", "stripe/mode", &json!({"mode": "live"})).await.expect(409);
    assert_eq!((&refused["detail"], &shop.get("stripe").await["mode"]), (&json!("not activated"), &Value::Null));
}

#[tokio::test]
async fn alerts_are_shown_to_their_organization_until_a_check_passes() {
    let node = start().await;
    let (shop, other) = (Shop::new(&node).await, Shop::new(&node).await);
    shop.request("POST", "stripe/check", &Value::Null).await.problem(409, "conflict");
    shop.use_account("live", "a").await;
    let order = id(&shop.order("1-1", "stripe").await.expect(201)).parse().unwrap();
    let organization = shop.organization.parse().unwrap();
    let event = PaymentEvent::Refused { reason: "no cards".into() };
    let change = MerchantChange::AccountChecked { account: Some(0), problem: Some("restricted".into()) };
    for command in [
        Command::ReportPayment(Box::new(ReportPayment { organization, order, intent: None, event })),
        Command::ChangeMerchant(Box::new(ChangeMerchant { organization, change })),
    ] {
        node.cluster.propose(organization, booking::Request::from_node(command)).await.unwrap();
    }
    let alerts = shop.get("payment-alerts").await;
    assert_eq!((&alerts["refusals"]["count"], &alerts["refusals"]["reason"]), (&json!(1), &json!("no cards")));
    assert_eq!(alerts["account_problem"]["reason"], "restricted");
    assert_eq!(other.get("payment-alerts").await, json!({"own_account": false}));
    shop.request("POST", "stripe/check", &Value::Null).await.expect(200);
    assert_eq!(shop.get("payment-alerts").await, json!({"own_account": true}));
}

#[tokio::test]
async fn a_payout_on_a_bank_statement_needs_no_decision() {
    let node = start().await;
    let shop = Shop::new(&node).await;
    shop.use_account("live", "a").await;
    let (organization, at_ms) = (shop.organization.parse().unwrap(), 1_709_892_000_000);
    let (kind, amount) =
        (BalanceEntryKind::Payout { arrives_at_ms: at_ms }, Money { amount: -9_000, currency: Currency::EUR });
    let entries = vec![BalanceEntry { kind, reference: "po_1".into(), amount, at_ms }];
    let import = ImportBalance {
        account: AccountId { organization, number: 0 },
        from_ms: 0,
        until_ms: at_ms + 1,
        entries,
        changes: booking::Added(None),
    };
    let request = booking::Request::from_node(Command::ImportBalance(Box::new(import)));
    node.cluster.propose(organization, request).await.unwrap().outcome.unwrap();

    let file = csv(&[("Stripe Payments Europe", "Shop", "90.00"), ("Council", "Grant", "90.00")]);
    let preview = upload(&node, &shop.key, "/bank-statement-previews", file.clone()).await.expect(200);
    assert_eq!(preview["lines"][1]["outcome"], "payout");
    let summary = upload(&node, &shop.key, "/bank-statements?outgoing=none", file).await.expect(200);
    assert_eq!([counts(&preview["summary"]), counts(&summary)], ["payouts 1, unmatched 1"; 2]);
    let credits = shop.get("bank-credits").await;
    let credit = credits["items"].as_array().unwrap().iter().find(|credit| credit["state"] == "ignored").unwrap();
    let payout = &credit["payout"];
    assert_eq!(json!([payout["reference"], payout["amount"]["amount"]]), json!(["po_1", 9_000]));
    assert!(payout["at"].as_str().unwrap().starts_with("2024-03-08T10:00:00"), "{payout}");
}

#[tokio::test]
async fn owners_are_told_of_new_keys_and_of_the_mode() {
    let node = start().await;
    let shop = Shop::new(&node).await;
    crate::identity::accounts::invite_member(&node, &shop.key, &shop.organization, "ada@example.org", "owner").await;
    shop.use_account("test", "a").await;
    let told = crate::identity::owners::notices(&node, "Stripe").await;
    let [(_, keys), (_, mode)] = &told[..] else { panic!("{told:?}") };
    assert!(keys.contains("new test keys") && !keys.contains("hush") && mode.contains("test mode"), "{told:?}");
}
