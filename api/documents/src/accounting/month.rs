//! A month's download: a ZIP file with its summary, journal, invoices and till closings.

use std::io::{Cursor, Write as _};
use std::sync::mpsc::{Receiver, sync_channel};

use booking::State;
use booking::finance::books::accounting::DatevSettings;
use booking::finance::books::invoices::Invoice;
use booking::finance::books::month_report::{MonthFigures, MonthReport};
use booking::finance::books::tenders::Method;
use booking::finance::books::tills::Till;
use booking::finance::money::{Currency, Money};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::datev::Batch;
use super::journal::Journal;
use crate::excel::{COMPRESSION_LEVEL, ExcelWriter, XlsxError};
use crate::fonts::Fonts;
use crate::spreadsheet::{Cell, Locale, Table};
use crate::{invoice, labels, time};

/// An Excel file may have to be built in memory, so a longer journal continues in another file.
const EXCEL_ROWS_MAX: u32 = 100_000;
/// Rows are passed to the thread that writes the Excel files this many at a time.
const BATCH_ROWS: usize = 500;
const BATCHES_AHEAD: usize = 8;

#[derive(Debug, thiserror::Error)]
pub enum ArchiveError {
    #[error(transparent)]
    Zip(#[from] zip::result::ZipError),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error(transparent)]
    Excel(#[from] XlsxError),
    #[error("cannot write an invoice as a PDF: {0}")]
    Pdf(String),
}

/// The rows of the summary in one currency, as heading, label and amount.
fn summary_rows(figures: &MonthFigures, zone: &str, locale: Locale) -> Vec<(String, String, i64)> {
    let (texts, month) = (locale.labels(), &locale.texts.month);
    let mut rows = Vec::new();
    let mut add = |heading: &str, amounts: &[(&str, i64)]| {
        rows.extend(amounts.iter().map(|(label, amount)| (heading.to_owned(), (*label).to_owned(), *amount)));
    };
    add(
        texts.total,
        &[
            (month.net_receipts, figures.net_receipts()),
            (month.earned, figures.earned()),
            (texts.tax, figures.tax()),
            (texts.takings, figures.takings()),
        ],
    );
    for flow in &figures.flows {
        let (received, paid_back) = ((month.received, flow.received), (month.paid_back, -flow.paid_out));
        add(
            labels::method_label(flow.method, locale),
            &[received, paid_back, (month.net_receipts, received.1 + paid_back.1)],
        );
    }
    for (name, balance) in [
        (month.deferred_revenue, figures.deferred),
        (month.gift_vouchers, figures.gifts),
        (texts.refunds_due, figures.refunds),
        (month.receivables, figures.receivables),
    ] {
        add(name, &[(month.opening, balance.opening), (month.added, balance.added)]);
        add(name, &[(month.released, -balance.released), (month.closing, balance.closing())]);
    }
    for (name, sums) in [
        (texts.tickets, &*figures.tickets),
        (texts.fees, &figures.fees),
        (texts.extras, figures.extras()),
        (texts.memberships, figures.memberships()),
        (month.taxed_gifts, &figures.taxed_gifts),
    ] {
        for sum in sums {
            let amounts = [(texts.net, sum.gross - sum.tax), (texts.tax, sum.tax), (month.gross, sum.gross)];
            add(&format!("{name} {}", locale.rate(sum.rate)), &amounts);
        }
    }
    add(texts.till, &[(texts.cash_rounding, figures.rounding), (texts.cash_movement, figures.movements)]);
    add(texts.till, &[(month.floats, figures.floats), (texts.till_difference, figures.cash_differences)]);
    add(texts.till, &[(month.card_differences, figures.card_differences)]);
    let online = figures.flows.iter().find(|flow| flow.method == Method::Online);
    let provider = [
        (month.opening, figures.provider_opening),
        (month.received, online.map_or(0, |flow| flow.received)),
        (month.paid_back, online.map_or(0, |flow| -flow.paid_out)),
        (month.chargebacks, figures.chargebacks),
        (month.provider_fees, figures.provider_fees),
        (month.payouts, figures.provider_payouts),
        (month.closing, figures.provider_closing()),
    ];
    add(month.provider, &provider);
    for payout in &figures.payouts {
        let status = if payout.received_at_ms.is_some() { month.on_statement } else { month.not_on_statement };
        let day: String = time::format_local(payout.at_ms, zone).chars().take(10).collect();
        add(month.payouts, &[(&format!("{day} {}: {status}", payout.reference), payout.amount)]);
    }
    let details = figures.details.unwrap_or_default();
    for (heading, amount) in [
        (month.prepaid_memberships, figures.prepaid_memberships.unwrap_or(0)),
        (texts.donations, figures.donations.unwrap_or(0)),
        (month.levies, details.levies),
        (month.imported, details.imported),
        (month.unconfirmed, details.unconfirmed),
        (month.bank_difference, figures.bank_difference().unwrap_or(0)),
        (month.provider_difference, details.provider_difference.unwrap_or(0)),
    ] {
        if amount != 0 {
            add(heading, &[(texts.total, amount)]);
        }
    }
    rows
}

fn money(currency: Currency, amounts: impl IntoIterator<Item = i64>) -> impl Iterator<Item = Cell> {
    let amounts = amounts.into_iter().map(move |amount| Cell::Money(Money { amount, currency }));
    [Cell::Text(currency.to_string())].into_iter().chain(amounts)
}

fn summary(report: &MonthReport, locale: Locale) -> Table {
    let (texts, period) = (locale.labels(), &report.period);
    let columns = vec![locale.texts.month.month, texts.account, texts.description, texts.currency, texts.amount];
    let mut rows = Vec::new();
    for (currency, figures) in &report.sections {
        for (heading, label, amount) in summary_rows(figures, &period.zone, locale) {
            let names = [format!("{} ({})", period.month, period.zone), heading, label].map(Cell::Text);
            rows.push(names.into_iter().chain(money(*currency, [amount])).collect());
        }
    }
    Table { locale, columns, rows }
}

/// One row for each tax rate of each invoice. An invoice's first row also has its rounding and its total.
fn invoice_list(state: &State, invoices: &[&Invoice], zone: &str, locale: Locale) -> Table {
    let (texts, month) = (locale.labels(), &locale.texts.month);
    let names = [month.invoice_number, texts.date, texts.entry_type, month.corrects, texts.order, month.customer];
    let sums = [texts.tax_rate, texts.currency, texts.net, texts.tax, month.gross];
    let last = [locale.texts.invoice.rounding, texts.total, texts.booking_reference];
    let rows = invoices.iter().flat_map(|invoice| {
        invoice.taxes.iter().enumerate().map(move |(nth, sum)| {
            let cells = [
                Cell::Text(invoice.number()),
                Cell::DateTime(time::format_wall_time(invoice.issued_at_ms, zone)),
                Cell::Text(if invoice.corrects.is_some() { texts.credit_note } else { texts.invoice }.to_owned()),
                Cell::Text(invoice.corrects.as_deref().unwrap_or_default().to_owned()),
                Cell::Text(invoice.order.to_string()),
                Cell::Text(invoice.buyer.name.to_string()),
                Cell::Rate(sum.rate),
            ];
            let currency = invoice.currency;
            let once = |amount| if nth == 0 { Cell::Money(Money { amount, currency }) } else { Cell::Empty };
            let amounts = money(currency, [sum.gross - sum.tax, sum.tax, sum.gross]);
            let totals = [invoice.rounding(), invoice.total()].map(once);
            let reference = state.booking_reference(invoice.order);
            let reference = reference.map_or(Cell::Empty, |reference| Cell::Text(reference.to_string()));
            cells.into_iter().chain(amounts).chain(totals).chain([reference]).collect()
        })
    });
    Table { locale, columns: names.into_iter().chain(sums).chain(last).collect(), rows: rows.collect() }
}

fn closing_list(tills: &[&Till], zone: &str, locale: Locale) -> Table {
    let (texts, month) = (locale.labels(), &locale.texts.month);
    let names = [month.closing_number, texts.till, texts.person, month.from, month.until, texts.currency, month.float];
    let cash = [texts.cash, month.expected, month.counted, texts.till_difference, month.next_float, texts.card];
    let columns = names.into_iter().chain(cash).chain([month.terminal, month.reason]).collect();
    let rows = tills.iter().filter_map(|till| {
        let closing = till.closing.as_ref()?;
        let taken = |method| {
            let flows = till.totals.flows.iter().filter(|flow| flow.method == method);
            flows.map(|flow| flow.received - flow.paid_out).sum::<i64>()
        };
        let names = [
            super::journal::closing_number(closing),
            Cell::Text(till.desk.to_string()),
            Cell::Text(till.clerk_name.to_string()),
            Cell::DateTime(time::format_wall_time(till.opened_at_ms, zone)),
            Cell::DateTime(time::format_wall_time(closing.at_ms, zone)),
        ];
        let (expected, difference) = (till.expected_cash(), closing.difference);
        let cash = [till.float, taken(Method::Cash), expected, expected + difference, difference, closing.next_float];
        let amounts = money(till.currency, cash.into_iter().chain([taken(Method::Card)]));
        let terminal = closing.terminal.map(|amount| Cell::Money(Money { amount, currency: till.currency }));
        let reasons: [&str; 2] = [&closing.reason, closing.card_reason.as_deref().unwrap_or_default()];
        let reasons: Vec<&str> = reasons.into_iter().filter(|reason| !reason.is_empty()).collect();
        let rest = [terminal.unwrap_or(Cell::Empty), Cell::Text(reasons.join("; "))];
        Some(names.into_iter().chain(amounts).chain(rest).collect())
    });
    Table { locale, columns, rows: rows.collect() }
}

pub struct MonthArchive<'a> {
    pub journal: Journal<'a>,
    pub report: &'a MonthReport,
    pub datev: &'a DatevSettings,
    pub fonts: &'a Fonts,
    /// The end of each file's name: the month, and a mark if it is a draft.
    pub name: &'a str,
    pub created_at_ms: u64,
}

struct Archive(ZipWriter<Cursor<Vec<u8>>>);

impl Archive {
    fn start(&mut self, name: &str) -> Result<(), ArchiveError> {
        let options = SimpleFileOptions::DEFAULT.compression_method(CompressionMethod::Deflated);
        Ok(self.0.start_file(name, options.compression_level(Some(COMPRESSION_LEVEL.into())))?)
    }

