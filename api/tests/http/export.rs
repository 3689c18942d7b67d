//! The export of all of an organization's data, and the audit of exports.

use std::collections::BTreeMap;
use std::io::{Cursor, Read as _};

use api::internals::customers::personal_data::{NOT_PERSONAL, personal_kinds};
use api::internals::export::contents::{EXCLUDED, exported_kinds};
use axum::body::{Body, to_bytes};
use axum::http::Request;
use booking::RecordKey;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use crate::catalogue::images::{png, upload};
use crate::finance::bank_credits::Shop;
use crate::identity::accounts::invite_member;
use crate::messages::mailings::sell;
use crate::support::{Fixture, Node, SECRET, id};

type Files = BTreeMap<String, Vec<u8>>;

async fn organization(node: &Node) -> String {
    id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0])
}

fn path_of(organization: &str) -> String {
    format!("/api/v1/organizations/{organization}/export")
}

fn unzip(bytes: Vec<u8>) -> Files {
    let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
    let count = zip.len();
    let read = |nth| {
        let (mut file, mut bytes) = (zip.by_index(nth).unwrap(), Vec::new());
        file.read_to_end(&mut bytes).unwrap();
        (String::from_utf8_lossy(file.name_raw()).into_owned(), bytes)
    };
    (0..count).map(read).collect()
}

fn text(files: &Files, name: &str) -> String {
    String::from_utf8(files[name].clone()).unwrap()
}

fn json(files: &Files, name: &str) -> Value {
    serde_json::from_slice(&files[name]).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// The rows of a table whose cells have no commas, by their headings.
fn rows(files: &Files, name: &str) -> Vec<BTreeMap<String, String>> {
    let text = text(files, name).replace(['"', '\u{feff}'], "");
    let mut lines = text.lines().map(|line| line.split(',').map(str::to_owned));
    let headings = lines.next().unwrap();
    lines.map(|cells| headings.clone().zip(cells).collect()).collect()
}

#[test]
fn each_kind_of_record_is_exported_or_excluded_with_a_reason() {
    let tables = [
        ("api/src/export/contents.rs", exported_kinds().collect::<Vec<_>>(), EXCLUDED),
        ("api/src/customers/personal_data.rs", personal_kinds().collect(), NOT_PERSONAL),
    ];
    for (file, mut listed, excluded) in tables {
        assert!(excluded.iter().all(|(why, _)| why.contains("because")));
        listed.extend(excluded.iter().flat_map(|(_, kinds)| *kinds));
        let mut all = RecordKey::KINDS.to_vec();
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all, "each kind belongs in one of the tables in {file}");
    }
}

