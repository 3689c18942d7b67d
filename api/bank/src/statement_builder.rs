//! Collects the parsed entries of any format into a statement, and enforces the statement's limits.

use std::collections::{BTreeSet, HashMap};

use crate::amounts::{self, Millionths};
use crate::archive::FileKind;
use crate::entry_error::EntryError;
use crate::identity::Identities;
use crate::references::{self, Evidence, reference};
use crate::{
    Balance, Columns, Credit, Date, Doubt, ENTRIES_MAX, Error, Format, Notice, PAYER_CHARS_MAX, Part, SkipCause,
    Statement, TEXT_CHARS_MAX, UnreadableEntry,
};

/// An entry is reported as unreadable if the fields that are searched for references total more bytes than this. For
/// comparison, a SEPA transfer carries 140 characters.
const TEXT_BYTES_MAX: usize = 64 << 10;
/// The most references that a truncated text keeps. No more fit in `TEXT_CHARS_MAX` characters.
const REFERENCES_KEPT: usize = 21;
/// The most characters of a file's value to quote in an error message.
const QUOTED_MAX: usize = 40;
pub(crate) const BANK_REFERENCE_CHARS_MAX: usize = 64;

pub(crate) type ParsedEntry = Result<Entry, EntryError>;

#[derive(Clone)]
pub(crate) enum Entry {
    Credit(Box<RawPayment>),
    Debit,
    Pending,
}

/// An incoming payment as parsed from the file, before validation.
#[derive(Clone)]
pub(crate) struct RawPayment {
    pub(crate) booked: Date,
    pub(crate) amount: Millionths,
    pub(crate) currency: String,
    pub(crate) payer: String,
    pub(crate) iban: String,
    pub(crate) text: String,
    /// Other fields, in which banks sometimes put the reference.
    pub(crate) other_fields: Vec<String>,
    pub(crate) supplement: Supplement,
}

/// What a credit's identity does not depend on. Whatever the reader learns to find goes here, so that credits imported
/// by an earlier version are still recognised.
#[derive(Clone, Default)]
pub(crate) struct Supplement {
    pub(crate) value_date: Option<Date>,
    pub(crate) bank_reference: String,
    /// Used if the payment has no payer.
    pub(crate) payer: String,
    /// Appended to the payment's text.
    pub(crate) text: String,
    pub(crate) doubt: Option<Doubt>,
    pub(crate) batch_amount: Option<Millionths>,
}

/// What is known about the files of an archive that have been read so far.
#[derive(Default)]
struct ArchiveState {
    /// The name and kind of the current file.
    file: Option<(String, FileKind)>,
    /// The kind of file that first had a credit on each day.
    days: HashMap<Date, FileKind>,
    /// How often each credit has been accepted, and how often the current file has had it.
    occurrences: HashMap<String, usize>,
    occurrences_in_file: HashMap<String, usize>,
    duplicates: usize,
}

pub(crate) struct StatementBuilder<'a> {
    statement: Statement,
    /// The part that is being read.
    part: Part,
    identities: Identities,
    archive: ArchiveState,
    decimals: &'a dyn Fn(&str) -> Option<u8>,
}

pub(crate) fn too_many_entries() -> Error {
    let limit = format!("{},{:03}", ENTRIES_MAX / 1_000, ENTRIES_MAX % 1_000);
    Error::new(format!("The file has more than {limit} entries: export a shorter period."))
}

/// Quotes a value from the file for an error message, truncated and on one line.
pub(crate) fn quoted(value: &str) -> String {
    format!("\"{}\"", excerpt(value))
}

/// The start of a value from the file, on one line.
pub(crate) fn excerpt(value: &str) -> String {
    one_line(truncate_chars(value, QUOTED_MAX))
}

pub(crate) fn truncate_chars(text: &str, chars: usize) -> &str {
    text.char_indices().nth(chars).and_then(|(end, _)| text.get(..end)).unwrap_or(text).trim_end()
}

