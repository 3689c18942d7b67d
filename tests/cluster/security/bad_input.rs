//! Sends malformed input to every route. The response must be a documented success or a documented 4xx problem with a
//! code, never a 5xx. The routes and their bodies come from the OpenAPI document that the node serves.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;

use serde_json::{Map, Value, json};

use tests::fixture::{FixtureSpec, SalesFixture, hold, sell, text};
use tests::harness::{Cluster, Setup, unique_key};
use tests::http::{Call, Client, HttpResponse};

const METHODS: [&str; 5] = ["get", "post", "put", "patch", "delete"];
/// Just over the default body limit.
const TOO_LARGE: usize = (64 << 10) + 1;
/// Just over the limit for an upload of offline scans, an event, or the blocks of a run.
const UPLOAD_TOO_LARGE: usize = (512 << 10) + 1;
/// Just over the limit for a seating plan, an import, or a change to a run.
const PLAN_TOO_LARGE: usize = (16 << 20) + 1;
/// The body size for a request that is rejected before its body is read. The node has buffered less than this when it
/// responds.
const UNREAD_BODY_BYTES: usize = 60_000;

/// An operation (a method and a path) of the OpenAPI document, reduced to what the tests need.
struct Operation {
    method: String,
    path: String,
    parameters: Vec<String>,
    /// An example body with every field, if the operation takes one.
    body: Option<Value>,
    required: Vec<String>,
    /// Whether only staff may call the operation, whatever token is presented.
    for_staff: bool,
    /// Whether an API key is enough. Otherwise the operation needs a session.
    takes_keys: bool,
    /// The documented media types for each status.
    responses: BTreeMap<u16, BTreeSet<String>>,
}

struct Document(Value);

impl Document {
    fn resolve<'a>(&'a self, schema: &'a Value) -> &'a Value {
        match schema["$ref"].as_str() {
            Some(name) => self.resolve(self.0.pointer(name.trim_start_matches('#')).unwrap_or(&Value::Null)),
            None => schema,
        }
    }

    /// Builds an example value for a schema, with every field.
    fn example(&self, schema: &Value, depth: usize) -> Value {
        let schema = self.resolve(schema);
        if let Some(given) = schema.get("example").or_else(|| schema["examples"].get(0)) {
            return given.clone();
        }
        if let Some(all) = schema["allOf"].as_array() {
            let mut whole = Map::new();
            for part in all {
                if let Value::Object(part) = self.example(part, depth + 1) {
                    whole.extend(part);
                }
            }
            return Value::Object(whole);
        }
        let choices = schema["oneOf"].as_array().or_else(|| schema["anyOf"].as_array());
        if let Some(choice) = choices.and_then(|c| c.iter().find(|s| s["type"] != "null")) {
            return self.example(choice, depth + 1);
        }
        if let Some(value) = schema["enum"].get(0).or_else(|| schema.get("const")) {
            return value.clone();
        }
        let kind = schema["type"].as_str().or_else(|| schema["type"].get(0)?.as_str());
        match kind {
            Some("object") | None if depth < 8 => {
                let fields = schema["properties"].as_object().into_iter().flatten();
                Value::Object(fields.map(|(name, s)| (name.clone(), self.example(s, depth + 1))).collect())
            }
            Some("array") if depth < 8 => json!([self.example(&schema["items"], depth + 1)]),
            Some("integer" | "number") => schema.get("minimum").cloned().unwrap_or_else(|| json!(1)),
            Some("boolean") => json!(true),
            Some("string") => json!("text"),
            _ => Value::Null,
        }
    }

