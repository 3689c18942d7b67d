//! Rate limits and other limits on requests. Limits per IP address are tested over real connections, also with spoofed
//! forwarding headers.

use std::sync::Arc;

use api::Quota;
use raft::SystemClock;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::http::people;
use crate::selling::live::{connect, serve};
use crate::support::{Fixture, Node, TestResponse};

/// A quota with a window so long that it does not refill during a test.
fn hourly_quota(requests: u32) -> Quota {
    Quota { requests, within_s: 3_600 }
}

async fn start_node(change: impl FnOnce(&mut api::Config)) -> Node {
    Node::start_with_config(Arc::new(SystemClock), change).await
}

/// Sends a request on a new connection and returns the raw response.
async fn raw_request(address: &str, request: &str, headers: &str) -> String {
    let mut stream = TcpStream::connect(address).await.unwrap();
    let text = format!("{request} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{headers}\r\n");
    stream.write_all(text.as_bytes()).await.unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).await.unwrap();
    response
}

/// Asserts a 429 from the named limit, with correct `RateLimit`, `RateLimit-Policy` and `Retry-After` headers.
#[track_caller]
fn assert_rate_limited(response: &TestResponse, limit: &str, quota: Quota) {
    response.problem(429, "rate-limited");
    assert_eq!(response.header("ratelimit-policy"), format!("\"{limit}\";q={};w={}", quota.requests, quota.within_s));
    let wait = response.header("retry-after");
    assert_eq!(response.header("ratelimit"), format!("\"{limit}\";r=0;t={wait}"));
    assert!((1..=quota.within_s).contains(&wait.parse().unwrap()), "{wait}");
}

#[tokio::test]
async fn spoofed_headers_do_not_evade_the_address_limit() {
    let events = "GET /api/v1/events";
    for is_proxy in [true, false] {
        let node = start_node(|c| {
            c.quotas.address = hourly_quota(5);
            c.trusted_proxies = is_proxy.then(|| "127.0.0.1".parse().unwrap()).into_iter().collect();
        });
        let node = node.await;
        let (address, _stop) = serve(&node).await;
        let from = |list: &str| format!("x-forwarded-for: {list}\r\nforwarded: for=192.0.2.77\r\n");
        for n in 0..5 {
            let response = raw_request(&address, events, &from(&format!("192.0.2.{n}, 203.0.113.1"))).await;
            assert!(response.starts_with("HTTP/1.1 200 "), "{response}");
        }
        let refused = raw_request(&address, events, &from("192.0.2.9, 203.0.113.1")).await;
        assert!(refused.starts_with("HTTP/1.1 429 ") && refused.contains("\"address\";q=5;w=3600"), "{refused}");
        let health = raw_request(&address, "GET /healthz", &from("203.0.113.1")).await;
        assert!(health.starts_with("HTTP/1.1 200 "), "{health}");
        // Behind a trusted proxy, this request comes from another client. Otherwise it is the same client with a
        // spoofed header.
        let other = raw_request(&address, events, &from("203.0.113.2")).await;
        assert!(other.starts_with(if is_proxy { "HTTP/1.1 200 " } else { "HTTP/1.1 429 " }), "{other}");
    }
}

#[tokio::test]
async fn address_limits_for_buyers_exempt_staff_except_for_sign_ins() {
    let node = start_node(|c| {
        (c.quotas.holds, c.quotas.look_ups, c.quotas.sign_ins) = (hourly_quota(2), hourly_quota(3), hourly_quota(4));
    })
    .await;
    let fixture = Fixture::build(&node).await;
    let (address, _stop) = serve(&node).await;
    let staff = format!("authorization: Bearer {}\r\n", node.key);
    for (request, limit, allowed) in [
        (format!("POST {}", fixture.holds_path()), "holds", 2),
        ("GET /api/v1/orders/ord_00000000000000000000000001".to_owned(), "look_ups", 3),
        ("POST /api/v1/sessions".to_owned(), "sign_ins", 4),
    ] {
        let mut responses = Vec::new();
        for _ in 0..=allowed {
            responses.push(raw_request(&address, &request, "content-length: 0\r\nx-hold-token: \r\n").await);
        }
        let limited: Vec<bool> = responses.iter().map(|response| response.starts_with("HTTP/1.1 429 ")).collect();
        assert_eq!(limited.iter().position(|limited| *limited), Some(allowed), "{limit}: {responses:?}");
        assert!(responses[allowed].contains(&format!("\"{limit}\";q={allowed};w=3600")), "{limit}");
        let response = raw_request(&address, &request, &format!("content-length: 0\r\n{staff}")).await;
        assert_eq!(response.starts_with("HTTP/1.1 429 "), limit == "sign_ins", "{limit} of staff: {response}");
    }
}

