//! What a command's sales mean for the returned tickets. It runs after every command, so no rule can forget it.
//!
//! A showtime repays only as many sellers as it has gained sold places. If somebody has merely moved onto a returned
//! place, the return passes to the place that they have left.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{buying, find_ticket, notify_once, take_back};
use crate::command::Actor;
use crate::command::change::Change;
use crate::finance::refunds::{Fees, NewRefund, RefundCause, record_refund};
use crate::ids::{OrderId, RefundId, ShowtimeId, TicketId};
use crate::messages::{self, MessageKind};
use crate::rules_version;
use crate::selling::orders::tickets::derive_id;
use crate::selling::orders::{Order, Ticket, TicketPlace, change, reseating};
use crate::state::{Context, State};

/// Places that a command has sold or freed at a showtime with returned tickets.
pub(crate) struct PlaceMove {
    pub(crate) showtime: ShowtimeId,
    pub(crate) place: TicketPlace,
    pub(crate) count: u32,
    pub(crate) is_sold: bool,
    /// Whether they were sold before.
    pub(crate) is_vacated: bool,
}

type Returned = (Arc<Order>, Ticket);

/// Repays the sellers of the places that the command has sold, and gives freed places to sellers who want them back.
pub(crate) fn settle(state: &mut State, cx: &mut Context) {
    let mut freed: BTreeMap<_, usize> = BTreeMap::new();
    let mut gains: BTreeMap<ShowtimeId, BTreeMap<TicketPlace, i64>> = BTreeMap::new();
    for PlaceMove { showtime, place, count, is_sold, is_vacated } in std::mem::take(&mut cx.resale_moves) {
        if !is_sold {
            *freed.entry((showtime, place)).or_default() += count as usize;
        }
        let sign = i64::from(is_sold) - i64::from(is_vacated && state.follows(rules_version::NET_RESALE));
        *gains.entry(showtime).or_default().entry(place).or_default() += sign * i64::from(count);
    }
    for ((showtime, place), count) in freed {
        for id in state.returns().with_place(showtime, place, true).take(count).collect::<Vec<_>>() {
            give_to_seller(state, cx, id);
        }
    }
    let mut resold: BTreeMap<OrderId, Vec<Ticket>> = BTreeMap::new();
    for (showtime, gains) in gains {
        let mut taken = taken_returns(state, showtime, &gains);
        pass_on(state, cx, showtime, &gains, &mut taken);
        for (order, ticket) in sold_for_enough(state, cx, showtime, taken) {
            resold.entry(order.id).or_default().push(ticket);
        }
    }
    for (order, tickets) in resold {
        repay(state, cx, order, &tickets);
    }
}

fn as_count(gain: i64) -> usize {
    usize::try_from(gain).unwrap_or(0)
}

fn taken_returns(state: &State, showtime: ShowtimeId, gains: &BTreeMap<TicketPlace, i64>) -> Vec<Returned> {
    let first = |(place, gain): (&_, &i64)| state.returns().with_place(showtime, *place, false).take(as_count(*gain));
    gains.iter().flat_map(first).filter_map(|id| find_ticket(state, id)).collect()
}

fn give_to_seller(state: &mut State, cx: &mut Context, id: TicketId) {
    if let Some((order, ticket)) = find_ticket(state, id)
        && take_back(state, cx, Actor::Node, &order, &ticket)
    {
        notify_once(state, cx, order.id, MessageKind::Tickets(order.id));
    }
}

/// Takes the latest of the returns that exceed the showtime's gain out of `taken`, and moves each to a vacated place,
/// if possible in the same tier.
fn pass_on(
    state: &mut State,
    cx: &mut Context,
    id: ShowtimeId,
    gains: &BTreeMap<TicketPlace, i64>,
    taken: &mut Vec<Returned>,
) {
    let gain = as_count(gains.values().sum());
    let found = state.showtime(id).filter(|_| taken.len() > gain).cloned();
    let Some((showtime, plan)) = found.zip(state.inventory(id).map(|inventory| inventory.plan().clone())) else {
        return;
    };
    let tier = |place| Some(showtime.tier_of(plan.category_of(place)?)?.0);
    let mut vacated: Vec<_> =
        gains.iter().flat_map(|(place, gain)| std::iter::repeat_n(*place, as_count(-gain))).collect();
    taken.sort_by_key(|(_, ticket)| ticket.resale.as_ref().map(|resale| (resale.is_wanted_back, resale.index)));
    let mut passed = taken.split_off(gain);
    passed.sort_by_cached_key(|(_, ticket)| vacated.iter().all(|place| tier(*place) != tier(ticket.place)));
    for (order, ticket) in passed {
        let alike = vacated.iter().position(|place| tier(*place) == tier(ticket.place));
        let Some(at) = alike.or((!vacated.is_empty()).then_some(0)) else { break };
        let to = vacated.remove(at);
        change(state, cx, order.id, |order, now_ms| {
            reseating::apply_move(order, now_ms, Actor::Node, &plan, ticket.id, to);
        });
        if ticket.resale.as_ref().is_some_and(|resale| resale.is_wanted_back) {
            give_to_seller(state, cx, ticket.id);
        }
    }
}

/// Leaves out the returns in an area for which this command's tickets cost too little. Their order was placed before
/// the return, so it has one of the organization's own places.
fn sold_for_enough(state: &State, cx: &Context, showtime: ShowtimeId, mut taken: Vec<Returned>) -> Vec<Returned> {
    let lowest = |(order, ticket): &Returned| {
        buying::lowest_price(state, order, ticket).filter(|_| matches!(ticket.place, TicketPlace::Area(_)))
    };
    if taken.iter().all(|one| lowest(one).is_none()) {
        return taken;
    }
    let [first, end] = [0, cx.tickets_created].map(|nth| TicketId(derive_id(cx.now_ms, cx.at, nth)));
    let changed = cx.changes.iter().filter_map(|one| if let Change::OrderChanged(id) = one { Some(*id) } else { None });
    let mut sold: Vec<(TicketPlace, i64)> = Vec::new();
    for order in changed.collect::<BTreeSet<_>>().into_iter().filter_map(|id| state.order_in_memory(id)) {
        let issued = order.valid_tickets_at(showtime).filter(|ticket| (first..end).contains(&ticket.id));
        sold.extend(issued.filter_map(|one| one.line(order).map(|line| (one.place, line.price - line.discount))));
    }
    sold.sort_unstable();
    taken.retain(|one| {
        lowest(one).is_none_or(|lowest| {
            let enough = sold.iter().position(|(place, price)| *place == one.1.place && *price >= lowest);
            enough.map(|at| sold.remove(at)).is_some()
        })
    });
    taken
}

fn repay(state: &mut State, cx: &mut Context, order: OrderId, tickets: &[Ticket]) {
    let Some(order) = state.order(order).cloned() else { return };
    let id = RefundId(derive_id(cx.now_ms, cx.at, cx.refunds_created));
    cx.refunds_created += 1;
    // A payment can still arrive after the showtime was called off, and its seller then gets the fees back too.
    let fees = if state.follows(rules_version::NET_RESALE) { Fees::KeptByRule } else { Fees::Kept };
    record_refund(state, cx, Actor::Node, &order, tickets, NewRefund { id, fees, reason: "", lines: None }, None);
    change(state, cx, order.id, |order, _| {
        for refund in order.refunds.iter_mut().filter(|refund| refund.id == id) {
            *refund.cause = Some(RefundCause::Resale);
        }
    });
    messages::orders::notify_buyer(state, cx, order.id, MessageKind::RefundByGiftOrBank(order.id, id));
}
