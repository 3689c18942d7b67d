//! What keeps an organization from taking or returning money online: the provider refuses to start payments, the
//! account cannot charge, or refunds wait for its balance. Staff are shown each of these until it has ended.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::Merchant;
use crate::command::PaymentEvent;
use crate::finance::payments::OnlineState;
use crate::finance::refunds::{Refund, RefundState};
use crate::finance::tasks::{Operation, Task};
use crate::ids::{OrganizationId, TaskId};
use crate::selling::orders::Order;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// How often a refund that failed for want of balance is repeated without staff. They have the remaining attempts.
const BALANCE_RETRIES_MAX: u16 = 14;

/// The payments that the provider has refused to start since it last started one.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Refusals {
    pub count: u32,
    pub first_at_ms: u64,
    pub last_at_ms: u64,
    /// The provider's reason for the latest refusal.
    pub reason: Box<str>,
}

/// Why the account that new orders are paid to cannot charge.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AccountProblem {
    pub since_ms: u64,
    pub reason: Box<str>,
}

fn truncate(reason: &str) -> Box<str> {
    reason.chars().take(limits::REASON_CHARS_MAX).collect()
}

impl Merchant {
    /// The number of the account that new orders are paid to; `None` for the cluster's provider.
    pub fn selling_number(&self) -> Option<u8> {
        Some(self.current(self.selling_mode?)?.0)
    }

    pub(super) fn clear_alerts(&mut self) {
        (self.refusals, self.account_problem) = (Added(None), Added(None));
    }

    pub(super) fn set_account_problem(&mut self, reason: Option<&str>, now_ms: u64) {
        let since_ms = self.account_problem.as_ref().map_or(now_ms, |problem| problem.since_ms);
        self.account_problem = Added(reason.map(|reason| AccountProblem { since_ms, reason: truncate(reason) }));
    }
}

/// Counts a refusal to start the order's payment, or forgets all refusals if it was started. `order` is from before the
/// event.
pub(crate) fn payment_reported(state: &mut State, cx: &mut Context, order: &Order, event: &PaymentEvent) {
    let Some(online) = order.online().filter(|online| online.state() == OnlineState::Creating) else { return };
    // What happens to a payment token says more about the token than about the account.
    let has_token = online.request().is_some_and(|request| request.token.is_some());
    let merchant = state.merchant(order.organization);
    let is_selling_account = *order.payee == merchant.and_then(|merchant| merchant.selling_number());
    if has_token || !is_selling_account || !state.follows(rules_version::CORRECTIONS) {
        return;
    }
    let before = merchant.and_then(|merchant| merchant.refusals.as_ref());
    let refusals = if let PaymentEvent::Refused { reason } = event {
        Some(Refusals {
            count: before.map_or(0, |before| before.count).saturating_add(1),
            first_at_ms: before.map_or(cx.now_ms, |before| before.first_at_ms),
            last_at_ms: cx.now_ms,
            reason: truncate(reason),
        })
    } else if matches!(event, PaymentEvent::Created { .. }) && before.is_some() {
        None
    } else {
        return;
    };
    let merchant = Merchant { refusals: Added(refusals), ..merchant.map_or_default(|m| Merchant::clone(m)) };
    state.merchants.all.insert(&mut cx.journal, order.organization, Arc::new(merchant));
}

impl Task {
    /// When the task's refund failed because the balance did not cover it. Stripe holds back only refunds to cards, and
    /// fails the others with `insufficient_funds` or `balance_insufficient`.
    fn failed_for_balance_ms(&self) -> Option<u64> {
        let error = self.error.as_ref().filter(|error| error.is_permanent)?;
        let is_for_balance = error.reason.to_ascii_lowercase().contains("insufficient");
        (is_for_balance && matches!(self.operation, Operation::Refund(_))).then_some(error.since_ms)
    }

    /// Since when the task's refund has been held back or has failed, because the balance does not cover it.
    pub fn lacks_balance_since_ms(&self) -> Option<u64> {
        self.awaits_balance_since_ms.or_else(|| self.failed_for_balance_ms())
    }
}

impl State {
    /// Whether a refund that failed for want of balance is due for its daily retry. One that failed weeks ago is left
    /// to staff, who may have paid it in another way.
    pub fn is_due_for_balance_retry(&self, task: &Task, now_ms: u64) -> bool {
        let Some(failed_ms) = task.failed_for_balance_ms() else { return false };
        let days = now_ms.saturating_sub(failed_ms) / limits::DAY_MS;
        let mut refunds = self.paid_order(task.order).into_iter().flat_map(|order| &order.refunds);
        (1..=BALANCE_RETRIES_MAX.into()).contains(&days)
            && refunds.any(|refund| {
                refund.task == Some(task.id)
                    && refund.state == RefundState::Failed
                    && refund.attempt < BALANCE_RETRIES_MAX
            })
    }

    /// The organizations whose online payments are refused, or whose account cannot charge.
    pub fn merchants_with_alerts(&self) -> impl Iterator<Item = (OrganizationId, &Arc<Merchant>)> {
        let all = self.merchants.all.iter().map(|(organization, merchant)| (*organization, merchant));
        all.filter(|(_, merchant)| merchant.refusals.is_some() || merchant.account_problem.is_some())
    }

    /// Whether the provider has accepted a refund, but holds it back until the account's balance covers it.
    pub fn refund_awaits_balance(&self, refund: &Refund) -> bool {
        let awaits = |id: TaskId| self.task(id).is_some_and(|task| task.awaits_balance_since_ms.is_some());
        refund.state == RefundState::Sent && refund.task.is_some_and(awaits)
    }
}
