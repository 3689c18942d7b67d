//! What a new showtime, extra or scheme gets from its organization, and what is never guessed.

use booking::command::{SetExtra, SetScheme};
use booking::{Payload, Request};
use serde_json::{Value, json};

use crate::support::{Fixture, Node, TestResponse, id, showtime};

async fn call(node: &Node, method: &str, path: &str, body: &Value) -> TestResponse {
    node.staff(method, &format!("/api/v1/{path}"), body).await
}

async fn get(node: &Node, path: &str) -> Value {
    call(node, "GET", path, &Value::Null).await.expect(200)
}

fn euros(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

#[tokio::test]
async fn a_new_showtime_has_the_fees_and_taxes_of_its_house_unless_it_names_its_own() {
    let node = &Node::start().await;
    let fixture = Fixture::build(node).await;
    let vat = json!({"name": "VAT", "basis_points": 700, "included": true, "on": ["tickets"], "kind": "vat"});
    let defaults = json!({"fees": [{"name": "Fee", "amount": euros(150), "per": "order"}], "taxes": [vat]});
    for (field, wrong) in [("basis_points", json!(10_001)), ("kind", Value::Null)] {
        let mut refused = defaults.clone();
        refused["taxes"][0][field] = wrong;
        call(node, "PUT", "price-defaults", &refused).await.expect(422);
    }
    let saved = call(node, "PUT", "price-defaults", &defaults).await.expect(200);
    assert_eq!(get(node, "price-defaults").await, saved);
    call(node, "PUT", "price-defaults", &saved).await.expect(200);

    let (path, mut body) = (format!("events/{}/showtimes", fixture.event), showtime(&fixture.plan));
    body["price_tiers"][0]["price"] = euros(2_500);
    body["price_tiers"][0]["fees"] = euros(0);
    let inherits = call(node, "POST", &path, &body).await.expect(201);
    assert_eq!(json!({"fees": inherits["fees"], "taxes": inherits["taxes"]}), defaults);
    let holds = format!("showtimes/{}/holds", id(&inherits));
    let hold = call(node, "POST", &holds, &json!({"places": ["1-1"]})).await.expect(201);
    assert_eq!(hold["receipt"]["taxes"][0]["amount"], euros(164), "7 % in 25.00");

    let shared = json!({"plan": body["plan"], "price_tiers": body["price_tiers"]});
    let series = json!({"showtime": shared, "extra": ["2098-03-01T19:30"]});
    call(node, "POST", &format!("{path}/series"), &series).await.expect(201);
    let all = get(node, &path).await;
    let taxed = all["items"].as_array().unwrap().iter().filter(|one| one["taxes"] == defaults["taxes"]);
    assert_eq!(taxed.count(), 2, "the showtime from before the defaults stays as it was");

    body["taxes"] = json!([]);
    let exempt = call(node, "POST", &path, &body).await.expect(201);
    assert_eq!([&exempt["fees"], &exempt["taxes"]], [&defaults["fees"], &json!([])]);
    let edited = call(node, "PATCH", &format!("showtimes/{}", id(&exempt)), &json!({"max_places_per_order": 4})).await;
    assert_eq!(edited.expect(200)["taxes"], json!([]));
}

#[tokio::test]
async fn the_check_asks_about_vat_until_the_house_has_chosen() {
    let node = &Node::start().await;
    let check = format!("events/{}/check", Fixture::build(node).await.event);
    let is_asked =
        async || get(node, &check).await["missing"].as_array().unwrap().iter().any(|gap| gap["code"] == "taxes");
    assert!(is_asked().await);
    assert_eq!(get(node, "price-defaults").await["chosen"], false);
    let untaxed = json!({"fees": [], "taxes": []});
    assert_eq!(call(node, "PUT", "price-defaults", &untaxed).await.expect(200)["chosen"], true);
    assert!(!is_asked().await);
}

#[tokio::test]
async fn the_shop_and_the_bank_account_start_in_the_currency_of_the_tickets() {
    let node = &Node::start().await;
    assert_eq!(get(node, "price-defaults").await["currency"], Value::Null);
    let fixture = Fixture::build(node).await;
    let adult = json!({"id": "adult", "name": "Adult", "price": {"amount": 1_200, "currency": "GBP"}});
    let tiers = json!({"price_tiers": [{"id": "all", "name": "All", "categories": ["All"], "ticket_types": [adult]}]});
    call(node, "PATCH", &format!("showtimes/{}", fixture.showtime), &tiers).await.expect(200);
    for path in ["price-defaults", "gift-shop", "bank-account"] {
        assert_eq!(get(node, path).await["currency"], "GBP", "{path}");
    }
}

#[tokio::test]
async fn whatever_is_sold_beside_tickets_needs_a_vat_rate() {
    let node = &Node::start().await;
    let wine = json!({"name": "Wine", "price": euros(595), "events": [Fixture::build(node).await.event]});
    let friends = json!({"name": "Friends", "price": euros(3_000)});
    let mut paths = Vec::new();
    for (list, mut body) in [("extras", wine), ("membership-schemes", friends)] {
        assert_eq!(call(node, "POST", list, &body).await.expect(422)["reason"], "vat-rate-required");
        body["vat_rate"] = json!(0);
        let path = format!("{list}/{}", id(&call(node, "POST", list, &body).await.expect(201)));
        let cleared = call(node, "PATCH", &path, &json!({"vat_rate": null})).await;
        assert_eq!(cleared.expect(422)["reason"], "vat-rate-required");
        paths.push(path);
    }
    let granted = call(node, "POST", "membership-schemes", &json!({"name": "Access"})).await.expect(201);
    let priced =
        call(node, "PATCH", &format!("membership-schemes/{}", id(&granted)), &json!({"price": euros(1)})).await;
    assert_eq!(priced.expect(422)["reason"], "vat-rate-required");

    // Earlier versions stored them without a rate. They can still be taken off sale.
    let state = booking::State::clone(&node.cluster.state());
    let extra = state.extra(paths[0].rsplit('/').next().unwrap().parse().unwrap()).unwrap();
    let scheme = state.scheme(paths[1].rsplit('/').next().unwrap().parse().unwrap()).unwrap();
    let organization = extra.organization;
    let mut unrated =
        SetExtra { id: extra.id, organization, expected: Some(extra.version), details: extra.details.clone() };
    unrated.details.vat_rate = None;
    let mut unchosen =
        SetScheme { id: scheme.id, organization, expected: Some(scheme.version), details: scheme.details.clone() };
    *unchosen.details.zero_vat_chosen = None;
    for command in [unrated.into_command(), unchosen.into_command()] {
        node.cluster.propose_untyped(None, &Request::from_node(command)).await.unwrap().outcome.unwrap();
    }
    let off = json!({"offered": false});
    assert_eq!(call(node, "PATCH", &paths[0], &off).await.expect(200)["vat_rate"], Value::Null);
    assert_eq!(call(node, "PATCH", &paths[1], &off).await.expect(200)["vat_rate_chosen"], false);
}

#[tokio::test]
async fn each_of_many_promo_codes_works_once() {
    let node = &Node::start().await;
    let discount = json!({"basis_points": 1_000});
    let unlimited = json!({"discount": discount, "max_uses": null});
    for (voucher, uses) in [(json!({"discount": discount}), json!(1)), (unlimited, Value::Null)] {
        let codes = call(node, "POST", "vouchers/bulk", &json!({"count": 2, "voucher": voucher})).await.expect(201);
        assert_eq!(get(node, &format!("vouchers/{}", id(&codes["items"][1]))).await["max_uses"], uses);
    }
}
