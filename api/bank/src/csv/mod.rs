//! Interprets the lines of a bank's CSV export. There is no list of banks: columns are recognised by their names
//! (`vocabulary`, `header`), and date and number formats are detected from the whole file (`conventions`). `records`
//! splits the text, `balances` follows the running balance, `guessing` judges columns by their values, and `preview`
//! describes them for staff.

mod balances;
mod conventions;
mod guessing;
mod header;
mod preview;
mod records;
mod vocabulary;

use self::conventions::Conventions;
use self::header::{Header, TableStart};
use self::records::{Record, is_blank};
pub(crate) use self::vocabulary::is_return;
use crate::amounts::{self, Millionths, RawAmount};
use crate::decoding::{ADVICE, LineCounter};
use crate::entry_error::EntryError;
use crate::statement_builder::{Entry, ParsedEntry, RawPayment, StatementBuilder, Supplement, excerpt, quoted};
use crate::{Balance, Choices, Columns, CurrencySource, Date, Doubt, Error, Notice, Role, SkipCause, dates};

struct Table<'a> {
    header: Header,
    conventions: Conventions,
    separator: char,
    /// The currency for lines that do not name one.
    currency: &'a str,
    currency_source: Option<CurrencySource>,
    /// The number of the last line that has a date, or 0 if there is none.
    last_dated_line: usize,
    /// The line number of the last record, if the file does not end with a line break and so may be truncated.
    unterminated_line: Option<usize>,
}

/// An entry, or why the line is not one.
type ParsedLine = Result<ParsedEntry, SkipCause>;

pub(crate) fn read(
    text: &str,
    default_currency: &str,
    choices: &Choices,
    builder: &mut StatementBuilder,
) -> Result<(), Error> {
    let start = header::find(text, default_currency).or_else(|| preview::find_by_values(text, default_currency));
    let TableStart { mut header, mut splitter, position, currency } =
        start.ok_or_else(|| Error::new(format!("No line of this file has both a date and an amount: {ADVICE}.")))?;
    let mut records = splitter.read_all(text, position, header.named_width)?;
    let recognised = header.clone();
    if let Some(mapping) = &choices.mapping {
        header.apply(mapping, default_currency);
    }
    if !header.is_complete() {
        return Err(unknown_columns(&header, preview::describe(&header, splitter.separator, &records)));
    }
    let currency =
        header.currency().or(currency.as_deref()).or(header.balance_currency()).unwrap_or(default_currency).to_owned();
    let is_other_table = |record: &Record| {
        !header.is_dated(record)
            && Header::parse(record, default_currency).is_some_and(|other| !other.is_same_table(&recognised))
    };
    let other_table = records.iter().position(is_other_table).and_then(|at| records.drain(at..).next());
    join_unquoted_text(&header, splitter.separator, &mut records);
    let guesses =
        if choices.mapping.is_none() { guessing::refine(&mut header, &records, &currency) } else { Vec::new() };
    let columns = preview::describe(&header, splitter.separator, &records);
    let conventions = Conventions::detect(&header, &records, &currency, choices.date_order)?;
    builder.add_unsigned(&conventions.unsigned_lines);
    for notice in guesses.into_iter().chain(column_notices(&header, &conventions, &records, &currency)) {
        builder.notice(notice);
    }
    skip_titles(text.get(..position).unwrap_or_default(), columns.has_header, builder);
    builder.set_columns(columns);
    if let Some(index) = (0..header.named_width).find(|index| vocabulary::is_own_account(header.name(*index))) {
        records
            .iter()
            .filter(|record| header.is_dated(record))
            .for_each(|record| builder.add_account(record.cell(index)));
    }
    let table = Table {
        conventions,
        separator: splitter.separator,
        currency: &currency,
        currency_source: choices.currency_source,
        last_dated_line: records.iter().rfind(|record| header.is_dated(record)).map_or(0, |record| record.line),
        unterminated_line: records.last().map(|record| record.line).filter(|_| !text.ends_with(['\r', '\n'])),
        header,
    };
    let mut rest = records.as_slice();
    while let Some((record, following)) = rest.split_first() {
        rest = table.add_entry(record, following, builder)?;
    }
    let runs = balances::runs(&records.iter().filter_map(|record| table.step(record)).collect::<Vec<_>>());
    if table.conventions.unsigned_lines.is_empty() {
        builder.split_part(&runs);
    } else if let [(_, closing)] = runs[..] {
        // The direction of the oldest entry is unknown, and so is the balance before that entry.
        builder.add_closing(Some(closing));
    }
    other_table.map_or(Ok(()), |record| builder.add(record.line, Err(EntryError::OtherTable)))
}

