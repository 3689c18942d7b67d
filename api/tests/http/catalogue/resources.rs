//! Creating, reading and updating venues, plans, events, showtimes, blocks and API keys.

use std::sync::Arc;

use booking::command::UpdateVenue;
use booking::ids::VenueId;
use booking::{Command, Request};
use raft::ManualClock;
use serde_json::{Value, json};

use crate::support::{Fixture, Node, id, plan, showtime};

#[tokio::test]
async fn a_venue_is_created_read_updated_and_deleted() {
    let node = Node::start().await;
    let body = json!({"name": "House", "address": "Street 1", "city": "Ulm", "country": "DE", "zone": "Europe/Berlin",
        "geo": {"latitude": 48.4, "longitude": 9.98}});
    let created = node.staff("POST", "/api/v1/venues", &body).await;
    let venue = created.expect(201);
    let path = format!("/api/v1/venues/{}", id(&venue));
    let read = node.staff("GET", &path, &Value::Null).await;
    assert_eq!(read.expect(200), venue);
    assert_eq!(read.header("etag"), created.header("etag"));

    let authorization = format!("Bearer {}", node.key);
    let with = |name, value| [("authorization", authorization.clone()), (name, value)];
    let seen = with("if-none-match", read.header("etag").to_owned());
    let have: Vec<(&str, &str)> = seen.iter().map(|(n, v)| (*n, v.as_str())).collect();
    let response = node.request("GET", &path, &have, &Value::Null).await;
    assert_eq!((response.status.as_u16(), response.body.len()), (304, 0));

    let matching = with("if-match", read.header("etag").to_owned());
    let matching: Vec<(&str, &str)> = matching.iter().map(|(n, v)| (*n, v.as_str())).collect();
    let body = json!({"city": "Neu-Ulm", "geo": null});
    let changed = node.request("PATCH", &path, &matching, &body).await.expect(200);
    assert_eq!(
        (changed["city"].as_str(), changed.get("geo"), changed["name"].as_str()),
        (Some("Neu-Ulm"), None, Some("House"))
    );
    node.request("PATCH", &path, &matching, &body).await.problem(412, "precondition-failed");

    node.staff("PATCH", &path, &json!({"name": null})).await.problem(400, "malformed-request");
    node.staff("PATCH", &path, &json!({"colour": 1})).await.problem(400, "malformed-request");
    node.staff("PATCH", &path, &json!({"zone": "Europe/Atlantis"})).await.problem(422, "rule-violated");
    node.staff("PATCH", &path, &json!({"name": " "})).await.problem(422, "rule-violated");
    node.staff("DELETE", &path, &Value::Null).await.expect(204);
    node.staff("DELETE", &path, &Value::Null).await.problem(404, "not-found");
    node.staff("GET", &path, &Value::Null).await.problem(404, "not-found");
}

/// The tz database has a zone `Factory`, which browsers do not know. A record that already has this zone can still be
/// updated in other fields.
#[tokio::test]
async fn a_non_geographic_time_zone_is_rejected_unless_already_stored() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (venue, showtime) =
        (format!("/api/v1/venues/{}", fixture.venue), format!("/api/v1/showtimes/{}", fixture.showtime));
    let factory = json!({"zone": "Factory"});
    let mut new = json!({"name": "House", "zone": "Factory"});
    node.staff("POST", "/api/v1/venues", &new).await.problem(422, "rule-violated");
    node.staff("PATCH", &venue, &factory).await.problem(422, "rule-violated");
    node.staff("PATCH", &showtime, &factory).await.problem(422, "rule-violated");
    new["zone"] = json!("UTC");
    node.staff("POST", "/api/v1/venues", &new).await.expect(201);

    let id: VenueId = fixture.venue.parse().unwrap();
    let stored = node.cluster.state().venue(id).unwrap().clone();
    let details = booking::catalogue::VenueDetails { zone: "Factory".into(), ..stored.details.clone() };
    let update = UpdateVenue { organization: stored.organization, id, expected: stored.version, details };
    let request = Request::from_node(Command::UpdateVenue(update));
    node.cluster.propose(stored.organization, request).await.unwrap().outcome.unwrap();
    node.staff("PATCH", &venue, &json!({"city": "Ulm"})).await.expect(200);
    let mut another = crate::support::showtime(&fixture.plan);
    another["zone"] = Value::Null;
    let created =
        node.staff("POST", &format!("/api/v1/events/{}/showtimes", fixture.event), &another).await.expect(201);
    assert_eq!(created["zone"], "Factory", "the venue's");
    let path = format!("/api/v1/showtimes/{}", crate::support::id(&created));
    node.staff("PATCH", &path, &json!({"starts_at": "2099-01-02T19:00:00Z"})).await.expect(200);
    node.staff("PATCH", &path, &json!({"zone": "Europe/Berlin"})).await.expect(200);
    node.staff("PATCH", &path, &factory).await.problem(422, "rule-violated");
}

