//! Templates as owners write them: `{{ event }}` for a value, and `{% if reason %}…{% endif %}` around what is not always said.
//! `minijinja` fills them in; what would make programs of them (loops, filters, other files) is refused, so that one costs what
//! it is long. Values are texts: they are escaped by where they stand, and nothing in them is read as a template.

use std::collections::BTreeMap;
use std::io::{self, Write};

use booking::letters::templates::Occasion;
use minijinja::value::Value;
use minijinja::{AutoEscape, Environment, UndefinedBehavior};

use super::sheet::Sheet;

/// Steps that filling one in may take: some for each tag of the longest page.
const FUEL: u64 = 100_000;
/// Conditions within one another.
const DEPTH: usize = 50;
/// Bytes that may come out: five times what the longest page has.
const BYTES_MAX: usize = 512 * 1024;

/// Where in a text its dates, its sums and its button stand. Nobody writes these characters: they are for private use.
pub(super) const MARKS: [(&str, char); 3] = [("shows", '\u{e000}'), ("sums", '\u{e001}'), ("button", '\u{e002}')];

/// A value that templates can name.
#[derive(Debug, Clone)]
pub enum Fact {
    Text(String),
    Number(usize),
    Is(bool),
}

impl From<String> for Fact {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}
impl From<&str> for Fact {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}
impl From<usize> for Fact {
    fn from(number: usize) -> Self {
        Self::Number(number)
    }
}
impl From<bool> for Fact {
    fn from(is: bool) -> Self {
        Self::Is(is)
    }
}

/// What is wrong with a template, and where, counted from 1.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mistake {
    pub line: usize,
    pub column: usize,
    pub(super) why: String,
    /// The word that is not known.
    pub word: Option<String>,
}

impl Mistake {
    /// At a byte of a text.
    fn at(source: &str, byte: usize, why: String) -> Self {
        let before = source.get(..byte).unwrap_or(source);
        let line = before.rsplit('\n').next().unwrap_or_default();
        Self { line: before.matches('\n').count() + 1, column: line.chars().count() + 1, why, word: None }
    }

    fn of(source: &str, error: &minijinja::Error) -> Self {
        let why = error.detail().map_or_else(|| error.kind().to_string(), str::to_owned);
        let mistake = Self::at(source, error.range().map_or(0, |range| range.start), why);
        Self { line: error.line().unwrap_or(mistake.line), ..mistake }
    }
}

/// The single values that a template for an occasion can name.
pub fn names(occasion: Occasion) -> impl Iterator<Item = &'static str> {
    let more: &'static [&'static str] = match occasion {
        Occasion::Tickets => &["order", "total", "entrance", "travel", "access"],
        Occasion::Reminder => &["doors", "entrance", "travel", "access"],
        Occasion::SaleOpens => &["opens"],
        Occasion::Refund => &["order", "amount", "reason", "cash", "late"],
        Occasion::PaymentFailed => &["order"],
        Occasion::PassedOn => &["giver"],
        Occasion::Moved => &["order", "planned", "reason"],
        Occasion::Postponed | Occasion::Cancelled => &["order", "reason"],
        Occasion::WaitlistOffered => &["until"],
        Occasion::WaitlistInvited | Occasion::WaitlistEnding => &["until", "waits_for"],
        Occasion::WaitlistLapsed => &["waits_for", "still_waits"],
        Occasion::Void
        | Occasion::Reseated
        | Occasion::WaitlistConfirm
        | Occasion::WaitlistJoined
        | Occasion::Thanks => &[],
    };
    ["name", "event", "day", "time", "venue", "seats", "tickets", "house", "link"]
        .into_iter()
        .chain(more.iter().copied())
}

/// The parts of an e-mail that a template for an occasion can put where it likes.
pub fn parts(occasion: Occasion) -> impl Iterator<Item = &'static str> {
    MARKS.into_iter().map(|(name, _)| name).filter(move |name| *name != "sums" || occasion == Occasion::Tickets)
}

/// What stands for which name.
pub type Values = BTreeMap<&'static str, Value>;

/// The single values of an e-mail, each on one line; those that it does not have are empty.
pub fn values(occasion: Occasion, sheet: &Sheet) -> Values {
    let one_line = |text: &str| {
        let plain = text.chars().filter(|c| !MARKS.iter().any(|(_, mark)| mark == c));
        plain.map(|c| if c.is_control() { ' ' } else { c }).collect::<String>()
    };
    let link = sheet.link.as_ref().map(|(_, link)| link.as_str()).unwrap_or_default();
    let mut values: Values = names(occasion).map(|name| (name, Value::from(""))).collect();
    values.extend([("house", Value::from(one_line(&sheet.from))), ("link", Value::from(link))]);
    for (name, fact) in &sheet.facts {
        let value = match fact {
            Fact::Text(text) => Value::from(one_line(text)),
            Fact::Number(number) => Value::from(*number),
            Fact::Is(is) => Value::from(*is),
        };
        values.entry(*name).and_modify(|known| *known = value);
    }
    values
}

