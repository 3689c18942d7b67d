//! Moving in from another ticket system, from outside: a dry run by line, all or nothing, once; and the old tickets at the door.

use serde_json::{Value, json};

use crate::support::{House, Node};

struct Moving {
    node: Node,
    house: House,
    path: String,
}

impl Moving {
    async fn open() -> Self {
        let node = Node::start().await;
        let house = House::build(&node).await;
        let event = node.staff("GET", &format!("/api/v1/events/{}", house.event), &Value::Null).await.expect(200);
        let path = format!("/api/v1/organizations/{}/imports", event["organization"].as_str().unwrap());
        Self { node, house, path }
    }

    fn ticket(&self, line: u32, order: &str, place: &str, code: &str) -> Value {
        json!({"line": line, "showtime": self.house.showtime, "order": order, "name": "Ada Low", "email": "ada@example.org",
            "place": place, "price": "42,50 €", "code": code})
    }

    async fn ask(&self, how: &Value, tickets: &[Value]) -> crate::support::Answer {
        let mut body = json!({"source": "old.csv", "tickets": tickets});
        body.as_object_mut().unwrap().extend(how.as_object().unwrap().clone());
        self.node.staff("POST", &self.path, &body).await
    }

    async fn scan(&self, code: &str) -> Value {
        let path = format!("/api/v1/showtimes/{}/scans", self.house.showtime);
        self.node.staff("POST", &path, &json!({"code": code})).await.expect(200)
    }
}

#[tokio::test]
async fn a_dry_run_tells_what_does_not_fit_and_then_all_of_it_comes_or_nothing() {
    let moving = Moving::open().await;
    let hold = json!({"places": ["2-10"]});
    moving.node.buyer("POST", &moving.house.holds(), &hold).await.expect(201);
    let mut tickets = vec![
        moving.ticket(2, "A1", "1-1", "OLD 1"),
        moving.ticket(3, "A1", "Hall, Row 1, Seat 2", "OLD 2"),
        moving.ticket(4, "A2", "Floor", "00123"),
        moving.ticket(5, "A3", "2-10", "OLD 4"),
        moving.ticket(6, "A3", "9-9", "OLD 5"),
        moving.ticket(7, "A3", "1-3", "old1"),
        moving.ticket(8, "A3", "1-4", "1.23457E+12"),
    ];
    let mut no_date = moving.ticket(9, "A4", "1-5", "OLD 9");
    no_date.as_object_mut().unwrap().remove("showtime");
    let mut no_price = moving.ticket(10, "A4", "1-6", "OLD 10");
    no_price["price"] = json!("gratis?");
    let mut no_address = moving.ticket(11, "A5", "1-7", "OLD 11");
    (no_address["email"], no_address["name"]) = (json!("ada at home"), json!(""));
    tickets.extend([no_date, no_price, no_address]);
    let told = moving.ask(&json!({"preview": true}), &tickets).await.expect(200);
    assert_eq!(
        [&told["done"], &told["orders"], &told["tickets"], &told["wrong"]],
        [&json!(false), &json!(3), &json!(4), &json!(6)]
    );
    assert_eq!(told["paid"], json!([{"amount": 17_000, "currency": "EUR"}]));
    let found: Vec<(u64, &str, &str, bool)> = told["findings"]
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
    assert_eq!(told["showtimes"][0]["seats"], json!([0, 1, 6]));
    let refused = moving.ask(&json!({}), &tickets).await.problem(409, "conflict");
    assert_eq!(refused["wrong"], 6);
    let orders =
        || async { moving.node.staff("GET", "/api/v1/orders", &Value::Null).await.expect(200)["items"].clone() };
    assert_eq!(orders().await, json!([]));

    let taken = moving.ask(&json!({"leave_out": true}), &tickets).await.expect(200);
    assert_eq!([&taken["done"], &taken["orders"], &taken["tickets"]], [&json!(true), &json!(3), &json!(4)]);
    let first = orders().await[0].clone();
    assert_eq!(
        (&first["payments"][0]["method"], &first["payments"][0]["reference"]),
        (&json!("imported"), &json!("A1"))
    );
    assert_eq!((&first["total"]["amount"], first["tickets"].as_array().unwrap().len()), (&json!(8_500), 2));
    // By its old number, too.
    let by_number = moving.node.staff("GET", "/api/v1/orders?buyer=a2", &Value::Null).await.expect(200);
    assert_eq!(by_number["items"].as_array().unwrap().len(), 1);
    // A newer export of the same: only what is new comes.
    tickets.push(moving.ticket(12, "A1", "1-8", "OLD 12"));
    let more = moving.ask(&json!({"leave_out": true}), &tickets).await.expect(200);
    assert_eq!([&more["orders"], &more["tickets"], &more["known"]], [&json!(1), &json!(1), &json!(4)]);
    let again = moving.ask(&json!({"leave_out": true}), &tickets).await.expect(200);
    assert_eq!([&again["orders"], &again["tickets"], &again["known"]], [&json!(0), &json!(0), &json!(5)]);
}

