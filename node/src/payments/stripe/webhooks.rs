//! Stripe's webhooks: the `Stripe-Signature` header, and what each event means for an order.

use std::sync::Arc;

use api::payments::{Call, Heard, Unheard};
use booking::Command;
use booking::command::ReportPayment;
use effects::{Intent, IntentStatus};
use hmac::{Hmac, KeyInit, Mac};
use serde_json::Value;
use sha2::Sha256;

use super::objects::{self, text};
use super::{Mode, Stripe, disputes};
use crate::payments::form;

/// How far a signature's time may be from ours, in seconds.
const TOLERANCE_S: u64 = 300;
/// A header has several signatures while a secret is being replaced.
const SIGNATURES_MAX: usize = 8;
/// The events that an endpoint must be sent.
pub(super) const EVENTS: &[&str] = &[
    "checkout.session.completed",
    "checkout.session.expired",
    "payment_intent.amount_capturable_updated",
    "payment_intent.succeeded",
    "payment_intent.payment_failed",
    "payment_intent.canceled",
    "refund.created",
    "refund.updated",
    "refund.failed",
    "charge.dispute.created",
    "charge.dispute.updated",
    "charge.dispute.closed",
];

pub(in crate::payments) struct Webhooks {
    secret: Hmac<Sha256>,
    stripe: Arc<Stripe>,
}

impl Webhooks {
    /// None unless the secret looks like Stripe's. The whole text is the key, including `whsec_`.
    pub(in crate::payments) fn new(secret: &str, stripe: Arc<Stripe>) -> Option<Self> {
        secret.strip_prefix("whsec_").filter(|rest| rest.len() >= 16)?;
        Some(Self { secret: <Hmac<Sha256> as KeyInit>::new_from_slice(secret.as_bytes()).ok()?, stripe })
    }

    pub(in crate::payments) fn listen(&self, call: &Call<'_>) -> Result<Heard, Unheard> {
        let header = (call.header)("stripe-signature").unwrap_or_default();
        self.check(&header, call.body, call.now_ms).map_err(Unheard::Signature)?;
        self.heard(call.body).map_err(Unheard::Malformed)
    }

    fn check(&self, header: &str, body: &[u8], now_ms: u64) -> Result<(), &'static str> {
        let values = |name: &'static str| header.split(',').filter_map(move |item| item.trim().strip_prefix(name));
        let time = values("t=").next().ok_or("a Stripe-Signature header with a time is required")?;
        let at_s: u64 = time.parse().map_err(|_| "the time in Stripe-Signature is not in seconds")?;
        let expected = self.secret.clone().chain_update(time).chain_update(".").chain_update(body);
        let mut given = values("v1=").take(SIGNATURES_MAX).filter_map(from_hex);
        if !given.any(|signature| expected.clone().verify_slice(&signature).is_ok()) {
            return Err("the signature is wrong");
        }
        if at_s.abs_diff(now_ms / 1_000) > TOLERANCE_S {
            return Err("the webhook is more than five minutes old, or from the future");
        }
        Ok(())
    }

    pub(in crate::payments) fn heard(&self, body: &[u8]) -> Result<Heard, String> {
        let event: Value = serde_json::from_slice(body).map_err(|error| error.to_string())?;
        let kind = text(&event, "/type").ok_or("an event without a type")?;
        // Events of connected accounts are about other people's money.
        let Some(object) = event.pointer("/data/object").filter(|_| text(&event, "/account").is_none()) else {
            return Ok(Heard::Nothing);
        };
        if event.get("livemode").and_then(Value::as_bool) != Some(self.stripe.mode == Mode::Live) {
            return Err(format!("Usher has a {} key, and this event is from the other mode", self.stripe.mode));
        }
        let is_ours = objects::order_of(object).is_some();
        match kind {
            // A card was authorized. If that is no longer true, the capture finds out before any ticket is issued.
            "checkout.session.completed" if is_ours => {
                Ok(report(&Intent { status: IntentStatus::Authorised, ..objects::session(object)?.intent }))
            }
            "checkout.session.expired" if is_ours => Ok(report(&objects::session(object)?.intent)),
            // The payment intent of a session does not name the session, so its events cannot be matched safely.
            "payment_intent.amount_capturable_updated"
            | "payment_intent.succeeded"
            | "payment_intent.payment_failed"
            | "payment_intent.canceled"
                if is_ours && objects::is_from_token(object) =>
            {
                Ok(report(&objects::payment_intent(object)?.intent))
            }
            "refund.created" | "refund.updated" | "refund.failed" if is_ours => form::heard_refund(object),
            "charge.dispute.created" | "charge.dispute.updated" | "charge.dispute.closed" => {
                disputes::heard(self.stripe.clone(), &event, object)
            }
            _ => Ok(Heard::Nothing),
        }
    }
}

