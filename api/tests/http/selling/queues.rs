//! The waiting room: joining, the lottery, admission, proofs of work, and the page without JavaScript.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::Request;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures_util::future::join_all;
use raft::{FormerSecret, ManualClock, Secret};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::oneshot;

use crate::identity::accounts::register;
use crate::selling::live::serve;
use crate::selling::memberships;
use crate::support::{Fixture, Node, SECRET, TestResponse, id};

const NOW_MS: u64 = 1_800_000_000_000;
const SALE_OPENS: &str = "2027-01-15T08:10:00Z";
const MINUTE_MS: u64 = 60_000;

/// A showtime of 70 places whose sale opens in ten minutes.
struct QueueFixture {
    node: Node,
    fixture: Fixture,
    clock: Arc<ManualClock>,
    address: String,
    _serving: oneshot::Sender<()>,
}

fn visitor(nth: usize) -> Value {
    json!({ "visitor": format!("a visitor's secret {nth}") })
}

fn ticket_token(queue: &Value) -> &str {
    queue["ticket"]["token"].as_str().unwrap()
}

/// Solves the challenge in a `proof-required` problem and returns the value for `x-altcha`.
fn solve_proof(response: &TestResponse) -> String {
    let challenge = serde_json::from_value(response.problem(403, "proof-required")["challenge"].take()).unwrap();
    let options = altcha::SolveChallengeOptions { timeout_ms: 0, ..altcha::SolveChallengeOptions::new(&challenge) };
    let solution = altcha::solve_challenge(options).unwrap().unwrap();
    STANDARD.encode(json!({ "challenge": challenge, "solution": solution }).to_string())
}

impl QueueFixture {
    async fn new(settings: Value) -> Self {
        Self::with_provider(settings, None).await
    }

    async fn with_provider(settings: Value, payments: Option<api::payments::Payments>) -> Self {
        let clock = Arc::new(ManualClock::new(NOW_MS));
        let trusting = |config: &mut api::Config| {
            config.trusted_proxies = vec!["127.0.0.1".parse().unwrap()];
            config.payments = payments;
        };
        let node = Node::start_with_config(clock.clone(), trusting).await;
        let fixture = Fixture::build(&node).await;
        let (address, serving) = serve(&node).await;
        let room = Self { node, fixture, clock, address, _serving: serving };
        room.node.staff("PATCH", &room.path(""), &json!({ "on_sale_from": SALE_OPENS })).await.expect(200);
        room.configure(settings).await;
        room
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/showtimes/{}{rest}", self.fixture.showtime)
    }

    async fn configure(&self, settings: Value) -> Value {
        self.node.staff("PUT", &self.path("/queue/settings"), &settings).await.expect(200)
    }

    async fn join(&self, headers: &[(&str, &str)], body: &Value) -> TestResponse {
        self.node.request("POST", &self.path("/queue/tickets"), headers, body).await
    }

    async fn poll(&self, ticket: &str) -> Value {
        self.node.request("GET", &self.path("/queue"), &[("x-queue-ticket", ticket)], &Value::Null).await.expect(200)
    }

    async fn hold(&self, headers: &[(&str, &str)], quantity: u32) -> TestResponse {
        let body = json!({ "areas": [{ "area": "GA", "quantity": quantity }] });
        self.node.request("POST", &self.fixture.holds_path(), headers, &body).await
    }

    /// Advances the clock by `ms`, then waits until at least `admitted` people have been admitted.
    async fn advance_until_admitted(&self, ms: u64, admitted: u32) {
        let mut feed = self.node.cluster.subscribe();
        self.clock.advance(ms);
        let showtime = self.fixture.showtime.parse().unwrap();
        while self
            .node
            .cluster
            .state()
            .queue(showtime)
            .is_none_or(|queue| queue.public.admitted + queue.members.admitted < admitted)
        {
            tokio::time::timeout(Duration::from_mins(1), feed.recv()).await.unwrap().unwrap();
        }
    }

