//! The sheet for an evening, and the list to ring when there is none.

use serde_json::{Value, json};

use super::packages::{call, get};
use crate::identity::accounts::invite_member;
use crate::support::{Fixture, Node, id};

async fn hold(node: &Node, fixture: &Fixture, places: Value) -> String {
    let wanted = if places.is_array() { json!({"places": places}) } else { json!({"areas": [places]}) };
    id(&node.staff("POST", &fixture.holds_path(), &wanted).await.expect(201))
}

/// `more` has further fields of the order.
async fn sell(node: &Node, fixture: &Fixture, places: Value, buyer: Value, more: Value) -> Value {
    let payment = json!({"method": "box_office", "kind": "cash"});
    let mut order = json!({"holds": [hold(node, fixture, places).await], "buyer": buyer, "payment": payment});
    order.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
    call(node, "POST", "orders", &order).await.expect(201)
}

async fn reserve(node: &Node, fixture: &Fixture, places: Value) -> Value {
    let hold = hold(node, fixture, places).await;
    let reservation = json!({"hold": hold, "name": "Mrs Zeller", "phone": "+43 1 555 01", "note": "Comes late"});
    call(node, "POST", "reservations", &reservation).await.expect(201)
}

fn column(rows: &Value, field: &str) -> Value {
    rows.as_array().unwrap().iter().map(|row| row[field].clone()).collect()
}

#[tokio::test]
async fn the_sheet_has_everybody_who_needs_something_and_nobody_else() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let named = |name| json!({"name": name, "phone": format!("+43 1 555 {}", str::len(name))});
    sell(&node, &fixture, json!(["2-9"]), named("Nobody Special"), Value::Null).await;
    let deaf = sell(&node, &fixture, json!(["1-2", "1-1"]), named("Ada"), Value::Null).await;
    let customer = format!("customers/{}", deaf["customer"].as_str().unwrap());
    call(&node, "PATCH", &customer, &json!({"access_needs": "Headset"})).await.expect(200);
    let waiver = json!({"waiver": {"reason": "Teachers", "free_places": 2}});
    sell(&node, &fixture, json!({"area": "GA", "quantity": 10}), named("Lindenschule"), waiver).await;
    let phoned = id(&sell(&node, &fixture, json!(["1-5"]), named("Bruno"), Value::Null).await);
    let gone = id(&sell(&node, &fixture, json!(["1-6"]), named("Cem"), Value::Null).await);
    let set = async |order: &str, to: Value| {
        call(&node, "PUT", &format!("orders/{order}/pickup"), &json!({"pickup": to})).await
    };
    for order in [&phoned, &gone] {
        assert_eq!(set(order, json!("waiting")).await.expect(200)["pickup"], "waiting");
    }
    call(&node, "POST", &format!("orders/{gone}/refunds"), &json!({})).await.expect(201);
    set(&gone, json!("collected")).await.expect(409);
    reserve(&node, &fixture, json!(["2-1", "2-2"])).await;
    let house = json!({"places": ["1-10"], "reason": "House", "release_minutes_before": 120});
    fixture.block(&node, house).await;

    let path = format!("showtimes/{}/front-of-house", fixture.showtime);
    let sheet = get(&node, &path).await;
    let listed = ["access", "groups", "comps", "reservations", "pickups"].map(|list| column(&sheet[list], "name"));
    assert_eq!(json!(listed), json!([["Ada"], ["Lindenschule"], ["Lindenschule"], ["Mrs Zeller"], ["Bruno"]]));
    assert_eq!(sheet["access"][0]["places"], json!(["Hall 1-1", "Hall 1-2"]));
    assert_eq!((&sheet["comps"][0]["comps"], &sheet["comps"][0]["reason"]), (&json!(2), &json!("Teachers")));
    assert_eq!((&sheet["reserved"], &sheet["reservations"][0]["to_pay"]["amount"]), (&json!(2), &json!(9_300)));
    assert_eq!(sheet["blocks"][0]["releases_at"], "2099-01-01T17:00:00.000Z");
    assert_eq!(get(&node, "showtimes").await["items"][0]["reserved"], 2);
    assert!(
        node.buyer("GET", "/api/v1/showtimes", &Value::Null).await.expect(200)["items"][0].get("reserved").is_none()
    );
    for (to, listed) in [(json!("collected"), json!(["collected"])), (Value::Null, json!([]))] {
        set(&phoned, to).await.expect(200);
        assert_eq!(column(&get(&node, &path).await["pickups"], "pickup"), listed);
    }

    let key = call(&node, "POST", "keys", &json!({"name": "Door", "scopes": ["scan"]})).await.expect(201);
    let path = format!("/api/v1/{path}");
    let at_door = node.with_token(key["secret"].as_str().unwrap(), "GET", &path, &Value::Null).await.expect(200);
    assert_eq!(at_door["access"][0]["access_needs"], "Headset");
    for detail in ["+43", "Comes late", "Teachers", "cus_", "amount"] {
        assert!(!at_door.to_string().contains(detail), "{detail}: {at_door}");
    }
}

