//! The sites that may embed the widget: the list, and what it opens to their pages.

use serde_json::{Value, json};

use crate::accounts::invited;
use crate::live::{connect, hear_json, say, serve};
use crate::support::{Answer, House, Node, id};

const OURS: &str = "https://www.theatre.example";
const THEIRS: &str = "https://club.example";
const UNLISTED: &str = "https://elsewhere.example";

async fn organization(node: &Node) -> String {
    id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0])
}

fn sites(organization: &str) -> String {
    format!("/api/v1/organizations/{organization}/sites")
}

/// Two organizations, each with a house and a site of its own.
struct Two {
    node: Node,
    organization: String,
    ours: House,
    theirs: House,
}

async fn two() -> Two {
    let node = Node::start().await;
    let organization = organization(&node).await;
    let ours = House::build(&node).await;
    node.staff("PUT", &sites(&organization), &json!({"origins": [OURS]})).await.expect(200);
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    let theirs = House::build_with(&node, key).await;
    node.with(key, "PUT", &sites(&id(&other)), &json!({"origins": [THEIRS]})).await.expect(200);
    node.with(key, "PUT", &sites(&organization), &json!({"origins": [THEIRS]})).await.problem(404, "not-found");
    node.with(key, "GET", &sites(&organization), &Value::Null).await.problem(404, "not-found");
    Two { node, organization, ours, theirs }
}

/// Whether a browser shows the answer to a page of this origin.
fn is_readable(answer: &Answer, origin: &str) -> bool {
    assert!(!answer.headers.contains_key("access-control-allow-credentials"));
    answer.headers.get("access-control-allow-origin").is_some_and(|allowed| allowed == origin)
}

async fn preflight(node: &Node, origin: &str, method: &str, path: &str) -> Answer {
    node.ask("OPTIONS", path, &[("origin", origin), ("access-control-request-method", method)], &Value::Null).await
}

async fn get(node: &Node, origin: &str, path: &str) -> Answer {
    node.ask("GET", path, &[("origin", origin)], &Value::Null).await
}

#[tokio::test]
async fn sites_are_stored_as_browsers_name_them() {
    let node = Node::start().await;
    let path = sites(&organization(&node).await);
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
        let refused = node.staff("PUT", &path, &json!({"origins": [OURS, text]})).await.problem(422, "rule-violated");
        assert_eq!(refused["pointer"], "/origins/1", "{text}");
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
async fn a_site_reads_and_holds_only_for_the_organization_that_listed_it() {
    let Two { node, organization, ours, .. } = two().await;
    let body = json!({"places": ["1-1"]});
    let placed = node.ask("POST", &ours.holds(), &[("origin", OURS)], &body).await;
    assert!(is_readable(&placed, OURS));
    let placed = placed.expect(201);
    let hold = format!("/api/v1/holds/{}", id(&placed));
    let showtime = format!("/api/v1/showtimes/{}", ours.showtime);
    let routes = [
        ("GET", format!("/api/v1/events/{}/showtimes", ours.event)),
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
            let asked = preflight(&node, origin, method, path).await;
            let headers = [("origin", origin), ("x-hold-token", placed["token"].as_str().unwrap())];
            let answer = node.ask(method, path, &headers, &Value::Null).await;
            let open = origin == OURS;
            assert_eq!((is_readable(&asked, origin), is_readable(&answer, origin)), (open, open), "{origin} {path}");
            assert_eq!(asked.status == 204, open);
            assert!(!open || answer.status == 200, "{method} {path}");
        }
    }
    assert!(!is_readable(&preflight(&node, THEIRS, "POST", &ours.holds()).await, THEIRS));
    assert!(!is_readable(&get(&node, THEIRS, &showtime.replace("sht_", "sht%5F")).await, THEIRS));

    node.staff("PUT", &sites(&organization), &json!({"origins": []})).await.expect(200);
    assert!(!is_readable(&get(&node, OURS, &showtime).await, OURS));
}

