//! Inviting the waitlist of a sold-out showtime to an extra date, and information for visitors: venue notes, section
//! views, intervals and door times.

use booking::ids::MessageId;
use booking::messages::MessageKind;
use serde_json::{Value, json};

use crate::catalogue::images::{png, upload};
use crate::selling::waitlist::{join_body, newest_email, sell_out, waitlist_path};
use crate::support::{Fixture, Node, id, showtime};

/// Creates another showtime on the same plan, whose public sale begins in 2098.
async fn extra_date(node: &Node, fixture: &Fixture) -> String {
    let mut body = showtime(&fixture.plan);
    body["starts_at"] = json!("2099-01-08T19:00:00Z");
    body["on_sale_from"] = json!("2098-12-01T10:00:00Z");
    id(&node.staff("POST", &format!("/api/v1/events/{}/showtimes", fixture.event), &body).await.expect(201))
}

/// Waits until all invitations have been sent, and returns the showtimes to which staff can invite the waitlist.
async fn wait_for_invitations(node: &Node, path: &str) -> Value {
    let dates = async || node.staff("GET", path, &Value::Null).await.expect(200)["items"].clone();
    node.until(async || Some(dates().await).filter(|dates| dates[0]["inviting"] == false)).await
}

#[tokio::test]
async fn the_waitlist_is_invited_to_an_extra_date_before_its_public_sale() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    sell_out(&node, &fixture).await;
    let invitations = format!("{}/invitations", waitlist_path(&fixture));
    assert_eq!(node.staff("GET", &invitations, &Value::Null).await.expect(200)["items"], json!([]));
    let mut waiting = Vec::new();
    for (name, quantity) in [("ada", 2), ("bob", 10), ("cy", 1)] {
        waiting.push(node.staff("POST", &waitlist_path(&fixture), &join_body(name, quantity)).await.expect(201));
    }
    let extra = extra_date(&node, &fixture).await;
    let dates = node.staff("GET", &invitations, &Value::Null).await.expect(200)["items"].clone();
    assert_eq!((&dates[0]["showtime"], &dates[0]["free"], &dates[0]["people"]), (&json!(extra), &json!(70), &json!(0)));
    assert_eq!(dates[0]["latest"], "2098-12-01T09:00:00.000Z");

    // Unauthorized and invalid requests are rejected.
    let invitation = |until: &str| json!({"showtime": extra, "until": until});
    let good = invitation("2098-11-30T10:00:00Z");
    node.buyer("POST", &invitations, &good).await.problem(401, "token-missing");
    node.staff("POST", &invitations, &invitation("2098-12-01T09:30:00Z")).await.problem(422, "rule-violated");
    node.staff("POST", &invitations, &invitation("2020-01-01T00:00:00Z")).await.problem(422, "rule-violated");
    let same = json!({"showtime": fixture.showtime, "until": "2098-11-30T10:00:00Z"});
    node.staff("POST", &invitations, &same).await.problem(422, "rule-violated");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    node.with_token(key, "POST", &invitations, &good).await.problem(404, "not-found");
    node.with_token(key, "GET", &invitations, &Value::Null).await.problem(404, "not-found");

    node.staff("POST", &invitations, &good).await.expect(201);
    let dates = wait_for_invitations(&node, &invitations).await;
    assert_eq!((&dates[0]["people"], &dates[0]["tickets"], &dates[0]["free"]), (&json!(3), &json!(13), &json!(57)));

    // Each person gets an e-mail that links to the offer. The old and new waitlist entries refer to each other.
    let (subject, token) = newest_email(&node, "ada@example.org");
    assert_eq!(subject, "An extra date: Play");
    let original_entry = format!("/api/v1/waitlist/{}", id(&waiting[0]));
    let entry =
        node.with_token(waiting[0]["token"].as_str().unwrap(), "GET", &original_entry, &Value::Null).await.expect(200);
    assert_eq!((&entry["state"], &entry["position"]), (&json!("waiting"), &json!(1)));
    let extra_entry = &entry["extra_dates"][0];
    assert_eq!((&extra_entry["showtime"], &extra_entry["state"]), (&json!(extra), &json!("offered")));
    let extra_entry = format!("/api/v1/waitlist/{}", extra_entry["entry"].as_str().unwrap());
    let offered = node.with_token(&token, "GET", &extra_entry, &Value::Null).await.expect(200);
    assert_eq!(offered["offer"]["expires_at"], "2098-11-30T10:00:00.000Z");
    assert_eq!(offered["invited_from"][0]["entry"], waiting[0]["id"]);
    let seen = node.staff("GET", &original_entry, &Value::Null).await.expect(200);
    assert!(seen["extra_dates"][0].get("token").is_none(), "staff cannot buy in somebody's name by it");
    let mail =
        node.cluster.state().messages_from(MessageId(0)).rfind(|mail| &*mail.to == "ada@example.org").unwrap().clone();
    assert!(matches!(mail.kind, MessageKind::Waitlist(..)));
    let text = node.email(&mail).unwrap().text;
    assert!(text.contains("on the waitlist for Thursday, 1 January 2099, 20:00."), "{text}");
    assert!(text.contains("until Sunday, 30 November 2098, 11:00."), "{text}");

    // The public cannot buy yet. An invited person can, and thereby leaves the original waitlist.
    let holds = format!("/api/v1/showtimes/{extra}/holds");
    node.buyer("POST", &holds, &json!({"best_available": {"quantity": 1}})).await.problem(409, "not-on-sale");
    let cash = json!({"method": "box_office", "kind": "cash"});
    let bought = json!({"holds": [offered["offer"]["hold"]], "buyer": {"name": "Ada"}, "payment": cash});
    node.staff("POST", "/api/v1/orders", &bought).await.expect(201);
    assert_eq!(node.staff("GET", &original_entry, &Value::Null).await.expect(200)["state"], "left");
    // A person who declines stays on the original waitlist.
    let original_entry = format!("/api/v1/waitlist/{}", id(&waiting[1]));
    let entry =
        node.with_token(waiting[1]["token"].as_str().unwrap(), "GET", &original_entry, &Value::Null).await.expect(200);
    let extra_entry = &entry["extra_dates"][0];
    let declined = format!("/api/v1/waitlist/{}", extra_entry["entry"].as_str().unwrap());
    node.with_token(extra_entry["token"].as_str().unwrap(), "DELETE", &declined, &Value::Null).await.expect(200);
    let entry = node.staff("GET", &original_entry, &Value::Null).await.expect(200);
    assert_eq!((&entry["state"], &entry["position"]), (&json!("waiting"), &json!(1)));
    assert_eq!(entry["extra_dates"][0]["state"], "left");
}

