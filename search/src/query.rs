//! Parses and validates search parameters, and encodes cursors. All limits on queries are here, and every error names
//! its parameter. The `api` crate does the URL decoding.

use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

use booking::finance::money::Currency;
use booking::ids::{EventId, OrganizationId};
use booking::limits::{AMOUNT_MAX, LABEL_CHARS_MAX, NAME_CHARS_MAX, PLACES_PER_ORDER_MAX};

use crate::analyzer::Analyzer;

/// Maximum length of the search text.
pub const TEXT_CHARS_MAX: usize = 200;
pub const WORDS_MAX: usize = 16;
/// Maximum number of hits per page.
pub const LIMIT_MAX: usize = 100;
pub const LIMIT_DEFAULT: usize = 20;
pub const SUGGESTIONS_MAX: usize = 20;
pub const SUGGESTIONS_DEFAULT: usize = 8;
/// Half of the Earth's circumference, which is the greatest possible distance.
pub const WITHIN_KM_MAX: u32 = 20_037;

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{parameter}: {why}")]
pub struct BadParameter {
    pub parameter: String,
    /// What is expected instead.
    pub why: String,
}

fn bad<T>(parameter: &str, why: impl Into<String>) -> Result<T, BadParameter> {
    // Truncate the name, because an unknown one may be as long as a URL.
    Err(BadParameter { parameter: parameter.chars().take(LABEL_CHARS_MAX).collect(), why: why.into() })
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum Sort {
    /// Best text match first, or earliest first if there is no search text.
    #[default]
    Relevance,
    /// By the earliest matching showtime.
    Date,
    /// Nearest first.
    Distance,
    /// By the lowest ticket price.
    Price,
}

/// A point on Earth, in millionths of a degree: latitude, longitude.
pub type Point = (i32, i32);

/// The position after which a page begins: the previous page's last event, and its rank.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Cursor {
    pub(crate) rank: u64,
    pub(crate) event: EventId,
}

/// A validated search query.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Query {
    pub(crate) text: String,
    pub(crate) organization: Option<OrganizationId>,
    /// Stored as a key from `Analyzer::key`, like the other name filters.
    pub(crate) city: Option<String>,
    pub(crate) category: Option<String>,
    pub(crate) tag: Option<String>,
    pub(crate) language: Option<String>,
    pub(crate) near: Option<Point>,
    pub(crate) within_km: Option<u32>,
    pub(crate) from_ms: Option<u64>,
    pub(crate) until_ms: Option<u64>,
    pub(crate) currency: Option<Currency>,
    pub(crate) price_min: Option<i64>,
    pub(crate) price_max: Option<i64>,
    pub(crate) accessible: bool,
    pub(crate) places: Option<u32>,
    pub(crate) sort: Sort,
    pub(crate) limit: usize,
    pub(crate) after: Option<Cursor>,
}

/// A validated request for suggestions.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct SuggestQuery {
    pub(crate) text: String,
    pub(crate) limit: usize,
}

/// FNV-1a, which, unlike the default hasher, is the same on every node and in every build.
struct Fnv(u64);

impl Hasher for Fnv {
    fn finish(&self) -> u64 {
        self.0
    }
    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
}

/// One query parameter, already URL-decoded.
#[derive(Clone, Copy)]
struct Parameter<'a> {
    name: &'a str,
    value: &'a str,
}

fn parse_number<T: std::str::FromStr + PartialOrd + Copy + std::fmt::Display>(
    Parameter { name, value }: Parameter<'_>,
    range: RangeInclusive<T>,
) -> Result<T, BadParameter> {
    let (least, most) = range.into_inner();
    match value.parse::<T>() {
        Ok(number) if least <= number && number <= most => Ok(number),
        Ok(_) | Err(_) => bad(name, format!("expected a whole number from {least} to {most}")),
    }
}

fn parse_text(Parameter { name, value }: Parameter<'_>) -> Result<String, BadParameter> {
    if value.chars().count() > TEXT_CHARS_MAX {
        return bad(name, format!("expected at most {TEXT_CHARS_MAX} characters"));
    }
    if Analyzer::new().tokenize(value).len() > WORDS_MAX {
        return bad(name, format!("expected at most {WORDS_MAX} words"));
    }
    Ok(value.to_owned())
}

fn parse_label(Parameter { name, value }: Parameter<'_>) -> Result<String, BadParameter> {
    let key = Analyzer::new().key(value);
    if key.is_empty() || value.chars().count() > NAME_CHARS_MAX {
        return bad(name, format!("expected a name of 1 to {NAME_CHARS_MAX} characters"));
    }
    Ok(key)
}

fn parse_time(Parameter { name, value }: Parameter<'_>) -> Result<u64, BadParameter> {
    let at = value.parse::<jiff::Timestamp>().ok().and_then(|at| u64::try_from(at.as_millisecond()).ok());
    at.map_or_else(|| bad(name, "expected a time such as 2026-12-24T18:00:00Z"), Ok)
}

