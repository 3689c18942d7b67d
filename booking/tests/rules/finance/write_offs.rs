//! Giving up the rest of an invoice.

use std::sync::Arc;

use booking::command::rejection::Conflict;
use booking::finance::books::invoices::{InvoiceState, TaxRounding};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method::{Cash, Invoice};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::selling::orders::Order;

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, TICKET_PRICE, all_by, paying};

/// Two per cent of two tickets, with 0.13 of VAT.
const REST: i64 = 190;
const PAID: i64 = 2 * TICKET_PRICE - REST;
const VAT: i64 = 2 * (294 + 17);

fn written_off() -> (BoxOffice, Arc<Order>) {
    let mut office = BoxOffice::with_transfers();
    office.set_invoicing(TaxRounding::PerRate);
    let order = office.sell(2, all_by(Invoice)).unwrap();
    office.invoice(order.id, "Club").unwrap();
    office.pay_invoice(order.id, paying(&[(Cash, Some(PAID), "")])).unwrap();
    office.write_off(order.id, true).unwrap();
    (office, order)
}

fn takings_and_vat(office: &BoxOffice) -> (i64, i64) {
    office.assert_one_calculation();
    let total = office.report(GroupBy::Event).total;
    (total.takings(), total.tax)
}

#[test]
fn a_rest_leaves_the_takings_with_its_vat_and_is_not_asked_for() {
    let (mut office, order) = written_off();
    assert_eq!((takings_and_vat(&office), office.balance(order.id)), ((PAID, VAT - 12 - 1), (0, 0)));
    assert_eq!(office.write_off(order.id, true), Err(Conflict::NothingToWriteOff.into()));
    office.advance(20 * DAY_MS);
    let state = |office: &BoxOffice| {
        let state = &office.fixture.state;
        state.invoice_state(state.current_invoice(order.id).unwrap(), office.fixture.now_ms).unwrap()
    };
    assert!(
        office.fixture.state.messages_of_order(order.id).all(|one| !matches!(one.kind, MessageKind::InvoiceDue(..)))
    );
    assert_eq!(state(&office), (InvoiceState::Paid, 0));

    office.write_off(order.id, false).unwrap();
    assert_eq!((takings_and_vat(&office), state(&office)), ((2 * TICKET_PRICE, VAT), (InvoiceState::Overdue, REST)));
}

#[test]
fn what_was_written_off_is_not_paid_back() {
    let (mut office, order) = written_off();
    office.refund(&order, &[], false).unwrap();
    assert_eq!((takings_and_vat(&office), office.order_balance(order.id).owed_to_buyer), ((0, 0), PAID));
}

#[test]
fn a_rest_that_arrives_after_all_is_kept() {
    let (mut office, order) = written_off();
    assert_eq!(office.import(vec![bank_credit(1, REST, &[order.id])]).paid, 1);
    assert_eq!((takings_and_vat(&office), office.balance(order.id)), ((2 * TICKET_PRICE, VAT), (0, 0)));
}