#[tokio::test]
async fn it_has_everything_of_one_organization_and_no_secrets() {
    let shop = Shop::open().await;
    let (node, own) = (&shop.node, organization(&shop.node).await);
    let owner = invite_member(node, &node.key, &own, "owner@example.org", "owner").await;
    shop.invoice(&["1-1", "1-2"]).await;
    let order = sell(node, &shop.fixture, &["1-3", "1-4"], "ada").await;
    let refund = json!({"tickets": [id(&order["tickets"][1])], "to_gift_voucher": true});
    shop.post(&format!("/orders/{}/refunds", id(&order)), refund).await.expect(201);
    let customer = format!("/customers/{}", order["customer"].as_str().unwrap());
    node.staff("PATCH", &format!("/api/v1{customer}"), &json!({"notes": "=Aisle", "access_needs": "Loop"}))
        .await
        .expect(200);
    shop.post(&format!("{customer}/consents"), json!({"channel": "post", "granted": true, "wording": "Brochure?"}))
        .await
        .expect(200);
    let hold = node.staff("POST", &shop.fixture.holds_path(), &json!({"places": ["1-5"]})).await.expect(201);
    shop.post("/reservations", json!({"hold": id(&hold), "name": "Caller"})).await.expect(201);
    let picture = id(&upload(node, &node.key, "", "image/png", png(400, 600, 9)).await.expect(201));
    let other = shop.post("/organizations", json!({"name": "Neighbour"})).await.expect(201);
    let theirs = Fixture::build_with(node, other["key"].as_str().unwrap()).await;

    let response = node.staff("GET", &path_of(&own), &Value::Null).await;
    assert_eq!((response.status.as_u16(), response.header("content-type")), (200, "application/zip"));
    let files = unzip(response.body.clone());
    assert_eq!(json(&files, "organisation.json")["log_index"].to_string(), response.header("x-log-index"));
    let readme = text(&files, "README.html");
    let foreign = [&theirs.venue, &theirs.plan, &theirs.event, &theirs.showtime].map(String::as_str);
    let secrets =
        [&node.key, "usk_", "$argon2", SECRET, owner.cookie(), order["token"].as_str().unwrap_or("usk_"), "Neighbour"];
    for (name, bytes) in &files {
        let is_explained = name.contains('/') || name == "README.html" || readme.contains(&format!("\"{name}\""));
        assert!(is_explained && (name.rsplit('.').next() != Some("json") || !json(&files, name).is_null()), "{name}");
        let contents = String::from_utf8_lossy(bytes);
        assert_eq!(foreign.iter().chain(&secrets).find(|text| contents.contains(**text)), None, "{name}");
    }

    let invoice = json(&files, "invoices.json")[0]["file"].as_str().unwrap().to_owned();
    assert!(
        files[&invoice].starts_with(b"%PDF") && files[&format!("pictures/{picture}.jpg")].starts_with(&[0xff, 0xd8])
    );
    let ada = rows(&files, "customers.csv").into_iter().find(|row| row["Name"] == "ada").unwrap();
    let cells =
        ["Notes", "Access needs", "Marketing by post", "Marketing by post: wording"].map(|heading| &ada[heading]);
    assert_eq!(cells, ["'=Aisle", "Loop", "yes", "Brochure?"]);
    let owed: Vec<_> = rows(&files, "upcoming-tickets.csv").iter().map(|row| row["Order still owes"].clone()).collect();
    assert_eq!(owed, ["93.00", "93.00", ""]);
    assert_eq!(rows(&files, "gift-vouchers.csv")[0]["Balance"], "46.50");
    assert_eq!(json(&files, "reservations.json")[0]["name"], "Caller");
    assert_eq!(json(&files, "staff.json")[0]["email"], "owner@example.org");
    assert_eq!(json(&files, "orders.json")[1]["refunds"][0]["amount"]["amount"], 4_650);
    assert_eq!(["orders.csv", "tickets.csv", "upcoming-tickets.csv"].map(|name| rows(&files, name).len()), [2, 4, 3]);
    let journal = node.staff("GET", "/api/v1/ledger?time_zone=Europe/Berlin", &Value::Null).await;
    assert_eq!(text(&files, "journal.csv"), String::from_utf8(journal.body).unwrap());
    assert_eq!(rows(&files, "audit-log.csv").last().unwrap()["action"], "organization_exported");
    assert_tickets_move(&files).await;
}

/// Imports the plan and the tickets into another Usher, whose door then accepts the old codes.
async fn assert_tickets_move(files: &Files) {
    let node = Node::start().await;
    let (fixture, listed) = (Fixture::build(&node).await, &json(files, "plans.json")[0]);
    let plan = json(files, listed["file"].as_str().unwrap());
    let imported = node.staff("POST", &format!("/api/v1/venues/{}/plans", fixture.venue), &plan).await;
    assert_eq!(imported.json()["hash"], listed["hash"]);
    let rows = rows(files, "single-tickets.csv");
    let tickets = rows.iter().zip(2..).map(|(row, line)| {
        json!({"line": line, "showtime": fixture.showtime, "order": row["Booking reference"], "name": row["Name"],
            "email": row["E-mail"], "place": row["Seat ID"], "price": row["Price paid"], "code": row["Ticket code"]})
    });
    let (path, body) = (
        format!("/api/v1/organizations/{}/imports", organization(&node).await),
        json!({"tickets": tickets.collect::<Vec<_>>()}),
    );
    let done = node.staff("POST", &path, &body).await.expect(200);
    assert_eq!([&done["orders"], &done["tickets"], &done["paid"][0]["amount"]], [2, 3, 3 * 4_650]);
    let scan = json!({"code": rows[0]["Ticket code"]});
    let scanned = node.staff("POST", &format!("/api/v1/showtimes/{}/scans", fixture.showtime), &scan).await;
    assert_eq!(scanned.expect(200)["verdict"], "admitted");
}

