//! Turns the bytes of an uploaded file into text. A character set is never guessed, because the same bytes are valid
//! text in many of them.

use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8};

/// The messages are written for the person who uploaded the file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("the charset {0:?} is not supported: save the file as UTF-8")]
    Unsupported(String),
    /// `line` is the first with an invalid byte, counted from 1.
    #[error(
        "line {line}: the file is not in {charset}. Save it as \"CSV UTF-8\", or say which character set it is in, such \
         as charset=windows-1252 for Excel's plain CSV in Western Europe"
    )]
    Invalid { charset: &'static str, line: u32 },
    #[error("this is not a text file, or it is in UTF-16 without a byte order mark")]
    Binary,
}

/// Decodes UTF-8, or UTF-16 with its mark. Any other file needs the `label` of its character set, as in the WHATWG
/// Encoding Standard.
pub fn decode<'a>(bytes: &'a [u8], label: Option<&str>) -> Result<Cow<'a, str>, Error> {
    let named = |label: &str| {
        Encoding::for_label_no_replacement(label.as_bytes()).ok_or_else(|| Error::Unsupported(label.to_owned()))
    };
    let encoding = label.map(named).transpose()?.filter(|_| str::from_utf8(bytes).is_err()).unwrap_or(UTF_8);
    let (text, encoding, is_invalid) = encoding.decode(bytes);
    // Some exports have a stray control character, but not many.
    if text.bytes().filter(|byte| *byte < b'\t').count() * 50 > text.len() {
        return Err(Error::Binary);
    }
    if is_invalid {
        let valid = text.split(char::REPLACEMENT_CHARACTER).next().unwrap_or_default();
        return Err(Error::Invalid { charset: encoding.name(), line: 1 + count_line_breaks(valid) });
    }
    Ok(text)
}

/// Counts line breaks: CR, LF or CRLF.
pub fn count_line_breaks(text: &str) -> u32 {
    (text.matches(['\r', '\n']).count() - text.matches("\r\n").count()) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "section;row\r\nCafé;1\r\n";

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn a_label_applies_only_to_a_file_that_is_not_unicode() {
        let marked = format!("\u{feff}{TEXT}");
        let files = [TEXT.into(), utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes), marked.into()];
        for file in files {
            for label in [None, Some("windows-1252")] {
                assert_eq!(decode(&file, label).unwrap(), TEXT);
            }
        }
        for (label, bytes, text) in [
            ("CP1252", &b"Caf\xe9 \x80"[..], "Café €"),
            ("macintosh", b"J\x9arg B\x8ar", "Jörg Bär"),
            ("windows-1250", b"\xa3ukasz Dvo\xf8\xe1k", "Łukasz Dvořák"),
        ] {
            assert_eq!(decode(bytes, Some(label)).unwrap(), text);
        }
    }

    #[test]
    fn errors_name_their_cause() {
        let invalid = |charset, line| Err(Error::Invalid { charset, line });
        assert_eq!(decode(b"section;row\r\nA;1\rCaf\xe9;1\r\n", None), invalid("UTF-8", 3));
        assert_eq!(decode(b"\x81\x20", Some("shift_jis")), invalid("Shift_JIS", 1));
        assert_eq!(decode(b"x", Some("klingon")), Err(Error::Unsupported("klingon".into())));
        assert_eq!(decode(&utf16(TEXT, u16::to_le_bytes), None), Err(Error::Binary));
    }
}
