//! Adds the OpenAPI components that utoipa does not generate, and corrects those that client generators would misread.

use serde_json::{Map, Value, json};

use crate::http::problem::Kind;

/// Body schemas that also get a patch schema with the same fields, all optional.
const PATCHED: [&str; 7] =
    ["BrandBody", "ClientBody", "VenueBody", "EventBody", "ShowtimeBody", "VoucherBody", "WebhookBody"];

/// Schema names, each with a title for generators to use as the class name instead. The schema's own name would collide
/// with the generated HTTP client or with one of the schema's fields.
const TITLES: [(&str, &str); 3] =
    [("Client", "RegisteredClient"), ("RecoveryCodes", "RecoveryCodeList"), ("Views", "ViewList")];

pub(super) fn complete(document: &mut Value) {
    let Some(components) = document.get_mut("components").and_then(Value::as_object_mut) else { return };
    components.insert("parameters".to_owned(), json!({ "X-Min-Log-Index": min_log_index() }));
    components.insert("securitySchemes".to_owned(), security_schemes());
    let Some(schemas) = components.get_mut("schemas").and_then(Value::as_object_mut) else { return };
    schemas.insert("Problem".to_owned(), problem());
    let text = || json!({ "type": "string" });
    let place =
        json!({ "type": "object", "required": ["id", "label"], "properties": { "id": text(), "label": text() } });
    schemas.insert("NamedPlace".to_owned(), place);
    if let Some(action) = schemas.get_mut("Deed").and_then(|entry| entry.pointer_mut("/properties/action")) {
        let names: Vec<&str> = booking::identity::audit::Action::ALL.iter().map(|action| action.name()).collect();
        *action = json!({ "type": "string", "description": "What was done", "enum": names });
    }
    if let Some(kind) = schemas.get_mut("Change").and_then(|change| change.pointer_mut("/properties/type")) {
        // Not an `enum`, which would make generated clients fail on the types of later versions.
        let names: Vec<&str> = booking::integrations::change_feed::Kind::ALL.iter().map(|kind| kind.name()).collect();
        *kind =
            json!({ "type": "string", "description": "What happened. More types may be added.", "examples": names });
    }
    reference_page_items(schemas);
    schemas.values_mut().for_each(tidy);
    flatten_all_of(document, false);
    for (name, title) in TITLES {
        if let Some(schema) =
            document.pointer_mut(&format!("/components/schemas/{name}")).and_then(Value::as_object_mut)
        {
            schema.insert("title".to_owned(), title.into());
        }
    }
    for name in PATCHED {
        let Some(schemas) = document.pointer_mut("/components/schemas").and_then(Value::as_object_mut) else { return };
        let Some(mut patch) = schemas.get(name).map(without_descriptions) else { continue };
        if let Some(patch) = patch.as_object_mut() {
            patch.remove("required");
            patch.insert("description".to_owned(), format!("Members as in `{name}`, all optional.").into());
        }
        schemas.insert(name.replace("Body", "Patch"), patch);
    }
    let patches = document.get_mut("paths").and_then(Value::as_object_mut).into_iter().flatten();
    for schema in patches.filter_map(|(_, m)| m.pointer_mut("/patch/requestBody/content/application~1json/schema/$ref"))
    {
        let name = schema.as_str().unwrap_or_default();
        if PATCHED.iter().any(|patched| name.rsplit('/').next() == Some(patched)) {
            *schema = name.replace("Body", "Patch").into();
        }
    }
}

fn min_log_index() -> Value {
    json!({
        "in": "header", "name": "X-Min-Log-Index", "schema": { "type": "integer", "minimum": 0 },
        "description": "Accepted by every operation under `/api/`: answer only once this node has applied that log index. \
            503 `node-behind` after 2 s."
    })
}

fn security_schemes() -> Value {
    json!({
        "apiKey": { "type": "http", "scheme": "bearer", "description": "An API key, `usk_…`" },
        "session": { "type": "apiKey", "in": "cookie", "name": "__Host-usher_session",
            "description": "Set by `POST /api/v1/sessions`; named `usher_session` if no public URL uses https" },
        "holdToken": { "type": "apiKey", "in": "header", "name": "X-Hold-Token",
            "description": "The token of a hold, `uht_…`; separate several with commas" },
    })
}

/// The members of a problem that are plain strings.
const PROBLEM_TEXTS: [&str; 18] = [
    "type",
    "title",
    "detail",
    "request_id",
    "cause",
    "event",
    "event_title",
    "hold",
    "organization",
    "page",
    "pointer",
    "question",
    "queue",
    "remedy",
    "role",
    "scope",
    "showtime",
    "word",
];

