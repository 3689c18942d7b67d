//! Tests how errors from a plan import become error responses, with a JSON pointer or a line number.

use api::internals::http::problem::{Kind, Problem};
use plan_import::{csv, json};

fn error_pointer(body: &str) -> String {
    let problem = Problem::from(json::parse(body).unwrap_err());
    assert_eq!(problem.kind(), Kind::InvalidPlan, "{body}");
    problem.field("pointer").unwrap().as_str().unwrap().to_owned()
}

#[test]
fn errors_point_to_the_invalid_field() {
    let seat = |seat: &str| {
        format!(r#"{{"categories":[{{"name":"A"}}],"zones":[{{"rows":[{{"seats":[{{"category":"A"}},{seat}]}}]}}]}}"#)
    };
    assert_eq!(error_pointer(&seat(r#"{"category":"B"}"#)), "/zones/0/rows/0/seats/1/category");
    assert_eq!(error_pointer(&seat("{}")), "/zones/0/rows/0/seats/1/category");
    assert_eq!(error_pointer(&seat(r#"{"category":"A","position":{"x":1e300}}"#)), "/zones/0/rows/0/seats/1/position");
    assert_eq!(error_pointer(&seat(r#"{"category":"A","position":{"x":"1"}}"#)), "/zones/0/rows/0/seats/1/position/x");
    assert_eq!(
        error_pointer(&seat(r#"{"category":"A","attributes":["gold"]}"#)),
        "/zones/0/rows/0/seats/1/attributes/0"
    );
    assert_eq!(error_pointer(r#"{"name":"x"}"#), "");
    assert_eq!(error_pointer(r#"{"zones":[{"areas":[{"capacity":5}]}]}"#), "/zones/0/areas/0/category");
    assert_eq!(error_pointer(r#"{"zones":[{"areas":[{"capacity":-5}]}]}"#), "/zones/0/areas/0/capacity");
}

#[test]
fn type_errors_in_a_nested_plan_are_reworded_and_point_into_the_file() {
    let problem = Problem::from(json::parse(r#"{"data":{"zones":5}}"#).unwrap_err());
    assert_eq!(problem.message(), "/data/zones: expected a list, not 5");
    assert_eq!(problem.field("pointer"), Some(&"/data/zones".into()));
    assert_eq!(Problem::from(json::parse("{").unwrap_err()).kind(), Kind::MalformedRequest);
}

#[test]
fn csv_and_encoding_errors_have_a_line() {
    let fields = |problem: &Problem| ["pointer", "line", "column"].map(|name| problem.field(name).cloned());
    let problem = Problem::from(csv::parse("section,row,seat,category\nS,A,,B\n", "Hall").unwrap_err());
    assert_eq!((problem.kind(), problem.message()), (Kind::InvalidPlan, "line 2, seat: a value is missing"));
    assert_eq!(fields(&problem), [Some("".into()), Some(2.into()), Some("seat".into())]);
    let problem = Problem::from(plan_import::decode(b"a\n\xe9", None).unwrap_err());
    assert_eq!((problem.kind(), fields(&problem)), (Kind::InvalidPlan, [Some("".into()), Some(2.into()), None]));
    for workbook in [b"PK\x03\x04\xe9", b"\xd0\xcf\x11\xe0\xe9"] {
        assert!(plan_import::decode(workbook, Some("windows-1252")).unwrap_err().to_string().contains("workbook"));
    }
    let problem = Problem::from(plan_import::decode(b"x", Some("klingon")).unwrap_err());
    assert_eq!(problem.kind(), Kind::UnsupportedMediaType);
}
