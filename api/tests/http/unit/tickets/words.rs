//! Unit tests of `tickets::words`.

use api::internals::tickets::words::Words;
use jiff::Zoned;

#[test]
fn dates_are_written_as_in_the_language() {
    let at: Zoned = "2027-03-01T19:05[Europe/Berlin]".parse().unwrap();
    for (language, text) in [
        (None, "Monday, 1 March 2027, 19:05"),
        (Some("fr"), "Monday, 1 March 2027, 19:05"),
        (Some("de-AT"), "Montag, 1. März 2027, 19:05"),
        (Some("TR"), "1 Mart 2027 Pazartesi, 19:05"),
    ] {
        assert_eq!(Words::of(language).moment(&at), text);
    }
}

#[test]
fn a_time_that_there_is_twice_says_which_it_is() {
    let of = |ms, zone| Words::of(None).moment_of(ms, zone);
    assert_eq!(of(1_792_888_200_000, "Europe/Vienna"), "Sunday, 25 October 2026, 02:30 GMT+2");
    assert_eq!(of(1_792_891_800_000, "Europe/Vienna"), "Sunday, 25 October 2026, 02:30 GMT+1");
    assert_eq!(of(1_792_895_400_000, "Europe/Vienna"), "Sunday, 25 October 2026, 03:30");
    assert_eq!(of(1_792_895_400_000, "Factory"), "Sunday, 25 October 2026, 02:30 UTC");
}
