//! Scanning at the door: who may scan, the verdicts, and uploads from doors that were offline.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use crate::support::{Fixture, Node, id};

struct Door {
    node: Node,
    fixture: Fixture,
    /// An API key with only the `scan` scope.
    key: String,
}

impl Door {
    async fn start() -> Self {
        let node = Node::start().await;
        let fixture = Fixture::build(&node).await;
        let created = node.staff("POST", "/api/v1/keys", &json!({"name": "north door", "scopes": ["scan"]})).await;
        let key = created.expect(201)["secret"].as_str().unwrap().to_owned();
        Self { node, fixture, key }
    }

    /// Sells places. Returns the order and its access token.
    async fn sell(&self, places: &Value) -> (Value, String) {
        let hold = self.node.buyer("POST", &self.fixture.holds_path(), &json!({"places": places})).await.expect(201);
        let body = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
        let order = self.node.staff("POST", "/api/v1/orders", &body).await.expect(201);
        (order, hold["token"].as_str().unwrap().to_owned())
    }

    fn path(&self, suffix: &str) -> String {
        format!("/api/v1/showtimes/{}/{suffix}", self.fixture.showtime)
    }

    async fn scan(&self, body: &Value) -> Value {
        self.node.with_token(&self.key, "POST", &self.path("scans"), body).await.expect(200)
    }
}

#[tokio::test]
async fn a_ticket_is_admitted_once_and_the_counts_are_live() {
    let door = Door::start().await;
    let (order, token) = door.sell(&json!(["1-1", "1-2"])).await;
    let ticket = &order["tickets"][0]["id"];
    let scan = json!({"ticket": ticket, "gate": "north"});
    door.node.buyer("POST", &door.path("scans"), &scan).await.problem(401, "token-missing");
    door.node.with_token(&token, "POST", &door.path("scans"), &scan).await.problem(403, "role-required");
    // A retry with the same idempotency key gets the same response, in case the first response was lost.
    let authorization = format!("Bearer {}", door.key);
    let headers = [("authorization", authorization.as_str()), ("idempotency-key", "scan-1")];
    for replayed in ["", "true"] {
        let response = door.node.request("POST", &door.path("scans"), &headers, &scan).await;
        let result = response.expect(200);
        assert_eq!((result["verdict"].as_str(), result["ok"].as_bool()), (Some("admitted"), Some(true)));
        assert_eq!(result["ticket"]["label"], order["tickets"][0]["label"]);
        assert_eq!(response.header("idempotency-replayed"), replayed);
    }
    let again = door.scan(&scan).await;
    assert_eq!((again["verdict"].as_str(), again["gate"].as_str()), (Some("already_inside"), Some("north")));
    assert!(again["since"].is_string() && again["ok"] == false, "{again}");
    let counts = door.node.with_token(&door.key, "GET", &door.path("attendance"), &Value::Null).await.expect(200);
    let all = json!({"tickets": 2, "came": 1, "inside": 1});
    assert_eq!(["tickets", "came", "inside"].map(|n| &counts[n]), ["tickets", "came", "inside"].map(|n| &all[n]));
    assert_eq!(counts["gates"], json!([{"gate": "north", "came": 1, "inside": 1}]));
    let tier = &counts["tiers"][0];
    assert_eq!(
        (&tier["tickets"], &tier["inside"], counts["tiers"].as_array().unwrap().len()),
        (&json!(2), &json!(1), 1)
    );
    assert!(order["tickets"][0]["tier"] == tier["tier"] && tier["name"].is_string(), "{counts}");
    assert_eq!(door.scan(&json!({"ticket": ticket, "way": "out"})).await["verdict"], "left");
    assert_eq!(door.scan(&scan).await["verdict"], "admitted");
    let scans = format!("/api/v1/tickets/{}/scans", ticket.as_str().unwrap());
    let history = door.node.with_token(&door.key, "GET", &scans, &Value::Null).await.expect(200);
    let column =
        |field: &str| history["items"].as_array().unwrap().iter().map(|s| s[field].clone()).collect::<Vec<_>>();
    assert_eq!(column("verdict"), ["admitted", "already_inside", "left", "admitted"]);
    assert_eq!(
        (column("way"), column("gate")),
        (vec![json!("in"), json!("in"), json!("out"), json!("in")], {
            vec![json!("north"), json!("north"), json!(""), json!("north")]
        })
    );
    assert!(column("by").iter().all(|by| by.as_str().unwrap().starts_with("key_")), "{history}");
    door.node.with_token(&token, "GET", &scans, &Value::Null).await.problem(403, "role-required");
    door.node.buyer("GET", &scans, &Value::Null).await.problem(401, "token-missing");
    let unknown_ticket = order["id"].as_str().unwrap().replace("ord", "tkt");
    assert_eq!(door.scan(&json!({"ticket": unknown_ticket})).await["verdict"], "unknown");

    let created = door.node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let other_key = created["key"].as_str().unwrap();
    door.node.with_token(other_key, "POST", &door.path("scans"), &scan).await.problem(404, "not-found");
    door.node.with_token(other_key, "GET", &scans, &Value::Null).await.problem(404, "not-found");
    for suffix in ["attendance", "door-list"] {
        door.node.with_token(other_key, "GET", &door.path(suffix), &Value::Null).await.problem(404, "not-found");
        door.node.buyer("GET", &door.path(suffix), &Value::Null).await.problem(401, "token-missing");
    }
}

