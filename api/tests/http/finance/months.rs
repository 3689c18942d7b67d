//! Closing a month, its download, and the exports of the journal and of reports.

use booking::finance::books::tenders::Method;
use std::collections::BTreeMap;
use std::io::{Cursor, Read as _};
use std::sync::Arc;

use raft::ManualClock;
use serde_json::{Value, json};

use crate::finance::bank_credits::{reference, upload};
use crate::support::{Fixture, Node, TestResponse, id, money, showtime};

const HOUR_MS: u64 = 3_600_000;

async fn call(node: &Node, method: &str, path: &str, body: Value) -> TestResponse {
    node.staff(method, &format!("/api/v1{path}"), &body).await
}

async fn get(node: &Node, path: &str) -> TestResponse {
    call(node, "GET", path, Value::Null).await
}

async fn text(node: &Node, path: &str) -> String {
    String::from_utf8(get(node, path).await.body).unwrap()
}

/// A node on 31 January 2027 at 23:30 in Berlin, with a showtime whose tickets cost 107.00 including 7% tax.
pub(crate) async fn start() -> (Arc<ManualClock>, Node, String, String) {
    let clock = Arc::new(ManualClock::new(api::parse_rfc3339_ms("2027-01-31T22:30:00Z").unwrap()));
    let node = Node::start_at(clock.clone()).await;
    let fixture = Fixture::build(&node).await;
    let mut body = showtime(&fixture.plan);
    body["starts_at"] = json!("2027-03-01T19:00:00Z");
    body["price_tiers"][0]["price"]["amount"] = json!(10_700);
    body["price_tiers"][0]["fees"]["amount"] = json!(0);
    body["taxes"] = json!([{ "name": "VAT", "kind": "vat", "basis_points": 700, "included": true }]);
    let show = id(&call(&node, "POST", &format!("/events/{}/showtimes", fixture.event), body).await.expect(201));
    (clock, node, fixture.event, show)
}

pub(crate) async fn sell(node: &Node, show: &str, place: &str, tenders: Value) -> Value {
    let hold = call(node, "POST", &format!("/showtimes/{show}/holds"), json!({ "places": [place] })).await.expect(201);
    let order = json!({ "holds": [id(&hold)], "payment": { "method": "box_office", "tenders": tenders } });
    call(node, "POST", "/orders", order).await.expect(201)
}

pub(crate) async fn enter_datev_numbers(node: &Node) {
    let mut settings = get(node, "/accounting-settings").await.expect(200);
    (settings["datev"]["adviser"], settings["datev"]["client"]) = (json!(29_098), json!(55_003));
    call(node, "PUT", "/accounting-settings", settings).await.expect(200);
}

/// The files of a month's download by name, read as UTF-8 or else as Latin-1. Excel files and PDFs are left empty.
pub(crate) async fn download(node: &Node, month: &str, language: &str) -> BTreeMap<String, String> {
    let response = get(node, &format!("/months/{month}/download?language={language}")).await;
    assert!(response.header("content-disposition").contains(&format!("month-end-{month}")));
    let mut zip = zip::ZipArchive::new(Cursor::new(response.body)).unwrap();
    let mut files = BTreeMap::new();
    for nth in 0..zip.len() {
        let (mut file, mut bytes) = (zip.by_index(nth).unwrap(), Vec::new());
        file.read_to_end(&mut bytes).unwrap();
        let is_binary = bytes.starts_with(b"PK") || bytes.starts_with(b"%PDF");
        let name = String::from_utf8_lossy(file.name_raw()).into_owned();
        bytes.retain(|_| !is_binary);
        let latin_1 = |bytes: Vec<u8>| bytes.into_iter().map(char::from).collect();
        files.insert(name, String::from_utf8(bytes).unwrap_or_else(|error| latin_1(error.into_bytes())));
    }
    files
}

