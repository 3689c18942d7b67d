//! A month's journal as a DATEV batch (EXTF 700, Buchungsstapel, format version 13), in Windows-1252.
//!
//! Amounts at 7% and 19% go gross to automatic accounts, from which DATEV works out the tax. Other rates have no such
//! accounts in the standard charts, so their net amount and their tax are booked apart.

use std::collections::BTreeMap;
use std::io::{self, Write};

use booking::finance::books::accounting::{Chart, DatevSettings};
use booking::finance::books::double_entry::{Account, EntryLine};
use booking::finance::books::ledger::{Posting, PostingId};
use booking::finance::books::month_report::MonthReport;
use booking::finance::books::tenders::Method;
use booking::finance::money::Currency;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::journal::{Journal, entry_number};
use crate::money::decimal_places;
use crate::spreadsheet::Locale;
use crate::{labels, time};

/// The name of each account in the settings, with its number in SKR03 and in SKR04.
pub const ACCOUNTS: [(&str, u32, u32); 26] = [
    ("revenue_19", 8400, 4400),
    ("revenue_7", 8300, 4300),
    ("revenue_0", 8100, 4100),
    ("revenue_other", 8200, 4200),
    ("tax_other", 1770, 3800),
    ("levies", 1736, 3700),
    ("deferred_revenue", 990, 3900),
    ("gifts", 1796, 3786),
    ("gifts_19", 1718, 3272),
    ("gifts_7", 1711, 3260),
    ("receivables", 1410, 1210),
    ("refunds_due", 1700, 3500),
    ("cash", 1000, 1600),
    ("safe", 1010, 1610),
    ("payouts", 1360, 1460),
    ("card", 1361, 1461),
    ("online", 1362, 1462),
    ("transfer", 1363, 1463),
    ("register", 1364, 1464),
    ("elsewhere", 1365, 1465),
    ("movements", 1590, 1370),
    ("clearing", 1591, 1371),
    ("differences", 4900, 6300),
    ("provider_fees", 4970, 6855),
    ("chargebacks", 2400, 6930),
    ("donations", 2709, 4839),
];

const COLUMNS_LEN: usize = 125;
/// The number of the column "Festschreibung". If it is empty, DATEV locks the batch on import.
const LOCK_COLUMN: usize = 114;
const DECIMALS: u32 = 2;

/// The accounts of the chart, with as many digits as the settings ask for.
pub fn standard_accounts(settings: &DatevSettings) -> impl Iterator<Item = (&'static str, u32)> {
    let scale = 10_u32.pow(u32::from(settings.account_length.clamp(4, 8)) - 4);
    let is_skr03 = settings.chart == Chart::Skr03;
    ACCOUNTS.into_iter().map(move |(name, skr03, skr04)| (name, scale * if is_skr03 { skr03 } else { skr04 }))
}

fn column_names() -> String {
    let pairs = |name: &str, count: u32| {
        (1..=count).map(|nth| format!("{name} - Art {nth};{name} - Inhalt {nth}")).collect::<Vec<_>>().join(";")
    };
    format!(
        "Umsatz (ohne Soll/Haben-Kz);Soll/Haben-Kennzeichen;WKZ Umsatz;Kurs;Basis-Umsatz;WKZ Basis-Umsatz;Konto;\
         Gegenkonto (ohne BU-Schlüssel);BU-Schlüssel;Belegdatum;Belegfeld 1;Belegfeld 2;Skonto;Buchungstext;\
         Postensperre;Diverse Adressnummer;Geschäftspartnerbank;Sachverhalt;Zinssperre;Beleglink;{};\
         KOST1 - Kostenstelle;KOST2 - Kostenstelle;Kost-Menge;EU-Land u. UStID (Bestimmung);\
         EU-Steuersatz (Bestimmung);Abw. Versteuerungsart;Sachverhalt L+L;Funktionsergänzung L+L;\
         BU 49 Hauptfunktionstyp;BU 49 Hauptfunktionsnummer;BU 49 Funktionsergänzung;{};Stück;Gewicht;Zahlweise;\
         Forderungsart;Veranlagungsjahr;Zugeordnete Fälligkeit;Skontotyp;Auftragsnummer;Buchungstyp;\
         USt-Schlüssel (Anzahlungen);EU-Land (Anzahlungen);Sachverhalt L+L (Anzahlungen);EU-Steuersatz (Anzahlungen);\
         Erlöskonto (Anzahlungen);Herkunft-Kz;Buchungs GUID;KOST-Datum;SEPA-Mandatsreferenz;Skontosperre;\
         Gesellschaftername;Beteiligtennummer;Identifikationsnummer;Zeichnernummer;Postensperre bis;\
         Bezeichnung SoBil-Sachverhalt;Kennzeichen SoBil-Buchung;Festschreibung;Leistungsdatum;\
         Datum Zuord. Steuerperiode;Fälligkeit;Generalumkehr (GU);Steuersatz;Land;Abrechnungsreferenz;BVV-Position;\
         EU-Land u. UStID (Ursprung);EU-Steuersatz (Ursprung);Abw. Skontokonto",
        pairs("Beleginfo", 8),
        pairs("Zusatzinformation", 20),
    )
}

