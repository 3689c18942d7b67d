//! Fuzz targets for a node's public port: HTTP requests, live sockets, seating plans in each format, pictures, tokens
//! and ids.

use std::cell::RefCell;
use std::sync::Arc;

use api::fuzz::{RawRequest, RawResponse, send_request};
use api::{Api, Config};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use raft::{Cluster, Dependencies, Options, Secret, SystemClock, TcpNetwork, ThreadExecutor};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use storage::MemDisk;

use crate::allocation::within;

const SECRET: &str = "a secret for tests only";
/// The node is replaced after this many inputs, so that an input does not depend on the state that thousands of earlier
/// ones left.
const INPUTS_PER_NODE: u32 = 5_000;
/// The id prefixes for which inputs can contain a placeholder. Each placeholder is replaced by an id of the node.
const ID_PREFIXES: [&str; 6] = ["ven", "pln", "evt", "sht", "hld", "ord"];
/// A price configuration that uses every feature.
const PRICES: &str = r#"{"price_tiers":[{"id":"t1","name":"All","categories":["All"],"ticket_types":[{"id":"child",
    "name":"Child","price":{"amount":100,"currency":"EUR"},"early_prices":[{"until":"2098-01-01T00:00:00Z",
    "price":{"amount":50,"currency":"EUR"}}],"max_per_order":3,"hidden":true}]}],"fees":[{"name":"F","basis_points":250,
    "per":"order"}],"taxes":[{"name":"VAT","kind":"vat","basis_points":1900,"included":true,"on":["tickets"]}]}"#;
const KEY: &str = "KEY";
const TOKEN: &str = "TOKEN";

/// A node with an event on sale, running on this thread.
pub(crate) struct Node {
    pub(crate) runtime: tokio::runtime::Runtime,
    pub(crate) api: Api,
    cluster: Cluster,
    /// One id for each of [`ID_PREFIXES`], in that order.
    ids: [String; 6],
    pub(crate) key: String,
    token: String,
    /// The id and secret of an OAuth client.
    pub(crate) client: (String, String),
    inputs: u32,
}

thread_local! {
    static NODE: RefCell<Option<Node>> = const { RefCell::new(None) };
}

pub(crate) fn with_node<T>(work: impl FnOnce(&Node) -> T) -> T {
    NODE.with_borrow_mut(|slot| {
        if slot.as_ref().is_some_and(|node| node.inputs >= INPUTS_PER_NODE)
            && let Some(node) = slot.take()
        {
            node.shut_down();
        }
        let node = slot.get_or_insert_with(Node::start);
        node.inputs += 1;
        work(node)
    })
}

impl Node {
    fn start() -> Self {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let (api, cluster) = runtime.block_on(async {
            let secret = Secret::new(SECRET.as_bytes()).unwrap();
            let listen = "127.0.0.1:0".parse().unwrap();
            let options = Options::new(listen, "127.0.0.1:1", "http://localhost", "/data".into(), secret);
            let parts = Dependencies {
                disk: Arc::new(MemDisk::new()),
                use_cache: false,
                clock: Arc::new(SystemClock),
                network: Arc::new(TcpNetwork),
                executor: Arc::new(ThreadExecutor),
            };
            let cluster = Cluster::start(options, parts).await.unwrap();
            let config = Config::new(vec!["http://localhost".to_owned()], SECRET.as_bytes());
            (Api::new(config, cluster.clone()).unwrap(), cluster)
        });
        let empty = String::new;
        let ids = [empty(), empty(), empty(), empty(), empty(), empty()];
        let client = (empty(), empty());
        let mut node = Self { runtime, api, cluster, ids, key: empty(), token: empty(), client, inputs: 0 };
        node.populate();
        node
    }

    fn post_ok(&self, target: &str, header: (&str, &str), body: &Value) -> Value {
        let headers: [(&[u8], &[u8]); 2] =
            [(b"content-type", b"application/json"), (header.0.as_bytes(), header.1.as_bytes())];
        let body = body.to_string().into_bytes();
        let request = RawRequest { method: b"POST", target: target.as_bytes(), headers: &headers, body };
        let response = self.runtime.block_on(send_request(&self.api, request)).unwrap();
        assert!(response.status < 300, "{target}: {}", String::from_utf8_lossy(&response.body));
        serde_json::from_slice(&response.body).unwrap()
    }

