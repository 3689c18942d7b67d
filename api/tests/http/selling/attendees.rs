//! Names on tickets, the list of attendees, the guest list, and letting people in.

use serde_json::{Value, json};

use super::packages::{call, get};
use crate::support::{Fixture, Node, id};

struct Club {
    node: Node,
    fixture: Fixture,
}

fn column(rows: &Value, field: &str) -> Value {
    rows.as_array().unwrap().iter().map(|row| row[field].clone()).collect()
}

impl Club {
    /// The event asks for a name and a diet for each ticket, and once how the party travels.
    async fn open() -> Self {
        let node = Node::start().await;
        let club = Self { fixture: Fixture::build(&node).await, node };
        club.close_names_at(0).await;
        club
    }

    async fn close_names_at(&self, minutes: i64) {
        let questions = json!([
            {"id": "name", "text": "Name", "kind": "name", "required": true, "until_minutes_before_start": minutes},
            {"id": "diet", "text": "=Diet", "per": "ticket"}, {"id": "travel", "text": "Travel"}]);
        let path = format!("events/{}", self.fixture.event);
        call(&self.node, "PATCH", &path, &json!({"questions": questions})).await.expect(200);
    }

    fn answer(&self, question: &str, ticket: Option<u16>, answer: &str) -> Value {
        json!({"event": self.fixture.event, "question": question, "ticket": ticket, "answer": answer})
    }

    /// Ada buys for Zoe Abbott and Émile Özer, who is vegan. `more` has further fields of the order.
    async fn sell(&self, more: Value) -> Value {
        let wanted = json!({"areas": [{"area": "GA", "quantity": 2}]});
        let hold = self.node.staff("POST", &self.fixture.holds_path(), &wanted).await.expect(201);
        let answers = [
            self.answer("name", Some(0), "Émile Özer"),
            self.answer("name", Some(1), "Zoe Abbott"),
            self.answer("diet", Some(0), "Vegan"),
            self.answer("travel", None, "Bus"),
        ];
        let mut order = json!({"holds": [id(&hold)], "buyer": {"name": "Ada Buyer", "email": "ada@example.org"},
            "answers": answers, "payment": {"method": "box_office", "kind": "cash"}});
        order.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
        let mut placed = call(&self.node, "POST", "orders", &order).await.expect(201);
        placed["token"] = hold["token"].clone();
        placed
    }

    async fn attendees(&self, query: &str) -> Value {
        get(&self.node, &format!("attendees?event={}{query}", self.fixture.event)).await
    }

    async fn scan(&self, number: &Value) -> Value {
        let path = format!("showtimes/{}/scans", self.fixture.showtime);
        call(&self.node, "POST", &path, &json!({"ticket": number})).await.expect(200)
    }

    async fn came(&self) -> Value {
        get(&self.node, &format!("showtimes/{}/attendance", self.fixture.showtime)).await["came"].take()
    }

    async fn file(&self, path: &str) -> String {
        let response = self.node.staff("GET", &format!("/api/v1/{path}"), &Value::Null).await;
        assert_eq!(response.status, 200);
        String::from_utf8_lossy(&response.body).into_owned()
    }
}

#[tokio::test]
async fn a_name_is_on_the_ticket_at_the_door_and_in_the_search_until_it_is_erased() {
    let club = Club::open().await;
    let (node, order) = (&club.node, club.sell(Value::Null).await);
    assert_eq!(column(&order["tickets"], "name"), json!(["Émile Özer", "Zoe Abbott"]));
    let holder = json!({"name": "Uma Wells", "email": "uma.wells@example.org"});
    call(node, "POST", &format!("tickets/{}/transfer", id(&order["tickets"][1])), &holder).await.expect(200);
    assert_eq!(club.scan(&order["tickets"][0]["number"]).await["name"], "Émile Özer");
    let offline = get(node, &format!("showtimes/{}/door-list?names=true", club.fixture.showtime)).await;
    assert_eq!(column(&offline["tickets"], "name"), json!(["Émile Özer", "Uma Wells"]));
    assert_eq!(column(&offline["tickets"], "buyer"), json!(["Ada Buyer", null]));
    let found = async |typed: &str| column(&get(node, &format!("orders?buyer={typed}")).await["items"], "id");
    for typed in ["ozer", "Wells%20Uma", "uma.wells@example.org"] {
        assert_eq!(found(typed).await, json!([order["id"]]), "{typed}");
    }

    let erasures = format!("organizations/{}/erasures", order["organization"].as_str().unwrap());
    call(node, "POST", &erasures, &json!({"email": "ada@example.org"})).await.expect(200);
    assert_eq!(found("ozer").await, json!([]));
    assert_eq!(column(&club.attendees("").await["items"], "name"), json!(["Uma Wells", ""]));
}

