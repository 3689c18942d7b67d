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

fn figure_cells(sums: &FiguresJson, currency: Currency) -> impl Iterator<Item = Cell> {
    let amounts = [sums.sold, sums.refunded, sums.takings, sums.online, sums.fees, sums.discounts, sums.tax, sums.net];
    let amounts = amounts.map(|amount| Cell::Money(Money { amount, currency }));
    let counts = [sums.tickets, sums.free, sums.returned].map(Cell::Count);
    [Cell::Text(currency.to_string())].into_iter().chain(counts).chain(amounts)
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

/// A report for the first and last of `days`. Its rows are followed by the money in and out, and the balances.
pub(super) fn report(report: &ReportJson, days: [Option<Date>; 2], locale: Locale) -> Table {
    let texts = locale.labels();
    let by = GroupBy::from(report.by);
    let occupancy_columns = if by == GroupBy::Showtime { 4 } else { 0 };
    let sums = [
        texts.currency,
        texts.tickets,
        texts.free_tickets,
        texts.tickets_refunded,
        texts.sales,
        texts.refunds,
        texts.takings,
        texts.online,
        texts.fees,
        texts.discounts,
        texts.tax,
        texts.net,
        texts.log_index,
    ];
    let month = &locale.texts.month;
    let has_gifts = report.sections.iter().flat_map(|s| &s.rows).any(|row| row.figures.taxed_gift_vouchers != 0);
    let has_exchanges = report.sections.iter().any(|s| s.total.exchanged_in + s.total.exchanged_out > 0);
    let exchange_columns = if has_exchanges { 3 } else { 0 };
    let figures = || report.sections.iter().flat_map(|section| &section.rows).map(|row| &row.figures);
    let line_columns = if figures().any(|sums| sums.extras.or(sums.donations).is_some()) { 2 } else { 0 };
    let has_memberships = figures().any(|sums| sums.memberships.is_some());
    // Payments have a column of their own, so that they never end up in a sum of the takings.
    let has_payments = report.sections.iter().any(|section| section.payments.is_some());
    let columns: Vec<&str> = [labels::grouping_label(by, locale)]
        .into_iter()
        .chain([texts.date, texts.capacity, texts.valid_tickets, texts.admitted].into_iter().take(occupancy_columns))
        .chain(sums)
        .chain([month.from, month.until, month.time_zone])
        .chain(has_gifts.then_some(month.taxed_gifts))
        .chain(has_payments.then_some(texts.amount))
        .chain([texts.exchanged_in, texts.exchanged_out, texts.exchanges].into_iter().take(exchange_columns))
        .chain([texts.extras, texts.donations].into_iter().take(line_columns))
        .chain(has_memberships.then_some(texts.memberships))
        .collect();
    let context = || {
        let days = days.map(|day| day.map_or(Cell::Empty, |day| Cell::DateTime(day.to_string())));
        [Cell::Count(report.index.cast_signed())].into_iter().chain(days).chain([Cell::Text(report.time_zone.clone())])
    };
    let mut rows: Vec<Vec<Cell>> = Vec::new();
    for section in &report.sections {
        let money = |amount| Cell::Money(Money { amount, currency: section.currency });
        let figures = section.rows.iter().map(|row| (Some(row), &row.figures));
        for (row, sums) in figures.chain([(None, &section.total)]) {
            let name = row.map_or_else(|| Cell::Text(texts.total.to_owned()), |row| name_cell(row, by));
            let cells = [name].into_iter().chain(occupancy_cells(row).into_iter().take(occupancy_columns));
            let gifts = has_gifts.then(|| money(sums.taxed_gift_vouchers));
            let exchanges = [Cell::Count(sums.exchanged_in), Cell::Count(sums.exchanged_out), money(sums.exchanged)];
            let optional = gifts
                .into_iter()
                .chain(has_payments.then_some(Cell::Empty))
                .chain(exchanges.into_iter().take(exchange_columns))
                .chain([sums.extras, sums.donations].map(|sum| money(sum.unwrap_or(0))).into_iter().take(line_columns))
                .chain(has_memberships.then(|| money(sums.memberships.unwrap_or(0))));
            rows.push(cells.chain(figure_cells(sums, section.currency)).chain(context()).chain(optional).collect());
        }
    }
    let empty = |count| std::iter::repeat_with(|| Cell::Empty).take(count);
    for section in &report.sections {
        let currency = section.currency;
        for (name, amount) in section.payments.iter().flat_map(|payments| money_rows(payments, locale)) {
            let cells = [Cell::Text(name)].into_iter().chain(empty(occupancy_columns));
            let cells = cells.chain([Cell::Text(currency.to_string())]).chain(empty(sums.len() - 2)).chain(context());
            let cells = cells.chain(empty(usize::from(has_gifts)));
            rows.push(
                cells
                    .chain([Cell::Money(Money { amount, currency })])
                    .chain(empty(exchange_columns + line_columns))
                    .collect(),
            );
        }
    }
    Table { locale, columns, rows }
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
