//! Memberships on invoices and at month end.

use booking::finance::books::invoices::{Invoice, TaxRounding};
use booking::limits::DAY_MS;

use super::{BoxOffice, CLERK, PRICE};

/// Without VAT.
const NET: i64 = PRICE - 380;

#[test]
fn an_invoice_and_its_credit_note_name_the_period() {
    let mut office = BoxOffice::with_friends();
    office.set_invoicing(TaxRounding::PerTicket);
    let [_, renewal, gift] = [false, false, true].map(|is_gift| office.order_paid("ada", &[], Some(is_gift)));
    let [_, renewed, _] = &office.memberships()[..] else { panic!() };
    for (order, days_ms) in [(renewal, Some([renewed.starts_at_ms, renewed.ends_at_ms - DAY_MS])), (gift, None)] {
        office.invoice(order.id, "Firm").unwrap();
        office.give_back(CLERK, &order, &[], Some(0)).unwrap();
        let period = |invoice: &Invoice| invoice.lines[0].membership.map(|one| (one.months, one.days_ms));
        let periods: Vec<_> = office.fixture.state.invoices_of(order.id).map(|invoice| period(invoice)).collect();
        assert_eq!(periods, [Some((12, days_ms)); 2]);
    }
}

#[test]
fn a_month_says_what_has_been_paid_for_later_months() {
    let mut office = BoxOffice::with_friends();
    let month = office.this_month();
    let [_, renewal, _] = [false, false, true].map(|is_gift| office.order_paid("ada", &[], Some(is_gift)));
    office.grant("bea", super::FRIENDS);
    let (first, end_ms) = (&office.memberships()[0], office.month_report(month).period.ends_at_ms);
    let days_left = ((first.ends_at_ms - end_ms) / DAY_MS).cast_signed();
    let rest = (NET * days_left + 182) / 365;
    assert_eq!(*office.month_figures(month).prepaid_memberships, Some(rest + 2 * NET));

    office.advance(end_ms - office.fixture.now_ms);
    office.give_back(CLERK, &renewal, &[], Some(0)).unwrap();
    assert_eq!(*office.month_figures(month).prepaid_memberships, Some(rest + 2 * NET), "the refund came later");
    office.advance(400 * DAY_MS);
    assert_eq!(*office.month_figures(office.this_month()).prepaid_memberships, Some(NET), "only the gift is left");
}
