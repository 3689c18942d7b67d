//! Bank statements over HTTP: previews, column mappings, invoice numbers, and the formats that can be uploaded.

use std::io::{Cursor, Write};

use serde_json::{Value, json};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::finance::bank_credits::{Shop, camt_statement, counts, csv, entry, reference, upload};
use crate::finance::books::TICKET_PRICE;

/// The given fields of each item in a list.
fn fields(list: &Value, names: &[&str]) -> Value {
    let row = |item: &Value| names.iter().map(|name| item[*name].clone()).collect::<Value>();
    list.as_array().unwrap().iter().map(row).collect()
}

#[tokio::test]
async fn a_preview_changes_nothing_and_names_what_is_left_out() {
    let shop = Shop::open().await;
    let order = shop.order("1-1").await;
    let file = format!(
        "Statement of House\nDate;Payer;Description;Amount;Branch\n2024-03-11;Ada;{};46.50;North\n\
         2024-03-11;Council;Grant;900.00;South\n2024-03-12;Printer;Posters;-80.00;North\n\
         2024-03-12;Ben;Tickets;lots;North\n",
        reference(&order)
    );
    let messages =
        || shop.node.cluster.state().messages_of_order(order["id"].as_str().unwrap().parse().unwrap()).count();
    let sent = messages();
    let preview = shop.preview(file.clone()).await;
    let summary = &preview["summary"];
    assert_eq!(counts(summary), "paid 1, unmatched 1, unreadable_count 1");
    assert_eq!(json!([summary["debits"], summary["unreadable"][0]["line"]]), json!([1, 6]));
    assert_eq!(
        fields(&summary["warnings"], &["kind", "number", "text"]),
        json!([
            ["unlikely_date", 3, "2024-03-11"],
            ["unused_column", 5, "Branch"],
            ["title_line", 1, "Statement of House"]
        ])
    );
    assert_eq!(
        fields(&preview["lines"], &["line", "payer", "outcome"]),
        json!([[4, "Council", "unmatched"], [3, "Ada", "paid"]])
    );
    assert_eq!(preview["lines"][1]["orders"][0]["id"], order["id"]);
    assert_eq!((shop.credits().await.len(), shop.received().await, messages()), (0, 0, sent));
    assert_eq!(shop.balance(&order).await, json!(["pending", 0, 0]));

    assert_eq!(&shop.import(file.clone()).await, summary);
    assert_eq!(fields(&shop.preview(file).await["lines"], &["outcome"]), json!([["known"], ["known"]]));
    upload(&shop.node, &shop.node.key, "/bank-statement-previews", "%PDF-1.7").await.problem(422, "rule-violated");
}

#[tokio::test]
async fn a_column_mapping_is_tried_saved_and_used_for_the_banks_next_file() {
    let shop = Shop::open().await;
    let (node, first, second) = (&shop.node, shop.order("1-1").await, shop.order("1-2").await);
    let file = |order| format!("Päivä;Maksaja;Viesti;Kulut;Määrä\n11.03.2024;Aino;{};0,20;46,50\n", reference(order));
    upload(node, &node.key, "/bank-statements?outgoing=none", file(&first)).await.problem(422, "rule-violated");
    let unknown = shop.preview(file(&first)).await;
    assert!(unknown["refusal"].is_string() && unknown["summary"].is_null(), "{unknown}");
    let (fingerprint, amount) = (&unknown["columns"]["fingerprint"], &unknown["columns"]["columns"][4]);
    assert_eq!(json!([amount["name"], amount["samples"]]), json!(["Määrä", ["46,50"]]));

    let try_roles = async |roles: &str| {
        upload(node, &node.key, &format!("/bank-statement-previews?roles={roles}"), file(&first)).await
    };
    try_roles("date,nonsense").await.problem(400, "malformed-request");
    let tried = try_roles("date,payer,text,unused,amount").await.expect(200);
    assert_eq!((counts(&tried["summary"]), &tried["columns"]["saved"]), ("paid 1".to_owned(), &json!(false)));
    let save = async |roles: &[&str]| {
        let mapping = json!({ "fingerprint": fingerprint, "roles": roles });
        node.staff("PUT", "/api/v1/bank-statement-columns", &mapping).await
    };
    save(&["date", "payer", "text", "unused", "unused"]).await.problem(422, "rule-violated");
    save(&["date", "payer", "text", "amount", "amount"]).await.problem(422, "rule-violated");
    save(&["date", "payer", "text", "unused", "amount"]).await.expect(200);
    assert_eq!(shop.preview(file(&second)).await["columns"]["saved"], true);
    for order in [&first, &second] {
        assert_eq!(counts(&shop.import(file(order)).await), "paid 1");
    }

    let theirs = shop.post("/organizations", json!({ "name": "Rival" })).await.expect(201);
    upload(node, theirs["key"].as_str().unwrap(), "/bank-statements?outgoing=none", file(&first))
        .await
        .problem(422, "rule-violated");
    save(&[]).await.expect(200);
    assert_eq!(shop.preview(file(&first)).await["columns"]["saved"], false);
}

