//! Unit tests of `names`.

use api::internals::names::code;

#[test]
fn a_code_is_one_on_every_keyboard() {
    for typed in ["yaz-indirim10", "YAZ-İNDİRİM10", "YAZ-INDIRIM10", "yaz-ındırım10", " Yaz-i\u{307}ndirim10\u{a0}"]
    {
        assert_eq!(&*code(typed), "YAZ-INDIRIM10", "{typed}");
    }
    assert_eq!(&*code(" Büro "), "Büro");
}
