//! What the server says about a sale: the price to advertise, sales after the start, and showtimes of several days.

use std::sync::Arc;

use raft::ManualClock;
use serde_json::{Value, json};

use super::runs::{another, read};
use super::search::node_with_search_index;
use crate::messages::emails::newest_message;
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, id, showtime};

const HOUR_MS: u64 = 3_600_000;

async fn change(node: &Node, fixture: &Fixture, body: Value) -> Value {
    node.staff("PATCH", &format!("/api/v1/showtimes/{}", fixture.showtime), &body).await.expect(200)
}

fn ticket_type(name: &str, euros: i64, quota: Option<u32>) -> Value {
    let id = name.to_lowercase().replace(' ', "-");
    json!({"id": id, "name": name, "price": {"amount": euros * 100, "currency": "EUR"}, "quota": quota})
}

#[tokio::test]
async fn the_advertised_price_is_the_lowest_that_everybody_can_have() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let types = [
        ticket_type("Standard", 15, None),
        ticket_type("Early bird", 11, Some(1)),
        ticket_type("Child", 5, Some(10)),
        ticket_type("Infant", 0, Some(10)),
        ticket_type("Under 26", 6, Some(10)),
        ticket_type("Child early bird", 4, Some(10)),
        ticket_type("Unwaged", 7, None),
    ];
    let tier = json!({"id": "t1", "name": "All", "categories": ["All"], "ticket_types": types});
    change(&node, &fixture, json!({"price_tiers": [tier]})).await;
    let advertised = async || {
        let showtime = read(&node, &fixture, "").await;
        let path = format!("/api/v1/events/{}/jsonld", fixture.event);
        let graph = node.buyer("GET", &path, &Value::Null).await.expect(200);
        let offer = &graph["@graph"][0]["offers"];
        json!([showtime["tickets"]["price_from"]["amount"], showtime["prices"][0]["suggested"], offer["lowPrice"]])
    };
    assert_eq!(advertised().await, json!([1100, "early-bird", "11.00"]));
    let last = json!({"places": [{"id": "1-1", "ticket_type": "early-bird"}]});
    node.buyer("POST", &fixture.holds_path(), &last).await.expect(201);
    assert_eq!(advertised().await, json!([1500, "standard", "15.00"]));
}

#[tokio::test]
async fn a_ticket_at_no_price_is_advertised_and_sold_without_fees() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let tier =
        json!({"id": "t1", "name": "All", "categories": ["All"], "ticket_types": [ticket_type("Free", 0, None)]});
    let fee = |name, per| json!({"name": name, "per": per, "amount": {"amount": 100, "currency": "EUR"}});
    let body = json!({"price_tiers": [tier], "fees": [fee("Booking", "ticket"), fee("Postage", "order")]});
    let showtime = change(&node, &fixture, body).await;
    assert_eq!(json!([showtime["tickets"]["price_from"]["amount"], showtime["sale"]["status"]]), json!([0, "open"]));
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1", "1-2"]})).await.expect(201);
    assert_eq!(hold["total"]["amount"], 0);
}

#[tokio::test]
async fn a_sale_that_ends_after_the_start_is_listed_and_admits_until_then() {
    let start_ms = documents::time::parse_rfc3339_ms("2099-01-01T19:00:00Z").unwrap();
    let clock = Arc::new(ManualClock::new(start_ms - HOUR_MS));
    let node = Node::start_with_payments(clock.clone(), Some(crate::finance::payments::mock_provider())).await;
    let late = Fixture::build(&node).await;
    let punctual = another(&node, &late, "2099-01-01T19:05:00Z").await;
    change(&node, &late, json!({"on_sale_until": "2099-01-01T23:00:00Z"})).await;
    clock.advance(4 * HOUR_MS);
    tick(&node).await;

    let sale = read(&node, &late, "").await["sale"].clone();
    let end = "2099-01-01T23:00:00.000Z";
    assert_eq!(sale, json!({"status": "open", "closes_at": end, "later": [{"at": end, "status": "over"}]}));
    assert_eq!(read(&node, &punctual, "").await["sale"]["status"], "over");
    for (query, expected) in [("", vec![]), ("&running=true", vec![late.showtime.clone()])] {
        let path = format!("/api/v1/showtimes?from=2099-01-01T22:00:00Z{query}");
        let list = node.buyer("GET", &path, &Value::Null).await.expect(200);
        assert_eq!(list["items"].as_array().unwrap().iter().map(id).collect::<Vec<_>>(), expected);
    }
    let order = sell(&node, &late, &["1-1"], "ada").await;
    let scan = json!({"ticket": order["tickets"][0]["number"], "slots": "current"});
    let scanned = node.staff("POST", &format!("/api/v1/showtimes/{}/scans", late.showtime), &scan).await;
    assert_eq!(scanned.expect(200)["verdict"], "admitted");
}

#[tokio::test]
async fn search_finds_a_showtime_that_has_begun_while_it_is_on_sale() {
    let node = node_with_search_index().await;
    let fixture = Fixture::build(&node).await;
    let found = async || {
        let path = "/api/v1/search?from=2099-01-01T20:00:00Z&consistency=linearizable";
        node.buyer("GET", path, &Value::Null).await.expect(200)["total"].clone()
    };
    assert_eq!(found().await, 0);
    change(&node, &fixture, json!({"on_sale_until": "2099-01-01T21:00:00Z"})).await;
    assert_eq!(found().await, 1);
}

#[tokio::test]
async fn sales_of_a_series_can_end_after_each_start() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let mut template = showtime(&fixture.plan);
    template.as_object_mut().unwrap().remove("starts_at");
    let body = json!({"showtime": template, "sales_end_minutes_before": -90, "extra": ["2098-01-05T15:00"]});
    let path = format!("/api/v1/events/{}/showtimes/series", fixture.event);
    let series = node.staff("POST", &path, &body).await.expect(201);
    let created = Fixture { showtime: id(&series["showtimes"][0]), ..fixture };
    assert_eq!(read(&node, &created, "").await["on_sale_until"], "2098-01-05T15:30:00.000Z");
}

#[tokio::test]
async fn sales_end_with_the_showtime_at_the_latest() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let times = json!({"ends_at": "2099-01-01T21:00:00Z", "on_sale_until": "2099-01-03T00:00:00Z"});
    assert_eq!(change(&node, &fixture, times).await["on_sale_until"], "2099-01-01T21:00:00.000Z");
}

#[tokio::test]
async fn only_a_showtime_of_several_days_names_its_last_day() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    // It starts at 20:00 on Thursday in Berlin.
    for (seat, ends_at, last_day) in
        [("1-1", "2099-01-02T04:00:00.000Z", None), ("1-2", "2099-01-04T17:00:00.000Z", Some("Sunday"))]
    {
        let showtime = change(&node, &fixture, json!({"ends_at": ends_at})).await;
        assert_eq!(showtime["runs_until"].as_str(), last_day.map(|_| ends_at));
        sell(&node, &fixture, &[seat], "ada").await;
        let email = node.email(&newest_message(&node)).unwrap();
        let named: Vec<_> = ["Friday", "Sunday"].into_iter().filter(|day| email.text.contains(day)).collect();
        assert_eq!(named, Vec::from_iter(last_day), "{}", email.text);
    }
}
