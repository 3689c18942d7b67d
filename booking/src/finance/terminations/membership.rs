//! Withdrawing from a membership that was bought online. The seller may charge for what has been used only if the buyer
//! had asked for it to start at once, and had been told so (Article 14 (3) and (4) of Directive 2011/83/EU).

use std::ops::RangeInclusive;
use std::sync::Arc;

use itertools::Itertools as _;

use super::Obstacle;
use crate::finance::refunds::lines::LineRefund;
use crate::ids::{MembershipId, OrderId, OrganizationId, compose, time_of};
use crate::limits::DAY_MS;
use crate::operations::archive::ArchiveKey;
use crate::selling::memberships::{Membership, MembershipState};
use crate::selling::orders::{Order, OrderState, Ticket};
use crate::state::State;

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
        Some((prices.ticket_total(line.tier, ticket_type, price) - line.unit_total()).max(0))
    }

    /// What a membership has saved on the tickets that are paid for. `None` while others are held with its benefits.
    fn savings(&self, bought_in: &Order, membership: MembershipId) -> Option<i64> {
        let days = days_after(bought_in.id);
        let [first, end] = [*days.start(), days.end() + 1].map(|day| compose(day * DAY_MS, 0));
        let mut sum = 0;
        for order in self.orders_of(bought_in.organization, OrderId(first)..=OrderId(end - 1)) {
            let mut terms = order.held_parts().flat_map(|part| part.places.member_terms());
            if terms.any(|(terms, _)| terms.membership == Some(membership)) {
                return None;
            }
            let paid = order.tickets.iter().filter(|ticket| ticket.is_paid_for());
            sum += paid.filter_map(|ticket| self.saving(order, ticket, membership)).sum::<i64>();
        }
        (!self.held_uses().has_any(membership)).then_some(sum)
    }

    /// The refund, and the savings that it leaves out.
    pub(super) fn plan_membership_withdrawal(
        &self,
        order: &Order,
        received_at_ms: u64,
    ) -> Result<(LineRefund, i64), Obstacle> {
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
        let savings = self.savings(order, membership.id).filter(|sum| *sum == 0 || sold.starts_on_request.is_some());
        let set_off = savings.ok_or(Obstacle::Used)?.min(whole.amount);
        Ok((LineRefund { amount: whole.amount - set_off, ..whole }, set_off))
    }
}
