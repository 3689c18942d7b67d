//! What counts as the same request under one idempotency key.

use axum::body::Body;
use axum::http::Request;

use crate::identity::accounts::latest_link;
use crate::support::{Fixture, Node, TestResponse, id};

const KEY: &str = "sixteen-characters-or-more";
const ORGANIZATIONS: &str = "/api/v1/organizations";

/// Posts `body` byte for byte with the idempotency key [`KEY`].
async fn post(node: &Node, path: &str, body: &str) -> TestResponse {
    let request = Request::post(path).header("idempotency-key", KEY).header("content-type", "application/json");
    let request = request.header("authorization", format!("Bearer {}", node.key));
    node.send(request.body(Body::from(body.to_owned())).unwrap()).await
}

#[tokio::test]
async fn reformatted_json_is_the_same_request() {
    let node = Node::start().await;
    let holds = Fixture::build(&node).await.holds_path();
    let first = post(&node, &holds, r#"{"places": ["1-1", "1-2"], "areas": [{"quantity": 2, "area": "GA"}]}"#).await;
    for same in [
        r#"{"areas":[{"area":"GA","quantity":2}],"places":["1-1","1-2"]}"#,
        "\n{\t\"places\" : [\"1-1\",\r\n \"1-\\u0032\"], \"areas\": [ {\"area\": \"GA\", \"quantity\": 2} ] }\n",
    ] {
        let again = post(&node, &holds, same).await;
        assert_eq!((id(&again.expect(201)), again.header("idempotency-replayed")), (id(&first.expect(201)), "true"));
    }
    for other in [
        r#"{"places": ["1-2", "1-1"], "areas": [{"quantity": 2, "area": "GA"}]}"#,
        r#"{"places": ["1-1", "1-2"], "areas": [{"quantity": 3, "area": "GA"}]}"#,
    ] {
        post(&node, &holds, other).await.problem(422, "idempotency-key-reused");
    }

    post(&node, ORGANIZATIONS, r#"{"name": "Up stairs"}"#).await.expect(201);
    post(&node, ORGANIZATIONS, r#"{"name": "Upstairs"}"#).await.problem(422, "idempotency-key-reused");
}

#[tokio::test]
async fn reformatted_json_with_a_password_is_the_same_request() {
    let node = Node::start().await;
    post(&node, "/api/v1/account/links", r#"{"email": "ada@example.org"}"#).await.expect(202);
    let (token, _) = latest_link(&node, "ada@example.org").await;
    let follow = async |body: String| post(&node, "/api/v1/account/links/follow", &body).await;
    follow(format!(r#"{{"token": "{token}", "name": "Ada", "password": "seven quiet herons"}}"#)).await.expect(200);
    follow(format!(r#"{{"password":"seven quiet herons","token":"{token}","name":"Ada"}}"#)).await.expect(200);
    let other = follow(format!(r#"{{"token": "{token}", "name": "Ada", "password": "eight quiet herons"}}"#)).await;
    other.problem(422, "idempotency-key-reused");
}
