//! Streams through a CAMT document and yields one entry at a time, as a small tree without namespaces. There is no
//! schema validation.

use quick_xml::Reader;
use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesRef, BytesStart, Event};

use crate::Error;
use crate::decoding::{ADVICE, LineCounter, unsupported_format};

/// A file with more deeply nested elements is rejected. CAMT needs about 15 levels.
const DEPTH_MAX: usize = 64;
/// A file with more elements in one entry is rejected. Even a batch that fills the largest allowed file has fewer.
const ELEMENTS_MAX: usize = 500_000;
/// The message elements of camt.052, camt.053 and camt.054. In version 01, their names end in `V01`.
const MESSAGES: [&str; 3] = ["BkToCstmrAcctRpt", "BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn"];

#[derive(Default)]
pub(super) struct Element {
    pub(super) name: Box<str>,
    text: String,
    /// The `Ccy` attribute of an amount.
    pub(super) currency: Option<Box<str>>,
    children: Vec<Element>,
}

impl Element {
    fn new(tag: &BytesStart) -> Self {
        let mut attributes = tag.attributes();
        let currency =
            attributes.with_checks(false).map_while(Result::ok).find(|attribute| local_name(attribute.key.0) == "Ccy");
        Self {
            name: local_name(tag.name().0).into(),
            currency: currency.map(|attribute| attribute.value.trim().into()),
            ..Self::default()
        }
    }

    /// The elements at a path such as `RmtInf/Ustrd`, in document order.
    pub(super) fn find_all(&self, path: &str) -> Vec<&Self> {
        path.split('/').fold(vec![self], |found, name| {
            found.into_iter().flat_map(|parent| &parent.children).filter(|child| *child.name == *name).collect()
        })
    }

    pub(super) fn text(&self) -> &str {
        self.text.trim()
    }

    /// The texts at all of the paths, except empty ones and the placeholder `NOTPROVIDED`.
    pub(super) fn texts<'a>(&'a self, paths: &'a [&str]) -> impl Iterator<Item = &'a str> {
        let texts = paths.iter().flat_map(|path| self.find_all(path)).map(Self::text);
        texts.filter(|text| !text.is_empty() && *text != "NOTPROVIDED")
    }

    /// The first of [`Self::texts`], or an empty string.
    pub(super) fn first_text<'a>(&'a self, paths: &'a [&str]) -> &'a str {
        self.texts(paths).next().unwrap_or_default()
    }
}

fn local_name(name: &str) -> &str {
    name.rsplit(':').next().unwrap_or(name)
}

fn resolve_entity(entity: &BytesRef) -> Option<char> {
    entity.resolve_char_ref().ok()?.or_else(|| resolve_xml_entity(entity)?.chars().next())
}

fn damaged_xml_error(line: usize) -> Error {
    Error::new(format!("The XML is damaged or cut off at line {line}: download the statement from your bank again."))
}

/// Fails if an element's name shows that the document is a web page, OFX, a spreadsheet or a payment order.
fn reject_other_document(name: &str) -> Result<(), Error> {
    Err(unsupported_format(match name {
        "html" | "HTML" => "a web page",
        "OFX" => "an OFX file",
        "Workbook" => "an Excel file",
        "CstmrCdtTrfInitn" | "CstmrDrctDbtInitn" => "a payment order (pain.001 or pain.008)",
        _ => return Ok(()),
    }))
}

/// Calls `on_entry` with every `Ntry`, `Acct` and `Bal` element and the line on which it begins.
pub(super) fn for_each_entry(
    text: &str,
    mut on_entry: impl FnMut(usize, &Element) -> Result<(), Error>,
) -> Result<(), Error> {
    let mut reader = Reader::from_str(text);
    reader.config_mut().expand_empty_elements = true;
    reader.config_mut().allow_dangling_amp = true;
    let mut lines = LineCounter::new(text);
    // The stack of open elements, starting with the current entry.
    let mut open: Vec<Element> = Vec::new();
    let (mut depth, mut elements, mut line, mut is_camt) = (0_usize, 0, 1, false);
    loop {
        let position = reader.buffer_position() as usize;
        let event = reader.read_event().map_err(|_| damaged_xml_error(lines.line_at(position)))?;
        match (event, open.last_mut()) {
            (Event::Start(tag), parent) => {
                let name = local_name(tag.name().0);
                depth += 1;
                if parent.is_some() {
                    elements += 1;
                    open.push(Element::new(&tag));
                } else if is_camt && matches!(name, "Ntry" | "Acct" | "Bal") {
                    (line, elements) = (lines.line_at(position), 0);
                    open.push(Element::new(&tag));
                } else if !is_camt {
                    reject_other_document(name)?;
                    is_camt = MESSAGES.contains(&name.trim_end_matches("V01"));
                }
                if depth > DEPTH_MAX || elements > ELEMENTS_MAX {
                    let line = lines.line_at(position);
                    return Err(Error::new(format!(
                        "The XML at line {line} is too complex for a statement: {ADVICE}."
                    )));
                }
            }
            (Event::End(_), _) => {
                depth = depth.saturating_sub(1);
                match (open.pop(), open.last_mut()) {
                    (Some(mut child), Some(parent)) => {
                        child.children.shrink_to_fit();
                        parent.children.push(child);
                    }
                    (Some(entry), None) => on_entry(line, &entry)?,
                    (None, _) => {}
                }
            }
            (Event::Text(text), Some(element)) => element.text.push_str(&text),
            (Event::CData(text), Some(element)) => element.text.push_str(&text),
            (Event::GeneralRef(entity), Some(element)) => match resolve_entity(&entity) {
                Some(c) => element.text.push(c),
                None => element.text.extend(["&", &entity, ";"]),
            },
            (Event::DocType(kind), _) => {
                reject_other_document(kind.split_whitespace().next().unwrap_or_default())?;
                return Err(Error::new(format!(
                    "The XML has a document type declaration (DTD), which no bank statement has: {ADVICE}."
                )));
            }
            (Event::Eof, _) if !is_camt => {
                return Err(Error::new(format!("This XML file is not a statement: {ADVICE}.")));
            }
            (Event::Eof, _) if depth > 0 => return Err(damaged_xml_error(lines.line_at(position))),
            (Event::Eof, _) => return Ok(()),
            _ => {}
        }
    }
}
