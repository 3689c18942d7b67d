//! Reads a bank's export with the organization's column mapping, and reports what was left out.

use bank::{Notice, SkipCause};
use booking::State;
use booking::finance::bank_transfers::periods::{StatementGap, StatementPeriod};
use booking::finance::bank_transfers::statements::Doubt;
use booking::ids::OrganizationId;
use documents::money::decimal_places;
use documents::time;
use jiff::tz::TimeZone;
use serde::Serialize;
use utoipa::ToSchema;

use super::charsets::{self, CharsetJson};
use super::columns::{self, ColumnsJson, RoleJson};
use super::periods::{self, StatedDays};
use super::planning::{self, Line, LineBuilder};
use super::questions::{Answers, CurrencyConflictJson, QuestionsJson};
use super::{credits, doubts};
use crate::finance::books::accounting::zone_of;
use crate::http::problem::Problem;

/// Keeps the response small when a file has many unreadable entries.
const LISTED_UNREADABLE_MAX: usize = 100;
const LISTED_WARNINGS_MAX: usize = 1_000;
/// A date that is further from today may have been misread, as `26-11-16` can be.
const LIKELY_DATES_MS: u64 = 2 * 366 * booking::limits::DAY_MS;
/// The root elements of camt.052, camt.053 and camt.054. A bank may number a transfer differently in each.
const CAMT_KINDS: [&str; 3] = ["BkToCstmrAcctRpt", "BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn"];
/// The root element is within this many bytes of the start of a file.
const HEAD_BYTES: usize = 4_096;

#[derive(Debug, Clone, Copy, Default, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankFormat)]
enum FormatJson {
    #[default]
    Camt,
    Csv,
    Mt940,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankUnreadable)]
struct UnreadableJson {
    line: usize,
    why: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankWarningKind)]
enum WarningKind {
    TitleLine,
    BalanceLine,
    HeaderLine,
    NoteLine,
    DuplicateLine,
    UnusedColumn,
    GuessedColumn,
    UnsignedAmounts,
    SkippedFile,
    DebitsByBalance,
    AmbiguousDates,
    UnknownStatus,
    /// The statement is for the account in `text`, which is not the organization's.
    OtherAccount,
    /// The line waits for a decision: see its credit's `doubt`.
    DoubtfulLine,
    /// The first credit whose date, in `text`, is far from today.
    UnlikelyDate,
    /// The line's column says the currency in `text`, and its amount another.
    ConflictingCurrency,
    /// The file consists of statements that leave out the days in `text`, such as `2026-05-08/2026-05-21`.
    Gap,
}

/// Something in the file that was left out or assumed.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankWarning)]
struct WarningJson {
    kind: WarningKind,
    /// One English sentence.
    message: String,
    /// The number of the line or column, counted from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    number: Option<usize>,
    /// The start of the line, the name of the column or file, or the value in question.
    text: String,
}

impl WarningJson {
    fn other_account(iban: &str) -> Self {
        let text = if iban.starts_with(char::is_alphabetic) { bank::grouped(iban) } else { iban.to_owned() };
        let message = format!("This statement is for the account {text}, which is not the one that buyers pay into.");
        Self { kind: WarningKind::OtherAccount, message, number: None, text }
    }

    fn gap(gap: StatementGap) -> Self {
        let first_day = credits::day(gap.first_day_ms);
        let last_day = credits::day(gap.last_day_ms);
        let message = format!("The statements in this file leave a gap from {first_day} to {last_day}.");
        Self { kind: WarningKind::Gap, message, number: None, text: format!("{first_day}/{last_day}") }
    }

    fn unlikely_date(credit: &bank::Credit) -> Self {
        let (line, text) = (credit.line, credit.booked.to_string());
        let message = format!("Line {line} was read as booked on {text}. Check the dates in this file.");
        Self { kind: WarningKind::UnlikelyDate, message, number: Some(line), text }
    }

