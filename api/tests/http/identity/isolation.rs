//! One organization can neither see nor change another's data.

use serde_json::{Value, json};

use crate::support::{Fixture, Node, id};

#[tokio::test]
async fn no_data_of_one_organization_is_visible_to_another() {
    let node = Node::start().await;
    let ours = Fixture::build(&node).await;
    let other_organization = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let other_key = other_organization["key"].as_str().unwrap();
    let foreign = Fixture::build_with(&node, other_key).await;

    // Create records that only the first organization's staff may see.
    let draft = id(&node.staff("POST", "/api/v1/events", &json!({"title": "Secret"})).await.expect(201));
    let venue = id(&node.staff("POST", "/api/v1/venues", &json!({"name": "Secret", "zone": "UTC"})).await.expect(201));
    let block = id(&ours.block(&node, json!({"places": ["2-9"]})).await);
    let hold = node.buyer("POST", &ours.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let body = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
    node.with_token(other_key, "POST", "/api/v1/orders", &body).await.problem(404, "not-found");
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let second = node.buyer("POST", &ours.holds_path(), &json!({"places": ["1-2"]})).await.expect(201);

    let voucher = json!({"code": "OURS", "discount": {"basis_points": 1000}});
    let voucher = id(&node.staff("POST", "/api/v1/vouchers", &voucher).await.expect(201));
    let (name, state) = (json!({"name": "Stolen"}), json!({"state": "archived"}));
    let (stolen, nothing) = (json!({"note": "stolen"}), json!({}));
    let attempts: Vec<(&str, String, &Value)> = vec![
        ("GET", format!("/api/v1/events/{draft}"), &Value::Null),
        ("GET", format!("/api/v1/venues/{venue}"), &Value::Null),
        ("GET", format!("/api/v1/holds/{}", id(&second)), &Value::Null),
        ("GET", format!("/api/v1/orders/{}", id(&order)), &Value::Null),
        ("GET", format!("/api/v1/orders/{}/tickets", id(&order)), &Value::Null),
        ("PATCH", format!("/api/v1/orders/{}", id(&order)), &Value::Null),
        ("POST", format!("/api/v1/orders/{}/cancel", id(&order)), &Value::Null),
        ("POST", format!("/api/v1/orders/{}/refunds", id(&order)), &nothing),
        ("GET", format!("/api/v1/tickets/{}", id(&order["tickets"][0])), &Value::Null),
        ("GET", format!("/api/v1/showtimes/{}/blocks", ours.showtime), &Value::Null),
        ("GET", ours.holds_path(), &Value::Null),
        ("GET", format!("/api/v1/vouchers/{voucher}"), &Value::Null),
        ("PATCH", format!("/api/v1/vouchers/{voucher}"), &stolen),
        ("DELETE", format!("/api/v1/vouchers/{voucher}"), &Value::Null),
        ("PATCH", format!("/api/v1/venues/{}", ours.venue), &name),
        ("PATCH", format!("/api/v1/events/{}", ours.event), &state),
        ("PATCH", format!("/api/v1/showtimes/{}", ours.showtime), &state),
        ("DELETE", format!("/api/v1/venues/{}", ours.venue), &Value::Null),
        ("DELETE", format!("/api/v1/events/{}", ours.event), &Value::Null),
        ("DELETE", format!("/api/v1/showtimes/{}/blocks/{block}", ours.showtime), &Value::Null),
        ("DELETE", format!("/api/v1/holds/{}", id(&second)), &Value::Null),
        ("POST", format!("/api/v1/holds/{}/extend", id(&second)), &Value::Null),
    ];
    for (method, path, body) in &attempts {
        let response = node.with_token(other_key, method, path, body).await;
        assert_eq!(response.status, 404, "{method} {path}");
    }
    let places = json!({"places": ["2-1"]});
    node.with_token(other_key, "PATCH", &format!("/api/v1/holds/{}", id(&second)), &places).await.expect(404);
    let blocking = json!({"showtimes": [ours.showtime], "places": ["2-1"]});
    node.with_token(other_key, "POST", "/api/v1/blocks", &blocking).await.problem(404, "not-found");
    let mut showtime_body = crate::support::showtime(&ours.plan);
    let path = format!("/api/v1/events/{}/showtimes", foreign.event);
    node.with_token(other_key, "POST", &path, &showtime_body).await.problem(404, "not-found");
    showtime_body["plan"] = json!(foreign.plan);
    let path = format!("/api/v1/events/{}/showtimes", ours.event);
    node.with_token(other_key, "POST", &path, &showtime_body).await.problem(404, "not-found");

    let ids = |list: Value| -> Vec<String> { list["items"].as_array().unwrap().iter().map(id).collect() };
    for path in ["/api/v1/events?limit=100", "/api/v1/venues?limit=100"] {
        let list = ids(node.with_token(other_key, "GET", path, &Value::Null).await.expect(200));
        assert!(!list.contains(&draft) && !list.contains(&venue), "{path}");
    }
    for path in ["/api/v1/vouchers?code=OURS", "/api/v1/vouchers", "/api/v1/orders"] {
        assert!(ids(node.with_token(other_key, "GET", path, &Value::Null).await.expect(200)).is_empty(), "{path}");
    }
    for scope in [json!({"showtimes": [ours.showtime]}), json!({"events": [ours.event]}), json!({"block": block})] {
        let mut body = json!({"discount": {"basis_points": 1000}});
        body.as_object_mut().unwrap().extend(scope.as_object().unwrap().clone());
        node.with_token(other_key, "POST", "/api/v1/vouchers", &body).await.problem(404, "not-found");
    }
    let keys = node.with_token(other_key, "GET", "/api/v1/keys", &Value::Null).await.expect(200);
    assert!(keys["items"].as_array().unwrap().iter().all(|k| k["organization"] == other_organization["id"]));
    let organizations = node.with_token(other_key, "GET", "/api/v1/organizations", &Value::Null).await.expect(200);
    assert_eq!(ids(organizations), [id(&other_organization)]);
    for (method, path) in
        [("GET", "/api/v1/cluster"), ("GET", "/api/v1/cluster/digest"), ("POST", "/api/v1/organizations")]
    {
        let refused = node.with_token(other_key, method, path, &Value::Null).await.problem(403, "role-required");
        assert_eq!(refused["scope"], "cluster");
    }
}

#[tokio::test]
async fn keys_clients_tickets_and_scans_of_another_organization_are_not_found() {
    let node = Node::start().await;
    let ours = Fixture::build(&node).await;
    let other_organization = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let other_key = other_organization["key"].as_str().unwrap();
    let hold = node.buyer("POST", &ours.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let body = json!({"holds": [id(&hold)], "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &body).await.expect(201);
    let key = json!({"name": "Till", "scopes": ["sell"]});
    let key = id(&node.staff("POST", "/api/v1/keys", &key).await.expect(201));
    let client =
        json!({"name": "Till", "redirect_uris": ["https://till.example/cb"], "scopes": ["read"], "confidential": true});
    let client = id(&node.staff("POST", "/api/v1/clients", &client).await.expect(201));
    let moves = json!({"moves": [{"ticket": order["tickets"][0]["id"], "place": "2-3"}]});
    let scans = json!({"scans": []});
    let name = json!({"name": "Stolen"});
    for (method, path, body) in [
        ("POST", format!("/api/v1/orders/{}/refunds/preview", id(&order)), &json!({})),
        ("DELETE", format!("/api/v1/keys/{key}"), &Value::Null),
        ("PATCH", format!("/api/v1/clients/{client}"), &name),
        ("DELETE", format!("/api/v1/clients/{client}"), &Value::Null),
        ("POST", format!("/api/v1/showtimes/{}/reseat", ours.showtime), &moves),
        ("POST", format!("/api/v1/showtimes/{}/scans/upload", ours.showtime), &scans),
    ] {
        let response = node.with_token(other_key, method, &path, body).await;
        assert_eq!(response.status, 404, "{method} {path}");
    }
}
