//! Finds where a table begins, its cell separator and the role of each column. The known column names are in
//! `vocabulary`.

use super::records::{Record, RecordSplitter, is_blank};
use super::vocabulary::{self, MORE_RANK};
use crate::amounts::{self, RawAmount};
use crate::dates::{self, DateOrder, is_date};
use crate::{COLUMNS_MAX, ColumnMapping, Date, Role};

const SEPARATORS: [u8; 4] = *b";,\t|";
/// How many non-blank lines are searched for the header.
pub(super) const PREAMBLE_LINES_MAX: usize = 100;

#[derive(Clone, PartialEq)]
struct Column {
    index: usize,
    role: Role,
    rank: usize,
    /// The currency in a name such as `Amount (EUR)`.
    currency: Option<String>,
    /// Whether the name ends in a number, like `Description 2`.
    is_numbered: bool,
    /// Whether credits' identities depend on the column. See `vocabulary::MORE_COLUMN_NAMES`.
    is_identifying: bool,
}

impl Column {
    fn new(index: usize, role: Role, rank: usize) -> Self {
        Self { index, role, rank, currency: None, is_numbered: false, is_identifying: rank < MORE_RANK }
    }

    fn from_name(index: usize, name: &str, default_currency: &str) -> Option<Self> {
        let is_gap = |c: char| c.is_whitespace() || "()[]_".contains(c);
        let with_currency = || {
            let (rest, last) = name.trim_end_matches(is_gap).rsplit_once(is_gap)?;
            let currency = amounts::currency(last, default_currency)?;
            let rest = rest.trim_end_matches(is_gap);
            let shorter = rest.rsplit_once(is_gap).filter(|(_, word)| ["in", "en"].contains(&&*word.to_lowercase()));
            let (role, rank) = vocabulary::role(shorter.map_or(rest, |(shorter, _)| shorter))?;
            let is_item = role == Role::BatchItemAmount;
            let is_money = is_item || matches!(role, Role::Amount | Role::Credit | Role::Debit | Role::Balance);
            // The identities of stored credits do not depend on such a column.
            let rank = if is_item { rank + MORE_RANK } else { rank };
            is_money.then(|| Self { currency: Some(currency), ..Self::new(index, role, rank) })
        };
        let numbered = || {
            let (role, rank) = vocabulary::role(name.trim_end_matches(|c: char| c.is_ascii_digit()))?;
            (role == Role::Text).then(|| Self { is_numbered: true, ..Self::new(index, role, rank) })
        };
        match vocabulary::role(name) {
            // Do not mistake the last word of "Af Bij" or "Amount out" for a currency.
            Some((role @ Role::Direction, rank) | (role @ (Role::Credit | Role::Debit), rank @ MORE_RANK..)) => {
                Some(Self::new(index, role, rank))
            }
            known => {
                with_currency().or_else(|| known.map(|(role, rank)| Self::new(index, role, rank))).or_else(numbered)
            }
        }
    }
}

/// The recognised columns of a table, from left to right.
#[derive(Clone)]
pub(super) struct Header {
    columns: Vec<Column>,
    /// Empty if the table has no header line.
    pub(super) names: Vec<String>,
    /// The number of columns, including unrecognised ones.
    pub(super) width: usize,
    /// The number of columns up to the last one that has a name.
    pub(super) named_width: usize,
}

impl Header {
    /// Parses a record as a header. Returns `None` unless the record names a date column and an amount or credit
    /// column.
    pub(super) fn parse(record: &Record, default_currency: &str) -> Option<Self> {
        Some(Self::named(record, default_currency)).filter(Self::is_complete)
    }

    pub(super) fn unnamed(width: usize) -> Self {
        Self { columns: Vec::new(), names: Vec::new(), width, named_width: width }
    }