fn report(intent: &Intent) -> Heard {
    intent.of.map_or(Heard::Nothing, |(organization, order)| {
        let report = ReportPayment { organization, order, intent: Some(intent.id.clone()), fact: intent.fact() };
        Heard::Command(organization, Box::new(Command::ReportPayment(Box::new(report))))
    })
}

fn from_hex(text: &str) -> Option<Vec<u8>> {
    let digit = |byte: Option<&u8>| char::from(*byte?).to_digit(16);
    text.as_bytes().chunks(2).map(|pair| Some((digit(pair.first())? * 16 + digit(pair.get(1))?) as u8)).collect()
}

#[cfg(test)]
mod tests {
    use booking::command::Fact;
    use booking::ids::{OrderId, OrganizationId};
    use serde_json::json;

    use super::*;

    const BODY: &[u8] = br#"{"type": "ping"}"#;
    /// Computed by Stripe's Python library.
    const SIGNATURE: &str = "efa92d0bf9601ca979782144799754f73cfce5269264515fca638fce4dcc7b12";
    const AT_MS: u64 = 1_700_000_000_000;

    fn stripe() -> Arc<Stripe> {
        Arc::new(Stripe::new("http://127.0.0.1:1".parse().unwrap(), "sk_test_1", "").unwrap())
    }

    fn webhooks() -> Webhooks {
        Webhooks::new("whsec_0123456789abcdef", stripe()).unwrap()
    }

    #[test]
    fn one_good_signature_of_several_is_enough() {
        let header = format!("t=1700000000,v1=00,v1=é,v1={SIGNATURE},v0=11");
        assert_eq!(webhooks().check(&header, BODY, AT_MS + 300_000), Ok(()));
    }

    #[test]
    fn anything_else_is_refused() {
        let (webhooks, good) = (webhooks(), format!("t=1700000000,v1={SIGNATURE}"));
        for header in ["", "t=1700000000,v1=", &good.replace("v1", "v0"), &good.replace("t=17", "t=017"), &good[..40]] {
            assert!(webhooks.check(header, BODY, AT_MS).is_err(), "{header}");
        }
        assert!(webhooks.check(&good, b"{}", AT_MS).is_err());
        assert!(webhooks.check(&good, BODY, AT_MS + 301_000).is_err());
        assert!(webhooks.check(&good, BODY, AT_MS - 301_000).is_err());
        assert!(Webhooks::new("sk_test_0123456789abcdef", stripe()).is_none());
    }

    fn event(kind: &str, mut object: Value) -> Value {
        object["metadata"] = json!({"organization": OrganizationId(1).to_string(), "order": OrderId(2).to_string()});
        json!({"type": kind, "livemode": false, "data": {"object": object}})
    }

    fn fact(event: &Value) -> Result<Option<Fact>, String> {
        let Heard::Command(_, command) = webhooks().heard(event.to_string().as_bytes())? else { return Ok(None) };
        let Command::ReportPayment(report) = *command else { panic!("{command:?}") };
        Ok(Some(report.fact))
    }

    #[test]
    fn a_completed_session_is_only_an_authorization() {
        let session = json!({"id": "cs_1", "status": "complete", "amount_total": 900, "currency": "eur", "created": 1,
            "payment_intent": "pi_1", "payment_status": "paid"});
        let mut event = event("checkout.session.completed", session);
        assert!(matches!(fact(&event), Ok(Some(Fact::Authorised { amount })) if amount.amount == 900));
        event["livemode"] = json!(true);
        assert!(fact(&event).is_err(), "from the other mode");
        event["account"] = json!("acct_1");
        assert_eq!(fact(&event), Ok(None), "from a connected account");
    }

    #[test]
    fn a_payment_intent_counts_only_if_usher_created_it() {
        let intent = json!({"id": "pi_1", "status": "succeeded", "amount": 900, "amount_received": 900,
            "currency": "eur", "created": 1});
        let mut event = event("payment_intent.succeeded", intent);
        assert_eq!(fact(&event), Ok(None));
        event["data"]["object"]["metadata"]["flow"] = json!("token");
        assert!(matches!(fact(&event), Ok(Some(Fact::Captured { .. }))));
    }
}
