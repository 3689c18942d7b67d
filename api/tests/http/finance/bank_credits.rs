//! Bank credits over HTTP: each transfer counts exactly once, doubts wait for staff, and mistakes can be taken back.

use axum::body::Body;
use axum::http::Request;
use booking::finance::bank_transfers::transfers::TransferMessage;
use booking::messages::MessageKind;
use serde_json::{Value, json};

use crate::finance::books::{self, TICKET_PRICE};
use crate::support::{Fixture, Node, TestResponse, id};

/// An organization that takes bank transfers and issues invoices.
pub(crate) struct Shop {
    pub(crate) node: Node,
    pub(crate) fixture: Fixture,
}

/// Sends a file to a route.
pub(crate) async fn upload(node: &Node, key: &str, path: &str, file: impl Into<Body>) -> TestResponse {
    let request = Request::post(format!("/api/v1{path}")).header("authorization", format!("Bearer {key}"));
    node.send(request.header("content-type", "application/octet-stream").body(file.into()).unwrap()).await
}

impl Shop {
    pub(crate) async fn open() -> Self {
        let node = Node::start().await;
        let fixture = Fixture::build(&node).await;
        let account = json!({ "offered": true, "holder": "House", "iban": "DE02100100100006820101", "bic": "",
            "currency": "EUR", "days": 7, "grace_days": 3, "share": 25 });
        node.staff("PUT", "/api/v1/bank-account", &account).await.expect(200);
        let settings = json!({ "seller": party("House"), "prefix": "R-", "footer": "VAT exempt", "due_days": 14 });
        node.staff("PUT", "/api/v1/invoice-settings", &settings).await.expect(200);
        Self { node, fixture }
    }

    pub(crate) async fn get(&self, path: &str) -> Value {
        books::get(&self.node, path).await
    }

    pub(crate) async fn post(&self, path: &str, body: Value) -> TestResponse {
        books::post(&self.node, path, body).await
    }

    /// Orders a ticket to be paid by transfer.
    pub(crate) async fn order(&self, place: &str) -> Value {
        let hold = self.node.buyer("POST", &self.fixture.holds_path(), &json!({ "places": [place] })).await.expect(201);
        let buyer = json!({ "name": "Ada", "email": format!("ada{place}@example.org") });
        let body = json!({ "holds": [id(&hold)], "buyer": buyer, "payment": { "method": "transfer" } });
        self.node.with_token(hold["token"].as_str().unwrap(), "POST", "/api/v1/orders", &body).await.expect(201)
    }

    /// Sells tickets on invoice, and issues the invoice.
    pub(crate) async fn invoice(&self, places: &[&str]) -> Value {
        let holds = [id(&books::hold(&self.node, &self.fixture, places).await)];
        let payment = json!({ "method": "box_office", "tenders": [{ "method": "invoice" }] });
        let buyer = json!({ "name": "School", "email": "school@example.org" });
        let order = self.post("/orders", json!({ "holds": holds, "buyer": buyer, "payment": payment })).await;
        let order = order.expect(201);
        self.post(&format!("/orders/{}/invoices", id(&order)), json!({ "buyer": party("School") })).await.expect(201);
        order
    }

    pub(crate) async fn import(&self, file: impl Into<Body>) -> Value {
        upload(&self.node, &self.node.key, "/bank-statements?outgoing=none", file).await.expect(200)
    }

    pub(crate) async fn preview(&self, file: impl Into<Body>) -> Value {
        upload(&self.node, &self.node.key, "/bank-statement-previews", file).await.expect(200)
    }

    pub(crate) async fn credits(&self) -> Vec<Value> {
        self.get("/bank-credits").await["items"].as_array().unwrap().clone()
    }

    /// The only credit in a state.
    pub(crate) async fn credit(&self, state: &str) -> Value {
        let all = self.credits().await;
        let found: Vec<&Value> = all.iter().filter(|credit| credit["state"] == state).collect();
        assert_eq!(found.len(), 1, "{state}: {all:?}");
        found[0].clone()
    }

