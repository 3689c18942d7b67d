//! Creating series of showtimes, migrating them to another plan, postponing them, and checking events before
//! publication.

use serde_json::{Value, json};

use crate::support::{Fixture, Node, id, plan, showtime};

fn series_template(plan: &str) -> Value {
    let mut body = showtime(plan);
    body.as_object_mut().unwrap().remove("starts_at");
    body
}

#[tokio::test]
async fn a_series_is_created_atomically_from_a_rule() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/events/{}/showtimes/series", fixture.event);
    let body = json!({"showtime": series_template(&fixture.plan), "duration_minutes": 120, "sales_end_minutes_before": 30,
        "rule": {"from": "2098-03-28", "until": "2098-03-31", "times": ["20:00", "02:30"], "except": ["2098-03-29", "2098-05-01"]},
        "extra": ["2098-04-05T15:00"]});
    let preview = node.staff("POST", &format!("{path}?preview=true"), &body).await.expect(200);
    let starts = |response: &Value| -> Vec<String> {
        let all = response["showtimes"].as_array().unwrap();
        all.iter().map(|s| s["local_starts_at"].as_str().unwrap().to_owned()).collect()
    };
    let expected = [
        "2098-03-28T02:30:00+01:00",
        "2098-03-28T20:00:00+01:00",
        "2098-03-30T03:30:00+02:00",
        "2098-03-30T20:00:00+02:00",
        "2098-03-31T02:30:00+02:00",
        "2098-03-31T20:00:00+02:00",
        "2098-04-05T15:00:00+02:00",
    ];
    assert_eq!(starts(&preview), expected);
    assert_eq!(preview["adjusted"][0]["why"], "skipped");
    assert_eq!(preview["unused_exceptions"], json!(["2098-05-01"]));
    assert!(preview["showtimes"][0].get("id").is_none());
    let list_path = format!("/api/v1/events/{}/showtimes", fixture.event);
    let listed =
        async || node.staff("GET", &list_path, &Value::Null).await.expect(200)["items"].as_array().unwrap().len();
    assert_eq!(listed().await, 1);

    let authorization = format!("Bearer {}", node.key);
    let headers = [("authorization", authorization.as_str()), ("idempotency-key", "season")];
    let created = node.request("POST", &path, &headers, &body).await;
    assert_eq!(starts(&created.expect(201)), expected);
    assert_eq!(node.staff("POST", &path, &body).await.problem(409, "conflict")["reason"], "showtime-exists");
    assert_eq!(node.request("POST", &path, &headers, &body).await.body, created.body, "a repeat makes none");
    assert_eq!(listed().await, 8);
    let last = &created.json()["showtimes"][6];
    let read = node.buyer("GET", &format!("/api/v1/showtimes/{}", id(last)), &Value::Null).await.expect(200);
    assert_eq!(
        (&read["starts_at"], &read["ends_at"]),
        (&json!("2098-04-05T13:00:00.000Z"), &json!("2098-04-05T15:00:00.000Z"))
    );
    assert_eq!(read["on_sale_until"], "2098-04-05T12:30:00.000Z");
    assert_eq!(
        (&read["local_starts_at"], &read["zone"]),
        (&json!("2098-04-05T15:00:00+02:00"), &json!("Europe/Berlin"))
    );
    let holds = format!("/api/v1/showtimes/{}/holds", id(last));
    node.buyer("POST", &holds, &json!({"places": ["1-1"]})).await.expect(201);

    // At least one showtime's sale would end before it opens, so none of the series is created.
    let mut wrong = body.clone();
    wrong["allow_duplicates"] = json!(true);
    wrong["showtime"]["on_sale_from"] = json!("2098-04-05T12:45:00Z");
    node.staff("POST", &path, &wrong).await.problem(422, "rule-violated");
    wrong["showtime"]["starts_at"] = json!("2098-04-05T12:45:00Z");
    let refused = node.staff("POST", &path, &wrong).await.problem(400, "malformed-request");
    assert_eq!(refused["errors"][0]["pointer"], "/showtime/starts_at");
    let mut wrong = body.clone();
    wrong["showtime"]["price_tiers"][0]["price"]["amount"] = json!("much");
    let refused = node.staff("POST", &path, &wrong).await.problem(400, "malformed-request");
    assert_eq!(refused["errors"][0]["pointer"], "/showtime/price_tiers/0/price/amount");
    assert_eq!(listed().await, 8);

    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = other["key"].as_str().unwrap();
    for query in ["", "?preview=true"] {
        node.with_token(theirs, "POST", &format!("{path}{query}"), &body).await.problem(404, "not-found");
    }
    node.buyer("POST", &path, &body).await.problem(401, "token-missing");

    let in_second_hall = json!({"showtime": body["showtime"], "extra": body["extra"], "allow_duplicates": true});
    node.staff("POST", &path, &in_second_hall).await.expect(201);
}

