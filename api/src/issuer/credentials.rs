//! Which client sends a request: identified by its secret, in the header or in the form, or by its id alone if it has
//! none (RFC 6749 section 2.3).

use std::sync::Arc;

use axum::http::{HeaderMap, header};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::ids::ClientId;
use booking::issuer::Client;

use super::form::{Form, Refusal};
use crate::app::App;
use crate::tokens::{same, secret_hash};

/// Name and secret in `Authorization: Basic`, each as a form has it.
fn basic(headers: &HeaderMap) -> Option<Result<(String, String), Refusal>> {
    let value = headers.get(header::AUTHORIZATION)?;
    let read = || {
        let text = value.to_str().ok()?;
        let (scheme, encoded) = text.split_once(' ')?;
        let decoded = STANDARD.decode(encoded.trim()).ok().filter(|_| scheme.eq_ignore_ascii_case("basic"))?;
        let decoded = String::from_utf8(decoded).ok()?;
        let (name, secret) = decoded.split_once(':')?;
        Some((of_form(name), of_form(secret)))
    };
    Some(
        read().ok_or_else(|| Refusal::new("invalid_client", "Authorization must be Basic with a client id and secret")),
    )
}

/// A value as a form has it: some programs write `_` as `%5F` there. Nothing in our names and secrets means something else when it
/// stands for itself.
pub fn of_form(text: &str) -> String {
    let read: Result<Vec<(String, String)>, _> = serde_urlencoded::from_str(&format!("={text}"));
    match read.as_deref() {
        Ok([(_, value)]) => value.clone(),
        _ => text.to_owned(),
    }
}

/// The program that asks, which must show its secret if it has one.
pub(super) async fn client(app: &App, form: &Form) -> Result<Arc<Client>, Refusal> {
    let (name, secret) = match basic(&form.headers) {
        Some(shown) => {
            let (name, secret) = shown?;
            let both = form.parameters.get("client_secret").is_some()
                || form.parameters.get("client_id").is_some_and(|other| other != name);
            if both {
                return Err(Refusal::new("invalid_request", "the client is identified in two different ways"));
            }
            (name, Some(secret))
        }
        None => {
            (form.parameters.must("client_id")?.to_owned(), form.parameters.get("client_secret").map(str::to_owned))
        }
    };
    // One answer for all: whoever guesses learns nothing.
    let wrong = || Refusal::new("invalid_client", "unknown client id or wrong secret");
    let id: ClientId = name.parse().map_err(|_| wrong())?;
    let client = app.find(|state| state.client(id).cloned()).await?.ok_or_else(wrong)?;
    let good = match (&client.secret, secret) {
        (Some(hash), Some(secret)) => {
            same(hash, &secret_hash(&secret)) && !app.tokens.has_ended(hash, |from| from.client(id))
        }
        (None, None) => true,
        (Some(_), None) | (None, Some(_)) => false,
    };
    if good { Ok(client) } else { Err(wrong()) }
}
