//! An extra is of no use without a ticket. Once the last ticket for its showtime has gone, it moves to the showtime
//! that the ticket was exchanged for, at the price that was paid. If it cannot be had there, it is refunded. One for a
//! whole event stays for as long as the order has a ticket for any of its showtimes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::SoldExtra;
use crate::catalogue::ShowtimeState;
use crate::command::Actor;
use crate::command::change::Change;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{self, Fees, NewRefund};
use crate::ids::{ExtraId, OrderId, RefundId, ShowtimeId};
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{Order, OrderState, Ticket, change, tickets};
use crate::state::{Context, State};

/// What becomes of an extra whose tickets have gone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FollowingExtra {
    pub order: OrderId,
    pub position: u16,
    /// With the quantity that has not been refunded.
    pub line: OrderLine,
    /// `None` if it is refunded.
    pub moves_to: Option<ShowtimeId>,
}

/// The showtime of the ticket that has taken the place of the last one that was exchanged away from `from`.
fn exchanged_for(order: &Order, from: ShowtimeId) -> Option<ShowtimeId> {
    let showtime = |id| Some(order.part_of(order.ticket(id)?)?.showtime);
    let step = |from: &ShowtimeId| {
        let is_old = |id: &_| showtime(*id) == Some(*from);
        let exchange = order.exchanges().iter().rfind(|exchange| exchange.tickets.iter().any(is_old))?;
        let mut pairs = exchange.new_tickets(order).zip(&exchange.replaces);
        let paired = pairs.find(|(_, old)| old.as_ref().is_some_and(is_old)).map(|(new, _)| new);
        showtime(paired.or_else(|| exchange.new_tickets(order).next())?.id)
    };
    // After a restore, several exchanges may be booked before the extras follow.
    std::iter::successors(Some(from), step).take(order.exchanges().len() + 1).find(|to| order.has_paid_ticket_at(*to))
}

impl State {
    /// An order, and then those in memory that add extras to it.
    pub fn with_additions<'a>(&'a self, order: &'a Order) -> impl Iterator<Item = &'a Order> {
        [order].into_iter().chain(self.additions_of(order.id).map(|addition| &**addition))
    }

    /// For an extra of a whole event: another of its showtimes, for which the order keeps a ticket that is not `going`.
    pub(crate) fn other_date(&self, order: &Order, sold: &SoldExtra, going: &[Ticket]) -> Option<ShowtimeId> {
        let order = self.order_in_memory(order.ticket_order()).filter(|_| sold.is_for_event.is_some())?;
        let staying =
            order.tickets.iter().filter(|one| one.is_paid_for() && going.iter().all(|gone| gone.id != one.id));
        let mut dates = staying.filter_map(|ticket| self.showtime_of(order, ticket).ok());
        let date = dates.find(|date| {
            date.id != sold.showtime
                && date.details.state != ShowtimeState::Cancelled
                && self.is_extra_for(sold, date.id)
        });
        date.map(|date| date.id)
    }

    /// What becomes of the extras that go with an order's tickets. `destination` gets a showtime, and answers `None` if
    /// the order keeps a ticket for it, or else where its tickets go.
    pub(crate) fn following_extras(
        &self,
        order: &Order,
        destination: impl Fn(ShowtimeId) -> Option<Option<ShowtimeId>>,
    ) -> Vec<FollowingExtra> {
        let (mut all, mut moved) = (Vec::new(), BTreeMap::<(ShowtimeId, ExtraId), u32>::new());
        for own in self.with_additions(order).filter(|own| own.state != OrderState::Pending) {
            for (position, line, sold) in own.extras() {
                let quantity = own.left_of_line(position);
                // An addition for a past showtime may be in the archive, so none of them follows any more.
                let follows = own.id == order.id || !self.is_over_for_staff(sold.showtime);
                let other_date = self.other_date(order, sold, &[]);
                let is_left = quantity > 0 && (other_date.is_some() || (follows && sold.collected.is_none()));
                let Some(to) = destination(sold.showtime).filter(|_| is_left) else { continue };
                let has_room = |to: &ShowtimeId| {
                    let mut offered = self.showtime(*to).into_iter().flat_map(|showtime| self.extras_at(showtime));
                    let needed = quantity + moved.get(&(*to, sold.id)).copied().unwrap_or(0);
                    offered.any(|one| one.id == sold.id && self.extra_left(one, *to).is_none_or(|left| needed <= left))
                };
                let moves_to = other_date.or(to.filter(|to| self.is_extra_for(sold, *to) || has_room(to)));
                for sharing in moves_to.into_iter().flat_map(|to| self.sharing_stock(sold.id, to)) {
                    *moved.entry((sharing, sold.id)).or_default() += quantity;
                }
                all.push(FollowingExtra {
                    order: own.id,
                    position,
                    line: OrderLine { quantity, ..line.clone() },
                    moves_to,
                });
            }
        }
        all
    }
}