    async fn record(&self, order: &Value, amount: i64) -> Value {
        self.post("/bank-credits", json!({ "order": id(order), "amount": amount })).await.expect(201)
    }

    async fn record_payment(&self, order: &Value, amount: i64) -> TestResponse {
        let tenders = json!([{ "method": "transfer", "amount": amount, "reference": "seen online" }]);
        self.post(&format!("/orders/{}/payments", id(order)), json!({ "tenders": tenders })).await
    }

    pub(crate) async fn answer(&self, credit: &Value, answer: &str) -> TestResponse {
        self.post(&format!("/bank-credits/{}/answer", id(credit)), json!({ "answer": answer })).await
    }

    pub(crate) async fn decide(&self, credit: &Value, decision: Value) -> TestResponse {
        self.post(&format!("/bank-credits/{}/decision", id(credit)), decision).await
    }

    pub(crate) async fn correct(&self, credit: &Value, action: &str, reason: &str) -> TestResponse {
        let path = format!("/bank-credits/{}/corrections", id(credit));
        self.post(&path, json!({ "action": action, "reason": reason })).await
    }

    /// An order's state, what it has yet to pay on invoice, and what has to be sent back.
    pub(crate) async fn balance(&self, order: &Value) -> Value {
        let order = self.get(&format!("/orders/{}", id(order))).await;
        let amount = |name: &str| order[name]["amount"].as_i64().unwrap_or(0);
        json!([order["state"], amount("unpaid"), amount("to_return")])
    }

    /// The money that the reports show as received by transfer.
    pub(crate) async fn received(&self) -> i64 {
        let reports = self.get("/reports").await;
        let methods = reports["sections"][0]["money"]["methods"].as_array().into_iter().flatten();
        methods.filter(|flow| flow["method"] == "transfer").map(|flow| flow["received"].as_i64().unwrap()).sum()
    }

    /// Whether the buyer has been told that money will be sent back.
    fn has_promised_return(&self, order: &Value) -> bool {
        let state = self.node.cluster.state();
        let mut messages = state.messages_of_order(id(order).parse().unwrap());
        messages.any(|message| matches!(message.kind, MessageKind::BankTransfer(_, TransferMessage::Returning)))
    }
}

pub(crate) fn party(name: &str) -> Value {
    json!({ "name": name, "address": "Hill 1", "tax_id": "DE123456789" })
}

pub(crate) fn reference(order: &Value) -> String {
    order["transfer"]["reference"].as_str().unwrap().replace(' ', "")
}

/// The counts of an import that are not 0, such as `known 1, paid 2`.
pub(crate) fn counts(summary: &Value) -> String {
    let names = ["known", "paid", "short", "to_return", "payouts", "unmatched", "uncertain", "unreadable_count"];
    let counted = names.iter().filter(|name| summary[**name] != 0);
    counted.map(|name| format!("{name} {}", summary[*name])).collect::<Vec<_>>().join(", ")
}

/// A CSV statement of transfers on 11 March 2024, each given as payer, text and amount.
pub(crate) fn csv(transfers: &[(&str, &str, &str)]) -> String {
    let lines = transfers.iter().map(|(payer, text, amount)| format!("2024-03-11;{payer};{text};{amount}\n"));
    format!("Date;Payer;Description;Amount\n{}", lines.collect::<String>())
}

/// A CAMT entry that was booked on 11 March 2024, with the value date 9 March.
pub(crate) fn entry(number: &str, payer: &str, text: &str, amount: &str) -> String {
    format!(
        "<Ntry><Amt Ccy='EUR'>{amount}</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>\
         <BookgDt><Dt>2024-03-11</Dt></BookgDt><ValDt><Dt>2024-03-09</Dt></ValDt><AcctSvcrRef>{number}</AcctSvcrRef>\
         <NtryDtls><TxDtls><RltdPties><Dbtr><Pty><Nm>{payer}</Nm></Pty></Dbtr></RltdPties>\
         <RmtInf><Ustrd>{text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"
    )
}

