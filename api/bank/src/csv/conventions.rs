//! Detects the conventions that only a whole table reveals: the order of day and month, and the decimal separator.

use std::collections::HashSet;

use super::guessing;
use super::header::Header;
use super::records::Record;
use crate::amounts::RawAmount;
use crate::dates::{self, DateOrder};
use crate::statement_builder::excerpt;
use crate::{Error, Notice, Role};

pub(super) struct Conventions {
    pub(super) date_order: DateOrder,
    /// `None` if no amount reveals the separator, or if the amounts disagree.
    pub(super) decimal_separator: Option<char>,
    /// The expected number of cells in an entry: the header's `named_width` or, if no entry has that many cells, the
    /// median over all entries.
    pub(super) width: usize,
    /// A notice if nothing revealed `date_order`.
    pub(super) date_notice: Option<Notice>,
    /// The lines that only a falling balance marks as debits; `None` if the balance was not used for that.
    pub(super) debit_lines: Option<HashSet<usize>>,
    /// The lines whose direction neither a sign nor the balance reveals.
    pub(super) unsigned_lines: Vec<usize>,
}

impl Conventions {
    pub(super) fn detect(
        header: &Header,
        records: &[Record],
        currency: &str,
        chosen: Option<DateOrder>,
    ) -> Result<Self, Error> {
        let entries: Vec<&Record> = records.iter().filter(|record| header.is_dated(record)).collect();
        let mut separators = Vec::new();
        for role in [Role::Amount, Role::Credit, Role::Debit, Role::BatchItemAmount, Role::Balance] {
            for amount in entries.iter().filter_map(|record| RawAmount::parse(header.cell(record, role), currency)) {
                separators.extend(amount.decimal_separator());
            }
        }
        let separator =
            separators.first().copied().filter(|first| separators.iter().all(|separator| separator == first));
        let mut widths: Vec<usize> = entries.iter().map(|record| record.width()).collect();
        widths.sort_unstable();
        let width = match widths.get(widths.len().saturating_sub(1) / 2) {
            Some(median) if !widths.contains(&header.named_width) => *median,
            _ => header.named_width,
        };
        let (date_order, date_notice) = detect_date_order(header, &entries, chosen)?;
        let mut found = Self {
            date_order,
            decimal_separator: separator,
            width,
            date_notice,
            debit_lines: None,
            unsigned_lines: Vec::new(),
        };
        if header.has(Role::Direction) || guessing::is_signed(header, records, currency) {
            return Ok(found);
        }
        if let Some((oldest, debits)) = found.debits_by_balance(header, &entries, currency) {
            found.unsigned_lines = vec![oldest];
            found.debit_lines = Some(debits).filter(|lines| !lines.is_empty());
        } else {
            found.unsigned_lines = entries.iter().map(|record| record.line).collect();
        }
        Ok(found)
    }

    /// The oldest line and those at which the balance falls, if every amount is the step from the balance before it.
    fn debits_by_balance(
        &self,
        header: &Header,
        entries: &[&Record],
        currency: &str,
    ) -> Option<(usize, HashSet<usize>)> {
        let row = |record: &&Record| {
            let value = |role| RawAmount::parse(header.cell(record, role), currency)?.value(self.decimal_separator);
            Some((header.booked(record, self.date_order), record.line, value(Role::Amount)?, value(Role::Balance)?))
        };
        let in_file: Vec<_> = entries.iter().filter_map(row).collect();
        let reversed: Vec<_> = in_file.iter().rev().copied().collect();
        let chronological = [in_file, reversed].into_iter().filter(|rows| rows.is_sorted_by_key(|(day, ..)| *day));
        let readings = chronological.filter_map(|rows| {
            let mut debits = HashSet::new();
            for ((.., before), (_, line, amount, after)) in rows.iter().zip(rows.iter().skip(1)) {
                if (after - before).abs() != *amount {
                    return None;
                }
                debits.extend((after < before).then_some(*line));
            }
            Some((rows.first()?.1, debits))
        });
        // Equal amounts on one day fit in either order, and are more likely to be tickets than bills.
        readings.min_by_key(|(_, debits)| debits.len())
    }
}

/// Detects the order of day and month. If no date reveals the order and none was chosen, the day comes first, with a
/// notice.
fn detect_date_order(
    header: &Header,
    entries: &[&Record],
    chosen: Option<DateOrder>,
) -> Result<(DateOrder, Option<Notice>), Error> {
    let (mut day_first, mut month_first, mut ambiguous) = (None, None, None);
    for record in entries {
        for cell in header.dates(record) {
            let first_line = match (dates::parse(cell, DateOrder::DayFirst), dates::parse(cell, DateOrder::MonthFirst))
            {
                (Some(_), None) => &mut day_first,
                (None, Some(_)) => &mut month_first,
                (one, other) if one != other && !cell.contains('.') => &mut ambiguous,
                _ => continue,
            };
            first_line.get_or_insert((record.line, cell));
        }
    }
    match (day_first, month_first, ambiguous) {
        (Some((day, _)), Some((month, _)), _) => Err(Error::new(format!(
            "Line {day} has the day before the month, but line {month} has the month first: upload the file as your bank \
             exported it, without saving it in a spreadsheet."
        ))),
        (None, Some(_), _) => Ok((DateOrder::MonthFirst, None)),
        (None, None, Some((line, cell))) => Ok(match chosen {
            Some(order) => (order, None),
            None => (DateOrder::DayFirst, Some(Notice::AmbiguousDates { line, text: excerpt(cell) })),
        }),
        _ => Ok((DateOrder::DayFirst, None)),
    }
}
