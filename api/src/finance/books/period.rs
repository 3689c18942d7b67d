//! What a report covers: days in a time zone, and the log index at which the ledger is read.

use std::cell::Cell;
use std::ops::Range;

use booking::State;
use documents::time;
use jiff::tz::TimeZone;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::json::time::{date_in_query, zone_in_query};

/// Whole days in a time zone.
#[derive(Debug, Clone)]
pub struct Period {
    pub time_ms: Range<u64>,
    pub(super) zone_name: String,
    zone: TimeZone,
    /// Caches the bounds of the last day looked up. Postings are in time order, so the next one usually falls on the
    /// same day.
    last_day: Cell<(u64, u64)>,
}

impl Period {
    /// Parses the first and last day (inclusive) from a query. Either may be absent.
    pub fn parse(from: Option<&str>, until: Option<&str>, zone_name: &str) -> Result<Self, Problem> {
        let zone = zone_in_query(zone_name)?;
        let from = from.map(|text| date_in_query("from", text)).transpose()?;
        let until = until.map(|text| date_in_query("until", text)).transpose()?;
        if from.zip(until).is_some_and(|(from, until)| until < from) {
            return Err(Kind::RuleViolated.detail("the period ends before it begins").with_reason("period-reversed"));
        }
        let end_ms =
            until.and_then(|until| until.tomorrow().ok()).map_or(u64::MAX, |end| time::day_start_ms(end, &zone));
        let time_ms = from.map_or(0, |from| time::day_start_ms(from, &zone))..end_ms;
        Ok(Self { time_ms, zone_name: zone_name.to_owned(), zone, last_day: Cell::default() })
    }

    /// The start of the day that contains `at_ms`.
    pub fn day_start_ms(&self, at_ms: u64) -> u64 {
        let (start, end) = self.last_day.get();
        if !(start..end).contains(&at_ms) {
            let date = time::date_of(at_ms, &self.zone);
            let next = date.tomorrow().map_or(u64::MAX, |next| time::day_start_ms(next, &self.zone));
            self.last_day.set((time::day_start_ms(date, &self.zone), next));
        }
        self.last_day.get().0
    }
}

/// Returns a copy of the state, so that its ledger can be summed without holding the lock, and the log index at which
/// to read the ledger: the requested one, or the newest. Fails if the ledger is incomplete at that index.
pub(crate) fn ledger_at(app: &App, requested_index: Option<u64>) -> Result<(State, u64), Problem> {
    let (state, newest) = {
        let state = app.cluster.state();
        (State::clone(&state), state.index())
    };
    let Some(first) = state.ledger_complete_since() else {
        let detail = "the ledger is being set up after an upgrade: this works once all nodes run the new version";
        return Err(Problem::upgrading(detail));
    };
    let index = requested_index.unwrap_or(newest);
    if !(first..=newest).contains(&index) {
        return Err(Kind::RuleViolated.detail(format!("reports can be made for log indexes from {first} to {newest}")));
    }
    Ok((state, index))
}