    fn operations(&self) -> Vec<Operation> {
        let mut all = Vec::new();
        for (path, item) in self.0["paths"].as_object().expect("paths") {
            for method in METHODS {
                let Some(operation) = item.get(method) else { continue };
                let parameters_of = |v: &Value| v["parameters"].as_array().cloned().unwrap_or_default();
                let parameters =
                    parameters_of(item).into_iter().chain(parameters_of(operation)).map(|p| self.resolve(&p).clone());
                let media_types = |response: &Value| {
                    response["content"].as_object().into_iter().flatten().map(|(t, _)| t.clone()).collect()
                };
                let schema = &operation["requestBody"]["content"]["application/json"]["schema"];
                let required = self.resolve(schema)["required"].as_array().cloned().unwrap_or_default();
                all.push(Operation {
                    method: method.to_uppercase(),
                    path: path.clone(),
                    parameters: parameters.filter(|p| p["in"] == "query").map(|p| text(&p, "name")).collect(),
                    body: (!schema.is_null()).then(|| self.example(schema, 0)),
                    required: required.iter().filter_map(|r| r.as_str().map(str::to_owned)).collect(),
                    for_staff: operation["x-scopes"].is_array(),
                    takes_keys: operation["security"].as_array().is_none_or(|schemes| {
                        schemes.iter().any(|scheme| scheme == &json!({}) || scheme["apiKey"].is_array())
                    }),
                    responses: operation["responses"]
                        .as_object()
                        .expect("responses")
                        .iter()
                        // Reversed, so that a status's own entry overrides the `default` response.
                        .rev()
                        .flat_map(|(status, response)| {
                            let response = self.resolve(response);
                            statuses(status, response).into_iter().map(|status| (status, media_types(response)))
                        })
                        .collect(),
                });
            }
        }
        all
    }
}

/// The statuses that a response is documented for. The `default` response, which covers all errors, lists them in its
/// description as ` 404: `.
fn statuses(status: &str, response: &Value) -> Vec<u16> {
    let listed = response["description"].as_str().unwrap_or_default().split(' ');
    let listed = listed.filter_map(|word| word.strip_suffix(':')?.parse().ok());
    status.parse().map_or_else(|_| listed.collect(), |status| vec![status])
}

/// Request bodies with one defect each.
fn mutants(operation: &Operation) -> Vec<(String, Vec<u8>)> {
    let mut all: Vec<(String, Vec<u8>)> = Vec::new();
    for (name, bytes) in [
        ("nothing", &b""[..]),
        ("half an object", b"{\"a\":"),
        ("bytes that are no text", b"{\"name\":\"\xff\xfe\"}"),
        ("null", b"null"),
        ("a number", b"17"),
        ("a text", b"\"text\""),
        ("a list", b"[]"),
        ("an empty object", b"{}"),
        ("a member nobody knows", b"{\"nobody_knows\":1}"),
        ("a member twice", b"{\"name\":\"a\",\"name\":\"b\"}"),
    ] {
        all.push((name.to_owned(), bytes.to_vec()));
    }
    all.push(("a deep list".to_owned(), [vec![b'['; 20_000], vec![b']'; 20_000]].concat()));
    let Some(Value::Object(whole)) = &operation.body else { return all };
    all.push(("all members".to_owned(), serde_json::to_vec(whole).unwrap()));
    for name in &operation.required {
        let mut without = whole.clone();
        without.remove(name);
        all.push((format!("without {name}"), serde_json::to_vec(&without).unwrap()));
    }
    let wrong = [
        json!(null),
        json!(true),
        json!(-1),
        json!(1.5),
        json!(18_446_744_073_709_551_615_u64),
        json!(""),
        json!("\u{0}"),
        json!("x".repeat(30_000)),
        json!([]),
        json!([null]),
        json!({}),
        json!({ "amount": -5, "currency": "nope" }),
    ];
    for name in whole.keys() {
        for value in &wrong {
            let mut changed = whole.clone();
            changed.insert(name.clone(), value.clone());
            let shown: String = value.to_string().chars().take(20).collect();
            all.push((format!("{name} = {shown}"), serde_json::to_vec(&changed).unwrap()));
        }
    }
    all
}

/// Sends requests and checks each response against the document.
struct ResponseChecker {
    address: SocketAddr,
    client: Client,
    status_counts: BTreeMap<u16, usize>,
    failures: Vec<String>,
}

