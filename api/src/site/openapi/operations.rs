//! Adds the common error responses, parameters and security requirements to each OpenAPI operation, so that handlers
//! need not declare them.

use std::fmt::Write as _;

use axum::http::Method;
use serde_json::{Map, Value, json};

use crate::http::metrics::Class;
use crate::http::permissions::Access;
use crate::http::problem::Kind;
use crate::http::router::Route;

/// Media types that are not text.
const BINARY: [&str; 8] = [
    "application/octet-stream",
    "application/pdf",
    "application/vnd.apple.pkpass",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "application/vnd.usher.seats",
    "image/jpeg",
    "image/png",
    "image/webp",
];

/// Adds the id, common parameters, error responses and security requirements to an operation.
pub(super) fn complete(route: &Route, operation: &mut Map<String, Value>) {
    let (is_api, is_get) = (route.path.starts_with("/api/"), route.method == Method::GET);
    // utoipa names operations after their functions, whose names are not unique.
    operation.insert("operationId".to_owned(), operation_id(route).into());
    add_parameters(route, operation);
    operation.get_mut("requestBody").into_iter().for_each(fix_body_schemas);
    let responses = operation.entry("responses").or_insert_with(|| json!({}));
    if let Some(responses) = responses.as_object_mut() {
        responses.values_mut().for_each(fix_body_schemas);
        if is_get {
            responses.insert("304".to_owned(), json!({ "description": "Not modified", "headers": common_headers() }));
        }
        // All errors have the same form. With only a `default` response for them, generated clients get a single error
        // type.
        responses.insert("default".to_owned(), problem_response());
    }
    add_security(operation, if is_api { route.access() } else { Access::Secret });
}

/// Corrects the schemas of a request or response body, which client generators take literally: files are bytes, not
/// text or arrays of numbers, a problem has its one schema, and a form may be omitted but cannot be null.
fn fix_body_schemas(body: &mut Value) {
    for (media, content) in body.get_mut("content").and_then(Value::as_object_mut).into_iter().flatten() {
        let Some(schema) = content.get_mut("schema") else { continue };
        if BINARY.contains(&media.as_str()) {
            *schema = json!({ "type": "string", "format": "binary" });
        } else if media == "application/problem+json" {
            *schema = json!({ "$ref": "#/components/schemas/Problem" });
        } else if media == "application/x-www-form-urlencoded"
            && let Some(form) =
                schema.get("oneOf").and_then(|either| either.as_array()?.iter().find(|one| one.get("$ref").is_some()))
        {
            *schema = form.clone();
        }
    }
}

/// The operation id that generated clients use, such as `get_events_event`.
fn operation_id(Route { method, path, .. }: &Route) -> String {
    let words = path.trim_start_matches("/api/v1").split(['/', '.']).filter(|w| !w.is_empty());
    let words: Vec<&str> = words.map(|w| w.trim_matches(['{', '}'])).collect();
    let page = if path.starts_with("/events/") { "page_" } else { "" };
    let words = if words.is_empty() { "home".to_owned() } else { words.join("_") };
    format!("{}_{page}{words}", method.as_str().to_lowercase())
}

/// Sets the operation's security requirements, unless the document's default applies. The caller needs one of the
/// scopes in `x-scopes`.
fn add_security(operation: &mut Map<String, Value>, needs: Access) {
    let (key, token, session) = (json!({ "apiKey": [] }), json!({ "holdToken": [] }), json!({ "session": [] }));
    let security = match needs {
        Access::Public => vec![json!({}), key, token, session],
        Access::Token => vec![key, token, session],
        Access::SignedIn => vec![session],
        Access::AnyScope(..) => {
            operation.insert("x-scopes".to_owned(), json!(needs.scopes()));
            operation.insert("x-roles".to_owned(), json!(needs.roles()));
            return;
        }
        Access::Secret => vec![json!({})],
    };
    operation.insert("security".to_owned(), Value::Array(security));
}

/// The default security requirements, for operations that declare none.
pub(super) fn default_security() -> Value {
    json!([{ "apiKey": [] }, { "session": [] }])
}

