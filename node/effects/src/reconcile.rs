//! What the provider never told, or told in vain: payments are asked after, intents that nobody knows are ended.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;

use booking::State;
use booking::ids::{OrderId, OrganizationId, TaskId};
use booking::orders::Order;
use booking::payments::{Online, OnlineState};
use booking::tasks::Duty;
use raft::Cluster;

use crate::Pace;
use crate::duties::{self, Attempt};
use crate::payees::Payees;
use crate::provider::{Failure, Intent, IntentStatus, Provider};

/// Orders looked at at one time: the state cannot be written meanwhile.
const READ_AT_ONCE: usize = 1_000;

/// Whose turn it is to be asked after.
#[derive(Default)]
struct Rounds {
    /// When the last round began, in ms. A new leader does not know what its predecessor still got to ask, so its first
    /// round makes up for every moment that has passed.
    before_ms: u64,
    /// Orders whose answer was lost in the last round. Their next moment may be as far away as they are old.
    unanswered: BTreeSet<OrderId>,
}

impl Rounds {
    fn is_due(&self, first: Duration, (order, placed_at_ms): (OrderId, u64), now_ms: u64) -> bool {
        let ages = (self.before_ms.saturating_sub(placed_at_ms), now_ms.saturating_sub(placed_at_ms));
        self.unanswered.contains(&order) || is_asked_after(first, ages.0, ages.1)
    }
}

/// Asks after payments that buyers should have made by now: the provider's call may have been lost.
pub(crate) async fn ask_after<P: Provider>(cluster: &Cluster, payees: &Payees<P>, pace: &Pace) {
    let mut rounds = Rounds::default();
    loop {
        tokio::time::sleep(pace.ask_every).await;
        let now_ms = cluster.now_ms();
        let awaited = awaited(cluster, |state, order| {
            rounds.is_due(pace.ask_first, (order.id, order.placed_at_ms), now_ms) && payees.have(state, order.id)
        });
        let asked = futures_util::stream::iter(awaited).map(|order| ask(cluster, payees, order));
        let unanswered = asked.buffer_unordered(pace.asks_max).filter_map(std::future::ready).collect().await;
        // However long a round takes, the next begins where this one did.
        rounds = Rounds { before_ms: now_ms, unanswered };
    }
}

/// Orders that the provider may know more of, of those that are due.
fn awaited(cluster: &Cluster, is_due: impl Fn(&State, &Order) -> bool) -> Vec<OrderId> {
    let mut all = Vec::new();
    let mut from = None;
    loop {
        let state = cluster.state();
        let mut looked_at = 0;
        for (deadline, order) in state.orders_to_be_paid(from).take(READ_AT_ONCE) {
            looked_at += 1;
            from = Some(deadline);
            if is_due(&state, order) && all.last() != Some(&order.id) {
                all.push(order.id);
            }
        }
        if looked_at < READ_AT_ONCE {
            return all;
        }
    }
}

/// Returns the order if the answer did not arrive, or did not reach the log.
async fn ask<P: Provider>(cluster: &Cluster, payees: &Payees<P>, id: OrderId) -> Option<OrderId> {
    let order = of(cluster, id)?;
    let intent = order.online().filter(|online| online.state() == OnlineState::Awaiting)?.intent()?;
    match payees.of(cluster, id).ok()?.read(intent).await {
        Ok(now) if now.status != IntentStatus::Awaiting => {
            tracing::info!(order = %id, status = ?now.status, "the provider says that a payment has changed");
            let reported = duties::report(cluster, &order, Some(now.id.clone()), now.fact()).await;
            matches!(reported, Attempt::Failed(_)).then_some(id)
        }
        Ok(_) => None,
        Err(failure) => {
            tracing::debug!(order = %id, %failure, "cannot ask the payment provider about a payment");
            matches!(failure, Failure::Passing(_) | Failure::Busy(_)).then_some(id)
        }
    }
}

/// Whether a moment at which it is asked (`first`, twice that, four times …) lies between two ages, in ms.
fn is_asked_after(first: Duration, before_ms: u64, now_ms: u64) -> bool {
    let mut at_ms = first.as_millis().max(1) as u64;
    while at_ms <= before_ms {
        at_ms = at_ms.saturating_mul(2);
    }
    at_ms <= now_ms
}

/// Ends intents that no order waits for: of orders that a restored backup does not know, above all.
pub(crate) async fn end_strays<P: Provider>(cluster: &Cluster, payees: &Payees<P>, pace: &Pace) {
    loop {
        for (owner, provider) in payees.all(cluster) {
            end_strays_at(cluster, (owner, &*provider), pace).await;
        }
        look_after_staffs(cluster, payees).await;
        tokio::time::sleep(pace.strays_every).await;
    }
}

