//! Seating plans: previews, CSV import, generated halls and export.

use std::sync::Arc;

use axum::body::Body;
use booking::{Command, Request};
use serde_json::{Value, json};

use crate::support::{Fixture, Node, TestResponse, id, plan, showtime};

async fn post_csv(node: &Node, path: &str, text: &str) -> TestResponse {
    let request =
        axum::http::Request::builder().method("POST").uri(path).header("content-type", "text/csv; charset=utf-8");
    let request = request.header("authorization", format!("Bearer {}", node.key));
    node.send(request.body(Body::from(text.to_owned())).unwrap()).await
}

async fn count_items(node: &Node, path: &str) -> usize {
    node.staff("GET", path, &Value::Null).await.expect(200)["items"].as_array().unwrap().len()
}

#[tokio::test]
async fn a_preview_matches_the_import_and_stores_nothing() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}/plans", fixture.venue);
    let mut body = plan();
    body["zones"][0]["rows"][0]["seats"][1]["seat_guid"] = json!("1-1");
    body["zones"][0]["rows"][1]["seats"][0]["attributes"] = json!(["wheelchair"]);
    let preview = node.staff("POST", &format!("{path}?preview=true"), &body).await.expect(200);
    assert_eq!(preview["preview"]["runs"], json!([[0, 10], [10, 10]]));
    assert_eq!(preview["preview"]["categories"], json!([{"name": "All", "places": 70}]));
    assert_eq!(preview["preview"]["attributes"], json!({"wheelchair": 1}));
    assert_eq!((preview.get("id"), preview["warnings"].as_array().unwrap().len()), (None, 1));
    assert_eq!(count_items(&node, &path).await, 1);
    let created = node.staff("POST", &path, &body).await.expect(201);
    for field in ["hash", "places", "seats", "areas", "categories", "sections", "warnings"] {
        assert_eq!(created[field], preview[field], "{field}");
    }
    assert_eq!(count_items(&node, &path).await, 2);
    body["zones"][0]["rows"][0]["seats"][1]["category"] = json!("None");
    let refused = node.staff("POST", &format!("{path}?preview=true"), &body).await;
    assert_eq!(refused.problem(422, "invalid-plan")["pointer"], "/zones/0/rows/0/seats/1/category");
    node.staff("POST", &format!("{path}?preview=maybe"), &body).await.problem(400, "malformed-request");
}

#[tokio::test]
async fn a_plan_is_imported_from_csv_and_errors_name_their_line() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}/plans?name=Studio%202", fixture.venue);
    let text = "section,row,seat,category,attributes,area,capacity\nStalls,A,1,Best,,,\nStalls,A,2,Best,companion,,\n,,,Standing,,Pit,40\n";
    let created = post_csv(&node, &path, text).await.expect(201);
    assert_eq!(
        (created["name"].as_str(), created["places"].as_u64(), created["seats"].as_u64()),
        (Some("Studio 2"), Some(42), Some(2))
    );
    let geometry = format!("/api/v1/plans/{}/geometry", id(&created));
    assert_eq!(node.staff("GET", &geometry, &Value::Null).await.expect(200)["places"][1]["id"], "Stalls-A-2");
    let refused =
        post_csv(&node, &path, &text.replace("Stalls,A,2,Best", "Stalls,A,2,")).await.problem(422, "invalid-plan");
    assert_eq!((refused["line"].as_u64(), refused["column"].as_str()), (Some(3), Some("category")));
    let refused = post_csv(&node, &path, &text.replace("companion", "golden")).await.problem(422, "invalid-plan");
    assert_eq!(refused["line"], 3);
    let preview = post_csv(&node, &format!("{path}&preview=true"), text).await.expect(200);
    assert_eq!(preview["hash"], created["hash"]);
}

