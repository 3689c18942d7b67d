//! What staff write in e-mails is plain text. Paragraphs stay, and web addresses become links that show where they
//! lead; nothing else has a meaning.

use std::fmt::Write as _;

use crate::programme::escape::markup;

/// What stands behind an address and is not of it.
const BEHIND: &[char] = &['.', ',', ';', ':', '!', '?', ')', ']', '}', '\'', '"', '’', '”', '“', '»'];

/// Paragraphs: what has an empty line between.
pub fn paragraphs(text: &str) -> Vec<String> {
    let mut paragraphs = vec![String::new()];
    for line in text.lines().map(str::trim_end) {
        match paragraphs.last_mut() {
            Some(last) if !line.is_empty() => {
                if !last.is_empty() {
                    last.push('\n');
                }
                last.push_str(line);
            }
            _ => paragraphs.push(String::new()),
        }
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs
}

/// A paragraph as markup.
pub fn html(paragraph: &str) -> String {
    let mut out = String::with_capacity(paragraph.len() + 64);
    let mut rest = paragraph;
    while let Some(at) = ["https://", "http://"].iter().filter_map(|scheme| rest.find(scheme)).min() {
        let (before, from) = rest.split_at(at);
        let end = from.find(|c: char| c.is_whitespace() || c.is_control() || "<>\"".contains(c)).unwrap_or(from.len());
        let address = from.get(..end).unwrap_or_default().trim_end_matches(BEHIND);
        let (shown, leads) = (markup(address), !address.ends_with("://"));
        out += &markup(before);
        if leads {
            // Writing to a text cannot fail.
            let _ = write!(out, "<a href=\"{shown}\">{shown}</a>");
        } else {
            out += &shown;
        }
        rest = from.get(address.len()..).unwrap_or_default();
    }
    out += &markup(rest);
    out.replace('\n', "<br>")
}
