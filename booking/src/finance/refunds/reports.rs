//! Applies updates about a refund from the provider and from staff.
//!
//! Provider reports can arrive late, twice, out of order, or for an earlier attempt. At the provider a refund is first
//! sent and then done. It can fail at any time, even after it was done (if the buyer's account was closed), and never
//! recovers. So once a provider id has failed, later reports about that id are ignored. A success counts whichever
//! attempt it belongs to, and all other reports count only for the latest attempt.

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, RefundEvent, ReportRefund};
use crate::finance::books::{chargebacks, order_postings};
use crate::finance::refunds::{Refund, RefundState, find};
use crate::finance::tasks::{self, Operation, TaskError};
use crate::ids::{OrderId, RefundId, TaskId};
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::{limits, rules_version};
use std::sync::Arc;

enum ReportEffect {
    /// The refund moves to this state.
    NewState(RefundState),
    /// The money was paid a second time, under another provider id.
    PaidTwice,
    /// An attempt other than the current one has failed, so later reports about it can be ignored.
    Superseded,
}

fn effect_of(refund: &Refund, c: &ReportRefund) -> Option<ReportEffect> {
    use RefundState::{Done, Due, Failed, Pending, Sent};
    if c.reference.as_ref().is_some_and(|provider_id| refund.superseded_references.contains(provider_id)) {
        return None;
    }
    let is_latest_attempt = c.attempt == refund.attempt;
    let is_current_id = c.reference.is_some() && c.reference == refund.reference;
    let is_other_id = c.reference.is_some() && refund.reference.is_some() && !is_current_id;
    match (&c.event, refund.state) {
        (RefundEvent::Sent, Pending) if is_latest_attempt => Some(ReportEffect::NewState(Sent)),
        (RefundEvent::Done, Pending | Sent | Failed) => Some(ReportEffect::NewState(Done)),
        (RefundEvent::Done, Done) if c.reference.is_some() && !is_current_id => Some(ReportEffect::PaidTwice),
        (RefundEvent::Failed { .. }, Pending | Sent) if is_latest_attempt && !is_other_id => {
            Some(ReportEffect::NewState(Failed))
        }
        (RefundEvent::Failed { .. }, Done) if is_current_id => Some(ReportEffect::NewState(Failed)),
        (RefundEvent::Failed { .. }, Pending | Sent | Done | Failed) => {
            c.reference.as_ref().map(|_| ReportEffect::Superseded)
        }
        (RefundEvent::Sent, Pending | Sent | Done | Failed) | (RefundEvent::Done, Done) | (_, Due) => None,
    }
}

/// A report can only be about a refund of the payment that it names.
fn reported<'a>(state: &State, order: &'a Order, c: &ReportRefund) -> Option<&'a Refund> {
    let is_restorable = state.follows(rules_version::LOST_CHANGES);
    let refund = if is_restorable { order.refund_known_as(c.refund) } else { order.refund(c.refund) };
    refund.filter(|refund| order.refunded_payment(refund) == Some(c.order))
}

/// Whether a report would change nothing, now or later.
pub(crate) fn is_redundant(state: &State, c: &ReportRefund) -> bool {
    let order = state.paid_order(c.order).filter(|o| o.organization == c.organization);
    let refund = order.and_then(|order| reported(state, order, c));
    // A report about an attempt that this node has not seen yet may still become relevant.
    refund.is_some_and(|refund| c.attempt <= refund.attempt && effect_of(refund, c).is_none())
}

