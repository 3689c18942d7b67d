//! Validates responses against an OpenAPI document: their status, media type and body. It is stricter than the
//! document, which allows further fields so that clients accept later versions: a field that is not described is an
//! error.

use std::collections::BTreeMap;

use boon::{Compiler, SchemaIndex, Schemas};
use serde_json::{Map, Value, json};

const DOCUMENT_URL: &str = "urn:openapi";

/// How a response differs from its description.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum Mismatch {
    #[error("its status is not described")]
    Status,
    #[error("its media type {0:?} is not described")]
    MediaType(String),
    #[error("its body is not as described: {0}")]
    Body(String),
}

/// A response's media types, each with its schema if it is JSON.
type Content = BTreeMap<String, Option<SchemaIndex>>;
/// The responses of one path, by method in lower case and status.
type Responses = BTreeMap<(String, String), Content>;

pub struct Contract {
    schemas: Schemas,
    paths: matchit::Router<Responses>,
}

fn fields(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Forbids the fields that the schema does not describe, at any depth. `is_whole` is false for a schema that describes
/// only a part of its object, such as one in an `allOf`.
fn close(schema: &mut Value, is_whole: bool) {
    let Some(schema) = schema.as_object_mut() else { return };
    let mut has_fields = schema.contains_key("$ref");
    for (keyword, inner) in schema.iter_mut() {
        match (keyword.as_str(), inner) {
            ("properties", Value::Object(properties)) => {
                properties.values_mut().for_each(|property| close(property, true));
                has_fields = true;
            }
            ("allOf" | "anyOf" | "oneOf", Value::Array(parts)) => {
                for part in parts {
                    close(part, false);
                }
                has_fields = true;
            }
            ("items" | "additionalProperties", inner) => close(inner, true),
            _ => {}
        }
    }
    if is_whole && has_fields {
        schema.insert("unevaluatedProperties".to_owned(), false.into());
    }
}

impl Contract {
    pub fn new(document: &str) -> Self {
        let document: Value = serde_json::from_str(&document.replace("#/components/schemas/", "#/$defs/")).unwrap();
        let resolve = |part: &Value| match part["$ref"].as_str() {
            Some(reference) => document.pointer(reference.trim_start_matches('#')).unwrap().clone(),
            None => part.clone(),
        };
        let mut definitions: Map<String, Value> =
            fields(&document["components"]["schemas"]).map(|(name, schema)| (name.clone(), schema.clone())).collect();
        definitions.values_mut().for_each(|schema| close(schema, false));

        // Each body becomes a definition too, and is compiled once all of them are known.
        let mut bodies = Vec::new();
        for (path, operations) in fields(&document["paths"]) {
            for (method, operation) in fields(operations) {
                for (status, response) in fields(&operation["responses"]) {
                    let mut content = Vec::new();
                    for (media_type, body) in fields(&resolve(response)["content"]) {
                        let name = format!("body{}", definitions.len());
                        let mut schema = body.get("schema").cloned().unwrap_or_else(|| json!({}));
                        close(&mut schema, true);
                        definitions.insert(name.clone(), schema);
                        content.push((media_type.clone(), name));
                    }
                    bodies.push((path, (method.clone(), status.clone()), content));
                }
            }
        }

        let (mut compiler, mut schemas) = (Compiler::new(), Schemas::new());
        compiler.add_resource(DOCUMENT_URL, json!({ "$defs": definitions })).unwrap();
        let mut by_path: BTreeMap<&String, Responses> = BTreeMap::new();
        for (path, key, content) in bodies {
            let compile = |(media_type, name): (String, String)| {
                let compile = || compiler.compile(&format!("{DOCUMENT_URL}#/$defs/{name}"), &mut schemas).unwrap();
                let schema = media_type.ends_with("json").then(compile);
                (media_type, schema)
            };
            by_path.entry(path).or_default().insert(key, content.into_iter().map(compile).collect());
        }
        let mut paths = matchit::Router::new();
        for (path, responses) in by_path {
            paths.insert(path, responses).unwrap();
        }
        Self { schemas, paths }
    }

    /// Accepts any response to a request that the document has no operation for.
    pub fn check(
        &self,
        method: &str,
        path: &str,
        status: u16,
        content_type: &str,
        body: &[u8],
    ) -> Result<(), Mismatch> {
        let Ok(found) = self.paths.at(path) else { return Ok(()) };
        let response = |status: &str| found.value.get(&(method.to_lowercase(), status.to_owned()));
        let Some(error) = response("default") else { return Ok(()) };
        let content = response(&status.to_string()).or((status >= 400).then_some(error)).ok_or(Mismatch::Status)?;
        if content.is_empty() && body.is_empty() {
            return Ok(());
        }
        let media_type = content_type.split(';').next().unwrap_or_default();
        let schema = content.get(media_type).ok_or_else(|| Mismatch::MediaType(media_type.to_owned()))?;
        let Some(schema) = schema else { return Ok(()) };
        let body: Value = serde_json::from_slice(body).map_err(|error| Mismatch::Body(error.to_string()))?;
        self.schemas.validate(&body, *schema).map_err(|error| Mismatch::Body(format!("{error:#}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_response_must_have_a_described_status_media_type_and_body() {
        let seat = json!({ "type": "object", "required": ["row"], "properties": { "row": { "type": "integer" } } });
        let seats = json!({ "type": "array", "items": { "$ref": "#/components/schemas/Seat" } });
        let json = |schema: Value| json!({ "content": { "application/json": { "schema": schema } } });
        let responses = json!({ "200": json(seats), "204": {}, "default": { "$ref": "#/components/responses/error" } });
        let document = json!({ "paths": { "/plans/{plan}": { "get": { "responses": responses } } },
            "components": { "schemas": { "Seat": seat }, "responses": { "error": json(json!({ "type": "string" })) } } });
        let contract = Contract::new(&document.to_string());
        let check =
            |status, media_type, body: &str| contract.check("GET", "/plans/1", status, media_type, body.as_bytes());

        assert_eq!(check(200, "application/json; charset=utf-8", r#"[{"row": 1}]"#), Ok(()));
        assert_eq!(check(204, "", ""), Ok(()));
        assert_eq!(check(404, "application/json", r#""gone""#), Ok(()));
        assert_eq!(check(201, "application/json", "[]"), Err(Mismatch::Status));
        assert_eq!(check(200, "text/csv", ""), Err(Mismatch::MediaType("text/csv".to_owned())));
        for body in ["", "[{}]", r#"[{"row": "A"}]"#, r#"[{"row": 1, "number": 2}]"#] {
            assert!(matches!(check(200, "application/json", body), Err(Mismatch::Body(_))), "{body}");
        }
    }
}