/// An organization's own account is believed only about that organization: its owner can write any metadata there.
async fn end_strays_at(cluster: &Cluster, (owner, provider): (Option<OrganizationId>, &impl Provider), pace: &Pace) {
    let is_its_own = |intent: &Intent| owner.is_none_or(|owner| intent.of.is_some_and(|(named, _)| named == owner));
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
            if is_its_own(intent) {
                look_at(cluster, provider, pace, intent).await;
            }
        }
        after = Some(last);
    }
}

/// What waits for staff may have come to its end by itself meanwhile: a promise that is not captured runs out.
async fn look_after_staffs<P: Provider>(cluster: &Cluster, payees: &Payees<P>) {
    let mut from = TaskId(0);
    loop {
        let page: Vec<_> = cluster.state().tasks(from).take(READ_AT_ONCE).cloned().collect();
        let theirs = page.iter().filter(|task| task.trouble.as_ref().is_some_and(|trouble| trouble.for_good));
        for task in theirs.filter(|task| !matches!(task.duty, Duty::Refund(_))) {
            let Some(order) = of(cluster, task.order) else { continue };
            let Some(intent) = order.online().and_then(|online| online.intent().map(Box::<str>::from)) else {
                continue;
            };
            if let Ok(provider) = payees.of(cluster, task.order)
                && let Ok(now) = provider.read(&intent).await
                && matches!(now.status, IntentStatus::Captured | IntentStatus::Cancelled)
            {
                duties::report(cluster, &order, Some(now.id.clone()), now.fact()).await;
            }
        }
        match page.last() {
            Some(last) if page.len() == READ_AT_ONCE => from = TaskId(last.id.0.saturating_add(1)),
            _ => return,
        }
    }
}

async fn look_at(cluster: &Cluster, provider: &impl Provider, pace: &Pace, intent: &Intent) {
    // Another shop may use the same account: what names no order of ours is none of our business.
    let Some((organization, id)) = intent.of else { return };
    let young = cluster.now_ms().saturating_sub(intent.made_at_ms) < pace.strays_after.as_millis() as u64;
    let order = of(cluster, id).filter(|order| order.organization == organization);
    let known = order.as_ref().and_then(|order| order.online());
    let ours = known.is_some_and(|online| online.intent().is_none_or(|name| *name == *intent.id));
    match (order.as_ref().filter(|_| ours), known.map(Online::state)) {
        // Its task sees to it.
        (
            Some(_),
            Some(OnlineState::Creating | OnlineState::Capturing | OnlineState::Lapsing | OnlineState::Voiding),
        ) => {}
        (Some(order), Some(OnlineState::Awaiting)) => {
            if intent.status != IntentStatus::Awaiting {
                duties::report(cluster, order, Some(intent.id.clone()), intent.fact()).await;
            }
        }
        // Another cluster may use the same account: an organization that is not ours has its orders there.
        _ if young || cluster.state().organization(organization).is_none() => {}
        _ => {
            tracing::warn!(order = %id, intent = %intent.id, "cancelling a payment intent that no order is waiting for");
            if let Err(failure @ Failure::Refused(_)) = provider.cancel(&intent.id).await {
                tracing::error!(intent = %intent.id, %failure, "cannot cancel a payment intent that no order is \
                    waiting for");
            }
        }
    }
}

fn of(cluster: &Cluster, id: OrderId) -> Option<Arc<Order>> {
    cluster.state().order(id).cloned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payment_is_asked_after_less_and_less_often() {
        let first = Duration::from_secs(15);
        let asked: Vec<u64> = (1..=200).filter(|n| is_asked_after(first, (n - 1) * 5_000, n * 5_000)).collect();
        assert_eq!(asked, [3, 6, 12, 24, 48, 96, 192]);
    }

    #[test]
    fn a_new_leader_makes_up_for_moments_that_passed_without_one() {
        let (first, placed_ms) = (Duration::from_secs(15), 1_000_000);
        let is_due = |age_ms| Rounds::default().is_due(first, (OrderId(1), placed_ms), placed_ms + age_ms);
        assert_eq!((is_due(14_000), is_due(70_000)), (false, true));
    }

    #[test]
    fn a_question_without_an_answer_is_repeated_in_the_next_round() {
        let rounds = Rounds { before_ms: 65_000, unanswered: [OrderId(1)].into() };
        let is_due = |order| rounds.is_due(Duration::from_secs(15), (OrderId(order), 0), 70_000);
        assert_eq!((is_due(1), is_due(2)), (true, false));
    }
}
