//! Runs the manual's recipes for nginx, `HAProxy` and Caddy in front of three nodes in network namespaces, and drops
//! all packets of one machine, as a power cut does. Unlike a killed process, such a machine resets no connection, so
//! only the proxy's timeouts help.

use std::cell::Cell;
use std::net::SocketAddr;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::Instant;

use tests::fixture::{FixtureSpec, SalesFixture, hold_area, release, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key};
use tests::http::{Call, Client, HttpResponse};
use tests::needs::{Need, lacks};
use tests::network::Switch;
use tests::proxy::{CLOSED_PAGE, Kind, Proxy};
use tests::waiting::until;

/// How long the web pages wait for the API before they repeat a request with the same idempotency key.
const PATIENCE: Duration = Duration::from_secs(8);
/// By then, the proxy has given up its idle connections to the machine, and the cluster has a leader.
const NOTICED_AFTER: Duration = Duration::from_secs(3);
/// From then on, a request may take one timeout for connecting longer than usual.
const DELAY_MAX: Duration = Duration::from_millis(2_500);
/// Longer than nginx avoids a node, so that it tries the machine again.
const OUTAGE: Duration = Duration::from_secs(15);
const VISITORS: usize = 6;

/// A request that has succeeded.
struct Timing {
    is_page: bool,
    began: Instant,
    took: Duration,
    attempts: usize,
}

/// Sends a request as the web pages do, and fails if repeating it does not help.
async fn send(client: &mut Client, call: &Call, timings: &mut Vec<Timing>) -> HttpResponse {
    let began = Instant::now();
    let mut last = String::new();
    for attempts in 1..=3 {
        match client.send(call).await {
            Ok(response) if response.status < 500 => {
                timings.push(Timing { is_page: call.path == "/", began, took: began.elapsed(), attempts });
                return response;
            }
            Ok(response) => last = response.summary(),
            Err(failure) => last = format!("{failure:?}"),
        }
    }
    panic!("{} {}: {last}", call.method, call.path);
}

/// Loads the page, holds a place and releases it, ten times a second, until `end`.
async fn visit(proxy: SocketAddr, stage: &SalesFixture, rounds: &Cell<usize>, end: &Cell<Instant>) -> Vec<Timing> {
    let (mut client, mut timings) = (Client::within(proxy, PATIENCE), Vec::new());
    let mut pace = tokio::time::interval(Duration::from_millis(100));
    pace.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Skip);
    while pace.tick().await < end.get() {
        assert_eq!(send(&mut client, &Call::get("/"), &mut timings).await.status, 200);
        let hold = hold_area(&stage.showtimes[0], &stage.area, 1, &unique_key());
        let hold = send(&mut client, &hold, &mut timings).await.expect(201);
        let release = release(&text(&hold, "id"), &text(&hold, "token"), &unique_key());
        let released = send(&mut client, &release, &mut timings).await;
        assert!(released.status < 300, "{}", released.summary());
        rounds.set(rounds.get() + 1);
    }
    timings
}

/// Unplugs a machine while visitors come, and checks how long they had to wait.
async fn lose_under_load(cluster: &Cluster, proxy: &Proxy, stage: &SalesFixture, number: usize) -> String {
    let (rounds, end) = (Cell::new(0), Cell::new(Instant::now() + WAIT_TIMEOUT + OUTAGE));
    let visitors = join_all((0..VISITORS).map(|_| visit(proxy.address, stage, &rounds, &end)));
    let fault = async {
        until("connections are in use", WAIT_TIMEOUT, async || (rounds.get() >= 10 * VISITORS).then_some(())).await;
        cluster.switch.as_ref().unwrap().unplug(number);
        end.set(Instant::now() + OUTAGE);
        Instant::now()
    };
    let (timings, lost_at) = tokio::join!(visitors, fault);
    let (late, early): (Vec<_>, Vec<_>) = timings.iter().flatten().partition(|t| t.began > lost_at + NOTICED_AFTER);
    let slowest = |timings: &[&Timing]| timings.iter().map(|timing| timing.took).max().unwrap();
    let (at_first, later) = (slowest(&early), slowest(&late));
    let repeated = early.iter().filter(|timing| timing.attempts > 1).count();
    let summary =
        format!("at most {at_first:.1?} at first ({repeated} repeated), then {later:.1?} for {} requests", late.len());
    assert!(early.iter().all(|timing| !timing.is_page || timing.attempts == 1), "a page did not load; {summary}");
    assert!(at_first < PATIENCE + DELAY_MAX, "{summary}");
    assert!(later < DELAY_MAX && late.iter().all(|timing| timing.attempts == 1), "{summary}");
    summary
}

async fn plug_in(cluster: &mut Cluster, number: usize) {
    cluster.switch.as_ref().unwrap().plug_in(number);
    cluster.node(number).wait_for_ok("/readyz", WAIT_TIMEOUT).await;
    cluster.settle().await;
}

async fn survives_power_cuts(kind: Kind) {
    if lacks(&[kind.need(), Need::Namespaces, Need::Tool("ip")]) {
        return;
    }
    assert_eq!(Switch::why_no_namespaces(), None);
    let mut cluster = Cluster::start(Setup::nodes(3).network(Switch::new(3)).exclusive()).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    for (who, offset) in [("a follower", 1), ("the leader", 0)] {
        // A new proxy does not remember the last outage.
        let proxy = Proxy::start(kind, &cluster).await;
        let number = (cluster.leader().await + offset - 1) % 3 + 1;
        println!("{kind:?} without {who}: {}", lose_under_load(&cluster, &proxy, &stage, number).await);
        plug_in(&mut cluster, number).await;
    }

    // The timeouts must not cut off a request that is slow on purpose.
    let proxy = Proxy::start(kind, &cluster).await;
    let mut client = Client::within(proxy.address, WAIT_TIMEOUT);
    let changes = |query: &str| Call::get(&format!("/api/v1/changes?{query}")).bearer(&cluster.key);
    let (index, began) = (cluster.await_status(1).await["applied"].clone(), Instant::now());
    client.send(&changes(&format!("after={index}&wait=10"))).await.unwrap().expect(200);
    assert!((9..12).contains(&began.elapsed().as_secs()), "{:?}", began.elapsed());

    (1..=3).for_each(|number| cluster.switch.as_ref().unwrap().unplug(number));
    // HAProxy hangs up on the request that gets its last idle connection to a node, and after each error page.
    drop(client.send(&Call::get("/")).await);
    let connect = || Client::within(proxy.address, WAIT_TIMEOUT);
    for _ in 0..2 {
        let began = Instant::now();
        let closed = connect().send(&Call::get("/")).await.unwrap();
        assert!((502..=504).contains(&closed.status) && closed.body == CLOSED_PAGE.as_bytes(), "{}", closed.summary());
        assert!(closed.header("content-type").unwrap().starts_with("text/html"));
        println!("{kind:?} without any node: the closed page after {:.1?}", began.elapsed());
    }
    // Programs and pages repeat a request only after one of these.
    let refused = connect().send(&hold_area(&stage.showtimes[0], &stage.area, 1, &unique_key())).await.unwrap();
    assert!((502..=504).contains(&refused.status), "{}", refused.summary());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nginx() {
    survives_power_cuts(Kind::Nginx).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn haproxy() {
    survives_power_cuts(Kind::Haproxy).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn caddy() {
    survives_power_cuts(Kind::Caddy).await;
}
