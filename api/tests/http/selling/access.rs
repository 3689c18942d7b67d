//! Wheelchair spaces and companions' seats are named wherever a ticket is, and a companion's price is tied to a space.

use serde_json::{Value, json};

use crate::catalogue::runs::read;
use crate::messages::emails::newest_message;
use crate::support::{Fixture, Node, id, plan, showtime};

/// Seat 1-2 is a wheelchair space, and 1-1 is for a companion, who pays only the fee.
async fn accessible_hall(node: &Node) -> Fixture {
    let (first, mut hall) = (Fixture::build(node).await, plan());
    let seats = &mut hall["zones"][0]["rows"][0]["seats"];
    (seats[0]["attributes"], seats[1]["attributes"]) = (json!(["companion"]), json!(["wheelchair"]));
    let plan = id(&node.staff("POST", &format!("/api/v1/venues/{}/plans", first.venue), &hall).await.expect(201));
    let (mut body, euros) = (showtime(&plan), |amount: i64| json!({"amount": amount, "currency": "EUR"}));
    body["price_tiers"] = json!([{"id": "t1", "name": "All", "categories": ["All"], "fees": euros(150), "ticket_types": [
        {"id": "companion", "name": "Companion", "price": euros(0), "companion": true},
        {"id": "full", "name": "Full price", "price": euros(4_500)}]}]);
    let created = node.staff("POST", &format!("/api/v1/events/{}/showtimes", first.event), &body).await.expect(201);
    assert_eq!(created["prices"][0]["from"]["amount"], 4_650);
    Fixture { plan, showtime: id(&created), ..first }
}

#[tokio::test]
async fn the_basket_offers_a_companions_price_only_beside_a_space_that_has_none() {
    let node = Node::start().await;
    let hall = accessible_hall(&node).await;
    let hold = async |places: Value| node.buyer("POST", &hall.holds_path(), &json!({"places": places})).await;
    let companion = json!({"id": "1-1", "ticket_type": "companion"});
    assert_eq!(hold(json!([companion, "1-3"])).await.expect(422)["reason"], "companion-without-space");
    let choices = |hold: &Value| -> Vec<usize> {
        hold["places"]
            .as_array()
            .unwrap()
            .iter()
            .map(|place| place["ticket_types"].as_array().map_or(0, Vec::len))
            .collect()
    };
    let party = hold(json!(["1-1", "1-2", "1-3"])).await.expect(201);
    assert_eq!(choices(&party), [2, 0, 2]);
    let (path, token) = (format!("/api/v1/holds/{}", id(&party)), party["token"].as_str().unwrap());
    let change = async |places: Value| node.with_token(token, "PATCH", &path, &json!({"places": places})).await;
    let pair = change(json!([companion, "1-2", "1-3"])).await.expect(200);
    assert_eq!((choices(&pair), &pair["total"]["amount"]), (vec![2, 0, 0], &json!(9_300)));
    assert_eq!(change(json!([companion, "1-3"])).await.expect(422)["reason"], "companion-without-space");
}

#[tokio::test]
async fn the_email_the_calendar_and_the_door_name_the_space() {
    let node = Node::start().await;
    let hall = accessible_hall(&node).await;
    let access = json!({"accessibility": "The lift is by the side door."});
    node.staff("PATCH", &format!("/api/v1/events/{}", hall.event), &access).await.expect(200);
    let order = crate::messages::mailings::sell(&node, &hall, &["1-1", "1-2", "1-3", "1-4"], "ada").await;
    let email = node.email(&newest_message(&node)).unwrap();
    for part in ["Row 1, Seat 2 (wheelchair space)", "Row 1, Seat 1 (companion seat)", "The lift is by the side door."]
    {
        assert!(email.text.contains(part) && email.html.contains(part), "{part} is not in {}", email.text);
    }
    assert!(email.html.contains("Seats 3 and 4<"), "{}", email.html);
    assert!(email.calendar.unwrap().replace("\r\n ", "").contains("Seat 2 (wheelchair space)"));

    let scan = json!({"ticket": order["tickets"][1]["number"]});
    let scanned = node.staff("POST", &format!("/api/v1/showtimes/{}/scans", hall.showtime), &scan).await.expect(200);
    assert_eq!(scanned["ticket"]["seat"]["attributes"], json!(["wheelchair"]));
    let listed = read(&node, &hall, "/door-list").await;
    let attributes: Value =
        listed["tickets"].as_array().unwrap().iter().map(|ticket| ticket["attributes"].clone()).collect();
    assert_eq!(attributes, json!([["companion"], ["wheelchair"], null, null]));
}

#[tokio::test]
async fn the_email_and_the_calendar_name_a_restricted_view() {
    let node = Node::start().await;
    crate::messages::mailings::sell(&node, &Fixture::build(&node).await, &["2-1", "2-2"], "ada").await;
    let email = node.email(&newest_message(&node)).unwrap();
    for text in [email.text, email.html, email.calendar.unwrap().replace("\r\n ", "")] {
        assert!(text.contains("Seat 1 (restricted view)") && !text.contains("Seat 2 (restricted"), "{text}");
    }
}
