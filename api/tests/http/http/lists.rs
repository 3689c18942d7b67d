//! What all list routes have in common: sorting, pagination, and rejecting unknown filters and values.

use serde_json::{Value, json};

use crate::http::people::hold;
use crate::identity::accounts::register;
use crate::support::{Fixture, Node, TestResponse, id, plan};

/// Query parameters that accept any text.
const FREE_TEXT: [&str; 13] = [
    "booking_reference",
    "buyer",
    "category",
    "city",
    "code",
    "email",
    "language",
    "note",
    "object",
    "place",
    "q",
    "tag",
    "to",
];

/// A list or export route, with its documented query parameters.
struct ListRoute {
    path: String,
    parameters: Vec<Value>,
}

/// A node with records to fill in the path parameters of the list routes.
struct ListFixture {
    node: Node,
    fixture: Fixture,
    order: Value,
    cookie: String,
}

impl ListFixture {
    async fn new() -> Self {
        let node = Node::start().await;
        let fixture = Fixture::build(&node).await;
        let (hold, _) = hold(&node, &fixture, &["1-1"]).await;
        let sale = json!({"holds": [hold], "payment": {"method": "box_office", "kind": "cash"},
            "buyer": {"name": "Zoe", "email": "zoe@example.org"}});
        let order = node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
        let cookie = register(&node, "ada@example.org").await.cookie;
        Self { node, fixture, order, cookie }
    }

    async fn get(&self, path: &str) -> TestResponse {
        if path.starts_with("/api/v1/account/") {
            return self.node.request("GET", path, &[("cookie", &self.cookie)], &Value::Null).await;
        }
        self.node.staff("GET", path, &Value::Null).await
    }

    /// Every list route in the OpenAPI document, so that new ones are covered automatically.
    async fn list_routes(&self) -> Vec<ListRoute> {
        let document = self.get("/api/v1/openapi.json").await.json();
        let resolved =
            |part: &Value| part["$ref"].as_str().map_or(part, |to| document.pointer(&to[1..]).unwrap()).clone();
        let mut lists = Vec::new();
        for (template, methods) in document["paths"].as_object().unwrap() {
            let parameters = methods["get"]["parameters"].as_array().into_iter().flatten().map(resolved);
            let parameters: Vec<Value> = parameters.filter(|parameter| parameter["in"] == "query").collect();
            let is_export = resolved(&methods["get"]["responses"]["200"])["content"].get("text/csv").is_some();
            if !parameters.iter().any(|of| of["name"] == "cursor" || (is_export && of["name"] != "consistency")) {
                continue;
            }
            let path = template
                .replace("{event}", &self.fixture.event)
                .replace("{showtime}", &self.fixture.showtime)
                .replace("{venue}", &self.fixture.venue)
                .replace("{order}", &id(&self.order))
                .replace("{ticket}", &id(&self.order["tickets"][0]))
                .replace("{organization}", self.order["organization"].as_str().unwrap());
            // Skip routes with a path parameter for which the fixture has no record.
            if !path.contains('{') {
                lists.push(ListRoute { path, parameters });
            }
        }
        assert!(lists.len() > 40, "only {} lists were found", lists.len());
        lists
    }

    /// The items of all pages, fetched with a page size of one.
    async fn all_items(&self, path: &str, query: &str) -> Vec<Value> {
        let (mut items, mut cursor) = (Vec::new(), String::new());
        loop {
            let page = self.get(&format!("{path}?limit=1{query}{cursor}")).await.expect(200);
            assert!(page["items"].as_array().unwrap().len() <= 1 && items.len() < 100, "{path}: {page}");
            items.extend_from_slice(page["items"].as_array().unwrap());
            let Some(next) = page["next_cursor"].as_str() else { return items };
            cursor = format!("&cursor={next}");
        }
    }
}