/// Applies a report from the provider. Repeated and outdated reports change nothing.
pub(crate) fn report(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ReportRefund,
) -> Result<Arc<Order>, Rejection> {
    let order = find(state, find(state, c.order, Some(c.organization))?.paid_order(), None)?;
    let refund = reported(state, &order, c).ok_or(Rejection::NotFound(Resource::Refund))?;
    let c = &ReportRefund { order: order.id, refund: refund.id, ..c.clone() };
    match effect_of(refund, c) {
        None => return Ok(order),
        Some(ReportEffect::NewState(to)) => {
            if c.reference.is_some() {
                change_refund(state, cx, c.order, c.refund, |refund| refund.reference.clone_from(&c.reference));
            }
            let why = if let RefundEvent::Failed { reason: why } = &c.event { &**why } else { "" };
            set_state(state, cx, actor, c.order, c.refund, to, why);
            chargebacks::settle(state, cx, c.order);
        }
        Some(ReportEffect::PaidTwice) => record_duplicate(state, cx, actor, c),
        Some(ReportEffect::Superseded) => {
            change_refund(state, cx, c.order, c.refund, |refund| supersede(refund, c.reference.as_deref()));
        }
    }
    find(state, c.order, Some(c.organization))
}

fn change_refund(state: &mut State, cx: &mut Context, order: OrderId, id: RefundId, edit: impl FnOnce(&mut Refund)) {
    change(state, cx, order, |order, _| {
        if let Some(refund) = order.refunds.iter_mut().find(|r| r.id == id) {
            edit(refund);
        }
    });
}

/// Marks a provider id as superseded. If there are too many, drops the oldest, which is the least likely to be reported
/// again.
fn supersede(refund: &mut Refund, provider_id: Option<&str>) {
    let Some(provider_id) = provider_id else { return };
    if refund.superseded_references.len() >= limits::REFUND_ATTEMPTS_MAX {
        refund.superseded_references.remove(0);
    }
    refund.superseded_references.push(provider_id.into());
}

/// Sets the state of a refund, and ends its task or marks it as failed.
fn set_state(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: OrderId,
    id: RefundId,
    new_state: RefundState,
    why: &str,
) {
    let Some(stored_order) = state.order(order).cloned() else { return };
    let Some(refund) = stored_order.refunds.iter().find(|r| r.id == id) else { return };
    let why: Box<str> = why.chars().take(limits::REASON_CHARS_MAX).collect();
    let mut task = refund.task;
    match new_state {
        RefundState::Done => {
            if let Some(done) = task.take() {
                tasks::end(state, cx, done);
            }
        }
        RefundState::Failed => {
            task = Some(fail_task(state, cx, &stored_order, refund, &why));
        }
        RefundState::Pending | RefundState::Sent | RefundState::Due => {}
    }
    change(state, cx, order, |order, now_ms| {
        if let Some(refund) = order.refunds.iter_mut().find(|r| r.id == id) {
            refund.state = new_state;
            refund.task = task;
            if new_state == RefundState::Failed {
                let provider_id = refund.reference.take();
                supersede(refund, provider_id.as_deref());
            }
        }
        match new_state {
            RefundState::Done => add_step(order, now_ms, actor, OrderStep::Refunded(id)),
            RefundState::Failed => add_step(order, now_ms, actor, OrderStep::RefundFailed((id, why).into())),
            RefundState::Pending | RefundState::Sent | RefundState::Due => {}
        }
    });
}

/// Ends a refund of which nothing is left to pay.
pub(crate) fn mark_as_done(state: &mut State, cx: &mut Context, order: OrderId, id: RefundId) {
    set_state(state, cx, Actor::Node, order, id, RefundState::Done, "");
}

/// Marks the refund's task as permanently failed, for staff to resolve. Creates a task if there is none.
fn fail_task(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, why: &str) -> TaskId {
    let (paid, operation) = (order.refunded_payment(refund).unwrap_or(order.id), Operation::Refund(refund.id));
    let task = refund.task.unwrap_or_else(|| tasks::add(state, cx, order.organization, paid, operation));
    let error = TaskError { since_ms: cx.now_ms, reason: why.into(), is_permanent: true };
    tasks::set_error(state, cx, task, error);
    task
}

