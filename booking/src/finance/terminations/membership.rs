//! Withdrawing from a membership that was bought online. The seller may charge for what has been used only if the buyer
//! had asked for it to start at once, and had been told so (Article 14 (3) and (4) of Directive 2011/83/EU).

use std::ops::RangeInclusive;
use std::sync::Arc;

use itertools::Itertools as _;

use super::{Obstacle, Termination};
use crate::command::Actor;
use crate::command::rejection::{Conflict, Rejection};
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{self, Fees, NewRefund};
use crate::ids::{MembershipId, OrderId, OrganizationId, RefundId, compose, time_of};
use crate::limits::DAY_MS;
use crate::operations::archive::ArchiveKey;
use crate::rules_version;
use crate::selling::memberships::periods::Phase;
use crate::selling::memberships::{Membership, MembershipState};
use crate::selling::orders::{Order, OrderPart, OrderState, Ticket};
use crate::state::{Context, State};

/// For how many days after its order a membership's savings are counted. The notice itself comes within about 14.
const SAVINGS_DAYS: u64 = 60;

/// The days of the orders that may have used a membership. They begin a day early, because nodes' clocks differ.
const fn days_after(order: OrderId) -> RangeInclusive<u64> {
    let day = time_of(order.0) / DAY_MS;
    day.saturating_sub(1)..=day + SAVINGS_DAYS
}

pub(super) fn later_orders(organization: OrganizationId, order: OrderId) -> impl Iterator<Item = ArchiveKey> {
    days_after(order).map(move |day| ArchiveKey::OrderDay(organization, day))
}

pub(super) struct Withdrawal {
    pub(super) line: LineRefund,
    /// The savings that `line` leaves out, in minor units.
    pub(super) set_off: i64,
    pub(super) discounted_orders: Vec<OrderId>,
    pub(super) stays_member: bool,
}

/// The savings that were deducted from a withdrawal's refund and have not been refunded since, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SetOff {
    line: u16,
    pub kept: i64,
    /// The part that was saved on tickets which have been refunded or exchanged since.
    pub due: i64,
}

pub(super) fn refund_line(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    order: &Order,
    id: RefundId,
    line: LineRefund,
) {
    let new = NewRefund { id, fees: Fees::Returned, reason: "", lines: Some(&[line]) };
    refunds::start_refund(state, cx, by, order, &[], new, None);
}

/// Refunds the whole deduction, or only the part that is due, and returns the amount.
pub(super) fn refund_set_off(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    notice: &Termination,
    refund: RefundId,
    is_all: bool,
) -> Result<i64, Rejection> {
    state.require_in_memory(notice.order.iter().chain(&notice.discounted_orders).map(|id| ArchiveKey::Order(*id)))?;
    let (SetOff { line, kept, due }, id) =
        state.set_off(notice).zip(notice.order).ok_or(Conflict::LineAlreadyRefunded)?;
    let amount = if is_all { kept } else { due };
    if amount == 0 {
        return Err(Conflict::LineAlreadyRefunded.into());
    }
    let order = refunds::find(state, id, None)?;
    refund_line(state, cx, by, &order, refund, LineRefund { line, quantity: 0, amount });
    Ok(amount)
}