#[tokio::test]
async fn only_an_owner_exports_after_the_password_and_both_exports_are_audited() {
    let node = Node::start().await;
    let own = organization(&node).await;
    sell(&node, &Fixture::build(&node).await, &["1-1"], "ada").await;
    let owner = invite_member(&node, &node.key, &own, "owner@example.org", "owner").await;
    let staff = invite_member(&node, &node.key, &own, "staff@example.org", "staff").await;
    staff.request(&node, "GET", &path_of(&own), &Value::Null).await.problem(403, "role-required");
    for scopes in [json!(["read", "audit", "members"]), json!(["sell", "audit"]), json!(["sell", "members"])] {
        let key = node.staff("POST", "/api/v1/keys", &json!({"name": "k", "scopes": scopes})).await.expect(201);
        node.with_token(key["secret"].as_str().unwrap(), "GET", &path_of(&own), &Value::Null).await.expect(403);
    }
    let other = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    node.with_token(other["key"].as_str().unwrap(), "GET", &path_of(&own), &Value::Null).await.expect(404);

    for (path, action) in
        [(path_of(&own), "organization_exported"), ("/api/v1/customer-export".to_owned(), "customers_exported")]
    {
        assert_eq!(owner.request(&node, "GET", &path, &Value::Null).await.expect(403)["reason"], "password-required");
        let token = owner.confirm(&node).await;
        let headers = [("cookie", owner.cookie()), ("sec-fetch-site", "same-origin"), ("x-confirmation", &token)];
        assert_eq!(node.request("GET", &path, &headers, &Value::Null).await.status, 200);
        let log = node.staff("GET", &format!("/api/v1/audit?action={action}"), &Value::Null).await.expect(200);
        let entries: Vec<_> =
            log["items"].as_array().unwrap().iter().map(|one| json!([one["actor_name"], one["count"]])).collect();
        assert_eq!(entries, [json!(["Ada", 1])], "{action}");
    }
}

#[tokio::test]
async fn a_slow_download_shows_its_progress_and_one_moment() {
    let node = Node::start().await;
    let (own, fixture) = (organization(&node).await, Fixture::build(&node).await);
    // These notes do not compress, so the file is larger than what the stream holds.
    let noise = |n: u32| (0..75).map(|part| hex::encode(Sha256::digest(format!("{n} {part}")))).collect::<String>();
    let customers: Vec<_> =
        (0..450).map(|n| json!({"details": {"emails": [format!("{n}@example.org")], "notes": noise(n)}})).collect();
    node.staff("POST", "/api/v1/customer-imports", &json!({"customers": customers})).await.expect(200);
    let begin = || {
        let request = Request::get(path_of(&own)).header("authorization", format!("Bearer {}", node.key));
        node.api.handle(request.body(Body::empty()).unwrap())
    };
    let progress = async || node.staff("GET", &format!("{}/progress", path_of(&own)), &Value::Null).await.expect(200);

    let unread = begin().await;
    sell(&node, &fixture, &["1-1"], "late").await;
    assert_eq!(node.staff("GET", &path_of(&own), &Value::Null).await.expect(409)["reason"], "export-running");
    assert_eq!(progress().await["running"], true);
    let files = unzip(to_bytes(unread.into_body(), usize::MAX).await.unwrap().to_vec());
    assert_eq!([rows(&files, "customers.csv").len(), rows(&files, "orders.csv").len()], [450, 0]);
    let finished = progress().await;
    assert!(finished["running"] == false && finished["done"] == finished["total"], "{finished}");

    drop(begin().await);
    while progress().await["running"] == true {
        tokio::task::yield_now().await;
    }
    assert!(progress().await["failure"].as_str().unwrap().contains("cancelled"));
}

#[tokio::test]
async fn the_page_of_a_running_payment_is_left_out() {
    let shop = crate::finance::payments::Shop::start(std::sync::Arc::new(raft::SystemClock)).await;
    let (_, order) = shop.order(&json!(["1-1"])).await;
    assert!(order["payments"][0]["page"].is_string(), "{order}");
    let files = unzip(shop.node.staff("GET", &path_of(&organization(&shop.node).await), &Value::Null).await.body);
    let exported = &json(&files, "orders.json")[0];
    assert_eq!((&exported["id"], exported["payments"][0].get("page")), (&order["id"], None));
}

