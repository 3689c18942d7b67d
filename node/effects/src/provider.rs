//! The interface to a payment provider, modelled on payment intents: an intent is created, the buyer authorises it on
//! the provider's page, and it is then captured or cancelled. Refunds come afterwards.
//!
//! Promise 5 in `docs/internals/architecture.md` relies on two guarantees from every provider: a call repeated under
//! the same key takes effect once, and an intent is never both cancelled and captured.

use std::collections::BTreeSet;
use std::fmt;

use booking::command::{PaymentEvent, ReportDispute};
use booking::finance::lost_sales::LostRefund;
use booking::finance::lost_sales::contents::RefundContents;
use booking::finance::lost_sales::sources::CapturedPayment;
use booking::finance::money::Money;
use booking::finance::payments::PaymentReference;
use booking::ids::{OrderId, OrganizationId, PaymentId, RefundId};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewIntent {
    pub organization: OrganizationId,
    pub order: OrderId,
    /// Identifies the payment at the provider, and is the call's idempotency key.
    pub payment: PaymentId,
    pub amount: Money,
    /// Where the buyer is redirected after paying.
    pub return_url: Option<Box<str>>,
    /// A payment token that the buyer got from the provider.
    pub token: Option<Box<str>>,
    /// Shown to the buyer on the provider's page.
    pub description: Box<str>,
    /// Fills in the provider's page. Unlike the other fields, it may change between attempts: staff can correct it.
    pub buyer: BuyerHints,
    /// Stored with the payment, to be read after a restore. Empty for orders that were placed under older rules.
    pub reference: PaymentReference,
    /// When the order was placed, in ms. No intent for it is older.
    pub placed_at_ms: u64,
}

/// What the provider's page need not ask the buyer again.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct BuyerHints {
    pub email: Option<Box<str>>,
    /// A BCP 47 language tag.
    pub language: Option<Box<str>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewRefund {
    pub organization: OrganizationId,
    pub order: OrderId,
    /// Together with `attempt`, the call's idempotency key.
    pub refund: RefundId,
    pub attempt: u16,
    /// The provider's id of the intent to refund.
    pub intent: Box<str>,
    pub amount: Money,
    /// The positions of the tickets in their order. Like the rest, they are stored to be read after a restore.
    pub tickets: BTreeSet<u16>,
    pub keeps_fees: bool,
    pub contents: Option<RefundContents>,
}

/// The money that has moved in an account.
#[derive(Debug, Default)]
pub struct Activity {
    pub payments: Vec<CapturedPayment>,
    /// Oldest first.
    pub refunds: Vec<MadeRefund>,
    /// Their present state, whenever they were opened.
    pub disputes: Vec<ReportDispute>,
    /// Why the disputes could not be read. That must not hide the rest.
    pub dispute_error: Option<CallError>,
}

#[derive(Debug)]
pub struct MadeRefund {
    /// `None` unless Usher requested the refund.
    pub order: Option<(OrganizationId, OrderId)>,
    pub intent: Box<str>,
    pub refund: LostRefund,
    /// Whether it was created before the time that was asked for. Since then it may have failed.
    pub is_older: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IntentStatus {
    /// The buyer has not paid yet.
    Awaiting,
    /// The money is reserved, but not captured yet.
    Authorised,
    /// The money has been taken.
    Captured,
    /// No money will be taken.
    Cancelled,
}

/// A payment intent as the provider reports it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Intent {
    /// The provider's id for this intent.
    pub id: Box<str>,
    /// The order that the intent was created for, if its metadata names one.
    pub order: Option<(OrganizationId, OrderId)>,
    pub status: IntentStatus,
    /// The authorised or captured amount; before that, the requested amount.
    pub amount: Money,
    /// The URL of the page where the buyer pays.
    pub payment_url: Option<Box<str>>,
    /// Why the last payment attempt failed, or why the intent was cancelled.
    pub reason: Option<Box<str>>,
    /// Milliseconds since the Unix epoch.
    pub created_at_ms: u64,
}

