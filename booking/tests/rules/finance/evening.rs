//! An evening at the box office: payment methods, refunds, gift vouchers and the till.

use booking::catalogue::ShowtimeState;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{DeskPaymentInput, MoveCash, Pay, PayInvoice, RefundShowtime, ReissueTickets};
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::books::tenders::Method::{self, Card, Cash, Gift, Invoice, Online, Transfer};
use booking::finance::refunds::RefundState;
use booking::ids::{KeyId, OrderId};
use booking::selling::orders::Payment;
use booking::{Actor, Command, Rejection, Resource};

use crate::box_office::{ALL_TIME, BoxOffice, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

fn net(office: &BoxOffice, method: Method) -> i64 {
    let flows = office.report(GroupBy::Event).payments.unwrap().flows;
    flows.iter().filter(|flow| flow.method == method).map(|flow| flow.received - flow.paid_out).sum()
}

#[test]
fn till_closing_is_exact_and_never_changes() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 20_000, 5).unwrap().id;
    // The till rounds cash to 5 cents: 95.06 becomes 95.05, and 27.53 becomes 27.55.
    let first = office.sell(2, all_by(Cash)).unwrap();
    office.sell(1, paying(&[(Card, Some(2_000), "4711"), (Cash, None, "")])).unwrap();
    let refund = office.refund(&first, &[0], false).unwrap();
    assert_eq!(
        office.fixture.state.till(till).unwrap().expected_cash(),
        20_000 + 9_505 + 2_755,
        "nothing was handed over yet"
    );
    office.pay_out(first.id, refund, all_by(Cash)).unwrap();
    office
        .apply_for_till(Command::MoveCash(MoveCash {
            organization: SHOP,
            till,
            amount: -1_250,
            reason: "Batteries".into(),
        }))
        .unwrap();

    let expected = 20_000 + 9_505 + 2_755 - 4_755 - 1_250;
    assert_eq!(office.close_till(till, expected, Some(expected + 1), ""), Err(Conflict::TillChanged.into()));
    assert_eq!(office.close_till(till, expected - 500, None, " "), Err(Violation::DifferenceNeedsReason.into()));
    let closed = office.close_till(till, expected - 500, Some(expected), "Wrong change").unwrap();
    let (closing, totals) = (closed.closing.as_ref().unwrap(), &closed.totals);
    assert_eq!((closing.number, closing.difference, &*closing.by), (1, -500, "till"));
    assert_eq!((totals.sales, totals.tickets_sold, totals.tickets_refunded, totals.rounding), (2, 3, 1, -1 + 2 - 2));
    assert_eq!(
        totals.taxes.iter().map(|sum| (sum.rate, sum.gross, sum.tax)).collect::<Vec<_>>(),
        [(700, 2 * TICKET_PRICE, 2 * (294 + 17))]
    );
    let (index, report) = (office.fixture.index, office.report(GroupBy::Method));
    assert!(report.rows.keys().eq(&[Cash, Card].map(RowKey::Method)));
    assert_eq!(report.total.takings(), 2 * TICKET_PRICE);
    assert_eq!(report.payments.as_ref().map(|money| (money.movements, money.differences)), Some((-1_250, -500)));

    // Later transactions belong to the next till session and leave the closed one unchanged.
    office.sell(1, all_by(Cash)).unwrap();
    let next = office.open_till("Foyer", 10_000, 1).unwrap().id;
    let refund = office.refund(&first, &[1], false).unwrap();
    office.pay_out(first.id, refund, all_by(Cash)).unwrap();
    assert_eq!(office.close_till(till, 0, None, "Again"), Err(Conflict::TillClosed.into()));
    assert_eq!(office.fixture.state.till(till), Some(&closed));
    assert_eq!(office.report_at(index, ALL_TIME, GroupBy::Method), report);
    assert_eq!(office.close_till(next, 10_000 - TICKET_PRICE, None, "").unwrap().closing.as_ref().unwrap().number, 2);
}