    /// Joins over a real connection, as a client with the IP address `from` behind the proxy.
    async fn join_from(&self, from: &str, body: &Value) -> Value {
        let (path, body) = (self.path("/queue/tickets"), body.to_string());
        let head =
            format!("x-forwarded-for: {from}\r\ncontent-type: application/json\r\ncontent-length: {}", body.len());
        let mut stream = TcpStream::connect(&self.address).await.unwrap();
        let request = format!("POST {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{head}\r\n\r\n{body}");
        stream.write_all(request.as_bytes()).await.unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).await.unwrap();
        serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
    }

    /// The queue pass in the latest e-mail.
    fn mailed_pass(&self) -> String {
        let mail = self.node.cluster.state().messages_from(booking::ids::MessageId(0)).next_back().unwrap().clone();
        let text = self.node.email(&mail).unwrap().text;
        text.split_once("?pass=").unwrap().1.split_whitespace().next().unwrap().to_owned()
    }

    async fn plain_page(
        &self,
        method: &str,
        query: &str,
        headers: &[(&str, &str)],
        form: &str,
    ) -> (TestResponse, String) {
        let mut request = Request::builder().method(method).uri(format!("/q/{}/plain{query}", self.fixture.showtime));
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let response = self.node.send(request.body(Body::from(form.to_owned())).unwrap()).await;
        let text = String::from_utf8(response.body.clone()).unwrap();
        (response, text)
    }
}

#[tokio::test]
async fn the_lottery_matches_its_seed_hash_and_joins_are_batched() {
    let room = QueueFixture::new(json!({ "enabled": true, "pace": 30 })).await;
    assert_eq!(room.node.buyer("GET", &room.path(""), &Value::Null).await.expect(200)["queue"], true);
    let before = room.node.cluster.applied();
    let joined = join_all((0..200).map(async |nth| room.join(&[], &visitor(nth % 100)).await.expect(200))).await;
    assert!(room.node.cluster.applied() - before < 10);
    assert_eq!(ticket_token(&joined[7]), ticket_token(&joined[107]), "a second tab has the same ticket");
    let before_draw = &room.poll("").await;
    assert_eq!(
        json!([before_draw["state"], before_draw["waiting"], before_draw["draw"]["seed"]]),
        json!(["gathering", 100, null])
    );

    room.advance_until_admitted(10 * MINUTE_MS, 2).await;
    let draw = &room.poll("").await["draw"];
    let seed = draw["seed"].as_str().unwrap();
    assert_eq!((json!(api::seed_hash(seed)), &draw["public"]), (before_draw["draw"]["seed_hash"].clone(), &json!(100)));
    let places = api::queue_positions(seed, "public", 100);
    for before in &joined[..100] {
        let ticket = &room.poll(ticket_token(before)).await["ticket"];
        let place = places[ticket["number"].as_u64().unwrap() as usize - 1];
        assert_eq!((&ticket["place"], &ticket["ahead"]), (&json!(place), &json!(place.checked_sub(3))));
        assert_eq!(ticket["unlikely"], place > 30, "70 places are enough for 28 more");
        let response = room.hold(&[("x-queue-ticket", ticket_token(before))], 1).await;
        assert_eq!(response.status, if place <= 2 { 201 } else { 429 });
        if place <= 2 {
            room.node
                .staff("DELETE", &format!("/api/v1/holds/{}", id(&response.json())), &Value::Null)
                .await
                .expect(200);
        }
    }
    assert_eq!(room.join(&[], &visitor(500)).await.expect(200)["ticket"]["place"], 101);
}

/// The number of queue polls that the node has served through the shortcut, a fast path for people far back in the
/// line.
async fn shortcut_count(node: &Node) -> usize {
    let page = String::from_utf8(node.staff("GET", "/metrics", &Value::Null).await.body).unwrap();
    page.lines().find_map(|line| line.strip_prefix("usher_queue_shortcuts_total ")).unwrap().parse().unwrap()
}

/// The queue's status, and whether the shortcut served it. Asserts that the response equals the normal route's.
async fn position(node: &Node, path: &str, headers: &[(&str, &str)]) -> (Value, bool) {
    let before = shortcut_count(node).await;
    // A query string forces the normal route.
    let routed = node.request("GET", &format!("{path}?consistency=local"), headers, &Value::Null).await;
    assert_eq!(shortcut_count(node).await, before);
    let plain = node.request("GET", path, headers, &Value::Null).await;
    assert_eq!(plain.expect(200), routed.expect(200));
    for name in ["content-type", "cache-control", "content-security-policy"] {
        assert_eq!(plain.header(name), routed.header(name));
    }
    (plain.json(), shortcut_count(node).await > before)
}

