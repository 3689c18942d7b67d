//! Applies payment events. One command updates the places, tickets, tasks and order together, following the transition
//! table in the parent module.

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, CancelOrder, Command, PaymentEvent, RefundEvent, ReportPayment};
use crate::finance::bank_transfers::transfers;
use crate::finance::books::order_postings;
use crate::finance::gift_vouchers::shop;
use crate::finance::merchants::alerts;
use crate::finance::payments::online::{PaymentDetails, Phase};
use crate::finance::payments::{OnlinePayment, OnlineState, PaymentInput, PlacesAction, Transition, transition};
use crate::finance::refunds::{self, RefundState};
use crate::finance::tasks::{self, Operation};
use crate::ids::OrderId;
use crate::messages::{self, MessageKind};
use crate::operations::archive::ArchiveKey;
use crate::selling::exchanges::exchange_order;
use crate::selling::holds;
use crate::selling::orders::draft::payment_time_ms;
use crate::selling::orders::{Order, OrderState, OrderStep, add_step, change, ownership, tickets};
use crate::selling::queues::allowances;
use crate::selling::waitlist::{inviting, offers};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};
use std::sync::Arc;

/// An order waits for the provider's page for this many times its payment time. An outage must not keep seats for ever.
const PAGE_WAIT_TIMES: u64 = 3;

/// Applies an event from the provider. Repeated and outdated events change nothing.
pub(crate) fn report(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ReportPayment,
) -> Result<Arc<Order>, Rejection> {
    let order = state.order(c.order).filter(|o| o.organization == c.organization).cloned();
    let order = order.ok_or(Rejection::NotFound(Resource::Order))?;
    let online = order.online().ok_or(Rejection::NotFound(Resource::Payment))?;
    if let (Some(known), Some(reported)) = (online.intent(), c.intent.as_deref())
        && known != reported
    {
        // The order has a different intent from the reported one. The caller must make sure that the reported intent is
        // never captured.
        return Err(Rejection::NotFound(Resource::Payment));
    }
    if online.state() == OnlineState::Lapsing && state.follows(rules_version::RESULT_LIMITS) {
        // The limit for each buyer counts the other orders.
        let has_limit = |id: &_| state.showtime(*id).is_some_and(|found| found.details.max_places_per_buyer.is_some());
        state.require_in_memory(order.showtimes().into_iter().filter(has_limit).map(ArchiveKey::Showtime))?;
    }
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let (input, reason) = input_from_report(&order, c);
    alerts::payment_reported(state, cx, &order, &c.event);
    record_details(state, cx, actor, c);
    // If all showtimes are cancelled, void the authorisation instead of capturing it. An authorisation that arrives
    // after the deadline needs no special case: the places cannot be retaken, so it is voided too.
    let is_pointless = input == PaymentInput::Authorised
        && online.state().may_lapse()
        && ownership::all_showtimes_cancelled(state, &order);
    let input = if is_pointless { PaymentInput::Abandoned } else { input };
    let captured = if let PaymentEvent::Captured { amount } = c.event { Some(amount.amount.max(0)) } else { None };
    apply_transition(state, cx, actor, c.order, input, captured, reason);
    let ended = state.order(c.order).is_some_and(|now| now.state != order.state);
    if is_pointless && ended {
        messages::orders::notify_buyer(state, cx, c.order, MessageKind::PaymentFailed(c.order));
    }
    reply(state, c.order)
}

/// Converts a report to an input of the state machine, with the provider's reason if it gave one.
fn input_from_report<'a>(order: &Order, c: &'a ReportPayment) -> (PaymentInput, Option<&'a str>) {
    let mismatch = |amount| if amount == order.due() { None } else { Some(()) };
    match &c.event {
        PaymentEvent::Created { .. } => (PaymentInput::Created, None),
        PaymentEvent::Declined { reason, .. } => (PaymentInput::Declined, Some(reason)),
        PaymentEvent::Refused { reason } => (PaymentInput::Refused, Some(reason)),
        PaymentEvent::Cancelled { reason } => (PaymentInput::Cancelled, Some(reason)),
        PaymentEvent::Authorised { amount } => (
            mismatch(*amount).map_or(PaymentInput::Authorised, |()| PaymentInput::WrongAmount { captured: false }),
            None,
        ),
        // A captured amount of zero is treated as a cancellation: the intent has ended, and there is nothing to refund.
        PaymentEvent::Captured { amount } if amount.amount <= 0 => (PaymentInput::Cancelled, None),
        PaymentEvent::Captured { amount } => {
            (mismatch(*amount).map_or(PaymentInput::Captured, |()| PaymentInput::WrongAmount { captured: true }), None)
        }
    }
}

