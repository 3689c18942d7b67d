//! Reads the open plan format from JSON, also if another program's response is wrapped around it. Deliberately not
//! here: the format itself (`form`), and what is made of it (`import`).

use serde_json::{Map, Value};

use super::form::{Label, PlanForm};
use super::import;
use super::numbers::Habit;
use super::told::{Spot, Warnings};
use crate::action::{explain, pointer};
use crate::mismatch::plainly;
use crate::plans::import::ParsedPlan;
use crate::problem::Problem;

/// How deep in other objects a plan is looked for.
const WRAPPED_MAX: usize = 3;

/// The plan in an object that is none itself: where it is, and the name that the object has for it. None if there are several.
fn wrapped(members: Map<String, Value>, depth: usize) -> Option<(String, Label, Value)> {
    let outer = members.get("name").and_then(Value::as_str).unwrap_or_default().into();
    let mut found = members.into_iter().filter_map(|(name, value)| {
        let at = format!("/{}", name.replace('~', "~0").replace('/', "~1"));
        match value {
            Value::Object(inner) if inner.contains_key("zones") => Some((at, Label::default(), Value::Object(inner))),
            Value::Object(inner) if depth < WRAPPED_MAX => {
                let (below, name, plan) = wrapped(inner, depth + 1)?;
                Some((format!("{at}{below}"), name, plan))
            }
            Value::Object(_) | Value::Array(_) | Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
                None
            }
        }
    });
    let (at, name, plan) = found.next()?;
    found.next().is_none().then_some((at, if name.given().is_some() { name } else { outer }, plan))
}

/// The form, and where in the file it is.
fn form(text: &str) -> Result<(PlanForm, String), Problem> {
    let error = match serde_json::from_str(text) {
        Ok(form) => return Ok((form, String::new())),
        Err(error) => error,
    };
    if !error.is_data() {
        return Err(Problem::malformed("body", "", &error.to_string()));
    }
    if let Ok(Value::Object(members)) = serde_json::from_str(text)
        && !members.contains_key("zones")
        && let Some((at, name, plan)) = wrapped(members, 1)
    {
        let mut form: PlanForm = serde_path_to_error::deserialize(plan).map_err(|error| {
            let place = format!("{at}{}", pointer(error.path()));
            Spot::Pointer(place).refused(&plainly(&error.inner().to_string()))
        })?;
        if form.name.given().is_none() {
            form.name = name;
        }
        return Ok((form, at));
    }
    let (pointer, detail) = explain::<PlanForm>(text.as_bytes()).unwrap_or_else(|| (String::new(), error.to_string()));
    Err(Spot::Pointer(pointer).refused(&detail))
}

/// Writes whole numbers without a fraction, where a program has put `.0` behind all of them.
fn without_fractions<'a>(labels: impl Iterator<Item = &'a mut Label>) {
    let labels: Vec<&mut Label> = labels.collect();
    let mut habit = Habit::default();
    for label in &labels {
        habit.see(0, label.0.trim());
    }
    for label in labels {
        let plain = habit.label(label.0.trim());
        if plain.len() < label.0.trim().len() {
            label.0 = plain.to_owned();
        }
    }
}

/// Reads a plan; id, organization, venue and index are for the caller to set.
pub fn read(text: &str) -> Result<(ParsedPlan, Vec<String>), Problem> {
    let (mut form, within) = form(text)?;
    let zones = &mut form.zones;
    without_fractions(zones.iter_mut().flat_map(|z| &mut z.rows).map(|r| &mut r.row_number));
    without_fractions(
        zones.iter_mut().flat_map(|z| &mut z.rows).flat_map(|r| &mut r.seats).map(|s| &mut s.seat_number),
    );
    import::build(form, &|pointer| Spot::Pointer(format!("{within}{pointer}")), Warnings::default())
}