#[tokio::test]
async fn a_transferred_ticket_is_valid_for_its_new_holder_only() {
    let door = Door::start().await;
    let (order, token) = door.sell(&json!(["1-1"])).await;
    let ticket = order["tickets"][0]["id"].as_str().unwrap();
    let path = format!("/api/v1/tickets/{ticket}/transfer");
    let zoe = json!({"name": "Zoe", "email": "zoe@example.org"});
    let (_, stranger) = door.sell(&json!(["1-2"])).await;
    door.node.buyer("POST", &path, &zoe).await.problem(401, "token-missing");
    door.node.with_token(&stranger, "POST", &path, &zoe).await.problem(404, "not-found");
    let transferred = door.node.with_token(&token, "POST", &path, &zoe).await.expect(200);
    assert_eq!(
        (&transferred["tickets"][0]["holder"]["name"], &transferred["tickets"][0]["generation"]),
        (&json!("Zoe"), &json!(1))
    );
    assert_eq!(door.scan(&json!({"ticket": ticket})).await["verdict"], "replaced");
    assert_eq!(door.scan(&json!({"ticket": ticket, "generation": 1})).await["verdict"], "admitted");
    door.node.with_token(&token, "POST", &path, &zoe).await.problem(409, "conflict");
}

#[tokio::test]
async fn a_key_that_may_only_read_sees_the_attendance() {
    let door = Door::start().await;
    let created = door.node.staff("POST", "/api/v1/keys", &json!({"name": "Foyer", "scopes": ["read"]})).await;
    let key = created.expect(201)["secret"].take();
    let counts = door.node.with_token(key.as_str().unwrap(), "GET", &door.path("attendance"), &Value::Null).await;
    assert_eq!(counts.expect(200)["came"], 0);
}

#[tokio::test]
async fn unchanged_attendance_gets_304() {
    let door = Door::start().await;
    let (order, _) = door.sell(&json!(["1-1"])).await;
    let authorization = format!("Bearer {}", door.key);
    let get_attendance = async |etag: &str| {
        let headers = [("authorization", authorization.as_str()), ("if-none-match", etag)];
        door.node.request("GET", &door.path("attendance"), &headers, &Value::Null).await
    };
    let first = get_attendance("\"none\"").await;
    first.expect(200);
    let etag = first.header("etag");
    get_attendance(etag).await.expect(304);
    door.scan(&json!({"ticket": order["tickets"][0]["id"]})).await;
    assert_eq!(get_attendance(etag).await.expect(200)["gates"], json!([{"gate": "", "came": 1, "inside": 1}]));
}

#[tokio::test]
async fn a_signed_door_list_names_its_showtime_organization_and_time() {
    let door = Door::start().await;
    let (order, _) = door.sell(&json!(["1-1"])).await;
    let authorization = format!("Bearer {}", door.key);
    let headers = [("authorization", authorization.as_str()), ("accept", "application/jose")];
    let response = door.node.request("GET", &door.path("door-list"), &headers, &Value::Null).await;
    assert_eq!((response.status.as_u16(), response.header("content-type")), (200, "application/jose"));
    let text = String::from_utf8(response.body.clone()).unwrap();
    let parts: Vec<Vec<u8>> = text.split('.').map(|part| URL_SAFE_NO_PAD.decode(part).unwrap()).collect();
    let [header, payload, signature] = parts.as_slice() else { panic!("{text}") };
    let [header, payload] = [header, payload].map(|bytes| serde_json::from_slice::<Value>(bytes).unwrap());
    assert_eq!(header, json!({"alg": "EdDSA", "kid": "0", "typ": "door-list+jose"}));
    assert_eq!(
        (&payload["showtime"], &payload["organization"]),
        (&json!(door.fixture.showtime), &order["organization"])
    );
    let sold = &order["tickets"][0];
    let listed = json!([{"ticket": sold["id"], "number": sold["number"], "label": sold["label"], "generation": 0,
        "inside": false, "came": false, "ticket_type_name": "All"}]);
    assert_eq!(payload["tickets"], listed);
    assert!(payload["index"].is_u64() && payload["at"].is_string() && payload["cursor"].is_null(), "{payload}");
    // The signature is verified with an independent library in `tests/clients/tickets.py`.
    assert_eq!(signature.len(), 64);
}

