//! Orders that predate the ledger are backfilled under their original dates while sales continue.

use booking::command::Pay;
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method;
use booking::finance::refunds::RefundState;
use booking::state::invariants;
use booking::{Command, rules_version};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by};

#[test]
fn older_orders_are_posted_once_under_their_original_dates() {
    let mut office = BoxOffice::with_rules(rules_version::BOOKS - 1);
    office.is_strict = false;
    let old = (0..550).map(|_| {
        let hold = office.hold(SHOW, 1);
        office.place_order(vec![hold], Pay::Cash).unwrap()
    });
    let old: Vec<_> = old.collect();
    office.refund(&old[0], &[], false).unwrap();
    assert_eq!(
        office.fixture.state.order(old[0].id).unwrap().refunds[0].state,
        RefundState::Done,
        "as the older rules have it"
    );
    assert_eq!((office.fixture.state.ledger_complete_since(), office.report(GroupBy::Event).total.tickets), (None, 0));

    office.advance(60_000);
    let upgraded_ms = office.fixture.now_ms;
    office.fixture.must(Command::RaiseRulesVersion(rules_version::BOOKS));
    let till = office.open_till("Foyer", 10_000, 1).unwrap().id;
    office.advance(1);
    assert_eq!(
        (office.fixture.state.ledger_complete_since(), office.fixture.state.next_due_ms()),
        (None, Some(upgraded_ms + 1))
    );
    // The backfill has not reached this order yet.
    let refund = office.refund(&old[549], &[], false).unwrap();
    office.pay_out(old[549].id, refund, all_by(Method::Cash)).unwrap();
    office.sell(2, all_by(Method::Card)).unwrap();
    office.advance(1);
    assert_eq!(office.fixture.state.ledger_complete_since(), Some(office.fixture.index));
    assert_eq!(invariants::check(&office.fixture.state), Vec::<String>::new());

    let figures = |time_ms| {
        let report = office.report_at(office.fixture.index, time_ms, GroupBy::Event);
        (report.total.tickets, report.total.returned, report.total.takings(), report.payments.unwrap().owed.refunds)
    };
    assert_eq!(figures(0..upgraded_ms), (550, 1, 549 * TICKET_PRICE, 0));
    assert_eq!(figures(upgraded_ms..u64::MAX), (2, 1, TICKET_PRICE, 0));
    assert_eq!(
        office.fixture.state.till(till).unwrap().expected_cash(),
        10_000 - TICKET_PRICE,
        "no old sale counts in it"
    );
}
