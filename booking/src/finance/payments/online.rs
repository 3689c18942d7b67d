//! The record of a payment through the provider. The state can only be changed by entering a [`Phase`], which carries
//! the data that the state needs. This ensures that every state that calls the provider has a task, and that only a
//! captured payment has an amount.
//!
//! The record itself is flat because storage format 1 stores and hashes it that way. Its state fields are private to
//! this file.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::finance::lost_sales::contents::OrderContents;
use crate::ids::{PaymentId, TaskId};

/// The state of a payment through the provider. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum OnlineState {
    /// The provider is being asked to create an intent.
    Creating,
    /// Waiting for the buyer to pay.
    Awaiting,
    /// The payment is authorised and the places are kept. The provider is being asked to capture it.
    Capturing,
    /// The money was received.
    Captured,
    /// The deadline passed and the places were released. The provider is being asked whether the payment was authorised
    /// in the meantime, and to cancel the intent if not.
    Lapsing,
    /// The provider is being asked to cancel the intent.
    Voiding,
    /// No money was taken, and none will be.
    Voided,
}

impl OnlineState {
    /// Whether the payment deadline applies in this state.
    pub fn may_lapse(self) -> bool {
        matches!(self, Self::Creating | Self::Awaiting)
    }
}

/// An [`OnlineState`] with its data: the task that calls the provider, or the amount received in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    Creating(TaskId),
    Awaiting,
    Capturing(TaskId),
    Captured(i64),
    Lapsing(TaskId),
    Voiding(TaskId),
    Voided,
}

/// The request that creates an intent. It never changes, because providers reject a repeated idempotency key with a
/// different request.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct IntentRequest {
    /// Where the provider sends the buyer afterwards.
    pub return_url: Option<Box<str>>,
    /// The payment token that the buyer's browser got from the provider, if any.
    pub token: Option<Box<str>>,
    /// The text that the provider's payment page shows to the buyer.
    pub description: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OnlinePayment {
    /// Also sent to the provider, to identify the payment.
    pub id: PaymentId,
    state: OnlineState,
    /// The order keeps its places until this time, and beyond it while a capture is in progress.
    pub pays_until_ms: u64,
    /// Set if that time has been put off, because the provider's page had not come by then.
    pub(super) is_extended: Added<(), 12>,
    return_url: Option<Box<str>>,
    token: Option<Box<str>>,
    description: Option<Box<str>>,
    intent: Option<Box<str>>,
    page: Option<Box<str>>,
    declined: Option<Box<str>>,
    captured: i64,
    task: Option<TaskId>,
    /// Part of the request that creates the intent, and removed with it.
    pub reference: Added<Box<PaymentReference>, 9>,
}

/// Who pays for what. The provider keeps it with the payment, so that it is known even if a restore loses the order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PaymentReference {
    /// The name and the e-mail address.
    pub buyer: Box<str>,
    /// Empty for a gift voucher.
    pub places: Box<str>,
    pub contents: Added<OrderContents, 10>,
}

/// Details that a report adds to a payment without changing its state.
pub(super) struct PaymentDetails {
    intent: Option<Box<str>>,
    page: Option<Box<str>>,
    pub(super) declined: Option<Box<str>>,
}

impl OnlinePayment {
    /// A new payment, with the task that creates its intent.
    pub(crate) fn new(id: PaymentId, pays_until_ms: u64, request: IntentRequest, task: TaskId) -> Self {
        Self {
            id,
            state: OnlineState::Creating,
            pays_until_ms,
            is_extended: Added(None),
            return_url: request.return_url,
            token: request.token,
            description: Some(request.description),
            intent: None,
            page: None,
            declined: None,
            captured: 0,
            task: Some(task),
            reference: Added(None),
        }
    }

    /// A payment that the provider captured for an order which a restore has lost.
    pub(crate) fn already_captured(id: PaymentId, intent: Box<str>, amount: i64, at_ms: u64) -> Self {
        let mut payment = Self { intent: Some(intent), ..Self::new(id, at_ms, IntentRequest::default(), TaskId(0)) };
        payment.enter(Phase::Captured(amount));
        payment
    }

    pub fn state(&self) -> OnlineState {
        self.state
    }

    /// The task that is calling the provider, if any.
    pub fn task(&self) -> Option<TaskId> {
        self.task
    }

    /// The amount received, in minor units.
    pub fn captured(&self) -> i64 {
        self.captured
    }

    /// The request that creates the intent; `None` once the intent is known or the payment has ended.
    pub fn request(&self) -> Option<IntentRequest> {
        let description = self.description.clone()?;
        Some(IntentRequest { return_url: self.return_url.clone(), token: self.token.clone(), description })
    }

    /// The provider's id of the intent.
    pub fn intent(&self) -> Option<&str> {
        self.intent.as_deref()
    }

    /// The URL of the provider's payment page, until the payment has ended.
    pub fn page(&self) -> Option<&str> {
        self.page.as_deref()
    }

    /// Why the last attempt was declined.
    pub fn declined(&self) -> Option<&str> {
        self.declined.as_deref()
    }

    pub(super) fn enter(&mut self, phase: Phase) {
        (self.state, self.task, self.captured) = match phase {
            Phase::Creating(task) => (OnlineState::Creating, Some(task), 0),
            Phase::Awaiting => (OnlineState::Awaiting, None, 0),
            Phase::Capturing(task) => (OnlineState::Capturing, Some(task), 0),
            Phase::Captured(amount) => (OnlineState::Captured, None, amount),
            Phase::Lapsing(task) => (OnlineState::Lapsing, Some(task), 0),
            Phase::Voiding(task) => (OnlineState::Voiding, Some(task), 0),
            Phase::Voided => (OnlineState::Voided, None, 0),
        };
        if matches!(phase, Phase::Captured(_) | Phase::Voided) {
            self.clear_request();
            self.page = None;
        }
    }

    /// Keeps only the details that are new and still relevant; `None` if there are none.
    pub(super) fn new_details(
        &self,
        intent: Option<&str>,
        page: Option<&str>,
        declined: Option<Box<str>>,
    ) -> Option<PaymentDetails> {
        let is_payable = self.state.may_lapse();
        let intent = intent.filter(|_| self.intent.is_none()).map(Box::from);
        let page = page.filter(|_| is_payable && self.page.is_none()).map(Box::from);
        let declined = declined.filter(|reason| is_payable && self.declined.as_ref() != Some(reason));
        (intent.is_some() || page.is_some() || declined.is_some()).then_some(PaymentDetails { intent, page, declined })
    }

    pub(super) fn apply_details(&mut self, details: PaymentDetails) {
        self.intent = details.intent.or(self.intent.take());
        self.page = details.page.or(self.page.take());
        self.declined = details.declined.or(self.declined.take());
        if self.intent.is_some() {
            self.clear_request();
        }
    }

    fn clear_request(&mut self) {
        self.reference = Added(None);
        (self.return_url, self.token, self.description) = (None, None, None);
    }
}