impl ResponseChecker {
    async fn send(&mut self, operation: &Operation, call: Call, what: &str) -> Option<HttpResponse> {
        let line = format!("{} {} with {what}", call.method, call.path.chars().take(120).collect::<String>());
        let response = match self.client.send(&call).await {
            Ok(response) => response,
            Err(failure) => {
                self.failures.push(format!("{line}: {failure}"));
                return None;
            }
        };
        *self.status_counts.entry(response.status).or_default() += 1;
        let mut complain = |why: &str| self.failures.push(format!("{line}: {why}: {}", response.summary()));
        if response.status >= 500 {
            complain("5xx");
        } else if !operation.responses.contains_key(&response.status) {
            complain("not a documented status");
        }
        // Errors for browsers and OAuth clients have their own formats, where the document says so.
        let media_type = response.header("content-type").unwrap_or_default().split(';').next().unwrap_or_default();
        let media_types = operation.responses.get(&response.status);
        let has_own_format = media_type != "application/problem+json"
            && media_types.is_some_and(|media_types| media_types.contains(media_type));
        if response.header("x-request-id").is_none() {
            complain("no X-Request-Id");
        }
        if response.status >= 400 && call.method != "HEAD" && !has_own_format {
            let body = response.json();
            let well_formed =
                response.header("content-type").is_some_and(|t| t.starts_with("application/problem+json"))
                    && body["status"] == response.status
                    && body["code"].is_string()
                    && body["title"].is_string()
                    && body["type"] == format!("/problems/{}", response.code())
                    && body["request_id"].as_str() == response.header("x-request-id");
            if !well_formed {
                complain("not a problem as documented");
            }
            if response.status == 400 && !body["errors"].is_array() {
                complain("400 without errors");
            }
        }
        Some(response)
    }
}

/// Fills the path's parameters with `ids`, or with `other` where there is no id.
fn fill_path(path: &str, ids: &BTreeMap<&str, String>, other: &str) -> String {
    let parts = path.split('/').map(|part| match part.strip_prefix('{').and_then(|p| p.strip_suffix('}')) {
        Some(name) => ids.get(name).cloned().unwrap_or_else(|| other.to_owned()),
        None => part.to_owned(),
    });
    parts.collect::<Vec<_>>().join("/")
}

/// The ids and credentials that the requests of one run use.
struct TestData {
    ids: BTreeMap<&'static str, String>,
    staff_key: String,
    /// The token of a different hold from the one in `ids`, so it must not grant access to that one.
    token: String,
}

async fn create_test_data(cluster: &Cluster, stage: &SalesFixture) -> TestData {
    let showtime = stage.showtimes[0].clone();
    let hold_one = async |place: usize| {
        let call = hold(&showtime, &[&stage.places[place]], &unique_key());
        cluster.call(1, &call).await.unwrap().expect(201)
    };
    let held = hold_one(0).await;
    let sale = sell(&[&text(&held, "id")], &cluster.key, &text(&held, "token"), &unique_key());
    let order = cluster.call(1, &sale).await.unwrap().expect(201);
    let voucher = json!({ "code": "TENTH-OFF", "discount": { "basis_points": 1000 } });
    let voucher = Call::post("/api/v1/vouchers", &voucher).bearer(&cluster.key).idempotency_key(&unique_key());
    let voucher = cluster.call(1, &voucher).await.unwrap().expect(201);
    let plan = Call::get(&format!("/api/v1/plans/{}", stage.plan)).bearer(&cluster.key);
    let venue = text(&cluster.call(1, &plan).await.unwrap().expect(200), "venue");
    let ids = BTreeMap::from([
        ("venue", venue),
        ("plan", stage.plan.clone()),
        ("event", stage.event.clone()),
        ("showtime", showtime.clone()),
        ("hold", text(&hold_one(4).await, "id")),
        ("order", text(&order, "id")),
        ("ticket", text(&order["tickets"][0], "id")),
        ("voucher", text(&voucher, "id")),
    ]);
    TestData { ids, staff_key: cluster.key.clone(), token: text(&hold_one(8).await, "token") }
}

