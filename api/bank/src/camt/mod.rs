//! Interprets the entries of camt.052, camt.053 and camt.054 documents of any version, and their balances. `xml`
//! does the parsing.

mod xml;

use std::collections::HashMap;

use self::xml::Element;
use crate::amounts::{self, Millionths};
use crate::dates::{self, DateOrder};
use crate::entry_error::EntryError;
use crate::statement_builder::{
    BANK_REFERENCE_CHARS_MAX, Entry, RawPayment, StatementBuilder, Supplement, quoted, too_many_entries, truncate_chars,
};
use crate::{Balance, Date, Doubt, ENTRIES_MAX, Error};

const DATE_PATHS: [&str; 4] = ["BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"];
const BALANCE_TYPE_PATHS: [&str; 2] = ["Tp/CdOrPrtry/Cd", "Tp/Cd"];
const BALANCE_DATE_PATHS: [&str; 2] = ["Dt/Dt", "Dt/DtTm"];
/// From version 07 of the CAMT formats on, a party's name is nested in a `Pty` element.
const PAYER_PATHS: [&str; 4] =
    ["RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm", "RltdPties/UltmtDbtr/Nm", "RltdPties/UltmtDbtr/Pty/Nm"];
const REMITTANCE_PATHS: [&str; 4] =
    ["RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Ustrd", "RmtInf/Strd/RfrdDocInf/Nb", "RmtInf/Strd/AddtlRmtInf"];
/// The paths at which a transfer in a batch may have its amount. The first amount in the account's currency is used.
const AMOUNT_PATHS: [&str; 4] = ["Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt"];
const CHARGE_PATHS: [&str; 2] = ["Chrgs/Amt", "Chrgs/Rcrd/Amt"];
/// Some Swiss banks give the payer's name only as the first line of an address.
const ADDRESS_PATHS: [&str; 2] = ["RltdPties/Dbtr/PstlAdr/AdrLine", "RltdPties/Dbtr/Pty/PstlAdr/AdrLine"];

/// What a statement and a notification both say about a whole entry.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Total {
    date: Date,
    currency: String,
    amount: Millionths,
    bank_reference: String,
}

impl Total {
    /// Not all banks give a batch the same reference in both files, so batches are matched without it.
    fn of_batch(self) -> Self {
        Self { bank_reference: String::new(), ..self }
    }
}

/// The transfers of the entries in an archive's notifications (camt.054). A statement often has only their sum.
#[derive(Default)]
pub(crate) struct BatchDetails {
    batches: HashMap<Total, Vec<Vec<Entry>>>,
    transfers: usize,
}

impl BatchDetails {
    /// Adds the batches of a notification, unless it is damaged.
    pub(crate) fn collect(&mut self, text: &str, currency: &str) -> Result<(), Error> {
        let mut found = Vec::new();
        let outcome = xml::for_each_entry(text, |_, entry| {
            let transfers = transfers(entry);
            if has_details(&transfers) && transfers.len() <= ENTRIES_MAX {
                // Single transfers often have equal amounts, so only their reference can match them.
                let total = match total(entry, currency) {
                    Some(total) if transfers.len() > 1 => Some(total.of_batch()),
                    single => single.filter(|total| !total.bank_reference.is_empty()),
                };
                found.extend(total.zip(interpret_entry(entry, &transfers, currency).ok()));
            }
            Ok(())
        });
        for (total, entries) in found.into_iter().filter(|_| outcome.is_ok()) {
            self.transfers += entries.len();
            self.batches.entry(total).or_default().push(entries);
        }
        if self.transfers > ENTRIES_MAX { Err(too_many_entries()) } else { Ok(()) }
    }
}

/// In version 01, transfers are not nested in `NtryDtls`.
fn transfers(entry: &Element) -> Vec<&Element> {
    ["NtryDtls/TxDtls", "TxDtls"].iter().flat_map(|path| entry.find_all(path)).collect()
}

fn has_details(transfers: &[&Element]) -> bool {
    let is_described = |transfer: &&Element| {
        [&PAYER_PATHS, &REMITTANCE_PATHS].iter().any(|paths| !transfer.first_text(*paths).is_empty())
    };
    transfers.len() > 1 || transfers.iter().any(is_described)
}

fn is_booked(entry: &Element) -> bool {
    matches!(entry.first_text(&["Sts/Cd", "Sts/Prtry", "Sts"]), "BOOK" | "")
}

/// The day of a booked entry or of a closing balance.
fn booked_day(element: &Element) -> Option<Date> {
    let is_closing = element.first_text(&BALANCE_TYPE_PATHS) == "CLBD";
    let paths: &[&str] = if is_closing { &BALANCE_DATE_PATHS } else { &DATE_PATHS };
    dates::parse(element.first_text(paths), DateOrder::DayFirst).filter(|_| is_booked(element))
}

