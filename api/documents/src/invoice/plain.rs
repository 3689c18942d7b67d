//! What is printed on invoices and credit notes from before electronic invoices. Buyers have these documents already,
//! so nothing here may change.

use booking::finance::books::invoices::{Invoice, Party};

use super::sheet::{AddressBlock, Row, Sheet, TITLE_TOP, wrap};
use super::{locale, payment_reference, title, zone};
use crate::fonts::Fonts;
use crate::pdf_page::RIGHT;
use crate::{labels, time};

/// The width of the table's description column.
const TEXT_WIDTH: f32 = 245.0;

fn date(invoice: &Invoice, ms: u64) -> String {
    time::format_wall_time(ms, zone(invoice)).chars().take(10).collect()
}

fn rows(fonts: &Fonts, invoice: &Invoice) -> Vec<Row> {
    let locale = locale(invoice);
    let texts = locale.labels();
    let amount = |amount| locale.amount(amount, invoice.currency);
    let sum_row = |label: String, sum| Row::sum(fonts, &label, amount(sum));
    let mut rows = Vec::new();
    for line in &invoice.lines {
        let starts = time::format_wall_time(line.starts_at_ms, &line.zone);
        let text = format!("{}\n{starts}", labels::line_description(locale, line));
        let unit_price = amount(line.gross.checked_div(line.quantity).unwrap_or(0));
        let figures = vec![line.quantity.to_string(), unit_price, locale.rate(line.rate), amount(line.gross)];
        rows.push(Row { lines: wrap(fonts, &text, TEXT_WIDTH), figures, is_bold: false, has_rule: true });
    }
    let total = sum_row(format!("{} ({})", texts.total, invoice.currency), invoice.total());
    rows.push(Row { is_bold: true, has_rule: true, ..total });
    for sum in invoice.taxes.iter().filter(|sum| sum.rate != 0 || invoice.taxes.len() > 1) {
        let rate = locale.rate(sum.rate);
        rows.push(sum_row(format!("{} {rate}", texts.net_at_rate), sum.gross - sum.tax));
        rows.push(sum_row(format!("{} {rate}", texts.tax), sum.tax));
    }
    rows.push(Row::default());
    if let Some(due_ms) = invoice.due_at_ms() {
        let due = sum_row(format!("{} {}", texts.due_by, date(invoice, due_ms)), invoice.unpaid);
        rows.push(Row { is_bold: true, ..due });
        let reference = bank::grouped(&payment_reference(invoice));
        rows.push(Row { lines: vec![format!("{}: {reference}", texts.payment_reference)], ..Row::default() });
    } else if invoice.corrects.is_none() {
        rows.push(Row { lines: vec![texts.paid_in_full.to_owned()], is_bold: true, ..Row::default() });
    }
    rows.extend(Row::paragraph(fonts, &invoice.settings.footer));
    rows
}

pub(super) fn sheet<'a>(fonts: &'a Fonts, invoice: &Invoice) -> Sheet<'a> {
    let texts = locale(invoice).labels();
    let address = |party: &Party| {
        let tax_id = (!party.tax_id.is_empty()).then(|| format!("{} {}", texts.tax_id, party.tax_id));
        let lines = party.address.lines().chain(tax_id.as_deref()).map(|line| fonts.printable(line)).collect();
        AddressBlock { name: fonts.printable(&party.name), name_lines_max: 3, lines }
    };
    let fields = [(texts.date, date(invoice, invoice.issued_at_ms)), (texts.order, invoice.order.to_string())];
    let corrects = invoice.corrects.as_deref().map(|number| (texts.corrected_invoice, fonts.printable(number)));
    let figures = [texts.quantity, texts.unit_price, texts.tax, texts.amount].map(str::to_owned).into();
    Sheet {
        fonts,
        seller: address(&invoice.settings.seller),
        buyer: address(&invoice.buyer),
        title: fonts.printable(&title(invoice)),
        title_top: TITLE_TOP,
        fields: fields.into_iter().chain(corrects).map(|(name, value)| format!("{name}: {value}")).collect(),
        table_top: 330.0,
        column_edges: vec![RIGHT - 195.0, RIGHT - 130.0, RIGHT - 80.0, RIGHT],
        header: Row { lines: vec![texts.description.to_owned()], figures, is_bold: true, has_rule: false },
        rows: rows(fonts, invoice),
    }
}

#[cfg(test)]
mod tests {
    use booking::Added;
    use booking::finance::books::invoices::{InvoiceId, InvoiceLine, InvoiceSettings, TaxRounding};
    use booking::finance::books::items::TaxSum;
    use booking::finance::money::Currency;
    use booking::ids::{OrderId, OrganizationId};

    use super::*;

    fn older_invoice() -> Invoice {
        let party =
            Party { name: "Haus".into(), address: "Ring 1".into(), tax_id: "27/1".into(), country: Added(None) };
        let (title, kind, zone) = ("Faust".into(), "Parkett".into(), "UTC".into());
        let line = InvoiceLine {
            title,
            kind,
            is_fee: false,
            starts_at_ms: 0,
            zone,
            quantity: 90,
            gross: 387_000,
            rate: 1_300,
            details: Added(None),
            membership: Added(None),
        };
        let settings = InvoiceSettings {
            seller: party.clone(),
            prefix: "R-".into(),
            footer: "Danke".into(),
            due_days: 14,
            tax_rounding: TaxRounding::PerTicket,
            exemption_reason: Added(None),
        };
        Invoice {
            id: InvoiceId { organization: OrganizationId(1), sequence: 1 },
            order: OrderId(1),
            corrects: None,
            issued_at_ms: 0,
            unpaid: 387_000,
            settings,
            buyer: party,
            language: Some("de".into()),
            currency: Currency::EUR,
            lines: vec![line],
            taxes: vec![TaxSum { rate: 1_300, gross: 387_000, tax: 44_550 }],
            details: Added(None),
            series: Added(None),
            kept_due_ms: Added(None),
            awaits_invoice: Added(None),
        }
    }

    #[test]
    fn a_name_that_cannot_be_printed_is_marked_and_explained() {
        let (fonts, mut invoice) = (Fonts::load(None), older_invoice());
        let print = |invoice: &Invoice| {
            let mut printed = sheet(&fonts, invoice);
            printed.explain_omissions("Note");
            (printed.buyer.name.clone(), printed.rows.last().unwrap().lines.concat())
        };
        assert_eq!(print(&invoice).1, "Danke");
        invoice.buyer.name = "علي Khan".into();
        assert_eq!(print(&invoice), ("[…] Khan".to_owned(), "Note".to_owned()));
    }

    #[test]
    fn an_older_invoice_keeps_its_words_and_figures() {
        let (fonts, invoice) = (Fonts::load(None), older_invoice());
        let sheet = sheet(&fonts, &invoice);
        let rows = sheet.rows.iter().map(|row| [row.lines.join("|"), row.figures.join("|")].join("|"));
        let expected = [
            "Faust · Parkett|1970-01-01 00:00|90|43,00|13%|3870,00",
            "Summe (EUR)|3870,00",
            "Nettobetrag zu 13%|3424,50",
            "USt. 13%|445,50",
            "|",
            "Zu zahlen bis 1970-01-15|3870,00",
        ];
        assert_eq!(rows.take(6).collect::<Vec<_>>(), expected);
        assert_eq!(sheet.seller.lines, ["Ring 1", "USt-IdNr. 27/1"]);
        assert_eq!(crate::invoice::xml(&invoice), None);
    }
}
