//! The test payment: makes every call that a node makes, against Stripe's test mode, and checks the responses. Webhooks
//! are not tested, because Stripe sends those to a node on its own.

use std::hash::{BuildHasher, RandomState};
use std::time::Duration;

use api::payments::TestStep;
use booking::finance::money::Money;
use booking::ids::{OrderId, OrganizationId, PaymentId, RefundId};
use effects::{BuyerHints, CallError, Intent, IntentStatus, NewIntent, NewRefund, Provider, RefundStatus};
use tokio::time::Instant;

use super::calls::WRONG_KEY;
use super::{Mode, Stripe};

/// The time limit for all unattended steps together. It must fit into an API request, which may take a minute.
const UNATTENDED_TIMEOUT: Duration = Duration::from_secs(50);
/// How long `pay_on_page` waits for the user to pay on Stripe's page.
const PAYMENT_TIMEOUT: Duration = Duration::from_mins(10);
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// A step that runs without user interaction.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Step {
    Page,
    Release,
    Decline,
    Refund,
    Methods,
}

impl Step {
    /// Each step with its name in the API and its description.
    pub(crate) const ALL: [(Self, &'static str, &'static str); 5] = [
        (Self::Page, "page", "create, list and expire a payment page"),
        (Self::Release, "release", "authorize a card and release it"),
        (Self::Decline, "decline", "have a card declined"),
        (Self::Refund, "refund", "authorize, capture and refund a card"),
        (Self::Methods, "methods", "offer every payment method"),
    ];
}

pub(crate) struct Trial {
    stripe: Stripe,
    amount: Money,
}

fn mint<T>(id: fn(u64, u128) -> T) -> T {
    id(client::now_ms(), RandomState::new().hash_one(0_u8).into())
}

/// A test payment for an organization that does not exist, so that no cluster mistakes the payment for one of its own.
pub(super) fn payment(amount: Money, token: Option<&str>) -> NewIntent {
    NewIntent {
        organization: mint(OrganizationId::mint),
        order: mint(OrderId::mint),
        payment: mint(PaymentId::mint),
        amount,
        return_url: None,
        token: token.map(Box::from),
        description: "Usher test payment".into(),
        buyer: BuyerHints::default(),
        reference: booking::finance::payments::PaymentReference {
            buyer: "Usher".into(),
            places: "none".into(),
            contents: booking::Added(None),
        },
        placed_at_ms: client::now_ms(),
    }
}

/// Why a step has failed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum TrialError {
    #[error("{0}")]
    Call(String),
    #[error("{0}")]
    Unexpected(&'static str),
    #[error("{id} is {actual:?}, and should be {expected:?}")]
    Status { id: Box<str>, actual: IntentStatus, expected: IntentStatus },
    #[error("the refund failed: {0}")]
    RefundFailed(Box<str>),
    #[error("Stripe refuses {0}, so only the other methods are offered")]
    MethodsRefused(String),
    #[error("Stripe cannot be reached, so try again later ({0})")]
    Unreachable(String),
    #[error("Stripe did not answer in time")]
    TimedOut,
}

impl From<CallError> for TrialError {
    fn from(error: CallError) -> Self {
        match error {
            CallError::Transient(why) | CallError::Busy(why) if why != WRONG_KEY => Self::Unreachable(why),
            CallError::Transient(why) | CallError::Busy(why) | CallError::Refused(why) => Self::Call(why),
        }
    }
}

fn ensure(condition: bool, message: &'static str) -> Result<(), TrialError> {
    if condition { Ok(()) } else { Err(TrialError::Unexpected(message)) }
}

fn expect(result: Result<Intent, CallError>, status: IntentStatus) -> Result<Intent, TrialError> {
    let intent = result?;
    if intent.status != status {
        return Err(TrialError::Status { id: intent.id, actual: intent.status, expected: status });
    }
    Ok(intent)
}

fn expect_rejection(result: Result<Intent, CallError>, message: &'static str) -> Result<(), TrialError> {
    match result {
        Err(CallError::Refused(_)) => Ok(()),
        Err(error) => Err(error.into()),
        Ok(_) => Err(TrialError::Unexpected(message)),
    }
}

impl Trial {
    pub(crate) fn new(stripe: Stripe, amount: Money) -> Result<Self, TrialError> {
        ensure(stripe.mode == Mode::Test, "this is a live key: the trial runs only with a test key")?;
        Ok(Self { stripe, amount })
    }

