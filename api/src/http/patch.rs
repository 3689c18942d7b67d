//! `PATCH`: applies a JSON merge patch (RFC 7396) to the current values, and checks the result as strictly as a
//! complete body.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

use crate::http::problem::{Kind, Problem};
use crate::http::write_request::{WriteRequest, parse_value};

/// Applies the merge patch in the request body to `current`. Absent fields stay as they are, and null clears a field or
/// resets it to its default. Fails if a required field is cleared.
pub(crate) fn merge<T: Serialize + DeserializeOwned>(request: &WriteRequest, current: &T) -> Result<T, Problem> {
    let patch: Map<String, Value> = request.untyped_json()?;
    patched(current, &Value::Object(patch))
}

pub fn patched<T: Serialize + DeserializeOwned>(current: &T, patch: &Value) -> Result<T, Problem> {
    let mut merged = serde_json::to_value(current).map_err(|_| Kind::Internal.problem())?;
    json_patch::merge(&mut merged, patch);
    let required = |pointer: &str| Problem::malformed("body", pointer, "this member is required, so it cannot be null");
    parse_value(merged).map_err(|(pointer, detail)| {
        let missing = detail.strip_prefix("missing field `").and_then(|rest| rest.split('`').next());
        let missing = missing.map(|name| format!("{pointer}/{name}"));
        let cleared = missing.filter(|missing| patch.pointer(missing).is_some_and(Value::is_null));
        cleared.map_or_else(|| Problem::malformed("body", &pointer, &detail), |missing| required(&missing))
    })
}

/// Deserializes a field that may be absent but must not be null.
pub(crate) fn given<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}
