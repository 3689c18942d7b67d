//! Everybody who waits for a sold-out date is invited to an extra one; and what visitors should know of a venue, wherever it is shown.

use std::time::Duration;

use booking::ids::MailId;
use booking::letters::Letter;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::images::{png, upload};
use crate::support::{House, Node, id, showtime};
use crate::waitlist::{asks, newest, path, sell_out};

/// Another date on the same plan, whose public sale begins in 2098.
async fn extra_date(node: &Node, house: &House) -> String {
    let mut body = showtime(&house.plan);
    body["starts_at"] = json!("2099-01-08T19:00:00Z");
    body["on_sale_from"] = json!("2098-12-01T10:00:00Z");
    id(&node.staff("POST", &format!("/api/v1/events/{}/showtimes", house.event), &body).await.expect(201))
}

/// The dates that staff can invite to, once everybody had their turn.
async fn invited(node: &Node, path: &str) -> Value {
    let began = Instant::now();
    loop {
        let index = node.cluster.state().index();
        let dates = node.staff("GET", path, &Value::Null).await.expect(200)["items"].clone();
        if dates[0]["inviting"] == false {
            return dates;
        }
        assert!(began.elapsed() < Duration::from_secs(30), "people are still being invited: {dates}");
        node.changed_since(index).await;
    }
}

#[tokio::test]
async fn everybody_who_waits_is_invited_to_an_extra_date_before_its_public_sale() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    sell_out(&node, &house).await;
    let invitations = format!("{}/invitations", path(&house));
    assert_eq!(node.staff("GET", &invitations, &Value::Null).await.expect(200)["items"], json!([]));
    let mut waiting = Vec::new();
    for (name, quantity) in [("ada", 2), ("bob", 10), ("cy", 1)] {
        waiting.push(node.staff("POST", &path(&house), &asks(name, quantity)).await.expect(201));
    }
    let extra = extra_date(&node, &house).await;
    let dates = node.staff("GET", &invitations, &Value::Null).await.expect(200)["items"].clone();
    assert_eq!((&dates[0]["showtime"], &dates[0]["free"], &dates[0]["people"]), (&json!(extra), &json!(70), &json!(0)));
    assert_eq!(dates[0]["latest"], "2098-12-01T09:00:00.000Z");

    // What cannot be is refused, by whoever may ask at all.
    let asked = |until: &str| json!({"showtime": extra, "until": until});
    let good = asked("2098-11-30T10:00:00Z");
    node.buyer("POST", &invitations, &good).await.problem(401, "token-missing");
    node.staff("POST", &invitations, &asked("2098-12-01T09:30:00Z")).await.problem(422, "rule-violated");
    node.staff("POST", &invitations, &asked("2020-01-01T00:00:00Z")).await.problem(422, "rule-violated");
    let same = json!({"showtime": house.showtime, "until": "2098-11-30T10:00:00Z"});
    node.staff("POST", &invitations, &same).await.problem(422, "rule-violated");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    node.with(key, "POST", &invitations, &good).await.problem(404, "not-found");
    node.with(key, "GET", &invitations, &Value::Null).await.problem(404, "not-found");

    node.staff("POST", &invitations, &good).await.expect(201);
    let dates = invited(&node, &invitations).await;
    assert_eq!((&dates[0]["people"], &dates[0]["tickets"], &dates[0]["free"]), (&json!(3), &json!(13), &json!(57)));

    // One e-mail each, which leads to the offer; the entry at the old date knows of it, and the other way round.
    let (subject, token) = newest(&node, "ada@example.org");
    assert_eq!(subject, "An extra date: Play");
    let here = format!("/api/v1/waitlist/{}", id(&waiting[0]));
    let entry = node.with(waiting[0]["token"].as_str().unwrap(), "GET", &here, &Value::Null).await.expect(200);
    assert_eq!((&entry["state"], &entry["position"]), (&json!("waiting"), &json!(1)));
    let there = &entry["extra_dates"][0];
    assert_eq!((&there["showtime"], &there["state"]), (&json!(extra), &json!("offered")));
    let there = format!("/api/v1/waitlist/{}", there["entry"].as_str().unwrap());
    let offered = node.with(&token, "GET", &there, &Value::Null).await.expect(200);
    assert_eq!(offered["offer"]["expires_at"], "2098-11-30T10:00:00.000Z");
    assert_eq!(offered["invited_from"][0]["entry"], waiting[0]["id"]);
    let seen = node.staff("GET", &here, &Value::Null).await.expect(200);
    assert!(seen["extra_dates"][0].get("token").is_none(), "staff cannot buy in somebody's name by it");
    let mail = node.cluster.state().mails(MailId(0)).rfind(|mail| &*mail.to == "ada@example.org").unwrap().clone();
    assert!(matches!(mail.letter, Letter::Waitlist(..)));
    let text = node.api.letter(&mail).unwrap().text;
    assert!(text.contains("on the waitlist for Thursday, 1 January 2099, 20:00."), "{text}");
    assert!(text.contains("until Sunday, 30 November 2098, 11:00."), "{text}");

    // Nobody else can buy yet. Whoever was invited can, and waits no longer.
    let holds = format!("/api/v1/showtimes/{extra}/holds");
    node.buyer("POST", &holds, &json!({"best_available": {"quantity": 1}})).await.problem(409, "not-on-sale");
    let cash = json!({"method": "box_office", "kind": "cash"});
    let bought = json!({"holds": [offered["offer"]["hold"]], "buyer": {"name": "Ada"}, "payment": cash});
    node.staff("POST", "/api/v1/orders", &bought).await.expect(201);
    assert_eq!(node.staff("GET", &here, &Value::Null).await.expect(200)["state"], "left");
    // Whoever turns it down waits on.
    let here = format!("/api/v1/waitlist/{}", id(&waiting[1]));
    let entry = node.with(waiting[1]["token"].as_str().unwrap(), "GET", &here, &Value::Null).await.expect(200);
    let there = &entry["extra_dates"][0];
    let declined = format!("/api/v1/waitlist/{}", there["entry"].as_str().unwrap());
    node.with(there["token"].as_str().unwrap(), "DELETE", &declined, &Value::Null).await.expect(200);
    let entry = node.staff("GET", &here, &Value::Null).await.expect(200);
    assert_eq!((&entry["state"], &entry["position"]), (&json!("waiting"), &json!(1)));
    assert_eq!(entry["extra_dates"][0]["state"], "left");
}

