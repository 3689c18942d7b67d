//! A move keeps what is owed either way, and the people who have only a name.

use serde_json::{Value, json};

use super::imports::{ImportFixture, findings, with};
use super::memberships::create_friends;
use super::packages::{Season, call, get};
use crate::finance::bank_credits::upload;
use crate::support::{Fixture, Node, id};

fn euros(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

/// The outcome of each row, or the reason why it was refused.
fn outcomes(result: &Value) -> Vec<&str> {
    let rows = result["rows"].as_array().unwrap().iter();
    rows.map(|row| row["reason"].as_str().or(row["outcome"].as_str()).unwrap()).collect()
}

#[tokio::test]
async fn an_unpaid_order_arrives_as_a_debt_that_can_be_paid_or_reduced_by_a_refund() {
    let house = ImportFixture::start().await;
    let (node, of_order) = (&house.node, |owes| json!({"owes": owes, "owes_is_for_order": true}));
    let mut lines = vec![
        with(house.ticket(2, "A1", "1-1", "C1"), &of_order("60,00 €")),
        with(house.ticket(3, "A1", "1-2", "C2"), &of_order("60,00 €")),
        with(house.ticket(4, "A2", "Floor", ""), &json!({"unpaid": true, "quantity": 2})),
        with(house.ticket(5, "A3", "1-3", "C3"), &json!({"owes": "10"})),
        house.ticket(6, "A3", "1-4", "C4"),
    ];
    let report = house.import(&json!({}), &lines).await.expect(200);
    assert_eq!(
        json!([report["owed"], report["paid"], report["owing_orders"]]),
        json!([[euros(15_500)], [euros(10_000)], 3])
    );
    assert_eq!(house.scan("C1").await["verdict"], "admitted");

    let path = format!("orders/{}", id(&get(node, "orders?buyer=A1").await["items"][0]));
    let order = get(node, &path).await;
    let payments = order["payments"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| json!([one["method"], one["kind"], one["amount"]["amount"]]));
    assert_eq!(payments.collect::<Value>(), json!([["imported", null, 2_500], ["box_office", "invoice", 6_000]]));
    let refund = json!({"tickets": [order["tickets"][1]["id"]], "reason": "Ill"});
    let refunded = call(node, "POST", &format!("{path}/refunds"), &refund).await.expect(201);
    assert_eq!(json!([refunded["unpaid"], refunded["refunds"][0]["to_pay_out"]]), json!([euros(1_750), null]));
    let paid = call(node, "POST", &format!("{path}/payments"), &json!({"tenders": [{"method": "card"}]})).await;
    assert_eq!(paid.expect(201).get("unpaid"), None);

    // The order has bought a third ticket in the old system, and paid nothing more.
    lines.push(with(house.ticket(7, "A1", "1-5", "C5"), &of_order("102.50")));
    lines[..2].iter_mut().for_each(|line| line["owes"] = json!("102.50"));
    lines[3]["owes"] = json!("0");
    let again = house.import(&json!({}), &lines).await.expect(200);
    assert_eq!(json!([again["owed"], findings(&again)]), json!([[euros(4_250)], [[5, "owes_changed"]]]));
}

#[tokio::test]
async fn the_new_tickets_say_what_is_owed_and_a_transfer_pays_it() {
    let house = ImportFixture::start().await;
    let node = &house.node;
    let account = json!({"offered": true, "holder": "House", "iban": "DE89370400440532013000", "bic": "",
        "currency": "EUR", "days": 7, "grace_days": 3, "share": 50});
    call(node, "PUT", "bank-account", &account).await.expect(200);
    house.import(&json!({}), &[with(house.ticket(2, "A1", "1-1", "C1"), &json!({"owes": "15"}))]).await.expect(200);
    let order = get(node, "orders").await["items"][0].take();
    let send = format!("organizations/{}/imports/tickets", order["organization"].as_str().unwrap());
    call(node, "POST", &send, &Value::Null).await.expect(200);
    let reference = get(node, &format!("orders/{}", id(&order))).await["transfer"]["reference"].take();
    let reference = reference.as_str().unwrap();
    let text = get(node, "mails?to=ada@example.org").await["items"][0]["text"].as_str().unwrap().replace('\n', " ");
    for words in ["a new ticket system", "You still have €15.00 to pay", reference] {
        assert!(text.contains(words), "{words} in {text}");
    }
    let statement = format!("Date;Payer;Description;Amount\n2024-03-21;Ada;{reference};15.00\n");
    assert_eq!(upload(node, &node.key, "/bank-statements?outgoing=none", statement).await.expect(200)["paid"], 1);
    assert_eq!(get(node, &format!("orders/{}", id(&order))).await.get("unpaid"), None);
}

#[tokio::test]
async fn a_cancellation_refunds_neither_a_debt_nor_what_was_written_off() {
    let house = ImportFixture::start().await;
    let unpaid = |line, order, place| with(house.ticket(line, order, place, ""), &json!({"unpaid": true}));
    let lines = [unpaid(2, "A1", "1-1"), unpaid(3, "A2", "1-2"), house.ticket(4, "A3", "1-3", "")];
    house.import(&json!({}), &lines).await.expect(200);
    let order = id(&get(&house.node, "orders?buyer=A1").await["items"][0]);
    call(&house.node, "PUT", &format!("orders/{order}/write-off"), &Value::Null).await.expect(200);
    let change =
        json!({"showtimes": [{"id": house.fixture.showtime, "patch": {"state": "cancelled"}}], "refunds": "full"});
    let preview = call(&house.node, "POST", "showtime-changes/preview", &change).await.expect(200);
    let sums = &preview["customers"]["refunds"][0];
    assert_eq!([&sums["total"], &sums["unpaid"]], [&euros(12_750), &euros(8_500)]);
}

#[tokio::test]
async fn a_debt_that_cannot_be_right_is_reported() {
    let house = ImportFixture::start().await;
    let lines = [
        with(house.ticket(2, "A1", "1-1", "C1"), &json!({"owes": "some"})),
        with(house.ticket(3, "A2", "1-2", "C2"), &json!({"owes": "5", "owes_is_for_order": true})),
        with(house.ticket(4, "A2", "1-3", "C3"), &json!({"owes": "6", "owes_is_for_order": true})),
        with(house.ticket(5, "A3", "1-4", "C4"), &json!({"owes": "50"})),
    ];
    let report = house.import(&json!({"preview": true}), &lines).await.expect(200);
    assert_eq!(findings(&report), json!([[2, "owes"], [3, "owes"], [4, "owes"], [5, "owes_more"]]));
    assert_eq!(report["owed"], json!([euros(4_250)]));
}

#[tokio::test]
async fn gift_vouchers_and_credit_arrive_with_their_balances_once() {
    let node = &Node::start().await;
    let fixture = Fixture::build(node).await;
    let ada = json!({"name": "Ada", "emails": ["ada@example.org"]});
    let mut rows = json!([
        {"code": "old 1", "balance": euros(5_000)},
        {"code": "OLD-2", "balance": euros(700), "blocked": true, "customer": {"name": "Only A Name"}},
        {"balance": euros(300), "customer": ada},
        {"balance": euros(300), "customer": ada},
        {"code": "OLD1", "balance": euros(5_000)},
        {"balance": euros(100)},
        {"code": "EMPTY", "balance": euros(0)},
    ]);
    let import = async |rows: &Value, preview| {
        call(node, "POST", "gift-voucher-imports", &json!({"vouchers": rows, "preview": preview})).await.expect(200)
    };
    let refused = ["gift-listed-twice", "gift-without-owner", "/balance"];
    for (preview, stored) in [(true, 0), (false, 4)] {
        let result = import(&rows, preview).await;
        assert_eq!(
            (outcomes(&result), &result["imported"]),
            ([&["created"; 4][..], &refused].concat(), &json!([euros(6_300)]))
        );
        assert_eq!(get(node, "gift-vouchers").await["items"].as_array().unwrap().len(), stored);
    }
    let money = get(node, "reports?by=method").await["sections"][0]["money"].take();
    assert_eq!(money["methods"], json!([]), "no money has come in: {money}");

    let pay_with = async |code: &str| {
        let hold =
            node.staff("POST", &fixture.holds_path(), &json!({"best_available": {"quantity": 1}})).await.expect(201);
        let payment = json!({"method": "box_office", "tenders": [{"method": "gift", "reference": code}]});
        call(node, "POST", "orders", &json!({"holds": [id(&hold)], "payment": payment})).await
    };
    pay_with("OLD1").await.expect(201);
    assert_eq!(pay_with("OLD-2").await.expect(409)["reason"], "gift-blocked");
    let customer = id(&get(node, "customers?q=ada@example.org").await["items"][0]);
    assert_eq!(
        get(node, &format!("customers/{customer}")).await["credit"].to_string().matches(r#""amount":300"#).count(),
        2
    );

    rows[1]["balance"] = euros(600);
    let again = import(&rows, false).await;
    assert_eq!(
        outcomes(&again),
        [&["unchanged", "gift-balance-differs", "unchanged", "unchanged"][..], &refused].concat()
    );
    assert_eq!(get(node, "gift-vouchers?code=OLD1").await["items"][0]["balance"], 350);
    assert_eq!(booking::state::invariants::check(&node.cluster.state()), [""; 0]);
}

#[tokio::test]
async fn credit_without_a_code_is_not_given_again_after_a_corrected_address_or_an_erasure() {
    let node = &Node::start().await;
    let credit = |name, email| json!({"balance": euros(300), "customer": {"name": name, "emails": [email]}});
    let import =
        async |rows: &[Value]| call(node, "POST", "gift-voucher-imports", &json!({"vouchers": rows})).await.expect(200);
    let ada = credit("Ada Low", "ada@example.org");
    import(std::slice::from_ref(&ada)).await;
    let customer = get(node, "customers").await["items"][0].take();
    let corrected = import(&[credit("Ada Low", "ada.low@example.org"), credit("Ben Oak", "ben@example.org")]).await;
    assert_eq!(outcomes(&corrected), ["gift-maybe-imported", "created"]);
    let erasures = format!("organizations/{}/erasures", node.cluster.state().organizations().next().unwrap().id);
    call(node, "POST", &erasures, &json!({"customer": customer["id"]})).await.expect(200);
    let after_a_stranger = import(&[credit("Cy Ash", "cy@example.org"), ada]).await;
    assert_eq!(outcomes(&after_a_stranger), ["gift-maybe-imported"; 2]);
    assert_eq!(get(node, "gift-vouchers").await["items"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn a_name_is_enough_with_a_membership_number_or_a_seat() {
    let node = &Node::start().await;
    let season = Season::create(node, &Fixture::build(node).await).await;
    let members = format!("membership-schemes/{}/imports", create_friends(node).await);
    let subscribers = format!("packages/{}/subscriber-imports", season.package);
    let import = async |email: &[&str]| {
        let member = |name, emails: &[&str], number| json!({"details": {"name": name, "emails": emails}, "number": number, "valid_until": "2099-06-30"});
        let rows = json!({"members": [member("Ada Low", email, "F-1"), member("Ben Oak", &[], "F-1"), member("Cy Ash", &[], "")]});
        let of_members = call(node, "POST", &members, &rows).await.expect(200);
        let emails: Vec<_> = email.iter().map(|email| format!("other.{email}")).collect();
        let seat = |place| json!({"details": {"name": "Di Elm", "emails": emails}, "place": place});
        let of_seats =
            call(node, "POST", &subscribers, &json!({"subscribers": [seat("1-1"), seat("1-2")], "more": true}))
                .await
                .expect(200);
        assert_eq!(outcomes(&of_members)[1..], ["member-number-taken", "customer-without-contact"]);
        [outcomes(&of_members)[0], outcomes(&of_seats)[0], outcomes(&of_seats)[1]].map(str::to_owned)
    };
    assert_eq!(import(&[]).await, ["created"; 3]);
    assert_eq!(import(&[]).await, ["unchanged"; 3]);
    assert_eq!(import(&["ada@example.org"]).await, ["completed", "completed", "unchanged"]);
    assert_eq!(get(node, "customers").await["items"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn lists_inside_a_row_are_counted_before_they_are_read() {
    let node = &Node::start().await;
    let rows = ["emails", "tags"]
        .map(|list| json!({"details": {"name": "Ada", "phone": "0171 2345680", list: vec![""; 100_000]}}));
    let result = call(node, "POST", "customer-imports", &json!({"customers": rows, "preview": true})).await.expect(200);
    assert_eq!(outcomes(&result), ["/emails", "/tags"]);
    assert_eq!(result["rows"][0]["detail"], "a customer can have at most 50 emails");
}
