//! The cluster grows from three nodes to five and removes its leader while it sells (promises 1, 2 and 8).

use serde_json::json;

use tests::buyers::Buyers;
use tests::fixture::{FixtureSpec, SalesFixture};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::Call;
use tests::waiting::until;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cluster_grows_to_five_nodes_and_removes_its_leader() {
    let mut cluster = Cluster::start(Setup::nodes(3).spare(2).small_snapshots()).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec { showtimes: 2, ..FixtureSpec::default() }).await;
    let first_three: Vec<_> = cluster.nodes[..3].iter().map(|n| n.http).collect();
    let mut buyers = Buyers::start_at(&first_three, &cluster.key, &stage, 16);
    buyers.wait_for_holds(50, WAIT_TIMEOUT).await;

    // Add one node with the command line, and the other step by step over REST: first as a learner, then as a voter.
    for number in [4, 5] {
        cluster.node(number).start();
        cluster.node(number).wait_for_ok("/healthz", WAIT_TIMEOUT).await;
        // The new node has no API keys yet, so it must not report this key as invalid.
        let early_response = cluster.call(number, &Call::get("/api/v1/orders").bearer(&cluster.key)).await.unwrap();
        assert_eq!(
            (early_response.status, early_response.code().as_str()),
            (503, "no-leader"),
            "{}",
            early_response.summary()
        );
    }
    cluster.join(1, 4).await;
    let address = cluster.nodes[4].peer.to_string();
    let added =
        cluster.call_as_staff(Call::post("/api/v1/cluster/nodes", &json!({ "address": address }))).await.expect(201);
    let id = added["id"].as_str().unwrap().to_owned();
    until("the fifth is a learner", WAIT_TIMEOUT, async || (role(&cluster, 1, &id).await? == "learner").then_some(()))
        .await;
    until("the fifth votes", WAIT_TIMEOUT, async || {
        let promote = Call::post(&format!("/api/v1/cluster/nodes/{id}/promote"), &json!({}));
        let response = cluster.call_as_staff(promote).await;
        assert!(response.status / 100 == 2 || response.code() == "conflict", "{}", response.summary());
        (response.status / 100 == 2).then_some(())
    })
    .await;
    for number in [4, 5] {
        cluster.node(number).wait_for_ok("/readyz", WAIT_TIMEOUT).await;
    }
    buyers.wait_for_holds(50, WAIT_TIMEOUT).await;

    // Five nodes tolerate the loss of two.
    let leader = cluster.leader().await;
    let lost = [leader % 5 + 1, (leader + 1) % 5 + 1];
    for number in lost {
        cluster.node(number).kill();
    }
    buyers.wait_for_holds(50, WAIT_TIMEOUT).await;
    for number in lost {
        cluster.restart(number).await;
    }

    // Remove the leader. It hands over by itself, and the remaining nodes continue.
    let leader = cluster.leader().await;
    let removed = cluster.node_id(leader, leader).await.unwrap();
    let other = leader % 5 + 1;
    cluster.cli_ok(other, &["cluster", "remove", &removed]).await;
    let next = until("another leads", WAIT_TIMEOUT, async || cluster.leader_now().await.filter(|n| *n != leader)).await;
    buyers.wait_for_holds(20, WAIT_TIMEOUT).await;
    until("the removed node says so, and reports no outage", WAIT_TIMEOUT, async || {
        let status = cluster.status(leader).await?;
        matches!(status["conditions"].as_array()?.as_slice(), [only] if only["kind"] == "node_removed").then_some(())
    })
    .await;
    cluster.node(leader).kill();
    buyers.wait_for_holds(50, WAIT_TIMEOUT).await;
    let status = cluster.status(next).await.unwrap();
    assert_eq!(status["nodes"].as_array().unwrap().len(), 4, "{status}");
    buyers.stop().await.check(&mut cluster).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_a_node_down_no_healthy_one_is_removed_or_drained() {
    let mut cluster = Cluster::start(Setup::nodes(3).slow_elections()).await;
    let leader = cluster.leader().await;
    let follower = leader % 3 + 1;
    let dead = follower % 3 + 1;
    let dead_id = cluster.node_id(leader, dead).await.unwrap();
    cluster.node(dead).kill();
    let dead_addresses = [cluster.nodes[dead - 1].peer.to_string(), cluster.nodes[dead - 1].http.to_string()];
    for (command, healthy) in [("remove", leader), ("remove", follower), ("drain", follower)] {
        let output = cluster.cli(follower, &["cluster", command, &cluster.nodes[healthy - 1].peer.to_string()]).await;
        let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        let names_dead_node = dead_addresses.iter().any(|address| said.contains(address));
        assert!(!output.status.success() && names_dead_node, "{command}: {said}");
    }
    SalesFixture::create(&mut cluster, FixtureSpec::default()).await;

    let remove = Call::delete(&format!("/api/v1/cluster/nodes/{dead_id}")).bearer(&cluster.key);
    let repeated = remove.clone().idempotency_key("the-answer-was-lost");
    for (call, status) in [(&repeated, 204), (&repeated, 204), (&remove, 404)] {
        assert_eq!(cluster.call(follower, call).await.unwrap().status, status);
    }
}

/// The role of node `id`, as seen by node `at`.
async fn role(cluster: &Cluster, at: usize, id: &str) -> Option<String> {
    let status = cluster.status(at).await?;
    let member = status["nodes"].as_array()?.iter().find(|m| m["id"] == id)?;
    Some(member["role"].as_str()?.to_owned())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_handed_over() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    let mut buyers = Buyers::start(&cluster, &stage, 8);
    for _ in 0..3 {
        let leader = cluster.leader().await;
        let next = leader % 3 + 1;
        let id = until("it has an id", WAIT_TIMEOUT, async || cluster.node_id(leader, next).await).await;
        // Send the command through a follower. On a busy machine an election may intervene, so retry.
        until("it leads", WAIT_TIMEOUT, async || {
            let response = cluster.cli_ok(next, &["cluster", "transfer-leader", "--to", &id]).await;
            (response["leader"] == id.as_str()).then_some(())
        })
        .await;
        buyers.wait_for_holds(50, WAIT_TIMEOUT).await;
    }
    buyers.stop().await.check(&mut cluster).await;
}
