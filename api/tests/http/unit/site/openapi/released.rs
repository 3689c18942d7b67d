//! Clients written for the API of a released version keep working with the current one.

use std::io::Read;
use std::path::Path;

use serde_json::{Value, json};

use super::compatible::breaking_changes;

/// Each released version's OpenAPI document is in a folder named after the version.
#[test]
fn api_is_compatible_with_released_versions() {
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released");
    let current: Value = serde_json::from_slice(&api::internals::site::openapi::openapi()).unwrap();
    let folders = std::fs::read_dir(&released).unwrap().map(|entry| entry.unwrap().path());
    let mut compared = 0;
    for folder in folders.filter(|path| path.is_dir()) {
        let file = std::fs::File::open(folder.join("openapi.json.gz")).unwrap();
        let mut text = String::new();
        flate2::read::GzDecoder::new(file).read_to_string(&mut text).unwrap();
        let mut document: Value = serde_json::from_str(&text).unwrap();
        // Up to 0.5.0, this was described as a string, although an error in a template always had a number there.
        if let Some(column) = document.pointer_mut("/components/schemas/Problem/properties/column/type") {
            *column = json!(["string", "integer"]);
        }
        let changes = breaking_changes(&document, &current);
        assert!(
            changes.is_empty(),
            "a program written against {} would notice:\n{}",
            folder.file_name().unwrap().display(),
            changes.join("\n")
        );
        compared += 1;
    }
    assert!(compared > 0, "there is no released document in {}", released.display());
}

