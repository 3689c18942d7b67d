//! Packages: who sees and sells them, and what a season ticket is at the door, in e-mails, in files and in the books.

use std::sync::Arc;

use raft::SystemClock;
use serde_json::{Value, json};

use crate::finance::months;
use crate::finance::payments::{Shop, provider_order_body};
use crate::identity::owners::notices;
use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node, TestResponse, id, showtime};

const NONE: &Value = &Value::Null;

pub(crate) async fn call(node: &Node, method: &str, path: &str, body: &Value) -> TestResponse {
    node.staff(method, &format!("/api/v1/{path}"), body).await
}

pub(crate) async fn get(node: &Node, path: &str) -> Value {
    call(node, "GET", path, NONE).await.expect(200)
}

pub(super) fn package_of(dates: &[String], price: i64) -> Value {
    let prices = json!([{"tier": "t1", "price": {"amount": price, "currency": "EUR"}}]);
    json!({"name": "Mondays", "showtimes": dates, "prices": prices, "state": "on_sale", "pass": false})
}

/// A package of three dates for 90.00, whose single tickets cost 46.50 each.
pub(crate) struct Season {
    pub(crate) package: String,
    dates: Vec<String>,
}

impl Season {
    pub(crate) async fn create(node: &Node, fixture: &Fixture) -> Self {
        let mut dates = vec![fixture.showtime.clone()];
        for month in [2, 3] {
            let mut body = showtime(&fixture.plan);
            body["starts_at"] = json!(format!("2099-0{month}-01T19:00:00Z"));
            dates
                .push(id(&call(node, "POST", &format!("events/{}/showtimes", fixture.event), &body).await.expect(201)));
        }
        Self { package: id(&call(node, "POST", "packages", &package_of(&dates, 9_000)).await.expect(201)), dates }
    }

    async fn hold(&self, node: &Node, places: &[&str]) -> TestResponse {
        node.buyer("POST", &format!("/api/v1/packages/{}/holds", self.package), &json!({"places": places})).await
    }

    /// Returns the order and its first season ticket.
    pub(crate) async fn sell(&self, node: &Node, places: &[&str]) -> (Value, Value) {
        let hold = self.hold(node, places).await.expect(201);
        let buyer = json!({"name": "Ada", "email": "ada@example.org", "if_name_differs": "same_person"});
        let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
        let order = call(node, "POST", "orders", &body).await.expect(201);
        let season_ticket = get(node, &format!("season-tickets?order={}", id(&order))).await["items"][0].take();
        (order, season_ticket)
    }

    async fn scan(&self, node: &Node, date: usize, code: &Value) -> Value {
        let path = format!("showtimes/{}/scans", self.dates[date]);
        call(node, "POST", &path, &json!({"code": code})).await.expect(200)["verdict"].take()
    }
}

async fn start() -> (Node, Fixture, Season) {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let season = Season::create(&node, &fixture).await;
    (node, fixture, season)
}

#[tokio::test]
async fn buyers_see_a_package_on_sale_with_its_saving_and_the_seats_that_are_free_on_every_date() {
    let (node, fixture, season) = start().await;
    let (path, public) = (format!("packages/{}", season.package), format!("/api/v1/packages/{}", season.package));
    let package = node.buyer("GET", &public, NONE).await.expect(200);
    let price = &package["prices"][0];
    assert_eq!(json!([price["shares"], price["single_price"]["amount"]]), json!([[3_000, 3_000, 3_000], 13_950]));
    let brand = format!("organizations/{}?consistency=linearizable", package["organization"].as_str().unwrap());
    assert_eq!(get(&node, &brand).await["sells_packages"], true);

    call(&node, "PATCH", &path, &json!({"state": "draft"})).await.expect(200);
    node.buyer("GET", &public, NONE).await.expect(404);
    season.hold(&node, &["1-1"]).await.expect(404);
    assert_eq!(node.buyer("GET", "/api/v1/packages", NONE).await.expect(200)["items"], json!([]));
    assert_eq!(get(&node, &brand).await["sells_packages"], Value::Null);
    call(&node, "PATCH", &path, &json!({"state": "on_sale"})).await.expect(200);

    let last = Fixture { showtime: season.dates[2].clone(), ..fixture };
    sell(&node, &last, &["1-2"], "ben").await;
    let refusal = season.hold(&node, &["1-1", "1-2"]).await.problem(409, "seats-taken");
    assert_eq!(json!([refusal["showtime"], refusal["seats"][0]["id"]]), json!([last.showtime, "1-2"]));
    let hold = season.hold(&node, &["1-3"]).await.expect(201);
    assert_eq!((&hold["total"]["amount"], hold["package"]["dates"].as_array().unwrap().len()), (&json!(9_000), 3));
    let seats = node.buyer("GET", &format!("{public}/seats"), NONE).await.expect(200);
    assert!(seats["states"].as_str().unwrap().starts_with("0210"), "{seats}");
    assert_eq!(call(&node, "DELETE", &path, NONE).await.expect(409)["reason"], "package-in-use");
}