fn unknown_columns(header: &Header, columns: Columns) -> Error {
    let missing = match (
        header.has(Role::Date) || header.has(Role::ValueDate),
        header.has(Role::Amount) || header.has(Role::Credit),
    ) {
        (true, _) => "the amount",
        (_, true) => "the date",
        _ => "the date and which the amount",
    };
    let cause = if columns.has_header {
        "Not all column names in this file are known"
    } else {
        "This file has no column names"
    };
    Error { sentence: format!("{cause}: say which column holds {missing}, or {ADVICE}."), columns: Some(columns) }
}

fn column_notices(header: &Header, conventions: &Conventions, records: &[Record], currency: &str) -> Vec<Notice> {
    let entries = || records.iter().filter(|record| header.is_dated(record));
    let is_unused = |index: &usize| {
        let mut cells = records.iter().map(|record| record.cell(*index));
        header.used_role(*index).is_none() && cells.any(|cell| !is_blank(cell) && cell != header.name(*index))
    };
    let unused = (0..header.width.min(crate::COLUMNS_MAX)).filter(is_unused);
    let is_unsigned =
        entries().nth(1).is_some() && !header.has(Role::Direction) && !guessing::is_signed(header, records, currency);
    let unused = unused.map(|index| Notice::UnusedColumn { index, name: excerpt(header.name(index)) });
    let signs = if conventions.debit_lines.is_some() { Notice::DebitsByBalance } else { Notice::UnsignedAmounts };
    is_unsigned.then_some(signs).into_iter().chain(conventions.date_notice.clone()).chain(unused).collect()
}

/// Reports the lines of `preamble`, except for the header at its end.
fn skip_titles(preamble: &str, has_header: bool, builder: &mut StatementBuilder) {
    let mut titles: Vec<_> = header::filled_lines(preamble).collect();
    titles.truncate(titles.len().saturating_sub(has_header.into()));
    let mut lines = LineCounter::new(preamble);
    for (end, title) in titles.into_iter().filter(|(_, title)| title.contains(char::is_alphanumeric)) {
        builder.skip(lines.line_at(end - title.len()), SkipCause::Title, title);
        let cells = title.split([';', ',', '\t', '"', ':', '/']);
        cells.filter(|cell| crate::iban(cell).is_ok()).for_each(|cell| builder.add_account(cell));
    }
}

/// Repairs lines whose last column is a text with unquoted separators. This is only safe if no other text comes before
/// the amount, since a separator in that one would shift the amount.
fn join_unquoted_text(header: &Header, separator: char, records: &mut [Record]) {
    let last = header.named_width.saturating_sub(1);
    let indexes = |roles: &[Role]| roles.iter().flat_map(|role| header.indexes(*role)).collect::<Vec<_>>();
    let amounts = indexes(&[Role::Amount, Role::Credit, Role::Debit]);
    let texts = indexes(&[Role::Text, Role::Payer]);
    if !texts.contains(&last) || texts.iter().min() < amounts.iter().max() {
        return;
    }
    for record in records.iter_mut().filter(|record| record.width() > header.named_width) {
        // The extra cell may instead come from an unquoted "45,50" or "1,200.00".
        let is_split = |index: &usize| {
            let next = record.cell(index + 1);
            !record.cell(*index).is_empty()
                && !record.cell(*index).contains('.')
                && next.starts_with(|c: char| c.is_ascii_digit())
        };
        if separator != ',' || !amounts.iter().any(is_split) {
            record.join_from(last, separator);
        }
    }
}