/// Collapses whitespace and control characters, including bidirectional controls, into single spaces.
fn one_line(text: &str) -> String {
    let is_gap =
        |c: char| c.is_whitespace() || c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.split(is_gap).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Truncates a text that is too long, and appends the references that would be lost.
fn truncate_keeping_references(text: &str, references: &[(Evidence, u64)]) -> String {
    let mut lost: Vec<(Evidence, u64)> = Vec::new();
    // Each iteration leaves less room for the start of the text, and so may cut off another reference.
    loop {
        let mut end = String::from("…");
        for (evidence, code) in &lost {
            end.push(' ');
            end.extend(reference(*code).chars().skip(if *evidence == Evidence::Prefixed { 0 } else { 2 }));
        }
        let start = truncate_chars(text, TEXT_CHARS_MAX - end.chars().count());
        let kept = references::references_in(start);
        let is_lost = |found: &&(Evidence, u64)| !kept.contains(&found.1) && !lost.contains(found);
        let more: Vec<_> = references.iter().take(REFERENCES_KEPT).filter(is_lost).collect();
        if more.is_empty() {
            return format!("{start}{end}");
        }
        lost.extend(more);
    }
}

/// A payment's text, followed by the references that appear only in its other fields.
fn text_with_references(own_text: &str, other_fields: &[String]) -> Result<String, EntryError> {
    if own_text.len() + other_fields.iter().map(String::len).sum::<usize>() > TEXT_BYTES_MAX {
        return Err(EntryError::TextTooLong);
    }
    let mut text = own_text.to_owned();
    let others = other_fields.iter().flat_map(|field| references::find(field));
    let mut known = None;
    for (_, code) in others.filter(|(evidence, _)| *evidence == Evidence::Prefixed).take(REFERENCES_KEPT) {
        let known = known.get_or_insert_with(|| references::references_in(own_text));
        if !known.contains(&code) {
            known.push(code);
            text.push(' ');
            text.push_str(&reference(code));
        }
    }
    Ok(one_line(&text))
}

impl<'a> StatementBuilder<'a> {
    pub(crate) fn new(decimals: &'a dyn Fn(&str) -> Option<u8>) -> Self {
        let statement = Statement {
            format: Format::Csv,
            credits: Vec::new(),
            doubtful: Vec::new(),
            accounts: BTreeSet::new(),
            parts: Vec::new(),
            unsigned_lines: BTreeSet::new(),
            debits: 0,
            pending: 0,
            unreadable: Vec::new(),
            notices: Vec::new(),
            columns: None,
        };
        Self {
            statement,
            part: Part::default(),
            identities: Identities::default(),
            archive: ArchiveState::default(),
            decimals,
        }
    }

    /// An archive has the format of its first file.
    pub(crate) fn set_format(&mut self, format: Format) {
        if self.statement.credits.is_empty() {
            self.statement.format = format;
        }
    }

    pub(crate) fn set_columns(&mut self, columns: Columns) {
        self.statement.columns.get_or_insert(columns);
    }

    /// Begins the next statement in the file. A statement without any day says nothing, and is left out.
    pub(crate) fn start_part(&mut self) {
        let part = std::mem::take(&mut self.part);
        if !part.days.is_empty() {
            self.statement.parts.push(part);
        }
    }

    /// Like [`Self::start_part`], for the same account.
    pub(crate) fn continue_in_new_part(&mut self) {
        let account = self.part.account.clone();
        self.start_part();
        self.part.account = account;
    }

    /// Notes an account that the current part is for. A name cannot be compared, and is left out.
    pub(crate) fn add_account(&mut self, account: &str) {
        let Some(account) = crate::iban(account).ok().or_else(|| crate::accounts::account_number(account)) else {
            return;
        };
        // A CSV file can mix the lines of several accounts, and is then for none of them in particular.
        let is_mixed =
            self.statement.format == Format::Csv && self.statement.accounts.iter().any(|other| *other != account);
        self.part.account = (!is_mixed).then(|| account.clone());
        self.statement.accounts.insert(account);
    }

    pub(crate) fn add_day(&mut self, day: Option<Date>) {
        self.part.days.extend(day);
    }

    /// Keeps the earliest opening balance of the current part.
    pub(crate) fn add_opening(&mut self, balance: Option<Balance>) {
        self.part.opening = self.part.opening.into_iter().chain(balance).min_by_key(|one| one.day);
    }

    /// Keeps the latest closing balance of the current part.
    pub(crate) fn add_closing(&mut self, balance: Option<Balance>) {
        self.part.closing = self.part.closing.into_iter().chain(balance).max_by_key(|one| one.day);
    }

    /// Divides the current part into these runs of days, each given by its opening and its closing balance.
    pub(crate) fn split_part(&mut self, runs: &[(Balance, Balance)]) {
        for (nth, (opening, closing)) in runs.iter().enumerate() {
            let next_day = runs.get(nth + 1).map(|(next_opening, _)| next_opening.day);
            let later_days = next_day.map_or_default(|day| self.part.days.split_off(&day));
            self.add_opening(Some(*opening));
            self.add_closing(Some(*closing));
            self.continue_in_new_part();
            self.part.days = later_days;
        }
    }

    pub(crate) fn add_unsigned(&mut self, lines: &[usize]) {
        self.statement.unsigned_lines.extend(lines);
    }

    /// Begins the next file of an archive. Files must come in the order of their kinds.
    pub(crate) fn start_file(&mut self, name: &str, kind: FileKind) {
        self.archive.file = Some((excerpt(name), kind));
        self.archive.occurrences_in_file.clear();
    }

    pub(crate) fn notice(&mut self, notice: Notice) {
        // Only an archive can exceed the limit, and only with lines that are not entries.
        if self.statement.notices.len() < 2 * ENTRIES_MAX || matches!(notice, Notice::SkippedFile { .. }) {
            self.statement.notices.push(notice);
        }
    }

    pub(crate) fn skip(&mut self, line: usize, cause: SkipCause, text: &str) {
        self.notice(Notice::SkippedLine { line, cause, text: excerpt(text) });
    }

    fn add_unreadable(&mut self, line: usize, reason: &EntryError) {
        let reason = match &self.archive.file {
            Some((name, _)) => format!("{name}: {reason}"),
            None => reason.to_string(),
        };
        self.statement.unreadable.push(UnreadableEntry { line, reason });
    }

    /// Whether an earlier file of the archive has this payment. Fails if that cannot be told.
    fn is_duplicate(&mut self, payment: &RawPayment) -> Result<bool, EntryError> {
        let Some((_, kind)) = self.archive.file else { return Ok(false) };
        let RawPayment { booked, amount, currency, payer, text, supplement, .. } = payment;
        let key = format!(
            "{booked} {amount} {currency} {payer}\n{text}\n{} {:?}",
            supplement.bank_reference, supplement.doubt
        );
        let in_file = self.archive.occurrences_in_file.entry(key.clone()).or_default();
        *in_file += 1;
        let accepted = self.archive.occurrences.entry(key).or_default();
        if *in_file <= *accepted {
            return Ok(true);
        }
        // A statement may have the sum of a batch, and a notification its transfers.
        if *self.archive.days.entry(*booked).or_insert(kind) != kind {
            return Err(EntryError::DayInOtherFile);
        }
        *accepted += 1;
        Ok(false)
    }

    fn add_payment(&mut self, line: usize, payment: RawPayment) -> Result<(), EntryError> {
        if self.is_duplicate(&payment)? {
            self.archive.duplicates += 1;
            self.skip(line, SkipCause::Duplicate, &format!("{} {} {}", payment.booked, payment.payer, payment.text));
        } else {
            match (payment.supplement.doubt, self.credit(line, payment)?) {
                (Some(doubt), credit) => self.statement.doubtful.push((doubt, credit)),
                (None, credit) => self.statement.credits.push(credit),
            }
        }
        Ok(())
    }

    pub(crate) fn add(&mut self, line: usize, parsed: ParsedEntry) -> Result<(), Error> {
        let Statement { credits, doubtful, debits, pending, unreadable, .. } = &self.statement;
        if credits.len() + doubtful.len() + debits + pending + unreadable.len() >= ENTRIES_MAX
            || self.archive.duplicates > 2 * ENTRIES_MAX
        {
            return Err(too_many_entries());
        }
        match parsed {
            Ok(Entry::Credit(payment)) if payment.amount > 0 => {
                if let Err(reason) = self.add_payment(line, *payment) {
                    self.add_unreadable(line, &reason);
                }
            }
            Ok(Entry::Credit(_) | Entry::Debit) => self.statement.debits += 1,
            Ok(Entry::Pending) => self.statement.pending += 1,
            Err(reason) => self.add_unreadable(line, &reason),
        }
        Ok(())
    }

    fn credit(&mut self, line: usize, payment: RawPayment) -> Result<Credit, EntryError> {
        let text = text_with_references(&payment.text, &payment.other_fields)?;
        self.add_day(Some(payment.booked));
        let currency = payment.currency;
        let decimals = (self.decimals)(&currency).ok_or_else(|| EntryError::UnknownCurrency(quoted(&currency)))?;
        let amount = amounts::minor_units(payment.amount, decimals)
            .ok_or_else(|| EntryError::TooManyDigits(currency.clone()))?;
        let supplement = payment.supplement;
        let bank_reference = one_line(truncate_chars(&supplement.bank_reference, BANK_REFERENCE_CHARS_MAX));
        let is_placeholder = ["NONREF", "NOTPROVIDED"].contains(&&*bank_reference)
            || !bank_reference.contains(|c: char| c.is_alphanumeric() && c != '0');
        let mut credit = Credit {
            booked: payment.booked,
            value_date: supplement.value_date,
            bank_reference: if is_placeholder { String::new() } else { bank_reference },
            line,
            amount,
            batch_amount: supplement.batch_amount.and_then(|sum| amounts::minor_units(sum, decimals)),
            currency,
            payer: truncate_chars(&one_line(&payment.payer), PAYER_CHARS_MAX).to_owned(),
            iban: crate::iban(&payment.iban).unwrap_or_default(),
            text,
            identity: String::new(),
        };
        let mut references = references::find(&credit.text);
        if supplement.doubt.is_none() {
            credit.identity = self.identities.assign(&credit, &references);
        }
        if credit.payer.is_empty() {
            truncate_chars(&one_line(&supplement.payer), PAYER_CHARS_MAX).clone_into(&mut credit.payer);
        }
        if !supplement.text.trim().is_empty() {
            let text = format!("{} {}", payment.text, supplement.text);
            credit.text = text_with_references(&text, &payment.other_fields)?;
            references = references::find(&credit.text);
        }
        if credit.text.chars().count() > TEXT_CHARS_MAX {
            credit.text = truncate_keeping_references(&credit.text, &references);
        }
        Ok(credit)
    }

    pub(crate) fn finish(mut self) -> Statement {
        self.start_part();
        self.statement
    }
}