#[tokio::test]
async fn a_simple_hall_is_generated_from_a_short_description() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}/plans/generate", fixture.venue);
    let hall = json!({"name": "Town hall",
        "sections": [{"name": "Parquet", "rows": 10, "seats": 20, "aisles": [10], "curve_degrees": 40,
            "numbering": "odd_even", "categories": [{"category": "A", "to": "C"}, {"category": "B"}]}],
        "areas": [{"name": "Gallery", "capacity": 80}]});
    let previewed = node.staff("POST", &format!("{path}?preview=true"), &hall).await.expect(200);
    let created = node.staff("POST", &path, &hall).await.expect(201);
    let stored = node.staff("GET", &format!("/api/v1/plans/{}/geometry", id(&created)), &Value::Null).await.expect(200);
    assert_eq!(stored["places"].as_array().unwrap().len(), 200);
    assert_eq!(previewed["preview"]["geometry"]["places"], stored["places"]);
    assert_eq!((created["places"].as_u64(), created["warnings"].as_array().unwrap().len()), (Some(280), 0));
    let wrong = json!({"name": "Hall", "sections": [{"name": "P", "rows": 2, "seats": 2, "categories": []}]});
    let refused = node.staff("POST", &path, &wrong).await.problem(422, "invalid-plan");
    assert_eq!(refused["pointer"], "/sections/0/categories");
    let standing = json!({"name": "Club", "areas": [{"name": "Floor", "capacity": 300}]});
    assert_eq!(node.staff("POST", &path, &standing).await.expect(201)["places"], 300);
    node.buyer("POST", &path, &hall).await.problem(401, "token-missing");
}

#[tokio::test]
async fn an_export_is_imported_as_the_same_plan_and_is_for_its_own_staff() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let export = format!("/api/v1/plans/{}/export", fixture.plan);
    let response = node.staff("GET", &export, &Value::Null).await;
    let exported = response.expect(200);
    let read = node.staff("GET", &format!("/api/v1/plans/{}", fixture.plan), &Value::Null).await.expect(200);
    let again = node.staff("POST", &format!("/api/v1/venues/{}/plans", fixture.venue), &exported).await.expect(201);
    assert_eq!((&again["hash"], again["warnings"].as_array().unwrap().len()), (&read["hash"], 0));

    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let other_key = other["key"].as_str().unwrap();
    // The plan's geometry is public because a showtime uses the plan. Its export is not.
    node.with_token(other_key, "GET", &format!("/api/v1/plans/{}/geometry", fixture.plan), &Value::Null)
        .await
        .expect(200);
    node.with_token(other_key, "GET", &export, &Value::Null).await.problem(404, "not-found");
    node.buyer("GET", &export, &Value::Null).await.problem(401, "token-missing");
    for path in ["plans?preview=true", "plans/generate?preview=true", "plans/generate"] {
        let body = if path.starts_with("plans?") {
            exported.clone()
        } else {
            json!({"name": "X", "areas": [{"name": "F", "capacity": 3}]})
        };
        let path = format!("/api/v1/venues/{}/{path}", fixture.venue);
        node.with_token(other_key, "POST", &path, &body).await.problem(404, "not-found");
    }
}

#[tokio::test]
async fn duplicate_labels_are_rejected_in_new_plans_and_flagged_in_old_ones() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}/plans", fixture.venue);
    let mut body = plan();
    body["zones"][0]["rows"][1]["seats"][2]["seat_number"] = json!("2");
    let refused = node.staff("POST", &path, &body).await.problem(422, "invalid-plan");
    assert_eq!(refused["pointer"], "/zones/0/rows/1/seats/2");
    let detail = refused["detail"].as_str().unwrap();
    assert!(detail.contains("Hall 2-2") && detail.contains("/zones/0/rows/1/seats/1"), "{detail}");

    // Store a plan with duplicate labels directly, as an earlier version would have accepted it.
    let read = format!("/api/v1/plans/{}", fixture.plan);
    assert_eq!(node.staff("GET", &read, &Value::Null).await.expect(200).get("warnings"), None);
    let mut old = (**node.cluster.state().plan(fixture.plan.parse().unwrap()).unwrap()).clone();
    old.id = booking::ids::PlanId(old.id.0 + 1);
    old.seats[12].number = "2".into();
    old.build_index();
    let read = format!("/api/v1/plans/{}", old.id);
    let command = Command::ImportPlan(Arc::new(old));
    let request = Request::from_node(command);
    node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
    let old_plan = node.staff("GET", &read, &Value::Null).await.expect(200);
    assert_eq!(old_plan["warnings"], json!(["two seats are called Hall 2-2: 2-2 and 2-3"]));
    let showtime =
        node.staff("POST", &format!("/api/v1/events/{}/showtimes", fixture.event), &showtime(&id(&old_plan))).await;
    let holds = format!("/api/v1/showtimes/{}/holds", id(&showtime.expect(201)));
    node.buyer("POST", &holds, &json!({"places": ["2-2", "2-3"]})).await.expect(201);
}

