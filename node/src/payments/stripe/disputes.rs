//! Stripe's disputes, read as reports about an order. The event does not name the order, so Stripe is asked for it.

use std::sync::Arc;

use api::payments::{Heard, Lookup};
use booking::Command;
use booking::command::ReportDispute;
use booking::merchants::disputes::{Dispute, DisputeState};
use effects::Failure;
use serde::Deserialize;
use serde_json::Value;

use super::objects::{self, text};
use super::{ASKED_WITHIN, Stripe, amounts, segment};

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
struct Form {
    id: Box<str>,
    status: Status,
    amount: i64,
    currency: String,
    reason: Box<str>,
    created: u64,
}

fn read(event: &Value, object: &Value) -> Result<Dispute, String> {
    let form = Form::deserialize(object).map_err(|error| error.to_string())?;
    let time_ms = |of: &Value, pointer| of.pointer(pointer)?.as_u64().map(|seconds| seconds.saturating_mul(1_000));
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
        // Zero means that the bank takes no response.
        respond_by_ms: time_ms(object, "/evidence_details/due_by").filter(|at_ms| *at_ms > 0),
        as_of_ms: time_ms(event, "/created").ok_or("an event without a time")?,
    })
}

pub(super) fn heard(stripe: Arc<Stripe>, event: &Value, object: &Value) -> Result<Heard, String> {
    // Usher makes no charge without a payment intent.
    let Some(payment) = text(object, "/payment_intent") else { return Ok(Heard::Nothing) };
    let path = format!("/v1/payment_intents/{}", segment(payment).map_err(|failure| failure.to_string())?);
    let dispute = read(event, object)?;
    Ok(Heard::Lookup(Lookup(Box::pin(async move {
        let payment = match tokio::time::timeout(ASKED_WITHIN, stripe.calls.get(&path)).await {
            Ok(Ok(payment)) => payment,
            Ok(Err(Failure::Refused(_))) => return Ok(None),
            Ok(Err(Failure::Passing(why) | Failure::Busy(why))) => return Err(why),
            Err(_) => return Err("Stripe did not answer in time".to_owned()),
        };
        Ok(objects::order_of(&payment).map(|(organization, order)| {
            tracing::warn!(%order, dispute = %dispute.reference, state = ?dispute.state, "a payment is disputed");
            let report = ReportDispute { organization, order, dispute };
            (organization, Box::new(Command::ReportDispute(Box::new(report))))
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
            read(&json!({"created": 2}), &object)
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
