//! The engine for e-mail templates: `{{ event }}` inserts a value, and `{% if reason %}…{% endif %}` marks an optional
//! part.
//!
//! `minijinja` renders them. Loops, filters and includes are rejected, so the cost of a template is proportional to its
//! length. Values are escaped for the output format and are never interpreted as templates.

use std::collections::BTreeMap;
use std::io::{self, Write};

use booking::messages::templates::Occasion;
use minijinja::value::Value;
use minijinja::{AutoEscape, Environment, UndefinedBehavior};

use crate::content::EmailContent;

/// Rendering fails after this many `minijinja` instructions, which allows a few for each tag of the longest HTML
/// template.
const FUEL: u64 = 100_000;
/// The deepest nesting of conditions.
const DEPTH_MAX: usize = 50;
/// The most words and operator characters in one tag, and the most `elif` tags in one template. `minijinja` uses a
/// stack frame for each of them, and a stack overflow would end the node.
const TAG_TOKENS_MAX: usize = 300;
const ELIFS_MAX: usize = 200;
/// Rendering fails if the output exceeds this size, which is five times that of the longest HTML template.
const OUTPUT_BYTES_MAX: usize = 512 * 1024;

pub(crate) const BUTTON: char = '\u{e002}';
/// Placeholders in rendered text for the showtimes with the tickets, the cost breakdown, the button and the
/// information for visitors. They are private-use characters, which do not occur in ordinary text.
pub(crate) const PLACEHOLDERS: [(&str, char); 4] =
    [("shows", '\u{e000}'), ("sums", '\u{e001}'), ("button", BUTTON), ("visit", '\u{e003}')];

#[derive(Debug, Clone)]
pub(crate) enum TemplateValue {
    Text(String),
    Number(usize),
    Bool(bool),
}

impl From<String> for TemplateValue {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}
impl From<&str> for TemplateValue {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}
impl From<usize> for TemplateValue {
    fn from(number: usize) -> Self {
        Self::Number(number)
    }
}
impl From<bool> for TemplateValue {
    fn from(flag: bool) -> Self {
        Self::Bool(flag)
    }
}

/// An error in a template. Lines and columns count from 1.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line}, column {column}: {why}")]
pub struct TemplateError {
    pub line: usize,
    pub column: usize,
    pub why: String,
    /// The name of the unknown variable, if that is the error.
    pub word: Option<String>,
}

impl TemplateError {
    fn at(source: &str, byte: usize, why: String) -> Self {
        let before = source.get(..byte).unwrap_or(source);
        let line = before.rsplit('\n').next().unwrap_or_default();
        Self { line: before.matches('\n').count() + 1, column: line.chars().count() + 1, why, word: None }
    }

    fn from_engine(source: &str, error: &minijinja::Error) -> Self {
        let why = error.detail().map_or_else(|| error.kind().to_string(), str::to_owned);
        let located = Self::at(source, error.range().map_or(0, |range| range.start), why);
        Self { line: error.line().unwrap_or(located.line), ..located }
    }
}

/// The variables available to templates for an occasion.
pub fn variable_names(occasion: Occasion) -> impl Iterator<Item = &'static str> {
    let more: &'static [&'static str] = match occasion {
        Occasion::Tickets => &["order", "total", "renewed", "imported", "entrance", "travel", "access"],
        Occasion::Reminder => &["doors", "entrance", "travel", "access"],
        Occasion::SaleOpens => &["opens"],
        Occasion::Refund => &["order", "amount", "reason", "cash", "late"],
        Occasion::PaymentFailed => &["order", "declined", "cancelled", "until"],
        Occasion::Transferred => &["giver"],
        Occasion::Moved => &["order", "planned", "same_day", "reason"],
        Occasion::Reseated => &["former_venue", "renamed"],
        Occasion::Postponed | Occasion::Cancelled => &["order", "reason"],
        Occasion::WaitlistOffered => &["until"],
        Occasion::WaitlistInvited | Occasion::WaitlistEnding => &["until", "waits_for"],
        Occasion::WaitlistLapsed => &["waits_for", "still_waits"],
        Occasion::Letter => &["salutation", "title", "subject", "renewal"],
        Occasion::Void | Occasion::WaitlistConfirm | Occasion::WaitlistJoined | Occasion::Thanks => &[],
    };
    let usual: &[&str] = if occasion == Occasion::Letter {
        &["name", "house"]
    } else {
        &["name", "event", "day", "time", "venue", "seats", "tickets", "house", "link"]
    };
    usual.iter().chain(more).copied()
}

