//! Finds where a table begins, what separates its cells and what its columns are for. Deliberately not here: the names themselves
//! (`words`).

use super::records::{Record, Splitter};
use super::words::{self, Role};
use crate::Error;
use crate::amounts::{self, Written};
use crate::dates::is_date;
use crate::decoding::ADVICE;

const SEPARATORS: [u8; 4] = *b";,\t|";
/// Lines that are not blank, among which the header is looked for.
const TITLES_MAX: usize = 100;
const COLUMNS_MAX: usize = 256;

#[derive(Clone, PartialEq)]
struct Column {
    at: usize,
    role: Role,
    rank: usize,
    /// From a name such as `Amount (EUR)`.
    currency: Option<String>,
    /// Whether its name is like `Description 2`.
    is_numbered: bool,
}

impl Column {
    fn new(at: usize, (role, rank): (Role, usize)) -> Self {
        Self { at, role, rank, currency: None, is_numbered: false }
    }

    fn named(at: usize, name: &str, usual_currency: &str) -> Option<Self> {
        let is_gap = |c: char| c.is_whitespace() || "()[]_".contains(c);
        let with_currency = || {
            let (rest, last) = name.trim_end_matches(is_gap).rsplit_once(is_gap)?;
            let currency = amounts::currency(last, usual_currency)?;
            let rest = rest.trim_end_matches(is_gap);
            let shorter = rest.rsplit_once(is_gap).filter(|(_, word)| ["in", "en"].contains(&&*word.to_lowercase()));
            let known = words::role(shorter.map_or(rest, |(shorter, _)| shorter))?;
            let is_money = matches!(known.0, Role::Amount | Role::Credit | Role::Debit | Role::Balance);
            is_money.then(|| Self { currency: Some(currency), ..Self::new(at, known) })
        };
        let numbered = || {
            let known = words::role(name.trim_end_matches(|c: char| c.is_ascii_digit()))?;
            (known.0 == Role::Text).then(|| Self { is_numbered: true, ..Self::new(at, known) })
        };
        match words::role(name) {
            // The last word of "Af Bij" is no currency.
            Some(known @ (Role::Direction, _)) => Some(Self::new(at, known)),
            known => with_currency().or_else(|| Some(Self::new(at, known?))).or_else(numbered),
        }
    }
}

/// The columns of a table that are understood, in their order.
#[derive(Clone, PartialEq)]
pub(super) struct Header {
    columns: Vec<Column>,
    /// Of all columns.
    pub(super) width: usize,
    /// Up to the last column that has a name.
    pub(super) named_width: usize,
}

impl Header {
    /// None unless the record names a date and an amount.
    pub(super) fn of(record: &Record, usual_currency: &str) -> Option<Self> {
        let names = record.cells().take(COLUMNS_MAX).enumerate().filter(|(_, name)| !name.is_empty());
        let columns = names.filter_map(|(at, name)| Column::named(at, name, usual_currency)).collect();
        let named_width = (0..record.width()).rfind(|at| !record.cell(*at).is_empty())? + 1;
        let all = Self { columns, width: record.width(), named_width };
        let is_used = |column: &&Column| {
            let is_series = |of: &Column| of.is_numbered && of.rank == column.rank;
            // Beside "Description 1", a plain "Description" is that of the account.
            let is_of_account = column.role == Role::Text && !column.is_numbered && all.columns.iter().any(is_series)
                // So is an IBAN in a table that names no payers.
                || column.role == Role::Iban && !all.has(Role::Payer);
            let is_stray = column.role == Role::Credit && !all.has(Role::Debit) && all.has(Role::Amount);
            !is_of_account && !is_stray
        };
        let header = Self { columns: all.columns.iter().filter(is_used).cloned().collect(), ..all };
        (header.has(Role::Date) && (header.has(Role::Amount) || header.has(Role::Credit))).then_some(header)
    }