impl ResponseChecker {
    async fn send_bad_credentials(&mut self, operation: &Operation, data: &TestData) {
        let real = fill_path(&operation.path, &data.ids, "nothing");
        let call = Call::new(&operation.method, &real);
        self.send(operation, call.clone().bearer("usk_not-a-key-of-this-cluster"), "an unknown key").await;
        self.send(operation, call.clone().bearer("uht_00000000_nonsense"), "an unknown token").await;
        // Rejecting a request before reading its body must not break the connection for the next request.
        let unread = call.clone().bearer("usk_not-a-key-of-this-cluster").bytes(vec![b' '; UNREAD_BODY_BYTES]);
        self.send(operation, unread, "an unknown key and a body").await;
        self.send(operation, call.clone().header("authorization", "Basic dXNlcjpwYXNz"), "another scheme").await;
        if operation.path.contains("{hold}") || operation.path.contains("{order}") {
            let none = self.send(operation, call.clone(), "no token").await;
            assert_eq!(none.map(|a| a.status), Some(401), "{} {real}", operation.method);
            let others = self.send(operation, call.bearer(&data.token), "another hold's token").await;
            let others = others.map(|a| (a.status, a.code()));
            let refused = if operation.for_staff { (403, "role-required") } else { (404, "not-found") };
            assert_eq!(others, Some((refused.0, refused.1.to_owned())), "{} {real}", operation.method);
        }
    }

    async fn send_bad_ids_queries_and_headers(&mut self, operation: &Operation, data: &TestData) {
        let real = fill_path(&operation.path, &data.ids, "nothing");
        let call = |path: &str| Call::new(&operation.method, path).bearer(&data.staff_key);
        let unknown = ["sht_00000000000000000000000000", "hld_7ZZZZZZZZZZZZZZZZZZZZZZZZZ", "18446744073709551616"];
        for id in ["x", "-1", "%00", "%FF%FE", "..%2F.."].into_iter().chain(unknown) {
            if operation.path.contains('{') {
                self.send(operation, call(&fill_path(&operation.path, &BTreeMap::new(), id)), "an id of nothing").await;
            }
        }
        let common = ["limit=0", "limit=101", "limit=x", "cursor=%00", "cursor=zzz", "consistency=maybe"];
        let common = common.into_iter().chain(["nobody_knows=1", "index=-1", "%ff=%ff"]).map(str::to_owned);
        let own = operation.parameters.iter().map(|name| format!("{name}=%ff"));
        for query in common.chain(own).filter(|_| operation.method == "GET") {
            self.send(operation, call(&format!("{real}?{query}")), &query).await;
        }
        for (name, value) in [
            ("x-min-log-index", "soon".to_owned()),
            ("x-min-log-index", "-1".to_owned()),
            ("accept", "application/x-nothing".to_owned()),
            ("if-none-match", "\"\"".to_owned()),
            ("if-match", "nonsense".to_owned()),
            ("idempotency-key", "k".repeat(256)),
            ("idempotency-key", "with space".to_owned()),
            ("content-type", "text/plain".to_owned()),
        ] {
            self.send(operation, call(&real).header(name, &value).bytes(b"{}".to_vec()), name).await;
        }
    }

