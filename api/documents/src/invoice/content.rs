//! What is printed on an invoice or a credit note. It says the same as the XML in `cii`.

use booking::finance::books::countries::country_name;
use booking::finance::books::invoice_details::InvoiceDetails;
use booking::finance::books::invoices::{Invoice, Party};
use translations::{TablesFinance, TablesInvoice, fill};

use super::sheet::{AddressBlock, FONT_SIZE, PARTY_WIDTH, Row, SELLER_TOP, Sheet, TITLE_TOP, height, wrap};
use super::{format_time, locale, payment_reference, title, zone};
use crate::fonts::Fonts;
use crate::letter::WINDOW_TOP;
use crate::pdf_page::{LEFT, RIGHT};
use crate::spreadsheet::Locale;
use crate::{labels, time};

/// The space to the left of each column of figures.
const COLUMN_GAP: f32 = 14.0;
const TEXT_WIDTH_MIN: f32 = 90.0;

struct Content<'a> {
    fonts: &'a Fonts,
    invoice: &'a Invoice,
    details: &'a InvoiceDetails,
    locale: Locale,
    labels: &'static TablesFinance,
    texts: &'static TablesInvoice,
}

/// The reason for 0 % VAT. A credit note is never refused, so it may have such a line without one.
pub(super) fn exemption_reason<'a>(invoice: &Invoice, details: &'a InvoiceDetails) -> &'a str {
    if details.exemption_reason.is_empty() { locale(invoice).texts.invoice.no_vat } else { &details.exemption_reason }
}