pub(crate) fn camt_statement(entries: &str) -> String {
    format!(
        "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.08'>\
         <BkToCstmrStmt><Stmt>{entries}</Stmt></BkToCstmrStmt></Document>"
    )
}

pub(crate) fn camt_notification(entries: &str) -> String {
    format!(
        "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.054.001.08'>\
         <BkToCstmrDbtCdtNtfctn><Ntfctn>{entries}</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>"
    )
}

#[tokio::test]
async fn two_payers_with_one_amount_and_reference_on_one_day_both_count() {
    let shop = Shop::open().await;
    let (first, second) = (shop.order("1-1").await, shop.order("1-2").await);
    let halves = [("N-1", "Ines Roth"), ("N-2", "Jan Roth")];
    let halves = halves.map(|(number, payer)| entry(number, payer, &reference(&first), "23.25"));
    assert_eq!(counts(&shop.import(camt_notification(&halves[0])).await), "short 1");
    assert_eq!(counts(&shop.import(camt_notification(&halves[1])).await), "paid 1");
    assert_eq!(counts(&shop.import(camt_statement(&halves.concat())).await), "known 2");

    let text = reference(&second);
    let (kim, lou) = (("Kim Ott", &*text, "23.25"), ("Lou Ott", &*text, "23.25"));
    assert_eq!(counts(&shop.import(csv(&[kim])).await), "short 1");
    assert_eq!(counts(&shop.import(csv(&[lou])).await), "paid 1");
    assert_eq!(counts(&shop.import(csv(&[lou, kim])).await), "known 2");
    for order in [&first, &second] {
        assert_eq!(shop.balance(order).await, json!(["paid", 0, 0]));
    }
    assert_eq!((shop.received().await, shop.credits().await.len()), (2 * TICKET_PRICE, 4));
}

#[tokio::test]
async fn one_payer_who_sends_the_same_amount_twice_counts_twice() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    let text = reference(&order);
    let halves = ["N-1", "N-2"].map(|number| entry(number, "Ines Roth", &text, "23.25"));
    assert_eq!(counts(&shop.import(camt_notification(&halves[0])).await), "short 1");
    assert_eq!(counts(&shop.import(camt_notification(&halves[1])).await), "paid 1");
    let half = ("Ines Roth", &*text, "23.25");
    assert_eq!(counts(&shop.import(csv(&[half, half])).await), "known 2");
    assert_eq!(counts(&shop.import(csv(&[half, half, half])).await), "known 2, to_return 1");
}

#[tokio::test]
async fn a_transfer_in_csv_and_camt_counts_once_in_either_order() {
    let shop = Shop::open().await;
    for (place, is_csv_first) in [("1-1", true), ("1-2", false)] {
        let order = shop.order(place).await;
        let text = reference(&order);
        // This export has only the value date, and the payer's name in the text.
        let table = format!("Valutadatum;Text;Belastung;Gutschrift\n09.03.2024;Ines Roth {text};;46.50\n");
        let mut files = [table, camt_statement(&entry(place, "Ines Roth", &text, "46.50"))];
        files.rotate_left(usize::from(!is_csv_first));
        assert_eq!(counts(&shop.import(files[0].clone()).await), "paid 1");
        for file in [&files[1], &files[0], &files[1]] {
            assert_eq!(counts(&shop.import(file.clone()).await), "known 1");
        }
        assert_eq!(shop.balance(&order).await, json!(["paid", 0, 0]));
        assert!(!shop.has_promised_return(&order));
    }
    assert_eq!((shop.received().await, shop.credits().await.len()), (2 * TICKET_PRICE, 2));
}