#[tokio::test]
async fn a_closed_month_and_its_download_never_change() {
    let (clock, node, event, show) = start().await;
    let mut settings = get(&node, "/accounting-settings").await.expect(200);
    assert_eq!(settings["time_zone"], "Europe/Berlin");
    settings["gift_tax_rate"] = json!(700);
    settings["datev"]["adviser"] = json!(29_098);
    settings["datev"]["client"] = json!(55_003);
    settings["datev"]["accounts"] = json!({ "till": 1 });
    assert_eq!(call(&node, "PUT", "/accounting-settings", settings.clone()).await.status, 400);
    settings["datev"]["accounts"] = json!({ "card": 13_690 });
    assert_eq!(call(&node, "PUT", "/accounting-settings", settings.clone()).await.status, 422);
    settings["datev"]["accounts"] = json!({ "card": 1_369 });
    call(&node, "PUT", "/accounting-settings", settings).await.expect(200);
    let order = sell(&node, &show, "1-1", json!([{ "method": "card", "amount": 700 }, { "method": "cash" }])).await;
    node.sell_gift_without_order("WINTER-4821-KD", money(2_140, "EUR"), Method::Card).await;
    let close = async |month: &str| call(&node, "POST", &format!("/months/{month}/close"), json!({})).await;
    assert_eq!(close("2027-01").await.problem(409, "conflict")["reason"], "month-not-ready");
    assert!(download(&node, "2027-01", "en").await.contains_key("summary-2027-01-draft.csv"));

    // It is February in Berlin, though not yet in UTC.
    clock.advance(3 * HOUR_MS / 4);
    sell(&node, &show, "1-2", json!([{ "method": "card" }])).await;
    let closed = close("2027-01").await.expect(200);
    let section = &closed["sections"][0];
    assert_eq!(json!([section["net_receipts"], section["tax"], section["earned"]]), json!([12_840, 840, 0]));
    assert_eq!(section["takings"], 10_700);
    assert_eq!(section["deferred_revenue"], json!({ "opening": 0, "added": 10_000, "released": 0, "closing": 10_000 }));
    let files = download(&node, "2027-01", "en").await;
    assert_eq!(files.len(), 9, "{:?}", files.keys());
    let batch: Vec<Vec<&str>> =
        files["EXTF_Buchungsstapel_2027-01_EUR.csv"].lines().map(|line| line.split(';').collect()).collect();
    assert_eq!((batch[0].len(), batch[1][7]), (31, "Gegenkonto (ohne BU-Schlüssel)"));
    assert_eq!(batch[0][10..16], ["29098", "55003", "20270101", "4", "20270101", "20270131"]);
    assert!(batch[1..].iter().all(|row| row.len() == 125));
    assert!(batch[1][113] == "Festschreibung" && batch[2..].iter().all(|row| row[113] == "0"));
    let rows: Vec<String> = batch[2..].iter().map(|row| [row[0], row[1], row[6], row[7], row[9]].join(" ")).collect();
    let expected = [
        "7,00 \"S\" 1369 1591 3101",
        "100,00 \"S\" 1000 1591 3101",
        "107,00 \"H\" 8300 1591 3101",
        "21,40 \"H\" 1711 1369 3101",
        "100,00 \"S\" 8200 990 3101",
    ];
    assert_eq!(rows, expected);
    let reference = order["booking_reference"].as_str().unwrap();
    assert!(batch[2][13].ends_with(&format!(" {reference}\"")), "{:?}", batch[2]);
    assert!(files["journal-2027-01.csv"].contains(&format!(",{reference},\r\n")), "{files:?}");
    assert!(files["journal-2027-01.csv"].contains(",7%,7.00,,first key,Play,2027-03-01 20:00,100.00,"), "{files:?}");

    call(&node, "PATCH", &format!("/events/{event}"), json!({ "title": "Renamed" })).await.expect(200);
    call(&node, "PATCH", &format!("/showtimes/{show}"), json!({ "starts_at": "2027-02-02T19:00:00Z" }))
        .await
        .expect(200);
    call(&node, "POST", &format!("/orders/{}/refunds", id(&order)), json!({})).await.expect(201);
    assert_eq!(get(&node, "/months/2027-01").await.expect(200), closed);
    assert_eq!(close("2027-01").await.expect(200), closed);
    assert_eq!(download(&node, "2027-01", "en").await, files);
    let february = get(&node, "/months/2027-02").await.expect(200);
    let deferred = json!({ "opening": 10_000, "added": 0, "released": 10_000, "closing": 0 });
    assert_eq!(february["sections"][0]["deferred_revenue"], deferred);
    assert_eq!(close("2026-12").await.status, 409);
    assert_eq!(get(&node, "/months/2027-13").await.status, 404);
}

