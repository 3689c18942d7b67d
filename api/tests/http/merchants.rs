//! Organizations with Stripe accounts of their own: keys, modes, and whose webhooks count. Stripe is this test.

use std::sync::Arc;

use api::payments::{Call, Gateway, Heard, KeyFault, Keys, Later, Lookup, Payments, Tried, Unheard};
use booking::Command;
use booking::command::{Fact, ReportDispute, ReportPayment};
use booking::merchants::disputes::{Dispute, DisputeState};
use booking::merchants::{AccountId, Mode};
use booking::money::Money;
use raft::{FormerSecret, Secret, SystemClock};
use serde_json::{Value, json};

use crate::support::{Answer, House, Node, SECRET, id};

const SHARED_SECRET: &str = "the cluster's";
const SHARED_HOOK: &str = "/api/v1/payments/webhook";

/// Knows keys of the form `sk_MODE_ACCOUNT_anything`, and takes a webhook's secret for its signature.
#[derive(Debug)]
struct Stripe;

fn listen(secret: &str, call: &Call<'_>) -> Result<Heard, Unheard> {
    if (call.header)("x-signed").as_deref() != Some(secret) {
        return Err(Unheard::Signature("the signature is wrong"));
    }
    let said: Value = serde_json::from_slice(call.body).unwrap();
    let text = |name: &str| said[name].as_str().unwrap();
    let (organization, order) = (text("organization").parse().unwrap(), text("order").parse().unwrap());
    let amount = Money { amount: 4_650, currency: "EUR".parse().unwrap() };
    let (as_of_ms, state) = match text("fact") {
        "disputed" => (1_000, DisputeState::NeedsResponse),
        "won" => (2_000, DisputeState::Won),
        "unreachable" => return Ok(Heard::Lookup(Lookup(Box::pin(async { Err("no answer".to_owned()) })))),
        _ => {
            let report =
                ReportPayment { organization, order, intent: Some("cs_1".into()), fact: Fact::Captured { amount } };
            return Ok(Heard::Command(organization, Box::new(Command::ReportPayment(Box::new(report)))));
        }
    };
    let (reference, reason) = ("du_1".into(), "fraudulent".into());
    let dispute = Dispute { reference, state, amount, reason, opened_at_ms: 1_000, respond_by_ms: None, as_of_ms };
    let report = Box::new(Command::ReportDispute(Box::new(ReportDispute { organization, order, dispute })));
    Ok(Heard::Lookup(Lookup(Box::pin(async move { Ok(Some((organization, report))) }))))
}

impl Gateway for Stripe {
    fn identify(&self, mode: Mode, key: &str) -> Later<Result<Box<str>, KeyFault>> {
        let found = match key.split('_').collect::<Vec<_>>()[..] {
            [_, _, "down", _] => Err(KeyFault::Unreachable("no answer".to_owned())),
            ["sk", of, account, _] if of == mode.name() => Ok(format!("acct_{account}").into()),
            _ => Err(KeyFault::Refused("not a key".to_owned())),
        };
        Box::pin(std::future::ready(found))
    }

    fn listen(&self, keys: &Keys, call: &Call<'_>) -> Result<Heard, Unheard> {
        listen(&keys.webhook_secret, call)
    }

    fn try_out(&self, key: &str, _: Money) -> Later<Vec<Tried>> {
        assert!(key.starts_with("sk_test_"));
        let failed = Tried { step: "release", outcome: Err("cards are off".to_owned()) };
        Box::pin(std::future::ready(vec![Tried { step: "page", outcome: Ok(()) }, failed]))
    }

    fn events(&self) -> &'static [&'static str] {
        &["checkout.session.completed"]
    }

    fn api_version(&self) -> &'static str {
        "1"
    }

    fn least_amount(&self) -> &[Money] {
        &[]
    }
}

async fn start() -> Node {
    Node::start_changed(Arc::new(SystemClock), |config| {
        let listen = Arc::new(|call: &Call<'_>| listen(SHARED_SECRET, call));
        config.payments = Some(Payments { method: "mock".into(), listen, least_amount: Vec::new(), is_test: false });
        config.stripe = Some(Arc::new(Stripe));
    })
    .await
}

struct Shop<'a> {
    node: &'a Node,
    organization: String,
    key: String,
    house: House,
}

fn webhook_secret(mode: &str, account: &str) -> String {
    format!("whsec_{mode}_{account}_0123456789abcdef")
}

impl<'a> Shop<'a> {
    async fn open(node: &'a Node) -> Self {
        let made = node.staff("POST", "/api/v1/organizations", &json!({"name": "Shop"})).await.expect(201);
        let key = made["key"].as_str().unwrap().to_owned();
        Self { node, organization: id(&made), house: House::build_with(node, &key).await, key }
    }

