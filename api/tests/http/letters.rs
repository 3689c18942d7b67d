//! Letters over the real router: what buyers read, what the link in it opens, who sees what, and what nobody learns.

use std::sync::Arc;

use booking::command::ReportLetter;
use booking::ids::MailId;
use booking::letters::Mail;
use booking::{Command, Request};
use serde_json::{Value, json};

use raft::SystemClock;

use crate::support::{House, Node, id};

/// Sold to Ada, who reads German.
async fn sell(node: &Node, house: &House, places: &[&str]) -> Value {
    let hold = node.buyer("POST", &house.holds(), &json!({"places": places})).await.expect(201);
    let buyer = json!({"name": "Ada <b>", "email": "ada@example.org", "language": "de-AT"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &body).await.expect(201)
}

fn newest(node: &Node) -> Arc<Mail> {
    node.cluster.state().mails(MailId(0)).next_back().unwrap().clone()
}

/// What the leader says once the mail server took it.
async fn sent(node: &Node, id: MailId) {
    let command = Command::ReportLetter(ReportLetter { id, failed: None });
    node.cluster.propose(None, Request::of_node(command)).await.unwrap();
}

/// The token behind the link of a letter.
fn token(text: &str) -> &str {
    text.split('#').nth(1).unwrap().split_whitespace().next().unwrap()
}

#[tokio::test]
async fn a_buyers_tickets_are_one_link_away_in_the_buyers_language() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let order = sell(&node, &house, &["1-1", "1-2"]).await;
    let written = node.api.letter(&newest(&node)).unwrap();
    assert_eq!((&*written.from, &*written.subject), ("House", "Ihre Tickets: Play"));
    for part in [
        "Guten Tag Ada <b>,",
        "Donnerstag, 1. Januar 2099, 20:00",
        "House",
        "Hall, Reihe 1, Platz 1",
        "Summe: EUR 93,00",
    ] {
        assert!(written.text.contains(part), "{part} is not in {}", written.text);
    }
    assert!(written.html.contains("Ada &lt;b&gt;") && written.html.contains("<html lang=\"de\">"), "{}", written.html);
    assert!(written.calendar.unwrap().contains("SUMMARY:Play\r\n"));
    let path = format!("/api/v1/orders/{}", id(&order));
    assert!(written.text.contains(&format!("http://localhost/o/{}#", id(&order))), "{}", written.text);
    node.with(token(&written.text), "GET", &path, &Value::Null).await.expect(200);

    // Whoever runs the cluster reads it until it is sent, and its link no longer.
    let box_ = async || node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200)["items"][0].clone();
    let waiting = box_().await;
    assert_eq!((&waiting["state"], waiting["text"] == written.text), (&json!("waiting"), true));
    sent(&node, newest(&node).id).await;
    let gone = box_().await;
    assert_eq!(gone["state"], "sent");
    assert!(gone["settled_at"].is_string() && !gone["text"].as_str().unwrap().contains("uht_"), "{gone}");
    let retry = format!("/api/v1/mails/{}/retry", id(&gone));
    node.staff("POST", &retry, &Value::Null).await.problem(409, "conflict");
    for (state, found) in [("sent", 1), ("waiting", 0), ("failed", 0)] {
        let list = node.staff("GET", &format!("/api/v1/mails?state={state}"), &Value::Null).await.expect(200);
        assert_eq!(list["items"].as_array().unwrap().len(), found, "{state}");
    }
    node.staff("GET", "/api/v1/mails?state=lost", &Value::Null).await.problem(400, "malformed-request");
}

#[tokio::test]
async fn where_letters_are_sent_nobody_gets_in_by_one_that_waits() {
    let node = Node::start_changed(Arc::new(SystemClock), |config| config.sends_letters = true).await;
    node.buyer("POST", "/api/v1/account/links", &json!({"email": "ada@example.org"})).await.expect(202);
    let list = node.staff("GET", "/api/v1/mails", &Value::Null).await.expect(200);
    let letter = &list["items"][0];
    assert_eq!((&letter["to"], &letter["state"]), (&json!("ada@example.org"), &json!("waiting")));
    assert!(!letter["text"].as_str().unwrap().contains("usl_"), "{letter}");
    assert!(node.api.letter(&newest(&node)).unwrap().text.contains("#usl_"));
}

#[tokio::test]
async fn staff_see_and_repeat_the_letters_of_their_own_orders_only() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let order = sell(&node, &house, &["1-1"]).await;
    let path = format!("/api/v1/orders/{}/letters", id(&order));
    node.staff("POST", &path, &Value::Null).await.problem(409, "conflict");
    sent(&node, newest(&node).id).await;
    node.staff("PATCH", &format!("/api/v1/orders/{}", id(&order)), &json!({"buyer": {"email": "new@example.org"}}))
        .await;
    node.staff("POST", &path, &Value::Null).await.expect(202);
    let list = node.staff("GET", &path, &Value::Null).await.expect(200);
    let seen: Vec<_> = list["items"].as_array().unwrap().iter().map(|l| (&l["about"], &l["to"], &l["state"])).collect();
    let [tickets, waiting, sent] = ["tickets", "waiting", "sent"].map(|word| json!(word));
    assert_eq!(seen, [(&tickets, &json!("ada@example.org"), &sent), (&tickets, &json!("new@example.org"), &waiting)]);
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    for method in ["GET", "POST"] {
        node.with(key, method, &path, &Value::Null).await.problem(404, "not-found");
    }
}

