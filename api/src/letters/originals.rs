//! The standard texts for each occasion in each language. They are templates like those that organizations write, so
//! that they have something to start from. `originals/` has a file for each language, with the subject below the name
//! of each occasion, and then the text.

use booking::letters::templates::{Language, Occasion};

const ENGLISH: &str = include_str!("originals/en.txt");
const GERMAN: &str = include_str!("originals/de.txt");
const TURKISH: &str = include_str!("originals/tr.txt");

/// Subject and text.
pub fn original(occasion: Occasion, language: Language) -> (&'static str, &'static str) {
    let all = match language {
        Language::English => ENGLISH,
        Language::German => GERMAN,
        Language::Turkish => TURKISH,
    };
    let from = all.split_once(&format!("[{}]\n", occasion.name())).map_or("", |(_, from)| from);
    let own = from.split_once("\n\n[").map_or(from, |(own, _)| own);
    let (subject, text) = own.split_once('\n').unwrap_or((own, ""));
    (subject, text.trim())
}
