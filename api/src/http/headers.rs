//! The names of Usher's own HTTP headers.

use axum::http::{HeaderMap, HeaderName};

use crate::http::problem::Problem;

/// The log index that a response reflects.
pub(crate) const LOG_INDEX: HeaderName = HeaderName::from_static("x-log-index");
/// Marks a response as the replay of an earlier one with the same idempotency key.
pub(crate) const REPLAYED: HeaderName = HeaderName::from_static("idempotency-replayed");
pub(crate) const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");
pub(super) const MIN_LOG_INDEX: HeaderName = HeaderName::from_static("x-min-log-index");

/// The log index in `X-Min-Log-Index`, which the node must have applied before it responds.
pub(crate) fn min_index(headers: &HeaderMap) -> Result<Option<u64>, Problem> {
    let Some(value) = headers.get(MIN_LOG_INDEX) else { return Ok(None) };
    let index = value.to_str().ok().and_then(|v| v.parse().ok());
    index.map(Some).ok_or_else(|| Problem::malformed("header", "X-Min-Log-Index", "expected a log index"))
}
