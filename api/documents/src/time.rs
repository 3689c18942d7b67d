//! Time zones and local times, for instants in Unix milliseconds. Nothing here reads a clock: the current time comes
//! from the cluster.

use booking::catalogue::ShowtimeDetails;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::{AmbiguousOffset, TimeZone};

/// The last instant, in Unix ms, that is still in the year 9999 in every time zone. RFC 3339 cannot express later
/// years.
pub const MAX_MS: u64 = 253_402_207_200_999;
const NIGHT_MS: u64 = 6 * 3_600_000;

/// Parses an RFC 3339 time into Unix ms. Returns `None` if it is invalid or before 1970.
pub fn parse_rfc3339_ms(text: &str) -> Option<u64> {
    text.parse::<Timestamp>().ok().and_then(|at| u64::try_from(at.as_millisecond()).ok())
}

/// Formats a time as local time in `zone` with its offset, such as `2026-12-24T19:30:00+01:00`. An unknown zone gives
/// UTC.
pub fn format_local(ms: u64, zone: &str) -> String {
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    timestamp(ms).to_zoned_datetime(zone).strftime("%Y-%m-%dT%H:%M:%S%:z").to_string()
}

/// Formats a local time to the minute, in a form that spreadsheets read in every language: `2026-12-24 19:30`.
pub fn format_wall_time(ms: u64, zone: &str) -> String {
    let local = format_local(ms, zone);
    let (day, clock) = local.split_once('T').unwrap_or((&local, ""));
    format!("{day} {}{}", clock.get(..5).unwrap_or_default(), ambiguous_time_suffix(ms, zone))
}

/// The local date of a time in `zone`.
pub fn date_of(ms: u64, zone: &TimeZone) -> Date {
    timestamp(ms).to_zoned_datetime(zone.clone()).date()
}

/// The end of a showtime that runs for several days. An evening that is over by six the next morning does not.
pub fn runs_until_ms(details: &ShowtimeDetails) -> Option<u64> {
    let end_ms = details.ends_at_ms.filter(|end_ms| *end_ms > details.starts_at_ms.saturating_add(NIGHT_MS))?;
    let zone = TimeZone::get(&details.zone).unwrap_or(TimeZone::UTC);
    (date_of(end_ms - NIGHT_MS - 1, &zone) > date_of(details.starts_at_ms, &zone)).then_some(end_ms)
}

/// The start of a day in `zone`, in Unix ms.
pub fn day_start_ms(date: Date, zone: &TimeZone) -> u64 {
    let start = date
        .to_zoned_datetime(zone.clone())
        .map_or(if date.year() > 1970 { i64::MAX } else { 0 }, |start| start.timestamp().as_millisecond());
    u64::try_from(start).unwrap_or(0)
}

/// Converts Unix ms to a timestamp, saturating at [`MAX_MS`].
pub fn timestamp(ms: u64) -> Timestamp {
    // `Timestamp::from_millisecond` rejects fractions of the last second.
    let ms = ms.min(MAX_MS);
    let nanoseconds = (ms % 1_000 * 1_000_000) as u32;
    Timestamp::new((ms / 1_000).cast_signed(), nanoseconds.cast_signed()).unwrap_or(Timestamp::MAX)
}

/// The local time of day in `zone`, in minutes since midnight.
pub fn minute_of_day(ms: u64, zone: &str) -> u16 {
    let at = timestamp(ms).to_zoned_datetime(real_time_zone(zone).unwrap_or(TimeZone::UTC));
    u16::from(at.hour().unsigned_abs()) * 60 + u16::from(at.minute().unsigned_abs())
}

/// The time in Unix ms at which the local clock has advanced by `minutes`, counted from the start of the current
/// minute. Across a daylight saving change, more or fewer minutes actually elapse.
pub fn add_wall_minutes(ms: u64, zone: &str, minutes: u16) -> u64 {
    let at = timestamp(ms).to_zoned_datetime(real_time_zone(zone).unwrap_or(TimeZone::UTC));
    let minute = at.date().at(at.hour(), at.minute(), 0, 0);
    let then = minute.saturating_add(jiff::SignedDuration::from_mins(minutes.into()));
    let then = then.to_zoned_datetime(at.time_zone().clone()).map_or(at.timestamp(), |then| then.timestamp());
    u64::try_from(then.as_millisecond()).unwrap_or(ms)
}