#[tokio::test]
async fn venue_notes_appear_in_the_api_emails_and_pdf_tickets() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (venue, notes) =
        (format!("/api/v1/venues/{}", fixture.venue), format!("/api/v1/venues/{}/notes", fixture.venue));
    let empty = json!({"entrance": "", "travel": "", "access": ""});
    assert_eq!(node.buyer("GET", &notes, &Value::Null).await.expect(200), empty);
    let before = node.buyer("GET", &venue, &Value::Null).await;
    assert!(before.expect(200).get("notes").is_none());

    let input = json!({"entrance": " <b>Side</b> door, from 18:30 ", "travel": "Tram 5"});
    let saved = json!({"entrance": "<b>Side</b> door, from 18:30", "travel": "Tram 5", "access": ""});
    node.buyer("PUT", &notes, &input).await.problem(401, "token-missing");
    assert_eq!(node.staff("PUT", &notes, &input).await.expect(200), saved);
    assert_eq!(node.buyer("GET", &notes, &Value::Null).await.expect(200), saved);
    let now = node.buyer("GET", &venue, &Value::Null).await;
    assert_eq!(now.expect(200)["notes"], saved);
    assert_ne!(now.header("etag"), before.header("etag"), "whoever has the venue from before asks anew");
    let renamed = node.staff("PATCH", &venue, &json!({"name": "Great House"})).await.expect(200);
    assert_eq!((&renamed["name"], &renamed["notes"]), (&json!("Great House"), &saved));
    node.staff("PUT", &notes, &json!({"access": "x".repeat(1_001)})).await.problem(422, "rule-violated");
    node.staff("PUT", &notes, &json!({"parking": "none"})).await.problem(400, "malformed-request");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    node.with_token(other["key"].as_str().unwrap(), "PUT", &notes, &input).await.problem(404, "not-found");

    // The ticket e-mail has the notes as plain text, labelled in the buyer's language. The PDF has them too.
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let buyer = json!({"name": "Ada", "email": "ada@example.org", "language": "de"});
    let cash = json!({"method": "box_office", "kind": "cash"});
    let order = json!({"holds": [id(&hold)], "buyer": buyer, "payment": cash});
    let order = id(&node.staff("POST", "/api/v1/orders", &order).await.expect(201));
    let mail = node.cluster.state().messages_from(MessageId(0)).next_back().unwrap().clone();
    let mail = node.email(&mail).unwrap();
    assert!(mail.text.contains("Eingang: <b>Side</b> door, from 18:30\nAnfahrt und Parken: Tram 5"), "{}", mail.text);
    assert!(mail.html.contains("&lt;b&gt;Side") && !mail.html.contains("<b>Side"), "{}", mail.html);
    let key = format!("Bearer {}", node.key);
    let headers = [("authorization", &*key), ("accept", "application/pdf")];
    let pdf_size = async || {
        let response = node.request("GET", &format!("/api/v1/orders/{order}/tickets"), &headers, &Value::Null).await;
        assert_eq!((response.status.as_u16(), response.header("content-type")), (200, "application/pdf"));
        response.body.len()
    };
    let with_notes = pdf_size().await;
    node.staff("PUT", &notes, &empty).await.expect(200);
    assert!(pdf_size().await < with_notes, "the notes are printed");
    assert!(node.buyer("GET", &venue, &Value::Null).await.expect(200).get("notes").is_none());
}

