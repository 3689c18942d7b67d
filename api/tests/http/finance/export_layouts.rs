//! Scripts read the exports, so these only ever gain columns at their ends. `export_layouts.txt` pins each export's
//! columns, and its kinds of rows for one evening's business. Excel files are written from the same tables.

use booking::finance::books::tenders::Method;
use std::collections::BTreeMap;

use serde_json::json;

use crate::finance::books::{file, get, post};
use crate::finance::months::{download, sell, start};
use crate::selling::waitlist::{join_body, sell_out, waitlist_path};
use crate::support::{Fixture, Node, id, money};

const SEPARATOR: &str = " | ";
const GROUPINGS: [&str; 12] = [
    "event",
    "showtime",
    "day",
    "tier",
    "ticket_type",
    "tax",
    "method",
    "channel",
    "person",
    "voucher",
    "reason",
    "campaign",
];

/// Sells, invoices, refunds and cashes up.
async fn do_business(node: &Node, show: &str) {
    let mut accounting = get(node, "/accounting-settings").await;
    accounting["gift_tax_rate"] = json!(700);
    (accounting["datev"]["adviser"], accounting["datev"]["client"]) = (json!(29_098), json!(55_003));
    node.staff("PUT", "/api/v1/accounting-settings", &accounting).await.expect(200);
    let mut invoicing = get(node, "/invoice-settings").await;
    invoicing["seller"] = json!({ "name": "House Ltd", "address": "Ring 1", "tax_id": "ATU12345678" });
    node.staff("PUT", "/api/v1/invoice-settings", &invoicing).await.expect(200);

    let till = json!({ "desk": "Foyer", "currency": "EUR", "float": 10_000, "cash_step": 100 });
    let till = id(&post(node, "/tills", till).await.expect(201));
    sell(node, show, "1-1", json!([{ "method": "card", "amount": 730 }, { "method": "cash" }])).await;
    let order = id(&sell(node, show, "1-2", json!([{ "method": "cash" }])).await);
    post(node, &format!("/orders/{order}/invoices"), json!({ "buyer": { "name": "School" } })).await.expect(201);
    let refunded = post(node, &format!("/orders/{order}/refunds"), json!({ "reason": "Ill" })).await.expect(201);
    let payout = json!({ "refund": refunded["refunds"][0]["id"], "tenders": [{ "method": "cash" }] });
    post(node, &format!("/orders/{order}/payouts"), payout).await.expect(201);
    node.sell_gift_without_order("WINTER-4821-KD", money(2_140, "EUR"), Method::Card).await;
    post(node, &format!("/tills/{till}/movements"), json!({ "amount": -600, "reason": "Stamps" })).await.expect(201);
    post(node, &format!("/tills/{till}/close"), json!({ "counted": [], "reason": "Miscounted" })).await.expect(200);
}

fn cells(line: &str, separator: char) -> Vec<&str> {
    let mut is_quoted = false;
    let cells = line.split(|c| {
        is_quoted ^= c == '"';
        c == separator && !is_quoted
    });
    cells.map(|cell| cell.trim_matches(['"', '\u{feff}'])).collect()
}

#[derive(Default)]
struct Layouts(BTreeMap<String, String>);

impl Layouts {
    /// Adds a table's columns, and for each row the cells in `kind_columns`, which say what kind of row it is.
    fn add(&mut self, name: &str, table: &str, kind_columns: &[usize]) {
        let mut lines = table.lines();
        let header = lines.next().unwrap();
        let separator = if header.contains(';') { ';' } else { ',' };
        let columns = cells(header, separator);
        let kinds = lines.map(|line| {
            let row = cells(line, separator);
            assert_eq!(row.len(), columns.len(), "{name}: {line}");
            kind_columns.iter().map(|column| row[*column]).collect::<Vec<_>>().join(" / ")
        });
        let kinds: Vec<String> = kinds.collect();
        assert!(!kinds.is_empty(), "{name} has no rows");
        self.0.insert(format!("{name} columns"), columns.join(SEPARATOR));
        self.0.insert(format!("{name} rows"), kinds.join(SEPARATOR));
    }

