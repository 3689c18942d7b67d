//! Times as text: RFC 3339 in UTC, converted to and from ms since 1970; and whether a time zone is a real place's.
//! Deliberately not here: reading a clock; time comes from the cluster.

use std::fmt;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::{AmbiguousOffset, TimeZone};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use utoipa::ToSchema;

use crate::problem::Problem;

/// The last moment that is in the year 9999 in every time zone, in ms: beyond it RFC 3339 has no words.
pub const MAX_MS: u64 = 253_402_207_200_999;

/// A time in RFC 3339.
// In here: ms since 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ToSchema)]
#[schema(value_type = String, format = DateTime, examples("2026-12-24T18:00:00Z"))]
pub struct Time(pub u64);

impl fmt::Display for Time {
    /// Years are counted from March, so that the leap day is a year's last.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ms = self.0.min(MAX_MS);
        let (days, ms) = (ms / 86_400_000 + 719_468, ms % 86_400_000);
        let (era, day) = (days / 146_097, days % 146_097);
        let year = (day - day / 1_460 + day / 36_524 - day / 146_096) / 365;
        let day = day - (365 * year + year / 4 - year / 100);
        let month = (5 * day + 2) / 153;
        let day = day - (153 * month + 2) / 5 + 1;
        let month = if month < 10 { month + 3 } else { month - 9 };
        let year = era * 400 + year + u64::from(month <= 2);
        let (hour, minute, second) = (ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60);
        write!(f, "{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{:03}Z", ms % 1_000)
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(d)?;
        let time: Timestamp =
            text.parse().map_err(|_| de::Error::custom("expected a time such as 2026-12-24T18:00:00Z"))?;
        u64::try_from(time.as_millisecond())
            .ok()
            .filter(|ms| *ms <= MAX_MS)
            .map(Self)
            .ok_or_else(|| de::Error::custom("expected a time from 1970 to 9999"))
    }
}

/// A moment as text (RFC 3339), in ms since 1970; none if it is none.
pub fn moment_ms(text: &str) -> Option<u64> {
    text.parse::<Timestamp>().ok().and_then(|at| u64::try_from(at.as_millisecond()).ok())
}

/// The wall time of a moment in a zone, with its offset, such as `2026-12-24T19:30:00+01:00`; in UTC if there is no such
/// zone.
pub fn local(ms: u64, zone: &str) -> String {
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    timestamp(ms).to_zoned(zone).strftime("%Y-%m-%dT%H:%M:%S%:z").to_string()
}

/// The same to the minute, as spreadsheets in every language read it: `2026-12-24 19:30`.
pub(crate) fn wall(ms: u64, zone: &str) -> String {
    let local = local(ms, zone);
    let (day, clock) = local.split_once('T').unwrap_or((&local, ""));
    format!("{day} {}{}", clock.get(..5).unwrap_or_default(), which(ms, zone))
}

/// The day of a moment in a zone.
pub(crate) fn date_of(ms: u64, zone: &TimeZone) -> Date {
    timestamp(ms).to_zoned(zone.clone()).date()
}

/// A day that a parameter of a query names.
pub(crate) fn date_in_query(name: &str, text: &str) -> Result<Date, Problem> {
    Date::strptime("%Y-%m-%d", text)
        .map_err(|_| Problem::malformed("query", name, "expected a date such as 2026-12-24"))
}

/// The zone that `time_zone` in a query names.
pub(crate) fn zone_in_query(name: &str) -> Result<TimeZone, Problem> {
    of_place(name).ok_or_else(|| Problem::malformed("query", "time_zone", "expected a time zone such as Europe/Berlin"))
}

fn timestamp(ms: u64) -> Timestamp {
    Timestamp::from_millisecond(ms.min(MAX_MS).cast_signed()).unwrap_or(Timestamp::MAX)
}

/// What clocks in a zone show, in minutes of the day.
pub fn minute_of_day(ms: u64, zone: &str) -> u16 {
    let at = timestamp(ms).to_zoned(of_place(zone).unwrap_or(TimeZone::UTC));
    u16::from(at.hour().unsigned_abs()) * 60 + u16::from(at.minute().unsigned_abs())
}

/// When clocks in a zone show so many whole minutes more, in ms. Between the two they may have been put forward or back.
pub fn minutes_on(ms: u64, zone: &str, minutes: u16) -> u64 {
    let at = timestamp(ms).to_zoned(of_place(zone).unwrap_or(TimeZone::UTC));
    let minute = at.date().at(at.hour(), at.minute(), 0, 0);
    let then = minute.saturating_add(jiff::SignedDuration::from_mins(minutes.into()));
    let then = then.to_zoned(at.time_zone().clone()).map_or(at.timestamp(), |then| then.timestamp());
    u64::try_from(then.as_millisecond()).unwrap_or(ms)
}

/// An IANA time zone, by the data in the program, if some place has its time. `Factory` is nobody's: by it a clock shows that
/// nobody has set it, and browsers do not know it.
pub fn of_place(zone: &str) -> Option<TimeZone> {
    let zone = TimeZone::get(zone).ok().filter(|zone| !zone.is_unknown())?;
    // So the data calls a time that is not known there.
    let is_unset = zone.to_offset_info(Timestamp::MAX).abbreviation() == "-00";
    (!is_unset).then_some(zone)
}

/// What a wall time needs behind it to be understood, as the web UI writes it: ` GMT+2` where clocks that are put back show the
/// same time again, ` UTC` for want of a place; else nothing.
pub fn which(ms: u64, zone: &str) -> String {
    let Some(zone) = of_place(zone) else { return " UTC".to_owned() };
    let at = timestamp(ms).to_zoned(zone);
    if !matches!(at.time_zone().to_ambiguous_timestamp(at.datetime()).offset(), AmbiguousOffset::Fold { .. }) {
        return String::new();
    }
    let minutes = at.offset().seconds() / 60;
    let (hours, rest) = (minutes.abs() / 60, minutes.abs() % 60);
    let sign = if minutes < 0 { '-' } else { '+' };
    match (hours, rest) {
        (0, 0) => " GMT".to_owned(),
        (hours, 0) => format!(" GMT{sign}{hours}"),
        (hours, rest) => format!(" GMT{sign}{hours}:{rest:02}"),
    }
}