#[tokio::test]
async fn plan_migration_keeps_tickets_holds_and_blocks() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let plans = format!("/api/v1/venues/{}/plans", fixture.venue);
    let authorization = format!("Bearer {}", node.key);
    let places = json!({"places": ["1-1", "1-2"], "areas": [{"area": "GA", "quantity": 3}]});
    let key_header = [("idempotency-key", "0123456789abcdef")];
    let first = node.request("POST", &fixture.holds_path(), &key_header, &places).await;
    let hold = first.expect(201);
    let order = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
    let order = id(&node.staff("POST", "/api/v1/orders", &order).await.expect(201));
    let another = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["2-10"]})).await.expect(201);
    let blocks = format!("/api/v1/showtimes/{}/blocks", fixture.showtime);
    fixture.block(&node, json!({"places": ["2-9"]})).await;

    // A plan with a new row in front, in which the first seat of the old first row is renumbered.
    let mut body = plan();
    let mut front = body["zones"][0]["rows"][0].clone();
    front["row_number"] = json!("0");
    for seat in front["seats"].as_array_mut().unwrap() {
        seat["seat_guid"] = json!(format!("0-{}", seat["seat_number"].as_str().unwrap()));
    }
    body["zones"][0]["rows"].as_array_mut().unwrap().insert(0, front);
    body["zones"][0]["rows"][1]["seats"][0]["seat_number"] = json!("1a");
    let new = id(&node.staff("POST", &plans, &body).await.expect(201));
    // A plan that lacks the sold, held and blocked places.
    body["zones"][0]["rows"][1]["seats"].as_array_mut().unwrap().remove(1);
    body["zones"][0]["rows"][2]["seats"].as_array_mut().unwrap().truncate(8);
    body["zones"][0]["areas"][0]["capacity"] = json!(2);
    let small = id(&node.staff("POST", &plans, &body).await.expect(201));

    let path = format!("/api/v1/showtimes/{}/plan", fixture.showtime);
    let preview = node.staff("POST", &path, &json!({"plan": small, "dry_run": true})).await.expect(200);
    assert_eq!(
        (&preview["possible"], &preview["lost_count"], &preview["unchanged"]),
        (&json!(false), &json!(3), &json!(0))
    );
    assert_eq!(preview["lost"][0], json!({"id": "1-2", "label": "Hall 1-2", "state": "sold"}));
    assert_eq!(preview["areas"], json!([{"id": "GA", "label": "Floor", "used": 3}]));
    let refused = node.staff("POST", &path, &json!({"plan": small})).await.problem(409, "conflict");
    assert_eq!(refused["lost"][2], json!({"id": "2-10", "label": "Hall 2-10"}));
    assert_eq!(refused["areas"], json!([{"id": "GA", "label": "Floor"}]));

    let preview = node.staff("POST", &path, &json!({"plan": new, "dry_run": true})).await.expect(200);
    assert_eq!(
        (&preview["possible"], &preview["moved_count"], &preview["unchanged"]),
        (&json!(true), &json!(1), &json!(3))
    );
    assert_eq!(preview["moved"][0]["to_label"], "Hall 1-1a");
    let geometry = format!("/api/v1/plans/{new}/geometry");
    node.buyer("GET", &geometry, &Value::Null).await.problem(404, "not-found");
    let moved = node.staff("POST", &path, &json!({"plan": new})).await.expect(200);
    assert_eq!(moved["plan"], json!(new));
    node.buyer("GET", &geometry, &Value::Null).await.expect(200);

    let seats = format!("/api/v1/showtimes/{}/seats", fixture.showtime);
    let seats = node.buyer("GET", &seats, &Value::Null).await.expect(200);
    assert_eq!(seats["states"], "000000000022000000000000000031");
    let bought = node.staff("GET", &format!("/api/v1/orders/{order}"), &Value::Null).await.expect(200);
    let labels: Vec<&str> =
        bought["tickets"].as_array().unwrap().iter().map(|t| t["label"].as_str().unwrap()).collect();
    assert_eq!(labels, ["Hall 1-1a", "Hall 1-2", "Floor", "Floor", "Floor"]);
    assert_eq!(bought["items"][0]["places"][0]["id"], "1-1");
    let token = another["token"].as_str().unwrap();
    let kept =
        node.with_token(token, "GET", &format!("/api/v1/holds/{}", id(&another)), &Value::Null).await.expect(200);
    assert_eq!(kept["places"][0]["label"], "Hall 2-10");
    node.with_token(token, "DELETE", &format!("/api/v1/holds/{}", id(&another)), &Value::Null).await.expect(200);
    let listed = node.staff("GET", &blocks, &Value::Null).await.expect(200);
    assert_eq!(listed["items"][0]["places"], json!([{"id": "2-9", "label": "Hall 2-9"}]));
    // A retry of a request from before the migration gets its original response.
    assert_eq!(node.request("POST", &fixture.holds_path(), &key_header, &places).await.body, first.body);
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["0-1", "2-10"]})).await.expect(201);

    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = Fixture::build_with(&node, other["key"].as_str().unwrap()).await;
    for dry_run in [true, false] {
        let mine = json!({"plan": fixture.plan, "dry_run": dry_run});
        node.with_token(other["key"].as_str().unwrap(), "POST", &path, &mine).await.problem(404, "not-found");
        let foreign = json!({"plan": theirs.plan, "dry_run": dry_run});
        node.request("POST", &path, &[("authorization", authorization.as_str())], &foreign)
            .await
            .problem(404, "not-found");
    }
}