    async fn send_bad_bodies(&mut self, operation: &Operation, data: &TestData) {
        let real = fill_path(&operation.path, &data.ids, "nothing");
        let call =
            Call::new(&operation.method, &real).bearer(&data.staff_key).header("content-type", "application/json");
        for (what, body) in mutants(operation) {
            self.send(operation, call.clone().bytes(body).idempotency_key(&unique_key()), &what).await;
        }
        let limit = match operation.path.trim_start_matches("/api/v1/") {
            "venues/{venue}/plans"
            | "customer-imports"
            | "gift-voucher-imports"
            | "letters/posting"
            | "showtime-changes"
            | "showtime-changes/preview" => PLAN_TOO_LARGE,
            "showtimes/{showtime}/scans/upload" | "blocks" | "events" | "events/{event}" | "description-previews" => {
                UPLOAD_TOO_LARGE
            }
            _ => TOO_LARGE,
        };
        // The node may respond and close the connection without reading an oversized body.
        self.client = Client::new(self.address);
        let response = self.send(operation, call.bytes(vec![b' '; limit]), "a huge body").await;
        self.client = Client::new(self.address);
        if operation.body.is_some() && !real.contains("nothing") {
            let seen = response.map(|a| (a.status, a.code()));
            // Authentication fails before the body is read.
            let refused = if operation.takes_keys { (413, "too-large") } else { (401, "token-missing") };
            assert_eq!(seen, Some((refused.0, refused.1.to_owned())), "{} {real}", operation.method);
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn to_every_route() {
    let mut cluster = Cluster::start(Setup::nodes(1)).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 4, seats_per_row: 20, ..FixtureSpec::default() }).await;
    let data = create_test_data(&cluster, &stage).await;
    let document = Document(cluster.call(1, &Call::get("/api/v1/openapi.json")).await.unwrap().expect(200));
    assert!(document.0["openapi"].as_str().is_some_and(|v| v.starts_with("3.1")));
    let operations = document.operations();
    assert!(operations.len() >= 35, "only {} operations are documented", operations.len());
    let address = cluster.nodes[0].http;
    let mut checker =
        ResponseChecker { address, client: Client::new(address), status_counts: BTreeMap::new(), failures: Vec::new() };
    for operation in operations.iter().filter(|o| !o.path.ends_with("/live") && !o.path.ends_with("/backup")) {
        checker.send_bad_credentials(operation, &data).await;
        checker.send_bad_ids_queries_and_headers(operation, &data).await;
        if operation.method != "GET" {
            checker.send_bad_bodies(operation, &data).await;
        }
    }
    println!("{} operations, answers by status: {:?}", operations.len(), checker.status_counts);
    assert!(checker.failures.is_empty(), "{} wrong answers:\n{}", checker.failures.len(), checker.failures.join("\n"));
    assert_node_is_healthy(&mut cluster, &stage).await;
}

/// Asserts that the node has not panicked and still sells.
async fn assert_node_is_healthy(cluster: &mut Cluster, stage: &SalesFixture) {
    let log = cluster.node(1).log_text();
    assert!(
        !log.contains("panicked"),
        "{}",
        log.lines().filter(|l| l.contains("panicked")).collect::<Vec<_>>().join("\n")
    );
    // The requests may have changed the showtime, so use a new one.
    let mut stage = stage.clone();
    let showtime = stage.add_showtime(cluster).await;
    let call = hold(&showtime, &[&stage.places[20]], &unique_key());
    cluster.call(1, &call).await.unwrap().expect(201);
}

/// Unknown routes return 404, and unknown methods 405.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn to_no_route() {
    let cluster = Cluster::start(Setup::nodes(1)).await;
    for path in ["/nothing", "/api/v1/nothing", "/api/v2/events", "/api/v1/events/x/y/z", "//", "/api/v1/%00"] {
        let response = cluster.call(1, &Call::get(path)).await.unwrap();
        assert_eq!((response.status, response.code().as_str()), (404, "not-found"), "{path}: {}", response.summary());
    }
    for (method, path) in
        [("PUT", "/api/v1/events"), ("DELETE", "/healthz"), ("BREW", "/api/v1/venues"), ("TRACE", "/api/v1/events")]
    {
        let response = cluster.call(1, &Call::new(method, path)).await.unwrap();
        assert_eq!(
            (response.status, response.code().as_str()),
            (405, "method-not-allowed"),
            "{method} {path}: {}",
            response.summary()
        );
        assert!(response.header("allow").is_some_and(|allow| allow.contains("GET")), "{method} {path}");
    }
    // Repeating this request needs no credentials, so its idempotency key acts as a credential and must not be
    // guessable.
    let short = Call::post("/api/v1/showtimes/sht_x/holds", &json!({ "places": ["a"] })).idempotency_key("short");
    let response = cluster.call(1, &short).await.unwrap();
    assert!(matches!(response.status, 400 | 404), "{}", response.summary());
    // A log index that is not reached within 2 s gives 503, however far ahead it is. A value that is not a number
    // gives 400.
    let now = cluster.call(1, &Call::get("/api/v1/events")).await.unwrap().index();
    let response = cluster.call(1, &Call::get("/api/v1/events").header("x-min-log-index", "soon")).await.unwrap();
    assert_eq!((response.status, response.code().as_str()), (400, "malformed-request"), "{}", response.summary());
    let far = cluster.call(1, &Call::get("/api/v1/events").header("x-min-log-index", 1_u64 << 60)).await.unwrap();
    assert_eq!((far.status, far.code().as_str()), (503, "node-behind"), "{}", far.summary());
    let response = cluster.call(1, &Call::get("/api/v1/events").header("x-min-log-index", now + 50)).await.unwrap();
    assert_eq!((response.status, response.code().as_str()), (503, "node-behind"), "{}", response.summary());
    assert!(response.header("retry-after").is_some());
}