    /// For the two layouts that come without names: date, text, amount; and date, text, value date, amount, currency.
    fn implied(record: &Record, usual_currency: &str) -> Option<Self> {
        let is_amount = |cell| Written::of(cell, usual_currency).is_some_and(|amount| amount.point().is_some());
        let is_currency = |cell| amounts::currency(cell, usual_currency).is_some();
        let roles: &[Role] = match *record.cells().take(5).collect::<Vec<_>>() {
            [day, text, _, ..] if !is_date(day) || !text.contains(char::is_alphabetic) => return None,
            [_, _, amount] if is_amount(amount) => &[Role::Date, Role::Text, Role::Amount],
            [_, _, day, amount, currency] if is_date(day) && is_amount(amount) && is_currency(currency) => {
                &[Role::Date, Role::Text, Role::Date, Role::Amount, Role::Currency]
            }
            _ => return None,
        };
        let columns = roles.iter().enumerate().map(|(at, role)| Column::new(at, (*role, 0))).collect();
        Some(Self { columns, width: record.width(), named_width: record.width() })
    }

    fn best(&self, role: Role) -> Option<&Column> {
        self.columns.iter().filter(|column| column.role == role).min_by_key(|column| column.rank)
    }

    pub(super) fn has(&self, role: Role) -> bool {
        self.best(role).is_some()
    }

    pub(super) fn at(&self, role: Role) -> Option<usize> {
        self.best(role).map(|column| column.at)
    }

    /// The cell of the best column with a role; empty if there is none.
    pub(super) fn cell<'a>(&self, record: &'a Record, role: Role) -> &'a str {
        self.at(role).map_or("", |at| record.cell(at))
    }

    /// The cells of all columns with a role that are not empty.
    pub(super) fn cells<'a>(&self, record: &'a Record, role: Role) -> impl Iterator<Item = &'a str> {
        let columns = self.columns.iter().filter(move |column| column.role == role);
        columns.map(|column| record.cell(column.at)).filter(|cell| !cell.is_empty())
    }

    /// The currency in the name of the column that has the credits.
    pub(super) fn currency(&self) -> Option<&str> {
        self.best(Role::Credit).or_else(|| self.best(Role::Amount))?.currency.as_deref()
    }

    /// The columns that have no role.
    pub(super) fn others(&self) -> impl Iterator<Item = usize> {
        (0..self.width.min(COLUMNS_MAX)).filter(|at| self.columns.iter().all(|column| column.at != *at))
    }
}

/// Where a table begins.
pub(super) struct Start {
    pub(super) header: Header,
    pub(super) splitter: Splitter,
    /// Of its first entry in the text.
    pub(super) position: usize,
    /// What a title such as `Currency: CHF` says.
    pub(super) currency: Option<String>,
}

fn titled_currency(line: &str, usual_currency: &str) -> Option<String> {
    let parts = line.split([';', ',', '\t', '|', ':', '=', '"']).map(str::trim);
    let mut parts = parts.filter(|part| !part.is_empty());
    words::role(parts.next()?).filter(|(role, _)| *role == Role::Currency)?;
    amounts::currency(parts.next()?, usual_currency)
}

/// Each line is tried on its own, so that a stray quote in a title does no harm.
pub(super) fn find(text: &str, usual_currency: &str) -> Result<Start, Error> {
    let separators = SEPARATORS.into_iter().filter(|separator| text.as_bytes().contains(separator));
    let mut splitters: Vec<Splitter> = separators.map(Splitter::new).collect();
    let lines = text.split_inclusive(['\r', '\n']).scan(0, |end, line| {
        *end += line.len();
        Some((*end, line))
    });
    let (mut currency, mut found) = (None, None);
    'lines: for (nth, (end, line)) in lines.filter(|(_, line)| !line.trim().is_empty()).take(TITLES_MAX).enumerate() {
        for (which, splitter) in splitters.iter_mut().enumerate() {
            let Some((record, _)) = splitter.first(line, 0) else { continue };
            let named = Header::of(&record, usual_currency).map(|header| (header, end));
            let implied = || Some((Header::implied(&record, usual_currency).filter(|_| nth == 0)?, 0));
            let Some((header, position)) = named.or_else(implied) else { continue };
            // A date and an amount alone may be a summary above the real table.
            let is_sure = position > 0 && [Role::Text, Role::Kind, Role::Payer].iter().any(|role| header.has(*role));
            if is_sure || found.is_none() {
                found = Some((header, which, position));
            }
            if is_sure {
                break 'lines;
            }
        }
        currency = currency.or_else(|| titled_currency(line, usual_currency));
    }
    let (header, which, position) = found
        .ok_or_else(|| Error::new(format!("No line of this file names a date and an amount column: {ADVICE}.")))?;
    Ok(Start { header, splitter: splitters.swap_remove(which), position, currency })
}
