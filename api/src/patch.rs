//! `PATCH`: applies a JSON merge patch (RFC 7396) to the current values, and checks the result as strictly as a
//! complete body.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

use crate::action::{Action, of_value, parse};
use crate::problem::{Kind, Problem};

/// The thing with the patch in the body laid over it: absent members stay, null clears or brings the default
/// back. Refused if it clears what must be there.
pub(crate) fn merge<T: Serialize + DeserializeOwned>(action: &Action, current: &T) -> Result<T, Problem> {
    action.must_be_json()?;
    let patch: Map<String, Value> = parse(&action.body)?;
    patched(current, Value::Object(patch))
}

pub fn patched<T: Serialize + DeserializeOwned>(current: &T, patch: Value) -> Result<T, Problem> {
    let mut cleared = Vec::new();
    clears(&patch, "", &mut cleared);
    let mut whole = serde_json::to_value(current).map_err(|_| Kind::Internal.problem())?;
    lay_over(&mut whole, patch);
    let needed = |pointer: &str| Problem::malformed("body", pointer, "this member is required, so it cannot be null");
    of_value(whole).map_err(|(pointer, detail)| {
        let missing = detail.strip_prefix("missing field `").and_then(|rest| rest.split('`').next());
        let missing = missing.map(|name| format!("{pointer}/{name}")).filter(|missing| cleared.contains(missing));
        missing.map_or_else(|| Problem::malformed("body", &pointer, &detail), |missing| needed(&missing))
    })
}

/// Where a patch clears members, as JSON pointers.
fn clears(patch: &Value, at: &str, cleared: &mut Vec<String>) {
    for (member, value) in patch.as_object().into_iter().flatten() {
        let at = format!("{at}/{member}");
        if value.is_null() {
            cleared.push(at);
        } else {
            clears(value, &at, cleared);
        }
    }
}

/// A member that stays if it is absent, and cannot be null.
pub(crate) fn given<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}

pub fn lay_over(target: &mut Value, patch: Value) {
    let Value::Object(patch) = patch else {
        *target = patch;
        return;
    };
    if !target.is_object() {
        *target = Value::Object(Map::new());
    }
    let Some(target) = target.as_object_mut() else { return };
    for (member, value) in patch {
        if value.is_null() {
            target.remove(&member);
        } else {
            lay_over(target.entry(member).or_insert(Value::Null), value);
        }
    }
}