    fn populate(&mut self) {
        let organization = json!({ "organization": "House" });
        let founded = self.post_ok("/api/v1/cluster/init", ("x-cluster-secret", SECRET), &organization);
        founded["key"].as_str().unwrap().clone_into(&mut self.key);
        let key = format!("Bearer {}", self.key);
        let staff = ("authorization", key.as_str());
        let id = |created: &Value| created["id"].as_str().unwrap().to_owned();
        let venue = id(&self.post_ok("/api/v1/venues", staff, &json!({ "name": "House", "zone": "Europe/Berlin" })));
        let plan = id(&self.post_ok(&format!("/api/v1/venues/{venue}/plans"), staff, &plan_json()));
        let event = id(&self.post_ok("/api/v1/events", staff, &json!({ "title": "Play", "state": "published" })));
        let showtime = json!({
            "plan": plan, "starts_at": "2099-01-01T19:00:00Z", "zone": "Europe/Berlin", "state": "on_sale",
            "price_tiers": [{ "id": "t1", "name": "All", "price": { "amount": 4500, "currency": "EUR" },
                "fees": { "amount": 150, "currency": "EUR" }, "categories": ["All"] }]
        });
        let showtime = id(&self.post_ok(&format!("/api/v1/events/{event}/showtimes"), staff, &showtime));
        let holds = format!("/api/v1/showtimes/{showtime}/holds");
        let no_credentials = ("x-nobody", "");
        let sold = self.post_ok(&holds, no_credentials, &json!({ "places": ["1-1", "1-2"] }));
        let order = json!({ "holds": [id(&sold)], "payment": { "method": "box_office", "kind": "cash" } });
        let order = self.post_ok("/api/v1/orders", staff, &order);
        let held = self.post_ok(&holds, no_credentials, &json!({ "places": ["2-1"] }));
        held["token"].as_str().unwrap().clone_into(&mut self.token);
        self.ids = [venue, plan, event, showtime, id(&held), id(&order)];
        self.client = self.runtime.block_on(api::fuzz::issuer::set_up(&self.api));
    }

    /// Replaces the placeholders in an input with this node's ids and secrets.
    fn replace_placeholders(&self, bytes: &[u8]) -> Vec<u8> {
        let mut out = bytes.to_vec();
        for (name, id) in ID_PREFIXES.iter().zip(&self.ids) {
            replace(&mut out, placeholder(name).as_bytes(), id.as_bytes());
        }
        replace(&mut out, KEY.as_bytes(), self.key.as_bytes());
        replace(&mut out, TOKEN.as_bytes(), self.token.as_bytes());
        out
    }

    fn check_invariants(&self) {
        let violations = booking::state::invariants::check(&self.cluster.state());
        assert!(violations.is_empty(), "{violations:?}");
    }

    fn shut_down(self) {
        self.check_invariants();
        self.runtime.block_on(self.cluster.shutdown());
    }
}

/// The placeholder for an id with this prefix. It is as long as a real id, so that length fields in the input stay
/// valid.
fn placeholder(name: &str) -> String {
    format!("{name}_{}", "x".repeat(26))
}

pub(crate) fn replace(bytes: &mut Vec<u8>, from: &[u8], to: &[u8]) {
    let mut at = 0;
    while let Some(found) = bytes.get(at..).and_then(|rest| rest.windows(from.len()).position(|w| w == from)) {
        bytes.splice(at + found..at + found + from.len(), to.iter().copied());
        at += found + to.len();
    }
}

impl Node {
    /// Sends a request given as text: method and target, headers, an empty line and a body. Returns `None` if the text
    /// is not valid HTTP or if `skip` returns true for the method and target.
    pub(crate) fn send(&self, text: &[u8], skip: impl Fn(&[u8], &[u8]) -> bool) -> Option<(Vec<u8>, RawResponse)> {
        let (head, body) = match text.windows(2).position(|w| w == b"\n\n") {
            Some(at) => (&text[..at], text[at + 2..].to_vec()),
            None => (text, Vec::new()),
        };
        let mut lines = head.split(|byte| *byte == b'\n');
        let first = lines.next().unwrap_or_default();
        let space = first.iter().position(|byte| *byte == b' ').unwrap_or(first.len());
        let (method, target) = first.split_at(space);
        let headers: Vec<(&[u8], &[u8])> = lines
            .filter_map(|line| {
                let colon = line.iter().position(|byte| *byte == b':')?;
                Some((&line[..colon], line[colon + 1..].trim_ascii()))
            })
            .collect();
        let target = target.trim_ascii();
        if skip(method, target) {
            return None;
        }
        let request = RawRequest { method, target, headers: &headers, body };
        let response = self.runtime.block_on(send_request(&self.api, request))?;
        check_response(target, &response);
        Some((target.to_vec(), response))
    }
}