    async fn fetch(&mut self, node: &Node, path: &str, kind_columns: &[usize]) {
        self.add(path, &file(node, path).await, kind_columns);
    }
}

async fn current_layouts() -> Layouts {
    let (_clock, node, _, show) = start().await;
    crate::finance::months::enter_datev_numbers(&node).await;
    do_business(&node, &show).await;
    let mut layouts = Layouts::default();
    layouts.fetch(&node, "/orders.csv?state=refunded", &[2]).await;
    layouts.fetch(&node, "/tickets.csv?state=refunded", &[3]).await;
    layouts.fetch(&node, "/audit.csv?action=till_opened", &[4]).await;
    layouts.fetch(&node, "/cluster/audit.csv?action=organization_created", &[4]).await;
    for by in GROUPINGS {
        layouts.fetch(&node, &format!("/reports?format=csv&by={by}"), &[0]).await;
    }
    layouts.add("/reports?showtime=", &file(&node, &format!("/reports?format=csv&showtime={show}")).await, &[0]);
    for language in ["en", "de", "fr", "tr"] {
        layouts.fetch(&node, &format!("/orders.csv?state=refunded&language={language}"), &[2]).await;
        layouts.fetch(&node, &format!("/orders.csv?state=refunded&each=ticket&language={language}"), &[3]).await;
        layouts.fetch(&node, &format!("/reports?format=csv&by=showtime&language={language}"), &[0]).await;
        layouts.fetch(&node, &format!("/ledger?format=csv&language={language}"), &[2, 4]).await;
        for (name, table) in download(&node, "2027-01", language).await.iter().filter(|(_, text)| !text.is_empty()) {
            let localized = format!("{name} in {language}");
            match name.split(['-', '_']).next().unwrap() {
                "EXTF" => layouts.add(name, table.split_once('\n').unwrap().1, &[1, 6, 7]),
                "summary" => layouts.add(&localized, table, &[1, 2]),
                "journal" => layouts.add(&localized, table, &[2, 4]),
                "invoices" => layouts.add(&localized, table, &[2]),
                _ => layouts.add(&localized, table, &[0]),
            }
        }
    }
    let fixture = Fixture::build(&node).await;
    sell_out(&node, &fixture).await;
    node.staff("POST", &waitlist_path(&fixture), &join_body("ada", 2)).await.expect(201);
    layouts.add("/waitlist.csv", &file(&node, &format!("/showtimes/{}/waitlist.csv", fixture.showtime)).await, &[1]);
    layouts
}

fn is_compatible(name: &str, pinned: &str, current: &str) -> bool {
    let added = current.strip_prefix(pinned);
    added.is_some_and(|added| added.is_empty() || (name.ends_with(" columns") && added.starts_with(SEPARATOR)))
}

#[tokio::test]
async fn exports_only_gain_columns_at_the_end() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/http/finance/export_layouts.txt");
    let (Layouts(current), pinned) = (current_layouts().await, std::fs::read_to_string(path).unwrap());
    for (name, old) in pinned.lines().map(|line| line.split_once('\t').unwrap()) {
        let new = current.get(name).unwrap_or_else(|| panic!("{name}: the export is gone"));
        assert!(is_compatible(name, old, new), "scripts rely on the {name}\nfrom {old}\nto   {new}");
    }
    let text = current.iter().map(|(name, layout)| format!("{name}\t{layout}\n")).collect::<Vec<_>>().concat();
    if text != pinned {
        assert!(std::env::var_os("USHER_BLESS").is_some(), "there are new columns or exports; USHER_BLESS=1 pins them");
        std::fs::write(path, text).unwrap();
    }
}

#[test]
fn only_a_column_at_the_end_is_compatible() {
    assert!(is_compatible("x columns", "A | B", "A | B | C"));
    for changed in ["A | C | B", "A | Bs", "A"] {
        assert!(!is_compatible("x columns", "A | B", changed), "{changed}");
    }
    assert!(!is_compatible("x rows", "Play | Total", "Play | Total | Received"));
}