fn parse_point(Parameter { name, value }: Parameter<'_>) -> Result<Point, BadParameter> {
    let degrees = |text: &str, most: f64| {
        let degrees = text.trim().parse::<f64>().ok().filter(|d| d.abs() <= most)?;
        Some((degrees * 1_000_000.0).round() as i32)
    };
    let read = value.split_once(',').and_then(|(lat, long)| Some((degrees(lat, 90.0)?, degrees(long, 180.0)?)));
    read.map_or_else(|| bad(name, "expected latitude and longitude in degrees, such as 48.4,9.98"), Ok)
}

fn parse_flag(Parameter { name, value }: Parameter<'_>) -> Result<bool, BadParameter> {
    match value {
        "true" => Ok(true),
        "false" => Ok(false),
        _ => bad(name, "expected true or false"),
    }
}

fn parse_sort(Parameter { name, value }: Parameter<'_>) -> Result<Sort, BadParameter> {
    match value {
        "relevance" => Ok(Sort::Relevance),
        "date" => Ok(Sort::Date),
        "distance" => Ok(Sort::Distance),
        "price" => Ok(Sort::Price),
        _ => bad(name, "expected relevance, date, distance or price"),
    }
}

/// Fails if `name` is already in `seen`, and adds it otherwise.
fn reject_duplicate<'a>(seen: &mut Vec<&'a str>, name: &'a str) -> Result<(), BadParameter> {
    if seen.contains(&name) {
        return bad(name, "expected once");
    }
    seen.push(name);
    Ok(())
}

impl Query {
    /// The parameters that filter or sort a search. [`Self::parse`] also accepts `limit` and `cursor`.
    pub const PARAMETERS: [&str; 16] = [
        "q",
        "organization",
        "city",
        "category",
        "tag",
        "language",
        "near",
        "within_km",
        "from",
        "until",
        "currency",
        "price_min",
        "price_max",
        "accessible",
        "places",
        "sort",
    ];

    /// Parses URL-decoded parameters, and fails at the first invalid one.
    pub fn parse<'a>(parameters: impl IntoIterator<Item = (&'a str, &'a str)>) -> Result<Self, BadParameter> {
        let mut query = Self { limit: LIMIT_DEFAULT, ..Self::default() };
        let (mut seen, mut cursor) = (Vec::new(), None);
        for (name, value) in parameters {
            let parameter = Parameter { name, value };
            reject_duplicate(&mut seen, name)?;
            match name {
                "q" => query.text = parse_text(parameter)?,
                "organization" => match value.parse() {
                    Ok(id) => query.organization = Some(id),
                    Err(_) => return bad("organization", "expected an organization's id"),
                },
                "city" => query.city = Some(parse_label(parameter)?),
                "category" => query.category = Some(parse_label(parameter)?),
                "tag" => query.tag = Some(parse_label(parameter)?),
                "language" => query.language = Some(parse_label(parameter)?),
                "near" => query.near = Some(parse_point(parameter)?),
                "within_km" => query.within_km = Some(parse_number(parameter, 1..=WITHIN_KM_MAX)?),
                "from" => query.from_ms = Some(parse_time(parameter)?),
                "until" => query.until_ms = Some(parse_time(parameter)?),
                "currency" => match value.parse() {
                    Ok(currency) => query.currency = Some(currency),
                    Err(_) => return bad("currency", "expected a code of three capital letters, such as EUR"),
                },
                "price_min" => query.price_min = Some(parse_number(parameter, 0..=AMOUNT_MAX)?),
                "price_max" => query.price_max = Some(parse_number(parameter, 0..=AMOUNT_MAX)?),
                "accessible" => query.accessible = parse_flag(parameter)?,
                "places" => query.places = Some(parse_number(parameter, 1..=PLACES_PER_ORDER_MAX)?),
                "sort" => query.sort = parse_sort(parameter)?,
                "limit" => query.limit = parse_number(parameter, 1..=LIMIT_MAX)?,
                "cursor" => cursor = Some(value),
                other => {
                    let known = Self::PARAMETERS.join(", ");
                    return bad(other, format!("there is no such parameter; expected one of {known}, limit, cursor"));
                }
            }
        }
        query.check_combination()?;
        if let Some(cursor) = cursor {
            match query.decode_cursor(cursor) {
                Some(cursor) => query.after = Some(cursor),
                None => {
                    return bad(
                        "cursor",
                        "expected the next_cursor of the same search, with no other parameter changed",
                    );
                }
            }
        }
        Ok(query)
    }

    /// Rejects parameters that contradict each other, or that need another one that is missing.
    fn check_combination(&self) -> Result<(), BadParameter> {
        if self.near.is_none() && self.within_km.is_some() {
            return bad("within_km", "this needs near");
        }
        if self.near.is_none() && self.sort == Sort::Distance {
            return bad("sort", "sorting by distance needs near");
        }
        if self.currency.is_none() {
            if self.price_min.is_some() || self.price_max.is_some() {
                return bad("currency", "required with price_min and price_max");
            }
            if self.sort == Sort::Price {
                return bad(
                    "sort",
                    "sorting by price needs currency, because amounts in different currencies cannot be compared",
                );
            }
        }
        if self.price_min.zip(self.price_max).is_some_and(|(min, max)| min > max) {
            return bad("price_max", "expected at least price_min");
        }
        if self.from_ms.zip(self.until_ms).is_some_and(|(from, until)| from >= until) {
            return bad("until", "expected a time after from");
        }
        Ok(())
    }

    /// A hash of the query without its paging parameters, which ties a cursor to its search.
    fn fingerprint(&self) -> u64 {
        let unpaged = Self { limit: 0, after: None, ..self.clone() };
        let mut hasher = Fnv(0xcbf2_9ce4_8422_2325);
        unpaged.hash(&mut hasher);
        hasher.finish()
    }

    /// Encodes a cursor as 64 hexadecimal digits.
    pub(crate) fn encode_cursor(&self, after: Cursor) -> String {
        format!("{:016x}{:016x}{:032x}", self.fingerprint(), after.rank, { after.event.0 })
    }

    fn decode_cursor(&self, text: &str) -> Option<Cursor> {
        if text.len() != 64 || !text.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f')) {
            return None;
        }
        let fingerprint = u64::from_str_radix(text.get(..16)?, 16).ok()?;
        let rank = u64::from_str_radix(text.get(16..32)?, 16).ok()?;
        let event = EventId(u128::from_str_radix(text.get(32..)?, 16).ok()?);
        (fingerprint == self.fingerprint()).then_some(Cursor { rank, event })
    }
}