    fn doubtful_line((doubt, credit): &(bank::Doubt, bank::Credit)) -> Self {
        let what = match doubt {
            bank::Doubt::Reversal => "reverses a credit",
            bank::Doubt::Returned => "is a payment of yours that was returned",
            bank::Doubt::UnevenBatch => "is a batch whose transfers do not add up to its amount",
        };
        let message = format!("Line {} {what}, and needs your decision.", credit.line);
        Self { kind: WarningKind::DoubtfulLine, message, number: Some(credit.line), text: credit.text.clone() }
    }
}

impl From<&Notice> for WarningJson {
    fn from(notice: &Notice) -> Self {
        let (kind, number, text) = match notice {
            Notice::SkippedLine { line, cause, text } => {
                let kind = match cause {
                    SkipCause::Title => WarningKind::TitleLine,
                    SkipCause::Balance => WarningKind::BalanceLine,
                    SkipCause::RepeatedHeader => WarningKind::HeaderLine,
                    SkipCause::Note => WarningKind::NoteLine,
                    SkipCause::Duplicate => WarningKind::DuplicateLine,
                };
                (kind, Some(*line), text.as_str())
            }
            Notice::UnusedColumn { index, name } => (WarningKind::UnusedColumn, Some(index + 1), name.as_str()),
            Notice::GuessedColumn { index, name, .. } => (WarningKind::GuessedColumn, Some(index + 1), name.as_str()),
            Notice::UnsignedAmounts => (WarningKind::UnsignedAmounts, None, ""),
            Notice::DebitsByBalance => (WarningKind::DebitsByBalance, None, ""),
            Notice::AmbiguousDates { line, text } => (WarningKind::AmbiguousDates, Some(*line), text.as_str()),
            Notice::ConflictingCurrency { line, in_column, .. } => {
                (WarningKind::ConflictingCurrency, Some(*line), in_column.as_str())
            }
            Notice::UnknownStatus { line, status } => (WarningKind::UnknownStatus, Some(*line), status.as_str()),
            Notice::SkippedFile { name, .. } => (WarningKind::SkippedFile, None, name.as_str()),
        };
        Self { kind, message: notice.to_string(), number, text: text.to_owned() }
    }
}

#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = BankImport)]
pub(crate) struct ImportJson {
    format: FormatJson,
    /// The number of credits in the file: the sum of `known`, `paid`, `short`, `to_return`, `payouts` and `unmatched`.
    credits: usize,
    /// Credits that had already been imported or recorded.
    pub(super) known: u32,
    pub(super) paid: u32,
    pub(super) short: u32,
    pub(super) to_return: u32,
    /// Payouts of the payment provider.
    pub(super) payouts: u32,
    pub(super) unmatched: u32,
    /// How many of the `unmatched` credits may repeat an earlier one, and wait for an answer.
    pub(super) uncertain: u32,
    /// The number of debits. These are skipped, as are `pending` entries.
    debits: usize,
    pending: usize,
    /// The first 100 entries that could not be read.
    unreadable: Vec<UnreadableJson>,
    unreadable_count: usize,
    /// The first 1,000 other things that were left out or assumed, skipped lines last.
    warnings: Vec<WarningJson>,
    warning_count: usize,
    /// The first day that the file covers. This and `until` are missing if it is for another account.
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<String>,
}

pub(super) struct Contents {
    /// The file's credits, oldest first.
    pub(super) lines: Vec<Line>,
    pub(super) summary: ImportJson,
    pub(super) questions: QuestionsJson,
    /// The days that the file covers, oldest first, with a gap between each two.
    pub(super) periods: Vec<StatementPeriod>,
}

pub(super) struct Reading {
    pub(super) result: Result<Contents, bank::Error>,
    pub(super) columns: Option<ColumnsJson>,
    pub(super) charset: Option<CharsetJson>,
}

