//! Importing from another ticket system: dry runs with findings per line, atomic and repeatable imports, and scanning
//! the old tickets.

use serde_json::{Value, json};

use crate::support::{Fixture, Node};

pub(super) struct ImportFixture {
    pub(super) node: Node,
    pub(super) fixture: Fixture,
    path: String,
}

impl ImportFixture {
    pub(super) async fn start() -> Self {
        let node = Node::start().await;
        let fixture = Fixture::build(&node).await;
        let event = node.staff("GET", &format!("/api/v1/events/{}", fixture.event), &Value::Null).await.expect(200);
        let path = format!("/api/v1/organizations/{}/imports", event["organization"].as_str().unwrap());
        Self { node, fixture, path }
    }

    pub(super) fn ticket(&self, line: u32, order: &str, place: &str, code: &str) -> Value {
        json!({"line": line, "showtime": self.fixture.showtime, "order": order, "name": "Ada Low", "email": "ada@example.org",
            "place": place, "price": "42,50 €", "code": code})
    }

    pub(super) async fn import(&self, options: &Value, tickets: &[Value]) -> crate::support::TestResponse {
        let mut body = json!({"source": "old.csv", "tickets": tickets});
        body.as_object_mut().unwrap().extend(options.as_object().unwrap().clone());
        self.node.staff("POST", &self.path, &body).await
    }

    pub(super) async fn scan(&self, code: &str) -> Value {
        let path = format!("/api/v1/showtimes/{}/scans", self.fixture.showtime);
        self.node.staff("POST", &path, &json!({"code": code})).await.expect(200)
    }
}

#[tokio::test]
async fn a_dry_run_lists_invalid_lines_and_the_import_is_atomic() {
    let fixture = ImportFixture::start().await;
    let hold = json!({"places": ["2-10"]});
    fixture.node.buyer("POST", &fixture.fixture.holds_path(), &hold).await.expect(201);
    let mut tickets = vec![
        fixture.ticket(2, "A1", "1-1", "OLD 1"),
        fixture.ticket(3, "A1", "Hall, Row 1, Seat 2", "OLD 2"),
        fixture.ticket(4, "A2", "Floor", "00123"),
        fixture.ticket(5, "A3", "2-10", "OLD 4"),
        fixture.ticket(6, "A3", "9-9", "OLD 5"),
        fixture.ticket(7, "A3", "1-3", "old1"),
        fixture.ticket(8, "A3", "1-4", "1.23457E+12"),
    ];
    let mut no_date = fixture.ticket(9, "A4", "1-5", "OLD 9");
    no_date.as_object_mut().unwrap().remove("showtime");
    let mut no_price = fixture.ticket(10, "A4", "1-6", "OLD 10");
    no_price["price"] = json!("gratis?");
    let mut no_address = fixture.ticket(11, "A5", "1-7", "OLD 11");
    (no_address["email"], no_address["name"]) = (json!("ada at home"), json!(""));
    tickets.extend([no_date, no_price, no_address]);
    let preview = fixture.import(&json!({"preview": true}), &tickets).await.expect(200);
    assert_eq!(
        [&preview["done"], &preview["orders"], &preview["tickets"], &preview["wrong"]],
        [&json!(false), &json!(3), &json!(4), &json!(6)]
    );
    assert_eq!(preview["paid"], json!([{"amount": 17_000, "currency": "EUR"}]));
    let found: Vec<(u64, &str, &str, bool)> = preview["findings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|f| {
            (
                f["line"].as_u64().unwrap(),
                f["why"].as_str().unwrap(),
                f["says"].as_str().unwrap(),
                f["fits"].as_bool().unwrap(),
            )
        })
        .collect();
    assert_eq!(
        found,
        [
            (5, "taken", "2-10", false),
            (6, "place", "9-9", false),
            (7, "code_twice", "old1", false),
            (8, "code_cut", "1.23457E+12", false),
            (9, "showtime", "", false),
            (10, "price", "gratis?", false),
            (11, "address", "ada at home", true),
        ]
    );
    assert_eq!(preview["showtimes"][0]["seats"], json!([0, 1, 6]));
    let refused = fixture.import(&json!({}), &tickets).await.problem(409, "conflict");
    assert_eq!(refused["wrong"], 6);
    let orders =
        || async { fixture.node.staff("GET", "/api/v1/orders", &Value::Null).await.expect(200)["items"].clone() };
    assert_eq!(orders().await, json!([]));

    let imported = fixture.import(&json!({"leave_out": true}), &tickets).await.expect(200);
    assert_eq!([&imported["done"], &imported["orders"], &imported["tickets"]], [&json!(true), &json!(3), &json!(4)]);
    let first = orders().await[0].clone();
    assert_eq!(
        (&first["payments"][0]["method"], &first["payments"][0]["reference"]),
        (&json!("imported"), &json!("A1"))
    );
    assert_eq!((&first["total"]["amount"], first["tickets"].as_array().unwrap().len()), (&json!(8_500), 2));
    // An order can also be found by its old number.
    let by_number = fixture.node.staff("GET", "/api/v1/orders?buyer=a2", &Value::Null).await.expect(200);
    assert_eq!(by_number["items"].as_array().unwrap().len(), 1);
    // Importing a newer export adds only the new tickets.
    tickets.push(fixture.ticket(12, "A1", "1-8", "OLD 12"));
    let more = fixture.import(&json!({"leave_out": true}), &tickets).await.expect(200);
    assert_eq!([&more["orders"], &more["tickets"], &more["known"]], [&json!(1), &json!(1), &json!(4)]);
    let again = fixture.import(&json!({"leave_out": true}), &tickets).await.expect(200);
    assert_eq!([&again["orders"], &again["tickets"], &again["known"]], [&json!(0), &json!(0), &json!(5)]);
}

