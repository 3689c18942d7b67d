//! Deleting unused showtimes and seating plans, including the data that other modules keep about a showtime. The orders
//! of example data are removed by `example`.

use std::sync::Arc;

use crate::catalogue::plans::Plan;
use crate::catalogue::prices::PricesId;
use crate::catalogue::{Showtime, blocks, example};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{DeletePlan, DeleteShowtime};
use crate::ids::{PlanId, ShowtimeId};
use crate::messages::mailings::timetable;
use crate::messages::sale_alerts;
use crate::selling::calls;
use crate::selling::holds::expire_due;
use crate::selling::queues::purging;
use crate::state::{Context, State};

pub(crate) fn delete_showtime(state: &mut State, cx: &mut Context, c: &DeleteShowtime) -> Result<(), Rejection> {
    expire_due(state, cx, c.id);
    let showtime = state.catalogue.showtimes.get(&c.id).filter(|showtime| showtime.organization == c.organization);
    let showtime = showtime.cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    example::removal::clear_at_once(state, cx, &showtime)?;
    if let Some(conflict) = deletion_conflict(state, c.id) {
        return Err(conflict.into());
    }
    remove_showtime(state, cx, &showtime);
    Ok(())
}

/// The reason why a showtime cannot be deleted, if any: it has orders, a package, active holds or waitlist entries.
fn deletion_conflict(state: &State, id: ShowtimeId) -> Option<Conflict> {
    if state.count_orders(id) > 0 {
        return Some(Conflict::ShowtimeHasOrders);
    }
    if state.packages_with(id).next().is_some() {
        return Some(Conflict::ShowtimeInPackage);
    }
    if state.active_holds(id).next().is_some() {
        return Some(Conflict::ShowtimeHasHolds);
    }
    let has_waitlist_entries = state.waitlists.of_showtime(id, None).next().is_some();
    has_waitlist_entries.then_some(Conflict::ShowtimeHasWaitlist)
}

/// Removes a showtime that has no orders, active holds or waitlist entries. Its ended holds are purged soon afterwards.
pub(crate) fn remove_showtime(state: &mut State, cx: &mut Context, showtime: &Showtime) {
    let id = showtime.id;
    blocks::on_showtime_deleted(state, cx, id);
    calls::on_showtime_deleted(state, cx, id);
    let all = PricesId { showtime: id, number: 0 }..=PricesId { showtime: id, number: u32::MAX };
    let prices: Vec<PricesId> = state.catalogue.old_prices.range(all).map(|(prices, _)| *prices).collect();
    for prices in prices {
        state.catalogue.old_prices.remove(&mut cx.journal, prices);
    }
    timetable::showtime_deleted(state, cx, id);

    purging::showtime_deleted(state, cx, id);
    state.extra_dates.remove_showtime(&mut cx.journal, id);
    state.waitlists.remove_showtime(&mut cx.journal, id);
    state.inventories.remove(&mut cx.journal, id);
    state.catalogue.showtimes.remove(&mut cx.journal, id);
    timetable::refresh_due(state, showtime.organization);
    // The showtime's sale alerts become due at once, and the next ticks drop them without sending anything.
    sale_alerts::reschedule(state, id);
    cx.changes.push(Change::ShowtimeDeleted(id));
    // The search index has to update the event's dates.
    cx.changes.push(Change::EventChanged(showtime.event));
}

pub(crate) fn delete_plan(state: &mut State, cx: &mut Context, c: &DeletePlan) -> Result<(), Rejection> {
    let plan = state.catalogue.plans.get(&c.id).filter(|plan| plan.organization == c.organization);
    let plan = plan.cloned().ok_or(Rejection::NotFound(Resource::Plan))?;
    if has_showtimes(state, &plan) {
        return Err(Conflict::PlanHasShowtimes.into());
    }
    if state.has_orders_on(c.id) {
        return Err(Conflict::PlanHasOrders.into());
    }
    remove_plan(state, cx, &plan);
    Ok(())
}

fn has_showtimes(state: &State, plan: &Plan) -> bool {
    state.showtimes_on(plan.id).next().is_some()
}

/// Whether no showtime uses the plan, and no order refers to its seats.
pub(crate) fn is_unused(state: &State, plan: &Plan) -> bool {
    !state.has_orders_on(plan.id) && !has_showtimes(state, plan)
}

pub(crate) fn remove_plan(state: &mut State, cx: &mut Context, plan: &Arc<Plan>) {
    let id: PlanId = plan.id;
    state.inventories.remove_plan(id);
    state.catalogue.plans.remove(&mut cx.journal, id);
    cx.changes.push(Change::PlanDeleted(id));
}
