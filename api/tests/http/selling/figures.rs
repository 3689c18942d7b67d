//! Pace, occupancy, first-timers and campaigns of an event. Each figure is worked out again from the exports of orders
//! and tickets, before and after the orders are archived.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use booking::limits::DAY_MS;
use jiff::Timestamp;
use raft::{Clock as _, ManualClock};
use serde_json::{Value, json};

use super::packages::{call, get};
use crate::support::{Fixture, Node, id, showtime};

/// 1 January 2027 at 23:30 UTC, when it is already the next day in Berlin.
const FIRST_DAY_MS: u64 = 1_798_846_200_000;
const PRICE: i64 = 4_650;

type Row = BTreeMap<String, String>;

struct House {
    node: Node,
    clock: Arc<ManualClock>,
    /// Lear, which played on days 10 and 11, and Hamlet, on days 40, 70, 71 and 72.
    events: [String; 2],
    nights: Vec<String>,
}

impl House {
    async fn new() -> Self {
        let clock = Arc::new(ManualClock::new(FIRST_DAY_MS));
        let node = Node::start_at(clock.clone()).await;
        let plan = Fixture::build(&node).await.plan;
        let (mut events, mut nights) = (Vec::new(), Vec::new());
        for (title, days) in [("Lear", &[10, 11][..]), ("Hamlet", &[40, 70, 71, 72])] {
            let event = json!({"title": title, "state": "published"});
            let event = id(&call(&node, "POST", "events", &event).await.expect(201));
            for day in days {
                let mut night = showtime(&plan);
                let starts_at_ms = FIRST_DAY_MS + day * DAY_MS + 19 * 3_600_000;
                night["starts_at"] =
                    json!(Timestamp::from_millisecond(starts_at_ms.cast_signed()).unwrap().to_string());
                nights.push(id(&call(&node, "POST", &format!("events/{event}/showtimes"), &night).await.expect(201)));
            }
            events.push(event);
        }
        Self { node, clock, events: events.try_into().unwrap(), nights }
    }

    fn go_to(&self, day: u64) {
        self.clock.advance((FIRST_DAY_MS + day * DAY_MS).saturating_sub(self.clock.wall_ms()));
    }

    async fn hold(&self, night: usize, quantity: u32) -> String {
        let (path, wanted) =
            (format!("showtimes/{}/holds", self.nights[night]), json!([{"area": "GA", "quantity": quantity}]));
        id(&call(&self.node, "POST", &path, &json!({"areas": wanted})).await.expect(201))
    }

    /// A buyer without a name stays anonymous.
    async fn sell(&self, night: usize, quantity: u32, name: &str, campaign: Option<&str>) -> Value {
        let buyer = json!({"name": name, "phone": name.bytes().next().map(|number| format!("+43 1 555 {number}"))});
        let order = json!({"holds": [self.hold(night, quantity).await], "buyer": buyer,
            "payment": {"method": "box_office", "tenders": [{"method": "card"}]},
            "utm_source": campaign.map(|_| " Newsletter"), "utm_campaign": campaign});
        call(&self.node, "POST", "orders", &order).await.expect(201)
    }

    /// It is day 60 afterwards.
    async fn with_sales() -> Self {
        let house = Self::new().await;
        let sales = [
            (0, 0, 2, "Ada", Some("Winter")),
            (0, 1, 3, "Ben", None),
            (3, 0, 4, "", None),
            (3, 1, 1, "Cem", Some("winter")),
            (9, 0, 2, "Dora", None),
            (9, 2, 2, "Ada", Some("spring")),
            (20, 2, 5, "Eli", Some("spring")),
            (20, 3, 10, "Ben", None),
            (20, 3, 10, "Fay", Some("spring")),
            (39, 2, 1, "Gus", None),
            (55, 4, 9, "Eli", Some("last-seats")),
            (55, 3, 2, "", None),
            (58, 5, 1, "Hal", None),
        ];
        for (day, night, quantity, name, campaign) in sales {
            house.go_to(day);
            house.sell(night, quantity, name, campaign).await;
        }
        let reservation = json!({"hold": house.hold(4, 10).await, "name": "School"});
        call(&house.node, "POST", "reservations", &reservation).await.expect(201);
        house.go_to(60);
        house
    }

    async fn export(&self, name: &str) -> Vec<Row> {
        let text = String::from_utf8(call(&self.node, "GET", name, &Value::Null).await.body).unwrap();
        let cells = |line: &str| line.split(',').map(str::to_owned).collect::<Vec<_>>();
        let mut lines = text.lines().map(cells);
        let columns = lines.next().unwrap();
        lines.map(|line| columns.iter().cloned().zip(line).collect()).collect()
    }

