//! Writes tables for people: as CSV that a spreadsheet in their language opens with a double click, or as an Excel
//! file. Text is escaped so that it is never interpreted as a formula or a number.

use booking::finance::money::{Currency, Money};
use translations::{ENGLISH, Tables, TablesFinance};

use crate::excel::{ExcelWriter, XlsxError};
use crate::money::format_decimal;

/// The byte order mark. Without it, spreadsheets do not recognise UTF-8.
pub const BOM: char = '\u{feff}';

/// Enough for most lines.
const LINE_BYTES: usize = 512;

/// A language with its conventions for CSV and numbers.
#[derive(Debug, Clone, Copy)]
pub struct Locale {
    pub texts: &'static Tables,
    decimal_separator: &'static str,
}

/// A language without translations for tables. The message lists the supported ones, English first.
#[derive(Debug, thiserror::Error)]
#[error("expected {}", supported_languages())]
pub struct UnsupportedLanguage;

/// The texts for exactly this language code, unless they are the English fallback.
fn find_texts(code: &str) -> Option<&'static Tables> {
    translations::find(code).map(|found| found.tables).filter(|tables| tables.language == code)
}

fn supported_languages() -> String {
    let mut codes: Vec<_> = translations::languages().filter(|code| find_texts(code).is_some()).collect();
    codes.sort_by_key(|code| *code != ENGLISH.language);
    let last = codes.pop().unwrap_or_default();
    if codes.is_empty() { last.to_owned() } else { format!("{} or {last}", codes.join(", ")) }
}

impl Locale {
    /// The locale for a BCP 47 language tag. Fails if tables are not translated into that language.
    pub fn parse(tag: &str) -> Result<Self, UnsupportedLanguage> {
        let tag = tag.to_ascii_lowercase();
        let (language, country) = tag.split_once(['-', '_']).unwrap_or((&tag, ""));
        let texts = find_texts(language).ok_or(UnsupportedLanguage)?;
        // Switzerland and Liechtenstein use a point in all their languages.
        let decimal_separator = if ["ch", "li"].contains(&country) { "." } else { texts.decimal_point };
        Ok(Self { texts, decimal_separator })
    }

    /// The locale for a person's language, or English if that is not supported.
    pub fn for_language(tag: Option<&str>) -> Self {
        let english = Self { texts: ENGLISH.tables, decimal_separator: ENGLISH.tables.decimal_point };
        tag.and_then(|tag| Self::parse(tag).ok()).unwrap_or(english)
    }

    pub fn language(self) -> &'static str {
        self.texts.language
    }

    /// The labels of reports, the ledger and invoices.
    pub fn labels(self) -> &'static TablesFinance {
        &self.texts.finance
    }

    /// Formats an amount in minor units, without its currency.
    pub fn amount(self, amount: i64, currency: Currency) -> String {
        format_decimal(amount, currency).replace('.', self.decimal_separator)
    }

    /// Like [`Self::amount`], with the thousands separated for people to read.
    pub(crate) fn grouped_amount(self, amount: i64, currency: Currency) -> String {
        let is_swiss = self.decimal_separator != self.texts.decimal_point;
        let separator = if is_swiss { "’" } else { self.texts.invoice.thousands_separator };
        let mut text = self.amount(amount, currency);
        let mut at = text.find(self.decimal_separator).unwrap_or(text.len());
        while at > 3 + usize::from(amount < 0) {
            at -= 3;
            text.insert_str(at, separator);
        }
        text
    }

    /// Formats a rate in basis points as spreadsheet programs read it in every language.
    pub fn rate(self, rate: u32) -> String {
        format!("{}%", crate::format::percentage(rate).replace('.', self.decimal_separator))
    }

    /// Formats a row as a line of CSV.
    pub fn csv_row(self, row: &[Cell]) -> String {
        let mut line = self.line();
        for cell in row {
            match cell {
                Cell::Empty => line.raw(""),
                Cell::Text(text) => line.text(text),
                Cell::Count(count) => line.raw(&count.to_string()),
                Cell::Money(money) => line.money(*money),
                Cell::Rate(rate) => line.raw(&self.rate(*rate)),
                Cell::DateTime(date_time) => line.raw(date_time),
            }
        }
        line.end()
    }

    pub fn line(self) -> CsvLine {
        CsvLine { locale: self, text: String::with_capacity(LINE_BYTES), has_cells: false }
    }
}

pub struct CsvLine {
    locale: Locale,
    text: String,
    has_cells: bool,
}

/// Whether a spreadsheet would turn this text into a number or a date and so alter it: `0660 123`, `1-2`, `1E5`.
fn looks_like_number(text: &str) -> bool {
    let plain = text.len() < 12 && text.bytes().all(|b| b.is_ascii_digit()) && (text == "0" || !text.starts_with('0'));
    let starts_like_number = text.starts_with(|c: char| c.is_ascii_digit() || "(.".contains(c));
    starts_like_number && !plain && text.chars().all(|c| c.is_ascii_digit() || " \u{a0}.,-/:()%eE".contains(c))
}

