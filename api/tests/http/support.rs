//! Shared test support: a real single-node cluster with an API key, and a fixture with an event on sale. Nothing is
//! mocked.

use std::io::Read as _;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use api::internals::site::openapi::openapi;
use api::payments::Payments;
use api::{Api, Config, WallClock};
use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, Request, StatusCode};
use booking::command::{Actor, DeskPaymentInput, NewGift, SellGift, TenderInput};
use booking::finance::books::tenders::Method;
use booking::finance::money::Money;
use booking::ids::GiftId;
use booking::messages::Message;
use composer::{Email, PendingEmail};
use contract::Contract;
use flate2::read::GzDecoder;
use raft::{Clock, Cluster, Dependencies, Options, Secret, SystemClock, TcpNetwork, ThreadExecutor};
use serde_json::{Value, json};
use storage::MemDisk;
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tokio::time::Instant;

pub(crate) const SECRET: &str = "a secret for tests only";

/// An HTTP response with its body fully read.
pub(crate) struct TestResponse {
    pub(crate) status: StatusCode,
    pub(crate) headers: HeaderMap,
    pub(crate) body: Vec<u8>,
}

impl TestResponse {
    pub(crate) fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_else(|e| panic!("{e}: {}", String::from_utf8_lossy(&self.body)))
    }
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |v| v.to_str().unwrap())
    }
    /// Asserts the status and returns the JSON body, or null if the body is empty.
    #[track_caller]
    pub(crate) fn expect(&self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", String::from_utf8_lossy(&self.body));
        assert!(!self.header("x-log-index").is_empty() && !self.header("x-request-id").is_empty());
        if self.body.is_empty() { Value::Null } else { self.json() }
    }
    /// Asserts that the response is a problem with this status and code, and returns its body.
    #[track_caller]
    pub(crate) fn problem(&self, status: u16, code: &str) -> Value {
        let body = self.expect(status);
        assert_eq!(self.header("content-type"), "application/problem+json");
        assert_eq!(body["code"], code, "{body}");
        assert_eq!(body["type"], format!("/problems/{code}"));
        assert_eq!(body["status"], status);
        assert_eq!(body["request_id"], self.header("x-request-id"));
        body
    }
}

/// A running node that takes requests in-process.
pub(crate) struct Node {
    pub(crate) api: Api,
    pub(crate) cluster: Cluster,
    pub(crate) disk: MemDisk,
    /// Secret of the first organization's first key, with every scope.
    pub(crate) key: String,
    /// The clock that the node was started with: the system's, or a manual one.
    pub(crate) clock: Arc<dyn Clock>,
}

pub(crate) async fn cluster() -> Cluster {
    cluster_at(Arc::new(SystemClock), booking::RULES_VERSION, MemDisk::new()).await
}

pub(crate) async fn cluster_at(clock: Arc<dyn Clock>, rules_version: u32, disk: MemDisk) -> Cluster {
    let secret = Secret::new(SECRET.as_bytes()).unwrap();
    let listen = "127.0.0.1:0".parse().unwrap();
    let mut options = Options::new(listen, "127.0.0.1:1", "http://localhost", "/data".into(), secret);
    options.rules_version = rules_version;
    // Filling a log file of the usual size with zeros takes longer than most tests.
    options.log_file_bytes = 1 << 20;
    // Tests count log entries, so they call `archive_now` if they want the archive.
    options.archive_every = Duration::from_hours(24);
    options.archive.recall_grace_ms = 0;
    let parts = Dependencies {
        disk: Arc::new(disk),
        use_cache: false,
        clock,
        network: Arc::new(TcpNetwork),
        executor: Arc::new(ThreadExecutor),
    };
    Cluster::start(options, parts).await.unwrap()
}

impl Node {
    /// Starts a node and initializes a new cluster on it.
    pub(crate) async fn start() -> Self {
        Self::start_at(Arc::new(SystemClock)).await
    }

    /// Like `start`, with the given clock.
    pub(crate) async fn start_at(clock: Arc<dyn Clock>) -> Self {
        Self::start_with_payments(clock, None).await
    }

    /// Like `start`, with the given clock and payment provider.
    pub(crate) async fn start_with_payments(clock: Arc<dyn Clock>, payments: Option<Payments>) -> Self {
        Self::start_with_config(clock, |config| config.payments = payments).await
    }

    /// Like `start`, with the given clock and a modified API configuration.
    pub(crate) async fn start_with_config(clock: Arc<dyn Clock>, change: impl FnOnce(&mut Config)) -> Self {
        Self::start_with_rules(booking::RULES_VERSION, clock, change).await
    }

