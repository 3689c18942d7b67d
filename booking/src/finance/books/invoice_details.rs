//! The details that make an invoice valid, and its VAT according to EN 16931. Addresses are free text and the tax ID is
//! one field, so countries and the kind of tax ID are derived here. What is derived is stored with the invoice.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::calculation::{included_tax, share};
use crate::command::IssueInvoice;
use crate::finance::books::countries;
use crate::finance::books::invoices::{Invoice, InvoiceLine, Party};
use crate::finance::books::items::TaxSum;
use crate::finance::money::Currency;
use crate::selling::orders::{BookingReference, Order};
use crate::state::State;
use crate::{Added, rules_version};

/// The codes of ISO 3166-1.
const COUNTRY_CODES: &str = "AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ \
    BR BS BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES \
    ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO \
    IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK \
    ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR \
    PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK \
    TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS YE YT ZA ZM ZW";
/// The prefixes of VAT IDs. `EL` is Greece and `XI` Northern Ireland.
const VAT_PREFIXES: &str =
    "AT BE BG CH CY CZ DE DK EE EL ES FI FR GB HR HU IE IT LT LU LV MT NL NO PL PT RO SE SI SK TR XI";
/// Countries with their time zone and the names by which an address may end.
const COUNTRIES: [(&str, &str, &[&str]); 15] = [
    ("AT", "Europe/Vienna", &["Austria", "Österreich", "Autriche", "Avusturya"]),
    ("BE", "Europe/Brussels", &["Belgium", "Belgien", "Belgique", "België", "Belçika"]),
    ("CH", "Europe/Zurich", &["Switzerland", "Schweiz", "Suisse", "Svizzera", "İsviçre"]),
    ("CZ", "Europe/Prague", &["Czechia", "Czech Republic", "Tschechien", "Česko"]),
    ("DE", "Europe/Berlin", &["Germany", "Deutschland", "Allemagne", "Almanya"]),
    ("DK", "Europe/Copenhagen", &["Denmark", "Dänemark", "Danmark"]),
    ("ES", "Europe/Madrid", &["Spain", "Spanien", "Espagne", "España", "İspanya"]),
    ("FR", "Europe/Paris", &["France", "Frankreich", "Fransa"]),
    ("GB", "Europe/London", &["United Kingdom", "UK", "Great Britain", "England", "Scotland", "Wales"]),
    ("IE", "Europe/Dublin", &["Ireland", "Irland", "Irlande"]),
    ("IT", "Europe/Rome", &["Italy", "Italien", "Italie", "Italia", "İtalya"]),
    ("NL", "Europe/Amsterdam", &["Netherlands", "The Netherlands", "Niederlande", "Pays-Bas", "Nederland"]),
    ("PL", "Europe/Warsaw", &["Poland", "Polen", "Pologne", "Polska"]),
    ("TR", "Europe/Istanbul", &["Turkey", "Türkiye", "Türkei", "Turquie"]),
    ("US", "America/New_York", &["United States", "USA"]),
];
/// Words that mark a line of the footer as the reason for 0 % VAT. Older settings had no other place for it.
const EXEMPTION_WORDS: [&str; 12] = [
    "exempt",
    "not vat registered",
    "not registered for vat",
    "zero-rated",
    "steuerfrei",
    "befrei",
    "kleinunternehm",
    "keine umsatzsteuer",
    "exonér",
    "tva non applicable",
    "muaf",
    "istisna",
];

/// What an invoice or a credit note needs to be an electronic invoice, as it was at the time of issue.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InvoiceDetails {
    pub seller_country: Box<str>,
    pub buyer_country: Box<str>,
    /// Why no VAT is charged on the lines at 0 %; empty if there are none.
    pub exemption_reason: Box<str>,
    /// The buyer's own order number; may be empty.
    pub purchase_order: Box<str>,
    /// Older invoices name the order by its id instead.
    pub booking_reference: Added<BookingReference, 10>,
    /// `None` if the organization had no bank account in the invoice's currency.
    pub account: Option<InvoiceAccount>,
    /// For a credit note, when its invoice was issued.
    pub corrected_issued_at_ms: Option<u64>,
}

/// The bank account to which an invoice is paid.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InvoiceAccount {
    pub holder: Box<str>,
    pub iban: Box<str>,
    /// May be empty.
    pub bic: Box<str>,
}

