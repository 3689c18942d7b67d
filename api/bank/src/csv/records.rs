//! Splits CSV into records with their line numbers. Stray quotes are tolerated, because banks do write them in the
//! middle of texts.

use csv_core::{ReadRecordResult, Reader, ReaderBuilder};

use crate::decoding::LineCounter;
use crate::statement_builder::too_many_entries;
use crate::{ENTRIES_MAX, Error, dates};

const RECORD_BYTES_MAX: usize = 64 << 10;
/// The most cells in a record. This is the column limit of Excel.
const CELLS_MAX: usize = 16_384;
/// The entry limit, plus room for titles and balances.
const RECORDS_MAX: usize = ENTRIES_MAX + 1_000;
/// The most unclosed quotation marks in a file. Finding one can take as long as reading the longest record.
const REPAIRS_MAX: usize = 1_000;

/// Some banks write a dash in empty cells.
pub(super) fn is_blank(cell: &str) -> bool {
    matches!(cell, "" | "-" | "–")
}

pub(super) struct Record {
    pub(super) line: usize,
    /// The contents of all cells, concatenated.
    text: String,
    /// The end offset of each cell in `text`.
    ends: Vec<u32>,
}

impl Record {
    pub(super) fn width(&self) -> usize {
        self.ends.len()
    }

    /// A cell's content, without the spaces, quotes and apostrophes that banks add to stop spreadsheets from altering
    /// the value. Empty if there is no such cell.
    pub(super) fn cell(&self, column: usize) -> &str {
        let start = column.checked_sub(1).and_then(|before| self.ends.get(before)).map_or(0, |end| *end as usize);
        let cell = self.ends.get(column).and_then(|end| self.text.get(start..*end as usize)).unwrap_or_default().trim();
        let inner = cell.strip_prefix('=').unwrap_or(cell).strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        inner.or_else(|| cell.strip_prefix('\'').map(|rest| rest.trim_end_matches('\''))).unwrap_or(cell).trim()
    }

    /// Makes one cell of all cells from `column` on, putting back the separators between them.
    pub(super) fn join_from(&mut self, column: usize, separator: char) {
        let start = column.checked_sub(1).and_then(|before| self.ends.get(before)).map_or(0, |end| *end as usize);
        let cells: Vec<&str> = self.cells().skip(column).filter(|cell| !cell.is_empty()).collect();
        let joined = cells.join(&format!("{separator} "));
        self.text.truncate(self.text.floor_char_boundary(start));
        self.text.push_str(&joined);
        self.ends.truncate(column);
        self.ends.push(self.text.len() as u32);
    }

    /// Whether a multi-line cell contains the separators and the date of another entry with `width` columns.
    pub(super) fn has_swallowed_lines(&self, separator: char, width: usize) -> bool {
        self.cells().any(|cell| {
            let Some((_, later)) = cell.split_once(['\r', '\n']) else { return false };
            cell.matches(separator).count() + 1 >= width && later.split([separator, '\r', '\n']).any(dates::is_date)
        })
    }

    /// The start of the line, for a notice.
    pub(super) fn summary(&self) -> String {
        self.cells().filter(|cell| !cell.is_empty()).take(8).collect::<Vec<_>>().join(" ")
    }

    pub(super) fn cells(&self) -> impl Iterator<Item = &str> {
        (0..self.width()).map(|column| self.cell(column))
    }
}

pub(super) struct RecordSplitter {
    pub(super) separator: char,
    reader: Reader,
    text: Vec<u8>,
    ends: Vec<usize>,
    repairs: usize,
}

impl RecordSplitter {
    pub(super) fn new(separator: u8) -> Self {
        let reader = ReaderBuilder::new().delimiter(separator).build();
        Self {
            separator: separator.into(),
            reader,
            text: vec![0; RECORD_BYTES_MAX],
            ends: vec![0; CELLS_MAX + 1],
            repairs: 0,
        }
    }

    /// Parses the first record of a text, and returns the record and the number of bytes consumed. Returns `None` if
    /// the record exceeds `RECORD_BYTES_MAX` or `CELLS_MAX`.
    pub(super) fn read_first(&mut self, text: &str, line: usize) -> Option<(Record, usize)> {
        self.reader.reset();
        let (mut read, mut written, mut cells) = (0, 0, 0);
        loop {
            // A second iteration, with empty input, ends a record that has no final line break.
            let rest = text.as_bytes().get(read..)?;
            let step = self.reader.read_record(rest, self.text.get_mut(written..)?, self.ends.get_mut(cells..)?);
            (read, written, cells) = (read + step.1, written + step.2, cells + step.3);
            match step.0 {
                ReadRecordResult::InputEmpty => {}
                ReadRecordResult::OutputFull | ReadRecordResult::OutputEndsFull => return None,
                ReadRecordResult::Record | ReadRecordResult::End => break,
            }
        }
        let text = String::from_utf8_lossy(self.text.get(..written)?).into_owned();
        Some((Record { line, text, ends: self.ends.iter().take(cells).map(|end| *end as u32).collect() }, read))
    }

    /// Like `read_first`, but if an unclosed quotation mark would swallow later entries of a table with `width`
    /// columns, the record ends with its line and is read without its last quotation mark.
    fn read_entry(&mut self, text: &str, line: usize, width: usize) -> Option<(Record, usize)> {
        let separator = self.separator;
        let whole = self.read_first(text, line).filter(|(record, read)| {
            // A text that is properly quoted is never taken apart, or its payer could make up entries.
            let is_closed = text.bytes().take(*read).filter(|byte| *byte == b'"').count().is_multiple_of(2);
            is_closed || !record.has_swallowed_lines(separator, width)
        });
        whole.or_else(|| {
            self.repairs += 1;
            let own = text.split(['\r', '\n']).next().filter(|_| self.repairs <= REPAIRS_MAX)?;
            let (before, after) = own.rsplit_once('"')?;
            Some((self.read_first(&format!("{before}{after}"), line)?.0, own.len()))
        })
    }

    /// Parses all records of a table with `width` columns from `position` on, skipping blank ones.
    pub(super) fn read_all(&mut self, text: &str, mut position: usize, width: usize) -> Result<Vec<Record>, Error> {
        let (mut records, mut lines) = (Vec::new(), LineCounter::new(text));
        loop {
            let rest = text.get(position..).unwrap_or_default().trim_start_matches(['\r', '\n']);
            if rest.is_empty() {
                return Ok(records);
            }
            position = text.len() - rest.len();
            let line = lines.line_at(position);
            let (record, read) = self.read_entry(rest, line, width).ok_or_else(|| {
                Error::new(format!(
                    "Line {line} is too long, or has a quotation mark that is never closed: download the statement again."
                ))
            })?;
            position += read;
            if !record.text.trim().is_empty() {
                records.push(record);
            }
            if records.len() > RECORDS_MAX {
                return Err(too_many_entries());
            }
        }
    }
}
