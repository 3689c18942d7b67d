//! Interprets SWIFT MT940 statements. A file can hold several. The entries of an interim report (MT942) count as
//! pending. `details` parses the field that has the payer and the text.

mod details;

use self::details::Details;
use crate::amounts::{self, Millionths};
use crate::dates::{self, DateOrder};
use crate::entry_error::EntryError;
use crate::statement_builder::{Entry, ParsedEntry, RawPayment, StatementBuilder, Supplement, quoted};
use crate::{Balance, Date, Doubt, Error};

/// Only these start a field, since a wrapped text can also begin a line with something like `:12:`.
const TAGS: &str = "13 13D 20 21 25 25P 28 28C 28D 34F 60 60F 60M 61 62 62F 62M 64 65 86 90C 90D NS";
/// A credit with more lines is reported as unreadable. The standard allows six in a field, and banks write a few dozen.
const LINES_MAX: usize = 10_000;

struct Field<'a> {
    line: usize,
    tag: &'a str,
    lines: Vec<&'a str>,
}

impl Field<'_> {
    fn first_line(&self) -> &str {
        self.lines.first().map_or("", |line| line.trim())
    }
}

fn split_tag(line: &str) -> Option<(&str, &str)> {
    let line = line.rsplit_once("{4:").map_or(line, |(_, rest)| rest).trim_start_matches(|c: char| c <= ' ');
    line.strip_prefix(':')?.split_once(':').filter(|(tag, _)| TAGS.split(' ').any(|known| known == *tag))
}

/// The text's lines with their numbers. Old German exports write `@@` for a line break.
fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let numbered = (1..).zip(text.lines().flat_map(|line| line.trim_end_matches('\r').split('\r')));
    let has_at_signs = text.contains("@@:25:");
    numbered.flat_map(move |(number, line)| {
        line.splitn(if has_at_signs { usize::MAX } else { 1 }, "@@").map(move |part| (number, part))
    })
}

/// Whether the start of a file has the fields with which a statement begins. Some exports leave out the first ones.
pub(crate) fn is_mt940(start: &str) -> bool {
    let tags: Vec<&str> = lines(start).filter_map(split_numbered).collect();
    let starts_with_field = lines(start).next().and_then(split_numbered).is_some();
    starts_with_field || tags.contains(&"20") && tags.iter().any(|tag| tag.starts_with("25") || tag.starts_with("60"))
}

fn split_numbered((_, line): (usize, &str)) -> Option<&str> {
    split_tag(line).map(|(tag, _)| tag)
}

fn fields(text: &str) -> impl Iterator<Item = Field<'_>> {
    let mut lines = lines(text).peekable();
    std::iter::from_fn(move || {
        let (line, (tag, first)) = lines.find_map(|(number, line)| Some((number, split_tag(line)?)))?;
        let mut field = Field { line, tag, lines: vec![first] };
        let continues = |line: &str| split_tag(line).is_none() && line.trim() != "-" && !line.starts_with("-}");
        while let Some((_, more)) = lines.next_if(|(_, line)| continues(line)) {
            if field.lines.len() <= LINES_MAX {
                field.lines.push(more);
            }
        }
        Some(field)
    })
}

pub(crate) fn read(text: &str, default_currency: &str, builder: &mut StatementBuilder) -> Result<(), Error> {
    let (mut currency, mut is_interim) = (default_currency.to_owned(), false);
    // The line of an opening balance whose closing balance has not been seen yet.
    let mut unclosed = None;
    let mut fields = fields(text).peekable();
    while let Some(field) = fields.next() {
        match field.tag {
            "34F" => is_interim = true,
            "60" | "60F" | "60M" => {
                is_interim = false;
                if let Some(line) = unclosed.replace(field.line) {
                    builder.add(line, Err(EntryError::CutOff))?;
                }
                let code = field.first_line().get(7..10).and_then(|code| amounts::currency(code, default_currency));
                currency = code.unwrap_or(currency);
                builder.continue_in_new_part();
                builder.add_opening(balance(field.first_line()));
            }
            "62" | "62F" | "62M" => {
                unclosed = None;
                builder.add_day(balance_day(field.first_line()));
                builder.add_closing(balance(field.first_line()));
            }
            "25" | "25P" => {
                // The IBAN can follow a BIC, and be followed by the currency.
                let account = field.first_line().rsplit('/').next().unwrap_or_default();
                builder.start_part();
                builder.add_account(account.trim_end_matches(default_currency));
            }
            "61" => {
                let mut details = Vec::new();
                while let Some(more) = fields.next_if(|next| matches!(next.tag, "86" | "NS")) {
                    if details.len() <= LINES_MAX {
                        details.extend(more.lines);
                    }
                }
                if is_interim {
                    builder.add(field.line, Ok(Entry::Pending))?;
                } else {
                    builder.add_day(StatementLine::parse(field.first_line()).map(|line| line.booked));
                    builder.add(field.line, entry(&field, &details, &currency))?;
                }
            }
            _ => {}
        }
    }
    unclosed.map_or(Ok(()), |line| builder.add(line, Err(EntryError::CutOff)))
}

