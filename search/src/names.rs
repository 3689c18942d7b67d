//! Normalises and compares names. Names of categories, sections, cities and tags, and voucher codes, are always
//! compared by [`key`]. People's names are stored in the form that [`tidy`] returns, and searched with a [`NameQuery`].

use icu_normalizer::ComposingNormalizerBorrowed;

use crate::analyzer::{ascii_folder, fold};

/// The first code point of the scripts in which invisible characters affect letter shapes (Hebrew, Arabic, Indic
/// scripts and ideographs).
const SHAPED_FROM: char = '\u{590}';

/// Whether a character is invisible. Such characters come along when text is copied from a page or a document.
fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{180e}' | '\u{200b}' | '\u{200e}' | '\u{200f}'
            | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{2800}' | '\u{3164}' | '\u{feff}' | '\u{ffa0}'
            | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}'
    )
}

/// Whether a character is a joiner or a variation selector: invisible, but able to shape its neighbours in some
/// scripts.
fn is_shaping(c: char) -> bool {
    matches!(c, '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}' | '\u{e0100}'..='\u{e01ef}')
}

/// The zero-width non-joiner and joiner.
const JOINERS: [char; 2] = ['\u{200c}', '\u{200d}'];

/// Cleans up a name or another short text: removes invisible characters, collapses and trims whitespace, and normalises
/// to NFC.
pub fn tidy(input: &str) -> String {
    if input.split(' ').all(|word| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_graphic())) {
        return input.to_owned();
    }
    let mut visible = String::with_capacity(input.len());
    for c in input.chars() {
        let shapes = is_shaping(c) && visible.ends_with(|before: char| before >= SHAPED_FROM && !is_shaping(before));
        if c.is_whitespace() {
            visible.truncate(visible.trim_end_matches(JOINERS).len());
            visible.push(' ');
        } else if shapes || !(is_shaping(c) || is_invisible(c) || c.is_control()) {
            visible.push(c);
        }
    }
    let words: Vec<&str> = visible.trim_end_matches(JOINERS).split_whitespace().collect();
    ComposingNormalizerBorrowed::new_nfc().normalize(&words.join(" ")).into_owned()
}

/// Words or parts of words to search for in names, addresses and notes, in any order. It ignores case and accents, like
/// the event search. Characters with a two-letter transliteration match both spellings (`muller` and `mueller` find
/// Müller).
#[derive(Debug, Clone)]
pub struct NameQuery {
    /// The spellings of each word.
    pub(crate) words: Vec<Vec<String>>,
}

impl NameQuery {
    pub fn new(input: &str) -> Self {
        let words = input.split(|c: char| c.is_whitespace() || c == ',').flat_map(|word| {
            // A hyphen separates the parts of a double name, but belongs to an e-mail address or an order number.
            let is_name = !word.contains(|c: char| c == '@' || c.is_ascii_digit());
            word.split(move |c| is_name && c == '-')
        });
        let mut words: Vec<_> = words.filter(|word| !word.is_empty()).map(folded_spellings).collect();
        words.sort_unstable();
        words.dedup();
        if words.is_empty() {
            words.push(folded_spellings(input));
        }
        Self { words }
    }

    pub fn matches(&self, text: &str) -> bool {
        let text = folded_spellings(text);
        self.words.iter().all(|spellings| spellings.iter().any(|word| text.iter().any(|text| text.contains(word))))
    }
}

/// The folded forms of a text: without apostrophes and accents, and with two-letter transliterations if they differ.
pub(crate) fn folded_spellings(text: &str) -> Vec<String> {
    let mut key = key(text);
    key.retain(|c| !matches!(c, '\'' | '’'));
    if key.is_ascii() {
        return vec![key];
    }
    let key: String = key.chars().filter(|c| !is_shaping(*c)).collect();
    let mut folding = ascii_folder();
    let mut spellings = vec![fold(&mut folding, &key)];
    let mut transliterated = key.clone();
    for (letter, pair) in [('ä', "ae"), ('ö', "oe"), ('ü', "ue"), ('ø', "oe"), ('å', "aa")] {
        transliterated = transliterated.replace(letter, pair);
    }
    if transliterated != key {
        spellings.push(fold(&mut folding, &transliterated));
    }
    spellings
}

/// How `ä`, `ö` and `ü` are written in ASCII.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Umlauts {
    /// `ae`, `oe` and `ue`, as in German.
    AddE,
    /// `a`, `o` and `u`, as in Turkish.
    DropDots,
}

const SLUG_BYTES_MAX: usize = 60;

/// A name as part of a URL: its first words in lower-case ASCII, joined by hyphens. Other scripts are left out.
pub fn slug(name: &str, umlauts: Umlauts) -> String {
    let spellings = folded_spellings(name);
    let spelling = if umlauts == Umlauts::AddE { spellings.last() } else { spellings.first() };
    let words = spelling.into_iter().flat_map(|text| text.split(|c: char| !c.is_ascii_alphanumeric()));
    let mut slug = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-");
    if let Some(beginning) = slug.get(..=SLUG_BYTES_MAX) {
        let end = beginning.rfind('-').unwrap_or(SLUG_BYTES_MAX);
        slug.truncate(end);
    }
    slug
}

