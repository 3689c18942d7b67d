//! Whether a tax is VAT or a levy: in new prices, and in prices of earlier versions.

use std::sync::Arc;

use booking::catalogue::Showtime;
use booking::catalogue::prices::TaxKind;
use booking::command::UpdateShowtime;
use booking::{Payload, Request};
use serde_json::{Value, json};

use crate::finance::months::{download, enter_datev_numbers, sell, start};
use crate::support::{Fixture, Node, TestResponse, id, showtime};

fn tax(name: &str, kind: Option<&str>) -> Value {
    let mut tax = json!({ "name": name, "basis_points": 700, "included": true, "on": ["tickets", "fees"] });
    if let Some(kind) = kind {
        tax["kind"] = kind.into();
    }
    tax
}

async fn set_taxes(node: &Node, show: &str, taxes: &[Value]) -> TestResponse {
    node.staff("PATCH", &format!("/api/v1/showtimes/{show}"), &json!({ "taxes": taxes })).await
}

fn stored(node: &Node, show: &str) -> Arc<Showtime> {
    node.cluster.state().showtime(show.parse().unwrap()).unwrap().clone()
}

/// Stores the showtime's tax as 0.4.0 did.
async fn remove_kind(node: &Node, show: &str) {
    let Showtime { organization, id, version, mut details, .. } = Showtime::clone(&stored(node, show));
    *Arc::make_mut(&mut details.prices).taxes[0].kind = None;
    let command = UpdateShowtime { organization, id, expected: version, details }.into_command();
    node.cluster.propose_untyped(None, &Request::from_node(command)).await.unwrap().outcome.unwrap();
}

#[tokio::test]
async fn a_new_tax_stores_its_kind_and_only_one_is_vat() {
    let (_, node, _, show) = start().await;
    assert_eq!(*stored(&node, &show).details.prices.taxes[0].kind, Some(TaxKind::Vat));
    let unnamed = set_taxes(&node, &show, &[tax("VAT", Some("vat")), tax("Kurtaxe", None)]).await;
    assert_eq!(unnamed.problem(422, "rule-violated")["pointer"], "/taxes/1/kind");
    let named = [tax("Kurtaxe", Some("levy")), tax("DPH", Some("vat"))];
    assert_eq!(set_taxes(&node, &show, &named).await.expect(200)["taxes"], json!(named));

    let mut two = [tax("VAT", Some("vat")), tax("GST", Some("vat"))];
    assert_eq!(set_taxes(&node, &show, &two).await.problem(422, "rule-violated")["reason"], "duplicate-vat");
    (two[0]["on"], two[1]["on"]) = (json!(["tickets"]), json!(["fees"]));
    assert_eq!(set_taxes(&node, &show, &two).await.expect(200)["taxes"], json!(two));
}

#[tokio::test]
async fn another_kind_counts_only_for_later_sales() {
    let (clock, node, _, show) = start().await;
    remove_kind(&node, &show).await;
    enter_datev_numbers(&node).await;
    sell(&node, &show, "1-1", json!([{ "method": "card" }])).await;
    clock.advance(3_600_000);
    let january = node.staff("POST", "/api/v1/months/2027-01/close", &json!({})).await.expect(200);
    assert_eq!(january["sections"][0]["tax"], 700);
    let files = download(&node, "2027-01", "en").await;

    set_taxes(&node, &show, &[tax("VAT", Some("levy"))]).await.expect(200);
    sell(&node, &show, "1-2", json!([{ "method": "card" }])).await;
    let february = node.staff("GET", "/api/v1/months/2027-02", &Value::Null).await.expect(200);
    assert_eq!([&february["sections"][0]["tax"], &february["sections"][0]["levies"]], [0, 700]);
    assert_eq!(download(&node, "2027-01", "en").await, files);
}

#[tokio::test]
async fn an_old_tax_is_the_same_as_a_new_one_of_its_kind() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/events/{}/showtimes", fixture.event);
    let (old, new) = (&fixture.showtime, &id(&node.staff("POST", &path, &showtime(&fixture.plan)).await.expect(201)));
    let taxes = [tax("VAT", Some("vat"))];
    for show in [old, new] {
        set_taxes(&node, show, &taxes).await.expect(200);
    }
    remove_kind(&node, old).await;
    let version = stored(&node, old).prices_version;
    assert_eq!(set_taxes(&node, old, &taxes).await.expect(200)["taxes"], json!(taxes));
    assert_eq!(stored(&node, old).prices_version, version);

    let edits = [old, new].map(|show| json!({ "id": show, "patch": { "taxes": [] } }));
    let preview =
        node.staff("POST", "/api/v1/showtime-changes/preview", &json!({ "showtimes": edits })).await.expect(200);
    for row in 0..2 {
        assert_eq!(preview["showtimes"][row]["warnings"], json!([]), "neither has prices of its own");
    }
}
