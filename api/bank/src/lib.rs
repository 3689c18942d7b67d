//! Bank transfers: the details that a buyer needs to pay by transfer, and parsing the statement that shows that the
//! money has arrived. This is a separate crate because it consists of pure functions that know nothing about tickets.
//! Matching credits to orders and remembering past imports are up to the caller.
//!
//! - `lib`: the statement types and their limits
//! - `references`: creating payment references, and finding them in a text
//! - `accounts`: IBANs and BICs
//! - `qr`: the content of the QR code for banking apps
//! - `decoding`: turning a file's bytes into text, and rejecting unsupported formats
//! - `charset_sample`: the words by which staff can tell a file's character set
//! - `camt`: statements in ISO 20022 XML
//! - `csv`: statements in CSV
//! - `mt940`: statements in SWIFT MT940
//! - `archive`: several statements in a ZIP file
//! - `columns`, `notices`: how a file was read, for a preview
//! - `dates`, `amounts`: dates and amounts as banks write them
//! - `statement_builder`, `entry_error`: collecting the entries of any format into a statement; why one is unreadable
//! - `identity`: recognising a credit when it is imported again, and where that fails
//! - `likeness`: whether two lines of different statements are the same transfer

use std::collections::BTreeSet;
use std::fmt;

use crate::camt::BatchDetails;
use crate::statement_builder::StatementBuilder;

mod accounts;
mod amounts;
mod archive;
mod camt;
mod charset_sample;
mod columns;
mod csv;
mod dates;
mod decoding;
mod entry_error;
mod identity;
mod likeness;
mod mt940;
mod notices;
mod qr;
mod references;
mod statement_builder;

pub use accounts::{bic, grouped, iban, may_be_account};
pub use charset_sample::charset_sample;
pub use columns::{Column, ColumnMapping, Columns, Role};
pub use dates::DateOrder;
pub use likeness::{DAYS_APART_MAX, Likeness, Listing, Origin};
pub use notices::{Notice, SkipCause};
pub use qr::epc;
pub use references::{reference, references_in};

/// The largest accepted file, in bytes.
pub const BYTES_MAX: usize = 10 << 20;
/// The most entries of all kinds in a file. Each transfer in a batch counts as one.
pub const ENTRIES_MAX: usize = 50_000;
/// The most columns of a CSV file that can have a role.
pub const COLUMNS_MAX: usize = 256;
/// The most characters in [`Credit::payer`].
pub const PAYER_CHARS_MAX: usize = 140;
/// The most characters in [`Credit::text`].
pub const TEXT_CHARS_MAX: usize = 280;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    pub format: Format,
    /// The incoming payments, in file order.
    pub credits: Vec<Credit>,
    /// The entries that must not pay anything until somebody has looked at them, in file order.
    pub doubtful: Vec<(Doubt, Credit)>,
    /// The IBANs or numbers of the accounts that the file is for, as far as it names them.
    pub accounts: BTreeSet<String>,
    /// The statements that the file consists of, in file order. Days may be missing between two of them.
    pub parts: Vec<Part>,
    /// The lines that were read as credits although nothing in the file says which way their money went.
    pub unsigned_lines: BTreeSet<usize>,
    /// The number of entries skipped because they are not incoming payments: debits and zero amounts.
    pub debits: usize,
    /// The number of entries skipped because the bank has not booked them.
    pub pending: usize,
    /// The entries skipped because they could not be parsed.
    pub unreadable: Vec<UnreadableEntry>,
    /// Everything else that was left out or assumed.
    pub notices: Vec<Notice>,
    /// How the columns of a CSV file were read. In an archive, these are the columns of its first CSV file.
    pub columns: Option<Columns>,
}

/// One of the statements in a file: a file of an archive, a message of MT940 or CAMT, or the lines of a CSV file up to
/// a jump in its balance.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Part {
    /// The IBAN or number of the account, if the statement names one.
    pub account: Option<String>,
    /// The days of its booked entries and closing balances.
    pub days: BTreeSet<Date>,
    /// The balance before its first entry, if the file has that.
    pub opening: Option<Balance>,
    pub closing: Option<Balance>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Balance {
    pub day: Date,
    /// In millionths of the account's currency.
    pub amount: i128,
}

/// What staff have said about a file.
#[derive(Debug, Clone, Default)]
pub struct Choices {
    /// For a file that has a [`charset_sample`].
    pub charset: Option<String>,
    /// For a CSV file.
    pub mapping: Option<ColumnMapping>,
    /// For a CSV file in which no date shows it.
    pub date_order: Option<DateOrder>,
    /// For a CSV file that has a [`Notice::ConflictingCurrency`].
    pub currency_source: Option<CurrencySource>,
}

