//! Unit tests of `plans::encoding`.

use api::internals::plans::encoding::decode;
use api::internals::problem::Kind;

const TEXT: &str = "section;row\r\nCafé;1\r\n";

fn utf16(text: &str, mark: bool, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    mark.then_some(0xfeff).into_iter().chain(text.encode_utf16()).flat_map(bytes).collect()
}

fn text(bytes: &[u8], charset: Option<&str>) -> String {
    decode(bytes, charset).map_err(|p| p.says().to_owned()).unwrap().into_owned()
}

#[test]
fn the_first_bytes_name_the_encoding_whatever_is_said_of_it() {
    for charset in [None, Some("utf-8"), Some("windows-1252")] {
        assert_eq!(text(format!("\u{feff}{TEXT}").as_bytes(), charset), TEXT);
        for mark in [true, false] {
            assert_eq!(text(&utf16(TEXT, mark, u16::to_le_bytes), charset), TEXT);
            assert_eq!(text(&utf16(TEXT, mark, u16::to_be_bytes), charset), TEXT);
            assert_eq!(text(&utf16("Зал;席\n", mark, u16::to_le_bytes), charset), "Зал;席\n");
        }
    }
    assert_eq!(text(TEXT.as_bytes(), None), TEXT);
    assert_eq!(text(TEXT.as_bytes(), Some("us-ascii")), TEXT);
    let with_a_zero = format!("{}\0", TEXT.repeat(3));
    assert_eq!(text(with_a_zero.as_bytes(), None), with_a_zero);
}

#[test]
fn code_pages_are_read_by_their_names() {
    for (charset, bytes, expected) in [
        ("windows-1252", &b"Caf\xe9 \x80"[..], "Café €"),
        ("CP1252", b"Caf\xe9", "Café"),
        ("ISO-8859-1", b"Caf\xe9", "Café"),
        ("macintosh", b"Caf\x8e", "Café"),
        ("windows-1250", b"\xd8ada", "Řada"),
        ("cp1251", b"\xd0\xff\xe4", "Ряд"),
        ("windows-1254", b"S\xfdra", "Sıra"),
        ("cp932", b"\x90\xc8", "席"),
        ("gbk", b"\xc5\xc5", "排"),
        ("cp850", b"Gr\x94\xe1e", "Größe"),
        ("ibm437", b"Caf\x82", "Café"),
        ("cp852", b"\xfdada", "řada"),
        ("IBM866", b"\x90\xef\xa4", "Ряд"),
    ] {
        assert_eq!(text(bytes, Some(charset)), expected, "{charset}");
    }
}

#[test]
fn what_cannot_be_read_says_how_to_save_it() {
    let refused = decode(b"section;row\r\nA;1\rCaf\xe9;1\r\n", None).unwrap_err();
    assert_eq!(refused.member("line"), Some(&3.into()));
    assert!(refused.says().contains("UTF-8") && refused.says().contains("charset=windows-1252"));
    assert_eq!(decode(b"x", Some("klingon")).unwrap_err().kind(), Kind::UnsupportedMediaType);
    assert!(decode(b"\x81\x20", Some("shift_jis")).unwrap_err().says().contains("Shift_JIS"));
}