    /// Runs all unattended steps, up to the first that fails.
    pub(super) async fn run_unattended(&self) -> Vec<TestStep> {
        let (mut results, deadline) = (Vec::new(), Instant::now() + UNATTENDED_TIMEOUT);
        for (step, name, _) in Step::ALL {
            let outcome = tokio::time::timeout_at(deadline, self.run_step(step)).await;
            let failure = outcome.unwrap_or(Err(TrialError::TimedOut)).err().map(|error| error.to_string());
            let has_failed = failure.is_some();
            results.push(TestStep { step: name, failure });
            if has_failed {
                break;
            }
        }
        results
    }

    pub(crate) async fn run_step(&self, step: Step) -> Result<(), TrialError> {
        let (token, status) = match step {
            Step::Methods => return self.check_methods(),
            Step::Page => (None, IntentStatus::Awaiting),
            Step::Release | Step::Refund => (Some("pm_card_visa"), IntentStatus::Authorised),
            Step::Decline => (Some("pm_card_chargeCustomerFail"), IntentStatus::Awaiting),
        };
        let new = payment(self.amount, token);
        let created = expect(self.stripe.create_intent(&new).await, status)?;
        match step {
            Step::Page => {
                ensure(
                    created.payment_url.is_some() && created.amount == self.amount,
                    "the session has no page, or another amount",
                )?;
                let again = self.stripe.create_intent(&new).await?;
                ensure(again.id == created.id, "a repeated call created a second session")?;
            }
            Step::Release | Step::Methods => {}
            Step::Decline => ensure(created.reason.is_some(), "the decline has no reason")?,
            Step::Refund => return self.capture_and_refund(&new, created.id).await,
        }
        ensure(self.is_listed(&created.id).await?, "the payment is not listed as open")?;
        expect(self.stripe.cancel(&created.id).await, IntentStatus::Cancelled)?;
        expect_rejection(self.stripe.capture(&created.id, new.payment).await, "a cancelled payment could be captured")
    }

    fn check_methods(&self) -> Result<(), TrialError> {
        let refused = self.stripe.refused_methods().unwrap_or_default();
        if refused.is_empty() { Ok(()) } else { Err(TrialError::MethodsRefused(refused.join(", "))) }
    }

    /// Shows the URL of a payment page, waits until it has been paid, then captures and refunds the payment.
    pub(crate) async fn pay_on_page(&self, show: impl FnOnce(&str)) -> Result<(), TrialError> {
        let new = payment(self.amount, None);
        let mut current = self.stripe.create_intent(&new).await?;
        show(current.payment_url.as_deref().unwrap_or_default());
        let deadline = Instant::now() + PAYMENT_TIMEOUT;
        while current.status == IntentStatus::Awaiting && Instant::now() < deadline {
            tokio::time::sleep(POLL_INTERVAL).await;
            current = self.stripe.read_intent(&current.id).await?;
        }
        // Some methods other than cards are captured at once.
        if current.status != IntentStatus::Captured {
            current = expect(Ok(current), IntentStatus::Authorised)?;
        }
        self.capture_and_refund(&new, current.id).await
    }

    async fn is_listed(&self, id: &str) -> Result<bool, TrialError> {
        let mut after: Option<Box<str>> = None;
        loop {
            let mut open = self.stripe.open_intents(after.as_deref()).await?;
            if open.iter().any(|intent| *intent.id == *id) {
                return Ok(true);
            }
            let Some(last) = open.pop() else { return Ok(false) };
            after = Some(last.id);
        }
    }

    async fn capture_and_refund(&self, new: &NewIntent, intent: Box<str>) -> Result<(), TrialError> {
        let captured = expect(self.stripe.capture(&intent, new.payment).await, IntentStatus::Captured)?;
        ensure(captured.amount == self.amount, "another amount was captured")?;
        expect_rejection(self.stripe.cancel(&intent).await, "a captured payment could be cancelled")?;
        let NewIntent { organization, order, amount, .. } = *new;
        let refund = NewRefund {
            organization,
            order,
            refund: mint(RefundId::mint),
            tickets: [].into(),
            keeps_fees: false,
            contents: None,
            attempt: 0,
            intent,
            amount,
        };
        let created = self.stripe.refund(&refund).await?;
        ensure(self.stripe.refund(&refund).await?.id == created.id, "a repeated call refunded twice")?;
        ensure(self.stripe.list_refunds(&refund.intent).await?.len() == 1, "the refund is not listed")?;
        match self.stripe.read_refund(&created.id).await?.status {
            RefundStatus::Sent | RefundStatus::AwaitsBalance | RefundStatus::Done => Ok(()),
            RefundStatus::Failed(why) => Err(TrialError::RefundFailed(why)),
        }
    }
}
