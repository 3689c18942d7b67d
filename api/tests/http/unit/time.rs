//! Unit tests of `time`.

use api::internals::time::{MAX_MS, Time, local, minute_of_day, minutes_on, moment_ms, of_place, which};

#[test]
fn text_and_back() {
    for (ms, text) in [
        (0, "1970-01-01T00:00:00.000Z"),
        (951_827_696_789, "2000-02-29T12:34:56.789Z"),
        (1_798_135_199_999, "2026-12-24T17:59:59.999Z"),
        (MAX_MS, "9999-12-30T22:00:00.999Z"),
    ] {
        assert_eq!(Time(ms).to_string(), text);
        assert_eq!(serde_json::from_str::<Time>(&format!("\"{text}\"")).unwrap(), Time(ms));
    }
}

#[test]
fn offsets_are_understood_and_nonsense_is_not() {
    assert_eq!(serde_json::from_str::<Time>("\"1970-01-01T01:00:00+01:00\"").unwrap(), Time(0));
    for bad in ["\"1969-12-31T23:59:59Z\"", "\"tomorrow\"", "12", "\"2026-13-01T00:00:00Z\"", "\"2026-01-01\""] {
        assert!(serde_json::from_str::<Time>(bad).is_err(), "{bad}");
    }
}

#[test]
fn wall_times_carry_their_offset() {
    assert_eq!(local(1_798_135_200_000, "Europe/Berlin"), "2026-12-24T19:00:00+01:00");
    assert_eq!(local(1_782_324_000_000, "America/New_York"), "2026-06-24T14:00:00-04:00");
    assert_eq!(local(0, "Europe/Atlantis"), "1970-01-01T00:00:00+00:00");
    assert_eq!(local(u64::MAX, "Pacific/Kiritimati"), "9999-12-31T12:00:00+14:00");
}

#[test]
fn the_morning_comes_by_the_clocks_of_the_place() {
    let ms = |text: &str| moment_ms(text).unwrap();
    for (at, zone, minute, minutes, then) in [
        ("2026-12-21T20:30:59Z", "Europe/Berlin", 21 * 60 + 30, 630, "2026-12-22T07:00:00Z"),
        // An hour less, and an hour more, than clocks show.
        ("2026-03-28T22:00:00Z", "Europe/Berlin", 23 * 60, 540, "2026-03-29T06:00:00Z"),
        ("2026-10-24T21:00:00Z", "Europe/Berlin", 23 * 60, 540, "2026-10-25T07:00:00Z"),
        ("2026-12-21T20:30:00Z", "Mars/Olympus", 20 * 60 + 30, 30, "2026-12-21T21:00:00Z"),
    ] {
        assert_eq!((minute_of_day(ms(at), zone), minutes_on(ms(at), zone, minutes)), (minute, ms(then)), "{at} {zone}");
    }
}

#[test]
fn zones_are_those_of_places() {
    for (zone, is_so) in
        [("Europe/Berlin", true), ("UTC", true), ("Europe/Atlantis", false), ("Factory", false), ("Etc/Unknown", false)]
    {
        assert_eq!(of_place(zone).is_some(), is_so, "{zone}");
    }
    let all = jiff::tz::db().available().map(|name| name.to_string());
    let others: Vec<String> = all.filter(|name| of_place(name).is_none()).collect();
    assert_eq!(others, ["Factory"]);
}

#[test]
fn only_a_time_that_there_is_twice_says_which_it_is() {
    for (at, zone, told) in [
        ("2026-10-24T23:30:00Z", "Europe/Vienna", ""),
        ("2026-10-25T00:30:00Z", "Europe/Vienna", " GMT+2"),
        ("2026-10-25T01:30:00Z", "Europe/Vienna", " GMT+1"),
        ("2026-10-25T01:30:00Z", "Europe/London", " GMT"),
        ("2026-03-29T01:30:00Z", "Europe/Vienna", ""),
        ("2026-04-04T15:15:00Z", "Australia/Lord_Howe", " GMT+10:30"),
        ("2026-11-01T06:30:00Z", "America/New_York", " GMT-5"),
        ("2026-11-01T06:30:00Z", "Factory", " UTC"),
    ] {
        let at: Time = serde_json::from_str(&format!("\"{at}\"")).unwrap();
        assert_eq!(which(at.0, zone), told, "{at} {zone}");
    }
}
