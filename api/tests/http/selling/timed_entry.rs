//! Entry slots: their capacity and quotas, and a door that serves all of a day.

use std::sync::Arc;

use raft::ManualClock;
use serde_json::{Value, json};

use crate::catalogue::runs::{another, read};
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, id, showtime};

async fn scan(node: &Node, door: &Fixture, order: &Value, slots: Option<&str>) -> Value {
    let body = json!({"ticket": order["tickets"][0]["number"], "slots": slots});
    node.staff("POST", &format!("/api/v1/showtimes/{}/scans", door.showtime), &body).await.expect(200)
}

#[tokio::test]
async fn one_door_serves_the_slots_of_a_day_and_asks_about_those_out_of_time() {
    let clock = Arc::new(ManualClock::new(documents::time::parse_rfc3339_ms("2099-01-01T08:50:00Z").unwrap()));
    let node = Node::start_at(clock.clone()).await;
    let door = Fixture::build(&node).await;
    let mut orders = Vec::new();
    // The last slot is after midnight in Berlin.
    for time in ["09:00", "11:00", "12:00", "23:30"] {
        let slot = another(&node, &door, &format!("2099-01-01T{time}:00Z")).await;
        orders.push(sell(&node, &slot, &["1-1"], "ada").await);
    }
    clock.advance(2 * 3_600_000);
    tick(&node).await;
    assert_eq!(scan(&node, &door, &orders[1], None).await["verdict"], "wrong_showtime");
    for (slots, verdicts) in [
        ("current", ["too_late", "admitted", "too_early", "wrong_showtime"]),
        ("day", ["admitted", "already_inside", "admitted", "wrong_showtime"]),
        ("current", ["already_inside", "already_inside", "already_inside", "wrong_showtime"]),
    ] {
        for (order, verdict) in orders.iter().zip(verdicts) {
            let scanned = scan(&node, &door, order, Some(slots)).await;
            assert_eq!(json!([scanned["verdict"], scanned["ticket_type_name"]]), json!([verdict, "All"]));
        }
    }
    assert_eq!(read(&node, &door, "/attendance?slots=day").await["tiers"][0]["inside"], 3);
    let names = async |query: &str| {
        let list = read(&node, &door, &format!("/door-list?slots=day{query}")).await;
        list["tickets"].as_array().unwrap().iter().map(|ticket| ticket["name"].clone()).collect::<Value>()
    };
    assert_eq!(
        (names("&names=true").await, names("").await),
        (json!(["ada", "ada", "ada"]), json!([null, null, null]))
    );
    clock.advance(48 * 3_600_000);
    tick(&node).await;
    assert_eq!(names("&names=true").await, json!([null, null, null]));
}

#[tokio::test]
async fn slots_that_run_on_past_midnight_belong_to_the_evenings_door() {
    let node = Node::start().await;
    let first = Fixture::build(&node).await;
    let mut slots = Vec::new();
    // From half past eleven to two, a morning slot, and the next evening.
    for time in ["17T23:30", "18T00:00", "18T02:00", "18T05:00", "18T22:00"] {
        let slot = another(&node, &first, &format!("2099-05-{time}:00+02:00")).await;
        slots.push((sell(&node, &slot, &["1-1"], "ada").await, slot));
    }
    for (door, served) in [(0, 0..3), (2, 0..3), (3, 3..5), (4, 3..5)] {
        let list = read(&node, &slots[door].1, "/door-list?slots=day").await;
        let listed: Vec<_> =
            list["tickets"].as_array().unwrap().iter().map(|ticket| ticket["showtime"].clone()).collect();
        assert_eq!(
            listed,
            slots[served].iter().map(|(_, slot)| json!(slot.showtime)).collect::<Vec<_>>(),
            "door {door}"
        );
    }
    for (slot, verdict) in [(0, "admitted"), (1, "admitted"), (4, "wrong_showtime")] {
        assert_eq!(scan(&node, &slots[0].1, &slots[slot].0, Some("day")).await["verdict"], verdict);
    }
}

/// Adds showtimes at local times in Berlin, and returns the response.
pub(crate) async fn add_series(node: &Node, fixture: &Fixture, rule: Value) -> Value {
    let mut common = showtime(&fixture.plan);
    common.as_object_mut().unwrap().remove("starts_at");
    let path = format!("/api/v1/events/{}/showtimes/series", fixture.event);
    node.staff("POST", &path, &json!({"showtime": common, "rule": rule})).await.expect(201)
}