    /// A header with whichever of the record's names are known.
    pub(super) fn named(record: &Record, default_currency: &str) -> Self {
        let names: Vec<String> = record.cells().take(COLUMNS_MAX).map(str::to_owned).collect();
        let filled = names.iter().enumerate().filter(|(_, name)| !name.is_empty());
        let columns = filled.filter_map(|(index, name)| Column::from_name(index, name, default_currency)).collect();
        let named_width = (0..record.width()).rfind(|index| !record.cell(*index).is_empty()).map_or(0, |at| at + 1);
        let mut all = Self { columns, names, width: record.width(), named_width };
        // "Valuta" means the currency in Dutch, but in a table without another date it is the German value date.
        let valuta = all.names.iter().position(|name| name.eq_ignore_ascii_case("valuta"));
        if let Some(index) = valuta.filter(|_| all.date_column().is_none()) {
            all.assign(index, Some(Role::ValueDate));
        }
        let is_established = all.is_established();
        let has_amount = |column: &Column| column.role == Role::Amount && column.is_identifying;
        let is_used = |column: &&Column| {
            let is_series = |other: &Column| other.is_numbered && other.rank == column.rank;
            // Next to "Description 1", a plain "Description" describes the account rather than the entry.
            let is_about_account = column.role == Role::Text && !column.is_numbered && all.columns.iter().any(is_series)
                // Likewise, in a table without a payer column, an IBAN is the account's own.
                || column.role == Role::Iban && !all.has(Role::Payer);
            let has_amount = all.columns.iter().any(has_amount);
            let is_stray = column.role == Role::Credit && !all.has(Role::Debit) && has_amount;
            let is_rival = is_established
                && !column.is_identifying
                && (column.role == Role::Amount || has_amount && column.role == Role::Credit);
            !is_about_account && !is_stray && !is_rival
        };
        let mut columns: Vec<Column> = all.columns.iter().filter(is_used).cloned().collect();
        for column in &mut columns {
            column.is_identifying |= !is_established && column.role != Role::Direction;
        }
        Self { columns, ..all }
    }

    pub(super) fn is_complete(&self) -> bool {
        self.date_column().is_some() && (self.has(Role::Amount) || self.has(Role::Credit))
    }

    /// Whether the table can be read without `vocabulary::MORE_COLUMN_NAMES`.
    fn is_established(&self) -> bool {
        let has = |roles: [Role; 2]| self.columns.iter().any(|c| c.rank < MORE_RANK && roles.contains(&c.role));
        has([Role::Date, Role::ValueDate]) && has([Role::Amount, Role::Credit])
    }

    /// Replaces the recognised roles. Confirming a column's role does not change any credit's identity.
    pub(super) fn apply(&mut self, mapping: &ColumnMapping, default_currency: &str) {
        let was_complete = self.is_complete();
        let roles = mapping.roles.iter().take(self.width.min(COLUMNS_MAX)).enumerate();
        let column = |(index, role): (usize, &Option<Role>)| {
            let role = (*role)?;
            let known = self.columns.iter().find(|column| column.index == index && column.role == role);
            let last_word = self.name(index).rsplit(['(', ')', '[', ']', ' ']).find(|word| !word.is_empty());
            let code = last_word.filter(|word| *word != self.name(index) && !word.contains(char::is_lowercase));
            Some(known.cloned().unwrap_or_else(|| Column {
                currency: code.and_then(|code| amounts::currency(code, default_currency)),
                is_identifying: !was_complete,
                ..Column::new(index, role, 0)
            }))
        };
        self.columns = roles.filter_map(column).collect();
    }

    /// Changes the role of one column.
    pub(super) fn assign(&mut self, index: usize, role: Option<Role>) {
        self.columns.retain(|column| column.index != index);
        self.columns.extend(role.map(|role| Column::new(index, role, 2 * MORE_RANK)));
        self.columns.sort_by_key(|column| column.index);
    }

    /// Whether another header has the same known names in the same places.
    pub(super) fn is_same_table(&self, other: &Self) -> bool {
        (&self.columns, self.width, self.named_width) == (&other.columns, other.width, other.named_width)
    }

    pub(super) fn name(&self, index: usize) -> &str {
        self.names.get(index).map_or("", String::as_str)
    }

