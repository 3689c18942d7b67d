//! CSV exports of orders and tickets, both the localized form for spreadsheets and the machine-readable form.

use serde_json::{Value, json};

use crate::http::people::hold;
use crate::support::{Fixture, Node, id, plan, showtime};

/// Splits each line into cells. Assumes that no cell contains the separator.
fn cells<'a>(table: &'a str, separator: &str) -> Vec<Vec<&'a str>> {
    let lines = table.strip_suffix("\r\n").unwrap().split("\r\n");
    lines.map(|line| line.split(separator).collect()).collect()
}

#[tokio::test]
async fn spreadsheet_export_is_localized() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let (first, _) = hold(&node, &fixture, &["1-1", "1-2"]).await;
    let body = json!({"holds": [first], "payment": {"method": "box_office", "kind": "cash"},
        "buyer": {"name": "=1+1", "email": "ada@example.org", "phone": "+43 1"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let read = async |query: &str| {
        let response = node.staff("GET", &format!("/api/v1/orders.csv?{query}"), &Value::Null).await;
        assert_eq!(
            (response.status.as_u16(), response.header("content-type")),
            (200, "text/csv; charset=utf-8; header=present")
        );
        (response.header("content-disposition").to_owned(), String::from_utf8(response.body).unwrap())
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
        order["booking_reference"].as_str().unwrap(),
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
            assert_eq!(json!(line[16..]), json!([order["booking_reference"], order["tickets"][ticket]["number"]]));
        }
    }

    // Without a language, the export keeps its machine-readable format.
    let (_, plain) = read("").await;
    assert!(plain.starts_with("order,placed_at,state,name,") && plain.contains(",EUR,9300,0,2,2,"), "{plain}");
    for wrong in ["/api/v1/orders.csv?language=xx", "/api/v1/orders.csv?each=seat", "/api/v1/orders?language=de"] {
        node.staff("GET", wrong, &Value::Null).await.problem(400, "malformed-request");
    }
}

/// The rows of the ticket export, as objects keyed by column name.
async fn exported_tickets(node: &Node, key: &str, query: &str) -> Vec<Value> {
    let response = node.with_token(key, "GET", &format!("/api/v1/tickets.csv?{query}"), &Value::Null).await;
    assert_eq!((response.status.as_u16(), response.header("content-length")), (200, ""), "it is streamed");
    let table = String::from_utf8(response.body).unwrap();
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
async fn ticket_export_has_one_row_per_ticket() {
    let node = Node::start().await;
    let (fixture, other) = (Fixture::build(&node).await, Fixture::build(&node).await);
    let (here, there) = (hold(&node, &fixture, &["1-1", "1-2"]).await.0, hold(&node, &other, &["2-5"]).await.0);
    let order = node.staff("POST", "/api/v1/orders", &sale(&[&here, &there])).await.expect(201);
    let tickets = [0, 1, 2].map(|nth| id(&order["tickets"][nth]));
    let refund = json!({"tickets": [tickets[1]]});
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&order)), &refund).await.expect(201);
    let first = node.staff("GET", &format!("/api/v1/tickets/{}", tickets[0]), &Value::Null).await.expect(200);

    let all = exported_tickets(&node, &node.key, "").await;
    let expected = json!({"ticket": tickets[0], "state": "valid", "order": id(&order), "order_state": "partly_refunded",
        "placed_at": order["placed_at"], "event": fixture.event, "title": "Play", "showtime": fixture.showtime,
        "starts_at": first["starts_at"], "place": "1-1", "area": "", "label": "Hall 1-1", "tier": "t1", "ticket_type": "",
        "currency": "EUR", "price_minor": "4650", "name": "'=1+1", "email": "ada@example.org", "holder_name": "",
        "holder_email": "", "inside_since": "", "code": first["code"],
        "booking_reference": order["booking_reference"], "number": first["number"], "ticket_name": "'=1+1"});
    assert_eq!(all[0], expected);
    assert_eq!((&all[1]["state"], &all[1]["code"]), (&json!("void"), &json!("")));
    for (query, expected_tickets) in [
        (String::new(), &tickets[..]),
        (format!("showtime={}", fixture.showtime), &tickets[..2]),
        (format!("event={}", other.event), &tickets[2..]),
        (format!("showtime={}&place=1-1", fixture.showtime), &tickets[..1]),
        ("state=paid".to_owned(), &[]),
    ] {
        let lines = exported_tickets(&node, &node.key, &query).await;
        assert_eq!(
            lines.iter().map(|line| line["ticket"].as_str().unwrap()).collect::<Vec<_>>(),
            expected_tickets,
            "{query}"
        );
    }

    let read_key = node.staff("POST", "/api/v1/keys", &json!({"name": "books", "scopes": ["read"]})).await.expect(201);
    let read = exported_tickets(&node, read_key["secret"].as_str().unwrap(), "").await;
    assert!(read.len() == 3 && read.iter().all(|line| line["code"] == ""), "{read:?}");
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    assert!(
        exported_tickets(&node, created["key"].as_str().unwrap(), &format!("showtime={}", fixture.showtime))
            .await
            .is_empty()
    );
    node.buyer("GET", "/api/v1/tickets.csv", &Value::Null).await.problem(401, "token-missing");
}

#[tokio::test]
async fn chunked_export_has_every_ticket_once() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let mut large = plan();
    large["zones"][0]["areas"][0]["capacity"] = json!(1_000);
    let large = id(&node.staff("POST", &format!("/api/v1/venues/{}/plans", fixture.venue), &large).await.expect(201));
    let showtimes = format!("/api/v1/events/{}/showtimes", fixture.event);
    let showtime = id(&node.staff("POST", &showtimes, &showtime(&large)).await.expect(201));
    let holds = Fixture { showtime, ..fixture }.holds_path();
    let mut sold = Vec::new();
    // More orders than the export scans in one chunk.
    for _ in 0..260 {
        let hold = node.staff("POST", &holds, &json!({"areas": [{"area": "GA", "quantity": 1}]})).await.expect(201);
        let order = node.staff("POST", "/api/v1/orders", &sale(&[&id(&hold)])).await.expect(201);
        sold.push(order["tickets"][0]["id"].clone());
    }
    for query in ["", "sort=newest"] {
        let lines = exported_tickets(&node, &node.key, query).await;
        assert_eq!(lines.iter().map(|line| line["ticket"].clone()).collect::<Vec<_>>(), sold, "{query}");
        sold.reverse();
    }
}
