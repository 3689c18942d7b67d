//! Membership: joining, leaving, and which nodes are refused.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use raft::{Cluster, Error, FormerSecret, Role, Secret};
use tokio::time::Instant;

use crate::harness::{Harness, address, wait_for};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_joins_as_a_learner_is_promoted_and_leaves() {
    let mut h = Harness::unjoined(3, |_| {}).await;
    assert_eq!(h.node(1).status().role, Role::Unjoined);
    assert_eq!(h.make_organization(1, 1).await.unwrap_err(), Error::NotJoined);
    // A wait for leadership may start before the node belongs to any cluster.
    let node = h.node(0).clone();
    let mut leadership = std::pin::pin!(node.wait_for_leadership(true));
    assert!(futures_util::poll!(leadership.as_mut()).is_pending());
    h.node(0).initialize().await.unwrap();
    tokio::time::timeout(Duration::from_secs(20), leadership).await.unwrap();
    assert_eq!(h.node(0).initialize().await.unwrap_err(), Error::AlreadyJoined);
    h.make_organization(0, 1).await.unwrap();
    let id = h.node(0).add_learner(&address(1).to_string()).await.unwrap();
    wait_for("the learner to catch up", || (h.node(1).applied() == h.node(0).applied()).then_some(())).await;
    assert_eq!(h.node(1).status().role, Role::Learner);
    assert_eq!(h.node(1).initialize().await.unwrap_err(), Error::AlreadyJoined);
    h.promote(id).await;
    wait_for("the vote", || (h.node(1).status().role == Role::Follower).then_some(())).await;
    // A follower forwards a membership change to the leader.
    let third = h.node(1).add_learner(&address(2).to_string()).await.unwrap();
    assert_eq!(h.node(0).add_learner(&address(2).to_string()).await, Ok(third), "an addition can be repeated");
    let members = h.node(1).members().await;
    assert_eq!(members.len(), 3);
    assert!(members.iter().all(|m| m.matched.is_some()), "{members:?}");
    h.node(1).remove(third).await.unwrap();
    assert_eq!(h.node(0).remove(third).await, Ok(()), "a removal can be repeated");
    h.node(1).transfer_leader(Some(id)).await.unwrap();
    h.leader(&[1]).await;
    h.node(1).remove(h.id(0)).await.unwrap();
    h.stop(0).await;
    h.make_organization(1, 2).await.unwrap();
    assert!(matches!(h.node(1).remove(id).await, Err(Error::Membership(_))), "the last voter stays");
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_reaches_a_node_that_missed_the_first_transfer() {
    let h = Harness::cluster(5).await;
    let leader = h.leader(&[0, 1, 2, 3, 4]).await;
    let successor = (leader + 1) % 5;
    let term = h.node(leader).status().term;
    // The successor stores the leader's entries, but gets too few votes.
    for other in (0..5).filter(|other| ![leader, successor].contains(other)) {
        h.network.cut(address(successor), address(other));
    }
    let (moved, ()) = tokio::join!(h.node(leader).transfer_leader(Some(h.id(successor))), async {
        let has_other_leader = || {
            let mut others = h.running().filter(|(i, _)| *i != successor).map(|(_, node)| node.status());
            others.any(|status| status.role == Role::Leader && status.term > term).then_some(())
        };
        wait_for("an election without the successor", has_other_leader).await;
        h.network.heal();
    });
    assert_eq!(moved, Ok(h.id(successor)));
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_change_leaves_the_cluster_without_a_running_majority() {
    let mut h = Harness::cluster(3).await;
    let dead = h.id(2);
    h.stop(2).await;
    for (through, healthy) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
        let refused = h.node(through).remove(h.id(healthy)).await.unwrap_err().to_string();
        assert!(refused.contains(&format!("Not running: {}.", address(2))), "{refused}");
    }
    let refused = h.node(1).transfer_leader(Some(dead)).await.unwrap_err().to_string();
    assert!(refused.contains(&format!("{} is not running", address(2))), "{refused}");
    h.make_organization(1, 1).await.unwrap();
    h.node(1).remove(dead).await.unwrap();
    // A leader that removes itself learns of its success, although it is then no longer a member.
    let leader = h.leader(&[0, 1]).await;
    h.node(leader).remove(h.id(leader)).await.unwrap();
    h.make_organization(1 - leader, 2).await.unwrap();
    assert_eq!(h.node(1 - leader).status().members.len(), 1);
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_reports_no_leader_while_its_leader_has_no_majority() {
    let h = Harness::cluster(5).await;
    let leader = h.leader(&[0, 1, 2, 3, 4]).await;
    let follower = h.node((leader + 1) % 5);
    wait_for("a leader", || follower.status().leader).await;
    for offset in 2..5 {
        h.network.isolate(address((leader + offset) % 5));
    }
    wait_for("the follower to notice", || follower.status().leader.is_none().then_some(())).await;
    h.network.heal();
    wait_for("the follower to be ready again", || follower.status().leader).await;
    h.shutdown().await;
}

/// As a voter, an unreachable node would raise the size of the majority without being able to vote.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unreachable_learner_is_not_promoted() {
    let h = Harness::unjoined(2, |_| {}).await;
    h.node(0).initialize().await.unwrap();
    let id = h.node(0).add_learner(&address(1).to_string()).await.unwrap();
    wait_for("the learner to catch up", || (h.node(1).applied() == h.node(0).applied()).then_some(())).await;
    h.network.isolate(address(1));
    let refused = h.node(0).promote(id).await.unwrap_err();
    assert!(refused.to_string().contains("has not caught up"), "{refused}");
    h.make_organization(0, 1).await.unwrap();
    h.network.reconnect(address(1));
    h.promote(id).await;
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn foreign_nodes_are_refused_with_a_reason() {
    let mut h = Harness::unjoined(3, |_| {}).await;
    h.node(0).initialize().await.unwrap();
    h.node(1).initialize().await.unwrap();
    let refused = h.node(0).add_learner(&address(1).to_string()).await.unwrap_err();
    assert!(refused.to_string().contains("another cluster"), "{refused}");
    h.stop(2).await;
    let mut options = h.options(2);
    options.secret = Secret::new(b"quite another secret").unwrap();
    h.nodes[2] = Some(Cluster::start(options, h.dependencies(2)).await.unwrap());
    let refused = h.node(0).add_learner(&address(2).to_string()).await.unwrap_err();
    assert!(refused.to_string().contains("secret"), "{refused}");
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn secret_is_rotated_node_by_node() {
    let mut h = Harness::cluster(3).await;
    let (old, new) = (h.options(0).secret, Secret::new(b"the next secret of the tests").unwrap());
    let former = |until_ms| vec![FormerSecret { secret: old.clone(), until_ms }];
    for i in 0..3 {
        h.stop(i).await;
        let mut options = h.options(i);
        (options.secret, options.former_secrets) = (new.clone(), former(u64::MAX));
        h.nodes[i] = Some(Cluster::start(options, h.dependencies(i)).await.unwrap());
        for through in 0..3 {
            h.make_organization(through, (10 * i + through + 1) as u128).await.unwrap();
        }
        let is_shared = h.node(i).secret_is_shared();
        assert!(i == 2 || !is_shared.load(Ordering::Relaxed), "node 2 has the old one only");
    }
    for i in 0..3 {
        let is_shared = h.node(i).secret_is_shared();
        wait_for("every node to know it of all", || is_shared.load(Ordering::Relaxed).then_some(())).await;
    }
    // From now on, nodes refuse a peer that has only the old secret, although that secret has not expired.
    h.stop(2).await;
    let refused = h.node(0).metrics().callers_refused;
    h.start(2).await;
    wait_for("a node with the old one to be refused", || (h.node(0).metrics().callers_refused > refused).then_some(()))
        .await;
    h.make_organization(0, 100).await.unwrap();
    h.stop(2).await;
    let mut options = h.options(2);
    (options.secret, options.former_secrets) = (new.clone(), former(0));
    h.nodes[2] = Some(Cluster::start(options, h.dependencies(2)).await.unwrap());
    h.make_organization(2, 101).await.unwrap();
    h.wait_until_settled().await;
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_disk_cannot_pose_as_a_members_disk() {
    let mut h = Harness::cluster(3).await;
    h.make_organization(0, 1).await.unwrap();
    h.stop(2).await;
    // The node restarts with its id on a different disk.
    let stolen = storage::Identity::load(&h.disks[2]).unwrap().unwrap();
    h.disks[2] = storage::MemDisk::new();
    storage::Identity { disk_id: stolen.disk_id + 1, ..stolen }.store(&h.disks[2]).unwrap();
    h.start(2).await;
    // The node notices by itself that its log is missing, and stays out of the cluster.
    assert_eq!(h.node(2).status().role, Role::Damaged);
    assert!(matches!(h.make_organization(2, 2).await, Err(Error::Damaged(_))));
    h.make_organization(1, 2).await.unwrap();
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mutual_tls_works_and_is_required() {
    let folder = tempfile::tempdir().unwrap();
    let mut ca = rcgen::CertificateParams::new(Vec::new()).unwrap();
    ca.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained);
    let ca_key = rcgen::KeyPair::generate().unwrap();
    let ca_cert = ca.self_signed(&ca_key).unwrap();
    let issuer = rcgen::Issuer::new(ca, ca_key);
    let key = rcgen::KeyPair::generate().unwrap();
    let cert = rcgen::CertificateParams::new(vec!["127.0.0.1".to_owned()]).unwrap().signed_by(&key, &issuer).unwrap();
    let write = |name: &str, text: String| {
        let path = folder.path().join(name);
        std::fs::write(&path, text).unwrap();
        path
    };
    let files = raft::TlsFiles {
        ca: write("ca.pem", ca_cert.pem()),
        cert: write("node.pem", cert.pem()),
        key: write("key.pem", key.serialize_pem()),
    };
    let mut h = Harness::unjoined(3, |_| {}).await;
    for i in 0..2 {
        h.stop(i).await;
        let mut options = h.options(i);
        options.tls = Some(files.clone());
        h.nodes[i] = Some(Cluster::start(options, h.dependencies(i)).await.unwrap());
    }
    h.node(0).initialize().await.unwrap();
    h.join(1).await;
    h.make_organization(1, 1).await.unwrap();
    let refused = tokio::time::timeout(Duration::from_secs(10), h.node(0).add_learner(&address(2).to_string())).await;
    assert!(refused.unwrap().is_err(), "a node without TLS stays outside");
    let _keep = Arc::new(folder);
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_long_standing_leader_that_steps_down_waits_for_its_successor() {
    const LEADERLESS_MAX: Duration = Duration::from_secs(10);
    let h = Harness::with_options(3, |o| o.leaderless_max = LEADERLESS_MAX).await;
    let elected = Instant::now();
    wait_for("a term longer than requests wait", || (elected.elapsed() > LEADERLESS_MAX).then_some(())).await;
    h.network.isolate(address(0));
    let successor = h.leader(&[1, 2]).await;
    // The old leader learns of the new term from the third node, and does not hear its successor yet.
    h.network.reconnect(address(3 - successor));
    wait_for("it steps down", || (h.node(0).status().role != Role::Leader).then_some(())).await;
    let (written, read, ()) =
        tokio::join!(h.make_organization(0, 1), h.node(0).linearizable(), async { h.network.heal() });
    assert_eq!((written.err(), read.err()), (None, None));
    h.shutdown().await;
}
