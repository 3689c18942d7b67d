//! Event search: visibility of results, read-your-writes consistency, parameter validation and pagination.

use std::sync::Arc;
use std::time::Duration;

use raft::SystemClock;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::finance::payments::mock_provider;
use crate::support::{Fixture, Node, id, showtime};

/// Starts a node and waits for its search index. The index is built in the background, and searches get 503 until it is
/// ready.
pub(crate) async fn node_with_search_index() -> Node {
    let node = Node::start_with_payments(Arc::new(SystemClock), Some(mock_provider())).await;
    let began = Instant::now();
    let path = "/api/v1/search/suggestions?q=none&consistency=linearizable";
    while node.buyer("GET", path, &Value::Null).await.status == 503 {
        assert!(began.elapsed() < Duration::from_secs(30), "the search index is not ready");
        tokio::task::yield_now().await;
    }
    node
}

/// Runs a search that reflects at least the log index `index`.
async fn search(node: &Node, token: Option<&str>, query: &str, index: &str) -> Value {
    let bearer = token.map(|token| format!("Bearer {token}"));
    let mut headers = vec![("x-min-log-index", index)];
    headers.extend(bearer.as_ref().map(|bearer| ("authorization", bearer.as_str())));
    let response = node.request("GET", &format!("/api/v1/search?{query}"), &headers, &Value::Null).await;
    let body = response.expect(200);
    assert!(response.header("x-log-index").parse::<u64>().unwrap() >= index.parse().unwrap());
    body
}

fn titles(results: &Value) -> Vec<String> {
    let text = |item: &Value| {
        item["title"].as_array().unwrap().iter().map(|piece| piece["text"].as_str().unwrap()).collect::<String>()
    };
    results["items"].as_array().unwrap().iter().map(text).collect()
}

#[tokio::test]
async fn new_event_is_found_immediately_with_all_details() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}", fixture.venue);
    let location = json!({"city": "Ulm", "geo": {"latitude": 48.4, "longitude": 9.98}});
    node.staff("PATCH", &path, &location).await.expect(200);
    let path = format!("/api/v1/events/{}", fixture.event);
    let details = json!({"title": "Die Zauberflöte", "category": "Oper", "tags": ["Mozart"], "languages": ["de"],
        "summary": "Für <em>alle</em> Kinder."});
    let changed = node.staff("PATCH", &path, &details).await;
    changed.expect(200);
    let index = changed.header("x-log-index");
    let results = search(&node, None, "q=zauberflote+kind&near=48,10&within_km=100&places=4", index).await;
    assert_eq!((results["total"].as_u64(), results["partial"].as_bool()), (Some(1), Some(false)), "{results}");
    let hit = &results["items"][0];
    assert_eq!(hit["id"], fixture.event.as_str());
    assert_eq!(hit["title"], json!([{"text": "Die ", "found": false}, {"text": "Zauberflöte", "found": true}]));
    assert_eq!(hit["snippet"][0]["text"], "Für <em>alle</em> ", "plain text, as it is");
    assert_eq!(hit["price_from"], json!({"amount": 4650, "currency": "EUR"}));
    let shown = &hit["showtimes"][0];
    assert_eq!((shown["id"].as_str(), shown["city"].as_str()), (Some(fixture.showtime.as_str()), Some("Ulm")));
    assert!((40_000..50_000).contains(&hit["distance_m"].as_u64().unwrap()), "{hit}");
    assert_eq!(results["facets"]["city"], json!([{"value": "Ulm", "events": 1}]));
    assert_eq!(results["facets"]["month"], json!([{"value": "2099-01", "events": 1}]));

    // Availability is read from the current state, without reindexing.
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"areas": [{"area": "GA", "quantity": 45}]})).await;
    assert_eq!(hold.status, 422, "more than an order may have");
    fixture.block(&node, json!({"areas": [{"area": "GA", "quantity": 45}]})).await;
    assert_eq!(search(&node, None, "places=10", "0").await["total"], 1);
    assert_eq!(search(&node, None, "places=11", "0").await["total"], 0);

    let suggestions = node.buyer("GET", "/api/v1/search/suggestions?q=zaub", &Value::Null).await;
    let item = &suggestions.expect(200)["items"][0];
    assert_eq!(item, &json!({"kind": "title", "text": "Die Zauberflöte", "events": 1, "event": fixture.event}));
    let tag = suggestions.header("etag").to_owned();
    let again =
        node.request("GET", "/api/v1/search/suggestions?q=zaub", &[("if-none-match", &tag)], &Value::Null).await;
    assert_eq!(again.status, 304);
    let metrics = node.buyer("GET", "/metrics", &Value::Null).await;
    let metrics = String::from_utf8(metrics.body).unwrap();
    assert!(
        metrics.contains("\nusher_search_documents 1\n") && metrics.contains("\nusher_search_ready 1\n"),
        "{metrics}"
    );
}

#[tokio::test]
async fn errors_name_the_invalid_parameter() {
    let node = node_with_search_index().await;
    let long = format!("q={}", "x".repeat(201));
    for (query, name) in [
        (long.as_str(), "q"),
        ("colour=red", "colour"),
        ("limit=0", "limit"),
        ("limit=5&limit=6", "limit"),
        ("cursor=5", "cursor"),
        ("near=here", "near"),
        ("places=0", "places"),
        ("consistency=eventual", "consistency"),
    ] {
        let response = node.buyer("GET", &format!("/api/v1/search?{query}"), &Value::Null).await;
        assert_eq!(response.problem(400, "malformed-request")["errors"][0]["pointer"], name);
    }
    let response = node.buyer("GET", "/api/v1/search/suggestions?limit=21", &Value::Null).await;
    assert_eq!(response.problem(400, "malformed-request")["errors"][0]["pointer"], "limit");
    node.buyer("GET", "/api/v1/search?consistency=linearizable", &Value::Null).await.expect(200);
    let ahead = [("x-min-log-index", "1000000")];
    node.request("GET", "/api/v1/search", &ahead, &Value::Null).await.problem(503, "node-behind");
}

