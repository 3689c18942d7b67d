//! The names of Usher's own HTTP headers.

use std::fmt::{Display, Write as _};

use arrayvec::ArrayString;
use axum::http::{HeaderMap, HeaderName, HeaderValue};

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

pub(crate) const SHORT_TEXT_BYTES_MAX: usize = 64;
pub(crate) type ShortText = ArrayString<SHORT_TEXT_BYTES_MAX>;

/// Writes an id or a number without allocating. Parts that do not fit are left out.
pub(crate) fn short_text(value: impl Display) -> ShortText {
    let mut text = ShortText::new();
    let _ = write!(text, "{value}");
    text
}

/// The value of [`LOG_INDEX`]. `HeaderValue::from` would allocate twice.
pub(crate) fn log_index(index: u64) -> HeaderValue {
    HeaderValue::from_str(&short_text(index)).unwrap_or_else(|_| index.into())
}
