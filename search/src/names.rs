//! When two names are one. What people type as the name of a category, a section, a city or a tag, or as a voucher's code, is
//! compared by [`key`] and by nothing else. People's own names are kept as [`tidy`] puts them, and found by a [`Part`] of
//! them. Deliberately not here: words of texts that are looked for (`words`).

use icu_normalizer::ComposingNormalizerBorrowed;

use crate::words::{fold, folding};

/// Where the scripts begin whose letters are shaped by characters between them (Hebrew, Arabic, those of India, ideographs).
const SHAPED_FROM: char = '\u{590}';

/// Characters that nobody sees and that come along when text is copied from a page or a document.
fn is_unseen(c: char) -> bool {
    matches!(
        c,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{180e}' | '\u{200b}' | '\u{200e}' | '\u{200f}'
            | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{2800}' | '\u{3164}' | '\u{feff}' | '\u{ffa0}'
            | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}'
    )
}

/// Characters that are not seen themselves but shape the letters around them, where a script has such.
fn is_shaping(c: char) -> bool {
    matches!(c, '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}' | '\u{e0100}'..='\u{e01ef}')
}

/// Those of them that join two letters, or keep them apart.
const JOINERS: [char; 2] = ['\u{200c}', '\u{200d}'];

/// A name, or another short text, as its writer sees it: without characters that nobody sees, with one space between words and none
/// around them, in composed letters.
pub fn tidy(typed: &str) -> String {
    if typed.split(' ').all(|word| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_graphic())) {
        return typed.to_owned();
    }
    let mut seen = String::with_capacity(typed.len());
    for c in typed.chars() {
        let shapes = is_shaping(c) && seen.ends_with(|before: char| before >= SHAPED_FROM && !is_shaping(before));
        if c.is_whitespace() {
            seen.truncate(seen.trim_end_matches(JOINERS).len());
            seen.push(' ');
        } else if shapes || !(is_shaping(c) || is_unseen(c) || c.is_control()) {
            seen.push(c);
        }
    }
    let words: Vec<&str> = seen.trim_end_matches(JOINERS).split_whitespace().collect();
    ComposingNormalizerBorrowed::new_nfc().normalize(&words.join(" ")).into_owned()
}

/// What is looked for in names, addresses and notes. Neither the size of letters nor accents count, as in the search for events;
/// and letters that have a spelling of two plain ones are found by both (`muller` and `mueller` for Müller).
#[derive(Debug, Clone)]
pub struct Part(Vec<String>);

impl Part {
    /// As somebody typed it.
    pub fn of(typed: &str) -> Self {
        Self(plain(typed))
    }

    /// Whether a text has it.
    pub fn is_in(&self, text: &str) -> bool {
        let text = plain(text);
        self.0.iter().any(|part| text.iter().any(|text| text.contains(part)))
    }
}

/// A text in plain letters, in each of its spellings.
fn plain(text: &str) -> Vec<String> {
    let key = key(text);
    if key.is_ascii() {
        return vec![key];
    }
    let key: String = key.chars().filter(|c| !is_shaping(*c)).collect();
    let mut folding = folding();
    let mut spellings = vec![fold(&mut folding, &key)];
    let mut long = key.clone();
    for (letter, pair) in [('ä', "ae"), ('ö', "oe"), ('ü', "ue"), ('ø', "oe"), ('å', "aa")] {
        long = long.replace(letter, pair);
    }
    if long != key {
        spellings.push(fold(&mut folding, &long));
    }
    spellings
}

/// What a name is compared by: two names with the same key are one, however they are shown. The size of letters, spaces
/// around and between words, and the Unicode form (`é` as one character or as two) do not count; accents do.
///
/// Letters are folded by Unicode's full mapping, so `STRASSE` is `Straße`, but for the Turkish i. Turkish has two letters, `i İ` and
/// `ı I`, where other languages have one, `i I`, and nothing says which language a name is in. A code typed in capitals
/// on a Turkish keyboard comes as `İNDİRİM` or, by the other key, as `INDIRIM`, and both mean the voucher `indirim`. So all four are one letter here. The price is that Turkish names
/// that differ only in the dot, such as `sinir` and `sınır`, count as one.
pub fn key(name: &str) -> String {
    let folded = if name.is_ascii() {
        name.to_ascii_lowercase()
    } else {
        let forms = ComposingNormalizerBorrowed::new_nfc();
        // By way of the capitals, since some letters have no other way to each other: ß and SS, ς and σ, ı and i.
        let name = forms.normalize(name);
        let letters = name.chars().filter(|c| !is_unseen(*c)).flat_map(char::to_lowercase);
        let letters: String = letters.flat_map(char::to_uppercase).flat_map(char::to_lowercase).collect();
        // A small İ is an i with a dot of its own.
        forms.normalize(&letters.replace("i\u{307}", "i")).into_owned()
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
    fn a_name_is_kept_as_it_is_seen() {
        for (typed, kept) in [
            ("\u{a0}Ada\u{200b} Love\u{ad}lace\u{202e}\u{a0}", "Ada Lovelace"),
            ("\u{feff}Ada\u{200d}\t Lovelace\r\n", "Ada Lovelace"),
            ("Zoe\u{308}", "Zoë"),
            ("\u{2067}عمر\u{2069}", "عمر"),
            // Persian tells words apart by a character that is not seen.
            ("علی\u{200c}رضا", "علی\u{200c}رضا"),
            ("علی\u{200c} ", "علی"),
            ("葛\u{e0100}城", "葛\u{e0100}城"),
            ("O'Brien-Smith, 3rd", "O'Brien-Smith, 3rd"),
            ("\u{3164}\u{200b}\u{2800}", ""),
            ("\0\u{7f}", ""),
        ] {
            assert_eq!(tidy(typed), kept, "{typed:?}");
            assert_eq!(tidy(kept), kept, "{typed:?}");
        }
    }

    #[test]
    fn people_are_found_by_plain_letters() {
        for (typed, name) in [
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
            assert!(Part::of(typed).is_in(name), "{typed} {name}");
        }
        assert!(!Part::of("moller").is_in("Müller"));
        assert!(!Part::of("mueller").is_in("Muller"));
    }

    #[test]
    fn size_spaces_and_unicode_forms_do_not_tell_names_apart() {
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
    fn the_four_letters_i_of_turkish_are_one() {
        for typed in ["indirim", "İNDİRİM", "INDIRIM", "ındırım", "I\u{307}NDI\u{307}RI\u{307}M", "i\u{307}ndirim"]
        {
            assert_eq!(key(typed), "indirim", "{typed}");
        }
    }

    #[test]
    fn a_key_is_its_own_key() {
        for text in ["", " ", "ŉ ǰ ΐ", "ﬁnale", "Ǆ ǅ ǆ", "ᾼ ᾳ", "İi̇ı", "ẞß", "Ⅷ ⓐ", "K Å µ ſ"]
        {
            assert_eq!(key(&key(text)), key(text), "{text}");
        }
    }
}
