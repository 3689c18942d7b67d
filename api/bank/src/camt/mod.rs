//! What the entries of camt.052, camt.053 and camt.054 mean, in any version. Deliberately not here: XML (`xml`), and balances.

mod xml;

use self::xml::Element;
use crate::amounts::{self, Millionths};
use crate::dates::{self, Order};
use crate::tally::{Entry, Payment, Tally, quoted, too_many};
use crate::{Date, ENTRIES_MAX, Error};

const DAYS: [&str; 4] = ["BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"];
/// From version 07 on, a party's name is one level deeper.
const PAYERS: [&str; 4] =
    ["RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm", "RltdPties/UltmtDbtr/Nm", "RltdPties/UltmtDbtr/Pty/Nm"];
const REMITTANCE: [&str; 4] =
    ["RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Ustrd", "RmtInf/Strd/RfrdDocInf/Nb", "RmtInf/Strd/AddtlRmtInf"];
/// Where a transfer of a batch has its amount. The one in the currency of the account counts.
const AMOUNTS: [&str; 4] = ["Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt"];
const CHARGES: [&str; 2] = ["Chrgs/Amt", "Chrgs/Rcrd/Amt"];

pub(crate) fn read(text: &str, currency: &str, tally: &mut Tally) -> Result<(), Error> {
    xml::entries(text, |line, entry| {
        let transfers = entry.all("NtryDtls/TxDtls");
        if transfers.len() > ENTRIES_MAX {
            return Err(too_many());
        }
        match meaning(entry, &transfers, currency) {
            Ok(entries) => entries.into_iter().try_for_each(|entry| tally.add(line, Ok(entry))),
            Err(why) => tally.add(line, Err(why)),
        }
    })
}

fn number(amount: &Element) -> Option<Millionths> {
    let text = amount.text().trim_start_matches('+');
    amounts::number(text, '.').filter(|_| !text.contains(','))
}

/// 1 for a credit and -1 for a debit.
fn sign(element: &Element) -> Option<i128> {
    match element.first(&["CdtDbtInd"]) {
        "CRDT" => Some(1),
        "DBIT" => Some(-1),
        _ => None,
    }
}

/// What an entry says of all its transfers.
struct Booking {
    day: Date,
    sign: i128,
    amount: Millionths,
    currency: String,
}

impl Booking {
    fn of(entry: &Element, sign: i128, usual_currency: &str) -> Result<Self, String> {
        let day = match entry.first(&DAYS) {
            "" => return Err("This entry has no booking date.".to_owned()),
            day => dates::read(day, Order::DayFirst).ok_or_else(|| format!("{} is not a date.", quoted(day)))?,
        };
        let written = entry.all("Amt").into_iter().next().ok_or("This entry has no amount.")?;
        let amount = number(written).ok_or_else(|| format!("{} is not an amount.", quoted(written.text())))?;
        let code = written.currency.as_deref().unwrap_or(usual_currency);
        let currency =
            amounts::currency(code, usual_currency).ok_or_else(|| format!("{} is not a currency.", quoted(code)))?;
        Ok(Self { day, sign, amount: sign * amount, currency })
    }

    /// A transfer's share of the entry.
    fn share(&self, transfer: &Element) -> Option<Millionths> {
        let mut amounts = AMOUNTS.iter().flat_map(|path| transfer.all(path));
        let amount = amounts.find(|amount| amount.currency.as_deref().is_none_or(|code| code == self.currency))?;
        Some(number(amount)? * sign(transfer).unwrap_or(self.sign))
    }

    /// One payment out of all that `transfers` and the bank's `remark` on them say.
    fn payment(&self, amount: Millionths, transfers: &[&Element], remark: &str) -> Entry {
        // A refund that comes back often carries the reference of its order, but pays nothing.
        if !transfers.is_empty() && transfers.iter().all(|transfer| !transfer.all("RtrInf").is_empty()) {
            return Entry::Debit;
        }
        let all = |paths| transfers.iter().flat_map(move |transfer| transfer.texts(paths));
        let only = |paths| if let [transfer] = transfers { transfer.first(paths) } else { "" };
        let mut text: Vec<&str> = all(&REMITTANCE).collect();
        let remarks = || all(&["AddtlTxInf"]).chain([remark]);
        if text.is_empty() {
            text.extend(remarks());
        }
        text.dedup();
        Entry::Credit(Payment {
            booked: self.day,
            amount,
            currency: self.currency.clone(),
            payer: only(&PAYERS).to_owned(),
            iban: only(&["RltdPties/DbtrAcct/Id/IBAN"]).to_owned(),
            text: text.join(" "),
            elsewhere: all(&["Refs/EndToEndId"]).chain(remarks()).map(str::to_owned).collect(),
        })
    }
}

/// What each transfer of an entry is, or why the entry cannot be read.
fn meaning(entry: &Element, transfers: &[&Element], usual_currency: &str) -> Result<Vec<Entry>, String> {
    let each = |kind: fn() -> Entry| Ok(std::iter::repeat_with(kind).take(transfers.len().max(1)).collect());
    if !matches!(entry.first(&["Sts/Cd", "Sts/Prtry", "Sts"]), "BOOK" | "") {
        return each(|| Entry::Pending);
    }
    let sign = sign(entry).ok_or("This entry does not say whether it is a credit or a debit.")?;
    // A credit that is a reversal only undoes a debit.
    let is_reversal = matches!(entry.first(&["RvslInd"]), "true" | "1");
    if is_reversal || sign < 0 && transfers.iter().all(|transfer| self::sign(transfer) != Some(1)) {
        return each(|| Entry::Debit);
    }
    let booking = Booking::of(entry, sign, usual_currency)?;
    let shares: Option<Vec<Millionths>> = transfers.iter().map(|transfer| booking.share(transfer)).collect();
    let Some(shares) = shares.filter(|shares| shares.len() > 1) else {
        return Ok(vec![booking.payment(booking.amount, transfers, entry.first(&["AddtlNtryInf"]))]);
    };
    let charges: Millionths = CHARGES.iter().flat_map(|path| entry.all(path)).filter_map(number).sum();
    if ![booking.amount, booking.amount + charges].contains(&shares.iter().sum()) {
        return Err(format!("The {} transfers of this batch do not add up to its amount.", shares.len()));
    }
    Ok(shares.into_iter().zip(transfers).map(|(share, transfer)| booking.payment(share, &[transfer], "")).collect())
}
