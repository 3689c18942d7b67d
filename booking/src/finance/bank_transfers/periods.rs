//! The days that the imported statements cover, and the gaps between them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::command::RecordStatementEnd;
use crate::command::rejection::Rejection;
use crate::finance::books::require_organization;
use crate::ids::OrganizationId;
use crate::limits::DAY_MS;
use crate::state::{Context, State};

/// Older periods are forgotten. This is four years of daily statements.
const PERIODS_MAX: usize = 1_000;

/// Days are given by their start in UTC, and balances in millionths of the account's currency.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct StatementPeriod {
    pub first_day_ms: u64,
    pub last_day_ms: u64,
    pub opening: Option<i64>,
    pub closing: Option<i64>,
}

/// What an organization's imported statements cover.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct StatementEnd {
    /// The start in UTC of the last day that they reach.
    pub day_ms: u64,
    /// Sorted.
    pub periods: Added<Vec<StatementPeriod>, 13>,
}

/// Days for which a statement may be missing, by their start in UTC.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct StatementGap {
    pub first_day_ms: u64,
    pub last_day_ms: u64,
}

const fn is_weekend(day_ms: u64) -> bool {
    // The first day of 1970 was a Thursday.
    matches!(day_ms / DAY_MS % 7, 2 | 3)
}

impl StatementPeriod {
    /// The balances decide if both statements have them. Otherwise any weekday between the two is a gap.
    pub fn gap_before(&self, next: &Self) -> Option<StatementGap> {
        if next.first_day_ms <= self.last_day_ms {
            return None;
        }
        let (after_ms, before_ms) = (self.last_day_ms + DAY_MS, next.first_day_ms - DAY_MS);
        let has_weekday = (after_ms..=before_ms).step_by(DAY_MS as usize).any(|day_ms| !is_weekend(day_ms));
        let is_gap = self.closing.zip(next.opening).map_or(has_weekday, |(closing, opening)| closing != opening);
        is_gap.then_some(StatementGap { first_day_ms: after_ms.min(before_ms), last_day_ms: after_ms.max(before_ms) })
    }
}

pub(crate) fn record(state: &mut State, cx: &mut Context, c: &RecordStatementEnd) -> Result<(), Rejection> {
    require_organization(state, c.organization)?;
    let known = state.bank.statement_ends.get(&c.organization).map(|end| StatementEnd::clone(end));
    let mut periods = known.as_ref().and_then(|end| end.periods.0.clone());
    if let Some(new) = *c.period {
        // Older rules kept only the last day.
        let older = known.iter().map(|end| StatementPeriod {
            first_day_ms: 0,
            last_day_ms: end.day_ms,
            opening: None,
            closing: None,
        });
        let all = periods.get_or_insert_with(|| older.collect());
        if let Err(at) = all.binary_search(&new) {
            all.insert(at, new);
        }
        all.drain(..all.len().saturating_sub(PERIODS_MAX));
    }
    let day_ms = known.as_ref().map_or(0, |end| end.day_ms).max(c.day_ms);
    let end = StatementEnd { day_ms, periods: Added(periods) };
    if known.as_ref() != Some(&end) {
        state.bank.statement_ends.insert(&mut cx.journal, c.organization, Arc::new(end));
    }
    Ok(())
}

impl State {
    /// The day in an organization's [`StatementEnd`].
    pub fn statement_end_ms(&self, organization: OrganizationId) -> Option<u64> {
        self.bank.statement_ends.get(&organization).map(|end| end.day_ms)
    }

    /// By their first day.
    pub fn statement_periods(&self, organization: OrganizationId) -> &[StatementPeriod] {
        self.bank.statement_ends.get(&organization).and_then(|end| end.periods.as_deref()).unwrap_or_default()
    }

    /// Oldest first.
    pub fn statement_gaps(&self, organization: OrganizationId) -> Vec<StatementGap> {
        let Some((mut furthest, others)) = self.statement_periods(organization).split_first() else {
            return Vec::new();
        };
        let mut gaps = Vec::new();
        for period in others {
            gaps.extend(furthest.gap_before(period));
            if period.last_day_ms >= furthest.last_day_ms {
                furthest = period;
            }
        }
        gaps
    }
}
