//! Tables for people, as CSV that a spreadsheet in their language opens with a double click, or as an Excel file.
//! No text becomes a formula or a number. Deliberately not here: what is in them.

use axum::http::header;
use axum::response::{IntoResponse, Response};
use booking::money::{Currency, Money};
use rust_xlsxwriter::{ExcelDateTime, Format as Style, Workbook, XlsxError};
use serde::Deserialize;

use crate::money::{decimal, digits};
use crate::problem::{Kind, Problem};
use crate::reply::Reply;

/// In each language: English, German, French, Turkish.
pub(crate) type Named = [&'static str; 4];
const LANGUAGES: Named = ["en", "de", "fr", "tr"];
/// Says that a file is in UTF-8, which spreadsheets do not guess.
pub(crate) const MARK: char = '\u{feff}';

/// A language, and how its countries write tables.
#[derive(Debug, Clone, Copy)]
pub struct Locale {
    /// In [`LANGUAGES`].
    language: usize,
    /// Between cells.
    pub separator: char,
    /// Between units and cents.
    pub point: &'static str,
}

impl Locale {
    const ENGLISH: Self = Self { language: 0, separator: ',', point: "." };

    fn of(tag: &str) -> Option<Self> {
        let tag = tag.to_ascii_lowercase();
        let (language, country) = tag.split_once(['-', '_']).unwrap_or((&tag, ""));
        let point = if ["ch", "li"].contains(&country) { "." } else { "," };
        let language = LANGUAGES.iter().position(|known| *known == language)?;
        Some(if language == 0 { Self::ENGLISH } else { Self { language, separator: ';', point } })
    }

    /// As a query asks for it; English if it does not.
    pub fn asked(tag: Option<&str>) -> Result<Self, Problem> {
        Self::of(tag.unwrap_or("en"))
            .ok_or_else(|| Problem::malformed("query", "language", "expected en, de, fr or tr"))
    }

    /// For somebody's language; English if it is not one of ours.
    pub fn near(tag: Option<&str>) -> Self {
        tag.and_then(Self::of).unwrap_or(Self::ENGLISH)
    }

    pub(crate) fn language(self) -> &'static str {
        self.say(LANGUAGES)
    }

    pub(crate) fn say(self, name: Named) -> &'static str {
        name.get(self.language).copied().unwrap_or_default()
    }

    pub(crate) fn amount(self, amount: i64, currency: Currency) -> String {
        decimal(amount, currency).replace('.', self.point)
    }

    /// A rate in basis points, as a percentage.
    pub fn rate(self, rate: u32) -> String {
        let number = format!("{}.{:02}", rate / 100, rate % 100);
        format!("{}%", number.trim_end_matches('0').trim_end_matches('.').replace('.', self.point))
    }

    pub(crate) fn line(self) -> Line {
        Line { locale: self, text: String::new(), is_begun: false }
    }
}

/// A line of CSV as it grows.
pub(crate) struct Line {
    locale: Locale,
    text: String,
    is_begun: bool,
}

/// Whether a spreadsheet would make a number or a date of a text that is to be read as it is: `0660 123`, `1-2`, `1E5`.
fn is_like_a_number(text: &str) -> bool {
    let plain = text.len() < 12 && text.bytes().all(|b| b.is_ascii_digit()) && (text == "0" || !text.starts_with('0'));
    let begins = text.starts_with(|c: char| c.is_ascii_digit() || "(.".contains(c));
    begins && !plain && text.chars().all(|c| c.is_ascii_digit() || " \u{a0}.,-/:()%eE".contains(c))
}

/// A text that no spreadsheet takes for a formula, not even one with other settings, which breaks lines up elsewhere: what begins
/// like one is led by an apostrophe.
pub fn harmless(text: &str) -> String {
    let mut safe = String::with_capacity(text.len() + 1);
    if is_like_a_number(text) {
        safe.push('\'');
    }
    let mut begins = true;
    for c in text.chars() {
        if begins && matches!(c, '=' | '+' | '-' | '@' | '＝' | '＋' | '－' | '＠') {
            safe.push('\'');
        }
        safe.push(c);
        begins = matches!(c, ',' | ';' | '\t' | '\r' | '\n') || begins && (c.is_whitespace() || c == '"');
    }
    safe
}

impl Line {
    pub(crate) fn raw(&mut self, cell: &str) {
        if std::mem::replace(&mut self.is_begun, true) {
            self.text.push(self.locale.separator);
        }
        self.text.push_str(cell);
    }

