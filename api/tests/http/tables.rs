//! Orders and tickets as tables: for people with a spreadsheet, and for programs.

use serde_json::{Value, json};

use crate::people::hold;
use crate::support::{House, Node, id, plan, showtime};

/// The cells of each line; none here has a separator within.
fn cells<'a>(table: &'a str, separator: &str) -> Vec<Vec<&'a str>> {
    let lines = table.strip_suffix("\r\n").unwrap().split("\r\n");
    lines.map(|line| line.split(separator).collect()).collect()
}

#[tokio::test]
async fn a_table_for_people_opens_in_their_language() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let (first, _) = hold(&node, &house, &["1-1", "1-2"]).await;
    let body = json!({"holds": [first], "payment": {"method": "box_office", "kind": "cash"},
        "buyer": {"name": "=1+1", "email": "ada@example.org", "phone": "+43 1"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let read = async |query: &str| {
        let answer = node.staff("GET", &format!("/api/v1/orders.csv?{query}"), &Value::Null).await;
        assert_eq!(
            (answer.status.as_u16(), answer.header("content-type")),
            (200, "text/csv; charset=utf-8; header=present")
        );
        (answer.header("content-disposition").to_owned(), String::from_utf8(answer.body).unwrap())
    };

    let (file, english) = read("language=en-GB").await;
    assert!(
        file.contains("\"orders.csv\"") && english.starts_with("\u{feff}Order,Ordered,State,Name,"),
        "{file} {english}"
    );
    let english = english.replace("\"Hall 1-1, Hall 1-2\"", "PLACES");
    let lines = cells(&english, ",");
    let [_, line] = &lines[..] else { panic!("{english}") };
    let expected = [
        "Paid",
        "'=1+1",
        "ada@example.org",
        "'+43 1",
        "Cash",
        "Play",
        "2099-01-01 20:00",
        "PLACES",
        "2",
        "2",
        "EUR",
        "93.00",
        "0.00",
        "",
        "",
    ];
    assert_eq!((line[0], &line[2..]), (id(&order).as_str(), &expected[..]));
    assert_eq!(line[1].len(), "2099-01-01 20:00".len(), "{}", line[1]);

    for (language, state) in [("de", "Bezahlt"), ("fr", "Payée"), ("tr", "Ödendi")] {
        let (file, table) = read(&format!("language={language}&each=ticket")).await;
        assert!(file.contains("\"tickets.csv\"") && table.starts_with('\u{feff}'), "{file} {table}");
        let lines = cells(&table, ";");
        assert_eq!(lines.len(), 3, "{table}");
        for (line, (ticket, place)) in lines[1..].iter().zip([(0, "Hall 1-1"), (1, "Hall 1-2")]) {
            assert_eq!((line[1], line[3]), (order["tickets"][ticket]["id"].as_str().unwrap(), state));
            assert_eq!(line[8..14], ["Play", "2099-01-01 20:00", place, "All", "EUR", "46,50"]);
        }
    }

    // What programs read is as it was.
    let (_, plain) = read("").await;
    assert!(plain.starts_with("order,placed_at,state,name,") && plain.contains(",EUR,9300,0,2,2,"), "{plain}");
    for wrong in ["/api/v1/orders.csv?language=xx", "/api/v1/orders.csv?each=seat", "/api/v1/orders?language=de"] {
        node.staff("GET", wrong, &Value::Null).await.problem(400, "malformed-request");
    }
}

/// The lines of the export of tickets, as objects by the names of the columns.
async fn exported(node: &Node, key: &str, query: &str) -> Vec<Value> {
    let answer = node.with(key, "GET", &format!("/api/v1/tickets.csv?{query}"), &Value::Null).await;
    assert_eq!((answer.status.as_u16(), answer.header("content-length")), (200, ""), "it is streamed");
    let table = String::from_utf8(answer.body).unwrap();
    let lines = cells(&table, ",");
    let named = |line: &Vec<&str>| {
        assert_eq!(line.len(), lines[0].len(), "{line:?}");
        lines[0].iter().zip(line).map(|(name, cell)| (*name, cell.trim_matches('"'))).collect()
    };
    lines[1..].iter().map(named).collect()
}

fn sale(holds: &[&str]) -> Value {
    json!({"holds": holds, "payment": {"method": "box_office", "kind": "cash"},
        "buyer": {"name": "=1+1", "email": "ada@example.org"}})
}

#[tokio::test]
async fn the_export_of_tickets_has_a_line_for_each() {
    let node = Node::start().await;
    let (house, other) = (House::build(&node).await, House::build(&node).await);
    let (here, there) = (hold(&node, &house, &["1-1", "1-2"]).await.0, hold(&node, &other, &["2-5"]).await.0);
    let order = node.staff("POST", "/api/v1/orders", &sale(&[&here, &there])).await.expect(201);
    let tickets = [0, 1, 2].map(|nth| id(&order["tickets"][nth]));
    let refund = json!({"tickets": [tickets[1]]});
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&order)), &refund).await.expect(201);
    let first = node.staff("GET", &format!("/api/v1/tickets/{}", tickets[0]), &Value::Null).await.expect(200);

    let all = exported(&node, &node.key, "").await;
    let expected = json!({"ticket": tickets[0], "state": "valid", "order": id(&order), "order_state": "partly_refunded",
        "placed_at": order["placed_at"], "event": house.event, "title": "Play", "showtime": house.showtime,
        "starts_at": first["starts_at"], "place": "1-1", "area": "", "label": "Hall 1-1", "tier": "t1", "ticket_type": "",
        "currency": "EUR", "price_minor": "4650", "name": "'=1+1", "email": "ada@example.org", "holder_name": "",
        "holder_email": "", "inside_since": "", "code": first["code"]});
    assert_eq!(all[0], expected);
    assert_eq!((&all[1]["state"], &all[1]["code"]), (&json!("void"), &json!("")));
    for (query, found) in [
        (String::new(), &tickets[..]),
        (format!("showtime={}", house.showtime), &tickets[..2]),
        (format!("event={}", other.event), &tickets[2..]),
        (format!("showtime={}&place=1-1", house.showtime), &tickets[..1]),
        ("state=paid".to_owned(), &[]),
    ] {
        let lines = exported(&node, &node.key, &query).await;
        assert_eq!(lines.iter().map(|line| line["ticket"].as_str().unwrap()).collect::<Vec<_>>(), found, "{query}");
    }

    let reads = node.staff("POST", "/api/v1/keys", &json!({"name": "books", "scopes": ["read"]})).await.expect(201);
    let read = exported(&node, reads["secret"].as_str().unwrap(), "").await;
    assert!(read.len() == 3 && read.iter().all(|line| line["code"] == ""), "{read:?}");
    let made = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    assert!(exported(&node, made["key"].as_str().unwrap(), &format!("showtime={}", house.showtime)).await.is_empty());
    node.buyer("GET", "/api/v1/tickets.csv", &Value::Null).await.problem(401, "token-missing");
}

#[tokio::test]
async fn an_export_in_many_pieces_has_every_ticket_once() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let mut large = plan();
    large["zones"][0]["areas"][0]["capacity"] = json!(1_000);
    let large = id(&node.staff("POST", &format!("/api/v1/venues/{}/plans", house.venue), &large).await.expect(201));
    let showtimes = format!("/api/v1/events/{}/showtimes", house.event);
    let showtime = id(&node.staff("POST", &showtimes, &showtime(&large)).await.expect(201));
    let holds = House { showtime, ..house }.holds();
    let mut sold = Vec::new();
    // More orders than are looked for at a time.
    for _ in 0..260 {
        let hold = node.staff("POST", &holds, &json!({"areas": [{"area": "GA", "quantity": 1}]})).await.expect(201);
        let order = node.staff("POST", "/api/v1/orders", &sale(&[&id(&hold)])).await.expect(201);
        sold.push(order["tickets"][0]["id"].clone());
    }
    for query in ["", "sort=newest"] {
        let lines = exported(&node, &node.key, query).await;
        assert_eq!(lines.iter().map(|line| line["ticket"].clone()).collect::<Vec<_>>(), sold, "{query}");
        sold.reverse();
    }
}
