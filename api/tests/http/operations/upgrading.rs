//! An upgraded node in a cluster whose other nodes know only older rules.

use std::sync::Arc;

use booking::{Command, OLDEST_WRITABLE_RULES, Request};
use raft::SystemClock;
use serde_json::json;
use storage::MemDisk;

use crate::identity::issuer::add_member;
use crate::support::{Node, cluster_at};

/// The status must not be 503, which would make a proxy try every other node and mark each one as unhealthy.
#[tokio::test]
async fn requests_that_need_newer_rules_get_a_conflict() {
    let node = Node::start_with_rules(OLDEST_WRITABLE_RULES, Arc::new(SystemClock), |_| {}).await;
    let owner = add_member(&node, "ada@example.org", "owner").await;
    let confirmation = owner.confirm(&node).await;
    let headers = [("cookie", owner.cookie()), ("sec-fetch-site", "same-origin"), ("x-confirmation", &confirmation)];
    let key = json!({"name": "Website", "scopes": ["read"]});
    let key = node.request("POST", "/api/v1/keys", &headers, &key).await.expect(201);
    assert_eq!(key.get("made_by"), None);
    let path = format!("/api/v1/organizations/{}/access-takeovers", key["organization"].as_str().unwrap());
    let problem = node.request("POST", &path, &headers, &json!({"ids": [key["id"]]})).await.problem(409, "conflict");
    assert_eq!(problem["reason"], "upgrade-in-progress");
}

#[tokio::test]
async fn nothing_is_written_under_rules_that_only_replay() {
    let cluster = cluster_at(Arc::new(SystemClock), OLDEST_WRITABLE_RULES - 1, MemDisk::new()).await;
    cluster.initialize().await.unwrap();
    let refused = cluster.propose(None, Request::from_node(Command::Tick)).await;
    assert!(matches!(refused, Err(raft::Error::UpgradeInProgress)), "{refused:?}");
}
