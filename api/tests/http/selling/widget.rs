//! The list of sites that may embed the widget, and the cross-origin access that it grants.

use serde_json::{Value, json};

use crate::identity::accounts::invite_member;
use crate::selling::live::{connect, receive_json, send_json, serve};
use crate::support::{Fixture, Node, TestResponse, id};

const OURS: &str = "https://www.theatre.example";
const THEIRS: &str = "https://club.example";
const UNLISTED: &str = "https://elsewhere.example";

async fn organization(node: &Node) -> String {
    id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0])
}

fn sites_path(organization: &str) -> String {
    format!("/api/v1/organizations/{organization}/sites")
}

/// Two organizations, each with its own fixture and its own listed site.
struct TwoOrganizations {
    node: Node,
    organization: String,
    ours: Fixture,
    theirs: Fixture,
}

async fn two_organizations() -> TwoOrganizations {
    let node = Node::start().await;
    let organization = organization(&node).await;
    let ours = Fixture::build(&node).await;
    node.staff("PUT", &sites_path(&organization), &json!({"origins": [OURS]})).await.expect(200);
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    let theirs = Fixture::build_with(&node, key).await;
    node.with_token(key, "PUT", &sites_path(&id(&other)), &json!({"origins": [THEIRS]})).await.expect(200);
    node.with_token(key, "PUT", &sites_path(&organization), &json!({"origins": [THEIRS]}))
        .await
        .problem(404, "not-found");
    node.with_token(key, "GET", &sites_path(&organization), &Value::Null).await.problem(404, "not-found");
    TwoOrganizations { node, organization, ours, theirs }
}

/// Whether CORS lets a page of this origin read the response.
fn is_readable(response: &TestResponse, origin: &str) -> bool {
    assert!(!response.headers.contains_key("access-control-allow-credentials"));
    response.headers.get("access-control-allow-origin").is_some_and(|allowed| allowed == origin)
}

async fn preflight(node: &Node, origin: &str, method: &str, path: &str) -> TestResponse {
    node.request("OPTIONS", path, &[("origin", origin), ("access-control-request-method", method)], &Value::Null).await
}

async fn get(node: &Node, origin: &str, path: &str) -> TestResponse {
    node.request("GET", path, &[("origin", origin)], &Value::Null).await
}

#[tokio::test]
async fn sites_are_stored_as_normalized_origins() {
    let node = Node::start().await;
    let path = sites_path(&organization(&node).await);
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200), json!({"origins": []}));
    let typed = [
        " HTTPS://WWW.Theatre.Example:443/ ",
        "https://www.theatre.example",
        "https://bühne.example",
        "http://localhost:3000",
        "http://127.0.0.1:80",
        "http://[0:0:0:0:0:0:0:1]:8080",
        "https://[::1]",
    ];
    let stored = json!({"origins": ["http://127.0.0.1", "http://[::1]:8080", "http://localhost:3000", "https://[::1]",
        "https://www.theatre.example", "https://xn--bhne-0ra.example"]});
    assert_eq!(node.staff("PUT", &path, &json!({"origins": typed})).await.expect(200), stored);

    let wrong = [
        "",
        "*",
        "null",
        "theatre.example",
        "https://",
        "https://*.theatre.example",
        "https://theatre.example/tickets",
        "https://theatre.example?x",
        "https://ada@theatre.example",
        "https://theatre.example:0",
        "https://theatre.example:65536",
        "https://the atre.example",
        "ftp://theatre.example",
        "http://127.1",
    ];
    for text in wrong {
        let rejected = node.staff("PUT", &path, &json!({"origins": [OURS, text]})).await.problem(422, "rule-violated");
        assert_eq!(rejected["pointer"], "/origins/1", "{text}");
    }
    let many = |n| json!({"origins": (0..n).map(|n| format!("https://{n}.example")).collect::<Vec<_>>()});
    node.staff("PUT", &path, &many(booking::limits::SITES_MAX + 1)).await.problem(422, "rule-violated");
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200), stored);
    node.staff("PUT", &path, &many(booking::limits::SITES_MAX)).await.expect(200);
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let documented = &document["components"]["schemas"]["Sites"]["properties"]["origins"]["maxItems"];
    assert_eq!(*documented, booking::limits::SITES_MAX);
}