impl Content<'_> {
    fn amount(&self, amount: i64) -> String {
        self.locale.grouped_amount(amount, self.invoice.currency)
    }

    fn date(&self, ms: u64) -> String {
        format_time(ms, zone(self.invoice), self.texts.date_format)
    }

    fn sum_row(&self, label: &str, amount: i64) -> Row {
        Row::sum(self.fonts, label, self.amount(amount))
    }

    fn address(&self, party: &Party, country: &str) -> AddressBlock {
        let is_abroad = self.details.seller_country != self.details.buyer_country;
        let country = (is_abroad && self.invoice.country_at_end(&party.address).is_none())
            .then(|| country_name(country, self.locale.language()));
        let label = if party.vat_id().is_some() { self.texts.vat_id } else { self.texts.tax_number };
        let tax_id = (!party.tax_id.is_empty()).then(|| format!("{label} {}", party.tax_id));
        let lines = party.address.lines().chain(country).chain(tax_id.as_deref());
        let name = self.fonts.printable(&party.name);
        AddressBlock {
            name_lines_max: self.fonts.bold.lines(&name, FONT_SIZE, PARTY_WIDTH).len(),
            name,
            lines: lines.flat_map(|line| wrap(self.fonts, line, PARTY_WIDTH)).collect(),
        }
    }

    fn fields(&self) -> Vec<String> {
        let (invoice, details) = (self.invoice, self.details);
        let corrects = invoice.corrects.as_deref().zip(details.corrected_issued_at_ms);
        let fields = [
            (self.labels.date, Some(self.date(invoice.issued_at_ms))),
            (self.labels.corrected_invoice, corrects.map(|(number, ms)| format!("{number} ({})", self.date(ms)))),
            (self.texts.purchase_order, Some(details.purchase_order.to_string()).filter(|it| !it.is_empty())),
            match *details.booking_reference {
                Some(reference) => (self.labels.booking_reference, Some(reference.to_string())),
                None => (self.labels.order, Some(invoice.order.to_string())),
            },
        ];
        let fields = fields.into_iter().filter_map(|(name, value)| Some(format!("{name}: {}", value?)));
        fields.flat_map(|field| wrap(self.fonts, &field, RIGHT - LEFT)).collect()
    }

    fn header(&self) -> Row {
        let texts = self.texts;
        let figures = [self.labels.quantity, texts.gross_price, self.labels.tax, texts.net_amount, texts.gross_amount];
        // The headings of the amounts have two lines.
        let lines = vec![self.labels.description.to_owned(), String::new()];
        Row { lines, figures: figures.map(str::to_owned).into(), is_bold: true, has_rule: false }
    }

    /// The description and the figures of each line.
    fn lines(&self) -> Vec<(String, Vec<String>)> {
        let pattern = format!("{}, %H:%M", self.texts.date_format);
        let lines = self.invoice.lines.iter().zip(self.invoice.line_nets()).map(|(line, net)| {
            let starts = format_time(line.starts_at_ms, &line.zone, &pattern);
            let suffix = time::ambiguous_time_suffix(line.starts_at_ms, &line.zone);
            let when = labels::line_period(self.locale, line).unwrap_or_else(|| format!("{starts}{suffix}"));
            let text = format!("{}\n{when}", labels::line_description(self.locale, line));
            let [price, net, gross] =
                [line.gross.checked_div(line.quantity).unwrap_or(0), net, line.gross].map(|it| self.amount(it));
            (text, vec![line.quantity.to_string(), price, self.locale.rate(line.rate), net, gross])
        });
        lines.collect()
    }

    fn totals(&self) -> Vec<Row> {
        let invoice = self.invoice;
        let sums = invoice.tax_breakdown();
        let net = sums.iter().map(|sum| sum.gross - sum.tax).sum();
        let mut rows = vec![Row { has_rule: true, ..self.sum_row(self.texts.net_total, net) }];
        for sum in &sums {
            let (rate, net) = (self.locale.rate(sum.rate), self.amount(sum.gross - sum.tax));
            rows.push(self.sum_row(&fill(self.texts.tax_on, &[("rate", &rate), ("net", &net)]), sum.tax));
        }
        if invoice.rounding() != 0 {
            rows.push(self.sum_row(self.texts.rounding, invoice.rounding()));
        }
        let total = self.sum_row(&format!("{} ({})", self.texts.gross_total, invoice.currency), invoice.total());
        rows.push(Row { is_bold: true, has_rule: true, ..total });
        if invoice.taxes.iter().any(|sum| sum.rate == 0) {
            let reason = exemption_reason(invoice, self.details);
            rows.extend(Row::paragraph(self.fonts, &format!("{} {}: {reason}", self.labels.tax, self.locale.rate(0))));
        }
        rows
    }

    fn payment(&self) -> Vec<Row> {
        let invoice = self.invoice;
        let Some(due_ms) = invoice.due_at_ms() else {
            let text = if invoice.corrects.is_some() { self.texts.credit_terms } else { self.labels.paid_in_full };
            return Row::paragraph(self.fonts, text);
        };
        let paid = invoice.total() - invoice.unpaid;
        let mut rows = Vec::from_iter((paid != 0).then(|| self.sum_row(self.texts.already_paid, paid)));
        let due = format!("{} {} ({})", self.labels.due_by, self.date(due_ms), invoice.currency);
        rows.push(Row { is_bold: true, ..self.sum_row(&due, invoice.unpaid) });
        let account = self.details.account.iter().flat_map(|account| {
            let holder = (self.texts.account_holder, account.holder.to_string());
            [holder, ("IBAN", bank::grouped(&account.iban)), ("BIC", account.bic.to_string())]
        });
        let reference = (self.labels.payment_reference, bank::grouped(&payment_reference(invoice)));
        let fields = account.chain([reference]).filter(|(_, value)| !value.is_empty());
        let lines: Vec<String> = fields.map(|(name, value)| format!("{name}: {value}")).collect();
        rows.extend(Row::paragraph(self.fonts, &lines.join("\n")));
        rows
    }

    /// The right edge of each column of figures, which is as wide as its widest cell, and the width that is left for
    /// descriptions.
    fn columns(&self, header: &Row, lines: &[(String, Vec<String>)]) -> (Vec<f32>, f32) {
        let (mut edges, mut edge) = (Vec::new(), RIGHT);
        for (column, heading) in header.figures.iter().enumerate().rev() {
            edges.insert(0, edge);
            let cells = lines.iter().filter_map(|(_, figures)| figures.get(column)).map(String::as_str);
            let widths = heading.lines().chain(cells).map(|cell| self.fonts.bold.width(cell, FONT_SIZE));
            edge -= widths.fold(0.0, f32::max) + COLUMN_GAP;
        }
        (edges, (edge - LEFT).max(TEXT_WIDTH_MIN))
    }
}

pub(super) fn sheet<'a>(fonts: &'a Fonts, invoice: &Invoice, details: &InvoiceDetails) -> Sheet<'a> {
    let locale = locale(invoice);
    let content = Content { fonts, invoice, details, locale, labels: locale.labels(), texts: &locale.texts.invoice };
    let seller = content.address(&invoice.settings.seller, &details.seller_country);
    let buyer = content.address(&invoice.buyer, &details.buyer_country);
    let below = |top: f32, address: &AddressBlock| top + height(address.name_lines_max + address.lines.len() + 1);
    let title_top = TITLE_TOP.max(below(SELLER_TOP, &seller)).max(below(WINDOW_TOP, &buyer));
    let (fields, header, lines) = (content.fields(), content.header(), content.lines());
    let (column_edges, text_width) = content.columns(&header, &lines);
    let line_row = |(text, figures): (String, _)| Row {
        lines: wrap(fonts, &text, text_width),
        figures,
        is_bold: false,
        has_rule: true,
    };
    let mut rows: Vec<Row> = lines.into_iter().map(line_row).collect();
    rows.extend(content.totals());
    rows.push(Row::default());
    rows.extend(content.payment());
    rows.extend(Row::paragraph(fonts, &invoice.settings.footer));
    let table_top = title_top + height(fields.len() + 3);
    let title = fonts.printable(&title(invoice));
    Sheet { fonts, seller, buyer, title, title_top, fields, table_top, column_edges, header, rows }
}
