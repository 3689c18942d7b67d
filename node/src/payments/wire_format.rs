//! The JSON of the generic provider: payment intents, refunds, errors and events. Stripe's refunds and errors have the
//! same shape, so `stripe` parses them here too.

use api::payments::ProviderEvent;
use booking::Command;
use booking::command::{RefundEvent, ReportPayment, ReportRefund};
use booking::finance::money::{Currency, Money};
use booking::ids::{OrderId, OrganizationId, RefundId};
use effects::{Intent, IntentStatus, NewIntent, NewRefund, ProviderRefund, RefundStatus};
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};

use super::error::{AmountError, ParseError};
use super::metadata;

/// The statuses of intents that can still be paid or captured.
pub(super) const OPEN_STATUSES: &str = "requires_payment_method,requires_action,requires_capture";

/// The ids that Usher attaches to an intent or a refund.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Metadata {
    organization: Option<String>,
    order: Option<String>,
    refund: Option<String>,
    attempt: Option<String>,
}

impl Metadata {
    fn order_ids(&self) -> Option<(OrganizationId, OrderId)> {
        Some((self.organization.as_deref()?.parse().ok()?, self.order.as_deref()?.parse().ok()?))
    }
}

#[derive(Debug, Deserialize)]
pub(super) struct ErrorJson {
    #[serde(default)]
    code: Option<Box<str>>,
    #[serde(default)]
    message: Option<Box<str>>,
}

impl ErrorJson {
    pub(super) fn text(self) -> Option<Box<str>> {
        match (self.message, self.code) {
            (Some(message), Some(code)) => Some(format!("{message} ({code})").into()),
            (message, code) => message.or(code),
        }
    }
}

#[derive(Debug, Deserialize)]
struct IntentJson {
    id: Box<str>,
    status: Box<str>,
    amount: i64,
    #[serde(default, deserialize_with = "default_if_null")]
    amount_capturable: i64,
    #[serde(default, deserialize_with = "default_if_null")]
    amount_captured: i64,
    currency: String,
    #[serde(default, deserialize_with = "default_if_null")]
    metadata: Metadata,
    #[serde(default)]
    payment_url: Option<Box<str>>,
    #[serde(default)]
    last_error: Option<ErrorJson>,
    #[serde(default, deserialize_with = "default_if_null")]
    created: u64,
}

#[derive(Debug, Deserialize)]
struct RefundJson {
    id: Box<str>,
    status: Box<str>,
    #[serde(default, deserialize_with = "default_if_null")]
    metadata: Metadata,
    #[serde(default)]
    failure_reason: Option<Box<str>>,
    #[serde(default)]
    pending_reason: Option<Box<str>>,
}

/// One page of a list.
#[derive(Debug, Deserialize)]
struct ListJson {
    data: Vec<Value>,
}

#[derive(Debug, Deserialize)]
struct EventJson {
    r#type: String,
    data: Value,
}

impl IntentJson {
    fn into_intent(self) -> Result<Intent, ParseError> {
        let currency: Currency = self
            .currency
            .to_ascii_uppercase()
            .parse()
            .map_err(|_| AmountError::UnknownCurrency(self.currency.clone()))?;
        let (status, amount) = match &*self.status {
            "requires_payment_method" | "requires_confirmation" | "requires_action" | "processing" => {
                (IntentStatus::Awaiting, self.amount)
            }
            "requires_capture" => (IntentStatus::Authorised, self.amount_capturable),
            "succeeded" => (IntentStatus::Captured, self.amount_captured),
            "canceled" => (IntentStatus::Cancelled, self.amount),
            other => return Err(ParseError::IntentStatus(other.into())),
        };
        // An authorised or captured amount of zero is treated as unreadable, so the call is retried.
        if matches!(status, IntentStatus::Authorised | IntentStatus::Captured) && amount <= 0 {
            return Err(ParseError::AmountNotPositive { amount, status: self.status });
        }
        // Report the last error only if the payment is waiting for another payment method or is cancelled. In any other
        // status, the buyer has tried again since.
        let why = self.last_error.and_then(ErrorJson::text);
        let why = why.filter(|_| matches!(&*self.status, "requires_payment_method" | "canceled"));
        Ok(Intent {
            id: self.id,
            order: self.metadata.order_ids(),
            status,
            amount: Money { amount, currency },
            payment_url: self.payment_url,
            reason: why,
            created_at_ms: self.created.saturating_mul(1_000),
        })
    }
}

impl RefundJson {
    fn parse_status(&self) -> Result<RefundStatus, ParseError> {
        let why = self.failure_reason.clone().unwrap_or_else(|| "the provider gave no reason".into());
        match &*self.status {
            "pending" if self.pending_reason.as_deref() == Some("insufficient_funds") => {
                Ok(RefundStatus::AwaitsBalance)
            }
            "pending" | "requires_action" => Ok(RefundStatus::Sent),
            "succeeded" => Ok(RefundStatus::Done),
            "failed" | "canceled" => Ok(RefundStatus::Failed(why)),
            other => Err(ParseError::RefundStatus(other.into())),
        }
    }
}

