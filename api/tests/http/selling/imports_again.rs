//! Importing a file of sold tickets again, after it or the plan has been corrected: no ticket is lost or doubled.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use seeded::Rng;
use serde_json::{Value, json};

use super::imports::{ImportFixture, findings, with};
use super::packages::{call, get};
use crate::support::{id, plan, showtime};

impl ImportFixture {
    fn line(&self, line: u32, name: &str, place: &str) -> Value {
        json!({"line": line, "showtime": self.fixture.showtime, "name": name, "place": place, "price": "15.00"})
    }

    /// The numbers of new, known and completed tickets.
    async fn counts(&self, lines: &[Value]) -> [Value; 3] {
        let report = self.import(&json!({}), lines).await.expect(200);
        ["tickets", "known", "completed"].map(|name| report[name].clone())
    }

    /// Moves a showtime to a plan that has this many new seats ahead of the others, and so other indexes for them.
    async fn extend_plan(&self, showtime: &str, more: u64) {
        let mut body = plan();
        let seat = |n| json!({"seat_guid": format!("0-{n}"), "seat_number": format!("{n}"), "category": "All", "position": {"x": n * 20, "y": 0}});
        let row = json!({"row_number": "0", "seats": (1..=more).map(seat).collect::<Vec<_>>()});
        body["zones"][0]["rows"].as_array_mut().unwrap().insert(0, row);
        let new =
            id(&call(&self.node, "POST", &format!("venues/{}/plans", self.fixture.venue), &body).await.expect(201));
        call(&self.node, "POST", &format!("showtimes/{showtime}/plan"), &json!({"plan": new})).await.expect(200);
    }

    async fn add_showtime(&self, event: &str, starts_at: &str) -> String {
        let body = with(showtime(&self.fixture.plan), &json!({"starts_at": starts_at}));
        id(&call(&self.node, "POST", &format!("events/{event}/showtimes"), &body).await.expect(201))
    }
}

#[tokio::test]
async fn a_changed_plan_neither_hides_a_sold_seat_nor_refuses_an_imported_one() {
    let house = ImportFixture::start().await;
    let mut lines = vec![house.line(2, "Be Two", "1-1"), house.line(3, "Be Two", "1-3")];
    assert_eq!(house.counts(&lines).await, [2, 0, 0]);
    house.extend_plan(&house.fixture.showtime, 2).await;
    // This seat now has the index that the first had.
    lines.push(house.line(4, "Be Two", "0-1"));
    assert_eq!(house.counts(&lines).await, [1, 2, 0]);
    house.node.buyer("POST", &house.fixture.holds_path(), &json!({"places": ["0-1"]})).await.expect(409);
}

#[tokio::test]
async fn an_added_address_or_code_completes_the_order_and_doubles_nothing() {
    let house = ImportFixture::start().await;
    let four = with(house.line(2, "Ga Two", "Floor"), &json!({"quantity": 4}));
    let first = house.import(&json!({}), std::slice::from_ref(&four)).await.expect(200);
    assert_eq!([&first["tickets"], &first["without_code"]], [4, 4]);
    let addressed = [with(four.clone(), &json!({"email": "ga@example.org"}))];
    assert_eq!(house.counts(&addressed).await, [0, 4, 4]);
    assert_eq!(get(&house.node, "orders").await["items"][0]["buyer"]["email"], "ga@example.org");
    assert_eq!(house.counts(&addressed).await, [0, 4, 0]);
    assert_eq!(house.counts(&[with(four, &json!({"quantity": 5, "code": "OLD-1"}))]).await, [1, 4, 1]);
    assert_eq!(house.scan("OLD-1").await["verdict"], "admitted");
}

#[tokio::test]
async fn an_address_on_one_line_does_not_get_the_tickets_of_the_others() {
    let house = ImportFixture::start().await;
    let mut lines = [house.line(2, "Box office", "1-1"), house.line(3, "Box office", "1-2")];
    house.counts(&lines).await;
    lines[0]["email"] = json!("ada@example.org");
    assert_eq!(house.counts(&lines).await, [0, 2, 0]);
}

#[tokio::test]
async fn an_answer_about_a_doubtful_line_gives_its_address_to_no_earlier_order() {
    let house = ImportFixture::start().await;
    house.counts(&[house.line(2, "Ga Two", "Floor")]).await;
    let answered = with(house.line(2, "Hal Three", "Floor"), &json!({"email": "hal@example.org", "is_new": false}));
    assert_eq!(house.counts(&[answered]).await, [0, 1, 0]);
    assert_ne!(get(&house.node, "orders").await["items"][0]["buyer"]["email"], "hal@example.org");
}

