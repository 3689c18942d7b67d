//! Reconciles with the payment provider: polls payments whose webhook may have been lost, and cancels orphaned intents.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;

use booking::command::RetryTask;
use booking::finance::merchants::AccountId;
use booking::finance::payments::{OnlinePayment, OnlineState};
use booking::finance::tasks::{Operation, Task};
use booking::ids::{OrderId, OrganizationId, TaskId};
use booking::selling::orders::Order;
use booking::{Command, Request};
use raft::Cluster;
use tokio::time::Instant;

use crate::operations::{self, AttemptOutcome};
use crate::payees::Payees;
use crate::provider::{CallError, Intent, IntentStatus, Provider};
use crate::{RetryPolicy, wait_until_live};

/// Records read per lock of the state. Limited because no log entry can be applied while the lock is held.
const READ_BATCH_SIZE: usize = 1_000;

/// Decides which payments are due for a poll.
#[derive(Default)]
struct PollSchedule {
    /// When the previous pass started. It is 0 on a new leader, which does not know what its predecessor polled, so its
    /// first pass makes up for all earlier poll times.
    previous_pass_ms: u64,
    /// Orders whose poll failed or was put off in the previous pass. They are due in the next pass, because the poll
    /// interval doubles and their next regular poll may be a long time away.
    postponed: BTreeSet<OrderId>,
}

impl PollSchedule {
    fn is_due(&self, first: Duration, order: OrderId, placed_at_ms: u64, now_ms: u64) -> bool {
        let ages = (self.previous_pass_ms.saturating_sub(placed_at_ms), now_ms.saturating_sub(placed_at_ms));
        self.postponed.contains(&order) || has_poll_time_between(first, ages.0, ages.1)
    }
}

/// Each account's orders that wait for the buyer to pay. The key `None` is the cluster's account.
type UnpaidOrders = BTreeMap<Option<AccountId>, Vec<(OrderId, u64)>>;

#[derive(Clone, Copy, PartialEq, Eq)]
enum PollResult {
    Unchanged,
    /// The payment had changed, and no webhook had said so.
    Changed,
    /// The call was put off or failed, or its result did not reach the log.
    Postponed,
}

/// Polls payments that buyers should have made by now, in case the provider's webhook was lost.
pub(crate) async fn poll_payments<P: Provider>(cluster: &Cluster, payees: &Payees<P>, policy: &RetryPolicy) {
    let (mut schedule, mut unpaid_before) = (PollSchedule::default(), UnpaidOrders::new());
    let mut next_pass = Instant::now() + policy.poll_check_interval;
    loop {
        tokio::time::sleep_until(next_pass).await;
        next_pass = Instant::now() + policy.poll_check_interval;
        let (now_ms, mut unpaid) = (cluster.now_ms(), unpaid_orders(cluster, payees));
        let passes = unpaid.iter().map(|(account, orders)| {
            let is_due = |(id, at_ms): &&(OrderId, u64)| {
                schedule.is_due(policy.poll_delay_initial, *id, *at_ms, now_ms) || is_last_chance(cluster, policy, *id)
            };
            let due = orders.iter().filter(is_due).map(|(id, _)| *id).collect();
            // While webhooks arrive, polls seldom find anything, so a rush gets no more of them than a quiet day.
            let gets_webhooks = unpaid_before.get(account).is_some_and(|before| was_any_paid(cluster, before));
            let polls_max = if gets_webhooks { policy.polls_max } else { usize::MAX };
            poll_account(cluster, payees, policy, due, polls_max, next_pass)
        });
        let results: BTreeMap<_, _> = futures_util::future::join_all(passes).await.into_iter().flatten().collect();
        for orders in unpaid.values_mut() {
            orders.retain(|(id, _)| results.get(id) != Some(&PollResult::Changed));
        }
        let postponed = results.iter().filter(|(_, result)| **result == PollResult::Postponed).map(|(id, _)| *id);
        // The next pass covers all poll times since this pass started, so a slow pass skips none.
        (schedule, unpaid_before) = (PollSchedule { previous_pass_ms: now_ms, postponed: postponed.collect() }, unpaid);
    }
}

/// Polls up to `polls_max` of one account's orders, and starts no poll after `until`, so that a slow account does not
/// hold up the others' next pass.
async fn poll_account<P: Provider>(
    cluster: &Cluster,
    payees: &Payees<P>,
    policy: &RetryPolicy,
    due: Vec<OrderId>,
    polls_max: usize,
    until: Instant,
) -> Vec<(OrderId, PollResult)> {
    let polls = futures_util::stream::iter(due).enumerate().map(|(nth, id)| async move {
        let has_room = nth < polls_max && Instant::now() < until;
        (id, if has_room { poll_payment(cluster, payees, policy, id).await } else { PollResult::Postponed })
    });
    polls.buffer_unordered(policy.polls_max).collect().await
}

