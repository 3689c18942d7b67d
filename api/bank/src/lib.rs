//! BANK TRANSFERS: what a buyer needs to pay by transfer, and reading the statement that shows the money has arrived. A crate of
//! its own because it is pure functions that know nothing about tickets. Deliberately not here: HTTP, matching credits to orders,
//! and remembering which credits were imported.
//!
//! | file | what |
//! |---|---|
//! | `lib` | what a statement is, and its limits |
//! | `references` | payment references: making them, and finding them in a text |
//! | `accounts` | IBANs and BICs |
//! | `qr` | what the QR code for banking apps says |
//! | `decoding` | a file's bytes as text, and the kinds of file that are refused |
//! | `camt/` | statements in ISO 20022 XML |
//! | `csv/` | statements as tables |
//! | `dates`, `amounts` | days and money as banks write them |
//! | `tally` | the entries of either format collected into a statement |
//! | `identity` | how a credit is recognised when it is read again, and where that fails |

use std::fmt;

mod accounts;
mod amounts;
mod camt;
mod csv;
mod dates;
mod decoding;
mod identity;
mod qr;
mod references;
mod tally;

pub use accounts::{bic, grouped, iban};
pub use qr::epc;
pub use references::{reference, references_in};

/// The largest file that is read, in bytes.
pub const BYTES_MAX: usize = 10 << 20;
/// Entries of a file, of every kind. Each transfer of a batch counts as one.
pub const ENTRIES_MAX: usize = 50_000;
/// Characters of [`Credit::payer`].
pub const PAYER_CHARS_MAX: usize = 140;
/// Characters of [`Credit::text`].
pub const TEXT_CHARS_MAX: usize = 280;

/// What a bank's export says.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    /// What kind of file it was.
    pub format: Format,
    /// Money that has arrived, in the order of the file.
    pub credits: Vec<Credit>,
    /// How many entries were left out because they are no incoming payment: debits, reversals, returned transfers and amounts of zero.
    pub debits: usize,
    /// How many entries were left out because the bank has not booked them.
    pub pending: usize,
    /// Entries that were left out because they could not be understood.
    pub unreadable: Vec<Unreadable>,
}

/// The kinds of file that are read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// ISO 20022 XML: camt.052, camt.053 or camt.054.
    Camt,
    /// A table as text.
    Csv,
}

/// One incoming payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Credit {
    /// The day on which the bank booked it.
    pub booked: Date,
    /// In minor units: more than zero, and less than 10^15.
    pub amount: u64,
    /// Three capital letters.
    pub currency: String,
    /// The payer's name; may be empty.
    pub payer: String,
    /// The payer's IBAN, checked; may be empty.
    pub iban: String,
    /// All remittance information, structured and unstructured, on one line. Shortening it keeps its references.
    pub text: String,
    /// The same whenever this credit is read again, and different from that of every other credit in the file.
    pub identity: String,
}

/// A day that exists in the calendar. It is displayed as `2026-03-31`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Date {
    /// From 1970 to 2199.
    pub year: i16,
    /// From 1.
    pub month: u8,
    /// From 1.
    pub day: u8,
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}-{:02}", self.year, self.month, self.day)
    }
}

/// An entry that could not be understood.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unreadable {
    /// The line of the file on which it begins, from 1.
    pub line: usize,
    /// One sentence.
    pub why: String,
}

/// Why a file, an IBAN or a BIC is refused. It is displayed as one sentence that names the cause and says what to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Error(String);

impl Error {
    fn new(sentence: impl Into<String>) -> Self {
        Self(sentence.into())
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Error {}

/// Reads a bank's export, in CAMT or CSV. `default_currency` applies where the file names none. `decimals` says how many digits a
/// currency has after the point; credits in a currency that it does not know are listed as unreadable.
pub fn read(bytes: &[u8], default_currency: &str, decimals: impl Fn(&str) -> Option<u8>) -> Result<Statement, Error> {
    if bytes.len() > BYTES_MAX {
        return Err(Error::new(format!("The file is larger than {} MB: export a shorter period.", BYTES_MAX >> 20)));
    }
    let currency = default_currency.trim().to_ascii_uppercase();
    let text = decoding::text(bytes, &currency)?;
    let format = if text.trim_start().starts_with('<') { Format::Camt } else { Format::Csv };
    let mut tally = tally::Tally::new(format, &decimals);
    match format {
        Format::Camt => camt::read(&text, &currency, &mut tally)?,
        Format::Csv => csv::read(&text, &currency, &mut tally)?,
    }
    Ok(tally.finish())
}