    pub(crate) fn text(&mut self, text: &str) {
        let text = harmless(text);
        let quoted = text.contains([',', ';', '"', '\t', '\r', '\n']) || text.trim() != text;
        if quoted { self.raw(&format!("\"{}\"", text.replace('"', "\"\""))) } else { self.raw(&text) }
    }

    pub(crate) fn named(&mut self, name: Named) {
        self.text(self.locale.say(name));
    }

    pub(crate) fn number(&mut self, number: usize) {
        self.raw(&number.to_string());
    }

    pub(crate) fn money(&mut self, money: Money) {
        self.raw(&self.locale.amount(money.amount, money.currency));
    }

    pub(crate) fn end(mut self) -> String {
        self.text.push_str("\r\n");
        self.text
    }
}

/// The form in which a table is asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Format {
    Json,
    Csv,
    Xlsx,
}

pub(crate) enum Cell {
    Empty,
    Text(String),
    Count(i64),
    Money(Money),
    /// In basis points.
    Rate(u32),
    /// A day, or a wall time as `time::wall` writes it.
    Moment(String),
}

/// A whole table in memory.
pub(crate) struct Table {
    pub(crate) locale: Locale,
    pub(crate) columns: Vec<&'static str>,
    pub(crate) rows: Vec<Vec<Cell>>,
}

impl Table {
    /// As a file to save; `name` is of letters, digits and hyphens.
    pub(crate) fn file(&self, name: &str, format: Format) -> Result<Response, Problem> {
        let (media_type, extension, bytes) = if format == Format::Xlsx {
            let bytes = self.xlsx().map_err(|error| {
                tracing::error!(%error, "cannot write an Excel file");
                Kind::Internal.problem()
            })?;
            ("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "xlsx", bytes)
        } else {
            ("text/csv; charset=utf-8; header=present", "csv", self.csv().into_bytes())
        };
        let disposition = [(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}.{extension}\""))];
        Ok((disposition, Reply::bytes(media_type, bytes.into())).into_response())
    }

    fn csv(&self) -> String {
        let mut head = self.locale.line();
        self.columns.iter().for_each(|column| head.text(column));
        let mut text = format!("{MARK}{}", head.end());
        for row in &self.rows {
            let mut line = self.locale.line();
            for cell in row {
                match cell {
                    Cell::Empty => line.raw(""),
                    Cell::Text(text) => line.text(text),
                    Cell::Count(count) => line.raw(&count.to_string()),
                    Cell::Money(money) => line.money(*money),
                    Cell::Rate(rate) => line.raw(&self.locale.rate(*rate)),
                    Cell::Moment(moment) => line.raw(moment),
                }
            }
            text.push_str(&line.end());
        }
        text
    }

    #[expect(clippy::cast_precision_loss, reason = "a spreadsheet has no other numbers; they are exact to 15 digits")]
    fn xlsx(&self) -> Result<Vec<u8>, XlsxError> {
        let mut workbook = Workbook::new();
        let sheet = workbook.add_worksheet();
        let style = |number: &str| Style::new().set_num_format(number);
        let amounts = ["#,##0", "#,##0.0", "#,##0.00", "#,##0.000", "#,##0.0000"].map(style);
        let [percent, day, minute] = ["0.00%", "yyyy-mm-dd", "yyyy-mm-dd hh:mm"].map(style);
        sheet.write_row_with_format(0, 0, self.columns.iter().copied(), &Style::new().set_bold())?;
        sheet.set_freeze_panes(1, 0)?;
        for (row, cells) in (1..).zip(&self.rows) {
            for (column, cell) in (0..).zip(cells) {
                match cell {
                    Cell::Empty => continue,
                    Cell::Text(text) => sheet.write_string(row, column, text),
                    Cell::Count(count) => sheet.write_number(row, column, *count as f64),
                    Cell::Money(Money { amount, currency }) => {
                        let digits = digits(*currency);
                        let style = amounts.get(digits as usize).unwrap_or(&percent);
                        sheet.write_number_with_format(
                            row,
                            column,
                            *amount as f64 / f64::from(10_u32.pow(digits)),
                            style,
                        )
                    }
                    Cell::Rate(rate) => {
                        sheet.write_number_with_format(row, column, f64::from(*rate) / 10_000.0, &percent)
                    }
                    Cell::Moment(text) => match ExcelDateTime::parse_from_str(text.get(..16).unwrap_or(text)) {
                        Ok(at) => sheet.write_datetime_with_format(
                            row,
                            column,
                            at,
                            if text.len() > 10 { &minute } else { &day },
                        ),
                        Err(_) => sheet.write_string(row, column, text),
                    },
                }?;
            }
        }
        sheet.set_column_range_width(0, self.columns.len() as u16, 17)?;
        workbook.save_to_buffer()
    }
}