/// Somebody who has paid must not lose their seats to a late webhook, so an order is polled just before its deadline.
fn is_last_chance(cluster: &Cluster, policy: &RetryPolicy, id: OrderId) -> bool {
    let at_ms = cluster.now_ms() + 2 * policy.poll_check_interval.as_millis() as u64;
    cluster.state().order(id).and_then(|order| order.lapses_at_ms()).is_some_and(|lapses_ms| lapses_ms < at_ms)
}

fn was_any_paid(cluster: &Cluster, orders: &[(OrderId, u64)]) -> bool {
    orders.iter().any(|(id, _)| {
        let online_state = cluster.state().order(*id).and_then(|order| order.online().map(OnlinePayment::state));
        matches!(online_state, Some(OnlineState::Capturing | OnlineState::Captured))
    })
}

/// The unpaid orders of these payees, each with the time when it was placed, by ascending deadline.
pub(crate) fn unpaid_orders<P>(cluster: &Cluster, payees: &Payees<P>) -> UnpaidOrders {
    let mut all = UnpaidOrders::new();
    let mut from = None;
    loop {
        let state = cluster.state();
        let mut scanned = 0;
        for (deadline, order) in state.orders_to_be_paid(from).take(READ_BATCH_SIZE) {
            scanned += 1;
            from = Some(deadline);
            if order.online().is_some() && payees.handles(&state, order.id) {
                let (orders, entry) = (all.entry(state.payee(order.id)).or_default(), (order.id, order.placed_at_ms));
                if orders.last() != Some(&entry) {
                    orders.push(entry);
                }
            }
        }
        if scanned < READ_BATCH_SIZE {
            return all;
        }
    }
}

async fn poll_payment<P: Provider>(
    cluster: &Cluster,
    payees: &Payees<P>,
    policy: &RetryPolicy,
    id: OrderId,
) -> PollResult {
    let Some(order) = find_order(cluster, id) else { return PollResult::Unchanged };
    let intent =
        order.online().filter(|online| online.state() == OnlineState::Awaiting).and_then(OnlinePayment::intent);
    let (Some(intent), Ok(provider)) = (intent, payees.provider_for(cluster, id)) else { return PollResult::Unchanged };
    // An ordinary poll pauses after a rate limit.
    let read = if is_last_chance(cluster, policy, id) {
        provider.read_intent(intent).await
    } else {
        provider.poll_intent(intent).await
    };
    match read {
        Ok(current) if current.status != IntentStatus::Awaiting => {
            tracing::info!(order = %id, status = ?current.status, "the provider says that a payment has changed");
            let reported = operations::report(cluster, &order, Some(current.id.clone()), current.to_event()).await;
            if matches!(reported, AttemptOutcome::Failed(_)) { PollResult::Postponed } else { PollResult::Changed }
        }
        Ok(_) => PollResult::Unchanged,
        Err(failure) => {
            tracing::debug!(order = %id, %failure, "cannot ask the payment provider about a payment");
            if matches!(failure, CallError::Refused(_)) { PollResult::Unchanged } else { PollResult::Postponed }
        }
    }
}

/// Whether a poll time (`first`, twice that, four times that, and so on) lies between two ages of an order, in ms.
fn has_poll_time_between(first: Duration, before_ms: u64, now_ms: u64) -> bool {
    let mut at_ms = first.as_millis().max(1) as u64;
    while at_ms <= before_ms {
        at_ms = at_ms.saturating_mul(2);
    }
    at_ms <= now_ms
}

/// Cancels intents that no order is waiting for, mainly those of orders that are missing from a restored backup.
pub(crate) async fn cancel_orphaned_intents<P: Provider>(cluster: &Cluster, payees: &Payees<P>, policy: &RetryPolicy) {
    // To a copy, all the real cluster's payments look like orphans.
    wait_until_live(cluster).await;
    let mut interval = policy.orphan_scan_interval;
    loop {
        for (owner, provider) in payees.all(cluster) {
            reconcile_account(cluster, owner, &*provider, policy).await;
        }
        poll_stuck_tasks(cluster, payees).await;
        tokio::time::sleep(interval).await;
        interval = (interval * 2).min(policy.orphan_scan_interval_max);
    }
}

/// Reconciles all open intents of one provider account. In an organization's own account, intents that name another
/// organization are ignored, because the account's owner can write any metadata.
async fn reconcile_account(
    cluster: &Cluster,
    owner: Option<OrganizationId>,
    provider: &impl Provider,
    policy: &RetryPolicy,
) {
    let belongs_to_owner =
        |intent: &Intent| owner.is_none_or(|owner| intent.order.is_some_and(|(named, _)| named == owner));
    let mut after: Option<Box<str>> = None;
    loop {
        let listed = match provider.open_intents(after.as_deref()).await {
            Ok(listed) => listed,
            Err(failure) => {
                tracing::debug!(%failure, "cannot list open payment intents");
                return;
            }
        };
        let Some(last) = listed.last().map(|intent| intent.id.clone()) else { return };
        for intent in &listed {
            if belongs_to_owner(intent) {
                reconcile_intent(cluster, provider, policy, intent).await;
            }
        }
        after = Some(last);
    }
}