#[tokio::test]
async fn a_buyer_corrects_a_name_until_the_time_that_staff_set() {
    let club = Club::open().await;
    let order = club.sell(Value::Null).await;
    let (path, token) = (format!("/api/v1/orders/{}", id(&order)), order["token"].as_str().unwrap());
    let change = json!({"answers": [club.answer("name", Some(1), "Zoë Abbot")]});
    let changed = club.node.with_token(token, "PATCH", &path, &change).await.expect(200);
    assert_eq!(changed["tickets"][1]["name"], "Zoë Abbot");
    club.close_names_at(100 * 365 * 24 * 60).await;
    assert_eq!(club.node.with_token(token, "PATCH", &path, &change).await.expect(422)["reason"], "answers-closed");
    club.node.staff("PATCH", &path, &change).await.expect(200);
}

#[tokio::test]
async fn each_attendee_has_a_row_with_their_own_answers() {
    let club = Club::open().await;
    let order = club.sell(Value::Null).await;
    let arrived = club.scan(&order["tickets"][0]["number"]).await["ticket"]["inside_since"].take();
    let all = club.attendees("").await;
    assert_eq!(column(&all["items"], "name"), json!(["Zoe Abbott", "Émile Özer"]));
    assert_eq!(column(&all["items"], "answers"), json!([{"travel": "Bus"}, {"travel": "Bus", "diet": "Vegan"}]));
    assert_eq!(column(&all["items"], "arrived_at"), json!([null, arrived]));
    assert_eq!(
        json!([all["total"], all["arrived"], column(&all["questions"], "id")]),
        json!([2, 1, ["diet", "travel"]])
    );
    for query in [&format!("&arrived_since={}", arrived.as_str().unwrap()), "&q=emile", "&limit=1&cursor=1"] {
        assert_eq!(column(&club.attendees(query).await["items"], "name"), json!(["Émile Özer"]), "{query}");
    }

    let path = format!("attendees?showtime={}&format=", club.fixture.showtime);
    let csv = club.file(&format!("{path}csv")).await;
    let lines: Vec<_> = csv.lines().collect();
    assert!(lines[0].ends_with(",Buyer,E-mail,'=Diet,Travel"), "{csv}");
    assert!(lines[1].starts_with("Zoe Abbott,2099-01-01 20:00,") && lines[1].ends_with("example.org,,Bus"), "{csv}");
    assert!(lines.len() == 3 && lines[2].ends_with(",Vegan,Bus"), "{csv}");
    assert!(club.file(&format!("{path}xlsx")).await.starts_with("PK"));
    assert_eq!(club.file("orders.csv?each=ticket").await.matches("Vegan").count(), 1);
}

