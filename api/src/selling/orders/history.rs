//! The steps of an order's history as JSON.

use std::borrow::Cow;

use booking::command::Actor;
use booking::ids::{ExchangeId, RefundId, TicketId};
use booking::selling::orders::OrderStep;
use booking::selling::orders::pickup::Pickup;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::reasons::readable;
use crate::json::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderStep)]
pub(super) struct StepJson<'a> {
    at: Time,
    /// `placed`, `paid`, `declined`, `authorised`, `lapsed`, `places_taken_again`, `places_gone`, `failed`,
    /// `cancelled`, `refunding`, `refunded`, `refund_failed`, `refunded_twice`, `transferred`, `reseated`, `reissued`,
    /// `invoice_paid`, `payment_reversed`, `payout_reversed`, `method_changed`, `withdrawn`, `restored`,
    /// `exchanged`, `exchange_failed`, `returned`, `taken_back`, `charged_back`, `appeal_won`, `credit_restored`,
    /// `reduced`, `buyer_changed`, `buyer_erased` or `answers_changed`. Staff also see `resolved` (a failed task),
    /// `note_changed`, `written_off`, `write_off_undone`, `pickup_waiting`, `picked_up` and `pickup_removed`.
    step: &'static str,
    /// ID of an API key, user or client; or `buyer` or `node`.
    by: String,
    /// Current name of the key, user or client; staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    by_name: Option<Box<str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<Cow<'a, str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    refund: Option<RefundId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    ticket: Option<TicketId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    exchange: Option<ExchangeId>,
    /// For `reseated`: the ticket's previous place.
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<&'a str>,
}

pub(super) fn step((at_ms, by, order_step): &(u64, Actor, OrderStep), by_name: Option<Box<str>>) -> StepJson<'_> {
    let (step, why, refund) = match order_step {
        OrderStep::Placed => ("placed", None, None),
        OrderStep::Paid => ("paid", None, None),
        OrderStep::Declined(why) => ("declined", Some(&**why), None),
        OrderStep::Authorised => ("authorised", None, None),
        OrderStep::Lapsed => ("lapsed", None, None),
        OrderStep::PlacesRetaken => ("places_taken_again", None, None),
        OrderStep::PlacesGone => ("places_gone", None, None),
        OrderStep::Failed(why) => ("failed", Some(&**why), None),
        OrderStep::Cancelled => ("cancelled", None, None),
        OrderStep::Refunding(refund) => ("refunding", None, Some(*refund)),
        OrderStep::Refunded(refund) => ("refunded", None, Some(*refund)),
        OrderStep::RefundFailed(failure) => {
            let (refund, why) = &**failure;
            ("refund_failed", Some(&**why), Some(*refund))
        }
        OrderStep::Transferred(_) => ("transferred", None, None),
        OrderStep::RefundedTwice(twice) => ("refunded_twice", None, Some(twice.0)),
        OrderStep::Resolved(_, note) => ("resolved", Some(&**note), None),
        OrderStep::BuyerChanged => ("buyer_changed", None, None),
        OrderStep::BuyerErased => ("buyer_erased", None, None),
        OrderStep::NoteChanged => ("note_changed", None, None),
        OrderStep::AnswersChanged => ("answers_changed", None, None),
        OrderStep::Reseated(..) => ("reseated", None, None),
        OrderStep::Reissued(_) => ("reissued", None, None),
        OrderStep::InvoicePaid => ("invoice_paid", None, None),
        OrderStep::PaymentReversed => ("payment_reversed", None, None),
        OrderStep::PayoutReversed(refund) => ("payout_reversed", None, Some(*refund)),
        OrderStep::MethodChanged => ("method_changed", None, None),
        OrderStep::Withdrawn => ("withdrawn", None, None),
        OrderStep::Restored => ("restored", None, None),
        OrderStep::ExchangeRestored => ("exchange_restored", None, None),
        OrderStep::Exchanged(_) => ("exchanged", None, None),
        OrderStep::ExchangeFailed => ("exchange_failed", None, None),
        OrderStep::Returned(_) => ("returned", None, None),
        OrderStep::TakenBack(_) => ("taken_back", None, None),
        OrderStep::ChargedBack(refund) => ("charged_back", None, Some(*refund)),
        OrderStep::AppealWon(refund) => ("appeal_won", None, Some(*refund)),
        OrderStep::WrittenOff(true) => ("written_off", None, None),
        OrderStep::WrittenOff(false) => ("write_off_undone", None, None),
        OrderStep::CreditRestored => ("credit_restored", None, None),
        OrderStep::Reduced(_) => ("reduced", None, None),
        OrderStep::PickupChanged(Some(Pickup::Waiting)) => ("pickup_waiting", None, None),
        OrderStep::PickupChanged(Some(Pickup::Collected)) => ("picked_up", None, None),
        OrderStep::PickupChanged(None) => ("pickup_removed", None, None),
    };
    let (ticket, from, to) = if let OrderStep::Transferred(id)
    | OrderStep::Reissued(id)
    | OrderStep::Returned(id)
    | OrderStep::TakenBack(id) = order_step
    {
        (Some(*id), None, None)
    } else if let OrderStep::Reseated(moved) = order_step {
        let (id, from, to) = &**moved;
        (Some(*id), Some(&**from), Some(&**to))
    } else {
        (None, None, None)
    };
    let exchange = if let OrderStep::Exchanged(id) = order_step { Some(*id) } else { None };
    StepJson {
        at: Time(*at_ms),
        step,
        by: by.to_string(),
        by_name,
        why: why.map(readable),
        refund,
        ticket,
        exchange,
        from,
        to,
    }
}

/// Whether buyers may see a step of the history.
pub(super) fn is_for_buyers(step: &OrderStep) -> bool {
    !matches!(
        step,
        OrderStep::Resolved(..) | OrderStep::NoteChanged | OrderStep::WrittenOff(_) | OrderStep::PickupChanged(_)
    )
}