impl SuggestQuery {
    /// Parses URL-decoded parameters, and fails at the first invalid one.
    pub fn parse<'a>(parameters: impl IntoIterator<Item = (&'a str, &'a str)>) -> Result<Self, BadParameter> {
        let mut query = Self { text: String::new(), limit: SUGGESTIONS_DEFAULT };
        let mut seen = Vec::new();
        for (name, value) in parameters {
            let parameter = Parameter { name, value };
            reject_duplicate(&mut seen, name)?;
            match name {
                "q" => query.text = parse_text(parameter)?,
                "limit" => query.limit = parse_number(parameter, 1..=SUGGESTIONS_MAX)?,
                other => return bad(other, "there is no such parameter; expected q or limit"),
            }
        }
        Ok(query)
    }
}

/// Gives `tests/fuzz` access to cursors.
#[doc(hidden)]
pub mod fuzz {
    use super::{Cursor, EventId, Query};

    /// The same query continued after an event with this rank, and the cursor for it.
    pub fn page_after(query: &Query, rank: u64, event: u128) -> (Query, String) {
        let after = Cursor { rank, event: EventId(event) };
        (Query { after: Some(after), ..query.clone() }, query.encode_cursor(after))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rejected_parameter(parameters: &[(&str, &str)]) -> String {
        Query::parse(parameters.iter().copied()).expect_err("it is wrong").parameter
    }

    #[test]
    fn error_names_the_invalid_parameter() {
        let long = "x".repeat(201);
        let many = "word ".repeat(17);
        for (parameters, name) in [
            (&[("q", long.as_str())][..], "q"),
            (&[("q", many.as_str())], "q"),
            (&[("colour", "red")], "colour"),
            (&[("q", "a"), ("q", "b")], "q"),
            (&[("limit", "0")], "limit"),
            (&[("limit", "101")], "limit"),
            (&[("places", "101")], "places"),
            (&[("near", "91,0")], "near"),
            (&[("near", "NaN,0")], "near"),
            (&[("near", "1")], "near"),
            (&[("within_km", "5")], "within_km"),
            (&[("sort", "distance")], "sort"),
            (&[("sort", "price")], "sort"),
            (&[("sort", "best")], "sort"),
            (&[("price_max", "5")], "currency"),
            (&[("currency", "eur")], "currency"),
            (&[("currency", "EUR"), ("price_min", "5"), ("price_max", "4")], "price_max"),
            (&[("price_min", "-1")], "price_min"),
            (&[("from", "soon")], "from"),
            (&[("from", "2026-01-02T00:00:00Z"), ("until", "2026-01-01T00:00:00Z")], "until"),
            (&[("accessible", "yes")], "accessible"),
            (&[("city", " - ")], "city"),
            (&[("cursor", "x")], "cursor"),
        ] {
            assert_eq!(rejected_parameter(parameters), name, "{parameters:?}");
        }
    }

    #[test]
    fn cursor_is_valid_only_for_its_query() {
        let query = Query::parse([("q", "play"), ("limit", "5")]).unwrap();
        let after = Cursor { rank: 7, event: EventId(9) };
        let text = query.encode_cursor(after);
        let next = Query::parse([("q", "play"), ("limit", "50"), ("cursor", text.as_str())]).unwrap();
        assert_eq!(next.after, Some(after), "another limit is the same search");
        assert_eq!(rejected_parameter(&[("q", "plays"), ("cursor", text.as_str())]), "cursor");
        assert_eq!(
            rejected_parameter(&[("q", "play"), ("cursor", text.to_uppercase().as_str())]),
            "cursor",
            "it has one form"
        );
    }
}
