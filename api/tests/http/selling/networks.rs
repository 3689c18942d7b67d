//! One script cannot keep a showtime off sale, and the many people behind a school's address do not notice.

use std::net::SocketAddr;
use std::sync::Arc;

use booking::limits::HOLD_TTL_MS;
use raft::{Clock as _, ManualClock, SystemClock};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

use super::packages::call;
use crate::finance::payments::{mock_provider, provider_order_body};
use crate::identity::accounts::invite_member;
use crate::messages::mailings::tick;
use crate::support::{Fixture, Node, id};

const SCRIPT: &str = "203.0.113.1";
const PERSON: &str = "203.0.113.2";

/// 70 places, 50 of them on the floor, behind a proxy.
struct House {
    node: Node,
    fixture: Fixture,
    clock: Arc<ManualClock>,
    address: SocketAddr,
    _server: JoinSet<Result<(), api::Error>>,
}

impl House {
    async fn start() -> Self {
        let clock = Arc::new(ManualClock::new(SystemClock.wall_ms()));
        let node = Node::start_with_config(clock.clone(), |config| {
            config.trusted_proxies = vec!["127.0.0.1".parse().unwrap()];
            config.payments = Some(mock_provider());
        });
        let node = node.await;
        let fixture = Fixture::build(&node).await;
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let mut server = JoinSet::new();
        let api = node.api.clone();
        server.spawn(async move { api.serve(listener, std::future::pending()).await });
        Self { node, fixture, clock, address, _server: server }
    }

    async fn send(&self, request: &str, from: &str, token: &str, quantity: u32) -> Value {
        let body = json!({"areas": [{"area": "GA", "quantity": quantity}]}).to_string();
        let token = if token.is_empty() { String::new() } else { format!("authorization: Bearer {token}\r\n") };
        let text = format!(
            "{request} HTTP/1.1\r\nhost: a\r\nconnection: close\r\nx-forwarded-for: {from}\r\n{token}\
             content-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        let mut stream = TcpStream::connect(self.address).await.unwrap();
        stream.write_all(text.as_bytes()).await.unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).await.unwrap();
        serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
    }

    async fn hold(&self, from: &str, token: &str, quantity: u32) -> Result<Value, Value> {
        let mut answer = self.send(&format!("POST {}", self.fixture.holds_path()), from, token, quantity).await;
        if answer["token"].is_string() { Ok(answer) } else { Err(answer["reason"].take()) }
    }

    async fn release(&self, hold: &Value) {
        call(&self.node, "DELETE", &format!("holds/{}", id(hold)), &Value::Null).await.expect(200);
    }

    async fn pay(&self, hold: &Value) {
        let body = json!({"holds": [id(hold)], "payment": {"method": "box_office", "kind": "cash"}});
        call(&self.node, "POST", "orders", &body).await.expect(201);
    }

    async fn wait(&self, ms: u64) {
        self.clock.advance(ms);
        tick(&self.node).await;
    }
}

#[tokio::test]
async fn one_address_gets_half_of_the_house_in_baskets_and_unpaid_orders() {
    let house = House::start().await;
    let mut holds = Vec::new();
    while let Ok(hold) = house.hold(SCRIPT, "", 5).await {
        holds.push(hold);
    }
    assert_eq!(holds.len() * 5, 35);
    let token = |hold: &Value| hold["token"].as_str().unwrap().to_owned();
    let grown = house.send(&format!("PATCH /api/v1/holds/{}", id(&holds[0])), SCRIPT, &token(&holds[0]), 6).await;
    assert_eq!(grown["reason"], "network-limit");
    for hold in &holds {
        house.node.with_token(&token(hold), "POST", "/api/v1/orders", &provider_order_body(hold)).await.expect(201);
    }
    house.wait(HOLD_TTL_MS + 60_000).await;
    assert_eq!(house.hold(SCRIPT, "", 5).await, Err(json!("network-limit")), "unpaid orders count");
    house.hold(PERSON, "", 5).await.unwrap();
    house.hold(SCRIPT, &house.node.key, 5).await.unwrap();
    house.hold("192.168.1.20", "", 5).await.unwrap();
}

#[tokio::test]
async fn the_last_places_stay_on_sale_for_a_while_after_a_script_has_kept_letting_them_go() {
    let house = House::start().await;
    let rest = json!({"places": (1..=2).flat_map(|row| (1..=10).map(move |n| format!("{row}-{n}"))).collect::<Vec<_>>(),
        "areas": [{"area": "GA", "quantity": 48}]});
    house.fixture.block(&house.node, rest).await;
    for _ in 0..6 {
        house.release(&house.hold(SCRIPT, "", 2).await.unwrap()).await;
    }
    assert_eq!(house.hold(SCRIPT, "", 2).await, Err(json!("network-limit")));
    house.release(&house.hold(PERSON, "", 2).await.unwrap()).await;
    house.wait(HOLD_TTL_MS).await;
    house.release(&house.hold(SCRIPT, "", 2).await.unwrap()).await;
    assert_eq!(house.hold(SCRIPT, "", 2).await, Err(json!("network-limit")));
}

#[tokio::test]
async fn a_school_behind_one_address_buys_every_place_although_many_give_up() {
    let house = House::start().await;
    let seats: Vec<_> = (1..=2).flat_map(|row| (1..=10).map(move |n| format!("{row}-{n}"))).collect();
    house.fixture.block(&house.node, json!({"places": seats})).await;
    // Ten pupils have a basket at a time, and half of them pay.
    for _ in 0..9 {
        let mut baskets = Vec::new();
        for _ in 0..10 {
            baskets.push(house.hold(PERSON, "", 1).await.unwrap());
        }
        for pair in baskets.chunks(2) {
            house.release(&pair[0]).await;
            house.pay(&pair[1]).await;
        }
    }
    house.hold(PERSON, "", 5).await.unwrap();
}

#[tokio::test]
async fn a_clerk_keeps_a_hold_for_two_hours_whoever_is_waiting_and_a_key_does_not() {
    let House { node, fixture, clock, .. } = &House::start().await;
    let organization = id(&call(node, "GET", "organizations", &Value::Null).await.expect(200)["items"][0]);
    let clerk = invite_member(node, &node.key, &organization, "clerk@example.org", "box_office").await;
    let wanted = json!({"areas": [{"area": "GA", "quantity": 45}], "overrides": ["group"]});
    let hold = clerk.request(node, "POST", &fixture.holds_path(), &wanted).await.expect(201);
    let path = format!("/api/v1/holds/{}/extend", id(&hold));
    for nth in 0..29 {
        clock.advance(4 * 60_000);
        if nth < 2 {
            node.staff("POST", &path, &Value::Null).await.expect([200, 409][nth]);
        }
        clerk.request(node, "POST", &path, &Value::Null).await.expect(200);
    }
    clock.advance(4 * 60_000);
    clerk.request(node, "POST", &path, &Value::Null).await.problem(410, "hold-expired");
}
