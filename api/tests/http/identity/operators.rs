//! Operators cannot be locked out, and API keys and clients end for good with the cluster secret that they came from.

use raft::{FormerSecret, Secret};
use serde_json::{Value, json};

use crate::identity::accounts::{PASSWORD, invite_member, latest_link};
use crate::support::{Node, SECRET, TestResponse, id};

const NEXT_SECRET: &str = "the next secret for tests only";
const NEW_KEY: &str = "/api/v1/cluster/keys";

async fn first(node: &Node, path: &str) -> Value {
    node.staff("GET", path, &Value::Null).await.expect(200)["items"][0].clone()
}

async fn new_key(node: &Node, secret: &str) -> TestResponse {
    node.request("POST", NEW_KEY, &[("x-cluster-secret", secret)], &json!({"name": "spare"})).await
}

/// The same node after the cluster secret was changed. The former one is valid until `until_ms`, or has been removed.
fn rotated(node: &Node, until_ms: Option<u64>) -> Node {
    node.reconfigured(|config| {
        config.secret = NEXT_SECRET.into();
        let former = |until_ms| FormerSecret { secret: Secret::new(SECRET.as_bytes()).unwrap(), until_ms };
        config.former_secrets = until_ms.map(former).into_iter().collect();
    })
}

#[tokio::test]
async fn only_operators_revoke_keys_and_clients_of_the_cluster() {
    let node = Node::start().await;
    let organization = id(&first(&node, "/api/v1/organizations").await);
    let owner = invite_member(&node, &node.key, &organization, "ada@example.org", "owner").await;
    let key = format!("/api/v1/keys/{}", id(&first(&node, "/api/v1/keys").await));
    let client = json!({"name": "Backups", "scopes": ["cluster"], "confidential": true});
    let client = format!("/api/v1/clients/{}", id(&node.staff("POST", "/api/v1/clients", &client).await.expect(201)));
    for (method, path, body) in
        [("DELETE", &key, Value::Null), ("DELETE", &client, Value::Null), ("PATCH", &client, json!({"scopes": []}))]
    {
        assert_eq!(owner.request(&node, method, path, &body).await.problem(403, "role-required")["scope"], "cluster");
    }
    let ordinary = node.staff("POST", "/api/v1/keys", &json!({"name": "Shop", "scopes": ["read"]})).await.expect(201);
    owner.request(&node, "DELETE", &format!("/api/v1/keys/{}", id(&ordinary)), &Value::Null).await.expect(204);

    let user = id(&owner.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200));
    node.staff("PUT", &format!("/api/v1/cluster/operators/{user}"), &Value::Null).await.expect(200);
    for path in [&key, &client] {
        owner.request(&node, "DELETE", path, &Value::Null).await.expect(204);
    }
}

#[tokio::test]
async fn the_secret_creates_a_key_after_the_last_was_revoked() {
    let mut node = Node::start().await;
    let revoked = first(&node, "/api/v1/keys").await;
    node.staff("DELETE", &format!("/api/v1/keys/{}", id(&revoked)), &Value::Null).await.expect(204);
    let secret = ("x-cluster-secret", SECRET);
    let again = node.request("POST", "/api/v1/cluster/init", &[secret], &json!({"organization": "House"})).await;
    assert!(again.problem(409, "conflict")["detail"].as_str().unwrap().contains("new-key"));

    let body = json!({"name": "spare"});
    node.buyer("POST", NEW_KEY, &body).await.problem(401, "token-missing");
    new_key(&node, "wrong").await.problem(401, "token-invalid");
    let forwarded = [secret, ("x-forwarded-for", "192.0.2.1")];
    node.request("POST", NEW_KEY, &forwarded, &body).await.problem(401, "token-invalid");
    let unknown = json!({"name": "spare", "organization": booking::ids::OrganizationId(7)});
    node.request("POST", NEW_KEY, &[secret], &unknown).await.problem(404, "not-found");

    let repeatable = [secret, ("idempotency-key", "0123456789abcdef0123456789abcdef")];
    let created = node.request("POST", NEW_KEY, &repeatable, &body).await.expect(201);
    assert_eq!(node.request("POST", NEW_KEY, &repeatable, &body).await.expect(201), created);
    assert_eq!((&created["organization"], &created["scopes"]), (&revoked["organization"], &revoked["scopes"]));
    created["secret"].as_str().unwrap().clone_into(&mut node.key);
    node.staff("GET", "/api/v1/cluster", &Value::Null).await.expect(200);
    let log = node.staff("GET", "/api/v1/audit?action=key_created", &Value::Null).await.expect(200);
    assert!(log["items"].as_array().unwrap().iter().any(|entry| entry["name"] == "spare"), "{log}");

    // A repeated request does not show a revoked key as new either.
    node.staff("DELETE", &format!("/api/v1/keys/{}", id(&created)), &Value::Null).await.expect(204);
    node.request("POST", NEW_KEY, &repeatable, &body).await.problem(409, "conflict");
}

