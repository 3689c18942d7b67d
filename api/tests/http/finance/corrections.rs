//! An order's single balance, and correcting payments, payouts and cash movements.

use booking::messages::{DeliveryStatus, Message, MessageKind};
use serde_json::{Value, json};

use crate::finance::books::{TICKET_PRICE, file, get, hold, post, sell};
use crate::identity::accounts::invite_member;
use crate::support::{Fixture, Node, id};

/// Sells two tickets on invoice to `email`, and returns the order's path.
async fn sell_on_invoice(node: &Node, fixture: &Fixture, places: [&str; 2], email: &str) -> String {
    let payment = json!({ "method": "box_office", "tenders": [{ "method": "invoice" }] });
    let holds = [id(&hold(node, fixture, &places).await)];
    let order = json!({ "holds": holds, "buyer": { "name": "Ada", "email": email }, "payment": payment });
    format!("/orders/{}", id(&post(node, "/orders", order).await.expect(201)))
}

async fn last_posting(node: &Node, list: &str) -> String {
    format!("/postings/{}", id(get(node, list).await["items"].as_array().unwrap().last().unwrap()))
}

/// The texts of all e-mails to an address. Messages of the same millisecond are listed in no particular order.
async fn mail_texts(node: &Node, to: &str) -> String {
    let mails = get(node, &format!("/mails?to={to}")).await;
    mails["items"].as_array().unwrap().iter().map(|mail| mail["text"].as_str().unwrap().replace('\n', " ")).collect()
}

#[tokio::test]
async fn a_refund_offers_only_money_that_was_received() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let unpaid = sell_on_invoice(&node, &fixture, ["1-1", "1-2"], "ada@example.org").await;
    let part_paid = sell_on_invoice(&node, &fixture, ["1-3", "1-4"], "ben@example.org").await;
    let payment = json!({ "tenders": [{ "method": "cash", "amount": 1_000 }] });
    post(&node, &format!("{part_paid}/payments"), payment).await.expect(201);
    let listed = &get(&node, "/showtimes").await["items"][0];
    assert_eq!(listed["unpaid"]["amount"], 4 * TICKET_PRICE - 1_000);

    let order = post(&node, &format!("{unpaid}/refunds"), json!({})).await.expect(201);
    let refund = &order["refunds"][0];
    assert_eq!(
        json!([refund["state"], refund["to_pay_out"], refund["deducted"]["amount"], order["unpaid"]]),
        json!(["done", null, 2 * TICKET_PRICE, null])
    );
    let payout = json!({ "refund": refund["id"], "tenders": [{ "method": "cash" }] });
    post(&node, &format!("{unpaid}/payouts"), payout).await.problem(409, "conflict");
    let mail = mail_texts(&node, "ada").await;
    assert!(mail.contains("taken €93.00 off what you owe") && !mail.contains("collect"), "{mail}");

    post(&node, &format!("{part_paid}/refunds"), json!({})).await.expect(201);
    let mail = mail_texts(&node, "ben").await;
    assert!(mail.contains("taken €83.00 off") && mail.contains("€10.00") && !mail.contains("93.00"), "{mail}");
}

/// The newest e-mail about a refund of the order at `path`.
fn refund_message(node: &Node, path: &str) -> Message {
    let state = node.cluster.state();
    let messages = state.messages_of_order(path.trim_start_matches("/orders/").parse().unwrap());
    let is_refund = |kind: &MessageKind| matches!(kind, MessageKind::Refund(..) | MessageKind::RefundByGiftOrBank(..));
    Message::clone(messages.filter(|it| is_refund(&it.kind)).max_by_key(|it| it.created_at_ms).unwrap())
}

fn assert_mail(node: &Node, message: &Message, says: &[&str], omits: &[&str]) {
    let email = node.email(message).unwrap();
    let text = format!("{} {}", email.subject, email.text).replace('\n', " ");
    assert!(says.iter().all(|it| text.contains(it)) && !omits.iter().any(|it| text.contains(it)), "{text}");
}

