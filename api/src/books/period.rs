//! What a report covers: days in a time zone, and the log index at which the ledger is read.

use std::cell::Cell;
use std::ops::Range;

use booking::State;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::time;

/// Whole days in a time zone.
#[derive(Debug, Clone)]
pub struct Period {
    pub time_ms: Range<u64>,
    pub(super) zone_name: String,
    zone: TimeZone,
    /// The day that was asked for last: postings come in order, so it is usually the next one's too.
    last_day: Cell<(u64, u64)>,
}

/// When a day begins, in ms.
pub(super) fn start_ms(date: Date, zone: &TimeZone) -> u64 {
    let start = date
        .to_zoned(zone.clone())
        .map_or(if date.year() > 1970 { i64::MAX } else { 0 }, |start| start.timestamp().as_millisecond());
    u64::try_from(start).unwrap_or(0)
}

impl Period {
    /// From the first day to the last, as a query names them; either end may be open.
    pub fn of(from: Option<&str>, until: Option<&str>, zone_name: Option<&str>) -> Result<Self, Problem> {
        let zone_name = zone_name.unwrap_or("UTC");
        let zone = time::zone_in_query(zone_name)?;
        let from = from.map(|text| time::date_in_query("from", text)).transpose()?;
        let until = until.map(|text| time::date_in_query("until", text)).transpose()?;
        if from.zip(until).is_some_and(|(from, until)| until < from) {
            return Err(Kind::RuleViolated.detail("the period ends before it begins"));
        }
        let end_ms = until.and_then(|until| until.tomorrow().ok()).map_or(u64::MAX, |end| start_ms(end, &zone));
        let time_ms = from.map_or(0, |from| start_ms(from, &zone))..end_ms;
        Ok(Self { time_ms, zone_name: zone_name.to_owned(), zone, last_day: Cell::default() })
    }

    /// When the day of a moment begins, both in ms.
    pub fn day_of(&self, at_ms: u64) -> u64 {
        let (start, end) = self.last_day.get();
        if !(start..end).contains(&at_ms) {
            let date = time::date_of(at_ms, &self.zone);
            let next = date.tomorrow().map_or(u64::MAX, |next| start_ms(next, &self.zone));
            self.last_day.set((start_ms(date, &self.zone), next));
        }
        self.last_day.get().0
    }
}

/// A copy of the state to add up at leisure, and the log index to read its ledger at: the one asked for, or the newest.
pub(super) fn ledger_at(app: &App, asked: Option<u64>) -> Result<(State, u64), Problem> {
    let (state, newest) = {
        let state = app.cluster.state();
        (State::clone(&state), state.index())
    };
    let Some(first) = state.books_since() else {
        let why = "the ledger is being set up after an upgrade: this works once all nodes run the new version";
        return Err(Problem::upgrading(why));
    };
    let index = asked.unwrap_or(newest);
    if !(first..=newest).contains(&index) {
        return Err(Kind::RuleViolated.detail(format!("reports can be made for log indexes from {first} to {newest}")));
    }
    Ok((state, index))
}
