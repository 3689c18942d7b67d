//! An example is taken out with whatever was done with it: a bounded number of orders, holds and people on waitlists with each tick.
//! Money that the payment provider took is given back first, and the order stays until it says so.
//!
//! What belongs to something else stays: an order that is also for another event, a date of one in the example's venue, and what
//! those need.

use std::sync::Arc;

use crate::books::ledger;
use crate::catalogue::{EventDetails, EventState, Showtime, deleting, events, venues};
use crate::change::Change;
use crate::command::{Actor, DeleteEvent, DeleteVenue, RemoveExample, UpdateEvent};
use crate::example::{Example, ExampleId, Removing};
use crate::holds::{self, HoldState};
use crate::ids::{EntryId, HoldId, MailId, RefundId};
use crate::inventory::PlaceState;
use crate::orders::tickets::nth;
use crate::orders::{Order, Ticket, owning};
use crate::payments::{Input, OnlineState, reports};
use crate::plan::Plan;
use crate::refunds::{self, RefundState};
use crate::rejection::{Conflict, Rejection};
use crate::state::{Context, State};
use crate::waitlist::{EntryState, joining};
use crate::{Added, letters, limits, orders};

/// What staff read at the provider and in the outbox.
const WHY: &str = "the example is removed";

/// Has the example removed; nobody can buy anything of it from now on.
pub(crate) fn begin(state: &mut State, cx: &mut Context, actor: Actor, c: &RemoveExample) -> Result<(), Rejection> {
    let example = state.example(c.organization).cloned();
    let example = example.ok_or(Conflict::NoExample)?;
    if example.removing.is_some() {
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
        // It is taken out whether that is refused or not.
        drop(events::update(state, cx, &update));
    }
    let removing = Removing { by: actor, next_ms: cx.now_ms };
    state.examples.all.update(&mut cx.journal, ExampleId(c.organization), |example| example.removing = Some(removing));
    Ok(())
}

/// When the removal of an example goes on, in ms.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.examples.all.iter().filter_map(|(_, example)| example.removing).map(|removing| removing.next_ms).min()
}

/// Goes on with one that is due.
pub(crate) fn go_on(state: &mut State, cx: &mut Context) {
    let due = |example: &Example| example.removing.filter(|removing| removing.next_ms <= cx.now_ms);
    let next = state.examples.all.iter().find_map(|(id, example)| Some((*id, example.clone(), due(example)?)));
    let Some((id, example, Removing { by, .. })) = next else { return };
    let mut sweep = Sweep { example: &example, by, left: limits::EXAMPLE_REMOVED_PER_TICK_MAX, done: 0, waits: false };
    if sweep.run(state, cx) {
        state.examples.all.remove(&mut cx.journal, id);
        return;
    }
    // If all that it came across waits, there is no use in going on at once.
    let pause_ms = if sweep.left == 0 && sweep.done > 0 { 0 } else { limits::EXAMPLE_LOOKED_AT_EACH_MS };
    let removing = Removing { by, next_ms: cx.now_ms + pause_ms };
    state.examples.all.update(&mut cx.journal, id, |example| example.removing = Some(removing));
}

/// Clears a showtime of an example, so that it can be removed by itself; of another nothing is done. Refused if that is too much
/// for one command, or cannot be done at once.
pub(crate) fn clear_at_once(state: &mut State, cx: &mut Context, showtime: &Showtime) -> Result<(), Rejection> {
    let example = state.example(showtime.organization).filter(|example| example.events.contains(&showtime.event));
    let Some(example) = example.cloned() else { return Ok(()) };
    let most = limits::EXAMPLE_REMOVED_PER_TICK_MAX;
    let holds = state.active_holds(showtime.id).take(most).count();
    let waiting = state.waitlists.of_showtime(showtime.id, None).take(most).count();
    let orders = || state.orders_of_showtime(showtime.id).take(most);
    let can_go = orders().all(|order| example.has(state, order) && is_settled(order));
    if orders().count() + holds + waiting >= most || !can_go {
        return Err(Conflict::ExampleShowtimeTooLarge.into());
    }
    let mut sweep = Sweep { example: &example, by: Actor::Node, left: usize::MAX, done: 0, waits: false };
    sweep.clear(state, cx, showtime);
    Ok(())
}

/// One tick's part of the removal.
struct Sweep<'a> {
    example: &'a Example,
    /// Who asked for it.
    by: Actor,
    /// So much may still be looked at.
    left: usize,
    /// So much was removed.
    done: usize,
    /// The payment provider has something to do first.
    waits: bool,
}

