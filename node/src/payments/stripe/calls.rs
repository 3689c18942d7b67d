//! HTTP calls to Stripe's API: authentication, the pinned API version, pacing, and which responses are retried.

use std::fmt;
use std::time::Duration;

use client::{Address, HeaderMap, HttpError, Method, header_map};
use effects::CallError;
use effects::pacing::{Pacer, Priority, Rates, endpoint};
use serde_json::Value;

use crate::payments::connections::ConnectionPool;
use crate::payments::error::InvalidStripeKey;
use crate::payments::http::with_idempotency_key;
use crate::payments::wire_format;

/// Every call asks for this version, whatever the account's default is.
pub(super) const API_VERSION: &str = "2026-12-16.endive";
/// Long, because confirming a payment waits for the buyer's bank.
const CALL_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) const WRONG_KEY: &str = "Stripe does not accept the secret key";

/// Whether a Stripe API key moves real money.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    Test,
    Live,
}

impl Mode {
    /// The mode of a secret or restricted key.
    pub(super) fn from_key(key: &str) -> Result<Self, InvalidStripeKey> {
        let is_plain = key.bytes().all(|b| b.is_ascii_graphic());
        match key.get(..8).filter(|_| is_plain) {
            Some("sk_test_" | "rk_test_") => Ok(Self::Test),
            Some("sk_live_" | "rk_live_") => Ok(Self::Live),
            _ => Err(InvalidStripeKey),
        }
    }

    /// Stripe raises only the limits of live mode.
    pub(crate) fn rates(self, live: Rates) -> Rates {
        if self == Self::Live { live } else { Rates::STRIPE_TEST }
    }
}

impl fmt::Display for Mode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if *self == Self::Live { "live" } else { "test" })
    }
}

pub(super) struct StripeResponse {
    pub(super) status: u16,
    /// Whether Stripe replayed the response to an earlier attempt. The immediate repetition of a call does not count,
    /// so that a new key is taken only after the task's back-off.
    replayed: bool,
    pub(super) body: Vec<u8>,
}

impl StripeResponse {
    /// Whether a retry can never succeed under this idempotency key, because Stripe has stored a server error or a
    /// different request body for it.
    pub(super) fn is_key_spent(&self) -> bool {
        self.is_stored_server_error() || (self.status == 400 && wire_format::is_idempotency_error(&self.body))
    }

    pub(super) fn is_stored_server_error(&self) -> bool {
        self.status >= 500 && self.replayed
    }

    /// Whether Stripe itself, and not a proxy, says that the key lacks a permission.
    pub(super) fn is_forbidden(&self) -> bool {
        self.status == 403 && serde_json::from_slice::<Value>(&self.body).is_ok_and(|body| body.get("error").is_some())
    }

    /// Stripe also answers with 429 when another call holds the lock on an object.
    fn is_rate_limited(&self) -> bool {
        let is_lock_timeout = |body: Value| body.pointer("/error/code").is_some_and(|code| code == "lock_timeout");
        self.status == 429 && !serde_json::from_slice(&self.body).is_ok_and(is_lock_timeout)
    }

    /// The parameter that Stripe has found invalid, if it names one.
    pub(super) fn refused_parameter(&self) -> Option<String> {
        let error: Value = serde_json::from_slice(&self.body).ok().filter(|_| self.status == 400)?;
        error.pointer("/error/param")?.as_str().map(str::to_owned)
    }

    pub(super) fn json(&self) -> Result<Value, CallError> {
        let transient = || CallError::Transient(format!("{}: {}", self.status, wire_format::error(&self.body)));
        match self.status {
            200..=299 => serde_json::from_slice(&self.body).map_err(unreadable),
            // Only Stripe's own rejection of this request is a refusal. A wrong API key (401, 403), a call that is
            // under way (409), a rate limit (429) or a proxy's error page say nothing about what happened to the
            // payment.
            400 | 402 | 404 => {
                let error: Value = serde_json::from_slice(&self.body).unwrap_or_default();
                let field = |pointer| error.pointer(pointer).and_then(Value::as_str);
                let is_verdict = matches!(field("/error/type"), Some("invalid_request_error" | "card_error"))
                    && !matches!(field("/error/code"), Some("rate_limit" | "lock_timeout" | "idempotency_key_in_use"));
                Err(if is_verdict { CallError::Refused(wire_format::error(&self.body)) } else { transient() })
            }
            // Do not pass on Stripe's own message, because it quotes a part of the API key.
            401 => Err(CallError::Transient(WRONG_KEY.to_owned())),
            _ => Err(transient()),
        }
    }
}

/// The error for an unreadable response. It is transient, because the call may have succeeded.
pub(super) fn unreadable(why: impl fmt::Display) -> CallError {
    CallError::Transient(format!("Stripe's response cannot be read: {why}"))
}

pub(super) struct StripeHttpClient {
    connections: ConnectionPool,
    headers: HeaderMap,
    pacer: Pacer,
}

