//! Every grouping of a report, the months and the journal's lines give the same figures.

use booking::finance::books::double_entry::Account;
use booking::finance::books::ledger::PostingKind;
use booking::finance::books::month_report::MonthFigures;
use booking::finance::books::months::Month;
use booking::finance::books::report::{Figures, GroupBy, Section};
use booking::finance::books::tenders::Method::{Cash, Gift};

use crate::box_office::{BoxOffice, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

pub(super) const GROUPINGS: [GroupBy; 12] = [
    GroupBy::Event,
    GroupBy::Showtime,
    GroupBy::Day,
    GroupBy::Tier,
    GroupBy::TicketType,
    GroupBy::Tax,
    GroupBy::Method,
    GroupBy::Channel,
    GroupBy::Person,
    GroupBy::Voucher,
    GroupBy::Reason,
    GroupBy::Campaign,
];

/// Takings, VAT, donations and tickets.
fn essentials(figures: &Figures) -> [i64; 4] {
    let tickets = figures.tickets - figures.returned + figures.exchanged_in - figures.exchanged_out;
    [figures.takings(), figures.tax, figures.donations, tickets]
}

impl BoxOffice {
    /// Pairs of figures that must be equal, each with its name.
    pub(crate) fn views_of_the_books(&self) -> Vec<(&'static str, i64, i64)> {
        let Section { total, payments, .. } = self.report(GroupBy::Event);
        let mut views = Vec::new();
        for by in GROUPINGS {
            let section = self.report(by);
            views.push(("totals that depend on the grouping", i64::from(section.total != total), 0));
            for (nth, expected) in essentials(&total).into_iter().enumerate() {
                views.push(("the rows' sum", section.rows.values().map(|row| essentials(row)[nth]).sum(), expected));
            }
        }

        let state = &self.fixture.state;
        let postings: Vec<_> = state.postings(SHOP, 0..u64::MAX, u64::MAX).collect();
        let first = postings.first().map_or(0, |(id, _)| u32::try_from(id.at_ms / super::months::MONTH_MS).unwrap());
        let months: Vec<_> = (first..=self.this_month().0).map(|month| self.month_figures(Month(month))).collect();
        let of_months = |figure: fn(&MonthFigures) -> i64| months.iter().map(figure).sum();
        let lines: Vec<_> = postings.iter().flat_map(|(id, posting)| state.entry_lines(*id, posting)).collect();
        let donated = lines.iter().filter(|line| line.account == Account::Donations).map(|line| -line.amount);
        let money = payments.unwrap_or_default();
        let received = money.flows.iter().map(|flow| flow.received - flow.paid_out).sum::<i64>() + money.chargebacks;
        let brought_along = postings.iter().filter(|(_, posting)| posting.correction.is_none()).map(|(_, posting)| {
            let gift =
                if let PostingKind::GiftImported(id) = posting.kind { state.gift(id).unwrap().amount } else { 0 };
            gift - if let PostingKind::Sale(id) = posting.kind {
                state.order(id).unwrap().imported_debt.unwrap_or(0)
            } else {
                0
            }
        });
        let debts = money.change.refunds + money.change.gifts - money.change.invoices - brought_along.sum::<i64>();
        let explained = total.takings() - total.imported + total.donations - money.losses + money.rounding + debts;
        views.extend([
            ("the months' takings", of_months(MonthFigures::takings), total.takings()),
            ("the months' VAT", of_months(MonthFigures::tax), total.tax),
            ("the months' donations", of_months(|month| month.donations.unwrap_or(0)), total.donations),
            ("the months' net receipts", of_months(MonthFigures::net_receipts), received - total.donations),
            ("the journal's VAT", lines.iter().filter_map(|line| line.taxed).map(|sum| sum.tax).sum(), total.tax),
            ("the journal's donations", donated.sum(), total.donations),
            ("the money", received, explained),
        ]);
        views
    }

    pub(crate) fn assert_one_calculation(&self) {
        for (what, one, other) in self.views_of_the_books() {
            assert_eq!(one, other, "{what}");
        }
    }
}

#[test]
fn the_vat_of_taxed_vouchers_counts_in_every_grouping() {
    let mut office = BoxOffice::new();
    office.tax_gifts_at(Some(700));
    office.sell_gift("PRESENT", 5_000, all_by(Cash)).unwrap();
    office.sell(1, paying(&[(Gift, Some(3_333), "PRESENT"), (Cash, None, "")])).unwrap();
    office.assert_one_calculation();
    // 3.27 on the voucher, and on the ticket 3.11 less the 2.18 that the voucher has paid.
    let total = office.report(GroupBy::Event).total;
    assert_eq!((total.takings(), total.gifts, total.tax), (TICKET_PRICE, 1_667, 327 + 311 - 218));
}
