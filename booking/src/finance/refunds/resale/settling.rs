//! What a command's sales mean for the returned tickets. It runs after every command, so no rule can forget it.
//!
//! A showtime repays only as many sellers as it has gained sold places. If somebody has merely moved onto a returned
//! place, the return passes to the place that they have left. A subscriber can return an evening at any time, so that
//! passes to one of the organization's own free places for as long as there is one like it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{buying, find_ticket, free_count, notify_once, take_back};
use crate::catalogue::plans::{Plan, attribute};
use crate::command::change::Change;
use crate::command::{Actor, RefundOrder};
use crate::finance::refunds::amounts::price_without_fees;
use crate::finance::refunds::{Fees, NewRefund, RefundCause, Selection, record_refund, validate};
use crate::ids::{OrderId, RefundId, ShowtimeId, TicketId};
use crate::messages::{self, MessageKind};
use crate::rules_version;
use crate::selling::orders::tickets::{command_of, derive_id};
use crate::selling::orders::{Order, Ticket, TicketPlace, change, reseating};
use crate::state::{Context, State};

/// Places that a command has sold or freed at a showtime with returned tickets.
#[derive(Clone)]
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
        let mut taken = first_returns(state, showtime, &gains);
        pass_on(state, cx, showtime, &gains, &mut taken);
        if state.follows(rules_version::REAL_RESALES) {
            pass_evenings_on(state, cx, showtime, &mut taken);
        }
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

fn first_returns(state: &State, showtime: ShowtimeId, gains: &BTreeMap<TicketPlace, i64>) -> Vec<Returned> {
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

fn move_return(state: &mut State, cx: &mut Context, plan: &Plan, (order, ticket): (OrderId, &Ticket), to: TicketPlace) {
    change(state, cx, order, |order, now_ms| {
        reseating::apply_move(order, now_ms, Actor::Node, plan, ticket.id, to);
    });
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
        move_return(state, cx, &plan, (order.id, &ticket), vacated.remove(at));
        if ticket.resale.as_ref().is_some_and(|resale| resale.is_wanted_back) {
            give_to_seller(state, cx, ticket.id);
        }
    }
}

/// The nearest free place of the same tier and kind that no return has `claimed`.
fn own_place_like(
    state: &State,
    id: ShowtimeId,
    place: TicketPlace,
    claimed: &BTreeMap<TicketPlace, u32>,
) -> Option<TicketPlace> {
    let (showtime, inventory) = state.showtime(id).zip(state.inventory(id))?;
    let is_own = |place: &TicketPlace| free_count(inventory, *place) > claimed.get(place).copied().unwrap_or(0);
    let TicketPlace::Seat(number) = place else { return Some(place).filter(is_own) };
    let kind = |place| {
        let seat = inventory.plan().seat_at(place)?;
        Some((showtime.tier_of(seat.category)?.0, seat.attributes & (attribute::WHEELCHAIR | attribute::COMPANION)))
    };
    let is_alike = |seat: &u32| kind(TicketPlace::Seat(*seat)) == kind(place) && is_own(&TicketPlace::Seat(*seat));
    inventory.free_seats().filter(is_alike).min_by_key(|seat| seat.abs_diff(number)).map(TicketPlace::Seat)
}

/// Takes the evenings out of `taken` whose buyers could have had another place, and moves each to that place.
fn pass_evenings_on(state: &mut State, cx: &mut Context, id: ShowtimeId, taken: &mut Vec<Returned>) {
    let is_evening = |(order, ticket): &Returned| order.share_of(ticket).is_some();
    let plan = state.inventory(id).filter(|_| taken.iter().any(is_evening)).map(|inventory| inventory.plan().clone());
    let Some(plan) = plan else { return };
    let mut claimed = state.returns().counts_at(id);
    for (_, ticket) in &*taken {
        claimed.entry(ticket.place).and_modify(|count| *count -= 1);
    }
    let mut wanted_back = Vec::new();
    // The earliest returns are the first to be repaid.
    for one in std::mem::take(taken).into_iter().rev() {
        let Some(to) = is_evening(&one).then(|| own_place_like(state, id, one.1.place, &claimed)).flatten() else {
            taken.insert(0, one);
            continue;
        };
        let (order, ticket) = one;
        *claimed.entry(to).or_default() += 1;
        if to != ticket.place {
            move_return(state, cx, &plan, (order.id, &ticket), to);
        }
        wanted_back.extend(ticket.resale.as_ref().filter(|resale| resale.is_wanted_back).map(|_| ticket.id));
    }
    for ticket in wanted_back {
        give_to_seller(state, cx, ticket);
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

impl State {
    /// What the sale of the tickets in a refund has repaid to those who had returned their places, in minor units.
    pub fn repaid_to_sellers(&self, c: &RefundOrder) -> i64 {
        let Ok(Selection { order, tickets, .. }) = validate(self, self.now_ms(), c) else { return 0 };
        let key =
            |order: &Order, ticket: &Ticket, id| Some((order.part_of(ticket)?.showtime, ticket.place, command_of(id)));
        let mut sales: Vec<_> = tickets.iter().filter_map(|ticket| key(&order, ticket, ticket.id.0)).collect();
        let showtimes: BTreeSet<ShowtimeId> = sales.iter().map(|(showtime, ..)| *showtime).collect();
        let mut repaid = 0;
        for seller in showtimes.into_iter().flat_map(|id| self.orders_of_showtime(id)) {
            let resales = seller.refunds.iter().filter(|refund| *refund.cause == Some(RefundCause::Resale));
            for (refund, id) in resales.flat_map(|refund| refund.tickets.iter().map(move |id| (refund, *id))) {
                let Some(ticket) = seller.ticket(id) else { continue };
                if let Some(at) = sales.iter().position(|sale| Some(*sale) == key(seller, ticket, refund.id.0)) {
                    sales.swap_remove(at);
                    repaid += price_without_fees(self, seller, ticket).unwrap_or(0);
                }
            }
        }
        repaid
    }
}
