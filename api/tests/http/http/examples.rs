//! The examples that the API's viewer offers can be sent as they are, once their ids are filled in.

use serde_json::{Value, json};

use crate::support::{Fixture, Node, id, showtime};

#[tokio::test]
async fn the_examples_put_an_event_on_sale_and_sell_its_tickets() {
    let node = Node::start().await;
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    // Each step names the placeholder that stands for what it returns.
    let steps = [
        ("post", "/api/v1/venues", "{venue}"),
        ("post", "/api/v1/venues/{venue}/plans/generate", "pln_…"),
        ("post", "/api/v1/events", "{event}"),
        ("post", "/api/v1/events/{event}/showtimes", "{showtime}"),
        ("patch", "/api/v1/events/{event}", "{event}"),
        ("post", "/api/v1/showtimes/{showtime}/holds", "hld_…"),
        ("post", "/api/v1/orders", "{order}"),
        ("post", "/api/v1/orders/{order}/refunds", "{refund}"),
        ("post", "/api/v1/vouchers", "{voucher}"),
        ("post", "/api/v1/customers", "{customer}"),
    ];
    let mut ids: Vec<(&str, String)> = Vec::new();
    for (method, path, placeholder) in steps {
        let fill = |text: String| ids.iter().fold(text, |text, (placeholder, id)| text.replace(placeholder, id));
        let example = &document["paths"][path][method]["requestBody"]["content"]["application/json"]["example"];
        assert!(example.is_object(), "{path} has no example");
        let body: Value = serde_json::from_str(&fill(example.to_string())).unwrap();
        let response = node.staff(&method.to_uppercase(), &fill(path.to_owned()), &body).await;
        ids.push((placeholder, id(&response.expect(if method == "post" { 201 } else { 200 }))));
    }
    let examples: Value = serde_json::from_str(include_str!("../../../src/site/openapi/examples.json")).unwrap();
    assert_eq!(examples.as_object().unwrap().len(), steps.len());
}

#[tokio::test]
async fn only_its_own_organization_is_told_that_an_event_is_a_draft() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let event = id(&node.staff("POST", "/api/v1/events", &json!({"title": "Draft"})).await.expect(201));
    let added = node.staff("POST", &format!("/api/v1/events/{event}/showtimes"), &showtime(&fixture.plan)).await;
    let (path, wanted) = (format!("/api/v1/showtimes/{}/holds", id(&added.expect(201))), json!({"places": ["1-5"]}));
    let own = node.staff("POST", &path, &wanted).await.problem(404, "not-found");
    assert_eq!(own["detail"], "the event is still a draft: publish it first");
    let other = node.buyer("POST", &path, &wanted).await.problem(404, "not-found");
    assert!(!other.to_string().contains("draft"), "{other}");
}
