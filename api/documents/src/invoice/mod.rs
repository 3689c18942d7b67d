//! Invoices and credit notes as files. [`render`] makes the PDF, and [`xml`] the electronic invoice inside it.
//!
//! - `content`: what is printed
//! - `plain`: what is printed on documents from before electronic invoices, which must keep their look
//! - `sheet`: the layout on A4 pages
//! - `cii`: the XML, a Cross Industry Invoice in the Factur-X profile EN 16931
//! - `address`: the parts of an address in free text
//! - `factur_x`: the PDF/A-3 file that carries the XML

mod address;
mod cii;
mod content;
mod factur_x;
mod plain;
mod sheet;

use booking::finance::bank_transfers::transfers;
use booking::finance::books::invoices::Invoice;
use krilla::metadata::Metadata;

use crate::fonts::{Fonts, OMISSION};
use crate::money::decimal_places;
use crate::pdf_page::{Pdf, PdfError};
use crate::spreadsheet::Locale;

fn sheet<'f>(fonts: &'f Fonts, invoice: &Invoice) -> sheet::Sheet<'f> {
    let mut sheet = match invoice.details.as_deref() {
        Some(details) => content::sheet(fonts, invoice, details),
        None => plain::sheet(fonts, invoice),
    };
    sheet.explain_omissions(locale(invoice).texts.invoice.omission_note);
    sheet
}

impl Pdf<'_> {
    pub(crate) fn invoice(&mut self, fonts: &Fonts, invoice: &Invoice) -> Result<(), PdfError> {
        sheet(fonts, invoice).add_to(self)
    }
}

/// Renders an invoice or a credit note as a PDF in its own language: as Factur-X if it [`is_electronic`].
pub fn render(fonts: &Fonts, invoice: &Invoice) -> Result<Vec<u8>, PdfError> {
    let locale = locale(invoice);
    let sheet = sheet(fonts, invoice);
    let metadata = Metadata::new().title(sheet.title.clone()).language(locale.language().to_owned());
    let seller = &invoice.settings.seller.name;
    let Some(xml) = xml(invoice) else {
        let mut pdf = Pdf::new(metadata.authors(vec![seller.to_string()]));
        sheet.add_to(&mut pdf)?;
        return pdf.finish();
    };
    factur_x::write(&sheet, metadata.authors(vec![fonts.printable(seller)]), xml, invoice.issued_at_ms)
}

/// The fields of the two parties that the fonts cannot print, not even in Latin letters.
pub fn unprintable_fields(fonts: &Fonts, invoice: &Invoice) -> Vec<&'static str> {
    let (seller, buyer) = (&invoice.settings.seller, &invoice.buyer);
    let fields = [
        ("seller.name", &seller.name),
        ("seller.address", &seller.address),
        ("buyer.name", &buyer.name),
        ("buyer.address", &buyer.address),
    ];
    let is_omitted = |line: &str| !line.contains(OMISSION) && fonts.printable(line).contains(OMISSION);
    fields.into_iter().filter(|(_, text)| text.lines().any(is_omitted)).map(|(name, _)| name).collect()
}

/// Whether a document is an electronic invoice. Older ones lack the details, and EN 16931 allows only two decimals.
pub fn is_electronic(invoice: &Invoice) -> bool {
    invoice.details.is_some() && decimal_places(invoice.currency) <= 2
}

/// The XML of an invoice or a credit note; `None` unless it [`is_electronic`].
pub fn xml(invoice: &Invoice) -> Option<String> {
    invoice.details.as_deref().filter(|_| is_electronic(invoice)).map(|details| cii::write(invoice, details))
}

/// The reference by which a bank transfer for the invoice is recognised, without spaces.
pub fn payment_reference(invoice: &Invoice) -> String {
    bank::reference(transfers::code(invoice.order))
}

fn locale(invoice: &Invoice) -> Locale {
    Locale::for_language(invoice.language.as_deref())
}

/// The time zone of a document's own dates, which is that of its first performance.
fn zone(invoice: &Invoice) -> &str {
    invoice.lines.first().map_or("UTC", |line| &line.zone)
}

fn title(invoice: &Invoice) -> String {
    let labels = locale(invoice).labels();
    let kind = if invoice.corrects.is_some() { labels.credit_note } else { labels.invoice };
    format!("{kind} {}", invoice.number())
}

/// Formats a time in `zone` by a `strftime` pattern.
fn format_time(ms: u64, zone: &str, pattern: &str) -> String {
    let zone = crate::time::real_time_zone(zone).unwrap_or(jiff::tz::TimeZone::UTC);
    crate::time::timestamp(ms).to_zoned_datetime(zone).strftime(pattern).to_string()
}
