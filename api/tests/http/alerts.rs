//! Being told when tickets go on sale, the way out of such e-mails, and quiet hours, over the real router.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::Request;
use booking::ids::MailId;
use booking::letters::Mail;
use raft::ManualClock;
use serde_json::{Value, json};

use crate::accounts::register;
use crate::support::{Answer, House, Node, id};

const HOUR_MS: u64 = 3_600_000;

/// A showtime whose sale opens in so many ms.
async fn announce(node: &Node, in_ms: u64) -> House {
    let house = House::build(node).await;
    let from = node.cluster.now_ms() + in_ms;
    let from = jiff::Timestamp::from_millisecond(from.cast_signed()).unwrap().to_string();
    let path = format!("/api/v1/showtimes/{}", house.showtime);
    node.staff("PATCH", &path, &json!({"on_sale_from": from})).await.expect(200);
    house
}

async fn ask(node: &Node, house: &House, body: &Value) -> Answer {
    node.buyer("POST", &format!("/api/v1/showtimes/{}/sale-alerts", house.showtime), body).await
}

/// The e-mails of a house to an address, once there are so many.
async fn told(node: &Node, to: &str, count: usize) -> Vec<Arc<Mail>> {
    let mut feed = node.cluster.subscribe();
    loop {
        let theirs = |mail: &&Arc<Mail>| *mail.to == *to && mail.organization.is_some();
        let mails: Vec<Arc<Mail>> = node.cluster.state().mails(MailId(0)).filter(theirs).cloned().collect();
        if mails.len() >= count {
            return mails;
        }
        tokio::time::timeout(Duration::from_mins(1), feed.recv()).await.unwrap().unwrap();
    }
}

#[tokio::test]
async fn whoever_asks_before_the_sale_opens_has_the_way_to_the_seats() {
    let node = Node::start().await;
    let house = announce(&node, HOUR_MS / 4).await;
    ask(&node, &house, &json!({})).await.problem(400, "malformed-request");
    ask(&node, &house, &json!({"email": "ada"})).await.problem(422, "rule-violated");
    let body = json!({"email": "ada@example.org", "language": "de"});
    let [first, again] = [ask(&node, &house, &body).await, ask(&node, &house, &body).await];
    assert_eq!((first.status.as_u16(), &first.body), (202, &again.body));
    let mails = told(&node, "ada@example.org", 1).await;
    let written = node.api.letter(&mails[0]).unwrap();
    assert_eq!((&*written.from, &*written.subject), ("House", "Der Vorverkauf beginnt gleich: Play"));
    assert!(written.text.contains(&format!("http://localhost/s/{}\n", house.showtime)), "{}", written.text);

    // Whoever is signed in need not say where to.
    let grace = register(&node, "grace@example.org").await;
    let path = format!("/api/v1/showtimes/{}/sale-alerts", house.showtime);
    grace.ask(&node, "POST", &path, &json!({})).await.expect(202);
    let about = told(&node, "grace@example.org", 1).await.pop().unwrap();
    assert_eq!(node.api.letter(&about).unwrap().subject, "Tickets go on sale soon: Play");

    // Nobody is sent to seats that are not sold any more.
    let showtime = format!("/api/v1/showtimes/{}", house.showtime);
    node.staff("PATCH", &showtime, &json!({"state": "cancelled"})).await.expect(200);
    assert_eq!(node.api.letter(&about), None);
    ask(&node, &house, &body).await.problem(409, "not-on-sale");
    let open = House::build(&node).await;
    ask(&node, &open, &body).await.problem(409, "conflict");
}

#[tokio::test]
async fn nobody_has_others_written_to_without_end() {
    let node = Node::start().await;
    let house = announce(&node, 9 * HOUR_MS).await;
    let body = json!({"email": "ada@example.org"});
    for _ in 0..10 {
        ask(&node, &house, &body).await.expect(202);
    }
    ask(&node, &house, &body).await.problem(429, "rate-limited");
}

/// Where an e-mail's link out leads, without the host.
async fn way_out(node: &Node, email: &str) -> (Arc<Mail>, String) {
    let house = announce(node, HOUR_MS / 4).await;
    ask(node, &house, &json!({"email": email})).await.expect(202);
    let mail = told(node, email, 1).await.remove(0);
    let written = node.api.letter(&mail).unwrap();
    let link = written.unsubscribe.unwrap();
    assert!(
        written.text.ends_with(&format!("Unsubscribe: {link}")) && written.html.contains(&link),
        "{}",
        written.text
    );
    (mail, link.strip_prefix("http://localhost").unwrap().to_owned())
}

async fn click(node: &Node, path: &str, media_type: &str, body: &'static str) -> Answer {
    let request = Request::builder().method("POST").uri(path).header("content-type", media_type);
    node.send(request.body(Body::from(body)).unwrap()).await
}