/// A request is identified by its method, path and body, so a retry may have a different `If-Match` header.
#[tokio::test]
async fn a_retried_update_is_replayed_regardless_of_if_match() {
    let node = Node::start().await;
    let created = node.staff("POST", "/api/v1/venues", &json!({"name": "House", "zone": "UTC"})).await;
    let (venue, first) = (id(&created.expect(201)), created.header("etag").to_owned());
    let path = format!("/api/v1/venues/{venue}");
    let authorization = format!("Bearer {}", node.key);
    let change = async |key: &str, version: &str, city: &str| {
        let headers = [("authorization", authorization.as_str()), ("idempotency-key", key), ("if-match", version)];
        node.request("PATCH", &path, &headers, &json!({"city": city})).await
    };
    // The update succeeded but its response was lost, and the caller has since read the new version.
    let done = change("one", &first, "Ulm").await;
    done.expect(200);
    let second = done.header("etag");
    let again = change("one", second, "Ulm").await;
    assert_eq!((again.expect(200), again.header("idempotency-replayed")), (done.json(), "true"));
    // A rejection is replayed too. The request is evaluated again only with a new idempotency key.
    let refused = change("two", &first, "Bonn").await;
    assert_eq!(refused.problem(412, "precondition-failed")["version"].to_string(), second.trim_matches('"'));
    let again = change("two", second, "Bonn").await;
    again.problem(412, "precondition-failed");
    assert_eq!(again.header("idempotency-replayed"), "true");
    change("two", second, "Kiel").await.problem(422, "idempotency-key-reused");
    assert_eq!(change("three", second, "Bonn").await.expect(200)["city"], "Bonn");
}

#[tokio::test]
async fn plans_are_imported_with_warnings_and_geometry() {
    let node = Node::start().await;
    let venue = node.staff("POST", "/api/v1/venues", &json!({"name": "House", "zone": "UTC"})).await.expect(201);
    let path = format!("/api/v1/venues/{}/plans", id(&venue));
    let file = format!("{}/../deploy/plans/playhouse.json", env!("CARGO_MANIFEST_DIR"));
    let body: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
    let authorization = format!("Bearer {}", node.key);
    let headers = [("authorization", authorization.as_str()), ("idempotency-key", "plan")];
    let created = node.request("POST", &path, &headers, &body).await;
    let imported = created.expect(201);
    assert_eq!((imported["places"].as_u64(), imported["sections"].as_array().unwrap().len()), (Some(1_417), 6));
    assert!(!imported["warnings"].as_array().unwrap().is_empty());
    let again = node.request("POST", &path, &headers, &body).await;
    assert_eq!(again.body, created.body, "also the warnings");
    assert_eq!(again.header("idempotency-replayed"), "true");

    let path = format!("/api/v1/plans/{}", id(&imported));
    assert_eq!(node.staff("GET", &path, &Value::Null).await.expect(200)["hash"], imported["hash"]);
    let geometry = node.staff("GET", &format!("{path}/geometry"), &Value::Null).await;
    assert!(geometry.header("cache-control").contains("immutable"));
    assert_eq!(geometry.header("etag"), format!("\"{}\"", imported["hash"].as_str().unwrap()));
    let geometry = geometry.expect(200);
    assert_eq!(geometry["places"].as_array().unwrap().len(), 1_417);
    let mut ids: Vec<&str> = geometry["places"].as_array().unwrap().iter().map(|p| p["id"].as_str().unwrap()).collect();
    ids.sort_unstable();
    ids.dedup();
    assert_eq!(ids.len(), 1_417, "place ids are unique");
    node.buyer("GET", &format!("{path}/geometry"), &Value::Null).await.problem(404, "not-found");
    let in_use = node.staff("DELETE", &format!("/api/v1/venues/{}", id(&venue)), &Value::Null).await;
    in_use.problem(409, "conflict");
}