#[tokio::test]
async fn notes_about_a_venue_are_shown_wherever_they_help() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let (venue, notes) = (format!("/api/v1/venues/{}", house.venue), format!("/api/v1/venues/{}/notes", house.venue));
    let empty = json!({"entrance": "", "travel": "", "access": ""});
    assert_eq!(node.buyer("GET", &notes, &Value::Null).await.expect(200), empty);
    let before = node.buyer("GET", &venue, &Value::Null).await;
    assert!(before.expect(200).get("notes").is_none());

    let written = json!({"entrance": " <b>Side</b> door, from 18:30 ", "travel": "Tram 5"});
    let kept = json!({"entrance": "<b>Side</b> door, from 18:30", "travel": "Tram 5", "access": ""});
    node.buyer("PUT", &notes, &written).await.problem(401, "token-missing");
    assert_eq!(node.staff("PUT", &notes, &written).await.expect(200), kept);
    assert_eq!(node.buyer("GET", &notes, &Value::Null).await.expect(200), kept);
    let now = node.buyer("GET", &venue, &Value::Null).await;
    assert_eq!(now.expect(200)["notes"], kept);
    assert_ne!(now.header("etag"), before.header("etag"), "whoever has the venue from before asks anew");
    let renamed = node.staff("PATCH", &venue, &json!({"name": "Great House"})).await.expect(200);
    assert_eq!((&renamed["name"], &renamed["notes"]), (&json!("Great House"), &kept));
    node.staff("PUT", &notes, &json!({"access": "x".repeat(1_001)})).await.problem(422, "rule-violated");
    node.staff("PUT", &notes, &json!({"parking": "none"})).await.problem(400, "malformed-request");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    node.with(other["key"].as_str().unwrap(), "PUT", &notes, &written).await.problem(404, "not-found");

    // The e-mail with the tickets has them as text, in the buyer's language; and so has the paper.
    let hold = node.buyer("POST", &house.holds(), &json!({"places": ["1-1"]})).await.expect(201);
    let buyer = json!({"name": "Ada", "email": "ada@example.org", "language": "de"});
    let cash = json!({"method": "box_office", "kind": "cash"});
    let order = json!({"holds": [id(&hold)], "buyer": buyer, "payment": cash});
    let order = id(&node.staff("POST", "/api/v1/orders", &order).await.expect(201));
    let mail = node.cluster.state().mails(MailId(0)).next_back().unwrap().clone();
    let mail = node.api.letter(&mail).unwrap();
    assert!(mail.text.contains("Eingang: <b>Side</b> door, from 18:30\n\nAnfahrt und Parken: Tram 5"), "{}", mail.text);
    assert!(mail.html.contains("&lt;b&gt;Side") && !mail.html.contains("<b>Side"), "{}", mail.html);
    let key = format!("Bearer {}", node.key);
    let headers = [("authorization", &*key), ("accept", "application/pdf")];
    let paper = async || {
        let answer = node.ask("GET", &format!("/api/v1/orders/{order}/tickets"), &headers, &Value::Null).await;
        assert_eq!((answer.status.as_u16(), answer.header("content-type")), (200, "application/pdf"));
        answer.body.len()
    };
    let with_notes = paper().await;
    node.staff("PUT", &notes, &empty).await.expect(200);
    assert!(paper().await < with_notes, "the notes are printed");
    assert!(node.buyer("GET", &venue, &Value::Null).await.expect(200).get("notes").is_none());
}