#[tokio::test]
async fn a_code_goes_to_the_earlier_ticket_that_the_answer_names() {
    let house = ImportFixture::start().await;
    house.counts(&[house.line(2, "Ga Two", "Floor"), house.line(3, "Hal Three", "Floor")]).await;
    let coded = |line, name, code| with(house.line(line, name, "Floor"), &json!({"code": code}));
    let mut lines = [coded(2, "Harold Three", "HAL"), coded(3, "Gary Two", "GA")];
    // The later line is answered first, which changes the question about the other.
    for (at, name) in [(1, "Ga Two"), (0, "Hal Three")] {
        let preview = house.import(&json!({"preview": true}), &lines).await.expect(200);
        let is_its_doubt = |one: &&Value| one["why"] == "maybe_known" && one["line"] == lines[at]["line"];
        let says = &preview["findings"].as_array().unwrap().iter().find(is_its_doubt).unwrap()["says"];
        assert!(says.as_str().unwrap().starts_with(name), "{says}");
        lines[at] = with(lines[at].clone(), &json!({"is_new": false, "same_as": [says]}));
    }
    assert_eq!(house.counts(&lines).await, [0, 2, 2]);
    for (code, name) in [("HAL", "Hal Three"), ("GA", "Ga Two")] {
        let scanned = house.scan(code).await;
        assert!(scanned.to_string().contains(name), "{scanned}");
    }
}

#[tokio::test]
async fn a_corrected_name_seat_or_date_is_asked_about_and_never_left_out() {
    let house = ImportFixture::start().await;
    let (standing, seated) = (house.line(2, "Ga Two", "Floor"), house.line(3, "Be Two", "1-1"));
    house.counts(&[standing.clone(), seated.clone()]).await;
    let other_date = house.add_showtime(&house.fixture.event, "2099-01-02T19:00:00Z").await;
    for (corrected, earlier) in [
        (with(standing.clone(), &json!({"name": "Gary Two"})), "Ga Two, Floor, 2099-01-01 20:00"),
        (with(seated.clone(), &json!({"place": "1-2"})), "Be Two, Hall 1-1, 2099-01-01 20:00"),
        (with(standing, &json!({"showtime": other_date})), "Ga Two, Floor, 2099-01-01 20:00"),
    ] {
        let lines = [corrected.clone()];
        let preview = house.import(&json!({"preview": true}), &lines).await.expect(200);
        assert_eq!(findings(&preview)[0], json!([corrected["line"], "maybe_known"]));
        assert_eq!(json!([preview["unclear"], preview["findings"][0]["says"]]), json!([1, earlier]));
        house.import(&json!({"leave_out": true}), &lines).await.problem(409, "conflict");
        assert_eq!(house.counts(&[with(corrected, &json!({"is_new": false}))]).await, [0, 1, 0]);
    }
    assert_eq!(house.counts(&[with(seated, &json!({"place": "1-2", "is_new": true}))]).await, [1, 0, 0]);
}

#[tokio::test]
async fn a_corrected_name_on_a_known_ticket_is_pointed_out() {
    let house = ImportFixture::start().await;
    let line = house.ticket(2, "A1", "1-1", "C1");
    house.counts(std::slice::from_ref(&line)).await;
    let report = house.import(&json!({}), &[with(line, &json!({"name": "Ada Lowe"}))]).await.expect(200);
    assert_eq!(json!([report["known"], findings(&report)]), json!([1, [[2, "buyer_changed"]]]));
}

#[tokio::test]
async fn a_corrected_address_on_a_later_line_of_an_order_is_pointed_out() {
    let house = ImportFixture::start().await;
    let mut lines = [house.ticket(2, "", "1-1", "C1"), house.ticket(3, "", "1-2", "C2")];
    assert_eq!(house.import(&json!({}), &lines).await.expect(200)["orders"], 1);
    lines[1]["email"] = json!("cy@example.org");
    assert_eq!(findings(&house.import(&json!({}), &lines).await.expect(200)), json!([[3, "buyer_changed"]]));
}

/// To a later file, the hashes that version 0.6 stored for tickets without a code are such other codes too.
#[tokio::test]
async fn another_code_for_a_buyers_standing_place_is_asked_about() {
    let house = ImportFixture::start().await;
    let coded = |name, code| with(house.line(2, name, "Floor"), &json!({"code": code}));
    house.counts(&[coded("Ga Two", "WRONG")]).await;
    assert_eq!(house.counts(&[coded("Hal Three", "OTHER")]).await, [1, 0, 0]);
    let preview = house.import(&json!({"preview": true}), &[coded("Ga Two", "RIGHT")]).await.expect(200);
    assert_eq!(findings(&preview)[0], json!([2, "maybe_known"]));
    assert_eq!(house.counts(&[with(coded("Ga Two", "RIGHT"), &json!({"is_new": false}))]).await, [0, 1, 1]);
    assert_ne!(house.scan("WRONG").await["verdict"], "admitted");
    assert_eq!(house.scan("RIGHT").await["verdict"], "admitted");
    assert_eq!(house.counts(&[coded("Ga Two", "RIGHT"), coded("Ga Two", "MORE")]).await, [1, 1, 0]);
}

