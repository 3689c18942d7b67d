//! All nodes are killed and start again with wrong clocks, through libfaketime. The simulation has the long waits.

use std::time::Duration;

use serde_json::{Value, json};

use tests::faults::WallClock;
use tests::fixture::{FixtureSpec, SalesFixture, hold, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key};
use tests::http::Call;
use tests::needs::{Need, lacks};
use tests::process::Node;
use tests::released::ReleaseFixture;
use tests::waiting::until;

const DAY_S: i64 = 86_400;

pub(crate) async fn cold_start(cluster: &mut Cluster, clocks: &[WallClock], ahead_s: [i64; 3]) {
    cluster.nodes.iter_mut().for_each(Node::kill);
    clocks.iter().zip(ahead_s).for_each(|(clock, seconds)| clock.jump(seconds));
    cluster.nodes.iter_mut().for_each(Node::start);
    for node in &mut cluster.nodes {
        node.wait_for_ok("/readyz", WAIT_TIMEOUT).await;
    }
    cluster.settle().await;
}

async fn await_condition(cluster: &Cluster, condition: &str, within: Duration) -> Value {
    until(condition, within, async || {
        let preview = cluster.cli_ok(1, &["cluster", "time"]).await;
        (preview["time"]["condition"] == condition).then_some(preview)
    })
    .await
}

/// Sets cluster time once the newest rules are in effect, because the oldest ones cannot.
pub(crate) async fn set_time(cluster: &Cluster) {
    let is_upgraded = |status: &Value| status["this_node"]["rules_version"] == status["this_node"]["rules_known"];
    until("the rules are raised", WAIT_TIMEOUT, async || cluster.status(1).await.filter(is_upgraded)).await;
    cluster.set_time().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn is_reported_and_corrected() {
    if lacks(&[Need::Tool("faketime")]) {
        return;
    }
    let clocks: Vec<WallClock> = (0..3).map(|_| WallClock::new()).collect();
    let mut setup = Setup::nodes(3);
    for (node, clock) in (1..).zip(&clocks) {
        setup = clock.environment().into_iter().fold(setup, |setup, (name, value)| setup.env(node, name, value));
    }
    let mut cluster = Cluster::start(setup).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 2, seats_per_row: 10, ..FixtureSpec::default() }).await;
    let place = |nth: usize| hold(&stage.showtimes[0], &[&stage.places[nth]], &unique_key());

    // Two clocks are past the show. They are not believed, and sales go on.
    cold_start(&mut cluster, &clocks, [4_000 * DAY_S, 4_000 * DAY_S, 0]).await;
    await_condition(&cluster, "leap", WAIT_TIMEOUT).await;
    cluster.call(1, &place(0)).await.unwrap().expect(201);

    // After four weeks, the very first request is refused. Sales go on as soon as one clock is back at the old date.
    cluster.nodes.iter_mut().for_each(Node::kill);
    for clock in &clocks {
        clock.jump(28 * DAY_S);
    }
    cluster.nodes.iter_mut().for_each(Node::start);
    let answer = async || cluster.call(2, &place(3)).await.ok().filter(|response| response.status < 500);
    let refused = until("a node answers", WAIT_TIMEOUT, answer).await.expect(409);
    assert_eq!(json!([refused["code"], refused["reason"]]), json!(["not-on-sale", "date-mismatch"]));
    cluster.settle().await;
    let page = cluster.call(1, &Call::get("/").header("accept", "text/html")).await.unwrap().body;
    assert!(String::from_utf8_lossy(&page).contains(r#"<meta name="usher-closed" content="date">"#));
    let follower = cluster.leader().await % 3;
    clocks[follower].jump(0);
    let sold = async || cluster.call(2, &place(3)).await.ok().filter(|response| response.status == 201);
    until("sales go on", WAIT_TIMEOUT, sold).await;

    // After a power cut of three hours, NTP corrects two of the clocks only once the cluster runs.
    cold_start(&mut cluster, &clocks, [0, 0, -300 * DAY_S]).await;
    let held = cluster.call(1, &place(1)).await.unwrap().expect(201);
    clocks[..2].iter().for_each(|clock| clock.jump(3 * 3_600));
    await_condition(&cluster, "behind", WAIT_TIMEOUT).await;
    await_condition(&cluster, "right", Duration::from_mins(1)).await;
    let read = Call::get(&format!("/api/v1/holds/{}", text(&held, "id"))).bearer(&text(&held, "token"));
    assert_eq!(cluster.call(1, &read).await.unwrap().expect(200)["state"], "active");

    // The operator follows wrong clocks, which are then corrected.
    for clock in &clocks {
        clock.jump(4_000 * DAY_S);
    }
    set_time(&cluster).await;
    for clock in &clocks {
        clock.jump(0);
    }
    let preview = await_condition(&cluster, "ahead", WAIT_TIMEOUT).await;
    assert_eq!(cluster.call(1, &place(2)).await.unwrap().expect(409)["reason"], "date-mismatch");
    assert_eq!(preview["effects"]["deadlines_moved"], 3, "{preview}");
    assert_reported(&mut cluster, "cluster time is 4000 d ahead of the clocks").await;

    let outdated = Call::new("PUT", "/api/v1/cluster/time").json(&json!({ "change_ms": -1_000_000 }));
    cluster.call_as_staff(outdated).await.expect(409);
    set_time(&cluster).await;
    cold_start(&mut cluster, &clocks, [0; 3]).await;
    cluster.call(1, &place(2)).await.unwrap().expect(201);
    let audit = cluster.call_as_staff(Call::get("/api/v1/cluster/audit?action=time_set_back")).await.expect(200);
    assert_eq!(audit["items"][0]["name"], "4000 d", "{audit}");
}

async fn assert_reported(cluster: &mut Cluster, summary: &str) {
    assert_eq!(cluster.cli_ok(1, &["top", "--once"]).await["time"]["summary"], summary);
    assert!(cluster.metric(1, "usher_clock_offset_seconds").await < -3e8);
    let config = cluster.node(1).config.clone();
    let report = cluster.cli(1, &["doctor", "--config", config.to_str().unwrap()]).await;
    assert!(String::from_utf8_lossy(&report.stdout).contains("clock is 4000 d behind cluster time"), "{report:?}");
    let is_logged = async || cluster.nodes.iter().any(|node| node.log_text().contains(summary)).then_some(());
    until("the log says so", WAIT_TIMEOUT, is_logged).await;
}

/// A release wrote its stamps 40 days ahead of the clock that the restored node has.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_released_backup_from_the_future_is_set_back() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    let released = ReleaseFixture::open(&ReleaseFixture::commits()[0]);
    released.set_clock_days(-40);
    let setup = released.configure(Setup::nodes(1), 1);
    let cluster = Cluster::start_from_data(setup, &released.operator_key, |node| released.restore_to(node)).await;
    await_condition(&cluster, "ahead", WAIT_TIMEOUT).await;
    set_time(&cluster).await;
    // The fixture's sale opens on the day it was recorded.
    released.set_clock_days(0);
    set_time(&cluster).await;
    cluster.cli_ok(1, &["backup", "open-sales"]).await;
    released.assert_can_sell(&cluster, 1).await;
}
