//! The waiting room over the real router: joining, the draw, admission, proofs of work, and the page without JavaScript.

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

use crate::accounts::register;
use crate::live::serve;
use crate::support::{Answer, House, Node, SECRET, id};

const NOW_MS: u64 = 1_800_000_000_000;
const OPENS: &str = "2027-01-15T08:10:00Z";
const MINUTE_MS: u64 = 60_000;

/// A showtime of 70 places whose sale opens in ten minutes.
struct Room {
    node: Node,
    house: House,
    clock: Arc<ManualClock>,
    address: String,
    _serving: oneshot::Sender<()>,
}

fn visitor(nth: usize) -> Value {
    json!({ "visitor": format!("a visitor's secret {nth}") })
}

fn token(queue: &Value) -> &str {
    queue["ticket"]["token"].as_str().unwrap()
}

/// The header that answers a refusal's challenge.
fn solve(refusal: &Answer) -> String {
    let challenge = serde_json::from_value(refusal.problem(403, "proof-required")["challenge"].take()).unwrap();
    let options = altcha::SolveChallengeOptions { timeout_ms: 0, ..altcha::SolveChallengeOptions::new(&challenge) };
    let solution = altcha::solve_challenge(options).unwrap().unwrap();
    STANDARD.encode(json!({ "challenge": challenge, "solution": solution }).to_string())
}

impl Room {
    async fn new(settings: Value) -> Self {
        let clock = Arc::new(ManualClock::new(NOW_MS));
        let trusting = |config: &mut api::Config| config.trusted_proxies = vec!["127.0.0.1".parse().unwrap()];
        let node = Node::start_changed(clock.clone(), trusting).await;
        let house = House::build(&node).await;
        let (address, serving) = serve(&node).await;
        let room = Self { node, house, clock, address, _serving: serving };
        room.node.staff("PATCH", &room.path(""), &json!({ "on_sale_from": OPENS })).await.expect(200);
        room.set(settings).await;
        room
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/showtimes/{}{rest}", self.house.showtime)
    }

    async fn set(&self, settings: Value) -> Value {
        self.node.staff("PUT", &self.path("/queue/settings"), &settings).await.expect(200)
    }

    async fn join(&self, headers: &[(&str, &str)], body: &Value) -> Answer {
        self.node.ask("POST", &self.path("/queue/tickets"), headers, body).await
    }

    async fn look(&self, ticket: &str) -> Value {
        self.node.ask("GET", &self.path("/queue"), &[("x-queue-ticket", ticket)], &Value::Null).await.expect(200)
    }

    async fn hold(&self, headers: &[(&str, &str)], quantity: u32) -> Answer {
        let body = json!({ "areas": [{ "area": "GA", "quantity": quantity }] });
        self.node.ask("POST", &self.house.holds(), headers, &body).await
    }

    /// Lets time pass, and waits until the leader has admitted this many.
    async fn pass(&self, ms: u64, admitted: u32) {
        let mut feed = self.node.cluster.subscribe();
        self.clock.pass(ms);
        let showtime = self.house.showtime.parse().unwrap();
        while self
            .node
            .cluster
            .state()
            .queue(showtime)
            .is_none_or(|of| of.public.admitted + of.members.admitted < admitted)
        {
            tokio::time::timeout(Duration::from_mins(1), feed.recv()).await.unwrap().unwrap();
        }
    }

    /// Joins over a connection, from an address behind the proxy.
    async fn join_from(&self, from: &str, body: &Value) -> Value {
        let (path, body) = (self.path("/queue/tickets"), body.to_string());
        let head =
            format!("x-forwarded-for: {from}\r\ncontent-type: application/json\r\ncontent-length: {}", body.len());
        let mut stream = TcpStream::connect(&self.address).await.unwrap();
        let request = format!("POST {path} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{head}\r\n\r\n{body}");
        stream.write_all(request.as_bytes()).await.unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.unwrap();
        serde_json::from_str(answer.split_once("\r\n\r\n").unwrap().1).unwrap()
    }

