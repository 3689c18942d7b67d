//! Masks the codes of gift vouchers on the pages of staff who only read, because a code is as good as money.
//!
//! A code appears wherever its voucher was sold, spent or refunded to: in orders, postings, lost sales, change events
//! and the texts of e-mails. So it is looked for in the finished response, and no new field can give one away.

use axum::body::{Body, to_bytes};
use axum::http::header;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::finance::gift_vouchers::credit::code_ending;
use booking::ids::OrganizationId;
use serde_json::Value;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};

/// The organization whose codes this request must not see, if any.
pub(super) fn prepare(parts: &mut Parts) -> Option<OrganizationId> {
    let caller = parts.extensions.get::<Caller>().filter(|caller| caller.is_on_page(&parts.headers))?;
    let organization = caller.organization().filter(|own| !caller.can_sell(*own))?;
    // The browser may have kept the answer that a colleague got.
    parts.headers.remove(header::IF_NONE_MATCH);
    Some(organization)
}

fn mask_text(text: &str, is_code: &impl Fn(&str) -> bool) -> String {
    let is_separator = |c: char| !(c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
    let mut masked = String::with_capacity(text.len());
    for piece in text.split_inclusive(is_separator) {
        let (word, separator) = piece.split_at(piece.trim_end_matches(is_separator).len());
        if is_code(word) {
            masked.push_str(&code_ending(word));
        } else {
            masked.push_str(word);
        }
        masked.push_str(separator);
    }
    masked
}

fn mask(value: &mut Value, is_code: &impl Fn(&str) -> bool) {
    match value {
        Value::String(text) => *text = mask_text(text, is_code),
        Value::Array(items) => items.iter_mut().map(|item| mask(item, is_code)).collect(),
        Value::Object(fields) => fields.values_mut().map(|field| mask(field, is_code)).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

pub(super) async fn apply(app: &App, organization: OrganizationId, response: Response) -> Response {
    if response.headers().get(header::CONTENT_TYPE).is_none_or(|kind| kind != "application/json") {
        return response;
    }
    let (mut parts, body) = response.into_parts();
    let read = to_bytes(body, usize::MAX).await.ok().and_then(|bytes| serde_json::from_slice::<Value>(&bytes).ok());
    let Some(mut value) = read else { return Problem::into_response(Kind::Internal.problem()) };
    let state = State::clone(&app.cluster.state());
    mask(&mut value, &|word| state.gift_by_code(organization, word).is_some_and(|gift| *gift.code == *word));
    parts.headers.remove(header::ETAG);
    parts.headers.remove(header::CONTENT_LENGTH);
    Response::from_parts(parts, Body::from(value.to_string()))
}
