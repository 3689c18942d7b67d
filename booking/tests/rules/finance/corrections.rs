//! Reversing payments, payouts and cash movements, changing the payment method, and posting floats and card
//! differences.

use booking::command::rejection::{Conflict, Violation};
use booking::command::{ChangeMethod, CloseTill, DeskPaymentInput, MoveCash, ReversePosting};
use booking::finance::books::ledger::{PostingId, PostingKind};
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::books::tenders::Method::{self, Card, Cash, Gift, Invoice, Transfer};
use booking::finance::books::tills::DenominationCount;
use booking::ids::{OrderId, TillId};
use booking::{Actor, Added, Command, Rejection, limits};

use super::bank_transfers::bank_credit;
use crate::box_office::{ALL_TIME, BoxOffice, CLERK, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

impl BoxOffice {
    pub(crate) fn reverse_posting(
        &mut self,
        posting: PostingId,
        replacement: Option<DeskPaymentInput>,
    ) -> Result<(), Rejection> {
        let reverse = ReversePosting { posting, reason: "Typing error".into(), replacement };
        self.apply(Command::ReversePosting(reverse.into())).map(drop)
    }

    pub(crate) fn change_method(&mut self, posting: PostingId, payment: DeskPaymentInput) -> Result<(), Rejection> {
        let change = ChangeMethod { posting, reason: "Wrong key".into(), payment };
        self.apply(Command::ChangeMethod(change.into())).map(drop)
    }

    fn last_posting(&self) -> PostingId {
        self.fixture.state.postings(SHOP, ALL_TIME, u64::MAX).last().unwrap().0
    }

    fn sale_of(&self, order: OrderId) -> PostingId {
        self.fixture.state.postings_of(order).next().unwrap().0
    }

    fn cash_in(&self, till: TillId) -> i64 {
        self.fixture.state.till(till).unwrap().expected_cash()
    }

    /// The amounts received and paid out by one method, as a report has them.
    fn in_and_out(&self, method: Method) -> (i64, i64) {
        let flows = self.report(GroupBy::Event).payments.unwrap().flows;
        flows.iter().find(|flow| flow.method == method).map_or((0, 0), |flow| (flow.received, flow.paid_out))
    }

    /// The balance of a method's account in the journal.
    fn account(&self, method: Method) -> i64 {
        self.fixture.state.postings(SHOP, ALL_TIME, u64::MAX).map(|(_, posting)| posting.by_method(method)).sum()
    }
}

#[test]
fn a_payment_is_reversed_once_and_earlier_reports_stay() {
    let mut office = BoxOffice::new();
    let order = office.sell(1, all_by(Invoice)).unwrap().id;
    office.pay_invoice(order, paying(&[(Transfer, Some(3_000), "")])).unwrap();
    let (payment, index, before) = (office.last_posting(), office.fixture.index, office.report(GroupBy::Method));
    assert_eq!(PostingId::parse(SHOP, &payment.to_string()), Some(payment));
    let without_reason = ReversePosting { posting: payment, reason: " ".into(), replacement: None };
    assert!(office.apply(Command::ReversePosting(without_reason.into())).is_err());

    office.reverse_posting(payment, None).unwrap();
    assert_eq!((office.balance(order), office.in_and_out(Transfer)), ((TICKET_PRICE, 0), (0, 0)));
    assert_eq!(office.report_at(index, ALL_TIME, GroupBy::Method), before);
    assert_eq!(office.reverse_posting(office.last_posting(), None), Err(Conflict::NotRecordedByHand.into()));
    assert_eq!(office.reverse_posting(payment, None), Err(Conflict::PostingReversed.into()));
    assert_eq!(office.change_method(payment, all_by(Card)), Err(Conflict::PostingReversed.into()));
    assert_eq!(office.reverse_posting(office.sale_of(order), None), Err(Conflict::SaleNotReversible.into()));
}

#[test]
fn correcting_a_payment_after_a_refund_leaves_only_real_money_to_pay_out() {
    let mut office = BoxOffice::new();
    let order = office.sell(1, all_by(Invoice)).unwrap();
    office.pay_invoice(order.id, paying(&[(Transfer, Some(3_000), "")])).unwrap();
    let payment = office.last_posting();
    office.refund(&order, &[], false).unwrap();
    assert_eq!(office.balance(order.id), (0, 3_000));
    office.reverse_posting(payment, Some(paying(&[(Transfer, Some(300), "")]))).unwrap();
    assert_eq!((office.balance(order.id), office.in_and_out(Transfer)), ((0, 300), (300, 0)));
}

#[test]
fn a_buyer_owes_what_was_paid_out_for_a_payment_that_never_came() {
    let mut office = BoxOffice::new();
    let order = office.sell(1, all_by(Invoice)).unwrap();
    office.pay_invoice(order.id, all_by(Transfer)).unwrap();
    let payment = office.last_posting();
    let refund = office.refund(&order, &[], false).unwrap();
    office.pay_out(order.id, refund, all_by(Cash)).unwrap();
    let payout = office.last_posting();
    office.reverse_posting(payment, None).unwrap();
    assert_eq!(office.balance(order.id), (TICKET_PRICE, 0));
    office.reverse_posting(payout, None).unwrap();
    assert_eq!(office.balance(order.id), (0, 0));
}

#[test]
fn a_till_agrees_with_its_vat_while_a_part_paid_order_is_cancelled_and_corrected() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 50_000, 1).unwrap().id;
    let figures = |office: &BoxOffice| {
        let totals = &office.fixture.state.till(till).unwrap().totals;
        let takings: i64 = totals.flows.iter().map(|flow| flow.received - flow.paid_out).sum();
        assert_eq!(takings, totals.taxes.iter().map(|sum| sum.gross).sum::<i64>());
        (takings, totals.tickets_refunded)
    };
    let order = office.sell(4, all_by(Invoice)).unwrap();
    office.refund(&order, &[0], false).unwrap();
    office.pay_invoice(order.id, paying(&[(Cash, Some(10_000), "")])).unwrap();
    let payment = office.last_posting();
    let refund = office.refund(&order, &[1, 2, 3], false).unwrap();
    assert_eq!(figures(&office), (10_000, 1));
    office.pay_out(order.id, refund, all_by(Cash)).unwrap();
    let payout = office.last_posting();
    assert_eq!(figures(&office), (0, 4));
    office.advance(10);
    office.clerk = Actor::Node;
    for posting in [payment, payout] {
        office.reverse_posting(posting, None).unwrap();
        assert_eq!(figures(&office), (0, 4));
    }
    assert_eq!((office.cash_in(till), office.balance(order.id)), (50_000, (0, 0)));
    assert_eq!(office.fixture.state.till(till).unwrap().totals.taxes, []);
}

