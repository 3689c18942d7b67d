//! Receipts agree with what was sold and how it was paid.

use booking::Command;
use booking::command::{GiftChange, PayInvoice, PayRest};
use booking::finance::books::receipts::{Receipt, ReceiptKind};
use booking::finance::books::tenders::Method::{self, Card, Cash, Invoice, Transfer};
use booking::ids::OrderId;

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

type Summary = (ReceiptKind, i64, Vec<(Method, i64)>);

fn summary(receipt: &Receipt) -> Summary {
    let items: i64 = receipt.lines.iter().map(|(_, line)| line.gross).sum();
    assert!(receipt.lines.is_empty() || items == receipt.total(), "{receipt:?}");
    (receipt.kind, receipt.total(), receipt.tenders.iter().map(|tender| (tender.method, tender.amount)).collect())
}

impl BoxOffice {
    fn receipts(&self, order: OrderId) -> Vec<Summary> {
        let state = &self.fixture.state;
        state.order_receipts(state.order(order).unwrap()).iter().map(summary).collect()
    }
}

#[test]
fn refund_has_a_receipt_once_it_is_paid_out() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 10_000, 5).unwrap().id;
    let order = office.sell(2, paying(&[(Card, Some(5_000), ""), (Cash, None, "")])).unwrap();
    let sale = (ReceiptKind::Sale, 2 * TICKET_PRICE, vec![(Card, 5_000), (Cash, 4_505)]);
    let refund = office.refund(&order, &[0], false).unwrap();
    assert_eq!(office.receipts(order.id), std::slice::from_ref(&sale));
    let order = office.pay_out(order.id, refund, all_by(Cash)).unwrap();
    assert_eq!(office.receipts(order.id), [sale, (ReceiptKind::Refund, -TICKET_PRICE, vec![(Cash, -4_755)])]);
    let receipts = office.fixture.state.order_receipts(&order);
    let details = receipts.iter().map(|one| (one.till, one.rounding, one.taxes[0].rate, one.taxes[0].tax));
    assert_eq!(details.collect::<Vec<_>>(), [(Some(till), -1, 700, 622), (Some(till), -2, 700, -311)]);
}

#[test]
fn refund_receipt_shows_what_was_taken_off_the_invoice() {
    let mut office = BoxOffice::new();
    let order = office.sell(2, all_by(Invoice)).unwrap();
    office.pay_invoice(order.id, paying(&[(Cash, Some(1_000), "")])).unwrap();
    office.refund(&order, &[0], false).unwrap();
    let refund = office.refund(&order, &[1], false).unwrap();
    office.pay_out(order.id, refund, all_by(Cash)).unwrap();
    let refunds = [vec![(Invoice, -TICKET_PRICE)], vec![(Invoice, 1_000 - TICKET_PRICE), (Cash, -1_000)]];
    assert_eq!(office.receipts(order.id)[2..], refunds.map(|tenders| (ReceiptKind::Refund, -TICKET_PRICE, tenders)));
}

#[test]
fn invoice_payments_and_transfers_have_receipts() {
    let mut office = BoxOffice::new();
    office.enable_transfers(25);
    let order = office.sell(1, all_by(Invoice)).unwrap().id;
    let payment = paying(&[(Cash, Some(1_000), "")]);
    office.apply(Command::PayInvoice(PayInvoice { organization: SHOP, order, payment }.into())).unwrap();
    let sale = |method| (ReceiptKind::Sale, TICKET_PRICE, vec![(method, TICKET_PRICE)]);
    assert_eq!(office.receipts(order), [sale(Invoice), (ReceiptKind::InvoicePayment, 1_000, vec![(Cash, 1_000)])]);
    let order = office.buy_with(1, &[], PayRest::Transfer).unwrap().id;
    assert_eq!(office.receipts(order), []);
    office.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    assert_eq!(office.receipts(order), [sale(Transfer)]);
}

#[test]
fn gift_voucher_has_receipts_for_its_sale_and_its_payout() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 5_000, all_by(Card)).unwrap();
    office.change_gift("ONE", GiftChange::VoidAndPayOut(all_by(Cash))).unwrap();
    let receipts: Vec<_> = office.fixture.state.gift_receipts(office.gift_id("ONE")).iter().map(summary).collect();
    let sale = (ReceiptKind::GiftSale, 5_000, vec![(Card, 5_000)]);
    assert_eq!(receipts, [sale, (ReceiptKind::GiftRefund, -5_000, vec![(Cash, -5_000)])]);
}