#[tokio::test]
async fn a_postponed_showtime_is_off_sale_until_rescheduled() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/showtimes/{}", fixture.showtime);
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let body = json!({"state": "postponed", "reason": "The lead is ill."});
    let postponed = node.staff("PATCH", &path, &body).await.expect(200);
    assert_eq!((&postponed["state"], &postponed["reason"]), (&body["state"], &body["reason"]));
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-2"]})).await.problem(409, "not-on-sale");
    let body = json!({"state": "on_sale", "starts_at": "2099-02-01T19:00:00Z"});
    let moved = node.staff("PATCH", &path, &body).await.expect(200);
    assert_eq!(moved["moved_from"], "2099-01-01T19:00:00.000Z");
    assert_eq!(moved["local_starts_at"], "2099-02-01T20:00:00+01:00");
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-2"]})).await.expect(201);
}

#[tokio::test]
async fn missing_prices_block_publishing_and_other_gaps_are_advisory() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let created = node.staff("POST", "/api/v1/events", &json!({"title": "Next"})).await.expect(201);
    let path = format!("/api/v1/events/{}", id(&created));
    let mut free = showtime(&fixture.plan);
    free["price_tiers"][0]["categories"] = json!([]);
    let showtime_id = id(&node.staff("POST", &format!("{path}/showtimes"), &free).await.expect(201));
    let check = node.staff("GET", &format!("{path}/check"), &Value::Null).await.expect(200);
    let codes = |list: &Value| -> Vec<String> {
        list["missing"].as_array().unwrap().iter().map(|g| g["code"].as_str().unwrap().to_owned()).collect()
    };
    assert_eq!(check["publishable"], false);
    assert_eq!(
        codes(&check),
        ["prices", "summary", "description", "image", "category", "languages", "accessibility", "taxes", "address"]
    );
    assert_eq!((&check["missing"][0]["of"], &check["missing"][0]["blocks"]), (&json!(showtime_id), &json!(true)));
    let refused = node.staff("PATCH", &path, &json!({"state": "published"})).await.problem(409, "conflict");
    assert_eq!(codes(&refused), ["prices"]);
    let tiers = showtime(&fixture.plan)["price_tiers"].clone();
    node.staff("PATCH", &format!("/api/v1/showtimes/{showtime_id}"), &json!({"price_tiers": tiers})).await.expect(200);
    node.staff("PATCH", &path, &json!({"state": "published"})).await.expect(200);

    node.buyer("GET", &format!("{path}/check"), &Value::Null).await.problem(401, "token-missing");
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let theirs = other["key"].as_str().unwrap();
    node.with_token(theirs, "GET", &format!("{path}/check"), &Value::Null).await.problem(404, "not-found");
}

