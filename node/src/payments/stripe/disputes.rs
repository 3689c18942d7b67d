//! Converts Stripe's disputes, and the refunds that staff make in its Dashboard, into reports about an order. Neither
//! names the order, so their payment is looked up at Stripe.

use std::sync::Arc;

use api::payments::{Lookup, ProviderEvent, ServiceError};
use booking::Command;
use booking::command::ReportDispute;
use booking::finance::merchants::disputes::{DASHBOARD_REFUND, Dispute, DisputeState};
use effects::{CallError, RefundStatus};
use serde::Deserialize;
use serde_json::Value;

use super::objects::{self, text};
use super::{LOOKUP_TIMEOUT, Stripe, amounts, path_segment};
use crate::payments::error::ParseError;
use crate::payments::wire_format;

/// A dispute usually takes up to three months, and an appeal longer.
const DISPUTE_LASTS_S: u64 = 365 * 86_400;

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Status {
    #[serde(alias = "warning_needs_response", alias = "appeal_needs_response")]
    NeedsResponse,
    #[serde(alias = "warning_under_review", alias = "appeal_under_review")]
    UnderReview,
    #[serde(alias = "prevented")]
    WarningClosed,
    Lost,
    Won,
}

#[derive(Deserialize)]
struct DisputeJson {
    id: Box<str>,
    status: Status,
    amount: i64,
    currency: String,
    reason: Box<str>,
    created: u64,
}

fn time_ms(value: &Value, pointer: &str) -> Option<u64> {
    value.pointer(pointer)?.as_u64().map(|seconds| seconds.saturating_mul(1_000))
}

pub(super) fn parse_refund(object: &Value, as_of_ms: u64) -> Result<Dispute, ParseError> {
    let refund = wire_format::refund(object.to_string().as_bytes())?;
    let amount = object.get("amount").and_then(Value::as_i64).ok_or(ParseError::MissingField("amount"))?;
    Ok(Dispute {
        reference: refund.id,
        state: if matches!(refund.status, RefundStatus::Failed(_)) { DisputeState::Won } else { DisputeState::Lost },
        amount: amounts::from_stripe(amount, text(object, "/currency").unwrap_or_default())?,
        reason: DASHBOARD_REFUND.into(),
        opened_at_ms: time_ms(object, "/created").unwrap_or(as_of_ms),
        respond_by_ms: None,
        as_of_ms,
    })
}

/// `None` unless the payment was captured for an order: Stripe may list the release of an authorization as a refund.
pub(super) fn report(payment: &Value, dispute: Dispute) -> Option<ReportDispute> {
    let was_captured = payment.get("amount_received").and_then(Value::as_i64).is_some_and(|amount| amount > 0);
    let (organization, order) =
        objects::order_of(payment).filter(|_| was_captured || !dispute.is_dashboard_refund())?;
    Some(ReportDispute { organization, order, dispute })
}

/// The time of what is read now. An event of the same second must count as the newer one, and Stripe dates events by
/// the second.
pub(super) fn read_at_ms() -> u64 {
    (client::now_ms() / 1_000).saturating_sub(1) * 1_000 + 1
}

pub(super) fn parse_dispute(object: &Value, as_of_ms: u64) -> Result<Dispute, ParseError> {
    let form = DisputeJson::deserialize(object)?;
    Ok(Dispute {
        reference: form.id,
        state: match form.status {
            Status::NeedsResponse => DisputeState::NeedsResponse,
            Status::UnderReview => DisputeState::UnderReview,
            Status::WarningClosed => DisputeState::Closed,
            Status::Lost => DisputeState::Lost,
            Status::Won => DisputeState::Won,
        },
        amount: amounts::from_stripe(form.amount, &form.currency)?,
        reason: form.reason,
        opened_at_ms: form.created.saturating_mul(1_000),
        // A `due_by` of zero means that the bank accepts no response to the dispute.
        respond_by_ms: time_ms(object, "/evidence_details/due_by").filter(|at_ms| *at_ms > 0),
        as_of_ms,
    })
}

impl Stripe {
    /// The present state of the disputes that may have changed since a time. Stripe sends no webhook a second time.
    pub(super) async fn disputes_open_since(&self, since_ms: u64) -> Result<Vec<ReportDispute>, CallError> {
        let (as_of_ms, mut reports) = (read_at_ms(), Vec::new());
        let from_s = (since_ms / 1_000).saturating_sub(DISPUTE_LASTS_S);
        let list = format!("/v1/disputes?expand%5B0%5D=data.payment_intent&created%5Bgte%5D={from_s}&");
        self.for_each_object(&list, |object| {
            if let Some(payment) = object.get("payment_intent").filter(|one| objects::order_of(one).is_some()) {
                reports.extend(report(payment, parse_dispute(object, as_of_ms)?));
            }
            Ok(())
        })
        .await?;
        Ok(reports)
    }
}

pub(super) fn parse_event(
    stripe: Arc<Stripe>,
    event: &Value,
    object: &Value,
    parse: fn(&Value, u64) -> Result<Dispute, ParseError>,
) -> Result<ProviderEvent, ParseError> {
    // Usher makes no charge without a payment intent, so a dispute without one is not about an order.
    let Some(payment) = text(object, "/payment_intent") else { return Ok(ProviderEvent::Ignored) };
    let path = format!("/v1/payment_intents/{}", path_segment(payment).map_err(ParseError::InvalidId)?);
    let dispute = parse(object, time_ms(event, "/created").ok_or(ParseError::NoEventTime)?)?;
    Ok(ProviderEvent::Lookup(Lookup(Box::pin(async move {
        let payment = match tokio::time::timeout(LOOKUP_TIMEOUT, stripe.calls.get(&path)).await {
            Ok(Ok(payment)) => payment,
            Ok(Err(CallError::Refused(_))) => return Ok(None),
            Ok(Err(CallError::Transient(why) | CallError::Busy(why))) => return Err(ServiceError::Unreachable(why)),
            Err(_) => return Err(ServiceError::Unreachable("Stripe did not answer in time".to_owned())),
        };
        Ok(report(&payment, dispute).map(|report| {
            let Dispute { reference, state, reason, .. } = &report.dispute;
            tracing::warn!(order = %report.order, dispute = %reference, ?state, %reason, "a payment is disputed");
            (report.organization, Box::new(Command::ReportDispute(Box::new(report))))
        }))
    }))))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn every_status_of_stripe_has_a_state() {
        let read = |status: &str| {
            let object = json!({"id": "du_1", "status": status, "amount": 900, "currency": "eur", "created": 1,
                "reason": "fraudulent", "evidence_details": {"due_by": 0}});
            parse_dispute(&object, 2_000)
        };
        for (statuses, state) in [
            ("needs_response warning_needs_response appeal_needs_response", DisputeState::NeedsResponse),
            ("under_review warning_under_review appeal_under_review", DisputeState::UnderReview),
            ("warning_closed prevented", DisputeState::Closed),
            ("lost", DisputeState::Lost),
            ("won", DisputeState::Won),
        ] {
            for dispute in statuses.split(' ').map(|status| read(status).unwrap()) {
                assert_eq!((dispute.state, dispute.respond_by_ms, dispute.as_of_ms), (state, None, 2_000));
            }
        }
        assert!(read("something_new").is_err());
    }
}
