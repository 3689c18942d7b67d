//! Unit tests of `letters::quiet_hours`.

use api::internals::letters::quiet_hours::{read_time, written};

#[test]
fn times_are_read_in_one_form() {
    for (text, minute) in [("00:00", 0), ("08:05", 485), ("23:59", 1_439)] {
        assert_eq!((read_time(text), written(minute)), (Some(minute), text.to_owned()));
    }
    for wrong in ["", "8:00", "24:00", "12:60", "+1:00", "12:00:00", "12", "1200", "éé:00"] {
        assert_eq!(read_time(wrong), None, "{wrong}");
    }
}
