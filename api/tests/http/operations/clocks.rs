//! If a cluster is created while its clocks are ten minutes fast, cluster time stays ahead for weeks. Times that other
//! systems check (tokens, one-time codes, payment webhooks) must follow the wall clock instead.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use api::payments::{Payments, ProviderEvent, RawWebhook};
use raft::ManualClock;
use serde_json::{Value, json};

use crate::identity::issuer::{add_member, claims, expect_json, register_client, str_field};
use crate::identity::second_factor::{enrol_second_factor, sign_in, totp_code};
use crate::support::Node;

const WALL_MS: u64 = 1_763_800_000_000;
const AHEAD_MS: u64 = 600_000;

#[tokio::test]
async fn externally_checked_times_follow_the_wall_clock() {
    let clock = Arc::new(ManualClock::new(WALL_MS + AHEAD_MS));
    let webhook_time_ms = Arc::new(AtomicU64::new(0));
    let recorded_ms = webhook_time_ms.clone();
    let listen = Arc::new(move |call: &RawWebhook<'_>| {
        recorded_ms.store(call.now_ms, Ordering::Relaxed);
        Ok(ProviderEvent::Ignored)
    });
    let node = Node::start_with_payments(
        clock.clone(),
        Some(Payments {
            method: "mock".into(),
            parse_webhook: listen,
            minimum_amounts: Vec::new(),
            is_test: false,
            orders_per_second: None,
        }),
    )
    .await;
    let till = register_client(&node).await;
    clock.set_wall_ms(WALL_MS);
    clock.advance(1);
    assert!(node.cluster.now_ms() > WALL_MS + AHEAD_MS / 2);

    let ada = add_member(&node, "ada@example.org", "staff").await;
    let (secret, _) = enrol_second_factor(&node, &ada).await;
    sign_in(&node, "ada@example.org", Some(&totp_code(&node, &secret, 1))).await.expect(201);

    let tokens = expect_json(&till.redeem(&node, &till.obtain_code(&node, &ada).await).await, 200);
    let (access, at_s) = (str_field(&tokens, "access_token"), WALL_MS / 1_000);
    for token_claims in [claims(access), claims(str_field(&tokens, "id_token"))] {
        assert_eq!((&token_claims["iat"], &token_claims["exp"]), (&json!(at_s), &json!(at_s + 600)));
    }
    assert_eq!(claims(str_field(&tokens, "id_token"))["auth_time"], at_s);
    let use_token = async || node.with_token(access, "GET", "/api/v1/orders", &Value::Null).await;
    clock.advance(599_000);
    use_token().await.expect(200);
    clock.advance(1_000);
    use_token().await.problem(401, "token-expired");

    node.buyer("POST", "/api/v1/payments/webhook", &json!({})).await.expect(200);
    assert_eq!(webhook_time_ms.load(Ordering::Relaxed), WALL_MS + 600_001);
}
