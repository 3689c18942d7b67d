//! How a credit is recognised when it is read again: by its day, amount, currency and content, and by how many credits before it in
//! the file have the same. Identities are stored, so a change here makes every imported credit look new.
//!
//! The content is the payment reference if there is one. Otherwise it is the start of the payer's name and the text, reduced to what
//! survives any code page and line length. The bank's own numbers are not used, because its CAMT and CSV exports do not share them.
//!
//! One credit gets two identities if
//! - it has no reference, and two formats word its payer or text differently (many CSV exports add the bank's own remarks);
//! - two formats give it different days (some CSV exports have only the value date);
//! - one file lists a batch as a sum, and the other as single transfers.
//!
//! Two credits get one identity if they agree in all of the above and are never in the same file: when exports cover different parts
//! of one day, or different accounts.

use std::collections::HashMap;

use crate::references::{Evidence, reference};
use crate::{Credit, TEXT_CHARS_MAX};

/// Letters of the payer's name that count. Some exports cut names short, and others add the address.
const PAYER_LETTERS: usize = 10;

/// How often each content has occurred in a file.
#[derive(Default)]
pub(crate) struct Identities(HashMap<String, usize>);

/// The first ASCII letters and digits in capitals, with umlauts spelled out as German banks do.
fn reduced(text: &str, length: usize) -> String {
    let mut kept = String::new();
    for c in text.chars() {
        match c {
            'ä' | 'Ä' => kept.push_str("AE"),
            'ö' | 'Ö' => kept.push_str("OE"),
            'ü' | 'Ü' => kept.push_str("UE"),
            'ß' => kept.push_str("SS"),
            _ if c.is_ascii_alphanumeric() => kept.push(c.to_ascii_uppercase()),
            _ => {}
        }
    }
    kept.truncate(length);
    kept
}

/// What the payer wrote, without the tagged fields that German banks put around it in CSV.
fn payers_words(text: &str) -> &str {
    let text = text.split_once("SVWZ+").map_or(text, |(_, words)| words);
    ["ABWA+", "ABWE+", " EREF:", " IBAN:"].iter().fold(text, |text, tag| text.split(tag).next().unwrap_or(text))
}

impl Identities {
    /// The identity of the next credit of the file. `references` are those of its text, the surest first.
    pub(crate) fn next(&mut self, credit: &Credit, references: &[(Evidence, u64)]) -> String {
        let content = match references.first() {
            Some((Evidence::Marked | Evidence::Apart, code)) => reference(*code),
            Some((Evidence::Glued, _)) | None => {
                let text = reduced(payers_words(&credit.text), TEXT_CHARS_MAX);
                format!("{}/{text}", reduced(&credit.payer, PAYER_LETTERS))
            }
        };
        let key = format!("{} {} {} {content}", credit.booked, credit.amount, credit.currency);
        let occurrence = self.0.entry(key.clone()).or_default();
        *occurrence += 1;
        format!("{key} {occurrence}")
    }
}
