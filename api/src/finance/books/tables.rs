//! Reports and the journal as tables for a spreadsheet.

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::finance::books::ledger::PostingId;
use booking::finance::books::report::{GroupBy, Payments};
use booking::finance::money::{Currency, Money};
use booking::ids::OrganizationId;
use booking::limits::DAY_MS;
use documents::accounting::journal::Journal;
use documents::excel::ExcelWriter;
use documents::spreadsheet::{Cell, Locale, Table};
use documents::{labels, time};
use futures_util::{StreamExt as _, stream};
use jiff::civil::Date;

use super::period::Period;
use super::reports::{FiguresJson, ReportJson, RowJson};
use crate::http::problem::{Kind, Problem};

/// The most lines of a journal as an Excel file, which may have to be built in memory; a longer export is rejected.
const EXCEL_LINES_MAX: u32 = 250_000;

/// How much of a journal in CSV is written at a time.
const CHUNK_BYTES: usize = 32 * 1024;

/// A row of a report's table: a group, the total, or money that came in or went out.
struct Line<'a> {
    name: Cell,
    currency: Currency,
    group: Option<&'a RowJson>,
    figures: Option<&'a FiguresJson>,
    /// Payments have a column of their own, so that they never end up in a sum of the takings.
    payment: Option<i64>,
}

struct Column {
    heading: &'static str,
    is_shown: bool,
    cell: Cell,
}

impl Line<'_> {
    /// Every column with its cell in this line. A column is in the table if any line shows it.
    fn columns(self, report: &ReportJson, days: [Option<Date>; 2], locale: Locale) -> Vec<Column> {
        let Self { name, currency, group, figures, payment } = self;
        let (texts, month) = (locale.labels(), &locale.texts.month);
        let FiguresJson {
            tickets,
            free,
            returned,
            sold,
            refunded,
            exchanged_in,
            exchanged_out,
            exchanged,
            written_off,
            takings,
            online,
            imported,
            fees,
            discounts,
            tax,
            levies,
            net,
            taxed_gift_vouchers,
            extras,
            memberships,
            donations,
        } = figures.copied().unwrap_or_default();
        let cash = |amount| Cell::Money(Money { amount, currency });
        let money = |amount| figures.map_or(Cell::Empty, |_| cash(amount));
        let count = |count| figures.map_or(Cell::Empty, |_| Cell::Count(count));
        let [from, until] = days.map(|day| day.map_or(Cell::Empty, |day| Cell::DateTime(day.to_string())));
        let [start, capacity, valid, admitted] = occupancy_cells(group);
        let by = GroupBy::from(report.by);
        let has_showtimes = by == GroupBy::Showtime;
        let has_exchanges = exchanged_in + exchanged_out > 0;
        let has_lines = extras.or(donations).is_some();
        let columns = [
            (labels::grouping_label(by, locale), true, name),
            (texts.date, has_showtimes, start),
            (texts.capacity, has_showtimes, capacity),
            (texts.valid_tickets, has_showtimes, valid),
            (texts.admitted, has_showtimes, admitted),
            (texts.currency, true, Cell::Text(currency.to_string())),
            (texts.tickets, true, count(tickets)),
            (texts.free_tickets, true, count(free)),
            (texts.tickets_refunded, true, count(returned)),
            (texts.sales, true, money(sold)),
            (texts.refunds, true, money(refunded)),
            (texts.takings, true, money(takings)),
            (texts.online, true, money(online)),
            (texts.fees, true, money(fees)),
            (texts.discounts, true, money(discounts)),
            (texts.tax, true, money(tax)),
            (texts.net, true, money(net)),
            (texts.log_index, true, Cell::Count(report.index.cast_signed())),
            (month.from, true, from),
            (month.until, true, until),
            (month.time_zone, true, Cell::Text(report.time_zone.clone())),
            (texts.amount, payment.is_some(), payment.map_or(Cell::Empty, cash)),
            (texts.exchanged_in, has_exchanges, count(exchanged_in)),
            (texts.exchanged_out, has_exchanges, count(exchanged_out)),
            (texts.exchanges, has_exchanges, money(exchanged)),
            (texts.extras, has_lines, money(extras.unwrap_or(0))),
            (texts.donations, has_lines, money(donations.unwrap_or(0))),
            (texts.memberships, memberships.is_some(), money(memberships.unwrap_or(0))),
            (month.taxed_gifts, taxed_gift_vouchers != 0, money(taxed_gift_vouchers)),
            (texts.written_off, written_off != 0, money(written_off)),
            (month.levies, levies != 0, money(levies)),
            (month.imported, imported != 0, money(imported)),
        ];
        columns.into_iter().map(|(heading, is_shown, cell)| Column { heading, is_shown, cell }).collect()
    }
}

