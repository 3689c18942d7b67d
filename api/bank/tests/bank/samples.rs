//! Tests the sample exports. Each has the same entries: a credit of 45.00 with a reference, one of 1,234.50 without, a
//! debit, and in some files a pending credit.

use bank::references_in;

use crate::{CODE, IBAN, REFERENCE, amounts, read, read_as, sample};

const PAYER: &str = "Jürgen Müßig";
/// Each sample's file name, currency, first payer, that payer's IBAN, and number of pending entries.
pub(crate) const SAMPLES: [(&str, &str, &str, &str, usize); 22] = [
    ("camt-053-02.xml", "EUR", PAYER, IBAN, 1),
    ("camt-053-08.xml", "EUR", PAYER, IBAN, 1),
    ("commerzbank.csv", "EUR", "", "", 0),
    ("deutsche-bank.csv", "EUR", PAYER, IBAN, 0),
    ("dkb.csv", "EUR", PAYER, IBAN, 1),
    ("france.csv", "EUR", "", "", 0),
    ("george.csv", "EUR", PAYER, IBAN, 0),
    ("hsbc.csv", "GBP", "", "", 0),
    ("ing-germany.csv", "EUR", PAYER, "", 0),
    ("ing-netherlands.csv", "EUR", PAYER, IBAN, 0),
    ("lloyds.csv", "GBP", "", "", 0),
    ("n26.csv", "EUR", PAYER, IBAN, 0),
    ("postfinance.csv", "CHF", "", "", 0),
    ("raiffeisen-austria.csv", "EUR", "", "", 0),
    ("revolut.csv", "EUR", PAYER, "", 1),
    ("sparkasse.csv", "EUR", PAYER, IBAN, 1),
    ("statement.sta", "EUR", PAYER, IBAN, 1),
    ("turkey.csv", "TRY", "Işıl Çağlar", "", 0),
    ("ubs.csv", "CHF", "", "", 1),
    ("volksbank.csv", "EUR", PAYER, IBAN, 0),
    ("volksbank-marks.csv", "EUR", PAYER, IBAN, 0),
    ("wise.csv", "EUR", PAYER, "", 0),
];

pub(crate) fn charset_of(name: &str) -> &'static str {
    if name == "turkey.csv" { "windows-1254" } else { "windows-1252" }
}

#[test]
fn every_sample_export_is_parsed() {
    for (name, currency, payer, iban, pending) in SAMPLES {
        // Only the British files do not name their currency.
        let statement = read_as(charset_of(name), "GBP", sample(name)).unwrap();
        assert_eq!(amounts(&statement), [4_500, 123_450], "{name}");
        assert_eq!((statement.debits, statement.pending, statement.unreadable), (1, pending, vec![]), "{name}");
        let first = &statement.credits[0];
        assert_eq!((&*first.payer, &*first.iban), (payer, iban), "{name}");
        assert_eq!(references_in(&first.text).first(), Some(&CODE), "{name}");
        assert_eq!(first.identity, format!("2026-03-16 4500 {currency} {REFERENCE} 1"), "{name}");
    }
}

#[test]
fn a_credit_without_a_reference_is_the_same_in_camt_and_csv() {
    for name in ["camt-053-02.xml", "camt-053-08.xml", "sparkasse.csv", "volksbank.csv"] {
        assert_eq!(read(sample(name)).credits[1].identity, "2026-03-17 123450 EUR ADAQUILL/SPENDEFUERDIEBUEHNE 1");
    }
}

#[test]
fn overlapping_exports_agree_and_identical_transfers_differ() {
    let identities = |lines: &str| -> Vec<String> {
        read(format!("Date;Text;Amount\n{lines}")).credits.into_iter().map(|credit| credit.identity).collect()
    };
    let twins = format!("17.03.2026;{REFERENCE};45,00\n").repeat(2);
    let earlier = identities(&format!("16.03.2026;{REFERENCE};45,00\n{twins}"));
    let later = identities(&format!("18.03.2026;{REFERENCE};45,00\n{twins}"));
    assert_eq!(earlier[1..], later[1..]);
    assert!(earlier[0] != later[0] && earlier[1] != earlier[2]);
}

#[test]
fn utf_16_is_read_with_its_mark() {
    for name in ["n26.csv", "camt-053-08.xml"] {
        let text = String::from_utf8(sample(name)).unwrap();
        for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
            let marked: Vec<u8> = "\u{feff}"
                .encode_utf16()
                .chain(text.trim_start_matches('\u{feff}').encode_utf16())
                .flat_map(bytes)
                .collect();
            assert_eq!(read(marked), read(&text), "{name}");
        }
    }
}

#[test]
fn a_character_set_is_declared_or_asked_for() {
    let unasked = |name| bank::read(&sample(name), "EUR", |_| Some(2));
    assert_eq!(unasked("camt-053-02.xml").unwrap().credits[0].payer, PAYER);
    assert!(unasked("sparkasse.csv").unwrap_err().to_string().contains("not in UTF-8"));
    for name in ["camt-053-02.xml", "n26.csv"] {
        assert_eq!(bank::charset_sample(&sample(name)), None, "{name}");
    }
    let file = b"Datum;W\xe4hrung;Name\n1.3.26;EUR;B\xe4r\n2.3.26;EUR;\xa3ukasz Dvo\xf8\xe1k";
    assert_eq!(bank::charset_sample(file).unwrap(), b"W\xe4hrung, \xa3ukasz Dvo\xf8\xe1k");
}
