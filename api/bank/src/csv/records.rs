//! Splits CSV into records that know their line. Deliberately not here: refusing stray quotes, which banks do write in the middle
//! of texts.

use csv_core::{ReadRecordResult, Reader, ReaderBuilder};

use crate::decoding::Lines;
use crate::tally::too_many;
use crate::{ENTRIES_MAX, Error};

const RECORD_BYTES_MAX: usize = 64 << 10;
/// As many as the widest spreadsheet has columns.
const CELLS_MAX: usize = 16_384;
/// The entries, and some room for titles and balances.
const RECORDS_MAX: usize = ENTRIES_MAX + 1_000;

pub(super) struct Record {
    pub(super) line: usize,
    /// All cells, one after the other.
    text: String,
    /// Where each of them ends.
    ends: Vec<u32>,
}

impl Record {
    pub(super) fn width(&self) -> usize {
        self.ends.len()
    }

    /// Without the spaces, quotes and apostrophes that keep spreadsheets from changing it. Empty if there is no such cell.
    pub(super) fn cell(&self, column: usize) -> &str {
        let start = column.checked_sub(1).and_then(|before| self.ends.get(before)).map_or(0, |end| *end as usize);
        let cell = self.ends.get(column).and_then(|end| self.text.get(start..*end as usize)).unwrap_or_default().trim();
        let inner = cell.strip_prefix('=').unwrap_or(cell).strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        inner.or_else(|| cell.strip_prefix('\'').map(|rest| rest.trim_end_matches('\''))).unwrap_or(cell).trim()
    }

    pub(super) fn cells(&self) -> impl Iterator<Item = &str> {
        (0..self.width()).map(|column| self.cell(column))
    }
}

pub(super) struct Splitter {
    pub(super) separator: char,
    reader: Reader,
    text: Vec<u8>,
    ends: Vec<usize>,
}

impl Splitter {
    pub(super) fn new(separator: u8) -> Self {
        let reader = ReaderBuilder::new().delimiter(separator).build();
        Self { separator: separator.into(), reader, text: vec![0; RECORD_BYTES_MAX], ends: vec![0; CELLS_MAX + 1] }
    }

    /// The first record of a text and how many bytes it takes up. None if it is too long.
    pub(super) fn first(&mut self, text: &str, line: usize) -> Option<(Record, usize)> {
        self.reader.reset();
        let (mut read, mut written, mut cells) = (0, 0, 0);
        loop {
            // The second round, with nothing left to read, ends a record that lacks a line break.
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

    /// The records from a position on, without blank ones.
    pub(super) fn all(&mut self, text: &str, mut position: usize) -> Result<Vec<Record>, Error> {
        let (mut records, mut lines) = (Vec::new(), Lines::new(text));
        loop {
            let rest = text.get(position..).unwrap_or_default().trim_start_matches(['\r', '\n']);
            if rest.is_empty() {
                return Ok(records);
            }
            position = text.len() - rest.len();
            let line = lines.at(position);
            let (record, read) = self.first(rest, line).ok_or_else(|| {
                Error::new(format!(
                    "Line {line} is too long, or has a quotation mark that is never closed: download the statement again."
                ))
            })?;
            position += read;
            if !record.text.trim().is_empty() {
                records.push(record);
            }
            if records.len() > RECORDS_MAX {
                return Err(too_many());
            }
        }
    }
}