#[tokio::test]
async fn drafts_are_visible_to_staff_only() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let event = id(&node.staff("POST", "/api/v1/events", &json!({"title": "Next"})).await.expect(201));
    let path = format!("/api/v1/events/{event}");
    let mut body = showtime(&fixture.plan);
    body["state"] = json!("draft");
    body["zone"] = Value::Null;
    let created = node.staff("POST", &format!("{path}/showtimes"), &body).await.expect(201);
    assert_eq!(created["zone"], "Europe/Berlin", "the venue's");
    let showtime_path = format!("/api/v1/showtimes/{}", id(&created));
    let hidden_paths = [
        path.clone(),
        format!("{path}/showtimes"),
        showtime_path.clone(),
        format!("{showtime_path}/seats"),
        format!("{showtime_path}/availability"),
    ];
    for path in &hidden_paths {
        node.buyer("GET", path, &Value::Null).await.problem(404, "not-found");
        node.staff("GET", path, &Value::Null).await.expect(200);
    }
    node.buyer("POST", &format!("{showtime_path}/holds"), &json!({"places": ["1-1"]})).await.problem(404, "not-found");
    let listed = node.buyer("GET", "/api/v1/events", &Value::Null).await.expect(200);
    assert_eq!(listed["items"].as_array().unwrap().len(), 1);

    node.staff("PATCH", &path, &json!({"state": "published"})).await.expect(200);
    node.buyer("GET", &showtime_path, &Value::Null).await.problem(404, "not-found");
    node.staff("PATCH", &showtime_path, &json!({"state": "on_sale", "on_sale_from": "2098-01-01T00:00:00+02:00"}))
        .await
        .expect(200);
    for path in &hidden_paths {
        node.buyer("GET", path, &Value::Null).await.expect(200);
    }
    let early = node.buyer("POST", &format!("{showtime_path}/holds"), &json!({"places": ["1-1"]})).await;
    assert_eq!(early.problem(409, "not-on-sale")["from"], "2097-12-31T22:00:00.000Z");
    node.staff("PATCH", &showtime_path, &json!({"on_sale_from": null, "state": "closed"})).await.expect(200);
    node.buyer("POST", &format!("{showtime_path}/holds"), &json!({"places": ["1-1"]}))
        .await
        .problem(409, "not-on-sale");
    node.staff("PATCH", &path, &json!({"state": "draft"})).await.problem(409, "conflict");
    node.staff("DELETE", &path, &Value::Null).await.problem(409, "conflict");
}

#[tokio::test]
async fn selling_needs_the_event_published_and_the_showtime_on_sale() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let event = id(&node.staff("POST", "/api/v1/events", &json!({"title": "Next"})).await.expect(201));
    let path = format!("/api/v1/events/{event}");
    let created = node.staff("POST", &format!("{path}/showtimes"), &showtime(&fixture.plan)).await.expect(201);
    let holds = format!("/api/v1/showtimes/{}/holds", id(&created));
    let body = json!({"places": ["1-1"]});
    assert_eq!(node.buyer("POST", &holds, &body).await.problem(404, "not-found")["detail"], "there is no such event");
    let to_staff = node.staff("POST", &holds, &body).await.problem(404, "not-found");
    assert_eq!(to_staff["detail"], "the event is still a draft: publish it first");
    node.staff("PATCH", &path, &json!({"state": "published"})).await.expect(200);
    node.buyer("POST", &holds, &body).await.expect(201);
    node.staff("PATCH", &path, &json!({"state": "archived"})).await.expect(200);
    node.buyer("POST", &holds, &json!({"places": ["1-2"]})).await.problem(409, "not-on-sale");
}

#[tokio::test]
async fn invalid_showtimes_are_rejected() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/events/{}/showtimes", fixture.event);
    let with = |pointer: &str, value: Value| {
        let mut body = showtime(&fixture.plan);
        *body.pointer_mut(pointer).unwrap() = value;
        body
    };
    for (body, status, code) in [
        (with("/price_tiers/0/fees/currency", json!("USD")), 422, "rule-violated"),
        (with("/price_tiers", json!([])), 422, "rule-violated"),
        (with("/price_tiers/0/categories", json!(["Gold"])), 422, "rule-violated"),
        (with("/price_tiers/0/price/amount", json!(-1)), 422, "rule-violated"),
        (with("/price_tiers/0/price/currency", json!("eur")), 400, "malformed-request"),
        (with("/starts_at", json!("soon")), 400, "malformed-request"),
        (with("/state", json!("maybe")), 400, "malformed-request"),
        (with("/zone", json!("Mars/Base")), 422, "rule-violated"),
        (with("/plan", json!("pln_00000000000000000000000001")), 404, "not-found"),
        (with("/plan", json!("plan")), 400, "malformed-request"),
    ] {
        node.staff("POST", &path, &body).await.problem(status, code);
    }
    let wrong = node.staff("POST", &path, &with("/price_tiers/0/price/amount", json!("much"))).await;
    assert_eq!(wrong.problem(400, "malformed-request")["errors"][0]["pointer"], "/price_tiers/0/price/amount");
}