fn problem() -> Value {
    let codes: Vec<&str> = Kind::ALL.iter().map(|kind| kind.row().code).collect();
    let text = || json!({ "type": "string" });
    let list_of = |name: &str| json!({ "type": "array", "items": { "$ref": format!("#/components/schemas/{name}") } });
    let error = json!({ "type": "object", "properties": { "in": text(), "pointer": text(), "detail": text() } });
    let members: [(&[&str], Value); 16] = [
        (&PROBLEM_TEXTS, text()),
        (&["unprintable"], json!({ "type": "array", "items": text() })),
        (&["status", "free", "has", "line", "max", "version", "wrong"], json!({ "type": "integer" })),
        (&["from", "starts_at"], json!({ "type": "string", "format": "date-time" })),
        (&["areas", "lost", "repriced", "seats", "suggestion"], list_of("NamedPlace")),
        (&["customers"], list_of("NamedCustomer")),
        (&["code"], json!({ "type": "string", "enum": codes })),
        (&["reason"], json!({ "type": "string", "description": "Which rule refused, such as `hold-released`." })),
        (
            &["values"],
            json!({
                "type": "object",
                "description": "The numbers and names in `detail`, for writing the reason in another language.",
                "additionalProperties": { "type": ["string", "integer"] },
            }),
        ),
        (&["errors"], json!({ "type": "array", "items": error })),
        (
            &["missing"],
            json!({
                "type": "array",
                "description": "The gaps of an event, or the names of the fields that an invoice lacks.",
                "items": { "oneOf": [{ "$ref": "#/components/schemas/Gap" }, text()] },
            }),
        ),
        (&["unusual"], json!({ "type": "array", "items": text() })),
        (&["ticket"], json!({ "type": ["integer", "null"] })),
        (&["least"], json!({ "$ref": "#/components/schemas/Money" })),
        (&["challenge"], json!({ "type": "object", "description": "A proof of work in the format of ALTCHA." })),
        (
            &["column"],
            json!({ "type": ["string", "integer"], "description": "A name in a file, a number in a template." }),
        ),
    ];
    let properties: Map<String, Value> = members
        .iter()
        .flat_map(|(names, schema)| names.iter().map(|name| ((*name).to_owned(), schema.clone())))
        .collect();
    json!({
        "type": "object",
        "description": "Problem details (RFC 9457). Which of the optional members there are depends on `code`; its page, \
            `type`, describes them.",
        "required": ["type", "title", "status", "code", "detail", "request_id"],
        "properties": properties,
    })
}

/// Replaces the item schema that utoipa inlines in each page schema with a reference.
fn reference_page_items(schemas: &mut Map<String, Value>) {
    for (name, page) in schemas.iter_mut() {
        let items = page.pointer_mut("/properties/items/items");
        if let (Some(item_name), Some(items)) = (name.strip_prefix("Page_"), items) {
            *items = json!({ "$ref": format!("#/components/schemas/{item_name}") });
        }
    }
}

/// Flattens an `allOf` schema if one of its parts forbids additional properties, since that part would reject the
/// others' fields. If `all` is true, flattens every `allOf` schema.
pub fn flatten_all_of(document: &mut Value, all: bool) {
    let root = document.clone();
    inline(document, &root, all);
}

fn inline(schema: &mut Value, root: &Value, all: bool) {
    let parts = schema.get("allOf").and_then(Value::as_array).into_iter().flatten();
    // A part may itself use `allOf`.
    let parts = parts.map(|part| {
        let referenced = part["$ref"].as_str().and_then(|name| root.pointer(name.trim_start_matches('#')));
        let mut part = referenced.unwrap_or(part).clone();
        inline(&mut part, root, all);
        part
    });
    let parts: Vec<Value> = parts.collect();
    if parts.iter().any(|part| all || part["additionalProperties"] == false) {
        let (mut properties, mut required) = (Map::new(), Vec::new());
        for part in &parts {
            properties.extend(part["properties"].as_object().cloned().unwrap_or_default());
            required.extend(part["required"].as_array().cloned().unwrap_or_default());
        }
        let description = schema.get("description").cloned();
        *schema = json!({ "type": "object", "properties": properties, "required": required });
        if let Some(description) = description {
            schema["description"] = description;
        }
    }
    match schema {
        Value::Object(fields) => fields.values_mut().for_each(|field| inline(field, root, all)),
        Value::Array(items) => items.iter_mut().for_each(|item| inline(item, root, all)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Removes noise: line breaks in descriptions, and the `format` of integers that have a maximum.
fn tidy(schema: &mut Value) {
    match schema {
        Value::Object(fields) => {
            if fields.contains_key("maximum") && fields.get("type").is_some_and(|kind| kind == "integer") {
                fields.remove("format");
            }
            if let Some(Value::String(text)) = fields.get_mut("description") {
                *text = text.replace('\n', " ");
            }
            fields.values_mut().for_each(tidy);
        }
        Value::Array(items) => items.iter_mut().for_each(tidy),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

fn without_descriptions(schema: &Value) -> Value {
    match schema {
        Value::Object(fields) => {
            let kept = fields.iter().filter(|(name, value)| *name != "description" || !value.is_string());
            Value::Object(kept.map(|(name, value)| (name.clone(), without_descriptions(value))).collect())
        }
        Value::Array(items) => items.iter().map(without_descriptions).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => schema.clone(),
    }
}
