//! Which responses a browser may store.

use serde_json::{Value, json};

use crate::identity::accounts::invite_member;
use crate::support::{Fixture, Node, id};

#[tokio::test]
async fn no_response_with_personal_data_may_be_stored() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let sale = json!({"holds": [id(&hold)], "buyer": {"name": "Ada", "email": "ada@example.org"},
        "payment": {"method": "box_office", "kind": "cash"}});
    let order = node.staff("POST", "/api/v1/orders", &sale).await.expect(201);
    let owner =
        invite_member(&node, &node.key, order["organization"].as_str().unwrap(), "ben@example.org", "owner").await;
    let (key, token) = (format!("Bearer {}", node.key), format!("Bearer {}", hold["token"].as_str().unwrap()));
    let (program, browser, buyer) = (("authorization", &*key), ("cookie", owner.cookie()), ("authorization", &*token));
    let order_path = format!("orders/{}", id(&order));
    let customer = format!("customers/{}", order["customer"].as_str().unwrap());

    let of_staff =
        ["customers", &customer, "orders", &order_path, "gift-vouchers", "vouchers", "memberships", "events"];
    let of_buyer = [order_path.clone(), format!("{order_path}/tickets")];
    let requests = of_staff.into_iter().flat_map(|path| [(path, program), (path, browser)]);
    for (path, credentials) in requests.chain(of_buyer.iter().map(|path| (&**path, buyer))) {
        let response = node.request("GET", &format!("/api/v1/{path}"), &[credentials], &Value::Null).await;
        assert_eq!((response.status.as_u16(), response.header("cache-control")), (200, "no-store"), "{path}");
    }

    // A program can still ask whether its own copy is current.
    let first = node.staff("GET", "/api/v1/orders", &Value::Null).await;
    let conditional = [program, ("if-none-match", first.header("etag"))];
    let second = node.request("GET", "/api/v1/orders", &conditional, &Value::Null).await;
    assert_eq!((second.status.as_u16(), second.header("cache-control")), (304, "no-store"));
}

#[tokio::test]
async fn public_responses_and_plans_are_still_stored() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let event = node.buyer("GET", &format!("/api/v1/events/{}", fixture.event), &Value::Null).await;
    assert_eq!(event.header("cache-control"), "no-cache");
    let page = node.staff("GET", &format!("/events/{}", fixture.event), &Value::Null).await;
    assert_eq!(page.header("cache-control"), "no-cache");
    let geometry = node.staff("GET", &format!("/api/v1/plans/{}/geometry", fixture.plan), &Value::Null).await;
    assert!(geometry.header("cache-control").contains("immutable"));
}