/// The key by which names are compared. It ignores case, extra whitespace and the Unicode form (`é` as one character or
/// two), but not accents.
///
/// Case folding uses Unicode's full mapping, so `STRASSE` equals `Straße`. The Turkish i is an exception. Turkish has
/// two letters, `i İ` and `ı I`, where other languages have one, `i I`, and a name's language is unknown. On a Turkish
/// keyboard, the voucher code `indirim` typed in capitals arrives as `İNDİRİM` or as `INDIRIM`, so all four characters
/// are treated as equal. The price is that Turkish names that differ only in the dot, such as `sinir` and `sınır`, are
/// equal too.
pub fn key(name: &str) -> String {
    let folded = if name.is_ascii() {
        name.to_ascii_lowercase()
    } else {
        let normalizer = ComposingNormalizerBorrowed::new_nfc();
        // Fold through upper case, which is the only mapping that connects ß and SS, ς and σ, or ı and i.
        let name = normalizer.normalize(name);
        let letters = name.chars().filter(|c| !is_invisible(*c)).flat_map(char::to_lowercase);
        let letters: String = letters.flat_map(char::to_uppercase).flat_map(char::to_lowercase).collect();
        // İ lower-cases to an i followed by a combining dot.
        normalizer.normalize(&letters.replace("i\u{307}", "i")).into_owned()
    };
    let mut words = folded.split_whitespace();
    let mut key = words.next().unwrap_or_default().to_owned();
    for word in words {
        key.push(' ');
        key.push_str(word);
    }
    key
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tidy_removes_invisible_characters_and_extra_spaces() {
        for (input, expected) in [
            ("\u{a0}Ada\u{200b} Love\u{ad}lace\u{202e}\u{a0}", "Ada Lovelace"),
            ("\u{feff}Ada\u{200d}\t Lovelace\r\n", "Ada Lovelace"),
            ("Zoe\u{308}", "Zoë"),
            ("\u{2067}عمر\u{2069}", "عمر"),
            // Persian separates the parts of a word with a zero-width non-joiner.
            ("علی\u{200c}رضا", "علی\u{200c}رضا"),
            ("علی\u{200c} ", "علی"),
            ("葛\u{e0100}城", "葛\u{e0100}城"),
            ("O'Brien-Smith, 3rd", "O'Brien-Smith, 3rd"),
            ("\u{3164}\u{200b}\u{2800}", ""),
            ("\0\u{7f}", ""),
        ] {
            assert_eq!(tidy(input), expected, "{input:?}");
            assert_eq!(tidy(expected), expected, "{input:?}");
        }
    }

    #[test]
    fn name_query_ignores_case_and_accents() {
        for (input, name) in [
            ("ISIK", "Işık Yılmaz"),
            ("ışık", "ISIK YILMAZ"),
            ("yilmaz", "Işık Yılmaz"),
            ("muller", "Jörg Müller"),
            ("mueller", "Jörg Müller"),
            ("Müller", "joerg mueller"),
            ("MU\u{308}LLER", "Müller"),
            ("strauss", "Strauß"),
            ("STRAUß", "Strauss"),
            ("soren", "Søren"),
            ("soeren", "Søren"),
            ("rene e", "René  Évrard"),
            ("чайк", "ЧАИ\u{306}КА"),
            ("@example", "ada@Example.org"),
            ("ada lovelace", "Ada\u{a0}Love\u{200b}lace"),
            ("", "Ada"),
        ] {
            assert!(NameQuery::new(input).matches(name), "{input} {name}");
        }
        assert!(!NameQuery::new("moller").matches("Müller"));
        assert!(!NameQuery::new("mueller").matches("Muller"));
    }

    #[test]
    fn name_query_finds_its_words_in_any_order() {
        for (input, name, is_found) in [
            ("Holt Mary", "Mary Ann Holt", true),
            ("Mary Holt", "Mary Ann Holt", true),
            ("Holt, Mary", "Mary Ann Holt", true),
            ("Meyer Roth", "Lena Meyer-Roth", true),
            ("Meyer-Roth", "Lena Meyer Roth", true),
            ("mueller jorg", "Jörg Müller", true),
            ("obrien", "Niamh O’Brien", true),
            ("Mary Roth", "Mary Ann Holt", false),
            ("12-34", "34-12", false),
            ("-", "Mary Ann Holt", false),
        ] {
            assert_eq!(NameQuery::new(input).matches(name), is_found, "{input} in {name}");
        }
    }

    #[test]
    fn key_ignores_case_spaces_and_unicode_form() {
        for (one, other) in [
            ("Best", "best"),
            (" Rang  links ", "RANG LINKS"),
            ("Rang\u{a0}links", "Rang links"),
            ("Café", "CAFE\u{301}"),
            ("Große Bühne", "GROSSE BU\u{308}HNE"),
            ("GROẞE BÜHNE", "große Bühne"),
            ("Зал й", "ЗАЛ И\u{306}"),
            ("ΟΔΟΣ", "οδος"),
            ("οδός", "ΟΔΌΣ"),
            ("\u{feff}Loge\u{200b}", "loge"),
        ] {
            assert_eq!(key(one), key(other), "{one} {other}");
        }
        for (one, other) in [("Café", "Cafe"), ("Rang 1", "Rang1"), ("Loge 2", "Loge ²"), ("A", "А")] {
            assert_ne!(key(one), key(other), "{one} {other}");
        }
    }

    #[test]
    fn all_four_turkish_i_characters_are_equal() {
        for input in ["indirim", "İNDİRİM", "INDIRIM", "ındırım", "I\u{307}NDI\u{307}RI\u{307}M", "i\u{307}ndirim"]
        {
            assert_eq!(key(input), "indirim", "{input}");
        }
    }

    #[test]
    fn key_is_idempotent() {
        for text in ["", " ", "ŉ ǰ ΐ", "ﬁnale", "Ǆ ǅ ǆ", "ᾼ ᾳ", "İi̇ı", "ẞß", "Ⅷ ⓐ", "K Å µ ſ"]
        {
            assert_eq!(key(&key(text)), key(text), "{text}");
        }
    }
}