/// Runs after every command.
pub(crate) fn follow_orders(state: &mut State, cx: &mut Context) {
    if state.ordered_extras().is_empty() {
        return;
    }
    let changed = cx.changes.iter().filter_map(|one| if let Change::OrderChanged(id) = one { Some(*id) } else { None });
    let ids: BTreeSet<OrderId> = changed.filter_map(|id| Some(state.order_in_memory(id)?.ticket_order())).collect();
    for order in ids.into_iter().filter_map(|id| state.order_in_memory(id).cloned()).collect::<Vec<_>>() {
        follow(state, cx, &order);
    }
}

/// Refunds the additions that have waited while sales were closed.
pub(crate) fn resume(state: &mut State, cx: &mut Context) {
    for order in state.orders_with_additions().cloned().collect::<Vec<_>>() {
        follow(state, cx, &order);
    }
}

fn follow(state: &mut State, cx: &mut Context, order: &Arc<Order>) {
    let destination = |from| (!order.has_paid_ticket_at(from)).then(|| exchanged_for(order, from));
    let all = state.following_extras(order, destination);
    // The refund of an extra may be among what a restore has lost, and is then booked as it was.
    let is_listed = |extra: &FollowingExtra| {
        let lost = state.lost_sale(extra.order).filter(|sale| !sale.is_dismissed);
        let contents = lost.into_iter().flat_map(|sale| &sale.refunds).filter_map(|refund| refund.contents.as_deref());
        contents.flat_map(|one| one.lines.iter().flatten()).any(|one| one.line == extra.position)
    };
    // Until sales open again, the lost refunds of an addition may not even have been read.
    let waits =
        |extra: &FollowingExtra| extra.order != order.id && extra.moves_to.is_none() && state.are_sales_closed();
    let open = all.into_iter().filter(|extra| !is_listed(extra) && !waits(extra));
    let (moving, refunded): (Vec<_>, Vec<_>) = open.partition(|extra| extra.moves_to.is_some());
    for FollowingExtra { order, position, moves_to, .. } in moving {
        change(state, cx, order, |order, _| {
            let line = order.lines.as_mut().and_then(|lines| lines.get_mut(usize::from(position)));
            if let Some((extra, to)) = line.and_then(OrderLine::extra_mut).zip(moves_to) {
                extra.showtime = to;
            }
        });
    }
    for group in refunded.chunk_by(|one, next| one.order == next.order) {
        let Some(own) = group.first().and_then(|first| state.order_in_memory(first.order)).cloned() else { continue };
        let lines: Vec<_> = group.iter().filter_map(|one| LineRefund::rest_of(state, &own, one.position)).collect();
        let id = RefundId(tickets::derive_id(cx.now_ms, cx.at, cx.refunds_created));
        cx.refunds_created += 1;
        let new = NewRefund { id, fees: Fees::Returned, reason: "", lines: Some(&lines) };
        refunds::start_refund(state, cx, Actor::Node, &own, &[], new, None);
    }
}