/// Deserialises `null` as the default value, because providers either omit a missing field or send `null`.
fn default_if_null<'de, D: Deserializer<'de>, T: Default + Deserialize<'de>>(deserializer: D) -> Result<T, D::Error> {
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

fn parse<T: for<'de> Deserialize<'de>>(body: &[u8]) -> Result<T, ParseError> {
    Ok(serde_json::from_slice(body)?)
}

/// Parses an intent. Fails on an unknown status or currency, or an authorised or captured amount that is not positive.
pub(super) fn intent(body: &[u8]) -> Result<Intent, ParseError> {
    parse::<IntentJson>(body)?.into_intent()
}

/// Extracts the intent from a card decline. The intent still exists and can be paid with another method.
pub(super) fn parse_declined_intent(body: &[u8]) -> Option<Intent> {
    #[derive(Deserialize)]
    struct DeclineError {
        payment_intent: IntentJson,
    }
    #[derive(Deserialize)]
    struct Outer {
        error: DeclineError,
    }
    parse::<Outer>(body).ok()?.error.payment_intent.into_intent().ok()
}

/// Parses a page of intents. Fails if any of them is unreadable.
pub(super) fn intents(body: &[u8]) -> Result<Vec<Intent>, ParseError> {
    let list: ListJson = parse(body)?;
    let read = |value| serde_json::from_value::<IntentJson>(value)?.into_intent();
    list.data.into_iter().map(read).collect()
}

/// Parses a refund. Fails on an unknown status.
pub(super) fn refund(body: &[u8]) -> Result<ProviderRefund, ParseError> {
    let form: RefundJson = parse(body)?;
    Ok(ProviderRefund { status: form.parse_status()?, id: form.id })
}

/// Parses a page of refunds, keeping those whose metadata has an Usher refund id.
pub(super) fn refunds(body: &[u8]) -> Result<Vec<(RefundId, ProviderRefund)>, ParseError> {
    let list: ListJson = parse(body)?;
    let mut refunds = Vec::with_capacity(list.data.len());
    for value in list.data {
        let form: RefundJson = serde_json::from_value(value)?;
        if let Some(Ok(refund)) = form.metadata.refund.as_deref().map(str::parse) {
            refunds.push((refund, ProviderRefund { status: form.parse_status()?, id: form.id }));
        }
    }
    Ok(refunds)
}

/// Whether the error says that the idempotency key is in use or was used for a different request.
pub(super) fn is_idempotency_error(body: &[u8]) -> bool {
    #[derive(Deserialize)]
    struct Kind {
        r#type: Option<Box<str>>,
    }
    #[derive(Deserialize)]
    struct Outer {
        error: Kind,
    }
    parse::<Outer>(body).is_ok_and(|outer| outer.error.r#type.as_deref() == Some("idempotency_error"))
}

/// The error's message, cut to 400 characters.
pub(super) fn error(body: &[u8]) -> String {
    #[derive(Deserialize)]
    struct Outer {
        error: ErrorJson,
    }
    let message = parse::<Outer>(body).ok().and_then(|outer| outer.error.text());
    message.map_or_else(|| "the provider gave no reason".to_owned(), |text| text.chars().take(400).collect())
}

/// The request body that creates an intent.
pub(super) fn new_intent(new: &NewIntent) -> Value {
    let ids = [
        ("organization", new.organization.to_string()),
        ("order", new.order.to_string()),
        ("payment", new.payment.to_string()),
    ];
    let (ids, reference) = (
        ids.map(|(key, id)| (key.to_owned(), id)),
        metadata::of_payment(new.order, &new.reference, metadata::Room::PROTOCOL),
    );
    let form = json!({
        "amount": new.amount.amount,
        "currency": new.amount.currency.to_string(),
        "capture_method": "manual",
        "description": new.description,
        "metadata": ids.into_iter().chain(reference).collect::<Value>(),
        "return_url": new.return_url,
        "payment_method": new.token.as_ref().map(|token| json!({ "token": token })),
        "confirm": new.token.as_ref().map(|_| true),
    });
    let Value::Object(form) = form else { return form };
    // Omit fields that have no value.
    form.into_iter().filter(|(_, value)| !value.is_null()).collect()
}

/// The request body that creates a refund.
pub(super) fn new_refund(new: &NewRefund) -> Value {
    json!({
        "payment_intent": new.intent,
        "amount": new.amount.amount,
        "metadata": metadata::of_refund(new, metadata::Room::PROTOCOL).into_iter().collect::<Value>(),
    })
}

/// Converts a webhook's body into the command to propose, if any.
pub(super) fn parse_event(body: &[u8]) -> Result<ProviderEvent, ParseError> {
    let event: EventJson = parse(body)?;
    let command = if event.r#type.starts_with("payment_intent.") {
        let form: IntentJson = serde_json::from_value(event.data)?;
        let intent = form.into_intent()?;
        intent.order.map(|(organization, order)| {
            let report =
                ReportPayment { organization, order, intent: Some(intent.id.clone()), event: intent.to_event() };
            (organization, Command::ReportPayment(Box::new(report)))
        })
    } else if event.r#type.starts_with("refund.") {
        let form: RefundJson = serde_json::from_value(event.data)?;
        refund_command(form)?
    } else {
        None
    };
    Ok(command.map_or(ProviderEvent::Ignored, |(organization, command)| {
        ProviderEvent::Command(organization, Box::new(command))
    }))
}