#[tokio::test]
async fn the_shortcut_responds_as_the_route_does() {
    let settings = |paused: bool| json!({ "enabled": true, "pace": 6, "members_code": "FRIENDS", "paused": paused });
    let room = QueueFixture::new(settings(false)).await;
    let path = room.path("/queue");
    let joined = join_all((0..12).map(async |nth| room.join(&[], &visitor(nth)).await.expect(200))).await;
    let compare = async |when: &str| {
        for ticket in joined.iter().map(ticket_token).chain(["uqt_forged"]) {
            let (queue, used_shortcut) = position(&room.node, &path, &[("x-queue-ticket", ticket)]).await;
            let is_eligible = queue["ticket"]["token"] == ticket;
            assert_eq!(used_shortcut, is_eligible, "{when}: {queue}");
        }
    };
    compare("before the draw").await;
    assert_eq!(shortcut_count(&room.node).await, joined.len());
    room.advance_until_admitted(10 * MINUTE_MS, 1).await;
    compare("after the draw").await;
    assert!(shortcut_count(&room.node).await > joined.len() + 6, "most are far back in the line");
    room.configure(settings(true)).await;
    compare("in a pause").await;
    for before in &joined {
        room.join(&[("x-queue-ticket", ticket_token(before))], &json!({ "code": "friends" })).await.expect(200);
    }
    compare("with tickets that have been replaced").await;
    room.clock.advance(60 * MINUTE_MS);
    compare("an hour later").await;
}

#[tokio::test]
async fn the_shortcut_leaves_credentials_and_former_secrets_to_the_route() {
    let room = QueueFixture::new(json!({ "enabled": true })).await;
    let (path, joined) = (room.path("/queue"), room.join(&[], &visitor(1)).await.expect(200));
    let ticket = ("x-queue-ticket", ticket_token(&joined));
    for (cookie, used_shortcut) in [("theme=dark; _ga=1", true), ("theme=dark; usher_session=ended", false)] {
        assert_eq!(position(&room.node, &path, &[ticket, ("cookie", cookie)]).await.1, used_shortcut, "{cookie}");
    }
    for credential in [("authorization", "Bearer nonsense"), ("x-hold-token", "nonsense")] {
        room.node.request("GET", &path, &[ticket, credential], &Value::Null).await.problem(401, "token-invalid");
    }

    // The normal route re-signs a queue ticket that was signed with the former secret, after which the shortcut applies
    // again.
    let rotated = room.node.reconfigured(|config| {
        config.secret = b"another secret for tests only".to_vec();
        config.former_secrets =
            vec![FormerSecret { secret: Secret::new(SECRET.as_bytes()).unwrap(), until_ms: u64::MAX }];
    });
    let (renewed, used_shortcut) = position(&rotated, &path, &[ticket]).await;
    assert!(!used_shortcut && ticket_token(&renewed) != ticket.1, "{renewed}");
    assert_eq!(renewed["ticket"]["number"], joined["ticket"]["number"]);
    assert_eq!(position(&rotated, &path, &[("x-queue-ticket", ticket_token(&renewed))]).await, (renewed, true));
}