impl Sweep<'_> {
    /// Removes what it can; returns whether nothing is left to do.
    fn run(&mut self, state: &mut State, cx: &mut Context) -> bool {
        let organization = self.example.organization;
        for id in &self.example.events {
            let showtimes: Vec<Arc<Showtime>> = state.showtimes_of(*id).take(self.left).cloned().collect();
            for showtime in showtimes {
                if self.left == 0 {
                    return false;
                }
                self.left -= 1;
                if self.clear(state, cx, &showtime) {
                    deleting::take_out(state, cx, &showtime);
                    self.done += 1;
                }
            }
            if state.event(*id).is_some() && state.showtimes_of(*id).next().is_none() {
                drop(events::delete(state, cx, &DeleteEvent { organization, id: *id }));
            }
        }
        if self.left == 0 || self.waits {
            return false;
        }
        let venue = self.example.venue;
        let plans = state.plans().filter(|plan| plan.venue == venue);
        let unused: Vec<Arc<Plan>> = plans.filter(|plan| deleting::is_unused(state, plan)).cloned().collect();
        for plan in &unused {
            deleting::take_plan_out(state, cx, plan);
        }
        // Refused if something else is on there.
        drop(venues::delete(state, cx, &DeleteVenue { organization, id: venue }));
        true
    }

    /// Removes whatever people have to do with a showtime; returns whether nothing is left.
    fn clear(&mut self, state: &mut State, cx: &mut Context, showtime: &Showtime) -> bool {
        let id = showtime.id;
        let waiting: Vec<EntryId> = state.waitlists.of_showtime(id, None).map(|e| e.id).take(self.left).collect();
        for entry in waiting {
            if let Some(EntryState::Offered(hold)) = state.waitlists.entry(entry).map(|entry| entry.state) {
                release(state, cx, hold);
            }
            joining::forget(state, cx, entry);
            self.count();
        }
        let orders: Vec<Arc<Order>> = state.orders_of_showtime(id).take(self.left).cloned().collect();
        let mut is_clear = true;
        for order in orders {
            if !self.example.has(state, &order) {
                (self.left, is_clear) = (self.left - 1, false);
            } else if is_settled(&order) {
                forget(state, cx, &order);
                self.count();
            } else {
                give_back(state, cx, self.by, &order);
                (self.left, self.waits, is_clear) = (self.left - 1, true, false);
            }
        }
        let holds: Vec<HoldId> = state.active_holds(id).take(self.left).collect();
        for hold in holds {
            release(state, cx, hold);
            self.count();
        }
        is_clear && self.left > 0
    }

    fn count(&mut self) {
        (self.left, self.done) = (self.left - 1, self.done + 1);
    }
}

fn release(state: &mut State, cx: &mut Context, hold: HoldId) {
    holds::end(state, cx, hold, HoldState::Released);
    cx.changes.push(Change::HoldReleased(hold));
}

/// Whether nobody has anything to do about an order, and no money of anybody is left here. What was paid in cash was none.
fn is_settled(order: &Order) -> bool {
    let Some(online) = order.online() else { return true };
    matches!(online.state(), OnlineState::Captured | OnlineState::Voided)
        && order.received() == order.given_back()
        && order.refunds.iter().all(|refund| refund.state == RefundState::Done && refund.task.is_none())
}

/// Has the payment provider cancel a payment, or give all of it back.
fn give_back(state: &mut State, cx: &mut Context, by: Actor, order: &Arc<Order>) {
    if order.lapses_at_ms().is_some() {
        return reports::take(state, cx, by, order.id, Input::GivenUp, None);
    }
    if state.refunds_pending(order.organization) as usize >= limits::REFUNDS_UNDER_WAY_MAX {
        return;
    }
    if order.owns() == Some(PlaceState::Sold) {
        let tickets: Vec<Ticket> = order.tickets.iter().filter(|ticket| ticket.is_valid()).cloned().collect();
        let refund = RefundId(nth(cx.now_ms, cx.at, cx.refunds_made));
        cx.refunds_made += 1;
        refunds::carry_out(state, cx, by, (order, &tickets), (refund, false, WHY), None);
    } else if order.received() > order.given_back() {
        // Fees that were kept.
        refunds::all_back(state, cx, by, order.id, WHY);
    }
}

/// Takes an order out, with its tickets and e-mails; its places are free.
fn forget(state: &mut State, cx: &mut Context, order: &Arc<Order>) {
    if order.owns() == Some(PlaceState::Sold) {
        let mut parts = order.parts.clone();
        for ticket in order.tickets.iter().filter(|ticket| ticket.is_valid()) {
            refunds::free(state, cx, &mut parts, ticket);
        }
        owning::give_uses_back(state, cx, order);
    }
    let mails: Vec<MailId> = state.mails_of(order.id).map(|mail| mail.id).collect();
    for mail in mails {
        letters::remove(state, cx, mail);
    }

    ledger::forget(state, cx, order.id);
    orders::remove(state, cx, order.id);
}
