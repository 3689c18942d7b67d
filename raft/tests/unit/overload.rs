//! Admission control: the rate at which a leader accepts requests.

use std::sync::Arc;

use booking::command::{CancelOrder, DeleteVenue, RefundOrder, ScanTicket};
use booking::ids::{KeyId, OrderId, OrganizationId, RefundId, ShowtimeId, TicketId, VenueId};
use booking::selling::door::Direction;
use booking::{Actor, Added, Command, Request};
use raft::ManualClock;
use raft::internals::overload::{Admission, AdmissionClass, OverloadBackoff};

fn setup(per_s: u64) -> (Arc<ManualClock>, Admission) {
    let clock = Arc::new(ManualClock::new(0));
    let admission = Admission::new(per_s, Arc::<ManualClock>::clone(&clock));
    (clock, admission)
}

fn admitted_count(admission: &Admission, class: AdmissionClass, offered: usize) -> usize {
    (0..offered).filter(|_| admission.admit(class)).count()
}

#[test]
fn fivefold_overload_is_admitted_at_the_configured_rate() {
    let (clock, admission) = setup(2_000);
    let mut sum = 0;
    for _ in 0..=1_000 {
        sum += admitted_count(&admission, AdmissionClass::New, 10);
        clock.advance(1);
    }
    assert_eq!(sum, 500 + 2_000, "what the full bucket held, and a second's worth");
}

#[test]
fn idle_time_adds_no_more_than_one_burst() {
    let (clock, admission) = setup(2_000);
    clock.advance(3_600_000);
    assert_eq!(admitted_count(&admission, AdmissionClass::New, 10_000), 500);
}

#[test]
fn in_progress_requests_have_priority_over_new_ones() {
    let (clock, admission) = setup(100);
    admitted_count(&admission, AdmissionClass::New, 1_000);
    assert_eq!(admitted_count(&admission, AdmissionClass::InProgress, 1_000), 100, "a second's worth on account");
    clock.advance(500);
    assert_eq!(admitted_count(&admission, AdmissionClass::New, 1_000), 0, "which is made good first");
    assert_eq!(admitted_count(&admission, AdmissionClass::InProgress, 1_000), 50);
    clock.advance(1_010);
    assert_eq!(admitted_count(&admission, AdmissionClass::New, 1_000), 1);
    assert_eq!(admitted_count(&admission, AdmissionClass::Internal, 1_000), 1_000);
}

#[test]
fn scans_cancellations_and_refunds_are_admitted_when_new_requests_are_not() {
    let key = Actor::Key(KeyId(1));
    let scan = Command::ScanTicket(ScanTicket {
        organization: OrganizationId(1),
        showtime: ShowtimeId(1),
        ticket: TicketId(1),
        generation: 0,
        direction: Direction::In,
        gate: "".into(),
        at_ms: None,
    });
    let cancel = Command::CancelOrder(CancelOrder {
        order: OrderId(1),
        organization: None,
        refund: RefundId(1),
        reason: "".into(),
    });
    let refund = Command::RefundOrder(Box::new(RefundOrder {
        id: RefundId(1),
        order: OrderId(1),
        organization: None,
        tickets: Vec::new(),
        keeps_fees: false,
        reason: "".into(),
        gift: Added(None),
        lines: Added(None),
        donate_to: Added(None),
    }));
    let new_request = Command::DeleteVenue(DeleteVenue { id: VenueId(1), organization: OrganizationId(1) });
    let (_clock, admission) = setup(100);
    admitted_count(&admission, AdmissionClass::New, 1_000);
    let classify =
        |command| AdmissionClass::from_request(&Request { actor: key, idempotency: None, command, origin: None });
    assert!(!admission.admit(classify(new_request)));
    for command in [scan, cancel, refund] {
        assert!(admission.admit(classify(command.clone())), "{command:?}");
    }
}

#[test]
fn overload_backoff_lasts_10_ms() {
    let backoff = OverloadBackoff::default();
    assert!(!backoff.is_active(0));
    backoff.start(1_000);
    assert!(backoff.is_active(1_000) && backoff.is_active(1_009) && !backoff.is_active(1_010));
}

#[test]
fn overload_backoff_does_not_reduce_throughput() {
    let (clock, admission) = setup(2_000);
    let (backoff, mut sum) = (OverloadBackoff::default(), 0);
    for now_ms in 0..=1_000 {
        for _ in 0..10 {
            if backoff.is_active(now_ms) {
                continue;
            }
            if admission.admit(AdmissionClass::New) { sum += 1 } else { backoff.start(now_ms) }
        }
        clock.advance(1);
    }
    assert!((2_480..=2_500).contains(&sum), "{sum}");
}

#[test]
fn rate_of_zero_admits_everything() {
    let (_clock, admission) = setup(0);
    assert_eq!(admitted_count(&admission, AdmissionClass::New, 100_000), 100_000);
}

#[test]
fn low_rate_admits_single_requests() {
    let (clock, admission) = setup(1);
    assert_eq!(admitted_count(&admission, AdmissionClass::New, 10), 1);
    clock.advance(999);
    assert_eq!(admitted_count(&admission, AdmissionClass::New, 10), 0);
    clock.advance(1);
    assert_eq!(admitted_count(&admission, AdmissionClass::New, 10), 1);
}
