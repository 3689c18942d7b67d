//! Writes an invoice or a credit note as a UN/CEFACT Cross Industry Invoice in the Factur-X profile EN 16931. The
//! schema fixes the order of elements. BT and BR numbers are the standard's terms and rules.

use booking::finance::books::invoice_details::InvoiceDetails;
use booking::finance::books::invoices::{Invoice, InvoiceLine, Party};
use booking::finance::books::items::TaxSum;
use booking::finance::money::Currency;

use super::content::exemption_reason;
use super::{address, format_time, locale, payment_reference, title, zone};
use crate::money::{decimal_places, format_decimal};
use crate::{escape, labels};

const NAMESPACES: &str = "xmlns:rsm=\"urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100\" \
    xmlns:ram=\"urn:un:unece:uncefact:data:standard:ReusableAggregateBusinessInformationEntity:100\" \
    xmlns:qdt=\"urn:un:unece:uncefact:data:standard:QualifiedDataType:100\" \
    xmlns:udt=\"urn:un:unece:uncefact:data:standard:UnqualifiedDataType:100\"";
/// Net prices have this many more decimals than their currency, so that price times quantity gives the line's amount.
const EXTRA_PRICE_DECIMALS: u32 = 4;

/// An element around markup; nothing if there is none, since empty elements are not allowed. `tag` may have attributes.
fn element(tag: &str, content: &[String]) -> String {
    let (name, content) = (tag.split(' ').next().unwrap_or(tag), content.concat());
    let line_break = if content.starts_with('<') { "\n" } else { "" };
    if content.is_empty() { content } else { format!("<{tag}>{line_break}{content}</{name}>\n") }
}

fn group(name: &str, content: &[String]) -> String {
    element(&format!("ram:{name}"), content)
}

fn text(name: &str, value: &str) -> String {
    group(name, &[escape::markup(value.trim())])
}

/// A date element. `namespace` is that of its type, which differs between elements.
fn date(name: &str, namespace: &str, ms: u64, zone: &str) -> String {
    group(name, &[element(&format!("{namespace}:DateTimeString format=\"102\""), &[format_time(ms, zone, "%Y%m%d")])])
}

/// When a line's supply begins and ends; `None` for a membership that has not been started.
fn supply_ms(line: &InvoiceLine) -> Option<[u64; 2]> {
    line.membership.map_or(Some([line.starts_at_ms; 2]), |membership| membership.days_ms)
}

/// The VAT category: standard rated, or exempt at 0 %.
fn category(rate: u32) -> String {
    text("CategoryCode", if rate == 0 { "E" } else { "S" })
}

fn percent(rate: u32) -> String {
    text("RateApplicablePercent", &format!("{}.{:02}", rate / 100, rate % 100))
}

fn party(invoice: &Invoice, name: &str, party: &Party, country: &str, is_seller: bool) -> String {
    let address = address::parse(&party.address, |line| invoice.country_named(line).is_some());
    let line = |n: usize| address.lines.get(n).copied().unwrap_or_default();
    let postal = [
        text("PostcodeCode", address.postcode),
        text("LineOne", line(0)),
        text("LineTwo", line(1)),
        text("LineThree", &address.lines.get(2..).unwrap_or_default().join(", ")),
        text("CityName", address.town),
        text("CountryID", country),
    ];
    let (id, registration) = match party.vat_id() {
        Some(vat_id) => (String::new(), text("ID schemeID=\"VA\"", &vat_id)),
        // BR-CO-26 wants an identifier from a seller without a VAT ID. A buyer's tax number has no term of its own.
        None if is_seller => (text("ID", &party.tax_id), text("ID schemeID=\"FC\"", &party.tax_id)),
        None => (text("ID", &party.tax_id), String::new()),
    };
    let registration = group("SpecifiedTaxRegistration", &[registration]);
    group(name, &[id, text("Name", &party.name), group("PostalTradeAddress", &postal), registration])
}

struct Writer<'a> {
    invoice: &'a Invoice,
    details: &'a InvoiceDetails,
    /// -1 for a credit note, whose amounts are stored negative but written positive.
    sign: i64,
}

