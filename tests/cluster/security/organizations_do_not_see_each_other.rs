//! Promise 9: no data of one organization is visible to another, through any route or node.

use serde_json::{Value, json};

use tests::fixture::{FixtureSpec, SalesFixture, hold, sell, text};
use tests::harness::{Cluster, Setup, unique_key};
use tests::http::{Call, HttpResponse};

/// One organization's API key, its resources and the paths that return them.
struct OrganizationData {
    key: String,
    paths: Vec<String>,
    order: String,
    hold: String,
    showtime: String,
    event: String,
    venue: String,
}

/// Uses an organization's API key to set up a venue and a showtime, sell a ticket and archive the event.
async fn populate(cluster: &mut Cluster, key: &str) -> OrganizationData {
    let own = std::mem::replace(&mut cluster.key, key.to_owned());
    let stage =
        SalesFixture::create(cluster, FixtureSpec { rows: 2, seats_per_row: 10, ..FixtureSpec::default() }).await;
    let showtime = stage.showtimes[0].clone();
    let held = cluster.call(1, &hold(&showtime, &[&stage.places[0]], &unique_key())).await.unwrap().expect(201);
    let sale = sell(&[&text(&held, "id")], key, &text(&held, "token"), &unique_key());
    let order = cluster.call(1, &sale).await.unwrap().expect(201);
    let ticket = text(&order["tickets"][0], "id");
    let order = text(&order, "id");
    let other = cluster.call(1, &hold(&showtime, &[&stage.places[4]], &unique_key())).await.unwrap().expect(201);
    let block = json!({ "showtimes": [showtime], "places": [stage.places[8]], "reason": "camera" });
    cluster.call_as_staff(Call::post("/api/v1/blocks", &block)).await.expect(200);
    let plan = cluster.call_as_staff(Call::get(&format!("/api/v1/plans/{}", stage.plan))).await.expect(200);
    let venue = text(&plan, "venue");
    // Only the organization's own staff may know that an archived event exists.
    let archive = Call::patch(&format!("/api/v1/events/{}", stage.event), &json!({ "state": "archived" }));
    cluster.call_as_staff(archive).await.expect(200);
    cluster.key = own;
    let (event, id) = (stage.event, text(&other, "id"));
    let paths = vec![
        format!("/api/v1/venues/{venue}"),
        format!("/api/v1/plans/{}", stage.plan),
        format!("/api/v1/plans/{}/geometry", stage.plan),
        format!("/api/v1/events/{event}"),
        format!("/api/v1/events/{event}/showtimes"),
        format!("/api/v1/showtimes/{showtime}"),
        format!("/api/v1/showtimes/{showtime}/availability"),
        format!("/api/v1/showtimes/{showtime}/seats"),
        format!("/api/v1/showtimes/{showtime}/blocks"),
        format!("/api/v1/showtimes/{showtime}/holds"),
        format!("/api/v1/holds/{id}"),
        format!("/api/v1/orders/{order}"),
        format!("/api/v1/orders/{order}/tickets"),
        format!("/api/v1/tickets/{ticket}"),
    ];
    OrganizationData { key: key.to_owned(), paths, order, hold: id, showtime, event, venue }
}