#[tokio::test]
async fn names_match_regardless_of_case_and_unicode_form() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}/plans", fixture.venue);
    let text = "section,row,seat,category\nParkett,A,1,Café\nParkett,A,2,CAFE\u{301}\nparkett,A,3,café\n";
    let created = post_csv(&node, &path, text).await.expect(201);
    assert_eq!((&created["categories"], created["sections"].as_array().unwrap().len()), (&json!(["Café"]), 1));
    assert_eq!(created["warnings"].as_array().unwrap().len(), 3);
    let mut plan_body = plan();
    plan_body["categories"].as_array_mut().unwrap().push(json!({"name": "ALL"}));
    plan_body["zones"][0]["rows"][0]["seats"][0]["category"] = json!(" all ");
    let response = node.staff("POST", &format!("{path}?preview=true"), &plan_body).await.expect(200);
    assert_eq!((&response["categories"], response["warnings"].as_array().unwrap().len()), (&json!(["All"]), 2));

    // Categories in price tiers and sections in holds are matched in the same way.
    let showtimes = format!("/api/v1/events/{}/showtimes", fixture.event);
    let mut body = showtime(&id(&created));
    body["price_tiers"][0]["categories"] = json!(["cafe\u{301}"]);
    let response = node.staff("POST", &showtimes, &body).await.expect(201);
    assert_eq!(
        (&response["price_tiers"][0]["categories"], response["warnings"].as_array().unwrap().len()),
        (&json!(["Café"]), 1)
    );
    let created = format!("/api/v1/showtimes/{}", id(&response));
    assert_eq!(node.staff("GET", &created, &Value::Null).await.expect(200).get("warnings"), None);
    let tiers = json!({"price_tiers": body["price_tiers"]});
    assert_eq!(
        node.staff("PATCH", &created, &tiers).await.expect(200)["price_tiers"][0]["categories"],
        json!(["Café"])
    );
    let best = json!({"best_available": {"quantity": 3, "section": "PARKETT"}});
    assert_eq!(node.buyer("POST", &format!("{created}/holds"), &best).await.expect(201)["together"], true);
}

#[tokio::test]
async fn voucher_codes_match_turkish_dotted_and_dotless_i() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let body = json!({"code": "indirim-26", "discount": {"basis_points": 1000}});
    assert_eq!(node.staff("POST", "/api/v1/vouchers", &body).await.expect(201)["code"], "INDIRIM-26");
    for (place, typed) in ["İNDİRİM-26", "ındırım-26", "INDIRIM-26", "indirim-26"].into_iter().enumerate() {
        let hold = json!({"places": [format!("1-{}", place + 1)], "voucher": typed});
        assert_eq!(
            node.buyer("POST", &fixture.holds_path(), &hold).await.expect(201)["voucher"],
            "INDIRIM-26",
            "{typed}"
        );
        let lookup_path = format!("/api/v1/showtimes/{}/voucher", fixture.showtime);
        node.buyer("POST", &lookup_path, &json!({"code": typed})).await.expect(200);
    }
}

#[tokio::test]
async fn plans_are_read_in_various_encodings() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/venues/{}/plans?preview=true", fixture.venue);
    let send = async |form: &str, body: Vec<u8>| {
        let request = axum::http::Request::builder().method("POST").uri(&path).header("content-type", form);
        let request = request.header("authorization", format!("Bearer {}", node.key));
        node.send(request.body(Body::from(body)).unwrap()).await
    };
    let utf16 = |text: &str| -> Vec<u8> { text.encode_utf16().flat_map(u16::to_le_bytes).collect() };
    let form = plan().to_string();
    let plain = send("application/json", form.clone().into_bytes()).await.expect(200);
    let wrapped = json!({"id": 7, "name": "Hall", "layout": plan()}).to_string();
    for (name, body) in [
        ("a mark", format!("\u{feff}{form}").into_bytes()),
        ("UTF-16 with a mark", utf16(&format!("\u{feff}{form}"))),
        ("another program's answer", wrapped.into_bytes()),
    ] {
        assert_eq!(send("application/json", body).await.expect(200)["hash"], plain["hash"], "{name}");
    }
    let table = b"section;row;seat;category\r\nParkett;A;1;Caf\xe9\r\n".to_vec();
    let response = send("text/csv; charset=windows-1252", table.clone()).await.expect(200);
    assert_eq!(response["categories"], json!(["Café"]));
    let refused = send("text/csv", table).await.problem(422, "invalid-plan");
    assert_eq!(refused["line"], 2);
    send("text/csv; charset=klingon", Vec::new()).await.problem(415, "unsupported-media-type");
}