fn reply(state: &State, id: OrderId) -> Result<Arc<Order>, Rejection> {
    state.order(id).cloned().ok_or(Rejection::NotFound(Resource::Order))
}

/// The details in a report that the payment does not have yet.
fn new_details(online: &OnlinePayment, c: &ReportPayment) -> Option<PaymentDetails> {
    let page = if let PaymentEvent::Created { page } | PaymentEvent::Declined { page, .. } = &c.event {
        page.as_deref()
    } else {
        None
    };
    let declined =
        if let PaymentEvent::Declined { reason, .. } = &c.event { Some(truncate_reason(reason)) } else { None };
    online.new_details(c.intent.as_deref(), page, declined)
}

/// Stores the new details of a report, and adds a history step for a decline.
fn record_details(state: &mut State, cx: &mut Context, actor: Actor, c: &ReportPayment) {
    let Some(online) = state.order(c.order).and_then(|o| o.online()) else { return };
    let Some(details) = new_details(online, c) else { return };
    let declined = details.declined.clone();
    change(state, cx, c.order, |order, now_ms| {
        if let Some(online) = order.online_mut() {
            online.apply_details(details);
        }
        if let Some(reason) = declined {
            add_step(order, now_ms, actor, OrderStep::Declined(reason));
        }
    });
}

impl State {
    /// Whether a report would change nothing, now or later, so that it need not be written to the Raft log. A lagging
    /// node may wrongly return false, but never wrongly true, because a redundant report never becomes relevant again.
    pub fn is_redundant_report(&self, report: &Command) -> bool {
        if let Command::ReportPayment(c) = report {
            self.is_redundant_payment_report(c)
        } else if let Command::ReportRefund(c) = report {
            refunds::reports::is_redundant(self, c)
        } else {
            false
        }
    }

    fn is_redundant_payment_report(&self, c: &ReportPayment) -> bool {
        let Some(order) = self.order(c.order).filter(|o| o.organization == c.organization) else {
            return false;
        };
        let Some(online) = order.online() else { return false };
        let (input, _) = input_from_report(order, c);
        // Places can be taken or freed before the report is applied, so check both cases.
        let steps = [false, true].map(|free| transition(online.state(), input, free));
        steps == [None, None]
            && new_details(online, c).is_none()
            && (c.intent.is_none() || c.intent.as_deref() == online.intent())
    }

    /// Whether a running task is already asking the provider for the result that `report` carries. The task will report
    /// that result itself, which makes `report` redundant.
    pub fn is_report_in_flight(&self, report: &Command) -> bool {
        if let Command::ReportPayment(c) = report {
            let state = self.order(c.order).and_then(|o| o.online()).map(OnlinePayment::state);
            matches!(
                (state, &c.event),
                (Some(OnlineState::Creating), PaymentEvent::Created { .. })
                    | (Some(OnlineState::Capturing), PaymentEvent::Captured { .. })
                    | (Some(OnlineState::Lapsing | OnlineState::Voiding), PaymentEvent::Cancelled { .. })
            )
        } else if let Command::ReportRefund(c) = report {
            let refund = self.paid_order(c.order).and_then(|o| o.refund(c.refund));
            let pending = refund.is_some_and(|r| r.state == RefundState::Pending && r.attempt == c.attempt);
            pending && !matches!(c.event, RefundEvent::Failed { .. })
        } else {
            false
        }
    }
}

fn truncate_reason(text: &str) -> Box<str> {
    text.chars().take(limits::REASON_CHARS_MAX).collect()
}

/// Applies an input that is not a report from the provider, such as a timeout or a decision by staff.
pub(crate) fn apply_input(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    id: OrderId,
    input: PaymentInput,
    reason: Option<&str>,
) {
    let total = state.order(id).map(|order| order.due().amount);
    let captured = total.filter(|_| input == PaymentInput::Captured);
    apply_transition(state, cx, actor, id, input, captured, reason);
}