#[test]
fn each_clerk_has_one_till_and_each_desk_one_clerk() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 0, 1).unwrap().id;
    assert_eq!(office.open_till("Side door", 0, 1), Err(Conflict::TillAlreadyOpen.into()));
    let hold = office.hold(SHOW, 1);
    office.place_order(vec![hold], Pay::Cash).unwrap();
    office.clerk = Actor::Key(KeyId(77));
    assert_eq!(office.open_till("foyer", 0, 1), Err(Conflict::DeskInUse { clerk: "till".into() }.into()));
    let order = office.sell(3, all_by(Cash)).unwrap();
    assert_eq!(
        office.fixture.state.till(till).unwrap().expected_cash(),
        TICKET_PRICE,
        "only its own clerk's sales count in it"
    );
    office.open_till("Side door", 100, 1).unwrap();
    let refund = office.refund(&order, &[], false).unwrap();
    assert_eq!(office.pay_out(order.id, refund, all_by(Cash)), Err(Conflict::NotEnoughCash.into()));
}

#[test]
fn tenders_must_cover_the_order_exactly() {
    let mut office = BoxOffice::new();
    let hold = office.hold(SHOW, 1);
    let cases: [(DeskPaymentInput, Rejection); 7] = [
        (paying(&[(Cash, Some(4_000), "")]), Violation::TendersDiffer { sum: 4_000, due: TICKET_PRICE }.into()),
        (
            paying(&[(Card, Some(5_000), ""), (Cash, None, "")]),
            Violation::TendersDiffer { sum: 5_000, due: TICKET_PRICE }.into(),
        ),
        (paying(&[(Card, None, ""), (Cash, None, "")]), Violation::SeveralTendersOpen.into()),
        (paying(&[(Cash, Some(1), ""), (Cash, None, "")]), Violation::DuplicateTender.into()),
        (all_by(Online), Violation::MethodNotAllowed.into()),
        (paying(&[(Gift, None, "NOBODYS")]), Rejection::NotFound(Resource::Gift)),
        (paying(&[]), Violation::WrongCount { of: "tenders".into(), min: 1, max: 10, count: 0 }.into()),
    ];
    for (tendering, why) in cases {
        assert_eq!(office.place_order(vec![hold], Pay::Desk(tendering.into())), Err(why));
    }
    let order =
        office.place_order(vec![hold], Pay::Desk(DeskPaymentInput { cash_step: 100, ..all_by(Cash) }.into())).unwrap();
    let Payment::Desk(paid) = &order.payment else { panic!("{order:?}") };
    assert_eq!((order.total.amount, paid.tenders[0].amount, paid.rounding), (TICKET_PRICE, 4_800, 47));
}

#[test]
fn refunds_of_a_cancelled_showtime_stay_open_until_paid_out() {
    let mut office = BoxOffice::new();
    let orders = [office.sell(2, all_by(Cash)).unwrap().id, office.sell(1, all_by(Card)).unwrap().id];
    let hold = office.hold(SHOW, 1);
    office.place_order(vec![hold], Pay::Comp).unwrap();
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    office
        .apply(Command::RefundShowtime(RefundShowtime {
            organization: SHOP,
            showtime: SHOW,
            keeps_fees: false,
            reason: "Storm".into(),
        }))
        .unwrap();
    office.advance(1);
    let waiting = |office: &BoxOffice| office.fixture.state.orders_to_pay_out(SHOP, OrderId(0)).collect::<Vec<_>>();
    assert_eq!(waiting(&office), orders);
    let report = office.report(GroupBy::Reason);
    assert_eq!((report.total.takings(), report.rows[&RowKey::Name("Storm".into())].returned), (0, 4));
    assert_eq!((report.payments.unwrap().owed.refunds, net(&office, Cash)), (3 * TICKET_PRICE, 2 * TICKET_PRICE));

    let refund = office.fixture.state.order(orders[0]).unwrap().refunds[0].id;
    assert_eq!(office.pay_out(orders[0], refund, all_by(Cash)).unwrap().refunds[0].state, RefundState::Done);
    assert_eq!(office.pay_out(orders[0], refund, all_by(Cash)), Err(Conflict::NothingToPayOut.into()));
    assert_eq!((waiting(&office), net(&office, Cash)), (vec![orders[1]], 0));
}