#[tokio::test]
async fn mapping_a_column_after_an_import_does_not_double_its_credits() {
    let shop = Shop::open().await;
    let file = "Date;Maksaja;Description;Amount\n2024-03-11;Aino;Tickets for Friday;46.50\n";
    assert_eq!(counts(&shop.import(file).await), "unmatched 1");
    let fingerprint = &shop.preview(file).await["columns"]["fingerprint"];
    let mapping = json!({ "fingerprint": fingerprint, "roles": ["date", "payer", "text", "amount"] });
    shop.node.staff("PUT", "/api/v1/bank-statement-columns", &mapping).await.expect(200);
    let again = counts(&shop.import(file).await);
    assert!(["known 1", "unmatched 1, uncertain 1"].contains(&&*again), "{again}");
}

#[tokio::test]
async fn an_invoice_number_pays_its_invoice_if_the_amount_fits() {
    let shop = Shop::open().await;
    let mut invoices = Vec::new();
    for places in [&["1-1", "1-2"][..], &["1-3"], &["1-4"], &["1-5"], &["1-6"], &["1-7"]] {
        invoices.push(shop.invoice(places).await);
    }
    let transfers = [
        ("School", "Invoice R-00001", "93.00"),
        ("School", "Invoice R-00001 again", "93.00"),
        ("Club", "Rechnung Nr. 2", "46.50"),
        ("Choir", "r00003 first part", "20.00"),
        ("Firm", "R-00004, R-00005", "93.00"),
        ("Council", "Invoice 6", "20.00"),
        ("Council", "R-00006", "900.00"),
        ("Eva", "6 tickets", "46.50"),
    ];
    assert_eq!(counts(&shop.import(csv(&transfers)).await), "paid 3, short 1, unmatched 4");
    for (invoice, unpaid) in invoices.iter().zip([0, 0, TICKET_PRICE - 2_000, 0, 0, TICKET_PRICE]) {
        assert_eq!(shop.balance(invoice).await, json!(["paid", unpaid, 0]));
    }
    let credits = shop.credits().await;
    let suggested = |text: &str| &credits.iter().find(|credit| credit["text"] == text).unwrap()["suggestions"];
    let sixth = json!([{ "order": invoices[5]["id"], "booking_reference": invoices[5]["booking_reference"],
        "buyer": "School", "invoice": "R-00006", "recorded": false }]);
    assert_eq!([suggested("Invoice 6"), suggested("R-00006")], [&sixth; 2]);
    assert_eq!(suggested("6 tickets")[0]["order"], invoices[5]["id"], "the amount fits");
    let again = &suggested("Invoice R-00001 again")[0];
    assert_eq!(json!([again["invoice"], again["nothing_due"]]), json!(["R-00001", true]));
}