/// Quotes a text of at most `max` characters. Letters beyond Latin-1 are transliterated, and nothing is left that could
/// end the field.
fn quoted(text: &str, max: usize) -> String {
    let latin = |c: char| if c <= '\u{ff}' { c.to_string() } else { any_ascii::any_ascii_char(c).to_owned() };
    let text: String = text.chars().map(latin).collect();
    let safe = text.chars().map(|c| if c.is_control() || c == ';' || c == '"' { ' ' } else { c });
    format!("\"{}\"", safe.take(max).collect::<String>())
}

fn write_line(out: &mut impl Write, line: &str) -> io::Result<()> {
    out.write_all(&line.chars().map(|c| u8::try_from(c).unwrap_or(b'?')).chain(*b"\r\n").collect::<Vec<u8>>())
}

/// The accounts and amounts that a line is booked to.
fn parts(line: &EntryLine<'_>) -> Vec<(&'static str, i64)> {
    let name = match line.account {
        Account::Tickets | Account::Fees | Account::Extras | Account::Memberships => "revenue_other",
        Account::Donations => "donations",
        Account::Method(Method::Gift) => "gifts",
        Account::Method(Method::Invoice) => "receivables",
        Account::Method(method) => labels::method_name(method),
        Account::Rounding | Account::CashDifferences | Account::CardDifferences => "differences",
        Account::Levies => "levies",
        // The previous system has booked these tickets. Both sides get one account, so there is no row.
        Account::Imported => labels::method_name(Method::Elsewhere),
        Account::RefundsDue => "refunds_due",
        Account::Movements => "movements",
        Account::Floats => "safe",
        Account::Chargebacks => "chargebacks",
        Account::ProviderFees => "provider_fees",
        Account::ProviderPayouts => "payouts",
    };
    let Some(taxed) = line.taxed else { return vec![(name, line.amount)] };
    let whole = match (line.item.is_some(), taxed.rate) {
        (true, 1_900) => "revenue_19",
        (true, 700) => "revenue_7",
        (true, 0) => "revenue_0",
        (false, 1_900) => "gifts_19",
        (false, 700) => "gifts_7",
        _ => return vec![(name, line.amount + taxed.tax), ("tax_other", -taxed.tax)],
    };
    vec![(whole, line.amount)]
}

/// Pairs the lines of a posting as account, contra account and amount. A line that is alone on its side is the contra
/// account of the others, unless it is automatic: DATEV allows one such account in a row. Otherwise all lines go
/// through the clearing account.
fn pairs(lines: &[EntryLine<'_>]) -> Vec<(&'static str, &'static str, i64)> {
    let mut sums: BTreeMap<&'static str, i64> = BTreeMap::new();
    for (name, amount) in lines.iter().flat_map(parts) {
        *sums.entry(name).or_default() += amount;
    }
    sums.retain(|_, amount| *amount != 0);
    let is_alone = |amount: i64| sums.values().filter(|other| other.signum() == amount.signum()).count() == 1;
    let is_automatic = |name: &str| ["_19", "_7", "_0"].iter().any(|rate| name.ends_with(rate));
    let contra = sums.iter().find(|(name, amount)| is_alone(**amount) && !is_automatic(name));
    let contra = contra.map_or("clearing", |(name, _)| *name);
    sums.iter().filter(|(name, _)| **name != contra).map(|(name, amount)| (*name, contra, *amount)).collect()
}

/// A month's batch in one currency.
pub struct Batch<'a> {
    pub journal: Journal<'a>,
    pub report: &'a MonthReport,
    pub settings: &'a DatevSettings,
    pub currency: Currency,
    pub created_at_ms: u64,
}

/// What the rows of one posting have in common.
struct Voucher {
    date: Date,
    number: String,
    text: String,
}