impl State {
    pub(super) fn only_membership<'a>(&'a self, order: &'a Order) -> Result<(u16, &'a Arc<Membership>), Obstacle> {
        let only = self.live_memberships(order).at_most_one().ok().ok_or(Obstacle::NeedsDecision)?;
        only.ok_or(Obstacle::Over)
    }

    /// What a ticket would have cost more without a membership, in minor units.
    fn saving(&self, order: &Order, ticket: &Ticket, membership: MembershipId) -> Option<i64> {
        let (part, line) = order.part_of(ticket).zip(ticket.line(order))?;
        let terms = part.places.stored_terms(ticket.line).filter(|terms| !terms.is_free)?.member;
        let terms = terms.filter(|terms| terms.membership == Some(membership))?;
        let prices = self.prices_of(part.showtime, part.places.prices)?;
        let (ticket_type, price) = if terms.used().is_some() && prices.ticket_type(line.tier, line.ticket_type)?.hidden
        {
            let (nth, usual) = prices.tier(line.tier)?.default_type()?;
            (nth, usual.price_at(order.placed_at_ms))
        } else {
            (line.ticket_type, line.price - line.discount + terms.amount)
        };
        Some((self.ticket_total(&prices, line.tier, ticket_type, price) - line.unit_total()).max(0))
    }

    /// The per-order fees that a membership has waived, while any of the order's tickets is paid for.
    fn saved_order_fees(&self, order: &Order, membership: MembershipId) -> i64 {
        if !self.follows(rules_version::WHOLE_NOTICES) || !order.tickets.iter().any(Ticket::is_paid_for) {
            return 0;
        }
        // An order has its fixed fees only once.
        let mut has_fixed_fees = order.parts.iter().any(|part| part.places.per_order().fees > 0);
        let waived = order.parts.iter().filter(|part| part.places.has_order_fees_waived_by(membership));
        let fees = waived.filter_map(|OrderPart { showtime, places, .. }| {
            let discount: i64 = places.member_terms().map(|(terms, count)| terms.amount * i64::from(count)).sum();
            let price = places.subtotal() - places.discount() + discount;
            let is_further = std::mem::replace(&mut has_fixed_fees, true);
            Some(self.prices_of(*showtime, places.prices)?.order_surcharges(price, places.count(), is_further).total())
        });
        fees.sum()
    }

    /// What a membership has saved on an order's fees, and on its tickets that are paid for.
    fn savings_in(&self, order: &Order, membership: MembershipId) -> i64 {
        let paid = order.tickets.iter().filter(|ticket| ticket.is_paid_for());
        let on_tickets: i64 = paid.filter_map(|ticket| self.saving(order, ticket, membership)).sum();
        on_tickets + self.saved_order_fees(order, membership)
    }

    /// The orders on which a membership has saved something, with the amounts.
    fn savings(&self, bought_in: &Order, membership: MembershipId) -> Result<Vec<(OrderId, i64)>, Obstacle> {
        let days = days_after(bought_in.id);
        let [first, end] = [*days.start(), days.end() + 1].map(|day| compose(day * DAY_MS, 0));
        let mut all = Vec::new();
        for order in self.orders_of(bought_in.organization, OrderId(first)..=OrderId(end - 1)) {
            let mut terms = order.held_parts().flat_map(|part| part.places.member_terms());
            if terms.any(|(terms, _)| terms.membership == Some(membership)) {
                return Err(Obstacle::Held);
            }
            let saved = self.savings_in(order, membership);
            if saved > 0 {
                all.push((order.id, saved));
            }
        }
        if self.held_uses().has_any(membership) { Err(Obstacle::Held) } else { Ok(all) }
    }

    /// `None` unless the notice is a withdrawal from a membership and some of its deduction remains.
    pub fn set_off(&self, notice: &Termination) -> Option<SetOff> {
        let order = self.order(notice.order.filter(|_| !notice.discounted_orders.is_empty())?)?;
        let (line, sold) = order.memberships().find(|(line, _)| order.kept_of_refunded_line(*line) > 0)?;
        let orders = notice.discounted_orders.iter().filter_map(|id| self.order(*id));
        let saved: i64 = orders.map(|one| self.savings_in(one, sold.id)).sum();
        let kept = order.kept_of_refunded_line(line);
        Some(SetOff { line, kept, due: (kept - saved).max(0) })
    }

    pub(super) fn plan_membership_withdrawal(
        &self,
        order: &Order,
        received_at_ms: u64,
    ) -> Result<Withdrawal, Obstacle> {
        let (line, membership) = self.only_membership(order)?;
        let (_, sold) = order.memberships().find(|(nth, _)| *nth == line).ok_or(Obstacle::Over)?;
        if order.payment.is_at_desk() {
            return Err(Obstacle::NoRight);
        } else if order.state == OrderState::Pending {
            return Err(Obstacle::NeedsDecision);
        } else if order.withdrawal_period_end_ms().is_some_and(|end_ms| received_at_ms >= end_ms) {
            return Err(Obstacle::Late);
        } else if sold.is_gift && membership.state != MembershipState::Gift {
            return Err(Obstacle::Used);
        }
        let whole = LineRefund::rest_of(self, order, line).ok_or(Obstacle::Over)?;
        let (discounted_orders, saved): (Vec<_>, Vec<_>) = self.savings(order, membership.id)?.into_iter().unzip();
        if !saved.is_empty() && sold.starts_on_request.is_none() {
            return Err(Obstacle::Used);
        }
        let set_off = saved.iter().sum::<i64>().min(whole.amount);
        let mut own = membership.customer.into_iter().flat_map(|id| self.memberships_of_customer(id));
        let stays_member = own.any(|other| {
            (other.scheme == membership.scheme && other.id != membership.id && other.state == MembershipState::Active)
                && self.phase(other, self.now_ms()) != Phase::Lapsed
        });
        let line = LineRefund { amount: whole.amount - set_off, ..whole };
        Ok(Withdrawal { line, set_off, discounted_orders, stays_member })
    }
}
