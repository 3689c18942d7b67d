//! Unit tests of `mismatch`.

use api::internals::mismatch::plainly;
use serde::Deserialize;

#[derive(Debug, Deserialize)]
#[expect(dead_code, reason = "it is only read")]
struct Inner {
    x: f64,
}

#[derive(Debug, Deserialize)]
#[serde(untagged)]
#[expect(dead_code, reason = "it is only read")]
enum Either {
    One(u32),
    Many(Vec<u32>),
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Outer {
    inner: Option<Inner>,
    count: u32,
    change: i64,
    list: Vec<String>,
    flag: bool,
    either: Option<Either>,
}

#[test]
fn no_type_of_ours_is_named() {
    for (body, says) in [
        (r#"{"inner": {"x": "1"}}"#, "expected a number, not the string \"1\""),
        (r#"{"inner": {"x": null}}"#, "expected a number, not null"),
        (r#"{"inner": 5}"#, "expected an object, not 5"),
        (r#"{"inner": []}"#, "expected an object, not a list of 0"),
        (r#"{"count": -5}"#, "expected a whole number of at least 0, not -5"),
        (r#"{"count": 1.5}"#, "expected a whole number of at least 0, not 1.5"),
        (r#"{"change": "a, expected b"}"#, "expected a whole number, not the string \"a, expected b\""),
        (r#"{"list": {}}"#, "expected a list, not an object"),
        (r#"{"list": [[]]}"#, "expected a string, not a list"),
        (r#"{"flag": "yes"}"#, "expected a boolean, not the string \"yes\""),
        (r#"{"either": "x"}"#, "this has none of the accepted forms"),
    ] {
        let said = plainly(&serde_json::from_str::<Outer>(body).unwrap_err().to_string());
        assert!(said.starts_with(says), "{body}: {said}");
    }
    assert_eq!(plainly("missing field `zones` at line 1 column 2"), "missing field `zones` at line 1 column 2");
}
