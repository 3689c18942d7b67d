//! Promise 2: a data folder that was put back to an earlier state has forgotten what its node promised. The others know better, and the
//! node takes no part. Nor does one that was removed come back on its old folder.

use tests::buyers::Buyers;
use tests::faults::copy_folder;
use tests::harness::{Cluster, PATIENCE, Setup, draw_key};
use tests::http::Call;
use tests::process::Node;
use tests::stage::{Stage, Wanted};
use tests::waiting::until;

async fn is_damaged(node: &Node) {
    until("it says that it is damaged", PATIENCE, async || {
        let ready = node.call(&Call::get("/readyz")).await.ok()?;
        (ready.status == 503 && ready.told().contains("damaged")).then_some(())
    })
    .await;
}

/// A copy is made while the node stands still, and put back after it has come further: as a follower, and as the leader.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn until_it_is_emptied() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage = Stage::set(&mut cluster, Wanted::default()).await;
    let mut buyers = Buyers::start(&cluster, &stage, 8);
    for leads in [false, true] {
        let number = cluster.leader().await % 3 + 1;
        let other = number % 3 + 1;
        let (data, old) = (cluster.node(number).data.clone(), cluster.node(number).data.with_extension("old"));
        cluster.node(number).ask_to_stop();
        cluster.node(number).ended(PATIENCE).await;
        copy_folder(&data, &old);
        cluster.restart(number).await;
        if leads {
            cluster.hand_over(number).await;
        }
        buyers.acknowledge(100, PATIENCE).await;
        cluster.node(number).ask_to_stop();
        cluster.node(number).ended(PATIENCE).await;
        std::fs::remove_dir_all(&data).unwrap();
        std::fs::rename(&old, &data).unwrap();
        let before = cluster.node(number).log_text().len();
        let says_ready = |node: &Node| node.log_text()[before..].contains("the node is ready");
        for _ in 0..2 {
            cluster.node(number).start();
            cluster.node(number).answers("/healthz", PATIENCE).await;
            is_damaged(&cluster.nodes[number - 1]).await;
            assert!(cluster.node(number).log_text().contains("restored to an earlier state"));
            buyers.acknowledge(20, PATIENCE).await;
            cluster.node(number).kill();
            assert!(!says_ready(cluster.node(number)), "a damaged node logs that it is ready");
        }

        // As the manual says.
        let id = until("the others know it", PATIENCE, async || cluster.id(other, number).await).await;
        cluster.ok(other, &["cluster", "remove", &id]).await;
        std::fs::remove_dir_all(&data).unwrap();
        cluster.node(number).start();
        cluster.node(number).answers("/healthz", PATIENCE).await;
        cluster.join(other, number).await;
        cluster.node(number).answers("/readyz", PATIENCE).await;
        until("it logs that it is ready", PATIENCE, async || says_ready(&cluster.nodes[number - 1]).then_some(()))
            .await;
    }
    buyers.stop().await.check(&mut cluster).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_its_node_was_removed() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let removed = cluster.leader().await % 3 + 1;
    let other = removed % 3 + 1;
    let id = cluster.id(other, removed).await.unwrap();
    cluster.ok(other, &["cluster", "remove", &id]).await;
    cluster.node(removed).kill();
    cluster.node(removed).start();
    cluster.node(removed).answers("/healthz", PATIENCE).await;
    let address = cluster.node(removed).peer.to_string();
    let add = Call::post("/api/v1/cluster/nodes", &serde_json::json!({ "address": address }));
    let refused = cluster.call(other, &add.bearer(&cluster.key).once(&draw_key())).await.unwrap();
    assert!((400..500).contains(&refused.status), "{}", refused.told());
    assert!(refused.told().contains("emptied"), "it does not say what helps: {}", refused.told());
    assert_eq!(cluster.id(other, removed).await, None);

    cluster.node(removed).kill();
    let data = cluster.node(removed).data.clone();
    std::fs::remove_dir_all(&data).unwrap();
    cluster.node(removed).start();
    cluster.node(removed).answers("/healthz", PATIENCE).await;
    cluster.join(other, removed).await;
    assert_ne!(cluster.id(other, removed).await, Some(id), "an id is never used again");
    cluster.settle().await;
}