#[tokio::test]
async fn a_pasted_guest_list_is_previewed_and_adds_nobody_twice() {
    let club = Club::open().await;
    let path = format!("showtimes/{}/guest-list", club.fixture.showtime);
    let text =
        "Ada Lovelace, 2\r\n\nBen Okri\t3\nCy Twombly +1\n4 x Dee Dee\nEve\nada lovelace;1\n17\nFat Band, 45\nGus (0)";
    let mut body = json!({"text": text.replace("4 x", "4x"), "reason": "Band", "area": "GA", "preview": true});
    let preview = call(&club.node, "POST", &path, &body).await.expect(200);
    let read = preview["lines"].as_array().unwrap().iter().map(|line| {
        format!("{} {} {}", line["name"].as_str().unwrap(), line["tickets"], line["outcome"].as_str().unwrap())
    });
    assert_eq!(
        read.collect::<Vec<_>>().join(", "),
        "Ada Lovelace 2 added, Ben Okri 3 added, Cy Twombly 2 added, Dee Dee 4 added, Eve 1 added, \
         ada lovelace 1 listed, 17 1 unreadable, Fat Band 45 no_room, Gus 0 unreadable"
    );
    assert_eq!(club.attendees("").await["total"], 0);
    for (text, expected) in [
        ("- Lisa plus 1", json!(["Lisa", 2, "added"])),
        ("12. Dr. No (2)", json!(["Dr. No", 2, "added"])),
        ("Big Crew +90", json!(["Big Crew", 91, "no_room"])),
    ] {
        let alone = json!({"text": text, "reason": "Band", "preview": true});
        let line = call(&club.node, "POST", &path, &alone).await.expect(200)["lines"][0].take();
        assert_eq!(json!([line["name"], line["tickets"], line["outcome"]]), expected);
    }

    body["preview"] = json!(false);
    assert_eq!(call(&club.node, "POST", &path, &body).await.expect(200), preview);
    body["text"] = json!("Eve\nFay");
    let again = call(&club.node, "POST", &path, &body).await.expect(200);
    assert_eq!(column(&again["lines"], "outcome"), json!(["listed", "added"]));
    assert_eq!(get(&club.node, &path).await["items"][0]["reason"], "Band");
    let ben = club.attendees("&q=okri").await;
    assert_eq!(json!([ben["total"], club.scan(&ben["items"][0]["number"]).await["name"]]), json!([3, "Ben Okri"]));
}

#[tokio::test]
async fn a_sale_lets_its_people_in_and_a_wrong_admission_counts_nowhere() {
    let club = Club::open().await;
    let order = club.sell(json!({"let_in": club.fixture.showtime})).await;
    assert!(order["tickets"][1]["inside_since"].is_string() && club.came().await == 2, "{order}");
    let ticket = format!("tickets/{}", id(&order["tickets"][0]));
    let undo = async || club.node.staff("DELETE", &format!("/api/v1/{ticket}/admission"), &Value::Null).await;
    assert_eq!(undo().await.status, 204);
    assert_eq!(undo().await.expect(409)["reason"], "not-admitted");
    assert_eq!(json!([club.came().await, club.attendees("").await["arrived"]]), json!([1, 1]));
    assert_eq!(column(&get(&club.node, &format!("{ticket}/scans")).await["items"], "verdict"), json!(["undone"]));
    assert_eq!(club.scan(&order["tickets"][0]["number"]).await["verdict"], "admitted");
}

#[tokio::test]
async fn the_old_number_of_a_ticket_that_was_reissued_or_taken_back_does_not_admit() {
    let club = Club::open().await;
    let (node, order) = (&club.node, club.sell(Value::Null).await);
    let [stolen, given] = [0, 1].map(|nth| id(&order["tickets"][nth]));
    call(node, "POST", &format!("orders/{}/reissue", id(&order)), &json!({"tickets": [stolen]})).await.expect(200);
    call(node, "POST", &format!("tickets/{given}/transfer"), &json!({"name": "Uma"})).await.expect(200);
    let now = call(node, "DELETE", &format!("tickets/{given}/transfer"), &Value::Null).await.expect(200);
    for nth in [0, 1] {
        assert_eq!(club.scan(&order["tickets"][nth]["number"]).await["verdict"], "replaced");
        assert_eq!(club.scan(&now["tickets"][nth]["number"]).await["verdict"], "admitted");
    }
}

#[tokio::test]
async fn no_earlier_number_admits_after_a_whole_order_was_reissued_twice() {
    let club = Club::open().await;
    let mut orders = vec![club.sell(Value::Null).await];
    for _ in 0..2 {
        orders.push(
            call(&club.node, "POST", &format!("orders/{}/reissue", id(&orders[0])), &json!({})).await.expect(200),
        );
    }
    for (order, verdict) in orders.iter().zip(["replaced", "replaced", "admitted"]) {
        for ticket in order["tickets"].as_array().unwrap() {
            assert_eq!(club.scan(&ticket["number"]).await["verdict"], verdict);
        }
    }
}