    /// The pass in the last e-mail.
    fn mailed_pass(&self) -> String {
        let mail = self.node.cluster.state().mails(booking::ids::MailId(0)).next_back().unwrap().clone();
        let text = self.node.api.letter(&mail).unwrap().text;
        text.split_once("?pass=").unwrap().1.split_whitespace().next().unwrap().to_owned()
    }

    async fn page(&self, method: &str, query: &str, headers: &[(&str, &str)], form: &str) -> (Answer, String) {
        let mut request = Request::builder().method(method).uri(format!("/q/{}/plain{query}", self.house.showtime));
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let answer = self.node.send(request.body(Body::from(form.to_owned())).unwrap()).await;
        let text = String::from_utf8(answer.body.clone()).unwrap();
        (answer, text)
    }
}

#[tokio::test]
async fn a_crowd_is_drawn_as_was_promised_and_costs_the_log_a_few_entries() {
    let room = Room::new(json!({ "enabled": true, "pace": 30 })).await;
    assert_eq!(room.node.buyer("GET", &room.path(""), &Value::Null).await.expect(200)["queue"], true);
    let before = room.node.cluster.applied();
    let joined = join_all((0..200).map(async |nth| room.join(&[], &visitor(nth % 100)).await.expect(200))).await;
    assert!(room.node.cluster.applied() - before < 10);
    assert_eq!(token(&joined[7]), token(&joined[107]), "a second tab has the same ticket");
    let promised = &room.look("").await;
    assert_eq!(
        json!([promised["state"], promised["waiting"], promised["draw"]["seed"]]),
        json!(["gathering", 100, null])
    );

    room.pass(10 * MINUTE_MS, 2).await;
    let draw = &room.look("").await["draw"];
    let seed = draw["seed"].as_str().unwrap();
    assert_eq!((json!(api::seed_hash(seed)), &draw["public"]), (promised["draw"]["seed_hash"].clone(), &json!(100)));
    let places = api::drawn_places(seed, "public", 100);
    for before in &joined[..100] {
        let ticket = &room.look(token(before)).await["ticket"];
        let place = places[ticket["number"].as_u64().unwrap() as usize - 1];
        assert_eq!((&ticket["place"], &ticket["ahead"]), (&json!(place), &json!(place.checked_sub(3))));
        assert_eq!(ticket["unlikely"], place > 30, "70 places are enough for 28 more");
        let answer = room.hold(&[("x-queue-ticket", token(before))], 1).await;
        assert_eq!(answer.status, if place <= 2 { 201 } else { 429 });
        if place <= 2 {
            room.node.staff("DELETE", &format!("/api/v1/holds/{}", id(&answer.json())), &Value::Null).await.expect(200);
        }
    }
    assert_eq!(room.join(&[], &visitor(500)).await.expect(200)["ticket"]["place"], 101);
}

/// How many requests a node has answered by the shortcut.
async fn shortcuts(node: &Node) -> usize {
    let page = String::from_utf8(node.staff("GET", "/metrics", &Value::Null).await.body).unwrap();
    page.lines().find_map(|line| line.strip_prefix("usher_queue_shortcuts_total ")).unwrap().parse().unwrap()
}

/// How the queue stands, and whether the shortcut said so. Either way the answer must be the route's.
async fn position(node: &Node, path: &str, headers: &[(&str, &str)]) -> (Value, bool) {
    let before = shortcuts(node).await;
    // A query is left to the route.
    let routed = node.ask("GET", &format!("{path}?consistency=local"), headers, &Value::Null).await;
    assert_eq!(shortcuts(node).await, before);
    let plain = node.ask("GET", path, headers, &Value::Null).await;
    assert_eq!(plain.expect(200), routed.expect(200));
    for name in ["content-type", "cache-control", "content-security-policy"] {
        assert_eq!(plain.header(name), routed.header(name));
    }
    (plain.json(), shortcuts(node).await > before)
}

