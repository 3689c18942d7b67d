//! An organization's own words for its e-mails, over the real router: written, refused with the place of a mistake, seen with a real
//! order, used; and never in the way of an order.

use std::time::Duration;

use booking::command::{SaveTemplate, UseTemplate};
use booking::ids::MailId;
use booking::letters::Mail;
use booking::letters::templates::{Language, Occasion, TemplateId, Wording};
use booking::{Command, Request};
use serde_json::{Value, json};

use crate::accounts::invited;
use crate::images::{png, upload};
use crate::support::{Answer, House, Node, id};

/// A node, its organization, and a house.
async fn node() -> (Node, String, House) {
    let node = Node::start().await;
    let all = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let house = House::build(&node).await;
    (node, id(&all["items"][0]), house)
}

async fn sell(node: &Node, house: &House, place: &str, name: &str) -> String {
    let hold = node.buyer("POST", &house.holds(), &json!({"places": [place]})).await.expect(201);
    let buyer = json!({"name": name, "email": "ada@example.org", "language": "en"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    id(&node.staff("POST", "/api/v1/orders", &body).await.expect(201))
}

fn newest(node: &Node) -> Mail {
    Mail::clone(node.cluster.state().mails(MailId(0)).next_back().unwrap())
}

fn wording(subject: &str, text: &str) -> Value {
    json!({"subject": subject, "text": text})
}

#[tokio::test]
async fn an_owner_writes_sees_and_uses_words_of_their_own() {
    let (node, organization, house) = node().await;
    let all = format!("/api/v1/organizations/{organization}/templates");
    let tickets = format!("{all}/tickets/en");
    let before = node.staff("GET", &tickets, &Value::Null).await;
    let original = before.expect(200);
    assert_eq!((&original["wording"], &original["own"]), (&original["original"], &json!(false)));
    assert_eq!(original["original"]["subject"], "Your tickets: {{ event }}");

    let own =
        wording("See you at {{ event }}!", "Dear {{ name }},\n\n{{ shows }}\n\nSeats: {{ seats }}\n\n--\n{{ house }}");
    let draft = node.staff("PUT", &tickets, &own).await;
    assert_eq!(draft.expect(200)["draft"], true);
    let late = [("authorization", format!("Bearer {}", node.key)), ("if-match", before.header("etag").to_owned())];
    let late: Vec<(&str, &str)> = late.iter().map(|(name, value)| (*name, value.as_str())).collect();
    node.ask("PUT", &tickets, &late, &own).await.problem(412, "precondition-failed");

    // What strangers wrote stays text, on one line, and is no template.
    sell(&node, &house, "1-1", "Ada\n<b>{{ house }}</b>").await;
    let sent = node.api.letter(&newest(&node)).unwrap();
    assert_eq!(sent.subject, "Your tickets: Play", "nobody gets a draft");
    let seen = node.staff("GET", &format!("{tickets}/preview"), &Value::Null).await.expect(200);
    assert_eq!((&seen["subject"], &seen["to"]), (&json!("See you at Play!"), &json!("ada@example.org")));
    let shown = node.staff("POST", &format!("{tickets}/use"), &Value::Null).await.expect(200);
    assert_eq!((&shown["own"], &shown["draft"]), (&json!(true), &json!(false)));

    let written = node.api.letter(&newest(&node)).unwrap();
    assert_eq!((&*written.from, &*written.subject), ("House", "See you at Play!"));
    for part in ["Dear Ada <b>{{ house }}</b>,\n\nPlay\n", "Seats: Hall, row 1, seat 1\n", "\n\n--\n\nHouse"] {
        assert!(written.text.contains(part), "{part:?} is not in {}", written.text);
    }
    assert!(written.html.contains("Dear Ada &lt;b&gt;{{ house }}&lt;/b&gt;,"), "{}", written.html);
    let list = node.staff("GET", &all, &Value::Null).await.expect(200);
    assert_eq!(list["items"][0]["languages"][0], json!({"language": "en", "own": true, "draft": false}));
    let deeds = node.staff("GET", "/api/v1/audit?action=template_used", &Value::Null).await.expect(200);
    assert_eq!(deeds["items"][0]["object"], "tickets/en");

    assert_eq!(node.staff("DELETE", &tickets, &Value::Null).await.expect(200), original);
    assert_eq!(node.api.letter(&newest(&node)).unwrap().subject, "Your tickets: Play");
}

#[tokio::test]
async fn a_mistake_is_refused_with_its_line_and_column() {
    let (node, organization, _) = node().await;
    let path = format!("/api/v1/organizations/{organization}/templates/refund/de");
    let refused = async |wording: Value| node.staff("PUT", &path, &wording).await.problem(422, "rule-violated");
    let unknown = refused(wording("x", "Guten Tag,\n\nSie bekommen {{ betrag }}")).await;
    assert_eq!((&unknown["pointer"], &unknown["word"]), (&json!("/text"), &json!("betrag")));
    assert_eq!((&unknown["line"], &unknown["column"]), (&json!(3), &json!(17)));
    for (wrong, pointer, line) in [
        (wording("{{ shows }}", "x"), "/subject", 1),
        (wording("{{ event", "x"), "/subject", 1),
        (wording("{% if cash %}x{% endif %}", "x"), "/subject", 1),
        (wording("x", "a\n{% if reason %}"), "/text", 2),
        (wording("x", "{% include 'other' %}"), "/text", 1),
        (json!({"subject": "x", "text": "x", "html": "<p>\n{{ total }}</p>"}), "/html", 2),
    ] {
        let problem = refused(wrong).await;
        assert_eq!((&problem["pointer"], &problem["line"]), (&json!(pointer), &json!(line)), "{problem}");
    }
    let state = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(state["draft"], false);
}

/// Words that worked once may not with what somebody buys, or with a later program.
#[tokio::test]
async fn words_that_do_not_work_are_replaced_and_marked() {
    let (node, organization, house) = node().await;
    let _serving = node.serve().await;
    let template = TemplateId {
        organization: organization.parse().unwrap(),
        occasion: Occasion::Tickets,
        language: Language::English,
    };
    let broken = Wording { subject: "Ours".into(), text: "{{ gone }}".into(), html: "".into() };
    let commands = [
        Command::SaveTemplate(Box::new(SaveTemplate { id: template, expected: None, wording: broken })),
        Command::UseTemplate(UseTemplate { id: template, expected: None }),
    ];
    for command in commands {
        let request = Request::of_node(command);
        node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
    }
    sell(&node, &house, "1-1", "Ada").await;
    let written = node.api.letter(&newest(&node)).unwrap();
    assert_eq!(written.subject, "Your tickets: Play");
    assert!(written.text.contains("Hello Ada,"), "{}", written.text);
    let mut feed = node.cluster.subscribe();
    while node.cluster.state().template(template).unwrap().broken.is_none() {
        tokio::time::timeout(Duration::from_secs(30), feed.recv()).await.unwrap().unwrap();
    }
    let path = format!("/api/v1/organizations/{organization}/templates/tickets/en");
    let marked = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(marked["broken"], "text, line 1, column 4: there is no variable `gone` here");
}

#[tokio::test]
async fn an_organizations_colour_and_mark_come_with_its_emails() {
    let (node, organization, house) = node().await;
    let logo = upload(&node, &node.key, "logo", "image/png", png(600, 300, 10)).await.expect(201);
    let looks = json!({"accent": "#ffe066", "logo": {"image": logo["id"], "alt": "The <House>"}});
    node.staff("PATCH", &format!("/api/v1/organizations/{organization}"), &looks).await.expect(200);
    sell(&node, &house, "1-1", "Ada").await;
    let written = node.api.letter(&newest(&node)).unwrap();
    let picture = node.api.picture(written.logo.unwrap()).await.unwrap();
    assert!(picture.starts_with(b"\xff\xd8"), "a JPEG");
    let image = format!("<img src=\"cid:{}\" width=\"112\" height=\"56\" alt=\"The &lt;House&gt;\"", api::LOGO_ID);
    assert!(written.html.contains(&image), "{}", written.html);
    assert!(!written.html.contains("#ffe066\" style"), "nobody could see a button of this yellow");
    assert!(!written.html.contains("src=\"http") && written.html.contains("prefers-color-scheme:dark"));

    // In a browser the mark lies in the page, which runs and fetches nothing.
    let page =
        node.staff("GET", &format!("/api/v1/organizations/{organization}/templates/moved/tr/page"), &Value::Null).await;
    assert_eq!((page.status.as_u16(), page.header("content-type")), (200, "text/html; charset=utf-8"));
    let policy = page.header("content-security-policy");
    assert!(policy.contains("default-src 'none'") && policy.ends_with("sandbox"), "{policy}");
    let html = String::from_utf8(page.body).unwrap();
    assert!(
        html.contains("src=\"data:image/jpeg;base64,") && html.contains("Yeni tarih") && !html.contains("cid:"),
        "{html}"
    );
}

#[tokio::test]
async fn whoever_writes_has_a_test_sent_to_themselves_and_others_see_nothing() {
    let (node, organization, house) = node().await;
    let path = format!("/api/v1/organizations/{organization}/templates/cancelled/en");
    let ada = invited(&node, (&node.key, &organization), "ada@house.example", "staff").await;
    let scanner = invited(&node, (&node.key, &organization), "door@house.example", "scanner").await;
    let test = format!("{path}/test");
    ada.ask(&node, "POST", &test, &Value::Null).await.expect(202);
    let example = node.api.letter(&newest(&node)).unwrap();
    assert_eq!((&*newest(&node).to, &*example.subject), ("ada@house.example", "Test: Cancelled: Example Play"));
    let order = sell(&node, &house, "1-1", "Ben").await;
    ada.ask(&node, "POST", &test, &json!({"order": order})).await.expect(202);
    let trial = node.api.letter(&newest(&node)).unwrap();
    assert_eq!(trial.subject, "Test: Cancelled: Play");
    assert!(trial.text.contains("Hello Ben,") && !trial.text.contains("uht_"), "no link of a buyer's: {}", trial.text);
    node.staff("POST", &test, &Value::Null).await.problem(409, "conflict");

    // A frame's request says nothing but who is signed in.
    let page = format!("{path}/page");
    let status = |answer: Answer| answer.status.as_u16();
    assert_eq!(status(ada.ask(&node, "GET", &page, &Value::Null).await), 200);
    assert_eq!(status(scanner.ask(&node, "GET", &page, &Value::Null).await), 404);
    node.buyer("GET", &page, &Value::Null).await.problem(401, "token-missing");
    scanner.ask(&node, "GET", &path, &Value::Null).await.problem(403, "role-required");
    let rival = node.staff("POST", "/api/v1/organizations", &json!({"name": "Rival"})).await.expect(201);
    let key = rival["key"].as_str().unwrap();
    for (method, path) in [("GET", &path), ("GET", &page), ("DELETE", &path), ("POST", &test)] {
        node.with(key, method, path, &Value::Null).await.problem(404, "not-found");
    }
    let theirs = format!("/api/v1/organizations/{}/templates/tickets/en/preview?order={order}", id(&rival));
    node.with(key, "GET", &theirs, &Value::Null).await.problem(404, "not-found");
}
