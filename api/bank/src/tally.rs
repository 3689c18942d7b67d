//! Collects the entries of either format into a statement, within its limits. Deliberately not here: how a file writes them.

use crate::amounts::{self, Millionths};
use crate::identity::Identities;
use crate::references::{self, Evidence, reference};
use crate::{Credit, Date, ENTRIES_MAX, Error, Format, PAYER_CHARS_MAX, Statement, TEXT_CHARS_MAX, Unreadable};

/// Bytes of all fields of an entry in which references are looked for. A SEPA transfer carries 140 characters.
const TEXT_BYTES_MAX: usize = 64 << 10;
/// References that a shortened text keeps: as many as fit.
const REFERENCES_KEPT: usize = 21;
/// Characters of a file that a message repeats.
const QUOTED_MAX: usize = 40;

/// An entry of a file, or the sentence that says why it cannot be read.
pub(crate) type Reading = Result<Entry, String>;

pub(crate) enum Entry {
    Credit(Payment),
    Debit,
    Pending,
}

/// An incoming payment as a file has it.
pub(crate) struct Payment {
    pub(crate) booked: Date,
    pub(crate) amount: Millionths,
    pub(crate) currency: String,
    pub(crate) payer: String,
    pub(crate) iban: String,
    pub(crate) text: String,
    /// Other fields, in which banks sometimes put the reference.
    pub(crate) elsewhere: Vec<String>,
}

pub(crate) struct Tally<'a> {
    statement: Statement,
    identities: Identities,
    decimals: &'a dyn Fn(&str) -> Option<u8>,
}

pub(crate) fn too_many() -> Error {
    let limit = format!("{},{:03}", ENTRIES_MAX / 1_000, ENTRIES_MAX % 1_000);
    Error::new(format!("The file has more than {limit} entries: export a shorter period."))
}

/// A value from a file, for a message.
pub(crate) fn quoted(value: &str) -> String {
    format!("\"{}\"", one_line(cut(value, QUOTED_MAX)))
}

fn cut(text: &str, chars: usize) -> &str {
    text.char_indices().nth(chars).and_then(|(end, _)| text.get(..end)).unwrap_or(text).trim_end()
}

/// With single spaces, and without control characters, including those that change the direction of writing.
fn one_line(text: &str) -> String {
    let is_gap =
        |c: char| c.is_whitespace() || c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.split(is_gap).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The start of a text that is too long, followed by the references that would be lost.
fn shortened(text: &str, references: &[(Evidence, u64)]) -> String {
    let mut lost: Vec<(Evidence, u64)> = Vec::new();
    // Each round takes room from the start, and so may lose another reference.
    loop {
        let mut end = String::from("…");
        for (evidence, code) in &lost {
            end.push(' ');
            end.extend(reference(*code).chars().skip(if *evidence == Evidence::Marked { 0 } else { 2 }));
        }
        let start = cut(text, TEXT_CHARS_MAX - end.chars().count());
        let kept = references::references_in(start);
        let is_lost = |found: &&(Evidence, u64)| !kept.contains(&found.1) && !lost.contains(found);
        let more: Vec<_> = references.iter().take(REFERENCES_KEPT).filter(is_lost).collect();
        if more.is_empty() {
            return format!("{start}{end}");
        }
        lost.extend(more);
    }
}

/// The text with the references that only other fields have.
fn whole_text(payment: &Payment) -> Result<String, String> {
    if payment.text.len() + payment.elsewhere.iter().map(String::len).sum::<usize>() > TEXT_BYTES_MAX {
        return Err("The text of this entry is too long.".to_owned());
    }
    let mut text = payment.text.clone();
    let others = payment.elsewhere.iter().flat_map(|field| references::find(field));
    let mut known = None;
    for (_, code) in others.filter(|(evidence, _)| *evidence == Evidence::Marked).take(REFERENCES_KEPT) {
        let known = known.get_or_insert_with(|| references::references_in(&payment.text));
        if !known.contains(&code) {
            known.push(code);
            text.push(' ');
            text.push_str(&reference(code));
        }
    }
    Ok(one_line(&text))
}

impl<'a> Tally<'a> {
    pub(crate) fn new(format: Format, decimals: &'a dyn Fn(&str) -> Option<u8>) -> Self {
        let statement = Statement { format, credits: Vec::new(), debits: 0, pending: 0, unreadable: Vec::new() };
        Self { statement, identities: Identities::default(), decimals }
    }

    pub(crate) fn add(&mut self, line: usize, reading: Reading) -> Result<(), Error> {
        let Statement { credits, debits, pending, unreadable, .. } = &self.statement;
        if credits.len() + debits + pending + unreadable.len() >= ENTRIES_MAX {
            return Err(too_many());
        }
        match reading {
            Ok(Entry::Credit(payment)) if payment.amount > 0 => match self.credit(payment) {
                Ok(credit) => self.statement.credits.push(credit),
                Err(why) => self.statement.unreadable.push(Unreadable { line, why }),
            },
            Ok(Entry::Credit(_) | Entry::Debit) => self.statement.debits += 1,
            Ok(Entry::Pending) => self.statement.pending += 1,
            Err(why) => self.statement.unreadable.push(Unreadable { line, why }),
        }
        Ok(())
    }

    fn credit(&mut self, payment: Payment) -> Result<Credit, String> {
        let text = whole_text(&payment)?;
        let currency = payment.currency;
        let decimals =
            (self.decimals)(&currency).ok_or_else(|| format!("The currency {} is not known.", quoted(&currency)))?;
        let amount = amounts::minor_units(payment.amount, decimals)
            .ok_or_else(|| format!("The amount has more digits than an amount in {currency} can have."))?;
        let mut credit = Credit {
            booked: payment.booked,
            amount,
            currency,
            payer: cut(&one_line(&payment.payer), PAYER_CHARS_MAX).to_owned(),
            iban: crate::iban(&payment.iban).unwrap_or_default(),
            text,
            identity: String::new(),
        };
        let references = references::find(&credit.text);
        credit.identity = self.identities.next(&credit, &references);
        if credit.text.chars().count() > TEXT_CHARS_MAX {
            credit.text = shortened(&credit.text, &references);
        }
        Ok(credit)
    }

    pub(crate) fn finish(self) -> Statement {
        self.statement
    }
}
