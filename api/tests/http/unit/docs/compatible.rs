//! Whether programs written for one OpenAPI document work with another: what they send is still accepted, and what they
//! read is still there. Not compared: texts, examples, and limits of numbers and lengths, because documents came to
//! state limits that had always applied.

use std::collections::BTreeSet;

use serde_json::Value;

use api::internals::docs::schemas::write_out;

/// All that such a program would notice; nothing if it would not.
pub(super) fn noticed(old: &Value, new: &Value) -> Vec<String> {
    let mut new = new.clone();
    write_out(&mut new, true);
    let new = &new;
    let mut look = Look { old, new, types: Seen::new(), parts: Seen::new(), found: Vec::new() };
    for (path, methods) in members(old, "paths") {
        let Some(now) = new["paths"].get(path) else {
            look.found.push(format!("{path} is gone: whoever calls it gets 404"));
            continue;
        };
        for (method, operation) in methods.as_object().into_iter().flatten() {
            let at = format!("{} {path}", method.to_uppercase());
            match now.get(method) {
                Some(now) => look.operation(&at, operation, now),
                None => look.found.push(format!("{at} is gone: whoever calls it gets 405")),
            }
        }
    }
    look.found
}

/// Which way bytes go: a program sends them, or reads them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Way {
    Sent,
    Read,
}

/// Pairs of schemas, by where they are in memory.
type Seen = BTreeSet<(*const Value, *const Value, Way)>;

/// A document's parts, and what was found so far.
struct Look<'a> {
    old: &'a Value,
    new: &'a Value,
    /// Schemas whose types, and whose members, were compared already: each is told of once, and may contain itself.
    types: Seen,
    parts: Seen,
    found: Vec<String>,
}

fn members<'a>(value: &'a Value, name: &str) -> impl Iterator<Item = (&'a String, &'a Value)> {
    value.get(name).and_then(Value::as_object).into_iter().flatten()
}

fn items<'a>(value: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> {
    value.get(name).and_then(Value::as_array).into_iter().flatten()
}

fn texts<'a>(value: &'a Value, name: &str) -> BTreeSet<&'a str> {
    items(value, name).filter_map(Value::as_str).collect()
}

/// Ways to prove who one is, each by the schemes that it takes together. What an operation does not say, the document does.
fn proofs(document: &Value, operation: &Value) -> BTreeSet<String> {
    let says = [operation, document].into_iter().find(|says| says.get("security").is_some());
    let Some(says) = says else { return BTreeSet::from([String::new()]) };
    let schemes = |way: &Value| {
        let names = way.as_object().into_iter().flatten().map(|(name, _)| name.clone());
        names.collect::<Vec<String>>().join(" and ")
    };
    items(says, "security").map(schemes).collect()
}

/// A schema's alternatives, each with one type; of those that name none, `any`.
fn kinds<'a>(document: &'a Value, schema: &'a Value) -> Vec<(&'a str, &'a Value)> {
    let schema = resolved(document, schema);
    let parts: Vec<&Value> = items(schema, "oneOf").chain(items(schema, "anyOf")).collect();
    if !parts.is_empty() {
        return parts.into_iter().flat_map(|part| kinds(document, part)).collect();
    }
    match &schema["type"] {
        Value::String(kind) => vec![(kind, schema)],
        Value::Array(kinds) => kinds.iter().filter_map(Value::as_str).map(|kind| (kind, schema)).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::Object(_) => vec![("any", schema)],
    }
}

/// What an operation takes besides its body.
fn parameters<'a>(document: &'a Value, operation: &'a Value) -> Vec<&'a Value> {
    items(operation, "parameters").map(|parameter| resolved(document, parameter)).collect()
}

/// What an operation answers with a status: refusals need not be named one by one.
fn answer_with<'a>(operation: &'a Value, status: &str) -> Option<&'a Value> {
    let answers = &operation["responses"];
    answers.get(status).or_else(|| answers.get("default").filter(|_| status.starts_with(['4', '5'])))
}

/// A part of the document itself, where another place names it.
fn resolved<'a>(document: &'a Value, mut schema: &'a Value) -> &'a Value {
    while let Some(path) = schema.get("$ref").and_then(Value::as_str) {
        schema = document.pointer(path.trim_start_matches('#')).unwrap_or(&Value::Null);
    }
    schema
}

/// A picture is its bytes, whatever its schema says: the first released document called them a list of numbers.
fn is_picture(media: &str) -> bool {
    media.starts_with("image/")
}

