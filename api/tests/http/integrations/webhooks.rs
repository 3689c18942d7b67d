//! Webhook configuration and the delivery log. Nothing is sent here; `tests/clients/changes.py` tests delivery to real
//! servers.

use booking::command::ReportDelivery;
use booking::ids::WebhookId;
use booking::integrations::webhooks::deliveries::{DeliveryState, Outcome};
use booking::{Command, Request};
use serde_json::{Value, json};

use crate::identity::accounts::invite_member;
use crate::identity::owners::notices;
use crate::integrations::changes::{field_values, get, sell};
use crate::support::{Fixture, Node, id};

const WEBHOOKS: &str = "/api/v1/webhooks";

fn body(url: &str) -> Value {
    json!({"url": url, "types": ["order.*"]})
}

#[tokio::test]
async fn secret_is_shown_once_and_both_secrets_sign_after_rotation() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let created = node.staff("POST", WEBHOOKS, &body(" https://shop.example/usher?a=b ")).await.expect(201);
    let path = format!("webhooks/{}", id(&created));
    assert_eq!(
        (get(&node, &path).await.get("secret"), get(&node, "webhooks").await["items"][0].get("secret")),
        (None, None)
    );
    let renewed = node.staff("POST", &format!("/api/v1/{path}/secret"), &Value::Null).await.expect(200);
    sell(&node, &fixture, &["1-1"]).await;

    let webhook: WebhookId = id(&created).parse().unwrap();
    let first = node.cluster.state().deliveries_to(webhook, DeliveryState::Waiting, None).next().unwrap();
    let request = node.api.webhook_builder().build(first).unwrap();
    assert_eq!(json!(request.secrets), json!([renewed["secret"], created["secret"]]));
    assert_eq!((&*request.target.host, &*request.target.path), ("shop.example", "/usher?a=b"));
    let sent: Value = serde_json::from_slice(&request.body).unwrap();
    assert_eq!(sent, get(&node, "changes?types=order.placed").await["items"][0]);
    assert_eq!(sent, get(&node, &format!("{path}/deliveries/{}", id(&sent))).await);
    let stored = format!("{:?}", node.cluster.state().webhook(webhook).unwrap().secret.0.escape_ascii().to_string());
    assert!(!stored.contains("whsec_"), "{stored}");
}

#[tokio::test]
async fn delivery_log_is_newest_first_and_can_be_filtered() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path =
        format!("webhooks/{}", id(&node.staff("POST", WEBHOOKS, &body("https://shop.example")).await.expect(201)));
    sell(&node, &fixture, &["1-1"]).await;
    assert_eq!(node.staff("POST", &format!("/api/v1/{path}/test"), &Value::Null).await.status, 202);
    let page = get(&node, &format!("{path}/deliveries?limit=2")).await;
    assert_eq!(field_values(&page, "type"), ["webhook.test", "order.paid"]);
    let rest = get(&node, &format!("{path}/deliveries?cursor={}", page["next_cursor"].as_str().unwrap())).await;
    assert_eq!(field_values(&rest, "type"), ["order.placed"]);
    assert!(field_values(&get(&node, &format!("{path}/deliveries?state=failed")).await, "id").is_empty());
    node.staff("GET", &format!("/api/v1/{path}/deliveries?state=sent"), &Value::Null)
        .await
        .problem(400, "malformed-request");

    let off = node.staff("PATCH", &format!("/api/v1/{path}"), &json!({"enabled": false})).await.expect(200);
    assert_eq!(
        (&off["disabled_reason"], &off["waiting"], &off["types"]),
        (&json!("staff"), &json!(3), &json!(["order.*"]))
    );
    node.staff("POST", &format!("/api/v1/{path}/test"), &Value::Null).await.problem(409, "conflict");
}

#[tokio::test]
async fn private_addresses_and_plain_http_must_be_allowed_in_the_config() {
    let node = Node::start().await;
    let allowing = node.reconfigured(|config| config.webhook_networks = vec!["127.0.0.0/8".parse().unwrap()]);
    for (url, why) in [
        ("https://127.0.0.1/a", "private"),
        ("https://[::ffff:127.0.0.1]/a", "private"),
        ("http://shop.example", "https://"),
        ("https://ada:secret@shop.example", "password"),
        ("shop.example", "expected a URL"),
    ] {
        let rejected = node.staff("POST", WEBHOOKS, &body(url)).await.problem(400, "malformed-request");
        assert!(rejected["detail"].as_str().unwrap().contains(why), "{url}: {rejected}");
    }
    allowing.staff("POST", WEBHOOKS, &body("http://127.0.0.1:9/a")).await.expect(201);
    allowing.staff("POST", WEBHOOKS, &body("https://[::1]/a")).await.problem(400, "malformed-request");
    let unknown = json!({"url": "https://shop.example", "types": ["*", "orders.*"]});
    let rejected = node.staff("POST", WEBHOOKS, &unknown).await.problem(400, "malformed-request");
    assert_eq!(rejected["errors"][0]["pointer"], "/types/1");
}

#[tokio::test]
async fn webhooks_need_read_scope_and_are_private_to_their_organization() {
    let node = Node::start().await;
    let path =
        format!("{WEBHOOKS}/{}", id(&node.staff("POST", WEBHOOKS, &body("https://shop.example")).await.expect(201)));
    let keys = node.staff("POST", "/api/v1/keys", &json!({"name": "Keys", "scopes": ["keys"]})).await.expect(201);
    let rejected =
        node.with_token(keys["secret"].as_str().unwrap(), "POST", WEBHOOKS, &body("https://shop.example")).await;
    rejected.problem(403, "role-required");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = other["key"].as_str().unwrap();
    assert_eq!(node.with_token(theirs, "GET", WEBHOOKS, &Value::Null).await.expect(200)["items"], json!([]));
    let routes = [
        ("GET", ""),
        ("PATCH", ""),
        ("DELETE", ""),
        ("POST", "/secret"),
        ("POST", "/test"),
        ("POST", "/resend"),
        ("GET", "/deliveries"),
    ];
    for (method, rest) in routes {
        let body = if method == "GET" { Value::Null } else { json!({}) };
        node.with_token(theirs, method, &format!("{path}{rest}"), &body).await.problem(404, "not-found");
    }
    assert_eq!(node.staff("DELETE", &path, &Value::Null).await.status, 204);
    node.staff("GET", &path, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn the_owners_are_told_once_when_a_webhook_is_switched_off() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let organization = id(&get(&node, "organizations").await["items"][0]);
    invite_member(&node, &node.key, &organization, "owner@example.org", "owner").await;
    let created = node.staff("POST", WEBHOOKS, &body("https://shop.example/usher?token=private")).await.expect(201);
    sell(&node, &fixture, &["1-1"]).await;
    sell(&node, &fixture, &["1-2"]).await;
    let webhook: WebhookId = id(&created).parse().unwrap();
    let waiting: Vec<_> = node.cluster.state().deliveries_to(webhook, DeliveryState::Waiting, None).collect();
    for id in waiting {
        let gone = Command::ReportDelivery(ReportDelivery { id, took_ms: 5, outcome: Outcome::Status(410) });
        node.cluster.propose_untyped(None, &Request::from_node(gone)).await.unwrap();
    }
    let [(to, text)] = &notices(&node, "webhook").await[..] else { panic!("expected one e-mail") };
    assert_eq!(to, "owner@example.org");
    assert!(text.contains("shop.example, because") && text.contains("/admin/webhooks"), "{text}");
    assert!(!text.contains("private"), "{text}");
}