#[tokio::test]
async fn every_filter_rejects_an_unknown_value_and_says_what_it_expects() {
    let fixture = ListFixture::new().await;
    let mut failures = Vec::new();
    for ListRoute { path, parameters } in fixture.list_routes().await {
        let names = parameters.iter().map(|parameter| parameter["name"].as_str().unwrap());
        for name in names.filter(|name| !FREE_TEXT.contains(name) && *name != "cursor") {
            let response = fixture.get(&format!("{path}?{name}=nonsense")).await;
            let error = if response.status == 400 { response.json()["errors"][0].take() } else { Value::Null };
            let detail = error["detail"].as_str().unwrap_or_default();
            if error["pointer"] != name || !detail.contains("expected ") || detail.contains("unknown field") {
                failures.push(format!("{path}?{name}: {} {error}", response.status));
            }
        }
        let response = fixture.get(&format!("{path}?colour=red")).await;
        if response.status != 400 || response.json()["errors"][0]["pointer"] != "colour" {
            failures.push(format!("{path} takes a filter that it does not have"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));

    for (path_and_query, expected_detail) in [
        ("orders?state=payed", "expected one of pending, paid, partly_refunded, refunded, cancelled, failed"),
        ("orders?sort=latest", "expected `oldest` or `newest`"),
        ("orders?event=Play", "expected an id of the form evt_"),
        ("audit?action=sold", ", token_reused"),
        ("tasks?colour=red", "it has state, sort"),
        ("search?colour=red", "expected one of q, organization, city"),
        ("invoices?state=late", "`overdue`"),
    ] {
        let problem = fixture.get(&format!("/api/v1/{path_and_query}")).await.problem(400, "malformed-request");
        assert!(problem["detail"].as_str().unwrap().contains(expected_detail), "{path_and_query}: {problem}");
    }
}

/// Generated API clients always send the default `limit`, so every route that documents the parameter must accept it.
#[tokio::test]
async fn every_list_takes_the_limit_and_consistency_that_it_documents() {
    let fixture = ListFixture::new().await;
    let of_event = format!("&event={}", fixture.fixture.event);
    for ListRoute { path, parameters } in fixture.list_routes().await {
        for (name, value) in [("limit", "20"), ("consistency", "linearizable")] {
            if parameters.iter().any(|parameter| parameter["name"] == name) {
                let of = if path.ends_with("/attendees") { &*of_event } else { "" };
                assert_eq!(fixture.get(&format!("{path}?{name}={value}{of}")).await.status, 200, "{path}?{name}");
            }
        }
    }
    for category in ["opera", "dance", "jazz"] {
        let event = json!({"title": "More", "category": category});
        fixture.node.staff("POST", "/api/v1/events", &event).await.expect(201);
    }
    let whole = fixture.get("/api/v1/categories").await.expect(200);
    assert_eq!(whole["items"].as_array().unwrap().len(), 3);
    assert_eq!(json!(fixture.all_items("/api/v1/categories", "").await), whole["items"]);
}

#[tokio::test]
async fn lists_come_newest_first_on_request() {
    let lists = ListFixture::new().await;
    let ListFixture { node, fixture, .. } = &lists;
    let blocks = format!("/api/v1/showtimes/{}/blocks", fixture.showtime);
    let plans = format!("/api/v1/venues/{}/plans", fixture.venue);
    let mut last = Vec::new();
    for nth in 2..5 {
        last.clear();
        let mut plan = plan();
        plan["name"] = json!(format!("Hall {nth}"));
        for (path, body) in [
            ("/api/v1/events", json!({"title": "More"})),
            ("/api/v1/venues", json!({"name": "More", "zone": "UTC"})),
            ("/api/v1/vouchers", json!({"discount": {"basis_points": 1000}})),
            ("/api/v1/keys", json!({"name": "More", "scopes": ["read"]})),
            (&plans, plan),
            (&fixture.holds_path(), json!({"places": [format!("1-{nth}")]})),
        ] {
            last.push((path.to_owned(), id(&node.staff("POST", path, &body).await.expect(201))));
        }
        let block = json!({"places": [format!("2-{nth}")], "reason": format!("Camera {nth}")});
        last.push((blocks.clone(), id(&fixture.block(node, block).await)));
    }
    let ids = async |path: &str, query: &str| lists.all_items(path, query).await.iter().map(id).collect::<Vec<_>>();
    for (path, newest) in &last {
        let mut oldest_first = ids(path, "").await;
        assert!(oldest_first.len() >= 3 && oldest_first.last() == Some(newest), "{path}: {oldest_first:?}");
        assert_eq!(ids(path, "&sort=oldest").await, oldest_first, "{path}");
        oldest_first.reverse();
        assert_eq!(ids(path, "&sort=newest").await, oldest_first, "{path}");
    }
    for ListRoute { path, parameters } in lists.list_routes().await {
        if path != "/api/v1/search" && parameters.iter().any(|parameter| parameter["name"] == "sort") {
            assert_eq!(lists.get(&format!("{path}?sort=newest")).await.status, 200, "{path}");
        }
    }
}