#[tokio::test]
async fn a_hold_needs_admission_and_admission_expires() {
    let room = QueueFixture::new(json!({ "enabled": true, "turn_seconds": 60 })).await;
    room.clock.advance(10 * MINUTE_MS);
    let before = room.node.cluster.applied();
    let refused = room.hold(&[], 1).await.problem(429, "queue-required");
    assert_eq!((&refused["queue"], room.node.cluster.applied()), (&json!(room.path("/queue")), before));
    let first = room.join(&[], &visitor(1)).await.expect(200);
    assert_eq!(first["ticket"]["state"], "admitted", "nobody waits, so there is no waiting");
    let forged = format!("uqt_{}", ticket_token(&first)[4..].chars().rev().collect::<String>());
    room.hold(&[("x-queue-ticket", &forged)], 1).await.problem(429, "queue-required");

    let ticket = ("x-queue-ticket", ticket_token(&first));
    let keyed_headers = [ticket, ("idempotency-key", "sixteen-characters-or-more")];
    let hold = room.hold(&keyed_headers, 8).await.expect(201);
    assert_eq!(room.hold(&[ticket], 3).await.problem(409, "conflict")["reason"], "queue-allowance-exceeded");
    room.clock.advance(MINUTE_MS + 1_000);
    room.hold(&[ticket], 1).await.problem(429, "queue-required");
    assert_eq!(room.hold(&keyed_headers, 8).await.expect(201)["id"], hold["id"], "a repeat still gets its answer");
    assert_eq!(room.poll(ticket.1).await["ticket"]["state"], "lapsed");
    // Rejoining with only the queue ticket, as from another device, gives a new number. The original ticket then works
    // again.
    assert_eq!(room.join(&[ticket], &json!({})).await.expect(200)["ticket"]["number"], 2);
    room.hold(&[ticket], 1).await.expect(201);

    // A tenth of the places are available to API keys without queueing.
    let partner = format!("Bearer {}", room.node.key);
    room.hold(&[("authorization", &partner)], 7).await.expect(201);
    room.hold(&[("authorization", &partner)], 1).await.problem(429, "queue-required");
    let control = room.configure(json!({ "enabled": false })).await;
    assert_eq!(json!([control["admitted"], control["partners_places"]]), json!([2, 7]));
    room.hold(&[], 1).await.expect(201);
}

#[tokio::test]
async fn members_have_their_own_line_and_the_waitlist_does_not_bypass_the_queue() {
    let room = QueueFixture::new(json!({ "enabled": true, "pace": 1, "members_code": "Friends-27" })).await;
    let public = room.join(&[], &visitor(1)).await.expect(200);
    let other = room.join(&[], &visitor(2)).await.expect(200);
    let ticket_header = [("x-queue-ticket", ticket_token(&public))];
    assert_eq!(
        room.join(&ticket_header, &json!({ "code": "FOES" })).await.problem(422, "rule-violated")["pointer"],
        "/code"
    );
    let member = room.join(&ticket_header, &json!({ "code": " friends-27" })).await.expect(200);
    assert_eq!(json!([member["ticket"]["line"], member["ticket"]["number"]]), json!(["members", 1]));
    assert!(!member.to_string().to_lowercase().contains("friends"));
    room.advance_until_admitted(10 * MINUTE_MS, 1).await;
    room.hold(&ticket_header, 2).await.expect(201);
    let entry = json!({ "buyer": { "name": "Ada", "email": "ada@example.org" }, "quantity": 2 });
    let waiting = [("x-queue-ticket", ticket_token(&other))];
    room.node.request("POST", &room.path("/waitlist"), &waiting, &entry).await.problem(429, "queue-required");
    room.node.request("POST", &room.path("/waitlist"), &ticket_header, &entry).await.problem(409, "seats-available");

    let rival = room.node.staff("POST", "/api/v1/organizations", &json!({ "name": "Rival" })).await.expect(201);
    for (method, body) in [("GET", Value::Null), ("PUT", json!({}))] {
        let response =
            room.node.with_token(rival["key"].as_str().unwrap(), method, &room.path("/queue/settings"), &body).await;
        response.problem(404, "not-found");
    }
}

