//! Formats Unix timestamps as dates and times.

use std::time::{Duration, SystemTime};

use jiff::civil::{DateTime, datetime};

const DAY_S: u64 = 86_400;

/// This machine's wall-clock time in ms since 1970. For clients only; nodes use cluster time.
#[expect(clippy::disallowed_methods, reason = "no node runs here")]
pub fn now_ms() -> u64 {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}

/// The UTC date `days` days after `now_s` (seconds since 1970), such as `2026-12-24`.
pub fn date_after_days(now_s: u64, days: u64) -> String {
    utc(Duration::from_secs(now_s.saturating_add(days.saturating_mul(DAY_S)))).date().to_string()
}

/// The wall time in a zone, such as `2026-12-24T19:30`. `None` if the zone is not known.
pub fn local_time(at_s: u64, zone: &str) -> Option<String> {
    let zoned = jiff::Timestamp::from_second(at_s.try_into().ok()?).ok()?.in_tz(zone).ok()?;
    Some(zoned.strftime("%Y-%m-%dT%H:%M").to_string())
}

/// Formats a time in ms since 1970 as ISO 8601, in UTC.
pub fn timestamp(at_ms: u64) -> String {
    format!("{:.3}Z", utc(Duration::from_millis(at_ms)))
}

/// Converts a duration since 1970 to a UTC date and time, saturating at the end of the year 9999. `jiff::Timestamp`
/// ends a day earlier, so it could not hold the date of a certificate that never expires (RFC 5280 section 4.1.2.5).
fn utc(since_1970: Duration) -> DateTime {
    datetime(1970, 1, 1, 0, 0, 0, 0).saturating_add(since_1970)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_always_have_milliseconds() {
        assert_eq!(timestamp(0), "1970-01-01T00:00:00.000Z");
        assert_eq!(timestamp(951_786_123_040), "2000-02-29T01:02:03.040Z");
        assert_eq!(timestamp(253_402_300_799_000), "9999-12-31T23:59:59.000Z");
        assert_eq!(timestamp(u64::MAX), "9999-12-31T23:59:59.999Z");
    }

    #[test]
    fn days_become_dates() {
        assert_eq!(date_after_days(0, 0), "1970-01-01");
        assert_eq!(date_after_days(951_782_400, 0), "2000-02-29");
        assert_eq!(date_after_days(951_782_400, 1), "2000-03-01");
        assert_eq!(date_after_days(1_798_675_200, 0), "2026-12-31");
        assert_eq!(date_after_days(1_798_675_200 + DAY_S - 1, 1), "2027-01-01");
    }
}
