//! A large rollover is done in batches between other sales, and a new leader goes on where the old one stopped.

use std::collections::BTreeSet;
use tokio::task::JoinSet;
use tokio::time::Instant;

use futures_util::{StreamExt as _, stream};
use serde_json::{Value, json};

use tests::buyers::{Buyers, send_with_retries};
use tests::fixture::{FixtureSpec, SalesFixture, sell, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key};
use tests::http::Call;
use tests::waiting::until;

const RIGHTS: usize = 3_000;
const DATES: usize = 26;

async fn add_package(cluster: &mut Cluster, showtimes: &[String]) -> String {
    let prices = json!([{ "tier": "stalls", "price": { "amount": 52_000, "currency": "EUR" } }]);
    let package = json!({ "name": "Home games", "showtimes": showtimes, "prices": prices, "state": "on_sale" });
    text(&cluster.call_as_staff(Call::post("/api/v1/packages", &package)).await.expect(201), "id")
}

/// Each hold makes a party of its own, although ten share an order.
async fn subscribe(cluster: &Cluster, package: &str, places: &[String]) {
    let (addresses, path): (Vec<_>, _) =
        (cluster.nodes.iter().map(|node| node.http).collect(), format!("/api/v1/packages/{package}/holds"));
    let sell_all = async |places: &[String]| {
        let mut holds = Vec::new();
        for place in places {
            let call =
                Call::post(&path, &json!({ "places": [place] })).bearer(&cluster.key).idempotency_key(&unique_key());
            holds.push(send_with_retries(addresses.clone(), 0, call).await.expect(201));
        }
        let ids: Vec<_> = holds.iter().map(|hold| hold["id"].as_str().unwrap()).collect();
        let order = sell(&ids, &cluster.key, &text(&holds[0], "token"), &unique_key());
        send_with_retries(addresses.clone(), 0, order).await.expect(201);
    };
    stream::iter(places.chunks(10)).for_each_concurrent(16, sell_all).await;
}

async fn all_rights(cluster: &mut Cluster, package: &str) -> Vec<Value> {
    let (mut all, mut cursor) = (Vec::new(), Some(String::new()));
    while let Some(after) = cursor {
        let path = format!("/api/v1/seat-rights?package={package}&limit=100{after}");
        let page = cluster.call_as_staff(Call::get(&path)).await.expect(200);
        all.extend(page["items"].as_array().unwrap().iter().cloned());
        cursor = page["next_cursor"].as_str().map(|cursor| format!("&cursor={cursor}"));
    }
    all
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_thousand_rights_on_twenty_six_dates() {
    let mut cluster = Cluster::start(Setup::nodes(3).exclusive()).await;
    let stadium =
        SalesFixture::create(&mut cluster, FixtureSpec { showtimes: 2 + DATES, ..FixtureSpec::default() }).await;
    let (old, new) = stadium.showtimes.split_at(2);
    let (from, package) = (add_package(&mut cluster, old).await, add_package(&mut cluster, new).await);
    subscribe(&cluster, &from, &stadium.places[..RIGHTS]).await;
    let concert = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    let (leader, index) = (cluster.leader().await, cluster.settle().await);
    let (follower, mut buyers) = (leader % 3 + 1, Buyers::start(&cluster, &concert, 2));
    buyers.wait_for_holds(10, WAIT_TIMEOUT).await;

    let (began, addresses) = (Instant::now(), vec![cluster.nodes[follower - 1].http]);
    let rollover = Call::post(&format!("/api/v1/packages/{package}/rollover"), &json!({ "from": from }));
    let mut sender = JoinSet::new();
    sender.spawn(send_with_retries(addresses, 0, rollover.bearer(&cluster.key).idempotency_key(&unique_key())));
    let blocked = async |cluster: &Cluster, number, showtime: &str, index: u64| {
        let call = Call::get(&format!("/api/v1/showtimes/{showtime}/availability")).header("x-min-log-index", index);
        usize::try_from(cluster.call(number, &call).await.ok()?.json()["places"]["blocked"].as_u64()?).ok()
    };
    let halfway = until("half of the rights are made", WAIT_TIMEOUT, async || {
        blocked(&cluster, follower, &new[0], index).await.filter(|count| *count >= RIGHTS * 2 / 5)
    })
    .await;
    cluster.node(leader).kill();
    assert!(halfway < RIGHTS, "the rollover was over before the leader was killed");
    let renewal = Call::get(&format!("/api/v1/packages/{package}/renewal")).bearer(&cluster.key);
    until("the rollover is done", WAIT_TIMEOUT, async || {
        blocked(&cluster, follower, &new[0], index).await.filter(|count| *count == RIGHTS)?;
        let response = cluster.call(follower, &renewal).await.ok().filter(|response| response.status == 200)?;
        response.json().get("progress").is_none().then_some(())
    })
    .await;
    let (took, ended, history) = (began.elapsed(), Instant::now(), buyers.stop().await);
    println!("the leader was killed after {halfway} rights, and all took {took:.1?}");
    assert!(history.first_hold_after(began).is_some_and(|at| at < ended), "other sales went on");
    sender.join_next().await.unwrap().unwrap().expect(200);

    cluster.restart(leader).await;
    let index = cluster.settle().await;
    for (number, showtime) in (1..=3).flat_map(|number| new.iter().map(move |one| (number, one))) {
        assert_eq!(blocked(&cluster, number, showtime, index).await, Some(RIGHTS));
    }
    let rights = all_rights(&mut cluster, &package).await;
    let seats: BTreeSet<_> = rights.iter().map(|right| text(&right["seats"][0], "place")).collect();
    assert_eq!((rights.len(), seats), (RIGHTS, stadium.places[..RIGHTS].iter().cloned().collect()));
    history.check(&mut cluster).await;
}