#[tokio::test]
async fn another_performance_on_a_known_ticket_is_pointed_out_while_it_is_valid() {
    let house = ImportFixture::start().await;
    let line = house.ticket(2, "A1", "1-1", "C1");
    house.counts(std::slice::from_ref(&line)).await;
    let other_date = house.add_showtime(&house.fixture.event, "2099-01-02T19:00:00Z").await;
    let moved = [with(line, &json!({"showtime": other_date}))];
    assert_eq!(findings(&house.import(&json!({}), &moved).await.expect(200)), json!([[2, "place_changed"]]));
    let order = id(&get(&house.node, "orders").await["items"][0]);
    call(&house.node, "POST", &format!("orders/{order}/refunds"), &json!({})).await.expect(201);
    let report = house.import(&json!({}), &moved).await.expect(200);
    assert_eq!(json!([report["tickets"], findings(&report)]), json!([0, []]));
}

#[tokio::test]
async fn another_seat_on_a_known_ticket_is_pointed_out() {
    let house = ImportFixture::start().await;
    house.counts(&[house.ticket(2, "A1", "1-1", "C1")]).await;
    let report = house.import(&json!({}), &[house.ticket(2, "A1", "1-2", "C1")]).await.expect(200);
    assert_eq!(findings(&report), json!([[2, "place_changed"]]));
    assert_eq!(report["findings"][0]["says"], "A1, Ada Low, ada@example.org, Hall 1-1, 2099-01-01 20:00");
}

/// The hashes that version 0.6 stored for tickets without a code look like those of codes.
#[tokio::test]
async fn a_ticket_with_an_unknown_hash_is_recognised_by_its_place_and_buyer() {
    let house = ImportFixture::start().await;
    let lines = [house.line(2, "Ga Two", "Floor"), house.line(3, "Be Two", "1-1")];
    house.counts(&lines.clone().map(|line| with(line.clone(), &json!({"code": line["name"]})))).await;
    assert_eq!(house.counts(&lines).await, [0, 2, 0]);
}

#[tokio::test]
async fn a_returning_customers_next_order_is_new_without_a_question() {
    let house = ImportFixture::start().await;
    for (order, place) in [("A1", "1-1"), ("A2", "1-2")] {
        assert_eq!(house.counts(&[house.ticket(2, order, place, "")]).await, [1, 0, 0]);
    }
}

#[tokio::test]
async fn a_moved_showtime_tells_staff_its_earlier_starts() {
    let house = ImportFixture::start().await;
    for day in ["02", "03"] {
        let moved = json!({"starts_at": format!("2099-01-{day}T19:00:00Z")});
        call(&house.node, "PATCH", &format!("showtimes/{}", house.fixture.showtime), &moved).await.expect(200);
    }
    let starts = get(&house.node, "showtimes").await["items"][0]["earlier_starts"].take();
    let days: Vec<_> = starts.as_array().unwrap().iter().map(|start| &start.as_str().unwrap()[..10]).collect();
    assert_eq!(days, ["2099-01-02", "2099-01-01"]);
    let public = house.node.buyer("GET", "/api/v1/showtimes", &Value::Null).await.expect(200);
    assert_eq!(public["items"][0].get("earlier_starts"), None);
}

/// A line of the old system's file. Its `line` says which ticket it really is.
struct Sold {
    buyer: u64,
    line: Value,
}

/// The old system's file, which is corrected at random.
struct OldSystem {
    rng: Rng,
    showtime: String,
    sold: Vec<Sold>,
    free_seats: Vec<String>,
    /// Makes names, numbers and codes that have not been used.
    serial: u64,
    /// Those who have lost a line. A further ticket of theirs could not be told from it by anybody.
    cancelled: BTreeSet<u64>,
}

impl OldSystem {
    fn sell(&mut self) {
        self.serial += 1;
        let serial = self.serial;
        let regular =
            self.sold.get(self.rng.index(2 * self.sold.len() + 1)).filter(|one| !self.cancelled.contains(&one.buyer));
        let (buyer, mut line) = regular.map_or_else(
            || (serial, json!({"showtime": self.showtime, "name": format!("Buyer {serial}"), "price": "15.00"})),
            |one| (one.buyer, one.line.clone()),
        );
        let seat = self.rng.one_in(2).then(|| self.free_seats.pop()).flatten();
        line = with(line, &json!({"line": serial, "place": seat.unwrap_or_else(|| "Floor".into()), "code": ""}));
        self.sold.insert(self.rng.index(self.sold.len() + 1), Sold { buyer, line });
    }

