//! Stripe's webhooks: the `Stripe-Signature` header, and what each event means for an order.

use std::sync::Arc;
use std::time::Duration;

use api::payments::{Lookup, ProviderEvent, RawWebhook, WebhookError};
use booking::Command;
use booking::command::ReportPayment;
use booking::ids::OrganizationId;
use effects::pacing::Priority;
use effects::{Intent, IntentStatus};
use hmac::{Hmac, KeyInit, Mac};
use serde_json::Value;
use sha2::Sha256;

use super::objects::{self, text};
use super::{Mode, Stripe, disputes};
use crate::payments::error::ParseError;
use crate::payments::wire_format;

/// A webhook is rejected if its signature's time differs from the current time by more than this.
const TOLERANCE_S: u64 = 300;
/// Only this many of a header's signatures are checked. A header has several while a secret is being replaced.
const SIGNATURES_MAX: usize = 8;
/// How long a webhook waits for Stripe to confirm that a payment is captured.
const CONFIRM_TIMEOUT: Duration = Duration::from_secs(3);
/// The event types that a webhook endpoint must subscribe to.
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

pub(in crate::payments) struct WebhookParser {
    secret: Hmac<Sha256>,
    stripe: Arc<Stripe>,
}

impl WebhookParser {
    /// Returns `None` unless the secret is `whsec_` followed by at least 16 bytes. The whole text is the HMAC key,
    /// including `whsec_`.
    pub(in crate::payments) fn new(secret: &str, stripe: Arc<Stripe>) -> Option<Self> {
        secret.strip_prefix("whsec_").filter(|rest| rest.len() >= 16)?;
        Some(Self { secret: <Hmac<Sha256> as KeyInit>::new_from_slice(secret.as_bytes()).ok()?, stripe })
    }

    pub(in crate::payments) fn verify_and_parse(&self, call: &RawWebhook<'_>) -> Result<ProviderEvent, WebhookError> {
        let header = (call.header)("stripe-signature").unwrap_or_default();
        self.verify_signature(&header, call.body, call.now_ms)?;
        self.parse_event(call.body).map_err(|error| WebhookError::Malformed(error.to_string()))
    }

    fn verify_signature(&self, header: &str, body: &[u8], now_ms: u64) -> Result<(), WebhookError> {
        let values = |name: &'static str| header.split(',').filter_map(move |item| item.trim().strip_prefix(name));
        let time =
            values("t=").next().ok_or(WebhookError::Signature("a Stripe-Signature header with a time is required"))?;
        let at_s: u64 =
            time.parse().map_err(|_| WebhookError::Signature("the time in Stripe-Signature is not in seconds"))?;
        let expected = self.secret.clone().chain_update(time).chain_update(".").chain_update(body);
        let mut given = values("v1=").take(SIGNATURES_MAX).filter_map(|digits| hex::decode(digits).ok());
        if !given.any(|signature| expected.clone().verify_slice(&signature).is_ok()) {
            return Err(WebhookError::Signature("the signature is wrong"));
        }
        if at_s.abs_diff(now_ms / 1_000) > TOLERANCE_S {
            return Err(WebhookError::Signature("the webhook is more than five minutes old, or from the future"));
        }
        Ok(())
    }

    pub(in crate::payments) fn parse_event(&self, body: &[u8]) -> Result<ProviderEvent, ParseError> {
        let event: Value = serde_json::from_slice(body)?;
        let kind = text(&event, "/type").ok_or(ParseError::NoEventType)?;
        // Ignore events of connected accounts: they are not about this account's payments.
        let Some(object) = event.pointer("/data/object").filter(|_| text(&event, "/account").is_none()) else {
            return Ok(ProviderEvent::Ignored);
        };
        if event.get("livemode").and_then(Value::as_bool) != Some(self.stripe.mode == Mode::Live) {
            return Err(ParseError::OtherMode(self.stripe.mode));
        }
        let is_ours = objects::order_of(object).is_some();
        match kind {
            // A completed session means that the payment was at least authorised. If the authorisation has ended since,
            // the capture fails before any ticket is issued.
            "checkout.session.completed" if is_ours => {
                let authorised = Intent { status: IntentStatus::Authorised, ..objects::session(object)?.intent };
                let says_paid = text(object, "/payment_status") == Some("paid");
                Ok(if says_paid { self.confirm_capture(authorised) } else { report(&authorised) })
            }
            "checkout.session.expired" if is_ours => Ok(report(&objects::session(object)?.intent)),
            // Only payment intents created from a token are reported. A session's payment intent does not name the
            // session, so its events cannot be matched to the order's payment safely.
            "payment_intent.amount_capturable_updated"
            | "payment_intent.succeeded"
            | "payment_intent.payment_failed"
            | "payment_intent.canceled"
                if is_ours && objects::is_from_token(object) =>
            {
                Ok(report(&objects::payment_intent(object)?.intent))
            }
            "refund.created" | "refund.updated" | "refund.failed" if is_ours => wire_format::parse_refund_event(object),
            "refund.created" | "refund.updated" | "refund.failed" => {
                disputes::parse_event(self.stripe.clone(), &event, object, disputes::parse_refund)
            }
            "charge.dispute.created" | "charge.dispute.updated" | "charge.dispute.closed" => {
                disputes::parse_event(self.stripe.clone(), &event, object, disputes::parse_dispute)
            }
            _ => Ok(ProviderEvent::Ignored),
        }
    }