    /// Like `start_with_config`, but limited to rules version `rules`, as in a cluster whose oldest node supports no
    /// newer version.
    pub(crate) async fn start_with_rules(rules: u32, clock: Arc<dyn Clock>, change: impl FnOnce(&mut Config)) -> Self {
        let disk = MemDisk::new();
        let mut node = Self::from_cluster(
            cluster_at(clock.clone(), rules, disk.clone()).await,
            disk,
            clock,
            String::new(),
            change,
        );
        let headers = [("x-cluster-secret", SECRET)];
        let response = node.request("POST", "/api/v1/cluster/init", &headers, &json!({"organization": "House"})).await;
        response.expect(201)["key"].as_str().unwrap().clone_into(&mut node.key);
        // A new cluster starts with the first rules version and raises it shortly afterwards.
        node.until(async || (node.cluster.status().rules_version >= rules).then_some(())).await;
        node
    }

    /// Blocks the `places` and `areas` of a body at one showtime, and returns its newest block.
    pub(crate) async fn block(&self, showtime: &str, mut body: Value) -> Value {
        body["showtimes"] = json!([showtime]);
        self.staff("POST", "/api/v1/blocks", &body).await.expect(200);
        let blocks = format!("/api/v1/showtimes/{showtime}/blocks?sort=newest");
        self.staff("GET", &blocks, &Value::Null).await.expect(200)["items"][0].take()
    }

    /// Sells a gift voucher without an order, as versions up to 0.6.0 could, and returns its id.
    pub(crate) async fn sell_gift_without_order(&self, code: &str, value: Money, method: Method) -> String {
        let keys = self.staff("GET", "/api/v1/keys", &Value::Null).await.expect(200);
        let organizations = self.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
        let organization = id(&organizations["items"][0]).parse().unwrap();
        let gift = GiftId::mint(self.cluster.now_ms(), self.cluster.state().index().into());
        let tenders = vec![TenderInput { method, amount: None, reference: "".into() }];
        let payment = DeskPaymentInput { tenders, cash_step: 1 };
        let gift_id = gift.to_string();
        let command =
            SellGift { organization, gift: NewGift { id: gift, code: code.into() }, value, note: "".into(), payment };
        let actor = Actor::Key(id(&keys["items"][0]).parse().unwrap());
        let request = booking::Request { actor, idempotency: None, command, origin: None };
        self.cluster.propose(organization, request).await.unwrap().outcome.unwrap();
        gift_id
    }

    /// A second API on the same cluster node, with a different configuration.
    pub(crate) fn reconfigured(&self, change: impl FnOnce(&mut Config)) -> Self {
        Self::from_cluster(self.cluster.clone(), self.disk.clone(), self.clock.clone(), self.key.clone(), change)
    }

    fn from_cluster(
        cluster: Cluster,
        disk: MemDisk,
        clock: Arc<dyn Clock>,
        key: String,
        change: impl FnOnce(&mut Config),
    ) -> Self {
        let mut config = Config::new(vec!["http://localhost".to_owned()], SECRET.as_bytes());
        config.body_timeout = Duration::from_millis(300);
        config.clock = WallClock(clock.clone());
        config.web_ui = api::WebUi(::pages::FILES);
        config.sms_countries = vec!["+".to_owned()];
        change(&mut config);
        let api = Api::new(config, cluster.clone()).unwrap();
        Self { api, cluster, disk, key, clock }
    }

    /// The e-mail that would be sent for a message now, or `None` if the message would be dropped.
    pub(crate) fn email(&self, message: &Message) -> Option<Email> {
        self.pending_email(message).map(PendingEmail::finish)
    }

    pub(crate) fn pending_email(&self, message: &Message) -> Option<PendingEmail> {
        self.api.composer().email(&self.cluster.state(), message, self.cluster.now_ms())
    }

    /// Serves on a real port until the returned `JoinSet` is dropped. The API's background tasks run only while it
    /// serves.
    pub(crate) async fn serve(&self) -> JoinSet<Result<(), api::Error>> {
        let (api, listener) = (self.api.clone(), TcpListener::bind("127.0.0.1:0").await.unwrap());
        let mut serving = JoinSet::new();
        serving.spawn(async move { api.serve(listener, std::future::pending()).await });
        serving
    }

    /// Checks a condition after each log entry, until it gives a value.
    pub(crate) async fn until<T>(&self, check: impl AsyncFn() -> Option<T>) -> T {
        let deadline = Instant::now() + Duration::from_secs(30);
        loop {
            let next = self.cluster.applied() + 1;
            if let Some(found) = check().await {
                return found;
            }
            let left = deadline.saturating_duration_since(Instant::now());
            self.cluster.wait_applied(next, left).await.expect("the condition is never met");
        }
    }

    /// Passes a request to the API's router, without a network connection. The response must be as the OpenAPI document
    /// describes it.
    pub(crate) async fn send(&self, request: Request<Body>) -> TestResponse {
        static CONTRACT: LazyLock<Contract> = LazyLock::new(|| Contract::new(str::from_utf8(&openapi()).unwrap()));
        let (method, uri) = (request.method().clone(), request.uri().clone());
        let (parts, body) = self.api.handle(request).await.into_parts();
        let body = to_bytes(body, usize::MAX).await.unwrap().to_vec();
        let response = TestResponse { status: parts.status, headers: parts.headers, body };
        let mut plain = response.body.clone();
        if response.header("content-encoding") == "gzip" && !plain.is_empty() {
            plain.clear();
            GzDecoder::new(&*response.body).read_to_end(&mut plain).unwrap();
        }
        let (status, content_type) = (response.status.as_u16(), response.header("content-type"));
        if let Err(mismatch) = CONTRACT.check(method.as_str(), uri.path(), status, content_type, &plain) {
            panic!("{method} {uri} answered {status}, but {mismatch}");
        }
        response
    }