fn balance_day(field: &str) -> Option<Date> {
    dates::parse(&format!("20{}", field.get(1..7)?), DateOrder::DayFirst)
}

/// Fields 60 and 62 have `C` or `D`, the day, the currency and the amount.
fn balance(field: &str) -> Option<Balance> {
    let sign = if field.starts_with('D') { -1 } else { 1 };
    Some(Balance { day: balance_day(field)?, amount: sign * amounts::parse_number(field.get(10..)?, ',')? })
}

/// The first line of field 61.
struct StatementLine<'a> {
    value_date: Date,
    booked: Date,
    /// It starts with `C` for a credit, `D` for a debit, and `RC` or `RD` for their reversals.
    mark: &'a str,
    amount: Millionths,
    /// The transaction type, the customer's reference and, after `//`, the bank's.
    rest: &'a str,
}

impl<'a> StatementLine<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let (date, rest) = line.split_at_checked(6)?;
        let (year, month, day) = (date.get(..2)?, date.get(2..4)?, date.get(4..)?);
        let value_date_on = |day| dates::parse(&format!("{day}.{month}.{year}"), DateOrder::DayFirst);
        // Banks that count 30 days in every month give interest a value date of 30 February.
        let value_date = value_date_on(day).or_else(|| value_date_on("28").filter(|_| matches!(day, "29" | "30")))?;
        let (entry_date, rest) = rest.split_at(rest.find(|c: char| c.is_ascii_alphabetic())?);
        let booked = match entry_date.trim() {
            "" => value_date,
            digits => dates::nearest(digits.get(..2)?.parse().ok()?, digits.get(2..)?, value_date)?,
        };
        // The mark can be followed by the last letter of the currency, so "CR" is a credit and "RC" its reversal.
        let (mark, rest) = rest.split_at(rest.find(|c: char| c.is_ascii_digit() || c == ',')?);
        let (amount, rest) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit() && !",.".contains(c))?);
        let amount =
            amounts::parse_number(&amount.replace('.', ","), ',').filter(|_| amount.matches([',', '.']).count() < 2)?;
        let is_mark = ["C", "D", "RC", "RD"].iter().any(|known| mark.starts_with(known)) && !mark.contains('-');
        is_mark.then_some(Self { value_date, booked, mark, amount, rest })
    }
}

fn entry(field: &Field, details: &[&str], currency: &str) -> ParsedEntry {
    let first = field.first_line();
    // Some exports wrap this line too.
    let unwrapped: String = field.lines.iter().take(2).map(|line| line.trim()).collect();
    let line = StatementLine::parse(first)
        .or_else(|| StatementLine::parse(&unwrapped))
        .ok_or_else(|| EntryError::NotAStatementLine(quoted(first)))?;
    let Details { payer, iban, mut text, mut other_fields, is_return } = Details::parse(details);
    if line.mark.starts_with('D') {
        return Ok(Entry::Debit);
    }
    if field.lines.len().max(details.len()) > LINES_MAX {
        return Err(EntryError::TextTooLong);
    }
    // RTI is SWIFT's transaction type for a returned item.
    let is_returned = line.mark.starts_with("RD") || is_return || line.rest.get(1..4) == Some("RTI");
    let doubt =
        if line.mark.starts_with("RC") { Some(Doubt::Reversal) } else { is_returned.then_some(Doubt::Returned) };
    let references = line.rest.get(4..).unwrap_or_default();
    let (customer_reference, bank_reference) = references.split_once("//").unwrap_or((references, ""));
    let remark = field.lines.get(1..).unwrap_or_default().join(" ");
    if text.trim().is_empty() {
        text.clone_from(&remark);
    }
    other_fields.extend([customer_reference.to_owned(), remark]);
    Ok(Entry::Credit(Box::new(RawPayment {
        booked: line.booked,
        amount: line.amount,
        currency: currency.to_owned(),
        payer,
        iban,
        text,
        other_fields,
        supplement: Supplement {
            value_date: Some(line.value_date),
            bank_reference: bank_reference.to_owned(),
            doubt,
            ..Supplement::default()
        },
    })))
}
