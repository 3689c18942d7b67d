//! Removes example data and everything that was added to it, a bounded number of orders, holds and waitlist entries per
//! tick. Money that the payment provider took is refunded first, and the order stays until the provider confirms the
//! refund.
//!
//! Records that also belong to something else are kept, with whatever they depend on: an order that includes another
//! event, and another event's showtime in the example venue.

use std::sync::Arc;

use crate::catalogue::example::{Example, ExampleId, ExampleRemoval};
use crate::catalogue::plans::Plan;
use crate::catalogue::{EventDetails, EventState, Showtime, deletion, events, venues};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, DeleteEvent, DeleteVenue, RemoveExample, UpdateEvent};
use crate::finance::books::ledger;
use crate::finance::payments::{OnlinePayment, OnlineState, PaymentInput, reports};
use crate::finance::refunds::{self, Fees, NewRefund, Refund, RefundState};
use crate::ids::{EntryId, HoldId, MessageId, RefundId};
use crate::selling::holds::{self, HoldState};
use crate::selling::inventory::PlaceState;
use crate::selling::orders::tickets::derive_id;
use crate::selling::orders::{self, Order, OrderState, Ticket, ownership};
use crate::selling::waitlist::{EntryState, joining};
use crate::state::{Context, State};
use crate::{Added, limits, messages};

/// The refund reason, which staff see at the provider and in the outbox.
const REFUND_REASON: &str = "the example is removed";

/// Starts the removal. The events are archived at once, so that nothing more can be bought.
pub(crate) fn begin(state: &mut State, cx: &mut Context, actor: Actor, c: &RemoveExample) -> Result<(), Rejection> {
    let example = state.example(c.organization).cloned();
    let example = example.ok_or(Conflict::NoExample)?;
    if example.removal.is_some() {
        return Ok(());
    }
    for id in &example.events {
        let Some(event) = state.event(*id).cloned() else { continue };
        let details = EventDetails { state: EventState::Archived, ..event.details.clone() };
        let update = UpdateEvent {
            organization: c.organization,
            id: *id,
            expected: event.version,
            details,
            intervals: Added(None),
        };
        // The event is removed later even if archiving it is rejected.
        drop(events::update(state, cx, &update));
    }
    let removal = ExampleRemoval { by: actor, next_ms: cx.now_ms };
    state.examples.all.update(&mut cx.journal, ExampleId(c.organization), |example| example.removal = Some(removal));
    Ok(())
}

/// When the next batch of any removal is due.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.examples.all.iter().filter_map(|(_, example)| example.removal).map(|removal| removal.next_ms).min()
}

/// Runs the next batch of one removal that is due.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = |example: &Example| example.removal.filter(|removal| removal.next_ms <= cx.now_ms);
    let next = state.examples.all.iter().find_map(|(id, example)| Some((*id, example.clone(), due(example)?)));
    let Some((id, example, ExampleRemoval { by, .. })) = next else { return };
    let mut sweep = Sweep {
        example: &example,
        by,
        budget: limits::EXAMPLE_REMOVED_PER_TICK_MAX,
        removed: 0,
        awaits_provider: false,
    };
    if sweep.run(state, cx) {
        state.examples.all.remove(&mut cx.journal, id);
        return;
    }
    // Continue at once only if this batch used its whole budget and made progress.
    let pause_ms = if sweep.budget == 0 && sweep.removed > 0 { 0 } else { limits::EXAMPLE_POLL_INTERVAL_MS };
    let removal = ExampleRemoval { by, next_ms: cx.now_ms + pause_ms };
    state.examples.all.update(&mut cx.journal, id, |example| example.removal = Some(removal));
}

/// Removes the orders, holds and waitlist entries of an example showtime, so that the showtime can be deleted on its
/// own. Does nothing for other showtimes. Fails if there are too many records for one command, or if an order cannot be
/// removed immediately.
pub(crate) fn clear_at_once(state: &mut State, cx: &mut Context, showtime: &Showtime) -> Result<(), Rejection> {
    let example = state.example(showtime.organization).filter(|example| example.events.contains(&showtime.event));
    let Some(example) = example.cloned() else { return Ok(()) };
    let limit = limits::EXAMPLE_REMOVED_PER_TICK_MAX;
    let holds = state.active_holds(showtime.id).take(limit).count();
    let waiting = state.waitlists.of_showtime(showtime.id, None).take(limit).count();
    let orders = || state.orders_of_showtime(showtime.id).take(limit);
    let are_removable = orders().all(|order| example.contains_order(state, order) && is_settled(state, order));
    if orders().count() + holds + waiting >= limit || !are_removable {
        return Err(Conflict::ExampleShowtimeTooLarge.into());
    }
    let mut sweep =
        Sweep { example: &example, by: Actor::Node, budget: usize::MAX, removed: 0, awaits_provider: false };
    sweep.clear(state, cx, showtime);
    Ok(())
}

/// One tick's batch of the removal.
struct Sweep<'a> {
    example: &'a Example,
    /// Who requested the removal.
    by: Actor,
    /// How many more records this batch may visit.
    budget: usize,
    /// How many records this batch has removed.
    removed: usize,
    /// Whether an order is waiting for the payment provider.
    awaits_provider: bool,
}

