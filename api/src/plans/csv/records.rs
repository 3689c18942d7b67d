//! Splits CSV into lines and fields, whatever program wrote it: lines can end with CR, LF or both, and there can be
//! spaces around quotes. Deliberately not here: what the fields mean (`header`, `numbers` and the folder's `mod`).
//!
//! The `csv` crate does not do this job: its parser never fails, so a quote that is not closed swallows the rest of the
//! file, and a quote after a space is ordinary text to it.

use std::borrow::Cow;

use super::refused;
use crate::plans::encoding::breaks;
use crate::problem::Problem;

/// Fields of a record: as many as the widest spreadsheet has columns.
const FIELDS_MAX: usize = 16_384;

/// A record, with the line it begins on.
pub(super) type Record<'a> = (u32, Vec<Cow<'a, str>>);

/// What is left of the text, and the line it is on.
#[derive(Debug, Clone)]
pub struct Records<'a> {
    rest: &'a str,
    line: u32,
    delimiter: char,
}

/// Blanks that are no delimiter and no line's end.
fn trimmed(text: &str, delimiter: char) -> &str {
    text.trim_start_matches(|c: char| c.is_whitespace() && c != delimiter && c != '\n' && c != '\r')
}

impl<'a> Records<'a> {
    pub(super) fn new(rest: &'a str, line: u32, delimiter: char) -> Self {
        Self { rest, line, delimiter }
    }

    /// The next record; blank lines are none.
    pub fn next(&mut self) -> Result<Option<Record<'a>>, Problem> {
        loop {
            if self.rest.is_empty() {
                return Ok(None);
            }
            let line = self.line;
            let record = self.record()?;
            if record.iter().any(|field| !field.trim().is_empty()) {
                return Ok(Some((line, record)));
            }
        }
    }

    fn record(&mut self) -> Result<Vec<Cow<'a, str>>, Problem> {
        let mut fields = Vec::new();
        loop {
            let field = if let Some(quoted) = trimmed(self.rest, self.delimiter).strip_prefix('"') {
                self.rest = quoted;
                let field = self.quoted()?;
                self.rest = trimmed(self.rest, self.delimiter);
                field
            } else {
                let end = self.rest.find([self.delimiter, '\n', '\r']).unwrap_or(self.rest.len());
                let (field, rest) = self.rest.split_at(end);
                self.rest = rest;
                Cow::Borrowed(field)
            };
            fields.push(field);
            if fields.len() > FIELDS_MAX {
                return Err(refused(self.line, "", &format!("this line has more than {FIELDS_MAX} fields")));
            }
            if let Some(rest) = self.rest.strip_prefix(self.delimiter) {
                self.rest = rest;
                continue;
            }
            let ended = self.rest.strip_prefix("\r\n").or_else(|| self.rest.strip_prefix(['\n', '\r']));
            match ended {
                Some(rest) => {
                    self.rest = rest;
                    self.line += 1;
                }
                None if self.rest.is_empty() => {}
                None => return Err(refused(self.line, "", "there is text after a closing quote")),
            }
            return Ok(fields);
        }
    }

    /// A field up to the quote that ends it; two quotes stand for one.
    fn quoted(&mut self) -> Result<Cow<'a, str>, Problem> {
        let (begun, mut field) = (self.line, Cow::Borrowed(""));
        loop {
            let Some((part, rest)) = self.rest.split_once('"') else {
                return Err(refused(begun, "", "a quote was opened but not closed"));
            };
            field += part;
            self.line += breaks(part);
            let Some(more) = rest.strip_prefix('"') else {
                self.rest = rest;
                return Ok(field);
            };
            field += "\"";
            self.rest = more;
        }
    }
}
