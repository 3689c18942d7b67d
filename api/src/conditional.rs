//! Conditional requests: `If-Match` names the version that a change is of, `If-None-Match` what a reader has.
//!
//! Our tags name versions, not bytes, so one that was weakened on its way names the same thing. We weaken them ourselves when
//! an answer is packed, as nginx does; Apache httpd writes the encoding behind them (`"7-gzip"`).

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};

use crate::problem::{Kind, Problem};

/// What proxies write at the end of a tag, within its quotes, when they pack or unpack an answer. None of ours ends so.
const ENCODINGS: [&str; 4] = ["-gzip", "-gunzip", "-br", "-zstd"];

/// The tags that a header lists, without what makes them weak.
fn listed<'a>(headers: &'a HeaderMap, name: &HeaderName) -> impl Iterator<Item = &'a str> {
    let given = headers.get_all(name).iter().filter_map(|value: &HeaderValue| value.to_str().ok());
    given.flat_map(|value| value.split(',')).map(|tag| tag.trim().strip_prefix("W/").unwrap_or(tag.trim()))
}

/// What a tag says between its quotes; none if it is no tag.
fn said(tag: &str) -> Option<&str> {
    tag.strip_prefix('"')?.strip_suffix('"')
}

/// The same as we said it.
fn ours(said: &str) -> &str {
    ENCODINGS.iter().find_map(|encoding| said.strip_suffix(encoding)).unwrap_or(said)
}

/// The version that `If-Match` names; none if there is no such header, or any version will do.
pub fn expected(headers: &HeaderMap) -> Result<Option<u64>, Problem> {
    if !headers.contains_key(header::IF_MATCH) || listed(headers, &header::IF_MATCH).any(|tag| tag == "*") {
        return Ok(None);
    }
    // What follows a dot says which form of the version was read. A tag that is no version of ours matches nothing.
    let version = |tag| ours(said(tag)?).split('.').next()?.parse().ok();
    // Versions only grow: of several that somebody has seen, no earlier one can be the present one.
    let newest: Option<u64> = listed(headers, &header::IF_MATCH).filter_map(version).max();
    newest.map(Some).ok_or_else(|| Kind::PreconditionFailed.problem())
}

/// Whether `If-None-Match` lists the tag.
pub fn has(headers: &HeaderMap, etag: &str) -> bool {
    let Some(etag) = said(etag) else { return false };
    listed(headers, &header::IF_NONE_MATCH)
        .any(|tag| tag == "*" || said(tag).is_some_and(|said| said == etag || ours(said) == etag))
}