#[test]
fn a_reversed_payout_is_due_again_in_the_till_that_made_it() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 10_000, 5).unwrap().id;
    let order = office.sell(1, all_by(Card)).unwrap();
    let refund = office.refund(&order, &[], false).unwrap();
    office.pay_out(order.id, refund, all_by(Cash)).unwrap();
    let payout = office.last_posting();
    assert_eq!(office.reverse_posting(payout, Some(all_by(Card))), Err(Violation::ReplacementNotAllowed.into()));
    office.clerk = Actor::Node;
    office.reverse_posting(payout, None).unwrap();
    let totals = office.fixture.state.till(till).unwrap().totals.clone();
    assert_eq!((office.balance(order.id), office.cash_in(till)), ((0, TICKET_PRICE), 10_000));
    assert_eq!((totals.tickets_sold, totals.tickets_refunded, totals.rounding), (1, 0, 0));
    office.clerk = CLERK;
    office.pay_out(order.id, refund, all_by(Card)).unwrap();
    assert_eq!((office.in_and_out(Cash), office.in_and_out(Card)), ((0, 0), (TICKET_PRICE, TICKET_PRICE)));
}

#[test]
fn a_payout_to_a_gift_voucher_is_reversed_only_while_the_voucher_has_the_money() {
    let mut office = BoxOffice::new();
    let [(spent, code), (unspent, other)] = [(); 2].map(|()| {
        let order = office.sell(1, all_by(Cash)).unwrap();
        let refund = office.refund(&order, &[], false).unwrap();
        office.pay_out(order.id, refund, all_by(Gift)).unwrap();
        (office.last_posting(), format!("NEW{}", office.last_id))
    });
    office.sell(1, paying(&[(Gift, Some(1), &code), (Cash, None, "")])).unwrap();
    assert_eq!(office.reverse_posting(spent, None), Err(Conflict::GiftInUse.into()));
    office.reverse_posting(unspent, None).unwrap();
    assert_eq!(office.fixture.state.gift_by_code(SHOP, &other).unwrap().balance, 0);
}

#[test]
fn a_cash_movement_is_reversed_in_its_till() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 10_000, 1).unwrap().id;
    office
        .apply(Command::MoveCash(MoveCash { organization: SHOP, till, amount: -600, reason: "Tape".into() }))
        .unwrap();
    office.reverse_posting(office.last_posting(), None).unwrap();
    assert_eq!((office.cash_in(till), office.report(GroupBy::Event).payments.unwrap().movements), (10_000, 0));
    let state = &office.fixture.state;
    let movements = state.manual_movements(state.till(till).unwrap());
    assert_eq!(movements.iter().map(|movement| movement.is_reversed).collect::<Vec<_>>(), [true]);
}

