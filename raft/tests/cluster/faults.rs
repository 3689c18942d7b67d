//! Network partitions, lost leaders and wall clock jumps.

use std::time::Duration;

use booking::ids::OrganizationId;
use booking::{Command, Request};
use raft::Error;
use storage::Keep;
use tokio::task::JoinSet;
use tokio::time::Instant;

use crate::harness::{Harness, WALL_MS, address, make_organization, stable_leader, wait_for};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn isolated_leader_neither_commits_nor_serves_reads() {
    let h = Harness::with_options(3, |o| o.request_deadline = Duration::from_secs(3)).await;
    h.make_organization(0, 1).await.unwrap();
    h.network.isolate(address(0));
    let began = Instant::now();
    let (write, read) = tokio::join!(h.make_organization(0, 2), h.node(0).linearizable());
    assert_eq!(write.unwrap_err(), Error::Unknown, "it may be committed later, by another leader");
    assert!(read.is_err(), "{read:?}");
    assert!(began.elapsed() < Duration::from_secs(6), "answered within the deadline");
    let new = h.leader(&[1, 2]).await;
    h.make_organization(3 - new, 3).await.unwrap();
    assert!(h.node(0).state().organization(OrganizationId(3)).is_none());
    h.network.heal();
    h.wait_until_serving(0).await;
    // The retried request is applied once, whether or not the first attempt was committed.
    h.make_organization(0, 2).await.unwrap();
    h.node(0).linearizable().await.unwrap();
    assert!(h.node(0).state().organization(OrganizationId(3)).is_some());
    h.wait_until_settled().await;
    assert_eq!(h.node(1).state().organizations().count(), 3);
    h.shutdown().await;
}

/// The other nodes still reach the leader, so there is no election. The follower's error must say whether the request
/// was sent (`Unknown`) or not (`NoLeader`).
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn follower_cut_off_from_the_leader_reports_whether_a_request_was_sent() {
    let both: &[(usize, usize)] = &[(0, 1), (1, 0)];
    for cuts in [both, &[(0, 1)], &[(1, 0)]] {
        let h = Harness::with_options(3, |o| o.request_deadline = Duration::from_secs(3)).await;
        h.make_organization(1, 1).await.unwrap();
        for (from, to) in cuts {
            h.network.cut(address(*from), address(*to));
        }
        let sent = h.make_organization(1, 2).await;
        assert_eq!(sent.unwrap_err(), Error::Unknown, "{cuts:?}: it left on a stream that looked open");
        let began = Instant::now();
        let (unsent, read) = tokio::join!(h.make_organization(1, 3), h.node(1).linearizable());
        assert_eq!(unsent.unwrap_err(), Error::NoLeader, "{cuts:?}: no stream could be opened");
        assert_eq!(read.unwrap_err(), Error::NoLeader, "{cuts:?}");
        assert!(began.elapsed() < Duration::from_secs(4), "{cuts:?}: answered within the deadline");
        assert!(h.node(0).state().organization(OrganizationId(3)).is_none(), "{cuts:?}");
        h.make_organization(2, 4).await.unwrap();
        h.network.heal();
        h.wait_until_serving(1).await;
        for n in 2..=3 {
            h.make_organization(1, n).await.unwrap();
        }
        h.wait_until_settled().await;
        assert_eq!(h.node(1).state().organizations().count(), 4, "{cuts:?}");
        h.shutdown().await;
    }
}

