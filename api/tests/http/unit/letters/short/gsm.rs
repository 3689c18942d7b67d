//! Unit tests of `letters::short::gsm`.

use api::internals::letters::short::gsm::{message, width};

#[test]
fn messages_have_two_parts_at_most_and_letters_that_phones_have() {
    let link = "https://tickets.example/o/ord_01#uht_a-b_c";
    assert_eq!(message("Größe “für” €5", link), format!("Größe \"für\" €5 {link}"));
    assert_eq!(message("Şehir Tiyatrosu için yer açıldı", link), format!("Sehir Tiyatrosu icin yer acildi {link}"));
    assert_eq!(message("Чайка", link), format!("Chayka {link}"));
    assert_eq!(message("a\r\nb\u{a0}c\td", "x").replace("  ", " "), "a b c d x");
    let long = message(&"[Titel] ".repeat(60), link);
    assert!(width(&long) <= 306 && width(&long) > 300, "{}", width(&long));
    assert!(long.ends_with(&format!("... {link}")), "{long}");
}