fn apply_transition(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    id: OrderId,
    input: PaymentInput,
    captured: Option<i64>,
    reason: Option<&str>,
) {
    let Some(order) = state.order(id).cloned() else { return };
    let Some(online) = order.online() else { return };
    let free = online.state() == OnlineState::Lapsing && ownership::can_retake_places(state, &order);
    let Some(step) = transition(online.state(), input, free) else { return };
    let was_authorised = online.state() == OnlineState::Capturing
        || matches!(input, PaymentInput::Authorised | PaymentInput::WrongAmount { .. });

    if let Some(task) = online.task() {
        tasks::end(state, cx, task);
    }
    let mut task = |operation| tasks::add(state, cx, order.organization, id, operation);
    let phase = match step.to {
        OnlineState::Creating => Phase::Creating(task(Operation::CreateIntent)),
        OnlineState::Awaiting => Phase::Awaiting,
        OnlineState::Capturing => Phase::Capturing(task(Operation::Capture)),
        OnlineState::Captured => Phase::Captured(captured.unwrap_or(0)),
        OnlineState::Lapsing => Phase::Lapsing(task(Operation::Settle)),
        OnlineState::Voiding => Phase::Voiding(task(Operation::Void)),
        OnlineState::Voided => Phase::Voided,
    };
    let after = step.order_after(order.state);
    let gets_page = online.state() == OnlineState::Creating && phase == Phase::Awaiting;
    let time_ms =
        (gets_page && state.follows(rules_version::TIME_FROM_PAGE)).then(|| payment_time_ms(state, &order.parts));
    set_order_state(state, cx, &order, step.places, after, |order, now_ms| {
        if let Some(online) = order.online_mut() {
            online.enter(phase);
            online.pays_until_ms = online.pays_until_ms.max(time_ms.map_or(0, |time_ms| now_ms + time_ms));
        }
        for history_step in history_steps(input, step, reason) {
            add_step(order, now_ms, actor, history_step);
        }
    });
    if step.refund {
        let reason = if matches!(input, PaymentInput::WrongAmount { .. }) {
            "another amount was paid than was asked for"
        } else if after == OrderState::Cancelled {
            "the order had been given up when the payment came"
        } else {
            "the places were gone when the payment came"
        };
        refunds::refund_unfulfilled(state, cx, actor, id, reason);
    } else if was_authorised && after == OrderState::Failed {
        messages::orders::notify_buyer(state, cx, id, MessageKind::PaymentFailed(id));
    }
}

/// Applies `places` to an order's places and sets the order's state to `after`. If that is `Paid`, also issues the
/// tickets or the gift voucher.
pub(crate) fn set_order_state(
    state: &mut State,
    cx: &mut Context,
    order: &Order,
    places: PlacesAction,
    after: OrderState,
    edit: impl FnOnce(&mut Order, u64),
) {
    if let Some(exchange_order) = order.exchange_order.as_ref().filter(|_| order.state == OrderState::Pending) {
        if after == OrderState::Paid {
            return exchange_order::complete(state, cx, order, edit);
        } else if after == OrderState::Failed {
            exchange_order::report_failure(state, cx, exchange_order.order);
        }
    }
    let id = order.id;
    let serials = move_places(state, cx, order, places);
    let issued = (after == OrderState::Paid).then(|| tickets::issue(cx, &order.parts));
    let keeps_block_origin = after == OrderState::Paid && state.follows(rules_version::BLOCK_RETURNS);
    change(state, cx, id, |order, now_ms| {
        order.state = after;
        for (part, serial) in order.parts.iter_mut().zip(serials.into_iter().flatten()) {
            part.serial = serial;
        }
        if after != OrderState::Pending && !keeps_block_origin {
            // The places are back in their block, or were sold under a rules version that never returns sold places to
            // a block.
            order.parts.iter_mut().for_each(|part| part.from_block = None);
        }
        if let Some(tickets) = issued {
            order.tickets = tickets;
        }
        edit(order, now_ms);
    });
    if matches!(after, OrderState::Failed | OrderState::Cancelled) {
        allowances::order_ended(state, cx, order);
    }
    if places == PlacesAction::Release {
        offers::order_ended(state, cx, order);
    }
    let Some(order) = state.order(id).filter(|_| after == OrderState::Paid).cloned() else { return };
    cx.changes.push(Change::OrderPaid(id));
    inviting::order_paid(state, cx, id);
    shop::deliver(state, cx, &order);
    messages::orders::notify_paid(state, cx, &order);
    refunds::showtime::rewind_for_late_payment(state, cx, id, order.each_showtime());
    if !order.gifts().is_empty() {
        // Charge the gift vouchers now: they are no longer reserved, and this command may pay another order with them.
        order_postings::post_order(state, cx, id, None);
    }
}

