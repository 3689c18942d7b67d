//! A payment through the provider. Each state carries its own data ([`Phase`]), and a payment changes state only by
//! entering a phase, so it cannot wait for the provider without a task, or have money before it is captured.
//!
//! The record itself is flat because format 1 stores and hashes it that way. Its fields are private to this file.

use serde::{Deserialize, Serialize};

use crate::ids::{PaymentId, TaskId};

/// Where a payment by the provider is. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum OnlineState {
    /// The provider is asked to make an intent.
    Creating,
    /// The buyer is to pay.
    Awaiting,
    /// The money is promised, the places are kept: the provider is asked for it.
    Capturing,
    /// The money came.
    Captured,
    /// The time ran out and the places were given back: the provider is asked whether money was promised meanwhile, and
    /// to cancel if not.
    Lapsing,
    /// The provider is asked to cancel.
    Voiding,
    /// No money came and none will.
    Voided,
}

impl OnlineState {
    /// Whether it ends by itself when its time runs out.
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

/// What the provider is sent to create an intent. It is frozen: a provider refuses a repeated key with another request.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct IntentRequest {
    /// Where the provider sends the buyer afterwards.
    pub return_url: Option<Box<str>>,
    /// What the provider gave the buyer to pay with, if anything.
    pub token: Option<Box<str>>,
    /// What the buyer reads on the provider's page.
    pub description: Box<str>,
}

/// A payment through the provider.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Online {
    /// The provider knows it by this id, too.
    pub id: PaymentId,
    state: OnlineState,
    /// The order keeps its places until then, in ms, and for as long as the capture takes.
    pub pays_until_ms: u64,
    return_url: Option<Box<str>>,
    token: Option<Box<str>>,
    description: Option<Box<str>>,
    intent: Option<Box<str>>,
    page: Option<Box<str>>,
    declined: Option<Box<str>>,
    captured: i64,
    task: Option<TaskId>,
}

/// What a report adds to a payment without changing its state.
pub(super) struct News {
    intent: Option<Box<str>>,
    page: Option<Box<str>>,
    pub(super) declined: Option<Box<str>>,
}

impl Online {
    /// A new payment, with the task that creates its intent.
    pub(crate) fn new(id: PaymentId, pays_until_ms: u64, request: IntentRequest, task: TaskId) -> Self {
        Self {
            id,
            state: OnlineState::Creating,
            pays_until_ms,
            return_url: request.return_url,
            token: request.token,
            description: Some(request.description),
            intent: None,
            page: None,
            declined: None,
            captured: 0,
            task: Some(task),
        }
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

    /// The request for an intent, until the intent is known or the payment is over.
    pub fn request(&self) -> Option<IntentRequest> {
        let description = self.description.clone()?;
        Some(IntentRequest { return_url: self.return_url.clone(), token: self.token.clone(), description })
    }

    /// The provider's id of the intent.
    pub fn intent(&self) -> Option<&str> {
        self.intent.as_deref()
    }

    /// Where the buyer pays, until the payment is over.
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
            self.forget_request();
            self.page = None;
        }
    }

    /// Those of these details that are new and still matter.
    pub(super) fn news(&self, intent: Option<&str>, page: Option<&str>, declined: Option<Box<str>>) -> Option<News> {
        let pays = self.state.may_lapse();
        let intent = intent.filter(|_| self.intent.is_none()).map(Box::from);
        let page = page.filter(|_| pays && self.page.is_none()).map(Box::from);
        let declined = declined.filter(|why| pays && self.declined.as_ref() != Some(why));
        (intent.is_some() || page.is_some() || declined.is_some()).then_some(News { intent, page, declined })
    }

    pub(super) fn learn(&mut self, news: News) {
        self.intent = news.intent.or(self.intent.take());
        self.page = news.page.or(self.page.take());
        self.declined = news.declined.or(self.declined.take());
        if self.intent.is_some() {
            self.forget_request();
        }
    }

    fn forget_request(&mut self) {
        (self.return_url, self.token, self.description) = (None, None, None);
    }
}
