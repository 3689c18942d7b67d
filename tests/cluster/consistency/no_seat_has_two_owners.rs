//! Promise 1: no seat ever has two owners. It is never held twice or sold twice.

use std::sync::Arc;

use serde_json::json;
use tokio::sync::Barrier;
use tokio::task::JoinSet;

use tests::buyers::{Buyers, send_with_retries};
use tests::fixture::{FixtureSpec, SalesFixture, hold};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key};
use tests::http::Call;
use tests::live::{Encoding, Viewer};
use tests::waiting::{load_duration, until};

/// Few seats and many buyers: nearly every hold collides with another's.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn many_buyers_of_few_seats() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage = SalesFixture::create(
        &mut cluster,
        FixtureSpec { rows: 8, seats_per_row: 20, showtimes: 2, ..FixtureSpec::default() },
    )
    .await;
    let mut buyers = Buyers::start(&cluster, &stage, 64);
    buyers.run_for(load_duration(5)).await;
    buyers.stop().await.check(&mut cluster).await;
}

/// All buyers request the same seat, through all nodes, while the leader is killed. Exactly one gets it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_hundred_buyers_of_one_seat() {
    const BUYERS: usize = 300;
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 1, seats_per_row: 10, ..FixtureSpec::default() }).await;
    let leader = cluster.leader().await;
    let addresses: Vec<_> = cluster.nodes.iter().map(|n| n.http).collect();
    let barrier = Arc::new(Barrier::new(BUYERS + 1));
    let mut tasks = JoinSet::new();
    for buyer in 0..BUYERS {
        let (addresses, barrier) = (addresses.clone(), barrier.clone());
        let call = hold(&stage.showtimes[0], &[&stage.places[4]], &unique_key());
        tasks.spawn(async move {
            barrier.wait().await;
            send_with_retries(addresses, buyer, call).await
        });
    }
    barrier.wait().await;
    cluster.node(leader).kill();
    let mut winners = 0;
    while let Some(response) = tasks.join_next().await {
        let response = response.unwrap();
        match response.status {
            201 => winners += 1,
            _ => {
                assert_eq!((response.status, response.code().as_str()), (409, "seats-taken"), "{}", response.summary());
            }
        }
    }
    assert_eq!(winners, 1, "one of {BUYERS} gets the seat");
    cluster.restart(leader).await;
    cluster.settle().await;
}

/// Many buyers hold places in a standing area concurrently until it is full. The acknowledged total never exceeds its
/// capacity.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_area_is_not_oversold() {
    const CAPACITY: u64 = 1_000;
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 1, seats_per_row: 10, ..FixtureSpec::default() }).await;
    let addresses: Vec<_> = cluster.nodes.iter().map(|n| n.http).collect();
    let mut viewer = Viewer::open(&cluster, 1, &stage.showtimes[0], Encoding::Packed).await;
    let mut tasks = JoinSet::new();
    for buyer in 0..180_usize {
        let body = json!({ "areas": [{ "area": stage.area, "quantity": 7 }] });
        let path = format!("/api/v1/showtimes/{}/holds", stage.showtimes[0]);
        tasks.spawn(send_with_retries(
            addresses.clone(),
            buyer,
            Call::post(&path, &body).idempotency_key(&unique_key()),
        ));
    }
    let mut held = 0;
    while let Some(response) = tasks.join_next().await {
        let response = response.unwrap();
        match response.status {
            201 => held += 7,
            _ => assert_eq!(
                (response.status, response.code().as_str()),
                (409, "not-enough-places"),
                "{}",
                response.summary()
            ),
        }
    }
    assert_eq!(held, CAPACITY / 7 * 7, "all that fits is held, and no more");
    let index = cluster.settle().await;
    for number in 1..=3 {
        let path = format!("/api/v1/showtimes/{}/availability", stage.showtimes[0]);
        let counts =
            cluster.call(number, &Call::get(&path).header("x-min-log-index", index)).await.unwrap().expect(200);
        let area = counts["areas"].as_array().unwrap().iter().find(|a| a["id"] == stage.area.as_str()).unwrap();
        assert_eq!(area["free"], CAPACITY - held, "node {number}: {counts}");
    }
    until("the viewer is told", WAIT_TIMEOUT, async || {
        viewer.process_next(&cluster, WAIT_TIMEOUT).await.unwrap();
        (viewer.areas.get(&0) == Some(&(CAPACITY - held))).then_some(())
    })
    .await;
}

/// For each seat, one buyer asks for a package while another, on another node, asks for its seventh evening.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_package_races_a_single_sale_for_its_seventh_evening() {
    const SEATS: usize = 60;
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let spec = FixtureSpec { rows: 3, seats_per_row: SEATS / 3, showtimes: 8, ..FixtureSpec::default() };
    let stage = SalesFixture::create(&mut cluster, spec).await;
    let prices = json!([{ "tier": "stalls", "price": { "amount": 28_000, "currency": "EUR" } }]);
    let package = json!({ "name": "Eight", "showtimes": stage.showtimes, "prices": prices, "state": "on_sale" });
    let package = cluster.call_as_staff(Call::post("/api/v1/packages", &package)).await.expect(201);
    let (path, seventh) =
        (format!("/api/v1/packages/{}/holds", package["id"].as_str().unwrap()), &package["showtimes"][6]);
    let addresses: Vec<_> = cluster.nodes.iter().map(|n| n.http).collect();
    cluster.settle().await;
    let mut packages = 0;
    for (nth, place) in stage.places.iter().enumerate() {
        let whole = Call::post(&path, &json!({ "places": [place] })).idempotency_key(&unique_key());
        let single = hold(seventh.as_str().unwrap(), &[place], &unique_key());
        let (whole, single) = tokio::join!(
            send_with_retries(addresses.clone(), nth, whole),
            send_with_retries(addresses.clone(), nth + 1, single)
        );
        let (winner, loser) = if whole.status == 201 { (&whole, &single) } else { (&single, &whole) };
        assert_eq!(
            (winner.status, loser.status, loser.code().as_str()),
            (201, 409, "seats-taken"),
            "{}",
            loser.summary()
        );
        packages += usize::from(whole.status == 201);
    }
    assert!((1..SEATS).contains(&packages), "each side wins sometimes: {packages}");
    let index = cluster.settle().await;
    for (number, showtime) in (1..=3).flat_map(|number| stage.showtimes.iter().map(move |one| (number, one))) {
        let call = Call::get(&format!("/api/v1/showtimes/{showtime}/availability")).header("x-min-log-index", index);
        let held = cluster.call(number, &call).await.unwrap().expect(200)["places"]["held"].take();
        assert_eq!(held, if seventh == showtime { SEATS } else { packages }, "a package that lost holds nothing");
    }
}
