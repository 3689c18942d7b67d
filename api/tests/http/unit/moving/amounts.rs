//! Unit tests of `moving::amounts`.

use api::internals::moving::amounts::read;

#[test]
fn an_amount_is_read_however_it_is_written() {
    for (text, amount) in [
        ("45", Some(4_500)),
        ("45,00", Some(4_500)),
        ("45.5", Some(4_550)),
        ("1.234,50 €", Some(123_450)),
        ("$1,234.50", Some(123_450)),
        ("1.234", Some(123_400)),
        ("EUR 45.0000", Some(4_500)),
        ("1.234.567", Some(123_456_700)),
        ("45,-", Some(4_500)),
        ("0.00", Some(0)),
        (",50", Some(50)),
        ("45.555", Some(4_555_500)),
        ("45.5555", None),
        ("-5", None),
        ("frei", None),
        ("10/20", None),
        ("", None),
    ] {
        assert_eq!(read(text, 2), amount, "{text}");
    }
    assert_eq!((read("1.500", 0), read("1.500", 3), read("1,500.0", 0)), (Some(1_500), Some(1_500), Some(1_500)));
}