/// Whether a value of one type is also one of the other.
fn fits(kind: &str, into: &str) -> bool {
    kind == into || into == "any" || (kind == "integer" && into == "number")
}

impl<'a> Look<'a> {
    fn operation(&mut self, at: &str, old: &'a Value, new: &'a Value) {
        self.proof(at, old, new);
        self.parameters(at, old, new);
        self.body(at, &old["requestBody"], &new["requestBody"]);
        for (status, answer) in members(old, "responses") {
            let at = format!("{at}, answer {status}");
            let Some(now) = answer_with(new, status) else {
                self.found.push(format!("{at} is gone: whoever waits for this status never gets it"));
                continue;
            };
            let (answer, now) = (resolved(self.old, answer), resolved(self.new, now));
            // Headers among the components are those that any answer may have.
            let has =
                |name: &str| [now, &self.new["components"]].iter().any(|part| part["headers"].get(name).is_some());
            for (name, _) in members(answer, "headers").filter(|(name, _)| !has(name)) {
                self.found.push(format!("{at}: the header {name} is gone"));
            }
            for (media, content) in members(answer, "content") {
                match now["content"].get(media) {
                    Some(_) if is_picture(media) => {}
                    Some(now) => self.schema(&format!("{at}: "), &content["schema"], &now["schema"], Way::Read),
                    None => self.found.push(format!("{at} does not come as {media} any more")),
                }
            }
        }
    }

    fn proof(&mut self, at: &str, old: &Value, new: &Value) {
        let now = proofs(self.new, new);
        for proof in proofs(self.old, old).difference(&now) {
            let proof = if proof.is_empty() { "nothing" } else { proof };
            self.found.push(format!("{at} is refused to whoever shows {proof}, which was enough"));
        }
        let (before, scopes) = (texts(old, "x-scopes"), texts(new, "x-scopes"));
        if before.is_empty() && !scopes.is_empty() {
            self.found.push(format!("{at} is refused to keys without one of {scopes:?}, which it did not ask for"));
        } else if !scopes.is_empty() {
            for scope in before.difference(&scopes) {
                self.found.push(format!("{at} is refused to keys with the scope {scope}, which was enough"));
            }
        }
    }

    fn parameters(&mut self, at: &str, old: &'a Value, new: &'a Value) {
        let named = |parameter: &Value| (parameter["in"].clone(), parameter["name"].clone());
        let needed = |parameter: &Value| parameter["required"] == true;
        let (before, now) = (parameters(self.old, old), parameters(self.new, new));
        for parameter in &before {
            let at = format!("{at}: the parameter {} in its {}", parameter["name"], parameter["in"]).replace('"', "");
            match now.iter().find(|now| named(now) == named(parameter)) {
                None => self.found.push(format!("{at} is gone: whoever sends it is refused or not heard")),
                Some(now) => {
                    if needed(now) && !needed(parameter) {
                        self.found.push(format!("{at} is required now: whoever leaves it out is refused"));
                    }
                    self.schema(&at, &parameter["schema"], &now["schema"], Way::Sent);
                }
            }
        }
        for parameter in now.iter().filter(|now| needed(now)) {
            if !before.iter().any(|before| named(before) == named(parameter)) {
                let name = parameter["name"].as_str().unwrap_or_default();
                self.found
                    .push(format!("{at}: the new parameter {name} is required: whoever does not know it is refused"));
            }
        }
    }

    fn body(&mut self, at: &str, old: &'a Value, new: &'a Value) {
        if new["required"] == true && old["required"] != true {
            self.found.push(format!("{at} requires a body now: whoever sends none is refused"));
        }
        for (media, content) in members(old, "content") {
            match new["content"].get(media) {
                Some(_) if is_picture(media) => {}
                Some(now) => self.schema(&format!("{at}, body: "), &content["schema"], &now["schema"], Way::Sent),
                None => self.found.push(format!("{at} does not take a body as {media} any more")),
            }
        }
    }

