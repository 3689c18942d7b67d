//! Creates sessions, payment intents and refunds, each exactly once. Stripe stores the first response to an idempotency
//! key for a day, even a server error, so each of them needs a safe way past a key that is spent.

use std::sync::PoisonError;
use std::time::Duration;

use effects::{CallError, NewIntent, NewRefund, ProviderRefund};
use serde_json::Value;
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use super::calls::{StripeResponse, unreadable};
use super::methods::Methods;
use super::objects::{self, PaymentSnapshot, text};
use super::requests::{self, SessionOptions};
use super::{Stripe, read_refund};
use crate::payments::wire_format;

/// How many idempotency keys are tried for one session, and for one attempt at a refund. A retry of the task spends at
/// most one, so those for a refund last for more than half an hour of server errors.
const SESSION_KEYS_MAX: u32 = 16;
const REFUND_KEYS_MAX: u32 = 64;
/// How long a refund that Stripe made despite a server error is given to appear in its list.
const REFUND_LISTING_DELAY: Duration = Duration::from_secs(1);
/// How far Stripe's clock may be behind the cluster's.
const CLOCK_SKEW_S: u64 = 600;

/// After this long, the methods that Stripe has refused are tried again.
const REFUSALS_KEPT: Duration = Duration::from_hours(1);

const NO_PERMISSION: &str = "the secret key has no permission to write Checkout Sessions";

impl Stripe {
    /// If Stripe objects to the e-mail address or to a method, the session is created without it: neither is worth a
    /// lost sale.
    pub(super) async fn create_session(&self, new: &NewIntent) -> Result<PaymentSnapshot, CallError> {
        let offered = || self.offered.lock().unwrap_or_else(PoisonError::into_inner);
        let recent = offered().filter(|(_, since)| since.elapsed() < REFUSALS_KEPT);
        let (methods, since) = recent.unwrap_or_else(|| (Methods::ALL, Instant::now()));
        let mut options = SessionOptions::with(methods);
        loop {
            let response = self.post_session(new, &requests::session(new, &self.home, options)?).await?;
            let parameter = response.refused_parameter().unwrap_or_default();
            match options.without(&parameter, &wire_format::error(&response.body)) {
                Some(fewer) => options = fewer,
                None if response.is_forbidden() => return Err(CallError::Refused(NO_PERMISSION.to_owned())),
                None => {
                    let session = objects::session(&response.json()?).map_err(unreadable)?;
                    *offered() = Some((options.methods, since));
                    return Ok(session);
                }
            }
            tracing::warn!(order = %new.order, parameter, "Stripe refused a parameter of a session; leaving it out");
        }
    }

    /// The key includes a hash of the body, which differs after an upgrade or a corrected address. A session may have
    /// been created under another key, but nobody can pay it: buyers get only the URL that is stored in the order.
    async fn post_session(&self, new: &NewIntent, body: &str) -> Result<StripeResponse, CallError> {
        let hash = hex::encode(Sha256::digest(body));
        let mut key_number = 0;
        loop {
            let key = format!("{}-{hash:.16}-{key_number}", new.payment);
            let response = self.calls.post("/v1/checkout/sessions", Some(&key), body).await?;
            key_number += 1;
            if !response.is_key_spent() || key_number == SESSION_KEYS_MAX {
                return Ok(response);
            }
        }
    }

    /// Never takes a second key, which could reserve the money on the card twice.
    pub(super) async fn pay_with_token(&self, new: &NewIntent, token: &str) -> Result<PaymentSnapshot, CallError> {
        let body = requests::intent(new, token, &self.home)?;
        let response = self.calls.post("/v1/payment_intents", Some(&new.payment.to_string()), &body).await?;
        if response.is_key_spent()
            && let Some(found) = self.find_token_payment(new).await?
        {
            return Ok(found);
        }
        // A declined card still creates a payment intent, which the error response contains.
        let error = serde_json::from_slice::<Value>(&response.body).ok().filter(|_| response.status == 402);
        match error
            .as_ref()
            .and_then(|error| error.pointer("/error/payment_intent"))
            .filter(|intent| intent.is_object())
        {
            Some(declined) => objects::payment_intent(declined),
            None => objects::payment_intent(&response.json()?),
        }
        .map_err(unreadable)
    }

    /// Looks for the payment intent of an order with a token, without creating one.
    pub(super) async fn find_token_payment(&self, new: &NewIntent) -> Result<Option<PaymentSnapshot>, CallError> {
        let since_s = (new.placed_at_ms / 1_000).saturating_sub(CLOCK_SKEW_S);
        let (payment, mut found) = (new.payment.to_string(), None);
        self.for_each_object(&format!("/v1/payment_intents?created%5Bgte%5D={since_s}&"), |intent| {
            if text(intent, "/metadata/payment") == Some(&payment) {
                found = Some(objects::payment_intent(intent)?);
            }
            Ok(())
        })
        .await?;
        Ok(found)
    }

    /// Looks for an existing refund before each key, because Stripe may have made it despite a server error, or have
    /// discarded its key after a day. Every leader tries the same keys in the same order, so two cannot both refund.
    pub(super) async fn create_refund(&self, new: &NewRefund) -> Result<ProviderRefund, CallError> {
        let payment_intent = self.payment_intent_of(&new.intent).await?;
        let body = requests::refund(new, &payment_intent)?;
        let (refund, attempt) = (new.refund.to_string(), new.attempt.to_string());
        let is_this = |created: &&Value| {
            text(created, "/metadata/refund") == Some(&refund) && text(created, "/metadata/attempt") == Some(&attempt)
        };
        let (mut key, mut key_number) = (format!("{refund}-{attempt}"), 0);
        loop {
            if let Some(created) = self.refunds(&payment_intent).await?.objects().iter().find(is_this) {
                return read_refund(created);
            }
            let response = self.calls.post("/v1/refunds", Some(&key), &body).await?;
            key_number += 1;
            if !response.is_stored_server_error() || key_number == REFUND_KEYS_MAX {
                return read_refund(&response.json()?);
            }
            key = format!("{refund}-{attempt}-{key_number}");
            tokio::time::sleep(REFUND_LISTING_DELAY).await;
        }
    }
}