/// An isolated node, leader or follower, fails requests without acting on them, so that the client can try another
/// node.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn isolated_node_fails_requests_immediately() {
    let h = Harness::with_options(3, |o| o.leaderless_max = Duration::from_secs(2)).await;
    h.make_organization(0, 1).await.unwrap();
    for (cut, n) in [(0, 2), (2, 4)] {
        h.network.isolate(address(cut));
        wait_for("it misses the others", || h.node(cut).status().leader.is_none().then_some(())).await;
        // The first request waits for `leaderless_max`, because an election could still produce a leader.
        assert_eq!(h.make_organization(cut, n).await.unwrap_err(), Error::NoLeader);
        let began = Instant::now();
        let (unsent, read) = tokio::join!(h.make_organization(cut, n), h.node(cut).linearizable());
        assert_eq!((unsent.unwrap_err(), read.unwrap_err()), (Error::NoLeader, Error::NoLeader));
        assert_eq!(h.node(cut).add_learner("127.0.0.1:1").await.unwrap_err(), Error::NoLeader);
        assert!(began.elapsed() < Duration::from_millis(500), "{:?}", began.elapsed());
        h.leader(&[1, 2 - cut]).await;
        h.wait_until_serving(1).await;
        h.make_organization(1, n + 1).await.unwrap();
        h.network.heal();
        wait_for("it hears a leader again", || h.node(cut).status().leader).await;
        assert!(!h.make_organization(cut, n).await.unwrap().replayed, "it had not happened");
    }
    h.wait_until_settled().await;
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn in_flight_requests_are_applied_once_when_the_leader_is_lost() {
    let mut h = Harness::cluster(3).await;
    let mut tasks = JoinSet::new();
    for n in 1..=300_u128 {
        let node = h.node(1 + usize::try_from(n % 2).unwrap()).clone();
        tasks.spawn(async move { node.propose(OrganizationId(n), make_organization(n)).await });
    }
    wait_for("some to be applied", || (h.node(1).metrics().applied_requests > 5).then_some(())).await;
    let lost = Instant::now();
    h.crash(0, Keep::Nothing).await;
    while let Some(done) = tasks.join_next().await {
        done.unwrap().unwrap();
    }
    let outage = lost.elapsed();
    h.wait_until_settled().await;
    assert_eq!(h.node(1).state().organizations().count(), 300);
    assert!(outage < Duration::from_secs(5), "{outage:?}");
    h.start(0).await;
    h.wait_until_settled().await;
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_leader_is_replaced_within_two_seconds() {
    let mut h = Harness::cluster(3).await;
    h.make_organization(1, 1).await.unwrap();
    let lost = Instant::now();
    h.crash(0, Keep::Everything).await;
    h.make_organization(1, 2).await.unwrap();
    assert!(lost.elapsed() < Duration::from_secs(2), "{:?}", lost.elapsed());
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn shutting_down_the_leader_transfers_leadership() {
    let mut h = Harness::with_options(3, stable_leader).await;
    h.make_organization(1, 1).await.unwrap();
    let term = h.node(1).status().term;
    let began = Instant::now();
    h.stop(0).await;
    h.make_organization(2, 2).await.unwrap();
    assert!(began.elapsed() < Duration::from_secs(3), "sooner than anybody would campaign: {:?}", began.elapsed());
    wait_for("the next term", || (h.node(1).status().term > term).then_some(())).await;
    assert_eq!(h.node(1).status().term, term + 1, "handed over, not campaigned for");
    h.shutdown().await;
}

async fn cluster_time_ms(h: &Harness, through: usize) -> u64 {
    let tick = Request::from_node(Command::Tick);
    h.node(through).propose(None, tick).await.unwrap().at_ms
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wall_clock_jumps_do_not_move_cluster_time() {
    const HOUR_MS: u64 = 3_600_000;
    let mut h = Harness::cluster(3).await;
    let first = cluster_time_ms(&h, 0).await;
    assert!((WALL_MS..WALL_MS + 60_000).contains(&first), "{first}");
    for (i, wall_ms) in [(0, WALL_MS + HOUR_MS), (1, WALL_MS + HOUR_MS), (0, WALL_MS - HOUR_MS)] {
        h.clocks[i].set_wall_ms(wall_ms);
        let before = cluster_time_ms(&h, 0).await;
        let after = cluster_time_ms(&h, 1).await;
        assert!((before..before + 5_000).contains(&after), "{before} {after}");
    }
    // A new leader continues from the same cluster time, although two of the three wall clocks are an hour off.
    let before = cluster_time_ms(&h, 1).await;
    h.crash(0, Keep::Everything).await;
    let after = cluster_time_ms(&h, 1).await;
    assert!((before..before + 10_000).contains(&after), "{before} {after}");
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn five_nodes_survive_two_crashes() {
    let mut h = Harness::cluster(5).await;
    for n in 1..=20 {
        h.make_organization(3, n).await.unwrap();
    }
    h.crash(0, Keep::Random(1)).await;
    h.crash(1, Keep::Random(2)).await;
    h.make_organization(4, 21).await.unwrap();
    h.start(0).await;
    h.start(1).await;
    h.wait_until_settled().await;
    assert_eq!(h.node(0).state().organizations().count(), 21);
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_that_has_ended_is_replaced_without_a_timeout() {
    let mut h = Harness::with_options(3, |options| {
        (options.timings.election_min_ms, options.timings.election_max_ms) = (3_000_000, 4_000_000);
        options.timings.heartbeat_ms = 500;
    })
    .await;
    let old = h.leader(&[0, 1, 2]).await;
    h.make_organization(old, 1).await.unwrap();
    h.wait_until_settled().await;
    h.crash(old, Keep::Nothing).await;
    let new = h.leader(&[0, 1, 2]).await;
    assert!(h.node(new).state().organization(OrganizationId(1)).is_some());
    h.shutdown().await;
}