#[tokio::test]
async fn an_offline_door_uploads_its_scans_and_gets_conflicts_back() {
    let door = Door::start().await;
    let (order, _) = door.sell(&json!(["1-1", "1-2", "1-3"])).await;
    let ticket = |n: usize| order["tickets"][n]["id"].clone();
    let list = door.node.with_token(&door.key, "GET", &door.path("door-list"), &Value::Null).await.expect(200);
    assert_eq!(list["tickets"].as_array().unwrap().len(), 3);
    // Meanwhile another door admits one of the tickets.
    assert_eq!(door.scan(&json!({"ticket": ticket(1), "gate": "south"})).await["verdict"], "admitted");
    let offline_scan = |n: u32, ticket_index: usize, direction: &str, minute: u32| {
        json!({"id": format!("scan-of-the-north-{n:04}"), "at": format!("2026-01-01T19:{minute:02}:00Z"),
            "scan": {"ticket": ticket(ticket_index), "way": direction, "gate": "north"}})
    };
    let upload = async |body: &Value| door.node.with_token(&door.key, "POST", &door.path("scans/upload"), body).await;
    // The latest scan is listed first, and the last two are malformed.
    let body = json!({"scans": [offline_scan(4, 0, "in", 3), offline_scan(1, 0, "in", 0), offline_scan(2, 1, "in", 1), offline_scan(3, 0, "out", 2),
        {"id": "scan-that-nobody-reads", "at": "2026-01-01T19:00:00Z", "scan": {"ticket": "?"}},
        {"id": "short", "at": "2026-01-01T19:00:00Z", "scan": {"ticket": ticket(2)}}]});
    let first = upload(&body).await.expect(200);
    let verdicts: Vec<&str> =
        first["scans"].as_array().unwrap().iter().map(|scan| scan["verdict"].as_str().unwrap()).collect();
    assert_eq!(verdicts, ["admitted", "admitted", "let_in_since", "left", "refused", "refused"]);
    assert_eq!((first["conflicts"].as_u64(), first["refused"].as_u64()), (Some(1), Some(2)));
    assert_eq!(first["scans"][2]["gate"], "south");
    assert!(first["scans"][4]["why"].as_str().unwrap().contains("/scan/ticket"), "{first}");
    // The upload is repeated as if its response was lost. Nothing is applied twice.
    let again = upload(&body).await.expect(200);
    assert_eq!(again["scans"], first["scans"]);
    let counts = door.node.with_token(&door.key, "GET", &door.path("attendance"), &Value::Null).await.expect(200);
    assert_eq!([&counts["tickets"], &counts["came"], &counts["inside"]], [3, 2, 2]);
    let gates = json!([{"gate": "north", "came": 1, "inside": 1}, {"gate": "south", "came": 1, "inside": 1}]);
    assert_eq!(counts["gates"], gates);
    // A scan is rejected if its id was already used for a different scan.
    let other = upload(&json!({"scans": [offline_scan(1, 2, "in", 0)]})).await.expect(200);
    assert_eq!(other["scans"][0]["verdict"], "refused", "{other}");
    // An upload can hold a whole night's scans, with codes as long as real ones.
    let read = json!({"code": format!("USHER1:{}", "A".repeat(180)), "gate": "north"});
    let scan = |n| json!({"id": format!("scan-of-a-long-night-{n:04}"), "at": "2026-01-01T19:00:00Z", "scan": read});
    let night = upload(&json!({"scans": (0..500).map(scan).collect::<Vec<_>>()})).await.expect(200);
    assert_eq!(night["scans"].as_array().unwrap().len(), 500);
}

#[tokio::test]
async fn a_briefing_reaches_the_doors_and_nobody_outside() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let showtime = format!("/api/v1/showtimes/{}", fixture.showtime);
    let path = format!("{showtime}/briefing");
    let door = node.staff("POST", "/api/v1/keys", &json!({"name": "Door", "scopes": ["scan"]})).await.expect(201);
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let (door, other) = (door["secret"].as_str().unwrap(), other["key"].as_str().unwrap());
    let is_stored = || node.cluster.state().briefing(fixture.showtime.parse().unwrap()).is_some();
    assert_eq!(node.with_token(door, "GET", &path, &Value::Null).await.expect(200), json!({"text": ""}));

    let briefing = json!({"text": "No latecomers.\nThe lift is out of order."});
    assert_eq!(node.staff("PUT", &path, &briefing).await.expect(200), briefing);
    let refused = node.staff("PUT", &path, &json!({"text": "x".repeat(2_001)})).await.problem(422, "rule-violated");
    assert_eq!(refused["reason"], "too-long");
    assert_eq!(node.with_token(door, "GET", &path, &Value::Null).await.expect(200), briefing);
    node.with_token(door, "PUT", &path, &briefing).await.problem(403, "role-required");
    node.buyer("GET", &path, &Value::Null).await.problem(401, "token-missing");
    node.with_token(other, "GET", &path, &Value::Null).await.problem(404, "not-found");
    node.with_token(other, "PUT", &path, &briefing).await.problem(404, "not-found");

    node.staff("PUT", &path, &json!({"text": " \n"})).await.expect(200);
    assert!(!is_stored());
    node.staff("PUT", &path, &briefing).await.expect(200);
    assert!(is_stored());
    assert_eq!(node.staff("DELETE", &showtime, &Value::Null).await.status, 204);
    assert!(!is_stored(), "it goes with its showtime");
}
