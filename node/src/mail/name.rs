//! Encodes the display name in an address header so that every mail client reads it the same way. Organization names
//! can contain any character, but address delimiters are left out even where quoting would make them valid: large mail
//! services take such names for forgeries, and many clients decode a header first, then look for addresses, and reply
//! to whatever looks like one.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use lettre::message::Mailbox;
use lettre::message::header::{HeaderName, HeaderValue};

/// The characters that delimit addresses or their parts.
const SPECIALS: [char; 12] = ['(', ')', '<', '>', '[', ']', ':', ';', '@', '\\', ',', '"'];
/// The offset from an ASCII character to its full-width form, which looks the same.
const FULL_WIDTH_OFFSET: u32 = 0xfee0;
/// Bytes of text in one encoded word, which is limited to 75 characters (RFC 2047 section 2).
const WORD_BYTES_MAX: usize = 45;
/// The recommended line length limit (RFC 5322 section 2.1.1).
const LINE_CHARS_MAX: usize = 78;

/// Builds a header with one address and its display name.
pub(super) fn header(field: &'static str, mailbox: &Mailbox) -> HeaderValue {
    let address = mailbox.email.to_string();
    let name = mailbox.name.as_deref().map_or_default(phrase);
    let all = if name.is_empty() { address.clone() } else { format!("{name} <{address}>") };
    // Fold at spaces, also inside quoted strings.
    let (mut folded, mut line) = (String::with_capacity(all.len() + 8), field.len() + 1);
    for word in all.split(' ') {
        if line + word.len() >= LINE_CHARS_MAX && !folded.is_empty() {
            folded.push_str("\r\n");
            line = 0;
        }
        if !folded.is_empty() {
            folded.push(' ');
        }
        folded.push_str(word);
        line += word.len() + 1;
    }
    HeaderValue::dangerous_new_pre_encoded(HeaderName::new_from_ascii_str(field), address, folded)
}

fn is_delimiter(c: char) -> bool {
    let ascii = u32::from(c).checked_sub(FULL_WIDTH_OFFSET).and_then(char::from_u32).unwrap_or(c);
    SPECIALS.contains(&ascii)
}

/// Encodes a display name without its delimiters. Uses quoting where that is enough, because all clients interpret it
/// the same way.
fn phrase(name: &str) -> String {
    let words = name.split(|c: char| c.is_whitespace() || c.is_control() || is_delimiter(c));
    let name = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    // Text that looks like an encoded word must be encoded itself, or clients would decode it.
    if !name.is_ascii() || name.contains("=?") {
        encoded(&name)
    } else if name.bytes().all(|b| b.is_ascii_alphanumeric()) {
        name
    } else {
        format!("\"{name}\"")
    }
}

/// Encodes the text as one or more encoded words (RFC 2047). Mail clients do not display the spaces between such words.
fn encoded(run: &str) -> String {
    let (mut words, mut word) = (Vec::new(), String::new());
    for c in run.chars() {
        if word.len() + c.len_utf8() > WORD_BYTES_MAX {
            words.push(std::mem::take(&mut word));
        }
        word.push(c);
    }
    words.push(word);
    let parts = words.iter().map(|word| format!("=?utf-8?b?{}?=", STANDARD.encode(word)));
    parts.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Decodes a display name as a mail client would.
    fn decode_name(value: &str) -> String {
        if !value.starts_with("=?") {
            return value.trim_matches('"').to_owned();
        }
        let decode = |word: &str| {
            assert!(word.len() <= 75, "{word}");
            let text = word.strip_prefix("=?utf-8?b?").and_then(|word| word.strip_suffix("?=")).unwrap();
            String::from_utf8(STANDARD.decode(text).unwrap()).unwrap()
        };
        value.split(' ').map(decode).collect()
    }

    #[test]
    fn a_display_name_loses_only_what_could_be_read_as_part_of_an_address() {
        let long = ["Grüße und Küsse ".repeat(12), "The House of Houses ".repeat(8)];
        let unchanged = ["Şehir Tiyatrosu", "St. Mary's Hall & Bar", "=?utf-8?b?PGFAYi5jPg==?="];
        let unchanged = unchanged.into_iter().chain(long.iter().map(|name| name.trim_end()));
        let changed = [
            ("Kino: Rex, Saal \"2\" @Wien", "Kino Rex Saal 2 Wien"),
            ("Bar, Bühne und Keller", "Bar Bühne und Keller"),
            ("boss＠bank.example", "boss bank.example"),
            ("A\\B <c@d.example>", "A B c d.example"),
            ("St. Pauli (Ulm); Süd", "St. Pauli Ulm Süd"),
            (" Play\r\nBcc:\ta ", "Play Bcc a"),
        ];
        for (name, shown) in unchanged.map(|name| (name, name)).chain(changed) {
            let mailbox = Mailbox::new(Some(name.to_owned()), "t@example.org".parse().unwrap());
            let mut headers = lettre::message::header::Headers::new();
            headers.insert_raw(header("From", &mailbox));
            let text = headers.to_string();
            assert!(text.is_ascii() && text.lines().all(|line| line.len() <= LINE_CHARS_MAX), "{text}");
            let value = text.strip_prefix("From: ").unwrap().trim_end().replace("\r\n", "");
            assert_eq!(decode_name(value.strip_suffix(" <t@example.org>").unwrap()), shown);
        }
        assert_eq!(phrase("@:"), "");
    }
}