/// The same with marks for the parts that a text can put where it likes.
pub(super) fn marked(occasion: Occasion, sheet: &Sheet) -> Values {
    let mut values = values(occasion, sheet);
    let marks = MARKS.into_iter().filter(|(name, _)| parts(occasion).any(|part| part == *name));
    values.extend(marks.map(|(name, mark)| (name, Value::from(mark.to_string()))));
    values
}

/// Fills a template in; as a page, its values are escaped. Names only what the values have.
pub fn fill(source: &str, values: &Values, is_page: bool) -> Result<String, Mistake> {
    inspect(source, values)?;
    let mut environment = Environment::empty();
    environment.set_auto_escape_callback(move |_| if is_page { AutoEscape::Html } else { AutoEscape::None });
    environment.set_undefined_behavior(UndefinedBehavior::Strict);
    environment.set_fuel(Some(FUEL));
    environment.set_recursion_limit(DEPTH);
    environment.set_debug(true);
    let wrong = |error: minijinja::Error| Mistake::of(source, &error);
    let mut out = Bounded(Vec::with_capacity(source.len() * 2));
    let template = environment.template_from_str(source).map_err(wrong)?;
    template.render_captured_to(values.clone(), &mut out).map_err(wrong)?;
    Ok(String::from_utf8(out.0).unwrap_or_default())
}

/// A text that ends where it would get too long.
struct Bounded(Vec<u8>);

impl Write for Bounded {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.0.len() + bytes.len() > BYTES_MAX {
            return Err(io::Error::other("too long"));
        }
        self.0.extend_from_slice(bytes);
        Ok(bytes.len())
    }
    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Words of conditions that are no names.
const WORDS: [&str; 7] = ["and", "or", "not", "if", "else", "true", "false"];
/// What can stand between names.
const SIGNS: &str = "=!<>()~";

/// Looks for what no template can have: names that are unknown, and whatever is more than a value or a condition.
fn inspect(source: &str, values: &Values) -> Result<(), Mistake> {
    let mut rest = source;
    while let Some((tag, end)) = next_tag(&mut rest) {
        let is_statement = end == "%}";
        let mut inside = tag.trim_start_matches(['-', '+']).trim_start();
        if is_statement {
            let word = word(&mut inside);
            if !["if", "elif", "else", "endif"].contains(&word) {
                let why = format!("`{word}` cannot be used here, only if, elif, else and endif");
                return Err(Mistake::at(source, offset(source, tag), why));
            }
        }
        while let Some(c) = inside.chars().next() {
            let here = offset(source, inside);
            if c == '"' || c == '\'' {
                inside = after_text(inside, c);
            } else if c.is_alphabetic() || c == '_' {
                let word = word(&mut inside);
                if !WORDS.contains(&word) && !values.contains_key(word) {
                    let mistake = Mistake::at(source, here, format!("there is no variable `{word}` here"));
                    return Err(Mistake { word: Some(word.to_owned()), ..mistake });
                }
            } else if c.is_whitespace() || c.is_ascii_digit() || SIGNS.contains(c) || inside == "-" {
                inside = inside.get(c.len_utf8()..).unwrap_or_default();
            } else {
                return Err(Mistake::at(source, here, format!("`{c}` cannot be used here")));
            }
        }
    }
    Ok(())
}

/// Where a part of a text begins in it.
fn offset(source: &str, part: &str) -> usize {
    (part.as_ptr() as usize).saturating_sub(source.as_ptr() as usize)
}

/// What stands in the next tag, and how that ends; comments are skipped. Whether all tags end is for the engine to say.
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
        // What ends a tag may stand in a text within it.
        while !at.starts_with(end) {
            let c = at.chars().next()?;
            let in_text = end != "#}" && (c == '"' || c == '\'');
            at = if in_text { after_text(at, c) } else { at.get(c.len_utf8()..)? };
        }
        *rest = at.get(2..)?;
        if end != "#}" {
            return Some((inside.get(..offset(inside, at))?, end));
        }
    }
}

/// What follows a text in quotes.
fn after_text(from: &str, quote: char) -> &str {
    let mut escaped = false;
    for (at, c) in from.char_indices().skip(1) {
        if c == quote && !escaped {
            return from.get(at + 1..).unwrap_or_default();
        }
        escaped = c == '\\' && !escaped;
    }
    ""
}

/// Takes a word off.
fn word<'s>(rest: &mut &'s str) -> &'s str {
    let end = rest.find(|c: char| !(c.is_alphanumeric() || c == '_')).unwrap_or(rest.len());
    let (word, after) = rest.split_at(end);
    *rest = after;
    word
}
