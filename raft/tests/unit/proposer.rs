//! The leader's request queue: fairness between tenants, their limits, and how requests are packed into entries.

use raft::internals::overload::AdmissionClass;
use raft::internals::proposer::{
    IN_FLIGHT_MAX, PIPELINE_THRESHOLD, Queue, QueuedRequest, REQUESTS_MAX, ReplyTo, TENANT_QUEUE_MAX, WAIT_MAX_MS,
};
use tokio::sync::oneshot;

fn queued(tenant: u128, weight: u16, bytes: usize) -> QueuedRequest {
    let (sender, _) = oneshot::channel();
    QueuedRequest {
        tenant,
        weight,
        class: AdmissionClass::New,
        bytes: vec![0; bytes].into(),
        reply: ReplyTo::Local(sender),
    }
}

#[test]
fn tenants_are_served_round_robin() {
    let mut queue = Queue::default();
    for _ in 0..300 {
        assert!(queue.push(0, queued(1, 1, 10)).is_ok());
    }
    assert!(queue.push(0, queued(2, 1, 10)).is_ok());
    let packed = queue.pack(0);
    assert_eq!(packed.len(), REQUESTS_MAX);
    assert_eq!(packed[1].tenant, 2, "one lane's backlog must not keep another waiting");
    assert_eq!(queue.pack(0).len(), 45);
    assert_eq!(queue.waiting, 0);
    assert!(queue.tenants.is_empty() && queue.rotation.is_empty());
}

#[test]
fn heavy_or_large_request_gets_its_own_entry() {
    let mut queue = Queue::default();
    for w in [queued(1, 1, 10), queued(1, 256, 10), queued(1, 1, 8 << 20), queued(1, 1, 10)] {
        assert!(queue.push(0, w).is_ok());
    }
    let sizes: Vec<usize> = std::iter::from_fn(|| Some(queue.pack(0).len()).filter(|n| *n > 0)).collect();
    assert_eq!(sizes, [1, 1, 1, 1]);
}

#[test]
fn next_entry_waits_for_the_callers_of_a_full_one_but_not_of_a_lone_one() {
    for (completed, waits_for) in [(1, 1), (2, 1), (8, 4), (1_000, PIPELINE_THRESHOLD)] {
        let mut queue = Queue { in_flight: 1, ..Queue::default() };
        queue.complete_entry(completed);
        while !queue.should_start_entry() {
            assert!(queue.push(0, queued(1, 1, 1)).is_ok());
        }
        assert_eq!(queue.pack(0).len(), waits_for);
        assert!(queue.push(0, queued(1, 1, 1)).is_ok());
        assert!(queue.should_start_entry());
    }
}

#[test]
fn next_entry_waits_to_fill_while_another_is_in_flight() {
    let mut queue = Queue::default();
    assert!(!queue.should_start_entry());
    assert!(queue.push(0, queued(1, 1, 1)).is_ok());
    assert!(queue.should_start_entry(), "a lone request does not wait");
    queue.in_flight = 1;
    assert!(!queue.should_start_entry());
    for _ in 1..PIPELINE_THRESHOLD {
        assert!(queue.push(0, queued(1, 1, 1)).is_ok());
    }
    assert!(queue.should_start_entry(), "the disk is kept busy");
    queue.in_flight = IN_FLIGHT_MAX;
    assert!(!queue.should_start_entry());
}

#[test]
fn tenant_with_a_late_backlog_gets_new_requests_rejected() {
    let mut queue = Queue::default();
    let in_progress = |tenant| QueuedRequest { class: AdmissionClass::InProgress, ..queued(tenant, 1, 1) };
    for _ in 0..3 * REQUESTS_MAX {
        assert!(queue.push(0, queued(1, 1, 1)).is_ok());
    }
    queue.pack(WAIT_MAX_MS);
    assert!(queue.push(WAIT_MAX_MS, queued(1, 1, 1)).is_ok(), "not late yet");
    let late_ms = WAIT_MAX_MS + 1;
    queue.pack(late_ms);
    assert!(queue.push(late_ms, queued(1, 1, 1)).is_err());
    assert!(queue.push(late_ms, in_progress(1)).is_ok(), "whoever holds something comes first");
    assert!(queue.push(late_ms, queued(2, 1, 1)).is_ok(), "another lane is not late for it");
    while queue.waiting > 0 {
        queue.pack(late_ms);
    }
    assert!(queue.push(late_ms, queued(1, 1, 1)).is_ok(), "nobody waits any more");
}

#[test]
fn tenant_queue_is_bounded() {
    let mut queue = Queue::default();
    let in_progress = || QueuedRequest { class: AdmissionClass::InProgress, ..queued(1, 1, 1) };
    for _ in 0..TENANT_QUEUE_MAX / 2 {
        assert!(queue.push(0, queued(1, 1, 1)).is_ok());
    }
    assert!(queue.push(0, queued(1, 1, 1)).is_err());
    for _ in 0..TENANT_QUEUE_MAX / 2 {
        assert!(queue.push(0, in_progress()).is_ok());
    }
    assert!(queue.push(0, in_progress()).is_err());
    assert!(queue.push(0, queued(2, 1, 1)).is_ok());
}