#[tokio::test]
async fn buyers_see_the_view_from_a_section() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let views = format!("/api/v1/venues/{}/views", house.venue);
    assert_eq!(node.buyer("GET", &views, &Value::Null).await.expect(200), json!({"views": []}));
    let image = upload(&node, &node.key, "", "image/png", png(900, 600, 90)).await.expect(201);
    let written = json!({"views": [{"section": " Stalls ", "picture": {"image": image["id"], "alt": "The stage"}}]});
    node.buyer("PUT", &views, &written).await.problem(401, "token-missing");
    let kept = node.staff("PUT", &views, &written).await.expect(200);
    let view = &kept["views"][0];
    assert_eq!((&view["section"], &view["picture"]["files"]), (&json!("Stalls"), &image["files"]));
    assert_eq!(node.buyer("GET", &views, &Value::Null).await.expect(200), kept);
    // What was read may be sent back.
    assert_eq!(node.staff("PUT", &views, &kept).await.expect(200), kept);
    let twice = json!({"views": [view, view]});
    node.staff("PUT", &views, &twice).await.problem(422, "rule-violated");
    assert_eq!(node.staff("PUT", &views, &json!({"views": []})).await.expect(200), json!({"views": []}));
}

#[tokio::test]
async fn intervals_are_saved_with_their_event_or_not_at_all() {
    save_intervals(&Node::start().await).await;
}

#[tokio::test]
async fn intervals_are_saved_while_the_cluster_still_has_the_rules_of_0_2_0() {
    save_intervals(&Node::start_under(8, std::sync::Arc::new(raft::SystemClock), |_| {}).await).await;
}

async fn save_intervals(node: &Node) {
    let event = id(&node.staff("POST", "/api/v1/events", &json!({"title": "Lear", "intervals": 2})).await.expect(201));
    let path = format!("/api/v1/events/{event}");
    for (patch, status, intervals) in [
        (json!({"title": "King Lear"}), 200, json!(2)),
        (json!({"title": "", "intervals": 1}), 422, json!(2)),
        (json!({"title": "Other", "intervals": 10}), 422, json!(2)),
        (json!({"intervals": null}), 200, Value::Null),
        (json!({"intervals": 0}), 200, json!(0)),
    ] {
        node.staff("PATCH", &path, &patch).await.expect(status);
        let now = node.staff("GET", &path, &Value::Null).await.expect(200);
        assert_eq!((&now["title"], &now["intervals"]), (&json!("King Lear"), &intervals), "{patch}");
    }
    assert_eq!(node.staff("DELETE", &path, &Value::Null).await.status, 204);
}

#[tokio::test]
async fn a_showtime_says_when_its_doors_open() {
    let node = Node::start().await;
    let path = format!("/api/v1/showtimes/{}", House::build(&node).await.showtime);
    let before = node.buyer("GET", &path, &Value::Null).await;
    assert!(before.expect(200).get("doors_at").is_none());
    let settings =
        format!("/api/v1/organizations/{}/message-settings", before.json()["organization"].as_str().unwrap());
    node.staff("PUT", &settings, &json!({"reminder_hours": 0, "doors_minutes": 45, "thanks": false})).await.expect(200);
    let now = node.ask("GET", &path, &[("if-none-match", before.header("etag"))], &Value::Null).await.expect(200);
    assert_eq!(now["doors_at"], "2099-01-01T18:15:00.000Z");
}
