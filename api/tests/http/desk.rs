//! Orders at the desk, from outside: what staff and buyers change, and who sees what.

use serde_json::{Value, json};

use crate::support::{Answer, House, Node, id};

#[tokio::test]
async fn staff_change_orders_and_buyers_their_names() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let hold = node.buyer("POST", &house.holds(), &json!({"places": ["1-1"]})).await.expect(201);
    let buyer = json!({"name": "Ada", "email": "ada@example.org", "phone": "1"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let (path, token) = (format!("/api/v1/orders/{}", id(&order)), hold["token"].as_str().unwrap());

    let edit = json!({"buyer": {"email": "bea@example.org", "phone": null}, "note": "sits in a wheelchair"});
    let now = node.staff("PATCH", &path, &edit).await.expect(200);
    assert_eq!(now["buyer"], json!({"name": "Ada", "email": "bea@example.org"}));
    assert_eq!(now["note"], "sits in a wheelchair");
    let steps = |order: &Value| -> Vec<String> {
        order["history"].as_array().unwrap().iter().map(|step| step["step"].as_str().unwrap().to_owned()).collect()
    };
    assert_eq!(steps(&now), ["placed", "paid", "buyer_changed", "note_changed"]);
    assert!(now["history"][3]["by"].as_str().unwrap().starts_with("key_"), "{now}");
    // Staff who read it are told who that is; buyers are not.
    let read = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(read["history"][3]["by_name"], "first key");
    let theirs = node.with(token, "GET", &path, &Value::Null).await.expect(200);
    assert!(theirs["history"].as_array().unwrap().iter().all(|step| step["by_name"].is_null()), "{theirs}");

    // Staff find it by whatever they know of it.
    let placed = now["placed_at"].as_str().unwrap();
    let later = "2999-01-01T00:00:00Z";
    for (query, found) in [
        ("email=%20BEA@example.org".to_owned(), 1),
        ("email=example.org".to_owned(), 0),
        ("buyer=ADA".to_owned(), 1),
        ("note=Wheelchair&state=paid".to_owned(), 1),
        ("note=crutches".to_owned(), 0),
        (format!("event={}&showtime={}", house.event, house.showtime), 1),
        (format!("event={}", house.event.replace("evt_0", "evt_1")), 0),
        (format!("placed_from={placed}&placed_until={later}"), 1),
        (format!("placed_until={placed}"), 0),
        (format!("placed_from={later}"), 0),
    ] {
        let page = node.staff("GET", &format!("/api/v1/orders?{query}"), &Value::Null).await.expect(200);
        assert_eq!(page["items"].as_array().unwrap().len(), found, "{query}: {page}");
        assert_eq!(page["next_cursor"], Value::Null, "{query}");
    }
    for wrong in ["placed_from=yesterday", "event=sht_1", "nobody=1"] {
        node.staff("GET", &format!("/api/v1/orders?{wrong}"), &Value::Null).await.problem(400, "malformed-request");
    }

    let table = |answer: &Answer| -> Vec<String> {
        String::from_utf8(answer.body.clone()).unwrap().lines().skip(1).map(str::to_owned).collect()
    };
    let csv = node.staff("GET", "/api/v1/orders.csv?note=wheelchair", &Value::Null).await;
    assert_eq!((csv.status.as_u16(), csv.header("content-type")), (200, "text/csv; charset=utf-8; header=present"));
    let lines = table(&csv);
    assert_eq!(lines.len(), 1, "{lines:?}");
    assert!(lines[0].starts_with(id(&now).as_str()) && lines[0].ends_with(",sits in a wheelchair"), "{lines:?}");
    let failed = node.staff("GET", "/api/v1/orders.csv?state=failed", &Value::Null).await;
    assert!(table(&failed).is_empty());
    node.staff("GET", "/api/v1/orders.csv?limit=5", &Value::Null).await.problem(400, "malformed-request");
    node.buyer("GET", "/api/v1/orders.csv", &Value::Null).await.problem(401, "token-missing");
    node.with(token, "GET", "/api/v1/orders.csv", &Value::Null).await.problem(403, "role-required");

    // The buyer sees nothing of the note, and changes neither it nor the address.
    let theirs = node.with(token, "PATCH", &path, &json!({"buyer": {"name": "Bea"}})).await.expect(200);
    assert_eq!((theirs["buyer"]["name"].as_str(), theirs.get("note")), (Some("Bea"), None));
    assert_eq!(steps(&theirs), ["placed", "paid", "buyer_changed", "buyer_changed"]);
    assert_eq!(node.with(token, "GET", &path, &Value::Null).await.expect(200), theirs);
    for edit in [json!({"note": "n"}), json!({"buyer": {"email": "e@example.org"}})] {
        node.with(token, "PATCH", &path, &edit).await.problem(403, "role-required");
    }
    node.staff("PATCH", &path, &json!({"buyer": {"name": ""}})).await.problem(422, "rule-violated");
    node.staff("PATCH", &path, &json!({"notes": "n"})).await.problem(400, "malformed-request");

    // Only of the version that was read.
    let read = node.staff("GET", &path, &Value::Null).await;
    let authorization = format!("Bearer {}", node.key);
    let headers = [("authorization", authorization.as_str()), ("if-match", read.header("etag"))];
    node.ask("PATCH", &path, &headers, &json!({"note": "a"})).await.expect(200);
    node.ask("PATCH", &path, &headers, &json!({"note": "b"})).await.problem(412, "precondition-failed");

    let stranger = node.buyer("POST", &house.holds(), &json!({"places": ["1-3"]})).await.expect(201);
    let stranger = stranger["token"].as_str().unwrap();
    node.with(stranger, "PATCH", &path, &edit).await.problem(404, "not-found");
    node.buyer("PATCH", &path, &edit).await.problem(401, "token-missing");
}

#[tokio::test]
async fn orders_are_listed_the_oldest_or_the_newest_first() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let mut placed = Vec::new();
    for place in ["1-1", "2-1", "1-5"] {
        let hold = node.staff("POST", &house.holds(), &json!({"places": [place]})).await.expect(201);
        let body = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
        placed.push(id(&node.staff("POST", "/api/v1/orders", &body).await.expect(201)));
    }
    // Two of the same millisecond are in the order of their ids.
    placed.sort();
    let newest: Vec<String> = placed.iter().rev().cloned().collect();
    let of_showtime = format!("&showtime={}", house.showtime);
    for (sort, expected) in [("", &placed), ("&sort=oldest", &placed), ("&sort=newest", &newest)] {
        for filter in ["", of_showtime.as_str()] {
            let (mut found, mut cursor) = (Vec::new(), String::new());
            loop {
                let path = format!("/api/v1/orders?limit=1{sort}{filter}{cursor}");
                let page = node.staff("GET", &path, &Value::Null).await.expect(200);
                found.extend(page["items"].as_array().unwrap().iter().map(id));
                let Some(next) = page["next_cursor"].as_str() else { break };
                cursor = format!("&cursor={next}");
            }
            assert_eq!(&found, expected, "{sort}{filter}");
        }
    }
    node.staff("GET", "/api/v1/orders?sort=best", &Value::Null).await.problem(400, "malformed-request");
    node.staff("GET", "/api/v1/invoices?sort=newest", &Value::Null).await.problem(400, "malformed-request");
}