#[test]
fn a_correction_after_cashing_up_explains_the_difference_and_changes_no_till() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 0, 1).unwrap().id;
    let order = office.sell(1, all_by(Invoice)).unwrap().id;
    office.pay_invoice(order, paying(&[(Cash, Some(3_000), "")])).unwrap();
    let payment = office.last_posting();
    let closed = office.close_till(till, 300, None, "No idea").unwrap();
    let today = office.open_till("Foyer", 0, 1).unwrap();
    assert_eq!(office.change_method(payment, all_by(Card)), Err(Conflict::TillClosed.into()));

    office.reverse_posting(payment, Some(paying(&[(Cash, Some(300), "")]))).unwrap();
    assert_eq!([till, today.id].map(|id| office.fixture.state.till(id).cloned()), [Some(closed), Some(today)]);
    assert_eq!((office.in_and_out(Cash), office.report(GroupBy::Event).payments.unwrap().differences), ((300, 0), 0));
    assert_eq!(office.account(Cash), 0, "everything went to the safe");
}

#[test]
fn a_change_of_method_moves_the_money_and_keeps_the_tickets() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 10_000, 5).unwrap().id;
    let order = office.sell(1, all_by(Cash)).unwrap();
    let (sale, index, sold_ms) = (office.sale_of(order.id), office.fixture.index, office.fixture.now_ms);
    assert_eq!(office.change_method(sale, all_by(Cash)), Err(Violation::SameTenders.into()));
    assert!(office.change_method(sale, paying(&[(Card, Some(1), "")])).is_err());
    office.advance(10);
    office.change_method(sale, paying(&[(Cash, Some(1_001), ""), (Card, None, "")])).unwrap();
    assert_eq!(office.cash_in(till), 11_000);
    office.change_method(sale, all_by(Card)).unwrap();

    let now = office.fixture.state.order(order.id).unwrap();
    assert_eq!((&now.tickets, now.paid_by()), (&order.tickets, RowKey::Method(Card)));
    assert_eq!((office.in_and_out(Cash), office.in_and_out(Card)), ((0, 0), (TICKET_PRICE, 0)));
    let totals = &office.fixture.state.till(till).unwrap().totals;
    assert_eq!((office.cash_in(till), totals.sales, totals.rounding), (10_000, 1, 0));
    let rows = |index, time_ms| office.report_at(index, time_ms, GroupBy::Method).rows.into_keys().collect::<Vec<_>>();
    assert_eq!(rows(u64::MAX, ALL_TIME), [RowKey::Method(Card)]);
    assert_eq!(rows(index, ALL_TIME), [RowKey::Method(Cash)]);
    assert_eq!(rows(u64::MAX, 0..sold_ms + 1), [RowKey::Method(Cash)], "a period that has ended keeps its rows");
}

#[test]
fn a_sale_moves_to_and_from_an_invoice_until_that_is_paid() {
    let mut office = BoxOffice::new();
    let order = office.sell(2, all_by(Cash)).unwrap();
    let sale = office.sale_of(order.id);
    office.change_method(sale, all_by(Invoice)).unwrap();
    assert_eq!(office.balance(order.id), (2 * TICKET_PRICE, 0));
    office.change_method(sale, all_by(Card)).unwrap();
    office.refund(&order, &[0], false).unwrap();
    office.change_method(sale, all_by(Invoice)).unwrap();
    assert_eq!(office.balance(order.id), (TICKET_PRICE, 0));
    assert_eq!(office.change_method(sale, all_by(Cash)), Err(Conflict::InvoiceSettled.into()));
    let state = &office.fixture.state;
    assert_eq!(
        state.manual_posting(sale).unwrap().check_method_changeable(state),
        Err(Conflict::InvoiceSettled.into())
    );
}

#[test]
fn payments_payouts_and_gift_voucher_sales_change_their_method_too() {
    let mut office = BoxOffice::new();
    office.sell_gift("XMAS", 1_000, all_by(Cash)).unwrap();
    office.change_method(office.last_posting(), all_by(Card)).unwrap();
    let order = office.sell(1, all_by(Invoice)).unwrap();
    office.pay_invoice(order.id, paying(&[(Gift, Some(1_000), "XMAS"), (Cash, None, "")])).unwrap();
    let payment = office.last_posting();
    office.change_method(payment, all_by(Card)).unwrap();
    let refund = office.refund(&order, &[], false).unwrap();
    office.pay_out(order.id, refund, all_by(Cash)).unwrap();
    let payout = office.last_posting();
    assert_eq!(office.change_method(payout, all_by(Gift)), Err(Violation::MethodNotAllowed.into()));
    office.change_method(payout, all_by(Card)).unwrap();
    assert_eq!((office.in_and_out(Cash), office.in_and_out(Card)), ((0, 0), (TICKET_PRICE, TICKET_PRICE - 1_000)));
    assert_eq!(office.left_on("XMAS"), Some((1_000, 1_000)));

    office.reverse_posting(payout, None).unwrap();
    assert_eq!(office.reverse_posting(payment, None), Err(Conflict::GiftAlreadyRepaid.into()));

    let unrefunded = office.sell(1, all_by(Invoice)).unwrap();
    office.pay_invoice(unrefunded.id, paying(&[(Gift, Some(1_000), "XMAS"), (Cash, None, "")])).unwrap();
    let payment = office.last_posting();
    office.change_method(payment, all_by(Card)).unwrap();
    office.reverse_posting(payment, None).unwrap();
    assert_eq!((office.in_and_out(Cash), office.in_and_out(Card)), ((0, 0), (TICKET_PRICE, 0)));
    assert_eq!(office.fixture.state.gift_by_code(SHOP, "XMAS").unwrap().balance, 1_000);
}