impl Sweep<'_> {
    /// Removes as much as the budget allows. Returns whether the removal is complete.
    fn run(&mut self, state: &mut State, cx: &mut Context) -> bool {
        let organization = self.example.organization;
        for id in &self.example.events {
            let showtimes: Vec<Arc<Showtime>> = state.showtimes_of(*id).take(self.budget).cloned().collect();
            for showtime in showtimes {
                if self.budget == 0 {
                    return false;
                }
                self.budget -= 1;
                if self.clear(state, cx, &showtime) {
                    deletion::remove_showtime(state, cx, &showtime);
                    self.removed += 1;
                }
            }
            if state.event(*id).is_some() && state.showtimes_of(*id).next().is_none() {
                drop(events::delete(state, cx, &DeleteEvent { organization, id: *id }));
            }
        }
        if self.budget == 0 || self.awaits_provider {
            return false;
        }
        let venue = self.example.venue;
        let plans = state.plans().filter(|plan| plan.venue == venue);
        let unused: Vec<Arc<Plan>> = plans.filter(|plan| deletion::is_unused(state, plan)).cloned().collect();
        for plan in &unused {
            deletion::remove_plan(state, cx, plan);
        }
        // If another event still uses the venue, the deletion is rejected and the venue stays.
        drop(venues::delete(state, cx, &DeleteVenue { organization, id: venue }));
        true
    }

    /// Removes a showtime's waitlist entries, orders and holds. Returns whether none are left.
    fn clear(&mut self, state: &mut State, cx: &mut Context, showtime: &Showtime) -> bool {
        let id = showtime.id;
        let waiting: Vec<EntryId> = state.waitlists.of_showtime(id, None).map(|e| e.id).take(self.budget).collect();
        for entry in waiting {
            if let Some(EntryState::Offered(hold)) = state.waitlists.entry(entry).map(|entry| entry.state) {
                release(state, cx, hold);
            }
            joining::remove_entry(state, cx, entry);
            self.count_removed();
        }
        let orders: Vec<Arc<Order>> = state.orders_of_showtime(id).take(self.budget).cloned().collect();
        let mut is_clear = true;
        for order in orders {
            if !self.example.contains_order(state, &order) {
                (self.budget, is_clear) = (self.budget - 1, false);
            } else if is_settled(state, &order) {
                remove_order(state, cx, &order);
                self.count_removed();
            } else {
                cancel_or_refund(state, cx, self.by, &order);
                (self.budget, self.awaits_provider, is_clear) = (self.budget - 1, true, false);
            }
        }
        let holds: Vec<HoldId> = state.active_holds(id).take(self.budget).collect();
        for hold in holds {
            release(state, cx, hold);
            self.count_removed();
        }
        is_clear && self.budget > 0
    }

    fn count_removed(&mut self) {
        (self.budget, self.removed) = (self.budget - 1, self.removed + 1);
    }
}

fn release(state: &mut State, cx: &mut Context, hold: HoldId) {
    holds::end(state, cx, hold, HoldState::Released);
    cx.changes.push(Change::HoldReleased(hold));
}

/// Whether an order has no pending payment or refund, and all money taken online has been refunded. Payments at the
/// desk were not real and need no refund.
fn is_settled(state: &State, order: &Order) -> bool {
    let has_ended = |online: &OnlinePayment| matches!(online.state(), OnlineState::Captured | OnlineState::Voided);
    let has_real_money = order.online().is_some() || order.exchanges().iter().any(|one| one.exchange_order.is_some());
    let is_paid = |refund: &Refund| match order.refunded_payment(refund) {
        Some(_) => refund.state == RefundState::Done && refund.task.is_none(),
        None => true,
    };
    order.online().is_none_or(has_ended)
        && state
            .exchange_orders_of(order.id)
            .all(|exchange_order| exchange_order.state == OrderState::Paid || is_settled(state, exchange_order))
        && (!has_real_money || (order.received() == order.refunded_amount() && order.refunds.iter().all(is_paid)))
}

/// Asks the payment provider to cancel an order's payment, or to refund all of it.
fn cancel_or_refund(state: &mut State, cx: &mut Context, by: Actor, order: &Arc<Order>) {
    if order.lapses_at_ms().is_some() {
        return reports::apply_input(state, cx, by, order.id, PaymentInput::Abandoned, None);
    }
    if state.refunds_pending(order.organization) as usize >= limits::REFUNDS_PENDING_MAX {
        return;
    }
    if order.place_state() == Some(PlaceState::Sold) {
        let tickets: Vec<Ticket> = order.tickets.iter().filter(|ticket| ticket.is_paid_for()).cloned().collect();
        let refund = RefundId(derive_id(cx.now_ms, cx.at, cx.refunds_created));
        cx.refunds_created += 1;
        refunds::start_refund(
            state,
            cx,
            by,
            order,
            &tickets,
            NewRefund { id: refund, fees: Fees::Returned, reason: REFUND_REASON, lines: None },
            None,
        );
    } else if order.received() > order.refunded_amount() {
        // Refund the fees that an earlier refund retained.
        refunds::refund_unfulfilled(state, cx, by, order.id, REFUND_REASON);
    }
}

/// Removes an order with its tickets, messages and postings, and frees its places.
fn remove_order(state: &mut State, cx: &mut Context, order: &Arc<Order>) {
    if order.place_state() == Some(PlaceState::Sold) {
        let mut parts = order.parts.clone();
        for ticket in order.tickets.iter().filter(|ticket| ticket.is_valid()) {
            refunds::release_place(state, cx, &mut parts, ticket);
        }
        ownership::release_voucher_uses(state, cx, order);
    }
    let messages: Vec<MessageId> = state.messages_of_order(order.id).map(|message| message.id).collect();
    for message in messages {
        messages::remove(state, cx, message);
    }

    for exchange_order in state.exchange_orders_of(order.id).cloned().collect::<Vec<_>>() {
        remove_order(state, cx, &exchange_order);
    }
    ledger::remove_order(state, cx, order.id);
    orders::remove(state, cx, order.id);
}
