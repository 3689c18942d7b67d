//! What tills, invoices and months show of credit and exchanges.

use booking::Payload;
use booking::catalogue::ShowtimeState;
use booking::command::ImportTicket;
use booking::command::rejection::Conflict;
use booking::command::{CreditCorrection, ExchangeTickets, Pay, RefundShowtime, StaffTerms};
use booking::finance::books::months::Month;
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method::{Card, Cash, Gift, Invoice};
use booking::finance::books::tills::Totals;
use booking::ids::{OrderId, TillId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::selling::exchanges::LowerPrice;

use super::invoice_details::{name_only, to};
use super::invoices::party;
use super::months::MONTH_MS;
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::{SHOP, staff_terms};
use crate::selling::exchanges::FRIDAY;
use crate::selling::imports;

impl BoxOffice {
    /// A till's takings, VAT and refunded tickets.
    fn till_figures(&self, till: TillId) -> (i64, i64, i64) {
        let Totals { taxes, tickets_refunded, .. } = &self.fixture.state.till(till).unwrap().totals;
        (taxes.iter().map(|sum| sum.gross).sum(), taxes.iter().map(|sum| sum.tax).sum(), *tickets_refunded)
    }

    fn exchange_on_invoice(&mut self, order: OrderId) {
        self.exchange_at_desk(order, FRIDAY, staff_terms(), Pay::Desk(all_by(Invoice).into()));
    }

    /// The unpaid invoices and the refunds due at the end of a month.
    fn debts(&self, month: Month) -> (i64, i64) {
        let figures = self.month_figures(month);
        (figures.receivables.closing(), figures.refunds.closing())
    }
}

#[test]
fn a_refund_to_credit_counts_in_the_till_as_it_does_in_reports() {
    let mut office = BoxOffice::with_friday_at(2_500);
    let till = office.open_till("Desk", 0, 1).unwrap().id;
    let first = office.sell(1, all_by(Card)).unwrap();
    office.refund_to_gift(&first, "CREDIT").unwrap();
    let second = office.sell(1, paying(&[(Gift, None, "CREDIT")])).unwrap();
    assert_eq!(office.till_figures(till), (TICKET_PRICE, 311, 1));
    office.exchange_at_desk(
        second.id,
        FRIDAY,
        StaffTerms { lower_price: LowerPrice::Credit, ..staff_terms() },
        Pay::Free,
    );
    let report = office.report(GroupBy::Person).total;
    assert_eq!((office.till_figures(till), report.takings()), ((report.takings(), report.tax, 1), 2_753));
}

#[test]
fn neither_a_closed_till_nor_that_of_whoever_refunds_a_performance_gets_its_credit() {
    let mut office = BoxOffice::new();
    office.sell_gift("PRESENT", 2 * TICKET_PRICE, all_by(Card)).unwrap();
    let first = office.open_till("Desk", 0, 1).unwrap().id;
    let order = office.sell(2, paying(&[(Gift, None, "PRESENT")])).unwrap();
    let closed = office.close_till(first, 0, None, "").unwrap();
    let second = office.open_till("Desk", 0, 1).unwrap().id;
    office.refund(&order, &[0], false).unwrap();
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    let all = RefundShowtime { organization: SHOP, showtime: SHOW, keeps_fees: false, reason: "".into() };
    office.apply(all.into_command()).unwrap();
    office.advance(1);
    assert_eq!(office.left_on("PRESENT").unwrap().0, 2 * TICKET_PRICE);
    assert_eq!(
        (office.fixture.state.till(first), office.till_figures(second)),
        (Some(&closed), (-TICKET_PRICE, -311, 1))
    );
}

#[test]
fn cash_for_a_lower_price_that_goes_back_to_the_card_is_refused() {
    let mut office = BoxOffice::with_friday_at(2_500);
    let id = office.bought_online(1).id;
    let request = ExchangeTickets { staff: Some(staff_terms()), ..office.request(id, FRIDAY) };
    for pay in [Pay::Cash, Pay::Desk(all_by(Cash).into())] {
        assert_eq!(
            office.exchange(ExchangeTickets { pay, ..request.clone() }),
            Err(Conflict::RefundedOtherwise.into())
        );
    }
    office.exchange(ExchangeTickets { pay: Pay::Free, ..request }).unwrap();
    assert_eq!(office.order_balance(id).owed_to_buyer, 2_000);
}

#[test]
fn an_invoice_that_would_lack_a_detail_after_an_exchange_is_left_to_staff() {
    for (price, rate, missing) in [(40_000, 700, "buyer.address"), (4_500, 0, "exemption_reason")] {
        let mut office = BoxOffice::with_invoicing();
        office.reprice(FRIDAY, |prices| (prices.tiers[0].types[0].price, prices.taxes[0].rate) = (price, rate));
        let id = office.sell(2, all_by(Invoice)).unwrap().id;
        let due_ms = office.issue(to(id, name_only())).unwrap().due_at_ms();
        office.advance(DAY_MS);
        office.exchange_on_invoice(id);
        office.refund(&office.latest(id), &[2], false).unwrap();
        let state = &office.fixture.state;
        assert_eq!(state.missing_for_invoice(&office.latest(id)).unwrap().fields(), [missing]);
        assert_eq!((state.orders_to_invoice(SHOP, OrderId(0)).collect(), state.invoices_of(id).count()), (vec![id], 2));

        office.change_invoicing(|settings| *settings.exemption_reason = Some("Exempt".into()));
        let invoice = office.issue(to(id, party("Firm"))).unwrap();
        assert_eq!((invoice.total(), invoice.due_at_ms()), (price + 253, due_ms));
        assert_eq!(office.fixture.state.orders_to_invoice(SHOP, OrderId(0)).count(), 0);
    }
}

#[test]
fn an_exchange_keeps_the_due_date_of_an_unpaid_invoice_and_sends_no_second_reminder() {
    let mut office = BoxOffice::with_invoicing();
    office.reprice(FRIDAY, |prices| prices.tiers[0].types[0].price += 1_000);
    let [unpaid, paid] = [(); 2].map(|()| office.sell(1, all_by(Invoice)).unwrap().id);
    let [due_ms, _] = [unpaid, paid].map(|id| office.issue(to(id, party("Firm"))).unwrap().due_at_ms().unwrap());
    office.pay_invoice(paid, all_by(Cash)).unwrap();
    office.advance(21 * DAY_MS);
    for (id, due_ms) in [(unpaid, due_ms), (paid, office.fixture.now_ms + 14 * DAY_MS)] {
        office.exchange_on_invoice(id);
        assert_eq!(office.fixture.state.current_invoice(id).unwrap().due_at_ms(), Some(due_ms));
    }
    office.advance(1);
    assert_eq!(office.messages(unpaid).iter().filter(|kind| matches!(kind, MessageKind::InvoiceDue(..))).count(), 1);
}

#[test]
fn a_transfer_that_came_before_an_exchange_leaves_its_month_without_debts() {
    let mut office = BoxOffice::at_month_start();
    office.update_showtime(FRIDAY, |details| details.starts_at_ms += 12 * MONTH_MS);
    office.reprice(FRIDAY, |prices| prices.tiers[0].types[0].price = 2_500);
    let (month, id) = (office.this_month(), office.sell(1, all_by(Invoice)).unwrap().id);
    office.advance(27 * DAY_MS);
    let line = office.line_id();
    office.advance(5 * DAY_MS);
    office.exchange_at_desk(id, FRIDAY, staff_terms(), Pay::Free);
    office.import_booked(line, TICKET_PRICE, id, None);
    assert_eq!([office.debts(month), office.debts(month.next())], [(0, 0), (0, 2_000)]);
    office.correct_credit(line.0, CreditCorrection::Unassign).unwrap();
    assert_eq!([office.debts(month), office.debts(month.next())], [(TICKET_PRICE, 0), (TICKET_PRICE - 2_000, 0)]);
}

#[test]
fn only_the_higher_price_of_an_exchanged_imported_ticket_is_deferred_and_then_earned() {
    let mut office = BoxOffice::at_month_start();
    let months = [0, 1, 2].map(|nth| Month(office.this_month().0 + nth));
    office.play_in(months[0]);
    office.update_showtime(FRIDAY, |details| details.starts_at_ms = u64::from(months[2].0) * MONTH_MS + DAY_MS);
    office.reprice(FRIDAY, |prices| (prices.tiers[0].types[0].price, prices.tiers[0].fees) = (10_700, 0));
    let (first, ticket) =
        (OrderId::mint(office.fixture.now_ms, 1), ImportTicket { price: 5_350, ..imports::seat(1, 0) });
    imports::run_import(&mut office.fixture, first.0, vec![imports::old_order("1", &[ticket])]);
    office.exchange_at_desk(first, FRIDAY, staff_terms(), Pay::Cash);
    let figures = months.map(|month| office.month_figures(month)).map(|one| (one.earned(), one.deferred.closing()));
    assert_eq!(figures, [(0, 5_000), (0, 5_000), (5_000, 0)]);
}
