//! Unit tests of `money`.

use std::collections::BTreeMap;

use api::internals::money::{decimal, digits, read};

#[test]
fn an_amount_is_read_as_it_is_written() {
    for (text, amount) in [("0.50 EUR", 50), ("175 HUF", 17_500), ("50 JPY", 50), ("0.1 KWD", 100), (" 2.5  DKK", 250)]
    {
        assert_eq!(read(text).map(|money| money.amount), Some(amount), "{text}");
    }
    for text in [
        "",
        "0.50",
        "EUR 0.50",
        "0,50 EUR",
        "0.505 EUR",
        "0.5 JPY",
        "-1 EUR",
        ".5 EUR",
        "1 eur",
        "99999999999999999999 EUR",
    ] {
        assert_eq!(read(text), None, "{text}");
    }
}

#[test]
fn amounts_have_the_digits_of_their_currency() {
    let of = |amount, code: &str| decimal(amount, code.parse().unwrap());
    assert_eq!([of(4_505, "EUR"), of(5, "USD"), of(900, "JPY"), of(1_234, "KWD")], ["45.05", "0.05", "900", "1.234"]);
    assert_eq!([of(-4_505, "EUR"), of(-5, "USD"), of(-900, "JPY")], ["-45.05", "-0.05", "-900"]);
}

#[test]
fn pages_reckon_with_the_same_digits() {
    let pages: BTreeMap<u32, String> =
        serde_json::from_str(include_str!("../../../../ui/src/i18n/decimals.json")).unwrap();
    let letters = || 'A'..='Z';
    for code in letters().flat_map(|a| letters().flat_map(move |b| letters().map(move |c| format!("{a}{b}{c}")))) {
        let theirs = pages.iter().find(|(_, all)| all.split(' ').any(|one| one == code)).map_or(2, |(n, _)| *n);
        assert_eq!(digits(code.parse().unwrap()), theirs, "{code}");
    }
}