/// Any request must be handled without a panic or a 500, and API errors must be problem documents.
pub(crate) fn request(bytes: &[u8]) {
    with_node(|node| {
        // Skip requests that would stop the node or write a backup of it.
        let excluded = [&b"/cluster/leader"[..], b"/cluster/nodes", b"/cluster/init", b"/cluster/backup"];
        let is_excluded = |method: &[u8], target: &[u8]| {
            method != b"GET" && excluded.iter().any(|end| target.windows(end.len()).any(|w| w == *end))
        };
        node.send(&node.replace_placeholders(bytes), is_excluded);
        if node.inputs % 500 == 0 {
            node.check_invariants();
        }
    });
}

fn check_response(target: &[u8], response: &RawResponse) {
    let RawResponse { status, content_type, has_tracing_headers: marked, body, .. } = response;
    let text = String::from_utf8_lossy(body);
    assert!(*status != 500 && *status != 502, "{status}: {text}");
    assert!(*marked, "which request, at which index");
    if *status >= 400 && target.starts_with(b"/api/") && !body.is_empty() {
        assert_eq!(content_type.as_deref(), Some("application/problem+json"), "{status}: {text}");
        let problem: Value = serde_json::from_slice(body).unwrap();
        assert_eq!(problem["status"], *status);
        assert!(problem["code"].is_string() && problem["request_id"].is_string(), "{problem}");
    } else if content_type.as_deref() == Some("application/json") {
        serde_json::from_slice::<Value>(body).unwrap();
    }
    assert!(!text.contains(SECRET), "the cluster's secret is shown");
}

/// The paths and queries of the seeds that are GET requests.
fn reads() -> Vec<String> {
    let [venue, plan, event, showtime, hold, order] = ID_PREFIXES.map(placeholder);
    vec![
        format!("/api/v1/venues?limit=2&cursor={venue}"),
        format!("/api/v1/venues/{venue}/plans"),
        format!("/api/v1/plans/{plan}/geometry"),
        format!("/api/v1/plans/{plan}/export"),
        format!("/api/v1/events?consistency=linearizable&organization=org_{}", "0".repeat(26)),
        format!("/api/v1/events/{event}/showtimes"),
        format!("/api/v1/showtimes/{showtime}/availability"),
        format!("/api/v1/showtimes/{showtime}/seats"),
        format!("/api/v1/showtimes/{showtime}/blocks"),
        format!("/api/v1/showtimes/{showtime}/holds?place=2-9"),
        format!("/api/v1/holds/{hold}"),
        format!("/api/v1/orders?showtime={showtime}&place=2-9"),
        format!("/api/v1/orders/{order}/tickets"),
        "/api/v1/keys".to_owned(),
        "/api/v1/cluster/digest?index=3".to_owned(),
        "/api/v1/openapi.json".to_owned(),
        "/metrics".to_owned(),
        "/problems/not-found".to_owned(),
    ]
}

