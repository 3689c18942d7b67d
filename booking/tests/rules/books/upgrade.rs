//! Orders that are older than the ledger are posted under their own dates, while sales go on.

use booking::books::report::By;
use booking::books::tenders::Method;
use booking::command::Pay;
use booking::refunds::RefundState;
use booking::{Command, invariants, rules_version};

use super::{Office, SHOW, TICKET, all_by};

#[test]
fn older_orders_are_posted_once_under_their_own_dates() {
    let mut office = Office::new_under(rules_version::BOOKS - 1);
    office.is_strict = false;
    let old = (0..550).map(|_| {
        let hold = office.hold(SHOW, 1);
        office.place(vec![hold], Pay::Cash).unwrap()
    });
    let old: Vec<_> = old.collect();
    office.refund(&old[0], &[], false).unwrap();
    assert_eq!(
        office.house.state.order(old[0].id).unwrap().refunds[0].state,
        RefundState::Done,
        "as the older rules have it"
    );
    assert_eq!((office.house.state.books_since(), office.report(By::Event).total.tickets), (None, 0));

    office.pass(60_000);
    let upgraded_ms = office.house.now_ms;
    office.house.must(Command::RaiseRulesVersion(rules_version::BOOKS));
    let till = office.open("Foyer", 10_000, 1).unwrap().id;
    office.pass(1);
    assert_eq!((office.house.state.books_since(), office.house.state.next_due_ms()), (None, Some(upgraded_ms + 1)));
    // Its turn has not come yet.
    let refund = office.refund(&old[549], &[], false).unwrap();
    office.pay_out(old[549].id, refund, all_by(Method::Cash)).unwrap();
    office.sell(2, all_by(Method::Card)).unwrap();
    office.pass(1);
    assert_eq!(office.house.state.books_since(), Some(office.house.index));
    assert_eq!(invariants::check(&office.house.state), Vec::<String>::new());

    let figures = |time_ms| {
        let report = office.report_at(office.house.index, time_ms, By::Event);
        (report.total.tickets, report.total.returned, report.total.takings(), report.payments.unwrap().owed.refunds)
    };
    assert_eq!(figures(0..upgraded_ms), (550, 1, 549 * TICKET, 0));
    assert_eq!(figures(upgraded_ms..u64::MAX), (2, 1, TICKET, 0));
    assert_eq!(office.house.state.till(till).unwrap().expected_cash(), 10_000 - TICKET, "no old sale counts in it");
}