impl Writer<'_> {
    fn amount(&self, name: &str, amount: i64) -> String {
        text(name, &format_decimal(self.sign * amount, self.invoice.currency))
    }

    fn line(&self, number: usize, line: &InvoiceLine, net: i64) -> String {
        // BR-27: a price is never negative, so the quantity carries the sign.
        let count = line.quantity.abs().max(1);
        let quantity = self.sign * count * if net == 0 { line.quantity.signum() } else { net.signum() };
        let price =
            (i128::from(net.abs()) * 10_i128.pow(EXTRA_PRICE_DECIMALS) + i128::from(count / 2)) / i128::from(count);
        let decimals = decimal_places(self.invoice.currency) + EXTRA_PRICE_DECIMALS;
        let (unit, width) = (10_i128.pow(decimals), decimals as usize);
        let price = text("ChargeAmount", &format!("{}.{:0width$}", price / unit, price % unit));
        let description = labels::line_description(locale(self.invoice), line);
        let name = if description.trim().is_empty() { title(self.invoice) } else { description };
        let day = |name, ms| date(name, "udt", ms, &line.zone);
        let period = supply_ms(line).map(|[first, last]| [day("StartDateTime", first), day("EndDateTime", last)]);
        let settlement = [
            group("ApplicableTradeTax", &[text("TypeCode", "VAT"), category(line.rate), percent(line.rate)]),
            group("BillingSpecifiedPeriod", &period.unwrap_or_default()),
            group("SpecifiedTradeSettlementLineMonetarySummation", &[self.amount("LineTotalAmount", net)]),
        ];
        let item = [
            group("AssociatedDocumentLineDocument", &[text("LineID", &number.to_string())]),
            group("SpecifiedTradeProduct", &[text("Name", &name)]),
            group("SpecifiedLineTradeAgreement", &[group("NetPriceProductTradePrice", &[price])]),
            group("SpecifiedLineTradeDelivery", &[text("BilledQuantity unitCode=\"C62\"", &quantity.to_string())]),
            group("SpecifiedLineTradeSettlement", &settlement),
        ];
        group("IncludedSupplyChainTradeLineItem", &item)
    }

    fn agreement(&self) -> String {
        let (invoice, details) = (self.invoice, self.details);
        let order = details.booking_reference.map_or_else(|| invoice.order.to_string(), |it| it.to_string());
        let content = [
            party(invoice, "SellerTradeParty", &invoice.settings.seller, &details.seller_country, true),
            party(invoice, "BuyerTradeParty", &invoice.buyer, &details.buyer_country, false),
            group("SellerOrderReferencedDocument", &[text("IssuerAssignedID", &order)]),
            group("BuyerOrderReferencedDocument", &[text("IssuerAssignedID", &details.purchase_order)]),
        ];
        group("ApplicableHeaderTradeAgreement", &content)
    }

    /// The service is complete with the last performance, or the last day of a membership.
    fn delivery(&self) -> String {
        let end_ms = |line: &InvoiceLine| supply_ms(line).map_or(line.starts_at_ms, |[_, last]| last);
        let last = self.invoice.lines.iter().max_by_key(|line| end_ms(line));
        let day = last.map(|line| date("OccurrenceDateTime", "udt", end_ms(line), &line.zone));
        group("ApplicableHeaderTradeDelivery", &[group("ActualDeliverySupplyChainEvent", day.as_slice())])
    }

    fn payment_means(&self) -> String {
        let Some(account) = self.details.account.as_ref().filter(|_| self.invoice.unpaid > 0) else {
            return String::new();
        };
        let payee = [text("IBANID", &account.iban), text("AccountName", &account.holder)];
        let content = [
            // A SEPA credit transfer, or any credit transfer.
            text("TypeCode", if self.invoice.currency == Currency::EUR { "58" } else { "30" }),
            group("PayeePartyCreditorFinancialAccount", &payee),
            group("PayeeSpecifiedCreditorFinancialInstitution", &[text("BICID", &account.bic)]),
        ];
        group("SpecifiedTradeSettlementPaymentMeans", &content)
    }

    fn tax(&self, sum: &TaxSum) -> String {
        let content = [
            self.amount("CalculatedAmount", sum.tax),
            text("TypeCode", "VAT"),
            text("ExemptionReason", if sum.rate == 0 { exemption_reason(self.invoice, self.details) } else { "" }),
            self.amount("BasisAmount", sum.gross - sum.tax),
            category(sum.rate),
            percent(sum.rate),
        ];
        group("ApplicableTradeTax", &content)
    }

    fn totals(&self) -> String {
        let invoice = self.invoice;
        let (gross, tax) = invoice.taxes.iter().fold((0, 0), |(gross, tax), sum| (gross + sum.gross, tax + sum.tax));
        let due = if invoice.corrects.is_some() { invoice.total() } else { invoice.unpaid };
        let content = [
            self.amount("LineTotalAmount", gross - tax),
            self.amount("TaxBasisTotalAmount", gross - tax),
            self.amount(&format!("TaxTotalAmount currencyID=\"{}\"", invoice.currency), tax),
            if invoice.rounding() == 0 { String::new() } else { self.amount("RoundingAmount", invoice.rounding()) },
            self.amount("GrandTotalAmount", gross),
            self.amount("TotalPrepaidAmount", invoice.total() - due),
            self.amount("DuePayableAmount", due),
        ];
        group("SpecifiedTradeSettlementHeaderMonetarySummation", &content)
    }

    fn settlement(&self) -> String {
        let (invoice, texts) = (self.invoice, locale(self.invoice).texts);
        let terms = match invoice.due_at_ms() {
            Some(due_ms) => date("DueDateDateTime", "udt", due_ms, zone(invoice)),
            None if invoice.corrects.is_some() => text("Description", texts.invoice.credit_terms),
            None => text("Description", texts.finance.paid_in_full),
        };
        let issued = self.details.corrected_issued_at_ms;
        let corrected = [
            text("IssuerAssignedID", invoice.corrects.as_deref().unwrap_or_default()),
            issued.map_or_default(|ms| date("FormattedIssueDateTime", "qdt", ms, zone(invoice))),
        ];
        let content = [
            if invoice.unpaid > 0 { text("PaymentReference", &payment_reference(invoice)) } else { String::new() },
            text("InvoiceCurrencyCode", &invoice.currency.to_string()),
            self.payment_means(),
            invoice.tax_breakdown().iter().map(|sum| self.tax(sum)).collect(),
            group("SpecifiedTradePaymentTerms", &[terms]),
            self.totals(),
            group("InvoiceReferencedDocument", &corrected),
        ];
        group("ApplicableHeaderTradeSettlement", &content)
    }
}

pub(super) fn write(invoice: &Invoice, details: &InvoiceDetails) -> String {
    let (sign, type_code) = if invoice.corrects.is_some() { (-1, "381") } else { (1, "380") };
    let writer = Writer { invoice, details, sign };
    let profile = group("GuidelineSpecifiedDocumentContextParameter", &[text("ID", "urn:cen.eu:en16931:2017")]);
    let document = [
        text("ID", &invoice.number()),
        text("TypeCode", type_code),
        date("IssueDateTime", "udt", invoice.issued_at_ms, zone(invoice)),
        group("IncludedNote", &[text("Content", &invoice.settings.footer)]),
    ];
    let lines = (1..).zip(&invoice.lines).zip(invoice.line_nets());
    let lines = lines.map(|((number, line), net)| writer.line(number, line, net)).collect();
    let content = [
        element("rsm:ExchangedDocumentContext", &[profile]),
        element("rsm:ExchangedDocument", &document),
        element(
            "rsm:SupplyChainTradeTransaction",
            &[lines, writer.agreement(), writer.delivery(), writer.settlement()],
        ),
    ];
    let root = element(&format!("rsm:CrossIndustryInvoice {NAMESPACES}"), &content);
    format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{root}")
}
