//! Removing showtimes and seating plans that nobody has anything to do with. Whatever follows a showtime forgets it here.
//! Deliberately not here: what was sold of an example, which goes with it (see `example`).

use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::change::Change;
use crate::command::{DeletePlan, DeleteShowtime};
use crate::holds::expire_due;
use crate::ids::{PlanId, ShowtimeId};
use crate::plan::Plan;
use crate::prices::PricesId;
use crate::queues::forgetting;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::rounds::timetable;
use crate::state::{Context, State};
use crate::{alerts, blocks, example};

pub(crate) fn delete_showtime(state: &mut State, cx: &mut Context, c: &DeleteShowtime) -> Result<(), Rejection> {
    expire_due(state, cx, c.id);
    let showtime = state.catalogue.showtimes.get(&c.id).filter(|showtime| showtime.organization == c.organization);
    let showtime = showtime.cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    example::removing::clear_at_once(state, cx, &showtime)?;
    if let Some(why) = in_the_way(state, c.id) {
        return Err(why.into());
    }
    take_out(state, cx, &showtime);
    Ok(())
}

/// Why a showtime cannot be removed: somebody has to do with it, or had.
fn in_the_way(state: &State, id: ShowtimeId) -> Option<Conflict> {
    if state.orders_of_showtime(id).next().is_some() {
        return Some(Conflict::ShowtimeHasOrders);
    }
    if state.active_holds(id).next().is_some() {
        return Some(Conflict::ShowtimeHasHolds);
    }
    let was_waited_for = state.waitlists.of_showtime(id, None).next().is_some();
    was_waited_for.then_some(Conflict::ShowtimeHasWaitlist)
}

/// Takes a showtime out of which nothing is held or sold, and nobody waits for it. Holds of it that have ended are forgotten soon.
pub(crate) fn take_out(state: &mut State, cx: &mut Context, showtime: &Showtime) {
    let id = showtime.id;
    blocks::showtime_deleted(state, cx, id);
    let all = PricesId { showtime: id, number: 0 }..=PricesId { showtime: id, number: u32::MAX };
    let prices: Vec<PricesId> = state.catalogue.old_prices.range(all).map(|(prices, _)| *prices).collect();
    for prices in prices {
        state.catalogue.old_prices.remove(&mut cx.journal, prices);
    }
    timetable::showtime_deleted(state, cx, id);

    forgetting::showtime_deleted(state, cx, id);
    state.extra_dates.forget_showtime(&mut cx.journal, id);
    state.waitlists.forget_showtime(&mut cx.journal, id);
    state.inventories.close(&mut cx.journal, id);
    state.catalogue.showtimes.remove(&mut cx.journal, id);
    timetable::follow(state, showtime.organization);
    // Those who asked to be told of its sale are forgotten with the next ticks.
    alerts::follow(state, id);
    cx.changes.push(Change::ShowtimeDeleted(id));
    // Whoever finds events finds this one by other dates.
    cx.changes.push(Change::EventChanged(showtime.event));
}

pub(crate) fn delete_plan(state: &mut State, cx: &mut Context, c: &DeletePlan) -> Result<(), Rejection> {
    let plan = state.catalogue.plans.get(&c.id).filter(|plan| plan.organization == c.organization);
    let plan = plan.cloned().ok_or(Rejection::NotFound(Thing::Plan))?;
    if has_showtimes(state, &plan) {
        return Err(Conflict::PlanHasShowtimes.into());
    }
    if state.has_orders_on(c.id) {
        return Err(Conflict::PlanHasOrders.into());
    }
    take_plan_out(state, cx, &plan);
    Ok(())
}

fn has_showtimes(state: &State, plan: &Plan) -> bool {
    let all = state.showtimes_by_start(Some(plan.organization), (0, ShowtimeId(0)), u64::MAX);
    all.into_iter().any(|showtime| showtime.details.plan == plan.id)
}

/// Whether nothing is on a plan, and nobody needs it to say which seats they had.
pub(crate) fn is_unused(state: &State, plan: &Plan) -> bool {
    !state.has_orders_on(plan.id) && !has_showtimes(state, plan)
}

pub(crate) fn take_plan_out(state: &mut State, cx: &mut Context, plan: &Arc<Plan>) {
    let id: PlanId = plan.id;
    state.inventories.forget_plan(id);
    state.catalogue.plans.remove(&mut cx.journal, id);
    cx.changes.push(Change::PlanDeleted(id));
}
