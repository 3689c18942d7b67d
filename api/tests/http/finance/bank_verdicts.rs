//! What a bank credit is said to have done, and what is asked before a statement is booked.

use serde_json::{Value, json};

use crate::finance::bank_credits::{Shop, counts, csv, party, reference, upload};
use crate::support::id;

#[tokio::test]
async fn a_part_payment_names_the_rest_and_a_second_payment_its_invoice() {
    let shop = Shop::open().await;
    let order = shop.invoice(&["1-1", "1-2"]).await;
    let total = order["total"]["amount"].as_i64().unwrap();
    let deposit = csv(&[("School", "Rechnung R-00001 Anzahlung", "40.00")]);
    let line = &shop.preview(deposit.clone()).await["lines"][0];
    assert_eq!(json!([line["outcome"], line["missing"]["amount"]]), json!(["short", total - 4_000]));
    assert_eq!(counts(&shop.import(deposit).await), "short 1");
    assert_eq!(shop.credit("short").await["missing"]["amount"], total - 4_000);

    let rest = format!("{}.{:02}", (total - 4_000) / 100, total % 100);
    let twice = csv(&[("School", "R-00001 Rest", &rest), ("School", "R-00001 again", &rest)]);
    assert_eq!(counts(&shop.import(twice).await), "paid 1, unmatched 1");
    let second = shop.credit("unmatched").await;
    let suggested = &second["suggestions"][0];
    assert_eq!(json!([suggested["invoice"], suggested["nothing_due"]]), json!(["R-00001", true]));
    let assigned = shop.decide(&second, json!({ "order": id(&order) })).await.expect(200);
    assert_eq!(json!([assigned["state"], assigned["why"]]), json!(["to_return", "paid_already"]));
    assert!(shop.credits().await.iter().all(|credit| credit["state"] != "short"), "the deposit follows the balance");

    let path = format!("/organizations/{}/erasures", order["organization"].as_str().unwrap());
    let erasure = shop.post(&path, json!({ "email": "school@example.org", "preview": true })).await.expect(200);
    let kept = json!([erasure["owed"][0]["amount"], erasure["invoices_kept"], erasure["transfers_kept"]]);
    assert_eq!(kept, json!([total - 4_000, 1, 1]));
}

#[tokio::test]
async fn money_that_fits_an_open_order_suggests_it() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    shop.import(csv(&[("Ada", "Karten", "46.50"), ("Council", "Grant", "900.00")])).await;
    let suggested = |credit: &Value| json!([credit["payer"], credit["suggestions"][0]["order"]]);
    let all: Vec<Value> = shop.credits().await.iter().map(suggested).collect();
    assert!(all.contains(&json!(["Ada", order["id"]])) && all.contains(&json!(["Council", null])), "{all:?}");
}

#[tokio::test]
async fn nothing_is_booked_while_the_direction_or_the_order_of_dates_is_in_doubt() {
    let shop = Shop::open().await;
    let (refunded, paid) = (shop.order("1-1").await, shop.order("1-2").await);
    let file = format!(
        "Date;Text;Amount\n03/04/2024;Rueckzahlung {};46.50\n03/05/2024;{};46.50\n",
        reference(&refunded),
        reference(&paid)
    );
    let questions = &shop.preview(file.clone()).await["questions"];
    assert_eq!(*questions, json!({ "unsigned_lines": [2, 3], "ambiguous_date": "03/04/2024" }));
    let send =
        async |query| upload(&shop.node, &shop.node.key, &format!("/bank-statements{query}"), file.clone()).await;
    for query in ["", "?outgoing=2", "?date_order=month_first"] {
        assert_eq!(send(query).await.problem(409, "conflict")["reason"], "statement-in-doubt");
    }
    assert_eq!(send("?outgoing=7&date_order=month_first").await.status, 400);
    assert!(shop.credits().await.is_empty());

    let summary = send("?outgoing=2&date_order=month_first").await.expect(200);
    assert_eq!((counts(&summary), &summary["debits"]), ("paid 1".to_owned(), &json!(1)));
    assert_eq!(shop.credit("paid").await["booked"], "2024-03-05");
    assert_eq!(shop.balance(&refunded).await[0], "pending");
}

#[tokio::test]
async fn an_equal_payment_in_the_next_file_is_asked_about_unless_the_files_overlap() {
    let shop = Shop::open().await;
    let file = |lines: &[(u8, &str)]| {
        let lines = lines.iter().map(|(day, payer)| format!("2024-03-{day};{payer};Tickets;20.00\n"));
        format!("Date;Payer;Description;Amount\n{}", lines.collect::<String>())
    };
    shop.import(file(&[(10, "Ben"), (11, "Ada")])).await;
    let next = file(&[(11, "Ada"), (12, "Cy"), (12, "Di")]);
    assert_eq!(counts(&shop.import(next.clone()).await), "unmatched 3, uncertain 1");
    assert_eq!(counts(&shop.import(next).await), "known 3");
    let overlapping = file(&[(12, "Cy"), (12, "Di"), (13, "Ed")]);
    assert_eq!(counts(&shop.import(overlapping).await), "known 2, unmatched 1");
}

#[tokio::test]
async fn invoices_are_searched_and_show_where_they_stand() {
    let shop = Shop::open().await;
    let (paid, open) = (shop.invoice(&["1-1"]).await, shop.invoice(&["1-2"]).await);
    shop.import(csv(&[("School", "R-00001", "46.50")])).await;
    let path = format!("/orders/{}/invoices", id(&open));
    shop.post(&path, json!({ "buyer": party("Müller Ltd") })).await.expect(201);
    let listed = async |query: &str| -> Value {
        let page = shop.get(&format!("/invoices?{query}")).await;
        page["items"].as_array().unwrap().iter().map(|one| json!([one["sequence"], one["state"]])).collect()
    };
    assert_eq!(listed("").await, json!([[4, "open"], [3, null], [2, "cancelled"], [1, "paid"]]));
    assert_eq!(listed("state=open").await, json!([[4, "open"]]));
    assert_eq!(listed("state=overdue").await, json!([]));
    assert_eq!(listed("q=mueller").await, json!([[4, "open"]]));
    assert_eq!(listed("q=r-00002").await, json!([[2, "cancelled"]]));
    assert_eq!(listed(&format!("q={}", paid["booking_reference"].as_str().unwrap())).await, json!([[1, "paid"]]));
}

#[tokio::test]
async fn an_invoice_whose_address_cannot_be_printed_gets_no_number() {
    let shop = Shop::open().await;
    let path = format!("/orders/{}/invoices", id(&shop.invoice(&["1-1"]).await));
    let body = json!({ "buyer": { "name": "School", "address": "東京都千代田区\nJapan" } });
    let preview = shop.post(&format!("{path}/preview"), body.clone()).await.expect(200);
    assert_eq!(preview["unprintable"], json!(["buyer.address"]));
    assert_eq!(shop.post(&path, body).await.problem(422, "rule-violated")["reason"], "invoice-unprintable");
    assert_eq!(shop.get("/invoices").await["items"].as_array().unwrap().len(), 1);
}