#[tokio::test]
async fn the_shortcut_answers_as_the_route_does() {
    let settings = |paused: bool| json!({ "enabled": true, "pace": 6, "members_code": "FRIENDS", "paused": paused });
    let room = Room::new(settings(false)).await;
    let path = room.path("/queue");
    let joined = join_all((0..12).map(async |nth| room.join(&[], &visitor(nth)).await.expect(200))).await;
    let compare = async |when: &str| {
        for ticket in joined.iter().map(token).chain(["uqt_forged"]) {
            let (queue, is_short) = position(&room.node, &path, &[("x-queue-ticket", ticket)]).await;
            let is_usual = queue["ticket"]["token"] == ticket && queue["refresh_seconds"] == 10;
            assert_eq!(is_short, is_usual, "{when}: {queue}");
        }
    };
    compare("before the draw").await;
    assert_eq!(shortcuts(&room.node).await, joined.len());
    room.pass(10 * MINUTE_MS, 1).await;
    compare("after the draw").await;
    assert!(shortcuts(&room.node).await > joined.len() + 6, "most are far back in the line");
    room.set(settings(true)).await;
    compare("in a pause").await;
    for before in &joined {
        room.join(&[("x-queue-ticket", token(before))], &json!({ "code": "friends" })).await.expect(200);
    }
    compare("with tickets that have been replaced").await;
    room.clock.pass(60 * MINUTE_MS);
    compare("an hour later").await;
}

#[tokio::test]
async fn the_shortcut_leaves_credentials_and_former_secrets_to_the_route() {
    let room = Room::new(json!({ "enabled": true })).await;
    let (path, joined) = (room.path("/queue"), room.join(&[], &visitor(1)).await.expect(200));
    let ticket = ("x-queue-ticket", token(&joined));
    for (cookie, is_short) in [("theme=dark; _ga=1", true), ("theme=dark; usher_session=ended", false)] {
        assert_eq!(position(&room.node, &path, &[ticket, ("cookie", cookie)]).await.1, is_short, "{cookie}");
    }
    for credential in [("authorization", "Bearer nonsense"), ("x-hold-token", "nonsense")] {
        room.node.ask("GET", &path, &[ticket, credential], &Value::Null).await.problem(401, "token-invalid");
    }

    // The route gives a ticket of the former secret a new signature, with which it takes the shortcut again.
    let rotated = room.node.beside(|config| {
        config.secret = b"another secret for tests only".to_vec();
        config.former_secrets =
            vec![FormerSecret { secret: Secret::new(SECRET.as_bytes()).unwrap(), until_ms: u64::MAX }];
    });
    let (renewed, is_short) = position(&rotated, &path, &[ticket]).await;
    assert!(!is_short && token(&renewed) != ticket.1, "{renewed}");
    assert_eq!(renewed["ticket"]["number"], joined["ticket"]["number"]);
    assert_eq!(position(&rotated, &path, &[("x-queue-ticket", token(&renewed))]).await, (renewed, true));
}

