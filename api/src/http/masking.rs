//! Keeps what is as good as money from staff who only read: the link that activates a gift membership, and on the pages
//! also the codes of gift vouchers.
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
use serde_json::{Map, Value};

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::problem::Kind;

/// The field with the link that activates a gift membership.
const GIFT_URL: &str = "gift_url";

/// What a request must not see of an organization's records.
pub(super) struct Masking {
    organization: OrganizationId,
    hides_links: bool,
    /// Programs with the scope `read` have always been given the codes.
    hides_codes: bool,
}

fn is_hidden_link(state: &State, organization: OrganizationId, fields: &Map<String, Value>) -> bool {
    let id = fields.get(GIFT_URL).and(fields.get("id")).and_then(|id| id.as_str()?.parse().ok());
    id.and_then(|id| state.membership(id)).is_some_and(|membership| membership.organization == organization)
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

impl Masking {
    pub(super) fn of_request(parts: &mut Parts) -> Option<Self> {
        let caller = parts.extensions.get::<Caller>()?;
        let organization = caller.organization().filter(|own| !caller.can_sell(*own))?;
        // Staff who cannot read orders see only those that they have bought.
        let (hides_links, hides_codes) = (caller.can_read_orders(organization), caller.is_on_page(&parts.headers));
        if hides_codes {
            // The `ETag` is that of the unmasked answer, which a browser may have kept from an older version.
            parts.headers.remove(header::IF_NONE_MATCH);
        }
        (hides_links || hides_codes).then_some(Self { organization, hides_links, hides_codes })
    }

    fn mask(&self, state: &State, value: &mut Value) {
        let is_code = |word: &str| state.gift_by_code(self.organization, word).is_some_and(|gift| *gift.code == *word);
        match value {
            Value::String(text) if self.hides_codes => *text = mask_text(text, &is_code),
            Value::Array(items) => items.iter_mut().for_each(|item| self.mask(state, item)),
            Value::Object(fields) => {
                if self.hides_links && is_hidden_link(state, self.organization, fields) {
                    fields.remove(GIFT_URL);
                }
                fields.values_mut().for_each(|field| self.mask(state, field));
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
        }
    }

    pub(super) async fn apply(&self, app: &App, response: Response) -> Response {
        if response.headers().get(header::CONTENT_TYPE).is_none_or(|kind| kind != "application/json") {
            return response;
        }
        let (mut parts, body) = response.into_parts();
        let Ok(bytes) = to_bytes(body, usize::MAX).await else { return Kind::Internal.problem().into_response() };
        if !self.hides_codes && !String::from_utf8_lossy(&bytes).contains(GIFT_URL) {
            return Response::from_parts(parts, Body::from(bytes));
        }
        let Ok(mut value) = serde_json::from_slice(&bytes) else { return Kind::Internal.problem().into_response() };
        let state = State::clone(&app.cluster.state());
        self.mask(&state, &mut value);
        parts.headers.remove(header::ETAG);
        parts.headers.remove(header::CONTENT_LENGTH);
        Response::from_parts(parts, Body::from(value.to_string()))
    }
}