#[tokio::test]
async fn buyers_see_the_view_from_a_section() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let views = format!("/api/v1/venues/{}/views", fixture.venue);
    assert_eq!(node.buyer("GET", &views, &Value::Null).await.expect(200), json!({"views": []}));
    let image = upload(&node, &node.key, "", "image/png", png(900, 600, 90)).await.expect(201);
    let input = json!({"views": [{"section": " Stalls ", "picture": {"image": image["id"], "alt": "The stage"}}]});
    node.buyer("PUT", &views, &input).await.problem(401, "token-missing");
    let saved = node.staff("PUT", &views, &input).await.expect(200);
    let view = &saved["views"][0];
    assert_eq!((&view["section"], &view["picture"]["files"]), (&json!("Stalls"), &image["files"]));
    assert_eq!(node.buyer("GET", &views, &Value::Null).await.expect(200), saved);
    // The response is accepted as a request body.
    assert_eq!(node.staff("PUT", &views, &saved).await.expect(200), saved);
    let twice = json!({"views": [view, view]});
    node.staff("PUT", &views, &twice).await.problem(422, "rule-violated");
    assert_eq!(node.staff("PUT", &views, &json!({"views": []})).await.expect(200), json!({"views": []}));
}

#[tokio::test]
async fn intervals_are_saved_with_their_event_or_not_at_all() {
    let node = Node::start().await;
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
    let path = format!("/api/v1/showtimes/{}", Fixture::build(&node).await.showtime);
    let before = node.buyer("GET", &path, &Value::Null).await;
    assert!(before.expect(200).get("doors_at").is_none());
    let settings =
        format!("/api/v1/organizations/{}/message-settings", before.json()["organization"].as_str().unwrap());
    node.staff("PUT", &settings, &json!({"reminder_hours": 0, "doors_minutes": 45, "thanks": false})).await.expect(200);
    let now = node.request("GET", &path, &[("if-none-match", before.header("etag"))], &Value::Null).await.expect(200);
    assert_eq!(now["doors_at"], "2099-01-01T18:15:00.000Z");
}
