//! Custom e-mail templates through the real router: saving, errors with their position, previews with a real order, and
//! activation. A broken template never blocks an order's e-mail.

use booking::command::{SaveTemplate, UseTemplate};
use booking::ids::MessageId;
use booking::messages::Message;
use booking::messages::templates::{Language, Occasion, TemplateContent, TemplateId};
use booking::{Command, Request};
use serde_json::{Value, json};

use crate::catalogue::images::{png, upload};
use crate::identity::accounts::invite_member;
use crate::support::{Fixture, Node, TestResponse, id};

/// Starts a node and returns it with its organization's id and a fixture.
async fn setup() -> (Node, String, Fixture) {
    let node = Node::start().await;
    let all = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let fixture = Fixture::build(&node).await;
    (node, id(&all["items"][0]), fixture)
}

async fn sell(node: &Node, fixture: &Fixture, place: &str, name: &str) -> String {
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": [place]})).await.expect(201);
    let buyer = json!({"name": name, "email": "ada@example.org", "language": "en"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    id(&node.staff("POST", "/api/v1/orders", &body).await.expect(201))
}

fn newest_message(node: &Node) -> Message {
    Message::clone(node.cluster.state().messages_from(MessageId(0)).next_back().unwrap())
}

fn template_body(subject: &str, text: &str) -> Value {
    json!({"subject": subject, "text": text})
}

#[tokio::test]
async fn owner_saves_previews_and_activates_a_template() {
    let (node, organization, fixture) = setup().await;
    let all = format!("/api/v1/organizations/{organization}/templates");
    let tickets = format!("{all}/tickets/en");
    let before = node.staff("GET", &tickets, &Value::Null).await;
    let original = before.expect(200);
    assert_eq!((&original["wording"], &original["own"]), (&original["original"], &json!(false)));
    assert_eq!(original["original"]["subject"], "Your tickets: {{ event }} ({{ order }})");

    let own = template_body(
        "See you at {{ event }}!",
        "Dear {{ name }},\n\n{{ shows }}\n\nSeats: {{ seats }}\n\n--\n{{ house }}",
    );
    let draft = node.staff("PUT", &tickets, &own).await;
    assert_eq!(draft.expect(200)["draft"], true);
    let stale_headers =
        [("authorization", format!("Bearer {}", node.key)), ("if-match", before.header("etag").to_owned())];
    let stale_headers: Vec<(&str, &str)> = stale_headers.iter().map(|(name, value)| (*name, value.as_str())).collect();
    node.request("PUT", &tickets, &stale_headers, &own).await.problem(412, "precondition-failed");

    // Buyer input stays plain text on one line, and is not evaluated as a template.
    sell(&node, &fixture, "1-1", "Ada\n<b>{{ house }}</b>").await;
    let sent = node.email(&newest_message(&node)).unwrap();
    assert!(sent.subject.starts_with("Your tickets: Play ("), "nobody gets a draft");
    let preview = node.staff("GET", &format!("{tickets}/preview"), &Value::Null).await.expect(200);
    assert_eq!((&preview["subject"], &preview["to"]), (&json!("See you at Play!"), &json!("ada@example.org")));
    let activated = node.staff("POST", &format!("{tickets}/use"), &Value::Null).await.expect(200);
    assert_eq!((&activated["own"], &activated["draft"]), (&json!(true), &json!(false)));

    let email = node.email(&newest_message(&node)).unwrap();
    assert_eq!((&*email.from, &*email.subject), ("House", "See you at Play!"));
    for part in ["Dear Ada <b>{{ house }}</b>,\n\nPlay\n", "Seats: Hall, Row 1, Seat 1\n", "\n\n--\n\nHouse"] {
        assert!(email.text.contains(part), "{part:?} is not in {}", email.text);
    }
    assert!(email.text.contains("http://localhost/"), "the template has no link, so one is added: {}", email.text);
    assert!(email.html.contains("Dear Ada &lt;b&gt;{{ house }}&lt;/b&gt;,"), "{}", email.html);
    let list = node.staff("GET", &all, &Value::Null).await.expect(200);
    assert_eq!(list["items"][0]["languages"][0], json!({"language": "en", "own": true, "draft": false}));
    let audit_entries = node.staff("GET", "/api/v1/audit?action=template_used", &Value::Null).await.expect(200);
    assert_eq!(audit_entries["items"][0]["object"], "tickets/en");

    assert_eq!(node.staff("DELETE", &tickets, &Value::Null).await.expect(200), original);
    assert_eq!(node.email(&newest_message(&node)).unwrap().subject, sent.subject);
}

#[tokio::test]
async fn template_errors_report_line_and_column() {
    let (node, organization, _) = setup().await;
    let path = format!("/api/v1/organizations/{organization}/templates/refund/de");
    let save_invalid = async |body: Value| node.staff("PUT", &path, &body).await.problem(422, "rule-violated");
    let unknown = save_invalid(template_body("x", "Guten Tag,\n\nSie bekommen {{ betrag }}")).await;
    assert_eq!((&unknown["pointer"], &unknown["word"]), (&json!("/text"), &json!("betrag")));
    assert_eq!((&unknown["line"], &unknown["column"]), (&json!(3), &json!(17)));
    for (wrong, pointer, line) in [
        (template_body("{{ shows }}", "x"), "/subject", 1),
        (template_body("{{ event", "x"), "/subject", 1),
        (template_body("{% if cash %}x{% endif %}", "x"), "/subject", 1),
        (template_body("x", "a\n{% if reason %}"), "/text", 2),
        (template_body("x", "{% include 'other' %}"), "/text", 1),
        (json!({"subject": "x", "text": "x", "html": "<p>\n{{ total }}</p>"}), "/html", 2),
    ] {
        let problem = save_invalid(wrong).await;
        assert_eq!((&problem["pointer"], &problem["line"]), (&json!(pointer), &json!(line)), "{problem}");
    }
    let state = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(state["draft"], false);
}

/// A template that was valid when saved may still fail for a particular order, or under a later version of Usher.
#[tokio::test]
async fn broken_template_falls_back_to_the_default_and_is_flagged() {
    let (node, organization, fixture) = setup().await;
    let template = TemplateId {
        organization: organization.parse().unwrap(),
        occasion: Occasion::Tickets,
        language: Language::English,
    };
    let broken = TemplateContent { subject: "Ours".into(), text: "{{ gone }}".into(), html: "".into() };
    let commands = [
        Command::SaveTemplate(Box::new(SaveTemplate { id: template, expected: None, content: broken })),
        Command::UseTemplate(UseTemplate { id: template, expected: None }),
    ];
    for command in commands {
        let request = Request::from_node(command);
        node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
    }
    sell(&node, &fixture, "1-1", "Ada").await;
    let mut pending = node.pending_email(&newest_message(&node)).unwrap();
    api::report_broken_template(&node.cluster, pending.broken_template.take().unwrap()).await;
    let email = pending.finish();
    assert!(email.subject.starts_with("Your tickets: Play ("), "{}", email.subject);
    assert!(email.text.contains("Hello Ada,"), "{}", email.text);
    let path = format!("/api/v1/organizations/{organization}/templates/tickets/en");
    let flagged = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(flagged["broken"], "text, line 1, column 4: there is no variable `gone` here");
}

#[tokio::test]
async fn emails_carry_the_organizations_colour_and_logo() {
    let (node, organization, fixture) = setup().await;
    let logo = upload(&node, &node.key, "logo", "image/png", png(600, 300, 10)).await.expect(201);
    let branding = json!({"accent": "#ffe066", "logo": {"image": logo["id"], "alt": "The <House>"}});
    node.staff("PATCH", &format!("/api/v1/organizations/{organization}"), &branding).await.expect(200);
    sell(&node, &fixture, "1-1", "Ada").await;
    let email = node.email(&newest_message(&node)).unwrap();
    let picture = node.cluster.file(email.logo.unwrap()).await.unwrap().unwrap();
    assert!(picture.starts_with(b"\xff\xd8"), "a JPEG");
    let image = format!("<img src=\"cid:{}\" width=\"112\" height=\"56\" alt=\"The &lt;House&gt;\"", composer::LOGO_ID);
    assert!(email.html.contains(&image), "{}", email.html);
    assert!(!email.html.contains("#ffe066\" style"), "nobody could see a button of this yellow");
    assert!(!email.html.contains("src=\"http") && email.html.contains("prefers-color-scheme:dark"));

    // The browser preview embeds the logo in the page, which can neither run scripts nor fetch anything.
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
async fn test_email_goes_to_the_editor_and_others_have_no_access() {
    let (node, organization, fixture) = setup().await;
    let path = format!("/api/v1/organizations/{organization}/templates/cancelled/en");
    let ada = invite_member(&node, &node.key, &organization, "ada@house.example", "staff").await;
    let scanner = invite_member(&node, &node.key, &organization, "door@house.example", "scanner").await;
    let test = format!("{path}/test");
    ada.request(&node, "POST", &test, &Value::Null).await.expect(202);
    let example = node.email(&newest_message(&node)).unwrap();
    assert_eq!((&*newest_message(&node).to, &*example.subject), ("ada@house.example", "Test: Cancelled: Example Play"));
    let order = sell(&node, &fixture, "1-1", "Ben").await;
    ada.request(&node, "POST", &test, &json!({"order": order})).await.expect(202);
    let with_order = node.email(&newest_message(&node)).unwrap();
    assert_eq!(with_order.subject, "Test: Cancelled: Play");
    assert!(
        with_order.text.contains("Hello Ben,") && !with_order.text.contains("uht_"),
        "no link of a buyer's: {}",
        with_order.text
    );
    node.staff("POST", &test, &Value::Null).await.problem(409, "conflict");

    // A request from an iframe carries only the session cookie, so the preview page must accept that.
    let page = format!("{path}/page");
    let status = |response: TestResponse| response.status.as_u16();
    assert_eq!(status(ada.request(&node, "GET", &page, &Value::Null).await), 200);
    assert_eq!(status(scanner.request(&node, "GET", &page, &Value::Null).await), 404);
    node.buyer("GET", &page, &Value::Null).await.problem(401, "token-missing");
    scanner.request(&node, "GET", &path, &Value::Null).await.problem(403, "role-required");
    let rival = node.staff("POST", "/api/v1/organizations", &json!({"name": "Rival"})).await.expect(201);
    let key = rival["key"].as_str().unwrap();
    for (method, path) in [("GET", &path), ("GET", &page), ("DELETE", &path), ("POST", &test)] {
        node.with_token(key, method, path, &Value::Null).await.problem(404, "not-found");
    }
    let theirs = format!("/api/v1/organizations/{}/templates/tickets/en/preview?order={order}", id(&rival));
    node.with_token(key, "GET", &theirs, &Value::Null).await.problem(404, "not-found");
}
