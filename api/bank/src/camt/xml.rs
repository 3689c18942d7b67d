//! Walks through a CAMT document and hands over one entry at a time, as a small tree without namespaces. Deliberately not here: what
//! the elements mean, and checking them against a schema.

use quick_xml::Reader;
use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesRef, BytesStart, Event};

use crate::Error;
use crate::decoding::{ADVICE, Lines, refused};

/// Elements within one another. CAMT needs about 15.
const DEPTH_MAX: usize = 64;
/// Elements of one entry: more than a batch that fills the largest file has.
const ELEMENTS_MAX: usize = 500_000;
/// The messages camt.052, camt.053 and camt.054.
const MESSAGES: [&str; 3] = ["BkToCstmrAcctRpt", "BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn"];

#[derive(Default)]
pub(super) struct Element {
    name: Box<str>,
    text: String,
    /// The attribute `Ccy` of an amount.
    pub(super) currency: Option<Box<str>>,
    children: Vec<Element>,
}

impl Element {
    fn new(tag: &BytesStart) -> Self {
        let mut attributes = tag.attributes();
        let currency = attributes.with_checks(false).map_while(Result::ok).find(|of| local(of.key.0) == "Ccy");
        Self {
            name: local(tag.name().0).into(),
            currency: currency.map(|of| of.value.trim().into()),
            ..Self::default()
        }
    }

    /// The elements at a path such as `RmtInf/Ustrd`, in the order of the file.
    pub(super) fn all(&self, path: &str) -> Vec<&Self> {
        path.split('/').fold(vec![self], |found, name| {
            found.into_iter().flat_map(|parent| &parent.children).filter(|child| *child.name == *name).collect()
        })
    }

    pub(super) fn text(&self) -> &str {
        self.text.trim()
    }

    /// The texts at all of the paths, without empty ones and without what banks write for "none".
    pub(super) fn texts<'a>(&'a self, paths: &'a [&str]) -> impl Iterator<Item = &'a str> {
        let texts = paths.iter().flat_map(|path| self.all(path)).map(Self::text);
        texts.filter(|text| !text.is_empty() && *text != "NOTPROVIDED")
    }

    /// The first of [`Self::texts`], or an empty one.
    pub(super) fn first<'a>(&'a self, paths: &'a [&str]) -> &'a str {
        self.texts(paths).next().unwrap_or_default()
    }
}

fn local(name: &str) -> &str {
    name.rsplit(':').next().unwrap_or(name)
}

fn resolved(entity: &BytesRef) -> Option<char> {
    entity.resolve_char_ref().ok()?.or_else(|| resolve_xml_entity(entity)?.chars().next())
}

fn damaged(line: usize) -> Error {
    Error::new(format!("The XML is damaged or cut off at line {line}: download the statement from your bank again."))
}

/// Refuses the documents that are known to be something else by the name of an element.
fn refuse_other(name: &str) -> Result<(), Error> {
    Err(refused(match name {
        "html" | "HTML" => "a web page",
        "OFX" => "an OFX file",
        "Workbook" => "an Excel file",
        "CstmrCdtTrfInitn" | "CstmrDrctDbtInitn" => "a payment order (pain.001 or pain.008)",
        _ => return Ok(()),
    }))
}

/// Calls `each` with every `Ntry` and the line on which it begins.
pub(super) fn entries(text: &str, mut each: impl FnMut(usize, &Element) -> Result<(), Error>) -> Result<(), Error> {
    let mut reader = Reader::from_str(text);
    reader.config_mut().expand_empty_elements = true;
    reader.config_mut().allow_dangling_amp = true;
    let mut lines = Lines::new(text);
    // The entry that is being read, and its elements that have not ended yet.
    let mut open: Vec<Element> = Vec::new();
    let (mut depth, mut elements, mut line, mut is_camt) = (0_usize, 0, 1, false);
    loop {
        let position = reader.buffer_position() as usize;
        let event = reader.read_event().map_err(|_| damaged(lines.at(position)))?;
        match (event, open.last_mut()) {
            (Event::Start(tag), parent) => {
                let name = local(tag.name().0);
                depth += 1;
                if parent.is_some() {
                    elements += 1;
                    open.push(Element::new(&tag));
                } else if is_camt && name == "Ntry" {
                    (line, elements) = (lines.at(position), 0);
                    open.push(Element::new(&tag));
                } else if !is_camt {
                    refuse_other(name)?;
                    is_camt = MESSAGES.contains(&name);
                }
                if depth > DEPTH_MAX || elements > ELEMENTS_MAX {
                    let line = lines.at(position);
                    return Err(Error::new(format!(
                        "The XML at line {line} is too complex for a statement: {ADVICE}."
                    )));
                }
            }
            (Event::End(_), _) => {
                depth = depth.saturating_sub(1);
                match (open.pop(), open.last_mut()) {
                    (Some(mut ended), Some(parent)) => {
                        ended.children.shrink_to_fit();
                        parent.children.push(ended);
                    }
                    (Some(entry), None) => each(line, &entry)?,
                    (None, _) => {}
                }
            }
            (Event::Text(text), Some(element)) => element.text.push_str(&text),
            (Event::CData(text), Some(element)) => element.text.push_str(&text),
            (Event::GeneralRef(entity), Some(element)) => match resolved(&entity) {
                Some(c) => element.text.push(c),
                None => element.text.extend(["&", &entity, ";"]),
            },
            (Event::DocType(kind), _) => {
                refuse_other(kind.split_whitespace().next().unwrap_or_default())?;
                return Err(Error::new(format!(
                    "The XML has a document type declaration (DTD), which no bank statement has: {ADVICE}."
                )));
            }
            (Event::Eof, _) if !is_camt => {
                return Err(Error::new(format!("This XML file is not a statement: {ADVICE}.")));
            }
            (Event::Eof, _) if depth > 0 => return Err(damaged(lines.at(position))),
            (Event::Eof, _) => return Ok(()),
            _ => {}
        }
    }
}