#[tokio::test]
async fn a_buyer_pays_once_and_gets_one_email_and_a_card_that_is_theirs_alone() {
    let shop = Shop::start(Arc::new(SystemClock)).await;
    let (node, season) = (&shop.node, Season::create(&shop.node, &shop.fixture).await);
    let hold = season.hold(node, &["1-1", "1-2"]).await.expect(201);
    let token = hold["token"].as_str().unwrap();
    let order = node.with_token(token, "POST", "/api/v1/orders", &provider_order_body(&hold)).await.expect(201);
    let list = format!("/api/v1/season-tickets?order={}", id(&order));
    let pending = &node.with_token(token, "GET", &list, NONE).await.expect(200)["items"][0];
    assert_eq!(
        json!([order["total"]["amount"], pending["state"], pending["card"]["code"]]),
        json!([18_000, "pending", null])
    );
    shop.send_webhook(&order, "captured").await.expect(200);

    let mails = notices(node, "").await;
    let [(_, text)] = &mails[..] else { panic!("{mails:?}") };
    let parts = ["Mondays", "1 Jan 2099", "1 Mar 2099", "€180.00", "a card for every date"];
    assert!(parts.iter().all(|part| text.contains(part)), "{text}");
    let own = &node.with_token(token, "GET", &list, NONE).await.expect(200)["items"][0];
    assert_eq!((own["evenings"].as_array().unwrap().len(), own["card"]["code"].is_string()), (3, true));
    let path = format!("/api/v1/season-tickets/{}", id(own));
    for file in [&list, &path] {
        let headers = [("authorization", &*format!("Bearer {token}")), ("accept", "application/pdf")];
        assert!(node.request("GET", file, &headers, NONE).await.body.starts_with(b"%PDF"), "{file}");
    }
    let stranger = season.hold(node, &["2-1"]).await.expect(201);
    for (method, path) in [("GET", list), ("POST", format!("{path}/card")), ("GET", path)] {
        node.with_token(stranger["token"].as_str().unwrap(), method, &path, NONE).await.expect(404);
    }
}

#[tokio::test]
async fn a_card_admits_once_each_evening_unless_that_was_passed_on_or_the_card_replaced() {
    let (node, _, season) = start().await;
    let (_, own) = season.sell(&node, &["1-1"]).await;
    let (card, ticket) =
        (&own["card"]["code"], |nth: usize| format!("tickets/{}", own["evenings"][nth]["ticket"].as_str().unwrap()));
    assert_eq!(season.scan(&node, 0, card).await, "admitted");
    assert_eq!(season.scan(&node, 0, &get(&node, &ticket(0)).await["code"]).await, "already_inside");

    let door_list = async || get(&node, &format!("showtimes/{}/door-list", season.dates[1])).await["tickets"][0].take();
    assert_eq!(door_list().await["card"], json!({"season_ticket": own["id"], "generation": 0}));
    let transfer = format!("{}/transfer", ticket(1));
    call(&node, "POST", &transfer, &json!({"name": "Zoe", "email": "zoe@example.org"})).await.expect(200);
    let zoes = get(&node, &ticket(1)).await["code"].take();
    assert_eq!((season.scan(&node, 1, card).await, door_list().await["card"].take()), (json!("replaced"), Value::Null));
    call(&node, "DELETE", &transfer, NONE).await.expect(200);
    assert_eq!(season.scan(&node, 1, &zoes).await, "replaced");
    let offline = json!({"id": "scan-of-the-north-0001", "at": "2026-01-01T19:00:00Z", "scan": {"code": card}});
    let upload = format!("showtimes/{}/scans/upload", season.dates[1]);
    assert_eq!(
        call(&node, "POST", &upload, &json!({"scans": [offline]})).await.expect(200)["scans"][0]["verdict"],
        "admitted"
    );

    let new = call(&node, "POST", &format!("season-tickets/{}/card", id(&own)), NONE).await.expect(200);
    assert_eq!(season.scan(&node, 2, card).await, "replaced");
    assert_eq!(season.scan(&node, 2, &new["card"]["code"]).await, "admitted");
}