/// Records that a refund was paid twice: by hand and by the provider, or by two provider refunds. Staff have to recover
/// the second payment.
fn record_duplicate(state: &mut State, cx: &mut Context, actor: Actor, c: &ReportRefund) {
    let Some(stored_order) = state.order(c.order).cloned() else { return };
    let Some(refund) = stored_order.refunds.iter().find(|r| r.id == c.refund) else { return };
    let provider_id = c.reference.clone().unwrap_or_default();
    let why = format!(
        "the money went twice, the second time as {provider_id}: get it back from the buyer, then resolve this"
    );
    let why: Box<str> = why.chars().take(limits::REASON_CHARS_MAX).collect();
    let task = fail_task(state, cx, &stored_order, refund, &why);
    change(state, cx, c.order, |order, now_ms| {
        if let Some(refund) = order.refunds.iter_mut().find(|r| r.id == c.refund) {
            refund.task = Some(task);
            supersede(refund, c.reference.as_deref());
        }
        add_step(order, now_ms, actor, OrderStep::RefundedTwice((c.refund, provider_id).into()));
    });
}

/// Retries a failed refund at the request of staff. Incrementing the attempt number gives the refund a new idempotency
/// key, because the provider has recorded the failure under the old key.
pub(crate) fn retry(state: &mut State, cx: &mut Context, order: OrderId, id: RefundId) -> Result<(), Rejection> {
    let stored_order = state.order(order).ok_or(Rejection::NotFound(Resource::Order))?;
    let refund = stored_order.refunds.iter().find(|r| r.id == id).ok_or(Rejection::NotFound(Resource::Refund))?;
    match refund.state {
        // The refund is still in progress and may only be slow.
        RefundState::Pending | RefundState::Sent => Ok(()),
        RefundState::Done | RefundState::Due => Err(Conflict::RefundSent.into()),
        RefundState::Failed if usize::from(refund.attempt) >= limits::REFUND_ATTEMPTS_MAX => {
            Err(Conflict::TooManyRefundAttempts.into())
        }
        RefundState::Failed => {
            change_refund(state, cx, order, id, |refund| {
                refund.state = RefundState::Pending;
                refund.attempt = refund.attempt.saturating_add(1);
            });
            Ok(())
        }
    }
}

/// Gives up the current attempt for one that a restore has lost. The provider must have failed the current one.
pub(crate) fn skip_to_attempt(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, attempt: u16) {
    refund.task.into_iter().for_each(|task| tasks::end(state, cx, task));
    let paid = order.refunded_payment(refund).unwrap_or(order.id);
    let task = tasks::add(state, cx, order.organization, paid, Operation::Refund(refund.id));
    change_refund(state, cx, order.id, refund.id, |refund| {
        let provider_id = refund.reference.take();
        supersede(refund, provider_id.as_deref());
        (refund.state, refund.attempt, refund.task) = (RefundState::Pending, attempt, Some(task));
    });
    order_postings::post_order(state, cx, order.id, None);
}

/// Resolves a failing refund at the request of staff: either they have paid it another way (`done`), or it will not be
/// paid.
pub(crate) fn resolve(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: OrderId,
    id: RefundId,
    done: bool,
    note: &str,
) {
    let Some(stored_order) = state.order(order).cloned() else { return };
    let Some(refund) = stored_order.refunds.iter().find(|r| r.id == id) else { return };
    match (refund.state, done) {
        // The state is already right, and only the task has to end.
        (RefundState::Done | RefundState::Due, _) | (RefundState::Failed, false) => {}
        (RefundState::Pending | RefundState::Sent | RefundState::Failed, true) => {
            set_state(state, cx, actor, order, id, RefundState::Done, note);
        }
        (RefundState::Pending | RefundState::Sent, false) => {
            set_state(state, cx, actor, order, id, RefundState::Failed, note);
        }
    }
    let task = state.order(order).and_then(|o| o.refunds.iter().find(|r| r.id == id)?.task);
    if let Some(task) = task {
        tasks::end(state, cx, task);
        change_refund(state, cx, order, id, |refund| refund.task = None);
    }
}