    /// Methods such as iDEAL arrive already captured, and a buyer whose seats are gone must then hear of a refund, not
    /// that nothing was charged. Tickets are issued only on the word of the payment intent, which the event lacks. If
    /// Stripe does not answer, the capture or cancellation that follows finds out.
    fn confirm_capture(&self, authorised: Intent) -> ProviderEvent {
        let stripe = self.stripe.clone();
        ProviderEvent::Lookup(Lookup(Box::pin(async move {
            let read = tokio::time::timeout(CONFIRM_TIMEOUT, stripe.fetch_payment(&authorised.id, Priority::Capture));
            let current = read.await.ok().and_then(Result::ok).map(|payment| payment.intent);
            Ok(command(&current.filter(|current| current.status == IntentStatus::Captured).unwrap_or(authorised)))
        })))
    }
}

fn command(intent: &Intent) -> Option<(OrganizationId, Box<Command>)> {
    let (organization, order) = intent.order?;
    let report = ReportPayment { organization, order, intent: Some(intent.id.clone()), event: intent.to_event() };
    Some((organization, Box::new(Command::ReportPayment(Box::new(report)))))
}

fn report(intent: &Intent) -> ProviderEvent {
    command(intent)
        .map_or(ProviderEvent::Ignored, |(organization, command)| ProviderEvent::Command(organization, command))
}

#[cfg(test)]
mod tests {
    use booking::command::PaymentEvent;
    use booking::ids::OrderId;
    use serde_json::json;

    use super::*;

    const BODY: &[u8] = br#"{"type": "ping"}"#;
    /// Computed by Stripe's Python library.
    const SIGNATURE: &str = "efa92d0bf9601ca979782144799754f73cfce5269264515fca638fce4dcc7b12";
    const AT_MS: u64 = 1_700_000_000_000;

    fn stripe() -> Arc<Stripe> {
        Arc::new(Stripe::new("http://127.0.0.1:1".parse().unwrap(), "sk_test_1", "").unwrap())
    }

    fn webhooks() -> WebhookParser {
        WebhookParser::new("whsec_0123456789abcdef", stripe()).unwrap()
    }

    #[test]
    fn one_good_signature_of_several_is_enough() {
        let header = format!("t=1700000000,v1=00,v1=é,v1={SIGNATURE},v0=11");
        assert_eq!(webhooks().verify_signature(&header, BODY, AT_MS + 300_000), Ok(()));
    }

    #[test]
    fn invalid_signatures_are_rejected() {
        let (webhooks, good) = (webhooks(), format!("t=1700000000,v1={SIGNATURE}"));
        for header in ["", "t=1700000000,v1=", &good.replace("v1", "v0"), &good.replace("t=17", "t=017"), &good[..40]] {
            assert!(webhooks.verify_signature(header, BODY, AT_MS).is_err(), "{header}");
        }
        assert!(webhooks.verify_signature(&good, b"{}", AT_MS).is_err());
        assert!(webhooks.verify_signature(&good, BODY, AT_MS + 301_000).is_err());
        assert!(webhooks.verify_signature(&good, BODY, AT_MS - 301_000).is_err());
        assert!(WebhookParser::new("sk_test_0123456789abcdef", stripe()).is_none());
    }

    fn event(kind: &str, mut object: Value) -> Value {
        object["metadata"] = json!({"organization": OrganizationId(1).to_string(), "order": OrderId(2).to_string()});
        json!({"type": kind, "livemode": false, "data": {"object": object}})
    }

    fn payment_event(event: &Value) -> Result<Option<PaymentEvent>, ParseError> {
        let ProviderEvent::Command(_, command) = webhooks().parse_event(event.to_string().as_bytes())? else {
            return Ok(None);
        };
        let Command::ReportPayment(report) = *command else { panic!("{command:?}") };
        Ok(Some(report.event))
    }

    #[test]
    fn a_completed_session_is_only_an_authorization() {
        let session = json!({"id": "cs_1", "status": "complete", "amount_total": 900, "currency": "eur", "created": 1,
            "payment_intent": "pi_1", "payment_status": "unpaid"});
        let mut event = event("checkout.session.completed", session);
        assert!(matches!(payment_event(&event), Ok(Some(PaymentEvent::Authorised { amount })) if amount.amount == 900));
        event["livemode"] = json!(true);
        assert!(payment_event(&event).is_err(), "from the other mode");
        event["account"] = json!("acct_1");
        assert_eq!(payment_event(&event).unwrap(), None, "from a connected account");
    }

    #[test]
    fn a_payment_intent_counts_only_if_usher_created_it() {
        let intent = json!({"id": "pi_1", "status": "succeeded", "amount": 900, "amount_received": 900,
            "currency": "eur", "created": 1});
        let mut event = event("payment_intent.succeeded", intent);
        assert_eq!(payment_event(&event).unwrap(), None);
        event["data"]["object"]["metadata"]["flow"] = json!("token");
        assert!(matches!(payment_event(&event), Ok(Some(PaymentEvent::Captured { .. }))));
    }
}
