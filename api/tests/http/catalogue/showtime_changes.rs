//! Previewing, applying and undoing changes to showtimes.

use serde_json::{Value, json};

use crate::identity::owners::notices;
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, id};

const CHANGES: &str = "/api/v1/showtime-changes";

/// The preview, and the body that applies it.
async fn preview(node: &Node, fixture: &Fixture, patch: Value) -> (Value, Value) {
    let mut body = json!({"showtimes": [{"id": fixture.showtime, "patch": patch}]});
    let preview = node.staff("POST", &format!("{CHANGES}/preview"), &body).await.expect(200);
    body["fingerprint"] = preview["fingerprint"].clone();
    (preview, body)
}

#[tokio::test]
async fn the_preview_has_the_real_email_and_the_change_waits() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1", "1-2"], "ada").await;
    let patch = json!({"starts_at": "2099-03-19T18:30:00Z", "reason": "Illness"});
    let (shown, body) = preview(&node, &fixture, patch.clone()).await;
    let (row, text) = (&shown["showtimes"][0], shown["email"]["text"].as_str().unwrap().replace('\n', " "));
    assert_eq!(json!([row["sold"], row["delayed"], row["changes"][0]["field"]]), json!([2, true, "starts_at"]));
    assert!(["1 January 2099", "19 March 2099", "Illness"].iter().all(|part| text.contains(part)), "{text}");
    assert!(!shown.to_string().contains("uht_") && shown["customers"]["by_email"] == 1);
    assert_eq!(shown["has_mail_server"], false);
    assert_eq!(shown["customers"]["to_phone"][0]["email"], "ada@example.org");

    let headers =
        [("authorization", &*format!("Bearer {}", node.key)), ("idempotency-key", "a-change-that-is-retried")];
    let applied = node.request("POST", CHANGES, &headers, &body).await.expect(200);
    assert_eq!(node.request("POST", CHANGES, &headers, &body).await.expect(200), applied);
    assert_eq!(node.staff("GET", CHANGES, &Value::Null).await.expect(200)["changes"], json!([applied["pending"]]));
    let undo = format!("{CHANGES}/{}/undo", id(&applied["pending"]));
    let foreign = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let foreign = foreign["key"].as_str().unwrap();
    node.with_token(foreign, "POST", &undo, &Value::Null).await.expect(409);
    node.with_token(foreign, "POST", &format!("{CHANGES}/preview"), &body).await.expect(404);
    assert_eq!(node.with_token(foreign, "GET", CHANGES, &Value::Null).await.expect(200)["changes"], json!([]));
    node.staff("POST", &undo, &Value::Null).await.expect(204);
    assert_eq!(node.staff("POST", CHANGES, &body).await.expect(409)["reason"], "preview-outdated");
    assert_eq!(notices(&node, "New date").await, []);

    let applied = node.staff("POST", CHANGES, &preview(&node, &fixture, patch).await.1).await.expect(200);
    let completed = node.staff("POST", &format!("{CHANGES}/{}/complete", id(&applied["pending"])), &Value::Null).await;
    assert!(completed.status.is_success());
    tick(&node).await;
    let sent = notices(&node, shown["email"]["subject"].as_str().unwrap()).await;
    assert_eq!(sent[0].1.split("http").next(), text.split("http").next());
}

#[tokio::test]
async fn a_cancelled_showtime_goes_ahead_and_a_catalogue_key_learns_nothing_of_buyers() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"], "ada").await;
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    assert_eq!(node.staff("PATCH", &path, &json!({"state": "cancelled"})).await.expect(200)["state"], "cancelled");
    let (shown, mut body) = preview(&node, &fixture, json!({"state": "on_sale"})).await;
    assert_eq!(shown["email"]["subject"], "Going ahead after all: Play");

    let key =
        node.staff("POST", "/api/v1/keys", &json!({"name": "Website", "scopes": ["catalogue"]})).await.expect(201);
    let key = key["secret"].as_str().unwrap();
    let hidden = node.with_token(key, "POST", &format!("{CHANGES}/preview"), &body).await.expect(200);
    assert!(hidden["email"].is_null() && hidden["customers"].is_null());
    assert_eq!(node.with_token(key, "POST", CHANGES, &body).await.expect(200), json!({"pending": null}));
    sell(&node, &fixture, &["1-2"], "ben").await;
    body["refunds"] = json!("full");
    node.with_token(key, "POST", CHANGES, &body).await.expect(403);
}
