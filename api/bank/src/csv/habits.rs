//! What only a whole table can tell: the order of day and month, the decimal mark, and an unnamed column that tells credits from
//! debits.

use super::header::Header;
use super::records::Record;
use super::words::Role;
use crate::Error;
use crate::amounts::{Written, is_incoming};
use crate::dates::{self, Order};

pub(super) struct Habits {
    pub(super) order: Order,
    /// None if no amount shows it, or if amounts disagree.
    pub(super) point: Option<char>,
    pub(super) direction: Option<usize>,
    /// How many cells an entry has: as many as the header names, unless none of them does.
    pub(super) width: usize,
}

impl Habits {
    pub(super) fn of(header: &Header, records: &[Record], currency: &str) -> Result<Self, Error> {
        let entries: Vec<&Record> =
            records.iter().filter(|record| dates::is_date(header.cell(record, Role::Date))).collect();
        let (mut points, mut is_signed) = (Vec::new(), header.has(Role::Credit));
        for role in [Role::Amount, Role::Credit, Role::Debit, Role::Share, Role::Balance] {
            for amount in entries.iter().filter_map(|record| Written::of(header.cell(record, role), currency)) {
                is_signed |= role == Role::Amount && amount.is_negative;
                points.extend(amount.point());
            }
        }
        let point = points.first().copied().filter(|first| points.iter().all(|point| point == first));
        let is_direction = |at: &usize| {
            let marks =
                entries.iter().filter(|record| record.cell(*at).len() < 16 && is_incoming(record.cell(*at)).is_some());
            // A dash also stands for an empty cell.
            marks.count() * 2 > entries.len() && entries.iter().any(|record| record.cell(*at) != "-")
        };
        let named = header.at(Role::Direction).or_else(|| header.at(Role::TurkishDirection));
        let direction = named.or_else(|| header.others().filter(|_| !is_signed).find(is_direction));
        let mut widths: Vec<usize> = entries.iter().map(|record| record.width()).collect();
        widths.sort_unstable();
        let width = match widths.get(widths.len().saturating_sub(1) / 2) {
            Some(median) if !widths.contains(&header.named_width) => *median,
            _ => header.named_width,
        };
        Ok(Self { order: order(header, &entries, currency)?, point, direction, width })
    }
}

/// Where no date tells, the day comes first, as European banks write it. For US dollars that would be a guess.
fn order(header: &Header, entries: &[&Record], currency: &str) -> Result<Order, Error> {
    let (mut day_first, mut month_first, mut either) = (None, None, None);
    for record in entries {
        for cell in header.cells(record, Role::Date) {
            let first_line = match (dates::read(cell, Order::DayFirst), dates::read(cell, Order::MonthFirst)) {
                (Some(_), None) => &mut day_first,
                (None, Some(_)) => &mut month_first,
                (one, other) if one != other && !cell.contains('.') => &mut either,
                _ => continue,
            };
            first_line.get_or_insert(record.line);
        }
    }
    match (day_first, month_first, either) {
        (Some(day), Some(month), _) => Err(Error::new(format!(
            "Line {day} has the day before the month, but line {month} has the month first: upload the file as your bank \
             exported it, without saving it in a spreadsheet."
        ))),
        (None, Some(_), _) => Ok(Order::MonthFirst),
        (None, None, Some(line)) if currency == "USD" => Err(Error::new(format!(
            "The date in line {line} could have the day or the month first: export a period that includes a payment after the \
             12th of a month."
        ))),
        _ => Ok(Order::DayFirst),
    }
}
