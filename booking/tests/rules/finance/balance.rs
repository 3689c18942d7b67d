//! An order has one balance: a refund first reduces what is unpaid, and only money that was received is paid out.

use booking::catalogue::ShowtimeState;
use booking::command::rejection::Conflict;
use booking::command::{DeskPaymentInput, PayInvoice, RefundShowtime};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method::{Cash, Invoice, Transfer};
use booking::finance::refunds::RefundState;
use booking::ids::OrderId;
use booking::state::invariants;
use booking::{Command, Rejection, rules_version};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

impl BoxOffice {
    pub(crate) fn pay_invoice(&mut self, order: OrderId, payment: DeskPaymentInput) -> Result<(), Rejection> {
        self.apply(Command::PayInvoice(PayInvoice { organization: SHOP, order, payment }.into())).map(drop)
    }

    /// What the buyer still has to pay, and what staff still have to pay out.
    pub(crate) fn balance(&self, order: OrderId) -> (i64, i64) {
        let state = &self.fixture.state;
        let due = state.order(order).unwrap().refunds.iter().filter(|refund| refund.state == RefundState::Due);
        (state.unpaid(SHOP, order), due.map(|refund| state.refund_money_amount(order, refund)).sum())
    }
}

#[test]
fn refunding_an_unpaid_invoice_pays_nothing_out() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 50_000, 1).unwrap().id;
    let order = office.sell(2, all_by(Invoice)).unwrap();
    office.refund(&order, &[0], false).unwrap();
    assert_eq!(office.balance(order.id), (TICKET_PRICE, 0));
    let refund = office.refund(&order, &[1], false).unwrap();
    assert_eq!(office.balance(order.id), (0, 0));
    assert_eq!(office.pay_out(order.id, refund, all_by(Cash)), Err(Conflict::NothingToPayOut.into()));
    let till = office.fixture.state.till(till).unwrap();
    assert_eq!((till.expected_cash(), till.totals.tickets_refunded, till.totals.taxes.len()), (50_000, 2, 0));
    let owed = office.report(GroupBy::Event).payments.unwrap().owed;
    assert_eq!((owed.refunds, owed.invoices), (0, 0));
}

#[test]
fn only_what_was_paid_at_the_desk_or_later_is_paid_out() {
    let mut office = BoxOffice::new();
    let order = office.sell(3, paying(&[(Cash, Some(1_000), ""), (Invoice, None, "")])).unwrap();
    office.refund(&order, &[0], false).unwrap();
    office.pay_invoice(order.id, paying(&[(Transfer, Some(2_000), "")])).unwrap();
    assert_eq!(office.balance(order.id), (2 * TICKET_PRICE - 3_000, 0));
    let refund = office.refund(&order, &[], false).unwrap();
    assert_eq!(office.balance(order.id), (0, 3_000));
    assert!(office.pay_out(order.id, refund, paying(&[(Cash, Some(2 * TICKET_PRICE), "")])).is_err());
    office.pay_out(order.id, refund, all_by(Cash)).unwrap();
    let flows = office.report(GroupBy::Event).payments.unwrap().flows;
    assert_eq!(
        flows.iter().map(|flow| (flow.received, flow.paid_out)).collect::<Vec<_>>(),
        [(1_000, 3_000), (2_000, 0)]
    );
}

#[test]
fn kept_fees_stay_unpaid() {
    let mut office = BoxOffice::new();
    let order = office.sell(1, all_by(Invoice)).unwrap();
    office.refund(&order, &[], true).unwrap();
    assert_eq!(office.balance(order.id), (253, 0));
}

#[test]
fn refunding_a_whole_showtime_reduces_unpaid_invoices() {
    let mut office = BoxOffice::new();
    let orders = [Invoice, Cash].map(|method| office.sell(2, all_by(method)).unwrap().id);
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    let refund = RefundShowtime { organization: SHOP, showtime: SHOW, keeps_fees: false, reason: "fire".into() };
    office.apply(Command::RefundShowtime(refund)).unwrap();
    office.advance(1);
    office.advance(1);
    assert_eq!(orders.map(|order| office.balance(order)), [(0, 0), (0, 2 * TICKET_PRICE)]);
}

#[test]
fn orders_from_before_the_rule_cannot_be_paid_out_and_settle_by_themselves() {
    let mut office = BoxOffice::with_rules(rules_version::CORRECTIONS - 1);
    let order = office.sell(2, all_by(Invoice)).unwrap();
    office.pay_invoice(order.id, paying(&[(Cash, Some(1_000), "")])).unwrap();
    let refunds = [0, 1].map(|nth| office.refund(&order, &[nth], false).unwrap());
    office.advance(1);
    assert_eq!(office.balance(order.id), (2 * TICKET_PRICE - 1_000, 2 * TICKET_PRICE), "as the older rules have it");

    office.is_strict = false;
    office.fixture.must(Command::RaiseRulesVersion(rules_version::CORRECTIONS));
    assert_eq!(office.pay_out(order.id, refunds[0], all_by(Cash)), Err(Conflict::RefundReducesInvoice.into()));
    assert_eq!(office.fixture.state.next_due_ms(), Some(office.fixture.state.now_ms()));
    office.advance(1);
    assert_eq!(office.balance(order.id), (0, 1_000));
    assert_ne!(office.fixture.state.next_due_ms(), Some(office.fixture.state.now_ms()));
    assert_eq!(invariants::check(&office.fixture.state), Vec::<String>::new());
}