#[tokio::test]
async fn tags_are_normalised_and_unlisted_events_are_reachable_by_url_only() {
    let node = Node::start().await;
    let body = json!({"title": "Next", "state": "published", "visibility": "unlisted", "category": " Dance  Theatre",
        "tags": ["New ", "new", "Solo"], "languages": ["DE-at", "de-AT"], "accessibility": "Step-free.", "age_limit": 12});
    let created = node.staff("POST", "/api/v1/events", &body).await.expect(201);
    assert_eq!(created["category"], "dance theatre");
    assert_eq!((&created["tags"], &created["languages"]), (&json!(["New", "Solo"]), &json!(["de-AT"])));
    assert_eq!(created["accessibility"], body["accessibility"]);
    node.buyer("GET", &format!("/api/v1/events/{}", id(&created)), &Value::Null).await.expect(200);
    let listed = async |key: Option<&str>, path: &str| {
        let response = match key {
            Some(key) => node.with_token(key, "GET", path, &Value::Null).await,
            None => node.buyer("GET", path, &Value::Null).await,
        };
        response.expect(200)["items"].as_array().unwrap().len()
    };
    for path in ["/api/v1/events", "/api/v1/categories"] {
        assert_eq!((listed(None, path).await, listed(Some(&node.key), path).await), (0, 1), "{path}");
    }
    let path = format!("/api/v1/events/{}", id(&created));
    node.staff("PATCH", &path, &json!({"visibility": "public"})).await.expect(200);
    assert_eq!(listed(None, "/api/v1/categories").await, 1);
    let refused = node.staff("PATCH", &path, &json!({"languages": ["German"]})).await;
    assert_eq!(refused.status, 200, "eight letters may be a language some day");
    for (change, code) in
        [(json!({"languages": ["de_AT"]}), "rule-violated"), (json!({"tags": [" "]}), "rule-violated")]
    {
        node.staff("PATCH", &path, &change).await.problem(422, code);
    }
}