#[tokio::test]
async fn staff_learn_who_has_a_seat_and_end_a_hold() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let hold = async |places: Value| node.buyer("POST", &house.holds(), &json!({"places": places})).await.expect(201);
    let (first, second, third) =
        (hold(json!(["1-1", "1-2"])).await, hold(json!(["2-2"])).await, hold(json!(["2-4"])).await);
    // Two of the same millisecond are in the order of their ids.
    let mut both = [(id(&second), "2-2"), (id(&third), "2-4")];
    both.sort();
    let body = json!({"holds": [id(&first)], "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let orders = format!("/api/v1/orders?showtime={}&place", house.showtime);
    let ids = async |path: &str| -> Vec<String> {
        let page = node.staff("GET", path, &Value::Null).await.expect(200);
        page["items"].as_array().unwrap().iter().map(id).collect()
    };

    // What an order has taken over is no hold any more.
    assert_eq!(ids(&house.holds()).await, both.clone().map(|(id, _)| id));
    assert_eq!(ids(&format!("{}?place=2-4", house.holds())).await, [id(&third)]);
    assert_eq!(ids(&format!("{}?place=1-2", house.holds())).await, [""; 0]);
    assert_eq!(ids(&format!("{orders}=1-2")).await, [id(&order)]);
    assert_eq!(ids(&format!("{orders}=2-4")).await, [""; 0]);
    let page = node.staff("GET", &format!("{}?limit=1", house.holds()), &Value::Null).await.expect(200);
    assert_eq!((&page["items"][0]["places"][0]["id"], page["items"].as_array().unwrap().len()), (&json!(both[0].1), 1));
    let next = format!("{}?limit=1&cursor={}", house.holds(), page["next_cursor"].as_str().unwrap());
    let rest = node.staff("GET", &next, &Value::Null).await.expect(200);
    assert_eq!((id(&rest["items"][0]), &rest["next_cursor"]), (both[1].0.clone(), &Value::Null));
    assert!(rest["items"][0].get("token").is_none(), "{rest}");

    // Staff end it; the seat is free, and who held it is told.
    node.staff("DELETE", &format!("/api/v1/holds/{}", id(&third)), &Value::Null).await.expect(200);
    assert_eq!(ids(&house.holds()).await, [id(&second)]);
    let token = third["token"].as_str().unwrap();
    let told = node.with(token, "GET", &format!("/api/v1/holds/{}", id(&third)), &Value::Null).await.expect(200);
    assert_eq!(told["state"], "released");

    // A refunded ticket's seat is nobody's, though its order has others.
    let ticket = order["tickets"].as_array().unwrap().iter().find(|ticket| ticket["place"] == "1-2").unwrap();
    let refund = json!({"tickets": [id(ticket)]});
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&order)), &refund).await.expect(201);
    assert_eq!(ids(&format!("{orders}=1-2")).await, [""; 0]);
    assert_eq!(ids(&format!("{orders}=1-1")).await, [id(&order)]);

    for wrong in ["/api/v1/orders?place=1-1", &format!("{orders}=9-9"), &format!("{}?place=9-9", house.holds())] {
        node.staff("GET", wrong, &Value::Null).await.problem(400, "malformed-request");
    }
    node.buyer("GET", &house.holds(), &Value::Null).await.problem(401, "token-missing");
    node.with(token, "GET", &house.holds(), &Value::Null).await.problem(403, "role-required");
}
