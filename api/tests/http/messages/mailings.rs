//! Mailings to ticket holders: counting the audience, previewing, sending and stopping announcements, and automatic
//! reminders and thank-you e-mails.

use std::sync::Arc;

use api::{MailAccount, MailFailure, MailService, TestEmail};
use booking::ids::MessageId;
use booking::messages::Message;
use booking::messages::mail_server::{MailConnection, MailSecurity, MailServer};
use booking::{Command, Request};
use futures_util::future::BoxFuture;
use raft::{Clock, ManualClock, SystemClock};
use serde_json::{Value, json};

use crate::support::{Fixture, Node, id};

const WALL_MS: u64 = 1_763_800_000_000;
const HOUR_MS: u64 = 3_600_000;

pub(crate) async fn start_node(clock: Arc<dyn Clock>, has_mail_server: bool) -> Node {
    Node::start_with_config(clock, |config| config.sends_email = has_mail_server).await
}

pub(crate) async fn sell(node: &Node, fixture: &Fixture, places: &[&str], name: &str) -> Value {
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": places})).await.expect(201);
    let buyer = json!({"name": name, "email": format!("{name}@example.org"), "language": "en"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &body).await.expect(201)
}

/// Proposes `Tick` commands, as the leader does, until no deadline is due.
pub(crate) async fn tick(node: &Node) {
    loop {
        let request = Request::from_node(Command::Tick);
        node.cluster.propose(None, request).await.unwrap();
        let state = node.cluster.state();
        if state.next_due_ms().is_none_or(|due_ms| due_ms > state.now_ms()) {
            return;
        }
    }
}

/// The queued messages that belong to a mailing.
fn mailing_messages(node: &Node) -> Vec<Arc<Message>> {
    let state = node.cluster.state();
    state.messages_from(MessageId(0)).filter(|mail| mail.kind.mailing_item().is_some()).cloned().collect()
}

fn announcement(audience: &Value) -> Value {
    let text = "We open late: see https://house.example/late.\n\nBring <b>tea</b>.";
    json!({"subject": "Doors", "text": text, "audience": audience})
}

#[tokio::test]
async fn an_announcement_is_previewed_and_sent_once_per_person() {
    let node = start_node(Arc::new(SystemClock), false).await;
    let fixture = Fixture::build(&node).await;
    let path_to = |path: &str| format!("/api/v1/showtimes/{}/{path}", fixture.showtime);
    let empty_preview = node.staff("POST", &path_to("messages/preview"), &announcement(&json!({}))).await.expect(200);
    assert_eq!(empty_preview, json!({"people": 0}));
    node.staff("POST", &path_to("messages"), &announcement(&json!({}))).await.problem(409, "conflict");

    let adas = sell(&node, &fixture, &["1-1", "1-2"], "ada").await;
    sell(&node, &fixture, &["2-1"], "ada").await;
    let bens = sell(&node, &fixture, &["1-3"], "ben").await;
    let scan = json!({"ticket": bens["tickets"][0]["id"], "gate": "North"});
    node.staff("POST", &path_to("scans"), &scan).await.expect(200);
    let counts = node.staff("GET", &path_to("audience"), &Value::Null).await.expect(200);
    assert_eq!((&counts["people"], &counts["not_scanned"]), (&json!(2), &json!(1)));
    assert_eq!(counts["sections"], json!([{"id": "H", "name": "Hall", "people": 2}]));
    assert_eq!(counts["tiers"], json!([{"id": "t1", "name": "All", "people": 2}]));

    let preview =
        node.staff("POST", &path_to("messages/preview"), &announcement(&json!({"section": "hall"}))).await.expect(200);
    let (people, text) = (&preview["people"], preview["example"]["text"].as_str().unwrap());
    assert_eq!(people, 2);
    for part in [
        "Hello ada,",
        "We open late",
        "Bring <b>tea</b>.",
        "Hall, Row 1, Seat 1\nHall, Row 1, Seat 2",
        "Entrance: North",
    ] {
        assert!(text.contains(part), "{part} is not in {text}");
    }
    assert!(!text.contains("uht_") && mailing_messages(&node).is_empty(), "{text}");

    let sent = node.staff("POST", &path_to("messages"), &announcement(&json!({"not_scanned": true}))).await.expect(201);
    assert_eq!((&sent["people"], &sent["audience"]), (&json!(1), &json!({"not_scanned": true})));
    node.staff("POST", &path_to("messages"), &announcement(&json!({"tier": "all"}))).await.expect(201);
    tick(&node).await;
    let to: Vec<String> = mailing_messages(&node).iter().map(|mail| mail.to.to_string()).collect();
    assert_eq!(to, ["ada@example.org", "ada@example.org", "ben@example.org"]);
    let email = node.email(&mailing_messages(&node)[0]).unwrap();
    assert_eq!((&*email.from, &*email.subject), ("House", "Doors"));
    let link = "<a href=\"https://house.example/late\">https://house.example/late</a>.";
    assert!(email.html.contains(link) && email.html.contains("&lt;b&gt;tea"), "{}", email.html);
    let token = email.text.split(&format!("/o/{}#", id(&adas))).nth(1).unwrap().split_whitespace().next().unwrap();
    node.with_token(token, "GET", &format!("/api/v1/orders/{}", id(&adas)), &Value::Null).await.expect(200);

    let list = node.staff("GET", &path_to("messages"), &Value::Null).await.expect(200);
    let states: Vec<_> = list["items"].as_array().unwrap().iter().map(|m| (&m["state"], &m["sent"])).collect();
    assert_eq!(states, [(&json!("sent"), &json!(1)), (&json!("sent"), &json!(2))]);
    assert_eq!((&list["items"][1]["accepted"], &list["items"][1]["waiting"]), (&json!(0), &json!(2)), "no mail server");
    let stop = format!("/api/v1/messages/{}/stop", id(&sent));
    node.staff("POST", &stop, &Value::Null).await.problem(409, "conflict");
    let log = node.staff("GET", "/api/v1/audit?action=message_sent", &Value::Null).await.expect(200);
    assert_eq!((&log["items"][0]["name"], log["items"].as_array().unwrap().len()), (&json!("Play"), 2));
}

#[tokio::test]
async fn stopping_a_mailing_drops_its_unsent_messages() {
    let node = start_node(Arc::new(SystemClock), true).await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"], "ada").await;
    let path = format!("/api/v1/showtimes/{}/messages", fixture.showtime);
    let sent = node.staff("POST", &path, &announcement(&json!({}))).await.expect(201);
    tick(&node).await;
    let mailing = node.staff("GET", &path, &Value::Null).await.expect(200)["items"][0].clone();
    assert_eq!((&mailing["state"], &mailing["sent"]), (&json!("sending"), &json!(0)));
    let stop = format!("/api/v1/messages/{}/stop", id(&sent));
    node.staff("POST", &stop, &Value::Null).await.expect(200);
    tick(&node).await;
    let mailing = node.staff("POST", &stop, &Value::Null).await.expect(200);
    assert_eq!((&mailing["state"], &mailing["sent"], mailing_messages(&node).len()), (&json!("stopped"), &json!(0), 0));
}

#[tokio::test]
async fn invalid_announcements_and_other_organizations_are_rejected() {
    let node = start_node(Arc::new(SystemClock), false).await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"], "ada").await;
    let path = format!("/api/v1/showtimes/{}/messages", fixture.showtime);
    for (body, status, code) in [
        (announcement(&json!({"section": "Circle"})), 404, "not-found"),
        (announcement(&json!({"tier": "Circle"})), 404, "not-found"),
        (announcement(&json!({"tier": "t1", "not_scanned": true})), 400, "malformed-request"),
        (json!({"subject": "", "text": "x"}), 422, "rule-violated"),
        (json!({"subject": "a\nb", "text": "x"}), 422, "rule-violated"),
        (json!({"subject": "a", "text": "x".repeat(5_001)}), 422, "rule-violated"),
        (json!({"subject": "a"}), 400, "malformed-request"),
    ] {
        for path in [path.clone(), format!("{path}/preview")] {
            node.staff("POST", &path, &body).await.problem(status, code);
        }
    }
    let sent = node.staff("POST", &path, &announcement(&json!({}))).await.expect(201);
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    node.with_token(key, "GET", &path, &Value::Null).await.problem(404, "not-found");
    node.with_token(key, "POST", &path, &announcement(&json!({}))).await.problem(404, "not-found");
    let audience = format!("/api/v1/showtimes/{}/audience", fixture.showtime);
    node.with_token(key, "GET", &audience, &Value::Null).await.problem(404, "not-found");
    let stop = format!("/api/v1/messages/{}/stop", id(&sent));
    node.with_token(key, "POST", &stop, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn ticket_holders_get_a_reminder_before_and_thanks_after_the_show() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = start_node(clock.clone(), false).await;
    let fixture = Fixture::build(&node).await;
    let event = node.staff("GET", &format!("/api/v1/events/{}", fixture.event), &Value::Null).await.expect(200);
    let settings = format!("/api/v1/organizations/{}/message-settings", event["organization"].as_str().unwrap());
    let defaults = json!({"reminder_hours": 24, "doors_minutes": 0, "thanks": false});
    assert_eq!(node.staff("GET", &settings, &Value::Null).await.expect(200), defaults);
    let wanted = json!({"reminder_hours": 24, "doors_minutes": 45, "thanks": true});
    assert_eq!(node.staff("PUT", &settings, &wanted).await.expect(200), wanted);
    assert_eq!(node.staff("GET", &settings, &Value::Null).await.expect(200), wanted);
    let wrong = json!({"reminder_hours": 400, "doors_minutes": 0, "thanks": false});
    node.staff("PUT", &settings, &wrong).await.problem(422, "rule-violated");

    // The clock starts on Saturday, 22 November 2025, at 08:26 UTC.
    let soon = json!({"starts_at": "2025-11-25T19:00:00Z"});
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &soon).await.expect(200);
    sell(&node, &fixture, &["1-1"], "ada").await;
    let second = sell(&node, &fixture, &["2-1"], "ada").await;
    let bens = sell(&node, &fixture, &["1-3"], "ben").await;
    let cys = sell(&node, &fixture, &["1-4", "1-5"], "cy").await;
    let transfer = format!("/api/v1/tickets/{}/transfer", id(&cys["tickets"][0]));
    node.staff("POST", &transfer, &json!({"name": "Dan", "email": "dan@example.org"})).await.expect(200);
    clock.advance(59 * HOUR_MS);
    tick(&node).await;
    let mut reminders = mailing_messages(&node);
    // Orders placed in the same millisecond are processed in no particular order.
    reminders.sort_by(|one, other| one.to.cmp(&other.to));
    let to: Vec<&str> = reminders.iter().map(|mail| &*mail.to).collect();
    assert_eq!(to, ["ada@example.org", "ben@example.org", "cy@example.org", "dan@example.org"]);
    let [ada, ben, cy, dan] = [0, 1, 2, 3].map(|nth| node.email(&reminders[nth]).unwrap().text);
    for part in
        ["Hello ada,", "Tuesday, 25 November 2025, 20:00", "Doors open at 19:15", "Row 1, Seat 1", "Row 2, Seat 1"]
    {
        assert!(ada.contains(part), "{part} is not in {ada}");
    }
    assert!(ada.contains(&format!("/o/{}#uht_", id(&second))) && ada.contains("Entrance: North"), "{ada}");
    assert!(ben.contains(&format!("/o/{}#uht_", id(&bens))), "{ben}");
    assert!(dan.contains("Hello Dan,") && dan.contains("Row 1, Seat 4") && !dan.contains("Row 1, Seat 5"), "{dan}");
    assert!(cy.contains("Row 1, Seat 5") && !cy.contains("Row 1, Seat 4"), "{cy}");
    // A queued reminder is dropped if its order is refunded.
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&bens)), &json!({})).await.expect(201);
    assert_eq!(node.email(&reminders[1]), None);

    clock.advance(48 * HOUR_MS);
    tick(&node).await;
    assert_eq!(node.email(&reminders[0]), None, "the show is over");
    let thanks = mailing_messages(&node).split_off(4);
    assert_eq!(thanks.len(), 3);
    let email = node.email(&thanks[0]).unwrap();
    assert_eq!(email.subject, "Thank you for coming: Play");
    assert!(email.text.contains("http://localhost/?organization=org_"), "{}", email.text);
}

