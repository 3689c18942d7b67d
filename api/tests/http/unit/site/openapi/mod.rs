//! Checks that the OpenAPI document lists exactly the router's routes, with unique operation ids and no broken
//! references.

mod alternatives;
mod shared;

use std::collections::BTreeSet;

use api::internals::http::router::ROUTES;
use api::internals::site::openapi::{openapi, schemas};
use serde_json::Value;

/// The document is committed so that a change of the API shows in the diff.
#[test]
fn the_committed_document_is_current() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/openapi.json");
    let current = format!("{:#}\n", serde_json::from_slice::<Value>(&openapi()).unwrap());
    if std::env::var_os("USHER_BLESS").is_some() {
        std::fs::write(path, &current).unwrap();
    }
    let is_current = std::fs::read_to_string(path).is_ok_and(|committed| committed == current);
    assert!(is_current, "api/openapi.json is out of date: USHER_BLESS=1 cargo xtask test http committed_document");
}

#[test]
fn the_document_has_every_route_and_no_other() {
    let document: Value = serde_json::from_slice(&openapi()).unwrap();
    let mut documented = BTreeSet::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        for method in methods.as_object().unwrap().keys() {
            documented.insert((method.to_uppercase(), path.clone()));
        }
    }
    let routed = ROUTES.iter().map(|route| (route.method.to_string(), route.path.clone())).collect();
    assert_eq!(documented, routed);
}

#[test]
fn every_group_of_operations_has_its_place() {
    let document: Value = serde_json::from_slice(&openapi()).unwrap();
    let operations = document["paths"].as_object().unwrap().values().flat_map(|m| m.as_object().unwrap().values());
    let used: BTreeSet<_> = operations.map(|operation| operation["tags"][0].as_str()).collect();
    let ordered = document["tags"].as_array().unwrap().iter().map(|tag| tag["name"].as_str());
    assert_eq!(used, ordered.collect());
}

#[test]
fn operation_ids_are_unique_and_references_resolve() {
    let text = openapi();
    let document: Value = serde_json::from_slice(&text).unwrap();
    assert_eq!(document["openapi"], "3.1.0");
    let operations = || document["paths"].as_object().unwrap().values().flat_map(|m| m.as_object().unwrap().values());
    let ids: BTreeSet<&str> = operations().map(|o| o["operationId"].as_str().unwrap()).collect();
    assert_eq!(ids.len(), operations().count());
    let mut written_out = document.clone();
    schemas::flatten_all_of(&mut written_out, false);
    assert_eq!(written_out, document, "a part that takes no further members would refuse the rest");
    let text = std::str::from_utf8(&text).unwrap();
    for reference in text.split("\"$ref\":\"#").skip(1).map(|rest| rest.split('"').next().unwrap()) {
        assert!(document.pointer(reference).is_some(), "{reference}");
    }
}