/// Converts the refund object of a webhook into the command to propose, if any.
pub(super) fn parse_refund_event(refund: &Value) -> Result<ProviderEvent, ParseError> {
    let command = refund_command(RefundJson::deserialize(refund)?)?;
    Ok(command.map_or(ProviderEvent::Ignored, |(organization, command)| {
        ProviderEvent::Command(organization, Box::new(command))
    }))
}

fn refund_command(form: RefundJson) -> Result<Option<(OrganizationId, Command)>, ParseError> {
    let fact = match form.parse_status()? {
        // The leader reports a wait for the balance, because it reads the refund's current status.
        RefundStatus::Sent | RefundStatus::AwaitsBalance => RefundEvent::Sent,
        RefundStatus::Done => RefundEvent::Done,
        RefundStatus::Failed(why) => RefundEvent::Failed { reason: why },
    };
    let metadata = &form.metadata;
    let refund: Option<RefundId> = metadata.refund.as_deref().and_then(|id| id.parse().ok());
    let attempt = metadata.attempt.as_deref().and_then(|text| text.parse().ok());
    let (Some((organization, order)), Some(refund), Some(attempt)) = (metadata.order_ids(), refund, attempt) else {
        return Ok(None);
    };
    let report = ReportRefund { organization, order, refund, attempt, reference: Some(form.id), event: fact };
    Ok(Some((organization, Command::ReportRefund(Box::new(report)))))
}

#[cfg(test)]
mod tests {
    use booking::command::PaymentEvent;

    use super::*;

    fn event_for_status(status: &str) -> Result<PaymentEvent, ParseError> {
        let form = json!({
            "id": "pi_1", "status": status, "amount": 4_750, "amount_capturable": 4_700, "amount_captured": 4_600,
            "currency": "eur", "metadata": {}, "payment_url": "http://p/1",
            "last_error": {"code": "card_declined", "message": "No"}, "created": 7,
        });
        intent(form.to_string().as_bytes()).map(|intent| intent.to_event())
    }

    #[test]
    fn each_status_maps_to_an_event() {
        let amount = |amount| Money { amount, currency: "EUR".parse().unwrap() };
        assert_eq!(
            event_for_status("requires_payment_method").ok(),
            Some(PaymentEvent::Declined { reason: "No (card_declined)".into(), page: Some("http://p/1".into()) })
        );
        assert_eq!(
            event_for_status("requires_action").ok(),
            Some(PaymentEvent::Created { page: Some("http://p/1".into()) })
        );
        assert_eq!(event_for_status("requires_capture").ok(), Some(PaymentEvent::Authorised { amount: amount(4_700) }));
        assert_eq!(event_for_status("succeeded").ok(), Some(PaymentEvent::Captured { amount: amount(4_600) }));
        assert_eq!(
            event_for_status("canceled").ok(),
            Some(PaymentEvent::Cancelled { reason: "No (card_declined)".into() })
        );
        assert!(event_for_status("something new").is_err());
    }

    #[test]
    fn unrelated_webhooks_are_ignored_and_malformed_ones_rejected() {
        for body in [
            r#"{"type": "account.updated", "data": {}}"#,
            r#"{"type": "refund.created", "data": {"id": "re_1", "status": "pending"}}"#,
            r#"{"type": "refund.created", "data": {"id": "re_1", "status": "pending", "metadata": null}}"#,
            r#"{"type": "payment_intent.created", "data": {"id": "pi_1", "status": "requires_action", "amount": 1,
                "amount_captured": null, "currency": "eur", "metadata": {"order": null}, "created": null}}"#,
        ] {
            assert!(matches!(parse_event(body.as_bytes()), Ok(ProviderEvent::Ignored)), "{body}");
        }
        let nothing = r#"{"type": "payment_intent.succeeded", "data": {"id": "pi_1", "status": "succeeded", "amount": 1,
            "amount_captured": null, "currency": "eur"}}"#;
        for body in ["", "[]", r#"{"type": "payment_intent.created", "data": 7}"#, nothing] {
            assert!(parse_event(body.as_bytes()).is_err(), "{body}");
        }
    }
}