    async fn ask(&self, method: &str, path: &str, body: &Value) -> Answer {
        self.node.with(&self.key, method, &format!("/api/v1/{path}"), body).await
    }

    async fn get(&self, path: &str) -> Value {
        self.ask("GET", path, &Value::Null).await.expect(200)
    }

    /// Saves the keys of an account and sells with it.
    async fn sell_with(&self, mode: &str, account: &str) -> Value {
        let keys = json!({"mode": mode, "secret_key": format!(" sk_{mode}_{account}_hush\n"),
            "webhook_secret": webhook_secret(mode, account)});
        self.ask("POST", "stripe/keys", &keys).await.expect(200);
        self.ask("PUT", "stripe/mode", &json!({"mode": mode})).await.expect(200)
    }

    async fn order(&self, place: &str, method: &str) -> Answer {
        self.order_with_token(place, method).await.1
    }

    async fn order_with_token(&self, place: &str, method: &str) -> (String, Answer) {
        let hold = self.node.buyer("POST", &self.house.holds(), &json!({"places": [place]})).await.expect(201);
        let body = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": "ada@example.com"},
            "payment": {"method": method}});
        let token = hold["token"].as_str().unwrap();
        (token.to_owned(), self.node.with(token, "POST", "/api/v1/orders", &body).await)
    }

    async fn read(&self, order: &Value) -> Value {
        self.get(&format!("orders/{}", id(order))).await
    }

    fn hook(&self) -> String {
        format!("{SHARED_HOOK}/{}", self.organization)
    }
}

async fn say(node: &Node, (hook, secret): (&str, &str), order: &Value, fact: &str) -> Answer {
    let body = json!({"organization": order["organization"], "order": id(order), "fact": fact});
    node.ask("POST", hook, &[("x-signed", secret)], &body).await
}

#[tokio::test]
async fn keys_go_in_and_never_come_out() {
    let node = start().await;
    let shop = Shop::open(&node).await;
    let amount = json!({"amount": {"amount": 1_000, "currency": "EUR"}});
    shop.ask("POST", "stripe/test-payment", &amount).await.problem(409, "conflict");
    shop.ask("PUT", "stripe/mode", &json!({"mode": "live"})).await.problem(409, "conflict");
    shop.ask("PUT", "stripe/mode", &json!({})).await.problem(400, "malformed-request");
    let secret = webhook_secret("test", "a");
    for (key, secret, status) in [
        ("sk_live_a_hush", &*secret, 422),
        ("sk_test_a_hush", "hush", 422),
        ("", &secret, 422),
        ("sk_test_a_hush", "", 409),
        ("sk_test_down_hush", &secret, 502),
    ] {
        let body = json!({"mode": "test", "secret_key": key, "webhook_secret": secret});
        assert!(!shop.ask("POST", "stripe/keys", &body).await.expect(status).to_string().contains("hush"));
    }
    let settings = shop.sell_with("test", "a").await;
    assert_eq!(settings["webhook_url"], format!("http://localhost{}", shop.hook()));
    assert_eq!((&settings["mode"], &settings["accounts"][0]["account"]), (&json!("test"), &json!("acct_a")));
    let tried = shop.ask("POST", "stripe/test-payment", &amount).await.expect(200);
    assert_eq!(tried["steps"], json!([{"step": "page"}, {"step": "release", "failure": "cards are off"}]));

    let audit = shop.get("audit?limit=100").await.to_string();
    assert!(audit.contains("payment_keys_saved") && audit.contains("payment_mode_changed"), "{audit}");
    let backup = node.staff("POST", "/api/v1/cluster/backup", &Value::Null).await;
    assert_eq!(backup.status, 200);
    for text in [audit, settings.to_string(), String::from_utf8_lossy(&backup.body).into_owned()] {
        assert!(!text.contains("hush") && !text.contains("whsec_"));
    }
    let account = AccountId { organization: shop.organization.parse().unwrap(), number: 0 };
    assert_eq!(node.api.stripe_keys(account).unwrap().key, "sk_test_a_hush");
    assert_eq!(node.staff("GET", "/api/v1/stripe", &Value::Null).await.expect(200)["accounts"], json!([]));
}

