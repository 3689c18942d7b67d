//! Calls to Stripe's API: the key, the pinned version, and what each kind of answer means for trying again.

use std::fmt;
use std::time::Duration;

use client::{Address, HttpError};
use effects::Failure;
use serde_json::Value;

use crate::payments::connections::Connections;
use crate::payments::form;

/// Every call asks for this version, whatever the account's default is.
pub(super) const API_VERSION: &str = "2026-12-16.endive";
/// Confirming a payment waits for the buyer's bank.
const CALL_WITHIN: Duration = Duration::from_secs(30);

pub(super) const WRONG_KEY: &str = "Stripe does not accept the secret key";

/// Whether a key moves real money.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    Test,
    Live,
}

impl Mode {
    /// The mode of a secret or restricted key.
    pub(super) fn of(key: &str) -> Result<Self, String> {
        let is_plain = key.bytes().all(|b| b.is_ascii_graphic());
        match key.get(..8).filter(|_| is_plain) {
            Some("sk_test_" | "rk_test_") => Ok(Self::Test),
            Some("sk_live_" | "rk_live_") => Ok(Self::Live),
            _ => {
                Err("expected a secret or restricted key from Stripe (sk_test_, sk_live_, rk_test_ or rk_live_)".into())
            }
        }
    }
}

impl fmt::Display for Mode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if *self == Self::Live { "live" } else { "test" })
    }
}

pub(super) struct Answer {
    pub(super) status: u16,
    /// Stripe repeated the answer that it had stored under the idempotency key.
    replayed: bool,
    pub(super) body: Vec<u8>,
}

impl Answer {
    /// Whether repeating the call can never succeed under this key: Stripe stored a server error for it, or another body.
    pub(super) fn is_key_spent(&self) -> bool {
        (self.status >= 500 && self.replayed) || (self.status == 400 && form::is_about_the_key(&self.body))
    }

    pub(super) fn json(&self) -> Result<Value, Failure> {
        let passing = || Failure::Passing(format!("{}: {}", self.status, form::error(&self.body)));
        match self.status {
            200..=299 => serde_json::from_slice(&self.body).map_err(unreadable),
            // Only Stripe's own verdict on this request is a refusal. A wrong key (401, 403), a call that is under way
            // (409), a rate limit (429) or a proxy's error page say nothing about what happened to the payment.
            400 | 402 | 404 => {
                let error: Value = serde_json::from_slice(&self.body).unwrap_or_default();
                let field = |pointer| error.pointer(pointer).and_then(Value::as_str);
                let is_verdict = matches!(field("/error/type"), Some("invalid_request_error" | "card_error"))
                    && !matches!(field("/error/code"), Some("rate_limit" | "lock_timeout" | "idempotency_key_in_use"));
                Err(if is_verdict { Failure::Refused(form::error(&self.body)) } else { passing() })
            }
            // Stripe's own message quotes a part of the key.
            401 => Err(Failure::Passing(WRONG_KEY.to_owned())),
            _ => Err(passing()),
        }
    }
}

/// An answer that cannot be read is not a refusal: the call may well have worked.
pub(super) fn unreadable(why: impl fmt::Display) -> Failure {
    Failure::Passing(format!("Stripe's response cannot be read: {why}"))
}

pub(super) struct Calls {
    connections: Connections,
    headers: String,
}

impl Calls {
    pub(super) fn new(address: Address, key: &str) -> Self {
        let headers = format!(
            "authorization: Bearer {key}\r\nstripe-version: {API_VERSION}\r\n\
            content-type: application/x-www-form-urlencoded\r\nuser-agent: Usher\r\n"
        );
        Self { connections: Connections::new(address), headers }
    }

    pub(super) async fn get(&self, path: &str) -> Result<Value, Failure> {
        self.send("GET", path, None, "").await?.json()
    }

    pub(super) async fn post(&self, path: &str, key: Option<&str>, body: &str) -> Result<Answer, Failure> {
        self.send("POST", path, key, body).await
    }

    /// Every call is safe to repeat, so a lost connection or a server error gets a second try at once. Longer pauses,
    /// which a rate limit needs, are left to the caller.
    pub(super) async fn send(
        &self,
        method: &str,
        path: &str,
        key: Option<&str>,
        body: &str,
    ) -> Result<Answer, Failure> {
        let key = key.map_or_else(String::new, |key| format!("idempotency-key: {key}\r\n"));
        let headers = format!("{}{key}", self.headers);
        let (mut connection, _) = self.connections.take();
        let mut is_first = true;
        let answer = loop {
            match connection.call(method, path, &headers, body.as_bytes(), CALL_WITHIN).await {
                Err(HttpError::Lost(_)) if is_first => {}
                Err(error) => return Err(Failure::Passing(error.to_string())),
                Ok(failed)
                    if is_first && failed.status >= 500 && failed.header("stripe-should-retry") != Some("false") => {}
                Ok(response) => {
                    let replayed = response.header("idempotent-replayed") == Some("true");
                    break Answer { status: response.status, replayed, body: response.body.to_vec() };
                }
            }
            is_first = false;
        };
        self.connections.keep(connection);
        Ok(answer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answer(status: u16, kind: &str, code: &str) -> Answer {
        let body = serde_json::json!({"error": {"type": kind, "code": code}}).to_string().into_bytes();
        Answer { status, replayed: false, body }
    }

    #[test]
    fn only_a_verdict_is_a_refusal() {
        let is_refused = |answer: Answer| matches!(answer.json(), Err(Failure::Refused(_)));
        assert!(is_refused(answer(400, "invalid_request_error", "amount_too_small")));
        assert!(is_refused(answer(402, "card_error", "card_declined")));
        for status in [401, 403, 409, 424, 429, 500, 503] {
            assert!(!is_refused(answer(status, "invalid_request_error", "")), "{status}");
        }
        assert!(!is_refused(answer(400, "idempotency_error", "")));
        assert!(!is_refused(answer(400, "invalid_request_error", "rate_limit")));
        assert!(!is_refused(Answer { status: 404, replayed: false, body: b"<html>".to_vec() }));
    }

    #[test]
    fn a_key_is_spent_by_a_stored_error_or_another_body() {
        assert!(Answer { replayed: true, ..answer(500, "api_error", "") }.is_key_spent());
        assert!(answer(400, "idempotency_error", "").is_key_spent());
        assert!(!answer(500, "api_error", "").is_key_spent());
        assert!(!answer(409, "idempotency_error", "").is_key_spent());
    }

    #[test]
    fn a_key_tells_its_mode() {
        assert_eq!((Mode::of("sk_test_1"), Mode::of("rk_live_1")), (Ok(Mode::Test), Ok(Mode::Live)));
        for wrong in ["", "pk_live_1", "whsec_0123456789", "sk_test_1\r\nx: y"] {
            assert!(Mode::of(wrong).is_err(), "{wrong}");
        }
    }
}
