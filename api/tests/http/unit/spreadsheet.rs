//! Unit tests of `spreadsheet`.

use api::internals::spreadsheet::{Locale, harmless};

#[test]
fn no_cell_becomes_a_formula_a_number_or_a_date() {
    for (text, safe) in [
        ("Ada", "Ada"),
        ("=1+1", "'=1+1"),
        (" @SUM(A1)", " '@SUM(A1)"),
        ("＝1+1", "'＝1+1"),
        ("+43 660 123", "'+43 660 123"),
        ("0660 123", "'0660 123"),
        ("0660123", "'0660123"),
        ("1-2", "'1-2"),
        ("1E5", "'1E5"),
        ("123456789012", "'123456789012"),
        ("12", "12"),
        ("0", "0"),
        ("E5", "E5"),
        ("a - b", "a - b"),
        // With another separator in the settings it is a cell of its own.
        ("x;=1+1", "x;'=1+1"),
        ("x, \"=1+1", "x, \"'=1+1"),
        ("x\n=1+1", "x\n'=1+1"),
    ] {
        assert_eq!(harmless(text), safe, "{text}");
    }
}

#[test]
fn the_language_says_what_is_between_cells_and_before_cents() {
    for (language, separator, point) in [
        ("en", ',', '.'),
        ("en-GB", ',', '.'),
        ("de", ';', ','),
        ("de-CH", ';', '.'),
        ("fr", ';', ','),
        ("TR", ';', ','),
    ] {
        let locale = Locale::asked(Some(language)).unwrap();
        assert_eq!((locale.separator, locale.point), (separator, &*point.to_string()), "{language}");
    }
    let german = Locale::near(Some("de"));
    assert_eq!([0, 700, 1_000, 810, 255].map(|rate| german.rate(rate)), ["0%", "7%", "10%", "8,1%", "2,55%"]);
}