#[tokio::test]
async fn a_node_low_on_memory_rejects_new_plans_and_showtimes_but_keeps_selling() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let showtimes = format!("/api/v1/events/{}/showtimes", fixture.event);
    let plans = format!("/api/v1/venues/{}/plans", fixture.venue);
    node.api.refuse_growth(true);
    node.staff("POST", &showtimes, &showtime(&fixture.plan)).await.problem(409, "conflict");
    node.staff("POST", &plans, &plan()).await.problem(409, "conflict");
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    node.api.refuse_growth(false);
    node.staff("POST", &showtimes, &showtime(&fixture.plan)).await.expect(201);
}

#[tokio::test]
async fn blocks_take_places_off_sale_and_give_them_back() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/showtimes/{}/blocks", fixture.showtime);
    let body = json!({"places": ["1-1", "1-2"], "areas": [{"area": "GA", "quantity": 50}], "reason": "cameras"});
    node.buyer("POST", "/api/v1/blocks", &body).await.problem(401, "token-missing");
    let block = fixture.block(&node, body).await;
    assert_eq!(block["places"][0], json!({"id": "1-1", "label": "Hall 1-1"}));
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.problem(409, "seats-taken");
    let list = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(list["items"], json!([block]));
    let seats =
        node.buyer("GET", &format!("/api/v1/showtimes/{}/seats", fixture.showtime), &Value::Null).await.expect(200);
    assert_eq!(seats["states"], "33000000000000000000");
    let one = format!("{path}/{}", id(&block));
    node.staff("DELETE", &one, &Value::Null).await.expect(204);
    node.staff("DELETE", &one, &Value::Null).await.problem(404, "not-found");
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
}

#[tokio::test]
async fn binary_seat_states_honour_accept_and_min_log_index() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/showtimes/{}/seats", fixture.showtime);
    node.buyer("GET", &path, &Value::Null).await.expect(200);
    let placed = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-3"]})).await;
    placed.expect(201);
    let headers = [("accept", "application/vnd.usher.seats"), ("x-min-log-index", placed.header("x-log-index"))];
    let packed = node.request("GET", &path, &headers, &Value::Null).await;
    assert_eq!((packed.status.as_u16(), packed.header("content-type")), (200, "application/vnd.usher.seats"));
    assert_eq!(packed.body.len(), 32 + 5);
    assert_eq!(packed.body[32], 0b01_00_00);
    node.request("GET", &path, &[("accept", "image/png")], &Value::Null).await.problem(406, "not-acceptable");
}

