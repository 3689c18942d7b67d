//! A file's bytes as text with numbered lines, and a helpful refusal for the other kinds of file that banks offer.
//! Deliberately not here: asking which code page a file is in. A wrong guess garbles accents in names, but never a date, an amount
//! or a reference.

use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1250, WINDOWS_1252, WINDOWS_1254};

use crate::Error;

/// Bytes at the start of a file that say what kind it is.
const HEAD: usize = 4_096;
/// What to do about a file of the wrong kind.
pub(crate) const ADVICE: &str = "export the statement from your bank as CAMT.053 (XML) or CSV";

fn head(bytes: &[u8]) -> &[u8] {
    bytes.get(..HEAD).unwrap_or(bytes)
}

fn holds(bytes: &[u8], part: &str) -> bool {
    bytes.windows(part.len()).any(|window| window.eq_ignore_ascii_case(part.as_bytes()))
}

pub(crate) fn refused(kind: &str) -> Error {
    Error::new(format!("This is {kind}, which cannot be read: {ADVICE}."))
}

fn refuse_binary(bytes: &[u8]) -> Result<(), Error> {
    // A ZIP archive lists its files at its end.
    let tail = bytes.get(bytes.len().saturating_sub(HEAD)..).unwrap_or_default();
    Err(match bytes {
        [b'P', b'K', 3 | 5, ..] if holds(tail, "xl/workbook") => refused("an Excel file (xlsx)"),
        [b'P', b'K', 3 | 5, ..] if holds(head(bytes), "opendocument") => refused("an OpenDocument file"),
        [b'P', b'K', 3 | 5, ..] | [0x1f, 0x8b, ..] => {
            Error::new("This is a ZIP archive: unpack it and upload the CAMT.053 (XML) or CSV files in it one by one.")
        }
        [0xd0, 0xcf, 0x11, 0xe0, ..] => refused("an Excel file (xls)"),
        _ if bytes.trim_ascii_start().starts_with(b"%PDF-") => refused("a PDF file"),
        _ => return Ok(()),
    })
}

fn refuse_other_text(text: &str) -> Result<(), Error> {
    let start = head(text.trim_start().as_bytes());
    let has_line = |tag: &str| start.split(|byte| b"\r\n@".contains(byte)).any(|line| line.starts_with(tag.as_bytes()));
    Err(if start.is_empty() {
        Error::new(format!("The file is empty: {ADVICE}."))
    } else if start.starts_with(b"{1:") || has_line(":20:") && has_line(":25:") {
        refused("an MT940 file")
    } else if start.starts_with(b"OFXHEADER") {
        refused("an OFX file")
    } else if start.starts_with(b"!Type:") {
        refused("a QIF file")
    } else if start.iter().filter(|byte| **byte < b'\t').count() * 50 > start.len() {
        Error::new(format!("This is not a text file: {ADVICE}."))
    } else {
        return Ok(());
    })
}

/// UTF-16 without a byte order mark, in which digits and separators have a zero in every other byte.
fn wide(head: &[u8]) -> Option<&'static Encoding> {
    let is_zero_from = |first| head.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count() * 4 > head.len();
    [(1, UTF_16LE), (0, UTF_16BE)].into_iter().find(|(first, _)| is_zero_from(*first)).map(|(_, encoding)| encoding)
}

/// The code page that an XML declaration names.
fn declared(head: &[u8]) -> Option<&'static Encoding> {
    let declaration = head.trim_ascii_start().strip_prefix(b"<?xml")?.split(|byte| *byte == b'>').next()?;
    let mut parts = declaration.split(|byte| b"\"'".contains(byte));
    parts.find(|part| holds(part, "encoding"))?;
    Encoding::for_label_no_replacement(parts.next()?).filter(|named| named.output_encoding() != UTF_8)
}

fn guessed(head: &[u8], currency: &str) -> &'static Encoding {
    match currency {
        // The Turkish words for "date" and "amount".
        _ if holds(head, "tarih") || holds(head, "tutar") => WINDOWS_1254,
        "TRY" => WINDOWS_1254,
        "CZK" | "HUF" | "PLN" | "RON" => WINDOWS_1250,
        _ => WINDOWS_1252,
    }
}

/// The text of a file. Valid UTF-8 is taken as such whatever the file declares, since no other text is valid UTF-8 by chance.
pub(crate) fn text<'a>(bytes: &'a [u8], currency: &str) -> Result<Cow<'a, str>, Error> {
    refuse_binary(bytes)?;
    let head = head(bytes);
    let encoding = wide(head)
        .or_else(|| std::str::from_utf8(bytes).is_ok().then_some(UTF_8))
        .or_else(|| declared(head))
        .unwrap_or_else(|| guessed(head, currency));
    // A byte order mark overrides the choice.
    let (text, _, _) = encoding.decode(bytes);
    refuse_other_text(&text)?;
    Ok(text)
}

/// Finds the lines of positions that are asked for in rising order, in one pass over the text.
pub(crate) struct Lines<'a> {
    text: &'a [u8],
    position: usize,
    line: usize,
}

impl<'a> Lines<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        Self { text: text.as_bytes(), position: 0, line: 1 }
    }

    pub(crate) fn at(&mut self, position: usize) -> usize {
        let ends_line = |at: &usize| match self.text.get(*at) {
            Some(b'\r') => self.text.get(at + 1) != Some(&b'\n'),
            other => other == Some(&b'\n'),
        };
        self.line += (self.position..position).filter(ends_line).count();
        self.position = self.position.max(position);
        self.line
    }
}