/// The cells for a showtime's start time, capacity, valid tickets and admissions.
fn occupancy_cells(row: Option<&RowJson>) -> [Cell; 4] {
    let details =
        row.and_then(|row| Some((time::format_wall_time(row.starts_at?.0, row.zone.as_deref()?), row.house.as_ref()?)));
    details.map_or([const { Cell::Empty }; 4], |(moment, occupancy)| {
        let [places, sold, admitted] =
            [occupancy.places, occupancy.sold, occupancy.admitted].map(|count| Cell::Count(count.into()));
        [Cell::DateTime(moment), places, sold, admitted]
    })
}

fn blank_line(currency: Currency) -> Line<'static> {
    Line { name: Cell::Empty, currency, group: None, figures: None, payment: None }
}

/// The groups and totals, followed by the money in and out, and the balances.
fn lines(report: &ReportJson, locale: Locale) -> Vec<Line<'_>> {
    let mut lines = Vec::new();
    for section in &report.sections {
        for row in &section.rows {
            let name = name_cell(row, report.by.into());
            lines.push(Line { name, group: Some(row), figures: Some(&row.figures), ..blank_line(section.currency) });
        }
        let name = Cell::Text(locale.labels().total.to_owned());
        lines.push(Line { name, figures: Some(&section.total), ..blank_line(section.currency) });
    }
    for section in &report.sections {
        for (name, amount) in section.payments.iter().flat_map(|payments| money_rows(payments, locale)) {
            lines.push(Line { name: Cell::Text(name), payment: Some(amount), ..blank_line(section.currency) });
        }
    }
    lines
}

/// A report for the first and last of `days`.
pub(super) fn report(report: &ReportJson, days: [Option<Date>; 2], locale: Locale) -> Table {
    let rows: Vec<_> = lines(report, locale).into_iter().map(|line| line.columns(report, days, locale)).collect();
    // A report without rows has its headings too.
    let mut head = blank_line(Currency::EUR).columns(report, days, locale);
    for row in &rows {
        head.iter_mut().zip(row).for_each(|(column, own)| column.is_shown |= own.is_shown);
    }
    let cells = |row: Vec<Column>| {
        row.into_iter().zip(&head).filter(|(_, column)| column.is_shown).map(|(own, _)| own.cell).collect()
    };
    let rows = rows.into_iter().map(cells).collect();
    Table { locale, columns: head.iter().filter(|column| column.is_shown).map(|column| column.heading).collect(), rows }
}

fn name_cell(row: &RowJson, by: GroupBy) -> Cell {
    match row.key.parse() {
        Ok(rate) if by == GroupBy::Tax => Cell::Rate(rate),
        _ if by == GroupBy::Day => Cell::DateTime(row.name.clone()),
        _ => Cell::Text(row.name.clone()),
    }
}

