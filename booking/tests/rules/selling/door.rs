//! Scanning tickets at the door: entry, exit, re-entry and offline scans. Only a ticket's newest code is valid.

use booking::command::{ScanTicket, TransferTicket};
use booking::ids::{OrganizationId, ShowtimeId, TicketId};
use booking::limits::SCANS_PER_TICKET_MAX;
use booking::selling::door::{Attendance, Direction, Gate, Holder, Verdict};
use booking::selling::orders::OrderStep;
use booking::state::invariants;
use booking::{Added, Command, Rejection, Reply, Resource};

use crate::finance::refunds::Shop;
use crate::fixture::SHOP;

fn scan(shop: &mut Shop, ticket: TicketId, showtime: u128, generation: u16, direction: Direction) -> Verdict {
    scan_at(shop, ticket, showtime, generation, direction, "north", None)
}

fn scan_at(
    shop: &mut Shop,
    ticket: TicketId,
    showtime: u128,
    generation: u16,
    direction: Direction,
    gate: &str,
    at_ms: Option<u64>,
) -> Verdict {
    let (organization, showtime, gate) = (SHOP, ShowtimeId(showtime), gate.into());
    let scan = ScanTicket { organization, showtime, ticket, generation, direction, gate, at_ms };
    let applied = shop.fixture.must(Command::ScanTicket(scan));
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    if let Ok(Reply::Scanned(scanned)) = applied.reply { scanned.verdict } else { panic!("{applied:?}") }
}

#[test]
fn ticket_admits_one_person_at_a_time() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0, 1])]);
    let [first, second] = [0, 1].map(|n| shop.get(order).tickets[n].id);
    assert_eq!(scan(&mut shop, first, 1, 0, Direction::Out), Verdict::NotInside);
    assert_eq!(scan(&mut shop, first, 1, 0, Direction::In), Verdict::Admitted);
    let at_ms = shop.fixture.now_ms;
    shop.fixture.now_ms += 1_000;
    let again = Verdict::AlreadyInside { at_ms, gate: "north".into() };
    assert_eq!(scan(&mut shop, first, 1, 0, Direction::In), again, "when and where it was used");
    assert_eq!(scan(&mut shop, first, 2, 0, Direction::In), Verdict::WrongShowtime(ShowtimeId(1)));
    assert_eq!(scan(&mut shop, TicketId(9), 1, 0, Direction::In), Verdict::Unknown);
    assert_eq!(shop.fixture.state.attendance(ShowtimeId(1)), Attendance { tickets: 2, attended: 1, inside: 1 });
    assert_eq!(scan(&mut shop, first, 1, 0, Direction::Out), Verdict::Left);
    assert_eq!(scan(&mut shop, first, 1, 0, Direction::In), Verdict::Admitted, "out and in again");
    // Only staff can refund a used ticket, and it admits nobody afterwards.
    assert!(matches!(shop.refund(order, None, &[0], false), Err(Rejection::Violating(_))));
    shop.refund(order, Some(SHOP), &[0], false).unwrap();
    assert_eq!(scan(&mut shop, first, 1, 0, Direction::In), Verdict::Void);
    assert_eq!(scan(&mut shop, second, 1, 0, Direction::In), Verdict::Admitted);
    assert_eq!(shop.fixture.state.attendance(ShowtimeId(1)), Attendance { tickets: 1, attended: 1, inside: 1 });
    let foreign = ScanTicket {
        organization: OrganizationId(9),
        showtime: ShowtimeId(1),
        ticket: second,
        generation: 0,
        direction: Direction::Out,
        gate: "".into(),
        at_ms: None,
    };
    let rejected = shop.fixture.apply(Command::ScanTicket(foreign), None).reply;
    assert_eq!(rejected, Err(Rejection::NotFound(Resource::Showtime)));
}

#[test]
fn only_the_newest_code_of_a_transferred_ticket_is_valid() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    let ticket = shop.get(order).tickets[0].id;
    let transfer = |name: &str, organization| {
        let holder = Holder { name: name.into(), email: "zoe@example.org".into() };
        Command::TransferTicket(Box::new(TransferTicket {
            organization,
            ticket,
            holder,
            unless_transferred: Added(None),
        }))
    };
    let rejected = shop.fixture.apply(transfer("Zoe", Some(OrganizationId(9))), None).reply;
    assert_eq!(rejected, Err(Rejection::NotFound(Resource::Ticket)));
    shop.fixture.must(transfer("Zoe", None));
    let now = shop.get(order);
    assert_eq!((now.tickets[0].generation, &*now.tickets[0].holder.as_ref().unwrap().name), (1, "Zoe"));
    assert_eq!(now.history.last().unwrap().2, OrderStep::Transferred(ticket));
    assert_eq!(scan(&mut shop, ticket, 1, 0, Direction::In), Verdict::Replaced);
    assert_eq!(scan(&mut shop, ticket, 1, 1, Direction::In), Verdict::Admitted);
    let used = shop.fixture.apply(transfer("Yve", None), None).reply;
    assert!(matches!(used, Err(Rejection::Conflicting(_))), "{used:?}");
}