#[tokio::test]
async fn an_exchange_is_exported_with_its_new_ticket_and_without_its_payment_page() {
    use crate::selling::exchanges::{friday, paid_order};
    let shop = crate::finance::payments::Shop::start(std::sync::Arc::new(raft::SystemClock)).await;
    let (node, (token, path, order)) = (&shop.node, paid_order(&shop).await);
    let rule = json!({"exchanges": {"until_minutes_before_start": 60, "fee": 0}});
    node.staff("PATCH", &format!("/api/v1/events/{}", shop.fixture.event), &rule).await.expect(200);
    let holds = format!("/api/v1/showtimes/{}/holds", friday(node, &shop.fixture, 5_300).await);
    let hold = node.buyer("POST", &holds, &json!({"places": ["1-2"]})).await.expect(201);
    let body = json!({"tickets": [id(&order["tickets"][0])], "holds": [id(&hold)], "payment": {"method": "mock"}});
    let both = [("x-hold-token", &*format!("{token}, {}", hold["token"].as_str().unwrap()))];
    let payment =
        node.request("POST", &format!("{path}/exchanges"), &both, &body).await.expect(201)["exchange_payment"].take();
    let export = async || unzip(node.staff("GET", &path_of(&organization(node).await), &Value::Null).await.body);
    let seats = |files: &Files| {
        rows(files, "single-tickets.csv").iter().map(|row| row["Seat ID"].replace('\'', "")).collect::<Vec<_>>()
    };
    let (exchange, total) = (id(&payment).replace("exc_", "ord_"), json!({"amount": 800}));
    let paid = json!({"id": exchange, "organization": order["organization"], "total": total});
    shop.send_webhook(&paid, "created").await.expect(200);
    let page = |order: &Value| order["exchange_payment"]["payment"]["page"].is_string();
    assert!(page(&node.staff("GET", &path, &Value::Null).await.expect(200)));
    let unpaid = export().await;
    assert_eq!(seats(&unpaid), ["1-1"]);
    assert!(!page(&json(&unpaid, "orders.json")[0]));
    shop.send_webhook(&paid, "captured").await.expect(200);
    assert_eq!(seats(&export().await), ["1-2"]);
}

#[tokio::test]
async fn it_has_packages_season_tickets_and_rights_without_their_codes() {
    let node = Node::start().await;
    let season = crate::selling::packages::Season::create(&node, &Fixture::build(&node).await).await;
    let (_, own) = season.sell(&node, &["1-1"]).await;
    let row = json!({"details": {"name": "Ben", "emails": ["ben@example.org"]}, "place": "1-2"});
    let path = format!("/api/v1/packages/{}/subscriber-imports", season.package);
    node.staff("POST", &path, &json!({"subscribers": [row], "more": true})).await.expect(200);
    let files = unzip(node.staff("GET", &path_of(&organization(&node).await), &Value::Null).await.body);
    let (renewal, right) = (&json(&files, "renewals.json")[0], &json(&files, "seat-rights.json")[0]);
    assert_eq!(json!([renewal["counts"]["draft"]["seats"], right["name"], right["code"]]), json!([1, "Ben", null]));
    assert_eq!(json(&files, "subscriptions.json")[0]["name"], "Mondays");
    let exported = &json(&files, "season-tickets.json")[0];
    assert_eq!((&exported["id"], &exported["evenings"]), (&own["id"], &own["evenings"]));
    assert_eq!(exported["card"]["code"], Value::Null);
}

/// Imports a list of the export as the page does. `more` has the fields of one line besides the customer's.
async fn import_list(
    node: &Node,
    path: &str,
    name: &str,
    files: &Files,
    more: impl Fn(&BTreeMap<String, String>) -> Value,
) {
    let line = |row: &BTreeMap<String, String>| {
        let mut line = more(row);
        line["details"] = json!({"name": row["name"], "emails": [row["email"]], "phone": row["phone"]});
        line
    };
    let lines: Vec<_> = rows(files, &format!("{name}.csv")).iter().map(line).collect();
    let body = json!({name: lines, "households": true});
    let done = node.staff("POST", &format!("/api/v1/{path}"), &body).await.expect(200);
    assert!(done["rows"].as_array().unwrap().iter().all(|row| row["outcome"] != "refused"), "{body} gives {done}");
    crate::messages::mailings::tick(node).await;
}

