//! A transfer counts once however it was recorded, and mistakes with bank credits are taken back by reversing entries.

use booking::command::CreditCorrection::{self, Reverse, Unassign, UndoIgnore, UndoReturn, UndoSame};
use booking::command::rejection::Conflict;
use booking::command::{
    Answer, AnswerCredit, CorrectCredit, Decision, ImportStatement, RecordCredit, StatementCredit, StatementLine,
    Verdict,
};
use booking::finance::bank_transfers::credits::CreditStatus::{
    Paid, Repeated, Reversed, ToReturn, Uncertain, Unmatched,
};
use booking::finance::bank_transfers::statements::Source;
use booking::finance::bank_transfers::transfers::TransferMessage;
use booking::finance::books::tenders::Method::{Cash, Invoice, Transfer};
use booking::ids::{CreditId, OrderId};
use booking::messages::MessageKind;
use booking::selling::orders::OrderState;
use booking::{Added, Command, Rejection};

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

impl BoxOffice {
    pub(crate) fn record_credit(&mut self, id: u128, order: OrderId, amount: i64) -> Result<(), Rejection> {
        let record = RecordCredit { id: CreditId(id), organization: SHOP, order, amount };
        self.apply(Command::RecordCredit(record.into())).map(drop)
    }

    pub(crate) fn answer(&mut self, id: u128, answer: Answer) -> Result<(), Rejection> {
        self.apply(Command::AnswerCredit(AnswerCredit { organization: SHOP, credit: CreditId(id), answer }.into()))
            .map(drop)
    }

    pub(crate) fn correct_credit(&mut self, id: u128, correction: CreditCorrection) -> Result<(), Rejection> {
        let correct = CorrectCredit {
            organization: SHOP,
            credit: CreditId(id),
            correction,
            reason: "Mistake".into(),
            reversal: Added(None),
        };
        self.apply(Command::CorrectCredit(correct.into())).map(drop)
    }

    fn import_line(&mut self, credit: StatementCredit, verdict: Verdict, credit_count: u32) -> Result<(), Rejection> {
        let source = Source {
            layout: 1,
            bank_reference: None,
            value_ms: None,
            amount: credit.amount.amount,
            day_end_ms: Added(None),
            doubt: Added(None),
            batch_amount: Added(None),
            month_ms: Added(None),
        };
        let lines = vec![StatementLine { credit, source, verdict }];
        self.apply(Command::ImportStatement(ImportStatement { organization: SHOP, credit_count, lines })).map(drop)
    }

    fn was_promised_money(&self, order: OrderId) -> bool {
        self.messages(order).contains(&MessageKind::BankTransfer(order, TransferMessage::Returning))
    }
}

fn awaiting_transfer() -> (BoxOffice, OrderId) {
    let mut office = BoxOffice::with_transfers();
    let order = office.order_by_transfer(1).unwrap();
    (office, order)
}

fn on_invoice() -> (BoxOffice, OrderId) {
    let mut office = BoxOffice::with_transfers();
    let order = office.sell(1, all_by(Invoice)).unwrap().id;
    (office, order)
}

#[test]
fn a_mistyped_credit_promises_nothing_and_gives_way_to_the_statement() {
    let (mut office, order) = awaiting_transfer();
    office.record_credit(8, order, 10 * TICKET_PRICE).unwrap();
    office.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    assert_eq!(office.credit_status(1), (Uncertain, 0));
    assert_eq!(office.decide(CreditId(1), Decision::Ignore), Err(Conflict::CreditUncertain.into()));
    office.answer(1, Answer::Same).unwrap();
    assert_eq!([8, 1].map(|id| office.credit_status(id)), [(Reversed, 0), (Paid, 0)]);
    assert_eq!((office.transfer_totals(), office.balance(order)), ((TICKET_PRICE, 0, 0), (0, 0)));
    assert!(!office.was_promised_money(order));
}

#[test]
fn the_buyer_hears_of_an_excess_once_staff_have_checked_the_amount() {
    let (mut office, order) = awaiting_transfer();
    office.record_credit(8, order, TICKET_PRICE + 500).unwrap();
    assert!(!office.was_promised_money(order));
    office.answer(8, Answer::AmountIsRight).unwrap();
    assert!(office.was_promised_money(order));
}

#[test]
fn a_payment_on_an_invoice_is_recognised_in_the_statement() {
    let (mut office, order) = on_invoice();
    office.pay_invoice(order, all_by(Transfer)).unwrap();
    office.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    assert_eq!(office.transfer_totals(), (TICKET_PRICE, 0, 0));
    assert!(!office.was_promised_money(order));

    let payment = office.fixture.state.manual_postings_of(order).last().unwrap().id;
    assert_eq!(office.reverse_posting(payment, None), Err(Conflict::PaymentOnStatement.into()));
    assert_eq!(office.change_method(payment, all_by(Cash)), Err(Conflict::PaymentOnStatement.into()));
    office.import(vec![bank_credit(2, TICKET_PRICE, &[order])]);
    assert_eq!(office.transfer_totals(), (2 * TICKET_PRICE, 0, TICKET_PRICE), "one record stands for one transfer");
}