#[tokio::test]
async fn a_time_that_the_clocks_skip_never_doubles_another() {
    let node = Node::start().await;
    let every_half_hour = ["01:00", "01:30", "02:00", "02:30", "03:00", "03:30"];
    for (timed_entry, times, starts) in [
        (true, &every_half_hour[..], &["01:00", "01:30", "03:00", "03:30"][..]),
        (true, &["01:30", "02:15", "03:00"], &["01:30", "03:00"]),
        (false, &["02:00", "02:30", "03:00"], &["03:00", "03:30"]),
    ] {
        let fixture = Fixture::build(&node).await;
        let path = format!("/api/v1/events/{}", fixture.event);
        node.staff("PATCH", &path, &json!({"timed_entry": timed_entry})).await.expect(200);
        let series =
            add_series(&node, &fixture, json!({"from": "2031-03-30", "until": "2031-03-30", "times": times})).await;
        let created = series["showtimes"].as_array().unwrap().iter();
        assert_eq!(created.map(|one| &one["local_starts_at"].as_str().unwrap()[11..16]).collect::<Vec<_>>(), starts);
        assert_eq!(series["adjusted"][0]["why"], "left_out");
    }
}

#[tokio::test]
async fn an_unlisted_events_slots_are_listed_by_date_for_whoever_names_it() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &json!({"visibility": "unlisted"}))
        .await
        .expect(200);
    let count = async |query: String| {
        let list = node.buyer("GET", &format!("/api/v1/showtimes?{query}"), &Value::Null).await.expect(200);
        list["items"].as_array().unwrap().len()
    };
    assert_eq!(
        [count(format!("event={}", fixture.event)).await, count(format!("venue={}", fixture.venue)).await],
        [1, 0]
    );
    node.staff("PATCH", &format!("/api/v1/events/{}", fixture.event), &json!({"state": "archived"})).await.expect(200);
    assert_eq!(count(format!("event={}", fixture.event)).await, 0);
}

#[tokio::test]
async fn a_reissued_ticket_is_admitted_by_its_new_number_and_one_that_was_passed_on_not_by_its_old() {
    let node = Node::start().await;
    let door = Fixture::build(&node).await;
    let (reprinted, passed_on) = (sell(&node, &door, &["1-1"], "ada").await, sell(&node, &door, &["1-2"], "ben").await);
    let reissue = format!("/api/v1/orders/{}/reissue", id(&reprinted));
    let reprinted = node.staff("POST", &reissue, &json!({})).await.expect(200);
    let transfer = format!("/api/v1/tickets/{}/transfer", id(&passed_on["tickets"][0]));
    node.staff("POST", &transfer, &json!({"name": "Cy"})).await.expect(200);
    assert_eq!(scan(&node, &door, &reprinted, None).await["verdict"], "admitted");
    assert_eq!(scan(&node, &door, &passed_on, None).await["verdict"], "replaced");
}

#[tokio::test]
async fn slots_clash_only_if_they_start_together() {
    let node = Node::start().await;
    let first = Fixture::build(&node).await;
    let other = another(&node, &first, "2099-01-02T19:00:00Z").await;
    for (timed_entry, time, warning) in
        [(false, "19:30", Some("clash")), (true, "19:30", None), (true, "19:00", Some("clash"))]
    {
        node.staff("PATCH", &format!("/api/v1/events/{}", first.event), &json!({"timed_entry": timed_entry}))
            .await
            .expect(200);
        let body =
            json!({"showtimes": [{"id": other.showtime, "patch": {"starts_at": format!("2099-01-01T{time}:00Z")}}]});
        let preview = node.staff("POST", "/api/v1/showtime-changes/preview", &body).await.expect(200);
        assert_eq!(preview["showtimes"][0]["warnings"][0]["kind"].as_str(), warning);
    }
}

#[tokio::test]
async fn a_slot_gets_another_capacity_and_a_quota() {
    let node = Node::start().await;
    let slot = Fixture::build(&node).await;
    let resize = async |plan: &str, quantity: u32| {
        let body = json!({"areas": [{"area": "GA", "quantity": quantity}]});
        node.staff("POST", &format!("/api/v1/plans/{plan}/capacity"), &body).await
    };
    let smaller = id(&resize(&slot.plan, 4).await.expect(201));
    assert_eq!(id(&resize(&smaller, 50).await.expect(200)), slot.plan);
    resize(&smaller, 0).await.expect(422);

    let (path, price) = (format!("/api/v1/showtimes/{}", slot.showtime), json!({"amount": 900, "currency": "EUR"}));
    let change = json!({"plan": smaller, "price_tiers": [{"id": "t1", "name": "All", "categories": ["All"], "ticket_types": [
        {"id": "early", "name": "Early bird", "price": price, "quota": 3}, {"id": "full", "name": "Full", "price": price}]}]});
    node.staff("PATCH", &path, &change).await.expect(200);
    let before = node.buyer("GET", &path, &Value::Null).await;
    let hold = async |kind: &str, quantity: u32| {
        let body = json!({"areas": [{"area": "GA", "quantity": quantity, "ticket_type": kind}]});
        node.buyer("POST", &slot.holds_path(), &body).await
    };
    hold("early", 2).await.expect(201);
    assert_eq!(hold("early", 2).await.expect(409)["reason"], "quota-exceeded");
    hold("full", 3).await.expect(409);
    let after = node.request("GET", &path, &[("if-none-match", before.header("etag"))], &Value::Null).await;
    assert_eq!(after.expect(200)["prices"][0]["ticket_types"][0]["left"], 1);
}
