//! What all lists have in common: their order, their pages, and how they refuse what they do not know.

use serde_json::{Value, json};

use crate::accounts::register;
use crate::people::hold;
use crate::support::{Answer, House, Node, id, plan};

/// Parameters that take any text.
const FREE_TEXT: [&str; 12] =
    ["buyer", "category", "city", "code", "email", "language", "note", "object", "place", "q", "tag", "to"];

/// A route that lists or exports things, with its documented query parameters.
struct List {
    path: String,
    parameters: Vec<Value>,
}

/// A node with something at the path of every list.
struct Stocked {
    node: Node,
    house: House,
    order: Value,
    cookie: String,
}

impl Stocked {
    async fn new() -> Self {
        let node = Node::start().await;
        let house = House::build(&node).await;
        let (hold, _) = hold(&node, &house, &["1-1"]).await;
        let sale = json!({"holds": [hold], "payment": {"method": "box_office", "kind": "cash"},
            "buyer": {"name": "Zoe", "email": "zoe@example.org"}});
        let order = node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
        let cookie = register(&node, "ada@example.org").await.cookie;
        Self { node, house, order, cookie }
    }

    async fn get(&self, path: &str) -> Answer {
        if path.starts_with("/api/v1/account/") {
            return self.node.ask("GET", path, &[("cookie", &self.cookie)], &Value::Null).await;
        }
        self.node.staff("GET", path, &Value::Null).await
    }

    /// Every list in the OpenAPI document, so that a new one cannot be forgotten here.
    async fn lists(&self) -> Vec<List> {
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
                .replace("{event}", &self.house.event)
                .replace("{showtime}", &self.house.showtime)
                .replace("{venue}", &self.house.venue)
                .replace("{order}", &id(&self.order))
                .replace("{ticket}", &id(&self.order["tickets"][0]))
                .replace("{organization}", self.order["organization"].as_str().unwrap());
            // Lists of things that this node does not have cannot be asked.
            if !path.contains('{') {
                lists.push(List { path, parameters });
            }
        }
        assert!(lists.len() > 40, "only {} lists were found", lists.len());
        lists
    }

    /// The items of all pages, asked for one at a time.
    async fn walk(&self, path: &str, query: &str) -> Vec<Value> {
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
async fn every_filter_refuses_an_unknown_value_and_says_what_it_takes() {
    let stocked = Stocked::new().await;
    let mut wrong = Vec::new();
    for List { path, parameters } in stocked.lists().await {
        let names = parameters.iter().map(|parameter| parameter["name"].as_str().unwrap());
        for name in names.filter(|name| !FREE_TEXT.contains(name) && *name != "cursor") {
            let answer = stocked.get(&format!("{path}?{name}=nonsense")).await;
            let error = if answer.status == 400 { answer.json()["errors"][0].take() } else { Value::Null };
            let detail = error["detail"].as_str().unwrap_or_default();
            if error["pointer"] != name || !detail.contains("expected ") || detail.contains("unknown field") {
                wrong.push(format!("{path}?{name}: {} {error}", answer.status));
            }
        }
        let answer = stocked.get(&format!("{path}?colour=red")).await;
        if answer.status != 400 || answer.json()["errors"][0]["pointer"] != "colour" {
            wrong.push(format!("{path} takes a filter that it does not have"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));

    for (asked, told) in [
        ("orders?state=payed", "expected one of pending, paid, partly_refunded, refunded, cancelled, failed"),
        ("orders?sort=latest", "expected `oldest` or `newest`"),
        ("orders?event=Play", "expected an id of the form evt_"),
        ("audit?action=sold", ", token_reused"),
        ("tasks?colour=red", "it has state, sort"),
        ("search?colour=red", "expected one of q, organization, city"),
        ("invoices?state=open", "it has none"),
    ] {
        let problem = stocked.get(&format!("/api/v1/{asked}")).await.problem(400, "malformed-request");
        assert!(problem["detail"].as_str().unwrap().contains(told), "{asked}: {problem}");
    }
}

/// Generated clients send the default of `limit` whether or not they are asked to.
#[tokio::test]
async fn every_list_takes_the_limit_and_consistency_that_it_documents() {
    let stocked = Stocked::new().await;
    for List { path, parameters } in stocked.lists().await {
        for (name, value) in [("limit", "20"), ("consistency", "linearizable")] {
            if parameters.iter().any(|parameter| parameter["name"] == name) {
                assert_eq!(stocked.get(&format!("{path}?{name}={value}")).await.status, 200, "{path}?{name}");
            }
        }
    }
    for category in ["opera", "dance", "jazz"] {
        let event = json!({"title": "More", "category": category});
        stocked.node.staff("POST", "/api/v1/events", &event).await.expect(201);
    }
    let whole = stocked.get("/api/v1/categories").await.expect(200);
    assert_eq!(whole["items"].as_array().unwrap().len(), 3);
    assert_eq!(json!(stocked.walk("/api/v1/categories", "").await), whole["items"]);
}

#[tokio::test]
async fn lists_come_newest_first_on_request() {
    let stocked = Stocked::new().await;
    let Stocked { node, house, .. } = &stocked;
    let blocks = format!("/api/v1/showtimes/{}/blocks", house.showtime);
    let plans = format!("/api/v1/venues/{}/plans", house.venue);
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
            (&blocks, json!({"places": [format!("2-{nth}")]})),
            (&house.holds(), json!({"places": [format!("1-{nth}")]})),
        ] {
            last.push((path.to_owned(), id(&node.staff("POST", path, &body).await.expect(201))));
        }
    }
    let ids = async |path: &str, query: &str| stocked.walk(path, query).await.iter().map(id).collect::<Vec<_>>();
    for (path, newest) in &last {
        let mut oldest_first = ids(path, "").await;
        assert!(oldest_first.len() >= 3 && oldest_first.last() == Some(newest), "{path}: {oldest_first:?}");
        assert_eq!(ids(path, "&sort=oldest").await, oldest_first, "{path}");
        oldest_first.reverse();
        assert_eq!(ids(path, "&sort=newest").await, oldest_first, "{path}");
    }
    for List { path, parameters } in stocked.lists().await {
        if path != "/api/v1/search" && parameters.iter().any(|parameter| parameter["name"] == "sort") {
            assert_eq!(stocked.get(&format!("{path}?sort=newest")).await.status, 200, "{path}");
        }
    }
}
