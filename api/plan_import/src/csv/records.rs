//! A lenient CSV tokenizer: lines can end with CR, LF or both, and there can be spaces around quotes.
//!
//! It is written by hand because the `csv` crate's parser never fails, so errors could not be reported: an unclosed
//! quote swallows the rest of the file, and a quote after a space is treated as ordinary text.

use std::borrow::Cow;

use super::line_error;
use crate::Error;
use charset::count_line_breaks;

/// The most fields in a record: the column limit of spreadsheet programs.
const FIELDS_MAX: usize = 16_384;

/// The line on which a record starts, and its fields.
pub(super) type Record<'a> = (u32, Vec<Cow<'a, str>>);

/// A cursor over the records: the remaining text and its line number.
#[derive(Debug, Clone)]
pub(super) struct Records<'a> {
    rest: &'a str,
    line: u32,
    delimiter: char,
}

/// Skips leading whitespace other than the delimiter and line breaks.
fn skip_blanks(text: &str, delimiter: char) -> &str {
    text.trim_start_matches(|c: char| c.is_whitespace() && c != delimiter && c != '\n' && c != '\r')
}

impl<'a> Records<'a> {
    pub(super) fn new(rest: &'a str, line: u32, delimiter: char) -> Self {
        Self { rest, line, delimiter }
    }

    /// The next record, skipping blank lines.
    pub(super) fn next(&mut self) -> Result<Option<Record<'a>>, Error> {
        loop {
            self.skip_empty_lines();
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

    /// Skips lines of nothing but delimiters and spaces without splitting them. A spreadsheet may end in a million.
    fn skip_empty_lines(&mut self) {
        let is_empty = |byte: &u8| {
            matches!(byte, b'\n' | b'\r' | b' ') || (byte.is_ascii() && char::from(*byte) == self.delimiter)
        };
        let empty = self.rest.get(..self.rest.bytes().take_while(is_empty).count()).unwrap_or_default();
        let (lines, rest) = self.rest.split_at(empty.rfind(['\n', '\r']).map_or(0, |at| at + 1));
        self.line += count_line_breaks(lines);
        self.rest = rest;
    }

    fn record(&mut self) -> Result<Vec<Cow<'a, str>>, Error> {
        let mut fields = Vec::new();
        loop {
            let field = if let Some(quoted) = skip_blanks(self.rest, self.delimiter).strip_prefix('"') {
                self.rest = quoted;
                let field = self.quoted()?;
                self.rest = skip_blanks(self.rest, self.delimiter);
                field
            } else {
                let end = self.rest.find([self.delimiter, '\n', '\r']).unwrap_or(self.rest.len());
                let (field, rest) = self.rest.split_at(end);
                self.rest = rest;
                Cow::Borrowed(field)
            };
            fields.push(field);
            if fields.len() > FIELDS_MAX {
                return Err(line_error(self.line, "", &format!("this line has more than {FIELDS_MAX} fields")));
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
                None => return Err(line_error(self.line, "", "there is text after a closing quote")),
            }
            return Ok(fields);
        }
    }

    /// Reads a quoted field up to its closing quote. Two quotes stand for one.
    fn quoted(&mut self) -> Result<Cow<'a, str>, Error> {
        let (start_line, mut field) = (self.line, Cow::Borrowed(""));
        loop {
            let Some((part, rest)) = self.rest.split_once('"') else {
                return Err(line_error(start_line, "", "a quote was opened but not closed"));
            };
            field += part;
            self.line += count_line_breaks(part);
            let Some(more) = rest.strip_prefix('"') else {
                self.rest = rest;
                return Ok(field);
            };
            field += "\"";
            self.rest = more;
        }
    }
}