#[tokio::test]
async fn a_card_follows_an_exchange_and_loses_a_cancelled_date() {
    let (node, fixture, mut season) = start().await;
    let (order, own) = season.sell(&node, &["1-1"]).await;
    season.dates.push(super::exchanges::friday(&node, &fixture, 5_000).await);
    assert_eq!(season.scan(&node, 3, &own["card"]["code"]).await, "wrong_showtime");
    let hold = call(&node, "POST", &format!("showtimes/{}/holds", season.dates[3]), &json!({"places": ["2-2"]})).await;
    let cash = json!({"method": "box_office", "kind": "cash"});
    let body = json!({"tickets": [own["evenings"][0]["ticket"]], "holds": [id(&hold.expect(201))], "payment": cash});
    let after = call(&node, "POST", &format!("orders/{}/exchanges", id(&order)), &body).await.expect(201);
    assert_eq!([&after["total"]["amount"], &after["receipt"]["total"]["amount"]], [9_500; 2]);
    assert_eq!(season.scan(&node, 0, &own["card"]["code"]).await, "void");
    assert_eq!(season.scan(&node, 3, &own["card"]["code"]).await, "admitted");

    let cancelled = format!("showtimes/{}", season.dates[1]);
    call(&node, "PATCH", &cancelled, &json!({"state": "cancelled"})).await.expect(200);
    let refunds = call(&node, "POST", &format!("{cancelled}/refunds"), &json!({})).await;
    assert!(refunds.status.is_success(), "{}", refunds.json());
    tick(&node).await;
    assert_eq!(get(&node, &format!("orders/{}", id(&order))).await["refunds"][0]["amount"]["amount"], 3_000);
    let messages: Vec<_> = node.cluster.state().messages_before(None).cloned().collect();
    let texts: Vec<_> = messages.iter().filter_map(|message| node.email(message)).map(|email| email.text).collect();
    assert!(texts.iter().any(|text| text.contains("Your card stays valid for your other dates.")), "{texts:?}");
    let evenings = get(&node, &format!("season-tickets/{}", id(&own))).await["evenings"].take();
    let statuses: Vec<_> = evenings.as_array().unwrap().iter().map(|one| &one["status"]).collect();
    assert_eq!(statuses, ["used", "cancelled", "upcoming"]);
}

#[tokio::test]
async fn revenue_is_earned_evening_by_evening_and_vat_follows_each_share() {
    let (clock, node, event, march) = months::start().await;
    let mut body = showtime(get(&node, &format!("showtimes/{march}")).await["plan"].as_str().unwrap());
    body["starts_at"] = json!("2027-02-10T19:00:00Z");
    body["price_tiers"][0]["price"]["amount"] = json!(11_900);
    body["taxes"] = json!([{"name": "VAT", "kind": "vat", "basis_points": 1_900, "included": true}]);
    let dates = vec![id(&call(&node, "POST", &format!("events/{event}/showtimes"), &body).await.expect(201)), march];
    // Half of 119.00 at 19%, and half of 107.00 at 7%.
    let package = id(&call(&node, "POST", "packages", &package_of(&dates, 11_300)).await.expect(201));
    let (order, _) = Season { package, dates }.sell(&node, &["1-1"]).await;
    let invoice = json!({"buyer": {"name": "Firm", "address": "Hill 1"}});
    let settings = json!({"seller": {"name": "House", "address": "Hill 2", "tax_id": "DE1"}, "prefix": "R-", "footer": "", "due_days": 14});
    call(&node, "PUT", "invoice-settings", &settings).await.expect(200);
    let invoice = call(&node, "POST", &format!("orders/{}/invoices", id(&order)), &invoice).await.expect(201);
    assert!(["950", "350", "11300"].iter().all(|amount| invoice.to_string().contains(amount)), "{invoice}");

    clock.advance(70 * booking::limits::DAY_MS);
    tick(&node).await;
    for (month, takings, tax, earned, deferred) in
        [("01", 11_300, 1_300, 0, 10_000), ("02", 0, 0, 5_000, 5_000), ("03", 0, 0, 5_000, 0)]
    {
        let section = &get(&node, &format!("months/2027-{month}")).await["sections"][0];
        let figures =
            [&section["takings"], &section["tax"], &section["earned"], &section["deferred_revenue"]["closing"]];
        assert_eq!(figures, [takings, tax, earned, deferred], "month {month}");
    }
}

