//! At the door, from outside: who may scan, what is found, and doors that were offline.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use crate::support::{House, Node, id};

struct Door {
    node: Node,
    house: House,
    /// A key that may scan and nothing else.
    key: String,
}

impl Door {
    async fn open() -> Self {
        let node = Node::start().await;
        let house = House::build(&node).await;
        let made = node.staff("POST", "/api/v1/keys", &json!({"name": "north door", "scopes": ["scan"]})).await;
        let key = made.expect(201)["secret"].as_str().unwrap().to_owned();
        Self { node, house, key }
    }

    /// Sells places; the order, and the token that stands for it.
    async fn sell(&self, places: &Value) -> (Value, String) {
        let hold = self.node.buyer("POST", &self.house.holds(), &json!({"places": places})).await.expect(201);
        let body = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
        let order = self.node.staff("POST", "/api/v1/orders", &body).await.expect(201);
        (order, hold["token"].as_str().unwrap().to_owned())
    }

    fn path(&self, what: &str) -> String {
        format!("/api/v1/showtimes/{}/{what}", self.house.showtime)
    }

    async fn scan(&self, body: &Value) -> Value {
        self.node.with(&self.key, "POST", &self.path("scans"), body).await.expect(200)
    }
}

#[tokio::test]
async fn a_ticket_is_let_in_once_and_the_counts_are_live() {
    let door = Door::open().await;
    let (order, token) = door.sell(&json!(["1-1", "1-2"])).await;
    let ticket = &order["tickets"][0]["id"];
    let scan = json!({"ticket": ticket, "gate": "north"});
    door.node.buyer("POST", &door.path("scans"), &scan).await.problem(401, "token-missing");
    door.node.with(&token, "POST", &door.path("scans"), &scan).await.problem(403, "role-required");
    // The same scan under the same key is the same answer: its first may have been lost.
    let authorization = format!("Bearer {}", door.key);
    let headers = [("authorization", authorization.as_str()), ("idempotency-key", "scan-1")];
    for replayed in ["", "true"] {
        let answer = door.node.ask("POST", &door.path("scans"), &headers, &scan).await;
        let found = answer.expect(200);
        assert_eq!((found["verdict"].as_str(), found["ok"].as_bool()), (Some("admitted"), Some(true)));
        assert_eq!(found["ticket"]["label"], order["tickets"][0]["label"]);
        assert_eq!(answer.header("idempotency-replayed"), replayed);
    }
    let again = door.scan(&scan).await;
    assert_eq!((again["verdict"].as_str(), again["gate"].as_str()), (Some("already_inside"), Some("north")));
    assert!(again["since"].is_string() && again["ok"] == false, "{again}");
    let counts = door.node.with(&door.key, "GET", &door.path("attendance"), &Value::Null).await.expect(200);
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
    let kept = door.node.with(&door.key, "GET", &scans, &Value::Null).await.expect(200);
    let told = |member: &str| kept["items"].as_array().unwrap().iter().map(|s| s[member].clone()).collect::<Vec<_>>();
    assert_eq!(told("verdict"), ["admitted", "already_inside", "left", "admitted"]);
    assert_eq!(
        (told("way"), told("gate")),
        (vec![json!("in"), json!("in"), json!("out"), json!("in")], {
            vec![json!("north"), json!("north"), json!(""), json!("north")]
        })
    );
    assert!(told("by").iter().all(|by| by.as_str().unwrap().starts_with("key_")), "{kept}");
    door.node.with(&token, "GET", &scans, &Value::Null).await.problem(403, "role-required");
    door.node.buyer("GET", &scans, &Value::Null).await.problem(401, "token-missing");
    let nobody = order["id"].as_str().unwrap().replace("ord", "tkt");
    assert_eq!(door.scan(&json!({"ticket": nobody})).await["verdict"], "unknown");

    let made = door.node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = made["key"].as_str().unwrap();
    door.node.with(theirs, "POST", &door.path("scans"), &scan).await.problem(404, "not-found");
    door.node.with(theirs, "GET", &scans, &Value::Null).await.problem(404, "not-found");
    for what in ["attendance", "door-list"] {
        door.node.with(theirs, "GET", &door.path(what), &Value::Null).await.problem(404, "not-found");
        door.node.buyer("GET", &door.path(what), &Value::Null).await.problem(401, "token-missing");
    }
}