#[tokio::test]
async fn one_click_unsubscribes_and_following_the_link_does_not() {
    const FORM: &str = "application/x-www-form-urlencoded";
    const PARTS: &str =
        "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n";
    let node = Node::start().await;
    let (mail, path) = way_out(&node, "ada@example.org").await;
    let subscription = path.replace("/unsubscribe/", "/api/v1/subscriptions/");
    let subscribed = async || node.buyer("GET", &subscription, &Value::Null).await.expect(200)["subscribed"].clone();
    // A mail scanner. Without a built web UI there is no page.
    node.ask("GET", &path, &[("accept", "text/html")], &Value::Null).await;
    assert_eq!(subscribed().await, true);

    click(&node, &path, FORM, "").await.problem(400, "malformed-request");
    click(&node, &path, "application/json", "{}").await.problem(415, "unsupported-media-type");
    let out = click(&node, &path, FORM, "List-Unsubscribe=One-Click").await.expect(200);
    assert_eq!((&out["name"], &out["subscribed"]), (&json!("House"), &json!(false)));
    assert_eq!(node.api.letter(&mail), None, "what waits to be sent is not");
    node.buyer("PUT", &subscription, &json!({"subscribed": true})).await.expect(200);
    assert!(node.api.letter(&mail).is_some());
    click(&node, &path, "multipart/form-data; boundary=b", PARTS).await.expect(200);
    assert_eq!(subscribed().await, false);
    for wrong in ["uns_1", &path["/unsubscribe/".len()..path.len() - 1]] {
        node.buyer("GET", &format!("/api/v1/subscriptions/{wrong}"), &Value::Null).await.problem(404, "not-found");
        click(&node, &format!("/unsubscribe/{wrong}"), FORM, "List-Unsubscribe=One-Click")
            .await
            .problem(404, "not-found");
    }
}

#[tokio::test]
async fn what_can_wait_is_held_back_at_night() {
    let clock = Arc::new(ManualClock::new(api::moment_ms("2026-12-21T22:30:00Z").unwrap()));
    let node = Node::start_at(clock.clone()).await;
    let house = House::build(&node).await;
    let hold = node.buyer("POST", &house.holds(), &json!({"places": ["1-1"]})).await.expect(201);
    let buyer = json!({"name": "Ada", "email": "ada@example.org"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let waits = |mail: &Mail| api::held_until(&node.cluster.state(), mail, node.cluster.now_ms());
    let morning = api::moment_ms("2026-12-22T07:00:00Z");
    assert_eq!(waits(&told(&node, "ada@example.org", 1).await[0]), None, "tickets go at once");

    // At half past eleven at night, where the show is.
    let showtime = format!("/api/v1/showtimes/{}", house.showtime);
    let change = async |body: Value| drop(node.staff("PATCH", &showtime, &body).await.expect(200));
    change(json!({"starts_at": "2099-02-01T19:00:00Z"})).await;
    assert_eq!(waits(&told(&node, "ada@example.org", 2).await[1]), morning);
    change(json!({"starts_at": "2026-12-22T06:30:00Z"})).await;
    assert_eq!(waits(&told(&node, "ada@example.org", 3).await[2]), None, "she would miss it");
    change(json!({"starts_at": "2099-02-01T19:00:00Z"})).await;
    let moved = told(&node, "ada@example.org", 4).await.pop().unwrap();
    assert_eq!(waits(&moved), None, "she would come for nothing");

    change(json!({"starts_at": "2099-02-02T19:00:00Z"})).await;
    let moved = told(&node, "ada@example.org", 5).await.pop().unwrap();
    let organization = node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    let hours = format!("/api/v1/organizations/{}/quiet-hours", id(&organization["items"][0]));
    let set = async |from: &str, until: &str| node.staff("PUT", &hours, &json!({"from": from, "until": until})).await;
    let usual = json!({"from": "21:00", "until": "08:00"});
    assert_eq!((node.staff("GET", &hours, &Value::Null).await.expect(200), waits(&moved)), (usual, morning));
    set("23:00", "06:15").await.expect(200);
    assert_eq!(waits(&moved), api::moment_ms("2026-12-22T05:15:00Z"));
    set("00:00", "00:00").await.expect(200);
    assert_eq!(waits(&moved), None);
    set("24:00", "08:00").await.problem(400, "malformed-request");
    set("08:00", "07:00").await.problem(422, "rule-violated");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    node.with(other["key"].as_str().unwrap(), "GET", &hours, &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn a_sale_that_opens_at_midnight_is_told_before() {
    let clock = Arc::new(ManualClock::new(api::moment_ms("2026-12-21T22:35:00Z").unwrap()));
    let node = Node::start_at(clock).await;
    let house = announce(&node, 25 * 60_000).await;
    ask(&node, &house, &json!({"email": "ada@example.org"})).await.expect(202);
    let mail = told(&node, "ada@example.org", 1).await.remove(0);
    assert_eq!(api::held_until(&node.cluster.state(), &mail, node.cluster.now_ms()), None);
    assert!(node.api.letter(&mail).unwrap().text.contains("on Tuesday, 22 December 2026, 00:00."));
}
