//! Tests of the language lookup, the shipped files and the generator's checks.

#[path = "../generator.rs"]
mod generator;

use translations::{ENGLISH, fill, find, for_language, languages};

const ENGLISH_SOURCE: &str = r#"
    messages = { greeting = "Hello {name}", templates.thanks = { subject = "Thanks", text = "{{ event }}" } }
    tickets = { days = ["Monday", "Tuesday"] }
"#;

/// The code generated from `ENGLISH_SOURCE` and one more file, or the error message.
fn generate(language: &str, source: &str) -> Result<String, String> {
    let sources = [("en", ENGLISH_SOURCE), (language, source)].map(|(code, text)| (code.to_owned(), text.to_owned()));
    generator::generate(&sources.into()).map_err(|error| error.to_string())
}

#[test]
fn tags_match_regardless_of_case_and_region() {
    for tag in ["de", "DE", "de-AT", "de_CH"] {
        assert_eq!(for_language(Some(tag)).tickets.seat, "Platz");
    }
    for tag in [None, Some(""), Some("zz"), Some("deutsch")] {
        assert_eq!(for_language(tag).language, "en");
    }
}

#[test]
fn find_matches_only_exact_codes() {
    assert_eq!(find("tr").unwrap().language, "tr");
    assert!(find("TR").is_none() && find("tr-TR").is_none());
}

#[test]
fn a_missing_section_falls_back_to_english() {
    let french = for_language(Some("fr"));
    assert_eq!((french.tables.language, french.tables.finance.invoice), ("fr", "Facture"));
    assert_eq!((french.example.language, std::ptr::eq(french.example, ENGLISH.example)), ("en", true));
}

#[test]
fn templates_are_found_by_occasion_name() {
    let templates = &for_language(Some("de")).messages.templates;
    assert_eq!(templates.get("payment_failed"), Some(&templates.payment_failed));
    assert_eq!(templates.get("birthday"), None);
}

#[test]
fn every_language_has_formats_that_callers_can_use() {
    for language in languages() {
        let translations = find(language).unwrap();
        assert_eq!(translations.tables.csv_separator.chars().count(), 1, "{language}");
        assert_ne!(translations.tables.csv_separator, translations.tables.decimal_point, "{language}");
        assert!(translations.tickets.formats.date_time.ends_with(", {time}"), "{language}");
    }
}

#[test]
fn fill_does_not_expand_values() {
    assert_eq!(fill("{a}, {b}{unknown}!", &[("a", "{b}"), ("b", "two")]), "{b}, two!");
}

#[test]
fn an_omitted_section_falls_back_to_english() {
    let code = generate("it", r#"tickets.days = ["lunedì", "martedì"]"#).unwrap();
    assert!(code.contains(r#"language: "it", messages: &EN_MESSAGES, tickets: &IT_TICKETS"#), "{code}");
}

#[test]
fn mistakes_are_reported_with_file_and_key() {
    let cases = [
        ("[tickets]", "`tickets.days` is missing"),
        ("[ticket]", "`ticket` is not a key in en.toml"),
        ("tickets.weeks = []", "`tickets.weeks` is not a key in en.toml"),
        ("tickets.days = ['lunedì']", "`tickets.days` must have 2 items, as in en.toml"),
        ("tickets.days = 2", "`tickets.days` must be a string, array or table, as in en.toml"),
        (
            "messages.greeting = 'Ciao {nome}'",
            "`messages.greeting` has the placeholder {nome}, which the English text lacks",
        ),
    ];
    for (source, expected) in cases {
        assert_eq!(generate("it", source), Err(format!("locales/it.toml: {expected}")));
    }
    assert!(generate("it", "[tickets").unwrap_err().starts_with("locales/it.toml: TOML parse error at line 1"));
    assert!(generate("pt-BR", "").unwrap_err().starts_with("locales/pt-BR.toml: the name must be"));
}

#[test]
fn templates_are_exempt_from_the_placeholder_check() {
    let source = "messages = { greeting = 'Ciao', templates.thanks = { subject = '{{ name }}', text = 'Grazie' } }";
    generate("it", source).unwrap();
}
