//! Sorts people by surname, in the alphabet of a language. A name is one text, so its surname is a guess.

use icu_collator::Collator;
use icu_collator::options::CollatorOptions;
use icu_locale::{LanguageIdentifier, Locale, LocaleExpander};

/// What may follow a surname.
const SUFFIXES: [&str; 9] = ["jr", "sr", "jun", "sen", "ii", "iii", "mbe", "obe", "phd"];

/// The last word, or the one before a comma, as in "Baker, Carl". A remark in brackets does not count.
fn surname(name: &str) -> &str {
    let words = name.split([',', '(']).next().unwrap_or(name).split_whitespace();
    let is_suffix = |word: &&str| SUFFIXES.iter().any(|suffix| word.trim_end_matches('.').eq_ignore_ascii_case(suffix));
    words.rev().find(|word| !is_suffix(word)).unwrap_or(name)
}

/// The language that most people in a country write. `country` is an ISO 3166 code.
pub fn language_of(country: &str) -> Option<String> {
    let mut id: LanguageIdentifier = format!("und-{country}").parse().ok()?;
    LocaleExpander::new_common().maximize(&mut id);
    Some(id.language.to_string())
}

/// Those without a name come last. The sort is stable. `language` is a BCP 47 tag.
pub fn sort<T>(people: &mut [T], language: &str, name: impl Fn(&T) -> &str) {
    let locale = language.parse().unwrap_or(Locale::UNKNOWN);
    let Ok(collator) = Collator::try_new(locale.into(), CollatorOptions::default()) else { return };
    people.sort_by_cached_key(|person| {
        let (name, mut key) = (name(person), Vec::new());
        let Ok(()) = collator.write_sort_key_to(surname(name), &mut key);
        key.push(0);
        let Ok(()) = collator.write_sort_key_to(name, &mut key);
        (name.is_empty(), key)
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sorted<const N: usize>(language: &str, mut names: [&'static str; N]) -> [&'static str; N] {
        names.reverse();
        sort(&mut names, language, |name| name);
        names
    }

    #[test]
    fn people_are_sorted_by_surname() {
        let names =
            ["Zoe Abbott", "Baker, Ann", "Dr Carl Baker", "émile", "Frank (band)", "Al King Jr.", "Özge", "Pat", ""];
        assert_eq!(sorted("en", names), names);
    }

    #[test]
    fn the_language_has_its_own_alphabet() {
        assert_eq!(sorted("de", ["Öberg", "Olsson", "Zorn"]), ["Öberg", "Olsson", "Zorn"]);
        assert_eq!(sorted(&language_of("SE").unwrap(), ["Olsson", "Zorn", "Öberg"]), ["Olsson", "Zorn", "Öberg"]);
        assert_eq!(sorted("tr", ["Cuma", "Çam", "Irmak", "İnan"]), ["Cuma", "Çam", "Irmak", "İnan"]);
    }
}