#[tokio::test]
async fn only_the_account_that_an_order_is_paid_to_can_report_on_it() {
    let node = start().await;
    let (ours, theirs) = (Shop::open(&node).await, Shop::open(&node).await);
    ours.order("2-5", "stripe").await.problem(422, "rule-violated");
    let shared = ours.order("1-1", "mock").await.expect(201);
    ours.sell_with("test", "a").await;
    let method = format!("/api/v1/organizations/{}/payment-method", ours.organization);
    assert_eq!(node.buyer("GET", &method, &Value::Null).await.expect(200), json!({"method": "stripe", "test": true}));
    let test = ours.order("1-2", "stripe").await.expect(201);
    ours.sell_with("live", "a").await;
    let live = ours.order("1-3", "mock").await.expect(201);
    ours.sell_with("live", "b").await;
    theirs.sell_with("live", "c").await;
    let shown = |order: &Value| json!([order["payments"][0]["method"], order["test"], order["stripe_account"]]);
    assert_eq!(shown(&test), json!(["stripe", true, null]));
    assert_eq!(shown(&ours.read(&live).await), json!(["stripe", null, "acct_a"]));
    assert_eq!(shown(&ours.read(&shared).await), json!(["mock", null, null]));

    let senders = [
        (SHARED_HOOK.to_owned(), SHARED_SECRET.to_owned()),
        (ours.hook(), webhook_secret("test", "a")),
        (ours.hook(), webhook_secret("live", "a")),
        (ours.hook(), webhook_secret("live", "b")),
        (theirs.hook(), webhook_secret("live", "c")),
    ];
    for (right, order) in [shared, test, live].iter().enumerate() {
        for (_, (hook, secret)) in senders.iter().enumerate().filter(|(nth, _)| *nth != right) {
            assert_eq!(say(&node, (hook, secret), order, "captured").await.expect(200)["known"], false);
        }
        say(&node, (&ours.hook(), &senders[4].1), order, "captured").await.problem(401, "token-invalid");
        assert_eq!(ours.read(order).await["state"], "pending");
        say(&node, (&senders[right].0, &senders[right].1), order, "captured").await.expect(200);
        assert_eq!(ours.read(order).await["state"], "paid");
    }
    assert!(ours.get("stripe").await["accounts"][0]["webhook_seen_at"].is_string());
}

#[tokio::test]
async fn staff_see_disputes_and_buyers_do_not() {
    let node = start().await;
    let (ours, theirs) = (Shop::open(&node).await, Shop::open(&node).await);
    ours.sell_with("live", "a").await;
    theirs.sell_with("live", "c").await;
    let (token, order) = ours.order_with_token("1-1", "stripe").await;
    let order = order.expect(201);
    let (hook, secret) = (ours.hook(), webhook_secret("live", "a"));
    say(&node, (&hook, &secret), &order, "captured").await.expect(200);
    say(&node, (&hook, &secret), &order, "unreachable").await.problem(502, "provider-unreachable");
    say(&node, (&theirs.hook(), &webhook_secret("live", "c")), &order, "disputed").await.expect(200);
    assert_eq!(ours.get("disputes").await["items"], json!([]));
    say(&node, (&hook, &secret), &order, "disputed").await.expect(200);
    assert_eq!(ours.get("disputes?state=open").await["items"][0]["order"], order["id"]);
    assert_eq!(theirs.get("disputes").await["items"], json!([]));
    for fact in ["won", "disputed"] {
        say(&node, (&hook, &secret), &order, fact).await.expect(200);
    }
    assert_eq!(ours.get("disputes?state=open").await["items"], json!([]));
    assert_eq!(ours.read(&order).await["disputes"][0]["state"], "won");
    let seen = node.with(&token, "GET", &format!("/api/v1/orders/{}", id(&order)), &Value::Null).await.expect(200);
    assert!(seen.get("disputes").is_none(), "{seen}");
}

#[tokio::test]
async fn keys_outlive_the_cluster_secret_that_they_were_sealed_with() {
    const NEW: &[u8] = b"the next secret of this cluster";
    let node = start().await;
    let shop = Shop::open(&node).await;
    shop.sell_with("live", "a").await;
    let account = AccountId { organization: shop.organization.parse().unwrap(), number: 0 };
    let later = node.beside(|config| config.secret = NEW.to_vec());
    assert!(later.api.stripe_keys(account).is_none());
    let meanwhile = node.beside(|config| {
        config.secret = NEW.to_vec();
        config.former_secrets =
            vec![FormerSecret { secret: Secret::new(SECRET.as_bytes()).unwrap(), until_ms: u64::MAX }];
    });
    let _serving = meanwhile.serve().await;
    loop {
        let index = node.cluster.state().index();
        if let Some(keys) = later.api.stripe_keys(account) {
            break assert_eq!(keys.webhook_secret, webhook_secret("live", "a"));
        }
        node.changed_since(index).await;
    }
}

#[tokio::test]
async fn nothing_is_saved_unless_the_operator_allows_it() {
    let node = Node::start().await;
    assert_eq!(node.staff("GET", "/api/v1/stripe", &Value::Null).await.expect(200)["available"], false);
    let keys = json!({"mode": "test", "secret_key": "sk_test_a_hush", "webhook_secret": webhook_secret("test", "a")});
    node.staff("POST", "/api/v1/stripe/keys", &keys).await.problem(409, "conflict");
}