    async fn figures(&self, event: usize, name: &str) -> Value {
        get(&self.node, &format!("events/{}/{name}", self.events[event])).await
    }

    async fn campaigns(&self, event: usize) -> BTreeMap<String, i64> {
        let report = get(&self.node, &format!("reports?by=campaign&event={}", self.events[event])).await;
        let rows = report["sections"][0]["rows"].as_array().unwrap().iter();
        rows.map(|row| (row["key"].as_str().unwrap().to_owned(), row["figures"]["takings"].as_i64().unwrap())).collect()
    }
}

fn day_in_berlin(time: &str) -> jiff::civil::Date {
    time.parse::<Timestamp>().unwrap().in_tz("Europe/Berlin").unwrap().date()
}

fn pace_of(tickets: &[&Row]) -> Value {
    let opening = tickets.iter().map(|ticket| day_in_berlin(&ticket["starts_at"])).min().unwrap();
    let before = |ticket: &Row| (opening - day_in_berlin(&ticket["placed_at"])).get_days();
    let days: BTreeSet<i32> = tickets.iter().map(|ticket| before(ticket)).collect();
    let point = |day: i32| {
        let sold = || tickets.iter().filter(|ticket| before(ticket) >= day);
        let takings: i64 = sold().map(|ticket| ticket["price_minor"].parse::<i64>().unwrap()).sum();
        json!({"days_before": day, "tickets": sold().count(), "takings": takings})
    };
    days.into_iter().rev().map(point).collect()
}

/// The visitors of the nights that are over.
fn visitors_of(event: &str, all: &[Row], now: &str) -> Value {
    let here = || all.iter().filter(|ticket| ticket["event"] == event && *ticket["starts_at"] < *now);
    let (mut first_timers, mut came_back, mut booked_again, mut returning) = (0, 0, 0, 0);
    for name in here().map(|ticket| &ticket["name"]).filter(|name| !name.is_empty()).collect::<BTreeSet<_>>() {
        let visits = all.iter().filter(|ticket| ticket["name"] == *name).map(|one| (&one["starts_at"], &one["event"]));
        let visits = Vec::from_iter(visits.collect::<BTreeSet<_>>());
        if visits[0].1 != event {
            returning += 1;
            continue;
        }
        first_timers += 1;
        came_back += i32::from(visits.get(1).is_some_and(|(starts_at, _)| starts_at.as_str() < now));
        booked_again += i32::from(visits.get(1).is_some_and(|(starts_at, _)| starts_at.as_str() > now));
    }
    json!({"first_timers": first_timers, "came_back": came_back, "booked_again": booked_again, "returning": returning,
        "unknown_tickets": here().filter(|ticket| ticket["name"].is_empty()).count()})
}

async fn check_against_exports(house: &House) {
    let (orders, tickets) = (house.export("orders.csv").await, house.export("tickets.csv").await);
    for (nth, event) in house.events.iter().enumerate() {
        let own: Vec<&Row> = tickets.iter().filter(|ticket| ticket["event"] == *event).collect();
        assert_eq!(house.figures(nth, "pace").await["own"]["points"], pace_of(&own));
        assert_eq!(house.figures(nth, "first-timers").await["came"], visitors_of(event, &tickets, "2027-03-02T23"));
        for night in house.figures(nth, "occupancy").await["showtimes"].as_array().unwrap() {
            assert_eq!(night["sold"], own.iter().filter(|ticket| night["showtime"] == ticket["showtime"]).count());
        }
        let mut takings = BTreeMap::new();
        for order in orders.iter().filter(|order| own.iter().any(|ticket| ticket["order"] == order["order"])) {
            let link = [&*order["utm_source"], &*order["utm_campaign"]].join(" / ");
            *takings.entry(link.trim_matches([' ', '/']).to_owned()).or_default() +=
                order["total_minor"].parse::<i64>().unwrap();
        }
        assert_eq!(house.campaigns(nth).await, takings);
    }
}