/// A detail without which an invoice is not valid. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequiredDetail {
    SellerAddress,
    SellerCountry,
    SellerTaxId,
    BuyerAddress,
    ExemptionReason,
    BuyerCountry,
}

impl RequiredDetail {
    const ALL: [Self; 6] = [
        Self::SellerAddress,
        Self::SellerCountry,
        Self::SellerTaxId,
        Self::BuyerAddress,
        Self::ExemptionReason,
        Self::BuyerCountry,
    ];

    /// The name of the field in the API.
    pub fn field(self) -> &'static str {
        match self {
            Self::SellerAddress => "seller.address",
            Self::SellerCountry => "seller.country",
            Self::SellerTaxId => "seller.tax_id",
            Self::BuyerAddress => "buyer.address",
            Self::ExemptionReason => "exemption_reason",
            Self::BuyerCountry => "buyer.country",
        }
    }

    fn description(self) -> &'static str {
        match self {
            Self::SellerAddress => "your address (in the invoice settings)",
            Self::SellerCountry => "your country (in the invoice settings)",
            Self::SellerTaxId => "your VAT ID or tax number (in the invoice settings)",
            Self::BuyerAddress => "the buyer's address",
            Self::ExemptionReason => "the reason why no VAT is charged",
            Self::BuyerCountry => "the buyer's country (the last line of the address was not recognised as one)",
        }
    }
}

/// The set of details that an invoice lacks, one bit for each.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MissingDetails(u8);

impl MissingDetails {
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The names of their fields in the API.
    pub fn fields(self) -> Vec<&'static str> {
        self.details().map(RequiredDetail::field).collect()
    }

    fn details(self) -> impl Iterator<Item = RequiredDetail> {
        RequiredDetail::ALL.into_iter().filter(move |detail| self.0 & (1 << *detail as u8) != 0)
    }
}

impl fmt::Display for MissingDetails {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.details().map(RequiredDetail::description).collect::<Vec<_>>().join(", "))
    }
}

pub(super) fn is_country(code: &str) -> bool {
    COUNTRY_CODES.split(' ').any(|known| known == code)
}

/// The code of the country that a line of an address names, for the most common ones.
fn common_country_named(line: &str) -> Option<&'static str> {
    let is_named = |names: &[&str]| names.iter().any(|name| name.eq_ignore_ascii_case(line.trim_ascii()));
    COUNTRIES.iter().find(|(_, _, names)| is_named(names)).map(|(code, ..)| *code)
}

impl Party {
    /// The tax ID without spaces and punctuation if it is a VAT ID; `None` if it is empty or a national tax number.
    pub fn vat_id(&self) -> Option<String> {
        let id = self.tax_id.replace([' ', '.', '-'], "").to_ascii_uppercase();
        let (prefix, number) = id.split_at_checked(2)?;
        let is_number = number.len() <= 14
            && number.bytes().all(|byte| byte.is_ascii_alphanumeric())
            && number.bytes().take(3).any(|byte| byte.is_ascii_digit());
        (is_number && VAT_PREFIXES.split(' ').any(|known| known == prefix)).then_some(id)
    }

    /// The country that was entered, or else the one that ends the address, or else that of the VAT ID.
    fn known_country(&self, invoice: &Invoice) -> Option<Box<str>> {
        let of_address = || {
            let of_postcode = || countries::of_postcode(countries::lines_from_end(&self.address).next()?);
            let named = invoice.country_at_end(&self.address);
            named.or_else(|| of_postcode().filter(|_| invoice.has_line_details())).map(Into::into)
        };
        let of_vat_id = || {
            Some(match self.vat_id()?.get(..2)? {
                "EL" => "GR".into(),
                "XI" => "GB".into(),
                prefix => prefix.into(),
            })
        };
        self.country.0.clone().or_else(of_address).or_else(of_vat_id)
    }
}

/// The country of an order's first performance, from its venue or else its time zone.
fn venue_country(state: &State, order: &Order) -> Option<Box<str>> {
    let showtime = &state.showtime(order.each_showtime().next()?)?.details;
    let venue = state.plan(showtime.plan).and_then(|plan| state.venue(plan.venue));
    let of_zone = || COUNTRIES.iter().find(|(_, zone, _)| **zone == *showtime.zone).map(|(code, ..)| (*code).into());
    venue.map(|venue| venue.details.country.clone()).filter(|code| is_country(code)).or_else(of_zone)
}

