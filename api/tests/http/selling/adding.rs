//! One more pupil: tickets are added to an order that is sold.

use serde_json::{Value, json};

use super::packages::{call, get};
use super::waitlist::newest_email;
use crate::support::{Fixture, Node, id};

#[tokio::test]
async fn a_ticket_is_added_with_the_orders_code_and_waived_fees_and_is_owed_with_the_rest() {
    let node = &Node::start().await;
    let fixture = Fixture::build(node).await;
    call(node, "POST", "vouchers", &json!({"code": "SCHOOL", "discount": {"basis_points": 2_000}})).await.expect(201);
    let hold = async |body: Value| node.staff("POST", &fixture.holds_path(), &body).await.expect(201);
    let on_invoice = json!({"method": "box_office", "tenders": [{"method": "invoice"}]});
    let first = hold(json!({"places": ["1-1", "1-2"], "voucher": "SCHOOL"})).await;
    let sale = json!({"holds": [id(&first)], "buyer": {"name": "School", "email": "school@example.org"},
        "waiver": {"reason": "School", "fees": true}, "payment": on_invoice});
    let order = call(node, "POST", "orders", &sale).await.expect(201);
    assert_eq!(order["total"]["amount"], 2 * 3_600);

    let (path, more) = (format!("orders/{}/exchanges", id(&order)), hold(json!({"places": ["1-3"]})).await);
    let mut body = json!({"holds": [id(&more)]});
    assert_eq!(call(node, "POST", &format!("{path}/preview"), &body).await.expect(200)["difference"]["amount"], 3_600);
    let tokens = format!("{},{}", first["token"].as_str().unwrap(), more["token"].as_str().unwrap());
    node.request("POST", &format!("/api/v1/{path}"), &[("x-hold-token", &tokens)], &body).await.expect(422);
    body["payment"] = on_invoice;
    call(node, "POST", &path, &body).await.expect(201);

    let now = get(node, &format!("orders/{}", id(&order))).await;
    assert_eq!(json!([now["total"]["amount"], now["unpaid"]["amount"]]), json!([3 * 3_600, 3 * 3_600]));
    assert_eq!(now["tickets"].as_array().unwrap()[..2], order["tickets"].as_array().unwrap()[..], "the others stay");
    assert_eq!(newest_email(node, "school@example.org").0, "Tickets added to your booking: Play");

    call(node, "POST", &format!("orders/{}/cancel", id(&order)), &json!({"reason": "Ill"})).await.expect(200);
    body["holds"] = json!([id(&hold(json!({"places": ["1-4"]})).await)]);
    assert_eq!(call(node, "POST", &path, &body).await.expect(409)["reason"], "no-valid-ticket");
}

#[tokio::test]
async fn added_tickets_are_a_sale_in_the_journal_and_go_back_the_way_that_they_were_paid() {
    let node = &Node::start().await;
    let fixture = Fixture::build(node).await;
    let buying = async |places: &[&str], tenders: Value| {
        let hold = node.staff("POST", &fixture.holds_path(), &json!({"places": places})).await.expect(201);
        json!({"holds": [id(&hold)], "payment": {"method": "box_office", "tenders": tenders}})
    };
    let mixed = json!([{"method": "cash", "amount": 1_000}, {"method": "card"}]);
    let path = format!(
        "orders/{}",
        id(&call(node, "POST", "orders", &buying(&["1-1", "1-2"], mixed).await).await.expect(201))
    );
    let more = buying(&["1-3", "1-4"], json!([{"method": "transfer"}])).await;
    let tickets = call(node, "POST", &format!("{path}/exchanges"), &more).await.expect(201)["tickets"].take();
    let journal = String::from_utf8(node.staff("GET", "/api/v1/ledger", &Value::Null).await.body).unwrap();
    assert!(journal.contains("Sale") && !journal.contains("Exchange"), "{journal}");

    let by = |method, amount| json!({"method": method, "amount": amount});
    for (refunded, expected) in [
        (vec![2], json!([by("transfer", 4_650)])),
        (vec![0], json!([by("card", 4_650)])),
        (vec![1, 3], json!([by("card", 3_650), by("transfer", 4_650), by("cash", 1_000)])),
    ] {
        let body = json!({"tickets": refunded.iter().map(|nth| id(&tickets[nth])).collect::<Vec<_>>()});
        let order = call(node, "POST", &format!("{path}/refunds"), &body).await.expect(201);
        let refund = order["refunds"].as_array().unwrap().last().unwrap();
        assert_eq!(refund["usual_payout"], expected);
        call(node, "POST", &format!("{path}/payouts"), &json!({"refund": refund["id"], "tenders": expected}))
            .await
            .expect(201);
    }
}

#[tokio::test]
async fn a_partly_paid_invoice_goes_back_the_way_that_it_was_paid() {
    let node = &Node::start().await;
    let fixture = Fixture::build(node).await;
    let hold = node.staff("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    let payment = json!({"method": "box_office", "tenders": [{"method": "invoice"}]});
    let sale = json!({"holds": [id(&hold)], "buyer": {"name": "School"}, "payment": payment});
    let path = format!("orders/{}", id(&call(node, "POST", "orders", &sale).await.expect(201)));
    let part = json!([{"method": "card", "amount": 1_500}]);
    call(node, "POST", &format!("{path}/payments"), &json!({"tenders": part})).await.expect(201);
    let refunded = call(node, "POST", &format!("{path}/refunds"), &json!({})).await.expect(201);
    assert_eq!(refunded["refunds"][0]["usual_payout"], part);
}