fn balance(element: &Element) -> Option<Balance> {
    let day = dates::parse(element.first_text(&BALANCE_DATE_PATHS), DateOrder::DayFirst)?;
    Some(Balance { day, amount: sign(element)? * parse_amount(element.find_all("Amt").first()?)? })
}

/// A reversal undoes an entry in the other direction.
fn is_reversal(entry: &Element) -> bool {
    matches!(entry.first_text(&["RvslInd"]), "true" | "1")
}

/// `None` unless the entry is a booked payment into the account.
fn total(entry: &Element, currency: &str) -> Option<Total> {
    let sign = sign(entry).filter(|sign| *sign > 0 && is_booked(entry) && !is_reversal(entry))?;
    let BookedEntry { date, currency, amount, bank_reference, .. } = BookedEntry::parse(entry, sign, currency).ok()?;
    Some(Total { date, currency, amount, bank_reference })
}

/// An entry that has only a sum is replaced by its transfers from `details`.
pub(crate) fn read(
    text: &str,
    currency: &str,
    details: &BatchDetails,
    builder: &mut StatementBuilder,
) -> Result<(), Error> {
    let mut used: HashMap<Total, usize> = HashMap::new();
    xml::for_each_entry(text, |line, entry| {
        // Each statement of a document names its account first.
        if &*entry.name == "Acct" {
            builder.start_part();
        }
        builder.add_account(entry.first_text(&["Id/IBAN", "Id/Othr/Id"]));
        builder.add_day(booked_day(entry));
        match entry.first_text(&BALANCE_TYPE_PATHS) {
            "OPBD" | "PRCD" => builder.add_opening(balance(entry)),
            "CLBD" => builder.add_closing(balance(entry)),
            _ => {}
        }
        if &*entry.name != "Ntry" {
            return Ok(());
        }
        let transfers = transfers(entry);
        if transfers.len() > ENTRIES_MAX {
            return Err(too_many_entries());
        }
        let mut batch = || {
            let total = total(entry, currency)?;
            let total = if details.batches.contains_key(&total) { total } else { total.of_batch() };
            let batches = details.batches.get(&total)?;
            let count = used.entry(total).or_default();
            *count += 1;
            batches.get(*count - 1).cloned()
        };
        let batch = if has_details(&transfers) { None } else { batch() };
        match batch.map_or_else(|| interpret_entry(entry, &transfers, currency), Ok) {
            Ok(entries) => entries.into_iter().try_for_each(|entry| builder.add(line, Ok(entry))),
            Err(reason) => builder.add(line, Err(reason)),
        }
    })
}

fn parse_amount(amount: &Element) -> Option<Millionths> {
    let text = amount.text().trim_start_matches('+');
    amounts::parse_number(text, '.').filter(|_| !text.contains(','))
}

fn charges(element: &Element) -> Millionths {
    let mut listed = CHARGE_PATHS.iter().flat_map(|path| element.find_all(path)).peekable();
    let amounts = if listed.peek().is_some() { listed.collect() } else { element.find_all("Chrgs/TtlChrgsAndTaxAmt") };
    amounts.into_iter().filter_map(parse_amount).sum()
}

/// 1 for a credit and -1 for a debit.
fn sign(element: &Element) -> Option<i128> {
    match element.first_text(&["CdtDbtInd"]) {
        "CRDT" => Some(1),
        "DBIT" => Some(-1),
        _ => None,
    }
}

/// The fields of an entry that apply to all of its transfers.
struct BookedEntry {
    date: Date,
    value_date: Option<Date>,
    bank_reference: String,
    sign: i128,
    amount: Millionths,
    currency: String,
    doubt: Option<Doubt>,
}

impl BookedEntry {
    fn parse(entry: &Element, sign: i128, default_currency: &str) -> Result<Self, EntryError> {
        let date = match entry.first_text(&DATE_PATHS) {
            "" => return Err(EntryError::NoBookingDate),
            date => dates::parse(date, DateOrder::DayFirst).ok_or_else(|| EntryError::NotADate(quoted(date)))?,
        };
        let amount_element = entry.find_all("Amt").into_iter().next().ok_or(EntryError::EntryWithoutAmount)?;
        let amount =
            parse_amount(amount_element).ok_or_else(|| EntryError::NotAnAmount(quoted(amount_element.text())))?;
        let code = amount_element.currency.as_deref().unwrap_or(default_currency);
        let currency =
            amounts::currency(code, default_currency).ok_or_else(|| EntryError::NotACurrency(quoted(code)))?;
        let value_date = dates::parse(entry.first_text(&["ValDt/Dt", "ValDt/DtTm"]), DateOrder::DayFirst);
        // Every transfer of a batch gets a copy of the reference.
        let bank_reference = truncate_chars(entry.first_text(&["AcctSvcrRef"]), BANK_REFERENCE_CHARS_MAX).to_owned();
        Ok(Self { date, value_date, bank_reference, sign, amount: sign * amount, currency, doubt: None })
    }

