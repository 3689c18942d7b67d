//! Month ends, gift vouchers that are taxed when sold, and orders that count with several payment methods.

use booking::catalogue::ShowtimeState;
use booking::catalogue::prices::Tax;
use booking::command::rejection::Conflict;
use booking::command::{CloseMonth, SetAccounting};
use booking::finance::books::accounting::{AccountingSettings, DatevSettings};
use booking::finance::books::double_entry::Account;
use booking::finance::books::month_report::{MonthFigures, MonthReport, RollForward};
use booking::finance::books::months::{Month, MonthPeriod};
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::books::tenders::Method::{Card, Cash, Gift, Invoice, Transfer};
use booking::finance::money::Currency;
use booking::limits::DAY_MS;
use booking::{Command, RULES_VERSION, Rejection};

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

/// These tests have months of 30 days, counted from 1970.
pub(crate) const MONTH_MS: u64 = 30 * DAY_MS;
const TICKET_NET: i64 = 4_500 - 294;
const FEE_NET: i64 = 253 - 17;

impl BoxOffice {
    pub(crate) fn this_month(&self) -> Month {
        Month(u32::try_from(self.fixture.now_ms / MONTH_MS).unwrap())
    }

    pub(crate) fn month_report(&self, month: Month) -> MonthReport {
        let starts_at_ms = u64::from(month.0) * MONTH_MS;
        let period = MonthPeriod { month, zone: "UTC".into(), starts_at_ms, ends_at_ms: starts_at_ms + MONTH_MS };
        self.fixture.state.month_report(SHOP, period)
    }

    pub(crate) fn month_figures(&self, month: Month) -> MonthFigures {
        self.month_report(month).sections.remove(&Currency::EUR).unwrap_or_default()
    }

    pub(crate) fn close_month(&mut self, report: MonthReport) -> Result<(), Rejection> {
        self.apply(Command::CloseMonth(CloseMonth { organization: SHOP, report }.into())).map(drop)
    }

    pub(crate) fn play_in(&mut self, month: Month) {
        self.update_showtime(SHOW, |details| details.starts_at_ms = u64::from(month.next().0) * MONTH_MS - 1);
    }

    pub(crate) fn tax_gifts_at(&mut self, gift_tax_rate: Option<u32>) {
        let settings = AccountingSettings { zone: "UTC".into(), gift_tax_rate, datev: DatevSettings::default() };
        self.apply(Command::SetAccounting(SetAccounting { organization: SHOP, settings }.into())).unwrap();
    }

    /// The tax so far, on which the report and the month end must agree.
    fn tax(&self) -> i64 {
        let tax = self.report(GroupBy::Tax).total.tax;
        assert_eq!(self.month_figures(self.this_month()).tax(), tax);
        tax
    }
}

#[test]
fn months_close_when_over_in_order_and_with_their_tills_closed() {
    let mut office = BoxOffice::new();
    let first = office.this_month();
    let till = office.open_till("Foyer", 0, 1).unwrap().id;
    let stale = office.month_report(first);
    office.sell(1, all_by(Card)).unwrap();
    assert_eq!(office.close_month(office.month_report(first)), Err(Conflict::MonthNotOver.into()));
    office.advance(3 * MONTH_MS);
    assert_eq!(office.close_month(office.month_report(first)), Err(Conflict::MonthHasOpenTills.into()));
    office.close_till(till, 0, None, "").unwrap();
    assert_eq!(office.close_month(stale), Err(Conflict::MonthChanged.into()));
    office.close_month(office.month_report(first)).unwrap();
    for month in [first, first.next().next()] {
        assert_eq!(office.close_month(office.month_report(month)), Err(Conflict::MonthOutOfOrder.into()));
    }
    office.close_month(office.month_report(first.next())).unwrap();
}

#[test]
fn balances_carry_over_and_a_postponement_counts_in_the_open_month() {
    let mut office = BoxOffice::new();
    let (first, second) = (office.this_month(), office.this_month().next());
    office.play_in(first);
    let order = office.sell(3, all_by(Card)).unwrap();
    office.refund(&order, &[0], false).unwrap();
    office.sell(1, all_by(Invoice)).unwrap();
    office.sell_gift("GIFT-1", 5_000, all_by(Cash)).unwrap();
    office.advance(MONTH_MS);
    let closed = office.month_figures(first);
    assert_eq!(closed.deferred, RollForward { opening: 0, added: 3 * TICKET_NET, released: 3 * TICKET_NET });
    assert_eq!((closed.net_receipts(), closed.earned()), (3 * TICKET_PRICE + 5_000, 3 * (TICKET_NET + FEE_NET)));
    office.close_month(office.month_report(first)).unwrap();

    office.play_in(second.next());
    assert_eq!(office.fixture.state.closed_month(SHOP, first).unwrap().report.sections[&Currency::EUR], closed);
    let next = office.month_figures(second);
    assert_eq!(next.deferred, RollForward { opening: 0, added: 0, released: -3 * TICKET_NET });
    assert_eq!([next.gifts, next.refunds, next.receivables].map(|b| b.opening), [5_000, TICKET_PRICE, TICKET_PRICE]);
    assert_eq!(office.month_figures(second.next()).earned(), 3 * TICKET_NET);
}