#[tokio::test]
async fn a_cancellation_leaves_a_list_to_tick_off() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let reservation = reserve(&node, &fixture, json!(["2-1", "2-2"])).await;
    let showtime = format!("showtimes/{}", fixture.showtime);
    let calls = format!("{showtime}/calls");
    assert_eq!(get(&node, &calls).await["items"], json!([]));
    let ada = sell(&node, &fixture, json!(["1-1"]), json!({"name": "Ada", "phone": "+43 1 555 02"}), Value::Null).await;
    let bea = sell(&node, &fixture, json!(["1-2"]), json!({"name": "Bea", "phone": "+43 1 555 03"}), Value::Null).await;
    sell(&node, &fixture, json!(["1-3"]), json!({}), Value::Null).await;
    call(&node, "PATCH", &showtime, &json!({"state": "cancelled"})).await.expect(200);
    call(&node, "POST", &format!("orders/{}/refunds", id(&bea)), &json!({"to_gift_voucher": true})).await.expect(201);
    let customer = format!("customers/{}", reservation["customer"].as_str().unwrap());
    call(&node, "PATCH", &customer, &json!({"phone": "+43 664 777"})).await.expect(200);

    let list = get(&node, &calls).await;
    assert_eq!(column(&list["items"], "name"), json!(["Ada", "Bea", "Mrs Zeller", ""]));
    assert_eq!(column(&list["items"], "status"), json!(["to_ring", "has_chosen", "to_ring", "no_contact"]));
    assert_eq!(list["items"][2]["phones"], json!(["+43 664 777", "+43 1 555 01"]));
    let outcomes =
        json!([{"outcome": "undecided", "orders": 2, "tickets": 2}, {"outcome": "credit", "orders": 1, "tickets": 1}]);
    assert_eq!(list["outcomes"], outcomes);
    for (party, to_ring) in [(id(&ada), 1), (id(&reservation["hold"]), 0)] {
        call(&node, "PUT", &format!("{calls}/{party}"), &json!({"rung": true})).await.expect(204);
        let counted = get(&node, &format!("{calls}?counts_only=true")).await;
        assert_eq!((&counted["counts"]["to_ring"], &counted["items"]), (&json!(to_ring), &json!([])));
    }
    let history = &get(&node, &customer).await["called_off"][0];
    assert_eq!(json!([history["title"], history["places"], history["order"]]), json!(["Play", 2, null]));
    let of_ada = get(&node, &format!("customers/{}", ada["customer"].as_str().unwrap())).await;
    assert_eq!(of_ada["called_off"][0]["outcomes"][0]["outcome"], "undecided");
}

#[tokio::test]
async fn nobody_deletes_a_performance_whose_callers_have_not_been_rung() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let organization = id(&get(&node, "organizations").await["items"][0]);
    let manager = invite_member(&node, &node.key, &organization, "eve@example.org", "staff").await;
    let hold = id(&reserve(&node, &fixture, json!(["2-1"])).await["hold"]);
    let showtime = format!("showtimes/{}", fixture.showtime);
    call(&node, "PATCH", &showtime, &json!({"state": "cancelled"})).await.expect(200);
    let path = format!("/api/v1/{showtime}");
    manager.request(&node, "DELETE", &path, &Value::Null).await.expect(409);
    assert_eq!(node.staff("DELETE", &path, &Value::Null).await.expect(409)["reason"], "calls-outstanding");
    manager.request(&node, "PUT", &format!("{path}/calls/{hold}"), &json!({"rung": true})).await.expect(204);
    manager.request(&node, "DELETE", &path, &Value::Null).await.expect(204);
}

#[tokio::test]
async fn somebody_whose_notice_was_refused_is_to_be_rung() {
    let node =
        Node::start_with_config(std::sync::Arc::new(raft::SystemClock), |config| config.sends_email = true).await;
    let fixture = Fixture::build(&node).await;
    let buyer = json!({"name": "Ada", "email": "ada@example.org", "phone": "+43 1 555 01"});
    let order = id(&sell(&node, &fixture, json!(["1-1"]), buyer, Value::Null).await).parse().unwrap();
    let (showtime, mut feed) = (format!("showtimes/{}", fixture.showtime), node.cluster.subscribe());
    call(&node, "PATCH", &showtime, &json!({"state": "postponed"})).await.expect(200);
    let notice = loop {
        if let Some(notice) = node.cluster.state().messages_of_order(order).nth(1) {
            break notice.id;
        }
        tokio::time::timeout(std::time::Duration::from_mins(1), feed.recv()).await.unwrap().unwrap();
    };
    let statuses = async || column(&get(&node, &format!("{showtime}/calls")).await["items"], "status");
    assert_eq!(statuses().await, json!(["by_email"]));
    let refusal = booking::command::ReportMessage { id: notice, error: Some("550 no such mailbox".into()) };
    node.cluster.propose(None, booking::Request::from_node(booking::Command::ReportMessage(refusal))).await.unwrap();
    assert_eq!(statuses().await, json!(["to_ring"]));
}
