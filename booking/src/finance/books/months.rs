//! Closing a month. A closed month never changes: its record keeps the figures and the names that its journal shows,
//! and a posting that is dated within it counts at the start of the next month instead.
//!
//! The figures take too long to calculate in a command, so the command brings them (see `month_report`). The rule makes
//! sure that no posting has been added to the month since.

use std::fmt;
use std::ops::Range;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CloseMonth, text};
use crate::finance::books::month_report::MonthReport;
use crate::finance::books::require_organization;
use crate::ids::OrganizationId;
use crate::limits::{self, DAY_MS};
use crate::state::{Context, State};

/// A calendar month, counted from January of the year 0. It is written as `2026-12`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Month(pub u32);

impl Month {
    pub const fn year(self) -> u32 {
        self.0 / 12
    }

    /// From 1 to 12.
    pub const fn number(self) -> u32 {
        self.0 % 12 + 1
    }

    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

impl fmt::Display for Month {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}", self.year(), self.number())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("expected a month such as 2026-12")]
pub struct ParseMonthError;

impl FromStr for Month {
    type Err = ParseMonthError;

    fn from_str(text: &str) -> Result<Self, ParseMonthError> {
        let (year, number) = text.split_once('-').ok_or(ParseMonthError)?;
        let year = year.parse::<u32>().ok().filter(|year| (1971..9999).contains(year));
        let number = number.parse::<u32>().ok().filter(|number| (1..=12).contains(number));
        let month = year.zip(number).map(|(year, number)| Self(year * 12 + number - 1));
        month.filter(|month| month.to_string() == text).ok_or(ParseMonthError)
    }
}

/// A month with its bounds. This crate has no time zone data, so the caller works them out.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MonthPeriod {
    pub month: Month,
    pub zone: Box<str>,
    pub starts_at_ms: u64,
    /// The start of the next month.
    pub ends_at_ms: u64,
}

impl MonthPeriod {
    pub const fn time_ms(&self) -> Range<u64> {
        self.starts_at_ms..self.ends_at_ms
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClosedMonth {
    pub report: MonthReport,
    pub closed_at_ms: u64,
    /// The name of the person who closed the month.
    pub by: Box<str>,
}

pub(crate) fn close(state: &mut State, cx: &mut Context, actor: Actor, c: &CloseMonth) -> Result<(), Rejection> {
    let CloseMonth { organization, report } = c;
    let (organization, period) = (*organization, &report.period);
    require_organization(state, organization)?;
    text::at_most("time_zone", &period.zone, limits::LABEL_CHARS_MAX)?;
    text::at_most("gap_reason", report.checks.gap_reason.as_deref().unwrap_or_default(), limits::REASON_CHARS_MAX)?;
    text::between("days", period.ends_at_ms.saturating_sub(period.starts_at_ms) / DAY_MS, 26, 33)?;
    if report.len() > limits::MONTH_ROWS_MAX {
        return Err(text::too_many("performances, people and payouts in a month", limits::MONTH_ROWS_MAX));
    }
    if cx.now_ms < period.ends_at_ms {
        return Err(Conflict::MonthNotOver.into());
    }
    let last = state.last_closed_month(organization).map(|last| &last.report.period);
    if last.is_some_and(|last| (last.month.next(), last.ends_at_ms) != (period.month, period.starts_at_ms)) {
        return Err(Conflict::MonthOutOfOrder.into());
    }
    if state.tills_open_before(organization, period.ends_at_ms) > 0 {
        return Err(Conflict::MonthHasOpenTills.into());
    }
    // Removing the example removes its postings.
    if state.example(organization).is_some() {
        return Err(Conflict::MonthHasExample.into());
    }
    let unclosed = state.closed_until_ms(organization)..period.ends_at_ms;
    if state.count_postings(organization, unclosed) != report.checks.entries + report.checks.earlier_entries {
        return Err(Conflict::MonthChanged.into());
    }
    let by = state.actor_name(actor).unwrap_or_default().into();
    let closed = ClosedMonth { report: report.clone(), closed_at_ms: cx.now_ms, by };
    state.books.months.insert(&mut cx.journal, (organization, period.month), Arc::new(closed));
    Ok(())
}

impl State {
    pub fn closed_month(&self, organization: OrganizationId, month: Month) -> Option<&Arc<ClosedMonth>> {
        self.books.months.get(&(organization, month))
    }

    /// The closed months of an organization, oldest first.
    pub fn closed_months(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<ClosedMonth>> {
        self.books.months.range((organization, Month(0))..(organization, Month(u32::MAX))).map(|(_, month)| month)
    }

    pub fn last_closed_month(&self, organization: OrganizationId) -> Option<&Arc<ClosedMonth>> {
        self.closed_months(organization).next_back()
    }

    /// The time before which nothing can be posted; 0 if no month is closed.
    pub fn closed_until_ms(&self, organization: OrganizationId) -> u64 {
        self.last_closed_month(organization).map_or(0, |last| last.report.period.ends_at_ms)
    }

    /// How many of the open tills were opened before a time.
    pub fn tills_open_before(&self, organization: OrganizationId, end_ms: u64) -> u32 {
        self.open_tills(organization).filter(|till| till.opened_at_ms < end_ms).count() as u32
    }
}