/// A configured server that takes one e-mail a day.
#[derive(Debug)]
struct SlowServer;

impl MailService for SlowServer {
    fn configured(&self) -> Option<MailServer> {
        let (host, user) = ("mail.example".into(), Box::default());
        let connection = MailConnection { host, port: 465, security: MailSecurity::Tls, user, oauth: None };
        let (sender, reply_to) = ("house@example.org".into(), Box::default());
        Some(MailServer { connection, sender, reply_to, per_minute: 0, per_hour: 0, per_day: 1, connections: 1 })
    }

    fn per_second(&self) -> u32 {
        10
    }

    fn try_server(&self, _: Option<MailAccount>, _: Option<TestEmail>) -> BoxFuture<'static, Result<(), MailFailure>> {
        Box::pin(async { Ok(()) })
    }
}

#[tokio::test]
async fn a_mailing_that_cannot_go_out_within_two_days_is_refused() {
    let node = Node::start_with_config(Arc::new(SystemClock), |config| config.mail = Some(Arc::new(SlowServer))).await;
    let fixture = Fixture::build(&node).await;
    let (path, body) = (format!("/api/v1/showtimes/{}/messages", fixture.showtime), announcement(&json!({})));
    sell(&node, &fixture, &["1-1"], "ada").await;
    sell(&node, &fixture, &["1-2"], "ben").await;
    node.staff("POST", &format!("{path}/preview"), &body).await.expect(200);
    sell(&node, &fixture, &["1-3"], "cy").await;
    for path in [format!("{path}/preview"), path] {
        let refused = node.staff("POST", &path, &body).await.expect(422);
        assert_eq!(json!([refused["reason"], refused["max"]]), json!(["mailing-too-large", 2]));
    }
}
