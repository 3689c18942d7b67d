//! The audit log: it records actions of staff and API clients, and only owners and operators can read it.

use std::sync::Arc;
use std::time::Duration;

use raft::ManualClock;
use serde_json::{Value, json};

use crate::identity::accounts::{invite_member, register};
use crate::support::{Fixture, Node, id};

async fn first_organization(node: &Node) -> String {
    let organizations = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    id(&organizations["items"][0])
}

fn actions(page: &Value) -> Vec<&str> {
    page["items"].as_array().unwrap().iter().map(|entry| entry["action"].as_str().unwrap()).collect()
}

#[tokio::test]
async fn owners_can_read_filter_and_export_the_audit_log() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let organization = first_organization(&node).await;
    let owner = invite_member(&node, &node.key, &organization, "ada@example.org", "owner").await;
    let block = json!({"showtimes": [fixture.showtime], "places": ["1-1", "1-2"], "reason": "camera"});
    let headers = [("cookie", owner.cookie()), ("sec-fetch-site", "same-origin"), ("x-request-id", "a-request-of-ada")];
    node.request("POST", "/api/v1/blocks", &headers, &block).await.expect(200);
    node.buyer("POST", &fixture.holds_path(), &json!({"best_available": {"quantity": 2}})).await.expect(201);

    let read = async |query: &str| {
        owner.request(&node, "GET", &format!("/api/v1/audit{query}"), &Value::Null).await.expect(200)
    };
    let all = read("?limit=100").await;
    let newest = &all["items"][0];
    assert_eq!(actions(&all)[..3], ["places_blocked", "signed_in", "member_joined"], "buyers write nothing");
    let fields = ["actor_name", "count", "object", "name", "request_id"].map(|field| newest[field].clone());
    assert_eq!(fields, [json!("Ada"), json!(2), json!(fixture.showtime), json!("Play"), json!("a-request-of-ada")]);
    // Each entry has the hash of the previous one.
    let items = all["items"].as_array().unwrap();
    assert!(items.len() > 5 && items.windows(2).all(|pair| pair[0]["previous"] == pair[1]["hash"]));

    let found = read("?action=signed_in").await;
    assert_eq!((actions(&found), &found["items"][0]["actor"]), (vec!["signed_in"], &newest["actor"]));
    let by_ada = read(&format!("?actor={}", newest["actor"].as_str().unwrap())).await;
    assert_eq!(by_ada["items"].as_array().unwrap().len(), 3);
    assert_eq!(actions(&read(&format!("?object={}", fixture.event)).await), ["event_created"]);
    assert!(actions(&read("?from=2099-01-01T00:00:00Z").await).is_empty());
    assert!(actions(&read("?until=2001-01-01T00:00:00Z").await).is_empty());
    // Paging returns the same entries.
    let (mut pages, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = read(&format!("?limit=3{cursor}")).await;
        pages.extend(page["items"].as_array().unwrap().clone());
        let Some(next) = page["next_cursor"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(&pages, items);
    owner.request(&node, "GET", "/api/v1/audit?action=nonsense", &Value::Null).await.problem(400, "malformed-request");

    let table = owner.request(&node, "GET", "/api/v1/audit.csv?action=places_blocked", &Value::Null).await;
    let text = String::from_utf8(table.body).unwrap();
    assert_eq!(text.lines().count(), 2, "{text}");
    assert!(text.starts_with("number,at,") && text.contains(",Ada,places_blocked,"), "{text}");
}

#[tokio::test]
async fn only_operators_read_another_organizations_log() {
    let node = Node::start().await;
    let organization = first_organization(&node).await;
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = created["key"].as_str().unwrap();
    let theirs = node.with_token(key, "GET", "/api/v1/audit", &Value::Null).await.expect(200);
    assert_eq!(actions(&theirs), ["key_created"]);
    let all = format!("/api/v1/cluster/audit?organization={organization}");
    node.with_token(key, "GET", &all, &Value::Null).await.problem(403, "role-required");

    let operator = register(&node, "ada@example.org").await;
    let user = id(&operator.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200));
    operator.request(&node, "GET", &all, &Value::Null).await.problem(403, "role-required");
    node.staff("PUT", &format!("/api/v1/cluster/operators/{user}"), &Value::Null).await.expect(200);
    assert_eq!(actions(&operator.request(&node, "GET", &all, &Value::Null).await.expect(200)), ["key_created"]);
    operator.request(&node, "POST", "/api/v1/cluster/backup", &Value::Null).await;
    let cluster = operator.request(&node, "GET", "/api/v1/cluster/audit", &Value::Null).await.expect(200);
    assert_eq!(actions(&cluster), ["backup_taken", "operator_added", "organization_created", "organization_created"]);
    operator.request(&node, "GET", "/api/v1/audit", &Value::Null).await.problem(403, "role-required");
}

/// Waits for audit entries with this action and returns their `object_name`s. Entries about guessed credentials are
/// written in the background, after the response.
pub(crate) async fn wait_for_audited_names(node: &Node, action: &str) -> Vec<String> {
    let _serving = node.serve().await;
    loop {
        let next = node.cluster.applied() + 1;
        let page = node.staff("GET", &format!("/api/v1/audit?action={action}"), &Value::Null).await.expect(200);
        let entries = page["items"].as_array().unwrap();
        if !entries.is_empty() {
            return entries.iter().map(|entry| entry["object_name"].as_str().unwrap().to_owned()).collect();
        }
        node.cluster.wait_applied(next, Duration::from_secs(20)).await.unwrap();
    }
}