#[tokio::test]
async fn a_second_format_with_the_whole_text_pays_the_order_and_says_so() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    assert_eq!(counts(&shop.import(csv(&[("Ines Roth", "Tickets for Friday", "46.50")])).await), "unmatched 1");
    let text = format!("Tickets for Friday {}", reference(&order));
    let statement = camt_statement(&entry("S-1", "Ines Roth", &text, "46.50"));
    let line = &shop.preview(statement.clone()).await["lines"][0];
    assert_eq!(json!([line["outcome"], line["orders"][0]["id"]]), json!(["paid", order["id"]]));
    assert_eq!(counts(&shop.import(statement.clone()).await), "paid 1");
    assert_eq!(counts(&shop.import(statement).await), "known 1");
    assert_eq!((shop.received().await, shop.credits().await.len()), (TICKET_PRICE, 1));
}

#[tokio::test]
async fn a_transfer_that_was_recorded_by_hand_does_not_count_again() {
    let shop = Shop::open().await;
    let (order, invoice, numbered) =
        (shop.order("1-1").await, shop.invoice(&["1-2"]).await, shop.invoice(&["1-3"]).await);
    assert_eq!(shop.record(&order, TICKET_PRICE).await["by_hand"], true);
    shop.record_payment(&invoice, TICKET_PRICE).await.expect(201);
    shop.record_payment(&numbered, TICKET_PRICE).await.expect(201);
    let texts = [reference(&order), reference(&invoice), "Invoice R-00002".to_owned()];
    let transfers = [("Ada", &*texts[0], "46.50"), ("School", &*texts[1], "46.50"), ("Club", &*texts[2], "46.50")];
    let today = jiff::Timestamp::now().in_tz("Europe/Berlin").unwrap().date().to_string();
    let booked_today = |file: String| file.replace("2024-03-11", &today);
    assert_eq!(counts(&shop.preview(booked_today(csv(&transfers))).await["summary"]), "known 3");
    assert_eq!(counts(&shop.import(booked_today(csv(&transfers))).await), "known 3");
    let entries: String = transfers.iter().map(|(payer, text, amount)| entry(payer, payer, text, amount)).collect();
    assert_eq!(counts(&shop.import(booked_today(camt_statement(&entries))).await), "known 3");
    for order in [&order, &invoice, &numbered] {
        assert_eq!(shop.balance(order).await, json!(["paid", 0, 0]));
        assert!(!shop.has_promised_return(order));
    }
    assert!(shop.credits().await.iter().all(|credit| credit["state"] == "paid" && credit["by_hand"] == false));
    assert_eq!(shop.received().await, 3 * TICKET_PRICE);
}

#[tokio::test]
async fn a_line_without_a_reference_suggests_the_order_for_which_its_amount_was_recorded() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    let record = shop.record(&order, TICKET_PRICE).await;
    shop.record(&shop.order("1-2").await, 1_000).await;
    let file = csv(&[("Ada", "Theatre", "46.50")]).replace("2024-03-11", record["booked"].as_str().unwrap());
    let expected = json!([{ "order": id(&order), "booking_reference": order["booking_reference"], "buyer": "Ada",
        "recorded": true }]);
    assert_eq!(shop.preview(file.clone()).await["lines"][0]["suggestions"], expected);
    let long_ago = shop.preview(csv(&[("Ada", "Theatre", "46.50")])).await;
    assert_eq!(long_ago["lines"][0]["suggestions"], Value::Null);

    shop.import(file.clone()).await;
    let credit = shop.credit("unmatched").await;
    assert_eq!(credit["suggestions"], expected);
    shop.decide(&credit, json!({ "order": id(&order) })).await.expect(200);
    assert_eq!((shop.received().await, shop.has_promised_return(&order)), (TICKET_PRICE + 1_000, false));
    let another = shop.preview(file.replace("Ada;Theatre", "Ben;Concert")).await;
    assert_eq!(another["lines"][0]["suggestions"], Value::Null);
}