    /// Recognises the two layouts without a header: date, text, amount; and date, text, value date, amount, currency.
    fn implied(record: &Record, default_currency: &str) -> Option<Self> {
        let is_amount =
            |cell| RawAmount::parse(cell, default_currency).is_some_and(|amount| amount.decimal_separator().is_some());
        let is_currency = |cell| amounts::currency(cell, default_currency).is_some();
        let roles: &[Role] = match *record.cells().take(5).collect::<Vec<_>>() {
            [date, text, _, ..] if !is_date(date) || !text.contains(char::is_alphabetic) => return None,
            [_, _, amount] if is_amount(amount) => &[Role::Date, Role::Text, Role::Amount],
            [_, _, date, amount, currency] if is_date(date) && is_amount(amount) && is_currency(currency) => {
                &[Role::Date, Role::Text, Role::ValueDate, Role::Amount, Role::Currency]
            }
            _ => return None,
        };
        let columns = roles.iter().enumerate().map(|(index, role)| Column::new(index, *role, 0)).collect();
        Some(Self { columns, ..Self::unnamed(record.width()) })
    }

    fn best(&self, role: Role) -> Option<&Column> {
        self.columns.iter().filter(|column| column.role == role).min_by_key(|column| column.rank)
    }

    fn date_column(&self) -> Option<&Column> {
        let dates = self.columns.iter().filter(|column| matches!(column.role, Role::Date | Role::ValueDate));
        dates.min_by_key(|column| (column.rank >= MORE_RANK, column.role == Role::ValueDate, column.rank))
    }

    /// Whether the booking date is in the first column, where titles and footers also begin.
    pub(super) fn starts_with_date(&self) -> bool {
        self.date_column().is_some_and(|column| column.index == 0)
    }

    /// The cell that should hold the booking date.
    pub(super) fn date_cell<'a>(&self, record: &'a Record) -> &'a str {
        self.date_column().map_or("", |column| record.cell(column.index))
    }

    /// The non-empty cells in all date columns.
    pub(super) fn dates<'a>(&self, record: &'a Record) -> impl Iterator<Item = &'a str> {
        self.cells(record, Role::ValueDate).chain(self.cells(record, Role::Date))
    }

    /// The cells that may hold the amount of an entry.
    pub(super) fn amounts<'a>(&self, record: &'a Record) -> impl Iterator<Item = &'a str> {
        let cells = [Role::Credit, Role::Debit, Role::Amount].map(|role| self.cell(record, role));
        cells.into_iter().filter(|cell| !is_blank(cell))
    }

    /// The booking date. If it has no year, another date in the line gives one.
    pub(super) fn booked(&self, record: &Record, order: DateOrder) -> Option<Date> {
        let cell = self.date_cell(record);
        dates::parse(cell, order).or_else(|| {
            dates::parse_without_year(cell, order, self.dates(record).find_map(|other| dates::parse(other, order))?)
        })
    }

    pub(super) fn is_dated(&self, record: &Record) -> bool {
        [DateOrder::DayFirst, DateOrder::MonthFirst].into_iter().any(|order| self.booked(record, order).is_some())
    }

    /// The role in which a column is read. Of several columns with one role, only the best is, except for texts.
    pub(super) fn used_role(&self, index: usize) -> Option<Role> {
        let role = self.columns.iter().find(|column| column.index == index)?.role;
        let best = if role == Role::Date { self.date_column() } else { self.best(role) };
        (role == Role::Text || best?.index == index).then_some(role)
    }

    pub(super) fn indexes(&self, role: Role) -> Vec<usize> {
        self.columns.iter().filter(|column| column.role == role).map(|column| column.index).collect()
    }

    pub(super) fn is_identifying(&self, index: usize) -> bool {
        self.columns.iter().any(|column| column.index == index && column.is_identifying)
    }

    pub(super) fn has(&self, role: Role) -> bool {
        self.best(role).is_some()
    }

    pub(super) fn column_index(&self, role: Role) -> Option<usize> {
        self.best(role).map(|column| column.index)
    }

    /// The cell in the best-ranked column with this role, or an empty string if there is no such column.
    pub(super) fn cell<'a>(&self, record: &'a Record, role: Role) -> &'a str {
        self.column_index(role).map_or("", |index| record.cell(index))
    }

    /// The non-empty cells in all columns with this role.
    pub(super) fn cells<'a>(&self, record: &'a Record, role: Role) -> impl Iterator<Item = &'a str> {
        let columns = self.columns.iter().filter(move |column| column.role == role);
        columns.map(|column| record.cell(column.index)).filter(|cell| !cell.is_empty())
    }

    /// The currency in the name of the credit or amount column.
    pub(super) fn currency(&self) -> Option<&str> {
        self.best(Role::Credit).or_else(|| self.best(Role::Amount))?.currency.as_deref()
    }

    /// The currency in the name of the balance column. Only capitals count, because of names such as "Saldo neu".
    pub(super) fn balance_currency(&self) -> Option<&str> {
        let column = self.best(Role::Balance)?;
        column.currency.as_deref().filter(|code| self.name(column.index).contains(code))
    }

    /// The indexes of the columns without a role.
    pub(super) fn unrecognised_columns(&self) -> impl Iterator<Item = usize> {
        (0..self.width.min(COLUMNS_MAX)).filter(|index| self.columns.iter().all(|column| column.index != *index))
    }
}