/// Which currency counts if a line of a CSV file names two.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CurrencySource {
    /// The sign or code beside the amount.
    Amount,
    /// The column for the currency, or the heading of the amounts.
    Column,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// ISO 20022 XML: camt.052, camt.053 or camt.054.
    Camt,
    /// Delimited text, with any of the usual separators.
    Csv,
    /// SWIFT MT940.
    Mt940,
}

/// Why an entry is not simply an incoming payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Doubt {
    /// The bank took an earlier credit back.
    Reversal,
    /// An outgoing payment has come back. A refund that bounces often carries its order's reference.
    Returned,
    /// The transfers of a batch do not add up to its amount.
    UnevenBatch,
}

/// One incoming payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Credit {
    /// The booking date.
    pub booked: Date,
    /// The value date, if the file has one. In a file without booking dates, `booked` is the value date too.
    pub value_date: Option<Date>,
    /// The bank's own id for the transaction, or empty. Exports in different formats may give different ids.
    pub bank_reference: String,
    /// The line of the file on which the entry begins, counted from 1.
    pub line: usize,
    /// In minor units: more than zero, and less than 10^15.
    pub amount: u64,
    /// The sum of the batch that the payment is part of, in minor units.
    pub batch_amount: Option<u64>,
    /// A currency code of three capital letters.
    pub currency: String,
    /// The payer's name; may be empty.
    pub payer: String,
    /// The payer's IBAN, or empty if it is missing or invalid.
    pub iban: String,
    /// All remittance information, structured and unstructured, on one line. A truncated text keeps its payment
    /// references.
    pub text: String,
    /// A key that stays the same when this credit is imported again. No two credits in a file have the same key. It
    /// is empty in a doubtful entry.
    pub identity: String,
}

/// A valid calendar date. It is displayed as `2026-03-31`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Date {
    /// From 1970 to 2199.
    pub year: i16,
    /// From 1 to 12.
    pub month: u8,
    /// From 1 to 31.
    pub day: u8,
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}-{:02}", self.year, self.month, self.day)
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnreadableEntry {
    /// The line of the file on which the entry begins, counted from 1.
    pub line: usize,
    /// One sentence for the user.
    pub reason: String,
}

/// Why a file, an IBAN or a BIC was rejected. It is displayed as one sentence that names the cause and says what to do.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{sentence}")]
pub struct Error {
    sentence: String,
    columns: Option<Columns>,
}

impl Error {
    fn new(sentence: impl Into<String>) -> Self {
        Self { sentence: sentence.into(), columns: None }
    }

    /// The file's columns, if it is a table that [`read_with`] could read with the right mapping.
    pub fn columns(&self) -> Option<&Columns> {
        self.columns.as_ref()
    }
}

/// Parses a bank's export in CAMT, MT940 or CSV, or a ZIP archive of such files. `default_currency` applies where the
/// file names none. `decimals` returns a currency's number of decimal places; if it returns `None`, the credit is
/// listed as unreadable.
pub fn read(bytes: &[u8], default_currency: &str, decimals: impl Fn(&str) -> Option<u8>) -> Result<Statement, Error> {
    read_with(bytes, default_currency, &decimals, &Choices::default())
}

/// Like [`read`], with what staff have said about the file.
pub fn read_with(
    bytes: &[u8],
    default_currency: &str,
    decimals: &dyn Fn(&str) -> Option<u8>,
    choices: &Choices,
) -> Result<Statement, Error> {
    if bytes.len() > BYTES_MAX {
        return Err(Error::new(format!("The file is larger than {} MB: export a shorter period.", BYTES_MAX >> 20)));
    }
    let currency = default_currency.trim().to_ascii_uppercase();
    let mut builder = StatementBuilder::new(decimals);
    if decoding::is_archive(bytes) {
        archive::read(bytes, &currency, choices, &mut builder)?;
    } else {
        let text = decoding::text(bytes, choices.charset.as_deref())?;
        read_text(&text, &currency, choices, &BatchDetails::default(), &mut builder)?;
    }
    Ok(builder.finish())
}

fn read_text(
    text: &str,
    currency: &str,
    choices: &Choices,
    details: &BatchDetails,
    builder: &mut StatementBuilder,
) -> Result<(), Error> {
    let format = decoding::format(text);
    builder.set_format(format);
    builder.start_part();
    match format {
        Format::Camt => camt::read(text, currency, details, builder),
        Format::Csv => csv::read(text, currency, choices, builder),
        Format::Mt940 => mt940::read(text, currency, builder),
    }
}