#[tokio::test]
async fn a_line_with_a_booking_reference_suggests_its_order_until_that_is_paid() {
    let shop = Shop::open().await;
    shop.order("1-1").await;
    for order in [shop.order("1-2").await, shop.invoice(&["2-1"]).await] {
        let quoted = order["booking_reference"].as_str().unwrap();
        let file = |text: &str| csv(&[("Grace", text, "46.50")]);
        let expected = json!([{ "order": id(&order), "booking_reference": quoted, "buyer": order["buyer"]["name"],
            "recorded": false }]);
        let (joined, spaced) = (quoted.replace('-', "").to_lowercase(), quoted.replace('-', " "));
        for text in [format!("Tickets {quoted}/{quoted}"), joined, format!("Ref.{spaced} thanks")] {
            assert_eq!(shop.preview(file(&text)).await["lines"][0]["suggestions"], expected, "{text}");
        }
        shop.import(file(quoted)).await;
        shop.decide(&shop.credit("unmatched").await, json!({ "order": id(&order) })).await.expect(200);
        let again = shop.preview(csv(&[("Hedy", quoted, "10.00")])).await;
        assert_eq!(again["lines"][0]["suggestions"], Value::Null);
    }
}

#[tokio::test]
async fn a_transfer_that_was_imported_is_not_recorded_again_without_a_question() {
    let shop = Shop::open().await;
    let invoice = shop.invoice(&["1-1", "1-2"]).await;
    shop.import(csv(&[("School", &reference(&invoice), "46.50")])).await;
    let refused = shop.record_payment(&invoice, TICKET_PRICE).await.problem(409, "conflict");
    assert_eq!(refused["reason"], "transfer-already-counted");
    let credit = shop.record(&invoice, TICKET_PRICE).await;
    assert_eq!(json!([credit["state"], credit["question"]["payer"]]), json!(["uncertain", "School"]));
    assert_eq!(shop.balance(&invoice).await, json!(["paid", TICKET_PRICE, 0]));
    assert_eq!(shop.answer(&credit, "another").await.expect(200)["state"], "paid");
    assert_eq!(shop.balance(&invoice).await, json!(["paid", 0, 0]));
}

#[tokio::test]
async fn an_uncertain_line_waits_for_staff_and_the_buyer_hears_nothing_until_then() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    let text = reference(&order);
    shop.import(camt_statement(&entry("S-1", "Ines Roth", &text, "46.50"))).await;
    let next_day = csv(&[("Ines Roth", &text, "46.50")]).replace("03-11", "03-12");
    assert_eq!(shop.preview(next_day.clone()).await["lines"][0]["outcome"], "uncertain");
    assert_eq!(counts(&shop.import(next_day.clone()).await), "unmatched 1, uncertain 1");
    let credit = shop.get("/bank-credits?state=open").await["items"][0].clone();
    let question = &credit["question"];
    assert_eq!(
        json!([question["booked"], question["orders"][0]["id"], question["answers"]]),
        json!(["2024-03-11", order["id"], ["same", "another"]])
    );
    let refused = shop.decide(&credit, json!({ "order": id(&order) })).await.problem(409, "conflict");
    assert_eq!(refused["reason"], "credit-uncertain");
    let theirs = shop.post("/organizations", json!({ "name": "Rival" })).await.expect(201);
    let (path, same) = (format!("/api/v1/bank-credits/{}/answer", id(&credit)), json!({ "answer": "same" }));
    shop.node.with_token(theirs["key"].as_str().unwrap(), "POST", &path, &same).await.problem(404, "not-found");

    assert_eq!(shop.answer(&credit, "same").await.expect(200)["state"], "repeated");
    assert_eq!(counts(&shop.import(next_day).await), "known 1");
    assert_eq!((shop.received().await, shop.has_promised_return(&order)), (TICKET_PRICE, false));
    assert_eq!(shop.correct(&credit, "undo_same", "The bank shows two").await.expect(201)["state"], "uncertain");
    assert_eq!(shop.answer(&credit, "another").await.expect(200)["state"], "to_return");
    assert_eq!((shop.received().await, shop.has_promised_return(&order)), (2 * TICKET_PRICE, true));
    shop.answer(&credit, "same").await.problem(409, "conflict");
}

