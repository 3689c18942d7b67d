//! E-mails to buyers: their content, what their links open, who can read the outbox, and what must not leak.

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::command::ReportMessage;
use booking::ids::MessageId;
use booking::messages::Message;
use booking::{Command, Request};
use documents::qr::QrMatrix;
use serde_json::{Value, json};

use raft::SystemClock;

use crate::catalogue::images::{png, upload};
use crate::support::{Fixture, Node, id};

/// Sells places to Ada, whose language is German.
async fn sell(node: &Node, fixture: &Fixture, places: &[&str]) -> Value {
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": places})).await.expect(201);
    let buyer = json!({"name": "Ada <b>", "email": "ada@example.org", "language": "de-AT"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &body).await.expect(201)
}

pub(crate) fn newest_message(node: &Node) -> Arc<Message> {
    node.cluster.state().messages_from(MessageId(0)).next_back().unwrap().clone()
}

/// Reports a message as sent, as the leader does once the mail server has accepted it.
async fn report_sent(node: &Node, id: MessageId) {
    let command = Command::ReportMessage(ReportMessage { id, error: None });
    node.cluster.propose(None, Request::from_node(command)).await.unwrap();
}

/// The access token in the fragment of an e-mail's link.
fn link_token(text: &str) -> &str {
    text.split('#').nth(1).unwrap().split_whitespace().next().unwrap()
}

#[tokio::test]
async fn the_ticket_email_is_in_the_buyers_language_and_links_to_the_order() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1", "1-2"]).await;
    let email = node.email(&newest_message(&node)).unwrap();
    assert_eq!((&*email.from, &email.reply_to), ("House", &None));
    assert_eq!(email.subject, format!("Ihre Tickets: Play ({})", order["booking_reference"].as_str().unwrap()));
    for part in [
        "Guten Tag Ada <b>,",
        "Donnerstag, 1. Januar 2099, 20:00",
        "House",
        "Hall, Reihe 1, Platz 1",
        "Summe: 93,00\u{a0}€",
    ] {
        assert!(email.text.contains(part), "{part} is not in {}", email.text);
    }
    assert!(email.html.contains("Ada &lt;b&gt;") && email.html.contains("<html lang=\"de\">"), "{}", email.html);
    assert!(email.calendar.unwrap().contains("SUMMARY:Play\r\n"));
    let path = format!("/api/v1/orders/{}", id(&order));
    assert!(email.text.contains(&format!("http://localhost/o/{}#", id(&order))), "{}", email.text);
    node.with_token(link_token(&email.text), "GET", &path, &Value::Null).await.expect(200);

    // Operators can read the e-mail in the outbox. Once it is sent, the link's token is hidden.
    let outbox_entry = async || node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200)["items"][0].clone();
    let waiting = outbox_entry().await;
    assert_eq!((&waiting["state"], waiting["text"] == email.text), (&json!("waiting"), true));
    report_sent(&node, newest_message(&node).id).await;
    let settled = outbox_entry().await;
    assert_eq!(settled["state"], "sent");
    assert!(settled["settled_at"].is_string() && !settled["text"].as_str().unwrap().contains("uht_"), "{settled}");
    let retry = format!("/api/v1/mails/{}/retry", id(&settled));
    node.staff("POST", &retry, &Value::Null).await.problem(409, "conflict");
    for (state, expected_count) in [("sent", 1), ("waiting", 0), ("failed", 0)] {
        let list = node.staff("GET", &format!("/api/v1/mails?state={state}"), &Value::Null).await.expect(200);
        assert_eq!(list["items"].as_array().unwrap().len(), expected_count, "{state}");
    }
    node.staff("GET", "/api/v1/mails?state=lost", &Value::Null).await.problem(400, "malformed-request");
}

/// The PNG of the code that currently admits with a ticket.
async fn code_png(node: &Node, ticket: &Value) -> Vec<u8> {
    let ticket = node.staff("GET", &format!("/api/v1/tickets/{}", id(ticket)), &Value::Null).await.expect(200);
    QrMatrix::encode(ticket["code"].as_str().unwrap()).unwrap().png().unwrap()
}