#[tokio::test]
async fn an_invitation_makes_an_operator_only_if_an_operator_sent_it() {
    let node = Node::start().await;
    let organization = id(&first(&node, "/api/v1/organizations").await);
    let path = format!("/api/v1/organizations/{organization}/invitations");
    let invitation = json!({"email": "ada@example.org", "role": "owner", "operator": true});
    let owner = invite_member(&node, &node.key, &organization, "bob@example.org", "owner").await;
    owner.request(&node, "POST", &path, &invitation).await.problem(403, "role-required");

    let sent = node.staff("POST", &path, &invitation).await.expect(201);
    assert_eq!((&sent["operator"], &sent["by_email"]), (&json!(true), &json!(false)));
    assert_eq!(first(&node, "/api/v1/cluster/operators").await, Value::Null);
    assert_eq!(id(&sent), first(&node, "/api/v1/audit?action=operator_invited").await["object"]);
    let follow = json!({"token": latest_link(&node, "ada@example.org").await.0, "name": "Ada", "password": PASSWORD});
    assert_eq!(node.buyer("POST", "/api/v1/account/links/follow", &follow).await.expect(200)["operator"], true);
}

#[tokio::test]
async fn keys_and_clients_stay_expired_when_their_secret_is_removed() {
    let node = Node::start().await;
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let client = json!({"name": "Shop", "scopes": ["read"], "confidential": true});
    let client = node.staff("POST", "/api/v1/clients", &client).await.expect(201);
    let prefix = first(&node, "/api/v1/keys").await["prefix"].clone();
    let during = rotated(&node, Some(4_000_000_000_000));
    new_key(&during, SECRET).await.problem(401, "token-invalid");
    let next_key = new_key(&during, NEXT_SECRET).await.expect(201)["secret"].as_str().unwrap().to_owned();

    for (mut node, is_expired, prefix) in [
        (during, false, &prefix),
        (rotated(&node, Some(1)), true, &prefix),
        (rotated(&node, None), true, &json!("usk_")),
    ] {
        for key in [node.key.as_str(), other["key"].as_str().unwrap()] {
            let response = node.with_token(key, "GET", "/api/v1/keys", &Value::Null).await;
            assert_eq!(response.status, if is_expired { 401 } else { 200 });
        }
        let form = format!("token=x&client_id={}&client_secret={}", id(&client), client["secret"].as_str().unwrap());
        let revoke =
            axum::http::Request::post("/oauth/revoke").header("content-type", "application/x-www-form-urlencoded");
        assert_eq!(node.send(revoke.body(form.into()).unwrap()).await.status, if is_expired { 401 } else { 200 });

        node.key.clone_from(&next_key);
        let listed = first(&node, "/api/v1/keys").await;
        assert_eq!((&listed["expired"], &listed["prefix"]), (&json!(is_expired), prefix));
        assert_eq!(first(&node, "/api/v1/clients").await["secret_expired"], is_expired);
    }
}
