//! A single node of the released version stores data that the fixtures in `released/` lack, and is then upgraded.

use serde_json::{Value, json};

use tests::buyers::Buyers;
use tests::fixture::{FixtureSpec, SalesFixture, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::Call;

use crate::{HOLDS_PER_STEP, old_binary, replace_binary, wait_for_newest_rules};

/// The new version has to replay entries that the old one had acknowledged, but not yet written to its state cache.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_crash_during_sales_loses_nothing() {
    let old = old_binary();
    let mut cluster = Cluster::start(Setup::nodes(1).binary(&old)).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec { showtimes: 2, ..FixtureSpec::default() }).await;
    let mut buyers = Buyers::start(&cluster, &stage, 16);
    buyers.wait_for_holds(4 * HOLDS_PER_STEP, WAIT_TIMEOUT).await;

    cluster.node(1).kill();
    cluster.node(1).binary_override = None;
    cluster.restart(1).await;
    wait_for_newest_rules(&cluster).await;
    buyers.wait_for_holds(HOLDS_PER_STEP, WAIT_TIMEOUT).await;
    buyers.stop().await.check(&mut cluster).await;
}

/// The numbers of new and of known tickets.
async fn import(cluster: &mut Cluster, event: &str, tickets: &[Value]) -> Value {
    let event = cluster.call_as_staff(Call::get(&format!("/api/v1/events/{event}"))).await.expect(200);
    let path = format!("/api/v1/organizations/{}/imports", text(&event, "organization"));
    let file = json!({ "source": "old.csv", "tickets": tickets });
    let report = cluster.call_as_staff(Call::post(&path, &file)).await.expect(200);
    assert_eq!(report["done"], true, "{report}");
    json!({ "new": report["tickets"], "known": report["known"] })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tickets_that_were_imported_without_codes_are_not_imported_again() {
    let old = old_binary();
    let mut cluster = Cluster::start(Setup::nodes(1).binary(&old)).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    let line = |line: u32, order: &str, name: &str, place: &str| {
        json!({ "line": line, "showtime": stage.showtimes[0], "order": order, "name": name, "place": place,
                "price": "15.00" })
    };
    let mut tickets = vec![
        line(2, "A1", "Ada Low", &stage.places[0]),
        line(3, "A1", "Ada Low", "Standing"),
        line(4, "", "Be Two", &stage.places[1]),
        line(5, "", "Ga Three", "Standing"),
        line(6, "", "Ga Three", "Standing"),
    ];
    assert_eq!(import(&mut cluster, &stage.event, &tickets).await, json!({ "new": 5, "known": 0 }));

    replace_binary(&mut cluster, 1).await;
    wait_for_newest_rules(&cluster).await;
    assert_eq!(import(&mut cluster, &stage.event, &tickets).await, json!({ "new": 0, "known": 5 }));
    tickets.push(line(7, "", "Hal Four", "Standing"));
    assert_eq!(import(&mut cluster, &stage.event, &tickets).await, json!({ "new": 1, "known": 5 }));
}