#[tokio::test]
async fn the_ticket_email_works_without_its_link_and_says_how_to_reach_the_seller() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let poster = upload(&node, &node.key, "poster", "image/png", png(90, 120, 10)).await.expect(201);
    let event = json!({"images": [{"image": poster["id"], "alt": "A stage"}],
        "refunds": {"until_minutes_before_start": 1_440}});
    let event = node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &event).await.expect(200);
    let organization = event["organization"].as_str().unwrap();
    let seller = json!({"name": "Haus GmbH", "address": "Ring 1\n1010 Wien", "vat_id": "ATU1", "phone": "+43 1 234"});
    let brand = json!({"email": "kasse@house.example", "seller": seller});
    node.staff("PATCH", &format!("/api/v1/organizations/{organization}"), &brand).await.expect(200);
    let order = sell(&node, &fixture, &["1-1", "1-2"]).await;
    let reference = order["booking_reference"].as_str().unwrap();

    let email = node.email(&newest_message(&node)).unwrap();
    assert_eq!(email.reply_to.as_deref(), Some("kasse@house.example"));
    for part in [
        reference,
        order["tickets"][1]["number"].as_str().unwrap(),
        "+43 1 234",
        "Verkäufer: Haus GmbH, Ring 1, 1010 Wien · USt-IdNr. ATU1",
        "Mittwoch, 31. Dezember 2098, 20:00",
        "kein Widerrufsrecht",
        &format!("http://localhost/terms?of={organization}"),
    ] {
        assert!(email.text.contains(part) && email.html.contains(part), "{part} is not in {}", email.text);
    }
    assert!(!email.text.contains("Fees") && !email.html.contains("src=\"http"), "{}", email.html);
    assert!(node.cluster.file(email.poster.unwrap()).await.unwrap().unwrap().starts_with(b"\xff\xd8"));
    let codes = [code_png(&node, &order["tickets"][0]).await, code_png(&node, &order["tickets"][1]).await];
    assert!(email.codes.iter().map(|(_, code)| code).eq(&codes));
    let (name, pdf) = email.tickets.unwrap();
    assert_eq!((name, pdf.starts_with(b"%PDF")), (format!("tickets-{reference}.pdf"), true));

    // A preview shows a real order, but never its codes.
    let preview = format!("/api/v1/organizations/{organization}/templates/tickets/de/page");
    let page = String::from_utf8(node.staff("GET", &preview, &Value::Null).await.body).unwrap();
    assert!(page.contains(reference) && page.contains("data:image/png") && !page.contains("cid:"), "{page}");
    assert!(codes.iter().all(|code| !page.contains(&STANDARD.encode(code))));
}

#[tokio::test]
async fn the_code_of_a_transferred_ticket_goes_only_to_its_holder() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1", "1-2"]).await;
    let to_buyer = newest_message(&node);
    let [kept, given] = [&order["tickets"][0], &order["tickets"][1]];
    let ben = json!({"name": "Ben", "email": "ben@example.org"});
    node.staff("POST", &format!("/api/v1/tickets/{}/transfer", id(given)), &ben).await.expect(200);
    for (message, ticket) in [(to_buyer, kept), (newest_message(&node), given)] {
        let email = node.email(&message).unwrap();
        let codes: Vec<_> = email.codes.into_iter().map(|(_, code)| code).collect();
        assert!(codes == [code_png(&node, ticket).await], "{}", message.to);
        assert_eq!(email.tickets.unwrap().0, format!("ticket-{}.pdf", ticket["number"].as_str().unwrap()));
    }
}

#[tokio::test]
async fn the_outbox_hides_sign_in_tokens_if_a_mail_server_is_configured() {
    let node = Node::start_with_config(Arc::new(SystemClock), |config| config.sends_email = true).await;
    node.buyer("POST", "/api/v1/account/links", &json!({"email": "ada@example.org"})).await.expect(202);
    let list = node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200);
    let message = &list["items"][0];
    assert_eq!((&message["to"], &message["state"]), (&json!("ada@example.org"), &json!("waiting")));
    assert!(!message["text"].as_str().unwrap().contains("usl_"), "{message}");
    assert!(node.email(&newest_message(&node)).unwrap().text.contains("#usl_"));
}

#[tokio::test]
async fn staff_list_and_resend_messages_of_their_own_orders_only() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1"]).await;
    let path = format!("/api/v1/orders/{}/letters", id(&order));
    node.staff("POST", &path, &Value::Null).await.problem(409, "conflict");
    report_sent(&node, newest_message(&node).id).await;
    node.staff("PATCH", &format!("/api/v1/orders/{}", id(&order)), &json!({"buyer": {"email": "new@example.org"}}))
        .await;
    node.staff("POST", &path, &Value::Null).await.expect(202);
    let list = node.staff("GET", &path, &Value::Null).await.expect(200);
    let seen: Vec<_> = list["items"].as_array().unwrap().iter().map(|l| (&l["about"], &l["to"], &l["state"])).collect();
    let (old, new) = ("ada@example.org", "new@example.org");
    assert_eq!(json!(seen), json!([["tickets", old, "sent"], ["orders", new, "waiting"], ["tickets", new, "waiting"]]));
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    for method in ["GET", "POST"] {
        node.with_token(key, method, &path, &Value::Null).await.problem(404, "not-found");
    }
}