    /// Sends a request with a JSON body, or without a body if `body` is null.
    pub(crate) async fn request(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &Value,
    ) -> TestResponse {
        let mut request = Request::builder().method(method).uri(path);
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let body = if body.is_null() {
            Body::empty()
        } else {
            request = request.header("content-type", "application/json");
            Body::from(body.to_string())
        };
        self.send(request.body(body).unwrap()).await
    }

    /// Sends a request with the first API key.
    pub(crate) async fn staff(&self, method: &str, path: &str, body: &Value) -> TestResponse {
        self.with_token(&self.key, method, path, body).await
    }

    pub(crate) async fn with_token(&self, token: &str, method: &str, path: &str, body: &Value) -> TestResponse {
        self.request(method, path, &[("authorization", &format!("Bearer {token}"))], body).await
    }

    /// Sends a request without credentials.
    pub(crate) async fn buyer(&self, method: &str, path: &str, body: &Value) -> TestResponse {
        self.request(method, path, &[], body).await
    }
}

/// The JSON as text without its ids, whose random characters might happen to spell a name that a test searches for.
pub(crate) fn without_ids(value: &Value) -> String {
    let is_id = |text: &str| text.len() == 30 && text.as_bytes()[3] == b'_';
    value.to_string().split('"').filter(|text| !is_id(text)).collect::<Vec<_>>().join("\"")
}

pub(crate) fn id(value: &Value) -> String {
    value["id"].as_str().unwrap().to_owned()
}

/// The ids of a venue, its plan, a published event and a showtime that is on sale.
pub(crate) struct Fixture {
    pub(crate) venue: String,
    pub(crate) plan: String,
    pub(crate) event: String,
    pub(crate) showtime: String,
}

/// A plan of two rows of ten seats and an area of 50.
pub(crate) fn plan() -> Value {
    let row = |row: u32| {
        let seats: Vec<Value> = (1..=10)
            .map(|n| json!({"seat_guid": format!("{row}-{n}"), "seat_number": n.to_string(), "category": "All", "position": {"x": n * 20, "y": row * 30}}))
            .collect();
        json!({"row_number": row.to_string(), "seats": seats})
    };
    let (mut first, mut second) = (row(1), row(2));
    first["entrance"] = json!("North");
    second["seats"][0]["attributes"] = json!(["restricted_view"]);
    json!({
        "name": "Hall", "size": {"width": 240, "height": 120}, "categories": [{"name": "All", "color": "#112233"}],
        "zones": [{"name": "Hall", "zone_id": "H", "rows": [first, second],
            "areas": [{"area_id": "GA", "name": "Floor", "capacity": 50, "category": "All", "shape": "rectangle"}]}]
    })
}

pub(crate) fn showtime(plan: &str) -> Value {
    json!({
        "plan": plan, "starts_at": "2099-01-01T19:00:00Z", "zone": "Europe/Berlin", "state": "on_sale",
        "price_tiers": [{"id": "t1", "name": "All", "price": {"amount": 4500, "currency": "EUR"},
            "fees": {"amount": 150, "currency": "EUR"}, "categories": ["All"]}]
    })
}

impl Fixture {
    /// Creates the fixture with the node's first API key.
    pub(crate) async fn build(node: &Node) -> Self {
        Self::build_with(node, &node.key).await
    }

    pub(crate) async fn build_with(node: &Node, key: &str) -> Self {
        let venue =
            node.with_token(key, "POST", "/api/v1/venues", &json!({"name": "House", "zone": "Europe/Berlin"})).await;
        let venue = id(&venue.expect(201));
        let plan = node.with_token(key, "POST", &format!("/api/v1/venues/{venue}/plans"), &plan()).await;
        let plan = id(&plan.expect(201));
        let event =
            node.with_token(key, "POST", "/api/v1/events", &json!({"title": "Play", "state": "published"})).await;
        let event = id(&event.expect(201));
        let path = format!("/api/v1/events/{event}/showtimes");
        let showtime = id(&node.with_token(key, "POST", &path, &showtime(&plan)).await.expect(201));
        Self { venue, plan, event, showtime }
    }

    pub(crate) async fn block(&self, node: &Node, places: Value) -> Value {
        node.block(&self.showtime, places).await
    }

    pub(crate) fn holds_path(&self) -> String {
        format!("/api/v1/showtimes/{}/holds", self.showtime)
    }
}

pub(crate) fn money(amount: i64, currency: &str) -> Money {
    Money { amount, currency: currency.parse().unwrap() }
}
