//! Unit tests of `books::period`.

use std::ops::Range;

use api::internals::books::period::Period;

#[test]
fn a_day_is_as_long_as_the_clocks_make_it() {
    let period = Period::of(Some("2026-10-25"), Some("2026-10-25"), Some("Europe/Berlin")).unwrap();
    let Range { start, end } = period.time_ms;
    assert_eq!(end - start, 25 * 3_600_000);
    assert_eq!([start, end - 1, end, start].map(|at_ms| period.day_of(at_ms)), [start, start, end, start]);
    assert_eq!(Period::of(Some("0001-01-01"), Some("9999-12-31"), None).unwrap().time_ms, 0..u64::MAX);
    assert!(Period::of(Some("2026-10-26"), Some("2026-10-25"), None).is_err());
}
