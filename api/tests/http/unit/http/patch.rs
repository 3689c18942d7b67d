//! Tests JSON merge patches, and the JSON pointers in their errors.

use api::internals::http::patch::patched;
use serde::{Deserialize, Serialize};
use serde_json::json;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Room {
    name: String,
    #[serde(default)]
    note: String,
    #[serde(default = "two")]
    doors: u8,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    floor: Option<Floor>,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Floor {
    level: i8,
}

fn two() -> u8 {
    2
}

/// Errors never refer to a position in the merged document, because the client never saw that document.
#[test]
fn required_fields_cannot_be_null_and_errors_point_into_the_patch() {
    let room = || Room { name: "Hall".into(), note: "old".into(), doors: 3, floor: Some(Floor { level: 1 }) };
    let cleared = patched(&room(), &json!({"note": null, "doors": null, "floor": null})).unwrap();
    assert_eq!(cleared, Room { note: String::new(), doors: two(), floor: None, ..room() });
    for (patch, pointer) in [
        (json!({"name": null}), "/name"),
        (json!({"floor": {"level": null}}), "/floor/level"),
        (json!({"note": "new", "doors": "two"}), "/doors"),
        (json!({"floor": {"level": 1.5}}), "/floor/level"),
        (json!({"colour": 1}), "/colour"),
    ] {
        let problem = patched(&room(), &patch).unwrap_err();
        let error = &problem.field("errors").unwrap()[0];
        assert_eq!(error["pointer"], pointer, "{patch}: {error}");
        assert!(!error["detail"].as_str().unwrap().contains("column"), "{error}");
        assert!(patch.pointer(pointer).is_some());
    }
}

#[test]
fn merge_patch_follows_the_rfc() {
    for (before, patch, after) in [
        (json!({"a": 1, "b": 2}), json!({"a": null, "c": 3}), json!({"b": 2, "c": 3})),
        (json!({"a": {"b": 1, "c": 2}}), json!({"a": {"b": 7}}), json!({"a": {"b": 7, "c": 2}})),
        (json!({"a": [1, 2]}), json!({"a": [3]}), json!({"a": [3]})),
        (json!({"a": 1}), json!({"a": {"b": null, "c": 1}}), json!({"a": {"c": 1}})),
    ] {
        assert_eq!(patched(&before, &patch).unwrap(), after);
    }
}
