//! Writes a Factur-X (ZUGFeRD) file: a PDF/A-3 with the invoice's XML attached and announced in its XMP metadata.
//! krilla writes and checks the PDF/A, but takes no metadata of ours, so that is added to the finished file.

use krilla::configure::{Archival, Configuration, ConfigurationBuilder};
use krilla::embed::{AssociationKind, EmbeddedFile, MimeType};
use krilla::metadata::{DateTime, Metadata};
use krilla::{Document, SerializeSettings};

use super::sheet::Sheet;
use crate::pdf_page::{Pdf, PdfError};
use crate::time;

const FILE_NAME: &str = "factur-x.xml";
const NAMESPACE: &str = "urn:factur-x:pdfa:CrossIndustryDocument:invoice:1p0#";
/// The name, value and description of each XMP property.
const PROPERTIES: [(&str, &str, &str); 4] = [
    ("DocumentFileName", FILE_NAME, "The name of the embedded XML document"),
    ("DocumentType", "INVOICE", "The type of the hybrid document in capital letters, e.g. INVOICE or ORDER"),
    ("Version", "1.0", "The actual version of the standard applying to the embedded XML document"),
    ("ConformanceLevel", "EN 16931", "The conformance level of the embedded XML document"),
];

fn utc(ms: u64) -> DateTime {
    let at = time::timestamp(ms).to_zoned_datetime(jiff::tz::TimeZone::UTC);
    let [month, day, hour, minute, second] =
        [at.month(), at.day(), at.hour(), at.minute(), at.second()].map(i8::unsigned_abs);
    DateTime::new(at.year().unsigned_abs()).month(month).day(day).hour(hour).minute(minute).second(second)
}

pub(super) fn write(
    sheet: &Sheet<'_>,
    metadata: Metadata,
    xml: String,
    issued_at_ms: u64,
) -> Result<Vec<u8>, PdfError> {
    let metadata = metadata.creation_date(utc(issued_at_ms));
    let attachment = EmbeddedFile {
        path: FILE_NAME.to_owned(),
        mime_type: MimeType::new("text/xml"),
        description: Some("Factur-X invoice".to_owned()),
        association_kind: AssociationKind::Alternative,
        data: xml.into_bytes().into(),
        modification_date: Some(utc(issued_at_ms)),
        compress: Some(true),
        location: None,
    };
    let write_as = |configuration: Configuration| {
        let mut document = Document::new_with(SerializeSettings { configuration, ..SerializeSettings::default() });
        document.set_metadata(metadata.clone());
        document.embed_file(attachment.clone()).ok_or(PdfError::FacturX)?;
        let mut pdf = Pdf::continuing(document);
        sheet.add_to(&mut pdf)?;
        pdf.finish()
    };
    let archival = ConfigurationBuilder::new().with_archival_validator(Archival::A3_B).finish();
    match write_as(archival.map_err(|_| PdfError::FacturX)?) {
        Ok(pdf) => replace_xmp(&pdf, announce).ok_or(PdfError::FacturX),
        // An operator's font can break the rules of PDF/A, and the buyer still needs the invoice.
        Err(error) => {
            tracing::warn!(?error, "an invoice is written as an ordinary PDF, because it cannot be a PDF/A");
            write_as(Configuration::default())
        }
    }
}

/// Adds the Factur-X properties to XMP metadata, with the extension schema by which PDF/A allows them.
fn announce(xmp: &str) -> Option<String> {
    let described = PROPERTIES.map(|(name, _, description)| {
        format!(
            "<rdf:li rdf:parseType=\"Resource\"><pdfaProperty:name>{name}</pdfaProperty:name>\
            <pdfaProperty:valueType>Text</pdfaProperty:valueType>\
            <pdfaProperty:category>external</pdfaProperty:category>\
            <pdfaProperty:description>{description}</pdfaProperty:description></rdf:li>"
        )
    });
    let values = PROPERTIES.map(|(name, value, _)| format!("<fx:{name}>{value}</fx:{name}>"));
    let (described, values) = (described.concat(), values.concat());
    let (head, rest) = xmp.split_once("</rdf:Bag></pdfaExtension:schemas>")?;
    let (middle, tail) = rest.split_once("</rdf:RDF>")?;
    Some(format!(
        "{head}<rdf:li rdf:parseType=\"Resource\">\
        <pdfaSchema:schema>Factur-X PDFA Extension Schema</pdfaSchema:schema>\
        <pdfaSchema:namespaceURI>{NAMESPACE}</pdfaSchema:namespaceURI><pdfaSchema:prefix>fx</pdfaSchema:prefix>\
        <pdfaSchema:property><rdf:Seq>{described}</rdf:Seq></pdfaSchema:property></rdf:li>\
        </rdf:Bag></pdfaExtension:schemas>{middle}\
        <rdf:Description rdf:about=\"\" xmlns:fx=\"{NAMESPACE}\">{values}</rdf:Description></rdf:RDF>{tail}"
    ))
}

fn find_last(bytes: &[u8], marker: &str) -> Option<usize> {
    bytes.windows(marker.len()).rposition(|window| window == marker.as_bytes())
}

/// Replaces the metadata stream of a PDF by krilla, and corrects the offsets of what follows it. That stream is not
/// compressed and is the last in the file, so no text of an invoice can be mistaken for it.
fn replace_xmp(pdf: &[u8], change: impl FnOnce(&str) -> Option<String>) -> Option<Vec<u8>> {
    let (xmp_start, xmp_end) = (find_last(pdf, "<?xpacket begin")?, find_last(pdf, "\nendstream")?);
    let old = str::from_utf8(pdf.get(xmp_start..xmp_end)?).ok()?;
    let new = change(old)?;
    let length_at = find_last(pdf.get(..xmp_start)?, "/Length ")? + "/Length ".len();
    let after_length = pdf.get(length_at..xmp_start)?.strip_prefix(old.len().to_string().as_bytes())?;
    let table_at = find_last(pdf, "\nxref\n")? + 1;
    let length = new.len().to_string();
    let mut file =
        [pdf.get(..length_at)?, length.as_bytes(), after_length, new.as_bytes(), pdf.get(xmp_end..table_at)?].concat();
    let new_table_at = file.len();
    let (table, _) = str::from_utf8(pdf.get(table_at..)?).ok()?.rsplit_once("startxref")?;
    for line in table.split_inclusive('\n') {
        let entry = line.split_once(' ').filter(|(_, rest)| rest.starts_with("00000 n"));
        match entry.and_then(|(offset, rest)| Some((offset.parse::<usize>().ok()?, rest))) {
            Some((offset, rest)) if offset > xmp_start => {
                file.extend(format!("{:010} {rest}", offset + new_table_at - table_at).bytes());
            }
            _ => file.extend(line.bytes()),
        }
    }
    file.extend(format!("startxref\n{new_table_at}\n%%EOF").bytes());
    Some(file)
}