#[tokio::test]
async fn a_season_ticket_follows_a_merge_and_loses_its_name_by_erasure() {
    let (node, _, season) = start().await;
    let (order, own) = season.sell(&node, &["1-1"]).await;
    let (ada, other) =
        (order["customer"].as_str().unwrap(), json!({"name": "A. Lovelace", "emails": ["al@example.org"]}));
    let kept = id(&call(&node, "POST", "customers", &other).await.expect(201));
    for (method, count) in [("PUT", 1), ("DELETE", 0)] {
        call(&node, method, &format!("customers/{kept}/merges/{ada}"), NONE).await.expect(200);
        let items = get(&node, &format!("season-tickets?customer={kept}")).await["items"].take();
        assert_eq!(items.as_array().unwrap().len(), count, "{method}");
    }
    let erasures = format!("organizations/{}/erasures", order["organization"].as_str().unwrap());
    call(&node, "POST", &erasures, &json!({"customer": ada})).await.expect(200);
    let erased = get(&node, &format!("season-tickets/{}", id(&own))).await;
    assert!(!erased.to_string().contains("Ada") && erased["customer"].is_null(), "{erased}");
    assert_eq!(season.scan(&node, 0, &own["card"]["code"]).await, "admitted");
}

#[tokio::test]
async fn a_full_date_in_another_hall_sells_the_package_out() {
    let (node, fixture, season) = start().await;
    let mut studio = showtime(&fixture.plan);
    let areas = json!([{"name": "All", "capacity": 1}]);
    let venue =
        id(&call(&node, "POST", "venues", &json!({"name": "Studio", "zone": "Europe/Berlin"})).await.expect(201));
    (studio["plan"], studio["venue"], studio["areas"]) = (Value::Null, json!(venue), areas);
    let studio = id(&call(&node, "POST", &format!("events/{}/showtimes", fixture.event), &studio).await.expect(201));
    let dates = [season.dates, vec![studio.clone()]].concat();
    let season =
        Season { package: id(&call(&node, "POST", "packages", &package_of(&dates, 9_000)).await.expect(201)), dates };
    season.sell(&node, &["1-1"]).await;
    let seats = get(&node, &format!("packages/{}/seats", season.package)).await;
    assert_eq!(json!([seats["states"], seats["areas"]]), json!(["2".repeat(20), [0]]));
    let refusal = season.hold(&node, &["1-2"]).await.problem(409, "seats-taken");
    assert_eq!([&refusal["reason"], &refusal["showtime"]], ["no-substitute", &studio]);
}

#[tokio::test]
async fn a_ticket_type_of_the_package_outlasts_an_exchange() {
    let (node, fixture, season) = start().await;
    let young = json!([{"tier": "t1", "ticket_type": "young", "name": "Under 30", "price": {"amount": 4_500, "currency": "EUR"}}]);
    call(&node, "PATCH", &format!("packages/{}", season.package), &json!({"prices": young})).await.expect(200);
    let ((order, own), friday) =
        (season.sell(&node, &["1-1"]).await, super::exchanges::friday(&node, &fixture, 4_500).await);
    let hold = call(&node, "POST", &format!("showtimes/{friday}/holds"), &json!({"places": ["1-1"]})).await.expect(201);
    let body = json!({"tickets": [own["evenings"][0]["ticket"]], "holds": [id(&hold)]});
    let after = call(&node, "POST", &format!("orders/{}/exchanges", id(&order)), &body).await.expect(201);
    assert_eq!(json!([after["total"]["amount"], after["tickets"][3]["ticket_type"]]), json!([4_500, "young"]));
    let scan = call(&node, "POST", &format!("showtimes/{friday}/scans"), &json!({"code": own["card"]["code"]})).await;
    assert!(scan.expect(200).to_string().contains("Under 30"), "{}", scan.json());
    assert_eq!(booking::state::invariants::check(&node.cluster.state()), [""; 0]);
}
