//! An upgrade as `deploy/upgrade.md` describes it, behind the proxies of `deploy/network.md`: no request fails, although
//! nobody sends one twice, and every sale is there afterwards.

use serde_json::json;
use tokio::time::Instant;

use tests::harness::{Cluster, PATIENCE, Setup};
use tests::http::{Call, call};
use tests::payers::Sale;
use tests::provider::Provider;
use tests::readback::orders;
use tests::waiting::until;

use crate::proxy::{Kind, Proxy};
use crate::visitors::{Tally, Visitors};
use crate::{newest_rules, old, replace_program};

/// Visits between two steps. They take a little over the two seconds that the manual says to wait.
const BETWEEN: usize = 80;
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
    let mut provider = Provider::prepare();
    let setup = Setup::nodes(3).program(&old()).with("http", "trusted_proxies", vec!["127.0.0.1"]).alone();
    let mut cluster = Cluster::start(provider.told(setup)).await;
    newest_rules(&cluster).await;
    let proxy = Proxy::start(kind, &cluster).await;
    provider.start(&[proxy.address]).await;
    let sale = Sale::open(&mut cluster, SEATS).await;
    // No order is meant to lapse here.
    let time_to_pay = json!({ "payment_time_seconds": 600 });
    cluster.staff(Call::patch(&format!("/api/v1/showtimes/{}", sale.showtime), &time_to_pay)).await.expect(200);

    let began = Instant::now();
    let visitors = Visitors::start(proxy.address, &cluster, &sale);
    visitors.visit(BETWEEN).await;
    let mut waiting = vec![1, 2, 3];
    while !waiting.is_empty() {
        // Followers first.
        let leader = cluster.leader().await;
        let number = waiting.remove(waiting.iter().position(|number| *number != leader).unwrap_or(0));
        println!("{kind:?}: at {:.1?}, upgrading node {number}; node {leader} leads", began.elapsed());
        replace_program(&mut cluster, number).await;
        caught_up(&mut cluster, number).await;
        if waiting.len() == 2 {
            visitors.load(new_assets(&cluster, number, &proxy).await);
        }
        visitors.visit(BETWEEN).await;
    }
    newest_rules(&cluster).await;
    visitors.visit(BETWEEN).await;
    // The manual's last step, new settings, restarts every node again. On an idle machine this is over before nginx has
    // gone back to the first one.
    for number in 1..=3 {
        println!("{kind:?}: at {:.1?}, restarting node {number}", began.elapsed());
        replace_program(&mut cluster, number).await;
        caught_up(&mut cluster, number).await;
        visitors.visit(BETWEEN).await;
    }

    let Tally { requests, slowest, failures, orders: sold } = visitors.stop().await;
    let (failed, took) = (failures.len(), began.elapsed());
    println!(
        "{kind:?}: {requests} requests in {took:.0?}, {failed} failed, slowest {slowest:.1?}; {} orders",
        sold.len()
    );
    assert!(failures.is_empty(), "{failed} requests failed, first these:\n{}", failures[..failed.min(30)].join("\n"));

    // The provider has the money for exactly these orders, and every node has each of them, paid and with its seat.
    sale.reckon(&mut cluster, &provider, sold.keys().cloned().collect()).await;
    let index = cluster.settle().await;
    for number in 1..=3 {
        assert_eq!(orders(&cluster, number, &sale.showtime, index).await, sold, "node {number}");
    }
}

/// Waits until a node has applied all that the cluster had committed when it came back.
async fn caught_up(cluster: &mut Cluster, number: usize) {
    let leader = cluster.leader().await;
    let committed = cluster.await_status(leader).await["committed"].as_u64().unwrap();
    until(&format!("node {number} has caught up"), PATIENCE, async || {
        (cluster.status(number).await?["applied"].as_u64()? >= committed).then_some(())
    })
    .await;
}

/// The scripts and styles of the first upgraded node's page, once the proxy has shown that page to somebody. The other nodes
/// do not have those that have changed.
async fn new_assets(cluster: &Cluster, number: usize, proxy: &Proxy) -> Vec<String> {
    let home = Call::get("/").header("accept", "text/html");
    let page = String::from_utf8(cluster.call(number, &home).await.unwrap().body).unwrap();
    let assets: Vec<String> = page.split('"').filter(|part| part.starts_with("/assets/")).map(str::to_owned).collect();
    assert!(!assets.is_empty(), "the program under test was built without the web UI: {page}");
    until("the proxy shows the new page", PATIENCE, async || {
        let shown = call(proxy.address, &home).await.ok()?;
        String::from_utf8_lossy(&shown.body).contains(&assets[0]).then_some(())
    })
    .await;
    assets
}
