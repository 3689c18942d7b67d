//! Cluster time under wall clocks that differ and jump.

use std::sync::Arc;

use raft::ManualClock;
use raft::internals::clock::{ClusterTime, TimeNote};

const HOUR_MS: u64 = 3_600_000;
const VOTERS: [u64; 3] = [1, 2, 3];

fn started(wall_ms: u64) -> (Arc<ManualClock>, ClusterTime) {
    let clock = Arc::new(ManualClock::new(wall_ms));
    let time = ClusterTime::new(Arc::<ManualClock>::clone(&clock));
    (clock, time)
}

fn hear(time: &ClusterTime, peer: u64, wall_ms: u64, cluster_ms: u64) {
    time.heard_peer(peer, TimeNote { wall_ms, cluster_ms });
}

#[test]
fn a_fresh_cluster_waits_for_a_majority_and_takes_its_median() {
    let (_clock, time) = started(1_000_000);
    assert_eq!(time.stamp(&VOTERS, 1), None, "one clock of three is no majority");
    hear(&time, 2, 1_000_500, 0);
    assert_eq!(time.stamp(&VOTERS, 1), Some(1_000_000), "the lower median");
}

#[test]
fn a_jump_of_the_leaders_wall_clock_moves_time_by_500_ppm_at_most() {
    let (clock, time) = started(10 * HOUR_MS);
    hear(&time, 2, 10 * HOUR_MS, 0);
    assert_eq!(time.stamp(&VOTERS, 1), Some(10 * HOUR_MS));
    // All clocks that it knows of are an hour ahead at once.
    clock.jump(11 * HOUR_MS);
    hear(&time, 2, 11 * HOUR_MS, 0);
    hear(&time, 3, 11 * HOUR_MS, 0);
    for second in 1..=60 {
        clock.pass(1_000);
        hear(&time, 2, 11 * HOUR_MS + second * 1_000, 0);
        let stamp = time.stamp(&VOTERS, 1).expect("known");
        assert!(stamp >= 10 * HOUR_MS + second * 1_000, "never slower here");
        assert!(stamp <= 10 * HOUR_MS + second * 1_000 + 31, "{stamp}");
    }
    clock.jump(HOUR_MS);
    let before = time.stamp(&VOTERS, 1).expect("known");
    clock.pass(10_000);
    let after = time.stamp(&VOTERS, 1).expect("known");
    assert!((9_994..=10_006).contains(&(after - before)), "{}", after - before);
}

#[test]
fn a_new_leader_goes_on_from_what_the_old_one_showed() {
    let (clock, time) = started(99 * HOUR_MS);
    time.applied(5_000);
    time.heard_leader(TimeNote { wall_ms: 0, cluster_ms: 7_000 });
    clock.pass(250);
    assert_eq!(time.stamp(&VOTERS, 1), Some(7_250), "no majority of clocks is needed to go on");
}

#[test]
fn a_restarted_leader_learns_time_from_a_peer_that_stayed() {
    let (_clock, time) = started(99 * HOUR_MS);
    time.applied(5_000);
    hear(&time, 2, 99 * HOUR_MS, 8_000);
    assert_eq!(time.stamp(&VOTERS, 1), Some(8_000), "no step to the wall clock: the cluster was never down");
}

#[test]
fn time_never_runs_back() {
    let (_clock, time) = started(1_000);
    time.applied(50_000);
    assert_eq!(time.stamp(&[1], 1), Some(50_000));
    time.heard_leader(TimeNote { wall_ms: 0, cluster_ms: 40_000 });
    assert_eq!(time.stamp(&[1], 1), Some(50_000));
}