#[tokio::test]
async fn a_ticket_that_was_passed_on_is_good_for_its_new_holder_only() {
    let door = Door::open().await;
    let (order, token) = door.sell(&json!(["1-1"])).await;
    let ticket = order["tickets"][0]["id"].as_str().unwrap();
    let path = format!("/api/v1/tickets/{ticket}/transfer");
    let zoe = json!({"name": "Zoe", "email": "zoe@example.org"});
    let (_, stranger) = door.sell(&json!(["1-2"])).await;
    door.node.buyer("POST", &path, &zoe).await.problem(401, "token-missing");
    door.node.with(&stranger, "POST", &path, &zoe).await.problem(404, "not-found");
    let passed = door.node.with(&token, "POST", &path, &zoe).await.expect(200);
    assert_eq!(
        (&passed["tickets"][0]["holder"]["name"], &passed["tickets"][0]["generation"]),
        (&json!("Zoe"), &json!(1))
    );
    assert_eq!(door.scan(&json!({"ticket": ticket})).await["verdict"], "replaced");
    assert_eq!(door.scan(&json!({"ticket": ticket, "generation": 1})).await["verdict"], "admitted");
    door.node.with(&token, "POST", &path, &zoe).await.problem(409, "conflict");
}

#[tokio::test]
async fn a_display_that_knows_the_counts_is_told_so() {
    let door = Door::open().await;
    let (order, _) = door.sell(&json!(["1-1"])).await;
    let authorization = format!("Bearer {}", door.key);
    let ask = async |etag: &str| {
        let headers = [("authorization", authorization.as_str()), ("if-none-match", etag)];
        door.node.ask("GET", &door.path("attendance"), &headers, &Value::Null).await
    };
    let first = ask("\"none\"").await;
    first.expect(200);
    let etag = first.header("etag");
    ask(etag).await.expect(304);
    door.scan(&json!({"ticket": order["tickets"][0]["id"]})).await;
    assert_eq!(ask(etag).await.expect(200)["gates"], json!([{"gate": "", "came": 1, "inside": 1}]));
}

#[tokio::test]
async fn a_signed_list_says_whose_and_when_it_is() {
    let door = Door::open().await;
    let (order, _) = door.sell(&json!(["1-1"])).await;
    let authorization = format!("Bearer {}", door.key);
    let headers = [("authorization", authorization.as_str()), ("accept", "application/jose")];
    let answer = door.node.ask("GET", &door.path("door-list"), &headers, &Value::Null).await;
    assert_eq!((answer.status.as_u16(), answer.header("content-type")), (200, "application/jose"));
    let text = String::from_utf8(answer.body.clone()).unwrap();
    let parts: Vec<Vec<u8>> = text.split('.').map(|part| URL_SAFE_NO_PAD.decode(part).unwrap()).collect();
    let [header, says, signature] = parts.as_slice() else { panic!("{text}") };
    let [header, says] = [header, says].map(|bytes| serde_json::from_slice::<Value>(bytes).unwrap());
    assert_eq!(header, json!({"alg": "EdDSA", "kid": "0", "typ": "door-list+jose"}));
    assert_eq!((&says["showtime"], &says["organization"]), (&json!(door.house.showtime), &order["organization"]));
    let sold = &order["tickets"][0];
    let listed = json!([{"ticket": sold["id"], "label": sold["label"], "generation": 0, "inside": false}]);
    assert_eq!(says["tickets"], listed);
    assert!(says["index"].is_u64() && says["at"].is_string() && says["cursor"].is_null(), "{says}");
    // Whether it is right, a library of another language says: `tests/clients/tickets.py`.
    assert_eq!(signature.len(), 64);
}

