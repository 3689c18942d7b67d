//! The rate at which a leader takes requests.

use std::sync::Arc;

use booking::Added;
use booking::admission::Way;
use booking::command::{CancelOrder, DeleteVenue, RefundOrder, ScanTicket};
use booking::ids::{KeyId, OrderId, OrganizationId, RefundId, ShowtimeId, TicketId, VenueId};
use booking::{Actor, Command, Request};
use raft::ManualClock;
use raft::internals::admission::{Admission, Errand, Full};

fn started(per_s: u64) -> (Arc<ManualClock>, Admission) {
    let clock = Arc::new(ManualClock::new(0));
    let admission = Admission::new(per_s, Arc::<ManualClock>::clone(&clock));
    (clock, admission)
}

fn taken(admission: &Admission, errand: Errand, offered: usize) -> usize {
    (0..offered).filter(|_| admission.take(errand)).count()
}

#[test]
fn five_times_too_much_gets_the_rate() {
    let (clock, admission) = started(2_000);
    let mut sum = 0;
    for _ in 0..=1_000 {
        sum += taken(&admission, Errand::Begins, 10);
        clock.pass(1);
    }
    assert_eq!(sum, 500 + 2_000, "what the full bucket held, and a second's worth");
}

#[test]
fn idle_time_is_not_saved_up() {
    let (clock, admission) = started(2_000);
    clock.pass(3_600_000);
    assert_eq!(taken(&admission, Errand::Begins, 10_000), 500);
}

#[test]
fn whoever_holds_something_comes_first() {
    let (clock, admission) = started(100);
    taken(&admission, Errand::Begins, 1_000);
    assert_eq!(taken(&admission, Errand::GoesOn, 1_000), 100, "a second's worth on account");
    clock.pass(500);
    assert_eq!(taken(&admission, Errand::Begins, 1_000), 0, "which is made good first");
    assert_eq!(taken(&admission, Errand::GoesOn, 1_000), 50);
    clock.pass(1_010);
    assert_eq!(taken(&admission, Errand::Begins, 1_000), 1);
    assert_eq!(taken(&admission, Errand::Duty, 1_000), 1_000);
}

#[test]
fn whoever_owns_a_ticket_gets_in_when_nobody_can_begin_to_buy() {
    let key = Actor::Key(KeyId(1));
    let scan = Command::ScanTicket(ScanTicket {
        organization: OrganizationId(1),
        showtime: ShowtimeId(1),
        ticket: TicketId(1),
        generation: 0,
        way: Way::In,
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
    }));
    let begin = Command::DeleteVenue(DeleteVenue { id: VenueId(1), organization: OrganizationId(1) });
    let (_clock, admission) = started(100);
    taken(&admission, Errand::Begins, 1_000);
    let asked = |command| Errand::of(&Request { actor: key, idempotency: None, command, origin: None });
    assert!(!admission.take(asked(begin)));
    for command in [scan, cancel, refund] {
        assert!(admission.take(asked(command.clone())), "{command:?}");
    }
}

#[test]
fn a_full_leader_is_asked_again_soon() {
    let full = Full::default();
    assert!(!full.lasts(0));
    full.note(1_000);
    assert!(full.lasts(1_000) && full.lasts(1_009) && !full.lasts(1_010));
}

#[test]
fn what_is_kept_from_a_full_leader_takes_nothing_from_its_rate() {
    let (clock, admission) = started(2_000);
    let (full, mut sum) = (Full::default(), 0);
    for now_ms in 0..=1_000 {
        for _ in 0..10 {
            if full.lasts(now_ms) {
                continue;
            }
            if admission.take(Errand::Begins) { sum += 1 } else { full.note(now_ms) }
        }
        clock.pass(1);
    }
    assert!((2_480..=2_500).contains(&sum), "{sum}");
}

#[test]
fn without_a_rate_all_is_taken() {
    let (_clock, admission) = started(0);
    assert_eq!(taken(&admission, Errand::Begins, 100_000), 100_000);
}

#[test]
fn a_small_rate_lets_single_requests_in() {
    let (clock, admission) = started(1);
    assert_eq!(taken(&admission, Errand::Begins, 10), 1);
    clock.pass(999);
    assert_eq!(taken(&admission, Errand::Begins, 10), 0);
    clock.pass(1);
    assert_eq!(taken(&admission, Errand::Begins, 10), 1);
}
