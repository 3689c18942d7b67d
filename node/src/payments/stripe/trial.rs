//! The test payment: makes every call that a node makes, against Stripe's test mode, and checks the answers.
//! Deliberately not here: webhooks, which Stripe sends to a node by itself.

use std::hash::{BuildHasher, RandomState};
use std::time::Duration;

use api::payments::Tried;
use booking::ids::{OrderId, OrganizationId, PaymentId, RefundId};
use booking::money::Money;
use effects::{Failure, Intent, IntentStatus, NewIntent, NewRefund, Provider, RefundStatus};
use tokio::time::Instant;

use super::{Mode, Stripe};

/// For all steps that need nobody together. A request to the API may take a minute.
const UNATTENDED_WITHIN: Duration = Duration::from_secs(50);
/// How long the owner has to pay on Stripe's page.
const PAID_WITHIN: Duration = Duration::from_mins(10);
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// A step that needs nobody to pay.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Step {
    Page,
    Release,
    Decline,
    Refund,
}

impl Step {
    /// Each with its name in the API and in words.
    pub(crate) const ALL: [(Self, &'static str, &'static str); 4] = [
        (Self::Page, "page", "create, list and expire a payment page"),
        (Self::Release, "release", "authorize a card and release it"),
        (Self::Decline, "decline", "have a card declined"),
        (Self::Refund, "refund", "authorize, capture and refund a card"),
    ];
}

pub(crate) struct Trial {
    stripe: Stripe,
    amount: Money,
}

fn mint<T>(id: fn(u64, u128) -> T) -> T {
    id(client::now_ms(), RandomState::new().hash_one(0_u8).into())
}

fn answered<T>(answer: Result<T, Failure>) -> Result<T, String> {
    answer.map_err(|(Failure::Passing(why) | Failure::Busy(why) | Failure::Refused(why))| why)
}

fn ensure(is_so: bool, otherwise: &str) -> Result<(), String> {
    if is_so { Ok(()) } else { Err(otherwise.to_owned()) }
}

fn expect(answer: Result<Intent, Failure>, status: IntentStatus) -> Result<Intent, String> {
    let intent = answered(answer)?;
    ensure(intent.status == status, &format!("{} is {:?}, and should be {status:?}", intent.id, intent.status))?;
    Ok(intent)
}

fn expect_refusal(answer: Result<Intent, Failure>, otherwise: &str) -> Result<(), String> {
    if matches!(answer, Err(Failure::Refused(_))) { Ok(()) } else { answered(answer).and(Err(otherwise.to_owned())) }
}

impl Trial {
    pub(crate) fn new(stripe: Stripe, amount: Money) -> Result<Self, String> {
        ensure(stripe.mode == Mode::Test, "this is a live key: the trial runs only with a test key")?;
        Ok(Self { stripe, amount })
    }

    /// All steps that need nobody, up to the first that fails.
    pub(super) async fn unattended(&self) -> Vec<Tried> {
        let (mut tried, end) = (Vec::new(), Instant::now() + UNATTENDED_WITHIN);
        for (step, name, _) in Step::ALL {
            let outcome = tokio::time::timeout_at(end, self.take(step)).await;
            let outcome = outcome.unwrap_or_else(|_| Err("Stripe did not answer in time".to_owned()));
            let has_failed = outcome.is_err();
            tried.push(Tried { step: name, outcome });
            if has_failed {
                break;
            }
        }
        tried
    }

    pub(crate) async fn take(&self, step: Step) -> Result<(), String> {
        let (token, status) = match step {
            Step::Page => (None, IntentStatus::Awaiting),
            Step::Release | Step::Refund => (Some("pm_card_visa"), IntentStatus::Authorised),
            Step::Decline => (Some("pm_card_chargeCustomerFail"), IntentStatus::Awaiting),
        };
        let new = self.payment(token);
        let made = expect(self.stripe.make(&new).await, status)?;
        match step {
            Step::Page => {
                ensure(
                    made.page.is_some() && made.amount == self.amount,
                    "the session has no page, or another amount",
                )?;
                let again = answered(self.stripe.make(&new).await)?;
                ensure(again.id == made.id, "a repeated call created a second session")?;
            }
            Step::Release => {}
            Step::Decline => ensure(made.why.is_some(), "the decline has no reason")?,
            Step::Refund => return self.capture_and_refund(&new, made.id).await,
        }
        ensure(self.is_listed(&made.id).await?, "the payment is not listed as open")?;
        expect(self.stripe.cancel(&made.id).await, IntentStatus::Cancelled)?;
        expect_refusal(self.stripe.capture(&made.id, new.payment).await, "a cancelled payment could be captured")
    }

    /// Shows the address of a payment page, waits until somebody has paid there, and captures and refunds the payment.
    pub(crate) async fn on_page(&self, show: impl FnOnce(&str)) -> Result<(), String> {
        let new = self.payment(None);
        let mut now = answered(self.stripe.make(&new).await)?;
        show(now.page.as_deref().unwrap_or_default());
        let end = Instant::now() + PAID_WITHIN;
        while now.status == IntentStatus::Awaiting && Instant::now() < end {
            tokio::time::sleep(LOOK_EVERY).await;
            now = answered(self.stripe.read(&now.id).await)?;
        }
        self.capture_and_refund(&new, expect(Ok(now), IntentStatus::Authorised)?.id).await
    }

    /// It names an organization that does not exist, so no cluster takes it for one of its own.
    fn payment(&self, token: Option<&str>) -> NewIntent {
        NewIntent {
            organization: mint(OrganizationId::mint),
            order: mint(OrderId::mint),
            payment: mint(PaymentId::mint),
            amount: self.amount,
            return_url: None,
            token: token.map(Box::from),
            description: "Usher test payment".into(),
        }
    }

    async fn is_listed(&self, id: &str) -> Result<bool, String> {
        let mut after: Option<Box<str>> = None;
        loop {
            let mut open = answered(self.stripe.open_intents(after.as_deref()).await)?;
            if open.iter().any(|intent| *intent.id == *id) {
                return Ok(true);
            }
            let Some(last) = open.pop() else { return Ok(false) };
            after = Some(last.id);
        }
    }

    async fn capture_and_refund(&self, new: &NewIntent, intent: Box<str>) -> Result<(), String> {
        let captured = expect(self.stripe.capture(&intent, new.payment).await, IntentStatus::Captured)?;
        ensure(captured.amount == self.amount, "another amount was captured")?;
        expect_refusal(self.stripe.cancel(&intent).await, "a captured payment could be cancelled")?;
        let NewIntent { organization, order, amount, .. } = *new;
        let refund = NewRefund { organization, order, refund: mint(RefundId::mint), attempt: 0, intent, amount };
        let made = answered(self.stripe.refund(&refund).await)?;
        ensure(answered(self.stripe.refund(&refund).await)?.id == made.id, "a repeated call refunded twice")?;
        ensure(answered(self.stripe.refunds_of(&refund.intent).await)?.len() == 1, "the refund is not listed")?;
        match answered(self.stripe.read_refund(&made.id).await)?.status {
            RefundStatus::Sent | RefundStatus::Done => Ok(()),
            RefundStatus::Failed(why) => Err(format!("the refund failed: {why}")),
        }
    }
}
