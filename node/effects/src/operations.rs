//! Runs one payment task: calls the provider and reports the result to the cluster. Every step is idempotent.

use std::sync::Arc;

use booking::command::{ChangeMerchant, MerchantChange, PaymentEvent, RefundEvent, ReportPayment, ReportRefund};
use booking::finance::money::Money;
use booking::finance::payments::OnlinePayment;
use booking::finance::tasks::{Operation, Task};
use booking::ids::{OrganizationId, RefundId};
use booking::selling::orders::Order;
use booking::{Command, Rejection, Request};
use raft::Cluster;

use crate::provider::{
    BuyerHints, CallError, Intent, IntentStatus, NewIntent, NewRefund, Provider, ProviderRefund, RefundStatus,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum AttemptOutcome {
    /// The operation finished and its result was reported.
    Done,
    /// The provider is still processing the refund, so poll again later.
    Pending,
    /// The attempt failed, but may be retried.
    Failed(String),
    /// The task cannot be completed and needs staff attention.
    Impossible(String),
}

impl From<CallError> for AttemptOutcome {
    fn from(failure: CallError) -> Self {
        match failure {
            CallError::Transient(why) | CallError::Busy(why) => Self::Failed(why),
            CallError::Refused(why) => Self::Impossible(why),
        }
    }
}

pub(crate) async fn attempt(cluster: &Cluster, provider: &impl Provider, task: &Task) -> AttemptOutcome {
    let Some(order) = cluster.state().order(task.order).cloned() else { return AttemptOutcome::Done };
    let Some(online) = order.online() else { return AttemptOutcome::Done };
    let result = match task.operation {
        Operation::CreateIntent => provider.create_intent(&new_intent(&order, online)).await,
        Operation::Capture => capture(provider, online).await,
        Operation::Settle => settle(provider, &order, online).await,
        Operation::Void => void(provider, &order, online).await,
        Operation::Refund(id) => return refund(cluster, provider, task, &order, id).await,
    };
    match result {
        Ok(intent) => report(cluster, &order, Some(intent.id.clone()), intent.to_event()).await,
        // The provider refused to create the intent, so there is nothing to settle or cancel either.
        Err(CallError::Refused(why)) if online.intent().is_none() && task.operation != Operation::Capture => {
            if task.operation == Operation::CreateIntent {
                let (organization, order) = (order.organization, order.id);
                tracing::warn!(%organization, %order, why, "the provider refused to start a payment");
            }
            report(cluster, &order, None, PaymentEvent::Refused { reason: why.into() }).await
        }
        Err(failure) => failure.into(),
    }
}

/// Adds the booking reference to what the provider's page and receipt say. An order that was placed under older rules
/// goes without, because an older node may already have sent its description under the same idempotency key.
fn description(order: &Order, online: &OnlinePayment, titles: Box<str>) -> Box<str> {
    if online.reference.is_none() {
        return titles;
    }
    format!("{titles} ({})", order.booking_reference()).trim_start().into()
}

fn new_intent(order: &Order, online: &OnlinePayment) -> NewIntent {
    let request = online.request().unwrap_or_default();
    NewIntent {
        organization: order.organization,
        order: order.id,
        payment: online.id,
        amount: order.due(),
        return_url: request.return_url,
        token: request.token,
        description: description(order, online, request.description),
        buyer: BuyerHints {
            email: Some(order.buyer.email.clone()).filter(|email| !email.is_empty()),
            language: order.buyer.language.clone(),
        },
        reference: online.reference.as_deref().cloned().unwrap_or_default(),
        placed_at_ms: order.placed_at_ms,
    }
}

/// The intent's id, which the provider is asked for if it was never recorded.
async fn ensure_intent_id(
    provider: &impl Provider,
    order: &Order,
    online: &OnlinePayment,
) -> Result<Box<str>, CallError> {
    match online.intent() {
        Some(known) => Ok(known.into()),
        None => provider.find_intent(&new_intent(order, online)).await.map(|intent| intent.id),
    }
}

/// A refused call may mean that an earlier attempt succeeded. In that case, reads the intent and returns it if
/// `is_accepted` holds for its status.
async fn refetch_if_refused(
    provider: &impl Provider,
    intent: &str,
    result: Result<Intent, CallError>,
    is_accepted: impl Fn(IntentStatus) -> bool,
) -> Result<Intent, CallError> {
    let Err(CallError::Refused(why)) = result else { return result };
    let current = provider.read_intent(intent).await?;
    if is_accepted(current.status) { Ok(current) } else { Err(CallError::Refused(why)) }
}

const fn is_final(status: IntentStatus) -> bool {
    matches!(status, IntentStatus::Captured | IntentStatus::Cancelled)
}

async fn capture(provider: &impl Provider, online: &OnlinePayment) -> Result<Intent, CallError> {
    let Some(intent) = online.intent() else {
        return Err(CallError::Refused("the payment intent is unknown".to_owned()));
    };
    let result = provider.capture(intent, online.id).await;
    refetch_if_refused(provider, intent, result, is_final).await
}

async fn settle(provider: &impl Provider, order: &Order, online: &OnlinePayment) -> Result<Intent, CallError> {
    // The buyer has seen this order fail. Their token may have been authorised since, but must not be charged.
    if online.request().is_some_and(|request| request.token.is_some()) {
        return void(provider, order, online).await;
    }
    let intent = ensure_intent_id(provider, order, online).await?;
    let current = provider.read_intent(&intent).await?;
    if current.status != IntentStatus::Awaiting {
        return Ok(current);
    }
    // If the buyer pays right now, the authorisation is cancelled with the intent, so no money is taken.
    let result = provider.cancel(&intent).await;
    refetch_if_refused(provider, &intent, result, is_final).await
}

async fn void(provider: &impl Provider, order: &Order, online: &OnlinePayment) -> Result<Intent, CallError> {
    let intent = ensure_intent_id(provider, order, online).await?;
    let result = provider.cancel(&intent).await;
    refetch_if_refused(provider, &intent, result, is_final).await
}

async fn refund(
    cluster: &Cluster,
    provider: &impl Provider,
    task: &Task,
    order: &Order,
    id: RefundId,
) -> AttemptOutcome {
    let Some(owner) = cluster.state().paid_order(order.id).cloned() else { return AttemptOutcome::Done };
    let refund = owner.refund(id);
    let intent = order.online().and_then(|online| online.intent().map(Box::<str>::from));
    let (Some(refund), Some(intent)) = (refund, intent) else {
        return AttemptOutcome::Impossible("the refund's payment is unknown".to_owned());
    };
    let contents = cluster.state().refund_contents(&owner, refund);
    let new = NewRefund {
        organization: order.organization,
        order: order.id,
        refund: id,
        attempt: refund.attempt,
        intent,
        amount: Money { amount: cluster.state().refund_money_amount(owner.id, refund), ..order.total },
        tickets: owner.positions_of(refund),
        keeps_fees: refund.keeps_fees,
        contents: Some(contents),
    };
    let result = match &refund.reference {
        Some(known) => provider.read_refund(known).await,
        None => request_refund(cluster, provider, &new).await,
    };
    let awaits_balance = result.as_ref().is_ok_and(|refund| refund.status == RefundStatus::AwaitsBalance);
    let (reference, event, attempt) = match result {
        Ok(provider_refund) => match provider_refund.status {
            RefundStatus::Sent | RefundStatus::AwaitsBalance => {
                (Some(provider_refund.id), RefundEvent::Sent, AttemptOutcome::Pending)
            }
            RefundStatus::Done => (Some(provider_refund.id), RefundEvent::Done, AttemptOutcome::Done),
            RefundStatus::Failed(why) => {
                (Some(provider_refund.id), RefundEvent::Failed { reason: why }, AttemptOutcome::Done)
            }
        },
        Err(CallError::Refused(why)) => (None, RefundEvent::Failed { reason: why.into() }, AttemptOutcome::Done),
        Err(CallError::Transient(why) | CallError::Busy(why)) => return AttemptOutcome::Failed(why),
    };
    let report = ReportRefund {
        organization: order.organization,
        order: order.id,
        refund: id,
        attempt: refund.attempt,
        reference,
        event,
    };
    if let Err(error) = propose(cluster, order, Command::ReportRefund(Box::new(report))).await {
        return AttemptOutcome::Failed(error.to_string());
    }
    if attempt == AttemptOutcome::Pending && awaits_balance != task.awaits_balance_since_ms.is_some() {
        if awaits_balance {
            let (organization, order) = (order.organization, order.id);
            tracing::warn!(%organization, %order, refund = %id, "a refund waits until the account's balance covers it");
        }
        let change = MerchantChange::RefundDelayed { task: task.id, awaits_balance };
        if let Err(error) = change_merchant(cluster, order.organization, change).await {
            return AttemptOutcome::Failed(error.to_string());
        }
    }
    attempt
}

pub(crate) async fn change_merchant(
    cluster: &Cluster,
    organization: OrganizationId,
    change: MerchantChange,
) -> Result<(), raft::Error> {
    let command = Command::ChangeMerchant(Box::new(ChangeMerchant { organization, change }));
    cluster.propose(organization, Request::from_node(command)).await.map(drop)
}

/// Requests the refund, unless the provider already has one that the cluster does not know about: from an earlier
/// attempt, or from the time between a backup and its restoration.
async fn request_refund(
    cluster: &Cluster,
    provider: &impl Provider,
    new: &NewRefund,
) -> Result<ProviderRefund, CallError> {
    let was_restored = cluster.state().meta().epoch > 1;
    if new.attempt > 0 || was_restored {
        let existing = provider.list_refunds(&new.intent).await?;
        let was_sent = |status: &RefundStatus| !matches!(status, RefundStatus::Failed(_));
        if let Some((_, found)) =
            existing.into_iter().find(|(refund_id, existing)| *refund_id == new.refund && was_sent(&existing.status))
        {
            return Ok(found);
        }
    }
    provider.refund(new).await
}

/// Proposes a command that records the provider's status of an order's payment.
pub(crate) async fn report(
    cluster: &Cluster,
    order: &Arc<Order>,
    intent: Option<Box<str>>,
    event: PaymentEvent,
) -> AttemptOutcome {
    let report = ReportPayment { organization: order.organization, order: order.id, intent, event };
    match propose(cluster, order, Command::ReportPayment(Box::new(report))).await {
        Ok(Ok(())) => AttemptOutcome::Done,
        Ok(Err(rejection)) => AttemptOutcome::Impossible(format!("the order does not accept this: {rejection:?}")),
        Err(error) => AttemptOutcome::Failed(error.to_string()),
    }
}

async fn propose(cluster: &Cluster, order: &Order, command: Command) -> Result<Result<(), Rejection>, raft::Error> {
    // The report is idempotent, so it needs no idempotency key.
    let request = Request::from_node(command);
    let result = cluster.propose(order.organization, request).await?;
    Ok(result.outcome.map(drop))
}