/// Polls the intents of tasks that are waiting for staff. Such an intent may have ended by itself, since an uncaptured
/// authorisation expires. Refunds that failed for want of balance are tried again.
async fn poll_stuck_tasks<P: Provider>(cluster: &Cluster, payees: &Payees<P>) {
    let mut from = TaskId(0);
    loop {
        let page: Vec<_> = cluster.state().tasks(from).take(READ_BATCH_SIZE).cloned().collect();
        for task in &page {
            retry_for_balance(cluster, task).await;
        }
        let stuck = page.iter().filter(|task| task.error.as_ref().is_some_and(|error| error.is_permanent));
        for task in stuck.filter(|task| !matches!(task.operation, Operation::Refund(_))) {
            let Some(order) = find_order(cluster, task.order) else { continue };
            let Some(intent) = order.online().and_then(|online| online.intent().map(Box::<str>::from)) else {
                continue;
            };
            if let Ok(provider) = payees.provider_for(cluster, task.order)
                && let Ok(current) = provider.read_intent(&intent).await
                && matches!(current.status, IntentStatus::Captured | IntentStatus::Cancelled)
            {
                operations::report(cluster, &order, Some(current.id.clone()), current.to_event()).await;
            }
        }
        match page.last() {
            Some(last) if page.len() == READ_BATCH_SIZE => from = TaskId(last.id.0.saturating_add(1)),
            _ => return,
        }
    }
}

async fn retry_for_balance(cluster: &Cluster, task: &Task) {
    let now_ms = cluster.now_ms();
    if !cluster.state().is_due_for_balance_retry(task, now_ms) {
        return;
    }
    let retry = Command::RetryTask(RetryTask { organization: task.organization, id: task.id });
    if let Err(error) = cluster.propose(task.organization, Request::from_node(retry)).await {
        tracing::debug!(order = %task.order, %error, "cannot retry a refund; the next pass will");
    }
}

async fn reconcile_intent(cluster: &Cluster, provider: &impl Provider, policy: &RetryPolicy, intent: &Intent) {
    // Another shop may use the same account, so ignore intents that name no Usher order.
    let Some((organization, id)) = intent.order else { return };
    let young = cluster.now_ms().saturating_sub(intent.created_at_ms) < policy.orphan_age_min.as_millis() as u64;
    let order = find_order(cluster, id).filter(|order| order.organization == organization);
    let known = order.as_ref().and_then(|order| order.online());
    let ours = known.is_some_and(|online| online.intent().is_none_or(|name| *name == *intent.id));
    match (order.as_ref().filter(|_| ours), known.map(OnlinePayment::state)) {
        // The order's outbox task handles the intent.
        (
            Some(_),
            Some(OnlineState::Creating | OnlineState::Capturing | OnlineState::Lapsing | OnlineState::Voiding),
        ) => {}
        (Some(order), Some(OnlineState::Awaiting)) => {
            if intent.status != IntentStatus::Awaiting {
                operations::report(cluster, order, Some(intent.id.clone()), intent.to_event()).await;
            }
        }
        // Money that arrived after the payment had ended. The rules refund it.
        (Some(order), Some(OnlineState::Voided | OnlineState::Captured)) if intent.status == IntentStatus::Captured => {
            let report_is_new = known.is_some_and(|online| online.state() == OnlineState::Voided);
            if report_is_new {
                operations::report(cluster, order, Some(intent.id.clone()), intent.to_event()).await;
            }
        }
        // Leave recent intents alone, and those of unknown organizations: another cluster may use the same account.
        _ if young || cluster.state().organization(organization).is_none() => {}
        _ => {
            tracing::warn!(order = %id, intent = %intent.id, "cancelling a payment intent that no order is waiting for");
            if let Err(failure @ CallError::Refused(_)) = provider.cancel(&intent.id).await {
                tracing::error!(intent = %intent.id, %failure, "cannot cancel a payment intent that no order is \
                    waiting for");
            }
        }
    }
}

fn find_order(cluster: &Cluster, id: OrderId) -> Option<Arc<Order>> {
    cluster.state().order(id).cloned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_poll_interval_doubles() {
        let first = Duration::from_secs(15);
        let polls: Vec<u64> = (1..=200).filter(|n| has_poll_time_between(first, (n - 1) * 5_000, n * 5_000)).collect();
        assert_eq!(polls, [3, 6, 12, 24, 48, 96, 192]);
    }

    #[test]
    fn a_new_leader_makes_up_for_missed_polls() {
        let (first, placed_ms) = (Duration::from_secs(15), 1_000_000);
        let is_due = |age_ms| PollSchedule::default().is_due(first, OrderId(1), placed_ms, placed_ms + age_ms);
        assert_eq!((is_due(14_000), is_due(70_000)), (false, true));
    }

    #[test]
    fn a_failed_poll_is_retried_in_the_next_pass() {
        let schedule = PollSchedule { previous_pass_ms: 65_000, postponed: [OrderId(1)].into() };
        let is_due = |order| schedule.is_due(Duration::from_secs(15), OrderId(order), 0, 70_000);
        assert_eq!((is_due(1), is_due(2)), (true, false));
    }
}
