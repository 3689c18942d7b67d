//! Errors about values of the wrong type. serde talks about the program's types; these talk about what was sent.

/// Kinds of values as serde names them, and as people do; in either place, what was sent and what was expected.
const KINDS: [(&str, &str); 8] = [
    ("sequence", "a list"),
    ("map", "an object"),
    ("unit value", "null"),
    ("a sequence", "a list"),
    ("a map", "an object"),
    ("f32", "a number"),
    ("f64", "a number"),
    ("unit", "null"),
];

/// What was sent: the value itself if it is short.
fn sent(said: &str) -> String {
    if let Some(text) = said.strip_prefix("string ") {
        return format!("the string {text}");
    }
    let value = said.split_once('`').and_then(|(_, rest)| rest.strip_suffix('`'));
    let kind = KINDS.iter().find(|(theirs, _)| *theirs == said).map(|(_, ours)| *ours);
    value.or(kind).unwrap_or(said).to_owned()
}

fn expected(said: &str) -> &str {
    let is_whole =
        |kind: &str| kind.strip_prefix(['u', 'i']).is_some_and(|bits| bits == "size" || bits.parse::<u8>().is_ok());
    match said {
        said if said.starts_with("struct ") || said.starts_with("internally tagged enum ") => "an object",
        said if said.starts_with('u') && is_whole(said) => "a whole number of at least 0",
        said if is_whole(said) => "a whole number",
        said => KINDS.iter().find(|(theirs, _)| *theirs == said).map_or(said, |(_, ours)| *ours),
    }
}

/// An error of serde's without the names of our types. What it says of the place in the text stays at its end.
pub fn plainly(error: &str) -> String {
    let (said, place) = error.rfind(" at line ").map_or((error, ""), |at| error.split_at(at));
    if said.starts_with("data did not match any variant") {
        return format!("this has none of the accepted forms{place}");
    }
    let rest =
        ["invalid type: ", "invalid value: ", "invalid length "].iter().find_map(|start| said.strip_prefix(start));
    match rest.and_then(|rest| rest.rsplit_once(", expected ")) {
        Some((value, wanted)) if said.starts_with("invalid length") => {
            format!("expected {}, not a list of {value}{place}", expected(wanted))
        }
        Some((value, wanted)) => format!("expected {}, not {}{place}", expected(wanted), sent(value)),
        None => error.to_owned(),
    }
}
