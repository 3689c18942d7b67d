//! The pages repeat three rules, because they must work offline or while somebody types. Their tests read the same
//! files of cases as these.

use std::sync::Arc;

use booking::command::BestAvailable;
use booking::selling::best_available;
use raft::ManualClock;
use serde_json::{Value, json};

use crate::catalogue::runs::another;
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, id, showtime};

const MINUTE_MS: u64 = 60_000;

fn cases(file: &str) -> Vec<Value> {
    let path = format!("{}/../ui/src/{file}", env!("CARGO_MANIFEST_DIR"));
    let cases: Vec<Value> = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    assert!(!cases.is_empty());
    cases
}

fn eur(amount: &Value) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

async fn create_showtime(node: &Node, event: &str, body: &Value) -> String {
    id(&node.staff("POST", &format!("/api/v1/events/{event}/showtimes"), body).await.expect(201))
}

#[tokio::test]
async fn a_hold_costs_what_the_price_editors_show() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    for (nth, case) in cases("admin/catalogue/prices/price-cases.json").iter().enumerate() {
        let (tickets, mut body) = (case["tickets"].as_array().unwrap(), showtime(&fixture.plan));
        body["price_tiers"][0]["price"] = eur(&tickets[0]["price"]);
        body["price_tiers"][0]["fees"] = eur(&tickets[0]["fees"]);
        for list in ["fees", "taxes"] {
            body[list] = case.get(list).cloned().unwrap_or_else(|| json!([]));
        }
        // The kind of a tax does not change what the customer pays.
        body["taxes"].as_array_mut().unwrap().iter_mut().for_each(|tax| tax["kind"] = json!("levy"));
        let path = format!("/api/v1/showtimes/{}/holds", create_showtime(&node, &fixture.event, &body).await);
        let mut wanted = json!({"areas": [{"area": "GA", "quantity": tickets.len()}]});
        if let Some(discount) = case.get("discount") {
            let voucher = json!({"code": format!("CASE{nth}"), "discount": discount, "max_tickets": case["covers"]});
            wanted["voucher"] = node.staff("POST", "/api/v1/vouchers", &voucher).await.expect(201)["code"].clone();
        }
        let hold = node.staff("POST", &path, &wanted).await.expect(201);
        assert_eq!(hold["total"]["amount"], case["total"], "{}", case["name"]);
    }
}

/// Four rows of eight. The last two have another price, and the last begins with a wheelchair space and its companion.
/// The two seats in its middle have a restricted view.
fn plan_of_best_cases() -> Value {
    let seat = |number: u32| {
        let attributes = [(24, "wheelchair"), (25, "companion"), (27, "restricted_view"), (28, "restricted_view")];
        let attributes = attributes.into_iter().filter(|(seat, _)| *seat == number);
        json!({
            "seat_guid": number.to_string(), "seat_number": (number % 8 + 1).to_string(),
            "category": if number < 16 { "A" } else { "B" },
            "position": {"x": number % 8 * 10, "y": number / 8 * 10 + 10},
            "attributes": attributes.map(|(_, name)| name).collect::<Value>(),
        })
    };
    let seats = |row: u32| (row * 8..row * 8 + 8).map(seat).collect::<Value>();
    let rows: Value = (0..4).map(|row| json!({"row_number": (row + 1).to_string(), "seats": seats(row)})).collect();
    json!({
        "name": "House", "size": {"width": 80, "height": 80}, "focal_point": {"x": 35, "y": 0},
        "categories": [{"name": "A", "color": "#112233"}, {"name": "B", "color": "#445566"}],
        "zones": [{"name": "Stalls", "zone_id": "S", "rows": rows}],
    })
}

#[tokio::test]
async fn the_best_seats_are_those_that_the_seat_map_proposes() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let plan = node.staff("POST", &format!("/api/v1/venues/{}/plans", fixture.venue), &plan_of_best_cases()).await;
    let (mut body, tiers) = (showtime(&id(&plan.expect(201))), ["A", "B"]);
    let tier = |name| json!({"id": name, "name": name, "price": eur(&json!(1_000)), "categories": [name]});
    body["price_tiers"] = tiers.into_iter().map(tier).collect();
    (body["orphan_rule"], body["orphan_rule_until_percent"]) = (json!("strict"), json!(100));
    for case in cases("domain/seat-map/best-cases.json") {
        let show = create_showtime(&node, &fixture.event, &body).await;
        let sold: Vec<String> = case["sold"].as_array().unwrap().iter().map(Value::to_string).collect();
        for places in sold.chunks(4) {
            node.staff("POST", &format!("/api/v1/showtimes/{show}/holds"), &json!({"places": places}))
                .await
                .expect(201);
        }
        let count = |name: &str| case[name].as_u64().unwrap_or(0).try_into().unwrap();
        let criteria = BestAvailable {
            quantity: count("quantity"),
            tier: case["tier"].as_u64().map(|nth| tiers[usize::try_from(nth).unwrap()].into()),
            section: None,
            accessible: count("wheelchairs"),
            spread: 0,
            pick: Vec::new(),
            types: Vec::new(),
        };
        let (state, show) = (node.cluster.state(), show.parse().unwrap());
        let (inventory, showtime) = state.inventory(show).zip(state.showtime(show)).unwrap();
        let mut picked = best_available::pick(inventory, showtime, &criteria, &[], booking::RULES_VERSION);
        picked.sort_unstable();
        assert_eq!(json!(picked), case["seats"], "{}", case["name"]);
    }
}

#[tokio::test]
async fn a_scan_has_the_verdict_that_an_offline_door_gives() {
    for case in cases("admin/door/scanning/door-cases.json") {
        let clock = Arc::new(ManualClock::new(api::parse_rfc3339_ms("2099-01-01T09:00:00Z").unwrap()));
        let node = Node::start_at(clock.clone()).await;
        let other = Fixture::build(&node).await;
        let (own, mut minute) = (another(&node, &other, "2099-01-01T10:00:00Z").await, -60);
        if let Some(length) = case["slot_minutes"].as_u64() {
            let end = json!({"ends_at": format!("2099-01-01T{}:{:02}:00Z", 10 + length / 60, length % 60)});
            node.staff("PATCH", &format!("/api/v1/showtimes/{}", own.showtime), &end).await.expect(200);
        }
        let order = sell(&node, &own, &["1-1"], "ada").await;
        for _ in 0..case["generation"].as_u64().unwrap_or(0) {
            node.staff("POST", &format!("/api/v1/orders/{}/reissue", id(&order)), &json!({})).await.expect(200);
        }
        let door = if case["other_showtime"] == true { &other } else { &own };
        for scan in case["scans"].as_array().unwrap() {
            let earlier = std::mem::replace(&mut minute, scan["minute"].as_i64().unwrap_or(0));
            clock.advance(minute.abs_diff(earlier) * MINUTE_MS);
            tick(&node).await;
            let body = json!({
                "ticket": order["tickets"][0]["id"], "generation": scan["generation"].as_u64().unwrap_or(0),
                "way": scan["way"], "slots": case.get("slot_minutes").map(|_| "current"),
            });
            let scanned = node.staff("POST", &format!("/api/v1/showtimes/{}/scans", door.showtime), &body).await;
            assert_eq!(scanned.expect(200)["verdict"], scan["verdict"], "{}", case["name"]);
        }
    }
}