pub(super) fn findings(report: &Value) -> Value {
    report["findings"].as_array().unwrap().iter().map(|finding| json!([finding["line"], finding["why"]])).collect()
}

pub(super) fn with(mut line: Value, fields: &Value) -> Value {
    line.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    line
}

#[tokio::test]
async fn a_line_stands_for_its_quantity_and_totals_are_shared_to_the_cent() {
    let fixture = ImportFixture::start().await;
    let order_total = json!({"price": "10.01", "price_covers": 2, "currency": "eur"});
    let tickets = [
        with(fixture.ticket(2, "A1", "Floor", "GROUP"), &json!({"quantity": 3, "price": "10.00", "price_covers": 3})),
        with(fixture.ticket(3, "A2", "Floor", ""), &json!({"quantity": 2, "price": "7.00"})),
        with(fixture.ticket(4, "A3", "1-1", "S1"), &order_total),
        with(fixture.ticket(5, "A3", "1-2", "S2"), &order_total),
    ];
    let done = fixture.import(&json!({}), &tickets).await.expect(200);
    assert_eq!([&done["tickets"], &done["paid"][0]["amount"], &done["list_priced"]], [7, 3_401, 0]);
    assert_eq!(findings(&done), json!([[2, "one_code"]]));
    let orders = fixture.node.staff("GET", "/api/v1/orders", &Value::Null).await.expect(200);
    let totals: Vec<&Value> = orders["items"].as_array().unwrap().iter().map(|o| &o["total"]["amount"]).collect();
    assert_eq!(totals, [1_000, 1_400, 1_001]);
    assert_eq!(fixture.scan("GROUP").await["verdict"], "admitted");
    let again = fixture.import(&json!({}), &tickets).await.expect(200);
    assert_eq!([&again["tickets"], &again["known"]], [0, 7]);
}

#[tokio::test]
async fn a_line_with_a_wrong_quantity_or_currency_is_left_out_whole() {
    let fixture = ImportFixture::start().await;
    let tickets = [
        with(fixture.ticket(2, "A1", "Floor", ""), &json!({"quantity": 0})),
        with(fixture.ticket(3, "A2", "1-1", ""), &json!({"quantity": 2})),
        with(fixture.ticket(4, "A3", "Floor", ""), &json!({"quantity": 5_000})),
        with(fixture.ticket(5, "A4", "1-2", ""), &json!({"currency": "GBP"})),
    ];
    let done = fixture.import(&json!({"leave_out": true}), &tickets).await.expect(200);
    assert_eq!([&done["tickets"], &done["wrong"]], [0, 4]);
    assert_eq!(findings(&done), json!([[2, "quantity"], [3, "one_seat"], [4, "taken"], [5, "currency"]]));
    let too_many = with(fixture.ticket(2, "A1", "Floor", ""), &json!({"quantity": u32::MAX}));
    fixture.import(&json!({}), &[too_many]).await.expect(400);
}