    /// Compares what stands at one place. `at` ends where a member's name goes on.
    fn schema(&mut self, at: &str, old: &'a Value, new: &'a Value, way: Way) {
        let (old, new) = (resolved(self.old, old), resolved(self.new, new));
        if !self.types.insert((old, new, way)) {
            return;
        }
        let (before, now) = (kinds(self.old, old), kinds(self.new, new));
        let (given, taken) = if way == Way::Sent { (&before, &now) } else { (&now, &before) };
        let strange: BTreeSet<&str> = given
            .iter()
            .map(|(kind, _)| *kind)
            .filter(|kind| !taken.iter().any(|(into, _)| fits(kind, into)))
            .collect();
        if !strange.is_empty() {
            let types = |kinds: &[(&str, &Value)]| kinds.iter().map(|(kind, _)| *kind).collect::<Vec<_>>().join(" or ");
            let (from, to) = (types(&before), types(&now));
            self.found.push(format!("{} has changed its type from {from} to {to}", place(at)));
            return;
        }
        for (kind, old) in before {
            let same: Vec<&Value> = now.iter().filter(|(to, _)| *to == kind).map(|(_, schema)| *schema).collect();
            if let [new] = same[..] {
                self.alike(at, old, new, way);
                continue;
            }
            // Of several alternatives the one that comes nearest is meant.
            let tried = same.into_iter().map(|new| {
                let (types, parts) = (self.types.clone(), self.parts.clone());
                let mut look = Look { types, parts, found: Vec::new(), ..*self };
                look.alike(at, old, new, way);
                look
            });
            if let Some(Look { types, parts, found, .. }) = tried.min_by_key(|look| look.found.len()) {
                (self.types, self.parts) = (types, parts);
                self.found.extend(found);
            }
        }
    }

    /// Compares two schemas of one type.
    fn alike(&mut self, at: &str, old: &'a Value, new: &'a Value, way: Way) {
        if !self.parts.insert((old, new, way)) {
            return;
        }
        self.values(at, old, new, way);
        if let (Some(old), Some(new)) = (old.get("items"), new.get("items")) {
            self.schema(&format!("{at}[]"), old, new, way);
        }
        let (before, now) = (texts(old, "required"), texts(new, "required"));
        for (name, member) in members(old, "properties") {
            let at = if at.ends_with(' ') { format!("{at}{name}") } else { format!("{at}.{name}") };
            match (new["properties"].get(name), way) {
                (None, Way::Sent) => self.found.push(format!("{at} is gone: whoever sends it is refused or not heard")),
                (None, Way::Read) => self.found.push(format!("{at} is gone: whoever reads it finds nothing")),
                (Some(now), _) => self.schema(&at, member, now, way),
            }
            if way == Way::Read && before.contains(name.as_str()) && !now.contains(name.as_str()) {
                let there = new["properties"].get(name).is_some();
                self.found.extend(there.then(|| format!("{at} was always there, and may be missing now")));
            }
        }
        if way == Way::Sent {
            for name in now.difference(&before) {
                self.found.push(format!("{}: {name} is required now: whoever leaves it out is refused", place(at)));
            }
        }
        match (old.get("additionalProperties"), new.get("additionalProperties")) {
            (Some(Value::Object(_)), None | Some(Value::Bool(_))) => {
                self.found.push(format!("{} has no members of any name any more", place(at)));
            }
            (Some(old @ Value::Object(_)), Some(new)) => self.schema(&format!("{at}.*"), old, new, way),
            (None | Some(Value::Bool(true)), Some(Value::Bool(false))) if way == Way::Sent => {
                self.found.push(format!("{} is refused with members that it does not know, and was not", place(at)));
            }
            _ => {}
        }
    }

    /// Compares which values of a type there are.
    fn values(&mut self, at: &str, old: &Value, new: &Value, way: Way) {
        let (before, now) = (old.get("enum"), new.get("enum"));
        if let (Way::Sent, Some(now)) = (way, now.and_then(Value::as_array)) {
            match before.and_then(Value::as_array) {
                None => self.found.push(format!("{} takes nothing but {} now", place(at), Value::from(now.clone()))),
                Some(before) => {
                    for value in before.iter().filter(|value| !now.contains(value)) {
                        self.found.push(format!("{} does not take {value} any more", place(at)));
                    }
                }
            }
        }
        let written = |schema: &Value| match (schema["type"].as_str(), schema["format"].as_str()) {
            // Widths of numbers say nothing of how they are written.
            (Some("integer" | "number"), _) | (_, None) => None,
            (_, Some(format)) => Some(format.to_owned()),
        };
        let (before, now) = (written(old), written(new));
        let promised = if way == Way::Sent { &now } else { &before };
        if before != now && promised.is_some() {
            let named = |format: Option<String>| format.unwrap_or_else(|| "any text".to_owned());
            self.found.push(format!("{} was {} and is {}", place(at), named(before), named(now)));
        }
    }
}

/// A place without what would lead on to its members.
fn place(at: &str) -> &str {
    at.trim_end_matches([' ', ':'])
}
