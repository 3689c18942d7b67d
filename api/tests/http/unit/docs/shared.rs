//! Unit tests of `docs::shared`.

use api::internals::docs::shared::share;
use serde_json::json;

#[test]
fn what_repeats_is_written_once() {
    let refusal = json!({ "description": "no", "headers": { "X": { "schema": {} } } });
    let get =
        json!({ "parameters": [{ "name": "id", "in": "path" }], "responses": { "400": refusal, "404": refusal } });
    let put = json!({ "parameters": [{ "name": "id", "in": "query" }, { "name": "id", "in": "path" }],
        "responses": { "400": { "description": "other" } } });
    let post =
        json!({ "parameters": [{ "name": "id", "in": "query" }], "responses": { "400": { "description": "other" } } });
    let mut document = json!({ "paths": { "/a": { "get": get, "post": post, "put": put } } });
    document["components"] = json!({ "schemas": {} });
    share(&mut document);
    let [path, query, header] =
        ["parameters/id", "parameters/id-2", "headers/X"].map(|at| format!("#/components/{at}"));
    let [no, other] = ["400", "400-2"].map(|at| json!({ "$ref": format!("#/components/responses/{at}") }));
    let expected = json!({
        "paths": { "/a": {
            "get": { "parameters": [{ "$ref": path }], "responses": { "400": no, "404": no } },
            "post": { "parameters": [{ "$ref": query }], "responses": { "400": other } },
            "put": { "parameters": [{ "$ref": query }, { "$ref": path }], "responses": { "400": other } },
        } },
        "components": {
            "schemas": {},
            "parameters": { "id": { "name": "id", "in": "path" }, "id-2": { "name": "id", "in": "query" } },
            "headers": { "X": { "schema": {} } },
            "responses": {
                "400": { "description": "no", "headers": { "X": { "$ref": header } } },
                "400-2": { "description": "other" },
            },
        },
    });
    assert_eq!(document, expected);
}

#[test]
fn generators_get_a_document_of_a_bearable_size() {
    let each = api::internals::docs::openapi().len() / api::internals::routes::ROUTES.len();
    assert!(each < 1_390, "{each} bytes for each operation");
}