    fn add(&mut self, name: &str, bytes: &[u8]) -> Result<(), ArchiveError> {
        self.start(name)?;
        Ok(self.0.write_all(bytes)?)
    }

    fn add_table(&mut self, name: &str, table: &Table) -> Result<(), ArchiveError> {
        self.add(&format!("{name}.csv"), table.csv().as_bytes())?;
        self.add(&format!("{name}.xlsx"), &table.xlsx()?)
    }
}

impl MonthArchive<'_> {
    pub fn write(&self) -> Result<Vec<u8>, ArchiveError> {
        let Self { journal, report, name, created_at_ms, .. } = *self;
        let Journal { state, organization, locale, zone, .. } = journal;
        let mut archive = Archive(ZipWriter::new(Cursor::new(Vec::new())));
        archive.add_table(&format!("summary-{name}"), &summary(report, locale))?;
        self.add_journals(&mut archive)?;
        for &currency in report.sections.keys() {
            let batch = Batch { journal, report, settings: self.datev, currency, created_at_ms };
            if let Some(obstacle) = batch.obstacle() {
                archive.add(&format!("no-DATEV-file-{name}-{currency}.txt"), obstacle.as_bytes())?;
            } else {
                archive.start(&format!("EXTF_Buchungsstapel_{name}_{currency}.csv"))?;
                batch.write(&mut archive.0)?;
            }
        }
        let mut tills: Vec<&Till> = state.tills_of_month(organization, &report.period).collect();
        tills.reverse();
        archive.add_table(&format!("till-closings-{name}"), &closing_list(&tills, zone, locale))?;
        let invoices = state.invoices_before(organization, u32::MAX).map(|invoice| &**invoice);
        let mut invoices: Vec<&Invoice> =
            invoices.filter(|invoice| report.period.time_ms().contains(&invoice.issued_at_ms)).collect();
        invoices.reverse();
        archive.add_table(&format!("invoices-{name}"), &invoice_list(state, &invoices, zone, locale))?;
        for document in invoices {
            let pdf = invoice::render(self.fonts, document).map_err(|error| ArchiveError::Pdf(format!("{error:?}")))?;
            // The prefix of an invoice's number is free text, which must not become a path.
            let number = document.number().replace(|c: char| !c.is_ascii_alphanumeric(), "-");
            archive.add(&format!("invoices/{number}.pdf"), &pdf)?;
        }
        Ok(archive.0.finish()?.into_inner())
    }