async fn send_with_key(cluster: &Cluster, call: Call, key: &str) -> HttpResponse {
    let call = if call.method == "GET" { call } else { call.idempotency_key(&unique_key()) };
    cluster.call(1, &call.bearer(key)).await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn not_through_any_route() {
    let mut cluster = Cluster::start(Setup::nodes(1)).await;
    let mut organizations = Vec::new();
    for name in ["North house", "South house"] {
        let created =
            cluster.call_as_staff(Call::post("/api/v1/organizations", &json!({ "name": name }))).await.expect(201);
        let key = text(&created, "key");
        organizations.push(populate(&mut cluster, &key).await);
    }
    for (mine, theirs) in [(&organizations[0], &organizations[1]), (&organizations[1], &organizations[0])] {
        for path in &mine.paths {
            let own = send_with_key(&cluster, Call::get(path), &mine.key).await;
            assert_eq!(own.status, 200, "GET {path} of one's own: {}", own.summary());
            let other = send_with_key(&cluster, Call::get(path), &theirs.key).await;
            assert_eq!((other.status, other.code().as_str()), (404, "not-found"), "GET {path}: {}", other.summary());
            let anonymous = cluster.call(1, &Call::get(path)).await.unwrap();
            assert!(matches!(anonymous.status, 401 | 404), "GET {path} by nobody: {}", anonymous.summary());
        }
        assert_changes_are_rejected(&cluster, mine, theirs).await;
        assert_lists_are_isolated(&cluster, mine, theirs).await;
    }
}

/// Asserts that the key of `theirs` cannot change any resource of `mine`.
async fn assert_changes_are_rejected(cluster: &Cluster, mine: &OrganizationData, theirs: &OrganizationData) {
    let rename = json!({ "name": "Theirs now" });
    let plan = tests::fixture::plan(1, 2, 10);
    let calls = [
        Call::patch(&format!("/api/v1/venues/{}", mine.venue), &rename),
        Call::delete(&format!("/api/v1/venues/{}", mine.venue)),
        Call::post(&format!("/api/v1/venues/{}/plans", mine.venue), &plan),
        Call::patch(&format!("/api/v1/events/{}", mine.event), &json!({ "title": "Theirs now" })),
        Call::delete(&format!("/api/v1/events/{}", mine.event)),
        Call::patch(&format!("/api/v1/showtimes/{}", mine.showtime), &json!({ "state": "closed" })),
        Call::post("/api/v1/blocks", &json!({ "showtimes": [mine.showtime], "places": ["0-9"], "reason": "x" })),
        Call::delete(&format!("/api/v1/holds/{}", mine.hold)),
        Call::post(&format!("/api/v1/holds/{}/extend", mine.hold), &json!({})),
        Call::post(
            "/api/v1/orders",
            &json!({ "holds": [mine.hold], "buyer": { "name": "Eve" }, "payment": { "method": "box_office", "kind": "comp" } }),
        ),
    ];
    for call in calls {
        let (method, path) = (call.method.clone(), call.path.clone());
        let response = send_with_key(cluster, call, &theirs.key).await;
        let seen = (response.status, response.code());
        assert_eq!(seen, (404, "not-found".to_owned()), "{method} {path}: {}", response.summary());
    }
    let own = send_with_key(cluster, Call::get(&format!("/api/v1/holds/{}", mine.hold)), &mine.key).await.expect(200);
    assert_eq!(own["state"], "active");
}

/// Asserts that lists contain nothing of the other organization, even when orders are filtered by its showtime.
async fn assert_lists_are_isolated(cluster: &Cluster, mine: &OrganizationData, theirs: &OrganizationData) {
    let orders =
        send_with_key(cluster, Call::get(&format!("/api/v1/orders?showtime={}", mine.showtime)), &theirs.key).await;
    assert!(orders.status == 404 || orders.json()["items"] == json!([]), "{}", orders.summary());
    for (path, id) in
        [("/api/v1/orders", &mine.order), ("/api/v1/events", &mine.event), ("/api/v1/venues", &mine.venue)]
    {
        let all = send_with_key(cluster, Call::get(&format!("{path}?limit=100")), &theirs.key).await.expect(200);
        let ids: Vec<&Value> = all["items"].as_array().unwrap().iter().map(|i| &i["id"]).collect();
        assert!(!ids.iter().any(|i| *i == id), "{path} shows {id}");
        let own = send_with_key(cluster, Call::get(&format!("{path}?limit=100")), &mine.key).await.expect(200);
        assert!(own["items"].as_array().unwrap().iter().any(|i| i["id"] == id.as_str()), "{path} hides one's own {id}");
    }
    let keys = send_with_key(cluster, Call::get("/api/v1/keys?limit=100"), &theirs.key).await.expect(200);
    let mine = send_with_key(cluster, Call::get("/api/v1/keys?limit=100"), &mine.key).await.expect(200);
    for key in mine["items"].as_array().unwrap() {
        assert!(!keys["items"].as_array().unwrap().contains(key), "keys are shown to another organization");
    }
    // An organization's key cannot read the cluster status either.
    let cluster_page = send_with_key(cluster, Call::get("/api/v1/cluster"), &theirs.key).await;
    assert_eq!((cluster_page.status, cluster_page.code().as_str()), (403, "role-required"));
}
