//! What an operator sees of a node that goes away and returns: the truth within seconds, and no more lines in the log than there is news.

use std::time::Duration;

use tests::harness::{Cluster, PATIENCE, Setup};
use tests::waiting::{never, until};

/// How `usher cluster status` calls a node.
async fn state(cluster: &Cluster, at: usize, id: &str) -> String {
    let status = cluster.ok(at, &["cluster", "status"]).await;
    let node = status["nodes"].as_array().unwrap().iter().find(|node| node["id"] == id).unwrap();
    node["state"].as_str().unwrap().to_owned()
}

async fn becomes(cluster: &Cluster, at: usize, id: &str, wanted: &str) {
    let what = format!("node {id} is shown as {wanted}");
    until(&what, Duration::from_secs(5), async || (state(cluster, at, id).await == wanted).then_some(())).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn down_drained_and_back() {
    let mut cluster = Cluster::start(Setup::nodes(3).slow_elections()).await;
    let leader = cluster.leader().await;
    let (away, other) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    let id = cluster.id(leader, away).await.unwrap();
    becomes(&cluster, leader, &id, "up").await;
    let before = cluster.node(leader).log_text().len();
    cluster.node(away).kill();
    becomes(&cluster, leader, &id, "down").await;
    becomes(&cluster, other, &id, "down").await;

    // The leader speaks to it some 15 times a second, and says so once.
    let log = cluster.node(leader).log.clone();
    let news = || -> Vec<String> {
        let text = String::from_utf8_lossy(&std::fs::read(&log).unwrap()).into_owned();
        text[before..].lines().filter(|line| !line.contains(" requests: ")).map(str::to_owned).collect()
    };
    until("the leader says that it is away", PATIENCE, async || (!news().is_empty()).then_some(())).await;
    never(Duration::from_secs(4), async || (news().len() > 1).then(|| news().join("\n"))).await;
    assert!(news()[0].contains("a node cannot be reached") && news()[0].contains(&id), "{:?}", news());
    cluster.restart(away).await;
    becomes(&cluster, leader, &id, "up").await;
    until("the leader says that it is back", PATIENCE, async || (news().len() > 1).then_some(())).await;
    assert!(news()[1].contains("a node can be reached again") && news()[1].contains(&id), "{:?}", news());

    cluster.ok(other, &["cluster", "drain", &id]).await;
    becomes(&cluster, leader, &id, "drained").await;
    cluster.ok(other, &["cluster", "drain", &id, "--undo"]).await;
    becomes(&cluster, leader, &id, "up").await;
    assert_eq!(news().len(), 2, "{:?}", news());
}