#[test]
fn offline_scans_are_judged_by_their_scan_time() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0, 1])]);
    let [first, second] = [0, 1].map(|n| shop.get(order).tickets[n].id);
    shop.fixture.now_ms += 60_000;
    let now_ms = shop.fixture.now_ms;
    let ago = |ms: u64| Some(now_ms - ms);
    // Entry, exit and re-entry are uploaded out of order.
    assert_eq!(scan_at(&mut shop, first, 1, 0, Direction::In, "south", ago(9_000)), Verdict::Admitted);
    let admitted_later = Verdict::LetInSince { at_ms: now_ms - 9_000, gate: "south".into() };
    assert_eq!(
        scan_at(&mut shop, first, 1, 0, Direction::In, "south", ago(20_000)),
        admitted_later,
        "two are in with one ticket"
    );
    assert_eq!(scan_at(&mut shop, first, 1, 0, Direction::Out, "south", ago(15_000)), Verdict::Left);
    assert_eq!(scan_at(&mut shop, first, 1, 0, Direction::Out, "south", ago(14_000)), Verdict::NotInside);
    let already_inside = Verdict::AlreadyInside { at_ms: now_ms - 9_000, gate: "south".into() };
    assert_eq!(scan(&mut shop, first, 1, 0, Direction::In), already_inside);
    // An online scanner admits the ticket, and then an offline scanner uploads an earlier admission of the same ticket.
    assert_eq!(scan(&mut shop, second, 1, 0, Direction::In), Verdict::Admitted);
    let admitted_later = Verdict::LetInSince { at_ms: now_ms, gate: "north".into() };
    assert_eq!(scan_at(&mut shop, second, 1, 0, Direction::In, "south", ago(1)), admitted_later);
    // A scan time in the future is clamped to the current time.
    let already_inside = Verdict::AlreadyInside { at_ms: now_ms, gate: "north".into() };
    assert_eq!(scan_at(&mut shop, second, 1, 0, Direction::In, "south", Some(now_ms + 9_000)), already_inside);
    let kept: Vec<u64> = shop.get(order).tickets[0].scans.iter().map(|scan| now_ms - scan.at_ms).collect();
    assert_eq!(kept, [20_000, 15_000, 14_000, 9_000, 0]);
    let admission = shop.get(order).tickets[0].admission.clone().unwrap();
    assert_eq!((admission.entries, admission.at_ms), (2, now_ms - 9_000));
}

#[test]
fn attendance_is_counted_by_tier_and_by_last_entry_gate() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0, 1, 2])]);
    let [first, second, third] = [0, 1, 2].map(|n| shop.get(order).tickets[n].id);
    for (ticket, gate, direction) in [
        (first, "north", Direction::In),
        (second, "south", Direction::In),
        (first, "south", Direction::Out),
        (third, "north", Direction::In),
        (third, "north", Direction::Out),
    ] {
        scan_at(&mut shop, ticket, 1, 0, direction, gate, None);
    }
    let gates = |shop: &Shop| {
        let mut gates: Vec<Gate> = shop.fixture.state.gates(ShowtimeId(1)).collect();
        gates.sort_by(|a, b| a.name.cmp(&b.name));
        gates
    };
    let gate = |name: &str, came, inside| Gate { name: name.into(), attended: came, inside };
    assert_eq!(gates(&shop), [gate("north", 2, 0), gate("south", 1, 1)]);
    scan_at(&mut shop, first, 1, 0, Direction::In, "south", None);
    assert_eq!(gates(&shop), [gate("north", 1, 0), gate("south", 2, 2)], "whoever comes in again is counted there");
    let all = Attendance { tickets: 3, attended: 3, inside: 2 };
    assert_eq!(shop.fixture.state.attendance_by_tier(ShowtimeId(1)).collect::<Vec<_>>(), [(0, all)]);
    shop.refund(order, Some(SHOP), &[2], false).unwrap();
    assert_eq!(gates(&shop), [gate("south", 2, 2)], "a ticket that was given back counts nowhere");
}

#[test]
fn rejected_scans_are_evicted_first() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    let ticket = shop.get(order).tickets[0].id;
    for n in 0..u64::try_from(SCANS_PER_TICKET_MAX).unwrap() {
        shop.fixture.now_ms += 1;
        scan(&mut shop, ticket, 1, 0, [Direction::In, Direction::In, Direction::Out][n as usize % 3]);
    }
    shop.fixture.now_ms += 1;
    scan(&mut shop, ticket, 2, 0, Direction::In);
    let ticket = shop.get(order).tickets[0].clone();
    assert_eq!(ticket.scans.len(), SCANS_PER_TICKET_MAX);
    let rejected = ticket.scans.iter().filter(|scan| !scan.passed()).count();
    let expected = SCANS_PER_TICKET_MAX.div_ceil(3);
    assert_eq!((rejected, usize::from(ticket.admission.unwrap().entries)), (expected, expected));
}

#[test]
fn undoing_takes_back_one_entry_at_a_time() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    let ticket = shop.get(order).tickets[0].id;
    for direction in [Direction::In, Direction::Out, Direction::In, Direction::Out] {
        scan(&mut shop, ticket, 1, 0, direction);
    }
    for attended in [1, 0] {
        shop.fixture.must(Command::UndoAdmission(booking::command::UndoAdmission { organization: SHOP, ticket }));
        assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
        assert_eq!(shop.fixture.state.attendance(ShowtimeId(1)), Attendance { tickets: 1, attended, inside: 0 });
    }
    assert_eq!(shop.get(order).tickets[0].admission, None);
}