impl StripeHttpClient {
    pub(super) fn new(address: Address, key: &str, rates: Rates) -> Result<Self, InvalidStripeKey> {
        let headers = header_map([
            ("authorization", format!("Bearer {key}").as_str()),
            ("stripe-version", API_VERSION),
            ("content-type", "application/x-www-form-urlencoded"),
            ("user-agent", "Usher"),
        ]);
        let pacer = Pacer::new(rates);
        Ok(Self { connections: ConnectionPool::new(address), headers: headers.map_err(|_| InvalidStripeKey)?, pacer })
    }

    pub(super) async fn get(&self, path: &str) -> Result<Value, CallError> {
        self.get_as(Priority::Other, path).await
    }

    pub(super) async fn get_as(&self, priority: Priority, path: &str) -> Result<Value, CallError> {
        self.send(priority, Method::GET, path, None, "").await?.json()
    }

    pub(super) async fn post(&self, path: &str, key: Option<&str>, body: &str) -> Result<StripeResponse, CallError> {
        self.send(Priority::of_post(path), Method::POST, path, key, body).await
    }

    /// Sends a request when its turn comes, and repeats it once after a lost connection or a server error, since every
    /// call is safe to repeat. Longer pauses, which a rate limit needs, are left to the caller.
    pub(super) async fn send(
        &self,
        priority: Priority,
        method: Method,
        path: &str,
        key: Option<&str>,
        body: &str,
    ) -> Result<StripeResponse, CallError> {
        let headers = with_idempotency_key(&self.headers, key)?;
        let endpoint = endpoint(method.as_str(), path);
        self.pacer.wait(&endpoint, priority).await?;
        let (mut connection, _) = self.connections.take();
        let mut is_first = true;
        let stripe_response = loop {
            match connection.call(method.clone(), path, &headers, body.as_bytes(), CALL_TIMEOUT).await {
                Err(HttpError::Lost(_)) if is_first => {}
                Err(error) => return Err(CallError::Transient(error.to_string())),
                Ok(failed)
                    if is_first && failed.status >= 500 && failed.header("stripe-should-retry") != Some("false") => {}
                Ok(response) => {
                    let replayed = is_first && response.header("idempotent-replayed") == Some("true");
                    break StripeResponse { status: response.status, replayed, body: response.body.to_vec() };
                }
            }
            is_first = false;
            self.pacer.wait(&endpoint, priority).await?;
        };
        if stripe_response.is_rate_limited() && self.pacer.rate_limited() {
            tracing::warn!(endpoint, "Stripe limits the rate of calls; polling pauses");
        }
        self.connections.release(connection);
        Ok(stripe_response)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error_response(status: u16, kind: &str, code: &str) -> StripeResponse {
        let body = serde_json::json!({"error": {"type": kind, "code": code}}).to_string().into_bytes();
        StripeResponse { status, replayed: false, body }
    }

    #[test]
    fn only_a_verdict_is_a_refusal() {
        let is_refused = |stripe_response: StripeResponse| matches!(stripe_response.json(), Err(CallError::Refused(_)));
        assert!(is_refused(error_response(400, "invalid_request_error", "amount_too_small")));
        assert!(is_refused(error_response(402, "card_error", "card_declined")));
        for status in [401, 403, 409, 424, 429, 500, 503] {
            assert!(!is_refused(error_response(status, "invalid_request_error", "")), "{status}");
        }
        assert!(!is_refused(error_response(400, "idempotency_error", "")));
        assert!(!is_refused(error_response(400, "invalid_request_error", "rate_limit")));
        assert!(!is_refused(StripeResponse { status: 404, replayed: false, body: b"<html>".to_vec() }));
    }

    #[test]
    fn a_lock_timeout_is_no_rate_limit() {
        let is_limited = |code| error_response(429, "invalid_request_error", code).is_rate_limited();
        assert_eq!(["rate_limit", "lock_timeout"].map(is_limited), [true, false]);
    }

    #[test]
    fn a_key_is_spent_by_a_stored_error_or_another_body() {
        assert!(StripeResponse { replayed: true, ..error_response(500, "api_error", "") }.is_key_spent());
        assert!(error_response(400, "idempotency_error", "").is_key_spent());
        assert!(!error_response(500, "api_error", "").is_key_spent());
        assert!(!error_response(409, "idempotency_error", "").is_key_spent());
    }

    #[test]
    fn calls_about_different_objects_share_an_endpoint() {
        for (path, expected) in [
            ("/v1/checkout/sessions/cs_1?expand%5B0%5D=payment_intent", "GET sessions/{id}"),
            ("/v1/payment_intents/pi_1/capture", "GET payment_intents/{id}/capture"),
            ("/v1/refunds?payment_intent=pi_1&limit=100", "GET refunds"),
        ] {
            assert_eq!(endpoint("GET", path), expected);
        }
    }

    #[test]
    fn the_mode_is_read_from_the_key() {
        assert_eq!((Mode::from_key("sk_test_1"), Mode::from_key("rk_live_1")), (Ok(Mode::Test), Ok(Mode::Live)));
        for wrong in ["", "pk_live_1", "whsec_0123456789", "sk_test_1\r\nx: y"] {
            assert!(Mode::from_key(wrong).is_err(), "{wrong}");
        }
    }
}