#[tokio::test]
async fn a_door_that_was_offline_tells_later_and_learns_of_conflicts() {
    let door = Door::open().await;
    let (order, _) = door.sell(&json!(["1-1", "1-2", "1-3"])).await;
    let ticket = |n: usize| order["tickets"][n]["id"].clone();
    let list = door.node.with(&door.key, "GET", &door.path("door-list"), &Value::Null).await.expect(200);
    assert_eq!(list["tickets"].as_array().unwrap().len(), 3);
    // Meanwhile the other door let one of them in.
    assert_eq!(door.scan(&json!({"ticket": ticket(1), "gate": "south"})).await["verdict"], "admitted");
    let late = |n: u32, of: usize, way: &str, minute: u32| {
        json!({"id": format!("scan-of-the-north-{n:04}"), "at": format!("2026-01-01T19:{minute:02}:00Z"),
            "scan": {"ticket": ticket(of), "way": way, "gate": "north"}})
    };
    let upload = async |body: &Value| door.node.with(&door.key, "POST", &door.path("scans/upload"), body).await;
    // The last that was made comes first, and one cannot be read.
    let body = json!({"scans": [late(4, 0, "in", 3), late(1, 0, "in", 0), late(2, 1, "in", 1), late(3, 0, "out", 2),
        {"id": "scan-that-nobody-reads", "at": "2026-01-01T19:00:00Z", "scan": {"ticket": "?"}},
        {"id": "short", "at": "2026-01-01T19:00:00Z", "scan": {"ticket": ticket(2)}}]});
    let first = upload(&body).await.expect(200);
    let verdicts: Vec<&str> =
        first["scans"].as_array().unwrap().iter().map(|scan| scan["verdict"].as_str().unwrap()).collect();
    assert_eq!(verdicts, ["admitted", "admitted", "let_in_since", "left", "refused", "refused"]);
    assert_eq!((first["conflicts"].as_u64(), first["refused"].as_u64()), (Some(1), Some(2)));
    assert_eq!(first["scans"][2]["gate"], "south");
    assert!(first["scans"][4]["why"].as_str().unwrap().contains("/scan/ticket"), "{first}");
    // Uploaded again, for its answer was lost: nothing happens twice.
    let again = upload(&body).await.expect(200);
    assert_eq!(again["scans"], first["scans"]);
    let counts = door.node.with(&door.key, "GET", &door.path("attendance"), &Value::Null).await.expect(200);
    assert_eq!([&counts["tickets"], &counts["came"], &counts["inside"]], [3, 2, 2]);
    let gates = json!([{"gate": "north", "came": 1, "inside": 1}, {"gate": "south", "came": 1, "inside": 1}]);
    assert_eq!(counts["gates"], gates);
    // An id that stands for another scan already.
    let other = upload(&json!({"scans": [late(1, 2, "in", 0)]})).await.expect(200);
    assert_eq!(other["scans"][0]["verdict"], "refused", "{other}");
    // A whole night's, with codes that are as long as a ticket's.
    let read = json!({"code": format!("USHER1:{}", "A".repeat(180)), "gate": "north"});
    let scan = |n| json!({"id": format!("scan-of-a-long-night-{n:04}"), "at": "2026-01-01T19:00:00Z", "scan": read});
    let night = upload(&json!({"scans": (0..500).map(scan).collect::<Vec<_>>()})).await.expect(200);
    assert_eq!(night["scans"].as_array().unwrap().len(), 500);
}

#[tokio::test]
async fn a_briefing_reaches_the_doors_and_nobody_outside() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let showtime = format!("/api/v1/showtimes/{}", house.showtime);
    let path = format!("{showtime}/briefing");
    let door = node.staff("POST", "/api/v1/keys", &json!({"name": "Door", "scopes": ["scan"]})).await.expect(201);
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let (door, other) = (door["secret"].as_str().unwrap(), other["key"].as_str().unwrap());
    let is_stored = || node.cluster.state().briefing(house.showtime.parse().unwrap()).is_some();
    assert_eq!(node.with(door, "GET", &path, &Value::Null).await.expect(200), json!({"text": ""}));

    let briefing = json!({"text": "No latecomers.\nThe lift is out of order."});
    assert_eq!(node.staff("PUT", &path, &briefing).await.expect(200), briefing);
    let refused = node.staff("PUT", &path, &json!({"text": "x".repeat(2_001)})).await.problem(422, "rule-violated");
    assert_eq!(refused["reason"], "too-long");
    assert_eq!(node.with(door, "GET", &path, &Value::Null).await.expect(200), briefing);
    node.with(door, "PUT", &path, &briefing).await.problem(403, "role-required");
    node.buyer("GET", &path, &Value::Null).await.problem(401, "token-missing");
    node.with(other, "GET", &path, &Value::Null).await.problem(404, "not-found");
    node.with(other, "PUT", &path, &briefing).await.problem(404, "not-found");

    node.staff("PUT", &path, &json!({"text": " \n"})).await.expect(200);
    assert!(!is_stored());
    node.staff("PUT", &path, &briefing).await.expect(200);
    assert!(is_stored());
    assert_eq!(node.staff("DELETE", &showtime, &Value::Null).await.status, 204);
    assert!(!is_stored(), "it goes with its showtime");
}
