//! Price steps, passes, extras for a whole event, showtimes for holders, visit cards and the promoter's statement.

use std::sync::Arc;

use futures_util::future::join_all;
use raft::SystemClock;
use serde_json::{Value, json};

use super::memberships::grant;
use super::packages::{call, get};
use crate::finance::payments::{Shop, provider_order_body};
use crate::identity::accounts::register;
use crate::identity::owners::notices;
use crate::support::{Node, TestResponse, id, showtime};

/// One event with three showtimes, whose tickets cost 45.00 with a fee of 1.50.
struct Festival {
    node: Node,
    event: String,
    days: Vec<String>,
}

fn euros(cents: i64) -> Value {
    json!({"amount": cents, "currency": "EUR"})
}

fn standing(quantity: u32) -> Value {
    json!({"areas": [{"area": "GA", "quantity": quantity}]})
}

impl Festival {
    async fn open() -> Self {
        let Shop { node, fixture } = Shop::start(Arc::new(SystemClock)).await;
        let mut days = vec![fixture.showtime];
        for day in [2, 3] {
            let mut body = showtime(&fixture.plan);
            body["starts_at"] = json!(format!("2099-01-0{day}T19:00:00Z"));
            days.push(id(&call(&node, "POST", &format!("events/{}/showtimes", fixture.event), &body)
                .await
                .expect(201)));
        }
        Self { node, event: fixture.event, days }
    }

    async fn change(&self, day: usize, patch: &Value) -> TestResponse {
        call(&self.node, "PATCH", &format!("showtimes/{}", self.days[day]), patch).await
    }

    async fn set_types(&self, types: Value) -> TestResponse {
        let tier = json!({"id": "t1", "name": "All", "categories": ["All"], "ticket_types": types});
        self.change(0, &json!({"price_tiers": [tier]})).await
    }

    /// Three tickets cost 20.00, the next two 30.00, and the others 40.00.
    async fn add_steps(&self) {
        let steps = json!([{"tickets": 2, "price": euros(3_000)},
            {"tickets": 3, "until": "2098-01-01T00:00:00Z", "price": euros(2_000)},
            {"tickets": 9, "until": "2020-01-01T00:00:00Z", "price": euros(1_000)}]);
        let types = json!([{"id": "adult", "name": "Adult", "price": euros(4_000), "early_prices": steps}]);
        self.set_types(types).await.expect(200);
    }

    fn holds(&self, day: usize) -> String {
        format!("/api/v1/showtimes/{}/holds", self.days[day])
    }

    async fn hold(&self, day: usize, wanted: &Value) -> TestResponse {
        self.node.buyer("POST", &self.holds(day), wanted).await
    }

    async fn public(&self, day: usize) -> Value {
        self.node.buyer("GET", &format!("/api/v1/showtimes/{}", self.days[day]), &Value::Null).await.expect(200)
    }

    /// A pass for the first two days, for 60.00.
    async fn add_pass(&self) -> String {
        let prices = json!([{"tier": "t1", "price": euros(6_000)}]);
        let pass = json!({"name": "Weekend", "showtimes": self.days[..2], "prices": prices, "state": "on_sale"});
        id(&call(&self.node, "POST", "packages", &pass).await.expect(201))
    }

    async fn hold_passes(&self, pass: &str, quantity: u32) -> Value {
        self.node.buyer("POST", &format!("/api/v1/packages/{pass}/holds"), &standing(quantity)).await.expect(201)
    }