#[tokio::test]
async fn a_mistyped_amount_promises_nothing_and_gives_way_to_the_statement() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    let typed = shop.record(&order, 10 * TICKET_PRICE).await;
    assert_eq!(json!([typed["state"], typed["unconfirmed"]]), json!(["to_return", true]));
    assert_eq!(counts(&shop.import(csv(&[("Ada", &reference(&order), "46.50")])).await), "unmatched 1, uncertain 1");
    let credit = shop.credit("uncertain").await;
    assert_eq!(credit["question"]["answers"], json!(["same", "another", "part"]));
    assert_eq!(shop.answer(&credit, "same").await.expect(200)["state"], "paid");
    assert_eq!(shop.credit("reversed").await["id"], typed["id"]);
    assert_eq!(shop.balance(&order).await, json!(["paid", 0, 0]));
    assert_eq!((shop.received().await, shop.has_promised_return(&order)), (TICKET_PRICE, false));

    let generous = shop.order("1-2").await;
    let typed = shop.record(&generous, 5_000).await;
    assert!(!shop.has_promised_return(&generous));
    assert_eq!(shop.answer(&typed, "amount_is_right").await.expect(200)["unconfirmed"], false);
    assert!(shop.has_promised_return(&generous));
}

#[tokio::test]
async fn a_credit_that_was_recorded_by_hand_is_reversed_with_a_reason() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    let typed = shop.record(&order, 10 * TICKET_PRICE).await;
    let (correction, effect) = (&typed["correction"], &typed["correction"]["effects"][0]);
    assert_eq!(
        json!([correction["action"], correction["amount"]["amount"], effect["issued"], effect["unpaid"]["amount"]]),
        json!(["reverse", 10 * TICKET_PRICE, true, TICKET_PRICE])
    );
    shop.correct(&typed, "reverse", " ").await.problem(422, "rule-violated");
    assert_eq!(shop.correct(&typed, "reverse", "One zero too many").await.expect(201)["state"], "reversed");
    shop.correct(&typed, "reverse", "Again").await.problem(409, "conflict");
    assert_eq!((shop.balance(&order).await, shop.received().await), (json!(["paid", TICKET_PRICE, 0]), 0));

    assert_eq!(counts(&shop.import(csv(&[("Ada", &reference(&order), "46.50")])).await), "paid 1");
    assert_eq!((shop.balance(&order).await, shop.received().await), (json!(["paid", 0, 0]), TICKET_PRICE));
    assert!(!shop.has_promised_return(&order));
}

#[tokio::test]
async fn decisions_about_an_imported_credit_are_undone_one_by_one() {
    let shop = Shop::open().await;
    let (wrong, right) = (shop.order("1-1").await, shop.order("1-2").await);
    shop.import(csv(&[("Ines Roth", "Tickets", "50.00")])).await;
    let credit = shop.credit("unmatched").await;
    shop.decide(&credit, json!({ "ignore": true })).await.expect(200);
    assert_eq!(shop.correct(&credit, "undo_ignore", "It is for tickets").await.expect(201)["state"], "unmatched");
    shop.decide(&credit, json!({ "order": id(&wrong) })).await.expect(200);
    let returned = shop.decide(&credit, json!({ "returned": true })).await.expect(200);
    assert_eq!(returned["correction"]["amount"]["amount"], 350);
    shop.correct(&credit, "unassign", "Wrong order").await.problem(409, "conflict");
    assert_eq!(shop.correct(&credit, "undo_return", "Not sent yet").await.expect(201)["rest"]["amount"], 350);
    shop.correct(&credit, "reverse", "The bank has it").await.problem(409, "conflict");
    assert_eq!(shop.correct(&credit, "unassign", "Wrong order").await.expect(201)["state"], "unmatched");
    assert_eq!((shop.balance(&wrong).await, shop.received().await), (json!(["paid", TICKET_PRICE, 0]), 0));

    shop.decide(&credit, json!({ "order": id(&right) })).await.expect(200);
    assert_eq!((shop.balance(&right).await, shop.received().await), (json!(["paid", 0, 350]), 5_000));
    assert_eq!(shop.balance(&wrong).await, json!(["paid", TICKET_PRICE, 0]));
}