#[tokio::test]
async fn a_refund_mail_is_true_when_it_is_sent_and_stays_as_it_was() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let order = sell_on_invoice(&node, &fixture, ["1-1", "1-2"], "ada@example.org").await;
    let cash = |amount: i64| json!([{ "method": "cash", "amount": amount }]);
    let paid =
        post(&node, &format!("{order}/payments"), json!({ "tenders": cash(2 * TICKET_PRICE) })).await.expect(201);
    let payment = last_posting(&node, &format!("{order}/payments")).await;
    post(&node, &format!("{order}/refunds"), json!({ "tickets": [paid["tickets"][0]["id"]] })).await.expect(201);
    let waiting = refund_message(&node, &order);
    let sent = Message { delivery: DeliveryStatus::Sent { at_ms: waiting.created_at_ms }, ..waiting.clone() };
    // The ledger tells postings before and after the sending apart by their millisecond.
    while node.cluster.state().now_ms() <= waiting.created_at_ms {
        post(&node, "/venues", json!({ "name": "Hall", "zone": "UTC" })).await.expect(201);
    }

    // Only 60.00 was paid, so 33.00 of the refund comes off the invoice.
    post(&node, &format!("{payment}/reversal"), json!({ "reason": "Typo", "tenders": cash(6_000) })).await.expect(201);
    assert_mail(&node, &waiting, &["Your refund", "€33.00 off", "€13.50", "collect", "nothing left"], &["46.50"]);
    let payment = last_posting(&node, &format!("{order}/payments")).await;
    post(&node, &format!("{payment}/reversal"), json!({ "reason": "Wrong order" })).await.expect(201);
    let says = ["Your cancellation", "shown below", "€46.50 off", "still have €46.50 to pay"];
    assert_mail(&node, &waiting, &says, &["efund", "collect"]);
    assert_mail(&node, &sent, &["Your refund", "€46.50", "collect"], &["invoice"]);
    assert!(file(&node, "/orders.csv?language=en").await.contains("Partly cancelled"));
}

#[tokio::test]
async fn an_order_lists_credit_notes_and_cancellations_as_such() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let party = json!({ "name": "House", "address": "Ring 1", "tax_id": "DE123456789" });
    let settings = json!({ "seller": party, "prefix": "", "footer": "VAT exempt", "due_days": 1 });
    node.staff("PUT", "/api/v1/invoice-settings", &settings).await.expect(200);
    let order = sell_on_invoice(&node, &fixture, ["1-1", "1-2"], "ada@example.org").await;
    post(&node, &format!("{order}/invoices"), json!({ "buyer": party })).await.expect(201);
    post(&node, &format!("{order}/refunds"), json!({})).await.expect(201);
    let letters = get(&node, &format!("{order}/letters")).await;
    let kinds: Vec<Value> =
        letters["items"].as_array().unwrap().iter().map(|it| json!([it["about"], it["detail"]])).collect();
    for kind in [json!(["invoice", null]), json!(["invoice", "credit_note"]), json!(["refund", "cancellation"])] {
        assert!(kinds.contains(&kind), "{kinds:?}");
    }
}