#[tokio::test]
async fn exports_name_their_period_and_the_journal_streams_every_entry_once() {
    let (_clock, node, _, show) = start().await;
    sell(&node, &show, "1-1", json!([{ "method": "card", "amount": 700 }, { "method": "cash" }])).await;
    let days = "from=2027-01-01&until=2027-01-31&format=csv";
    let response = get(&node, &format!("/reports?by=tax&{days}")).await;
    assert!(response.header("content-disposition").contains("report-2027-01-01-to-2027-01-31-"));
    let by_tax = String::from_utf8(response.body).unwrap();
    assert!(by_tax.contains("\r\n7%,EUR,1,") && by_tax.contains("\r\nClosing balance: Gift vouchers,EUR,"), "{by_tax}");
    assert!(by_tax.contains(",2027-01-01,2027-01-31,Europe/Berlin,7.00\r\n"), "{by_tax}");
    assert!(by_tax.lines().all(|line| line.split(',').count() == 18), "{by_tax}");
    let by_method = text(&node, &format!("/reports?by=method&{days}")).await;
    assert!(by_method.contains("\r\nCash,EUR,1,0,0,100.00,") && by_method.contains("\r\nCard,EUR,0,0,0,7.00,"));
    assert_eq!(get(&node, "/reports?by=method").await.expect(200)["sections"][0]["rows"][0]["key"], "cash");

    // The clock stands still, so the chunks end between entries that have the same time.
    for _ in 0..200 {
        let payment = json!({ "method": "box_office", "tenders": [{ "method": "card" }] });
        call(&node, "POST", "/orders", json!({ "gift": { "amount": 100 }, "payment": payment })).await.expect(201);
    }
    let journal = text(&node, "/ledger").await;
    assert!(journal.len() > 32 * 1024, "{}", journal.len());
    assert_eq!(journal.lines().count(), 1 + 3 + 2 * 200);
}

#[tokio::test]
async fn a_month_waits_for_its_last_statement_and_counts_what_the_bank_booked_in_it() {
    let (clock, node, _, show) = start().await;
    let account = json!({ "offered": true, "holder": "House", "iban": "DE02100100100006820101", "bic": "",
        "currency": "EUR", "days": 7, "grace_days": 3, "share": 25 });
    call(&node, "PUT", "/bank-account", account).await.expect(200);
    let late = sell(&node, &show, "1-1", json!([{ "method": "invoice" }])).await;
    let typed = sell(&node, &show, "1-2", json!([{ "method": "invoice" }])).await;
    call(&node, "POST", "/bank-credits", json!({ "order": id(&typed), "amount": 10_700 })).await.expect(201);
    clock.advance(2 * HOUR_MS);
    let import = async |lines: &str| {
        upload(&node, &node.key, "/bank-statements?outgoing=none&from=2027-01-01", format!("Date;Text;Amount\n{lines}"))
            .await
            .expect(200)
    };
    import("2027-01-27;Paint;-5.00\n2062-01-27;Slip of the pen;-5.00\n").await;
    let month = get(&node, "/months/2027-01").await.expect(200);
    let open = month["checks"].as_array().unwrap().iter().filter(|check| check["status"] != "passed");
    let open: Value = open.map(|check| json!([check["kind"], check["count"]])).collect();
    assert_eq!(open, json!([["statements", 4], ["recorded_transfers", 1]]));
    assert_eq!(month["unconfirmed_transfers"][0]["order"], typed["id"]);
    assert_eq!(call(&node, "POST", "/months/2027-01/close", json!({})).await.status, 409);

    import(&[late, typed].map(|order| format!("2027-01-31;{};107.00\n", reference(&order))).concat()).await;
    let closed = call(&node, "POST", "/months/2027-01/close", json!({})).await.expect(200);
    let section = &closed["sections"][0];
    assert_eq!(json!([section["takings"], section["unpaid_invoices"]["closing"]]), json!([21_400, 0]));
    assert_eq!(section["bank"], json!({ "on_statements": 21_400, "unconfirmed": 0, "difference": 0 }));
}