#[tokio::test]
async fn a_proof_of_work_is_single_use_and_a_verified_email_replaces_it() {
    let room = QueueFixture::new(json!({ "enabled": true, "proof": "normal" })).await;
    let proof = solve_proof(&room.join(&[], &visitor(1)).await);
    let proof_header = [("x-altcha", &*proof)];
    // The proof is accepted by another node, which has never seen the challenge.
    let other_node = room.node.reconfigured(|_| {});
    let first = other_node.request("POST", &room.path("/queue/tickets"), &proof_header, &visitor(1)).await.expect(200);
    assert_eq!(ticket_token(&room.join(&proof_header, &visitor(1)).await.expect(200)), ticket_token(&first));
    room.join(&proof_header, &visitor(2)).await.problem(403, "proof-required");

    let ada = register(&room.node, "ada@example.org").await;
    let signed_in = ada.request(&room.node, "POST", &room.path("/queue/tickets"), &visitor(3)).await.expect(200);
    let link_request = json!({ "email": "Ada+two@example.org" });
    room.node.buyer("POST", &room.path("/queue/links"), &link_request).await.expect(202);
    let by_mail = room.join(&[], &json!({ "pass": room.mailed_pass() })).await.expect(200);
    assert_eq!(
        (ticket_token(&by_mail), &by_mail["waiting"]),
        (ticket_token(&signed_in), &json!(2)),
        "one mailbox has one place"
    );
    room.join(&[], &json!({ "pass": "uqp_AAAA" })).await.problem(401, "token-invalid");

    // With the queue disabled, each hold needs its own proof.
    room.configure(json!({ "proof": "normal" })).await;
    room.clock.advance(10 * MINUTE_MS);
    let [proof, late] = [solve_proof(&room.hold(&proof_header, 1).await), solve_proof(&room.hold(&[], 1).await)];
    room.hold(&[("x-altcha", &proof)], 51).await.problem(422, "too-many-places");
    let hold = room.hold(&[("x-altcha", &proof)], 1).await.expect(201);
    room.node.staff("DELETE", &format!("/api/v1/holds/{}", id(&hold)), &Value::Null).await.expect(200);
    let body = json!({ "places": ["1-1"] });
    other_node
        .request("POST", &room.fixture.holds_path(), &[("x-altcha", &proof)], &body)
        .await
        .problem(403, "proof-required");
    room.clock.advance(5 * MINUTE_MS);
    room.hold(&[("x-altcha", &late)], 1).await.problem(403, "proof-required");
    ada.request(&room.node, "POST", &room.fixture.holds_path(), &body).await.expect(201);
}

#[tokio::test]
async fn joins_per_address_are_limited_and_raise_the_proof_difficulty() {
    let room = QueueFixture::new(json!({ "enabled": true, "per_address": 20 })).await;
    let from_one_site = (0..30).map(async |nth| room.join_from(&format!("2001:db8:1:{nth}::1"), &visitor(nth)).await);
    let responses = join_all(from_one_site).await;
    assert_eq!(responses.iter().filter(|response| response["code"] == "address-limit").count(), 10);
    room.node.buyer("POST", &room.path("/queue/links"), &json!({ "email": "ada@example.org" })).await.expect(202);
    let by_mail = room.join_from("2001:db8:1::1", &json!({ "pass": room.mailed_pass() })).await;
    assert_eq!(by_mail["ticket"]["number"], 21);

    room.configure(json!({ "enabled": true, "proof": "normal" })).await;
    let effort =
        async |from| room.join_from(from, &visitor(99)).await["challenge"]["parameters"]["data"]["effort"].take();
    assert_eq!([effort("192.0.2.1").await, effort("2001:db8:1::1").await], [0, 2]);
    for _ in 0..8 {
        effort("192.0.2.1").await;
    }
    assert_eq!([effort("192.0.2.1").await, effort("192.0.2.2").await], [1, 0]);
    for _ in 0..310 {
        room.join(&[("x-altcha", "nonsense")], &visitor(98)).await.problem(403, "proof-required");
    }
    assert_eq!(effort("192.0.2.2").await, 2, "under attack it is harder for everybody");
}