#[tokio::test]
async fn emails_triggered_without_payment_are_rate_limited() {
    let node = start_node(|c| c.quotas.messages = hourly_quota(4)).await;
    let fixture = people::free_showtime(&node).await;
    let (address, _stop) = serve(&node).await;
    let post = async |path: &str, token: &str, body: Value| {
        let (body, json) = (body.to_string(), "content-type: application/json");
        let headers =
            format!("authorization: Bearer {token}\r\n{json}\r\ncontent-length: {}\r\n\r\n{body}", body.len());
        let headers = if token.is_empty() { headers.split_once("\r\n").unwrap().1.to_owned() } else { headers };
        let response = raw_request(&address, &format!("POST {path}"), &headers).await;
        response.split(' ').nth(1).unwrap().parse::<u16>().unwrap()
    };
    let free_order = |hold: &str| json!({"holds": [hold], "buyer": {"name": "Ada", "email": "ada@example.org"}, "payment": {"method": "free"}});
    let (hold, token) = people::hold(&node, &fixture, &["1-1"]).await;
    let order = node.with_token(&token, "POST", "/api/v1/orders", &free_order(&hold)).await.expect(201);
    let transfer_path = format!("/api/v1/tickets/{}/transfer", order["tickets"][0]["id"].as_str().unwrap());
    let invite = format!("/api/v1/organizations/{}/invitations", order["organization"].as_str().unwrap());
    let mut statuses = Vec::new();
    for (nth, places) in [["2-1"], ["2-2"]].into_iter().enumerate() {
        let (hold, buyers) = people::hold(&node, &fixture, &places).await;
        let to = format!("{nth}@example.org");
        statuses.push([
            post("/api/v1/account/links", "", json!({"email": to})).await,
            post("/api/v1/orders", &buyers, free_order(&hold)).await,
            post(&transfer_path, &token, json!({"name": "Bea", "replace_holder": true, "email": to})).await,
            post(&invite, &node.key, json!({"email": to, "role": "scanner"})).await,
            // These do not count towards the limit: a transfer without an e-mail address, and a transfer by staff.
            post(&transfer_path, &token, json!({"name": "Bea", "replace_holder": true})).await,
            post(&transfer_path, &node.key, json!({"name": "Bea", "replace_holder": true, "email": to})).await,
        ]);
    }
    assert_eq!(statuses, [[202, 201, 200, 201, 200, 200], [429, 429, 429, 429, 200, 200]]);
}

#[tokio::test]
async fn a_caller_is_warned_then_limited_without_affecting_others() {
    let quota = hourly_quota(20);
    let node = start_node(|c| c.quotas.caller = quota).await;
    let created = node.staff("POST", "/api/v1/keys", &json!({"name": "till", "scopes": ["read"]})).await.expect(201);
    let till = created["secret"].as_str().unwrap();
    let list_events = async || node.with_token(till, "GET", "/api/v1/events", &Value::Null).await;
    for n in 1..=20 {
        let response = list_events().await;
        response.expect(200);
        let left = if n > 10 { format!("\"caller\";r={};", 20 - n) } else { String::new() };
        assert!(
            response.header("ratelimit").starts_with(&left)
                && response.header("ratelimit").is_empty() == left.is_empty()
        );
    }
    assert_rate_limited(&list_events().await, "caller", quota);
    node.staff("GET", "/api/v1/events", &Value::Null).await.expect(200);
}

#[tokio::test]
async fn organizations_have_separate_quotas() {
    let quota = hourly_quota(30);
    let node = start_node(|c| c.quotas.organization = quota).await;
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other house"})).await.expect(201);
    let theirs = Fixture::build_with(&node, created["key"].as_str().unwrap()).await;
    let ours = Fixture::build(&node).await;
    let hold = async |fixture: &Fixture| {
        node.buyer("POST", &fixture.holds_path(), &json!({"areas": [{"area": "GA", "quantity": 1}]})).await
    };
    let mut placed = 0;
    let refused = loop {
        let response = hold(&ours).await;
        if response.status != 201 {
            break response;
        }
        placed += 1;
    };
    assert_rate_limited(&refused, "organization", quota);
    assert!((15..30).contains(&placed), "{placed}: staff are counted too");
    hold(&theirs).await.expect(201);
}

#[tokio::test]
async fn live_sockets_per_address_are_limited() {
    let node = start_node(|c| c.sockets_per_address = 1).await;
    let (address, _stop) = serve(&node).await;
    let first = connect(&address, &[]).await.unwrap();
    let refused = connect(&address, &[]).await.unwrap_err().to_string();
    assert!(refused.contains("429"), "{refused}");
    drop(first);
    let again = async { while connect(&address, &[]).await.is_err() {} };
    tokio::time::timeout(std::time::Duration::from_secs(10), again).await.unwrap();
}

#[tokio::test]
async fn waiting_requests_time_out() {
    let node = start_node(|config| config.request_timeout = std::time::Duration::from_millis(20)).await;
    // A log index that will never be reached.
    let headers = [("x-min-log-index", "1000000000")];
    node.request("GET", "/api/v1/events", &headers, &Value::Null).await.problem(504, "outcome-unknown");
    let key = format!("Bearer {}", node.key);
    let headers = [headers[0], ("authorization", &key)];
    let exempt = "cluster reports ledger sales months/2027-01 months/2027-01/download customer-export".split(' ');
    let waits_longer = async |path| {
        node.request("GET", &format!("/api/v1/{path}"), &headers, &Value::Null).await.problem(503, "node-behind");
    };
    futures_util::future::join_all(exempt.map(waits_longer)).await;
}

#[tokio::test]
async fn a_draining_node_is_not_ready_but_still_serves() {
    let node = start_node(|_| ()).await;
    let cluster = node.staff("GET", "/api/v1/cluster", &Value::Null).await.expect(200);
    assert_eq!(cluster["nodes"][0]["says"]["id"], cluster["this_node"]["id"]);
    let path = format!("/api/v1/cluster/nodes/{}/draining", cluster["this_node"]["id"].as_str().unwrap());
    for (draining, ready) in [(true, 503), (false, 200)] {
        let node_status = node.staff("PUT", &path, &json!({"draining": draining})).await.expect(200);
        assert_eq!(node_status["draining"], draining);
        node.request("GET", "/readyz", &[], &Value::Null).await.expect(ready);
        node.request("GET", "/api/v1/events", &[], &Value::Null).await.expect(200);
    }
    let unknown_node = "/api/v1/cluster/nodes/7/draining";
    node.staff("PUT", unknown_node, &json!({"draining": true})).await.problem(404, "not-found");
}