/// The money that came in and went out, and the balances, each with its label.
fn money_rows(payments: &Payments, locale: Locale) -> Vec<(String, i64)> {
    let (texts, month) = (locale.labels(), &locale.texts.month);
    let mut rows = Vec::new();
    for flow in &payments.flows {
        let method = labels::method_label(flow.method, locale);
        rows.push((format!("{}: {method}", month.received), flow.received));
        rows.push((format!("{}: {method}", month.paid_back), -flow.paid_out));
    }
    let others = [
        (texts.cash_rounding, payments.rounding),
        (texts.cash_movement, payments.movements),
        (month.floats, payments.floats),
        (texts.till_difference, payments.differences),
        (month.card_differences, payments.card_differences),
        (month.chargebacks, payments.chargebacks),
        (month.provider_fees, payments.provider_fees),
        (month.payouts, payments.provider_payouts),
    ];
    rows.extend(others.into_iter().filter(|(_, amount)| *amount != 0).map(|(name, amount)| (name.to_owned(), amount)));
    let Payments { owed, change, .. } = payments;
    for (name, closing, change) in [
        (texts.refunds_due, owed.refunds, change.refunds),
        (month.gift_vouchers, owed.gifts, change.gifts),
        (month.receivables, owed.invoices, change.invoices),
    ] {
        rows.push((format!("{}: {name}", month.opening), closing - change));
        rows.push((format!("{}: {name}", month.closing), closing));
    }
    rows
}

/// The journal of a period, read from a copy of the state.
pub(super) struct JournalExport {
    pub(super) state: State,
    pub(super) organization: OrganizationId,
    pub(super) index: u64,
    pub(super) period: Period,
    pub(super) locale: Locale,
}

impl JournalExport {
    fn journal(&self) -> Journal<'_> {
        let Self { organization, index, locale, .. } = *self;
        Journal { state: &self.state, organization, index, locale, zone: &self.period.zone_name }
    }

    fn empty_table(&self) -> Table {
        Table { locale: self.locale, columns: Journal::columns(self.locale), rows: Vec::new() }
    }

    pub(super) fn excel(&self) -> Result<Vec<u8>, Problem> {
        let mut excel = ExcelWriter::with_temporary_file(&Journal::columns(self.locale))?;
        self.journal().try_for_each(self.period.time_ms.clone(), |journal, id, posting| {
            excel.add_rows(&journal.rows(id, posting))?;
            if excel.rows() > EXCEL_LINES_MAX {
                return Err(Kind::RuleViolated.detail(format!(
                    "the journal for this period has more than {EXCEL_LINES_MAX} lines: export it as CSV, or in \
                     shorter periods"
                )));
            }
            Ok(())
        })?;
        Ok(excel.finish()?)
    }

    /// The CSV of the postings that follow `after`, and the last posting in it; `None` at the end.
    fn chunk(&self, after: Option<PostingId>) -> Option<(String, PostingId)> {
        let time_ms = after.map_or(self.period.time_ms.start, |id| id.at_ms)..self.period.time_ms.end;
        let postings = self.state.postings(self.organization, time_ms, self.index);
        let (mut text, mut last) = (String::new(), None);
        for (id, posting) in postings.skip_while(|(id, _)| Some(*id) <= after) {
            text.extend(self.journal().rows(id, posting).iter().map(|row| self.locale.csv_row(row)));
            last = Some(id);
            if text.len() >= CHUNK_BYTES {
                break;
            }
        }
        Some((text, last?))
    }

    /// Streams the journal as CSV, so that memory does not grow with the period.
    pub(super) fn stream(self, name: &str) -> Response {
        let head = self.empty_table().csv();
        let rest = stream::try_unfold((Box::new(self), None), |(mut export, after)| async move {
            // A fast client must not starve other requests on this thread.
            tokio::task::yield_now().await;
            let chunk = raft::check_archive_reads_sync(|| export.chunk(after))?;
            // Within a day, the next chunk would read the same orders again.
            if chunk.as_ref().map(|(_, last)| last.at_ms / DAY_MS) != after.map(|id| id.at_ms / DAY_MS) {
                export.state.trim_archive_cache();
            }
            Ok::<_, raft::Error>(chunk.map(|(text, last)| (text, (export, Some(last)))))
        });
        let headers = [
            (header::CONTENT_TYPE, "text/csv; charset=utf-8; header=present".to_owned()),
            (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}.csv\"")),
            (header::CACHE_CONTROL, "no-store".to_owned()),
        ];
        (headers, Body::from_stream(stream::iter([Ok(head)]).chain(rest))).into_response()
    }
}
