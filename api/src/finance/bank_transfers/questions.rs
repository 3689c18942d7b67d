//! What staff must say before a statement is booked, because the file does not: which way the money went, whether the
//! day or the month comes first, and which of two currencies is meant.

use documents::time;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::periods::StatedDays;
use super::planning::Line;
use crate::http::problem::{Kind, Problem};

#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankDateOrder)]
pub(crate) enum DateOrderJson {
    DayFirst,
    MonthFirst,
}

#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankCurrencySource)]
pub(crate) enum CurrencySourceJson {
    Amount,
    Column,
}

/// A line that names two currencies.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCurrencyConflict)]
pub(super) struct CurrencyConflictJson {
    pub(super) line: usize,
    /// The currency of the sign or code beside the amount.
    pub(super) amount: String,
    /// The currency in the line's own column, or in the heading of the amounts.
    pub(super) column: String,
}

#[derive(Debug, Default, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Answers {
    /// For a file whose preview has a `charset`, such as `windows-1252`. An import remembers it for this bank.
    pub(super) charset: Option<String>,
    /// A column mapping in place of the saved one: a `BankColumnRole` for each column, separated by commas
    pub(super) roles: Option<String>,
    /// Those of the `unsigned_lines` whose money left the account, separated by commas, or `none`
    outgoing: Option<String>,
    /// For a file with an `ambiguous_date`
    #[param(inline)]
    date_order: Option<DateOrderJson>,
    /// For a file with a `conflicting_currency`: which of the two counts
    #[param(inline)]
    currency_from: Option<CurrencySourceJson>,
    /// The first day that the file covers, if that is before its first entry
    #[param(format = Date)]
    from: Option<String>,
    /// The last day that it covers, if that is after its last entry
    #[param(format = Date)]
    until: Option<String>,
}

/// What the file leaves open. It is imported only when all of this is answered.
#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = BankQuestions)]
pub(super) struct QuestionsJson {
    /// The lines that could be money in or money out. Answer with `outgoing`.
    pub(super) unsigned_lines: Vec<usize>,
    /// A date that could have the day or the month first. Answer with `date_order`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) ambiguous_date: Option<String>,
    /// The first line that names two currencies. Answer with `currency_from`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) conflicting_currency: Option<CurrencyConflictJson>,
}

impl Answers {
    pub(super) fn date_order(&self) -> Option<bank::DateOrder> {
        self.date_order.map(|order| match order {
            DateOrderJson::DayFirst => bank::DateOrder::DayFirst,
            DateOrderJson::MonthFirst => bank::DateOrder::MonthFirst,
        })
    }

    pub(super) fn currency_source(&self) -> Option<bank::CurrencySource> {
        self.currency_from.map(|source| match source {
            CurrencySourceJson::Amount => bank::CurrencySource::Amount,
            CurrencySourceJson::Column => bank::CurrencySource::Column,
        })
    }

    /// Removes the lines that staff have called outgoing, and returns how many they are.
    pub(super) fn remove_outgoing(&self, lines: &mut Vec<Line>, questions: &QuestionsJson) -> Result<usize, Problem> {
        let Some(list) = self.outgoing.as_deref().filter(|list| *list != "none") else { return Ok(0) };
        let number = |text: &str| text.parse().ok().filter(|line| questions.unsigned_lines.contains(line));
        let outgoing: Option<Vec<usize>> = list.split(',').map(number).collect();
        let outgoing = outgoing.ok_or_else(|| {
            Problem::malformed("query", "outgoing", "expected none, or some of `unsigned_lines` separated by commas")
        })?;
        let before = lines.len();
        lines.retain(|line| !outgoing.contains(&line.number));
        if before - lines.len() > outgoing.len() {
            return Err(Kind::RuleViolated.detail("several files of the archive have such a line: unpack it first"));
        }
        Ok(before - lines.len())
    }

    pub(super) fn check(&self, questions: &QuestionsJson) -> Result<(), Problem> {
        let detail = if let Some(date) = &questions.ambiguous_date {
            format!("\"{date}\" could have the day or the month first: send `date_order=day_first` or `month_first`")
        } else if let Some(CurrencyConflictJson { line, amount, column }) = &questions.conflicting_currency {
            format!(
                "line {line} has {amount} beside its amount but {column} in its column: send `currency_from=amount` or \
                 `column`"
            )
        } else if !questions.unsigned_lines.is_empty() && self.outgoing.is_none() {
            "the amounts have no signs: send `outgoing=none`, or the lines whose money left the account".to_owned()
        } else {
            return Ok(());
        };
        Err(Kind::Conflict.detail(detail).with_reason("statement-in-doubt"))
    }

    /// The days that staff say the file covers, but not beyond today.
    pub(super) fn stated_days(&self, today_ms: u64) -> Result<StatedDays, Problem> {
        let day_ms = |name: &'static str, text: &Option<String>| {
            let day = text.as_deref().map(str::parse::<Date>).transpose();
            let day = day.map_err(|_| Problem::malformed("query", name, "expected a day such as 2026-12-31"))?;
            Ok::<_, Problem>(day.map(|day| time::day_start_ms(day, &TimeZone::UTC).min(today_ms)))
        };
        Ok(StatedDays { from_ms: day_ms("from", &self.from)?, until_ms: day_ms("until", &self.until)? })
    }
}
