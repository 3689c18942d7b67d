//! Messages to people with tickets over the real router: counted, seen before they are sent, sent once, stopped; and what people are
//! reminded of.

use std::sync::Arc;

use booking::ids::MailId;
use booking::letters::Mail;
use booking::{Command, Request};
use raft::{Clock, ManualClock, SystemClock};
use serde_json::{Value, json};

use crate::support::{House, Node, id};

const WALL_MS: u64 = 1_763_800_000_000;
const HOUR_MS: u64 = 3_600_000;

pub(crate) async fn node(clock: Arc<dyn Clock>, sends_letters: bool) -> Node {
    Node::start_changed(clock, |config| config.sends_letters = sends_letters).await
}

pub(crate) async fn sell(node: &Node, house: &House, places: &[&str], name: &str) -> Value {
    let hold = node.buyer("POST", &house.holds(), &json!({"places": places})).await.expect(201);
    let buyer = json!({"name": name, "email": format!("{name}@example.org"), "language": "en"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &body).await.expect(201)
}

/// Lets time pass, as the leader does, until nothing is due.
pub(crate) async fn tick(node: &Node) {
    loop {
        let request = Request::of_node(Command::Tick);
        node.cluster.propose(None, request).await.unwrap();
        let state = node.cluster.state();
        if state.next_due_ms().is_none_or(|due_ms| due_ms > state.now_ms()) {
            return;
        }
    }
}

/// What was written to people with tickets as such.
fn written(node: &Node) -> Vec<Arc<Mail>> {
    let state = node.cluster.state();
    state.mails(MailId(0)).filter(|mail| mail.letter.notice().is_some()).cloned().collect()
}

fn doors(audience: &Value) -> Value {
    let text = "We open late: see https://house.example/late.\n\nBring <b>tea</b>.";
    json!({"subject": "Doors", "text": text, "audience": audience})
}

#[tokio::test]
async fn staff_see_how_many_and_what_they_read_and_then_it_is_sent_once() {
    let node = node(Arc::new(SystemClock), false).await;
    let house = House::build(&node).await;
    let at = |path: &str| format!("/api/v1/showtimes/{}/{path}", house.showtime);
    let nobody = node.staff("POST", &at("messages/preview"), &doors(&json!({}))).await.expect(200);
    assert_eq!(nobody, json!({"people": 0}));
    node.staff("POST", &at("messages"), &doors(&json!({}))).await.problem(409, "conflict");

    let adas = sell(&node, &house, &["1-1", "1-2"], "ada").await;
    sell(&node, &house, &["2-1"], "ada").await;
    let bens = sell(&node, &house, &["1-3"], "ben").await;
    let scan = json!({"ticket": bens["tickets"][0]["id"], "gate": "North"});
    node.staff("POST", &at("scans"), &scan).await.expect(200);
    let counts = node.staff("GET", &at("audience"), &Value::Null).await.expect(200);
    assert_eq!((&counts["people"], &counts["not_scanned"]), (&json!(2), &json!(1)));
    assert_eq!(counts["sections"], json!([{"id": "H", "name": "Hall", "people": 2}]));
    assert_eq!(counts["tiers"], json!([{"id": "t1", "name": "All", "people": 2}]));

    let preview = node.staff("POST", &at("messages/preview"), &doors(&json!({"section": "hall"}))).await.expect(200);
    let (people, text) = (&preview["people"], preview["example"]["text"].as_str().unwrap());
    assert_eq!(people, 2);
    for part in [
        "Hello ada,",
        "We open late",
        "Bring <b>tea</b>.",
        "Hall, row 1, seat 1\nHall, row 1, seat 2",
        "Entrance: North",
    ] {
        assert!(text.contains(part), "{part} is not in {text}");
    }
    assert!(!text.contains("uht_") && written(&node).is_empty(), "{text}");

    let sent = node.staff("POST", &at("messages"), &doors(&json!({"not_scanned": true}))).await.expect(201);
    assert_eq!((&sent["people"], &sent["audience"]), (&json!(1), &json!({"not_scanned": true})));
    node.staff("POST", &at("messages"), &doors(&json!({"tier": "all"}))).await.expect(201);
    tick(&node).await;
    let to: Vec<String> = written(&node).iter().map(|mail| mail.to.to_string()).collect();
    assert_eq!(to, ["ada@example.org", "ada@example.org", "ben@example.org"]);
    let letter = node.api.letter(&written(&node)[0]).unwrap();
    assert_eq!((&*letter.from, &*letter.subject), ("House", "Doors"));
    let link = "<a href=\"https://house.example/late\">https://house.example/late</a>.";
    assert!(letter.html.contains(link) && letter.html.contains("&lt;b&gt;tea"), "{}", letter.html);
    let token = letter.text.split(&format!("/o/{}#", id(&adas))).nth(1).unwrap().split_whitespace().next().unwrap();
    node.with(token, "GET", &format!("/api/v1/orders/{}", id(&adas)), &Value::Null).await.expect(200);

    let list = node.staff("GET", &at("messages"), &Value::Null).await.expect(200);
    let states: Vec<_> = list["items"].as_array().unwrap().iter().map(|m| (&m["state"], &m["sent"])).collect();
    assert_eq!(states, [(&json!("sent"), &json!(1)), (&json!("sent"), &json!(2))]);
    let stop = format!("/api/v1/messages/{}/stop", id(&sent));
    node.staff("POST", &stop, &Value::Null).await.problem(409, "conflict");
    let log = node.staff("GET", "/api/v1/audit?action=message_sent", &Value::Null).await.expect(200);
    assert_eq!((&log["items"][0]["name"], log["items"].as_array().unwrap().len()), (&json!("Play"), 2));
}

#[tokio::test]
async fn what_the_mail_server_did_not_take_yet_can_be_stopped() {
    let node = node(Arc::new(SystemClock), true).await;
    let house = House::build(&node).await;
    sell(&node, &house, &["1-1"], "ada").await;
    let path = format!("/api/v1/showtimes/{}/messages", house.showtime);
    let sent = node.staff("POST", &path, &doors(&json!({}))).await.expect(201);
    tick(&node).await;
    let now = node.staff("GET", &path, &Value::Null).await.expect(200)["items"][0].clone();
    assert_eq!((&now["state"], &now["sent"]), (&json!("sending"), &json!(0)));
    let stop = format!("/api/v1/messages/{}/stop", id(&sent));
    node.staff("POST", &stop, &Value::Null).await.expect(200);
    tick(&node).await;
    let now = node.staff("POST", &stop, &Value::Null).await.expect(200);
    assert_eq!((&now["state"], &now["sent"], written(&node).len()), (&json!("stopped"), &json!(0), 0));
}

#[tokio::test]
async fn what_cannot_be_sent_or_is_anothers_is_refused() {
    let node = node(Arc::new(SystemClock), false).await;
    let house = House::build(&node).await;
    sell(&node, &house, &["1-1"], "ada").await;
    let path = format!("/api/v1/showtimes/{}/messages", house.showtime);
    for (body, status, code) in [
        (doors(&json!({"section": "Circle"})), 404, "not-found"),
        (doors(&json!({"tier": "Circle"})), 404, "not-found"),
        (doors(&json!({"tier": "t1", "not_scanned": true})), 400, "malformed-request"),
        (json!({"subject": "", "text": "x"}), 422, "rule-violated"),
        (json!({"subject": "a\nb", "text": "x"}), 422, "rule-violated"),
        (json!({"subject": "a", "text": "x".repeat(5_001)}), 422, "rule-violated"),
        (json!({"subject": "a"}), 400, "malformed-request"),
    ] {
        for path in [path.clone(), format!("{path}/preview")] {
            node.staff("POST", &path, &body).await.problem(status, code);
        }
    }
    let sent = node.staff("POST", &path, &doors(&json!({}))).await.expect(201);
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    node.with(key, "GET", &path, &Value::Null).await.problem(404, "not-found");
    node.with(key, "POST", &path, &doors(&json!({}))).await.problem(404, "not-found");
    let audience = format!("/api/v1/showtimes/{}/audience", house.showtime);
    node.with(key, "GET", &audience, &Value::Null).await.problem(404, "not-found");
    let stop = format!("/api/v1/messages/{}/stop", id(&sent));
    node.with(key, "POST", &stop, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn people_are_reminded_with_doors_entrance_and_the_way_to_their_tickets_and_thanked() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = node(clock.clone(), false).await;
    let house = House::build(&node).await;
    let event = node.staff("GET", &format!("/api/v1/events/{}", house.event), &Value::Null).await.expect(200);
    let settings = format!("/api/v1/organizations/{}/message-settings", event["organization"].as_str().unwrap());
    let usual = json!({"reminder_hours": 24, "doors_minutes": 0, "thanks": false});
    assert_eq!(node.staff("GET", &settings, &Value::Null).await.expect(200), usual);
    let wanted = json!({"reminder_hours": 24, "doors_minutes": 45, "thanks": true});
    assert_eq!(node.staff("PUT", &settings, &wanted).await.expect(200), wanted);
    assert_eq!(node.staff("GET", &settings, &Value::Null).await.expect(200), wanted);
    let wrong = json!({"reminder_hours": 400, "doors_minutes": 0, "thanks": false});
    node.staff("PUT", &settings, &wrong).await.problem(422, "rule-violated");

    // Saturday, 22 November 2025, 8:26 UTC was when the clock began.
    let soon = json!({"starts_at": "2025-11-25T19:00:00Z"});
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", house.showtime), &soon).await.expect(200);
    sell(&node, &house, &["1-1"], "ada").await;
    let second = sell(&node, &house, &["2-1"], "ada").await;
    let bens = sell(&node, &house, &["1-3"], "ben").await;
    let cys = sell(&node, &house, &["1-4", "1-5"], "cy").await;
    let transfer = format!("/api/v1/tickets/{}/transfer", id(&cys["tickets"][0]));
    node.staff("POST", &transfer, &json!({"name": "Dan", "email": "dan@example.org"})).await.expect(200);
    clock.pass(59 * HOUR_MS);
    tick(&node).await;
    let mut reminders = written(&node);
    // Orders of the same moment are told in any order.
    reminders.sort_by(|one, other| one.to.cmp(&other.to));
    let to: Vec<&str> = reminders.iter().map(|mail| &*mail.to).collect();
    assert_eq!(to, ["ada@example.org", "ben@example.org", "cy@example.org", "dan@example.org"]);
    let [ada, ben, cy, dan] = [0, 1, 2, 3].map(|nth| node.api.letter(&reminders[nth]).unwrap().text);
    for part in
        ["Hello ada,", "Tuesday, 25 November 2025, 20:00", "Doors open at 19:15", "row 1, seat 1", "row 2, seat 1"]
    {
        assert!(ada.contains(part), "{part} is not in {ada}");
    }
    assert!(ada.contains(&format!("/o/{}#uht_", id(&second))) && ada.contains("Entrance: North"), "{ada}");
    assert!(ben.contains(&format!("/o/{}#uht_", id(&bens))), "{ben}");
    assert!(dan.contains("Hello Dan,") && dan.contains("row 1, seat 4") && !dan.contains("row 1, seat 5"), "{dan}");
    assert!(cy.contains("row 1, seat 5") && !cy.contains("row 1, seat 4"), "{cy}");
    // What is given back before it is sent is nobody's visit.
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&bens)), &json!({})).await.expect(201);
    assert_eq!(node.api.letter(&reminders[1]), None);

    clock.pass(48 * HOUR_MS);
    tick(&node).await;
    assert_eq!(node.api.letter(&reminders[0]), None, "the show is over");
    let thanks = written(&node).split_off(4);
    assert_eq!(thanks.len(), 3);
    let letter = node.api.letter(&thanks[0]).unwrap();
    assert_eq!(letter.subject, "Thank you for coming: Play");
    assert!(letter.text.contains("http://localhost/?organization=org_"), "{}", letter.text);
}
