//! Since 0.7, a report's `tax` and the money received leave out imported tickets, and one row has another name.

use serde_json::{Value, json};

/// Leaves what both versions must agree on.
pub(super) fn make_comparable(report: &mut Value) {
    for section in report["sections"].as_array_mut().unwrap() {
        section["money"]["methods"].as_array_mut().unwrap().retain(|method| method["method"] != "elsewhere");
        add_tax_to_net(&mut section["total"]);
        for row in section["rows"].as_array_mut().unwrap() {
            add_tax_to_net(&mut row["figures"]);
            if row["name"] == "None" {
                row["name"] = json!("Memberships, donations and vouchers");
            }
        }
    }
}

fn add_tax_to_net(figures: &mut Value) {
    let tax = figures["tax"].take().as_i64().unwrap();
    figures["net"] = json!(figures["net"].as_i64().unwrap() + tax);
}
