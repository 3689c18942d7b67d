//! Moves what several operations have in common (parameters, headers, errors) to the document's components, so that it
//! appears once. Otherwise it would make up nine tenths of the document, and client generators would take minutes.
//! Deliberately not here: schemas, which utoipa shares by itself.

use std::collections::BTreeMap;

use serde_json::{Value, json};

/// Puts each repeated part into the components, and a reference in its place.
pub fn share(document: &mut Value) {
    // Headers are part of responses: the same ones must be the same references before responses are compared.
    for section in ["parameters", "headers", "responses"] {
        let mut seen: BTreeMap<String, usize> = BTreeMap::new();
        for (_, part) in parts(document, section) {
            *seen.entry(part.to_string()).or_default() += 1;
        }
        // By name: a part and what it is written as.
        let mut shared: BTreeMap<String, Value> = BTreeMap::new();
        let mut named: BTreeMap<String, String> = BTreeMap::new();
        for (hint, part) in parts(document, section) {
            let written = part.to_string();
            if seen.get(&written).is_none_or(|times| *times < 2) {
                continue;
            }
            let name = named.entry(written).or_insert_with(|| {
                let mut free = std::iter::once(hint.clone()).chain((2..).map(|nth| format!("{hint}-{nth}")));
                let free = free.find(|name| !shared.contains_key(name)).unwrap_or_default();
                shared.insert(free.clone(), part.clone());
                free
            });
            *part = json!({ "$ref": format!("#/components/{section}/{name}") });
        }
        let components = document.get_mut("components").and_then(Value::as_object_mut);
        let there = components.map(|components| components.entry(section).or_insert_with(|| json!({})));
        if let Some(there) = there.and_then(Value::as_object_mut) {
            there.extend(shared);
        }
    }
}

/// The parts of all operations that belong into a section of the components, each with the name that it would have there.
fn parts<'a>(document: &'a mut Value, section: &str) -> Vec<(String, &'a mut Value)> {
    let mut found = Vec::new();
    let paths = document.get_mut("paths").and_then(Value::as_object_mut).into_iter().flatten();
    for operation in paths.filter_map(|(_, methods)| methods.as_object_mut()).flatten().map(|(_, operation)| operation)
    {
        if section == "parameters" {
            let parameters = operation.get_mut(section).and_then(Value::as_array_mut).into_iter().flatten();
            found.extend(parameters.map(|part| (part["name"].as_str().unwrap_or_default().to_owned(), part)));
            continue;
        }
        for (status, response) in operation.get_mut("responses").and_then(Value::as_object_mut).into_iter().flatten() {
            if section == "responses" {
                found.push((status.clone(), response));
            } else {
                let headers = response.get_mut(section).and_then(Value::as_object_mut).into_iter().flatten();
                found.extend(headers.map(|(name, header)| (name.clone(), header)));
            }
        }
    }
    found
}