#[tokio::test]
async fn the_figures_follow_from_the_exports_also_once_orders_are_archived() {
    let house = House::with_sales().await;
    check_against_exports(&house).await;
    house.node.cluster.archive_now().await.unwrap();
    assert_eq!(house.node.cluster.state().archived_orders_len(), 8);
    check_against_exports(&house).await;

    let pace = house.figures(1, "pace").await;
    assert_eq!(json!([pace["own"]["today"], pace["own"]["closes"], pace["own"]["capacity"]]), json!([-20, -32, 280]));
    assert_eq!(pace["others"], json!([house.figures(0, "pace").await["own"]]));
    assert_eq!(house.figures(1, "pace?compare=").await["others"], json!([]));
    let lear = json!({"first_timers": 4, "came_back": 1, "booked_again": 1, "returning": 0, "unknown_tickets": 4});
    assert_eq!(house.figures(0, "first-timers").await["came"], lear);
    assert_eq!(house.campaigns(0).await["newsletter / winter"], 3 * PRICE);

    // Of 70 places, 22 are sold, 9 sold and 10 reserved, and 1 sold.
    let occupancy = house.figures(1, "occupancy").await;
    let row = |one: &Value| json!([one["reserved"], one["last_week"], one["permille"], one["behind_by"]]);
    let rows: Value = occupancy["showtimes"].as_array().unwrap().iter().skip(1).map(row).collect();
    assert_eq!(rows, json!([[0, 2, 314, null], [10, 9, 271, null], [0, 1, 14, 18]]));
}

#[tokio::test]
async fn refunds_exchanges_merges_and_cancellations_are_followed() {
    let house = House::new().await;
    let node = &house.node;
    let first = house.sell(0, 1, "Ada", None).await;
    let again = house.sell(2, 3, "Bea", Some("spring")).await;
    house.sell(5, 2, "Cem", None).await;
    house.go_to(5);
    let order = format!("orders/{}", id(&again));
    call(node, "POST", &format!("{order}/refunds"), &json!({"tickets": [again["tickets"][0]["id"]]})).await.expect(201);
    let exchange = json!({"tickets": [again["tickets"][1]["id"]], "holds": [house.hold(3, 1).await]});
    call(node, "POST", &format!("{order}/exchanges"), &exchange).await.expect(201);
    call(node, "PATCH", &format!("showtimes/{}", house.nights[5]), &json!({"state": "cancelled"})).await.expect(200);
    let points = json!([
        {"days_before": 40, "tickets": 3, "takings": 3 * PRICE}, {"days_before": 35, "tickets": 2, "takings": 2 * PRICE},
    ]);
    assert_eq!(house.figures(1, "pace").await["own"]["points"], points);
    assert_eq!(house.campaigns(1).await["newsletter / spring"], 2 * PRICE);

    house.go_to(41);
    let counts = async || {
        let came = house.figures(1, "first-timers").await["came"].take();
        json!([came["first_timers"], came["booked_again"], came["returning"], came["unknown_tickets"]])
    };
    assert_eq!(counts().await, json!([1, 1, 0, 0]));
    let [ada, bea] = [&first, &again].map(|order| order["customer"].as_str().unwrap());
    assert!(call(node, "PUT", &format!("customers/{ada}/merges/{bea}"), &Value::Null).await.status.is_success());
    assert_eq!(counts().await, json!([0, 0, 1, 0]));
}

#[tokio::test]
async fn another_organization_gets_no_figures() {
    let house = House::new().await;
    let other = call(&house.node, "POST", "organizations", &json!({"name": "Other"})).await.expect(201);
    let key = other["key"].as_str().unwrap();
    let (own, foreign) = (Fixture::build_with(&house.node, key).await.event, &house.events[0]);
    let paths = ["pace", "occupancy", "first-timers"].map(|name| format!("{foreign}/{name}"));
    for path in paths.into_iter().chain([format!("{own}/pace?compare={foreign}")]) {
        house.node.with_token(key, "GET", &format!("/api/v1/events/{path}"), &Value::Null).await.expect(404);
    }
}

#[tokio::test]
async fn a_campaign_counts_what_was_paid_with_a_promo_code_also_after_its_buyer_is_erased() {
    let (house, code) = (House::new().await, json!({"code": "TEN", "discount": {"basis_points": 1_000}}));
    call(&house.node, "POST", "vouchers", &code).await.expect(201);
    let order = json!({"holds": [house.hold(0, 2).await], "buyer": {"name": "Ada", "email": "ada@example.org"},
        "voucher": "TEN", "payment": {"method": "box_office", "kind": "cash"}, "utm_campaign": "winter"});
    let order = call(&house.node, "POST", "orders", &order).await.expect(201);
    let expected = BTreeMap::from([("winter".to_owned(), 2 * (PRICE - 450))]);
    assert_eq!(house.campaigns(0).await, expected);
    house.go_to(60);
    let erasures = format!("organizations/{}/erasures", order["organization"].as_str().unwrap());
    let erased = call(&house.node, "POST", &erasures, &json!({"customer": order["customer"]})).await.expect(200);
    assert_eq!((&erased["orders"], house.campaigns(0).await), (&json!(1), expected));
}