#[tokio::test]
async fn an_old_ticket_is_let_in_once_and_the_door_knows_whose_it_is() {
    let moving = Moving::open().await;
    let tickets = [moving.ticket(2, "A1", "1-1", "OLD 1"), moving.ticket(3, "A1", "1-2", "0077")];
    moving.ask(&json!({}), &tickets).await.expect(200);
    let found = moving.scan("old1").await;
    assert_eq!([&found["verdict"], &found["buyer"]], [&json!("admitted"), &json!("Ada Low")]);
    assert_eq!(found["ticket"]["place"], "1-1");
    assert_eq!(moving.scan("OLD 1").await["verdict"], "already_inside");
    assert_eq!(moving.scan("OLD 99").await["verdict"], "unreadable");
    // Doors that are offline know old codes by their hashes, as long as they are good.
    let list = format!("/api/v1/showtimes/{}/door-list", moving.house.showtime);
    let list = || async { moving.node.staff("GET", &list, &Value::Null).await.expect(200)["tickets"].clone() };
    let listed = list().await;
    assert_eq!(listed[0]["old_code"].as_str().unwrap().len(), 32);
    let transfer = format!("/api/v1/tickets/{}/transfer", listed[1]["ticket"].as_str().unwrap());
    moving.node.staff("POST", &transfer, &json!({"name": "Ben"})).await.expect(200);
    assert_eq!(moving.scan("77").await["verdict"], "replaced");
    assert_eq!(list().await[1].get("old_code"), None);
}

#[tokio::test]
async fn buyers_get_new_tickets_when_staff_say_so() {
    let moving = Moving::open().await;
    let (one, mut other) = (moving.ticket(2, "A1", "1-1", "1"), moving.ticket(3, "A2", "1-2", "2"));
    other["email"] = json!("");
    moving.ask(&json!({}), &[one, other]).await.expect(200);
    let untold = || async { moving.node.staff("GET", &moving.path, &Value::Null).await.expect(200)["untold"].clone() };
    assert_eq!(untold().await, 1);
    let send = format!("{}/tickets", moving.path);
    assert_eq!(moving.node.staff("POST", &send, &Value::Null).await.expect(200)["sent"], 1);
    assert_eq!(
        (untold().await, moving.node.staff("POST", &send, &Value::Null).await.expect(200)["sent"].clone()),
        (json!(0), json!(0))
    );
    // The link in the letter opens its own order, and no other.
    let orders = moving.node.staff("GET", "/api/v1/orders", &Value::Null).await.expect(200);
    let holds: Vec<&Value> = orders["items"].as_array().unwrap().iter().map(|o| &o["items"][0]["hold"]).collect();
    assert_ne!(holds[0], holds[1]);
    moving.node.buyer("POST", &moving.path, &json!({"tickets": []})).await.problem(401, "token-missing");
}

#[tokio::test]
async fn new_tickets_are_not_sent_while_their_showtime_is_a_draft() {
    let moving = Moving::open().await;
    let (showtime, send) = (format!("/api/v1/showtimes/{}", moving.house.showtime), format!("{}/tickets", moving.path));
    moving.node.staff("PATCH", &showtime, &json!({"state": "draft"})).await.expect(200);
    moving.ask(&json!({}), &[moving.ticket(2, "A1", "1-1", "OLD 1")]).await.expect(200);
    let refused = moving.node.staff("POST", &send, &Value::Null).await.problem(409, "conflict");
    assert_eq!(refused["showtime"], moving.house.showtime);
    moving.node.staff("PATCH", &showtime, &json!({"state": "on_sale"})).await.expect(200);
    assert_eq!(moving.node.staff("POST", &send, &Value::Null).await.expect(200)["sent"], 1);
}
