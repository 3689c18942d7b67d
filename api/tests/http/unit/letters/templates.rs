//! Unit tests of `letters::templates`.

use api::internals::letters::templates::{Values, fill};
use minijinja::value::Value;

fn values() -> Values {
    let texts = [("name", "<b>{{ event }}</b>"), ("event", "A & B"), ("reason", "")].map(|(n, v)| (n, Value::from(v)));
    texts.into_iter().chain([("tickets", Value::from(2)), ("shows", Value::from_safe_string("<hr>".into()))]).collect()
}

#[test]
fn values_are_put_in_once_and_escaped_by_where_they_stand() {
    let source = "{{ name }} {% if tickets > 1 and not reason %}{{ tickets }}{% else %}one{% endif %}{{ shows }}";
    assert_eq!(fill(source, &values(), false).unwrap(), "<b>{{ event }}</b> 2<hr>");
    let page = fill(source, &values(), true).unwrap();
    assert!(page.starts_with("&lt;b&gt;{{ event }}&lt;") && page.ends_with("2<hr>"), "{page}");
    assert_eq!(fill("{# {{ nothing }} #}{{ '}}' }}{{- event -}} { }", &values(), false).unwrap(), "}}A & B{ }");
}

#[test]
fn mistakes_are_found_where_they_are() {
    for (source, line, column, word) in [
        ("Hello {{ nmae }}", 1, 10, Some("nmae")),
        ("Ä\nÄÖ {% if event and ( evnt ) %}x{% endif %}", 2, 22, Some("evnt")),
        ("{{ event.title }}", 1, 9, None),
        ("{{ event|upper }}", 1, 9, None),
        ("{{ event * 1000000 }}", 1, 10, None),
        ("{% for c in event %}{% endfor %}", 1, 3, None),
        ("\n{% set name = event ~ event %}", 2, 3, None),
        ("{% include 'secrets' %}", 1, 3, None),
        ("{{ range(9) }}", 1, 4, Some("range")),
    ] {
        let mistake = fill(source, &values(), false).unwrap_err();
        assert_eq!((mistake.line, mistake.column, mistake.word.as_deref()), (line, column, word), "{source}");
    }
    for (source, line) in
        [("a\n{{ event", 2), ("x\n{% if event %}\n\nx", 2), ("x\n{% endif %}", 2), ("{{ event event }}", 1)]
    {
        assert_eq!(fill(source, &values(), false).unwrap_err().line, line, "{source}");
    }
}

#[test]
fn nothing_takes_long_or_gets_large() {
    let deep = format!("{}x{}", "{% if event %}".repeat(5_000), "{% endif %}".repeat(5_000));
    let within = format!("{{{{ {}event{} }}}}", "(".repeat(40_000), ")".repeat(40_000));
    let large = Values::from([("name", Value::from("x".repeat(1_000)))]);
    for (source, values) in [(deep, values()), (within, values()), ("{{ name }}".repeat(9_000), large)] {
        assert!(fill(&source, &values, true).is_err());
    }
}
