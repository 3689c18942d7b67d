//! Tests that the normal form of JSON is the one whose hashes released versions have stored.

use api::internals::http::normal_json::normal_form;
use serde_json::Value;

#[test]
fn the_normal_form_is_what_a_sorted_value_writes() {
    let texts = [
        r#" { "b" : [1, -2, 3.50, 1e3, -0, 18446744073709551616, true, null], "a": {"z": {}, "y": []} } "#,
        r#"{"a": 1, "\u0061": 2, "a\"": "\u00fc\n\/", "a#": "ü", "a!": 0, "": "\ud83c\udfad", "Z": 1, "é": 2}"#,
        r#""text""#,
        r#"{"a": 1} x"#,
        r#"{"a": "\ud83c"}"#,
        "a,b",
    ];
    for text in texts {
        let expected = serde_json::from_str::<Value>(text).ok().map(|mut value| {
            value.sort_all_objects();
            value.to_string()
        });
        assert_eq!(normal_form(text.as_bytes()).map(|bytes| String::from_utf8(bytes).unwrap()), expected, "{text}");
    }
}
