//! What the attribute of a handler need not say, because it holds for all operations of a kind: refusals, parameters,
//! what is asked of the caller.

use std::fmt::Write as _;

use axum::http::Method;
use serde_json::{Map, Value, json};

use crate::metrics::Class;
use crate::problem::Kind;
use crate::rights::Needs;
use crate::routes::Route;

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

/// Completes an operation.
pub(super) fn complete(route: &Route, operation: &mut Map<String, Value>) {
    let (api, reads) = (route.path.starts_with("/api/"), route.method == Method::GET);
    // utoipa names operations after their functions, which repeat.
    operation.insert("operationId".to_owned(), id(route).into());
    parameters(route, operation);
    operation.get_mut("requestBody").into_iter().for_each(content);
    let responses = operation.entry("responses").or_insert_with(|| json!({}));
    if let Some(responses) = responses.as_object_mut() {
        responses.values_mut().for_each(content);
        if reads && api {
            responses.insert("304".to_owned(), json!({ "description": "Not modified", "headers": headers() }));
        }
        // Refusals are all alike, and so are the errors of generated clients, if nothing but this stands for them.
        responses.insert("default".to_owned(), refusal());
    }
    secure(operation, if api { route.needs() } else { Needs::Secret });
}

/// Corrects the schemas of a request's or response's body, which generators take at their word: files are bytes, not text
/// or lists of numbers, and a form may be left out but cannot be null.
fn content(body: &mut Value) {
    for (media, content) in body.get_mut("content").and_then(Value::as_object_mut).into_iter().flatten() {
        let Some(schema) = content.get_mut("schema") else { continue };
        if BINARY.contains(&media.as_str()) {
            *schema = json!({ "type": "string", "format": "binary" });
        } else if media == "application/x-www-form-urlencoded"
            && let Some(form) =
                schema.get("oneOf").and_then(|either| either.as_array()?.iter().find(|one| one.get("$ref").is_some()))
        {
            *schema = form.clone();
        }
    }
}

/// What an operation is known by in generated clients: `get_events_event`.
fn id(Route { method, path, .. }: &Route) -> String {
    let words = path.trim_start_matches("/api/v1").split(['/', '.']).filter(|w| !w.is_empty());
    let words: Vec<&str> = words.map(|w| w.trim_matches(['{', '}'])).collect();
    let page = if path.starts_with("/events/") { "page_" } else { "" };
    let words = if words.is_empty() { "home".to_owned() } else { words.join("_") };
    format!("{}_{page}{words}", method.as_str().to_lowercase())
}

/// Says what the operation asks of its caller, unless it is what most do; `x-scopes` names scopes of which one is needed.
fn secure(operation: &mut Map<String, Value>, needs: Needs) {
    let (key, token, session) = (json!({ "apiKey": [] }), json!({ "holdToken": [] }), json!({ "session": [] }));
    let security = match needs {
        Needs::Nothing => vec![json!({}), key, token, session],
        Needs::Token => vec![key, token, session],
        Needs::SignedIn => vec![session],
        Needs::One(_) => {
            operation.insert("x-scopes".to_owned(), json!(needs.scopes()));
            return;
        }
        Needs::Secret => vec![json!({})],
    };
    operation.insert("security".to_owned(), Value::Array(security));
}

/// What operations ask of their caller that say nothing of it.
pub(super) fn security() -> Value {
    json!([{ "apiKey": [] }, { "session": [] }])
}

fn parameters(route: &Route, operation: &mut Map<String, Value>) {
    let Route { method, path, .. } = route;
    let is_page = operation.get("responses").is_some_and(|responses| responses.to_string().contains("/schemas/Page_"));
    let is_documentation = operation.get("tags") == Some(&json!(["Documentation"]));
    let given = operation.entry("parameters").or_insert_with(|| json!([]));
    let Some(given) = given.as_array_mut() else { return };
    // Whoever says nothing of it may leave a parameter out.
    for optional in given.iter_mut().filter_map(Value::as_object_mut) {
        optional.retain(|name, value| name != "required" || *value == true);
    }
    for name in path.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
        let schema = json!({ "type": "string" });
        given
            .push(json!({ "in": "path", "name": name, "required": true, "schema": schema, "description": part(name) }));
    }
    if !path.starts_with("/api/") || is_documentation {
        return;
    }
    let mut take = |place: &str, name: &str, schema: Value, description: &str| {
        given.push(json!({ "in": place, "name": name, "schema": schema, "description": description }));
    };
    let text = || json!({ "type": "string" });
    if method != Method::GET {
        let key = json!({ "type": "string", "minLength": 1, "maxLength": 255, "pattern": "^[!-~]+$" });
        let why = "Makes retries safe: a request repeated with the same key, method, path and body is carried out once and \
            gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of \
            members do not matter. At least 16 characters without a token.";
        take("header", "Idempotency-Key", key, why);
        if method == Method::PATCH {
            let version = "The `ETag` of the version you changed. After a 412, read the resource again and send your change \
                with a new `Idempotency-Key`: the old key repeats the 412.";
            take("header", "If-Match", text(), version);
        }
        return;
    }
    take("header", "If-None-Match", text(), "The `ETag`s that you have");
    if !matches!(route.class(), Class::Cluster | Class::Live) {
        let either = json!({ "type": "string", "enum": ["local", "linearizable"] });
        take("query", "consistency", either, "`linearizable`: reflects all writes acknowledged so far, on any node");
    }
    // An order has few enough tickets to list them all.
    if is_page && !path.ends_with("/tickets") {
        let limit = json!({ "type": "integer", "minimum": 1, "maximum": 100, "default": 20 });
        take("query", "limit", limit, "Maximum number of items");
        take("query", "cursor", text(), "`next_cursor` of the previous page");
    }
}

/// What stands for a part of a path.
fn part(name: &str) -> String {
    match name {
        "code" => "Code of a problem".to_owned(),
        "file" => "File name, from an image's `files`".to_owned(),
        "language" => "Language code, such as `en`".to_owned(),
        "link" => "ID of the invitation".to_owned(),
        "occasion" => "What the e-mail is about, such as `tickets`".to_owned(),
        "pass_type" => "Pass type identifier".to_owned(),
        "serial" => "Serial number of the pass".to_owned(),
        "token" => "Token from the link in the e-mail".to_owned(),
        "user" => "User ID".to_owned(),
        thing => format!("ID of the {thing}"),
    }
}

/// What any operation may be refused with.
fn refusal() -> Value {
    let mut told = "A problem; `code` says which.".to_owned();
    let mut rows: Vec<_> = Kind::ALL.iter().map(|kind| kind.row()).collect();
    rows.sort_by_key(|row| row.status);
    for same in rows.chunk_by(|one, next| one.status == next.status) {
        let codes: Vec<String> = same.iter().map(|row| format!("`{}`", row.code)).collect();
        let status = same.first().map_or(0, |row| row.status);
        // Writing to a text cannot fail.
        let _ = write!(told, " {status}: {}.", codes.join(", "));
    }
    json!({
        "description": told,
        "headers": headers(),
        "content": { "application/problem+json": { "schema": { "$ref": "#/components/schemas/Problem" } } }
    })
}

/// Headers that any answer may have. Named with refusals only, they are among the document's components: named with every
/// answer they would be a tenth of it.
fn headers() -> Value {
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
