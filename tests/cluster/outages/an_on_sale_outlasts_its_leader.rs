//! A small run of `usher bench --on-sale`, which kills the leader halfway and checks every seat, payment and e-mail.

use std::process::Command;

use serde_json::{Value, json};

#[test]
fn the_house_sells_out_and_every_buyer_gets_their_tickets() {
    let arguments = ["--json", "bench", "--on-sale", "--people", "120", "--seats", "100"];
    let output = Command::new(tests::process::binary()).args(arguments).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let counts = ["join", "payment", "email"].map(|step| &report["steps"][step]["count"]);
    assert_eq!(
        json!([counts, report["checked"]["acknowledged_sales"], report["sound"]]),
        json!([[120, 50, 50], 50, true])
    );
}
