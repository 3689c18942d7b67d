//! A cluster that was founded with clocks ten minutes ahead, and stays so for weeks: what others reckon with goes by their clocks.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use api::payments::{Call, Heard, Payments};
use raft::ManualClock;
use serde_json::{Value, json};

use crate::factor::{code, set_up, sign_in};
use crate::issuer::{claims, member, registered, said, text};
use crate::support::Node;

const WALL_MS: u64 = 1_763_800_000_000;
const AHEAD_MS: u64 = 600_000;

#[tokio::test]
async fn what_others_reckon_with_goes_by_their_clocks() {
    let clock = Arc::new(ManualClock::new(WALL_MS + AHEAD_MS));
    let heard_at_ms = Arc::new(AtomicU64::new(0));
    let hear = heard_at_ms.clone();
    let listen = Arc::new(move |call: &Call<'_>| {
        hear.store(call.now_ms, Ordering::Relaxed);
        Ok(Heard::Nothing)
    });
    let node = Node::start_with(
        clock.clone(),
        Some(Payments { method: "mock".into(), listen, least_amount: Vec::new(), is_test: false }),
    )
    .await;
    let till = registered(&node).await;
    clock.jump(WALL_MS);
    clock.pass(1);
    assert!(node.cluster.now_ms() > WALL_MS + AHEAD_MS / 2);

    let ada = member(&node, "ada@example.org", "staff").await;
    let (secret, _) = set_up(&node, &ada).await;
    sign_in(&node, "ada@example.org", Some(&code(&node, &secret, 1))).await.expect(201);

    let tokens = said(&till.redeem(&node, &till.allowed(&node, &ada).await).await, 200);
    let (access, at_s) = (text(&tokens, "access_token"), WALL_MS / 1_000);
    for says in [claims(access), claims(text(&tokens, "id_token"))] {
        assert_eq!((&says["iat"], &says["exp"]), (&json!(at_s), &json!(at_s + 600)));
    }
    assert_eq!(claims(text(&tokens, "id_token"))["auth_time"], at_s);
    let works = async || node.with(access, "GET", "/api/v1/orders", &Value::Null).await;
    clock.pass(599_000);
    works().await.expect(200);
    clock.pass(1_000);
    works().await.problem(401, "token-expired");

    node.buyer("POST", "/api/v1/payments/webhook", &json!({})).await.expect(200);
    assert_eq!(heard_at_ms.load(Ordering::Relaxed), WALL_MS + 600_001);
}
