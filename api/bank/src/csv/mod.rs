//! What the lines of a bank's table mean. There is no list of banks: columns are recognised by their names (`words`, `header`), and
//! the way dates and numbers are written by the whole file (`habits`). Deliberately not here: splitting the text (`records`).

mod habits;
mod header;
mod records;
mod words;

use self::habits::Habits;
use self::header::{Header, Start};
use self::records::Record;
use self::words::Role;
use crate::amounts::{self, Millionths, Written};
use crate::tally::{Entry, Payment, Reading, Tally, quoted};
use crate::{Date, Error, dates};

struct Table<'a> {
    header: Header,
    habits: Habits,
    separator: char,
    /// Of lines that name none.
    currency: &'a str,
    /// The last line that has a date.
    last_line: usize,
    /// The last line of the file, if no line break ends it.
    open_line: Option<usize>,
}

pub(crate) fn read(text: &str, usual_currency: &str, tally: &mut Tally) -> Result<(), Error> {
    let Start { header, mut splitter, position, currency } = header::find(text, usual_currency)?;
    let currency = header.currency().or(currency.as_deref()).unwrap_or(usual_currency).to_owned();
    let mut records = splitter.all(text, position)?;
    let is_dated = |record: &Record| dates::is_date(header.cell(record, Role::Date));
    let is_other_table =
        |record: &Record| !is_dated(record) && Header::of(record, usual_currency).is_some_and(|other| other != header);
    let other_table = records.iter().position(is_other_table).and_then(|at| records.drain(at..).next());
    let last_line = records.iter().rfind(|record| is_dated(record)).map_or(0, |record| record.line);
    let open_line = records.last().map(|record| record.line).filter(|_| !text.ends_with(['\r', '\n']));
    let habits = Habits::of(&header, &records, &currency)?;
    let table = Table { header, habits, separator: splitter.separator, currency: &currency, last_line, open_line };
    for lines in records.chunk_by(|_, next| table.is_share(next)) {
        let Some((record, shares)) = lines.split_first() else { continue };
        match table.reading(record) {
            Some(Ok(Entry::Credit(batch))) if shares.len() > 1 => table.split(record, &batch, shares, tally)?,
            Some(Ok(Entry::Credit(mut payment))) => {
                payment.text.extend(shares.iter().map(|share| format!(" {}", table.text(share))));
                tally.add(record.line, Ok(Entry::Credit(payment)))?;
            }
            Some(reading) => tally.add(record.line, reading)?,
            None => {}
        }
    }
    let why = "A table with other columns begins here and was not read: export each account on its own.";
    other_table.map_or(Ok(()), |record| tally.add(record.line, Err(why.to_owned())))
}

/// Some banks write a dash for "nothing".
fn is_blank(cell: &str) -> bool {
    matches!(cell, "" | "-" | "–")
}