#[test]
fn a_mistyped_payment_on_an_invoice_gives_way_to_the_statement() {
    let (mut office, order) = on_invoice();
    office.pay_invoice(order, paying(&[(Transfer, Some(3_000), "")])).unwrap();
    office.import(vec![bank_credit(1, 300, &[order])]);
    assert_eq!((office.credit_status(1).0, office.transfer_totals().0), (Uncertain, 3_000));
    office.answer(1, Answer::Same).unwrap();
    assert_eq!((office.transfer_totals(), office.balance(order)), ((300, 0, 0), (TICKET_PRICE - 300, 0)));
}

#[test]
fn an_imported_transfer_is_not_recorded_again_by_hand() {
    let (mut office, order) = on_invoice();
    office.import(vec![bank_credit(1, 2_000, &[order])]);
    let again = office.pay_invoice(order, paying(&[(Transfer, Some(2_000), "")]));
    assert_eq!(again, Err(Conflict::TransferAlreadyCounted.into()));
    office.record_credit(8, order, 2_000).unwrap();
    assert_eq!((office.credit_status(8).0, office.transfer_totals().0), (Uncertain, 2_000));
    office.answer(8, Answer::Same).unwrap();
    assert_eq!((office.credit_status(8).0, office.transfer_totals().0), (Repeated, 2_000));
    office.correct_credit(8, UndoSame).unwrap();
    office.answer(8, Answer::Another).unwrap();
    assert_eq!(office.balance(order), (TICKET_PRICE - 4_000, 0));
}

#[test]
fn a_line_that_may_repeat_another_waits_for_staff() {
    let (mut office, order) = awaiting_transfer();
    let line = |id| bank_credit(id, TICKET_PRICE, &[order]);
    office.import_line(line(1), Verdict::New, 0).unwrap();
    assert_eq!(office.import_line(line(2), Verdict::New, 0), Err(Conflict::CreditsChanged.into()));
    office.import_line(line(2), Verdict::Same(CreditId(1)), 1).unwrap();
    office.import_line(line(3), Verdict::Perhaps(CreditId(1)), 2).unwrap();
    assert_eq!((office.transfer_totals(), office.was_promised_money(order)), ((TICKET_PRICE, 0, 0), false));
    office.answer(3, Answer::Another).unwrap();
    assert_eq!(office.credit_status(3), (ToReturn(Some(OrderState::Paid)), TICKET_PRICE));
    assert!(office.was_promised_money(order));
}

#[test]
fn a_reversed_credit_leaves_its_order_unpaid_and_a_refund_pays_nothing_out() {
    let (mut office, order) = awaiting_transfer();
    office.record_credit(8, order, TICKET_PRICE).unwrap();
    assert_eq!(office.correct_credit(8, Unassign), Err(Conflict::NothingToUndo.into()));
    office.correct_credit(8, Reverse).unwrap();
    assert_eq!(office.correct_credit(8, Reverse), Err(Conflict::NothingToUndo.into()));
    assert_eq!((office.transfer_totals(), office.balance(order)), ((0, 0, 0), (TICKET_PRICE, 0)));
    let (_, reversal) = office.fixture.state.postings_of_credit(CreditId(8)).last().unwrap();
    assert_eq!(&*reversal.correction.as_ref().unwrap().reason, "Mistake");
    let paid = office.fixture.state.order(order).unwrap().clone();
    office.refund(&paid, &[], false).unwrap();
    assert_eq!(office.balance(order), (0, 0));
}

#[test]
fn a_credit_moves_from_the_wrong_order_to_the_right_one() {
    let (mut office, wrong) = awaiting_transfer();
    let right = office.order_by_transfer(1).unwrap();
    office.import(vec![bank_credit(1, TICKET_PRICE, &[])]);
    office.decide(CreditId(1), Decision::Ignore).unwrap();
    office.correct_credit(1, UndoIgnore).unwrap();
    office.decide(CreditId(1), Decision::Assign(wrong)).unwrap();
    office.correct_credit(1, Unassign).unwrap();
    assert_eq!((office.credit_status(1), office.transfer_totals()), ((Unmatched, 0), (0, 0, 0)));
    office.decide(CreditId(1), Decision::Assign(right)).unwrap();
    assert_eq!((office.order_state(right), office.balance(wrong)), (OrderState::Paid, (TICKET_PRICE, 0)));
    office.import(vec![bank_credit(2, TICKET_PRICE, &[wrong])]);
    assert_eq!((office.transfer_totals(), office.balance(wrong)), ((2 * TICKET_PRICE, 0, 0), (0, 0)));
}

#[test]
fn money_that_was_not_sent_back_after_all_is_owed_again() {
    let (mut office, order) = awaiting_transfer();
    office.import(vec![bank_credit(1, TICKET_PRICE + 500, &[order])]);
    office.decide(CreditId(1), Decision::Returned).unwrap();
    assert_eq!(office.correct_credit(1, Unassign), Err(Conflict::CreditReturned.into()));
    office.correct_credit(1, UndoReturn).unwrap();
    assert_eq!(office.transfer_totals(), (TICKET_PRICE + 500, 0, 500));
}