/// The names of the blocks that an occasion's templates can insert.
pub fn block_names(occasion: Occasion) -> impl Iterator<Item = &'static str> {
    PLACEHOLDERS.into_iter().map(|(name, _)| name).filter(move |name| match *name {
        "sums" => occasion == Occasion::Tickets,
        "visit" => {
            matches!(occasion, Occasion::Tickets | Occasion::Transferred | Occasion::Reseated | Occasion::Reminder)
        }
        "button" => occasion != Occasion::Letter,
        _ => true,
    })
}

pub(crate) type Values = BTreeMap<&'static str, Value>;

/// An e-mail's variables, each flattened to one line. Variables without a value are empty.
pub(crate) fn values(occasion: Occasion, content: &EmailContent) -> Values {
    let one_line = |text: &str| {
        let plain = text.chars().filter(|c| !PLACEHOLDERS.iter().any(|(_, placeholder)| placeholder == c));
        plain.map(|c| if c.is_control() { ' ' } else { c }).collect::<String>()
    };
    let link = content.link.as_ref().map_or_default(|(_, link)| link.as_str());
    let mut values: Values = variable_names(occasion).map(|name| (name, Value::from(""))).collect();
    values.insert("house", Value::from(one_line(&content.from)));
    values.entry("link").and_modify(|slot| *slot = Value::from(link));
    for (name, variable) in &content.variables {
        let value = match variable {
            TemplateValue::Text(text) => Value::from(one_line(text)),
            TemplateValue::Number(number) => Value::from(*number),
            TemplateValue::Bool(flag) => Value::from(*flag),
        };
        values.entry(*name).and_modify(|slot| *slot = value);
    }
    values
}

/// Like `values`, plus a placeholder for each block.
pub(crate) fn values_with_placeholders(occasion: Occasion, content: &EmailContent) -> Values {
    let mut values = values(occasion, content);
    let placeholders = PLACEHOLDERS.into_iter().filter(|(name, _)| block_names(occasion).any(|part| part == *name));
    values.extend(placeholders.map(|(name, placeholder)| (name, Value::from(placeholder.to_string()))));
    values
}

/// Renders a template, escaping values if `is_html`. Fails if the template uses a variable that is not in `values`.
pub(crate) fn render(source: &str, values: &Values, is_html: bool) -> Result<String, TemplateError> {
    check_syntax(source, values)?;
    let mut environment = Environment::empty();
    environment.set_auto_escape_callback(move |_| if is_html { AutoEscape::Html } else { AutoEscape::None });
    environment.set_undefined_behavior(UndefinedBehavior::Strict);
    environment.set_fuel(Some(FUEL));
    environment.set_recursion_limit(DEPTH_MAX);
    environment.set_debug(true);
    let to_error = |error: minijinja::Error| TemplateError::from_engine(source, &error);
    let mut out = BoundedBuffer(Vec::with_capacity(source.len() * 2));
    let template = environment.template_from_str(source).map_err(to_error)?;
    template.render_captured_to(values.clone(), &mut out).map_err(to_error)?;
    Ok(String::from_utf8(out.0).unwrap_or_default())
}

/// A buffer that fails once it would exceed `OUTPUT_BYTES_MAX`.
struct BoundedBuffer(Vec<u8>);

impl Write for BoundedBuffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.0.len() + bytes.len() > OUTPUT_BYTES_MAX {
            return Err(io::Error::other("too long"));
        }
        self.0.extend_from_slice(bytes);
        Ok(bytes.len())
    }
    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Words in conditions that are not variable names.