#[tokio::test]
async fn a_showtime_of_areas_alone_needs_no_plan() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/events/{}/showtimes", fixture.event);
    let mut body = series_template(&fixture.plan);
    let fields = body.as_object_mut().unwrap();
    fields.remove("plan");
    fields.insert("venue".to_owned(), fixture.venue.as_str().into());
    fields.insert("areas".to_owned(), json!([{"name": "Floor", "capacity": 300}, {"name": "Gallery", "capacity": 40}]));
    let price = |id: &str, area: &str, amount: u32| json!({"id": id, "name": area, "price": {"amount": amount, "currency": "EUR"}, "categories": [area]});
    fields.insert("price_tiers".to_owned(), json!([price("floor", "Floor", 1500), price("up", "Gallery", 2500)]));
    let series = json!({"showtime": body, "rule": {"from": "2098-05-01", "until": "2098-05-03", "times": ["21:00"]}});
    let created = node.staff("POST", &format!("{path}/series"), &series).await.expect(201);
    let mut single = body.clone();
    single["starts_at"] = json!("2098-05-04T19:00:00Z");
    let single = node.staff("POST", &path, &single).await.expect(201);
    let plan = single["plan"].as_str().unwrap().to_owned();
    let plans = format!("/api/v1/venues/{}/plans", fixture.venue);
    let plans = node.staff("GET", &plans, &Value::Null).await.expect(200);
    let plans: Vec<_> =
        plans["items"].as_array().unwrap().iter().filter(|p| p["id"] != fixture.plan.as_str()).collect();
    assert_eq!(plans.len(), 1, "the same areas are one plan: {plans:?}");
    assert_eq!((id(plans[0]), &plans[0]["name"]), (plan.clone(), &json!("Floor 300, Gallery 40")));

    let first = id(&created["showtimes"][0]);
    node.staff("PATCH", &format!("/api/v1/showtimes/{first}"), &json!({"state": "on_sale"})).await.expect(200);
    let holds = format!("/api/v1/showtimes/{first}/holds");
    let four = json!({"areas": [{"area": "Gallery", "quantity": 4}]});
    let held = node.buyer("POST", &holds, &four).await.expect(201);
    assert_eq!(held["total"]["amount"], 10_000);
    let geometry = node.buyer("GET", &format!("/api/v1/plans/{plan}/geometry"), &Value::Null).await.expect(200);
    assert_eq!(geometry["areas"].as_array().unwrap().len(), 2);

    for (pointer, change) in [
        ("/plan", json!({"areas": []})),
        ("/plan", json!({"plan": fixture.plan})),
        ("/plan", json!({"venue": null})),
        ("/areas/1/capacity", json!({"areas": [{"name": "A", "capacity": 5}, {"name": "B", "capacity": 0}]})),
    ] {
        let mut wrong = body.as_object().unwrap().clone();
        wrong.extend(change.as_object().unwrap().clone());
        wrong.insert("starts_at".to_owned(), json!("2098-05-04T19:00:00Z"));
        let wrong = Value::Object(wrong);
        let refused = node.staff("POST", &path, &wrong).await;
        let problem = refused.json();
        let at = problem.get("pointer").unwrap_or(&problem["errors"][0]["pointer"]);
        assert_eq!(at, pointer, "{change}: {problem}");
    }
    let fewer = json!({"venue": fixture.venue, "areas": [{"name": "Floor", "capacity": 200}]});
    let refused = node.staff("PATCH", &format!("/api/v1/showtimes/{first}"), &fewer).await;
    refused.problem(422, "rule-violated");
}

#[tokio::test]
async fn cached_pages_follow_a_change_and_are_not_shared_with_staff() {
    let node = Node::start().await;
    let event = format!("/api/v1/events/{}", Fixture::build(&node).await.event);
    node.staff("POST", "/api/v1/events", &json!({"title": "Secret draft"})).await.expect(201);
    let read = async |headers: &[(&str, &str)]| {
        node.request("GET", "/api/v1/events", headers, &Value::Null).await.expect(200).to_string()
    };
    for title in ["First", "Second"] {
        node.staff("PATCH", &event, &json!({"title": title})).await.expect(200);
        for _ in 0..2 {
            assert!(node.staff("GET", "/api/v1/events", &Value::Null).await.expect(200).to_string().contains("Secret"));
            let public = read(&[]).await;
            assert!(public.contains(title) && !public.contains("Secret"), "{public}");
        }
    }
    for _ in 0..60 {
        read(&[]).await;
    }
    node.staff("PATCH", &event, &json!({"title": "In a rush"})).await.expect(200);
    assert!(read(&[("x-min-log-index", &node.cluster.applied().to_string())]).await.contains("In a rush"));
}