#[test]
fn a_gift_voucher_is_spent_in_parts_and_is_a_debt_until_then() {
    let mut office = BoxOffice::new();
    let owed = |office: &BoxOffice| office.report(GroupBy::Event).payments.unwrap().owed.gifts;
    assert_eq!(office.sell_gift("XMAS-1", 6_000, all_by(Invoice)), Err(Violation::MethodNotAllowed.into()));
    office.sell_gift("XMAS-1", 6_000, all_by(Card)).unwrap();
    assert_eq!(office.sell_gift("xmas-1", 1, all_by(Card)), Err(Conflict::GiftCodeTaken.into()));
    assert_eq!((office.report(GroupBy::Event).total.takings(), owed(&office)), (0, 6_000));

    let order = office.sell(1, paying(&[(Gift, None, "xmas-1")])).unwrap();
    assert_eq!(office.sell(1, paying(&[(Gift, None, "XMAS-1")])), Err(Conflict::GiftBalanceTooLow.into()));
    let twice = paying(&[(Gift, Some(1_000), "XMAS-1"), (Gift, Some(1_000), "xmas-1"), (Cash, None, "")]);
    assert_eq!(office.sell(1, twice), Err(Violation::DuplicateTender.into()));
    office.sell(1, paying(&[(Gift, Some(6_000 - TICKET_PRICE), "XMAS-1"), (Cash, None, "")])).unwrap();
    assert_eq!(owed(&office), 0);

    office.refund(&order, &[], false).unwrap();
    assert_eq!((office.left_on("XMAS-1").unwrap().0, office.balance(order.id)), (TICKET_PRICE, (0, 0)));
    office.sell(1, paying(&[(Gift, None, "XMAS-1")])).unwrap();

    let order = office.sell(1, all_by(Cash)).unwrap();
    let refund = office.refund(&order, &[], false).unwrap();
    office.pay_out(order.id, refund, paying(&[(Gift, Some(753), "XMAS-1"), (Gift, None, "")])).unwrap();
    let balance = |code: &str| office.fixture.state.gift_by_code(SHOP, code).unwrap().balance;
    assert_eq!(
        (balance("XMAS-1"), balance(&format!("NEW{}", office.last_id)), owed(&office)),
        (753, 4_000, TICKET_PRICE)
    );
}

#[test]
fn an_order_on_invoice_is_paid_in_parts_and_a_refund_reduces_what_is_left() {
    let mut office = BoxOffice::new();
    let order = office.sell(3, all_by(Invoice)).unwrap();
    let unpaid = |office: &BoxOffice| office.fixture.state.unpaid(SHOP, order.id);
    let pay = |office: &mut BoxOffice, tendering| {
        office.apply_for_order(Command::PayInvoice(
            PayInvoice { organization: SHOP, order: order.id, payment: tendering }.into(),
        ))
    };
    assert_eq!((unpaid(&office), net(&office, Invoice)), (3 * TICKET_PRICE, 0), "no money has come yet");
    pay(&mut office, paying(&[(Transfer, Some(5_000), "")])).unwrap();
    let refund = office.refund(&order, &[0, 1], false).unwrap();
    assert_eq!(office.pay_out(order.id, refund, all_by(Invoice)), Err(Conflict::MoreThanUnpaid.into()));
    office.pay_out(order.id, refund, all_by(Transfer)).unwrap();
    assert_eq!((unpaid(&office), net(&office, Transfer)), (0, TICKET_PRICE));
    assert_eq!(pay(&mut office, all_by(Cash)), Err(Conflict::NothingUnpaid.into()));
    assert_eq!(office.fixture.state.unpaid_orders(SHOP, OrderId(0)).count(), 0);
}

#[test]
fn only_valid_tickets_get_new_codes() {
    let mut office = BoxOffice::new();
    let order = office.sell(3, all_by(Cash)).unwrap();
    office.refund(&order, &[2], false).unwrap();
    let mut reissue = |tickets| {
        office.apply_for_order(Command::ReissueTickets(ReissueTickets { organization: SHOP, order: order.id, tickets }))
    };
    assert_eq!(reissue(vec![order.tickets[2].id]), Err(Conflict::AlreadyRefunded.into()));
    reissue(vec![order.tickets[0].id]).unwrap();
    assert_eq!(
        reissue(Vec::new()).unwrap().tickets.iter().map(|ticket| ticket.generation).collect::<Vec<_>>(),
        [2, 1, 0]
    );
}
