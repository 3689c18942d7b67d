//! The leader's queue: lanes, their limits, and what goes into one entry.

use raft::internals::admission::Errand;
use raft::internals::proposer::{
    LANE_MAX, Queue, REQUESTS_MAX, ReplyTo, UNDER_WAY_MAX, WAIT_MAX_MS, WORTH_ANOTHER, Waiting,
};
use tokio::sync::oneshot;

fn waiting(lane: u128, weight: u16, bytes: usize) -> Waiting {
    let (sender, _) = oneshot::channel();
    Waiting { lane, weight, errand: Errand::Begins, bytes: vec![0; bytes].into(), reply: ReplyTo::Local(sender) }
}

#[test]
fn lanes_take_turns() {
    let mut queue = Queue::default();
    for _ in 0..300 {
        assert!(queue.push(0, waiting(1, 1, 10)).is_ok());
    }
    assert!(queue.push(0, waiting(2, 1, 10)).is_ok());
    let packed = queue.pack(0);
    assert_eq!(packed.len(), REQUESTS_MAX);
    assert_eq!(packed[1].lane, 2, "one lane's backlog must not keep another waiting");
    assert_eq!(queue.pack(0).len(), 45);
    assert_eq!(queue.waiting, 0);
    assert!(queue.lanes.is_empty() && queue.turns.is_empty());
}

#[test]
fn what_is_heavy_or_large_goes_alone() {
    let mut queue = Queue::default();
    for w in [waiting(1, 1, 10), waiting(1, 256, 10), waiting(1, 1, 8 << 20), waiting(1, 1, 10)] {
        assert!(queue.push(0, w).is_ok());
    }
    let sizes: Vec<usize> = std::iter::from_fn(|| Some(queue.pack(0).len()).filter(|n| *n > 0)).collect();
    assert_eq!(sizes, [1, 1, 1, 1]);
}

#[test]
fn entries_fill_up_behind_others() {
    let mut queue = Queue::default();
    assert!(!queue.may_begin());
    assert!(queue.push(0, waiting(1, 1, 1)).is_ok());
    assert!(queue.may_begin(), "a lone request does not wait");
    queue.under_way = 1;
    assert!(!queue.may_begin());
    for _ in 1..WORTH_ANOTHER {
        assert!(queue.push(0, waiting(1, 1, 1)).is_ok());
    }
    assert!(queue.may_begin(), "the disk is kept busy");
    queue.under_way = UNDER_WAY_MAX;
    assert!(!queue.may_begin());
}

#[test]
fn a_lane_that_waits_too_long_takes_nothing_new() {
    let mut queue = Queue::default();
    let goes_on = |lane| Waiting { errand: Errand::GoesOn, ..waiting(lane, 1, 1) };
    for _ in 0..3 * REQUESTS_MAX {
        assert!(queue.push(0, waiting(1, 1, 1)).is_ok());
    }
    queue.pack(WAIT_MAX_MS);
    assert!(queue.push(WAIT_MAX_MS, waiting(1, 1, 1)).is_ok(), "not late yet");
    let late_ms = WAIT_MAX_MS + 1;
    queue.pack(late_ms);
    assert!(queue.push(late_ms, waiting(1, 1, 1)).is_err());
    assert!(queue.push(late_ms, goes_on(1)).is_ok(), "whoever holds something comes first");
    assert!(queue.push(late_ms, waiting(2, 1, 1)).is_ok(), "another lane is not late for it");
    while queue.waiting > 0 {
        queue.pack(late_ms);
    }
    assert!(queue.push(late_ms, waiting(1, 1, 1)).is_ok(), "nobody waits any more");
}

#[test]
fn a_lane_is_bounded() {
    let mut queue = Queue::default();
    let goes_on = || Waiting { errand: Errand::GoesOn, ..waiting(1, 1, 1) };
    for _ in 0..LANE_MAX / 2 {
        assert!(queue.push(0, waiting(1, 1, 1)).is_ok());
    }
    assert!(queue.push(0, waiting(1, 1, 1)).is_err());
    for _ in 0..LANE_MAX / 2 {
        assert!(queue.push(0, goes_on()).is_ok());
    }
    assert!(queue.push(0, goes_on()).is_err());
    assert!(queue.push(0, waiting(2, 1, 1)).is_ok());
}