/// Prevents formula injection by putting an apostrophe before anything that starts like a formula or looks like a
/// number. This also applies after each possible separator, since a spreadsheet with other settings may split the line
/// there.
fn escape_cell(text: &str) -> String {
    let mut safe = String::with_capacity(text.len() + 1);
    if looks_like_number(text) {
        safe.push('\'');
    }
    let mut at_cell_start = true;
    for c in text.chars() {
        if at_cell_start && matches!(c, '=' | '+' | '-' | '@' | '＝' | '＋' | '－' | '＠') {
            safe.push('\'');
        }
        safe.push(c);
        at_cell_start = matches!(c, ',' | ';' | '\t' | '\r' | '\n') || at_cell_start && (c.is_whitespace() || c == '"');
    }
    safe
}

impl CsvLine {
    /// Appends a cell without escaping it. The cell must not contain text from users.
    pub fn raw(&mut self, cell: &str) {
        if std::mem::replace(&mut self.has_cells, true) {
            self.text.push_str(self.locale.texts.csv_separator);
        }
        self.text.push_str(cell);
    }

    pub fn text(&mut self, text: &str) {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b" ._@-".contains(&byte);
        // Most cells are like this, and have nothing to escape or quote.
        if text.starts_with(|c: char| c.is_ascii_alphabetic()) && !text.ends_with(' ') && text.bytes().all(is_plain) {
            return self.raw(text);
        }
        let text = escape_cell(text);
        let quoted = text.contains([',', ';', '"', '\t', '\r', '\n']) || text.trim() != text;
        if quoted { self.raw(&format!("\"{}\"", text.replace('"', "\"\""))) } else { self.raw(&text) }
    }

    pub fn number(&mut self, number: usize) {
        self.raw(&number.to_string());
    }

    pub fn money(&mut self, money: Money) {
        self.raw(&self.locale.amount(money.amount, money.currency));
    }

    pub fn end(mut self) -> String {
        self.text.push_str("\r\n");
        self.text
    }
}

pub enum Cell {
    Empty,
    Text(String),
    Count(i64),
    Money(Money),
    /// In basis points.
    Rate(u32),
    /// A date, or a local time formatted as `2026-12-24 19:30`.
    DateTime(String),
}

/// A whole table in memory.
pub struct Table {
    pub locale: Locale,
    pub columns: Vec<&'static str>,
    pub rows: Vec<Vec<Cell>>,
}

impl Table {
    /// Writes the table as CSV with a byte order mark.
    pub fn csv(&self) -> String {
        let mut header_line = self.locale.line();
        self.columns.iter().for_each(|column| header_line.text(column));
        let mut text = format!("{BOM}{}", header_line.end());
        for row in &self.rows {
            text.push_str(&self.locale.csv_row(row));
        }
        text
    }

    /// Writes the table as an Excel file.
    pub fn xlsx(&self) -> Result<Vec<u8>, XlsxError> {
        let mut excel = ExcelWriter::in_memory(&self.columns)?;
        excel.add_rows(&self.rows)?;
        excel.finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_becomes_a_formula_a_number_or_a_date() {
        for (text, safe) in [
            ("Ada", "Ada"),
            ("=1+1", "'=1+1"),
            (" @SUM(A1)", " '@SUM(A1)"),
            ("＝1+1", "'＝1+1"),
            ("+43 660 123", "'+43 660 123"),
            ("0660 123", "'0660 123"),
            ("0660123", "'0660123"),
            ("1-2", "'1-2"),
            ("1E5", "'1E5"),
            ("123456789012", "'123456789012"),
            ("12", "12"),
            ("0", "0"),
            ("E5", "E5"),
            ("a - b", "a - b"),
            // A spreadsheet that is set to another separator would read the formula as a separate cell.
            ("x;=1+1", "x;'=1+1"),
            ("x, \"=1+1", "x, \"'=1+1"),
            ("x\n=1+1", "x\n'=1+1"),
        ] {
            assert_eq!(escape_cell(text), safe, "{text}");
        }
    }

    #[test]
    fn language_selects_the_cell_and_decimal_separators() {
        for (language, separator, point) in [
            ("en", ",", "."),
            ("en-GB", ",", "."),
            ("de", ";", ","),
            ("de-CH", ";", "."),
            ("fr", ";", ","),
            ("TR", ";", ","),
        ] {
            let locale = Locale::parse(language).unwrap();
            assert_eq!((locale.texts.csv_separator, locale.decimal_separator), (separator, point), "{language}");
        }
        let german = Locale::for_language(Some("de"));
        assert_eq!([0, 700, 1_000, 810, 255].map(|rate| german.rate(rate)), ["0%", "7%", "10%", "8,1%", "2,55%"]);
    }

    #[test]
    fn unsupported_language_lists_the_supported_ones() {
        let message = Locale::parse("xx").unwrap_err().to_string();
        let listed: Vec<_> =
            message.strip_prefix("expected ").unwrap().split(", ").flat_map(|part| part.split(" or ")).collect();
        assert_eq!(listed[0], "en", "{message}");
        assert_eq!(message.matches(" or ").count(), 1, "{message}");
        for code in translations::languages() {
            assert_eq!(listed.contains(&code), Locale::parse(code).is_ok(), "{code}");
        }
    }
}