fn archive(files: &[(&str, &str)]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        writer.start_file(*name, SimpleFileOptions::default().compression_method(CompressionMethod::STORE)).unwrap();
        writer.write_all(content.as_bytes()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

#[tokio::test]
async fn zipped_camt_and_mt940_are_imported_and_recognise_each_other() {
    let shop = Shop::open().await;
    let texts =
        [shop.order("1-1").await, shop.order("1-2").await, shop.order("1-3").await].map(|order| reference(&order));
    let days = [0, 1].map(|nth| camt_statement(&entry(&format!("S-{nth}"), "Ines Roth", &texts[nth], "46.50")));
    let zipped = shop.import(archive(&[("1.xml", &days[0]), ("2.xml", &days[1]), ("terms.pdf", "%PDF-1.7")])).await;
    assert_eq!((counts(&zipped), &zipped["format"]), ("paid 2".to_owned(), &json!("camt")));
    assert_eq!(
        fields(&zipped["warnings"], &["kind", "text"]),
        json!([["unlikely_date", "2024-03-11"], ["skipped_file", "terms.pdf"]])
    );
    assert_eq!(counts(&shop.import(days[1].clone()).await), "known 1");

    let entry =
        |text: &String| format!(":61:2403090311CR46,50NTRFNONREF\n:86:166?00GUTSCHRIFT?20SVWZ+{text}?32Ines Roth\n");
    let entries: String = texts.iter().map(entry).collect();
    let mt940 =
        format!(":20:STARTUMS\n:25:10010010/6820101\n:28C:1\n:60F:C240308EUR0,00\n{entries}:62F:C240311EUR139,50\n-\n");
    let summary = shop.import(mt940).await;
    assert_eq!((counts(&summary), &summary["format"]), ("known 2, paid 1".to_owned(), &json!("mt940")));
    assert_eq!(shop.received().await, 3 * TICKET_PRICE);
}

#[tokio::test]
async fn a_long_statement_is_imported_in_several_commands() {
    let shop = Shop::open().await;
    let count = 2 * booking::limits::CREDITS_PER_IMPORT_MAX + 1;
    let file = csv(&vec![("Friend", "Donation", "5.00"); count]);
    assert_eq!(counts(&shop.preview(file.clone()).await["summary"]), format!("unmatched {count}"));
    assert_eq!(counts(&shop.import(file.clone()).await), format!("unmatched {count}"));
    assert_eq!(counts(&shop.import(file).await), format!("known {count}"));
}

#[tokio::test]
async fn unusual_tables_give_their_credits() {
    let shop = Shop::open().await;
    let cases: [(&[u8], &[i64]); 8] = [
        (b"Booked At;Text;Credit/Debit Amount\n2024-03-01 00:00:00.0;Credit Urs;11\n;Tickets KEY;\n", &[1_100]),
        (
            b"Datum;Buchungstext;Betrag Detail;Belastung;Gutschrift;Zahlungszweck\n\
              02.03.2024;Gutschriften (2);;;25.00;\n;Mia;12.00;;;KEY\n;Noah;13.00;;;KEY\n",
            &[1_200, 1_300],
        ),
        (b"Data registrazione;Descrizione;Addebiti (EUR);Accrediti (EUR)\n03.03.2024;Bonifico KEY;;14.00\n", &[1_400]),
        (b"Date comptable,Texte,Debit,Credit\n04.03.2024,\"Virement,KEY,un billet\",,15.00\n", &[1_500]),
        (
            b"ID,Status,Direction,Created on,Finished on,Source name,Source amount (after fees),Source currency,\
              Target amount (after fees),Target currency,Reference\n\
              T-1,COMPLETED,IN,2024-03-05 09:00:00,2024-03-05 09:00:02,Daan,14.0,GBP,16.0,EUR,KEY\n",
            &[1_600],
        ),
        (b"Number,Date,Amount,Memo\n,16/03/2024,17,WEST, A   KEY\n,17/03/2024,-3.10,BAKERY\n", &[1_700]),
        (b"Buchungstag;Valutadatum;Verwendungszweck;Betrag\n07.03;07.03.24;SVWZ+KEY;18,00\n", &[1_800]),
        ("Buchungstag;Buchungsdetails;Betrag (€)\n08.03.2024;KEY;€ 19,00\n".as_bytes(), &[1_900]),
    ];
    for (file, amounts) in cases {
        let preview = shop.preview(file).await;
        let lines = preview["lines"].as_array().unwrap().iter();
        let read = lines.filter(|line| line["text"].as_str().unwrap().contains("KEY")).map(|line| &line["amount"]);
        let expected = amounts.iter().map(|amount| json!({ "amount": amount, "currency": "EUR" }));
        assert_eq!(read.cloned().collect::<Value>(), expected.collect::<Value>(), "{preview}");
        assert_eq!(counts(&shop.import(file).await), format!("unmatched {}", amounts.len()));
    }
}

#[tokio::test]
async fn a_character_set_is_asked_for_once_for_each_bank() {
    let shop = Shop::open().await;
    let send = async |path: &str, file: &[u8]| upload(&shop.node, &shop.node.key, path, file.to_vec()).await;
    let polish = b"Date;Payer;Description;Amount\n2024-03-11;\xa3ukasz Dvo\xf8\xe1k;Tickets;+46.50\n";
    let asked = shop.preview(&polish[..]).await;
    assert_eq!(json!([asked["summary"], asked["charset"]["chosen"], asked["lines"]]), json!([null, null, []]));
    assert_eq!(asked["charset"]["readings"][1], json!({ "charset": "windows-1250", "sample": "Łukasz Dvořák" }));
    assert_eq!(
        send("/bank-statements?outgoing=none", polish).await.problem(409, "conflict")["reason"],
        "statement-in-doubt"
    );
    send("/bank-statements?charset=klingon", polish).await.problem(400, "malformed-request");
    assert!(shop.credits().await.is_empty());

    send("/bank-statements?outgoing=none&charset=windows-1250", polish).await.expect(200);
    let remembered = shop.preview(&polish[..]).await;
    assert_eq!(
        json!([remembered["lines"][0]["payer"], remembered["columns"]["saved"]]),
        json!(["Łukasz Dvořák", false])
    );
    let mapping =
        json!({ "fingerprint": remembered["columns"]["fingerprint"], "roles": ["date", "payer", "text", "amount"] });
    shop.node.staff("PUT", "/api/v1/bank-statement-columns", &mapping).await.expect(200);
    assert_eq!(shop.preview(&polish[..]).await["charset"]["chosen"], "windows-1250");

    let unicode = shop.preview("Date;Payer;Description;Amount\n2024-03-12;Jörg Bär;Tickets;+9.00\n").await;
    assert_eq!(json!([unicode["lines"][0]["payer"], unicode["charset"]]), json!(["Jörg Bär", null]));
    let other_bank = shop.preview(&b"Datum;Name;Text;Betrag\n12.03.2024;J\x9arg B\x8ar;Karten;+9,00\n"[..]).await;
    assert!(other_bank["charset"]["chosen"].is_null() && other_bank["summary"].is_null(), "{other_bank}");
}

#[tokio::test]
async fn a_character_set_is_asked_for_again_when_a_letter_shows_that_the_answer_was_open() {
    let shop = Shop::open().await;
    let file = |payer: &[u8]| [b"Date;Payer;Description;Amount\n2024-03-11;", payer, b";Tickets;+46.50\n"].concat();
    let path = "/bank-statements?outgoing=none&charset=windows-1252";
    upload(&shop.node, &shop.node.key, path, file(b"M\xfcller")).await.expect(200);
    assert_eq!(shop.preview(file(b"B\xe4r")).await["lines"][0]["payer"], "Bär");
    assert_eq!(shop.preview(file(b"\xa3ukasz")).await["charset"]["chosen"], Value::Null);
}

/// An MT940 statement of May 2024 with one debit of 5.00 on its first day.
fn mt940_of_may(first_day: u8, last_day: u8, opening: u32) -> String {
    let closing = opening - 5;
    format!(
        ":20:1\n:25:DE02100100100006820101\n:60F:C2405{first_day:02}EUR{opening},00\n\
         :61:2405{first_day:02}D5,00NTRFNONREF\n:62F:C2405{last_day:02}EUR{closing},00\n-\n"
    )
}

/// The same as the content of a `Stmt` of CAMT.
fn camt_of_may(first_day: u8, last_day: u8, opening: u32) -> String {
    let balance = |code: &str, day: u8, amount: u32| {
        format!(
            "<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp><Amt Ccy='EUR'>{amount}.00</Amt>\
             <CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2024-05-{day:02}</Dt></Dt></Bal>"
        )
    };
    format!(
        "<Acct><Id><IBAN>DE02100100100006820101</IBAN></Id></Acct>{}{}<Ntry><Amt Ccy='EUR'>5.00</Amt>\
         <CdtDbtInd>DBIT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>2024-05-{first_day:02}</Dt></BookgDt></Ntry>",
        balance("OPBD", first_day, opening),
        balance("CLBD", last_day, opening - 5)
    )
}

#[tokio::test]
async fn a_gap_between_the_statements_of_one_file_is_noticed_in_every_format() {
    // The first statement closes with 995.00. The second opens with that, or with 2,670.00 more.
    for (opening, expected) in [(995, json!([])), (3_665, json!([["gap", "2024-05-08/2024-05-21"]]))] {
        let mt940 = [mt940_of_may(1, 7, 1_000), mt940_of_may(22, 31, opening)];
        let camt = [camt_of_may(1, 7, 1_000), camt_of_may(22, 31, opening)];
        let csv = format!(
            "Date;Text;Amount;Balance\n2024-05-22;Glue;-5.00;{}.00\n2024-05-07;Paint;-5.00;995.00\n",
            opening - 5
        );
        let files: [Vec<u8>; 5] = [
            mt940.concat().into(),
            archive(&[("a.sta", &mt940[1]), ("b.sta", &mt940[0])]),
            camt_statement(&camt.join("</Stmt><Stmt>")).into(),
            archive(&[("1.xml", &camt_statement(&camt[0])), ("2.xml", &camt_statement(&camt[1]))]),
            csv.into(),
        ];
        for (nth, file) in files.into_iter().enumerate() {
            let shop = Shop::open().await;
            for _ in 0..2 {
                let report = shop.import(file.clone()).await;
                assert_eq!(fields(&report["warnings"], &["kind", "text"]), expected, "file {nth}");
            }
            let state = shop.node.cluster.state();
            let gaps = state.statement_gaps(state.organizations().next().unwrap().id);
            assert_eq!(gaps.len(), expected.as_array().unwrap().len(), "file {nth}");
        }
    }
}

#[tokio::test]
async fn an_export_of_only_the_credits_has_no_gap_where_the_balance_drops() {
    let shop = Shop::open().await;
    let file = "Date;Text;Amount;Balance\n2024-05-07;Grant;+5.00;995.00\n2024-05-22;Gift;+5.00;105.00\n";
    let report = shop.import(file).await;
    assert!(report["warnings"].as_array().unwrap().iter().all(|warning| warning["kind"] != "gap"), "{report}");
}

#[tokio::test]
async fn two_currencies_in_one_line_are_asked_about() {
    let shop = Shop::open().await;
    let send = async |path: &str, file: &'static str| upload(&shop.node, &shop.node.key, path, file).await;
    for file in [
        "Date;Text;Amount;Currency\n2024-05-07;Paint;-5.00;EUR\n2024-05-08;Gift;$48.00;EUR\n",
        "Date;Text;Amount (EUR)\n2024-05-07;Paint;-5.00\n2024-05-08;Gift;$48.00\n",
    ] {
        let question = &shop.preview(file).await["questions"]["conflicting_currency"];
        assert_eq!(*question, json!({"line": 3, "amount": "USD", "column": "EUR"}));
        assert_eq!(send("/bank-statements", file).await.expect(409)["reason"], "statement-in-doubt");
        for (answer, currency) in [("column", "EUR"), ("amount", "USD")] {
            let preview = send(&format!("/bank-statement-previews?currency_from={answer}"), file).await.expect(200);
            assert_eq!(preview["lines"][0]["amount"], json!({"amount": 4_800, "currency": currency}));
            assert_eq!(preview["questions"].get("conflicting_currency"), None);
        }
    }
    let canadian =
        shop.preview("Date;Text;Amount;Currency\n2024-05-07;Paint;-5.00;CAD\n2024-05-08;Gift;$48.00;CAD\n").await;
    assert_eq!(canadian["questions"].get("conflicting_currency"), None);
    assert_eq!(canadian["lines"][0]["amount"]["currency"], "CAD");
}