impl Batch<'_> {
    /// Why DATEV would refuse the batch, in the journal's language.
    pub fn obstacle(&self) -> Option<&'static str> {
        let texts = &self.journal.locale.texts.month;
        if decimal_places(self.currency) > DECIMALS {
            return Some(texts.datev_decimals);
        }
        (self.settings.adviser.is_none() || self.settings.client.is_none()).then_some(texts.datev_numbers)
    }

    pub fn write(&self, out: &mut impl Write) -> io::Result<()> {
        let period = &self.report.period;
        let zone = time::real_time_zone(&period.zone).unwrap_or(TimeZone::UTC);
        let first =
            Date::new(period.month.year().try_into().unwrap_or(0), period.month.number().try_into().unwrap_or(1), 1);
        let first = first.map_err(io::Error::other)?;
        let last = first.last_of_month();
        let own = |name: &str| self.settings.accounts.get(name).copied();
        let accounts: BTreeMap<&str, u32> =
            standard_accounts(self.settings).map(|(name, number)| (name, own(name).unwrap_or(number))).collect();
        write_line(out, &self.header(first, &zone))?;
        write_line(out, &column_names())?;
        let mut book = |voucher: &Voucher, (name, contra, amount): (&str, &str, i64)| {
            let [account, contra] = [name, contra].map(|name| accounts.get(name).copied().unwrap_or(0));
            if account == contra || amount == 0 {
                return Ok(());
            }
            let hundredths = amount.abs() * 10_i64.pow(DECIMALS.saturating_sub(decimal_places(self.currency)));
            let unsigned = format!("{},{:02}", hundredths / 100, hundredths % 100);
            let (side, date) = (if amount > 0 { 'S' } else { 'H' }, voucher.date.strftime("%d%m"));
            let (number, text) = (quoted(&voucher.number, 36), quoted(&voucher.text, 60));
            let [before, after] = [LOCK_COLUMN - 14, COLUMNS_LEN - LOCK_COLUMN].map(|count| ";".repeat(count));
            let row = format!("{unsigned};\"{side}\";\"\";;;\"\";{account};{contra};\"\";{date};{number};\"\";;{text}");
            write_line(out, &format!("{row}{before}0{after}"))
        };
        self.journal.try_for_each(period.time_ms(), |journal, id, posting| {
            if posting.currency != self.currency {
                return Ok(());
            }
            // After a change of time zone, a month can begin some hours before its first day.
            let voucher = Self::voucher(journal, id, posting, time::date_of(id.at_ms, &zone).clamp(first, last));
            pairs(&journal.state.entry_lines(id, posting)).into_iter().try_for_each(|pair| book(&voucher, pair))
        })?;
        let deferred = self.report.sections.get(&self.currency).map_or_default(|figures| figures.deferred);
        let text = Locale::for_language(Some("de")).texts.month.deferred_revenue.to_owned();
        let voucher = Voucher { date: last, number: period.month.to_string(), text };
        book(&voucher, ("revenue_other", "deferred_revenue", deferred.added - deferred.released))
    }

    fn voucher(journal: Journal<'_>, id: PostingId, posting: &Posting, date: Date) -> Voucher {
        let number = journal.invoice_number(id, posting).unwrap_or_else(|| entry_number(id));
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || "$&%*+-/".contains(c);
        let number = number.chars().map(|c| if is_allowed(c) { c } else { '-' }).collect();
        let label = labels::posting_label(journal.state, posting.kind, Locale::for_language(Some("de")));
        let online = posting.tenders.iter().find(|tender| tender.method == Method::Online);
        let references = journal.booking_references(posting);
        let about = (posting.correction.as_ref().map(|correction| &*correction.reason))
            .or_else(|| journal.bank_text(posting))
            .or_else(|| online.filter(|_| references.is_empty()).map(|tender| &*tender.reference));
        let parts = [label, &references, about.unwrap_or_default()].into_iter().filter(|part| !part.is_empty());
        Voucher { date, number, text: parts.collect::<Vec<_>>().join(" ") }
    }

    fn header(&self, first: Date, zone: &TimeZone) -> String {
        let DatevSettings { chart, adviser, client, first_month, account_length, accounts: _ } = self.settings;
        let created =
            time::timestamp(self.created_at_ms).to_zoned_datetime(zone.clone()).strftime("%Y%m%d%H%M%S000").to_string();
        let [adviser, client] = [adviser, client].map(|number| number.map_or_default(|n| n.to_string()));
        let year = first.year() - i16::from(first.month().unsigned_abs() < *first_month);
        let [from, until] = [first, first.last_of_month()].map(|day| day.strftime("%Y%m%d").to_string());
        let (month, currency) = (self.report.period.month, self.currency);
        let chart = if *chart == Chart::Skr03 { "03" } else { "04" };
        format!(
            "\"EXTF\";700;21;\"Buchungsstapel\";13;{created};;\"RE\";\"Usher\";\"\";{adviser};{client};\
             {year}{first_month:02}01;{account_length};{from};{until};\"Usher {month}\";\"\";1;0;0;\"{currency}\";;\"\";;;\
             \"{chart}\";;;\"\";\"\""
        )
    }
}