#[test]
fn a_single_purpose_voucher_is_taxed_once_at_the_rate_it_was_sold_with() {
    let mut office = BoxOffice::new();
    office.sell_gift("PLAIN", 5_000, all_by(Card)).unwrap();
    office.tax_gifts_at(Some(700));
    office.sell_gift("TAXED-1", 10_000, all_by(Card)).unwrap();
    office.sell_gift("TAXED-2", 1_111, all_by(Card)).unwrap();
    office.tax_gifts_at(None);
    let at_sale = 654 + 73;
    assert_eq!(office.tax(), at_sale);

    let order = office.sell(2, paying(&[(Gift, Some(1_111), "TAXED-2"), (Gift, None, "TAXED-1")])).unwrap();
    assert_eq!(office.tax(), at_sale, "spending it adds nothing");
    office.refund(&order, &[0], false).unwrap();
    assert_eq!(office.tax(), at_sale, "nor does a refund to it");
    office.sell(1, paying(&[(Gift, Some(2_000), "TAXED-1"), (Card, None, "")])).unwrap();
    assert_eq!(office.tax(), at_sale + 180, "only the part paid by card is taxed");
    office.sell(1, paying(&[(Gift, None, "PLAIN")])).unwrap();
    assert_eq!(office.tax(), at_sale + 180 + 311, "an older voucher is taxed when it is spent");
}

#[test]
fn a_split_order_counts_with_each_payment_method() {
    let mut office = BoxOffice::new();
    office.sell(2, paying(&[(Card, Some(6_001), ""), (Cash, None, "")])).unwrap();
    office.sell(1, all_by(Cash)).unwrap();
    let report = office.report(GroupBy::Method);
    let rows: Vec<_> = report.rows.iter().map(|(key, row)| (key.clone(), row.takings(), row.tickets)).collect();
    assert_eq!(rows, [(RowKey::Method(Cash), 3 * TICKET_PRICE - 6_001, 1), (RowKey::Method(Card), 6_001, 2)]);
    assert_eq!(report.rows.values().map(|row| row.tax).sum::<i64>(), report.total.tax);
}

#[test]
fn months_are_parsed_strictly() {
    assert_eq!("2026-12".parse::<Month>().unwrap().next().to_string(), "2027-01");
    for text in ["2026-13", "2026-00", "2026-1", "+2026-01", "1969-12", "2026-12-01", ""] {
        assert!(text.parse::<Month>().is_err(), "{text}");
    }
}

#[test]
fn a_credit_with_an_open_question_is_not_dealt_with() {
    let mut office = BoxOffice::new();
    office.enable_transfers(25);
    let order = office.sell(1, all_by(Invoice)).unwrap().id;
    office.pay_invoice(order, paying(&[(Transfer, Some(3_000), "")])).unwrap();
    office.import(vec![bank_credit(1, 300, &[order]), bank_credit(2, 500, &[])]);
    assert_eq!(office.month_report(office.this_month()).checks.undecided_credits, 2);
}

#[test]
fn a_performance_that_was_not_played_earns_only_its_fees() {
    for state in [ShowtimeState::Postponed, ShowtimeState::Cancelled] {
        let mut office = BoxOffice::new();
        let month = office.this_month();
        office.play_in(month);
        office.sell(2, all_by(Card)).unwrap();
        office.update_showtime(SHOW, |details| details.state = state);
        let figures = office.month_figures(month);
        assert_eq!((figures.earned(), figures.deferred.closing()), (2 * FEE_NET, 2 * TICKET_NET));
    }
}

#[test]
fn a_levy_is_not_vat_except_in_a_month_that_was_closed_so() {
    let mut office = BoxOffice::with_rules(9);
    let (first, second) = (office.this_month(), office.this_month().next());
    office.play_in(second.next());
    office.reprice(SHOW, |prices| {
        (prices.tiers[0].types[0].price, prices.tiers[0].fees) = (11_200, 0);
        prices.taxes.insert(0, Tax { name: "City levy".into(), rate: 500, ..prices.taxes[0].clone() });
    });
    office.sell(1, all_by(Card)).unwrap();
    office.advance(MONTH_MS);
    office.sell(1, all_by(Card)).unwrap();
    office.close_month(office.month_report(first)).unwrap();
    office.fixture.must(Command::RaiseRulesVersion(RULES_VERSION));

    let figures = office.month_figures(second);
    assert_eq!((figures.tickets[0].rate, figures.tax(), figures.details.unwrap().levies), (700, 700, 500));
    assert_eq!(figures.deferred.closing(), 20_000);
    let state = &office.fixture.state;
    let entries = state.postings(SHOP, 0..u64::MAX, u64::MAX).map(|(id, posting)| state.entry_lines(id, posting));
    let has_levy: Vec<bool> = entries.map(|lines| lines.iter().any(|line| line.account == Account::Levies)).collect();
    assert_eq!(has_levy, [false, true]);
}