#[tokio::test]
async fn a_site_lists_only_the_programme_of_the_organization_that_listed_it() {
    let TwoOrganizations { node, organization, .. } = two_organizations().await;
    assert_eq!(get(&node, OURS, "/api/v1/widget").await.expect(200)["organization"], organization);
    let search = format!("/api/v1/search?organization={organization}");
    assert!(is_readable(&get(&node, OURS, &search).await, OURS));
    assert!(!is_readable(&get(&node, OURS, "/api/v1/search").await, OURS));
    for origin in [THEIRS, UNLISTED] {
        assert!(!is_readable(&get(&node, origin, &search).await, origin));
        let refused = get(&node, origin, &format!("/api/v1/widget?organization={organization}")).await;
        assert!(refused.status == 403 && is_readable(&refused, origin));
    }
}

#[tokio::test]
async fn a_site_reads_and_holds_only_for_the_organization_that_listed_it() {
    let TwoOrganizations { node, organization, ours, .. } = two_organizations().await;
    let body = json!({"places": ["1-1"]});
    let placed = node.request("POST", &ours.holds_path(), &[("origin", OURS)], &body).await;
    assert!(is_readable(&placed, OURS));
    let placed = placed.expect(201);
    let hold = format!("/api/v1/holds/{}", id(&placed));
    let showtime = format!("/api/v1/showtimes/{}", ours.showtime);
    let routes = [
        ("GET", format!("/api/v1/events/{}/showtimes", ours.event)),
        ("GET", format!("/api/v1/showtimes?event={}", ours.event)),
        ("GET", format!("/api/v1/venues/{}", ours.venue)),
        ("GET", format!("/api/v1/plans/{}/geometry", ours.plan)),
        ("GET", format!("{showtime}/availability")),
        ("GET", format!("{showtime}/seats")),
        ("GET", showtime.clone()),
        ("GET", hold.clone()),
        ("POST", format!("{hold}/extend")),
        ("DELETE", hold),
    ];
    for (method, path) in &routes {
        for origin in [OURS, THEIRS, UNLISTED] {
            let preflight_response = preflight(&node, origin, method, path).await;
            let headers = [("origin", origin), ("x-hold-token", placed["token"].as_str().unwrap())];
            let response = node.request(method, path, &headers, &Value::Null).await;
            let open = origin == OURS;
            assert_eq!(
                (is_readable(&preflight_response, origin), is_readable(&response, origin)),
                (open, open),
                "{origin} {path}"
            );
            assert_eq!(preflight_response.status == 204, open);
            assert!(!open || response.status == 200, "{method} {path}");
        }
    }
    let change = preflight(&node, OURS, "PATCH", &format!("/api/v1/holds/{}", id(&placed))).await;
    assert!(is_readable(&change, OURS) && change.header("access-control-allow-methods").contains("PATCH"));
    assert!(!is_readable(&preflight(&node, THEIRS, "POST", &ours.holds_path()).await, THEIRS));
    assert!(!is_readable(&get(&node, THEIRS, &showtime.replace("sht_", "sht%5F")).await, THEIRS));

    node.staff("PUT", &sites_path(&organization), &json!({"origins": []})).await.expect(200);
    assert!(!is_readable(&get(&node, OURS, &showtime).await, OURS));
}