#[tokio::test]
async fn a_ticket_that_was_passed_on_is_its_newest_holders() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let order = sell(&node, &house, &["1-1"]).await;
    let ticket = format!("/api/v1/tickets/{}", id(&order["tickets"][0]));
    let pass = async |name: &str| {
        let body = json!({"name": name, "email": format!("{name}@example.org")});
        node.staff("POST", &format!("{ticket}/transfer"), &body).await.expect(200);
        newest(&node)
    };
    let to_ben = pass("ben").await;
    let written = node.api.letter(&to_ben).unwrap();
    assert_eq!((&*to_ben.to, &*written.subject), ("ben@example.org", "Ein Ticket für Sie: Play"));
    node.with(token(&written.text), "GET", &ticket, &Value::Null).await.expect(200);
    let to_cid = pass("cid").await;
    assert_eq!(node.api.letter(&to_ben), None, "it is not his any more");
    assert!(node.api.letter(&to_cid).is_some());
}

/// The order has another ticket, which somebody else has, and a price that only its buyer may know.
#[tokio::test]
async fn a_holder_is_told_of_that_ticket_and_of_nothing_else() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let order = sell(&node, &house, &["1-1", "1-2", "1-3"]).await;
    let transfer = async |nth: usize, token: &str, name: &str| {
        let path = format!("/api/v1/tickets/{}/transfer", id(&order["tickets"][nth]));
        let body = json!({"name": name, "email": format!("{name}@example.org")});
        node.with(token, "POST", &path, &body).await.expect(200);
        node.api.letter(&newest(&node)).unwrap()
    };
    let from_ada = transfer(0, &node.key, "ben").await;
    assert!(from_ada.text.contains("Ada <b> hat Ihnen ein Ticket übertragen."), "{}", from_ada.text);
    let from_ben = transfer(0, token(&from_ada.text), "cleo").await;
    assert!(from_ben.text.contains("Guten Tag cleo,\n\nIhnen wurde ein Ticket übertragen."), "{}", from_ben.text);
    transfer(1, &node.key, "dan").await;

    let refunds = format!("/api/v1/orders/{}/refunds", id(&order));
    node.staff("POST", &refunds, &json!({"reason": "Ada owes us money"})).await.expect(201);
    let written: Vec<_> = node.cluster.state().mails(MailId(0)).rev().take(2).cloned().collect();
    assert_eq!([&*written[0].to, &*written[1].to], ["dan@example.org", "cleo@example.org"]);
    for (mail, place, others) in [(&written[1], "Platz 1", "Platz 2"), (&written[0], "Platz 2", "Platz 1")] {
        let letter = node.api.letter(mail).unwrap();
        assert_eq!(letter.subject, "Ihr Ticket wurde storniert: Play");
        assert!(letter.text.contains(place) && letter.text.contains("gilt am Einlass nicht mehr"), "{}", letter.text);
        for secret in [others, "Platz 3", "EUR", "Ada", "/o/"] {
            assert!(!letter.text.contains(secret) && !letter.html.contains(secret), "{secret} is in {}", letter.text);
        }
        assert_eq!(letter.calendar, None);
    }
    let list = node.staff("GET", &format!("/api/v1/orders/{}/letters", id(&order)), &Value::Null).await.expect(200);
    assert_eq!(list["items"].as_array().unwrap().last().unwrap()["about"], "void");
}

#[tokio::test]
async fn news_of_a_showtime_say_how_it_is_now() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    sell(&node, &house, &["1-1"]).await;
    let path = format!("/api/v1/showtimes/{}", house.showtime);
    let change = async |body: Value| {
        let before = newest(&node).id;
        node.staff("PATCH", &path, &body).await.expect(200);
        // A tick writes them, within a moment.
        let mut feed = node.cluster.subscribe();
        while newest(&node).id == before {
            tokio::time::timeout(std::time::Duration::from_mins(1), feed.recv()).await.unwrap().unwrap();
        }
        newest(&node)
    };
    let moved = change(json!({"starts_at": "2099-01-02T19:00:00Z", "reason": "The singer is ill"})).await;
    let written = node.api.letter(&moved).unwrap();
    assert_eq!(written.subject, "Neuer Termin: Play");
    for part in ["für Donnerstag, 1. Januar 2099, 20:00 geplant", "Freitag, 2. Januar", "Grund: The singer is ill"] {
        assert!(written.text.contains(part), "{part} is not in {}", written.text);
    }
    let cancelled = change(json!({"state": "cancelled"})).await;
    let written = node.api.letter(&cancelled).unwrap();
    assert_eq!(written.subject, "Abgesagt: Play");
    assert!(written.calendar.unwrap().contains("STATUS:CANCELLED"));
    assert_eq!(node.api.letter(&moved), None, "nobody is told of a date that was cancelled since");
}

#[tokio::test]
async fn nobody_learns_who_bought_anything() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let order = sell(&node, &house, &["1-1"]).await;
    let find = async |email: &str| node.buyer("POST", "/api/v1/orders/find", &json!({"email": email})).await;
    let [there, not] = [find("ADA@example.org").await, find("nobody@example.org").await];
    let told = |answer: &crate::support::Answer| {
        let mut headers = answer.headers.clone();
        headers.remove("x-request-id");
        headers.remove("x-log-index");
        (answer.status, headers, answer.body.clone())
    };
    there.expect(202);
    assert_eq!(told(&there), told(&not));
    let mail = newest(&node);
    let written = node.api.letter(&mail).unwrap();
    assert_eq!((&*mail.to, &*written.subject), ("ada@example.org", "Ihre Bestellungen"));
    let path = format!("/api/v1/orders/{}", id(&order));
    node.with(token(&written.text), "GET", &path, &Value::Null).await.expect(200);
    find("no address").await.problem(422, "rule-violated");
    for _ in 0..9 {
        find("ada@example.org").await.expect(202);
    }
    find("ada@example.org").await.problem(429, "rate-limited");
}