const KEYWORDS: [&str; 7] = ["and", "or", "not", "if", "else", "true", "false"];
/// The punctuation allowed in expressions.
const OPERATORS: &str = "=!<>()~";

/// Rejects unknown variables, and any syntax beyond values and conditions.
fn check_syntax(source: &str, values: &Values) -> Result<(), TemplateError> {
    let mut rest = source;
    let mut elifs = 0;
    while let Some((tag, end)) = next_tag(&mut rest) {
        let is_statement = end == "%}";
        let mut inside = tag.trim_start_matches(['-', '+']).trim_start();
        if is_statement {
            let word = word(&mut inside);
            if !["if", "elif", "else", "endif"].contains(&word) {
                let why = format!("`{word}` cannot be used here, only if, elif, else and endif");
                return Err(TemplateError::at(source, offset(source, tag), why));
            }
            elifs += usize::from(word == "elif");
            if elifs > ELIFS_MAX {
                let why = format!("a template can have at most {ELIFS_MAX} `elif`");
                return Err(TemplateError::at(source, offset(source, tag), why));
            }
        }
        let mut tokens = 0;
        while let Some(c) = inside.chars().next() {
            let here = offset(source, inside);
            tokens += usize::from(!c.is_whitespace());
            if tokens > TAG_TOKENS_MAX {
                let why = format!("a tag can have at most {TAG_TOKENS_MAX} words and signs");
                return Err(TemplateError::at(source, here, why));
            }
            if c == '"' || c == '\'' {
                inside = skip_string_literal(inside, c);
            } else if c.is_alphabetic() || c == '_' {
                let word = word(&mut inside);
                if !KEYWORDS.contains(&word) && !values.contains_key(word) {
                    let located = TemplateError::at(source, here, format!("there is no variable `{word}` here"));
                    return Err(TemplateError { word: Some(word.to_owned()), ..located });
                }
            } else if c.is_whitespace() || c.is_ascii_digit() || OPERATORS.contains(c) || inside == "-" {
                inside = inside.get(c.len_utf8()..).unwrap_or_default();
            } else {
                return Err(TemplateError::at(source, here, format!("`{c}` cannot be used here")));
            }
        }
    }
    Ok(())
}

/// The byte offset of `part`, which must be a slice of `source`.
fn offset(source: &str, part: &str) -> usize {
    (part.as_ptr() as usize).saturating_sub(source.as_ptr() as usize)
}

/// The contents and closing delimiter of the next tag, skipping comments. Unclosed tags are left for `minijinja` to
/// report.
fn next_tag<'s>(rest: &mut &'s str) -> Option<(&'s str, &'static str)> {
    loop {
        let (_, from) = rest.split_once('{')?;
        let end = match from.chars().next() {
            Some('{') => "}}",
            Some('%') => "%}",
            Some('#') => "#}",
            _ => {
                *rest = from;
                continue;
            }
        };
        let inside = from.get(1..)?;
        let mut at = inside;
        // The closing delimiter may also occur inside a string literal.
        while !at.starts_with(end) {
            let c = at.chars().next()?;
            let starts_literal = end != "#}" && (c == '"' || c == '\'');
            at = if starts_literal { skip_string_literal(at, c) } else { at.get(c.len_utf8()..)? };
        }
        *rest = at.get(2..)?;
        if end != "#}" {
            return Some((inside.get(..offset(inside, at))?, end));
        }
    }
}

/// Skips the string literal at the start of `from`, and returns the rest. Empty if the literal is not closed.
fn skip_string_literal(from: &str, quote: char) -> &str {
    let mut escaped = false;
    for (at, c) in from.char_indices().skip(1) {
        if c == quote && !escaped {
            return from.get(at + 1..).unwrap_or_default();
        }
        escaped = c == '\\' && !escaped;
    }
    ""
}