pub(super) struct TableStart {
    pub(super) header: Header,
    pub(super) splitter: RecordSplitter,
    /// The byte offset of the first entry.
    pub(super) position: usize,
    /// The currency from a line above the table, such as `Currency: CHF`.
    pub(super) currency: Option<String>,
}

pub(super) fn splitters(text: &str) -> Vec<RecordSplitter> {
    SEPARATORS.into_iter().filter(|separator| text.as_bytes().contains(separator)).map(RecordSplitter::new).collect()
}

/// The lines that are not blank, each with the byte offset of its end.
pub(super) fn filled_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.split_inclusive(['\r', '\n']).scan(0, |end, line| {
        *end += line.len();
        Some((*end, line))
    });
    lines.filter(|(_, line)| !line.trim().is_empty())
}

pub(super) fn currency_in_title(line: &str, default_currency: &str) -> Option<String> {
    let parts = line.split([';', ',', '\t', '|', ':', '=', '"']).map(str::trim);
    let mut parts = parts.filter(|part| !part.is_empty());
    vocabulary::role(parts.next()?).filter(|(role, _)| *role == Role::Currency)?;
    amounts::currency(parts.next()?, default_currency)
}

/// Finds the table's header. Each line is parsed on its own, so that an unclosed quote in a title cannot swallow the
/// header.
pub(super) fn find(text: &str, default_currency: &str) -> Option<TableStart> {
    let mut splitters = splitters(text);
    let (mut currency, mut found) = (None, None);
    'lines: for (line_index, (end, line)) in filled_lines(text).take(PREAMBLE_LINES_MAX).enumerate() {
        for (splitter_index, splitter) in splitters.iter_mut().enumerate() {
            let Some((record, _)) = splitter.read_first(line, 0) else { continue };
            let named = Header::parse(&record, default_currency).map(|header| (header, end));
            let implied = || Some((Header::implied(&record, default_currency).filter(|_| line_index == 0)?, 0));
            let Some((header, position)) = named.or_else(implied) else { continue };
            // A header with only a date and an amount may belong to a summary above the real table.
            let is_certain =
                position > 0 && [Role::Text, Role::TransactionType, Role::Payer].iter().any(|role| header.has(*role));
            if is_certain || found.is_none() {
                found = Some((header, splitter_index, position));
            }
            if is_certain {
                break 'lines;
            }
        }
        currency = currency.or_else(|| currency_in_title(line, default_currency));
    }
    let (header, splitter_index, position) = found?;
    Some(TableStart { header, splitter: splitters.swap_remove(splitter_index), position, currency })
}