/// Draft, archived and cancelled events and draft showtimes are visible only to staff of their organization. An event
/// disappears from public results as soon as it stops being public, even if the index lags behind.
#[tokio::test]
async fn non_public_events_are_found_only_by_their_own_staff() {
    let node = node_with_search_index().await;
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = created["key"].as_str().unwrap().to_owned();
    let ours = node.key.clone();
    let mut last = String::new();
    for (key, name) in [(&ours, "Alpha"), (&theirs, "Beta")] {
        let fixture = Fixture::build_with(&node, key).await;
        let rename = json!({"title": format!("Offen {name}")});
        node.with_token(key, "PATCH", &format!("/api/v1/events/{}", fixture.event), &rename).await.expect(200);
        for (kind, state, showtime_state) in
            [("Entwurf", "draft", "on_sale"), ("Archiv", "archived", "on_sale"), ("Abgesagt", "published", "cancelled")]
        {
            let body = json!({"title": format!("{kind} {name}"), "summary": "raunen", "category": format!("geheim {name}"),
                "tags": [format!("marke {name}")], "state": state});
            let event = id(&node.with_token(key, "POST", "/api/v1/events", &body).await.expect(201));
            let mut body = showtime(&fixture.plan);
            body["state"] = json!(showtime_state);
            let created = node.with_token(key, "POST", &format!("/api/v1/events/{event}/showtimes"), &body).await;
            created.expect(201);
            created.header("x-log-index").clone_into(&mut last);
        }
    }
    let staff = [("Alpha", Some(ours.as_str())), ("Beta", Some(theirs.as_str())), ("nobody", None)];
    for (who, token) in staff {
        for query in ["q=", "q=raunen", "q=entwurf", "q=archiv", "q=abgesagt", "q=geheim+alpha", "tag=marke+beta"] {
            let results = search(&node, token, query, &last).await;
            let foreign = ["Alpha", "Beta"].into_iter().filter(|name| *name != who);
            for name in foreign {
                let items = results["items"].to_string();
                assert!(!items.contains(&format!("marke {name}")), "{who}, {query}: {items}");
                assert!(!results["facets"].to_string().contains(&format!(" {name}")), "{who}, {query}: {results}");
            }
        }
        let own = titles(&search(&node, token, "q=raunen", &last).await).len();
        assert_eq!(own, if token.is_some() { 3 } else { 0 }, "{who}");
        assert_eq!(search(&node, token, "q=offen", &last).await["total"], 2, "{who}");
    }
    for typed in ["e", "a", "geh", "marke", "raun"] {
        let path = format!("/api/v1/search/suggestions?q={typed}");
        let items = node.with_token(&ours, "GET", &path, &Value::Null).await.expect(200)["items"].to_string();
        assert!(!["Entwurf", "Archiv", "Abgesagt", "geheim", "marke"].iter().any(|w| items.contains(w)), "{items}");
    }
    // Archiving hides the event immediately, even before the index is updated.
    let open = search(&node, None, "q=offen+alpha", &last).await;
    let path = format!("/api/v1/events/{}", open["items"][0]["id"].as_str().unwrap());
    node.with_token(&ours, "PATCH", &path, &json!({"state": "archived"})).await.expect(200);
    for _ in 0..20 {
        let results = node.buyer("GET", "/api/v1/search?q=offen", &Value::Null).await.expect(200);
        assert!(!titles(&results).contains(&"Offen Alpha".to_owned()), "{results}");
        let results = node.buyer("GET", "/api/v1/search/suggestions?q=offen", &Value::Null).await.expect(200);
        assert!(!results.to_string().contains("Offen Alpha"), "{results}");
    }
}

#[tokio::test]
async fn pagination_returns_every_result_once() {
    let node = node_with_search_index().await;
    let mut index = String::new();
    for n in 0..7 {
        let created =
            node.staff("POST", "/api/v1/events", &json!({"title": format!("Play {n}"), "state": "published"})).await;
        created.expect(201);
        created.header("x-log-index").clone_into(&mut index);
    }
    let (mut all, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = search(&node, None, &format!("q=play&limit=3{cursor}"), &index).await;
        assert_eq!(page["total"], 7);
        all.extend(titles(&page));
        let Some(next) = page["next_cursor"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    all.sort_unstable();
    all.dedup();
    assert_eq!(all.len(), 7);
}

#[tokio::test]
async fn the_price_filter_follows_a_step_until_its_tickets_have_gone() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    let euros = |cents| json!({"amount": cents, "currency": "EUR"});
    let steps = json!([{"tickets": 1, "price": euros(2_000)}]);
    let types = json!([{"id": "adult", "name": "Adult", "price": euros(4_000), "early_prices": steps}]);
    let tiers = json!({"price_tiers": [{"id": "t1", "name": "All", "categories": ["All"], "ticket_types": types}]});
    let changed = node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &tiers).await;
    let cheap = async || search(&node, None, "price_max=2500&currency=EUR", changed.header("x-log-index")).await;
    assert_eq!(cheap().await["items"][0]["price_from"], euros(2_000));
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    assert_eq!(cheap().await["total"], 0);
}