#[tokio::test]
async fn mistakes_are_corrected_with_a_reason_and_an_audit_entry() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let till = json!({ "desk": "Foyer", "currency": "EUR", "float": 10_000 });
    let till = format!("/tills/{}", id(&post(&node, "/tills", till).await.expect(201)));
    let order = sell_on_invoice(&node, &fixture, ["1-1", "1-2"], "ada@example.org").await;
    let cash = |amount: i64| json!([{ "method": "cash", "amount": amount }]);
    post(&node, &format!("{order}/payments"), json!({ "tenders": cash(3_000) })).await.expect(201);
    let reversal = format!("{}/reversal", last_posting(&node, &format!("{order}/payments")).await);
    post(&node, &reversal, json!({ "reason": "" })).await.problem(422, "rule-violated");
    let other = post(&node, "/organizations", json!({ "name": "Other" })).await.expect(201);
    let foreign = node
        .with_token(other["key"].as_str().unwrap(), "POST", &format!("/api/v1{reversal}"), &json!({ "reason": "r" }))
        .await;
    foreign.problem(404, "not-found");
    let reversed = post(&node, &reversal, json!({ "reason": "One zero too many", "tenders": cash(300) })).await;
    let reversed = reversed.expect(201);
    assert_eq!(json!([reversed["reversed"], reversed["corrections"][0]["reason"]]), json!([true, "One zero too many"]));
    assert_eq!(
        post(&node, &reversal, json!({ "reason": "r" })).await.problem(409, "conflict")["reason"],
        "posting-reversed"
    );
    let now = get(&node, &order).await;
    assert_eq!((&now["unpaid"]["amount"], &now["invoice_payments"]), (&json!(2 * TICKET_PRICE - 300), &cash(300)));

    let sale = sell(&node, &hold(&node, &fixture, &["1-3"]).await, json!([{ "method": "cash" }])).await;
    let sale = format!("/orders/{}", id(&sale));
    let change = json!({ "reason": "Paid by card", "tenders": [{ "method": "card" }] });
    let posting = last_posting(&node, &format!("{sale}/payments")).await;
    let to_invoice = json!({ "reason": "Pays later", "tenders": [{ "method": "invoice" }] });
    let refused = post(&node, &format!("{posting}/method-changes"), to_invoice).await;
    assert_eq!(refused.expect(422)["reason"], "invoice-needs-name");
    post(&node, &format!("{posting}/method-changes"), change).await.expect(201);
    assert_eq!(get(&node, &sale).await["payments"][0]["kind"], "card");

    post(&node, &format!("{till}/movements"), json!({ "amount": -600, "reason": "Stamps" })).await.expect(201);
    let posting = last_posting(&node, &format!("{till}/movements")).await;
    post(&node, &format!("{posting}/reversal"), json!({ "reason": "Other till" })).await.expect(201);
    let now = get(&node, &till).await;
    assert_eq!(now["expected_cash"], 10_300);
    let marks = |it: &Value| json!([it["reversed"], it["reversal"]]);
    assert_eq!([0, 1].map(|n| marks(&now["movements"][n])), [json!([true, false]), json!([false, true])]);
    let listed = get(&node, &format!("{till}/postings")).await;
    assert_eq!([1, 0].map(|n| marks(&listed["items"][n])), [json!([true, false]), json!([false, true])]);
    assert_eq!(listed["items"].as_array().unwrap().last().unwrap()["label"], "Float from the safe");
    let organization = id(&get(&node, "/organizations").await["items"][0]);
    let owner = invite_member(&node, &node.key, &organization, "kim@example.org", "owner").await;
    for (action, reason) in [("posting_reversed", "Other till"), ("payment_method_changed", "Paid by card")] {
        let entries = owner.request(&node, "GET", &format!("/api/v1/audit?action={action}"), &Value::Null).await;
        assert_eq!(entries.expect(200)["items"][0]["name"], reason);
    }

    let counted = json!([{ "value": 10_300, "count": 1 }]);
    let mut closing = json!({ "counted": counted, "terminal": TICKET_PRICE - 1_850, "stays": 0 });
    let refused = post(&node, &format!("{till}/close"), closing.clone()).await.problem(422, "rule-violated");
    assert_eq!(refused["reason"], "card-difference-needs-reason");
    closing["card_reason"] = json!("Declined");
    closing["expected_cards"] = json!(TICKET_PRICE - 1);
    let outdated = post(&node, &format!("{till}/close"), closing.clone()).await.problem(409, "conflict");
    assert_eq!(outdated["reason"], "till-changed");
    closing["expected_cards"] = json!(TICKET_PRICE);
    post(&node, &format!("{till}/close"), closing).await.expect(200);
    let journal = file(&node, "/ledger").await;
    assert!(journal.contains(",18.50,") && journal.contains(",103.00,"), "{journal}");
}