/// The cells of a continuation line, except those that repeat the line of its entry.
fn continued_text(entry: &Record, continuation: &Record) -> String {
    let cells = continuation.cells().enumerate().filter(|(index, cell)| !is_blank(cell) && *cell != entry.cell(*index));
    cells.flat_map(|(_, cell)| [" ", cell]).collect()
}

impl Table<'_> {
    /// The balances before and after an entry.
    fn step(&self, record: &Record) -> Option<(Balance, Balance)> {
        let day = self.header.booked(record, self.conventions.date_order)?;
        let has_balance = !is_blank(self.header.cell(record, Role::Balance));
        let after = self.parse_amount(record, Role::Balance).ok().filter(|_| has_balance)?;
        let debit = if self.header.has(Role::Credit) { self.parse_amount(record, Role::Debit).ok()?.abs() } else { 0 };
        Some((Balance { day, amount: after - self.amount(record).ok()? + debit }, Balance { day, amount: after }))
    }

    fn is_batch_item(&self, record: &Record) -> bool {
        !is_blank(self.header.cell(record, Role::BatchItemAmount)) && self.header.amounts(record).next().is_none()
    }

    /// Whether a line only continues the text of the `entry` above it.
    fn is_continuation(&self, entry: &Record, record: &Record) -> bool {
        let header = &self.header;
        if header.amounts(record).next().is_some()
            || !is_blank(header.cell(record, Role::Balance))
            || self.is_batch_item(record)
            || record.cells().any(vocabulary::is_balance)
            || record.has_swallowed_lines(self.separator, header.named_width)
        {
            return false;
        }
        if header.dates(record).any(dates::is_date) {
            // UBS repeats an entry's dates and its number in each of its lines.
            let reference = header.cell(record, Role::BankReference);
            return !is_blank(reference) && reference == header.cell(entry, Role::BankReference);
        }
        if header.dates(record).all(is_blank) {
            let is_footer = record.line > self.last_dated_line && !record.cell(0).is_empty();
            return !is_footer || !self.words(record).is_empty();
        }
        // Some banks add a column to their entries but not to the lines below, whose text then stands under the date.
        !header.starts_with_date() && record.cells().filter(|cell| !is_blank(cell)).count() == 1
    }

    fn unknown_status(&self, record: &Record) -> Option<String> {
        let index = self.header.column_index(Role::Status)?;
        vocabulary::is_unknown_status(self.header.name(index), record.cell(index)).then(|| excerpt(record.cell(index)))
    }

    /// Adds the entry that begins with `record`, and returns the lines after those that belong to it.
    fn add_entry<'r>(
        &self,
        record: &Record,
        following: &'r [Record],
        builder: &mut StatementBuilder,
    ) -> Result<&'r [Record], Error> {
        let parsed = match self.parse_record(record) {
            Ok(parsed) => parsed,
            Err(cause) => {
                builder.skip(record.line, cause, &record.summary());
                return Ok(following);
            }
        };
        let is_detail = |next: &&Record| self.is_batch_item(next) || self.is_continuation(record, next);
        let count = following.iter().take_while(is_detail).count();
        let (details, rest) = following.split_at(count);
        let unknown_status = self.unknown_status(record);
        if matches!(parsed, Ok(Entry::Credit(_) | Entry::Debit)) && unknown_status.is_none() {
            builder.add_day(self.header.booked(record, self.conventions.date_order));
        }
        let Ok(Entry::Credit(mut payment)) = parsed else {
            return builder.add(record.line, parsed).map(|()| rest);
        };
        if let Some(notice) = self.conflicting_currency(record) {
            builder.notice(notice);
        }
        if let Some(status) = unknown_status {
            builder.notice(Notice::UnknownStatus { line: record.line, status });
            return builder.add(record.line, Ok(Entry::Pending)).map(|()| rest);
        }
        let items: Vec<&[Record]> = details.chunk_by(|_, next| !self.is_batch_item(next)).collect();
        let items: Vec<_> = items
            .into_iter()
            .filter_map(<[Record]>::split_first)
            .filter(|(item, _)| self.is_batch_item(item))
            .collect();
        if items.len() > 1 && payment.supplement.doubt.is_none() {
            return self.add_batch(record, &payment, &items, builder).map(|()| rest);
        }
        let is_identifying =
            self.header.column_index(Role::BatchItemAmount).is_some_and(|index| self.header.is_identifying(index));
        for (position, detail) in details.iter().enumerate() {
            if is_identifying && position == 0 && self.is_batch_item(detail) {
                let (text, more) = self.texts(detail);
                payment.text.extend([" ", &text]);
                payment.supplement.text.extend([" ", &more]);
            } else if self.is_batch_item(detail) {
                payment.supplement.text.extend([" ", &self.words(detail)]);
            } else {
                payment.supplement.text.push_str(&continued_text(record, detail));
            }
        }
        builder.add(record.line, Ok(Entry::Credit(payment))).map(|()| rest)
    }

    /// Adds the individual transfers of a batch instead of their sum. Each comes with its continuation lines.
    fn add_batch(
        &self,
        record: &Record,
        batch: &RawPayment,
        items: &[(&Record, &[Record])],
        builder: &mut StatementBuilder,
    ) -> Result<(), Error> {
        let amounts: Result<Vec<_>, _> =
            items.iter().map(|(item, _)| self.parse_amount(item, Role::BatchItemAmount)).collect();
        let Some(amounts) = amounts.ok().filter(|amounts| amounts.iter().sum::<Millionths>() == batch.amount) else {
            let mut whole = batch.clone();
            whole.supplement.doubt = Some(Doubt::UnevenBatch);
            whole.supplement.text.extend(items.iter().map(|(item, _)| continued_text(record, item)));
            return builder.add(record.line, Ok(Entry::Credit(whole.into())));
        };
        items.iter().zip(amounts).try_for_each(|((item, continuation), amount)| {
            let mut payment = self.payment(item, batch.booked, amount, batch.currency.clone());
            payment.supplement.batch_amount = Some(batch.amount);
            payment.supplement.value_date = payment.supplement.value_date.or(batch.supplement.value_date);
            payment.supplement.text.extend(continuation.iter().map(|more| continued_text(record, more)));
            builder.add(item.line, Ok(Entry::Credit(payment.into())))
        })
    }

    fn parse_record(&self, record: &Record) -> ParsedLine {
        if record.has_swallowed_lines(self.separator, self.header.named_width) {
            return Ok(Err(EntryError::OpenQuote));
        }
        let Some(booked) = self.header.booked(record, self.conventions.date_order) else {
            return self.parse_undated(record, self.header.date_cell(record));
        };
        if self.header.cell(record, Role::Payer).is_empty() && record.cells().any(vocabulary::is_balance) {
            return Err(SkipCause::Balance);
        }
        // An unquoted separator in a text could shift a debit into the credit column.
        let is_padded = record.width() == self.header.width
            && self.header.width > self.header.named_width + 1
            && record.cells().skip(self.header.named_width).all(str::is_empty);
        let is_wide = !is_padded && record.width() > self.header.named_width.max(self.conventions.width);
        if is_wide || record.cells().skip(self.header.width).any(|cell| !cell.is_empty()) {
            return Ok(Err(EntryError::TooManyCells));
        }
        if Some(record.line) == self.unterminated_line && record.width() < self.conventions.width {
            return Ok(Err(EntryError::Truncated));
        }
        if vocabulary::is_not_booked(self.header.cell(record, Role::Status)) {
            return Ok(Ok(Entry::Pending));
        }
        if self.header.amounts(record).next().is_none() {
            // Tables with separate credit and debit columns leave both empty in a line that has only a balance or a
            // note.
            return if self.header.has(Role::Credit) {
                Err(SkipCause::Note)
            } else {
                Ok(Err(EntryError::LineWithoutAmount))
            };
        }
        Ok(self.entry(record, booked))
    }

    fn parse_undated(&self, record: &Record, date_cell: &str) -> ParsedLine {
        let is_amount = |cell| RawAmount::parse(cell, self.currency).is_some();
        if !self.header.amounts(record).any(is_amount) {
            // Report an entry whose cells are shifted, or that uses another separator, instead of dropping it silently.
            let is_entry = record.line < self.last_dated_line && date_cell.starts_with(|c: char| c.is_ascii_digit());
            return if is_entry {
                Ok(Err(EntryError::Misaligned))
            } else if record.cells().eq(&self.header.names) {
                Err(SkipCause::RepeatedHeader)
            } else if record.cells().any(vocabulary::is_sum) {
                Err(SkipCause::Balance)
            } else {
                Err(SkipCause::Note)
            };
        }
        let has_only_value_date = date_cell.is_empty() && self.header.dates(record).any(dates::is_date);
        if has_only_value_date
            || vocabulary::is_not_booked(date_cell)
            || vocabulary::is_not_booked(self.header.cell(record, Role::Status))
        {
            return Ok(Ok(Entry::Pending));
        }
        if date_cell.starts_with(|c: char| c.is_ascii_digit()) {
            let lacks_year = dates::is_date(&format!("{date_cell} 2000"));
            let cause = if lacks_year { EntryError::NoYear } else { EntryError::NotADate };
            return Ok(Err(cause(quoted(date_cell))));
        }
        let is_bare = self.words(record).is_empty();
        let has_both_sides = [Role::Credit, Role::Debit].iter().all(|role| is_amount(self.header.cell(record, *role)));
        let is_sum =
            record.cells().any(vocabulary::is_sum) || is_bare && (has_both_sides || record.line > self.last_dated_line);
        if is_sum { Err(SkipCause::Balance) } else { Ok(Err(EntryError::LineWithoutDate)) }
    }

    /// Parses the amount in the column with this role. An empty cell is zero.
    fn parse_amount(&self, record: &Record, role: Role) -> Result<Millionths, EntryError> {
        let cell = self.header.cell(record, role);
        if is_blank(cell) {
            return Ok(0);
        }
        let raw = RawAmount::parse(cell, self.currency);
        let value = |separator| raw.as_ref()?.value(separator);
        value(self.conventions.decimal_separator).ok_or_else(|| match value(Some('.')) {
            Some(_) => EntryError::UnclearSeparator(quoted(cell)),
            None => EntryError::NotAnAmount(quoted(cell)),
        })
    }

    /// The amount received, which is zero or negative for a debit.
    fn amount(&self, record: &Record) -> Result<Millionths, EntryError> {
        if self.header.has(Role::Credit) {
            return match (self.parse_amount(record, Role::Credit)?, self.parse_amount(record, Role::Debit)) {
                (0, Ok(0)) if self.parse_amount(record, Role::Amount)? > 0 => Err(EntryError::NeitherCreditNorDebit),
                (credit @ ..=0, _) | (credit, Ok(0)) => Ok(credit),
                _ => Err(EntryError::CreditAndDebit),
            };
        }
        let amount = self.parse_amount(record, Role::Amount)?;
        if self.conventions.debit_lines.as_ref().is_some_and(|lines| lines.contains(&record.line)) {
            return Ok(-amount);
        }
        let Some(direction) = self.header.column_index(Role::Direction).filter(|_| amount > 0) else {
            return Ok(amount);
        };
        let indicator = record.cell(direction);
        let is_incoming = match indicator {
            "A" | "B" if vocabulary::is_turkish_direction(self.header.name(direction)) => Some(indicator == "A"),
            // Wise's word for an exchange between the account's own currencies.
            "NEUTRAL" => Some(false),
            _ => amounts::is_incoming(indicator),
        };
        let unclear = || EntryError::UnclearDirection(quoted(indicator));
        Ok(if is_incoming.ok_or_else(unclear)? { amount } else { -amount })
    }

    /// The currency that the line's own cell or the heading of the amounts names, if there is one.
    fn column_currency(&self, record: &Record) -> Result<Option<String>, EntryError> {
        let cell = self.header.cell(record, Role::Currency);
        // "Valuta" means the currency in Dutch, but the value date in German.
        if self.header.currency().is_some() || is_blank(cell) || cell.contains(|c: char| c.is_ascii_digit()) {
            return Ok(self.header.currency().map(str::to_owned));
        }
        amounts::currency(cell, self.currency).map(Some).ok_or_else(|| EntryError::NotACurrency(quoted(cell)))
    }

    /// The currency beside the amount. A dollar sign means the column's kind of dollar.
    fn amount_currency(&self, record: &Record, column_currency: Option<&str>) -> Option<String> {
        let default_currency = column_currency.unwrap_or(self.currency);
        self.header.amounts(record).find_map(|cell| RawAmount::parse(cell, default_currency)?.currency)
    }

    fn conflicting_currency(&self, record: &Record) -> Option<Notice> {
        let in_column = self.column_currency(record).ok().flatten().filter(|_| self.currency_source.is_none())?;
        let beside_amount = self.amount_currency(record, Some(&in_column)).filter(|other| *other != in_column)?;
        Some(Notice::ConflictingCurrency { line: record.line, beside_amount, in_column })
    }

    fn currency(&self, record: &Record) -> Result<String, EntryError> {
        let in_column = self.column_currency(record);
        let named_in_column = in_column.as_ref().ok().and_then(Option::as_deref);
        let is_column_chosen = named_in_column.is_some() && self.currency_source == Some(CurrencySource::Column);
        match self.amount_currency(record, named_in_column).filter(|_| !is_column_chosen) {
            Some(currency) => Ok(currency),
            None => Ok(in_column?.unwrap_or_else(|| self.currency.to_owned())),
        }
    }

    fn entry(&self, record: &Record, booked: Date) -> ParsedEntry {
        let amount = self.amount(record)?;
        let is_return = self.has_identifying_text() && is_return(self.header.cell(record, Role::TransactionType));
        if amount <= 0 && !is_return {
            return Ok(Entry::Debit);
        }
        let unsigned = if amount == 0 { self.parse_amount(record, Role::Debit)? } else { amount }.abs();
        let mut payment = self.payment(record, booked, unsigned, self.currency(record)?);
        payment.supplement.doubt = is_return.then_some(if amount > 0 { Doubt::Returned } else { Doubt::Reversal });
        Ok(Entry::Credit(payment.into()))
    }

    fn has_identifying_text(&self) -> bool {
        self.header.indexes(Role::Text).into_iter().any(|index| self.header.is_identifying(index))
    }

    /// The part of a line's text on which its identity depends, and the remainder.
    fn texts(&self, record: &Record) -> (String, String) {
        let join = |is_identifying| {
            let indexes = self.header.indexes(Role::Text).into_iter();
            let cells =
                indexes.filter(|at| self.header.is_identifying(*at) == is_identifying).map(|at| record.cell(at));
            let mut texts: Vec<&str> = cells.filter(|cell| !cell.is_empty()).collect();
            texts.dedup();
            texts.join(" ")
        };
        let kind = || self.header.cell(record, Role::TransactionType).to_owned();
        let text = if self.has_identifying_text() { join(true) } else { kind() };
        let more = Some(join(false)).filter(|more| !text.contains(more)).unwrap_or_default();
        (text, more)
    }

    /// A line's payer and whole text.
    fn words(&self, record: &Record) -> String {
        let (text, more) = self.texts(record);
        format!("{} {text} {more}", self.header.cell(record, Role::Payer)).trim().to_owned()
    }

    fn payment(&self, record: &Record, booked: Date, amount: Millionths, currency: String) -> RawPayment {
        let cell = |role| self.header.cell(record, role).to_owned();
        let payer_identifies = self.header.column_index(Role::Payer).is_some_and(|at| self.header.is_identifying(at));
        let (text, more) = self.texts(record);
        RawPayment {
            booked,
            amount,
            currency,
            payer: if payer_identifies { cell(Role::Payer) } else { String::new() },
            iban: cell(Role::Iban),
            text,
            other_fields: record.cells().filter(|cell| !cell.is_empty()).map(str::to_owned).collect(),
            supplement: Supplement {
                value_date: dates::parse(&cell(Role::ValueDate), self.conventions.date_order),
                bank_reference: cell(Role::BankReference),
                payer: cell(Role::Payer),
                text: more,
                ..Supplement::default()
            },
        }
    }
}
