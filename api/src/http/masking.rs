//! Keeps what is as good as money from staff who only read: the link that activates a gift membership, and the codes
//! of gift vouchers.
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
    pub(super) fn of_request(parts: &Parts) -> Option<Self> {
        let caller = parts.extensions.get::<Caller>()?;
        let organization = caller.organization().filter(|own| !caller.can_sell(*own))?;
        // Staff who cannot read orders see only those that they have bought.
        Some(Self { organization, hides_links: caller.can_read_orders(organization) })
    }

    fn has_secrets(&self, state: &State) -> bool {
        state.has_gifts(self.organization) || (self.hides_links && state.schemes_of(self.organization).next().is_some())
    }

    /// Returns whether anything was hidden.
    fn mask(&self, state: &State, value: &mut Value) -> bool {
        let is_code = |word: &str| state.gift_by_code(self.organization, word).is_some_and(|gift| *gift.code == *word);
        let mask_next = |has_hidden: bool, next: &mut Value| self.mask(state, next) || has_hidden;
        match value {
            Value::String(text) => {
                let masked = mask_text(text, &is_code);
                std::mem::replace(text, masked) != *text
            }
            Value::Array(items) => items.iter_mut().fold(false, mask_next),
            Value::Object(fields) => {
                let hides_link = self.hides_links && is_hidden_link(state, self.organization, fields);
                if hides_link {
                    fields.remove(GIFT_URL);
                }
                fields.values_mut().fold(hides_link, mask_next)
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => false,
        }
    }

    pub(super) async fn apply(&self, app: &App, response: Response) -> Response {
        if response.headers().get(header::CONTENT_TYPE).is_none_or(|kind| kind != "application/json") {
            return response;
        }
        if !self.has_secrets(&app.cluster.state()) {
            return response;
        }
        let (mut parts, body) = response.into_parts();
        let Ok(bytes) = to_bytes(body, usize::MAX).await else { return Kind::Internal.problem().into_response() };
        let Ok(mut value) = serde_json::from_slice(&bytes) else { return Kind::Internal.problem().into_response() };
        let state = State::clone(&app.cluster.state());
        if !self.mask(&state, &mut value) {
            return Response::from_parts(parts, Body::from(bytes));
        }
        parts.headers.remove(header::ETAG);
        parts.headers.remove(header::CONTENT_LENGTH);
        Response::from_parts(parts, Body::from(value.to_string()))
    }
}
