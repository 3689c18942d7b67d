//! Upgrades a cluster as `docs/operating/upgrade.md` describes, behind the proxies of
//! `docs/operating/reverse-proxy.md`. No request may fail, although clients never retry, and every sale must exist
//! afterwards.

use serde_json::json;
use tokio::time::Instant;

use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::{Call, call};
use tests::needs::lacks;
use tests::payers::OnlineSale;
use tests::provider::Provider;
use tests::readback::orders;
use tests::waiting::until;

use crate::visitors::{Tally, Visitors};
use crate::{old_binary, replace_binary, wait_for_newest_rules};
use tests::proxy::{Kind, Proxy};

/// The number of visits between two upgrade steps. The visits take a little over the two seconds that the manual says
/// to wait.
const VISITS_PER_STEP: usize = 80;
const SEATS: usize = 6_000;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn behind_nginx() {
    upgrade_behind(Kind::Nginx).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn behind_haproxy() {
    upgrade_behind(Kind::Haproxy).await;
}

async fn upgrade_behind(kind: Kind) {
    if lacks(&[kind.need()]) {
        return;
    }
    let mut provider = Provider::prepare();
    let setup = Setup::nodes(3).binary(&old_binary()).with("http", "trusted_proxies", vec!["127.0.0.1"]).exclusive();
    let mut cluster = Cluster::start(provider.configure(setup)).await;
    wait_for_newest_rules(&cluster).await;
    let proxy = Proxy::start(kind, &cluster).await;
    provider.start(&[proxy.address]).await;
    let sale = OnlineSale::open(&mut cluster, SEATS).await;
    // No order should expire during this test.
    let time_to_pay = json!({ "payment_time_seconds": 600 });
    cluster.call_as_staff(Call::patch(&format!("/api/v1/showtimes/{}", sale.showtime), &time_to_pay)).await.expect(200);

    let began = Instant::now();
    let visitors = Visitors::start(proxy.address, &cluster, &sale);
    visitors.wait_for_visits(VISITS_PER_STEP).await;
    let mut waiting = vec![1, 2, 3];
    while !waiting.is_empty() {
        // Upgrade the followers first.
        let leader = cluster.leader().await;
        let number = waiting.remove(waiting.iter().position(|number| *number != leader).unwrap_or(0));
        println!("{kind:?}: at {:.1?}, upgrading node {number}; node {leader} leads", began.elapsed());
        replace_binary(&mut cluster, number).await;
        wait_until_caught_up(&mut cluster, number).await;
        if waiting.len() == 2 {
            visitors.set_assets(new_assets(&cluster, number, &proxy).await);
        }
        visitors.wait_for_visits(VISITS_PER_STEP).await;
    }
    wait_for_newest_rules(&cluster).await;
    visitors.wait_for_visits(VISITS_PER_STEP).await;
    // The manual's last step, applying new settings, restarts every node again. On an idle machine this finishes before
    // nginx has started to use the first node again.
    for number in 1..=3 {
        println!("{kind:?}: at {:.1?}, restarting node {number}", began.elapsed());
        replace_binary(&mut cluster, number).await;
        wait_until_caught_up(&mut cluster, number).await;
        visitors.wait_for_visits(VISITS_PER_STEP).await;
    }

    let Tally { requests, slowest, failures, orders: sold } = visitors.stop().await;
    let (failed, took) = (failures.len(), began.elapsed());
    println!(
        "{kind:?}: {requests} requests in {took:.0?}, {failed} failed, slowest {slowest:.1?}; {} orders",
        sold.len()
    );
    assert!(failures.is_empty(), "{failed} requests failed, first these:\n{}", failures[..failed.min(30)].join("\n"));

    // The provider has the money for exactly these orders, and every node has each of them as paid, with its seat.
    sale.reconcile(&mut cluster, &provider, sold.keys().cloned().collect()).await;
    let index = cluster.settle().await;
    for number in 1..=3 {
        assert_eq!(orders(&cluster, number, &sale.showtime, index).await, sold, "node {number}");
    }
}

/// Waits until a node has applied everything that was committed when it restarted.
async fn wait_until_caught_up(cluster: &mut Cluster, number: usize) {
    let leader = cluster.leader().await;
    let committed = cluster.await_status(leader).await["committed"].as_u64().unwrap();
    until(&format!("node {number} has caught up"), WAIT_TIMEOUT, async || {
        (cluster.status(number).await?["applied"].as_u64()? >= committed).then_some(())
    })
    .await;
}

/// Returns the scripts and styles of the first upgraded node's page, once the proxy has served that page. The other
/// nodes lack the assets that changed.
async fn new_assets(cluster: &Cluster, number: usize, proxy: &Proxy) -> Vec<String> {
    let home = Call::get("/").header("accept", "text/html");
    let page = String::from_utf8(cluster.call(number, &home).await.unwrap().body).unwrap();
    let assets: Vec<String> = page.split('"').filter(|part| part.starts_with("/assets/")).map(str::to_owned).collect();
    assert!(!assets.is_empty(), "the program under test was built without the web UI: {page}");
    until("the proxy shows the new page", WAIT_TIMEOUT, async || {
        let shown = call(proxy.address, &home).await.ok()?;
        String::from_utf8_lossy(&shown.body).contains(&assets[0]).then_some(())
    })
    .await;
    assets
}