/// A small OpenAPI document with one list operation, one create operation and their schemas.
fn sample_document() -> Value {
    json!({
        "paths": {
            "/seats": {
                "get": {
                    "parameters": [{ "in": "query", "name": "row", "required": false, "schema": { "type": "string" } }],
                    "security": [{}, { "key": [] }],
                    "responses": { "200": {
                        "headers": { "ETag": { "schema": { "type": "string" } } },
                        "content": {
                            "application/json": { "schema": { "type": "array", "items": { "$ref": "#/components/schemas/Seat" } } },
                            "text/csv": { "schema": { "type": "string" } }
                        }
                    } }
                },
                "post": {
                    "security": [{ "key": [] }],
                    "x-scopes": ["sell", "manage"],
                    "requestBody": {
                        "required": true,
                        "content": { "application/json": { "schema": { "$ref": "#/components/schemas/SeatBody" } } }
                    },
                    "responses": { "201": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Seat" } } } } }
                }
            }
        },
        "components": { "schemas": {
            "Seat": {
                "type": "object",
                "required": ["id", "state"],
                "properties": {
                    "id": { "type": "string" },
                    "state": { "type": "string", "enum": ["free", "sold"] },
                    "price": { "type": "number" },
                    "since": { "type": "string", "format": "date-time" },
                    "behind": { "oneOf": [{ "$ref": "#/components/schemas/Seat" }, { "type": "null" }] }
                }
            },
            "SeatBody": {
                "type": "object",
                "additionalProperties": false,
                "required": ["row"],
                "properties": {
                    "row": { "type": "string" },
                    "number": { "type": "integer" },
                    "kind": { "type": "string", "enum": ["chair", "stool"] },
                    "place": { "oneOf": [
                        { "type": "string" },
                        { "type": "object", "properties": { "x": { "type": "integer" } } }
                    ] }
                }
            }
        } }
    })
}

const GET: &str = "/paths/~1seats/get";
const POST: &str = "/paths/~1seats/post";
const SEAT: &str = "/components/schemas/Seat";
const BODY: &str = "/components/schemas/SeatBody";

/// The breaking changes when one field of the sample document is set to `value`. A null value removes the field.
fn changes_after(parent: &str, name: &str, value: Value) -> Vec<String> {
    let mut new = sample_document();
    let fields = new.pointer_mut(parent).unwrap().as_object_mut().unwrap();
    if value.is_null() {
        assert!(fields.remove(name).is_some(), "{parent} has no {name}");
    } else {
        fields.insert(name.to_owned(), value);
    }
    breaking_changes(&sample_document(), &new)
}

#[test]
fn breaking_changes_are_reported() {
    let text = || json!({ "type": "string" });
    let parameter = |name: &str, required: bool, schema| json!([{ "in": "query", "name": name, "required": required, "schema": schema }]);
    let (properties, body) = (format!("{SEAT}/properties"), format!("{BODY}/properties"));
    let (response, request_body) = (format!("{GET}/responses/200"), format!("{POST}/requestBody"));
    for (parent, name, value, expected) in [
        ("/paths", "/seats", Value::Null, "/seats is gone"),
        ("/paths/~1seats", "post", Value::Null, "POST /seats is gone"),
        // Parameters.
        (GET, "parameters", json!([]), "the parameter row in its query is gone"),
        (
            GET,
            "parameters",
            parameter("row", false, json!({ "type": "integer" })),
            "the parameter row in its query has changed its type from string to integer",
        ),
        (GET, "parameters", parameter("row", true, text()), "the parameter row in its query is required now"),
        (POST, "parameters", parameter("hall", true, text()), "the new parameter hall is required"),
        // Authorization.
        (GET, "security", json!([{ "key": [] }]), "refused to whoever shows nothing"),
        (POST, "x-scopes", json!(["manage"]), "refused to keys with the scope sell"),
        (GET, "x-scopes", json!(["manage"]), "refused to keys without one of"),
        // Responses.
        (format!("{GET}/responses").as_str(), "200", Value::Null, "GET /seats, answer 200 is gone"),
        (response.as_str(), "headers", json!({}), "the header ETag is gone"),
        (format!("{response}/content").as_str(), "text/csv", Value::Null, "does not come as text/csv any more"),
        (
            properties.as_str(),
            "id",
            Value::Null,
            "GET /seats, answer 200: [].id is gone: whoever reads it finds nothing",
        ),
        (properties.as_str(), "id", json!({ "type": "integer" }), "[].id has changed its type from string to integer"),
        (
            properties.as_str(),
            "id",
            json!({ "type": ["string", "null"] }),
            "[].id has changed its type from string to string or null",
        ),
        (properties.as_str(), "since", text(), "[].since was date-time and is any text"),
        (SEAT, "required", json!(["id"]), "[].state was always there, and may be missing now"),
        // Requests.
        (
            request_body.as_str(),
            "content",
            json!({ "text/csv": {} }),
            "does not take a body as application/json any more",
        ),
        (GET, "requestBody", json!({ "required": true, "content": {} }), "requires a body now"),
        (body.as_str(), "number", Value::Null, "POST /seats, body: number is gone: whoever sends it is refused"),
        (body.as_str(), "number", text(), "body: number has changed its type from integer to string"),
        (body.as_str(), "place", text(), "body: place has changed its type from string or object to string"),
        (format!("{body}/place/oneOf/1/properties").as_str(), "x", Value::Null, "body: place.x is gone"),
        (format!("{body}/kind").as_str(), "enum", json!(["chair"]), "body: kind does not take \"stool\" any more"),
        (format!("{body}/row").as_str(), "enum", json!(["A"]), "body: row takes nothing but [\"A\"] now"),
        (BODY, "required", json!(["row", "number"]), "POST /seats, body: number is required now"),
    ] {
        let changes = changes_after(parent, name, value);
        assert!(changes.len() == 1 && changes[0].contains(expected), "{expected}: {changes:#?}");
    }
}

#[test]
fn additions_are_not_breaking() {
    assert_eq!(breaking_changes(&sample_document(), &sample_document()), Vec::<String>::new());
    let (properties, body) = (format!("{SEAT}/properties"), format!("{BODY}/properties"));
    for (parent, name, value) in [
        ("/paths", "/halls", json!({ "get": {} })),
        (
            POST,
            "parameters",
            json!([{ "in": "query", "name": "hall", "required": false, "schema": { "type": "string" } }]),
        ),
        (POST, "x-scopes", json!(["manage", "sell", "lead"])),
        (format!("{POST}/responses").as_str(), "202", json!({})),
        (properties.as_str(), "label", json!({ "type": "string" })),
        (format!("{properties}/state").as_str(), "enum", json!(["free", "sold", "held"])),
        (properties.as_str(), "price", json!({ "type": "integer" })),
        (SEAT, "required", json!(["id", "state", "price"])),
        (body.as_str(), "color", json!({ "type": "string" })),
        (body.as_str(), "row", json!({ "type": ["string", "integer"] })),
        (format!("{body}/kind").as_str(), "enum", json!(["chair", "stool", "bench"])),
        (BODY, "required", json!([])),
    ] {
        assert_eq!(changes_after(parent, name, value), Vec::<String>::new(), "{parent} {name}");
    }
}