#[tokio::test]
async fn a_hold_needs_a_turn_and_a_turn_ends() {
    let room = Room::new(json!({ "enabled": true, "turn_seconds": 60 })).await;
    room.clock.pass(10 * MINUTE_MS);
    let before = room.node.cluster.applied();
    let refused = room.hold(&[], 1).await.problem(429, "queue-required");
    assert_eq!((&refused["queue"], room.node.cluster.applied()), (&json!(room.path("/queue")), before));
    let first = room.join(&[], &visitor(1)).await.expect(200);
    assert_eq!(first["ticket"]["state"], "admitted", "nobody waits, so there is no waiting");
    let forged = format!("uqt_{}", &token(&first)[4..].chars().rev().collect::<String>());
    room.hold(&[("x-queue-ticket", &forged)], 1).await.problem(429, "queue-required");

    let ticket = ("x-queue-ticket", token(&first));
    let once = [ticket, ("idempotency-key", "sixteen-characters-or-more")];
    let hold = room.hold(&once, 8).await.expect(201);
    assert_eq!(room.hold(&[ticket], 3).await.problem(409, "conflict")["reason"], "turn-used-up");
    room.clock.pass(MINUTE_MS + 1_000);
    room.hold(&[ticket], 1).await.problem(429, "queue-required");
    assert_eq!(room.hold(&once, 8).await.expect(201)["id"], hold["id"], "a repeat still gets its answer");
    assert_eq!(room.look(ticket.1).await["ticket"]["state"], "lapsed");
    // Another device has only the link, and the first one follows.
    assert_eq!(room.join(&[ticket], &json!({})).await.expect(200)["ticket"]["number"], 2);
    room.hold(&[ticket], 1).await.expect(201);

    // A tenth of the house is for API keys.
    let partner = format!("Bearer {}", room.node.key);
    room.hold(&[("authorization", &partner)], 7).await.expect(201);
    room.hold(&[("authorization", &partner)], 1).await.problem(429, "queue-required");
    let control = room.set(json!({ "enabled": false })).await;
    assert_eq!(json!([control["admitted"], control["partners_places"]]), json!([2, 7]));
    room.hold(&[], 1).await.expect(201);
}

#[tokio::test]
async fn members_have_a_line_of_their_own_and_the_waitlist_is_no_way_round() {
    let room = Room::new(json!({ "enabled": true, "pace": 1, "members_code": "Friends-27" })).await;
    let public = room.join(&[], &visitor(1)).await.expect(200);
    let other = room.join(&[], &visitor(2)).await.expect(200);
    let shown = [("x-queue-ticket", token(&public))];
    assert_eq!(room.join(&shown, &json!({ "code": "FOES" })).await.problem(422, "rule-violated")["pointer"], "/code");
    let member = room.join(&shown, &json!({ "code": " friends-27" })).await.expect(200);
    assert_eq!(json!([member["ticket"]["line"], member["ticket"]["number"]]), json!(["members", 1]));
    assert!(!member.to_string().to_lowercase().contains("friends"));
    room.pass(10 * MINUTE_MS, 1).await;
    room.hold(&shown, 2).await.expect(201);
    let entry = json!({ "buyer": { "name": "Ada", "email": "ada@example.org" }, "quantity": 2 });
    let waiting = [("x-queue-ticket", token(&other))];
    room.node.ask("POST", &room.path("/waitlist"), &waiting, &entry).await.problem(429, "queue-required");
    room.node.ask("POST", &room.path("/waitlist"), &shown, &entry).await.problem(409, "seats-available");

    let rival = room.node.staff("POST", "/api/v1/organizations", &json!({ "name": "Rival" })).await.expect(201);
    for (method, body) in [("GET", Value::Null), ("PUT", json!({}))] {
        let answer = room.node.with(rival["key"].as_str().unwrap(), method, &room.path("/queue/settings"), &body).await;
        answer.problem(404, "not-found");
    }
}