#[tokio::test]
async fn there_is_no_datev_file_that_datev_would_refuse() {
    let (_clock, node, ..) = start().await;
    for currency in ["JPY", "KWD"] {
        node.sell_gift_without_order(&format!("WINTER-{currency}"), money(9_090, currency), Method::Card).await;
    }
    let files = download(&node, "2027-01", "en").await;
    assert!(files["no-DATEV-file-2027-01-draft-JPY.txt"].contains("adviser and client"));
    assert!(files.keys().all(|name| !name.starts_with("EXTF")));
    enter_datev_numbers(&node).await;
    let files = download(&node, "2027-01", "en").await;
    assert!(files["EXTF_Buchungsstapel_2027-01-draft_JPY.csv"].contains("\r\n9090,00;"));
    assert!(files["no-DATEV-file-2027-01-draft-KWD.txt"].contains("two decimals"));
}

#[tokio::test]
async fn a_statement_of_today_counts_from_local_midnight() {
    let (clock, node, ..) = start().await;
    let import = async || {
        upload(&node, &node.key, "/bank-statements", "Date;Text;Amount\n2027-02-01;Charges;-5.00\n").await.expect(200);
        get(&node, "/months/2027-01").await.expect(200)["statement_until"].clone()
    };
    assert_eq!(import().await, Value::Null);
    // It is February in Berlin, though not yet in UTC.
    clock.advance(3 * HOUR_MS / 4);
    assert_eq!(import().await, "2027-02-01T00:00:00.000Z");
}

#[tokio::test]
async fn a_month_does_not_close_over_a_gap_between_statements_without_a_reason() {
    let (clock, node, ..) = start().await;
    clock.advance(2 * HOUR_MS);
    let gaps_after = async |query: &str, file: &str| {
        upload(&node, &node.key, &format!("/bank-statements{query}"), file.to_owned()).await.expect(200);
        let month = get(&node, "/months/2027-01").await.expect(200);
        let day = |gap: &Value, name: &str| gap[name].as_str().unwrap()[8..10].to_owned();
        let gaps = month["statement_gaps"].as_array().into_iter().flatten();
        gaps.map(|gap| format!("{}-{}", day(gap, "first_day"), day(gap, "last_day"))).collect::<Vec<_>>()
    };
    let with_balance = |lines: &str| format!("Date;Text;Amount;Balance\n{lines}");
    gaps_after("", &with_balance("2027-01-04;Paint;-5.00;995.00\n2027-01-05;Glue;-5.00;990.00\n")).await;
    assert!(gaps_after("", &with_balance("2027-01-08;Nails;-10.00;980.00\n")).await.is_empty(), "nothing moved");
    let mt940 = ":20:1\n:25:1/2\n:60F:C270122EUR4980,00\n:61:2701250125D5,00NTRFNONREF\n:62F:C270125EUR4975,00\n";
    assert_eq!(gaps_after("", mt940).await, ["09-24"]);
    let plain = "Date;Text;Amount\n2027-01-29;Wood;-5.00\n";
    assert_eq!(gaps_after("", plain).await, ["09-24", "26-28"]);
    assert_eq!(gaps_after("?from=2027-01-26&until=2027-01-31", plain).await, ["09-24"]);

    let close = async |body| call(&node, "POST", "/months/2027-01/close", body).await;
    assert_eq!(close(json!({ "accept_warnings": true })).await.problem(409, "conflict")["reason"], "month-not-ready");
    let closed = close(json!({ "gap_reason": "A grant, booked elsewhere" })).await.expect(200);
    assert_eq!(closed["gap_reason"], "A grant, booked elsewhere");
}