#[tokio::test]
async fn a_browser_without_scripts_queues_on_a_page_that_refreshes_itself() {
    let room = QueueFixture::new(json!({ "enabled": true })).await;
    let (_, text) = room.plain_page("GET", "", &[("accept-language", "it, de;q=0.8")], "").await;
    assert!(text.contains("<button>Anstellen</button>"), "{text}");
    assert_eq!(room.plain_page("POST", "", &[("sec-fetch-site", "cross-site")], "").await.0.status, 403);
    let (joined, text) = room.plain_page("POST", "", &[], "").await;
    assert!(text.contains("gets a random place") && joined.header("refresh").starts_with("10; url=/q/"), "{text}");
    let cookie = [("cookie", joined.header("set-cookie").split(';').next().unwrap())];
    assert_eq!(room.plain_page("POST", "", &cookie, "").await.0.header("refresh"), joined.header("refresh"));

    room.configure(json!({ "enabled": true, "proof": "normal" })).await;
    assert!(room.plain_page("POST", "", &[], "email=nobody").await.1.contains("look like an e-mail address"));
    assert!(room.plain_page("POST", "", &[], "email=ada%40example.org").await.1.contains("ask the box office"));
    let pass = format!("pass={}", room.mailed_pass());
    assert!(room.plain_page("GET", "?pass=%22%3E%3Cb%3E", &[], "").await.1.contains("&quot;&gt;&lt;b&gt;"));
    assert!(room.plain_page("POST", "", &[], &pass).await.1.contains("gets a random place"));
    room.advance_until_admitted(10 * MINUTE_MS, 2).await;
    let (response, text) = room.plain_page("GET", "", &cookie, "").await;
    assert!(
        text.contains("your turn until") && text.contains("#uqt_") && response.header("refresh").is_empty(),
        "{text}"
    );
}

#[tokio::test]
async fn the_members_line_takes_each_group_in_its_presale() {
    let room = QueueFixture::new(json!({"enabled": true, "gather_minutes": 2, "members_code": "CLUB"})).await;
    let (node, friends) = (&room.node, memberships::create_friends(&room.node).await);
    memberships::grant(node, &friends, "bea@example.org").await;
    let token = memberships::mailed_token(node, "Your membership card").await;
    let code =
        node.staff("POST", "/api/v1/vouchers", &json!({"code": "EARLY", "unlocks_hidden": true})).await.expect(201);
    let presales = json!([{"scheme": friends, "from": "2027-01-15T08:01:00Z"}, {"voucher": id(&code), "from": "2027-01-15T08:05:00Z"}]);
    node.staff("PATCH", &room.path(""), &json!({"presales": presales})).await.expect(200);
    let with_code = async |code: &str| room.join(&[], &json!({"visitor": "a visitor with a code", "code": code})).await;

    let proof = ("x-member-token", token.as_str());
    let joined = room.join(&[proof], &visitor(1)).await.expect(200);
    assert_eq!(
        json!([joined["state"], joined["members_state"], joined["ticket"]["line"]]),
        json!(["early", "gathering", "members"])
    );
    assert_eq!(
        room.join(&[proof], &visitor(2)).await.expect(200)["ticket"],
        joined["ticket"],
        "a member has one position"
    );
    room.join(&[], &visitor(3)).await.problem(409, "conflict");
    with_code("early").await.problem(409, "not-on-sale");

    room.advance_until_admitted(MINUTE_MS, 1).await;
    let ticket = ("x-queue-ticket", ticket_token(&joined));
    assert_eq!(room.poll(ticket.1).await["draw"]["seed"], Value::Null);
    room.hold(&[ticket], 1).await.problem(409, "not-on-sale");
    room.hold(&[proof], 1).await.problem(429, "queue-required");
    room.hold(&[ticket, proof], 1).await.expect(201);
    room.clock.advance(4 * MINUTE_MS);
    with_code("club").await.problem(409, "not-on-sale");
    assert_eq!(with_code("early").await.expect(200)["ticket"]["line"], "members");
}

#[tokio::test]
async fn a_queue_keeps_below_the_providers_limit_and_staff_see_that_before_the_sale() {
    let provider = api::payments::Payments { orders_per_second: Some(1), ..crate::finance::payments::mock_provider() };
    let room = QueueFixture::with_provider(json!({"enabled": true, "pace": 50}), Some(provider)).await;
    assert_eq!(room.configure(json!({"enabled": true, "pace": 50})).await["provider_pace"], Value::Null);
    assert_eq!(room.configure(json!({"enabled": true, "pace": 60_000})).await["provider_pace"], 56);
    join_all((0..20).map(async |nth| room.join(&[], &visitor(nth)).await.expect(200))).await;
    room.advance_until_admitted(10 * MINUTE_MS, 1).await;
    let control = room.node.staff("GET", &room.path("/queue/settings"), &Value::Null).await.expect(200);
    assert_eq!(
        (&control["admitted"], &control["health"]),
        (&json!(2), &json!(1)),
        "three seconds' worth at 56 a minute"
    );
}
