//! The HTTP client for the generic payment provider: pooled connections, a timeout per call, and which statuses are
//! retried.

use std::time::Duration;

use booking::ids::{PaymentId, RefundId};
use client::{Address, HeaderMap, HttpError, InvalidHeader, Method, Response, append_header, header_map, items};
use effects::pacing::{Pacer, Priority, Rates, endpoint};
use effects::{Activity, CallError, Intent, NewIntent, NewRefund, Provider, ProviderRefund, RefundStatus};
use serde_json::{Value, json};

use super::connections::ConnectionPool;
use super::error::ParseError;
use super::{metadata, wire_format};

/// A call that times out may still have taken effect, so it is retried under the same idempotency key.
const CALL_TIMEOUT: Duration = Duration::from_secs(10);
/// An order creates an intent and captures it.
pub(super) const CALLS_PER_ORDER: u32 = 2;

/// A client for a provider with the generic API, which is the API of the mock payment provider.
pub(crate) struct HttpProvider {
    connections: ConnectionPool,
    headers: HeaderMap,
    pacer: Option<Pacer>,
}

impl HttpProvider {
    /// `key` is the provider's API key.
    pub(crate) fn new(address: Address, key: &str, rates: Option<Rates>) -> Result<Self, InvalidHeader> {
        let headers = header_map([("authorization", format!("Bearer {key}").as_str())])?;
        Ok(Self { connections: ConnectionPool::new(address), headers, pacer: rates.map(Pacer::new) })
    }

    /// Reads every page of a list. `list` is a path that ends in `?` or `&`.
    async fn for_each_object(
        &self,
        list: &str,
        mut visit: impl FnMut(&Value) -> Result<(), ParseError>,
    ) -> Result<(), CallError> {
        let mut after = String::new();
        loop {
            let read = |body: &[u8]| Ok(serde_json::from_slice::<Value>(body)?);
            let page =
                self.call(Method::GET, &format!("{list}limit=100{after}"), None, None, read, |_, _| None).await?;
            items(&page, "data")
                .iter()
                .try_for_each(&mut visit)
                .map_err(|why| CallError::Transient(why.to_string()))?;
            let Some(cursor) = items(&page, "data").last().and_then(|object| object.get("id")?.as_str()) else {
                return Ok(());
            };
            after = format!("&starting_after={}", path_segment(cursor)?);
        }
    }

    /// Makes a call and parses a successful response with `read`. `accept` sees every response first, and can turn an
    /// error response into a result.
    async fn call<T>(
        &self,
        method: Method,
        path: &str,
        idempotency_key: Option<&str>,
        body: Option<&Value>,
        read: impl Fn(&[u8]) -> Result<T, ParseError>,
        accept: impl Fn(u16, &[u8]) -> Option<T>,
    ) -> Result<T, CallError> {
        let headers = with_idempotency_key(&self.headers, idempotency_key)?;
        let body = body.map_or_default(|body| body.to_string().into_bytes());
        if let Some(pacer) = &self.pacer {
            let priority = if method == Method::POST { Priority::of_post(path) } else { Priority::Other };
            pacer.wait(&endpoint(method.as_str(), path), priority).await?;
        }
        let (mut connection, mut is_reused) = self.connections.take();
        let response = loop {
            match connection.call(method.clone(), path, &headers, &body, CALL_TIMEOUT).await {
                // The server has closed a pooled connection in the meantime. Retrying is safe, because calls are
                // idempotent.
                Err(HttpError::Lost(_)) if is_reused => is_reused = false,
                Err(error) => return Err(CallError::Transient(error.to_string())),
                Ok(Response { status, body, .. }) => break (status, body.to_vec()),
            }
        };
        let (status, body) = response;
        self.connections.release(connection);
        if let Some(accepted) = accept(status, &body) {
            return Ok(accepted);
        }
        match status {
            // An unreadable response means a bug here or a new API version. The provider has not refused the call, so
            // it is retried later.
            200..=299 => read(&body).map_err(|why| CallError::Transient(format!("its response cannot be read: {why}"))),
            // Errors about credentials and rate limits are not the order's fault. After an idempotency conflict (409,
            // or a key used for another request), the other call's outcome is unknown. None of these is a refusal.
            401 | 403 | 408 | 409 | 425 | 429 => {
                Err(CallError::Transient(format!("{status}: {}", wire_format::error(&body))))
            }
            400..=499 if wire_format::is_idempotency_error(&body) => {
                Err(CallError::Transient(wire_format::error(&body)))
            }
            400..=499 => Err(CallError::Refused(wire_format::error(&body))),
            status => Err(CallError::Transient(format!("{status}: {}", wire_format::error(&body)))),
        }
    }
}