impl Table<'_> {
    /// The cells that may hold the amount of an entry.
    fn amounts<'r>(&self, record: &'r Record) -> impl Iterator<Item = &'r str> {
        let cells = [Role::Credit, Role::Debit, Role::Amount].map(|role| self.header.cell(record, role));
        cells.into_iter().filter(|cell| !is_blank(cell))
    }

    fn is_share(&self, record: &Record) -> bool {
        !self.header.cell(record, Role::Share).is_empty() && self.amounts(record).next().is_none()
    }

    /// Adds the transfers of a batch in place of their sum.
    fn split(&self, record: &Record, batch: &Payment, shares: &[Record], tally: &mut Tally) -> Result<(), Error> {
        let amounts: Result<Vec<_>, _> = shares.iter().map(|share| self.number(share, Role::Share)).collect();
        let Some(amounts) = amounts.ok().filter(|amounts| amounts.iter().sum::<Millionths>() == batch.amount) else {
            let why = format!("The {} transfers of this batch do not add up to its amount.", shares.len());
            return tally.add(record.line, Err(why));
        };
        shares.iter().zip(amounts).try_for_each(|(share, amount)| {
            tally.add(share.line, Ok(self.payment(share, batch.booked, amount, batch.currency.clone())))
        })
    }

    /// None for a line that is no entry: a balance, a sum, a note or the header again.
    fn reading(&self, record: &Record) -> Option<Reading> {
        if record.cells().any(|cell| self.has_swallowed_lines(cell)) {
            return Some(Err(
                "A quotation mark is not closed, so this line and some after it were not read.".to_owned()
            ));
        }
        let day = self.header.cell(record, Role::Date);
        let Some(booked) = dates::read(day, self.habits.order) else { return self.undated(record, day) };
        if self.header.cell(record, Role::Payer).is_empty() && record.cells().any(words::is_balance) {
            return None;
        }
        // A separator in a text without quotes moves a debit into the column for credits.
        let is_wide = record.width() > self.header.named_width.max(self.habits.width);
        if is_wide || record.cells().skip(self.header.width).any(|cell| !cell.is_empty()) {
            return Some(Err("This line has more cells than the table has columns.".to_owned()));
        }
        if Some(record.line) == self.open_line && record.width() < self.habits.width {
            return Some(Err("The file ends in the middle of this line.".to_owned()));
        }
        if words::is_not_booked(self.header.cell(record, Role::Status)) {
            return Some(Ok(Entry::Pending));
        }
        if self.amounts(record).next().is_none() {
            // Tables with two columns for amounts leave both empty in a line that only gives the balance or a note.
            return (!self.header.has(Role::Credit)).then(|| Err("This line has no amount.".to_owned()));
        }
        Some(self.entry(record, booked))
    }

    /// Whether a cell of several lines holds the separators and the date of another entry.
    fn has_swallowed_lines(&self, cell: &str) -> bool {
        let Some((_, later)) = cell.split_once(['\r', '\n']) else { return false };
        cell.matches(self.separator).count() + 1 >= self.header.named_width
            && later.split([self.separator, '\r', '\n']).any(dates::is_date)
    }

    fn undated(&self, record: &Record, day: &str) -> Option<Reading> {
        let is_amount = |cell| Written::of(cell, self.currency).is_some();
        if !self.amounts(record).any(is_amount) {
            // An entry whose cells have slipped, or that has another separator, must not vanish.
            let is_entry = record.line < self.last_line && day.starts_with(|c: char| c.is_ascii_digit());
            return is_entry.then(|| Err("This line has neither a date nor an amount in the right place.".to_owned()));
        }
        let is_awaited = day.is_empty() && self.header.cells(record, Role::Date).any(dates::is_date);
        if is_awaited || words::is_not_booked(day) || words::is_not_booked(self.header.cell(record, Role::Status)) {
            return Some(Ok(Entry::Pending));
        }
        if day.starts_with(|c: char| c.is_ascii_digit()) {
            return Some(Err(format!("{} is not a date.", quoted(day))));
        }
        let is_bare = self.text(record).is_empty() && self.header.cell(record, Role::Payer).is_empty();
        let is_sum = record.cells().any(words::is_sum) || is_bare && record.line > self.last_line;
        (!is_sum).then(|| Err("This line has no date.".to_owned()))
    }

    /// Zero for an empty cell.
    fn number(&self, record: &Record, role: Role) -> Result<Millionths, String> {
        let cell = self.header.cell(record, role);
        if is_blank(cell) {
            return Ok(0);
        }
        let written = Written::of(cell, self.currency);
        let value = |point| written.as_ref()?.value(point);
        value(self.habits.point).ok_or_else(|| match value(Some('.')) {
            Some(_) => format!("The file does not show whether the mark in {} is a decimal point.", quoted(cell)),
            None => format!("{} is not an amount.", quoted(cell)),
        })
    }

    /// What came in; zero or less for a debit.
    fn amount(&self, record: &Record) -> Result<Millionths, String> {
        if self.header.has(Role::Credit) {
            return match (self.number(record, Role::Credit)?, self.number(record, Role::Debit)) {
                (0, Ok(0)) if self.number(record, Role::Amount)? > 0 => {
                    Err("This line has an amount, but neither a credit nor a debit.".to_owned())
                }
                (credit @ ..=0, _) | (credit, Ok(0)) => Ok(credit),
                _ => Err("This line has both a credit and a debit.".to_owned()),
            };
        }
        let amount = self.number(record, Role::Amount)?;
        let Some(mark) = self.habits.direction.filter(|_| amount > 0).map(|at| record.cell(at)) else {
            return Ok(amount);
        };
        let is_incoming = match mark {
            "A" | "B" if self.header.has(Role::TurkishDirection) => Some(mark == "A"),
            _ => amounts::is_incoming(mark),
        };
        let unclear = || format!("{} does not say whether this is a credit or a debit.", quoted(mark));
        Ok(if is_incoming.ok_or_else(unclear)? { amount } else { -amount })
    }

    fn currency(&self, record: &Record) -> Result<String, String> {
        let beside_amount = self.amounts(record).find_map(|cell| Written::of(cell, self.currency)?.currency);
        let cell = self.header.cell(record, Role::Currency);
        // "Valuta" is the currency in Dutch, but the value date in German.
        let is_named =
            self.header.currency().is_none() && !is_blank(cell) && !cell.contains(|c: char| c.is_ascii_digit());
        match beside_amount {
            Some(currency) => Ok(currency),
            None if is_named => {
                amounts::currency(cell, self.currency).ok_or_else(|| format!("{} is not a currency.", quoted(cell)))
            }
            None => Ok(self.currency.to_owned()),
        }
    }

    fn entry(&self, record: &Record, booked: Date) -> Reading {
        let amount = self.amount(record)?;
        let is_return = self.header.has(Role::Text) && words::is_return(self.header.cell(record, Role::Kind));
        if amount <= 0 || is_return {
            return Ok(Entry::Debit);
        }
        Ok(self.payment(record, booked, amount, self.currency(record)?))
    }

    fn text(&self, record: &Record) -> String {
        if !self.header.has(Role::Text) {
            return self.header.cell(record, Role::Kind).to_owned();
        }
        let mut texts: Vec<&str> = self.header.cells(record, Role::Text).collect();
        texts.dedup();
        texts.join(" ")
    }

    fn payment(&self, record: &Record, booked: Date, amount: Millionths, currency: String) -> Entry {
        Entry::Credit(Payment {
            booked,
            amount,
            currency,
            payer: self.header.cell(record, Role::Payer).to_owned(),
            iban: self.header.cell(record, Role::Iban).to_owned(),
            text: self.text(record),
            elsewhere: record.cells().filter(|cell| !cell.is_empty()).map(str::to_owned).collect(),
        })
    }
}