/// Removes and returns the leading identifier.
fn word<'s>(rest: &mut &'s str) -> &'s str {
    let end = rest.find(|c: char| !(c.is_alphanumeric() || c == '_')).unwrap_or(rest.len());
    let (word, after) = rest.split_at(end);
    *rest = after;
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values() -> Values {
        let texts =
            [("name", "<b>{{ event }}</b>"), ("event", "A & B"), ("reason", "")].map(|(n, v)| (n, Value::from(v)));
        texts
            .into_iter()
            .chain([("tickets", Value::from(2)), ("shows", Value::from_safe_string("<hr>".into()))])
            .collect()
    }

    #[test]
    fn values_are_substituted_once_and_escaped_only_in_html() {
        let source = "{{ name }} {% if tickets > 1 and not reason %}{{ tickets }}{% else %}one{% endif %}{{ shows }}";
        assert_eq!(render(source, &values(), false).unwrap(), "<b>{{ event }}</b> 2<hr>");
        let page = render(source, &values(), true).unwrap();
        assert!(page.starts_with("&lt;b&gt;{{ event }}&lt;") && page.ends_with("2<hr>"), "{page}");
        assert_eq!(render("{# {{ nothing }} #}{{ '}}' }}{{- event -}} { }", &values(), false).unwrap(), "}}A & B{ }");
    }

    #[test]
    fn errors_report_their_position() {
        for (source, line, column, word) in [
            ("Hello {{ nmae }}", 1, 10, Some("nmae")),
            ("Ä\nÄÖ {% if event and ( evnt ) %}x{% endif %}", 2, 22, Some("evnt")),
            ("{{ event.title }}", 1, 9, None),
            ("{{ event|upper }}", 1, 9, None),
            ("{{ event * 1000000 }}", 1, 10, None),
            ("{% for c in event %}{% endfor %}", 1, 3, None),
            ("\n{% set name = event ~ event %}", 2, 3, None),
            ("{% include 'secrets' %}", 1, 3, None),
            ("{{ range(9) }}", 1, 4, Some("range")),
        ] {
            let error = render(source, &values(), false).unwrap_err();
            assert_eq!((error.line, error.column, error.word.as_deref()), (line, column, word), "{source}");
        }
        for (source, line) in
            [("a\n{{ event", 2), ("x\n{% if event %}\n\nx", 2), ("x\n{% endif %}", 2), ("{{ event event }}", 1)]
        {
            assert_eq!(render(source, &values(), false).unwrap_err().line, line, "{source}");
        }
    }

    #[test]
    fn long_chains_are_rejected_before_they_overflow_the_stack() {
        let nots = |count| format!("{{{{ {}event }}}}", "not ".repeat(count));
        let joins = |count| format!("{{{{ {}event }}}}", "event ~ ".repeat(count));
        let elifs = |count| format!("{{% if reason %}}{}{{% endif %}}", "{% elif reason %}".repeat(count));
        for longest in [nots(TAG_TOKENS_MAX - 1), joins(TAG_TOKENS_MAX / 2 - 1), elifs(ELIFS_MAX)] {
            render(&longest, &values(), false).unwrap();
        }
        let calls = format!("{{{{ event{} }}}}", "()".repeat(50_000));
        for source in [nots(25_000), joins(12_000), elifs(5_000), calls] {
            let error = render(&source, &values(), false).unwrap_err();
            assert!(error.why.contains("at most"), "{error}");
        }
    }

    #[test]
    fn deep_nesting_and_large_output_are_rejected() {
        let deep = format!("{}x{}", "{% if event %}".repeat(5_000), "{% endif %}".repeat(5_000));
        let parenthesized = format!("{{{{ {}event{} }}}}", "(".repeat(40_000), ")".repeat(40_000));
        let large = Values::from([("name", Value::from("x".repeat(1_000)))]);
        for (source, values) in [(deep, values()), (parenthesized, values()), ("{{ name }}".repeat(9_000), large)] {
            assert!(render(&source, &values, true).is_err());
        }
    }
}