/// The method, target, headers and body of each write seed.
fn writes() -> Vec<(&'static str, String, &'static str, String)> {
    let [venue, plan, event, showtime, hold, _] = ID_PREFIXES.map(placeholder);
    let staff = "authorization: Bearer KEY\ncontent-type: application/json\nidempotency-key: once-01";
    let buyer = "content-type: application/json\nidempotency-key: once-02\nx-hold-token: TOKEN";
    let tier = r#"{"id":"a","name":"A","price":{"amount":100,"currency":"EUR"},"categories":["All"]}"#;
    vec![
        ("POST", "/api/v1/venues".to_owned(), staff, r#"{"name":"Hall","zone":"Europe/Berlin"}"#.to_owned()),
        ("PATCH", format!("/api/v1/venues/{venue}"), staff, r#"{"name":"New","city":null}"#.to_owned()),
        ("POST", format!("/api/v1/venues/{venue}/plans"), staff, plan_json().to_string()),
        (
            "POST",
            format!("/api/v1/venues/{venue}/plans/generate?preview=true"),
            staff,
            r#"{"name":"Club","areas":[{"name":"Floor","capacity":3}]}"#.to_owned(),
        ),
        ("POST", "/api/v1/events".to_owned(), staff, r#"{"title":"Show","tags":["a"]}"#.to_owned()),
        ("PATCH", format!("/api/v1/events/{event}"), staff, r#"{"state":"archived"}"#.to_owned()),
        (
            "POST",
            format!("/api/v1/events/{event}/showtimes"),
            staff,
            format!(
                r#"{{"plan":"{plan}","starts_at":"2098-01-01T19:00:00+01:00","zone":"Europe/Berlin","price_tiers":[{tier}]}}"#
            ),
        ),
        ("PATCH", format!("/api/v1/showtimes/{showtime}"), staff, r#"{"hold_ttl_s":60}"#.to_owned()),
        ("POST", "/api/v1/blocks".to_owned(), staff, format!(r#"{{"showtimes":["{showtime}"],"places":["2-9"]}}"#)),
        ("POST", format!("/api/v1/showtimes/{showtime}/holds"), buyer, r#"{"places":["1-3",{"id":"1-4"}]}"#.to_owned()),
        (
            "POST",
            format!("/api/v1/showtimes/{showtime}/holds"),
            buyer,
            r#"{"best_available":{"quantity":2},"areas":[{"id":"GA","quantity":1}]}"#.to_owned(),
        ),
        ("POST", format!("/api/v1/holds/{hold}/extend"), buyer, String::new()),
        (
            "PATCH",
            format!("/api/v1/holds/{hold}"),
            buyer,
            r#"{"best_available":{"quantity":1},"voucher":""}"#.to_owned(),
        ),
        ("DELETE", format!("/api/v1/holds/{hold}"), buyer, String::new()),
        (
            "POST",
            "/api/v1/orders".to_owned(),
            staff,
            format!(r#"{{"holds":["{hold}"],"payment":{{"method":"box_office","kind":"cash"}}}}"#),
        ),
        ("POST", "/api/v1/keys".to_owned(), staff, r#"{"name":"till","scopes":["read"]}"#.to_owned()),
        ("POST", "/api/v1/organizations".to_owned(), staff, r#"{"name":"Rival"}"#.to_owned()),
        (
            "POST",
            "/api/v1/vouchers".to_owned(),
            staff,
            format!(
                r#"{{"code":"PRESS","discount":{{"basis_points":1000,"per":"order"}},"showtimes":["{showtime}"]}}"#
            ),
        ),
        (
            "POST",
            "/api/v1/vouchers/bulk".to_owned(),
            staff,
            r#"{"count":3,"prefix":"A","voucher":{"discount":{"amount":{"amount":5,"currency":"EUR"}}}}"#.to_owned(),
        ),
        (
            "POST",
            format!("/api/v1/showtimes/{showtime}/holds"),
            buyer,
            r#"{"places":[{"id":"1-5","ticket_type":"child"}],"voucher":"PRESS"}"#.to_owned(),
        ),
        ("PATCH", format!("/api/v1/showtimes/{showtime}"), staff, PRICES.to_owned()),
        ("POST", "/api/v1/sessions/passkey".to_owned(), buyer, passkey_body()),
    ]
}

/// The body that a browser sends to sign in with a passkey.
fn passkey_body() -> String {
    let client_data = br#"{"type":"webauthn.get","challenge":"AAAA","origin":"http://localhost"}"#;
    let authenticator_data = [&Sha256::digest("localhost")[..], &[0b101, 0, 0, 0, 1]].concat();
    let [client_data, authenticator_data] = [&client_data[..], &authenticator_data].map(|b| URL_SAFE_NO_PAD.encode(b));
    let response = json!({"clientDataJSON": client_data, "authenticatorData": authenticator_data,
        "signature": "MAYCAQECAQE", "userHandle": "AAAAAAAAAAAAAAAAAAAAAQ"});
    json!({"credential": {"id": "AQID", "type": "public-key", "response": response}}).to_string()
}

pub(crate) fn request_seeds() -> Vec<Vec<u8>> {
    let conditions = "authorization: Bearer KEY\nif-match: \"1\"\nif-none-match: W/\"2\", *\nx-min-log-index: 3\n\
        accept: application/vnd.usher.seats;q=0.5, */*\norigin: http://localhost";
    let mut seeds: Vec<String> = reads().iter().map(|target| format!("GET {target}\n{conditions}")).collect();
    seeds.extend(
        writes().iter().map(|(method, target, headers, body)| format!("{method} {target}\n{headers}\n\n{body}")),
    );
    seeds.into_iter().map(String::into_bytes).collect()
}

/// Sends the bytes on an open live socket. The first byte selects the format of the server's frames.
pub(crate) fn live(bytes: &[u8]) {
    let Some((flags, bytes)) = bytes.split_first() else { return };
    with_node(|node| {
        let bytes = node.replace_placeholders(bytes);
        let received = node.runtime.block_on(api::fuzz::live(&node.api, &bytes, flags & 1 == 1));
        let mut rest = &received[..];
        while let Some((&[first, len], after)) = rest.split_first_chunk::<2>() {
            assert_eq!(len & 0x80, 0, "a server masks nothing");
            let (len, after) = match len {
                126 => (usize::from(u16::from_be_bytes([after[0], after[1]])), &after[2..]),
                127 => (u64::from_be_bytes(after[..8].try_into().unwrap()) as usize, &after[8..]),
                len => (usize::from(len), after),
            };
            let (payload, after) = after.split_at(len);
            if first == 0x81 {
                serde_json::from_slice::<Value>(payload).unwrap();
            }
            rest = after;
        }
        assert_eq!(node.api.sockets(), 0, "a socket that has gone keeps no place");
    });
}

pub(crate) fn live_seeds() -> Vec<Vec<u8>> {
    let frame = |kind: u8, text: &str| {
        let mut frame = vec![0x80 | kind];
        match u8::try_from(text.len()) {
            Ok(len) if len < 126 => frame.push(0x80 | len),
            _ => {
                frame.push(0x80 + 126);
                frame.extend_from_slice(&u16::try_from(text.len()).unwrap().to_be_bytes());
            }
        }
        // A zero mask leaves the payload unchanged, so that its placeholders can be replaced.
        frame.extend_from_slice(&[0; 4]);
        frame.extend_from_slice(text.as_bytes());
        frame
    };
    let showtime = placeholder("sht");
    let subscribe = frame(1, &format!(r#"{{"subscribe":{{"showtime":"{showtime}"}}}}"#));
    let from = frame(1, &format!(r#"{{"subscribe":{{"showtime":"{showtime}","from_index":3}}}}"#));
    let unsubscribe = frame(1, &format!(r#"{{"unsubscribe":{{"showtime":"{showtime}"}}}}"#));
    let close = frame(8, "\u{3}\u{e8}");
    vec![
        [&[0][..], &subscribe, &unsubscribe, &close].concat(),
        [&[1][..], &from, &subscribe].concat(),
        [&[1][..], &frame(2, "binary"), &frame(9, "ping"), &frame(10, "pong")].concat(),
        [&[0][..], &[1, 0x80 | 5, 0, 0, 0, 0], b"{\"sub", &frame(0, "x\":1}")].concat(),
    ]
}

/// A plan of two rows of ten seats and an area.
fn plan_json() -> Value {
    let row = |row: u32| {
        let seats: Vec<Value> = (1..=10)
            .map(|n| {
                json!({ "seat_guid": format!("{row}-{n}"), "seat_number": n.to_string(), "category": "All",
                    "position": { "x": n * 20, "y": row * 30 } })
            })
            .collect();
        json!({ "row_number": row.to_string(), "seats": seats })
    };
    json!({
        "name": "Hall", "size": { "width": 240, "height": 120 }, "categories": [{ "name": "All", "color": "#112233" }],
        "zones": [{ "name": "Hall", "zone_id": "H", "rows": [row(1), row(2)],
            "areas": [{ "area_id": "GA", "name": "Floor", "capacity": 50, "category": "All", "shape": "rectangle" }] }]
    })
}

pub(crate) fn plan(bytes: &[u8]) {
    let plan = within((8 << 20) + 4_000 * bytes.len(), || api::fuzz::plan(bytes));
    if let Some(plan) = plan {
        // The rules' validation must not panic on any parsed plan.
        drop(plan.defect());
    }
}

pub(crate) fn plan_seeds() -> Vec<Vec<u8>> {
    let odd = json!({
        "zones": [{ "position": { "x": -5.5, "y": 1e3 }, "extra": [1, { "a": null }],
            "rows": [{ "row_number": 1, "seats": [
                { "uuid": "u", "seat_number": 7, "attributes": ["wheelchair", "?"], "radius": 3.5 },
                { "seat_guid": "same" }, { "seat_guid": "same", "category": null }] }] }],
        "focal_point": { "x": 1, "y": 2 }
    });
    vec![plan_json().to_string().into_bytes(), odd.to_string().into_bytes()]
}

pub(crate) fn picture(bytes: &[u8]) {
    within((32 << 20) + 64 * bytes.len(), || api::fuzz::picture(bytes));
}

/// Fuzzes the import of a seating plan from CSV.
pub(crate) fn csv_plan(bytes: &[u8]) {
    let plan = within((8 << 20) + 4_000 * bytes.len(), || api::fuzz::table(bytes));
    if let Some(plan) = plan {
        drop(plan.defect());
    }
}

pub(crate) fn csv_plan_seeds() -> Vec<Vec<u8>> {
    let plain = "section,row,seat,category,attributes\nStalls,A,1,Best,wheelchair\nStalls,A,2,Best,\n";
    let all = "\u{feff}Section;row;seat;x;y;category;attributes;area;capacity;id\r\nS;1;1;10,5;2e1;\"A \"\"a\"\"\";;;;g1\r\n\
        ;;;;;B;;Floor;50;\r\n";
    let tabs = "area\tcapacity\tcategory\nFloor\t7\tAll\nFloor\t7\tAll\n";
    [plain, all, tabs].into_iter().map(|text| text.as_bytes().to_vec()).collect()
}

/// Fuzzes the plan generator with a hall description. A short description can produce many seats, so the memory bound
/// is the size of the largest plan.
pub(crate) fn hall(bytes: &[u8]) {
    let plan = within(1 << 30, || api::fuzz::hall(bytes));
    if let Some(plan) = plan {
        assert_eq!(plan.defect(), None, "what is generated is taken");
    }
}

pub(crate) fn hall_seeds() -> Vec<Vec<u8>> {
    let all = json!({ "name": "Hall",
        "sections": [{ "name": "Stalls", "rows": 3, "seats": [6, 7, 8], "row_labels": "letters", "first_row": 23,
            "numbering": "odd_even", "first_number": 1, "aisles": [2, 5], "curve_degrees": 60.5, "seat_gap": 18,
            "row_gap": 25, "aisle_width": 30, "position": { "x": 5, "y": -7.5 },
            "categories": [{ "category": "A", "color": "#112233", "to": "Y" }, { "category": "B", "from": "Y" }],
            "special": [{ "row": "Y", "seats": ["1"], "attributes": ["wheelchair", "companion"] }] }],
        "areas": [{ "name": "Floor", "capacity": 50, "category": "B", "color": "#445566" }] });
    let simple = json!({ "name": "H", "sections": [{ "name": "S", "rows": 2, "seats": 4, "numbering": "centre_out",
        "row_labels": "numbers", "categories": [{ "category": "A" }] }] });
    vec![all.to_string().into_bytes(), simple.to_string().into_bytes()]
}

fn id<T: std::str::FromStr + std::fmt::Display>(text: &str) {
    if let Ok(id) = text.parse::<T>() {
        assert_eq!(id.to_string(), text, "an id has one form");
    }
}

/// Fuzzes the parsers of ids, hold tokens and ticket codes.
pub(crate) fn text(bytes: &[u8]) {
    let Ok(text) = str::from_utf8(bytes) else { return };
    id::<booking::ids::ShowtimeId>(text);
    id::<booking::ids::HoldId>(text);
    id::<booking::ids::OrderId>(text);
    api::fuzz::hold_token(text);
    api::fuzz::ticket_code(text);
}

pub(crate) fn text_seeds() -> Vec<Vec<u8>> {
    let ids = [booking::ids::HoldId(7).to_string(), booking::ids::ShowtimeId(u128::MAX).to_string()];
    let credentials = [Some(api::fuzz::sample_hold_token()), api::fuzz::sample_ticket_code()];
    ids.into_iter().chain(credentials.into_iter().flatten()).map(String::into_bytes).collect()
}