#[tokio::test]
async fn lists_are_paginated() {
    let node = Node::start().await;
    for n in 0..5 {
        let body = json!({"title": format!("Play {n}"), "state": "published"});
        node.staff("POST", "/api/v1/events", &body).await.expect(201);
    }
    let (mut titles, mut cursor) = (Vec::new(), String::new());
    for _ in 0..3 {
        let page = node.buyer("GET", &format!("/api/v1/events?limit=2{cursor}"), &Value::Null).await.expect(200);
        titles.extend(page["items"].as_array().unwrap().iter().map(|e| e["title"].as_str().unwrap().to_owned()));
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    // Sort, so that the test does not depend on the order of events created in the same millisecond.
    titles.sort_unstable();
    assert_eq!(titles, ["Play 0", "Play 1", "Play 2", "Play 3", "Play 4"]);
    for query in ["limit=0", "limit=101", "limit=x", "cursor=x", "colour=red", "consistency=eventual", "showtime=x"] {
        node.buyer("GET", &format!("/api/v1/events?{query}"), &Value::Null).await.problem(400, "malformed-request");
    }
    node.buyer("GET", "/api/v1/events?consistency=linearizable", &Value::Null).await.expect(200);
}

#[tokio::test]
async fn keys_are_limited_to_their_scopes_and_can_expire_or_be_revoked() {
    let node = Node::start().await;
    let authorization = format!("Bearer {}", node.key);
    let headers = [("authorization", authorization.as_str()), ("idempotency-key", "door")];
    let body = json!({"name": "door", "scopes": ["sell", "keys"]});
    let created = node.request("POST", "/api/v1/keys", &headers, &body).await;
    let key = created.expect(201);
    let secret = key["secret"].as_str().unwrap();
    let again = node.request("POST", "/api/v1/keys", &headers, &body).await;
    assert_eq!(again.body, created.body, "the secret too");
    node.with_token(secret, "GET", "/api/v1/orders", &Value::Null).await.expect(200);
    let refused = node.with_token(secret, "POST", "/api/v1/events", &json!({"title": "x"})).await;
    assert_eq!(refused.problem(403, "role-required")["scope"], "catalogue");
    let more = json!({"name": "more", "scopes": ["cluster"]});
    assert_eq!(
        node.with_token(secret, "POST", "/api/v1/keys", &more).await.problem(403, "role-required")["scope"],
        "cluster"
    );
    let listed = node.staff("GET", "/api/v1/keys", &Value::Null).await.expect(200);
    assert!(listed["items"].as_array().unwrap().iter().all(|k| k.get("secret").is_none()));
    let brief = json!({"name": "brief", "scopes": ["read"], "expires_at": "2001-01-01T00:00:00Z"});
    let expired = node.staff("POST", "/api/v1/keys", &brief).await.expect(201);
    node.with_token(expired["secret"].as_str().unwrap(), "GET", "/api/v1/orders", &Value::Null)
        .await
        .problem(401, "token-expired");
    node.staff("DELETE", &format!("/api/v1/keys/{}", id(&key)), &Value::Null).await.expect(204);
    node.with_token(secret, "GET", "/api/v1/orders", &Value::Null).await.problem(401, "token-invalid");
}

#[tokio::test]
async fn an_invalid_plan_is_rejected_with_a_pointer_to_the_error() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}/plans", fixture.venue);
    let mut body = plan();
    body["zones"][0]["rows"][1]["seats"][4]["category"] = json!("Gold");
    let refused = node.staff("POST", &path, &body).await.problem(422, "invalid-plan");
    assert_eq!(refused["pointer"], "/zones/0/rows/1/seats/4/category");
    node.staff("POST", &path, &json!({"zones": []})).await.problem(422, "invalid-plan");
    node.staff("POST", &path, &json!([])).await.problem(422, "invalid-plan");
}

#[tokio::test]
async fn venues_created_in_one_millisecond_are_listed_in_creation_order() {
    let node = Node::start_at(Arc::new(ManualClock::new(1_763_800_000_000))).await;
    let mut created = Vec::new();
    for nth in 0..20 {
        let venue = json!({"name": format!("House {nth}"), "zone": "Europe/Berlin"});
        created.push(id(&node.staff("POST", "/api/v1/venues", &venue).await.expect(201)));
    }
    let listed = node.staff("GET", "/api/v1/venues", &Value::Null).await.expect(200);
    let listed: Vec<String> = listed["items"].as_array().unwrap().iter().map(id).collect();
    assert_eq!(listed, created);
}

#[tokio::test]
async fn a_postcode_is_saved_shown_to_search_engines_and_cleared() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let venue = format!("/api/v1/venues/{}", fixture.venue);
    for (patch, status, postcode) in [
        (json!({"postcode": " SE1 9PX "}), 200, json!("SE1 9PX")),
        (json!({"city": "London"}), 200, json!("SE1 9PX")),
        (json!({"postcode": "1".repeat(65)}), 422, json!("SE1 9PX")),
        (json!({"postcode": null}), 200, Value::Null),
        (json!({"postcode": "01067"}), 200, json!("01067")),
        (json!({"postcode": ""}), 200, Value::Null),
    ] {
        node.staff("PATCH", &venue, &patch).await.expect(status);
        assert_eq!(node.buyer("GET", &venue, &Value::Null).await.expect(200)["postcode"], postcode, "{patch}");
        let page = node.buyer("GET", &format!("/api/v1/events/{}/jsonld", fixture.event), &Value::Null).await;
        let data: Value = serde_json::from_slice(&page.body).unwrap();
        let address = &data["@graph"][0]["location"]["address"];
        assert_eq!((&address["@type"], &address["postalCode"]), (&json!("PostalAddress"), &postcode), "{data}");
    }
}