    /// Nobody can tell equal lines apart, so the first of them count as the older tickets.
    fn renumber_equal_lines(&mut self) {
        let content = |one: &Sold| with(one.line.clone(), &json!({"line": 0})).to_string();
        for mut equal in self.sold.iter_mut().into_group_map_by(|one| content(one)).into_values() {
            let numbers: Vec<_> = equal.iter().map(|one| one.line["line"].as_u64()).sorted().collect();
            equal.iter_mut().zip(numbers).for_each(|(one, number)| one.line["line"] = json!(number));
        }
    }

    fn correct(&mut self) {
        self.serial += 1;
        let (serial, at) = (self.serial, self.rng.index(self.sold.len()));
        let buyer = self.sold[at].buyer;
        let of_buyer = match self.rng.below(8) {
            0 => json!({"name": format!("Renamed {serial}")}),
            1 => json!({"email": format!("buyer{serial}@example.org")}),
            2 if self.sold[at].line["order"].is_null() => json!({"order": format!("N{serial}")}),
            3 => json!({"price": format!("{serial}.00")}),
            kind => {
                // Among equal lines, not even staff could say which ticket has got a code or is gone.
                let is_alike = |one: &&Sold| one.buyer == buyer && one.line["place"] == self.sold[at].line["place"];
                let is_distinct = self.sold.iter().filter(is_alike).count() == 1;
                let line = &mut self.sold[at].line;
                if kind == 4 && is_distinct && line["code"] == "" {
                    line["code"] = json!(format!("{}-{serial}", self.showtime));
                } else if kind == 5 && line["place"] != "Floor" && !self.free_seats.is_empty() {
                    line["place"] = json!(self.free_seats.pop());
                } else if kind == 6 && is_distinct && self.sold.len() > 1 {
                    self.cancelled.insert(self.sold.remove(at).buyer);
                } else {
                    self.sold.reverse();
                }
                return;
            }
        };
        for one in self.sold.iter_mut().filter(|one| one.buyer == buyer) {
            one.line = with(one.line.take(), &of_buyer);
        }
    }
}

#[tokio::test]
async fn no_ticket_is_lost_or_doubled_whatever_is_corrected_between_imports() {
    let house = ImportFixture::start().await;
    let (mut asked, mut unasked) = (0, 0);
    for seed in 0..std::env::var("IMPORT_SEEDS").map_or(30, |count| count.parse().unwrap()) {
        let event =
            id(&call(&house.node, "POST", "events", &json!({"title": format!("Play {seed}")})).await.expect(201));
        let showtime = house.add_showtime(&event, "2099-02-01T19:00:00Z").await;
        let free_seats = (1..=2).flat_map(|row| (1..=10).map(move |seat| format!("{row}-{seat}"))).collect();
        let mut old =
            OldSystem { rng: Rng(seed), showtime, sold: Vec::new(), free_seats, serial: 0, cancelled: BTreeSet::new() };
        // The lines as they were when their tickets were imported, which staff compare a doubtful one with.
        let mut imported: Vec<Value> = Vec::new();
        for round in 1..=6 {
            for _ in 0..=old.rng.below(3) {
                old.sell();
            }
            for _ in 0..old.rng.below(3) {
                old.correct();
            }
            if old.rng.one_in(3) {
                house.extend_plan(&old.showtime, round).await;
            }
            let first = |line: &Value| imported.iter().find(|first| first["line"] == line["line"]);
            // With another seat and another name, and nothing else to go by, it is another ticket.
            for Sold { line, .. } in &mut old.sold {
                if let Some(first) = first(line).filter(|first| first["name"] != line["name"]) {
                    line["place"] = first["place"].clone();
                }
            }
            old.renumber_equal_lines();
            let mut lines: Vec<Value> = old.sold.iter().map(|one| one.line.clone()).collect();
            let is_unclear = house.import(&json!({"preview": true}), &lines).await.expect(200)["unclear"] != 0;
            for line in lines.iter_mut().filter(|_| is_unclear) {
                line["is_new"] = json!(first(line).is_none());
            }
            *if is_unclear { &mut asked } else { &mut unasked } += 1;
            let new: Vec<Value> = lines.iter().filter(|line| first(line).is_none()).cloned().collect();
            let report = house.import(&json!({"leave_out": true}), &lines).await.expect(200);
            let story = format!("seed {seed}, round {round}: {} after {}: {report}", json!(lines), json!(imported));
            assert_eq!([&report["tickets"], &report["wrong"]], [new.len(), 0], "{story}");
            let new_seats = new.iter().filter(|line| line["place"] != "Floor").count();
            assert_eq!(report["showtimes"][0]["seats"].as_array().map_or(0, Vec::len), new_seats, "{story}");
            imported.extend(new);
        }
    }
    assert!(asked > 10 && unasked > asked, "{asked} imports asked, and {unasked} did not");
}