fn columns_of(result: &Result<bank::Statement, bank::Error>) -> Option<&bank::Columns> {
    result.as_ref().map_or_else(bank::Error::columns, |statement| statement.columns.as_ref())
}

pub(super) fn read(
    state: &State,
    organization: OrganizationId,
    file: &[u8],
    answers: &Answers,
    now_ms: u64,
) -> Result<Reading, Problem> {
    let unknown_role = || Problem::malformed("query", "roles", "expected roles of columns, separated by commas");
    let roles = answers.roles.as_ref();
    let mapping = roles.map(|roles| columns::mapping(roles.split(',')).ok_or_else(unknown_role)).transpose()?;
    let currency = super::account_currency(state, organization).to_string();
    let decimals = |code: &str| u8::try_from(decimal_places(code.parse().ok()?)).ok();
    let read_in = |charset: Option<&str>, mapping| {
        let choices = bank::Choices {
            charset: charset.map(str::to_owned),
            mapping,
            date_order: answers.date_order(),
            currency_source: answers.currency_source(),
        };
        bank::read_with(file, &currency, &decimals, &choices)
    };
    let charset = bank::charset_sample(file).map(|sample| {
        // The key must not depend on the answer, so the headings are always read alike.
        let fingerprint = columns_of(&read_in(Some(charsets::WESTERN), None)).map_or(0, |columns| columns.fingerprint);
        CharsetJson::new(state, organization, fingerprint, &sample, answers.charset.as_deref())
    });
    let charset = charset.transpose()?;
    let read_as = |mapping| read_in(charset.as_ref().and_then(|charset| charset.chosen.as_deref()), mapping);
    let recognised = read_as(None);
    let saved = columns_of(&recognised).and_then(|columns| state.column_mapping(organization, columns.fingerprint));
    let saved = saved.filter(|saved| !saved.roles.is_empty());
    let mapping = mapping.or_else(|| columns::mapping(saved?.roles.iter().map(|role| &**role)));
    let fallback = columns_of(&recognised).cloned();
    let result = if mapping.is_some() { read_as(mapping) } else { recognised };
    let columns = columns_of(&result).or(fallback.as_ref()).map(|columns| ColumnsJson::new(columns, saved.is_some()));
    let today_ms = time::day_start_ms(time::date_of(now_ms, &zone_of(state, organization)), &TimeZone::UTC);
    let stated_days = answers.stated_days(today_ms)?;
    let mut result = result
        .map(|statement| convert(state, organization, layout(&statement, file), statement, stated_days, today_ms));
    if let Ok(Contents { lines, summary, questions, periods }) = &mut result {
        summary.debits += answers.remove_outgoing(lines, questions)?;
        summary.credits = lines.len();
        for period in periods.iter() {
            planning::separate_repeats(state, organization, period, lines);
        }
        summary.from = periods.first().map(|period| credits::day(period.first_day_ms));
        summary.until = periods.last().map(|period| credits::day(period.last_day_ms));
    }
    Ok(Reading { result, columns, charset })
}

/// Identifies the kind of export. The result is stored with each credit.
fn layout(statement: &bank::Statement, file: &[u8]) -> u64 {
    if let Some(columns) = &statement.columns {
        let roles: Vec<&str> = columns.columns.iter().map(|column| RoleJson::of(column.role).name()).collect();
        return planning::layout(&format!("csv {} {}", columns.fingerprint, roles.join(",")), false);
    }
    if statement.format == bank::Format::Mt940 {
        return planning::layout("mt940", false);
    }
    let head = String::from_utf8_lossy(file.get(..HEAD_BYTES).unwrap_or(file));
    let kind = CAMT_KINDS.into_iter().find(|kind| head.contains(kind));
    planning::layout(kind.unwrap_or("camt"), kind.is_some())
}

const fn stored_doubt(doubt: bank::Doubt) -> Doubt {
    match doubt {
        bank::Doubt::Reversal => Doubt::Reversal,
        bank::Doubt::Returned => Doubt::Returned,
        bank::Doubt::UnevenBatch => Doubt::UnevenBatch,
    }
}

