//! Unit tests of `books::schedule`.

use api::internals::books::schedule::{Every, first_ms};
use api::internals::time;

#[test]
fn the_first_report_comes_the_next_morning_or_on_monday() {
    let zone = time::of_place("Europe/Berlin").unwrap();
    let first =
        |now, every| time::local(first_ms(time::moment_ms(now).unwrap(), every, &zone).unwrap(), "Europe/Berlin");
    assert_eq!(first("2026-12-25T04:00:00Z", Every::Day), "2026-12-25T06:00:00+01:00");
    assert_eq!(first("2026-12-25T05:00:00Z", Every::Day), "2026-12-26T06:00:00+01:00");
    assert_eq!(first("2026-12-28T05:00:00Z", Every::Week), "2027-01-04T06:00:00+01:00");
}