#[tokio::test]
async fn password_guessing_against_staff_is_logged_once() {
    let node = Node::start().await;
    let organization = first_organization(&node).await;
    invite_member(&node, &node.key, &organization, "ada@example.org", "staff").await;
    register(&node, "grace@example.org").await;
    for email in ["ada@example.org", "grace@example.org"] {
        let body = json!({"email": email, "password": "not the password"});
        for _ in 0..12 {
            node.buyer("POST", "/api/v1/sessions", &body).await;
        }
        node.buyer("POST", "/api/v1/sessions", &body).await.problem(429, "rate-limited");
    }
    assert_eq!(wait_for_audited_names(&node, "password_guessed").await, ["Ada"]);
}

#[tokio::test]
async fn audit_entries_expire_after_the_retention_period() {
    let clock = Arc::new(ManualClock::new(1_800_000_000_000));
    let node = Node::start_with_config(clock.clone(), |config| config.audit_retention = Duration::from_hours(24)).await;
    Fixture::build(&node).await;
    clock.advance(24 * 3_600_000 + 1);
    node.staff("POST", "/api/v1/events", &json!({"title": "New"})).await.expect(201);
    let _serving = node.serve().await;
    loop {
        let next = node.cluster.applied() + 1;
        let all = node.staff("GET", "/api/v1/audit", &Value::Null).await.expect(200);
        if actions(&all) == ["event_created"] {
            break;
        }
        node.cluster.wait_applied(next, Duration::from_secs(20)).await.unwrap();
    }
}

#[tokio::test]
async fn an_owner_transfers_ownership_in_one_step() {
    let node = Node::start().await;
    let organization = first_organization(&node).await;
    let ada = invite_member(&node, &node.key, &organization, "ada@example.org", "owner").await;
    let grace = invite_member(&node, &node.key, &organization, "grace@example.org", "scanner").await;
    let user = id(&grace.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200));
    let path = format!("/api/v1/organizations/{organization}/members/{user}/ownership");
    grace.request(&node, "POST", &path, &Value::Null).await.problem(403, "role-required");
    node.staff("POST", &path, &Value::Null).await.problem(409, "conflict");
    assert_eq!(ada.request(&node, "POST", &path, &Value::Null).await.expect(200)["role"], "owner");
    ada.request(&node, "POST", &path, &Value::Null).await.problem(403, "role-required");
    let page = grace.request(&node, "GET", "/api/v1/audit", &Value::Null).await.expect(200);
    assert_eq!(actions(&page)[0], "ownership_transferred");
}

#[tokio::test]
async fn a_key_shows_its_last_use_and_prefix() {
    let node = Node::start().await;
    let _serving = node.serve().await;
    let body = json!({"name": "till", "scopes": ["read"], "expires_at": "2099-01-01T00:00:00Z"});
    let created = node.staff("POST", "/api/v1/keys", &body).await.expect(201);
    let secret = created["secret"].as_str().unwrap();
    let find = async || {
        let keys = node.staff("GET", "/api/v1/keys", &Value::Null).await.expect(200);
        keys["items"].as_array().unwrap().iter().find(|key| key["id"] == created["id"]).unwrap().clone()
    };
    let before = find().await;
    assert_eq!((&before["last_used_at"], &before["expires_at"]), (&Value::Null, &json!("2099-01-01T00:00:00.000Z")));
    assert!(secret.starts_with(before["prefix"].as_str().unwrap()) && before["prefix"].as_str().unwrap().len() == 8);
    node.with_token(secret, "GET", "/api/v1/orders", &Value::Null).await.expect(200);
    loop {
        let next = node.cluster.applied() + 1;
        if !find().await["last_used_at"].is_null() {
            break;
        }
        node.cluster.wait_applied(next, Duration::from_secs(20)).await.unwrap();
    }
}

#[tokio::test]
async fn an_entry_says_what_changed() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let mut tiers = crate::support::showtime("")["price_tiers"].clone();
    tiers[0]["price"]["amount"] = json!(5_000);
    let change = json!({"starts_at": "2099-01-02T19:00:00Z", "price_tiers": tiers});
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &change).await.expect(200);
    let change = json!({"title": "Replay", "description": "Long."});
    node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &change).await.expect(200);
    let query = "?action=showtime_changed,event_changed";
    let page = node.staff("GET", &format!("/api/v1/audit{query}"), &Value::Null).await.expect(200);
    let [event, showtime] = &page["items"].as_array().unwrap()[..] else { panic!("{page}") };
    assert_eq!(showtime["performance"]["zone"], "Europe/Berlin");
    let title = json!({"field": "title", "before": {"text": "Play"}, "after": {"text": "Replay"}});
    assert_eq!(event["changes"], json!([title, {"field": "description"}]));
    assert_eq!(showtime["changes"][0]["after"]["time"], showtime["performance"]["starts_at"]);
    let csv =
        String::from_utf8(node.staff("GET", &format!("/api/v1/audit.csv{query}"), &Value::Null).await.body).unwrap();
    assert!(csv.contains("price (All): 45.00 EUR -> 50.00 EUR"), "{csv}");
}
