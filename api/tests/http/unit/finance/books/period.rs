//! Tests how a report's range of local days is converted to timestamps.

use std::ops::Range;

use api::internals::finance::books::period::Period;

#[test]
fn day_length_follows_daylight_saving_time() {
    let period = Period::parse(Some("2026-10-25"), Some("2026-10-25"), "Europe/Berlin").unwrap();
    let Range { start, end } = period.time_ms;
    assert_eq!(end - start, 25 * 3_600_000);
    assert_eq!([start, end - 1, end, start].map(|at_ms| period.day_start_ms(at_ms)), [start, start, end, start]);
    assert_eq!(Period::parse(Some("0001-01-01"), Some("9999-12-31"), "UTC").unwrap().time_ms, 0..u64::MAX);
    assert!(Period::parse(Some("2026-10-26"), Some("2026-10-25"), "UTC").is_err());
}
