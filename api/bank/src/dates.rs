//! Parses dates as banks write them: `2026-03-31T09:30`, `20260331`, `31.03.26`, `3/31/2026`, `31 Mar 2026`. Times and
//! time zones are ignored, since the booking date is the one that the bank wrote.

use crate::Date;

/// Prefixes of the month names in English, German, French, Dutch, Italian and Turkish.
const MONTHS: [&str; 12] = [
    "jan jän gen oca",
    "feb fév fev şub",
    "mar mär mrz maa mrt",
    "apr avr nis",
    "may mai mei mag",
    "jun juin giu haz",
    "jul juil lug tem",
    "aug aoû aou ago ağu",
    "sep set eyl",
    "oct okt ott eki",
    "nov kas",
    "dec dez déc dic ara",
];
/// A longer text is not parsed as a date. The limit leaves ample room for a time and a zone.
const BYTES_MAX: usize = 64;

/// Whether the day or the month comes first in a date that ends with the year.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateOrder {
    DayFirst,
    MonthFirst,
}

fn month(name: &str) -> Option<u8> {
    let name = name.to_lowercase();
    (1..)
        .zip(MONTHS)
        .find(|(_, prefixes)| prefixes.split(' ').any(|prefix| name.starts_with(prefix)))
        .map(|(nth, _)| nth)
}

fn date(year: &str, month: u8, day: &str) -> Option<Date> {
    let year = match (year.len(), year.parse::<i16>().ok()?) {
        (2, year @ 70..) => 1900 + year,
        (2, year) => 2000 + year,
        (4, year @ 1970..2200) => year,
        _ => return None,
    };
    let days = match month {
        2 if year % 4 == 0 && year != 2100 => 29,
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        1..=12 => 31,
        _ => return None,
    };
    day.parse().ok().filter(|day| (1..=days).contains(day)).map(|day| Date { year, month, day })
}

/// Parses the date at the start of a text. Returns `None` if there is none, or it does not exist in the calendar.
pub(crate) fn parse(text: &str, order: DateOrder) -> Option<Date> {
    if text.len() > BYTES_MAX {
        return None;
    }
    let mut parts = text.split(|c: char| !c.is_alphanumeric()).filter(|part| !part.is_empty());
    let first = parts.next()?;
    if first.len() >= 8 && first.bytes().take(8).all(|byte| byte.is_ascii_digit()) {
        let is_date = matches!(first.find('T').unwrap_or(first.len()), 8 | 12 | 14);
        return date(first.get(..4)?, first.get(4..6)?.parse().ok()?, first.get(6..8)?).filter(|_| is_date);
    }
    let (second, third) = (parts.next()?, parts.next()?.split(['T', 'Z']).next()?);
    match (first.parse::<u8>(), second.parse::<u8>()) {
        (_, Ok(month)) if first.len() == 4 && first.starts_with(['1', '2']) => date(first, month, third),
        (Ok(month), Ok(_)) if order == DateOrder::MonthFirst => date(third, month, second),
        (Ok(_), Ok(month)) => date(third, month, first),
        (Ok(_), Err(_)) => date(third, month(second)?, first),
        (Err(_), _) => date(third, month(first)?, second),
    }
}

/// The date with this month and day that is closest to `near`, for dates that banks write without a year.
pub(crate) fn nearest(month: u8, day: &str, near: Date) -> Option<Date> {
    let months_ahead = i16::from(month) - i16::from(near.month);
    let year = near.year - i16::from(months_ahead > 6) + i16::from(months_ahead < -6);
    date(&year.to_string(), month, day)
}

/// Parses a date without a year, such as `09.11.`, taking the year from a date `near` it.
pub(crate) fn parse_without_year(text: &str, order: DateOrder, near: Date) -> Option<Date> {
    let (first, second) = text.trim_end_matches('.').split_once(['.', '/', '-'])?;
    let (day, month) = if order == DateOrder::DayFirst { (first, second) } else { (second, first) };
    nearest(month.parse().ok()?, day, near)
}

/// Whether a text is a valid date with either the day or the month first.
pub(crate) fn is_date(text: &str) -> bool {
    parse(text, DateOrder::DayFirst).or_else(|| parse(text, DateOrder::MonthFirst)).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_parse_in_all_common_formats() {
        let formats = "2026-03-04|2026-03-04T23:30:00-05:00|2026-03-04Z|2026/3/4|20260304|4.3.26|04.03.2026-14:30|\
                     04-03-2026 09:12|4 Mar 2026|04-MAR-26|4. März 2026|March 4, 2026";
        for text in formats.split('|') {
            assert_eq!(parse(text, DateOrder::DayFirst), Some(Date { year: 2026, month: 3, day: 4 }), "{text}");
        }
        assert_eq!(parse("3/4/26", DateOrder::MonthFirst), Some(Date { year: 2026, month: 3, day: 4 }));
        assert!(is_date("29.02.2028"));
        for text in ["", "29.02.2026", "31.04.2026", "0.1.2026", "13.13.2026", "1.234,56", "2026030412", "1.1.202"] {
            assert!(!is_date(text), "{text}");
        }
    }
}