fn convert(
    state: &State,
    organization: OrganizationId,
    layout: u64,
    statement: bank::Statement,
    stated_days: StatedDays,
    today_ms: u64,
) -> Contents {
    let is_own = |iban: &String| {
        state.bank_account(organization).is_none_or(|account| bank::may_be_account(&account.iban, iban))
    };
    let periods = periods::covered(&statement, is_own, stated_days, today_ms);
    let gaps = periods.array_windows().filter_map(|[earlier, later]| earlier.gap_before(later));
    let bank::Statement { format, credits, doubtful, accounts, debits, pending, unreadable, mut notices, .. } =
        statement;
    let zone = zone_of(state, organization);
    notices.sort_by_key(|notice| matches!(notice, Notice::SkippedLine { .. }));
    let others = accounts.iter().filter(|iban| !is_own(iban));
    let is_far = |day_ms: u64| day_ms.abs_diff(state.now_ms()) > LIKELY_DATES_MS;
    let unlikely = credits.iter().find(|credit| planning::day_ms(credit.booked).is_some_and(is_far));
    let warning_count = others.clone().count()
        + gaps.clone().count()
        + usize::from(unlikely.is_some())
        + doubtful.len()
        + notices.len();
    let warnings =
        others.map(|iban| WarningJson::other_account(iban)).chain(doubtful.iter().map(WarningJson::doubtful_line));
    let warnings = warnings
        .chain(gaps.map(WarningJson::gap))
        .chain(unlikely.map(WarningJson::unlikely_date))
        .chain(notices.iter().map(WarningJson::from))
        .take(LISTED_WARNINGS_MAX)
        .collect();
    let doubtful = doubtful.into_iter().map(|(doubt, credit)| (credit, Some(stored_doubt(doubt))));
    let mut credits: Vec<_> = credits.into_iter().map(|credit| (credit, None)).chain(doubtful).collect();
    // Oldest first, so that if two late transfers compete for the same seats, the earlier one wins.
    credits.sort_by_key(|(credit, _)| credit.booked);
    let mut unreadable: Vec<UnreadableJson> =
        unreadable.into_iter().map(|entry| UnreadableJson { line: entry.line, why: entry.reason }).collect();
    let (mut builder, mut lines) = (LineBuilder::new(organization, layout, zone), Vec::new());
    for (credit, doubt) in credits {
        let number = credit.line;
        match builder.line(credit, doubt) {
            Some(line) => lines.push(line),
            None => unreadable
                .push(UnreadableJson { line: number, why: "The amount is more than any order can cost.".into() }),
        }
    }
    doubts::mark_reversed(&mut lines);
    let unsigned = lines.iter().filter(|line| statement.unsigned_lines.contains(&line.number));
    let questions = QuestionsJson {
        unsigned_lines: unsigned.map(|line| line.number).collect(),
        conflicting_currency: notices.iter().find_map(|notice| {
            let Notice::ConflictingCurrency { line, beside_amount, in_column } = notice else { return None };
            Some(CurrencyConflictJson { line: *line, amount: beside_amount.clone(), column: in_column.clone() })
        }),
        ambiguous_date: notices
            .into_iter()
            .find_map(|notice| if let Notice::AmbiguousDates { text, .. } = notice { Some(text) } else { None }),
    };
    let unreadable_count = unreadable.len();
    unreadable.truncate(LISTED_UNREADABLE_MAX);
    let summary = ImportJson {
        format: match format {
            bank::Format::Camt => FormatJson::Camt,
            bank::Format::Csv => FormatJson::Csv,
            bank::Format::Mt940 => FormatJson::Mt940,
        },
        debits,
        pending,
        unreadable,
        unreadable_count,
        warnings,
        warning_count,
        ..ImportJson::default()
    };
    Contents { lines, summary, questions, periods }
}