/// A copy of `headers` with the idempotency key, if there is one.
pub(super) fn with_idempotency_key(headers: &HeaderMap, key: Option<&str>) -> Result<HeaderMap, CallError> {
    let mut headers = headers.clone();
    if let Some(key) = key {
        append_header(&mut headers, "idempotency-key", key)
            .map_err(|error| CallError::Transient(HttpError::from(error).to_string()))?;
    }
    Ok(headers)
}

/// Returns a provider's id if it is safe to use in a URL unescaped, and fails with `Refused` otherwise.
pub(super) fn path_segment(name: &str) -> Result<&str, CallError> {
    let plain = !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'_' | b'-'));
    if plain { Ok(name) } else { Err(CallError::Refused(format!("{name:?} is not a valid id of the provider"))) }
}

impl Provider for HttpProvider {
    async fn create_intent(&self, new: &NewIntent) -> Result<Intent, CallError> {
        let key = new.payment.to_string();
        let body = wire_format::new_intent(new);
        let declined =
            |status: u16, body: &[u8]| if status == 402 { wire_format::parse_declined_intent(body) } else { None };
        self.call(Method::POST, "/v1/payment_intents", Some(&key), Some(&body), wire_format::intent, declined).await
    }

    async fn read_intent(&self, intent: &str) -> Result<Intent, CallError> {
        let path = format!("/v1/payment_intents/{}", path_segment(intent)?);
        self.call(Method::GET, &path, None, None, wire_format::intent, |_, _| None).await
    }

    async fn capture(&self, intent: &str, payment: PaymentId) -> Result<Intent, CallError> {
        let path = format!("/v1/payment_intents/{}/capture", path_segment(intent)?);
        let key = format!("capture-{payment}");
        self.call(Method::POST, &path, Some(&key), Some(&json!({})), wire_format::intent, |_, _| None).await
    }

    async fn cancel(&self, intent: &str) -> Result<Intent, CallError> {
        // No idempotency key: a cancellation may be refused once and succeed later.
        let path = format!("/v1/payment_intents/{}/cancel", path_segment(intent)?);
        self.call(Method::POST, &path, None, Some(&json!({})), wire_format::intent, |_, _| None).await
    }

    async fn refund(&self, new: &NewRefund) -> Result<ProviderRefund, CallError> {
        let key = format!("{}-{}", new.refund, new.attempt);
        let body = wire_format::new_refund(new);
        let is_key_used = |_, body: &[u8]| wire_format::is_idempotency_error(body).then_some(None);
        let read = |body: &[u8]| wire_format::refund(body).map(Some);
        if let Some(made) = self.call(Method::POST, "/v1/refunds", Some(&key), Some(&body), read, is_key_used).await? {
            return Ok(made);
        }
        // During an upgrade, an older leader may have used the key with less metadata.
        let listed = self.list_refunds(&new.intent).await?;
        let made = listed.into_iter().rfind(|(id, _)| *id == new.refund).map(|(_, made)| made);
        let is_this_attempt =
            |made: &ProviderRefund| new.attempt == 0 || !matches!(made.status, RefundStatus::Failed(_));
        made.filter(is_this_attempt).ok_or_else(|| CallError::Transient("its idempotency key is in use".to_owned()))
    }

    async fn read_refund(&self, refund: &str) -> Result<ProviderRefund, CallError> {
        let path = format!("/v1/refunds/{}", path_segment(refund)?);
        self.call(Method::GET, &path, None, None, wire_format::refund, |_, _| None).await
    }

    async fn list_refunds(&self, intent: &str) -> Result<Vec<(RefundId, ProviderRefund)>, CallError> {
        let path = format!("/v1/refunds?limit=100&payment_intent={}", path_segment(intent)?);
        self.call(Method::GET, &path, None, None, wire_format::refunds, |_, _| None).await
    }

    async fn open_intents(&self, after: Option<&str>) -> Result<Vec<Intent>, CallError> {
        let after = after.map(|id| path_segment(id).map(|id| format!("&starting_after={id}"))).transpose()?;
        let path =
            format!("/v1/payment_intents?limit=100&status={}{}", wire_format::OPEN_STATUSES, after.unwrap_or_default());
        self.call(Method::GET, &path, None, None, wire_format::intents, |_, _| None).await
    }

    async fn activity_since(&self, since_ms: u64) -> Result<Activity, CallError> {
        let (first_second, mut activity) = (since_ms / 1_000, Activity::default());
        self.for_each_object(&format!("/v1/payment_intents?status=succeeded&created_gte={first_second}&"), |object| {
            let intent = wire_format::intent(object.to_string().as_bytes())?;
            activity.payments.extend(metadata::captured_payment(intent, object));
            Ok(())
        })
        .await?;
        // This API cannot filter refunds by their time.
        self.for_each_object("/v1/refunds?", |object| {
            let amount = object.get("amount").and_then(Value::as_i64).ok_or(ParseError::MissingField("amount"))?;
            activity.refunds.extend(metadata::made_refund(object, amount, since_ms)?);
            Ok(())
        })
        .await?;
        Ok(activity)
    }
}