fn add_parameters(route: &Route, operation: &mut Map<String, Value>) {
    let Route { method, path, .. } = route;
    let is_page = operation.get("responses").is_some_and(|responses| responses.to_string().contains("/schemas/Page_"));
    let is_documentation = operation.get("tags") == Some(&json!(["Documentation"]));
    let declared = operation.entry("parameters").or_insert_with(|| json!([]));
    let Some(declared) = declared.as_array_mut() else { return };
    // Parameters are optional by default, so drop `required: false`.
    for optional in declared.iter_mut().filter_map(Value::as_object_mut) {
        optional.retain(|name, value| name != "required" || *value == true);
    }
    for name in path.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
        let schema = json!({ "type": "string" });
        declared
            .push(json!({ "in": "path", "name": name, "required": true, "schema": schema, "description": describe_path_parameter(name) }));
    }
    if !path.starts_with("/api/") || is_documentation {
        return;
    }
    let mut add = |location: &str, name: &str, schema: Value, description: &str| {
        declared.push(json!({ "in": location, "name": name, "schema": schema, "description": description }));
    };
    let text = || json!({ "type": "string" });
    if method != Method::GET {
        let key = json!({ "type": "string", "minLength": 1, "maxLength": 255, "pattern": "^[!-~]+$" });
        let key_description = "Makes retries safe: a request repeated with the same key, method, path and body is carried out once and \
            gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of \
            members do not matter. At least 16 characters without a token.";
        add("header", "Idempotency-Key", key, key_description);
        // Holds have no versions.
        if method == Method::PATCH && !path.starts_with("/api/v1/holds/") {
            let version = "The `ETag` of the version you changed. After a 412, read the resource again and send your change \
                with a new `Idempotency-Key`: the old key repeats the 412.";
            add("header", "If-Match", text(), version);
        }
        return;
    }
    add("header", "If-None-Match", text(), "The `ETag`s that you have");
    if !matches!(route.class(), Class::Cluster | Class::Live) {
        let either = json!({ "type": "string", "enum": ["local", "linearizable"] });
        add("query", "consistency", either, "`linearizable`: reflects all writes acknowledged so far, on any node");
    }
    // An order's tickets are few, so their list has no paging parameters.
    if is_page && !path.ends_with("/tickets") {
        let limit = json!({ "type": "integer", "minimum": 1, "maximum": 100, "default": 20 });
        add("query", "limit", limit, "Maximum number of items");
        add("query", "cursor", text(), "`next_cursor` of the previous page");
    }
}

fn describe_path_parameter(name: &str) -> String {
    match name {
        "code" => "Code of a problem".to_owned(),
        "file" => "File name, from an image's `files`".to_owned(),
        "language" => "Language code, such as `en`".to_owned(),
        "link" => "ID of the invitation".to_owned(),
        "other" => "ID of the other customer".to_owned(),
        "pending" => "ID of the pending change".to_owned(),
        "occasion" => "What the e-mail is about, such as `tickets`".to_owned(),
        "pass_type" => "Pass type identifier".to_owned(),
        "serial" => "Serial number of the pass".to_owned(),
        "token" => "Token from the link in the e-mail".to_owned(),
        "user" => "User ID".to_owned(),
        resource => format!("ID of the {resource}"),
    }
}

/// The default error response, which lists all problem codes by status.
fn problem_response() -> Value {
    let mut description = "A problem; `code` says which.".to_owned();
    let mut rows: Vec<_> = Kind::ALL.iter().map(|kind| kind.row()).collect();
    rows.sort_by_key(|row| row.status);
    for same in rows.chunk_by(|one, next| one.status == next.status) {
        let codes: Vec<String> = same.iter().map(|row| format!("`{}`", row.code)).collect();
        let status = same.first().map_or(0, |row| row.status);
        // Writing to a `String` cannot fail.
        let _ = write!(description, " {status}: {}.", codes.join(", "));
    }
    json!({
        "description": description,
        "headers": common_headers(),
        "content": { "application/problem+json": { "schema": { "$ref": "#/components/schemas/Problem" } } }
    })
}

/// Headers that any response may have. They are listed only on error and 304 responses, which is enough for them to
/// appear in the document's components. Listed on every response, they would make up a tenth of the document.
fn common_headers() -> Value {
    let header = |kind: &str, description: &str| json!({ "schema": { "type": kind }, "description": description });
    json!({
        "ETag": header("string", "Version of the resource, for `If-None-Match` and `If-Match`"),
        "Idempotency-Replayed": header("string", "`true` if this repeats the answer to an earlier request with the same key"),
        "RateLimit": header("string", "What is left of a rate limit, once it is less than half: `r` requests, all free again in `t` seconds"),
        "RateLimit-Policy": header("string", "That limit: `q` requests in `w` seconds"),
        "X-Log-Index": header("integer", "The log index this answer reflects"),
        "X-Request-Id": header("string", "Finds the request in the node's log"),
    })
}
