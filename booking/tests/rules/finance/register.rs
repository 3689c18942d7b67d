//! The desk of an organization that takes payments at another cash register.

use booking::command::rejection::{Conflict, Violation};
use booking::command::{DeskPaymentInput, GiftChange, Pay, PayInvoice, PayRest, SetDeskSettings};
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::books::tenders::Method::{Card, Cash, Gift, Invoice, Register, Transfer};
use booking::{Command, Rejection};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

impl BoxOffice {
    fn use_other_register(&mut self, uses_other_register: bool) -> Result<(), Rejection> {
        self.apply(Command::SetDeskSettings(SetDeskSettings { organization: SHOP, uses_other_register })).map(|_| ())
    }
}

fn receipt(number: &str) -> DeskPaymentInput {
    paying(&[(Register, None, number)])
}

#[test]
fn setting_waits_for_open_tills_and_then_removes_them() {
    let mut office = BoxOffice::new();
    assert_eq!(office.sell(1, receipt("1")), Err(Violation::MethodNotAllowed.into()));
    let till = office.open_till("Foyer", 0, 1).unwrap().id;
    assert_eq!(office.use_other_register(true), Err(Conflict::TillsStillOpen.into()));
    office.close_till(till, 0, None, "").unwrap();
    office.use_other_register(true).unwrap();
    assert_eq!(office.open_till("Foyer", 0, 1), Err(Conflict::OtherRegisterInUse.into()));
    office.use_other_register(false).unwrap();
    office.open_till("Foyer", 0, 1).unwrap();
}

#[test]
fn no_path_takes_or_pays_money_on_site_without_a_receipt_number() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 50_000, all_by(Cash)).unwrap();
    office.use_other_register(true).unwrap();
    let invoiced = office.sell(1, all_by(Invoice)).unwrap().id;
    let pay_invoice = |payment| Command::PayInvoice(PayInvoice { organization: SHOP, order: invoiced, payment }.into());
    let sold = office.sell(1, receipt("R-1")).unwrap();
    let refund = office.refund(&sold, &[], false).unwrap();
    let removed = || Some(Rejection::from(Conflict::OtherRegisterInUse));
    let unnumbered = Some(Violation::ReceiptNumberMissing.into());
    for (payment, refusal) in [(all_by(Cash), removed()), (all_by(Card), removed()), (receipt(" "), unnumbered)] {
        assert_eq!(office.sell(1, payment.clone()).err(), refusal);
        assert_eq!(office.sell_gift("TWO", 100, payment.clone()).err(), refusal);
        assert_eq!(office.apply(pay_invoice(payment.clone())).err(), refusal);
        assert_eq!(office.pay_out(sold.id, refund, payment.clone()).err(), refusal);
        assert_eq!(office.change_gift("ONE", GiftChange::VoidAndPayOut(payment)).err(), refusal);
    }
    let hold = office.hold(SHOW, 1);
    assert_eq!(office.place_order(vec![hold], Pay::Cash).err(), removed());
    assert_eq!(office.sell(1, paying(&[(Gift, None, "ONE")])).err(), removed());
    assert_eq!(office.apply(pay_invoice(paying(&[(Gift, None, "ONE")]))).err(), removed());
    assert_eq!(office.change_gift("ONE", GiftChange::VoidSale).err(), removed());

    office.place_order(vec![hold], Pay::Comp).unwrap();
    office.buy_with(1, &["ONE"], PayRest::Nothing).unwrap();
    office.sell(1, all_by(Transfer)).unwrap();
    office.sell_gift("TWO", 100, receipt("R-2")).unwrap();
    office.apply(pay_invoice(receipt("R-3"))).unwrap();
    office.pay_out(sold.id, refund, receipt("R-4")).unwrap();
    let report = office.report(GroupBy::Method);
    assert_eq!(report.rows[&RowKey::Method(Register)].sold, TICKET_PRICE);
    let flow = report.payments.unwrap().flows.into_iter().find(|flow| flow.method == Register).unwrap();
    assert_eq!((flow.received, flow.paid_out), (2 * TICKET_PRICE + 100, TICKET_PRICE));
}
