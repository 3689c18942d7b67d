//! Managing orders at the box office: what staff and buyers can change, and who sees what.

use serde_json::{Value, json};

use crate::support::{Fixture, Node, TestResponse, id};

#[tokio::test]
async fn staff_change_orders_and_buyers_their_names() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let buyer = json!({"name": "Ada", "email": "ada@example.org", "phone": "1"});
    let body = json!({"holds": [id(&hold)], "buyer": buyer, "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let (path, token) = (format!("/api/v1/orders/{}", id(&order)), hold["token"].as_str().unwrap());

    let edit = json!({"buyer": {"email": "bea@example.org", "phone": null}, "note": "sits in a wheelchair"});
    let updated = node.staff("PATCH", &path, &edit).await.expect(200);
    assert_eq!(updated["buyer"], json!({"name": "Ada", "email": "bea@example.org"}));
    assert_eq!(updated["note"], "sits in a wheelchair");
    let steps = |order: &Value| -> Vec<String> {
        order["history"].as_array().unwrap().iter().map(|step| step["step"].as_str().unwrap().to_owned()).collect()
    };
    assert_eq!(steps(&updated), ["placed", "paid", "buyer_changed", "note_changed"]);
    assert!(updated["history"][3]["by"].as_str().unwrap().starts_with("key_"), "{updated}");
    // Staff see the name of the actor; buyers do not.
    let read = node.staff("GET", &path, &Value::Null).await.expect(200);
    assert_eq!(read["history"][3]["by_name"], "first key");
    let buyer_view = node.with_token(token, "GET", &path, &Value::Null).await.expect(200);
    assert!(buyer_view["history"].as_array().unwrap().iter().all(|step| step["by_name"].is_null()), "{buyer_view}");

    // Staff can find the order with each filter.
    let placed = updated["placed_at"].as_str().unwrap();
    let later = "2999-01-01T00:00:00Z";
    for (query, expected_count) in [
        ("email=%20BEA@example.org".to_owned(), 1),
        ("email=example.org".to_owned(), 0),
        ("buyer=ADA".to_owned(), 1),
        ("note=Wheelchair&state=paid".to_owned(), 1),
        ("note=crutches".to_owned(), 0),
        (format!("event={}&showtime={}", fixture.event, fixture.showtime), 1),
        (format!("event={}", fixture.event.replace("evt_0", "evt_1")), 0),
        (format!("placed_from={placed}&placed_until={later}"), 1),
        (format!("placed_until={placed}"), 0),
        (format!("placed_from={later}"), 0),
    ] {
        let page = node.staff("GET", &format!("/api/v1/orders?{query}"), &Value::Null).await.expect(200);
        assert_eq!(page["items"].as_array().unwrap().len(), expected_count, "{query}: {page}");
        assert_eq!(page["next_cursor"], Value::Null, "{query}");
    }
    for wrong in ["placed_from=yesterday", "event=sht_1", "nobody=1"] {
        node.staff("GET", &format!("/api/v1/orders?{wrong}"), &Value::Null).await.problem(400, "malformed-request");
    }

    let table = |response: &TestResponse| -> Vec<String> {
        String::from_utf8(response.body.clone()).unwrap().lines().skip(1).map(str::to_owned).collect()
    };
    let csv = node.staff("GET", "/api/v1/orders.csv?note=wheelchair", &Value::Null).await;
    assert_eq!((csv.status.as_u16(), csv.header("content-type")), (200, "text/csv; charset=utf-8; header=present"));
    let lines = table(&csv);
    assert_eq!(lines.len(), 1, "{lines:?}");
    let end = format!(",sits in a wheelchair,{},,", updated["booking_reference"].as_str().unwrap());
    assert!(lines[0].starts_with(id(&updated).as_str()) && lines[0].ends_with(&end), "{lines:?}");
    let failed = node.staff("GET", "/api/v1/orders.csv?state=failed", &Value::Null).await;
    assert!(table(&failed).is_empty());
    node.staff("GET", "/api/v1/orders.csv?limit=5", &Value::Null).await.problem(400, "malformed-request");
    node.buyer("GET", "/api/v1/orders.csv", &Value::Null).await.problem(401, "token-missing");
    node.with_token(token, "GET", "/api/v1/orders.csv", &Value::Null).await.problem(403, "role-required");

    // The buyer cannot see the note, and can change neither the note nor the e-mail address.
    let buyer_view = node.with_token(token, "PATCH", &path, &json!({"buyer": {"name": "Bea"}})).await.expect(200);
    assert_eq!((buyer_view["buyer"]["name"].as_str(), buyer_view.get("note")), (Some("Bea"), None));
    assert_eq!(steps(&buyer_view), ["placed", "paid", "buyer_changed", "buyer_changed"]);
    assert_eq!(node.with_token(token, "GET", &path, &Value::Null).await.expect(200), buyer_view);
    for edit in [json!({"note": "n"}), json!({"buyer": {"email": "e@example.org"}})] {
        node.with_token(token, "PATCH", &path, &edit).await.problem(403, "role-required");
    }
    node.staff("PATCH", &path, &json!({"buyer": {"name": ""}})).await.problem(422, "rule-violated");
    node.staff("PATCH", &path, &json!({"notes": "n"})).await.problem(400, "malformed-request");

    // `If-Match` rejects an update of a stale version.
    let read = node.staff("GET", &path, &Value::Null).await;
    let authorization = format!("Bearer {}", node.key);
    let headers = [("authorization", authorization.as_str()), ("if-match", read.header("etag"))];
    node.request("PATCH", &path, &headers, &json!({"note": "a"})).await.expect(200);
    node.request("PATCH", &path, &headers, &json!({"note": "b"})).await.problem(412, "precondition-failed");

    let stranger = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-3"]})).await.expect(201);
    let stranger = stranger["token"].as_str().unwrap();
    node.with_token(stranger, "PATCH", &path, &edit).await.problem(404, "not-found");
    node.buyer("PATCH", &path, &edit).await.problem(401, "token-missing");
}

#[tokio::test]
async fn orders_are_sorted_oldest_or_newest_first() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let mut placed = Vec::new();
    for place in ["1-1", "2-1", "1-5"] {
        let hold = node.staff("POST", &fixture.holds_path(), &json!({"places": [place]})).await.expect(201);
        let body = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
        placed.push(id(&node.staff("POST", "/api/v1/orders", &body).await.expect(201)));
    }
    // Orders placed in the same millisecond are sorted by id.
    placed.sort();
    let newest: Vec<String> = placed.iter().rev().cloned().collect();
    let showtime_filter = format!("&showtime={}", fixture.showtime);
    for (sort, expected) in [("", &placed), ("&sort=oldest", &placed), ("&sort=newest", &newest)] {
        for filter in ["", showtime_filter.as_str()] {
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
async fn staff_look_up_who_has_a_seat_and_release_a_hold() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let hold =
        async |places: Value| node.buyer("POST", &fixture.holds_path(), &json!({"places": places})).await.expect(201);
    let (first, second, third) =
        (hold(json!(["1-1", "1-2"])).await, hold(json!(["2-2"])).await, hold(json!(["2-4"])).await);
    // Holds placed in the same millisecond are sorted by id.
    let mut both = [(id(&second), "2-2"), (id(&third), "2-4")];
    both.sort();
    let body = json!({"holds": [id(&first)], "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let orders = format!("/api/v1/orders?showtime={}&place", fixture.showtime);
    let ids = async |path: &str| -> Vec<String> {
        let page = node.staff("GET", path, &Value::Null).await.expect(200);
        page["items"].as_array().unwrap().iter().map(id).collect()
    };

    // A hold that became an order is no longer listed.
    assert_eq!(ids(&fixture.holds_path()).await, both.clone().map(|(id, _)| id));
    assert_eq!(ids(&format!("{}?place=2-4", fixture.holds_path())).await, [id(&third)]);
    assert_eq!(ids(&format!("{}?place=1-2", fixture.holds_path())).await, [""; 0]);
    assert_eq!(ids(&format!("{orders}=1-2")).await, [id(&order)]);
    assert_eq!(ids(&format!("{orders}=2-4")).await, [""; 0]);
    let page = node.staff("GET", &format!("{}?limit=1", fixture.holds_path()), &Value::Null).await.expect(200);
    assert_eq!((&page["items"][0]["places"][0]["id"], page["items"].as_array().unwrap().len()), (&json!(both[0].1), 1));
    let next = format!("{}?limit=1&cursor={}", fixture.holds_path(), page["next_cursor"].as_str().unwrap());
    let rest = node.staff("GET", &next, &Value::Null).await.expect(200);
    assert_eq!((id(&rest["items"][0]), &rest["next_cursor"]), (both[1].0.clone(), &Value::Null));
    assert!(rest["items"][0].get("token").is_none(), "{rest}");

    // Staff release a hold, and its owner sees that it was released.
    node.staff("DELETE", &format!("/api/v1/holds/{}", id(&third)), &Value::Null).await.expect(200);
    assert_eq!(ids(&fixture.holds_path()).await, [id(&second)]);
    let token = third["token"].as_str().unwrap();
    let released =
        node.with_token(token, "GET", &format!("/api/v1/holds/{}", id(&third)), &Value::Null).await.expect(200);
    assert_eq!(released["state"], "released");

    // Searching by a refunded seat no longer finds the order, but searching by its other seat does.
    let ticket = order["tickets"].as_array().unwrap().iter().find(|ticket| ticket["place"] == "1-2").unwrap();
    let refund = json!({"tickets": [id(ticket)]});
    node.staff("POST", &format!("/api/v1/orders/{}/refunds", id(&order)), &refund).await.expect(201);
    assert_eq!(ids(&format!("{orders}=1-2")).await, [""; 0]);
    assert_eq!(ids(&format!("{orders}=1-1")).await, [id(&order)]);

    for wrong in ["/api/v1/orders?place=1-1", &format!("{orders}=9-9"), &format!("{}?place=9-9", fixture.holds_path())]
    {
        node.staff("GET", wrong, &Value::Null).await.problem(400, "malformed-request");
    }
    node.buyer("GET", &fixture.holds_path(), &Value::Null).await.problem(401, "token-missing");
    node.with_token(token, "GET", &fixture.holds_path(), &Value::Null).await.problem(403, "role-required");
}