#[tokio::test]
async fn every_file_has_the_same_takings_and_vat_and_names_a_transfer() {
    let (clock, node, event, show) = start().await;
    enter_datev_numbers(&node).await;
    let mut settings = get(&node, "/accounting-settings").await.expect(200);
    settings["gift_tax_rate"] = json!(700);
    call(&node, "PUT", "/accounting-settings", settings).await.expect(200);
    let account = json!({ "offered": true, "holder": "House", "iban": "DE02100100100006820101", "bic": "",
        "currency": "EUR", "days": 7, "grace_days": 3, "share": 25 });
    call(&node, "PUT", "/bank-account", account).await.expect(200);
    node.sell_gift_without_order("WINTER-4821-KD", money(2_140, "EUR"), Method::Card).await;
    let order = sell(&node, &show, "1-1", json!([{ "method": "invoice" }])).await;
    let statement = format!("Date;Text;Amount\n2027-01-31;Club {};104.86\n", reference(&order));
    upload(&node, &node.key, "/bank-statements?outgoing=none", statement).await.expect(200);
    let written_off = call(&node, "PUT", &format!("/orders/{}/write-off", id(&order)), Value::Null).await.expect(200);
    assert_eq!(written_off["balance"]["unpaid_written_off"]["amount"], 214);
    clock.advance(2 * HOUR_MS);

    // The ticket has 7.00 of VAT, less 0.14 on what was written off, and the voucher 1.40.
    for by in ["event", "tax", "method", "day"] {
        let total = &get(&node, &format!("/reports?by={by}")).await.expect(200)["sections"][0]["total"];
        assert_eq!(json!([total["takings"], total["tax"], total["net"]]), json!([10_486, 826, 11_800]), "{by}");
    }
    assert!(text(&node, "/reports?format=csv").await.contains("Memberships, donations and vouchers"));
    let link = call(&node, "PUT", &format!("/events/{event}/promoter-link"), Value::Null).await.expect(200);
    let token = link["url"].as_str().unwrap().split_once('#').unwrap().1;
    let figures = get(&node, &format!("/event-figures?token={token}")).await.expect(200);
    let takings = figures["showtimes"].as_array().unwrap().iter().map(|one| one["takings"]["amount"].as_i64().unwrap());
    assert_eq!(takings.sum::<i64>(), 10_486);

    let files = download(&node, "2027-01", "en").await;
    for row in ["Total,Takings,EUR,104.86", "Total,VAT,EUR,8.26", "Total,Net receipts,EUR,126.26"] {
        assert!(files["summary-2027-01-draft.csv"].contains(row), "{row}: {files:?}");
    }
    let named = [order["booking_reference"].as_str().unwrap(), "Club RF"];
    let journal = &files["journal-2027-01-draft.csv"];
    assert!(
        journal.lines().any(|row| row.contains("Transfer received") && row.contains(&named.join(","))),
        "{journal}"
    );
    let datev = &files["EXTF_Buchungsstapel_2027-01-draft_EUR.csv"];
    let revenue = datev.lines().map(|row| row.split(';').collect::<Vec<_>>()).filter(|row| row.get(6) == Some(&"8300"));
    assert_eq!(revenue.map(|row| row[..2].join(" ")).collect::<Vec<_>>(), ["107,00 \"H\"", "2,14 \"S\""]);
    assert!(datev.contains(&named.join(" ")), "{datev}");
}
