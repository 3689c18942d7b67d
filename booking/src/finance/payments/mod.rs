//! The payment of an order through the provider: a saga, written as one table of transitions.
//!
//! ```text
//!            created         authorised            captured
//!  Creating ───────► Awaiting ───────► Capturing ───────────► Captured: places sold and tickets issued
//!     │ timed out     │    │ cancelled     │ failed permanently
//!     │               │    └────────┐      └───────────┐
//!     ▼   timed out   ▼             ▼                  ▼
//!  Lapsing ◄──────────┘          Voiding ──────────► Voided: no money was taken, and none will be
//!     │  late: places free ► Capturing   ▲ late: places gone
//!     └──────────────────────────────────┘
//! ```
//!
//! Money that is captured without places, because it came too late or despite a cancellation, is fully refunded by the
//! same command.
//!
//! Provider events arrive by webhook, as the result of a task, or from the provider's event log. They can come in any
//! order, late, twice or never. So each event applies in some states and is ignored in all others. The provider never
//! captures a cancelled intent and never cancels a captured one, which settles the remaining races.
//!
//! - `mod`: the transition table
//! - `online`: the payment record, and the data of each state
//! - `remote`: payment with gift vouchers or by bank transfer, and orders for a gift voucher
//! - `list`: all payments of an order, however and whenever they were made
//! - `reports`: applying the provider's events
//!
//! The `effects` crate makes the calls to the provider.

use crate::selling::orders::OrderState;

pub mod list;
mod online;
pub mod remote;
pub(crate) mod reports;
mod usual_payout;

pub use online::{IntentRequest, OnlinePayment, OnlineState, PaymentReference};

/// An event that can change the state of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum PaymentInput {
    /// The provider has created an intent.
    Created,
    /// The provider refused to create an intent.
    Refused,
    /// An attempt to pay was declined; the buyer may try again.
    Declined,
    /// The payment was authorised and can be captured.
    Authorised,
    /// The authorised or captured amount differs from the amount due.
    WrongAmount {
        /// Whether the money has already been captured.
        captured: bool,
    },
    Captured,
    /// The intent was cancelled and can no longer be paid.
    Cancelled,
    /// The payment deadline passed.
    Lapsed,
    /// The order was cancelled.
    Abandoned,
    /// The order is an exchange order, and the tickets that it would exchange have changed.
    Outdated,
}

/// What a transition does with the order's places.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PlacesAction {
    Unchanged,
    /// Keep the places held, without a deadline.
    Pin,
    Release,
    /// Hold the released places again, without a deadline.
    Retake,
    Sell,
    /// Hold the released places again, and sell them.
    RetakeAndSell,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Transition {
    pub(crate) to: OnlineState,
    pub(crate) order: OrderState,
    pub(crate) places: PlacesAction,
    /// Whether everything that was captured is refunded.
    pub(crate) refund: bool,
}

/// The transition for an input; `None` if the input changes nothing. `places_free` says whether released places can be
/// retaken.
pub(crate) fn transition(state: OnlineState, input: PaymentInput, places_free: bool) -> Option<Transition> {
    use OnlineState::{Awaiting, Captured, Capturing, Creating, Lapsing, Voided, Voiding};
    use OrderState::{Cancelled, Failed, Paid, Pending};
    use PlacesAction::{Pin, Release, Retake, RetakeAndSell, Sell, Unchanged};
    let step = |to, order, places| Some(Transition { to, order, places, refund: false });
    let refund = |order, places| Some(Transition { to: Captured, order, places, refund: true });
    match (state, input) {
        // The successful path.
        (Creating, PaymentInput::Created | PaymentInput::Declined) => step(Awaiting, Pending, Unchanged),
        (Creating | Awaiting, PaymentInput::Authorised) => step(Capturing, Pending, Pin),
        (Creating | Awaiting | Capturing, PaymentInput::Captured) => step(Captured, Paid, Sell),
        // The payment fails or is abandoned while the order still owns its places.
        (Creating, PaymentInput::Refused) | (Creating | Awaiting | Capturing, PaymentInput::Cancelled) => {
            step(Voided, Failed, Release)
        }
        (Creating | Awaiting, PaymentInput::Lapsed) => step(Lapsing, Failed, Release),
        (Creating | Awaiting, PaymentInput::Abandoned) => step(Voiding, Cancelled, Release),
        (Creating | Awaiting | Capturing, PaymentInput::WrongAmount { captured: false } | PaymentInput::Outdated) => {
            step(Voiding, Failed, Release)
        }
        (Creating | Awaiting | Capturing, PaymentInput::WrongAmount { captured: true }) => refund(Failed, Release),
        // The deadline has already passed.
        (Lapsing, PaymentInput::Authorised) if places_free => step(Capturing, Pending, Retake),
        (Lapsing, PaymentInput::Captured) if places_free => step(Captured, Paid, RetakeAndSell),
        (Lapsing, PaymentInput::Authorised | PaymentInput::WrongAmount { captured: false }) => {
            step(Voiding, Failed, Unchanged)
        }
        (Lapsing | Voiding, PaymentInput::Cancelled | PaymentInput::Refused) => step(Voided, Failed, Unchanged),
        // A correct provider never captures after `Voided`, but any money that does arrive must be refunded.
        (Lapsing | Voiding | Voided, PaymentInput::Captured | PaymentInput::WrongAmount { captured: true }) => {
            refund(Failed, Unchanged)
        }
        // Late, repeated or out-of-order events change nothing.
        (
            Awaiting | Capturing | Captured | Lapsing | Voiding | Voided,
            PaymentInput::Created | PaymentInput::Declined,
        )
        | (Awaiting | Capturing | Captured | Voided, PaymentInput::Refused)
        | (Capturing | Captured | Voiding | Voided, PaymentInput::Authorised)
        | (Captured, PaymentInput::Captured | PaymentInput::WrongAmount { .. })
        | (Voiding | Voided, PaymentInput::WrongAmount { captured: false })
        | (Captured | Lapsing | Voiding | Voided, PaymentInput::Outdated)
        | (Captured | Voided, PaymentInput::Cancelled)
        | (Capturing | Captured | Lapsing | Voiding | Voided, PaymentInput::Lapsed | PaymentInput::Abandoned) => None,
    }
}

impl Transition {
    /// The order's state after the transition. A cancelled order stays cancelled even if its payment then fails.
    pub(crate) fn order_after(self, before: OrderState) -> OrderState {
        if before == OrderState::Cancelled && self.order == OrderState::Failed { before } else { self.order }
    }
}