    /// Excel files take longer than all else, so another thread writes them from the same rows.
    fn add_journals(&self, archive: &mut Archive) -> Result<(), ArchiveError> {
        let locale = self.journal.locale;
        let headings = Table { locale, columns: Journal::columns(locale), rows: Vec::new() };
        archive.add(&format!("journal-{}.csv", self.name), headings.csv().as_bytes())?;
        let (batches, received) = sync_channel(BATCHES_AHEAD);
        let excel = std::thread::Builder::new().spawn(move || excel_files(&headings.columns, received))?;
        let mut add_batch = |rows: Vec<Vec<Cell>>| {
            archive.0.write_all(rows.iter().map(|row| locale.csv_row(row)).collect::<String>().as_bytes())?;
            // If the thread has failed, its error is returned below.
            drop(batches.send(rows));
            std::io::Result::Ok(())
        };
        let mut rows = Vec::new();
        self.journal.try_for_each(self.report.period.time_ms(), |journal, id, posting| {
            rows.extend(journal.rows(id, posting));
            if rows.len() >= BATCH_ROWS { add_batch(std::mem::take(&mut rows)) } else { Ok(()) }
        })?;
        add_batch(rows)?;
        drop(batches);
        let files = excel.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?;
        (1..).zip(files).try_for_each(|(part, file)| {
            let suffix = if part == 1 { String::new() } else { format!("-part-{part}") };
            archive.add(&format!("journal-{}{suffix}.xlsx", self.name), &file)
        })
    }
}

fn excel_files(columns: &[&str], batches: Receiver<Vec<Vec<Cell>>>) -> Result<Vec<Vec<u8>>, XlsxError> {
    let mut files = Vec::new();
    let mut excel = ExcelWriter::with_temporary_file(columns)?;
    for rows in batches {
        if excel.rows() >= EXCEL_ROWS_MAX && !rows.is_empty() {
            files.push(std::mem::replace(&mut excel, ExcelWriter::with_temporary_file(columns)?).finish()?);
        }
        excel.add_rows(&rows)?;
    }
    files.push(excel.finish()?);
    Ok(files)
}