    /// The amount of one transfer in a batch, negative for a debit. `None` if the transfer has no valid amount in the
    /// entry's currency.
    fn transfer_amount(&self, transfer: &Element) -> Option<Millionths> {
        let mut amounts = AMOUNT_PATHS.iter().flat_map(|path| transfer.find_all(path));
        let amount = amounts.find(|amount| amount.currency.as_deref().is_none_or(|code| code == self.currency))?;
        Some(parse_amount(amount)? * sign(transfer).unwrap_or(self.sign))
    }

    /// Combines `transfers` and the bank's `remark` on them into one payment.
    fn payment(&self, amount: Millionths, transfers: &[&Element], remark: &str) -> Entry {
        let is_returned = !transfers.is_empty() && transfers.iter().all(|one| !one.find_all("RtrInf").is_empty());
        let all = |paths| transfers.iter().flat_map(move |transfer| transfer.texts(paths));
        let only =
            |paths: &'static [&'static str]| if let [transfer] = transfers { transfer.first_text(paths) } else { "" };
        let mut text: Vec<&str> = all(&REMITTANCE_PATHS).collect();
        let remarks = || all(&["AddtlTxInf"]).chain([remark]);
        if text.is_empty() {
            text.extend(remarks());
        }
        text.dedup();
        let own_reference = Some(only(&["Refs/AcctSvcrRef"])).filter(|reference| !reference.is_empty());
        let bank_reference = own_reference.unwrap_or(&self.bank_reference).to_owned();
        Entry::Credit(Box::new(RawPayment {
            booked: self.date,
            amount,
            currency: self.currency.clone(),
            payer: only(&PAYER_PATHS).to_owned(),
            iban: only(&["RltdPties/DbtrAcct/Id/IBAN"]).to_owned(),
            text: text.join(" "),
            other_fields: all(&["Refs/EndToEndId"]).chain(remarks()).map(str::to_owned).collect(),
            supplement: Supplement {
                value_date: self.value_date,
                bank_reference,
                payer: only(&ADDRESS_PATHS).to_owned(),
                text: String::new(),
                doubt: self.doubt.or(is_returned.then_some(Doubt::Returned)),
                batch_amount: (amount < self.amount).then_some(self.amount),
            },
        }))
    }
}

/// Classifies each transfer of an `Ntry` element as a credit, a debit or pending. The error says why the element cannot
/// be read.
fn interpret_entry(entry: &Element, transfers: &[&Element], default_currency: &str) -> Result<Vec<Entry>, EntryError> {
    let for_each_transfer =
        |kind: fn() -> Entry| Ok(std::iter::repeat_with(kind).take(transfers.len().max(1)).collect());
    if !is_booked(entry) {
        return for_each_transfer(|| Entry::Pending);
    }
    let sign = sign(entry).ok_or(EntryError::NoDirection)?;
    let remark = entry.first_text(&["AddtlNtryInf"]);
    let doubtful = |doubt| {
        let booking = BookedEntry { doubt: Some(doubt), ..BookedEntry::parse(entry, 1, default_currency)? };
        Ok(vec![booking.payment(booking.amount, transfers, remark)])
    };
    if is_reversal(entry) {
        return doubtful(if sign < 0 { Doubt::Reversal } else { Doubt::Returned });
    }
    if sign < 0 && transfers.iter().all(|transfer| self::sign(transfer) != Some(1)) {
        return for_each_transfer(|| Entry::Debit);
    }
    let booking = BookedEntry::parse(entry, sign, default_currency)?;
    let transfer_amounts: Option<Vec<Millionths>> =
        transfers.iter().map(|transfer| booking.transfer_amount(transfer)).collect();
    let Some(transfer_amounts) = transfer_amounts.filter(|transfer_amounts| transfer_amounts.len() > 1) else {
        return Ok(vec![booking.payment(booking.amount, transfers, remark)]);
    };
    // The bank may have deducted charges, which it lists for the entry or for each transfer.
    let deducted = transfer_amounts.iter().sum::<Millionths>() - booking.amount;
    if ![0, charges(entry), transfers.iter().map(|transfer| charges(transfer)).sum()].contains(&deducted) {
        if sign > 0 {
            return doubtful(Doubt::UnevenBatch);
        }
        return Err(EntryError::UnevenBatch(transfer_amounts.len()));
    }
    Ok(transfer_amounts
        .into_iter()
        .zip(transfers)
        .map(|(amount, transfer)| booking.payment(amount, &[transfer], ""))
        .collect())
}
