//! An upgraded node in a cluster that still follows the released rules.

use std::sync::Arc;

use raft::SystemClock;
use serde_json::{Value, json};

use crate::support::{Node, id};

/// Not with 503, after which a proxy would try the other nodes and avoid each of them.
#[tokio::test]
async fn what_needs_newer_rules_is_refused_as_a_conflict() {
    let node = Node::start_under(booking::FIRST_RULES_VERSION, Arc::new(SystemClock), |_| {}).await;
    let organizations = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let retention = format!("/api/v1/organizations/{}/retention", id(&organizations["items"][0]));
    for (method, path, body) in [
        ("PUT", retention.as_str(), json!({ "months": 12 })),
        ("GET", "/api/v1/reports", Value::Null),
        ("GET", "/api/v1/changes", Value::Null),
    ] {
        let refused = node.staff(method, path, &body).await.problem(409, "conflict");
        assert_eq!(refused["reason"], "upgrade-in-progress", "{path}");
    }
}