/// The highest total, in minor units, for which an invoice needs no address of the buyer. The default is the 100 euros
/// of the EU's VAT directive.
fn small_invoice_max(country: &str, currency: Currency) -> i64 {
    match (country, currency.to_string().as_str()) {
        ("DE", "EUR") | ("GB", "GBP") => 25_000,
        ("AT", "EUR") | ("CH", "CHF") => 40_000,
        _ => 10_000,
    }
}

fn exemption_reason(invoice: &Invoice, c: &IssueInvoice) -> Option<Box<str>> {
    let entered = [&c.exemption_reason, &invoice.settings.exemption_reason].into_iter().filter_map(|it| it.as_deref());
    let in_footer = invoice.settings.footer.lines().filter(|line| {
        let line = line.to_ascii_lowercase();
        EXEMPTION_WORDS.iter().any(|word| line.contains(word))
    });
    entered.chain(in_footer).find(|reason| !reason.trim().is_empty()).map(Into::into)
}

/// Collects the details of a new invoice, and those that it lacks.
pub(super) fn collect(
    state: &State,
    order: &Order,
    invoice: &Invoice,
    c: &IssueInvoice,
) -> (InvoiceDetails, MissingDetails) {
    let (seller, buyer) = (&invoice.settings.seller, &invoice.buyer);
    let seller_country = seller.known_country(invoice).or_else(|| venue_country(state, order)).unwrap_or_default();
    let buyer_country = buyer.known_country(invoice);
    let is_small = invoice.total() <= small_invoice_max(&seller_country, invoice.currency);
    let is_exempt = invoice.lines.iter().any(|line| line.rate == 0 && line.gross != 0 && !line.is_levy());
    let reason = exemption_reason(invoice, c).filter(|_| is_exempt);
    let is_missing = |detail: &RequiredDetail| match detail {
        RequiredDetail::SellerAddress => seller.address.trim().is_empty(),
        RequiredDetail::SellerCountry => seller_country.is_empty(),
        RequiredDetail::SellerTaxId => seller.tax_id.trim().is_empty(),
        RequiredDetail::BuyerAddress => !is_small && buyer.address.trim().is_empty(),
        RequiredDetail::ExemptionReason => is_exempt && reason.is_none(),
        RequiredDetail::BuyerCountry => {
            invoice.has_line_details() && buyer_country.is_none() && countries::has_country_line(&buyer.address)
        }
    };
    let missing = RequiredDetail::ALL.into_iter().filter(is_missing).fold(0, |bits, detail| bits | (1 << detail as u8));
    let account = state.bank_account(c.organization).filter(|account| account.currency == invoice.currency);
    let details = InvoiceDetails {
        buyer_country: buyer_country.unwrap_or_else(|| seller_country.clone()),
        seller_country,
        exemption_reason: reason.unwrap_or_default(),
        purchase_order: c.purchase_order.0.clone().unwrap_or_default(),
        booking_reference: Added(state.follows(rules_version::BOOKING_REFERENCES).then(|| order.booking_reference())),
        account: account.map(|account| InvoiceAccount {
            holder: account.holder.clone(),
            iban: account.iban.clone(),
            bic: account.bic.clone(),
        }),
        corrected_issued_at_ms: None,
    };
    (details, MissingDetails(missing))
}

/// The net part of a gross amount of either sign.
fn net_of(gross: i64, rate: u32) -> i64 {
    gross - gross.signum() * included_tax(gross.abs(), rate)
}

/// The VAT on a net amount of either sign.
fn tax_on(net: i64, rate: u32) -> i64 {
    net.signum() * share(net.abs(), rate)
}

fn gross_by_rate(lines: &[InvoiceLine]) -> BTreeMap<u32, i64> {
    let mut by_rate = BTreeMap::new();
    for line in lines {
        *by_rate.entry(line.rate).or_default() += line.gross;
    }
    by_rate
}

/// The net total of the lines at a rate. Net prices count as they are, and the rest is worked out from its gross total.
fn net_total(lines: &[InvoiceLine], rate: u32) -> i64 {
    let of_rate = || lines.iter().filter(|line| line.rate == rate);
    let gross = of_rate().filter(|line| line.fixed_net().is_none()).map(|line| line.gross).sum();
    of_rate().filter_map(InvoiceLine::fixed_net).sum::<i64>() + net_of(gross, rate)
}