/// Looks up an IANA time zone in the embedded database, accepting only the zones of real places. That excludes
/// `Factory`, a placeholder for an unset zone that browsers do not know.
pub fn real_time_zone(zone: &str) -> Option<TimeZone> {
    let zone = TimeZone::get(zone).ok().filter(|zone| !zone.is_unknown())?;
    // The time zone database uses `-00` for an unspecified local time.
    let is_unset = zone.to_offset_info(Timestamp::MAX).abbreviation() == "-00";
    (!is_unset).then_some(zone)
}

/// The suffix that makes a local time unambiguous, as the web UI writes it. It is an offset such as ` GMT+2` if the
/// time occurs twice because the clocks go back, ` UTC` if the zone is invalid, and otherwise empty.
pub fn ambiguous_time_suffix(ms: u64, zone: &str) -> String {
    let Some(zone) = real_time_zone(zone) else { return " UTC".to_owned() };
    let at = timestamp(ms).to_zoned_datetime(zone);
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wall_times_carry_their_offset() {
        assert_eq!(format_local(1_798_135_200_000, "Europe/Berlin"), "2026-12-24T19:00:00+01:00");
        assert_eq!(format_local(1_782_324_000_000, "America/New_York"), "2026-06-24T14:00:00-04:00");
        assert_eq!(format_local(0, "Europe/Atlantis"), "1970-01-01T00:00:00+00:00");
        assert_eq!(format_local(u64::MAX, "Pacific/Kiritimati"), "9999-12-31T12:00:00+14:00");
    }

    #[test]
    fn minutes_are_added_in_local_wall_time() {
        let ms = |text: &str| parse_rfc3339_ms(text).unwrap();
        for (at, zone, minute, minutes, then) in [
            ("2026-12-21T20:30:59Z", "Europe/Berlin", 21 * 60 + 30, 630, "2026-12-22T07:00:00Z"),
            // Across a daylight saving change, one hour less or more passes than the wall clock shows.
            ("2026-03-28T22:00:00Z", "Europe/Berlin", 23 * 60, 540, "2026-03-29T06:00:00Z"),
            ("2026-10-24T21:00:00Z", "Europe/Berlin", 23 * 60, 540, "2026-10-25T07:00:00Z"),
            ("2026-12-21T20:30:00Z", "Mars/Olympus", 20 * 60 + 30, 30, "2026-12-21T21:00:00Z"),
        ] {
            assert_eq!(
                (minute_of_day(ms(at), zone), add_wall_minutes(ms(at), zone, minutes)),
                (minute, ms(then)),
                "{at} {zone}"
            );
        }
    }

    #[test]
    fn placeholder_and_unknown_time_zones_are_rejected() {
        for (zone, is_valid) in [
            ("Europe/Berlin", true),
            ("UTC", true),
            ("Europe/Atlantis", false),
            ("Factory", false),
            ("Etc/Unknown", false),
        ] {
            assert_eq!(real_time_zone(zone).is_some(), is_valid, "{zone}");
        }
        let all = jiff::tz::db().available().map(|name| name.to_string());
        let others: Vec<String> = all.filter(|name| real_time_zone(name).is_none()).collect();
        assert_eq!(others, ["Factory"]);
    }

    #[test]
    fn only_ambiguous_times_and_unknown_zones_get_a_suffix() {
        for (at, zone, suffix) in [
            ("2026-10-24T23:30:00Z", "Europe/Vienna", ""),
            ("2026-10-25T00:30:00Z", "Europe/Vienna", " GMT+2"),
            ("2026-10-25T01:30:00Z", "Europe/Vienna", " GMT+1"),
            ("2026-10-25T01:30:00Z", "Europe/London", " GMT"),
            ("2026-03-29T01:30:00Z", "Europe/Vienna", ""),
            ("2026-04-04T15:15:00Z", "Australia/Lord_Howe", " GMT+10:30"),
            ("2026-11-01T06:30:00Z", "America/New_York", " GMT-5"),
            ("2026-11-01T06:30:00Z", "Factory", " UTC"),
        ] {
            assert_eq!(ambiguous_time_suffix(parse_rfc3339_ms(at).unwrap(), zone), suffix, "{at} {zone}");
        }
    }
}