#[tokio::test]
async fn only_the_latest_holder_gets_the_transfer_email() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1"]).await;
    let ticket = format!("/api/v1/tickets/{}", id(&order["tickets"][0]));
    let transfer_to = async |name: &str| {
        let body = json!({"name": name, "email": format!("{name}@example.org"), "replace_holder": true});
        node.staff("POST", &format!("{ticket}/transfer"), &body).await.expect(200);
        newest_message(&node)
    };
    let to_ben = transfer_to("ben").await;
    let email = node.email(&to_ben).unwrap();
    assert_eq!((&*to_ben.to, &*email.subject), ("ben@example.org", "Ein Ticket für Sie: Play"));
    node.with_token(link_token(&email.text), "GET", &ticket, &Value::Null).await.expect(200);
    let to_cid = transfer_to("cid").await;
    assert_eq!(node.email(&to_ben), None, "it is not his any more");
    assert!(node.email(&to_cid).is_some());
}

/// The order has other tickets with other holders, and a price that only the buyer may know.
#[tokio::test]
async fn emails_to_a_holder_reveal_nothing_else_about_the_order() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell(&node, &fixture, &["1-1", "1-2", "1-3"]).await;
    let transfer = async |nth: usize, token: &str, name: &str| {
        let path = format!("/api/v1/tickets/{}/transfer", id(&order["tickets"][nth]));
        let body = json!({"name": name, "email": format!("{name}@example.org")});
        node.with_token(token, "POST", &path, &body).await.expect(200);
        node.email(&newest_message(&node)).unwrap()
    };
    let from_ada = transfer(0, &node.key, "ben").await;
    assert!(from_ada.text.contains("Ada <b> hat Ihnen ein Ticket übertragen."), "{}", from_ada.text);
    let from_ben = transfer(0, link_token(&from_ada.text), "cleo").await;
    assert!(from_ben.text.contains("Guten Tag cleo,\n\nIhnen wurde ein Ticket übertragen."), "{}", from_ben.text);
    transfer(1, &node.key, "dan").await;

    let refunds = format!("/api/v1/orders/{}/refunds", id(&order));
    node.staff("POST", &refunds, &json!({"reason": "Ada owes us money"})).await.expect(201);
    let messages: Vec<_> = node.cluster.state().messages_from(MessageId(0)).rev().take(2).cloned().collect();
    assert_eq!([&*messages[0].to, &*messages[1].to], ["dan@example.org", "cleo@example.org"]);
    for (mail, place, others) in [(&messages[1], "Platz 1", "Platz 2"), (&messages[0], "Platz 2", "Platz 1")] {
        let email = node.email(mail).unwrap();
        assert_eq!(email.subject, "Ihr Ticket wurde storniert: Play");
        assert!(email.text.contains(place) && email.text.contains("gilt am Einlass nicht mehr"), "{}", email.text);
        for secret in [others, "Platz 3", "€", "Ada", "/o/"] {
            assert!(!email.text.contains(secret) && !email.html.contains(secret), "{secret} is in {}", email.text);
        }
        assert_eq!(email.calendar, None);
    }
    let list = node.staff("GET", &format!("/api/v1/orders/{}/letters", id(&order)), &Value::Null).await.expect(200);
    assert_eq!(list["items"].as_array().unwrap().last().unwrap()["about"], "void");
}

#[tokio::test]
async fn showtime_change_emails_reflect_the_current_state() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"]).await;
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    let change = async |body: Value| {
        let before = newest_message(&node).id;
        node.staff("PATCH", &path, &body).await.expect(200);
        // The messages are queued by a later `Tick` command, so wait for them.
        let mut feed = node.cluster.subscribe();
        while newest_message(&node).id == before {
            tokio::time::timeout(std::time::Duration::from_mins(1), feed.recv()).await.unwrap().unwrap();
        }
        newest_message(&node)
    };
    let moved = change(json!({"starts_at": "2099-01-02T19:00:00Z", "reason": "The singer is ill"})).await;
    let email = node.email(&moved).unwrap();
    assert_eq!(email.subject, "Neuer Termin: Play");
    for part in [
        "für Donnerstag, 1. Januar 2099, 20:00 geplant",
        "Freitag, 2. Januar",
        "Grund: The singer is ill",
        "erhalten den vollen Preis zurück",
    ] {
        assert!(email.text.contains(part), "{part} is not in {}", email.text);
    }
    let cancelled = change(json!({"state": "cancelled"})).await;
    let email = node.email(&cancelled).unwrap();
    assert_eq!(email.subject, "Abgesagt: Play");
    assert!(email.calendar.unwrap().contains("STATUS:CANCELLED"));
    assert_eq!(node.email(&moved), None, "nobody is told of a date that was cancelled since");
}
