//! Decodes a file's bytes to text, numbers its lines, and gives helpful errors for the other file formats that banks
//! offer.

use std::borrow::Cow;

use quick_xml::Reader;
use quick_xml::events::Event;

use crate::{Error, Format, mt940};

/// How many bytes at the start of a file are examined to detect its format.
const SNIFF_BYTES: usize = 4_096;
/// The advice in error messages about a file in the wrong format.
pub(crate) const ADVICE: &str = "export the statement from your bank as CAMT.053 (XML), MT940 or CSV";

fn head(bytes: &[u8]) -> &[u8] {
    bytes.get(..SNIFF_BYTES).unwrap_or(bytes)
}

fn contains_ignore_case(bytes: &[u8], part: &str) -> bool {
    bytes.windows(part.len()).any(|window| window.eq_ignore_ascii_case(part.as_bytes()))
}

pub(crate) fn unsupported_format(kind: &str) -> Error {
    Error::new(format!("This is {kind}, which cannot be read: {ADVICE}."))
}

fn is_excel(bytes: &[u8]) -> bool {
    // A ZIP archive lists its files at its end.
    contains_ignore_case(bytes.get(bytes.len().saturating_sub(SNIFF_BYTES)..).unwrap_or_default(), "xl/workbook")
}

fn is_open_document(bytes: &[u8]) -> bool {
    contains_ignore_case(head(bytes), "opendocument")
}

/// Whether a file is a ZIP archive, but not one of the spreadsheet formats that are built on ZIP.
pub(crate) fn is_archive(bytes: &[u8]) -> bool {
    matches!(bytes, [b'P', b'K', 3 | 5, ..]) && !is_excel(bytes) && !is_open_document(bytes)
}

pub(crate) fn format(text: &str) -> Format {
    let text = text.trim_start();
    if text.starts_with('<') {
        Format::Camt
    } else if mt940::is_mt940(text.get(..text.floor_char_boundary(SNIFF_BYTES)).unwrap_or(text)) {
        Format::Mt940
    } else {
        Format::Csv
    }
}

fn reject_binary_formats(bytes: &[u8]) -> Result<(), Error> {
    Err(match bytes {
        _ if is_archive(bytes) => Error::new("This is an archive inside an archive: upload it on its own."),
        [b'P', b'K', 3 | 5, ..] if is_excel(bytes) => unsupported_format("an Excel file (xlsx)"),
        [b'P', b'K', 3 | 5, ..] => unsupported_format("an OpenDocument file"),
        [0x1f, 0x8b, ..] => Error::new("This is a gzip archive: unpack it and upload the file in it."),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => unsupported_format("an Excel file (xls)"),
        _ if bytes.trim_ascii_start().starts_with(b"%PDF-") => unsupported_format("a PDF file"),
        _ => return Ok(()),
    })
}

fn reject_other_text_formats(text: &str) -> Result<(), Error> {
    let start = head(text.trim_start().as_bytes());
    Err(if start.is_empty() {
        Error::new(format!("The file is empty: {ADVICE}."))
    } else if start.starts_with(b"OFXHEADER") {
        unsupported_format("an OFX file")
    } else if start.starts_with(b"!Type:") {
        unsupported_format("a QIF file")
    } else {
        return Ok(());
    })
}

/// The character set that an XML declaration names, unless that is Unicode, which needs no name.
fn declared_charset(bytes: &[u8]) -> Option<String> {
    let Event::Decl(declaration) =
        Reader::from_str(&String::from_utf8_lossy(head(bytes))).read_event().ok()?.into_owned()
    else {
        return None;
    };
    let label = declaration.encoding()?.ok()?.to_ascii_lowercase();
    Some(label).filter(|label| !label.starts_with("utf"))
}

/// Whether somebody has to say which character set a file is in.
pub(crate) fn needs_charset(bytes: &[u8]) -> bool {
    let decoded = || charset::decode(bytes, declared_charset(bytes).as_deref());
    reject_binary_formats(bytes).is_ok()
        && matches!(decoded(), Err(charset::Error::Invalid { .. } | charset::Error::Unsupported(_)))
}

pub(crate) fn text<'a>(bytes: &'a [u8], chosen: Option<&str>) -> Result<Cow<'a, str>, Error> {
    reject_binary_formats(bytes)?;
    let text = charset::decode(bytes, chosen.or(declared_charset(bytes).as_deref()))
        .map_err(|error| Error::new(format!("The file cannot be read ({error}): {ADVICE}.")))?;
    reject_other_text_formats(&text)?;
    Ok(text)
}

/// Maps byte offsets to line numbers in one pass over the text. Offsets must be requested in ascending order.
pub(crate) struct LineCounter<'a> {
    text: &'a [u8],
    position: usize,
    line: usize,
}

impl<'a> LineCounter<'a> {
    pub(crate) fn new(text: &'a str) -> Self {
        Self { text: text.as_bytes(), position: 0, line: 1 }
    }

    pub(crate) fn line_at(&mut self, position: usize) -> usize {
        let ends_line = |at: &usize| match self.text.get(*at) {
            Some(b'\r') => self.text.get(at + 1) != Some(&b'\n'),
            other => other == Some(&b'\n'),
        };
        self.line += (self.position..position).filter(ends_line).count();
        self.position = self.position.max(position);
        self.line
    }
}