#[test]
fn corrections_of_an_order_are_limited() {
    let mut office = BoxOffice::new();
    office.is_strict = false;
    let order = office.sell(1, all_by(Cash)).unwrap().id;
    let (sale, methods) = (office.sale_of(order), [Card, Cash].into_iter().cycle().take(limits::CORRECTIONS_MAX + 1));
    assert_eq!(methods.filter(|method| office.change_method(sale, all_by(*method)).is_err()).count(), 1);
}

#[test]
fn what_a_provider_or_a_bank_confirmed_cannot_be_corrected() {
    let mut office = BoxOffice::new();
    office.enable_transfers(25);
    let invoiced = office.sell(1, all_by(Invoice)).unwrap().id;
    office.import(vec![bank_credit(1, TICKET_PRICE, &[invoiced])]);
    let (hold, rest) = (office.hold(crate::box_office::SHOW, 1), office.by_card());
    let online = office.place_order(vec![hold], booking::command::Pay::Remote { gifts: Vec::new(), rest }).unwrap().id;
    office.capture(online, TICKET_PRICE).unwrap();
    let postings = office.fixture.state.postings(SHOP, ALL_TIME, u64::MAX);
    let confirmed: Vec<_> =
        postings.filter(|(_, posting)| posting.kind != PostingKind::Sale(invoiced)).map(|(id, _)| id).collect();
    assert_eq!(confirmed.len(), 3);
    for posting in confirmed {
        assert_eq!(office.reverse_posting(posting, None), Err(Conflict::NotRecordedByHand.into()));
        assert_eq!(office.change_method(posting, all_by(Cash)), Err(Conflict::NotRecordedByHand.into()));
    }
}

#[test]
fn floats_and_card_differences_are_posted_so_that_the_accounts_match_drawer_and_terminal() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 10_000, 1).unwrap().id;
    for method in [Cash, Card] {
        office.sell(1, all_by(method)).unwrap();
    }
    assert_eq!(office.account(Cash), office.cash_in(till));
    let close = CloseTill {
        organization: SHOP,
        till,
        counted: vec![DenominationCount { value: 10_000 + TICKET_PRICE, count: 1 }],
        expected: None,
        expected_cards: Added(None),
        terminal: Some(TICKET_PRICE - 1_850),
        reason: "".into(),
        card_reason: Added(Some("Declined".into())),
        next_float: 8_000,
    };
    office.apply(Command::CloseTill(close.into())).unwrap();
    assert_eq!((office.account(Cash), office.account(Card)), (8_000, TICKET_PRICE - 1_850));
    office.open_till("foyer", 9_000, 1).unwrap();
    let payments = office.report(GroupBy::Event).payments.unwrap();
    assert_eq!((office.account(Cash), payments.card_differences), (9_000, -1_850));
    assert_eq!((payments.floats, office.in_and_out(Cash)), (9_000 - TICKET_PRICE, (TICKET_PRICE, 0)));
}

#[test]
fn a_mistyped_float_is_corrected_before_or_after_cashing_up() {
    for is_closed_first in [false, true] {
        let mut office = BoxOffice::new();
        let till = office.open_till("Foyer", 200_000, 1).unwrap().id;
        let float = office.last_posting();
        if is_closed_first {
            office.close_till(till, 20_000, None, "Float").unwrap();
            assert_eq!(office.reverse_posting(office.last_posting(), None), Err(Conflict::NotRecordedByHand.into()));
        }
        assert_eq!(office.change_method(float, all_by(Card)), Err(Conflict::MethodNotChangeable.into()));
        office.reverse_posting(float, Some(paying(&[(Cash, Some(20_000), "")]))).unwrap();
        if !is_closed_first {
            assert_eq!(office.cash_in(till), 20_000);
            office.close_till(till, 20_000, None, "").unwrap();
        }
        let figures = office.month_figures(office.this_month());
        assert_eq!((figures.floats, figures.cash_differences, office.account(Cash)), (0, 0, 0));
    }
}