#[tokio::test]
async fn a_listed_site_gets_nothing_private() {
    let Two { node, organization, ours, .. } = two().await;
    let showtime = format!("/api/v1/showtimes/{}", ours.showtime);
    let closed = [
        ("GET", "/api/v1/orders".to_owned()),
        ("POST", "/api/v1/orders".to_owned()),
        ("GET", "/api/v1/account".to_owned()),
        ("POST", "/api/v1/sessions".to_owned()),
        ("GET", "/api/v1/search".to_owned()),
        ("GET", sites(&organization)),
        ("GET", ours.holds()),
        ("DELETE", showtime.clone()),
    ];
    for (method, path) in &closed {
        assert!(!is_readable(&preflight(&node, OURS, method, path).await, OURS), "{method} {path}");
        assert!(!is_readable(&node.ask(method, path, &[("origin", OURS)], &Value::Null).await, OURS), "{path}");
    }
    assert!(
        !preflight(&node, OURS, "GET", &showtime).await.header("access-control-allow-headers").contains("authoriz")
    );

    // Staff see an archived event; a page in their browser does not.
    node.staff("PATCH", &format!("/api/v1/events/{}", ours.event), &json!({"state": "archived"})).await.expect(200);
    let owner = invited(&node, (&node.key, &organization), "owner@example.org", "owner").await;
    let key = format!("Bearer {}", node.key);
    for credentials in [("cookie", owner.cookie.as_str()), ("authorization", &key)] {
        let answer = node.ask("GET", &showtime, &[("origin", OURS), credentials], &Value::Null).await;
        assert_eq!((answer.status.as_u16(), is_readable(&answer, OURS)), (200, false));
    }
    let hidden = get(&node, OURS, &showtime).await;
    assert_eq!((hidden.status.as_u16(), is_readable(&hidden, OURS)), (404, true));
    let first = format!("/api/v1/events/{}/widget", ours.event);
    node.staff("GET", &first, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn the_widget_learns_whether_its_site_is_listed() {
    let Two { node, organization, ours, .. } = two().await;
    let path = format!("/api/v1/events/{}/widget", ours.event);
    let brand = format!("/api/v1/organizations/{organization}");
    node.staff("PATCH", &brand, &json!({"accent": "#0b6b4f"})).await.expect(200);
    let settings = json!({"title": "Play", "accent": "#0b6b4f", "nodes": ["http://localhost"]});
    assert_eq!(get(&node, OURS, &path).await.expect(200), settings);
    for origin in [THEIRS, UNLISTED, "null"] {
        let answer = get(&node, origin, &path).await;
        answer.problem(403, "cross-origin");
        assert!(is_readable(&answer, origin));
    }
    // The operator's own list counts for all organizations.
    let open = node.beside(|config| config.allowed_origins = vec![UNLISTED.to_owned()]);
    assert_eq!(get(&open, UNLISTED, &path).await.expect(200), settings);
}

#[tokio::test]
async fn a_site_follows_only_the_published_seats_of_its_organization() {
    let Two { node, ours, theirs, .. } = two().await;
    let (address, _stop) = serve(&node).await;
    let refused = connect(&address, &[("origin", UNLISTED)]).await.unwrap_err();
    assert!(matches!(refused, tokio_tungstenite::tungstenite::Error::Http(answer) if answer.status() == 403));
    let mut draft = crate::support::showtime(&ours.plan);
    draft["state"] = json!("draft");
    let draft = node.staff("POST", &format!("/api/v1/events/{}/showtimes", ours.event), &draft).await.expect(201);

    let key = format!("Bearer {}", node.key);
    let mut page = connect(&address, &[("origin", OURS), ("authorization", &key)]).await.unwrap();
    for hidden in [theirs.showtime, id(&draft)] {
        say(&mut page, json!({"subscribe": {"showtime": hidden}})).await;
        assert_eq!(hear_json(&mut page).await["error"]["code"], "not-found");
    }
    say(&mut page, json!({"subscribe": {"showtime": ours.showtime}})).await;
    assert!(hear_json(&mut page).await.get("subscribed").is_some());
    node.buyer("POST", &ours.holds(), &json!({"places": ["1-1"]})).await.expect(201);
    assert_eq!(hear_json(&mut page).await["changes"].as_array().unwrap().len(), 1);
}