#[tokio::test]
async fn a_listed_site_gets_nothing_private() {
    let TwoOrganizations { node, organization, ours, .. } = two_organizations().await;
    let showtime = format!("/api/v1/showtimes/{}", ours.showtime);
    let closed = [
        ("GET", "/api/v1/orders".to_owned()),
        ("POST", "/api/v1/orders".to_owned()),
        ("GET", "/api/v1/account".to_owned()),
        ("POST", "/api/v1/sessions".to_owned()),
        ("GET", "/api/v1/search".to_owned()),
        ("GET", sites_path(&organization)),
        ("GET", ours.holds_path()),
        ("DELETE", showtime.clone()),
    ];
    for (method, path) in &closed {
        assert!(!is_readable(&preflight(&node, OURS, method, path).await, OURS), "{method} {path}");
        assert!(!is_readable(&node.request(method, path, &[("origin", OURS)], &Value::Null).await, OURS), "{path}");
    }
    assert!(
        !preflight(&node, OURS, "GET", &showtime).await.header("access-control-allow-headers").contains("authoriz")
    );

    // Staff can see an archived event, but an embedding page cannot read the response, even with staff credentials.
    node.staff("PATCH", &format!("/api/v1/events/{}", ours.event), &json!({"state": "archived"})).await.expect(200);
    let owner = invite_member(&node, &node.key, &organization, "owner@example.org", "owner").await;
    let key = format!("Bearer {}", node.key);
    for credentials in [("cookie", owner.cookie.as_str()), ("authorization", &key)] {
        let response = node.request("GET", &showtime, &[("origin", OURS), credentials], &Value::Null).await;
        assert_eq!((response.status.as_u16(), is_readable(&response, OURS)), (200, false));
    }
    let hidden = get(&node, OURS, &showtime).await;
    assert_eq!((hidden.status.as_u16(), is_readable(&hidden, OURS)), (404, true));
    let first = format!("/api/v1/events/{}/widget", ours.event);
    node.staff("GET", &first, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn the_widget_learns_whether_its_site_is_listed() {
    let TwoOrganizations { node, organization, ours, .. } = two_organizations().await;
    let path = format!("/api/v1/events/{}/widget", ours.event);
    let brand = format!("/api/v1/organizations/{organization}");
    node.staff("PATCH", &brand, &json!({"accent": "#0b6b4f"})).await.expect(200);
    let payment = node.staff("GET", &format!("{brand}/payment-method"), &json!(null)).await.expect(200);
    let settings = json!({"title": "Play", "accent": "#0b6b4f", "nodes": ["http://localhost"],
        "organization": organization, "payment": payment});
    assert_eq!(get(&node, OURS, &path).await.expect(200), settings);
    for origin in [THEIRS, UNLISTED, "null"] {
        let response = get(&node, origin, &path).await;
        response.problem(403, "cross-origin");
        assert!(is_readable(&response, origin));
    }
    // The operator's `allowed_origins` apply to all organizations.
    let open = node.reconfigured(|config| config.allowed_origins = vec![UNLISTED.to_owned()]);
    assert_eq!(get(&open, UNLISTED, &path).await.expect(200), settings);
}

#[tokio::test]
async fn a_site_subscribes_only_to_published_showtimes_of_its_organization() {
    let TwoOrganizations { node, ours, theirs, .. } = two_organizations().await;
    let (address, _stop) = serve(&node).await;
    let rejected = connect(&address, &[("origin", UNLISTED)]).await.unwrap_err();
    assert!(matches!(rejected, tokio_tungstenite::tungstenite::Error::Http(response) if response.status() == 403));
    let mut draft = crate::support::showtime(&ours.plan);
    draft["state"] = json!("draft");
    let draft = node.staff("POST", &format!("/api/v1/events/{}/showtimes", ours.event), &draft).await.expect(201);

    let key = format!("Bearer {}", node.key);
    let mut page = connect(&address, &[("origin", OURS), ("authorization", &key)]).await.unwrap();
    for hidden in [theirs.showtime, id(&draft)] {
        send_json(&mut page, json!({"subscribe": {"showtime": hidden}})).await;
        assert_eq!(receive_json(&mut page).await["error"]["code"], "not-found");
    }
    send_json(&mut page, json!({"subscribe": {"showtime": ours.showtime}})).await;
    assert!(receive_json(&mut page).await.get("subscribed").is_some());
    node.buyer("POST", &ours.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    assert_eq!(receive_json(&mut page).await["changes"].as_array().unwrap().len(), 1);
}
