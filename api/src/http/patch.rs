//! `PATCH`: applies a JSON merge patch (RFC 7396) to the current values, and checks the result as strictly as a
//! complete body.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

use crate::http::problem::{Kind, Problem};
use crate::http::write_request::{WriteRequest, parse, parse_value};

/// Applies the merge patch in the request body to `current`. Absent fields stay as they are, and null clears a field or
/// resets it to its default. Fails if a required field is cleared.
pub(crate) fn merge<T: Serialize + DeserializeOwned>(request: &WriteRequest, current: &T) -> Result<T, Problem> {
    request.must_be_json()?;
    let patch: Map<String, Value> = parse(&request.body)?;
    patched(current, &Value::Object(patch))
}

pub fn patched<T: Serialize + DeserializeOwned>(current: &T, patch: &Value) -> Result<T, Problem> {
    let mut cleared = Vec::new();
    collect_cleared(patch, "", &mut cleared);
    let mut merged = serde_json::to_value(current).map_err(|_| Kind::Internal.problem())?;
    json_patch::merge(&mut merged, patch);
    let required = |pointer: &str| Problem::malformed("body", pointer, "this member is required, so it cannot be null");
    parse_value(merged).map_err(|(pointer, detail)| {
        let missing = detail.strip_prefix("missing field `").and_then(|rest| rest.split('`').next());
        let missing = missing.map(|name| format!("{pointer}/{name}")).filter(|missing| cleared.contains(missing));
        missing.map_or_else(|| Problem::malformed("body", &pointer, &detail), |missing| required(&missing))
    })
}

/// Collects the JSON pointers of the fields that a patch sets to null.
fn collect_cleared(patch: &Value, at: &str, cleared: &mut Vec<String>) {
    for (field, value) in patch.as_object().into_iter().flatten() {
        let at = format!("{at}/{field}");
        if value.is_null() {
            cleared.push(at);
        } else {
            collect_cleared(value, &at, cleared);
        }
    }
}

/// Deserializes a field that may be absent but must not be null.
pub(crate) fn given<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}