/// Applies the action to the inventory. Returns the new serial numbers of the parts if the places were retaken.
fn move_places(state: &mut State, cx: &mut Context, order: &Order, places: PlacesAction) -> Option<Vec<u64>> {
    match places {
        // The payment's state determines whether the places have a deadline, so there is nothing to change here.
        PlacesAction::Unchanged | PlacesAction::Pin => {}
        PlacesAction::Release => ownership::release_places(state, cx, order),
        PlacesAction::Retake => return Some(ownership::retake_places(state, cx, order)),
        PlacesAction::Sell => ownership::sell(state, cx, order, None),
        PlacesAction::RetakeAndSell => {
            let serials = ownership::retake_places(state, cx, order);
            ownership::sell(state, cx, order, Some(&serials));
            return Some(serials);
        }
    }
    None
}

fn history_steps(input: PaymentInput, step: Transition, reason: Option<&str>) -> Vec<OrderStep> {
    let failed = |otherwise: &str| OrderStep::Failed(truncate_reason(reason.unwrap_or(otherwise)));
    let retaken =
        matches!(step.places, PlacesAction::Retake | PlacesAction::RetakeAndSell).then_some(OrderStep::PlacesRetaken);
    let gone = (step.to == OnlineState::Voiding || step.refund).then_some(OrderStep::PlacesGone);
    let ended = step.places == PlacesAction::Release;
    match input {
        PaymentInput::Authorised if step.to == OnlineState::Capturing => {
            retaken.into_iter().chain([OrderStep::Authorised]).collect()
        }
        PaymentInput::Captured if !step.refund => retaken.into_iter().chain([OrderStep::Paid]).collect(),
        PaymentInput::Authorised | PaymentInput::Captured => gone.into_iter().collect(),
        PaymentInput::WrongAmount { .. } => vec![failed("the provider named another amount than was asked for")],
        PaymentInput::Refused | PaymentInput::Cancelled if ended => vec![failed("the payment was cancelled")],
        // A decline has already been recorded with its reason.
        PaymentInput::Created | PaymentInput::Declined | PaymentInput::Refused | PaymentInput::Cancelled => Vec::new(),
        PaymentInput::Outdated => vec![failed("the old tickets changed before the difference was paid")],
        PaymentInput::Lapsed => vec![OrderStep::Lapsed],
        PaymentInput::Abandoned => vec![OrderStep::Cancelled],
    }
}

/// Ends an order whose payment deadline has passed, unless its buyer is still waiting for the provider's page.
pub(crate) fn lapse(state: &mut State, cx: &mut Context, id: OrderId) {
    let Some(order) = state.order(id).cloned() else { return };
    let is_without_page =
        order.online().is_some_and(|online| online.state() == OnlineState::Creating && online.is_extended.is_none());
    if is_without_page && state.follows(rules_version::TIME_FROM_PAGE) {
        let more_ms = (PAGE_WAIT_TIMES - 1) * payment_time_ms(state, &order.parts);
        change(state, cx, id, |order, _| {
            if let Some(online) = order.online_mut() {
                (online.pays_until_ms, online.is_extended) = (online.pays_until_ms + more_ms, Added(Some(())));
            }
        });
    } else if order.awaits_transfer() {
        transfers::end(state, cx, Actor::Node, &order, true);
    } else {
        apply_input(state, cx, Actor::Node, id, PaymentInput::Lapsed, None);
    }
}

/// Cancels an order: an unpaid order ends, and a paid one is refunded.
pub(crate) fn cancel(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CancelOrder,
) -> Result<Arc<Order>, Rejection> {
    let order = refunds::find(state, c.order, c.organization)?;
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let order = refunds::find(state, c.order, c.organization)?;
    match order.state {
        OrderState::Pending if order.lapses_at_ms().is_none() => {
            return Err(Conflict::OrderBeingPaid.into());
        }
        OrderState::Pending if order.awaits_transfer() => transfers::end(state, cx, actor, &order, false),
        OrderState::Pending => apply_input(state, cx, actor, c.order, PaymentInput::Abandoned, None),
        // Only a donation, a gift voucher or a used extra is left, and cancelling twice must not refund those.
        OrderState::PartlyRefunded if order.place_state().is_none() && !order.parts.is_empty() => {}
        OrderState::Paid | OrderState::PartlyRefunded => return refunds::cancel(state, cx, actor, c),
        // The order has already ended, which is what the caller wanted.
        OrderState::Refunded | OrderState::Cancelled | OrderState::Failed => {}
    }
    reply(state, c.order)
}