impl Intent {
    /// Converts the status into the event that is reported to the `booking` state machine.
    pub fn to_event(&self) -> PaymentEvent {
        match self.status {
            IntentStatus::Awaiting => match &self.reason {
                Some(why) => PaymentEvent::Declined { reason: why.clone(), page: self.payment_url.clone() },
                None => PaymentEvent::Created { page: self.payment_url.clone() },
            },
            IntentStatus::Authorised => PaymentEvent::Authorised { amount: self.amount },
            IntentStatus::Captured => PaymentEvent::Captured { amount: self.amount },
            IntentStatus::Cancelled => {
                let why = self.reason.clone().unwrap_or_else(|| "the payment was cancelled".into());
                PaymentEvent::Cancelled { reason: why }
            }
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RefundStatus {
    /// The provider has accepted the refund, but not completed it.
    Sent,
    /// Like `Sent`, but the provider holds it back until the account's balance covers it.
    AwaitsBalance,
    /// The money has reached the buyer.
    Done,
    Failed(Box<str>),
}

/// A refund as the provider reports it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProviderRefund {
    /// The provider's id for this refund.
    pub id: Box<str>,
    pub status: RefundStatus,
}

/// Why a call to an external service failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CallError {
    /// A retry may succeed. The call may also have taken effect, with its response lost.
    Transient(String),
    /// Like `Transient`, but the destination as a whole is accepting nothing for now. Other destinations may be served
    /// meanwhile.
    Busy(String),
    /// The service understood the request and refuses it permanently. Never used for a call that is in progress
    /// elsewhere, or for an idempotency key that was used with another request: those are `Transient`, because the
    /// outcome of the first call is unknown.
    Refused(String),
}

impl fmt::Display for CallError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Transient(why) | Self::Busy(why) => write!(f, "unusable response: {why}"),
            Self::Refused(why) => write!(f, "refused: {why}"),
        }
    }
}

/// A payment provider. Every method must enforce its own timeout.
pub trait Provider: Send + Sync + 'static {
    /// Creates an intent, or returns the one already created for the same payment, in its original or current state.
    /// Fails with `Refused` only if no intent was created and repeating the request would never create one.
    fn create_intent(&self, new: &NewIntent) -> impl Future<Output = Result<Intent, CallError>> + Send;
    fn read_intent(&self, intent: &str) -> impl Future<Output = Result<Intent, CallError>> + Send;
    /// For an order that has ended before its intent was recorded: returns the intent that must be cancelled. Fails
    /// with `Refused` if there is none that could be paid. By default it is created under the same idempotency key, so
    /// that a delayed call cannot create one later.
    fn find_intent(&self, new: &NewIntent) -> impl Future<Output = Result<Intent, CallError>> + Send {
        self.create_intent(new)
    }
    /// Like `read_intent`, when nobody waits for the result. It may fail with `Busy` to make room for other calls.
    fn poll_intent(&self, intent: &str) -> impl Future<Output = Result<Intent, CallError>> + Send {
        self.read_intent(intent)
    }
    /// Why the account cannot charge, or `None` if it can or the provider does not tell.
    fn account_problem(&self) -> impl Future<Output = Result<Option<String>, CallError>> + Send {
        std::future::ready(Ok(None))
    }
    /// The payment methods that the last payment page had to leave out; `None` if that is not known.
    fn refused_methods(&self) -> Option<Vec<Box<str>>> {
        None
    }
    /// Captures the authorised amount. Refused unless the intent is authorised.
    fn capture(&self, intent: &str, payment: PaymentId) -> impl Future<Output = Result<Intent, CallError>> + Send;
    /// Cancels an intent. Refused if it has been captured.
    fn cancel(&self, intent: &str) -> impl Future<Output = Result<Intent, CallError>> + Send;
    /// Creates a refund, or returns the one already created for the same id and attempt.
    fn refund(&self, new: &NewRefund) -> impl Future<Output = Result<ProviderRefund, CallError>> + Send;
    fn read_refund(&self, refund: &str) -> impl Future<Output = Result<ProviderRefund, CallError>> + Send;
    /// Lists up to 100 refunds that Usher requested for an intent, in any status. The newest are always included.
    fn list_refunds(
        &self,
        intent: &str,
    ) -> impl Future<Output = Result<Vec<(RefundId, ProviderRefund)>, CallError>> + Send;
    /// Lists up to 100 intents that await payment or capture, oldest first, starting after the id `after`. It may
    /// also list intents that were captured after the provider had reported them as cancelled.
    fn open_intents(&self, after: Option<&str>) -> impl Future<Output = Result<Vec<Intent>, CallError>> + Send;
    /// Lists the captured payments of orders, and all refunds, that were created since a time. It adds the disputes,
    /// and the older refunds that may have changed.
    fn activity_since(&self, _since_ms: u64) -> impl Future<Output = Result<Activity, CallError>> + Send {
        std::future::ready(Err(CallError::Refused("this provider cannot list its payments".to_owned())))
    }
}