#[tokio::test]
async fn subscribers_and_members_move_to_another_usher() {
    let open_house = async || {
        let node = Node::start().await;
        let season = crate::selling::packages::Season::create(&node, &Fixture::build(&node).await).await;
        let friends = json!({"name": "Friends", "price": {"amount": 3_000, "currency": "EUR"}, "vat_rate": 0});
        let scheme = id(&node.staff("POST", "/api/v1/membership-schemes", &friends).await.expect(201));
        let paths = [format!("packages/{}", season.package), format!("membership-schemes/{scheme}")];
        (node, season, paths)
    };
    let export =
        async |node: &Node| unzip(node.staff("GET", &path_of(&organization(node).await), &Value::Null).await.body);
    let (old, season, [package, scheme]) = open_house().await;
    season.sell(&old, &["1-1"]).await;
    let person = |name: &str| json!({"name": name, "emails": ["tarn@example.org"]});
    let subscribers = json!({"households": true, "subscribers": [{"details": person("Meg"), "place": "1-2", "since": "1999-09-01"},
        {"details": person("Tom"), "place": "1-3", "since": "2009-09-01", "paid": true}]});
    let imported = old.staff("POST", &format!("/api/v1/{package}/subscriber-imports"), &subscribers).await.expect(200);
    assert_eq!(imported["rows"].as_array().unwrap().len(), 2, "{imported}");
    crate::messages::mailings::tick(&old).await;
    let imported = old.staff("POST", &format!("/api/v1/{package}/subscriber-imports"), &subscribers).await.expect(200);
    assert_eq!([&imported["kept"], &imported["renewed"], &imported["issuing"], &imported["not_issued"]], [1, 1, 0, 0]);
    let further = json!({"households": true, "preview": true, "subscribers": [{"details": person("Tom"), "place": "1-4"},
        {"details": person("Meg"), "place": "1-5"}, {"details": person("Wyn"), "place": "1-6"}, {"details": person("Wyn"), "place": "1-7"}]});
    let preview = old.staff("POST", &format!("/api/v1/{package}/subscriber-imports"), &further).await.expect(200);
    let added: Value = preview["rows"].as_array().unwrap().iter().map(|row| row["added"].clone()).collect();
    assert_eq!(added, json!([true, true, null, null]));
    let member =
        |name: &str, number: &str| json!({"details": person(name), "number": number, "valid_until": "2099-03-31"});
    let members = json!({"households": true, "members": [member("Meg", "F-0457"), member("Tom", "F-0458"), member("Wyn", "F-0459")]});
    let mut unnumbered = members.clone();
    unnumbered["members"][0]["number"] = json!("");
    old.staff("POST", &format!("/api/v1/{scheme}/imports"), &unnumbered).await.expect(200);
    let import_members = async || old.staff("POST", &format!("/api/v1/{scheme}/imports"), &members).await.expect(200);
    assert_eq!(import_members().await["rows"][0]["outcome"], "completed", "Meg gets her own number");
    let all = old.staff("GET", "/api/v1/memberships", &Value::Null).await.expect(200);
    let wyn = id(all["items"].as_array().unwrap().iter().find(|one| one["name"] == "Wyn").unwrap());
    old.staff("PATCH", &format!("/api/v1/memberships/{wyn}"), &json!({"ended": true})).await.expect(200);
    assert_eq!(import_members().await["rows"][2]["outcome"], "unchanged", "an ended period stays ended");

    let files = export(&old).await;
    let counts = |files: &Files| {
        ["subscribers", "members", "upcoming-tickets", "single-tickets"]
            .map(|name| rows(files, &format!("{name}.csv")).len())
    };
    assert_eq!(counts(&files), [3, 2, 6, 0]);
    assert!(text(&files, "members.csv").contains("F-0457"));
    for (path, name) in [(&package, "subscribers.csv"), (&scheme, "members.csv")] {
        let own = old.staff("GET", &format!("/api/v1/{path}/{name}"), &Value::Null).await;
        assert_eq!(String::from_utf8(own.body).unwrap(), text(&files, name));
    }

    let (new, _, [package, scheme]) = open_house().await;
    let people = |files: &Files| -> Vec<Value> {
        let person =
            |row: &BTreeMap<String, String>| json!({"details": {"name": row["Name"], "emails": [row["E-mail"]]}});
        let mut people: Vec<_> = rows(files, "customers.csv").iter().map(person).collect();
        people.sort_by_key(Value::to_string);
        people
    };
    new.staff("POST", "/api/v1/customer-imports", &json!({"customers": people(&files), "households": true}))
        .await
        .expect(200);
    import_list(&new, &format!("{package}/subscriber-imports"), "subscribers", &files, |row| {
        json!({"place": row["place"], "ticket_type": row["ticket_type"], "since": row["since"], "paid": row["paid"] == "yes"})
    })
    .await;
    import_list(
        &new,
        &format!("{scheme}/imports"),
        "members",
        &files,
        |row| json!({"number": row["number"], "valid_until": row["valid_until"]}),
    )
    .await;
    let moved = export(&new).await;
    assert_eq!(counts(&moved), counts(&files));
    assert_eq!(people(&moved), people(&files));
    for name in ["subscribers.csv", "members.csv"] {
        let lines = |files: &Files| std::collections::BTreeSet::from_iter(rows(files, name));
        assert_eq!(lines(&moved), lines(&files));
    }
}
