//! House seats, guests, messages and texts for a whole run.

use serde_json::{Value, json};

use crate::identity::owners::notices;
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, id, showtime};

/// The fixture with another showtime of its event.
pub(crate) async fn another(node: &Node, first: &Fixture, starts_at: &str) -> Fixture {
    let mut body = showtime(&first.plan);
    body["starts_at"] = json!(starts_at);
    let created = node.staff("POST", &format!("/api/v1/events/{}/showtimes", first.event), &body).await.expect(201);
    Fixture { venue: first.venue.clone(), plan: first.plan.clone(), event: first.event.clone(), showtime: id(&created) }
}

pub(crate) async fn read(node: &Node, fixture: &Fixture, rest: &str) -> Value {
    node.staff("GET", &format!("/api/v1/showtimes/{}{rest}", fixture.showtime), &Value::Null).await.expect(200)
}

#[tokio::test]
async fn house_seats_are_blocked_given_to_a_guest_and_copied() {
    let node = Node::start().await;
    let first = Fixture::build(&node).await;
    let second = another(&node, &first, "2099-01-02T19:00:00Z").await;
    sell(&node, &second, &["1-1"], "ada").await;
    let mut house = json!({"showtimes": [first.showtime, second.showtime], "places": ["1-1", "1-2", "9-9"],
        "areas": [{"area": "GA", "quantity": 5}], "reason": "House seats"});
    let shown = &node.staff("POST", "/api/v1/blocks?preview=true", &house).await.expect(200)["showtimes"][1];
    assert_eq!(json!([shown["changes"], shown["taken"][0]["id"], shown["missing"]]), json!([6, "1-1", 1]));
    assert_eq!(read(&node, &first, "/blocks").await["items"], json!([]));
    node.staff("POST", "/api/v1/blocks", &house).await.expect(200);

    let wanted = json!({"places": ["1-1"], "areas": [{"area": "GA", "quantity": 2}], "overrides": ["blocked"]});
    node.buyer("POST", &first.holds_path(), &wanted).await.expect(401);
    let hold = node.staff("POST", &first.holds_path(), &wanted).await.expect(201);
    let waiver = json!({"reason": "Press", "free_places": 2, "fees": true});
    let mut sale = json!({"holds": [id(&hold)], "waiver": waiver});
    assert_eq!(node.staff("POST", "/api/v1/payment-options", &sale).await.expect(200)["total"]["amount"], 4_500);
    sale["buyer"] = json!({"name": "Cy", "email": "cy@example.org"});
    sale["payment"] = json!({"method": "free"});
    let token = hold["token"].as_str().unwrap();
    node.with_token(token, "POST", "/api/v1/orders", &sale).await.expect(422);
    sale["payment"] = json!({"method": "box_office", "kind": "cash"});
    let order = node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
    assert_eq!(json!([order["total"]["amount"], order["waiver"]]), json!([4_500, waiver]));
    let own = node.with_token(token, "GET", &format!("/api/v1/orders/{}", id(&order)), &Value::Null).await.expect(200);
    assert!(!own.to_string().contains("Press"));
    let guest = &read(&node, &first, "/guest-list").await["items"][0];
    assert_eq!(json!([guest["name"], guest["reason"], guest["places"][1]]), json!(["Cy", "Press", "Floor"]));
    assert_eq!(read(&node, &second, "/guest-list").await["items"], json!([]));

    let third = another(&node, &first, "2099-01-03T19:00:00Z").await;
    let copy = json!({"showtimes": [third.showtime], "copy_of": first.showtime});
    node.staff("POST", "/api/v1/blocks", &copy).await.expect(200);
    let block = &read(&node, &third, "/blocks").await["items"][0];
    assert_eq!(json!([block["places"][0]["id"], block["areas"]]), json!(["1-1", house["areas"]]));
    house["release"] = json!(true);
    node.staff("POST", "/api/v1/blocks", &house).await.expect(200);
    assert_eq!(read(&node, &first, "/blocks").await["items"], json!([]));
    assert_eq!(booking::state::invariants::check(&node.cluster.state()), [""; 0]);
}

#[tokio::test]
async fn a_message_to_a_run_reaches_each_person_once_about_their_own_date() {
    let node = Node::start().await;
    let first = Fixture::build(&node).await;
    let second = another(&node, &first, "2099-01-02T19:00:00Z").await;
    for (fixture, seat, name) in [(&second, "1-1", "ben"), (&first, "1-1", "ada"), (&second, "1-2", "ada")] {
        sell(&node, fixture, &[seat], name).await;
    }
    let path = format!("/api/v1/showtimes/{}/messages", first.showtime);
    let message = |further: &str| json!({"subject": "Roadworks", "text": "Come early.", "showtimes": [further]});
    node.staff("POST", &path, &message(&Fixture::build(&node).await.showtime)).await.expect(404);
    assert_eq!(node.staff("POST", &path, &message(&second.showtime)).await.expect(201)["people"], 2);
    tick(&node).await;
    let mut sent = notices(&node, "Roadworks").await;
    sent.sort();
    assert!(sent.len() == 2 && sent[0].1.contains("1 January") && sent[1].1.contains("2 January"), "{sent:?}");
    let listed = &read(&node, &second, "/messages").await["items"][0];
    assert_eq!(json!([listed["state"], listed["showtime_count"]]), json!(["sent", 2]));
}

#[tokio::test]
async fn a_description_keeps_its_lists_and_links_in_the_readers_language() {
    let node = Node::start().await;
    let path = format!("/api/v1/events/{}", Fixture::build(&node).await.event);
    let german = "Besetzung:\n- Nina\n\n[Film](https://example.org/f) [x](javascript:y) <b>fett</b>\nEnde";
    let texts = json!({"description": "In English", "descriptions": {"DE": german, "tr": " "}});
    let event = node.staff("PATCH", &path, &texts).await.expect(200);
    assert_eq!(event["descriptions"], json!({"de": german}));
    let html = "<li>Nina</li>\n</ul>\n<p><a href=\"https://example.org/f\">Film</a> x (javascript:y) &lt;b&gt;fett&lt;/b&gt;<br />";
    for (language, expected) in [("de", html), ("tr", "<p>In English</p>")] {
        let headers = [("accept", "text/html"), ("accept-language", language)];
        let page = node.request("GET", event["path"].as_str().unwrap(), &headers, &Value::Null).await;
        assert!(String::from_utf8_lossy(&page.body).contains(expected), "{language}");
    }
    node.staff("PATCH", &path, &json!({"descriptions": {"in German": "x"}})).await.expect(422);
}
