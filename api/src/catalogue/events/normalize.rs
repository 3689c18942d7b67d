//! Normalises the texts of events: categories in lower case, no duplicate tags, and language tags as in BCP 47 (checked
//! for syntax only, not against the registry). Also `/api/v1/categories`, the categories in use.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State as AxumState;
use booking::Added;
use search::names::key;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::visibility;
use crate::http::pagination::{NoFilter, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Normalises a category: lower case, with whitespace trimmed and collapsed.
pub fn category(text: &str) -> Box<str> {
    collapse_whitespace(text).to_lowercase().into()
}

/// Removes duplicate tags, ignoring case and spacing, and keeps the first form of each.
pub fn tags(tags: &[Box<str>]) -> Vec<Box<str>> {
    let mut seen = BTreeSet::new();
    let tags = tags.iter().map(|tag| collapse_whitespace(tag));
    // An empty tag is kept, so that validation in `booking` rejects it.
    tags.filter(|tag| seen.insert(key(tag))).map(Into::into).collect()
}

/// Normalises language tags to BCP 47 and removes duplicates. Fails if one is malformed.
pub(super) fn languages(tags: &[Box<str>]) -> Result<Vec<Box<str>>, Problem> {
    let mut seen = BTreeSet::new();
    let mut all = Vec::new();
    for (i, text) in tags.iter().enumerate() {
        let tag = language_tag(text.trim()).ok_or_else(|| {
            Kind::RuleViolated
                .detail(format!("languages: {text:?} is not a language tag such as de or pt-BR"))
                .with("pointer", format!("/languages/{i}"))
        })?;
        if seen.insert(tag.clone()) {
            all.push(tag.into());
        }
    }
    Ok(all)
}

/// Normalises the language tags of a member's translations. Those that `keep` refuses are no translations.
pub(crate) fn by_language<T, const RULES: u32>(
    member: &str,
    mut translations: BTreeMap<Box<str>, T>,
    keep: impl Fn(&mut T) -> bool,
) -> Result<Added<BTreeMap<Box<str>, T>, RULES>, Problem> {
    translations.retain(|_, translation| keep(translation));
    let mut all = BTreeMap::new();
    for (language, translation) in translations {
        if language_tag(language.trim()).is_none_or(|tag| all.insert(tag.into(), translation).is_some()) {
            let detail = format!("{member}: {language:?} is not a language tag such as de, or is given twice");
            return Err(Kind::RuleViolated.detail(detail).with("pointer", format!("/{member}")));
        }
    }
    Ok(Added(Some(all).filter(|all| !all.is_empty())))
}

/// Parses a language tag (RFC 5646, section 2.1) and returns it in its conventional letter case. Its parts are
/// language, extended languages, script, region, variants, extensions and private use.
pub fn language_tag(text: &str) -> Option<String> {
    let parts: Vec<&str> = text.split('-').collect();
    let alnum = |p: &str| !p.is_empty() && p.len() <= 8 && p.bytes().all(|b| b.is_ascii_alphanumeric());
    let alpha = |p: &str| p.bytes().all(|b| b.is_ascii_alphabetic());
    if !parts.iter().all(|p| alnum(p)) {
        return None;
    }
    let mut out: Vec<String> = Vec::new();
    let mut rest = parts.into_iter().peekable();
    let first = rest.next()?.to_ascii_lowercase();
    if first == "x" {
        out.push(first);
        rest.peek()?;
        out.extend(rest.by_ref().map(str::to_ascii_lowercase));
        return Some(out.join("-"));
    }
    if !alpha(&first) || !(2..=8).contains(&first.len()) {
        return None;
    }
    let short = first.len() <= 3;
    out.push(first);
    let mut extended = 0;
    while short && extended < 3 && rest.peek().is_some_and(|p| p.len() == 3 && alpha(p)) {
        out.push(rest.next()?.to_ascii_lowercase());
        extended += 1;
    }
    if rest.peek().is_some_and(|p| p.len() == 4 && alpha(p)) {
        let script = rest.next()?.to_ascii_lowercase();
        out.push(format!("{}{}", script.get(..1)?.to_ascii_uppercase(), script.get(1..)?));
    }
    let region = |p: &str| (p.len() == 2 && alpha(p)) || (p.len() == 3 && p.bytes().all(|b| b.is_ascii_digit()));
    if rest.peek().is_some_and(|p| region(p)) {
        out.push(rest.next()?.to_ascii_uppercase());
    }
    let variant = |p: &str| p.len() >= 5 || (p.len() == 4 && p.starts_with(|c: char| c.is_ascii_digit()));
    while rest.peek().is_some_and(|p| variant(p)) {
        out.push(rest.next()?.to_ascii_lowercase());
    }
    // An extension is a single letter or digit followed by at least one part of two or more characters. Private use
    // (`x`) takes all remaining parts.
    while let Some(single) = rest.next() {
        if single.len() != 1 {
            return None;
        }
        let private = single.eq_ignore_ascii_case("x");
        out.push(single.to_ascii_lowercase());
        let before = out.len();
        while rest.peek().is_some_and(|p| private || p.len() > 1) {
            out.push(rest.next()?.to_ascii_lowercase());
        }
        if out.len() == before {
            return None;
        }
    }
    Some(out.join("-"))
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Category)]
pub(crate) struct CategoryJson {
    category: String,
    /// The number of events in this category that you can list.
    events: usize,
}

#[utoipa::path(get, path = "/api/v1/categories", tag = "Catalogue", summary = "List event categories",
    description = "All categories of the events you can list, in alphabetical order. Without `limit`, all are returned.",
    responses((status = 200, description = "The categories", body = Page<CategoryJson>)))]
pub(crate) async fn categories(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, NoFilter {}) = request.list()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let mut all: BTreeMap<String, (&str, usize)> = BTreeMap::new();
    for event in state.events().filter(|e| visibility::lists_event(&request.caller, e)) {
        if !event.details.category.is_empty() {
            all.entry(key(&event.details.category)).or_insert((&event.details.category, 0)).1 += 1;
        }
    }
    let items = all.into_values().map(|(name, events)| CategoryJson { category: name.to_owned(), events });
    Ok(state.ok(&query.short_page(items)?)?.with_body_etag())
}