/// The VAT of an invoice with `lines`.
///
/// EN 16931 calculates the VAT of each rate from its net total, so net and VAT can miss the price, in which VAT was
/// rounded for each ticket: see [`Invoice::rounding`].
pub(super) fn taxes(lines: &[InvoiceLine]) -> Vec<TaxSum> {
    let mut sums = Vec::new();
    for rate in gross_by_rate(lines).into_keys() {
        let net = net_total(lines, rate);
        let tax = tax_on(net, rate);
        TaxSum::add(&mut sums, rate, net + tax, tax);
    }
    sums
}

/// The VAT of a credit note with `lines`. `before` is its invoice less the earlier credit notes.
///
/// Net and VAT add up to the price, so a credit note has no rounding of its own. The last one for a rate takes back all
/// that is left, including the invoice's rounding. The others move their VAT by a minor unit if the remainder would
/// otherwise end up more than one unit off its rate. Net prices are the exception: they are credited as they were
/// charged, with their share of the rounding.
pub(super) fn credited_taxes(before: &Invoice, lines: &[InvoiceLine]) -> Vec<TaxSum> {
    let (mut sums, invoiced) = (Vec::new(), gross_by_rate(&before.lines));
    for (rate, gross) in gross_by_rate(lines) {
        let charged = before.taxes.iter().find(|sum| sum.rate == rate);
        let (charged_gross, charged_tax) = charged.map_or((0, 0), |sum| (sum.gross, sum.tax));
        if invoiced.get(&rate) == Some(&-gross) {
            TaxSum::add(&mut sums, rate, -charged_gross, -charged_tax);
            continue;
        }
        if before.lines.iter().any(|line| line.rate == rate && line.fixed_net().is_some()) {
            let net = net_total(lines, rate);
            let tax = tax_on(charged_gross - charged_tax + net, rate) - charged_tax;
            TaxSum::add(&mut sums, rate, net + tax, tax);
            continue;
        }
        let error = |gross: i64, tax: i64| (tax - tax_on(gross - tax, rate)).abs();
        let worst_error = |tax: &i64| error(gross, *tax).max(error(charged_gross + gross, charged_tax + tax)).max(1);
        let included = gross - net_of(gross, rate);
        let tax = [included, included - 1, included + 1].into_iter().min_by_key(worst_error);
        TaxSum::add(&mut sums, rate, gross, tax.unwrap_or(included));
    }
    sums
}

impl Invoice {
    /// The code of the country that a line of an address names. Older invoices knew only the most common ones, and
    /// must print as they did.
    pub fn country_named(&self, line: &str) -> Option<&'static str> {
        common_country_named(line).or_else(|| countries::named(line).filter(|_| self.has_line_details()))
    }

    /// The code of the country whose name ends an address.
    pub fn country_at_end(&self, address: &str) -> Option<&'static str> {
        let address = if self.has_line_details() { address.trim_ascii_end() } else { address };
        self.country_named(address.rsplit(['\n', ',']).next()?)
    }

    /// The total less the net amounts and the VAT, in minor units.
    pub fn rounding(&self) -> i64 {
        self.total() - self.taxes.iter().map(|sum| sum.gross).sum::<i64>()
    }

    /// The sums for every rate that a line has, even if they are 0.
    pub fn tax_breakdown(&self) -> Vec<TaxSum> {
        let empty = self.lines.iter().map(|line| TaxSum { rate: line.rate, gross: 0, tax: 0 });
        let by_rate: BTreeMap<_, _> = empty.chain(self.taxes.iter().copied()).map(|sum| (sum.rate, sum)).collect();
        by_rate.into_values().collect()
    }

    /// The net amount of each line. The largest line of a rate takes what rounding leaves of that rate's net total.
    pub fn line_nets(&self) -> Vec<i64> {
        let mut running: BTreeMap<u32, i64> = BTreeMap::new();
        let line_net = |line: &InvoiceLine| {
            if let Some(net) = line.fixed_net() {
                return net;
            }
            let gross = running.entry(line.rate).or_default();
            *gross += line.gross;
            net_of(*gross, line.rate) - net_of(*gross - line.gross, line.rate)
        };
        let mut nets: Vec<i64> = self.lines.iter().map(line_net).collect();
        for sum in self.tax_breakdown() {
            let rest = sum.gross - sum.tax - net_total(&self.lines, sum.rate);
            let of_rate = self.lines.iter().zip(&mut nets).filter(|(line, _)| line.rate == sum.rate);
            if let Some((_, net)) = of_rate.max_by_key(|(line, _)| line.gross.abs()) {
                *net += rest;
            }
        }
        nets
    }
}