    /// Sells a hold to Bea. `more` has further fields of the order.
    async fn sell(&self, hold: &Value, more: Value) -> Value {
        let buyer = json!({"name": "Bea", "email": "bea@example.org", "if_name_differs": "same_person"});
        let mut order =
            json!({"holds": [id(hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
        order.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
        call(&self.node, "POST", "orders", &order).await.expect(201)
    }

    async fn refund(&self, order: &Value, nth: usize) {
        let refund = json!({"tickets": [order["tickets"][nth]["id"]]});
        call(&self.node, "POST", &format!("orders/{}/refunds", id(order)), &refund).await.expect(201);
    }
}

#[tokio::test]
async fn an_order_spans_price_steps_and_what_is_released_or_refunded_returns_to_its_step() {
    let festival = Festival::open().await;
    festival.add_steps().await;
    let open = async || {
        let steps = festival.public(0).await["prices"][0]["ticket_types"][0]["steps"].take();
        steps
            .as_array()
            .into_iter()
            .flatten()
            .map(|step| json!([step["total"]["amount"], step["left"]]))
            .collect::<Value>()
    };
    assert_eq!(open().await, json!([[2_000, 3], [3_000, 2], [4_000, null]]));
    let first = festival.hold(0, &standing(4)).await.expect(201);
    assert_eq!(first["total"]["amount"], 3 * 2_000 + 3_000);
    let second = festival.hold(0, &standing(2)).await.expect(201);
    assert_eq!(json!([second["total"]["amount"], open().await]), json!([3_000 + 4_000, []]));

    call(&festival.node, "DELETE", &format!("holds/{}", id(&second)), &Value::Null).await.expect(200);
    let order = festival.sell(&first, Value::Null).await;
    assert_eq!(open().await, json!([[3_000, 1], [4_000, null]]));
    call(&festival.node, "POST", &format!("orders/{}/refunds", id(&order)), &json!({})).await.expect(201);
    assert_eq!(open().await, json!([[2_000, 3], [3_000, 2], [4_000, null]]));
}

#[tokio::test]
async fn a_rush_sells_each_step_exactly_once() {
    let (festival, one) = (Festival::open().await, standing(1));
    festival.add_steps().await;
    let held = join_all((0..8).map(|_| festival.hold(0, &one))).await;
    let mut totals: Vec<_> = held.into_iter().map(|one| one.expect(201)["total"]["amount"].as_i64().unwrap()).collect();
    totals.sort_unstable();
    assert_eq!(totals, [2_000, 2_000, 2_000, 3_000, 3_000, 4_000, 4_000, 4_000]);
}

#[tokio::test]
async fn a_basket_offers_another_ticket_type_at_its_open_step() {
    let festival = Festival::open().await;
    let types = json!([{"id": "adult", "name": "Adult", "price": euros(4_000)},
        {"id": "child", "name": "Child", "price": euros(2_000), "early_prices": [{"tickets": 1, "price": euros(500)}]}]);
    festival.set_types(types).await.expect(200);
    let hold = festival.hold(0, &json!({"places": ["1-1"]})).await.expect(201);
    assert_eq!(hold["places"][0]["ticket_types"][1]["price"], euros(500));
}

#[tokio::test]
async fn a_step_needs_an_end_and_a_lower_price() {
    let festival = Festival::open().await;
    for (step, reason) in [
        (json!({"price": euros(1_000)}), "early-price-without-end"),
        (json!({"tickets": 5, "price": euros(4_000)}), "step-price"),
    ] {
        let types = json!([{"id": "adult", "name": "Adult", "price": euros(4_000), "early_prices": [step]}]);
        assert_eq!(festival.set_types(types).await.expect(422)["reason"], reason);
    }
}

#[tokio::test]
async fn no_code_unlocks_a_ticket_type_for_the_desk() {
    let festival = Festival::open().await;
    let types = json!([{"id": "adult", "name": "Adult", "price": euros(4_000)},
        {"id": "gate", "name": "Gate", "price": euros(500), "desk_only": true}]);
    festival.set_types(types).await.expect(200);
    call(&festival.node, "POST", "vouchers", &json!({"code": "OPENSESAME", "unlocks_hidden": true})).await.expect(201);
    let mut wanted = json!({"areas": [{"area": "GA", "quantity": 1, "ticket_type": "gate"}]});
    assert_eq!(festival.node.staff("POST", &festival.holds(0), &wanted).await.expect(201)["total"]["amount"], 500);
    wanted["voucher"] = json!("OPENSESAME");
    festival.hold(0, &wanted).await.expect(404);
    assert!(!festival.public(0).await.to_string().contains("Gate"));
}

#[tokio::test]
async fn a_pass_has_one_name_and_one_code_and_the_door_says_which_pass_it_is() {
    let festival = Festival::open().await;
    let (node, event) = (&festival.node, &festival.event);
    let questions = json!([{"id": "name", "text": "Name", "kind": "name", "required": true}]);
    call(node, "PATCH", &format!("events/{event}"), &json!({"questions": questions})).await.expect(200);
    let pass = festival.add_pass().await;
    let listed = get(node, &format!("events/{event}/widget")).await["passes"].take();
    assert_eq!(listed, json!([{"id": pass, "name": "Weekend", "dates": 2, "price_from": euros(6_000)}]));

    let hold = festival.hold_passes(&pass, 1).await;
    assert_eq!(hold["receipt"]["reductions"][0]["reason"], "pass");
    let unnamed = provider_order_body(&hold);
    let refused = node.with_token(hold["token"].as_str().unwrap(), "POST", "/api/v1/orders", &unnamed).await;
    assert_eq!(refused.expect(422)["question"], "name");
    let answers = json!([{"event": event, "question": "name", "ticket": 0, "answer": "Zoe Abbott"}]);
    let order = festival.sell(&hold, json!({"answers": answers})).await;
    let card = get(node, &format!("season-tickets?order={}", id(&order))).await["items"][0].take();
    for day in &festival.days[..2] {
        let scan = call(node, "POST", &format!("showtimes/{day}/scans"), &json!({"code": card["card"]["code"]}))
            .await
            .expect(200);
        assert_eq!(
            json!([scan["verdict"], scan["name"], scan["package_name"]]),
            json!(["admitted", "Zoe Abbott", "Weekend"])
        );
    }
    let attendees = get(node, &format!("attendees?event={event}")).await["items"].take();
    let rows = attendees.as_array().unwrap().iter().map(|row| json!([row["name"], row["package_name"]]));
    assert_eq!(rows.collect::<Vec<_>>(), vec![json!(["Zoe Abbott", "Weekend"]); 2]);
    let text = notices(node, "Weekend").await.pop().unwrap().1.to_lowercase();
    assert!(["subscri", "season", "renew"].iter().all(|word| !text.contains(word)), "{text}");
}

#[tokio::test]
async fn a_pass_saves_what_its_page_has_said_and_uses_no_step() {
    let festival = Festival::open().await;
    let types = json!([{"id": "adult", "name": "Adult", "price": euros(4_500),
        "early_prices": [{"tickets": 1, "price": euros(3_500)}]}]);
    festival.set_types(types).await.expect(200);
    let hold = festival.hold_passes(&festival.add_pass().await, 1).await;
    assert_eq!(
        json!([hold["total"]["amount"], hold["receipt"]["discount"]["amount"]]),
        json!([6_000, 3_500 + 4_500 - 6_000])
    );
    assert_eq!(festival.hold(0, &standing(1)).await.expect(201)["total"]["amount"], 3_500);
}

#[tokio::test]
async fn a_cancelled_day_is_told_in_the_words_of_a_pass_and_for_the_tickets_that_are_left() {
    let festival = Festival::open().await;
    let order = festival.sell(&festival.hold_passes(&festival.add_pass().await, 2).await, Value::Null).await;
    festival.refund(&order, 0).await;
    let change = json!({"showtimes": [{"id": festival.days[0], "patch": {"state": "cancelled"}}], "refunds": "full"});
    let preview = call(&festival.node, "POST", "showtime-changes/preview", &change).await.expect(200);
    let text = preview["email"]["text"].as_str().unwrap();
    assert!(
        text.contains("Your pass stays valid") && !text.contains("Subscription") && !text.contains("2 ×"),
        "{text}"
    );
}

#[tokio::test]
async fn an_extra_for_the_whole_event_has_one_stock_and_stays_until_the_last_ticket_goes() {
    let festival = Festival::open().await;
    let camping = json!({"name": "Camping", "price": euros(2_500), "vat_rate": 700, "stock": 2,
        "events": [festival.event], "whole_event": true});
    let camping = id(&call(&festival.node, "POST", "extras", &camping).await.expect(201));
    let with_pitches = |quantity: u32| json!({"places": ["1-1"], "extras": [{"id": camping, "quantity": quantity}]});
    let left = async || {
        get(&festival.node, &format!("showtimes/{}/extras", festival.days[2])).await["items"][0]["left"].take()
    };
    let first = festival.hold(0, &with_pitches(1)).await.expect(201);
    assert_eq!(festival.hold(1, &with_pitches(2)).await.expect(409)["reason"], "extra-sold-out");
    let second = festival.hold(1, &standing(1)).await.expect(201);
    let order = festival.sell(&first, json!({"holds": [id(&first), id(&second)]})).await;
    festival.refund(&order, 0).await;
    assert_eq!(left().await, 1);
    festival.refund(&order, 1).await;
    assert_eq!(left().await, 2);
}

#[tokio::test]
async fn a_workshop_gives_one_ticket_for_each_pass_and_tells_other_visitors_so() {
    let festival = Festival::open().await;
    let (node, pass) = (&festival.node, festival.add_pass().await);
    festival.change(2, &json!({"only_for": [{"package": pass}]})).await.expect(200);
    let shown = festival.public(2).await;
    assert_eq!(json!([shown["sale"]["status"], shown["only_for"][0]["name"]]), json!(["holders_only", "Weekend"]));
    assert_eq!(shown["tickets"], json!({"status": "available"}), "its price is not for everybody");
    assert_eq!(festival.hold(2, &standing(1)).await.expect(409)["reason"], "only-for-holders");

    festival.sell(&festival.hold_passes(&pass, 2).await, Value::Null).await;
    let bea = register(node, "bea@example.org").await;
    let hold = async |quantity| bea.request(node, "POST", &festival.holds(2), &standing(quantity)).await;
    assert_eq!(hold(3).await.expect(409)["reason"], "one-ticket-each");
    festival.sell(&hold(2).await.expect(201), Value::Null).await;
    assert_eq!(hold(1).await.expect(409)["reason"], "one-ticket-each");
    node.staff("POST", &festival.holds(2), &standing(1)).await.expect(201);
}

#[tokio::test]
async fn a_visit_card_shows_what_is_left_and_a_refunded_visit_returns() {
    let festival = Festival::open().await;
    let node = &festival.node;
    let card = json!({"name": "Three films", "price": euros(9_000), "vat_rate": 700, "tickets_in_all": 3,
        "discount": {"basis_points": 10_000}, "waives_fees": true});
    let customer =
        grant(node, &id(&call(node, "POST", "membership-schemes", &card).await.expect(201)), "bea@example.org").await;
    let left = async || get(node, &format!("customers/{customer}")).await["memberships"][0]["visits_left"].take();
    let mut wanted = standing(2);
    wanted["customer"] = json!(customer);
    let mut orders = Vec::new();
    for day in 0..3 {
        let hold = node.staff("POST", &festival.holds(day), &wanted).await.expect(201);
        orders.push(festival.sell(&hold, Value::Null).await);
    }
    let totals: Value = orders.iter().map(|order| order["total"]["amount"].clone()).collect();
    assert_eq!(json!([totals, left().await]), json!([[0, 4_500, 9_300], 0]));
    festival.refund(&orders[0], 0).await;
    assert_eq!(left().await, 1);
}

#[tokio::test]
async fn the_promoters_statement_keeps_free_tickets_fees_vat_and_refunds_apart() {
    let festival = Festival::open().await;
    let node = &festival.node;
    let types = json!([{"id": "adult", "name": "Adult", "price": euros(10_700)}, {"id": "baby", "name": "Baby", "price": euros(0)}]);
    let tier = json!({"id": "t1", "name": "All", "categories": ["All"], "fees": euros(107), "ticket_types": types});
    let vat = json!([{"name": "VAT", "basis_points": 700, "included": true, "kind": "vat"}]);
    festival.change(0, &json!({"price_tiers": [tier], "taxes": vat})).await.expect(200);
    let areas = json!([{"area": "GA", "quantity": 3, "ticket_type": "adult"}, {"area": "GA", "quantity": 1, "ticket_type": "baby"}]);
    let order = festival.sell(&festival.hold(0, &json!({"areas": areas})).await.expect(201), Value::Null).await;
    festival.refund(&order, 0).await;

    let link = call(node, "PUT", &format!("events/{}/promoter-link", festival.event), &Value::Null).await.expect(200);
    let token = link["url"].as_str().unwrap().split_once('#').unwrap().1;
    let statement = get(node, &format!("event-figures?token={token}")).await["statements"][0].take();
    let amounts = ["sold", "refunded", "takings", "fees", "taxes", "net"].map(|name| statement[name]["amount"].clone());
    assert_eq!(json!(amounts), json!([32_421, 10_807, 21_614, 214, 1_400, 20_000]));
    let types = json!([{"name": "Adult", "paid": 3, "free": 0, "refunded": 1, "amount": euros(21_400)},
        {"name": "Baby", "paid": 0, "free": 1, "refunded": 0, "amount": euros(0)}]);
    assert_eq!(statement["ticket_types"], types);
}