#[tokio::test]
async fn a_proof_of_work_is_good_once_and_a_mailbox_replaces_it() {
    let room = Room::new(json!({ "enabled": true, "proof": "normal" })).await;
    let proof = solve(&room.join(&[], &visitor(1)).await);
    let shown = [("x-altcha", &*proof)];
    // Another node has never seen the challenge.
    let beside = room.node.beside(|_| {});
    let first = beside.ask("POST", &room.path("/queue/tickets"), &shown, &visitor(1)).await.expect(200);
    assert_eq!(token(&room.join(&shown, &visitor(1)).await.expect(200)), token(&first));
    room.join(&shown, &visitor(2)).await.problem(403, "proof-required");

    let ada = register(&room.node, "ada@example.org").await;
    let signed_in = ada.ask(&room.node, "POST", &room.path("/queue/tickets"), &visitor(3)).await.expect(200);
    let ask = json!({ "email": "Ada+two@example.org" });
    room.node.buyer("POST", &room.path("/queue/links"), &ask).await.expect(202);
    let by_mail = room.join(&[], &json!({ "pass": room.mailed_pass() })).await.expect(200);
    assert_eq!((token(&by_mail), &by_mail["waiting"]), (token(&signed_in), &json!(2)), "one mailbox has one place");
    room.join(&[], &json!({ "pass": "uqp_AAAA" })).await.problem(401, "token-invalid");

    // Without the queue, each hold needs one.
    room.set(json!({ "proof": "normal" })).await;
    room.clock.pass(10 * MINUTE_MS);
    let [proof, late] = [solve(&room.hold(&shown, 1).await), solve(&room.hold(&[], 1).await)];
    room.hold(&[("x-altcha", &proof)], 51).await.problem(422, "too-many-places");
    let hold = room.hold(&[("x-altcha", &proof)], 1).await.expect(201);
    room.node.staff("DELETE", &format!("/api/v1/holds/{}", id(&hold)), &Value::Null).await.expect(200);
    let body = json!({ "places": ["1-1"] });
    beside.ask("POST", &room.house.holds(), &[("x-altcha", &proof)], &body).await.problem(403, "proof-required");
    room.clock.pass(5 * MINUTE_MS);
    room.hold(&[("x-altcha", &late)], 1).await.problem(403, "proof-required");
    ada.ask(&room.node, "POST", &room.house.holds(), &body).await.expect(201);
}

#[tokio::test]
async fn an_address_has_a_limit_and_its_work_gets_harder() {
    let room = Room::new(json!({ "enabled": true, "per_address": 20 })).await;
    let from_one_site = (0..30).map(async |nth| room.join_from(&format!("2001:db8:1:{nth}::1"), &visitor(nth)).await);
    let answers = join_all(from_one_site).await;
    assert_eq!(answers.iter().filter(|answer| answer["code"] == "address-limit").count(), 10);
    room.node.buyer("POST", &room.path("/queue/links"), &json!({ "email": "ada@example.org" })).await.expect(202);
    let by_mail = room.join_from("2001:db8:1::1", &json!({ "pass": room.mailed_pass() })).await;
    assert_eq!(by_mail["ticket"]["number"], 21);

    room.set(json!({ "enabled": true, "proof": "normal" })).await;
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
    let room = Room::new(json!({ "enabled": true })).await;
    let (_, text) = room.page("GET", "", &[("accept-language", "fr, de;q=0.8")], "").await;
    assert!(text.contains("<button>Anstellen</button>"), "{text}");
    assert_eq!(room.page("POST", "", &[("sec-fetch-site", "cross-site")], "").await.0.status, 403);
    let (joined, text) = room.page("POST", "", &[], "").await;
    assert!(text.contains("gets a random place") && joined.header("refresh").starts_with("10; url=/q/"), "{text}");
    let cookie = [("cookie", joined.header("set-cookie").split(';').next().unwrap())];
    assert_eq!(room.page("POST", "", &cookie, "").await.0.header("refresh"), joined.header("refresh"));

    room.set(json!({ "enabled": true, "proof": "normal" })).await;
    assert!(room.page("POST", "", &[], "email=nobody").await.1.contains("look like an e-mail address"));
    assert!(room.page("POST", "", &[], "email=ada%40example.org").await.1.contains("sent you the link"));
    let pass = format!("pass={}", room.mailed_pass());
    assert!(room.page("GET", "?pass=%22%3E%3Cb%3E", &[], "").await.1.contains("&quot;&gt;&lt;b&gt;"));
    assert!(room.page("POST", "", &[], &pass).await.1.contains("gets a random place"));
    room.pass(10 * MINUTE_MS, 2).await;
    let (answer, text) = room.page("GET", "", &cookie, "").await;
    assert!(
        text.contains("your turn until") && text.contains("#uqt_") && answer.header("refresh").is_empty(),
        "{text}"
    );
}