#[tokio::test]
async fn tickets_that_get_the_list_price_are_reported() {
    let fixture = ImportFixture::start().await;
    let unpriced = with(fixture.ticket(3, "A2", "Floor", ""), &json!({"quantity": 2, "price": " "}));
    let tickets = [fixture.ticket(2, "A1", "1-1", "OLD 1"), unpriced];
    let preview = fixture.import(&json!({"preview": true}), &tickets).await.expect(200);
    assert_eq!([&preview["list_priced"], &preview["list_priced_lines"]], [&json!(2), &json!([3])]);
}

#[tokio::test]
async fn an_imported_code_is_admitted_once_and_shows_its_buyer() {
    let fixture = ImportFixture::start().await;
    let tickets = [fixture.ticket(2, "A1", "1-1", "OLD 1"), fixture.ticket(3, "A1", "1-2", "0077")];
    fixture.import(&json!({}), &tickets).await.expect(200);
    let found = fixture.scan("old1").await;
    assert_eq!([&found["verdict"], &found["buyer"]], [&json!("admitted"), &json!("Ada Low")]);
    assert_eq!(found["ticket"]["place"], "1-1");
    assert_eq!(fixture.scan("OLD 1").await["verdict"], "already_inside");
    assert_eq!(fixture.scan("OLD 99").await["verdict"], "unreadable");
    // The offline door list has a hash of each old code for as long as that code is valid.
    let list = format!("/api/v1/showtimes/{}/door-list", fixture.fixture.showtime);
    let list = || async { fixture.node.staff("GET", &list, &Value::Null).await.expect(200)["tickets"].clone() };
    let listed = list().await;
    assert_eq!(listed[0]["old_code"].as_str().unwrap().len(), 32);
    let transfer = format!("/api/v1/tickets/{}/transfer", listed[1]["ticket"].as_str().unwrap());
    fixture.node.staff("POST", &transfer, &json!({"name": "Ben"})).await.expect(200);
    assert_eq!(fixture.scan("77").await["verdict"], "replaced");
    assert_eq!(list().await[1].get("old_code"), None);
}

#[tokio::test]
async fn buyers_get_new_tickets_when_staff_say_so() {
    let fixture = ImportFixture::start().await;
    let (one, mut other) = (fixture.ticket(2, "A1", "1-1", "1"), fixture.ticket(3, "A2", "1-2", "2"));
    other["email"] = json!("");
    fixture.import(&json!({}), &[one, other]).await.expect(200);
    let unsent_count =
        || async { fixture.node.staff("GET", &fixture.path, &Value::Null).await.expect(200)["untold"].clone() };
    assert_eq!(unsent_count().await, 1);
    let send = format!("{}/tickets", fixture.path);
    assert_eq!(fixture.node.staff("POST", &send, &Value::Null).await.expect(200)["sent"], 1);
    assert_eq!(
        (unsent_count().await, fixture.node.staff("POST", &send, &Value::Null).await.expect(200)["sent"].clone()),
        (json!(0), json!(0))
    );
    // Each order has its own hold, so the link in an e-mail opens only that order.
    let orders = fixture.node.staff("GET", "/api/v1/orders", &Value::Null).await.expect(200);
    let holds: Vec<&Value> = orders["items"].as_array().unwrap().iter().map(|o| &o["items"][0]["hold"]).collect();
    assert_ne!(holds[0], holds[1]);
    fixture.node.buyer("POST", &fixture.path, &json!({"tickets": []})).await.problem(401, "token-missing");
}

#[tokio::test]
async fn new_tickets_are_not_sent_while_their_showtime_is_a_draft() {
    let fixture = ImportFixture::start().await;
    let (showtime, send) =
        (format!("/api/v1/showtimes/{}", fixture.fixture.showtime), format!("{}/tickets", fixture.path));
    fixture.node.staff("PATCH", &showtime, &json!({"state": "draft"})).await.expect(200);
    fixture.import(&json!({}), &[fixture.ticket(2, "A1", "1-1", "OLD 1")]).await.expect(200);
    let refused = fixture.node.staff("POST", &send, &Value::Null).await.problem(409, "conflict");
    assert_eq!(refused["showtime"], fixture.fixture.showtime);
    fixture.node.staff("PATCH", &showtime, &json!({"state": "on_sale"})).await.expect(200);
    assert_eq!(fixture.node.staff("POST", &send, &Value::Null).await.expect(200)["sent"], 1);
}
