//! The examples that the API's viewer offers can be sent as they are, once their ids are filled in.

use serde_json::{Value, json};

use crate::support::{Node, id};

#[tokio::test]
async fn the_examples_put_an_event_on_sale_and_sell_its_tickets() {
    let node = Node::start().await;
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    let example =
        |path: &str| &document["paths"][path]["post"]["requestBody"]["content"]["application/json"]["example"];
    // Each step names the placeholder that stands for what it creates.
    let steps = [
        ("/api/v1/venues", "{venue}"),
        ("/api/v1/venues/{venue}/plans/generate", "pln_…"),
        ("/api/v1/events", "{event}"),
        ("/api/v1/events/{event}/showtimes", "{showtime}"),
        ("/api/v1/showtimes/{showtime}/holds", "hld_…"),
        ("/api/v1/orders", "{order}"),
        ("/api/v1/orders/{order}/refunds", "{refund}"),
        ("/api/v1/vouchers", "{voucher}"),
        ("/api/v1/customers", "{customer}"),
    ];
    let mut created: Vec<(&str, String)> = Vec::new();
    for (path, placeholder) in steps {
        let fill = |text: String| created.iter().fold(text, |text, (placeholder, id)| text.replace(placeholder, id));
        let body: Value = serde_json::from_str(&fill(example(path).to_string())).unwrap();
        assert!(body.is_object(), "{path} has no example");
        let id = id(&node.staff("POST", &fill(path.to_owned()), &body).await.expect(201));
        if placeholder == "{event}" {
            node.staff("PATCH", &format!("/api/v1/events/{id}"), &json!({"state": "published"})).await.expect(200);
        }
        created.push((placeholder, id));
    }
    let paths = document["paths"].as_object().unwrap().keys();
    assert_eq!(paths.filter(|path| example(path).is_object()).count(), steps.len());
}
